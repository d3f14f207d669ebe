"""A mock of Slack's Web API and Socket Mode over TLS, written from Slack's documentation. The websockets package checks the
handshake and the frames."""

from __future__ import annotations

import asyncio
import contextlib
import json
import ssl
import threading
import time
import uuid
from collections.abc import Coroutine
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any
from urllib.parse import parse_qsl

from harness.patience import eventually
from websockets.asyncio.server import ServerConnection, serve
from websockets.exceptions import ConnectionClosed
from websockets.http11 import Request, Response
from websockets.protocol import State

from mocks.receivers import certificate_make

BOT_TOKEN, APP_TOKEN = "xoxb-hunter2", "xapp-hunter2"


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def handle(self) -> None:
        with contextlib.suppress(OSError):
            super().handle()

    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers.get("content-length", 0))).decode()
        arguments = json.loads(body or "{}") if self.headers.get_content_type() == "application/json" else dict(parse_qsl(body))
        token = self.headers.get("authorization", "").removeprefix("Bearer ")
        result = self.server.slack.call(self.path.removeprefix("/api/"), token, arguments)
        data = json.dumps({"ok": "error" not in result} | result).encode()
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(data)))
        self.end_headers()
        self.wfile.write(data)

    def log_message(self, *_: object) -> None:
        pass


class Slack:
    def __init__(self, folder: Path):
        self.messages: dict[str, dict] = {}  # by ts, as last updated
        self.sockets: list[Any] = []  # including closed ones
        self.acknowledged: list[str] = []
        self.tickets: set[str] = set()  # each URL works once
        self.certificate, key = certificate_make(folder / "slack")
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(self.certificate, key)
        self.api = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        self.api.socket = context.wrap_socket(self.api.socket, server_side=True, do_handshake_on_connect=False)
        self.api.slack = self
        self.url = f"https://localhost:{self.api.server_port}/api/chat.postMessage"
        threading.Thread(target=self.api.serve_forever, args=(0.1,), daemon=True).start()
        self.loop = asyncio.new_event_loop()
        threading.Thread(target=self.loop.run_forever, daemon=True).start()
        self.server = self.run(self.listen(context))
        self.socket_port = self.server.sockets[0].getsockname()[1]
        self.socket_origin = f"wss://localhost:{self.socket_port}"

    def close(self) -> None:
        self.api.shutdown()
        self.api.server_close()
        self.loop.call_soon_threadsafe(self.server.close)
        self.run(self.server.wait_closed())
        self.loop.call_soon_threadsafe(self.loop.stop)

    def run(self, work: Coroutine) -> Any:
        return asyncio.run_coroutine_threadsafe(work, self.loop).result(120)

    def call(self, method: str, token: str, arguments: dict) -> dict:
        if token not in (BOT_TOKEN, APP_TOKEN):
            return {"error": "invalid_auth"}
        if (token == APP_TOKEN) != (method == "apps.connections.open"):
            return {"error": "not_allowed_token_type"}
        match method:
            case "apps.connections.open":
                path = f"/link/?ticket=hunter2-{uuid.uuid4()}"
                self.tickets.add(path)
                return {"url": self.socket_origin + path}
            case "auth.test":
                return {"user_id": "UBOT"}
            case "users.lookupByEmail":
                return {"user": {"id": "U" + arguments["email"].partition("@")[0].upper()}}
            case "chat.postMessage" | "chat.update":
                ts = arguments.get("ts", f"{time.time():.6f}")
                self.messages[ts] = arguments | {"channel": "D" + arguments["channel"][1:]}
                return {"channel": self.messages[ts]["channel"], "ts": ts, "message": {"ts": ts}}
        return {"error": "unknown_method"}

    async def listen(self, context: ssl.SSLContext) -> Any:
        return await serve(self.converse, "127.0.0.1", 0, ssl=context, process_request=self.admit, ping_interval=None)

    def admit(self, socket: ServerConnection, request: Request) -> Response | None:
        if request.path not in self.tickets:
            return socket.respond(HTTPStatus.UNAUTHORIZED, "")
        self.tickets.remove(request.path)
        return None

    async def converse(self, socket: Any) -> None:
        with contextlib.suppress(ConnectionClosed):
            await socket.send(json.dumps({"type": "hello", "num_connections": 1}))
            self.sockets.append(socket)
            async for text in socket:
                self.acknowledged.append(json.loads(text)["envelope_id"])

    def socket(self, other_than: Any = None) -> Any:
        """Waits for an open connection; the newest."""
        return eventually(lambda: next((s for s in reversed(self.sockets) if s.state is State.OPEN and s is not other_than), None),
                          "a WebSocket")

    def ping(self) -> None:
        async def exchange(socket: Any) -> None:
            await (await socket.ping())
        self.run(exchange(self.socket()))

    def disconnect(self, socket: Any, reason: str) -> None:
        self.run(socket.send(json.dumps({"type": "disconnect", "reason": reason})))

    def envelope(self, who: str, about: str, label: str) -> dict:
        """For a press of a button that this person is shown under a message with this text."""
        def find() -> dict | None:
            for message in list(self.messages.values()):
                buttons = [e for block in message["blocks"] if block["type"] == "actions" for e in block["elements"]]
                for button in buttons:
                    if message["channel"] == f"D{who.upper()}" and about in message["text"] and button["text"]["text"] == label:
                        return {"message": message, "actions": [button | {"action_ts": f"{time.time():.6f}"}]}
            return None
        payload = {"type": "block_actions", "user": {"id": f"U{who.upper()}"}} | eventually(find, f"{who} is offered {label!r}")
        return {"type": "interactive", "envelope_id": str(uuid.uuid4()), "accepts_response_payload": False, "payload": payload}

    def deliver(self, envelope: dict, socket: Any = None) -> None:
        """Sends it in two fragments and waits for the acknowledgement."""
        text, before = json.dumps(envelope), len(self.acknowledged)
        self.run((socket or self.socket()).send([text[:20], text[20:]]))
        eventually(lambda: envelope["envelope_id"] in self.acknowledged[before:], "the envelope is acknowledged")

    def press(self, who: str, about: str, label: str) -> None:
        self.deliver(self.envelope(who, about, label))
