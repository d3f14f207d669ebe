"""Two instances and one receiver: what waits in the memory of the one when something happens at the other."""

from __future__ import annotations

import json
import signal
import threading
from http.client import parse_headers

from harness.core import PEOPLE, Env, eventually
from delivery.test_delivery_faults import OK, Raw
from monitoring.test_night import unhappy


class Turnstile(Raw):
    """Answers as many alerts as it is told to."""

    def __init__(self, env: Env):
        self.cases: list[int] = []
        self.answers = threading.Semaphore(0)
        super().__init__(env, self.answer)

    def answer(self, peer) -> None:
        stream = peer.makefile("rb")
        while stream.readline():
            message = json.loads(stream.read(int(parse_headers(stream)["content-length"])))
            if message["type"] == "case.opened":
                self.cases.append(message["data"]["case"]["number"])
                self.answers.acquire()
            peer.sendall(OK)


def test_what_waits_at_one_instance_is_withdrawn_by_another_and_not_sent_after_a_stall(env: Env):
    kafka, database, receiver = env.kafka(), env.postgres(), Turnstile(env)
    topic = env.topic(kafka)
    channel = {"name": "narrow", "type": "webhook", "url": f"http://127.0.0.1:{receiver.port}/",
               "private_network": True, "plain_http": True, "in_flight": 1, "timeout": "5 minutes"}
    changes = {"channels.d/narrow.conf": {"channels": (channel,)},
               "people.csv": [one | {"channels": "narrow"} for one in PEOPLE]}
    a, b = (env.instance(name, database.conninfo(), kafka, topic, None, changes) for name in "ab")
    a.start()
    kafka.produce(topic, unhappy(6))
    eventually(lambda: receiver.cases and database.sql("SELECT count(*) FROM v_case") == "6", "a sends the first of six alerts")
    b.start()
    b.ctl("contact", 2, "--by", "ana")
    b.ctl("forget", "--customer", "c-2")
    receiver.answers.release()
    eventually(lambda: len(receiver.cases) > 1, "the next one comes")
    assert receiver.cases == [1, 4], receiver.cases

    a.send(signal.SIGSTOP)
    eventually(lambda: len(receiver.cases) > 2, "b takes over")
    receiver.answers.release(100)
    eventually(lambda: not database.sql("SELECT 1 FROM v_delivery WHERE state = 'pending'"), "b sends the rest")
    a.send(signal.SIGCONT)
    eventually(lambda: "has rejoined the cluster" in a.log.read_text(), "a is back")
    assert a.stop() == 0
    assert receiver.cases == [1, 4, 4, 5, 6], f"only what was in flight comes twice: {receiver.cases}"
    assert "taking over from an instance that has stopped" in b.log.read_text()
    assert database.sql("SELECT name FROM instance") == "b"
    assert b.stop() == 0
