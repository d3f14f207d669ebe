"""Invents histories with duty. Each begins in the week in which New York changes its clocks, in spring or in autumn."""

from dataclasses import replace
from datetime import UTC, datetime

from .actions import OWNER
from .company import (
    DAY,
    GROUP,
    HOUR,
    MANAGERS,
    MEMBERS,
    MINUTE,
    NIGHT_GROUP,
    NIGHT_WORKER,
    NIGHT_ZONE,
    REPS,
    UNIT,
    Person,
    night_row,
)
from .history import CUSTOMERS, Inventor
from .rota import HOURS, Plan, Row

FIRST_DUTY_SEED = 100_000  # The seeds below it keep the histories in which they have found faults.
STARTS = (datetime(2026, 3, 2, tzinfo=UTC), datetime(2026, 10, 26, tzinfo=UTC))
WEEKS = 5
NEW_YORKER = Person(zone=NIGHT_ZONE)


def history_of(seed):
    return (Inventor if seed < FIRST_DUTY_SEED else DutyInventor)(seed).history()


class DutyInventor(Inventor):
    def __init__(self, seed):
        super().__init__(seed)
        self.start = STARTS[seed % 2]

    def invent(self):
        company = self.with_duty(super().invent())
        times = [self.before_clock_change(), self.around_a_holiday(company), *(self.at_a_weekend() for _ in range(3))]
        for customer, at in enumerate(times, CUSTOMERS + 1):
            self.customer_out_of_hours(customer, at, company)
        self.undos(CUSTOMERS + 1, 0.25)
        if any(plan.rows for plan in company.plans):
            for _ in range(self.dice.randint(0, 2)):
                one, other = self.dice.sample(REPS, 2)
                self.add(self.at_a_weekend(), "swap", who=one, to=other)
        return company

    # ---- the company

    def with_duty(self, company):
        """The company, the unit, both or neither have a plan. Duty is rarely needed with a window in working time."""
        choice = self.dice.choice
        plans = tuple(self.plan(unit) for unit in choice(([""], [""], [""], ["", UNIT], ["", UNIT], [UNIT], [])))
        holiday = choice((None, self.start.date() + choice((1, 4, 7, 10)) * DAY))
        for who in (*REPS, *MANAGERS):
            person = company.people[who]
            company = company.changed(who, unit=choice(("", UNIT)), zone=choice((person.zone, NIGHT_ZONE, NIGHT_ZONE)),
                                      holiday=holiday or person.holiday)
        if any(plan.who == NIGHT_WORKER for plan in plans):
            company = replace(company, people=company.people | {NIGHT_WORKER: night_row()})
        return replace(company, plans=plans, window=choice((DAY, DAY, 8 * HOUR)), budget=choice((0, 0, 2)),
                       has_working_window=company.has_working_window and choice((False, True)))

    def plan(self, unit):
        if self.dice.random() < 0.35:
            return Plan(unit, who=self.dice.choice((NIGHT_WORKER, NIGHT_GROUP, NIGHT_GROUP)))
        mondays = (self.start.date() + 7 * week * DAY for week in range(WEEKS))
        return Plan(unit, rows=tuple(row for monday in mondays for row in self.rows_of_week(monday)),
                    hours=self.dice.choice((*HOURS, "Fr-Su 20:00-08:00")))

    def rows_of_week(self, monday):
        one, other = self.dice.sample((*REPS, *REPS, MANAGERS[1]), 2)
        friday, saturday, sunday = (monday + days * DAY for days in (4, 5, 6))
        return self.dice.choice((
            [Row(one, saturday, sunday)],
            [Row(one, monday, sunday)],
            [Row(one, monday, friday), Row(other, saturday, sunday)],
            [Row(one, monday, sunday), Row(other, saturday, saturday)],
            [Row(one, saturday, saturday), Row(other, sunday, sunday)],
            [Row(one, saturday, sunday), Row(other, saturday, sunday)],
            [Row(one, friday, sunday + DAY, (17 * HOUR, 9 * HOUR))],
            [Row(one, saturday, sunday, (22 * HOUR, 6 * HOUR)), Row(other, sunday, sunday)],
            [Row(one, saturday, sunday, (16 * HOUR, 0 * HOUR)), Row(other, sunday, sunday, (0 * HOUR, 8 * HOUR))],
        ))

    # ---- the actions

    def time_in_new_york(self, day, hours, span):
        """A time within `span` hours from that hour of the day."""
        return NEW_YORKER.instant(day, hours * HOUR) + self.dice.randrange(span * 60) * MINUTE

    def before_clock_change(self):
        return self.time_in_new_york(self.start.date() + 5 * DAY, 17, 8)

    def around_a_holiday(self, company):
        """From the noon before it. Without a holiday, any day serves."""
        holidays = sorted({person.holiday for person in company.people.values() if person.holiday})
        day = self.dice.choice(holidays or [self.some_time().date()])
        return self.time_in_new_york(max(self.start.date(), day - DAY), 12, 24)

    def at_a_weekend(self):
        """From Friday morning to Sunday night."""
        return self.time_in_new_york(self.start.date() + self.dice.choice((4, 11)) * DAY, 10, 62)

    def on_duty_around(self, company, at):
        """A guess, so that illnesses and assignments often concern somebody on duty."""
        plans = company.plans
        found = [row.who for plan in plans for row in plan.rows if row.first - DAY <= at.date() <= row.last + DAY]
        found += [who for plan in plans if plan.who for who in MEMBERS.get(plan.who, [plan.who])]
        return self.dice.choice(found or REPS)

    def customer_out_of_hours(self, customer, at, company):
        """Most actions follow within hours, while the shift lasts. The state is a guess."""
        choice, state = self.dice.choice, "open"
        territory = choice((*REPS, *REPS, GROUP))
        usual = {"open": ["contact"] * 3 + ["assign"] * 3 + ["attempt", "appointment", "threat", "note", "close"],
                 "contacted": ["close"] * 3 + ["assign", "write", "commit", "plan"],
                 "closed": ["reject", "reopen", "complaint", "threat", "write"]}
        self.add(at, "complaint", customer=customer, to=territory)
        if self.dice.random() < 0.2:  # somebody on duty is ill, perhaps for only a part of the shift
            self.illness(self.on_duty_around(company, at), at - HOUR, choice((4, 10, 30)) * HOUR)
        for _ in range(self.dice.randint(0, 6)):
            if self.dice.random() < 0.08:
                ill_at = at + choice((25 * MINUTE, 3 * HOUR))
                self.illness(self.on_duty_around(company, at), ill_at, choice((7 * HOUR, DAY, 3 * DAY)))
            at += self.dice.randint(2, 60 * choice((1, 4, 4, 20, 160))) * MINUTE
            verb, colleague = choice(usual[state]), self.on_duty_around(company, at)
            who = choice((OWNER, *MANAGERS)) if verb in ("assign", "reopen", "note") else OWNER
            if who == OWNER and verb in ("contact", "attempt") and colleague in MEMBERS[NIGHT_GROUP]:
                who = choice((OWNER, colleague))  # who so takes a case of the group
            to = {"close": "not-a-complaint" if state == "open" else "recovered",
                  "assign": choice((colleague, choice(REPS)))}.get(verb, territory)
            self.add(at, verb, customer=customer, who=who, to=to, until=at + choice((3, 26, 50)) * HOUR)
            state = {"contact": "contacted", "close": "closed"}.get(verb, state)
            state = "open" if verb in ("complaint", "threat", "reject", "reopen") else state
