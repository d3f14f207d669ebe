"""Each right changes what its holder sees, and changes nothing for anybody else."""

from __future__ import annotations

import time
from collections.abc import Callable

import pytest
from harness.company import STAFF, Company, complaint, day
from harness.core import Env
from harness.forms import Page

from web.test_page import case_token

SECRETS = ("noisy", "smelly", "Norma", "Sully", "Bills")
ROUTES = ("me", "cases", "feedback", "team", "report", "improvements")


def rights(company: Company, who: str) -> dict:
    """For each page: whether it opens, and which customers and comments it shows. A case's link alone gives no access."""
    pages = {route: company.page(who, route) for route in ROUTES}
    cases = {number: Page(f"{company.url}/c/{case_token(company, who, number, sequence=company.ctl('case', number)['case']['sequence'])}") for number in (1, 2)}
    found = {name: (page.status, [word for word in SECRETS if word in page.body]) for name, page in (pages | cases).items()}
    return found | {"lists": [case["number"] for case in company.ctl("cases", "--for", who)]}


def reload(company: Company) -> None:
    company.configure()
    company.ctl("reload", "--yes")


def day_off(company: Company, who: str) -> None:
    other_day = ("Mo", "Tu", "We", "Th", "Fr", "Sa", "Su")[time.gmtime().tm_wday - 3]
    company.people[who] |= {"hours": f"{other_day} 09:00-17:00", "delegate": "eva"}
    reload(company)


def setting(company: Company, name: str) -> None:
    group, _, key = name.rpartition(".")
    settings = company.main[group] if group else company.main
    settings[key] = [*settings.get(key, []), "eva"]
    reload(company)


def leader(company: Company, column: str) -> None:
    company.people["ana"][column] = "eva"
    reload(company)


def task_during(company: Company, time_off: Callable[[], object]) -> None:
    """A substitute has rights in a case only with work in it."""
    time_off()
    company.ctl("refer", 1, "--by", "joe", "--to", "ana", "--what", "Refund", "--due", "2d")


# Each gives Eva a right, mostly on Ana's case. With it: those who may lose or gain something too.
GRANTS = {
    "a manager's delegate": (lambda c: c.ctl("away", "joe", "--until", day(3), "--delegate", "eva"), set()),
    "a manager's day off": (lambda c: day_off(c, "joe"), set()),
    "a rep's delegate": (lambda c: task_during(c, lambda: c.ctl("away", "ana", "--until", day(3), "--delegate", "eva")), {"ana", "joe", "mia"}),
    "a rep's day off": (lambda c: task_during(c, lambda: day_off(c, "ana")), {"ana", "mia"}),
    "a referred task": (lambda c: c.ctl("refer", 1, "--by", "ana", "--to", "eva", "--what", "Refund", "--due", "3d"), {"ana", "mia"}),
    "the owner": (lambda c: c.ctl("assign", 1, "--by", "joe", "--to", "eva"), {"ana", "joe", "mia"}),
    "the manager": (lambda c: leader(c, "manager"), {"joe", "mia"}),
    "the director": (lambda c: leader(c, "director"), {"ines", "mia"}),
    "an improvement's owner": (lambda c: c.ctl("improvement", "add", "--title", "Bills", "--owner", "eva", "--due", day(9), "--cause", "billing"),
                               {"joe", "mia", "ines", "otto", "rita"}),
    **{name: (lambda c, name=name: setting(c, name), set()) for name in (
        "operators", "reports.case_readers", "reports.feedback_readers", "reports.readers")},
}


@pytest.mark.parametrize("name", GRANTS)
def test_a_right_changes_nothing_for_a_bystander(env: Env, name: str) -> None:
    company = Company(env)
    company.main |= {"hours": "Mo-Su 00:00-24:00"}
    for person in company.people.values():
        person |= {"hours": "", "delegate": ""}
    company.start(complaint("Norma", "ana", "noisy"), complaint("Sully", "dan", "smelly"))
    company.ctl("contact", 1, "--by", "ana")
    grant, concerned = GRANTS[name]
    before = {person["id"]: rights(company, person["id"]) for person in STAFF}
    assert {page: shown[1] for page, shown in before["finn"].items() if shown and shown[1]} == {}
    grant(company)
    after = {who: rights(company, who) for who in before}
    changes = {who: {page: (before[who][page], shown) for page, shown in after[who].items() if shown != before[who][page]} for who in before}
    assert changes.pop("eva")
    assert not {who: change for who, change in changes.items() if change and who not in concerned}
