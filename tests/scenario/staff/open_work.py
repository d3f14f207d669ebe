"""Who must act on each open item: the table of work in the manual, applied to the model's cases."""

from dataclasses import dataclass

from .company import CATCH_ALL


@dataclass(frozen=True)
class Row:
    queue_kind: str
    if_away: str  # what a substitute takes: "nothing", "all", what is "due" before the return, or what falls "within" the absence
    is_covered_on_day_off: bool = False
    can_be_silenced: bool = False


TABLE = {
    "call": Row("call", "nothing", can_be_silenced=True),  # the case itself moves: see owners.py
    "plan": Row("call", "within"),
    "appointment": Row("appointment", "within"),
    "task": Row("commitment", "all"),
    "help": Row("help", "all", is_covered_on_day_off=True),
    "answer": Row("reply", "all", can_be_silenced=True),
    "resolution": Row("outcome", "due", can_be_silenced=True),
}
TIMED_CALLS = ("plan", "appointment")


def next_manager(roles, who):
    director = roles.last_rows[who].director
    return (director if roles.has_removed_manager(who) else roles.manager(who)) or CATCH_ALL


def assignees(model, case, work):
    """Whose item it is. There is a choice only where the routes name a leaver's successor."""
    who = work.answerer or work.assignee or case.owner
    if not model.roles.has_left(who):
        return {who}
    if work.kind == "help":
        return {next_manager(model.roles, work.asker)}
    return model.successors(case) if model.roles.has_left(case.owner) else {case.owner}


def returns_at(roles, case, assignee):
    """For the owner, the case's shift can bring the return from an absence forward."""
    return roles.at_work_again(assignee, case.shift if assignee == case.owner else ())


def awaits_return(roles, case, assignee, work):
    """An absence has ended, but the person has not been at work since. A timed call, a request for help and
    whatever can wait are theirs again."""
    if work.kind in (*TIMED_CALLS, "help") or not roles.absences[assignee]:
        return False
    return max(roles.now, work.due) < returns_at(roles, case, assignee)


def is_covered(roles, case, assignee, work):
    """Whether a substitute takes the item of this absent person."""
    rule = TABLE[work.kind].if_away
    if rule in ("all", "nothing"):
        return rule == "all"
    if not roles.is_away(assignee) and not awaits_return(roles, case, assignee, work):
        return False  # a group, whose members are all absent
    if rule == "within":
        return roles.away_since(assignee) <= work.due < roles.back_at(assignee)
    return work.due < returns_at(roles, case, assignee)


def actor(roles, case, work, assignee):
    """If all substitutes are away too, the item stays. An owner never answers her own request for help."""
    excluded = case.owner if work.kind == "help" else None
    if roles.is_absent(assignee) or awaits_return(roles, case, assignee, work):
        substitute = roles.substitute(assignee, but=excluded) if is_covered(roles, case, assignee, work) else None
        return substitute or assignee
    today = roles.last_rows[assignee].local(roles.now).date()
    delegate = roles.delegate_on(assignee, today) if TABLE[work.kind].is_covered_on_day_off else None
    return assignee if delegate in (None, excluded) else delegate


def actors(model, case, work):
    """The people or groups of whom exactly one must act on the item now."""
    return {actor(model.roles, case, work, assignee) for assignee in assignees(model, case, work)}
