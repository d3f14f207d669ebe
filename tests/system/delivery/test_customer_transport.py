"""Customers' addresses, and what mail servers and SMS gateways answer."""

from __future__ import annotations

import json
import re
from pathlib import Path
from urllib.parse import parse_qsl

import pytest
from harness.company import complaint, day
from harness.core import Env, eventually
from harness.forms import Page
from harness.mailserver import Dovecot

from delivery.test_customer_messages import Shop

RECIPES = Path(__file__).parents[3] / "conf" / "recipes"
GSM = re.compile(r"[\n -_a-~£¥èéùìòÇØøÅåÆæßÉ¤¡ÄÖÑÜ§¿äöñüà]*")


def with_sms(env: Env, channel: dict | None = None, **settings: object) -> Shop:
    shop = Shop(env, channel="sms", calling_code="+44", **settings)
    shop.files["channels.d/sms.conf"] = {"channels": ({
        "name": "sms", "type": "webhook", "url": shop.receivers.url("/sms"), "private_network": True, "plain_http": True} | (channel or {}),)}
    return shop


def test_an_unsubscription_holds_for_every_spelling_of_a_number(env: Env) -> None:
    """Release 0.4.0 hashed 07700 900124 without a calling code, which is the hash that +7 700900124 has now."""
    shop = with_sms(env).start(complaint("Now", "ana", phone="07700 900123"), complaint("Earlier", "ana", phone="+7700900124"))
    sent = [json.loads(record["body"])["data"] for record in shop.receivers.await_records(2, "http", "/sms")]
    assert {message["recipient"]["phone"] for message in sent} == {"+447700900123", "+7700900124"}
    for message in sent:
        assert Page(message["unsubscribe_url"], [("List-Unsubscribe", "One-Click")]).status == 200
    phones = ["+44 (0)7700 900123", "07700 900124", "0044 7700 900124"]
    shop.produce(*(complaint(phone, "ana", phone=phone) for phone in phones))
    for number in (3, 4, 5):
        shop.dropped(number, "unsubscribed")
    assert len(list(shop.receivers.records("http", "/sms"))) == 2


def problems(shop: Shop) -> list[str]:
    return [trouble["problem"] for trouble in shop.ctl("status")["troubles"]]


def customers(first: int, count: int, mail: str) -> list[dict]:
    return [complaint(f"C{n}", "ana", mail=mail.format(n)) for n in range(first, first + count)]


def test_a_bad_address_is_no_alarm_but_thirty_in_a_row_are(env: Env) -> None:
    shop = Shop(env)
    shop.files["channels.d/mail.conf"]["channels"][0]["patience"] = "1 second"
    shop.receivers.smtp("RCPT", {"match": "@exmaple.org", "reply": "450 4.1.2 Domain not found"})
    shop.start(*customers(1, 1, "c{}@exmaple.org")).dropped(1, "4.1.2")
    shop.receivers.smtp("RCPT", {"match": "@gone.example", "reply": "550 No such user here"})
    shop.produce(*customers(2, 14, "c{}@gone.example"), *customers(16, 14, "c{} at example.org"), complaint("Olga", "ana"))
    shop.dropped(15, "No such user")
    shop.dropped(30, "no valid")
    shop.ctl("contact", 1, "--by", "ana")    # or its retry would be accepted, and end the problem
    shop.ctl("attempt", 2, "--by", "ana")
    shop.dropped(2, "the address does not exist")
    assert not problems(shop) and not shop.mails("otto@example.com")

    shop.produce(*customers(31, 1, "c{}@gone.example"))
    shop.mail("otto@example.com", "30 of the last 30 customers")
    shop.kill()
    eventually(lambda: problems(shop) == ["customers_unreachable"], "a restart does not end the problem")
    shop.produce(*customers(32, 1, "c{}@example.org"))
    eventually(lambda: not problems(shop), "an accepted message ends it")
    assert len(shop.mails("otto@example.com")) == 1


def test_bounces_for_our_sender_are_one_problem_and_block_no_address(env: Env) -> None:
    shop, server = Shop(env), env.cleanup.enter_context(Dovecot(env.folder / "dovecot"))
    shop.main["inbox"] = server.settings()
    shop.start(*customers(1, 3, "c{}@example.org"))
    for number in 1, 2, 3:
        shop.mail(f"c{number}@example.org", "received")
    for envelope in [envelope for envelope, _ in shop.receivers.mails() if envelope["to"][0].endswith(".org")]:
        server.deliver((f"Return-Path: <>\nFrom: MAILER-DAEMON@example.com\nTo: {envelope['from']}\nSubject: Undelivered\n"
                        f"Content-Type: message/delivery-status\n\nFinal-Recipient: rfc822; {envelope['to'][0]}\nAction: failed\n"
                        "Status: 5.7.26\n").encode(), to=envelope["from"])
    shop.mail("otto@example.com", "SPF and DKIM")
    eventually(lambda: len(shop.ctl("deliveries", "--failed")) == 3, "the deliveries count as failed")
    assert problems(shop) == ["customer_sender_refused"]
    shop.ctl("retry", "--failed")
    eventually(lambda: sum(envelope["to"] == ["c3@example.org"] for envelope, _ in shop.receivers.mails()) == 2, "it is sent again")
    assert problems(shop) == ["customer_sender_refused"] and len(shop.mails("otto@example.com")) == 1
    assert shop.ctl("audit", "--dismiss")["dismissed"] == 1
    eventually(lambda: not problems(shop), "it is dismissed")


def test_replies_say_what_the_body_of_a_response_means(env: Env) -> None:
    shop = with_sms(env, {"replies": (
        {"status": 400, "at": "code", "is": "21610", "means": "unsubscribed"},
        {"status": 400, "at": "[0].errorCode", "is": "UNABLE_TO_LOCK_ROW", "means": "retry"},
        {"status": 200, "at": "messages[0].status", "is": "0", "means": "accepted"},
        {"status": 200, "means": "failed"},
        {"status": 207, "at": "numErrors", "means": "failed"})})
    shop.receivers.http("/sms", *({"status": status, "body": json.dumps(body), "times": 1} for status, body in [
        (400, {"code": 21610}), (400, [{"errorCode": "UNABLE_TO_LOCK_ROW"}]), (200, {"messages": [{"status": "0"}]}),
        (200, {"messages": [{"status": "9"}]}), (207, {"numErrors": 1})]))
    shop.start(complaint("Stop", "ana", phone="07700 900001")).dropped(1, "the recipient has unsubscribed")
    shop.ctl("attempt", 1, "--by", "ana")
    shop.dropped(1, "the customer has unsubscribed")
    assert not problems(shop) and "unsubscribed" in json.dumps(shop.ctl("export", "--customer", "Stop")["beside"])

    shop.produce(complaint("Locked", "ana", phone="07700 900002"))
    shop.dropped(2, "messages[0].status 0: accepted")
    assert not shop.mails("otto@example.com")
    shop.produce(complaint("No credit", "ana", phone="07700 900003"), complaint("Partly", "ana", phone="07700 900004"))
    eventually(lambda: len(shop.ctl("deliveries", "--failed")) == 2, "both have failed")
    assert len(list(shop.receivers.records("http", "/sms"))) == 5


@pytest.mark.parametrize("step", [{"hang": True}, {"drop": "after"}], ids=["slow", "closed"])
def test_a_message_that_may_have_arrived_is_repeated_once(env: Env, step: dict) -> None:
    shop = with_sms(env, {"timeout": "1 second"})
    shop.receivers.http("/sms", step)
    shop.start(complaint("Slow", "ana", phone="07700 900001")).dropped(1, "it may have arrived, and is not repeated")
    shop.mail("otto@example.com", "it may have arrived")
    assert shop.ctl("retry", "--failed")["queued"] == 0 and len(list(shop.receivers.records("http", "/sms"))) == 2


def test_a_providers_limits_hold_for_staff_and_customers_together(env: Env) -> None:
    shop = Shop(env)
    shop.files["channels.d/mail.conf"]["channels"][0].update({"in_flight": 2, "rate_limit": {"messages": 8, "per": "2 seconds"}})
    shop.receivers.smtp("END", {"delay": 0.05})
    shop.start(*(complaint(f"C{n}", rep, mail=f"c{n}@example.org") for n, rep in enumerate(["ana", "ben", "dan", "eva"] * 4)))
    mails = shop.receivers.await_records(20, "mail")
    assert len({mail["connection"] for mail in mails}) <= 2
    assert all(ninth["at_us"] - first["at_us"] >= 2e6 for first, ninth in zip(mails, mails[8:], strict=False))
    assert sum(mail["to"][0].endswith(".com") for mail in mails) == 16


def with_recipe(env: Env, vendor: str) -> Shop:
    """The shipped files, with the mock's URL and a password in a file."""
    shop, secret = Shop(env, channel="sms", calling_code="+44", url="https://feedback.northlight.example"), env.folder / "secret"
    secret.touch(0o600)
    secret.write_text("hunter22")
    channel = re.sub(r'"https://.*";', f'"{shop.receivers.url("/sms")}"; private_network = true; plain_http = true;',
                     (RECIPES / vendor / "channels.d/sms.conf").read_text())
    shop.files |= {"channels.d/sms.conf": channel.replace(f'credential = "{vendor}"', f'file = "{secret}"'),
                   "receivers/sms.mustache": (RECIPES / vendor / "receivers/sms.mustache").read_text()}
    return shop


def forms(shop: Shop, count: int) -> list[dict]:
    return [dict(parse_qsl(record["body"])) for record in shop.receivers.await_records(count, "http", "/sms")]


def test_the_twilio_recipe_names_the_company_time_and_opt_out_in_two_segments(env: Env) -> None:
    shop = with_recipe(env, "twilio")
    shop.people["ana"]["time_zone"] = "Europe/Madrid"
    shop.start(complaint("Marta", "ana", phone="07700 900123", language="es"))
    steps = [("attempt",), ("appointment", "--at", f"{day(3)} 09:00"), ("undo",), ("message", "--text", "¿Está “bien”? 1+1=2 & más")]
    for count, (command, *options) in enumerate(steps, 1):
        forms(shop, count)
        shop.ctl(command, 1, "--by", "ana", *options)
    forms(shop, 5)
    shop.ctl("contact", 1, "--by", "ana")
    shop.ctl("close", 1, "--by", "ana", "--outcome", "recovered")
    sent = forms(shop, 6)
    for form in sent:
        assert form["To"] == "+447700900123" and form["Body"].startswith("Northlight: ") and "STOP" in form["Body"]
        assert GSM.fullmatch(form["Body"]) and len(form["Body"]) <= 2 * 153, form
    assert all("09:00 (Europe/Madrid)" in form["Body"] for form in sent[2:4]) and '¿Esta "bien"? 1+1=2 & mas' in sent[4]["Body"]
    assert "?unsubscribe" in Page(shop.url + re.search(r"/customer/\S+", sent[0]["Body"])[0]).body

    shop.receivers.http("/sms", {"status": 400, "body": '{"code": 21614}', "times": 1}, {"status": 400, "body": '{"code": 21610}'})
    for number, reason in ((2, "does not accept messages"), (3, "has unsubscribed")):
        shop.produce(complaint(f"C{number}", "ana", phone=f"07700 90000{number}"))
        shop.dropped(number, reason)
    assert not problems(shop)


def test_an_sms_to_another_country_does_not_resolve_a_rejection(env: Env) -> None:
    shop = with_recipe(env, "twilio")
    shop.receivers.http("/sms", {"status": 400, "body": '{"code": 21408}', "times": 1}, {"status": 201})
    shop.start(complaint("Marta", "ana", phone="+55 11 91234 5678"))
    eventually(lambda: shop.mails("otto@example.com"), "the operator is notified")
    shop.produce(complaint("Tom", "ana", phone="07700 900124"))
    last, = eventually(lambda: shop.mails("otto@example.com")[1:], "the problem ends")
    assert "closed, not verified" in last.get_body(("plain",)).get_content()


def test_the_vonage_recipe_marks_unicode_and_waits_for_credit(env: Env) -> None:
    shop = with_recipe(env, "vonage")
    shop.receivers.http("/sms", {"body": '{"messages": [{"status": "0"}]}', "times": 1},
                        {"body": '{"messages": [{"status": "9"}]}', "times": 1}, {"body": '{"messages": [{"status": "0"}, {"status": "9"}]}'})
    shop.start(complaint("Olga", "ana", phone="07700 900123", language="ar"))
    forms(shop, 1)
    shop.produce(complaint("Tom", "ana", phone="07700 900124"))
    arabic, english = forms(shop, 2)[:2]
    assert (arabic["to"], arabic["type"]) == ("447700900123", "unicode") and "استلمنا" in arabic["text"] and "type" not in english
    shop.mail("otto@example.com", "credit")
    assert problems(shop) == ["channel_blocked"] and not shop.ctl("deliveries", "--failed")
    shop.ctl("reload")  # which tries a blocked channel again
    forms(shop, 3)
    eventually(lambda: [row["state"] for row in shop.ctl("deliveries", "--case", 2) if row["attempts"] > 1] == ["pending"], "half an SMS is none")


def test_a_number_that_vonage_cannot_route_is_no_problem(env: Env) -> None:
    shop = with_recipe(env, "vonage")
    shop.receivers.http("/sms", {"body": '{"messages": [{"status": "6"}]}'})
    shop.start(complaint("Olga", "ana", phone="+999 7700 900123"))
    shop.dropped(1, "does not accept messages")
    assert not problems(shop)


def test_the_plan_counts_the_messages_and_a_colleague_gets_samples(env: Env) -> None:
    shop = Shop(env)
    section = shop.main.pop("customer_messages")
    shop.start(*customers(1, 3, "c{}@example.org"), complaint("Olga", "ana"))
    assert "not configured" in json.dumps(shop.daemon.ask("notify", "test", "mail", "ben", "--customer-messages"))
    shop.main |= {"customer_messages": section, "company": None}
    shop.configure()
    plan = shop.output("reload", "--plan")
    assert re.search(r"messages to customers +0 +[3-6]\n", plan) and "company.name is missing" in plan, plan

    shop.main["company"] = {"name": "Northlight"}
    shop.configure()
    shop.ctl("reload")
    assert shop.ctl("notify", "test", "mail", "ben", "--customer-messages")["accepted"]
    samples = shop.mails("ben@example.com")
    assert len({mail["Subject"] for mail in samples}) == 7 and not shop.mails("c1@example.org")
    assert all(mail["Subject"].startswith("[TEST] ") and "Northlight" in mail["From"] for mail in samples)
    assert Page(samples[0]["List-Unsubscribe"].strip("<>"), [("List-Unsubscribe", "One-Click")]).status == 404
