"""Several machines as their people and their administrator meet them: any door, one clock, one configuration."""

from __future__ import annotations

import re
import shutil
import signal
import subprocess
import threading
import time
import urllib.request
from datetime import datetime, timedelta, timezone
from email.message import EmailMessage
from email.utils import parseaddr
from http.server import BaseHTTPRequestHandler, HTTPServer
from typing import Optional

from harness.core import CTL, PEOPLE, Daemon, Env, csv_text, eventually, free_port, libconfig, person
from harness.mailserver import ADDRESS, Dovecot
from harness.postgres import Postgres
from mocks.telegram import Telegram
from engine.test_clock import HOUR, LADDER, unhappy_answers
from mocks.fault_time import Faults


class Company:
    """Instances with the same files, not started yet. Ines is their operator."""

    def __init__(self, env: Env, database: Optional[Postgres] = None):
        self.env = env
        self.kafka, self.receivers = env.kafka(), env.receivers(http=0, smtp=0)
        self.topic = env.topic(self.kafka, 3)
        self.database = database or env.postgres()
        self.pages: dict[Daemon, str] = {}
        self.count = 0

    def instance(self, name: str, main: Optional[dict] = None, files: Optional[dict] = None) -> Daemon:
        web = {"listen": f"127.0.0.1:{free_port()}", "url": "https://loop.example.com", "key": {"file": str(self.env.folder / "hook.key")}}
        main = {"store.lease": "6 seconds", "operators": ["ines"], "web": web} | (main or {})
        daemon = self.env.instance(name, self.database.conninfo(), self.kafka, self.topic, self.receivers,
                                   {"closedloopd.conf": main} | (files or {}))
        self.pages[daemon] = f"http://{web['listen']}"
        return daemon

    def answer(self, count: int = 1, territory: str = "UKI", at: Optional[datetime] = None) -> None:
        made = unhappy_answers(count, at, territory)
        for answer in made:
            self.count += 1
            answer["response_id"] = answer["customer"]["id"] = f"r-{self.count}"
        self.kafka.produce(self.topic, made)

    def heard(self, who: str, words: str = "") -> list[dict]:
        """A message that came again after a kill counts once."""
        return list({record["headers"]["webhook-id"]: record for record in self.receivers.records("http", f"/hook/{who}")
                     if words in record["body"]}.values())

    def alerts_reach(self, who: str, territory: str = "UKI") -> None:
        """From all partitions."""
        before = len(self.heard(who, '"case.opened"'))
        self.answer(12, territory)
        eventually(lambda: len(self.heard(who, '"case.opened"')) == before + 12, f"{who} gets the alerts")


def start(*daemons: Daemon) -> None:
    for daemon in daemons:
        daemon.start(is_ready=False)
    for daemon in daemons:
        daemon.await_ready()


def seen_by(daemon: Daemon) -> dict[str, dict]:
    return {instance["name"]: instance for instance in daemon.ctl("status")["instances"]}


def in_force(daemon: Daemon) -> str:
    return daemon.ctl("status")["configuration"]


def said(daemon: Daemon, *arguments: str) -> str:
    return " ".join(subprocess.run([CTL, "-s", daemon.socket, *arguments], capture_output=True, text=True, check=False).stdout.split())


def test_a_change_counts_when_all_have_it_and_what_was_replaced_does_not_come_back(env: Env):
    company = Company(env)
    a, b = company.instance("a"), company.instance("b")
    b.config.write_text("# A comment is no difference.\n" + b.config.read_text())
    start(a, b)
    eventually(lambda: [each["files"] for each in seen_by(a).values()] == [in_force(b)] * 2, "both have the same files")
    old = in_force(a)

    def hire(daemon: Daemon, *names: str) -> None:
        """The last of them has Japan, over a channel of their own."""
        etc = daemon.config.parent
        (etc / "people.csv").write_text(csv_text(PEOPLE + [person(name, name, manager="joe", director="ines") for name in names]))
        (etc / "territories.csv").write_text(f"territory,owner\nUKI,ana\nEMEA-*,ben\nJP,{names[-1]}\n")
        (etc / "channels.d/new.conf").write_text(libconfig({"channels": tuple(
            {"name": f"hook-{name}", "type": "webhook", "url": company.receivers.url(f"/hook/{name}"), "secret": {"env": "NEW_KEY"},
             "private_network": True, "plain_http": True} for name in names)}))

    # An export that was cut off is not even offered; the operator hears of it once.
    (a.config.parent / "territories.csv").write_text("territory,owner\n")
    for _ in range(2):
        assert a.stop() == 0
        assert "can mean a truncated or wrongly sorted file" in said(a.start(), "status")

    # A restart with new files changes nothing, and the instance does its share.
    hire(a, "kim")
    assert a.stop() == 0
    a.environment["NEW_KEY"] = env.secret()
    a.start()
    eventually(lambda: "the files differ on a" in said(b, "status") and seen_by(b)["a"]["state"]["partitions"], "b knows of it")
    company.alerts_reach("joe", "JP")
    assert (in_force(a), a.metric("closedloop_config_differs"), b.metric("closedloop_config_differs")) == (old, 1, 0)
    assert "local configuration differs from the cluster" in a.log.read_text()

    # Whoever has the old ones is gone. It comes back only with the new secret, and then goes by the new files.
    assert b.stop() == 0
    eventually(lambda: in_force(a) != old, "a goes by its own files")
    new = in_force(a)
    assert b.start(is_ready=False).process.wait(60) == 75 and "NEW_KEY" in b.log.read_text()

    # Nor do its files count because it is the first to speak after all have been silent, as in an outage of the database.
    a.send(signal.SIGSTOP)
    eventually(lambda: company.database.sql("SELECT max(expires_at) < extract(epoch FROM now()) * 1e6 FROM instance") == "t", "a is silent")
    b.start(is_ready=False)
    time.sleep(1)
    a.send(signal.SIGCONT)
    assert b.process.wait(60) == 75 and in_force(a) == new
    b.environment["NEW_KEY"] = env.secret()
    b.start()
    assert a.stop() == 0 and b.stop() == 0
    b.start()
    company.alerts_reach("kim", "JP")
    assert in_force(b) == new and b.metric("closedloop_config_differs") == 1

    # A reload, one after the other.
    a.start()
    hire(a, "kim", "lee")
    assert said(a, "reload", "--yes").endswith(     # after a warning about the unused group
        "assigned manually the files differ on b accepted: the configuration becomes active when every instance has it")
    company.alerts_reach("kim", "JP")
    hire(b, "kim", "lee")
    assert b.ctl("reload", "--yes")["loaded"]
    company.alerts_reach("lee", "JP")
    eventually(lambda: in_force(a) == in_force(b) != new and a.ctl("status")["well"], "both go by the newest")
    assert company.database.sql("SELECT owner, count(*) FROM v_case GROUP BY 1 ORDER BY 1") == "joe|12\nkim|24\nlee|12"
    eventually(lambda: [daemon.metric("closedloop_cases") for daemon in (a, b)] == [company.count, 0], "cases are counted once")
    assert len(company.heard("ines", "truncated")) == 1


def test_all_go_by_the_clock_of_the_database_and_doubt_it_together(env: Env):
    database = env.cleanup.enter_context(Postgres(env.folder / "postgres.txt"))
    clock = Faults(database.folder)
    for path in clock.environment.values():
        shutil.chown(path, database.folder.owner())
    database.how["env"] |= clock.environment
    company = Company(env, database.start())
    policy = {"policies.d/one-day.conf": {"policy": {"ladder": LADDER, "least_notice": "1 second"}}}
    a, b = (company.instance(name, files=policy) for name in "ab")
    for daemon, name, seconds in (a, "a", 600), (b, "b", -600):
        own = Faults(env.folder / name)
        own.clock(seconds)
        daemon.environment = own.environment
    start(a, b)
    eventually(lambda: re.search(r"its clock is \d+ min.* ahead.*its clock is \d+ min.* behind", said(b, "status")), "status shows both")
    assert abs(b.metric("closedloop_clock_skew_seconds") + 600) < 60 and "clock differs from the database's" in b.log.read_text()

    # By a's own clock all three reminders would be due, by b's none.
    company.answer(2, at=datetime.now(timezone.utc) - timedelta(seconds=HOUR - 400))
    eventually(lambda: len(company.heard("ana")) == 2, "two alerts")
    company.answer(at=datetime.now(timezone.utc) - timedelta(seconds=HOUR - 8))
    eventually(lambda: len(company.heard("ana")) == 4, "the third alert, and its reminder")
    assert all(abs(int(record["headers"]["webhook-timestamp"]) - record["at_us"] / 1e6) < 120 for record in company.heard("ana"))
    for daemon, number in (a, 1), (b, 3):
        daemon.ctl("contact", number, "--by", "ana")
        at = daemon.ctl("case", number)["case"]["first_contact_at"]
        assert abs(datetime.fromisoformat(at).timestamp() - time.time()) < 120, at

    a.config.write_text(a.config.read_text() + 'time_zone = "Europe/Lisbon";\n')
    assert a.ctl("reload")["end"] == "waits"
    eventually(lambda: seen_by(b).get("a", {}).get("differs"), "b knows that a has other files")
    eventually(lambda: "local configuration differs" in a.log.read_text(), "a has noticed it")
    assert seen_by(a)["a"]["differs"]
    time.sleep(3)  # The hour counts from the next health check. One runs each second, and leaves no trace.
    clock.clock(HOUR)
    eventually(lambda: all(daemon.ctl("status")["clock"]["cases_held"] == 1 for daemon in (a, b)), "both hold the reminder")
    eventually(lambda: company.heard("ines", "the files differ on a"), "a's files have differed for an hour")
    assert b.stop() == 0
    b.start()
    eventually(lambda: "the database server's clock may be wrong" in said(b, "status"), "a restart ends no doubt")
    assert len(company.heard("ana")) == 4
    b.ctl("clock", "trust")
    eventually(lambda: len(company.heard("ana")) == 5 and not a.ctl("status")["clock"]["in_doubt"], "both believe it")
    eventually(lambda: company.heard("ines", "trusted again"), "the operator hears that it is over")
    assert [len(company.heard("ines", words)) for words in ("Check timedatectl", "trusted again", "the files differ")] == [1, 1, 1]


def test_one_instance_fetches_replies_and_calendars_and_another_goes_on_with_it(env: Env):
    company = Company(env)
    bot, mailbox = env.cleanup.enter_context(Telegram()), env.cleanup.enter_context(Dovecot(env.folder / "dovecot"))
    bot.poll_seconds_max = 1.2
    fetched = []

    class Calendar(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            fetched.append(self.path)
            self.wfile.write(b"HTTP/1.0 200 OK\r\n\r\nBEGIN:VCALENDAR\nEND:VCALENDAR\n")

    server = env.cleanup.enter_context(HTTPServer(("127.0.0.1", 0), Calendar))
    threading.Thread(target=server.serve_forever, daemon=True).start()
    env.cleanup.callback(server.shutdown)
    channels = ({"name": "ana", "type": "telegram", "url": {"env": "BOT"}, "to": "101", "private_network": True, "plain_http": True},
                {"name": "ben", "type": "email", "smtp": f"smtp://127.0.0.1:{company.receivers.ports['smtp']}",
                 "from": f"Follow-up <{ADDRESS}>", "tls": "none", "private_network": True})
    main = {"inbox": mailbox.settings(), "absences": [f"http://127.0.0.1:{server.server_port}/leave.ics"], "store.lease": "1 minute"}
    files = {"people.csv": [row | ({"channels": row["id"]} if row["id"] in ("ana", "ben") else {}) for row in PEOPLE],
             "channels.d/more.conf": {"channels": channels}}
    a, b = (company.instance(name, main, files) for name in "ab")
    a.environment = b.environment = {"BOT": bot.url()}

    def has_duties(daemon: Daemon, name: str) -> bool:
        return {"mailbox", "telegram", "absences"} <= {lease["name"] for lease in seen_by(daemon).get(name, {}).get("leases", [])}

    a.start()
    eventually(lambda: has_duties(a, "a"), "a has taken them")
    b.start()
    company.answer()
    chat = eventually(lambda: bot.of(101), "Ana is told")[0][0]
    company.answer(territory="EMEA-1")
    alert = eventually(lambda: list(company.receivers.mails()), "Ben is told")[0][1]

    def both_say(button: str, words: str) -> None:
        bot.press(chat, button)
        mail = EmailMessage()
        mail["From"], mail["To"] = "ben@example.com", parseaddr(alert["Reply-To"])[1]
        mail.set_content(words)
        mailbox.deliver(mail, to=mail["To"])

    link = re.search(r"https://loop.example.com(/\S+)", alert.get_body(("plain",)).get_content())[1]
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    for daemon in a, b:
        assert opener.open(company.pages[daemon] + "/readyz").read() == b"ok\n"
        assert b"What happened" in opener.open(company.pages[daemon] + link).read()
    both_say("I left a message", "no answer")
    eventually(lambda: [case["attempts"] for case in b.ctl("cases")] == [1, 1] and fetched, "a has fetched both")
    assert b.metric("closedloop_acts_total") == 0 and len(fetched) == 1 and "Conflict" not in env.logs()
    assert a.stop() == 0
    both_say("I spoke to them", "Called her, all fine.")
    eventually(lambda: [(case["state"], case["attempts"]) for case in b.ctl("cases")] == [("contacted", 1)] * 2, "b has fetched both")
    eventually(lambda: has_duties(b, "b") and len(fetched) == 2, "and the calendar")

    company.database.kill()
    b.listen = company.pages[b].removeprefix("http://")
    eventually(lambda: b.get("/readyz")[0] == 503, "a load balancer sends nobody to who cannot store an act")
