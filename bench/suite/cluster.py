"""The parts that need PostgreSQL."""

from __future__ import annotations

import time

from harness.core import (
    eventually,
)

from .context import Bench, Running, ladder_with_reminder, templates_write
from .datasets import SEED
from .figures import Figures, Pair, posts_check, say
from .group import Group
from .latency import RATE, WARM_UP, Alerts, broker_warm, paced, timed
from .processes import WAIT_SECONDS_MAX, reached
from .queries import report_seconds

LEASE_SECONDS = 10                      # the default of store.lease
REMINDER_MINUTES = 370                  # responses that are whole hours old would alert the operators to a wrong time zone


def measure_instances(b: Bench) -> dict[str, Pair]:
    """By their number; in the place of the bare program, one daemon with SQLite."""
    def of(group: Group, count: int) -> Figures:
        figures, records = Figures(), 4 * RATE // b.divisor
        group.resize(count)
        group.burst(SEED)
        for _ in range(b.rounds):
            figures.add(**group.burst(10_000 // b.divisor))
        say(f"{count} with {'PostgreSQL' if group.main else 'SQLite'}: {figures.median('rate'):,.0f} unhappy answers a second")
        if not group.main:      # a broker that is not warm yet takes seconds to keep up with single records
            b.feed(b.topic("warming"), 25 * RATE, "--every", 0, "--rate", RATE).wait()
        for _ in range(b.rounds):
            paced(b, group.instances[0], group.topic, 10, records, figures, group.sent)
            group.sent += records + WARM_UP * 10
        if count == 1:
            figures.add(read=group.burst(300_000 // b.divisor, are_unhappy=False)["rate"])
        return figures

    broker_warm(b)
    with Group(b, is_shared=False) as group:
        alone = of(group, 1)
    with Group(b) as group:
        group.recycle_wal()
        return {f"instances-{count}": (alone, of(group, count)) for count in (1, 2, 4)}


def measure_takeover(b: Bench) -> Pair:
    """Of three, the one that sends is killed while answers come, some of them into its partitions: the longest that an alert takes."""
    ours = Figures()
    with Group(b) as group:
        group.resize(3)
        group.burst(SEED)
        sender = max(group.instances, key=Running.accepted)
        feed = group.feed(400, 1, "--rate", 100)
        reached(sender, b.sink.posts, 100)
        sender.kill()
        feed.wait()
        eventually(lambda: b.sink.posts() >= 400 and group.numbers("SELECT count(*) FROM v_delivery WHERE message = 'alert' "
                                                                   "AND state = 'accepted'") == [group.sent], "all are told", WAIT_SECONDS_MAX)
        ours.add(longest=b.sink.ask("report")["max_us"] / 1e6)
    say(f"takeover: {ours.median('longest'):.1f} s")
    return Figures(), ours


def measure_due(b: Bench) -> Pair:
    """A tenth of all open cases were answered in one moment, so their reminders are due in one moment, too."""
    copies, ours = 100 // b.divisor, Figures()
    rungs = copies * SEED
    with Group(b, least_notice="0 minutes", ladder=ladder_with_reminder(f"{REMINDER_MINUTES} minutes")) as group:
        group.resize(1)
        group.burst(SEED)
        group.resize(0)
        began = time.time()
        group.copy(0, 9 * copies - 1)
        copy_seconds = time.time() - began
        group.resize(3)
        eventually(group.is_calm, "they have looked at the open cases", 3 * WAIT_SECONDS_MAX)
        due_at = int(time.time() + copy_seconds / 2 + 10)
        templates_write(b.folder, str(due_at - REMINDER_MINUTES * 60))
        group.burst(SEED)
        templates_write(b.folder)
        group.copy(9 * rungs, copies - 1)
        posts_check(int(group.numbers(f"SELECT count(*) FROM cases WHERE due_at = {due_at}000000")[0]), rungs)
        ours.add(rungs=rungs, open=int(group.numbers("SELECT count(*) FROM cases WHERE state = 1")[0]))
        time.sleep(max(0.0, due_at - time.time()))
        eventually(lambda: b.sink.posts() >= rungs, "all are reminded", 5 * WAIT_SECONDS_MAX)
        reached(group.instances[0], lambda: sum(each.accepted() for each in group.instances), rungs)
        group.resize(0)
        p99 = f"percentile_disc(0.99) WITHIN GROUP (ORDER BY %s) / 1e6 - {due_at}"
        messages, cases, decided, sent = group.numbers(
            f"SELECT count(*), count(DISTINCT case_number), {p99 % 'at'}, {p99 % 'ended_at'} "
            "FROM delivery JOIN case_event USING (case_number, sequence) WHERE message = 1")
        for found in messages, cases, b.sink.ask("report")["posts"]:
            posts_check(int(found), rungs)
        ours.add(decided=decided, sent=sent)
    say(f"{rungs:,} rungs due at once over three instances: p99 decided after {decided:.1f} s, sent after {sent:.1f} s")
    return Figures(), ours


def measure_flat(b: Bench) -> dict[str, Pair]:
    """By the cases in the store, nearly all closed; in the place of the bare program, the smallest store."""
    found, cases, cases_max = {}, 10_000, max(b.cases_max // b.divisor, 10_000)
    with Group(b) as group:
        group.resize(1)
        group.burst(SEED)
        while cases <= cases_max:
            group.resize(0)
            group.copy(0, max(0, cases - int(group.numbers("SELECT count(*) FROM cases")[0])) // SEED, are_closed=True)
            group.resize(1)
            ours = found[f"flat-{cases}"] = Figures()
            eventually(group.is_calm, "the database is idle", 3 * WAIT_SECONDS_MAX)
            if cases * 10 > cases_max:
                alerts = Alerts(b, group.instances[0])
                reference = alerts.at_rest(every=1)
                eventually(group.is_calm, "the last alerts are sent", WAIT_SECONDS_MAX)
            group.burst(SEED)
            for _ in range(b.rounds):
                ours.add(**group.burst(5000 // b.divisor))
            for _ in range(b.rounds):
                ours.add(report=report_seconds(group.instances[0], cases))
            ours.add(cases=cases, bytes=group.numbers("SELECT pg_database_size(current_database()) / count(*) FROM cases")[0])
            say(f"{cases:,} cases: {ours.median('rate'):,.0f} unhappy answers a second, {ours.median('server_us'):.0f} us of the server each")
            cases *= 10
        beside = reference, alerts.under(timed(lambda: report_seconds(group.instances[0], cases // 10)), every=1)
    return {name: (found["flat-10000"], ours) for name, ours in found.items()} | {"shared reports": beside}
