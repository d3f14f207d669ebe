"""Arithmetic in a person's working time: their usual hours, and the shift of duty that they have for one case."""

from heapq import merge
from itertools import takewhile

from .company import DAY, HOUR

NOON = 12 * HOUR


def has_usual_hours_on(person, day):
    return person.works_on(day) if person.days else day != person.holiday


def usual_shifts(person, at):
    """Yields each whole period of usual work that ends after this time.

    Without working hours, all but a holiday is working time."""
    opens, closes = (person.opens, person.closes) if person.days else (0 * HOUR, DAY)
    day = person.day(at) - DAY * (closes > DAY)
    while True:
        if has_usual_hours_on(person, day) and at < (end := person.instant(day, closes)):
            yield person.instant(day, opens), end
        day += DAY


def shifts(person, at):
    """Yields the start and end of each period of work from this time on. The periods do not overlap."""
    usual = usual_shifts(person, at)
    for start, end in merge(usual, person.duty) if person.duty else usual:
        if at < end:
            yield max(at, start), end
            at = end


def days_of(person, start, end):
    """The days to which a period of duty belongs: its first, and each later one whose noon it includes."""
    days = [person.day(start)]
    while person.instant(days[-1] + DAY, NOON) < end:
        days.append(days[-1] + DAY)
    return days


def is_working_day(person, day):
    return has_usual_hours_on(person, day) or any(day in days_of(person, *period) for period in person.duty)


def next_at_work(person, at):
    return next(shifts(person, at))[0]


def working_time(person, since, until):
    periods = takewhile(lambda period: period[0] < until, shifts(person, since))
    return sum((min(end, until) - start for start, end in periods), 0 * HOUR)


def after_working_time(person, at, duration):
    for start, end in shifts(person, at):
        if duration <= end - start:
            break
        duration -= end - start
    return start + duration


def after_working_days(person, at, days):
    """The same time of day, or the next working time after it.

    From a day without work, the next start of work is day one. The small hours of a usual night belong to the day on
    which it began."""
    day = person.day(at)
    if person.clock(at, day - DAY) < person.closes:
        day -= DAY
    time_of_day = person.clock(at, day) if is_working_day(person, day) else 0 * HOUR
    while days:
        day += DAY
        days -= is_working_day(person, day)
    return next_at_work(person, person.instant(day, time_of_day))
