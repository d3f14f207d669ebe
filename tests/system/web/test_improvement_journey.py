"""In Chromium, a director goes from the digest to the costliest cause and starts an improvement; later the digest credits its owner.

The clock is real: the weeks are simulated by the dates of the responses and a backdated completion."""

from __future__ import annotations

import re

from harness.company import Company, day
from harness.core import Env, eventually
from reports.test_improvements import INVOICE, history_import, notifications, responses

from web.test_journey import Browser


def weeks_pass(company: Company, days: range, complaints_per_day: int) -> None:
    """The South stays as it is."""
    history_import(company, [response for ahead in days for response in responses(ahead, "ana", complaints_per_day) + responses(ahead, "dan", 1)])
    for case in company.ctl("cases", "--open", "--limit", 1000):
        for command, *options in ("contact",), ("close", "--outcome", "lost", "--cause", "billing", "--amount", 100):
            assert company.daemon.ask(command, case["number"], "--by", case["owner"], *options)["exit"] == 0


def digest_link(company: Company, until: int, expected: str) -> str:
    company.ctl("digest", "send", "ines", "--until", day(until))
    texts = eventually(lambda: [text for _, mail in company.receivers.mails()
                                if expected in (text := mail.get_body(("plain",)).get_content())], "the digest arrives")
    return re.findall(r"http\S+/digest/[-\w]+", texts[0])[0]


def test_from_the_digest_to_an_improvement_that_worked(env: Env) -> None:
    company = Company(env)
    company.main["digest"] = {"readers": ({"to": "ines", "role": "director"},)}
    company.people["ines"]["channels"] = "mail"
    company.files["channels.d/mail.conf"] = {"channels": ({"name": "mail", "type": "email", "from": "loop@example.com", "tls": "none",
                                                           "smtp": f"smtp://127.0.0.1:{company.receivers.ports['smtp']}"},)}
    browser = Browser(env)
    weeks_pass(company.start(), range(-29, -15), 4)
    first = digest_link(company, -16, "(35 cases")
    assert "Top cause by revenue: billing (35 cases" in browser("open", first)
    assert "\n35 cases" in browser("follow", "View cases")
    browser("open", first)
    assert browser("follow", "Read comments").count(INVOICE) == 35
    browser("follow", "Add improvement")
    browser("fill", "Title", "Check invoices before sending")
    browser("select", "Unit", "North")
    browser("select", "Owner", "Joe Marsh")
    browser("fill", "Department", "Finance")
    browser("fill", "Due date", day(-15))
    assert re.search(r"Saved\..*lost or at risk\s+5,600", browser("press", "Save"), re.DOTALL)
    text = browser("open", first)
    assert "Check progress on “Check invoices" in text and "Overdue improvement: Check invoices" in text

    browser("open", eventually(lambda: notifications(company), "Joe is notified")[0]["data"]["url"])
    browser("fill", "Completed on", day(-15))
    assert "Unclear" in browser("press", "Mark as done")
    weeks_pass(company, range(-14, 0), 1)
    second = digest_link(company, -1, "Thanks to Joe Marsh, Finance. Matching cases fell from 200.0 to 50.0")
    text = browser("open", second)
    assert "Successful improvement: Check invoices before sending" in text and "Overdue improvement" not in text
    assert re.search(r"North\s+Better.*Other units\s+Unclear.*isn't proof", browser("follow", "View details"), re.DOTALL)
