"""Avro, Protobuf, split records and composite ids, through a real Kafka and a mock Schema Registry."""

import base64
import json
import socket
import subprocess
from types import SimpleNamespace

from harness.core import CTL, Env, answers, eventually, raw_line
from mocks.schema_registry import SAMPLES, SchemaRegistry

from intake.test_kafka_health import assert_secret, check_books, health, later, password_file, settled

EXPECTED = json.loads((SAMPLES / "expected.json").read_text())
UNHAPPY = {sample["id"] for sample in EXPECTED.values() if sample["nps"] is not None and sample["nps"] <= 6}
SAMPLE_SOURCE = {"fields": {"nps": "nps", "comment": "comment"}, "max_age": "3650 days"}
NO_REVIEW = {"name": "review", "when": "id = 'none has this'", "then": "review"}      # A review would wait for the morning.


def value(name):
    return (SAMPLES / name).read_bytes()


def line(name, **options):
    headers = [(key, bytes.fromhex(data)) for key, data in EXPECTED[name].get("headers_hex", {}).items()]
    return raw_line(value(name), headers=headers, **options)


def configure(t, source=None, registry=None, files=None):
    """registry: changes to its settings, or False for none."""
    main = {} if registry is False else {"kafka.schema_registry": {"url": t.registry.url} | (registry or {})}
    changes = {"closedloopd.conf": main, "sources.d/survey.conf": {"source": SAMPLE_SOURCE if source is None else source},
               "rules.d/review.conf": {"rules": (NO_REVIEW,)}}
    return t.env.config(t.kafka, t.topic, t.receivers, changes | (files or {}))


def start(env, partitions=1, **options):
    kafka = env.kafka()
    t = SimpleNamespace(env=env, kafka=kafka, topic=env.topic(kafka, partitions), receivers=env.receivers(),
                        registry=env.cleanup.enter_context(SchemaRegistry()))
    t.daemon = env.daemon(configure(t, **options)).start()
    return t


def consume(t, *lines):
    settled(t.daemon, t.kafka.produce_raw(t.topic, list(lines)))


def alerted(receivers):
    bodies = [json.loads(record["body"]) for record in receivers.records("http")]
    return {body["data"]["response"]["id"] for body in bodies if body["type"] == "case.opened"}


def await_alerts(t, ids):
    eventually(lambda: alerted(t.receivers) >= ids, f"alerts for {sorted(ids)}")
    assert alerted(t.receivers) == ids


def reasons(t, count):
    eventually(lambda: len(t.daemon.ctl("dead-letters")) >= count, f"{count} dead letters")
    return sorted(letter["reason"] for letter in t.daemon.ctl("dead-letters"))


def output(daemon, *arguments):
    done = subprocess.run([CTL, "-s", daemon.socket, *arguments], capture_output=True, text=True, check=False)
    return " ".join((done.stdout + done.stderr).split())


def rehearsed(t, *options):
    counts = t.daemon.ctl("rehearse", "-c", t.daemon.config, "--from", "2020-01-01", *options)["answers"]
    return counts["read"], counts["flagged"]


def test_the_daemon_and_every_command_read_all_formats_alike(env: Env):
    t = start(env)
    consume(t, *map(line, EXPECTED))
    await_alerts(t, UNHAPPY)
    assert t.daemon.ctl("dead-letters") == []
    assert t.registry.requests.count("/schemas/ids/1") == 1

    for name, sample in EXPECTED.items():
        header = [word for pair in sample.get("headers_hex", {}).items() for word in ("--header", "=".join(pair))]
        for offline in [], ["-c", t.daemon.config]:
            fields = t.daemon.ctl("map", "test", *offline, "survey", SAMPLES / name, *header)["fields"]
            found = {field["name"]: field["value"] for field in fields}
            assert all(found[key] == sample[key] for key in ("id", "customer", "nps", "comment", "submitted")), (name, found)
            assert t.daemon.ctl("map", "test", *header, *offline, "survey", SAMPLES / name)["fields"] == fields
    assert rehearsed(t) == (len(EXPECTED), len(UNHAPPY))
    dump = env.folder / "dump"
    dump.write_bytes(b"".join(len(value(name)).to_bytes(4, "big") + value(name) for name in EXPECTED if "header" not in name))
    assert rehearsed(t, "--file", dump) == (10, 8)

    t.registry.is_down = True       # after a restart, schemas come from the database
    assert t.daemon.stop() == 0
    t.daemon.start()
    t.registry.requests.clear()
    consume(t, raw_line(value("protobuf_v1_zero.bin").replace(b"a-008", b"a-108").replace(b"C-708", b"C-808")))
    await_alerts(t, UNHAPPY | {"a-108"})
    assert t.daemon.ctl("map", "test", "survey", SAMPLES / "avro_reference.bin")["id"] == "a-006"
    [found] = t.daemon.ctl("why", "--customer", "C-705")["in_kafka"]
    assert found["judged_today"]["verdict"] == "satisfied", found
    assert t.registry.requests == []
    assert "HTTP 500" in output(t.daemon, "rehearse", "-c", t.daemon.config, "--from", "2020-01-01")


def test_records_of_confluents_serializers_become_cases(env: Env):
    t, produced = start(env, 3, source={}), []
    for encoding, placement in ("avro", "prefix"), ("protobuf", "prefix"), ("protobuf", "header"), ("json", "header"):
        produced += t.registry.produce(t.kafka, t.topic, later(answers(300), encoding + placement), encoding, placement)
    settled(t.daemon, produced)
    assert check_books(env, t.daemon, produced, t.receivers).alerted_cases > 40


def test_a_partition_waits_for_the_registry_and_status_says_why(env: Env):
    login = {"user": "key", "password": password_file(env, "registry-secret")}
    t = start(env, 2)

    def await_problem(text):
        eventually(lambda: text in output(t.daemon, "status"), text)
        assert health(t.daemon) == "schema-registry"
        assert text in output(t.daemon, "doctor", "-c", t.daemon.config)

    t.registry.is_down = True
    plain = value("json_prefix.bin")[5:]
    t.kafka.produce_raw(t.topic, [line("avro_v1.bin", partition=0), line("protobuf_v1.bin", partition=0), raw_line(plain, partition=1)])
    await_problem("Error in the backend data store")
    await_alerts(t, {"a-012"})
    t.registry.login, t.registry.is_down = "key:registry-secret", False
    await_problem("kafka.schema_registry.user")
    configure(t, registry=login | {"url": t.registry.url + "/wrong"})
    t.daemon.ctl("reload")
    await_problem("kafka.schema_registry.url")

    configure(t, registry=login)
    t.daemon.ctl("reload")
    await_alerts(t, {"a-012", "a-001", "a-007"})
    eventually(lambda: health(t.daemon) == "ok", "healthy")
    assert t.daemon.ctl("dead-letters") == []
    assert t.daemon.ctl("map", "test", "-c", t.daemon.config, "survey", SAMPLES / "avro_v2.bin")["id"] == "a-004"
    assert_secret(env, t.daemon, "registry-secret")


def test_dead_letters_name_the_cause_and_are_replayed_once_it_is_fixed(env: Env):
    t = start(env, registry=False)
    consume(t, *map(line, EXPECTED))
    assert reasons(t, 11) == ["looks like Avro or Protobuf; set kafka.schema_registry"] * 11
    assert t.daemon.ctl("map", "test", "survey", SAMPLES / "json_prefix.bin")["id"] == "a-012"
    eventually(lambda: "most records are unreadable" in env.logs(), "a warning")
    assert t.daemon.stop() == 0
    assert "11 of the last 13 records" in output(t.daemon.start(), "status")

    configure(t)
    t.daemon.ctl("reload")
    assert t.daemon.ctl("replay", "--all")["replayed"] == 11
    await_alerts(t, UNHAPPY)
    assert "of the last" not in output(t.daemon, "status")

    unknown = b"\0\0\0\0\x63" + value("avro_v1.bin")[5:].replace(b"a-001", b"a-101").replace(b"C-701", b"C-801")
    consume(t, raw_line(unknown), raw_line(value("avro_v2.bin")[:30]), raw_line(value("protobuf_v1.bin")[:-1]))
    wanted = {"unknown schema ID 99", "corrupt Avro record: unexpected end of data", "corrupt Protobuf record: unexpected end of data"}
    eventually(lambda: wanted <= set(reasons(t, 3)), f"{wanted}")
    t.registry.responses["/schemas/ids/99"] = t.registry.responses["/schemas/ids/1"]
    assert t.daemon.ctl("replay", "--all")["replayed"] == 1
    await_alerts(t, UNHAPPY | {"a-101"})


def test_erasure_finds_a_customer_id_that_is_not_text_on_the_wire(env: Env):
    t = start(env, source={"fields": {"customer": "number"}})
    fields = [{"name": "number", "type": "long"}, {"name": "name", "type": "string"}]
    number = t.registry.register({"schema": json.dumps({"type": "record", "name": "R", "fields": fields})})["id"]
    prefix = number.to_bytes(5, "big")
    consume(t, raw_line(prefix + b"\xce\x49\x10Ida Gone"), raw_line(prefix + b"\xd0\x49\x10Bob Kept"))
    assert reasons(t, 2) == ["no id"] * 2
    t.registry.is_down = True
    assert t.daemon.stop() == 0
    t.daemon.start().ctl("forget", "--customer", "4711")
    assert t.daemon.stop() == 0
    kept = b"".join(row[0] or b"" for row in t.daemon.store_copy(env.folder / "copy.db").execute("SELECT value FROM dead_letter"))
    assert b"Bob Kept" in kept and b"Ida Gone" not in kept


def test_schema_files_replace_the_registry(env: Env):
    schemas = {path: found["schema"] for path, found in json.loads((SAMPLES / "schemas.json").read_text()).items()}
    files = {"customer.avsc": schemas["/schemas/ids/3"], "answer.avsc": schemas["/schemas/ids/4"]}
    t = start(env, registry=False, source=SAMPLE_SOURCE | {"schema_file": list(files)}, files=files)
    consume(t, line("avro_reference.bin"), raw_line(value("avro_v1.bin")[5:]), raw_line(b"\3\0" + bytes(16) + value("avro_v1_zero.bin")[5:]))

    descriptors = [base64.b64decode(schemas[f"/schemas/ids/{number}?format=serialized"]) for number in (5, 6)]
    (env.folder / "survey.desc").write_bytes(b"".join(bytes([10, len(d) & 127 | 128, len(d) >> 7]) + d for d in descriptors))
    configure(t, SAMPLE_SOURCE | {"schema_file": env.folder / "survey.desc", "message_type": "Answer"}, False)
    t.daemon.ctl("reload")
    consume(t, line("protobuf_v1.bin"), raw_line(value("protobuf_v1_zero.bin")[6:]))
    await_alerts(t, {"a-006", "a-001", "a-002", "a-007", "a-008"})


def test_every_response_of_a_split_record_counts_once(env: Env):
    fields = {"id": "id", "customer": "who", "territory": "_record.region", "nps": {"at": "score", "default": 0}}
    t = start(env, registry=False, source={"split": "batch.items", "fields": fields})
    items = [{"id": "1", "who": "a", "score": 2}, {"id": "2", "who": "b", "score": 10}, {"key": "3", "who": "c", "score": 1},
             {"id": "4", "who": "d"}, {"id": "5", "who": "e", "score": None}]
    record = json.dumps({"region": "UKI", "batch": {"items": items}})
    consume(t, raw_line(record.encode()))
    await_alerts(t, {"1", "4"})
    assert reasons(t, 1) == ["no id in some of its responses"] and t.daemon.ctl("replay", "--all")["replayed"] == 0
    (env.folder / "record.json").write_text(record)
    assert [r.get("id") for r in t.daemon.ctl("map", "test", "survey", env.folder / "record.json")] == ["1", "2", None, "4", "5"]
    assert t.daemon.ctl("why", "--response", "2")["in_kafka"][0]["judged_today"]["verdict"] == "satisfied"
    assert rehearsed(t) == (4, 2)

    configure(t, {"split": "batch.items", "fields": fields | {"id": {"at": ["id", "key"]}}}, False)
    t.daemon.ctl("reload")
    assert t.daemon.ctl("replay", "--all")["replayed"] == 1
    await_alerts(t, {"1", "3", "4"})
    assert [case["owner"] for case in t.daemon.ctl("cases")] == ["ana"] * 3


def test_an_id_shared_by_two_surveys_alerts_for_both_customers_once(env: Env):
    t = start(env, registry=False)
    first, second = (raw_line(json.dumps({"survey": name, "response_id": 907, "customer": {"id": name}, "nps": score}).encode())
                     for name, score in (("sales", 1), ("repair", 2)))
    consume(t, first, first, second, second)
    assert sorted(case["customer"] for case in t.daemon.ctl("cases")) == ["repair", "sales"]
    assert "Nothing is missing" in output(t.daemon, "audit")

    configure(t, {"fields": {"nps": "nps", "id": {"at": ["survey", "response_id"], "join": "/"}}}, False)
    t.daemon.ctl("reload")
    assert t.daemon.ctl("replay", "--source", "survey", "--since", "1 hour")["opened"] == 0
    assert len(alerted(t.receivers)) == 2


def test_a_silent_registry_blocks_neither_commands_nor_shutdown(env: Env):
    silent = env.cleanup.enter_context(socket.create_server(("127.0.0.1", 0)))
    silent.settimeout(60)
    t = start(env, registry={"url": f"http://127.0.0.1:{silent.getsockname()[1]}"})
    t.kafka.produce_raw(t.topic, [line("avro_v1.bin")])
    with silent.accept()[0]:
        assert t.daemon.ctl("cases") == []
        assert t.daemon.stop() == 0
    assert "timed out waiting" not in env.logs()
    env.daemon(configure(t)).start()
    await_alerts(t, {"a-001"})
