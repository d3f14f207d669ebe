"""A link proves who its holder is. Their rights in a case last only as long as their work in it."""

from __future__ import annotations

from email.message import EmailMessage

import pytest
from delivery.test_customer_messages import Shop, link
from harness.company import complaint, day
from harness.core import Env, eventually
from harness.forms import Page
from replies.test_cover import BEN, MARTA, Office

ANA, CLEO, EVA = "ana@example.com", "cleo@example.com", "eva@example.com"


def assert_has_no_rights(office: Office, mail: EmailMessage, who: str) -> None:
    before = office.case()
    page = Page(link(mail))
    assert "assigned to Ana Lima" in page.text and "Marta" not in page.text and MARTA not in page.body
    for fields in ([("result", "not-mine"), ("to", who)], [("result", "reopen"), ("reopen-note", "Why not")]):
        assert Page(page.url, fields).status == 409
    office.reply(mail, "Close as lost")
    assert office.case()["sequence"] == before["sequence"]
    assert "Marta" not in office.page(who).text
    reported = Page(page.url, [("result", "lost")])
    assert "Not saved: the case was not closed" in reported.text and "Marta" not in reported.text
    assert office.acts(who)[-1] == ("note", "Suggested outcome: lost") and office.case()["sequence"] == before["sequence"] + 1


def contacted(env: Env) -> Office:
    office = Office(env)
    office.ctl("contact", 1, "--by", "ana")
    return office


def referred(env: Env, to: str = "cleo") -> Office:
    office = contacted(env)
    office.ctl("refer", 1, "--by", "ana", "--to", to, "--what", "A refund", "--due", "2 days")
    return office


@pytest.mark.parametrize("work", ["commitment", "appointment", "reply"])
def test_a_substitutes_rights_end_when_the_owner_returns(env: Env, work: str) -> None:
    office = contacted(env)
    if work == "commitment":
        office.ctl("commit", 1, "--by", "ana", "--what", "A refund", "--due", "1 day")
    elif work == "appointment":
        office.ctl("appointment", 1, "--by", "ana", "--at", "1 day")
    office.ctl("away", "ana", "--until", day(5))
    if work == "reply":
        Page(office.customers_link, [("comment", "Any news?")])
    mail = office.mail(BEN, "Marta")
    assert MARTA in Page(link(mail)).body
    office.ctl("away", "ana", "--back")
    assert_has_no_rights(office, mail, "ben")

    office.reply(mail, "I spoke to them. She is happy now.")
    assert office.acts("ben")[1:] == [("note", "I spoke to them. She is happy now.")]


@pytest.mark.parametrize("end", [("kept", 1, "--by", "cleo"), ("decline", 1, "--by", "cleo", "--note", "No"), ("undo", 1, "--by", "ana")])
def test_an_assignees_rights_end_with_the_task(env: Env, end: tuple) -> None:
    office = referred(env)
    mail = office.mail(CLEO, "A refund")
    assert MARTA in Page(link(mail)).body
    office.ctl(*end)
    assert_has_no_rights(office, mail, "cleo")


def test_whoever_finishes_a_task_sees_that_and_can_undo_it(env: Env) -> None:
    office = referred(env)
    mail = office.mail(CLEO, "A refund")
    done = Page(link(mail)).submit(result="kept-3")
    assert "Saved." in done.text and MARTA not in done.body
    assert MARTA in done.submit(result="undo").body

    office.reply(mail, "Done")
    office.reply(office.mail(CLEO, "marked as done"), "Undo")
    assert [kind for kind, _ in office.acts("cleo")] == ["kept", "undo", "kept", "undo"]


def test_the_rights_of_an_assignees_substitute_end_with_the_cover(env: Env) -> None:
    office = referred(env)
    office.ctl("away", "cleo", "--until", day(5), "--delegate", "eva")
    mail = office.mail(EVA, "A refund")
    assert MARTA in Page(link(mail)).body
    office.ctl("away", "cleo", "--back")
    assert_has_no_rights(office, mail, "eva")


def test_the_rights_of_a_managers_delegate_end_with_the_cover(env: Env) -> None:
    office = Office(env)
    office.ctl("away", "joe", "--until", day(5), "--delegate", "eva")
    office.ctl("escalate", 1, "--by", "ana", "--note", "May I refund?")
    mail = office.mail(EVA, "May I refund?")
    assert MARTA in Page(link(mail)).body
    office.ctl("away", "joe", "--back")
    assert_has_no_rights(office, mail, "eva")


def test_whom_a_route_informs_keeps_partial_access(env: Env) -> None:
    shop = Shop(env)
    shop.main["routes"] = ({"when": "exists territory", "owner": "territory", "inform": ["eva"]}, {"owner": "cara"})
    shop.start(complaint("Marta", "ana", mail=MARTA))
    url = link(shop.mail(EVA, "Marta"))
    shop.ctl("contact", 1, "--by", "ana")
    shop.ctl("refer", 1, "--by", "ana", "--to", "eva", "--what", "A refund", "--due", "2 days")
    shop.ctl("kept", 1, "--by", "eva")
    page = Page(url)
    assert "Marta" in page.text and MARTA not in page.body
    page.submit(result="recovered")
    eventually(lambda: shop.ctl("case", 1)["case"]["state"] == "closed", "Eva has closed the case")


def test_an_informed_colleague_has_access_until_the_owner_changes(env: Env) -> None:
    shop = Shop(env)
    shop.main["routes"] = ({"when": "exists territory", "owner": "territory", "inform": ["eva"]}, {"owner": "cara"})
    shop.start(complaint("Marta", "ana", mail=MARTA))
    url = link(shop.mail(EVA, "Marta"))
    shop.ctl("contact", 1, "--by", "ana")
    shop.ctl("assign", 1, "--to", "ben", "--by", "joe")
    assert "assigned to Ben Okoye" in Page(url).text and "Marta" not in Page(url).text


@pytest.mark.parametrize("words", ["Close as lost", "undo"])
def test_a_refused_reply_does_not_tell_a_former_owner_the_corrected_name(env: Env, words: str) -> None:
    office = Office(env)
    alert = office.mail(ANA, "Marta")
    office.ctl("assign", 1, "--to", "ben", "--by", "joe")
    office.ctl("correct", 1, "--by", "ben", "--name", "Marta Newname")
    office.reply(alert, words)
    assert "Newname" not in office.mail(ANA, "Nothing was recorded (#1)").as_string()


def test_whoever_gets_the_work_of_an_unreachable_colleague_has_it_while_it_is_open(env: Env) -> None:
    office = contacted(env)
    office.people["cleo"] |= {"channels": "hook-ben", "delegate": "eva"}
    office.receivers.http("/hook/ben", {"status": 410})
    office.configure()
    office.ctl("reload", "--yes")
    office.ctl("refer", 1, "--by", "ana", "--to", "cleo", "--what", "A refund", "--due", "2 days")
    office.ctl("commit", 1, "--by", "ana", "--what", "A voucher", "--due", "9 days")
    mail = office.mail(EVA, "A refund")
    assert "Saved." in Page(link(mail)).submit(result="kept-3").text
    assert_has_no_rights(office, mail, "eva")
