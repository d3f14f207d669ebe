"""Every event of a case is on kafka.events: what is there is compared with what the store says has happened."""

from __future__ import annotations

import json
from collections import defaultdict

from harness.chats import checked
from harness.core import Daemon, Env, Kafka, answers, eventually


def published(kafka: Kafka, topic: str) -> list[dict]:
    """What a consumer has that drops what it knows by source and id. Repeats say the same, under the same key."""
    seen: dict[tuple[str, str], dict] = {}
    for record in kafka.read(topic):
        event = json.loads(record["payload"])
        first = seen.setdefault((event["source"], event["id"]), event)
        assert first == event and record["key"] == event["data"]["case"]["id"]
    return list(seen.values())


def happened(env: Env, daemon: Daemon, after: int) -> dict[str, list[tuple[int, str]]]:
    """By case, behind this one: its events as the store has them."""
    cases = defaultdict(list)
    for case, number, kind in daemon.store_copy(env.folder / "copy.db").execute(
            "SELECT c.id, e.sequence, e.event FROM v_case_event e JOIN v_case c ON c.number = case_number "
            "WHERE c.number > ? ORDER BY 1, 2", [after]):
        cases[case].append((number, kind))
    return cases


def compare(env: Env, daemon: Daemon, kafka: Kafka, topic: str, after: int = 0) -> list[dict]:
    """The daemon has ended: none is missing, none is there that was not stored, and those of a case are in order."""
    events, cases = published(kafka, topic), defaultdict(list)
    for event in events:
        told = event["data"]["event"]
        cases[event["data"]["case"]["id"]].append((told["sequence"], told["kind"]))
    assert cases == happened(env, daemon, after)
    return events


def await_all(daemon: Daemon, kafka: Kafka, topic: str, last: str) -> None:
    """Up to the last act, which is of this kind. status goes by a look at the store each second."""
    eventually(lambda: any(event["data"]["event"]["kind"] == last for event in published(kafka, topic)), f"the {last} is there")
    eventually(lambda: daemon.ctl("status")["events_waiting"] == 0, "every event is published")


def test_what_happens_to_a_case_from_then_on_is_on_the_topic_of_events(env: Env):
    kafka, receivers = env.kafka(), env.receivers()
    topic, events_topic = env.topic(kafka), env.topic(kafka, 3, suffix="events")
    daemon = env.daemon(env.config(kafka, topic, receivers)).start()
    made = answers(60)
    kafka.produce(topic, made[:20])
    eventually(lambda: daemon.is_settled() and daemon.ctl("cases"), "the first are read")
    before = max(case["number"] for case in daemon.ctl("cases"))
    env.config(kafka, topic, receivers, {"closedloopd.conf": {"kafka.events": events_topic}})
    daemon.ctl("reload")
    kafka.produce(topic, made[20:])
    number = before + 1
    eventually(lambda: daemon.is_settled() and len(daemon.ctl("cases")) > number, "the others are read")
    daemon.ctl("attempt", number, "--by", "joe", "--channel", "phone", "--result", "voicemail")
    daemon.ctl("contact", number, "--by", "joe", "--channel", "phone", "--result", "spoke", "--note", "in my own words")
    daemon.ctl("close", number, "--by", "joe", "--outcome", "recovered")
    daemon.ctl("undo", number, "--by", "joe")
    await_all(daemon, kafka, events_topic, "undo")
    daemon.stop()
    events = compare(env, daemon, kafka, events_topic, before)
    said = [event for event in events if event["subject"] == str(number)]
    assert [event["type"] for event in said if event["type"] != "case.updated"] == [
        "case.opened", "case.contacted", "case.closed", "case.contacted"]
    assert [event["data"]["case"]["state"] for event in said if event["data"]["event"]["kind"] == "close"] == ["closed"]
    assert "own words" not in json.dumps(events) and len({event["source"] for event in events}) == 1
    read = checked({"type": "event", "key": record["key"], "body": record["payload"],
                    "headers": dict(zip(record["headers"][::2], record["headers"][1::2]))} for record in kafka.read(events_topic))
    assert {event["raw"]["id"] for event in read} == {event["id"] for event in events}


def test_no_event_is_missing_after_a_crash_and_an_outage_of_kafka(env: Env):
    kafka = env.kafka(own=True)
    topic, events_topic = env.topic(kafka), env.topic(kafka, 3, suffix="events")
    daemon = env.daemon(env.config(kafka, topic, env.receivers(), {"closedloopd.conf": {"kafka.events": events_topic}})).start()
    for part in range(3):
        kafka.produce(topic, answers(1500, customers=200)[part * 500:][:500])
        eventually(lambda: len(kafka.read(events_topic)) > part * 100, "some events are there")
        daemon.kill()
        daemon.start()
    eventually(daemon.is_settled, "all is read")
    kafka.stop()
    for case in range(1, 30):
        daemon.ctl("note", case, "--by", "joe", "--note", "while Kafka was away")
        daemon.ctl("attempt", case, "--by", "joe", "--channel", "phone", "--result", "no-answer")
    eventually(lambda: "case events cannot be written" in daemon.log_tail(), "the log says that they wait", 60)
    status = daemon.ctl("status")
    assert any("case events" in trouble["what"] for trouble in status["troubles"])
    assert status["events_waiting"] >= 58 and daemon.metric("closedloop_events_waiting") >= 58
    daemon.kill()
    kafka.start()
    daemon.start()
    await_all(daemon, kafka, events_topic, "attempt")
    daemon.stop()
    compare(env, daemon, kafka, events_topic)
    env.fault("Kafka: case events cannot be written", within=60, over=60, logged="case events cannot be written to their topic",
              noticed="status, the log and closedloop_events_waiting say so; they wait in the store, and none is missing")
