"""Rotated backups: what closedloopd-backup.timer and backup.every produce."""

import os
import subprocess
from pathlib import Path

import pytest
from harness.core import DAEMON, CtlError, Daemon, Env, eventually


def started(env: Env, **backup) -> Daemon:
    kafka = env.kafka()
    return env.daemon(env.config(kafka, env.topic(kafka), None, {"closedloopd.conf": {"backup": backup}})).start()


def troubles(daemon: Daemon) -> str:
    return str(daemon.ctl("status")["troubles"])


def test_only_the_newest_are_kept_and_forget_names_them(env: Env):
    directory = env.folder / "backups"
    directory.mkdir()
    foreign = [directory / name for name in ("closedloop-20200101T000000Z.db.gz", "mine.db")]
    for path in *foreign, directory / "closedloop-20200101T000000Z.db.part":
        path.touch()
    daemon = started(env, keep=2)
    made = [Path(daemon.ctl("backup")["words"]) for _ in range(3)]
    assert sorted(directory.iterdir()) == sorted(foreign + made[1:])
    subprocess.run([DAEMON, "--verify", made[-1]], check=True)
    assert daemon.ctl("forget", "--customer", "c-1", "--plan")["elsewhere"]["backups"] == [str(path) for path in made[1:]]


def test_a_wal_file_that_is_still_large_from_an_earlier_read_prevents_no_backup(env: Env):
    daemon = started(env)
    wal, = env.folder.glob("*-wal")
    os.truncate(wal, 2 << 30)
    subprocess.run([DAEMON, "--verify", daemon.ctl("backup")["words"]], check=True)


def test_a_backup_is_not_displaced_by_those_from_a_clock_that_was_ahead(env: Env):
    (env.folder / "backups").mkdir()
    (env.folder / "backups/closedloop-20990101T000000Z.db").touch()
    daemon = started(env, keep=1)
    made = Path(daemon.ctl("backup")["words"])
    assert list(made.parent.iterdir()) == [made]


def test_an_old_backup_that_cannot_be_deleted_is_reported_and_prevents_no_new_one(env: Env):
    (env.folder / "backups/closedloop-20200101T000000Z.db").mkdir(parents=True)
    daemon = started(env, keep=1)
    for _ in range(2):
        assert Path(daemon.ctl("backup")["words"]).exists() and "could not delete" in troubles(daemon)


def test_a_failure_stays_in_status_until_a_backup_succeeds(env: Env):
    daemon = started(env, directory=env.folder / "disk/backups")
    with pytest.raises(CtlError):
        daemon.ctl("backup", env.folder / "mistyped/copy.db")
    assert "backup" not in troubles(daemon)
    with pytest.raises(CtlError, match="could not create"):
        daemon.ctl("backup")
    assert "could not create" in troubles(daemon)
    daemon.stop()
    assert "could not create" in troubles(daemon.start())
    (env.folder / "disk").mkdir()
    (env.folder / "disk").chmod(0o777)
    daemon.ctl("backup")
    assert "backup" not in troubles(daemon)
    daemon.stop()
    assert "backup" not in troubles(daemon.start())


def test_backups_do_not_fill_the_disk_of_the_database(env: Env):
    kafka, disk = env.kafka(), env.folder / "disk"
    disk.mkdir()
    store = {"store": {"sqlite": str(disk / "closedloop.db"), "ballast": "1 MiB"}, "backup.keep": 1000, "backup.every": "1 second"}
    daemon = env.daemon(env.config(kafka, env.topic(kafka), None, {"closedloopd.conf": store}), disk=(disk, "8m")).start()
    eventually(lambda: "lower backup.keep" in troubles(daemon), "backups stop")
    status = daemon.ctl("status")
    assert status["backup"]["last_at"] and status["store"] == "ok" and len(status["troubles"]) == 1
