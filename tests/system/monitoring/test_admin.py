"""closedloopctl's errors name a remedy that works; doctor and the probe tell the truth."""

from __future__ import annotations

import json
import re
import signal
import subprocess
from pathlib import Path

from configuration.test_plan import ctl
from harness.core import DAEMON, Env, answers, eventually
from install.test_unit import CREDENTIAL, UNIT, machine, set_option, started


def test_the_probe_ends_if_the_daemon_is_suspended(env: Env):
    kafka = env.kafka()
    daemon = env.daemon(env.config(kafka, env.topic(kafka))).start()
    daemon.send(signal.SIGSTOP)
    assert "It is hung or suspended" in ctl(env, "status", "--check", code=69)
    daemon.send(signal.SIGCONT)
    eventually(lambda: daemon.ctl("status")["store"] == "ok", "a transaction that the signal interrupted has ended")
    assert daemon.stop() == 0


def test_the_notice_of_a_request_for_help_is_described(env: Env):
    kafka = env.kafka()
    topic = env.topic(kafka)
    policy = {"least_notice": "0 minutes", "ladder": (
        {"after": "0 minutes", "tell": ["owner"], "message": "alert"},
        {"after": "1 second", "tell": ["manager"], "message": "help-needed"},
        {"after": "2 hours", "tell": ["manager"], "message": "help-needed", "repeat": "1 day"})}
    daemon = env.daemon(env.config(kafka, topic, env.receivers(), {"policies.d/one-day.conf": {"policy": policy}})).start()
    kafka.produce(topic, [answers(1)[0] | {"answers": {"nps": 1}}])
    eventually(lambda: "help-told" in {row["message"] for row in daemon.ctl("deliveries")}, "JSON keeps the name")
    for shown in ctl(env, "deliveries"), ctl(env, "case", 1), ctl(env, "when", 1):
        assert "the manager is asked to help" in shown and "help-told" not in shown, shown


def test_notifications_and_backups_are_described_in_true_words(env: Env):
    kafka, receivers = env.kafka(), env.receivers()
    topic = env.topic(kafka)
    receivers.http("/hook/ben", {"status": 410})
    daemon = env.daemon(env.config(kafka, topic, receivers)).start()
    kafka.produce(topic, [made | {"answers": {"nps": 1}, "account": {"territory": territory}}
                          for made, territory in zip(answers(2), ("UKI", "EMEA-1"))])
    eventually(lambda: len(daemon.ctl("cases")) == 2 and daemon.is_settled(), "the cases are open")
    daemon.ctl("assign", 1, "--to", "joe", "--by", "ines")
    eventually(lambda: {"claimed", "alert-failed"} <= {row["message"] for row in daemon.ctl("deliveries")}, "JSON keeps its words")
    for shown in ctl(env, "deliveries"), ctl(env, "case", 1) + ctl(env, "case", 2):
        assert "owner-changed" in shown and " alert-failed " in shown and not re.search("claimed|window-missed", shown), shown
    [body] = eventually(lambda: [record["body"] for record in receivers.records("http") if "alert-failed" in record["body"]], "the notice")
    assert '"case.escalated"' in body and '"rung"' in body, "receivers of earlier releases read it as an escalation"

    advised = re.search(r"Choose a file in (\S+) and move it", ctl(env, "backup", "/nowhere/x.db", code=73))[1]
    ctl(env, "backup", copy := Path(advised) / "x.db")
    assert daemon.stop() == 0
    for option, words in ("--verify", "passed the integrity check"), ("--restore", "restored the database"):
        done = subprocess.run([DAEMON, "-c", daemon.config, option, copy], capture_output=True, text=True, check=True)
        assert words in done.stdout + done.stderr, done


def test_the_unit_explains_a_new_credential_and_its_sandbox(env: Env):
    found = started()
    found.file("/etc/closedloop/credentials/night-desk").touch(0o400)
    found.file("/etc/closedloop/credentials/night-desk").write_text("whsec_" + "QUJD" * 8)
    found.file("/etc/closedloop/channels.d/night.conf").write_text(CREDENTIAL)
    assert found.run("closedloopd", "-t").returncode == 0
    refusal = found.run("closedloopctl", "reload").stderr
    assert "/run/credentials/closedloopd.service/night-desk" in refusal and "systemctl restart closedloopd" in refusal, refusal
    assert "systemctl restart closedloopd" in " ".join(found.run("closedloopctl", "status").stdout.split())
    found.ask("systemctl", "restart", UNIT)
    found.ask("closedloopctl", "reload")

    for file in "/root/x.db", "/srv/x.db", "x.db":
        refusal = found.run("closedloopctl", "backup", file).stderr
        assert "Choose a file in /var/lib/closedloop " in refusal and ".part" not in refusal, refusal
    found.ask("closedloopctl", "backup", "/var/lib/closedloop/x.db")


def test_members_of_the_group_can_ask_and_doctor_says_what_needs_root(env: Env):
    found = machine()
    found.run("useradd", "--groups", "closedloop-admin", "night")

    def as_member(command: str) -> subprocess.CompletedProcess:
        return found.run("su", "-s", "/bin/sh", "night", "-c", f"closedloopctl {command}")

    found.ask("sh", "-c", "cd /etc/closedloop && rm -rf *.conf *.csv *.d templates")
    found.ask("closedloopctl", "init", "/etc/closedloop", "--yes", "--preset", "typeform", "--url", "https://loop.example.com")
    line = 'control = { group = "closedloop-admin"; };'
    found.ask("systemctl", "start", UNIT)
    assert as_member("cases").returncode == 0
    findings = {each["check"]: each for each in json.loads(as_member("--json doctor").stdout)["findings"]}
    for check in "secrets", "store":
        assert findings[check]["level"] == "note" and "without root" in str(findings[check]), findings
    assert {check for check, each in findings.items() if each["level"] == "fault"} <= {"daemon"}, "only Kafka is missing"

    set_option(found, "closedloopd.conf", line, "")
    found.ask("systemctl", "restart", UNIT)
    assert line in as_member("status").stderr
