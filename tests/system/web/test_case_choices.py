"""Which actions the case page shows first, where a chosen form appears, and the times that "I'll call later" suggests."""

import json
from datetime import UTC, datetime, time, timedelta
from zoneinfo import ZoneInfo

import pytest
from harness.company import Company, complaint, day
from harness.forms import Page

from web.test_conversation_pages import case_page, started
from web.test_journey import REACHED, TRIED, Browser

LATER, MORE = "I'll call later", "More"


def visible(browser, selector):
    return browser("evaluate", f"[...document.querySelectorAll({json.dumps(selector)})]"
                               ".filter(e => e.checkVisibility()).map(e => e.innerText.trim())")


def choices(browser):
    return visible(browser, "#result .option > a:first-child, #result > details > summary")


def planned(company):
    [call] = company.ctl("case", 1)["case"]["follow_ups"]
    return datetime.fromisoformat(call["due_at"])


def test_the_first_choices_fit_the_state_of_the_case(env):
    company, browser = Company(env).start(complaint("Marta", "ana")), Browser(env)

    def offered(who="ana"):
        browser("open", company.page(who, "cases").follow("Marta").url)
        return choices(browser)
    assert offered() == [REACHED, TRIED, LATER, "Reassign", MORE]
    browser("unfold", MORE)
    assert choices(browser)[5:] == ["Add an appointment, commitment or task", "Ask for help", "Add a note or correct details",
                                    "Close without contacting them"]

    company.ctl("appointment", 1, "--by", "ana", "--at", f"{day(2)} 10:00")
    assert offered() == [REACHED, TRIED, "Reschedule or cancel the appointment", "Reassign", MORE]
    company.ctl("cancel", 1, "--by", "ana")
    company.ctl("contact", 1, "--by", "ana")
    contacted = ["Close the case", "I reached them again", "Add an appointment, commitment or task"]
    assert offered() == [*contacted, "Add a note or correct details", MORE]
    assert offered("joe") == [*contacted, "Reassign", MORE]
    company.ctl("close", 1, "--by", "ana", "--outcome", "lost")
    assert offered() == ["Add a note or correct details", "Correct the outcome, cause or amount", "Reopen the case", MORE]


def test_writing_comes_forward_while_the_customer_waits_for_a_reply(env):
    shop, url = started(env)
    Page(url).submit(comment="Where is my refund?")
    browser = Browser(env)
    browser("open", case_page(shop).url)
    assert choices(browser) == [REACHED, TRIED, "Write to the customer", LATER, MORE]
    browser("jump", "Reply")
    assert visible(browser, "#result button") == ["Send email"]


@pytest.mark.parametrize("size", [(390, 780), (1280, 720)])
def test_each_chosen_form_begins_on_the_screen_and_is_the_only_one(env, size):
    shop, _ = started(env)
    shop.ctl("commit", 1, "--by", "ana", "--what", "A refund", "--due", f"{day(3)} 12:00")
    browser = Browser(env)
    browser("size", *size)
    browser("open", case_page(shop).url)
    browser("unfold", MORE)
    titles = [title.split("\n")[0] for title in visible(browser, ".option > a:first-child")]
    assert len(titles) >= 10
    for title in titles + titles[::-1]:
        browser("unfold", title)
        [box] = browser("evaluate", "[...document.querySelectorAll('.option:has(form)')].filter(e => e.querySelector('form').checkVisibility())"
                                    ".map(e => [e.getBoundingClientRect().top, e.querySelector('label, button').getBoundingClientRect().bottom])")
        assert 0 <= box[0] < box[1] <= size[1], (title, box)
    browser("jump", "Hide this form")
    assert visible(browser, ".option form") == []


def test_a_refused_form_under_more_is_shown_again(env):
    company, browser = Company(env).start(complaint("Marta", "ana")), Browser(env)
    browser("open", case_page(company).url)
    browser("unfold", "Add an appointment")
    browser("check", "I made a commitment")
    browser("fill", "What needs to be done?", "A refund")
    assert "There is a problem\nEnter a due date\n" in browser("press", "Save", status=422)
    browser("jump", "Enter a due date")
    assert "You made a commitment" in browser.save(entries={"Due date": day(2)})


def test_a_call_in_an_hour_needs_no_date(env):
    company, browser = Company(env).start(complaint("Marta", "ana")), Browser(env)
    browser("open", case_page(company).url)
    browser("unfold", LATER)
    browser("type", "Another time", "0101")     # a half-typed date does not block the buttons
    before = datetime.now(UTC)
    assert "Saved. You planned a call" in browser("press", "In an hour") and browser.clicks == 3
    assert before - timedelta(seconds=1) <= planned(company) - timedelta(hours=1) <= datetime.now(UTC)


@pytest.mark.parametrize(("hours", "start", "days_away"), [("Mo-Th 08:30-16:00", time(8, 30), 0), ("We 13:00-17:00", time(13), 0),
                                                           ("Mo-Th 08:30-16:00", time(8, 30), 9), ("Mo-Su 00:00-24:00", time(9), 0)])
def test_the_next_working_day_follows_the_reps_hours_and_absences(env, hours, start, days_away):
    zone = ZoneInfo(f"Etc/GMT{datetime.now(UTC).hour - 12:+}")      # where no day ends during the test
    company = Company(env)
    company.people["ana"] |= {"hours": hours, "time_zone": zone.key}
    company.start(complaint("Marta", "ana"))
    today = datetime.now(zone).date()
    page = case_page(company)
    if days_away:
        company.ctl("away", "ana", "--from", today + timedelta(days=1), "--until", today + timedelta(days=days_away))
        page = Page(page.url)

    assert "Saved. You planned a call" in page.submit(result="next-working-day").text
    weekdays = {"Mo-Th": range(4), "We": [2], "Mo-Su": range(7)}[hours.split()[0]]
    later = (today + timedelta(days=ahead) for ahead in range(days_away + 1, 30))
    assert planned(company) == datetime.combine(next(each for each in later if each.weekday() in weekdays), start, zone)
