"""closedloopctl assess, compared with an independent computation."""

from __future__ import annotations

import csv
import itertools
import json
import re
import subprocess
import time
from collections import Counter
from datetime import datetime, timedelta
from pathlib import Path

import pytest
from harness.chats import browsed
from harness.core import CTL, Env

from files.test_inputs import ctl, run

TESTS = Path(__file__).parents[2]
COLUMNS = ("id", "time", "customer", "name", "unit", "nps", "csat", "comment", "value")
# Headings, separator, encoding, date format, and thousands and decimal marks.
LOCALES = {
    "en": (("Response ID", "Date", "Customer ID", "Name", "Department", "NPS", "CSAT", "Comment", "Annual revenue"), ",", "utf-8", "%m/%d/%Y %I:%M %p", ",."),
    "de": (("Antwort-ID", "Datum", "Kundennummer", "Name", "Abteilung", "Weiterempfehlung", "Zufriedenheit", "Kommentar", "Jahresumsatz (€)"),
           ";", "cp1252", "%d.%m.%Y %H:%M", ".,"),
    "fr": (("N° de réponse", "Date de réponse", "N° client", "Nom", "Agence", "Recommandation", "Satisfaction", "Commentaire", "Chiffre d'affaires"),
           ";", "utf-16", "%d/%m/%Y %H:%M", "\u202f,"),
}


def public_rows(path: Path = TESTS / "data" / "answers.ndjson") -> list[dict]:
    """Real responses; the values are invented."""
    return [{"id": r["response_id"], "time": datetime.fromisoformat(r["submitted_at"]), "customer": r["customer"]["id"], "name": r["customer"]["name"],
             "unit": r["account"].get("department"), "nps": r["answers"].get("nps"), "csat": r["answers"].get("csat"),
             "comment": r["answers"].get("reason"), "value": 700 + i * 12.25}
            for i, r in enumerate(map(json.loads, path.read_text().rstrip("\n").split("\n")))]


def invented_rows(count: int, **columns):
    for i in range(count):
        usual = {"id": f"r{i}", "time": datetime(2026, 1, 5, 9) + timedelta(days=70) * i / count, "customer": f"c{i}", "name": "Marta Reis",
                 "unit": ("North", "South")[i % 2], "nps": (3, 9, 10, 8, 9)[i % 5], "comment": 'A "wrong" invoice;\nagain', "value": 1000}
        yield usual | {key: column(i) for key, column in columns.items()}


def save(path: Path, rows, locale: str = "en", without: tuple[str, ...] = ()) -> Path:
    headings, separator, encoding, date_format, marks = LOCALES[locale]
    forms = {"time": lambda at: at.strftime(date_format), "value": lambda n: f"{n:,.2f}".removesuffix(".00").translate(str.maketrans(",.", marks))}
    with open(path, "w", encoding=encoding, errors="replace", newline="") as file:
        writer = csv.writer(file, delimiter=separator)
        writer.writerow(heading for key, heading in zip(COLUMNS, headings, strict=True) if key not in without)
        for row in rows:
            writer.writerow("" if row.get(key) is None else forms.get(key, str)(row[key]) for key in COLUMNS if key not in without)
    return path


def assert_agrees(result: dict, rows: list[dict]) -> None:
    """For rows of different customers."""
    nps, csat = ([row[key] for row in rows if row[key] is not None] for key in ("nps", "csat"))
    scored = [row for row in rows if row["nps"] is not None or row["csat"] is not None]
    flagged = [row for row in scored if (row["nps"] is not None and row["nps"] <= 6) or (row["csat"] is not None and row["csat"] <= 2)]
    days = sorted({row["time"].date() for row in scored})
    weeks = (1 + sum(gap if gap <= 35 else 7 for gap in ((b - a).days for a, b in itertools.pairwise(days)))) / 7

    def net(scores: list[int]) -> float:
        return 100 * (sum(s >= 9 for s in scores) - sum(s <= 6 for s in scores)) / len(scores)

    assert (result["responses"], result["scored"], result["flagged"]) == (len(rows), len(scored), len(flagged))
    assert (result["nps"], result["csat"]) == (round(net(nps)) if nps else None, round(100 * sum(s >= 4 for s in csat) / len(csat)))
    assert {unit["name"]: unit["flagged"] for unit in result["units"] if unit["flagged"]} == Counter(row["unit"] for row in flagged if row["unit"])
    assert result["revenue_at_risk"] == pytest.approx(sum(row["value"] for row in flagged))
    assert result["comments"] == sum(bool(row["comment"]) for row in flagged)
    assert result["workload"]["calls_per_week"] == pytest.approx(len(flagged) / weeks)
    assert result["workload"]["hours_per_week"] == pytest.approx(len(flagged) / weeks / 2)
    assert result["workload"]["busiest_week"] == max(Counter(row["time"].isocalendar()[:2] for row in flagged).values())
    for point in result["trend"]["points"] if nps else ():
        month = [row["nps"] for row in rows if row["nps"] is not None and row["time"].strftime("%b %Y") == point["label"]]
        assert (point["n"], point["value"]) == (len(month), pytest.approx(net(month)) if len(month) >= 5 else None)


def test_figures_agree_with_python_however_a_spreadsheet_saves_the_file(env: Env) -> None:
    rows = public_rows()
    for locale in LOCALES:
        assert_agrees(ctl("assess", save(env.folder / f"{locale}.csv", rows, locale), "--encoding", "windows-1252"), rows)


def test_json_lines_arrays_and_pipes_give_the_same_figures(env: Env) -> None:
    lines = (TESTS / "data" / "answers.ndjson").read_text().rstrip("\n").split("\n")
    want = ctl("assess", save(env.folder / "export.csv", public_rows()))
    for text in "\n".join(lines), f"[{','.join(lines)}]", json.dumps({"responses": list(map(json.loads, lines)), "next": None}, indent=1):
        result = json.loads(run(CTL, "--json", "assess", "-", input=text).stdout)
        assert [result[key] for key in ("responses", "flagged", "nps", "unreadable")] == [want["responses"], want["flagged"], want["nps"], 0]


def test_platform_exports_are_read(env: Env) -> None:
    for name in "qualtrics", "surveymonkey":
        result = ctl("assess", TESTS / "inputs" / "platforms" / f"{name}.csv")
        assert (result["responses"], result["flagged"], result["nps"], result["comments"], result["undated"]) == (2, 1, 0, 1, 0), result


def test_missing_columns_are_named_with_what_they_leave_out(env: Env) -> None:
    optional = ("time", "customer", "unit", "comment", "value", "id")
    for missing in *((key,) for key in optional), (*optional, "name"):
        file = save(env.folder / "export.csv", invented_rows(50), without=("csat", *missing))
        result, page, text = ctl("assess", file), run(CTL, "assess", file, "--html").stdout, run(CTL, "assess", file).stdout
        assert (result["responses"], result["flagged"], result["nps"]) == (50, 10, 40)
        assert {item["option"] for item in result["left_out"]} == set(missing) - {"name"}
        assert all(item["text"] in page and f"--{item['option']}" in text for item in result["left_out"]), text
        assert not re.search(r"\b(nan|inf|null)\b", page + text), text


def test_ambiguity_is_an_error_that_names_the_option(env: Env) -> None:
    for text, cause, options in (("Rating A,Rating B\n9,2\n3,8\n", "--score", ("--score", "Rating B")),
                                 ("id,rating\n1,2\n2,4\n", "--scale", ("--scale", "1-5")),
                                 ("date,nps\n03/04/2026,2\n05/04/2026,9\n", "--date-order", ("--date-order", "day-first"))):
        done = run(CTL, "assess", "-", input=text)
        assert done.returncode == 64 and cause in done.stderr and not done.stdout, done
        assert json.loads(run(CTL, "--json", "assess", "-", *options, input=text).stdout)["flagged"] == 1
    for text, cause in (("", "empty"), ("PK\x03\x04", "spreadsheet"), ('id,nps\n1,2\n2,"3\n', "line 3"), ("id,nps\n", "no responses")):
        done = run(CTL, "assess", "-", input=text)
        assert done.returncode == 65 and cause in done.stderr, done
    assert run(CTL, "assess", env.folder / "missing.csv").returncode == 66


def test_one_late_row_settles_the_order_of_day_and_month(env: Env) -> None:
    rows = invented_rows(5000, time=lambda i: datetime(2026, 3, 13 if i == 4321 else 1 + i % 12))
    assert ctl("assess", save(env.folder / "export.csv", rows, "fr", ("csat",)))["until_text"] == "13 Mar 2026"


def test_repeats_count_once_and_what_is_not_counted_is_reported(env: Env) -> None:
    rows = list(invented_rows(50))
    again = [rows[0], rows[0] | {"id": "x1"}, rows[0] | {"id": "x2", "time": rows[-1]["time"]}, rows[0] | {"id": "x3", "customer": "guest", "name": None},
             rows[1] | {"id": "x4", "nps": 99}, rows[1] | {"id": "x5", "time": datetime(1970, 1, 1)}]
    result = ctl("assess", save(env.folder / "export.csv", rows + again, without=("csat",)))
    assert [result[key] for key in ("responses", "scored", "duplicates", "undated", "flagged", "anonymous", "customers")] == [55, 54, 1, 1, 13, 1, 11]
    assert (result["workload"]["calls"], result["revenue_at_risk"], len(result["left_out"])) == (11, 11000, 4)


def test_a_change_is_reported_only_beyond_chance(env: Env) -> None:
    for later, verdict in (34, "No significant change"), (38, "Down from"), (22, "Up from"):
        rows = invented_rows(1000, nps=lambda i, later=later: 0 if i * 37 % 100 < (30 if i < 500 else later) else 10)
        assert ctl("assess", save(env.folder / "export.csv", rows, without=("csat",)))["change"].startswith(verdict)


def test_the_pilot_size_is_that_of_a_difference_in_differences(env: Env) -> None:
    for row in ctl("assess", save(env.folder / "export.csv", invented_rows(700), without=("csat",)))["pilot"]:
        assert row["customers"] == pytest.approx(8 * 0.8 * 0.2 * (1.96 + 0.8416) ** 2 / (row["gain"] / 100) ** 2, rel=0.002)
        assert row["weeks"] == pytest.approx(row["customers"] / 14, rel=0.02)


def test_the_page_stands_alone_and_masks_and_escapes_what_people_wrote(env: Env) -> None:
    rows = invented_rows(50, unit=lambda i: ("<b>North", "South")[i % 2],
                         comment=lambda i: "<script>Wrong invoice! Marta Reis, marta@example.com, +49 30 1234567, told Mr Okafor")
    file = save(env.folder / "export.csv", rows, without=("csat",))
    page = run(CTL, "assess", file, "--html").stdout
    assert "Wrong invoice! […]" in page and "&lt;b&gt;North" in page, page
    assert not re.search(r"<script|<link|src=|https?:|Marta|Reis|example\.com|1234567|Okafor", page + json.dumps(ctl("assess", file)).replace("<s", ""))
    assert 'dir="rtl"' in run(CTL, "assess", file, "--html", "--language", "ar").stdout
    assert "unzufrieden" in run(CTL, "assess", file, "--html", "--language", "de").stdout


def test_the_page_is_accessible_fits_a_phone_and_prints_on_one_sheet(env: Env) -> None:
    comments = ("A wrong invoice, a late parcel and rude staff", "Too expensive, and broken again", "I waited an hour and nobody called me back")
    rows = invented_rows(3000, unit=lambda i: f"Niederlassung Oberschleißheim {i % 12}", comment=lambda i: comments[i % 3], csat=lambda i: 1 + i % 5)
    file, pages = save(env.folder / "export.csv", rows, without=("id",)), [env.folder / f"{language}.html" for language in ("de", "ar")]
    for page in pages:
        page.write_text(run(CTL, "assess", file, "--html", "--language", page.stem).stdout)
    seen = browsed({"pages": [page.as_uri() for page in pages], "printed": [page.as_uri() for page in pages]})
    assert seen["faults"] == {} and seen["sheets"] == [1, 1], seen


def test_long_files_are_counted_exactly_in_bounded_memory(env: Env) -> None:
    peaks = []
    for count, locale in (20_000, "fr"), (200_000, "de"):
        file = save(env.folder / "export.csv", invented_rows(count), locale, ("csat",))
        command = [CTL, "--json", "assess", file, "--encoding", "windows-1252"]
        with open(env.folder / "result", "w") as output, subprocess.Popen(command, stdout=output) as process:
            seen = []
            while process.poll() is None:
                seen += re.findall(r"VmHWM:\s+(\d+)", Path(f"/proc/{process.pid}/status").read_text())
                time.sleep(0.01)
        peaks.append(int(seen[-1]))
        result = json.loads((env.folder / "result").read_text())
        assert (result["responses"], result["flagged"], result["workload"]["calls"], result["topics"][0]["count"]) == (count, *[count // 5] * 3)
    assert peaks[1] < 1.5 * peaks[0], peaks
