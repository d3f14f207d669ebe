"""Checks the delivered messages against the history: S11, L5, L6, and that a summary agrees with the Team page."""

import re
from collections import deque
from dataclasses import dataclass
from datetime import datetime

from .cases import Case
from .company import CATCH_ALL, DAY, HOUR, MINUTE, NEVER, ROOM, START
from .roles import Roles

TEXT = re.compile(r"\b(comment|review|message|no|task|request|note|address)(\d+)\b")
# The work that each kind of message asks for. Escalations may also go to the assignee's manager.
REQUESTS = {"alert": "call", "reminder": "call", "joined": "call", "handed-over": "resolution", "resolution-due": "resolution",
            "commitment": "task"}
ESCALATIONS = {"window-missed": "call", "reopened": "call", "unresolved": "resolution", "unanswered": "answer", "commitment-due": "task"}
PREFER_PRIVATE = ("note", "unanswered", "commitment", "commitment-due", "commitment-settled", "lost", "outcome-questioned")
# These bring a customer's message to the team channel if their recipient has no other. Alerts, reminders and hand-overs never do.
CARRY_MESSAGES = (*PREFER_PRIVATE, "reopened", "list")
OVERDUE_SECTIONS = ("Not contacted yet", "Waiting for a reply", "Resolution or commitment overdue")
# By the start of which working day a manager must have heard. L5 allows for the least_notice of a rep who works two days a week.
MORNINGS = {"call": ("L6", 2), "answer": ("L5", 6), "resolution": ("L5", 6), "task": ("L5", 6)}
# A rejected escalation waits for the substitute's next working day, and may arrive after the repair. That grants no quotation.
FORWARDING = 7 * DAY
OPERATOR = "joe"  # who has summary access to every case


@dataclass(frozen=True)
class Fault:
    rule: str
    at: datetime
    detail: str


def summary_lines(body):
    """Yields the section and case number of each line. Mail has headings, and in chat each line begins with its section."""
    section = ""
    for line in body.splitlines():
        if found := re.match(r"(?:•|([^:•]+):) #(\d+)", line):
            yield found[1] or section, int(found[2])
        elif line[:1].isalpha():
            section = line


def answered(case, message):
    """Who may read this message without access to the case, because it answers their own request or ends their own task."""
    if message["kind"] == "commitment-settled":
        return case.task_parties
    return case.askers if "replied to your request" in message["body"] else set()


class Oracle:
    def __init__(self, history, actions):
        self.end, self.actions, self.waiting = history.end, actions, deque(actions.items())
        self.roles, self.cases, self.faults = Roles(history.company), {}, []
        self.case_of_text, self.reviews = {}, {action.text: action for action in history.actions if action.verb == "review"}
        self.silences = [action for action in history.actions if action.verb == "silence"]
        self.next_morning = START + 9 * HOUR + MINUTE / 2

    def check(self, trace):
        for record in trace:
            self.advance(datetime.fromisoformat(record["at"]), record["line"])
            if "event" in record:
                self.event(record)
            else:
                self.message(record)
        self.advance(self.end, float("inf"))
        return self.faults

    def fault(self, rule, detail):
        if isinstance(detail, dict):
            detail = "{to} gets {kind} on {channel}: {title}\n{body}".format(**detail)
        self.faults.append(Fault(rule, self.roles.now, detail))

    # ---- the history

    def advance(self, at, line):
        while self.waiting and self.waiting[0][0] <= line:
            _, action = self.waiting.popleft()
            self.pass_time(action.at)
            self.roles.apply(action)
        self.pass_time(at)

    def pass_time(self, until):
        while self.next_morning < until:
            self.roles.now = self.next_morning
            self.check_managers_have_heard()
            self.next_morning += DAY
        self.roles.now = max(self.roles.now, until)

    def event(self, record):
        number, action = record["case"], self.actions.get(record["line"])
        if number not in self.cases:
            self.cases[number] = Case(number, action.customer, action.to)
        case = self.cases[number]
        case.assign(record["owner"], record["task_assignee"])
        if action and action.customer:
            case.apply(action)
            if action.verb == "write":
                case.work["answer"].substitutes |= self.workers(case)
            self.case_of_text.setdefault(action.text, []).append(case)
        case.resolve_by(record["resolve_by"] and datetime.fromisoformat(record["resolve_by"]))

    def is_silenced(self, case):
        return any(silence.to == case.territory and silence.at <= self.roles.now < silence.until for silence in self.silences)

    # ---- roles in a case

    def assignee(self, case, kind=None):
        who = case.work[kind].assignee if kind in case.work else ""
        return who if who and not self.roles.has_left(who) else case.owner

    def responsible(self, case, kind=None):
        """A closed case stays with an owner who has left, so the routes name a successor."""
        who = self.assignee(case, kind)
        return {who, case.territory, CATCH_ALL} if self.roles.has_left(who) else {who}

    def workers(self, case, kind=None):
        """A substitute keeps a customer's message until the owner is back."""
        holders = self.responsible(case, kind)
        if kind == "answer" and kind in case.work and self.roles.is_absent(case.owner):
            holders |= case.work[kind].substitutes - {None}
        return {other for who in holders for other in self.roles.acting_for(who)}

    def managers(self, case, kind=None, since=0 * DAY):
        """A customer's message to an absent owner becomes the substitute's own work."""
        holders = self.responsible(case, kind)
        if kind == "answer" and self.roles.is_absent(case.owner):
            holders |= (self.workers(case) | case.work[kind].substitutes) - {None}
        return {other for who in holders for other in self.roles.managers_of(who, since)}

    def readers(self, case, text_kind):
        """The access table of docs/start/web.md. Open commitments need only partial access, and the other texts full access."""
        found = self.workers(case, "answer") | self.managers(case) | self.workers(case, "task") | case.helpers
        found |= {CATCH_ALL, self.roles.last_rows[case.owner].director}
        return found | self.managers(case, "task") | {OPERATOR} if text_kind == "task" else found

    # ---- S11, and no early escalation

    def message(self, message):
        if self.roles.has_left(message["to"]) and message["kind"] != "handed-on":
            self.fault(f"S11: {message['kind']} goes to somebody who has left", message)
        if message["kind"] == "list":
            self.check_summary(message)
        elif found := re.search(r"\(#(\d+)\)", message["title"]):
            self.check_request(message, self.cases[int(found[1])])
        for text in TEXT.finditer(message["title"] + "\n" + message["body"]):
            self.check_channel(message, text[1])
            self.check_quotation(message, text)

    def check_channel(self, message, text_kind):
        has_private_channel = self.roles.has_private_channel(message["to"])
        if text_kind in ("message", "no"):
            # Unlike the policy's step of the same kind, a colleague's request for help is a note.
            kind = "note" if message["kind"] == "help-needed" and "asked for help" in message["body"] else message["kind"]
            is_private = has_private_channel or kind not in CARRY_MESSAGES
        else:
            is_private = text_kind in ("note", "request", "review") or (message["kind"] in PREFER_PRIVATE and has_private_channel)
        if message["channel"] == ROOM and is_private:
            self.fault(f"S11: the team channel reads the {text_kind} in {message['kind']}", message)

    def check_quotation(self, message, text):
        if text[1] == "review":
            readers = self.reviewers(self.reviews[text[0]])
        elif text[1] == "address":
            readers = {who for case in self.cases.values() if case.customer == int(text[2]) for who in self.readers(case, text[1])}
            readers |= {message["to"]} if message["kind"] == "review" or "review" in message["title"] else set()
        else:
            readers = {who for case in self.case_of_text[text[0]] for who in self.readers(case, text[1]) | answered(case, message)}
        if message["to"] not in readers:
            self.fault(f"S11: {message['kind']} quotes the {text[1]} to somebody without access", message)

    def reviewers(self, review):
        owners = [case.owner for case in self.cases.values() if case.customer == review.customer and not case.is_closed]
        found = set()
        for owner in owners or [review.to]:
            acting = self.roles.acting_for(owner) - {None}
            can_review = all(self.roles.has_private_channel(who) and self.roles.last_rows[who].leaves == NEVER for who in acting)
            found |= acting if can_review else acting | set(self.roles.chain(owner))
        return found

    def check_request(self, message, case):
        kind, reader, overdue = message["kind"], message["to"], case.overdue(self.roles.now)
        work = (REQUESTS | ESCALATIONS).get(kind, "answer" if "Please answer" in message["body"] else None)
        if kind == "help-needed" and "request" in message["body"]:
            case.helpers.add(reader)
        if work and work not in case.work:
            self.fault(f"S11: {kind} asks for work that is done", message)
        elif work and reader not in self.workers(case, work) | (self.managers(case, work, FORWARDING) if kind in ESCALATIONS else set()):
            self.fault(f"S11: {kind} asks somebody who does not have the work", message)
        elif (kind in ("window-missed", "unresolved") and work not in overdue) or ("deadline was" in message["body"] and not overdue):
            self.fault(f"L6: {kind} comes before the deadline", message)
        if kind in ESCALATIONS or "deadline was" in message["body"]:
            self.hear(reader, case)

    # ---- summaries

    def check_summary(self, message):
        reader, now, lines = message["to"], self.roles.now, list(summary_lines(message["body"]))
        listed = [number for section, number in lines if section in OVERDUE_SECTIONS]
        if not listed and not re.search("Your team|overdue|to check", message["title"]):
            return
        for section, number in lines:
            case = self.cases[number]
            kinds = case.overdue(now) if section in OVERDUE_SECTIONS else [None]
            if not kinds:
                self.fault("L6: a summary lists a case that is not overdue", message)
            elif section == OVERDUE_SECTIONS[0] and self.is_silenced(case):
                self.fault("summary: a silenced case is listed", message)
            elif section in (*OVERDUE_SECTIONS, "Outcomes to check") and not any(
                    reader in self.workers(case, kind) | self.managers(case, kind, FORWARDING) for kind in kinds):
                self.fault(f"S11: a summary lists another team's case under \"{section}\"", message)
        for number in listed:
            self.hear(reader, self.cases[number])
        count = re.search(r"(\d+) overdue", message["title"])
        if not (int(count[1]) if count else 0) == len(listed) == len(set(listed)):
            self.fault("summary: the title and the lines do not count each overdue case once", message)
        self.check_completeness(message, listed)

    def check_completeness(self, message, listed):
        reader, roles = message["to"], self.roles
        team = {who for who, person in roles.last_rows.items() if reader in (who, person.manager) and not roles.has_left(who)}
        late = [(case, kind) for case in self.cases.values() for kind, work in case.work.items() if work.due < roles.now]
        shown = {*listed, *(case.number for case in self.cases.values() if self.is_silenced(case))}  # Team counts silenced cases too
        for case, kind in late:
            if self.assignee(case, kind) in team and case.number not in shown:
                self.fault(f"summary: an overdue {kind} is missing", message)
        for row in message["team"]["owners"] if "team" in message else ():
            lines = [kind for case, kind in late if self.assignee(case, kind) == row["id"] and case.number in shown]
            if row["id"] in team and (row["overdue"], row["unresolved"]) != (lines.count("call"), lines.count("resolution")):
                self.fault("summary: the counts differ from Team's", message)

    # ---- L5 and L6

    def hear(self, reader, case):
        for kind, work in case.overdue(self.roles.now).items():
            who = self.assignee(case, kind)
            if reader in self.managers(case, kind) - {who}:
                work.informed |= {reader, self.roles.last_rows[who].manager}

    def check_managers_have_heard(self):
        roles = self.roles
        for case in self.cases.values():
            for kind, work in case.overdue(roles.now - MINUTE).items():
                who = self.assignee(case, kind)
                reader = roles.escalation_reader(who)
                if not reader or self.is_silenced(case) or work.informed & {reader, roles.last_rows[who].manager}:
                    continue
                if roles.last_rows[reader].works_on(roles.now) and roles.working_channels(reader):
                    work.mornings[reader] += 1
                    promise, limit = MORNINGS[kind]
                    if work.mornings[reader] == limit:
                        self.fault(f"{promise}: {'the new' if work.informed else 'the'} manager has not heard of an overdue {kind}",
                                   f"{reader} has not heard of #{case.number}, which {who} has, and which was due {work.due:%a %F %R}")
