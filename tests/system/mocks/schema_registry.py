"""A mock of Confluent's Schema Registry, and producers that use Confluent's Python serializers with it.
It starts with the schemas of tests/data/registry."""

from __future__ import annotations

import base64
import json
import subprocess
import sys
import threading
import uuid
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qs, urlsplit

from harness.core import ROOT, Produced, raw_line

SAMPLES = ROOT / "tests" / "data" / "registry"
SERIALIZED = "?format=serialized"


class Handler(BaseHTTPRequestHandler):
    server: SchemaRegistry

    def log_message(self, *_):
        pass

    def respond(self, status, document):
        body = (document if isinstance(document, str) else json.dumps(document)).encode()
        self.send_response(status)
        self.send_header("Content-Type", "application/vnd.schemaregistry.v1+json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def do_GET(self):
        registry, url = self.server, urlsplit(self.path)
        path = url.path + SERIALIZED * (parse_qs(url.query).get("format") == ["serialized"])
        registry.requests.append(path)
        if registry.is_down:
            self.respond(500, {"error_code": 50001, "message": "Error in the backend data store"})
        elif not registry.admits(self.headers):
            self.respond(401, {"error_code": 401, "message": "Unauthorized"})
        elif path in registry.responses:
            self.respond(200, registry.responses[path])
        elif path.startswith(("/schemas/", "/subjects/")):
            self.respond(404, {"error_code": 40403, "message": "Schema not found"})
        else:
            self.respond(404, {"error_code": 404, "message": "HTTP 404 Not Found"})

    def do_POST(self):
        """Producers need no login and see no outage."""
        self.respond(200, self.server.register(json.loads(self.rfile.read(int(self.headers["Content-Length"])))))


class ScriptedHandler(Handler):
    """For other vendors. A key of responses is a path, with or without one query parameter, or "*". A value is a body or
    (status, body); a string is sent as it is."""

    def do_GET(self):
        registry, url = self.server, urlsplit(self.path)
        registry.requests.append(self.path)
        keys = [f"{url.path}?{parameter}" for parameter in reversed(url.query.split("&"))] + [url.path, "*"]
        found = next((registry.responses[key] for key in keys if key in registry.responses), (404, {"error_code": 40403}))
        if not registry.admits(self.headers):
            found = 401, {"error_code": 401}
        self.respond(*(found if isinstance(found, tuple) else (200, found)))


class SchemaRegistry(ThreadingHTTPServer):
    """login is "user:password"; identity is an IdentityProvider whose tokens it accepts; tls is an ssl.SSLContext; script
    holds the responses of a ScriptedHandler."""

    def __init__(self, login=None, identity=None, tls=None, script=None):
        super().__init__(("127.0.0.1", 0), Handler if script is None else ScriptedHandler)
        if tls:
            self.socket = tls.wrap_socket(self.socket, server_side=True)
        self.login, self.identity = login, identity
        self.url = f"{'https' if tls else 'http'}://127.0.0.1:{self.server_port}"
        self.responses = json.loads((SAMPLES / "schemas.json").read_text()) if script is None else script
        self.requests: list[str] = []
        self.required_headers: dict[str, str] = {}
        self.is_down = False
        self.ids: dict[str, int] = {}
        threading.Thread(target=self.serve_forever, args=(0.05,), daemon=True).start()

    def close(self):
        self.shutdown()
        self.server_close()

    def __exit__(self, *_):
        self.close()

    def admits(self, headers):
        scheme, _, credentials = headers.get("Authorization", "").partition(" ")
        if any(headers[name] != value for name, value in self.required_headers.items()):
            return False
        if self.identity:
            return scheme == "Bearer" and self.identity.claims(credentials)
        return not self.login or (scheme == "Basic" and base64.b64decode(credentials).decode() == self.login)

    def register(self, schema):
        number = self.ids.setdefault(schema["schema"], 100 + len(self.ids))
        guid = str(uuid.uuid5(uuid.NAMESPACE_OID, schema["schema"]))
        as_text = {"schema": 'syntax = "proto3";'} if schema.get("schemaType") == "PROTOBUF" else {}
        for path in f"/schemas/ids/{number}", f"/schemas/guids/{guid}":
            self.responses |= {path: schema | as_text, path + SERIALIZED: schema}
        return schema | {"id": number, "guid": guid}

    def serialize(self, encoding, topic, responses, placement="prefix"):
        """(value, schema header) of each response. encoding: avro, protobuf or json; placement: prefix or header."""
        done = subprocess.run([sys.executable, ROOT / "tests/formats/serialize.py", encoding, self.url, topic, placement],
                              input="\n".join(map(json.dumps, responses)), capture_output=True, text=True, check=False)
        assert done.returncode == 0, done.stderr
        return [tuple(map(bytes.fromhex, line.split(" "))) for line in done.stdout.splitlines()]

    def produce(self, kafka, topic, responses, encoding, placement="prefix"):
        """Like Kafka.produce()."""
        lines = [raw_line(value, headers=[("__value_schema_id", header)] if header else [])
                 for value, header in self.serialize(encoding, topic, responses, placement)]
        places = kafka.produce_lines(topic, lines, "--raw")
        return [Produced(topic, *place, response) for place, response in zip(places, responses, strict=True)]
