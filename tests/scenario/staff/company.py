"""The people of a random company, and its configuration files."""

import json
import subprocess
from dataclasses import dataclass, field, replace
from datetime import UTC, date, datetime, time, timedelta
from zoneinfo import ZoneInfo

START = datetime(2026, 1, 5, tzinfo=UTC)  # a Monday; no history begins earlier
MINUTE, HOUR, DAY = timedelta(minutes=1), timedelta(hours=1), timedelta(days=1)
NEVER = START + 1000 * DAY
REPS, MANAGERS, DIRECTOR, CATCH_ALL = ("ana", "ben", "eva", "rui"), ("joe", "lea"), "ines", "cat"
GROUP, ROOM = "desk", "team"
NIGHT_GROUP, NIGHT_WORKER, NIGHT_ZONE = "nights", "kim", "America/New_York"  # they exist only as a night desk
MEMBERS = {GROUP: ("eva", "rui"), NIGHT_GROUP: ("ana", "rui")}  # by group
UNIT = "West"
OPENS, CLOSES = 9 * HOUR, 17 * HOUR
SPECIALIST = "ben"  # gets the severe cases
WEEKDAYS = {"Mo-Fr": range(5), "Mo-We": range(3), "Mo-Tu": range(2), "We-Fr": range(2, 5), "Mo-Su": range(7),
            "": range(5)}
ZONES = {name: ZoneInfo(name) for name in ("UTC", "America/New_York")}


def people_of(party):
    return set(MEMBERS.get(party, (party,)))


@dataclass(frozen=True)
class Person:
    manager: str = ""
    director: str = ""
    delegate: str = ""
    days: str = "Mo-Fr"  # empty: no working hours
    channels: str = "mail"
    leaves: datetime = NEVER  # a midnight in their zone
    zone: str = "UTC"
    holiday: date | None = None
    unit: str = ""
    opens: timedelta = OPENS
    closes: timedelta = CLOSES  # beyond 24 hours: on the next day
    duty: tuple = ()  # only in the calendar for one case: the start and end of each part of the shift

    def hours(self):
        return self.days and f"{self.days} {self.opens // HOUR:02}:00-{self.closes // HOUR % 24:02}:00"

    def local(self, at):
        return at.astimezone(ZONES[self.zone])

    def day(self, at):
        return self.local(at).date()

    def instant(self, day, time_of_day=0 * HOUR):
        """When their clock shows this time; one beyond 24 hours is on the next day. A time that the clock skips is the
        moment of the change.

        The result is in UTC, because Python ignores a clock change in arithmetic on local times."""
        local = datetime.combine(day, time(), ZONES[self.zone]) + time_of_day
        is_skipped = local.utcoffset() < local.replace(fold=1).utcoffset()
        return (local.replace(minute=0, second=0) if is_skipped else local).astimezone(UTC)

    def clock(self, at, day):
        """The inverse of instant()."""
        return self.local(at).replace(tzinfo=None) - datetime.combine(day, time())

    def next_midnight(self, at):
        return self.instant(self.day(at) + DAY)

    def works_on(self, day):
        """A person without working hours counts as working Monday to Friday."""
        return day.weekday() in WEEKDAYS[self.days] and day != self.holiday

    def works_today(self, at):
        return self.works_on(self.day(at))

    def has_day_off(self, day):
        return day.weekday() < 5 and day.weekday() not in WEEKDAYS[self.days] and day != self.holiday


def night_row():
    return Person(MANAGERS[1], days="Mo-Su", zone=NIGHT_ZONE, opens=20 * HOUR, closes=32 * HOUR)


GROUP_ROWS = {GROUP: Person(MANAGERS[0]), NIGHT_GROUP: night_row()}


def plain_people():
    reps = {rep: Person(MANAGERS[i % 2]) for i, rep in enumerate((*REPS, CATCH_ALL))}
    return reps | dict.fromkeys(MANAGERS, Person(DIRECTOR)) | {DIRECTOR: Person()}


@dataclass(frozen=True)
class Company:
    people: dict = field(default_factory=plain_people)
    assign: str = ""  # the groups' column
    covers_days_off: bool = False
    has_working_window: bool = False  # 8 working hours instead of `window`
    has_reassigning_step: bool = False  # gives an open case to the owner's manager
    window: timedelta = DAY
    budget: int = 0  # new cases for each person and week; 0: no limit
    plans: tuple = ()  # of duty

    def changed(self, who, **columns):
        return replace(self, people=self.people | {who: replace(self.people[who], **columns)}) if who in self.people else self

    def without(self, who):
        return replace(self, people={other: person for other, person in self.people.items() if other != who})

    def window_text(self):
        return "8 working hours" if self.has_working_window else f"{self.window // HOUR} hours"

    def people_csv(self):
        rows = ["id,name,email,channels,hours,manager,director,delegate,until,time_zone,holidays,unit"]
        for who, p in self.people.items():
            hours, until = p.hours(), f"{p.day(p.leaves) - DAY}" * (p.leaves < NEVER)
            holidays = f"{p.holiday}.ics" if p.holiday else ""
            rows.append(",".join((who, who.title(), f"{who}@example.com", p.channels, hours, p.manager, p.director, p.delegate, until,
                                  p.zone, holidays, p.unit)))
        return "\n".join(rows) + "\n"

    def groups_csv(self):
        rows = ["group,member,hours,time_zone,manager,assign"]
        for group in (GROUP, *{plan.who for plan in self.plans} & {NIGHT_GROUP}):
            row = GROUP_ROWS[group]
            rows.append(",".join((group, ";".join(MEMBERS[group]), row.hours(), row.zone, row.manager, self.assign)))
        return "\n".join(rows) + "\n"

    def more_options(self):
        """The lines that are added to the main file."""
        lines = ["cover_days_off = false;"] * (not self.covers_days_off)
        lines += [f'quiet = {{ budget = "{self.budget} a week"; }};'] * (self.budget > 0)
        for plan in self.plans:
            lines.append(f'units = ( {{ name = "{plan.unit}"; {plan.option()} }} );' if plan.unit else plan.option())
        return lines

    def write(self, folder):
        """Writes the files that differ from those of base_write(), which are beside the folder."""
        main = (folder.parent / "example/closedloopd.conf").read_text(encoding="utf-8")
        if not all(person.days for person in self.people.values()):
            main = main.replace("\nhours =", "\n# hours =")
        main = main.replace('window = "24 hours"', f'window = "{self.window_text()}"')
        if self.has_reassigning_step:
            step = '{ after = "6 working hours"; tell = [ "manager" ]; message = "help-needed"; reassign = true; },'
            main = main.replace('{ after = "window";', step + '\n    { after = "window";')
        files_write(folder, {
            "closedloopd.conf": main + "".join(f"{line}\n" for line in self.more_options()),
            "people.csv": self.people_csv(),
            "groups.csv": self.groups_csv(),
        })
        files_write(folder, {plan.file: plan.csv() for plan in self.plans if plan.rows})
        files_write(folder, {f"{p.holiday}.ics": holiday_calendar(p.holiday) for p in self.people.values() if p.holiday})


def holiday_calendar(day):
    """The holiday repeats each year, so that operators get no warning about a calendar that runs out."""
    lines = ("BEGIN:VCALENDAR", "VERSION:2.0", "BEGIN:VEVENT", "UID:holiday", f"DTSTART;VALUE=DATE:{day:%Y%m%d}", "RRULE:FREQ=YEARLY",
             "SUMMARY:Holiday", "END:VEVENT", "END:VCALENDAR")
    return "".join(f"{line}\r\n" for line in lines)


def files_write(folder, files):
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text, encoding="utf-8")


def base_write(folder, ctl):
    """Writes init's configuration, and adds a route by severity, customer messages, a team channel and a mail channel for each person."""
    responses = ({"id": f"r{i}", "customer": f"c{i}", "email": f"c{i}@example.org", "territory": "ana", "nps": i % 11,
                  "comment": "The part came late"} for i in range(22))
    files_write(folder.parent, {"sample.json": "\n".join(map(json.dumps, responses))})
    subprocess.run([ctl, "init", folder, "--yes", "--sample", folder.parent / "sample.json", "--topic", "answers",
                    "--brokers", "127.0.0.1:1", "--time-zone", "UTC", "--hours", "Mo-Fr 09:00-17:00",
                    "--rep", f"{CATCH_ALL}@example.com", "--manager", f"{MANAGERS[0]}@example.com"], check=True, capture_output=True)
    main = (folder / "closedloopd.conf").read_text(encoding="utf-8")
    main = main.replace('# { when = "exists territory"', '{ when = "exists territory"')
    main = main.replace("\nrules = (", '\nrules = (\n  { name = "threat"; when = "nps = 0"; severity = "high"; policy = "default"; },')
    main = main.replace("\nroutes = (", f'\nroutes = (\n  {{ when = "severity = \'high\'"; owner = "{SPECIALIST}"; }},')
    channels = [f'{{ name = "mail-{who}"; type = "email"; smtp = "smtp://{who}.example.com"; from = "loop@example.com"; }}'
                for who in (*plain_people(), "customers")]
    channels.append(f'{{ name = "{ROOM}"; type = "slack"; url = "https://hooks.example.com/team"; team = true; }}')
    files_write(folder, {
        "closedloopd.conf": main + 'customer_messages = { channel = "mail-customers"; per_address = 20; };\n'
        'web = { listen = "127.0.0.1:8080"; url = "https://loop.example.com"; key = { file = "link.key" }; };\n',
        "link.key": "only-for-scenarios-0123456789abcdef0123456789abcdef\n",
        "channels.d/more.conf": "channels = (\n" + ",\n".join(channels) + "\n);\n",
        "territories.csv": "territory,owner\n" + "".join(f"{owner},{owner}\n" for owner in (*REPS, GROUP)),
    })
