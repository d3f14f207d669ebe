"""Bulk reassignment, repeated keys, the reload plan and the consistency check, through closedloopctl."""

from __future__ import annotations

import json
import sqlite3
import subprocess
from contextlib import closing

from harness.core import ROOT, Env, answers, eventually
from harness.outbound import doctor


def started(env: Env, count: int, changes: dict | None = None):
    """A daemon in which Ana has been alerted to this many cases."""
    kafka = env.kafka()
    topic = env.topic(kafka)
    receivers = env.receivers()
    daemon = env.daemon(env.config(kafka, topic, receivers, changes)).start()
    made = answers(count)
    for number, answer in enumerate(made, 1):
        answer.update(answers={"nps": 1}, customer={"id": f"c-{number}"}, account={"territory": "UKI"})
    kafka.produce(topic, made)
    receivers.await_records(count, path="/hook/ana")
    eventually(daemon.is_settled, "the alerts are recorded")
    return daemon, receivers, lambda edits: env.config(kafka, topic, receivers, edits)


def ctl(env: Env, *arguments, code: int = 0) -> str:
    done = subprocess.run([ROOT / "build" / "closedloopctl", "-s", env.folder / "control.sock", *map(str, arguments)],
                          capture_output=True, text=True, check=False)
    assert done.returncode == code, done
    return " ".join((done.stdout + done.stderr).split())


def test_all_cases_of_a_rep_move_with_one_notification(env: Env):
    daemon, receivers, _ = started(env, 14)
    daemon.ctl("close", 13, "--by", "ana", "--outcome", "duplicate")
    daemon.ctl("contact", 14, "--by", "ana")
    move = ("assign", "--from-owner", "ana", "--to", "ben", "--by", "joe", "--note", "Ana is ill")
    assert "13 cases would be reassigned to ben" in ctl(env, *move, "--plan")
    assert daemon.ctl("cases", "--owner", "ben") == []

    assert "13 cases reassigned to ben" in ctl(env, *move)
    assert daemon.ctl(*move)["reassigned"] == 0
    assert [case["number"] for case in daemon.ctl("cases", "--owner", "ana")] == [13]
    receivers.await_records(1, path="/hook/ben")
    eventually(daemon.is_settled, "everything is sent")
    [told] = receivers.records(path="/hook/ben")
    assert json.loads(told["body"])["type"] == "cases.alerts"
    assert len(list(receivers.records(path="/hook/ana"))) == 14 + 1

    assert daemon.ctl("assign", "--from-owner", "ben", "--to", "ana")["reassigned"] == 13
    receivers.await_records(14 + 2, path="/hook/ana")
    eventually(daemon.is_settled, "everything is sent")
    assert len(list(receivers.records(path="/hook/ana"))) == 14 + 2

    assert "zoe" in ctl(env, "assign", "--from-owner", "zoe", "--to", "ben", code=65)
    assert "zoe" in ctl(env, "assign", "--from-owner", "ana", "--to", "zoe", "--plan", code=65)
    for wrong in (("--to", "ben"), ("--from-owner", "ana"), (1, "--to", "ben", "--plan"), ("--from-owner", "ana", "--to", "ana")):
        ctl(env, "assign", *wrong, code=64)
    assert daemon.ctl("cases", "--owner", "ben") == []


def test_a_reps_work_on_closed_and_other_cases_moves_too(env: Env):
    daemon, receivers, _ = started(env, 2)
    daemon.ctl("contact", 1, "--by", "ana")
    daemon.ctl("commit", 1, "--by", "ana", "--what", "Send the part", "--due", "3 days")
    daemon.ctl("close", 1, "--by", "ana", "--outcome", "duplicate")
    daemon.ctl("assign", 2, "--by", "ana", "--to", "joe")
    daemon.ctl("commit", 2, "--by", "ana", "--what", "Send the manual", "--due", "3 days")
    daemon.ctl("refer", 2, "--by", "joe", "--to", "ana", "--what", "Check the invoice", "--due", "3 days")
    move = ("assign", "--from-owner", "ana", "--to", "ben", "--note", "Ana changes her job")

    assert "0 cases and 2 other items would be reassigned to ben" in ctl(env, *move, "--plan")
    assert "Send the" not in ctl(env, "queue", "ben")

    report = ctl(env, *move)
    assert "1 reassigned commitment" in report and "2 stays task that was referred to them" in report
    assert "0 cases and 2 other items reassigned to ben" in report
    theirs, hers = ctl(env, "queue", "ben"), ctl(env, "queue", "ana")
    assert "Send the part" in theirs and "Send the manual" in theirs and "Check the invoice" not in theirs
    assert "Check the invoice" in hers and "Send the" not in hers
    assert [case["number"] for case in daemon.ctl("cases", "--owner", "ana")] == [1]
    assert daemon.ctl(*move)["work_reassigned"] == 0

    eventually(daemon.is_settled, "everything is sent")
    assert receivers.records(path="/hook/ben")
    assert any("has taken over your commitment: Send the part" in str(told["body"]) for told in receivers.records(path="/hook/ana"))


def test_a_key_may_be_repeated_with_fewer_fields_but_not_with_others(env: Env):
    daemon, _, _ = started(env, 1)
    for action, details in ((("attempt", 1, "--by", "ana"), ("--channel", "email", "--result", "bounced", "--minutes", 3)),
                            (("contact", 1, "--by", "ana"), ("--channel", "visit", "--result", "visited")),
                            (("close", 1, "--outcome", "lost"), ("--by", "ana", "--amount", 5, "--reference", "A-1", "--may-quote"))):
        keyed = (*action, "--key", action[0])
        assert not daemon.ctl(*keyed, *details, "--note", "first")["repeated"]
        assert daemon.ctl(*keyed)["repeated"]
        assert "another act" in ctl(env, *keyed, "--note", "second", code=65)
    assert "another act" in ctl(env, "attempt", 1, "--by", "ana", "--channel", "phone", "--key", "attempt", code=65)


def test_the_reload_plan_lists_routes_addresses_and_sources_without_secrets(env: Env):
    def files(mode: str, url: str) -> dict:
        routes = ({"when": "territory = 'DE'", "owner": "ben", "mode": mode}, {"owner": "ana"})
        return {"closedloopd.conf": {"routes": routes},
                "channels.d/room.conf": {"channels": ({"name": "room", "type": "slack", "url": url},)}}

    daemon, _, configure = started(env, 2, files("shadow", "https://old.example.com/s3cret-a"))
    assert daemon.ctl("reload", "--plan")["change"]["details"] == []
    for url, words in (("https://old.example.com/s3cret-b", "same host"), ("https://new.example.com/s3cret-a", "new.example.com")):
        configure(files("live", url))
        plan = ctl(env, "reload", "--plan")
        assert "territory = 'DE': shadow to live" in plan and "room: address changed" in plan and words in plan, plan
        assert "s3cret" not in plan + json.dumps(daemon.ctl("reload", "--plan"))

    configure({"sources.d/survey.conf": {"source.name": "renamed"}})
    refusal = ctl(env, "reload", code=78)
    assert "2 open cases: #2, #1" in refusal and "removed (was shadow)" in refusal and "--yes" in refusal, refusal
    daemon.ctl("reload", "--yes")


def test_stranded_work_shows_in_status_metrics_and_doctor_until_it_is_reassigned(env: Env):
    daemon, _, _ = started(env, 2)
    daemon.stop()
    damage = ("UPDATE cases SET due_at = NULL WHERE number = 1", "UPDATE delivery SET state = 0, ended_at = NULL WHERE number = 2")
    if env.database:
        env.database.sql(*damage, user="closedloop")
    else:
        with closing(sqlite3.connect(env.folder / "closedloop.db")) as database:
            database.executescript(";".join(damage))
    daemon.start()
    eventually(lambda: daemon.metric("closedloop_inconsistencies") == 2, "the check finds both")
    status = daemon.ask("status")["data"]
    assert not status["well"] and "1 open case with no next step (#1); 1 pending notification with no next attempt" in json.dumps(status)
    assert any(finding.startswith("fault") and "no next step" in finding for finding in doctor(daemon).values()), doctor(daemon)
    daemon.ctl("assign", "--from-owner", "ana", "--to", "ben")
    eventually(lambda: daemon.metric("closedloop_inconsistencies") == 0, "both are repaired")


def test_retry_failed_sends_only_what_is_still_relevant(env: Env):
    daemon, receivers, _ = started(env, 3)
    receivers.http("/hook/ben", {"status": 400})
    for number in (1, 2, 3):
        daemon.ctl("assign", number, "--to", "ben")
    eventually(lambda: len(daemon.ctl("deliveries", "--failed")) == 3, "all three alerts fail")
    daemon.ctl("contact", 2, "--by", "ben")
    receivers.http("/hook/ben", {"status": 200})
    assert daemon.ctl("retry", "--failed", "--channel", "hook-ana") == {"queued": 0, "skipped": 0}
    assert "2 notifications queued again; 1 skipped" in ctl(env, "retry", "--failed")
    receivers.await_records(3 + 2, path="/hook/ben")
    assert daemon.ctl("retry", "--failed")["queued"] == 0
    ctl(env, "retry", code=64)
    ctl(env, "retry", "--failed", "--channel", "nowhere", code=65)
