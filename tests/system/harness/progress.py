"""progress - what has passed on a commit, so that make check-release can continue after a failure or an interruption."""

from __future__ import annotations

import json
import subprocess
from pathlib import Path


def clean_commit(root: Path) -> str:
    """Empty if there are uncommitted changes, or no repository."""
    status, head = (subprocess.run(["git", *words], cwd=root, capture_output=True, text=True, check=False)
                    for words in (("status", "--porcelain"), ("rev-parse", "HEAD")))
    return "" if status.returncode or status.stdout or head.returncode else head.stdout.strip()


class Progress:
    def __init__(self, root: Path, commit: str) -> None:
        self.root, self.commit = root, commit
        self.file = root / f"build/results/passed-{commit}.jsonl"
        lines = self.file.read_text(encoding="utf-8").splitlines() if self.file.exists() else []
        self.passed: dict[str, int] = dict(map(json.loads, lines))       # by earlier runs: the number of tests, by name

    def add(self, name: str, tests: int) -> None:
        """Records nothing once the files have changed, since the programs may then be built from other sources."""
        if self.commit != clean_commit(self.root):
            self.commit = ""
        if self.commit:
            self.file.parent.mkdir(parents=True, exist_ok=True)
            with self.file.open("a", encoding="utf-8") as file:
                file.write(json.dumps([name, tests]) + "\n")
