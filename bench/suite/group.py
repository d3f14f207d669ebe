"""Several instances on one PostgreSQL server."""

from __future__ import annotations

import math
import os
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, suppress
from pathlib import Path
from typing import Any

from harness.group import await_dealt
from harness.postgres import Postgres

from .context import PARTITIONS, Bench, Running
from .datasets import ASKED, COPIED, LIVED, LIVED_IN_POSTGRESQL, SEED
from .figures import posts_check
from .processes import ALL_CPUS, CPU_OTHERS, reached

SERVER = {"fsync": "on", "shared_buffers": "1GB", "min_wal_size": "1GB", "max_wal_size": "8GB"}


class Group(ExitStack):
    """A topic, a new server that syncs its commits, and instances. Without is_shared one daemon with SQLite, to compare with."""

    def __init__(self, b: Bench, is_shared: bool = True, **policy: Any):
        super().__init__()
        self.b, self.policy, self.sent = b, policy, 0
        self.topic = b.topic(f"group-{len(b.topics)}")
        self.instances: list[Running] = []
        self.main: dict[str, Any] = {}
        self.files: dict[str, Any] = {}
        if is_shared:
            os.sched_setaffinity(0, ALL_CPUS)
            self.server = self.enter_context(Postgres(b.folder / "postgres.log", **SERVER)).start()
            os.sched_setaffinity(0, {CPU_OTHERS})
            self.main = {"store.sqlite": None, "store.postgresql": self.server.conninfo(), "kafka.group": self.topic}

    def recycle_wal(self) -> None:
        """As on a server that has run for a while. A new one creates and syncs a 16 MB segment inside every commit that needs one."""
        self.server.sql(*["SELECT pg_create_restore_point('bench'), pg_switch_wal()"] * 64, "CHECKPOINT")

    def numbers(self, sql: str) -> list[float]:
        return [float(cell) for cell in self.server.sql(sql).split("|")]

    def resize(self, count: int) -> None:
        """And waits until each has its share of the partitions."""
        while len(self.instances) > count:
            self.instances.pop().stop()
        while len(self.instances) < count:
            self.instances.append(self.b.daemon(self.topic, main=self.main, files=self.files, **self.policy))
            self.callback(self.instances[-1].kill)
        if count:
            await_dealt([each.client for each in self.instances], PARTITIONS)

    def server_cpu_seconds(self) -> float:
        """Of its processes, also those that have ended."""
        ticks = 0
        for path in Path("/proc").glob("[0-9]*/stat") if self.main else ():
            with suppress(OSError):
                stat = path.read_bytes().rpartition(b")")[2].split()
                if self.server.process.pid in (int(path.parent.name), int(stat[1])):
                    ticks += sum(map(int, stat[11:15]))
        return ticks / os.sysconf("SC_CLK_TCK")

    def is_calm(self) -> bool:
        before = self.server_cpu_seconds()
        time.sleep(2)
        return self.server_cpu_seconds() - before < 0.1

    def feed(self, records: int, every: int = 1, *options: Any) -> subprocess.Popen:
        self.sent += records
        return self.b.feed(self.topic, records, "--after", self.sent - records, "--every", every, *options)

    def burst(self, records: int, are_unhappy: bool = True) -> dict[str, float]:
        """As fast as it goes, until each alert is known to be accepted."""
        def done() -> int:
            return sum(each.accepted() if are_unhappy else each.responses() for each in self.instances)

        def used() -> tuple[float, ...]:
            return time.monotonic(), sum(each.cpu_seconds() for each in self.instances), self.server_cpu_seconds()
        self.b.sink.ask("report")
        goal, before = done() + records, used()
        self.feed(records, int(are_unhappy)).wait()
        reached(self.instances[0], self.b.sink.posts, records * are_unhappy)
        reached(self.instances[0], done, goal)
        seconds, ours, servers = (now - then for now, then in zip(used(), before))
        posts_check(self.b.sink.ask("report")["posts"], records * are_unhappy)
        return {"rate": records / seconds, "our_us": ours / records * 1e6, "server_us": servers / records * 1e6}

    def copy(self, after: int, copies: int, are_closed: bool = False) -> None:
        """Of the SEED cases behind that number, with all their rows, while no answer comes. Their customers and ids are strewn
        among those that are still to come, so that these meet all pages of the indexes."""
        strewn = "lpad((number * 7919 % 100 * 1000 + (K + number) % 1000)::text, 8, '0') || '-' || (number + K * :rows)"
        closed = LIVED | {"state": "3", "steps": "NULL", "due_at": "NULL::bigint", "closed_at": f"{ASKED} + 172800000000"}
        differs = {"cases": {"id": "int8send(K) || int8send(number)", "customer": f"'c-' || {strewn}"}
                            | (closed if are_closed else {}),
                   "response": {"response_id": f"'unh-' || {strewn}"}}
        last, = self.numbers("SELECT greatest((SELECT max(number) FROM cases), (SELECT max(number) FROM response), "
                             "(SELECT max(number) FROM delivery))")
        first = math.ceil((last - after) / SEED)

        def fill(table: str) -> None:
            own = COPIED[table] | differs.get(table, {})
            columns = self.server.sql(f"SELECT attname FROM pg_attribute WHERE attrelid = '{table}'::regclass AND attnum > 0 ORDER BY attnum")
            values = ", ".join(own.get(column, column) for column in columns.split()).replace(":rows", str(SEED))
            self.server.sql(f"CREATE TEMP TABLE seed AS SELECT * FROM {table} "
                            f"WHERE {'number' if table == 'cases' else 'case_number'} BETWEEN {after + 1} AND {after + SEED}",
                            f"INSERT INTO {table} SELECT copy.* FROM generate_series({first}::bigint, {first + copies - 1}) AS K, "
                            f"LATERAL (SELECT {values} FROM seed OFFSET 0) AS copy", f"VACUUM ANALYZE {table}")
        self.server.sql(LIVED_IN_POSTGRESQL)
        with ThreadPoolExecutor() as pool:
            list(pool.map(fill, COPIED))
        counted = "cases_closed" if are_closed else "cases_open"
        self.server.sql(f"UPDATE turn SET number = number + 1; UPDATE figure SET {counted} = {counted} + {copies * SEED}", "CHECKPOINT")
