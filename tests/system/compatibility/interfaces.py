#!/usr/bin/env python3
"""interfaces - replays commands, API calls and page requests on the database of release 0.8.0.

Each line of its requests.tsv is a request, the release's exit code or HTTP status, and the JSON values that
differ from the last line that had them. To add requests, append them and record the results again:

  CLOSEDLOOPD=OLD/build/closedloopd tests/system/compatibility/interfaces.py"""

from __future__ import annotations

import json
import re
import shlex
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from contextlib import closing
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))
from harness.chats import secret_file
from harness.core import CTL, Env, instant_text, running_kafka
from harness.forms import request
from harness.patience import eventually
from web.test_api import System, token_of
from web.test_page import case_token, token

from compatibility.test_upgrade import reminders, restored
from compatibility.upgrade import FIXTURES

RELEASE = "6f6068fa"
RECORDING = FIXTURES / RELEASE / "requests.tsv"
TOKENS = {"admin": 'scope = "admin";', "crm": 'scope = "act";', "reader": 'scope = "read";',
          "ana": 'scope = "act"; person = "ana";', "north": 'scope = "act"; territory = "North";'}
FEATURES = """pilot = { }; reports = { second_score = "90 days"; }; signals = { tell = [ "ines" ]; };"""


class Interfaces:
    def __init__(self, env: Env):
        tokens = ", ".join(f'{{ name = "{name}"; token = {{ file = "{secret_file(env, name, token_of(name))["file"]}"; }}; {limits} }}'
                           for name, limits in TOKENS.items())
        self.site, before = restored(env, RELEASE, "sqlite", f"api = {{ tokens = ( {tokens} ); }}; {FEATURES}")
        self.until = before["at"] + 3600
        eventually(lambda: {5, 6} <= set(reminders(self.site)), "the reminders that are due have been sent")

    def ctl(self, *words: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run([CTL, "-s", self.site.daemon.socket, *words], cwd=self.site.folder, stdin=subprocess.DEVNULL,
                              capture_output=True, text=True, check=False)

    def page(self, person: str, place: str, form: str = "") -> tuple[int, Any, str]:
        """place: "c/5" or "report?page=pilot"."""
        route, number, query = re.fullmatch(r"(\w+)/?(\d*)(.*)", place).groups()
        link = case_token(self.site.daemon, person, int(number), self.until, 99) if number else token(person, until=self.until)
        fields = [tuple(pair.split("=")) for pair in form.split("&")] if form else None
        return request(f"http://{self.site.web}/{route}/{link}{query}", fields)

    def send(self, line: str) -> tuple[int, Any]:
        """A line is "ctl WORDS", "api TOKEN PATH [JSON]" or "page PERSON PLACE [FORM]"."""
        # Messages to customers wait for Kafka, which is not there, and daily lists for the morning.
        later = instant_text(datetime.fromtimestamp(self.until, UTC))
        eventually(lambda: all(row["state"] != "pending" or row["recipient"] == "customer" or (row["next_at"] or "") > later
                               for row in self.site.daemon.ask("deliveries")["data"]), "all is sent")
        kind, rest = line.split(" ", 1)
        if kind == "ctl":
            done = self.ctl("--json", *shlex.split(rest))
            return done.returncode, json.loads(done.stdout or "{}")
        who, place, *body = rest.split(" ", 2)
        if kind == "page":
            return self.page(who, place, *body)[0], {}
        answer = System(self.site.web, token_of(who)).ask(place, *body)
        time.sleep(0.04)        # the rate limit
        return answer.status, {"body": answer.said} | {name: answer.headers[name] for name in ("etag", "link") if name in answer.headers}


def values(value: Any, path: str = "") -> Iterator[tuple[str, Any]]:
    """Of a list, its first element; of a list of rows also its length. Times, paths and sentences count only by their type."""
    if isinstance(value, dict):
        for key, member in value.items():
            yield from values(member, f"{path}.{key}")
    elif isinstance(value, list):
        if path in ("", ".body", ".cases"):
            yield f"{path}#", len(value)
        if value:
            yield from values(value[0], path)
    elif path.endswith(("seconds", "_us", ".at", ".ending", ".figures.words", ".roi.words")) or (re.search(r" |\d:\d\d|^/", str(value)) and path != ".link"):
        yield path, type(value).__name__
    else:
        yield path, value


def record(env: Env) -> None:
    interfaces, lines, seen = Interfaces(env), [], {}
    for line in (line.split("\t")[0] for line in RECORDING.read_text().splitlines()):
        status, data = interfaces.send(line)
        new = {path: value for path, value in values(data) if seen.get(path, ...) != value or path.endswith("#")}
        if line.startswith(("ctl open ", "ctl review open ")):        # a new case's ID contains the time
            new.pop(".case.id", None)
        if line == "ctl report --period all --by account":       # the median may be that of a case which the replay has closed
            new.pop(".all.resolution.value", None)
        seen |= new
        lines.append(f"{line}\t{status}\t{json.dumps(new, ensure_ascii=False, separators=(',', ':'))}\n")
    RECORDING.write_text("".join(lines))


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as folder, closing(Env("interfaces", Path(folder), running_kafka)) as environment:
        record(environment)
