"""Every route, page and command as every role, compared with "Who sees what" in docs/start/web.md.

Each kind of customer data in Ana's two cases carries a mark. A role must find exactly the marks that the manual gives it, and change
the cases only if it may act. A new route, command or role fails the test until it has a row below."""

from __future__ import annotations

import base64
import html
import json
import random
import re
from collections.abc import Iterator
from contextlib import closing
from urllib.parse import urljoin, urlsplit

import pytest
from delivery.test_customer_messages import Shop, link
from harness.chats import CHATS, channel, secret_file
from harness.company import Company, complaint, day
from harness.core import ROOT, Env, eventually, person
from harness.forms import Browser, Fields, Page, spreadsheet

from web.test_api import Answer, System, token_of
from web.test_case_page import filled_in
from web.test_login import HEADER, browser, signed_in
from web.test_page import token
from web.test_permissions import API, PAGE, commands

# No other mark shares a word with the name, account or ID, because masking would hide it.
MARKS = {"name": "Zelda", "account": "Quarry", "phone": r"7946\W{0,3}0958", "email": "hidden-mailbox", "customer ID": "kundnr",
         "value": r"(?<![\w.])46[,\s]?170\b", "field": "hidden-order", "comment": "gurgles", "note": "hidden-note", "task": "hidden-task",
         "conversation": "hidden-message"}
SHOWN = {"Full": set(MARKS), "Read-only": set(MARKS), "Partial": {"name", "account", "task"}, "None": set()}
ALERT = {"name", "account", "phone", "email", "value", "field", "comment"}      # by a team link
ACTING = ("Full", "Partial")

# The manual's roles, and who has them in cases 1 (contacted) and 2 (recovered). Ben had the second before Ana.
# Ana is at work here; replies/test_cover.py tests her substitute.
ROLES = {"Rep": "ana", "The owner's substitute, while covering": "", "The owner's manager or director": "joe ines",
         "A manager's delegate, during the absence": "eva",
         "Managers further up": "vera", "The catch-all owner": "cara", "Whoever has [other work](open-work.md) in a case, such as a referred task": "finn",
         "The manager of that person": "mia", "People in a route's `inform`": "ivo", "`operators`": "otto", "`reports.case_readers`": "carl",
         "`reports.feedback_readers`": "pam", "`reports.readers`": "rita", "`digest.readers`": "fay", "An improvement's owner": "ian",
         "Other staff": "ben cleo dan"}
TOKENS = {"crm": ("Full", {"scope": "act"}), "reader": ("Read-only", {"scope": "read"}),
          "owner": ("Full", {"scope": "act", "person": "ana"}), "here": ("Full", {"scope": "act", "territory": "ANA"}),
          "colleague": ("None", {"scope": "act", "person": "dan"}), "manager": ("None", {"scope": "admin", "person": "joe"}),
          "elsewhere": ("None", {"scope": "admin", "territory": "DAN"})}

# Staff pages, with what follows the path. They show a role what it may see.
PAGES = {"/c/": "1 2 1?all", "/me/": "?", "/list/": "1 2", "/digest/": "1 2 3", "/story/": "1?1 1?2 2?2 3?2", "/board/": "? ?export",
         "/queue/": "?person=ana ?person=finn", "/rep/": "? ?person=ana ?person=ben ?person=finn", "/new/": "? ?saved=1",
         "/absence/": f"?person=ana ?person=ana&until={day(9)}&to=cleo ?person=finn&until={day(9)}&to=dan",
         "/cases/": "? ?export ?sort=value ?owner=ana ?figure=cases", "/accounts/": "?", "/account/": "?name=quarry",
         "/feedback/": "? ?export ?figure=cases", "/improvements/": "? ?number=1 ?cause=billing", "/report/": "? ?by=rep&csv"}
# These show no mark to anybody who lacks the route's own credential.
OTHER_ROUTES = {"/", "/customer/", "/page.css", "/logo", "/readyz", "/installation", "/healthz", "/metrics", "/chat/slack", "/chat/mattermost", "/v1/",
                "/intake/", "/sign-out", "/t/"}
# Commands that staff or tokens can read, with the arguments to try. An operand's name is in capitals.
CASES = [{"NUMBER": 1}, {"NUMBER": 2}]
QUERIES = {"cases": [{}, {"sort": "value"}], "queue": [{"PERSON": "ana"}, {"PERSON": "finn"}], "accounts": [{}], "account": [{"NAME": "quarry"}],
           "case": CASES, "story": CASES, "deliveries": CASES, "report": [{}, {"by": "account"}, {"by": "order"}], "scores": [{}],
           "topics": [{}], "improvement": CASES[:1], "improvements": [{}], "chart": [{"unit": "North"}], "baseline": [{}], "pilot": [{}]}
# Actions on a case, with valid arguments.
ACTIONS = {**{name: {} for name in ("contact", "attempt", "cancel", "dismiss", "unsubscribe", "unblock", "kept", "claim", "not-mine", "undo")},
           **{name: {"note": "x"} for name in ("note", "decline", "escalate", "reopen")}, "plan": {"at": "1d"}, "appointment": {"at": "1d"},
           "message": {"text": "x"}, "commit": {"what": "x", "due": "1d"}, "refer": {"to": "dan", "what": "x", "due": "1d"},
           "reschedule": {"due": "3d", "note": "x"}, "correct": {"email": "x@example.org"}, "assign": {"to": "dan"},
           "close": {"outcome": "declined"}, "amend": {"outcome": "lost"}, "mark": {"as": "stop"}}
# The other commands by which staff or tokens change something, with a body for their route.
EDITS = {"open": {"name": "Sven", "comment": "Again", "customer": "kundnr-1"}, "away": None, "review open": None,
         "improvement update": {"title": "x"},
         "improvement add": {"title": "x", "owner": "dan", "due": "tomorrow", "cause": "billing"}, "improvement done": {}, "improvement drop": {}}
# Only the administrator, who may see everything, can run these.
ADMINISTRATIVE = {"status", "why", "when", "explain", "silence", "silence extend", "silence end", "silences", "digest", "digest send", "signals",
                  "people", "territories", "export", "forget", "retry", "sync", "dead-letters", "replay", "audit", "partition", "cluster accept",
                  "map test", "notify test", "drill", "drills", "mail", "clock trust", "test", "reload", "backup", "assess", "init", "rehearse",
                  "model train", "model predict", "migrate-store", "doctor", "reviews"}

Output = Iterator[tuple[str, str]]      # a request and its response


def manual() -> dict[str, tuple[str, set[str]]]:
    """By person: the access, and the marks that they may see."""
    table = (ROOT / "docs/start/web.md").read_text().partition("| Role | Cases | Access | Feedback |")[2].partition("\n\n")[0]
    rows = [[cell.strip() for cell in line.split("|")[1:5]] for line in table.splitlines()[2:]]
    assert [row[0] for row in rows] == list(ROLES)
    return {who: (access, SHOWN[access] | ({"comment"} if "masked" in feedback else set()))
            for role, _, access, feedback in rows for who in ROLES[role].split()}


def marks_in(output: Output) -> dict[str, list[str]]:
    """By mark: the requests that show it."""
    found: dict[str, list[str]] = {}
    for asked, response in output:
        for mark, pattern in MARKS.items():
            if re.search(pattern, response):
                found.setdefault(mark, []).append(asked)
    return found


class MarkedCompany(Shop):
    def __init__(self, env: Env, in_room: tuple[str, ...] = ()):
        super().__init__(env)
        self.commands = commands()
        self.people |= {who: person(who, f"{who.title()} Lund", channels="mail", time_zone="UTC") for who in ("vera", "ivo", "carl", "fay", "ian")}
        self.people["ines"]["manager"] = "vera"
        self.people |= {who: self.people[who] | {"channels": "room mail"} for who in in_room}
        self.files["channels.d/room.conf"] = {"channels": (channel(env, self.receivers, CHATS[0], name="room", team=True, rate_limit={"messages": 0}),)}
        self.main["customer_messages"]["per_address"] = 20
        self.files["sources.d/survey.conf"]["source.fields"]["order"]["in_alerts"] = bool(in_room)
        self.receivers.http(CHATS[0].path, CHATS[0].yes)
        self.main["web"] |= {"user_header": HEADER, "require_login": False}     # links are tested without a login too
        self.main["reports"] |= {"case_readers": ["carl"], "second_score": "90 days"}
        self.main |= {"pilot": {}, "signals": {"tell": ["ines"]},
                      "routes": ({"when": "exists territory", "owner": "territory", "inform": ["ivo"]}, {"owner": "cara"}),
                      "digest": {"readers": ({"to": "fay", "role": "finance"}, {"to": "vera"}, {"to": "joe", "role": "manager"})},
                      "api": {"tokens": tuple({"name": name, "token": secret_file(env, name, token_of(name))} | limits
                                              for name, (_, limits) in TOKENS.items())}}
        self.files["sources.d/survey.conf"]["source.fields"]["value"] = {"at": "customer.value", "type": "number", "label": "Value"}
        self.files["policies.d/one-day.conf"] = {"policy.ladder": (
            {"after": "0 minutes", "tell": ["owner", "inform"], "message": "alert", "at": "any time"},
            {"after": "window", "tell": ["manager"], "message": "window-missed", "at": "any time", "repeat": "1 day"})}
        self.start(*(complaint("Zelda", rep, f"Boiler {n} gurgles, says Zelda of Quarry.", id=f"kundnr-{n}", phone="+44 20 7946 0958",
                               mail=f"hidden-mailbox-{n}@example.org", company="Quarry", value=46170, order="hidden-order")
                     for n, rep in ((1, "ana"), (2, "ben"))),
                   complaint("Sully", "dan"))
        self.settle()
        self.ctl("assign", 2, "--by", "joe", "--to", "ana")
        self.settle()
        for number in 1, 2:
            self.ctl("contact", number, "--by", "ana", "--note", "hidden-note")
            self.ctl("note", number, "--by", "joe", "--note", "hidden-note")
            self.ctl("message", number, "--by", "ana", "--text", "hidden-message")
        self.customer_page = link(self.mail("hidden-mailbox-1@example.org", "hidden-message"))
        Page(self.customer_page).submit(comment="hidden-message")
        self.ctl("appointment", 1, "--by", "ana", "--at", "2d", "--note", "hidden-note")
        self.ctl("refer", 1, "--by", "ana", "--to", "finn", "--what", "hidden-task", "--due", "2d")
        self.ctl("close", 2, "--by", "ana", "--outcome", "recovered", "--cause", "billing", "--note", "hidden-note")
        self.ctl("improvement", "add", "--title", "Invoices", "--owner", "ian", "--due", day(9), "--cause", "billing")
        for who in "fay", "vera", "joe":
            self.ctl("digest", "send", who, "--until", day(1))
            self.mail(f"{who}@example.com", "Example case")
        self.ctl("away", "joe", "--until", day(5), "--delegate", "eva")
        self.settle()

    def settle(self) -> None:
        eventually(self.daemon.is_settled, "all is sent")

    def mail_to(self, address: str) -> str:
        return "\n".join(part.get_content() for mail in self.mails(address) for part in mail.walk() if part.get_content_maintype() == "text")

    def state(self) -> tuple:
        events = [[event for event in self.ctl("case", number)["events"] if event["kind"] != "due"] for number in (1, 2)]
        return events, self.ctl("away", "ana"), self.ctl("improvement", 1)["version"]

    def ask(self, name: str, path: str, body: dict | None = None) -> Answer:
        return eventually(lambda: (answer := System(self.listen, token_of(name)).ask(path, body)).status != 429 and answer, "the rate limit")

    def addresses(self) -> list[str]:
        reports = [f"/report/?page={command['name']}&{query_of(arguments)}" for command in self.commands if command["interfaces"] & PAGE
                   for arguments in QUERIES.get(command["name"], ())]
        return [route + rest for route, rests in PAGES.items() for rest in rests.split()] + reports


def query_of(arguments: dict) -> str:
    return "&".join(f"{name.lower()}={value}" for name, value in arguments.items() if name != "NUMBER")


def read_pages(company: MarkedCompany, client: Browser, addresses: list[str]) -> Output:
    """Also follows their links to cases, since each is a credential."""
    for address in addresses:
        url = urljoin(company.url, address)
        status, _, body = client.request(url)
        assert status < 500 and status != 400, (address, status)
        yield address, body
        addresses += {urljoin(url, found) for found in re.findall(r'href="(\.\./c/[-\w]+)', body)} - set(addresses)


def read_as_person(company: MarkedCompany, who: str) -> Output:
    """By mail, with a login, and with links."""
    mail = company.mail_to(f"{who}@example.com")
    if who != "ben":        # his alert came while he had the case
        yield "mail", mail
    yield from read_pages(company, signed_in(company, who), company.addresses())
    links = [address.replace("/?", f"/{token(who)}?") for address in company.addresses() if "/?" in address]
    yield from read_pages(company, browser(company), links + sorted(set(re.findall(rf'{company.url}[^\s"<#]+', html.unescape(mail)))))


def read_for_person(company: MarkedCompany, who: str) -> Output:
    """What the administrator gets with --for. Its JSON names cases by their customer ID."""
    for command in company.commands:
        for arguments in QUERIES[command["name"]] if command["has_viewer"] and command["name"] != "story" else ():
            words = [command["name"], *(value if name.isupper() else f"--{name}={value}" for name, value in arguments.items())]
            yield str(words), json.dumps(company.daemon.ask(*words, "--for", who))


def read_as_token(company: MarkedCompany, name: str) -> Output:
    for command in company.commands:
        for arguments in QUERIES[command["name"]] if command["route"] and not command["is_post"] else ():
            path = f"{command['route'].format(number=arguments.get('NUMBER'))}?{query_of(arguments)}"
            answer = company.ask(name, path)
            assert answer.status in (200, 401, 403, 404), (path, answer)
            yield path, json.dumps(answer.said)


def offered_forms(company: MarkedCompany) -> list[tuple[str, Fields]]:
    """Each choice of each form that the owner or an operator gets for the cases, her absence and the improvement."""
    rng, forms = random.Random(1), {}
    for who in "ana", "otto":
        for address in "/c/1", "/c/2", "/cases/?owner=ana", "/queue/?person=ana", f"/absence/?person=ana&until={day(9)}&to=cleo", "/improvements/?number=1":
            for form in [form for form in signed_in(company, who).open(company.url + address).forms if form.is_post] * 30:
                fields = {c.name: c.value for c in form.controls if c.kind == "hidden"} | dict(filled_in(form, rng))
                fields.pop("preview", None)     # an absence is saved without it
                forms[form.url, fields.get("result"), fields.get("action")] = list(fields.items())
    assert len(forms) > 20 and {urlsplit(url).path for url, _, _ in forms} >= {"/c/1", "/c/2", "/cases/", "/absence/", "/improvements/"}, forms
    return [(url, fields) for (url, _, _), fields in forms.items()]


def differences(who: str, output: Output, allowed: set[str], required: set[str]) -> list[str]:
    found = marks_in(output)
    return [f"{who} sees the {mark} in {found[mark]}" for mark in found.keys() - allowed] + [
        f"{who} never sees the {mark}" for mark in required - found.keys()]


def test_every_route_and_command_has_an_expectation(env: Env) -> None:
    tables = [table for path in ROOT.glob("daemon/**/*.c") for table in re.findall(r"WebRoute \w+\[\] = (.*?)\};", path.read_text(), re.DOTALL)]
    assert set(re.findall(r'"(/[^"]*)"', "".join(tables))) == {*PAGES, *OTHER_ROUTES}
    assert {command["name"] for command in commands()} == {*QUERIES, *ACTIONS, *EDITS, *ADMINISTRATIVE}
    for command in commands():
        is_reachable = bool(command["interfaces"] >= API or command["has_viewer"])
        assert is_reachable != (command["name"] in ADMINISTRATIVE) and command["is_action"] == (command["name"] in ACTIONS), command


def test_each_role_sees_what_the_manual_says(env: Env) -> None:
    company, faults = MarkedCompany(env), []
    before = company.state()
    for who, (_, marks) in manual().items():
        faults += differences(who, read_as_person(company, who), marks, marks)
        faults += differences(who, read_for_person(company, who), marks | ({"customer ID"} if "name" in marks else set()), set())
        # The administrator chooses the case of a summary, and with it a masked comment.
        stories = (("story", json.dumps(company.daemon.ask("story", number, "--for", who))) for number in (1, 2))
        faults += differences(who, stories, marks | {"comment"}, set())
    for name, (access, _) in TOKENS.items():
        faults += differences(f"token {name}", read_as_token(company, name), SHOWN[access], SHOWN[access] & {"name", "note", "conversation"})

    strangers = [*read_as_token(company, "unknown"), *((route, company.daemon.get(route)[1]) for route in OTHER_ROUTES),
                 *read_pages(company, browser(company), [*company.addresses(), *OTHER_ROUTES, f"/customer/{token('ana', 1)}"]),
                 *read_pages(company, browser(company), [company.customer_page.replace("/customer/", route) for route in PAGES]),
                 ("log", env.logs()), ("status", json.dumps(company.ctl("status")))]
    faults += differences("a stranger", strangers, set(), set())
    customer = [("page", Page(company.customer_page).body), ("mail", company.mail_to("hidden-mailbox-1@example.org"))]
    faults += differences("the customer", customer, {"conversation", "email"}, {"conversation"})
    assert not faults, "\n".join(faults)
    assert company.state() == before


def test_each_role_changes_what_the_manual_says(env: Env) -> None:
    company = MarkedCompany(env)
    forms, before = offered_forms(company), company.state()
    for who, (access, marks) in manual().items():
        client = signed_in(company, who)
        edits_improvements = who in ("rita", "ian")
        posts = [(url, client.request(url, fields)[2]) for url, fields in forms
                 if access not in ACTING and not (edits_improvements and "/improvements/" in url)]
        after = company.state()
        if who == "ben":        # His forms for the case that he had become reports to its owner.
            reports = after[0][1][len(before[0][1]):]
            assert reports and {(event["kind"], event["by"]) for event in reports} == {("note", "ben")}
            before[0][1].extend(reports)
        assert not differences(who, posts, marks, set()) and after == before, who
    for name, (access, limits) in TOKENS.items():
        actions = [(f"cases/{number}/acts", {"act": action, "by": limits.get("person", "ana")} | arguments)
                   for number in (1, 2) for action, arguments in ACTIONS.items()]
        edits = [(command["route"].format(number=1), EDITS[command["name"]]) for command in company.commands
                 if command["is_post"] and command["name"] != "open"]
        for path, body in actions + edits if access not in ACTING else ():
            assert company.ask(name, path, body).status in (403, 404), (name, path, body)
        assert company.state() == before, name

    def has_address(email: str) -> bool:
        return any(email in row.values() for row in spreadsheet(company.page("ana", "cases", "export").body))

    for who, (access, marks) in manual().items():
        client, before = signed_in(company, who), company.state()
        saved = client.open(f"{company.url}/c/1", [("result", "note"), ("note", who)])
        assert (company.state() != before) == (access in ACTING) and not differences(who, [("note", saved.body)], marks, set()), who
    for who, (access, marks) in manual().items():
        entered = signed_in(company, who).open(f"{company.url}/new/").submit(email=f"{who}@example.net", phone="+44 20 7946 0333", **EDITS["open"])
        assert ("#1" in entered.text) == ("Open the case" in entered.text) != ("has been passed on" in entered.text), who
        assert not differences(who, [("open", entered.body)], marks, set())
        acts_only_by_link = who in ("cara", "finn", "mia", "ivo")
        assert has_address(f"{who}@example.net") == (access in ACTING and not acts_only_by_link), who
    for name, (access, limits) in TOKENS.items():
        answer = company.ask(name, "cases", EDITS["open"] | {"by": limits.get("person", "ana"), "email": f"{name}@example.net", "phone": "+44 20 7946 0333"})
        assert not differences(name, [("open", json.dumps(answer.said))], SHOWN[access], set())
        assert has_address(f"{name}@example.net") == (access in ACTING), name


def test_a_team_link_shows_its_alert_and_leads_nowhere_else(env: Env) -> None:
    company, rng = MarkedCompany(env, in_room=("ana", "ben", "joe", "ivo", "otto", "cara")), random.Random(1)
    links = {url: int(re.search(r"\(#(\d)\)", record["body"])[1]) for record in company.receivers.records("http")
             for url in re.findall(rf"{company.url}[-\w/]+", record["body"])}
    assert set(links.values()) == {1, 2, 3} and all("/t/" in url for url in links)
    own_words = {1: "Boiler 1|mailbox-1", 2: "Boiler 2|mailbox-2", 3: "Sully"}

    def others_actions(number: int) -> list:
        return [event for other in own_words.keys() - {number} for event in company.ctl("case", other)["events"] if event["kind"] != "due"]

    seen = set()
    for url, number in links.items():
        start, before = Page(url), others_actions(number)
        is_informed = b"ivo" in base64.urlsafe_b64decode(url.rpartition("/")[2] + "==")
        pages = [start, *(Page(f"{url}?as={who}") for who in ("joe", "otto", "cara", "ana"))]
        for form in pages[-1].forms:
            pages.append(form.submit(filled_in(form, rng)))
            pages += [undo.submit([("result", "undo")]) for undo in pages[-1].forms if undo.offers("result", "undo")]
        for page in pages:
            targets = [urljoin(page.url, link.attributes["href"]) for link in page.links] + [form.url for form in page.forms]
            assert all(target.startswith((url, "tel:", "mailto:")) for target in targets), targets
            assert {other for other, words in own_words.items() if re.search(words, page.body)} <= {number}
            assert page.status in (200, 409, 422) and "cannot do this from a team channel" not in page.text
        marks = marks_in((page.url, page.body) for page in pages).keys()
        assert marks <= ({"name", "account"} if is_informed else ALERT) | {"task"} and others_actions(number) == before
        seen |= marks
    assert seen == ALERT | {"task"}

    url, before = next(url for url, number in links.items() if number == 1), company.state()
    client, team_token = browser(company), url.rpartition("/")[2]
    client.cookies["closedloop"], client.headers["Authorization"] = team_token, f"Bearer {team_token}"
    for route in {*PAGES, *OTHER_ROUTES} - {"/t/"}:
        for fields in None, [("result", "note"), ("note", "x")]:
            assert 400 <= client.request(f"{company.url}{route}{team_token}?as=ana", fields)[0] < 500, route
    assert not marks_in(read_pages(company, client, ["/c/1", "/cases/", "/v1/cases"]))
    assert "remove the link" in company.daemon.ask("message", 1, "--by", "ana", "--text", f"See {team_token}")["data"]["reason"]
    assert company.state() == before


@pytest.mark.parametrize("consent", [(), ("--may-quote",)])
def test_a_digest_opens_only_its_own_summary_and_notes_need_full_access(env: Env, consent: tuple) -> None:
    shop = Shop(env)
    shop.main["digest"] = {"readers": ({"to": "rita", "role": "finance"}, {"to": "ines"})}
    shop.start(*(complaint(name, "ana") for name in ("Marta", "Olga", "Tom")))
    for number in 1, 2, 3:
        shop.ctl("contact", number, "--by", "ana", "--note", "hidden-note")
        shop.ctl("close", number, "--by", "ana", "--outcome", "recovered", "--note", "hidden-note", "--amount", 46170, *consent)
    for who, statuses, marks in ("rita", [200, 404, 404], set()), ("ines", [200] * 3, {"note", "value"}):
        shop.ctl("digest", "send", who, "--until", day(1))
        mail = shop.mail(f"{who}@example.com", "Example case").get_body(("plain",)).get_content()
        assert ("hidden-note" in mail) == bool(marks and consent), who
        address = re.search(r"\S+/story/\S+", mail)[0]
        assert Page(address).status == 200 and not differences(who, [("story", Page(address).body)], marks, marks)
        assert sorted(Page(f"{address.partition('?')[0]}?{number}").status for number in (1, 2, 3)) == statuses


def test_words_in_place_of_a_score_are_stored_nowhere(env: Env) -> None:
    company = Company(env).start()
    company.kafka.produce(company.topic, [complaint(f"Zelda {i}", "ana") | {"answers": {"nps": "it gurgles"}} for i in range(40)])
    eventually(lambda: any("unreadable score" in record["body"] for record in company.receivers.records("http")), "the operator is notified")
    company.daemon.ask("audit")
    status = json.dumps(company.ctl("status"))
    assert company.daemon.stop() == 0
    with closing(company.daemon.store_copy(env.folder / "copy.db")) as store:
        assert not marks_in([("status", status), ("log", env.logs()), ("database", "\n".join(store.iterdump()))])
