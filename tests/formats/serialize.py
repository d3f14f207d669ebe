"""serialize.py FORMAT REGISTRY_URL TOPIC prefix|header - encodes JSON responses with Confluent's own serializers.

Reads one response per line, derives a schema from all of them and registers it. Prints one line per record: the value and
the schema header, in hex. Run it with build/python/bin/python3."""

import json
import sys
from datetime import datetime

from confluent_kafka import schema_registry
from confluent_kafka.serialization import MessageField, SerializationContext

TIME_KEY = "submitted_at"


def shape_of(documents):
    """By key: an example value, or the shape of a nested object."""
    values = {}
    for document in documents:
        for key, value in document.items():
            if value not in (None, []):
                values.setdefault(key, []).append(value)
    return {key: shape_of(found) if isinstance(found[0], dict) else max(found, key=lambda v: isinstance(v, float))
            for key, found in values.items()}


def avro_type(name, example):
    if isinstance(example, dict):
        fields = [{"name": key, "type": ["null", avro_type(key, value)], "default": None} for key, value in example.items()]
        return {"type": "record", "name": name.title(), "fields": fields}
    if isinstance(example, list):
        return {"type": "array", "items": avro_type(name, example[0])}
    if name == TIME_KEY:
        return {"type": "long", "logicalType": "timestamp-millis"}
    return {bool: "boolean", int: "long", float: "double", str: "string"}[type(example)]


def avro(client, settings, documents):
    from confluent_kafka.schema_registry.avro import AvroSerializer

    serializer = AvroSerializer(client, json.dumps(avro_type("response", shape_of(documents))), conf=settings)
    return serializer, [d | {TIME_KEY: datetime.fromisoformat(d[TIME_KEY])} if TIME_KEY in d else d for d in documents]


def describe(message, documents):
    """A scalar that every response has is a plain proto3 field, so a 0 stays off the wire. The others are optional."""
    for number, (key, example) in enumerate(shape_of(documents).items(), 1):
        field = message.field.add(name=key, number=number, label="LABEL_OPTIONAL")
        present = [d[key] for d in documents if d.get(key) is not None]
        if isinstance(example, list):
            field.label, example, present = field.LABEL_REPEATED, example[0], [item for items in present for item in items]
        if isinstance(example, dict):
            field.type_name = key.title()
            describe(message.nested_type.add(name=key.title()), present)
        elif key == TIME_KEY:
            field.type_name = ".google.protobuf.Timestamp"
        else:
            kinds = {bool: field.TYPE_BOOL, int: field.TYPE_INT64, float: field.TYPE_DOUBLE, str: field.TYPE_STRING}
            field.type = kinds[type(example)]
            if len(present) < len(documents) and field.label != field.LABEL_REPEATED:
                field.proto3_optional, field.oneof_index = True, len(message.oneof_decl)
                message.oneof_decl.add(name=f"_{key}")


def protobuf(client, settings, documents):
    from confluent_kafka.schema_registry.protobuf import ProtobufSerializer
    from google.protobuf import descriptor_pb2, descriptor_pool, json_format, message_factory, timestamp_pb2

    file = descriptor_pb2.FileDescriptorProto(name="survey.proto", package="survey", syntax="proto3",
                                              dependency=[timestamp_pb2.DESCRIPTOR.name])
    describe(file.message_type.add(name="Response"), documents)
    descriptor_pool.Default().Add(file)
    response = message_factory.GetMessageClass(descriptor_pool.Default().FindMessageTypeByName("survey.Response"))
    return (ProtobufSerializer(response, client, settings),
            [json_format.ParseDict(d, response(), ignore_unknown_fields=True) for d in documents])


def json_schema(client, settings, documents):
    from confluent_kafka.schema_registry.json_schema import JSONSerializer

    return JSONSerializer('{"title": "Response", "type": "object"}', client, conf=settings), documents


def main(encoding, url, topic, placement):
    settings = {"schema.id.serializer": getattr(schema_registry, f"{placement}_schema_id_serializer"),
                "subject.name.strategy": schema_registry.topic_subject_name_strategy}
    prepare = {"avro": avro, "protobuf": protobuf, "json": json_schema}[encoding]
    serializer, values = prepare(schema_registry.SchemaRegistryClient({"url": url}), settings, list(map(json.loads, sys.stdin)))
    for value in values:
        headers = {}
        encoded = serializer(value, SerializationContext(topic, MessageField.VALUE, headers))
        print(encoded.hex(), headers.get("__value_schema_id", b"").hex())


main(*sys.argv[1:])
