"""No person or group has an ID that the system records as the author of its own actions."""

from __future__ import annotations

import json
import sqlite3
import subprocess
from contextlib import closing

import pytest
from harness.company import Company, complaint
from harness.core import DAEMON, CtlError, Env, eventually

from configuration.test_imports import hints, owners, sent


def company_with(env: Env, rep: str, group: str) -> Company:
    """Ana has the ID `rep`, and is the only operator and the catch-all."""
    company = Company(env)
    company.people["ana"]["id"] = rep
    company.main |= {"operators": [rep], "routes": ({"when": "exists territory", "owner": "territory"}, {"owner": rep})}
    company.files |= {"territories.csv": [{"territory": "ANA", "owner": rep}, {"territory": "BEN", "owner": "ben"},
                                          {"territory": "DESK", "owner": group}],
                      "groups.csv": [{"group": group, "member": f"{rep};ben", "manager": "joe"}]}
    return company.start(complaint("c1", "ana"), complaint("c2", "desk"), complaint("c3", "ben"))


def authors(company: Company, case: int) -> list[str]:
    return [event["by"] for event in company.ctl("case", case)["events"] if event["kind"] != "due"]


@pytest.mark.parametrize("rep", ["administrator", "roster", "policy", "survey"])
def test_a_person_with_a_reserved_id_is_an_ordinary_person(env: Env, rep: str) -> None:
    company = company_with(env, rep, "clock")
    assert owners(company) == {1: f"{rep}-staff", 2: "clock-staff", 3: "ben"} and "table_row_faulty" not in hints(company)
    check = subprocess.run([DAEMON, "-t", "-c", company.daemon.config], capture_output=True, text=True, check=True)
    assert f'("{rep}-staff" is used instead)' in check.stderr

    company.ctl("contact", 1, "--by", "ana@example.com")
    company.ctl("undo", 1, "--by", "ana@example.com")
    assert authors(company, 1) == ["survey", f"{rep}-staff", f"{rep}-staff"]
    company.ctl("contact", 3, "--by", "ben")
    with pytest.raises(CtlError):
        company.ctl("undo", 3, "--by", "ana@example.com")
    company.ctl("undo", 3, "--by", "administrator")
    assert authors(company, 3) == ["survey", "ben", "administrator"]


def stored_text_replace(company: Company, replacements: dict[str, str]) -> None:
    record = next(company.env.folder.glob("*.in-force/known-people.json"))
    with closing(sqlite3.connect(company.daemon.store)) as connection, connection:
        for old, new in replacements.items():
            for file in record.parent.iterdir():
                file.write_text(file.read_text().replace(old, new))
            for table, column in ("meta", "value"), ("cases", "owner"), ("case_event", "detail"), ("delivery", "recipient"):
                connection.execute(f"UPDATE {table} SET {column} = replace({column}, ?, ?)", (old, new))


def test_at_the_upgrade_cases_follow_the_new_id_and_the_systems_events_do_not(env: Env) -> None:
    company = company_with(env, "administrator", "survey")
    company.ctl("note", 1, "--by", "ana@example.com", "--note", "Hers")
    company.ctl("note", 3, "--note", "The administrator's")
    messages = len(sent(company))
    assert company.daemon.stop() == 0
    stored_text_replace(company, {"-staff": "", '"is_inactive":false,': ""})       # as 0.8.0 stored them

    company.daemon.start()
    eventually(company.daemon.is_settled, "the daemon has started")
    assert owners(company) == {1: "administrator-staff", 2: "survey-staff", 3: "ben"}
    assert [authors(company, case) for case in (1, 2, 3)] == [["survey", "administrator-staff"], ["survey"], ["survey", "administrator"]]
    assert len(sent(company)) == messages and company.ctl("status")["well"], json.dumps(company.ctl("status"))
