"""The conversation with the customer stays whole when the owner, the appointment or the week changes."""

import re
import sqlite3
from contextlib import closing
from datetime import UTC, datetime, timedelta
from zoneinfo import ZoneInfo

import pytest
from delivery.test_customer_messages import Shop, link, text
from harness.company import complaint, day
from harness.core import CtlError, eventually
from harness.forms import Page
from intake.test_review import restart_later

from web.test_conversation_pages import MARTA, case_page, offered, started, top
from web.test_journey import Browser

MOBILE = "07700 900123"
# Returns whether the first group of the mobile number is left of the second, for each place that shows it.
NUMBER_ORDERS = """(() => {
    const walker = document.createTreeWalker(document.querySelector('main'), NodeFilter.SHOW_TEXT), orders = [];
    const left = (node, at) => { const range = new Range(); range.setStart(node, at); range.setEnd(node, at + 1); return range.getBoundingClientRect().left; };
    while (walker.nextNode()) {
        const found = /(07700|٠٧٧٠٠) /.exec(walker.currentNode.data);
        if (found) orders.push(left(walker.currentNode, found.index) < left(walker.currentNode, found.index + 6));
    }
    return orders;
})()"""


def in_zone(ahead, time, zone):
    return datetime.fromisoformat(f"{day(ahead)}T{time}").replace(tzinfo=ZoneInfo(zone)).isoformat()


def across_zones(env, database="sqlite", language="en", **customer):
    shop = Shop(env, database, per_address=20)
    shop.people["ana"]["time_zone"], shop.people["ben"]["time_zone"] = "Europe/Berlin", "America/New_York"
    shop.files["sources.d/survey.conf"]["source.fields"]["time_zone"] = "customer.zone"
    shop.people["ana"]["language"] = shop.people["ben"]["language"] = language
    shop.start(complaint("Marta", "ana", mail=MARTA, language=language, **customer))
    return shop, link(shop.mail(MARTA, "/customer/"))


def handed_over(env, language):
    """Ben has undone a loss and moved the appointment that Ana booked, and Marta has written again."""
    shop, url = across_zones(env, language=language, phone="+49 30 5550 0199")
    request, thanks = {"de": (f"Bitte auf dem Handy: {MOBILE}", "Danke!"), "ar": (f"اتصلوا على {MOBILE} من فضلكم", "شكرًا")}[language]
    Page(url).submit(comment=request, when=f"{day(2)}T09:15")
    case_page(shop).submit(result="appointment", appointment_at=f"{day(2)}T09:15")
    shop.ctl("assign", 1, "--by", "ana", "--to", "ben")
    case_page(shop, "ben").submit(result="spoke", next="lost").submit(result="undo")
    case_page(shop, "ben").submit(result="move", moved_at=f"{day(3)}T10:00")
    Page(url).submit(comment=thanks)
    return shop, url


@pytest.mark.parametrize("database", ["sqlite", "postgresql"])
def test_the_customers_time_zone_outlasts_a_hand_over_and_the_reps_move(env, database):
    shop, url = across_zones(env, database)
    shop.ctl("appointment", 1, "--by", "ana", "--at", in_zone(2, "09:15", "Europe/Berlin"))
    shop.mail(MARTA, "09:15 (Europe/Berlin)")
    assert "The customer sees times" not in case_page(shop).text
    shop.ctl("assign", 1, "--by", "joe", "--to", "ben")
    shop.people["ana"]["time_zone"] = "Asia/Tokyo"
    shop.configure()
    shop.ctl("reload", "--yes")
    assert "09:15 (Europe/Berlin)" in Page(url).text
    assert "The customer sees times in this time zone: Europe/Berlin" in case_page(shop, "ben").text

    shop.ctl("appointment", 1, "--by", "ben", "--at", in_zone(3, "16:00", "Europe/Berlin"))
    assert re.search(r"16:00 \(Europe/Berlin\).*replaces[^(]+09:15 \(Europe/Berlin\)", " ".join(text(shop.mail(MARTA, "replaces")).split()))
    assert re.search(r"16:00 \(Europe/Berlin\).*replaces[^(]+09:15", Page(url).text)


def test_a_first_message_without_a_stored_zone_had_that_of_its_owner(env):
    shop, url = across_zones(env)
    shop.ctl("assign", 1, "--by", "joe", "--to", "ben")
    assert shop.daemon.stop() == 0
    with closing(sqlite3.connect(shop.daemon.store)) as database, database:
        database.execute("UPDATE customer_log SET zone = NULL")
    shop.daemon.start()
    assert "(Europe/Berlin)" in Page(url).text


def test_a_form_that_was_opened_before_a_hand_over_means_the_same_time(env):
    shop, url = across_zones(env)
    form = Page(url)
    shop.ctl("assign", 1, "--by", "joe", "--to", "ben")
    assert "10:00 (Europe/Berlin)" in form.submit(when=f"{day(2)}T10:00").text
    theirs = datetime.fromisoformat(in_zone(2, "10:00", "Europe/Berlin")).astimezone(ZoneInfo("America/New_York"))
    assert re.search(rf"Confirm appointment for [\w ]+ {theirs:%H:%M}", case_page(shop, "ben").text)


@pytest.mark.parametrize(("given", "zone"), [("Asia/Tokyo", "Asia/Tokyo"), (" america/los angeles", "America/Los_Angeles"),
                                            ("Tokyo Standard Time", "Asia/Tokyo"), ("../zone.tab", "Europe/Berlin"), ("n/a", "Europe/Berlin")])
def test_a_valid_time_zone_in_the_response_is_the_customers(env, given, zone):
    shop, url = across_zones(env, zone=given)
    shop.produce(complaint("Marta", "ana", "And another thing.", mail=MARTA, zone="Australia/Perth"))
    eventually(lambda: "another thing" in case_page(shop).text, "the response joins")
    shop.ctl("appointment", 1, "--by", "ana", "--at", in_zone(2, "09:15", zone))
    assert shop.mail(MARTA, f"09:15 ({zone})") and f"09:15 ({zone})" in Page(url).text


def test_a_request_stays_in_sight_until_the_call(env):
    shop, url = started(env)
    customer, rep = Browser(env), Browser(env)
    customer("open", url)
    customer("fill", "Suggest a time", f"{day(2)}T10:00")
    customer("fill", "good time to call", f"Use {MOBILE}")
    customer("press", "Send")
    rep("open", case_page(shop).url)
    assert rep("evaluate", "document.querySelector('.answers :is(button, .button):not(.plain)').innerText").startswith("Confirm appointment")

    for words in ("Sorry, that day is impossible", "Or is it?", "I will check", "It works after all"):
        customer("fill", "good time to call", words)
        customer("press", "Send")
    assert "has written again since" in rep("open", case_page(shop).url)
    assert rep("evaluate", "[...document.querySelectorAll('.brief :is(button, .button):not(.plain)')].map(e => e.innerText)") == ["Reply"]
    assert "Saved." in rep("press", "Confirm appointment")

    shop.ctl("assign", 1, "--by", "joe", "--to", "ben")
    shop.ctl("appointment", 1, "--by", "ben", "--at", f"{day(3)} 11:00")
    words = top(case_page(shop, "ben"))
    assert words.count(MOBILE) == 1 and words.count("It works after all") == 1 and "1 earlier message" in words
    assert MOBILE in shop.page("ben").text and MOBILE not in case_page(shop, "otto").text + shop.page("otto", "cases").text
    assert "asked for a call" not in shop.page("ben").text, "the queue shows only the time that holds"
    shop.ctl("cancel", 1, "--by", "ben")
    page = case_page(shop, "ben")
    assert MOBILE in top(page) and "Confirm appointment" not in page.text
    shop.ctl("contact", 1, "--by", "ben")
    assert MOBILE not in top(case_page(shop, "ben")) + shop.page("ben").text


def test_a_request_in_a_contacted_case_stays_beside_its_appointment(env):
    shop, url = started(env)
    Page(url).submit(comment="An old wish")
    shop.ctl("contact", 1, "--by", "ana")
    Page(url).submit(comment=f"Please call again, on {MOBILE}").submit(comment="Thank you")
    shop.ctl("appointment", 1, "--by", "ana", "--at", f"{day(2)} 11:00")
    words = top(case_page(shop))
    assert MOBILE in words and words.count("Thank you") == 1 and "old wish" not in words
    assert MOBILE in shop.page("ana").text


def test_replies_to_the_customer_are_outside_the_limit(env):
    shop, url = started(env, per_address=2)
    for number in range(4):
        Page(url).submit(comment=f"Question {number}")
        assert "Saved." in case_page(shop).submit(result="message", text=f"Answer {number}").text
        shop.mail(MARTA, f"Answer {number}")
    shop.ctl("message", 1, "--by", "ana", "--text", "Unasked")
    shop.mail(MARTA, "Unasked")
    assert "message" not in offered(case_page(shop))
    with pytest.raises(CtlError, match="limit"):
        shop.ctl("message", 1, "--by", "ana", "--text", "Unasked again")

    Page(url).submit(comment="One more question")
    shop.ctl("message", 1, "--by", "ana", "--text", "One more answer")
    shop.mail(MARTA, "One more answer")
    Page(url).submit(comment="Can we talk?")
    page = case_page(shop).submit(result="appointment", appointment_at=f"{day(2)}T10:00")
    assert "yourself" not in page.text and shop.mail(MARTA, "10:00 (UTC)")


def test_the_customers_link_works_while_anything_is_open(env):
    shop, url = started(env)
    restart_later(env, shop.daemon, timedelta(days=45))
    assert "passed this on" in Page(url).submit(comment="Any news?").text
    shop.ctl("contact", 1, "--by", "ana")
    shop.ctl("commit", 1, "--by", "ana", "--what", "A new card", "--due", f"{day(50)} 12:00")
    commitment = shop.ctl("case", 1)["events"][-1]["sequence"]
    shop.ctl("close", 1, "--by", "ana", "--outcome", "partly")
    assert "we promised" in Page(url).text
    shop.ctl("kept", 1, "--by", "ana", "--event", commitment)
    assert Page(url).status == 410
    shop.ctl("reopen", 1, "--by", "ana", "--note", "It broke again")
    assert Page(url).status == 200
    shop.ctl("correct", 1, "--by", "ana", "--email", "other@example.org")
    assert Page(url).status == 410


def test_the_customers_page_says_what_became_of_the_appointment(env):
    shop, url = started(env)

    def book(ahead):
        shop.ctl("appointment", 1, "--by", "ana", "--at", f"{day(ahead)} 10:00")

    book(2)
    shop.mail(MARTA, "10:00 (UTC)")
    shop.ctl("cancel", 1, "--by", "ana")
    assert re.search(r"Your appointment has been cancelled[\w ]+ 10:00 \(UTC\)", Page(url).text)
    shop.ctl("undo", 1, "--by", "ana")
    assert "10:00" in Page(url).text and not re.search("cancelled|replaces", Page(url).text)

    restart_later(env, shop.daemon, datetime.fromisoformat(f"{day(2)}T10:05Z") - datetime.now(UTC))
    assert re.search(r"was planned for[^(]+10:00 \(UTC\).*If you haven't heard from us", Page(url).text)
    shop.ctl("attempt", 1, "--by", "ana")
    assert "We couldn't reach you" in Page(url).text
    shop.ctl("contact", 1, "--by", "ana")
    assert "We've been in touch" in Page(url).text and "couldn't" not in Page(url).text
    book(5)
    shop.ctl("close", 1, "--by", "ana", "--outcome", "recovered")
    assert "Your appointment has been cancelled" in Page(url).text


def test_an_undone_booking_that_was_never_announced_leaves_no_trace(env):
    shop, url = started(env, send=["received"])
    shop.ctl("appointment", 1, "--by", "ana", "--at", f"{day(2)} 10:00")
    shop.ctl("undo", 1, "--by", "ana")
    assert "appointment" not in Page(url).text


def test_phone_numbers_in_arabic_text_keep_their_order_and_links_are_large(env):
    shop = Shop(env, privacy_url="https://example.com/privacy")
    shop.people["ana"]["language"] = "ar"
    shop.start(complaint("Marta", "ana", f"الفني لم يتصل على {MOBILE}", mail=MARTA, language="ar"))
    url = link(shop.mail(MARTA, "/customer/"))
    Page(url).submit(comment=f"اتصلوا على {MOBILE} أو ٠٧٧٠٠ ٩٠٠١٢٣ من فضلكم")
    assert shop.mail("ana@example.com", f"اتصلوا على \u2068{MOBILE}\u2069")
    browser = Browser(env)
    for page, count in ((case_page(shop).url, 5), (shop.page("ana").url, 2), (url, 2)):
        browser("open", page)
        orders = browser("evaluate", NUMBER_ORDERS)
        assert len(orders) >= count and all(orders), (page, orders)
    heights = browser("evaluate", "[...document.querySelectorAll('main a')].map(a => a.offsetHeight)")
    assert len(heights) == 2 and min(heights) >= 44


def test_the_notice_of_an_unsent_message_gives_one_reason_in_the_readers_language(env):
    shop = Shop(env, per_hour=1)
    shop.people["ben"]["language"] = "de"
    shop.start(complaint("Marta", "ana", mail=MARTA))
    url = link(shop.mail(MARTA, "received your feedback"))
    shop.ctl("message", 1, "--by", "ana", "--text", "Hello")
    shop.ctl("assign", 1, "--by", "joe", "--to", "ben")
    Page(f"{url}?unsubscribe", [])
    restart_later(env, shop.daemon, timedelta(minutes=20))
    assert shop.mail("ana@example.com", "was not delivered: the customer has unsubscribed")
    assert not re.search("not sent|unsubscribed", text(shop.mail("ben@example.com", "nicht zugestellt")))
