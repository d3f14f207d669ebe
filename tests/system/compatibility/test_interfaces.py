"""Commands, routes and their JSON are those of the previous release. interfaces.py describes the recording."""

import json

from harness.core import Env

from compatibility.interfaces import RECORDING, Interfaces, values


def test_recorded_requests_have_the_same_results(env: Env) -> None:
    interfaces, differences = Interfaces(env), []
    for line, status, recorded in (line.split("\t") for line in RECORDING.read_text().splitlines()):
        now, data = interfaces.send(line)
        found = dict(values(data)) | {"status": now}
        expected = json.loads(recorded) | {"status": int(status)}
        differences += [(line, path, value, found.get(path, "missing")) for path, value in expected.items()
                        if found.get(path, "missing") != value]
    assert not differences, "\n".join(map(str, differences))
