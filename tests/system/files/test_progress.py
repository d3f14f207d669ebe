"""Long commands count their work on a terminal. Each test stalls the command, so that the count can be read."""

from __future__ import annotations

from harness.core import Env
from monitoring.test_night import Held
from storage.test_two_databases import filled

from files.test_init import Terminal
from files.test_inputs import Company


def test_replay_shows_how_many_records_it_has_read(env: Env) -> None:
    company = Company(env)
    company.send([{"nps": 10, "csat": 5}] * 7)
    for _ in range(2):
        writer = Held(company.daemon.process.pid, "turn")
        try:
            terminal = Terminal(env, "-s", company.daemon.socket, "--json", "replay", "--source", "s", "--since", "1 day")
            terminal.expect("Replaying... 7 records")
        finally:
            writer.release()
        terminal.expect('"read":7')
        assert terminal.process.wait(60) == 0


def test_audit_shows_how_many_records_it_has_read(env: Env) -> None:
    company = Company(env)
    company.send([{"nps": 10, "csat": 5}] * 7)
    writer = Held(company.daemon.process.pid, "turn")
    try:
        terminal = Terminal(env, "-s", company.daemon.socket, "audit")
        terminal.expect("Auditing... 7 records")
    finally:
        writer.release()
    terminal.expect("Nothing is missing.")
    assert terminal.process.wait(60) == 0


def test_migrate_store_shows_how_many_rows_it_has_copied(env: Env) -> None:
    server = env.postgres()
    source = filled(server, env.folder / "first.db", 5)
    server.sql("CREATE FUNCTION stall() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_sleep(600); RETURN NEW; END'",
               "CREATE TRIGGER stall BEFORE INSERT ON delivery FOR EACH ROW EXECUTE FUNCTION stall()")
    terminal = Terminal(env, "migrate-store", "--postgresql", server.conninfo(), "--from", source)
    terminal.expect("Migrating...")
    terminal.expect(" rows (")
