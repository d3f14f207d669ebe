"""The case list, bulk reassignment, feedback and exports, and who may see what of them."""

from __future__ import annotations

import re
import socket
import subprocess
from urllib.parse import urlencode, urlsplit

from harness.chats import secret_file
from harness.company import Company, complaint, day
from harness.core import CTL, CtlError, Env
from harness.forms import Page, spreadsheet

from web.test_api import System
from web.test_page import case_token, token

JOSE, ANNE, LUKASZ, TOM = "José Müller", "Anne O’Neil", "Łukasz Straße", "Tom Berg"
SEARCHES = {
    "jose muller": [JOSE], "MÜLLER, Jose\u0301": [JOSE], "cafe": [JOSE], "o'neil": [ANNE], "lukasz strasse": [LUKASZ], "#4": [TOM], "3": [LUKASZ],
    "020 5550 0199": [JOSE], "+442055500199": [JOSE], "0199": [JOSE], "+49 171 2224567": [ANNE], "invoice": [ANNE, JOSE],
    "100%": [LUKASZ], "%": [LUKASZ], "_": [], "配送": [TOM], "second thoughts": [JOSE], "comment": [], "jose berg": [],
    "so-4711": [TOM], "2": [ANNE], '"jose muller"': [JOSE], "„wrong invoice“": [JOSE], "tom\tberg": [TOM], '"': []}
FILTERS = {
    "": [ANNE, JOSE, LUKASZ, TOM], "state=overdue": [ANNE], "state=waiting": [ANNE, JOSE], "state=open": [ANNE, JOSE, LUKASZ],
    "state=contacted": [LUKASZ], "state=closed": [TOM], "owner=ben": [ANNE], "unit=South": [LUKASZ, TOM], "territory=DAN": [LUKASZ],
    "severity=high": [], "severity=normal&unit=North&state=overdue": [ANNE], "period=30-days": [ANNE, JOSE, LUKASZ],
    f"from={day(-45)}&until={day(-35)}": [TOM], "topic=billing": [ANNE, JOSE]}


def api_client(company: Company, **limits: str) -> System:
    secret = "a-token-of-at-least-thirty-two-characters"
    company.main["api.tokens"] = ({"name": "crm", "scope": "act", "token": secret_file(company.env, "api", secret)} | limits,)
    return System(company.listen, secret)


def check_queries(company: Company) -> None:
    api = api_client(company)
    company.start(complaint(JOSE, "ana", "Wrong invoice.", 2, phone="+44 (0)20 5550-0199", company="Café Sol"),
                  complaint(JOSE, "ana", "Second thoughts", 1), complaint(ANNE, "ben", "An INVOICE again", 30, phone="0171/222 45 67"),
                  complaint(LUKASZ, "dan", "100% useless", 50), complaint(TOM, "eva", "配送が遅い", 40 * 24, order="SO-4711"))
    company.ctl("contact", 3, "--by", "dan")
    company.ctl("close", 4, "--outcome", "declined")
    queries = [({"search": text}, found) for text, found in SEARCHES.items()]
    queries += [(dict(pair.split("=") for pair in query.split("&") if pair), found) for query, found in FILTERS.items()]
    for query, found in queries:
        assert company.page("ines", "cases", urlencode(query)).customers() == found, query
        listed = company.daemon.ask("cases", "--sort=urgent", *(f"--{name}={value}" for name, value in query.items()))["data"]
        assert [case["customer_name"] for case in listed] == found, query
        assert [case["customer_name"] for case in api.ask(f"cases?{urlencode(query | {'sort': 'urgent'})}").said] == found, query
    for order, expected in (("newest", [4, 3, 2, 1]), ("urgent", [2, 1, 3, 4])):
        first = api.ask(f"cases?sort={order}&limit=2")
        second = api.ask("cases" + first.headers["link"][1:].partition(">")[0])
        assert [case["number"] for case in first.said + second.said] == expected and "link" not in second.headers
    assert [row["Comment"] for row in spreadsheet(company.page("joe", "feedback").follow("Export CSV").body)] == [
        "Second thoughts", "Wrong invoice.", "An INVOICE again"]
    assert company.page("ana").customers() == [f"Start with {JOSE}", JOSE]
    company.ctl("forget", "--customer", JOSE)
    for text in ("jose", "cafe", "0199", "wrong"):
        assert company.ctl("cases", "--search", text) == []
    assert company.page("joe", "feedback").customers() == [ANNE]


def test_the_page_the_command_and_the_api_find_the_same_cases(env: Env) -> None:
    check_queries(Company(env))


def test_postgresql_finds_the_same_cases(env: Env) -> None:
    company = Company(env)
    company.main |= {"store.sqlite": None, "store.postgresql": env.postgres().conninfo(), "store.folder": str(env.folder), "kafka.group": company.topic}
    check_queries(company)


def test_a_bad_filter_is_named(env: Env) -> None:
    company = Company(env)
    api = api_client(company)
    company.start(complaint(JOSE, "ana"))
    for name in ("state", "severity", "period", "from", "until", "owner", "unit", "topic", "sort"):
        message = f"“<nope>” is not a valid value for “{name}”"
        for route in ("cases", "feedback"):
            page = company.page("joe", route, f"{name}=%3Cnope%3E")
            assert page.status == 400 and message in page.text and page.follow("Clear filters").customers() == [JOSE]
            assert all(control.value == "<nope>" for control in page.controls(name))
        refused = api.ask(f"cases?search=x&{name}=%3Cnope%3E")
        assert (refused.status, refused.said) == (200, []) if name == "owner" else refused.status == 422 and message in refused.said["detail"]
    for query in ("stat=open", "page=0", "search=%ff", "from=2026-02-02&until=2026-02-01", "state=nope&export"):
        assert company.page("joe", "cases", query).status == 400, query
    page = company.page("joe", "cases").submit(search="invoice").submit(("from", day(0)), until=day(-1))
    assert "Until: The end date cannot" in page.text and page.controls("search")[0].value == "invoice"
    try:
        company.ctl("cases", "--state", "late")
        raise AssertionError("an unknown state was accepted")
    except CtlError as error:
        assert error.code == 64 and "open, waiting, overdue" in str(error)


def test_a_doubtful_option_is_a_usage_error(env: Env) -> None:
    company = Company(env).start()

    def run(*words: str) -> subprocess.CompletedProcess:
        return subprocess.run([CTL, "-s", company.daemon.socket, *words], capture_output=True, text=True, check=False)

    for words, reason in ((("cases", "--customer", ""), "--customer is empty"), (("why", "5", "--since", ""), "--since takes a time"),
                          (("replay", "--to", "x", "--all"), "--to takes a number"),
                          (("cases", "--owner", "ana", "--owner=ben"), '"--owner" was given more than once')):
        assert (done := run(*words)).returncode == 64 and reason in done.stderr, done
    done = run("--json", "cases", "--owner", "nobody")
    assert (done.returncode, done.stdout) == (0, "[]\n") and "nobody" in done.stderr


def test_the_board_lists_the_earliest_deadlines_and_its_counts_lead_to_their_cases(env: Env) -> None:
    company = Company(env).start(*(complaint(f"Client {age}", ("ana", "ben", "dan")[age % 3], hours_ago=age + .5) for age in range(90)))
    board = company.page("joe", "board")
    by_urgency = [f"Client {age}" for age in reversed(range(90)) if age % 3 < 2]
    assert board.customers() == by_urgency[:10]
    counts = [link for link in board.links if link.text.isdigit() and "state=" in link.attributes["href"]]
    assert len(counts) == 8
    for link in counts:
        assert board.open(link).total == int(link.text), link
    first = board.follow("60")
    assert first.customers() + first.follow("Next page").customers() == by_urgency


def test_bulk_reassignment_reports_what_changed_meanwhile(env: Env) -> None:
    company = Company(env).start(*(complaint(f"Client {i}", "ana") for i in range(1, 6)), complaint(TOM, "dan"))
    page = company.page("joe", "board").follow("Ana Lima").follow("5")
    boxes = [("case", box.value) for box in page.controls("case")]
    incomplete = page.submit(*boxes[:2], note="She is ill.")
    assert incomplete.status == 422 and incomplete.body.count(" checked") == 2 and "She is ill." in incomplete.text
    assert "Select at least one case" in page.submit(to="ben").text
    company.ctl("attempt", 1, "--by", "ana")
    company.ctl("assign", 2, "--to", "eva")
    done = Page(page.submit(*boxes[:4], to="ben", note="She is ill.").url).text
    assert "Owner: Ana Lima" in done and "#1 · 2 of 10 · no answer" in done
    assert "2 cases reassigned to Ben Okoye." in done and "#1 Client 1: This case has changed" in done and "#2: the case is now assigned to someone else" in done, done
    assert "2 cases were already assigned to Ben Okoye." in page.submit(*boxes[:4], to="ben").text
    assert TOM not in Page(page.url, [("case", "6.1"), ("case", "99.1"), ("to", "ben")]).text
    assert [case["owner"] for case in reversed(company.ctl("cases"))] == ["ana", "eva", "ben", "ben", "ana", "dan"]


def test_every_role_on_every_route(env: Env) -> None:
    """Each cell has the markers that the response contains, or None for "not found": the customers' names of the North and South
    teams as N and S, their comments as n and s, and those of a shadow case as Q and q."""
    company = Company(env)
    company.people["finn"]["until"] = day(-2)
    company.files["territories.csv"] = [row for row in company.files["territories.csv"] if row["owner"] != "finn"]
    markers = {"N": "Norma", "n": "noisy", "S": "Sully", "s": "smelly", "Q": "Quinn", "q": "quirky"}
    company.start(complaint("Norma", "ana", "noisy"), complaint("Sully", "dan", "smelly"), complaint("Quinn", "quiet", "quirky"))
    routes = (("me",), ("c",), ("cases", "cases?export"), ("board",), ("feedback", "feedback?export"),
              ("report", "report?export", "report?csv", "report?page=scores", "report?page=scores&export", "board?export", "board?csv"))
    table = {
        "ana":      ("Nn", "Nn", "Nn",   None, None,   None),
        "ben":      ("",   "",   "",     None, None,   None),
        "cara":     ("",   "Nn", "",     None, None,   None),
        "joe":      ("",   "Nn", "Nn",   "Nn", "Nn",   ""),
        "mia":      ("",   "",   "Ss",   "Ss", "Ss",   ""),
        "ines":     ("",   "Nn", "NnSs", "NnSs", "NnSs", ""),
        "otto":     ("",   "N",  "NS",   "NS", None,   ""),
        "rita":     ("",   "",   "",     "",   None,   ""),
        "pam":      ("",   "",   "",     None, "nsq",  None),
        "finn":     (None,) * 6,
        "stranger": (None,) * 6}
    for who, row in table.items():
        for targets, expected in zip(routes, row, strict=True):
            for target in targets:
                route, _, query = target.partition("?")
                page = Page(f"{company.url}/{route}/{case_token(company, who, 1) if route == 'c' else token(who)}?{query}")
                seen = "".join(letter for letter, marker in markers.items() if marker in page.body)
                assert (page.status, seen) == (404 if expected is None else 200, expected or ""), (who, target, page.status, seen)
        for route in ("list", "digest", "story"):       # these need the link of one particular message
            assert Page(f"{company.url}/{route}/{token(who)}").status == (404 if row[0] is None else 410), (who, route)
        menu = {"My work": row[0], "Team": row[3], "Reports": row[5], "Feedback": row[4]}
        assert [link.text for link in company.page(who).links if link.text in menu] == [name for name in menu if menu[name] is not None]
    assert company.page("otto", "cases", "search=noisy").customers() == []
    assert company.page("joe", "cases", "owner=dan").customers() == []
    assert [Page(f"{company.url}/{route}/{token('ines', until=60)}?export").status for route in ("cases", "feedback")] == [410, 410]


def test_a_personal_api_token_sees_only_its_cases_and_ends_when_the_person_leaves(env: Env) -> None:
    company = Company(env)
    api = api_client(company, person="ana")
    company.start(complaint(JOSE, "ana"), complaint(TOM, "dan"))
    company.ctl("close", 1, "--outcome", "declined")
    assert [case["number"] for case in api.ask("cases?search=nobody").said] == [1]
    assert [api.ask(f"cases?search=nobody&{query}").status for query in ("owner=dan", "owner=", "for=ines", "csv=true")] == [403, 422, 422, 422]
    company.people["ana"]["until"] = day(-2)
    company.files["territories.csv"][0]["owner"] = "ben"
    company.main["routes"] = company.main["routes"][1:]
    company.main["metrics.listen"] = company.daemon.listen
    company.configure()
    company.ctl("reload", "--yes")
    assert [api.ask(path).status for path in ("cases", "cases/1", "cases/1/deliveries")] == [401] * 3


def test_feedback_is_masked_without_consent_and_topics_lead_to_their_comments(env: Env) -> None:
    company = Company(env).start(
        complaint(JOSE, "ana", "Jose here, your invoice is wrong. Call 02055500199.", company="Café Sol", order="SO-4711"),
        complaint(TOM, "dan", "Tom wants a correct invoice."), complaint(ANNE, "ben", "An old invoice.", 40 * 24), complaint(LUKASZ, "ben", "Meh."))
    company.ctl("contact", 2, "--by", "dan")
    company.ctl("close", 2, "--by", "dan", "--outcome", "recovered", "--may-quote")
    feed = company.page("pam", "feedback")
    for text in (feed.text, feed.follow("Export CSV").body):
        assert "your invoice is wrong" in text and "Tom wants" in text and TOM in text
        assert not re.search("Jos|Müller|Café|5550|SO-4711", text), text
    assert feed.customers() == []
    for text, count in (("jose", 0), ("cafe", 0), ("02055500199", 0), ("#1", 0), ("wrong", 1)):
        assert feed.submit(search=text).total == count, text
    billing = spreadsheet(feed.follow("Export topics").body)[0]
    assert (billing["Comments"], billing["Comments (%)"], billing["Change"]) == ("2", "66.7", "1")
    topic = company.page("ines", "feedback").follow(billing["Topic"])
    assert set(topic.customers()) == set(topic.follow("View cases").customers()) == {JOSE, TOM}


def test_exports_suit_the_readers_spreadsheet(env: Env) -> None:
    company = Company(env)
    company.people["joe"]["language"] = "de"
    comment = 'Two lines;\n"quoted", too'
    company.start(complaint("=cmd|calc", "ana", comment, 1.5, phone="+49 30 1234", company="@Home", order="007"))
    company.ctl("contact", 1, "--by", "ana")
    download = company.page("joe", "cases").follow("Als CSV exportieren")
    assert re.fullmatch(r'attachment; filename="cases-[-\d]{10}\.csv"', download.headers["content-disposition"])
    row, = spreadsheet(download.body, ";")
    assert row == row | {"Fall": "1", "Kunde": "'=cmd|calc", "Firma": "'@Home", "Telefon": "'+49 30 1234", "Kommentar": comment,
                         "Order number": "'007", "Stunden bis zum Kontakt": "1,5", "Zuständig": "Ana Lima"}, row
    assert company.output("cases", "--csv", "--for", "joe") == download.body
    assert spreadsheet(company.output("cases", "--search", "calc", "--csv"))[0]["Hours to contact"] == "1.5"
    assert spreadsheet(company.page("ben", "cases", "export").body) == []
    assert spreadsheet(company.page("joe", "report", "export").body, ";")[0]["Fälle"] == "1"
    assert company.page("joe", "report", "csv").body.startswith("name,cases,")


def test_an_export_keeps_a_value_in_brackets_and_omits_a_template_variable(env: Env) -> None:
    company = Company(env).start(complaint(JOSE, "ana", "Late.", order="[Gold]"), complaint(TOM, "ana", "Late.", order="{{order}}"))
    rows = spreadsheet(company.output("cases", "--csv"))
    assert {row["Customer"]: row["Order number"] for row in rows} == {JOSE: "[Gold]", TOM: ""}


def test_a_long_export_is_streamed_whole_and_survives_clients_that_leave(env: Env) -> None:
    count = 5300        # more than closedloopctl gets in one reply
    company = Company(env).start(*(complaint(f"Client {i}", "quiet", ("Wrong invoice", "Meh")[i % 2]) for i in range(count)))
    feed = company.page("pam", "feedback")
    assert "Estimated" in feed.text and abs(int(spreadsheet(feed.follow("Export topics").body)[0]["Comments"]) - count / 2) < 100
    assert feed.follow("billing").total == count // 2
    download = company.page("pam", "feedback", "export")
    assert download.headers["transfer-encoding"] == "chunked" and len(spreadsheet(download.body)) == count
    for order in ("newest", "urgent"):
        assert sorted(int(row["Case"]) for row in spreadsheet(company.output("cases", "--csv", "--sort", order))) == list(range(1, count + 1))
    for option in ("--before", str(count)), ("--skip", "1"), ("--skip=1",):
        assert sorted(int(row["Case"]) for row in spreadsheet(company.output("cases", "--csv", *option))) == list(range(1, count)), option
    url = urlsplit(download.url)
    clients = [env.cleanup.enter_context(socket.create_connection((url.hostname, url.port), timeout=60)) for _ in range(3)]
    for client, method in zip(clients, ("HEAD", "GET", "GET"), strict=True):
        client.sendall(f"{method} {url.path}?export HTTP/1.1\r\nHost: {url.netloc}\r\n\r\n".encode())
        assert client.recv(12) == b"HTTP/1.1 200"
    clients[1].close()
    assert company.page("pam").status == 200 and company.daemon.stop() == 0


def test_search_does_not_reveal_a_name_masked_through_another_response(env: Env) -> None:
    unnamed = complaint(JOSE, "ana", "Müller of Acme, still waiting", id="c1")
    del unnamed["customer"]["name"]
    company = Company(env).start(complaint(JOSE, "ana", "Meh.", 3, id="c1", company="Acme"), unnamed, complaint(TOM, "dan"))
    feed = company.page("pam", "feedback")
    assert "still waiting" in feed.text and not re.search("Müller|Acme", feed.text)
    no_topics = company.page("pam", "feedback", "search=absent&export=topics").body
    for text in ("muller", "acme"):
        assert feed.submit(search=text).total == 0, text
        assert company.page("pam", "feedback", f"search={text}&export=topics").body == no_topics
    assert feed.submit(search="waiting").total == 1
    assert company.page("joe", "feedback", "search=acme").total == 2
