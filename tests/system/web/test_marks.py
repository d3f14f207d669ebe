"""Staff mark a customer's message as yes, no or stop."""

from delivery.test_customer_messages import Shop, link, text
from harness.chats import secret_file
from harness.company import complaint
from harness.forms import Page

from web.test_api import System, token_of
from web.test_conversation_pages import MARTA, case_page, kinds, offered, started, top

MARKS = {"mark-yes", "mark-no", "mark-stop"}


def closed_with_message(env, message):
    shop = Shop(env, per_address=20)
    shop.main["api"] = {"tokens": ({"name": "crm", "token": secret_file(env, "crm", token_of("crm")), "scope": "act"},)}
    shop.start(complaint("Marta", "ana", mail=MARTA))
    url = link(shop.mail(MARTA, "received your feedback"))
    shop.ctl("contact", 1, "--by", "ana")
    shop.ctl("close", 1, "--by", "ana", "--outcome", "recovered")
    assert MARKS & offered(case_page(shop)) == {"mark-no"}
    Page(url, [("comment", message)])
    return shop, url


def test_a_rep_marks_what_she_has_read_and_can_undo_it(env):
    shop, url = closed_with_message(env, "All fine")
    assert "open the case and record it" in " ".join(text(shop.mail("ana@example.com", "All fine")).split())
    summary = case_page(shop, "otto")
    assert not MARKS & offered(summary) and Page(summary.url, [("result", "mark-yes")]).status == 409

    page = case_page(shop)
    Page(url, [("comment", "No, it leaks again")])
    shop.ctl("message", 1, "--by", "ana", "--text", "I am sorry.")
    page = page.submit(result="mark-yes")
    assert page.status == 409 and "leaks again" in top(page)
    page = page.submit(result="mark-yes").submit(result="undo")
    assert shop.ctl("case", 1)["case"]["customer_confirmed"] is None

    saved, again = (page.submit(result="mark-no") for _ in range(2))
    assert again.status == 200 and kinds(shop).count("reject") == 1 and not MARKS & offered(saved)
    assert "You recorded that the customer says the problem is not resolved" in saved.text.partition("Conversation and history")[2]
    assert top(saved).count("leaks again") == 1 and Page(url).text.count("leaks again") == 1
    assert "leaks again" not in case_page(shop, "otto").text
    assert shop.mail("joe@example.com", "leaks again")["Subject"].startswith("Customer says not resolved: Marta")


def test_one_message_can_mean_yes_and_stop(env):
    shop, _ = closed_with_message(env, "Fixed. No more mails, please")
    case = shop.ctl("mark", 1, "--by", "ana", "--as", "yes")["case"]
    assert case["customer_confirmed"] is True and not case["follow_ups"]
    page = case_page(shop).submit(result="mark-stop")
    assert "Messages stopped" in page.text and "unblock" in offered(page)
    marks = [(event["kind"], event["by"]) for event in shop.ctl("case", 1)["events"] if event["detail"].get("marked")]
    assert marks == [("confirm", "ana"), ("unsubscribe", "ana")]


def test_a_system_marks_through_the_api(env):
    shop, _ = closed_with_message(env, "Still broken")
    crm = System(shop.url.removeprefix("http://"), token_of("crm"))
    answers = [crm.ask("cases/1/acts", {"act": "mark", "by": "ana", "as": meaning, "key": "k"}) for meaning in (None, "maybe", "no", "no", "yes")]
    assert [answer.status for answer in answers] == [422, 422, 200, 200, 409]
    assert kinds(shop) == ["contact", "close", "note", "reject"]


def test_a_customer_without_a_phone_number_is_asked_for_one(env):
    shop, url = started(env, complaint("Olga", "ana", mail="olga@example.org", phone=None))
    page = Page(link(shop.mail("olga@example.org", "/customer/")))
    assert "What's the best number" in page.text and "What's the best number" not in Page(url).text
    page.submit(comment="+44 20 5550 0123, after five")
    shop.mail("ana@example.com", "+44 20 5550 0123")
    page = case_page(shop, customer="Olga")
    assert MARKS & offered(page) == {"mark-stop"} and "close it if" in page.submit(result="mark-stop").text
