"""What a customer's mail adds to their case, and what happens to the rest."""

from __future__ import annotations

import json
import re
import subprocess
from datetime import timedelta
from email.message import EmailMessage
from email.utils import parseaddr

from delivery.test_customer_messages import Shop, link, text
from harness.company import complaint, day
from harness.core import CTL, Env, eventually
from harness.forms import Page
from harness.mailserver import ADDRESS
from intake.test_review import restart_later
from storage.test_erasure import run

MARTA = "marta@example.org"
OUTLOOK = f"From: Northlight <{ADDRESS}>\nSent: Monday, 11 January 2027 09:00\nTo: {MARTA}\nSubject: We have received your feedback\n\n"
GMAIL = f"On Mon, 11 Jan 2027 at 09:00, Northlight <{ADDRESS}>\nwrote:\n\n"


class Customer:
    """Answers the acknowledgement of case 1, through the mail server's pipe."""

    def __init__(self, env: Env):
        self.shop = Shop(env)
        self.shop.main["inbox"] = {"address": ADDRESS}
        self.shop.start(complaint("Marta", "ana", mail=MARTA))
        self.received, self.count = self.shop.mail(MARTA, "received"), 0

    def mail(self, body: str, subtype: str = "plain", **headers: str) -> EmailMessage:
        self.count += 1
        mail = EmailMessage()
        for name, value in ({"From": MARTA, "To": parseaddr(self.received["Reply-To"])[1], "Message_ID": f"<{self.count}@example.org>",
                             "Subject": f"Re: {self.received['Subject']}"} | headers).items():
            mail[name.replace("_", "-")] = value
        mail.set_content(body, subtype)
        return mail

    def send(self, mail: EmailMessage) -> int:
        return subprocess.run([str(CTL), "-s", self.shop.daemon.socket, "mail"], input=mail.as_bytes(), capture_output=True, check=False).returncode

    def said(self) -> list[dict]:
        return [entry for entry in self.shop.ctl("case", 1)["conversation"] if entry["kind"] == "received"]

    def writes(self, body: str, subtype: str = "plain", **headers: str) -> str:
        before = len(self.said())
        assert self.send(self.mail(body, subtype, **headers)) == 0
        added, = self.said()[before:]
        return added["text"]


def test_only_what_we_sent_is_removed_from_a_reply(env: Env) -> None:
    marta = Customer(env)
    ours = text(marta.received).replace("\r", "")
    quoted = "".join(f"> {line}\n" for line in ours.splitlines())
    ours_html = marta.received.get_body(("html",)).get_content()
    for body, wanted in (
            (f"Still cold.\n\n{GMAIL}{quoted}", "Still cold."),
            (f"Nobody came.\n\nSent from my iPhone\n\n________________________________\n{OUTLOOK}{ours}", "Nobody came."),
            (f"{OUTLOOK}{ours}\nI cancel on Friday.", "I cancel on Friday."),
            (f"See below.\n\n{OUTLOOK}" + ours.replace("know a good time to call.", "know a good time to call.\nNo\n"), "See below.\n\nNo"),
            (f"Thanks.\n{GMAIL}{quoted}> Mornings only", "Thanks.\n\n> Mornings only"),
            *((same, same) for same in ("My booking was:\nFrom: London\nTo: Paris\nDate: 4 January\nI want 300 EUR back.",
                                        "You overcharged me by\n>500 EUR\nfix it", "Kind of late.\nRegards\nCall 07700 900555")),
            (f"Call.\n{GMAIL}" + re.sub(r"http\S+", "https://scan.example/s/Ab12", quoted) + "https://photos.example/1", "Call.\n\nhttps://photos.example/1"),
            ("Two things\n--\nRefund me", "Two things\nRefund me")):
        assert marta.writes(body) == wanted
    assert marta.writes(f'<p>Too late.</p><div id="divRplyFwdMsg">{OUTLOOK.replace(chr(10), "<br>")}</div>{ours_html}<p>Call me.</p>',
                        "html").split() == ["Too", "late.", "Call", "me."]
    assert marta.writes("Thanks, Jo", Subject="Use my new number") == "Use my new number\nThanks, Jo"
    assert marta.writes("Thanks, Jo", Subject=f"Re: {marta.received['Subject']} - NO").endswith(" - NO\nThanks, Jo")

    again, count = marta.mail(f"Once.\n{GMAIL}> Once."), len(marta.said())
    assert marta.send(again) == marta.send(again) == 0 and len(marta.said()) == count + 1
    assert link(marta.received)[-20:] not in json.dumps(marta.shop.ctl("case", 1))


def test_mail_that_is_not_plainly_the_customers_is_marked_and_a_refusal_is_seen(env: Env) -> None:
    marta = Customer(env)
    shop, page = marta.shop, link(marta.received)
    marta.writes("A ticket was filed", Auto_Submitted="auto-generated")
    shop.mail("ana@example.com", "may be an automatic")
    marta.writes("Ring my mobile", Subject="Out of office this week")
    assert marta.send(marta.mail("Back on Monday", Subject="Automatic reply: hello", Auto_Submitted="auto-generated")) == 0
    marta.writes("Any news?", Precedence="bulk")
    assert len(marta.said()) == 3 and shop.ctl("case", 1)["case"]["follow_ups"] == []
    marta.writes("I will cancel my contract.", Auto_Submitted="auto-generated")
    shop.mail("ana@example.com", "cancel my contract")
    assert marta.send(marta.mail("Hello?", From="lost@example.org", To=re.sub("[a-z0-9]{6}@", "aaaaaa@", marta.mail("")["To"]))) == 65
    shop.mail("otto@example.com", "was not added to any case")

    assert marta.writes("I spoke to them", From="ana@example.com") == "[From: ana@example.com] I spoke to them"
    shop.mail("ana@example.com", "I spoke to them")
    assert shop.ctl("case", 1)["case"]["state"] == "open"
    marta.writes("My own words")
    assert "My own words" in Page(page).text and not any(words in Page(page).text for words in ("I spoke", "ticket", "mobile"))

    for command in "export", "forget":
        code, said = run(shop, command, "--customer", "Ana@example.com")
        assert code == 65 and "Marta" in said and "sender of a message" in said, said
    shop.ctl("forget", "--customer", "Marta")
    assert run(shop, "forget", "--customer", "ana@example.com")[0] == 0
    assert marta.send(marta.mail("A new problem")) == 65
    assert "A long text" in Page(page, [("comment", "A long text")]).body


def test_who_resumes_messages_hears_of_a_cancellation_that_they_missed(env: Env) -> None:
    shop = Customer(env).shop
    shop.ctl("appointment", 1, "--by", "ana", "--at", f"{day(3)} 09:00")
    page = link(shop.mail(MARTA, "is confirmed for"))
    assert Page(f"{page}?unsubscribe", [("List-Unsubscribe", "One-Click")]).status == 200
    assert "tell them yourself" in shop.ctl("cancel", 1, "--by", "ana")["warning"]
    eventually(lambda: shop.ctl("case", 1)["conversation"][-1].get("problem") == "the customer has unsubscribed", "it is dropped")
    assert Page(f"{page}?resume", [("resume", "")]).status == 200
    shop.mail(MARTA, "appointment has been cancelled")


def test_a_mail_is_a_contact_only_after_the_reps_message_was_accepted(env: Env) -> None:
    customer = Customer(env)
    shop = customer.shop
    shop.receivers.smtp("RCPT", {"reply": "452 4.2.2 Mailbox full", "match": MARTA})
    shop.ctl("message", 1, "--by", "ana", "--text", "The refund is on its way")
    eventually(lambda: any(row["attempts"] and row["state"] == "pending" for row in shop.ctl("case", 1)["deliveries"]), "it stays queued")
    customer.writes("Why has nobody been in touch?")
    assert shop.ctl("cases")[0]["state"] == "open"

    shop.receivers.smtp("RCPT")
    restart_later(env, shop.daemon, timedelta(minutes=20))
    shop.mail(MARTA, "The refund is on its way")
    eventually(shop.daemon.is_settled, "the acceptance is recorded")
    customer.writes("Thank you, that helps.")
    assert shop.ctl("cases")[0]["state"] == "contacted"
