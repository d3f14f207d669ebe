"""Commands, routes and their JSON are those of the release whose manual must keep working. interfaces.py describes the recording."""

import json
import os
import pwd

from harness.core import Env

from compatibility.interfaces import RECORDING, Interfaces, values

# Results that have changed on purpose, by request. Each needs an upgrade step in the changelog if the manual showed it.
CHANGED: dict[str, dict] = {
    "page ines digest": {"status": 410},        # this link has no ID, unlike those that 0.8.0 issued for digests
    "ctl scores --by territory": {".groups.name": "10000-19999", ".groups.scope": "&only=territory%3D10000-19999"},     # not the postcode
    "ctl case 6 --limit 1": {".deliveries.delivery": 110},      # after the upgrade, a substitute is told of one more item
    "ctl case 15": {".deliveries.delivery": 122},
}


def test_recorded_requests_have_the_same_results(env: Env) -> None:
    interfaces, differences = Interfaces(env), []
    for line, status, recorded in (line.split("\t") for line in RECORDING.read_text().splitlines()):
        now, data = interfaces.send(line)
        found = dict(values(data)) | {"status": now}
        expected = json.loads(recorded) | {"status": int(status)} | CHANGED.get(line, {})
        if expected.get(".by") == "root":       # whoever ran the command
            expected[".by"] = pwd.getpwuid(os.getuid()).pw_name
        differences += [(line, path, value, found.get(path, "missing")) for path, value in expected.items()
                        if found.get(path, "missing") != value]
    assert not differences, "\n".join(map(str, differences))
