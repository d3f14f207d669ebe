"""A running daemon with reps who reply to its notifications."""

from __future__ import annotations

import html
import json
import re
import subprocess
from email.message import EmailMessage
from email.utils import make_msgid, parseaddr
from urllib.parse import parse_qsl, urlsplit

from harness.core import CTL, PEOPLE, Daemon, Env, answers, eventually
from harness.mailserver import ADDRESS


def complaint(number: int, territory: str = "UKI") -> dict:
    response = answers(1)[0] | {"response_id": f"r-{number}", "answers": {"nps": 0, "reason": "Nobody called back."}}
    response["customer"] |= {"id": f"c-{number}", "name": "Maria Silva"}
    response["account"]["territory"] = territory
    return response


def reply_to(notification: EmailMessage, text: str, **headers: str) -> EmailMessage:
    mail = EmailMessage()
    defaults = {"From": notification["To"], "To": parseaddr(notification["Reply-To"])[1], "Subject": f"Re: {notification['Subject']}",
                "Message-ID": make_msgid(domain="phone.example.com")}
    for name, value in (defaults | headers).items():
        mail[name] = str(value)
    mail.set_content(text)
    return mail


def tap(notification: EmailMessage, label: str) -> EmailMessage:
    """The mail that one of the notification's one-tap links writes."""
    links = re.findall(r'<a href="(mailto:[^"]*)"[^>]*>([^<]*)</a>', notification.get_body(("html",)).get_content())
    url = urlsplit(html.unescape({text: target for target, text in links}[label]))
    fields = dict(parse_qsl(url.query))
    return reply_to(notification, fields["body"], To=url.path, Subject=fields["subject"])


def doctor(daemon: Daemon, check: str) -> str:
    """The findings of one check, as "level: text" lines."""
    done = subprocess.run([CTL, "-s", daemon.socket, "--json", "doctor", "-c", daemon.config], capture_output=True, text=True, check=False)
    assert "hunter2" not in done.stdout + done.stderr
    return "\n".join(f"{f['level']}: {f['words']}" for f in json.loads(done.stdout)["findings"] if f["check"] == check)


class Team:
    """Everybody is notified over `channel` (by default, mail) and falls back to a webhook."""

    def __init__(self, env: Env, settings: dict, channel: dict | None = None, has_fallback: bool = True):
        self.env, self.kafka, self.receivers = env, env.kafka(), env.receivers(http=0, smtp=0)
        self.topic, self.cases = env.topic(self.kafka), 0
        self.settings, self.has_fallback = settings, has_fallback
        self.channel = channel or {"name": "mail", "type": "email", "smtp": f"smtp://127.0.0.1:{self.receivers.ports['smtp']}",
                                   "from": ADDRESS, "tls": "none"}
        self.settings = self.configure()
        self.daemon = env.daemon(self.settings).start()

    def configure(self, **changes: object) -> dict:
        """Writes the original configuration with these changes."""
        people = [row | {"channels": self.channel["name"] + f" hook-{row['id']}" * self.has_fallback} for row in PEOPLE]
        return self.env.config(self.kafka, self.topic, self.receivers, {
            "closedloopd.conf": self.settings | changes, "people.csv": people, "channels.d/team.conf": {"channels": (self.channel,)}})

    def open_case(self, territory: str = "UKI") -> int:
        self.cases += 1
        self.kafka.produce(self.topic, [complaint(self.cases, territory)])
        return self.cases

    def mails(self, number: int, saying: str = "", who: str = "ana") -> list[EmailMessage]:
        return [mail for envelope, mail in self.receivers.mails() if envelope["to"] == [f"{who}@example.com"]
                and f"(#{number})" in mail["Subject"] and saying in mail.get_body(("plain",)).get_content()]

    def mail(self, number: int, saying: str = "", who: str = "ana") -> EmailMessage:
        return eventually(lambda: self.mails(number, saying, who), f"{who} gets a mail about case {number} that says {saying!r}")[0]

    def pipe(self, mail: bytes | EmailMessage) -> None:
        """As a mail server does, which repeats a temporary failure."""
        def is_taken() -> bool:
            done = subprocess.run([CTL, "-s", self.daemon.socket, "mail"], input=bytes(mail), capture_output=True, check=False)
            assert done.returncode in (0, 75), done.stderr
            return done.returncode == 0
        eventually(is_taken, "the mail is taken")

    def case(self, number: int) -> dict:
        return self.daemon.ctl("case", number)["case"]

    def notes(self, number: int) -> list[str]:
        return [note for event in self.daemon.ctl("case", number)["events"] if (note := (event["detail"] or {}).get("note"))]

    def await_trouble(self, text: str) -> None:
        eventually(lambda: not (status := self.daemon.ctl("status"))["well"] and text in json.dumps(status["troubles"]),
                   f"status is unhealthy and says {text!r}")

    def await_health(self) -> None:
        eventually(lambda: self.daemon.ctl("status")["well"], "status is healthy")

    def stop(self) -> None:
        assert self.daemon.stop() == 0
        assert "hunter2" not in self.daemon.log.read_text(encoding="utf-8")
