"""Reports by account: the rows add up, and no reader learns of a case that they may not open."""

from __future__ import annotations

import csv
import sqlite3
from contextlib import closing

from harness.company import Company, complaint
from harness.core import Env, eventually

ACME = "Äcme / Söhne & Co"


def with_values(env: Env) -> Company:
    company = Company(env)
    company.files["sources.d/survey.conf"]["source.fields"]["value"] = {"at": "customer.value", "type": "number", "unit": "EUR"}
    return company


def at_risk(report: dict) -> dict:
    return {group["name"]: group["at_risk"]["value"] for group in report["groups"]}


def test_a_report_by_account_names_only_what_its_reader_may_open(env: Env) -> None:
    company = with_values(env).start(
        complaint("Al", "ana", hours_ago=3, company=ACME, value=600), complaint("Bo", "ben", hours_ago=2, company=f" {ACME.upper()} ", value=800),
        complaint("Cy", "dan", hours_ago=1, company=ACME, value=900), complaint("Di", "dan", company="Secret Ltd", value=5000),
        complaint("Ed", "ana", value=70))
    whole = company.ctl("report", "--by", "account")
    assert list(at_risk(whole).items()) == [("Secret Ltd", 5000), (ACME, 900), (None, 70)] and whole["all"]["at_risk"]["value"] == 5970
    assert company.ctl("report", "--only", f"account={ACME.lower()}")["all"]["at_risk"]["value"] == 900
    assert at_risk(company.ctl("report", "--by", "account", "--for", "joe")) == {ACME: 600, None: 70}, "two of its three cases"
    assert len({company.ctl("report", "--by", by, "--for", "joe")["all"]["at_risk"]["value"] for by in ("account", "unit")}) == 1
    assert company.ctl("report", "--only", "account=Secret Ltd", "--for", "joe")["all"]["cases"] == 0
    assert [at_risk(company.ctl("report", "--by", "account", "--for", who)) for who in ("rita", "otto")] == [{None: 5970}] * 2
    page = company.page("joe", "report", "by=account").text
    assert "Söhne" in page and "Secret" not in page
    assert "only include cases you have full" in company.page("rita", "report", "by=account").text
    assert [row["at_risk.value"] for row in csv.DictReader(company.output("report", "--by", "account", "--csv").splitlines())] == ["5000", "900", "70"]

    company.ctl("contact", 1, "--by", "ana")
    company.ctl("close", 1, "--by", "ana", "--outcome", "recovered")
    listed = [sorted(company.page("ines", "cases", f"period=30-days&figure={figure}").customers()) for figure in ("kept", "at_risk")]
    assert listed == [[], ["Bo", "Cy", "Di", "Ed"]], "the account's open cases carry its value"


def test_thousands_of_accounts_stay_apart_and_survive_an_upgrade(env: Env) -> None:
    company = with_values(env)
    company.main["routes"] = ({"owner": "cara"},)
    company.files["sources.d/survey.conf"]["source.max_age"] = "1 hour"        # no alerts
    company.start(*(complaint(f"c{i}", "ana", hours_ago=5, company=f"Firm {i % 4200}", value=1 + i % 4200) for i in range(4300)))
    expected = {f"Firm {i}": i + 1 for i in range(4200)}
    assert at_risk(company.ctl("report", "--by", "account")) == expected
    if not env.database:
        company.daemon.stop()
        with closing(sqlite3.connect(company.daemon.store)) as store:       # as schema 28 finds an earlier release's cases
            store.executescript("UPDATE cases SET account = 0; INSERT INTO meta VALUES ('accounts_unfilled', '4300')")
        company.daemon.start()
        assert at_risk(company.ctl("report", "--by", "account")) == expected


def test_an_earlier_loss_is_named_and_linked(env: Env) -> None:
    company = with_values(env)
    company.files["sources.d/survey.conf"]["source.max_age"] = "90 days"
    company.start(complaint("Al", "ana", hours_ago=45 * 24, company=ACME, value=46170), complaint("Bo", "ben", company="Other", value=5))
    number = company.ctl("cases", "--account", ACME)[0]["number"]
    company.ctl("contact", number, "--by", "ana")
    form = " ".join(company.page("ana", "cases").follow("Al").text.split())
    assert "Annual revenue (if not the full €46,170)" in form and "not the value of a refund" in form
    company.ctl("close", number, "--by", "ana", "--outcome", "lost")
    assert "Revenue lost€46,170 Of that, from earlier cases: €46,170" in " ".join(company.page("rita", "report").text.split())
    assert company.page("ines", "cases", "period=30-days&figure=lost_earlier").customers() == ["Al"]
    assert {group["name"]: group["lost_earlier"]["value"] for group in company.ctl("report", "--by", "account")["groups"]} == {ACME: 46170, "Other": 0}


def test_a_report_reader_sees_the_values_of_the_accounts_that_they_can_list(env: Env) -> None:
    company = with_values(env)
    company.main["reports.readers"] = ["otto", "rita"]
    company.start(complaint("Al", "ana", company="Large", value=777), complaint("Bo", "ben", company="Small", value=55))
    page = company.page("otto", "accounts").text
    assert page.index("Large") < page.index("777") < page.index("Small") and "by value" in page
    assert "777" not in company.page("rita", "accounts").text


def test_accounts_shows_how_much_of_an_account_was_lost(env: Env) -> None:
    company = with_values(env).start(complaint("Al", "ana", company="Globex", value=500))
    company.ctl("contact", 1, "--by", "ana")
    company.ctl("close", 1, "--by", "ana", "--outcome", "lost", "--amount", "120")
    assert "Lost: €120" in " ".join(company.page("joe", "accounts").text.split())
    assert "EUR" not in company.page("otto", "accounts").text


def test_every_view_shows_what_a_partial_loss_has_left(env: Env) -> None:
    company = with_values(env).start(complaint("Al", "ana", hours_ago=1, company="Globex", value=900))
    company.ctl("contact", 1, "--by", "ana")
    company.ctl("close", 1, "--by", "ana", "--outcome", "lost", "--amount", "40")
    for name in ("Bo", "Cy"):
        company.ctl("open", "--by", "ana", "--customer", name, "--name", name, "--account", "Globex", "--comment", "Late again", "--owner", "ana")
    [account] = company.ctl("accounts")
    assert [account[key] for key in ("value", "status", "kept", "at_risk", "lost")] == [900, "at_risk", 0, 860, 40]
    assert at_risk(company.ctl("report", "--by", "account")) == {"Globex": 860}
    assert "At risk: €860 Lost: €40" in " ".join(company.page("joe", "accounts").text.split())
    assert "€900" in company.page("ana", "cases", "search=Bo").text
    assert "lost: €40" in company.page("ana", "cases", "search=Al").text
    assert "Annual revenue (if not the full €900)" in " ".join(company.page("ana", "cases").follow("Bo").text.split())

    assert " ".join(company.page("joe", "cases", "period=30-days&figure=at_risk").text.split()).count("Included in the total: €430") == 2
    assert "Included in the total: €40" in " ".join(company.page("joe", "cases", "period=30-days&figure=lost").text.split())
    export = company.page("joe", "cases", "period=30-days&figure=at_risk&export=cases").body
    assert [row["Included in the total"] for row in csv.DictReader(export.splitlines())] == ["430", "430"]


def test_an_erased_case_counts_for_its_account_without_being_listed_under_it(env: Env) -> None:
    company = with_values(env).start(*(complaint(name, "ana", company="Globex", value=900) for name in ("Al", "Bo")))
    for number in (1, 2):
        company.ctl("contact", number, "--by", "ana")
        company.ctl("close", number, "--by", "ana", "--outcome", "recovered")
    company.ctl("forget", "--customer", "Al")
    eventually(lambda: company.ctl("accounts")[0]["case_count"] == 1, "the case is erased")
    assert company.ctl("accounts")[0]["kept"] == company.ctl("report", "--only", "account=Globex")["all"]["kept"]["value"] == 900
    assert company.page("joe", "cases", "period=30-days&figure=kept&group=account%3DGlobex").text.count("Included in the total") == 1
    if not env.database:
        company.daemon.stop()
        with closing(sqlite3.connect(company.daemon.store)) as store:
            assert store.execute("SELECT sum(value) FROM v_fact").fetchone() == (900,)
            assert not store.execute("SELECT 1 FROM sqlite_master AS s, pragma_table_info(s.name) AS c "
                                     "WHERE s.type = 'view' AND c.name LIKE '%revenue_group%'").fetchall()


def test_every_reader_gets_the_same_status(env: Env) -> None:
    company = with_values(env).start(complaint("Al", "ana", hours_ago=3, company="Globex", value=10000),
                                     complaint("Bo", "ana", hours_ago=2, company="Globex", value=10000),
                                     complaint("Cy", "ana", hours_ago=2, company="Initech", value=600),
                                     complaint("Di", "dan", hours_ago=1, company="Initech", value=600))
    for number, outcome in ((1, ("lost", "--amount", "400")), (2, ("recovered",)), (3, ("recovered",))):
        company.ctl("contact", number, "--by", "ana")
        company.ctl("close", number, "--by", "ana", "--outcome", *outcome)

    def seen(name: str, who: str) -> list:
        account = company.ctl("account", name, "--for", who)
        assert {key: account[key] for key in company.ctl("accounts")[0]} in company.ctl("accounts", "--for", who)
        return [account[key] for key in ("status", "case_count", "value", "kept", "at_risk", "lost")]

    assert seen("Globex", "joe") == ["kept", 2, 10000, 9600, 0, 400]
    assert seen("Globex", "otto") == ["kept", 2, None, None, None, None]
    assert seen("Globex", "ines")[0] == "kept" and "Globex Lost" not in company.page("ines", "accounts").text
    assert seen("Initech", "mia") == ["at_risk", 1, 600, 0, 600, 0]
    assert seen("Initech", "joe") == ["at_risk", 1, 600, 0, 0, 0], "the other team's open case carries the value"
