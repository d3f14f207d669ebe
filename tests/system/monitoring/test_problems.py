"""A problem in status also changes the metrics and reaches the operators. tests/unit/test_problem.c covers every kind."""

from __future__ import annotations

import json
import time
from datetime import UTC, datetime, timedelta

from harness.chats import secret_file
from harness.core import PEOPLE, Env, eventually, instant_text
from harness.mailserver import Dovecot
from intake.test_kafka_health import MockCluster
from mocks.fault_time import Faults

from monitoring.test_audit import MAIN, SOURCE, Site, response, responses


class Watched(Site):
    """With a clock that the test advances."""

    def __init__(self, env, changes=None, kafka=None, topics=(), **options):
        super().__init__(env, changes, kafka=kafka or MockCluster(env, "answers:1", *topics), **options)
        self.faults, self.ahead = Faults(env.folder), 0
        self.daemon.environment = self.faults.environment
        self.faults.set(is_synchronised=1)

    def notes(self, words):
        return [r["body"] for r in self.receivers.records("http", "/hook/ines") if words in r["body"]]

    def advance(self, seconds):
        self.ahead += seconds
        self.faults.set(**{"boot_us" if self.postgres else "wall_us": self.ahead * 10 ** 6})
        time.sleep(1)

    def pass_minutes(self, minutes):
        for _ in range(6):
            self.advance(minutes * 10)

    def await_note(self, words):
        def arrived():
            if not self.notes(words):
                self.advance(100)
            return self.notes(words)
        return eventually(arrived, f"the operator reads {words!r}")


def test_a_refused_inbox_login_changes_the_metrics_and_reaches_the_operators(env: Env):
    server = env.cleanup.enter_context(Dovecot(env.folder / "dovecot"))
    site = Watched(env, {MAIN: {"inbox": server.settings(password=secret_file(env, "wrong", "hunter2-wrong"))}}).start()
    label = 'problem="inbox_login_refused"'
    eventually(lambda: site.daemon.metric("closedloop_problems", label) == 1, "the gauge shows it")
    assert site.daemon.metric("closedloop_healthy") == 0 and not site.is_well() and not site.notes("login")
    [note] = site.await_note("rejected the inbox login")
    assert "AUTHENTICATIONFAILED" in note and "Correct the credentials" in note and "hunter2" not in note
    site.reload({MAIN: {"inbox": server.settings()}})
    site.await_note("resolved: the mail server rejected the inbox login")
    assert site.daemon.metric("closedloop_healthy") == 1 and site.daemon.metric("closedloop_problems") == 0
    assert len(site.notes("rejected the inbox login")) == 2


def test_operators_hear_of_a_database_outage_while_it_lasts(env: Env):
    site = Watched(env, postgres=env.postgres()).start()
    eventually(lambda: site.daemon.ctl("status")["instances"], "it has joined")
    site.daemon.ctl("away", "ines", "--until", instant_text(datetime.now(UTC) + timedelta(days=3)))
    site.produce([response("later")])
    eventually(lambda: site.daemon.ctl("status")["cases"]["open"] == 1, "the daemon has read the database since")
    site.postgres.stop()
    [note] = site.await_note("the database is not writable")
    assert "not writable: is not writable" not in note
    eventually(lambda: "is not writable" in str(list(site.receivers.records("http", "/hook/joe"))), "her delegate is notified too")
    site.postgres.start()
    eventually(lambda: site.notes("resolved: the database is not writable"), "the operator hears of the end")
    assert len(site.notes("the database is not writable")) == 2


def test_a_read_only_postgresql_gets_advice_for_postgresql(env: Env):
    site = Watched(env, postgres=env.postgres()).start()
    site.postgres.set("default_transaction_read_only", "on")
    site.produce([response("later")])
    [note] = site.await_note("the database is not writable")
    text = json.loads(note)["data"]["text"]
    assert "not writable: " in text and "read-only" in text and "writable primary" in text and "file" not in text, text


def people(**channels):
    return [row | {"channels": channels.get(row["id"], row["channels"])} for row in PEOPLE]


def troubles(site, key="troubles"):
    return sorted(found["problem"] for found in site.daemon.ctl("status")[key])


def test_one_operator_message_does_not_hide_another_problem(env: Env):
    site = Watched(env).start()
    site.receivers.http("/hook/ben", {"status": 400})
    site.receivers.http("/hook/ana", {"status": 500})
    site.produce([response("Ben's", account={"territory": "EMEA-1"})])
    eventually(lambda: site.notes("hook-ben"), "the operator hears of Ben")
    site.produce([response("Ana's")])
    eventually(lambda: "channel_failing" in troubles(site), "Ana's channel fails")
    site.await_note("hook-ana")
    assert site.ahead < 600, "before the channel's patience ends"
    site.receivers.clear()
    site.daemon.ctl("notify", "test", "hook-ben", "ben")
    eventually(lambda: site.notes("resolved: a message was permanently rejected"), "a test message is evidence")


def test_a_restart_resolves_nothing_and_a_dismissal_is_silent(env: Env):
    site = Watched(env, {SOURCE: {"source.fields.customer": "customer.idd"}}, kafka=env.kafka()).start()
    site.produce(responses("r", 20, every=20))
    eventually(lambda: site.notes("a mapped field is missing"), "the operator hears of it")
    assert site.daemon.stop() == 0
    site.start()
    site.pass_minutes(10)
    assert troubles(site) == ["field_missing"] and "customer.idd" in site.run("status")[1]
    assert site.daemon.ctl("audit", "--dismiss")["dismissed"] == 1 and site.is_well()
    site.pass_minutes(10)
    assert len(site.notes("a mapped field is missing")) == 1


def test_a_stopped_backup_timer_stays_a_problem_until_there_is_a_backup(env: Env):
    """The daemon looks for an overdue backup only an hour after its start, so a restart must not resolve it."""
    site = Watched(env).start()
    assert site.daemon.stop() == 0
    now = int(time.time() * 10 ** 6)
    site.sql("INSERT INTO problem_log (name, subject, item, detail, level, since, notified_at) "
             f"VALUES ('backup_failed', '', '', 'none for two days', 0, {now}, {now})")
    site.start()
    site.pass_minutes(10)
    assert troubles(site) == ["backup_failed"] and not site.notes("backup")
    site.daemon.ctl("backup")
    site.await_note("resolved: a database backup")


def test_a_hint_is_listed_and_leaves_the_daemon_healthy(env: Env):
    site = Watched(env, kafka=env.kafka()).start()
    for batch in range(2):
        made = responses(f"{batch}-", 40, every=40, **({"account": {}} if batch else {}))
        site.produce(made)
        eventually(lambda batch=batch: site.daemon.ctl("status")["answers_read"] == 40 * (batch + 1), "they are read")
        time.sleep(1.2)     # only 50 responses a second are checked
    eventually(lambda: troubles(site, "hints") == ["field_absent"], "it is listed")
    code, text = site.run("status", "--check")
    assert code == 0 and site.daemon.metric("closedloop_healthy") == 1 and site.daemon.metric("closedloop_problems") == 0, text
    assert site.daemon.metric("closedloop_hints", 'hint="field_absent"') == 1 and "HINT" in site.run("status")[1]
    [note] = eventually(lambda: site.notes("territory is missing from the record"), "the summary names it")
    assert json.loads(note)["data"]["text"].startswith('a mapped field is missing from recent responses, source "survey"\n')
    site.produce([response("back")])
    eventually(lambda: not troubles(site, "hints"), "it no longer applies")
    site.pass_minutes(10)
    assert len(site.notes("")) == 1


def test_a_rejected_channel_is_one_message_and_ends_when_nobody_has_it(env: Env):
    site = Watched(env, {"people.csv": people(ana="hook-ana hook-joe")}).start()
    site.receivers.http("/hook/ana", {"status": 410})
    site.produce([response("Ana's")])
    site.await_note("a webhook or mailbox no longer exists")
    site.pass_minutes(10)
    assert len(site.notes("")) == 1 and troubles(site) == ["receiver_gone"]
    site.reload({"people.csv": people(ana="hook-joe")})
    eventually(site.is_well, "nobody has that channel")


def test_a_dismissal_enables_a_disabled_address(env: Env):
    site = Watched(env).start()
    site.receivers.http("/hook/ana", {"status": 410})
    site.produce([response("first")])
    site.await_note("notifications failed and will not be retried")
    site.receivers.clear()
    assert site.daemon.ctl("audit", "--dismiss")["dismissed"] > 0 and site.is_well()
    site.produce([response("second")])
    eventually(lambda: site.alerts("/hook/ana")["second"], "her channel is tried again")


def test_operators_get_their_messages_after_a_long_outage_of_their_own_channel(env: Env):
    site = Watched(env, {SOURCE: {"source.fields.customer": "customer.idd"}}).start()
    site.receivers.http("/hook/ines", {"status": 503})
    site.produce(responses("r", 20, every=20))
    eventually(lambda: site.notes("a mapped field is missing"), "it is tried")
    site.pass_minutes(30 * 60)
    site.receivers.clear()
    eventually(lambda: site.advance(100) or any(r["answer"] == 200 and "a mapped field is missing" in r["body"]
                                                for r in site.receivers.records("http", "/hook/ines")), "it arrives")


def test_later_good_records_do_not_repair_a_loss(env: Env):
    site = Watched(env, kafka=env.kafka()).start()
    site.produce([response(f"lost{i}", answers={"score": i % 7}) for i in range(25)])
    site.await_note("most responses cannot be classified")
    site.produce(responses("good", 40, every=10))
    assert "what happened to the earlier ones" in site.await_note("resolved: most responses")[0]
    eventually(lambda: troubles(site) == ["funnel_implausible"], "the loss remains a problem")


def test_a_replay_of_records_that_have_expired_repairs_nothing(env: Env):
    site = Watched(env, {SOURCE: {"source.fields.customer": "customer.idd"}}, kafka=env.kafka()).start()
    site.produce(responses("lost", 20))
    eventually(lambda: "field_missing" in troubles(site), "it is noticed")
    site.kafka.truncate(site.topic, 0, 20)
    site.reload({SOURCE: {"source.fields.customer": "customer.id"}})
    site.produce([response("later")])
    assert site.daemon.ctl("replay", "--source", "survey", "--since", "1 day")["read"] == 1
    assert "replay_needed" in troubles(site)


def test_a_replay_with_a_mapping_that_is_still_wrong_repairs_nothing(env: Env):
    site = Watched(env, {SOURCE: {"source.fields.customer": "customer.idd"}}, kafka=env.kafka()).start()
    site.produce(responses("lost", 24, every=6))
    eventually(lambda: "field_missing" in troubles(site), "it is noticed")
    site.reload({SOURCE: {"source.fields.customer": "customer.number"}})
    assert site.daemon.ctl("replay", "--source", "survey", "--since", "1 day")["without_customer"] == 4
    assert site.audit("--repair")["repaired"] == 0 and "replay_needed" in troubles(site)
    site.reload({SOURCE: {"source.fields.customer": "customer.id"}})
    assert site.daemon.ctl("replay", "--source", "survey", "--since", "1 day")["opened"] == 4
    eventually(site.is_well, "they are recovered")


def test_a_long_backlog_behind_a_lost_database_is_missing_and_its_repair_is_too_late(env: Env):
    site = Watched(env, {SOURCE: {"source.start": "latest"}}, kafka=env.kafka()).start()
    site.produce([response("before")])
    eventually(lambda: site.alerts(), "it has worked")
    assert site.daemon.stop() == 0
    site.produce(responses("waiting", 3))
    for file in env.folder.glob("closedloop.db*"):
        if file.is_file():
            file.unlink()
    site.advance(5 * 86400)
    site.start().await_note("3 flagged responses")
    output = " ".join(site.run("audit", "--repair")[1].split())
    assert "3 responses repaired" in output and "3 responses arrived too late for an alert" in output


def test_operators_hear_that_a_former_topic_is_no_longer_read(env: Env):
    site = Watched(env, topics=["new:1"]).start()
    assert site.daemon.stop() == 0
    site.configure({SOURCE: {"source.topic": "new"}})
    site.start().await_note("Its unread records will cause no alerts")


def test_it_is_a_problem_when_the_last_operator_has_left(env: Env):
    tomorrow = time.strftime("%Y-%m-%d", time.gmtime(time.time() + 86400))
    rows = [*PEOPLE, PEOPLE[0] | {"id": "otto", "name": "Otto Op", "email": "otto@example.com", "until": tomorrow}]
    site = Watched(env, {MAIN: {"operators": ["otto"]}, "people.csv": rows}).start()
    assert site.is_well()
    site.advance(3 * 86400)
    eventually(lambda: "operators_left" in troubles(site), "status says so")


def test_a_failure_that_two_recipients_shared_ends_when_it_ends_for_one(env: Env):
    site = Watched(env, {"people.csv": people(ana="hook-joe hook-ana", ben="hook-joe")}).start()
    site.receivers.http("/hook/joe", {"status": 404})
    site.produce([response("Ana's"), response("Ben's", account={"territory": "EMEA-1"})])
    site.await_note("HTTP 404")
    eventually(lambda: site.alerts("/hook/ana")["Ana's"], "her next channel is used")
    eventually(lambda: any("Ben's" in r["body"] for r in site.receivers.records("http", "/hook/joe")), "his is tried")
    site.receivers.clear()
    site.await_note("resolved: a message could not be delivered")
    eventually(site.is_well, "nothing of hers is left to try")


def test_a_removed_operators_manager_hears_once_of_the_routes_and_territories_that_they_leave(env: Env):
    routes = ({"name": "key accounts", "when": "nps = 0", "owner": "ana"}, {"when": "exists territory", "owner": "territory"}, {"owner": "ben"})
    main = {"operators": [PEOPLE[0]["email"]], "routes": routes}
    people = [row | {"manager": "ines"} if row["id"] == "ana" else row | {"delegate": ""} for row in PEOPLE]
    site = Watched(env, {MAIN: main, "people.csv": people}).start()
    for _ in range(2):
        site.reload({MAIN: main, "people.csv": people[1:]})
        [note] = site.await_note("have lost their owner")
        assert "key accounts" in note and "territory UKI" in note and "no operator can be reached" in note
        for command in (["reload", "--plan"], ["reload"], ["doctor", "-c", site.daemon.config]):
            said = " ".join(site.run(*command)[1].split())
            assert 'route "key accounts": owner "ana" has left' in said and 'territory "UKI": owner "ana" has left' in said, said
        site.await_note("all operators have left")
        assert "territory UKI" in site.run("status")[1]
        assert site.daemon.stop() == 0
        site.start()
    assert len(site.notes("UKI")) == 1
