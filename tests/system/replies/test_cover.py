"""Former owners and substitutes can answer what they were asked, on the page and by mail alike."""

import re
import subprocess
from datetime import timedelta

import pytest
from delivery.test_customer_messages import Shop, link, text
from harness.company import complaint, day
from harness.core import CTL, eventually
from harness.forms import Page
from harness.mailserver import ADDRESS
from harness.reply_team import reply_to, tap
from intake.test_review import restart_later
from web.test_conversation_pages import offered

ANA, BEN, JOE, MARTA = "ana@example.com", "ben@example.com", "joe@example.com", "marta@example.org"


class Office(Shop):
    """Ben is Ana's delegate, and Ana has been alerted to Marta's case."""

    def __init__(self, env):
        super().__init__(env, per_address=20)
        self.main["inbox"] = {"address": ADDRESS}
        self.people = {who: row | {"delegate": "ben" if who == "ana" else ""} for who, row in self.people.items()}
        self.start(complaint("Marta", "ana", mail=MARTA))
        self.alert = self.mail(ANA, "Nobody called back")
        self.customers_link = link(self.mail(MARTA, "received your feedback"))

    def hand_in(self, mail):
        subprocess.run([CTL, "-s", self.daemon.socket, "mail"], input=bytes(mail), check=True)

    def reply(self, mail, words):
        self.hand_in(reply_to(mail, words))

    def case(self):
        return self.ctl("case", 1)["case"]

    def acts(self, who):
        return [(event["kind"], event["detail"].get("note")) for event in self.ctl("case", 1)["events"] if event["by"] == who]

    def ana_falls_ill(self):
        self.ctl("away", "ana", "--until", day(1))

    def case_moves_to_ben(self):
        self.ana_falls_ill()
        eventually(lambda: self.case()["owner"] == "ben", "Ben has the case")


def test_a_former_owners_call_counts_after_an_absence(env):
    office = Office(env)
    office.case_moves_to_ben()
    office.reply(office.alert, "I spoke to them. She wants a refund.")
    assert office.case()["state"] == "contacted" and office.acts("ana") == [("contact", "She wants a refund.")]
    assert office.mail(ANA, "assigned to someone else")["Subject"] == "Your reply was saved (#1)"
    office.mail(BEN, "Ana Lima")


def test_a_former_owner_reports_a_call_on_the_page(env):
    office = Office(env)
    office.case_moves_to_ben()
    Page(office.customers_link, [("comment", "A secret of the new owner's")])
    page = Page(link(office.alert))
    assert "now assigned to Ben Okoye" in page.text
    saved = page.submit(result="spoke", spoke_note="All is well")
    assert "Saved." in saved.text and "secret" not in saved.text
    case = office.case()
    assert case["state"] == "contacted" and "reply" in {work["kind"] for work in case["follow_ups"]}
    assert Page(page.url, [("result", "recovered")]).status != 500 and office.case()["state"] == "contacted"


def test_a_form_that_arrives_after_a_reassignment_is_kept_as_a_report(env):
    office = Office(env)
    page = Page(link(office.alert))
    office.ctl("assign", 1, "--to", "dan", "--by", "joe")
    saved = page.submit(result="spoke", spoke_note="All is well.", next="recovered")
    assert "Saved. You added a note." in saved.text and "Not saved: the case was not closed" in saved.text
    page.submit(result="spoke", spoke_note="All is well.", next="recovered")
    assert "Not saved: no commitment" in page.submit(result="spoke", next="commit", promise="A refund", due=day(3)).text
    saved = page.submit(result="voicemail", attempt_note="Try after five")
    assert "Saved." in saved.text and "Not saved" not in saved.text
    saved = page.submit(result="lost", close_note="She has cancelled")
    assert "Not saved: the case was not closed" in saved.text
    assert [note for _, note in office.acts("ana")] == [
        "I spoke to them. All is well. Suggested outcome: recovered", f"I spoke to them. Promised by {day(3)} 17:00: A refund",
        "I left a message. Try after five", "Suggested outcome: lost. She has cancelled"]
    assert office.case()["state"] == "open" and office.case()["attempts"] == 0
    office.mail("dan@example.com", "She has cancelled")
    assert "Not saved" not in saved.submit(result="spoke").text

    for fields in [("result", "help"), ("help-note", "Please")], [("result", "in-an-hour")], [("result", "note")]:
        refused = Page(page.url, fields)
        assert "Not saved" in refused.text and "do anything else" not in refused.text


def test_a_form_that_cannot_be_kept_says_so(env):
    office = Office(env)
    page = Page(link(office.alert))
    office.ctl("close", 1, "--by", "joe", "--outcome", "duplicate")
    assert "Not saved" in page.submit(result="voicemail").text
    for change, status in ({"email": "roth@example.com"}, 410), ({"until": day(-2)}, 404):
        office.people["ana"] |= change
        office.configure()
        office.ctl("reload", "--yes")
        refused = page.submit(result="spoke")
        assert refused.status == status and "Not saved" in refused.text and "Not saved" not in Page(page.url).text


def test_other_reports_are_notes_and_the_receipts_are_alike(env):
    office = Office(env)
    office.ctl("assign", 1, "--to", "dan", "--by", "joe")
    office.reply(office.alert, "I spoke to them")
    office.reply(office.alert, "No answer")
    Page(link(office.alert)).submit(result="spoke", spoke_note="She rang me")
    assert office.case()["state"] == "open" and office.case()["attempts"] == 0
    office.ctl("close", 1, "--by", "dan", "--outcome", "lost")
    office.reply(office.alert, "She told me at the fair that she would stay")
    notes = ["I spoke to them", "No answer", "I spoke to them. She rang me", "She told me at the fair that she would stay"]
    assert office.acts("ana") == [("note", note) for note in notes]
    receipts = {(mail["Subject"], text(mail)) for mail in (office.mail(ANA, "assigned to someone else", count) for count in (1, 2, 3))}
    assert len(receipts) == 1
    office.mail("dan@example.com", "She rang me")


def test_a_call_is_a_note_once_the_case_has_reopened_or_closed(env):
    office = Office(env)
    office.case_moves_to_ben()
    office.ctl("contact", 1, "--by", "ben")
    office.ctl("close", 1, "--by", "ben", "--outcome", "recovered")
    office.reply(office.alert, "I spoke to them")
    office.ctl("mark", 1, "--by", "ben", "--as", "no")
    office.reply(office.alert, "I spoke to them")
    assert office.case()["state"] == "open" and office.acts("ana") == [("note", "I spoke to them")] * 2


def closed_while_ana_is_away(env, message="We have decided to cancel our contract."):
    office = Office(env)
    office.ctl("contact", 1, "--by", "ana")
    office.ctl("close", 1, "--by", "ana", "--outcome", "recovered")
    office.ana_falls_ill()
    Page(office.customers_link, [("comment", message)])
    return office, office.mail(BEN, message)


def test_a_substitute_amends_only_while_covering(env):
    office, mail = closed_while_ana_is_away(env)
    page = Page(link(mail)).submit(result="spoke", meaning="neither")
    page = page.submit(result="amend", outcome="partly")
    assert office.case()["outcome"] == "partly"
    office.ctl("away", "ana", "--back")
    assert page.submit(result="amend", outcome="lost").status == 409
    office.reply(mail, "Close as lost")
    assert office.case()["outcome"] == "partly"


@pytest.mark.parametrize(("words", "kind"), [("Yes", "contact"), ("No, she was not at home", "attempt"), ("No, I forgot", "note")])
def test_a_reply_answers_whether_they_met(env, words, kind):
    office = Office(env)
    office.ctl("appointment", 1, "--by", "ana", "--at", "1 hour")
    office.mail(MARTA, "ppointment")
    restart_later(env, office.daemon, timedelta(hours=2))
    office.reply(office.mail(ANA, "We won't ask again"), words)
    assert office.acts("ana")[-1] == (kind, words)
    receipt = eventually(lambda: [mail for mail in office.mails(ANA) if re.search("logged|saved as a note", mail["Subject"])], "a receipt")
    assert "Did you reach" not in receipt[0]["Subject"]


def test_a_reply_answers_the_receipts_question_but_not_the_alert(env):
    office = Office(env)
    office.reply(office.alert, "Yes")
    question = office.mail(ANA, "has been saved as a note")
    assert office.case()["state"] == "open" and question["Subject"].startswith("Did you reach Marta?")
    office.reply(question, "Yes")
    assert office.case()["state"] == "contacted"
    office.reply(office.alert, "Recovered")
    office.reply(office.mail(ANA, "has been saved as a note", 2), "Recovered")
    assert [kind for kind, _ in office.acts("ana")] == ["note", "contact", "note", "close"]


@pytest.mark.parametrize("way", ["mail", "button", "call"])
def test_whoever_has_the_reply_can_say_that_the_customer_is_leaving(env, way):
    office, mail = closed_while_ana_is_away(env)
    if way == "mail":
        office.hand_in(tap(mail, "They are leaving"))
        receipt = office.mail(BEN, "undo")
        assert "still waiting for a reply" in receipt["Subject"] + text(receipt)
    else:
        Page(link(mail)).submit(**({"result": "leaving"} if way == "button" else {"result": "spoke", "meaning": "leaving"}))
    case = office.case()
    assert case["outcome"] == "lost" and bool(case["follow_ups"]) == (way != "call")
    assert office.mail(JOE, "cancel our contract")["Subject"].startswith("Customer lost: Marta")
    assert "leaving" not in offered(Page(link(mail)))


def test_done_answers_a_commitments_reminder_and_its_receipt(env):
    office = Office(env)
    office.ctl("contact", 1, "--by", "ana")
    office.ctl("commit", 1, "--by", "ana", "--what", "A refund", "--due", "2 days")
    office.ctl("commit", 1, "--by", "ana", "--what", "A voucher", "--due", "20 days")
    restart_later(env, office.daemon, timedelta(hours=25))
    office.reply(office.mail(ANA, "A refund"), "Done, I sent it yesterday")
    assert office.acts("ana")[-1][0] == "kept"

    restart_later(env, office.daemon, timedelta(days=19, hours=1))
    due = eventually(lambda: [mail for mail in office.mails(ANA) if "A voucher" in text(mail) and "ommitment" in mail["Subject"] and "A refund" not in text(mail)], "a reminder")
    office.reply(due[0], "Done, except for the stamp")
    receipt = office.mail(ANA, "reply “done”")
    assert office.acts("ana")[-1][0] == "note" and "still open" in receipt["Subject"]
    office.reply(receipt, "Done, thanks")
    assert office.acts("ana")[-1][0] == "kept"
