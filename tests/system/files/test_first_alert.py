"""From closedloopctl init to a delivered alert and a recorded call, and the manual's recipes for a trial."""

from __future__ import annotations

import json
import re
import shutil
import ssl
import textwrap
from datetime import UTC, datetime, timedelta

import pytest
from harness.chats import CHATS
from harness.core import CTL, ROOT, Daemon, Env, Skipped, eventually, free_port, libconfig, raw_line, signature_is_right
from harness.forms import Browser, Page
from intake.test_kafka_managed import committed
from mocks.fault_time import FUTURE_RECORDS, Faults, next_monday

from files.test_init import Terminal, init, responses, sample
from files.test_inputs import run

LINK = re.compile(r"https?://[\d.:]+/[ct]/[\w-]+")


class Installation:
    def __init__(self, env: Env, zone: str = "UTC"):
        self.env, self.etc, self.state, self.port = env, env.folder / "etc", env.folder / "state", free_port()
        self.kafka, self.receivers = env.kafka(), env.receivers(smtp=0, http=0)
        self.topic = env.topic(self.kafka)
        self.main, self.url = self.etc / "closedloopd.conf", f"http://127.0.0.1:{self.port}"
        self.smtp = f"smtp://127.0.0.1:{self.receivers.ports['smtp']}"
        self.flags = ("--brokers", self.kafka.bootstrap, "--topic", self.topic, "--sample", sample(env, *responses(name="Li", comment="Slow")),
                      "--scale", "0-10", "--threshold", "6", "--rep", "ana@example.com", "--manager", "joe@example.com", "--time-zone", zone)

    def edit(self, old: str, new: str) -> None:
        assert old in self.main.read_text()
        self.main.write_text(self.main.read_text().replace(old, new))

    def start(self) -> Daemon:
        self.state.mkdir()
        settings = {"store": {"sqlite": str(self.state / "closedloop.db")}, "control": {"socket": str(self.env.folder / "control.sock")},
                    "metrics": {"listen": f"127.0.0.1:{free_port()}"}}
        self.main.write_text(re.sub(r"(?m)^control = .*", "", self.main.read_text()) + libconfig(settings))
        self.edit("kafka = {", f'kafka = {{ group = "{self.topic}";')
        daemon = self.env.daemon(settings)
        for path in (self.etc / "credentials", *self.etc.glob("credentials/*")):
            path.chmod(0o755)  # inside the unit, the daemon is another user
        daemon.environment["CREDENTIALS_DIRECTORY"] = str(self.etc / "credentials")
        eventually(daemon.start().is_settled, "the daemon reads the topic")
        return daemon

    def complain(self, name: str) -> None:
        self.kafka.produce_raw(self.topic, [raw_line(json.dumps({"id": name, "customer_id": name, "name": name, "nps": 2}).encode())])

    def mails(self, person: str, subject: str) -> list[str]:
        return [mail.get_body("plain").get_content() for _, mail in self.receivers.mails() if person in mail["To"] and subject in mail["Subject"]]

    def await_post(self, text: str) -> dict:
        return eventually(lambda: [post for post in self.receivers.records("http") if text in post["body"]], f"{text} is posted")[0]


def answer(terminal: Terminal, *dialogue: tuple[str, str | None]) -> None:
    for prompt, text in dialogue:
        terminal.expect(prompt, text)


def record_call(daemon: Daemon, alert: str, browser: Browser | None = None) -> None:
    link = LINK.search(alert)[0]
    Page(link + "?as=ana" * ("/t/" in link), browser=browser).submit(result="spoke")
    assert [case["state"] for case in daemon.ctl("cases")] == ["contacted"]


def recipe_run(site: Installation, daemon: Daemon, heading: str) -> None:
    script = (ROOT / "docs/start/getting-started.md").read_text().split(f"# {heading}\n")[1].split("```sh\n")[1].split("```")[0]
    for old, new in ("sudo ", ""), ("/etc/closedloop", site.etc), ("closedloopctl", f"{CTL} -s {daemon.socket}"), ("2 minutes", "2 seconds"):
        script = script.replace(old, str(new))
    done = run("sh", "-ec", script)
    assert done.returncode == 0, done


def readme_start(env: Env, first_line: str = "") -> tuple[Installation, Daemon]:
    site, readme = Installation(env), (ROOT / "README.md").read_text()
    (site.etc / "credentials").mkdir(parents=True)
    (site.etc / "credentials/link-key").write_text("a key of sufficient length")
    (site.etc / "people.csv").write_text(textwrap.dedent(re.search(r"`people.csv`.*\n\n((?:    .*\n)+)", readme)[1]))
    site.main.write_text(first_line + re.sub(" +", " ", re.search(r"(?s)```cfg\n(.*?)```", readme)[1]))
    site.edit("kafka.example.com:9092", site.kafka.bootstrap)
    site.topic = env.topic(site.kafka, suffix="shifted", **FUTURE_RECORDS)
    site.edit("survey-responses", site.topic)
    site.edit("smtp://127.0.0.1:25", site.smtp)
    site.edit('"https://loop.example.com"', f'"{site.url}"; listen = "127.0.0.1:{site.port}"')
    return site, site.start()


def test_the_readmes_configuration_alerts_and_records_a_call(env: Env) -> None:
    site, daemon = readme_start(env)
    response = {"id": "r-1", "customer_id": "c-1", "name": "Marta Reis", "phone": "+44 20 7946 0958", "score": 6, "comment": "Charged twice"}
    site.kafka.produce_raw(site.topic, [raw_line(json.dumps(response).encode())])
    alert = eventually(lambda: site.mails("ana", "Call Marta Reis"), "the alert arrives")[0]
    assert response["comment"] in alert and response["phone"] in alert
    record_call(daemon, alert)


@pytest.mark.parametrize("first_line", ["", 'compatibility = "0.5";\n', 'compatibility = "0.6";\n'], ids=["none", "0.5", "0.6"])
def test_the_readmes_configuration_escalates_whatever_compatibility_says(env: Env, first_line: str) -> None:
    site, daemon = readme_start(env, first_line)
    clock, monday = Faults(env.folder), next_monday("Europe/London")

    def is_idle() -> bool:
        return not daemon.ctl("status")["outbox"]["on_their_way"]

    def staff_mails() -> list[str]:
        return [f"{record['to'][0][:3]}: {mail['Subject']}" for record, mail in site.receivers.mails() if not mail["Subject"].startswith("closedloopd")]

    assert daemon.stop() == 0
    clock.run_to(monday)
    daemon.environment |= clock.environment
    daemon.start()
    response = {"id": "r-1", "customer_id": "", "name": "Marta Reis", "phone": "+44 20 7946 0958", "score": 6}
    site.kafka.produce_raw(site.topic, [raw_line(json.dumps(response).encode(), at_ms=int(monday.timestamp() * 1000))])
    eventually(lambda: staff_mails() and is_idle() and daemon.ctl("deliveries", "--case", 1)[0]["state"] == "accepted", "the alert is accepted")
    expected = staff_mails()
    assert expected == ["ana: Call Marta Reis by Tue 10:00 (#1)"]
    # Steps that are due together are merged, so each jump ends well between two due times.
    for hours, mails in (
            (5, ["ana: Reminder: call Marta Reis by Tue 10:00 (#1)"]),
            (6.5, ["joe: Can you help Ana Lima contact Marta Reis? (#1)", "ana: Still to call: Marta Reis, by Tue 10:00 (#1)"]),
            (25, ["ana: Overdue: call Marta Reis (#1)", "joe: Escalation: no attempt to call Marta Reis (#1)"]),
            (48.5, ["joe: Your team: 1 overdue", "ana: Overdue: call Marta Reis (#1)"])):
        clock.run_to(monday + timedelta(hours=hours))
        expected += mails
        eventually(lambda expected=expected: len(staff_mails()) >= len(expected) and is_idle(), f"the mail of hour {hours} has arrived")
        assert sorted(staff_mails()) == sorted(expected)


def test_a_failed_test_is_corrected_and_the_chat_alert_records_a_call(env: Env) -> None:
    site = Installation(env)
    site.receivers.http("/wrong", {"status": 404, "body": "no_service"})
    site.receivers.http("/hunter2", {"status": 200, "body": "ok"})
    terminal = Terminal(env, "init", site.etc, *site.flags)
    answer(terminal, ("Send alerts by", "telegram"), ("Send alerts by", "Slack"), ("(input hidden)", "sales"),
           ("(input hidden)", site.receivers.url("/wrong")), ("Send a test", ""), ("no_service", None), ("Change where", ""), ("[slack]", ""),
           ("(input hidden)", site.receivers.url("/hunter2")), ("Send a test", ""), ("accepted the test", None),
           ("Chat ID of the rep", ""), ("Chat ID of the manager", ""), ("Working hours", ""), ("Deadline", ""), ("URL of the web pages", site.url), ("Write", ""))
    assert terminal.process.wait(60) == 0 and "hunter2" not in site.main.read_text()
    assert ["[TEST]" in post["body"] for post in site.receivers.records("http", "/hunter2")] == [True]
    daemon = site.start()
    site.complain("Marta Reis")
    record_call(daemon, site.await_post("Marta Reis")["body"])
    site.kafka.produce_raw(site.topic, [raw_line(json.dumps({"id": name, "customer_id": name, "name": name, "comment": comment}).encode())
                                        for name, comment in (("Kim", ""), ("Omar", "The heater is broken"))])
    site.await_post("The heater is broken")     # without a private channel, nobody could review it
    assert "Kim" not in [case["customer"] for case in daemon.ctl("cases")]


def test_each_chat_service_gets_the_test_in_a_team_channel(env: Env) -> None:
    site, file = Installation(env), env.folder / "url"
    for name in "slack", "teams", "google-chat", "mattermost", "discord":
        chat = next(chat for chat in CHATS if chat.type == name)
        site.receivers.http(chat.path, chat.yes)
        file.write_text(chat.url(site.receivers).replace("127.0.0.1", "localhost") + "\n")
        terminal = Terminal(env, "init", env.folder / name, *site.flags, "--notify", name, "--notify-url-file", file, "--url", site.url)
        chat_ids = [("Enter to skip", "")] * (0 if name == "teams" else 2)
        answer(terminal, ("Send a test", ""), ("accepted the test", None), *chat_ids, ("Working hours", ""), ("Deadline", ""), ("Write", ""))
        assert terminal.process.wait(60) == 0
        main = (env.folder / name / "closedloopd.conf").read_text()
        assert "team = true;" in main and "compatibility" not in main and "smtp" not in main


def test_a_webhook_gets_a_signed_alert_whose_link_records_a_call(env: Env) -> None:
    site, file = Installation(env), env.folder / "url"
    file.write_text(site.receivers.url("/hunter2"))
    done = init(site.etc, *site.flags, "--notify", "webhook", "--notify-url-file", file, "--url", site.url)
    assert done.returncode == 0 and "hunter2" not in done.stdout and not list(site.receivers.records()), done
    assert {path.stat().st_mode & 0o777 for path in site.etc.glob("credentials/*")} == {0o440}
    daemon = site.start()
    site.complain("Marta Reis")
    post = site.await_post("Marta Reis")
    assert signature_is_right(post, (site.etc / "credentials/notify-secret").read_text())
    record_call(daemon, json.loads(post["body"])["data"]["case"]["url"])


def test_flags_are_checked_and_only_listen_opens_a_port(env: Env) -> None:
    file, records, url = env.folder / "url", sample(env, *responses()), ("--url", "http://loop.example.com:8090")
    file.write_text("https://127.0.0.1/hook")
    chat = ("--notify", "slack", "--notify-url-file", file)
    for wrong in chat[:2], chat[2:], (*chat[:3], records), ("--notify", "ntfy"), ("--listen", "0.0.0.0:8090"), (*url, "--listen", "8090"):
        assert init(env.folder / "etc", "--sample", records, *wrong).returncode == 64 and not (env.folder / "etc").exists(), wrong
    for i, (flags, listeners) in enumerate((((), []), (url, ["127.0.0.1:8080"]), ((*url, "--listen", "0.0.0.0:8090"), ["0.0.0.0:8090"]))):
        done = init(env.folder / str(i), "--sample", records, *flags)
        assert re.findall(r'(?m)^[^#\n]*listen = "(.*?)"', (env.folder / f"{i}/closedloopd.conf").read_text()) == listeners
        assert ("not encrypted" in done.stdout) == ("--listen" in flags), done
    init(env.folder / "both", "--sample", records, *url, *chat, "--smtp", "smtp://127.0.0.1:1")
    assert (env.folder / "both/people.csv").read_text().count('"slack, mail"') == 2
    assert "plain_http" not in (env.folder / "both/closedloopd.conf").read_text()


def network(**addresses: str) -> tuple[str, ...]:
    """A wrapper that runs a command in its own network namespace, with these interfaces."""
    script = "".join(f"ip link add {name} type veth peer name p{name}; ip address add {address}/24 dev {name}; "
                     f"ip link set p{name} up; ip link set {name} up; until ip link show {name} | grep -q 'state UP'; do sleep 0.05; done; "
                     for name, address in addresses.items())
    return "unshare", "-rn", "sh", "-ec", script + 'exec "$@"', "sh"


def test_the_proposed_link_has_a_private_address_and_records_a_call(env: Env) -> None:
    if run("unshare", "-rn", "true").returncode != 0:
        raise Skipped("it needs a network namespace")
    site, private = Installation(env), ("[https://10.0.0.5:8443]", "")
    for folder, interfaces, dialogue in (
            ("public", {"eth0": "1.2.3.4", "docker0": "172.17.0.1"}, (("[none]", ""), ("alerts have no link", None))),
            ("both", {"eth0": "1.2.3.4", "eth1": "10.0.0.5"}, (private, ("Listen on [10.0.0.5:8443]", ""))),
            ("etc", {"eth0": "10.0.0.5"}, (private, ("Listen on [0.0.0.0:8443]", ""), ("connection is not private", None), ('"Advanced"', None)))):
        terminal = Terminal(env, "init", env.folder / folder, *site.flags, "--smtp", site.smtp, wrapper=network(**interfaces))
        answer(terminal, ("Username", ""), ("Sender", ""), ("Send a test", "no"), ("Working hours", ""), ("Deadline", ""), *dialogue, ("Write", ""))
        assert terminal.process.wait(60) == 0
    site.edit("0.0.0.0:8443", f"127.0.0.1:{site.port}")
    daemon = site.start()
    site.complain("Marta Reis")
    alert = eventually(lambda: site.mails("ana", "(#1)"), "the alert arrives")[0]
    assert "https://10.0.0.5:8443/" in alert and "closedloopctl" not in alert
    record_call(daemon, alert, Browser(site.port, ssl.create_default_context(cafile=site.etc / "tls-certificate.pem")))


def test_the_manuals_trial_escalates_outside_working_hours(env: Env) -> None:
    site, other_day = Installation(env), f"{datetime.now(UTC) + timedelta(days=3):%a}"[:2]
    terminal = Terminal(env, "init", site.etc, *site.flags, "--url", site.url, "--hours", f"{other_day} 09:00-17:00")
    answer(terminal, ("[email]", ""), ("Mail server", site.smtp), ("Username", ""), ("Sender", ""), ("Send a test", ""), ("Deadline", ""),
           ("Write", ""))
    assert terminal.process.wait(60) == 0 and site.mails("ana", "[TEST]")
    daemon = site.start()
    recipe_run(site, daemon, "Try an escalation")
    eventually(lambda: site.mails("joe", "(#1)") and len(site.mails("ana", "(#1)")) == 2, "the case escalates")
    record_call(daemon, site.mails("ana", "(#1)")[0])
    recipe_run(site, daemon, "Remove the trial policy")
    assert daemon.ctl("status")["well"]


def test_starting_over_with_a_new_consumer_group_is_not_a_restore(env: Env) -> None:
    site = Installation(env)
    init(site.etc, *site.flags, "--smtp", site.smtp, "--url", site.url)
    daemon = site.start()
    site.complain("Marta Reis")
    eventually(lambda: committed(site.kafka, site.topic, site.topic) == 1, "the group has the offset")

    def restart_empty() -> None:
        daemon.stop()
        shutil.rmtree(site.state)
        site.state.mkdir()
        eventually(daemon.start().is_settled, "the daemon reads the topic")

    restart_empty()
    eventually(lambda: daemon.ctl("status").get("restore"), "the old group reveals the lost database")
    site.edit(f'group = "{site.topic}"', f'group = "{site.topic}-2"')
    restart_empty()
    site.complain("Earl Finch")
    eventually(lambda: site.mails("ana", "Earl Finch"), "the alert arrives")
    daemon.ctl("audit")
    status = daemon.ctl("status")
    assert status["well"] and not status.get("restore") and [case["number"] for case in daemon.ctl("cases")] == [1], status
