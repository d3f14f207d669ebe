"""make compare reports what differs in behaviour, and ignores only wording and the listed changes."""

import json
import shutil
import subprocess
import sys
from dataclasses import dataclass
from types import SimpleNamespace

import pytest
from harness.core import ROOT

sys.path.append(str(ROOT / "tests/compare"))
from differences import Comparer, masked
from intended import Change

INPUT = {"record": "input", "line": 4, "text": 'customer writes note="I was in hospital"'}
REMINDER = {"record": "message", "kind": "reminder", "case": 1, "to": "rui", "channel": "team", "is_system": False, "id": "01",
            "title": "Call Marta by Tue 10:00 (#1)", "body": "The customer is waiting.", "payload": "encoded"}
ROW = {"record": "row", "table": "cases", "columns": {"owner": "rui", "detail": '{"state": "open"}'}}


@dataclass(frozen=True)
class Build:
    image: bytes = b"Call Please phone The customer is waiting wrote"


def compared(folder, new, is_exact=False, changes=()):
    dumps = ([json.dumps(record, separators=(",", ":")) for record in (INPUT, *records)] for records in ([REMINDER, ROW], new))
    return Comparer(SimpleNamespace(folder=folder), (Build(),), is_exact, changes).compare(*dumps)


def test_wording_counts_only_in_an_exact_comparison(tmp_path):
    reworded = [REMINDER | {"title": "Please phone Marta (#1) by Tue 10:00", "payload": "other"}, ROW]
    assert not compared(tmp_path, reworded).first
    assert "title" in compared(tmp_path, reworded, is_exact=True).first[1]


@pytest.mark.parametrize(("new", "words"), [
    ([REMINDER | {"title": "Call Marta by Tue 11:00 (#1)"}, ROW], "11:00"),
    ([REMINDER | {"body": "The customer wrote: I was in hospital"}, ROW], "hospital"),
    ([REMINDER | {"to": "lea"}, ROW], '"lea"'),
    ([ROW], "reminder"),
    ([REMINDER, ROW, ROW], "cases"),
    ([REMINDER, ROW | {"columns": {"owner": "rui", "detail": '{"state": "closed"}'}}], "columns.detail.state"),
], ids=["time", "quotation", "recipient", "missing message", "further row", "stored JSON"])
def test_a_difference_is_reported_with_the_line_that_precedes_it(tmp_path, new, words):
    first = compared(tmp_path, new).first
    assert first[0] == f"after: {INPUT['text']}" and words in "\n".join(first[1:]), first


def test_an_intended_change_hides_no_later_difference_unless_it_diverges(tmp_path):
    new = [REMINDER | {"title": "Call Marta by Tue 11:00 (#1)"}, ROW | {"columns": ROW["columns"] | {"owner": "lea"}}]
    local, diverging = (Change("later", "", lambda d: d.path == "title", diverges) for diverges in (False, True))
    assert "columns.owner" in compared(tmp_path, new, changes=[local]).first[1]
    result = compared(tmp_path, new, changes=[diverging])
    assert (result.first, result.ended_by) == ([], "later")


def test_temporary_paths_and_both_versions_are_masked():
    old, new = b"/dev/shm/closedloop-scenario-a1B2c3/etc 0.7.0\n", b"/dev/shm/closedloop-scenario-Zz9y8X/etc 0.8.0\n"
    assert masked(old, ["0.7.0", "0.8.0"]) == masked(new, ["0.7.0", "0.8.0"]) == ["/dev/shm/TEMPORARY/etc VERSION"]


def test_without_the_git_history_it_is_skipped_and_says_so(tmp_path):
    for folder in "tests/compare", "tests/scenario/staff":
        shutil.copytree(ROOT / folder, tmp_path / folder)
    done = subprocess.run([tmp_path / "tests/compare/compare"], capture_output=True, text=True, check=True)
    assert "git history" in done.stdout and done.stdout.endswith("0 passed, 0 failed, 1 skipped\n")
