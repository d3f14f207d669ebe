"""Offsets that come to mean another log while the daemon runs, and sources that move to another topic."""

from __future__ import annotations

import signal
from contextlib import closing

from harness.core import Daemon, Env, Kafka, eventually, free_port
from mocks.receivers import Receivers
from mocks.wire import Wire
from storage.test_restore import response, said

from intake.test_kafka_log import alerted, health, kafka_topics, told, with_operator

FIRST, SECOND = [response(f"a{i}") for i in range(3)], [response(f"b{i}") for i in range(6)]


def await_alerts(receivers: Receivers, responses: list[dict]) -> None:
    eventually(lambda: alerted(receivers) == {each["response_id"] for each in responses}, "these responses alert, and no others")


def reading(env: Env, kafka: Kafka, topic: str, brokers: str = "") -> tuple[Daemon, Receivers]:
    receivers = env.receivers()
    daemon = env.daemon(env.config(brokers or kafka, topic, receivers, with_operator())).start()
    for each in FIRST:
        kafka.produce(topic, [each])
    await_alerts(receivers, FIRST)
    return daemon, receivers


def recreate(kafka: Kafka, topic: str, responses: list[dict]) -> None:
    kafka.delete_topic(topic)
    eventually(lambda: topic not in kafka_topics(kafka), "the topic is gone")
    kafka.produce(kafka.topic(topic), responses)


def resume(env: Env, daemon: Daemon, receivers: Receivers, topic: str, responses: list[dict]) -> list[int]:
    """Returns the kinds of the discontinuities."""
    eventually(lambda: health(daemon) == "topic-replaced" and "was recreated" in told(receivers), "the partition stops")
    assert not daemon.ctl("status")["well"] and daemon.stop() == 0
    daemon.start(is_ready=False)
    eventually(lambda: health(daemon) == "topic-replaced", "a restart does not hide it")
    daemon.ctl("partition", topic, 0, "--from", "beginning")
    await_alerts(receivers, FIRST + responses)
    assert len(daemon.ctl("cases")) == len(FIRST + responses)
    return discontinuities(env, daemon)


def discontinuities(env: Env, daemon: Daemon) -> list[int]:
    assert daemon.stop() == 0
    with closing(daemon.store_copy(env.folder / "copy.db")) as store:
        return [kind for kind, in store.execute("SELECT kind FROM discontinuity WHERE since < at ORDER BY number")]


def test_a_topic_recreated_while_the_daemon_is_suspended_stops_its_partition(env: Env) -> None:
    kafka = env.kafka()
    topic = env.topic(kafka)
    daemon, receivers = reading(env, kafka, topic)
    daemon.send(signal.SIGSTOP)
    recreate(kafka, topic, SECOND)
    daemon.send(signal.SIGCONT)
    assert resume(env, daemon, receivers, topic, SECOND) == [1]


def test_a_silent_network_hides_no_recreated_topic_and_a_failover_needs_an_operator(env: Env) -> None:
    port = free_port()
    kafka = env.kafka(True, f"--far={port}")
    topic = env.topic(kafka)
    wire = env.cleanup.enter_context(closing(Wire("127.0.0.2", port)))
    daemon, receivers = reading(env, kafka, topic, f"127.0.0.2:{port}")
    wire.cut()
    eventually(lambda: health(daemon) != "ok", "the outage is noticed")
    wire.mend()
    eventually(lambda: health(daemon) == "ok", "an ordinary outage needs no operator")

    wire.silence()
    eventually(lambda: wire.holds_back, "nothing passes")
    recreate(kafka, topic, SECOND)
    wire.mend()
    assert resume(env, daemon, receivers, topic, SECOND) == [1]

    daemon.start()
    wire.cut()
    kafka.kill()
    mirror = Kafka(env.folder / "mirror")
    env.cleanup.callback(mirror.kill)
    mirrored = [response(f"c{i}") for i in range(9)]
    mirror.start(f"--far={port}").produce(mirror.topic(topic), mirrored)
    wire.mend()
    eventually(lambda: health(daemon) == "other-cluster" and "cluster accept" in told(receivers), "reading stops")
    assert daemon.ctl("status")["answers_read"] == 0
    daemon.ctl("cluster", "accept")
    await_alerts(receivers, FIRST + SECOND + mirrored)
    assert len(daemon.ctl("cases")) == len(FIRST + SECOND + mirrored) and discontinuities(env, daemon) == [1, 2]


def test_a_source_that_moves_reads_what_reached_its_new_topic_earlier(env: Env) -> None:
    kafka, receivers = env.kafka(), env.receivers()
    first, second, third = (env.topic(kafka, suffix=name) for name in ("first", "second", "third"))

    def configure(topic: str) -> dict:
        return env.config(kafka, topic, receivers, {"closedloopd.conf": {"kafka.group": first}, "sources.d/survey.conf": {"source.start": None}})

    kafka.produce(second, [response("from-before-the-source")])
    daemon = env.daemon(configure("mistyped")).start(is_ready=False)
    eventually(lambda: health(daemon) == "no-topic", "the topic does not exist")
    kafka.produce(first, FIRST)
    configure(first)
    daemon.ctl("reload")
    await_alerts(receivers, FIRST)

    kafka.produce(second, SECOND[:2])
    configure(second)
    assert f"topic changed from {first} to {second}" in said(daemon, "reload", "--plan")
    daemon.ctl("reload")
    await_alerts(receivers, FIRST + SECOND[:2])

    assert daemon.stop() == 0
    kafka.produce(third, SECOND)
    daemon = env.daemon(configure(third)).start()
    await_alerts(receivers, FIRST + SECOND)
    assert discontinuities(env, daemon) == [1, 1, 1]
