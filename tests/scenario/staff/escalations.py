"""L5 and L6: a manager hears of overdue work in time."""

from .cases import LEAST_NOTICE
from .company import MINUTE
from .hours import after_working_time, next_at_work
from .messages import ESCALATIONS, OVERDUE_SECTIONS, case_number, summary_lines
from .open_work import actors

MORNINGS = 2  # by the start of which working day a manager must have heard
MORNINGS_TO_REPEAT = 6  # likewise for a new manager, if the former has heard; a summary repeats a resolution weekly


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
            elif message["to"] == who and work.kind != "call":
                work.informed_assignees.add(who)


def note_managers_who_had_the_work(model):
    """A manager who has passed overdue work to their own rep does not get its message a second time."""
    for case in model.cases.values():
        for work in case.overdue(model.now):
            work.informed |= work.informed_assignees & {model.roles.manager(model.assignee(case, work))}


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
            if person.zone != zone or not person.works_today(model.now) or not roles.working_channels(reader):
                continue
            manager = roles.manager(who)
            if roles.is_rejected(manager) and not roles.is_absent(manager) and not roles.last_rows[manager].works_today(model.now):
                continue  # nothing is sent to the manager today, so the daemon may not know of the fault
            if work.kind == "resolution" and roles.is_rejected(reader, since=model.now - work.due):
                continue  # a rejected summary is sent again only by `retry --failed`, and the repeat may be weeks away
            work.mornings[reader] += 1
            limit = MORNINGS_TO_REPEAT if work.informed and work.kind != "call" else MORNINGS
            if work.mornings[reader] >= limit and (work.kind == "call" or is_in_this_summary(model, case, work, who)):
                promise = "L6" if work.kind == "call" else "L5"
                model.fault(f"{promise}: {'the new' if work.informed else 'the'} manager has not heard of an overdue {work.kind}",
                            f"{reader} has not heard of #{case.number}, which {who} has, and which was due {work.due:%a %F %R}")


def is_in_this_summary(model, case, work, who):
    """Work other than a call is reported in a summary. That waits for the least_notice of whoever acts, and then for the
    morning of the assignee's manager, even if somebody else gets it. Either may be a part-timer."""
    manager = model.roles.last_rows[model.roles.manager(who)]
    calendars = [model.calendar(case, other) for other in {who, *actors(model, case, work)}]
    silences = [silence.until for silence in model.silences if silence.to == case.territory and silence.at <= model.now]
    start = max(work.due, *silences) if silences and work.kind == "resolution" else work.due
    notice_ends = max(after_working_time(calendar, start, LEAST_NOTICE) for calendar in calendars)
    return next_at_work(manager, manager.next_midnight(notice_ends)) <= model.now
