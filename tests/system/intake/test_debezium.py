"""Records of Debezium and Kafka Connect: decimals, deleted rows and unchanged columns."""

import json

import pytest
from files.test_init import init, sample, values
from files.test_inputs import ctl
from harness.core import Env, eventually, raw_line

from intake.test_formats import await_alerts, consume, output, start

DECIMAL = {"type": "bytes", "name": "org.apache.kafka.connect.data.Decimal"}
ROW = {"id": "r1", "customer_id": "c1", "nps": 2, "comment": "The heater leaks"}
FIELDS = {"id": "after.id", "customer": "after.customer_id", "nps": "after.nps", "comment": "after.comment"}


def event(op: str, after: dict | None, before: dict | None = None) -> dict:
    return {"before": before, "after": after, "source": {"connector": "postgresql"}, "op": op}


def with_schema(row: dict, **scales: int) -> dict:
    fields = [DECIMAL | {"field": name, "parameters": {"scale": str(scale)}} for name, scale in scales.items()]
    return {"schema": {"type": "struct", "fields": [{"field": "after", "type": "struct", "fields": fields}]}, "payload": event("c", row)}


def lines(*records: dict) -> list[str]:
    return [raw_line(json.dumps(record).encode()) for record in records]


def mapped(env: Env, record: dict, prefix: str = "", **source) -> dict:
    fields = {name: prefix + path for name, path in FIELDS.items()} | {"value": {"at": prefix + "after.value", "type": "number"}}
    env.config("127.0.0.1:1", "t", changes={"sources.d/survey.conf": {"source": {"fields": fields} | source}})
    return ctl("map", "test", "-c", env.folder / "etc", "survey", sample(env, record))


def test_decimals_are_read_with_the_scale_in_the_record(env: Env) -> None:
    row = ROW | {"id": "Bw==", "customer_id": "Emc=", "nps": "Ag==", "value": "AX14cg=="}
    read = values(mapped(env, with_schema(row, id=0, customer_id=0, nps=0, value=2), "payload."))
    assert [read[name] for name in ("id", "customer", "nps", "value")] == ["Bw==", "4711", 2, 250000.5]
    assert values(mapped(env, with_schema(ROW | {"value": "1234"}, nps=0, value=2), "payload."))["value"] == -26588.24

    row = ROW | {"id": {"scale": 0, "value": "Bw=="}, "nps": {"scale": 1, "value": "FA=="}, "value": {"scale": -2, "value": "/w=="}}
    read = values(mapped(env, event("c", row)))
    assert [read[name] for name in ("id", "nps", "value")] == ["7", 2, -100]
    assert values(mapped(env, event("c", ROW | {"nps": {"scale": 1, "value": "\x14", "_decimal": 2}})))["nps"] == 2
    assert values(mapped(env, event("c", ROW | {"nps": {"scale": 10, "value": "2"}})))["nps"] is None


def test_only_deleted_rows_are_ignored(env: Env) -> None:
    assert mapped(env, {"schema": {}, "payload": event("d", None, ROW)}, "payload.")["verdict"] == "ignored"
    assert mapped(env, {"source": {"connector": "postgresql"}, "op": "t"})["verdict"] == "ignored"
    assert mapped(env, event("d", None, ROW), split="after.items")["verdict"] == "ignored"
    for marker, verdict in ("true", "ignored"), (True, "ignored"), ("false", "call"), (False, "call"):
        assert mapped(env, {"after": ROW, "__deleted": marker})["verdict"] == verdict
    assert mapped(env, {"row": {"after": ROW}, "op": "d"}, "row.")["verdict"] == "call"


def test_init_maps_debeziums_decimals(env: Env) -> None:
    samples = ([event("d", None, ROW), event("c", ROW | {"nps": {"scale": 1, "value": "FA=="}})],
               [with_schema(ROW | {"nps": "Ag=="}, nps=0)], [ROW | {"__deleted": "false"}], [ROW])
    for number, records in enumerate(samples):
        etc = env.folder / f"etc{number}"
        done = init(etc, "--sample", sample(env, *records))
        assert done.returncode == 0, done
        assert values(ctl("map", "test", "-c", etc, "survey", sample(env, records[-1])))["nps"] == 2


def test_init_follows_the_changes_of_a_row(env: Env) -> None:
    times = {"created_at": "2026-03-02T09:00:00Z", "updated_at": "2026-03-02T09:30:00Z"}
    answered = times | {"answered_at": "2026-03-02T09:20:00Z"}
    for number, (record, time, follows) in enumerate(((event("c", ROW | times), "after.updated_at", True),
                                                      (event("c", ROW | answered), "after.answered_at", True), (ROW | times, "created_at", False))):
        etc = env.folder / f"etc{number}"
        done = init(etc, "--sample", sample(env, record))
        source = (etc / "sources.d" / "survey.conf").read_text()
        assert f'submitted = "{time}"' in source and ('updates = "7 days"' in source) == follows, source
        assert ("any change to a row" in done.stdout) == (time == "after.updated_at"), done


def inserted(row: dict, snapshot: str | bool | None) -> dict:
    return event("c", row) | {"source": {"connector": "mysql", "snapshot": snapshot}}


# By name: where the columns are, a row of a snapshot, and a row that was inserted later.
SNAPSHOTS = {
    "op": ("after.", lambda row: event("r", row), lambda row: event("c", row)),
    "source": ("after.", lambda row: inserted(row, "last_in_data_collection"), lambda row: inserted(row, "false")),
    "flattened": ("", lambda row: row | {"__source_snapshot": "true"}, lambda row: row | {"__source_snapshot": None}),
}


@pytest.mark.parametrize("marker", SNAPSHOTS)
def test_old_rows_of_a_snapshot_raise_no_alarm_and_wait_for_no_call(env: Env, marker: str) -> None:
    prefix, of_snapshot, of_insert = SNAPSHOTS[marker]
    fields = {name: path.replace("after.", prefix) for name, path in (FIELDS | {"submitted": "after.at"}).items()}
    t = start(env, registry=False, source={"fields": fields})

    def old_rows_send(op: str, count: int) -> None:
        expected = t.daemon.ctl("status")["cases"]["open"] + count // 2
        rows = (ROW | {"id": f"{op}{i}", "customer_id": f"{op}{i}", "nps": (2, 9)[i % 2], "at": "2020-03-02T09:00:00Z"} for i in range(count))
        t.kafka.produce_raw(t.topic, lines(*map(of_snapshot if op == "r" else of_insert, rows)))
        eventually(lambda: t.daemon.ctl("status")["cases"]["open"] == expected, "the rows are read")

    old_rows_send("r", 80)
    assert t.daemon.ctl("audit")["sources"][0]["warning"] is None
    assert "trigger no alert" not in output(t.daemon, "status")
    assert "40 open (0 overdue)" in output(t.daemon, "status")
    old_rows_send("c", 160)
    assert "too old to alert" in t.daemon.ctl("audit")["sources"][0]["warning"]


def test_a_table_changes_and_the_daemon_follows(env: Env) -> None:
    t = start(env, registry=False, source={"fields": FIELDS, "updates": "7 days"})
    unchanged = ROW | {"nps": 1, "comment": "__debezium_unavailable_value"}
    consume(t, *lines(event("c", ROW)))
    consume(t, *lines(event("u", unchanged), event("u", unchanged | {"id": "r2", "customer_id": "c2"}), *[event("d", None, ROW)] * 6))
    await_alerts(t, {"r1", "r2"})
    assert t.daemon.ctl("dead-letters") == [] and t.daemon.ctl("status")["well"]
    sent = [json.loads(record["body"])["data"]["response"]["fields"] for record in t.receivers.records("http")]
    assert {(fields["id"], fields.get("comment")) for fields in sent if fields["nps"] == 1} == {("r1", ROW["comment"]), ("r2", None)}

    consume(t, *lines(event("c", ROW | {"id": "r3", "nps": "Ag=="})))
    eventually(lambda: "decimal.handling.mode" in output(t.daemon, "status"), "status names the connector's setting")
