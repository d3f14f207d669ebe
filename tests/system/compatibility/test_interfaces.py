"""Commands, routes and their JSON are those of earlier releases. interfaces.py describes the recording."""

import json
import os
import pwd

import pytest
from harness.core import Env

from compatibility.interfaces import RECORDINGS, Interfaces, values

# Results that a later release has changed on purpose.
CHANGED = {
    # POST /v1/cases was "method not allowed", and now opens a case.
    **{(release, "api crm cases {}"): {"status": 422} for release in ("445de42b", "c5571813", "9ae739c9")},
    # Since 0.4.0 a note notifies the owner, so the newest delivery is another one.
    ("c5571813", "ctl case 6 --limit 1"): {".deliveries.delivery": 19, ".deliveries.message": "note", ".deliveries.rung": -7},
    # Closing case 5 now withdraws its appointment, which is one more delivery.
    ("9ae739c9", "ctl case 6 --limit 1"): {".deliveries.delivery": 45},
    # Its customer_messages has no company.name and no calling_code, which are warnings now.
    ("9ae739c9", "ctl reload --plan"): {".words": "str"},
    ("9ae739c9", "ctl reload --yes"): {".words": "str"},
    # The complaint's author was shown as the next holder of her ID.
    ("e0de7c00", "ctl why 10"): {".responses.fields.entered-by": "clerk:2:former"},
    ("e0de7c00", "ctl export --case 10"): {".cases.responses.fields.entered-by": "clerk:2:former"},
}
# Case 6 has had a contact, so its earlier attempt no longer counts towards "unreachable".
CHANGED |= {(release, "ctl case 6 --limit 1"): CHANGED.get((release, "ctl case 6 --limit 1"), {})
            | {".case.attempts_apart": 0, ".case.apart_until": None}
            for release in ("445de42b", "c5571813", "9ae739c9", "e0de7c00", "5af6ffc4")}
# Hotel Sol's recovered case keeps the 7,000 that a later partial loss has left.
CHANGED |= {("f61a283a", line): {f"{row}.kept.{key}": value for row in rows for key, value in (("value", 7000), ("high", pytest.approx(26435.12)))}
            for line, rows in (("ctl report", (".all", ".groups")), ("api reader report?by=territory&for=joe", (".body.all",)),
                               ("api reader report?period=all", (".body.groups",)))}


@pytest.mark.parametrize("release", RECORDINGS)
def test_recorded_requests_have_the_same_results(env: Env, release: str) -> None:
    interfaces, differences = Interfaces(env, release), []
    for line, status, recorded in (line.split("\t") for line in RECORDINGS[release].read_text().splitlines()):
        now, data = interfaces.send(line)
        found = dict(values(data)) | {"status": now}
        expected = json.loads(recorded) | {"status": int(status)} | CHANGED.get((release, line), {})
        if expected.get(".by") == "root":       # whoever ran the command
            expected[".by"] = pwd.getpwuid(os.getuid()).pw_name
        differences += [(line, path, value, found.get(path, "missing")) for path, value in expected.items()
                        if found.get(path, "missing") != value]
    assert not differences, "\n".join(map(str, differences))
