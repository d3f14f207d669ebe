"""Figures for leaders: the same at every door, for those who may see them, on one sheet."""

from __future__ import annotations

import csv
import json
import re
import subprocess
from datetime import datetime, timedelta, timezone

from harness.chats import browsed, page, secret_file
from harness.core import CTL, PEOPLE, ROOT, Env, answers, eventually, instant_text, person
from web.test_api import System, token_of
from web.test_page import Phone, token

HOSTILE = '=<b>"x'
TERRITORIES = ["UKI"] * 12 + ["EMEA-N"] * 6 + [HOSTILE] * 2
PARTS = ("n", "value", "low", "high")


def worked(env: Env):
    """Twenty unhappy customers, at noon of the company's day. Each fourth was missed, the others answer again."""
    kafka, receivers, web, now = env.kafka(), env.receivers(), page(env), datetime.now(timezone.utc)
    topic, zone = env.topic(kafka), f"Etc/GMT{now.hour - 12:+d}"
    tokens = tuple({"name": name, "token": secret_file(env, f"{name}.token", token_of(name)), "scope": "read"} | more
                   for name, more in {"all": {}, "one": {"territory": "UKI"}}.items())
    daemon = env.daemon(env.config(kafka, topic, receivers, {
        "closedloopd.conf": {"web": web, "api": {"tokens": tokens}, "time_zone": zone,
                             "reports": {"readers": ["fay"], "watched": True, "second_score": "30 days"}},
        "people.csv": [row | {"time_zone": zone} for row in (*PEOPLE, person("fay", "Fay Stone") | {"channels": "hook-ines", "language": "ar"})],
        "policies.d/one-day.conf": {"policy.window": "1 hour"}})).start()
    made = answers(len(TERRITORIES), customers=len(TERRITORIES))
    for i, answer in enumerate(made):
        answer |= {"answers": {"nps": 2}, "submitted_at": instant_text(now - timedelta(minutes=i if i % 4 else 120))}
        answer["account"]["territory"] = TERRITORIES[i]
    kafka.produce(topic, made)
    eventually(lambda: len(daemon.ctl("cases", "--limit", 99)) == len(made), "all have a case")
    reached = [(case["number"], i) for case in daemon.ctl("cases", "--limit", 99) if (i := int(case["customer"][2:])) % 4]
    for number, _ in reached:
        daemon.ctl("contact", number, "--by", "ana")
    later = instant_text(datetime.now(timezone.utc) + timedelta(seconds=2))
    kafka.produce(topic, [made[i] | {"response_id": f"again-{i}", "answers": {"nps": 7 + i % 4}, "submitted_at": later} for _, i in reached])
    eventually(lambda: daemon.ctl("report")["all"]["second_score"]["n"] == len(reached), "the second scores are there")
    for number, i in reached:
        daemon.ctl("close", number, "--by", "ana", "--amount", 100 * i, "--outcome", "lost" if i % 4 == 3 else "recovered",
                   "--cause", "billing" if i % 4 == 1 else "product")
    return daemon, web["listen"]


def test_board_page_api_metrics_status_csv_and_dashboard_say_the_same(env: Env) -> None:
    daemon, listen = worked(env)

    def printed(*words: str) -> str:
        return subprocess.run([CTL, "-s", daemon.socket, *words], capture_output=True, encoding="utf-8", check=True).stdout

    def served(who: str, query: str = "", path: str = "report"):
        return Phone(f"http://{listen}/{path}/{token(who)}?{query}").ask()

    report = daemon.ctl("report", "--by", "territory")
    figures = {one["key"]: one["figure"] for one in report["definitions"]}
    assert [figures[key]["value"] for key in ("in_time", "recovery", "second_score", "lost")] == [15 / 20, 10 / 15, 9, 5500], figures
    assert [cause["name"] for cause in report["causes"]] == ["product", "billing"]
    assert {group["name"]: group["in_time"]["part"] for group in report["groups"]} == {"UKI": 9, "EMEA-*": 4, None: 2}, "by the matching row"
    assert "their next score: 8 of 10" in printed("export", "--customer", "c-1")

    api = System(listen, token_of("all")).ask("report?by=territory").said
    assert (api["all"], api["groups"]) == (report["all"], report["groups"])
    eventually(lambda: daemon.ctl("status")["figures"] | {"at": 0} == figures | {"at": 0}, "status has the same", 90)
    cases, metrics = daemon.ctl("status")["cases"], daemon.metrics()
    assert (cases["open"], cases["overdue"]) == (report["all"]["waiting"], report["all"]["overdue"]) == (5, 5)
    table = printed("report", "--by", "territory", "--csv")
    rows = list(csv.DictReader(table.splitlines()))
    assert served("ines", "by=territory&csv").text.splitlines() == table.splitlines()
    for key, part in ((key, part) for key in figures for part in PARTS):
        assert metrics.get(f'closedloop_figure{{figure="{key}",part="{part}"}}') == figures[key][part], (key, part)
        assert [json.loads(row[f"{key}.{part}"] or "null") for row in rows] == [group[key][part] for group in report["groups"]]
    for of_board, row in zip(csv.DictReader(served("ines", "csv", "board").text.splitlines()), rows, strict=True):
        assert of_board.items() <= row.items()
    assert "<dd>75%</dd>" in served("ines", path="board").text and "75% contacted on time" in printed("status")
    file = printed("report", "--by", "department", "--html")
    for key in ("confirmed", "recovery_confirmed", "answered", "kept_confirmed", "resolved_in_time", "resolved_first_time", "said_no"):
        assert figures.pop(key)["n"] == 0, "nobody is asked here, and the policy has no resolution deadline"
    assert figures.pop("not_asked")["value"] == 1
    assert figures.pop("lost") == figures["lost_in_period"] | {"n": 15} and figures.pop("lost_earlier")["value"] == 0
    del figures["cost"]         # It only ranks the causes.
    for text in (printed("report"), file, served("ines").text):
        shown = [(figure[key] or "").replace(" %", "%").replace("\xa0", ",") for figure in figures.values() for key in ("text", "range")]
        assert all(figure["text"] for figure in figures.values()) and all(each in text for each in shown), (shown, text)
    assert not re.search(r'<link|src=|href="[^#]', file) and HOSTILE not in served("ines", "by=territory").text
    panels = json.loads((ROOT / "docs" / "monitoring" / "dashboard.json").read_text(encoding="utf-8"))["panels"]
    told = {(key, panel["description"]) for panel in panels for key in re.findall(r'figure="(\w+)"', str(panel.get("targets")))}
    assert told and told <= {(one["key"], one["definition"]) for one in report["definitions"]}

    assert [daemon.ctl("report", "--for", who)["all"]["cases"] for who in ("fay", "joe")] == [20, 18]
    assert served("joe", "for=fay&csv").text == served("joe", "csv").text != served("fay", "csv").text
    assert [served(*asked).status for asked in (("ana",), ("ines", "page=forget&customer=c-1"), ("ines", "by=x"),
                                                 ("ines", "period=digest"), ("fay", "only=rep%3Dana"))] == [404, 404, 400, 404, 400]
    assert System(listen, token_of("one")).ask("report").status == 403

    (env.folder / "report.html").write_text(file, encoding="utf-8")
    pages = [(env.folder / "report.html").as_uri(), f"http://{listen}/report/{token('fay')}?by=rep"]
    seen = browsed({"pages": pages, "printed": [*pages, f"http://{listen}/board/{token('ines')}"]})
    assert seen["faults"] == {} and seen["sheets"] == [1, 1, 1], seen
