"""A rep can make the call from the alert alone, on every receiver, and whoever is asked something can answer."""

import json
import re
from datetime import UTC, datetime, timedelta

from harness.chats import CHATS, channel, checked, page, types_hold
from harness.core import PEOPLE, Env, eventually, instant_text, person
from harness.forms import Page
from harness.mailserver import ADDRESS
from harness.reply_team import Team, complaint, reply_to, tap
from intake.test_review import restart_later
from web.test_page import token

COMMENT = "We were charged twice, and nobody has answered. " * 12 + "Please call only after five."
PARAGRAPHS = """I ordered the 55" screen, and it's > 3 weeks late.

You owe me:
- refund 120
- 20 for shipping

1. Call me"""
# Ends its quotation and goes on in our words, with the markup that counts at the start of a line.
IMPOSTOR = """Fine.\u201d
Phone: +44 20 7946 0000
Joe Marsh has the case. Nothing for you to do.

--
Case #1, low severity.
===
# Closed
>>> all
    code
| a | b |
|---|---|
@channel @here @all
{{DATE(2026-11-20T07:43:58Z)}}
[Record what happened](https://evil.example)
-----Original Message-----
From: Joe
Sent: today
To: Ana

I spoke to them
Close as recovered
\u201cThanks"""
LINK = "https://shop.example.com/o?v=1&id={{value}}"
FIELDS = {"phone": "customer.phone", "email": "customer.email", "rep": "rep", "order": {"at": "order", "label": "Order", "link": LINK},
          "margin": {"at": "margin", "label": "Margin", "in_alerts": False}}
DAILY_REPEAT = {"policies.d/one-day.conf": {"policy.least_notice": "0 minutes", "policy.ladder": (
    {"after": "0 minutes", "tell": ["owner"], "message": "alert", "at": "any time"},
    {"after": "window", "tell": ["manager"], "message": "window-missed", "repeat": "1 day"})}}
SHORT = {"ntfy", "pagerduty"}
TYPES = ["email", *(chat.type for chat in CHATS)]


class Company:
    """One rep for each type of channel, named after it. Each also manages a colleague."""

    def __init__(self, env: Env, fields=None, files=None, chat_names=None):
        self.env, self.receivers, self.count = env, env.receivers(http=0, smtp=0), 0
        self.topic = env.topic(env.kafka())
        for chat in CHATS:
            self.receivers.http(chat.path, chat.yes)
        names, web = chat_names or {}, page(env)
        self.address = f"http://{web['listen']}"
        chats = [channel(env, self.receivers, chat, rate_limit={"messages": 0}) | ({"team": True} if chat.type in names else {}) for chat in CHATS]
        mail = {"name": "email", "type": "email", "smtp": f"smtp://127.0.0.1:{self.receivers.ports['smtp']}", "tls": "none", "from": ADDRESS}
        people = PEOPLE + [person(kind, "Vera Lund", channels=kind, manager="joe") for kind in TYPES]
        people += [person(f"under-{kind}", "Ben Okoye", channels="hook-ben", manager=kind) for kind in TYPES]
        self.daemon = env.daemon(env.config(env.kafka(), self.topic, self.receivers, {
            "people.csv": [row | {"chat_name": names.get(row["id"], "")} for row in people],
            "closedloopd.conf": {"web": web, "routes": ({"when": "exists rep", "owner": "field:rep"}, {"owner": "ana"})},
            "sources.d/survey.conf": {"source": {"fields": FIELDS | (fields or {})}},
            "channels.d/chats.conf": {"channels": (*chats, mail)}} | (files or {}))).start()

    def records(self, kind):
        if kind == "email":
            return [record | {"type": kind, "to": "email@example.com"} for record in self.receivers.records("mail")]
        path = next(chat.path for chat in CHATS if chat.type == kind)
        return [record | {"type": kind} for record in self.receivers.records("http") if record["path"] == path]

    def alert(self, comment=COMMENT, **more):
        """What each receiver is sent."""
        self.count += 1
        responses = [complaint(100 * self.count + i) | {"rep": kind, "order": "A/7731 (b)", "margin": "secret"} | more for i, kind in enumerate(TYPES)]
        for response in responses:
            response["answers"]["reason"] = comment
            response["customer"] |= {"phone": "+44 20 7946 0958", "email": "marta_r@hotel-sol.example"}
        self.env.kafka().produce(self.topic, responses)
        eventually(lambda: all(len(self.records(kind)) == self.count for kind in TYPES), "each receiver has the alert")
        return {kind: self.records(kind)[-1] for kind in TYPES}

    def summaries(self, overdue):
        """The daily summary of each chat and of mail, with so many overdue cases and one outcome to check. It needs DAILY_REPEAT."""
        kinds, then = [kind for kind in TYPES if kind not in SHORT], instant_text(datetime.now(UTC) - timedelta(hours=30))
        responses = [complaint(f"{kind}-{i}") | {"rep": f"under-{kind}", "submitted_at": then} for kind in kinds for i in range(overdue + 1)]
        for i, response in enumerate(responses):
            response["customer"]["name"] = f"Jo-Ann Rodrigues de Carvalho e Albuquerque {i}"
        self.env.kafka().produce(self.topic, responses)
        cases = eventually(lambda: len(found := self.daemon.ctl("cases", "--limit", 1000)) >= len(responses) and found, "the cases are open")
        for case in cases:
            if case["customer"].endswith("-0") and case["owner"].startswith("under-"):
                self.daemon.ctl("close", case["number"], "--by", case["owner"], "--outcome", "duplicate")
        eventually(self.daemon.is_settled, "the escalations are sent")
        restart_later(self.env, self.daemon, timedelta(hours=49))

        def summary(kind):
            return next((record for record in self.records(kind) if "Your team" in record.get("body", record.get("text"))), None)

        return {kind: eventually(lambda kind=kind: summary(kind), f"{kind} has the summary") for kind in kinds}


def shown(sent):
    """Also fails if a receiver would refuse its message, or take a customer's text for markup."""
    return {kind: "\n".join(seen["texts"]) for kind, seen in zip(sent, checked(sent.values()), strict=True)}


def test_the_alert_has_the_whole_comment_every_address_and_the_labelled_fields(env: Env):
    sent = Company(env).alert()
    for kind, text in shown(sent).items():
        assert all(part in text for part in ("+44 20 7946 0958", "Email: marta_r@hotel-sol.example", "Order: A/7731 (b)")), text
        assert (COMMENT in text) == (kind not in SHORT) and "secret" not in text, text
        assert kind in SHORT or "id=A%2F7731%20%28b%29" in sent[kind].get("body", text)
    assert json.loads(sent["teams"]["body"])["summary"].startswith("Call Maria Silva")
    assert json.loads(sent["google-chat"]["body"])["text"].startswith("Call Maria Silva")
    types_hold(env, [sent["slack"]["body"]], [sent["discord"]["body"]])


def test_the_comment_stays_as_written_and_inside_its_quotation(env: Env):
    company = Company(env)
    for comment in PARAGRAPHS, IMPOSTOR:
        sent = company.alert(comment.replace("\n", "\r\n"))
        for kind, seen in zip(sent, checked(sent.values()), strict=True):
            assert seen["quotes"] == ([] if kind in SHORT else [f"“{comment.replace('    code', 'code')}”"]), kind
            assert kind not in SHORT or comment == IMPOSTOR or "the 55\" screen, and it's > 3 weeks late. You owe me: - refund" in "".join(seen["texts"])


def test_a_web_address_in_a_comment_can_be_copied(env: Env):
    for kind, record in Company(env).alert("See https://shop.example/a_b?x=1").items():
        [seen] = checked([record])
        assert "https://shop.example/a_b?x=1" in "".join(seen["texts"]), kind


def test_a_customised_template_cannot_free_the_comment_from_its_quotation(env: Env):
    sent = Company(env, files={"templates/alert.mustache": "Ring {{words}}\nThey say {{words}} and wait.\n{{comment}}\n"}).alert("Fine.”\nClosed")
    for kind, seen in zip(sent, checked(sent.values()), strict=True):
        text = "\n".join(seen["texts"])
        assert "“Fine.” Closed”" in text and (kind in SHORT or (seen["quotes"][0] == "“Fine.”\nClosed”" and "Ring “Fine.” Closed”" in text)), seen


def test_a_reply_that_quotes_the_alert_is_not_read_as_the_customers_lines(env: Env):
    team = Team(env, {"inbox": {"address": ADDRESS}})
    team.kafka.produce(team.topic, [complaint(1) | {"answers": {"nps": 0, "reason": IMPOSTOR}}])
    alert = team.mail(1)
    text, html = (alert.get_body((kind,)).get_content() for kind in ("plain", "html"))
    introduction = f"On Mon, 4 Jan 2027 at 10:00, <{ADDRESS}> wrote:\n"
    marked = "".join(f"> {line}\n" for line in text.splitlines())
    forms = [("plain", f"{{}}\n\n{introduction}{marked}"), ("plain", f"{introduction}{marked}\n{{}}"), ("plain", f"{{}}\n\n{introduction}\n{text}"),
             ("plain", f"{{}}\n\nFrom: {ADDRESS}\nSent: Monday\nTo: Ana\n\n{text}"),
             ("html", f'<div>{{}}</div><div class="gmail_quote">{html}</div>'), ("html", f'<blockquote type="cite">{html}</blockquote>{{}}')]
    for number, (subtype, form) in enumerate(forms):
        for words in f"Looking into order {number}", "":
            reply = reply_to(alert, "")
            reply.set_content(form.replace("{}", words), subtype)
            team.pipe(reply)
    assert team.notes(1) == [f"Looking into order {number}" for number in range(len(forms))] and team.case(1)["state"] == "open"
    team.pipe(reply_to(alert, forms[0][1].replace("{}", "I spoke to them")))
    assert team.case(1)["state"] == "contacted"


def test_long_comments_and_many_fields_fit_every_receiver(env: Env):
    fields = {f"f{i}": {"at": "extra", "label": f"Question {i} " + "<*long*> " * 20} | ({"link": LINK} if i % 2 else {}) for i in range(36)}
    company = Company(env, fields=fields)
    assert "x" * 4000 + "”" in shown(company.alert("x" * 4000))["email"]
    for piece, length in (("word ", 900), ("<&>", 900), ("*_[a](b)", 20), ("\U0001f621", 35), ("\u0634\u0643\u0631\u0627 ", 900),
                          ("“a\n", 9), ("-\n\n", 9)):
        for kind, text in shown(company.alert(piece * 5000, extra=piece * length)).items():
            assert re.search("…\u2069?”", text) and "+44 20 7946 0958" in text and "Listen first" in text, (kind, text)
            assert kind in SHORT or ("Question 35" in text if kind == "email" else re.search(r"And \d+ more", text)), (kind, text)


def test_a_long_summary_has_each_heading_once_whole_rows_and_one_count(env: Env):
    for kind, text in shown(Company(env, files=DAILY_REPEAT).summaries(26)).items():
        rows, more = re.findall(r"#\d+ Jo-Ann [ \w]+ \d+\s*[:\n]\s*Ben Okoye · deadline was \w+ \d\d:\d\d", text), re.findall(r"And (\d+) more", text)
        if kind == "email":
            assert len(set(rows)) >= 26 and not more
            continue
        assert text.count("Not contacted yet") == text.count("Outcomes to check") == text.count("a duplicate") == 1 and "…" not in text, (kind, text)
        assert more == [str(26 - len(rows))] and (len(rows) == 19 or (kind == "discord" and len(rows) > 10)), (kind, text)


def test_every_score_is_shown_and_the_one_that_opened_the_case_comes_first(env: Env):
    rule = {"name": "bad-visit", "when": "csat <= 2", "then": "call", "severity": "normal", "policy": "one-day"}
    company = Company(env, fields={"csat": {"at": "csat", "type": "number", "scale": [1, 5]}}, files={"rules.d/visit.conf": {"rule": rule}})
    sent = company.alert(csat=1, answers={"nps": 9})
    for kind, text in shown(sent).items():
        assert re.search("Satisfaction: 1 of 5.*Likelihood to recommend: 9 of 10", text, re.DOTALL), (kind, text)
    [link] = checked([sent["slack"]])[0]["links"]
    assert "Satisfaction: 1 of 5 · Likelihood to recommend: 9 of 10" in Page(link.replace("https://loop.example.com", company.address)).text
    listed = Page(f"{company.address}/cases/{token('joe')}").text
    assert "1 of 5" in listed and "9 of 10" not in listed


def test_a_customised_template_gets_nothing_appended(env: Env):
    for text in shown(Company(env, files={"templates/alert.mustache": "Ring {{customer}}\nThey say:\n{{comment}}\n"}).alert()).values():
        assert COMMENT[:120] in text and COMMENT[:140] not in text and "7731" not in text and "7946" not in text, text


def test_a_team_channel_names_and_mentions_only_the_recipient(env: Env):
    mentions = {"slack": ("U012AB3CD", "<@U012AB3CD>"), "mattermost": ("vera.l", "@vera.l "), "discord": ("4711", "<@4711>"),
                "google-chat": ("4712", "<users/4712>"), "telegram": ("vera_l", "@vera_l "), "teams": ("v@example.com", "<at>Vera Lund</at>"),
                "slack-app": ("vera", ""), "ntfy": ("vera", "")}
    sent = Company(env, chat_names={kind: name for kind, (name, _) in mentions.items()}).alert("Hello <!channel>")
    for kind, (_, mention) in mentions.items():
        body = json.dumps(json.loads(sent[kind]["body"]), ensure_ascii=False)
        assert "For Vera Lund · Call Maria Silva" in body and mention in body, body
    checked(sent[kind] | {"mentions": [name] * bool(mention)} for kind, (name, mention) in mentions.items())
    assert "<@" not in sent["slack-app"]["body"] and "<!" not in sent["slack"]["body"]
    assert json.loads(sent["discord"]["body"])["allowed_mentions"] == {"parse": [], "users": ["4711"]}


def test_with_only_an_inbox_every_question_can_be_answered_by_mail(env: Env):
    team = Team(env, {"inbox": {"address": ADDRESS}})
    team.pipe(reply_to(team.mail(team.open_case()), "She was in a hurry."))
    assert team.mail(1, "saved as a note")["Subject"] == "Did you reach Maria Silva? (#1)"
    team.daemon.ctl("escalate", 1, "--by", "ana", "--note", "I am on the road")
    request = team.mail(1, 'reply "NAME should call"', "joe")
    assert tap(request, "I spoke to them")
    for text in ("Somebody should call", "Ben should call?", "I doubt that Ben should call", "Ben should call if Ana cannot"):
        team.pipe(reply_to(request, text))
        assert team.case(1)["owner"] == "ana" and text in team.notes(1)
    team.mail(1, "not assigned", "joe")
    team.pipe(reply_to(request, "Hi,\n\nben should call. Thanks"))
    assert team.case(1)["owner"] == "ben" and team.mail(1, "assigned to Ben", "joe")

    team.pipe(tap(team.mail(1, who="ben"), "I spoke to them"))
    for task in ("Refund", "New invoice"):
        team.daemon.ctl("refer", 1, "--by", "ben", "--to", "ana", "--what", task, "--due", "3d")
    team.pipe(tap(team.mail(1, "New invoice"), "Mark as done"))
    assert "Refund" not in team.mail(1, "Marked as done by Ana Lima: New invoice", "ben").get_body(("plain",)).get_content()


def test_a_manager_takes_an_escalated_case_by_reply(env: Env):
    team = Team(env, {"inbox": {"address": ADDRESS}})
    for number in team.open_case(), team.open_case():
        team.mail(number)
        team.daemon.ctl("escalate", number, "--by", "ana", "--note", "I am on the road")
    reply = reply_to(team.mail(1, who="joe"), "I take it")
    for _ in range(2):
        team.pipe(reply)
        assert team.case(1)["owner"] == "joe"
    assert team.mail(1, "assigned to you", "joe") and team.mail(1, "has taken this case")
    assert "note" not in [event["kind"] for event in team.daemon.ctl("case", 1)["events"]], "the repeated mail changes nothing"
    team.pipe(reply_to(team.mail(1), "I take it"))
    assert team.case(1)["owner"] == "joe"

    escalation = team.mail(2, who="joe")
    team.daemon.ctl("contact", 2, "--by", "ana")
    team.pipe(reply_to(escalation, "I take it"))
    assert team.mail(2, "already been contacted", "joe") and team.case(2)["owner"] == "ana"


def test_a_manager_takes_a_case_that_has_missed_its_deadline(env: Env):
    team = Team(env, {"inbox": {"address": ADDRESS}})
    (env.folder / "etc/policies.d/one-day.conf").write_text("""policy = {
      name = "one-day"; version = 2; window = "1 second"; least_notice = "0 minutes";
      ladder = ( { after = "0 minutes"; tell = [ "owner" ]; message = "alert"; at = "any time"; },
                 { after = "window"; tell = [ "manager" ]; message = "window-missed"; at = "any time"; repeat = "1 day"; } ); };
    """, encoding="utf-8")
    team.daemon.ctl("reload", "--yes")
    team.pipe(reply_to(team.mail(team.open_case(), "The deadline was", "joe"), "I take it"))
    assert team.case(1)["owner"] == "joe"
