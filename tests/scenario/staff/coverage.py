"""Counts the situations of duty that a run has met, so that a change of the histories cannot lose one unnoticed."""

from .company import HOUR, MEMBERS
from .rota import HOURS

# The default seeds must have each of these.
SITUATIONS = (
    "cases in a rota's night when the clocks go forward", "cases in a rota's night when the clocks go back",
    "cases by whole days of a rota", "cases by a timed row", "cases by a holiday's hours", "cases by a swapped rota",
    "cases to a person's desk", "cases to a group's desk", "cases by a unit's duty", "cases beyond the budget",
    "owners on their own duty", "duty after a reopening", "duty after an absence", "duty after an assignment",
    "shifts cut by an absence", "shifts restored by an undo", "messages timed by a shift", "notices to the usual owner",
)


def clock_changes(person, chance, now, deadline):
    """Yields the direction of each clock change that falls inside the night, and while the call is open."""
    for start, end in chance.periods:
        is_night = person.day(start) != person.day(end) and end - start < 24 * HOUR
        moved = person.local(min(end, deadline)).utcoffset() - person.local(max(start, now)).utcoffset()
        if is_night and moved and start < deadline:
            yield "forward" if moved > 0 * HOUR else "back"


def plan_situations(person, chance, first_plans):
    plan, (start, end) = chance.plan, chance.periods[0]
    if plan.unit:
        yield "cases by a unit's duty"
    if plan.who:
        yield "cases to a group's desk" if plan.who in MEMBERS else "cases to a person's desk"
        return
    if plan not in first_plans:
        yield "cases by a swapped rota"
    rows = [row for row in plan.rows if row.who == chance.who
            and any(since < end and start < until for since, until in plan.periods(row, person))]
    yield "cases by a timed row" if rows[0].times else "cases by whole days of a rota"
    if not rows[0].times and person.day(start).weekday() not in HOURS[plan.hours][0]:
        yield "cases by a holiday's hours"


def count_duty(model, case, tenure):
    """The tenure has just begun on duty."""
    chance, person = tenure.duty, model.roles.last_rows[tenure.duty.who]
    found = list(plan_situations(person, chance, model.first_plans))
    source = "desk" if chance.plan.who else "rota" if "cases by whole days of a rota" in found else "timed row"
    found += [f"cases in a {source}'s night when the clocks go {direction}"
              for direction in clock_changes(person, chance, model.now, case.call_by)]
    found += ["shifts cut by an absence"] * (model.now < chance.periods[0][0] == model.roles.back_at(chance.who))
    found += ["owners on their own duty"] * (not tenure.usual)
    found += ["cases beyond the budget"] * (tenure.cause == "a complaint" and not model.budget.has_room(case.owner))
    model.counts.update([*found, f"duty after {tenure.cause}"])
