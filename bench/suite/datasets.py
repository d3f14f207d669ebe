"""Large databases, made by copying a thousand real cases."""

from __future__ import annotations

import os
import random
import re
import sqlite3
from pathlib import Path

from harness.core import (
    DAEMON,
    PEOPLE,
    eventually,
    person,
)

from .context import Bench, Running
from .figures import say
from .processes import WAIT_SECONDS_MAX

SEED = 1000                             # real cases, of which a large store is made by copying

# What a copy of a row has of its own; everything else is as in the original. K is the copy's number from 1 on.
COPIED = {
    "cases": {"number": "number + K * :rows", "id": "randomblob(16)", "customer": "customer || '-' || K",
              "revenue_group": "number + K * :rows"},
    "response": {"number": "number + K * :rows", "case_number": "case_number + K * :rows",
                 "response_id": "response_id || '-' || K", "log": "K"},
    "case_event": {"case_number": "case_number + K * :rows"},
    "delivery": {"number": "number + K * :rows", "case_number": "case_number + K * :rows"},
}


def store_grow(path: Path, times: int, cases: dict | None = None) -> list[int]:
    """Each case of a store that nobody uses becomes so many; their numbers, which have gaps. cases: what else differs."""
    store = sqlite3.connect(path, isolation_level=None)
    store.create_function("below", 1, lambda n: int(random.random() * n))
    store.create_function("id_at", 1, lambda ms: ms.to_bytes(6, "big") + os.urandom(10))
    store.executescript("PRAGMA synchronous = OFF; PRAGMA cache_size = -1000000; PRAGMA temp_store = MEMORY; BEGIN")
    rows = 1 + max(store.execute(f"SELECT max(number) FROM {table}").fetchone()[0]
                   for table in ("cases", "response", "delivery"))
    for table, own in COPIED.items():
        own = own | cases if cases and table == "cases" else own
        columns = [row[1] for row in store.execute(f"PRAGMA table_info({table})")]
        values = ", ".join(re.sub(r"\bK\b", "copy.k", own.get(column, column)) for column in columns)
        store.execute(f"WITH RECURSIVE copy (k) AS (SELECT 1 UNION ALL SELECT k + 1 FROM copy WHERE k < :times - 1) "
                      f"INSERT INTO {table} ({', '.join(columns)}) SELECT {values} FROM copy CROSS JOIN {table}",
                      {"times": times, "rows": rows})
    store.execute("UPDATE figure SET (cases_open, cases_contacted, cases_closed) = "
                  "(SELECT sum(state = 1), sum(state = 2), sum(state = 3) FROM cases)")
    store.execute("COMMIT")
    store.execute("PRAGMA wal_checkpoint(TRUNCATE)")
    numbers = [row[0] for row in store.execute("SELECT number FROM cases ORDER BY number")]
    store.close()
    return numbers


def seeded(b: Bench, topic: str, files: dict | None = None, has_page: bool = False) -> Running:
    """A daemon that has made cases of the topic's first answers, and has stopped."""
    daemon = b.daemon(topic, has_page, files=files)
    b.sink.ask("report")
    if b.feed(topic, SEED, "--every", 1).wait() != 0:
        raise RuntimeError("the answers could not be written")
    eventually(lambda: daemon.accepted() == SEED, "all are accepted", WAIT_SECONDS_MAX)
    daemon.stop()
    return daemon


# Copies with a past: a day each, 300 reps, nine of ten reached within two days and closed.
ASKED = "asked_at - K * 86400000000"
LIVED = {"id": f"id_at(({ASKED}) / 1000)", "asked_at": ASKED, "promised_at": f"{ASKED} + 86400000000", "rep": "'rep-' || below(300)",
         "rep_unit": "'South'", "value": "below(90000)"} | {
    column: f"CASE WHEN number % 10 > 0 THEN {value} ELSE {column} END" for column, value in {
        "state": "3", "steps": "NULL", "due_at": "NULL", "first_contact_at": f"{ASKED} + below(172800000000)",
        "closed_at": f"{ASKED} + 172800000000", "worked": "below(57600)",
        "outcome": "CASE below(3) WHEN 0 THEN 'lost' ELSE 'recovered' END",
        "cause": "CASE below(2) WHEN 0 THEN 'billing' ELSE 'delivery' END"}.items()}
LIVED_IN_POSTGRESQL = ("CREATE OR REPLACE FUNCTION below(n bigint) RETURNS bigint RETURN floor(random() * n);"
                       "CREATE OR REPLACE FUNCTION id_at(ms bigint) RETURNS bytea "
                       "RETURN substr(int8send(ms), 3) || substr(uuid_send(gen_random_uuid()), 7)")


def million_start(b: Bench, topic: str, lived: dict | None = None, cpus: set | None = None,
                  thousands: int = 1000, files: dict | None = None) -> tuple[Running, list[int]]:
    """A daemon that has just started with a million cases, of the topic's first 1,000 answers; and their numbers."""
    daemon = seeded(b, topic, files)
    cases = store_grow(daemon.client.store, thousands // b.divisor, lived)
    say(f"{len(cases):,} cases, {daemon.client.store.stat().st_size >> 20:,} MB")
    os.sync()                                       # or commits wait for what was written
    daemon.cpus = cpus or daemon.cpus
    daemon.start()
    return daemon, cases


# The cases of the past belong to 300 reps in 30 units, with 2,000 territories.
SPREAD = LIVED | {"owner": "'rep-' || ((number + K) % 300)", "rep_unit": "'unit-' || ((number + K) % 30)", "territory": "'T-' || below(2000)",
                  "window_ends_at": f"{ASKED} + 86400000000"}


# 500 reps with a territory each. The first 19 copies stay as they are, and are overdue by up to five weeks; the others are closed.
TEAM_ASKED = "asked_at - K * 172800000000"
TEAM = {"id": f"id_at(({TEAM_ASKED}) / 1000)", "asked_at": TEAM_ASKED, "rep_unit": "'unit-' || (number % 25)", "territory": "'T-' || (number % 500)"} | {
    column: f"{TEAM_ASKED} + 86400000000" for column in ("promised_at", "window_ends_at")} | {
    column: "'rep-' || (number % 500)" for column in ("owner", "rep")} | {
    column: f"CASE WHEN K >= 20 THEN {value} ELSE {column} END" for column, value in {
        "state": "3", "steps": "NULL", "follow_ups": "NULL", "has_tasks": "0", "due_at": "NULL",
        "first_contact_at": f"{TEAM_ASKED} + below(172800000000)", "closed_at": f"{TEAM_ASKED} + 172800000000", "outcome": "'recovered'"}.items()}


def team_seeded(b: Bench, topic: str) -> Running:
    people = PEOPLE + [person(f"rep-{i}", f"Rep {i}", manager="joe", director="ines") for i in range(500)]
    with b.using(b.against or DAEMON):
        return seeded(b, b.topic(f"{topic}-{b.count}"), {"people.csv": [each | {"channels": "hook"} for each in people]}, has_page=True)
