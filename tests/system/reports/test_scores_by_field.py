"""Scores by field, rep and manager, against a count of the raw responses that shares no code with the daemon."""

from __future__ import annotations

import random
from collections import defaultdict
from collections.abc import Callable
from typing import Any

import pytest
from harness.company import MANAGERS, REPS, UNITS, Company, complaint, day
from harness.core import Env, eventually
from harness.forms import spreadsheet

from reports.test_scores import agree, printed, total

KEPT = {"engineer": {"at": "visit.engineer", "label": "Engineer", "erased_with": "nothing"},
        "touchpoint": {"at": "visit.kind", "erased_with": "nothing"}}
SPELLINGS = ("Kim Lee", "kim  LEE", " Kim Lee", "Raj", "Zoë", "ZOË", "NA", None)


def response(name: str, rep: str, engineer: str | None = None, hours_ago: float = 1, **answers: int) -> dict:
    return complaint(name, rep, hours_ago=hours_ago) | {"answers": answers, "visit": {"engineer": engineer, "kind": "repair"}}


def survey(prefix: str, count: int) -> list[dict]:
    """One response in ten is anonymous."""
    dice = random.Random(prefix)
    made = [response(f"{prefix}{i}", dice.choice(list(REPS)), dice.choice(SPELLINGS), dice.randrange(1, 1000), nps=dice.randrange(11),
                     **({"csat": dice.randrange(1, 6)} if i % 2 else {})) for i in range(count)]
    return [each | {"customer": {}} if i % 10 == 9 else each for i, each in enumerate(made)]


def edited(original: dict, **answers: int) -> dict:
    return original | {"answers": original["answers"] | answers}


def folded(name: str | None) -> str | None:
    return name and " ".join(name.split()).casefold()


def engineer_of(made: dict) -> str | None:
    return folded(made["visit"]["engineer"]) if made["customer"] else None


def rep_of(made: dict) -> str:
    return made["account"]["territory"].lower()


def manager_of(made: dict) -> str:
    return MANAGERS[UNITS[rep_of(made)]]


class Survey:
    """A company, and the newest version of each response that should count."""

    def __init__(self, env: Env, fields: dict, options: dict | None = None, has_postgresql: bool = False):
        self.company, self.newest = Company(env), {}
        self.source = self.company.files["sources.d/survey.conf"]
        self.source |= {"source.fields": self.source["source.fields"] | fields, "source.anonymous": "count"} | (options or {})
        if has_postgresql:
            self.company.main |= {"store.sqlite": None, "store.postgresql": env.postgres().conninfo()}
        self.daemon = self.company.start().daemon

    def send(self, made: list[dict], is_counted: bool = True) -> None:
        """Returns when a new response that follows them is counted."""
        last = response(f"last{len(self.newest)}", "ana", nps=9)
        self.newest |= {each["response_id"]: each for each in [*(made if is_counted else ()), last]}
        self.company.kafka.produce(self.company.topic, [*made, last])
        eventually(lambda: total(self.daemon)["responses"] == len(self.newest), "all responses are counted")

    def groups(self, *words: str) -> list[dict]:
        return self.daemon.ctl("scores", "--period", "all", *words)["groups"]

    def check(self, by: str, name_of: Callable[[dict], Any], *words: str, where: Callable[[dict], bool] = bool) -> None:
        wanted, selected = defaultdict(list), list(filter(where, self.newest.values()))
        for each in selected:
            wanted[name_of(each)].append(each)
        groups = self.groups("--by", by, *words)
        assert sorted(folded(group["name"]) or "" for group in groups) == sorted(name or "" for name in wanted)
        for group in groups:
            agree(group, wanted[folded(group["name"])])
        agree(total(self.daemon, "--by", by, *words), selected)


@pytest.mark.parametrize("has_postgresql", [False, True], ids=["sqlite", "postgresql"])
@pytest.mark.parametrize("options", [{}, {"source.updates": "7 days"}], ids=["recent-ids", "updates"])
def test_scores_by_field_agree_with_the_raw_data_after_repeats_edits_and_a_restart(env: Env, options: dict, has_postgresql: bool) -> None:
    s, made = Survey(env, KEPT, options, has_postgresql), survey("r", 600)
    s.send(made[:80] + made + [edited(each, nps=10 - each["answers"]["nps"]) for each in made[:40]])
    s.check("engineer", engineer_of)
    assert s.daemon.stop() == 0
    s.daemon.start()
    s.send(made[100:200] + [edited(each, nps=3, csat=5) for each in made[200:300]])
    s.check("engineer", engineer_of)
    s.check("touchpoint", lambda each: "repair" if each["customer"] else None)
    s.check("engineer", engineer_of, "--for", "mia", where=lambda each: manager_of(each) == "mia")
    s.check("engineer", engineer_of, "--only", "manager=joe", where=lambda each: manager_of(each) == "joe")
    s.check("manager", manager_of, "--only", "engineer=KIM lee", where=lambda each: engineer_of(each) == "kim lee")
    s.check("engineer", engineer_of, "--only", "engineer=raj", where=lambda each: engineer_of(each) == "raj")
    s.check("rep", rep_of)
    s.check("manager", manager_of, "--only", "rep=dan", where=lambda each: rep_of(each) == "dan")
    recent = s.daemon.ctl("scores", "--from", day(-9), "--by", "engineer")
    assert sum(group["previous"]["responses"] for group in recent["groups"]) == recent["total"]["previous"]["responses"] > 0

    # With `updates`, a corrected value moves the response. Otherwise the first version stays.
    s.send([edited(each, nps=0) | {"visit": {"engineer": "Raj", "kind": "repair"}} for each in made[300:400] if engineer_of(each) == "zoë"],
           is_counted=bool(options))
    s.check("engineer", engineer_of)


@pytest.mark.parametrize("options", [{}, {"source.updates": "7 days"}], ids=["recent-ids", "updates"])
def test_responses_from_before_the_field_was_configured_count_as_none_until_they_are_edited(env: Env, options: dict) -> None:
    s, made = Survey(env, {"engineer": "visit.engineer"}, options), survey("r", 200)
    s.send(made)
    assert 'erased_with = "nothing"' in printed(s.daemon, "scores", "--by", "engineer", code=64)
    s.source["source.fields"] |= KEPT
    s.company.configure()
    s.daemon.ctl("reload", "--yes")
    s.check("engineer", lambda _: None)
    later = [edited(each, nps=(each["answers"]["nps"] + 5) % 11) for each in made[:100]] + survey("new", 50)
    s.send(later)
    s.check("engineer", lambda each: engineer_of(each) if each in later else None)


def test_groupings_that_cannot_be_combined_are_refused_and_not_offered(env: Env) -> None:
    s = Survey(env, KEPT | {"manager": {"at": "visit.engineer", "erased_with": "nothing"}, "language": "visit.kind"})
    s.send(survey("r", 100))
    s.check("manager", engineer_of)
    for words, reason in ((("--by", "language"), "year, touchpoint, engineer"), (("--by", "field"), "must be one of"),
                          (("--by", "engineer", "--only", "territory=ANA"), "cannot be combined"),
                          (("--by", "department", "--only", "engineer=Raj"), "cannot be combined"),
                          (("--by", "engineer", "--only", "touchpoint=repair"), "two different")):
        assert reason in " ".join(printed(s.daemon, "scores", *words, code=64).split())

    def offered(*words: str) -> list[str]:
        return [each["name"] for each in s.daemon.ctl("scores", "--period", "all", *words)["groupings"]]

    assert offered() == ["unit", "rep", "territory", "month", "touchpoint", "engineer", "manager"]
    assert offered("--only", "engineer=Raj") == ["unit", "rep", "month", "engineer"]
    assert offered("--only", "territory=ANA") == ["unit", "month"]
    page = s.company.page("ines", "report", "page=scores&period=all").follow("Engineer").follow("Raj")
    assert f"{sum(engineer_of(each) == 'raj' for each in s.newest.values())} responses" in page.text


def test_a_territory_stands_for_its_row(env: Env) -> None:
    company = Company(env)
    company.files["territories.csv"] = [{"territory": "LS, WF", "owner": "ana"}, {"territory": "*", "owner": "ben"}]
    company.start(complaint("a", "ls"), complaint("b", "wf"), complaint("c", "yo"))
    for name in "LS", "wf", "LS, WF":
        scores = company.ctl("scores", "--only", f"territory={name}")
        assert (scores["only"], scores["total"]["responses"]) == ("LS, WF", 2)


def test_one_persons_scores_cannot_be_worked_out_from_a_page(env: Env) -> None:
    s = Survey(env, {})
    s.send([response(f"{rep}{hours}-{i}", rep, hours_ago=hours, nps=10, csat=5 - i % 2 * 2) for hours in (1, 24 * 40)
            for rep, count in {"ana": 9, "ben": 6, "dan": 2}.items() for i in range(count)])
    groups = s.daemon.ctl("scores", "--by", "rep")["groups"]
    assert [(g["person"], g["nps"], g["previous"]["nps"]) for g in groups] == [("Ana Lima", 100, 100), ("Ben Okoye", None, None), ("Dan Roy", None, None)]
    assert [groups[1][key] for key in ("promoters", "csat", "csat_mean", "csat_satisfied", "nps_change")] == [None] * 5
    assert [(g["name"], g["nps"]) for g in s.groups("--by", "manager")] == [("joe", None), ("mia", None)]
    assert "dan" in printed(s.daemon, "scores", "--by", "rep")

    page = s.company.page("rita", "report", "page=scores").follow("Rep")
    assert "Ana Lima" in page.text and "Total" in page.text and "only=rep" not in page.body
    row = spreadsheet(page.follow("Export CSV").body)[0]
    assert [row[key] for key in ("Name", "CSAT (%)", "CSAT: Responses", "CSAT: Satisfied", "Promoters")] == ["Ana Lima", "55.6", "9", "5", "10"]
    for query in "only=rep%3Dben", "only=manager%3Djoe", f"by=rep&only=day%3D{day(0)}":
        assert s.company.page("rita", "report", f"page=scores&{query}").status == 400
    dates = f"page=scores&from={day(-1)}&until={day(0)}"
    for by in "rep", "manager":
        widened = s.company.page("rita", "report", f"{dates}&by={by}")
        assert "whole months" in widened.text and widened.controls("from")[0].value == day(-1)[:8] + "01"
    assert "whole months" not in s.company.page("rita", "report", dates).text + s.company.page("ines", "report", f"{dates}&by=rep").text


@pytest.mark.parametrize("has_postgresql", [False, True], ids=["sqlite", "postgresql"])
def test_odd_values_are_counted_and_follow_a_renamed_rep(env: Env, has_postgresql: bool) -> None:
    s = Survey(env, KEPT, {"source.updates": "7 days"}, has_postgresql)
    made = [response(f"r{i}", "eva", value, nps=9) for i, value in enumerate(("a\tb\nc", "a b c", "x\0y", "é" * 5000, " "))]
    s.send(made)
    s.company.people["eva"] |= {"id": "eva2"}
    s.company.files["territories.csv"] = [row | {"owner": row["owner"].replace("eva", "eva2")} for row in s.company.files["territories.csv"]]
    s.company.configure()
    s.daemon.ctl("reload", "--yes")
    s.send([edited(made[0], nps=10)])
    groups = s.groups("--by", "engineer", "--only", "rep=eva2")
    assert [group["responses"] for group in groups] == [2, 1, 1, 1] and (groups[0]["name"], groups[-1]["name"]) == ("a b c", None)


def test_reports_and_scores_name_a_group_by_its_commonest_spelling(env: Env) -> None:
    s = Survey(env, KEPT)
    s.send([response(f"r{i}", "eva", name, nps=2) for i, name in enumerate(("KIM LEE", "Kim Lee", "Kim Lee", "kim lee", "Kim Lee"))])
    eventually(lambda: s.daemon.ctl("report")["all"]["cases"] == 5, "each response has a case")
    assert [group["name"] for group in (s.daemon.ctl("report", "--by", "engineer")["groups"][0], s.groups("--by", "engineer")[0])] == ["Kim Lee"] * 2


def test_tables_have_a_total_and_only_the_scores_that_are_collected(env: Env) -> None:
    company = Company(env).start(*(complaint(f"c{i}", "ana") for i in range(5)))        # Its survey has NPS and CSAT.
    *_, last = spreadsheet(company.page("ines", "report", "page=scores&export").body)
    assert (last["Name"], last["NPS"]) == ("Total", "-100") and "CSAT (%)" in last and "CES" not in last
    text = company.output("scores", "--by", "rep", "--only", "rep=Ana Lima")
    assert text.splitlines()[-1].split() == ["total", "5", "-100", "-"] and "CES" not in text, text
