"""Silences, drills and signals through the real daemon, as docs/configuration/notifications.md, docs/operations/monitoring.md and docs/reports/signals.md show them."""

from __future__ import annotations

import json
import re
import shlex
import subprocess
import time

from harness.chats import page
from harness.core import CTL, PEOPLE, ROOT, SOURCE, Daemon, Env, eventually, raw_line
from mocks.receivers import Receivers
from engine.test_clock import unhappy_answers
from web.test_page import Phone


def shown(daemon: Daemon, document: str, command: str) -> None:
    """The page has this command with what it says, but for the times."""
    said = subprocess.run([CTL, "-s", daemon.socket, *shlex.split(command)], capture_output=True, text=True, check=True).stdout
    has(document, f"$ closedloopctl {command}\n{said}")


def has(document: str, example: str) -> None:
    def plain(text: str) -> str:
        return re.sub(r"\d{4}-\d\d-\d\d( \d\d:\d\d\S*)?", "TIME", " ".join(text.split()))
    assert plain(example) in plain((ROOT / "docs" / document).read_text(encoding="utf-8")), f"docs/{document} lacks\n{example}"


def got(receivers: Receivers, who: str, kind: str) -> list[dict]:
    bodies = [json.loads(record["body"]) for record in receivers.records("http", f"/hook/{who}")]
    return [body["data"] for body in bodies if body["type"] == kind]


def started(env: Env, settings: dict, files: dict, topic: str) -> tuple[Daemon, Receivers]:
    receivers, web = env.receivers(), page(env)
    web["url"] = f"http://{web['listen']}"
    return env.daemon(env.config(env.kafka(), topic, receivers, {"closedloopd.conf": settings | {"web": web}} | files)).start(), receivers


def test_a_silence_holds_three_hundred_alerts_through_a_crash_and_loses_none(env: Env):
    topic = env.topic(env.kafka())
    daemon, receivers = started(env, {}, {}, topic)
    shown(daemon, "configuration/notifications.md", 'silence --territory UKI --until "2 days" --by joe --reason "Wrong invoices"')
    env.kafka().produce(topic, unhappy_answers(300))
    eventually(lambda: daemon.ctl("silences")[0]["cases_held"] == 300, "all are held")
    daemon.kill()
    daemon.start()
    assert daemon.ctl("when", 1)["silence"]["author"] == "joe" and not daemon.ctl("deliveries")
    shown(daemon, "configuration/notifications.md", "silence end 1 --by ines")
    eventually(lambda: not daemon.ctl("silences") and len(got(receivers, "ana", "case.opened")) >= 300, "all go on")
    assert sorted(data["case"]["number"] for data in got(receivers, "ana", "case.opened")) == list(range(1, 301))
    assert "held back 300 open cases" in eventually(lambda: got(receivers, "joe", "signal"), "its author hears")[0]["text"]


def test_a_drill_goes_through_kafka_and_is_counted_nowhere(env: Env):
    topic = env.topic(env.kafka())
    daemon, receivers = started(env, {"operators": ["joe"], "drill": {"source": SOURCE, "answer": "drill.json"}},
                                {"drill.json": json.dumps(unhappy_answers(1)[0])}, topic)
    shown(daemon, "operations/monitoring.md", "drill")
    eventually(lambda: daemon.ctl("status")["drill_passed_at"], "it passes")
    (alert,) = got(receivers, "ana", "case.opened")
    assert alert["case"]["drill"] and "<h1>[DRILL] " in Phone(alert["case"]["url"]).ask().text
    Phone(alert["case"]["url"]).send(result="spoke")
    assert daemon.ctl("replay", "--source", SOURCE, "--since", "1 day")["unhappy"] == 0

    (daemon.config.parent / "drill.json").write_text('{"response_id": "d", "answers": {"score": 0}}', encoding="utf-8")
    daemon.ctl("reload")
    daemon.ctl("drill")
    eventually(lambda: got(receivers, "joe", "operator") and daemon.metric("closedloop_drill_failed"), "an alarm")
    shown(daemon, "operations/monitoring.md", "drills")
    status = daemon.ctl("status")
    assert [trouble["what"] for trouble in status["troubles"]] == ["a drill failed"]
    assert not any(status["cases"].values()) and status["answers_read"] == 0
    counted = {name: value for name, value in daemon.metrics().items() if re.match("closedloop_(responses|cases|rungs|acts|first)", name)}
    assert counted and not any(counted.values()), counted
    assert daemon.stop() == 0
    store = daemon.store_copy(env.folder / "copy.db")
    assert not any(store.execute(f"SELECT 1 FROM {view}").fetchall() for view in ("v_case", "v_response", "v_case_event"))
    assert [row[0] for row in store.execute("SELECT message FROM v_delivery")] == ["operator"]


def test_what_the_topic_holds_is_counted_once_and_shows_a_shift_and_a_silence(env: Env):
    topic = env.topic(env.kafka())
    records = []
    for ago in range(40, 0, -1):
        scores = {"UKI": [1 if i < (36 if ago == 1 else 8 + ago * 5 % 9) else 9 for i in range(100 + ago % 4 * 10)],
                  "EMEA-N": [9] * (ago > 5)} | {f"T{number}": [9] for number in range(150)}     # more counts than one turn takes
        made = [{"response_id": f"{ago}-{territory}-{i}", "account": {"territory": territory}, "answers": {"nps": nps}}
                for territory, each in scores.items() for i, nps in enumerate(each)]
        records += [raw_line(json.dumps(record).encode(), at_ms=int(time.time() - ago * 86400) * 1000) for record in made]
    env.kafka().produce_raw(topic, records)
    noon = f"Etc/GMT{time.gmtime().tm_hour - 12:+d}"     # no day ends during the test
    daemon, receivers = started(env, {"signals": {"tell": ["ines"]}, "time_zone": noon}, {
        "people.csv": [row | {"unit": "North" if row["id"] == "ana" else ""} for row in PEOPLE],
        "territories.csv": "territory,owner\nUKI,ana\nEMEA-*,ben\n" + "".join(f"T{number},ben\n" for number in range(150))}, topic)
    eventually(lambda: daemon.ctl("status")["answers_read"], "it reads")
    daemon.kill()
    daemon.start()
    shift = eventually(lambda: got(receivers, "joe", "unit.shifted"), "the unit's manager hears")[0]
    eventually(lambda: len({data["text"] for data in got(receivers, "ines", "signal")}) == 2, "and who runs the programme")
    shown(daemon, "reports/signals.md", "signals")
    shown(daemon, "reports/signals.md", "chart North --limit 3")
    phone = Phone(shift["case"]["url"])
    text = phone.ask().text
    assert "36 of 110 responses" in text and "Call" not in text and daemon.ctl("status")["cases"]["overdue"] == 0
    own = re.findall(r'href="\.\.(/me/[^"]*)', text)[0]
    assert "More negative responses" in Phone(phone.url.split("/c/")[0] + own).ask().text
    phone.send(result="already-handled")
    assert [(case["unit"], case["state"]) for case in daemon.ctl("cases")] == [("North", "closed")]
    assert daemon.stop() == 0
    counted = daemon.store_copy(env.folder / "copy.db").execute("SELECT sum(answers) FROM v_day WHERE kind = 'source'")
    assert counted.fetchone()[0] == len(records)
