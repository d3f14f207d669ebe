"""Response times of lists, searches, reports and pages."""

from __future__ import annotations

import http.client
import itertools
import random
import re
import shutil
import socket
import sqlite3
import statistics
import threading
import time
from collections import Counter
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing
from pathlib import Path
from typing import Any

from harness.core import (
    DAEMON,
    PEOPLE,
    person,
)
from harness.postgres import Postgres
from web.test_page import token

from .context import Bench, Running
from .datasets import LIVED, SEED, SPREAD, TEAM, million_start, seeded, store_grow, team_seeded
from .figures import Figures, Pair, Results, posts_check, say
from .group import Group
from .processes import Measured


def report_seconds(daemon: Running, cases: int) -> float:
    """At the socket, to its last byte. To start closedloopctl and to parse the answer would hold up the broker, whose CPU this is."""
    began = time.monotonic()
    with socket.socket(socket.AF_UNIX) as peer:
        peer.connect(str(daemon.client.socket))
        peer.sendall(b'{"args": ["report", "--from", "1990-01-01", "--by", "rep"]}\n')
        counted = re.search(rb'"cases":(\d+)', peer.recv(4096, socket.MSG_WAITALL))
        while peer.recv(1 << 16):
            pass
    if not counted or int(counted[1]) < cases:
        raise RuntimeError("a report has not counted all cases")
    return time.monotonic() - began


REPORT_PAGE = ("report", "--from", "1990-01-01", "--html")
Request = Callable[[Running], Any]


def command(*words: str) -> Request:
    return lambda daemon: posts_check(daemon.client.ask(*words)["exit"], 0)


def page(path: str, expected: bytes) -> Request:
    def get(daemon: Running) -> None:
        with closing(http.client.HTTPConnection(daemon.page, timeout=20)) as connection:
            connection.request("GET", path)
            if expected not in connection.getresponse().read():
                raise RuntimeError(f"{path} does not show {expected!r}")
    return get


def copy_start(b: Bench, seed: Running, server: Postgres | None) -> Running:
    """b.program on a copy of the seed's database, which it upgrades if necessary."""
    files = {"people.csv": seed.files["people.csv"]}
    if server:
        name = f"copy{b.count}"
        server.sql(f"CREATE DATABASE {name} TEMPLATE closedloop OWNER closedloop", database="postgres")
        daemon = b.daemon(seed.topic, True, {"store.sqlite": None, "store.postgresql": server.conninfo(name)}, files)
        server.sql("VACUUM ANALYZE", "CHECKPOINT", database=name)
        return daemon
    daemon = b.daemon(seed.topic, True, files=files)
    daemon.stop()
    shutil.copyfile(seed.client.store, daemon.client.store)
    daemon.start()
    return daemon


def copies_start(b: Bench, seed: Running, is_shared: bool, cleanup: ExitStack) -> list[Running]:
    """This build, and the earlier one if there is one."""
    with closing(sqlite3.connect(seed.client.store)) as store:      # no timed request scans these rows, which slow the import and the check
        for table in "case_event", "delivery":
            store.executescript(f"PRAGMA secure_delete = OFF; DELETE FROM {table} WHERE case_number IN (SELECT number FROM cases WHERE state = 3)")
    server, daemons = cleanup.enter_context(Group(b)).server if is_shared else None, []
    if server:
        Measured([Path(seed.client.program).with_name("closedloopctl"), "--json", "migrate-store", "--from", seed.client.store,
                  "--postgresql", server.conninfo()], b.log).end()
    for program in filter(None, (DAEMON, b.against)):
        with b.using(program):
            daemons.append(copy_start(b, seed, server))
        cleanup.callback(daemons[-1].kill)
    for daemon in daemons if not server else ():
        daemon.settle()
    return daemons


def requests_time(b: Bench, seed: Running, is_shared: bool, **requests: Request) -> Pair:
    """In milliseconds. The builds alternate, so that a slow minute affects both."""
    earlier, ours = Figures(), Figures()
    with ExitStack() as cleanup:
        daemons = copies_start(b, seed, is_shared, cleanup)
        for _, name, (daemon, figures) in itertools.product(range(b.rounds + 2), requests, zip(daemons, (ours, earlier))):
            began = time.monotonic()
            requests[name](daemon)
            figures.add(**{name: (time.monotonic() - began) * 1e3})
    say(", ".join(f"{name} {ours.median(name):.0f} ms" + (f" against {earlier.median(name):.0f}" if b.against else "") for name in requests))
    return earlier, ours


def measure_search(b: Bench, is_shared: bool = False) -> Pair:
    """Queries over 100,000 cases, at the control socket. The search matches nothing, so it has to look at every case."""
    with b.using(b.against or DAEMON):
        seed = seeded(b, b.topic(f"search-{b.count}"))
    cases = len(store_grow(seed.client.store, 100 // b.divisor, LIVED))
    return requests_time(b, seed, is_shared, list_ms=command("cases", "--sort", "urgent"), search_ms=command("cases", "--search", "zyzzyva"),
                         report_ms=lambda daemon: report_seconds(daemon, cases), page_ms=command(*REPORT_PAGE))


LISTS = {"the newest": (), "overdue": ("--overdue",), "the most urgent": ("--sort", "urgent"), "one rep's": ("--owner", "rep-7", "--sort", "urgent"),
         "one territory's": ("--territory", "T-7"), "one unit's in one year": ("--unit", "unit-7", "--period", "last-year", "--sort", "urgent"),
         "a filter that matches nothing": ("--department", "none")}


def measure_lists(b: Bench, is_shared: bool = False) -> Pair:
    """The first page of each list, and the report page, at the control socket: over a million cases, or 100,000 on PostgreSQL."""
    people = PEOPLE + [person(f"rep-{i}", f"Rep {i}", manager="joe") for i in range(300)]
    with b.using(b.against or DAEMON):
        seed = seeded(b, b.topic(f"lists-{b.count}"), {"people.csv": [each | {"channels": "hook"} for each in people]})
    store_grow(seed.client.store, (100 if is_shared else 1000) // b.divisor, SPREAD)
    return requests_time(b, seed, is_shared, queue=command("queue", "rep-7"), page_ms=command(*REPORT_PAGE),
                         **{name: command("cases", *options) for name, options in LISTS.items()})


def scores_fill(path: Path, days: int) -> None:
    """Each day has 1,000 responses with an NPS, for 50 reps and 1,000 engineers. The packing is that of math/field_score.h."""
    dice, today = random.Random(1), int(time.time() // 86400)
    counts = Counter((today - day, f"rep-{dice.randrange(50)}", f"Engineer {dice.randrange(1000)}", dice.randrange(11))
                     for day in range(days) for _ in range(1000))
    with closing(sqlite3.connect(path)) as store, store:
        store.executemany("INSERT INTO field_score VALUES ('engineer', ?, 'survey', 'South', ?, ?, 1 + 2 * (5544 * ? + 1), ?)",
                          (key + (times,) for key, times in sorted(counts.items())))
        sums = {"responses": "sum(times)"} | {f"nps_{n}": f"sum(times * (scores / 2 = {5544 * n + 1}))" for n in range(11)}
        columns = [row[1] for row in store.execute("PRAGMA table_info(score)")][6:]
        store.execute(f"INSERT INTO score SELECT day, source, unit, owner, '', '', {', '.join(sums.get(name, '0') for name in columns)} "
                      "FROM field_score GROUP BY day, source, unit, owner")


def measure_scores(b: Bench) -> Pair:
    """At the control socket. Earlier releases have no scores by field, so there is nothing to compare with."""
    people = PEOPLE + [person(f"rep-{i}", f"Rep {i}", manager="joe") for i in range(50)]
    daemon = seeded(b, b.topic(f"scores-{b.count}"), {
        "people.csv": [each | {"channels": "hook"} for each in people],
        "sources.d/survey.conf": {"source.fields.engineer": {"at": "engineer", "erased_with": "nothing"}}})
    scores_fill(daemon.client.store, 365 // b.divisor)
    daemon.start()
    requests = {"by_field": ("--by", "engineer"), "one_value": ("--by", "month", "--only", "engineer=Engineer 7"), "by_rep": ("--by", "rep")}
    ours = Figures()
    for _, name in itertools.product(range(b.rounds + 2), requests):
        began = time.monotonic()
        command("scores", "--period", "all", *requests[name])(daemon)
        ours.add(**{name: (time.monotonic() - began) * 1e3})
    daemon.stop()
    say(", ".join(f"{name} {ours.median(name):.0f} ms" for name in requests))
    return Figures(), ours


def measure_team(b: Bench, is_shared: bool = False) -> Pair:
    """The pages of a director. Three of ten open cases are contacted, and one of twenty has a commitment."""
    daemon = team_seeded(b, "team")
    daemon.start()
    for number in range(1, SEED * 3 // 10):
        daemon.client.ctl("contact", number, "--by", "ines")
        if number % 6 == 0:
            daemon.client.ctl("commit", number, "--by", "ines", "--what", "Refund", "--due", time.strftime("%F 12:00", time.gmtime(time.time() + 172800)))
    daemon.stop()
    store_grow(daemon.client.store, 100 // b.divisor, TEAM)
    return requests_time(b, daemon, is_shared, team=page(f"/board/{token('ines')}", b"Rep 7<"),
                         rep=page(f"/rep/{token('ines')}?person=rep-7", b"Rep 7<"))


def measure_accounts(b: Bench, is_shared: bool = False) -> Pair:
    """The pages of the same director. An account's five cases lie far apart."""
    daemon = team_seeded(b, "accounts")
    account = "1 + (number + K * 1000) * 7919 % 20000"
    spread = {"account": account, "revenue_group": f"-({account})", "value": "100 + below(100000)"}
    store_grow(daemon.client.store, 100 // b.divisor, TEAM | spread)
    return requests_time(b, daemon, is_shared, accounts=page(f"/accounts/{token('ines')}", b"Rep "),
                         search=page(f"/accounts/{token('ines')}?search=zyzzyva", b"Accounts"),
                         by_value=page(f"/cases/{token('ines')}?sort=value", b"Rep "),
                         account=page(f"/account/{token('ines')}?key={1 + 1001 * 7919 % 20000}", b"Rep "))


LONG_READS = (("report", "--from", "1990-01-01", "--by", "rep"), ("cases", "--search", "zyzzyva"))


def measure_lanes(b: Bench) -> Pair:
    """One case and one queue out of 300,000 cases, alone and while two clients run reports and searches."""
    people = PEOPLE + [person(f"rep-{i}", f"Rep {i}", manager="joe") for i in range(300)]
    daemon, cases = million_start(b, b.topic("lanes"), SPREAD, thousands=300,
                                  files={"people.csv": [each | {"channels": "hook"} for each in people]})
    pair, is_enough = (Figures(), Figures()), threading.Event()

    def repeat(words: tuple[str, ...]) -> None:
        while not is_enough.is_set():
            posts_check(daemon.client.ask(*words)["exit"], 0)

    def p95_ms(command: str, operands: list[Any]) -> float:
        took = []
        for operand in random.choices(operands, k=200 // b.divisor):
            time.sleep(0.02)
            began = time.monotonic()
            posts_check(daemon.client.ask(command, operand)["exit"], 0)
            took.append((time.monotonic() - began) * 1e3)
        return statistics.quantiles(took, n=20)[-1]

    daemon.settle()
    for figures in [Figures(), *[pair[0]] * b.rounds, *[pair[1]] * b.rounds]:   # warm-up, reference, load
        is_enough.clear()
        with ThreadPoolExecutor() as pool:
            beside = [pool.submit(repeat, words) for words in LONG_READS if figures is pair[1]]
            try:
                figures.add(case=p95_ms("case", cases), queue=p95_ms("queue", [f"rep-{i}" for i in range(300)]))
            finally:
                is_enough.set()
        for reads in beside:
            reads.result()
    daemon.stop()
    return pair


def measure_queries(b: Bench) -> Results:
    return {"shared search": measure_search(b, is_shared=True), "shared accounts": measure_accounts(b, is_shared=True),
            "shared team": measure_team(b, is_shared=True), "shared lists": measure_lists(b, is_shared=True)}
