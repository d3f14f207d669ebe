"""A survey tool asks the customers whom the events name, and the report has claimed beside confirmed."""

from __future__ import annotations

import subprocess

from harness.core import CTL, Env, answers, eventually
from intake.test_events import published


def test_a_sample_of_contacts_is_confirmed_and_nobody_is_judged_by_fewer_than_twenty(env: Env) -> None:
    kafka = env.kafka()
    topic, events, replies = (env.topic(kafka, suffix=name) for name in ("answers", "events", "replies"))
    daemon = env.daemon(env.config(kafka, topic, env.receivers(), {
        "closedloopd.conf": {"kafka.events": events, "reports": {"confirm": {"source": "asked", "percent": 75}}},
        "rules.d/60-no.conf": {"rules": ({"name": "not-called", "when": "reached = no", "then": "call", "policy": "one-day"},)},
        "sources.d/asked.conf": {"source": {"name": "asked", "topic": replies, "start": "earliest", "fields": {
            "id": "id", "customer": "customer.id", "reached": {"at": "said", "type": "flag"}}}}})).start()
    kafka.produce(topic, [answer | {"answers": {"nps": 2}, "account": {"territory": ("UKI", "EMEA-N")[i % 2]}}
                          for i, answer in enumerate(answers(72, 72))])
    eventually(lambda: daemon.ctl("report")["all"]["cases"] == 72, "the cases are there")
    for number in range(1, 73):
        daemon.ctl("contact", number, "--by", ("ben", "ana")[number % 2])
    daemon.ctl("note", 72, "--note", "the last event")
    eventually(lambda: any(event["data"]["event"]["kind"] == "note" for event in published(kafka, events)), "all is published")
    sampled = daemon.ctl("report")["all"]["sampled"]
    asked = [event["data"]["case"] for event in published(kafka, events) if event["type"] == "contact.sampled"]
    assert 45 < len(asked) == sampled < 63
    anas, bens = ([case["customer"] for case in asked if case["owner"]["id"] == rep][:20] for rep in ("ana", "ben"))

    def report_after(said: list[tuple[str, str]], n: int) -> dict:
        kafka.produce(replies, [{"id": who + what, "customer": {"id": who}, "said": what} for who, what in said])
        eventually(lambda: daemon.ctl("report")["all"]["confirmed"]["n"] == n, "the answers are counted")
        report = daemon.ctl("report", "--by", "rep")
        return {group["name"]: group["confirmed"]["value"] for group in (report["all"], *report["groups"]) if group["claimed"]}

    strangers = {f"c-{i}" for i in range(72)} - {case["customer"] for case in asked}
    said = [(who, "no") for who in anas[:5]] + [(who, "yes") for who in (*strangers, *anas, *bens[:19])]
    assert report_after(said, 39) == {None: 34 / 39, "ana": None, "ben": None}, "Ana's share would give Ben's away"
    assert report_after([(bens[19], "yes")], 40) == {None: 35 / 40, "ana": 0.75, "ben": 1}
    assert daemon.ctl("report", "--only", "rule=not-called")["all"]["cases"] == 5
    assert [case["confirmed"] for case in daemon.ctl("export", "--customer", bens[0])["cases"]] == ["yes"]
    for form in ([], ["--html"]):
        shown = subprocess.run([CTL, "-s", daemon.socket, "report", "--by", "rep", *form], capture_output=True, encoding="utf-8", check=True).stdout
        assert all(words in shown for words in (f"Staff recorded 72 contacts, and we asked customers to verify {sampled}", "88%", "75%")), shown
