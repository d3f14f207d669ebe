"""With the configuration that init writes, no complaint of a customer who can be reached is dropped."""

from __future__ import annotations

import json
import random
import re
from datetime import UTC, datetime, timedelta

from configuration.test_plan import ctl
from files.test_first_alert import Installation
from files.test_init import init, responses, sample
from harness.chats import page as page_settings
from harness.core import Daemon, Env, eventually, raw_line
from harness.forms import Page, request
from mocks.fault_time import Faults
from web.test_page import list_token, token

SEED = 1
LIST = re.compile(r"http://[\d.:]+/list/[\w-]+")


def started(env: Env, zone: str = "UTC") -> tuple[Installation, Daemon]:
    company = Installation(env, zone)
    sample(env, *responses(name="Li", comment="Slow", phone="+44 20 7946 0958", email="li@example.com", territory="North"))
    done = init(company.etc, *company.flags, "--smtp", company.smtp, "--from", "loop@example.com", "--url", company.url, "--yes")
    assert done.returncode == 0, done
    return company, company.start()


def send(company: Installation, daemon: Daemon, records: list[dict]) -> None:
    company.kafka.produce_raw(company.topic, [raw_line(json.dumps(record).encode()) for record in records])
    eventually(lambda: daemon.metric("closedloop_responses_total") >= len(records) and daemon.is_settled(), "the records are read")


def await_next_working_day(env: Env, daemon: Daemon) -> None:
    now = datetime.now(UTC)
    then = (now + timedelta(days={4: 3, 5: 2}.get(now.weekday(), 1))).replace(hour=9, minute=30)
    restart_later(env, daemon, then - now)


def restart_later(env: Env, daemon: Daemon, delay: timedelta) -> None:
    assert daemon.stop() == 0
    faults = Faults(env.folder)
    faults.run_ahead(delay)
    daemon.environment |= faults.environment
    daemon.start()


def damaged(chance: random.Random, number: int) -> dict:
    record = {"customer_id": f"cust-{number}", "name": "Marta Reis", "phone": f"+44 20 7946 {number:04}", "email": f"m{number}@example.com",
              "nps": chance.randrange(11), "comment": "The boiler still leaks", "territory": "North"}
    for key, value in list(record.items()):
        if chance.random() < 0.15:
            del record[key]
        elif chance.random() < 0.35:
            record[key] = chance.choice((None, "", " ", str(value).upper(), str(value).lower()))
    return record | {"id": f"r{number}"}


def test_every_reachable_complaint_reaches_a_person_by_the_next_working_day(env: Env):
    chance = random.Random(SEED)
    records = [damaged(chance, number) for number in range(120)]
    owed = {}
    for record in records:
        given = {key: str(value).lower() for key, value in record.items() if value is not None and str(value).strip()}
        if (contact := given.get("phone") or given.get("email")) and (int(given["nps"]) <= 6 if "nps" in given else "comment" in given):
            owed[contact] = given
    assert sum("nps" not in given for given in owed.values()) > 10 and sum("customer_id" not in given for given in owed.values()) > 10
    company, daemon = started(env)
    send(company, daemon, records)
    await_next_working_day(env, daemon)

    def is_complete() -> bool:
        text = "\n".join(company.mails("ana", ""))
        for link in set(LIST.findall(text)):
            text += Page(link).text
        return all(contact in text.lower() for contact in owed)

    eventually(is_complete, f"Ana has read of every customer (seed {SEED})")
    assert daemon.stop() == 0


def test_one_step_opens_the_case_of_a_reviewed_response(env: Env):
    company, daemon = started(env)
    comment = "The boiler still leaks. " * 20 + "Please ring me."
    send(company, daemon, [{"id": "r1", "name": "Marta Reis", "phone": "+44 20 7946 0958", "comment": comment}])
    assert "review list of ana" in ctl(env, "why", "Marta")
    await_next_working_day(env, daemon)
    [mail] = eventually(lambda: company.mails("ana", "Marta Reis"), "Ana is asked to review it")
    page = Page(LIST.search(mail)[0])
    assert "Please ring me." in " ".join(mail.split()) and "Please ring me." in page.text and not daemon.ctl("cases")
    [button] = page.controls("review")
    assert request(page.url, [("review", str(int(button.value) + 1))])[0] == 404, "that delivery asks for no review"
    for _ in range(2):
        assert "reviewed the response and opened the case" in page.submit(review=button.value).follow("Case #1").text
    [review], [case] = daemon.ctl("reviews"), daemon.ctl("cases")
    assert (review["case"], case["source"], case["owner"]) == (1, review["source"], "ana") and case["submitted_at"] > review["submitted_at"]
    assert daemon.ctl("review", "open", review["review"])["repeated"] and "in case 1" in ctl(env, "why", "--response", "r1")
    assert "a response on a review list" in json.dumps(daemon.ctl("export", "--customer", "guest/r1"))
    assert "Nothing is missing" in ctl(env, "audit")
    daemon.ctl("forget", "--customer", "guest/r1")
    assert not daemon.ctl("reviews") and "Marta" not in Page(page.url).text and daemon.stop() == 0


def test_guests_and_colleagues_reach_a_person_and_can_be_erased(env: Env):
    company, daemon = started(env)
    records = [{"id": "r1", "nps": 0, "name": "Dora Finn", "territory": "North"},
               {"id": "r2", "nps": 0, "comment": "Gas smell at 4 Mill Lane"},
               {"id": "r3", "nps": 1, "customer_id": "acme", "name": "Yara Diaz", "email": "yara@acme.example"},
               {"id": "r4", "nps": 1, "customer_id": "acme", "name": "Carl Berg", "email": "carl@acme.example"}]
    send(company, daemon, records + records)
    assert sorted(case["customer"] for case in daemon.ctl("cases")) == ["acme", "acme", "guest/survey/r1"]
    [review] = daemon.ctl("reviews")
    assert "review list of ana" in ctl(env, "why", "--response", "r2") and "Nothing is missing" in ctl(env, "audit")
    assert "review list of ana" in ctl(env, "map", "test", "survey", sample(env, records[1]))
    eventually(lambda: any("someone else at this company" in " ".join(mail.split()) for mail in company.mails("ana", "")),
               "an alert names the colleague's case")

    for customer, words in (("guest/survey/r1", ["Dora Finn"]), (review["customer"], ["Mill Lane"]), ("acme", ["Yara", "Carl"])):
        assert all(word in json.dumps(daemon.ctl("export", "--customer", customer)) for word in words)
        daemon.ctl("forget", "--customer", customer)
    send(company, daemon, records * 3)
    assert [(case["state"], case["customer"]) for case in daemon.ctl("cases")] == [("closed", None)] * 3
    assert not daemon.ctl("reviews") and daemon.stop() == 0


def test_a_review_list_shows_each_comment_with_its_lines(env: Env):
    company, daemon = started(env)
    send(company, daemon, [{"id": name, "name": name, "phone": f"+44 20 7946 095{i}", "comment": f'The 55" screen:\n- {name}'}
                           for i, name in enumerate(("Marta", "Olga"))])
    await_next_working_day(env, daemon)
    [mail] = eventually(lambda: company.mails("ana", "review"), "Ana is asked to review them")
    assert '+44 20 7946 0950\n> “The 55" screen:\n> - Marta”\n' in mail.replace("\r", "")
    assert "“The 55&quot; screen:\n- Marta”" in Page(LIST.search(mail)[0]).body and daemon.stop() == 0


def test_only_the_reviewer_sees_and_opens_an_entry(env: Env):
    kafka, web = env.kafka(), page_settings(env)
    topic, web["url"] = env.topic(kafka), f"http://{web['listen']}"
    daemon = env.daemon(env.config(kafka, topic, env.receivers(), {
        "closedloopd.conf": {"web": web}, "rules.d/review.conf": {"rule": {"when": "exists comment", "then": "review"}}})).start()
    kafka.produce(topic, [{"response_id": "r1", "customer": {"id": "c1"}, "account": {"territory": "UKI"}, "answers": {"reason": "It leaks"}}])
    number = eventually(lambda: daemon.ctl("reviews")[0]["review"], "the response is listed")
    for who, is_asked in (("ben", False), ("joe", False), ("ana", True)):
        url = f"{web['url']}/list/{list_token(daemon, who, number)}"
        assert ("It leaks" in request(url)[2]) == is_asked and not daemon.ctl("cases")
        assert request(url, [("review", str(number))])[0] == (303 if is_asked else 404)
    assert len(daemon.ctl("cases")) == 1 and daemon.stop() == 0


def test_my_work_shows_a_review_to_its_current_reviewer(env: Env):
    kafka, web = env.kafka(), page_settings(env)
    topic, web["url"] = env.topic(kafka), f"http://{web['listen']}"
    daemon = env.daemon(env.config(kafka, topic, env.receivers(), {
        "closedloopd.conf": {"web": web}, "rules.d/review.conf": {"rule": {"when": "exists comment", "then": "review"}}})).start()
    kafka.produce(topic, [{"response_id": text, "customer": {"id": "c1"}, "account": {"territory": "UKI"}, "answers": {"reason": text}}
                          for text in ("It leaks", "It rattles")])
    number = str(eventually(lambda: daemon.ctl("queue", "ana")["reviews"][1]["review"], "both responses are listed"))
    ana, ben = (f"{web['url']}/me/{token(who)}" for who in ("ana", "ben"))
    assert "Later · 2" in Page(ana).text and "It leaks" in Page(ana).text and "It leaks" not in Page(ben).text
    daemon.ctl("away", "ana", "--until", "21d", "--delegate", "ben")
    assert "It leaks" in Page(ben).text and "It leaks" not in Page(ana).text
    assert "not on the review list" in request(ana, [("review", number)])[2] and not daemon.ctl("cases")
    for _ in range(2):
        assert request(ben, [("review", number)])[0] == 303
    [case] = daemon.ctl("cases")
    assert case["owner"] == "ben" and "Later · 1" in Page(ben).text and "already has a case: #1" in Page(ben).text
    assert daemon.stop() == 0
