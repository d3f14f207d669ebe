"""One store in SQLite and in PostgreSQL: the same tables, views and plans; the way from one to the other; who may do what."""

from __future__ import annotations

import json
import re
import sqlite3
import subprocess
from collections import Counter
from contextlib import closing
from pathlib import Path
from typing import Any, Iterator

from harness.chats import page, secret_file
from harness.core import CTL, DAEMON, ROOT, Books, Daemon, Env, answers, eventually, unhappy
from harness.postgres import Postgres, program
from web.test_page import Phone, case_token

PASSING = ("instance", "lease", "news")
AWKWARD = "it's \"é\" \\u0000 \\ \t\n\U0001f600"


def run(*command: Any, code: int = 0) -> str:
    done = subprocess.run(list(map(str, command)), stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
    assert done.returncode == code, f"{command}: {done.returncode}\n{done.stdout}{done.stderr}"
    return done.stdout + done.stderr


def migrate(conninfo: str, *arguments: Any, code: int = 0) -> str:
    return run(CTL, "migrate-store", "--postgresql", conninfo, *arguments, code=code)


def rows(server: Postgres, sql: str) -> list[tuple]:
    return [tuple(row.values()) for row in json.loads(server.sql(f"SELECT json_agg(found) FROM ({sql}) AS found") or "[]")]


def names(store: sqlite3.Connection, kind: str) -> list[str]:
    return [name for name, in store.execute("SELECT name FROM sqlite_schema WHERE type = ? AND sql IS NOT NULL", [kind])]


def value_of(table: str, column: str, kind: str, row: int) -> Any:
    if (table, column) == ("case_event", "detail"):
        return json.dumps({"by": "ana", "note": AWKWARD, "unread": "\0"} | (
            {"happened": 1795521600999999, "due": 1795521600000001, "amount": 0.1, "minutes": 5, "may_quote": True, "keeps": 11} if row % 2 else {}))
    if (table, column) == ("cases", "deadlines"):
        at = 1795521600123999 + row * 10**9
        return json.dumps([[at, at + 10**11, None, None, None, None, row % 2, AWKWARD, None, "ana", "North", row / 4],
                           [at + 1, at + 2, at + 3, None, None, None, 0, "ben"]])
    if (table, column) == ("cases", "resolutions"):
        at = 1795521600123999 + row * 10**9
        return json.dumps([[2, row % 12, row % 3, row % 2, 1, at, at + 1, at + 2, at + 1, at + 3, at + 4, at + 4, AWKWARD, None, "ana", "North"],
                           [7, -1, 0, 0, 0, at + 5, 0, 0, 0, 0, 0, 0, "ben", "South", None, None]])
    if (table, column) == ("case_event", "case_number"):
        return 0
    if column.endswith(("_at", "_until")) or column == "at":
        return 2**63 - 1 if row == 2 else 1795521600123999 + row * len(column) * 10**9
    return {"INTEGER": -2**63 + row if column == "anchor_hash" else 0 if column == "is_drill" else row + 10**6 * (table == "drill"),
            "REAL": row / 3, "TEXT": f"{AWKWARD}{row}" if row != 1 else "",
            "BLOB": row.to_bytes(16, "little") if column == "id" else b"\0\xff" * (row % 2)}[kind]


def filled(server: Postgres, path: Path, count: int) -> Path:
    """A store with so many rows in each table: awkward values, and in each third row null wherever that may stand."""
    migrate(server.conninfo(), "--to", path)
    with closing(sqlite3.connect(path)) as store, store:
        for table in set(names(store, "table")) - {"figure", "forgetting", *PASSING}:
            columns = store.execute(f"PRAGMA table_info({table})").fetchall()
            store.executemany(f"INSERT INTO {table} VALUES ({', '.join('?' * len(columns))})", (
                [value_of(table, name, kind, row) if row % 3 or is_needed or is_key else None for _, name, kind, is_needed, _, is_key in columns]
                for row in range(1, count + 1)))
        store.execute("UPDATE figure SET cases_open = ?", [count])
        store.execute("INSERT INTO meta VALUES ('no text', CAST(x'6100ff80f48fb880' AS TEXT))")
    return path


def content(path: Path) -> dict[str, list[str]]:
    with closing(sqlite3.connect(path)) as store:
        tables = names(store, "table")
        store.text_factory = lambda raw: ("text", raw)
        return {table: sorted(map(repr, store.execute(f"SELECT * FROM {table}"))) for table in tables}


def test_both_have_the_same_tables_and_views_and_the_way_there_and_back_changes_nothing(env: Env) -> None:
    server = env.postgres(timezone="Pacific/Chatham", datestyle="German", extra_float_digits=1)
    first, back = filled(server, env.folder / "first.db", 200), env.folder / "back.db"
    there = json.loads(migrate(server.conninfo(), "--json", "--from", first))["tables"]
    bouncer = env.cleanup.enter_context(server.bouncer())
    assert json.loads(migrate(bouncer.conninfo(), "--json", "--to", back))["tables"] == there
    assert content(back) == content(first)
    assert {each["table"]: each["rows"] for each in there} == {table: len(found) for table, found in content(first).items() if table not in PASSING}

    types = {"INTEGER": "bigint", "REAL": "double precision", "TEXT": "text C", "BLOB": "bytea"}
    theirs = rows(server, "SELECT table_name, column_name, concat_ws(' ', data_type, collation_name), is_nullable = 'NO' FROM information_schema.columns "
                          "WHERE table_schema = 'public' AND table_name NOT IN ('turn', 'turn_writer') "
                          "ORDER BY table_name, ordinal_position")
    with closing(sqlite3.connect(first)) as store:
        assert [row for row in theirs if not row[0].startswith("v_")] == [
            (table, name, types[kind], bool(is_needed or is_key)) for table in sorted(names(store, "table"))
            for _, name, kind, is_needed, _, is_key in store.execute(f"PRAGMA table_info({table})")]
        assert {*names(store, "index"), "case_territory", "case_unit"} == set(server.sql(
            "SELECT indexname FROM pg_indexes WHERE schemaname = 'public' EXCEPT SELECT conname FROM pg_constraint").split())
        for view in names(store, "view"):
            found = store.execute(f"SELECT * FROM {view}")
            assert [column[0] for column in found.description] == [row[1] for row in theirs if row[0] == view]
            ours = Counter(tuple(f"\\x{cell.hex()}" if isinstance(cell, bytes) else cell for cell in row) for row in found)
            shown = Counter(rows(server, f"TABLE {view}"))
            assert ours and ours == shown, f"{view}:\n{list(ours - shown)[:1]}\n{list(shown - ours)[:1]}"


def test_a_copy_is_refused_or_whole(env: Env) -> None:
    server = env.postgres()
    there, first = server.conninfo(), filled(server, env.folder / "first.db", 5)
    migrate(there, code=64)
    assert "No such file" in migrate(there, "--from", env.folder / "mistyped.db", code=66) and not list(env.folder.glob("mistyped*"))
    for harm in "NEW.acts = 0; RETURN NEW", "RETURN NULL":
        server.sql(f"CREATE OR REPLACE FUNCTION harm() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN {harm}; END'",
                   "CREATE OR REPLACE TRIGGER harm BEFORE INSERT ON tally FOR EACH ROW WHEN (NEW.day = 4) EXECUTE FUNCTION harm()")
        assert "table tally differs from the original after copying" in migrate(there, "--from", first, code=65)
        assert server.sql("SELECT cases_open, (SELECT count(*) FROM cases) FROM figure") == "0|0"
    server.sql("DROP FUNCTION harm CASCADE")
    assert "All data is now in PostgreSQL" in migrate(there, "--from", first)
    assert "is not empty" in migrate(there, "--from", first, code=73)
    assert "already exists" in migrate(there, "--to", first, code=73)
    server.sql("ALTER TABLE tally RENAME TO lost")
    assert "Nothing was copied" in migrate(there, "--to", env.folder / "back.db", code=78) and not list(env.folder.glob("back*"))


def ways(plan: dict, is_limited: bool = False) -> Iterator[str]:
    """The indexes of a plan. One that is neither searched nor read for its first entries is walked."""
    if plan["Node Type"] == "Sort":
        yield "sort"
    if plan["Node Type"].endswith("Scan") and "Relation Name" in plan and "TID Cond" not in plan:
        name = plan.get("Index Name", plan["Relation Name"])
        yield name if "Index Cond" in plan or (is_limited and "Filter" not in plan) else f"all of {name}"
    for below in plan.get("Plans", []):
        yield from ways(below, plan["Node Type"] == "Limit")


def sqlite_ways(store: sqlite3.Connection, sql: str, marks: int) -> Iterator[str]:
    if found := re.match(r"INSERT INTO (\w+)", sql):    # for the next number
        yield f"{found[1]}_pkey"
    for *_, step in store.execute(f"EXPLAIN QUERY PLAN {sql}", [None] * marks):
        if found := re.search(r"INDEX (\w+)", step):
            yield found[1]
        elif found := re.match(r"SEARCH (\w+)", step):
            yield f"{found[1]}_pkey"
        elif step.startswith("USE TEMP B-TREE"):
            yield "sort"


AS_GOOD = {"LIST_COUNTS": "delivery_rank", "POISON": "all of dead_letter_poison", "POISON_SINCE": "all of dead_letter_poison",
           "AGE_PROMOTERS": "name_text_key", "AGE_REVIEWS": "name_text_key"}


def test_each_statement_of_a_turn_takes_the_indexes_that_sqlite_takes_whenever_it_was_planned(env: Env) -> None:
    subprocess.run(["make", "-s", "QUICK=1", "build/tests/statements"], cwd=ROOT, stdout=subprocess.DEVNULL, check=True)
    settings, *lines = run(ROOT / "build" / "tests" / "statements").splitlines()
    server = env.postgres(autovacuum="off")
    first, script, allowed = filled(server, env.folder / "first.db", 1000), [settings], {}
    with closing(sqlite3.connect(first)) as store:
        for name, kind, ours, theirs in (line.split("\t") for line in lines):
            marks = max(map(int, re.findall(r"\$(\d+)", theirs)), default=0)
            if name.endswith("_SET") and name.removesuffix("_SET") in allowed:     # its marks are arrays of those of one row
                script.append(f"DO $do$ BEGIN EXECUTE (SELECT format('PREPARE %I (%s[]) AS %s', '{name}', array_to_string(parameter_types, "
                              f"'[], '), $sql${theirs}$sql$) FROM pg_prepared_statements WHERE name = '{name.removesuffix('_SET')}'); END $do$")
            elif theirs:
                script.append(f'PREPARE "{name}" AS {theirs}')
            if kind == "KEYED" and theirs:
                script.append(f'EXPLAIN (FORMAT JSON) EXECUTE "{name}"' + f"({', '.join(['NULL'] * marks)})" * (marks > 0))
                allowed[name] = {*sqlite_ways(store, ours, marks), AS_GOOD.get(name.removesuffix("_SET"))}
    for when in "new", "empty", "filled":
        if when == "filled":
            migrate(server.conninfo(), "--from", first)
        if when != "new":
            server.sql("VACUUM ANALYZE")
        plans = json.loads(server.sql(*script).replace("\n]\n[", ","))
        wrong = {name: others for name, plan in zip(allowed, plans, strict=True) if (others := set(ways(plan["Plan"])) - allowed[name])}
        assert not wrong, f"while the tables are {when}: {wrong}"


def test_a_service_moves_to_postgresql_and_back_and_its_links_and_numbers_go_on(env: Env) -> None:
    kafka, receivers, server, web = env.kafka(), env.receivers(), env.postgres(), page(env)
    topic, made, produced = env.topic(kafka), [each for each in answers() if unhappy(each)], []
    changes = {"closedloopd.conf": {"web": web}}
    alone = env.daemon(env.config(kafka, topic, receivers, changes))
    shared = env.instance("a", server.conninfo(), kafka, topic, receivers, changes)

    def serve(daemon: Daemon) -> None:
        """Three more cases, and one more attempt through the link of the first."""
        daemon.start()
        produced.extend(kafka.produce(topic, made[len(produced):][:3]))
        eventually(lambda: not Books(produced).add_received(receivers.records()).count.lost, "all are told")
        cases = daemon.ctl("cases")
        assert [case["number"] for case in cases] == list(range(len(produced), 0, -1))
        assert Phone(f"http://{web['listen']}/c/{case_token(daemon, cases[-1]['owner'], 1)}").send(result="no-answer").status == 200

    def move(*arguments: Any, code: int = 0) -> str:
        return run(CTL, "migrate-store", "-c", shared.config, *arguments, code=code)

    serve(alone)
    assert "is in use" in move("--from", alone.store, code=75)
    assert alone.stop() == 0
    move("--from", alone.store)
    key = server.sql("SELECT value FROM meta WHERE key = 'reply_key'")
    alone.store.unlink()
    serve(shared)
    assert "is in use" in move("--to", alone.store, code=75)
    assert shared.stop() == 0
    move("--to", alone.store)
    serve(alone)
    assert alone.stop() == 0
    with closing(alone.store_copy(env.folder / "copy.db")) as store:
        Books(produced).add_received(receivers.records()).add_store(store).check()
        assert store.execute("SELECT attempts, (SELECT value FROM meta WHERE key = 'reply_key') FROM v_case WHERE number = 1").fetchone() == (3, key)


def test_each_role_can_do_its_own_and_what_is_postgresqls_to_do_is_said(env: Env) -> None:
    kafka, receivers, server = env.kafka(), env.receivers(), env.postgres(autovacuum="off")
    (server.data / "pg_hba.conf").write_text("host all all 127.0.0.0/8 trust\n", encoding="ascii")
    server.stop()
    server.start().sql("DROP DATABASE closedloop", database="postgres")
    run(program("psql"), "-Xv", "ON_ERROR_STOP=1", "-d", server.conninfo("postgres", "postgres"), "-f", ROOT / "docs" / "roles.sql")
    topic, owner = env.topic(kafka), server.conninfo(user="closedloop_owner")
    daemon = env.instance("a", server.conninfo(user="closedloop_daemon"), kafka, topic, receivers)

    def said(*verb: Any) -> str:
        done = subprocess.run([CTL, "-s", daemon.socket, *verb], capture_output=True, text=True, check=False)
        return " ".join((done.stdout + done.stderr).split())

    def files_have(words: str) -> bool:
        server.sql("CHECKPOINT")
        return any(words.encode() in path.read_bytes() for path in server.data.glob("base/*/[0-9]*"))

    assert "migrate-store --tables" in said("doctor", "-c", daemon.config)
    migrate(owner, "--tables")
    for upgrader in owner, server.conninfo(user="postgres"):
        server.sql("UPDATE turn SET views_hash = 0", user="closedloop_owner")     # as before an upgrade
        assert "migrate-store --tables" in run(DAEMON, "-c", daemon.config, code=77)
        migrate(upgrader, "--tables")
    assert "the schema is up to date" in said("doctor", "-c", daemon.config)
    daemon.start()
    made = [each for each in answers() if unhappy(each)][:3]
    made[0]["customer"]["id"] = "c-to-be-forgotten"
    kafka.produce(topic, made)
    eventually(lambda: server.sql("SELECT count(*) FROM v_delivery WHERE state = 'accepted'", user="closedloop_analyst") == "3", "all are told")
    assert server.sql("SELECT DISTINCT relkind, has_table_privilege(oid, 'SELECT'), has_table_privilege(oid, 'INSERT, UPDATE, DELETE, TRUNCATE') "
                      "FROM pg_class WHERE relnamespace = 'public'::regnamespace AND relkind <> 'i' ORDER BY 1", user="closedloop_analyst") == "r|f|f\nv|t|f"
    for sql in "DROP TABLE gate", "TRUNCATE gate", "CREATE TABLE mine ()":
        assert re.search("permission denied|must be owner", run(program("psql"), "-Xd", server.conninfo(user="closedloop_daemon"), "-c", sql, code=1))

    assert "pg_dump" in said("backup", env.folder / "backup.db")
    assert "pg_restore" in run(DAEMON, "-c", daemon.config, "--restore", env.folder / "backup.db", code=78)
    assert "use its tools for backups" in said("status") and "NONE YET" not in said("status")
    server.sql("ANALYZE")
    assert "until VACUUM FULL" in said("forget", "--customer", "c-to-be-forgotten") and files_have("c-to-be-forgotten")
    run(program("pg_dump"), "--format=custom", "-d", owner, "-f", env.folder / "dump")
    assert daemon.stop() == 0 and not list(env.folder.glob("**/*.ballast"))
    server.sql("VACUUM FULL", user="closedloop_owner")
    assert not files_have("c-to-be-forgotten")

    server.sql("DELETE FROM cases")
    run(program("pg_restore"), "--clean", "--if-exists", "--single-transaction", "-d", owner, env.folder / "dump")
    assert len(daemon.start().ctl("cases")) == 3 == int(server.sql("SELECT count(*) FROM v_case", user="closedloop_analyst"))


def test_a_managed_database_needs_no_superuser_and_may_rotate_the_password(env: Env) -> None:
    kafka, receivers, server = env.kafka(), env.receivers(), env.postgres()
    (server.data / "pg_hba.conf").write_text("host all closedloop_daemon 127.0.0.0/8 scram-sha-256\nhost all all 127.0.0.0/8 trust\n", encoding="ascii")
    server.stop()
    server.start().sql("DROP DATABASE closedloop", "CREATE ROLE admin LOGIN CREATEDB CREATEROLE", database="postgres")
    said = run(program("psql"), "-Xv", "ON_ERROR_STOP=1", "-d", server.conninfo(database="postgres", user="admin"), "-f", ROOT / "docs" / "roles.sql")
    assert "log_parameter_max_length" in said and said.count("WARNING") == 1, said
    migrate(server.conninfo(user="closedloop_owner"), "--tables")

    def rotate(password: str) -> Any:
        secret = secret_file(env, "database.password", password)
        server.sql(f"ALTER ROLE closedloop_daemon PASSWORD '{password}'")
        server.sql("SELECT pg_terminate_backend(pid, 10000) FROM pg_stat_activity WHERE usename = 'closedloop_daemon'")
        return secret

    topic, changes = env.topic(kafka), {"closedloopd.conf": {"store.password": rotate("first-password")}}
    daemon = env.instance("a", server.conninfo(user="closedloop_daemon"), kafka, topic, receivers, changes).start()
    for count, answer in enumerate([each for each in answers() if unhappy(each)][:2], 1):
        rotate(f"password-{count}")
        kafka.produce(topic, [answer])
        eventually(lambda count=count: server.sql("SELECT count(*) FROM v_case", user="closedloop_analyst") == str(count), "the writer reconnects")
        assert len(daemon.ctl("cases")) == count
