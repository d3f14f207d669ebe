"""Answers that come in pieces, as a survey tool writes them; and one customer in two surveys."""

from __future__ import annotations

import json
from typing import Any, Optional

from harness.chats import page
from harness.core import Env, eventually, raw_line
from engine.test_daemon import read_all
from intake.test_mapping import shown
from web.test_page import Phone, link_to

OTHERS = 2500  # more than one turn learns of after a start
RULES = 'rule = { name = "detractor"; when = "nps <= 6"; then = "call"; policy = "one-day"; };'


def form(token: str, nps: Optional[int] = None, why: Optional[str] = None, **more: Any) -> str:
    """Behind the five bytes of Confluent's serializer."""
    given = [{"field": {"ref": "why"}, "text": why}, {"field": {"ref": "nps"}, "number": nps}]
    return raw_line(b"\0\0\0\1\xfe" + json.dumps({"token": token, "answers": given} | more).encode())


def source(name: str, topic: str, **more: str) -> dict:
    return {"source": {"name": name, "topic": topic, "start": "earliest", "tombstones": "ignore", "fields": {
        "id": "token", "customer": "customer", "territory": "territory", "finished": {"at": "finished", "type": "flag"},
        "name": {"at": ["first", "middle", "last"], "join": " "},
        "nps": "answers[field.ref='nps'].number", "comment": "answers[field.ref='why'].text"}} | more}


def sent(receivers: Any) -> list[dict]:
    return list({record["body"]: json.loads(record["body"]) for record in receivers.records("http")}.values())


def test_an_answer_in_pieces_survives_a_crash_alerts_once_and_is_corrected(env: Env):
    kafka, receivers = env.kafka(), env.receivers()
    topic = env.topic(kafka)
    daemon = env.daemon(env.config(kafka, topic, receivers, {
        "sources.d/survey.conf": None, "rules.d/50-everybody.conf": RULES,
        "sources.d/form.conf": source("form", topic, complete="finished = yes", updates="7 days")})).start()

    def give(*lines: str) -> None:
        produced = kafka.produce_raw(topic, lines)
        eventually(lambda: read_all(daemon, produced), "all is read", 60)

    give(form("r-1", 2, customer="c-1", territory="UKI", first="Maria", last="Silva"), raw_line(None, key=b"r-1"),
         *(form(f"o-{i}", 3, customer=f"o-{i}") for i in range(OTHERS)))
    eventually(lambda: "waiting for further parts" in shown(daemon, "why", "--response", f"o-{OTHERS - 1}"), "all is stored")
    assert daemon.ctl("cases") == [] and daemon.ctl("dead-letters") == []
    daemon.kill()
    daemon.start()

    give(form("r-1", why="Nobody came", finished=True))
    eventually(lambda: sent(receivers), "the alert")
    fields = sent(receivers)[0]["data"]["response"]["fields"]
    assert (fields["nps"], fields["name"], fields["comment"]) == (2, "Maria Silva", "Nobody came")
    assert daemon.metric("closedloop_cases_opened_total") == 1

    give(form("r-1", 9))
    eventually(lambda: len(sent(receivers)) == 2, "the correction")
    daemon.ctl("replay", "--source", "form", "--since", "1 day")
    assert [case["outcome"] for case in daemon.ctl("cases")] == ["withdrawn"]
    assert [message["type"] for message in sent(receivers)] == ["case.opened", "case.closed"]
    assert "Maria Silva" in shown(daemon, "case", "1")
    assert "2 changes, no longer needs a call" in shown(daemon, "why", "1")


def test_the_second_owner_sees_who_is_in_touch_and_need_not_call_after_them(env: Env):
    kafka, receivers = env.kafka(), env.receivers()
    yearly, shop = env.topic(kafka), env.topic(kafka, suffix="shop")
    web = page(env)
    web["url"] = f"http://{web['listen']}"
    daemon = env.daemon(env.config(kafka, yearly, receivers, {
        "closedloopd.conf": {"web": web, "quiet": {"quarantine": "14 days"}},
        "sources.d/survey.conf": None, "rules.d/50-everybody.conf": RULES,
        "sources.d/yearly.conf": source("yearly", yearly), "sources.d/shop.conf": source("shop", shop)})).start()
    kafka.produce_raw(yearly, [form("r-1", 2, customer="c-1", territory="UKI")])
    ana = Phone(link_to(receivers, "ana"))
    kafka.produce_raw(shop, [form("r-2", 3, "The till was closed", customer="c-1", territory="EMEA-N")])
    ben = Phone(link_to(receivers, "ben"))
    assert sent(receivers)[1]["data"]["case"]["linked"] == {"number": 1, "same": "customer", "owner": "ana", "reached_at": None}
    assert "is also due to call this customer (#1)" in ben.ask().text and "(#2)" in ana.ask().text
    assert "case 1, same customer: ana, still to call" in shown(daemon, "why", "2")

    ana.send(result="spoke")
    text = ben.ask().text
    assert "contacted in another case" in text and "The till was closed" in text
    assert "case 1, same customer: ana, reached" in shown(daemon, "case", "2")
    ben.send(**{"result": "reopen", "reopen-note": "It is about something else"})
    assert daemon.ctl("case", 2)["case"]["state"] == "open"
