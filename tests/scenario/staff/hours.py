"""Arithmetic in a person's working time. Each working day lasts from 09:00 to 17:00 in their zone."""

from .company import DAY, HOUR

OPENS, CLOSES = 9 * HOUR, 17 * HOUR


def is_working_day(person, day):
    return person.works_on(day) if person.days else day != person.holiday


def shifts(person, at):
    """Yields the start and end of each period of work from this time on. Without working hours, all but a holiday is working time."""
    opens, closes = (OPENS, CLOSES) if person.days else (0 * HOUR, DAY)
    day = person.day(at)
    while True:
        if is_working_day(person, day) and at < (end := person.instant(day, closes)):
            yield max(at, person.instant(day, opens)), end
        day += DAY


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
    day = person.day(at)
    time_of_day = person.clock(at, day) if is_working_day(person, day) else 0 * HOUR
    while days:
        day += DAY
        days -= is_working_day(person, day)
    return next_at_work(person, person.instant(day, time_of_day))
