"""reload --plan: every edit and its effect; warnings about unused tables; moving a territory."""

from __future__ import annotations

import shlex
import subprocess
from datetime import UTC, datetime, timedelta

from harness.core import CTL, DAEMON, PEOPLE, Env, answers, eventually, instant_text, person

MAIN, RULES, SOURCE, POLICY = "closedloopd.conf", "rules.d/50-everybody.conf", "sources.d/survey.conf", "policies.d/one-day.conf"


def ctl(env: Env, *arguments, code: int = 0) -> str:
    """The output, with each run of white space as one space."""
    done = subprocess.run([CTL, "-s", env.folder / "control.sock", *map(str, arguments)], capture_output=True, text=True, check=False)
    assert done.returncode == code, done
    return " ".join((done.stdout + done.stderr).split())


def territories(**owners: str) -> dict:
    return {"territories.csv": [{"territory": name.replace("_", "-*"), "owner": owner} for name, owner in owners.items()]}


def started(env: Env, base: dict, *given: tuple[int, str]):
    """A daemon that has read responses with these scores and territories, given two days ago."""
    kafka, receivers = env.kafka(), env.receivers()
    topic = env.topic(kafka)
    port = {"metrics.listen": env.config(kafka, topic)["metrics"]["listen"]}

    def configure(edits: dict) -> dict:
        return env.config(kafka, topic, receivers, base | edits | {MAIN: port | base.get(MAIN, {}) | edits.get(MAIN, {})})

    daemon = env.daemon(configure({})).start()
    submitted = instant_text(datetime.now(UTC) - timedelta(days=2))
    kafka.produce(topic, [made | {"answers": {"nps": nps, "reason": "Late"}, "customer": {"id": f"c-{i}"}, "submitted_at": submitted,
                                  "account": {"territory": territory}}
                          for i, (made, (nps, territory)) in enumerate(zip(answers(len(given)), given))])
    eventually(lambda: len(daemon.ctl("cases")) == sum(nps <= 6 for nps, _ in given) and daemon.is_settled(), "the cases are open")
    return daemon, configure


def test_the_plan_names_each_edit_and_its_effect(env: Env):
    def rule(**more) -> dict:
        return {RULES: {"rules": ({"name": "detractor", "when": "nps <= 6"} | more,)}}

    daemon, configure = started(env, rule() | {MAIN: {"operators": ["ines"]}}, (0, "UKI"), (3, "UKI"), (5, "EMEA-1"), (8, "UKI"))
    daemon.ctl("close", 1, "--outcome", "duplicate")
    assert ctl(env, "reload", "--plan").endswith("No changes: the files match the running configuration.")
    for edits, *expected in (
        (rule(when="nps <= 0"), '~ rule[detractor].when = "nps <= 6" -> "nps <= 0"', "flagged 3 1", "simulated alerts 3 1",
         "2 responses would NO LONGER be flagged", "Plan: 1 edit, not applied"),
        (rule(when="nps <= 8"), "1 response would newly be flagged"),
        (rule(then="note"), '.then = "call" -> "note"', "3 responses would NO LONGER"),
        (rule(severity="high"), '.severity = "normal" -> "high"', "3 responses would get a different severity"),
        ({SOURCE: {"source.fields.nps.at": "answers.score"}}, 'fields.nps.at = "answers.nps" -> "answers.score"', "unclassified 0 4"),
        ({SOURCE: {"source.fields.customer": "client"}}, '"customer.id" -> "client"', "no customer ID 0 3", "simulated alerts 3 0"),
        ({SOURCE: {"source.split": "items"}}, '+ source[survey].split = "items"', "decodes records with the running settings"),
        ({POLICY: {"policy.version": 2, "policy.window": "48h"}}, '~ policy[one-day].window = "24 hours" -> "48h"', "2 edits",
         "one-day: version 2 applies to new cases; open cases keep their version"),
        ({MAIN: {"retention.comments": "1d"}}, '+ retention.comments = "1d"', "permanently erases comments", "immediately in 1 case,"),
        ({MAIN: {"retention.people": "3d"}}, "permanently erases customer identities", "immediately in 0 cases"),
        ({MAIN: {"quiet.quarantine": "30d"}}, '+ quiet.quarantine = "30d"'),
        ({MAIN: {"operators": None}}, '- operators = "ines"'),
        ({MAIN: {"routes": ({"owner": "joe", "mode": "shadow"},)}}, "shadow or too old 0 3", "2 from ana to joe, 1 from ben to joe"),
        ({"people.csv": [PEOPLE[0] | {"manager": "ines", "hours": "Mo-Fr 9-17"}, *PEOPLE[1:], person("eva", "Eva", channels="hook-ana")]},
         '~ people[ana].manager = "joe" -> "ines"', '+ people[ana].hours = "Mo-Fr 9-17"', '+ people[eva] = { name = "Eva";'),
    ):
        configure(edits)
        plan = ctl(env, "reload", "--plan")
        assert all(words in plan for words in expected) and "No changes" not in plan, plan
    assert "eva" not in ctl(env, "people") and len(daemon.ctl("cases")) == 3, "a plan changes nothing"

    configure({MAIN: {"retention.people": "1d"}})
    assert daemon.ctl("reload", "--plan")["change"]["edits"] == [
        {"option": "retention.people", "path": "retention.people", "old": None, "new": '"1d"', "note": None}]
    assert "customer identities from before" in (said := ctl(env, "reload")) and "immediately in 1 case," in said, said
    eventually(lambda: [case["number"] for case in daemon.ctl("cases") if case["forgotten_at"]] == [1], "as announced")
    assert "No changes" in ctl(env, "reload", "--plan")
    assert daemon.stop() == 0


def test_a_territory_moves_with_its_open_cases_by_the_command_that_the_plan_prints(env: Env):
    daemon, configure = started(env, territories(North="ana", South="ana", DE_="ana"),
                                (1, "North"), (1, "South"), (1, "DE-BY"), (1, "DE-HH"), (1, "West"), (1, "north"))
    daemon.ctl("assign", 6, "--to", "ines")
    configure(territories(North="ben", South="ana", DE_="joe", West="ben"))
    plan = ctl(env, "reload", "--plan")
    for words in ("North: ana to ben; 1 open case stays with ana", "DE-*: ana to joe; 2 open cases stay with ana",
                  "West: joe to ben; 1 open case stays with joe", '~ territories[North].owner = "ana" -> "ben"'):
        assert words in plan, plan
    for detail in daemon.ctl("reload", "--yes")["change"]["details"]:
        assert detail["command"] in plan
        ctl(env, *shlex.split(detail["command"])[1:])
    assert [case["owner"] for case in reversed(daemon.ctl("cases"))] == ["ben", "ana", "joe", "joe", "ben", "ines"]
    assert "1 case reassigned to ben" in ctl(env, "assign", "--territory", "NORTH", "--to", "ben")
    assert "Nroth" in ctl(env, "assign", "--territory", "Nroth", "--to", "ben", code=65)
    ctl(env, "assign", "--from-owner", "ana", "--territory", "", "--to", "ben", code=64)
    assert "DE-* joe North ben South ana West ben" in ctl(env, "territories")
    assert "ana Ana Lima ana@example.com joe" in (people := ctl(env, "people")) and "desk joe, ben" in people


def test_tables_and_channels_that_nothing_uses_cause_warnings(env: Env):
    room = {"channels.d/room.conf": {"channel": {"name": "room", "type": "slack", "url": "https://chat.example.com/x", "shared": True}}}
    daemon = env.daemon(env.config("127.0.0.1:9", "nothing", None, room | {MAIN: {"routes": ({"owner": "ana"},)}})).start(is_ready=False)
    check = subprocess.run([DAEMON, "-t", "-c", daemon.config], capture_output=True, text=True, check=True).stderr
    eventually(lambda: (env.folder / "control.sock").exists(), "the daemon listens")
    for said in (check, ctl(env, "reload")):
        assert "territories.csv: warning: no route uses this table" in said and "groups.csv: warning" in said, said
        assert '{ when = "exists territory"; owner = "territory"; },' in said and 'channel "room" is not used' in said, said
    env.config("127.0.0.1:9", "nothing", None, room | territories(UKI="desk") | {MAIN: {"reports.wins": "room", "hours": "24/7"}})
    assert subprocess.run([DAEMON, "-t", "-c", daemon.config], capture_output=True, text=True, check=True).stderr == ""
    assert "No recent responses were compared" in ctl(env, "reload", "--plan")


def test_a_territory_moves_only_when_a_route_uses_the_table(env: Env):
    daemon, configure = started(env, {MAIN: {"routes": ({"owner": "joe"},)}} | territories(South="joe"), (1, "North"))
    configure(territories(North="ben", South="joe"))
    assert "joe to ben" not in ctl(env, "reload")
    configure(territories(North="ben", South="joe") | {MAIN: {"routes": ({"when": "exists territory", "owner": "territory"}, {"owner": "joe"})}})
    assert "North: joe to ben; 1 open case stays with joe" in ctl(env, "reload", "--plan")
    assert daemon.stop() == 0


def test_the_last_day_of_the_catch_all_is_announced_and_stops_nothing(env: Env):
    daemon, configure = started(env, {MAIN: {"operators": ["joe"]}}, (1, "Nowhere"))
    configure({"people.csv": [p | {"until": "2090-01-31"} if p["id"] == "joe" else p for p in PEOPLE]})
    said = ctl(env, "reload")
    assert 'in route 2: owner "joe" leaves after' in said, said
    assert daemon.stop() == 0

    for path in (env.folder / "closedloop.db.in-force/people.csv", daemon.config.parent / "people.csv"):
        path.write_text(path.read_text().replace("2090", "2020"))  # the day passes
    daemon.start()
    eventually(lambda: daemon.ctl("cases")[0]["owner"] == "ines", "his manager has the case")
    assert "catch_all_left" in [trouble["problem"] for trouble in daemon.ctl("status")["troubles"]]
    assert 'is not active today according to people.csv ("ines" gets its cases)' in ctl(env, "reload")
    assert daemon.stop() == 0
