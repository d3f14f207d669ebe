"""Every row of the command table, through the real interfaces. tests/unit/test_command.c has the full matrix behind them."""

from __future__ import annotations

import json
import subprocess
from typing import Any

from harness.chats import secret_file
from harness.company import Company, complaint
from harness.core import ROOT, Env, eventually
from harness.forms import request
from intake.test_kafka_acts import tell

from web.test_api import System, token_of
from web.test_page import case_token, token

CLI, LOCAL, API, PAGE, REPLY, KAFKA = (1 << bit for bit in range(6))
# Case 1 is Ana's and case 2 is Dan's. Each token with the cases that it sees.
TOKENS = {"reader": ({"scope": "read"}, {1, 2}), "crm": ({"scope": "act"}, {1, 2}), "admin": ({"scope": "admin"}, {1, 2}),
          "ana": ({"scope": "act", "person": "ana"}, {1}), "joe": ({"scope": "admin", "person": "joe"}, set()),
          "territory": ({"scope": "admin", "territory": "ANA"}, {1})}


def commands() -> list[dict[str, Any]]:
    table = subprocess.run([ROOT / "build" / "docs-tables", "commands"], capture_output=True, text=True, check=True).stdout
    return [json.loads(line) for line in table.splitlines()]


def started(env: Env, **options: Any) -> Company:
    company = Company(env)
    company.main |= options | {"pilot": {}, "signals": {"tell": ["ines"]}, "reports.second_score": "90 days"}
    return company.start(complaint("Visible", "ana", company="Visible"), complaint("Secret", "dan", company="Secret"))


def actions_on(company: Company, number: int) -> list[dict]:
    return [event for event in company.ctl("case", number)["events"] if event["kind"] not in ("flagged", "due")]


def test_every_token_against_every_command(env: Env) -> None:
    company = started(env, api={"tokens": tuple({"name": name, "token": secret_file(env, name, token_of(name))} | limits
                                                for name, (limits, _) in TOKENS.items())})

    def status(name: str, path: str, body: Any = None) -> int:
        """The stale ETag keeps an action that is allowed from changing the case."""
        system = System(company.listen, token_of(name))
        answer = eventually(lambda: (said := system.ask(path, body, **{"If-Match": '"999"'})).status != 429 and said, "the rate limit")
        assert "Secret" not in json.dumps(answer.said) or 2 in TOKENS[name][1], (name, path)
        return answer.status

    def check_improvements(name: str, command: dict[str, Any]) -> None:
        """Improvement 1 is Ana's and 2 is Dan's. They belong to no territory."""
        limits, seen = TOKENS[name]
        is_add = command["name"] == "improvement add"
        body = {"title": "New", "owner": "ana", "due": "tomorrow", "cause": "billing"} if is_add else {} if command["is_post"] else None
        is_denied = "territory" in limits or (command["is_post"] and limits["scope"] == "read") or (is_add and "person" in limits)
        for number in (1, 2):
            expected = 403 if is_denied else 200 if number in seen or "{number}" not in command["route"] else 404
            before = company.ctl("improvement", "update", number, "--reopen")["version"]
            assert status(name, command["route"].format(number=number), body) == expected, (name, command, number)
            assert expected == 200 or company.ctl("improvement", number)["version"] == before

    for title, owner in ("Visible", "ana"), ("Secret", "dan"):
        company.ctl("improvement", "add", "--title", title, "--owner", owner, "--due", "tomorrow", "--cause", "billing")
    for command in commands():
        route = command["route"]
        assert status("stranger", (route or "cases").format(number=1)) == 401
        for name, (limits, seen) in TOKENS.items():
            for number in (1, 2):
                allowed = {412, 422} if command["is_action"] else {422}
                expected = {403} if limits["scope"] == "read" else allowed if number in seen else {404}
                action = {"act": command["name"], "by": limits.get("person", "ana")}
                assert status(name, f"cases/{number}/acts", action) in expected, (name, action, number)
                if route and route.startswith("cases/"):
                    assert status(name, route.format(number=number)) == (200 if number in seen else 404), (name, route, number)
            if route == "queue":
                for person in ("ana", "dan"):
                    expected = 200 if limits.get("person", person) == person else 403
                    assert status(name, f"queue?person={person}") == expected, (name, person)
            elif route == "accounts":
                assert status(name, route) == 200, name
            elif route == "account":
                for number, account in (1, "Visible"), (2, "Secret"):
                    assert status(name, f"account?name={account}") == (200 if number in seen else 404), (name, account)
            elif route and route.startswith("improvements"):
                check_improvements(name, command)
            elif route and "{number}" not in route:
                assert status(name, route) == (200 if len(seen) == 2 or route == "cases" else 403), (name, route)
            elif not route and command["name"] != "case":
                assert status(name, command["name"].replace(" ", "/")) == 404, (name, command)
    assert actions_on(company, 1) == actions_on(company, 2) == []


def test_every_person_against_every_command(env: Env) -> None:
    company = started(env)
    for command in commands():
        is_page = command["has_page"] and command["interfaces"] & PAGE
        for person, is_allowed in {"ana": False, "pam": False, "gone": False, "joe": command["is_filtered"], "rita": True, "otto": True}.items():
            if command["name"] == "chart" and person == "joe":
                continue        # needs a unit with responses; test_signals has it
            status, _, text = request(f"{company.url}/report/{token(person)}?page={command['name'].replace(' ', '+')}")
            assert status == (200 if is_page and is_allowed else 404) and "Secret" not in text, (person, command)
    for result in {command["name"] for command in commands()} | {"spoke", "voicemail", "mine", "declined"}:
        fields = [("result", result), ("note", "x"), ("to", "ana")]
        for person in ("ana", "joe", "gone"):
            status, _, text = request(f"{company.url}/c/{case_token(company, person, 2)}", fields)
            assert status != 303 and "Secret" not in text, (person, result)
    assert actions_on(company, 2) == []


def test_kafka_and_the_socket_against_every_command(env: Env) -> None:
    topic = env.topic(env.kafka(), suffix="acts")
    company = started(env, **{"kafka.acts": topic})
    records = [{"case": 1, "act": command["name"], "by": "administrator" if command["interfaces"] & KAFKA else "ana"} for command in commands()]
    tell(company.kafka, topic, *records)
    letters = eventually(lambda: len(rows := company.ctl("dead-letters", "--limit", 1000)) == len(records) and rows, "all are set aside")
    assert all(row["reason"].startswith(("act must be one of", "by is required: give the person")) for row in letters), letters
    assert actions_on(company, 1) == []
    names = {command["name"] for command in commands() if command["interfaces"] & CLI}
    for command in commands():
        answer = company.daemon.ask(*command["name"].split(), "--no-such-option")
        assert answer["exit"] == 64 and ("unknown option" in answer["reason"]) == (command["name"] in names), command


def test_a_report_that_is_not_configured_is_not_a_temporary_failure(env: Env) -> None:
    company = Company(env).start()
    for page in ("chart", "pilot", "baseline"):
        assert request(f"{company.url}/report/{token('rita')}?page={page}")[0] == 404, page
