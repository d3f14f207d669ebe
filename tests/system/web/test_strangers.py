"""Strangers at the door of the page: whatever they do there, alerts, metrics and health go on."""

from __future__ import annotations

import ctypes
import json
import os
import random
import re
import socket
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import Any, Iterator
from urllib.parse import quote_plus, urlencode, urlsplit
from uuid import UUID

from harness.chats import secret_file
from harness.core import PEOPLE, Daemon, Env, answers, eventually
from delivery.test_hostile import SEEDS
from web.test_page import Phone, links_to, opened, token

PTRACE_DETACH, PTRACE_SEIZE, PTRACE_INTERRUPT = 17, 0x4206, 0x4207


@contextmanager
def hanging(daemon: Daemon, thread: str) -> Iterator[None]:
    """One thread of the daemon stands still, as if its disk did."""
    libc = ctypes.CDLL(None, use_errno=True)
    libc.ptrace.argtypes = [ctypes.c_long, ctypes.c_long, ctypes.c_void_p, ctypes.c_void_p]
    assert daemon.process
    tasks = Path(f"/proc/{daemon.process.pid}/task").iterdir()
    task = next(int(path.name) for path in tasks if (path / "comm").read_text(encoding="ascii").strip() == thread)
    for request in (PTRACE_SEIZE, PTRACE_INTERRUPT):
        assert libc.ptrace(request, task, None, None) == 0, os.strerror(ctypes.get_errno())
    os.waitpid(task, 0x40000000)        # __WALL
    try:
        yield
    finally:
        assert libc.ptrace(PTRACE_DETACH, task, None, None) == 0


def said_to(peer: socket.socket) -> str:
    said = b""
    while piece := peer.recv(65536):
        said += piece
    return said.decode()


def test_a_store_that_hangs_and_a_crowd_at_the_page_hold_up_no_alert(env: Env) -> None:
    daemon, receivers, ana = opened(env)
    place, topic = urlsplit(ana.url), daemon.ctl("why", 1)["responses"][0]["topic"]
    asked = f"GET {place.path} HTTP/1.1\r\nHost: x\r\nConnection: close\r\nX-Forwarded-For: 192.0.2.%d\r\n\r\n"
    with ExitStack() as stack:
        def stranger(said: str) -> socket.socket:
            peer = stack.enter_context(socket.create_connection((place.hostname, place.port), timeout=60))
            peer.sendall(said.encode())
            return peer
        with hanging(daemon, "viewer"):
            waiting = [stranger(asked % number) for number in range(100)]
            crowd = [stranger(said) for _ in range(150) for said in ("", "GET / HTTP/1.1\r\nHost: x\r\nX: ")]
            answer = answers(1)[0] | {"response_id": "r-2", "answers": {"nps": 1}}
            answer["customer"]["id"] = "another"
            answer["account"]["territory"] = "UKI"
            env.kafka().produce(topic, [answer])
            eventually(lambda: len(links_to(receivers, "ana")) == 2, "the alert arrives", 20)
            assert daemon.get("/healthz")[0] == 200 and daemon.get("/metrics")[0] == 200
            for said in map(said_to, waiting):
                assert " 503 " in said and "Retry-After: " in said, said
        eventually(lambda: "Maria Silva" in Phone(ana.url).ask().text, "the page is there again", 20)
        assert len(crowd) == 300
    env.fault("Page: the store hangs, and a crowd opens connections", "people are told to try again; alerts, metrics and health "
              "go on", 20, 20, "nothing")
    assert daemon.stop() == 0


CASES = 20
TOKENS = 40             # each may ask 20 times a second
PIECES = [b"\0", b"\r\n", b"%00", b"%", b"&", b"=", b"\xff", b"%F0%9F%98%A1", b"-1", b"0", b"9223372036854775807", b"2147483648", b"1e999",
          b"null", b"[]", b"{", b'"', b"\\u0000", b"../", b"?", b";", b" ", b"a" * 3000]


class Stranger:
    """Asks for what there is, and for what there is not: requests of people and programs, most of them changed somewhere."""

    def __init__(self, seed: int, schema: dict, texts: list[str], case_ids: dict[int, bytes]):
        self.case_ids = case_ids
        self.random = random.Random(seed)
        self.fields: dict[str, Any] = schema["components"]["schemas"]["Act"]["properties"]
        self.texts = texts + [person["id"] for person in PEOPLE]

    def value(self, field: str) -> Any:
        pick, what = self.random.choice, self.fields.get(field, {})
        if "enum" in what and self.random.random() < 0.9:
            return pick(what["enum"])
        return pick([pick(self.texts), pick(self.texts), "Fri 15:10", "23:59", "2030-01-02", self.random.randrange(-2, 40), True, 1.5, None])

    def act(self) -> bytes:
        chosen = self.random.sample(sorted(self.fields), self.random.randrange(5))
        said = {field: self.value(field) for field in chosen if field != "case"}
        return json.dumps(said | {"act": self.value("act"), "by": self.random.choice(PEOPLE)["id"]}).encode()

    def form(self) -> bytes:
        results = ["spoke", "voicemail", "no-answer", "later", "help", "mine", "not-mine", "recovered", "partly", "lost", "undo", "reopen",
                   f"kept-{self.random.randrange(9)}", "new-link"]
        said = {"result": self.random.choice(results), "sequence": self.random.randrange(9), "event": self.random.randrange(9)}
        for field in ("spoke-note", "promise", "due", "when", "help-note", "close-note", "reopen-note", "cause", "to", "email"):
            if self.random.random() < 0.5:
                said[field] = self.value(field)
        return urlencode(said).encode()

    def request(self) -> tuple[bytes, bool]:
        """And whether it is whole, so that an answer is sure to come."""
        number, who = self.random.randrange(1, CASES + 2), self.random.choice(PEOPLE)["id"]
        page = self.random.choice([f"c/{token(who, number, identity=self.case_ids.get(number, bytes(range(16))))}", f"me/{token(who)}", f"board/{token(who)}", f"board/{token(who)}?csv", ""])
        query = "&".join(f"{name}={quote_plus(str(self.value(name)))}" for name in self.random.choices(
            ["state", "owner", "customer", "territory", "limit", "cursor", "skip", "failed", "case"], k=self.random.randrange(4)))
        listed = self.random.choice(["cases", f"cases/{number}", f"cases/{number}/deliveries", "deliveries"])
        kind, path, body = self.random.choice([
            ("", page, b""), ("x-www-form-urlencoded", page, self.form()), ("", f"v1/{listed}?{query}", b""),
            ("json", f"v1/cases/{number}/acts", self.act())])
        head = f"{'POST' if kind else 'GET'} /{path} HTTP/1.1\r\nHost: x\r\nConnection: close\r\n"
        head += f"Authorization: Bearer {stranger_token(self.random.randrange(TOKENS))}\r\n"
        head += f"Content-Type: application/{kind}\r\n" if kind else ""
        if self.random.random() < 0.4:
            body = self.changed(body)
        asked = head.encode() + (b"Content-Length: %d\r\n\r\n" % len(body) if kind else b"\r\n") + body
        return (self.changed(asked), False) if self.random.random() < 0.3 else (asked, True)

    def changed(self, said: bytes) -> bytes:
        for _ in range(self.random.randrange(1, 4)):
            at = self.random.randrange(len(said) + 1)
            end = min(len(said), at + self.random.randrange(20))
            said = said[:at] + self.random.choice([b"", said[at:end] * 2, self.random.choice(PIECES), self.random.randbytes(2)]) + said[end:]
        return said


def stranger_token(number: int) -> str:
    return f"{number}-a-token-that-nobody-guesses"


def test_what_strangers_make_up_is_answered_and_ends_nothing(env: Env) -> None:
    """REQUESTS=N SEED=N, and a daemon with a sanitizer: make fuzz."""
    seed, count = int(os.environ.get("SEED", "1")), int(os.environ.get("REQUESTS", "1500"))
    limits: list[dict[str, str]] = [{}, {}, {"person": "ana"}, {"territory": "UKI"}, {"person": "joe", "territory": "UKI"}]
    tokens = tuple({"name": f"t{i}", "token": secret_file(env, f"t{i}", stranger_token(i)), "scope": ("act", "admin")[i % 2]}
                   | limits[i % len(limits)] for i in range(TOKENS))
    daemon, _, ana = opened(env, conf={"api": {"tokens": tokens}})
    made = answers(CASES, customers=CASES)
    for answer in made:
        answer["answers"] = {"nps": 1, "reason": "Nobody called back"}
    env.kafka().produce(daemon.ctl("why", 1)["responses"][0]["topic"], made)
    eventually(lambda: len(daemon.ctl("cases", "--limit", 100)) > CASES / 2, "there are cases")
    place = urlsplit(ana.url)
    schema = json.loads(Phone(f"http://{place.netloc}/v1/openapi.json").ask().text)
    case_ids = {case["number"]: UUID(case["id"]).bytes for case in daemon.ctl("cases", "--limit", 100)}
    stranger, seen = Stranger(seed, schema, SEEDS, case_ids), set()
    last = env.folder / "last-requests"
    for number in range(count):
        asked, is_whole = stranger.request()
        last.write_bytes(asked)
        try:
            with socket.create_connection((place.hostname, place.port), timeout=20 if is_whole else 0.05) as peer:
                peer.sendall(asked)
                said = said_to(peer)
        except (ConnectionResetError, BrokenPipeError, TimeoutError):
            assert not is_whole, f"SEED={seed}, request {number}: no answer to {asked!r}"
            continue
        status = re.match(r"HTTP/1\.[01] (\d+) ", said)
        assert status or not is_whole, f"SEED={seed}, request {number}: {said[:200]!r} to {asked!r}"
        seen.add(int(status[1]) if status else 0)
        assert not seen & {500, 503}, f"SEED={seed}, request {number}: {said[:200]!r} to {asked!r}"
    assert seen >= {200, 303, 400, 404, 409, 422}, seen
    assert daemon.get("/healthz")[0] == 200
    assert daemon.stop() == 0
