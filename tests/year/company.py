#!/usr/bin/env python3
"""company.py FOLDER [SEED] - plays the year 2025 of a company of three units, and leaves its configuration and store there:

    tests/year/company.py /tmp/year && build/closedloopd -c /tmp/year/closedloopd.conf
    build/closedloopctl -s /tmp/year/control.sock cases

All begin in the shadow. North goes live in April and South in August; West is the control. The units differ from the start, and
from April on all of them lose more customers to a competitor: who compares only before and after, or only one unit with another,
is wrong. What going live really does stands below."""

from __future__ import annotations

import json
import random
import re
import shutil
import subprocess
import sys
from collections import deque
from datetime import datetime
from pathlib import Path
from typing import Any, Iterator
from zoneinfo import ZoneInfo

HERE = Path(__file__).resolve().parent
ZONE = ZoneInfo("Europe/Berlin")
HOUR, DAY = 3600, 86400


def moment(text: str) -> int:
    return int(datetime.fromisoformat(text).replace(tzinfo=ZONE).timestamp())


FIRST, END = moment("2025-01-01"), moment("2026-01-01")
LIVE = {"North": moment("2025-04-01"), "South": moment("2025-08-01"), "West": END + DAY}
REPS = {"North": ("ben", "eva"), "South": ("ana", "rui"), "West": ("tom", "lea")}
SOURCES = "relationship", "contracts", "did-we-call"
ANSWERS, UNHAPPY = 36, 0.17                                         # a unit and day
KEPT, COMPETITOR = {"North": 0.70, "South": 0.74, "West": 0.80}, -0.10
IN_TIME, LATE = {False: 0.25, True: 0.80}, {False: 0.20, True: 0.17}    # by whether the unit is live
CONFIRMED = 0.9
EFFECT = {"in_time": IN_TIME[True] - IN_TIME[False], "second_score": 1.0, "kept": 0.15}
BAD_WEEK, BAD_MORE = moment("2025-10-06"), 4                        # North's invoices are wrong: so many more a day
BAD_DAY = moment("2025-11-18")                                      # in South most are unhappy, for all kinds of reasons
OUTAGE = moment("2025-06-10 06:00"), moment("2025-06-10 16:00")     # of the service
SAID = {"product": "The pump has failed twice since spring, and each time we stood still for a day.",
        "billing": "The invoice was wrong again, and nobody could tell me why.",
        "delivery": "You promised Tuesday. It came on Friday, and nobody told us.",
        "service": "I had to explain it to three people, and none called back."}
NAMES = [f"{first} {last}" for first in ("Marta", "Jonas", "Aylin", "Paul", "Nora") for last in ("Silva", "Keller", "Demir", "Dubois")]

Line = tuple[int, str, str, str]


def record(at: int, source: str, **fields: Any) -> Line:
    return at, "record", source, json.dumps({"id": f"{fields['customer']}-{at}", "submitted": datetime.fromtimestamp(at, ZONE).isoformat(), **fields})


def handling(dice: random.Random, at: int, unit: str, rep: str, who: dict[str, Any], cause: str, stays: bool) -> Iterator[Line]:
    """Where nobody is told some call all the same, and the CRM says so. Nobody closes a case there."""
    def act(after: int, kind: str, **fields: Any) -> Line:
        return at + after, "act", who["customer"], json.dumps({"act": kind, "by": rep, **fields})[1:-1]

    is_live, luck = at >= LIVE[unit], dice.random()
    wait = 600 + int(23 * HOUR * dice.random() ** 2) if luck < IN_TIME[is_live] else dice.randrange(25 * HOUR, 5 * DAY)
    if luck >= IN_TIME[is_live] + LATE[is_live]:
        if is_live:
            yield act(dice.choice((HOUR, wait)), "close", outcome=dice.choice(("declined", "not-a-complaint")))
        return
    if is_live and dice.random() < 0.2:
        yield act(wait // 2, "attempt", result="voicemail")
    yield act(wait, "contact", minutes=dice.choice((None, 20, 30, 45, 120)))
    if is_live and wait % 3:    # would answer, if asked
        yield record(at + wait + DAY, "did-we-call", customer=who["customer"], reached=wait % 100 < 100 * CONFIRMED)
    if is_live and dice.random() < 0.02:
        yield act(wait + 60, "undo")
        yield act(wait + 120, "contact")
    if is_live:
        outcome = dice.choice(("recovered",) * 4 + ("partly",) if stays else ("lost", "lost", "partly", "recovered"))
        amount = who["value"] + (1000 if wait % 20 == 0 else 0)     # some buy more
        yield act(wait + dice.randrange(HOUR, 2 * DAY), "close", outcome=outcome, cause=cause, amount=amount, may_quote=dice.random() < 0.3)


def customer(dice: random.Random, at: int, unit: str, cause: str | None) -> Iterator[Line]:
    area = dice.randrange(2)
    who = {"customer": f"c-{dice.getrandbits(48):x}", "name": dice.choice(NAMES), "territory": f"{unit}-{area + 1}",
           "value": round(dice.lognormvariate(7.6, 0.6), -1)}
    who["department"] = "wholesale" if who["value"] > 4000 else "retail"
    if not cause:
        yield record(at, "relationship", **who, nps=dice.randrange(7, 11))
        return
    is_live = at >= LIVE[unit]
    stays = dice.random() < KEPT[unit] + COMPETITOR * (at >= LIVE["North"]) + EFFECT["kept"] * is_live
    yield record(at, "relationship", **who, nps=dice.randrange(7), comment=SAID[cause])
    yield from handling(dice, at, unit, REPS[unit][area], who, cause, stays)
    if not stays:
        yield record(at + dice.randrange(8 * DAY, 60 * DAY), "contracts", customer=who["customer"], value=who["value"], contract="ended")
    if dice.random() < 0.4:
        again, score = at + dice.randrange(10 * DAY, 50 * DAY), dice.randrange(4, 10) + EFFECT["second_score"] * is_live
        yield record(again, "relationship", **who, nps=score, comment=SAID[cause] if score <= 6 else "Much better now, thank you.")
        if score <= 6:
            yield from handling(dice, again, unit, REPS[unit][area], who, cause, stays)


def year(dice: random.Random) -> Iterator[Line]:
    for day in range(FIRST, END, DAY):
        for unit in LIVE:
            share = 0.6 if (unit, day) == ("South", BAD_DAY) else UNHAPPY
            causes = [dice.choices(list(SAID), (4, 2, 3, 1))[0] if dice.random() < share else None
                      for _ in range(ANSWERS + dice.randrange(-8, 9))]
            if unit == "North" and BAD_WEEK <= day < BAD_WEEK + 7 * DAY:
                causes += ["billing"] * BAD_MORE
            for cause in causes:
                yield from customer(dice, day + dice.randrange(7 * HOUR, 21 * HOUR), unit, cause)


class Company:
    def __init__(self, folder: Path, seed: str = "1") -> None:
        shutil.copytree(HERE / "company", folder, dirs_exist_ok=True)
        self.conf, self.store, self.now = folder / "closedloopd.conf", folder / "closedloop.db", FIRST
        lines = [(LIVE["North"], "mode", "North", "live"), (LIVE["North"], "mode", "West", "control"), (LIVE["South"], "mode", "South", "live"),
                 (OUTAGE[0], "down", "", ""), *year(random.Random(seed)),
                 *((day + 3 * HOUR, "audit", source, "") for day in range(FIRST + DAY, END, DAY) for source in SOURCES)]
        self.audits: list[Any] = []
        self.lines = deque(sorted(lines, key=lambda line: line[0]))
        subprocess.run(["make", "-s", "QUICK=1", "-C", HERE.parents[1], "all", "build/player"], check=True)
        self.player = subprocess.Popen([HERE.parents[1] / "build" / "player", self.store], stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                       encoding="utf-8")
        self.change("FOLDER", str(folder))

    def tell(self, *words: Any) -> None:
        print(self.now, *words, sep="\t", file=self.player.stdin, flush=words[0] in ("ask", "audit"))

    def ask(self, *words: str) -> Any:
        """As closedloopctl, now: {"answer", "text", "html"}."""
        self.tell("ask", *words)
        assert self.player.stdout
        return json.loads(self.player.stdout.readline())

    def change(self, pattern: str, by: str) -> None:
        self.conf.write_text(re.sub(pattern, by, self.conf.read_text()))
        self.tell("start", self.conf)
        self.ask("signals")     # it has read the file

    def play(self, until: int) -> None:
        while self.lines and self.lines[0][0] < until:
            at, what, first, second = self.lines.popleft()
            self.now = max(self.now, at)
            if what == "mode":
                self.change(f"({first}-2.*)shadow", rf"\1{second}")
            elif what == "down":
                self.now = OUTAGE[1]
                self.tell("start", self.conf)
            elif what == "audit":
                self.tell(what, first)
                assert self.player.stdout
                self.audits.append(json.loads(self.player.stdout.readline()))
            else:
                self.tell(what, first, second)
        self.now = until

    def end(self) -> None:
        self.ask("signals")
        self.player.communicate()
        assert self.player.returncode == 0


if __name__ == "__main__":
    if len(sys.argv) < 2:
        sys.exit(__doc__)
    company = Company(Path(sys.argv[1]).resolve(), *sys.argv[2:])
    company.play(END)
    company.end()
