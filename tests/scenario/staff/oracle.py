"""Follows a history and the daemon's trace of it side by side, and passes each step to the model and the checks."""

from collections import deque
from dataclasses import replace
from datetime import datetime

from .actions import EVENTS, OWNER
from .cases import Case, Work
from .company import DAY, MINUTE, NEVER, OPENS, Person
from .coverage import count_duty
from .deadlines import DeadlineCheck
from .duty_messages import DutyMessageCheck
from .escalations import check_managers_have_heard, note_escalation, note_managers_who_had_the_work
from .gained_work import GainedWorkCheck
from .lost_work import LostWorkCheck
from .model import Model
from .named_deadlines import check_named_deadlines
from .open_work import actors, assignees, next_manager
from .owners import OwnerCheck
from .progress import check_progress
from .queues import check_queues
from .recipients import check_recipient
from .requests import check_request
from .rights import check_rights
from .summaries import check_summary

OPENING_EVENTS = ("flagged", "reject", "reopen")  # if these change the owner, commitments and appointments stay where they are


def checkpoints(history):
    """The times at which something may be due without an action, each with the zone in which work has just begun, if any."""
    found = [(action.until, "") for action in history.actions if action.verb == "away"]
    for zone in {"UTC", *(person.zone for person in history.company.people.values())}:
        resident = Person(zone=zone)
        for day in (history.start.date() + i * DAY for i in range((history.end - history.start).days + 1)):
            found += [(resident.instant(day), ""), (resident.instant(day, OPENS + MINUTE / 2), zone)]
    return deque([*sorted(found), (NEVER, "")])


class Oracle:
    def __init__(self, history, actions):
        """actions: by their line in the scenario."""
        self.end, self.actions, self.waiting = history.end, dict(actions), deque(actions.items())
        self.checkpoints, self.line = checkpoints(history), 0
        self.model = Model(history)
        self.owners, self.deadlines, self.lost_work = OwnerCheck(self.model), DeadlineCheck(self.model), LostWorkCheck(self.model)
        self.gained_work, self.duty_messages = GainedWorkCheck(self.model), DutyMessageCheck(self.model)
        self.model.successors = lambda case: {tenure.owner for tenure in self.owners.after_departure(case)}
        self.accepted = {}  # by case number: the action whose state has not been compared yet

    def check(self, trace):
        """Events are printed case by case when the next message is sent, so they may be out of order."""
        for record in sorted(trace, key=lambda record: record["at"]):
            self.advance(datetime.fromisoformat(record["at"]), record["line"])
            if "event" in record:
                self.event(record)
            elif "state" in record:
                self.owners.state(record)
                self.deadlines.state(record, self.accepted.pop(record["case"], None))
            elif "links" in record:
                check_queues(self.model, record)
                check_rights(self.model, record)
            else:
                self.message(record)
        self.advance(self.end, float("inf"))
        return self.model.faults

    # ---- time

    def advance(self, at, line):
        while self.waiting and self.waiting[0][0] <= line:
            _, action = self.waiting.popleft()
            self.pass_time(action.at)
            self.settle()
            self.model.roles.apply(action)
        self.pass_time(at)

    def pass_time(self, until):
        while self.checkpoints[0][0] < until:
            at, zone = self.checkpoints.popleft()
            self.move_clock(at)
            if zone:
                check_managers_have_heard(self.model, zone)
        self.move_clock(until)

    def move_clock(self, to):
        if self.model.now < to:
            self.settle()
            self.gained_work.time_passes(to)
            self.model.roles.move_clock(to)

    def settle(self):
        for case, tenure in self.owners.settle():
            count_duty(self.model, case, tenure)
            self.lost_work.passed_over(case, tenure.usual)
            self.duty_messages.taken(case, tenure.usual)
        self.duty_messages.settle()
        self.lost_work.settle()
        self.gained_work.settle()
        note_managers_who_had_the_work(self.model)

    # ---- the trace

    def event(self, record):
        """An action's line may also have events that follow from it, or that were due."""
        model, number, action = self.model, record["case"], self.actions.get(record["line"])
        if number not in model.cases:
            company = model.roles.company
            window = None if company.has_working_window else company.window
            model.cases[number] = Case(number, action.customer, action.to, window)
        case = model.cases[number]
        self.duty_messages.event(case)
        if action and action.customer == case.customer and record["event"] == EVENTS.get(action.verb, action.verb):
            del self.actions[record["line"]]
            self.action(case, replace(action, who=case.owner) if action.who == OWNER else action, record)
        cause = self.accepted.get(case.number)
        if record["by"] == "policy" and not (cause and cause.verb in ("complaint", "threat")):  # which may reroute it
            self.owners.step(case)
            case.stepped_at = model.now
        if record["event"] in OPENING_EVENTS and case.previous.state != "open":
            case.change_owner(record["owner"] or case.owner)
        elif record["owner"]:
            case.hand_over(record["owner"], self.owners.is_return(case, record["owner"]))
            if case.state == "contacted":
                case.move_resolution_deadline(model.now, model.calendar(case, case.owner))
        if action and action.verb == "write" and "answer" in case.work:
            case.work["answer"].substitutes |= model.workers(case)

    def action(self, case, action, record):
        roles, owner = self.model.roles, record["owner"] or case.owner
        if roles.has_left(owner):  # a closed case stays with them, but its new work goes to a successor
            owner = min(self.owners.routed(case))
        if action.verb == "escalate":
            action = replace(action, to=self.helper(case, action.who))
        elif action.verb == "refer":
            action = replace(action, to=self.owners.referred(case, action))
        answered = [key for key, request in case.requests.items() if self.answers(case, request, action)]
        case.apply(action, record, self.model.calendar(case, owner))
        case.requests = {key: request for key, request in case.requests.items() if key not in answered}
        self.gained_work.action(case, action, owner)
        self.owners.action(case, action)
        self.lost_work.action(case, action)
        self.accepted[case.number] = action
        self.model.cases_of_text.setdefault(action.text, []).append(case)

    def helper(self, case, asker):
        """The owner's manager is asked for help. If the manager or their substitute asks, the manager's manager is."""
        manager = next_manager(self.model.roles, case.owner)
        acting = actors(self.model, case, Work("help", self.model.now, manager, asker=asker))
        return next_manager(self.model.roles, manager) if asker == manager or acting == {asker} else manager

    def answers(self, case, request, action):
        """The helper's action answers a request. So does that of another superior, except for a transfer."""
        if action.verb in ("escalate", "undo") or action.who == request.asker:
            return False
        helpers = actors(self.model, case, request) | assignees(self.model, case, request)
        if action.verb not in ("assign", "bulk"):
            roles = self.model.roles
            is_known = request.asker in roles.company.people  # a scenario does not remember removed rows
            helpers |= request.sent_to | (roles.superiors(request.asker) if is_known else set())
        return action.who in helpers

    def message(self, message):
        check_request(self.model, message)
        self.gained_work.message(message)
        check_recipient(self.model, message)
        if message["kind"] == "list":
            check_summary(self.model, message)
        check_named_deadlines(self.model, message)
        check_progress(self.model, message)
        note_escalation(self.model, message)
        self.lost_work.message(message)
        self.duty_messages.message(message)
