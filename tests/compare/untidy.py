"""Untidy responses against random rules, routes and territory tables, as lines for tests/year/player.c.

Each installation's producer has only a few bad habits, so that an intended difference in one of them hides little else. All responses are
first explained, as by `map test`, which changes nothing, and then read."""

import json
import random

START, HOUR = 1772442000, 3600  # Monday 2026-03-02 09:00 UTC
PEOPLE = ("ana", "ben", "eva", "pia", "sam", "joe")
# By field, because a condition that contradicts itself is refused.
CLAUSES = (("value >= 10000", "value < 50"), ("exists kind", "not exists kind", "kind = 'Billing'", "kind matches /^.?B/"),
           ("reasons contains 'Delivery'", "reasons contains 'Delivery, damaged goods'", "reasons in ['Price']", "reasons not contains 'Price'"),
           ("country in ['DE', 'AT']", "country != 'DE'"), ("band = '$$$'", "exists band"), ("contact_me = yes", "csat <= 2"),
           ("exists comment", "threatens_to_leave", "exists name", "exists account"))
EXCLUSIONS = ("value < 50", "reasons contains 'Delivery'", "exists kind", "contact_me = no", "email contains '@example.com'")
ROWS = ("North", "N*", "Region 1", "Region 1*", "Region *", "B1", "B*", "B", "B1-B9", "01000-19999", "10000-14999", "10115", "10",
        '"60*, 61*"', '"East, West"', "DE *", "DE 10000-DE 19999", "N1", "N10-N22", "2A", "None", "*")
CLEAN = {
    "nps": (0, 2, 2, 5, 7, 8, 10), "csat": (1, 4), "value": (12, 950, 12500, 300000), "kind": ("Billing", "Service"), "band": ("low", "high"),
    "reasons": (["Delivery"], ["Price"], ["Delivery", "Price"]), "country": ("DE", "FR"), "contact_me": (True, True, False),
    "territory": ("North", "Region 1", "10115", "04109", "60311", "B1", "West"), "owner": ("eva", "pia"), "name": ("Marta Reis",),
    "account": ("Acme", "Bolt"), "email": ("marta@example.org",), "phone": ("+49 30 5550100",),
    "comment": ("The part came late", "I will cancel my contract."),
}
TEXTS = ("kind", "band", "country", "name", "account", "comment", "territory", "owner", "reasons")
# Each habit names the keys that it spoils, and their values.
HABITS = {
    "fixed decimals": (("value",), ("950.000", "12.500", "12500.000", "0.750", "12.50", "300.000")),
    "grouped digits": (("value",), ("12,500", "1 200", "1.200,50", "1,200.50", "1.200.000", "€ 12500", "12500 EUR", "(950)", "12k")),
    "scores as text": (("nps", "csat"), ("2", "2.0", "2,5", "2/10", "2 stars", "0 - Not at all likely", "Poor", "Don't know", 99, [2])),
    "null words": ((*TEXTS, "value", "nps", "email", "customer"), ("N/A", "null", "None", "-", "undefined", "", " ", None, [], {})),
    "template variables": ((*TEXTS, "value", "email", "customer"), ("{{x}}", "${e://Field/x}", "%%x%%", "*|X|*", "{{title}} Reis")),
    "brackets": (TEXTS, ("[Billing]", '["billing"]', "$$$", "<none>", "*Gold*", "{Service}", "[A1]", "%VIP%")),
    "choices with commas": (("reasons",), (["Delivery, damaged goods"], ["Delivery, damaged goods", "Price"], ["Price; Delivery"])),
    "choices as a string": (("reasons",), ("Delivery", "Delivery, Price", "Price;Delivery", "Delivery, damaged goods")),
    "arrays and objects": (("kind", "country", "value", "contact_me", "territory"), (["DE"], ["DE", "FR"], {"value": 1}, [[1]])),
    "flags as text": (("contact_me",), ("yes", "Nein", "0", "x", "maybe", 1)),
    "letter case": (("kind", "country", "owner", "territory"), ("billing", "BILLING ", "de", "EVA", "eva@example.com", "north", "Nora Gone")),
    "postcodes": (("territory",), ("D-10115", "10115-2345", "DE 10115", 4109, "B1 1AA", "b11aa", "N12 8AA", "N1 2AB", "20090", "10 115")),
    "longer names": (("territory",), ("Region 1 North", "Region 12", "Region 1-A", "B1-Nord", "Northeast", "DE West", "East")),
    "odd customers": (("customer",), ("guest", "0", 17, "noreply@shop.example", "[id]", "xxx", "Marta@Example.org")),
    "odd IDs": (("id",), ("r1", 7, "", None, True, "[id]", "null")),
    "odd times": (("submitted",), ("2026-03-01", "2026-02-01T10:00:00Z", "2027-01-01T00:00:00Z", 1772441000, "yesterday")),
    "previews": (("channel",), ("preview",)),
}
BROKEN_RECORDS = ("not JSON", "[1, 2]", "{}", '{"id": "cut')


class Installation:
    def __init__(self, seed):
        self.dice = random.Random(seed)
        self.habits = self.dice.sample(sorted(HABITS), self.dice.randint(1, 3))

    def maybe(self, text, probability=0.25):
        return text * (self.dice.random() < probability)

    def condition(self):
        return self.dice.choice((" and ", " or ")).join(map(self.dice.choice, self.dice.sample(CLAUSES, self.dice.randint(1, 2))))

    def source(self):
        value = self.maybe('unit = "EUR"; ', 0.6) + self.maybe(f'decimal_mark = "{self.dice.choice(".,")}"; ')
        return f"""source = {{ name = "s"; topic = "answers"; ignore = "channel = 'preview'"; {self.maybe('anonymous = "case";')}
  {self.maybe('updates = "7 days";')}
  fields = {{ id = "id"; submitted = "submitted"; customer = "customer"; name = "name"; email = "email"; phone = "phone"; account = "account";
    territory = "territory"; comment = "comment"; contact_me = "contact_me"; owner = "owner"; channel = "channel"; nps = "nps";
    csat = {{ at = "csat"; scale = [1, 5]; }}; value = {{ at = "value"; type = "number"; {value}}};
    kind = {{ at = "kind"; {self.maybe('placeholders = [ "Service" ]; ')}}}; country = "country";
    band = {{ at = "band"; label = "Price band"; }}; reasons = {{ at = "reasons"; type = "list"; label = "Reasons"; }}; }}; }};"""

    def files(self):
        dice = self.dice
        rules = ['{ name = "detractor"; when = "nps <= 6"; }', '{ name = "no-score"; when = "exists comment"; then = "review"; }',
                 f'{{ name = "excluded"; when = "{dice.choice(EXCLUSIONS)}"; then = "note"; overrides = true; }}']
        rules += [f'{{ name = "rule{i}"; when = "{self.maybe("nps <= 8 and ", 0.7)}({self.condition()})"; '
                  f'severity = "{dice.choice(("normal", "high"))}"; }}' for i in range(2)]
        routes = [f'{{ when = "{self.condition()}"; owner = "{owner}"; }}' for owner in ("pia", "sam")]
        routes += ['{ when = "exists owner"; owner = "field:owner"; }', '{ when = "exists territory"; owner = "territory"; }']
        dice.shuffle(routes)
        lines = ['time_zone = "UTC"; operators = [ "joe" ];',
                 'kafka = { brokers = "127.0.0.1:9"; }; policy = { name = "one-day"; window = "24 hours"; };',
                 'channel = { name = "mail"; type = "email"; smtp = "smtp://127.0.0.1:9"; tls = "none"; from = "loop@example.com"; };',
                 self.maybe('signals = { tell = [ "joe" ]; key_accounts = "value >= 250000"; };'), self.source(),
                 "rules = (\n  " + ",\n  ".join(rules) + " );", "routes = (\n  " + ",\n  ".join([*routes, '{ owner = "joe"; }']) + " );"]
        return {"closedloopd.conf": "\n".join(lines) + "\n",
                "people.csv": "id,name,email,manager\n" + "".join(
                    f"{who},{who.title()} Lund,{who}@example.com,{'joe' * (who != 'joe')}\n" for who in PEOPLE),
                "territories.csv": "territory,owner\n" + "".join(f"{row},{dice.choice(PEOPLE[:5])}\n" for row in dice.sample(ROWS, 10))}

    def record(self, number):
        dice = self.dice
        if dice.random() < 0.02:
            return dice.choice(BROKEN_RECORDS)
        record = {"id": f"r{number}", "customer": f"c{number}"}
        record |= {key: dice.choice(values) for key, values in CLEAN.items() if dice.random() < {"nps": 0.9, "owner": 0.2}.get(key, 0.6)}
        for habit in self.habits:
            keys, values = HABITS[habit]
            record |= {dice.choice(keys): dice.choice(values)} if dice.random() < 0.6 else {}
        return json.dumps(record, ensure_ascii=False)

    def lines(self, configuration):
        """The first `health` turns the checks of the mapping on."""
        records = [self.record(number) for number in range(24)]
        steps = [("start", configuration), *(("explain", "s", record) for record in records), ("health", "s")]
        yield from ("\t".join(map(str, (START, *step))) for step in steps)
        for i, record in enumerate(records):
            yield f"{START + 60 * i}\trecord\ts\t{record}"
            yield f"{START + 60 * i}\thealth\ts"
        for step in ("audit", "s"), ("ask", "cases", "--limit", 100), ("ask", "scores"), ("ask", "accounts"):
            yield "\t".join(map(str, (START + 2 * HOUR, *step)))
