"""Invents a history, writes it as a scenario, and proposes smaller ones."""

import random
from dataclasses import dataclass, fields, replace
from datetime import datetime

from .actions import CHANNEL_FAULTS, OWNER, STAFF_CHANGES, STATEMENTS, TEXT_PREFIXES, Action
from .company import (
    CATCH_ALL,
    DAY,
    DIRECTOR,
    GROUP,
    HOUR,
    MANAGERS,
    MINUTE,
    NEVER,
    REPS,
    ROOM,
    SPECIALIST,
    START,
    UNIT,
    ZONES,
    Company,
    Person,
    plain_people,
)

CUSTOMERS, ACTIVE_DAYS, DAYS = 10, 14, 24
PLAIN_CUSTOMERS, PROMISED_CUSTOMERS = 6, 8  # the next have appointments and commitments, and the last planned calls and requests for help
UNDO_LIMIT = 10 * MINUTE
LOOK_AT = 16 * HOUR  # each weekday, while both zones are at work, the trace shows the queues


@dataclass(frozen=True)
class History:
    company: Company
    actions: tuple
    start: datetime  # a Monday
    end: datetime

    def write(self, path):
        """Writes the scenario and its configurations, and returns the actions by line number."""
        company, config, numbers, by_line = self.company, path.stem, {}, {}
        company.write(path.parent / "config" / config)
        plain_rows = Company().people_csv().splitlines()
        lines = [f"# people.csv: {row}" for row in company.people_csv().splitlines() if row not in plain_rows]
        lines += [f"# {line}" for line in (f"window = {company.window_text()}", *company.more_options())]
        lines += [f"# {plan.file}: {row.csv().strip()}" for plan in company.plans for row in plan.rows]
        lines += ["# after 6 working hours, a step reassigns to the manager"] * company.has_reassigning_step
        lines += [f"# groups assign by {company.assign or 'claim'}",
                  f"config {config}", f"at {self.start:%a %F %R} UTC", "anything may happen"]
        repairs = (Action(a.until, "repair", to=a.to) for a in self.actions if a.verb in CHANNEL_FAULTS)
        undos = (Action(a.undone_at, "undo", a.customer, a.who) for a in self.actions)
        looks = (Action(self.start + day * DAY + LOOK_AT, "look") for day in range(DAYS) if day % 7 < 5)
        for action in sorted((a for a in (*self.actions, *repairs, *undos, *looks) if a.at < self.end), key=lambda a: a.at):
            if action.verb == "complaint":
                numbers.setdefault(action.customer, len(numbers) + 1)
            if action.verb in STAFF_CHANGES:
                company, config = action.company_after(company), config + "+"
                company.write(path.parent / "config" / config)
            if action.customer in numbers or "{case}" not in STATEMENTS[action.verb]:
                lines.append(f"at {action.at:%a %F %R}")
                if STATEMENTS[action.verb]:
                    by_line[len(lines) + 1] = action if "{who}" in STATEMENTS[action.verb] else replace(action, who="")
                lines += STATEMENTS[action.verb].format(case=numbers.get(action.customer), config=config, **vars(action)).splitlines()
        path.write_text("\n".join([*lines, f"at {self.end:%a %F %R}", ""]), encoding="utf-8")
        return by_line

    def shrunk(self, still_fails):
        """Removes customers, actions and the company's peculiarities for as long as the history still fails."""
        best = replace(self, actions=tuple(a for a in self.actions if a.at < self.end))

        def attempt(**changes):
            nonlocal best
            candidate = replace(best, **changes)
            if candidate != best and still_fails(candidate):
                best = candidate

        for customer in sorted({action.customer for action in best.actions}):
            attempt(actions=tuple(a for a in best.actions if a.customer != customer))
        for action in reversed(best.actions):
            attempt(actions=tuple(a for a in best.actions if a != action))
        for action in best.actions:
            attempt(actions=tuple(replace(a, undone_at=NEVER) if a == action else a for a in best.actions))
        for unit in ("", UNIT):
            attempt(company=replace(best.company, plans=tuple(p for p in best.company.plans if p.unit != unit)))
        for row in [row for plan in best.company.plans for row in plan.rows]:
            attempt(company=replace(best.company, plans=tuple(plan.without(row) for plan in best.company.plans)))
        attempt(company=Company())
        for who, plain in plain_people().items():
            attempt(company=best.company.changed(who, **vars(plain)))
            for column in fields(Person):
                attempt(company=best.company.changed(who, **{column.name: getattr(plain, column.name)}))
        for option in ("assign", "covers_days_off", "has_working_window", "has_reassigning_step", "window", "budget"):
            attempt(company=replace(best.company, **{option: getattr(Company(), option)}))
        return best if best.company == self.company else best.shrunk(still_fails)


class Inventor:
    def __init__(self, seed):
        self.dice, self.actions, self.start = random.Random(seed), [], START

    def history(self):
        company = self.invent()
        actions = tuple(sorted(self.actions, key=lambda action: action.at))
        return History(company, actions, self.start, self.start + DAYS * DAY)

    def invent(self):
        """Adds all actions, and returns the company."""
        company = self.company()
        for customer in range(1, PLAIN_CUSTOMERS + 1):
            self.customer(customer)
        self.staff_changes()
        self.channel_faults(company)
        self.add(self.some_time(), "restart")
        self.late_reassignment()
        self.silence()
        for customer in range(PLAIN_CUSTOMERS + 1, PROMISED_CUSTOMERS + 1):
            self.customer_with_promises(customer)
        self.illnesses()
        self.undos(PLAIN_CUSTOMERS + 1, 0.15)
        company = self.with_zones_and_holidays(company)
        company = replace(company, has_working_window=self.dice.random() < 0.2)
        for customer in range(PROMISED_CUSTOMERS + 1, CUSTOMERS + 1):
            self.customer_with_plans(customer, company)
        return replace(company, has_reassigning_step=self.dice.random() < 0.1)

    def company(self):
        choice = self.dice.choice
        company = Company(assign=choice(("", "round-robin", "least-loaded")), covers_days_off=choice((False, True)))
        channels = choice((("mail",), ("mail-{}",), ("mail-{}", "mail-{} mail", ROOM + " mail-{}", "mail " + ROOM, ROOM)))
        director = choice(("", DIRECTOR))
        for who in (*REPS, *MANAGERS):
            peers = REPS if who in REPS else (*MANAGERS, choice((*REPS, DIRECTOR)))
            days = ("Mo-Fr", "Mo-Fr", choice(("Mo-We", "Mo-Tu", "We-Fr")), "Mo-Fr" if who in REPS else "")
            company = company.changed(who, days=choice(days), channels=choice(channels).format(who), director=director,
                                      delegate=choice(["" if peer == who else peer for peer in peers]))
        return company

    def add(self, at, verb, **details):
        """No action is on the hour, where it would coincide with the start of a working day."""
        text = f"{TEXT_PREFIXES.get(verb, 'note')}{len(self.actions)}"
        self.actions.append(Action(at + MINUTE * (at.minute == 0), verb, text=text, **details))

    def some_time(self, days=ACTIVE_DAYS):
        return self.start + HOUR + self.dice.randrange(days * 24 * 60) * MINUTE

    def near_an_action(self):
        """Changes matter most while a message is queued."""
        at = self.dice.choice(self.actions).at
        return self.dice.choice((at - 2 * MINUTE, at + 7 * MINUTE, at + 23 * HOUR, at + 27 * HOUR, self.some_time()))

    def customer(self, customer):
        """The state and the owner are guesses that keep most actions valid. The oracle ignores an action that is refused."""
        choice, at, state = self.dice.choice, self.some_time(7), "open"
        owner = territory = choice((*REPS, GROUP))
        rare = ["refer", "keep", "escalate", "complaint", "review", "reply", "dismiss"]
        usual = {"open": ["contact"] * 4 + ["attempt", "attempt", "assign", "assign", "note", "write", "close"],
                 "contacted": ["assign", "assign", "assign", "write", "write", "note", "close"],
                 "closed": ["write", "reject", "note"]}
        self.add(at, "complaint", customer=customer, to=territory)
        for _ in range(self.dice.randint(1, 9)):
            at += self.dice.randint(2, 60 * choice((1, 8, 30, 72, 200))) * MINUTE
            verb = choice(usual[state] + self.dice.sample(rare, 3))
            if verb == "refer":  # only once, so that "keeps" is unambiguous
                rare.remove(verb)
            outcome = "not-a-complaint" if state == "open" else choice(("recovered", "recovered", "lost"))
            to = {"close": outcome, "complaint": territory, "review": territory}.get(verb, choice(REPS))
            who = choice((*MANAGERS, CATCH_ALL)) if owner == GROUP or verb in ("assign", "note") else owner
            self.add(at, verb, customer=customer, who=who, to=to, until=at + choice((5, 50)) * HOUR)
            owner = to if verb == "assign" else owner
            state = {"contact": "contacted", "close": "closed", "complaint": "open", "reject": "open"}.get(verb, state)

    def late_reassignment(self):
        """Moves a case between its resolution deadline and the next summary, which chance alone rarely does."""
        for contact in [action for action in self.actions if action.verb == "contact"][:2]:
            self.add(contact.at + 7 * DAY + 5 * HOUR, "assign", customer=contact.customer, who=DIRECTOR, to=self.dice.choice(REPS))

    def silence(self):
        if self.dice.random() < 0.3:
            at = self.near_an_action()
            self.add(at, "silence", to=self.dice.choice(REPS), until=at + self.dice.choice((1, 4)) * DAY)

    def staff_changes(self):
        dice = self.dice
        for who in dice.sample((*REPS, *MANAGERS), dice.randint(0, 3)):
            at = self.near_an_action()
            self.add(at, "away", who=who, until=at.replace(hour=0, minute=0) + dice.choice((1, 3, 10)) * DAY)
        for who in dice.sample(REPS, dice.randint(0, 2)):
            self.add(self.near_an_action(), "move", who=who, to=MANAGERS[1 - REPS.index(who) % 2])
        if dice.random() < 0.5:
            who, at = dice.choice((*REPS, *MANAGERS)), self.near_an_action()
            self.actions = [a for a in self.actions if not (a.verb == "away" and a.who == who and a.at >= at)]
            self.add(at, dice.choice(("resign", "remove")), who=who)

    def channel_faults(self, company):
        channels = sorted({channel for person in company.people.values() for channel in person.channels.split()})
        for channel in self.dice.sample(channels, min(len(channels), self.dice.randint(0, 2))):
            at, verb = self.near_an_action(), self.dice.choice(CHANNEL_FAULTS if channel.startswith("mail-") else CHANNEL_FAULTS[:2])
            spans = {"outage": (20 * MINUTE, 90 * MINUTE), "rejection": (HOUR, DAY, 5 * DAY), "gone": (DAYS * DAY,)}
            self.add(at, verb, to=channel, until=at + self.dice.choice(spans[verb]))

    def customer_with_promises(self, customer):
        """As in customer(), the state is a guess. A promise may be due before or after the resolution deadline, or beyond at_most."""
        choice, at, state = self.dice.choice, self.some_time(7), "open"
        territory, endings = choice((*REPS, *REPS, GROUP)), []
        usual = {"open": ["appointment"] * 4 + ["contact"] * 4 + ["attempt", "assign", "commit", "close"],
                 "contacted": ["commit", "commit", "refer", "appointment", "appointment", "assign", "contact", "close", "close", "reopen"],
                 "closed": ["reject", "reject", "reopen", "complaint"]}
        self.add(at, "complaint", customer=customer, to=territory)
        for _ in range(self.dice.randint(2, 7)):
            at += self.dice.randint(2, 60 * choice((1, 8, 30, 72))) * MINUTE
            verb = choice(usual[state] + endings * 2)
            outcome = "not-a-complaint" if state == "open" else choice(("recovered", "recovered", "lost"))
            to = {"close": outcome, "complaint": territory}.get(verb, choice(REPS))
            who = choice((OWNER, *MANAGERS)) if verb in ("assign", "reopen") else OWNER
            ahead = choice((5 * HOUR, 50 * HOUR, 4 * DAY, 9 * DAY) if verb == "appointment" else (50 * HOUR, 9 * DAY, 12 * DAY, 40 * DAY))
            self.add(at, verb, customer=customer, who=who, to=to, until=at + ahead)
            state = {"contact": "contacted", "close": "closed", "complaint": "open", "reject": "open", "reopen": "open"}.get(verb, state)
            endings = {"appointment": ["cancel"], "commit": ["keep", "keep", "decline"], "refer": ["keep", "keep", "decline"],
                       "assign": endings, "contact": endings}.get(verb, [])

    def customer_with_plans(self, customer, company):
        """Work that is open while its holder falls ill or the case moves. The state and the owner are guesses."""
        choice, at, state = self.dice.choice, self.some_time(7), "open"
        owner = territory = choice(REPS)
        usual = {"open": ["contact"] * 4 + ["plan", "plan", "appointment", "attempt", "escalate", "threat", "threat", "assign", "bulk"],
                 "contacted": ["plan"] * 3 + ["appointment", "escalate", "escalate", "note", "refer", "decline", "write", "assign", "bulk"]}
        self.add(at, "complaint", customer=customer, to=territory)
        for _ in range(self.dice.randint(3, 7)):
            at += self.dice.randint(2, 60 * choice((1, 8, 30))) * MINUTE
            verb, until = choice(usual[state]), at + choice((3, 26, 50)) * HOUR
            to = territory if verb == "threat" else choice(REPS)
            self.add(at, verb, customer=customer, who=choice(MANAGERS) if verb in ("assign", "bulk", "note") else OWNER, to=to, until=until)
            if verb in ("plan", "appointment") and self.dice.random() < 0.4:
                self.add(until + 5 * MINUTE, "attempt", customer=customer, who=OWNER)
            if self.dice.random() < 0.2:
                self.illness(company.people[owner].manager if verb == "escalate" else owner, at + 25 * MINUTE, choice((1, 1, 3)) * DAY)
            owner = {"assign": to, "bulk": to, "threat": SPECIALIST}.get(verb, owner)
            state = "contacted" if verb == "contact" else state

    def illness(self, who, at, duration):
        if not any(action.who == who and action.verb in ("resign", "remove") for action in self.actions):
            self.add(at, "away", who=who, until=at + duration)

    def illnesses(self):
        """The likely owner is ill for a day: before an appointment, or on its day. Some come back early."""
        dice = self.dice
        leavers = {action.who for action in self.actions if action.verb in ("resign", "remove")}
        for appointment in [action for action in self.actions if action.verb == "appointment"]:
            owners = [a.to for a in self.actions
                      if a.customer == appointment.customer and a.verb in ("complaint", "assign") and a.at < appointment.at]
            at = dice.choice((appointment.at + 20 * MINUTE, appointment.until - 30 * HOUR, appointment.until - 2 * HOUR))
            if dice.random() < 0.5 and owners[-1] not in (GROUP, *leavers) and at > self.start:
                self.add(at, "away", who=owners[-1], until=at + DAY - MINUTE * dice.choice((0, 20)))
                if dice.random() < 0.2:
                    self.add(at + 3 * HOUR, "back", who=owners[-1])

    def undos(self, first_customer, chance):
        """Only an action with no other of its case nearby is undone, so that the undo restores the state before it."""
        for i, action in enumerate(self.actions):
            can_be_undone = action.customer >= first_customer and action.verb not in ("complaint", "threat", "reject")
            if can_be_undone and self.dice.random() < chance:
                nearby = [a for a in self.actions if a.customer == action.customer and abs(a.at - action.at) <= UNDO_LIMIT]
                undone_at = action.at + self.dice.randint(1, 9) * MINUTE
                if nearby == [action] and undone_at.minute != 0:
                    self.actions[i] = replace(action, undone_at=undone_at)

    def with_zones_and_holidays(self, company):
        """Half of the companies have people in two zones. A zone may have a holiday."""
        dice = self.dice
        zones = list(ZONES)[:dice.choice((1, 2))]
        holidays = {zone: dice.choice((None, self.some_time().date())) for zone in zones}
        for who in (*REPS, *MANAGERS):
            zone = dice.choice(zones)
            company = company.changed(who, zone=zone, holiday=holidays[zone])
        return company
