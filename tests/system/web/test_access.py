"""One access rule and one case list: every route gives a principal the same cases."""

from __future__ import annotations

import random
import sqlite3
from contextlib import closing
from dataclasses import dataclass
from urllib.parse import urlencode

import pytest
from harness.chats import secret_file
from harness.company import MANAGERS, UNITS, Company, complaint, day
from harness.core import Env, eventually
from harness.forms import Page, spreadsheet

from web.test_api import System, token_of
from web.test_page import case_token

SEED = 20261228
TOKENS = {"crm": {}, "ana": {"person": "ana"}, "ben": {"person": "ben"}, "joe": {"person": "joe"}, "otto": {"person": "otto"},
          "south": {"territory": "dan"}, "pilot": {"territory": "CONTROL"}, "ben-at-desk": {"person": "ben", "territory": "DESK"}}
OWNERS = {"ANA": "ana", "BEN": "ben", "DAN": "dan", "DESK": "desk", "QUIET": "ana", "CONTROL": "ana", "ELSEWHERE": "cara"}
SILENT = ("QUIET", "CONTROL")


def company_with_tokens(env: Env, database: str = "") -> tuple[Company, dict[str, System]]:
    """The group desk is Joe and Ben, under Ines. Territory QUIET has shadow cases and CONTROL has control cases."""
    company = Company(env)
    if database == "postgresql":
        company.main |= {"store.sqlite": None, "store.postgresql": env.postgres().conninfo(), "store.folder": str(env.folder),
                         "kafka.group": company.topic}
    company.main["routes"] = ({"when": "territory = 'CONTROL'", "owner": "ana", "mode": "control"}, *company.main["routes"])
    company.main["api.tokens"] = tuple({"name": name, "scope": "act", "token": secret_file(env, f"{name}.token", token_of(name))} | limits
                                       for name, limits in TOKENS.items())
    return company, {name: System(company.listen, token_of(name)) for name in TOKENS}


def api_numbers(api: System, query: str) -> list[int]:
    """Of all pages."""
    numbers = []
    while query is not None:
        answer = api.ask(f"cases?{query}")
        assert answer.status == 200, (query, answer)
        numbers += [case["number"] for case in answer.said]
        query = answer.headers["link"][2:].partition(">")[0] if "link" in answer.headers else None
    return numbers


def command_numbers(company: Company, *options: str) -> list[int]:
    answer = company.daemon.ask("cases", *options)
    assert answer["exit"] == 0, (options, answer)
    return [case["number"] for case in answer["data"]]


def exported_numbers(text: str) -> list[int]:
    return [int(row["Case"]) for row in spreadsheet(text)]


def test_an_old_case_is_listed_however_many_are_newer(env: Env) -> None:
    company, api = company_with_tokens(env)
    company.main |= {"store.sqlite": str(env.folder / "many.db"), "store.postgresql": None, "store.folder": None}
    company.start(complaint("Old", "ben", hours_ago=30), complaint("New", "quiet")).daemon.stop()
    with closing(sqlite3.connect(env.folder / "many.db")) as store, store:
        own = {"number": "n", "id": "CAST(printf('%016d', n) AS BLOB)", "customer": "NULL", "due_at": "NULL"}
        values = ", ".join(own.get(row[1], row[1]) for row in store.execute("PRAGMA table_info(cases)"))
        store.execute("WITH RECURSIVE copy (n) AS (SELECT 3 UNION ALL SELECT n + 1 FROM copy WHERE n < 110000) "
                      f"INSERT INTO cases SELECT {values} FROM copy CROSS JOIN cases WHERE number = 2")
    company.daemon.start()
    for options in (["--owner=ben"], ["--territory=BEN"], ["--overdue"], ["--open", "--owner=ben"], ["--for=ben"], ["--search=old"]):
        assert command_numbers(company, *options) == [1], options
    assert api_numbers(api["ben"], "") == api_numbers(api["crm"], "territory=BEN") == [1]
    assert command_numbers(company, "--limit=3", "--before=5000") == [4999, 4998, 4997]
    assert command_numbers(company, "--skip=109998") == [2, 1]
    assert company.page("ines", "cases").customers() == ["Old"]


def test_no_parameter_shows_the_deliveries_of_another_case(env: Env) -> None:
    company, api = company_with_tokens(env)
    company.main["quiet.together"] = "2 seconds"
    company.start(complaint("Mine", "dan"), *(complaint(f"Other {i}", "ben") for i in range(4)))
    grouped = eventually(lambda: [row for row in company.ctl("deliveries") if row["list"] > 0 and row["case"] > 1], "alerts are grouped")[0]
    for query in (f"list={grouped['list']}", f"case={grouped['case']}", f"case={grouped['case']}&case={grouped['case']}"):
        assert {row["case"] for row in api["south"].ask(f"cases/1/deliveries?{query}").said} <= {1}, query
        assert api["south"].ask(f"deliveries?{query}").status in (403, 404), query
    own = api["ben"].ask(f"cases/{grouped['case']}/deliveries?list={grouped['list']}").said
    assert [row["delivery"] for row in own] == [grouped["delivery"]]


def test_people_and_their_tokens_cannot_reach_control_and_shadow_cases(env: Env) -> None:
    company, api = company_with_tokens(env)
    company.start(complaint("Live", "ana"), complaint("Shared", "desk"), complaint("Control", "control"), complaint("Shadow", "quiet"))
    assert api_numbers(api["ana"], "") == [1] and api_numbers(api["ben"], "") == [2]
    for number in (3, 4):
        before = company.ctl("case", number)
        assert api["ana"].ask(f"cases/{number}").status == api["ana"].ask(f"cases/{number}/deliveries").status == 404
        for action in ({"act": "contact"}, {"act": "close", "outcome": "declined"}):
            assert api["ana"].ask(f"cases/{number}/acts", action).status == 404
        for who in ("ana", "joe", "otto"):
            link = f"{company.url}/c/{case_token(company, who, number, sequence=1)}"
            assert Page(link).status == Page(link, [("result", "spoke")]).status == 404
        assert company.ctl("case", number) == before
    assert api["crm"].ask("cases/3/acts", {"act": "contact", "by": "ana"}).status == 200
    assert api["ana"].ask("cases/1/acts", {"act": "contact", "by": "Ana Lima"}).said["by"] == "ana"


def test_a_filter_means_the_same_with_any_order_and_route(env: Env) -> None:
    company, api = company_with_tokens(env)
    company.start(complaint("Marta Late", "ana", id="Marta.Reis@example.com"), complaint("Tom Late", "dan", id="c2"))
    filters = {("customer", "marta.reis@EXAMPLE.com"): [1], ("customer", "c2 "): [2], ("customer", "C2"): [], ("territory", "dan"): [2],
               ("owner", "Ana Lima"): [1], ("owner", " ANA"): [1], ("unit", "south"): [2]}
    for (name, value), found in filters.items():
        for more in ({}, {"sort": "newest"}, {"search": "late"}):
            options = [f"--{key}={each}" for key, each in ({name: value} | more).items()]
            assert command_numbers(company, *options) == exported_numbers(company.output("cases", "--csv", *options)) == found, options
            assert api_numbers(api["crm"], urlencode({name: value} | more)) == found, options
        if name != "customer":
            assert exported_numbers(company.page("ines", "cases", urlencode({name: value, "sort": "newest", "export": ""})).body) == found
    for more in ([], ["--sort=newest"], ["--search=late"], ["--csv"]):
        answer = company.daemon.ask("cases", "--owner=anna", *more)
        assert answer["exit"] == 0 and "anna" in answer["warning"] and not (answer["data"] and answer["data"]["rows"])
    assert company.daemon.ask("cases", "--territory=")["exit"] == 64 and api["crm"].ask("cases?territory=").status == 422
    assert exported_numbers(company.page("ines", "cases", "territory=&sort=newest&export=").body) == [2, 1]      # a form's empty field
    assert api_numbers(api["ana"], "owner=Ana+Lima") == [1]
    assert api_numbers(api["south"], "territory=Dan") == api_numbers(api["south"], "territory=DAN") == [2]


@pytest.mark.parametrize("database", ["sqlite", "postgresql"])
def test_long_and_awkward_territories_are_stored_and_told_apart(env: Env, database: str) -> None:
    company, _ = company_with_tokens(env, database)
    noise = random.Random(SEED).randbytes(4000).hex().upper()
    territories = (noise, noise[:600] + "A", noise[:600] + "B", "?1 {CASES} %S'); --")
    company.start(*(complaint(f"Client {i}", territory) for i, territory in enumerate(territories)))
    assert [command_numbers(company, f"--territory={territory}") for territory in territories[1:]] == [[2], [3], [4]]


@dataclass
class Model:
    """A case, and the documented rules applied to it."""
    number: int
    territory: str
    word: str
    age_hours: float
    state: str

    def is_owned_by(self, person: str) -> bool:
        owner = OWNERS[self.territory]
        return self.territory not in SILENT and (owner == person or (owner == "desk" and person in ("joe", "ben")))

    def level(self, person: str) -> str:
        owner = OWNERS[self.territory]
        if self.territory in SILENT:
            return ""
        if self.is_owned_by(person) or person in ("ines", MANAGERS.get(UNITS.get(owner))):
            return "full"
        return "summary" if person == "otto" else ""

    def is_seen_by_token(self, limits: dict[str, str]) -> bool:
        return limits.get("territory", self.territory).upper() == self.territory and ("person" not in limits or self.is_owned_by(limits["person"]))

    def is_waiting(self) -> bool:
        return self.state == "open" and self.territory not in SILENT

    def matches(self, query: dict[str, str], level: str) -> bool:
        states = {"open": self.state != "closed", "waiting": self.is_waiting(), "overdue": self.is_waiting() and self.age_hours > 24,
                  "contacted": self.state == "contacted", "closed": self.state == "closed"}
        facts = {"owner": OWNERS[self.territory], "territory": self.territory, "unit": (UNITS | {"desk": "North"}).get(OWNERS[self.territory], "-")}
        return (states.get(query.get("state"), True) and all(query.get(name, value) == value for name, value in facts.items()) and
                ("from" not in query or self.age_hours < 24 * 10) and
                (query.get("search", "client") == "client" or (query["search"] == self.word and level == "full")))


def expected(cases: list[Model], query: dict[str, str], levels: list[str]) -> list[int]:
    found = [case for case, level in zip(cases, levels, strict=True) if level and case.matches(query, level)]
    if query["sort"] == "urgent":
        found.sort(key=lambda case: (2, -case.number) if case.state == "closed" else (not case.is_waiting(), -case.age_hours))
    return [case.number for case in (found if query["sort"] == "urgent" else reversed(found))]


def random_query(rng: random.Random) -> dict[str, str]:
    choices = {"state": ("open", "waiting", "overdue", "contacted", "closed"), "owner": ("ana", "ben", "desk"), "territory": tuple(OWNERS),
               "unit": ("South", "-"), "search": ("client", "noisy"), "from": (day(-10),)}
    return {name: rng.choice(choices[name]) for name in rng.sample(sorted(choices), rng.randrange(3))} | {"sort": rng.choice(("newest", "urgent"))}


def check_person(company: Company, cases: list[Model], person: str, queries: list[dict[str, str]]) -> None:
    levels = [case.level(person) for case in cases]
    for query in queries:
        numbers, options = expected(cases, query, levels), [f"--for={person}", *(f"--{name}={value}" for name, value in query.items())]
        page = company.page(person, "cases", urlencode(query))
        assert page.customers() == [f"Client {number}" for number in numbers] and page.total == len(numbers), options
        assert exported_numbers(company.page(person, "cases", urlencode(query) + "&export").body) == numbers, options
        assert command_numbers(company, *options) == numbers, options
    page = company.page(person, "cases")
    rows = {int(row["Case"]): row for row in spreadsheet(company.page(person, "cases", "export").body)}
    for link in (link for link in page.links if link.text.startswith("Client ")):
        number = int(link.text.split()[1])
        word, opened = cases[number - 1].word, page.open(link)
        assert link.text in opened.text and (word in opened.text) == (word == rows[number]["Comment"]) == (levels[number - 1] == "full")


def check_token(api: System, cases: list[Model], limits: dict[str, str], queries: list[dict[str, str]]) -> None:
    levels = ["full" if case.is_seen_by_token(limits) else "" for case in cases]
    for query in queries:
        numbers = expected(cases, query, levels)
        if numbers or api.ask(f"cases?{urlencode(query)}").status != 403:
            assert api_numbers(api, urlencode(query | {"limit": "9"})) == numbers, (limits, query)
    for case, level in zip(cases, levels, strict=True):
        route, action = (("", None), ("/deliveries", None), ("/acts", {"act": "note", "note": "x", "by": limits.get("person", "joe")}))[case.number % 3]
        assert (api.ask(f"cases/{case.number}{route}", action).status == 404) == (not level), (limits, case)


@pytest.mark.parametrize("database", ["sqlite", "postgresql"])
def test_lists_search_export_and_single_cases_agree_for_every_principal(env: Env, database: str) -> None:
    rng = random.Random(SEED)
    company, api = company_with_tokens(env, database)
    cases = [Model(number, rng.choice(tuple(OWNERS)), rng.choice(("noisy", "smelly")), rng.choice((1, 30, 500)) + number / 10,
                   rng.choice(("open", "open", "contacted", "closed"))) for number in range(1, 43)]
    company.start(*(complaint(f"Client {case.number}", case.territory, case.word, case.age_hours) for case in cases))
    for case in cases:
        if case.state != "open":
            action = ("contact", "--by=ines") if case.state == "contacted" else ("close", "--outcome=declined")
            assert company.daemon.ask(action[0], case.number, action[1])["exit"] == 0
    queries = [{"sort": "urgent"}, *(random_query(rng) for _ in range(60))]
    for query in queries:
        options = [f"--{name}={value}" for name, value in query.items()]
        assert command_numbers(company, *options) == expected(cases, query, ["full"] * len(cases)), options
    for person in ("ana", "ben", "joe", "mia", "ines", "otto", "rita", "pam", "cara"):
        check_person(company, cases, person, [queries[0], *rng.sample(queries, 6)])
    for name, limits in TOKENS.items():
        check_token(api[name], cases, limits, [queries[0], *rng.sample(queries, 8)])
