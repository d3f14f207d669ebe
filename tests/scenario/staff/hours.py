"""Arithmetic in a person's working time. Each working day lasts from 09:00 to 17:00 in their zone."""

from .company import DAY, HOUR

OPENS, CLOSES = 9 * HOUR, 17 * HOUR


def shifts(person, at):
    """Yields the start and end of each period of work from this time on. Without working hours, all but a holiday is working time."""
    midnight = person.midnight(at)
    while True:
        start, end = (midnight + OPENS, midnight + CLOSES) if person.days else (midnight, midnight + DAY)
        is_working_day = person.works_on(midnight.date()) if person.days else midnight.date() != person.holiday
        if is_working_day and at < end:
            yield max(at, start), end
        midnight += DAY


def next_at_work(person, at):
    return next(shifts(person, at))[0]


def after_working_time(person, at, duration):
    for start, end in shifts(person, at):
        if duration <= end - start:
            break
        duration -= end - start
    return start + duration


def after_working_days(person, at, days):
    """The same time of day, or the next working time after it. From a day without work, the next start of work is day one."""
    working_days = shifts(person, person.midnight(at) + DAY)
    for _ in range(days):
        start, _ = next(working_days)
    is_from_working_day = next_at_work(person, person.midnight(at)) < person.midnight(at) + DAY
    return next_at_work(person, person.midnight(start) + (at - person.midnight(at))) if is_from_working_day else start
