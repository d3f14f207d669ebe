"""A message asks only for open work that its reader's queue asks for now, and agrees with that queue. No escalation is early."""

import re
from functools import partial

from .company import MEMBERS
from .messages import ESCALATIONS, REQUESTS, case_number
from .open_work import TIMED_CALLS, awaits_return
from .queues import work_entries
from .roles import FORWARDING


def requested_kinds(message):
    kind, body = message["kind"], message["body"]
    if kind in ("did-you-meet", "appointment"):
        return TIMED_CALLS
    if kind == "help-needed" and "asked for help" in body:
        return ("help",)
    found = (REQUESTS | ESCALATIONS).get(kind, "answer" if re.search("Please (answer|reply)", body) else None)
    return (found,) if found else ()


def check_request(model, message):
    kind, reader, kinds = message["kind"], message["to"], requested_kinds(message)
    if not kinds or not case_number(message):
        return
    case = model.cases[case_number(message)]
    items = {key: work for key, work in case.items().items() if work.kind in kinds}
    if not items:
        model.fault(f"S11: {kind} asks for work that is done", message)
        return
    if kind in ("window-missed", "unresolved") and model.now < earliest_escalation(case, items[kinds[0]], message):
        model.fault(f"L6: {kind} comes before the deadline", message)
    if kinds == ("help",):
        case.helpers.add(reader)
        for work in items.values():
            if len(items) == 1 or re.search(rf"\b{work.text}\b", message["body"]):
                work.sent_to.add(reader)

    entries = work_entries(message)
    keys = (*items, *TIMED_CALLS) if kinds[0] in ("call", "resolution") else items  # a timed call may stand for the case's own item
    listed = [entry for key in keys for entry in entries[case.number, key]]
    if listed:
        check_agreement(model, message, listed)
        return
    is_for_manager = kind in ESCALATIONS and any(reader in model.managers(case, work, FORWARDING) for work in items.values())
    if not is_for_manager and not any(is_forwarded(model, case, work, reader) for work in items.values()):
        model.fault(f"S11: {kind} asks for work that is not in its reader's queue", message)


def earliest_escalation(case, work, message):
    """An appointment postpones an escalation, but does not take back one that was delayed, or waited for a substitute's hours."""
    was_on_its_way = re.search("This message was delayed|You're covering for", message["body"])
    return case.call_by if work.kind == "call" and was_on_its_way else work.due


def is_forwarded(model, case, work, reader):
    """A message that cannot be delivered goes to a substitute, but the work stays where it is."""
    roles, who = model.roles, model.assignee(case, work)
    acting_for = partial(roles.acting_for, who, is_covered=awaits_return(roles, case, who, work))
    is_unreachable = any(roles.is_rejected(other, FORWARDING) for other in acting_for() - {None, *MEMBERS, reader})
    return is_unreachable and reader in acting_for(since=FORWARDING) | acting_for(case.owner, FORWARDING)


def check_agreement(model, message, entries):
    """A call that is planned for after the deadline does not stop the reminders, and its entry says "overdue". Nor does an
    appointment from before the case reopened, but the reminder then names it."""
    kind, title = message["kind"], message["title"]
    if re.search(r"(?i)\boverdue\b", title) and not any(entry["is_overdue"] for entry in entries):
        model.fault(f"agreement: {kind} says overdue, and the queue does not", message)
    is_for_later = all(entry["section"] == "later" and not entry["is_overdue"] for entry in entries)
    is_reopened = not model.cases[case_number(message)].appointments and "Appointment " in message["body"]
    if kind in ("reminder", "did-you-meet") and is_for_later and not is_reopened:
        model.fault(f"agreement: {kind} asks now for what the queue has for later", message)
