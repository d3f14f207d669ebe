"""closedloopctl audit: what it finds, what it must not find, repair, and the automatic runs."""

import json
import sqlite3
import subprocess
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from datetime import UTC, datetime, timedelta

from harness.chats import page
from harness.core import CTL, DAEMON, Env, eventually, free_port, instant_text, merged, raw_line
from harness.postgres import program
from intake.test_kafka_continuity import recreate
from intake.test_kafka_health import MockCluster
from intake.test_kafka_log import health, told
from mocks.fault_time import Faults
from mocks.schema_registry import SchemaRegistry
from web.test_page import Phone

MAIN, SOURCE, RULES, POLICY = "closedloopd.conf", "sources.d/survey.conf", "rules.d/50-everybody.conf", "policies.d/one-day.conf"


def response(name, nps=2, customer="", days_ago=0, **more):
    """By default from a customer of its own, in Ana's territory."""
    return {"response_id": name, "submitted_at": instant_text(datetime.now(UTC) - timedelta(days=days_ago)),
            "customer": {"id": f"c-{name}" if customer == "" else customer}, "account": {"territory": "UKI"},
            "answers": {"nps": nps}} | more


def responses(prefix, count, every=1, **options):
    """One in `every` is flagged."""
    return [response(f"{prefix}{i}", 9 if i % every else 2, **options) for i in range(count)]


def flagged(produced):
    return [record for record in produced if record.answer["answers"]["nps"] <= 6]


def rules(threshold):
    return {RULES: {"rules": ({"name": "detractor", "when": f"nps <= {threshold}", "then": "call", "policy": "one-day"},)}}


class Site:
    """A daemon whose operator is Ines, not started yet."""

    def __init__(self, env, changes=None, partitions=1, kafka=None, postgres=None):
        self.env, self.receivers, self.postgres = env, env.receivers(), postgres
        self.kafka = kafka or env.kafka()
        self.topic = "answers" if isinstance(kafka, MockCluster) else env.topic(self.kafka, partitions)
        store = {"store.sqlite": None, "store.postgresql": postgres.conninfo(), "store.folder": str(env.folder),
                 "kafka.group": self.topic} if postgres else {}
        self.changes = {MAIN: {"operators": ["ines"], "metrics.listen": f"127.0.0.1:{free_port()}"} | store}
        self.daemon = env.daemon(self.configure(changes or {}))
        self.postgres = postgres or env.database

    def configure(self, changes):
        for name, change in changes.items():
            old = self.changes.get(name, {})
            self.changes[name] = old | change if name == MAIN else merged(old, change) if isinstance(change, dict) else change
        return self.env.config(self.kafka, self.topic, self.receivers, self.changes)

    def start(self):
        self.daemon.start()
        eventually(lambda: self.daemon.ctl("status")["kafka"]["partitions"], "it has partitions")
        return self

    def reload(self, changes):
        self.configure(changes)
        self.daemon.ctl("reload", "--yes")

    def produce(self, made, *options):
        return self.kafka.produce(self.topic, made, *options)

    def run(self, *arguments):
        done = subprocess.run([CTL, "-s", self.daemon.socket, *arguments], capture_output=True, text=True, check=False)
        return done.returncode, done.stdout

    def audit(self, *options, code=0):
        exited, output = self.run("--json", "audit", *options)
        report = json.loads(output)
        assert exited == code and report["clean"] == (code == 0), (exited, report)
        assert sum(report["outcomes"].values()) == report["responses"]
        report["outcomes"] = {name: count for name, count in report["outcomes"].items() if count}
        return report

    def await_outcomes(self, *options, **outcomes):
        """Alerts that are on their way count as held."""
        eventually(lambda: self.audit(*options)["outcomes"].get("held", 0) == outcomes.get("held", 0), "the alerts have arrived")
        report = self.audit(*options)
        assert report["outcomes"] == outcomes, report["outcomes"]
        return report

    def alerts(self, path=None):
        """How often each response was the subject of an accepted alert."""
        bodies = [json.loads(r["body"]) for r in self.receivers.records("http", path) if r["answer"] == 200]
        return Counter(body["data"]["response"]["id"] for body in bodies if body["type"] == "case.opened")

    def is_well(self):
        return self.run("status", "--check")[0] == 0

    def sql(self, statement):
        if self.postgres:
            self.postgres.sql(statement)
            return
        with closing(sqlite3.connect(self.daemon.store)) as store, store:
            store.execute(statement)

    def back_up(self):
        if self.postgres:
            subprocess.run([program("pg_dump"), "--format=custom", "-d", self.daemon.postgresql, "-f", self.env.folder / "backup"], check=True)
        else:
            self.daemon.ctl("backup", self.env.folder / "backup")

    def restore(self):
        """While the daemon is stopped. Without a backup the database is lost."""
        backup = self.env.folder / "backup"
        if self.postgres:
            self.postgres.sql("DROP DATABASE closedloop WITH (FORCE)", database="postgres")
            self.postgres.database("closedloop")
            if backup.exists():
                subprocess.run([program("pg_restore"), "-d", self.daemon.postgresql, backup], check=True)
        elif backup.exists():
            subprocess.run([DAEMON, "-c", self.daemon.config, "--restore", backup], check=True, capture_output=True)
        else:
            self.daemon.store.unlink()

    def await_automatic_audit(self, count):
        eventually(lambda: self.daemon.log.read_text().count("audit completed") >= count, f"automatic audit {count}")
        eventually(lambda: not self.daemon.ctl("status")["audit"]["due"], "it is recorded")

    def withhold(self, made):
        """Moves the stored offsets past these responses behind the daemon's back, as an unknown bug would."""
        assert self.daemon.stop() == 0
        produced = self.produce(made)
        for partition, offset in {record.partition: record.offset for record in produced}.items():
            self.sql(f"UPDATE kafka_offset SET next_offset = {offset + 1} WHERE partition = {partition}")
        self.start()
        return produced

    def skip(self, made):
        """Leaves the database as `partition --from end` does, which a running daemon would outrun."""
        assert self.daemon.stop() == 0
        produced = self.produce(made, "--partition", 0)
        self.sql(f"UPDATE kafka_offset SET next_offset = {produced[-1].offset + 1} WHERE partition = 0")
        self.sql(f"INSERT INTO kafka_gap VALUES (1000, '{self.topic}', 0, {produced[0].offset}, {produced[-1].offset + 1}, 1, 1)")
        self.start()
        return produced


def listed(report):
    return sorted((m["partition"], m["offset"], m["response_id"], m["reason"]) for m in report["missing"])


def expected(produced, reason):
    return sorted((r.partition, r.offset, r.answer["response_id"], reason) for r in flagged(produced))


def withheld_records_are_found_exactly(site):
    site.start()
    read = site.produce(responses("a", 600, every=20))
    site.await_outcomes(satisfied=570, notified=30)
    lost = site.withhold(responses("b", 300, every=30))
    skipped = site.skip(responses("c", 12, every=4))
    read += site.produce(responses("d", 40, every=10))
    site.reload(rules(7))               # an unrelated change excuses nothing

    report = site.audit(code=65)
    assert report["records"] == 952 and {m["source"] for m in report["missing"]} == {"survey"}
    assert listed(report) == sorted(expected(lost, "not_processed") + expected(skipped, "skipped"))
    code, text = site.run("status", "--check")
    assert code == 69 and "13 flagged responses" in text and "--repair" in text, text
    assert site.run("status")[0] == 0
    assert site.daemon.metric("closedloop_audit_missing", 'source="survey"') == 13
    code, text = site.run("audit")
    assert code == 65 and "MISSING: 13 flagged responses" in text and "b270" in text, text

    assert site.daemon.stop() == 0
    site.start()
    eventually(lambda: site.daemon.ctl("status")["audit"]["missing"] == 13, "the finding has survived a restart")
    assert site.audit("--repair")["repaired"] == 13
    assert site.is_well() and site.daemon.metric("closedloop_audit_missing") == 0
    assert site.audit("--repair")["repaired"] == 0
    site.await_outcomes(satisfied=905, notified=47)
    assert site.alerts() == Counter(record.answer["response_id"] for record in flagged(read + lost + skipped))
    assert sum("some flagged responses triggered no alert" in r["body"] for r in site.receivers.records("http", "/hook/ines")) == 1


def test_withheld_records_are_found_exactly_on_sqlite(env: Env):
    withheld_records_are_found_exactly(Site(env, partitions=3))


def test_withheld_records_are_found_exactly_on_postgresql(env: Env):
    withheld_records_are_found_exactly(Site(env, partitions=3, postgres=env.postgres()))


def no_customer_is_lost(site):
    def send(prefix, count=4):
        made = [each | {"customer": {"id": f"c-{prefix}{i}", "name": f"Customer {prefix}{i}x"}}
                for i, each in enumerate(responses(prefix, 2 * count, every=2))]
        unhappy.update(each["response_id"] for each in made[::2])
        return made

    def await_alerts():
        eventually(lambda: set(site.alerts("/hook/ana")) == unhappy and site.daemon.is_settled(), "everybody so far has alerted Ana")

    def cases():
        return {case["customer"]: case for case in site.daemon.ctl("cases")}

    unhappy, web = set(), page(site.env)
    site.configure({MAIN: {"web": web | {"url": f"http://{web['listen']}"}}, SOURCE: {"source": {"start": "latest"}}})
    site.start().produce(send("first"))
    await_alerts()

    site.topic = site.env.topic(site.kafka, suffix="moved")
    site.produce(send("early"))
    site.reload({})
    site.produce(send("moved"))
    await_alerts()
    site.await_automatic_audit(1)

    assert site.daemon.stop() == 0
    recreate(site.kafka, site.topic, send("recreated", 10))
    site.daemon.start(is_ready=False)
    eventually(lambda: health(site.daemon) == "topic-replaced", "the partition stops")
    assert not site.is_well()
    site.daemon.ctl("partition", site.topic, 0, "--from", 6)            # the operator errs by three customers
    site.await_automatic_audit(2)
    assert {m["response_id"] for m in site.audit(code=65)["missing"]} == {"recreated0", "recreated2", "recreated4"}
    eventually(lambda: "some flagged responses triggered no alert" in told(site.receivers), "the operator is told")
    site.back_up()

    site.receivers.http("/hook/ana", {"status": 404, "times": 1}, {"status": 503})
    site.produce(send("outage"))
    eventually(lambda: "c-outage6" in cases() and not site.audit("--repair")["missing"], "the alerts are queued")
    assert not any(name.startswith("outage") for name in site.alerts("/hook/ana"))
    site.receivers.clear()
    site.daemon.ctl("notify", "test", "hook-ana", "ana")                 # ends the wait for the next attempt
    await_alerts()
    before = cases()
    assert site.daemon.stop() == 0

    site.restore()
    site.produce(send("down"))
    site.start()
    eventually(lambda: "c-down6" in cases(), "it has caught up")
    site.await_automatic_audit(3)
    assert site.daemon.ctl("status")["restore"] and site.audit("--repair")["repaired"] == 3
    await_alerts()
    after = cases()
    assert set(after) == {f"c-{name}" for name in unhappy} and any(after[c]["number"] != before[c]["number"] for c in before)

    bodies = [json.loads(record["body"]) for record in site.receivers.records("http", "/hook/ana")]
    links = {body["data"]["case"]["url"]: body["data"]["response"]["id"] for body in bodies if body["type"] == "case.opened"}
    contacted = set()
    for url, name in links.items():
        assert f"Customer {name}x" in Phone(url).ask().text
        if name not in contacted:
            assert Phone(url).send(result="spoke").status == 200
            contacted.add(name)
        assert {customer[2:] for customer, case in cases().items() if case["state"] == "contacted"} == contacted
    site.await_outcomes(satisfied=18, notified=18)
    eventually(site.is_well, "all is well")


def test_no_customer_is_lost_through_topic_changes_an_outage_and_a_restore_on_sqlite(env: Env):
    no_customer_is_lost(Site(env))


def test_no_customer_is_lost_through_topic_changes_an_outage_and_a_restore_on_postgresql(env: Env):
    no_customer_is_lost(Site(env, postgres=env.postgres()))


def test_a_lost_database_is_audited_back_to_max_age(env: Env):
    site = Site(env, {SOURCE: {"source": {"start": "latest", "fields": {"id": None}}}}).start()
    site.produce(responses("a", 6, every=2))
    site.await_outcomes(satisfied=3, notified=3)
    assert site.daemon.stop() == 0
    site.restore()
    site.start().await_automatic_audit(1)
    assert site.daemon.ctl("status")["audit"]["missing"] == site.audit("--repair")["repaired"] == 3


def test_every_record_is_accounted_for_on_the_mock_broker(env: Env):
    routes = tuple({"when": f"territory = '{mode}'", "owner": "ben", "mode": mode} for mode in ("shadow", "control"))
    site = Site(env, {MAIN: {"routes": (*routes, {"owner": "ana"})}, SOURCE: {"source": {"tombstones": "ignore"}}},
                kafka=MockCluster(env, "answers:1"))
    two_days_ago = int(time.time() - 2 * 86400) * 1000
    site.kafka.produce_lines(site.topic, [raw_line(json.dumps(response("earlier", 9)).encode(), at_ms=two_days_ago)], "--raw")
    site.start()
    site.daemon.ctl("silence", "--customer", "c-silenced", "--until", "2 days", "--by", "joe", "--reason", "test")
    first = response("first")
    site.produce([first, first, response("again", customer="c-first"), response("happy", 9), response("passive", 7),
                  response("old", days_ago=10), response("nobody", customer=None), response("silenced"), response("erased"),
                  response("no-score", None), *(response(mode, account={"territory": mode}) for mode in ("shadow", "control"))])
    site.kafka.produce_lines(site.topic, [raw_line(b"{"), raw_line(None, b"key")], "--raw")
    eventually(lambda: "erased" in site.alerts(), "they are read")
    site.daemon.ctl("forget", "--customer", "c-erased")
    site.reload(rules(7))
    outcomes = dict.fromkeys(("notified", "duplicate", "joined", "satisfied", "rule_changed", "too_old", "anonymous", "held", "erased",
                              "unclassified", "shadow", "control", "unreadable", "ignored"), 1)
    assert site.await_outcomes(**outcomes)["records"] == 14
    assert site.await_outcomes("--since", "3 days", "--repair", **outcomes | {"satisfied": 2})["repaired"] == 0
    assert site.alerts() == Counter(["first", "erased"])

    eventually(lambda: site.daemon.ctl("status")["funnel"]["responses"] == 14, "status has the funnel")
    text = " ".join(site.run("status")[1].split())
    assert "13 responses: 3 satisfied, 9 flagged, 1 unclassified; 1 unreadable record" in text, text
    assert "5 opened a case, 1 joined one, 1 too old, 1 anonymous, 1 duplicate" in text, text

    site.reload({SOURCE: {"source": {"name": "renamed", "fields": {"id": {"at": ["customer.id", "response_id"], "join": "/"}}}}})
    assert {m["offset"] for m in json.loads(site.run("--json", "audit")[1])["missing"]} <= {2}, "only the duplicate is in doubt"
    for options, code in ((["--source", "survey"], 66), (["--since", "soon"], 64), (["--since", "2999-01-01"], 64),
                          (["--repair", "--dismiss"], 64)):
        assert site.run("audit", *options)[0] == code, options


def test_a_new_partition_without_records_is_called_empty(env: Env):
    site = Site(env).start()
    site.produce([response("first")])
    site.await_outcomes(notified=1)
    assert site.daemon.stop() == 0
    recreate(site.kafka, site.topic, [])
    site.daemon.start(is_ready=False)
    eventually(lambda: health(site.daemon) == "topic-replaced", "the partition stops")
    site.daemon.ctl("partition", site.topic, 0, "--from", "beginning")
    said = " ".join(site.run("audit")[1].split())
    assert "partition 0 is empty" in said and "deleted" not in said, said


def test_history_transactions_and_expired_records(env: Env):
    site = Site(env, {SOURCE: {"source": {"start": "latest"}}})
    history = site.produce(responses("h", 40))
    site.start()
    site.produce([response("aborted")], "--transaction", "abort")
    site.produce([response("committed")], "--transaction", "commit")
    assert site.await_outcomes(before_start=40, notified=1)["expired"] == []
    assert listed(site.audit("--since", "2 days", code=65)) == expected(history, "before_start")
    assert site.is_well() and not told(site.receivers), site.run("status")

    site.kafka.truncate(site.topic, 0, 38)
    report = site.audit("--since", "2 days", "--repair")
    assert report["repaired"] == 2 and [(e["partition"], e["first_offset"]) for e in report["expired"]] == [(0, 38)]
    assert "Kafka holds nothing before" in " ".join(site.run("audit")[1].split())

    lost = site.withhold([response("lost")])
    site.audit(code=65)
    assert site.daemon.stop() == 0
    unread = site.produce([response("unread"), response("late")])
    site.kafka.truncate(site.topic, 0, unread[-1].offset)
    site.start()
    eventually(lambda: "late" in site.alerts(), "reading continues")
    report = site.audit(code=65)
    assert (report["expired_unread"], report["sources"][0]["open_findings"]) == (1, len(lost)) and not site.is_well()
    assert site.daemon.ctl("audit", "--dismiss") == {"dismissed": 2}, "the finding and the gap"
    site.await_outcomes(notified=1)
    assert site.is_well()


def test_partial_and_updated_responses_in_batches(env: Env):
    source = {"split": ".", "complete": "done = yes", "settle": "1 second", "updates": "7 days",
              "fields": {"done": {"at": "done", "type": "flag"}}}
    site = Site(env, {SOURCE: {"source": source}}).start()

    def batches(prefix):
        return [[response(f"{prefix}-fixed", done=False), response(f"{prefix}-grown", done=False), response(f"{prefix}-whole", done=True)],
                [response(f"{prefix}-fixed", 9, done=True), {"response_id": f"{prefix}-grown", "answers": {"comment": "Late."}}], []]

    site.produce = lambda made: site.kafka.produce_raw(site.topic, [raw_line(json.dumps(each).encode()) for each in made])
    site.produce(batches("a"))
    eventually(lambda: len(site.alerts()) == 2, "they have settled")
    once = {"satisfied": 1, "updated": 2, "notified": 2, "ignored": 1}
    assert site.await_outcomes(**once)["records"] == 3
    site.withhold(batches("b"))
    assert {m["response_id"] for m in site.audit(code=65)["missing"]} == {"b-fixed", "b-grown", "b-whole"}
    site.audit("--repair")
    eventually(lambda: len(site.alerts()) == 4, "they have settled")
    site.await_outcomes(**{name: 2 * count for name, count in once.items()})
    assert site.alerts() == Counter(["a-grown", "a-whole", "b-grown", "b-whole"])
    assert sum("Late." in r["body"] for r in site.receivers.records("http", "/hook/ana")) == 2


def test_avro_and_protobuf_and_a_repaired_mapping(env: Env):
    registry = env.cleanup.enter_context(SchemaRegistry())
    site = Site(env, {MAIN: {"kafka.schema_registry": {"url": registry.url}},
                      SOURCE: {"source": {"fields": {"customer": "wrong.path"}}}}).start()
    for encoding in "avro", "protobuf":
        registry.produce(site.kafka, site.topic, responses(encoding, 4, every=2), encoding)
    site.await_outcomes(satisfied=4, anonymous=4)
    eventually(lambda: site.daemon.ctl("status")["anonymous_answers"] == 4, "they are read")
    assert site.daemon.stop() == 0
    site.configure({SOURCE: {"source": {"fields": {"customer": "customer.id"}}}})
    site.start()
    assert {m["reason"] for m in site.audit(code=65)["missing"]} == {"source_changed"}
    assert site.audit("--repair")["repaired"] == 4
    site.await_outcomes(satisfied=4, notified=4)


def test_a_rule_change_that_is_not_recorded_yet_is_no_loss(env: Env):
    site = Site(env, kafka=MockCluster(env, "answers:1")).start()
    site.produce([response("passive", 7), response("detractor")])
    site.await_outcomes(satisfied=1, notified=1)
    assert site.daemon.stop() == 0
    site.sql("CREATE RULE delay AS ON INSERT TO rule_history DO INSTEAD NOTHING" if site.postgres else
             "CREATE TRIGGER delay BEFORE INSERT ON rule_history BEGIN SELECT RAISE(IGNORE); END")
    site.configure(rules(7))
    assert site.start().await_outcomes("--repair", rule_changed=1, notified=1)["repaired"] == 0


def test_a_case_that_reached_no_person(env: Env):
    ladder = ({"after": "0 minutes", "tell": ["owner", "channel:hook-ben"], "message": "alert", "at": "any time"},
              {"after": "6 hours", "tell": ["owner"], "message": "reminder", "at": "any time", "repeat": "1 day"})
    site = Site(env, {POLICY: {"policy": {"ladder": ladder}}}).start()
    site.receivers.http("/hook/ana", {"status": 410})
    site.produce([response("failed"), response("called")])
    eventually(lambda: site.run("audit")[1].count("(case ") == 2, "both alerts have failed")
    site.daemon.ctl("contact", 2, "--by", "ben")
    report = site.audit("--repair", code=65)
    assert [(m["response_id"], m["case"], m["reason"]) for m in report["missing"]] == [("failed", 1, "undelivered")]
    site.receivers.clear()
    assert site.audit("--repair")["repaired"] == 1
    site.audit("--repair")
    site.daemon.ctl("retry", "--failed")
    eventually(lambda: site.is_well() and site.daemon.is_settled(), "nothing is left to send")
    site.await_outcomes(notified=2)
    assert site.alerts("/hook/ana") == Counter(["failed"]) and site.alerts("/hook/ben") == Counter(["failed", "called"])

    site.produce([response("failed", customer="another")])
    site.await_outcomes(notified=3)


def test_what_was_not_read_is_never_clean(env: Env):
    site = Site(env, kafka=MockCluster(env, "answers:2")).start()
    site.produce(responses("a", 10, every=5))
    site.daemon.ask("audit", hang_up=True)
    site.await_outcomes(satisfied=8, notified=2)
    site.kafka.tell("down 1")
    report = site.audit(code=75)
    assert not report["complete"] and "could not read" in report["sources"][0]["error"]
    site.daemon.ask("audit", "--repair", hang_up=True)
    eventually(lambda: site.daemon.ctl("status")["audit"]["running"], "another audit runs")
    assert site.daemon.stop() == 0
    site.kafka.tell("up 1")
    site.start().await_outcomes(satisfied=8, notified=2)


def test_responses_in_flight_are_no_losses_even_across_reloads(env: Env):
    source = {"settle": "1 second", "updates": "1 day", "retention": {"people": "1 day"}}
    site = Site(env, {SOURCE: {"source": source}}, partitions=4).start()
    made = responses("a", 3000, every=5)
    made[1500:1500] = [response(f"a{i}", 9) for i in range(1400, 1500, 5)] + [response("past-retention", days_ago=2)]
    with ThreadPoolExecutor() as pool:
        producing, audits = pool.submit(site.produce, made, "--rate", 1000), 0
        while not producing.done():
            audits += 1
            auditing = pool.submit(site.audit, *["--repair"] * (audits % 2))
            site.reload(rules(6 - audits % 2))
            assert auditing.result()["repaired"] == 0
    assert site.audit()["records"] == len(producing.result()) and "closedloopctl audit" not in told(site.receivers)


def test_a_stopped_partition_is_reported_and_repaired(env: Env):
    site = Site(env).start()
    site.produce(responses("a", 2))
    site.await_outcomes(notified=2)
    assert site.daemon.stop() == 0
    recreate(site.kafka, site.topic, responses("b", 3))
    site.daemon.start(is_ready=False)
    eventually(lambda: health(site.daemon) == "topic-replaced", "the partition stops")
    assert [m["reason"] for m in site.audit(code=65)["missing"]] == ["not_processed", "not_processed", "unread"]
    site.daemon.ctl("partition", site.topic, 0, "--from", "end")
    assert site.audit("--repair")["repaired"] == 3
    site.daemon.ctl("partition", site.topic, 0, "--from", "beginning")
    site.await_outcomes(notified=3)
    assert site.alerts() == Counter(["a0", "a1", "b0", "b1", "b2"])


def test_an_implausible_funnel_is_reported_and_a_plausible_one_is_not(env: Env):
    kinds = {"too old to alert": responses("a", 60, every=2, days_ago=900),
             "have no customer": responses("b", 60, every=2, customer=None),
             "joined a case": responses("c", 60, every=2, customer="shared"),
             "": responses("small", 12, days_ago=900)}
    kafka = MockCluster(env, "answers:1", *(f"t{i}:1" for i in range(len(kinds) + 1)))
    site = Site(env, kafka=kafka)
    site.produce(responses("imported", 100, days_ago=400))
    fields = {"id": "response_id", "submitted": "submitted_at", "customer": "customer.id",
              "nps": {"at": "answers.nps", "type": "number", "scale": [0, 10]}}
    site.configure({f"sources.d/t{i}.conf": {"source": {"name": f"t{i}", "topic": f"t{i}", "fields": fields, "start": "earliest"}}
                    for i in range(len(kinds) + 1)})
    site.start()
    for i, made in enumerate(kinds.values()):
        kafka.produce(f"t{i}", made)
    kafka.produce("t4", responses("d", 30))
    warnings = {source["source"]: source["warning"] for source in site.audit()["sources"]}
    assert warnings.pop("survey") is warnings["t4"] is None
    assert any(hint["source"] == "t4" and "30 of 30 responses are flagged" in hint["words"] for hint in site.daemon.ctl("status")["hints"])
    assert 'flagged responses is unusual: source "t4"' in env.logs() and 'are not being called: source "t4"' not in env.logs()
    for i, words in enumerate(kinds):
        assert words in warnings[f"t{i}"] and warnings[f"t{i}"].count("What to do") == 1 if words else warnings[f"t{i}"] is None, warnings

    def implausible():
        return sum("many responses trigger no alert" in trouble["what"] for trouble in site.daemon.ctl("status")["troubles"])

    assert implausible() == site.daemon.metric("closedloop_audit_warnings") == 3
    eventually(lambda: sum("many responses trigger no alert" in r["body"] for r in site.receivers.records("http", "/hook/ines")) == 3, "Ines is told")
    assert site.daemon.ctl("audit", "--dismiss", "--source", "t0") == {"dismissed": 1}
    kafka.produce("t4", responses("happy", 10, every=10))
    site.audit()
    assert implausible() == 2 and "responses are flagged" not in site.run("status")[1]


def test_the_nightly_audit_finds_a_loss_and_clears_it_after_a_replay(env: Env):
    site, faults = Site(env), Faults(env.folder)
    site.daemon.environment = faults.environment
    faults.set(is_synchronised=1)
    site.start().produce(responses("a", 10, every=5))
    site.await_outcomes(satisfied=8, notified=2)
    site.withhold([response("lost")])
    assert site.is_well()
    faults.clock(26 * 3600)
    eventually(lambda: "some flagged responses triggered no alert" in told(site.receivers), "the operator is told")
    eventually(lambda: not site.is_well(), "status shows it")
    site.daemon.ctl("replay", "--source", "survey", "--since", "3 days")
    faults.clock(52 * 3600)
    eventually(site.is_well, "the next audit clears it")
    assert site.alerts()["lost"] == 1


def test_one_instance_runs_the_automatic_audits_and_all_report_the_finding(env: Env):
    site = Site(env, partitions=2, postgres=env.postgres()).start()
    site.withhold(responses("lost", 4))
    assert site.daemon.stop() == 0
    daemons = [env.instance(name, site.postgres.conninfo(), site.kafka, site.topic, site.receivers, {MAIN: {"operators": ["ines"]}}).start()
               for name in "ab"]
    site.sql(f"INSERT INTO discontinuity (number, kind, at) VALUES (1000, 0, {time.time_ns() // 1000})")
    for daemon in daemons:
        eventually(lambda daemon=daemon: daemon.ctl("status")["audit"]["missing"] == 4 and not daemon.ctl("status")["audit"]["due"],
                   "it reports the finding")
        assert not daemon.ctl("status")["well"]
    assert sum(daemon.metric("closedloop_audit_missing") for daemon in daemons) == 4
    assert sorted("audit completed" in daemon.log.read_text() for daemon in daemons) == [False, True]
    repairs = [subprocess.Popen([CTL, "-s", daemon.socket, "audit", "--repair"], stdout=subprocess.DEVNULL) for daemon in daemons]
    assert [repair.wait() for repair in repairs] == [0, 0]
    eventually(lambda: all(daemon.ctl("status")["well"] for daemon in daemons) and len(site.alerts()) == 4, "it is repaired")
    assert set(site.alerts().values()) == {1}

    def runs():
        return sum(daemon.log.read_text().count("audit completed") for daemon in daemons)

    before = runs()
    site.sql("UPDATE audit SET configured_at = configured_at - 86400000000, audited_at = audited_at - 86400000000")
    eventually(lambda: runs() > before, "the nightly audit runs")
    eventually(lambda: 0 < sum(daemon.metric("closedloop_audit_age_seconds") for daemon in daemons) < 3600, "it is recorded")
    assert runs() == before + 1
