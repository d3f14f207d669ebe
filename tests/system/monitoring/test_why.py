"""closedloopctl why: finds anybody, leads with the reason that nobody called, and gives advice that works."""

from __future__ import annotations

import json
import shlex
import subprocess
from datetime import UTC, datetime, timedelta

from harness.core import CTL, Env, eventually, instant_text, raw_line

SOURCE = "sources.d/survey.conf"
FIELDS = {"source.fields.email": "customer.email", "source.fields.phone": "customer.phone", "source.start": "latest"}


def response(name: str, nps: int | None = 2, territory: str = "UKI", **customer: str | None) -> dict:
    first = name.split()[0].lower()
    return {"response_id": f"r-{first}", "submitted_at": instant_text(datetime.now(UTC)), "answers": {"nps": nps},
            "customer": {"id": f"c-{first}", "name": name, "email": f"{first}@example.org"} | customer, "account": {"territory": territory}}


def first_line(daemon, *words, code: int = 0) -> str:
    done = subprocess.run([CTL, "-s", daemon.socket, "why", *map(str, words)], capture_output=True, text=True, check=False)
    assert done.returncode == code, done
    return (done.stdout + done.stderr).splitlines()[0]


def reason(daemon, who: str) -> dict:
    return daemon.ctl("why", who)["reasons"][0]


def follow(daemon, who: str, code: str) -> None:
    """The advised command leads to an alert."""
    found = reason(daemon, who)
    assert found["code"] == code, found
    daemon.ctl(*shlex.split(found["command"])[1:])
    eventually(lambda: reason(daemon, who)["code"] == "alerted", f"the advice for {code} works")


def test_responses_without_a_case_are_found_and_explained(env: Env):
    kafka, receivers = env.kafka(), env.receivers()
    topic = env.topic(kafka)
    early = json.dumps(response("Eva Early")).encode()
    kafka.produce_raw(topic, [raw_line(early, at_ms=int((datetime.now(UTC) - timedelta(hours=2)).timestamp() * 1000))])
    daemon = env.daemon(env.config(kafka, topic, receivers, {SOURCE: FIELDS})).start()
    kafka.produce(topic, [response("Zoë Content", 7, phone="+49 30 901820", fax="+44 20 7946 0000"), response("Noa Nameless", id=None, email=None),
                          response("Sam Scoreless", None) | {"answers": {"rating": 1}}, response("Diana Evans"),
                          response("Ida Twin") | {"response_id": "r-diana"}, response("Uli Unread") | {"response_id": None}])
    eventually(lambda: daemon.ctl("status")["answers_read"] == 6 and daemon.is_settled(), "all are read")

    for words in (["Zoë Content"], ["content, zoe"], ["ZOë@Example.org"], ["030 901820"], ["4930901820"], ["c-zoë"], ["r-zoë"],
                  ["--customer", "Zoe"], ["--response", "r-zoë"], ["020 7946 0000"],
                  ["Z. Content <zoë@example.org>"], ["mailto:zoë@example.org"]):
        assert first_line(daemon, *words) == "Zoë Content: no rule requires a call (nps = 7)", words
    assert "none of the scores that the rules use could be read (nps: missing from the record at answers.nps" in first_line(daemon, "Sam")
    assert first_line(daemon, 4711, code=66) == "there is no case 4711; for a customer ID, use --customer 4711"
    assert 'unexpected argument "Content"; a value with spaces needs quotes' in first_line(daemon, "Zoë", "Content", code=64)
    assert "cannot be read: no id" in first_line(daemon, "uli@example.org")
    assert reason(daemon, "Ida Twin")["case"] != reason(daemon, "Diana Evans")["case"]
    assert "older than source.start" in first_line(daemon, "--response", "r-eva")
    assert [found["who"] for found in daemon.ctl("why", "Eva Early")["reasons"]] == ["Eva Early"]
    assert {found["who"] for found in daemon.ctl("why", "eva")["reasons"]} == {"Eva Early", "Diana Evans"}
    assert "No such response was found" in first_line(daemon, "Nobody Known", code=66) == first_line(daemon, "--customer", "c-zo")
    first_line(daemon, 7, code=66)
    anonymous = reason(daemon, "Noa")
    assert "no customer ID" in anonymous["reason"] and "customer.id" in anonymous["reason"] and "source.anonymous" in anonymous["advice"]

    follow(daemon, "Eva Early", "before_start")
    env.config(kafka, topic, receivers, {SOURCE: FIELDS | {"source.anonymous": "case"},
                                         "rules.d/more.conf": {"rule": {"name": "passive", "when": "nps = 7"}}})
    daemon.ctl("reload")
    follow(daemon, "Noa", "anonymous")
    follow(daemon, "Zoë", "rule_changed")
    assert daemon.stop() == 0


def test_cases_say_what_keeps_the_call_from_happening(env: Env):
    kafka, receivers = env.kafka(), env.receivers()
    topic = env.topic(kafka)
    routes = ({"when": "territory = 'Pilot'", "owner": "ana", "mode": "shadow"}, {"when": "exists territory", "owner": "territory"}, {"owner": "joe"})
    daemon = env.daemon(env.config(kafka, topic, receivers, {
        SOURCE: FIELDS | {"source.start": "earliest"}, "closedloopd.conf": {"routes": routes, "quiet.quarantine": "30d"},
        "policies.d/one-day.conf": {"policy.joins": "nothing"}})).start()
    silence = daemon.ctl("silence", "--customer", "c-sia", "--until", "in 2h", "--reason", "Outage", "--by", "joe")
    assert datetime.fromisoformat(silence["until"]) - datetime.fromisoformat(silence["began_at"]) == timedelta(hours=2)
    receivers.http("/hook/ben", {"status": 400})
    kafka.produce(topic, [response("Sia Silenced"), response("Fay Failed", territory="EMEA-1"), response("Shay Shadow", territory="Pilot"),
                          response("Olga Old") | {"submitted_at": "2026-01-01T00:00:00Z"},
                          response("Cal Called") | {"answers": {"nps": 1, "reason": "Sia Silenced told me to complain"}}])
    eventually(lambda: len(daemon.ctl("cases")) == 5 and daemon.ctl("deliveries", "--failed") and daemon.is_settled(), "all are handled")

    assert first_line(daemon, 1).startswith("Sia Silenced, case 1: the alert is held by silence 1 of joe until ")
    assert first_line(daemon, "#1") == first_line(daemon, "sia@example.org") == first_line(daemon, "--response", "r-sia")
    assert [found["case"] for found in daemon.ctl("why", "Silenced")["reasons"]] == [1], "a comment is no match"
    assert "the alert to ben failed on channel hook-ben: " in first_line(daemon, 2) and "400" in first_line(daemon, 2)
    assert 'mode = "shadow"' in first_line(daemon, "Shay") and "source.max_age" in first_line(daemon, "Olga")
    daemon.ctl(*shlex.split(reason(daemon, "Shay")["command"])[1:])
    routing = subprocess.run([CTL, "-s", daemon.socket, "why", "2"], capture_output=True, text=True, check=True).stdout
    assert "territory EMEA-* belongs to ben" in " ".join(routing.split())
    assert "ana was alerted" in first_line(daemon, 5) and "has recorded no call" in first_line(daemon, 5)
    daemon.ctl("attempt", 5, "--by", "ana", "--result", "voicemail")
    daemon.ctl("correct", 5, "--by", "ana", "--phone", "+1 415 555 0141")
    assert "attempt 1 was" in first_line(daemon, "(415) 555-0141")
    daemon.ctl("contact", 5, "--by", "ana")
    assert "a contact was recorded" in first_line(daemon, "Cal Called")
    kafka.produce(topic, [response("Cal Called") | {"response_id": "again"}])
    eventually(lambda: len(daemon.ctl("cases")) == 6, "the second response has its case")
    assert "case 6: no alert was sent" in first_line(daemon, "Cal Called") and "cooldown" in first_line(daemon, 6)

    daemon.ctl(*shlex.split(reason(daemon, "6")["command"])[1:])
    eventually(lambda: reason(daemon, "6")["code"] == "alerted", "reopening ends the cooldown")
    follow(daemon, "Sia Silenced", "silenced")
    receivers.http("/hook/ben", {"status": 200})
    follow(daemon, "Fay Failed", "undelivered")
    assert daemon.stop() == 0


def test_the_rule_that_prevents_a_call_is_named(env: Env):
    kafka = env.kafka()
    topic = env.topic(kafka)
    rule = {"name": "leave-alone", "when": "nps = 0", "then": "note", "overrides": True}
    daemon = env.daemon(env.config(kafka, topic, env.receivers(), {"rules.d/90-alone.conf": {"rules": (rule,)}})).start()
    kafka.produce(topic, [response("Zoë Silent", 0)])
    eventually(lambda: daemon.ctl("status")["answers_read"] == 1 and daemon.is_settled(), "it is read")
    assert first_line(daemon, "Zoë Silent") == 'Zoë Silent: rule "leave-alone" overrides the others and requires no call (nps = 0)'


def test_a_dead_letter_is_found_by_a_name_that_is_joined_from_two_fields(env: Env):
    kafka, receivers = env.kafka(), env.receivers()
    topic = env.topic(kafka)
    name = {"source.fields.name": {"at": ["customer.first", "customer.last"], "join": " "}}
    daemon = env.daemon(env.config(kafka, topic, receivers, {SOURCE: name})).start()
    kafka.produce(topic, [{"answers": {"nps": 1, "comment": "Odile Martin promised to call, and never did"},
                           "customer": {"first": first, "last": last}} for first, last in (("Odile", "Ferrand"), ("Marie Zoë", "Roy"))])
    eventually(lambda: daemon.ctl("status")["answers_read"] == 2 and daemon.is_settled(), "both are read")

    for who in "Ferrand", "Odile Ferrand", "ferrand, odile", "Marie Zoe Roy":
        assert [found["code"] for found in daemon.ctl("why", who)["reasons"]] == ["unreadable"], who
    for who in "Odile Martin", "Odile Roy", "Odile Ferra":
        assert "No such response was found" in first_line(daemon, who, code=66), who


def test_a_channels_error_is_shown_without_escapes(env: Env):
    kafka, receivers = env.kafka(), env.receivers()
    topic = env.topic(kafka)
    daemon = env.daemon(env.config(kafka, topic, receivers)).start()
    receivers.http("/hook/ana", *[{"status": 401}] * 20)
    kafka.produce(topic, [response("Fay Failed")])
    eventually(lambda: daemon.ctl("cases") and "401" in first_line(daemon, 1), "the alert has failed")
    assert 'of channel "hook-ana"' in first_line(daemon, 1) and "\\" not in first_line(daemon, 1)
