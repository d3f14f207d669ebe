"""Channels with sync, and the Salesforce and HubSpot recipes, against a mock CRM."""

from __future__ import annotations

import contextlib
import json
import sqlite3
import subprocess

import pytest
from harness.company import complaint
from harness.core import DAEMON, CtlError, Daemon, Env, eventually, free_port, signature_is_right
from harness.forms import Page
from harness.group import HASTY
from harness.outbound import doctor
from mocks.crm import Crm
from storage.test_restore import replace_database
from web.test_lists import api_client

from delivery.test_customer_messages import Shop, link, text


def customers(*names: str, rep: str = "ana") -> list[dict]:
    return [complaint(name, rep, f"{name} waits", mail=f"{name.lower()}@example.org", phone=f"+44 20 5550 01{len(name):02}", company="Acme")
            for name in names]


def with_crm(env: Env, vendor: str, **recipe: object) -> tuple[Shop, Crm]:
    shop, crm = Shop(env), env.cleanup.enter_context(Crm(vendor))
    shop.files |= crm.recipe(env.folder, **recipe)
    shop.main |= crm.settings(env.folder)
    return shop, crm


def await_current(daemon: Daemon, crm: Crm, *numbers: int) -> dict[int, dict]:
    """Until exactly these cases are in the CRM, as they are. Returns their records by number."""
    cases = [daemon.ctl("case", number)["case"] for number in numbers]
    wanted = crm.expected({"outcome": None} | case for case in cases)
    eventually(lambda: not syncs(daemon, "pending") and crm.cases() == wanted, "the CRM is current")
    found = crm.cases("name", "phone", "email", "comment", "confirmation", "closed_at", "customer", "account", "score")
    return {case["number"]: found[case["id"]] for case in cases}


def syncs(daemon: Daemon, state: str) -> list[dict]:
    return [row for row in daemon.ctl("deliveries", "--limit", 200) if row["message"] == "sync" and row["state"] == state]


def close(daemon: Daemon, number: int, outcome: str = "recovered") -> None:
    daemon.ctl("contact", number, "--by", "ana")
    daemon.ctl("close", number, "--by", "ana", "--outcome", outcome, "--cause", "billing")


@pytest.mark.parametrize(("vendor", "instances"), [("salesforce", 1), ("hubspot", 2)])
def test_the_crm_equals_the_cases_after_changes_an_outage_and_a_kill(env: Env, vendor: str, instances: int) -> None:
    shop, crm = with_crm(env, vendor)
    if instances == 2:
        store = env.postgres().conninfo()
        files = shop.files | {"people.csv": list(shop.people.values())}
        daemons = [env.instance(name, store, shop.kafka, shop.topic, shop.receivers, files | {"closedloopd.conf": shop.main | HASTY | more}).start()
                   for name, more in (("a", {}), ("b", {"metrics.listen": None, "web": shop.main["web"] | {"listen": f"127.0.0.1:{free_port()}"}}))]
        shop.ctl = daemons[0].ctl
    else:
        daemons = [shop.start().daemon]
    a, b = daemons[0], daemons[-1]
    untidy = complaint("Zoë 😀" * 30, "ana", 'Two\nlines, "quoted"', mail="none", phone="0" * 60, id="zoe")
    shop.produce(*customers("Assigned", "Amended", "Undone", "Confirms", "Rejects", "Corrected", "Erased", "Joined"), untidy,
                 *customers("Shadow", rep="quiet"))
    live = range(1, 10)
    assert await_current(a, crm, *live)[7]["email"] == "erased@example.org"

    crm.delay = 0.1                                     # so that changes meet requests that are under way
    for number in 2, 3, 4, 5:
        close(daemons[number % instances], number)
    b.ctl("assign", 1, "--by", "joe", "--to", "ben")
    records = await_current(a, crm, *live)
    assert all(records[number]["closed_at"] for number in (2, 3, 4, 5))

    crm.is_down = True
    a.ctl("amend", 2, "--by", "ana", "--outcome", "partly")
    b.ctl("undo", 3, "--by", "ana")
    for name, answer in ("confirms", "yes"), ("rejects", "no"):
        Page(link(shop.mail(f"{name}@example.org", "Have we resolved your problem?"))).submit(resolved=answer)
    a.ctl("correct", 6, "--by", "ana", "--phone", "+44 20 5550 0999")
    b.ctl("note", 7, "--by", "ana", "--note", "Called")
    b.ctl("forget", "--customer", "Erased")
    shop.produce(complaint("Joined", "ana", "Still waiting"), *customers("During", rep="dan"))
    shop.mail("dan@example.com", "During")
    eventually(lambda: crm.requests[-1][1] == 503, "the outage is noticed")
    crm.is_down, crm.throttle = False, 1
    live = [*live, 11]
    records = await_current(a, crm, *live)
    assert records[3]["closed_at"] is None and [records[number]["confirmation"] for number in (3, 4, 5)] == [None, "yes", "no"]
    assert (records[6]["phone"], records[8]["comment"]) == ("+44 20 5550 0999", "Still waiting")
    assert [records[7][name] for name in ("name", "phone", "email", "comment", "customer", "account")] == [None] * 6
    assert [records[8][name] for name in ("customer", "account", "score")] == ["Joined", "Acme", "2 of 10"]

    crm.delay = 2                                       # the old state is applied after its sender has died
    a.ctl("assign", 1, "--by", "joe", "--to", "cleo")
    eventually(lambda: crm.busy, "a request is under way")
    for daemon in daemons:
        daemon.kill()
    crm.delay = 0
    for daemon in daemons:
        daemon.start()
    b.ctl("assign", 1, "--by", "joe", "--to", "eva")
    assert await_current(a, crm, *live)[1]["owner_email"] == "eva@example.com"
    assert not crm.overlaps and not crm.busy and not syncs(a, "failed")
    assert "sync" not in json.dumps(a.ctl("case", 1))


@pytest.mark.parametrize("vendor", ["salesforce", "hubspot"])
def test_a_refusal_is_a_problem_until_a_retry_sends_the_current_state(env: Env, vendor: str) -> None:
    shop, crm = with_crm(env, vendor, is_limited=True)
    reader = api_client(shop)
    shop.start(*customers("Marta", "Nils", "Olga"))
    await_current(shop.daemon, crm, 1, 2, 3)
    marta, nils, olga = (shop.ctl("case", number)["case"]["id"] for number in (1, 2, 3))
    crm.errors = {marta: "refused", nils: "locked", olga: "ambiguous" if vendor == "salesforce" else "refused"}
    for number in 1, 2, 3:
        shop.ctl("contact", number, "--by", "ana")
    eventually(lambda: len(syncs(shop.daemon, "failed")) == 2 and syncs(shop.daemon, "pending")[0]["attempts"], "two fail, one waits")
    assert "A region is required" in shop.output("deliveries", "--case", "1") and "A region is required" not in env.logs()
    listed = json.dumps(reader.ask("deliveries?failed=true").said)
    assert "sync" in listed and "region" not in listed

    receipt = " ".join(shop.output("forget", "--customer", "Olga").split())      # refused again, but no reply of the CRM is kept
    assert f"{vendor}: blanking is queued" in receipt and f"channel:{vendor}" not in receipt
    eventually(lambda: len(syncs(shop.daemon, "failed")) == 2, "the erasure fails")
    eventually(lambda: "A region is required" in shop.output("status"), "status has the CRM's words")
    assert "region" not in shop.output("deliveries", "--case", "3")
    crm.errors = {"*": "quota"}
    assert shop.ctl("retry", "--failed")["queued"] == 2
    eventually(lambda: "channel_blocked" in json.dumps(shop.ctl("status")["troubles"]), "the quota blocks the channel")
    assert "escalation step" not in " ".join(shop.output("status").partition("  why")[0].split())
    crm.errors = {}
    assert await_current(shop.daemon, crm, 1, 2, 3)[3]["name"] is None
    eventually(lambda: not shop.ctl("status")["troubles"], "all is well")


def test_existing_cases_arrive_when_sync_is_switched_on_and_after_a_restore(env: Env) -> None:
    shop, crm = Shop(env), env.cleanup.enter_context(Crm("salesforce"))
    shop.main |= crm.settings(env.folder)
    shop.start(*customers("Open", "Closed", "Later"), *customers("Shadow", rep="quiet"))
    close(shop.daemon, 2)
    with pytest.raises(CtlError, match="no channel has sync"):
        shop.ctl("sync")
    without = shop.files

    def reload(files: dict) -> None:
        shop.files = files
        shop.configure()
        shop.ctl("reload")

    reload(without | crm.recipe(env.folder))
    await_current(shop.daemon, crm, 1, 3)
    sent = len(crm.requests)
    warnings = subprocess.run([DAEMON, "-t", "-c", shop.daemon.config], capture_output=True, text=True, check=True).stderr
    assert "salesforce" not in warnings
    with pytest.raises(CtlError, match="would leave a record"):
        shop.ctl("notify", "test", "salesforce", "ana")
    with pytest.raises(CtlError, match="shadow"):
        shop.ctl("sync", 4)
    assert "nothing was sent" in doctor(shop.daemon)['channel "salesforce"'] and len(crm.requests) == sent

    reload(without)
    close(shop.daemon, 3)
    reload(without | crm.recipe(env.folder))
    await_current(shop.daemon, crm, 1, 3)
    assert "sending all cases" in shop.output("sync", "--all")
    await_current(shop.daemon, crm, 1, 2, 3)

    shop.ctl("backup", env.folder / "backup")
    close(shop.daemon, 1)
    shop.ctl("forget", "--customer", "Closed")
    await_current(shop.daemon, crm, 1, 2, 3)
    crm.records[shop.ctl("case", 2)["case"]["id"]]["SuppliedName"] = "as if the erasure had not arrived"
    replace_database(env, shop.daemon, env.folder / "backup")
    shop.start()
    records = await_current(shop.daemon, crm, 1, 2, 3)
    assert records[1]["state"] == "open" and records[2]["name"] is None

    shop.people["a-7"] = shop.people.pop("ana") | {"id": "a-7"}         # the same address is the same person
    shop.people["a-7"]["name"] = "Ana Souza"
    shop.main["routes"][0]["owner"] = shop.files["territories.csv"][0]["owner"] = "a-7"
    reload(shop.files)
    eventually(lambda: {record["Loop_Owner__c"] for record in crm.records.values()} == {"Ana Souza"}, "the new ID is a change")


def test_the_default_body_has_the_case_and_a_field_can_address_the_record(env: Env) -> None:
    shop = Shop(env)
    shop.main["web"] |= {"user_header": "X-Forwarded-Email"}
    shop.files["channels.d/crm.conf"] = {"channels": ({
        "name": "crm", "sync": True, "url": shop.receivers.url("/orders/{{field_order}}"), "private_network": True, "plain_http": True,
        "secret": {"file": str(env.folder / "hook.key")}},)}
    shop.start(complaint("Marta", "ana", order="A/7"), complaint("Nils", "ana", order=".."), complaint("Olga", "ana"))

    def received() -> list[dict]:
        return [record for record in shop.receivers.records("http") if record["path"].startswith("/orders")]

    eventually(lambda: syncs(shop.daemon, "failed") and syncs(shop.daemon, "dropped") and received(), "two have no address")
    assert "none of the case's responses has the field" in shop.output("deliveries", "--case", "3")
    assert "variable in url" in shop.output("deliveries", "--failed")
    shop.ctl("contact", 1, "--by", "ana")
    eventually(lambda: len(received()) == 2, "the contact is sent")
    assert {record["path"] for record in received()} == {"/orders/A%2F7"} and len({record["headers"]["webhook-id"] for record in received()}) == 2
    assert signature_is_right(received()[1], env.secret())
    body = json.loads(received()[1]["body"])
    assert body["type"] == "case.changed" and body["data"]["response"]["fields"]["name"] == "Marta"
    wanted = {"state": "contacted", "closed_at": None, "erased": False, "url": f"{shop.url}/c/1",
              "owner": {"id": "ana", "name": "Ana Lima", "email": "ana@example.com", "is_group": False}}
    assert wanted.items() <= body["data"]["case"].items()

    shop.produce(complaint("Marta", "ana", "Again", order="B/8"))
    eventually(lambda: len(received()) == 3, "the second response is sent")
    assert received()[2]["path"] == "/orders/A%2F7"


def test_a_refused_erasure_stays_a_problem_until_it_is_dismissed(env: Env) -> None:
    shop, crm = with_crm(env, "salesforce")
    shop.start(*customers("Marta", "Nils"))
    await_current(shop.daemon, crm, 1, 2)

    def problems() -> dict[str, str]:
        return {problem["problem"]: problem["words"] for problem in shop.ctl("status")["troubles"]}

    crm.errors = {shop.ctl("case", 1)["case"]["id"]: "refused"}
    shop.ctl("forget", "--customer", "Marta")
    eventually(lambda: syncs(shop.daemon, "failed"), "the erasure is refused")
    shop.ctl("contact", 2, "--by", "ana")
    shop.mail("otto@example.com", "accepts other cases")
    assert not [mail for mail in shop.mails("otto@example.com") if "resolved:" in text(mail)]

    assert shop.daemon.stop() == 0
    with contextlib.closing(sqlite3.connect(shop.daemon.store)) as database, database:
        database.execute("UPDATE delivery SET ended_at = ended_at - 10 * 86400000000 WHERE state = 2")
    shop.start()
    eventually(lambda: "1 erasure" in problems().get("notifications_given_up", ""), "ten days later it is still a problem")

    crm.is_down = True
    shop.ctl("note", 2, "--by", "ana", "--note", "Called")
    eventually(lambda: "channel_failing" in problems(), "the outage is noticed")
    shop.files = {name: content for name, content in shop.files.items() if "salesforce" not in name}
    shop.configure()
    shop.ctl("reload", "--yes")
    eventually(lambda: list(problems()) == ["notifications_given_up"], "only the erasure outlasts the channel")
    shop.ctl("audit", "--dismiss")
    eventually(lambda: not problems(), "all is well")


def test_untidy_responses_and_a_sign_in_page_lose_nothing(env: Env) -> None:
    shop, crm = with_crm(env, "salesforce")
    crm.errors = {"*": "page"}
    addresses = ["foo@bar", "john@gmail.c", "a" * 60 + "@" + "b" * 30 + ".org"]
    shop.start(*customers("Marta"), *(complaint(f"Typo{i}", "ana", mail=mail) for i, mail in enumerate(addresses)))
    eventually(lambda: any("HTML page" in (row["detail"] or "") for row in syncs(shop.daemon, "pending")), "the page is no success")
    crm.errors = {}
    shop.produce(complaint("Marta", "ana", ""))
    eventually(lambda: shop.ctl("case", 1)["case"]["responses"] == 2, "a score has joined")
    records = await_current(shop.daemon, crm, 1, 2, 3, 4)
    assert [record["email"] for record in records.values()] == ["marta@example.org", None, None, None]
    assert records[1]["comment"] == "Marta waits"

    shop.ctl("open", "--by", "ana", "--customer", "Marta", "--name", "Her colleague", "--comment", "Phoned")
    record = await_current(shop.daemon, crm, 1, 2, 3, 4)[1]
    assert [record[name] for name in ("comment", "name", "email")] == ["Phoned", "Marta", "marta@example.org"]

    close(shop.daemon, 1)
    del shop.people["ana"]
    shop.main["routes"][0]["owner"] = shop.files["territories.csv"][0]["owner"] = "ben"
    shop.configure()
    shop.ctl("reload", "--yes")
    shop.ctl("sync", 1)
    key = shop.ctl("case", 1)["case"]["id"]
    eventually(lambda: not crm.records[key]["Loop_Owner_Email__c"], "the leaver's case is sent")
    assert crm.records[key]["Loop_Owner__c"] == "Ana Lima"


def test_retention_blanks_records_whose_deliveries_a_restore_has_lost(env: Env) -> None:
    shop, crm = Shop(env), env.cleanup.enter_context(Crm("salesforce"))
    shop.main |= crm.settings(env.folder)
    shop.start(complaint("Marta", "ana", hours_ago=40 * 24))
    shop.ctl("close", 1, "--by", "ana", "--outcome", "duplicate")
    key = shop.ctl("case", 1)["case"]["id"]
    shop.ctl("backup", env.folder / "backup")
    assert shop.daemon.stop() == 0
    crm.records[key] = {"SuppliedName": "sent after the backup"}
    shop.files |= crm.recipe(env.folder)
    shop.configure()
    output = subprocess.run([DAEMON, "-c", shop.daemon.config, "--restore", env.folder / "backup"], check=True, capture_output=True, text=True)
    assert 'sync channels ("salesforce")' in output.stdout + output.stderr
    shop.start()
    shop.mail("otto@example.com", 'sync channels ("salesforce")')

    assert shop.daemon.stop() == 0
    shop.main["retention"] = {"comments": "30 days", "people": "30 days"}
    shop.start()
    eventually(lambda: not crm.records[key]["SuppliedName"], "the record is blanked")
