"""The copies that a schema upgrade or a restore leaves beside the database are deleted after 30 days."""

import os
import subprocess
from datetime import UTC, datetime, timedelta
from pathlib import Path

from engine.test_clock import Scene
from harness.core import DAEMON, Env, eventually

from storage.test_restore import said

DAY = timedelta(days=1)


def file_beside(scene: Scene, suffix: str, age: timedelta) -> Path:
    file = scene.daemon.log.with_name(f"closedloop.db{suffix}")
    file.write_text("Maria", encoding="utf-8")
    written_at = (datetime.now(UTC) - age).timestamp()
    os.utime(file, (written_at, written_at))
    return file


def restore_suffix(age: timedelta) -> str:
    return f".before-{datetime.now(UTC) - age:%Y-%m-%dT%H:%M:%S}"


def await_expiry(scene: Scene, *files: Path) -> None:
    eventually(lambda: not any(file.exists() for file in files), "the expired copies are deleted")
    scene.turns_pass()


def test_only_old_copies_that_the_daemon_named_are_deleted(env: Env) -> None:
    scene = Scene(env)
    old, young = 31 * DAY, 29 * DAY
    replaced = restore_suffix(old)
    expired = [
        file_beside(scene, suffix, old)
        for suffix in (".schema-35.bak", ".schema-9.bak.part", ".schema-8.bak-wal", ".restoring", replaced)
    ]
    # Reading a copy touches these files, which must not prolong their life.
    expired += [file_beside(scene, replaced + suffix, timedelta()) for suffix in ("-wal", "-shm", "-journal")]
    kept = [
        file_beside(scene, suffix, old)
        for suffix in (".before-upgrade", ".schema-35.bak.keep", ".schema-old.bak", replaced + ".keep", ".bak")
    ]
    kept += [
        file_beside(scene, ".schema-36.bak", young),
        file_beside(scene, restore_suffix(young), 400 * DAY),  # The database had not been used for a year.
        file_beside(scene, restore_suffix(4000 * DAY), DAY),  # The clock was behind during the restore.
    ]
    scene.daemon.start()
    await_expiry(scene, *expired)
    assert [file for file in kept if not file.exists()] == []


def test_the_receipt_says_when_a_copy_goes_and_a_wrong_clock_does_not_hasten_it(env: Env) -> None:
    scene = Scene(env)
    scene.daemon.start()
    backup = env.folder / "saved.db"
    scene.daemon.ctl("backup", backup)
    assert scene.daemon.stop() == 0
    subprocess.run([DAEMON, "-c", scene.daemon.config, "--restore", backup], check=True, capture_output=True)
    copy = min(env.folder.glob("closedloop.db.before-*"))
    own = file_beside(scene, ".before-upgrade", 100 * DAY)
    scene.daemon.start()

    details = scene.daemon.ctl("forget", "--customer", "c-0", "--plan")["elsewhere"]["copy_details"]
    expiry = {entry["file"]: entry.get("expires_at") for entry in details}
    assert expiry[str(own)] is None
    assert 29 * DAY < datetime.fromisoformat(expiry[str(copy)]) - datetime.now(UTC) <= 30 * DAY
    scene.answer()
    scene.await_kinds("case.opened")
    assert f"{copy}: will be deleted automatically" in said(scene.daemon, "forget", "--customer", "c-0")

    scene.faults.clock((365 * DAY).total_seconds())
    scene.await_doubt()
    scene.turns_pass()
    assert copy.exists()
    scene.faults.clock(0)
    scene.await_doubt(False)

    scene.faults.run_ahead(31 * DAY)
    await_expiry(scene, copy)
    assert list(env.folder.glob("closedloop.db.before-*")) == [own]
    assert backup.exists()
