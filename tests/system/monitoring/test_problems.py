"""A problem in status also changes the metrics and reaches the operators. tests/unit/test_problem.c covers every kind."""

from __future__ import annotations

import time

from harness.chats import secret_file
from harness.core import Env, eventually
from harness.mailserver import Dovecot
from intake.test_kafka_health import MockCluster
from mocks.fault_time import Faults

from monitoring.test_audit import MAIN, Site


class Watched(Site):
    """With a clock that the test advances."""

    def __init__(self, env, changes=None, kafka=None, topics=(), **options):
        super().__init__(env, changes, kafka=kafka or MockCluster(env, "answers:1", *topics), **options)
        self.faults, self.ahead = Faults(env.folder), 0
        self.daemon.environment = self.faults.environment
        self.faults.set(is_synchronised=1)

    def notes(self, words):
        return [r["body"] for r in self.receivers.records("http", "/hook/ines") if words in r["body"]]

    def await_note(self, words):
        def arrived():
            if not self.notes(words):
                self.ahead += 100
                self.faults.set(**{"boot_us" if self.postgres else "wall_us": self.ahead * 10 ** 6})
                time.sleep(1)
            return self.notes(words)
        return eventually(arrived, f"the operator reads {words!r}")


def test_a_refused_inbox_login_changes_the_metrics_and_reaches_the_operators(env: Env):
    server = env.cleanup.enter_context(Dovecot(env.folder / "dovecot"))
    site = Watched(env, {MAIN: {"inbox": server.settings(password=secret_file(env, "wrong", "hunter2-wrong"))}}).start()
    label = 'problem="inbox_login_refused"'
    eventually(lambda: site.daemon.metric("closedloop_problems", label) == 1, "the gauge shows it")
    assert site.daemon.metric("closedloop_healthy") == 0 and not site.is_well() and not site.notes("login")
    [note] = site.await_note("refuses the login")
    assert "AUTHENTICATIONFAILED" in note and "Correct the credentials" in note and "hunter2" not in note
    site.reload({MAIN: {"inbox": server.settings()}})
    site.await_note("resolved: the mail server refuses the login")
    assert site.daemon.metric("closedloop_healthy") == 1 and site.daemon.metric("closedloop_problems") == 0
    assert len(site.notes("refuses the login")) == 2


def test_operators_hear_of_a_database_outage_while_it_lasts(env: Env):
    site = Watched(env, postgres=env.postgres()).start()
    eventually(lambda: site.daemon.ctl("status")["instances"], "it has joined")
    site.postgres.stop()
    assert len(site.await_note("the database cannot be written to")) == 1
    site.postgres.start()
    eventually(lambda: site.notes("resolved: the database cannot be written to"), "the operator hears of the end")
    assert len(site.notes("the database cannot be written to")) == 2
