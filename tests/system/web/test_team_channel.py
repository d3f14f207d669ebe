"""A chat channel that a whole team reads: its detection, what it receives, and how far its links lead."""

from __future__ import annotations

import html
import json
import re
import subprocess
import time

from harness.chats import CHATS, channel
from harness.company import REPS, Company, complaint, day
from harness.core import DAEMON, Env, eventually
from harness.forms import Page

from web.test_login import HEADER, browser, signed_in
from web.test_page import case_token

CHAT = {chat.type: chat for chat in CHATS}
PHONE = "+44 20 7946 0958"


class Team(Company):
    """Everybody has only the Slack channel "room", except `outside`, who have only a private webhook."""

    def __init__(self, env: Env, outside: tuple[str, ...] = ()):
        super().__init__(env)
        self.people |= {who: row | {"channels": "room"} for who, row in self.people.items() if who not in outside}
        self.room = channel(env, self.receivers, CHAT["slack"], name="room", rate_limit={"messages": 0})
        self.files["channels.d/room.conf"] = {"channels": (self.room,)}
        for chat in CHATS:
            self.receivers.http(chat.path, chat.yes)

    def messages(self, words: str = "", path: str = CHAT["slack"].path) -> list[str]:
        return [record["body"] for record in self.receivers.records("http") if record["path"] == path and words in record["body"]]

    def link(self, number: int, count: int = 1) -> str:
        message = eventually(lambda: self.messages(f"(#{number})")[count - 1:], f"the room has {count} messages about case {number}")[0]
        return re.search(rf"{self.url}/t/[-\w]+", message)[0]

    def actions(self, number: int = 1) -> list[tuple[str, str]]:
        return [(event["kind"], event["by"]) for event in self.ctl("case", number)["events"] if event["kind"] not in ("flagged", "due")]

    def settle(self) -> None:
        eventually(self.daemon.is_settled, "all is sent")

    def check(self) -> str:
        self.configure()
        return subprocess.run([DAEMON, "-t", "-c", self.env.folder / "etc/closedloopd.conf"], capture_output=True, text=True, check=False).stderr


def acting(link: str, who: str) -> Page:
    return Page(link).submit(("as", who))


def test_one_slack_channel_serves_the_whole_company(env: Env) -> None:
    team = Team(env)
    team.files["policies.d/one-day.conf"] = {"policy.least_notice": "1 second", "policy.ladder": (
        {"after": "0 minutes", "tell": ["owner"], "message": "alert", "at": "any time"},
        {"after": "window", "tell": ["manager"], "message": "window-missed", "at": "any time", "repeat": "1 day"})}
    team.start(complaint("Marta", "ana", "Charged twice.", hours_ago=25, phone=PHONE))
    alert, escalation = team.link(1), team.link(1, 2)
    assert all(words in Page(alert).text for words in ("Marta", "Charged twice.", PHONE, "Who are you?"))
    assert not any(form.is_post for form in Page(alert).forms)
    assert [Page(link).controls("as")[0].value for link in (alert, escalation)] == ["ana", "joe"]

    acting(escalation, "joe").submit(result="not-mine", to="ben")
    page = acting(alert, "ben").submit(result="no-answer").submit(result="note", note="After five")
    page = page.submit(result="spoke", next="recovered").submit(result="undo")
    assert "Undone" in page.text
    assert "Saved." in page.submit(result="spoke").submit(result="partly").text
    assert team.actions() == [("assign", "joe"), *((kind, "ben") for kind in (
        "attempt", "note", "contact", "close", "undo", "undo", "contact", "close"))]
    assert "Recorded from the team channel room" in team.page("joe", "cases", "state=closed").follow("Marta").text
    assert "room via team-channel" in team.output("case", "1")

    assert "Links are only sent privately" in Page(f"{team.url}/").submit(email="joe@example.com").text
    team.ctl("improvement", "add", "--title", "Invoices", "--owner", "ana", "--due", day(9), "--cause", "billing")
    eventually(lambda: len(team.messages("has only a team channel")) == 2, "the operator hears of both messages")
    assert not team.messages("Invoices") and "All is well" in team.output("status")
    assert set(re.findall(rf"{team.url}/(\w+)", "".join(team.messages()))) == {"t"}


def test_a_group_is_alerted_once_and_private_messages_take_the_private_channel(env: Env) -> None:
    team = Team(env)
    team.people["ana"]["channels"] = "room hook-ana"
    team.start(complaint("Marta", "desk"))
    link = team.link(1)
    team.settle()
    assert len(team.messages("(#1)")) == 1 and Page(link).controls("as")[0].value == ""
    acting(link, "ben").submit(result="mine")
    assert team.actions() == [("claim", "ben")]
    Page(f"{team.url}/").submit(email="ana@example.com")
    eventually(lambda: team.messages("/me/", "/hook/ana"), "Ana gets her link")
    assert not team.messages("/me/")


def test_a_groups_messages_mention_its_members_who_are_there(env: Env) -> None:
    team = Team(env, outside=("dan",))
    team.people = {who: row | {"chat_name": f"U0000{who.upper():X<4}"} for who, row in team.people.items()}
    team.people["finn"]["chat_name"] = "@finn.shaw"
    team.files["groups.csv"] = [{"group": "desk", "member": who, "manager": "joe"} for who in REPS]
    team.main["quiet"] = {"together": "1 second"}
    team.start().ctl("away", "eva", "--until", day(9))

    def mentioned(words: str) -> set[str]:
        message = eventually(lambda: team.messages(words), f"the room reads {words!r}")[0]
        return {name.rstrip("X").lower() for name in re.findall(r"<@U0000(\w+)>", message)}

    team.produce(*(complaint(f"Client {n}", "desk") for n in range(4)))
    assert mentioned("Unclaimed: call Client") == mentioned("customers to call") == {"ana", "ben", "cleo"}
    team.daemon.stop()
    del team.main["quiet"]
    team.start().ctl("claim", 1, "--by", "ben")
    assert mentioned("Ben Okoye has taken") == {"ana", "cleo"}
    team.ctl("assign", 2, "--by", "joe", "--to", "cleo")
    assert mentioned("For Cleo Marin · Call Client 1") == {"cleo"}


def test_the_check_and_the_test_say_who_cannot_be_mentioned(env: Env) -> None:
    team = Team(env, outside=("dan",))
    team.people = {who: row | {"chat_name": "U012AB3CD", "until": ""} for who, row in team.people.items()}
    assert "cannot mention" not in team.check()
    for who, name in {"ben": "@ben.okoye", "cleo": "", "dan": "", "finn": ""}.items():
        team.people[who]["chat_name"] = name
    team.people["finn"]["until"] = "2020-01-01"
    assert re.search(r'warning: in channel "room": cannot mention ben, cleo, who .*chat_name.*Copy member ID', team.check())

    team.start()
    for who in "ana", "ben":
        team.ctl("notify", "test", "room", who)
    works, fails = team.messages("[TEST]")
    assert "<@U012AB3CD>" in works and "should mention and notify Ana Lima" in works
    assert "<@" not in fails and "cannot mention Ben Okoye" in fails and "Copy member ID" in fails

    team.room.update(channel(env, team.receivers, CHAT["teams"], name="room", team=True))
    assert "cannot mention" not in team.check()


def test_the_check_names_large_groups_and_channels_without_mentions(env: Env) -> None:
    team = Team(env)
    team.people = {who: row | {"chat_name": f"{who}_x"} for who, row in team.people.items()}
    members = list(team.people)[:6]
    team.room.update(channel(env, team.receivers, CHAT["telegram"], name="room", team=True))
    for count, assign, is_reported in (6, "", True), (5, "", False), (6, "round-robin", False):
        team.files["groups.csv"] = [{"group": "desk", "member": who, "assign": assign} for who in members[:count]]
        said = team.check()
        assert ('can mention only 5 of the 6 members of group "desk"' in said) == is_reported == ("mention" in said), said

    team.room.clear()
    team.room.update(channel(env, team.receivers, CHAT["ntfy"], name="room", team=True))
    assert 'notice: in channel "room": cannot mention anybody' in team.check()

    team.room.update(type="webhook", body="room.mustache")
    del team.room["to"]
    team.files["room.mustache"] = '{"body": "{{title}}"}'
    assert re.search(r'warning: in channel "room": cannot mention anybody.*reader_chat_name', team.check())
    team.files["room.mustache"] = '{"body": "@{{reader_chat_name}} {{title}}"}'
    team.people["ben"]["chat_name"] = ""
    assert 'warning: in channel "room": cannot mention ben, who' in team.check()


def test_fields_are_linked_and_the_room_sees_only_those_of_the_alert(env: Env) -> None:
    team = Team(env)
    fields = team.files["sources.d/survey.conf"]["source.fields"]
    fields["order"]["link"] = "https://shop.example.com/o/{{value}}"
    fields["iban"] = {"at": "customer.iban", "label": "IBAN", "in_alerts": False}
    team.start(complaint("Marta", "ana", order='A/7"', iban="hidden-iban"))
    room, own = acting(team.link(1), "ana"), team.page("ana", "cases").follow("Marta")
    assert all('href="https://shop.example.com/o/A%2F7%22"' in page.body for page in (room, own))
    assert "hidden-iban" in own.text and "hidden-iban" not in room.body


def test_grouped_alerts_name_every_customer(env: Env) -> None:
    """A list shows ten entries, and the room gets no page with the rest."""
    team = Team(env)
    team.main["quiet"] = {"together": "1 second"}
    team.start(*(complaint(f"Client {n}", "ana") for n in range(24)))
    eventually(lambda: all(row["state"] != "pending" for row in team.ctl("deliveries", "--limit", 200)), "the lists are sent")
    assert len(set(re.findall(r"Client \d+", "".join(team.messages())))) == 24 > len(team.messages())
    links = set(re.findall(rf"{team.url}[-\w/]+", "".join(team.messages())))
    assert {frozenset(re.findall(r"Client \d+", Page(link).text)) for link in links} == {frozenset([f"Client {n}"]) for n in range(24)}


def test_no_driver_sends_a_credential(env: Env) -> None:
    team = Team(env)
    options = {"mattermost": {"buttons": True}, "telegram": {"to": "4711"}}
    hook = {"type": "webhook", "private_network": True, "plain_http": True, "secret": {"file": str(env.folder / "hook.key")}}
    rooms = [*(channel(env, team.receivers, chat, **options.get(chat.type, {})) for chat in CHATS),
             hook | {"name": "json", "url": team.receivers.url("/json")},
             hook | {"name": "custom", "url": team.receivers.url("/custom"), "body": "custom.json"}]
    team.files["custom.json"] = '{"text": "{{title}} {{text}} {{link}}"}'
    team.files["channels.d/all.conf"] = {"channels": tuple(room | {"team": True, "rate_limit": {"messages": 0}} for room in rooms)}
    owners = dict(zip(team.people, rooms))
    team.files["territories.csv"] = [{"territory": who.upper(), "owner": who} for who in owners]
    for who, room in owners.items():
        team.people[who]["channels"] = room["name"]
    team.main |= {"inbox": {"address": "loop@example.com"}, "quiet": {"together": "1 second"}}

    def bodies() -> list[str]:
        eventually(lambda: all(row["state"] != "pending" for row in team.ctl("deliveries", "--limit", 200)), "the lists are sent")
        return [record["body"] for record in team.receivers.records("http")]

    team.start(*(complaint(f"Client {who} {n}", who) for who in owners for n in range(3)))
    assert len({record["path"] for record in bodies() and team.receivers.records("http") if "/t/" in record["body"]}) == len(rooms)
    assert set(re.findall(rf"{team.url}/(\w+)", "".join(bodies()))) == {"t"}
    team.daemon.stop()
    del team.main["web"]        # other channels now get reply addresses
    team.start(*(complaint(f"Client {who}", who) for who in owners))
    assert not re.search(r"(\+|%2B)[a-z2-7]{20}", "".join(bodies()))


def test_forged_forms_change_nothing(env: Env) -> None:
    team = Team(env, outside=("dan",)).start(complaint("Marta", "ana"), complaint("Olga", "ana"))
    link, when = team.link(1), f"{day(3)}T10:00"
    team.ctl("commit", 1, "--by", "ana", "--what", "A refund", "--due", "2d")
    event = str(team.ctl("case", 1)["events"][-1]["sequence"])
    values = {name: "x" for name in ("text", "help-note", "commit-what", "refer-what", "promise", "name", "amend-note", "reopen-note",
                                     f"decline-note-{event}", f"reschedule-note-{event}")}
    values |= {name: day(3) for name in ("due", "commit-due", "refer-due", f"reschedule-due-{event}")}
    values |= {name: when for name in ("when", "appointment-at", "moved-at", "next-at")} | {"refer-to": "ben", "event": event}
    for result in "message", "unsubscribe", "unblock", "correct", "correct-address", "help", "undo":
        assert Page(f"{link}?as=ana", [("result", result), *values.items()]).status == 409, result
    news = f"{team.url}/t/{case_token(team, 'ben', 1, purpose='team summary room')}"       # of a message that asks nothing
    assert "Marta" in Page(news).text and "A refund" not in acting(news, "ben").text
    for result in ("appointment", "move", "cancel", "dismiss", "later", "mark-yes", "mark-no", "mark-stop", "commit", "refer", "amend", "reopen",
                   "spoke", "declined"):        # the last two with a commitment
        assert Page(f"{news}?as=ben", [("result", result), *values.items()]).status == 409, result
    for result in "kept", "reschedule", "decline":
        assert Page(f"{news}?as=ben", [("result", f"{result}-{event}"), *values.items()]).status in (404, 409), result
    assert Page(f"{link}?as=ana", [("result", "undo")]).status == 409
    for who in "", "dan", "desk", "administrator", "%ff%00":
        assert Page(f"{link}?as={who}", [("result", "note"), ("note", "x")]).status == 422, who
    assert team.actions() == [("commit", "ana")]

    page = Page(f"{link}?as=ana&number=2", [("result", "note"), ("note", "x"), ("number", "2"), ("case", "2"), ("by", "dan")])
    assert Page(page.url, [("result", "undo"), ("event", page.controls("event")[0].value), ("earlier", event)]).status == 409
    assert team.actions() == [("commit", "ana"), ("note", "ana")] and not team.actions(2)
    assert Page(f"{team.url}/t/{case_token(team, 'ana', 1)}").status == 404


def test_when_a_link_ends(env: Env) -> None:
    team = Team(env, outside=("dan",)).start(complaint("Marta", "ana"), complaint("Olga", "ana"))
    link, erased = team.link(1), team.link(2)
    moved = acting(link, "ana").submit(result="not-mine", to="dan")
    assert "This case is now assigned to Dan Roy" in moved.text and "Marta" not in moved.body + Page(f"{link}?as=ines").body
    Page(f"{link}?as=ines", [("result", "note"), ("note", "x")])
    assert team.actions() == [("assign", "ana")] and "Marta" in moved.submit(result="undo").text

    team.ctl("forget", "--customer", "Olga")
    assert "Olga" not in Page(erased).body and not Page(f"{erased}?as=ana").forms
    expired = f"{team.url}/t/{case_token(team, 'ana', 1, time.time() - 120, purpose='team alert room')}"
    for page in Page(expired), Page(expired, [("result", "new-link")]):
        assert page.status == 410 and not page.forms and not page.links

    team.room["team"] = False
    team.configure()
    assert "no longer a team channel" in json.dumps(team.ctl("reload")) and Page(link).status == 404

    team.daemon.stop()      # in another database, case 1 is somebody else's
    del team.room["team"]
    team.topic, team.customers = env.topic(team.kafka, suffix="other"), set()
    team.main["store.sqlite"] = str(env.folder / "other.db")
    team.start(complaint("Tom", "ana"))
    assert Page(link).status == 410 and not Page(link).links


def test_a_truncated_roster_leaves_it_a_team_channel(env: Env) -> None:
    team = Team(env).start()
    team.daemon.stop()
    team.people = {"cara": team.people["cara"]}
    assert "Marta" in Page(team.start(complaint("Marta", "ana")).link(1)).text


def test_a_login_brings_the_readers_own_rights(env: Env) -> None:
    team = Team(env)
    team.main["web"] |= {"user_header": HEADER}
    link = team.start(complaint("Marta", "ana")).link(1)
    page = signed_in(team, "ana").open(f"{link}?as=joe", [("result", "note"), ("note", "x")])
    assert page.url.startswith(f"{team.url}/c/1") and team.actions() == [("note", "ana")]
    assert signed_in(team, "dan").open(link).status == signed_in(team, "ana").open(f"{team.url}/t/1").status == 404
    assert "Marta" not in browser(team).open(link).body and "Marta" in browser(team, "joe").open(link).text


def test_detection_and_contradictions(env: Env) -> None:
    team, team_only = Team(env), "only a team channel"

    def check(kind: str = "slack", **options: object) -> str:
        room = channel(env, team.receivers, CHAT[kind], name="room", **options)
        team.files["channels.d/room.conf"] = {"channels": ({name: value for name, value in room.items() if value is not None},)}
        return team.check()

    assert {kind for kind in CHAT if team_only not in check(kind)} == {"pagerduty"}
    team.main["oauth"] = ({"name": "entra", "token_url": "https://login.example.com/token", "client_id": "loop",
                           "client_secret": team.main["web"]["key"]},)
    assert team_only not in check("teams", oauth="entra") and team_only in check("teams", oauth="entra", team=True)
    del team.main["oauth"]
    assert "ana, ben, cara" in check() and "and 3 more" in check("teams", team=True)
    for kind, options in ("mattermost", {"direct": True}), ("slack-app", {"room": None}):
        assert team_only not in check(kind, **options) and "team cannot be combined with direct" in check(kind, team=True, **options)
    assert "replace shared with team = true" in check(shared=True) and "cannot be combined with shared" in check(shared=True, team=True)
    assert "buttons has no effect" in check("mattermost", buttons=True) and team_only not in check(team=False)

    assert "team = true" not in check(team=False) and team_only in check(team=True)

    ana = team.people["ana"]
    team.people = {who: row | {"channels": "hook-ana"} for who, row in team.people.items()}
    team.people |= {"ana": ana | {"until": "2020-01-01"}, "ana again": ana | {"from": "2020-02-01"}}
    assert "team = false if not): room" in check() and team_only not in check()


def test_pages_and_messages_show_each_comment_as_written(env: Env) -> None:
    first, second = 'The 55" screen:\n\n- refund 120\n- 20 for shipping', "Still 'late'.\nCall me"
    team = Team(env, outside=("joe",)).start(complaint("Marta", "ana", first, hours_ago=1))
    link = team.link(1)
    team.kafka.produce(team.topic, [complaint("Marta", "ana", second) | {"response_id": "second"}])
    eventually(lambda: "Call me" in Page(link).text, "the second response joins")
    for page, count in (Page(link), 1), (team.page("joe", "cases").follow("Marta"), 2):        # at the top, and in the history
        assert [html.unescape(page.body).count(comment) for comment in (first, second)] == [count, count]
    assert f'"text":"“{json.dumps(first)[1:-1]}”"' in team.messages("(#1)")[0]


def test_a_later_response_does_not_hide_the_first_complaint(env: Env) -> None:
    team = Team(env, outside=("joe",))
    first = complaint("Marta", "ana", "Refund it or we cancel.", hours_ago=1)
    team.start(first)
    link = team.link(1)
    team.kafka.produce(team.topic, [complaint("Marta", "ana", "Late again.") | {"response_id": "second"}])
    eventually(lambda: "Late again." in Page(link).text, "the second response joins")
    assert "Refund it or we cancel." in Page(link).text
    page = team.page("joe", "cases").follow("Marta").text
    assert page.index("Refund it or we cancel.") < page.index("What happened?")
