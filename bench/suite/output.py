"""Formats the results for the terminal and the manual."""

from __future__ import annotations

import math
import os
import re
import subprocess
import time
from pathlib import Path

from harness.postgres import program as server_program

from .figures import Pair, Results
from .group import SERVER
from .latency import RATE
from .processes import ROOT
from .rows import HEAD, Row, named, rows_make, shared_rows

# What, the result and its value, and the format.
KEY_FIGURES = (
    ("Throughput, with 10% of the responses flagged", "post", "rate", "{:,.0f} responses/s"),
    (f"From Kafka to the webhook at {RATE:,} responses/s, 99th percentile", "latency-10", "p99", "{:,.0f} ms"),
    ("Memory with 100,000 open cases", "cases", "rss", "{:,.0f} MB"),
    ("Disk space per new case", "cases", "kb", "{:.1f} kB"),
    ("Report page over 100,000 cases", "search", "page_ms", "{:,.0f} ms"),
    ("Upgrade of a million cases from 0.7.0", "migration", "seconds", "{:,.0f} s"),
)
MANUAL_PARTS = {"post", "latency", "cases", "search", "migration", "instances", "flat"}     # for the key figures and the sizing table


def sizing_text(found: dict[str, Pair]) -> str:
    """On paper, from the slowest of what was measured."""
    unhappy, peak, life = 0.1, 3, 3
    alone, shared = found["instances-1"]
    flat = named(found, "flat")
    rate = min(pair[1].median("rate") for pair in (*named(found, "instances").values(), *flat.values()))
    lines = [f"Assumed: {unhappy * 100:.0f}% of the responses are flagged, the busiest hour has {peak} times the day's average, and a case with its",
             f"reminders and actions costs {life} times the time and space of its opening. One instance is spare.", "",
             ("| responses per day | per second at the peak | load of one machine with SQLite | load of one PostgreSQL | databases | "
              "instances | partitions | GB a month |"), "|--:" * 8 + "|"]
    for day in (10 ** power for power in range(5, 10)):
        second = day / 86400 * peak
        work = second * unhappy * life
        databases = math.ceil(work / rate)
        each = math.ceil((second / shared.median("read") + work * shared.median("our_us") / 1e6) / databases) + 1
        lines.append(f"| {day:,} | {second:,.1f} | {(second / alone.median('read') + work / alone.median('rate')) * 100:,.1f}% | "
                     f"{work / rate * 100:,.1f}% | {databases} | {databases * each} | {2 * databases * each} | "
                     f"{day * 30 * unhappy * life * flat[max(flat)][1].median('bytes') / 1e9:,.1f} |")
    return "\n".join(lines)


def machine() -> str:
    cpus = Path("/proc/cpuinfo").read_text(encoding="utf-8", errors="replace")
    model = re.search(r"^model name\s*: (.*)$", cpus, re.MULTILINE)
    return f"{model[1] if model else os.uname().machine}, {os.cpu_count()} CPUs, Linux {os.uname().release.split('-')[0]}"


def versions() -> str:
    found = subprocess.run(["pkg-config", "--modversion", "rdkafka", "libcurl", "sqlite3"], capture_output=True,
                           text=True, check=False).stdout.split()
    return ", ".join(f"{name} {version}" for name, version in zip(("librdkafka", "libcurl", "SQLite"), found))


def table_text(rows: list[Row]) -> str:
    cells = [HEAD, *(row.cells() for row in rows)]
    widths = [max(len(line[i]) for line in cells) for i in range(len(HEAD))]
    lines = []
    for line in cells:
        padded = [line[0].ljust(widths[0]), *(line[i].rjust(widths[i]) for i in (1, 2, 3)),
                  line[4].ljust(widths[4]), line[5]]
        lines.append("  ".join(padded).rstrip())
    return "\n".join(lines)


def table_markdown(rows: list[Row]) -> str:
    lines = [f"| {' | '.join(cells)} |" for cells in (HEAD, *(row.cells() for row in rows))]
    return "\n".join([lines[0], "|---|--:|--:|--:|---|---|", *lines[1:]])


def key_figures_text(found: Results) -> str:
    lines = [f"| {what} | {form.format(found[result][1].median(value))} |" for what, result, value, form in KEY_FIGURES]
    return "\n".join(["| One instance with SQLite | Measured |", "|---|--:|", *lines, "", f"Machine: {machine()}.", ""])


def missed_text(found: Results) -> str:
    lines, budgets = [], 0
    for database, rows in ("SQLite", rows_make(found)), ("PostgreSQL", shared_rows(found)):
        heading = ""
        for row in rows:
            is_detail = row.what.startswith("- ")       # it continues the last row without a dash
            heading = heading if is_detail else row.what
            budgets += row.is_met is not None
            if row.is_met is False:
                what = f"{re.split('[:,] ', heading)[0]}: {row.what[2:]}" if is_detail else heading
                _, _, measured, ratio, budget, _ = row.cells()
                lines.append(f"| {what} | {database} | {f'{ratio} x' if budget.endswith('x') else measured} | {budget} |")
    return "\n".join([f"This release misses {len(lines)} of its {budgets} budgets:", "",
                      "| Measure | Database | Measured | Budget |", "|---|---|--:|--:|", *lines])


def results_text(found: Results, rounds: int, missing: list[str]) -> str:
    server = subprocess.run([server_program("postgres"), "-V"], capture_output=True, text=True, check=True).stdout.split()[2]
    settings = ", ".join(f"`{name} = {value}`" for name, value in SERVER.items())
    return "\n\n".join([
        "# Benchmark results",
        f"Written by `bench/run --page` on {time.strftime('%F')}; see the [method](README.md#method). Medians of {rounds} rounds.",
        f"{machine()}; {versions()}.", *([f"Not measured: {', '.join(missing)}."] if missing else []),
        "## Missed budgets", missed_text(found),
        "## SQLite", table_markdown(list(rows_make(found))),
        "## PostgreSQL", f"PostgreSQL {server} with {settings}.", table_markdown(list(shared_rows(found))),
        "## Sizing, extrapolated", sizing_text(found)]) + "\n"


def pages_write(found: Results, rounds: int, missing: list[str]) -> None:
    if needed := MANUAL_PARTS.intersection(missing):
        raise RuntimeError(f"cannot write the pages yet: run --only {','.join(sorted(needed))} with the same build and options")
    marks_fill("bench", key_figures_text(found))
    (ROOT / "bench/results.md").write_text(results_text(found, rounds, missing), encoding="utf-8")


def marks_fill(name: str, text: str) -> None:
    path = ROOT / "docs/operations/performance.md"
    before, mark, rest = path.read_text(encoding="utf-8").partition(f"<!-- {name} -->\n")
    _, end, after = rest.partition("<!-- bench end -->")
    if not mark or not end:
        raise RuntimeError(f"docs/operations/performance.md has no marks for {name}")
    path.write_text(f"{before}{mark}{text}{end}{after}", encoding="utf-8")
