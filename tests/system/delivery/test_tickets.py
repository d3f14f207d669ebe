"""The example "Creating tickets" of docs/integrations/api.md, as it stands there, against a mock ticket system."""

from __future__ import annotations

import json
import re
import textwrap
from typing import Any

from harness.chats import secret_file
from harness.company import Company, complaint
from harness.core import ROOT, Env, eventually
from harness.forms import Page

TICKETS = "/api/tickets"
COMMENT = 'The "new" oven failed.\nNobody came.'


def start(env: Env, **web: Any) -> Company:
    """Only the receiver's address and the place of the token differ from the manual."""
    chapter = (ROOT / "docs/integrations/api.md").read_text(encoding="utf-8").split("## Creating tickets")[1]
    channel, policy = re.search(r"(?s)```cfg\n(channel = .*?)(policy = .*?)```", chapter).groups()
    name, body = re.search(r"(?m)^`(receivers/\S+)`.*\n\n((?:    .*\n)+)", chapter).groups()

    company = Company(env)
    channel = channel.replace("https://jobs.example.com", company.receivers.url(""))
    channel = channel.replace('{ credential = "jobs" }', f'{{ file = "{secret_file(env, "jobs", "hunter2")["file"]}" }}')
    channel = channel.replace("{ name", "{ plain_http = true; private_network = true; name")
    company.files |= {"channels.d/jobs.conf": channel, "policies.d/one-day.conf": policy, name: textwrap.dedent(body),
                      "rules.d/comment.conf": {"rules": ({"name": "rude", "when": "comment contains 'rude'", "policy": "one-day"},)}}
    company.main["web"] |= web
    return company.start()


def tickets(company: Company) -> list[dict]:
    return [json.loads(record["body"]) for record in company.receivers.records("http", TICKETS)]


def test_each_new_case_creates_one_ticket(env: Env) -> None:
    company = start(env)
    company.produce(complaint("Marta", "ana", COMMENT, phone="+44 20 7946 0000"))
    eventually(lambda: tickets(company), "the ticket is created")
    case = company.ctl("case", 1)["case"]
    assert tickets(company) == [{
        "external_id": case["id"], "subject": "Complaint from Marta (#1)", "assignee": company.people["ana"]["email"],
        "description": f"“{COMMENT}”\n\nLikelihood to recommend: 2 of 10\nPhone: +44 20 7946 0000",
        "due": case["window_ends_at"], "score": 2, "link": f"{company.url}/"}]
    request, = company.receivers.records("http", TICKETS)
    assert request["method"] == "POST" and request["headers"]["authorization"] == "Bearer hunter2"
    assert "Marta" not in Page(f"{company.url}/").body

    company.ctl("assign", 1, "--to", "ben", "--by", "joe")
    company.ctl("contact", 1, "--by", "ben")
    company.ctl("close", 1, "--by", "ben", "--outcome", "recovered")
    company.ctl("reopen", 1, "--by", "ben", "--note", "It failed again")
    unscored = complaint("Earl", "ben") | {"answers": {"reason": "He was rude."}}
    company.kafka.produce(company.topic, [unscored])
    eventually(lambda: len(tickets(company)) > 1, "the next case has its ticket")
    assert [(ticket["subject"], ticket["score"]) for ticket in tickets(company)[1:]] == [("Complaint from Earl (#2)", None)]
    assert [row["message"] for row in company.ctl("deliveries") if row["channel"] == "jobs"] == ["alert", "alert"]


def test_notify_test_sends_what_a_real_alert_would(env: Env) -> None:
    company = start(env, user_header="X-Forwarded-Email")
    company.produce(complaint("Marta", "ana", COMMENT))
    eventually(lambda: tickets(company), "the ticket is created")
    said = company.ctl("notify", "test", "jobs", "ana", "--show-message")
    real, sample = tickets(company)
    assert json.loads(said["sent"]) == sample and all(value not in ("", None) for value in sample.values()), sample
    assert "This is only a test" in sample["description"] and sample["assignee"] == real["assignee"]
    assert sample["external_id"] != real["external_id"]
    assert (real["link"], sample["link"]) == (f"{company.url}/c/1", f"{company.url}/c/999999999")


def test_the_default_body_of_a_test_has_the_invented_case(env: Env) -> None:
    company = start(env)
    company.files["channels.d/jobs.conf"] = company.files["channels.d/jobs.conf"].replace('body = "receivers/ticket.mustache";', "")
    company.configure()
    company.ctl("reload", "--yes")
    company.ctl("notify", "test", "jobs", "ana")
    sample, = tickets(company)
    assert sample["type"] == "test" and sample["data"]["case"]["owner"]["id"] == "ana", sample
    assert sample["data"]["response"]["fields"]["name"] == "Test Customer" and "url" not in sample["data"]["case"], sample
