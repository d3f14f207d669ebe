"""backlog - a few hundred cases for `make demo KEEP=1`, so that the pages have something to show.

Scores, departments and airlines come from the airport survey. Names, dates, phone numbers, the comments of unhappy customers and what
the reps did are made up."""

from __future__ import annotations

import random
import re
from collections.abc import Iterable
from datetime import UTC, datetime, timedelta

from harness import Daemon, answers, instant_text, unhappy

RESPONSES, DAYS = 1800, 180
PREFIX = "backlog-"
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


def customer_name(index: int) -> str:
    return f"{GIVEN_NAMES[index % len(GIVEN_NAMES)]} {FAMILY_NAMES[index % len(FAMILY_NAMES)]}"


def slow_down(daemons: Iterable[Daemon]) -> None:
    """From now on the policy counts in hours, as a real one does."""
    for daemon in daemons:
        policy = daemon.config.parent / "policies.d" / "one-day.conf"
        text = re.sub(r'(\d+) seconds"', r'\1 hours"', policy.read_text(encoding="utf-8"))
        policy.write_text(re.sub(r"version( *)= 1", r"version\1= 2", text), encoding="utf-8")
        daemon.ctl("reload", "--yes")


def responses() -> list[dict]:
    """Oldest first; one in five is from the last day and a half."""
    rng, now = random.Random(1), datetime.now(UTC)
    made = answers(RESPONSES)
    for response in made:
        age = timedelta(days=rng.uniform(0, 1.5 if rng.random() < .2 else DAYS))
        response |= {"response_id": PREFIX + response["response_id"], "submitted_at": instant_text(now - age)}
        response["customer"] |= {"id": PREFIX + response["customer"]["id"], "phone": f"+1 {rng.choice((415, 510, 650))} 555 01{rng.randrange(100):02}"}
        response["account"] |= {"territory": rng.choice(("UKI", "UKI", "EMEA-North", "EMEA-South", "APAC-East", "JP")),
                                "value": rng.randrange(200, 5000, 50)}
    for index, response in enumerate(filter(unhappy, made)):
        response["customer"]["name"] = customer_name(index)
        response["answers"]["comment"] = rng.choice(COMMENTS)
    return sorted(made, key=lambda response: response["submitted_at"])


def cases(daemon: Daemon) -> list[dict]:
    return [case for case in daemon.ctl("cases", "--limit", RESPONSES) if case["customer"].startswith(PREFIX)]


def record(daemon: Daemon, *command: object) -> None:
    reply = daemon.ask(*command)
    assert reply and reply["exit"] == 0, reply


def work_off(daemon: Daemon) -> None:
    """The reps have closed all but the last two days' cases, and reached some of those customers."""
    rng, now = random.Random(2), datetime.now(UTC)
    for case in cases(daemon):
        submitted = datetime.fromisoformat(case["submitted_at"])
        reached = submitted + timedelta(hours=rng.triangular(.5, 36, 3))
        is_old = now - submitted > timedelta(days=2)
        if is_old or (reached < now and rng.random() < .4):
            record(daemon, "contact", case["number"], "--by", case["owner"], "--at", instant_text(reached))
        if is_old:
            record(daemon, "close", case["number"], "--by", case["owner"], "--outcome", rng.choice(("recovered", "recovered", "partly", "lost")),
                   "--cause", rng.choice(("billing", "delivery", "product", "people")))
