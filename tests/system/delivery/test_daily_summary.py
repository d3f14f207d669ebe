"""The manager's daily summary and the outcomes to check, with the configuration that init writes."""

from __future__ import annotations

import json
import re
from datetime import UTC, datetime, timedelta

from files.test_first_alert import Installation
from files.test_init import init
from harness.core import Env, eventually, raw_line
from harness.forms import Page
from intake.test_review import restart_later, send, started

NAMES = ("Marta Reis", "Earl Finch", "Bea Lund", "Omar Aziz")


def test_the_summary_and_the_team_page_list_the_outcomes_to_check(env: Env):
    company, daemon = started(env, f"Etc/GMT{datetime.now(UTC).hour - 12:+}")       # where it is noon
    send(company, daemon, [{"id": f"r{i}", "customer_id": f"c{i}", "name": name, "nps": 1, "comment": "Slow"} for i, name in enumerate(NAMES)])
    for number, outcome in enumerate(("lost", "recovered", "duplicate", "declined"), 1):
        if outcome != "duplicate":
            daemon.ctl("contact", number, "--by", "ana")
        daemon.ctl("close", number, "--by", "ana", "--outcome", outcome)
    daemon.ctl("undo", 4, "--by", "ana")
    restart_later(env, daemon, timedelta(days=1))

    eventually(lambda: company.mails("joe", "Customer lost: Marta Reis"), "the manager hears of the loss")
    [mail] = eventually(lambda: company.mails("joe", "Your team: 2 outcomes to check"), "the summary comes")
    lost, duplicate, team = (Page(link) for link in re.findall(r"http://\S+", mail))
    assert "Marta Reis" in lost.text and "Bea Lund" in duplicate.text
    listed = team.text.split("Outcomes to check")[1].split("Workload")[0]
    for text in mail, listed:
        assert [name in text for name in NAMES] == [True, False, True, False] and "without contacting the customer" in text
    assert "Bea Lund" in team.follow("Bea Lund").text
    assert len(company.mails("joe", "")) == 2 and daemon.stop() == 0


def test_init_with_working_hours_proposes_a_deadline_in_working_time(env: Env):
    company = Installation(env)
    for name, flags in ("default", ()), ("chosen", ("--window", "24 hours")):
        done = init(env.folder / name, *company.flags, "--hours", "Mo-Fr 09:00-17:00", "--yes", *flags)
        assert ('window = "8 working hours"' in done.stdout + done.stderr) == (name == "default"), done


def test_the_subject_counts_more_cases_than_a_summary_reads(env: Env):
    company, daemon = started(env, f"Etc/GMT{datetime.now(UTC).hour - 12:+}")
    last_week = int((datetime.now(UTC) - timedelta(days=5)).timestamp() * 1000)
    records = [{"id": f"r{i}", "customer_id": f"c{i}", "name": f"Guest {i}", "nps": 1, "comment": "Slow"} for i in range(620)]
    company.kafka.produce_raw(company.topic, [raw_line(json.dumps(record).encode(), at_ms=last_week) for record in records])
    eventually(lambda: daemon.metric("closedloop_responses_total") >= len(records) and daemon.is_settled(), "the records are read")
    restart_later(env, daemon, timedelta(days=1))

    [mail] = eventually(lambda: company.mails("", "cases waiting"), "the summary comes")
    assert company.mails("", "You have 620 cases waiting") and "And 570 more" in mail


def test_a_checked_or_corrected_outcome_leaves_the_team_page(env: Env):
    company, daemon = started(env, f"Etc/GMT{datetime.now(UTC).hour - 12:+}")
    send(company, daemon, [{"id": f"r{i}", "customer_id": f"c{i}", "name": name, "nps": 1, "comment": "Slow"} for i, name in enumerate(NAMES)])
    for number in 1, 2, 3:
        daemon.ctl("close", number, "--by", "ana", "--outcome", "duplicate")
    restart_later(env, daemon, timedelta(days=1))
    [mail] = eventually(lambda: company.mails("joe", "3 outcomes to check"), "the summary comes")
    team = Page(re.findall(r"http://\S+", mail)[-1])

    def listed() -> set[str]:
        return {button.value for button in Page(team.url).controls("case")}

    assert listed() == {"1", "2", "3"}
    daemon.ctl("amend", 1, "--by", "joe", "--outcome", "not-a-complaint")
    assert [team.submit(case="2").status for _ in range(2)] == [200, 200]
    assert listed() == {"3"}
    assert [event["by"] for event in daemon.ctl("case", 2)["events"] if event["kind"] == "note"] == ["joe"]
    assert "note" not in [row["message"] for row in daemon.ctl("deliveries", "--case", 2)]

    # A button covers only what its page has shown, and an undone check brings the row back.
    daemon.ctl("amend", 3, "--by", "ana", "--outcome", "wrong-person")
    team.submit(case="3")
    daemon.ctl("undo", 2, "--by", "joe")
    assert listed() == {"2", "3"}

    # The owner cannot check their own outcome, whatever form they post.
    results = Page(re.findall(r"http://\S+", company.mails("ana", "")[0])[0]).follow("My results")
    Page(results.url.replace("/rep/", "/board/"), [("case", "2"), ("checks", "2")])
    assert listed() == {"2", "3"}
