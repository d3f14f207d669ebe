"""The time from producing a response to receiving its alert."""

from __future__ import annotations

import itertools
import signal
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor

from harness.core import (
    eventually,
)

from .context import IN_FLIGHT, Bench, Running
from .figures import Figures, Pair, Results, posts_check, say
from .processes import WAIT_SECONDS_MAX, Measured, aside

RATE = 1000                             # answers a second when latency is measured
WARM_UP = 20                            # unhappy answers before that
ALERT_RATE = RATE // 10                 # per second, at rest and under load
WARM_UP_SECONDS = 30                    # the broker compiles code for a new consumer, which can double the p99
LOAD_SECONDS = 15                       # per round, at least
AFTERMATH_SECONDS = 5                   # long enough for the next checkpoint and the commit after it
STREAM_RECORDS = 5_000_000              # more than any measurement consumes


def warm_up(b: Bench, program: Measured, topic: str, every: int, after: int) -> None:
    """The first answers find connections to be made; they are not measured. The bare program counts, it cannot tell
    who is unhappy."""
    if b.feed(topic, WARM_UP * every, "--after", after, "--every", every).wait() != 0:
        raise RuntimeError("the answers could not be written")
    eventually(lambda: program.is_running() and b.sink.posts() >= WARM_UP, "the first have arrived", WAIT_SECONDS_MAX)
    time.sleep(0.5)                                 # and are recorded
    b.sink.ask("report")


def paced(b: Bench, program: Measured, topic: str, every: int, records: int, figures: Figures, after: int = 0) -> None:
    """Latencies while answers come at the rate, and the share of a CPU that it takes."""
    warm_up(b, program, topic, every, after)
    cpu, since = program.cpu_seconds(), time.monotonic()
    if b.feed(topic, records, "--after", after + WARM_UP * every, "--every", every, "--rate", RATE).wait() != 0:
        raise RuntimeError("the answers could not be written")
    eventually(lambda: b.sink.posts() >= records // every, "all have arrived", WAIT_SECONDS_MAX)
    cpu, seconds = program.cpu_seconds() - cpu, time.monotonic() - since
    seen = b.sink.ask("report")
    posts_check(seen["timed"], records // every)
    figures.add(p50=seen["p50_us"] / 1e3, p99=seen["p99_us"] / 1e3, p999=seen["p999_us"] / 1e3, share=cpu / seconds * 100)
    say(f"{program.name}, 1 of {every} unhappy, {RATE:,} a second: p50 {seen['p50_us'] / 1e3:.2f} ms, "
        f"p99 {seen['p99_us'] / 1e3:.2f} ms, max {seen['max_us'] / 1e3:.1f} ms, {cpu / seconds * 100:.1f} % of a CPU")


def broker_warm(b: Bench) -> None:
    """Its Java is compiled while it runs, and on a slow CPU it takes a minute to keep up with the rate."""
    if b.is_broker_warm:
        return
    topic, records, sent = b.topic(f"warm-{len(b.topics)}"), 4 * RATE, 0
    b.sink.ask("report")
    program = b.bare("bare_post", topic, "--every", 1, "--slots", IN_FLIGHT, "--records", 0)
    for _ in range(15):
        figures = Figures()
        paced(b, program, topic, 1, records, figures, sent)
        sent += records + WARM_UP
        if figures.median("p50") < 1.5:
            break
    program.end(signal.SIGTERM)
    b.is_broker_warm = True


def measure_latency(b: Bench, every: int) -> Pair:
    records = 8 * RATE // b.divisor
    bare, ours = Figures(), Figures()
    b.sink.ask("report")
    topics = [b.topic(f"paced-{every}-{i}") for i in range(2 * b.rounds)]
    time.sleep(1)                                   # the broker has just become their leader
    for turn, topic in enumerate(topics):
        figures = ours if turn % 2 else bare
        if figures is not ours:
            program: Measured = b.bare("bare_post", topic, "--every", every, "--slots", IN_FLIGHT, "--records", 0)
        else:
            program = b.daemon(topic)
        paced(b, program, topic, every, records, figures)
        program.end(signal.SIGTERM)
    return bare, ours


def measure_latencies(b: Bench) -> Results:
    broker_warm(b)
    return {f"latency-{every}": measure_latency(b, every) for every in (1, 10)}


class Alerts:
    """Times a steady stream of alerts from one daemon. One response in `every` is flagged."""

    def __init__(self, b: Bench, daemon: Running):
        self.b, self.daemon = b, daemon
        self.first_numbers = itertools.count(STREAM_RECORDS, STREAM_RECORDS)

    def at_rest(self, every: int = 10) -> Figures:
        """The reference. Take it before any load."""
        broker_warm(self.b)
        self.daemon.settle()
        return self.rounds("at rest", every, lambda _: time.sleep(LOAD_SECONDS / self.b.divisor))

    def under(self, load: Callable[[Figures], object], every: int = 10) -> Figures:
        """The load is repeated until a round is full, and may add figures of its own."""
        return self.rounds("under load", every, load)

    def rounds(self, label: str, every: int, load: Callable[[Figures], object]) -> Figures:
        b, figures = self.b, Figures()
        feeder = b.feed(self.daemon.topic, STREAM_RECORDS, "--after", next(self.first_numbers), "--every", every, "--rate", ALERT_RATE * every)
        self.window(lambda: time.sleep(1), WARM_UP_SECONDS - AFTERMATH_SECONDS)
        for _ in range(b.rounds):
            seen = self.window(lambda: load(figures), LOAD_SECONDS / b.divisor)
            figures.add(p99=seen["p99_us"] / 1e3, slowest=seen["max_us"] / 1e3)
            say(f"{seen['timed']:,} alerts {label}: p99 {seen['p99_us'] / 1e3:.1f} ms, max {seen['max_us'] / 1e3:.1f} ms")
        feeder.terminate()
        feeder.wait()
        return figures

    def window(self, load: Callable[[], object], seconds: float) -> dict:
        """The latencies of the responses that are produced during the load and its aftermath, however late their alerts are."""
        self.b.sink.ask("report")
        began = time.monotonic()
        while time.monotonic() - began < seconds:
            load()
        time.sleep(AFTERMATH_SECONDS)
        produced = (time.monotonic() - began) * ALERT_RATE
        eventually(lambda: self.daemon.is_running() and self.b.sink.posts() >= produced, "the alerts have arrived", WAIT_SECONDS_MAX)
        return self.b.sink.ask("report")


def timed(request: Callable[[], object]) -> Callable[[Figures], None]:
    """A load that records how long the request took."""
    def load(figures: Figures) -> None:
        began = time.monotonic()
        with ThreadPoolExecutor(1, initializer=aside) as client:
            client.submit(request).result()
        figures.add(seconds=time.monotonic() - began)
    return load
