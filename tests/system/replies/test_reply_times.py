"""A reply counts from its arrival, a late one is asked when the call was, and no mail is lost in the mailbox."""

import re
import subprocess
import time
from contextlib import closing
from datetime import UTC, datetime, timedelta
from email.utils import format_datetime, parseaddr

import pytest
from delivery.test_customer_messages import Shop, text
from harness.chats import secret_file
from harness.company import complaint
from harness.core import CTL, eventually
from harness.forms import Page
from harness.mailserver import ADDRESS, Dovecot
from harness.reply_team import reply_to
from mocks.graph import Graph

from replies import test_chat_buttons as slack
from replies import test_telegram as telegram
from replies.test_customer_mail import MARTA, Customer
from replies.test_inbox import provider

ANA = "ana@example.com"


def ago(hours):
    return (datetime.now(UTC) - timedelta(hours=hours)).replace(second=0, microsecond=0)


class Overdue(Shop):
    """Ana's case is six hours past its deadline."""

    def __init__(self, env, inbox="pipe", **settings):
        super().__init__(env)
        self.server = None
        self.main["inbox"] = {"address": ADDRESS}
        if inbox == "imap":
            self.server = env.cleanup.enter_context(Dovecot(env.folder / "dovecot"))
            self.main["inbox"] = self.server.settings(**settings)
        elif inbox == "graph":
            identity, client = provider(env)
            self.server = env.cleanup.enter_context(closing(Graph(env.folder, identity.claims)))
            self.main |= {"oauth": (client,),
                          "inbox": {"graph": self.server.url, "oauth": "idp", "ca_file": str(self.server.certificate), "every": "1 second"}}
        if self.server:
            self.server.deliver(b"From: old@example.org\n\nRead before the first start\n", at=ago(99).timestamp(), is_read=True)
        self.start(complaint("Marta", "ana", hours_ago=30))
        self.alert = self.mail(ANA, "Nobody called back")

    def reply(self, words, at=None, **headers):
        mail = reply_to(self.alert, words, Date=format_datetime(ago(29.5)), **headers)
        if at and not self.server:
            mail["Received"] = f"from phone (helo; x) by mx (Postfix) id 4F; {format_datetime(at)} (UTC)"
        if at:
            mail["Received"] = f"by phone; {format_datetime(ago(29.5))}"
        if self.server:
            self.server.deliver(mail, at=at and at.timestamp())
        else:
            subprocess.run([CTL, "-s", self.daemon.socket, "mail"], input=bytes(mail), check=True)

    def time(self, name="contacted_at"):
        return datetime.fromisoformat(eventually(lambda: self.ctl("case", 1)["case"].get(name), f"the case has {name}"))

    def notes(self):
        return [event["detail"]["note"] for event in self.ctl("case", 1)["events"] if event["kind"] == "note"]


@pytest.mark.parametrize("inbox", ["pipe", "imap", "graph"])
def test_a_reply_counts_from_its_arrival(env, inbox):
    shop, called, closed = Overdue(env, inbox), ago(29), ago(20)
    shop.reply("Happy New Year!\n\nI spoke to them.", called)
    assert shop.time() == called
    assert "When was" not in text(shop.mail(ANA, "undo"))
    shop.reply("Close as recovered", closed)
    assert shop.time("closed_at") == closed


def test_a_call_counts_although_the_case_was_reassigned_while_the_reply_waited(env):
    shop, called = Overdue(env), ago(29)
    shop.ctl("assign", 1, "--to", "ben")
    shop.reply("I spoke to them", called)
    assert shop.time() == called


def test_a_late_reply_is_asked_when_the_call_was(env):
    shop, called = Overdue(env), ago(28)
    shop.reply(f"{called:%A %H:%M}")
    assert shop.ctl("case", 1)["case"]["state"] == "open"
    shop.reply("Spoke to her, she is happy, please close the case")
    shop.alert = shop.mail(ANA, "When was the call? It will count as late")
    for count, unusable in enumerate(("yesterday", f"{ago(40):%A %H:%M}"), 1):
        shop.reply(unusable)
        shop.mail(ANA, "Reply with a day and time", count)
    shop.reply(f"{called:%A %H:%M}")
    assert shop.time() == shop.time("first_contact_at") == called
    assert f"{called:%H:%M}" in shop.mail(ANA, "If that's not right")["Subject"]


def test_a_reply_can_state_the_time_of_the_call(env):
    shop, called = Overdue(env), ago(28)
    shop.reply(f"I spoke to her on {called:%A at %H:%M}")
    assert shop.time() == called


def test_a_telegram_message_counts_from_its_date_and_can_answer_the_question(env):
    chat, written, called = telegram.Chat(env, ago(30)), ago(2), ago(28)
    chat.bot.write(telegram.ANA, "I spoke to them", chat.alert, date=int(written.timestamp()))
    question, = eventually(lambda: [n for n, message in chat.bot.of(telegram.ANA) if "When was" in message["text"]], "she is asked")
    assert datetime.fromisoformat(chat.case()["contacted_at"]) == written
    chat.bot.write(telegram.ANA, called.isoformat(), question)
    eventually(lambda: datetime.fromisoformat(chat.case()["contacted_at"]) == called, "the earlier time counts")


def test_a_slack_button_counts_from_its_timestamp(env):
    office, pressed = slack.Office(env, "slack-app", ago(30), token=secret_file(env, "bot-token", "xoxb-hunter2"),
                                   signing_secret=secret_file(env, "signing", slack.SIGNING)), ago(2)
    office.press(slack.buttons(office.alert)["I spoke to them"], pressed=pressed.timestamp())
    eventually(lambda: "When was the call?" in str(office.got(slack.POST)), "she is asked")
    assert datetime.fromisoformat(office.case()["contacted_at"]) == pressed


def test_the_page_asks_when_a_late_call_was(env):
    shop, called = Overdue(env), ago(28)
    page = Page(re.search(r"http\S+", text(shop.alert))[0]).submit(result="spoke", next="recovered")
    assert "When was the call?" in page.text
    page = page.submit(("called-at", f"{ago(40):%FT%H:%M}"), result="spoke-earlier")
    assert "before the customer's response" in page.text
    page = page.submit(("called-at", f"{called:%FT%H:%M}"), result="spoke-earlier")
    assert shop.time() == called and "When was the call?" not in page.text


@pytest.mark.parametrize("inbox", ["imap", "graph"])
def test_mail_that_somebody_has_opened_is_processed_unless_it_predates_the_first_start(env, inbox):
    shop = Overdue(env, inbox)
    shop.reply("Part one is ordered")
    eventually(lambda: shop.server.unread() == 0, "the reply is processed")
    shop.mail(ANA, "saved as a note")
    assert shop.daemon.stop() == 0
    shop.server.deliver(reply_to(shop.alert, "Part two is ordered"), at=time.time() + 1, is_read=True)
    shop.start()
    eventually(lambda: shop.notes() == ["Part one is ordered", "Part two is ordered"], "the opened reply is processed")
    assert "not applied" not in shop.daemon.log.read_text(encoding="utf-8")


@pytest.mark.parametrize("by", ["ana", "ben"])
def test_a_reply_keeps_a_commitment_and_reports_a_loss_after_closing(env, by):
    shop = Overdue(env)
    shop.ctl("contact", 1, "--by", "ana")
    shop.ctl("commit", 1, "--by", "ana", "--what", "A refund", "--due", "2 days")
    shop.ctl("close", 1, "--by", "ana", "--outcome", "recovered")
    shop.reply("Mark as done.")
    assert shop.ctl("case", 1)["events"][-1]["kind"] == "kept"
    if by == "ben":
        shop.ctl("away", "ana", "--until", "3 days", "--delegate", "ben")
        shop.ctl("note", 1, "--note", "She wants to cancel")
        shop.alert = shop.mail("ben@example.com", "She wants to cancel")
    shop.reply("Close as lost")
    case = shop.ctl("case", 1)
    assert (case["events"][-1]["by"], case["case"]["outcome"]) == (by, "lost")


def test_mail_that_matches_no_case_is_kept_and_reported_once_a_day(env):
    shop = Overdue(env, "imap", delete=True)
    shop.reply("Away", To=ADDRESS, **{"Auto-Submitted": "auto-replied"})
    shop.reply("You promised a call. I will cancel.", From="private@example.org", To=ADDRESS)
    notice = shop.mail("otto@example.com", "where such emails are kept")
    assert "1 incoming email matched no case" in notice["Subject"] and "cancel" not in text(notice)
    shop.reply("Who has these?", To=ADDRESS, Subject="Re: Your team")
    assert shop.mail(ANA, "can't reply to summaries")["Subject"] == "Nothing was recorded"
    shop.reply("I spoke to them", To=ADDRESS, Subject="Re: about #1")
    refusal = shop.mail(ANA, "was not sent to the case's reply address")
    assert "undo" not in text(refusal)
    shop.alert = refusal
    shop.reply("I spoke to them")
    shop.time()
    eventually(lambda: shop.server.unread() == 0 and shop.server.count() == 4, "only the automatic and the recorded mail are deleted")
    assert sum("matched no case" in mail["Subject"] for mail in shop.mails("otto@example.com")) == 1


def test_staff_mail_that_was_answered_is_not_reported_to_operators(env):
    shop = Overdue(env)
    shop.reply("Who has these?", To=ADDRESS, Subject="Re: Your team")
    shop.mail(ANA, "can't reply to summaries")
    shop.reply("You promised a call.", From="private@example.org", To=ADDRESS)
    shop.reply("And these?", To=ADDRESS, Subject="Re: Your team")
    assert "1 incoming email matched no case" in shop.mail("otto@example.com", "may be waiting")["Subject"]


@pytest.mark.parametrize("is_contacted", [False, True])
def test_an_answer_to_a_request_for_help_is_passed_on(env, is_contacted):
    shop = Overdue(env)
    if is_contacted:
        shop.ctl("contact", 1, "--by", "ana")
    shop.ctl("escalate", 1, "--by", "ana", "--note", "May I refund it?")
    shop.alert = shop.mail("joe@example.com", "May I refund it?")
    shop.reply("Yes, go ahead")
    shop.mail(ANA, "Yes, go ahead")
    receipt = shop.mail("joe@example.com", "undo")
    assert receipt["Subject"] == "Marta: your note was passed on to Ana Lima (#1)" and "has not changed" not in text(receipt)
    shop.alert = receipt
    shop.reply("undo")
    eventually(lambda: "undo" in [event["kind"] for event in shop.ctl("case", 1)["events"]], "the receipt's advice works")


@pytest.mark.parametrize("is_redacted", [False, True])
def test_a_spam_report_unsubscribes_the_customer(env, is_redacted):
    marta = Customer(env)
    sender = f"Original-Mail-From: <{parseaddr(marta.received['Reply-To'])[1]}>\n" * is_redacted
    for kind in "not-spam", "abuse":
        report = (f"From: fbl@example.net\nTo: {ADDRESS}\nContent-Type: multipart/report; report-type=feedback-report; boundary=b\n\n"
                  f"--b\n\nAbout {MARTA}\n--b\nContent-Type: message/feedback-report\n\nFeedback-Type: {kind}\nVersion: 1\n{sender}\n"
                  f"--b\nContent-Type: message/rfc822\n\n{'To: redacted' if is_redacted else marta.received}\n--b--\n")
        subprocess.run([CTL, "-s", marta.shop.daemon.socket, "mail"], input=report.encode(), check=True)
        assert ("unsubscribed" in marta.shop.output("case", "1")) == (kind == "abuse")
