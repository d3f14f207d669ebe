"""A backup or a migration may take longer than the unit's TimeoutStartSec=."""

from __future__ import annotations

import sqlite3
import time
from collections.abc import Callable
from contextlib import closing
from pathlib import Path

import pytest
from compatibility.upgrade import FIXTURES, Installation
from engine.test_edges import Manager
from harness import inside
from harness.core import Daemon, Env, Skipped, eventually
from harness.machine import Unavailable, checked

RELEASE = "6f6068fa"
TIMEOUT_SECONDS = 5
# Makes the first DDL statement of the migration last until the table "released" has a row.
SLOW_STATEMENT = """
CREATE SCHEMA test; CREATE TABLE test.released (); GRANT USAGE ON SCHEMA test TO PUBLIC; GRANT SELECT ON test.released TO PUBLIC;
CREATE FUNCTION test.stall() RETURNS event_trigger LANGUAGE plpgsql AS $$
BEGIN WHILE NOT EXISTS (SELECT FROM test.released) LOOP PERFORM pg_sleep(0.05); END LOOP; END $$;
CREATE EVENT TRIGGER stall ON ddl_command_start WHEN TAG IN ('ALTER TABLE') EXECUTE FUNCTION test.stall()
"""


class ShortTimeoutDaemon(inside.UnitDaemon):
    def drop_in(self, user: int, group: int) -> list[str]:
        return [*super().drop_in(user, group), f"TimeoutStartSec={TIMEOUT_SECONDS}"]

    def show(self, name: str) -> str:
        return inside.machine().show(name, self.unit)

    def assert_outlasts_timeout(self) -> None:
        time.sleep(TIMEOUT_SECONDS + 1)
        assert (self.show("ActiveState"), self.show("SubState"), self.show("Result")) == ("activating", "start", "success")
        assert "migration" in self.show("StatusText")

    def assert_starts(self) -> None:
        eventually(lambda: self.show("ActiveState") == "active", "the service has started")
        assert self.ctl("case", 1)["case"]["number"] == 1


def run_booted(env: Env, test: Callable[[Env], None]) -> None:
    def with_short_timeout(there: Env) -> None:
        there.daemon_class = ShortTimeoutDaemon
        test(there)

    try:
        shared = inside.machine().binds[0]
    except Unavailable as error:
        raise Skipped(str(error)) from error
    inside.perform(env, with_short_timeout, shared / "t")


def start_on_stalled_disk(env: Env, suffix: str, environment: dict[str, str]) -> tuple[Daemon, Path]:
    """Starts on the previous release's SQLite database. The disk stalls until the returned file is removed."""
    daemon = Installation(env, RELEASE, "127.0.0.1:1", None).daemon
    daemon.store.touch(0o600)
    with closing(sqlite3.connect(daemon.store)) as store:
        store.executescript((FIXTURES / RELEASE / "sqlite.sql").read_text())

    # A booted test's folder is in /run, which may be mounted noexec.
    is_booted = isinstance(daemon, inside.UnitDaemon)
    library = "/usr/lib/stall_disk.so" if is_booted else str(env.folder / "stall_disk.so")
    checked(["gcc", "-shared", "-fPIC", "-O1", "-D_GNU_SOURCE", "-o", inside.machine().file(library) if is_booted else library,
             Path(__file__).parents[1] / "mocks/stall_disk.c"])
    flag, pending = env.folder / "stalled", env.folder / "pending"
    flag.touch()
    pending.touch()
    daemon.environment = environment | {"LD_PRELOAD": library, "STALL_SUFFIX": suffix, "STALL_FLAG": str(flag),
                                        "STALL_PENDING": str(pending)}
    daemon.start(is_ready=False)
    eventually(lambda: not pending.exists(), "the disk has stalled")
    return daemon, flag


@pytest.mark.parametrize("suffix", [".bak.part", "-wal"], ids=["backup", "migration"])
def test_systemd_waits_for_a_stalled_disk(env: Env, suffix: str):
    def test(there: Env) -> None:
        daemon, flag = start_on_stalled_disk(there, suffix, {})
        assert bool(list(there.folder.glob("*.bak"))) == (suffix == "-wal")
        daemon.assert_outlasts_timeout()
        flag.unlink()
        daemon.assert_starts()

    run_booted(env, test)


def test_systemd_waits_for_a_long_statement_on_postgresql(env: Env):
    def test(there: Env) -> None:
        server = there.postgres()
        (server.folder / "dump.sql").write_text((FIXTURES / RELEASE / "postgresql.sql").read_text())
        server.sql(r"\i dump.sql", user="closedloop")
        server.sql("DELETE FROM instance", SLOW_STATEMENT)
        daemon = Installation(there, RELEASE, "127.0.0.1:1", server).daemon.start(is_ready=False)
        eventually(lambda: server.sql("SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'PgSleep'") == "1", "the migration runs")
        daemon.assert_outlasts_timeout()
        server.sql("INSERT INTO test.released DEFAULT VALUES")
        daemon.assert_starts()

    run_booted(env, test)


def test_the_timeout_is_extended_again_and_again_until_the_start_is_over(env: Env):
    manager = Manager(env)
    _, flag = start_on_stalled_disk(env, ".bak.part", manager.environment)
    for _ in range(2):
        manager.await_next("EXTEND_TIMEOUT_USEC=")
    flag.unlink()
    eventually(lambda: "READY=1" in manager.heard, "the service has started")
    manager.await_next("WATCHDOG=1")
    # An extension would also postpone the watchdog.
    assert not [line for line in manager.heard[manager.heard.index("READY=1"):] if line.startswith("EXTEND")]
