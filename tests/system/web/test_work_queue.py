"""The work queue, corrections and commitments, on the pages, with closedloopctl and in the API."""

from __future__ import annotations

import json
import re
from datetime import UTC, datetime, timedelta

import pytest
from harness.company import Company, complaint, day
from harness.core import Env, eventually
from harness.forms import Page, request
from intake.test_review import restart_later

from web.test_access import company_with_tokens
from web.test_page import case_token

DATABASES = pytest.mark.parametrize("database", ["sqlite", "postgresql"])
OLD_PHONE, NEW_PHONE = "+44 20 5550 0199", "+44 20 7946 0321"
SUBJECT = "?subject=About%20your%20feedback"


def queue(company: Company, who: str) -> list[tuple[str, str, int]]:
    return [(item["section"], item["kind"], item["case"]) for item in company.ctl("queue", who)["items"]]


def fall_due(company: Company, *command: object) -> None:
    """Runs a command that ends in a time option, with a time just ahead; further ahead if that has passed on arrival."""
    for seconds in (2, 8, 32):
        due = (datetime.now(UTC) + timedelta(seconds=seconds)).isoformat(timespec="seconds")
        result = company.daemon.ask(*map(str, command), due)
        if "has passed" not in json.dumps(result):
            break
    assert result["exit"] == 0, result


def next_of(page: Page) -> Page | None:
    return next((page.open(link) for link in page.links if link.attributes.get("rel") == "next"), None)


def targets(page: Page) -> list[str]:
    return [link.attributes["href"] for link in page.links if link.attributes["href"].startswith(("tel:", "mailto:"))]


@DATABASES
def test_page_command_and_api_show_the_same_queue(env: Env, database: str) -> None:
    company, api = company_with_tokens(env, database)
    owners = ("ben", "ben", "ben", "ben", "ben", "desk", "ana", "quiet", "ben")
    company.start(*(complaint(f"Client {n}", owner, f"Comment {n}", hours_ago=n) for n, owner in enumerate(owners, 1)))
    company.ctl("attempt", 2, "--by", "ben", "--result", "voicemail")
    company.ctl("appointment", 3, "--by", "ben", "--at", f"{day(29)} 09:00")
    company.ctl("contact", 4, "--by", "ben")
    company.ctl("commit", 5, "--by", "ben", "--what", "a new card", "--due", f"{day(5)} 12:00")
    company.ctl("close", 5, "--by", "ben", "--outcome", "already-handled")
    company.ctl("refer", 7, "--by", "ana", "--to", "ben", "--what", "a refund", "--due", f"{day(4)} 12:00")
    expected = [("now", "call", 9), ("now", "call", 6), ("now", "call", 1), ("later", "call", 2), ("later", "commitment", 7),
                ("later", "commitment", 5), ("later", "appointment", 3), ("outcome", "outcome", 4)]
    assert queue(company, "ben") == queue(company, "Ben Okoye") == expected
    listed = company.ctl("queue", "ben")
    assert listed == api["ben"].ask("queue").said == api["crm"].ask("queue?person=ben").said
    assert listed["items"][6]["due"].startswith(f"{day(29)}T09:00")
    assert re.findall(r"Client (\d)", company.output("queue", "ben")) == [str(case) for _, _, case in expected]
    page = company.page("ben")
    shown = [(part.partition('"')[0], int(number)) for part in page.body.split('<h2 id="')[1:] for number in re.findall(r">#(\d+)<", part)]
    assert shown == [(section, case) for section, _, case in expected]
    assert re.search(r"Client 2 Try again [^#]*Comment 2. Call by [^#]*#2 · 2 of 10 · voicemail (on|at) ", page.text), page.text
    assert queue(company, "ana") == [("now", "call", 7)] and "Commitment: a refund · Ben Okoye Due " in company.page("ana").text
    assert queue(company, "dan") == [] and "Nothing to do right now" in company.page("dan").text
    assert [item["case"] for item in api["ben-at-desk"].ask("queue").said["items"]] == [6]
    assert api["ana"].ask("queue?person=ben").status == 403
    assert api["crm"].ask("queue").status == api["crm"].ask("queue?person=zoe").status == 422


@DATABASES
def test_next_follows_the_queue_through_a_long_backlog(env: Env, database: str) -> None:
    company, _ = company_with_tokens(env, database)
    company.start()
    company.kafka.produce(company.topic, [complaint(f"Client {n}", "ana", hours_ago=20 - n / 30) for n in range(1, 251)])
    eventually(lambda: company.ctl("queue", "ana")["counts"]["now"] == 250, "all cases are open")
    fall_due(company, "appointment", 250, "--by", "ana", "--at")
    eventually(lambda: queue(company, "ana")[0] == ("now", "appointment", 250), "the appointment is due")
    url = f"{company.url}/c/{case_token(company, 'ana', 5)}"
    assert "Continue with Client 250 " in Page(url).text and "left to do" not in Page(url).text
    assert "Continue with Client 1 " in next_of(Page(url)).text
    for number in (250, *range(1, 211)):
        assert company.daemon.ask("attempt", str(number), "--by", "ana", "--result", "voicemail")["exit"] == 0
    assert "Continue with Client 211 39 cases left to do" in Page(url).text


def test_next_visits_each_item_once_even_if_it_stays_due(env: Env) -> None:
    company = Company(env).start(*(complaint(f"Client {n}", "ana", hours_ago=9 - n) for n in range(1, 6)))
    page = company.page("ana")
    for number, entered in ((1, {"result": "note", "note": "busy"}), (2, {}), (3, {"result": "spoke"}), (4, {"result": "no-answer"}),
                            (5, {"result": "not-mine", "to": "ben"}), (3, {"result": "recovered"})):
        page = next_of(page)
        assert f"#{number} " in page.text
        page = page.submit(**entered) if entered else page
    assert next_of(page) is None and "2 cases left to do" in page.text
    assert "#1 " in next_of(page.follow("Back to My work")).text


def test_a_long_queue_says_what_it_leaves_out(env: Env) -> None:
    page = Company(env).start(*(complaint(f"Client {n}", "ana") for n in range(53))).page("ana")
    assert "To do now · 53" in page.text and "And 3 more." in page.text
    assert page.follow("Show more").body.count("<li>") == 53


def test_an_attempt_ends_a_planned_call_in_a_contacted_case(env: Env) -> None:
    company = Company(env).start(complaint("Maria", "ana"))
    company.ctl("contact", 1, "--by", "ana")
    fall_due(company, "appointment", 1, "--by", "ana", "--at")
    eventually(lambda: queue(company, "ana") == [("now", "appointment", 1)], "the appointment is due")
    page = next_of(company.page("ana")).submit(result="no-answer")
    assert queue(company, "ana") == [("outcome", "outcome", 1)]
    page.submit(result="undo")
    assert queue(company, "ana") == [("now", "appointment", 1)]


@DATABASES
def test_a_correction_reaches_notifications_search_export_and_erasure(env: Env, database: str) -> None:
    company, api = company_with_tokens(env, database)
    company.start(complaint("Mraia Slva", "ana", id="c-1", phone=OLD_PHONE, mail="typo@example.org") | {"response_id": "r-1"})
    stale = company.page("ana").follow("Mraia Slva")
    company.ctl("correct", 1, "--by", "ana", "--phone", NEW_PHONE)
    assert api["ana"].ask("cases/1/acts", {"act": "correct", "email": "zoe@example.org"}).status == 200
    page = stale.submit(result="correct", name="Zoë Müller")
    old, new = ("Mraia Slva", OLD_PHONE, "typo@example.org"), ("Zoë Müller", NEW_PHONE, "zoe@example.org")
    assert targets(page) == ["tel:+442079460321", "mailto:zoe@example.org" + SUBJECT]
    assert all(f"{now} (originally {was})" in page.text for was, now in zip(old, new, strict=True)), page.text
    summary = company.page("otto", "cases").follow("Zoë Müller").body
    assert not any(value in summary for value in old + new[1:])
    for words in ("zoe muller", "020 7946 0321", "zoe@example.org"):
        assert [case["number"] for case in company.ctl("cases", "--search", words)] == [1], words
    assert "Zoë Müller" in company.output("cases", "--csv") and "Zoë Müller" in company.output("queue", "ana")
    company.ctl("assign", 1, "--by", "ana", "--to", "ben")
    alert = eventually(lambda: [record["body"] for record in company.receivers.records("http")
                                if json.loads(record["body"])["data"]["recipient"]["id"] == "ben"], "Ben is notified")[0]
    assert all(value in alert for value in new[:2]) and not any(value in alert for value in old), alert
    exported = json.dumps(company.ctl("export", "--customer", "c-1"), ensure_ascii=False)
    assert all(value in exported for value in old + new)
    company.ctl("forget", "--customer", "c-1")
    left = Page(f"{company.url}/c/{case_token(company, 'ben', 1)}").body + json.dumps(company.ctl("case", 1), ensure_ascii=False)
    assert company.ctl("cases", "--search", "zoe") == [] and company.daemon.stop() == 0
    left += "".join(company.daemon.store_copy(env.folder / "copy.db").iterdump())
    assert [value for value in old + new if value in left] == []


def test_email_is_offered_while_the_number_is_dead(env: Env) -> None:
    company = Company(env).start(complaint("Maria", "ana", phone=OLD_PHONE, mail="o'neil@example.org"))
    page = company.page("ana").follow("Maria").submit(result="bounced").submit(result="email-sent")
    assert targets(page) == ["mailto:o%27neil@example.org" + SUBJECT] and "email sent" in company.page("ana").text
    page = page.submit(result="email-bounced")
    assert targets(page) == [] and "unreachable" in [control.value for control in page.controls("result")]
    page = page.submit(result="correct", phone=NEW_PHONE)
    assert targets(page) == ["tel:+442079460321"] and queue(company, "ana") == [("now", "call", 1)]
    assert "doesn't work" not in company.page("ana").text
    assert "unreachable" not in [control.value for control in page.controls("result")]
    page = page.submit(result="undo").submit(result="correct", email="maria@example.org")
    assert targets(page) == ["mailto:maria@example.org" + SUBJECT]
    assert "Maria was contacted" in page.submit(result="spoke", channel="email", spoke_note="All good").text
    assert [event["detail"]["channel"] for event in company.ctl("case", 1)["events"] if event["kind"] == "contact"] == ["email"]


@DATABASES
def test_commitments_are_rescheduled_and_declined_in_every_interface(env: Env, database: str) -> None:
    company, api = company_with_tokens(env, database)
    company.people["ana"]["channels"] = "mail"
    company.files["channels.d/mail.conf"] = {"channels": (
        {"name": "mail", "type": "email", "smtp": f"smtp://127.0.0.1:{company.receivers.ports['smtp']}", "from": "loop@example.com", "tls": "none"},)}
    company.start(complaint("Maria", "ana"))
    for what in ("a refund", "a new card", "a visit"):
        company.ctl("refer", 1, "--by", "ana", "--to", "ben", "--what", what, "--due", f"{day(2)} 12:00")
    refund, card, visit = (item["event"] for item in company.ctl("queue", "ben")["items"])
    for incomplete in (("--note", "which one?"), ("--event", str(card))):
        assert company.daemon.ask("decline", "1", "--by", "ben", *incomplete)["exit"] != 0
    company.ctl("reschedule", 1, "--by", "ben", "--due", f"{day(5)} 12:00", "--note", "bank holiday", "--event", refund)
    assert api["ben"].ask("cases/1/acts", {"act": "reschedule", "due": f"{day(4)} 12:00", "note": "no stock", "event": card}).status == 200
    page = company.page("ben").follow("Maria").submit(
        ("result", f"reschedule-{visit}"), (f"reschedule-due-{visit}", day(3)), (f"reschedule-note-{visit}", "no van"))
    assert [(item["event"], item["due"][:10]) for item in company.ctl("queue", "ben")["items"]] == [(visit, day(3)), (card, day(4)), (refund, day(5))]
    assert re.search(rf"event {refund} is now due \d{{4}}-", company.output("case", "1"))
    company.ctl("decline", 1, "--by", "joe", "--note", "too costly", "--event", refund)
    assert "this commitment is no longer open" in page.submit(result=f"kept-{refund}").text
    assert api["ben"].ask("cases/1/acts", {"act": "decline", "note": "discontinued", "event": card}).status == 200
    page = page.submit(("result", f"decline-{visit}"), (f"decline-note-{visit}", "too far"))
    assert queue(company, "ben") == [] and "Ben Okoye declined the commitment. too far" in company.page("ana").follow("Maria").text
    eventually(lambda: any("too far" in mail.get_body(("plain",)).get_content() for _, mail in company.receivers.mails()), "Ana is notified")
    assert "a visit" in page.submit(result="undo").follow("My work").text


def test_invalid_input_is_kept_and_its_field_is_named(env: Env) -> None:
    company = Company(env).start(complaint("Maria", "ana", phone=OLD_PHONE))
    page = company.page("ana").follow("Maria").submit(result="commit", commit_what="a card", commit_due=day(2))
    event = company.ctl("queue", "ana")["items"][-1]["event"]
    company.ctl("away", "ben", "--until", day(3))
    for result, label, entered in (
            ("correct", "Phone", {"phone": "ask <her> son", "name": "Mia"}), ("correct", "Phone", {"phone": ""}),
            ("correct", "Email", {"email": "maria@"}), ("correct", "Name", {"name": "x" * 101}),
            ("appointment", "Date and time", {"appointment-at": f"{day(32)}T09:00"}), ("later", "Another time", {"when": "soon"}),
            ("spoke", "Due date", {"due": day(-1), "promise": "a refund", "spoke-note": "She is upset"}),
            ("refer", "Due date", {"refer-due": day(400), "refer-to": "dan", "refer-what": "a refund"}),
            ("not-mine", "New owner", {"to": "ben", "assign-note": "please"}),
            (f"reschedule-{event}", "New due date", {f"reschedule-due-{event}": day(-1), f"reschedule-note-{event}": "no stock"}),
            (f"decline-{event}", "", {f"decline-note-{event}": " "})):
        refused = page.submit(("result", result), *entered.items())
        invalid = [control.name for form in refused.forms for control in form.controls if "aria-invalid" in control.attributes]
        summary = f"problem {label} –" if label else "problem Enter a short reason"
        assert (refused.status, invalid) == (422, list(entered)[:1]) and summary in refused.text, (entered, refused.text)
        assert {name: refused.controls(name)[0].value for name in entered} == entered
    assert page.submit(result="correct").status == 200
    typed = [("result", "refer"), ("refer-to", "Nobody Known"), ("refer-what", "a refund"), ("refer-due", day(2))]
    assert 'href="#refer-to"' in request(page.url, typed)[2]
    assert [e["kind"] for e in company.ctl("case", 1)["events"] if e["kind"] not in ("flagged", "due")] == ["commit"]


def test_after_a_missed_appointment_the_page_and_the_queue_name_the_same_times(env: Env) -> None:
    company = Company(env)
    company.files["policies.d/one-day.conf"] = {"policy.attempt": {"pause": "30 minutes"}}
    company.start(complaint("Marta", "ana", hours_ago=23))
    company.ctl("appointment", 1, "--by", "ana", "--at", "2 hours")

    def pages() -> list[str]:
        queue_page = company.page("ana")
        return [queue_page.text, queue_page.follow("Marta").text]

    def times(words: str) -> list[list[str]]:
        return [re.findall(rf"{words} (\D*\d\d:\d\d)", text)[:1] for text in pages()]

    restart_later(env, company.daemon, timedelta(hours=2, minutes=5))
    company.ctl("attempt", 1, "--by", "ana")
    in_queue, on_page = times("Try again")
    assert in_queue == on_page != [] and times("[Oo]verdue since") == [[], []], pages()

    restart_later(env, company.daemon, timedelta(hours=3))
    in_queue, on_page = times("[Oo]verdue since")
    assert in_queue == on_page != [], pages()
