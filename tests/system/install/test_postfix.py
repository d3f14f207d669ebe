"""The sample configuration and the recipe of docs/integrations/email.md with Debian's stock Postfix, in a booted container."""

import itertools
import json
import re
from email import message_from_string, policy
from email.message import EmailMessage

from harness.core import DAEMON, ROOT, Env, Skipped, eventually
from harness.machine import UNIT, Machine, Unavailable

FULL_NAME_REQUIRED = "smtpd_helo_restrictions = reject_non_fqdn_helo_hostname"
# What deliveries shows, and the settings that cause it.
RESTRICTIONS = (
    ("need fully-qualified hostname; set ehlo", FULL_NAME_REQUIRED),
    ("Recipient address rejected: Access denied", "smtpd_recipient_restrictions = permit_sasl_authenticated, reject"),
    ("Sender address rejected: Access denied", "smtpd_sender_restrictions = reject", "smtpd_delay_reject = no"),
    ("End-of-data rejected: Access denied", "smtpd_end_of_data_restrictions = reject"),
)


def postfix_machine(env: Env) -> Machine:
    """Its network is only a loopback. All addresses are at localhost, where Ben has a mailbox and Joe has none."""
    try:
        machine = Machine(env.folder / "machine", DAEMON.parent)
    except Unavailable as error:
        raise Skipped(str(error)) from error
    env.cleanup.callback(machine.close)
    machine.packages_install("postfix")
    machine.boot().ask("useradd", "ben.okoye")
    env.cleanup.callback(lambda: (env.folder / "journal.txt").write_text(machine.ask("journalctl", "--no-pager")))
    people, main = (machine.file(f"/etc/closedloop/{name}") for name in ("people.csv", "closedloopd.conf"))
    people.write_text(re.sub(r"Mo-Fr[^,]*", "24/7", people.read_text()).replace("@example.com", "@localhost"))
    live = main.read_text().replace('mode = "shadow";', "").replace('# group = "closedloop-admin"', 'group = "closedloop-admin"')
    main.write_text(live + 'inbox = { address = "loop@localhost"; };\n')
    machine.ask("sh", "-ec", re.search(r"```sh\n(useradd.*?)```", (ROOT / "docs/integrations/email.md").read_text(), re.DOTALL)[1])
    machine.ask("systemctl", "start", UNIT)
    return machine


def test_postfix_carries_the_alert_a_bounce_and_replies(env: Env) -> None:
    machine = postfix_machine(env)
    mailbox = machine.file("/var/mail/ben.okoye")

    def state() -> str:
        return json.loads(machine.ask("closedloopctl", "--json", "case", 1))["case"]["state"]

    def reply(text: str) -> None:
        mail = EmailMessage()
        mail["From"], mail["To"], mail["Subject"] = "ben.okoye@localhost", alert["Reply-To"], f"Re: {alert['Subject']}"
        mail.set_content(text)
        machine.ask("sh", "-c", 'printf %s "$0" | sendmail -t -f ben.okoye@localhost', mail.as_string())

    machine.ask("closedloopctl", "open", "--by", "ines", "--owner", "ben", "--name", "Marta Reis", "--phone", "+44 20 7946 0958", "--comment", "Charged twice")
    eventually(lambda: mailbox.exists() and "Charged twice" in mailbox.read_text(), "Ben has the alert")
    alert = message_from_string(mailbox.read_text(), policy=policy.default)
    assert "with ESMTPS" in alert["Received"]

    reply("I spoke to them")
    eventually(lambda: state() == "contacted", "the reply is a contact")

    machine.ask("systemctl", "stop", UNIT)
    reply("Close as recovered")
    eventually(lambda: '"deferred"' in machine.ask("postqueue", "-j"), "Postfix keeps the reply while the daemon is down")
    machine.ask("systemctl", "start", UNIT)
    machine.ask("postqueue", "-f")
    eventually(lambda: state() == "closed", "the reply closes the case")
    assert re.findall(r"(.*): #1", machine.journal("-o", "cat", "CL_CASE=1")) == ["case opened", "customer contacted", "case closed"]
    assert "Marta" not in machine.journal("-o", "json")

    machine.ask("closedloopctl", "open", "--by", "ines", "--owner", "joe", "--name", "Earl Finch", "--phone", "+44 20 7946 0959", "--comment", "Late")
    eventually(lambda: "5.1.1" in machine.ask("closedloopctl", "deliveries", "--failed"), "Joe's alert bounces")


def test_alerts_outlast_restrictions_that_refuse_the_sender(env: Env) -> None:
    machine = postfix_machine(env)
    machine.ask("useradd", "ana.lima")
    mailboxes = {"ben": machine.file("/var/mail/ben.okoye"), "ana": machine.file("/var/mail/ana.lima")}
    settings = machine.file("/etc/postfix/main.cf")
    stock, numbers = settings.read_text(), itertools.count(100)

    def postfix_restart(*restrictions: str) -> None:
        """A reload would leave the daemon's open connection with the previous settings."""
        machine.ask("systemctl", "stop", "postfix*")
        settings.write_text(stock + "".join(f"{line}\n" for line in restrictions))
        machine.ask("systemctl", "reset-failed")  # systemd limits how often a unit starts.
        machine.ask("systemctl", "start", "postfix")

    def complain(owner: str, comment: str) -> None:
        machine.ask("closedloopctl", "open", "--by", "ines", "--owner", owner, "--name", comment, "--comment", comment,
                    "--phone", f"+44 20 7946 0{next(numbers)}")

    def alerts(state: str, saying: str = "") -> set[str]:
        rows = json.loads(machine.ask("closedloopctl", "--json", "deliveries", "--limit", 100))
        return {row["recipient"] for row in rows if (row["message"], row["state"]) == ("alert", state) and saying in (row["detail"] or "")}

    def await_mail(owner: str, comment: str) -> None:
        eventually(lambda: mailboxes[owner].exists() and comment in mailboxes[owner].read_text(), f"{owner} has the alert")

    for number, (saying, *restrictions) in enumerate(RESTRICTIONS):
        postfix_restart(*restrictions)
        for owner in mailboxes:
            complain(owner, f"Complaint {number} for {owner}")
        eventually(lambda saying=saying: alerts("pending", saying) == set(mailboxes), f"both alerts wait, with {saying!r}")
        postfix_restart()
        machine.ask("closedloopctl", "reload")
        for owner in mailboxes:
            await_mail(owner, f"Complaint {number} for {owner}")
        eventually(lambda: not alerts("pending"), "the results are stored")
        assert not alerts("failed")

    # The advice works, and an unknown mailbox still concerns only its owner.
    channels = machine.file("/etc/closedloop/channels.d/company.conf")
    channels.write_text(channels.read_text().replace('type = "email";', 'type = "email"; ehlo = "loop.example.com";'))
    machine.ask("closedloopctl", "reload")
    postfix_restart(FULL_NAME_REQUIRED)
    complain("joe", "For nobody")
    eventually(lambda: alerts("failed", "5.1.1") == {"joe"}, "Joe's alert fails")
    complain("ben", "With a full name")
    await_mail("ben", "With a full name")
