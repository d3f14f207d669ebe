"""L5 and L6: a manager hears of overdue work in time."""

from .company import MINUTE
from .messages import ESCALATIONS, OVERDUE_SECTIONS, case_number, summary_lines

# By the start of which working day a manager must have heard. L5 allows for the least_notice of a rep who works two days a week.
MORNINGS = {"call": ("L6", 2), "answer": ("L5", 6), "resolution": ("L5", 6), "task": ("L5", 6)}


def note_escalation(model, message):
    """Records who has heard of which overdue work through this message."""
    if message["kind"] == "window-missed":
        model.cases[case_number(message)].escalated_at[message["to"]] = model.now
    if message["kind"] == "list":
        numbers = [number for section, number in summary_lines(message["body"]) if section in OVERDUE_SECTIONS]
    elif message["kind"] in ESCALATIONS or "deadline was" in message["body"]:
        numbers = [case_number(message)]
    else:
        numbers = []
    for case in (model.cases[number] for number in numbers):
        for work in case.overdue(model.now):
            who = model.assignee(case, work)
            if message["to"] in model.managers(case, work) - {who}:
                work.informed |= {message["to"], model.roles.last_rows[who].manager}


def check_managers_have_heard(model, zone):
    """Runs just after the start of each day's work in this zone."""
    roles = model.roles
    for case in model.cases.values():
        for work in case.overdue(model.now - MINUTE):
            who = model.assignee(case, work)
            reader = roles.escalation_reader(who)
            if not reader or model.is_silenced(case) or work.informed & {reader, roles.last_rows[who].manager}:
                continue
            person = roles.last_rows[reader]
            if person.zone == zone and person.works_today(model.now) and roles.working_channels(reader):
                work.mornings[reader] += 1
                promise, limit = MORNINGS[work.kind]
                if work.mornings[reader] == limit:
                    model.fault(f"{promise}: {'the new' if work.informed else 'the'} manager has not heard of an overdue {work.kind}",
                                f"{reader} has not heard of #{case.number}, which {who} has, and which was due {work.due:%a %F %R}")
