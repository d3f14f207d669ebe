"""Who has which role at one moment of a history, according to the manual."""

from collections import defaultdict
from dataclasses import replace
from functools import cache

from .actions import CHANNEL_FAULTS
from .company import CATCH_ALL, DAY, GROUP_ROWS, HOUR, MEMBERS, ROOM, START, Person
from .hours import next_at_work

# A rejected escalation waits for the substitute's next working day, and may arrive after the repair. That grants no quotation.
FORWARDING = 7 * DAY


class Roles:
    def __init__(self, company):
        self.company, self.now = company, START
        self.last_rows = GROUP_ROWS | company.people  # of leavers too
        self.absences, self.channel_faults = defaultdict(list), {}  # a person's absences are in order
        self.acting_for = cache(self.find_acting_for)  # cleared whenever anything changes

    def move_clock(self, to):
        self.now = to
        self.acting_for.cache_clear()

    def apply(self, action):
        self.acting_for.cache_clear()
        self.company = action.company_after(self.company)
        self.last_rows |= self.company.people
        if action.verb in ("away", "back"):  # both replace the present absence
            earlier = [absence for absence in self.absences[action.who] if absence.until <= action.at]
            self.absences[action.who] = [*earlier, action] if action.verb == "away" else earlier
        elif action.verb in CHANNEL_FAULTS:
            self.channel_faults[action.to] = action

    def away_since(self, who):
        """Absences with no working time between them are one."""
        start = self.now
        for absence in reversed(self.absences[who]):
            if start <= next_at_work(self.last_rows[who], absence.until):
                start = absence.at
        return start

    def has_left(self, who):
        return who not in MEMBERS and (who not in self.company.people or self.company.people[who].leaves <= self.now)

    def is_absent(self, who):
        if who in MEMBERS:
            return all(map(self.is_absent, MEMBERS[who]))
        return self.has_left(who) or self.is_away(who)

    def is_away(self, who):
        return self.now < self.back_at(who)

    def back_at(self, who):
        return self.absences[who][-1].until if self.absences[who] else START

    def at_work_again(self, who, shift=()):
        """shift: that they have for the case in question."""
        person = self.last_rows[who]
        return next_at_work(replace(person, duty=shift) if shift else person, self.back_at(who))

    def working_channels(self, who, since=HOUR):
        """Retries take a while to notice a repair, so a channel counts once it has worked for this long."""
        return [channel for channel in self.last_rows[who].channels.split()
                if channel not in self.channel_faults or self.channel_faults[channel].until + since < self.now]

    def has_channel_fault(self, who):
        return self.working_channels(who) != self.last_rows[who].channels.split()

    def has_private_channel(self, who):
        return any(channel != ROOM for channel in self.working_channels(who))

    def is_rejected(self, who, since=0 * HOUR):
        channels = self.last_rows[who].channels.split()
        return who not in MEMBERS and all(self.rejects(channel, since) for channel in channels)

    def rejects(self, channel, since):
        fault = self.channel_faults.get(channel)
        return fault is not None and fault.verb != "outage" and self.now <= fault.until + since

    def delegate_on(self, who, day):
        """Who covers for this person on that day, if it is a day off."""
        person = self.last_rows[who]
        is_covered = (self.company.covers_days_off and person.has_day_off(day) and person.delegate
                      and self.last_rows[person.delegate].works_on(day) and not self.is_absent(person.delegate))
        return person.delegate if is_covered else None

    def day_off_delegate(self, who):
        """On the person's holiday, the day after it counts."""
        person = self.last_rows[who]
        today = person.local(self.now).date()
        return self.delegate_on(who, today + DAY if today == person.holiday else today)

    def chain(self, who, but=None, knows_removed=True):
        """The person, then their substitutes: the delegates, the manager, the director and the catch-all."""
        found, person = [], self.last_rows[who]
        manager = self.manager(who) if knows_removed or not self.has_removed_manager(who) else ""
        for head in (who, manager, person.director, CATCH_ALL):
            while head and head not in (*found, but) and (head == who or not self.has_left(head)):
                found.append(head)
                head = self.last_rows[head].delegate
        return found

    def is_off_next(self, who):
        """Whether today, or the company's next working day outside its hours, is a day off that counts."""
        person = self.last_rows[who]
        times = (self.now, next_at_work(Person(zone=person.zone, holiday=person.holiday), self.now))
        without_holiday = replace(person, holiday=None)  # a holiday does not make a part-timer available
        return self.company.covers_days_off and any(without_holiday.has_day_off(person.local(at).date()) for at in times)

    def substitute(self, who, but=None):
        """Who gets the open cases of this absent person or group. None: all are away."""
        for other in (other for other in self.chain(who, but, knows_removed=False) if other != who):
            is_delegate = other not in (self.manager(who), self.last_rows[who].director, CATCH_ALL)
            if not self.is_absent(other) and not (is_delegate and self.is_off_next(other)):
                return other
        return None

    def find_acting_for(self, who, but=None, since=0 * HOUR, is_covered=False):
        """Everybody who may get a message for this person or group. `but` does not stand in: the message is about their work.

        is_covered: a substitute has the work, although the absence may have ended."""
        found = set()
        if who in MEMBERS:
            found = {other for member in MEMBERS[who] for other in self.acting_for(member)}
        for other in self.chain(who, but):
            found |= {other, self.day_off_delegate(other)}
            works = all(map(self.last_rows[other].works_today, (self.now, self.now + 7 * HOUR)))  # after 17:00, tomorrow counts too
            is_skipped = is_covered if other == who else self.company.covers_days_off and not works
            if not (is_skipped or self.is_absent(other) or self.is_rejected(other, since)):
                break
        lacks_manager = self.is_absent(who) and self.has_removed_manager(who)
        return frozenset(found | ({CATCH_ALL} if self.has_left(who) or lacks_manager else set()))

    def has_removed_manager(self, who):
        """A scenario does not remember removed rows, so it cannot know a removed manager's own manager."""
        return self.last_rows[who].manager not in self.company.people

    def manager(self, who):
        """The post of a manager who has left is filled by the director, or else by the leaver's own manager."""
        person = self.last_rows[who]
        if person.manager and self.has_left(person.manager):
            return person.director or self.last_rows[person.manager].manager
        return person.manager

    def superiors(self, who):
        """Everybody above this person."""
        above = {self.manager(who), self.last_rows[who].director} - {""}
        return above.union(*map(self.superiors, above))

    def managers_of(self, who, since):
        """Everybody who may get an escalation of this person's work. That includes the substitute of a manager who has left."""
        return {other for manager in (self.manager(who), self.last_rows[who].manager)
                for other in self.acting_for(manager or CATCH_ALL, but=who, since=since)}

    def escalation_reader(self, who):
        """The one person who must get an escalation of this person's work today, if there is one."""
        manager = self.manager(who)
        if who == CATCH_ALL and self.has_removed_manager(who):
            return None
        for other in self.chain(manager, but=who) if manager else ():
            if not self.is_absent(other) and not self.is_rejected(other):
                delegate = self.day_off_delegate(other)
                return delegate if delegate not in (None, who) else other
        return None
