"""Links, reply addresses and buttons end when their holder's email address changes."""

from __future__ import annotations

import http.client
import json
import time
from contextlib import closing
from datetime import timedelta

import pytest
from delivery.test_customer_messages import Shop, link, text
from harness.chats import page, secret_file
from harness.company import Company, complaint, day
from harness.core import Env, eventually
from harness.forms import Page
from harness.reply_team import reply_to
from intake.test_review import restart_later
from replies import test_chat_buttons as chat
from replies.test_cover import ANA, Office

from web.test_page import case_token, token

NEW = "ana.lima@example.com"
LIST = "links in earlier messages no longer work"


def change_address(shop: Shop, address: str, who: str = "ana") -> None:
    shop.people[who] |= {"email": address}
    shop.configure()
    shop.ctl("reload", "--yes")


def assert_has_ended(url: str) -> None:
    shown = Page(url)
    assert shown.status == 410 and "Marta" not in shown.body and "/me/" not in shown.body
    assert Page(url, [("result", "lost")]).status == 410


@pytest.mark.parametrize("database", ["sqlite", "postgresql"])
def test_links_end_and_the_open_work_is_listed_once(env: Env, database: str) -> None:
    shop = Shop(env, database).start(complaint("Marta", "ana"), complaint("Otto", "ben"))
    shop.ctl("contact", 2, "--by", "ben")
    shop.ctl("refer", 2, "--by", "ben", "--to", "ana", "--what", "A refund", "--due", "2 days")
    old, bens = link(shop.mail(ANA, "Marta")), link(shop.mail("ben@example.com", "Otto"))
    Page(shop.url + "/").submit(email=ANA)
    old_work = link(shop.mail(ANA, "sign-in link"))

    change_address(shop, NEW)
    change_address(shop, "finn.shaw@example.com", "finn")
    assert_has_ended(old)
    assert_has_ended(old_work)
    assert Page(bens).status == 200
    listed = shop.mail(NEW, LIST)
    assert "Marta (#1)" in text(listed) and "Otto (#2)" in text(listed) and "Marta (#1)" in listed.get_body(("html",)).get_content()
    assert "Marta" in Page(link(listed)).text

    Page(old).submit(result="new-link")
    assert "Marta" in Page(link(shop.mail(NEW, "sign-in link"))).text

    shop.kill()
    assert_has_ended(old)
    assert Page(link(listed)).status == 200
    shop.produce(complaint("Zoe", "ana"))
    assert "Zoe" in Page(link(shop.mail(NEW, "Zoe"))).text
    assert sum(LIST in " ".join(text(mail).split()) for mail in shop.mails(NEW)) == 1
    assert not shop.mails("finn.shaw@example.com"), "he has no work"


def test_each_change_ends_the_links_before_it_even_within_a_minute(env: Env) -> None:
    office = Office(env)
    change_address(office, NEW)
    second = link(office.mail(NEW, LIST))
    change_address(office, ANA)
    assert Page(link(office.mail(ANA, LIST))).status == 200
    assert_has_ended(second)
    assert_has_ended(link(office.alert))


def test_other_capitals_or_another_id_end_nothing(env: Env) -> None:
    office = Office(env)
    change_address(office, "Ana@Example.com")
    office.people["ana"] |= {"id": "4711"}
    office.files["territories.csv"][0]["owner"] = "4711"
    change_address(office, ANA)
    assert "Marta" in Page(link(office.alert)).text
    office.reply(office.alert, "I spoke to them")
    assert office.case()["state"] == "contacted"


def test_a_change_while_the_service_is_stopped_counts(env: Env) -> None:
    office = Office(env)
    office.people["ana"] |= {"email": NEW}
    office.kill()
    assert_has_ended(link(office.alert))
    assert "Marta" in Page(link(office.mail(NEW, LIST))).text


def test_a_dated_row_changes_the_address_on_its_day(env: Env) -> None:
    office = Office(env)
    office.people["later"] = office.people["ana"] | {"email": NEW, "from": day(2)}
    office.people["ana"] |= {"until": day(1)}
    change_address(office, ANA)
    assert Page(link(office.alert)).status == 200
    restart_later(env, office.daemon, timedelta(days=3))
    assert Page(link(office.mail(NEW, LIST))).status == 200
    assert_has_ended(link(office.alert))


def test_a_reply_address_ends_too(env: Env) -> None:
    office = Office(env)
    change_address(office, NEW)
    office.reply(office.alert, "I spoke to them")
    office.hand_in(reply_to(office.alert, "I spoke to them", From=NEW))
    refusal = eventually(lambda: [mail for mail in office.mails(NEW) if "reply was not recorded because" in f"{mail['Subject']} {text(mail)}"], "she is told")[0]
    assert office.case()["state"] == "open"

    office.reply(refusal, "I spoke to them")
    assert office.case()["state"] == "contacted"


def test_a_button_ends_too(env: Env) -> None:
    office = chat.Office(env, "slack-app", token=secret_file(env, "bot-token", "xoxb-hunter2"),
                         signing_secret=secret_file(env, "signing", chat.SIGNING))
    eventually(lambda: office.daemon.ctl("deliveries")[0]["state"] == "accepted", "the alert is accepted")
    people = office.daemon.config.parent / "people.csv"
    people.write_text(people.read_text(encoding="utf-8").replace(ANA, NEW), encoding="utf-8")
    office.daemon.ctl("reload", "--yes")
    assert office.press(chat.buttons(office.alert)["I spoke to them"]) == 200
    eventually(lambda: "before your email address changed" in json.dumps(office.got(chat.POST)), "she is told")
    assert office.case()["state"] == "open"

    office.daemon.ctl("assign", 1, "--to", "joe")
    office.daemon.ctl("assign", 1, "--to", "ana")

    def newest_alert() -> dict | None:
        alerts = [message for message in office.got(chat.POST)[1:] if "@ana" in json.dumps(message) and "Not mine" in json.dumps(message)]
        return alerts[-1] if alerts else None
    assert office.press(chat.buttons(eventually(newest_alert, "she gets a new alert"))["I spoke to them"]) == 200
    assert office.case()["state"] == "contacted"


def test_each_row_at_an_address_gets_a_sign_in_link(env: Env) -> None:
    shop = Shop(env)
    shop.people["adm-alima"] = shop.people["ana"] | {"id": "adm-alima", "name": "Ana Lima (Admin)"}
    shop.start(complaint("Marta", "ana"))
    Page(shop.url + "/").submit(email=ANA.upper())
    pages = {mail["Subject"]: Page(link(mail)).text for mail in (shop.mail(ANA, "sign-in link", count) for count in (1, 2))}
    assert {subject: "Marta" in shown for subject, shown in pages.items()} == {
        "Your sign-in link: Ana Lima": True, "Your sign-in link: Ana Lima (Admin)": False}


def test_instances_agree_on_the_change_and_send_one_list(env: Env) -> None:
    kafka, receivers = env.kafka(), env.receivers()
    topic, web = env.topic(kafka), {name: page(env) for name in "ab"}
    database = env.postgres().conninfo()
    daemons = [env.instance(name, database, kafka, topic, receivers, {"closedloopd.conf": {"web": web[name]}}).start() for name in web]
    kafka.produce(topic, [complaint("Marta", "uki")])
    eventually(lambda: [row for row in daemons[0].ctl("deliveries") if row["state"] == "accepted"], "Ana is alerted")
    old = token("ana", until=time.time() + 13 * 86400)
    assert [Page(f"http://{site['listen']}/me/{old}").status for site in web.values()] == [200, 200]

    for daemon in daemons:
        people = daemon.config.parent / "people.csv"
        people.write_text(people.read_text(encoding="utf-8").replace(ANA, NEW), encoding="utf-8")
        daemon.ctl("reload", "--yes")
    listed = eventually(lambda: [json.loads(record["body"]) for record in receivers.records("http") if LIST in record["body"]], "the list")
    new = listed[0]["data"]["url"].rsplit("/", 1)[1]
    for site in web.values():
        assert [Page(f"http://{site['listen']}/me/{each}").status for each in (old, new)] == [410, 200]
    assert sum(row["message"] == "signal" for row in daemons[1].ctl("deliveries")) == 1


def test_a_login_is_for_the_row_with_duties_and_ends_with_its_address(env: Env) -> None:
    shop = Shop(env)
    shop.main["web"] |= {"user_header": "X-Email"}
    shop.people["adm-alima"] = shop.people["ana"] | {"id": "adm-alima", "name": "Ana Lima (Admin)"}
    shop.start(complaint("Marta", "ana"))

    def get(path: str, headers: dict[str, str]) -> http.client.HTTPResponse:
        connection = env.cleanup.enter_context(closing(http.client.HTTPConnection(shop.listen, timeout=60)))
        connection.request("GET", path, headers=headers)
        return connection.getresponse()
    cookie = {"Cookie": get("/", {"X-Email": ANA}).headers["Set-Cookie"].split(";")[0]}
    assert b"Marta" in get("/me/", cookie).read()
    change_address(shop, NEW)
    assert get("/me/", cookie).status == 303


def test_each_expired_link_is_renewed_once(env):
    company = Company(env).start(complaint("Marta", "ana"), complaint("Olga", "ana"))
    expired = [f"{company.url}/c/{case_token(company, 'ana', number, until=1e9)}" for number in (1, 2)]
    for url in expired * 3:
        assert "Check your messages" in Page(url).submit(result="new-link").text
    eventually(company.daemon.is_settled, "the links are sent")
    bodies = [json.loads(record["body"]) for record in company.receivers.records("http")]
    titles = [Page(body["data"]["url"]).text.split()[1] for body in bodies if body["type"] == "link"]
    assert set(titles) == {"Marta", "Olga"} and len(titles) <= 4, "each is sent again only if a ten-minute period ends meanwhile"
