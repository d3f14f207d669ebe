"""Team, the case page and the links agree on whose each piece of open work is."""

from __future__ import annotations

from datetime import date

from harness.company import Company, complaint, day
from harness.core import Env, eventually

from web.test_work_queue import fall_due


def test_a_request_for_help_stays_on_the_team_page_of_whoever_was_asked(env: Env) -> None:
    company = Company(env).start(complaint("Marta", "ana"))
    company.ctl("escalate", 1, "--by", "ana", "--note", "May I refund?")
    company.ctl("assign", 1, "--by", "ana", "--to", "dan")

    assert [item["kind"] for item in company.ctl("queue", "joe")["items"]] == ["help"]
    asked = company.page("joe", "board")
    assert "Requests for help · 1" in asked.text and "May I refund?" in asked.text
    assert "Reply to the request" in asked.follow("Marta").text
    assert "Requests for help" not in company.page("mia", "board").text
    assert "Requests for help · 1" in company.page("ines", "board").text


def test_the_pages_name_the_assignee_and_the_substitute(env: Env) -> None:
    company = Company(env).start(complaint("Marta", "ana"))
    company.ctl("contact", 1, "--by", "ana")
    fall_due(company, "commit", 1, "--by", "ana", "--what", "A refund", "--due")
    eventually(lambda: "A refund" in company.page("joe", "board").text, "the commitment is overdue")
    company.ctl("away", "ana", "--until", day(5), "--delegate", "ben")

    team = company.page("joe", "board")
    assert "Covered by Ben Okoye" in team.text
    assert "Ben Okoye is covering for Ana Lima." in team.follow("Marta").text
    assert [(item["who"], item["substitute"]) for item in company.ctl("queue", "ben")["items"]] == [("ana", "ben")]

    company.ctl("away", "ana", "--back")
    team = company.page("joe", "board")
    assert "Covered by" not in team.text and "is covering" not in team.follow("Marta").text


def test_the_preview_of_an_absence_says_what_a_substitute_will_cover(env: Env) -> None:
    company = Company(env)
    company.files["policies.d/one-day.conf"] = {"policy.resolution": {"within": "2 days", "at_most": "3 days"}}
    company.start(complaint("Marta", "ana"), complaint("Olga", "ana"))
    company.ctl("contact", 1, "--by", "ana")
    company.ctl("appointment", 2, "--by", "ana", "--at", f"{day(6)} 12:00")

    preview = company.page("joe", "absence", "person=ana").submit(until=day(4), to="ben", preview="1").text
    covered, _, kept = preview.partition("Covered during the absence · 1")[2].partition("Won't be reassigned · 1")
    assert "Marta" in covered and "Olga" in kept


def test_bulk_reassignment_says_what_went_to_a_part_timers_delegate(env: Env) -> None:
    company = Company(env)
    company.main["hours"] = "Mo-Su 00:00-24:00"
    working_day = ("Mo", "Tu", "We", "Th", "Fr", "Sa", "Su")[date.fromisoformat(day(4)).weekday()]
    company.people["ben"] |= {"hours": f"{working_day} 09:00-17:00", "delegate": "cleo"}
    company.start(complaint("Marta", "ana"), complaint("Olga", "ana"))
    company.ctl("contact", 2, "--by", "ana")

    page = company.page("joe", "cases")
    done = page.submit(*(("case", box.value) for box in page.controls("case")), to="ben").text
    assert [case["owner"] for case in reversed(company.ctl("cases"))] == ["cleo", "ben"]
    assert "1 case reassigned to Ben Okoye." in done and "Reassigned to the delegate, because Ben Okoye has a day off: 1" in done
