"""With employee numbers as IDs, no command, page or notification shows a number without its name."""

from __future__ import annotations

import json
import re
import shlex
import subprocess
from pathlib import Path

from harness.company import Company, complaint, day
from harness.core import CTL, Env, eventually, person
from harness.forms import Page
from web.test_page import case_token

# A number without a leading zero could also be a count, so sentences name it only in the phrases of person_label.c.
NAMES = {"010403": "Ana Lima", "910436": "Ben Okoye", "910437": "Cleo Marin", "910438": "Dan Roy", "910001": "Joe Marsh",
         "910002": "Ines Roth", "910500": "Eva Berg"}
ANA, BEN, CLEO, DAN, JOE, INES, EVA = NAMES
TABLE = Path(__file__).parents[3] / "include/interfaces/commands/command_table.h"
WITHOUT_PEOPLE = {"sync", "assess", "init", "model train", "model predict", "migrate-store", "mail", "partition", "cluster accept", "backup"}

CHANGES = f"""
    open --by {JOE} --name Walker --phone +442079460958 --comment Late --owner {BEN}
    attempt 2 --by {BEN}
    plan 2 --by {BEN} --at "{day(2)} 10:00"
    appointment 3 --by {CLEO} --at "{day(2)} 10:00"
    cancel 3 --by {CLEO}
    contact 3 --by {CLEO}
    commit 3 --by {CLEO} --what Refund --due "{day(2)} 10:00"
    reschedule 3 --by {CLEO} --due "{day(3)} 10:00" --note Stock
    kept 3 --by {CLEO}
    refer 3 --by {CLEO} --to {BEN} --what Repair --due "{day(2)} 10:00"
    decline 3 --by {BEN} --note No
    refer 3 --by {CLEO} --to {BEN} --what Visit --due "{day(2)} 10:00"
    message 3 --by {CLEO} --text Hello
    dismiss 3 --by {CLEO}
    mark 3 --by {CLEO} --as stop
    unsubscribe 3 --by {CLEO}
    unblock 3 --by {CLEO}
    correct 2 --by {BEN} --name Meier
    escalate 2 --by {BEN} --note Help
    note 2 --by {JOE} --note Hurry
    undo 2 --by {BEN} --event 3
    undo 2 --by {CLEO}
    not-mine 2 --by {CLEO}
    claim 2 --by {BEN}
    close 1 --by {ANA} --outcome duplicate
    amend 1 --by {ANA} --cause billing
    reopen 1 --by {ANA} --note Again
    assign 1 --by {JOE} --to {BEN}
    assign --from-owner {BEN} --to {CLEO} --plan
    silence --territory NORTH --until 2d --reason Outage --by {JOE}
    silence extend 1 --until 3d --by {INES}
    away {ANA} --until {day(5)} --delegate {CLEO}
    assign --from-owner {BEN} --to {ANA}
    improvement add --title Invoices --cause billing --owner {BEN} --due {day(9)}
    improvement add --title Parcels --cause delivery --owner {JOE} --due {day(9)}
    improvement update 2 --owner {INES}
    improvement done 2
    improvement drop 2
    digest send {JOE}
    notify test mail {BEN}
    retry --failed
    replay --source survey --since 1d
    clock trust
    drill
"""
QUESTIONS = f"""
    cases\n cases --csv\n cases --owner {BEN}\n accounts\n account Acme\n queue {BEN}\n queue {CLEO}\n people\n territories\n away
    report --by rep\n report --only rep={BEN}\n report --by rep --html\n scores\n topics\n baseline\n pilot\n chart North\n signals
    digest {JOE} --until {day(0)}\n improvements\n improvement 1\n silences\n status\n deliveries\n dead-letters\n audit\n drills\n test
    export --customer Berg\n forget --customer Berg --plan\n why --customer Berg
""" + "".join(f"{command} {number}\n" for command in ("case", "why", "when", "explain", "story") for number in range(1, 7))


def bare(text: str) -> list[str]:
    """IDs without their name, with what surrounds them. Commands to copy, addresses, links and unknown IDs keep the ID alone."""
    text = " ".join(re.sub(r"closedloopctl .*|\S+@example.com|https?://\S+|has the ID \S+", "", text).split())
    for number, name in NAMES.items():
        for named in (f"{name} ({number})", f'"{number}" ({name})', f"{number} {name}"):
            text = text.replace(named, name)
    return re.findall(rf".{{0,40}}(?:{'|'.join(NAMES)}).{{0,30}}", text)


def test_every_employee_number_has_its_name(env: Env):
    company = Company(env)
    company.people = {number: person(number, name, channels="mail", time_zone="UTC", unit="North", manager=JOE if number != JOE else INES)
                      for number, name in NAMES.items()}
    company.people[INES]["manager"] = ""
    company.people[DAN]["channels"] = "hook-ben"
    joiner = company.people.pop(EVA)
    company.main |= {"operators": [INES], "reports": {}, "routes": ({"when": "exists territory", "owner": "territory"}, {"owner": JOE})}
    owners = {"NORTH": ANA, "SOUTH": BEN, "WEST": CLEO, "EAST": DAN, "DESK": "desk"}
    company.files |= {"territories.csv": [{"territory": name, "owner": owner} for name, owner in owners.items()],
                      "groups.csv": [{"group": "desk", "member": member, "assign": "round-robin", "manager": JOE} for member in (BEN, CLEO)],
                      "channels.d/mail.conf": {"channel": {"name": "mail", "type": "email", "from": "loop@example.com", "tls": "none",
                                                           "smtp": f"smtp://127.0.0.1:{company.receivers.ports['smtp']}"}}}
    company.files["rules.d/review.conf"] = {"rule": {"when": "exists comment", "then": "review"}}
    company.receivers.http("/hook/ben", *[{"status": 400}] * 9)
    company.start(*(complaint(name, territory, company="Acme") for name, territory in zip(("Abt", "Berg", "Cole", "Dahl", "Eck"), owners)))
    eventually(lambda: company.daemon.is_settled() and company.ctl("deliveries", "--failed"), "Dan's alert has failed")
    shown: dict[str, str] = {}

    def run(lines: str) -> None:
        for line in filter(None, map(str.strip, lines.splitlines())):
            done = subprocess.run([CTL, "-s", company.daemon.socket, *shlex.split(line)], capture_output=True, text=True, check=False)
            assert done.returncode != 64, done
            shown[line] = shown.get(line, "") + (re.sub(r"<[^>]*>", " ", done.stdout) if "--html" in line else done.stdout) + done.stderr

    folder = company.daemon.config.parent
    (record := env.folder / "record.json").write_text(json.dumps(complaint("Fink", "south")))
    run(f"{CHANGES}{QUESTIONS}silence end 1 --by {JOE}\nmap test survey {record}\ndoctor -c {folder}\nrehearse -c {folder} --from {day(-1)}")
    assert "Ana Lima (010403) is away" in shown["away"] and "Cleo Marin (910437)" in shown["cases"]
    assert len({line.index(" 20") for line in shown["cases"].splitlines()[1:7]}) == 1, "the columns are aligned"
    assert company.ctl("case", 3)["case"]["owner"] == CLEO and "Cleo" not in json.dumps(company.ctl("why", 3)), "JSON has only IDs"

    company.kafka.produce(company.topic, [complaint("Gans", "WEST") | {"answers": {"reason": "No score"}}])
    [review] = eventually(lambda: company.ctl("reviews"), "the response is listed")
    run(f"reviews\nwhy --customer Gans\nreview open {review['review']}")

    # HR drops Ben's row, and Eva joins.
    del company.people[BEN]
    company.people[EVA] = joiner
    company.people[CLEO] |= {"manager": INES, "email": "cleo@example.com"}
    company.files |= {"territories.csv": [{"territory": name, "owner": owner} for name, owner in (owners | {"SOUTH": EVA, "EAST": EVA}).items()],
                      "groups.csv": [{"group": "desk", "member": CLEO, "manager": JOE}]}
    company.configure()
    run("reload --plan\nreload --yes")
    assert "from Ben Okoye (910436) to Eva Berg (910500)" in " ".join(shown["reload --plan"].split())
    eventually(lambda: company.daemon.is_settled() and not company.ctl("cases", "--open", "--owner", BEN), "Ben's cases have moved")
    run(QUESTIONS)
    for route, query in (("me", ""), ("board", ""), ("cases", ""), ("report", "by=rep"), ("improvements", ""), ("rep", f"person={BEN}")):
        shown[f"page {route}"] = company.page(JOE, route, query).text
    for number in range(1, 7):
        shown[f"page of case {number}"] = Page(f"{company.url}/c/{case_token(company, JOE, number)}").text
    shown["notifications"] = "\n".join(f"{mail['Subject']}\n{mail.get_body(('plain',)).get_content()}"
                                       for _, mail in company.receivers.mails())
    assert "Ben Okoye" in shown["page of case 2"] and "Dan Roy" in shown["notifications"]
    assert "owner Ben Okoye (910436)" in shown["case 2"].rpartition("case 2: open")[2], "a leaver without a row is still named"

    assert not {where: found for where, text in shown.items() if (found := bare(text))}
    commands = set(re.findall(r'^ +X\(\w+, "([^"]+)"', TABLE.read_text(), re.MULTILINE))
    assert {name for name in commands if not any(f"{line} ".startswith(f"{name} ") for line in shown)} == WITHOUT_PEOPLE
