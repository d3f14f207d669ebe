"""The history on the case page says what stands and folds repeated notices, and its progress bar names unfinished steps."""

import re
from datetime import timedelta

from harness.company import Company, complaint, day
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
    assert re.search(r"Resolution overdue: \d notifications sent to Ana Lima and Joe Marsh, most recently [\w ]+ at ", first), first
    assert "Waiting for a part" in note and re.search("Resolution overdue: .* most recently today at ", second)
    assert "Not closed yet" in page.text and "Not yet" not in page.text

    browser = Browser(env)
    for width in (390, 1280):
        browser("size", width, 780)
        browser("open", url)
        assert browser("evaluate", "[...document.querySelectorAll('.timeline > li > time')].every(e => e.offsetHeight < 30)")


def test_undone_entries_are_marked_and_each_undo_names_its_own(env):
    company = Company(env).start(complaint("Marta", "ana"))
    browser = Browser(env)
    browser("open", company.page("ana").follow("Marta").url)
    browser.save("I reached them", "Close as lost")
    browser("press", "Undo")
    page = company.page("ana").follow("Marta")
    assert entries(page)[2:6] == ["You contacted the customer. Undone", "You closed the case. Outcome: lost. Undone",
                                  "You undid this: You closed the case. Outcome: lost.", "You undid this: You contacted the customer."]
    assert page.body.count("<s>") == 2
    assert "Ana Lima undid this: Ana Lima contacted the customer." in entries(company.page("joe", "cases").follow("Marta"))


def test_a_closing_that_fell_with_its_contact_is_marked(env):
    company = Company(env).start(complaint("Marta", "ana"))
    company.ctl("contact", 1, "--by", "ana")
    contact = company.ctl("case", 1)["events"][-1]["sequence"]
    company.ctl("note", 1, "--by", "ana", "--note", "Still true")
    company.ctl("close", 1, "--by", "ana", "--outcome", "recovered")
    company.ctl("undo", 1, "--by", "ana", "--event", contact)
    contacted, note, closed = entries(company.page("ana").follow("Marta"))[2:5]
    assert contacted.endswith("Undone") and "Undone" not in note and closed.endswith("Undone")


def test_a_moved_appointment_reads_as_moved_and_own_actions_say_you(env):
    company = Company(env).start(complaint("Marta", "ana"))
    actions = [("plan", "--at", f"{day(1)} 09:00"), ("appointment", "--at", f"{day(2)} 10:00"), ("appointment", "--at", f"{day(3)} 11:00"),
               ("cancel",), ("appointment", "--at", f"{day(4)} 12:00"), ("correct", "--phone", "+44 20 5550 0100"),
               ("refer", "--to", "ben", "--what", "Ask the depot", "--due", f"{day(3)} 12:00"), ("contact",),
               ("commit", "--what", "A new card", "--due", f"{day(3)} 12:00")]
    for command, *options in actions:
        company.ctl(command, 1, "--by", "ana", *options)
    commitment = company.ctl("case", 1)["events"][-1]["sequence"]
    company.ctl("reschedule", 1, "--by", "ana", "--event", commitment, "--due", f"{day(4)} 12:00", "--note", "Late")
    company.ctl("decline", 1, "--by", "ana", "--event", commitment, "--note", "Refused")
    company.ctl("close", 1, "--by", "ana", "--outcome", "recovered")
    company.ctl("amend", 1, "--by", "ana", "--outcome", "lost")
    own, managers = (entries(company.page(who, "cases").follow("Marta"))[2:] for who in ("ana", "joe"))
    assert len(own) == 13 and all(entry.startswith("You ") and "Ana" not in entry for entry in own), own
    assert all("Ana Lima" in entry and "You" not in entry for entry in managers), managers
    assert re.fullmatch(r"You moved the appointment from [\w ]+ 10:00 to [\w ]+ 11:00\.", own[2]) and "booked" in own[4]
