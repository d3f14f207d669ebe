"""Customers' addresses, and what mail servers and SMS gateways answer."""

from __future__ import annotations

import json

from harness.company import complaint
from harness.core import Env
from harness.forms import Page

from delivery.test_customer_messages import Shop


def with_sms(env: Env, channel: dict | None = None, **settings: object) -> Shop:
    shop = Shop(env, channel="sms", calling_code="+44", **settings)
    shop.files["channels.d/sms.conf"] = {"channels": ({
        "name": "sms", "type": "webhook", "url": shop.receivers.url("/sms"), "private_network": True, "plain_http": True} | (channel or {}),)}
    return shop


def test_an_unsubscription_holds_for_every_spelling_of_a_number(env: Env) -> None:
    """Release 0.4.0 hashed 07700 900124 without a calling code, which is the hash that +7 700900124 has now."""
    shop = with_sms(env).start(complaint("Now", "ana", phone="07700 900123"), complaint("Earlier", "ana", phone="+7700900124"))
    sent = [json.loads(record["body"])["data"] for record in shop.receivers.await_records(2, "http", "/sms")]
    assert sent[0]["recipient"]["phone"] == "+447700900123"
    for message in sent:
        assert Page(message["unsubscribe_url"], [("List-Unsubscribe", "One-Click")]).status == 200
    phones = ["+44 (0)7700 900123", "07700 900124", "0044 7700 900124"]
    shop.produce(*(complaint(phone, "ana", phone=phone) for phone in phones))
    for number in (3, 4, 5):
        shop.dropped(number, "unsubscribed")
    assert len(list(shop.receivers.records("http", "/sms"))) == 2
