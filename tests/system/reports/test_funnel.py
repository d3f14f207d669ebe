"""The funnel and the attempts to resolve, as customers, staff and analysts meet them."""

from __future__ import annotations

import re
import sqlite3
from contextlib import closing

from delivery.test_customer_messages import DATABASES, Shop, link
from harness.company import complaint, day
from harness.core import Env, eventually
from harness.forms import Page
from harness.percentages import check_percentages

from reports.test_report_links import numbers


def view_rows(shop: Shop, query: str) -> list[str]:
    if shop.env.database:
        return shop.env.database.sql(query).splitlines()
    copy = shop.env.folder / "copy.db"
    shop.ctl("backup", copy)
    with closing(sqlite3.connect(copy)) as store:
        return ["|".join("" if value is None else str(value) for value in row) for row in store.execute(query)]


@DATABASES
def test_every_number_of_the_funnel_opens_its_cases(env: Env, database: str) -> None:
    shop = Shop(env, database, send=["resolved"])
    shop.main["digest"] = {"readers": ({"to": "ines"},)}
    shop.start(*(complaint(f"c{n}", "ana", mail=f"c{n}@example.org" if n != 6 else None) for n in range(1, 10)))
    for n in range(1, 8):
        shop.ctl("contact", n, "--by", "ana")
    shop.ctl("correct", 2, "--by", "ana", "--email", "other@example.org")
    for n, outcome in {**dict.fromkeys(range(1, 7), "recovered"), 7: "lost", 8: "duplicate"}.items():
        shop.ctl("close", n, "--by", "ana", "--outcome", outcome)
    pages = {n: Page(link(shop.mail(f"{'other' if n == 2 else f'c{n}'}@example.org", "Have we resolved your problem"))) for n in range(1, 6)}
    for n, answer in {1: "yes", 2: "yes", 3: "no", 4: "no"}.items():
        pages[n].submit(resolved=answer)
    shop.ctl("close", 4, "--by", "ana", "--outcome", "duplicate")
    assert "Ana Lima closed the case without contacting them again" in shop.page("joe").follow("Team").text
    again = Page(pages[4].url)
    assert [c.value for c in again.controls("resolved")] == ["no"] and "Yes, it's resolved" not in again.text
    eventually(lambda: shop.ctl("report")["funnel"]["asked"] == 3, "the questions are recorded as sent")

    expected = {"Not contacted yet: 1": [9], "Closed without contact: 1": [8], "In progress after “not resolved”: 1": [3],
                "Lost or declined: 1": [7], "Closed after “not resolved”: 1": [4], "No usable address: 1": [6], "Did not reply: 1": [5],
                "Replied “not resolved” at least once: 2": [3, 4], "Confirmed after staff changed the address: 1": [2]}
    page = shop.page("ines", "report")
    assert "Customers confirmed 2 of 9 cases as resolved" in page.text and check_percentages(page.body) > 0
    assert re.search(r"Asked to confirm5 .*Confirmed by customer2 .* Confirmation Confirmed by customer 40% 2 of 5", page.text), page.text
    assert numbers(page.open(next(each for each in page.links if each.attributes["href"].endswith("progress-asked")))) == [1, 2, 3, 4, 5]
    assert {text: numbers(page.follow(text)) for text in expected} == expected
    digest = shop.output("digest", "ines", "--of", "first", "--until", day(0))
    assert all(text in digest for text in expected) and "Asked to confirm: 5\n" in digest and "Confirmed by customer: 2" in digest

    assert view_rows(shop, "SELECT case_number, outcome, rep, question, address_corrected, customer_confirmed, "
                           "CASE WHEN asked_at > closed_at OR asked_at = closed_at THEN 1 END FROM v_resolution ORDER BY 1") == [
        "1|recovered|ana|asked|0|1|1", "2|recovered|ana|asked|1|1|1", "3|recovered|ana|asked|0|0|1", "4|recovered|ana|asked|0|0|1",
        "5|recovered|ana|asked|0||1", "6|recovered|ana|no-address|0||", "7|lost|ana||0||"]


def test_a_commitment_does_not_take_the_customers_no_away(env: Env) -> None:
    shop = Shop(env).start(complaint("c1", "ana", mail="c1@example.org"))
    url = link(shop.mail("c1@example.org", "will be in touch"))
    shop.ctl("contact", 1, "--by", "ana")
    shop.ctl("commit", 1, "--by", "ana", "--what", "Check in", "--due", f"{day(300)} 12:00")
    shop.ctl("close", 1, "--by", "ana", "--outcome", "recovered")
    page = Page(url)
    assert "We're working on it" in page.text and "Yes, it's resolved" not in page.text
    page.submit(resolved="no")
    assert shop.ctl("report")["all"]["noes"] == 1
    shop.ctl("contact", 1, "--by", "ana")
    shop.ctl("close", 1, "--by", "ana", "--outcome", "recovered")
    Page(url).submit(resolved="no")
    listed = shop.page("joe", "cases", "figure=noes&period=30-days").text
    assert "counts 2 replies" in listed and "deadlines," not in listed


def test_the_delegate_can_close_what_falls_due_during_an_absence(env: Env) -> None:
    shop = Shop(env)
    shop.files["policies.d/one-day.conf"] = {"policy.resolution": {"within": "2 days"}}
    shop.start(complaint("c1", "ana"))
    shop.ctl("contact", 1, "--by", "ana")
    shop.ctl("away", "ana", "--until", day(5), "--delegate", "ben")
    queue = shop.page("ben")
    case = queue.open(next(each for each in queue.links if "/c/" in each.attributes["href"]))
    assert "Assigned to Ana Lima" in case.text and "Close the case" in case.text
