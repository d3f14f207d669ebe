"""Staff record what really happened, on the pages, by mail and through the API."""

import http.client
import json
import subprocess

import pytest
from delivery.test_customer_messages import Shop, link
from harness.company import complaint
from harness.core import CTL, eventually
from harness.forms import Page
from harness.reply_team import Team, reply_to, tap
from replies.test_customer_mail import Customer
from replies.test_reply_inputs import PIPED
from reports.test_account_figures import with_values

from web.test_api import System, token_of
from web.test_conversation_pages import MARTA, case_page, kinds, offered, started, top
from web.test_marks import closed_with_message


def case_of(shop, number=1):
    return shop.ctl("case", number)["case"]


def waits(shop):
    return any(item["kind"] == "reply" for item in case_of(shop)["follow_ups"])


def to_check(shop):
    return [row for row in shop.ctl("case", 1)["deliveries"] if row["message"] == "outcome-check" and row["state"] != "dropped"]


def is_unmarked(shop):
    return any(event["detail"].get("unmarked") for event in shop.ctl("case", 1)["events"])


def test_the_forms_offer_a_loss_without_a_contact_and_unreachable_after_one(env):
    shop, _ = started(env, complaint("Olga", "ana"))
    page = case_page(shop).submit(result="lost", amount="40,000")
    assert case_of(shop)["outcome"] == "lost" and not case_of(shop)["contacted_at"]
    page = page.submit(result="amend", outcome="duplicate").submit(result="amend", outcome="lost")
    assert page.status == 200 and case_of(shop)["outcome"] == "lost"

    shop.ctl("contact", 2, "--by", "ana")
    assert "unreachable" not in offered(case_page(shop, customer="Olga"))
    shop.ctl("attempt", 2, "--by", "ana", "--result", "bounced")
    case_page(shop, customer="Olga").submit(result="unreachable")
    assert case_of(shop, 2)["outcome"] == "unreachable"


def test_a_mail_reports_a_loss_without_a_contact(env):
    team = Team(env, PIPED)
    for before in (None, "close: duplicate"):
        number = team.open_case()
        alert = team.mail(number)
        if before:
            team.pipe(reply_to(alert, before))
        team.pipe(reply_to(alert, "Close as lost"))
        assert team.case(number)["outcome"] == "lost"


def test_an_amount_is_corrected_on_every_interface(env):
    shop, _ = closed_with_message(env, "Thanks")
    crm = System(shop.url.removeprefix("http://"), token_of("crm"))
    shop.ctl("amend", 1, "--amount", "400")
    assert "Amount400" in top(case_page(shop))
    assert crm.ask("cases/1/acts", {"act": "amend", "by": "ana", "amount": 300}).status == 200
    assert case_page(shop).submit(result="amend", amount="much").status == 422
    page = case_page(shop).submit(result="amend", amount="120")
    assert "Amount120" in top(page) and "Amount: 400" in page.text
    page = page.submit(result="undo").submit(result="amend", amend_note="Checked")
    assert "Amount300" in top(page) and "Amount" not in case_page(shop, "otto").text


def test_a_loss_above_the_accounts_value_gets_a_warning(env):
    company = with_values(env).start(complaint("Al", "ana", company="Ure", value=900))
    said = subprocess.run([CTL, "-s", company.daemon.socket, "close", "1", "--by", "ana", "--outcome", "lost", "--amount", "9000"],
                          capture_output=True, text=True, check=True)
    assert "reports count only that value" in said.stdout + said.stderr


def test_a_no_by_phone_is_recorded_on_the_page_and_counted(env):
    shop, _ = started(env)
    shop.ctl("close", 1, "--by", "ana", "--outcome", "already-handled")
    assert "mark-yes" not in offered(case_page(shop))
    case_page(shop).submit(result="mark-no")
    shop.mail("joe@example.com", "told Ana Lima that the problem is not resolved")
    assert case_of(shop)["state"] == "open" and shop.ctl("report")["all"]["noes"] == 1


@pytest.mark.parametrize("answer", [{"result": "spoke"}, {"result": "message", "text": "I am on it."}], ids=["call", "message"])
@pytest.mark.parametrize(("meaning", "confirmed"), [("yes", True), ("no", False), ("neither", None)])
def test_the_forms_ask_what_a_reply_to_the_closing_question_meant(env, answer, meaning, confirmed):
    shop, _ = closed_with_message(env, "Well")
    page = case_page(shop)
    saved, again = (page.submit(meaning=meaning, **answer) for _ in range(2))
    assert (saved.status, again.status) == (200, 200) and len(kinds(shop)) == 4 + (meaning != "neither")
    assert case_of(shop)["customer_confirmed"] is confirmed
    assert not waits(shop) and not is_unmarked(shop) and not saved.controls("meaning")
    if meaning == "no":
        assert case_of(shop)["state"] == ("contacted" if answer["result"] == "spoke" else "open")
        assert shop.mail("joe@example.com", "Well")["Subject"].startswith("Customer says not resolved: Marta")


def test_a_call_without_a_meaning_leaves_the_reply_to_be_checked(env):
    shop, _ = closed_with_message(env, "Well")
    case_page(shop).submit(result="spoke")
    assert is_unmarked(shop) and not waits(shop)
    assert "has not recorded whether they said it was resolved" in shop.page("joe", "board").text


def test_a_call_answers_only_what_its_page_showed(env):
    shop, url = started(env)
    page = case_page(shop)
    Page(url).submit(comment="It has started leaking again")
    page = page.submit(result="spoke", next="recovered")
    assert case_of(shop)["state"] == "closed" and waits(shop) and "leaking again" in top(page)
    assert not page.controls("meaning")
    page.submit(result="spoke")
    assert not waits(shop) and not is_unmarked(shop)


def closed_by_mail(env):
    marta = Customer(env)
    marta.shop.ctl("contact", 1, "--by", "ana")
    marta.shop.ctl("close", 1, "--by", "ana", "--outcome", "recovered")
    marta.writes("Yes, thanks!")
    return marta, marta.shop.mail("ana@example.com", "Yes, thanks!")


@pytest.mark.parametrize(("label", "confirmed"), [("Yes, resolved", True), ("No, not resolved", False), ("No reply needed", None)])
def test_the_notification_has_prepared_replies(env, label, confirmed):
    marta, notification = closed_by_mail(env)
    marta.send(tap(notification, label))
    assert case_of(marta.shop)["customer_confirmed"] is confirmed and not waits(marta.shop)
    marta.shop.mail("ana@example.com", 'reply "undo"')


def test_a_reply_marks_only_the_message_that_it_answers_and_keeps_further_words(env):
    marta, notification = closed_by_mail(env)
    marta.writes("It leaks again")
    marta.send(tap(notification, "Yes, resolved"))
    assert waits(marta.shop) and case_of(marta.shop)["customer_confirmed"] is None
    marta.writes("Sorry, all is well")
    marta.send(reply_to(marta.shop.mail("ana@example.com", "all is well"), "Close as recovered. It was the tap."))
    assert not waits(marta.shop) and case_of(marta.shop)["customer_confirmed"] is True
    assert "It was the tap." in case_page(marta.shop).text


def test_a_chat_has_buttons_for_the_reply(env):
    shop = Shop(env)
    shop.files["channels.d/chat.conf"] = {"channels": ({"name": "chat", "type": "mattermost", "url": shop.receivers.url("/hooks/x"), "buttons": True, "direct": True,
                              "private_network": True, "plain_http": True},)}
    shop.people["ana"]["channels"] = "chat"
    shop.start(complaint("Marta", "ana", mail=MARTA))
    url = link(shop.mail(MARTA, "received your feedback"))
    shop.ctl("close", 1, "--by", "ana", "--outcome", "already-handled")
    Page(url, [("comment", "Still broken")])
    post = eventually(lambda: next((r["body"] for r in shop.receivers.records("http") if "Still broken" in r["body"]), None), "Ana is notified")
    buttons = {action["name"]: action["integration"] for action in json.loads(post)["attachments"][0]["actions"]}
    assert list(buttons) == ["Yes, resolved", "No, not resolved", "They are leaving", "No reply needed"]
    connection = http.client.HTTPConnection(shop.url.removeprefix("http://"), timeout=30)
    connection.request("POST", "/chat/mattermost", json.dumps({"trigger_id": "t1", "context": buttons["No, not resolved"]["context"]}),
                       {"content-type": "application/json"})
    assert "marked as not resolved" in connection.getresponse().read().decode() and case_of(shop)["state"] == "open"


def test_only_the_customers_own_reply_is_a_contact(env):
    marta = Customer(env)
    marta.shop.ctl("message", 1, "--by", "ana", "--text", "The refund is on its way.")
    marta.writes("I am out of the office", Auto_Submitted="auto-generated")
    marta.writes("Who is this?", From="somebody@example.net")
    assert case_of(marta.shop)["state"] == "open"
    marta.writes("Perfect, that settles it")
    assert case_of(marta.shop)["state"] == "contacted" and waits(marta.shop)


def test_a_reply_on_the_customers_page_is_recorded_once(env):
    shop, url = started(env)
    shop.ctl("message", 1, "--by", "ana", "--text", "The refund is on its way.")
    page = Page(url)
    assert [page.submit(comment="Perfect").status for _ in range(2)] == [200, 200]
    assert kinds(shop) == ["message", "contact", "note"]


def test_a_form_of_the_last_release_still_writes_after_an_answered_message(env):
    """While no message waited, the form of 0.6.0 sent read=0."""
    shop, _ = closed_with_message(env, "Well")
    shop.ctl("dismiss", 1, "--by", "ana")
    form = next(form for form in case_page(shop).forms if form.offers("result", "message"))
    saved = form.submit([("result", "message"), ("text", "The part has arrived."), ("read", "0")])
    assert "written again" not in saved.text and "message" in kinds(shop)
