"""The shift times the messages to whoever has a case on duty, and the usual owner is told once, in working hours."""

from collections import Counter

from .company import HOUR, ROOM, people_of
from .deadlines import shown
from .hours import after_working_time, next_at_work
from .messages import case_number, passages

REMINDER_AFTER = 4 * HOUR  # of working time
NOTICE_OF_DUTY = "a colleague on duty took over"


class DutyMessageCheck:
    def __init__(self, model):
        self.model, self.roles = model, model.roles
        self.owners = {}  # by case number, when the daemon had last settled
        self.losses, self.notices = Counter(), Counter()  # by reader and case number
        self.with_duty = set()  # the numbers of the cases that anybody has had on duty
        self.awaited = {}  # by reader, case number and kind of message: its time, unless something happens first
        self.arrived = set()  # likewise, since the daemon had last settled

    def taken(self, case, usual):
        """The owner has just got the case on duty. usual: who would have had it otherwise, if anybody."""
        self.with_duty.add(case.number)
        self.losses.update((who, case.number) for who in people_of(usual) - {self.owners.get(case.number)})
        if case.number not in self.owners:
            people = people_of(case.owner)
            if len(people) > 1 and any(ROOM in self.roles.last_rows[who].channels.split() for who in people):
                return  # one message in the team channel may serve them all
            for who in people:
                self.awaited |= {(who, case.number, kind): at for kind, at in self.timetable(case, who).items()}

    def timetable(self, case, who):
        """The messages of a new case. The news of the missed deadline replaces a reminder that is not due before it."""
        now, calendar = self.model.now, self.model.calendar(case, who)
        reminder_due = after_working_time(self.model.calendar(case, case.owner), now, REMINDER_AFTER)
        reminded_at, missed_at = next_at_work(calendar, reminder_due), next_at_work(calendar, case.call_by)
        times = {"alert": now, "window-missed": missed_at}
        return times | {"reminder": reminded_at} if reminded_at < missed_at else times

    def event(self, case):
        self.awaited = {key: at for key, at in self.awaited.items() if key[1] != case.number}

    def message(self, message):
        reader, now = message["to"], self.model.now
        self.arrived |= {(reader, number, message["kind"]) for number, _ in passages(message)}
        if message["kind"] == "claimed":
            self.notices[reader, case_number(message)] += 1
        if NOTICE_OF_DUTY in message["body"]:
            self.model.counts["notices to the usual owner"] += 1
            is_at_work = next_at_work(self.roles.last_rows[reader], now) == now
            if not is_at_work and not self.roles.has_channel_fault(reader):
                self.model.fault("duty: the usual owner is told outside working hours", message)

    def settle(self):
        """Runs when the daemon has done all that it does at this time."""
        for number, case in self.model.cases.items():
            former = self.owners.get(number, case.owner)
            if former != case.owner:
                self.losses.update((who, number) for who in people_of(former))
            self.owners[number] = case.owner
        for who, number in self.notices - self.losses:
            if number in self.with_duty:
                self.model.fault("duty: somebody gets a notice too many", f"{who} is told of losing #{number}")
        for key, at in list(self.awaited.items()):
            if self.is_decided(*key, at):
                del self.awaited[key]
        self.arrived = set()

    def is_decided(self, who, number, kind, at):
        """Whether the message has come, has failed to, or is no longer certain to come."""
        model, roles = self.model, self.roles
        if roles.is_absent(who) or roles.has_channel_fault(who) or model.is_silenced(model.cases[number]):
            return True
        is_in_list = model.now == at and (who, number, "list") in self.arrived
        has_arrived = is_in_list or (who, number, kind) in self.arrived
        if has_arrived and model.now == at:
            model.counts["messages timed by a shift"] += 1
        elif has_arrived or at < model.now:
            model.fault(f"duty: the {kind} does not come at its time", f"{who} expects it in #{number} on {shown(at)}")
        return has_arrived or at < model.now
