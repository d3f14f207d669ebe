"""Postcodes and custom numbers that release 0.8.0 kept of erased customers are removed, whenever the daemon is killed."""

from __future__ import annotations

import json
import sqlite3
from contextlib import closing

import pytest
from compatibility.test_upgrade import restored
from compatibility.upgrade import Installation
from harness.core import Daemon, Env, eventually

ROW = "10000-19999"
ERASED = 11         # a case of the fixture, which is copied
CASES = range(1000, 1600)
DAYS = range(20700, 20704)
POSTCODES_A_DAY = 700
# The writer hangs at this case, and at this day's scores, until it is killed.
STALL_CASE, STALL_DAY = 1500, 20703
SCORE_KEY = "day, source, unit, owner, territory, department"


def postcode(number: str) -> str:
    """SQL for a postcode of which every tenth has no row."""
    return f"CAST(CASE WHEN {number} % 10 = 0 THEN 90000 ELSE 10000 END + {number} AS text) || '-ZIP'"


def copied(table: str, which: str, numbers: range, changes: str) -> str:
    """SQL that copies the table's rows once for each number, which `changes` knows as n."""
    return f"""
        CREATE TEMPORARY TABLE copy AS WITH RECURSIVE series (n) AS (SELECT {numbers[0]} UNION ALL SELECT n + 1 FROM series WHERE n < {numbers[-1]})
            SELECT {table}.*, n FROM {table}, series WHERE {which};
        UPDATE copy SET {changes};
        ALTER TABLE copy DROP COLUMN n;
        INSERT INTO {table} SELECT * FROM copy;
        DROP TABLE copy;"""


def leftovers(database: str) -> str:
    is_sqlite = database == "sqlite"
    with_postcode = f"""'"territory":"' || {postcode("n")} || '"'"""
    cells = range(len(DAYS) * POSTCODES_A_DAY)
    return "".join([
        "" if is_sqlite else "SET search_path = public;",
        copied("cases", f"number = {ERASED}", CASES,
               f"number = n, territory = {postcode('n')}, id = " + ("randomblob(16)" if is_sqlite else "decode(md5(n::text), 'hex')")),
        copied("case_event", f"case_number = {ERASED}", CASES, f"""case_number = n, detail = replace(detail, '"territory":"UKI"', {with_postcode})"""),
        copied("response", f"case_number = {ERASED}", CASES, f"""number = n, case_number = n, record_offset = n, response_id = response_id || n,
               fields = replace(fields, '"territory":"UKI"', {with_postcode} || ',"born":19740321')"""),
        copied("score", "territory = 'West'", cells, f"day = {DAYS[0]} + n / {POSTCODES_A_DAY}, territory = {postcode('n')}"),
        copied("score", "territory = 'West'", range(1), f"day = {DAYS[0]}, territory = 'Old North'"),
        *(f"""INSERT INTO score_version (mark, {SCORE_KEY}, nps, editable_until, is_complete)
              VALUES ('mark-{n}', {DAYS[0]}, 'survey', '', 'omar', {postcode(str(n))}, '', 0.2, 4000000000000000, 0);""" for n in range(300))])


def stall(database: str, name: str, event: str, condition: str) -> str:
    if database == "sqlite":
        return f"""CREATE VIEW IF NOT EXISTS endless AS WITH RECURSIVE r (n) AS (SELECT 1 UNION ALL SELECT n FROM r) SELECT count(*) FROM r;
                   CREATE TRIGGER {name} BEFORE {event} WHEN {condition} BEGIN SELECT * FROM endless; END;"""
    return f"""CREATE OR REPLACE FUNCTION endless() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_sleep(3600); END';
               CREATE TRIGGER {name} BEFORE {event} FOR EACH ROW WHEN ({condition}) EXECUTE FUNCTION endless();"""


def sql(env: Env, site: Installation, statement: str) -> list[str]:
    """Runs a statement on the database of the stopped daemon, and returns the first column."""
    if env.database:
        env.database.sql("SELECT pg_terminate_backend(pid, 10000) FROM pg_stat_activity WHERE usename = 'closedloop'")
        return env.database.sql(statement).splitlines()
    with closing(sqlite3.connect(site.daemon.store)) as store:
        return [str(row[0]) for row in store.execute(statement)]


def kill_and_resume(env: Env, site: Installation, trigger: str, table: str) -> None:
    site.daemon.kill()
    assert int(sql(env, site, f"SELECT count(*) FROM {table} WHERE territory LIKE '%-ZIP'")[0]) > 0, "the repair was under way"
    sql(env, site, f"DROP TRIGGER {trigger}" + (f" ON {table}" if env.database else ""))
    site.daemon.start(is_ready=False)
    eventually(lambda: site.daemon.get("/healthz")[0] == 200, "the daemon has started again")


def totals_of(daemon: Daemon) -> list:
    """The figures that do not depend on the time."""
    report, scores = daemon.ctl("report", "--period", "all")["all"], daemon.ctl("scores", "--period", "all")["total"]
    return [*(report[name] for name in ("cases", "in_time", "recovery", "kept", "at_risk", "lost")), scores["responses"], scores["nps"]]


def responses_by_territory(site: Installation) -> dict[str | None, int]:
    return {group["name"]: group["responses"] for group in site.query("scores --period all --by territory")["groups"]}


@pytest.mark.parametrize("database", ["sqlite", "postgresql"])
def test_the_repair_survives_kills_and_keeps_all_totals(env: Env, database: str) -> None:
    stalls = (stall(database, "in_cases", "UPDATE OF territory ON cases", f"OLD.number = {STALL_CASE}")
              + stall(database, "in_scores", "DELETE ON score", f"OLD.day = {STALL_DAY}"))
    site, _ = restored(env, "6f6068fa", database, more_sql=leftovers(database) + stalls)
    totals = totals_of(site.daemon)

    eventually(lambda: site.query(f"case {CASES[1]}")["case"]["territory"] == ROW, "the first cases are repaired")
    kill_and_resume(env, site, "in_cases", "cases")
    eventually(lambda: responses_by_territory(site).get(ROW, 0) > POSTCODES_A_DAY, "the first scores are repaired")
    kill_and_resume(env, site, "in_scores", "score")

    cells = len(DAYS) * POSTCODES_A_DAY
    expected = {ROW: 2 + cells * 9 // 10, None: cells // 10, "UKI": 14, "East, West": 1, "Old North": 1}
    eventually(lambda: responses_by_territory(site) == expected, "the scores count under the rows")
    assert totals_of(site.daemon) == totals
    assert site.query("case 13")["case"]["territory"] == "10115", "a case that is not erased keeps its postcode"
    assert site.query(f"case {CASES[0]}")["case"].get("territory") is None
    assert site.daemon.stop() == 0

    last = f"= {CASES[-1]}"
    fields = json.loads(sql(env, site, f"SELECT fields FROM response WHERE case_number {last}")[0])
    assert (fields.keys(), fields["territory"]) == ({"submitted", "territory", "nps", "value"}, ROW)
    assert json.loads(sql(env, site, f"SELECT detail FROM case_event WHERE sequence = 1 AND case_number {last}")[0])["territory"] == ROW
    assert sorted(sql(env, site, "SELECT count(*) FROM score_version GROUP BY territory")) == ["270", "30"]
    if env.database:
        stored = env.database.tool("pg_dump", "-d", env.database.conninfo()).encode()
    else:
        stored = b"".join(path.read_bytes() for path in env.folder.glob("closedloop.db*") if path.is_file() and ".schema-" not in path.name)
    assert b"-ZIP" not in stored
    assert b"19740321" not in stored
