"""The manager's daily summary and the outcomes to check, with the configuration that init writes."""

from __future__ import annotations

import re
from datetime import UTC, datetime, timedelta

from files.test_first_alert import Installation
from files.test_init import init
from harness.core import Env, eventually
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
