"""A pilot and a shift through the real daemon, from what a topic holds. tests/year has the numbers."""

from __future__ import annotations

import json
import re
import time
from datetime import datetime, timezone
from urllib.parse import urljoin

from harness.company import Company, complaint, day
from harness.core import PEOPLE, Env, eventually, instant_text, raw_line
from web.test_page import Phone, token
from monitoring.test_signals import got, started


def test_the_history_of_a_control_unit_is_its_baseline_and_a_shift_counts_its_cases(env: Env) -> None:
    topic, records = env.topic(env.kafka()), []
    for ago in range(25, 0, -1):
        at = int(time.time()) - ago * 86400
        for i in range(20):     # two are unhappy each day, and give 8 three days later
            nps, customer = (2, f"c-{ago}-{i}") if i < (15 if ago == 1 else 2) else (8, f"c-{ago + 3}-{19 - i}")
            records.append(raw_line(json.dumps({
                "response_id": f"r-{ago}-{i}", "submitted_at": instant_text(datetime.fromtimestamp(at, timezone.utc)), "customer": {"id": customer},
                "account": {"territory": "UKI"}, "answers": {"nps": nps}}).encode(), at_ms=at * 1000))
    env.kafka().produce_raw(topic, records)
    daemon, receivers = started(env, {
        "signals": {"tell": ["ines"]}, "time_zone": f"Etc/GMT{time.gmtime().tm_hour - 12:+d}", "pilot": {"hourly_rate": 60},
        "reports": {"second_score": "10 days", "readers": ["ines"]}, "routes": ({"owner": "ana", "mode": "control"},)},
        {"people.csv": [row | {"unit": "North" if row["id"] == "ana" else ""} for row in PEOPLE]}, topic)
    url = eventually(lambda: got(receivers, "joe", "unit.shifted"), "the unit's manager hears")[0]["case"]["url"]
    shift = Phone(url).ask().text
    assert "Cases (15)" in shift and not re.search(r'<a href="[^"]+">#\d+</a>', shift), "nobody may open a control case"
    assert not list(receivers.records("http", "/hook/ana"))

    north = daemon.ctl("baseline")["units"][0]
    assert (north["second_score"]["n"], north["second_score"]["value"], north["in_time"]["value"]) == (32, 8, None), north
    assert '"second_score": 8' in json.dumps(daemon.ctl("export", "--customer", "c-20-0"))

    def served(who: str, page: str):
        return Phone(urljoin(url, f"/report/{token(who)}?page={page}")).ask()

    assert "?page=pilot" in served("ines", "report").text and "?page=pilot" not in served("joe", "report").text
    assert "do not record calls, although they may make some" in served("ines", "pilot").text and served("joe", "pilot").status == 404
    assert "During the increase: 75%" in served("joe", "chart&unit=North").text and "second_score.value" in served("ines", "baseline&csv").text


def imported(env: Env, **churn_fields: dict) -> tuple[Company, str]:
    """Sixty days of history with two dissatisfied customers each, and an empty topic for churn records."""
    company = Company(env)
    topic = env.topic(company.kafka, suffix="churn")
    company.main |= {"pilot": {"left": "has-left"}, "reports": {"second_score": "7 days"}, "routes": ({"owner": "ana", "mode": "shadow"},)}
    company.files |= {
        "rules.d/churn.conf": {"rule": {"name": "has-left", "when": "contract = 'ended'", "then": "note"}},
        "sources.d/contracts.conf": {"source": {"name": "contracts", "topic": topic, "start": "earliest", "fields": {
            "id": "id", "submitted": "at", "customer": "customer", "contract": "contract"} | churn_fields}}}
    return company.start(*(complaint(f"c-{ago}-{i}", "ana", hours_ago=24 * ago) for ago in range(69, 9, -1) for i in range(2))), topic


def test_history_without_churn_records_has_no_retention_rate(env: Env) -> None:
    company, _ = imported(env, fee={"at": "fee", "type": "number"})
    baseline, pilot = company.ctl("baseline"), company.ctl("pilot")
    assert (baseline["figures"][3]["all"]["value"], baseline["units"][0]["kept"]["value"]) == (None, None)
    assert (pilot["figures"][3]["finding"], pilot["figures"][3]["words"]) == ("unrecorded", "unknown")
    assert re.search(r"customers retained +unknown", company.output("baseline")) and "No churn data" in company.output("baseline", "--html")


def test_churn_records_need_no_score_and_count_only_for_the_days_they_cover(env: Env) -> None:
    company, topic = imported(env)
    company.kafka.produce(topic, [{"id": f"{ago}-{i}", "customer": f"c-{ago}-{i}", "at": f"{day(2 - ago)}T12:00:00Z", "contract": contract}
                                  for ago in range(10, 20) for i, contract in enumerate(("renewed", "ended"))])
    eventually(lambda: [company.ctl("baseline")["figures"][3]["all"][key] for key in ("n", "value")] == [20, .5], "half of the last 20 have left")
    assert "Churn data is missing" in company.output("baseline")
    assert company.daemon.metric("closedloop_responses_total", 'outcome="unjudgeable"') == 0
    assert company.ctl("scores", "--period", "all")["total"]["responses"] == 120
