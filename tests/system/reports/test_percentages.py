"""Every percentage has its counts beside it, a name means one amount, and no table hides its digits."""

from __future__ import annotations

import re

from harness.chats import browsed
from harness.company import Company, day
from harness.core import Env, eventually
from harness.forms import Page
from harness.history import company_with_history
from harness.percentages import check_percentages

READERS = ("ines", "joe", "otto", "pam", "fay", "rep0")     # one of each digest role


def with_pilot(env: Env) -> Company:
    return company_with_history(env, reps=6, days=100, count=260, with_pilot=True)


def digest_of(company: Company, who: str) -> tuple[str, str, Page]:
    """The mail as text and as HTML, and its page."""
    def mails() -> list:
        return [mail for record, mail in company.receivers.mails() if record["to"][0].startswith(f"{who}@") and title in mail["Subject"]]

    title = company.ctl("digest", who, "--of", "month", "--until", day(0))["title"]
    company.ctl("digest", "send", who, "--of", "month", "--until", day(0))
    mail = eventually(mails, "the digest arrives")[-1]
    text, markup = (mail.get_body((kind,)).get_content() for kind in ("plain", "html"))
    return text, markup, Page(re.search(r'href="([^"]+)"', markup)[1])


def test_every_percentage_can_be_worked_out(env: Env) -> None:
    company = with_pilot(env).start()
    pages = [company.page("ines", "report", f"by={by}") for by in ("unit", "rep", "week", "account")]
    pages += [company.page("joe", "report", "period=year"), company.page("pam", "report", "page=scores"),
              company.page("rep0", "rep"), company.page("joe", "board"), company.page("pam", "report", "page=pilot")]
    assert [page.url for page in pages if check_percentages(page.body) == 0] == []
    for page in (company.page("ines", "accounts"), company.page("pam", "report", "page=baseline")):
        check_percentages(page.body)

    checked = 0
    for who in READERS:
        text, markup, page = digest_of(company, who)
        checked += check_percentages(markup) + check_percentages(re.sub(r"\n(?=\S)", "<p>", re.sub(r"http\S+", "", text)))
        assert check_percentages(page.body) > 0
        if summary := re.search(r'href="([^"]+/story/[^"]+)"', page.body):
            check_percentages(Page(summary[1]).body)
    assert checked > 0


def test_revenue_lost_is_one_amount_in_the_digest_and_its_report(env: Env) -> None:
    company = with_pilot(env).start()
    digest = company.ctl("digest", "fay", "--of", "week", "--until", day(0))
    report = company.ctl("report", "--for", "fay", "--from", digest["from"], "--until", digest["until"])
    lost = report["all"]["lost_in_period"]
    assert lost["value"] == report["all"]["lost"]["value"] + report["all"]["lost_earlier"]["value"] > report["all"]["lost"]["value"]
    amounts = re.findall(r"(?im)^revenue lost:? +(\S+)$|^revenue lost: (\S+) \(", company.output("digest", "fay", "--of", "week", "--until", day(0)))
    assert ["".join(amount) for amount in amounts] == [f"€{lost['value']:,.0f}"]


def test_the_report_groups_its_figures_and_its_tables_fit_a_phone(env: Env) -> None:
    company = with_pilot(env)
    company.people["hal"]["language"], company.people["rep1"]["language"], company.people["pam"]["language"] = "ar", "ar", "de"
    company.start()
    report, results = company.page("ines", "report"), company.page("rep0", "rep")
    assert re.search(r"Contact Waiting for a call.*Missed deadlines.* Resolution .*Time to resolve.*Resolved on time", report.text)
    assert re.search(r"By month.*On time, excluding system delays.*more deadlines than cases", results.text)
    pages = [report, results, company.page("hal", "report", "by=rep"), company.page("rep1", "rep"), company.page("pam", "report", "page=scores"),
             company.page("pam", "report", "page=pilot"), digest_of(company, "hal")[2]]
    urls = [page.url for page in pages]
    assert browsed({"pages": urls, "tables": urls})["faults"] == {}
