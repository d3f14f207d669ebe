"""Over a simulated year, each number on the report pages equals the same number in the export and in the list behind it."""

from __future__ import annotations

import random
import re
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass, field
from decimal import Decimal
from html.parser import HTMLParser
from urllib.parse import parse_qsl, urljoin, urlsplit
from xml.etree.ElementTree import Element, TreeBuilder

from harness.company import Company, day
from harness.core import Env
from harness.forms import Page, spreadsheet
from harness.history import company_with_history

READERS = ("joe", "hal", "fay")     # a manager, the managers' manager, and a report reader without case access
MANAGER, MANAGERS_UNIT = "joe", "North"     # the only one of them who sees the amounts of single cases
DIRECTOR = "ines"
ROW_LINKS_PER_TABLE = 6
CENT = Decimal("0.01")
NO_NUMBER = ("–", "not enough data", "not known yet", "most are still open")
HOURS = {"min": Decimal(1) / 60, "h": Decimal(1), "days": Decimal(24)}
SCORE_HEADINGS = {"Previous period": "NPS: Previous period", "Change": "NPS: Change"} | {
    name: f"{name} (%)" for name in ("Promoters", "Passives", "Detractors")}
COUNTS = re.compile(r"([\d,]+) of ([\d,]+)")

Row = dict[str, str]


class Tree(HTMLParser):
    """The elements of a page's <main>."""
    VOID = ("br", "input")

    def __init__(self, page: Page):
        super().__init__()
        assert page.status == 200, page.text
        self.builder = TreeBuilder()
        self.feed(re.search(r"(?s)<main.*</main>", page.body)[0])
        self.main = self.builder.close()

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        self.builder.start(tag, {name: value or "" for name, value in attrs})
        if tag in self.VOID:
            self.builder.data(" | ")
            self.builder.end(tag)

    def handle_endtag(self, tag: str) -> None:
        self.builder.end(tag)

    def handle_data(self, data: str) -> None:
        self.builder.data(data)


def text_of(element: Element) -> str:
    return " ".join("".join(element.itertext()).split())


def decimal(text: str) -> Decimal:
    return Decimal(text.strip("€%").replace(",", ""))


def counts_in(text: str) -> tuple[Decimal, ...] | None:
    found = COUNTS.search(text)
    return found and tuple(map(decimal, found.groups()))


@dataclass
class Number:
    """A figure as the page shows it. The text is empty if a share has only its counts."""
    label: str
    text: str
    counts: tuple[Decimal, ...] | None = None
    href: str | None = None

    @property
    def is_count(self) -> bool:
        return re.fullmatch(r"[\d,]+", self.text) is not None


def number_in(label: str, cell: Element, more: str = "") -> Number:
    text, link = text_of(cell), cell.find(".//a[@href]")
    return Number(label, COUNTS.sub("", text.partition(" | ")[0]).strip(), counts_in(f"{text.partition('previous period')[0]} {more}"),
                  None if link is None else link.get("href"))


def tiles(main: Element) -> Iterator[Number]:
    for title, value, *notes in main.findall("dl[@class='figures']/div"):
        label = text_of(title)
        if label == "NPS":      # see check_scores_of_report()
            continue
        yield number_in(label, value, next((text_of(note) for note in notes[:1] if COUNTS.match(text_of(note))), ""))
        for note in notes:
            if text_of(note).startswith("Of that, from earlier cases: "):
                number = number_in("Revenue lost from earlier cases", note)
                number.text = number.text.partition(": ")[2]
                yield number
            elif text_of(note).startswith("Lost after this period: "):
                yield Number(*text_of(note).split(": "))


def card_rows(main: Element) -> Iterator[Number]:
    for card in main.findall("div[@class='cards']/section"):
        if card.findtext("h2") in ("Contact", "Resolution", "Confirmation"):
            yield from (number_in(text_of(title), cell) for title, cell in card.iter("tr"))
    for title, cell in main.findall("footer/details//tr"):
        yield number_in(title.findtext("b"), cell)


def progress(main: Element) -> Iterator[Number]:
    for link in main.findall(".//table[@class='funnel']//a"):
        yield Number("Case progress", text_of(link).rpartition(" ")[2], href=link.get("href"))


def table_rows(table: Element) -> list[tuple[str, list[Number]]]:
    headings = [text_of(cell) for cell in table.find("thead/tr")]
    return [(text_of(row[0]), [number_in(label, cell) for label, cell in zip(headings[1:], row[1:], strict=True)
                               if label not in ("", "Improvement")])
            for row in (*table.findall("tbody/tr"), *table.findall("tfoot/tr"))]


def share_columns(label: str, row: Row) -> tuple[str, str]:
    sample = f"{label}: all deadlines"
    return f"{label}: count", sample if sample in row else f"{label}: out of"


def exported_value(number: Number, row: Row) -> tuple[str, Decimal, Decimal]:
    """The export's heading, the page's value in that column's unit, and how far the rounding of both can part them."""
    text = number.text
    if text.endswith("%"):
        return f"{number.label} (%)", decimal(text), Decimal("0.55")
    if parts := re.findall(r"([\d,]+) (min|h|days)", text):
        hours = sum(decimal(count) * HOURS[unit] for count, unit in parts)
        step = HOURS["min" if hours < 10 else parts[0][1]]
        return f"{number.label} (h)", hours, step / 2 + Decimal("0.06")
    if text.endswith("m"):
        millions = decimal(text[:-1])
        assert millions >= 1, number
        return number.label, millions * 10**6, Decimal(5) * 10 ** (millions.adjusted() + 3)
    return number.label, decimal(text), Decimal(0)


@dataclass
class Audit:
    """Collects every disagreement, because the first one seldom shows the pattern."""
    company: Company
    rng: random.Random = field(default_factory=lambda: random.Random(6))
    faults: list[str] = field(default_factory=list)
    checked: Counter[str] = field(default_factory=Counter)
    followed: set[tuple[str, str, str]] = field(default_factory=set)
    who: str = ""
    query: str = ""

    def expect(self, kind: str, is_true: object, *details: object) -> None:
        self.checked[kind] += 1
        if not is_true:
            self.faults.append(f"{self.who} ?{self.query}: {kind}: {details}")

    def compare_with_export(self, number: Number, row: Row) -> None:
        if number.counts:
            exported = [row[column] for column in share_columns(number.label, row)]
            self.expect("export", exported == list(map(str, number.counts)), row["Name"], number, exported)
        if number.text in NO_NUMBER:
            exported = [row[heading] for heading in (number.label, f"{number.label} (%)", f"{number.label} (h)") if heading in row]
            self.expect("hidden", exported == [""], row["Name"], number, exported)
        elif number.text:
            heading, value, tolerance = exported_value(number, row)
            self.expect("export", row[heading] and abs(Decimal(row[heading]) - value) <= tolerance, row["Name"], number, row[heading])

    def exported_cases(self, listed: Page) -> list[Row]:
        """A case that has moved to another team still counts in the manager's report, but its row has no amount.
        The director's list supplies these cases, so that the sum can be checked exactly."""
        cases = spreadsheet(listed.follow("Export CSV").body)
        self.expect("list rows", len(cases) == listed.total, listed.url, len(cases), listed.total)
        if "Included in the total" in cases[0] and any(not case["Owner"] for case in cases):
            cases = [case for case in cases if case["Owner"]]
            team = {row["name"] for row in self.company.people.values() if row.get("unit") == MANAGERS_UNIT}
            query = urlsplit(listed.url).query.replace("group=account%3D&", "")      # the manager's row "none" has all moved cases
            whole = self.company.page(DIRECTOR, "cases", f"{query}&unit={MANAGERS_UNIT}&export")
            cases += [case for case in spreadsheet(whole.body) if case["Owner"] not in team]
        self.expect("list rows", len({case["Case"] for case in cases}) == len(cases) == listed.total, listed.url, len(cases), listed.total)
        return cases

    def compare_with_list(self, page: Page, number: Number, row: Row | None = None) -> None:
        url = urljoin(page.url, number.href or "")
        if not number.href or (url, number.label, number.text) in self.followed:
            return
        self.followed.add((url, number.label, number.text))
        listed = Page(url)
        assert listed.status == 200, (self.who, number, listed.text)
        query = urlsplit(url).query
        if number.is_count:
            more = re.search(r"The report counts ([\d,]+) ", listed.text)    # a reopened case has several deadlines
            total = decimal(more[1]) if more else listed.total
            self.expect("list total", total == decimal(number.text), query, number.text, total)
            return
        figure = Tree(listed).main.find("p[@id='figure']")
        label, _, shown = ("" if figure is None else text_of(figure)).partition(": ")
        text = shown.partition(" (")[0] if number.text else ""
        if number.text.endswith("m"):       # the list has the exact amount
            is_same = decimal(text) == Decimal(row[number.label])
        else:
            is_same = text == ("" if number.text in NO_NUMBER else number.text)
        if number.text not in NO_NUMBER or shown:
            self.expect("list figure", label == number.label and is_same and (not number.counts or counts_in(shown) == number.counts),
                        query, number, label, shown)
        if number.counts:
            cases = self.exported_cases(listed)
            sums = tuple(sum(Decimal(case[column]) for case in cases) for column in share_columns(number.label, cases[0]))
            self.expect("list shares", sums == number.counts, query, number, sums)
        elif number.text.startswith("€") and self.who == MANAGER:
            amounts = [Decimal(case["Included in the total"]) for case in self.exported_cases(listed)]
            self.expect("list amounts", abs(sum(amounts) - decimal(text)) <= CENT * len(amounts), query, number, sum(amounts))

    def add_up(self, rows: list[Row], total: Row) -> None:
        for heading in total:
            if heading == "Name" or heading.endswith(("(%)", "(h)")):
                continue
            visible = [Decimal(row[heading]) for row in rows if row[heading]]
            if not total[heading]:
                self.expect("hidden", not any(visible), heading, "rows have values but the total has none")
                continue
            excess = sum(visible) - Decimal(total[heading])
            tolerance = CENT * len(rows) if heading.startswith(("Revenue", "Lost")) else 0
            self.expect("column sum", (abs(excess) if len(visible) == len(rows) else excess) <= tolerance, heading, total[heading], excess)

    def check_comparison(self, page: Page, main: Element, rows: list[Row], total: Row, by: str) -> None:
        *shown, (name, totals) = table_rows(main.find(".//table[@class='groups']"))
        more = re.search(r"(\d+) more accounts? (?:is|are) in the CSV export", page.text)
        assert name == "Total" and len(shown) + int(more[1] if more else 0) == len(rows), (self.who, self.query)
        linked = []
        for (name, numbers), row in zip(shown, rows, strict=False):
            assert by in ("week", "month") or name == row["Name"], (self.who, self.query)      # the export has ISO dates
            for number in numbers:
                self.compare_with_export(number, row)
            linked += [(number, row) for number in numbers if number.href]
        for number, row in self.rng.sample(linked, min(len(linked), ROW_LINKS_PER_TABLE)):
            self.compare_with_list(page, number, row)
        for number in totals:
            self.compare_with_export(number, total)
            self.compare_with_list(page, number, total)

    def check_trend(self, main: Element, rows: list[Row], by: str) -> None:
        """The chart's table has the same shares as the comparison by the same unit of time."""
        chart = main.find(".//figure[@class='plot']")
        if chart is None or chart.findtext("figcaption") != f"Contacted on time by {by}":
            return
        exported = iter([tuple(row[column] for column in share_columns("Contacted on time", row)) for row in rows])
        for point in chart.iter("tr"):
            if counts := counts_in(text_of(point[-1])):
                self.expect("trend", tuple(map(str, counts)) in exported, text_of(point))

    def check_rankings(self, page: Page, main: Element) -> None:
        causes = {row["Name"].lower(): row for row in spreadsheet(Page(page.url.partition("#")[0] + "&export").body)}
        for table in main.findall(".//table[@class='ranking']"):
            for name, numbers in table_rows(table):
                row = causes["none" if name == "No cause recorded" else name.lower()] if text_of(table[0][0][0]) == "Cause" else None
                for number in numbers:
                    if row:
                        self.compare_with_export(number, row)
                    self.compare_with_list(page, number, row)

    def check_page(self, page: Page) -> None:
        self.query = urlsplit(page.url).query
        main, by = Tree(page).main, dict(parse_qsl(self.query))["by"]
        *rows, total = spreadsheet(page.follow("Export CSV").body)
        assert total["Name"] == "Total"
        is_of_time = by in ("week", "month")
        for number in (*tiles(main), *card_rows(main)):
            if not (is_of_time and number.label.endswith("(now)")):     # today's open work belongs to no week or month
                self.compare_with_export(number, total)
            self.compare_with_list(page, number, total)
        for number in progress(main):
            self.compare_with_list(page, number)
        self.check_comparison(page, main, rows, total, by)
        self.check_trend(main, rows, by)
        self.add_up(rows, total)
        if by == "cause":
            self.check_rankings(page, main)

    def compare_score(self, number: Number, row: Row) -> None:
        heading = SCORE_HEADINGS.get(number.label, number.label)
        if number.counts:
            exported = (Decimal(row[number.label]), Decimal(row["NPS: Responses"]))
            self.expect("scores", exported == number.counts, row["Name"], number, exported)
        if number.text in ("", "no data", *NO_NUMBER):
            self.expect("hidden", not row[heading], row["Name"], number, row[heading])
        else:
            self.expect("scores", abs(Decimal(row[heading]) - decimal(number.text)) <= Decimal("0.55"), row["Name"], number, row[heading])

    def check_scores_page(self, page: Page) -> None:
        self.query, main = urlsplit(page.url).query, Tree(page).main
        *rows, total = spreadsheet(page.follow("Export CSV").body)
        for title, value, *notes in main.findall("dl[@class='figures']/div"):
            self.compare_score(number_in(text_of(title), value, "".join(map(text_of, notes)) if text_of(title) != "NPS" else ""), total)
        for (_, numbers), row in zip(table_rows(main.find(".//table[@class='groups']")), [*rows, total], strict=True):
            for number in numbers:
                self.compare_score(number, row)
        counts = ("Responses", "NPS: Responses", "Promoters", "Passives", "Detractors")
        self.add_up(rows, {heading: total[heading] for heading in counts})

    def check_scores_of_report(self, report: Page) -> None:
        """The report's NPS tile, and then each grouping of the Scores page that it links to."""
        [(_, value, *_)] = [tile for tile in Tree(report).main.findall("dl[@class='figures']/div") if text_of(tile[0]) == "NPS"]
        scores = Page(urljoin(report.url, value.find("a").get("href")))
        self.compare_score(number_in("NPS", value), spreadsheet(scores.follow("Export CSV").body)[-1])
        for link in scores.links:
            if link.attributes["href"].endswith("#comparison"):
                self.check_scores_page(scores.open(link))

    def check_team_page(self) -> None:
        page, self.query = self.company.page(self.who, "board"), "board"
        [number] = [number for number in tiles(Tree(page).main) if number.label == "Contacted on time"]
        for table in ("unit", "territory"):
            *rows, total = spreadsheet(page.follow(f"Contacted on time by {table}").body)
            self.compare_with_export(number, total)
            self.add_up(rows, total)


def test_page_export_and_lists_agree_on_every_number_of_a_year(env: Env) -> None:
    company = company_with_history(env, reps=12, days=365, count=400).start()
    audit = Audit(company)
    for who in READERS:
        audit.who = who
        audit.check_team_page()
        for period in ("period=all", f"from={day(-200)}&until={day(-110)}"):
            by_cause = company.page(who, "report", f"{period}&by=cause")
            groupings = {link.text: link for link in by_cause.links if link.attributes["href"].endswith("#comparison")}
            assert groupings.keys() >= {"Rep", "Territory", "Week", "Month", "Product"}, groupings.keys()
            audit.check_page(by_cause)
            audit.check_scores_of_report(by_cause)
            for link in groupings.values():
                audit.check_page(by_cause.open(link))
    assert not audit.faults, "\n".join(audit.faults)
    least = {"export": 4000, "hidden": 200, "column sum": 500, "trend": 20, "list total": 50, "list figure": 80, "list shares": 25,
             "list amounts": 10, "scores": 1000}
    assert all(audit.checked[kind] >= count for kind, count in least.items()), audit.checked
