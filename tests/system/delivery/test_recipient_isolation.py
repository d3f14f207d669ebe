"""A recipient who hangs, is slow or has a backlog delays nobody else, and each escalation pages somebody."""

from __future__ import annotations

import json
import subprocess
from collections import Counter
from itertools import pairwise

from harness.chats import CHATS, channel, secret_file
from harness.core import DAEMON, PEOPLE, Env, eventually, person
from harness.outbound import LOOPBACK, smtp_channel
from mocks.receivers import Receivers

from delivery.test_delivery_faults import Crew, people

NEVER = "5 minutes"  # a timeout that no test outlasts


def crew_of(env: Env, receivers: Receivers, reps: int, *channels: dict) -> Crew:
    """Rep pN owns territory TN. All share one channel, or have one each."""
    names = [f"main{i % len(channels)}" for i in range(reps)]
    return Crew(env, {
        "people.csv": PEOPLE + [person(f"p{i}", f"Rep {i}", manager="joe", channels=name) for i, name in enumerate(names)],
        "territories.csv": [{"territory": f"T{i}", "owner": f"p{i}", "from": "", "until": ""} for i in range(reps)],
        "channels.d/main.conf": {"channels": tuple(c | {"name": name} for c, name in zip(channels, names))}}, receivers)


def webhook(receivers: Receivers, **more: object) -> dict:
    return {"url": receivers.url("/crm/{{reader_id}}")} | LOOPBACK | more


def rows_of(crew: Crew, rep: int, **wanted: object) -> list[dict]:
    rows = crew.daemon.ctl("deliveries", "--limit", 10000)
    return [row for row in rows if (wanted | {"recipient": f"p{rep}"}).items() <= row.items()]


def alert_arrives(crew: Crew, rep: int, count: int = 1) -> None:
    expected = len(rows_of(crew, rep)) + count
    crew.tell(f"T{rep}", count)
    eventually(lambda: len(rows_of(crew, rep, state="accepted", attempts=1)) == expected, f"p{rep} is alerted", 40)


def test_seven_hanging_recipients_delay_nobody_whatever_their_backlog(env: Env) -> None:
    receivers = env.receivers()
    crew = crew_of(env, receivers, 8, webhook(receivers, timeout=NEVER))
    for rep in range(7):
        receivers.http(f"/crm/p{rep}", {"hang": True})
        crew.tell(f"T{rep}", 10)
    alert_arrives(crew, 7, 5)
    crew.tell("T0", 3000)
    alert_arrives(crew, 7, 5)
    assert len(list(receivers.records("http", "/crm/*"))) == 7 + 10
    crew.daemon.kill()


def test_recipients_who_keep_timing_out_never_pause_the_channel_and_catch_up_later(env: Env) -> None:
    receivers = env.receivers()
    crew = crew_of(env, receivers, 11, webhook(receivers, timeout="1 second"))
    for rep in range(10):
        receivers.http(f"/crm/p{rep}", {"hang": True})
        crew.tell(f"T{rep}", 6)
    receivers.await_records(28, path="/crm/*")
    alert_arrives(crew, 10)
    assert not crew.daemon.ctl("status")["well"]
    assert not any("is failing" in (row["detail"] or "") for row in crew.deliveries("main0"))
    receivers.clear()
    eventually(lambda: {row["state"] for row in crew.deliveries("main0")} == {"accepted"}, "the backlog is delivered")


def test_hanging_personal_webhooks_do_not_pause_their_host(env: Env) -> None:
    receivers = env.receivers()
    crew = crew_of(env, receivers, 5, *[webhook(receivers, timeout="1 second")] * 5)
    for rep in range(4):
        receivers.http(f"/crm/p{rep}", {"hang": True})
        crew.tell(f"T{rep}", 10)
    failing = eventually(lambda: [t for t in crew.daemon.ctl("status")["troubles"] if "waiting" in t], "the requests time out")
    assert not any(trouble["host"] for trouble in failing)
    alert_arrives(crew, 4)


def test_mailboxes_that_hang_or_are_slow_delay_no_other_mail(env: Env) -> None:
    receivers = env.receivers(http=0, smtp=0)
    crew = crew_of(env, receivers, 6, smtp_channel(receivers, timeout="2 seconds", in_flight=3))
    receivers.smtp("RCPT", *({"hang": True, "match": f"p{rep}@"} for rep in range(4)), {"delay": 1.2, "match": "p4@"})
    for rep in range(5):
        crew.tell(f"T{rep}", 30)
    eventually(lambda: rows_of(crew, 3, attempts=1), "the mailboxes time out")
    alert_arrives(crew, 5, 3)
    assert rows_of(crew, 4, state="pending"), "the slow mailbox's backlog was overtaken"
    crew.daemon.kill()


def assert_paced(records: list[dict]) -> None:
    assert all(b["at_us"] - a["at_us"] >= 1_000_000 for a, b in pairwise(records))


def test_slack_is_paced_for_each_conversation(env: Env) -> None:
    receivers = env.receivers()
    post = "/api/chat.postMessage"
    receivers.http("/api/users.lookupByEmail", *({"body": json.dumps({"ok": True, "user": {"id": f"U{i}"}}), "times": 1} for i in (0, 1)))
    receivers.http(post, {"body": '{"ok":true}'})
    crew = crew_of(env, receivers, 2, {"type": "slack-app", "url": receivers.url(post), "token": secret_file(env, "bot", "xoxb-1")} | LOOPBACK)
    crew.tell("T0", 1500)
    receivers.await_records(3, path=post)
    alert_arrives(crew, 1, 2)
    for user in ("U0", "U1"):
        assert_paced([r for r in receivers.records("http", post) if json.loads(r["body"])["channel"] == user])


def test_chats_with_a_limit_per_conversation_are_paced_unless_that_is_turned_off(env: Env) -> None:
    receivers = env.receivers()
    chats = [chat for chat in CHATS if chat.type in ("slack", "slack-app", "google-chat", "telegram")]
    for chat in chats:
        receivers.http(chat.path, chat.yes)
    receivers.http("/unpaced", {"body": "ok"})
    unpaced = {"type": "slack", "url": receivers.url("/unpaced"), "rate_limit": {"messages": 0}} | LOOPBACK
    crew = crew_of(env, receivers, 5, *(channel(env, receivers, chat) for chat in chats), unpaced)
    for rep in range(4):
        crew.tell(f"T{rep}", 2)
    alert_arrives(crew, 4, 100)
    for chat in chats:
        assert_paced(receivers.await_records(2, path=chat.path))


def test_each_escalation_opens_a_pagerduty_incident_and_a_contact_resolves_all(env: Env) -> None:
    receivers = env.receivers()
    pagerduty = next(chat for chat in CHATS if chat.type == "pagerduty")
    receivers.http(pagerduty.path, pagerduty.yes)
    crew = Crew(env, {
        "people.csv": people(ana="pagerduty", ben="pagerduty", joe="pagerduty"),
        "channels.d/pager.conf": {"channels": (channel(env, receivers, pagerduty),)}}, receivers)

    def await_incidents(count: int) -> None:
        def are_open() -> bool:
            events = [json.loads(r["body"]) for r in receivers.records("http", pagerduty.path)]
            actions = {event["dedup_key"]: event["event_action"] for event in events if event["event_action"] != "acknowledge"}
            return Counter(actions.values())["trigger"] == count and crew.daemon.is_settled()
        eventually(are_open, f"{count} incidents are open")

    crew.tell()
    await_incidents(1)
    crew.daemon.ctl("escalate", 1, "--by", "ana", "--note", "She wants a credit")
    await_incidents(2)
    crew.daemon.ctl("assign", 1, "--to", "ben", "--by", "joe")
    await_incidents(3)
    crew.daemon.ctl("contact", 1, "--by", "joe")
    await_incidents(0)


def test_the_check_warns_of_a_custom_body_that_deduplicates_escalations(env: Env) -> None:
    for alias, warns in (("{{key}}", True), ("{{key}}-{{reader_id}}", False)):
        daemon = env.daemon(env.config("127.0.0.1:1", "answers", None, {
            "people.csv": people(ana="genie", joe="genie"),
            "receivers/genie.mustache": '{"message": "{{title}}", "alias": "' + alias + '"}',
            "channels.d/genie.conf": {"channels": ({"name": "genie", "url": "https://genie.example.com/v2/alerts",
                                                    "body": "receivers/genie.mustache"},)}}))
        done = subprocess.run([DAEMON, "-t", "-c", daemon.config], capture_output=True, text=True, check=True)
        assert ("pages nobody" in done.stdout + done.stderr) == warns, done
