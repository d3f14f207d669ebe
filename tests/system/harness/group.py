"""group - several daemons on one PostgreSQL and in one consumer group, and what the counter needs of their store."""

from __future__ import annotations

import json
import sqlite3
import time
from typing import Any, Iterable, Optional, Union

from harness.core import Daemon, Env, Kafka, Produced, eventually
from harness.postgres import Postgres, conninfo
from mocks.receivers import Receivers

# Of closedloopd.conf, for tests that wait for many takeovers.
HASTY = {"store.lease": "4 seconds", "kafka.properties": ["session.timeout.ms=3000"]}
VIEWS = ("v_offset", "v_response", "v_case", "v_case_event", "v_delivery", "v_dead_letter")


def share(daemon: Daemon) -> list[tuple[str, int]]:
    """The partitions that it reads."""
    return [(p["topic"], p["partition"]) for p in daemon.ctl("status")["kafka"]["partitions"]]


def await_dealt(daemons: Iterable[Daemon], partitions: int) -> None:
    """These read so many, each once, and as many of them as can be have some."""
    def is_dealt() -> bool:
        time.sleep(0.1)                 # each look is a process for each of them
        shares = [share(daemon) for daemon in daemons]
        read = [partition for own in shares for partition in own]
        return len(read) == len(set(read)) == partitions and sum(map(bool, shares)) == min(len(shares), partitions)
    eventually(is_dealt, f"{' and '.join(daemon.log.stem for daemon in daemons)} share {partitions} partitions")


class Group:
    """An instance for each name, not started yet; see Env.instance. The first of the servers is the primary."""

    def __init__(self, env: Env, servers: list[Postgres], kafka: Union[Kafka, str], topic: str, receivers: Receivers,
                 changes: Optional[dict[str, Any]] = None, names: Iterable[str] = "abc"):
        self.primary = servers[0]
        store = conninfo(*(server.port for server in servers))
        self.daemons = [env.instance(name, store, kafka, topic, receivers, changes) for name in names]

    def start(self) -> Group:
        """All at once."""
        for daemon in self.daemons:
            daemon.start(is_ready=False)
        for daemon in self.daemons:
            daemon.await_ready()
        return self

    def stop(self) -> None:
        for daemon in self.daemons:
            daemon.process.terminate()
        for daemon in self.daemons:
            assert daemon.process.wait(60) == 0, daemon.log_tail()

    def without(self, daemon: Daemon) -> list[Daemon]:
        return [other for other in self.daemons if other is not daemon]

    def rows(self, query: str) -> list[dict]:
        return json.loads(self.primary.sql(f"SELECT coalesce(json_agg(found), '[]') FROM ({query}) AS found"))

    def offsets(self) -> dict[tuple[str, int], int]:
        return {(row["topic"], row["partition"]): row["next_offset"] for row in self.rows("SELECT * FROM v_offset")}

    def await_done(self, produced: list[Produced]) -> None:
        """By the store: all of it is read, and every message accepted."""
        def is_read() -> bool:
            reached = self.offsets()
            return all(record.offset < reached.get((record.topic, record.partition), 0) for record in produced)
        eventually(is_read, "all is read")
        eventually(lambda: not self.rows("SELECT 1 FROM v_delivery WHERE state = 'pending'"), "all is sent")

    def store_copy(self) -> sqlite3.Connection:
        """The views, for Books; while nothing is written."""
        copy = sqlite3.connect(":memory:")
        for view in VIEWS:
            [columns] = self.rows(f"SELECT v.* FROM (SELECT) AS one LEFT JOIN {view} AS v ON false")
            copy.execute(f"CREATE TABLE {view} ({', '.join(map(json.dumps, columns))})")
            copy.executemany(f"INSERT INTO {view} VALUES ({', '.join('?' * len(columns))})",
                             [list(row.values()) for row in self.rows(f"SELECT * FROM {view}")])
        return copy
