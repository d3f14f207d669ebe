"""Messages to the customer and the customer's page, with a real broker, SMTP and HTTP."""

from __future__ import annotations

import html
import http.client
import json
import re
import subprocess
from collections import Counter
from email.message import EmailMessage
from email.utils import parseaddr
from pathlib import Path
from urllib.parse import quote, urljoin, urlsplit

import icalendar
import pytest
from harness.company import Company, complaint, day
from harness.core import Env, eventually
from harness.forms import Page, request
from harness.mailserver import ADDRESS, Dovecot
from harness.postgres import program
from storage.test_restore import replace_database

DATABASES = pytest.mark.parametrize("database", ["sqlite", "postgresql"])


class Shop(Company):
    """Staff and customers share one mail channel."""

    def __init__(self, env: Env, database: str = "sqlite", **settings: object):
        super().__init__(env)
        if database == "postgresql":
            env.database = env.postgres()
            self.main |= {"store.sqlite": None, "store.postgresql": env.database.conninfo(), "store.folder": str(env.folder)}
        self.main |= {"kafka.group": self.topic,
                      "customer_messages": {"channel": "mail", "ask_after": "0 seconds"} | settings}
        self.main["company"] = {"name": "Northlight"}
        self.people = {who: row | {"channels": "mail"} for who, row in self.people.items()}
        self.files["sources.d/survey.conf"]["source.fields"]["language"] = "customer.language"
        self.files["channels.d/mail.conf"] = {"channels": ({
            "name": "mail", "type": "email", "smtp": f"smtp://127.0.0.1:{self.receivers.ports['smtp']}", "from": ADDRESS,
            "tls": "none", "private_network": True},)}

    def mails(self, address: str) -> list[EmailMessage]:
        """A mail that was sent again after a kill counts once."""
        found = {mail["Message-ID"]: mail for envelope, mail in self.receivers.mails() if envelope["to"] == [address]}
        return list(found.values())

    def mail(self, address: str, words: str, count: int = 1) -> EmailMessage:
        def find() -> list[EmailMessage]:
            return [mail for mail in self.mails(address) if words in " ".join(text(mail).split())][count - 1:]
        return eventually(find, f"{address} gets {words!r}")[0]

    def dropped(self, case: int, reason: str) -> None:
        eventually(lambda: reason in json.dumps(self.ctl("case", case)), f"a message is dropped: {reason}")

    def kill(self) -> None:
        self.daemon.kill()
        self.start()


def text(mail: EmailMessage) -> str:
    return mail.get_body(("plain",)).get_content()


def link(mail: EmailMessage) -> str:
    return re.search(r"http\S+", text(mail))[0]


def calendar_entry(mail: EmailMessage) -> tuple[str, str, str, str, int]:
    """Method, start, summary, UID and sequence, as another parser than libical reads them."""
    part, = mail.iter_attachments()
    calendar = icalendar.Calendar.from_ical(part.get_content())
    event, = calendar.walk("VEVENT")
    assert not event.errors and not mail.defects and part.get_param("method") == calendar["METHOD"]
    assert set(event) == {"UID", "SEQUENCE", "DTSTAMP", "DTSTART", "DTEND", "SUMMARY", "ORGANIZER", "STATUS"}
    return calendar["METHOD"], f"{event.decoded('DTSTART'):%F %H:%M %Z}", event["SUMMARY"], event["UID"], event["SEQUENCE"]


def one_click(mail: EmailMessage) -> int:
    """As a mail provider does it."""
    assert mail["List-Unsubscribe-Post"] == "List-Unsubscribe=One-Click"
    url = urlsplit(mail["List-Unsubscribe"].strip("<>"))
    connection = http.client.HTTPConnection(url.netloc, timeout=60)
    connection.request("POST", f"{url.path}?{url.query}",
                       '--b\r\nContent-Disposition: form-data; name="List-Unsubscribe"\r\n\r\nOne-Click\r\n--b--\r\n',
                       {"Content-Type": "multipart/form-data; boundary=b"})
    status = connection.getresponse().status
    connection.close()
    return status


@DATABASES
def test_the_customer_has_the_last_word_and_a_kill_repeats_nothing(env: Env, database: str) -> None:
    shop, marta = Shop(env, database), "marta@example.org"
    shop.start(complaint("Marta Visit-spam.example", "ana", "Buy pills", mail=marta, phone="+44 20 5550 0199"))
    received = shop.mail(marta, "Ana Lima will be in touch")
    assert not re.search("Marta|pills|5550", received.as_string())
    assert parseaddr(received["Reply-To"])[1] == "ana@example.com" and parseaddr(received["From"])[0] == "Northlight"
    url = link(received)
    assert url in received.get_body(("html",)).get_content()

    shop.kill()
    page = Page(url).submit(comment="After 17:00 <b>please</b>")
    assert "We've passed this on" in page.text and not re.search("Marta|pills|5550|closedloopd", page.text)
    shop.mail("ana@example.com", "The customer wrote: > “After 17:00")
    shop.ctl("attempt", 1, "--by", "ana", "--result", "voicemail")
    shop.mail(marta, "tried to reach you")
    shop.ctl("appointment", 1, "--by", "ana", "--at", f"{day(3)} 09:00")
    shop.kill()
    assert calendar_entry(shop.mail(marta, "09:00 (UTC)"))[:3] == ("PUBLISH", f"{day(3)} 09:00 UTC", "Appointment with Northlight")
    assert "Your appointment" in Page(url).text
    assert Page(url, [("resolved", "yes")]).status == 409

    shop.ctl("contact", 1, "--by", "ana", "--note", "A secret note")
    shop.ctl("close", 1, "--by", "ana", "--outcome", "recovered", "--cause", "billing")
    shop.kill()
    assert calendar_entry(shop.mail(marta, "appointment has been cancelled"))[:2] == ("CANCEL", f"{day(3)} 09:00 UTC")
    question = Page(link(shop.mail(marta, "Have we resolved your problem?")))
    assert not re.search("secret|billing|recovered", question.text)
    assert Page(f"{url}?resolved=no").status == 200 and Page(url, [("resolved", "maybe")]).status == 422
    assert shop.ctl("case", 1)["case"]["state"] == "closed"

    for _ in range(2):
        assert "We will contact you again" in question.submit(resolved="no", comment=f"No refund yet. {url}").text
    shop.kill()
    shop.mail("ana@example.com", "not resolved: > “No refund yet")
    shop.mail("joe@example.com", "not resolved: > “No refund yet")
    assert shop.ctl("case", 1)["case"]["customer_confirmed"] is False
    shop.ctl("contact", 1, "--by", "ana")
    shop.ctl("close", 1, "--by", "ana", "--outcome", "recovered", "--cause", "billing")
    assert question.submit(resolved="yes").status == 409
    again = Page(link(shop.mail(marta, "Have we resolved your problem?", count=2)))
    glad = again.submit(resolved="yes")
    assert "We're glad" in glad.text and "<form" not in glad.body.partition("<summary>Not resolved after all?")[0]
    shop.kill()
    shop.mail("ana@example.com", "confirmed that the problem is resolved")

    case = shop.ctl("case", 1)
    assert case["case"]["customer_confirmed"] is True and len(shop.mails(marta)) == 6
    kinds = Counter(event["kind"] for event in case["events"])
    assert (kinds["prefer"], kinds["reject"], kinds["confirm"]) == (1, 1, 1)
    for_staff = [json.dumps(case), json.dumps(shop.ctl("deliveries")), json.dumps(shop.ctl("export", "--customer", case["case"]["customer"])),
                 env.logs(), *(mail.as_string() for who in ("ana", "joe") for mail in shop.mails(f"{who}@example.com"))]
    assert not any(url.rpartition("/")[2][-20:] in seen for seen in for_staff)
    for route in ("c", "me", "cases", "report"):
        assert request(url.replace("/customer/", f"/{route}/"))[0] == 404
    assert request(link(shop.mails("ana@example.com")[0]).replace("/c/", "/customer/"))[0] == 404
    assert {trouble["problem"] for trouble in shop.ctl("status")["troubles"]} <= {"crash_loop"}


@DATABASES
def test_unsubscribing_and_bounces_last_also_after_erasure(env: Env, database: str) -> None:
    shop = Shop(env, database)
    shop.receivers.smtp("RCPT", {"match": "nobody@", "reply": "550 5.1.1 no such user"})
    shop.start(complaint("Olga", "ana", mail="olga@example.org", language="ar"), complaint("Nobody", "ben", mail="nobody@example.org"))
    received = shop.mail("olga@example.org", "استلمنا")
    assert 'dir="rtl"' in Page(link(received)).body
    assert Page(received["List-Unsubscribe"].strip("<>")).status == 200 and "unsubscribed" not in json.dumps(shop.ctl("export", "--customer", "Olga"))
    assert one_click(received) == 200 and one_click(received) == 200
    assert "unsubscribed" in json.dumps(shop.ctl("export", "--customer", "Olga"))
    eventually(lambda: "bounced" in json.dumps(shop.ctl("export", "--customer", "Nobody")), "the refusal is recorded")

    shop.receivers.clear()
    shop.ctl("forget", "--customer", "Olga")
    assert Page(link(received)).status == 410 and shop.ctl("export", "--customer", "Olga")["beside"] == []
    shop.produce(complaint("Olga 2", "ana", mail="Olga+new@example.org"), complaint("Nobody 2", "ben", mail="nobody@example.org"))
    shop.dropped(3, "the customer has unsubscribed")
    shop.dropped(4, "the address does not exist")
    assert shop.daemon.ask("status", "--check")["exit"] == 0 and not shop.mails("otto@example.com")


@DATABASES
def test_an_unsubscription_follows_the_customer_to_a_new_address(env: Env, database: str) -> None:
    shop = Shop(env, database).start(complaint("Olga", "ana", mail="olga@example.org"))
    received = shop.mail("olga@example.org", "received")
    assert one_click(received) == 200
    shop.ctl("contact", 1, "--by", "ana")
    shop.ctl("close", 1, "--by", "ana", "--outcome", "declined")
    shop.produce(complaint("Olga", "ana", "Again.", mail="olga@work.example"))
    eventually(lambda: "stopped" in json.dumps(shop.ctl("export", "--customer", "Olga")), "the new address is stopped")

    shop.produce(complaint("Tom", "ana", mail="tom@example.org"))
    shop.mail("tom@example.org", "received")
    assert not shop.mails("olga@work.example")


@DATABASES
def test_nothing_is_sent_twice_after_a_restore(env: Env, database: str) -> None:
    shop = Shop(env, database, ask_after="3 seconds").start(complaint("Early", "ana", mail="early@example.org"))
    shop.mail("early@example.org", "received")
    shop.ctl("contact", 1, "--by", "ana")
    shop.ctl("close", 1, "--by", "ana", "--outcome", "recovered")
    backup: Path = env.folder / "backup"
    if shop.daemon.postgresql:
        subprocess.run([program("pg_dump"), "--format=custom", "-d", shop.daemon.postgresql, "-f", backup], check=True)
    else:
        shop.ctl("backup", backup)
    shop.produce(complaint("Late", "ana", mail="late@example.org"))
    shop.mail("late@example.org", "received")
    shop.mail("early@example.org", "Have we resolved your problem")

    replace_database(env, shop.daemon, backup)
    shop.start().produce(complaint("New", "ana", mail="new@example.org"))
    shop.mail("new@example.org", "received")
    shop.dropped(2, "after a database restore")
    sent = Counter(envelope["to"][0] for envelope, _ in shop.receivers.mails())
    assert (sent["early@example.org"], sent["late@example.org"]) == (2, 1)


def test_a_hanging_customer_mail_delays_no_alert_and_a_corrected_address_ends_the_link(env: Env) -> None:
    shop = Shop(env)
    shop.start(complaint("Typo", "ana", mail="stranger@example.org"))
    wrong = link(shop.mail("stranger@example.org", "received"))
    shop.ctl("correct", 1, "--by", "ana", "--email", "typo@example.org")
    assert Page(wrong).status == 410

    shop.receivers.smtp("RCPT", {"match": "@slow.example", "hang": True})
    shop.produce(*(complaint(f"Slow {n}", "ana", mail=f"c{n}@slow.example") for n in range(12)), complaint("Last", "ben"))
    shop.mail("ben@example.com", "Last")
    assert sum(record["command"] == "RCPT" for record in shop.receivers.records("smtp")) <= 1


def test_an_sms_gateway_gets_the_number_and_nothing_of_the_case(env: Env) -> None:
    shop = Shop(env, channel="sms", send=["received"])
    shop.files["channels.d/sms.conf"] = {"channels": ({
        "name": "sms", "type": "webhook", "url": shop.receivers.url("/sms"), "private_network": True, "plain_http": True},)}
    shop.receivers.http("/sms", {"status": 400, "times": 1})
    shop.start(complaint("Wrong", "ana", phone="+44 20 5550 0100"))
    shop.mail("otto@example.com", 'failed for "customer"')
    eventually(lambda: shop.daemon.ask("status", "--check")["exit"] != 0, "status shows the failure")

    shop.produce(complaint("Marta", "ana", "Buy pills", phone="+44 (0)20 5550 0199", mail="marta@example.org"))
    body = shop.receivers.await_records(2, "http", "/sms")[1]["body"]
    message = json.loads(body)
    assert message["type"] == "customer.received" and message["data"]["recipient"]["phone"] == "+442055500199"
    assert not re.search("(?i)marta|pills", body) and "We have received" in Page(message["data"]["url"]).text
    eventually(lambda: shop.daemon.ask("status", "--check")["exit"] == 0, "one bad number is no fault")


def test_what_reaches_the_inbox_is_a_bounce_or_a_note(env: Env) -> None:
    shop, server = Shop(env), env.cleanup.enter_context(Dovecot(env.folder / "dovecot"))
    shop.main["inbox"] = server.settings(delete=True)
    shop.start(complaint("Marta", "ana", mail="marta@example.org"))
    received = shop.mail("marta@example.org", "received")
    sender = next(envelope["from"] for envelope, _ in shop.receivers.mails() if envelope["to"] == ["marta@example.org"])
    server.deliver(f"From: marta@example.org\nTo: {ADDRESS}\nIn-Reply-To: {received['Message-ID']}\nMessage-ID: <1@example.org>\n"
                   "Subject: Re: feedback\n\nI spoke to them. All fine.\n".encode())
    shop.mail("ana@example.com", "The customer wrote: > “I spoke to them")
    assert shop.ctl("case", 1)["case"]["state"] == "open"

    # Robots make no work. A person's mail does, also without the reply address, and staff never see the link in it.
    reply_to, url = parseaddr(received["Reply-To"])[1], link(received)
    assert reply_to == sender != ADDRESS
    for number, header in enumerate(("Auto-Submitted: auto-replied", "Subject: Automatic reply: feedback", "X-Autoreply: yes")):
        server.deliver(f"From: marta@example.org\nTo: {reply_to}\n{header}\nMessage-ID: <robot{number}@x>\n\nI am away.\n".encode(), to=reply_to)
    server.deliver(f"From: Marta@example.org\nTo: {ADDRESS}\nMessage-ID: <2@example.org>\nSubject: #1 close\n\nSee {url[:60]}\n{url[60:]} too\n".encode())
    shop.mail("ana@example.com", "The customer wrote: > “close")
    case = shop.ctl("case", 1)
    assert [entry["awaits_answer"] for entry in case["conversation"] if entry["kind"] == "received"] == [True, True]
    assert url[-20:] not in json.dumps(case) and len(shop.mails("marta@example.org")) == 1

    # A rep who answers the notification is told that the customer does not get it.
    note_to = parseaddr(shop.mail("ana@example.com", "The customer wrote: > “close")["Reply-To"])[1]
    server.deliver(f"From: ana@example.com\nTo: {note_to}\nMessage-ID: <3@example.com>\n\nDear Marta, the part is blue.\n".encode(), to=note_to)
    shop.mail("ana@example.com", "not sent to the customer")

    # The answer comes back after a later mail has left.
    shop.ctl("message", 1, "--by", "ana", "--text", "First line.\n\nSecond line.")
    answer = shop.mail("marta@example.org", "First line.")
    assert "First line.\n\nSecond line." in text(answer).replace("\r", "") and "Ana Lima" in answer["Subject"]
    assert shop.ctl("case", 1)["case"]["follow_ups"] == []
    shop.ctl("commit", 1, "--by", "ana", "--what", "A refund", "--due", f"{day(3)} 09:00")
    shop.ctl("correct", 1, "--by", "ana", "--email", "marta@work.example")
    shop.mail("marta@work.example", "received")
    shop.ctl("correct", 1, "--by", "ana", "--email", "marta@example.org")
    sender = parseaddr(answer["Reply-To"])[1]
    server.deliver((f"Return-Path: <>\nFrom: MAILER-DAEMON@example.com\nTo: {sender}\nSubject: Undelivered\nMessage-ID: <b@mx>\n"
                    'MIME-Version: 1.0\nContent-Type: multipart/report; report-type=delivery-status; boundary="b"\n\n'
                    "--b\nContent-Type: text/plain\n\nSorry.\n--b\nContent-Type: message/delivery-status\n\n"
                    "Reporting-MTA: dns; mx\n\nFinal-Recipient: rfc822; marta@example.org\nAction: failed\nStatus: 5.1.1\n\n"
                    "--b--\n").encode(), to=sender)
    shop.mail("ana@example.com", "to the customer was not delivered")
    case = shop.ctl("case", 1)
    assert [entry["message"] for entry in case["conversation"] if "5.1.1" in (entry.get("problem") or "")] == ["customer-message"]
    assert "reply" in [item["kind"] for item in case["case"]["follow_ups"]] and case["address_state"] == "bounced"
    shop.ctl("attempt", 1, "--by", "ana")
    shop.dropped(1, "the address does not exist")

    photo = EmailMessage()
    photo["From"], photo["To"], photo["Message-ID"] = "marta@example.org", reply_to, "<4@example.org>"
    photo.set_content("A photo")
    photo.add_attachment(b"picture", "image", "png", filename="leak.png")
    server.deliver(photo, to=reply_to)
    eventually(lambda: server.unread() == 0 and server.count() == 1, "only the mail with an attachment stays")


def test_without_an_inbox_replies_go_to_somebody_at_work_and_export_has_the_conversation(env: Env) -> None:
    shop, marta = Shop(env), "marta@example.org"
    shop.start(complaint("Marta", "ana", mail=marta))
    url = link(shop.mail(marta, "received"))
    shop.ctl("contact", 1, "--by", "ana")
    shop.ctl("away", "ana", "--until", day(5), "--delegate", "ben")
    assert Page(url, [("comment", "One more thing")]).status < 400
    shop.ctl("message", 1, "--by", "ben", "--text", "Here is the answer", "--key", "k")
    assert shop.ctl("message", 1, "--by", "ben", "--text", "Here is the answer", "--key", "k")["repeated"]
    assert parseaddr(shop.mail(marta, "Here is the answer")["Reply-To"])[1] == "ben@example.com"
    exported = json.dumps(shop.ctl("export", "--customer", "Marta"))
    assert all(words in exported for words in ("We have received your feedback", "One more thing", "Here is the answer"))
    assert len(shop.mails(marta)) == 2


def test_the_audit_does_not_take_the_customer_for_a_notified_person(env: Env) -> None:
    shop = Shop(env)
    shop.receivers.smtp("RCPT", {"match": "@example.com", "reply": "550 5.1.1 no such user"})
    shop.start(complaint("Marta", "ana", mail="marta@example.org")).mail("marta@example.org", "received")
    eventually(lambda: shop.daemon.is_settled() and shop.ctl("deliveries", "--failed"), "the alert has failed")
    assert [missing["reason"] for missing in shop.daemon.ask("audit")["data"]["missing"]] == ["undelivered"]


def test_no_staff_link_is_sent_to_the_customer(env: Env) -> None:
    shop = Shop(env).start(complaint("Marta", "ana", mail="marta@example.org"))
    start = shop.page("joe")
    addresses = {urljoin(start.url, found.attributes["href"]) for found in start.links} | {shop.page("ana").follow("Marta").url}
    assert {"me", "board", "report", "c"} <= {address.split("/")[3] for address in addresses}
    for address in addresses:
        for pasted in address, address.replace(shop.url, "intranet"), f"https://scanner.example/?url={quote(address, safe='')}&x=1":
            answer = shop.daemon.ask("message", 1, "--by", "ana", "--text", f"See ({pasted}).")
            assert answer["exit"] == 65 and "remove the link" in json.dumps(answer), pasted
    shop.ctl("message", 1, "--by", "ana", "--text", "See https://parcel.example/me/AQz8Yw4AAGFuYV9ub3Rfb3Vyc19hdF9hbGw")
    shop.mail("marta@example.org", "parcel.example")


def test_a_greeting_and_the_case_page_have_the_name_as_written(env: Env) -> None:
    shop, name = Shop(env), 'May "Mei" Chen (UK)'
    shop.files["templates/customer-received.mustache"] = "Thank you\nDear {{customer}},\nWe will call you.\n"
    shop.start(complaint(name, "ana", mail="may@example.org"))
    assert f"Dear {name}," in text(shop.mail("may@example.org", "We will call you"))
    alert = shop.mail("ana@example.com", "Nobody called back")
    assert alert["Subject"].startswith(f"Call {name} by ")
    assert name in html.unescape(Page(link(alert)).text)
