"""conf/examples/google-slack from a Protobuf record to the rep's reply. Kafka, Dovecot and Confluent's serializer are real;
Google's token endpoint, the SMTP server, the Schema Registry and Slack are mocks."""

from __future__ import annotations

import re
import shutil
from contextlib import closing

from harness.chats import secret_file
from harness.core import ROOT, Daemon, Env, eventually, free_port, libconfig
from harness.mailserver import ADDRESS, Dovecot
from harness.reply_team import complaint, doctor, tap
from mocks.identity import IdentityProvider
from mocks.schema_registry import SchemaRegistry
from mocks.slack import APP_TOKEN, BOT_TOKEN, Slack


def example_start(env: Env, replacements: dict[str, str], credentials: dict[str, str]) -> Daemon:
    folder = shutil.copytree(ROOT / "conf" / "examples" / "google-slack", env.folder / "etc")
    text = (folder / "closedloopd.conf").read_text(encoding="utf-8")
    for old, new in replacements.items():
        assert text.count(old) == 1, old
        text = text.replace(old, new)
    text = re.sub(r'credential = "(.*?)"', lambda m: f'file = "{secret_file(env, m[1], credentials[m[1]])["file"]}"', text)
    assert set(re.findall(r'(?<!scope = )"\w+://([\w.]+)', text)) <= {"localhost", "127.0.0.1"}
    local = {"store": {"sqlite": str(env.folder / "closedloop.db")}, "control": {"socket": str(env.folder / "control.sock")},
             "metrics": {"listen": f"127.0.0.1:{free_port()}"}}
    (folder / "closedloopd.conf").write_text(text + libconfig(local), encoding="utf-8")
    return env.daemon(local).start()


def test_reps_reply_by_slack_button_and_by_gmail_while_tokens_expire(env: Env) -> None:
    google = env.cleanup.enter_context(IdentityProvider(lifetime=5))
    google.scopes = {"https://mail.google.com/"}
    inbox = env.cleanup.enter_context(Dovecot(env.folder / "dovecot", google.introspection_url))
    smtp = env.receivers(smtp=0, smtp_tls="required", smtp_user=ADDRESS, smtp_oauth=google.introspection_url)
    slack = env.cleanup.enter_context(closing(Slack(env.folder)))
    registry = env.cleanup.enter_context(SchemaRegistry(login="closedloop:hunter2-registry"))
    kafka = env.kafka()
    secure, topic = kafka.secure(env.folder), env.topic(kafka)
    kafka.allow(topic, secure["user"])
    daemon = example_start(env, {
        "kafka.example.com:9093": secure["good"],
        '"sasl.username=closedloop"': f'"sasl.username={secure["user"]}", "ssl.ca.location={secure["authority"]}"',
        "https://registry.example.com": registry.url,
        '"survey-responses"': f'"{topic}"; start = "earliest"',
        'name = "google";': 'name = "google"; private_network = true; plain_http = true;',
        '"https://slack.com/api/chat.postMessage"': f'"{slack.url}"; ca_file = "{slack.certificate}"; private_network = true',
        '"smtp://smtp.gmail.com:587"': f'"smtp://localhost:{smtp.ports["smtp"]}"; ca_file = "{smtp.ports["certificate"]}"',
        '"imaps://imap.gmail.com/INBOX"': f'"imaps://localhost:{inbox.tls_port}"; ca_file = "{inbox.certificate}"; every = "1 second"',
        'message = "alert";': 'message = "alert"; at = "any time";',
    }, {"kafka": secure["password"], "registry": "hunter2-registry", "slack-bot": BOT_TOKEN, "slack-app": APP_TOKEN,
        "google": google.service_account(env.folder / "account.json").read_text()})

    def mails_to_ben() -> list:
        return [mail for envelope, mail in smtp.mails() if envelope["to"] == ["ben@example.com"]]

    registry.produce(kafka, topic, [complaint(1, "UKI"), complaint(2, "EMEA-1")], "protobuf")  # a score of 0 is not on the wire
    slack.press("ana", "Maria Silva", "I spoke to them")
    alert = eventually(mails_to_ben, "Ben gets his alert")[0]

    tokens, socket = list(google.issued), slack.socket()
    eventually(lambda: not any(map(google.claims, tokens)), "the tokens have expired")
    slack.disconnect(socket, "refresh_requested")
    slack.socket(other_than=socket)
    inbox.stop()  # ends the session, which would outlive its token
    inbox.start()

    slack.press("ana", "Maria Silva", "Close as recovered")
    inbox.deliver(tap(alert, "I spoke to them"))
    inbox.deliver(tap(eventually(lambda: mails_to_ben()[1:], "Ben gets the confirmation")[0], "Close as lost"))
    eventually(lambda: {case["owner"]: case["outcome"] for case in (daemon.ctl("case", number)["case"] for number in (1, 2))}
               == {"ana": "recovered", "ben": "lost"}, "both cases are closed")
    assert len(google.issued) > len(tokens)
    eventually(lambda: daemon.ctl("status")["well"], "status is healthy")
    assert doctor(daemon, "inbox").startswith("ok")
    assert daemon.stop() == 0
    log = daemon.log.read_text(encoding="utf-8")
    assert not any(secret in log for secret in ("hunter2", *google.issued))
