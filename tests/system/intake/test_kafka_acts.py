"""What other systems tell over Kafka: done once, in order, with its offsets (promises S1, S2, S6)."""

from __future__ import annotations

import json
import signal
import subprocess
from typing import Any

from harness.core import HERE, Daemon, Env, Kafka, answers, eventually, raw_line
from engine.test_daemon import read_all
from monitoring.test_night import doctor
from storage.test_store_faults import Disk


def tell(kafka: Kafka, topic: str, *acts: Any, partition: int = 0) -> list:
    """Acts, or text that is none."""
    return kafka.produce_raw(topic, [raw_line((act if isinstance(act, str) else json.dumps(act)).encode(), partition=partition,
                                              headers=[("from", b"crm")]) for act in acts])


def unhappy_of(*customers: int) -> list[dict]:
    """Ana's."""
    made = answers(len(customers))
    for number, answer in zip(customers, made):
        answer |= {"response_id": f"r-{number}", "answers": {"nps": 2, "reason": "Nobody called back."}}
        answer["account"]["territory"] = "UKI"
        answer["customer"]["id"] = f"c-{number}"
    return made


def opened(env: Env, kafka: Kafka, cases: int, **settings: Any) -> tuple[Daemon, str]:
    topic = env.topic(kafka)
    changes = {"closedloopd.conf": {f"kafka.{name}": value for name, value in settings.items()}}
    daemon = env.daemon(env.config(kafka, topic, env.receivers(), changes)).start()
    kafka.produce(topic, unhappy_of(*range(cases)))
    eventually(lambda: len(daemon.ctl("cases")) == cases, "the cases are open")
    return daemon, topic


def told(daemon: Daemon, case: int) -> list[dict]:
    """What was told of it over Kafka, in the order in which it was done."""
    events = daemon.ctl("case", case, "--limit", 10000)["events"]
    return [e for e in sorted(events, key=lambda e: e["sequence"]) if e["detail"].get("door") == "kafka"]


def listen_to(daemon: Daemon, acts: str) -> None:
    """By a reload."""
    text = daemon.config.read_text(encoding="utf-8")
    daemon.config.write_text(text.replace("brokers =", f'acts = "{acts}"; brokers =', 1), encoding="utf-8")
    assert daemon.ctl("reload")["loaded"]


def done_by(daemon: Daemon) -> float:
    """Since its start."""
    return daemon.metric("closedloop_acts_total", 'door="kafka"', 'outcome="done"')


def test_what_a_crm_tells_is_done_or_set_aside_with_the_reason_and_can_be_tried_again(env: Env) -> None:
    kafka = env.kafka()
    acts, dead = env.topic(kafka, suffix="acts"), env.topic(kafka, suffix="dead")
    daemon, topic = opened(env, kafka, 1, acts=acts, dead_letters=dead)
    contact = {"case": 1, "act": "contact", "by": "ana", "result": "spoke", "note": "She gets a new card", "key": "call-1"}
    note = {"case": 2, "act": "note", "by": "ana", "note": "A friend of hers"}
    tell(kafka, acts, contact, contact, note, {**contact, "by": "nobody", "key": "call-2"}, "{", {"case": 1, "act": "claim", "by": "ben"})
    eventually(lambda: len(daemon.ctl("dead-letters")) == 4, "what is refused is set aside")
    seen = daemon.ctl("case", 1)
    assert seen["case"]["state"] == "contacted"
    [event] = told(daemon, 1)
    assert (event["kind"], event["by"], event["detail"]["caller"]) == ("contact", "ana", f"{acts}/0/0")

    reasons = {d["offset"]: (d["dead_letter"], d["reason"]) for d in daemon.ctl("dead-letters")}
    assert {offset: reason for offset, (_, reason) in reasons.items()} == {
        2: "there is no such case", 3: "nobody in people.csv has this ID", 4: "not JSON",
        5: "the customer has already been contacted"}, reasons
    eventually(lambda: len(kafka.read(dead)) == 4, "they are in their topic")
    letter = next(r for r in kafka.read(dead) if r["payload"] == json.dumps(note))
    headers = dict(zip(letter["headers"][::2], letter["headers"][1::2]))
    assert headers["from"] == "crm" and headers["__connect.errors.exception.message"] == "there is no such case"
    assert [daemon.metric("closedloop_acts_total", 'door="kafka"', f'outcome="{o}"') for o in ("done", "repeated", "refused")] == [1, 1, 4]
    assert "action record rejected" in env.logs() and "new card" not in env.logs()

    again = daemon.ctl("replay", reasons[2][0])
    assert (again["replayed"], again["refused"], again["refusal"]) == (0, 1, "there is no such case")
    kafka.produce(topic, unhappy_of(7))
    eventually(lambda: len(daemon.ctl("cases")) == 2, "there is now")
    assert daemon.ctl("replay", reasons[2][0])["replayed"] == 1
    assert [e["kind"] for e in told(daemon, 2)] == ["note"]

    daemon.ctl("partition", acts, 0, "--from", "beginning")
    eventually(lambda: daemon.metric("closedloop_acts_total", 'door="kafka"', 'outcome="repeated"') == 4, "all is known")
    assert len(told(daemon, 1)) == len(told(daemon, 2)) == 1 and len(daemon.ctl("dead-letters")) == 4


def test_killed_again_and_again_each_act_is_done_once_and_in_order(env: Env) -> None:
    kafka, cases, each = env.kafka(), 20, 0
    acts = env.topic(kafka, partitions=4, suffix="acts")
    daemon, _ = opened(env, kafka, cases, acts=acts)
    records, kills, is_left = [], 0, False
    while kills < 6:                    # a kill counts if it left something to do
        if not is_left:
            assert each < 5000, "the daemon is done before it can be killed"
            daemon.kill()
            for partition in range(4):
                mine = [case for case in range(1, cases + 1) if case % 4 == partition]
                records += tell(kafka, acts, *({"case": case, "act": "note", "by": "ana", "note": str(number)}
                                               for number in range(each, each + 500) for case in mine), partition=partition)
            each += 500
            daemon.start()
            eventually(lambda: done_by(daemon) > 0, "some are done")
        daemon.kill()
        daemon.start()
        eventually(lambda: done_by(daemon) > 0 or read_all(daemon, records), "it goes on, or nothing was left")
        is_left = done_by(daemon) > 0
        kills += is_left
    eventually(lambda: read_all(daemon, records), "all is read", 120)
    for case in range(1, cases + 1):
        notes = eventually(lambda: len(seen := told(daemon, case)) >= each and seen, f"all of case {case} is done")
        assert [e["detail"]["note"] for e in notes] == [str(n) for n in range(each)], case
    assert daemon.ctl("dead-letters") == []
    env.fault("Process: killed while it reads what a CRM tells", over=120, logged="the service is ready", within=120,
              noticed="nothing: each act is done once, in the order of its partition")


def test_what_the_store_cannot_take_waits_and_is_done_when_it_can(env: Env) -> None:
    disk = Disk(env, "6m", 0)
    acts = env.topic(disk.kafka, suffix="acts")
    listen_to(disk.daemon, acts)
    disk.fill()
    tell(disk.kafka, acts, *({"case": 1, "act": "note", "by": "ana", "note": f"{n} " + 3000 * "x"} for n in range(300)))
    eventually(lambda: disk.daemon.ctl("status")["store"] != "ok", "the disk is full")
    disk.make_room()
    notes = eventually(lambda: len(seen := told(disk.daemon, 1)) >= 300 and seen, "all is done")
    assert [e["detail"]["note"].split()[0] for e in notes] == [str(n) for n in range(300)]


def test_an_act_that_kills_the_process_is_set_aside_and_tried_again_once_that_is_mended(env: Env) -> None:
    kafka = env.kafka()
    acts, library = env.topic(kafka, suffix="acts"), env.folder / "poison.so"
    subprocess.run(["gcc", "-shared", "-fPIC", "-O1", "-o", library, HERE.parent / "mocks/poison.c", "-ldl"], check=True)
    daemon, _ = opened(env, kafka, 1, acts=acts)
    assert daemon.stop() == 0
    tell(kafka, acts, *({"case": 1, "act": "note", "by": "ana", "note": word} for word in ("one", "POISON", "two")))
    daemon.environment = {"LD_PRELOAD": str(library)}
    daemon.start(is_ready=False)
    assert daemon.process is not None and daemon.process.wait(30) == -signal.SIGABRT
    daemon.start()
    eventually(lambda: [e["detail"]["note"] for e in told(daemon, 1)] == ["one", "two"], "what is behind it is done")
    [letter] = daemon.ctl("dead-letters")
    assert letter["reason"] == "poison" and daemon.ctl("replay", letter["dead_letter"])["deadly"] == 1
    assert daemon.stop() == 0
    daemon.environment = {}
    assert daemon.start().ctl("replay", "--all")["replayed"] == 1
    assert told(daemon, 1)[-1]["detail"]["note"] == "POISON"


def test_a_topic_of_acts_that_is_not_there_is_named_and_read_once_it_is(env: Env) -> None:
    kafka = env.kafka()
    daemon, topic = opened(env, kafka, 1)
    acts = f"{topic}-acts"
    listen_to(daemon, acts)
    missing = eventually(lambda: daemon.ctl("status")["troubles"], "status names it")
    assert missing[0]["what"] == "a Kafka topic does not exist" and acts in missing[0]["words"], missing
    assert any(acts in finding["words"] and finding["level"] == "fault" for finding in doctor(env)[1]["kafka"])
    kafka.topic(acts)
    tell(kafka, acts, {"case": 1, "act": "attempt", "by": "ana", "result": "voicemail"})
    eventually(lambda: [e["kind"] for e in told(daemon, 1)] == ["attempt"], "it is read, from the beginning")
