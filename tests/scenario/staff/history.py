"""Invents a history, writes it as a scenario, and proposes smaller ones."""

import random
from dataclasses import dataclass, fields, replace
from datetime import datetime

from .company import CATCH_ALL, DAY, DIRECTOR, GROUP, HOUR, MANAGERS, MINUTE, NEVER, REPS, ROOM, START, Company, Person, plain_people

CUSTOMERS, ACTIVE_DAYS, DAYS = 6, 14, 24
RESPONSE = "answer r-{text} customer=c{customer} email=address{customer}@example.org territory={to} comment={text}"
RELOAD = "reload {config} as it is meant"
STATEMENTS = {
    "complaint": RESPONSE + " nps=2",
    "review": RESPONSE,
    "attempt": "{who} attempts {case} by phone: voicemail",
    "contact": "{who} contacts {case} by phone: spoke",
    "assign": "{who} assigns {case} to {to}",
    "note": "{who} notes {case} note={text}",
    "escalate": "{who} escalates {case} note={text}",
    "refer": '{who} refers {case} to {to} note={text} due="{until:%F %R}"',
    "keep": "{who} keeps {case}",
    "close": "{who} closes {case} as {to} note={text}",
    "write": "customer writes {case} note={text}",
    "reject": "customer rejects {case} note={text}",
    "reply": "{who} writes {case} note={text}",
    "dismiss": "{who} dismisses {case}",
    "silence": DIRECTOR + ' silences territory={to} until="{until:%F %R}" reason=Recall',
    "away": "{who} is away until {until:%F %R}",
    "outage": "deliveries to {to} fail temporarily",
    "rejection": "deliveries to {to} fail permanently",
    "gone": "deliveries to {to} are gone",
    "repair": "deliveries to {to} are accepted again",
    "move": RELOAD + "\n# {who} now reports to {to}",
    "resign": RELOAD + "\n# {who} leaves at midnight",
    "remove": RELOAD + "\n# {who} is removed",
    "restart": "restart",
}
CHANNEL_FAULTS, STAFF_CHANGES = ("outage", "rejection", "gone"), ("move", "resign", "remove")
# Each text is unique, and its prefix says what it is. The default is "note".
TEXT_PREFIXES = {"complaint": "comment", "review": "review", "write": "message", "reject": "no", "refer": "task", "escalate": "request"}


@dataclass(frozen=True)
class Action:
    at: datetime
    verb: str
    customer: int = 0
    who: str = ""
    to: str = ""  # a person, territory, channel or outcome
    until: datetime = NEVER
    text: str = ""

    def company_after(self, company):
        if self.verb == "move":
            return company.changed(self.who, manager=self.to)
        if self.verb == "resign":
            return company.changed(self.who, leaves=self.at.replace(hour=0, minute=0) + DAY)
        return company.without(self.who) if self.verb == "remove" else company


@dataclass(frozen=True)
class History:
    company: Company
    actions: tuple
    end: datetime = START + DAYS * DAY

    def write(self, path):
        """Writes the scenario and its configurations, and returns the actions by line number."""
        company, config, numbers, by_line = self.company, path.stem, {}, {}
        company.write(path.parent / "config" / config)
        plain_rows = Company().people_csv().splitlines()
        lines = [f"# people.csv: {row}" for row in company.people_csv().splitlines() if row not in plain_rows]
        lines += [f"# cover_days_off = {company.covers_days_off}; {GROUP} assigns by {company.assign or 'claim'}",
                  f"config {config}", f"at {START:%a %F %R} UTC", "anything may happen"]
        repairs = (Action(a.until, "repair", to=a.to) for a in self.actions if a.verb in CHANNEL_FAULTS)
        for action in sorted((a for a in (*self.actions, *repairs) if a.at < self.end), key=lambda a: a.at):
            if action.verb == "complaint":
                numbers.setdefault(action.customer, len(numbers) + 1)
            if action.verb in STAFF_CHANGES:
                company, config = action.company_after(company), config + "+"
                company.write(path.parent / "config" / config)
            if action.customer in numbers or "{case}" not in STATEMENTS[action.verb]:
                lines.append(f"at {action.at:%a %F %R}")
                by_line[len(lines) + 1] = action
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

        for customer in range(CUSTOMERS + 1):
            attempt(actions=tuple(a for a in best.actions if a.customer != customer))
        for action in reversed(best.actions):
            attempt(actions=tuple(a for a in best.actions if a != action))
        attempt(company=Company())
        for who, plain in plain_people().items():
            attempt(company=best.company.changed(who, **vars(plain)))
            for column in fields(Person):
                attempt(company=best.company.changed(who, **{column.name: getattr(plain, column.name)}))
        attempt(company=replace(best.company, assign=""))
        attempt(company=replace(best.company, covers_days_off=False))
        return best if best.company == self.company else best.shrunk(still_fails)


class Inventor:
    def __init__(self, seed):
        self.dice, self.actions = random.Random(seed), []

    def history(self):
        company = self.company()
        for customer in range(1, CUSTOMERS + 1):
            self.customer(customer)
        self.staff_changes()
        self.channel_faults(company)
        self.add(self.some_time(), "restart")
        self.late_reassignment()
        self.silence()
        return History(company, tuple(sorted(self.actions, key=lambda action: action.at)))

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
        return START + HOUR + self.dice.randrange(days * 24 * 60) * MINUTE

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
