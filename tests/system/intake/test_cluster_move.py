"""`cluster accept` between two real Kafka clusters: no offset outlives its cluster, and no record is skipped."""

from __future__ import annotations

import json
import time
from typing import Any

import pytest
from harness.core import CtlError, Daemon, Env, Kafka, eventually, raw_line
from storage.test_restore import response

from intake.test_kafka_log import alerted, health, kafka_of, with_operator

DAY_MS = 24 * 3600 * 1000


def produce(kafka: Kafka, topic: str, partition: int, names: list[str], *options: str) -> None:
    kafka.produce(topic, [response_named(name) for name in names], "--partition", partition, *options)


RESPONSES: dict[str, dict] = {}


def response_named(name: str) -> dict:
    """The same bytes each time, as a mirror would copy them."""
    return RESPONSES.setdefault(name, response(name))


def await_alerts(receivers: Any, names: list[str]) -> None:
    wanted = {response_named(name)["response_id"] for name in names}
    eventually(lambda: alerted(receivers) == wanted, "these responses alert, and no others")


def await_reading(daemon: Daemon) -> None:
    def has_read_all() -> bool:
        kafka = kafka_of(daemon)
        return kafka["health"] == "ok" and not kafka["partitions_unknown"] and not kafka["lag"]
    eventually(has_read_all, "every partition is read to its end")


def restart_with(daemon: Daemon, old: Kafka, new: Kafka) -> None:
    assert daemon.stop() == 0
    daemon.config.write_text(daemon.config.read_text(encoding="utf-8").replace(old.bootstrap, new.bootstrap), encoding="utf-8")
    daemon.start(is_ready=False)
    eventually(lambda: health(daemon) == "other-cluster", "the new cluster is not read yet")


def test_each_partition_keeps_a_verified_offset_or_resumes_by_time(env: Env) -> None:
    old, new, receivers = env.kafka(), env.kafka(own=True), env.receivers()
    topic = env.topic(old, 5)
    new.topic(topic, 6)
    long_ago = int(time.time() * 1000) - DAY_MS
    history = [raw_line(json.dumps(response_named(f"history{i}")).encode(), partition=3, at_ms=long_ago) for i in range(3)]
    old.produce_raw(topic, history)
    daemon = env.daemon(env.config(old, topic, receivers, with_operator() | {"sources.d/survey.conf": {"source.start": None}})).start()
    await_reading(daemon)
    produce(old, topic, 0, ["a0", "a1"])
    produce(old, topic, 1, ["b0", "b1", "b2"])
    produce(old, topic, 2, ["c0", "c1"], "--transaction", "commit")
    produce(old, topic, 4, ["e0", "e1", "e2"])
    read = ["a0", "a1", "b0", "b1", "b2", "c0", "c1", "e0", "e1", "e2"]
    await_alerts(receivers, read)
    await_reading(daemon)

    produce(new, topic, 0, ["a0", "a1", "same-offsets"])
    produce(new, topic, 1, ["b2", "other-offsets"])
    produce(new, topic, 2, ["c0", "c1", "in-place-of-the-marker"])
    new.produce_raw(topic, history[:1])
    produce(new, topic, 3, ["never-read0", "never-read1", "never-read2"])
    produce(new, topic, 4, ["e0", "mirror-lagged0", "mirror-lagged1"])
    produce(new, topic, 5, ["added"])
    restart_with(daemon, old, new)
    daemon.ctl("cluster", "accept")
    everything = [*read, "same-offsets", "other-offsets", "in-place-of-the-marker", "never-read0", "never-read1", "never-read2",
                  "mirror-lagged0", "mirror-lagged1", "added"]
    await_alerts(receivers, everything)
    await_reading(daemon)
    status = daemon.ctl("status")
    assert status["answers_read"] == 1 + 2 + 3 + 3 + 3 + 1, "partition 0 and the history are not read again"
    assert status["well"] and status["kafka"]["gaps"] == 0 and len(daemon.ctl("cases")) == len(everything)
    assert daemon.ctl("audit", "--since", "1 hour")["missing"] == []
    with pytest.raises(CtlError, match="nothing to accept"):
        daemon.ctl("cluster", "accept")


def test_a_topic_that_is_created_later_with_fewer_partitions_gets_no_old_offset(env: Env) -> None:
    old, new, receivers = env.kafka(), env.kafka(own=True), env.receivers()
    topic = env.topic(old, 2)
    daemon = env.daemon(env.config(old, topic, receivers)).start()
    produce(old, topic, 0, ["a0", "a1"])
    produce(old, topic, 1, ["b0", "b1"])
    await_alerts(receivers, ["a0", "a1", "b0", "b1"])
    restart_with(daemon, old, new)
    daemon.ctl("cluster", "accept")
    daemon.kill()

    produce(new, new.topic(topic), 0, ["c0", "c1", "c2"])
    daemon.start()
    await_alerts(receivers, ["a0", "a1", "b0", "b1", "c0", "c1", "c2"])
    assert daemon.ctl("replay", "--source", "survey", "--since", "1 hour")["read"] == 3
    assert daemon.stop() == 0
    new.partitions(topic, 2)
    produce(new, topic, 1, ["d0", "d1", "d2"])
    daemon.start()
    await_alerts(receivers, ["a0", "a1", "b0", "b1", "c0", "c1", "c2", "d0", "d1", "d2"])


def test_actions_and_a_source_without_id_wait_and_status_lists_them_all(env: Env) -> None:
    old, new = env.kafka(), env.kafka(own=True)
    topic, acts = env.topic(old, 3), env.topic(old, 10, suffix="acts")
    new.topic(topic, 4)
    new.topic(acts, 10)
    changes = with_operator({"kafka.acts": acts}) | {"sources.d/survey.conf": {"source.fields.id": None}}
    daemon = env.daemon(env.config(old, topic, env.receivers(), changes)).start()
    produce(old, topic, 0, ["a0"])
    produce(old, topic, 1, ["b0", "b1"])
    eventually(lambda: len(daemon.ctl("cases")) == 3, "all are read")
    await_reading(daemon)
    produce(new, topic, 0, ["a0", "a1"])
    produce(new, topic, 1, ["b1", "b2"])
    restart_with(daemon, old, new)
    daemon.ctl("cluster", "accept")
    eventually(lambda: len(daemon.ctl("cases")) == 4, "the partition whose anchor matches is read")

    assert daemon.stop() == 0
    daemon.start(is_ready=False)
    eventually(lambda: health(daemon) == "offset-gone", "the others still wait after a restart")
    words = kafka_of(daemon)["words"]
    assert f'topic "{topic}" partition 1, 2, 3' in words and f'topic "{acts}" partition 0 to 9' in words, words
    assert "closedloopctl partition TOPIC PARTITION --from" in words and "more)" not in words
    assert daemon.ctl("partition", topic, 1, "--from", 1)["skipped"] == 0
    eventually(lambda: f'topic "{topic}" partition 2, 3' in kafka_of(daemon)["words"], "the list is shorter")
    for name, partition in [(topic, 2), (topic, 3), *((acts, number) for number in range(10))]:
        daemon.ctl("partition", name, partition, "--from", "beginning")
    await_reading(daemon)
    eventually(lambda: len(daemon.ctl("cases")) == 5, "only the new response opens a case")
    assert kafka_of(daemon)["gaps"] == 0


def test_an_instance_that_still_reads_the_former_cluster_stops_on_postgresql(env: Env) -> None:
    old, new, receivers, database = env.kafka(), env.kafka(own=True), env.receivers(), env.postgres()
    topic = env.topic(old, 2)
    new.topic(topic, 2)
    first, second = (env.instance(name, database.conninfo(), old, topic, receivers).start() for name in ("first", "second"))
    produce(old, topic, 0, ["a0", "a1"])
    produce(old, topic, 1, ["b0", "b1"])
    await_alerts(receivers, ["a0", "a1", "b0", "b1"])
    produce(new, topic, 0, ["b1", "c0", "c1"])
    produce(new, topic, 1, ["d0"])

    restart_with(first, old, new)
    first.ctl("cluster", "accept")
    eventually(lambda: health(second) == "other-cluster", "the other instance stops reading")
    produce(old, topic, 1, ["b2", "b3", "b4"])
    assert second.stop() == 0
    second.config.write_text(second.config.read_text(encoding="utf-8").replace(old.bootstrap, new.bootstrap), encoding="utf-8")
    second.start()
    produce(new, topic, 0, ["c2"])
    produce(new, topic, 1, ["d1"])
    await_alerts(receivers, ["a0", "a1", "b0", "b1", "c0", "c1", "c2", "d0", "d1"])
    assert len(second.ctl("cases")) == 9
