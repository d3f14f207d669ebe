"""Whoever gains an item is told of it before it is due. If there is no time for that, they are told when they are next at work."""

import re
from collections import defaultdict
from dataclasses import replace

from .company import HOUR, MINUTE, people_of
from .hours import after_working_time, next_at_work
from .messages import passages
from .open_work import TABLE, TIMED_CALLS, actors, assignees, returns_at

# The words by which a message tells of an item. A task is known by its unique text.
MENTIONS = {"call": r"(?i)call|deadline|appointment", "plan": r"(?i)planned|call", "appointment": r"(?i)appointment|did you meet",
            "answer": r"(?i)reply|wrote", "resolution": r"(?i)resol|outcome|assigned to you", "help": "Can you help|asked for help"}


class GainedWorkCheck:
    def __init__(self, model):
        self.model, self.roles = model, model.roles
        self.informed = defaultdict(set)  # by case number and the item's key
        self.told_by = {}  # by case number, key and actor

    def action(self, case, action, owner):
        """People know of what they create or take. A resolution is no news to the owner, who has had the case all along."""
        if action.verb == "undo":
            return
        for key, work in case.items().items():
            is_new = key not in case.previous.items() or action.verb == work.kind
            if is_new:
                self.informed[case.number, key] = people_of(owner) if key == "resolution" else set()
            self.informed[case.number, key].add(action.who)

    def message(self, message):
        for number, line in passages(message):
            for key, work in self.model.cases[number].items().items():
                if re.search(MENTIONS.get(work.kind) or rf"\b{work.text}\b", line):
                    self.informed[number, key].add(message["to"])

    def settle(self):
        """Runs when the daemon has done all that it does at this time."""
        waiting = {}
        for number, case in self.model.cases.items():
            for key, work in case.items().items():
                if who := self.uninformed_actor(case, key, work):
                    told_by = self.told_by.get((number, key, who))
                    waiting[number, key, who] = told_by or self.earliest_limit(case, work, who)
        self.told_by = waiting

    def time_passes(self, until):
        for (number, key, who), told_by in self.told_by.items():
            if told_by < until and who not in self.informed[number, key]:
                case = self.model.cases[number]
                self.late(case, key, case.items()[key], who, told_by)

    def late(self, case, key, work, who, at):
        role = "assignee" if who in assignees(self.model, case, work) else "substitute"
        self.model.fault(f"gained work: the {role} is not told of the {work.kind}", f"{who} has not heard of it in #{case.number}", at)
        self.informed[case.number, key].add(who)

    def earliest_limit(self, case, work, party):
        """A group is told through its members, each in their own hours."""
        return min(self.limit(case, work, who) for who in people_of(party))

    def limit(self, case, work, who):
        """A message that waits for the working hours of an absent assignee is passed on only when those begin."""
        roles, assignee = self.roles, min(assignees(self.model, case, work))
        passed_on_at = next_at_work(roles.last_rows[assignee], self.model.now)
        start = passed_on_at if passed_on_at < roles.back_at(assignee) else self.model.now
        reader = self.model.calendar(case, who)
        if work.kind != "help" and work.due < self.model.now:  # the next daily summary may tell of it
            start, reader = reader.next_midnight(start), replace(reader, days=reader.days or "Mo-Fr", duty=())
        at_work = after_working_time(reader, start, HOUR)
        return at_work if work.kind == "help" else max(at_work, work.due - MINUTE)

    def uninformed_actor(self, case, key, work):
        """None if nobody needs to be told, or can be. A substitute hears only of what is due before the assignee's return."""
        model, roles = self.model, self.roles
        choices = actors(model, case, work)
        if any(people_of(who) & self.informed[case.number, key] for who in choices):
            return None
        who, assignee = min(choices), min(assignees(model, case, work))
        if len(choices) > 1 or any(map(roles.is_absent, people_of(who))):
            return None
        if any(map(roles.has_channel_fault, people_of(who))):  # the notice may go to somebody else instead
            self.informed[case.number, key] |= people_of(who)
            return None
        is_in_alert = case.state == "open" and who == case.owner  # the alert of a hand-over lists what moves with the case
        if model.is_silenced(case) and (TABLE[work.kind].can_be_silenced or is_in_alert):
            return None
        is_too_late = work.kind in TIMED_CALLS and work.due < next_at_work(model.calendar(case, who), model.now)
        if is_too_late and who != assignee:  # the question whether it took place may wait for the assignee
            return None
        can_wait = work.kind != "help" and who != assignee and returns_at(roles, case, assignee) <= work.due
        return None if can_wait else who
