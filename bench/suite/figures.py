"""The values that a part collects."""

from __future__ import annotations

import statistics
import sys
import time
from dataclasses import dataclass, field

from .processes import Usage


@dataclass
class Figures:
    """Of one program in one measurement: the rounds' values by name."""
    values: dict[str, list[float]] = field(default_factory=dict)

    def add(self, **values: float) -> None:
        for name, value in values.items():
            self.values.setdefault(name, []).append(value)

    def extend(self, other: Figures) -> None:
        for name, values in other.values.items():
            self.values.setdefault(name, []).extend(values)

    def median(self, name: str) -> float | None:
        return statistics.median(self.values[name]) if self.values.get(name) else None


Pair = tuple[Figures, Figures]          # the bare program's, the daemon's
Results = dict[str, Pair]


def say(text: str) -> None:
    print(f"bench: {time.strftime('%T')} {text}", file=sys.stderr, flush=True)


def add_cost(figures: Figures, name: str, records: int, usage: Usage, seconds: float) -> None:
    figures.add(per_cpu_second=records / usage.cpu_seconds, cpu_per_100000=usage.cpu_seconds / records * 1e5,
                rate=records / seconds, seconds=seconds, rss_max=usage.rss_max_mb)
    say(f"{name}: {records / usage.cpu_seconds:,.0f} answers a CPU second, {records / seconds:,.0f} a second, "
        f"{usage.rss_max_mb:.0f} MB")


def posts_check(found: int, wanted: int) -> None:
    if found != wanted:
        raise RuntimeError(f"{found} instead of {wanted}")
