"""The rows of the result tables, with their budgets."""

from __future__ import annotations

import math
from collections.abc import Iterator
from dataclasses import dataclass

from .cluster import LEASE_SECONDS
from .figures import Pair
from .latency import RATE
from .loads import REPS
from .lookups import LOADS
from .offline import ASSESSED, REHEARSED
from .queries import LISTS
from .scale import CHANNELS, MIXED_MINUTES


@dataclass
class Row:
    what: str
    bare: float | None
    ours: float | None
    digits: int = 0
    budget: str = ""
    is_met: bool | None = None       # None: there is no budget

    def cells(self) -> list[str]:
        ratio = f"{self.ours / self.bare:.2f}" if self.bare and self.ours is not None else ""
        verdict = "" if self.is_met is None else "met" if self.is_met else "over budget"
        return [self.what, self.number(self.bare), self.number(self.ours), ratio, self.budget, verdict]

    def number(self, value: float | None) -> str:
        return "" if value is None else f"{value:,.{self.digits}f}"


HEAD = ["", "reference", "measured", "ratio", "budget", ""]


def row(what: str, pair: Pair, name: str, digits: int = 0, times: float = 0, at_most: float = 0, at_least: float = 0) -> Row:
    """The budget is a multiple of the reference (times) or an absolute bound."""
    made = Row(what, pair[0].median(name), pair[1].median(name), digits)
    if made.ours is not None and ((times and made.bare is not None) or at_most or at_least):
        made.budget = f"<= {times:g} x" if times else f"<= {at_most:g}" if at_most else f">= {at_least:,}"
        made.is_met = at_least <= made.ours <= (times * made.bare if times else at_most or math.inf)
    return made


def cost_rows(found: dict[str, Pair]) -> Iterator[Row]:
    for name, what in (("consume", "all satisfied (reference: bare consumer)"),
                       ("post", "10% flagged (reference: bare consume-and-POST)"),
                       ("history", "all flagged and dated 2017 (reference: dated last week)")):
        if pair := found.get(name):
            yield row(f"CPU seconds per 100,000 responses, {what}", pair, "cpu_per_100000", 3)
            if against := found.get(f"{name} against"):
                yield row("- the same (reference: previous release)", against, "cpu_per_100000", 3)
            yield row("- responses/s", pair, "rate")
            yield row("- peak memory, MB", pair, "rss_max")
    if pair := found.get("ranges"):
        yield row("CPU seconds per 100,000 responses among 10,000 postcode ranges (reference: ten)", pair, "cpu_per_100000", 3, times=1.5)
    for size, kind in LOADS:
        if pair := found.get(f"lookup {size} {kind}"):
            yield row(f"CPU seconds per 100,000 {kind} responses with a lookup of {size:,} rows (reference: none)",
                      pair, "cpu_after_start", 3, times=1.3)
            yield row("- further memory, MB", pair, "more_rss", 1, at_most=30)
            yield row("- reload, ms", pair, "reload_ms", at_most=1000)
    for name in "avro", "protobuf":
        if pair := found.get(name):
            yield row(f"CPU seconds per 100,000 {name.title()} responses (reference: JSON)", pair, "cpu_per_100000", 3, times=2.5)
    if pair := found.get("backlog"):
        yield row("Start to first alert with a backlog of a million, s (reference: backlog read)", pair, "seconds", 2)
    if pair := found.get("backlog against"):
        yield row("- the same (reference: previous release)", pair, "seconds", 2)


def release_note(pair: Pair) -> str:
    return " (reference: previous release)" if pair[0].values else ""


def search_rows(pair: Pair) -> Iterator[Row]:
    for what, name, budget in ("Case list", "list_ms", 200), ("Search", "search_ms", 300), ("Report", "report_ms", 1000), ("Report page", "page_ms", 1000):
        yield row(f"{what} over 100,000 cases, ms{release_note(pair)}", pair, name, at_most=budget)


def account_rows(pair: Pair) -> Iterator[Row]:
    yield row(f"Accounts page over 100,000 cases of 20,000 accounts, ms{release_note(pair)}", pair, "accounts", at_most=300)
    yield row("- searched by name, ms", pair, "search", at_most=300)
    yield row("- one account's page, ms", pair, "account", at_most=50)
    yield row("- the cases by value, ms", pair, "by_value")


def count_rows(pair: Pair) -> Iterator[Row]:
    reference = release_note(pair)
    yield row(f"Instructions per satisfied response{reference}", pair, "satisfied", times=1.10)
    yield row(f"Instructions per opened case, with its alert{reference}", pair, "instructions", times=1.05)
    for name, what in ("statements", "SQL statements"), ("rows", "Rows written"), ("index_entries", "Index entries written"):
        yield row(f"{what} per opened case", pair, name, 1)


def rows_make(found: dict[str, Pair]) -> Iterator[Row]:
    if pair := found.get("counts"):
        yield from count_rows(pair)
    yield from cost_rows(found)
    for every, pair in named(found, "latency").items():
        yield row(f"Produce to webhook at {RATE:,} responses/s, {100 // every}% flagged: p99, ms (reference: bare)", pair, "p99", 2, times=4)
        yield row("- p50, ms", pair, "p50", 2)
        yield row("- CPU, %", pair, "share", 1)
    if pair := found.get("idle"):
        yield row("Idle memory, MB (reference: bare)", pair, "rss", 1, at_most=40)
        yield row("Idle CPU, %", pair, "share", 2, at_most=1)
        yield row("Idle wake-ups/s, without librdkafka's", pair, "wake_ups", 1)
        yield row("Startup with an empty database, ms", pair, "ready_ms")
    if pair := found.get("mixed"):
        yield row(f"Peak memory in {MIXED_MINUTES} minutes of accelerated mixed use, MiB", pair, "peak", 1, at_most=64)
        yield row("- growth in the last quarter, MiB", pair, "growth", 1, at_most=4)
    if pair := found.get("cases"):
        yield row("Memory with 100,000 open cases, MB", pair, "rss", 1)
        yield row("- just after they were opened", pair, "rss_after", 1)
        yield row("Startup with 100,000 open cases, ms", pair, "ready_ms")
        yield row("Disk space per new case, kB", pair, "kb", 1)
    if pair := found.get("summaries"):
        yield row("Daily summaries for 500 reps with 20,000 overdue cases: slowest alert, ms", pair, "slowest", at_most=1000)
        yield row("- all summaries sent, s", pair, "sent", 1)
    if pair := found.get("rungs"):
        yield row("100,000 escalation steps due at once: processed, s", pair, "decided", 1, at_most=10)
        yield row("- all sent, s", pair, "reminded", 1)
    if pair := found.get("channels"):
        yield row(f"Alerts/s to {CHANNELS:,} channels (reference: one channel)", pair, "rate")
    if pair := found.get("reload"):
        yield row("Reload of 300 people and 2,000 territories with 100,000 open cases, ms", pair, "reload_ms")
        yield row("- until 5,000 cases of leavers are reassigned and notified, s", pair, "moved", 1)
        yield row("- slowest action meanwhile, ms", pair, "wait_ms")
    if pair := found.get("search"):
        yield from search_rows(pair)
    if pair := found.get("lists"):
        yield row(f"Work queue over a million cases, ms{release_note(pair)}", pair, "queue", at_most=200)
        yield row(f"Slowest of {len(LISTS)} case lists over a million cases, ms", pair, max(LISTS, key=pair[1].median), at_most=200)
        for name in LISTS:
            yield row(f"- {name}, ms", pair, name)
        yield row("Report page over a million cases, ms", pair, "page_ms", at_most=10_000)
    if pair := found.get("team"):
        yield row(f"Team page for 500 reps with 20,000 open cases, ms{release_note(pair)}", pair, "team", at_most=200)
        yield row("- one rep's page, ms", pair, "rep")
    if pair := found.get("accounts"):
        yield from account_rows(pair)
    if pair := found.get("scores"):
        yield row("Scores by a field with 1,000 values, over a year of 1,000 responses a day, ms", pair, "by_field", at_most=300)
        yield row("- one value by month, ms", pair, "one_value", at_most=300)
        yield row("- by rep, ms", pair, "by_rep", at_most=300)
    if pair := found.get("lanes"):
        yield row("One of 300,000 cases during reports and searches: p95, ms (reference: at rest)", pair, "case", 1, times=1.5)
        yield row("- a work queue", pair, "queue", 1, times=1.5)
    if pair := found.get("polls"):
        yield from alert_rows(pair, "Alert p99 while two clients poll 300,000 cases during backups")
    if pair := found.get("reads"):
        yield from alert_rows(pair, "Alert p99 during lists and backups of a million cases")
    if pair := found.get("searches"):
        yield from alert_rows(pair, "Alert p99 during searches of a million cases")
    for name, load in ("reports", f"{RATE // 10} alerts/s"), ("reports among answers", f"{RATE:,} responses/s, 10% flagged"):
        if pair := found.get(name):
            yield from report_rows(f"Report over a million cases at {load}, s", pair)
    if pair := found.get("page"):
        yield row(f"Case page with {REPS:,} active reps at {RATE:,} responses/s: p99, ms", pair, "page_p99", 2)
        yield row("- p50, ms", pair, "page_p50", 2)
        yield from alert_rows(pair)
    if pair := found.get("audit"):
        yield row("Audit, 10% flagged: responses/s", pair, "rate", at_least=10_000)
        yield from alert_rows(found["audit beside alerts"])
    if pair := found.get("fetch"):
        yield row("First poll of 100,000 responses from a local mock, 10% flagged, s", pair, "seconds", at_most=60)
        yield row("- peak memory, MB", pair, "rss_max", at_most=64)
        yield from alert_rows(found["fetch beside alerts"], "- alert p99 during later polls")
    if pair := found.get("migration"):
        yield row("Migration of a million cases from release 0.7.0, s", pair, "seconds", at_most=300)
    if pair := found.get("assess"):
        yield row(f"Assessment of {ASSESSED[1]:,} CSV rows: responses/s (reference: {ASSESSED[0]:,} rows)", pair, "rate", at_least=10_000)
        yield row("- time, s", pair, "seconds", 1, times=15)
        yield row("- peak memory, MB", pair, "rss_max", times=15)
        yield row(f"Assessment of a workbook of {ASSESSED[0]:,} rows: responses/s (reference: CSV)", found["assess workbook"], "rate",
                  at_least=10_000)
    for name in REHEARSED:
        if pair := found.get(f"rehearse, {name}"):
            yield row(f"Rehearsal, {name}: responses/s", pair, "rate", at_least=10_000)
            yield row("- peak memory, MB", pair, "rss_max")


def report_rows(what: str, pair: Pair) -> Iterator[Row]:
    yield row(what, pair, "seconds", 2, at_most=10)
    yield from alert_rows(pair)


def alert_rows(pair: Pair, what: str = "- alert p99 meanwhile") -> Iterator[Row]:
    yield row(f"{what}, ms (reference: at rest)", pair, "p99", 1, times=2)
    yield Row("- slowest alert of all rounds, ms", max(pair[0].values["slowest"]), max(pair[1].values["slowest"]))
    if timeouts := pair[1].values.get("timeouts"):
        yield Row("- commands that timed out in all rounds", None, sum(timeouts))
    if abandoned := pair[1].values.get("abandoned_backups"):
        yield Row("- backups that gave up at 1 GiB of log in all rounds", None, sum(abandoned))


def named(found: dict[str, Pair], part: str) -> dict[int, Pair]:
    return {int(name.partition("-")[2]): pair for name, pair in found.items() if name.startswith(f"{part}-")}


def shared_rows(found: dict[str, Pair]) -> Iterator[Row]:
    for count, pair in named(found, "instances").items():
        yield row(f"{count} instance{'s' * (count > 1)}: flagged responses/s, stored and notified (reference: SQLite)", pair, "rate")
        yield row("- daemon CPU per response, us", pair, "our_us")
        yield Row("- database CPU per response, us", None, pair[1].median("server_us"))
        yield row(f"- alert at {RATE:,} responses/s, 10% flagged: p99, ms", pair, "p99", 1, times=6)
        yield row("- p50, ms", pair, "p50", 1)
        if count == 1:
            yield row("- satisfied responses/s", pair, "read")
    if pair := found.get("takeover"):
        yield row(f"Slowest alert when one of three instances is killed, with a {LEASE_SECONDS} s lease, s", pair, "longest", 1)
    if pair := found.get("spread"):
        yield row(f"Three instances: alerts/s to {CHANNELS:,} channels (reference: one channel)", pair, "rate")
    if pair := found.get("due"):
        yield row(f"Three instances, {pair[1].median('open'):,} open cases, {pair[1].median('rungs'):,} steps due at once: processed, p99, s",
                  pair, "decided", 1, at_most=30)
        yield row("- sent, p99, s", pair, "sent", 1)
    for cases, pair in list(named(found, "flat").items())[1:]:
        yield row(f"{cases:,} cases: database CPU per flagged response, us (reference: {pair[0].median('cases'):,} cases)", pair, "server_us")
        yield row("- flagged responses/s", pair, "rate")
        yield row("- report over all cases, s", pair, "report", 2, at_most=cases / 100_000)
        yield Row("- bytes on disk per case", None, pair[1].median("bytes"))
    if pair := found.get("shared reports"):
        yield from report_rows(f"Report over the largest database at {RATE // 10} alerts/s, s", pair)
    if pair := found.get("shared search"):
        yield from search_rows(pair)
        yield from account_rows(found["shared accounts"])
        yield row("Team page for 500 reps with 20,000 open cases, ms", found["shared team"], "team", at_most=200)
        for name in LISTS:
            yield row(f"Case list over 100,000 cases: {name}, ms", found["shared lists"], name, at_most=200)
