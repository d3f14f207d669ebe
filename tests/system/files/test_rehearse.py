"""Past answers are played through a configuration, without a daemon."""

from __future__ import annotations

import csv
import json
import subprocess
from datetime import datetime, timedelta, timezone
from typing import Any

from harness.core import CTL, PEOPLE, Env, default_config, instant_text, raw_line, write_config

MONDAY = datetime(2021, 1, 11, tzinfo=timezone.utc)     # long ago, and London has UTC
OFFICE = [person | {"hours": "Mo-Fr 09:00-17:00"} for person in PEOPLE]


def answer(number: int, hours: float, territory: str = "UKI", nps: int = 2) -> dict:
    return {"response_id": f"r-{number}", "submitted_at": instant_text(MONDAY + timedelta(hours=hours)), "account": {"territory": territory},
            "customer": {"id": f"c-{number}", "name": "Marta"}, "answers": {"nps": nps, "comment": "Marta says ]} no"}}


def configured(env: Env, name: str, changes: dict, brokers: str = "127.0.0.1:1", topic: str = "answers") -> None:
    """Its secrets are not there."""
    write_config(env.folder / name, default_config(env.folder, brokers, topic, "http://127.0.0.1:1/hook"), changes)


def said(env: Env, given: Any, *options: Any, code: int = 0) -> str:
    """given: answers, or the text of a file; None: they are in Kafka."""
    start = [] if "--from" in options else ["--from", "2021-01-11"]
    file = [] if given is None or "--file" in options else ["--file", "-"]
    done = subprocess.run([CTL, "rehearse", "-c", "new", *map(str, options), *start, *file],
                          input=given if isinstance(given, str) else json.dumps(given, indent=1), cwd=env.folder, encoding="utf-8",
                          capture_output=True, check=False)
    assert done.returncode == code, done.stderr
    return done.stderr if code else done.stdout


def found(env: Env, given: Any, *options: Any) -> dict:
    return json.loads(said(env, given, "--json", *options))


def column(findings: dict, name: str) -> dict:
    return {person["id"]: person[name] for person in findings["people"] if person[name]}


def test_a_window_in_working_time_is_not_missed_during_a_closure(env: Env) -> None:
    for window, in_time in (("24 hours", 0), ("8 working hours", 1)):
        configured(env, "new", {"people.csv": OFFICE, "closedloopd.conf": {"closed": ["2021-01-11..2021-01-20"]},
                                "policies.d/one-day.conf": {"policy.window": window}})
        f = found(env, [answer(n, n * 24 + 10) for n in range(6)], "--until", "2021-01-24", "--react", 100, "--within", "1 working hour")
        assert f["totals"]["in_time"]["value"] == in_time, window


def test_a_fortnight_that_can_be_counted_by_hand(env: Env) -> None:
    configured(env, "new", {
        "people.csv": OFFICE, "closedloopd.conf": {"absences": ["away.csv"], "holidays": ["days.ics"], "retention": {"comments": "1 day"}},
        "away.csv": "person,from,until\nana,2021-01-18,2021-01-19\n", "policies.d/one-day.conf": {"policy.after_absence": "return"},
        "days.ics": "BEGIN:VCALENDAR\nBEGIN:VEVENT\nUID:1\nDTSTART;VALUE=DATE:20210115\nSUMMARY:<Founders>\nEND:VEVENT\nEND:VCALENDAR\n"})
    given = [answer(1, 7 * 24 + 10), answer(2, 10), answer(2, 10), answer(3, 22), answer(4, 4 * 24 + 10, "EMEA-N"), answer(5, 11, nps=9),
             answer(6, 9 * 24 + 10), answer(7, -1), answer(8, 14 * 24), {"response_id": "r-9"}]
    options = ("--until", "2021-01-24", "--react", 100, "--within", "1 working hour")
    before = sorted(env.folder.rglob("*"))
    f = found(env, given, *options)
    assert (f["answers"]["read"], f["answers"]["repeated"], f["undated"], f["totals"]["cases"]["value"]) == (7, 1, 1, 5), f
    assert {id: list(weeks.values()) for id, weeks in column(f, "weeks").items()} == {"ana": [2, 1], "ben": [1, 1], "joe": [0, 0]}
    assert column(f, "reminders") == {"ana": 1, "ben": 1}, "at night, and on the holiday"
    assert column(f, "escalations") == {"joe": 2}, "on Saturday and on Sunday"
    assert column(f, "stood_in") == {"ben": 1} and column(f, "off_hours") == {"ana": 2, "ben": 2, "joe": 2}
    assert f["holidays"] == [{"name": "<Founders>", "cases": 1, "missed": 1}] and (f["absences"]["cases"], f["absences"]["missed"]) == (1, 0)
    assert {p["label"]: p["value"] for p in f["hours"]["points"] if p["value"]} == {"04:00": 1, "09:00": 1, "10:00": 6, "16:00": 1, "22:00": 1}, \
        "on Monday at nine, Joe's webhook hears of the contact"
    assert [f["totals"][key]["value"] for key in ("in_time", "per_week", "work", "most", "escalated")] == [0.8, 1.25, 1.25 * 1800, 2, 1]
    text, page, table = (said(env, given, *options, *form) for form in ([], ["--html"], ["--csv"]))
    assert all("80%" in form and "100% of" in form for form in (text, page)) and "&lt;Founders" in page and "<svg" in page
    assert next(csv.DictReader(table.splitlines()))["weeks.2021-01-11"] == "2"
    assert "Marta" not in text + page + table + json.dumps(f) and sorted(env.folder.rglob("*")) == before
    assert found(env, given[:2])["totals"]["in_time"]["value"] is None, "too few to say"


def test_two_policies_meet_the_same_luck_and_people_react_as_is_said(env: Env) -> None:
    configured(env, "new", {})
    configured(env, "old", {"policies.d/one-day.conf": {"policy.ladder": (
        {"after": "0 minutes", "tell": ["owner"], "message": "alert"},
        {"after": "window", "tell": ["director"], "message": "window-missed", "repeat": "1 day"})}}, topic="renamed-since")
    given = "".join(json.dumps(answer(i, i / 10) | {"more": "x" * 10000}) + "\n" for i in range(2000))     # more than is read at once
    f = found(env, given, "--against", "old", "--react", 50, "--until", "2021-01-31")
    in_time, totals = f["totals"]["in_time"], f["totals"]
    assert abs(in_time["value"] - 0.75) < 0.04 and abs(in_time["old"] - 0.5) < 0.04 and in_time["change"].startswith("+2"), in_time
    assert totals["reminders"]["value"] == totals["escalated"]["old"] and totals["alerts"]["value"] == totals["alerts"]["old"] == 2000
    assert list(column(f, "escalations")) == ["joe"] and column(f, "old")["ines"]["escalations"] > 0


def test_a_file_is_read_alike_however_it_is_laid_out(env: Env) -> None:
    configured(env, "new", {})
    given = [answer(i, i * 37 % 100, nps=i % 11) for i in range(200)]
    lines, wanted = [json.dumps(each) for each in given], found(env, given)
    assert wanted["answers"]["read"] == 200
    for text in ("\n".join(lines), "\r\n".join(lines) + "\r\n", "[\n" + ",\n".join(lines) + "\n]", "".join(lines),
                 "\n".join(json.dumps(each, indent=0).replace(": {", ":\n{") for each in given),
                 "\n".join(a + b for a, b in zip(lines[::2], lines[1::2]))):
        assert found(env, text) == wanted, text[:300]
    twice = lines[0].replace("{", '{"a": 1, "a": 2, ', 1)
    f = found(env, "\n".join([*lines[:100], twice, '{"broken', *lines[100:]]))
    assert (f["answers"]["unreadable"], f["undated"], f["totals"]) == (1, 1, wanted["totals"])


def test_all_alerts_on_a_list_count_and_a_shadow_has_none(env: Env) -> None:
    configured(env, "new", {"closedloopd.conf": {"quiet": {"together": "10 minutes"}, "routes": (
        {"when": "territory = 'FR'", "owner": "ben", "mode": "shadow"}, {"owner": "ana"})}})
    f = found(env, [answer(i, 34, "FR" if i < 7 else "UKI") for i in range(607)], "--react", 100)
    assert (column(f, "alerts"), column(f, "messages"), f["answers"]["shadow"]) == ({"ana": 600}, {"ana": 2}, 7), f
    assert f["totals"]["in_time"]["value"] == 1 and f["begins_later"] and f["from"] == f["until"] == "2021-01-12"
    for form in ([], ["--html"]):
        assert [("shadow or control" in " ".join(said(env, [answer(1, 34, where)], *form).split())) for where in ("FR", "UKI")] == [True, False]


def test_what_cannot_be_rehearsed_is_said(env: Env) -> None:
    configured(env, "new", {})
    for options, code, words in ((["--react", 101], 64, "0 to 100"), (["--within", "2 days"], 64, "working time"),
                                 (["--until", "2020-01-01"], 64, "after --until"), (["--from", "July"], 64, "not a valid date"),
                                 (["--source", "shop"], 66, "no source"), (["--file", "new"], 66, "could not read"),
                                 (["--against", "none"], 78, "none"), (["--from", "2021-02-01"], 65, "no responses")):
        assert words in said(env, [answer(1, 10)], *options, code=code), options
    configured(env, "new", {"people.csv": [person | {"from": "2021-01-13"} for person in PEOPLE]})
    assert "2021-01-11" in said(env, [answer(1, 10)], code=78)


def test_kafka_gives_the_same_as_a_file(env: Env) -> None:
    kafka = env.kafka()
    topic = env.topic(kafka, 4)     # the last partition stays empty
    configured(env, "new", {"people.csv": OFFICE}, kafka.bootstrap, topic)
    given = {hour: answer(hour % 150, hour, nps=hour % 11) for hour in range(-30, 300)}
    lines = [raw_line(json.dumps(a).encode(), None, hour % 3, int(MONDAY.timestamp() + 3600 * hour) * 1000) for hour, a in given.items()]
    kafka.produce_raw(topic, [*lines, raw_line(json.dumps(answer(999, 0)).encode(), b"closedloop-drill/1", 0, int(MONDAY.timestamp()) * 1000)])
    f = found(env, None, "--until", "2021-01-20")
    assert f["answers"]["read"] == 240 and f == found(env, list(given.values()), "--until", "2021-01-20")
    configured(env, "new", {}, kafka.bootstrap, "never-made")
    assert "never-made" in said(env, None, code=69)
    configured(env, "new", {"closedloopd.conf": {"kafka.password": {"env": "NOT_SET"}}})
    assert "NOT_SET" in said(env, None, code=78) and found(env, [answer(1, 10)])
