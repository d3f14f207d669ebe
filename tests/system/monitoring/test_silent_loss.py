"""Ways to lose a customer while everything looks healthy, and false findings. tests/year/damage tries random ones."""

from __future__ import annotations

import json
import os
import subprocess
import threading
import time
from datetime import UTC, datetime, timedelta

import pytest
from harness.core import DAEMON, PEOPLE, Env, eventually, instant_text, raw_line

from monitoring.test_audit import MAIN, POLICY, RULES, SOURCE
from monitoring.test_problems import Watched

FIELDS = {name: name for name in ("id", "customer", "name", "phone", "comment", "territory", "channel", "plan")} | {
    "nps": {"at": "nps", "type": "number", "scale": [0, 10]}, "contact_me": {"at": "call_me", "type": "flag"}}
DECLINES = {"name": "declines", "when": "contact_me = no", "then": "note", "overrides": True}


def source(name="survey", topic="answers", fields=None, **more):
    return {"name": name, "topic": topic, "start": "earliest", "ignore": "channel != 'email'", "fields": FIELDS | (fields or {})} | more


def rules(when="nps <= 6 and plan != 'trial'", *more):
    return {RULES: {"rules": ({"name": "detractor", "when": when, "policy": "one-day"}, DECLINES, *more)}}


def record(key, nps=2, **more):
    return {"id": key, "customer": f"c-{key}", "name": f"Customer {key}", "phone": "+442079460000", "territory": "UKI",
            "channel": "email", "plan": "pro", "nps": nps, "comment": None, "call_me": None} | more


def batch(prefix, damage=None, every=4, count=120):
    """A third are dissatisfied; one in `every` is damaged."""
    made = [record(f"{prefix}{i}", 9 if i % 3 else i // 3 % 7) for i in range(count)]
    for each in made[::every] if damage else ():
        damage(each)
    return made


def renamed(key, name):
    return lambda r: r.update({name: r.pop(key)})


class Survey(Watched):
    def __init__(self, env, changes=None, **options):
        super().__init__(env, rules() | (changes or {}), **options)
        self.map()

    def map(self, **options):
        self.changes[SOURCE] = {"source": None, "sources": (source(topic=self.topic, **options),)}
        self.configure({})
        return self

    def send(self, made):
        self.kafka.produce_lines(self.topic, [json.dumps(each) for each in made], "--partition", 0)
        self.sent = getattr(self, "sent", 0) + len(made)
        eventually(lambda: self.daemon.metric("closedloop_responses_total") >= self.sent and self.daemon.is_settled(), "they are read")

    def problems(self):
        return {each["problem"]: each["words"] for each in self.daemon.ctl("status")["troubles"]}

    def reported(self, *words):
        """Once, however often the audit runs. Dismisses it."""
        before = len(self.notes("many responses trigger no alert"))
        assert self.audit()["has_warnings"] and "Nothing is missing" not in self.run("audit")[1] and not self.is_well()
        note = eventually(lambda: self.notes("many responses trigger no alert")[before:], "the operator is notified")
        text = json.loads(note[0])["data"]["text"].replace("\u2068", "").replace("\u2069", "")
        assert len(note) == 1 and all(each in text and each in self.problems()["funnel_implausible"] for each in words), text
        assert self.daemon.ctl("audit", "--dismiss")["dismissed"] > 0
        self.is_quiet()

    def hinted(self, name, words):
        """Dismisses it."""
        self.is_quiet()
        assert words in {each["problem"]: each["words"] for each in self.daemon.ctl("status")["hints"]}[name]
        assert self.daemon.ctl("audit", "--dismiss")["dismissed"] > 0
        self.is_quiet()
        assert name not in str(self.daemon.ctl("status")["hints"])

    def is_quiet(self):
        assert not self.audit()["has_warnings"] and self.is_well(), self.problems()

    def test_config(self):
        done = subprocess.run([DAEMON, "-t", "-c", self.daemon.config], capture_output=True, text=True, check=True)
        return done.stdout + done.stderr


def test_damage_to_a_part_is_reported_and_a_dismissal_hides_no_later_one(env: Env):
    site = Survey(env).start()
    for prefix, damage, *words in (
            ("a", renamed("nps", "nps_score"), "10 of 40 dissatisfied", "30 of 120 records", '"nps_score" looks like a score', "--repair"),
            ("b", renamed("nps", "nps_score"), "10 of 40 dissatisfied"),
            ("c", lambda r: r.update(nps=r["nps"] * 10 + 5), "nps is outside its scale", "from 0 to 100"),
            ("e", renamed("id", "responseId"), "30 of 120 records are unreadable", "id is missing from the record")):
        site.send(batch(prefix, damage))
        site.reported(*words)
    site.send(batch("g", renamed("nps", "nps_score"), every=10))
    site.reported("12 of 120 records could not be classified")


def test_a_missing_text_or_customer_id_loses_nobody(env: Env):
    site = Survey(env).start()
    for number, (key, damage) in enumerate((("plan", lambda r: r.pop("plan")), ("customer", renamed("customer", "customerId"))), 1):
        site.send(batch(key, damage))
        assert len(site.daemon.ctl("cases", "--limit", 100)) == 40 * number
        site.is_quiet()


def test_operators_hear_of_a_missing_text_that_a_rule_requires(env: Env):
    site = Survey(env, rules("nps <= 6 and plan = 'pro'")).start()
    site.send(batch("a", lambda r: r.pop("plan")))
    site.audit()
    eventually(lambda: site.notes("10 of 40 responses that look dissatisfied match no rule that opens a case"), "the operator is notified")


@pytest.mark.parametrize("is_shared", [False, True], ids=["sqlite", "postgresql"])
def test_operators_hear_once_of_single_records_and_the_daemon_stays_healthy(env: Env, is_shared):
    site = Survey(env, **({"kafka": env.kafka(), "postgres": env.postgres()} if is_shared else {})).start()
    site.send([*batch("a", count=12), record("long", comment="boiler " * 50000), "dismissed", record("de", None, note=2, kommentar="boiler")])
    site.daemon.ctl("dead-letters", "--leave", "2")
    site.is_quiet()
    [note] = eventually(lambda: site.notes("1 new dead letter and records with unknown fields"), "the operator is notified")
    assert "partition 0, offset 12 (dead letter 1)" in note and "partition 0, offset 14" in note, note
    assert "offset 13" not in note and "boiler" not in note and "kommentar" not in note, note
    assert site.daemon.stop() == 0
    site.sql("DELETE FROM meta WHERE key LIKE 'records reported at %'")     # as if a day had passed
    site.sent = 0
    site.start().send(["unreadable", record("de2", None, note=3)])
    site.is_quiet()
    [note] = eventually(lambda: site.notes("offset 15"), "the operator hears of the next dead letter")
    assert "offset 12" not in note and "unknown fields" not in note, note
    site.map(fields={"nps": FIELDS["nps"] | {"at": ["nps", "note"]}}).reload({})      # as the notice advises
    assert site.audit("--repair")["repaired"] == 2


def test_records_that_are_no_json_objects(env: Env):
    site = Survey(env).start()
    site.send([f"response {i}" if i % 8 == 0 else each for i, each in enumerate(batch("a"))])
    site.reported("15 of 120 records are unreadable", "not a JSON object")


def test_a_live_warning_of_the_mapping_can_be_dismissed(env: Env):
    site = Survey(env).start()
    site.send(batch("a", lambda r: r.pop("territory"), every=1, count=30))
    eventually(lambda: "field_missing" in site.problems(), "status shows it")
    assert site.daemon.ctl("audit", "--dismiss") == {"dismissed": 1} and site.is_well()


def test_everyday_noise_is_quiet_and_a_rise_above_it_is_not(env: Env):
    site = Survey(env).start()
    noise = [record(f"{kind}{i}", **more) for i in range(3) for kind, more in (
        ("skipped", {"nps": None}), ("preview", {"channel": "preview"}), ("broken", {"id": None, "nps": 8}),
        ("anonymous", {"customer": None, "name": None, "phone": None}), ("declines", {"call_me": False}))]
    site.send(batch("a") + noise + [record(f"declines-too{i}", call_me=False) for i in range(3)])
    site.is_quiet()
    site.send([each | {"visits": 4 + i % 7} for i, each in enumerate(batch("b", lambda r: r.update(nps=None), every=19, count=240))])
    site.is_quiet()
    [note] = eventually(lambda: site.notes(""), "the operator hears of the dead letters, and of nothing else")
    assert "new dead letter" in note and "unknown fields" not in note, note
    site.send(batch("c", lambda r: r.update(call_me=False), every=2))
    site.reported("exempted by an overriding rule", 'rule "declines"', "%, normally ")
    site.send(batch("d", lambda r: r.update(call_me=False), every=2))
    site.is_quiet()


def test_a_campaign_in_a_territory_in_shadow_mode_is_a_hint(env: Env):
    site = Survey(env, {MAIN: {"routes": ({"when": "territory = 'Lab'", "owner": "ben", "mode": "shadow"}, {"owner": "ana"})}}).start()
    site.send(batch("a") + batch("b", lambda r: r.update(territory="Lab")))
    site.hinted("customers_not_called", "10 of 80 dissatisfied responses took a shadow")
    eventually(lambda: site.notes("took a shadow"), "it is mentioned")


def test_a_dismissed_shadow_route_is_reported_again_if_it_returns(env: Env):
    site = Survey(env).start()
    for prefix in "ab":
        site.send(batch(f"live-{prefix}"))
        site.reload({MAIN: {"routes": ({"owner": "ana", "mode": "shadow"},)}})
        site.send(batch(prefix))
        site.reload({MAIN: {"routes": ({"owner": "ana"},)}})
        site.reported("took a shadow", "call the customers")


def test_ignore_takes_most_records(env: Env):
    site = Survey(env).start()
    site.send(batch("a", count=12) + batch("b", lambda r: r.update(channel="e-mail"), every=1, count=108))
    eventually(lambda: "108 ignored records" in " ".join(site.run("status")[1].split()), "the funnel shows them")
    site.audit()
    assert "36 of 40 responses that look dissatisfied were ignored" in site.problems()["funnel_implausible"]
    site.map(ignore="channel = 'preview'").reload({})
    assert site.audit("--repair")["repaired"] == 36
    eventually(site.is_well, "the warning has cleared")


def test_a_narrow_rule_is_mentioned_once(env: Env):
    site = Survey(env, rules("nps <= 3")).start()
    for prefix in "ab":
        site.send(batch(prefix))
        site.is_quiet()
    [note] = eventually(lambda: site.notes(""), "the operator hears of it")
    assert "16 of 40 responses that look dissatisfied match no rule that opens a case" in note


def test_a_score_that_is_mapped_to_another_number_and_a_renamed_comment_with_threats(env: Env):
    site = Survey(env).map(fields={"nps": FIELDS["nps"] | {"at": "visits"}}).start()
    site.send([each | {"visits": 7 + i % 4 if i % 10 else 1} for i, each in enumerate(batch("a"))])
    site.reported("classified as satisfied", '"nps" looks like a score')
    site.send([{key: value for key, value in record(f"b{i}", reason="Never again, I will cancel my contract.").items()
                if key not in ("nps", "comment")} for i in range(6)])
    site.reported("6 of 6 dissatisfied customers triggered no alert")


def test_a_case_of_which_nobody_will_hear_for_weeks(env: Env):
    def reported(number, count):
        eventually(lambda: f"(#{number})" in site.problems().get("cases_unnotified", ""), "status names the case")
        eventually(lambda: len(site.notes("for over a week, source")) == count, "the operator is notified")
        assert "Nothing is missing" not in site.run("audit")[1]
        assert site.daemon.ctl("audit", "--dismiss") == {"dismissed": 1} and site.is_well()

    def ladder(after, version, **more):
        return {POLICY: {"policy": {"version": version, "ladder": (
            {"after": after, "tell": ["owner"], "message": "alert"} | more,
            {"after": "60 days", "tell": ["manager"], "message": "help-needed", "repeat": "1 day"})}}}

    site = Survey(env).start()
    site.daemon.ctl("silence", "--customer", "c-short", "--until", "3 days", "--by", "joe", "--reason", "test")
    site.daemon.ctl("silence", "--customer", "c-long", "--until", "89 days", "--by", "joe", "--reason", "test")
    site.send([record("short"), record("long")])
    reported(2, 1)
    site.reload(ladder("30 days", 2, at="any time"))
    assert "this alert is due 30 days after the response" in site.test_config()
    site.send([record("late")])
    reported(3, 2)
    today = datetime.now(UTC).date()
    site.reload(ladder("0 minutes", 3) | {MAIN: {"closed": [f"{today - timedelta(2)}..{today + timedelta(60)}"]},
                                          "people.csv": [each | {"hours": "Mo-Fr 09:00-17:00"} for each in PEOPLE[:-1]] + PEOPLE[-1:]})
    site.send([record("closed")])
    eventually(lambda: "(#4)" in site.problems().get("cases_unnotified", ""), "status names the case")


def test_an_alert_counts_although_the_surveys_clock_is_a_little_ahead(env: Env):
    site = Survey(env).map(fields={"submitted": "at"}).start()
    site.send([record("a", at=(datetime.now(UTC) + timedelta(minutes=4)).isoformat())])
    eventually(lambda: site.daemon.ctl("cases") and site.daemon.ctl("case", 1)["case"]["told_at"], "the owner is alerted")
    site.daemon.ctl("silence", "--customer", "c-a", "--until", "89 days", "--by", "joe", "--reason", "test")
    site.daemon.ctl("assign", 1, "--to", "ben", "--by", "ana")  # so that the first alert stays the only message
    assert "Nothing is missing" in site.run("audit")[1]


def test_a_group_whose_members_have_all_left(env: Env):
    site = Survey(env, {"people.csv": [each | {"until": "2020-01-01" if each["id"] == "ben" else ""} for each in PEOPLE],
                        "groups.csv": "group,member,manager\ndesk,ben,joe\n", "territories.csv": "territory,owner\nUKI,desk\n"}).start()
    assert "no member is active today" in site.test_config()
    site.send([record("a")])
    eventually(lambda: "a" in site.alerts("/hook/joe"), "the next in line is alerted")


def test_an_edit_or_a_touched_row_under_an_old_id_is_no_finding(env: Env):
    site = Survey(env).start()
    first = record("a", 6, comment="A bit slow", at=instant_text(datetime.now(UTC) - timedelta(days=2)))
    site.map(fields={"submitted": "at"}).reload({})
    site.send([first])
    site.daemon.ctl("close", 1, "--by", "ana", "--outcome", "not-a-complaint")
    site.send([first, first | {"at": instant_text(datetime.now(UTC))}])
    assert not site.audit()["missing"]
    site.send([first | {"nps": 0, "comment": "Broken again"}])
    eventually(lambda: "Broken again" in json.dumps(list(site.receivers.records("http"))), "the owner hears of the edit")
    assert not site.audit()["missing"] and site.is_well()


def test_records_that_are_sent_again_with_their_score_settle_the_broken_ones(env: Env):
    site, made = Survey(env).start(), batch("b", count=36)
    site.send(batch("a"))
    site.send([{"score" if key == "nps" else key: value for key, value in each.items()} for each in made])
    site.reported("dissatisfied customers triggered no alert")
    site.send(made)
    assert "triggered no alert" not in site.run("audit", "--repair")[1]


def test_copies_are_no_finding_also_after_the_id_changes(env: Env):
    site = Survey(env).start()
    site.send([each for each in batch("a") for _ in range(3)] + batch("b", count=4) * 20)
    site.is_quiet()
    site.map(fields={"id": {"at": ["territory", "id"], "join": "/"}}).reload({})
    sent = len(list(site.receivers.records("http")))
    assert site.audit("--repair")["repaired"] == 0
    site.is_quiet()
    assert len(list(site.receivers.records("http"))) == sent and not site.notes("")


def test_a_source_that_disappears(env: Env):
    site = Survey(env, {"sources.d/second.conf": {"source": source("second", "second")}}, topics=("second:1",)).start()
    del site.changes["sources.d/second.conf"]
    site.configure({})
    site.daemon.ctl("reload")
    eventually(lambda: site.notes("no longer configured"), "the operator is notified")
    assert site.daemon.stop() == 0
    site.start()
    eventually(lambda: list(site.problems()) == ["source_removed"], "it has survived the restart")
    assert site.daemon.ctl("audit", "--dismiss", "--source", "second") == {"dismissed": 1}
    eventually(site.is_well, "all is well")
    assert len(site.notes("no longer configured")) == 1


def test_a_loss_is_not_taken_for_a_change_of_the_rules(env: Env):
    site = Survey(env, rules("nps <= 6", {"name": "vip", "when": "tier = 'gold' and nps <= 8", "policy": "one-day"}))
    site.map(fields={"tier": "tier"}).start().send(batch("a", renamed("nps", "nps_score")))
    site.map(fields={"nps": FIELDS["nps"] | {"at": ["nps", "nps_score"]}}).reload(rules("nps <= 6"))
    assert site.audit(code=65)["outcomes"]["missing"] == site.audit("--repair")["repaired"] == 10


def test_a_corrected_mapping_looks_back(env: Env):
    site = Survey(env).start()
    site.send(batch("a", renamed("nps", "nps_score"), every=90, count=180))
    site.is_quiet()
    site.faults.clock(5 * 86400)
    site.audit()
    assert site.audit()["records"] == 0
    site.map(fields={"nps": FIELDS["nps"] | {"at": ["nps", "nps_score"]}}).reload({})
    [note] = eventually(lambda: site.notes("some flagged responses triggered no alert"), "the operator is notified")
    assert "2 flagged responses" in note and "--repair" in note and site.audit("--repair")["repaired"] == 2


def test_a_corrected_rule_looks_back(env: Env):
    site = Survey(env, rules("nps <= 0")).start()
    site.send(batch("a", count=12))
    site.reload(rules())
    [note] = eventually(lambda: site.notes("would flag 3 earlier responses"), "the operator is notified")
    site.audit()
    command = note.partition("run closedloopctl ")[2].partition(" to send their alerts")[0].split()
    site.daemon.ctl(*command)
    site.await_outcomes(satisfied=8, notified=4)
    assert len(site.notes("")) == 1


def test_a_webhook_that_answers_with_a_page(env: Env):
    site = Survey(env).start()
    page = {"status": 200, "body": "\n<!DOCTYPE html><html><form>Sign in</form></html>"}
    site.receivers.http("/hook/ana", page)
    site.send([record("a")])
    eventually(lambda: site.notes("responds with an HTML page") and list(site.problems()) == ["webhook_answers_html"], "it is reported")
    assert "WARNING" in site.daemon.ctl("notify", "test", "hook-ana", "ana")["answer"]
    site.receivers.clear()
    assert "WARNING" not in site.daemon.ctl("notify", "test", "hook-ana", "ana")["answer"] and site.is_well()
    site.receivers.http("/hook/ana", page)
    site.daemon.ctl("notify", "test", "hook-ana", "ana")
    assert not site.is_well() and site.daemon.ctl("audit", "--dismiss") == {"dismissed": 1} and site.is_well()


def test_records_with_event_time_are_audited_by_their_arrival(env: Env):
    def send(key, nps, at_ms=None):
        line = raw_line(json.dumps(record(key, nps)).encode(), at_ms=at_ms or int(time.time() - 26 * 3600) * 1000)
        site.kafka.produce_lines(site.topic, [line], "--raw")

    site = Survey(env, kafka=env.kafka(), postgres=env.postgres())
    send("before", 2)
    site.start().await_outcomes(notified=1)
    eventually(lambda: site.postgres.sql("SELECT next_offset FROM offset_mark") == "1", "the end of the log is recorded")
    site.sql("UPDATE offset_mark SET at = at - 2 * 86400000000")
    send("unclassified", None)
    send("flagged", 2)
    send("undated", 2, at_ms=-1)
    site.await_outcomes(unclassified=1, notified=2)


def test_a_source_that_falls_silent(env: Env):
    site, today = Survey(env).start(), int(time.time()) // 86400
    for counts, words in (([50] * 34 + [0] * 6, "no responses for"), ([50] * 40, None), ([50] * 32 + [10] * 8, "in the last full week")):
        assert site.daemon.stop() == 0
        site.sql("DELETE FROM source_day")
        site.sql("INSERT INTO source_day VALUES " + ", ".join(f"('survey', {today - 40 + i}, {n})" for i, n in enumerate(counts) if n))
        if words:
            site.start().hinted("volume_low", words)
        else:
            site.start().is_quiet()


def test_an_audit_finishes_although_reloads_keep_coming(env: Env):
    def reload():
        while not done.is_set():
            reloads.append(site.reload(rules(f"nps <= {6 + len(reloads) % 2}")))

    site, done, reloads = Survey(env, kafka=env.kafka()).start(), threading.Event(), []
    site.send([record(f"a{i}", 9 if i % 1000 else 2) for i in range(20000)])
    thread = threading.Thread(target=reload)
    thread.start()
    try:
        while len(reloads) < 10:
            assert site.audit()["outcomes"] == {"satisfied": 19980, "notified": 20}
    finally:
        done.set()
        thread.join()


def test_an_audit_waits_while_the_broker_throttles_it(env: Env):
    site = Survey(env, kafka=env.kafka(own=True)).start()
    site.send([record(f"a{i}", 9, padding=os.urandom(2500).hex()) for i in range(600)])
    site.kafka.tool("quota", site.kafka.folder, 102400)
    assert site.audit()["outcomes"] == {"satisfied": 600}


def test_a_request_for_a_call_that_cannot_be_read(env: Env):
    site = Survey(env, rules("nps <= 6", {"name": "asks", "when": "contact_me = yes", "policy": "one-day"})).start()
    site.send([record("a", 9, call_me="N/A"), record("b", 9, call_me=False)])
    site.is_quiet()
    site.send([*(record(f"c{i}", 9) for i in range(200)), record("d", 8, call_me="Please call me"), record("e", 9)])
    eventually(lambda: "contact_me is neither yes nor no" in site.problems().get("score_unreadable", ""), "status shows it")


def test_an_alert_counts_although_the_response_is_dated_after_it(env: Env):
    ladder = ({"after": "0 minutes", "tell": ["owner"], "message": "alert"},
              {"after": "60 days", "tell": ["manager"], "message": "help-needed", "repeat": "1 day"})
    site = Survey(env, {POLICY: {"policy": {"ladder": ladder}}}).map(fields={"submitted": "at"}).start()
    site.send([record("a", at=(datetime.now(UTC) + timedelta(minutes=4)).isoformat())])
    eventually(lambda: site.alerts() and site.daemon.is_settled(), "the owner is alerted")
    site.is_quiet()


def test_responses_that_are_sent_again_change_no_share(env: Env):
    site = Survey(env).start()
    site.send(batch("a"))
    site.is_quiet()
    site.send(batch("a") * 4)
    site.is_quiet()
    assert "classified as satisfied" not in str(site.daemon.ctl("status")["hints"])


def test_unreadable_values_that_rules_and_routes_need_are_reported_with_the_remedy(env: Env):
    arr, routes = {"at": "arr", "type": "number"}, ({"when": "tags contains 'vip'", "owner": "ben"}, {"owner": "ana"})
    site = Survey(env, rules("nps <= 6", {"name": "key", "when": "nps <= 8 and arr >= 50000", "policy": "one-day"}) | {MAIN: {"routes": routes}})
    site.map(fields={"arr": arr, "tags": "tags"}).start()
    site.send([record("happy", 10, arr="300,000", tags=["a", "b"]), record("none", 8, arr="N/A"), record("plain", 2, plan="N/A")])
    site.is_quiet()
    [alert] = eventually(lambda: list(site.receivers.records("http", "/hook/ana")), "the owner is alerted")
    assert json.loads(alert["body"])["data"]["response"]["fields"]["plan"] == "N/A"
    site.send([record("key", 8, arr="300,000"), record("tagged", 2, tags=["vip", "new"])])
    [note] = eventually(lambda: site.notes("unreadable score or field"), "the operator is notified")
    words = site.problems()["score_unreadable"]
    assert "set a unit" in note and "arr is an ambiguous number" in words and 'set type = "list"' in words, (note, words)
    assert site.daemon.metric("closedloop_responses_total", 'outcome="unjudgeable"') == 1
    assert "set a unit" in site.daemon.ctl("why", "--response", "key")["reasons"][0]["reason"]
    site.map(fields={"arr": arr | {"unit": "EUR"}, "tags": {"at": "tags", "type": "list"}}).reload({})
    eventually(lambda: "replay_needed" in site.problems() and "score_unreadable" not in site.problems(), "only the replay is left")
    assert site.daemon.ctl(*site.problems()["replay_needed"].split()[1:])["opened"] == 1
    eventually(site.is_well, "all is well")


def test_values_that_an_alert_would_misstate_or_omit_are_reported(env: Env):
    number = {"type": "number"}
    fields = {"value": number | {"at": "revenue"}, "order": number | {"at": "order", "label": "Order"}, "weight": {"at": "weight", "type": "number"},
              "phone": "phones", "comment": "comments", "name": "names"}
    site = Survey(env)
    site.map(fields=fields).start()
    site.send([record("happy", 10, revenue="48k", phones=["030 1", "030 2"]), record("plain", 2, revenue="unknown", weight="1,250", phones={}, comments=[None])])
    site.is_quiet()
    amount = env.folder / "amount.json"
    amount.write_text(json.dumps(record("amount", 2, revenue="48,000")))
    assert "set a unit or decimal_mark" in site.daemon.ctl("map", "test", "survey", amount)["becomes"]
    site.send([json.loads(amount.read_text())])
    [note] = eventually(lambda: site.notes("unreadable score or field"), "the operator is notified")
    assert "value is an ambiguous number" in note and "decimal_mark" in note, note
    site.send([record("all", 2, order="1,200", phones=["030 1", "030 2"], comments=["Late.", "Rude."], names={"first": "Marta"})])
    eventually(lambda: all(name in site.problems()["score_unreadable"] for name in fields.keys() - {"weight"}), "each field is named")


def test_ambiguous_or_foreign_money_is_reported_and_excludes_nobody(env: Env):
    site = Survey(env, rules("nps <= 6", {"name": "small", "when": "value < 1000", "then": "note", "overrides": True}))
    site.map(fields={"value": {"at": "value", "type": "number", "unit": "EUR"}}).start()
    site.send([record("ambiguous", 2, value="950.000")])
    [note] = eventually(lambda: site.notes("unreadable score or field"), "the operator is notified")
    assert "value is an ambiguous number" in note and "if 1.200 means 1200" in note, note
    site.send([record("foreign", 2, value="$ 500"), record("small", 2, value="500 €")])
    eventually(lambda: "another currency" in site.problems()["score_unreadable"], "the currency is named as the cause")
    eventually(site.daemon.is_settled, "the cases are stored")
    assert {case["customer"] for case in site.daemon.ctl("cases")} == {"c-ambiguous", "c-foreign"}


def test_other_numbers_with_three_decimals_are_decimals_and_cause_one_hint(env: Env):
    """As Debezium sends DECIMAL(10,3)."""
    weight = {"at": "value", "type": "number", "unit": "kg"}
    site = Survey(env, rules("nps <= 6", {"name": "key", "when": "nps <= 8 and weight >= 10000", "policy": "one-day"},
                             {"name": "small", "when": "weight < 50", "then": "note", "overrides": True}))
    site.map(fields={"weight": weight}).start()
    site.send([record("unhappy", 2, value="950.000"), record("passive", 8, value="950.000"), record("small", 2, value="12.500")])
    [note] = eventually(lambda: site.notes("weight has numbers such as 1.200, which are read as 1.2"), "the operator gets a hint")
    assert [(case["customer"], case["rule"]) for case in site.daemon.ctl("cases")] == [("c-unhappy", "detractor")]
    assert site.daemon.metric("closedloop_responses_total", 'outcome="unjudgeable"') == 0
    assert site.run("status", "--check")[0] == 0 and "decimal_mark" in site.run("status")[1]

    assert site.daemon.stop() == 0
    site.sent = 0
    site.start().send([record("later", 2, value="100.250")])
    site.hinted("number_ambiguous", "weight has numbers")
    site.map(fields={"weight": weight | {"decimal_mark": "."}}).reload({})
    site.send([record("last", 2, value="100.250")])
    site.is_quiet()
    assert not site.daemon.ctl("status")["hints"] and site.notes("1.200") == [note]


def test_a_source_that_stops_after_two_weeks_is_reported_within_days_and_a_backlog_is_no_silence(env: Env):
    def send(first_day, days):
        lines = [raw_line(json.dumps(record(f"d{day}-{i}", 9)).encode(), at_ms=int(began + day * 86400) * 1000)
                 for day in range(first_day, first_day + days) for i in range(30)]
        site.kafka.produce_lines(site.topic, lines, "--raw")

    site, began = Survey(env), time.time()
    send(-13, 14)
    site.start()
    eventually(lambda: site.daemon.metric("closedloop_responses_total") >= 420 and site.daemon.is_settled(), "the history is read")
    assert site.daemon.stop() == 0
    send(1, 10)
    site.faults.clock(10 * 86400)
    site.start().is_quiet()
    eventually(lambda: site.daemon.metric("closedloop_responses_total") >= 300 and site.daemon.is_settled(), "the backlog is read")
    assert not site.notes("no responses")
    site.faults.clock(15 * 86400)
    site.hinted("volume_low", "no responses for")
    [note] = eventually(lambda: site.notes("no responses for"), "the operator is notified")
    assert "Check the survey" in note
