"""A complaint made by phone is entered on the page, by command and by API."""

from __future__ import annotations

import csv
import io
import json
import re

import pytest
from delivery.test_customer_messages import Shop, link, text
from harness.chats import secret_file
from harness.company import Company, complaint
from harness.core import CtlError, Env, eventually
from harness.forms import Page
from storage.test_restore import replace_database

from web.test_api import System, token_of
from web.test_journey import Browser

TOKENS = {"crm": {"scope": "act"}, "reader": {"scope": "read"}, "dan": {"scope": "act", "person": "dan"}, "south": {"scope": "act", "territory": "DAN"}}
INVALID = {"phone": "call the office", "email": "marta@", "severity": "urgent", "owner": "nobody", "territory": "Mars", "name": "x" * 101, "comment": " "}


def check_command(company: Company) -> None:
    words = ("open", "--by", "joe", "--name", "Marta Reis", "--comment", "Charged twice", "--territory", "ben", "--account", "Acme", "--key", "k1")
    assert "case 2 was opened, owner ben" in company.output(*words)
    again = company.ctl(*words)
    assert again["repeated"] and (again["case"]["number"], again["case"]["source"]) == (2, "staff-entry")
    for name, value in [*INVALID.items(), ("comment", "x" * 9000)]:
        given = {"by": "joe", "name": "Pablo", "comment": "Late"} | {name: value}
        with pytest.raises(CtlError, match=f"--{name}"):
            company.ctl("open", *(word for pair in given.items() for word in (f"--{pair[0]}", pair[1])))
    assert "entered by staff" in company.output("why", "2") and "complaint entered" in company.output("case", "2")
    assert [[case["number"] for case in company.ctl("cases", *asked)] for asked in (("--search", "reis twice"), ("--source", "staff-entry"), ("--source", "!staff-entry"))] == [[2], [2], [1]]
    assert next(csv.DictReader(io.StringIO(company.output("cases", "--csv"))))["Source"] == "staff-entry"
    assert [case["number"] for case in company.ctl("account", "acme")["cases"]] == [2, 1]


def check_api(company: Company) -> None:
    crm, reader, dan, south = (System(company.listen, token_of(name)) for name in TOKENS)
    body = {"name": "Pablo", "comment": "Late", "territory": "ANA"}
    refused = [(reader, body | {"by": "ana"}), (dan, body | {"by": "ana"}), (south, body | {"by": "ana"}), (crm, body), (crm, body | {"by": "ana", "phone": "x"}),
               (crm, body | {"by": "ana", "key": "k1"})]
    assert [system.ask("cases", asked).status for system, asked in refused] == [403, 403, 403, 422, 422, 409]
    first, second = (dan.ask("cases", body, **{"Idempotency-Key": "k2"}).said for _ in range(2))
    assert (first["case"]["number"], first["case"]["owner"], second["repeated"]) == (3, "ana", True) and second["case"] == first["case"]
    assert "customer" not in first["case"] and dan.ask("cases/3").status == 404
    assert south.ask("cases", {"by": "eva", "name": "Ida", "comment": "Rude"}).said["case"]["territory"] == "DAN"


def check_page(company: Company) -> None:
    typed = {"name": "Zoë <b>", "comment": "Line one\n& two", "phone": "12", "territory": "BEN", "severity": "high"}
    form = company.page("rita").follow("Add a case")
    refused = form.submit(**typed)
    assert refused.status == 422 and "enter one phone number" in refused.text
    saved, again = (refused.submit(phone="020 7946 0958") for _ in range(2))
    assert "Case #5 has been opened" in saved.text and "Assigned to Ben Okoye" in saved.text and again.text == saved.text and "Open the case" not in saved.text
    assert company.ctl("cases", "--limit", 1)[0]["severity"] == "high"
    reused = form.submit(name="Kim", comment="Cold")
    assert reused.status == 409 and "Case #6 has been opened" in reused.submit(name="Kim").text

    case = company.page("ben").follow("Zoë <b>").text
    assert all(words in case for words in ("Rita Sand entered the complaint", "& two")) and "survey" not in case
    own = company.page("ana", "new").submit(name="Maria", comment="Still cold", customer="Maria")
    assert "Added to the customer's case #1" in own.text
    joined = own.follow("Open the case").text
    assert "Acme" in joined and "You entered the complaint" in joined and "Undo" not in joined


def test_staff_enter_complaints_that_count_in_no_score(env: Env) -> None:
    company = Company(env)
    company.main["api"] = {"tokens": tuple({"name": name, "token": secret_file(env, name, token_of(name))} | limit for name, limit in TOKENS.items())}
    company.start(complaint("Maria", "ana", company="Acme"))
    timeless = {"at": None, "at_us": None}
    scores = company.ctl("scores") | timeless
    check_command(company)
    check_api(company)
    check_page(company)
    assert company.ctl("scores") | timeless == scores
    company.ctl("audit")
    company.ctl("status", "--check")


def test_a_restore_keeps_the_complaints_of_its_backup_and_a_clean_audit(env: Env) -> None:
    company, backup = Company(env), env.folder / "backup"
    company.main["kafka.group"] = company.topic
    company.start(complaint("Maria", "ana"))
    company.ctl("open", "--by", "ana", "--name", "Early", "--comment", "Late", "--customer", "Early")
    company.ctl("backup", backup)
    company.ctl("open", "--by", "ana", "--name", "Lost", "--comment", "Late", "--customer", "Lost")
    company.kafka.produce(company.topic, [complaint("Olga", "ben")])
    eventually(lambda: len(company.ctl("cases")) == 4, "Olga has a case")
    replace_database(env, company.daemon, backup)
    company.start()
    eventually(lambda: {case["customer"] for case in company.ctl("cases")} == {"Maria", "Early", "Olga"}, "Kafka is read again")
    assert company.ctl("open", "--by", "ana", "--name", "Lost", "--comment", "Late", "--customer", "Lost")["case"]["number"] == 4
    assert company.ctl("audit")["missing"] == []
    assert "(manual)" not in company.output("forget", "--customer", "Early")


def test_an_author_without_access_adds_the_complaint_and_nothing_else(env: Env) -> None:
    shop = Shop(env)
    shop.main["api"] = {"tokens": ({"name": "south", "token": secret_file(env, "south", token_of("south"))} | TOKENS["south"],)}
    shop.start(complaint("Maria", "ana", mail="maria@example.org", phone="+44 20 7946 0111", company="Acme"))
    south, own_page = System(shop.listen, token_of("south")), link(shop.mail("maria@example.org", "will be in touch"))
    shop.ctl("contact", 1, "--by", "ana")
    body = {"by": "dan", "customer": "Maria", "name": "Sven", "email": "sven@example.org", "phone": "+44 20 7946 0222", "account": "Bolt",
            "owner": "dan", "comment": "Still cold", "key": "k1"}
    first = south.ask("cases", body).said
    assert first["joined"] and "reopened" not in first and south.ask("cases", body).said["repeated"]
    assert [south.ask("cases", body | other).status for other in ({"comment": "Still"}, {"email": "x@example.org"})] == [409, 409]
    assert south.ask("cases/1").status == 404
    assert south.ask("cases", body).said["case"]["owner"] is None

    alert = shop.mail("ana@example.com", "Still cold (Sven, +44 20 7946 0222")
    assert "Maria, Acme" in alert["Subject"] and "7946 0111" in text(alert)
    row, = csv.DictReader(io.StringIO(shop.output("cases", "--csv")))
    assert {"Maria", "maria@example.org", "Acme", "ANA", "Ana Lima"} <= set(row.values()), row
    assert [person["customer_name"] for person in shop.ctl("account", "Acme")["people"]] == shop.page("ana", "cases").customers() == ["Maria"]
    shop.ctl("appointment", 1, "--by", "ana", "--at", "1d")
    eventually(lambda: any(list(mail.iter_attachments()) for mail in shop.mails("maria@example.org")), "Maria gets the appointment")
    assert Page(own_page).status == 200 and not shop.mails("sven@example.org")


def test_a_new_case_shows_its_author_nothing_of_an_earlier_one_that_they_cannot_open(env: Env) -> None:
    company = Company(env)
    company.files["policies.d/one-day.conf"] = {"policy.reopens": "0 minutes"}
    company.start(*(complaint(name, "ana", mail="secret@example.org", company="Acme") for name in ("Maria", "Olga")))
    for number in 1, 2:
        company.ctl("close", number, "--by", "ana", "--outcome", "declined")
    typed = {"name": "Sven", "email": "sven@example.org", "comment": "Cold"}
    own = company.page("dan", "new").submit(customer="Maria", owner="dan", **typed).follow("Open the case")
    assert "#3" in own.text and "secret@" not in own.body and "Acme" not in own.body
    company.page("rita", "new").submit(customer="Olga", territory="ANA", **typed)
    assert "Acme" in company.page("ana").follow("Sven").text, "a complaint that the reception passes on keeps its account"


@pytest.mark.parametrize("typed", [{"name": "Maria", "email": "maria@example.org"}, {"customer": "Maria", "name": "maria"},
                                   {"customer": "Maria", "name": "The buyer", "email": "Maria@example.org"}])
def test_a_known_customer_keeps_their_account_with_another_rep(env: Env, typed) -> None:
    company = Company(env)
    company.files["policies.d/one-day.conf"] = {"policy.reopens": "0 days"}
    company.start(complaint("Maria", "ana", mail="Maria Lind <maria@example.org>", phone="+44 20 7946 0111", company="Acme"))
    company.ctl("close", 1, "--by", "ana", "--outcome", "declined")
    own = company.page("dan", "new").submit(comment="Cold", owner="dan", **typed).follow("Open the case")
    assert company.ctl("account", "Acme")["case_count"] == 2 and "7946" not in own.text


def test_complaints_stay_with_their_author_when_ids_change(env: Env) -> None:
    company = Company(env).start()
    for who, name in ("rita", "Marta"), ("pam", "Olga"):
        company.ctl("open", "--by", who, "--name", name, "--comment", "Late", "--territory", "ANA", "--key", name)
    company.people["rita"] |= {"name": "Nora Vik", "email": "nora@example.com"}
    company.people["pam"]["id"] = "1007"
    company.configure()
    company.ctl("reload", "--yes")
    Page(f"{company.url}/").submit(email="nora@example.com")
    sent = eventually(lambda: [record["body"] for record in company.receivers.records("http")
                               if "Nora Vik" in record["body"] and "/me/" in record["body"]], "her link")
    assert "Marta" not in Page(re.search(r"http[^\"]+?/me/[-\w]+", sent[0])[0]).follow("Add a case").text
    assert "Olga" in company.page("pam", "new").text
    case = company.page("ana").follow("Marta").text
    assert re.search(r"Rita Sand.{0,20} entered the complaint", case) and "by Nora" not in case
    for shown in company.output("why", "1"), company.output("export", "--case", "1"):
        assert "Rita Sand" in shown and "Nora" not in shown, shown
    assert company.ctl("open", "--by", "1007", "--name", "Olga", "--comment", "Late", "--key", "Olga")["repeated"]


def test_a_phoned_complaint_finds_its_case_and_keeps_the_survey_everywhere(env: Env) -> None:
    company = Company(env)
    company.files["sources.d/survey.conf"]["source.fields"]["value"] = {"at": "customer.value", "type": "number"}
    company.files["sources.d/survey.conf"]["source.updates"] = "7 days"
    company.files["channels.d/crm.conf"] = {"channels": ({
        "name": "crm", "sync": True, "url": company.receivers.url("/crm"), "private_network": True, "plain_http": True,
        "secret": {"file": str(env.folder / "hook.key")}},)}
    withdrawn = complaint("Marta Reis", "ana", "By mistake", id="c-1", order="B-8")
    company.start(complaint("Marta Reis", "ana", id="c-1", phone="+44 20 7946 0111", company='Acme & "Sons"', order="A-7", value=90000),
                  withdrawn, withdrawn | {"answers": {"nps": 10}}, complaint("Olga", "dan", company="Bolt"))
    assert '<datalist id="accounts"><option value="Acme &amp; &quot;Sons&quot;"></option></datalist>' in company.page("ana", "new").body
    passed = company.page("dan", "new").submit(name="marta reis", phone="020 7946 0111", comment="Still cold")
    assert "has been passed on" in passed.text and "Acme" not in passed.body
    assert not any(words in passed.text for words in ("#1", "Assigned to", "waiting for a call", "· Ana"))
    company.page("ana", "new").submit(name="Ms Reis", phone="02079460111", account="Acme", comment="Colder")

    _, row = csv.DictReader(io.StringIO(company.output("cases", "--csv")))
    assert [row[name] for name in ("Customer", "Account", "NPS", "Order number", "Comment")] == ["Marta Reis", 'Acme & "Sons"', "2", "A-7", "Colder"]
    case = company.page("ana").follow("Marta Reis").text
    assert "last survey: 2 of 10" in case and "A-7" in case
    sent = eventually(lambda: [r["body"] for r in company.receivers.records("http") if r["path"] == "/crm" and "Colder" in r["body"]], "the sync")
    response = json.loads(sent[0])["data"]["response"]
    assert response["source"] == "staff-entry"
    assert {"customer": "c-1", "nps": 2, "value": 90000, "order": "A-7", "territory": "ANA"}.items() <= response["fields"].items()


@pytest.mark.parametrize("database", ["sqlite", "postgresql"])
def test_a_response_joins_a_complaint_without_an_id_and_both_are_one_customers(env: Env, database: str) -> None:
    shop, address = Shop(env, database), "marta@example.org"
    shop.start()
    shop.ctl("open", "--by", "joe", "--name", "Marta Reis", "--email", address, "--comment", "Charged twice")
    shop.kafka.produce(shop.topic, [complaint("Marta Reis", "ana", id="c-1", mail=address)])
    eventually(lambda: shop.ctl("case", 1)["case"]["customer"] == "c-1", "the response joins the complaint")
    assert len(shop.ctl("cases")) == 1
    for who in "c-1", address:
        exported = json.dumps(shop.ctl("export", "--customer", who))
        assert "Charged twice" in exported and "Nobody called back" in exported
    assert "complaint entered" in shop.output("case", "1")
    shop.ctl("forget", "--customer", address)
    eventually(lambda: not re.search("Marta|Charged|called back", json.dumps(shop.ctl("case", 1))), "both are erased")


@pytest.mark.parametrize("database", ["sqlite", "postgresql"])
def test_the_returned_customer_id_still_finds_the_case_after_a_survey_response(env: Env, database: str) -> None:
    shop = Shop(env, database).start(complaint("Otto", "ben"))
    entry = ("open", "--by", "joe", "--name", "Marta", "--comment", "Charged twice")
    returned = shop.ctl(*entry, "--email", "marta@example.org")["case"]["customer"]
    shop.kafka.produce(shop.topic, [complaint("Marta", "ana", mail="marta@example.org")])
    eventually(lambda: shop.ctl("case", 2)["case"]["customer"] != returned, "the case takes the survey's ID")
    current = shop.ctl("case", 2)["case"]["customer"]
    assert [[case["number"] for case in shop.ctl("cases", "--customer", who)] for who in (returned, current, "al@example.org")] == [[2], [2], []]
    for _ in range(2):
        again = shop.ctl(*entry, "--customer", returned, "--key", "second")["case"]
        assert (again["number"], again["customer"]) == (2, current)


def test_the_form_says_who_gets_a_case_without_a_territory(env: Env) -> None:
    company = Company(env).start()
    for who, is_out_of_reach in (("ana", True), ("ines", False), ("cara", False)):
        form = company.page(who, "new").text
        assert "With Automatic, a new case goes to Cara Bell" in form and ("won't be able to open" in form) == is_out_of_reach
    browser = Browser(env)
    for owner, is_reachable in (("Automatic", False), ("Ana Lima", True)):
        browser("open", company.page("ana", "new").url)
        browser("fill", "Name", f"Customer of {owner}")
        browser("fill", "What is the complaint?", "Late")
        browser("select", "Owner", owner)
        saved = browser("press", "Save")
        assert ("Open the case" in saved, "Assigned to Cara Bell" in saved) == (is_reachable, not is_reachable)
