"""The ways in which a response can arrive that a scenario cannot describe, as lines for tests/year/player.c.

Records come again at earlier offsets, in other partitions and from the dead letters. Staff enter complaints with their own rights instead
of the administrator's, reply to messages and ask for links."""

import json
import random
from datetime import UTC, datetime

START, HOUR = 1772442000, 3600  # Monday 2026-03-02 09:00 UTC
REPS = ("ana", "ben", "eva")
TERRITORIES = {"North": "ana", "South": "ben", "West": "eva"}
CUSTOMERS, RESPONSES = 4, 8
CALLER = 9  # a customer who only complains by phone, and has no ID
FIELDS = """id = "id"; submitted = "submitted"; customer = "customer"; name = "name"; email = "email"; account = "account";
  territory = "territory"; comment = "comment"; nps = "nps"; finished = { at = "finished"; type = "flag"; };"""
POLL = 'poll = { url = "https://surveys.example.com/responses?since={{since}}"; items = "responses"; };'
SHARED = """time_zone = "UTC"; operators = [ "joe" ]; absences = [ "absences.csv" ];
policies = ( { name = "one-day"; window = "24 hours"; reopens = "14 days"; },
  { name = "alone"; window = "24 hours"; joins = "nothing"; } );
channels = ( { name = "mail"; type = "email"; smtp = "smtp://127.0.0.1:9"; tls = "none"; from = "loop@example.com"; },
  { name = "team"; type = "slack"; url = "https://hooks.example.com/team"; team = true; } );
web = { listen = "127.0.0.1:9"; url = "https://loop.example.com"; key = { file = "link.key" }; };
rules = ( { name = "detractor"; when = "nps <= 6"; policy = "one-day"; },
  { name = "lost"; when = "nps = 0"; severity = "critical"; policy = "one-day"; },
  { name = "threat"; when = "comment contains 'lawyer'"; severity = "high"; policy = "alone"; } );
routes = ( { when = "exists territory"; owner = "territory"; }, { owner = "joe"; } );
"""


class Installation:
    def __init__(self, seed):
        self.dice = random.Random(seed)
        self.now, self.offset, self.places = START, 0, []

    def maybe(self, text, probability=0.5):
        return text * (self.dice.random() < probability)

    def files(self):
        source = [self.maybe('updates = "7 days";', 0.7), self.maybe('complete = "finished = yes"; settle = "10 minutes";'),
                  self.maybe('tombstones = "ignore";'), self.maybe(POLL, 0.3)]
        lines = [SHARED, f"""kafka = {{ brokers = "127.0.0.1:9"; {self.maybe('dead_letters = "dead";')} }};""",
                 f'source = {{ name = "s"; topic = "answers"; {" ".join(source)}\n  fields = {{ {FIELDS} }}; }};',
                 self.maybe('signals = { tell = [ "joe" ]; };')]
        # The player's mail server refuses an address that begins with "unknown".
        contacts = ("{}@example.com,mail",) * 3 + ("{}@example.com,team mail", "{}@example.com,team", "unknown.{}@example.com,mail")
        people = [f"{who},{who.title()} Lund,{self.dice.choice(contacts).format(who)},joe," for who in REPS]
        people.append(f"joe,Joe Lund,joe@example.com,mail,,{self.dice.choice(REPS)}")
        return {"closedloopd.conf": "\n".join(lines) + "\n",
                "people.csv": "id,name,email,channels,manager,delegate\n" + "".join(f"{row}\n" for row in people),
                "link.key": "not a secret, only a test\n",
                "absences.csv": "person,from,until\n" + self.maybe("joe,2026-03-03,2026-03-06\n"),
                "territories.csv": "territory,owner\n" + "".join(f"{place},{owner}\n" for place, owner in TERRITORIES.items())}

    def response(self):
        dice = self.dice
        number = dice.randrange(RESPONSES)
        customer = number % CUSTOMERS
        record = {"id": f"r{number}", "name": f"Name {customer}", "account": f"Firm {customer}",
                  "territory": list(TERRITORIES)[customer % len(TERRITORIES)]}
        submitted = datetime.fromtimestamp(self.now - dice.choice((0, 0, 5 * HOUR)), UTC)
        optional = {"customer": f"c{customer}", "nps": dice.choice((1, 2, 5, 9)), "finished": dice.random() < 0.7,
                    "comment": dice.choice(("Late", "Rude", "Broken", "My lawyer will write")), "submitted": f"{submitted:%FT%TZ}"}
        optional["email"] = f"address{customer}@example.org"
        return json.dumps(record | {key: value for key, value in optional.items() if dice.random() < 0.8})

    def deliver(self):
        dice = self.dice
        if self.places and dice.random() < 0.3:
            place = dice.choice(self.places)
        else:
            self.offset += 1
            place = (dice.choice((0, 0, 0, 1)), dice.choice((0, 0, 0, 0, 1)), self.offset)
            self.places.append(place)
        value = dice.choice([[self.response()]] * 10 + [["not JSON"], []])
        return "deliver", "s", dice.choice(("live",) * 6 + ("reread", "reread", "replay", "lost")), *place, dice.choice((0, 0, 2 * HOUR)), *value

    def complain(self):
        dice = self.dice
        customer = dice.choice((*range(CUSTOMERS), CALLER, CALLER))
        fields = [f"key=k{self.now}", f"comment={dice.choice(('Phoned', 'Phoned', 'Has a lawyer'))}",
                  f"name={dice.choice((f'Name {customer}', f'Name {customer}', 'Somebody Else'))}",
                  self.maybe(f"customer=c{customer}") * (customer != CALLER),
                  self.maybe(f"email=address{customer}@example.org", 0.7), self.maybe(f"territory={dice.choice(list(TERRITORIES))}"),
                  self.maybe(f"owner={dice.choice(REPS)}", 0.3), self.maybe(f"severity={dice.choice(('high', 'critical'))}", 0.3)]
        return "complain", dice.choice((*REPS, "joe")), dice.choice(("person", "person", "token", "administrator")), *filter(None, fields)

    def close(self):
        """The first step makes sure that the customer has a case."""
        customer, outcome = f"c{self.dice.randrange(CUSTOMERS)}", self.dice.choice(("recovered", "lost"))
        if self.dice.random() < 0.4:
            customer = f"address{CALLER}@example.org"
            yield "complain", "joe", "administrator", f"key=k{self.now}", "comment=Phoned", f"name=Name {CALLER}", f"email={customer}"
        else:
            response = {"id": f"x{self.now}", "customer": customer, "nps": 2, "finished": True}
            yield "deliver", "s", "live", 2, 0, self.now, 0, json.dumps(response)
        yield "act", customer, '"act": "contact", "by": "joe"'
        yield "act", customer, f'"act": "close", "by": "joe", "outcome": "{outcome}"'
        if self.dice.random() < 0.25:
            yield from self.complain_later(customer)

    def complain_later(self, customer):
        """The case can no longer reopen, and the author may not have had access to it."""
        self.now += 16 * 24 * HOUR
        territory, rep = self.dice.choice(list(TERRITORIES.items()))
        who = f"email={customer}" if "@" in customer else f"customer={customer}"
        yield ("complain", rep, self.dice.choice(("person", "token")), f"key=k{self.now}", "comment=Again", "name=Name 1",
               who, f"territory={territory}")

    def steps(self):
        dice = self.dice
        who = dice.choice((*REPS, "joe", "nobody"))
        return dice.choices((
            lambda: [self.deliver()], lambda: [self.complain()], self.close, lambda: [("link", who)],
            lambda: [("reply", who, dice.randint(0, 6), dice.choice(("mail", "button")), f"m{dice.randrange(4)}")]), (12, 5, 2, 1, 1))[0]()

    def lines(self, configuration):
        """`health` turns the checks of the mapping on."""
        yield from (f"{START}\tstart\t{configuration}", f"{START}\thealth\ts")
        for _ in range(self.dice.randint(20, 50)):
            self.now += self.dice.choices((60, 900, 5 * HOUR, 30 * HOUR), (6, 2, 1, 1))[0]
            yield from ("\t".join(map(str, (self.now, *step))) for step in self.steps())
        for step in ("health", "s"), ("ask", "cases", "--limit", 100), ("ask", "scores"):
            yield "\t".join(map(str, (self.now + HOUR, *step)))
