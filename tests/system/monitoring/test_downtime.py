"""After more than an hour without any instance, the operators are told once, and digests wait for the backlog."""

import json
import shutil
import sqlite3
import subprocess
from contextlib import closing
from datetime import UTC, datetime, timedelta

from engine.test_clock import HOUR, Scene, unhappy_answers
from harness.core import DAEMON, PEOPLE, Env, eventually, raw_line

DAY = 24 * HOUR
NO_KAFKA = {"kafka.brokers": "127.0.0.1:1"}


def downtime_notices(receivers):
    """By message ID, because a kill may repeat a delivery."""
    bodies = {record["headers"]["webhook-id"]: json.loads(record["body"]) for record in receivers.records("http", "/hook/ines")}
    texts = [json.dumps(body["data"]) for body in bodies.values() if body["type"] == "operator"]
    return [text for text in texts if "was down for" in text]


class Site(Scene):
    """Time passes on both clocks of the machine, so the wall clock stays trusted."""

    def __init__(self, env):
        super().__init__(env)
        self.env, self.passed, self.changes = env, 0, {}

    def configure(self, main):
        self.env.config(self.kafka, self.topic, self.receivers, self.changes | {"closedloopd.conf": {
            "operators": ["ines"], "metrics.listen": self.daemon.listen} | main})

    def time_passes(self, seconds):
        self.passed += seconds
        self.faults.set(wall_us=self.passed * 1_000_000, boot_us=self.passed * 1_000_000)

    def start_without_kafka(self, main=None):
        self.configure(NO_KAFKA | (main or {}))
        self.daemon.start(is_ready=False)
        eventually(lambda: self.daemon.get("/healthz")[0] == 200, "the daemon runs")

    def notices(self):
        return downtime_notices(self.receivers)

    def await_notice(self, count=1):
        return eventually(lambda: len(self.notices()) == count and self.notices()[-1], f"{count} notices")

    def assert_notices_stay(self, count):
        """Past the time at which a notice is sent at the latest."""
        self.turns_pass()
        self.time_passes(300)
        self.turns_pass()
        assert len(self.notices()) == count, self.notices()


def test_operators_are_told_once_how_long_it_was_down_and_how_many_responses_waited(env: Env):
    site = Site(env)
    site.daemon.start()
    site.answer(count=2)
    site.await_kinds("case.opened", "case.opened")
    assert site.daemon.stop() == 0
    site.answer(count=12)
    site.time_passes(28 * DAY)
    site.daemon.start()
    notice = site.await_notice()
    assert "was down for 28 days" in notice and "12 responses arrived during the outage" in notice, notice
    site.daemon.kill()
    site.daemon.start()
    site.assert_notices_stay(1)


def test_a_first_start_an_idle_daemon_a_short_stop_and_a_clock_step_are_no_downtime(env: Env):
    site = Site(env)
    site.daemon.start()
    site.time_passes(5 * HOUR)
    site.turns_pass()
    site.daemon.kill()
    site.time_passes(50 * 60)
    site.daemon.start()
    site.assert_notices_stay(0)

    assert site.daemon.stop() == 0
    site.faults.clock(site.passed + 10 * HOUR)
    site.daemon.start()
    site.await_doubt()
    site.daemon.ctl("clock", "trust")
    site.turns_pass()
    assert not site.notices()


def test_after_a_reboot_the_length_is_taken_from_the_corrected_clock(env: Env):
    site = Site(env)
    assert site.daemon.start().stop() == 0
    site.boots(2)
    site.faults.clock(400 * DAY)
    site.daemon.start()
    site.await_doubt()
    site.turns_pass()
    assert not site.notices()
    site.faults.set(wall_us=3.5 * HOUR * 1_000_000, is_synchronised=1)
    notice = site.await_notice()
    assert "was down for 3 h" in notice and "No responses were waiting" in notice, notice


def test_a_crash_before_the_backlog_is_read_neither_loses_nor_repeats_the_notice(env: Env):
    site = Site(env)
    assert site.daemon.start().stop() == 0
    site.answer(count=3)
    site.time_passes(DAY)
    site.start_without_kafka()
    site.turns_pass()
    site.daemon.kill()
    site.configure({})
    site.daemon.start()
    assert "was down for 1 day" in site.await_notice() and "3 responses arrived during the outage" in site.notices()[0]

    assert site.daemon.stop() == 0
    site.time_passes(2 * DAY)
    site.start_without_kafka()
    site.turns_pass()
    site.time_passes(180)
    assert "backlog is not known yet" in site.await_notice(2), "it comes without Kafka too"
    site.daemon.kill()
    site.configure({})
    site.daemon.start()
    site.assert_notices_stay(2)


def test_the_age_of_a_backup_or_of_an_earlier_releases_database_is_no_downtime(env: Env):
    site = Site(env)
    site.daemon.start()
    site.turns_pass()
    assert site.daemon.stop() == 0
    with closing(sqlite3.connect(site.daemon.store)) as db, db:
        assert db.execute("DELETE FROM meta WHERE key LIKE 'downtime%'").rowcount > 0  # as earlier releases leave it
    site.time_passes(DAY)
    site.daemon.start()
    site.assert_notices_stay(0)

    assert site.daemon.stop() == 0
    backup = shutil.copy(site.daemon.store, env.folder / "backup")
    site.time_passes(DAY)
    subprocess.run([DAEMON, "-c", site.daemon.config, "--restore", backup], check=True, capture_output=True)
    site.daemon.start()
    eventually(lambda: any("was restored" in text for text in site.operators()), "the restore is reported")
    site.assert_notices_stay(0)


def test_instances_report_a_downtime_once_and_only_if_none_of_them_ran(env: Env):
    def last_run_move_back():
        """They go by the database's clock, which a test cannot set."""
        old = database.sql("SELECT value FROM meta WHERE key = 'clock of the database'").split()
        new = [str(int(number) - DAY * 1_000_000) for number in old[:2]] + old[2:]
        database.sql(f"UPDATE meta SET value = '{' '.join(new)}' WHERE key = 'clock of the database'")

    def await_alerts(count):
        eventually(lambda: len(list(receivers.records("http", "/hook/ana"))) >= count, f"{count} alerts", 60)

    kafka, receivers, database = env.kafka(), env.receivers(), env.postgres()
    topic, made = env.topic(kafka, partitions=4), unhappy_answers(21)
    changes = {"closedloopd.conf": {"operators": ["ines"]}}
    first, second = (env.instance(name, database.conninfo(), kafka, topic, receivers, changes).start() for name in "ab")
    kafka.produce(topic, made[:1])
    await_alerts(1)
    assert second.stop() == 0 and second.start().stop() == 0 and first.stop() == 0
    assert not downtime_notices(receivers)

    last_run_move_back()
    kafka.produce(topic, made[1:])
    for daemon in (first, second):
        daemon.start(is_ready=False)
    (notice,) = eventually(lambda: downtime_notices(receivers), "the notice", 60)
    assert "was down for 1 day" in notice and "20 responses arrived during the outage" in notice, notice
    assert first.stop() == 0 and first.start().stop() == 0 and second.stop() == 0
    assert len(downtime_notices(receivers)) == 1


# --- digests

WEEKLY_DIGEST = {"time_zone": "UTC", "digest": {"readers": ({"to": "joe", "every": "week", "role": "director"},)}}


class DigestSite(Site):
    """The daemon opens a case on a Thursday and stops. Twelve complaints follow, and then it is Monday, 09:30."""

    def __init__(self, env):
        super().__init__(env)
        self.mail = env.receivers("mail", smtp=0)
        smtp = {"name": "mail", "type": "email", "smtp": f"smtp://127.0.0.1:{self.mail.ports['smtp']}", "tls": "none",
                "from": "loop@example.com"}
        self.changes = {"channels.d/mail.conf": {"channels": (smtp,)},
                        "people.csv": [row | {"channels": f"hook-{row['id']} mail", "time_zone": "UTC"} for row in PEOPLE]}
        self.topic = env.topic(self.kafka, suffix="future", message_timestamp_after_max_ms=30 * DAY * 1000)
        self.configure(WEEKLY_DIGEST)
        now = datetime.now(UTC)
        thursday = (now + timedelta(days=10 - now.weekday())).replace(hour=17, minute=0)
        self.time_passes((thursday - now).total_seconds())
        self.complain(range(1), thursday - timedelta(minutes=5))
        self.daemon.start()
        self.await_kinds("case.opened")
        assert self.daemon.stop() == 0
        self.complain(range(1, 13), thursday + timedelta(days=2))
        self.time_passes(3 * DAY + 16.5 * HOUR)

    def complain(self, numbers, at):
        made = unhappy_answers(numbers.stop, at=at)[numbers.start:]
        self.kafka.produce_raw(self.topic, [raw_line(json.dumps(each).encode(), at_ms=int(at.timestamp() * 1000)) for each in made])

    def digests(self):
        return [mail.get_body(("plain",)).get_content() for _, mail in self.mail.mails() if "week ending" in mail["Subject"]]


def test_a_digest_waits_for_the_backlog(env: Env):
    site = DigestSite(env)
    site.daemon.start()
    (digest,) = eventually(site.digests, "the digest")
    assert "13 new cases" in digest and "Incomplete" not in digest, digest


def test_a_digest_waits_at_most_an_hour_and_then_says_that_it_is_incomplete(env: Env):
    site = DigestSite(env)
    site.start_without_kafka(WEEKLY_DIGEST)
    site.turns_pass()
    site.time_passes(55 * 60)
    site.await_notice()
    site.turns_pass()
    assert not site.digests()
    site.time_passes(7 * 60)
    (digest,) = eventually(site.digests, "the digest")
    assert "1 new case" in digest and "Incomplete: after an outage" in digest, digest

    assert site.daemon.stop() == 0
    site.configure(WEEKLY_DIGEST)
    site.daemon.start()
    eventually(lambda: not site.daemon.ctl("digest", "joe")["incomplete"], "the backlog is read")
    assert "13 new cases" in site.daemon.ctl("digest", "joe")["scope"]
