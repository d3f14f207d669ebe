"""A record is one document: its key, its headers and JSON inside its strings can be mapped, for every command alike."""

import json
import time

import pytest
from files.test_init import init, sample, values
from files.test_inputs import ctl
from harness.core import SOURCE, Env, eventually, raw_line

from intake.test_formats import await_alerts, configure, consume, output, reasons, rehearsed, start

TOKEN = "Bearer s3cr3t-t0ken"
UNUSED = dict.fromkeys(("submitted", "name", "phone", "email", "account", "comment"))
IN_KEY_AND_HEADER = UNUSED | {"id": "_headers.ce_id", "customer": "_key", "nps": "score"}


def record(value, key=None, **headers):
    return raw_line(json.dumps(value).encode(), key, headers=[(name, text.encode()) for name, text in headers.items()])


def customers(t):
    return sorted(case["customer"] for case in t.daemon.ctl("cases"))


def mapped(env, value, fields, **source):
    env.config("127.0.0.1:1", "t", changes={"sources.d/survey.conf": {"source": {"fields": UNUSED | fields} | source}})
    return values(ctl("map", "test", "-c", env.folder / "etc", "survey", sample(env, value)))


def test_ids_in_the_key_and_a_header_serve_cases_scores_the_audit_and_why(env: Env):
    t = start(env, source={"fields": IN_KEY_AND_HEADER}, registry=False)
    complaint = record({"score": 2}, b"C-17", ce_id="r1", authorization=TOKEN)
    consume(t, complaint, complaint, record({"score": 10}, b"C-18", ce_id="r2"), record({"score": 1}, b'"C-19"', ce_id="r3"),
            record({"score": 1}, (4711).to_bytes(8, "big"), ce_id="r4"), record({"score": 1, "_key": "own"}, b"ignored", ce_id="r5"))
    await_alerts(t, {"r1", "r3", "r4", "r5"})
    assert customers(t) == ["4711", "C-17", "C-19", "own"]
    assert rehearsed(t)[0] >= 5 and "r2" in output(t.daemon, "why", "C-18")
    assert "1 satisfied 1 duplicate 4 notified Nothing is missing" in output(t.daemon, "audit")

    consume(t, record({"score": 3}, b"C-20", ce_type="no ID", authorization=TOKEN))
    assert reasons(t, 1) == ["no id"]
    assert "s3cr3t" not in env.logs() + output(t.daemon, "status") + json.dumps(list(t.receivers.records()))


def test_replay_and_erasure_read_a_dead_letters_key_and_headers(env: Env):
    t = start(env, source={"fields": IN_KEY_AND_HEADER | {"id": "_headers.wrong", "customer": "_key.CUSTOMER"}}, registry=False)
    consume(t, *(record({"score": 2}, json.dumps({"CUSTOMER": who}).encode(), ce_id=who) for who in ("C-GONE", "C-KEPT")))
    assert reasons(t, 2) == ["no id"] * 2
    assert "C-GONE" in output(t.daemon, "export", "--customer", "C-GONE")
    t.daemon.ctl("forget", "--customer", "C-GONE")
    assert [letter["bytes"] > 0 for letter in t.daemon.ctl("dead-letters")] == [True, False]

    configure(t, {"fields": IN_KEY_AND_HEADER | {"customer": "_key.CUSTOMER"}}, False)
    t.daemon.ctl("reload")
    assert t.daemon.ctl("replay", "--all")["replayed"] == 1
    await_alerts(t, {"C-KEPT"})


def test_a_key_is_decoded_with_its_own_schema(env: Env):
    t = start(env, source={"fields": UNUSED | {"id": {"at": ["_key.ID", "_key"]}, "customer": "customer", "nps": "score"}})
    key = t.registry.register({"schema": json.dumps({"type": "record", "name": "K", "fields": [{"name": "ID", "type": "string"}]})})["id"]
    fields = [{"name": "customer", "type": "string"}, {"name": "score", "type": "int"}]
    value = t.registry.register({"schema": json.dumps({"type": "record", "name": "V", "fields": fields})})["id"].to_bytes(5, "big")
    consume(t, raw_line(value + b"\x06C-1\x04", key.to_bytes(5, "big") + b"\x08r-17"),
            raw_line(value + b"\x06C-2\x04", (5_000_000_000).to_bytes(8, "big")),
            raw_line(value + b"\x06C-3\x04", (999).to_bytes(5, "big") + b"\x08r-18"))
    await_alerts(t, {"r-17", "5000000000"})
    assert reasons(t, 1) == ["key: unknown schema ID 999"]
    assert rehearsed(t) == (2, 2)


def test_each_response_of_a_split_record_has_its_key_and_a_deletion_stays_one(env: Env):
    fields = UNUSED | {"id": {"at": ["_key", "n"], "join": "/"}, "customer": "_headers.shop", "nps": "score"}
    t = start(env, source={"fields": fields, "split": "payload.after.items"}, registry=False)
    items = json.dumps([{"n": 1, "score": 2}, {"n": 2, "score": 9}])
    consume(t, record({"schema": {}, "payload": {"op": "d", "before": {}, "after": None}}, b"gone", shop="S-2"),
            record({"schema": {}, "payload": {"op": "c", "after": {"items": items}}}, b"batch", shop="S-1"))
    await_alerts(t, {"batch/1"})
    assert customers(t) == ["S-1"] and t.daemon.ctl("dead-letters") == []


def test_a_path_continues_into_a_string_that_holds_json(env: Env):
    fields = {"id": "id", "customer": "data.who.id", "nps": "data.answers[key='q1'].value", "comment": "data.more.text", "name": "broken.name"}
    data = {"who": {"id": "C-1"}, "answers": [{"key": "q1", "value": 2}], "more": json.dumps({"text": "Slow"})}
    row = {"id": "r1", "data": json.dumps(data), "broken": '{"name": "Li'}
    for value in row, json.dumps(row):
        read = mapped(env, value, fields)
        assert [read[name] for name in ("customer", "nps", "comment", "name")] == ["C-1", 2, "Slow", None]
    with pytest.raises(AssertionError, match="embedded JSON is nested too deep"):
        mapped(env, row, fields, limits={"depth": 2})


def test_init_and_assess_find_fields_in_a_json_column_and_mention_the_key(env: Env):
    rows = [{"after": {"data": json.dumps({"nps": n % 11, "comment": f"The delivery was late for day {n}"})}, "op": "c"} for n in range(30)]
    done = init(env.folder / "etc", "--sample", sample(env, *rows), "--yes")
    assert done.returncode == 0 and '"_headers.ce_id"' in done.stdout, done
    read = values(ctl("map", "test", "-c", env.folder / "etc", "survey", sample(env, rows[2])))
    assert (read["nps"], read["comment"]) == (2, "The delivery was late for day 2")
    assert ctl("assess", sample(env, *rows))["scored"] == 30


def test_a_local_time_is_hinted_at_until_the_field_says_so(env: Env):
    fields = UNUSED | {"id": "id", "customer": "who", "nps": "score", "submitted": "created"}
    source = {"time_zone": "Etc/GMT+8", "fields": fields}
    t = start(env, source=source, registry=False)

    def send(prefix, score, count):
        consume(t, *(record({"id": f"{prefix}{n}", "who": n + 1, "score": score, "created": int(time.time() - 8 * 3600)}) for n in range(count)))

    send("happy", 10, 12)
    eventually(lambda: "8 h earlier than Kafka's timestamp" in output(t.daemon, "status"), "status has the hint", 20)
    assert t.daemon.ctl("status")["well"]

    configure(t, source | {"fields": fields | {"submitted": {"at": "created", "local": True}}}, False)
    t.daemon.ctl("reload")
    send("unhappy", 2, 1)
    await_alerts(t, {"unhappy0"})
    assert "delayed by" not in json.dumps(list(t.receivers.records("http", "/hook/joe"))).split("case.opened")[-1]
    eventually(lambda: "8 h earlier" not in output(t.daemon, "status"), "the hint ends", 20)


UNREADABLE = {
    "broken": b'{"score": 1, "comment": "COMMENT',
    "deep": b'{"score": 1, "comment": "COMMENT", "more": ' + b"[" * 2000 + b"]" * 2000 + b"}",
    "long": b'{"score": 1, "comment": "COMMENT", "more": "' + b"x" * 5000 + b'"}',
    "binary": b"\x00\x00\x00\x00\x07\x0eCOMMENT",
}


@pytest.mark.parametrize(("path", "encode"), [
    ("_key", lambda number: {"key": number.to_bytes(8, "big")}),
    ("_key.ID", lambda number: {"key": b'{"ID": %d}' % number}),
    ("_headers.customer", lambda number: {"key": None, "headers": [("customer", number.to_bytes(4, "big"))]}),
], ids=["integer key", "JSON key", "integer header"])
def test_export_and_forget_reach_unreadable_records_by_key_or_header(env: Env, path, encode):
    def unreadable(number):
        return [raw_line(value.replace(b"COMMENT", f"said-{kind}".encode()), **encode(number)) for kind, value in UNREADABLE.items()]

    def whole():
        return [letter["bytes"] > 0 for letter in reversed(t.daemon.ctl("dead-letters"))]

    fields = UNUSED | {"id": "id", "customer": path, "nps": "score"}
    t = start(env, source={"fields": fields, "limits": {"bytes": 4500}}, registry=False)
    consume(t, *unreadable(884711), *unreadable(884712))
    reasons(t, 8)
    exported = json.dumps(t.daemon.ctl("export", "--customer", "884711")["dead_letters"])
    assert [exported.count(f"said-{kind}") for kind in UNREADABLE] == [1] * 4
    t.daemon.ctl("forget", "--customer", "884711")
    assert whole() == [False] * 4 + [True] * 4

    consume(t, *unreadable(884711), *unreadable(884712))
    reasons(t, 16)
    assert whole() == ([False] * 4 + [True] * 4) * 2


def test_forget_searches_an_integer_key_that_is_not_mapped(env: Env):
    t = start(env, source={"fields": UNUSED | {"id": "id", "customer": "customer", "nps": "score"}}, registry=False)
    records = [raw_line(UNREADABLE["binary"], number.to_bytes(8, "big")) for number in (884711, 8847110)]
    consume(t, *records)
    reasons(t, 2)
    t.daemon.ctl("forget", "--customer", "884711")
    consume(t, *records)
    reasons(t, 4)
    assert [letter["bytes"] > 0 for letter in t.daemon.ctl("dead-letters")] == [True, False] * 2


def test_key_type_applies_to_intake_replay_the_audit_and_rehearsals(env: Env):
    fields = UNUSED | {"id": "_key", "customer": "_key", "nps": "score"}
    t = start(env, source={"fields": fields, "key_type": "int64"}, registry=False)
    consume(t, record({"score": 2}, b"ABCD"))
    assert reasons(t, 1) == ['key: not 8 bytes long, but key_type is "int64"']

    configure(t, {"fields": fields, "key_type": "int32"}, False)
    t.daemon.ctl("reload")
    assert t.daemon.ctl("replay", "--all")["replayed"] == 1
    consume(t, record({"score": 1}, b"{  }"))
    await_alerts(t, {"1094861636", "2065703037"})
    assert customers(t) == ["1094861636", "2065703037"]
    assert "2 notified Nothing is missing" in output(t.daemon, "audit") and rehearsed(t) == (2, 2)


@pytest.mark.parametrize("customer", ["_key", "customer"])
def test_export_and_forget_read_a_key_as_its_type_says(env: Env, customer: str):
    def whole():
        return [letter["bytes"] > 0 for letter in t.daemon.ctl("dead-letters")]

    fields = UNUSED | {"id": "id", "customer": customer, "nps": "score"}
    t = start(env, source={"fields": fields, "key_type": "int32"}, registry=False)
    consume(t, raw_line(UNREADABLE["broken"], b"4711"))
    reasons(t, 1)
    t.daemon.ctl("forget", "--customer", "4711")
    assert whole() == [True]
    number = int.from_bytes(b"4711", "big")
    assert len(t.daemon.ctl("export", "--customer", number)["dead_letters"]) == 1
    t.daemon.ctl("forget", "--customer", number)
    assert whole() == [False]


def test_a_key_type_that_needs_a_registry_is_refused_without_one(env: Env):
    with pytest.raises(AssertionError, match=r"key_type .*schema.* needs kafka\.schema_registry"):
        mapped(env, {"score": 1}, {"id": "_key", "nps": "score"}, key_type="schema")


def test_a_drill_passes_although_its_key_is_not_of_the_key_type(env: Env):
    source = {"fields": UNUSED | {"id": "id", "customer": "_key", "nps": "score"}, "key_type": "int64"}
    kafka = env.kafka()
    changes = {"closedloopd.conf": {"drill": {"source": SOURCE, "answer": "drill.json"}}, "sources.d/survey.conf": {"source": source},
               "drill.json": '{"id": "d", "score": 0}'}
    daemon = env.daemon(env.config(kafka, env.topic(kafka), env.receivers(), changes)).start()
    daemon.ctl("drill")
    eventually(lambda: daemon.ctl("status")["drill_passed_at"], "the drill passes")
