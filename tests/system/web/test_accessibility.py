"""The managers' pages and the conversation pass axe-core's WCAG 2.2 AA rules and fit a phone, also right to left and with text at twice the size."""

from __future__ import annotations

import json

import pytest
from harness.chats import browsed
from harness.company import REPS, Company, complaint, day
from harness.core import Env
from harness.forms import Page

from web.test_conversation_changes import handed_over
from web.test_conversation_pages import case_page, in_conversation


def test_the_managers_pages_are_accessible(env: Env) -> None:
    company = Company(env)
    company.people["mia"]["language"], company.people["ines"]["language"] = "ar", "de"
    company.main["reports"]["case_readers"] = ["pam"]
    company.start(*(complaint(f"Client {rep} {i}", rep, "The invoice is wrong.", 30 * i, order="SO-1", company=f"{rep} & Söhne") for rep in REPS for i in range(2)))
    company.ctl("away", "dan", "--from", day(5), "--until", day(9))
    company.ctl("attempt", 7, "--by", "dan")
    company.ctl("commit", 8, "--by", "dan", "--what", "Send a new invoice", "--due", f"{day(2)} 12:00")
    company.ctl("escalate", 7, "--by", "dan", "--note", "May I refund it?")
    company.ctl("contact", 9, "--by", "eva", "--note", "Explained the invoice")
    invalid = [company.page("joe", "absence", "until=2020-01-01"), company.page("joe", "cases", "state=nope"), company.page("ana", "board")]
    assert [page.status for page in invalid] == [422, 400, 404]
    pages = [company.page("ines", "new"), company.page("ines", "absence"), company.page("mia", "absence", "person=dan"), company.page("ines", "queue", "person=dan"),
             company.page("mia", "cases", "owner=dan"), company.page("ines", "board"), company.page("joe", "feedback"),
             company.page("ines", "report", "page=scores"), company.page("mia", "rep", "person=eva"),
             company.page("ines", "accounts"), company.page("mia", "accounts").follow("dan & Söhne"),
             company.page("pam", "cases").follow("Client dan 1"),
             company.page("ana").follow("Client ana 0").submit(result="declined")]
    assert [page.status for page in pages] == [200] * len(pages)
    faults = browsed({"pages": [page.url for page in pages + invalid]})["faults"]
    assert faults == {}, json.dumps(faults, indent=1)


def test_the_conversation_is_accessible_to_staff_and_customers(env: Env) -> None:
    shop, links = in_conversation(env)
    Page(f"{links[1]}?unsubscribe", [])
    pages = [*(case_page(shop, customer=name).url for name in ("Marta", "Olga", "Tom")), *links[:2]]
    faults = browsed({"pages": pages})["faults"]
    assert faults == {}, json.dumps(faults, indent=1)


@pytest.mark.parametrize("language", ["de", "ar"])
def test_a_case_with_a_hand_over_is_accessible(env: Env, language: str) -> None:
    shop, url = handed_over(env, language)
    faults = browsed({"pages": [url, case_page(shop, "ben").url, shop.page("ben").url, shop.page("ben", "new").url]})["faults"]
    assert faults == {}, json.dumps(faults, indent=1)
