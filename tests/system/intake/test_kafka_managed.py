"""Kafka as a managed service: far away, behind OAuth or client certificates, and watched by lag monitors."""

import queue
import socket
import ssl
import struct
import subprocess
import threading
import time
from contextlib import suppress
from pathlib import Path

from harness.core import Env, answers, eventually, free_port, raw_line
from mocks.identity import IdentityProvider
from mocks.schema_registry import SAMPLES, SchemaRegistry
from mocks.wire import Wire, hang_up

from intake.test_formats import output
from intake.test_kafka_health import MockCluster, assert_secret, check_books, health, later, login, password_file, settled

REFUSED = ("tls", "auth", "unreachable")      # a refused client certificate has any of these symptoms


class SlowWire(Wire):
    """A round trip of 600 ms."""

    def carry(self, source, sink):
        under_way = queue.SimpleQueue()

        def deliver():
            with suppress(OSError):
                for due, data in iter(under_way.get, None):
                    time.sleep(max(0, due - time.monotonic()))
                    sink.sendall(data)

        thread = threading.Thread(target=deliver, daemon=True)
        thread.start()
        with suppress(OSError):
            while not self.is_cut and (data := source.recv(1 << 20)):
                under_way.put((time.monotonic() + 0.3, data))
        under_way.put(None)
        thread.join()
        hang_up(source, sink)


def committed(kafka, group, topic):
    """The group's offset of partition 0, by an OffsetFetch request of version 1."""
    def string(text):
        return struct.pack(">h", len(text)) + text.encode()

    request = struct.pack(">hhih", 9, 1, 1, -1) + string(group) + struct.pack(">i", 1) + string(topic) + struct.pack(">ii", 1, 0)
    with socket.create_connection(tuple(kafka.bootstrap.split(":"))) as broker, broker.makefile("rb") as stream:
        broker.sendall(struct.pack(">i", len(request)) + request)
        response = stream.read(int.from_bytes(stream.read(4), "big"))
    return struct.unpack_from(">q", response, 18 + len(topic))[0] if topic.encode() in response else -1


def test_a_distant_broker_is_read_from_the_time_the_source_was_configured(env: Env):
    far = free_port()
    kafka = env.kafka(True, f"--far={far}")
    wire, topic, receivers = SlowWire("127.0.0.2", far), env.topic(kafka, 2), env.receivers()
    env.cleanup.callback(wire.close)
    kafka.produce(topic, later(answers(40), "before"))
    wire.cut()
    daemon = env.daemon(env.config(f"127.0.0.2:{far}", topic, receivers, {"sources.d/survey.conf": {"source.start": "latest"}}))
    daemon.start(is_ready=False)
    eventually(lambda: health(daemon), "it runs")
    produced = kafka.produce(topic, later(answers(40), "meanwhile"))
    daemon.kill()
    wire.mend()
    settled(daemon.start(), produced)
    assert daemon.ctl("status")["answers_read"] == 40
    assert daemon.ctl("partition", topic, 0, "--from", "end")["skipped"] == 0
    assert "with 2 partitions" in output(daemon, "doctor", "-c", daemon.config)
    assert check_books(env, daemon, produced, receivers).alerted_cases > 0


def test_a_partition_that_never_starts_is_unhealthy(env: Env):
    cluster = MockCluster(env, "--refuse-offsets", 1000, "answers:1")
    daemon = env.daemon(env.config(cluster.bootstrap, "answers")).start(is_ready=False)
    eventually(lambda: health(daemon) == "not-started", "status shows it")
    assert "a partition is not being read" in output(daemon, "status")
    assert daemon.stop() == 0


def test_records_behind_an_open_transaction_are_reported(env: Env):
    kafka, receivers = env.kafka(), env.receivers()
    topic = env.topic(kafka)
    main = {"kafka.blocked_after": "1 second", "kafka.group": topic}
    daemon = env.daemon(env.config(kafka, topic, receivers, {"closedloopd.conf": main})).start()
    with subprocess.Popen([kafka.producer, kafka.bootstrap, topic, "--transaction", "abort"], stdin=subprocess.PIPE,
                          stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, text=True) as other:
        print("{}", file=other.stdin, flush=True)
        eventually(lambda: health(daemon) == "open-transaction", "status shows it")
        produced = kafka.produce(topic, answers(40))
        eventually(lambda: "41 records are blocked by an open transaction at offset 0" in output(daemon, "status"), "they are counted")
    eventually(lambda: health(daemon) == "ok" and committed(kafka, topic, topic) == 42, "no lag is left, not even the abort marker")
    settled(daemon, produced)
    check_books(env, daemon, produced, receivers)


def test_a_group_member_commits_offsets_with_the_settings_of_event_hubs(env: Env):
    kafka, receivers = env.kafka(), env.receivers()
    topic = env.topic(kafka)
    main = {"kafka.properties": ["session.timeout.ms=30000", "heartbeat.interval.ms=3000", "connections.max.idle.ms=180000",
                                 "metadata.max.age.ms=180000", "message.max.bytes=1000000"]}
    daemon = env.instance("a", env.postgres().conninfo(), kafka, topic, receivers, {"closedloopd.conf": main}).start()
    settled(daemon, kafka.produce(topic, answers(40)))
    eventually(lambda: committed(kafka, topic, topic) == 40, "the group shows the offset")
    assert daemon.stop() == 0


def test_oauth_tokens_expire_and_the_provider_fails_without_loss(env: Env):
    identity = env.cleanup.enter_context(IdentityProvider({"loop": "client-secret"}, lifetime=6, audience="wrong"))
    registry = env.cleanup.enter_context(SchemaRegistry(identity=identity))
    registry.required_headers = {"target-sr-cluster": "lsrc-1"}
    kafka, receivers = env.kafka(True, f"--oauth={identity.jwks_url}"), env.receivers()
    secure, topic, dead = kafka.secure(env.folder), env.topic(kafka), env.topic(kafka, suffix="dead")
    kafka.allow(topic, "loop")      # but not the group: committing offsets is refused
    kafka.tool("permit", kafka.folder, dead, "loop")
    main = {"oauth": ({"name": "idp", "token_url": identity.token_url, "client_id": "loop", "private_network": True,
                       "plain_http": True, "client_secret": password_file(env, "mistyped")},),
            "kafka": {"oauth": "idp", "oauth_extensions": ["logicalCluster=lkc-1"], "dead_letters": dead,
                      "properties": [f"ssl.ca.location={secure['authority']}"],
                      "schema_registry": {"url": registry.url, "oauth": "idp", "headers": ["target-sr-cluster: lsrc-1"]}}}
    daemon = env.daemon(env.config(secure["oauth"], topic, receivers, {"closedloopd.conf": main})).start(is_ready=False)

    def await_problem(text):
        eventually(lambda: health(daemon) == "auth" and text in daemon.ctl("status")["kafka"]["words"], text)

    await_problem("invalid_client")
    password_file(env, "client-secret")
    daemon.ctl("reload")
    await_problem("Check its scope, audience and issuer")
    assert "Check its scope, audience and issuer" in output(daemon, "doctor", "-c", daemon.config)
    identity.audience = "closedloop"
    produced = registry.produce(kafka, topic, answers(40), "avro")
    settled(daemon, produced)

    identity.is_down = True
    await_problem("Down for maintenance")
    produced += kafka.produce(topic, later(answers(40), "outage")) + kafka.produce_raw(topic, [raw_line(b"?")])
    identity.is_down, identity.lifetime = False, 3600
    settled(daemon, produced)
    eventually(lambda: kafka.read(dead), "the producer logs in, too")
    found = daemon.ctl("why", "--customer", produced[0].answer["customer"]["id"])
    assert found["in_kafka"], found
    assert daemon.ctl("rehearse", "-c", daemon.config, "--from", "2020-01-01")["answers"]["read"] == 80
    eventually(lambda: health(daemon) == "ok", "healthy")
    assert committed(kafka, "closedloopd", topic) == -1
    assert_secret(env, daemon, "client-secret", *identity.issued)
    check_books(env, daemon, produced, receivers)


def test_a_password_rotates_on_reload_and_client_certificates_log_in(env: Env):
    kafka, receivers = env.kafka(), env.receivers()
    secure, topic = kafka.secure(env.folder), env.topic(kafka)
    kafka.allow(topic, secure["user"])
    produced = kafka.produce(topic, answers(40))
    daemon = env.daemon(env.config(kafka, topic, receivers, login(env, secure, password="outdated"))).start(is_ready=False)
    eventually(lambda: health(daemon) == "auth", "the old password is refused")
    password_file(env, secure["password"])
    daemon.ctl("reload")
    settled(daemon, produced)
    assert daemon.stop() == 0

    env.config(kafka, topic, receivers, login(env, secure, sasl_mechanism="SCRAM-SHA-512"))
    is_old = subprocess.run(["pkg-config", "--atleast-version=2.6.1", "rdkafka"], check=False).returncode != 0
    assert ("4.x refuse SCRAM" in output(daemon, "doctor", "-c", daemon.config)) == is_old

    tls = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH, cafile=secure["authority"])
    tls.load_cert_chain(Path(secure["authority"]).with_name("good.pem"))
    tls.verify_mode, tls.verify_flags = ssl.CERT_REQUIRED, ssl.VERIFY_DEFAULT
    registry = env.cleanup.enter_context(SchemaRegistry(tls=tls))
    certificate = secure["client_certificate"]      # holds the key, too
    main = {"properties": ["security.protocol=SSL", f"ssl.ca.location={secure['authority']}",
                           f"ssl.certificate.location={certificate}", f"ssl.key.location={certificate}"],
            "schema_registry": {"url": registry.url, "ca_file": secure["authority"], "certificate": certificate, "private_key": certificate}}
    daemon = env.daemon(env.config(secure["mtls"], topic, receivers, {"closedloopd.conf": {"kafka": main}})).start()
    produced += kafka.produce(topic, later(answers(40), "mtls"))
    settled(daemon, produced)
    assert daemon.ctl("map", "test", "survey", SAMPLES / "avro_v1.bin")["id"] == "a-001"
    check_books(env, daemon, produced, receivers)


def test_a_client_certificate_is_renewed_in_place(env: Env):
    kafka, receivers = env.kafka(), env.receivers()
    secure, topic, events = kafka.secure(env.folder), env.topic(kafka), env.topic(kafka, suffix="events")
    kafka.allow(topic, secure["user"])
    kafka.tool("permit", kafka.folder, events, secure["user"])
    other = Path(secure["other_authority"])
    trusted, untrusted = Path(secure["client_certificate"]).read_text(), other.with_suffix(".key").read_text() + other.read_text()
    file = Path(secure["client_certificate"]).with_name("renewed.pem")
    file.write_text(untrusted)
    main = {"events": events, "properties": ["security.protocol=SSL", f"ssl.ca.location={secure['authority']}",
                                             f"ssl.certificate.location={file}", f"ssl.key.location={file}"]}
    produced = kafka.produce(topic, answers(10))
    daemon = env.daemon(env.config(secure["mtls"], topic, receivers, {"closedloopd.conf": {"kafka": main}})).start(is_ready=False)
    eventually(lambda: health(daemon) in REFUSED, "the broker refuses the certificate")
    file.write_text(trusted)
    settled(daemon, produced)       # without a reload

    daemon.ctl("reload")
    file.write_text("no certificate")
    assert "cannot use the TLS files" in daemon.ask("reload")["data"]["words"]
    file.write_text(untrusted)
    assert "kafka.properties" in daemon.ctl("reload", "--plan")["changes"]
    assert daemon.ctl("reload")["restart_needed"] == []
    eventually(lambda: health(daemon) in REFUSED, "a working client is replaced too", 30)
    daemon.ctl("open", "--by", "joe", "--name", "Waits", "--comment", "Its event needs the producer")
    file.write_text(trusted)
    daemon.ctl("reload")
    produced += kafka.produce(topic, later(answers(10), "renewed"))
    settled(daemon, produced)
    eventually(lambda: "staff-entry" in str(kafka.read(events)), "the event is written", 60)
