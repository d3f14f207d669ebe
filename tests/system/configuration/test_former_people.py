"""People whose rows were removed stay in memory until closedloopd --prune-people forgets them."""

from __future__ import annotations

import json

import pytest
from files.test_inputs import run
from harness.core import DAEMON, PEOPLE, Env, eventually, person

from configuration.test_load_memory import MAIN, Site, routes

LIMITED = ("prlimit", f"--data={96 << 20}", f"--stack={1 << 20}")


def imported(prefix: str, count: int, **more: str) -> list[dict]:
    return [person(f"{prefix}{i}", f"Person {prefix}{i}", **{"manager": "joe", "channels": "hook-joe"} | more) for i in range(count)]


def prune(site: Site):
    return run(DAEMON, "-c", site.daemon.config, "--prune-people")


def reload(site: Site, files: dict) -> None:
    site.write(files)
    done = site.ctl("reload", "--yes")
    assert done.returncode == 0, done.stderr[-500:]


def test_a_refusal_names_the_former_people_and_its_remedy_works(env: Env) -> None:
    def with_routes(count: int) -> dict:
        return routes([f"territory = 'Firm {i}'" for i in range(count)])

    unlimited = Site(env, ()).start()
    reload(unlimited, {"people.csv": PEOPLE + imported("p", 10_000)})
    reload(unlimited, {})
    assert unlimited.daemon.stop() == 0

    site = Site(env, LIMITED).start()
    for count, blamed in (4_000, "people.csv: the record of 10000 former people"), (16_000, f"{MAIN}: the configuration is too large"):
        site.write(with_routes(count))
        refused = site.ctl("reload", "--yes")
        assert refused.returncode == 78 and refused.stderr.startswith(blamed) and "remove rows" not in refused.stderr, refused
        assert "10000 former people" in refused.stderr and "closedloopd --prune-people" in refused.stderr, refused

    site.write({})
    assert site.daemon.stop() == 0
    assert "former people removed: 10000; kept: 0" in prune(site).stdout
    reload(site.start(), with_routes(4_000))


@pytest.mark.parametrize("database", ["sqlite", "postgresql"])
def test_only_people_without_a_history_are_pruned(env: Env, monkeypatch: pytest.MonkeyPatch, database: str) -> None:
    def record() -> dict[str, str]:
        path, = env.folder.glob("*.in-force/known-people.json")
        return {entry["id"]: entry["key"] for entry in json.loads(path.read_text())}

    monkeypatch.setenv("STORE", database)
    site = Site(env, ())
    site.write({"people.csv": PEOPLE + imported("boss", 1) + imported("rep", 1, manager="boss0") + imported("idle", 2)
                + imported("operator", 1)})
    site.start()
    opened = site.ctl("open", "--by", "ana", "--owner", "rep0", "--name", "Marta", "--email", "m@example.org", "--comment", "Late")
    assert opened.returncode == 0, opened
    named = {MAIN: {"operators": ["operator0"]}}
    reload(site, named | {"territories.csv": [{"territory": "UKI", "owner": "idle0", "from": "", "until": ""}]})
    assert prune(site).returncode == 75, "the daemon is running"
    assert site.daemon.stop() == 0

    refused = prune(site)
    assert refused.returncode == 78 and "idle0" in refused.stderr and "idle1" in record(), refused
    site.write(named)
    assert "former people removed: 2; kept: 3" in prune(site).stdout

    site.start()
    assert set(record()) == {p["id"] for p in PEOPLE} | {"rep0", "boss0", "operator0"}
    reload(site, {"people.csv": [*PEOPLE, person("rep0", "Somebody Else", email="else@example.com", channels="hook-joe")]})
    eventually(lambda: record()["rep0"] != "rep0", "a newcomer does not get the key in the former person's links")
