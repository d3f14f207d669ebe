"""history - an invented company with every role and months of untidy history, played in virtual time by tests/year/player.c."""

from __future__ import annotations

import json
import random
import subprocess
import time
from collections.abc import Iterator
from datetime import UTC, datetime

from harness.company import Company
from harness.core import CTL, SOURCE, Env, instant_text, person

HOUR, DAY = 3600, 86400
UNITS = {"North": "joe", "South": "mia", "West": "raj"}
GIVEN_NAMES = ("Zoe", "Amara", "Björn", "Chloé", "Diego", "Elif", "Farid", "Grace", "Hana", "Ivan", "Kenji")
FAMILY_NAMES = ("Weber", "Adeyemi", "Costa", "Haddad", "Kowalski", "Nguyen", "O'Brien")
COMPLAINTS = (("The invoice was wrong again.", "billing"), ("I was charged twice.", "billing"), ("The delivery was a week late.", "delivery"),
              ("Your staff were rude.", "people"), ("", "people"))
OFFICE = (
    person("hal", "Hal Brook", manager="ines"),      # the managers' manager, who is nobody's director
    person("ines", "Ines Roth"), person("otto", "Otto Kern"), person("pam", "Pam Ford"), person("cara", "Cara Bell", manager="ines"),
    person("fay", "Fay Lund"), person("carl", "Carl Dahl", manager="fay"), person("ivo", "Ivo Petrov"))
ROLES = {"rep": "rep0", "manager": "joe", "manager's manager": "hal", "director": "ines", "operator": "otto", "programme manager": "pam",
         "finance reader": "fay", "improvement owner": "ivo"}

Line = tuple[int, str, str, str]


def name_of(index: int) -> str:
    return f"{GIVEN_NAMES[index % len(GIVEN_NAMES)]} {FAMILY_NAMES[index % len(FAMILY_NAMES)]}"


def time_text(at: int) -> str:
    return instant_text(datetime.fromtimestamp(at, UTC))


def handling(rng: random.Random, at: int, customer: str, rep: str, other: str, cause: str) -> Iterator[Line]:
    def act(hours: int, kind: str, by: str = rep, **fields: object) -> Line:
        return at + hours * HOUR, "act", customer, json.dumps({"act": kind, "by": by, **fields})[1:-1]

    wait = rng.randint(26, 70) if rng.random() < .2 else rng.randint(2, 22)
    if rng.random() < .25:
        yield act(1, "attempt", result="voicemail")
    if rng.random() < .03:
        yield act(1, "escalate", note="They want a new boiler. May I agree?")
    if rng.random() < .03:
        return
    yield act(wait, "contact", note=rng.choice(("They are calmer now.", "Explained the invoice.", "Wants it in writing.")))
    if rng.random() < .3:
        yield act(wait + 1, "commit", what="Refund the fee", due=time_text(at + (wait + 48) * HOUR))
        if rng.random() < .9:
            yield act(wait + rng.randint(2, 60), "kept")
    if rng.random() < .1:
        yield act(wait + 2, "assign", to=other)
    if rng.random() < .93:
        known = {"cause": cause} if rng.random() < .7 else {}
        yield act(wait + rng.randint(61, 120), "close", "ines", outcome=rng.choice(("recovered", "recovered", "partly", "lost")), **known)


def customers(now: int, reps: int, days: int, count: int) -> Iterator[Line]:
    """Everything happens half an hour from a multiple of an hour before now, so nothing falls due while a test looks."""
    rng = random.Random(47)
    for index in range(count):
        at = now - HOUR // 2 - HOUR * rng.randrange(24 * (days if index % 3 else 14))
        rep, other = (f"rep{rng.randrange(reps - reps // 6)}" for _ in range(2))
        comment, cause = rng.choice(COMPLAINTS)
        response = {"response_id": f"r{index}", "submitted_at": time_text(at), "account": {"territory": rep.upper(), "product": f"P{index % 2}"},
                    "customer": {"id": f"c{index}", "name": f"{name_of(index + 3)}-{index}", "value": rng.randrange(100, 9000, 100),
                                 "company": f"Firm {index % 70}" if index % 9 else None},
                    "answers": {"nps": rng.randrange(7) if index % 4 else 9, "reason": comment}}
        yield at, "record", SOURCE, json.dumps(response)
        if index % 4:
            yield from handling(rng, at, f"c{index}", rep, other, cause)
        if index % 20 == 1:
            again = at + HOUR * rng.randrange(24, 400)
            yield again, "record", SOURCE, json.dumps(response | {"response_id": f"again{index}", "submitted_at": time_text(again)})


def company_with_history(env: Env, reps: int, days: int, count: int, with_pilot: bool = False) -> Company:
    """Not yet started. A sixth of the reps have no cases. In a pilot, West is the control unit."""
    company, now = Company(env), int(time.time())
    staff = [*OFFICE, *(person(manager, f"{manager.title()} Marsh", manager="hal", director="ines", unit=unit) for unit, manager in UNITS.items())]
    for index in range(reps):
        unit = list(UNITS)[index % len(UNITS)]
        staff.append(person(f"rep{index}", name_of(index), manager=UNITS[unit], director="ines", unit=unit))
    company.people = {row["id"]: row | {"channels": "mail", "time_zone": "UTC"} for row in staff}
    company.main |= {
        "store.sqlite": str(env.folder / "history.db"), "store.postgresql": None, "store.folder": None,
        "routes": company.main["routes"][1:], "outcomes.causes": ["billing", "delivery", "people"], "signals": {"tell": ["ines"]},
        "units": ({"name": "South", "leader": "mia"},),
        "reports": {"readers": ["pam", "fay"], "feedback_readers": ["pam"], "case_readers": ["pam"]},
        "digest": {"readers": ({"to": ["ines", "hal"]}, {"to": ["joe", "mia"], "role": "manager"}, {"to": "otto", "role": "operations"},
                               {"to": "pam", "role": "programme"}, {"to": "fay", "role": "finance"}, {"to": ["rep0", "ivo"], "role": "service"})}}
    company.files["sources.d/survey.conf"]["source.fields"]["value"] = {"at": "customer.value", "type": "number", "unit": "EUR"}
    company.files |= {
        "policies.d/one-day.conf": {"policy.resolution": {"within": "5 days", "repeat": "7 days"}},
        "territories.csv": [{"territory": f"REP{index}", "owner": f"rep{index}"} for index in range(reps)],
        "groups.csv": [{"group": "desk", "member": "cara", "manager": "ines"}],
        "channels.d/mail.conf": {"channels": ({"name": "mail", "type": "email", "smtp": f"smtp://127.0.0.1:{company.receivers.ports['smtp']}",
                                               "from": "loop@example.com", "tls": "none"},)}}
    if with_pilot:
        controls = ({"when": f"territory = 'REP{index}'", "owner": f"rep{index}", "mode": "control"} for index in range(2, reps, len(UNITS)))
        company.main |= {"pilot": {"hourly_rate": 60}, "reports.second_score": "30 days", "routes": (*controls, *company.main["routes"])}
    company.configure()
    lines = [(now - (days + 1) * DAY, "start", str(env.folder / "etc" / "closedloopd.conf"), ""), *customers(now, reps, days, count),
             (now, "ask", "improvement\tadd", f"--title=Clearer invoices\t--cause=billing\t--owner=ivo\t--due={time_text(now + 9 * DAY)[:10]}")]
    script = "".join("\t".join(map(str, line)) + "\n" for line in sorted(lines) if line[0] <= now)
    subprocess.run([CTL.with_name("player"), env.folder / "history.db"], input=script, stdout=subprocess.PIPE, encoding="utf-8", check=True)
    return company
