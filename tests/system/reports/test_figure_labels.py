"""A figure has one label and one value on pages, in exports, in the text report, in digests and in case summaries."""

from __future__ import annotations

import calendar
import json
import re
import subprocess
import time
from collections.abc import Iterator
from datetime import UTC, date, datetime, timedelta

from harness.company import Company, complaint
from harness.core import CTL, SOURCE, Env, person
from harness.forms import Page, spreadsheet
from harness.history import DAY, HOUR, Line, time_text


class Months:
    """The last three whole months, called January, February and March whatever today's date is."""

    def __init__(self) -> None:
        self.now = int(time.time())
        first = datetime.fromtimestamp(self.now, UTC).date().replace(day=1)
        self.march = (first - timedelta(days=1)).replace(day=1)
        self.february = (self.march - timedelta(days=1)).replace(day=1)
        self.january = (self.february - timedelta(days=1)).replace(day=1)


def noon(month: date, day: int) -> int:
    return calendar.timegm((month.year, month.month, day, 12, 0, 0))


def last_day(month: date) -> str:
    return month.replace(day=calendar.monthrange(month.year, month.month)[1]).isoformat()


def period(month: date) -> str:
    return f"from={month}&until={last_day(month)}"


def case(customer: str, rep: str, at: int, value: int, wait: int | None = 2, outcome: str = "", closed: int = 0,
         account: str | None = None) -> Iterator[Line]:
    """The rep makes contact after `wait` hours; the deadline is 24 hours."""
    response = complaint(customer, rep, value=value, company=account) | {"response_id": f"{customer}/{at}", "submitted_at": time_text(at)}
    yield at, "record", SOURCE, json.dumps(response)
    if wait:
        yield at + wait * HOUR, "act", customer, json.dumps({"act": "contact", "by": rep})[1:-1]
    if outcome:
        yield closed or at + 3 * DAY, "act", customer, json.dumps({"act": "close", "by": rep, "outcome": outcome})[1:-1]


def history(m: Months) -> Iterator[Line]:
    """February has 9 cases in North, 9 in South and none in West."""
    yield from case("north-loss", "ana", noon(m.january, 10), 50_000, outcome="lost", closed=noon(m.february, 10))
    yield from case("west-loss", "wes", noon(m.january, 11), 12_000, outcome="lost", closed=noon(m.february, 5))
    yield from case("south-loss", "dan", noon(m.february, 6), 40_000, outcome="lost", closed=noon(m.march, 5))
    for n in range(8):
        yield from case(f"dan{n}", "dan", noon(m.february, 7 + n), 100, outcome="recovered")
    for n, wait in enumerate((2, 2, 30)):
        yield from case(f"ana{n}", "ana", noon(m.february, 7 + n), 1000, wait, "recovered")
    for n in range(3):
        yield from case(f"ben{n}", "ben", noon(m.february, 7 + n), 1000, outcome="recovered")
    yield from case("big-recovered", "ben", noon(m.february, 11), 410_000, outcome="recovered", account="Big")
    yield from case("big-open", "ben", noon(m.february, 16), 410_000, account="Big")
    yield from case("reopened", "ben", noon(m.february, 17), 1000)
    yield from case("reopened", "ben", noon(m.february, 19), 1000, outcome="recovered")
    yield from case("today", "cleo", m.now - 60, 1000, wait=None)


def three_months(env: Env) -> tuple[Company, Months]:
    """Not yet started. Rita reads reports but no cases, and gets the finance digest."""
    company, months = Company(env), Months()
    for row in (person("raj", "Raj Marsh", manager="ines", unit="West"), person("wes", "Wes Hill", manager="raj", director="ines", unit="West")):
        company.people[row["id"]] = row | {"time_zone": "UTC"}
    for row in company.people.values():
        row["channels"] = "mail"
    company.main |= {"store.sqlite": str(env.folder / "months.db"), "store.postgresql": None, "store.folder": None,
                     "digest": {"readers": ({"to": "joe", "role": "manager"}, {"to": "rita", "role": "finance"})}}
    company.files["territories.csv"].append({"territory": "WES", "owner": "wes"})
    company.files["sources.d/survey.conf"]["source.fields"]["value"] = {"at": "customer.value", "type": "number", "unit": "EUR"}
    company.files["channels.d/mail.conf"] = {"channels": (
        {"name": "mail", "type": "email", "smtp": f"smtp://127.0.0.1:{company.receivers.ports['smtp']}", "from": "loop@example.com", "tls": "none"},)}
    company.configure()
    lines = [(noon(months.january, 1), "start", str(env.folder / "etc" / "closedloopd.conf"), ""), *history(months)]
    script = "".join("\t".join(map(str, line)) + "\n" for line in sorted(lines))
    subprocess.run([CTL.with_name("player"), env.folder / "months.db"], input=script, stdout=subprocess.PIPE, encoding="utf-8", check=True)
    return company, months


def number_of(company: Company, customer: str) -> int:
    [row] = spreadsheet(company.page("ines", "cases", f"period=all&search={customer}&export").body)
    return int(row["Case"])


def export_of(page: Page) -> dict[str, dict[str, str]]:
    return {row["Name"]: row for row in spreadsheet(page.follow("Export CSV").body)}


def words(markup: str) -> str:
    return " ".join(re.sub(r"<[^>]*>", " ", markup).split())


def tiles_of(page: Page) -> dict[str, str]:
    return {label: words(value) for label, value in re.findall(r"(?s)<dt>(.*?)</dt><dd>(.*?)</dd>", page.body)}


def column_of(page: Page, label: str) -> dict[str, str]:
    """A column of the comparison table, by the name of each row."""
    table = re.search(r'(?s)<table class="groups">.*?</table>', page.body)[0]
    headings, *rows = ([words(cell) for cell in re.findall(r"(?s)<t[hd]\b[^>]*>(.*?)</t[hd]>", row)] for row in table.split("<tr>")[1:])
    return {row[0]: row[headings.index(label)] for row in rows}


def text_report(company: Company, month: date, *options: str) -> str:
    return company.output("report", "--from", str(month), "--until", last_day(month), *options)


def test_amounts_are_exact_and_the_same_in_the_page_and_its_export(env: Env) -> None:
    company, m = three_months(env)
    company.start().ctl("amend", number_of(company, "north-loss"), "--by", "joe", "--amount", 48_640)
    page = company.page("ines", "report", f"{period(m.february)}&by=unit")
    rows = export_of(page)

    # A loss counts in the month in which it happened, also for a unit that has no case in that month.
    assert column_of(page, "Revenue lost") == {"North": "€48,640", "South": "€0", "West": "€12,000", "Total": "€60,640"}
    assert {name: row["Revenue lost"] for name, row in rows.items()} == {"North": "48640", "South": "0", "West": "12000", "Total": "60640"}
    assert tiles_of(page)["Revenue lost"] == "€60,640" and rows["South"]["Revenue lost from new cases"] == "40000"
    west = company.page("raj", "report", f"{period(m.february)}&by=unit")
    assert {name: (row["Cases"], row["Revenue lost"]) for name, row in export_of(west).items()} == {"West": ("0", "12000"), "Total": ("0", "12000")}

    by_month = company.page("ines", "report", f"from={m.january}&until={last_day(m.march)}&by=month")
    assert list(column_of(by_month, "Revenue lost").values()) == ["€0", "€60,640", "€40,000", "€100,640"]
    assert sorted(by_month.follow("€60,640").customers()) == ["north-loss", "west-loss"]

    # A manager sees the amount of a single loss, because the manager may open that case.
    assert tiles_of(west)["Revenue lost"] == "€12,000"
    assert tiles_of(company.page("mia", "report", period(m.march)))["Revenue lost"] == "€40,000"

    digest = company.ctl("digest", "rita", "--of", "month", "--until", last_day(m.february))
    assert [(number["key"], number["name"]) for number in digest["numbers"]] == [
        ("kept", "revenue kept"), ("at_risk", "revenue at risk"), ("lost_in_period", "revenue lost")]


def test_shares_name_their_counts_and_open_work_is_marked_as_current(env: Env) -> None:
    company, m = three_months(env)
    page = company.start().page("ines", "report", f"{period(m.february)}&by=unit")
    assert re.findall(r"(Waiting for a call.*?)(\d+)", page.text) == [("Waiting for a call (now)", "1")], "today's case is not February's"
    on_time = ("Contacted on time (%)", "Contacted on time: count", "Contacted on time: all deadlines")
    total = list(export_of(page).values())[-1]
    assert [total[column] for column in ("Name", "Cases", *on_time, "Waiting for a call (now)")] == ["Total", "18", "94.7", "18", "19", "1"]
    assert list(spreadsheet(company.page("ines", "board").follow("Contacted on time by unit").body)[0]) == [
        "Name", *on_time, "Waiting for a call (now)", "Call overdue (now)"]

    # North's nine cases have ten deadlines, because one case was reopened.
    text = text_report(company, m.february, "--for", "joe")
    assert ": 9 cases" in text and re.search(r"contacted on time +90% +9 of 10 deadlines", text), text
    assert "9 of 10 deadlines" in words(company.output("digest", "joe", "--of", "month", "--until", last_day(m.february)))

    listed = company.page("joe", "report", period(m.february)).follow("90%")
    marks = {re.search(r"<bdi>(.*?)</bdi>", row)[1]: re.search(r"<b>Contacted on time: (.*?)</b>", row)[1]
             for row in listed.body.split('<div class="case-row">')[1:]}
    assert marks == dict.fromkeys(("ana0", "ana1", "ben0", "ben1", "ben2", "big-recovered", "big-open"), "yes") | {"ana2": "no", "reopened": "2 of 2"}

    by_rep = {who: column_of(company.page(who, "report", f"{period(m.february)}&by=rep"), "On time, excluding system delays") for who in ("joe", "rita")}
    assert (by_rep["joe"]["Ana Lima"], by_rep["rita"]["Ana Lima"]) == ("2 of 3", "–")

    scores = company.page("ines", "report", period(m.february)).follow("South").follow("Scores (NPS)")
    assert "only=unit%3DSouth" in scores.url and "South" in scores.text and scores.status == 200

    year = m.march.year + 2
    assert f"1 Jan {year} – 2 Mar {year}" in company.page("ines", "report", f"from={year}-01-01&until={year}-03-02").text


def test_a_case_summary_shows_what_the_report_counts_and_unused_figures_are_left_out(env: Env) -> None:
    company, m = three_months(env)
    company.start()

    def amounts(customer: str) -> dict[str, str]:
        numbers = company.ctl("story", number_of(company, customer))["story"]["numbers"]
        return {number["title"]: re.sub(r"\D", "", number["text"]) for number in numbers if number["title"].startswith("revenue")}

    def counted(figure: str) -> dict[str, str]:
        rows = spreadsheet(company.page("joe", "cases", f"{period(m.february)}&figure={figure}&export").body)
        return {row["Customer"]: row["Included in the total"] for row in rows}

    def views() -> list[str]:
        page = company.page("ines", "report", period(m.february))
        return [page.text, page.follow("Export CSV").body, text_report(company, m.february), company.output("story", str(number_of(company, "ana0"))),
                company.output("digest", "rita", "--of", "month", "--until", last_day(m.february))]

    assert amounts("ana0") == {"revenue kept": "1000"} and counted("kept")["ana0"] == "1000"
    assert amounts("big-recovered") == {} and "big-recovered" not in counted("kept"), "the account's later case is still open"
    assert amounts("big-open") == {"revenue at risk": counted("at_risk")["big-open"]}
    assert amounts("north-loss") == {"revenue lost": "50000"} and counted("lost_in_period")["north-loss"] == "50000"

    unused = ("second score", "change in score", "verified by customer", "resolved on time", "confirmed by customer", "reply rate",
              "resolved first time", "not asked to confirm")
    assert [(label, view[:40]) for view in views() for label in unused if label in view.lower()] == []
    text = text_report(company, m.february)
    sums = re.findall(r"(?m)^revenue (?:kept|at risk|lost) +(€.*)", text)
    assert len(sums) == 3 and all(re.fullmatch(r"€[\d,]+", amount.strip()) for amount in sums), "a sum has no confidence interval"
    assert "not enough data" not in text

    assert all("revenue kept" in view.lower() for view in views())
    company.main["reports"]["revenue_kept"] = False
    company.configure()
    company.ctl("reload")
    assert [view for view in views() if "revenue kept" in view.lower()] == []


def test_reports_group_by_manager_territory_row_and_the_customers_region(env: Env) -> None:
    company = Company(env)
    for row in company.people.values():
        row.pop("unit", None)
    company.files["territories.csv"] = [{"territory": "LS", "owner": "ana", "Region": "North"}, {"territory": "WF", "owner": "ben", "Region": "North"},
                                        {"territory": "B", "owner": "dan", "Region": "Midlands"}]
    company.main |= {"lookups": ({"fields": {"region": {"at": "Region", "erased_with": "nothing"}}},),
                     "routes": ({"when": "product = 'Fridge'", "owner": "dan"}, *company.main["routes"][1:])}
    responses = [complaint(f"{area}{n}", f"{area}{n + 1} {n}AB") for area, count in (("LS", 7), ("WF", 6), ("B", 5)) for n in range(count)]
    for response in responses[:2]:      # the specialist, who is based in the Midlands, calls two customers in the North
        response["account"]["product"] = "Fridge"
    company.start(*responses)

    def cases(*options: str) -> dict[str, int]:
        return {group["name"]: group["cases"] for group in company.ctl("report", *options)["groups"]}

    assert cases("--by", "region") == {"North": 13, "Midlands": 5}
    assert cases("--by", "territory") == {"LS": 7, "WF": 6, "B": 5}
    assert cases("--by", "rep", "--only", "territory=LS") == {"ana": 5, "dan": 2}
    assert column_of(company.page("ines", "report").follow("Manager"), "Cases") == {"Joe Marsh": "11", "Mia Wolf": "7", "Total": "18"}
