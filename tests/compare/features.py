"""Random histories of a company that uses a random choice of the optional features, on top of what `init` writes."""

import json
import random
from datetime import UTC, datetime, timedelta

START = datetime(2026, 3, 23, 8, tzinfo=UTC)  # a Monday; Europe's summer time begins within the history
REPS, MANAGERS, DIRECTOR, CATCH_ALL, GROUP = ("ana", "ben", "eva", "rui"), ("joe", "lea"), "ines", "cat", "desk"
TERRITORIES = {"North": "ana", "South": "ben", "10000-49999": "eva", "20000-29999": "rui", "Shops": GROUP}
PLACES = ("North", "North", "South", "South", "10115", "20095", "Shops", "Nowhere", "Trial", "Control")
ACCOUNTS = {1: ("Acme", 70000), 2: ("Acme", 70000), 3: ("Acme", 70000), 4: ("Bolt", 9000), 5: ("Bolt", 9000), 6: ("Core", 300000)}
CUSTOMERS = 9
OUTCOMES = ("recovered", "recovered", "recovered", "partly", "lost", "lost", "declined", "duplicate", "not-a-complaint", "unreachable")
# Each feature's lines of closedloopd.conf, by the group that has them.
SETTINGS = {
    "uncovered days off": ("", "cover_days_off = false;"),
    "holidays": ("", 'closed = [ "2026-03-25", "2026-04-03..2026-04-06" ];'),
    "drills": ("", 'drill = { source = "survey"; answer = "drill.json"; at = [ "Wed 10:00" ]; };'),
    "pilot": ("", 'pilot = { left = "has-left"; };'),  # needs second scores
    "signals": ("", f'signals = {{ tell = [ "{DIRECTOR}" ]; key_accounts = "value >= 250000"; }};'),
    "digest": ("", f'digest = {{ readers = ( {{ to = "{DIRECTOR}"; every = "week"; }} ); }};'),
    "retention": ("", 'retention = { comments = "4 days"; people = "9 days"; };'),
    "budget": ("quiet", 'budget = "2 a week";'),
    "cooldown": ("quiet", 'quarantine = "14 days";'),
    "grouping": ("quiet", 'together = "1 hour";'),
    "no summary": ("quiet", "daily_summary = false;"),
    "second scores": ("reports", 'second_score = "30 days";'),
    "confirmations": ("reports", 'confirm = { source = "confirm"; percent = 100; };'),
    "wins": ("reports", 'wins = [ "wins" ];'),
}
FEATURES = (*SETTINGS, "zones", "team channel", "updates", "pages", "crm", "working deadline", "anonymous cases", "rollbacks")
FIELDS = """id = "id"; submitted = "submitted"; customer = "customer"; name = "name"; email = "email"; phone = "phone"; account = "account";
  territory = "territory"; comment = "comment"; contact_me = "contact_me"; nps = { at = "nps"; type = "number"; scale = [0, 10]; };
  value = { at = "value"; type = "number"; unit = "EUR"; }; finished = { at = "finished"; type = "flag"; };"""
# The feature that needs the source, its further fields, and its responses.
OTHER_SOURCES = {"shop": ("", 'territory = "territory"; nps = "nps";', ("territory=North nps=3", "nps=9")),
                 "contracts": ("pilot", 'contract = "contract";', ("contract=ended", "contract=renewed")),
                 "confirm": ("confirmations", 'reached = { at = "reached"; type = "flag"; };', ("reached=true", "reached=false"))}
RULES = """rules = (
  { name = "key-account"; when = "nps <= 8 and value >= 250000"; severity = "critical"; policy = "urgent"; },
  { name = "promoter"; when = "nps >= 10"; then = "thank"; },
  { name = "no-call"; when = "contact_me = no"; then = "note"; overrides = true; } );
"""
CHURN_RULE = """rule = { name = "has-left"; when = "contract = 'ended'"; then = "note"; };\n"""
URGENT = """policy = { name = "urgent"; version = 1; window = "4 hours"; least_notice = "1 working hour"; ladder = (
  { after = "0 minutes"; tell = [ "owner", "inform" ]; message = "alert"; at = "any time"; },
  { after = "2 hours"; tell = [ "manager" ]; message = "help-needed"; },
  { after = "window"; tell = [ "owner", "manager" ]; message = "window-missed"; },
  { after = "1 working day"; tell = [ "director" ]; message = "waiting-list"; repeat = "2 working days"; } ); };
"""


class Company:
    def __init__(self, seed):
        self.dice = random.Random(seed)
        self.features = {feature for feature in FEATURES if self.dice.random() < 0.3}
        self.features |= {"second scores"} if "pilot" in self.features else set()

    def main_file(self, initial):
        routes = f"""routes = (
  {{ when = "territory = 'Trial'"; owner = "ana"; mode = "shadow"; }},
  {{ when = "territory = 'Control'"; owner = "ben"; mode = "{"control" if "pilot" in self.features else "live"}"; }},
  {{ when = "value >= 250000"; owner = "territory"; inform = [ "{DIRECTOR}" ]; }},"""
        text = initial.replace("routes = (", routes).replace("kafka = {", 'kafka = { events = "events";')
        if "working deadline" in self.features:
            text = text.replace('window = "24 hours"', 'window = "1 working day"')
        groups = {"": "", "quiet": "", "reports": "at_least = 2;"}
        for feature, (group, line) in SETTINGS.items():
            groups[group] += f" {line}" * (feature in self.features)
        return text + "\n".join(f"{group} = {{ {lines} }};" if group else lines for group, lines in groups.items()) + "\n"

    def people(self):
        choice, rows = self.dice.choice, ["id,name,email,channels,time_zone,hours,manager,director,delegate,unit,until"]
        for i, who in enumerate((*REPS, *MANAGERS, CATCH_ALL, DIRECTOR)):
            is_leader = who in (*MANAGERS, DIRECTOR)
            peers = [other for other in ("", *(MANAGERS if is_leader else REPS)) if other != who]
            channels = choice(("team mail", "team mail", "mail team", "team")) if "team channel" in self.features else "mail"
            zone = choice(("Europe/Berlin", "America/New_York", "Asia/Tokyo", "")) if "zones" in self.features else ""
            days = choice(("Mo-Fr", "Mo-Fr", "Mo-We", "We-Fr"))
            if who in (CATCH_ALL, DIRECTOR):
                channels, days = "mail", "Mo-Fr"
            manager = "" if who == DIRECTOR else DIRECTOR if is_leader else MANAGERS[i % 2]
            until = "2026-03-30" if who in REPS and self.dice.random() < 0.1 else ""
            rows.append(f"{who},{who.title()} Lund,{who}@example.com,{channels},{zone},{days} 09:00-17:00,{manager},"
                        f"{'' if is_leader else DIRECTOR},{choice(peers)},Unit{i % 2},{until}")
        return "\n".join(rows) + "\n"

    def other_sources(self):
        return [name for name, (feature, *_) in OTHER_SOURCES.items() if not feature or feature in self.features]

    def source(self):
        options = 'updates = "7 days";' * ("updates" in self.features) + 'anonymous = "case";' * ("anonymous cases" in self.features)
        options += 'complete = "finished = yes"; settle = "10 minutes";' * ("pages" in self.features)
        return f'source = {{ name = "survey"; topic = "answers"; {options}\n  fields = {{ {FIELDS} }}; }};\n'

    def files(self, initial):
        """initial: the closedloopd.conf of `init`, with the channels of the staffing histories."""
        channels = ['{ name = "wins"; type = "slack"; url = "https://hooks.example.com/wins"; shared = true; }']
        channels += ['{ name = "crm"; url = "https://crm.example.com/{{key}}"; sync = true; }'] * ("crm" in self.features)
        return {
            "closedloopd.conf": self.main_file(initial),
            "people.csv": self.people(),
            "groups.csv": "group,member,hours,manager,assign\n"
                          f"{GROUP},eva;rui,Mo-Fr 09:00-17:00,joe,{self.dice.choice(('', 'round-robin', 'round-robin', 'least-loaded'))}\n",
            "territories.csv": "territory,owner\n" + "".join(f"{place},{owner}\n" for place, owner in TERRITORIES.items()),
            "channels.d/features.conf": f"channels = ( {', '.join(channels)} );\n",
            "rules.d/features.conf": RULES + CHURN_RULE * ("pilot" in self.features),
            "policies.d/urgent.conf": URGENT,
            "sources.d/survey.conf": self.source(),
            **{f"sources.d/{name}.conf": f'source = {{ name = "{name}"; topic = "{name}"; '
                                         f'fields = {{ id = "id"; customer = "customer"; {OTHER_SOURCES[name][1]} }}; }};\n'
               for name in self.other_sources()},
            "drill.json": json.dumps({"id": "drill", "customer": "drill", "name": "Dora Drill", "territory": "North", "nps": 0}),
        }


class History:
    """Case numbers and owners are guesses. An action that is refused is compared like any other."""

    def __init__(self, company):
        self.dice, self.features, self.now = company.dice, company.features, START
        self.other_sources, self.responses, self.reviews, self.owners = company.other_sources(), [], [], []
        self.lines = [f"# features: {', '.join(sorted(self.features))}", "config company", f"at {START:%a %F %R} UTC"]
        self.lines += ["commits fail once"] * ("rollbacks" in self.features)
        self.respond()
        steps = {self.respond: 6, self.respond_again: 2, self.respond_elsewhere: 1, self.complain: 2, self.review: 1, self.act: 9,
                 self.resolve: 3, self.converse: 3, self.wait: 8, self.disturb: 2, self.crowd: 1}
        for step in self.dice.choices(list(steps), list(steps.values()), k=self.dice.randint(15, 50)):
            step()
        self.lines.append("after 3 days")
        self.lines += [f'dump closedloopctl "{command}"' for command in ("reviews", "scores", "drills", "pilot", "signals")]
        self.lines += [f'dump closedloopctl "queue {who}"' for who in (*REPS, *MANAGERS)]

    def chance(self, probability):
        return self.dice.random() < probability

    def text(self, kind):
        return f"{kind}{len(self.lines)}"

    def time(self, *hours):
        return f'"{self.now + timedelta(hours=self.dice.choice(hours)):%F %R}"'

    def details(self, customer):
        """A customer's account may be known only from a later response."""
        account, value = ACCOUNTS.get(customer, ("", 0))
        options = [f"name=Name{customer}", f"email=address{customer}@example.org" * self.chance(0.8),
                   f"phone=+4930555010{customer}" * self.chance(0.4), f"account={account}" * (value > 0 and self.chance(0.75))]
        return " ".join(filter(None, options)), value

    def respond(self):
        customer, place, name = self.dice.randint(1, CUSTOMERS), self.dice.choice(PLACES), self.text("r")
        details, value = self.details(customer)
        who = self.dice.choice([f"customer=c{customer} {details}"] * 8 + [details, ""])
        score = self.dice.choice((0, 2, 2, 2, 4, 6, 6, 8, 10))
        more = self.dice.choice([""] * 8 + ["contact_me=no", f"submitted={self.time(-30, -200)}", f"written_at={self.time(-5, -120)}"])
        comment = self.dice.choice((self.text("comment"), self.text("comment"), f'"{self.text("comment")}. I will cancel my contract."'))
        self.lines.append(f'answer {name} source=survey {who} territory="{place}" nps={score} comment={comment} {more}'
                          + f" value={value}" * (value > 0) + " finished=true" * self.chance(0.6))
        self.responses.append(name)
        if score <= 6:
            self.owners.append(TERRITORIES.get(place, "joe"))

    def respond_again(self):
        name = self.dice.choice(self.responses)
        change = self.dice.choice(("nps=9", "nps=1", "nps=1 value=400000", "finished=true", "contact_me=no", f"comment={self.text('edit')}"))
        self.lines.append(self.dice.choice((f"kafka repeats {name}", *[f"answer {name} source=survey {change}"] * 3)))

    def respond_elsewhere(self):
        source = self.dice.choice(self.other_sources)
        self.lines.append(f"answer {self.text('r')} source={source} customer=c{self.dice.randint(1, CUSTOMERS)} "
                          + self.dice.choice(OTHER_SOURCES[source][2]))

    def complain(self):
        customer = self.dice.randint(1, CUSTOMERS)
        more = self.dice.choice(("", "", "", "severity=high", "owner=joe", "territory=South", "key=same"))
        self.lines.append(f"{self.dice.choice((*REPS, *MANAGERS))} opens {self.details(customer)[0]} comment={self.text('complaint')} {more}"
                          + f" customer=c{customer}" * self.chance(0.4))
        self.owners.append("joe")

    def review(self):
        customer, name = self.dice.randint(1, CUSTOMERS), self.text("r")
        if self.reviews and self.chance(0.6):
            self.lines.append(f"{self.dice.choice(REPS)} opens review={self.dice.choice(self.reviews)}")
            return
        self.lines.append(f"answer {name} source=survey customer=c{customer} {self.details(customer)[0]} "
                          f'territory="{self.dice.choice(PLACES)}" comment={self.text("review")} finished=true')
        self.reviews.append(name)
        self.responses.append(name)
        if self.chance(0.5):
            self.wait()
            self.lines.append(f"{self.dice.choice(REPS)} opens review={name}")

    def some_case(self):
        """Its number, and somebody who acts on it."""
        number = self.dice.randint(1, max(1, len(self.owners) * 2 // 3))
        owner = self.owners[number - 1] if self.owners else GROUP
        return number, owner if owner != GROUP and self.chance(0.8) else self.dice.choice((*REPS, *MANAGERS))

    def act(self):
        case, who = self.some_case()
        note, due, other = f"note={self.text('note')}", f"due={self.time(3, 26, 100, 400)}", self.dice.choice(REPS)
        action = self.dice.choice((
            *[f"contacts {case} by phone: spoke", f"attempts {case} by phone: voicemail", f"appoints {case} {due}"] * 3,
            *[f"assigns {case} to {other} {note}", f"promises {case} {note} {due}", f"keeps {case}"] * 2,
            f"plans {case} {due}", f"cancels {case}", f"refers {case} to {other} {note} {due}", f"reschedules {case} {note} {due}",
            f"declines {case} {note}", f"claims {case}", f"passes {case}", f"notes {case} {note}", f"escalates {case} {note}",
            f"reopens {case} {note}", f"amends {case} outcome={self.dice.choice(OUTCOMES)}", f"corrects {case} email=new{case}@example.org"))
        self.lines.append(f"{who} {action}")
        if self.chance(0.15):
            self.lines.append(f"{self.dice.choice((who, 'administrator'))} undoes {case}")

    def resolve(self):
        case, who = self.some_case()
        outcome = self.dice.choice(OUTCOMES)
        amount = f" amount={self.dice.choice((100, 2500))}" * (outcome == "lost" and self.chance(0.7))
        self.lines += [f"{who} contacts {case} by phone: spoke", f"{who} closes {case} as {outcome}{amount}"]

    def converse(self):
        case, who = self.some_case()
        words = f"note={self.text('message')}"
        self.lines.append(self.dice.choice((
            *[f"customer writes {case} {words}"] * 5, f"customer prefers {case} {words} due={self.time(5, 50)}",
            f"customer rejects {case} {words}", f"customer confirms {case}", f"{who} writes {case} note={self.text('reply')}",
            f"{who} dismisses {case}", f"{who} marks {case} as {self.dice.choice(('yes', 'no', 'stop'))}")))

    def wait(self):
        minutes = self.dice.choice((3, 20, 130, 290, 290, 730, 1450, 1450, 3010))
        self.now += timedelta(minutes=minutes)
        self.lines.append(f"after {minutes} minutes")
        self.lines += ["dump the pages"] * self.chance(0.1)

    def disturb(self):
        who, channel = self.dice.choice((*REPS, *MANAGERS)), self.dice.choice(("mail", "team", "mail-customers"))
        until = f"{self.now + timedelta(days=self.dice.choice((1, 2, 8))):%F} 00:00"
        if self.chance(0.3):
            self.lines.append(f"deliveries to {channel} {self.dice.choice(('fail temporarily', 'fail temporarily', 'fail permanently'))}")
            self.dice.choice((self.respond, self.converse))()
            self.now += timedelta(minutes=40)
            self.lines += ["after 40 minutes", f"deliveries to {channel} are accepted again"]
            return
        self.lines.append(self.dice.choice((
            *[f"{who} is away until {until}"] * 4, f"{who} is back", "restart",
            f'{DIRECTOR} silences territory=North until="{until}" reason=Recall', f"customer c{self.dice.randint(1, CUSTOMERS)} is forgotten",
            *["drill"] * 3 * ("drills" in self.features))))

    def crowd(self):
        self.lines.append("the service is busy")
        for _ in range(self.dice.randint(2, 6)):
            self.dice.choice((self.respond, self.respond, self.respond_again, self.act, self.complain))()
        self.lines.append("the service is free again")
