"""Accounts by page, command and API: each reader's view is made of the cases that they may open, and of nothing else."""

from __future__ import annotations

import re
from urllib.parse import quote

import pytest
from harness.chats import secret_file
from harness.company import Company, complaint, day
from harness.core import CtlError, Env

from web.test_api import System, token_of

SOL = "Résidence Sol / <Nord> & Co?"


def company_with_accounts(env: Env) -> Company:
    """Joe manages Ana and Ben; Mia manages Dan. Otto, the operator, sees cases without their comments and values."""
    company = Company(env)
    company.files["sources.d/survey.conf"]["source.fields"]["value"] = {"at": "customer.value", "type": "number", "unit": "EUR"}
    company.main["api"] = {"tokens": tuple({"name": name, "token": secret_file(env, name, token_of(name))} | limit
                                           for name, limit in {"crm": {}, "south": {"territory": "DAN"}}.items())}
    company.start(complaint("Maria", "ana", "The boiler is cold.", 50, company=SOL, value=200),
                  complaint("Pablo", "ana", "We will cancel.", 3, company=f"  {SOL.upper().replace(' ', '  ')}", value=240),
                  complaint("Quinn", "dan", "Secret words.", 2, company=SOL, value=777),
                  complaint("Hugo", "ben", company="مستشفى الميناء", value=96), complaint("Kim", "ana", company="Kept Ltd", value=5000),
                  complaint("Sam", "dan", company="Secret Ltd", value=900), complaint("Nia", "ana", company="n/a", value=300),
                  complaint("Shadow", "quiet", company="Shadow Ltd", value=1), complaint("Val", "ben", company="No Value"))
    for number in (2, 5):
        company.ctl("contact", number, "--by", "ana")
        company.ctl("commit", number, "--by", "ana", "--what", f"Refund {number}", "--due", f"{day(2)} 12:00")
    company.ctl("close", 5, "--by", "ana", "--outcome", "recovered")
    return company


def rows(accounts: list[dict]) -> list[tuple]:
    return [(row["account"], row["value"], row["open"]) for row in accounts]


def test_each_reader_sees_accounts_through_their_own_cases(env: Env) -> None:
    company = company_with_accounts(env)
    everything = company.ctl("accounts")
    assert rows(everything) == [("Secret Ltd", 900, 1), (SOL, 777, 3), ("مستشفى الميناء", 96, 1), ("No Value", None, 1), ("Kept Ltd", 5000, 0)]
    assert rows(company.ctl("accounts", "--for", "ana")) == [(SOL, 240, 2), ("Kept Ltd", 5000, 0)]
    assert {row["value"] for row in company.ctl("accounts", "--for", "otto")} == {None} and company.ctl("accounts", "--for", "rita") == []
    assert company.ctl("accounts", "--skip", 1, "--limit", 2) == everything[1:3] and "777" in company.output("accounts")

    sol = company.ctl("account", SOL.lower())
    assert [case["number"] for case in sol["cases"]] == [3, 2, 1] and (sol["overdue"], sol["person_count"]) == (1, 3)
    assert [item["what"] for item in sol["commitments"]] == ["Refund 2"] and "Refund 5" in company.output("account", "kept ltd")
    assert [item["what"] for item in company.ctl("account", SOL, "--for", "otto")["commitments"]] == [None]
    for words in (("Secret Ltd", "--for", "joe"), ("Nobody Ltd",), ("n/a",), ("Shadow Ltd",)):
        with pytest.raises(CtlError, match="no case belongs"):
            company.ctl("account", *words)
    crm, south = (System(company.listen, token_of(name)) for name in ("crm", "south"))
    assert crm.ask("accounts").said == everything and crm.ask(f"account?name={quote(SOL)}").said == sol
    assert [row["open"] for row in south.ask("accounts").said] == [1, 1] and south.ask("account?name=Kept+Ltd").status == 404

    case = company.page("ana").follow("Maria")
    assert "We will cancel." in case.text and "1 other open case" in case.text and "Quinn" not in case.text
    account = case.open(next(link for link in case.links if "/account/" in link.attributes["href"]))
    assert account.text == company.page("ana").follow("Accounts").follow(SOL).text == company.page("ana", "account", f"name={quote(SOL)}").text
    assert all(text in account.text for text in ("€240", "Refund 2", "Maria")) and not any(text in account.text for text in ("777", "Quinn"))
    assert re.search(f"{re.escape(SOL)} At risk.*Kept Ltd Kept", company.page("ana", "accounts").text)
    partial = company.page("otto", "account", f"name={quote(SOL)}").text + company.page("otto", "accounts").text
    assert "Quinn" in partial and not any(text in partial for text in ("EUR", "Secret words", "Refund"))
    assert [company.page("joe", *asked).status for asked in (("account", "name=Secret+Ltd"), ("account", "key=0"), ("account", ""),
                                                             ("accounts", "page=x"), ("accounts", "page=9"), ("feedback", "account=x"))] == [404, 404, 404, 400, 200, 400]
    assert "Quinn" in company.page("ines", "report", "by=account").follow(SOL).text

    def numbers(*words: str) -> list[int]:
        return [case["number"] for case in company.ctl("cases", *words)]

    assert numbers("--sort", "value") == [5, 6, 3, 7, 2, 1, 4, 8, 9] and numbers("--sort", "value", "--search", "ltd") == [5, 6, 8]
    assert numbers("--sort", "value", "--for", "otto") == [1, 2, 3, 4, 5, 6, 7, 9], "the order does not tell hidden values"
    assert numbers("--account", SOL) == [3, 2, 1] and numbers("--account", "n/a") == []
    assert company.page("joe", "cases", "state=open&sort=value").customers() == ["Nia", "Pablo", "Maria", "Hugo", "Val"]

    company.ctl("forget", "--customer", "Quinn")
    assert rows([company.ctl("account", SOL)]) == [(SOL, 777, 2)], "the erased case still gives the value"
    for number, outcome in ((1, "recovered"), (2, "lost")):
        company.ctl("contact", number, "--by", "ana")
        company.ctl("close", number, "--by", "ana", "--outcome", outcome)
    assert company.ctl("account", SOL)["status"] == "lost"
    company.ctl("forget", "--customer", "Pablo")
    assert company.ctl("account", SOL)["status"] == "lost", "erasure turns no loss into an account kept"


def test_the_latest_complaint_is_the_newest_response(env: Env) -> None:
    company = Company(env)
    newest = complaint("Maria", "ana", "Still cold.", 1, company="Sol")
    company.start(complaint("Maria", "ana", "Cold.", 9, company="Sol"), complaint("Pablo", "ana", "Leaks.", 5, company="Sol"), newest)
    assert company.ctl("accounts")[0]["latest_at"][:19] == newest["submitted_at"][:19]
    assert "Still cold." in company.page("ana").follow("Accounts").text


def test_accounts_are_searched_by_name(env: Env) -> None:
    company = company_with_accounts(env)

    def found(text: str, *words: str) -> list[str]:
        return [row["account"] for row in company.ctl("accounts", "--search", text, *words)]

    assert found("RESIDENCE") == found("nord sol") == found("ésid") == [SOL] and found("ltd") == ["Secret Ltd", "Kept Ltd"]
    assert found("ltd", "--for", "ana") == found("ltd", "--skip", "1") == ["Kept Ltd"] and found("Maria") == found("%") == []
    assert "no accounts" in company.output("accounts", "--search", "Maria")
    with pytest.raises(CtlError, match="empty"):
        found(" ")
    assert [row["account"] for row in System(company.listen, token_of("south")).ask("accounts?search=ltd").said] == ["Secret Ltd"]
    page = company.page("joe", "accounts", "search=ltd").text
    assert "Kept Ltd" in page and "Secret" not in page and "Sol" not in page
    assert "No accounts match your search." in company.page("joe", "accounts", "search=secret").text
    assert company.page("joe", "accounts", "search=").text == company.page("joe", "accounts").text
    assert company.page("joe", "accounts", "search=%FF%00").status in (200, 400)


def test_the_pager_keeps_the_search(env: Env) -> None:
    company = Company(env)
    company.files["sources.d/survey.conf"]["source.max_age"] = "1 hour"        # no alerts
    company.start(*(complaint(f"c{i}", "ana", hours_ago=5, company=f"A&B #{i}" if i < 52 else f"Other {i}") for i in range(55)))
    second = company.page("ana", "accounts", "search=a%26b").follow("Next page").text
    assert second.count("A&B") == 2 and "Other" not in second
    assert [row["account"] for row in company.ctl("accounts", "--search", "#51")] == ["A&B #51"]


def test_an_accounts_name_links_to_its_page_for_those_who_may_open_it(env: Env) -> None:
    company = company_with_accounts(env)

    def linked(who: str, route: str) -> set[str]:
        page = company.page(who, route)
        links = [link for link in page.links if "/account/" in link.attributes["href"]]
        assert all(page.open(link).status == 200 for link in links)
        return {link.attributes["href"].split("key=")[1] for link in links}

    assert "Open commitments" in company.page("ana", "cases").follow("Kept Ltd").text
    assert len(linked("ana", "cases")) == len(linked("ana", "me")) == 2, "n/a is no account"
    assert len(linked("otto", "cases")) == 5, "a shadow case has no account page"
    assert linked("joe", "feedback") and not linked("pam", "feedback"), "a masked comment has no link"
