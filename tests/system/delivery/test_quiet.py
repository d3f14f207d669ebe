"""Nobody is flooded: what comes close together is one list, for every kind of receiver, and its page leads to each case."""

from __future__ import annotations

import json
import re
import sqlite3
import subprocess
from collections import Counter, defaultdict
from urllib.parse import urljoin
from urllib.request import urlopen

from harness.chats import CHATS, channel, checked, page
from harness.core import CTL, PEOPLE, Env, eventually, person
from mocks.receivers import Receivers
from web.test_page import Phone, list_token

TOGETHER = 2  # seconds


def answer(number: int, territory: str, nps: int = 2, name: str = "") -> dict:
    return {"response_id": f"r-{number}", "customer": {"id": f"c-{number}", "name": name or f"Guest {number}"},
            "account": {"territory": territory}, "answers": {"nps": nps, "reason": "About the invoice"}}


def bodies(receivers: Receivers, path: str) -> list[dict]:
    return [json.loads(record["body"]) for record in receivers.records("http") if record["path"].endswith(path)]


def view_rows(store: sqlite3.Connection, view: str) -> list[sqlite3.Row]:
    store.row_factory = sqlite3.Row
    return store.execute(f"SELECT * FROM {view}").fetchall()


def cases_of(message: dict) -> list[int]:
    return message["data"]["cases"] if message["type"] == "cases.alerts" else [message["data"]["case"]["number"]]


def test_complaint_15_ten_thousand_answers_over_fifty_people(env: Env) -> None:
    count, reps = 10_000, [f"rep{i}" for i in range(50)]
    kafka, receivers = env.kafka(), env.receivers()
    topic = env.topic(kafka)
    daemon = env.daemon(env.config(kafka, topic, receivers, {
        "closedloopd.conf": {"quiet": {"together": f"{TOGETHER} seconds"}},
        "people.csv": PEOPLE + [person(rep, rep, manager="joe", director="ines", channels="hook-ana") for rep in reps],
        "territories.csv": [{"territory": rep, "owner": rep} for rep in reps]})).start()
    kafka.produce(topic, [answer(i, reps[i % len(reps)]) for i in range(count)])
    eventually(lambda: sum(len(cases_of(m)) for m in bodies(receivers, "/ana")) >= count, "every case is told")
    eventually(daemon.is_settled, "all of it is on record")
    assert daemon.stop() == 0
    store = daemon.store_copy(env.folder / "copy.db")
    cases, messages = view_rows(store, "v_case"), bodies(receivers, "/ana")
    assert len(cases) == count and all(case["told_at"] for case in cases)
    assert Counter((m["data"]["recipient"]["id"], number) for m in messages for number in cases_of(m)) == Counter(
        (case["owner"], case["number"]) for case in cases), "each once, to its owner"

    # Whatever the machine's pace: somebody's message number n cannot have arrived before n windows were over.
    rows, arrived = view_rows(store, "v_delivery"), defaultdict(list)
    for row in rows:
        if row["state"] == "accepted" and not row["list"] and row["message"] != "operator":
            arrived[row["recipient"]].append(row["ended_at_us"])
    assert sum(map(len, arrived.values())) == len(messages)
    for rep in reps:
        began = min(case["opened_at_us"] for case in cases if case["owner"] == rep)
        assert all(at - began >= n * TOGETHER * 1e6 for n, at in enumerate(sorted(arrived[rep]))), arrived[rep]
    ended, told = {row["number"]: row["ended_at"] for row in rows}, {case["number"]: case["told_at"] for case in cases}
    assert all(row["held"] == "storm" and told[row["case_number"]] == ended[row["list"]] for row in rows if row["list"])


def test_a_list_reaches_every_receiver_and_is_answered_one_by_one(env: Env) -> None:
    kafka, receivers, web = env.kafka(), env.receivers(http=0, smtp=0), page(env)
    topic = env.topic(kafka)
    for chat in CHATS:
        receivers.http(chat.path, chat.yes)
    mail = {"name": "mail", "type": "email", "smtp": f"smtp://127.0.0.1:{receivers.ports['smtp']}", "from": "loop@example.com",
            "tls": "none"}
    readers = [person(chat.type, chat.type, channels=chat.type) for chat in CHATS] + [
        person("eva", "Eva", channels="mail", language="de")]
    kafka.produce(topic, [answer(i, "UKI", name="<!channel> <b>@all" if i == 4 else "") for i in range(1, 61)])
    daemon = env.daemon(env.config(kafka, topic, receivers, {
        "closedloopd.conf": {"web": web, "quiet": {"together": f"{TOGETHER} seconds"}},
        "people.csv": PEOPLE + readers,
        "channels.d/more.conf": {"channels": (mail, *(channel(env, receivers, chat) for chat in CHATS))},
        "policies.d/one-day.conf": {"policy": {"ladder": (
            {"after": "0 minutes", "tell": ["owner", *(f"person:{p['id']}" for p in readers)], "message": "alert", "at": "any time"},
            {"after": "window", "tell": ["manager"], "message": "window-missed", "repeat": "1 day"})}}})).start()
    eventually(lambda: len(bodies(receivers, "/ana")) == 2 and daemon.is_settled(), "the lists have arrived")
    told = bodies(receivers, "/ana")[1]["data"]
    assert told["cases"] == list(range(2, 61)) and told["count"] == 59 and told["held"]["why"] == "storm", told
    assert [entry["data"]["case"]["number"] for entry in told["entries"]] == told["cases"][:10]
    assert [(row["case"], row["held"]) for row in daemon.ctl("deliveries", "--list", told["list"], "--limit", 100)] == [
        (number, "storm") for number in told["cases"]]
    assert "held for grouping" in subprocess.check_output([CTL, "-s", daemon.socket, "deliveries", "--list", str(told["list"])], text=True)

    got = {chat.type: bodies(receivers, chat.path) for chat in CHATS}
    assert len(got.pop("pagerduty")) == 60, "a pager has an incident for each case"
    assert all(len(messages) == 2 and "/list/" in json.dumps(messages[1]) for messages in got.values())
    for said in checked({"type": kind, "body": json.dumps(messages[1])} for kind, messages in got.items()):
        text = " ".join(said["texts"])
        assert all(words in text for words in ("Guest 11", "And 49 more", "Held for")), said
    slack = json.dumps(got["slack"][1])
    assert "!channel" in slack and "<!channel>" not in slack, slack
    _, (_, letter) = receivers.mails()
    assert letter["Subject"] == "59 Kunden anzurufen" and "Guest 11" in letter.get_body(("html",)).get_content()

    phone = Phone(told["url"].replace(web["url"], f"http://{web['listen']}"))
    links = re.findall(r'href="(\.\./c/[^"]+)"', phone.ask().text)
    assert len(links) == 50 and 'href="?50"' in phone.ask().text and "<b>@" not in phone.ask().text
    with urlopen(phone.url + "?50") as rest:
        assert re.findall(r"Guest (\d+)", rest.read().decode()) == [str(number) for number in range(52, 61)]
    Phone(urljoin(phone.url, links[0])).send(result="spoke")
    daemon.ctl("assign", 3, "--to", "ben", "--by", "joe")
    reached, given, waits = phone.ask().text.split("<li ")[1:4]
    assert "Contacted" in reached and "Contacted" not in waits and "Ben Okoye" in given and "Guest" not in given
    assert daemon.stop() == 0


def test_promoters_come_on_one_list_and_are_ticked_off(env: Env) -> None:
    kafka, receivers, web = env.kafka(), env.receivers(), page(env)
    topic = env.topic(kafka)
    web["url"] = f"http://{web['listen']}"
    daemon = env.daemon(env.config(kafka, topic, receivers, {
        "closedloopd.conf": {"web": web},
        "rules.d/60-promoters.conf": {"rules": ({"name": "promoter", "when": "nps >= 9", "then": "thank"},)}})).start()
    kafka.produce(topic, [answer(1, "UKI", 10), answer(2, "UKI", 9), answer(3, "EMEA-1", 9)])
    rows = eventually(lambda: len(found := daemon.ctl("deliveries")) == 5 and found, "three promoters wait on two lists")
    bens, *_, anas = (row for row in rows if row["message"] == "thanks")
    assert anas["held"] == "morning" and anas["next_at"] and not daemon.ctl("cases")

    def phone_of(who: str, entry: dict) -> Phone:
        return Phone(f"{web['url']}/list/{list_token(daemon, who, entry['list'])}")
    phone = phone_of("ana", anas)
    assert phone.ask().text.count("About the invoice") == 2 and "Guest" not in phone_of("ben", anas).ask().text
    text = phone.send(thanked=anas["delivery"]).text
    assert text.count("You thanked them") == 1 and text.count("Mark as thanked") == 1
    phone.send(thanked=bens["delivery"])
    assert "Mark as thanked" in phone_of("ben", bens).ask().text
    assert daemon.stop() == 0
