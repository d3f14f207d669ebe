"""init writes lookups for the spreadsheet of accounts, and for the region in the table of territories."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from harness.core import CTL, DAEMON, Env

from files.test_init import Terminal, init, sample, values
from files.test_init_columns import KNOWN, copied, files, owners, unattended
from files.test_inputs import ctl, run

ACCOUNTS = (
    "Key accounts, 2026;;;;;;\nExported by;Finance;;;;;\n\n"
    "Acct No.;Trading Name;Created By;Key Account Mgr;Annual Revenue;Post Code;Notes\n"
    "A-1;Hotel Sol;Ana Lima;Ines Reis;335.000 €;B5 4AA;SECRET\n"
    'A-2;"Café Zoë; Leeds";Ana Lima;ben@shop.org;1.250,50 €;LS1 4AB;SECRET\n'
    "A-3;Dune Bar;Ana Lima;;;LS2 7AA;SECRET\n"
    "Total;;;;336.250,50 €;;\n"
)
AREAS = "territory,owner,Sales Region,Van\nLS,Ana Lima,North,SECRET\nB,Ben Okoye,Midlands,SECRET\n"
NAMES = ("HOTEL SOL", "Café Zoë; Leeds", "Dune Bar", "Corner Shop")
NUMBERS = ("A-1", "A-2", "A-3", "A-9")
ROUTE = '{ when = "exists account_manager"; owner = "field:account_manager";%s },'


def survey(env: Env, **columns) -> Path:
    columns = {"id": ("r1", "r2", "r3", "r4"), "customer_id": ("c1", "c2", "c3", "c4"), "nps": (2, 3, 4, 1)} | columns
    records = [dict(zip(columns, row, strict=True)) for row in zip(*columns.values(), strict=True)]
    return sample(env, *records)


def accounts(env: Env, text: str = ACCOUNTS, encoding: str = "utf-8-sig") -> tuple:
    (env.folder / "crm.csv").write_text(text, encoding=encoding)
    return "--accounts", env.folder / "crm.csv"


def read(etc: Path, file: Path, source: str = "survey") -> list[dict]:
    return [values(result) for result in ctl("map", "test", "-c", etc, source, file)]


def test_the_spreadsheet_supplies_the_owner_and_the_value_and_the_territories_the_region(env: Env) -> None:
    etc, file = env.folder / "etc", survey(env, company=NAMES, postcode=("LS1 4AB",) * 4)
    done = init(etc, "--sample", file, *KNOWN, *files(env, areas=AREAS), *accounts(env, encoding="utf-16"))
    assert 'accounts.csv (account = "Trading Name"): 3 of 4 sampled responses matched' in done.stdout, done
    assert 'not copied to accounts.csv: "Acct No.", "Created By", "Post Code", "Notes".' in done.stdout
    assert "No account value" not in done.stdout
    assert owners(etc, file) == ["10001", "10004", "10003", "10003"]
    assert [(float(r["value"]), r["region"]) for r in read(etc, file)[:2]] == [(335000, "North"), (1250.5, "North")]
    written = (etc / "closedloopd.conf").read_text()
    assert "routes = (\n  " + ROUTE % ' inform = [ "territory" ];' in written and 'unit = "EUR"' in written
    assert '{ fields = { region = { at = "Sales Region"; label = "Region"; erased_with = "nothing"; }; }; }' in written
    assert copied(etc / "territories.csv")[0] == ["territory", "owner", "Sales Region"]
    assert not [path for path in etc.rglob("*") if path.is_file() and b"SECRET" in path.read_bytes()]
    (etc / "accounts.csv").write_text(ACCOUNTS)
    assert owners(etc, file) == ["10001", "10004", "10003", "10003"], "the next export needs no editing"


@pytest.mark.parametrize(("columns", "match"), [
    ({"customer_id": NUMBERS, "company": ("Sol", "Zoë", "Dune Bar", "Shop")}, 'customer = "Acct No."'),
    ({"venue": NAMES}, 'account = "Trading Name"'),
    ({"erp_ref": NUMBERS}, 'account_key = "Acct No."'),
])
def test_the_key_is_what_matches_the_most_responses(env: Env, columns: dict, match: str) -> None:
    etc, file = env.folder / "etc", survey(env, **columns)
    done = unattended(env, file, *files(env)[:2], *accounts(env), "--json")
    assert json.loads(done.stdout)["lookups"] == [{"file": "accounts.csv", "matched": 3}], done
    written = (etc / "closedloopd.conf").read_text()
    assert f"match = {{ {match}; }};" in written and ROUTE % "" in written
    assert owners(etc, file)[:2] == ["10001", "10004"] and read(etc, file)[2]["account"] == "Dune Bar"


def test_the_spreadsheet_supplies_a_missing_territory(env: Env) -> None:
    etc, file = env.folder / "etc", survey(env, company=NAMES)
    done = init(etc, "--sample", file, *KNOWN, *files(env, areas=AREAS), *accounts(env))
    assert owners(etc, file) == ["10001", "10004", "10003", "10002"], done
    assert read(etc, file)[0]["region"] == "Midlands"


def test_flags_choose_add_and_decline_columns(env: Env) -> None:
    etc, file = env.folder / "etc", survey(env, company=NAMES, customer_id=NUMBERS, postcode=("LS1 4AB",) * 4)
    flags = ("accounts.match=1", "accounts.manager=Created By", "accounts.value=-", "accounts.remark=Notes", "territories.region=-")
    done = init(etc, "--sample", file, *KNOWN, *files(env, areas=AREAS), *accounts(env), *(f"--column={flag}" for flag in flags))
    assert copied(etc / "accounts.csv")[0] == ["Acct No.", "Created By", "Notes"], done
    assert read(etc, file)[0]["remark"] == "SECRET" and "region" not in read(etc, file)[0]
    assert "No account value was found (--column accounts.value=HEADING)" in done.stdout


def test_without_a_sample_the_headings_decide(env: Env) -> None:
    done = run(CTL, "init", env.folder / "etc", "--yes", "--preset", "typeform", *accounts(env))
    assert '--column accounts.match="Acct No."' in done.stdout and "only if they are in people.csv" in done.stdout, done
    assert run(DAEMON, "-t", "-c", env.folder / "etc").returncode == 0


def test_bad_rows_are_reported_with_their_lines_in_the_users_file(env: Env) -> None:
    rows = "A-4;Hotel  Sol;;Joe Marsh;1 €;;\nA-5;Elm Hall;;Jo Marhs;$ 5;;\nA-6;Fox;Hound;;Joe Marsh;5 €;B1 1AA;SECRET\nTotal"
    done = unattended(env, survey(env, company=NAMES), *files(env)[:2], *accounts(env, ACCOUNTS.replace("Total", rows)))
    name = env.folder / "crm.csv"
    for warning in (f"line 8 of {name}: line 5 has the same Trading Name", f'line 9 of {name}: Key Account Mgr "Jo Marhs" is not in people.csv',
                    f"line 9 of {name}: Annual Revenue is an amount in another currency", f"line 10 of {name}: the cells do not fit"):
        assert f"Warning: {warning}" in done.stdout, done
    assert done.returncode == 0 and name.read_text().count("SECRET") == 4


def test_what_would_give_wrong_figures_or_none_gets_a_warning(env: Env) -> None:
    table = "Account Name,Revenue,Currency\nAcme,50000,EUR\nBolt,60000,USD\n"
    said = unattended(env, survey(env, company=NAMES), *accounts(env, table)).stdout
    assert "Warning: no sampled response matches a row of accounts.csv" in said and "several currencies" in said, said


@pytest.mark.parametrize(("table", "options", "reason"), [
    ("", (), "the file is empty"),
    ("<html>Sign in</html>", (), "web server's response"),
    ("Account,Manager\n", (), "no rows below its headings"),
    ('Account,Manager\nDune Bar,ana\n"Elm,ana\n', (), "line 3"),
    ("Account,Notes\nDune Bar,x\n", (), "no column of"),
    ("Colour,Revenue\nred,50000\n", (), "--column accounts.match=HEADING"),
    (ACCOUNTS, ("--column", "accounts.value=Notes"), "contains no amounts of money"),
    (ACCOUNTS, ("--column", "accounts.value=Turnover"), "5  Annual Revenue"),
    (ACCOUNTS, ("--column", "accounts.my note=Notes"), "accounts.FIELD=HEADING"),
    (ACCOUNTS, ("--column", "accounts.nps=Notes"), "a lookup cannot fill the field"),
])
def test_an_unusable_file_is_refused_and_nothing_is_written(env: Env, table: str, options: tuple, reason: str) -> None:
    done = unattended(env, survey(env, company=NAMES), *accounts(env, table), *options)
    assert done.returncode in (64, 65, 78) and reason in done.stderr and not (env.folder / "etc").exists(), done


def test_a_terminal_proposes_each_column(env: Env) -> None:
    etc, file = env.folder / "etc", survey(env, company=NAMES, postcode=("LS1 4AB", "LS2 7AA", "B5 4AA", "B6 2AB"))
    tables = (*files(env, areas=AREAS), *accounts(env, ACCOUNTS.replace(" €", "")))
    terminal = Terminal(env, "init", etc, "--sample", file, *KNOWN, *tables, "--rep", "10003", "--manager", "10002")
    for prompt, answer in (("[Sales Region]", "none"), ('"Trading Name" matches the field company in 3 of 4 sampled responses', None),
                           ("[Trading Name]", ""), ("[Key Account Mgr]", ""), ("[Annual Revenue]", "Notes"),
                           ("Please enter a column with amounts of money", "5"), ("Currency of that value", "CHF"), ("Send alerts by", ""),
                           ("Mail server", ""), ("Username", ""), ("Sender", ""), ("Send a test", "no"), ("Time zone", "UTC"),
                           ("Working hours", ""), ("Deadline", ""), ("URL of the web pages", "none"), ("335000 CHF", None),
                           ("Write the configuration?", "")):
        terminal.expect(prompt, answer)
    assert terminal.process.wait() == 0 and "region" not in read(etc, file)[0]
    assert owners(etc, file) == ["10001", "10004", "10004", "10004"]
