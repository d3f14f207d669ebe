"""Every number on the report leads to the cases that it counts."""

from __future__ import annotations

import re
import sqlite3
from contextlib import closing
from urllib.parse import parse_qsl, urlsplit

from harness.company import Company, complaint, day
from harness.core import Env, eventually
from harness.forms import Page, spreadsheet

COMMENTS = ("The invoice was wrong.", "The delivery was late.", "Never again.")
PRODUCTS = ("R&D = 100 %", "Pump")


def worked(env: Env) -> Company:
    """Case N is worth 100 N. Of cases 1 to 36, every fourth is old enough to be late; 37 to 39 are not in a report of 30 days."""
    company = Company(env)
    company.files["sources.d/survey.conf"]["source.fields"]["value"] = {"at": "customer.value", "type": "number", "unit": "EUR"}
    responses = [complaint(f"c{n}", "ana" if n % 3 else "dan", COMMENTS[n % 5 % 3], 0 if n % 4 else 24 * 9, value=100 * n) for n in range(1, 37)]
    for n, response in enumerate(responses[:30]):
        response["account"]["product"] = PRODUCTS[n % 2]
    company.start(*responses, complaint("shadow", "quiet", COMMENTS[0]), *(complaint(f"old{n}", "ana", COMMENTS[0], 24 * 40) for n in range(2)))
    for n in (*range(1, 29), 38):
        company.ctl("contact", n, "--by", "ines")
        company.ctl("close", n, "--by", "ines", "--outcome", "lost" if n % 7 < 2 else "recovered", "--cause", "billing" if n % 2 else "delivery")
    company.ctl("close", 29, "--by", "ines", "--outcome", "not-a-complaint")
    company.ctl("assign", 32, "--by", "ines", "--to", "ben")
    return company


def numbers(page: Page) -> list[int]:
    assert page.status == 200, page.text
    return sorted(int(name[1:]) for name in page.customers())


def total(page: Page) -> int:
    assert page.total is not None, page.text
    return page.total


def check_links(page: Page, report: dict) -> set[str]:
    """Returns the figures that have a link."""
    seen = set()
    for link in page.links:
        query = dict(parse_qsl(urlsplit(link.attributes["href"]).query))
        if not (key := query.get("figure")):
            continue
        seen |= {key} | query.keys() & {"cause", "topic", "group"}
        listed, row = page.open(link), report["all"]
        if name := query.get("cause"):
            row = next(each for each in report["causes"] if each["name"] == name)
        if name := query.get("group"):
            row = next(each for each in report["groups"] if (each["name"] or "") == name.partition("=")[2])
        if link.text.isdigit() or key.startswith("progress-"):
            assert total(listed) == int(link.text.split()[-1]), query
        elif counted := re.match(r"(\d+) (missed|case)", link.text):
            assert total(listed) == int(counted[1]), query
        elif key in ("kept", "lost", "lost_in_period", "at_risk", "cost"):
            assert 100 * sum(numbers(listed)) == row[key]["value"], query
        elif "topic" in query:
            assert total(listed) == total(Page(listed.url.replace("/cases/", "/feedback/"))) > 0, query
            assert "The change is measured against" not in listed.text, "the list has only this period's cases"
        else:
            assert total(listed) == (row[key]["n"] if isinstance(row[key], dict) else row[key]), query
    return seen


def test_each_link_lists_the_cases_that_its_number_counts(env: Env) -> None:
    company = worked(env)
    for who, by, only in (("ines", "unit", ""), ("joe", "rep", ""), ("ines", "product", ""), ("ines", "week", "unit=South")):
        report = company.ctl("report", "--for", who, "--by", by, *(["--only", only] if only else []))
        seen = check_links(company.page(who, "report", f"by={by}&only={only}"), report)
        assert seen >= {"cases", "in_time", "missed", "wait", "recovery", "kept", "at_risk", "cost", "overdue", "cause", "topic", "group"}

    page = company.page("ines", "report")
    assert "Top cause by revenue: delivery." in page.text and day(0) not in page.text
    billing = page.follow("Billing")
    assert numbers(billing) == numbers(billing.submit(search="")) == list(range(1, 29, 2))
    assert numbers(company.page("ines", "cases", "figure=missed&period=30-days")) == list(range(4, 37, 4))
    assert "No cases in this period." in company.page("ines", "report", "period=last-year&only=unit%3DWest").text


def test_links_stay_within_the_readers_rights(env: Env) -> None:
    company = worked(env)
    assert "figure=" not in company.page("rita", "report").body, "she can open no case"
    assert company.page("ana", "cases", "figure=missed").status == 404
    assert total(company.page("mia", "cases", "group=rep%3Dana")) == 0
    assert [total(company.page(who, "cases", "group=product%3DPump")) for who in ("ines", "otto")] == [15, 0], "an operator sees no fields"
    for query in ("figure=confirmed", "figure=x", "group=unit", "group=name%3Dc1", "group=%3D"):
        assert company.page("ines", "cases", query).status == 400, query


def test_an_improvement_starts_from_the_report_and_appears_on_it(env: Env) -> None:
    company = worked(env)
    north = company.page("ines", "report", "only=unit%3DNorth")
    for subject in ("cause=billing", "topic=delivery"):
        form = north.open(next(link for link in north.links if link.attributes["href"].endswith(f"?{subject}&unit=North")))
        assert form.submit(title=f"Fix {subject}", owner="joe", due=day(9)).status == 200
    assert [(each["cause"], each["topic"], each["unit"]) for each in company.ctl("improvements")] == [
        ("billing", None, "North"), (None, "delivery", "North")]
    company.ctl("improvement", "done", 2)
    page = Page(north.url)
    assert (page.text.count("In progress"), page.text.count("Completed")) == (2, 2), "in the ranking and in the table"
    assert "Did it work?" in page.follow("Fix topic=delivery").text
    assert "Fix " not in company.page("ines", "report", "only=unit%3DSouth").text


def test_the_report_says_how_much_has_no_cause_yet(env: Env) -> None:
    company = worked(env)
    report, page = company.ctl("report"), company.page("ines", "report")
    assert (report["no_cause"]["cases"], report["no_cause"]["cost"]["value"]) == (8, 100 * sum(range(30, 37)))
    explained = sum(cause["cost"]["value"] for cause in report["causes"])
    coverage = f"Causes are known for 28 of 36 cases, and for €{explained:,} of the €{report['all']['cost']['value']:,} lost or at risk in these cases."
    assert coverage in page.text and coverage in " ".join(company.output("report").split()) and "no cause recorded" in company.output("report")
    assert numbers(page.follow("No cause recorded")) == list(range(29, 37))
    assert total(page.follow("Read comments: delivery")) == 14


def test_report_pages_take_a_date_range(env: Env) -> None:
    company = worked(env)
    dates = {"from": day(-10), "until": day(-8)}
    page = company.page("joe", "report", "by=rep&only=unit%3DNorth").submit(*dates.items())
    report = company.ctl("report", "--for", "joe", "--by", "rep", "--only", "unit=North", "--from", day(-10), "--until", day(-8))
    assert report["all"]["cases"] == 6 and check_links(page, report) >= {"cases", "missed", "group"}
    for other in (page.follow("Month"), company.page("joe", "report", "page=scores").submit(*dates.items())):
        assert {name: other.controls(name)[0].value for name in dates} == dates
    assert "The end date cannot be before the start date." in page.submit(until=day(-11)).text and page.submit(until="soon").status == 400
    by_unit = company.page("rita", "report").submit(*dates.items())
    by_rep = by_unit.follow("Rep")
    assert " 9 cases" in by_unit.text and "whole months" not in by_unit.text + page.text
    assert "whole months" in by_rep.text and by_rep.controls("from")[0].value == day(-10)[:8] + "01"


def test_every_view_shows_the_resolution_and_what_customers_confirmed(env: Env) -> None:
    company = Company(env)
    company.main |= {"store.sqlite": str(env.folder / "asked.db"), "store.postgresql": None, "store.folder": None}
    company.files["policies.d/one-day.conf"] = {"policy.resolution": {"within": "5 days"}}
    company.files["channels.d/mail.conf"] = {"channel": {"name": "mail", "type": "email", "smtp": "smtp://127.0.0.1:1", "tls": "none",
                                                         "from": "loop@example.com", "private_network": True}}
    company.people["joe"]["channels"] += " mail"
    company.main["digest"] = {"readers": ({"to": "joe", "role": "manager"},)}
    company.start(*(complaint(f"c{n}", "ana", hours_ago=24 * 10) for n in range(1, 13)))
    for n in range(1, 13):
        company.ctl("contact", n, "--by", "ana", *(["--at", f"{day(-9)} 12:00"] if n == 11 else []))
        if n <= 10:
            company.ctl("close", n, "--by", "ana", "--outcome", "recovered")

    def views() -> list[str]:
        digest = company.output("digest", "joe", "--of", "week", "--until", day(-8))
        return [*(company.page("joe", route, query).text for route, query in (("rep", "person=ana"), ("report", ""))),
                company.output("report"), " ".join(digest.split())]

    assert not any("reply rate" in text.lower() for text in views()), "nobody was asked"
    company.daemon.stop()
    with closing(sqlite3.connect(env.folder / "asked.db")) as store, store:     # five say yes, one says no, four say nothing
        store.execute("UPDATE cases SET informs_customer = 1, resolutions = json_replace(resolutions, '$[0][10]', closed_at, '$[0][2]', "
                      "CASE WHEN number <= 5 THEN 2 WHEN number = 6 THEN 1 ELSE 0 END) WHERE state = 3")
        store.execute("UPDATE delivery SET message = 40, state = 1, ended_at = due_at, sequence = 99 WHERE number IN "
                      "(SELECT min(number) FROM delivery WHERE case_number BETWEEN 1 AND 10 GROUP BY case_number)")
        store.execute("UPDATE cases SET resolve_by = contacted_at WHERE number = 11")
    company.daemon.start()
    *pages, report, text, digest = views()
    assert re.search(r"Customers confirmed 5 of 12 cases.*Did not reply: 4", report), report
    for page in (*pages, report):
        assert "Recovered100%" in page and re.search(r"Resolution overdue \(now\) ?1 .*last 7 days \(now\) 1.*29 days ago \(now\) 1.*Time to resolve 240 h .*"
                         r"Confirmed by customer 50% 5 of 10 Reply rate 60% 6 of 10", page), page
    assert re.search(r"not closed: 2 \(resolution overdue: 1\).*confirmed by customer +50%.*reply rate +60%", text, re.DOTALL), text
    assert re.search(r"Asked to confirm: 10 .*Confirmed by customer: 5 .*“not resolved” at least once: 1.* "
                     r"1 resolution is overdue\. .* missed 1 resolution deadline\.", digest), digest
    assert "Nothing is overdue" not in digest
    row, _ = spreadsheet(company.page("joe", "report", "export").body)
    assert [row[f"{label} (%)"] for label in ("Confirmed by customer", "Reply rate", "Resolved first time")] == ["50", "60", "83.3"]
    assert row["Resolution overdue (now)"] == "1"
    assert sorted(case["Status"] for case in spreadsheet(company.page("joe", "cases", "state=contacted&export").body)) == ["Contacted", "Unresolved"]
    assert company.output("cases", "--open").count("UNRESOLVED") == 1
    columns = company.output("report", "--by", "rep", "--csv").splitlines()[0].split(",")
    assert columns[columns.index("person") - 1] == "confirmed.part", "new columns come last"
    assert columns[columns.index("contacted") - 1] == "kept_confirmed.high"


def test_a_list_says_when_its_cases_have_more_deadlines_than_rows(env: Env) -> None:
    company = Company(env).start(*(complaint(f"c{n}", "ana", hours_ago=1) for n in range(1, 6)))
    for n in range(1, 6):
        company.ctl("contact", n, "--by", "ana")
    assert "The report counts" not in company.page("joe", "report").follow("100%").text
    company.kafka.produce(company.topic, [complaint("c1", "ana", "Still not solved.")])
    eventually(lambda: company.ctl("case", 1)["case"]["state"] == "open", "a new response reopens the case")
    company.ctl("contact", 1, "--by", "ana")
    listed = company.page("joe", "report").follow("100%")
    assert total(listed) == 5 and "counts 6 deadlines" in listed.text and company.ctl("report")["all"]["in_time"]["n"] == 6


def test_the_cause_of_an_earlier_cases_loss_is_not_ranked_among_this_periods_causes(env: Env) -> None:
    company = Company(env)
    company.files["sources.d/survey.conf"]["source.fields"]["value"] = {"at": "customer.value", "type": "number", "unit": "EUR"}
    company.start(complaint("old", "ana", hours_ago=24 * 40, value=600), *(complaint(f"c{n}", "ana", hours_ago=30, value=5) for n in range(5)))
    company.ctl("contact", 1, "--by", "ana")
    company.ctl("close", 1, "--by", "ana", "--outcome", "lost", "--cause", "billing")
    assert not re.search("common cause|Causes are known", company.page("joe", "report").text)
    by_cause = company.ctl("report", "--by", "cause")
    assert by_cause["causes"] == [] and [row["lost_in_period"]["value"] for row in by_cause["groups"]] == [600, 0]
