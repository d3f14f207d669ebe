#!/usr/bin/env python3
"""rehearsal.py - the example of docs/configuration/simulation.md: a made-up spring of the scenarios' company, by two policies.

tests/docs/write takes its text from here. Run by itself, it takes the picture anew."""

import json
import random
import shutil
import subprocess
import sys
import tempfile
from datetime import datetime, timedelta
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
COMMAND = "closedloopctl rehearse -c new --against old --from 2025-04-07 --file spring.json"


def changed(path: Path, old: str, new: str) -> None:
    text = path.read_text(encoding="utf-8")
    assert old in text, (path, old)
    path.write_text(text.replace(old, new), encoding="utf-8")


def company(folder: Path) -> None:
    old, new = folder / "old", folder / "new"
    shutil.copytree(ROOT / "tests/scenario/config/example", old, ignore=shutil.ignore_patterns("shop.conf", "stories.d"))
    for name in ("people.csv", "territories.csv"):
        changed(old / name, "2026-01-01", "")
    changed(old / "closedloopd.conf", "routes =", 'holidays = [ "holidays.ics" ]; absences = [ "absences.csv" ];\nroutes =')
    (old / "absences.csv").write_text("person,from,until\nana,2025-05-12,2025-05-23\n", encoding="utf-8")
    days = (f"BEGIN:VEVENT\nUID:{day}\nDTSTART;VALUE=DATE:{day}\nSUMMARY:{name}\nEND:VEVENT\n"
            for day, name in ((20250418, "Good Friday"), (20250501, "Labour Day")))
    (old / "holidays.ics").write_text(f"BEGIN:VCALENDAR\n{''.join(days)}END:VCALENDAR\n", encoding="utf-8")
    shutil.copytree(old, new)
    changed(new / "policies.d/one-day.conf", ' at = "any time";', "")
    changed(new / "policies.d/one-day.conf", 'after = "4 working hours"', 'after = "2 working hours"')
    luck = random.Random(1).random
    with open(folder / "spring.json", "w", encoding="utf-8") as file:
        for i in range(4000):
            day = 7 * int(8 * luck()) + int((7 if luck() < 0.2 else 5) * luck())
            at = datetime(2025, 4, 7) + timedelta(days=day, hours=5 + 8 * (luck() + luck()))
            print(json.dumps({"id": i, "submitted": f"{at:%FT%T}Z", "customer": f"c-{int(9000 * luck())}", "nps": 3 if luck() < 0.07 else 9,
                              "territory": ("BR-S", "BR-S", "UKI", "UKI", "DE-N", "DE-W", "PT")[int(7 * luck())]}), file=file)


def rehearsed(*more: str) -> str:
    with tempfile.TemporaryDirectory() as folder:
        company(Path(folder))
        return subprocess.run([ROOT / "build/closedloopctl", *COMMAND.split()[1:], *more], cwd=folder, stdout=subprocess.PIPE,
                              encoding="utf-8", check=True).stdout


if __name__ == "__main__":
    sys.dont_write_bytecode = True
    sys.path.insert(0, str(ROOT / "tests" / "system"))
    from harness.chats import browsed
    subprocess.run(["make", "-s", "QUICK=1", "-C", ROOT, "all"], check=True)
    with tempfile.NamedTemporaryFile("w", suffix=".html", encoding="utf-8") as page:
        print(rehearsed("--html"), file=page, flush=True)
        browsed({"pages": [], "pictures": [{"url": f"file://{page.name}", "width": 1100, "fullPage": True, "path": str(ROOT / "docs/images/rehearsal.png")}]})
