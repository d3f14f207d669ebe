"""Each open item is in the queue of exactly one person at work, the right one, with the right due time. Nothing else is in a queue."""

from collections import defaultdict

from .company import people_of
from .deadlines import shown, time_of
from .open_work import TABLE, TIMED_CALLS, actors, assignees

KEY_OF_KIND = {"appointment": "appointment", "reply": "answer"}
KEY_OF_OWN_KIND = {"call": "call", "outcome": "resolution"}


def item_key(entry):
    """The key of a queue's entry in Case.items(). An entry with no event is the case's own item."""
    if not entry["event"]:
        return KEY_OF_OWN_KIND[entry["kind"]]
    return (KEY_OF_KIND | {"call": "plan", "outcome": "questioned outcome"}).get(entry["kind"], entry["event"])


def work_entries(record):
    """The entries by case number and key. The section "referred" is information, and not work."""
    found = defaultdict(list)
    for entry in record["queues"]:
        if entry["section"] != "referred":
            found[entry["case"], item_key(entry)].append(entry)
    return found


def check_queues(model, record):
    entries = work_entries(record)
    for case in model.cases.values():
        for key, work in case.items().items():
            listed = entries.pop((case.number, key), [])
            if listed or not is_scheduled(model, case, work):
                check_holders(model, case, work, {entry["person"] for entry in listed})
            for entry in listed:
                check_times(model, case, work, entry)
    for (number, key), (entry, *_) in entries.items():
        if key != "questioned outcome" or not model.cases[number].has_declined_task:
            model.fault(f"holder: a queue lists a {entry['kind']} that has ended", f"{entry['person']} has one in #{number}")


def is_scheduled(model, case, work):
    """Whether a planned call or an appointment may stand for the case's own item.

    A colleague's does so only if the escalation waits for it. Otherwise it would hide the owner's deadline."""
    if work.kind not in ("call", "resolution"):
        return False
    if work.kind == "call" and case.appointment and case.appointments:
        return True
    calls = [call for call in case.items().values() if call.kind in TIMED_CALLS]
    holders = {person for who in actors(model, case, work) for person in (who, *people_of(who))}
    return any((actors(model, case, call) | assignees(model, case, call)) & holders for call in calls)


def check_holders(model, case, work, holders):
    """An assignee who is away or off still sees the item that a substitute acts on."""
    expected = actors(model, case, work)
    covered = {person for who in assignees(model, case, work) - expected for person in people_of(who)}
    choices = [{person for person in people_of(who) if not model.roles.has_left(person)} for who in expected]
    if any(choice <= holders <= choice | covered for choice in choices):
        return
    if not holders - covered:
        problem = "nobody at work"
    else:
        problem = "a second person" if any(choice <= holders for choice in choices) else "the wrong person"
    model.fault(f"holder: {problem} has the {work.kind}", f"in #{case.number}, {sorted(holders)} have it, not one of {sorted(expected)}")


def check_times(model, case, work, entry):
    """The entry of a call that has to wait shows when it starts, and that of a resolution the time of the contact."""
    has_due_time = work.kind in ("task", "answer", *TIMED_CALLS)
    if has_due_time and time_of(entry["due"]) != work.due:
        model.fault(f"agreement: a queue has the wrong due time for the {work.kind}",
                    f"{entry['person']} reads {entry['due']} in #{case.number}, not {shown(work.due)}")
    has_deadline = work.kind not in ("help", *TIMED_CALLS)
    if has_deadline and work.due != model.now and entry["is_overdue"] != (work.due < model.now):
        model.fault(f"agreement: a queue is wrong about whether the {TABLE[work.kind].queue_kind} is overdue",
                    f"{entry['person']} has one in #{case.number}, due {shown(work.due)}")
