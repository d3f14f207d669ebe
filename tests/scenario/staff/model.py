"""The company and its cases at one moment of a history, and who has which part in a case. All checks share it."""

from collections import Counter
from dataclasses import dataclass, replace
from datetime import UTC, datetime

from .budget import Budget
from .company import CATCH_ALL, DAY
from .open_work import awaits_return
from .roles import FORWARDING, Roles

OPERATOR = "joe"  # who has summary access to every case


@dataclass(frozen=True)
class Fault:
    rule: str
    at: datetime
    detail: str


class Model:
    def __init__(self, history):
        self.roles, self.cases, self.faults = Roles(history.company), {}, []
        self.budget, self.first_plans = Budget(self.roles), history.company.plans
        self.cases_of_text = {}
        self.counts = Counter()  # how often each situation of coverage.py has occurred
        self.successors = None  # a function: to whom the routes may give a case whose owner has left
        self.reviews = {action.text: action for action in history.actions if action.verb == "review"}
        self.silences = [action for action in history.actions if action.verb == "silence"]

    @property
    def now(self):
        return self.roles.now

    def fault(self, rule, detail, at=None):
        """detail: a sentence, or the message that breaks the rule."""
        if isinstance(detail, dict):
            detail = "{to} gets {kind} on {channel}: {title}\n{body}".format(**detail)
        self.faults.append(Fault(rule, (at or self.now).astimezone(UTC), detail))

    def calendar(self, case, who):
        """The row of this person or group, with the shift that they have for this case."""
        row, shift = self.roles.last_rows[who], case.shift_of(who)
        return replace(row, duty=shift) if shift else row

    def is_silenced(self, case):
        return any(silence.to == case.territory and silence.at <= self.now < silence.until for silence in self.silences)

    def assignee(self, case, work=None):
        who = work and (work.answerer or work.assignee)
        return who if who and not self.roles.has_left(who) else case.owner

    def responsible(self, case, work=None):
        """A closed case stays with an owner who has left, so the routes name a successor."""
        who = self.assignee(case, work)
        return {who, case.territory, CATCH_ALL} if self.roles.has_left(who) else {who}

    def workers(self, case, work=None):
        """A substitute keeps a customer's message until the owner is back."""
        holders = self.responsible(case, work)
        if work and self.roles.is_absent(case.owner):
            holders |= work.substitutes - {None}
        holders |= {self.roles.substitute(who) for who in holders if self.is_needed_before_return(case, work, who)} - {None}
        return {other for who in holders for other in self.roles.acting_for(who)}

    def is_needed_before_return(self, case, work, who):
        """An absence has ended, but this item, or any if there is none, is due before the person is at work again."""
        items = [work] if work else case.items().values()
        return any(awaits_return(self.roles, case, who, item) for item in items)

    def managers(self, case, work=None, since=0 * DAY):
        """A customer's message becomes the substitute's own work, but the owner's manager may hear of it too."""
        holders = self.responsible(case, work)
        if work and work.kind == "answer":
            holders.add(case.owner)
            if self.roles.is_absent(case.owner):
                holders |= (self.workers(case) | work.substitutes) - {None}
        return {other for who in holders for other in self.roles.managers_of(who, since)}

    def readers(self, case, text_kind):
        """The access table of docs/start/web.md. Open commitments need only partial access, and the other texts full access."""
        found = self.workers(case) | self.managers(case) | case.helpers | {CATCH_ALL, self.roles.last_rows[case.owner].director}
        for work in case.items().values():
            found |= self.workers(case, work)
            if self.roles.is_rejected(who := self.assignee(case, work)):  # the work stays with whoever was sent it in their place
                found |= self.roles.acting_for(who, since=FORWARDING)
            if text_kind == "task" and work.kind == "task":
                found |= self.managers(case, work)
        further_up = self.roles.manager(self.roles.manager(case.owner) or CATCH_ALL)
        return found | {OPERATOR, further_up} if text_kind == "task" else found
