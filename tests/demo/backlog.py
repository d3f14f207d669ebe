"""backlog - half a year of history for the demo's digest and for `make demo KEEP=1`, played in virtual time by tests/year/player.c.

Scores, departments and airlines come from the airport survey; everything else is made up. The reps get quicker, and complaints about
baggage fall after an improvement. About a quarter of the complaints come from business travellers, whose companies are the accounts."""

from __future__ import annotations

import json
import random
import subprocess
import time
from collections import Counter
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from pathlib import Path

from harness.core import CTL, answers, instant_text, unhappy

HOUR, DAY = 3600, 86400
DAYS, RESPONSES_PER_DAY, FIXED_DAYS_AGO = 183, 40, 70
REPS = {"UKI": "ana", "EMEA-North": "ben", "APAC-East": "dan"}
GIVEN_NAMES = ("Amara", "Björn", "Chloé", "Diego", "Elif", "Farid", "Grace", "Hana", "Ivan", "José", "Kenji", "Leila", "Mateo", "Nora", "Priya")
FAMILY_NAMES = ("Adeyemi", "Brandt", "Costa", "Dubois", "Evans", "García", "Haddad", "Ito", "Kowalski", "Müller", "Nguyen", "O'Brien", "Patel",
                "Rossi", "Singh", "Weber", "Yilmaz")
COMMENTS = (
    "I was charged twice for parking, and the invoice has still not been corrected.",
    "Still waiting for the refund you promised three weeks ago.",
    "We waited ninety minutes in the queue at security with two small children.",
    "The staff at the transfer desk were rude and sent us to the wrong terminal.",
    "My suitcase arrived damaged and nobody called back.",
    "Far too expensive: eleven dollars for a coffee and a dry sandwich.",
    "The restrooms near our gate were dirty and had no soap.",
    "The app would not let me log in, so I lost my lounge booking.",
    "Delivery of my delayed bag took five days.",
    "No information about the gate change. We only made it by luck.")
CAUSES = ("billing", "billing", "expectation", "people", "delivery", "expectation", "product", "product", "delivery", "people")
WEIGHTS = (4, 3, 2, 2, 4, 1, 1, 1, 4, 1)
VISITOR_ACCOUNT = "Hotel Sol"           # the visitor's own case belongs to it, so it is never lost
ACCOUNTS = {                            # annual revenue in EUR, by territory
    "UKI": {VISITOR_ACCOUNT: 48000, "Ashdown Engineering": 36000, "Blackwater Foods": 14500, "Calder & Finch": 22000, "Dunmore Pharma": 54000,
            "Eastgate Insurance": 31000, "Fenwick Tours": 42000, "Glenarm Textiles": 9500, "Harbourside Media": 12000, "Kestrel Software": 27500,
            "Larkfield College": 8000, "Marlow Freight": 19000, "Oakhurst Legal": 16500, "Pennine Energy": 38000, "Redcliffe Events": 11000,
            "Shannon Instruments": 24000, "Thornbury Travel": 45000, "Westbrook Architects": 7500},
    "EMEA-North": {"Aalto Marine": 33000, "Bergström Timber": 18000, "De Wit Logistics": 41000, "Fjordvik Seafood": 13500, "Hansen Wind": 52000,
                   "Lindqvist Design": 8500, "Nordlicht Reisen": 29000, "Skagen Medical": 21000, "Vandermeer Flowers": 10500},
    "APAC-East": {"Aozora Robotics": 46000, "Daehan Displays": 35000, "Formosa Cycles": 15000, "Hanbit Games": 12500, "Jade River Trading": 26000,
                  "Kowloon Garments": 9000, "Minato Shipping": 39000, "Sakura Holidays": 30000, "Tsubame Optics": 17500}}
ACCOUNT_CUSTOMERS_MIN = 3
ABSENCES = {"dan": 2, "joe": 3}         # a week's leave, starting this many Mondays from now

Line = tuple[float, str, str, str]      # time, then the player's words


def customer_name(index: int) -> str:
    return f"{GIVEN_NAMES[index % len(GIVEN_NAMES)]} {FAMILY_NAMES[index % len(FAMILY_NAMES)]}"


def handling(rng: random.Random, at: float, age: float, response: dict, cause: str, may_quote: bool) -> Iterator[Line]:
    account = response["account"]
    rep = "cleo" if account.get("department") == "Boarding area B" else REPS[account["territory"]]

    def act(hours: float, kind: str, **fields: object) -> Line:
        return at + hours * HOUR, "act", response["customer"]["id"], json.dumps({"act": kind, "by": rep, **fields})[1:-1]

    is_late = rng.random() < .06 + .35 * age / DAYS
    wait = rng.uniform(25, 70) if is_late else rng.triangular(.2, 23, 1)
    if rng.random() < .2:
        yield act(wait / 2, "attempt", result="voicemail")
    if age < 1.5 and rng.random() < .75:     # left for the visitor
        return
    yield act(wait, "contact")
    outcome = rng.choices(("recovered", "partly", "lost"), (4, 3, 3) if is_late or cause == "billing" else (7, 2, 1))[0]
    closed = wait + (rng.uniform(130, 500) if rng.random() < (.4 if cause == "billing" else .08) else rng.uniform(.1, 72))
    if cause == "billing":
        yield act(wait + .01, "commit", what="Refund", due=instant_text(datetime.fromtimestamp(int(at + (wait + 96) * HOUR), UTC)))
        yield act(closed - .01, "kept")
    yield act(closed, "close", outcome=outcome, cause=cause, may_quote=may_quote)
    if outcome == "lost" or rng.random() < .4:      # no answer from the customer
        return
    if rng.random() < (.08 if outcome == "recovered" else .35):
        yield at + (closed + 5) * HOUR, "customer", response["customer"]["id"], "reject\tNothing has changed."
        yield act(closed + 15, "contact")
        yield act(closed + 30, "close", outcome=rng.choice(("recovered", "lost")), cause=cause)
    else:
        yield at + (closed + 5) * HOUR, "customer", response["customer"]["id"], "confirm"


def responses(now: float) -> Iterator[tuple[float, dict, list[Line]]]:
    """Yields the time, the response and its follow-up."""
    rng = random.Random(1)
    quoted: dict[str, list[float]] = {comment: [] for comment in COMMENTS}      # ages; a digest should not quote the same words twice
    for index, response in enumerate(answers(DAYS * RESPONSES_PER_DAY)):
        age = rng.uniform(0, 1.3 if rng.random() < .015 else DAYS)     # today is busy
        at = now - age * DAY
        response["submitted_at"] = instant_text(datetime.fromtimestamp(int(at), UTC))
        response["customer"] |= {"name": customer_name(index), "phone": f"+1 {rng.choice((415, 510, 650))} 555 01{rng.randrange(100):02}"}
        response["account"] |= {"territory": rng.choice(("UKI", *REPS)), "value": rng.randrange(200, 5000, 50)}
        comment, cause = rng.choices(list(zip(COMMENTS, CAUSES, strict=True)), WEIGHTS)[0]
        if unhappy(response) and cause == "delivery" and age < FIXED_DAYS_AGO and rng.random() < .65:
            response["answers"] = {"nps": 8, "csat": 4}
        follow_up = []
        if unhappy(response):
            response["answers"]["comment"] = comment
            may_quote = all(abs(age - other) > 10 for other in quoted[comment])
            quoted[comment] += [age] * may_quote
            follow_up = list(handling(rng, at, age, response, cause, may_quote))
        yield at, response, follow_up


def customers(now: float) -> Iterator[Line]:
    """Assigns complaints to accounts in order of time, so that an account does not complain again after it is lost."""
    rng = random.Random(2)
    active = {territory: list(names) for territory, names in ACCOUNTS.items()}
    complaints: Counter[str] = Counter()
    for at, response, follow_up in sorted(responses(now), key=lambda item: item[0]):
        territory = response["account"]["territory"]
        is_lost = any('"outcome": "lost"' in fields for *_, fields in follow_up)
        name = min(rng.sample(active[territory], 2), key=complaints.__getitem__)
        may_leave = name != VISITOR_ACCOUNT and complaints[name] >= ACCOUNT_CUSTOMERS_MIN
        if unhappy(response) and rng.random() < (.08 * may_leave if is_lost else .3):
            response["account"] |= {"name": name, "value": ACCOUNTS[territory][name]}
            complaints[name] += 1
            if is_lost:
                active[territory].remove(name)
        yield from follow_up
        yield at, "record", "airport", json.dumps(response)


def improvements(now: float) -> Iterator[Line]:
    for started, due, cause, owner, department, title in (
            (-FIXED_DAYS_AGO - 30, -FIXED_DAYS_AGO + 5, "delivery", "joe", "Baggage Services", "Scan bags at every transfer"),
            (-12, 21, "billing", "ines", "Finance", "Refund double parking charges automatically"),
            (-5, 40, "product", "joe", "Digital", "Fix the sign-in for lounge bookings")):
        day = datetime.fromtimestamp(now + due * DAY, UTC).date()
        yield now + started * DAY, "ask", "improvement\tadd", "\t".join(
            (f"--title={title}", f"--cause={cause}", f"--owner={owner}", f"--department={department}", f"--due={day}"))
    yield now - FIXED_DAYS_AGO * DAY, "ask", "improvement\tdone", "1"


def absences(now: float) -> Iterator[Line]:
    """All are in the future in every time zone, so no case changes its owner."""
    today = datetime.fromtimestamp(now, UTC).date()
    for person, weeks in ABSENCES.items():
        monday = today + timedelta(weeks=weeks, days=-today.weekday())
        yield now - HOUR, "ask", f"away\t{person}", f"--from={monday}\t--until={monday + timedelta(days=4)}"


def play(config: Path, database: Path) -> None:
    """Creates the SQLite database."""
    now = time.time()
    lines = [(now - (DAYS + 1) * DAY, "start", str(config), ""), *customers(now), *improvements(now), *absences(now), (now, "ask", "report", "")]
    script = "".join("\t".join((str(int(at)), *words)) + "\n" for at, *words in sorted(lines) if at <= now)
    done = subprocess.run([CTL.with_name("player"), database], input=script, stdout=subprocess.PIPE, encoding="utf-8", check=True)
    for reply in done.stdout.splitlines():
        assert json.loads(reply)["answer"]["exit"] == 0, reply
