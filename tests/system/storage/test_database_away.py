"""One instance, and a PostgreSQL that is not as it should be."""

from __future__ import annotations

import os
import subprocess
from contextlib import closing

import pytest
from harness.core import CTL, Env, answers, eventually, unhappy
from harness.postgres import Postgres, conninfo
from compatibility.upgrade import FIXTURES
from mocks.wire import Wire

# The commit of an event waits for a standby that never comes: it is on the disk, and its answer does not leave.
UNANSWERED = """CREATE FUNCTION hold() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN SET LOCAL synchronous_commit = on; RETURN NEW; END $$;
                CREATE TRIGGER hold AFTER INSERT ON case_event FOR EACH ROW WHEN (NEW.act_key = 'once') EXECUTE FUNCTION hold()"""


def test_it_is_waited_for_and_nobody_is_told_that_nothing_changed_when_that_is_not_known(env: Env):
    server, kafka = env.postgres(synchronous_commit="local", synchronous_standby_names="nobody"), env.kafka()
    topic = env.topic(kafka)
    daemon = env.instance("a", server.conninfo(), kafka, topic, env.receivers())
    note = [str(CTL), "-s", daemon.socket, "note", "1", "--note", "rang twice", "--key", "once"]

    def log() -> str:
        return daemon.log.read_text(encoding="utf-8") if daemon.log.exists() else ""

    server.stop()
    daemon.start(is_ready=False)
    eventually(lambda: "could not connect to PostgreSQL" in log(), "it says what it waits for")
    server.start()
    daemon.await_ready()

    server.set("default_transaction_read_only", "on")
    kafka.produce(topic, answers(40))
    eventually(lambda: "read-only" in daemon.ctl("status")["store"], "the status says so")
    said = subprocess.run(note, capture_output=True, text=True, check=False)
    assert said.returncode == os.EX_TEMPFAIL and "Nothing was changed" in said.stdout + said.stderr, said
    server.sql("SET default_transaction_read_only = off", UNANSWERED)
    server.set("default_transaction_read_only", "off")
    eventually(lambda: server.sql("SELECT sum(next_offset) FROM kafka_offset") == "40", "it goes on by itself")

    with subprocess.Popen(note, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as telling:
        eventually(lambda: "SyncRep" in server.sql("SELECT wait_event FROM pg_stat_activity"), "the act is being committed")
        server.kill()
        words = telling.communicate()[0]
    assert telling.returncode == os.EX_TEMPFAIL and "not known yet" in words, words
    assert "Nothing was changed" not in words and "not done" not in words, words
    server.start()
    eventually(lambda: daemon.ctl("status")["store"] == "ok", "it is back")
    assert daemon.ctl(*note[3:])["repeated"]
    assert server.sql("SELECT count(*) FROM case_event WHERE act_key = 'once'") == "1"
    assert server.sql("SELECT count(customer) > 1 FROM cases") == "t"
    assert server.sql("ANALYZE", "SELECT tablename FROM pg_stats WHERE tablename LIKE '%customer'") == "", "no samples of their ids"
    assert "rang twice" not in log()
    assert daemon.stop() == 0, daemon.log_tail()


@pytest.mark.parametrize("way", ["two hosts", "pooler", "one address"])
def test_reads_follow_the_writer_after_a_switchover(env: Env, way: str):
    """The old primary keeps running, and keeps answering queries."""
    old, kafka = env.postgres(), env.kafka()
    new = env.cleanup.enter_context(old.standby(is_synchronous=False))
    door = env.cleanup.enter_context(old.bouncer()) if way == "pooler" else old
    address = env.cleanup.enter_context(closing(Wire("127.0.0.2", old.port)))
    hosts = old.conninfo().replace("127.0.0.1", "127.0.0.2") if way == "one address" else conninfo(door.port, new.port)
    topic, receivers = env.topic(kafka), env.receivers()
    daemon = env.instance("a", hosts, kafka, topic, receivers).start()
    first, *later = [answer for answer in answers() if unhappy(answer)][:3]
    kafka.produce(topic, [first])
    eventually(lambda: [row["state"] for row in daemon.ctl("deliveries")] == ["accepted"], "the first alert is sent")
    assert daemon.ctl("report")

    old.set("default_transaction_read_only", "on")
    written = old.sql("SELECT pg_current_wal_flush_lsn()")
    eventually(lambda: new.sql(f"SELECT pg_last_wal_replay_lsn() >= '{written}'") == "t", "the standby has caught up")
    new.promote()
    address.port = new.port
    kafka.produce(topic, later)
    receivers.await_records(3)
    daemon.ctl("contact", 1, "--by", "joe")
    assert [case["state"] for case in daemon.ctl("cases")] == ["open", "open", "contacted"]
    assert len(daemon.ctl("cases", "--search", "3")) == 1 and daemon.ctl("audit")["missing"] == []


def test_status_names_what_is_wrong_with_postgresql(env: Env):
    server, kafka = env.postgres(), env.kafka()
    daemon = env.instance("a", server.conninfo(), kafka, env.topic(kafka)).start()
    server.set("default_transaction_read_only", "on")
    eventually(lambda: "read-only" in daemon.ctl("status")["store"], "status says that it is read-only")
    problems = str(daemon.ctl("status")["troubles"])
    assert "primary" in problems and "backup" not in problems
    server.set("default_transaction_read_only", "off")
    eventually(lambda: daemon.ctl("status")["store"] == "ok", "it is writable again")

    server.set("synchronous_standby_names", "nobody")
    eventually(lambda: "synchronous standby" in daemon.ctl("status")["store"], "status names the standby")
    server.set("synchronous_standby_names", "")
    eventually(lambda: daemon.ctl("status")["store"] == "ok", "commits end again")
    assert "locked" not in env.logs()


def test_a_statement_timeout_does_not_stop_an_upgrade(env: Env):
    server: Postgres = env.postgres()
    (server.folder / "dump.sql").write_text((FIXTURES / "445de42b" / "postgresql.sql").read_text())
    server.sql(r"\i dump.sql", user="closedloop")
    server.sql("""CREATE FUNCTION slow() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN PERFORM pg_sleep(1); RETURN NEW; END $$;
                  CREATE TRIGGER slow BEFORE UPDATE ON turn FOR EACH ROW EXECUTE FUNCTION slow()""",
               "ALTER DATABASE closedloop SET statement_timeout = '500ms'")
    subprocess.run([CTL, "migrate-store", "--tables", "--postgresql", server.conninfo()], check=True)
