"""oracle.py SEED COUNT - random Avro and Protobuf schemas and values, encoded and read back by the official Python libraries.

Prints one JSON line per schema, for tests/unit/test_decode.c. tests/formats/oracle.jsonl is the output for "1 40". For more:

    build/python/bin/python3 tests/formats/oracle.py 2 3000 >build/oracle.jsonl && ORACLE=build/oracle.jsonl make check-unit NAME=test_decode"""

import base64
import io
import itertools
import json
import random
import sys
from datetime import UTC, date, datetime, time, timedelta
from decimal import Decimal

import avro.io
import avro.schema
from google.protobuf import (
    descriptor_pb2,
    descriptor_pool,
    duration_pb2,
    json_format,
    message_factory,
    struct_pb2,
    timestamp_pb2,
    wrappers_pb2,
)

VALUES_PER_SCHEMA = 3
Field = descriptor_pb2.FieldDescriptorProto
rng = random.Random(int(sys.argv[1]))
serial = itertools.count()


def integer(bits, is_signed=True):
    low, high = (-2**(bits - 1), 2**(bits - 1) - 1) if is_signed else (0, 2**bits - 1)
    return rng.choice([0, low, high, rng.randint(0, 10), rng.randint(low, high) >> rng.randrange(bits)])


def text():
    return "".join(rng.choices('ab "\\\n\0{é語🙁', k=rng.randrange(6)))


def instant():
    return datetime(1970, 1, 1, tzinfo=UTC) + timedelta(milliseconds=rng.randint(-10**12, 4 * 10**12))


def several(make):
    return [make() for _ in range(rng.randrange(4))]


SCALARS = {"null": lambda: None, "boolean": lambda: rng.random() < 0.5, "int": lambda: integer(32), "long": lambda: integer(64),
           "float": lambda: rng.randint(-999, 999) / 8, "double": lambda: rng.uniform(-1, 1) * 10.0**rng.randint(-30, 30),
           "string": text, "bytes": lambda: rng.randbytes(rng.randrange(5))}


def plain(value):
    """The documented JSON form of what json cannot write."""
    if isinstance(value, bytes):
        try:
            return value.decode()
        except UnicodeDecodeError:
            return base64.b64encode(value).decode()
    if isinstance(value, (datetime, time)):
        return value.isoformat(timespec="milliseconds").replace("+00:00", "Z")
    return value.isoformat() if isinstance(value, date) else float(value)


# --- Avro: each function returns a schema and a generator of its values

def avro_logical():
    scale = rng.randrange(6)
    kind, name, make = rng.choice([
        ("long", "timestamp-millis", instant), ("long", "timestamp-micros", instant), ("int", "date", lambda: instant().date()),
        ("int", "time-millis", lambda: instant().time()), ("long", "time-micros", lambda: instant().time()),
        ("bytes", "decimal", lambda: Decimal(integer(48)).scaleb(-scale))])
    return {"type": kind, "logicalType": name} | ({"precision": 20, "scale": scale} if name == "decimal" else {}), make


def avro_named(kind, depth, space, known):
    schema = {"type": kind, "name": f"T{next(serial)}"}
    if rng.random() < 0.3 or not space:
        space = schema["namespace"] = rng.choice(["a", "a.b"])
    size, makers = rng.randint(1, 6), {}

    def make():
        if kind == "record":
            return {name: maker() for name, maker in makers.items()}
        return rng.randbytes(size) if kind == "fixed" else f"S{rng.randrange(size)}"

    if kind == "record":
        fields = [avro_type(depth - 1, space, known) for _ in range(size)]
        if rng.random() < 0.2:
            fields.append((["null", schema["name"]], lambda: make() if rng.random() < 0.3 else None))
        schema["fields"] = [{"name": f"f{i}", "type": field[0]} for i, field in enumerate(fields)]
        makers |= {f"f{i}": field[1] for i, field in enumerate(fields)}
    else:
        schema |= {"size": size} if kind == "fixed" else {"symbols": [f"S{i}" for i in range(size)]}
    known.append((f"{space}.{schema['name']}", make))
    return schema, make


def avro_type(depth, space, known):
    kind = rng.choice([*SCALARS, "logical", "logical", "enum", "fixed"] + ["known"] * bool(known)
                      + ["record", "array", "map", "union"] * depth)
    if kind in SCALARS:
        return rng.choice([kind, {"type": kind}]), SCALARS[kind]
    if kind in ("logical", "known"):
        return avro_logical() if kind == "logical" else rng.choice(known)
    if kind == "union":
        branches = [(name, SCALARS[name]) for name in rng.sample(["null", "long", "string", "boolean"], 2)]
        branches.insert(rng.randrange(3), avro_named("record", depth, space, known))
        return [branch[0] for branch in branches], lambda: rng.choice(branches)[1]()
    if kind in ("array", "map"):
        inner, make = avro_type(depth - 1, space, known)
        if kind == "array":
            return {"type": kind, "items": inner}, lambda: several(make)
        return {"type": kind, "values": inner}, lambda: {text(): value for value in several(make)}
    return avro_named(kind, depth, space, known)


def avro_case():
    schema, make = avro_named("record", 3, "", [])
    written = json.dumps(schema, separators=(",", ":"))
    parsed, values = avro.schema.parse(written), []
    for _ in range(VALUES_PER_SCHEMA):
        out = io.BytesIO()
        avro.io.DatumWriter(parsed).write(make(), avro.io.BinaryEncoder(out))
        values.append((out.getvalue(), avro.io.DatumReader(parsed).read(avro.io.BinaryDecoder(io.BytesIO(out.getvalue())))))
    return written.encode(), values


# --- Protobuf

KEYS = ["INT32", "INT64", "UINT32", "UINT64", "SINT32", "SINT64", "FIXED32", "FIXED64", "SFIXED32", "SFIXED64", "BOOL", "STRING"]
KNOWN = ["Timestamp", "Duration", "Struct", *wrappers_pb2.DESCRIPTOR.message_types_by_name]


def proto_type():
    return rng.choice([*[{"type": "TYPE_" + rng.choice([*KEYS, "FLOAT", "DOUBLE", "BYTES"])}] * 4, {"type_name": "E"},
                       {"type_name": rng.choice(["M", "M.N"])}, {"type_name": ".google.protobuf." + rng.choice(KNOWN)}])


def proto_describe(message, syntax):
    message.oneof_decl.add(name="choice")
    for i, number in enumerate(rng.sample([*range(1, 9), 16, 2048, 2**29 - 1], rng.randint(3, 7))):
        form = "oneof" if i < 2 else rng.choice(["plain", "plain", "optional", "repeated", "map"])
        field = message.field.add(name=f"f{i}", number=number, **({"type_name": f"F{i}Entry"} if form == "map" else proto_type()),
                                  label="LABEL_REPEATED" if form in ("repeated", "map") else "LABEL_OPTIONAL")
        if form == "oneof":
            field.oneof_index = 0
        elif form == "map":
            entry = message.nested_type.add(name=field.type_name, options={"map_entry": True})
            entry.field.add(name="key", number=1, label="LABEL_OPTIONAL", type="TYPE_" + rng.choice(KEYS))
            entry.field.add(name="value", number=2, label="LABEL_OPTIONAL", **proto_type())
        elif form == "optional" and syntax == "proto3":
            field.proto3_optional, field.oneof_index = True, len(message.oneof_decl)
            message.oneof_decl.add(name=f"_f{i}")
        elif form == "plain" and syntax == "editions" and not field.type_name:
            field.options.features.field_presence = descriptor_pb2.FeatureSet.IMPLICIT
        elif form == "plain" and syntax == "proto2" and field.type_name == "M.N":
            field.type = Field.TYPE_GROUP


def proto_value(field, depth):
    name = field.message_type.name if field.message_type else Field.Type.Name(field.type).removeprefix("TYPE_").lower()
    special = {"Timestamp": instant, "Duration": lambda: timedelta(seconds=rng.randint(0, 9999) / 4), "bool": SCALARS["boolean"],
               "Struct": lambda: {"a": [None, 0, text(), False], "b": {"c": 1.5}}, "enum": lambda: rng.choice([0, 5, -1]), **SCALARS}
    if name in special:
        return special[name]()
    if field.message_type:
        return proto_message(field.message_type, depth - 1)
    return integer(int(name[-2:]), not name.startswith(("u", "fixed")))


def proto_item(field, depth):
    value = proto_value(field, depth)
    setter = {datetime: "FromDatetime", timedelta: "FromTimedelta", dict: "update"}.get(type(value))
    if not setter:
        return value
    message = message_factory.GetMessageClass(field.message_type)()
    getattr(message, setter)(value)
    return message


def is_map(field):
    return field.message_type and field.message_type.GetOptions().map_entry


def proto_message(descriptor, depth):
    values = {}
    for field in descriptor.fields:
        if depth == 0 or rng.random() < 0.4:
            continue
        count = range(rng.randrange(3))
        if is_map(field):
            key, value = field.message_type.fields
            values[field.name] = {proto_item(key, depth): proto_item(value, depth) for _ in count}
        else:
            values[field.name] = [proto_item(field, depth) for _ in count] if field.is_repeated else proto_item(field, depth)
    return message_factory.GetMessageClass(descriptor)(**values)


def proto_single(field, value):
    if field.enum_type:
        return field.enum_type.values_by_number[value].name
    return proto_json(value) if field.message_type else value


def proto_field(message, field):
    value = getattr(message, field.name)
    if is_map(field):
        return {key: proto_single(field.message_type.fields[1], value[key]) for key in sorted(value)}
    if field.is_repeated:
        return [proto_single(field, item) for item in value]
    return None if field.has_presence and not message.HasField(field.name) else proto_single(field, value)


def proto_json(message):
    match message.DESCRIPTOR.name:
        case "Timestamp":
            return message.ToDatetime(UTC)
        case "Duration":
            return message.ToTimedelta().total_seconds()
        case "Struct":
            return json_format.MessageToDict(message)
        case "M" | "N":
            return {field.name: proto_field(message, field) for field in message.DESCRIPTOR.fields}
    return message.value


def proto_case():
    name, syntax = f"p{next(serial)}", rng.choice(["proto2", "proto3", "proto3", "editions"])
    imports = [module.DESCRIPTOR.name for module in (duration_pb2, struct_pb2, timestamp_pb2, wrappers_pb2)]
    file = descriptor_pb2.FileDescriptorProto(name=name, package=name, syntax=syntax, dependency=imports,
                                              edition="EDITION_2023" if syntax == "editions" else None)
    file.enum_type.add(name="E", value=[{"name": "A", "number": 0}, {"name": "B", "number": 5}, {"name": "C", "number": -1}])
    proto_describe(file.message_type.add(name="M"), syntax)
    proto_describe(file.message_type[0].nested_type.add(name="N"), syntax)
    descriptor_pool.Default().Add(file)
    descriptor, values = descriptor_pool.Default().FindMessageTypeByName(f"{name}.M"), []
    for parts in range(1, VALUES_PER_SCHEMA + 1):       # concatenated messages merge; field 15 is unknown
        data = b"\x78\x01" + b"".join(proto_message(descriptor, 2).SerializeToString(deterministic=True) for _ in range(parts))
        values.append((data, proto_json(message_factory.GetMessageClass(descriptor).FromString(data))))
    return descriptor_pb2.FileDescriptorSet(file=[file]).SerializeToString(), values


for case in [avro_case, proto_case] * int(sys.argv[2]):
    schema_file, pairs = case()
    records = [[base64.b64encode(data).decode(), value] for data, value in pairs if data]
    print(json.dumps({"schema": base64.b64encode(schema_file).decode(), "records": records}, default=plain, separators=(",", ":"),
                     sort_keys=True))
