"""Responses per second and their CPU cost."""

from __future__ import annotations

import json
import time
from collections.abc import Callable

from harness.core import (
    PEOPLE,
    answers,
    eventually,
    raw_line,
)
from mocks.schema_registry import SchemaRegistry

from .context import IN_FLIGHT, Bench, templates_write
from .figures import Figures, Pair, Results, add_cost, posts_check
from .processes import WAIT_SECONDS_MAX, reached


def measure_consume(b: Bench) -> Pair:
    """Nobody is unhappy: what is left is reading and judging."""
    records = 1_000_000 // b.divisor
    topic = b.topic("satisfied", records)
    b.bare("bare_consumer", topic).end()            # the broker gets warm
    bare, ours = Figures(), Figures()
    for _ in range(b.rounds):
        program = b.bare("bare_consumer", topic)
        _, usage = program.end()
        add_cost(bare, "bare consumer", records, usage, program.seconds)
        daemon = b.daemon(topic)
        seconds = reached(daemon, lambda daemon=daemon: daemon.responses('outcome="satisfied"'), records)
        add_cost(ours, "closedloopd, nobody unhappy", records, daemon.stop(), seconds)
    return bare, ours


def measure_ranges(b: Bench) -> Pair:
    """Ten postcode ranges, and 10,000. The route also tests the score, so that every response is routed."""
    records, topic, pair = 100_000 // b.divisor, b.topic("postcodes"), (Figures(), Figures())
    b.kafka.produce(topic, [{"response_id": f"r{i}", "customer": {"id": f"c{i}"}, "answers": {"nps": 9},
                             "account": {"territory": f"{i % 500 * 199:05}"}} for i in range(records)])
    routes = {"routes": ({"when": "exists nps", "owner": "territory"}, {"owner": "joe"})}
    for _ in range(b.rounds):
        for figures, width in zip(pair, (10_000, 10)):
            rows = [{"territory": f"{low:05}-{low + width - 1:05}", "owner": "ana"} for low in range(0, 100_000, width)]
            daemon = b.daemon(topic, files={"territories.csv": rows, "closedloopd.conf": routes})
            seconds = reached(daemon, lambda daemon=daemon: daemon.responses('outcome="satisfied"'), records)
            add_cost(figures, f"{len(rows):,} ranges", records, daemon.stop(), seconds)
    return pair


def measure_format(b: Bench, encoding: str) -> Figures:
    """The same satisfied responses as plain JSON, or from Confluent's Avro or Protobuf serializer."""
    made = [answer | {"answers": answer["answers"] | {"nps": 9, "csat": 5}} for answer in answers(300)]
    copies, topic, figures = 2000 // b.divisor, b.topic(f"format-{encoding}"), Figures()
    records = len(made) * copies
    with SchemaRegistry() as registry:
        main = {} if encoding == "json" else {"kafka.schema_registry.url": registry.url}
        values = ([value for value, _ in registry.serialize(encoding, topic, made)] if main else
                  [json.dumps(answer, ensure_ascii=False, separators=(",", ":")).encode() for answer in made])
        for _ in range(copies // 100):
            b.kafka.produce_lines(topic, [raw_line(value) for value in values] * 100, "--raw")
        for _ in range(b.rounds):
            daemon = b.daemon(topic, files={"closedloopd.conf": main})
            seconds = reached(daemon, lambda daemon=daemon: daemon.responses('outcome="satisfied"'), records)
            add_cost(figures, f"closedloopd, {encoding}", records, daemon.stop(), seconds)
    b.kafka.delete_topic(topic)
    return figures


def measure_formats(b: Bench) -> Results:
    plain = measure_format(b, "json")
    return {name: (plain, measure_format(b, name)) for name in ("avro", "protobuf")}


def measure_post(b: Bench) -> Pair:
    """Each tenth is unhappy: a case, stored for good, and an alert that is accepted."""
    records = 300_000 // b.divisor
    topic = b.topic("tenth", records, every=10)
    bare, ours = Figures(), Figures()
    b.sink.ask("report")
    for _ in range(b.rounds):
        program = b.bare("bare_post", topic, "--every", 10, "--slots", IN_FLIGHT)
        _, usage = program.end()
        posts_check(b.sink.ask("report")["posts"], records // 10)
        add_cost(bare, "bare POST, each tenth", records, usage, program.seconds)
        daemon = b.daemon(topic)
        seconds = reached(daemon, b.sink.posts, records // 10)
        eventually(lambda daemon=daemon: daemon.accepted() == records // 10, "all are accepted", WAIT_SECONDS_MAX)
        posts_check(daemon.responses(), records)
        posts_check(b.sink.ask("report")["posts"], records // 10)
        add_cost(ours, "closedloopd, 10 % unhappy", records, daemon.stop(), seconds)
    return bare, ours


def measure_backlog(b: Bench) -> Pair:
    """One dissatisfied response ahead of a million satisfied ones: when the backlog is read, and when the alert arrives."""
    records, read, alert = 1_000_000 // b.divisor, Figures(), Figures()
    if "backlog" not in b.topics:
        b.topics[b.kafka.topic("backlog", 1)] = records
        b.feed("backlog", 1, "--every", 1).wait()
        b.feed("backlog", records, "--after", 1, "--every", 0).wait()
    for _ in range(b.rounds):
        b.sink.ask("report")
        daemon = b.daemon("backlog")
        alert.add(seconds=reached(daemon, b.sink.posts, 1))
        read.add(seconds=reached(daemon, daemon.responses, records))
        daemon.stop()
    return read, alert


def measure_history(b: Bench) -> Pair:
    """Imports responses of last week and of 2017, for people with business hours. Both are too old to alert."""
    records, pair = 20_000 // b.divisor, (Figures(), Figures())
    people = [each | {"channels": "hook", "hours": "Mo-Fr 08:00-18:00"} for each in PEOPLE]
    for name, submitted, figures in zip(("recent", "old"), (int(time.time()) - 7 * 86400, 1_500_000_000), pair):
        templates_write(b.folder, str(submitted))
        topic = b.topic(name, records, every=1)
        for _ in range(b.rounds):
            daemon = b.daemon(topic, files={"people.csv": people})
            seconds = reached(daemon, daemon.responses, records)
            add_cost(figures, f"import, {name}", records, daemon.stop(), seconds)
    templates_write(b.folder)
    return pair


def measure_against(b: Bench, name: str, part: Callable[[Bench], Pair]) -> Results:
    """Alternates single rounds of both releases, so that a slow minute affects both."""
    if not b.against:
        return {name: part(b)}
    rounds, b.rounds = b.rounds, 1
    reference, ours, theirs = Figures(), Figures(), Figures()
    for _ in range(rounds):
        with b.using(b.against):
            theirs.extend(part(b)[1])
        for total, figures in zip((reference, ours), part(b)):
            total.extend(figures)
    b.rounds = rounds
    return {name: (reference, ours), f"{name} against": (theirs, ours)}
