"""A team link ends with the work of its own message, and when somebody leaves the channel."""

from __future__ import annotations

import re

from harness.company import complaint
from harness.core import Env, eventually
from harness.forms import Page

from web.test_team_channel import PHONE, Team, acting


def links(team: Team, words: str) -> list[str]:
    messages = eventually(lambda: team.messages(words), f"the room reads {words!r}")
    return [re.findall(rf"{team.url}/t/[-\w]+", message)[0] for message in messages]


def refer(team: Team, to: str, what: str) -> int:
    team.ctl("refer", 1, "--by", "dan", "--to", to, "--what", what, "--due", "2 days")
    return team.ctl("case", 1)["events"][-1]["sequence"]


def assert_shows_only_the_owner(team: Team, link: str) -> None:
    before = team.actions()
    page = Page(f"{link}?as=ben")
    assert page.status == 200 and "Marta" not in page.body and PHONE not in page.body
    Page(f"{link}?as=ben", [("result", "note"), ("note", "x")])
    assert team.actions() == before


def test_later_work_does_not_revive_a_link(env: Env) -> None:
    team = Team(env, outside=("dan",))
    team.people["ana"]["channels"] = "room hook-ana"
    alert = team.start(complaint("Marta", "ana", phone=PHONE)).link(1)
    team.ctl("assign", 1, "--by", "joe", "--to", "dan")
    notice = team.link(1, 2)

    refer(team, "ana", "A refund")
    eventually(lambda: team.messages("case.reminded", "/hook/ana"), "Ana gets the task privately")
    for link in alert, notice:
        assert_shows_only_the_owner(team, link)

    team.ctl("assign", 1, "--by", "joe", "--to", "ana")
    assert PHONE in Page(team.link(1, 3)).text
    for link in alert, notice:
        assert_shows_only_the_owner(team, link)


def test_a_tasks_link_lasts_as_long_as_that_task(env: Env) -> None:
    team = Team(env, outside=("dan",)).start(complaint("Marta", "dan", phone=PHONE))
    task = refer(team, "ana", "A refund")
    [first] = links(team, "A refund")
    assert PHONE in Page(first).text
    acting(first, "ana").submit(result=f"kept-{task}")
    assert_shows_only_the_owner(team, first)

    refer(team, "ana", "A voucher")
    assert PHONE in Page(links(team, "A voucher")[0]).text
    assert_shows_only_the_owner(team, first)


def test_an_escalations_link_opens_the_case_of_an_owner_outside_the_room(env: Env) -> None:
    team = Team(env, outside=("dan",))
    team.people["dan"]["manager"] = "joe"
    team.files["policies.d/one-day.conf"] = {"policy.least_notice": "1 second", "policy.ladder": (
        {"after": "0 minutes", "tell": ["owner"], "message": "alert", "at": "any time"},
        {"after": "window", "tell": ["manager"], "message": "window-missed", "at": "any time", "repeat": "1 day"})}
    assert PHONE in Page(team.start(complaint("Marta", "dan", hours_ago=25, phone=PHONE)).link(1)).text
