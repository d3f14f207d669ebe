"""A team link ends with the work of its own message, and when somebody leaves the channel."""

from __future__ import annotations

import re
from datetime import timedelta

import pytest
from harness.company import complaint, day
from harness.core import Env, eventually
from harness.forms import Page
from intake.test_review import restart_later

from web.test_team_channel import PHONE, Team, acting

NEW_LINK = "New link for case #1"


def links(team: Team, words: str) -> list[str]:
    messages = eventually(lambda: team.messages(words), f"the room reads {words!r}")
    return [re.findall(rf"{team.url}/t/[-\w]+", message)[0] for message in messages]


def reload(team: Team) -> None:
    team.configure()
    team.ctl("reload", "--yes")


def refer(team: Team, to: str, what: str) -> int:
    team.ctl("refer", 1, "--by", "dan", "--to", to, "--what", what, "--due", "2 days")
    return team.ctl("case", 1)["events"][-1]["sequence"]


def assert_shows_only_the_owner(team: Team, link: str) -> None:
    before = team.actions()
    page = Page(f"{link}?as=ben")
    assert page.status == 200 and "Marta" not in page.body and PHONE not in page.body
    Page(f"{link}?as=ben", [("result", "note"), ("note", "x")])
    assert team.actions() == before


def assert_has_ended(link: str) -> None:
    for page in Page(link), Page(f"{link}?as=ben", [("result", "lost")]):
        assert page.status == 410 and "Marta" not in page.body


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


@pytest.mark.parametrize("how", ["status", "until", "row", "channel", "while stopped"])
def test_links_end_when_somebody_leaves_the_room(env: Env, how: str) -> None:
    team = Team(env)
    team.people = {who: row | {"status": "Active", "until": ""} for who, row in team.people.items()}
    old = team.start(complaint("Marta", "ana")).link(1)
    changes = {"status": {"status": "Terminated"}, "channel": {"channels": "hook-ana"}}
    team.people["pam"] |= changes.get(how, {"until": day(-2)})
    team.main["reports"] = {}
    if how == "row":
        del team.people["pam"]
    if how == "while stopped":
        team.daemon.stop()
        team.start()
    else:
        reload(team)
    assert_has_ended(old)

    for _ in range(3):
        sent = Page(old).submit(result="new-link")
        assert "Marta" not in sent.body and "/t/" not in sent.body
    team.settle()
    [fresh] = links(team, NEW_LINK)
    acting(fresh, "ana").submit(result="no-answer")
    assert team.actions() == [("attempt", "ana")]
    assert_has_ended(old)

    team.produce(complaint("Olga", "ana"))
    assert "Olga" in Page(team.link(2)).text


def test_joiners_end_nothing_and_each_departure_ends_the_links_before_it(env: Env) -> None:
    team = Team(env, outside=("dan",))
    old = team.start(complaint("Marta", "ana")).link(1)
    team.people["dan"]["channels"] = "room"
    team.people["ana"]["email"] = "ana.lima@example.com"
    reload(team)
    team.daemon.stop()
    team.start()
    assert "Marta" in Page(old).text

    for count, who in enumerate(("dan", "eva")):
        team.people[who]["channels"] = "hook-ana"
        reload(team)
        assert_has_ended(old)
        Page(old).submit(result="new-link")
        eventually(lambda count=count: team.messages(NEW_LINK)[count:], "the room has a new link")
        old = links(team, NEW_LINK)[count]
        assert "Marta" in Page(old).text


def test_dated_rows_take_effect_on_their_day(env: Env) -> None:
    team = Team(env)
    team.people = {who: row | {"from": "", "until": ""} for who, row in team.people.items()}
    team.people["eva"] |= {"from": day(2), "until": day(4)}
    old = team.start(complaint("Marta", "ana")).link(1)
    restart_later(env, team.daemon, timedelta(days=3))
    team.settle()
    assert "Marta" in Page(old).text
    restart_later(env, team.daemon, timedelta(days=6))
    team.settle()
    assert_has_ended(old)


def test_no_new_link_is_posted_for_work_that_has_ended(env: Env) -> None:
    team = Team(env, outside=("dan",)).start(complaint("Marta", "ana"), complaint("Olga", "ana"))
    moved, closed = team.link(1), team.link(2)
    team.ctl("assign", 1, "--by", "joe", "--to", "dan")
    acting(closed, "ana").submit(result="spoke", next="recovered")
    team.people["eva"]["channels"] = "hook-ana"
    reload(team)
    for link in moved, closed:
        assert Page(link).submit(result="new-link").status == 200
    team.settle()
    assert not team.messages("New link")


def test_a_leavers_notice_never_goes_to_the_room(env: Env) -> None:
    team = Team(env)
    team.people = {who: row | {"until": ""} for who, row in team.people.items()}
    team.people["ana"]["channels"] = "room hook-ana"
    team.start(complaint("Marta", "ana"), complaint("Olga", "dan"))
    for who in "ana", "dan":
        team.people[who]["until"] = day(-2)
    reload(team)
    eventually(lambda: team.messages("cases.handed-on", "/hook/ana"), "Ana is told privately")
    eventually(lambda: team.ctl("case", 2)["case"]["owner"] != "dan", "Dan's case is reassigned")
    team.settle()
    assert not team.messages("last day") and not team.messages("private notification")
