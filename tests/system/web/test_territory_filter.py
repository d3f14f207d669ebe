"""The territory filter of case lists selects by the row of territories.csv."""

from __future__ import annotations

import re
from urllib.parse import quote

from harness.chats import secret_file
from harness.company import Company, complaint, day
from harness.core import Env

from web.test_api import System, token_of


def numbers(company: Company, territory: str, *words: str) -> list[int]:
    return sorted(case["number"] for case in company.ctl("cases", "--territory", territory, *words))


def test_a_row_or_an_item_finds_the_cases_of_the_row(env: Env) -> None:
    company = Company(env)
    company.files["territories.csv"] = [{"territory": pattern, "owner": owner} for pattern, owner in
                                        (("LS, WF", "ana"), ("LS29", "ben"), ("M", "dan"), ("YO1 7HH, YO1 9QL", "eva"), ("HX", "finn"))]
    company.main["api"] = {"tokens": tuple({"name": name, "token": secret_file(env, name, token_of(name))} | limit for name, limit in
                                           {"crm": {}, "one": {"territory": "LS1 4AP"}, "row": {"territory": "LS, WF"}}.items())}
    postcodes = ("LS1 4AP", "WF2 6SE", "LS29 8HF", "M1 1AE", "LS2 7EW", "ZZ9 9ZZ", "YO1 7HH", "YO1 9QL")
    company.start(*(complaint(f"Customer{i}", postcode) for i, postcode in enumerate(postcodes, 1)))
    assert numbers(company, "LS, WF") == numbers(company, "ls, wf") == numbers(company, "LS") == numbers(company, "wf") == [1, 2, 5]
    assert numbers(company, "LS", "--open") == numbers(company, "LS", "--search", "customer") == numbers(company, "LS", "--sort", "value") == [1, 2, 5]
    assert [numbers(company, name) for name in ("LS29", "M", "HX", "LS1 4AP", "ZZ9 9ZZ", "YO1 7HH", "LS1")] == [[3], [4], [], [1], [6], [7], []]
    assert numbers(company, "LS", "--for", "dan") == []

    page = company.page("ines", "cases", f"territory={quote('LS, WF')}")
    assert sorted(page.customers()) == ["Customer1", "Customer2", "Customer5"]
    menu = page.body.split('id="filter-territory"')[1].split("</select>")[0]
    assert re.findall('value="([^"]+)"', menu) == ["LS, WF", "LS29", "M", "YO1 7HH, YO1 9QL"]

    crm, one, row = (System(company.listen, token_of(name)) for name in ("crm", "one", "row"))
    assert [[case["number"] for case in system.ask("cases?territory=LS").said] for system in (crm, one, row)] == [[5, 2, 1], [1], []]
    assert one.ask("cases?territory=M").status == one.ask("cases?territory=LS2+7EW").status == 403


def test_a_case_stays_in_the_row_that_matched_at_its_time(env: Env) -> None:
    company = Company(env)
    company.files["territories.csv"] = [{"territory": "LS, WF", "owner": "ana", "from": ""}, {"territory": "LS29", "owner": "ben", "from": day(-5)}]
    company.start(complaint("Old", "LS29 8HF", hours_ago=240), complaint("New", "LS29 8HF"), complaint("Other", "WF2 6SE"))
    assert [numbers(company, name) for name in ("LS, WF", "LS29", "LS29 8HF")] == [[1, 3], [2], [1, 2]]


def test_a_small_row_among_many_territories_is_found(env: Env) -> None:
    company = Company(env)
    company.files["sources.d/survey.conf"]["source.max_age"] = "1 hour"        # no alerts
    company.files["territories.csv"] = [{"territory": "100*", "owner": "ana"}, {"territory": "*", "owner": "ben"}]
    company.start(*(complaint(f"c{i}", str(10098 + i), hours_ago=5) for i in range(40)))
    assert numbers(company, "100*") == [1, 2] and numbers(company, "*") == list(range(3, 41))
