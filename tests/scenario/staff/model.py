"""The company and its cases at one moment of a history, and who has which part in a case. All checks share it."""

from dataclasses import dataclass
from datetime import datetime

from .company import CATCH_ALL, DAY
from .roles import Roles

OPERATOR = "joe"  # who has summary access to every case


@dataclass(frozen=True)
class Fault:
    rule: str
    at: datetime
    detail: str


class Model:
    def __init__(self, history):
        self.roles, self.cases, self.faults = Roles(history.company), {}, []
        self.cases_of_text = {}
        self.reviews = {action.text: action for action in history.actions if action.verb == "review"}
        self.silences = [action for action in history.actions if action.verb == "silence"]

    @property
    def now(self):
        return self.roles.now

    def fault(self, rule, detail):
        """detail: a sentence, or the message that breaks the rule."""
        if isinstance(detail, dict):
            detail = "{to} gets {kind} on {channel}: {title}\n{body}".format(**detail)
        self.faults.append(Fault(rule, self.now, detail))

    def is_silenced(self, case):
        return any(silence.to == case.territory and silence.at <= self.now < silence.until for silence in self.silences)

    def assignee(self, case, work=None):
        """A part-timer's delegate keeps a customer's message that they have got, unless they are away."""
        if work and work.answerer and work.answerer == self.roles.part_timers_delegate(case.owner):
            return work.answerer
        return work.assignee if work and work.assignee and not self.roles.has_left(work.assignee) else case.owner

    def responsible(self, case, work=None):
        """A closed case stays with an owner who has left, so the routes name a successor."""
        who = self.assignee(case, work)
        return {who, case.territory, CATCH_ALL} if self.roles.has_left(who) else {who}

    def workers(self, case, work=None):
        """A substitute keeps a customer's message until the owner is back."""
        holders = self.responsible(case, work)
        if work and self.roles.is_absent(case.owner):
            holders |= work.substitutes - {None}
        return {other for who in holders for other in self.roles.acting_for(who)}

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
        if case.appointment:
            found |= self.roles.acting_for(case.appointment_with)
        for work in case.work.values():
            found |= self.workers(case, work)
            if text_kind == "task" and work.kind == "task":
                found |= self.managers(case, work)
        further_up = self.roles.manager(self.roles.manager(case.owner) or CATCH_ALL)
        return found | {OPERATOR, further_up} if text_kind == "task" else found
