"""An account table in a running daemon: its commands, its nightly exports, and several instances."""

from __future__ import annotations

import base64
import json
import subprocess
from typing import Any

import pytest
from harness.company import Company, complaint
from harness.core import CTL, CtlError, Env, eventually
from harness.group import HASTY, Group

HEADINGS = "Key accounts\n\nAccount Name;Account Manager;Revenue;Tier;Bank Account\n"
ACME = 'Acme Ltd;"Roy, Dan";£120,000;Gold;GB33-SECRET\n'
OTHERS = "".join(f"Firm {number};Eva Berg;5000;Silver;\n" for number in range(4))
TABLE = HEADINGS + ACME + OTHERS
LOOKUPS = ({"file": "accounts.csv", "match": {"account": "Account Name"},
            "fields": {"account_manager": "Account Manager", "tier": {"at": "Tier", "label": "Tier"},
                       "value": {"at": "Revenue", "type": "number", "unit": "GBP"}}},)
BY_ACCOUNT = {"when": "exists account_manager", "owner": "field:account_manager", "inform": ["territory"]}


def with_accounts(env: Env) -> Company:
    company = Company(env)
    company.main |= {"lookups": LOOKUPS, "routes": (BY_ACCOUNT, *company.main["routes"])}
    company.files["accounts.csv"] = TABLE
    return company


def export(company: Company, table: str | None) -> None:
    company.files["accounts.csv"] = table
    company.configure()


def owners(company: Company) -> list[str]:
    return [case["owner"] for case in sorted(company.ctl("cases"), key=lambda case: case["number"])]


def words(text: str) -> str:
    return " ".join(text.split())


def test_commands_show_the_row_and_what_a_new_table_would_change(env: Env) -> None:
    company = with_accounts(env).start(complaint("c1", "ana", company="ACME  LTD"), complaint("c2", "ana", company="Other"))
    assert owners(company) == ["dan", "ana"]
    record = env.folder / "record.json"
    record.write_text(json.dumps(complaint("c3", "ana", company="Acme Ltd")))
    row = 'accounts.csv line 4 matches account "{}", and gives account_manager, tier, value'
    assert row.format("ACME LTD") in words(company.output("why", "1"))
    assert 'accounts.csv no row matches account "Other"' in words(company.output("why", "2"))
    tested = words(company.output("map", "test", "survey", str(record)))
    assert row.format("Acme Ltd") in tested and "value 120000" in tested and "a case for dan" in tested
    assert "accounts.csv: the customer's row" in company.output("forget", "--customer", "c1", "--plan")

    export(company, TABLE.replace("Roy, Dan", "Finn Shaw"))
    plan = words(company.output("reload", "--plan"))
    assert "1 of 5 rows name another owner" in plan and "1 response would be routed differently: 1 from dan to finn" in plan
    company.ctl("reload")
    company.produce(complaint("c3", "ana", company="Acme Ltd"))
    assert owners(company) == ["dan", "ana", "finn"]
    assert "account_manager Roy, Dan" in words(company.output("why", "1"))


@pytest.mark.parametrize(("table", "cause"), [
    (TABLE.replace("Account Manager", "Owner"), "accounts.csv:3: "),
    (HEADINGS, "5 of 5 removed"),
    (None, "could not be read"),
    (HEADINGS + ACME, "4 of 5 removed"),
], ids=["renamed column", "empty", "missing", "truncated"])
def test_a_bad_export_leaves_the_previous_table_also_at_a_start(env: Env, table: str | None, cause: str) -> None:
    company = with_accounts(env).start()
    export(company, table)
    with pytest.raises(CtlError, match=cause):
        company.ctl("reload")
    company.produce(complaint("c1", "ana", company="Firm 1"))

    assert company.daemon.stop() == 0
    company.daemon.start()
    company.produce(complaint("c2", "ana", company="Firm 2"))
    assert owners(company) == ["eva", "eva"]
    assert "accounts.csv" in json.dumps(company.ctl("status"))


def test_an_unreadable_field_of_a_later_route_matters_only_without_a_looked_up_owner(env: Env) -> None:
    company = with_accounts(env)
    company.main["routes"] = (BY_ACCOUNT, {"when": "segment = 'retail'", "owner": "ben"}, {"owner": "cara"})
    company.start(complaint("c1", "ana", company="Acme Ltd", segment={"code": 7}))
    eventually(company.daemon.is_settled, "the response is processed")
    assert "score_unreadable" not in json.dumps(company.ctl("status"))

    company.produce(complaint("c2", "ana", company="Other", segment={"code": 7}))
    eventually(lambda: "score_unreadable" in json.dumps(company.ctl("status")), "the segment is reported")


def test_a_number_matches_however_a_spreadsheet_saved_it(env: Env) -> None:
    company = with_accounts(env)
    company.files["accounts.csv"] = HEADINGS + "1001.0;dan;;;\n42;eva;;;\n007;finn;;;\n0A7;ben;;;\n"
    keys = ("1001", "00042", "7", "10010", "420", "A7", "42.5")
    company.start(*(complaint(f"c{key}", "ana", company=key) for key in keys))
    assert owners(company) == ["dan", "eva", "finn", "ana", "ana", "ana", "ana"]


def test_only_the_named_columns_are_copied(env: Env) -> None:
    company = with_accounts(env).start(complaint("c1", "ana", company="Acme Ltd"))
    assert company.daemon.stop() == 0
    kept = [path.read_bytes() for path in env.folder.rglob("*") if path.is_file() and path.name != "accounts.csv"]
    assert any(b"Firm 3" in content for content in kept) and not any(b"SECRET" in content for content in kept)


def test_the_audit_does_not_miss_what_only_a_later_table_flags(env: Env) -> None:
    company = with_accounts(env)
    company.files["rules.d/60-gold.conf"] = {"rule": {"name": "gold", "when": "tier = 'gold' and nps <= 8"}}
    company.start()
    passive = complaint("c1", "ana", company="Firm 1") | {"answers": {"nps": 8}}
    company.kafka.produce(company.topic, [passive])
    company.produce(complaint("c2", "ana"))

    export(company, TABLE.replace("Silver", "Gold", 2))
    company.ctl("reload")
    assert "MISSING" not in company.output("audit")
    company.ctl("replay", "--source", "survey", "--since", "1 day")
    eventually(lambda: owners(company) == ["ana", "eva"], "a replay applies today's table")


def test_a_simulation_uses_the_table(env: Env) -> None:
    company = with_accounts(env)
    company.configure()
    responses = [complaint(f"c{i}", "ana", company=name) | {"submitted_at": "2021-01-12T10:00:00Z"}
                 for i, name in enumerate(("Acme Ltd", "Firm 0", "Firm 1", "Other"))]
    done = subprocess.run([CTL, "rehearse", "-c", env.folder / "etc", "--from", "2021-01-11", "--until", "2021-01-13",
                           "--file", "-", "--json"], input=json.dumps(responses), capture_output=True, text=True, check=True)
    alerts = {person["id"]: person["alerts"] for person in json.loads(done.stdout)["people"] if person["alerts"]}
    assert alerts == {"dan": 1, "eva": 2, "ana": 1}


def test_instances_change_the_table_together_on_postgresql(env: Env) -> None:
    kafka, receivers = env.kafka(), env.receivers()
    topic = env.topic(kafka, 2)
    table = "Account Name,Account Manager,Revenue,Tier,Bank Account\nAcme Ltd,Ben Okoye,1,Gold,GB33-SECRET\n"
    changes: dict[str, Any] = {
        "closedloopd.conf": HASTY | {"lookups": LOOKUPS, "routes": (BY_ACCOUNT, {"owner": "joe"})},
        "sources.d/survey.conf": {"source.fields": {"account": "customer.company"}}, "accounts.csv": table}
    group = Group(env, [env.postgres()], kafka, topic, receivers, changes, "ab").start()
    a, b = group.daemons

    (a.config.parent / "accounts.csv").write_text(table.replace("Ben Okoye", "Ana Lima"))
    a.ctl("reload")
    group.await_done(kafka.produce(topic, [complaint(f"c{i}", "ana", company="Acme Ltd") for i in range(8)]))
    assert {case["owner"] for case in a.ctl("cases")} == {"ben"}

    assert b.stop() == 0
    eventually(lambda: a.metric("closedloop_config_differs") == 0, "the only instance goes by its own files")
    assert b.start().metric("closedloop_config_differs") == 1 and a.stop() == 0
    group.await_done(kafka.produce(topic, [complaint("last", "ben", company="Acme Ltd")]))
    assert [case["owner"] for case in b.ctl("cases", "--limit", 1)] == ["ana"]

    [edition] = group.rows("SELECT value FROM meta WHERE key = 'configuration files'")
    files = b"".join(base64.b64decode(word) for word in edition["value"].split())
    assert b"Acme Ltd" in files and b"SECRET" not in files
