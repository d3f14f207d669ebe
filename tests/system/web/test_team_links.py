"""A company with nothing but a team channel does what each kind of message asks, through that message's link."""

from __future__ import annotations

import re
from datetime import UTC, datetime, timedelta

import pytest
from delivery.test_customer_messages import Shop, link
from harness.company import complaint, day
from harness.core import ROOT, Env, eventually
from harness.forms import Page
from intake.test_review import restart_later

from web.test_conversation_pages import offered
from web.test_team_channel import Team, acting

NOTE = "Between ourselves"
# They ask nothing, have no case, or never go to a team channel.
WITHOUT_TASK = {"loss-undone", "claimed", "contacted", "closed", "operator", "test", "commitment-settled", "link", "answer", "signal", "handed-on", "thanks",
                "digest", "win-undone", "improvement", "sync", "review", "list", "shift"}


class Room(Team, Shop):
    """Customers get mail. Each has a case of their own, with a note."""

    def __init__(self, env: Env, *names: str):
        super().__init__(env)
        self.ahead, self.numbers, self.kinds = timedelta(), {name: number for number, name in enumerate(names, 1)}, set()
        self.files["sources.d/survey.conf"] |= {"source.max_age": "3 days", "source.updates": "1 day"}
        self.files["policies.d/one-day.conf"] = {"policy.least_notice": "1 second", "policy.resolution": {"within": "3 days"}, "policy.ladder": (
            {"after": "0 minutes", "tell": ["owner"], "message": "alert", "at": "any time"},
            {"after": "2 hours", "tell": ["owner"], "message": "reminder"},
            {"after": "4 hours", "tell": ["manager"], "message": "help-needed"},
            {"after": "window", "tell": ["owner", "manager"], "message": "window-missed"},
            {"after": "2 days", "tell": ["director"], "message": "waiting-list", "repeat": "1 day"})}

    def begin(self, **owners: str) -> Room:
        self.start(*(self.complaint(name, owners.get(name, "ana")) for name in self.numbers))
        for name in self.numbers.keys() - {"Late"}:
            self.mail(f"{name.lower()}@example.org", "/customer/")
        for name in self.numbers:
            self.act("note", name, "--note", NOTE)
        return self

    def complaint(self, name: str, owner: str = "ana", comment: str = "Nobody came.") -> dict:
        return complaint(name, owner, comment, hours_ago=100 * (name == "Late"), mail=f"{name.lower()}@example.org", phone="+44 20 7946 0958")

    def act(self, verb: str, name: str, *words: str, by: str = "ana") -> None:
        self.ctl(verb, self.numbers[name], "--by", by, *words)

    def write(self, name: str, comment: str) -> None:
        Page(link(self.mail(f"{name.lower()}@example.org", "/customer/")), [("comment", comment)])

    def wait(self, hours: int) -> None:
        self.settle()
        self.ahead += timedelta(hours=hours)
        restart_later(self.env, self.daemon, self.ahead)

    def soon(self, hours: int) -> str:
        return f"{datetime.now(UTC) + self.ahead + timedelta(hours=hours):%Y-%m-%dT%H:%M}"

    def open(self, kind: str, title: str, name: str, who: str = "ana") -> Page:
        """The page of the message or list entry, which shows no note and leads to no other case."""
        def find() -> str | None:
            urls = [url for body in self.messages(title) if name in body for url in re.findall(rf"{self.url}/t/[-\w]+", body)]
            return next((url for url in urls if re.search(rf"\b{name}\b", Page(url).text)), None)

        url = eventually(find, f"the room gets {title!r} about {name}")
        assert kind in {row["message"] for row in self.ctl("case", self.numbers[name])["deliveries"]}, kind
        self.kinds.add(kind)
        page = acting(url, who)
        for shown in page, Page(url):
            assert NOTE not in shown.body and not offered(shown) & {"message", "correct", "correct-address", "unsubscribe", "unblock"}
            assert not [other for other in self.numbers if other != name and re.search(rf"\b{other}\b", shown.text)]
            assert not [each for each in shown.links if re.search(r"\b(c|me|cases|list)/", each.attributes["href"])]
        return page

    def follow(self, kind: str, title: str, name: str, who: str, event: str, **fields: str) -> None:
        """A result that ends with "-" is about the page's commitment."""
        page = self.open(kind, title, name, who)
        if fields["result"].endswith("-"):
            fields["result"] = next(result for result in offered(page) if result.startswith(fields["result"]))
        saved = page.submit(**fields)
        assert saved.status == 200 and self.actions(self.numbers[name])[-1] == (event, who) and NOTE not in saved.body, saved.text


def calls(env: Env) -> set[str]:
    room = Room(env, "Alma", "Jon", "Edna", "Rex", "Hal", "Hugo", "Wim", "Wal", "Late").begin()
    room.follow("alert", "Call Alma", "Alma", "ana", "plan", result="later", when=room.soon(1))
    room.produce(room.complaint("Jon", comment="Again."))
    room.follow("joined", "New complaint: Jon", "Jon", "ana", "commit", result="spoke", next="commit", promise="A visit", due=day(20))
    room.produce(room.complaint("Edna") | {"answers": {"nps": 1, "reason": "Worse."}})
    room.follow("changed", "Response changed: Edna", "Edna", "ana", "close", result="spoke", next="recovered")
    room.wait(3)
    room.follow("did-you-meet", "Did you reach Alma", "Alma", "ana", "contact", result="spoke")
    room.follow("reminder", "Reminder: call Rex", "Rex", "ana", "appointment", result="appointment", appointment_at=room.soon(90))
    room.wait(3)
    room.follow("help-told", "Still to call: Hal", "Hal", "ana", "attempt", result="no-answer")
    room.follow("help-needed", "Can you help Ana Lima contact Hugo", "Hugo", "joe", "assign", result="not-mine", to="ben")
    room.wait(20)
    room.follow("window-missed", "Escalation: call to Wim", "Wim", "joe", "contact", result="spoke")
    room.follow("too-old", "Late", "Late", "ana", "contact", result="spoke")
    room.act("contact", "Rex")
    room.ctl("away", "ana", "--until", "5d", "--delegate", "cleo")
    room.follow("appointment", "ppointment", "Rex", "cleo", "appointment", result="move", moved_at=room.soon(60))
    room.wait(24)
    room.wait(24)
    room.follow("waiting-list", "Ines Roth", "Wal", "ines", "assign", result="not-mine", to="ben")
    return room.kinds


def resolutions(env: Env) -> set[str]:
    room = Room(env, "Cora", "Kit", "Hans", "Rosa", "Uma", "Nina", "Quin", "Lou", "Otis", "Tess", "Una", "Cleve").begin()
    for name in room.numbers.keys() - {"Otis"}:
        room.act("contact", name, "--note", NOTE)
    for name in "Nina", "Tess", "Quin":
        room.act("close", name, "--outcome", "recovered", "--note", NOTE)
    room.act("refer", "Cora", "--to", "ben", "--what", "Send the refund", "--due", "9d")
    room.follow("commitment", "Send the refund", "Cora", "ben", "kept", result="kept-")
    room.act("commit", "Kit", "--what", "Send the part", "--due", "30 hours")
    room.act("assign", "Hans", "--to", "ben", "--note", NOTE, by="joe")
    room.follow("handed-over", "Assigned to you: Hans", "Hans", "ben", "close", result="partly", promise="A part", due=day(20))

    room.write("Tess", "Yes, thanks!")
    assert "Yes, thanks!" in Page(room.open("note", "Yes, thanks!", "Tess").url.partition("?")[0]).text and not room.messages("sign in")
    room.follow("note", "Yes, thanks!", "Tess", "ana", "confirm", result="mark-yes")
    room.write("Una", "When is the visit?")
    room.follow("alert", "Call Nina", "Nina", "ana", "reject", result="mark-no")        # she has phoned
    room.follow("outcome-questioned", "Customer says not resolved: Nina", "Nina", "joe", "assign", result="not-mine", to="ben")
    room.act("reopen", "Quin", "--note", NOTE, by="joe")
    room.follow("reopened", "Reopened by", "Quin", "ana", "appointment", result="spoke", next="appointment", next_at=room.soon(200))
    room.act("close", "Lou", "--outcome", "lost", "--note", NOTE)
    room.follow("lost", "Customer lost: Lou", "Lou", "joe", "reopen", result="reopen", reopen_note="One more try")
    room.act("close", "Otis", "--outcome", "not-a-complaint", "--note", NOTE)

    room.wait(26)
    room.follow("unanswered", "Waiting for your reply: Una", "Una", "ana", "dismiss", result="dismiss")
    room.follow("outcome-check", "to check", "Otis", "joe", "amend", result="amend", outcome="declined")
    room.wait(26)
    room.follow("commitment-due", "Commitment due: Kit", "Kit", "ana", "kept", result="kept-")
    room.wait(19)
    room.follow("resolution-due", "Resolve by", "Rosa", "ana", "commit", result="commit", commit_what="A repair", commit_due=day(25))
    room.wait(2)
    room.follow("unresolved", "Resolution overdue:", "Uma", "ana", "close", result="recovered")
    assert not room.messages(NOTE)
    return room.kinds


def rarer_kinds(env: Env) -> set[str]:
    room = Room(env, "Hope", "Cool", "Fay")
    room.files["policies.d/one-day.conf"] |= {"policy.resolution": None, "policy.reopens": "0 days"}
    room.main["quiet"] = {"quarantine": "30 days"}
    room.files["channels.d/dead.conf"] = {"channels": (room.room | {"name": "dead", "url": room.receivers.url("/dead"), "team": False},)}
    room.receivers.http("/dead", {"status": 404})
    room.people["ben"]["channels"] = "dead"
    room.begin(Fay="ben").wait(1)
    room.follow("alert-failed", "Alert not delivered: Fay", "Fay", "joe", "assign", result="not-mine", to="ana")
    for name in "Hope", "Cool":
        room.act("contact", name, "--note", NOTE)
    room.act("close", "Cool", "--outcome", "recovered")
    room.kafka.produce(room.topic, [room.complaint("Cool", comment="Once more.")])
    room.numbers["Cool"] = 4
    room.follow("no-second-call", "New complaint after our call", "Cool", "ana", "reopen", result="reopen", reopen_note="It is back")
    room.wait(100)
    room.follow("how-it-ended", "What was the outcome for Hope", "Hope", "ana", "close", result="recovered")
    return room.kinds


EXPECTED = {
    calls: {"alert", "joined", "changed", "did-you-meet", "reminder", "help-told", "help-needed", "window-missed", "too-old", "appointment",
            "waiting-list"},
    resolutions: {"alert", "commitment", "handed-over", "note", "outcome-questioned", "reopened", "lost", "unanswered", "outcome-check",
                  "commitment-due", "resolution-due", "unresolved"},
    rarer_kinds: {"alert-failed", "no-second-call", "how-it-ended"}}


@pytest.mark.parametrize("story", EXPECTED, ids=lambda story: story.__name__)
def test_the_link_does_what_its_message_asks(env: Env, story) -> None:
    assert story(env) == EXPECTED[story]


def test_every_kind_of_message_is_tried() -> None:
    kinds = set(re.findall(r'X\(\w+, "([-a-z]+)"', (ROOT / "include/domain/rules/message_kind.h").read_text()))
    assert {kind for kind in kinds if not kind.startswith("customer-")} - WITHOUT_TASK == set().union(*EXPECTED.values())


def test_writer_and_reader_learn_that_a_note_is_hidden(env: Env) -> None:
    room, reason = Room(env, "Marta", "Hans").begin(), f"{NOTE} (really):\n“no stock”"
    page = room.open("alert", "Call Marta", "Marta")
    assert page.body.count("Notes aren't shown in the team channel") == page.body.count("<textarea") > 0
    room.act("contact", "Marta")
    room.act("refer", "Marta", "--to", "ben", "--what", "Check the invoice", "--due", "9d")
    room.act("reschedule", "Marta", "--due", "12d", "--note", reason, by="ben")
    room.act("decline", "Marta", "--note", reason, by="ben")
    room.act("assign", "Hans", "--to", "ben", "--note", reason, by="joe")
    for words in "Rescheduled by Ben", "declined this commitment: Check the invoice", "Reassigned to you by Joe":
        [body] = eventually(lambda words=words: room.messages(words), f"the room reads {words!r}")
        assert "Please ask its author" in body, body
    assert not room.messages(NOTE) and not room.messages("no stock")


def test_a_message_that_went_to_a_private_channel_stays_there(env: Env) -> None:
    room = Room(env, "Marta")
    room.people["ana"]["channels"] = "room mail"
    room.begin().act("contact", "Marta")
    room.act("close", "Marta", "--outcome", "recovered")
    room.write("Marta", "My husband is ill")
    room.mail("ana@example.com", "My husband is ill")
    page = room.open("alert", "Call Marta", "Marta")
    assert "husband" not in page.body + Page(page.url.partition("?")[0]).body and not room.messages("husband")
    for result in "mark-no", "mark-yes", "mark-stop", "dismiss":
        assert result not in offered(page) and Page(page.url, [("result", result)]).status == 409


def test_a_link_shows_only_the_messages_that_the_room_was_sent(env: Env) -> None:
    room = Room(env, "Marta")
    room.people["ana"]["channels"] = "room mail"
    room.begin().act("contact", "Marta")
    alert = room.link(1)
    for words in "I was in hospital", "Is anybody there":
        room.write("Marta", words)
        room.mail("ana@example.com", words)
    assert "hospital" not in Page(alert).body and "anybody there" not in Page(alert).body

    for _ in range(3):
        room.wait(24)
    eventually(lambda: room.messages("Is anybody there"), "Joe, who has no private channel, reads the latest message")
    for page in Page(alert), acting(alert, "ben"):
        assert "Is anybody there" in page.text and "hospital" not in page.body
    assert not room.messages("hospital")


def test_a_call_answers_a_message_that_the_link_announces_but_hides(env: Env) -> None:
    room = Room(env, "Marta")
    room.people["ana"]["channels"] = "room mail"
    stale = acting(room.begin().link(1), "ana")
    room.write("Marta", "I was in hospital")
    stale.submit(result="spoke")
    assert [work["kind"] for work in room.ctl("case", 1)["case"]["follow_ups"]].count("reply") == 1

    page = acting(room.link(1), "ana")
    assert "Reply to the customer by" in page.text and "The text is not shown here" in page.text and "hospital" not in page.body
    assert "Reply to the customer by" not in page.submit(result="spoke").text
    assert "reply" not in [work["kind"] for work in room.ctl("case", 1)["case"]["follow_ups"]]
