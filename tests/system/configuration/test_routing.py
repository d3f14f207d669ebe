"""Rules and routes with untidy records, and the manual's recipes."""

from __future__ import annotations

import json
import re
import shutil
import sqlite3
import textwrap
from contextlib import closing

import pytest
from files.test_init import init, responses, sample
from files.test_inputs import run
from harness.chats import page
from harness.core import CTL, DAEMON, PEOPLE, ROOT, Env, eventually, free_port, person, raw_line
from harness.forms import Page
from web.test_page import case_token

from configuration.test_plan import MAIN, POLICY, RULES, SOURCE, ctl

FIELDS = {name: name for name in ("id", "customer", "name", "phone", "email", "comment", "territory", "language", "country", "product",
                                  "tier", "account", "account_owner")} | {
    "nps": {"at": "nps", "placeholders": ["Not sure"]}, "value": {"at": "value", "type": "number"}, "tags": {"at": "tags", "type": "list"}}
BY_OWNER = ({"name": "account", "when": "exists account_owner", "owner": "field:account_owner", "inform": ["ines"]},
            {"name": "area", "when": "exists territory", "owner": "territory", "inform": ["ben"]}, {"owner": "joe"})


def files(*rules: str | dict, routes: tuple | None = BY_OWNER) -> dict:
    return {MAIN: {"routes": routes}, SOURCE: {"source.fields": FIELDS},
            RULES: {"rules": tuple({"name": f"rule-{i}"} | ({"when": rule} if isinstance(rule, str) else rule)
                                   for i, rule in enumerate(rules or ("nps <= 6",)))}}


def configure(env: Env, changes: dict) -> None:
    env.config("127.0.0.1:1", "responses", None, changes)


def check(env: Env) -> str:
    done = run(DAEMON, "-t", "-c", env.folder / "etc" / MAIN)
    return done.stdout + done.stderr


def map_test(env: Env, *records: dict) -> str:
    (env.folder / "records").write_text("\n".join(json.dumps({"id": "r", "customer": "c", "nps": 0} | record) for record in records))
    return ctl(env, "map", "test", "-c", env.folder / "etc", "survey", env.folder / "records")


def play(env: Env, *lines: str) -> None:
    story = env.folder / "etc" / "stories.d" / "test.scn"
    story.parent.mkdir(exist_ok=True)
    story.write_text("\n".join(("at Tue 2026-11-17 10:00 Europe/London", *lines)))
    said = ctl(env, "test", "-c", env.folder / "etc")
    assert "1 passed" in said and "test.scn:" not in said, said


def test_rules_decide_and_explain_untidy_records(env: Env):
    call, none = "becomes a case for joe", "no case"
    for rules, record, expected in (
        (["tier = 'gold' and nps <= 8"], {"tier": "Gold", "nps": 7}, call),
        (["tier in ['größe'] and tags in ['vip']"], {"tier": " GRÖSSE", "tags": ["a", "VIP"]}, call),
        (["nps <= 6 and tier != 'staff'"], {"tier": "Staff"}, none),
        (["customer = 'C' or id = 'R' or tier matches /^gold$/"], {"tier": "Gold"}, none),
        (["nps <= 6 and comment not contains 'test'"], {}, call),
        (["nps <= 6 and territory != 'Internal'"], {"territory": ""}, call),
        (["nps <= 6 and not (tags contains 'x' or comment matches /x/ or threatens_to_leave)"], {}, call),
        (["nps <= 6 and value > 5"], {}, "cannot be decided at value > 5"),
        (["nps <= 6", {"when": "country != 'DE'", "then": "note", "overrides": True}], {}, call),
        ([], {"customer": "", "name": "Marta", "phone": "020 7946 0958"}, "customer guest/r"),
        ([], {"customer": None, "email": "marta@example.com"}, "customer marta@example.com"),
        ([], {"customer": "", "name": "Marta", "phone": "n/a"}, "it has no customer"),
        ([], {"account_owner": "nora", "territory": "uki"}, "becomes a case for ana"),
        ([], {"nps": "not sure"}, "nps (a placeholder"),
    ):
        configure(env, files(*rules))
        assert expected in (said := map_test(env, record)), (rules, record, said)


def test_a_gap_never_suppresses_a_call(env: Env):
    routes = ({"when": "country != 'DE'", "owner": "ben", "mode": "shadow"}, {"when": "country != 'AT'", "owner": "ana"}, {"owner": "joe"})
    configure(env, files(routes=routes) | {SOURCE: {"source.fields": FIELDS, "source.ignore": "tier != 'live'"}})
    assert map_test(env, {}).endswith("becomes a case for ana")
    configure(env, files() | {SOURCE: {"source.fields": FIELDS | {"customer": None}}})
    assert "its source does not map one" in map_test(env, {"email": "marta@example.com"})


def test_the_next_route_supplies_only_the_owner_and_inform_gets_the_alert(env: Env):
    response = "answer r-1 customer=c nps=1 account_owner=nora territory=UKI"
    changes = files(routes=(BY_OWNER[0], BY_OWNER[1] | {"mode": "shadow"}, BY_OWNER[2]))
    configure(env, changes)
    play(env, response, "expect ana gets alert", "expect ines gets alert", "ana assigns to ben", "expect ben gets alert", "anything may happen")
    ladder = ({"after": "0 minutes", "tell": ["owner"], "message": "alert"},
              {"after": "window", "tell": ["manager", "inform"], "message": "window-missed", "repeat": "1 day"})
    configure(env, changes | {POLICY: {"policy.ladder": ladder}})
    play(env, response, "expect ana gets alert", "expect nothing else")


def test_routes_have_names_and_test_severity_and_source(env: Env):
    routes = ({"name": "urgent", "when": "severity = 'high' and source = 'survey'", "owner": "ben"}, {"owner": "joe"})
    changes = files("nps <= 6", {"when": "nps <= 2", "severity": "high"}, routes=routes)
    configure(env, changes)
    assert "routes 1 urgent no severity = 'high' (severity is normal) > 2 yes always" in map_test(env, {"nps": 5})
    assert "a case for ben (route 1, urgent)" in map_test(env, {}, {"nps": 5})
    configure(env, changes | {SOURCE: {"source.fields": FIELDS | {"source": "origin"}}})
    assert "a case for joe" in map_test(env, {"origin": "web"}), "a mapped field wins"
    configure(env, files(routes=({"name": "a", "when": "severity = 'urgent' or source = 'shop'", "owner": "ben"}, {"name": "a", "owner": "joe"})))
    said = check(env)
    assert all(words in said for words in ('unknown severity "urgent"', 'unknown source "shop"; use one of "survey"', "already defined")), said


def test_warnings_about_territories_and_groups(env: Env):
    rows = {"01000-19999": "ana", "10000-14999": "ben", "19000-29999": "joe", "60, 61": "ben", "3000-39999": "ben", "DE-NW": "desk"}
    configure(env, files() | {"territories.csv": [{"territory": name, "owner": owner} for name, owner in rows.items()],
                                   "groups.csv": [{"group": "desk", "member": who, "assign": "round-robin"} for who in ("ana", "ben")]})
    said = check(env)
    assert '"19000-29999" overlaps "01000-19999" on line 2; where both match, "joe"' in said, said
    assert '"3000-39999" is read as a name' in said and said.count("territories.csv:") == 2 and "has no manager" not in said, said


def territories(rows: dict) -> dict:
    return files() | {"territories.csv": [{"territory": name, "owner": owner} for name, owner in rows.items()]}


def owners(env: Env, *values: str) -> list[str]:
    return [re.findall(r"becomes a case for (\w+)", map_test(env, {"territory": value}))[0] for value in values]


def test_postcodes_reach_their_rep_as_customers_type_them(env: Env):
    rows = {"80-89": "ana", "86": "ben", "94": "ben", "10000-14999": "ana", "10001": "ben", "B6*": "ben", "B62*": "ana",
            "LS1-LS9": "ana", "LS*": "ben", "N1 *": "ben"}
    configure(env, territories(rows))
    assert owners(env, "86150", "D-94032", "10001-2345", "B6 2AB", "LS27 8AA", "N12AB", "80331", "99084") == ["ben"] * 6 + ["ana", "joe"]
    assert "territories.csv" not in check(env)


def test_what_only_looks_like_a_range_gets_a_warning(env: Env):
    for item in "BD1-BA15", "AB31-38", "40000 to 49999", "1 \u2013 15", "89-80", "DE 10000-19999", "80..89", "LS1 LS2", "80-89*", "W1A-W14":
        configure(env, territories({f"North, {item}": "ana"}))
        assert f'"{item}" is read as a name' in check(env), item
    names = "SW1A 1AA", "N1 2*", "K1A 0B1", "2A004", "0MI5g000000Xyz", "T-7", "DE 86", "EMEA-*", "01-12", "10000 \u2013 14999", "BD1-BD15"
    configure(env, territories(dict.fromkeys(names, "ana")))
    assert "territories.csv" not in check(env)


@pytest.mark.parametrize("level", [None, "0.5", "0.6", "0.7", "0.8"])
def test_the_option_compatibility_loads_and_does_nothing(env: Env, level: str | None):
    changes = territories({"01-12": "ana", "Washington, D.C.": "ben", "*": "ines"})
    configure(env, changes | {MAIN: changes[MAIN] | {"compatibility": level}})
    assert owners(env, "07-04", "01-12", "washington") == ["ana", "ana", "ben"]
    assert "compatibility" not in check(env) and "territories.csv" not in check(env)


def test_a_token_for_a_range_or_prefix_gets_a_warning(env: Env):
    changes = territories({"80-89": "ana", "EMEA-*": "ben", "UKI": "ana", "T-7": "ana"})
    for scope, is_warned in ("80-89", True), ("EMEA-*", True), ("uki", False), ("T-7", False):
        env.secret()
        api = {"tokens": ({"name": "crm", "token": {"file": str(env.folder / "hook.key")}, "territory": scope},)}
        configure(env, changes | {MAIN: changes[MAIN] | {"web": page(env), "api": api}})
        said = check(env)
        assert ("only cases whose territory is exactly this text" in said) == is_warned, said


def test_the_recipes_of_the_manual(env: Env):
    tables = {}
    recipes = (ROOT / "docs/configuration/routing.md").read_text().split("\n## ")[1:]
    assert len(recipes) >= 9
    for recipe in recipes:
        tables |= {name: textwrap.dedent(text) for name, text in re.findall(r"(?m)^`(\w+\.csv)`.*\n\n((?:    .*\n)+)", recipe)}
        people = PEOPLE + [person(who, who, channels="hook-ana", manager="joe") for who in ("fay", "pia", "rui")]
        configure(env, files(routes=None) | tables | {
            "people.csv": people, "sources.d/web.conf": {"source": {"name": "shop", "topic": "shop", "fields": FIELDS}}})
        with (env.folder / "etc" / MAIN).open("a") as main:
            main.write(re.search(r"(?s)```cfg\n(.*?)```", recipe)[1])
        lines, cases = ["anything may happen"], 0
        for i, (response, time, owner) in enumerate(re.findall(r"(?m)^\| `(.*?)`(?: on (.*?))? \| (\w+) \|", recipe)):
            cases += owner != "nobody"
            defaults = " ".join(f"{name}={value}" for name, value in (("nps", 1), ("source", "survey")) if f"{name}=" not in response)
            lines += [f"at {time}"] * bool(time)
            lines += [f"answer r-{i} customer=c-{i} {response} {defaults}", f"expect {cases} cases"]
            lines += [f"expect case {cases} owner is {owner}"] * (owner != "nobody")
        assert cases > 0, recipe
        play(env, *lines)


class Running:
    def __init__(self, env: Env, *rules: str):
        self.env, self.kafka, self.receivers, self.port = env, env.kafka(), env.receivers(), free_port()
        self.topic = env.topic(self.kafka)
        self.daemon = env.daemon(self.write(*rules)).start()

    def write(self, *rules: str, routes: tuple = BY_OWNER) -> dict:
        changes = files(*rules, routes=routes)
        return self.env.config(self.kafka, self.topic, self.receivers, changes | {MAIN: changes[MAIN] | {"metrics.listen": f"127.0.0.1:{self.port}"}})

    def send(self, record: dict) -> None:
        self.kafka.produce_raw(self.topic, [raw_line(json.dumps({"customer": record["id"], "nps": 0, "comment": "Late"} | record).encode())])


@pytest.mark.parametrize(("flags", "is_missing"), [(0, False), (3, True)])
def test_the_audit_judges_a_past_period_by_its_stored_flags(env: Env, flags: int, is_missing: bool):
    """The rule history can have periods without flags, in which "Gold" did not equal 'gold'."""
    site = Running(env, "tier = 'silver' and nps <= 8")
    site.send({"id": "gold", "tier": "Gold", "nps": 7})
    eventually(lambda: site.daemon.metric("closedloop_responses_total") == 1 and site.daemon.is_settled(), "the response is read")
    assert site.daemon.stop() == 0
    with closing(sqlite3.connect(site.daemon.store)) as store, store:
        store.execute("UPDATE rule_history SET settings = json_set(replace(settings, 'silver', 'gold'), '$.rules[0].flags', ?)", (flags,))
    site.write("tier = 'gold' and nps <= 8")
    site.daemon.start()
    assert ("MISSING" in run(CTL, "-s", env.folder / "control.sock", "audit").stdout) == is_missing
    site.daemon.ctl("replay", "--source", "survey", "--since", "1 day")
    eventually(lambda: len(site.daemon.ctl("cases")) == 1, "the customer gets a case")


def test_unknown_owners_are_reported_and_a_new_one_needs_confirmation(env: Env):
    site = Running(env)
    daemon = site.daemon
    site.send({"id": "moved", "account_owner": "nora@example.com", "territory": "UKI"})
    eventually(lambda: 'unknown owner in field account_owner of 1 response, most recently "nora@example.com"' in ctl(env, "status"), "it is reported")
    assert [case["owner"] for case in daemon.ctl("cases")] == ["ana"]
    site.send({"id": "moved-too", "account_owner": "Nora", "territory": "UKI"})
    eventually(lambda: 'most recently "Nora"' in ctl(env, "status"), "the unknown owner is reported")

    for routes in (({"when": "exists tier", "owner": "benn"}, *BY_OWNER), (*BY_OWNER[:2], {"when": "exists tier", "owner": "anna"}, BY_OWNER[2])):
        site.write(routes=routes)
        refusal = run(CTL, "-s", env.folder / "control.sock", "reload")
        assert refusal.returncode != 0 and re.search(r"(?s)closedloopd.conf:\d+: .*did you mean.*reload --yes", refusal.stderr), refusal
        daemon.ctl("reload", "--yes")
        daemon.ctl("reload")
    assert daemon.stop() == 0 and "nora" not in env.logs().lower()


def test_what_init_writes_heeds_the_wish_for_a_call(env: Env):
    assert init(env.folder / "etc", "--sample", sample(env, *responses(comment="Slow", contact_me="yes")), "--scale", "0-10",
                "--rep", "ana@example.com", "--yes").returncode == 0
    play(env, "answer r-1 customer=a nps=3 contact_me=no", "expect ana gets alert", 'expect it says "asked not to be contacted"',
         "answer r-2 customer=b contact_me=yes", "expect ana gets alert",
         'answer r-3 customer=c nps=9 contact_me=yes comment="We will cancel our contract"', "expect ana gets alert",
         "answer r-4 customer=d nps=9 contact_me=yes", "expect nothing else")


def test_the_history_does_not_say_that_the_informed_were_asked_to_call(env: Env):
    kafka, web, changes = env.kafka(), page(env), files()
    topic, web["url"] = env.topic(kafka), f"http://{web['listen']}"
    daemon = env.daemon(env.config(kafka, topic, env.receivers(), changes | {MAIN: changes[MAIN] | {"web": web}})).start()
    kafka.produce_raw(topic, [raw_line(b'{"id": "r", "customer": "c", "nps": 0, "territory": "UKI"}')])
    eventually(lambda: daemon.ctl("cases"), "the case is open")
    text = Page(f"{web['url']}/c/{case_token(daemon, 'ana', 1)}").text
    assert "You were asked to call" in text and "Ben Okoye was notified" in text and "Okoye was asked" not in text, text


def test_a_rule_without_a_policy_uses_the_default_and_routes_stay_in_the_main_file(env: Env):
    configure(env, files() | {"policies.d/default.conf": {"policy": {"window": "2 hours"}}})
    play(env, "answer r-1 customer=a nps=3", "expect joe gets alert", 'expect it says "12:00"')
    configure(env, files(routes=None) | {"rules.d/routes.conf": {"routes": BY_OWNER}})
    assert "routes must be in closedloopd.conf" in check(env) and "did you mean" not in check(env)


def test_the_escalation_trial_of_the_manual_works_with_the_sample(env: Env):
    etc = shutil.copytree(ROOT / "conf", env.folder / "etc")
    for name, text in re.findall(r"(?s)sudo tee /etc/closedloop/(\S+) <<'END'\n(.*?)END", (ROOT / "docs/start/getting-started.md").read_text()):
        (etc / name).write_text(text)
    said = check(env)
    assert (etc / "rules.d/trial.conf").exists() and "in rule" not in said and "in policy" not in said, said


def test_two_bounds_are_a_range_without_the_hyphen(env: Env):
    configure(env, territories({"10000 14999": "ana", "400 601": "ben"}))
    assert owners(env, "12345", "400 601", "500") == ["ana", "ben", "joe"]
    changes = files() | {"territories.csv": "ZIP From,ZIP To,Sales Rep\n10000,14999,ana\n600,629,ben\n"}
    changes[MAIN] |= {"columns": {"territories": {"territory": ["ZIP From", "ZIP To"], "owner": "Sales Rep"}}}
    configure(env, changes)
    assert owners(env, "12345", "60614", "15000") == ["ana", "ben", "joe"] and "territories.csv" not in check(env)
