"""Instances of one store in a consumer group: who reads what, and that it makes no difference which of them is asked."""

from __future__ import annotations

import subprocess
import time
from typing import Any

from harness.group import HASTY, Group, await_dealt, share
from harness.core import HERE, SOURCE, Books, Daemon, Env, Produced, answers, eventually, unhappy
from mocks.receivers import Receivers
from mocks.fault_time import Faults
from intake.test_kafka_acts import tell, told
from intake.test_kafka_health import health, later
from intake.test_kafka_log import kafka_topics


def pair(env: Env, partitions: int, main: dict[str, Any], **source: Any) -> tuple[Group, str, Receivers]:
    topic, receivers = env.topic(env.kafka(), partitions), env.receivers()
    changes = {"closedloopd.conf": main, "sources.d/survey.conf": {"source": source}}
    return Group(env, [env.postgres()], env.kafka(), topic, receivers, changes, "ab"), topic, receivers


def edit(daemon: Daemon, old: str, new: str) -> None:
    daemon.config.write_text(daemon.config.read_text(encoding="utf-8").replace(old, new, 1), encoding="utf-8")


def count(env: Env, group: Group, receivers: Receivers, produced: list[Produced]) -> None:
    group.await_done(produced)
    Books(produced).add_received(receivers.records(), env.secret()).add_store(group.store_copy()).check()


def test_split_ownership_a_stall_past_max_poll_interval_during_a_rebalance(env: Env):
    """The daemon refuses the cooperative assignor, so the control is a bare consumer of the same library."""
    kafka, program, faults = env.kafka(), env.folder / "stall", Faults(env.folder)
    group, topic, receivers = pair(env, 2, HASTY)
    subprocess.run(["gcc", "-D_GNU_SOURCE", "-o", program, HERE / "stall.c", "-lrdkafka"], check=True)
    controls = {}
    for assignor in "cooperative-sticky", "range":
        controls[assignor] = subprocess.Popen([program, kafka.bootstrap, topic, assignor], stdout=subprocess.PIPE,
                                              stderr=subprocess.DEVNULL, text=True)
        env.cleanup.callback(controls[assignor].kill)
    a, b = group.daemons
    a.environment = faults.environment
    await_dealt([a.start()], 2)

    faults.set(hangs_loop=True)         # its clients go on: they send heartbeats, hear of the rebalance, and fetch
    await_dealt([b.start()], 2)
    produced = kafka.produce(topic, answers(200))
    group.await_done(produced)
    faults.set(hangs_loop=False)
    woken = time.monotonic()
    await_dealt([a, b], 2)
    print(f"        the stalled instance reads again after {time.monotonic() - woken:.1f} s")
    assert a.ctl("status")["answers_read"] == 0, "it has taken nothing of what it had fetched"
    count(env, group, receivers, produced + kafka.produce(topic, later(answers(60), "after")))
    read_by_two = {assignor: control.communicate(timeout=120)[0].strip() for assignor, control in controls.items()}
    assert read_by_two == {"cooperative-sticky": "1", "range": "0"}, read_by_two
    env.fault("Instances: one stalls during a rebalance, and wakes up", within=60, over=60, logged="has released its partitions",
              noticed="the others read its partitions; it drops what it had fetched, and joins again")


def test_two_that_read_the_same_partitions_are_kept_apart_by_the_offsets(env: Env):
    group, topic, receivers = pair(env, 1, {})
    a, b = group.daemons
    edit(b, 'group = "', 'group = "other-')
    for daemon in group.start().daemons:
        await_dealt([daemon], 1)
    produced = env.kafka().produce(topic, answers(200), "--rate", 200)
    eventually(lambda: sum(d.metric("closedloop_offset_conflicts_total") for d in (a, b)) > 0, "the fence is counted")
    count(env, group, receivers, produced)
    env.fault("Instances: two read the same partition", within=60, over="give them the same kafka.group",
              logged="stored offset changed by another process", noticed="closedloop_offset_conflicts_total; only one of them stores it")


def test_an_instance_without_partitions_is_well_and_does_what_an_operator_asks(env: Env):
    kafka = env.kafka()
    group, topic, receivers = pair(env, 1, {"kafka.static_member": True, "store.lease": "2 minutes", "kafka.properties": [
        "topic.metadata.refresh.interval.ms=500", "metadata.max.age.ms=60000"]}, start="latest")
    made = answers(90)
    before = kafka.produce(topic, made[:40])
    await_dealt(group.start().daemons, 1)
    spare = min(group.daemons, key=share)
    assert health(spare) == "ok" and spare.get("/readyz")[0] == 200
    assert group.offsets() == {(topic, 0): 40} and env.logs().count("reading a new partition") == 1

    assert spare.ctl("partition", topic, 0, "--from", "beginning")["to"] == 0
    count(env, group, receivers, before)
    produced = before + kafka.produce(topic, made[40:60])
    group.await_done(produced)
    again = spare.ctl("replay", "--source", SOURCE, "--since", "1 day")
    assert (again["read"], again["known"]) == (60, sum(map(unhappy, made[:60]))), again

    kafka.delete_topic(topic)
    eventually(lambda: topic not in kafka_topics(kafka), "the topic is gone")
    eventually(lambda: all(health(daemon) == "no-topic" for daemon in group.daemons), "both miss it")
    anew = kafka.produce(kafka.topic(topic, 1), made[60:])
    reader, *_ = eventually(lambda: [d for d in group.daemons if health(d) in ("topic-replaced", "offset-gone")],
                            "its reader finds another log")
    eventually(lambda: group.rows("SELECT 1 FROM meta WHERE key LIKE 'new_log %'"), "and has noted that")
    [spare] = group.without(reader)
    eventually(lambda: health(spare) == "ok", "the other one has the topic")
    spare.ctl("partition", topic, 0, "--from", "beginning")
    group.await_done(anew)
    assert len(group.rows("SELECT 1 FROM v_response")) == sum(map(unhappy, made)), "the same offsets are other answers now"

    kafka.partitions(topic, 2)
    group.await_done(kafka.produce(topic, later(answers(20), "added"), "--partition", 1))
    assert len(group.rows("SELECT 1 FROM v_response")) == sum(map(unhappy, made + made[:20])), "from its beginning"
    acts = env.topic(kafka, 2, suffix="acts")
    for daemon in group.daemons:
        edit(daemon, "brokers =", f'acts = "{acts}"; brokers =')
        daemon.ctl("reload")
    await_dealt(group.daemons, 4)
    for partition in 0, 1:
        tell(kafka, acts, {"case": 1, "act": "note", "by": "joe", "note": f"of {partition}"}, partition=partition)
    eventually(lambda: len(told(spare, 1)) == 2, "a topic that came with a reload is read by both")

    reader, *_ = eventually(lambda: [daemon for daemon in group.daemons if (topic, 0) in share(daemon)], "it is read")
    [other] = group.without(reader)
    assert reader.stop() == 0
    expired, up = kafka.produce(topic, later(answers(7), "expired"), "--partition", 0), other.ctl("status")["uptime_seconds"]
    eventually(lambda: other.ctl("status")["uptime_seconds"] > up + 2, "a rebalance would be over")
    kafka.truncate(topic, 0, expired[-1].offset + 1)
    reader.start()
    eventually(lambda: other.ctl("status")["kafka"]["gap_records"] == 7, "a static member's partition has waited; all know its gap")


def test_a_stranger_in_the_group_is_noticed(env: Env):
    group, topic, receivers = pair(env, 2, HASTY | {"store.lease": "2 seconds", "kafka.stuck_after": "5 seconds"})
    daemon, kafka = group.daemons[0], env.kafka()
    stranger = subprocess.Popen(["kcat", "-q", "-b", kafka.bootstrap, "-X", "heartbeat.interval.ms=250", "-X",
                                 "session.timeout.ms=3000", "-G", topic, topic], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    env.cleanup.callback(stranger.kill)
    daemon.start()
    eventually(lambda: "not assigned to any instance" in str(daemon.ctl("status")), "status says so")
    produced = kafka.produce(topic, answers(40))
    stranger.terminate()
    count(env, group, receivers, produced)
    eventually(lambda: "not assigned to any instance" not in str(daemon.ctl("status")), "and that it is over")
    env.fault("Instances: another program consumes under the name of their group", within=60, over=60,
              logged="some partitions are not assigned to any instance", noticed="status, after kafka.stuck_after")
