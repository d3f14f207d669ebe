"""The work that a case holds, derived from the history's actions.

The trace says which actions were accepted, who has the case and its task, and the resolution deadline, which
tests/scenario/resolutions checks."""

from collections import Counter
from dataclasses import dataclass, field
from datetime import datetime

from .company import DAY


@dataclass
class Work:
    due: datetime
    assignee: str = ""  # empty: the case's owner
    substitutes: set = field(default_factory=set)  # who acted for the owner when the customer wrote
    informed: set = field(default_factory=set)  # the managers who have heard that it is overdue, in person or through a substitute
    mornings: Counter = field(default_factory=Counter)  # for each reader, the working days that have begun without that news


@dataclass
class Case:
    number: int
    customer: int
    territory: str
    owner: str = ""
    is_closed: bool = False
    work: dict = field(default_factory=dict)  # by kind: call, resolution, answer, task
    unmet_call: Work | None = None  # a no resumes it, if the case was closed without a contact
    is_written_to: bool = False  # since it was opened, so the customer's next message is a contact
    task_parties: set = field(default_factory=set)  # who has referred the task, or has had it
    askers: set = field(default_factory=set)  # who has asked for help
    helpers: set = field(default_factory=set)  # who has got a colleague's request for help

    def overdue(self, now):
        return {kind: work for kind, work in self.work.items() if work.due <= now}

    def finish(self, *kinds):
        for kind in kinds:
            self.work.pop(kind, None)

    def assign(self, owner, task_assignee):
        self.owner = owner or self.owner
        if "task" in self.work and task_assignee:
            self.work["task"].assignee = task_assignee
            self.task_parties.add(task_assignee)

    def reach(self):
        self.unmet_call, self.is_written_to = None, False
        self.finish("call", "answer")

    def apply(self, action):
        match action.verb:
            case "complaint" | "reject":
                resumed = self.unmet_call if action.verb == "reject" else None
                self.unmet_call = self.work.setdefault("call", resumed or Work(action.at + DAY))
                if self.is_closed:
                    self.unmet_call.mornings.clear()
                self.is_closed = False
            case "escalate":
                self.askers.add(action.who)
            case "contact":
                self.reach()
            case "close":
                self.is_closed, self.is_written_to = True, False
                self.finish("call")
            case "write":
                if self.is_written_to:
                    self.reach()
                self.work.setdefault("answer", Work(action.at + DAY))
            case "reply" | "dismiss":
                self.is_written_to |= action.verb == "reply" and "call" in self.work
                self.finish("answer")
            case "refer":
                self.work["task"] = Work(action.until, action.to)
                self.task_parties = {action.who, action.to}
            case "keep":
                self.finish("task")

    def resolve_by(self, due):
        if self.is_closed or "call" in self.work:
            self.finish("resolution")
        elif "resolution" not in self.work or self.work["resolution"].due != due:
            self.work["resolution"] = Work(due)
