"""A team's week in Chromium, by e-mail and in chat: six reps, two managers, 60 cases from the public airport survey.

People use only the links, addresses and buttons that they were sent or shown. The test keeps its own tally of what they did and
compares every case with it at the end. The clock is real: what should be overdue is submitted with an earlier date."""

from __future__ import annotations

import http.client
import json
import re
import subprocess
from collections.abc import Callable
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from email.message import EmailMessage
from email.utils import make_msgid, parseaddr
from urllib.parse import urlsplit

from delivery.test_customer_messages import DATABASES, Shop, calendar_entry, link
from harness.chats import CHECKER, chromium, modules
from harness.company import REPS, UNITS, Company, complaint, day
from harness.core import CTL, Env, answers, eventually, instant_text, unhappy
from harness.forms import Page, spreadsheet
from harness.mailserver import Dovecot

from web.test_work_queue import NEW_PHONE, OLD_PHONE, fall_due, queue

BILLING = " The invoice was wrong, too."
REACHED, TRIED, HAND_OVER = "I reached them", "I couldn't reach them", "Reassign"


class Browser:
    """See tests/receivers/remote.js."""

    def __init__(self, env: Env):
        self.process = env.cleanup.enter_context(subprocess.Popen(
            ["node", str(CHECKER / "remote.js"), str(modules()), chromium()],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, encoding="utf-8"))
        self.url, self.clicks = "", 0

    def __call__(self, command: str, *values: str, status: int = 200) -> str:
        print(json.dumps([command, *values]), file=self.process.stdin, flush=True)
        reply = json.loads(self.process.stdout.readline())
        assert "error" not in reply and reply.get("status", status) == status, (command, values, reply)
        self.url = reply["url"]
        self.clicks = 0 if command == "open" else self.clicks + reply.get("taps", command not in ("fill", "select", "evaluate"))
        return reply["text"]

    def save(self, form: str = "", choice: str = "", entries: dict[str, str] | None = None) -> str:
        if form:
            self("unfold", form)
        if choice:
            self("check", choice)
        for label, value in (entries or {}).items():
            self("fill", label, value)
        text = self("press", {HAND_OVER: "Reassign", "Ask for help": "Send request"}.get(form, "Save"))
        assert "Saved." in text and "Undo" in text
        return text

    def next(self, customer: str) -> str:
        return self("follow", f"Continue with {customer}")


@dataclass
class Case:
    """One line of the tally."""
    number: int
    response: dict
    owner: str
    is_late: bool = False
    state: str = "open"
    attempts: int = 0
    outcome: str | None = None

    @property
    def name(self) -> str:
        return self.response["customer"]["name"]


def nps(responses: list[dict], unit: str) -> float:
    scores = [r["answers"]["nps"] for r in responses if "nps" in r["answers"] and UNITS[r["account"]["territory"].lower()] == unit]
    return 100 * (sum(score >= 9 for score in scores) - sum(score <= 6 for score in scores)) / len(scores)


class Week:
    def __init__(self, env: Env):
        self.company = company = Company(env)
        self.now = datetime.now(UTC)
        self.period_start = self.now - timedelta(days=29)
        self.cases: list[Case] = []
        self.responses: list[dict] = []
        self.survey = iter(answers(1500))
        self.homes: dict[str, str] = {}
        company.receivers.http("/chat/*", {"status": 200, "body": "ok"})
        company.files["channels.d/team.conf"] = {"channels": (
            {"name": "mail", "type": "email", "smtp": f"smtp://127.0.0.1:{company.receivers.ports['smtp']}", "from": "loop@example.com", "tls": "none"},
            *({"name": f"chat-{rep}", "type": "mattermost", "url": company.receivers.url(f"/chat/{rep}"), "buttons": True,
               "private_network": True, "plain_http": True} for rep in REPS))}
        company.files["policies.d/one-day.conf"] = {"policy.least_notice": "1 second"}
        company.main["inbox"] = {"address": "loop@example.com"}
        for who, row in company.people.items():
            row["channels"] = f"chat-{who}" if who in REPS else "mail"
        company.start()
        self.browser = Browser(env)

    def responses_arrive(self, counts: dict[str, int], is_late: bool = False) -> list[Case]:
        """Survey responses, until each rep has so many new cases. Every other satisfied one is from the previous 30 days."""
        first_response, first_case = len(self.responses), len(self.cases)
        for rep in (rep for rep, count in counts.items() for _ in range(count)):
            for response in self.survey:
                response["account"]["territory"] = rep.upper()
                self.responses.append(response)
                response["submitted_at"] = instant_text(self.period_start - timedelta(days=9) if len(self.responses) % 2 else self.now)
                if unhappy(response):
                    break
            number = len(self.cases) + 1
            response["submitted_at"] = instant_text(self.now - timedelta(hours=26 if is_late else 0))
            response["customer"]["phone"] = f"+1 415 555 01{number:02}"
            if number % 7 == 0:
                response["answers"]["reason"] = response["answers"].get("reason", "") + BILLING
            self.cases.append(Case(number, response, rep, is_late))
        self.company.produce(*self.responses[first_response:])
        return self.cases[first_case:]

    def mails(self, who: str) -> list[EmailMessage]:
        return [mail for envelope, mail in self.company.receivers.mails() if envelope["to"] == [f"{who}@example.com"]]

    def mail(self, who: str, fits: Callable[[EmailMessage], bool]) -> EmailMessage:
        return eventually(lambda: [mail for mail in self.mails(who) if fits(mail)], f"{who} gets the mail")[0]

    def alert(self, case: Case, who: str = "") -> EmailMessage:
        return self.mail(who or case.owner, lambda mail: f"#{case.number})" in mail["Subject"])

    def open(self, mail: EmailMessage) -> str:
        return self.browser("open", re.findall(r'href="(http[^"]+)"', mail.get_body(("html",)).get_content())[0])

    def home(self, who: str) -> str:
        """Their start page: asked for once on the front page, then a bookmark."""
        if who not in self.homes:
            self.browser("open", self.company.url)
            self.browser("fill", "email address", f"{who}@example.com")
            self.browser("press", "Send me a link")
            self.open(self.mail(who, lambda mail: "/me/" in mail.get_body(("html",)).get_content()))
            self.homes[who] = self.browser.url
        return self.browser("open", self.homes[who])

    def reply(self, case: Case, text: str) -> None:
        alert, mail = self.alert(case), EmailMessage()
        mail["From"], mail["To"] = f"{case.owner}@example.com", parseaddr(alert["Reply-To"])[1]
        mail["Subject"], mail["In-Reply-To"], mail["Message-ID"] = f"Re: {alert['Subject']}", alert["Message-ID"], make_msgid(domain="example.com")
        mail.set_content(f"{text}\n\nSent from my iPhone\n")
        subprocess.run([str(CTL), "-s", self.company.daemon.socket, "mail"], input=mail.as_bytes(), capture_output=True, check=True)

    def press(self, case: Case, label: str) -> None:
        """As the Mattermost server reports it."""
        alert = eventually(lambda: [record for record in self.company.receivers.records("http", f"/chat/{case.owner}")
                                    if case.response["customer"]["phone"][-8:] in record["body"]], "the alert is in the chat")[0]
        button = next(action["integration"] for action in json.loads(alert["body"])["attachments"][0]["actions"] if action["name"] == label)
        url = urlsplit(button["url"])
        connection = http.client.HTTPConnection(url.netloc, timeout=60)
        connection.request("POST", url.path, json.dumps({"trigger_id": make_msgid(domain="example.com"), "context": button["context"]}),
                           {"Content-Type": "application/json"})
        assert connection.getresponse().status == 200
        connection.close()

    def open_cases(self, rep: str) -> list[Case]:
        return [case for case in self.cases if case.owner == rep and case.state != "closed"]

    def task_done(self, clicks: int = 3) -> None:
        assert self.browser.clicks <= clicks


def reps_answer_in_chat(week: Week) -> None:
    for case in week.responses_arrive(dict.fromkeys(REPS, 2)):
        week.press(case, "I left a message")
        week.press(case, "I spoke to them")
        case.state, case.attempts = "contacted", 1


def the_daemon_restarts_with_mail_as_the_channel(week: Week) -> None:
    assert week.company.daemon.stop() == 0
    for row in week.company.people.values():
        row["channels"] = "mail"
    week.company.start()


def reps_reply_by_mail(week: Week) -> None:
    for case in week.responses_arrive(dict.fromkeys(REPS, 2)):
        week.reply(case, "no answer, I'll try again")
        week.reply(case, "I spoke to them")
        case.state, case.attempts = "contacted", 1


def reps_use_the_page(week: Week) -> None:
    browser = week.browser
    for case in week.responses_arrive(dict.fromkeys(REPS, 2)):
        assert case.response["customer"]["phone"] in week.open(week.alert(case))
        browser.save(TRIED)
        assert browser.clicks == 2, "a voicemail takes two taps"
        case.attempts = 1
        if case.number % 4 == 0:
            assert "Undone." in browser("press", "Undo")
            case.attempts = 0
        browser.save(REACHED)
        choice, case.outcome = (("Recovered: they", "recovered"), ("Lost: they", "lost"))[case.number % 3 == 0]
        browser.save(choice=choice)
        case.state = "closed"


def a_number_is_dead(week: Week) -> None:
    case, = week.responses_arrive({"dan": 1})
    week.open(week.alert(case))
    week.browser.save(TRIED, "The phone number doesn't work")
    week.browser.save("Close without contacting them", "The customer is unreachable")
    case.state, case.attempts, case.outcome = "closed", 1, "unreachable"


def a_manager_reassigns_an_escalated_case(week: Week) -> None:
    browser = week.browser
    case, = week.responses_arrive({"finn": 1}, is_late=True)
    assert "Assigned to Finn Shaw" in week.open(week.alert(case, "mia"))
    browser("unfold", HAND_OVER)
    browser("select", "New owner", "Dan Roy")
    browser("fill", "Note for the new owner", "Finn is on the road")
    assert "Saved." in browser("press", "Reassign")
    case.owner = "dan"
    assert "Mia Wolf reassigned the case to Dan Roy. Finn is on the road" in week.open(week.alert(case))
    browser.save(REACHED)
    case.state = "contacted"


def a_rep_goes_on_leave(week: Week) -> None:
    browser = week.browser
    waiting = week.responses_arrive({"eva": 3})
    week.home("eva")
    browser("follow", "Absence")
    browser("fill", "Last day", day(7))
    browser("select", "Delegate", "Finn Shaw")
    assert "Finn Shaw will cover for you" in browser("press", "Save")
    eventually(lambda: all(week.company.ctl("case", case.number)["case"]["owner"] == "finn" for case in waiting), "Finn takes over")
    for case in waiting + week.responses_arrive({"eva": 2}):
        case.owner = "finn"


def a_sick_reps_twelve_cases_move(week: Week) -> None:
    browser = week.browser
    week.responses_arrive({"cleo": 8, "dan": 4})
    week.home("joe")
    browser("follow", "Team")
    browser("figure", "Cleo Marin", "Open cases")
    browser("check", f"Ben Okoye {len(week.open_cases('ben'))} open case")
    browser.clicks -= 1     # entering a value does not count, as with a menu
    browser("fill", "Note for the new owner", "Cleo is ill")
    before = len(week.mails("ben"))
    assert "12 cases reassigned to Ben Okoye." in browser("press", "Reassign all")
    week.task_done()
    for case in week.open_cases("cleo"):
        case.owner = "ben"
    eventually(lambda: len(week.mails("ben")) > before and week.company.daemon.is_settled(), "Ben is notified")
    assert len(week.mails("ben")) == before + 1


def a_customer_rings_back(week: Week) -> None:
    case = week.open_cases("ben")[-1]
    week.home("joe")
    week.browser("fill", "Search cases", f"(415) 555-01{case.number:02}")
    assert "\n1 case " in week.browser("press", "Search")
    assert case.response["account"]["product"] in week.browser("follow", case.name)
    week.task_done()
    week.browser.save(REACHED)
    case.state = "contacted"


def a_manager_exports_the_overdue_cases(week: Week) -> None:
    late = week.responses_arrive({"ana": 3, "dan": 2}, is_late=True)
    week.home("joe")
    week.browser("follow", "Team")
    week.browser("headline", "Call overdue")
    rows = spreadsheet(week.browser("download", "Export CSV"))
    assert [(int(row["Case"]), row["Customer"]) for row in rows] == [(case.number, case.name) for case in late if case.owner == "ana"]
    week.task_done()


def a_manager_compares_the_nps_with_the_period_before(week: Week) -> None:
    week.home("joe")
    week.browser("follow", "Reports")
    row = next(line for line in week.browser("follow", "Scores").splitlines() if line.startswith("Total\t"))       # His team is the unit North.
    shown = [float(cell.replace("−", "-")) for cell in row.split("\t")[1:3]]
    for value, is_current in zip(shown, (True, False), strict=True):
        expected = nps([r for r in week.responses if (r["submitted_at"] >= instant_text(week.period_start)) == is_current], "North")
        assert abs(value - expected) <= .5, (row, expected)
    week.task_done()


def the_programme_manager_reads_this_months_billing_complaints(week: Week) -> None:
    week.home("pam")
    week.browser("follow", "Feedback")
    week.browser("unfold", "Period")
    week.browser("follow", "This month")
    text = week.browser("follow", "Billing")
    expected = [case for case in week.cases if case.number % 7 == 0 and case.response["submitted_at"][:7] == f"{week.now:%Y-%m}"]
    assert text.count(BILLING.strip()) == len(expected) > 0 and not any(case.name in text for case in expected)
    week.task_done(clicks=5)      # one opens the site menu, and one the period menu


def test_a_teams_week(env: Env) -> None:
    week = Week(env)
    for scene in (reps_answer_in_chat, the_daemon_restarts_with_mail_as_the_channel, reps_reply_by_mail, reps_use_the_page,
                  a_number_is_dead, a_manager_reassigns_an_escalated_case, a_rep_goes_on_leave, a_sick_reps_twelve_cases_move,
                  a_customer_rings_back, a_manager_exports_the_overdue_cases, a_manager_compares_the_nps_with_the_period_before,
                  the_programme_manager_reads_this_months_billing_complaints):
        scene(week)
    assert len(week.cases) == 60
    for case, stored in zip(week.cases, reversed(week.company.ctl("cases", "--limit", 100)), strict=True):
        tally = {"number": case.number, "customer": case.response["customer"]["id"], "owner": case.owner, "state": case.state,
                 "attempts": case.attempts, "outcome": case.outcome, "overdue": case.is_late and case.state == "open"}
        assert {key: stored[key] for key in tally} == tally, (tally, stored)
    assert week.company.daemon.stop() == 0


def twelve_items(company: Company) -> None:
    """Ana's queue: an appointment, six overdue calls, two commitments, a referred task, a planned call and an outcome."""
    names = ("Diego", "Nora", "Hana", "José", "Omar", "Lena", "Ivy", "Mateo", "Paul", "Ruth", "Sam", "Grace")
    company.files["sources.d/survey.conf"]["source.fields"]["value"] = {"at": "customer.value", "type": "number", "unit": "EUR"}
    company.start(*(complaint(name, "ben" if name == "Ruth" else "ana", hours_ago=40 - i if i < 6 else 1, phone=OLD_PHONE,
                              mail=f"guest{i}@example.org", company="Hotel Sol", value=48000) for i, name in enumerate(names)))
    for number in (8, 9, 12):
        company.ctl("contact", number, "--by", "ana")
    fall_due(company, "appointment", 7, "--by", "ana", "--at")
    for number in (8, 9):
        fall_due(company, "commit", number, "--by", "ana", "--what", "Send a new card", "--due")
        company.ctl("close", number, "--by", "ana", "--outcome", "partly")
    fall_due(company, "refer", 10, "--by", "ben", "--to", "ana", "--what", "Refund the fee", "--due")
    company.ctl("attempt", 11, "--by", "ana", "--result", "voicemail")
    fall_due(company, "plan", 11, "--by", "ana", "--at")
    eventually(lambda: company.ctl("queue", "ana")["counts"] == {"now": 11, "later": 0, "outcome": 1}, "everything is due")


def dead_numbers_are_no_dead_end(browser: Browser) -> None:
    for customer in ("Nora", "Hana"):
        assert f"Call {OLD_PHONE}" in browser.next(customer)
        text = browser.save(TRIED, "The phone number doesn't work")
        assert f"Call {OLD_PHONE}" not in text and "Email guest" in text
        if customer == "Nora":
            assert "Email sent." in browser.save(TRIED)
    browser("unfold", "Add a note or correct details")
    browser("fill", "Phone", "ask reception")
    assert "Phone – enter one phone number" in browser("press", "Save", status=422)
    browser("fill", "Phone", NEW_PHONE)
    assert f"Call {NEW_PHONE}" in browser.save()
    browser.save(TRIED)


def back_works_after_saving(browser: Browser) -> None:
    browser.next("Omar")
    browser.save(TRIED)
    assert "Omar" in browser("back")
    browser("press", "Undo")
    browser("unfold", "I'll call later")
    assert "Enter a date and time" in browser("press", "Save", status=422)
    browser.save(entries={"Another time": f"{day(2)}T10:00"})
    assert "Omar" in browser("back", status=422)


def test_a_rep_empties_her_queue_using_only_next(env: Env) -> None:
    company, browser = Company(env), Browser(env)
    twelve_items(company)
    text = browser("open", company.page("ana").url)
    assert all(words in text for words in ("To do now · 11", "Record the outcome · 1", "2 of 10", "Nobody called back.", "voicemail"))
    assert re.search(r"Account value: €48,000", browser("follow", "Start with Ivy"))
    browser.save(REACHED)
    browser.next("Diego")
    browser.save(TRIED, "No one answered")
    dead_numbers_are_no_dead_end(browser)
    browser.next("José")
    browser.save("Add an appointment, commitment or task", "We made an appointment", {"Date and time": f"{day(21)}T09:15"})
    back_works_after_saving(browser)
    for customer, *entered in (
            ("Lena", HAND_OVER), ("Mateo", "", "Mark as done"), ("Paul", "", "Reschedule", {"New due date": day(4), "Reason": "No stock"}),
            ("Ruth", "", "Decline (it won't be done)", {"Reason": "No fee was charged"}), ("Sam", TRIED, "No one answered"),
            ("Grace", "", "Lost: they"), ("Ivy", "", "Recovered: they")):
        browser.next(customer)
        text = browser.save(*entered)
    assert "Nothing else to do right now." in text and "Nothing to do right now." in browser("follow", "Back to My work")
    assert sorted((section, case) for section, _, case in queue(company, "ana")) == [("later", case) for case in (1, 2, 3, 4, 5, 9, 11)]

    browser("follow", "Absence")
    browser("fill", "Last day", day(25))
    browser("select", "Delegate", "Cleo Marin")
    browser("press", "Save")
    eventually(lambda: ("later", "appointment", 4) in queue(company, "cleo"), "the appointment moves to her delegate")
    assert re.search(r"José\s+Appointment: .* 09:15", browser("open", company.page("cleo").url))


def others_confirm(shop: Shop, names: list[str]) -> None:
    """A report shows no share of only a few cases."""
    shop.produce(*(complaint(name, "ben", mail=f"{name}@example.org") for name in names))
    for number, name in enumerate(names, 2):
        shop.ctl("contact", number, "--by", "ben")
        shop.ctl("close", number, "--by", "ben", "--outcome", "recovered")
    for name in names[1:]:
        Page(link(shop.mail(f"{name}@example.org", "Have we resolved your problem?"))).submit(resolved="yes")


@DATABASES
def test_the_loop_closes_when_the_customer_says_so(env: Env, database: str) -> None:
    shop, browser = Shop(env, database), Browser(env)
    ana, joe, marta = "ana@example.com", "joe@example.com", "marta@example.org"
    shop.files["policies.d/one-day.conf"] = {"policy.least_notice": "1 second", "policy.resolution": {"within": "1 second", "repeat": "1 day"}}
    shop.files["rules.d/00-leaving.conf"] = {"rules": ({"name": "leaving", "when": "comment contains ['cancel']", "severity": "critical"},)}
    shop.start(complaint("Marta Vidal", "ana", "Charged twice. I will cancel.", mail=marta, phone=OLD_PHONE))

    assert "Ana Lima is looking into" in browser("open", link(shop.mail(marta, "Ana Lima will be in touch")))
    browser("fill", "When is a good time to call? Is there anything else we should know?", "After 17:00")
    browser("press", "Send")

    alert = shop.mail(ana, "Listen first")
    assert alert["Subject"].startswith("[Critical] Call Marta Vidal") and 'href="tel:+442055500199"' in alert.get_body(("html",)).get_content()
    assert "The customer wrote:\nAfter 17:00" in browser("open", link(alert))
    assert "Resolve by" in browser.save(REACHED, "I made a commitment", {"What needs to be done?": "Refund 120", "Due date": day(2)})

    fall_due(shop, "reschedule", 1, "--by", "ana", "--note", "Time passes", "--due")
    eventually(lambda: ("joe", "unresolved") in {(row["recipient"], row["message"]) for row in shop.ctl("deliveries")},
               "the case has escalated into Joe's next summary")
    text = browser("open", shop.page("joe", "cases", "state=unresolved").follow("Marta Vidal").url)
    assert "Resolution overdue since" in text and re.search(r"Refund 120\s+Overdue", text)
    browser.save("Add a note", entries={"Note": "Refund approved"})

    assert "Joe Marsh added a note.\nRefund approved" in browser("open", link(shop.mail(ana, "Refund approved")))
    browser.save(choice="Mark as done")
    browser.save(choice="Recovered: they")
    eventually(lambda: "The customer has not confirmed this yet." in Page(link(alert)).text, "the question is sent")

    browser("open", link(shop.mail(marta, "Have we resolved your problem?")))
    browser("fill", "Anything to add?", "No money has arrived")
    assert "We will contact you again" in browser("press", "No, please contact me again")
    for who in (joe, ana):
        text = browser("open", link(shop.mail(who, "No money has arrived")))
        assert "The customer says the problem is not resolved.\nNo money has arrived" in text.partition("What happened?")[0] and "Call by" in text
    browser.save(REACHED, "Close as recovered")

    browser("open", link(shop.mail(marta, "Have we resolved your problem?", 2)))
    browser("press", "Yes, it's resolved")
    assert "The customer confirmed that the problem is resolved." in browser("open", link(alert)).partition("Conversation and history")[0]
    assert "/customer/" not in Page(link(alert)).body

    others_confirm(shop, [f"guest{i}" for i in range(9)])
    browser("open", shop.page("joe").url)
    text = browser("follow", "Reports")
    assert re.search(r"Marked resolved\s+10\s+Asked to confirm\s+10\s+Confirmed by customer\s+9\s+Did not reply: 1\s+"
                     r"Replied “not resolved” at least once: 1\. Of the customers who replied, 8 of 9 said yes the first time", text), text
    assert shop.daemon.stop() == 0


def customer_replies(inbox: Dovecot, to: EmailMessage, words: str) -> None:
    """As a mail program does it, with the whole message quoted."""
    reply = EmailMessage()
    reply["From"], reply["To"] = to["To"], parseaddr(to["Reply-To"])[1]
    reply["Subject"], reply["In-Reply-To"], reply["Message-ID"] = f"Re: {to['Subject']}", to["Message-ID"], make_msgid(domain="example.org")
    quoted = "".join(f"> {line}\n" for line in to.get_body(("plain",)).get_content().splitlines())
    reply.set_content(f"{words}\n\nOn Monday, Northlight wrote:\n{quoted}")
    inbox.deliver(reply, to=reply["To"])


def test_a_customer_writes_while_the_rep_is_away(env: Env) -> None:
    shop, browser, inbox = Shop(env, per_address=10), Browser(env), env.cleanup.enter_context(Dovecot(env.folder / "dovecot"))
    marta = "marta@example.org"
    shop.main["inbox"] = inbox.settings()
    shop.start(complaint("Marta Vidal", "ana", "The boiler is cold.", mail=marta, phone=OLD_PHONE))

    own_page = link(shop.mail(marta, "Ana Lima will be in touch"))
    browser("open", own_page)
    browser("fill", "Suggest a time", f"{day(3)}T15:00")
    browser("press", "Send")
    browser("open", link(shop.mail("ana@example.com", "The boiler is cold.")))
    browser.save(TRIED)
    assert browser.clicks == 2, "a voicemail takes two taps, also while a message waits"
    assert "Saved. You booked an appointment" in browser("press", "Confirm appointment")
    confirmation = shop.mail(marta, "15:00 (UTC)")
    browser.save(REACHED, "Keep the case open")
    shop.ctl("away", "ana", "--until", day(7), "--delegate", "ben")

    customer_replies(inbox, confirmation, "Could you come before noon?")
    text = browser("open", link(shop.mail("ben@example.com", "before noon")))
    assert re.search(r"Reply to the customer by .*\s+The customer wrote:\nCould you come before noon\?", text), text
    assert own_page.rpartition("/")[2][-20:] not in text and link(confirmation).rpartition("/")[2][-20:] not in text
    browser("jump", "Reply")
    assert "between the greeting and your name" in browser("press", "Send email", status=422)
    browser("fill", "Your message", "Hello Marta,\nyes, I will come at 9:30.\nBen")
    text = browser("press", "Send email")
    assert "Saved. You wrote to the customer." in text and "Reply to the customer" not in text and "Undo" not in text
    assert "Ben Okoye" in shop.mail(marta, "I will come at 9:30")["Subject"]

    browser.save("Reschedule or cancel the appointment", entries={"New date and time": f"{day(3)}T09:30"})
    first, moved = calendar_entry(confirmation), calendar_entry(shop.mail(marta, "09:30 (UTC)"))
    assert moved[:2] == ("PUBLISH", f"{day(3)} 09:30 UTC") and moved[3] == first[3] and moved[4] > first[4]
    ben_page = browser.url
    assert re.search(r"(?s)Your appointment.*09:30.*before noon.*Ben Okoye\s+Hello Marta,\nyes", browser("open", own_page))

    browser("open", ben_page)
    assert "Closing the case cancels the appointment" in browser("unfold", "Close the case")
    browser.save(choice="Recovered: they")
    cancelled = calendar_entry(shop.mail(marta, "has been cancelled"))
    assert cancelled[0] == "CANCEL" and cancelled[3] == first[3] and cancelled[4] > moved[4]
    browser("open", link(shop.mail(marta, "Have we resolved your problem?")))
    assert "We're glad" in browser("press", "Yes, it's resolved")
    assert shop.ctl("case", 1)["case"]["customer_confirmed"] is True and shop.daemon.stop() == 0
