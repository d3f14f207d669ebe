"""Who is on duty, and whether they take a case from an owner who has too little time before its deadline."""

from dataclasses import dataclass, replace
from datetime import timedelta
from itertools import islice, pairwise

from .cases import LEAST_NOTICE
from .company import DAY, HOUR, MEMBERS, people_of
from .hours import days_of, usual_shifts, working_time
from .rota import Plan

FIRST_OWNER_NEEDS = HOUR  # of working time, to be accountable for a deadline; a later owner needs LEAST_NOTICE
LONGEST_BREAK = DAY  # after the deadline, a longer one ends the shift
SHIFT_DAYS = 8  # a case keeps at most this many days or nights of a shift


@dataclass(frozen=True)
class Chance:
    """What a person or group could do about a call."""

    who: str
    shift: tuple
    time: timedelta
    is_enough: bool
    plan: Plan | None = None  # that puts them on duty
    periods: tuple = ()  # in which they are: the shift, or the hours of a person who is a desk


def joined(periods):
    """Joins the periods that touch or overlap."""
    found = []
    for start, end in sorted(periods):
        if found and start <= found[-1][1]:
            found[-1] = (found[-1][0], max(found[-1][1], end))
        else:
            found.append((start, end))
    return found


def day_by_day(person, periods):
    for start, end in periods:
        yield from pairwise((start, *map(person.instant, days_of(person, start, end)[1:]), end))


class Duty:
    """The duty for one call, at the present moment."""

    def __init__(self, roles, routed, deadline, is_inherited):
        """routed: whom the routes name. is_inherited: the call has been somebody else's."""
        self.roles, self.now, self.deadline = roles, roles.now, deadline
        self.needed = LEAST_NOTICE if is_inherited else FIRST_OWNER_NEEDS
        plans = {plan.unit: plan for plan in roles.company.plans}
        self.plan = plans.get(self.unit_of(routed), plans.get(""))

    def unit_of(self, party):
        """A group belongs to a unit if all its members do."""
        units = {self.roles.last_rows[who].unit for who in people_of(party) if not self.roles.has_left(who)}
        return units.pop() if len(units) == 1 else ""

    # ---- who is on duty

    def shift(self, who, periods):
        """Of these periods, those until the deadline and those that follow without a long break."""
        found = []
        for start, end in joined(periods):
            follows = found and start - found[-1][1] <= LONGEST_BREAK
            if start < self.deadline or start <= self.now or follows:
                found.append((start, end))
        days = day_by_day(self.roles.last_rows[who], found)
        return tuple(islice((day for day in days if self.now < day[1]), SHIFT_DAYS))

    def by_rota(self, plan):
        """Yields each person with their shift, in the order in which their duty begins. Rows decide a tie."""
        roles, planned = self.roles, []
        for row in (row for row in plan.rows if not roles.has_left(row.who)):
            person = roles.last_rows[row.who]
            planned += [(start, end, row.who) for start, end in plan.periods(row, person)
                        if self.now < end and start < person.leaves]
        planned.sort(key=lambda period: period[0])
        for who in dict.fromkeys(who for _, _, who in planned):
            back_at = roles.back_at(who)
            attended = [(max(start, back_at), end) for start, end, other in planned if other == who and back_at < end]
            if shift := self.shift(who, attended):
                yield who, shift

    def by_desk(self, desk):
        """A group's hours are its members' shift. A person needs none, because the hours are their own."""
        if self.roles.is_absent(desk):
            return
        if desk not in MEMBERS:
            yield desk, ()
        elif shift := self.shift(desk, islice(usual_shifts(self.roles.last_rows[desk], self.now), SHIFT_DAYS)):
            yield desk, shift

    def on_duty(self, plan):
        return self.by_desk(plan.who) if plan.who else self.by_rota(plan)

    # ---- who has time

    def chance(self, who, shift):
        calendar = replace(self.roles.last_rows[who], duty=shift)
        time = working_time(calendar, max(self.now, self.roles.back_at(who)), self.deadline)
        return Chance(who, shift, time, time >= self.needed)

    def chance_on_duty(self, plan, who, shift):
        """A group on duty has as much time as its best member."""
        chances = [self.chance(person, shift) for person in people_of(who) if not self.roles.has_left(person)]
        periods = shift or (next(usual_shifts(self.roles.last_rows[who], self.now)),)
        return replace(max(chances, key=lambda chance: chance.time), who=who, plan=plan, periods=periods)

    def own_chances(self, who):
        """With each shift that the person has themselves, under any plan. That of the case's plan comes first."""
        plans = sorted(self.roles.company.plans, key=lambda plan: plan != self.plan)
        return [self.chance_on_duty(plan, who, shift) for plan in plans for party, shift in self.on_duty(plan)
                if who in (party, *people_of(party))]

    def own_enough(self, who, held):
        """The owner's chance on their own duty, if they need that and it is enough.

        held: the shift that they already have for this case."""
        if self.chance(who, held).is_enough:
            return None
        return next((chance for chance in self.own_chances(who) if chance.is_enough), None)

    def at_this_moment(self, who):
        """The person's chance on their own duty, if they are on duty now."""
        chances = (chance for chance in self.own_chances(who) if chance.shift)
        return next((chance for chance in chances if chance.shift[0][0] <= self.now), None)

    def best(self, who, held, may_replace, but=""):
        """Who takes the call of this owner on duty, if anybody does. It may be the owner."""
        usual = self.chance(who, held)
        if usual.is_enough:
            return None
        chances = self.own_chances(who)
        if may_replace and self.plan:
            chances += [self.chance_on_duty(self.plan, party, shift) for party, shift in self.on_duty(self.plan)
                        if party != but and who not in (party, *people_of(party))]
        better = [chance for chance in chances if chance.time > usual.time]
        most = max(better, key=lambda chance: chance.time, default=None)
        return next((chance for chance in better if chance.is_enough), most)
