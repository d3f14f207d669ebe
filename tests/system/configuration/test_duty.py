"""A duty rota in a running daemon. The scenario tests 2110 and following have its rules."""

from __future__ import annotations

import json
from datetime import UTC, datetime, timedelta

import pytest
from harness.company import Company, complaint, day
from harness.core import CtlError, Env, eventually

from configuration.test_imports import hints, owners, reload, sent


def with_rota(env: Env, rota: str) -> Company:
    """Ana works only on one day, which is three days ahead."""
    company = Company(env)
    company.people["ana"]["hours"] = f"{(datetime.now(UTC) + timedelta(days=3)):%a} 09:00-17:00"
    company.main |= {"duty": {"rota": "duty.csv"}, "cover_days_off": False, "operators": ["joe"]}
    company.files["duty.csv"] = rota
    return company


def rows(*shifts: tuple[str, int, int]) -> str:
    return "On call,First day,Last day\n" + "".join(f"{name},{day(first)},{day(last)}\n" for name, first, last in shifts)


def test_the_alert_why_people_and_team_say_who_is_on_duty(env: Env) -> None:
    company = with_rota(env, rows(("Dan Roy", -1, 2), ("Eva Berg", 4, 5), ("Finn Shaw", 20, 21))).start(complaint("c1", "ana"))
    assert owners(company) == {1: "dan"}
    assert [message["data"]["taken_over"] for message in sent(company)] == [{"from": "ana", "why": "duty"}]
    assert "ana has too little working time before the deadline: dan is on duty" in " ".join(company.output("why", "1").split())

    assert [person["id"] for person in company.ctl("people")["duty"][0]["on_duty"]] == ["dan", "eva"]
    assert "on duty in the next 7 days" in company.output("people")
    on_duty = company.page("joe", "board").text.partition("On duty")[2]
    assert "Dan Roy" in on_duty and "Eva Berg" in on_duty and "Finn Shaw" not in on_duty


def test_the_operators_hear_a_week_before_the_rota_ends(env: Env) -> None:
    company = with_rota(env, rows(("Dan Roy", 1, 9))).start()
    assert "duty_rota_ends" not in hints(company)

    reload(company, duty=rows(("Dan Roy", 1, 4)))
    assert "duty.csv has no shifts beyond the next 7 days" in hints(company)
    eventually(lambda: "duty.csv" in str(sent(company)), "the operator is notified")

    reload(company, duty=rows(("Dan Roy", 1, 4), ("Eva Berg", 30, 31)))
    assert "duty_rota_ends" not in hints(company)


def test_the_operators_hear_of_a_shift_whose_person_is_away(env: Env) -> None:
    company = with_rota(env, rows(("Dan Roy", 2, 3), ("Eva Berg", 30, 31))).start()
    company.ctl("away", "dan", "--from", day(1), "--until", day(5))
    eventually(lambda: "because Dan Roy is away" in str(sent(company)), "the operator is notified")
    assert "nobody_on_duty" in hints(company)

    reload(company, duty=rows(("Dan Roy", 2, 3), ("Finn Shaw", 2, 3), ("Eva Berg", 30, 31)))
    eventually(lambda: "nobody_on_duty" not in hints(company), "the hint ends")


@pytest.mark.parametrize("rota", [rows(), "Colleague,Week\nDan Roy,3\n"], ids=["empty", "other columns"])
def test_a_bad_rota_leaves_the_previous_one_also_at_a_start(env: Env, rota: str) -> None:
    company = with_rota(env, rows(("Dan Roy", -1, 30))).start()
    with pytest.raises(CtlError, match=r"duty\.csv:1: "):
        reload(company, duty=rota)
    company.produce(complaint("c1", "ana"))

    assert company.daemon.stop() == 0
    company.daemon.start()
    company.produce(complaint("c2", "ana"))
    assert owners(company) == {1: "dan", 2: "dan"}
    assert "duty.csv:1: " in json.dumps(company.ctl("status"))
