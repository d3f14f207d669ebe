"""The database of each release opens whole, and its open cases continue. upgrade.py describes the fixtures."""

import json
import re
import shutil
import sqlite3
import subprocess
import time
from contextlib import closing
from urllib.parse import urlsplit

import pytest
from harness.core import CTL
from harness.forms import Page
from harness.patience import eventually
from harness.postgres import Postgres
from mocks.fault_time import Faults
from web.test_page import Phone

from compatibility.upgrade import ACTIONS, ALL_DELIVERIES, FIXTURES, Installation, database_dump

STABLE = ("number", "id", "state", "owner", "customer", "severity", "rule", "submitted_at", "window_ends_at", "contacted_at", "outcome")
STABLE_IF_PRESENT = ("resolve_by", "customer_confirmed")
REVENUE = ("kept", "at_risk", "lost")
# PostgreSQL refuses UPDATE and DELETE on these tables once they are in a publication.
WITHOUT_REPLICA_IDENTITY = ("SELECT relname FROM pg_class c WHERE relkind = 'r' AND relnamespace = 'public'::regnamespace "
                            "AND NOT EXISTS (SELECT FROM pg_index WHERE indrelid = c.oid AND indisprimary AND relreplident = 'd')")


def shape(value, path=""):
    """Every path with its JSON type. The elements of a list share one path."""
    found = {path: "number" if type(value) in (int, float) else type(value).__name__}
    children = value.items() if isinstance(value, dict) else [("[]", item) for item in value] if isinstance(value, list) else []
    for key, child in children:
        found |= shape(child, f"{path}/{key}")
    return found


def assert_only_grown(old, new, what):
    now = shape(new)
    broken = [path for path, kind in shape(old).items()
              if path not in now or (kind != now[path] and "NoneType" not in (kind, now[path]))]
    assert not broken, f"{what}: {broken}"


def restored(env, release, database, more_options="", more_sql="", days_later=0, meanwhile=lambda site: None):
    """The daemon runs on the release's data, at a time when the reminders of the open cases are due."""
    before = json.loads((FIXTURES / release / f"{database}.json").read_text())
    dump = (FIXTURES / release / f"{database}.sql").read_text() + more_sql
    server = env.cleanup.enter_context(Postgres(env.folder / "postgres.txt")) if database == "postgresql" else None
    clock = Faults((server or env).folder)       # links expire, so the clocks are set back to the day of the recording
    clock.clock(before["at"] + 200 + days_later * 86400 - time.time())
    # The machine has just booted. With an uptime longer than the recording's age, the daemon would infer a clock step.
    clock.set(is_synchronised=1, boot_us=(60 - time.clock_gettime(time.CLOCK_BOOTTIME)) * 1_000_000)
    env.database = server
    site = Installation(env, release, "127.0.0.1:1", server)
    site.daemon.config.write_text(site.daemon.config.read_text() + more_options)
    if server:
        for path in clock.environment.values():
            shutil.chown(path, server.folder.owner())
        server.how["env"] |= clock.environment
        server.start()
        (server.folder / "dump.sql").write_text(dump)
        server.sql(r"\i dump.sql", user="closedloop")
        server.sql("CREATE PUBLICATION everything FOR ALL TABLES")
    else:
        site.daemon.store.touch(0o600)
        with closing(sqlite3.connect(site.daemon.store)) as store:
            store.execute("PRAGMA secure_delete = ON")      # Debian's default; without it, loading leaves stale copies of rows
            store.executescript(dump)
        site.daemon.environment |= clock.environment
    site.daemon.start(is_ready=False)
    meanwhile(site)
    eventually(lambda: site.daemon.get("/healthz")[0] == 200 or site.daemon.process.poll(), "the daemon has started")
    assert site.daemon.process.poll() is None, site.daemon.log_tail()
    assert not server or server.sql(WITHOUT_REPLICA_IDENTITY) == ""
    return site, before


def reminders(site):
    if site.query("status")["clock"]["in_doubt"]:
        site.query("clock trust")
    return {note["data"]["case"]["number"]: note for note in site.notifications() if note["type"] == "case.reminded"}


def chat_reminder(site):
    return site.receivers.await_records(1, "http", "/chat")[0]["body"]


def upgraded(env, release, database="sqlite"):
    site, before = restored(env, release, database)
    eventually(lambda: {5, 6} <= set(reminders(site)), "open cases continue with their next step")
    assert not {1, 2} & set(reminders(site))
    assert not [note for note in site.notifications() if note["type"] == "case.opened"], "no alert is repeated"
    assert_only_grown(before["notifications"][0], reminders(site)[5], "webhook body")

    eventually(lambda: database == "sqlite" or site.query("status")["instances"], "status lists the instance")
    if before["output"]["status"].get("audit", {}).get("sources"):
        eventually(lambda: site.query("status")["audit"]["sources"], "status has loaded the audit summary")
    before["output"]["status"]["kafka"]["partitions"] = []      # the release's Kafka cluster is gone
    for command, old in before["output"].items():
        assert_only_grown(old, site.query(command), command)
    for command in (command for command in before["output"] if command.startswith("case ")):
        old, new = before["output"][command], site.query(command)
        assert [old["case"].get(key) for key in STABLE] == [new["case"].get(key) for key in STABLE]
        assert all(old["case"][key] == new["case"][key] for key in STABLE_IF_PRESENT if key in old["case"])
        history = [[(event["at"], event["kind"], event["by"]) for event in case["events"]] for case in (old, new)]
        assert history[0] == history[1][:len(history[0])]

    events = site.query("case 1")["events"]
    site.daemon.ctl(*ACTIONS[0])
    site.query("contact 1 --by ana --key crm-1")
    assert site.query("case 1")["events"] == events, "a stored key is recognised, also with fewer fields"
    site.query("contact 6 --by ana")
    assert site.query("case 6")["case"]["state"] == "contacted"
    return site, before


def test_from_3f9903bd(env):
    site, _ = upgraded(env, "3f9903bd")
    text = chat_reminder(site)
    assert "Bitte anrufen" in text, "a German reader gets the custom template"
    assert "Kommentar: „Nobody called back.“" in text, text
    assert "people.csv" in env.logs(), "the rounded phone number is a warning"


def issued_link(site, before):
    link = next(note["data"]["case"]["url"] for note in before["notifications"] if note["data"]["case"]["number"] == 5)
    return Phone(f"http://{site.web}{urlsplit(link).path}")


def upgraded_with_links(env, release, database="sqlite"):
    site, before = upgraded(env, release, database)
    assert "Kommentar: “Nobody called back.”" in chat_reminder(site)
    phone = issued_link(site, before)
    assert "Zoë Müller" in phone.ask().text
    assert phone.send(result="spoke").status == 200
    assert site.query("case 5")["case"]["state"] == "contacted"
    return site, before


def upgraded_without_case_ids(env, release):
    """Its links name a case only by number, which a restore can give to another case."""
    site, before = upgraded(env, release)
    assert "Kommentar: “Nobody called back.”" in chat_reminder(site)
    page = issued_link(site, before).ask()
    assert page.status == 410 and "Zoë Müller" not in page.text
    assert "Zoë Müller" in Phone(f"http://{site.web}{urlsplit(reminders(site)[5]['data']['case']['url']).path}").ask().text


def test_from_97fe6ed4(env):
    upgraded_without_case_ids(env, "97fe6ed4")


def test_from_97fe6ed4_on_postgresql(env):
    upgraded(env, "97fe6ed4", "postgresql")


def test_from_445de42b(env):
    upgraded_without_case_ids(env, "445de42b")


def test_from_445de42b_on_postgresql(env):
    upgraded(env, "445de42b", "postgresql")


def test_from_c5571813(env):
    upgraded_with_links(env, "c5571813")


def test_from_c5571813_on_postgresql(env):
    upgraded(env, "c5571813", "postgresql")


def assert_attempts_are_rebuilt(site):
    """In case 7, the customer said no and then yes. The customer of case 2 has no phone number."""
    report = site.query("report --period all")
    assert (report["all"]["noes"], report["funnel"]["confirmed"]) == (1, 1)
    assert {"key": "funnel-no-address", "title": "No usable address", "count": 1} in report["funnel"]["steps"][3]["remainders"]


def assert_no_customer_is_notified(site, before):
    old, new = ([(row["delivery"], row["state"]) for row in rows if row["recipient"] == "customer"]
                for rows in (before["output"].get(ALL_DELIVERIES, before["output"]["deliveries"]), site.query(ALL_DELIVERIES)))
    assert old and new == old, "no customer gets a message because of the upgrade"


def test_from_9ae739c9(env):
    site, before = upgraded_with_links(env, "9ae739c9")
    assert site.query("case 7")["case"]["customer_confirmed"] is True
    assert_no_customer_is_notified(site, before)
    assert_attempts_are_rebuilt(site)


def test_from_9ae739c9_on_postgresql(env):
    assert_attempts_are_rebuilt(upgraded(env, "9ae739c9", "postgresql")[0])


def assert_conversation_continues(site, before):
    """The customer of case 10 has an appointment, and awaits an answer."""
    assert site.query("case 10")["case"]["source"] == "staff-entry"
    assert_no_customer_is_notified(site, before)
    authors = [row["fields"].get("entered-by") for number in (8, 10) for row in site.query(f"why {number}")["responses"]]
    assert sorted(filter(None, authors)) == ["clerk:2:former"] * 2, "the ID's new holder has not entered these complaints"
    site.query("dismiss 10 --by ana")
    site.query("cancel 10 --by ana")
    assert {"dismiss", "cancel"} <= {event["kind"] for event in site.query("case 10")["events"]}


def test_from_e0de7c00(env):
    assert_conversation_continues(*upgraded_with_links(env, "e0de7c00"))


def test_from_e0de7c00_on_postgresql(env):
    assert_conversation_continues(*upgraded(env, "e0de7c00", "postgresql"))


def corrected_accounts(before, **amounts):
    """Hotel Sol is worth 12,000, and has a recovered case and a later loss of 5,000. Releases before 0.8.0 did not count the rest."""
    return [row | {"status": "kept"} | amounts if row["account"] == "Hotel Sol" else row for row in before["output"]["accounts"]]


@pytest.mark.parametrize("database", ["sqlite", "postgresql"])
def test_from_5af6ffc4(env, database):
    site, before = upgraded_with_links(env, "5af6ffc4", database)
    assert_conversation_continues(site, before)
    team_link = re.search(r"/t/[-\w]+", before["team_messages"][0])[0]
    Page(f"http://{site.web}{team_link}").submit(("as", "vera")).submit(result="spoke")
    assert site.query("case 13")["case"]["state"] == "contacted"
    assert [{key: value for key, value in row.items() if key not in REVENUE} for row in site.query("accounts")] == corrected_accounts(before)
    old, new = before["output"]["report --period all"]["all"], site.query("report --period all")["all"]
    assert [(old[key]["n"], old[key]["value"]) for key in REVENUE] == [(new[key]["n"], None) for key in REVENUE], "that release hid small sums"
    assert [new[key]["value"] for key in REVENUE] == [sum(row[key] or 0 for row in site.query("accounts")) for key in REVENUE]


@pytest.mark.parametrize("database", ["sqlite", "postgresql"])
def test_from_f61a283a(env, database):
    site, before = upgraded_with_links(env, "f61a283a", database)
    assert_conversation_continues(site, before)
    team_link = re.search(r"/t/[-\w]+", before["team_messages"][-1])[0]
    Page(f"http://{site.web}{team_link}").submit(("as", "vera")).submit(result="spoke")
    assert not [work for work in site.query("case 15")["case"]["follow_ups"] if work["kind"] == "reply"]
    assert site.query("accounts") == corrected_accounts(before, kept=7000)
    old, new = before["output"]["report --period all"]["all"], site.query("report --period all")["all"]
    assert [new[key]["value"] for key in ("at_risk", "lost", "kept")] == [old["at_risk"]["value"], old["lost"]["value"], old["kept"]["value"] + 7000]


@pytest.mark.parametrize("database", ["sqlite", "postgresql"])
def test_from_6f6068fa(env, database):
    site, before = upgraded_with_links(env, "6f6068fa", database)
    assert_conversation_continues(site, before)
    team_link = re.search(r"/t/[-\w]+", before["team_messages"][-1])[0]
    page = Page(f"http://{site.web}{team_link}").submit(("as", "vera"))
    assert "The valve still drips" in page.text, "the link shows the message that the channel was sent"
    page.submit(result="spoke")
    assert not [work for work in site.query("case 15")["case"]["follow_ups"] if work["kind"] == "reply"]
    assert site.query("accounts") == before["output"]["accounts"]
    old, new = before["output"]["report --period all"]["all"], site.query("report --period all")["all"]
    assert [(old[key]["n"], old[key]["value"]) for key in REVENUE] == [(new[key]["n"], new[key]["value"]) for key in REVENUE]
    assert (site.query("case 18")["case"]["mode"], site.query("case 18")["case"]["overdue"]) == ("too-old", False)


@pytest.mark.parametrize("database", ["sqlite", "postgresql"])
@pytest.mark.parametrize(("release", "days_later", "listed"),
                         [("5af6ffc4", 0.5, [9, 12]), ("f61a283a", 0.8, [9, 12, 16]), ("6f6068fa", 0.9, [9, 12, 16, 18])])
def test_queued_messages_are_delivered_once(env, release, days_later, listed, database):
    """Case 14 has an alert and a note. A review, and the outcomes of the listed cases, wait for the morning."""
    site, _ = restored(env, release, database, days_later=days_later)

    def is_sent():
        reminders(site)
        return all(row["state"] != "pending" or row["recipient"] == "customer" for row in site.query(ALL_DELIVERIES))
    eventually(is_sent, "the queue is empty")
    put_off = [json.loads(record["body"])["type"] for record in site.receivers.records("http", "/busy")]
    assert (put_off.count("case.opened"), put_off.count("case.updated")) == (1, 1), put_off
    [review] = (note["data"] for note in site.notifications() if note["type"] == "review")
    [summary] = (note["data"] for note in site.notifications() if note["type"] == "cases.summary")
    assert (review["recipient"]["id"], summary["recipient"]["id"], sorted(summary["cases"])) == ("ana", "joe", listed)


@pytest.mark.parametrize(("database", "has_summary"), [("sqlite", False), ("sqlite", True), ("postgresql", True)])
def test_overdue_work_of_e0de7c00_reaches_the_manager(env, database, has_summary):
    """Case 1 has a resolution deadline, case 7 a customer's message, and case 8 a commitment."""
    site, _ = restored(env, "e0de7c00", database, "" if has_summary else "quiet = { daily_summary = false; };", days_later=15)

    def escalated():
        reminders(site)
        notes = [note for note in site.notifications() if note["data"]["recipient"]["id"] == "joe"]
        if has_summary:
            return {number for note in notes if note["type"] == "cases.summary" for number in note["data"]["cases"]}
        return {note["data"]["case"]["number"] for note in notes if note["type"] == "case.escalated"}
    eventually(lambda: escalated() >= {1, 7, 8}, "the manager hears of all three")


@pytest.mark.parametrize(("release", "version", "schema"), [("5af6ffc4", "0.6.0", "34"), ("f61a283a", "0.7.0", "35")])
def test_the_migration_waits_until_older_instances_have_stopped(env, release, version, schema):
    """They cannot read this release's events or messages. They would answer links with 503, and stop reading Kafka."""
    def stop_the_old_one(site):
        reason = f'instance "old" still runs release {version}'
        eventually(lambda: reason in env.logs(), "the new instance says what it waits for")
        by_hand = subprocess.run([CTL, "migrate-store", "--tables", "--postgresql", env.database.conninfo()], capture_output=True, text=True, check=False)
        assert by_hand.returncode == 69 and reason in " ".join(by_hand.stderr.split())
        assert env.database.sql("SELECT schema_version FROM turn") == schema
        env.database.sql("DELETE FROM instance WHERE name = 'old'")

    site, before = restored(env, release, "postgresql", meanwhile=stop_the_old_one, more_sql=f"""
        INSERT INTO public.instance VALUES (1, 1, 'crashed', '{version}', NULL, NULL, 1, 1, 2, 0),
                                           (2, 2, 'old', '{version}', NULL, NULL, 1, 1, {2**62}, 0);""")
    assert len(site.query("accounts")) == len(before["output"]["accounts"]) > 0


def test_cases_that_a_stalled_instance_of_0_6_0_opens_later_get_their_revenue_groups(env):
    """It goes on after the migration, and leaves the new column at its default."""
    site, _ = restored(env, "5af6ffc4", "postgresql")
    groups = "SELECT array_agg(number ORDER BY number) FROM cases GROUP BY revenue_group ORDER BY 1"
    env.database.sql("UPDATE cases SET customer = 'c-1' WHERE number IN (1, 13, 14)", "UPDATE cases SET revenue_group = 1 WHERE customer = 'c-1'")
    expected, accounts = env.database.sql(groups), site.query("accounts")
    for opened in "number > 1", "true":
        assert site.daemon.stop() == 0
        env.database.sql(f"UPDATE cases SET revenue_group = 0 WHERE {opened}")
        site.daemon.start(is_ready=False)
        eventually(lambda: site.daemon.get("/healthz")[0] == 200, "the last instance has been upgraded")
        assert (env.database.sql(groups), site.query("accounts")) == (expected, accounts)


def test_cases_that_an_earlier_migration_skipped_on_postgresql_are_completed(env):
    site, _ = restored(env, "e0de7c00", "postgresql", more_sql="UPDATE public.cases SET account = 0, resolutions = NULL;")
    assert_attempts_are_rebuilt(site)
    assert {account["account"] for account in site.query("accounts")} == {"Hotel Sol", "Berg Tours"}


@pytest.mark.parametrize(("database", "schema"), [("sqlite", "main"), ("postgresql", "public")])
def test_stored_examples_of_unreadable_scores_are_removed(env, database, schema):
    detail = 'nps is not a number at nps in 1 response, for example "it gurgles"'
    site, _ = restored(env, "e0de7c00", database, more_sql=f"""
        INSERT INTO {schema}.problem_log (name, subject, item, detail, level) VALUES ('score_unreadable', 'survey', '', '{detail}', 0);
        UPDATE {schema}.delivery SET message = 12, note = 'some responses have an unreadable score: {detail}' WHERE number = 2;""")
    assert site.daemon.stop() == 0
    dump = database_dump(site, env.database)
    assert "unreadable score: nps is not a number at nps in 1 response'" in dump and "gurgles" not in dump


@pytest.mark.parametrize(("database", "schema"), [("sqlite", "main"), ("postgresql", "public")])
@pytest.mark.parametrize(("other", "problems"), [("", []), ("; nps is not a number in 1 response, most recently at", ["score_unreadable"])])
def test_the_alarm_of_0_7_0_about_three_decimals_ends(env, database, schema, other, problems):
    detail = ("value is an ambiguous number (decimal or thousands separator?) at value in 2 responses, most recently at partition 0, "
              f'offset 7: set decimal_mark = "," if 1.200 means 1200, or "." if it means 1.2{other}')
    site, _ = restored(env, "f61a283a", database, more_sql=f"""
        INSERT INTO {schema}.problem_log (name, subject, item, kind, detail, level) VALUES ('score_unreadable', 'survey', '', 'source', '{detail}', 0);""")
    assert site.daemon.stop() == 0
    assert re.findall("'(score_unreadable)'", database_dump(site, env.database)) == problems
