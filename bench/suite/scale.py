"""Memory, startup, escalation, reload and migration, from an empty database to a large one."""

from __future__ import annotations

import math
import os
import re
import signal
import sqlite3
import subprocess
import sys
import time
from contextlib import closing

from harness.core import (
    DAEMON,
    PEOPLE,
    eventually,
    person,
    write_config,
)

from .context import IN_FLIGHT, Bench, ladder_with_reminder, templates_write
from .datasets import seeded, store_grow
from .figures import Figures, Pair, add_cost, posts_check, say
from .group import Group
from .processes import CPU_MEASURED, CPU_OTHERS, ROOT, WAIT_SECONDS_MAX, reached

START_TRIES = 7
RUNGS_AFTER = 45                        # seconds after the answers: by then all their cases are open
IDLE_SECONDS = 10
MIXED_MINUTES = 4
CHANNELS = 9_900                        # nearly as many as a configuration may have


def measure_idle(b: Bench) -> Pair:
    """Three seconds after the start, with nothing to read."""
    topic = b.topic("empty")
    time.sleep(1)                                   # the broker may just have become its leader
    bare, ours = Figures(), Figures()
    program = b.bare("bare_post", topic, "--slots", IN_FLIGHT, "--records", 0)
    time.sleep(3)
    bare.add(rss=program.rss_mb())
    program.end(signal.SIGTERM)
    daemon = b.daemon(topic)
    ours.add(ready_ms=daemon.ready_seconds * 1e3)
    time.sleep(3)
    ours.add(rss=daemon.rss_mb())
    eventually(lambda: daemon.client.ctl("status")["store_check"]["is_done"], "the store is looked through", WAIT_SECONDS_MAX)
    time.sleep(5)                                   # until it rests
    before, cpu = daemon.wake_ups(), daemon.cpu_seconds()
    time.sleep(IDLE_SECONDS)
    ours.add(wake_ups=(daemon.wake_ups() - before) / IDLE_SECONDS, share=(daemon.cpu_seconds() - cpu) / IDLE_SECONDS * 100)
    say(f"idle: {ours.median('rss'):.1f} MB, {ours.median('wake_ups'):.1f} wake-ups a second; ready after "
        f"{daemon.ready_seconds * 1e3:.0f} ms")
    daemon.stop()
    return bare, ours


def measure_mixed(b: Bench) -> Pair:
    """The memory soak test, which makes a reload, an audit and a backup every few seconds. Its exit code is ignored, because
    a missed budget is a result."""
    done = subprocess.run(["taskset", "-c", f"{CPU_OTHERS},{CPU_MEASURED}", sys.executable, ROOT / "tests/system/soak-memory",
                           "--minutes", str(MIXED_MINUTES / b.divisor)], stdout=subprocess.PIPE, text=True, check=False,
                          env=os.environ | {"KAFKA_DIR": str(b.kafka.folder), "CLOSEDLOOPD": str(DAEMON)})
    found = re.search(r"([\d.]+), ([\d.]+) MiB by quarter.* at most ([\d.]+)", done.stdout)
    if not found:
        raise RuntimeError("soak-memory printed no figures")
    third, last, peak = map(float, found.groups())
    return Figures(), Figures({"peak": [peak], "growth": [max(0.0, last - third)]})


def measure_cases(b: Bench) -> Pair:
    """Everybody is unhappy; then, with that many open cases, it starts again and again."""
    cases = 100_000 // b.divisor
    topic = b.topic("all", cases, every=1)
    ours = Figures()
    b.sink.ask("report")
    daemon = b.daemon(topic)
    seconds = reached(daemon, b.sink.posts, cases)
    eventually(lambda: daemon.accepted() == cases, "all are accepted", WAIT_SECONDS_MAX)
    ours.add(rss_after=daemon.rss_mb())
    add_cost(ours, "closedloopd, everybody unhappy", cases, daemon.stop(), seconds)
    ours.add(kb=daemon.client.store.stat().st_size / cases / 1000)
    for turn in range(START_TRIES):
        daemon.start()
        ours.add(ready_ms=daemon.ready_seconds * 1e3)
        if turn == START_TRIES - 1:
            time.sleep(3)
            ours.add(rss=daemon.rss_mb())
            open_cases = daemon.client.ctl("status")["cases"]["open"]
            posts_check(open_cases, cases)
        daemon.stop()
    say(f"{cases:,} ready open cases after {ours.median('ready_ms'):.0f} ms, {ours.median('rss'):.1f} MB")
    return Figures(), ours


def measure_rungs(b: Bench) -> Pair:
    """All cases were opened by answers of one moment, so all their reminders are due in one moment, too."""
    cases = 100_000 // b.divisor
    moment = int(time.time())
    due_at = moment + RUNGS_AFTER
    templates_write(b.folder, str(moment))
    topic = b.topic("rungs", cases, every=1)
    templates_write(b.folder)
    b.sink.ask("report")
    daemon = b.daemon(topic, least_notice="0 minutes", ladder=ladder_with_reminder(f"{RUNGS_AFTER} seconds"))
    eventually(lambda: daemon.accepted() == cases, "all are told", WAIT_SECONDS_MAX)
    if time.time() > due_at - 1:
        raise RuntimeError(f"{cases:,} cases were not open within {RUNGS_AFTER} s")
    time.sleep(due_at - time.time())
    ours = Figures()
    reached(daemon, lambda: int(daemon.client.metric("closedloop_rungs_total", 'message="reminder"')), cases)
    ours.add(decided=time.time() - due_at)
    eventually(lambda: daemon.accepted() == 2 * cases, "all are reminded", WAIT_SECONDS_MAX)
    ours.add(reminded=time.time() - due_at)
    say(f"{cases:,} rungs due at once: decided in {ours.median('decided'):.1f} s, sent in {ours.median('reminded'):.1f} s")
    daemon.stop()
    return Figures(), ours


def measure_reload(b: Bench) -> Pair:
    """300 people with 2,000 territories have 100,000 open cases. In each round 15 of them leave."""
    daemon, ours = seeded(b, b.topic("reload")), Figures()
    cases = len(store_grow(daemon.client.store, 100 // b.divisor))
    with closing(sqlite3.connect(daemon.client.store, isolation_level=None)) as store:
        store.execute("UPDATE cases SET owner = 'rep-' || (number % 300)")
        owned = [store.execute("SELECT count(*) FROM cases WHERE number % 300 / 15 = ?", [turn]).fetchone()[0] for turn in range(b.rounds)]

    def export(gone: int) -> None:
        reps = [person(f"rep-{i}", f"Rep {i}", manager="joe", hours="Mo-Fr 08:00-18:00") for i in range(gone, 300)]
        write_config(daemon.config.parent, daemon.files | {
            "people.csv": [each | {"channels": "hook"} for each in PEOPLE + reps],
            "territories.csv": [{"territory": "UKI", "owner": "ana"}, {"territory": "EMEA-*", "owner": "ben"},
                                *({"territory": f"T-{i}", "owner": f"rep-{max(gone, i % 300)}"} for i in range(2000))]})

    export(0)
    daemon.start()
    time.sleep(10)                                  # it looks at the cases of all who are new
    for turn, moved in enumerate(owned, 1):
        export(15 * turn)
        b.sink.ask("report")
        began, waits = time.monotonic(), []
        daemon.client.ctl("reload", "--yes")
        ours.add(reload_ms=(time.monotonic() - began) * 1e3)
        while daemon.is_running() and time.monotonic() - began < WAIT_SECONDS_MAX and (not waits or b.sink.posts() < moved):
            asked = time.monotonic()
            daemon.client.ctl("note", 299, "--by", "rep-299", "--note", "meanwhile")     # by its owner, so that nobody is notified
            waits.append(time.monotonic() - asked)
        posts_check(b.sink.posts(), moved)
        ours.add(moved=time.monotonic() - began, wait_ms=max(waits) * 1e3)
        say(f"reload: {moved:,} of {cases:,} cases moved in {time.monotonic() - began:.1f} s")
    daemon.stop()
    return Figures(), ours


def measure_migration(b: Bench) -> Pair:
    """From the start until the daemon is ready, on the database of release 0.7.0 (schema 35)."""
    daemon, ours = b.daemon(b.topic("migration")), Figures()
    daemon.stop()
    daemon.client.store.unlink()
    daemon.client.store.touch(0o600)
    with closing(sqlite3.connect(daemon.client.store)) as store:
        store.executescript((ROOT / "tests" / "upgrade" / "f61a283a" / "sqlite.sql").read_text(encoding="utf-8"))
        seed, = store.execute("SELECT count(*) FROM cases").fetchone()
    cases = store_grow(daemon.client.store, math.ceil(1_000_000 / b.divisor / seed))
    os.sync()
    daemon.start()
    ours.add(seconds=daemon.ready_seconds)
    daemon.stop()
    with closing(sqlite3.connect(daemon.client.store)) as store:
        posts_check(store.execute("SELECT count(*) FROM cases").fetchone()[0], len(cases))
    return Figures(), ours


def measure_channels(b: Bench, is_shared: bool) -> Pair:
    """A burst of alerts to people who have a channel each; in the place of the bare program, who have one for all."""
    alerts, found = 50_000 // b.divisor, []
    for count in 1, CHANNELS:
        with Group(b, is_shared) as group:
            hook = {"type": "webhook", "url": b.sink.url, "private_network": True, "plain_http": True, "in_flight": IN_FLIGHT}
            group.files = {
                "channels.d/own.conf": {"channels": tuple(hook | {"name": f"own-{i}"} for i in range(count))},
                "people.csv": [each | {"channels": "hook"} for each in PEOPLE] + [
                    person(f"rep-{i}", f"Rep {i}", manager="joe") | {"channels": f"own-{i % count}"} for i in range(CHANNELS)],
                "territories.csv": [{"territory": f"T-{i:08}", "owner": f"rep-{i % CHANNELS}"} for i in range(alerts + 1)]}
            group.resize(3 if is_shared else 1)
            templates_write(b.folder, territory="T-########")
            found.append(Figures())
            found[-1].add(**group.burst(alerts))
            templates_write(b.folder)
            posts_check(int(group.instances[0].client.ctl("cases", "--limit", 1)[0]["owner"].startswith("rep-")), 1)
        say(f"{alerts:,} alerts to {count:,} channels: {found[-1].median('rate'):,.0f} a second")
    return found[0], found[1]
