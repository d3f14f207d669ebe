"""A link opens a case for whoever acts on its work, and for nobody whose part in the case has ended."""

from collections import defaultdict

from .company import CATCH_ALL, MEMBERS, people_of
from .model import OPERATOR
from .open_work import actors, assignees
from .roles import FORWARDING


def with_superiors(roles, who):
    """The person, their superiors, and whoever stands in for one of these now."""
    found = people_of(who) | roles.acting_for(who)
    for superior in roles.superiors(who) | {roles.last_rows[who].manager} - {""}:
        found |= roles.acting_for(superior) | roles.acting_for(superior, but=who)
    return found


def entitled(model, case):
    """The members of a group keep a case that one of them has claimed, because they may have been calling too."""
    involved = {case.owner} | {who for work in case.items().values() for who in assignees(model, case, work)}
    found = {CATCH_ALL, OPERATOR} | {who for work in case.items().values() for who in actors(model, case, work)}
    found |= {member for owner in case.last_owners for member in MEMBERS.get(owner, ())}
    for who in involved:
        found |= with_superiors(model.roles, who)
    return found | forwarded_to(model, case, found)


def forwarded_to(model, case, people):
    """Whoever is sent a message in place of somebody who cannot be notified may act on it, while the case has work."""
    roles = model.roles
    for who in people - {None}:
        if roles.is_rejected(who, FORWARDING):
            case.forwarded_to |= {other for person in roles.chain(who) for other in roles.acting_for(person)}
    return case.forwarded_to if case.items() else set()


def check_rights(model, record):
    """The trace has the links of all cases once a day, and otherwise of those that have changed."""
    holders = defaultdict(set)
    for link in record["links"]:
        holders[link["case"]].add(link["person"])
    for entry in record["queues"]:
        if entry["case"] in holders and entry["person"] not in holders[entry["case"]]:
            model.fault(f"rights: a link does not open the {entry['kind']} in its holder's queue", f"{entry['person']}, #{entry['case']}")
    for number, case in model.cases.items():
        if number not in holders:
            continue
        if case.has_declined_task and case.state == "closed":
            holders[number] -= {entry["person"] for entry in record["queues"] if entry["case"] == number}
        if others := holders[number] - entitled(model, case):
            model.fault("rights: a link opens a case without work or a role in it", f"{sorted(others)} can open #{number}")
