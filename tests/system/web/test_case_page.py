"""The actions on the case page, used repeatedly and by several people."""

from __future__ import annotations

import json
import os
import random
import re
from datetime import UTC, datetime, timedelta
from zoneinfo import ZoneInfo

import pytest
from harness.company import REPS, Company, complaint, day
from harness.core import Env, eventually, person
from harness.forms import Control, Fields, Form, Page

from web.test_page import case_token


def soon() -> str:
    return (datetime.now(UTC) + timedelta(hours=2)).strftime("%Y-%m-%dT%H:%M")


def test_every_action_is_confirmed_and_can_be_undone(env: Env) -> None:
    company = Company(env).start(complaint("Maria", "ana"))
    page = company.page("ana").follow("Maria")
    for entered, confirmation in (
            ({"result": "voicemail"}, "You left a message."), ({"result": "later", "when": soon()}, "You planned a call"),
            ({"result": "appointment", "appointment_at": soon()}, "You booked an appointment"), ({"result": "note", "note": "x"}, "You added a note."),
            ({"result": "refer", "refer_to": "dan", "refer_what": "refund", "refer_due": day(2)}, "You assigned a task to Dan Roy"),
            *(({"result": outcome}, "You closed the case.") for outcome in ("wrong-person", "declined", "duplicate", "not-a-complaint"))):
        saved = page.submit(**entered)
        assert f"Saved. {confirmation}" in saved.text, saved.text
        page = saved.submit(result="undo")
        case = company.ctl("case", 1)["case"]
        assert "Undone." in page.text and (case["state"], case["attempts"], case["follow_ups"]) == ("open", 0, []), (entered, case)
    assert "unreachable" not in [control.value for control in page.controls("result")]
    assert "Closed: could not be contacted" in page.submit(result="bounced").submit(result="unreachable").text


def test_a_form_from_the_history_records_new_text_but_not_the_same_text_twice(env: Env) -> None:
    company = Company(env).start(complaint("Maria", "ana"))
    page = company.page("ana").follow("Maria")
    assert [page.submit(result="note", note=note).status for note in ("one", "one", "𠮷" * 2000, "x" * 9000)] == [200, 200, 200, 422]
    assert [event["detail"]["note"] for event in company.ctl("case", 1)["events"] if event["kind"] == "note"] == ["one", "𠮷" * 2000]


def test_an_escalation_is_not_announced_as_a_reminder(env: Env) -> None:
    company = Company(env)
    company.files["policies.d/one-day.conf"] = {"policy.ladder": [
        {"after": "0 minutes", "tell": ["owner"], "message": "alert", "at": "any time"},
        {"after": "window", "tell": ["owner", "manager"], "message": "window-missed", "repeat": "1 working day"}]}
    text = company.start(complaint("Maria", "ana")).page("ana").follow("Maria").text
    assert re.search(r"\w+ \w+ will be notified unless", text) and "It may be held until working hours" in text, text


def test_a_required_cause_is_asked_for_before_anything_is_recorded(env: Env) -> None:
    company = Company(env)
    company.files["policies.d/one-day.conf"] = {"policy.requires_cause": True}
    page = company.start(complaint("Maria", "ana")).page("ana").follow("Maria").submit(result="spoke")
    page = page.submit(result="partly", promise="a refund", due=day(2))
    assert page.status == 422 and "Choose a cause" in page.text and "a refund" not in json.dumps(company.ctl("case", 1))
    assert "Closed: partly" in page.submit(cause="billing").text


def test_managers_pick_from_their_team_and_the_new_owner_sees_why(env: Env) -> None:
    company = Company(env).start(complaint("Maria", "ana"), complaint("Tom", "ben"))
    company.ctl("away", "cleo", "--until", day(3))
    pages = {who: company.page(who, "board").follow("Maria") for who in ("joe", "ines")}
    joe, ines = ({option.value: option for option in page.controls("to")[0].options} for page in pages.values())
    assert joe["ben"].text == "Ben Okoye · 1 open case" and "away" in joe["cleo"].text and not joe["cleo"].is_enabled
    assert "ana" not in joe and joe["dan"].text == "Dan Roy" and {"ben", "dan", "joe"} <= set(ines)
    assert pages["joe"].submit(result="not-mine").status == 422
    pages["joe"].submit(result="not-mine", to="ben", assign_note="You know her.")
    top = company.page("ben").follow("Maria").text.partition("What happened?")[0]
    assert "Joe Marsh reassigned the case to Ben Okoye. You know her." in top


def test_a_commitment_stays_in_my_work_until_it_is_kept(env: Env) -> None:
    company = Company(env).start(complaint("Maria", "ana"))
    page = company.page("ana").follow("Maria").submit(result="spoke", promise="a new card", due=day(3))
    page.submit(result="refer", refer_to="dan", refer_what="a refund", refer_due=day(2)).submit(result="recovered")
    assert "a new card" in company.page("ana").text and "a refund" in company.page("dan").text
    assert "a new card" not in company.page("dan").text and "Maria" not in company.page("ben").text
    page = company.page("ana").follow("Maria")
    for kept in [control.value for control in page.controls("result") if control.value.startswith("kept-")]:
        page = page.submit(result=kept)
    assert "Maria" not in company.page("ana").text + company.page("dan").text


def test_a_former_owner_sees_nothing_that_was_written_after_the_hand_over(env: Env) -> None:
    """Ana makes a commitment afterwards, Cleo is the new owner's delegate, Cara the catch-all, Ben in the former group."""
    company = Company(env)
    company.people["dan"]["delegate"] = "cleo"
    owners = {"ana": "ana", "cleo": "cleo", "cara": "nowhere", "ben": "desk"}
    company.start(*(complaint(f"Client-{who}", territory) for who, territory in owners.items()))
    for number, who in enumerate(owners, 1):
        before = company.page(who).follow(f"Client-{who}")
        company.ctl("assign", number, "--to", "dan", "--by", "ines", "--note", "secret reason")
        company.ctl("note", number, "--by", "dan", "--note", "secret note")
        company.ctl("commit", number, "--by", "dan", "--what", "secret promise", "--due", f"{day(3)} 12:00")
        assert "secret" not in Page(before.url).text + company.page(who).text, who
        assert "secret note" in company.page("dan").follow(f"Client-{who}").text
    company.ctl("commit", 1, "--by", "ana", "--what", "a new card", "--due", f"{day(3)} 12:00")
    ana = company.page("ana").follow("Client-ana")
    assert "a new card" in ana.text and "secret" not in ana.text + company.page("ana").text
    assert Page(ana.url, [("result", "not-mine"), ("to", "ana")]).status == 409
    company.ctl("refer", 1, "--by", "dan", "--to", "ana", "--what", "please advise", "--due", f"{day(3)} 12:00")
    assert "secret note" in Page(ana.url).text


def test_labelled_fields_reach_the_rep_but_no_shared_room(env: Env) -> None:
    company = Company(env)
    company.people["ana"]["channels"] = "direct"
    chat = {"type": "slack", "private_network": True, "plain_http": True}
    company.receivers.http("/chat/*", {"status": 200, "body": "ok"})
    company.files |= {
        "channels.d/chat.conf": {"channels": tuple(chat | {"name": name, "url": company.receivers.url(f"/chat/{name}"), "shared": name == "room"}
                                                   for name in ("direct", "room"))},
        "policies.d/one-day.conf": {"policy.ladder": (
            {"after": "0 minutes", "tell": ["owner", "channel:room"], "message": "alert", "at": "any time"},
            {"after": "window", "tell": ["manager"], "message": "window-missed", "repeat": "1 day"})},
        "templates/alert.mustache": "Call\nOrder {{field_order}}.\n", "templates/alert.shared.mustache": "Call\nOrder {{field_order}}.\n"}
    company.start(complaint("Maria", "ana", order="SO-4711"))
    direct, room = (eventually(lambda path=path: list(company.receivers.records("http", path)), "the alert arrives")[0]["body"]
                    for path in ("/chat/direct", "/chat/room"))
    assert "Order SO-4711." in direct and "Order ." in room and "SO-4711" not in room
    assert "<dt>Order number</dt><dd dir=\"auto\">SO-4711" in company.page("ana").follow("Maria").body
    assert "SO-4711" not in company.page("otto", "cases").follow("Maria").body


def test_the_history_lists_no_escalation_that_is_still_held_back(env: Env) -> None:
    company = Company(env).start(complaint("Maria", "ana", hours_ago=40))
    history = company.page("ana").follow("Maria").text.partition("History")[2]
    assert [row["message"] for row in company.ctl("case", 1)["deliveries"]] == ["alert"]
    assert history.count("You were asked to call.") == 1 and "reminded" not in history and "missed deadline" not in history


def recorded(company: Company, number: int = 1) -> list[tuple]:
    return [(event["kind"], event["detail"].get("channel"), event["detail"].get("result"), event["detail"].get("note"))
            for event in company.ctl("case", number)["events"] if event["kind"] not in ("flagged", "due")]


def open_form(page: Page) -> list[str]:
    return re.findall(r'<div class="option open" id="form-([^"]+)"', page.body)


def test_one_save_records_a_contact_with_what_follows_or_nothing(env: Env) -> None:
    company = Company(env)
    company.files["policies.d/one-day.conf"] = {"policy.reached_by": ["spoke", "visited"], "policy.requires_cause": True,
                                                "policy.resolution": {"within": "2 days", "repeat": "1 day"}}
    page = company.start(complaint("Maria", "ana")).page("ana").follow("Maria")
    for entered, status, error in (
            ({"next": "commit", "promise": "a refund", "due": day(-2)}, 422, "Due date – the time must be in the future"),
            ({"next": "commit"}, 422, "Describe what needs to be done"),
            ({"next": "appointment", "next_at": f"{day(400)}T10:00"}, 422, "Date and time – the date must be within the next 12 months"),
            ({"next": "commit", "promise": "a refund", "due": day(2), "at": soon()}, 422, "earlier) – the time cannot be in the future"),
            ({"next": "recovered"}, 422, "Choose a cause"),
            ({"next": "recovered", "cause": "billing", "channel": "email"}, 409, "must be contacted before")):
        refused = page.submit(result="spoke", spoke_note="typed once", **entered)
        assert refused.status == status and error in refused.text and open_form(refused) == ["reached"], refused.text
        assert refused.body.count("typed once") == 1 and recorded(company) == []
        form = next(form for form in refused.forms if form.offers("result", "spoke"))
        kept = {c.name: c.value for c in form.controls if c.kind != "radio" or "checked" in c.attributes}
        assert all(kept[name.replace("_", "-")] == value for name, value in entered.items()), kept

    for entered, kind, shown in (({"next": "commit", "promise": "a refund", "due": day(5)}, "commit", "because of a commitment or appointment"),
                                 ({"next": "appointment", "next_at": soon(), "promise": "hidden"}, "appointment", "Resolve by"),
                                 ({"next": "lost", "cause": "billing"}, "close", "Closed: lost")):
        before = len(recorded(company))
        saved, again = (page.submit(result="spoke", **entered) for _ in range(2))
        assert "Saved. You contacted the customer. " in saved.text and shown in saved.text and again.status == 200
        assert [event[0] for event in recorded(company)[before:]] == ["contact", kind]
        page = saved.submit(result="undo")
        case = company.ctl("case", 1)["case"]
        assert (case["state"], case["follow_ups"]) == ("open", []), case


def test_whoever_was_asked_hears_of_a_case_that_is_contacted_and_closed_at_once(env: Env) -> None:
    company = Company(env).start(complaint("Maria", "ana"))
    company.page("joe", "cases").follow("Maria").submit(result="spoke", next="recovered")
    eventually(lambda: any((row["recipient"], row["message"], row["state"]) == ("ana", "closed", "accepted")
                           for row in company.ctl("case", 1)["deliveries"]), "Ana hears that she need not call")


def test_the_real_time_the_channel_and_a_note_are_recorded(env: Env) -> None:
    company = Company(env)
    company.people["ana"]["time_zone"] = "Asia/Kolkata"
    page = company.start(complaint("Maria", "ana", hours_ago=30, phone="+49 (0)30 901820")).page("ana").follow("Maria")
    assert "tel:+4930901820" in page.body and "Call overdue" in page.text
    called = (datetime.now(UTC) - timedelta(hours=20)).astimezone(ZoneInfo("Asia/Kolkata"))
    assert "before the customer's response" in page.submit(result="voicemail", at=f"{day(-9)}T10:00").text
    tried = next(form for form in page.forms if form.offers("result", "voicemail"))
    page = tried.submit([]).submit(result="email-sent", attempt_note="asked for a time").submit(result="visit-missed")
    page = page.submit(result="spoke", channel="visit", at=f"{called:%Y-%m-%dT%H:%M}").submit(result="spoke", channel="email")
    assert recorded(company) == [
        ("attempt", "phone", "voicemail", None), ("attempt", "email", "no-answer", "asked for a time"), ("attempt", "visit", "no-answer", None),
        ("contact", "visit", "visited", None), ("contact", "email", "customer-replied", None)]
    assert re.search(rf"{called:%H:%M} You met the customer in person. Recorded \w+ at \d\d:\d\d", page.text), page.text
    assert datetime.fromisoformat(company.ctl("case", 1)["case"]["contacted_at"]) == called.replace(second=0, microsecond=0)


def test_the_page_says_who_the_customer_is_and_what_is_due(env: Env) -> None:
    name = "María de los Ángeles Guadalupe Fernández-Villaverde y Ortega Salas de Montemayor"
    company = Company(env)
    company.files["sources.d/survey.conf"]["source.fields"] |= {"language": "customer.language", "department": "customer.department"}
    company.start(complaint(name, "ana", id="C-17", language="es-MX", department="Boilers"), complaint("Tom", "ana", language="Klingon"))
    page = company.page("ana").follow(name)
    assert all(words in page.text for words in ("Language: Spanish", "Customer IDC-17", "DepartmentBoilers", "Likelihood to recommend: 2 of 10"))
    assert "Language: Klingon" in company.page("ana").follow("Tom").text and "Confirm" not in page.text and open_form(page) == []
    assert "This is after the deadline." in page.submit(result="later", when=f"{day(5)}T10:00").text
    page = page.submit(result="appointment", appointment_at=f"{day(6)}T10:00")
    assert "Appointment booked for" in page.text and "Call by" not in page.text and "after the deadline" not in page.text
    assert re.search(r"Appointment: [\w ]+ at 10:00", company.page("ana", "cases").text)
    assert f"<h1>{name}</h1>" in page.submit(result="spoke").body
    back = company.page("ana").follow(name)
    assert f"<h1>{name}</h1>" in back.body and "Saved." not in back.text and "Undone." in back.submit(result="undo").text


def test_after_a_cancellation_the_pages_name_the_real_deadline(env: Env) -> None:
    company = Company(env).start(complaint("Maria", "ana"))
    [deadline] = re.findall(r"Call by \d\d:\d\d", company.page("ana").text)
    company.page("ana").follow("Maria").submit(result="appointment", appointment_at=f"{day(6)}T10:00")
    company.ctl("cancel", 1, "--by", "ana")
    case_page = company.page("ana").follow("Maria")
    assert "The appointment was cancelled." in case_page.text
    for page in (case_page, company.page("ana"), company.page("ana", "cases")):
        assert deadline in page.text, page.text


@pytest.mark.parametrize("has_summary", [True, False])
def test_closing_is_honest_and_can_be_amended_by_owner_and_manager(env: Env, has_summary: bool) -> None:
    company = Company(env)
    company.main["quiet.daily_summary"] = has_summary
    company.start(complaint("Maria", "ana"))
    page = company.page("ana").follow("Maria").submit(result="spoke")
    assert open_form(page) == ["close"] and page.submit(result="partly").status == 422
    page = page.submit(result="refer", refer_to="dan", refer_what="Refund 120", refer_due=day(2))
    assert "stay open after you close the case:Refund 120" in page.text and open_form(page) == []
    page = page.submit(result="recovered", cause="billing", amount="120.50", reference="SO-1", close_note="All good", promise="hidden")
    assert all(words in page.text for words in ("a commitment is still open", "Causebilling", "Amount120.5", "ReferenceSO-1", "NoteAll good"))

    dan = company.page("dan").follow("Maria")
    assert not dan.controls("outcome") and Page(dan.url, [("result", "amend"), ("outcome", "lost")]).status == 409
    decline = next(control.value for control in dan.controls("result") if control.value.startswith("decline-"))
    dan.submit(("result", decline), (decline.replace("-", "-note-"), "Out of warranty"))
    assert "declined a commitment" in company.page("joe").follow("Team").text
    page = Page(f"{company.url}/c/{case_token(company, 'joe', 1)}").submit(result="amend", outcome="lost", cause="delivery")
    assert "You updated the outcome: lost. Cause: delivery." in page.text
    page.submit(result="amend", cause="")
    case = company.ctl("case", 1)["case"]
    assert (case["state"], case["outcome"], case["cause"]) == ("closed", "lost", None)


def test_a_request_for_help_leads_the_page_until_it_is_answered(env: Env) -> None:
    company = Company(env).start(complaint("Maria", "ana"))
    page = company.page("ana").follow("Maria").submit(result="help", help_note="May I replace the boiler?")
    assert "You asked Joe Marsh for help" in page.text and not page.controls("answer-note")
    joe = company.page("joe").follow("Maria")
    assert "May I replace the boiler?" in joe.text.partition("Nobody called back.")[0] and open_form(joe) == ["answer"]
    assert "asks Joe Marsh" not in joe.submit(result="answer", answer_note="Approved").text
    assert "Joe Marsh added a note. Approved" in company.page("ana").follow("Maria").text.partition("Nobody called back.")[0]


def test_a_later_request_for_no_contact_shows_before_the_call(env: Env) -> None:
    company, words = Company(env), "In a later response, the customer asked not to be contacted."
    company.files["sources.d/survey.conf"]["source.fields"]["contact_me"] = {"at": "customer.call", "type": "flag"}
    company.files["rules.d/no-call.conf"] = {"rules": ({"name": "no-call", "when": "contact_me = no", "then": "note", "overrides": True},)}
    company.start(complaint("Maria", "ana", hours_ago=1))
    company.produce(*[complaint("Maria", "ana", "Leave me alone.", call=False)] * 2, complaint("Olga", "ana"))
    queue = company.page("ana")
    assert queue.text.count(words) == 1 and words not in queue.follow("Olga").text
    status, _, history = queue.follow("Maria").text.partition("Nobody called back.")
    assert (status.count(words), history.count(words)) == (1, 1)


def test_any_of_500_reps_can_take_a_case(env: Env) -> None:
    company = Company(env)
    company.people |= {f"r{i}": person(f"r{i}", f"Rep {min(i, 498)}", manager="mia") | {"channels": "hook-ana"} for i in range(500)}
    page = company.start(complaint("Maria", "ana")).page("ana").follow("Maria")
    assert len(page.controls("to")[0].options) < 10 and {"Rep 321", "r498", "r499"} <= set(page.suggestions)
    refused = page.submit(result="not-mine", to_name="Rep 498")
    assert "Or enter someone from another team – several people have this name" in refused.text and 'value="Rep 498"' in refused.body
    assert "Or enter someone from another team – this person or group does not exist" in page.submit(result="not-mine", to_name="Rep 5000").text
    assert "This case is now assigned to Rep 321" in refused.submit(result="not-mine", to_name="rep 321").text


def test_the_time_of_a_late_call_is_not_asked_after_a_reopening(env: Env) -> None:
    company = Company(env).start(complaint("Marta", "ana", hours_ago=30))
    company.ctl("contact", 1, "--by", "ana")
    company.ctl("close", 1, "--by", "ana", "--outcome", "recovered")
    company.ctl("reopen", 1, "--by", "ana", "--note", "again")
    company.ctl("contact", 1, "--by", "ana")
    assert "When was the call?" not in company.page("ana", "cases").follow("Marta").text


def plausible(control: Control, rng: random.Random, is_post: bool) -> str:
    """What somebody might enter. "Select an option" is a prompt, not a choice."""
    if control.options:
        options = [option for option in control.options if option.is_enabled and option.text != "Select an option"]
        return rng.choice(options).value if is_post or rng.random() < .2 else control.value
    if control.name == "at":
        return ""       # just now
    if control.name == "called-at":
        return f"{datetime.now(UTC) - timedelta(hours=20):%FT%H:%M}"
    if is_post and control.name == "territory":     # of a new case
        return rng.choice(["", "ANA"])
    if control.kind == "date":
        return {"from": "", "on": day(0)}.get(control.name, day(rng.randint(2, 9)))     # "on": a completion date
    if control.kind == "search":
        return rng.choice(["", "", "client", "#3", "'%_\\"])
    return soon() if control.kind == "datetime-local" else "1.250,50" if control.name == "amount" else rng.choice(
        ["ok", "--by", "<b>\"x\" & 'y'</b>", "Grüße 話 🙂", "=1+1", "50% {off}"])


def filled_in(form: Form, rng: random.Random) -> Fields:
    def enabled(*kinds: str) -> list[Control]:
        return [control for control in form.controls if control.kind in kinds and control.is_enabled]
    chosen = [rng.choice(group) for group in (enabled("radio"), enabled("checkbox"), enabled("button")) if group]
    typed = [control for control in enabled("text", "search", "textarea", "select", "date", "datetime-local")
             if control.choice is None or control.choice is chosen[0]]
    return [(c.name, c.value) for c in chosen if c.name] + [(c.name, plausible(c, rng, form.is_post)) for c in typed]


def test_a_random_walk_finds_no_offered_control_that_fails(env: Env) -> None:
    seed = int(os.environ.get("SEED", "1"))
    rng = random.Random(seed)
    company = Company(env).start(*(complaint(f"Client {i}", rng.choice([*REPS, "desk", "nowhere"]), "The invoice is wrong.", rng.randint(0, 40))
                                   for i in range(60)))
    used = set()
    for _ in range(120):
        who = rng.choice([*company.people, *REPS])
        page, trail = company.page(who), []
        for _ in range(12):
            links = [link for link in page.links if not link.attributes["href"].startswith(("#", "tel:", "mailto:"))]
            forms = [form for form in page.forms if not form.offers("until", "") or not form.is_post or who == "eva"]  # one leave is enough
            if forms and rng.random() < (.85 if "/c/" in page.url else .2):
                form = rng.choice(forms)
                trail.append(filled_in(form, rng))
                after = form.submit(trail[-1])
                used.add(dict(trail[-1]).get("result", "").rstrip("0123456789"))
            else:
                link = rng.choice(links)
                trail.append(link.attributes["href"])
                after = page.open(link)
            assert after.status == 200 and 'role="alert"' not in after.body, f"SEED={seed}, {who}: {trail}: {after.status} {after.text[:400]}"
            page = after if after.links else page       # a download leaves the page open
    assert len(used) >= 20, f"SEED={seed} tried only {sorted(used)}"
    assert company.daemon.stop() == 0


def test_the_history_keeps_an_earlier_complaint_and_says_when_it_is_shortened(env: Env) -> None:
    company = Company(env)
    company.main["reports"]["case_readers"] = ["pam"]
    company.start(complaint("Maria", "ana", "Billed twice"), complaint("Maria", "ana", "Still no refund"))
    eventually(lambda: "Still no refund" in company.page("ana").follow("Maria").text, "the second response has joined")
    page = company.page("ana").follow("Maria")
    assert page.text.count("Billed twice") == 2 and "Earlier entries" not in page.text, "at the top and in the history"
    assert "Billed twice" not in company.page("otto", "cases").follow("Maria").text
    page.submit(result="spoke").submit(result="recovered", amount="1200.5", reference="SO-1")
    for number in range(50):
        company.ctl("note", 1, "--by", "ana", "--note", f"note {number}")
    for who in ("ana", "pam"):
        page = company.page(who, "cases").follow("Maria")
        assert re.search(r"Amount1,200\.50 ?ReferenceSO-1", page.text)
        assert "Earlier entries are not shown." in page.text and page.text.count("Billed twice") == 1, "only at the top"
        page = page.follow("Show more")
        assert page.text.count("Billed twice") == 2 and "Earlier entries" not in page.text


def test_a_delegate_is_not_told_of_an_absence_that_has_ended(env: Env) -> None:
    company = Company(env).start(complaint("Maria", "ana"))
    company.ctl("away", "ana", "--until", day(3), "--delegate", "ben")
    eventually(lambda: company.ctl("case", 1)["case"]["owner"] == "ben", "the case has moved")
    assert "who is away" in company.page("ben").follow("Maria").text
    company.ctl("away", "ana", "--back")
    page = company.page("ben").follow("Maria")
    assert "who is away" not in page.text and "You reassigned the case to Dan Roy." in page.submit(result="not-mine", to="dan").text
