"""What a schema ID means in Apicurio, Confluent, Karapace and Redpanda. The mocks follow the vendors' source code."""

import base64
import json
import re
import sqlite3
import subprocess
from types import SimpleNamespace

from harness.core import CTL, Env, eventually, raw_line
from mocks.schema_registry import SchemaRegistry

from intake.test_formats import await_alerts, configure, consume, output, reasons
from intake.test_kafka_health import health, password_file

SOURCE = {"fields": {"id": "id", "customer": "customer", "nps": "nps"}}
COMPATIBLE, NATIVE = "/apis/ccompat/v7", "/apis/registry/v2"
NO_ARTIFACT = 404, {"error_code": 404, "name": "ArtifactNotFoundException"}
FORBIDDEN = 403, {"error_code": 403, "message": "Forbidden (missing required ACLs)"}
PROTO = 'syntax = "proto3"; message R { string id = 1; int32 nps = 2; }'
DESCRIPTOR = base64.b64encode(b'\x22\x18\x0a\1R\x12\x08\x0a\2id\x18\1\x28\x09\x12\x09\x0a\3nps\x18\2\x28\5').decode()


def schema(**types):
    fields = [{"name": name, "type": kind} for name, kind in ({"id": "string", "customer": "string"} | types).items()]
    return json.dumps({"type": "record", "name": "R", "fields": fields})


RIGHT, WRONG = schema(nps="int", seats="int"), schema(seats="int", nps="int")


def body(name="r1"):
    """The score is 2 by RIGHT, and 10 by WRONG."""
    return (b"\4" + name.encode()) * 2 + b"\4\x14"


def prefixed(number, name="r1", size=4):
    return number.to_bytes(1 + size, "big") + body(name)


def prepare(env, script, path="", kafka=None):
    t = SimpleNamespace(env=env, kafka=kafka or "127.0.0.1:1", topic=env.topic(kafka) if kafka else "responses",
                        receivers=env.receivers() if kafka else None, registry=env.cleanup.enter_context(SchemaRegistry(script=script)))
    t.registry.url += path
    t.settings = configure(t, SOURCE)
    return t


def score(t, value, **headers):
    """What `map test` reads as the score, or why it cannot."""
    (t.env.folder / "record").write_bytes(value)
    options = [word for name, number in headers.items() for word in ("--header", f"apicurio.value.{name}={number:016x}")]
    done = subprocess.run([CTL, "--json", "map", "test", "-c", t.env.folder / "etc", "survey", t.env.folder / "record", *options],
                          capture_output=True, text=True, check=False)
    found = json.loads(done.stdout or "{}")
    if "fields" not in found:
        return found.get("reason", done.stdout + done.stderr)
    return next(field["value"] for field in found["fields"] if field["name"] == "nps")


def test_apicurios_global_and_content_ids_are_kept_apart(env: Env):
    t = prepare(env, {f"{NATIVE}/ids/globalIds/2": RIGHT, f"{NATIVE}/ids/globalIds/3": RIGHT, f"{NATIVE}/ids/contentIds/2": WRONG,
                      f"{COMPATIBLE}/schemas/ids/2": {"schema": WRONG}, f"{COMPATIBLE}/schemas/ids/4": {"schema": RIGHT},
                      f"{NATIVE}/ids/globalIds/4": NO_ARTIFACT}, COMPATIBLE)
    assert [score(t, body(), globalId=2), score(t, body(), contentId=2), score(t, prefixed(2))] == [2, 10, 10]
    assert [score(t, prefixed(number, size=8)) for number in (2, 3, 4)] == [2, 2, 2]
    assert score(t, body(), globalId=4) == "unknown schema ID 4"
    configure(t, SOURCE, {"apicurio_ids": "content"})
    assert [score(t, prefixed(2, size=8)), score(t, body(), globalId=2)] == [10, 2]
    configure(t, SOURCE, {"apicurio_ids": "global"})
    assert score(t, prefixed(2)) == 2

    t.registry.responses = {f"{COMPATIBLE}/schemas/ids/2": {"schema": WRONG}, "*": (404, "a gateway")}
    assert score(t, body(), contentId=2) == 10
    assert "require access to Apicurio" in score(t, body(), globalId=2)


def test_apicurio_has_references_json_schemas_and_protobuf(env: Env):
    pair = json.dumps({"type": "record", "name": "Pair", "fields": [{"name": "seats", "type": "int"}]})
    t = prepare(env, {f"{NATIVE}/ids/globalIds/1": schema(nps="int", more="Pair"),
                      f"{NATIVE}/ids/globalIds/1/references": [{"artifactId": "a pair", "version": "1", "name": "Pair"}],
                      f"{NATIVE}/groups/default/artifacts/a%20pair/versions/1": pair,
                      f"{NATIVE}/ids/globalIds/2": {"type": "object"},
                      f"{NATIVE}/ids/globalIds/3": PROTO, f"{NATIVE}/ids/contentIds/4": PROTO,
                      f"{COMPATIBLE}/schemas/ids/3": {"schema": WRONG},
                      f"{COMPATIBLE}/schemas/ids/4": {"schema": PROTO, "schemaType": "PROTOBUF"},
                      f"{COMPATIBLE}/schemas/ids/4?format=serialized": {"schema": DESCRIPTOR}}, COMPATIBLE)
    assert score(t, body(), globalId=1) == 2
    assert score(t, b'{"id": "r1", "nps": 2}', globalId=2) == 2
    assert "schema_file" in score(t, b"\x0a\2r1\x10\2", globalId=3)
    assert score(t, b"\x0a\2r1\x10\2", contentId=4) == 2


def test_confluents_ids_are_looked_up_in_the_context_of_the_topic(env: Env):
    def pair(*names):
        return {"schema": json.dumps({"type": "record", "name": "Pair", "fields": [{"name": name, "type": "int"} for name in names]})}

    subject = "?subject=responses-value"
    t = prepare(env, {"/schemas/ids/1": {"schema": WRONG}, f"/schemas/ids/1{subject}": {"schema": RIGHT},
                      "/schemas/ids/2": {"schema": RIGHT}, f"/schemas/ids/2{subject}": (404, {"error_code": 40403}),
                      "/schemas/ids/3": {"schema": RIGHT}, f"/schemas/ids/3{subject}": FORBIDDEN})
    assert [score(t, prefixed(number)) for number in (1, 2, 3)] == [2, 2, 2]
    t.registry.responses["/contexts"] = [".", ".eu"]
    assert "HTTP 403" in score(t, prefixed(3))

    referring = {"schema": schema(answers="Pair"), "references": [{"subject": "pair", "version": 1}]}
    t.registry.responses |= {"/schemas/ids/4": referring | {"subject": ":.eu:responses-value"}, "/schemas/ids/5": referring,
                             "/schemas/ids/5/versions": [{"subject": ":.eu:responses-value", "version": 1}],
                             "/subjects/pair/versions/1": pair("seats", "nps"),
                             "/subjects/%3A.eu%3Apair/versions/1": pair("nps", "seats")}
    configure(t, {"fields": SOURCE["fields"] | {"nps": "answers.nps"}})
    assert [score(t, prefixed(number)) for number in (4, 5)] == [2, 2]


def test_karapaces_failure_on_imports_asks_for_a_schema_file(env: Env):
    t = prepare(env, {"/schemas/ids/1": {"schema": PROTO, "schemaType": "PROTOBUF", "references": [{"subject": "c", "version": 1}]},
                      "/schemas/ids/1?format=serialized": (500, "Internal Server Error")})
    assert "set the source's schema_file" in score(t, b"\0\0\0\0\1\0\x0a\2r1")
    t.registry.responses["/schemas/ids/1?format=serialized"] = 500, {"error_code": 50001}
    assert "HTTP 500" in score(t, b"\0\0\0\0\1\0\x0a\2r1")


def test_schemas_that_the_last_release_stored_by_id_alone_serve_only_erasure(env: Env):
    t = prepare(env, {}, kafka=env.kafka())
    t.daemon = env.daemon(t.settings).start()
    consume(t, raw_line(b"\0\0\0\0\2\xce\x49\x10Ida Gone"))
    assert reasons(t, 1) == ["unknown schema ID 2"]
    assert t.daemon.stop() == 0
    numeric = json.dumps({"type": "record", "name": "R", "fields": [{"name": "customer", "type": "long"}, {"name": "n", "type": "string"}]})
    with sqlite3.connect(t.settings["store"]["sqlite"]) as database:
        for number, text in (1, WRONG), (2, numeric):
            database.execute("INSERT INTO meta VALUES (?, ?)",
                             (f"schema {t.registry.url}/schemas/ids/{number}", json.dumps({"type": "AVRO", "schemas": [text]})))
    database.close()
    t.registry.responses[f"/schemas/ids/1?subject={t.topic}-value"] = {"schema": RIGHT}
    t.daemon.start().ctl("forget", "--customer", "4711")
    consume(t, raw_line(prefixed(1)))
    await_alerts(t, {"r1"})
    assert t.daemon.stop() == 0
    assert not any(row[0] for row in t.daemon.store_copy(env.folder / "copy.db").execute("SELECT value FROM dead_letter"))


def test_one_daemon_reads_both_kinds_of_apicurio_id_and_warns_of_a_guess(env: Env):
    t = prepare(env, {f"{NATIVE}/ids/globalIds/2": RIGHT, f"{NATIVE}/ids/contentIds/2": WRONG,
                      f"{COMPATIBLE}/schemas/ids/2": {"schema": WRONG}}, COMPATIBLE, env.kafka())
    t.daemon = env.daemon(t.settings).start()
    consume(t, *(raw_line(body(name), headers=[(f"apicurio.value.{kind}Id", (2).to_bytes(8, "big"))])
                 for name, kind in (("r1", "content"), ("r2", "global"), ("r3", "content"))))
    await_alerts(t, {"r2"})
    assert "apicurio_ids" not in env.logs()
    consume(t, raw_line(prefixed(2, "r4", 8)))
    await_alerts(t, {"r2", "r4"})
    assert "apicurio_ids" in env.logs()


def test_redpandas_403_for_an_unknown_id_does_not_block_the_partition(env: Env):
    t = prepare(env, {"/schemas/ids/1": {"schema": RIGHT}, "*": FORBIDDEN}, kafka=env.kafka())
    t.registry.responses["/subjects"] = [f"{t.topic}-value"]
    t.daemon = env.daemon(t.settings).start()
    consume(t, raw_line(prefixed(1, "r1")), raw_line(prefixed(999, "r2")), raw_line(prefixed(1, "r3")))
    await_alerts(t, {"r1", "r3"})
    assert "schema ID 999: HTTP 403" in reasons(t, 1)[0]
    assert "accepts our requests" in output(t.daemon, "doctor", "-c", t.daemon.config)

    t.registry.responses["/subjects"] = []      # a missing permission looks the same
    t.kafka.produce_raw(t.topic, [raw_line(prefixed(998, "r4")), raw_line(prefixed(1, "r5"))])
    eventually(lambda: health(t.daemon) == "schema-registry", "the partition waits")
    command = re.search(r"ID 998 does not exist, skip the record with closedloopctl (partition \S+ 0 --from 4)", output(t.daemon, "status"))
    t.daemon.ctl(*command[1].split())
    await_alerts(t, {"r1", "r3", "r5"})
    eventually(lambda: health(t.daemon) == "ok", "healthy")

    t.registry.login = "key:right"
    configure(t, SOURCE, {"user": "key", "password": password_file(env, "wrong")})
    assert "HTTP 401" in output(t.daemon, "doctor", "-c", t.daemon.config)
