"""After a restore, old links, replies, buttons and actions reach their own customer or change nothing, and operators know."""

from __future__ import annotations

import json
import re
import shutil
import subprocess
from email.message import EmailMessage
from pathlib import Path
from typing import Any
from urllib.parse import urljoin

from harness.chats import page, secret_file
from harness.core import CTL, DAEMON, PEOPLE, Daemon, Env, eventually, raw_line
from harness.mailserver import ADDRESS
from harness.postgres import Postgres, program
from harness.reply_team import reply_to
from intake.test_kafka_log import alerted, told, with_operator
from mocks.telegram import Telegram
from replies.test_chat_buttons import POST, SIGNING, Office, buttons
from web.test_api import System
from web.test_page import Phone, token

ANA = 101
OUTDATED = "before the database was restored"
RESTORED = "the database was restored"


def response(name: str, nps: int = 2) -> dict:
    return {"response_id": f"r-{name}", "customer": {"id": name, "name": name}, "account": {"territory": "UKI"}, "answers": {"nps": nps}}


def said(daemon: Daemon, *words: Any) -> str:
    return " ".join(subprocess.run([CTL, "-s", daemon.socket, *words], capture_output=True, text=True, check=True).stdout.split())


def replace_database(env: Env, daemon: Daemon, backup: Path | None) -> None:
    """Stops the daemon. Without a backup the database is lost, and the daemon will start on an empty one."""
    assert daemon.stop() == 0
    if daemon.postgresql:
        env.database.sql("DROP DATABASE closedloop WITH (FORCE)", database="postgres")
        env.database.database("closedloop")
        if backup:
            subprocess.run([program("pg_restore"), "-d", daemon.postgresql, backup], check=True)
    elif backup:
        subprocess.run([DAEMON, "-c", daemon.config, "--restore", backup], check=True, capture_output=True)
    else:
        daemon.store.unlink()


class Site:
    """Ana is notified over `channel`, and Joe is the operator. The rule that applies after a restore flags Zoe instead of
    Lost, which gives the other customers new case numbers."""

    def __init__(self, env: Env, channel: str = "hook-ana", **settings: Any):
        self.env, self.kafka, self.receivers = env, env.kafka(), env.receivers(http=0, smtp=0)
        self.topic = env.topic(self.kafka)
        self.bot = env.cleanup.enter_context(Telegram())
        self.bot.poll_seconds_max = 1.2
        self.web = page(env)
        self.web["url"] = f"http://{self.web['listen']}"
        local = {"private_network": True, "plain_http": True}
        channels = {
            "mail": {"type": "email", "smtp": f"smtp://127.0.0.1:{self.receivers.ports['smtp']}", "from": ADDRESS, "tls": "none"},
            "telegram": {"type": "telegram", "url": secret_file(env, "bot", self.bot.url()), "to": str(ANA)} | local}
        self.changes = {"closedloopd.conf": {"web": self.web, "operators": ["joe"], "kafka.group": self.topic} | settings,
                        "people.csv": [row | ({"channels": channel} if row["id"] == "ana" else {}) for row in PEOPLE]}
        if channel in channels:
            self.changes["channels.d/ana.conf"] = {"channels": ({"name": channel} | channels[channel],)}
        self.start("nps <= 6")

    def start(self, rule: str) -> None:
        rules = {"rules.d/50-everybody.conf": {"rules": ({"name": "detractor", "when": rule, "policy": "one-day"},)}}
        self.daemon = self.env.daemon(self.env.config(self.kafka, self.topic, self.receivers, self.changes | rules)).start()

    def send(self, *responses: dict) -> None:
        self.kafka.produce(self.topic, list(responses))
        self.await_case(responses[-1]["customer"]["id"])

    def await_case(self, customer: str) -> None:
        eventually(lambda: customer in self.cases() and self.daemon.is_settled(), f"{customer} has a case")

    def cases(self) -> dict[str, dict]:
        return {case["customer"]: case for case in self.daemon.ctl("cases")}

    def contacted(self) -> set[str]:
        return {customer for customer, case in self.cases().items() if case["state"] == "contacted"}

    def notifications(self, kind: str) -> list[dict]:
        bodies = [json.loads(record["body"]) for record in self.receivers.records("http")]
        return [body["data"] for body in bodies if body["type"] == kind]

    def back_up(self) -> Path:
        file = self.env.folder / "backup"
        file.unlink(missing_ok=True)
        if self.daemon.postgresql:
            subprocess.run([program("pg_dump"), "--format=custom", "-d", self.daemon.postgresql, "-f", file], check=True)
        else:
            self.daemon.ctl("backup", file)
        return file

    def restore(self, backup: Path | None) -> None:
        replace_database(self.env, self.daemon, backup)
        eventually(lambda: not self.bot.is_polled, "Telegram's last poll has ended")

    def renumber(self, backup: Path | None) -> None:
        """Maria's number becomes Zoe's, and Lost's becomes Maria's."""
        self.restore(backup)
        self.start("nps <= 2 or nps >= 7")
        self.await_case("Paul")
        assert self.cases()["Zoe"]["number"] + 1 == self.cases()["Maria"]["number"] and "Lost" not in self.cases()

    def send_four(self) -> None:
        self.send(response("Zoe", 7), response("Maria"), response("Lost", 5), response("Paul"))


def test_an_old_link_leads_to_its_own_customer_or_changes_nothing(env: Env) -> None:
    site = Site(env)
    site.send(response("Early"))
    backup = site.back_up()
    site.send_four()
    links = {note["response"]["id"][2:]: Phone(note["case"]["url"]) for note in site.notifications("case.opened")}
    own = urljoin(links["Early"].url, re.search(r'href="(\.\./me/[^"]+)"', links["Early"].ask().text)[1])
    listing = Phone(own.replace("/me/", "/cases/"))
    open_form = dict(re.findall(r'<input type="hidden" name="(\w+)" value="([^"]*)"', listing.ask().text))
    for replacement in backup, None:
        site.renumber(replacement)
        by_number = [Phone(f"{site.web['url']}/c/{token('ana', number, sequence=1)}").ask().status for number in (1, 2)]
        assert by_number == [410, 410], "a number alone opens no case"
        assert "Maria" in links["Maria"].ask().text
        refusal = links["Lost"].ask("POST", {"result": "spoke"})
        assert refusal.status == 410 and OUTDATED in refusal.text and "../me/" in refusal.text
        assert site.contacted() == set()
        assert links["Maria"].send(result="spoke").status == links["Early"].send(result="spoke").status == 200
        assert site.contacted() == {"Maria", "Early"}
        assert listing.ask("POST", open_form | {"case": "2.1", "to": "ben"}).status == 410
        assert {case["owner"] for case in site.cases().values()} == {"ana"}
    assert listing.send(case="2.1", to="ben").status == 200 and site.cases()["Zoe"]["owner"] == "ben"


def test_an_old_list_or_digest_is_not_mistaken_for_a_new_one(env: Env) -> None:
    site = Site(env, "mail", quiet={"together": "1 second"}, digest={"readers": ({"to": "ana", "role": "manager"},)})

    def links(kind: str) -> list[str]:
        mails = [mail.get_body(("plain",)).get_content() for _, mail in site.receivers.mails()]
        return list(dict.fromkeys(re.findall(rf"http://\S+/{kind}/[\w-]+", " ".join(mails))))

    backup = site.back_up()
    site.send_four()
    for count in 1, 2:
        site.daemon.ctl("digest", "send", "ana")
        eventually(lambda count=count: len(links("list")) == len(links("digest")) == count, "a list and a digest arrive")
        assert [Phone(links(kind)[-1]).ask().status for kind in ("list", "digest")] == [200, 200]
        if count == 1:
            site.renumber(backup)
    assert Phone(links("list")[0]).ask().status == 410
    assert Phone(links("digest")[0]).ask("POST", {"rating": "useful"}).status == 410


def test_an_old_reply_address_reaches_its_own_customer_or_is_answered(env: Env) -> None:
    site = Site(env, "mail", inbox={"address": ADDRESS})
    backup = site.back_up()
    site.send_four()

    def mails(words: str) -> list[EmailMessage]:
        return [mail for _, mail in site.receivers.mails() if words in mail["Subject"] + mail.get_body(("plain",)).get_content()]

    def reply(alert: EmailMessage) -> None:
        subprocess.run([CTL, "-s", site.daemon.socket, "mail"], input=bytes(reply_to(alert, "I spoke to them")), check=True, capture_output=True)

    maria, lost = mails("Maria")[0], mails("Lost")[0]
    site.renumber(backup)
    reply(lost)
    assert eventually(lambda: mails(OUTDATED), "Ana is told")[0]["Subject"].endswith("Nothing was recorded") and site.contacted() == set()
    reply(maria)
    assert site.contacted() == {"Maria"}
    site.renumber(None)     # the key of the reply addresses is lost with it
    reply(maria)
    eventually(lambda: len(mails(OUTDATED)) == 2, "Ana is told again")
    assert site.contacted() == set()


def test_an_old_telegram_button_reaches_its_own_customer_but_no_newer_event(env: Env) -> None:
    site = Site(env, "telegram")
    backup = site.back_up()
    site.send_four()
    maria, lost = (next(number for number, message in site.bot.of(ANA) if name in message["text"]) for name in ("Maria", "Lost"))

    def press(message: int, label: str) -> str:
        query = site.bot.press(message, label)
        return eventually(lambda: site.bot.toast(query), "the press is answered")["text"]

    paul = site.bot.of(ANA)[-1][0]
    press(paul, "I spoke to them")
    undo = "Undo my last action"
    eventually(lambda: undo in dict(site.bot.messages[paul]["buttons"]), "the message offers to undo that")
    site.renumber(backup)
    assert OUTDATED in press(lost, "I spoke to them") and site.contacted() == set()
    press(maria, "I spoke to them")
    site.daemon.ctl("contact", site.cases()["Paul"]["number"], "--by", "ana")
    assert OUTDATED in press(paul, undo) and site.contacted() == {"Maria", "Paul"}
    site.renumber(None)
    assert OUTDATED in press(maria, "I spoke to them") and site.contacted() == set()


def test_an_old_slack_button_is_answered_in_the_chat(env: Env) -> None:
    office = Office(env, "slack-app", token=secret_file(env, "bot-token", "xoxb-1"), signing_secret=secret_file(env, "signing", SIGNING))
    replace_database(env, office.daemon, None)
    office.daemon.start()
    eventually(lambda: len(office.got(POST)) == 2, "the case opens again")
    assert office.press(buttons(office.alert)["I spoke to them"]) == 200
    eventually(lambda: OUTDATED in json.dumps(office.got(POST)), "Ana is told")
    assert office.case()["state"] == "open"


def test_an_action_by_number_from_before_a_restore_is_refused_and_one_by_id_finds_its_case(env: Env) -> None:
    acts = env.topic(env.kafka(), suffix="acts")
    tokens = ({"name": "crm", "scope": "act", "token": secret_file(env, "crm", "crm-" + "x" * 32)},)
    site = Site(env, **{"kafka.acts": acts, "api.tokens": tokens})
    eventually(lambda: len(site.daemon.ctl("status")["kafka"]["partitions"]) == 2, "both topics are read")
    backup = site.back_up()
    site.send_four()
    maria, paul = site.cases()["Maria"], site.cases()["Paul"]
    contact = {"act": "contact", "by": "ana", "case": maria["number"]}
    site.kafka.produce_raw(acts, [raw_line(json.dumps(act).encode()) for act in (
        contact, contact | {"case": paul["id"]})])
    eventually(lambda: site.contacted() == {"Maria", "Paul"}, "both are recorded")
    site.renumber(backup)
    eventually(lambda: site.daemon.ctl("dead-letters") and site.daemon.is_settled(), "the actions are read again")
    assert "predates a restore" in site.daemon.ctl("replay", "--all")["refusal"]
    assert site.contacted() == {"Paul"}

    crm, act = System(site.web["listen"], "crm-" + "x" * 32), {"act": "contact", "by": "ana", "case": maria["id"]}
    assert crm.ask(f"cases/{maria['number']}/acts", act).status == 412
    assert crm.ask("cases/2/acts", act | {"case": "2"}).status == 422
    assert crm.ask("cases/2/acts", act).status == 200 and site.contacted() == {"Maria", "Paul"}


def await_restore(site: Site, count: int) -> dict:
    eventually(lambda: told(site.receivers).count(RESTORED) == count, "the operator is told")
    return eventually(lambda: site.daemon.ctl("status")["restore"], "status states the restore")


def test_status_states_a_restore_and_operators_are_told_once(env: Env) -> None:
    site = Site(env)
    site.send(response("Early"))
    assert site.daemon.stop() == 0
    site.daemon.start()
    backup = site.back_up()
    site.send(response("Maria"))
    assert site.daemon.ctl("status")["restore"] is None
    lost_at = site.cases()["Maria"]["opened_at"]
    site.restore(backup)
    site.daemon.start()
    restore = await_restore(site, 1)
    assert site.cases()["Early"]["opened_at"] <= restore["since"] < lost_at < restore["at"]
    assert re.search("RESTORED .* Alerts sent since then may be repeated", said(site.daemon, "status"))
    assert "NONE YET" not in said(site.daemon, "status")
    assert site.daemon.stop() == 0
    site.daemon.start()
    site.send(response("Paul"))
    assert await_restore(site, 1) == restore

    if not site.daemon.postgresql:
        upgrade_copy = Path(f"{site.daemon.store}.schema-25.bak")
        upgrade_copy.touch()
        copies = [*map(str, env.folder.glob("closedloop.db.before-*")), str(upgrade_copy)]
        assert site.daemon.ctl("forget", "--customer", "Maria", "--plan")["elsewhere"]["copies"] == sorted(copies) and len(copies) > 1
        assert all(copy in said(site.daemon, "forget", "--customer", "Maria") for copy in copies)


def group_metadata(site: Site) -> bytes:
    """What the broker has stored for the group, from its log."""
    logs = site.kafka.folder.glob("data/__consumer_offsets-*/*.log")
    return b"".join(record for log in logs for record in re.findall(site.topic.encode() + rb".{1,40}closedloopd \w+ \d+ ", log.read_bytes(), re.DOTALL))


def test_the_consumer_group_shows_a_restore_when_the_machine_is_lost_too(env: Env) -> None:
    site = Site(env)
    site.send(response("Early"))
    site.send(response("Maria"))
    eventually(lambda: group_metadata(site).endswith(b" 2 "), "the group knows of the second case")
    site.restore(None)
    shutil.rmtree(next(env.folder.glob("*.in-force")))
    site.daemon.start()
    assert await_restore(site, 1)["since"] is None


def test_a_promoted_standby_that_was_behind_is_a_restore(env: Env) -> None:
    primary = env.postgres()
    standby: Postgres = env.cleanup.enter_context(primary.standby(is_synchronous=False))
    both = f"host=127.0.0.1,127.0.0.1 port={primary.port},{standby.port} dbname=closedloop user=closedloop target_session_attrs=read-write"
    site = Site(env, **{"store.sqlite": None, "store.postgresql": both, "store.folder": str(env.folder)})
    site.send(response("Early"))
    eventually(lambda: standby.sql("SELECT count(*) FROM cases") == "1", "the standby has the first case")
    standby.promote()
    site.send_four()
    maria = Phone(next(note["case"]["url"] for note in site.notifications("case.opened") if note["response"]["id"] == "r-Maria"))
    primary.stop()
    assert site.daemon.process.wait(60) == 74
    site.start("nps <= 2 or nps >= 7")
    site.await_case("Paul")
    assert await_restore(site, 1)["since"] == site.cases()["Early"]["opened_at"]
    assert maria.send(result="spoke").status == 200 and site.contacted() == {"Maria"}


def test_two_instances_record_one_restore(env: Env) -> None:
    kafka, receivers, env.database = env.kafka(), env.receivers(), env.postgres()
    topic, dump = env.topic(kafka, 2), env.folder / "dump"
    a, b = (env.instance(name, env.database.conninfo(), kafka, topic, receivers, with_operator()).start() for name in "ab")
    subprocess.run([program("pg_dump"), "--format=custom", "-d", a.postgresql, "-f", dump], check=True)
    kafka.produce(topic, [response(f"c-{i}") for i in range(8)])
    eventually(lambda: len(alerted(receivers)) == 8, "all are alerted")
    assert b.stop() == 0
    replace_database(env, a, dump)
    for daemon in a, b:
        daemon.start(is_ready=False)
    eventually(lambda: a.is_ready() and b.is_ready() and len(a.ctl("cases")) == 8 and RESTORED in told(receivers), "the operator is told")
    eventually(lambda: a.ctl("status")["restore"] and b.ctl("status")["restore"], "both state the restore")
    assert env.database.sql("SELECT count(*) FROM discontinuity") == "1"
