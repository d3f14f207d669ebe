#!/usr/bin/env python3
"""upgrade - fixtures that a release has written, for test_upgrade.py.

  KAFKA_DIR=DIR CLOSEDLOOPD=OLD/build/closedloopd tests/system/compatibility/upgrade.py RELEASE [postgresql]

runs that release on tests/upgrade/RELEASE/etc, works a few cases, and saves beside it a dump of its database, its JSON
output and the links that it has issued. Record a release once; its fixtures then never change."""

from __future__ import annotations

import json
import re
import shutil
import sys
import tempfile
import time
from contextlib import closing
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))
from harness.chats import LINK_KEY
from harness.core import ROOT, Daemon, Env, Kafka, answers, instant_text, running_kafka
from harness.forms import Page
from harness.patience import eventually, free_port
from harness.postgres import Postgres

FIXTURES = ROOT / "tests" / "upgrade"
CASES = 6
ACTIONS = (("contact", 1, "--by", "ana", "--channel", "visit", "--note", "Met her at the hotel", "--key", "crm-1"),
           ("contact", 2, "--by", "ana"), ("close", 2, "--by", "ana", "--outcome", "recovered", "--cause", "billing"),
           ("attempt", 3, "--by", "ana", "--result", "voicemail"), ("assign", 4, "--to", "ben", "--by", "joe"))
QUERIES = ("cases", "deliveries", "dead-letters", "why 5", "when 5", "map test survey named.json",
           "map test survey anonymous.json", *(f"case {number}" for number in range(1, CASES + 1)))
ALL_DELIVERIES = "deliveries --limit 1000"


def response(number: int) -> dict:
    return answers(1)[0] | {"response_id": f"r-{number}", "customer": {"id": f"c-{number}", "name": "Zoë Müller"},
                            "account": {"territory": "UKI"}, "answers": {"nps": 2, "reason": "Nobody called back."}}


class Installation:
    """The program under test with a release's configuration, whose @NAME@ placeholders are filled in."""

    def __init__(self, env: Env, release: str, brokers: str, server: Postgres | None):
        self.folder = env.folder
        self.receivers = env.receivers()
        for path in "/chat", "/team":
            self.receivers.http(path, {"status": 200, "body": "ok"})
        self.web = f"127.0.0.1:{free_port()}"
        store = {"postgresql": server.conninfo(), "folder": str(env.folder), "instance": "one", "lease": "2 seconds"} if server else {
            "sqlite": str(env.folder / "closedloop.db")}
        values = {"BROKERS": brokers, "STORE": " ".join(f'{name} = "{value}";' for name, value in store.items()), "WEB": self.web,
                  "METRICS": f"127.0.0.1:{free_port()}", "FOLDER": str(env.folder),
                  **{name.upper(): self.receivers.url(f"/{name}") for name in ("hook", "chat", "team", "busy", "sms", "crm")}}
        main = shutil.copytree(FIXTURES / release / "etc", env.folder / "etc") / "closedloopd.conf"
        main.write_text(re.sub(r"@([A-Z]+)@", lambda name: values[name[1]], main.read_text()))
        env.secret()
        (env.folder / "link.key").touch(0o600)
        (env.folder / "link.key").write_text(LINK_KEY)
        sample = response(0) | {"submitted_at": "2099-01-01T00:00:00Z"}     # in the future of the daemon's shifted clock, whatever today is
        (env.folder / "named.json").write_text(json.dumps(sample))
        (env.folder / "anonymous.json").write_text(json.dumps(response(0) | {"customer": {}}))
        self.daemon: Daemon = env.daemon({"store": store, "metrics": {"listen": values["METRICS"]},
                                          "control": {"socket": str(env.folder / "control.sock")}})

    def query(self, command: str) -> Any:
        return self.daemon.ctl(*(self.folder / word if word.endswith(".json") else word for word in command.split()))

    def notifications(self) -> list[dict]:
        return [json.loads(record["body"]) for record in self.receivers.records("http", "/hook")]

    def is_delivered(self) -> bool:
        """Except for what waits for over a minute."""
        soon = instant_text(datetime.now(UTC) + timedelta(minutes=1))
        return all(row["state"] in ("accepted", "dropped") or (row["next_at"] or "") > soon for row in self.query(ALL_DELIVERIES))


def database_dump(site: Installation, server: Postgres | None) -> str:
    if server:
        dump = server.tool("pg_dump", "--no-owner", "--inserts", "-d", server.conninfo())
        return "".join(f"{line}\n" for line in dump.splitlines() if line and not line.startswith(("--", "\\")))
    with closing(site.daemon.store_copy(site.folder / "copy.db")) as store:
        names = ("page_size", "auto_vacuum", "application_id", "user_version")
        pragmas = [f"PRAGMA {name} = {store.execute(f'PRAGMA {name}').fetchone()[0]};" for name in names]
        return "\n".join([*pragmas, *store.iterdump(), ""])


def resolutions_play(site: Installation, kafka: Kafka) -> list[int]:
    """Case 7 gets a no and then a yes, 8 has its deadline extended twice, and 9, of the same account as 7, is lost. Returns these numbers."""
    accounts = {7: ("Hotel Sol", 12000), 8: ("Berg Tours", 3000), 9: ("Hotel Sol", 12000)}
    kafka.produce_lines("responses", [json.dumps(response(number) | {
        "customer": {"id": f"c-{number}", "name": "Tom Berg", "phone": f"+44 20 5550 010{number}"},
        "account": {"territory": "UKI", "name": name, "value": value}}) for number, (name, value) in accounts.items()])
    site.receivers.await_records(len(accounts), "http", "/sms")
    for round_number, answer in enumerate(("no", "yes"), 1):
        site.query("contact 7 --by ana")
        site.query("close 7 --by ana --outcome recovered --cause delivery")
        question = json.loads(site.receivers.await_records(len(accounts) + round_number, "http", "/sms")[-1]["body"])
        Page(f"http://{site.web}{urlsplit(question['data']['url']).path}").submit(resolved=answer, comment=f"Round {round_number}")
    first, second = (instant_text(datetime.now(UTC) + timedelta(days=days)) for days in (8, 12))
    for command in ("contact 8 --by ana", f"commit 8 --by ana --what Refund --due {first}", f"reschedule 8 --by ana --due {second} --note Bank",
                    "contact 9 --by ana", "close 9 --by ana --outcome lost --amount 5000"):
        site.query(command)
    return list(accounts)


def clerk_replace(site: Installation, old: str, new: str) -> None:
    people = site.daemon.config.with_name("people.csv")
    people.write_text(people.read_text().replace(old, new))
    site.query("reload --yes")
    site.query("reload")        # ends the hint about the reused ID


def complaints_play(site: Installation) -> list[int]:
    """Mia enters case 10 and a complaint that joins case 8, and then her ID passes to Nora. Case 10 gets an appointment, a message,
    and a reply that awaits an answer. Returns its number."""
    mia, nora = "Mia Wolf,mia@", "Nora Vik,nora@"
    clerk_replace(site, nora, mia)
    sent = len(list(site.receivers.records("http", "/sms")))
    site.query("open --by clerk --name Marta --phone +442055500110 --territory UKI --comment Overcharged --key call-1")
    receipt = json.loads(site.receivers.await_records(sent + 1, "http", "/sms")[-1]["body"])
    site.query("open --by clerk --name Tom --customer c-8 --phone +442055500118 --comment Again --key call-2")
    clerk_replace(site, mia, nora)
    site.query("appointment 10 --by ana --at 2d")
    site.query("message 10 --by ana --text Sorry")
    Page(f"http://{site.web}{urlsplit(receipt['data']['url']).path}").submit(comment="Please bring the invoice")
    return [10]


def teams_play(site: Installation, kafka: Kafka) -> list[int]:
    """Cases 11 and 12 share an account: 11 is lost and erased, and 12 is closed without a contact. Case 13 goes to the team channel.
    A review, and the alert and a note of case 14, stay queued. Returns these numbers."""
    site.receivers.http("/busy", {"status": 429, "retry_after": 150})
    shared = {"territory": "UKI", "name": "Nord AG", "value": 8000}
    accounts = {11: shared, 12: shared, 13: {"territory": "10115"}, 14: {"territory": "West"}}
    kafka.produce("responses", [response(20) | {"answers": {"reason": "The boiler still leaks."}},
                                *(response(number) | {"account": account} for number, account in accounts.items())])
    site.receivers.await_records(1, "http", "/busy")
    for command in ("contact 11 --by ana", "close 11 --by ana --outcome lost --amount 3000", "close 12 --by ana --outcome duplicate",
                    "note 14 --by joe --note Urgent"):
        site.query(command)
    eventually(site.is_delivered, "the manager has heard of the loss")
    site.query("forget --customer c-11")
    eventually(site.is_delivered, "the CRM has heard of the erasure")
    return list(accounts)


def replies_play(site: Installation, kafka: Kafka) -> list[int]:
    """The customer of case 15 replies to Vera, who has only the team channel. Case 16 is lost without a contact, and its amount is
    corrected. The customer of case 17 says no by phone. Returns these numbers."""
    sent = len(list(site.receivers.records("http", "/sms")))
    kafka.produce("responses", [response(15) | {"customer": {"id": "c-15", "name": "Ida Falk", "phone": "+442055500115"},
                                                "account": {"territory": "10115"}},
                                response(16) | {"account": {"territory": "UKI", "name": "Vik AS", "value": "950.000"}}, response(17)])
    receipt = json.loads(site.receivers.await_records(sent + 1, "http", "/sms")[-1]["body"])
    site.query("message 15 --by vera --text Sorry")
    site.receivers.await_records(sent + 2, "http", "/sms")
    Page(f"http://{site.web}{urlsplit(receipt['data']['url']).path}").submit(comment="The valve still drips")
    for command in ("close 16 --by ana --outcome lost", "amend 16 --by ana --amount 400", "contact 17 --by ana",
                    "close 17 --by ana --outcome recovered", "mark 17 --by ana --as no"):
        site.query(command)
    eventually(site.is_delivered, "the team channel has the customer's message")
    return [15, 16, 17]


def history_play(site: Installation, kafka: Kafka) -> list[int]:
    """The response of case 18 is a month older than the source's first start. Returns its number."""
    kafka.produce("responses", [response(18) | {"submitted_at": instant_text(datetime.now(UTC) - timedelta(days=30))}])
    eventually(lambda: site.query("cases --customer c-18"), "the old response has a case")
    return [18]


def record(env: Env, release: str, database: str = "sqlite") -> None:
    kafka = env.kafka()
    server = env.postgres() if database == "postgresql" else None
    kafka.topic("responses")
    env.cleanup.callback(kafka.delete_topic, "responses")
    site = Installation(env, release, kafka.bootstrap, server)
    site.daemon.start()
    kafka.produce_lines("responses", ["not JSON", *(json.dumps(response(number)) for number in range(1, CASES + 1))])
    site.receivers.await_records(CASES)
    for action in ACTIONS:
        site.daemon.ctl(*action)
    numbers = [*resolutions_play(site, kafka), *complaints_play(site)]
    eventually(site.is_delivered, "all notifications are delivered")
    eventually(lambda: not server or not site.query("status")["instances"][0]["state"]["problems"], "passing problems have ended")
    output = {"status": site.query("status")}       # while all channels work, as they do after the upgrade
    numbers += [*teams_play(site, kafka), *replies_play(site, kafka), *history_play(site, kafka)]
    queries = [*QUERIES, *(f"case {number}" for number in numbers), "reviews", "accounts", "report --period all", ALL_DELIVERIES]
    output |= {command: site.query(command) for command in queries}
    seen = {"at": int(time.time()), "notifications": site.notifications(), "output": output,
            "team_messages": [message["body"] for message in site.receivers.records("http", "/team")]}
    assert site.daemon.stop() == 0
    (FIXTURES / release / f"{database}.json").write_text(json.dumps(seen, ensure_ascii=False) + "\n")
    (FIXTURES / release / f"{database}.sql").write_text(database_dump(site, server))


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as folder, closing(Env("upgrade", Path(folder), running_kafka)) as environment:
        record(environment, *sys.argv[1:])
