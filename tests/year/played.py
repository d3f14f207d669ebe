"""played - what `damage`, `healthy` and `notices` share: an installation with one source, "s", that player.c runs in virtual time."""

from __future__ import annotations

import json
import os
import sqlite3
import subprocess
import sys
import tempfile
from collections.abc import Callable
from contextlib import closing
from datetime import UTC, datetime
from functools import partial
from pathlib import Path
from typing import Any

PLAYER = Path(os.environ.get("PLAYER") or Path(__file__).resolve().parents[2] / "build" / "player")
HOUR, DAY = 3600, 86400
MONDAY = int(datetime(2025, 3, 3, tzinfo=UTC).timestamp())
CONF = "closedloopd.conf"
Record = dict[str, Any]


class Played:
    def __init__(self, folder: Path, files: dict[str, str], now: int = MONDAY) -> None:
        self.folder, self.now = folder, now
        for name, text in files.items():
            (folder / name).write_text(text)
            (folder / name).chmod(0o600)
        self.player = subprocess.Popen([PLAYER, folder / "store.db"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, encoding="utf-8")
        self.edit([])

    def say(self, *words: object) -> Any:
        assert self.player.stdout
        print(self.now, *words, sep="\t", file=self.player.stdin, flush=words[0] != "record")
        return json.loads(self.player.stdout.readline()) if words[0] in ("ask", "audit", "health") else None

    def record(self, r: Record) -> None:
        self.say("record", "s", json.dumps(r))

    def health(self) -> dict[str, Any]:
        return self.say("health", "s")

    def edit(self, changes: list[tuple[str, str, str]]) -> None:
        """And restart."""
        for name, old, new in changes:
            text = (self.folder / name).read_text()
            assert old in text, old
            (self.folder / name).write_text(text.replace(old, new))
        self.say("start", self.folder / CONF)
        self.say("audit", "s")

    def rows(self, sql: str) -> list[Any]:
        """This ends the player."""
        if self.player.returncode is None:
            self.player.communicate()
        assert self.player.returncode == 0
        with closing(sqlite3.connect(self.folder / "store.db")) as store:
            return store.execute(sql).fetchall()

    def notes(self) -> list[tuple[int, str]]:
        """The operator's notifications, with their times; not the daily summaries that she gets as a manager."""
        return self.rows("SELECT due_at / 1000000, note FROM delivery WHERE recipient = 'ines' AND case_number = 0 AND note <> 'summary'")


def sample(items: list) -> list:
    """With SAMPLE=N, every Nth item."""
    return items[::int(os.environ.get("SAMPLE", "1"))]


def run_all(program: str, seed_try: Callable[[int, Path], tuple[bool, str]], seeds: list[int],
            named: dict[str, Callable[[Path], tuple[bool, str]]]) -> int:
    """Those that the command line selects: FIRST-SEED [COUNT], or NAME. VERBOSE=1 also prints the results of passed ones.
    SAMPLE=N takes every Nth seed, and all named tests. PLAYER=FILE uses another build."""
    if "PLAYER" not in os.environ:
        subprocess.run(["make", "-s", "QUICK=1", "-C", PLAYER.parents[1], "build/player"], check=True)
    words, failed = sys.argv[1:], 0
    if words:
        named = {name: named[name] for name in words if name in named}
        seeds = [] if named else [int(words[0]) + i for i in range(int(words[1]) if words[1:] else 1)]
    tests = {str(seed): partial(seed_try, seed) for seed in sample(seeds)} | named
    for name, test in tests.items():
        with tempfile.TemporaryDirectory(prefix=f"closedloop-{program}-") as folder:
            is_good, result = test(Path(folder))
        failed += not is_good
        if not is_good or len(tests) == 1 or "VERBOSE" in os.environ:
            print(f"{'ok' if is_good else 'FAILED'} tests/year/{program} {name}: {result}", flush=True)
    print(f"{len(tests) - failed} passed, {failed} failed")
    return failed > 0
