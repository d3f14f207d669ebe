"""A work queue has one row for each case, and the site header has the search and a menu of one row."""

import re

import pytest
from harness.company import Company, complaint, day
from harness.core import eventually

from web.test_journey import Browser
from web.test_work_queue import fall_due


def sections(page):
    parts = page.body.split('<h2 id="')[1:]
    return {part.partition('"')[0]: part for part in parts}


def test_a_case_has_one_row_with_all_its_work_and_nothing_under_later_is_red(env):
    company = Company(env)
    company.files["policies.d/one-day.conf"] = {"policy.least_notice": "1 second", "policy.resolution": {"within": "1 second", "at_most": "1 second"}}
    company.start(complaint("Marta", "ana"), complaint("Olga", "ana"), complaint("Tom", "ana", hours_ago=40), complaint("Una", "ana", hours_ago=20))
    for number in (1, 2):
        company.ctl("contact", number, "--by", "ana")
    fall_due(company, "commit", 1, "--by", "ana", "--what", "A refund", "--due")
    company.ctl("commit", 1, "--by", "ana", "--what", "A new boiler", "--due", f"{day(6)} 12:00")
    company.ctl("refer", 1, "--by", "ana", "--to", "ben", "--what", "A credit note", "--due", f"{day(5)} 12:00")
    company.ctl("commit", 2, "--by", "ana", "--what", "A visit", "--due", f"{day(4)} 12:00")
    for number in (3, 4):
        company.ctl("attempt", number, "--by", "ana", "--result", "voicemail")
    eventually(lambda: company.page("ana").text.count("Resolution overdue since") == 2, "both resolutions are overdue")

    assert len(company.ctl("queue", "ana")["items"]) == 7
    for page in (company.page("ana"), company.page("joe", "queue", "person=ana")):
        assert sorted(page.customers()[-4:]) == ["Marta", "Olga", "Tom", "Una"] and len(re.findall(r">#\d<", page.body)) == 4
        assert "To do now · 1" in page.text and "Later · 3" in page.text
        now, later = sections(page)["now"], sections(page)["later"]
        assert all(text in now for text in ("A refund", "A new boiler", "A credit note", "Ben Okoye", "Resolution overdue since"))
        assert "Resolution overdue since" in later and "Overdue" in later and not re.search(r'class="[^"]*\blate\b', later)
    assert "1 case left to do" in company.page("ana").follow("Olga").text


@pytest.mark.parametrize("language", ["en", "de", "es", "fr", "pt", "ar"])
def test_the_menu_is_one_row_and_the_search_is_on_the_first_screen(env, language):
    company, browser = Company(env), Browser(env)
    for row in company.people.values():
        row["language"] = language
    company.start(complaint("Marta", "ana", company="Hotel Sol"), complaint("Olga", "joe"))
    company.ctl("assign", 2, "--by", "cara", "--to", "joe")
    for width in (390, 1280):
        browser("size", width, 780)
        for who, route in (("ana", "me"), ("joe", "board"), ("joe", "report")):
            browser("open", company.page(who, route).url)
            tops = browser("evaluate", "[...document.querySelectorAll('nav a, nav summary')].filter(e => e.checkVisibility())"
                                       ".map(e => e.getBoundingClientRect().top)")
            assert len(tops) >= 4 and len(set(tops)) == 1, (width, who, tops)
            assert browser("evaluate", "document.querySelector('header.site [name=search]').getBoundingClientRect().bottom") < 80
    assert company.page("joe", "board").submit(search="marta").customers() == ["Marta"]
    assert len(company.page("joe", "cases").controls("search")) == 1


def test_imported_history_has_no_call_deadline(env):
    company = Company(env)
    company.files["sources.d/survey.conf"]["source.max_age"] = "7 days"
    company.start(complaint("Olga", "ana", hours_ago=30 * 24), complaint("Lena", "ana", hours_ago=5 * 24))
    assert "Call was due by" in company.page("ana", "cases", "search=Lena").text
    listed = company.page("ana", "cases", "search=Olga")
    assert not re.search("was due by|verdue since|Call by", listed.text + listed.follow("Olga").text)
    company.ctl("plan", 1, "--by", "ana", "--at", "in 2 days")
    assert "Call by" not in company.page("ana").text.partition("Olga")[2], "nor beside a planned call"
