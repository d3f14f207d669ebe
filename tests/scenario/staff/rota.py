"""A company's plans of duty, their configuration, and the times at which they put a person on duty."""

from dataclasses import dataclass, replace
from datetime import date, timedelta

HOUR, DAY = timedelta(hours=1), timedelta(days=1)
SUNDAY = 6
# For each value of `hours`: its weekdays, and the start and end on the clock of that day.
HOURS = {
    "": (range(7), 0 * HOUR, 24 * HOUR),
    "Sa-Su 08:00-20:00": (range(5, 7), 8 * HOUR, 20 * HOUR),
    "Fr-Su 20:00-08:00": (range(4, 7), 20 * HOUR, 32 * HOUR),
    "Mo-Su 18:00-07:00": (range(7), 18 * HOUR, 31 * HOUR),
}


@dataclass(frozen=True)
class Row:
    who: str
    first: date
    last: date
    times: tuple = ()  # on the first and on the last day; empty: whole days

    def csv(self):
        if not self.times:
            return f"{self.who},{self.first},{self.last if self.last != self.first else ''}\n"
        start, end = (f"{time // HOUR:02}:00" for time in self.times)
        return f"{self.who},{self.first} {start},{self.last} {end}\n"


@dataclass(frozen=True)
class Plan:
    unit: str = ""  # empty: the company's
    who: str = ""  # a night desk; empty: there is a rota
    rows: tuple = ()
    hours: str = ""

    @property
    def file(self):
        return f"duty-{self.unit or 'company'}.csv"

    def option(self):
        if self.who:
            return f'duty = {{ who = "{self.who}"; }};'
        hours = f' hours = "{self.hours}";' if self.hours else ""
        return f'duty = {{ rota = "{self.file}";{hours} }};'

    def csv(self):
        return "person,from,until\n" + "".join(row.csv() for row in self.rows)

    def without(self, row):
        """A rota keeps its last row, because an empty one is an error."""
        return replace(self, rows=tuple(other for other in self.rows if other != row) or self.rows)

    def swapped(self, one, other):
        """These two people have exchanged all their shifts."""
        names = {one: other, other: one}
        return replace(self, rows=tuple(replace(row, who=names.get(row.who, row.who)) for row in self.rows))

    def periods(self, row, person):
        """The start and end of each period of duty that the row gives its person."""
        if row.times:
            return [(person.instant(row.first, row.times[0]), person.instant(row.last, row.times[1]))]
        if not self.hours:
            return [(person.instant(row.first), person.instant(row.last + DAY))]
        weekdays, start, end = HOURS[self.hours]
        days = (row.first + i * DAY for i in range((row.last - row.first).days + 1))
        return [(person.instant(day, start), person.instant(day, end)) for day in days
                if day.weekday() in weekdays or (day == person.holiday and SUNDAY in weekdays)]
