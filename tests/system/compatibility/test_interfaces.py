"""Commands, routes and their JSON are those of the release whose manual must keep working. interfaces.py describes the recording."""

import json
import os
import pwd
import re

from harness.core import Env

from compatibility.interfaces import RECORDING, Interfaces, values

# Results that have changed on purpose, by request. Each needs an upgrade step in the changelog if the manual showed it.
CHANGED: dict[str, dict] = {
    "page ines digest": {"status": 410},        # this link has no ID, unlike those that 0.8.0 issued for digests
    "ctl scores --by territory": {".groups.name": "10000-19999", ".groups.scope": "&only=territory%3D10000-19999"},     # not the postcode
    "api reader report?by=territory&for=joe": {".body.groups.name": "10000-19999"},
    # The first cause is now the costliest, whose cost used to be hidden.
    "ctl report --period all --by account": {f".causes.{path}": 1 for path in (
        "cases", "claimed", "in_time.n", "in_time_own.n", "wait.n", "working_wait.n", "recovery.n", "resolution.n", "resolved_in_time.n", "not_asked.n")}
    # The total of a few replies is hidden, as with every other grouping.
    | {f".all.{figure}.{part}": False if part == "is_enough" else None for part in ("is_enough", "value", "low", "high", "text", "range")
       for figure in ("recovery_confirmed", "answered", "resolved_first_time", "said_no", "not_asked")},
    "ctl scores --by rep": {"status": 0},       # this grouping is new
    "ctl case 6 --limit 1": {".deliveries.delivery": 110},      # after the upgrade, a substitute is told of one more item
    "ctl case 15": {".deliveries.delivery": 122},
}


def is_intended_in_a_report(line: str, path: str, before: object, now: object) -> bool:
    """Sums have no interval any more, and a reader of all of a small group's cases gets figures that were hidden."""
    if re.search(r"\.(kept|at_risk|lost|cost|kept_confirmed)\.(low|high|range)$", path):
        return now is None
    was_hidden = (before is None and now != "missing") or (path.endswith(".is_enough") and now is True)
    return was_hidden and re.match(r"ctl report|api \w+ report", line) is not None


def test_recorded_requests_have_the_same_results(env: Env) -> None:
    interfaces, differences = Interfaces(env), []
    for line, status, recorded in (line.split("\t") for line in RECORDING.read_text().splitlines()):
        now, data = interfaces.send(line)
        found = dict(values(data)) | {"status": now}
        expected = json.loads(recorded) | {"status": int(status)} | CHANGED.get(line, {})
        if expected.get(".by") == "root":       # whoever ran the command
            expected[".by"] = pwd.getpwuid(os.getuid()).pw_name
        differences += [(line, path, value, found.get(path, "missing")) for path, value in expected.items()
                        if found.get(path, "missing") != value and not is_intended_in_a_report(line, path, value, found.get(path, "missing"))]
    assert not differences, "\n".join(map(str, differences))
