"""Scores, topics and grouping by a field, against a computation from the raw survey data that shares no code with the daemon."""

from __future__ import annotations

import math
import re
import statistics
import subprocess
from collections import Counter, defaultdict
from datetime import UTC, date, datetime, timedelta
from typing import Any
from zoneinfo import ZoneInfo

from harness.core import (
    CTL,
    PEOPLE,
    SOURCE,
    Daemon,
    Env,
    answers,
    eventually,
    instant_text,
    person,
    unhappy,
)

ZONE = ZoneInfo("Pacific/Auckland")
UNITS = {"ana": "North", "ben": "South"}
FIELDS = {"source.fields.ces": {"at": "answers.ces", "type": "number", "scale": [1, 7]},
          "source.fields.product": {"at": "account.product", "label": "Airline"}}


def changes(**main: Any) -> dict[str, Any]:
    people = [row | {"unit": UNITS.get(row["id"], ""), "language": "de" if row["id"] == "joe" else "en"}
              for row in (*PEOPLE, person("fay", "Fay Stone") | {"channels": "hook-ines"})]
    return {"closedloopd.conf": {"time_zone": ZONE.key, "reports": {"readers": ["fay"]}} | main,
            "sources.d/survey.conf": FIELDS, "people.csv": people}


def backfill() -> list[dict]:
    """The public responses, spread over six weeks; every third gets a CES, which the survey did not ask for."""
    made, now = answers(), datetime.now(UTC)
    for i, answer in enumerate(made):
        answer["submitted_at"] = instant_text(now - timedelta(days=1, minutes=200 * i))
        answer.setdefault("answers", {}).update({"ces": 1 + i * i % 7} if i % 3 == 0 else {})
    return made


def day_of(answer: dict) -> date:
    return datetime.fromisoformat(answer["submitted_at"]).astimezone(ZONE).date()


def unit_of(answer: dict) -> str | None:
    territory = answer["account"].get("territory", "")
    return "North" if territory == "UKI" else "South" if territory.startswith("EMEA-") else None


GROUPINGS = {"unit": unit_of, "source": lambda _: SOURCE, "territory": lambda a: {"North": "UKI", "South": "EMEA-*"}.get(unit_of(a)),
             "department": lambda a: a["account"].get("department"), "day": lambda a: str(day_of(a)),
             "week": lambda a: str(day_of(a) - timedelta(day_of(a).weekday())), "month": lambda a: f"{day_of(a):%Y-%m}",
             "quarter": lambda a: f"{day_of(a).year}-Q{(day_of(a).month - 1) // 3 + 1}"}


def scored(made: list[dict]) -> list[dict]:
    return [a for a in made if a["answers"].keys() & {"nps", "csat", "ces"}]


def expected(made: list[dict]) -> dict[str, Any]:
    nps, csat, ces = ([a["answers"][key] for a in made if key in a["answers"]] for key in ("nps", "csat", "ces"))
    found = {"responses": len(scored(made)), "nps_responses": len(nps), "csat_responses": len(csat), "ces_responses": len(ces),
             "nps": None, "promoters": None, "csat": None, "ces": statistics.mean(ces) if len(ces) >= 5 else None}
    if len(nps) >= 5:
        votes = [(x >= 9) - (x <= 6) for x in nps]
        adjusted = votes * 4 + [1, 0, 0, -1] * 3
        centre, margin = statistics.mean(adjusted), statistics.NormalDist().inv_cdf(0.975) * statistics.pstdev(adjusted) / math.sqrt(len(nps) + 3)
        found |= {"nps": 100 * statistics.mean(votes), "promoters": votes.count(1), "passives": votes.count(0),
                  "detractor_share": votes.count(-1) / len(nps), "nps_low": 100 * max(centre - margin, -1), "nps_high": 100 * min(centre + margin, 1)}
    if len(csat) >= 5:
        found |= {"csat": 100 * statistics.mean(x >= 4 for x in csat), "csat_mean": statistics.mean(csat)}
    return found


def agree(said: dict, made: list[dict]) -> None:
    for key, value in expected(made).items():
        assert said[key] is None if value is None else math.isclose(said[key], value, abs_tol=1e-5), (key, value, said)


def total(daemon: Daemon, *words: str) -> dict:
    return daemon.ctl("scores", "--period", "all", *words)["total"]


def wait_for(daemon: Daemon, made: list[dict]) -> None:
    """The last response has an NPS, and a department of its own."""
    only = f"department={made[-1]['account']['department']}"
    eventually(lambda: total(daemon, "--only", only)["responses"] > 0, "the last response is counted")
    agree(total(daemon), made)


def marker(name: str) -> dict:
    return answers(1)[0] | {"response_id": name, "account": {"department": name}, "answers": {"nps": 9}}


def printed(daemon: Daemon, *words: str, code: int = 0) -> str:
    done = subprocess.run([CTL, "-s", daemon.socket, *words], capture_output=True, text=True, check=False)
    assert done.returncode == code, done
    return re.sub("[\u2068\u2069]", "", done.stdout + done.stderr)


def check_scores(daemon: Daemon, kafka: Any, topic: str) -> None:
    assert "no data" in printed(daemon, "scores") and total(daemon)["nps"] is None
    made = [*backfill(), marker("first")]
    kafka.produce(topic, made[:50] + made)      # a producer's retry
    wait_for(daemon, made)
    for by, name_of in GROUPINGS.items():
        groups = defaultdict(list)
        for answer in scored(made):
            groups[name_of(answer)].append(answer)
        said = daemon.ctl("scores", "--period", "all", "--by", by)["groups"]
        assert [group["name"] for group in said] == sorted(groups, key=lambda name: (name is None, name)), by
        for group in said:
            agree(group, groups[group["name"]])
    agree(total(daemon, "--for", "joe"), [a for a in made if unit_of(a)])
    last = day_of(made[0])
    north = daemon.ctl("scores", "--from", last - timedelta(19), "--until", last, "--only", "unit=North")["total"]
    for said, age in (north, 0), (north["previous"], 1):
        agree(said, [a for a in made if unit_of(a) == "North" and (last - day_of(a)).days // 20 == age])
    points = daemon.ctl("scores", "--from", last - timedelta(70))["trends"][0]["points"]
    assert (points[0]["n"], points[0]["value"]) == (0, None) and sum(p["n"] for p in points) == total(daemon)["nps_responses"]
    assert total(daemon)["nps_text"] in printed(daemon, "scores", "--period", "all")
    assert "must be one of" in printed(daemon, "scores", "--by", "cause", code=64) and "must be one of" in printed(daemon, "scores", "--period", "x", code=64)
    printed(daemon, "scores", "--for", "ana", code=66)

    for again in "second", "third":
        assert daemon.stop() == 0
        daemon.start()
        daemon.ctl("replay", "--source", SOURCE, "--since", "1 hour")
        daemon.ctl("partition", topic, 0, "--from", "beginning")
        made.append(marker(again))
        kafka.produce(topic, made[-1:])
        wait_for(daemon, made)


def test_scores_agree_with_the_raw_data_through_restarts_and_replays(env: Env) -> None:
    kafka = env.kafka()
    topic = env.topic(kafka)
    check_scores(env.daemon(env.config(kafka, topic, env.receivers(), changes())).start(), kafka, topic)


def test_scores_are_the_same_in_postgresql(env: Env) -> None:
    kafka = env.kafka()
    topic = env.topic(kafka)
    check_scores(env.instance("a", env.postgres().conninfo(), kafka, topic, env.receivers(), changes()).start(), kafka, topic)


def test_moving_a_partition_back_counts_only_what_was_never_read(env: Env) -> None:
    kafka = env.kafka()
    topic, old, new = env.topic(kafka), backfill()[:40], [marker("first"), marker("second")]
    kafka.produce(topic, old)
    settings = changes() | {"sources.d/survey.conf": FIELDS | {"source.start": "latest"}}
    daemon = env.daemon(env.config(kafka, topic, env.receivers(), settings)).start()
    daemon.ctl("partition", topic, 0, "--from", len(old))
    kafka.produce(topic, new[:1])
    wait_for(daemon, new[:1])
    daemon.kill()
    daemon.start().ctl("partition", topic, 0, "--from", "beginning")
    kafka.produce(topic, new[1:])
    wait_for(daemon, old + new)


def test_a_replay_counts_the_scores_that_were_not_counted_before(env: Env) -> None:
    kafka = env.kafka()
    topic = env.topic(kafka)

    def made(prefix: str, count: int, **answers: int) -> list[dict]:
        return [marker(f"{prefix}-{i}") | {"answers": answers} for i in range(count)]

    def counted() -> tuple[int, int]:
        total = daemon.ctl("scores", "--period", "all")["total"]
        return total["responses"], total["detractors"]

    def reconfigure(source: dict) -> None:
        env.config(kafka, topic, receivers, changes() | {"sources.d/survey.conf": FIELDS | {"source.start": "latest"} | source})
        daemon.ctl("reload", "--yes")

    receivers = env.receivers()
    kafka.produce(topic, made("before-start", 3, nps=1))
    first = {"source.start": "latest", "source.ignore": "nps = 8"}
    daemon = env.daemon(env.config(kafka, topic, receivers, changes() | {"sources.d/survey.conf": FIELDS | first})).start()
    daemon.ctl("partition", topic, 0, "--from", 3)
    kafka.produce(topic, made("renamed", 6, score=0) + made("ignored", 2, nps=8) + made("promoter", 10, nps=10))
    eventually(lambda: counted() == (10, 0), "the promoters count")
    daemon.kill()
    daemon.start()

    mended = {"source.fields.nps": {"at": ["answers.nps", "answers.score"], "type": "number", "scale": [0, 10]}}
    reconfigure(mended)
    for _ in range(2):
        daemon.ctl("replay", "--source", SOURCE, "--partition", 0, "--from", 3)
        assert counted() == (18, 6)
    for _ in range(2):
        daemon.ctl("replay", "--source", SOURCE, "--partition", 0, "--from", 0)
        assert counted() == (21, 9)

    reconfigure(mended | {"source.fields.id": {"at": ["response_id", "response_id"], "join": "/"}})
    daemon.ctl("replay", "--source", SOURCE, "--partition", 0, "--from", 3)
    assert counted() == (21, 9)


def test_topics_and_fields_in_reports_and_digests(env: Env) -> None:
    kafka = env.kafka()
    topic, made = env.topic(kafka), backfill()
    topics = ({"name": "billing"}, {"name": "signs", "when": "comment contains ['sign']", "label": {"en": "Signage", "de": "Schilder"}})
    labels = {"labels": ({"name": "people", "label": {"de": "Unser Team"}},)}
    daemon = env.daemon(env.config(kafka, topic, env.receivers(), changes(topics=topics, outcomes=labels))).start()
    for answer in made:
        answer["answers"] = {key: value for key, value in answer["answers"].items() if not isinstance(value, str)}
    comments = {0: "No SIGNS at all", 1: "bad signage, wrong invoice", 2: "Signs!", 3: "a billion people", 70: "Die Rechnung ist falsch", 71: "signs"}
    for i, comment in comments.items():
        made[i]["answers"], made[i]["account"]["territory"] = {"nps": 1, "reason": comment}, "UKI"
    kafka.produce(topic, made := [*made, marker("last")])
    wait_for(daemon, made)
    last = day_of(made[0]) + timedelta(1)

    def ranking(*words: str) -> list[tuple]:
        return [(t["label"], t["count"], t["previous"]) for t in daemon.ctl("topics", "--from", last - timedelta(6), "--until", last, *words)["topics"]]

    assert ranking() == [("Signage", 3, 1), ("billing", 1, 1)] and ranking("--for", "joe")[0] == ("Schilder", 3, 1)
    assert "6 comments, 1 without a topic" in printed(daemon, "topics")
    digest = printed(daemon, "digest", "ines", "--until", str(last))
    assert "Top topic: Signage" in digest and "3 of 4" in digest and "They haven't agreed" not in digest and "SIGNS" not in digest, digest
    assert f"NPS {daemon.ctl('scores', '--from', last - timedelta(6), '--until', last)['total']['nps_text']}" in digest, digest

    def products(*words: str) -> dict:
        return {g["name"]: g["cases"] for g in daemon.ctl("report", "--period", "all", "--by", "product", *words)["groups"]}

    wanted = Counter(a["account"].get("product") for a in made if unhappy(a))
    name, count = wanted.most_common(1)[0]
    assert products() == wanted and products("--only", f"product={name}") == {name: count}
    assert products("--for", "fay") == {name: n for name, n in wanted.items() if n >= 5 or name is None} != wanted
    assert "has a label" in printed(daemon, "report", "--by", "name", code=64)
    daemon.ctl("contact", 1, "--by", "ana")
    daemon.ctl("close", 1, "--by", "ana", "--outcome", "lost", "--cause", "people")
    assert [daemon.ctl("report", "--for", who)["causes"][0]["label"] for who in ("joe", "fay")] == ["Unser Team", "people"]

    daemon.ctl("forget", "--customer", made[1]["customer"]["id"])
    assert ranking() == [("Signage", 2, 1), ("billing", 0, 1)] and products()[None] == wanted[None] + 1
    agree(total(daemon), made)
