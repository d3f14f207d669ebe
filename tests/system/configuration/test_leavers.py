"""A person whose status in people.csv is inactive has left."""

from __future__ import annotations

import json
import re
import sqlite3
from contextlib import closing

import pytest
from delivery.test_customer_messages import DATABASES, Shop
from harness.company import Company, complaint, day
from harness.core import Env, eventually
from harness.forms import Page
from web.test_page import Phone, link_to

from configuration.test_imports import hints, owners, reload, sent


def staff(company: Company) -> set[str]:
    return {each["id"] for each in company.ctl("people")["people"]}


def test_an_inactive_status_ends_alerts_and_links_and_moves_the_cases(env: Env) -> None:
    company = Company(env).start(complaint("c1", "ana"), complaint("c2", "ben"), complaint("c3", "dan"))
    link = Phone(link_to(company.receivers, "ana"))
    company.people["ana"]["status"] = "Terminated"
    company.people["ben"] |= {"status": "Terminated", "until": day(9)}
    company.people["dan"]["status"] = "Active, not billable"
    reload(company)
    eventually(lambda: owners(company) == {1: "cara", 2: "ben", 3: "dan"}, "only Ana's case moves")
    assert link.ask().status == 404 and "person ana" not in hints(company)

    assert company.daemon.stop() == 0
    company.daemon.start()
    company.produce(complaint("Norma", "ana"))
    assert owners(company)[4] == "cara" and "config_partly_rejected" not in json.dumps(company.ctl("status"))
    assert "Norma" not in json.dumps([message for message in sent(company) if message["data"]["recipient"]["id"] == "ana"])

    company.people["ana"]["status"] = "Active"
    reload(company)
    company.produce(complaint("c5", "ana"))
    assert owners(company)[5] == "ana"


def test_untidy_exports_name_the_right_leavers(env: Env) -> None:
    company = Company(env).start()
    everybody = staff(company)
    header = "id,name,email,channels,manager,Hire Date,Termination Date,Status,Enabled\n"
    others = "".join(f"{who},{row['name']},{who}@example.com,hook-ana,ines,,,Active,True\n" for who, row in company.people.items() if who != "eva")
    for has_left, *rows in (
            (True, ",,Full-time,False"),
            (True, ",9999-12-31,Terminated,True"),
            (False, "2023-01-01,2022-12-31,Active,True"),       # hired again
            (False, ",,On leave,False"),
            (False, ",,Terminated,", ",,Active,"),
            (False, ",,Active,", ",,Terminated,"),
            (False, ",,Active,", ",,Primary,"),
            (False, "2019-01-01,,Terminated,", f"2023-01-01,{day(90)},Active,"),
            (True, "2019-01-01,2022-12-31,Active,", "2023-01-01,,Terminated,"),
            (False, f",{day(5)},Active,", f"{day(6)},,Terminated,")):
        (env.folder / "etc/people.csv").write_text(header + others + "".join(f"eva,Eva Berg,eva@example.com,hook-ana,mia,{row}\n" for row in rows))
        company.ctl("reload")
        assert everybody - staff(company) == ({"eva"} if has_left else set()), rows
        assert "person eva" not in hints(company), rows


def record_make_old(env: Env, shop: Shop, database: str) -> None:
    """Release 0.8.0 stored no is_inactive in its record of the people."""
    for file in env.folder.glob("*.in-force/known-people.json"):
        file.write_text(re.sub(r'"is_inactive":\w+,', "", file.read_text()))
    statement = """UPDATE meta SET value = replace(value, '"is_inactive":false,', '') WHERE key = 'known people'"""
    if database == "postgresql":
        env.database.sql(statement)
    else:
        with closing(sqlite3.connect(shop.daemon.store)) as connection, connection:
            connection.execute(statement)


def upgraded(env: Env, database: str, *inactive: str) -> Shop:
    """Starts on what 0.8.0 left behind: it had accepted the statuses, and ignored them."""
    shop = Shop(env, database)
    for who in inactive:
        shop.people[who]["status"] = "Terminated"
    shop.main["columns"] = {"people": {"status": "-"}}
    shop.start(complaint("c1", "ana"))
    assert shop.daemon.stop() == 0
    record_make_old(env, shop, database)
    del shop.main["columns"]
    return shop.start()


@DATABASES
def test_at_the_upgrade_a_large_change_waits_for_confirmation(env: Env, database: str) -> None:
    shop = upgraded(env, database, "ana", "ben", "dan", "eva")
    for _ in range(2):
        assert "4 of 13 removed" in json.dumps(shop.ctl("status")) and owners(shop) == {1: "ana"}
        assert shop.daemon.stop() == 0
        shop.start()
    shop.ctl("reload", "--yes")
    eventually(lambda: owners(shop) == {1: "cara"}, "the change is confirmed")
    assert shop.daemon.stop() == 0
    assert "removed" not in json.dumps(shop.start().ctl("status")) and "ana" not in staff(shop)


@DATABASES
def test_at_the_upgrade_a_small_change_applies(env: Env, database: str) -> None:
    shop = upgraded(env, database, "ana")
    eventually(lambda: owners(shop) == {1: "cara"}, "the case moves")


@pytest.mark.parametrize("how", ["status", "until", "deleted"])
def test_a_manager_keeps_the_closed_cases_of_a_leaver(env: Env, how: str) -> None:
    company = Company(env).start(complaint("Marta", "ana", "The boiler leaks.", company="Hotel Sol"))
    company.ctl("contact", 1, "--by", "ana", "--note", "A new valve")
    company.ctl("close", 1, "--by", "ana", "--outcome", "recovered", "--cause", "billing")
    url = company.page("joe", "cases", "state=closed").follow("Marta").url
    if how == "deleted":
        del company.people["ana"]
    else:
        company.people["ana"] |= {"status": "Terminated"} if how == "status" else {"until": day(-2)}
    company.configure()
    company.ctl("reload", "--yes")

    text = Page(url).text
    assert all(words in text for words in ("The boiler leaks.", "A new valve", "Ana Lima")), text
    for reader in ("joe", "ines"):
        assert "Marta" in company.page(reader, "cases", "state=closed&search=boiler").text
    assert "Marta" in company.output("account", "Hotel Sol", "--for", "joe")
    for reader in ("mia", "ben"):
        assert "Marta" not in company.page(reader, "cases", "state=closed").text
