"""The call buttons of pages and emails, and the SMS to the customer, all use the same number."""

from __future__ import annotations

import json
import re

from harness.company import complaint
from harness.core import Env
from harness.forms import Page

from delivery.test_customer_messages import Shop, text
from delivery.test_customer_transport import with_sms


def dialled(html: str) -> list[str]:
    return re.findall(r'href="tel:([^"]*)"', html)


def test_buttons_and_sms_drop_a_fraction_and_a_trunk_prefix(env: Env) -> None:
    customers = {"Text": ("447700900123.0", "447700900123"), "Float": (447700900124.0, "447700900124"),
                 "Berlin": ("+49 030 123456", "+4930123456"), "Rome": ("+39 (0)6 1234 5678", "+390612345678")}
    shop = with_sms(env).start(*(complaint(name, rep, phone=customers[name][0])
                                 for name, rep in zip(customers, ("ana", "ben", "dan", "eva"), strict=True)))
    for (name, (_, number)), rep in zip(customers.items(), ("ana", "ben", "dan", "eva"), strict=True):
        alert = shop.mail(f"{rep}@example.com", name)
        assert set(dialled(alert.get_body(("html",)).get_content())) == {number} and f"{number}.0" not in text(alert)
        assert dialled(shop.page(rep).follow(name).body) == [number]
    sent = {json.loads(record["body"])["data"]["recipient"]["phone"] for record in shop.receivers.await_records(4, "http", "/sms")}
    assert sent == {"+" + number.lstrip("+") for _, number in customers.values()}


def test_a_number_that_cannot_exist_is_shown_without_a_button(env: Env) -> None:
    shop = Shop(env).start(complaint("Marta", "ana", phone="+0 7700 900123", mail="marta@example.org"))
    alert = shop.mail("ana@example.com", "Marta").get_body(("html",)).get_content()
    page = shop.page("ana").follow("Marta")
    closed = page.submit(result="spoke", next="recovered")
    for html in alert, page.body, closed.body:
        assert "+0 7700 900123" in html and not dialled(html)
    assert "Email marta@example.org" in page.text


def test_an_opt_out_that_was_stored_with_the_fraction_as_a_digit_still_holds(env: Env) -> None:
    """Release 0.8.0 read +4915112345678.0 as +49151123456780, and stored the opt-out under that number's hash."""
    shop = with_sms(env).start(complaint("Earlier", "ana", phone="+49151123456780"))
    first, = shop.receivers.await_records(1, "http", "/sms")
    assert Page(json.loads(first["body"])["data"]["unsubscribe_url"], [("List-Unsubscribe", "One-Click")]).status == 200
    shop.produce(complaint("Now", "ana", phone="+4915112345678.0"))
    shop.dropped(2, "unsubscribed")


def test_a_complaint_and_a_response_are_joined_despite_a_fraction(env: Env) -> None:
    shop = Shop(env).start(complaint("Marta Reis", "ana", phone="447700900123.0"))
    shop.mail("ana@example.com", "Marta Reis")
    for phone in "447700900123", "447700900123.0":
        shop.ctl("open", "--by", "ana", "--name", "Marta Reis", "--phone", phone, "--comment", f"Called from {phone}")
    assert shop.page("ana", "cases").total == 1
