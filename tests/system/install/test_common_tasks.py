"""docs/operations/common-tasks.md: its commands run as printed, in a booted systemd, on what `init` has written."""

from __future__ import annotations

import base64
import json
import re
import shlex
import shutil
import tempfile
import urllib.error
import urllib.request
from pathlib import Path
from typing import Any

from harness.core import DAEMON, ROOT, Env, Skipped, eventually, free_port, signature_is_right
from harness.machine import UNIT, Machine, Unavailable, checked, libraries_copy

PAGE = (ROOT / "docs/operations/common-tasks.md").read_text(encoding="utf-8")
MAIN = "/etc/closedloop/closedloopd.conf"
AUTHOR = "export HOME=/root GIT_AUTHOR_NAME=Otto GIT_COMMITTER_NAME=Otto EMAIL=otto@example.com"


def section(heading: str) -> str:
    return re.split(r"\n##+ ", PAGE.split(f"# {heading}\n")[1])[0]


def blocks(heading: str) -> list[str]:
    return re.findall(r"```sh\n(.*?)```", section(heading), re.DOTALL)


def setting(heading: str) -> tuple[str, str]:
    """What the section's text tells the reader to add, and the beginning of the group that gets it."""
    added, group = re.search(r"`([^`]+;)` inside `(\w+ = \{) \.\.\. \}`", section(heading)).groups()
    return group, f"{group} {added}"


def response(name: str, score: int = 1) -> dict:
    return {"id": f"r-{name}", "customer": {"id": f"c-{name}", "name": name}, "csat": score, "score": score, "comment": "It still leaks"}


def machine_boot(env: Env, *other_users: str) -> Machine:
    """As after the package's installation, with git and jq. It shares this computer's network."""
    try:
        machine = Machine(Path(tempfile.mkdtemp(prefix="closedloop-machine-")), None, is_private=False)
    except Unavailable as error:
        raise Skipped(str(error)) from error
    env.cleanup.callback(machine.close)
    if other_users:
        checked(["systemd-sysusers", f"--root={machine.root}", "--inline", *other_users])
    machine.install(DAEMON.parent, "SAMPLE_CONFIG=no")
    checked(["cp", "-a", "--parents", "/usr/bin/jq", *Path("/usr/bin").glob("git*"), "/usr/lib/git-core", machine.root])
    libraries_copy(machine.root, "usr/bin/git", "usr/bin/jq")
    machine.file("/etc/hosts").write_text("127.0.0.1 localhost closedloop-test\n", encoding="ascii")
    return machine.boot()


class Company:
    """A server that `init` has set up for a CSAT survey, with its Kafka topic and mail server."""

    def __init__(self, env: Env, *init_flags: str):
        self.kafka, self.receivers = env.kafka(), env.receivers(smtp=0, http=0)
        self.topic = env.topic(self.kafka)
        self.url = f"http://127.0.0.1:{free_port()}"
        self.machine = machine_boot(env)
        self.write("/root/sample.json", "".join(json.dumps(response(f"Earlier {n}", 1 + n % 5)) + "\n" for n in range(10)))
        self.machine.ask("closedloopctl", "init", "/etc/closedloop", "--yes", "--sample", "/root/sample.json", "--score", "csat",
                         "--scale", "1-5", "--brokers", self.kafka.bootstrap, "--topic", self.topic, "--rep", "ana@example.com",
                         "--manager", "joe@example.com", "--smtp", f"smtp://127.0.0.1:{self.receivers.ports['smtp']}",
                         "--url", self.url, "--listen", self.url.removeprefix("http://"), *init_flags)
        # Other tests share the broker and the network.
        self.replace(MAIN, "kafka = {", f'metrics = {{ listen = "127.0.0.1:{free_port()}"; }};\nkafka = {{ group = "{self.topic}";')
        self.source, = (f"/etc/closedloop/sources.d/{path.name}" for path in self.machine.file("/etc/closedloop/sources.d").iterdir())

    def start(self) -> Company:
        self.machine.ask("systemctl", "enable", "--now", UNIT)
        self.await_reading()
        return self

    def await_reading(self) -> None:
        def is_reading() -> bool:
            status = self.ctl("status")
            return status["well"] and not status["kafka"]["partitions_unknown"] and not status["kafka"]["lag"]
        eventually(is_reading, "the daemon is healthy and has read everything")

    def run(self, script: str, pasted: str = ""):
        return self.machine.run("sh", "-c", f"{AUTHOR}; cd /root; echo {shlex.quote(pasted)} | sh -ec {shlex.quote(script)}")

    def sh(self, script: str, pasted: str = "") -> str:
        done = self.run(script, pasted)
        assert done.returncode == 0, f"{script}\nexited with {done.returncode}:\n{done.stdout}{done.stderr}"
        return done.stdout + done.stderr

    def ctl(self, *arguments: Any) -> Any:
        return json.loads(self.machine.run("closedloopctl", "--json", *arguments).stdout)

    def read(self, path: str) -> str:
        return self.machine.file(path).read_text(encoding="utf-8")

    def write(self, path: str, text: str) -> None:
        self.machine.file(path).write_text(text, encoding="utf-8")

    def replace(self, path: str, old: str, new: str) -> None:
        assert old in self.read(path), f"{path} has no {old}"
        self.write(path, self.read(path).replace(old, new, 1))

    def store(self, name: str, secret: str) -> None:
        self.sh(f"install -m 0440 /dev/stdin /etc/closedloop/credentials/{name}", secret)

    def mails(self, recipient: str, words: str = "") -> list:
        return [mail for _, mail in self.receivers.mails() if recipient in mail["To"] and words in mail["Subject"]]

    def await_alert(self, name: str) -> str:
        """Returns the alert's link."""
        eventually(lambda: self.mails("ana", name), f"Ana is alerted to {name}")
        eventually(lambda: not self.ctl("status")["outbox"]["on_their_way"], "the delivery is recorded")
        return re.search(r"http://\S+/c/[\w-]+", self.mails("ana", name)[0].get_body("plain").get_content())[0]

    def complain(self, name: str) -> str:
        self.kafka.produce(self.topic, [response(name)])
        return self.await_alert(name)


def http_status(url: str, token: str = "", body: Any = None) -> int:
    headers = {"Content-Type": "application/json"} | ({"Authorization": f"Bearer {token}"} if token else {})
    request = urllib.request.Request(url, json.dumps(body).encode() if body else None, headers)
    try:
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request) as reply:
            return reply.status
    except urllib.error.HTTPError as error:
        with error:
            return error.code


def test_a_configuration_is_checked_deployed_and_rolled_back_with_git(env: Env):
    company = Company(env).start()
    machine, clone = company.machine, "/srv/clone/closedloopd.conf"
    company.sh("git init --bare -b main /srv/origin")
    company.sh(blocks("Put the configuration into git")[0].replace("REPOSITORY_URL", "/srv/origin"))
    company.sh("git clone /srv/origin /srv/clone")
    assert not {"credentials", "holidays"} & {path.name for path in machine.file("/srv/clone").iterdir()}
    store_credential, deploy = blocks("Deploy a change")

    def push(old: str, new: str) -> None:
        company.replace(clone, old, new)
        company.sh("cd /srv/clone; git commit -am Change; git push")

    def check_in_ci():
        script = "PATH=/usr/bin:/bin; cd /srv/clone; " + blocks("Check a change in CI")[0]
        return machine.run("unshare", "--net", "su", "-s", "/bin/sh", "nobody", "-c", script)

    push("channels = ( {", 'holidays = [ "holidays/us.ics" ];\nchannels = ( { name = "chat"; type = "slack"; shared = true; '
         'private_network = true; plain_http = true; url = { credential = "chat-url"; }; }, {')
    said = check_in_ci()
    assert said.returncode == 0 and 'credential "chat-url"' in said.stderr and 'credential "link-key"' in said.stderr, said.stderr
    pid, before = machine.show("MainPID"), company.read(MAIN)
    refused = company.run(deploy)
    assert refused.returncode != 0 and "chat-url" in refused.stderr and company.read(MAIN) == before, refused
    company.sh("cd /etc/closedloop; git pull --ff-only; install -m 0400 /dev/stdin credentials/chat-url", "https://chat.example.com/")
    for command in ["reload", "--plan"], ["reload"]:
        assert {"end": "refused", "restart_needed": ["credentials/chat-url"]}.items() <= company.ctl(*command).items(), command
    company.receivers.http("/chat", {"body": "ok"})
    company.sh(store_credential, company.receivers.url("/chat"))
    shutil.rmtree(machine.file("/etc/closedloop/holidays"))     # as a deployment tool would that mirrors the checkout
    company.sh(deploy)
    company.sh("closedloopctl notify test chat ana")
    assert len(list(company.receivers.records("http", "/chat"))) == 1 and machine.show("MainPID") == pid

    listen = f"127.0.0.1:{free_port()}"
    push(f'listen = "{company.url.removeprefix("http://")}"', f'listen = "{listen}"')
    company.sh("cd /etc/closedloop; git pull --ff-only")
    for command in ["reload", "--plan"], ["reload"], ["status"]:
        assert company.ctl(*command)["restart_needed"] == ["web.listen"], command
    company.sh(deploy)
    assert machine.show("MainPID") != pid and company.ctl("status")["restart_needed"] == [] and http_status(f"http://{listen}/") == 200

    before = company.read(MAIN)
    push("csat <= 2", "csat <= 5")
    assert "is always true" in check_in_ci().stderr and "is always true" in company.sh(deploy)
    company.sh("cd /srv/clone; " + blocks("Roll back a configuration")[0])
    company.sh(deploy)
    assert company.read(MAIN) == before and "No changes" in company.sh("closedloopctl reload --plan")
    push("csat <= 2", "cast <= 2")
    assert check_in_ci().returncode == 78


def test_keys_and_tokens_rotate_without_a_restart(env: Env):
    company = Company(env, "--webhook", "token")
    signing_secret = "whsec_" + base64.b64encode(b"first" * 6).decode()
    company.store("crm-token", "first-token-" * 3)
    company.store("notify-secret", signing_secret)
    company.replace(MAIN, "channels = ( {", 'api = { tokens = ( { name = "crm"; token = { credential = "crm-token"; }; } ); };\n'
                    f'channels = ( {{ name = "hook"; type = "webhook"; url = "{company.receivers.url("/hook")}"; plain_http = true; '
                    'private_network = true; secret = { credential = "notify-secret"; }; }, {')
    pid = company.start().machine.show("MainPID")
    listed = company.sh(blocks("Rotate a secret")[0])
    assert all(f'"{name}"' in listed for name in ("link-key", "webhook", "crm-token")), listed

    first = company.complain("Marta")
    copy_key, replace_key = blocks("Link key")
    company.sh(copy_key)
    company.replace(MAIN, *(change := ["\n" + text for text in setting("Link key")]))
    company.sh(replace_key)
    second = company.complain("Omar")
    assert http_status(first) == http_status(second) == 200
    company.replace(MAIN, *reversed(change))
    company.sh("closedloopctl reload")
    assert http_status(first) >= 400 and http_status(second) == 200
    company.sh(replace_key)
    assert http_status(second) >= 400

    assert http_status(f"{company.url}/v1/cases", "first-token-" * 3) == 200
    token = company.run(blocks("API token")[0]).stdout.splitlines()[-1]
    assert [http_status(f"{company.url}/v1/cases", each) for each in ("first-token-" * 3, token)] == [401, 200]

    secrets = company.read("/etc/closedloop/credentials/webhook").strip(), "second-secret-" * 3
    intake = f"{company.url}/intake/{Path(company.source).stem}"
    company.sh(blocks("Secret of a survey webhook")[0], secrets[1])
    company.replace(company.source, *(change := setting("Secret of a survey webhook")))
    company.sh("closedloopctl reload")
    assert [http_status(intake, secret, response("Lena", 5)) for secret in secrets] == [200, 200]
    company.replace(company.source, *reversed(change))
    company.sh("closedloopctl reload")
    assert [http_status(intake, secret, response("Lena", 5)) for secret in secrets] == [401, 200]

    new_secret = company.sh(blocks("Secret of a webhook channel")[0]).strip()
    company.sh("closedloopctl reload; closedloopctl notify test hook ana")
    record, = company.receivers.records("http", "/hook")
    assert signature_is_right(record, new_secret) and not signature_is_right(record, signing_secret)
    assert company.machine.show("MainPID") == pid


def test_the_passwords_for_kafka_and_mail_rotate_without_a_restart(env: Env):
    """The daemon starts with outdated passwords, as it has after a change on the servers."""
    company = Company(env)
    old_port = company.receivers.ports["smtp"]
    company.receivers = env.receivers("login", smtp=0, smtp_user="loop", smtp_password="new-password")
    secure = company.kafka.secure(env.folder)
    company.kafka.allow(company.topic, secure["user"])
    company.write("/etc/closedloop/ca.pem", Path(secure["authority"]).read_text(encoding="ascii"))
    for name in "smtp", "kafka":
        company.store(name, "old-password")
    company.replace(MAIN, f':{old_port}";', f':{company.receivers.ports["smtp"]}"; user = "loop"; password = {{ credential = "smtp"; }};')
    company.replace(MAIN, f'"{company.kafka.bootstrap}";', f'"{secure["good"]}"; password = {{ credential = "kafka"; }}; properties = [ '
                    f'"security.protocol=SASL_SSL", "sasl.mechanism=PLAIN", "sasl.username={secure["user"]}", '
                    '"ssl.ca.location=/etc/closedloop/ca.pem" ];')
    company.replace(company.source, 'start = "latest"', 'start = "earliest"')
    company.machine.ask("systemctl", "start", UNIT)
    pid = company.machine.show("MainPID")
    company.kafka.produce(company.topic, [response("Marta")])

    rotate, = blocks("SMTP, Kafka or database password")
    assert company.run(rotate.replace("/smtp", "/kafka"), secure["password"]).returncode != 0, "doctor still faults the mail login"
    eventually(lambda: any(row["attempts"] for row in company.ctl("deliveries")), "the response is read, but the alert is refused")
    assert not company.mails("ana")
    assert "accepts the login" in company.run(rotate, "new-password").stdout
    company.await_alert("Marta")
    eventually(lambda: company.run("closedloopctl doctor").returncode == 0, "the earlier failure is over")
    assert company.machine.show("MainPID") == pid and company.ctl("status")["restart_needed"] == []


def test_the_database_password_rotates_without_a_restart(env: Env):
    company, database = Company(env), env.postgres()
    database.sql("CREATE ROLE daemon LOGIN SUPERUSER PASSWORD 'old-password'")
    company.store("db", "old-password")
    company.replace(MAIN, "\nkafka = {", f'\nstore = {{ postgresql = "{database.conninfo(user="daemon")}"; '
                    'password = { credential = "db"; }; };\nkafka = {')
    pid = company.start().machine.show("MainPID")

    database.sql("ALTER ROLE daemon PASSWORD 'new-password'")
    company.sh(blocks("SMTP, Kafka or database password")[0].replace("/smtp", "/db"), "new-password")
    database.sql("SELECT pg_terminate_backend(pid, 10000) FROM pg_stat_activity WHERE usename = 'daemon'")
    company.complain("Omar")
    assert company.machine.show("MainPID") == pid and company.ctl("status")["restart_needed"] == []

    company.replace(MAIN, "\nstore = {", "\n# store = {")
    assert {"end": "refused", "restart_needed": ["store.postgresql"]}.items() <= company.ctl("reload").items()


def test_a_survey_is_added_and_a_release_is_rolled_back(env: Env):
    company = Company(env).start()
    company.complain("Marta")
    save, go_back = blocks("Roll back a release")
    company.sh(save)
    company.sh(save)        # as before a second upgrade

    topic = env.topic(company.kafka, suffix="renewal")
    company.kafka.produce(topic, [response(f"Earlier {score}", score) for score in range(11)])
    company.sh(f"closedloopctl init /etc/closedloop --yes --add-source renewal --topic {topic} --score score")
    company.sh("mv /etc/closedloop/rules.d/renewal.conf /root")
    assert 'no rule reads a score of source "renewal" (nps)' in company.sh("closedloopctl reload --plan")
    company.sh("mv /root/renewal.conf /etc/closedloop/rules.d")
    said = company.sh("closedloopctl map test -c /etc/closedloop renewal -; closedloopctl reload", json.dumps(response("Omar", 2)))
    assert re.search("verdict +call", said) and "warning" not in said, said
    company.kafka.produce(topic, [response("Omar", 2)])
    company.await_alert("Omar")

    # The programs stay the same here, so an unknown option stands for one that only the newer release reads.
    company.write("/etc/closedloop/rules.d/newer.conf", 'rule = { when = "csat <= 1"; of_a_newer_release = true; };\n')
    company.store("link-key", "rotated-" * 4)
    go_back, count = re.subn(r"(?m)^apt install .*\n", "", go_back)
    assert count == 1
    company.sh(go_back)
    assert not company.machine.file("/etc/closedloop/rules.d").exists()
    assert company.read("/etc/closedloop/credentials/link-key").strip() == "rotated-" * 4
    assert company.sh("cd /etc/closedloop; stat -c '%a %G' . credentials credentials/link-key").split("\n")[:3] == [
        "750 closedloop-admin", "2750 closedloop", "440 closedloop"]
    company.complain("Lena")
    assert len(company.ctl("cases")) == 2 and len(company.mails("ana", "Marta")) == 1


def test_a_move_loses_and_repeats_nothing_and_raises_no_alarm(env: Env):
    company = Company(env).start()
    new = machine_boot(env, "u other")      # so that the service gets other numeric IDs
    assert new.ask("id", "-u", "closedloop") != company.machine.ask("id", "-u", "closedloop")
    link = company.complain("Marta")
    company.complain("Omar")
    company.sh("closedloopctl contact 2 --by ana --note 'Gets a new seal'")
    cases = [(case["number"], case["id"], case["state"]) for case in company.ctl("cases")]
    on_old, on_new = blocks("Move to another machine")

    company.sh(on_old)
    assert (company.machine.show("ActiveState"), company.machine.show("UnitFileState")) == ("inactive", "disabled")
    company.kafka.produce(company.topic, [response("Lena")])
    shutil.copy(company.machine.file("/root/closedloop.tar.gz"), new.file("/root"))
    company.machine = new
    assert "0 faults" in company.sh(on_new)

    company.await_alert("Lena")
    company.await_reading()
    after = [(case["number"], case["id"], case["state"]) for case in company.ctl("cases")]
    assert len(after) == 3 and set(cases) < set(after) and "Gets a new seal" in company.sh("closedloopctl case 2")
    assert http_status(link) == 200
    assert company.ctl("status")["well"] and not company.mails("joe") and len(company.mails("ana")) == 3
    assert not [entry["MESSAGE"] for entry in new.entries() if int(entry["PRIORITY"]) <= 4 and "warning:" not in entry["MESSAGE"]]


def test_a_move_to_another_kafka_cluster_loses_and_repeats_nothing(env: Env):
    company = Company(env).start()
    company.complain("Marta")
    new = env.kafka(own=True)
    new.produce(new.topic(company.topic, 3), [response("Omar"), response("Marta")])
    move, choose_offset = blocks("Move to another Kafka cluster")
    company.sh(move.replace("NEW_BROKERS", new.bootstrap))
    company.await_alert("Omar")

    company.kafka = new
    company.sh(choose_offset.replace("TOPIC PARTITION", f"{company.topic} 0"))
    company.complain("Lena")
    company.await_reading()
    assert len(company.ctl("cases")) == len(company.mails("ana")) == 3
