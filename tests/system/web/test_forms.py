"""A form never loses what was typed. Most of this is the browser's work, so these tests use a real one."""

import json
import time

from harness.company import Company, complaint, day
from harness.core import eventually
from harness.forms import Page

from web.test_conversation_pages import case_page, kinds, started
from web.test_journey import REACHED, Browser
from web.test_page import token

WRITE = "Write to the customer"


def refuses(browser, button, field):
    """The browser stays on the page, and points at the half-typed field."""
    browser("tap", button)
    return browser("evaluate", "document.activeElement.validity.badInput && document.activeElement.name") == field


def test_a_half_typed_date_is_never_taken_as_blank(env):
    shop, url = started(env)
    browser = Browser(env)
    browser("open", url)
    browser("fill", "good time to call", "Any time that day")
    browser("type", "Suggest a time", "01012030")
    assert refuses(browser, "Send", "when")

    browser("open", shop.page("ana", "absence").url)
    browser("type", "First day", "0101")
    browser("fill", "Last day", day(9))
    assert refuses(browser, "Save", "from") and "You are away" not in shop.page("ana").text

    browser("open", case_page(shop).url)
    browser("unfold", REACHED)
    browser("check", "We made an appointment")
    browser("type", "Date and time", "0101")
    assert refuses(browser, "Save", "next-at")
    browser("check", "Keep the case open")
    browser("type", "if it was earlier", "0101")
    assert refuses(browser, "Save", "at") and kinds(shop) == []


def test_a_hidden_field_does_not_block_save(env):
    company = Company(env).start(complaint("Marta", "ana", mail="marta at home"))
    browser = Browser(env)
    browser("open", case_page(company).url)
    browser.save("Add a note", entries={"Note": "Her address is invalid"})
    browser("unfold", REACHED)
    browser("check", "We made an appointment")
    browser("type", "Date and time", "0101")
    browser.save(choice="I made a commitment", entries={"What needs to be done?": "A refund", "Due date": day(2)})
    assert kinds(company) == ["note", "contact", "commit"]


def test_only_one_form_can_be_submitted_at_a_time(env):
    shop, url = started(env)
    Page(url).submit(comment="Where is my refund?")
    browser = Browser(env)

    def buttons():
        return browser("evaluate", "[...document.querySelectorAll('main button')].filter(b => b.checkVisibility({ visibilityProperty: true }))"
                                   ".map(b => b.innerText)")
    browser("open", case_page(shop).url)
    assert buttons() == ["Dismiss message"]     # and not "Stop messages"
    browser("unfold", REACHED)
    browser("fill", "What did they say?", "She wants a refund")
    assert buttons() == ["Save"]
    assert "unsaved text in another section" in browser("unfold", WRITE) and buttons() == ["Send email"]
    assert "unsaved text" not in browser("unfold", REACHED)
    assert "She wants a refund" in browser("press", "Save")

    browser("jump", "Email")
    browser("type", "Your message", "It is on its way.")
    assert "unsaved text in another section" in browser("unfold", REACHED)


def test_an_action_answers_only_the_messages_that_its_page_showed(env):
    shop, url = started(env)
    browser = Browser(env)
    browser("open", case_page(shop).url)
    Page(url).submit(comment="It has started leaking again")
    assert "Reply to the customer by" in browser.save(REACHED, "Close as recovered")
    assert "leaking again" in shop.page("ana").text


def test_the_text_of_a_refused_form_is_shown_even_if_the_form_is_gone(env):
    company = Company(env).start(complaint("Marta", "ana"), complaint("Olga", "ana"))
    browser = Browser(env)
    browser("open", case_page(company).url)
    browser("unfold", REACHED)
    browser("fill", "What did they say?", "A <long> talk\nabout the boiler")
    company.ctl("close", 1, "--by", "joe", "--outcome", "duplicate")
    assert "wasn't saved" in browser("press", "Save", status=409)
    assert browser("evaluate", "document.querySelector('textarea[readonly]').value") == "A <long> talk\nabout the boiler"

    kept = case_page(company, customer="Olga").submit(result="spoke", next="commit", spoke_note="A talk\r\nabout the valve")
    assert kept.status == 422 and kept.body.count("about the valve") == 1 and "wasn't saved" not in kept.text
    assert "Pay here" not in Page(f"{company.url}/c/forged", [("note", "Pay here")]).body


def test_a_new_link_opens_the_page_that_was_asked_for(env):
    company = Company(env).start(complaint("Marta", "ana"))
    browser = Browser(env)

    def renewed(who, route, query):
        browser("open", f"{company.url}/{route}/{token(who, until=time.time() - 3600)}?{query}", status=410)
        assert browser("evaluate", "document.forms[0].length") == 1 and "we've sent you a link" in browser("press", "Send me a new link")
        [data] = eventually(lambda: [body["data"] for record in company.receivers.records("http")
                                     if (body := json.loads(record["body"]))["type"] == "link" and f"/{route}/" in body["data"]["url"]], "it arrives")
        assert "text" not in data
        return Page(data["url"])
    assert "Period: Last month" in renewed("rita", "report", "period=last-month&by=unit").text
    cases = renewed("joe", "cases", "search=Marta&state=open")
    assert cases.customers() == ["Marta"] and cases.url.endswith("?state=open")
