"""Answers by mail: what a rep replies to an alert reaches the case, and nobody else's does."""

from __future__ import annotations

import smtplib
import subprocess
from email.message import EmailMessage
from email.utils import parseaddr
from typing import Any, Callable, Optional

from harness.core import CTL, PEOPLE, Daemon, Env, answers, eventually
from harness.mailserver import ADDRESS, Dovecot, Postfix
from mocks.receivers import Receivers


class Office:
    """A company whose people have mail and nothing else, and Ana's unhappy customer."""

    def __init__(self, env: Env, **ana: str):
        self.server = env.cleanup.enter_context(Dovecot(env.folder / "dovecot"))
        self.receivers: Receivers = env.receivers(http=0, smtp=0)
        kafka = env.kafka()
        topic = env.topic(kafka)
        people = [row | {"channels": "mail"} | (ana if row["id"] == "ana" else {}) for row in PEOPLE]
        mail = {"name": "mail", "type": "email", "smtp": f"smtp://127.0.0.1:{self.receivers.ports['smtp']}",
                "from": f"Follow-up <{ADDRESS}>", "tls": "none", "private_network": True}
        self.daemon: Daemon = env.daemon(env.config(kafka, topic, self.receivers, {
            "closedloopd.conf": {"inbox": self.server.settings()}, "people.csv": people,
            "channels.d/hooks.conf": {"channels": (mail,)}})).start()
        answer = answers(1)[0] | {"response_id": "r-1"}
        answer["answers"] = {"nps": 2, "reason": "Nobody called back."}
        answer["account"]["territory"] = "UKI"
        kafka.produce(topic, [answer])
        self.alert = self.got("ana", lambda mail: "#1" in mail["Subject"])

    def got(self, who: str, fits: Callable[[EmailMessage], bool]) -> EmailMessage:
        def find() -> Any:
            return next((mail for envelope, mail in self.receivers.mails()
                         if envelope["to"] == [f"{who}@example.com"] and fits(mail)), None)
        return eventually(find, f"a mail reaches {who}")

    def reply(self, text: str, sender: str = "ana", **headers: str) -> None:
        """As a phone's mail program writes it."""
        to = parseaddr(self.alert["Reply-To"])[1]
        mail = EmailMessage()
        mail["From"], mail["To"] = f"{sender.title()} <{sender}@example.com>", to
        mail["Subject"], mail["In-Reply-To"] = f"Re: {self.alert['Subject']}", self.alert["Message-ID"]
        mail["Message-ID"] = f"<{abs(hash((text, sender)))}@phone.example.com>"
        for name, value in headers.items():
            mail[name.replace("_", "-")] = value
        mail.set_content(f"{text}\n\nSent from my iPhone\n\n> On 23 Dec 2026, at 09:02, Follow-up <{to}> wrote:\n> Call Maria\n")
        self.server.deliver(mail, to=to)

    def hand_over(self, rest: str, answered: Optional[EmailMessage] = None) -> None:
        """Ana's reply as a mail server gives it to closedloopctl; from behind its first headers on."""
        to = parseaddr((answered or self.alert)["Reply-To"])[1]
        done = subprocess.run([str(CTL), "-s", self.daemon.socket, "mail"], input=f"From: Ana <ana@example.com>\nTo: {to}\n{rest}",
                              text=True, capture_output=True, check=False)
        assert done.returncode == 0, done

    def owner(self) -> str:
        return self.daemon.ctl("case", 1)["case"]["owner"]

    def state(self) -> str:
        return self.daemon.ctl("case", 1)["case"]["state"]

    def all_is_read(self) -> None:
        eventually(lambda: self.server.unread() == 0, "the mailbox is read")


def test_a_reply_says_that_the_customer_was_reached_and_another_takes_it_back(env: Env) -> None:
    office = Office(env)
    html = office.alert.get_body(("html",)).get_content()  # type: ignore[union-attr]
    assert "mailto:loop+" in html and "I%20spoke%20to%20them" in html and "closedloopctl" not in html
    office.reply("no answer, I'll try again")
    eventually(lambda: office.daemon.ctl("case", 1)["case"]["attempts"] == 1, "the attempt is recorded")
    office.reply("Called her, all fine. She gets a new card.")
    eventually(lambda: office.state() == "contacted", "the contact is recorded")
    told = office.got("ana", lambda mail: "call logged" in mail.as_string())
    assert told["Auto-Submitted"]
    told.replace_header("Reply-To", ADDRESS)                            # some programs answer the sender all the same
    office.alert = told
    office.reply("undo")
    eventually(lambda: office.state() == "open", "it is taken back")
    contact = next(event for event in office.daemon.ctl("case", 1)["events"] if event["kind"] == "contact")
    assert contact["by"] == "ana" and contact["detail"]["door"] == "mail" and "new card" in contact["detail"]["note"]


def test_what_is_no_answer_of_theirs_changes_nothing(env: Env) -> None:
    office = Office(env)
    before = [event["kind"] for event in office.daemon.ctl("case", 1)["events"]]
    office.reply("I spoke to them", sender="ben")                       # forwarded to somebody else
    office.reply("I spoke to them", sender="stranger")
    office.reply("I spoke to them", Auto_Submitted="auto-replied")      # out of office
    office.server.deliver(b"From: ana@example.com\nTo: loop@example.com\nSubject: #1\nMessage-ID: <x@y>\n\nI spoke to them\n")
    office.all_is_read()
    assert [event["kind"] for event in office.daemon.ctl("case", 1)["events"]] == before and office.state() == "open"


def test_a_mail_that_comes_back_is_known_and_operators_hear_of_it(env: Env) -> None:
    office = Office(env)
    to = parseaddr(office.alert["Reply-To"])[1]
    bounce = (f"Return-Path: <>\nFrom: MAILER-DAEMON@example.com\nTo: {to}\nSubject: Undelivered Mail Returned to Sender\n"
              "Message-ID: <b1@mx.example.com>\nAuto-Submitted: auto-replied\nMIME-Version: 1.0\n"
              "Content-Type: multipart/report; report-type=delivery-status; boundary=\"b\"\n\n--b\nContent-Type: text/plain\n\n"
              "It could not be delivered.\n--b\nContent-Type: message/delivery-status\n\nReporting-MTA: dns; mx.example.com\n\n"
              "Final-Recipient: rfc822; ana@example.com\nAction: failed\nStatus: 5.1.1\n\n--b--\n")
    office.server.deliver(bounce.encode(), to=to)
    eventually(lambda: [d["detail"] for d in office.daemon.ctl("deliveries", "--failed")] == ["the email bounced: 5.1.1"],
               "the alert counts as failed")


def test_a_mail_server_can_hand_replies_over_instead(env: Env) -> None:
    office = Office(env)
    office.hand_over("Message-ID: <p1@example.com>\n\nspoke to her\n")
    assert office.state() == "contacted"


def test_a_mailbox_that_cannot_be_read_is_said_and_read_again(env: Env) -> None:
    office = Office(env)
    office.server.stop()
    eventually(lambda: office.daemon.ctl("status")["inbox"], "status says it")
    office.server.start()
    office.reply("spoke to her")
    eventually(lambda: office.state() == "contacted", "the reply is read")
    assert office.daemon.ctl("status")["inbox"] is None


def test_mails_without_an_id_are_told_apart_and_long_ones_count(env: Env) -> None:
    office = Office(env)
    for _ in range(2):
        office.hand_over("\nno answer\n")
    assert office.daemon.ctl("case", 1)["case"]["attempts"] == 1
    office.hand_over("\nspoke to her\n\n" + "She told me all of it, from the first day on.\n" * 200)
    assert office.state() == "contacted"


def test_who_gave_the_case_away_by_mail_can_take_that_back_and_do_nothing_else(env: Env) -> None:
    office = Office(env)
    office.hand_over("Message-ID: <n1@example.com>\n\nnot mine\n")
    assert office.owner() == "joe"
    told = office.got("ana", lambda mail: "the case is now assigned to someone else" in mail.as_string())
    for i, mail in enumerate((office.alert, told)):
        office.hand_over(f"Message-ID: <s{i}@example.com>\n\nClose as lost\n", mail)
    assert office.state() == "open"
    office.hand_over("Message-ID: <u1@example.com>\n\nundo\n")
    assert office.owner() == "ana"
    office.hand_over("Message-ID: <n2@example.com>\n\nnot mine\n")
    for i, mail in enumerate((office.alert, told)):
        office.hand_over(f"Message-ID: <c{i}@example.com>\n\nspoke to her\n", mail)
    assert office.state() == "open"


def test_a_real_mail_server_carries_the_alert_the_reply_and_what_could_not_be_delivered(env: Env) -> None:
    """Joe has no mailbox there: it takes the mail all the same, and sends it back later."""
    inbox = env.cleanup.enter_context(Dovecot(env.folder / "dovecot"))
    server = env.cleanup.enter_context(Postfix(inbox, ("ana", "ines")))
    kafka = env.kafka()
    topic = env.topic(kafka)
    mail = {"name": "mail", "type": "email", "smtp": f"smtp://127.0.0.1:{server.port}", "from": f"Follow-up <{ADDRESS}>",
            "tls": "none"}
    daemon = env.daemon(env.config(kafka, topic, None, {
        "closedloopd.conf": {"inbox": inbox.settings(), "operators": ["ines"]},
        "people.csv": [row | {"channels": "mail"} for row in PEOPLE], "channels.d/hooks.conf": {"channels": (mail,)}})).start()
    answer = answers(1)[0] | {"response_id": "r-1"}
    answer["answers"] = {"nps": 2, "reason": "Nobody called back."}
    answer["account"]["territory"] = "UKI"
    kafka.produce(topic, [answer])
    alert = eventually(lambda: next(iter(server.read("ana")), None), "Ana has the alert")

    daemon.ctl("escalate", 1, "--by", "ana", "--note", "He knows them.")
    eventually(lambda: daemon.ctl("deliveries", "--failed"), "the mail to Joe came back")
    told = eventually(lambda: next((mail for mail in server.read("ines") if "joe" in mail.as_string()), None), "operators hear of it")
    assert "no such mailbox" in told.as_string() or "5.1.1" in told.as_string(), told.as_string()

    reply = EmailMessage()
    reply["From"], reply["To"], reply["Subject"] = "Ana <ana@example.com>", alert["Reply-To"], f"Re: {alert['Subject']}"
    reply["Message-ID"] = "<1@phone.example.com>"
    reply.set_content("I spoke to them")
    with smtplib.SMTP("127.0.0.1", server.port) as phone:
        phone.send_message(reply)
    eventually(lambda: daemon.ctl("case", 1)["case"]["state"] == "contacted", "her reply is a contact")
    eventually(lambda: any("call logged" in mail.as_string() for mail in server.read("ana")), "she hears of it")
    assert daemon.stop() == 0
