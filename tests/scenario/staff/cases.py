"""The work that a case holds and its deadlines, derived from the history's actions by the rules of the manual.

The trace only says which actions were accepted, and which commitment an action ends."""

from collections import Counter
from copy import copy
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta

from .company import DAY, HOUR, START, people_of
from .hours import after_working_days, after_working_time

# The policy that `init` writes. LEAST_NOTICE is working time.
WORKING_WINDOW, LEAST_NOTICE, PAUSE_WORKING_DAYS = 8 * HOUR, 4 * HOUR, 1
RESOLUTION_WORKING_DAYS, RESOLUTION_AT_MOST = 5, 30 * DAY
EARLY_CALL = HOUR  # a contact this long before an appointment or a planned call counts as that call
RESTORED_BY_UNDO = ("owner", "state", "call_by", "appointment", "appointment_with", "last_appointment", "appointments", "attempts",
                    "longest_wait", "is_appointment_cancelled", "resolution", "work", "unmet_call", "is_written_to", "given_away_by",
                    "plan", "is_appointment_replaced", "requests", "last_owners", "shift",
                    "is_answered_by_appointment")


@dataclass
class Work:
    kind: str  # a row of open_work.TABLE
    due: datetime  # when it becomes overdue; for a call, an appointment makes that differ from the deadline
    assignee: str = ""  # empty: the case's owner
    referred_to: str = ""
    text: str = ""  # of a task or a request for help
    asker: str = ""  # who has asked for help
    sent_to: set = field(default_factory=set)  # who has got that request, and so may answer it
    answerer: str = ""  # who was last asked to answer the customer
    substitutes: set = field(default_factory=set)  # who acted for the owner when the customer wrote
    informed: set = field(default_factory=set)  # the managers who have heard that it is overdue, in person or through a substitute
    informed_assignees: set = field(default_factory=set)  # one of them may be the manager of a later assignee
    mornings: Counter = field(default_factory=Counter)  # for each reader, the working days that have begun without that news


@dataclass(frozen=True)
class Resolution:
    contacted_at: datetime
    earliest: datetime  # the policy's deadline, or a later one that a kept commitment has fixed
    deadline: datetime


@dataclass
class Case:
    number: int
    customer: int
    territory: str
    window: timedelta | None  # None: WORKING_WINDOW
    owner: str = ""
    shift: tuple = ()  # the owner's hours of duty for this case
    state: str = "closed"
    call_by: datetime = START  # the response deadline
    appointment: datetime | None = None  # until it is cancelled or has a result
    appointment_with: str = ""  # whom the customer expects
    last_appointment: datetime | None = None  # whatever became of it
    appointments: int = 0  # since the case was last opened, without a contact
    longest_wait: datetime = START  # that these appointments have given; a cancellation gives no longer one
    attempts: int = 0  # since the case was last opened; a message to the customer is one
    is_appointment_cancelled: bool = False  # the last one
    is_appointment_replaced: bool = False  # its time has passed, and a call has been planned since
    is_answered_by_appointment: bool = False  # the customer's message has had no other answer
    resolution: Resolution | None = None
    missed_resolutions: set = field(default_factory=set)  # the deadlines that have passed
    work: dict = field(default_factory=dict)  # what has a deadline, by kind; a task by the sequence of its event
    plan: Work | None = None  # the planned call
    requests: dict = field(default_factory=dict)  # for help, by the sequence of their events
    stepped_at: datetime | None = None  # when a step last reassigned it
    is_severe: bool = False
    has_declined_task: bool = False  # so a closed case's outcome may be questioned
    last_owners: tuple = ()  # the present one and the one before
    forwarded_to: set = field(default_factory=set)  # who has got a request that its recipient could not get
    unmet_call: Work | None = None  # a no or `reopen` resumes it, if the case was closed without a contact
    is_written_to: bool = False  # since it was opened, so the customer's next message is a contact
    given_away_by: frozenset = frozenset()  # owners who have reassigned it themselves
    task_parties: set = field(default_factory=set)  # who has referred a task, or has had one
    askers: set = field(default_factory=set)  # who has asked for help
    helpers: set = field(default_factory=set)  # who has got a colleague's request for help
    escalated_at: dict = field(default_factory=dict)  # when each reader last got a single escalation of the call
    previous: "Case | None" = None  # before the last action

    def items(self):
        """All open work."""
        appointment = self.appointment and not self.is_appointment_replaced and Work("appointment", self.appointment, self.appointment_with)
        calls = {call.kind: call for call in (self.plan, appointment) if call}
        return self.work | self.requests | calls

    def work_of(self, kind):
        return [work for work in self.work.values() if work.kind == kind]

    def overdue(self, now):
        return [work for work in self.work.values() if work.due <= now]

    def can_wait_until(self, at):
        """An appointment from before the case reopened does not count, because the new deadline needs a call."""
        return self.appointments > 0 and self.appointment is not None and at <= self.appointment

    def has_doubtful_appointment(self):
        """The manager hears of a third appointment, and of one that holds a reopened case beyond its resolution deadline."""
        is_too_late = self.resolution and self.appointment and self.resolution.deadline < self.appointment
        return self.state == "open" and (self.appointments > 2 or is_too_late)

    def tasks(self):
        return {sequence: work for sequence, work in self.work.items() if work.kind == "task"}

    def hand_over(self, owner, is_return=False):
        """The owner's commitments and appointment move too. If the case returns from a substitute, tasks referred to them stay."""
        if self.plan and self.plan.assignee == self.owner != owner:
            self.plan = None
        if self.appointment_with == self.owner:
            self.appointment_with = owner
        for sequence, task in self.tasks().items():
            if task.assignee == self.owner and not (is_return and task.referred_to == self.owner):
                self.work[sequence] = replace(task, assignee=owner)
                self.task_parties.add(owner)
        self.change_owner(owner)

    def shift_of(self, who):
        """The members of a group share its shift."""
        return self.shift if who == self.owner or who in people_of(self.owner) else ()

    def change_owner(self, owner):
        if owner != self.owner:
            self.shift = self.shift_of(owner)
            self.owner, self.last_owners = owner, (owner, self.owner)

    def pass_time(self, now):
        if self.resolution and self.resolution.deadline <= now:
            self.missed_resolutions.add(self.resolution.deadline)

    # ---- actions

    def apply(self, action, event, calendar):
        """calendar: that of the owner, whose working time counts."""
        self.pass_time(action.at)
        if action.verb == "undo":
            self.undo(event["owner"] or self.owner)
        else:
            self.previous = replace(self, work=copy(self.work), requests=copy(self.requests), previous=None)
            self.record(action, event, calendar)
        if self.state == "contacted":
            self.move_resolution_deadline(action.at, calendar)
        else:
            self.finish("resolution")

    def record(self, action, event, calendar):
        match action.verb:
            case "complaint" | "threat" | "reject" | "reopen":
                self.is_severe |= action.verb == "threat"
                self.open(action, calendar)
            case "assign" | "bulk" if action.who == self.owner:
                self.given_away_by |= {action.who}
            case "escalate":
                self.askers.add(action.who)
                self.requests = {key: request for key, request in self.requests.items() if request.assignee != action.to}
                self.requests[event["sequence"]] = Work("help", action.at, action.to, text=action.text, asker=action.who)
            case "plan":
                self.is_appointment_replaced = self.last_appointment is not None and self.last_appointment <= action.at
                self.plan = Work("plan", action.until, action.who)
            case "attempt":
                self.attempts += 1
                self.end_past_calls(action.at)
            case "contact":
                self.reach(action.at, calendar)
            case "close":
                self.await_answer_again(action.at, calendar)
                self.state, self.is_written_to, self.appointment, self.resolution = "closed", False, None, None
                self.plan, self.requests = None, {}
                self.finish("call")
            case "write":
                if self.is_written_to:
                    self.reach(action.at, calendar)
                self.work.setdefault("answer", Work("answer", self.window_end(action.at, calendar)))
            case "reply" | "dismiss":
                if action.verb == "reply" and self.state == "open":
                    self.attempts, self.is_written_to = self.attempts + 1, True
                    self.end_past_calls(action.at)
                self.is_answered_by_appointment = False
                self.finish("answer")
            case "appointment":
                self.appointment = self.last_appointment = action.until
                self.appointment_with, self.is_appointment_cancelled = action.who, False
                self.plan, self.is_appointment_replaced = None, False
                self.is_answered_by_appointment |= self.work.pop("answer", None) is not None
                if self.state == "open":
                    self.wait_for_appointment(calendar)
            case "cancel":
                self.await_answer_again(action.at, calendar)
                self.appointment, self.is_appointment_cancelled = None, True
                if self.state == "open":
                    self.postpone_call(min(self.longest_wait, after_working_days(calendar, action.at, PAUSE_WORKING_DAYS)))
            case "commit":
                self.work[event["sequence"]] = Work("task", action.until, action.who, text=action.text)
                self.task_parties.add(action.who)
            case "refer":
                self.work[event["sequence"]] = Work("task", action.until, action.to, referred_to=action.to, text=action.text)
                self.task_parties |= {action.who, action.to}
            case "keep":
                self.keep(self.work.pop(event["refers_to"]))
            case "decline":
                self.has_declined_task = True
                self.finish(event["refers_to"])

    def await_answer_again(self, now, calendar):
        """An appointment is called off, so a message that only it has answered gets a new deadline."""
        if self.is_answered_by_appointment and self.appointment and now < self.appointment:
            self.work.setdefault("answer", Work("answer", self.window_end(now, calendar)))
        self.is_answered_by_appointment = False

    def window_end(self, start, calendar):
        return start + self.window if self.window else after_working_time(calendar, start, WORKING_WINDOW)

    def finish(self, *keys):
        for key in keys:
            self.work.pop(key, None)

    def open(self, action, calendar):
        """Only a new complaint, or a reopening after a contact, gets a new response deadline."""
        if self.state == "open":
            return
        if action.verb in ("complaint", "threat") or not self.unmet_call:
            self.call_by = self.window_end(action.at, calendar)
            self.unmet_call = Work("call", self.call_by)
        if action.verb != "reopen":
            self.resolution = None
        self.unmet_call.mornings.clear()
        self.longest_wait = START
        self.state, self.work["call"], self.appointments, self.attempts = "open", self.unmet_call, 0, 0
        self.plan = None
        self.end_past_calls(action.at)

    def wait_for_appointment(self, calendar):
        until = after_working_days(calendar, self.appointment, PAUSE_WORKING_DAYS)
        self.appointments, self.longest_wait = self.appointments + 1, max(self.longest_wait, until)
        self.postpone_call(until)

    def postpone_call(self, until):
        due = max(until, self.call_by)
        if due != self.work["call"].due:
            self.work["call"] = Work("call", due)

    def end_past_calls(self, now):
        if self.appointment and self.appointment <= now:
            self.appointment = None
        if self.plan and self.plan.due <= now:
            self.plan = None

    def reach(self, now, calendar):
        if self.state == "open":
            self.state, self.unmet_call = "contacted", None
            self.plan = None
            deadline = after_working_days(calendar, now, RESOLUTION_WORKING_DAYS)
            self.resolution = self.resolution or Resolution(now, deadline, deadline)
        self.is_written_to = self.is_answered_by_appointment = False
        self.end_past_calls(now + EARLY_CALL)
        self.finish("call", "answer")

    def undo(self, owner):
        """An absence may have begun since the action, so the case need not return to its previous owner."""
        was_transfer = self.owner != self.previous.owner
        for name in RESTORED_BY_UNDO:
            setattr(self, name, getattr(self.previous, name))
        self.hand_over(owner)
        if not was_transfer:  # as after a reopening, the appointment stays with whoever made it
            self.appointment_with = self.previous.appointment_with

    # ---- the resolution deadline

    def keep(self, task):
        """A commitment that is kept leaves the deadline where it is."""
        if resolution := self.resolution:
            self.resolution = replace(resolution, earliest=max(resolution.earliest, min(task.due, resolution.deadline)))

    def move_resolution_deadline(self, now, calendar):
        """Commitments and an appointment extend it. When it shrinks, the owner still has least_notice."""
        resolution = self.resolution
        promised = [task.due for task in self.tasks().values()]
        if self.appointment:
            promised.append(after_working_time(calendar, self.appointment, LEAST_NOTICE))
        extended = min(max(promised, default=START), resolution.contacted_at + RESOLUTION_AT_MOST)
        with_notice = min(resolution.deadline, after_working_time(calendar, now, LEAST_NOTICE))
        deadline = max(resolution.earliest, extended, with_notice)
        self.resolution = replace(resolution, deadline=deadline)
        if "resolution" not in self.work or self.work["resolution"].due != deadline:
            self.work["resolution"] = Work("resolution", deadline)
