"""Improvements through the command line, the API and the pages, and their effect on imported history."""

from __future__ import annotations

import json
import random
from typing import Any
from urllib.parse import urlencode

import pytest
from harness.chats import browsed, secret_file
from harness.company import Company, complaint, day
from harness.core import CtlError, Env, eventually
from harness.forms import request
from harness.group import Group
from storage.test_two_databases import migrate
from web.test_api import System, token_of

INVOICE = "The invoice was wrong."


def responses(ahead: int, rep: str, matching: int, total: int = 20) -> list[dict]:
    """One day of a rep: complaints about invoices, and satisfied customers."""
    return [complaint(f"{rep} {ahead} {i}", rep, INVOICE) | {"submitted_at": f"{day(ahead)}T12:00:00Z"}
            | ({} if i < matching else {"answers": {"nps": 10}}) for i in range(total)]


def history_import(company: Company, history: list[dict]) -> None:
    """Ends with a complaint: once it has a case, everything is counted."""
    company.produce(*sorted(history, key=lambda response: -response["answers"]["nps"]))


def with_history(env: Env, history: list[dict]) -> Company:
    company = Company(env)
    company.files["sources.d/survey.conf"]["source.max_age"] = "1 minute"
    company.people["cara"]["language"] = "ar"
    history_import(company.start(), history)
    return company


def add(daemon: Any, **changes: Any) -> int:
    options = {"title": "Clearer invoices", "owner": "ana", "due": day(30), "topic": "billing"} | changes
    return daemon.ctl("improvement", "add", *(f"--{name}={value}" for name, value in options.items() if value is not None))["number"]


def effect_of(company: Company, ahead: int, **changes: Any) -> dict:
    number = add(company, **changes)
    company.ctl("improvement", "done", number, "--on", day(ahead))
    return company.ctl("improvement", number)["effect"]


def notifications(company: Company) -> list[dict]:
    return [body for record in company.receivers.records("http") if (body := json.loads(record["body"]))["type"] == "improvement"]


def recipients(daemon: Any) -> list[str]:
    return sorted(row["recipient"] for row in daemon.ctl("deliveries") if row["message"] == "improvement")


def test_the_effect_is_measured_on_imported_history(env: Env) -> None:
    company = with_history(env, [response for ahead in range(-420, -385) for response in
                                 responses(ahead, "ana", 4 if ahead <= -400 else 1) + responses(ahead, "dan", 1 if ahead <= -400 else 4)])
    north = effect_of(company, -400, unit="north", department="Finance")
    assert [north[key] for key in ("verdict", "before", "after", "days", "is_preliminary")] == ["better", 200, 50, 14, False]
    assert [(p["from"], p["until"], p["cases"]) for p in north["periods"]] == [(day(-414), day(-401), 56), (day(-399), day(-386), 14)]
    assert north["other_units"]["verdict"] == effect_of(company, -400, unit="South")["verdict"] == "worse"
    assert effect_of(company, -400)["finding"] == "within-chance"
    assert effect_of(company, -400, topic=None, cause="billing")["finding"] == "too-few"
    assert effect_of(company, -386)["finding"] == "no-data", "the end of the history is no success"
    assert effect_of(company, -3)["finding"] == "too-early"
    assert [row["number"] for row in company.ctl("improvements") if row["effect"]["verdict"] == "better"] == [1]
    assert "200.0 per 1,000 (56 of 280 responses)" in company.output("improvement", "1")
    assert company.output("digest", "ines").count("Successful improvement") == 1 and "Ana Lima, Finance" in company.output("digest", "joe")
    assert "Successful improvement" not in company.output("digest", "mia")

    page = company.page("joe", "improvements", "number=1")
    assert all(text in page.text for text in ("Better", "Other units", "isn't proof", INVOICE, "Cases98Your teams"))
    assert page.follow("View cases").total == 98 and page.follow("Read comments").total == 98
    for outsider in ("mia", "rita"):
        page = company.page(outsider, "improvements", "number=1")
        assert "Better" in page.text and INVOICE not in page.text and not page.customers()


def test_intervals_agree_with_statsmodels(env: Env) -> None:
    import numpy as np
    import statsmodels.api as sm
    from scipy import stats
    from statsmodels.stats import rates

    luck = random.Random(1)
    days = [*range(-34, -20), *range(-19, -5)]
    totals = np.array([luck.randint(20, 40) for _ in days])
    is_after = np.array(days) > -20
    series = {"ana": totals // np.where(is_after, 15, 6), "dan": np.array([luck.choice((0, 1, 12)) for _ in days])}
    company = with_history(env, [response for rep, counts in series.items() for ahead, count, total in zip(days, counts, totals, strict=True)
                                 for response in responses(ahead, rep, count, total)])
    effect = effect_of(company, -20, unit="North")
    for result, counts, is_overdispersed in (effect, series["ana"], False), (effect["other_units"], series["dan"], True):
        fit = sm.GLM(counts, sm.add_constant(is_after.astype(float)), sm.families.Poisson(), exposure=totals).fit()
        dispersion = fit.pearson_chi2 / fit.df_resid
        assert (dispersion > 1) == is_overdispersed
        critical = stats.t.ppf(0.975, fit.df_resid) * dispersion ** 0.5 if is_overdispersed else stats.norm.ppf(0.975)
        assert [result["before"], result["after"]] == pytest.approx(1000 * np.exp(np.cumsum(fit.params)))
        sums = [values[period].sum() for period in (is_after, ~is_after) for values in (counts, totals)]
        scores = [rates.test_poisson_2indep(*sums, result[bound], method="score").statistic for bound in ("ratio_low", "ratio_high")]
        assert scores == pytest.approx([critical, -critical], rel=1e-3)


def test_commands_check_their_input_and_notify_each_owner_once(env: Env) -> None:
    company = Company(env).start()
    for wrong, reason in (({"owner": "desk"}, "--owner"), ({"due": "2027-02-30"}, "--due"), ({"title": "x" * 121}, "--title"),
                          ({"title": "\u200b"}, "--title"), ({"unit": "West"}, "--unit"), ({"topic": "biling"}, "--topic"),
                          ({"topic": None, "cause": "-"}, "billing, delivery"), ({"cause": "billing"}, "either"), ({"topic": None}, "either")):
        with pytest.raises(CtlError, match=reason):
            add(company, **wrong)
    assert add(company, owner="Ana Lima", topic="BILLING", notes="Draft") == add(company, notes="Draft") == 1
    assert company.ctl("improvement", "update", 1, "--notes=")["notes"] is None
    assert recipients(company) == ["ana"]
    company.ctl("improvement", "update", 1, "--owner", "dan", "--due", day(-1))
    eventually(lambda: len(notifications(company)) == 3, "the new owner is notified and reminded")
    assert "Overdue improvement: Clearer invoices" in company.output("digest", "mia")
    assert "overdue" in company.output("improvements")
    with pytest.raises(CtlError, match="future"):
        company.ctl("improvement", "done", 1, "--on", day(2))
    assert company.ctl("improvement", "done", 1, "--on", day(-9)) == company.ctl("improvement", "done", 1)
    with pytest.raises(CtlError, match="reopen"):
        company.ctl("improvement", "drop", 1)
    assert "Overdue improvement" not in company.output("digest", "mia") and recipients(company) == ["ana", "dan", "dan"]

    number = add(company, owner="finn")
    company.daemon.stop()
    company.people["finn"]["until"] = day(-1)
    company.files["territories.csv"].remove({"territory": "FINN", "owner": "finn"})
    company.start().ctl("improvement", "update", number, "--due", day(0))
    eventually(lambda: any("improvement update 2 --owner" in str(json.loads(record["body"])) for record in company.receivers.records("http")),
               "the operators are notified")


def test_the_api_starts_changes_and_completes(env: Env) -> None:
    company = Company(env)
    company.main["api"] = {"tokens": ({"name": "crm", "scope": "act", "token": secret_file(env, "crm", token_of("crm"))},)}
    ask = System(company.start().listen, token_of("crm")).ask
    body = {"title": "Clearer invoices", "owner": "ana", "due": day(5), "cause": "billing"}
    assert [ask("improvements", wrong).status for wrong in ("{", [], body | {"colour": "red"}, body | {"due": None})] == [400, 422, 422, 422]
    assert ask("improvements", body).said["number"] == 1
    assert [ask("improvements/1", {"notes": notes, "if_version": 1}).status for notes in "ab"] == [200, 409]
    assert ask("improvements/1/done").status == 405 and ask("improvements/1/done", {"on": day(-1)}).said["done_on"] == day(-1)
    assert ask("improvements/1").said == company.ctl("improvement", 1) and ask("improvements?state=open").said == []
    assert ask("improvements/2/drop", {}).said["detail"] == "there is no improvement 2"
    assert set(ask("openapi.json").said["paths"]["/improvements"]) == {"get", "post"}


def test_forms_keep_what_was_typed_and_respect_rights(env: Env) -> None:
    company = Company(env).start(complaint("Maria", "ana", INVOICE))
    page = company.page("joe", "cases", "topic=billing&unit=North").follow("Add improvement")
    typed = {"title": 'New <b> "invoices"', "owner": "ben", "due": "soon", "notes": "One\nTwo"}
    page = page.submit(**typed)
    assert page.status == 422 and 'href="#due"' in page.body and {name: page.controls(name)[0].value for name in typed} == typed
    joes = page.submit(due=day(9))
    assert "Saved." in joes.text and "number=1" in joes.url and joes.customers() == ["Maria"]
    assert [company.ctl("improvement", 1)[key] for key in ("topic", "unit", "created_by")] == ["billing", "North", "joe"]
    status, _, text = request(eventually(lambda: notifications(company), "the owner is notified")[0]["data"]["url"])
    assert status == 200 and "Mark as done" in text and "Maria" not in text

    listed = company.page("ben").follow("Improvements")
    bens = listed.open(listed.links[-1]).submit(notes="Three", unit="")
    stale = joes.submit(title="Shorter")
    assert stale.status == 409 and "Three" in stale.text and stale.controls("title")[0].value == "Shorter"
    assert 'href="#on"' in bens.submit(action="done", on=day(3)).body
    assert "Dropped" in bens.submit(action="done").submit(action="reopen").submit(action="drop").text

    assert "Improvements" not in company.page("ana").text and "invoices" not in company.page("ana", "improvements").text
    for person, status in ("ana", 404), ("pam", 404), ("mia", 200):
        page = company.page(person, "improvements", "number=1")
        assert page.status == status and not page.controls("action") and request(page.url, [("action", "reopen")])[0] == 404
    assert request(listed.url, [*(typed | {"due": day(1), "subject": "cause:billing"}).items()])[0] == 404
    assert [(row["state"], row["unit"]) for row in company.ctl("improvements")] == [("dropped", None)]


def test_a_hand_over_is_confirmed_even_if_it_ends_the_access(env: Env) -> None:
    company = Company(env).start()
    add(company)
    for who, owner, keeps_access in (("ana", "ben", False), ("joe", "dan", True), ("rita", "eva", True), ("eva", "eva", True)):
        page = company.page(who, "improvements", "number=1").submit(owner=owner)
        assert page.status == 200 and "Saved." in page.text and ("Clearer invoices" in page.text) == keeps_access, who
        assert company.ctl("improvement", 1)["owner"] == owner


def test_untidy_input_gets_an_answer(env: Env) -> None:
    company = Company(env).start(complaint("Maria", "ana", INVOICE))
    url = company.page("joe", "improvements").url
    add(company)
    valid = {"title": "T", "subject": "cause:billing", "unit": "", "owner": "ana", "department": "", "due": day(1), "notes": ""}
    for value in "", " ", "-1", "9" * 30, "<i>{title}%day%", "\u202e\n", "a\0b", b"\xff", "cause: ", "topic:x", "é" * 4001:
        replies = [request(f"{url}?{urlencode({name: value[:99]})}") for name in ("number", "cause", "topic", "unit")]
        replies += [request(url + query, [*(valid | {name: value}).items()]) for name in (*valid, "if-version") for query in ("", "?number=1")]
        replies += [request(f"{url}?number=1", [("action", "done"), ("on", value)])]
        assert all(status < 500 and "<i>" not in text for status, _, text in replies), value
    assert all(row["owner"] == "ana" and row["cause"] == "billing" and row["title"].strip() for row in company.ctl("improvements"))


def test_the_pages_are_accessible(env: Env) -> None:
    company = with_history(env, [response for ahead in range(-20, 0) for rep in ("ana", "dan") for response in responses(ahead, rep, 1, 2)])
    effect_of(company, -10, unit="North", owner="cara")
    add(company, title="W" * 120, due=day(-1), notes="One\nTwo")
    pages = ("joe", ""), ("joe", "cause=billing"), ("joe", "number=2"), ("cara", "number=1")
    assert not browsed({"pages": [company.page(who, "improvements", query).url for who, query in pages]})["faults"]


def test_a_backup_migrates_to_postgresql_where_three_instances_remind_once(env: Env) -> None:
    company = with_history(env, [response for ahead in range(-20, 0) for response in responses(ahead, "ana", 3 * (ahead < -10))])
    assert effect_of(company, -10, unit="North", notes="Größer")["verdict"] == "better"
    add(company, owner="ben")
    eventually(lambda: len(notifications(company)) == 2, "the owners are notified")
    before = company.ctl("improvements"), company.ctl("improvement", 1)
    company.ctl("backup", env.folder / "backup")
    company.daemon.stop()
    server = env.postgres()
    migrate(server.conninfo(), "--from", env.folder / "backup")
    del company.main["web"], company.main["metrics.listen"]     # each instance needs its own port
    files = company.files | {"closedloopd.conf": company.main, "people.csv": list(company.people.values())}
    group = Group(env, [server], company.kafka, company.topic, company.receivers, files).start()
    for daemon in group.daemons:
        assert (daemon.ctl("improvements"), daemon.ctl("improvement", 1)) == before
    for daemon in group.daemons:
        daemon.ctl("improvement", "update", 2, "--due", day(-1))
        assert add(daemon, owner="dan", due=day(-1)) == 3
    eventually(lambda: len(notifications(company)) >= 5, "the reminders arrive")
    after = group.daemons[0].ctl("improvements")
    group.stop()
    group.daemons[0].store_copy(company.daemon.store).close()
    assert company.start().ctl("improvements") == after
    assert recipients(company) == ["ana", "ben", "ben", "dan", "dan"] and len(notifications(company)) == 5
