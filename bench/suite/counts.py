"""Instructions and SQL statements per response, which repeat even on a busy machine."""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path

from harness.core import (
    DAEMON,
    eventually,
)

from .context import IN_FLIGHT, Bench, Running
from .figures import Figures, Pair, posts_check, say
from .processes import PROGRAMS, WAIT_SECONDS_MAX


def counted(daemon: Running) -> dict[str, int]:
    """Waits for the end of a daemon that runs under Cachegrind and bench/sql_counter.c."""
    sql, _ = daemon.end()
    profile = (daemon.folder.parent / f"cachegrind.{daemon.process.pid}").read_text(encoding="utf-8", errors="replace")
    return sql | {"instructions": int(profile.rpartition("summary:")[2])}


def bursts_send(b: Bench, topics: list[str], sizes: list[tuple[int, int]], bursts: int) -> None:
    """sizes: for each topic, the responses in a burst and how many of them are flagged. A burst ends with a flagged response,
    and the next one waits for its alerts, so the daemon's batches are the same at any speed."""
    b.sink.ask("report")
    for burst in range(bursts):
        feeds = [b.feed(topic, size, "--after", burst * size, "--every", size // flagged) for topic, (size, flagged) in zip(topics, sizes)]
        if any(feed.wait() for feed in feeds):
            raise RuntimeError("the responses could not be written")
        alerts = sum(flagged for _, flagged in sizes)
        eventually(lambda goal=alerts: b.sink.posts() >= goal, "the alerts have arrived", 5 * WAIT_SECONDS_MAX)
        posts_check(b.sink.ask("report")["posts"], alerts)


def measure_counts(b: Bench, program: Path) -> Figures:
    """Three daemons get bursts of one flagged response, of that and many satisfied ones, and of many flagged ones. They run
    equally long, so startup and idle work cancel out in the differences from the first."""
    bursts, satisfied, figures = 30 // b.divisor, 2000, Figures()
    topics = [b.kafka.topic(f"counts-{b.count}-{i}", 1) for i in range(3)]
    b.program, b.wrapper = program, ["env", f"LD_PRELOAD={PROGRAMS / 'preload.so'}", "valgrind", "-q", "--tool=cachegrind",
                                     "--cache-sim=no", f"--cachegrind-out-file={b.folder}/cachegrind.%p"]
    with ExitStack() as cleanup, ThreadPoolExecutor(len(topics)) as pool:
        def start(topic: str) -> Running:
            daemon = b.daemon(topic)
            cleanup.callback(daemon.kill)
            return daemon

        daemons = list(pool.map(start, topics))
        bursts_send(b, topics, [(1, 1), (satisfied + 1, 1), (IN_FLIGHT, IN_FLIGHT)], bursts)
        for daemon in daemons:
            daemon.process.terminate()
        base, read, opened = map(counted, daemons)
    b.program, b.wrapper = DAEMON, []
    figures.add(satisfied=(read["instructions"] - base["instructions"]) / (bursts * satisfied),
                **{name: (opened[name] - base[name]) / (bursts * (IN_FLIGHT - 1)) for name in base})
    say(f"{program}: {figures.median('satisfied'):,.0f} instructions per satisfied response, {figures.median('instructions'):,.0f} per case")
    return figures


def compare_counts(b: Bench) -> Pair:
    return measure_counts(b, b.against) if b.against else Figures(), measure_counts(b, DAEMON)
