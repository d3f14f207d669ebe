"""init finds the columns of an HR export and of a table of territories, and the field that matches the latter."""

from __future__ import annotations

import csv
from pathlib import Path

import pytest
from harness.core import CTL, Env

from files.test_init import Terminal, init, sample
from files.test_inputs import ctl, run

STAFF_ROWS = (
    ("10001", "Ines", "Reis", "ines@shop.org", "", "", "", "Head office", "25/03/1970", "91000"),
    ("10002", "Joe", "Marsh", "joe@shop.org", "Ines Reis", "", "07700 900002", "North", "01/02/1980", "61000"),
    ("10003", "Ana", "Lima", "ana@shop.org", "Joe Marsh", "", "07700 900003", "North", "02/03/1990", "41000"),
    ("10004", "Ben", "Okoye", "ben@shop.org", "Joe Marsh", "", "07700 900004", "Midlands", "03/04/1991", "42000"),
    ("10005", "Zoë", "Clarke", "zoe@shop.org", "Joe Marsh", "03/04/2020", "07700 900005", "North", "04/05/1992", "43000"),
)
HEADINGS = "Employee No;Forename;Surname;Email;Line Manager;Leaving Date;Mobile;Region;Date of Birth;Salary"
AREAS = 'Postcodes,Engineer\n"LS, WF",Ana Lima\nB1-B49,Ben Okoye\nYO,Zoë Clarke\n'
POSTCODES = ("LS1 4AB", "B5 4AA", "B27 6QT", "YO1 7HH", "WF1 2AB", "EH1 1AA")
OWNERS = ["10003", "10004", "10004", "10002", "10003", "10002"]      # Zoë has left, and nobody has EH
KNOWN = ("--brokers", "k:1", "--topic", "t", "--scale", "0-10", "--threshold", "6")


def staff(headings: str = HEADINGS, rows=STAFF_ROWS) -> str:
    return "Staff list;Kitchen Services;October\nExported by;HR\n\n" + "".join(f"{';'.join(row)}\n" for row in ([headings], *rows))


def survey(env: Env, **more) -> Path:
    return sample(env, *({"id": f"r{i}", "customer_id": f"c{i}", "nps": 2, "site": {"postcode": code}} | more
                         for i, code in enumerate(POSTCODES)), {"id": "r9", "customer_id": "c9", "nps": 10})


def files(env: Env, people: str = staff(), areas: str = AREAS) -> tuple:
    (env.folder / "hr.csv").write_text(people)
    (env.folder / "areas.csv").write_text(areas)
    return "--people", env.folder / "hr.csv", "--territories", env.folder / "areas.csv"


def owners(etc: Path, file: Path, source: str = "survey") -> list[str]:
    return [result["owner"] for result in ctl("map", "test", "-c", etc, source, file) if result["verdict"] == "call"]


def copied(file: Path) -> list[list[str]]:
    with file.open(encoding="utf-8", newline="") as table:
        return list(csv.reader(table))


def unattended(env: Env, file: Path, *options, etc: str = "etc"):
    """Unlike init(), it accepts a configuration with warnings."""
    return run(CTL, "init", env.folder / etc, "--yes", "--sample", file, *KNOWN, *options)


@pytest.mark.parametrize("headings", [
    HEADINGS,
    "Staff Number;First Name;Last Name;E-mail (work);Manager Name;Date Left;Mobile No.;Sales Region;DOB;Pay",
    "PAYROLL_REF;GivenName;FamilyName;Business Email Address;Direct Supervisor;Last Working Day;Cell;Depot;Born;Pay",
    "Personalnummer;Vorname;Nachname;UPN;Vorgesetzter;Austrittsdatum;Handy;Region;Geburtstag;Gehalt",
])
def test_an_hr_export_needs_no_flags_and_its_leaver_gets_no_cases(env: Env, headings: str) -> None:
    etc, file = env.folder / "etc", survey(env, engineer="Ana Lima")
    done = unattended(env, file, *files(env, staff(headings)))
    assert done.returncode == 0, done
    assert copied(etc / "people.csv") == [headings.split(";")[:8], *(list(row[:8]) for row in STAFF_ROWS)]
    assert owners(etc, file) == OWNERS
    assert 'date_order = "day-first"' in (etc / "closedloopd.conf").read_text(), "only the date of birth shows it"
    assert 'not copied to people.csv: "{}", "{}".'.format(*headings.split(";")[8:]) in done.stdout
    assert "read as a name" not in done.stdout


def test_a_terminal_asks_nothing_about_clear_headings(env: Env) -> None:
    terminal = Terminal(env, "init", env.folder / "etc", "--sample", survey(env), *KNOWN, *files(env))
    terminal.expect("as it appears in the responses? [Postcodes]", "")
    terminal.expect("email address? [Engineer]", "")
    terminal.expect("service [10002]")


def test_private_and_unrelated_columns_are_not_taken(env: Env) -> None:
    people = ("Employee No;Personal Email;Emergency Phone;Direct Reports;Probation End Date;Last Leave Date\n"
              "1;ana@home.org;07700 900001;2;2020-01-31;2020-01-31\n2;ben@home.org;07700 900002;;;2020-01-31\n")
    done = unattended(env, survey(env), *files(env, people)[:2], "--column", "people.email=2")
    assert copied(env.folder / "etc/people.csv")[0] == ["Employee No", "Personal Email"], done
    assert 'Warning: if the column "Probation End Date" has leaving dates, add --column people.until=' in done.stdout
    assert "--column people.email=" in unattended(env, survey(env), *files(env, people)[:2], etc="other").stderr


def test_a_terminal_asks_about_dates_that_only_some_people_have_and_about_their_order(env: Env) -> None:
    people = staff(HEADINGS.replace("Leaving Date", "Valid Thru")).replace("25/03", "05/03")
    file = survey(env)
    terminal = Terminal(env, "init", env.folder / "etc", "--sample", file, *KNOWN, *files(env, people))
    terminal.expect("the leaving date, after which a person gets no more cases? [none]", "6")
    terminal.expect("[Postcodes]", "")
    terminal.expect("[Engineer]", "")
    terminal.expect('Is "03/04/2020" in the people file day-first or month-first?', "")
    terminal.expect("Please enter day-first or month-first", "day-first")
    terminal.expect("service [10002]")


def test_ambiguous_or_missing_leaving_dates_are_named(env: Env) -> None:
    file, tables = survey(env), files(env, staff().replace("25/03", "05/03"))
    assert "a leaver may stay active. Add --date-order" in unattended(env, file, *tables, etc="one").stdout
    assert "--date-order" not in unattended(env, file, *tables, "--date-order", "month-first", etc="two").stdout
    assert owners(env.folder / "two", file) == OWNERS
    said = unattended(env, file, *tables, "--column", "people.until=-", etc="three").stdout
    assert "No leaving date was found" in said and '"Leaving Date"' in said, said


def test_the_territory_is_the_field_that_matches_the_table(env: Env) -> None:
    file = survey(env, region="North")
    areas = 'Territory,Postcodes,Owner\nLeeds,"LS, WF",Ana Lima\nBirmingham,B1-B49,Ben Okoye\n'
    done = init(env.folder / "etc", "--sample", file, *KNOWN, *files(env, areas=areas))
    assert owners(env.folder / "etc", file) == OWNERS, done


def test_a_number_is_not_taken_for_a_postcode_without_a_question(env: Env) -> None:
    file = sample(env, *({"id": f"r{i}", "customer_id": f"c{i}", "nps": i, "order": 10000 + i} for i in range(9)))
    done = unattended(env, file, *files(env, areas="territory,owner\n00000-49999,10003\n"))
    assert done.returncode == 64 and "--territory PATH" in done.stderr, done
