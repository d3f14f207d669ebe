"""Readers outside the teams: the programme manager, the finance reader, a manager's manager and an improvement's owner."""

from __future__ import annotations

import re
import time

from harness.company import Company, complaint, day
from harness.core import Env, eventually
from harness.forms import Page

from web.test_work_queue import fall_due


def test_a_case_reader_reads_every_case_and_changes_none(env: Env) -> None:
    company = Company(env)
    company.main["reports"]["case_readers"] = ["pam", "mia", "otto"]
    company.start(complaint("Norma", "ana", "noisy", phone="+1 555 0100"), complaint("Sully", "dan", "smelly"), complaint("Quinn", "quiet"))
    company.ctl("contact", 1, "--by", "ana", "--note", "She wants a refund")
    company.ctl("commit", 1, "--by", "ana", "--what", "Refund the fee", "--due", f"{day(2)} 12:00")
    before = company.ctl("case", 1)
    for who in ("pam", "mia"):
        listed = company.page(who).follow("Cases")
        assert sorted(listed.customers()) == ["Norma", "Sully"]
        assert [box.value[0] for box in listed.controls("case")] == (["2"] if who == "mia" else [])
        page = listed.follow("Norma")
        assert all(text in page.text for text in ("noisy", "+1 555 0100", "She wants a refund", "Refund the fee", "History"))
        assert not any(form.is_post for form in page.forms)
        for fields in ({"result": "recovered", "cause": "billing"}, {"result": "not-mine", "to": "dan"}, {"result": "kept-3"},
                       {"result": "undo", "event": "3"}, {"result": "note", "note": "x"}):
            assert Page(page.url, [*fields.items(), ("sequence", "3")]).status in (409, 422), fields
        Page(listed.url, [("case", "1.3"), ("to", "dan")])
        assert company.page(who, "cases", "search=refund").status == 200 and company.page(who, "cases", "search=noisy").customers() == ["Norma"]
    assert company.ctl("case", 1) == before
    assert "Saved." in company.page("mia", "cases").follow("Sully").submit(result="voicemail").text
    operator = company.page("otto", "cases").follow("Norma")
    assert "noisy" in operator.text and operator.controls("result"), "the role takes no right away"
    assert [case["number"] for case in company.ctl("cases", "--for", "pam")] == [2, 1]


def test_a_managers_manager_reads_and_searches_masked_comments(env: Env) -> None:
    company = Company(env)
    company.people["ana"]["director"] = ""
    company.start(complaint("Norma Vance", "ana", "I am Norma Vance, and it is noisy."))
    feedback = company.page("ines").follow("Feedback")
    assert "it is noisy" in feedback.text and "Norma" not in feedback.body
    assert [feedback.submit(search=word).total == 1 for word in ("noisy", "Norma")] == [True, False]


def test_a_past_weekday_has_its_date_on_every_page(env: Env) -> None:
    company = Company(env).start(complaint("Late", "ana", hours_ago=4 * 24))
    pages = [company.page("ana"), company.page("ana").follow("Late"), company.page("joe", "queue", "person=ana"),
             *(company.page("joe", route) for route in ("board", "cases", "feedback"))]
    for page in pages:
        text = re.sub(r"How working hours are counted.*", "", page.text)
        assert re.search(r"(Mon|Tue|Wed|Thu|Fri|Sat|Sun) \d+ [A-Z][a-z]{2}", text), text
        assert not re.search(r"(Mon|Tue|Wed|Thu|Fri|Sat|Sun) at \d|\d on (Mon|Tue|Wed|Thu|Fri|Sat|Sun)(?! \d)", text), text


def test_an_improvements_owner_sees_count_cost_and_masked_comments(env: Env) -> None:
    company = Company(env)
    company.people["fay"] = company.people["pam"] | {"id": "fay", "name": "Fay Lund", "email": "fay@example.com"}
    company.start(*(complaint(f"Norma Vance{i}", "ana", f"Norma Vance{i} was charged twice.") for i in range(5)), complaint("Sully", "dan", "smelly"))
    for number in range(1, 7):
        company.ctl("contact", number, "--by", "ines")
        company.ctl("close", number, "--by", "ines", "--outcome", "lost", "--cause", "billing" if number < 6 else "delivery", "--amount", 100)
    company.page("ines", "improvements", "cause=billing").submit(title="Clearer invoices", owner="fay", due=day(9), notes="Five left over it")
    told = eventually(lambda: [r["body"] for r in company.receivers.records("http") if "Clearer invoices" in r["body"]], "she is notified")[0]
    assert all(words in told for words in ("Ines Roth has asked you", "billing", "Five left over it")), told
    start = company.page("fay")
    page = start.follow("Clearer invoices")
    assert re.search(r"Cases ?5 revenue lost or at risk ?500", page.text) and "Added by Ines Roth" in page.text, page.text
    assert page.text.count("was charged twice") == 5 and "Norma" not in page.body and "smelly" not in page.body and not page.customers()
    assert company.page("fay", "feedback").status == 404 and "Nothing to do" not in start.text
    page.submit(action="done")
    assert "Clearer invoices" not in company.page("fay").text


def test_the_readers_own_task_comes_first_and_is_unfolded(env: Env) -> None:
    company = Company(env).start(complaint("Norma", "ana"))
    fall_due(company, "commit", 1, "--by", "ana", "--what", "Ring back", "--due")
    company.ctl("refer", 1, "--by", "ana", "--to", "dan", "--what", "Refund", "--due", f"{day(3)} 12:00")

    def tasks(who: str) -> list[tuple[str, bool]]:
        body = company.page(who).follow("Norma").body
        return [(what, bool(is_open)) for is_open, what in re.findall(r'<div class="option( open)?" id="[^"]+"><a [^>]+>\s*<span><b dir="auto">(.*?)<', body)]

    assert tasks("dan") == [("Refund", True), ("Ring back", False)]
    company.ctl("away", "dan", "--until", day(5), "--delegate", "eva")
    assert tasks("eva") == [("Refund", True), ("Ring back", False)]
    company.page("eva").follow("Norma").submit(result=company.page("eva").follow("Norma").controls("result")[0].value)
    assert [what for what, _ in tasks("ana")] == ["Ring back"]


def test_a_managers_delegate_has_the_managers_view_during_the_absence(env: Env) -> None:
    company = Company(env).start(complaint("Norma", "ana", "noisy"), complaint("Sully", "dan", "smelly"))

    def view(who: str) -> list[bool]:
        pages = [company.page(who, *place) for place in (("board",), ("report", "by=rep"), ("rep", "person=ana"), ("cases", "scope=team"),
                                                         ("cases", "search=noisy"), ("cases", "export"), ("feedback",))]
        return [page.status == 200 and ("Ana Lima" if i < 3 else "Norma") in page.body for i, page in enumerate(pages)]

    company.ctl("away", "joe", "--from", day(7), "--until", day(9), "--delegate", "mia")
    assert not any(view("mia")) and all(view("joe"))
    for delegate, other, own in (("mia", "eva", ["Norma", "Sully"]), ("eva", "mia", ["Norma"])):
        company.ctl("away", "joe", "--until", day(2), "--delegate", delegate)
        assert all(view(delegate)) and not any(view(other)), delegate
        assert "Includes Joe Marsh's team" in company.page(delegate).follow("Team").text
        assert sorted(company.page(delegate, "cases", "scope=team&figure=cases").customers()) == own
        assert len(company.ctl("cases", "--for", delegate)) == len(own)
        assert "Saved." in company.page(delegate, "cases").follow("Norma").submit(result="note", note="Seen").text
    company.ctl("away", "joe", "--back")
    assert not any(view("eva"))


def test_a_managers_delegate_has_the_managers_view_on_a_day_off(env: Env) -> None:
    company = Company(env)
    other_day = ("Mo", "Tu", "We", "Th", "Fr", "Sa", "Su")[time.gmtime().tm_wday - 3]
    company.main |= {"hours": "Mo-Su 00:00-24:00"}
    for person in company.people.values():
        person |= {"hours": "", "delegate": ""}
    company.people["joe"] |= {"hours": f"{other_day} 09:00-17:00", "delegate": "eva"}
    company.people["mia"]["delegate"] = "eva"
    company.start(complaint("Norma", "ana", "noisy"), complaint("Sully", "dan", "smelly"))
    assert "Includes Joe Marsh's team" in company.page("eva").follow("Team").text
    assert company.page("eva", "cases").customers() == ["Norma"], "Mia is at work"
    assert "Saved." in company.page("eva", "cases").follow("Norma").submit(result="note", note="Seen").text
    company.ctl("away", "eva", "--until", day(2))
    assert not company.ctl("cases", "--for", "eva")
