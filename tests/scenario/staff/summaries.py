"""A daily summary lists each overdue case of its reader's team once, and agrees with the Team page."""

import re

from .company import HOUR, START
from .messages import NOT_CONTACTED, OVERDUE_SECTIONS, summary_lines
from .roles import FORWARDING


def check_summary(model, message):
    reader, lines = message["to"], list(summary_lines(message["body"]))
    listed = [number for section, number in lines if section in OVERDUE_SECTIONS]
    if not listed and not re.search("Your team|overdue|to check", message["title"]):
        return
    for section, number in lines:
        case = model.cases[number]
        reasons = case.overdue(model.now) if section in OVERDUE_SECTIONS else [None]
        if not reasons and section == NOT_CONTACTED and case.has_doubtful_appointment():
            reasons = [None]
        if not reasons:
            model.fault("L6: a summary lists a case that is not overdue", message)
        elif section == NOT_CONTACTED and model.is_silenced(case):
            model.fault("summary: a silenced case is listed", message)
        elif section == "Outcomes to check" and reader == model.roles.last_rows[case.owner].director:
            continue  # in place of a former owner's missing manager
        elif section in (*OVERDUE_SECTIONS, "Outcomes to check") and not any(
                reader in model.workers(case, work) | model.managers(case, work, FORWARDING) for work in reasons):
            model.fault(f"S11: a summary lists another team's case under \"{section}\"", message)
    count = re.search(r"(\d+) overdue", message["title"])
    overdue = [number for number in listed if model.cases[number].overdue(model.now)]
    if (int(count[1]) if count else 0) != len(overdue) or len(listed) != len(set(listed)):
        model.fault("summary: the title and the lines do not count each overdue case once", message)
    check_completeness(model, message, listed)


def may_be_omitted(model, case, reader):
    """A summary leaves out a silenced case, and one whose escalation the reader has received within the hour.

    A step that is due at the same instant may reassign the case after the summary was written."""
    if case.stepped_at == model.now:
        return True
    return model.is_silenced(case) or model.now - case.escalated_at.get(reader, START) <= HOUR


def check_completeness(model, message, listed):
    reader, roles = message["to"], model.roles
    team = {who for who, person in roles.last_rows.items() if reader in (who, person.manager) and not roles.has_left(who)}
    late = [(case, work) for case in model.cases.values() for work in case.work.values() if work.due < model.now]
    shown = {*listed, *(case.number for case in model.cases.values() if may_be_omitted(model, case, reader))}  # Team counts all
    for case, work in late:
        if model.assignee(case, work) in team and case.number not in shown:
            model.fault(f"summary: an overdue {work.kind} is missing", message)
    for row in message["team"]["owners"] if "team" in message else ():
        kinds = [work.kind for case, work in late if model.assignee(case, work) == row["id"] and case.number in shown]
        if row["id"] in team and (row["overdue"], row["unresolved"]) != (kinds.count("call"), kinds.count("resolution")):
            model.fault("summary: the counts differ from Team's", message)
