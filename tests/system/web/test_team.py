"""The manager's pages: covering for a sick rep in Chromium, the absence preview against what then moves, and overdue commitments."""

from __future__ import annotations

import re
from datetime import UTC, datetime, timedelta

from harness.company import Company, complaint, day
from harness.core import Env, eventually, instant_text
from harness.forms import Page, request, spreadsheet

from web.test_journey import Browser


def busy_team(company: Company) -> Company:
    """Ana has a retry, an appointment, commitments in an open and in a contacted case, and a task from the other team."""
    company.start(*(complaint(name, "ana") for name in ("Rita Retry", "Abe Visit", "Cora Card", "Sam Spoken")), complaint("Tia South", "dan"))
    company.ctl("attempt", 1, "--by", "ana", "--result", "voicemail")
    company.ctl("appointment", 2, "--by", "ana", "--at", f"{day(2)} 09:15")
    company.ctl("commit", 3, "--by", "ana", "--what", "Send the card", "--due", f"{day(3)} 11:45")
    company.ctl("contact", 4, "--by", "ana")
    company.ctl("commit", 4, "--by", "ana", "--what", "Refund the fee", "--due", f"{day(2)} 13:20")
    company.ctl("commit", 4, "--by", "ana", "--what", "Review the contract", "--due", f"{day(20)} 10:00")
    company.ctl("refer", 5, "--by", "dan", "--to", "ana", "--what", "Check the meter", "--due", instant_text(datetime.now(UTC) + timedelta(seconds=3)))
    eventually(lambda: any(item["overdue"] for item in company.ctl("queue", "ana")["items"]), "the task is overdue")
    return company


def owners(company: Company) -> dict[int, str]:
    return {case["number"]: case["owner"] for case in company.ctl("cases")}


def mail_text(company: Company) -> str:
    return " ".join(mail.get_body(("plain",)).get_content() for _, mail in company.receivers.mails())


def test_a_manager_covers_for_a_sick_rep_in_three_clicks(env: Env) -> None:
    company = Company(env)
    company.people["ben"]["channels"] = "mail"
    company.files["channels.d/mail.conf"] = {"channels": ({
        "name": "mail", "type": "email", "smtp": f"smtp://127.0.0.1:{company.receivers.ports['smtp']}", "from": "loop@example.com", "tls": "none"},)}
    busy_team(company)
    ana, *others = spreadsheet(company.page("joe", "board", "export=owners").body)
    assert ana == {"Owner": "Ana Lima", "Open": "4", "Waiting": "3", "Overdue": "0", "To do now": "2", "Later": "6",
                   "Outcomes to record": "0", "Attempts": "1", "Overdue commitments": "1", "Unresolved": "0", "Requests for help": "0"}
    assert [row["Owner"] for row in others] == ["Ben Okoye", "Cleo Marin"]
    assert company.page("joe", "board").follow("Ana Lima").follow("Work queue").customers() == list(
        dict.fromkeys(item["customer_name"] for item in company.ctl("queue", "ana")["items"]))
    assert "Check the meter" in company.page("mia", "board").text and "Check the meter" not in company.page("rita", "board").text
    preview = company.page("joe", "absence").follow("Ana Lima").submit(until=day(4), to="ben", preview="1").text
    _, moves, covered, stays = re.split("Will be reassigned · 4|Covered during the absence · 3|Won't be reassigned · 1", preview)
    assert moves.count("Will go to Ben Okoye") == 4 and "09:15" in moves and "Send the card" in moves
    assert "Refund the fee" in covered and "Check the meter" in covered and "Sam Spoken" in stays
    assert company.ctl("away") == []

    browser = Browser(env)
    browser("open", company.page("joe").url)
    team = browser("follow", "Team")
    assert "Overdue commitments · 1" in team and "Check the meter" in team and "voicemail" in team
    assert "Will be reassigned · 3" in browser("follow", "Record an absence: Ana Lima"), "a day's absence ends before the appointment"
    browser("fill", "Last day", day(4))
    browser("select", "Delegate", "Ben Okoye")
    assert "Delegate: Ben Okoye" in browser("press", "Save")
    assert browser.clicks == 3 and "saved=" in browser.url

    eventually(lambda: owners(company) == {1: "ben", 2: "ben", 3: "ben", 4: "ana", 5: "dan"}, "the waiting cases move")
    tasks = {item["what"] or item["kind"]: item["who"] for item in company.ctl("queue", "ben")["items"]}
    assert tasks.items() >= {"appointment": "ben", "Send the card": "ben", "Refund the fee": "ana", "Check the meter": "ana"}.items()
    assert len(company.ctl("queue", "ben")["items"]) == 4 + 3
    eventually(lambda: all(time in mail_text(company) for time in ("09:15", "11:45", "13:20")), "Ben is notified of the times")
    assert "Away until" in browser("follow", "Team")
    browser("follow", "Change absence: Ana Lima")
    assert "Saved." in browser("press", "End absence now") and company.ctl("away") == []


def test_a_manager_settles_overdue_commitments_from_the_team_page(env: Env) -> None:
    company = Company(env).start(complaint("North", "ana"), complaint("South", "dan"))
    due = instant_text(datetime.now(UTC) + timedelta(seconds=3))
    company.ctl("commit", 1, "--by", "ana", "--what", "Send the card", "--due", due)
    company.ctl("refer", 2, "--by", "dan", "--to", "ana", "--what", "Check the meter", "--due", due)
    company.ctl("contact", 1, "--by", "ana")
    company.ctl("close", 1, "--by", "ana", "--outcome", "recovered", "--cause", "billing")
    eventually(lambda: "Overdue commitments · 2" in company.page("joe", "board").text, "both are overdue")
    assert "Send the card" not in company.page("mia", "board").text and "Nobody called" not in company.page("joe", "board").text
    for customer, action, fields in (("North", "reschedule", {"due": day(3), "note": "In the post"}), ("South", "decline", {"note": "No meter"})):
        page = company.page("joe", "board").follow(customer)
        [event] = re.findall(rf'value="{action}-(\d+)"', page.body)
        assert "Saved." in page.submit(*((f"{action}-{name}-{event}", value) for name, value in fields.items()), result=f"{action}-{event}").text
    assert "Overdue commitments0" in company.page("joe", "board").text


def test_the_preview_agrees_with_what_moves(env: Env) -> None:
    company = Company(env)
    company.files["groups.csv"] = [{"group": "desk", "members": "cleo", "manager": "joe"}]
    company.start(complaint("One", "ana"), complaint("Two", "ben"), complaint("Three", "desk"), complaint("Shadow", "quiet"))

    def send_away(person: str, delegate: str, expected: dict[int, str]) -> str:
        before = owners(company)
        page = company.page("joe", "absence", f"person={person}").submit(until=day(2), to=delegate, preview="1")
        assert {int(number): name.lower() for number, name in re.findall(r"#(\d+)[^#]*?Will go to (\w+)", page.text)} == expected
        assert "Saved." in page.submit(until=day(2)).text
        eventually(lambda: owners(company) == before | expected, "the cases move as the preview said")
        return page.text

    send_away("ana", "ben", {1: "ben"})
    assert "No cases will be reassigned." in send_away("ana", "cleo", {})
    company.ctl("away", "ana", "--back")
    send_away("ben", "cleo", {1: "ana", 2: "cleo"})
    assert "This delegate isn't available" in send_away("ana", "ben", {1: "cleo"})
    send_away("cleo", "", {1: "joe", 2: "joe", 3: "joe"})


def test_the_absence_form_checks_input_and_access(env: Env) -> None:
    company = Company(env).start(complaint("One", "ana"))
    page = company.page("ana").follow("Absence")
    for field, value, label in (("until", "", "Last day"), ("until", day(-2), "Last day"), ("until", day(3), "Last day"),
                                ("until", day(400), "Last day"), ("from", "<soon>", "First day (leave blank for today)"), ("to", "ana", "Delegate")):
        form = {"from": day(5), "until": day(7), "to": "ben"} | {field: value}
        for button in ([], [("preview", "1")]):
            refused = Page(page.url, [*form.items(), *button])
            assert refused.status == 422 and f"{label} – " in refused.text, form
            assert {name: refused.controls(name)[0].value for name in form} == form
    for reader, person in (("ben", "ana"), ("mia", "ana"), ("rita", "ana"), ("ana", "joe"), ("otto", "nobody")):
        denied = company.page(reader, "absence", f"person={person}")
        assert denied.status == request(denied.url, [("until", day(1))])[0] == company.page(reader, "queue", f"person={person}").status == 404
    assert company.ctl("away") == []

    page.submit(("from", day(5)), until=day(7))
    planned = page.submit(("from", day(15)), until=day(17))
    assert planned.text.count("Cancel absence") == 2 and owners(company) == {1: "ana"}
    planned.submit(back=planned.controls("back")[0].value)
    assert [absence["from"][:10] for absence in company.ctl("away")] == [day(15)]


def test_what_needs_action_comes_first_and_idle_reps_are_folded_away(env: Env) -> None:
    company = Company(env)
    company.people["finn"]["name"] = "Abe Shaw"
    company.start(complaint("Fresh", "ana"), complaint("Late", "eva", hours_ago=30), *(complaint(f"New {i}", "finn") for i in range(2)))
    board = company.page("ines", "board")

    def reps(page: Page) -> list[str]:
        return re.findall(r'<th scope="row"><a[^>]*><bdi>(\w+)', page.body.partition("No open cases")[0])

    assert board.text.index("Late") > board.text.index("Sort by") and reps(board) == ["Eva", "Abe", "Ana"]
    assert reps(board.follow("Name")) == ["Abe", "Ana", "Eva"]
    assert re.search(r"<details><summary>No open cases · 6</summary>.*Ben Okoye", board.body, re.DOTALL)


def test_the_headline_covers_the_overdue_cases_and_each_number_opens_what_it_counts(env: Env) -> None:
    company = Company(env).start(*(complaint(f"Quick {i}", "ana") for i in range(6)), complaint("Old", "ben", hours_ago=40 * 24),
                                 complaint("Older", "ben", hours_ago=95 * 24), complaint("Undecided", "ana"))
    for number in range(1, 7):
        company.ctl("contact", number, "--by", "ana")
    company.ctl("assign", 1, "--to", "dan")
    board = company.page("joe", "board")
    assert re.search(r"86% 6 of 7 deadlines Last 90 days 1 missed deadline 1 older call is overdue", board.text), board.text
    decided = company.page("joe", "cases", "scope=team&group=territory%3DANA&figure=in_time")
    assert decided.total == 6 and len(decided.customers()) == 5 and "#1: the case is now assigned to someone else" in decided.text
    assert "Quick 0" not in decided.body and "Dan" not in decided.body


def test_a_rep_has_a_page_for_them_and_their_managers(env: Env) -> None:
    company = Company(env)
    company.start(*(complaint(f"Client {i}", "ana", hours_ago=30 * (i == 0)) for i in range(5)), complaint("South", "dan"))
    for number in range(1, 6):
        company.ctl("contact", number, "--by", "ana", "--note", f"Note {number}")
    for number, ending in ((1, ("kept",)), (2, ("decline", "--note", "No stock")), (3, ("kept",))):
        company.ctl("commit", number, "--by", "ana", "--what", "Refund", "--due", f"{day(2)} 12:00")
        company.ctl(ending[0], number, "--by", "ana", *ending[1:])
    company.ctl("undo", 3, "--by", "ana")
    company.ctl("refer", 6, "--by", "dan", "--to", "ana", "--what", "Check the meter", "--due", f"{day(2)} 12:00")
    company.ctl("kept", 6, "--by", "ana")
    company.ctl("assign", 5, "--to", "dan")
    own, managers = company.page("ana").follow("My results"), company.page("joe", "report", "by=rep").follow("Ana Lima")
    for page in (own, managers):
        assert re.search(r"Completed on time ?2 Completed late ?0 Declined ?1", page.text) and "· 5 cases" in page.text, page.text
        assert re.findall(r"Note \d|No stock", page.text) == ["No stock", "Note 4", "Note 3", "Note 2", "Note 1"]
        assert page.follow("5 cases").total == 5
    figure = company.ctl("report", "--only", "rep=ana")["all"]["in_time_own"]
    assert figure["text"] is None and f"{figure['n']} of {figure['n']}" in own.text and figure["n"] == 4, "few cases are shown as counts"
    assert "<svg" not in own.body and sum(map(int, re.findall(r'"On time, excluding system delays"><bdi>(\d) of \d<', own.body))) == 4
    earlier = own.submit(("from", day(-60)), until=day(-30))
    assert "· 0 cases" in earlier.text and "Note 1" not in earlier.text
    assert [own.submit(("from", first), until=day(0)).status for first in ("soon", day(1))] == [400, 400]
    assert "Note 1" not in company.page("otto", "rep", "person=ana").text
    assert [company.page(who, "rep", "person=ana").status for who in ("ben", "mia", "rita", "ines")] == [404, 404, 404, 200]
    assert company.page("otto", "rep", "person=nobody").status == company.page("ana", "cases", "figure=missed&group=rep%3Dben").status == 404


def test_requests_for_help_come_first_until_they_are_answered(env: Env) -> None:
    company = Company(env).start(complaint("Late", "ben", hours_ago=30), complaint("Stuck", "ana"), complaint("South", "dan"))
    for number, rep in ((2, "ana"), (3, "dan")):
        company.ctl("escalate", number, "--by", rep, "--note", f"May I refund {number}?")
    board = company.page("joe", "board")
    assert board.customers()[0] == "Stuck" and "Requests for help · 1" in board.text and "May I refund 2?" in board.text
    assert "May I refund 2?" in board.follow("Ana Lima").text and "May I refund" not in company.page("joe", "rep", "person=ben").text
    operators = company.page("otto", "board").text
    assert "Requests for help · 2" in operators and "May I refund" not in operators
    company.ctl("note", 2, "--by", "joe", "--note", "Yes")
    assert "Requests for help" not in company.page("joe", "board").text


def test_the_team_page_has_one_scope_and_names_it(env: Env) -> None:
    company = Company(env)
    company.people["cara"]["manager"] = "rita"       # who reads all reports
    company.start(*(complaint(f"Late {i}", rep, hours_ago=30) for i, rep in enumerate(("ana", "dan", "dan"))))
    own = company.page("rita", "board")
    assert "Your team" in own.text and re.search(r"Waiting for a call ?0", own.text) and not re.search("Whole company|missed|Dan Roy", own.text), own.text
    whole = company.page("otto", "board")
    assert "Whole company" in whole.text and re.search(r"Waiting for a call ?3", whole.text) and "Dan Roy" in whole.text


def test_an_overdue_call_that_is_paused_never_shows_its_retry_time_as_the_deadline(env):
    company = Company(env).start(complaint("Late", "ana", hours_ago=30))
    company.ctl("attempt", 1, "--by", "ana")
    for page in company.page("ana"), company.page("joe", "queue", "person=ana"), company.page("joe", "absence", f"person=ana&until={day(9)}&to=ben"):
        assert re.search(r"Try again [\w :]+ · Overdue", page.text) and "Overdue since" not in page.text, page.text
