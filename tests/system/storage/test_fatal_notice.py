"""A daemon that a database error stops tells the operators, at most once a day."""

import json
import time
from datetime import timedelta

from harness.core import Env, answers, eventually
from mocks.fault_time import Faults

from storage.test_store_faults import damage, ended, failing_disk, refused

HOUR = 3600
READ_ONLY = 'mount --bind "$0" "$0" && mount -o remount,ro,bind "$0" && exec "$@"'


class Site:
    """The state folder and the runtime folder are separate, as under systemd. Joe is the operator."""

    def __init__(self, env):
        self.kafka, self.receivers = env.kafka(), env.receivers()
        self.topic = env.topic(self.kafka)
        self.state, self.runtime = env.folder / "state", env.folder / "run"
        self.state.mkdir()
        self.runtime.mkdir()
        self.daemon = env.daemon(env.config(self.kafka, self.topic, self.receivers, {"closedloopd.conf": {
            "operators": ["joe"], "store.sqlite": str(self.state / "closedloop.db"),
            "control.socket": str(self.runtime / "control.sock")}}))

    def notices(self):
        return stop_notices(self.receivers)

    def fails(self, *read_only):
        self.daemon.wrapper = ["unshare", "-rm"] if read_only else []
        for folder in read_only:
            self.daemon.wrapper += ["sh", "-c", READ_ONLY, str(folder)]
        return ended(self.daemon.start(is_ready=False))

    def damaged(self):
        assert self.daemon.start().stop() == 0
        damage(self.daemon.store, "cases")
        return self

    def runtime_empty(self):
        for path in self.runtime.iterdir():
            path.unlink()


def stop_notices(receivers):
    bodies = [json.loads(record["body"]) for record in receivers.records("http", "/hook/joe") if record["answer"] == 200]
    assert not [body for body in bodies if body["type"] == "operator" and "rung" in body["data"]]
    texts = [json.dumps(body["data"]) for body in bodies if body["type"] == "operator"]
    return [text for text in texts if "closedloopd has stopped" in text]


def test_a_daemon_in_a_restart_loop_sends_one_notice_a_day(env: Env):
    site, faults = Site(env).damaged(), Faults(env.folder)
    site.daemon.environment = faults.environment
    for hours, count in ((0, 1), (0, 1), (12, 1), (23.9, 1), (24.1, 2), (24.2, 2), (47, 2)):
        faults.clock(hours * HOUR)
        assert site.fails() == 65
        assert len(site.notices()) == count, (hours, site.notices())
        site.runtime_empty()  # as a reboot does
    for part in ("the database is corrupt", "No alerts are sent", "closedloopd --restore BACKUP"):
        assert part in site.notices()[0], site.notices()[0]


def test_a_notice_that_reached_nobody_is_tried_again(env: Env):
    site, faults = Site(env).damaged(), Faults(env.folder)
    site.daemon.environment = faults.environment
    site.receivers.http("/hook/joe", {"status": 503})
    assert site.fails() == 65 and site.fails() == 65
    assert len(list(site.receivers.records("http", "/hook/joe"))) == 1
    assert "could not notify operators" in env.logs()
    site.receivers.http("/hook/joe", {"status": 200})
    faults.clock(HOUR)
    assert site.fails() == 65 and len(site.notices()) == 1


def test_a_receiver_that_hangs_does_not_prevent_the_exit(env: Env):
    site = Site(env).damaged()
    site.receivers.http("/hook/joe", {"status": 200, "delay": 60})
    assert site.fails() == 65
    assert "no reply within 5 seconds" in env.logs()


def test_a_disk_that_fails_while_the_daemon_runs_is_reported_once(env: Env):
    site = Site(env)
    site.daemon.environment, plan = failing_disk(env)
    site.daemon.start()
    plan.write_text("sync", encoding="ascii")
    site.kafka.produce(site.topic, answers(20))
    assert ended(site.daemon) == 74
    assert len(site.notices()) == 1 and "database I/O error" in site.notices()[0], site.notices()
    assert site.fails() == 74 and len(site.notices()) == 1


def test_with_a_read_only_state_folder_the_stamp_is_in_the_runtime_folder(env: Env):
    site = Site(env)
    assert site.fails(site.state, site.runtime) == 73
    assert not site.notices() and "the daily limit cannot be recorded" in env.logs()
    assert site.fails(site.state) == 73 and site.fails(site.state) == 73
    assert len(site.notices()) == 1 and "must be writable" in site.notices()[0], site.notices()


def test_a_container_relies_on_its_runtime_folder_only_if_that_survives_a_restart(env: Env):
    site = Site(env)
    site.daemon.environment = {"CLOSEDLOOP_CONTAINER": "1"}
    for _ in range(2):
        assert site.fails(site.state) == 73 and not site.notices()
        site.runtime_empty()  # as Docker does with a tmpfs
    assert [site.fails(site.state) for _ in range(3)] == [73] * 3
    assert len(site.notices()) == 1


def test_a_second_daemon_that_is_started_by_mistake_reports_nothing(env: Env):
    site = Site(env)
    site.daemon.start()
    assert refused(env, site.daemon)[0] == 75
    site.daemon.store.chmod(0o644)
    assert refused(env, site.daemon)[0] == 77
    assert not site.notices()


def test_an_instance_that_cannot_use_postgresql_speaks_only_for_itself(env: Env):
    kafka, receivers, database = env.kafka(), env.receivers(), env.postgres()
    topic, changes = env.topic(kafka), {"closedloopd.conf": {"operators": ["joe"]}}
    first, second = (env.instance(name, database.conninfo(), kafka, topic, receivers, changes) for name in "ab")
    first.start()
    database.sql("UPDATE turn SET schema_version = schema_version + 1")  # as if the first were a newer release
    for _ in range(2):
        assert ended(second.start(is_ready=False)) == 78
    (notice,) = (text for text in stop_notices(receivers) if r"Instance \"b\"" in text)
    assert "the other instances" in notice and "No alerts are sent" not in notice, notice


def test_a_long_wait_for_postgresql_is_reported_once_and_so_is_its_end(env: Env):
    """No operator is set, so the notices go to Joe, the catch-all."""
    kafka, receivers, database, faults = env.kafka(), env.receivers(), env.postgres(), Faults(env.folder)
    daemon = env.instance("a", database.conninfo(), kafka, env.topic(kafka), receivers, {"closedloopd.conf": {"operators": None}})
    daemon.environment = faults.environment
    database.stop()

    def notices(words):
        return [record for record in receivers.records("http", "/hook/joe") if words in record["body"]]

    for start in (1, 2):
        daemon.kill()
        daemon.start(is_ready=False)
        eventually(lambda start=start: env.logs().count("could not connect to PostgreSQL") >= start, "it waits")
        time.sleep(1)
        assert len(notices("PostgreSQL is unreachable")) == start - 1
        faults.set(boot_us=start * timedelta(days=2) / timedelta(microseconds=1))
        eventually(lambda: notices("PostgreSQL is unreachable"), "the wait is reported")
        time.sleep(1)
    assert not notices("resolved")

    database.start()
    daemon.await_ready()
    eventually(lambda: notices("resolved: PostgreSQL is reachable again"), "the end is reported")
    assert daemon.stop() == 0
    eventually(daemon.start().is_settled, "it runs again")
    assert len(notices("PostgreSQL is unreachable")) == 1 and len(notices("resolved: PostgreSQL")) == 1
