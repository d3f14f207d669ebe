"""The conversation on the case page, in the lists and on the customer's page."""

from __future__ import annotations

import re

import pytest
from delivery.test_customer_messages import Shop, link, text
from harness.company import Company, complaint, day
from harness.core import Env, eventually
from harness.forms import Page

MARTA = "marta@example.org"


def started(env: Env, *others: dict, **settings: object) -> tuple[Shop, str]:
    """Marta has case 1. Returns the link to her page."""
    shop = Shop(env, **{"per_address": 20} | settings)
    shop.start(complaint("Marta", "ana", mail=MARTA, phone="+44 20 5550 0199"), *others)
    return shop, link(shop.mail(MARTA, "received your feedback"))


def in_conversation(env: Env) -> tuple[Shop, list[str]]:
    """Returns the customers' links. Marta has picked a time, Olga has an appointment and a question, Tom is asked whether all is
    well and has written since, and Nobody's address bounces."""
    shop = Shop(env, per_address=100)
    shop.receivers.smtp("RCPT", {"match": "nobody@", "reply": "550 5.1.1 no such user"})
    names = ("Marta", "Olga", "Tom", "Nobody")
    shop.start(*(complaint(name, "ana", mail=f"{name.lower()}@example.org", phone="+44 20 5550 0199", language="ar" if name == "Olga" else "en")
                 for name in names))
    links = [link(shop.mail(f"{name.lower()}@example.org", "/customer/")) for name in names[:3]]
    Page(links[0]).submit(comment="Use my mobile", when=f"{day(2)}T10:00")
    shop.ctl("appointment", 2, "--by", "ana", "--at", f"{day(2)} 12:00")
    shop.ctl("commit", 2, "--by", "ana", "--what", "A new card", "--due", f"{day(3)} 12:00")
    shop.ctl("message", 2, "--by", "ana", "--text", f"Hello Olga,\n\nsee https://example.com/{'long' * 30}")
    shop.ctl("contact", 3, "--by", "ana")
    shop.ctl("close", 3, "--by", "ana", "--outcome", "recovered")
    for url in links[1:]:
        Page(url, [("comment", "متى يصل الفني؟")])
    return shop, links


def case_page(shop: Company, who: str = "ana", customer: str = "Marta") -> Page:
    return shop.page(who, "cases").follow(customer)


def top(page: Page) -> str:
    return page.text.partition("Conversation and history")[0]


def offered(page: Page) -> set[str]:
    return {control.value for control in page.controls("result")}


def kinds(shop: Shop, number: int = 1) -> list[str]:
    return [event["kind"] for event in shop.ctl("case", number)["events"] if event["kind"] not in ("flagged", "due")]


def test_the_customers_latest_words_come_first(env: Env) -> None:
    shop, url = started(env)

    def first_words(who: str = "ana") -> str:
        return case_page(shop, who).text.partition("Received")[0]

    Page(url).submit(comment="Where is my refund?")
    assert first_words().count("my refund") == 1
    shop.ctl("contact", 1, "--by", "ana")
    assert first_words().count("my refund") == 1 and "refund" not in first_words("otto")
    shop.ctl("close", 1, "--by", "ana", "--outcome", "recovered")
    Page(url).submit(resolved="no", comment="Still nothing")
    assert first_words().count("Still nothing") == 1 and "refund" not in first_words()


def test_a_rep_answers_once_and_only_what_she_has_read(env: Env) -> None:
    shop, url = started(env)
    shop.ctl("contact", 1, "--by", "ana", "--note", "A secret note")
    for _ in range(2):
        Page(url).submit(comment="Where is <b>my</b> refund?")
    assert kinds(shop) == ["contact", "note"]
    for listed in (shop.page("ana"), shop.page("joe", "board"), shop.page("joe", "queue", "person=ana")):
        assert "Reply by" in listed.text and "The customer wrote: Where is <b>my</b> refund?" in listed.text
    assert "Message waiting" in shop.page("joe", "cases").text and "refund" not in shop.page("otto", "board").text
    summary = case_page(shop, "otto")
    assert "refund?" not in summary.text and MARTA not in summary.text and not {"message", "dismiss"} & offered(summary)
    assert Page(summary.url, [("result", "dismiss")]).status == 409

    page = case_page(shop)
    assert re.search("Reply to the customer by .* The customer wrote: Where is <b>my</b> refund?", top(page))
    assert re.search("Automatic message We have received your feedback.* Sent", page.text) and "mailto:" not in page.body
    draft = page.controls("text")[0].value
    assert " ".join(draft.split()) == "Hello Marta, Kind regards, Ana Lima"
    assert page.submit(result="message", text=draft.replace("\n", "\r\n ")).status == 422
    refused = page.submit(result="message", text=f"See {page.url}")
    assert refused.status == 422 and refused.controls("text")[0].value == f"See {page.url}"

    Page(url).submit(comment="And the valve?")
    assert page.submit(result="dismiss").status == 409
    page = page.submit(result="message", text="On Friday.\r\nAna")
    assert page.status == 409 and "And the valve?" in top(page)
    sent, again = (page.submit(result="message") for _ in range(2))
    assert "Saved. You wrote to the customer." in sent.text and again.status == 200 and "undo" not in offered(sent)
    assert "Reply to the customer" not in sent.text and kinds(shop).count("message") == 1
    assert "On Friday.\nAna" in text(shop.mail(MARTA, "On Friday.")).replace("\r", "")
    assert re.search("You Where is .* And the valve.* Ana Lima On Friday", Page(url).text) and "secret" not in Page(url).text

    shop.ctl("close", 1, "--by", "ana", "--outcome", "recovered")
    for entered in ({"result": "dismiss"}, {"result": "spoke"}):
        Page(url, [("comment", f"Thanks, {entered}")])
        page = case_page(shop)
        assert {"voicemail", "spoke"} <= offered(page) and "later" not in offered(page) and not page.controls("next")
        page = page.submit(**entered)
        assert "Saved." in page.text and "Reply to the customer" not in page.text and "spoke" not in offered(page)


def test_a_picked_time_becomes_an_appointment_that_can_be_moved_and_cancelled(env: Env) -> None:
    shop, url = started(env)
    assert "that someone would be in touch" in case_page(shop).text
    for when in (f"{day(-1)}T10:00", "soon"):
        refused = Page(url).submit(comment="Use my mobile", when=when)
        assert refused.status == 422 and refused.controls("comment")[0].value == "Use my mobile"
    before = Page(url).submit(when=f"{day(2)}T10:00").submit(comment="Use my mobile")
    shop.ctl("plan", 1, "--by", "ana", "--at", f"{day(2)} 11:00")
    for listed in (shop.page("ana"), shop.page("joe", "cases"), shop.page("joe", "board")):
        assert re.search(r"asked for a call \([\w ]+ 10:00\). Use my mobile", listed.text) and re.search(r"Call planned [\w ]+ 11:00", listed.text)

    page = case_page(shop)
    assert "is waiting for a reply. You'll still need to reply after you close" in page.text
    page = next(form for form in page.forms if any("Confirm appointment" in c.text for c in form.controls)).submit([("result", "appointment")])
    assert "Reply to the customer" not in page.text and "Confirm appointment" not in page.text
    assert re.search(r"Closing the case cancels the appointment for [\w ]+ 10:00. We'll notify the customer.", page.text)
    shop.mail(MARTA, "10:00 (UTC)")
    late = before.submit(comment="Or later", when=f"{day(2)}T12:00")
    assert late.status == 409 and late.controls("comment")[0].value == "Or later" and not late.controls("when")
    assert "New date and time – the time must be in the future" in page.submit(result="move", moved_at=f"{day(-1)}T10:00").text
    page = page.submit(result="move", moved_at=f"{day(3)}T09:30")
    assert re.search("Your appointment[^(]+09:30", Page(url).text)
    assert "Saved. You cancelled the appointment" in page.submit(result="cancel").text and "has been cancelled" in Page(url).text


def test_the_address_shows_its_state_and_a_dead_one_is_not_offered(env: Env) -> None:
    shop = Shop(env, per_address=2)
    shop.receivers.smtp("RCPT", {"match": "nobody@", "reply": "550 5.1.1 no such user"})
    shop.start(complaint("Marta", "ana", mail=MARTA), complaint("Nobody", "ana", mail="nobody@example.org"), complaint("Typo", "ana", mail="typo@example"))
    url = link(shop.mail(MARTA, "received your feedback"))
    eventually(lambda: "Address not working" in case_page(shop, customer="Nobody").text, "the bounce is shown")
    for number, customer, state in ((2, "Nobody", "Address not working"), (3, "Typo", "Invalid address")):
        shop.ctl("contact", number, "--by", "ana")
        shop.ctl("close", number, "--by", "ana", "--outcome", "recovered")
        eventually(lambda customer=customer: "could not be asked" in case_page(shop, customer=customer).text, "the question is dropped")
        page = case_page(shop, customer=customer)
        assert state in page.text and "Not delivered: " in page.text and "not confirmed" not in page.text
        assert "mailto:" not in page.body and "message" not in offered(page)
    shop.receivers.clear()
    assert "Address not working" not in case_page(shop, customer="Nobody").submit(result="unblock").text
    assert page.submit(result="correct-address", email="typo").status == 422
    page.submit(result="correct-address", email="typo@example.org")
    eventually(lambda: "has not confirmed this yet" in case_page(shop, customer="Typo").text, "the new address is asked")

    open_form = case_page(shop)
    page = open_form.submit(result="unsubscribe")
    assert "Messages stopped" in page.text and not {"message", "undo"} & offered(page) and "can't reply in writing" in Page(url).text
    refused = open_form.submit(result="message", text="Typed meanwhile")
    assert refused.status == 409 and refused.controls("text")[0].value == "Typed meanwhile"
    stopped = Page(url).follow("Stop these messages").forms[0].submit([])
    page = case_page(shop)
    assert "The customer unsubscribed." in page.text and "unblock" not in offered(page)
    assert "can't reply in writing" not in stopped.forms[0].submit([]).follow("Check progress").text
    case_page(shop).submit(result="message", text="Welcome back")
    shop.mail(MARTA, "Welcome back")
    page = case_page(shop)
    assert "Message limit reached" in page.text and f"mailto:{MARTA}?subject=About%20your%20feedback" in page.body


def test_the_customers_page_claims_only_what_happened(env: Env) -> None:
    shop, url = started(env, complaint("Tom", "ben", mail="tom@example.org"))
    shop.ctl("close", 1, "--by", "ana", "--outcome", "not-a-complaint")
    page = Page(url)
    assert "Your request is closed" in page.text and not re.search("followed up|Resolved[0-9]|Ana", page.text)
    page.submit(resolved="no")
    shop.ctl("contact", 1, "--by", "joe")
    shop.ctl("commit", 1, "--by", "ana", "--what", "Refund 120", "--due", f"{day(40)} 12:00")
    shop.ctl("refer", 1, "--by", "ana", "--to", "ben", "--what", "Ask the depot", "--due", f"{day(3)} 12:00")
    page = Page(url)
    assert "Ana Lima is looking into" in page.text and not re.search("Refund|depot|Resolved[0-9]", page.text)
    assert re.search(rf"we promised by{int(day(40)[8:])} \w+ \d{{4}} Your conversation", page.text), page.text
    shop.ctl("away", "ana", "--until", day(3), "--delegate", "cleo")
    assert "We're looking into the" in Page(url).text

    wrong = link(shop.mail("tom@example.org", "received your feedback"))
    shop.ctl("message", 2, "--by", "ben", "--text", "Dear Tom")
    shop.mail("tom@example.org", "Dear Tom")
    for number in range(50):
        assert Page(wrong, [("comment", f"I am not Tom, {number}")]).status == 200
    refused = Page(wrong).submit(comment="One more")
    assert refused.status == 429 and "was not sent" in refused.text and refused.controls("comment")[0].value == "One more"
    shop.ctl("correct", 2, "--by", "ben", "--email", "thomas@example.org")
    shop.ctl("contact", 2, "--by", "joe")
    shop.ctl("close", 2, "--by", "ben", "--outcome", "recovered")
    page = Page(link(shop.mail("thomas@example.org", "Have we resolved your problem")))
    assert "Joe Marsh has followed up" in page.text and "Resolved" in page.text and "Tom" not in page.text


def test_a_delegate_answers_in_a_closed_case_and_a_former_owner_reads_nothing_new(env: Env) -> None:
    shop, url = started(env)
    shop.ctl("assign", 1, "--by", "joe", "--to", "dan")
    shop.ctl("commit", 1, "--by", "ana", "--what", "A new card", "--due", f"{day(3)} 12:00")
    Page(url).submit(comment="A secret wish")
    shop.ctl("message", 1, "--by", "dan", "--text", "A secret answer")
    former = shop.page("ana").follow("Marta")
    assert "secret" not in former.text + shop.page("ana").text and not {"message", "unsubscribe"} & offered(former)
    assert Page(former.url, [("result", "message"), ("text", "Hello")]).status == 409

    shop.ctl("contact", 1, "--by", "dan")
    shop.ctl("close", 1, "--by", "dan", "--outcome", "lost")
    Page(url).submit(comment="A question for ana, before the absence")
    for delegate in ("ana", "eva"):
        shop.ctl("away", "dan", "--until", day(3), "--delegate", delegate)
        Page(url).submit(comment=f"A question for {delegate}")
        eventually(lambda delegate=delegate: shop.daemon.is_settled() and "A question" in shop.page(delegate).text, "it is in the queue")
        page = shop.page(delegate).follow("Marta")
        assert f"A question for {delegate}" in top(page)
        page = page.submit(result="message", text=f"An answer from {delegate}")
        assert "Saved." in page.text and f"An answer from {delegate}" in page.text


def test_the_page_promises_no_message_to_a_stopped_address(env: Env) -> None:
    shop, _ = started(env, ask_after="1 day")
    shop.ctl("contact", 1, "--by", "ana")
    assert "yourself" not in case_page(shop).submit(result="appointment", appointment_at=f"{day(2)}T10:00").text.partition("What happened")[0]
    shop.ctl("close", 1, "--by", "ana", "--outcome", "recovered")
    assert "We'll ask the customer to confirm" in case_page(shop).text

    page = case_page(shop).submit(result="unsubscribe")
    assert "could not be asked to confirm this: messages to this address were stopped" in page.text
    assert not re.search("We'll ask|Scheduled", page.text)
    assert "We'll ask the customer to confirm" in page.submit(result="unblock").text


def test_the_page_says_when_the_rep_must_tell_the_customer(env: Env) -> None:
    shop, _ = started(env)
    shop.ctl("contact", 1, "--by", "ana")
    shop.ctl("commit", 1, "--by", "ana", "--what", "Refund 120", "--due", f"{day(3)} 12:00")
    page = case_page(shop).submit(result="decline-3", decline_note_3="Not approved")
    assert "will not be notified about this; please tell them yourself" in page.text

    page = page.submit(result="unsubscribe").submit(result="appointment", appointment_at=f"{day(2)}T10:00")
    assert "will not be notified about the appointment; please tell them yourself" in page.text


@pytest.mark.parametrize(("zone", "label"), [("Etc/UTC", "UTC"), ("Etc/GMT-2", "UTC+2"), ("Europe/London", "Europe/London")])
def test_the_customers_page_and_mail_name_the_time_zone_alike(env: Env, zone: str, label: str) -> None:
    shop = Shop(env, per_address=20)
    shop.people["ana"]["time_zone"] = zone
    shop.start(complaint("Marta", "ana", mail=MARTA, phone="+44 20 5550 0199"))
    assert f"Suggest a time for the call (optional) ({label})" in Page(link(shop.mail(MARTA, "received your feedback"))).text
    shop.ctl("appointment", 1, "--by", "ana", "--at", f"{day(3)} 10:00")
    assert shop.mail(MARTA, f"10:00 ({label})")
