"""What assess says about revenue, workload and topics, and in which order."""

from __future__ import annotations

import re
from datetime import date, timedelta

import pytest
from harness.core import CTL, Env

from files.test_column_meaning import NPS, export
from files.test_contradictions import EXPORTS
from files.test_inputs import ctl, run


def card(result: dict, title: str) -> dict:
    return next(figure for figure in result["figures"] if figure["title"] == title)


def test_another_column_of_amounts_is_named(env: Env) -> None:
    file, current = EXPORTS / "04a-two-revenues.csv", "Current yearly revenue (2026 Q3)"
    assert current in ctl("assess", file)["warnings"][0]
    result = ctl("assess", file, "--value", current)
    assert (result["revenue_at_risk"], result["warnings"]) == (20_340, [])
    for first, second in ("Umsatz Vorjahr", "Umsatz aktuell"), ("ARR", "Renewal ARR"), ("Faturamento inicial", "Faturamento atual"):
        assert second in ctl("assess", export(env, {"NPS": NPS, first: range(500, 600), second: range(700, 800)}))["warnings"][0]


def test_currencies_are_not_added_up(env: Env) -> None:
    result = ctl("assess", EXPORTS / "04b-two-currencies.csv")
    assert result["revenue_at_risk"] is None and re.search("EUR.*JPY", result["warnings"][0])
    assert result["revenue_by_currency"] == [{"currency": "EUR", "revenue_at_risk": 10_120}, {"currency": "JPY", "revenue_at_risk": 1_600_220}]
    scores = [3, 4, 9, 10] * 5
    for columns in ({"Revenue": ["€100", "¥100"] * 10}, {"Umsatz": [100] * 20, "Währung": ["Euro", "Franken"] * 10},
                    {"Revenue": ["$100"] * 20, "Code": ["USD", "CAD"] * 10}):
        result = ctl("assess", export(env, {"NPS": scores} | columns))
        assert (result["revenue_at_risk"], [row["revenue_at_risk"] for row in result["revenue_by_currency"]]) == (None, [500, 500]), columns
    for columns in {"Revenue": ["€100", "100 EUR", "¥100", "100"] * 5}, {"Revenue (EUR)": [100] * 20, "Currency": ["EUR", "JPY"] * 10}:
        result = ctl("assess", export(env, {"NPS": scores} | columns))
        assert (result["revenue_at_risk"], result["warnings"]) == (1000, []), columns
    assert "not amounts" in ctl("assess", export(env, {"NPS": scores, "Revenue": ["50k", 100, 100, 100] * 5}))["warnings"][0]


def test_thousands_and_millions_in_the_heading_are_multiplied(env: Env) -> None:
    file = EXPORTS / "04c-thousands.csv"
    assert card(ctl("assess", file), "Revenue at risk")["text"].split() == ["234", "000", "EUR"]
    assert card(ctl("assess", file, "--currency", "kEUR"), "Revenue at risk")["text"] == "234 kEUR"
    for factor, headings in ((1e3, ("Revenue ($000)", "Umsatz (TEUR)", "Facturación (miles)", "CA (k€)", "Faturamento (R$ mil)", "الإيرادات بالآلاف")),
                             (1e6, ("Revenue ($M)", "Umsatz in Mio. €", "Revenue ($ mil)")), (1, ("Revenue 12M (EUR)", "Revenue (€/m)"))):
        for heading in headings:
            assert ctl("assess", export(env, {"NPS": NPS, heading: [50] * 100}))["revenue_at_risk"] == 1000 * factor, heading


def test_an_accounts_latest_value_counts_once(env: Env) -> None:
    rows = (("Acme", "c1", "2026-03-09", 2, 900, "North"), ("ACME ", "c2", "2026-03-02", 3, 700, "South"), ("Acme", "c3", "2026-03-20", 4, "", "South"),
            ("", "c4", "2026-03-03", 1, 40, "North"), ("", "c4", "2026-03-04", 1, 50, "North"), ("", "", "2026-03-05", 0, 3, "South"),
            ("", "", "2026-03-05", 0, 4, "South"), ("Bolt", "c5", "2026-03-06", 10, 8000, "North"))
    for heading in "Account ID", "Company", "Firma", "Empresa", "Société", "Conta", "الشركة":
        file = export(env, dict(zip((heading, "Customer ID", "Date", "NPS", "Revenue", "Region"), zip(*rows, strict=True), strict=True)))
        result = ctl("assess", file)
        assert (result["revenue_at_risk"], {unit["name"]: unit["revenue_at_risk"] for unit in result["units"]}) == (957, {"North": 350, "South": 607})
    assert card(result, "Revenue at risk")["note"] == "from 4 dissatisfied accounts"
    assert ctl("assess", file, "--account", "none")["revenue_at_risk"] == 1657
    assert ctl("assess", file, "--value-per", "case")["revenue_at_risk"] == 1697
    assert "each account once" in run(CTL, "assess", file, "--html").stdout
    assert "all dissatisfied responses" in run(CTL, "assess", file, "--html", "--value-per", "case").stdout
    ours = export(env, {"Account": ["Our company"] * 100, "NPS": NPS, "Revenue": [50] * 100})
    assert ctl("assess", ours)["revenue_at_risk"] == 1000


def test_a_column_that_determines_the_value_is_offered_as_the_account(env: Env) -> None:
    people, groups = {"Email": [f"c{i}@example.com" for i in range(100)], "NPS": NPS}, [f"Org {i % 11}" for i in range(100)]
    varied = [1000 + 50 * (i % 11) for i in range(100)]
    for heading, values in ("Client", [1000] * 100), ("Customer name", varied), ("Tenant", varied):
        file = export(env, people | {heading: groups, "ARR": values})
        assert [heading in warning and "--account" in warning for warning in ctl("assess", file)["warnings"]] == [True]
    for options in ("--account", "Tenant"), ("--account", "none"), ("--value-per", "case"):
        assert ctl("assess", file, *options)["warnings"] == []
    for columns in ({"Product": groups, "ARR": varied}, {"City": groups, "ARR": [1000] * 100}, {"Client": groups, "ARR": range(100, 200)},
                    {"Seats": [value // 50 for value in varied], "ARR": varied}, {"Customer type": ["Basic", "Pro"] * 50, "ARR": [90, 900] * 50}):
        assert ctl("assess", export(env, people | columns))["warnings"] == [], list(columns)


def test_a_row_of_totals_is_no_response(env: Env) -> None:
    result = ctl("assess", export(env, {"Date": ["2026-03-02"] * 100 + [""], "Customer": ["Total", *(f"c{i}" for i in range(99)), "Grand Total"],
                                        "NPS": [*NPS, 6], "ARR": [50] * 100 + [5000]}))
    assert (result["responses"], result["revenue_at_risk"], result["warnings"]) == (100, 1000, [])


def test_fractions_that_distort_the_result_have_a_warning(env: Env) -> None:
    for label in "Average", "Mittelwert", "":
        file = export(env, {"Customer": [*(f"c{i}" for i in range(100)), label], "NPS": [*NPS, 7.43]})
        assert "row of averages" in "".join(ctl("assess", file)["warnings"]), label
    options = "--score", "NPS", "--scale", "0-10"
    slider = export(env, {"NPS": [9.5, 8.2, 10, 6.3, 2.5] * 20})
    assert "--threshold 6.499" in "".join(ctl("assess", slider, *options)["warnings"])
    result = ctl("assess", slider, *options, "--threshold", "6.499")
    assert (result["flagged"], result["nps"], result["warnings"]) == (40, 0, [])
    assert ctl("assess", export(env, {"NPS": [9.5, 8, 10, 6.5, 2.5] * 20}), *options)["warnings"] == []


def test_hours_for_only_some_of_the_dissatisfied_have_a_warning(env: Env) -> None:
    file = export(env, {"NPS": [3] * 20 + [9] * 80, "Email Address": [f"c{i}@example.org" if i % 4 == 0 else "" for i in range(100)]})
    assert "exclude 15 dissatisfied responses with no customer" in "".join(ctl("assess", file)["warnings"])
    assert ctl("assess", file, "--customer", "none")["warnings"] == []


def volume(env: Env, days: list[int]) -> tuple[float, str]:
    result = ctl("assess", export(env, {"Date": [date(2025, 1, 6) + timedelta(days=day) for day in days], "NPS": [3] * len(days)}))
    return result["workload"]["calls_per_week"], "".join(result["warnings"])


def test_stragglers_do_not_set_the_weekly_figure(env: Env) -> None:
    calls, warning = volume(env, [*range(21)] * 10 + [25, 33, 50, 70, 84])
    assert calls == pytest.approx(70) and "stop on 26 Jan 2025" in warning


def test_pauses_between_waves_are_stated(env: Env) -> None:
    assert "paused for 34 of 40 weeks" in volume(env, [91 * wave + day for wave in range(4) for day in range(5)] * 5)[1]
    assert volume(env, [-400, *range(70)])[1] == ""


def test_less_than_a_week_gives_no_weekly_figure(env: Env) -> None:
    file = EXPORTS / "05a-two-days.csv"
    result = ctl("assess", file)
    assert (result["workload"]["calls"], result["workload"]["calls_per_week"], result["pilot"][0]["weeks"]) == (20, None, None)
    assert result["finding"].endswith("about 10 h") and "less than a week" in run(CTL, "assess", file).stdout


def test_a_clearly_different_recent_rate_is_the_weekly_figure(env: Env) -> None:
    result = ctl("assess", EXPORTS / "05b-growth.csv")
    assert (result["workload"]["calls_per_week"], result["workload"]["average_calls_per_week"]) == pytest.approx((7, 1.4), abs=0.05)
    assert result["pilot"][0]["weeks"] == pytest.approx(result["pilot"][0]["customers"] / 7, abs=1) and "last 8 weeks" in result["workload"]["rate_note"]
    for recent, calls, has_note in (1, 7, True), (5, 35, False), (20, 140, True):
        days = [date(2026, 1, 5) + timedelta(days=day) for day in range(210) for _ in range(5 if day < 182 else recent)]
        workload = ctl("assess", export(env, {"Date": days, "NPS": [3] * len(days)}))["workload"]
        assert (workload["calls_per_week"], bool(workload["rate_note"])) == (pytest.approx(calls), has_note)


def test_remarks_on_software_fit_no_topic_and_are_counted(env: Env) -> None:
    file = EXPORTS / "11-topics.csv"
    assert {topic["topic"] for topic in ctl("assess", file)["topics"]} == {"staff", "support", "ease of use"}
    assert re.search(r"\n +7  in none of the topics\n", run(CTL, "assess", file).stdout)


def test_warnings_and_the_finding_come_first_and_the_reading_last(env: Env) -> None:
    for file, start in ("12-falling-score.csv", "40% are dissatisfied"), ("04a-two-revenues.csv", "Warning"):
        page = run(CTL, "assess", EXPORTS / file, "--html").stdout.partition('<main id="content">')[2]
        for shown in re.sub("<[^>]*>", "", page), run(CTL, "assess", EXPORTS / file).stdout:
            assert " ".join(shown.split()).startswith(start) and shown.index("are dissatisfied") < shown.index("pilot" if "pilot" in shown else "too few responses") \
                < shown.index("Columns used"), shown
    page = run(CTL, "assess", EXPORTS / "12-falling-score.csv", "--html").stdout
    assert re.search(r"<dt>NPS</dt><dd><bdi>0</bdi></dd><dd><b>Down from \+40 ", page), page
