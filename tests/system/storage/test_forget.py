"""A customer asks what is stored, and to be forgotten: markers are planted, and the bytes of all files are searched."""

from __future__ import annotations

import base64
import json
import re
import subprocess
from datetime import datetime, timedelta, timezone

from harness.core import CTL, PEOPLE, Daemon, Env, eventually, instant_text, raw_line
from intake.test_kafka_acts import tell, unhappy_of
from web.test_page import opened

TRACE = "0af7651916cd43dd8448eb211c80319c"
HEADER = b"sent from her tablet"
MARKERS = ["c-4711", "r-4711", "Marta", "leaks", "husband", "order-77", "her cellar", "call-19", "rattles", "birthday", TRACE,
           base64.b64encode(HEADER).decode()]
RECEIPT = """
Customer c-4711 was erased: 2026-12-30 00:37+00:00, requested by root.

Erased here
  cases         number 1: the customer's identity
  responses     1: id, customer, name, comment, segment
  notes         1
  dead letters  number 1, number 3

Kept here
  statistics    scores, times, territory, owner, outcome
  fields        submitted, territory, department, nps
  a marker      to reject earlier responses with this ID if they are read again
  mentions      in other cases' comments, notes and email senders; these were
                not searched

Copies to remove in other systems
  Kafka         boiler-answers/0 offset 0, response r-4711
  Kafka         boiler-answers/0 offset 2
  Kafka         boiler-acts/0 offset 2
  Kafka         boiler-answers: responses that were never stored here, and
                earlier versions of edited ones; closedloopctl why --customer ID
                --since TIME finds them
  Kafka         boiler-events, key 01a2c461-49a3-81e9-8880-e45c7be34db0
  Kafka         boiler-acts: actions on these cases
  messages      1 to ana over mail
  messages      1 to ana over hook-ana
  backups       all existing ones; a restore on this machine repeats the erasure
"""
EXPORT = """
Data stored about customer c-4711, 2026-12-25 02:30+00:00

case 1: closed, recovered, cause her cellar, owner ana
response r-4711 (source survey, boiler-answers/0 offset 0), submitted 2026-12-25
    02:30+00:00
    id                   r-4711
    submitted            2026-12-25T02:30:03.156Z
    customer             c-4711
    name                 Marta Silva
    territory            UKI
    department           Boarding area G
    comment              The boiler leaks.
    nps                  2
    segment              consumer
events
  2026-12-25 02:30+00:00 flagged  survey
  2026-12-25 02:30+00:00 contact  ana: spoke
    Her husband repairs it.
  2026-12-25 02:30+00:00 close    ana, reference order-77
messages
      1 2026-12-25 02:30+00:00 alert         ana        mail         failed #1, 2 attempts, 554 5.7.1 spam: Marta
      3 2026-12-25 02:30+00:00 alert         ana        hook-ana     accepted #1

dead letter 1 (boiler-answers/0 offset 2)
    contains their ID, but may belong to somebody else; see v_dead_letter

dead letter 3 (boiler-acts/0 offset 2)
    {"case": 1, "act": "plan", "by": "ana", "at": "her birthday"}
"""


def found(daemon: Daemon) -> list[str]:
    files = [path for path in daemon.store.parent.glob(daemon.store.name + "*") if path.is_file()]
    there = b"".join(path.read_bytes() for path in files)
    return [marker for marker in MARKERS if marker.encode() in there]


def assert_same_output(said: str, shown: str) -> None:
    changing = r"(\d+ +)?\d{4}-\d\d-\d\d\s*\S+|key \S+|told\s+by[^.]+"
    assert re.sub(changing, "", said).split() == re.sub(changing, "", shown).split(), said


def test_a_customer_is_exported_and_forgotten_and_stays_so_when_kafka_is_read_again(env: Env):
    kafka, receivers = env.kafka(), env.receivers(http=0, smtp=0)
    topic, acts, events = (kafka.topic(f"boiler-{name}") for name in ("answers", "acts", "events"))
    mail = {"name": "mail", "type": "email", "smtp": f"smtp://127.0.0.1:{receivers.ports['smtp']}", "from": "loop@example.com",
            "tls": "none", "private_network": True}
    receivers.smtp("END", {"reply": "554 5.7.1 spam: Marta"})
    receivers.http("/hook/ana", {"status": 200, "delay": 2})       # An earlier acceptance would cancel the mail's second attempt.
    daemon = env.daemon(env.config(kafka, topic, receivers, {
        "closedloopd.conf": {"kafka.acts": acts, "kafka.events": events, "operators": ["joe"], "outcomes": {"causes": []}},
        "channels.d/mail.conf": {"channel": mail},
        "people.csv": [p | {"channels": "mail hook-ana"} if p["id"] == "ana" else p for p in PEOPLE]})).start()
    hers, his = unhappy_of(4711, 5000)
    hers["customer"]["name"], hers["answers"]["reason"] = "Marta Silva", "The boiler leaks."
    his["account"]["territory"] = "EMEA-N"
    records = [raw_line(json.dumps(hers).encode(), headers=[("traceparent", f"00-{TRACE}-b7ad6b7169203331-01".encode())]),
               raw_line(json.dumps(his).encode()),
               raw_line(b"it rattles", key=b"c-4711", headers=[("from", HEADER)]),
               raw_line(b'{"customer": {"id": "c-5000"}}')]
    kafka.produce_raw(topic, records)
    eventually(lambda: len(daemon.ctl("dead-letters")) == 2, "the answers are read")
    eventually(lambda: [d["state"] for d in daemon.ctl("deliveries", "--case", 1)] == ["accepted", "failed"], "Ana is told")
    told = [{"case": 1, "act": "contact", "by": "ana", "note": "Her husband repairs it.", "key": "call-19"},
            {"case": 1, "act": "close", "by": "ana", "outcome": "recovered", "reference": "order-77", "cause": "her cellar"},
            {"case": 1, "act": "plan", "by": "ana", "at": "her birthday"}]
    tell(kafka, acts, *told)
    eventually(lambda: len(daemon.ctl("dead-letters")) == 3, "all is read")

    exported = json.dumps(daemon.ctl("export", "--customer", "c-4711"))
    assert [m for m in MARKERS if m not in exported] == ["rattles", MARKERS[-1]], "that one is not surely hers"
    assert "c-5000" not in exported
    assert_same_output(subprocess.check_output([CTL, "-s", daemon.socket, "export", "--customer", "c-4711"], text=True), EXPORT)
    assert daemon.ctl("forget", "--customer", "c-4711", "--plan")["answers"] == 1
    assert found(daemon) == MARKERS
    figures = daemon.ctl("case", 1)["case"]

    assert_same_output(subprocess.check_output([CTL, "-s", daemon.socket, "forget", "--customer", "c-4711"], text=True), RECEIPT)
    assert found(daemon) == []
    left = daemon.ctl("case", 1)["case"]
    assert {name for name in figures if figures[name] != left.get(name)} == {"customer", "customer_name", "cause", "sequence",
                                                                             "forgotten_at"}
    assert daemon.ctl("why", 1)["responses"][0]["fields"]["nps"] == 2
    assert len(daemon.ctl("export", "--customer", "c-5000")["dead_letters"]) == 1
    daemon.ctl("silence", "--customer", "c-6000", "--until", instant_text(datetime.now(timezone.utc) + timedelta(days=1)),
               "--reason", "in hospital", "--by", "joe")
    assert daemon.ctl("export", "--customer", "c-6000")["beside"][0]["row"]["reason"] == "in hospital"
    proof = json.dumps(daemon.ctl("forget", "--customer", "c-6000"))
    assert "a silence" in proof and "hospital" not in proof and not daemon.ctl("silences")

    daemon.kill()
    daemon.start()
    assert daemon.ctl("replay", "--topic", topic, "--partition", 0, "--from", 0)["known"] == 2
    daemon.ctl("partition", topic, 0, "--from", "beginning")
    kafka.produce_raw(topic, records[:1] + records[3:])
    tell(kafka, acts, *told)
    eventually(lambda: len(daemon.ctl("dead-letters")) == 7, "all is read again")
    assert len(daemon.ctl("cases")) == 2 and found(daemon) == []
    assert not any(marker in env.logs() for marker in MARKERS)
    eventually(lambda: any("case.forgotten" in record["payload"] for record in kafka.read(events)), "other systems hear of it")


def test_the_page_of_a_forgotten_customer_says_so_and_asks_nothing(env: Env):
    daemon, receivers, phone = opened(env, "The boiler leaks.")
    assert "leaks" in phone.ask().text
    daemon.ctl("forget", "--customer", daemon.ctl("case", 1)["case"]["customer"])
    shown = phone.ask().text
    assert "data was erased" in shown and not re.search("leaks|Hotel Sol|<form method", shown), shown
    eventually(lambda: len(list(receivers.records("http"))) == 2, "Ana hears that she need not call")
    last = list(receivers.records("http"))[-1]["body"]
    assert json.loads(last)["type"] == "case.closed" and not re.search("leaks|Hotel Sol", last), last


def test_a_list_that_waits_for_its_channel_is_put_into_words_again(env: Env):
    kafka, receivers = env.kafka(), env.receivers()
    topic = env.topic(kafka)
    receivers.http("/slow", {"delay": 4, "times": 1, "body": "ok"}, {"body": "ok"})
    slow = {"name": "slow", "type": "slack", "url": receivers.url("/slow"), "private_network": True, "plain_http": True,
            "in_flight": 1}
    daemon = env.daemon(env.config(kafka, topic, receivers, {
        "closedloopd.conf": {"quiet": {"together": "1 second"}}, "channels.d/slow.conf": {"channel": slow},
        "rules.d/60-promoters.conf": {"rules": ({"name": "promoter", "when": "nps >= 9", "then": "thank"},)},
        "people.csv": [p | {"channels": "slow"} if p["id"] == "ana" else p for p in PEOPLE]})).start()
    made = unhappy_of(1, 2, 3, 4, 5)
    made[4]["answers"]["nps"] = 10
    for answer, name in zip(made, ("Ida", "Marta", "Otto", "Paul")):
        answer["customer"]["name"] = name
    kafka.produce(topic, made)
    eventually(lambda: any(d["message"] == "list" and d["due_at"] < instant_text(datetime.now(timezone.utc))
                           for d in daemon.ctl("deliveries")), "the list waits behind the first alert")
    daemon.ctl("forget", "--customer", "c-2")
    was_in_time = daemon.ctl("deliveries", "--case", 1)[0]["state"] == "pending"
    listed = eventually(lambda: [r["body"] for r in receivers.records("http") if "Otto" in r["body"]], "the list comes")
    assert "Marta" not in listed[0] or not was_in_time
    assert daemon.ctl("forget", "--customer", "c-3")["elsewhere"]["messages"] == [{"name": "ana over slow", "count": 1}]
    promoter = daemon.ctl("export", "--customer", "c-5")
    assert promoter["beside"][0]["row"]["response_id"] == "r-5" and promoter["thanks"][0]["recipient"] == "ana"
