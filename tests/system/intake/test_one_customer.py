"""One customer, or one survey tool that has gone mad, with thousands of unhappy answers."""

from __future__ import annotations

import json

from harness.core import Env, answers, eventually
from engine.test_daemon import read_all
from delivery.test_delivery_faults import memory_kib

ANSWERS = 20000


def test_twenty_thousand_answers_of_one_customer_are_two_messages_and_a_case_that_can_be_looked_at(env: Env):
    kafka = env.kafka()
    topic = env.topic(kafka)
    receivers = env.receivers()
    made = answers(ANSWERS, customers=1)
    for answer in made:
        answer["answers"] = {"nps": 1}
    produced = kafka.produce(topic, made)
    daemon = env.daemon(env.config(kafka, topic, receivers)).start()
    eventually(lambda: read_all(daemon, produced), "all is read", 120)
    eventually(lambda: daemon.is_settled() and daemon.ctl("status")["outbox"]["pending"] == 0, "all is sent", 30)
    types = [json.loads(record["body"])["type"] for record in receivers.records("http")]
    assert sorted(set(types)) == ["case.opened", "case.updated"] and len(types) <= 3, types
    assert daemon.ctl("case", 1)["case"]["responses"] == ANSWERS
    before = memory_kib(daemon.process)
    newest = daemon.ctl("why", 1)["responses"]
    older = daemon.ctl("why", 1, "--skip", 50, "--limit", 3)["responses"]
    assert len(newest) == 50 and len(older) == 3
    assert newest[0]["offset"] == ANSWERS - 1 and older[0]["offset"] == ANSWERS - 51
    events = daemon.ctl("case", 1, "--limit", 20)["events"]
    assert len(events) == 20 and events[-1]["sequence"] > ANSWERS
    assert daemon.ctl("when", 1)["steps"]
    daemon.ctl("why", 1, "--limit", 10000)
    more = memory_kib(daemon.process) - before
    assert more < 32 * 1024, more
