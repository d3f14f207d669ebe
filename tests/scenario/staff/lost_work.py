"""Whoever loses an unclosed case that they know of is told, at the latest when they are next at work."""

import re
from dataclasses import dataclass
from datetime import datetime

from .company import HOUR, MEMBERS, ROOM
from .hours import next_at_work
from .messages import case_number, passages, summary_lines

LINES_SHOWN = 10  # in a list


@dataclass
class Loss:
    cause: str
    told_by: datetime | None = None  # None: the former owner is away, or none of their channels works


class LostWorkCheck:
    def __init__(self, model):
        self.model, self.roles = model, model.roles
        self.owners = {}  # of the unclosed cases, when the daemon had last settled
        self.actions = {}  # by case number, since then
        self.untold = {}  # by former owner and case number
        self.told = set()  # likewise, since the daemon had last settled
        self.known = set()  # likewise: they have had a message about the case, or have acted on it
        self.leavers_told = set()

    def action(self, case, action):
        self.actions[case.number] = action
        if action.who == case.owner:
            self.known.add((action.who, case.number))

    def passed_over(self, case, usual):
        """Somebody on duty has got the case in place of this person, who is told although they never had it."""
        action = self.actions.get(case.number)
        knows = usual == self.owners.get(case.number) or (action and action.who == usual)  # or is told as its owner
        if usual and usual not in MEMBERS and not knows:
            self.untold[usual, case.number] = Loss("duty")

    def message(self, message):
        reader = message["to"]
        for case in (self.model.cases[number] for number, _ in passages(message)):
            is_unasked = message["kind"] == "note" and self.model.is_silenced(case)  # the silence holds their alert
            if case.owner == reader and not is_unasked:
                self.known.add((reader, case.number))
        if message["kind"] == "handed-on":
            self.leavers_told.add(reader)
        elif message["kind"] == "claimed":
            self.told.add((reader, case_number(message)))
        elif message["kind"] == "list":
            other_lines = {number for _, number in summary_lines(message["body"])} if "daily summary" in message["body"] else set()
            self.told |= {(reader, number) for number in {*map(int, re.findall(r"#(\d+)", message["body"]))} - other_lines}
            updates = re.search(r"(\d+) case updates", message["title"])
            if updates and int(updates[1]) > LINES_SHOWN:
                self.told |= {key for key in self.untold if key[0] == reader}  # the rest is on the list's page

    def settle(self):
        """Runs when the daemon has done all that it does at this time."""
        for number, case in self.model.cases.items():
            former, action = self.owners.get(number, case.owner), self.actions.get(number)
            if former != case.owner and (former, number) in self.known:
                self.known.remove((former, number))
                if not (action and action.who == former and action.verb in ("assign", "bulk", "undo")):
                    self.untold[former, number] = Loss(self.cause(former, action))
        self.owners = {number: case.owner for number, case in self.model.cases.items() if case.state != "closed"}
        for (who, number), loss in list(self.untold.items()):
            if (who, number) in self.told or who in self.leavers_told or self.model.cases[number].owner == who:
                del self.untold[who, number]
            else:
                self.check_time(who, number, loss)
        self.actions, self.told = {}, set()

    def cause(self, former, action):
        if action and action.verb in ("assign", "bulk", "undo"):
            return "a reassignment"
        if self.roles.has_left(former):
            return "a departure"
        return "an absence" if self.roles.is_absent(former) else "a day off"

    def has_no_address(self, who):
        """The team channel is no address for a leaver, because a departure is not announced to colleagues."""
        roles = self.roles
        if who not in roles.company.people or (roles.is_rejected(who, HOUR) and not roles.is_away(who)):
            return True
        usable = [channel for channel in roles.last_rows[who].channels.split() if not roles.rejects(channel, HOUR)]
        return roles.has_left(who) and usable == [ROOM]

    def check_time(self, who, number, loss):
        roles, now = self.roles, self.model.now
        if loss.told_by and loss.told_by < now:
            self.model.fault(f"lost work: the former owner is not told after {loss.cause}", f"{who} has not heard of losing #{number}")
            del self.untold[who, number]
        elif self.has_no_address(who):
            del self.untold[who, number]
        elif roles.has_left(who) != (loss.cause == "a departure") or roles.is_away(who) or roles.has_channel_fault(who):
            loss.told_by = None
        elif not loss.told_by:
            loss.told_by = next_at_work(roles.last_rows[who], now) + HOUR
