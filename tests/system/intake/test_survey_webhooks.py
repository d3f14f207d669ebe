"""POST /intake/SOURCE: signatures as the platforms document them, and one alert for each response, through a real Kafka."""

from __future__ import annotations

import base64
import copy
import hmac
import http.client
import json
import shutil
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing
from typing import Any
from urllib.parse import urlencode

import pytest
from harness.core import CTL, Daemon, Env, Kafka, answers, eventually
from harness.patience import free_port

SECRET = "c2VjcmV0IG9mIHRoZSBzdXJ2ZXk+cGxhdGZvcm0h"
OTHER = "YW5vdGhlciBzZWNyZXQgb2YgdGhlIHBsYXRmb3Jt"


def b64(data: bytes) -> str:
    return base64.b64encode(data).decode()


def typeform(body: bytes, secret: str = SECRET) -> dict[str, str]:
    return {"Typeform-Signature": "sha256=" + b64(hmac.digest(secret.encode(), body, "sha256"))}


def standard(body: bytes, secret: str = SECRET, age: int = 0) -> dict[str, str]:
    now = str(int(time.time()) - age)
    mac = hmac.digest(base64.b64decode(secret), f"msg_1.{now}.".encode() + body, "sha256")
    return {"webhook-id": "msg_1", "webhook-timestamp": now, "webhook-signature": f"v1a,AAAA v1,{b64(bytes(32))} v1,{b64(mac)}"}


def complaint(number: int, **more: Any) -> bytes:
    response, = answers(1)
    response |= {"response_id": f"r-{number}", "customer": {"id": f"c-{number}"}, "answers": {"nps": 1}} | more
    return json.dumps(response).encode()


class Platform:
    """A daemon whose source has a webhook, and the sender's side."""

    def __init__(self, env: Env, kafka: Kafka | None = None):
        self.env, self.kafka, self.port = env, kafka or env.kafka(), free_port()
        self.topic, self.receivers = env.topic(self.kafka, 3), env.receivers()
        self.main: dict[str, Any] = {"intake.listen": f"127.0.0.1:{self.port}"}
        self.source: dict[str, Any] = {}
        self.daemon: Daemon

    def secret(self, value: str) -> dict[str, str]:
        path = self.env.folder / f"secret-{len(list(self.env.folder.glob('secret-*')))}"
        path.touch(0o600)
        shutil.chown(path, self.env.folder.stat().st_uid)
        path.write_text(value + "\n")
        return {"file": str(path)}

    def configure(self, signature: str, secret: str = SECRET, **options: Any) -> dict[str, Any]:
        webhook = {"signature": signature, "secret": self.secret(secret)} | options
        source = {"source.webhook": webhook, "source.start": "latest"} | self.source
        return self.env.config(self.kafka, self.topic, self.receivers, {"closedloopd.conf": self.main, "sources.d/survey.conf": source})

    def start(self, signature: str = "typeform", **options: Any) -> Platform:
        self.daemon = self.env.daemon(self.configure(signature, **options)).start()
        return self

    def reload(self, signature: str, **options: Any) -> None:
        self.configure(signature, **options)
        self.daemon.ctl("reload")

    def post(self, body: Any, headers: dict[str, str] | None = None, path: str = "/intake/survey", method: str = "POST") -> int:
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=60)
        try:
            connection.request(method, path, body, {"Content-Type": "application/json"} | (typeform(body) if headers is None else headers))
            return connection.getresponse().status
        finally:
            connection.close()

    def records(self) -> list[dict]:
        return self.kafka.read(self.topic)

    def alerts(self, records: int) -> list[dict]:
        """Everything that was sent once so many records are read."""
        eventually(lambda: self.daemon.metric("closedloop_responses_total") == records and self.daemon.is_settled(), "all is read")
        return [json.loads(record["body"]) for record in self.receivers.records() if record["kind"] == "http"]

    def trouble(self) -> str:
        return "".join(trouble["words"] for trouble in self.daemon.ctl("status")["troubles"] if "webhook" in trouble["what"])


def test_each_scheme_accepts_its_sender_and_nobody_else(env: Env):
    platform = Platform(env).start()
    schemes = [
        ("typeform", {}, typeform),
        ("tally", {}, lambda body, secret: {"tally-signature": b64(hmac.digest(secret.encode(), body, "sha256"))}),
        ("standard", {"secret": f"whsec_{SECRET}"}, standard),
        ("hmac", {"header": "X-Sig"}, lambda body, secret: {"X-Sig": "sha256=" + hmac.digest(secret.encode(), body, "sha256").hex()}),
        ("hmac", {"header": "X-Sig", "algorithm": "sha1"}, lambda body, secret: {"X-Sig": b64(hmac.digest(secret.encode(), body, "sha1"))}),
        ("token", {}, lambda _, secret: {"Authorization": f"Bearer {secret}"}),
        ("token", {"header": "X-Key"}, lambda _, secret: {"X-Key": secret})]
    sent = []
    for number, (signature, options, sign) in enumerate(schemes):
        platform.reload(signature, **options)
        body = complaint(number)
        assert [platform.post(body, headers) for headers in ({}, sign(body, OTHER), sign(body, SECRET))] == [401, 401, 200], signature
        assert signature == "token" or platform.post(body + b" ", sign(body, SECRET)) == 401
        sent.append(body.decode())
    assert sorted(record["payload"] for record in platform.records()) == sorted(sent)
    assert [alert["type"] for alert in platform.alerts(len(sent))] == ["case.opened"] * len(sent)


def test_url_tokens_old_secrets_timestamps_and_svix_headers(env: Env):
    platform = Platform(env)
    platform.main["log.level"] = "debug"
    platform.start("token", old_secret=platform.secret(OTHER))
    body = complaint(1)
    for query, status in {f"token={SECRET}": 200, "a&" + urlencode({"token": SECRET}): 200, f"token={OTHER}": 200,
                          f"token={SECRET[:-1]}": 401, "token=": 401, "token": 401}.items():
        assert platform.post(body, {}, f"/intake/survey?{query}") == status, query
    assert SECRET[:20] not in env.logs() + str(platform.daemon.ctl("status"))

    platform.reload("standard", old_secret=platform.secret(OTHER))
    assert [platform.post(body, standard(body, OTHER, age)) for age in (200, -400, 400)] == [200, 401, 401]
    assert "5 minutes" in platform.trouble()
    assert platform.post(body, {name.replace("webhook", "svix"): value for name, value in standard(body).items()}) == 200
    assert len(platform.records()) == 5 and len(platform.alerts(5)) == 1


def test_address_checks_succeed_and_change_nothing(env: Env):
    platform = Platform(env).start("standard")
    ping = b'{"event":"testEndpoint"}'
    assert [platform.post(ping, headers) for headers in ({}, standard(ping, OTHER), standard(ping))] == [200] * 3
    assert [platform.post(None, {}, f"/intake/{name}", "HEAD") for name in ("survey", "other")] == [200, 404]
    platform.reload("token")
    assert platform.post(ping, {}, f"/intake/survey?token={SECRET}") == 200
    status = platform.daemon.ctl("status")
    assert status["well"] and status["webhooks"][0]["refused"] == 0 and platform.records() == []


@pytest.mark.parametrize("has_id", [True, False])
def test_a_resent_webhook_alerts_once(env: Env, has_id: bool):
    platform = Platform(env)
    platform.source = {} if has_id else {"source.fields.id": None}
    platform.start()
    bodies = [complaint(1), complaint(2)]
    assert [platform.post(body) for body in bodies * 2] == [200] * 4
    assert len(platform.alerts(4)) == 2
    platform.daemon.stop()
    platform.daemon.start()
    assert platform.post(bodies[0]) == 200
    assert len(platform.alerts(1)) == 2 and platform.daemon.ctl("audit")["missing"] == []


def test_all_versions_of_a_response_share_a_partition(env: Env):
    platform = Platform(env).start()
    assert {platform.post(complaint(1, page=page)) for page in range(12)} == {200}
    assert len({record["partition"] for record in platform.records()}) == 1


def test_forms_become_json(env: Env):
    platform = Platform(env).start()
    form = {"Content-Type": "application/x-www-form-urlencoded; charset=UTF-8"}
    for body in b"b=2&a%5B%5D=x+y&&b=1&empty&latin=caf%E9&payload=%7B%22n%22%3A+3%7D", b'{"as": "a=b&c"}':
        assert platform.post(body, typeform(body) | form) == 200
    assert sorted((json.loads(record["payload"]) for record in platform.records()), key=len) == [
        {"as": "a=b&c"}, {"a[]": "x y", "b": ["2", "1"], "empty": "", "latin": "caf\ufffd", "payload": {"n": 3}}]


def multipart(*parts: tuple[str, bytes]) -> bytes:
    return b"".join(b"--x-1\r\nContent-Disposition: form-data; " + head.encode() + b"\r\n\r\n" + value + b"\r\n"
                    for head, value in parts) + b"--x-1--\r\n"


def test_the_text_parts_of_a_multipart_form_become_json(env: Env):
    platform = Platform(env)
    platform.source = {"source.fields": {"id": "submissionID", "submitted": None, "customer": "rawRequest.email", "nps.at": "rawRequest.nps"}}
    platform.start()
    body = multipart(('name="submissionID"', b"61"), ('name="rawRequest"', b'{"email": "marta@example.com", "nps": "2"}'),
                     ('name="photo"; filename="a.png"', b"PNG\0"), ("name=tag", b""), ("name=tag", "a\r\n--x-12 é".encode()))
    for sent, parameters in (body, "boundary=x-1"), (body, 'boundary="x-1"; charset=UTF-8'), (body[:-20], "boundary=x-1"):
        assert platform.post(sent, typeform(sent) | {"Content-Type": f"multipart/form-data; {parameters}"}) == 200
    alert, = platform.alerts(3)
    assert alert["data"]["response"]["id"] == "61"
    assert [json.loads(record["payload"]) for record in platform.records() if record["payload"][0] == "{"] == [
        {"submissionID": "61", "rawRequest": {"email": "marta@example.com", "nps": "2"}, "tag": ["", "a\r\n--x-12 é"]}] * 2
    assert len(platform.daemon.ctl("dead-letters")) == 1, "a body that was cut off is kept"


def test_a_form_may_carry_a_photo_and_the_sender_of_a_larger_one_gets_413(env: Env):
    platform = Platform(env)
    platform.source = {"source.fields": {"id": "id", "submitted": None, "customer": "id", "nps.at": "nps"}}
    platform.start()

    def post(size, part='name="photo"; filename="a.jpg"'):
        body = multipart(("name=id", b"%d" % size), (part, b"x" * size), ("name=nps", b"2"))
        return platform.post(body, typeform(body) | {"Content-Type": "multipart/form-data; boundary=x-1"})

    assert [post(600_000), post(5_000_000), post(30_000_000), post(600_001, "name=text")] == [200, 200, 413, 413]
    assert platform.post(complaint(1, photo="x" * 20_000_000)) == 413
    assert sum(alert["type"] == "case.opened" for alert in platform.alerts(2)) == 2

    with ExitStack() as uploads:
        for _ in range(13):
            upload = uploads.enter_context(closing(http.client.HTTPConnection("127.0.0.1", platform.port)))
            upload.request("POST", "/intake/survey", bytes(5_000_000), {"Content-Type": "multipart/form-data", "Content-Length": "5000001"})
        eventually(lambda: post(5_000_000) == 503, "unfinished uploads have used the memory for large bodies")
        assert post(100) == 200
    eventually(lambda: post(5_000_000) == 200, "there is room again")


def test_a_stray_request_is_only_counted(env: Env):
    platform = Platform(env)
    platform.main["operators"] = ["ines"]
    platform.start()
    body = complaint(1, answers={"nps": 10})
    for headers in {}, {}, typeform(body, OTHER):
        assert platform.post(body, headers) == 401 and platform.daemon.ctl("status")["well"]
        assert platform.post(body) == 200
    assert platform.daemon.ctl("status")["webhooks"][0]["refused"] == 3 and platform.alerts(3) == []
    assert [platform.post(body, {}), platform.post(body, {})] == [401, 401] and "missing" in platform.trouble()
    eventually(lambda: "was rejected" in str(platform.alerts(3)), "operators are notified")


def test_a_renamed_source_keeps_its_platform_retrying(env: Env):
    platform = Platform(env).start()
    platform.source = {"source.name": "nps"}
    platform.configure("typeform")
    for flag in "--plan", "--yes":
        assert "/intake/survey becomes /intake/nps" in str(platform.daemon.ask("reload", flag))
    body = complaint(1, padding="x" * 100_000)
    assert platform.post(body, typeform(body, OTHER)) == 404 and platform.daemon.ctl("status")["well"]
    assert platform.post(body) == 503
    assert "sent to /intake/survey" in platform.trouble() and "/intake/nps" in platform.trouble()
    assert platform.post(body, path="/intake/nps") == 200 and not platform.trouble()


@pytest.mark.parametrize("listener", ["intake", "web"])
def test_webhooks_reach_kafka_without_the_database(env: Env, listener: str):
    platform, server = Platform(env), env.postgres()
    if listener == "web":
        platform.main = {"web": {"listen": f"127.0.0.1:{platform.port}", "url": "https://loop.example.com", "key": platform.secret(OTHER)}}
    platform.main |= {"store": {"sqlite": None, "postgresql": server.conninfo(), "folder": str(env.folder)}, "kafka.group": platform.topic}
    ready = 200 if listener == "intake" else 503
    server.stop()
    platform.daemon = env.daemon(platform.configure("typeform")).start(is_ready=False)
    eventually(lambda: "could not connect to PostgreSQL" in env.logs(), "it waits for the database")
    assert [platform.post(complaint(1)), platform.post(None, {}, "/readyz", "GET")] == [200, ready]
    server.start()
    platform.daemon.await_ready()
    assert len(platform.alerts(1)) == 1 and platform.post(None, {}, "/readyz", "GET") == 200

    server.stop()
    assert platform.post(complaint(2)) == 200
    eventually(lambda: platform.daemon.get("/readyz")[0] == 503, "the outage is noticed")
    assert [platform.post(complaint(3)), platform.post(None, {}, "/readyz", "GET")] == [200, ready]
    server.start()
    platform.receivers.await_records(3)


def test_doctor_counts_the_secret_and_says_that_writing_is_not_checked(env: Env):
    platform = Platform(env).start()
    done = subprocess.run([CTL, "--json", "doctor", "-c", platform.daemon.config], capture_output=True, check=False)
    findings = [finding["words"] for finding in json.loads(done.stdout)["findings"]]
    assert f'not checked: permission to write to topic "{platform.topic}"' in findings
    assert "5 found, all readable by the service" in findings


def test_refusals_show_in_status_and_metrics_until_a_webhook_is_accepted(env: Env):
    platform = Platform(env)
    platform.main = {"operators": ["ines"],
                     "web": {"listen": f"127.0.0.1:{platform.port}", "url": "https://loop.example.com", "key": platform.secret(OTHER)}}
    platform.start()
    body, large = complaint(1), complaint(2, padding="x" * 300_000)
    assert [platform.post(body, {}, "/intake/other"), platform.post(None, {}, method="GET")] == [404, 405]
    assert platform.post(None, {}, "/readyz", "GET") == 200 and not platform.trouble()

    assert platform.post(body, typeform(body, OTHER)) == 401
    assert "does not match" in platform.trouble() and not platform.daemon.ctl("status")["well"]
    assert [platform.post(b""), platform.post(large), platform.post(iter([large]), typeform(large))] == [400, 413, 413]
    assert "256 KiB" in platform.trouble()
    assert platform.post(complaint(3, padding="x" * 200_000)) == 200 and not platform.trouble()

    counts, = platform.daemon.ctl("status")["webhooks"]
    assert (counts["accepted"], counts["refused"]) == (1, 4)
    assert platform.daemon.metric("closedloop_webhooks_total", 'source="survey"', 'status="413"') == 2
    eventually(lambda: sum("was rejected" in str(alert) for alert in platform.alerts(1)) == 1, "the operator hears of it")


def test_only_unauthenticated_bursts_are_rate_limited(env: Env):
    platform = Platform(env).start()
    body = complaint(1, answers={"nps": 10})
    sender = {"X-Forwarded-For": "192.0.2.7"}
    with ThreadPoolExecutor(8) as pool:
        assert set(pool.map(platform.post, [body] * 1000, [typeform(body) | sender] * 1000)) == {200}
    assert any(platform.post(body, sender) == 429 for _ in range(20000))
    assert platform.daemon.metric("closedloop_webhooks_total", 'status="429"') == 1


def test_without_kafka_webhooks_are_stored_and_produced_in_order_after_a_restart(env: Env):
    platform = Platform(env, env.kafka(own=True))
    platform.source = {"source.fields.email": "customer.email"}
    platform.start()
    assert platform.post(complaint(1)) == 200 and len(platform.alerts(1)) == 1
    platform.kafka.kill()
    versions = [complaint(2, version=version) for version in range(70)]
    assert {platform.post(body) for body in versions} == {200} and not platform.trouble()

    assert [platform.post(complaint(3)), platform.post(complaint(4, customer={"id": "c-4", "email": "Una@example.org"}))] == [200, 200]
    assert platform.daemon.ctl("status")["webhooks_waiting"] == 72
    stored, = platform.daemon.ctl("export", "--customer", "c-3")["stored_webhooks"]
    assert json.loads(stored["value"])["response_id"] == "r-3"
    for customer in ("c-3", "una@example.org"):
        assert len(platform.daemon.ctl("forget", "--customer", customer)["stored_webhooks"]) == 1
    platform.daemon.kill()

    platform.kafka.start()
    platform.daemon.start()
    assert len(platform.alerts(70)) == 2
    assert [record["payload"].encode() for record in platform.records() if '"r-1"' not in record["payload"]] == versions
    eventually(lambda: platform.daemon.ctl("status")["webhooks_waiting"] == 0, "the stored webhooks are deleted")


def test_instances_share_the_stored_webhooks_and_need_either_kafka_or_the_database(env: Env):
    kafka, server = env.kafka(own=True), env.postgres()
    first = Platform(env, kafka)
    second = copy.copy(first)
    second.port = free_port()
    platforms, webhook = [first, second], {"signature": "typeform", "secret": first.secret(SECRET)}
    for name, platform in zip("ab", platforms):
        changes = {"closedloopd.conf": {"intake.listen": f"127.0.0.1:{platform.port}"}, "sources.d/survey.conf": {"source.webhook": webhook}}
        platform.daemon = env.instance(name, server.conninfo(), kafka, first.topic, first.receivers, changes).start()
    kafka.kill()
    versions = [complaint(1, version=version) for version in range(10)]
    assert {platforms[i % 2].post(body) for i, body in enumerate(versions)} == {200}
    eventually(lambda: first.daemon.ctl("status")["webhooks_waiting"] == 10, "each instance counts them all")

    server.stop()
    assert first.post(complaint(2)) == 503
    server.start()
    assert first.daemon.stop() == 0
    kafka.start()
    eventually(lambda: second.daemon.ctl("status")["webhooks_waiting"] == 0, "the other instance writes them")
    assert [record["payload"].encode() for record in first.records()] == versions
