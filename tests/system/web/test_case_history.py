"""The history on the case page folds repeated notices, and its progress bar names unfinished steps."""

import re
from datetime import timedelta

from harness.company import Company, complaint
from harness.core import eventually
from harness.forms import Page
from intake.test_review import restart_later

from web.test_journey import Browser
from web.test_page import case_token


def entries(page):
    history = page.body.partition('<ol class="timeline">')[2].partition("</ol>")[0]
    return [" ".join(re.sub(r"<time>.*?</time>|<[^>]+>", "", entry).split()) for entry in re.split(r"<li[^>]*>", history)[1:]]


def test_repeated_notices_are_one_line_until_somebody_acts(env):
    company = Company(env)
    company.files["policies.d/one-day.conf"] = {"policy.least_notice": "1 second", "policy.resolution": {"within": "1 day", "repeat": "1 day"}}
    company.start(complaint("Marta", "ana"))
    company.ctl("contact", 1, "--by", "ana")
    url = f"{company.url}/c/{case_token(company, 'ana', 1, until=4e9, sequence=1)}"

    def days_pass(first, last):
        for days in range(first, last + 1):
            before = len(company.ctl("case", 1)["events"])
            restart_later(env, company.daemon, timedelta(days=days, hours=days))
            eventually(lambda before=before: len(company.ctl("case", 1)["events"]) > before, "the reminder is due")
    days_pass(1, 1)
    assert entries(Page(url))[3:] == ["You were notified that the resolution is overdue."]
    days_pass(2, 4)
    company.ctl("note", 1, "--by", "ana", "--note", "Waiting for a part")
    days_pass(5, 6)
    page = Page(url)
    first, note, second = entries(page)[3:]
    assert re.search(r"Resolution overdue: \d notifications sent to Ana Lima and Joe Marsh, most recently (on|at) ", first), first
    assert "Waiting for a part" in note and "Resolution overdue: " in second
    assert "Not closed yet" in page.text and "Not yet" not in page.text

    browser = Browser(env)
    for width in (390, 1280):
        browser("size", width, 780)
        browser("open", url)
        assert browser("evaluate", "[...document.querySelectorAll('.timeline > li > time')].every(e => e.offsetHeight < 30)")
