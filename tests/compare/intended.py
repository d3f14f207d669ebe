"""The intended differences from the baseline. Once a piece of work is finished, move the baseline and empty this list.

Each function's docstring gives the reason, and its result says whether the change explains one Difference (see differences.py). Keep that
condition no wider than the change. With `diverges`, the builds take different courses from there on, so the rest of the input is not
compared. A change is not excused against a commit that already lists it under the same name."""

from collections.abc import Callable
from dataclasses import dataclass


@dataclass(frozen=True)
class Change:
    name: str
    reason: str
    applies: Callable
    diverges: bool


CHANGES = []


def intended(diverges=False):
    def add(function):
        CHANGES.append(Change(function.__name__, " ".join(function.__doc__.split()), function, diverges))
        return function
    return add
