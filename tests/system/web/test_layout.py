"""What the first screen of a page shows, the parts that pages share, and how numbers are written."""

import json
import re

from harness.chats import browsed
from harness.core import ROOT, eventually
from harness.forms import spreadsheet
from harness.history import company_with_history

from web.test_conversation_pages import in_conversation
from web.test_journey import Browser

COLOURS = "[...new Set([document.body, ...document.querySelectorAll('.figures dd:first-of-type a, .groups a')].map(e => getComputedStyle(e).color))]"


def started(env):
    company = company_with_history(env, reps=9, days=40, count=300)
    company.people["mia"]["language"] = "de"
    return company.start()


def in_view(browser, selector):
    return browser("evaluate", f"[...document.querySelectorAll({json.dumps(selector)})].filter(e => e.checkVisibility())"
                               ".filter(e => e.getBoundingClientRect().bottom <= innerHeight).map(e => e.innerText)")


def as_file(env, name, mail):
    path = env.folder / f"{name}.html"
    path.write_text(mail.get_body(("html",)).get_content(), encoding="utf-8")
    return path.as_uri()


def test_the_first_screen_has_what_its_reader_came_for(env):
    company, browser = started(env), Browser(env)
    browser("size", 1280, 720)
    browser("open", company.page("joe", "board").url)
    assert len(in_view(browser, "#workload tbody tr")) >= 3
    assert browser("evaluate", "new Set([...document.querySelectorAll('.card')].map(e => e.offsetWidth)).size") == 1

    browser("open", company.page("ines", "report").url)
    tiles = dict(tile.split("\n")[:2] for tile in in_view(browser, ".figures > div"))
    assert re.fullmatch(r"\d+%", tiles["Contacted on time"])
    assert all(re.fullmatch(r"€[\d,]+", tiles[f"Revenue {kind}"]) for kind in ("kept", "at risk", "lost"))
    assert len(browser("evaluate", COLOURS)) == 1
    assert browser("evaluate", "document.querySelector('.ranking rect').getAttribute('width')") == "100%"
    assert browser("evaluate", "parseFloat(getComputedStyle(document.querySelector('.ranking td.n')).paddingRight)") >= 6

    browser("size", 390, 780)
    browser("open", company.page("ines", "account", "name=Firm+5").url)
    assert browser("evaluate", "getComputedStyle(document.querySelector('thead th')).overflowWrap") != "anywhere"

    company.ctl("digest", "send", "ines", "--of", "first")
    [mail] = eventually(lambda: [mail for _, mail in company.receivers.mails() if mail["Subject"].startswith("Welcome")], "the digest arrives")
    url = as_file(env, "digest", mail)
    html = (env.folder / "digest.html").read_text(encoding="utf-8")
    assert html.index("Decision needed") < html.index("Contacted on time")
    assert re.findall(r">([^<]*)</a>", html) == ["View the full digest", "Useful", "Not useful"]
    assert browsed({"pages": [url]})["faults"] == {}
    browser("open", re.search(r'href="([^"]*)"', html)[1])
    assert in_view(browser, ".card")[0].startswith("Decision needed")


def test_a_manager_reassigns_a_case_in_four_taps(env):
    company, browser = started(env), Browser(env)
    browser("open", company.page("joe").url)
    browser("follow", "Cases")
    browser("check", "#")
    assert in_view(browser, "#reassign button") == ["Reassign selected cases"]
    browser("check", "Mia Marsh")
    assert "1 case reassigned to Mia Marsh" in browser("press", "Reassign selected") and browser.clicks == 4


def test_pages_share_their_header_and_the_names_of_figures(env):
    company = started(env)
    for route, query in (("report", "by=rep"), ("report", "page=scores"), ("feedback", "unit=North"), ("cases", "state=closed"), ("rep", "person=rep0")):
        chosen = company.page("joe", route, query).follow("Last quarter")
        assert "Period: Last quarter" in chosen.text and query in chosen.url
        dated = chosen.submit(("from", "2024-03-01"), until="2024-03-31")
        assert "Period: 1 Mar 2024 – 31 Mar 2024" in dated.text and query in dated.url
    work = company.page("rep0")
    for page, item in ((work.follow("My results"), "My results"), (work.follow("Add a case"), "My work"),
                       (work.follow(work.customers()[1]), "Cases"), (company.page("joe", "rep", "person=rep0"), "Team")):
        assert [link.text for link in page.links if link.attributes.get("aria-current") == "page"] == [item]
        assert page.links[0].attributes["href"] == "#content" and "content" in page.ids
    assert "Record an absence for" in company.page("joe", "absence").text
    for who in ("joe", "mia"):
        headings = re.findall(r">([^<]+)</th>", company.page(who, "board").body.partition("</thead>")[0])
        assert len(set(headings)) == len(headings) >= 6
    for route in ("board", "report", "cases"):
        text = company.page("ines", route).text
        assert "Resolution overdue" in text and "Call overdue" in text and "Unresolved" not in text


def test_numbers_follow_the_reader_but_programs_get_the_published_notation(env):
    company = started(env)
    german = company.page("mia", "report").body
    assert re.search(r"\d\.\d{3}\xa0€", german) and re.search(r"\d\xa0%", german)
    for text in (company.page("ines", "report").text, company.output("report"), company.output("report", "--html")):
        assert re.search(r"€\d+,\d{3}", text) and not re.search(r"\d\s(%|EUR)", text)
    figures = json.loads(company.output("report", "--json"))["all"]
    assert re.fullmatch(r"\d+ %", figures["in_time"]["text"]) and re.fullmatch(r"\d+\xa0\d{3} EUR", figures["kept"]["text"])
    for csv in (company.output("scores", "--csv"), company.page("ines", "report", "page=scores&csv").body):
        assert re.search(r"\d %", csv) and not re.search(r"\d%", csv)
    assert {"Call overdue (now)", "Time to first contact (h)"} <= spreadsheet(company.page("ines", "report", "export").body)[0].keys()
    assert {"Overdue", "Unresolved"} <= {row["Status"] for row in spreadsheet(company.page("ines", "cases", "export").body)}


def test_mail_is_accessible_and_greets_the_customer(env):
    shop, _ = in_conversation(env)
    question = shop.mail("tom@example.org", "Have we resolved")
    assert re.search(r"Hello,\s.*Kind regards,\s+Northlight", question.get_body(("plain",)).get_content(), re.DOTALL)
    mails = [question, shop.mails("olga@example.org")[0], shop.mail("ana@example.com", "Call Marta"), shop.mail("ana@example.com", "Message from Tom")]
    assert browsed({"pages": [as_file(env, i, mail) for i, mail in enumerate(mails)]})["faults"] == {}


def test_the_stylesheet_has_five_font_sizes_and_two_breakpoints():
    css = (ROOT / "daemon/interfaces/pages/html/page.css").read_text(encoding="utf-8").partition("@media print")[0]
    assert len(set(re.findall(r"font-size: ([^;]+)", css))) == 5
    assert set(re.findall(r"\(m..-width: (\w+)\)", css)) == {"40rem", "60rem"}
