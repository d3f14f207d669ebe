"""Keeps each part's results on disk, so that a run can be continued."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Iterable
from pathlib import Path

from harness.core import (
    DAEMON,
)

from .figures import Figures, Results
from .processes import PROGRAMS


class Saved:
    """One file per part. Each build and size of run has its own folder, so their figures never mix."""

    def __init__(self, rounds: int, is_quick: bool):
        with open(DAEMON, "rb") as program:
            build = hashlib.file_digest(program, "sha256").hexdigest()[:12]
        self.folder = PROGRAMS / "results" / f"{build}-{rounds}{'-quick' * is_quick}"
        self.folder.mkdir(parents=True, exist_ok=True)

    def path(self, part: str) -> Path:
        return self.folder / f"{part}.json"

    def missing(self, parts: Iterable[str]) -> list[str]:
        return [part for part in parts if not self.path(part).exists()]

    def write(self, part: str, found: Results) -> None:
        draft = self.folder / "draft"
        draft.write_text(json.dumps({name: [figures.values for figures in pair] for name, pair in found.items()}), encoding="utf-8")
        draft.replace(self.path(part))

    def read(self, parts: Iterable[str]) -> Results:
        return {name: (Figures(reference), Figures(measured)) for path in map(self.path, parts) if path.exists()
                for name, (reference, measured) in json.loads(path.read_bytes()).items()}
