"""A reader learns no more from masked comments than their role allows."""

from harness.company import Company, complaint, day
from harness.core import Env, person
from harness.forms import spreadsheet
from reports.test_improvements import add

NORTH, SOUTH = "The northern invoice is wrong.", "The southern invoice is wrong."


def company_with_a_manager_further_up(env: Env) -> Company:
    company = Company(env)
    company.people["vera"] = person("vera", "Vera Lund", channels="hook-ana", time_zone="UTC")
    company.people["ines"]["manager"] = "vera"
    return company


def test_a_reader_who_sees_the_names_cannot_match_a_masked_comment_to_one(env: Env) -> None:
    comments = [f"Invoice problem {letter}." for letter in "ABCDEFG"]
    reps = ["ana"] * 5 + ["dan", "eva"]
    company = company_with_a_manager_further_up(env).start(
        *(complaint(f"Client{i}", reps[i], comment, 1 + i) for i, comment in enumerate(comments))
    )
    assert len(company.page("vera", "cases").customers()) == 7

    feed = company.page("vera", "feedback")
    rows = spreadsheet(feed.follow("Export CSV").body)
    shown = [row["Comment"] for row in rows]
    assert sorted(shown) == comments and shown not in (comments, comments[::-1])
    assert {column for row in rows for column, value in row.items() if value} == {"Customer", "Comment", "Topics"}
    footers = {part.partition("</footer>")[0] for part in feed.body.split("<footer>")[1:8]}
    assert len(footers) == 1 and "·" not in footers.pop()

    for query, total in (
        ("owner=ana", 5),
        ("search=problem+F", 1),
        ("topic=billing", 7),
        ("owner=dan", 0),
        ("territory=EVA", 0),
        ("unit=South", 0),
        ("figure=cases&group=rep%3Ddan", 0),
    ):
        assert company.page("vera", "feedback", query).total == total, query

    # Pam sees no names, and Mia sees the comments with them.
    assert [company.page(who, "feedback", "owner=dan").total for who in ("pam", "mia")] == [1, 1]
    assert all(row["NPS"] for row in spreadsheet(company.page("pam", "feedback", "export").body))
    assert "problem" not in company.output("story", "1", "--for", "vera")


def test_dates_do_not_single_out_a_masked_comment(env: Env) -> None:
    company = company_with_a_manager_further_up(env).start(
        complaint("Maria", "ana", NORTH, 10 * 24), complaint("Tom", "dan", SOUTH)
    )
    assert company.page("vera", "feedback").total == 2
    assert company.page("vera", "feedback", f"until={day(-5)}").total == 0


def test_an_improvement_shows_its_owner_only_what_its_authors_may_read(env: Env) -> None:
    def shown(who: str, number: int) -> list[str]:
        page = company.page(who, "improvements", f"number={number}")
        assert page.status == 200
        return [comment for comment in (NORTH, SOUTH) if comment in page.text]

    def start(who: str, owner: str) -> int:
        form = company.page(who, "improvements", "topic=billing")
        form.submit(title=f"By {who} for {owner}", owner=owner, due=day(9))
        return max(row["number"] for row in company.ctl("improvements"))

    company = Company(env).start(complaint("Maria", "ana", NORTH), complaint("Tom", "dan", SOUTH))
    assert shown("joe", start("joe", "joe")) == [NORTH]
    assert shown("eva", start("joe", "eva")) == [NORTH]
    assert shown("rita", start("rita", "rita")) == []
    assert shown("ben", start("ines", "ben")) == [NORTH, SOUTH]

    number = add(company, owner="cleo", unit="North")
    assert shown("cleo", number) == [NORTH]
    company.page("cleo", "improvements", f"number={number}").submit(notes="Started")
    assert shown("cleo", number) == [NORTH]
    company.page("cleo", "improvements", f"number={number}").submit(unit="")
    assert shown("cleo", number) == []
    company.ctl("improvement", "update", number, "--unit", "South")
    assert shown("cleo", number) == [SOUTH]
    company.page("joe", "improvements", f"number={number}").submit(owner="joe")
    assert shown("joe", number) == []


def test_a_digest_gives_nothing_to_match_a_masked_comment_by(env: Env) -> None:
    company = company_with_a_manager_further_up(env)
    company.main["digest"] = {"readers": ({"to": ["vera", "rita"], "role": "finance"},)}
    company.start(complaint("Maria", "ana", NORTH), complaint("Tom", "dan", SOUTH))
    company.ctl("contact", 2, "--by", "dan")
    company.ctl("close", 2, "--by", "dan", "--outcome", "recovered")

    def quotes(who: str) -> dict[str, bool]:
        """By comment: whether it is shown with its score."""
        voices = company.ctl("digest", who, "--until", day(2))["voices"]
        return {voice["masked"].strip("“”"): "(" in voice["who"] for voice in voices if voice.get("masked")}

    assert quotes("rita") == {NORTH: True, SOUTH: True}
    assert quotes("vera") == {NORTH: False}
