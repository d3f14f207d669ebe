"""The Debian package and docs/start/getting-started.md, on booted bare systems of each supported release.

CFLAGS=-O0 DEB_BUILD_OPTIONS=noopt shortens the builds."""

import fcntl
import json
import os
import re
import shlex
import struct
import tempfile
from contextlib import closing
from pathlib import Path

from harness.core import ROOT, Env, Skipped, answers, eventually, free_port
from harness.forms import Page
from harness.machine import CACHE, RELEASES, UBUNTU, UNIT, Bare, Machine, Unavailable, apt_configure, checked, running_release
from web.test_page import token

from install.test_common_tasks import blocks
from install.test_deployment import Pod, await_alert, servers

PREVIOUS_RELEASE, PREVIOUS_SCHEMA = "6f6068fa", 37
DATABASE = "/var/lib/closedloop/closedloop.db"
LINK_KEY = "/etc/closedloop/credentials/link-key"
OLD_KEY, NEW_KEY = "old-" * 10, "new-" * 10
BUILD_SECONDS_MAX = 1500
EXPORTS = "export HOME=/root DEBIAN_FRONTEND=noninteractive " + " ".join(
    f"{name}={shlex.quote(os.environ[name])}" for name in ("CFLAGS", "DEB_BUILD_OPTIONS") if name in os.environ)
LICENCE_TAGS = "copyright-without-copyright-notice"
_packages: dict[str, tuple[str, bytes]] = {}


def package(release: str) -> tuple[str, bytes]:
    """The file name and content, built on a bare system and checked by its lintian."""
    if release not in _packages:
        with closing(Bare(release)) as builder:
            builder.run(f"{EXPORTS}; make deb; apt-get -qq -y --no-install-recommends install lintian; "
                        f"lintian --fail-on error,warning --suppress-tags {LICENCE_TAGS} build/closedloopd_*.deb")
            built, = builder.folder.glob("root/src/build/closedloopd_*.deb")
            _packages[release] = built.name, built.read_bytes()
    return _packages[release]


def commands(page: str, heading: str) -> list[str]:
    """The first shell block below a heading of the manual."""
    section = (ROOT / "docs" / page).read_text(encoding="utf-8").split(f"# {heading}\n")[1]
    return section.split("```sh\n")[1].split("```")[0].replace("\\\n", "").splitlines()


class Server:
    """A booted bare Debian, with a Kafka topic and a mail server on its loopback."""

    def __init__(self, env: Env, release: str):
        self.release = release
        self.kafka, self.receivers = env.kafka(), env.receivers(smtp=0)
        self.topic = env.topic(self.kafka)
        self.smtp = f"smtp://127.0.0.1:{self.receivers.ports['smtp']}"
        CACHE.mkdir(parents=True, exist_ok=True)
        # One at a time: all servers share this computer's network, and so the default metrics port.
        fcntl.flock(env.cleanup.enter_context((CACHE / "server.lock").open("w")), fcntl.LOCK_EX)
        try:
            self.machine = Machine(Path(tempfile.mkdtemp(prefix="server-", dir=CACHE)), None, is_private=False, release=release)
        except Unavailable as error:
            raise Skipped(str(error)) from error
        env.cleanup.callback(self.machine.close)
        apt_configure(self.machine.root)
        self.machine.file("/etc/apt/apt.conf.d/yes").write_text('APT::Get::Assume-Yes "true"; APT::Install-Recommends "false";\n')
        self.machine.boot()
        self.sh("echo 127.0.0.1 localhost $(hostname) >>/etc/hosts; apt-get -qq update; apt-get -qq install sudo")

    def sh(self, script: str) -> str:
        return self.machine.ask("sh", "-ec", f"{EXPORTS}; cd /srv; {script}", seconds_max=BUILD_SECONDS_MAX)

    def ctl(self, command: str):
        return json.loads(self.sh(f"closedloopctl --json {command}"))

    def copy_package(self) -> None:
        name, content = package(self.release)
        self.machine.file(f"/srv/{name}").write_bytes(content)

    def complain(self, name: str) -> None:
        response, = answers(1)
        response["response_id"] = f"r-{name}"
        response["customer"] |= {"id": f"c-{name}", "name": name}
        response["account"]["territory"] = "UKI"
        response["answers"] |= {"nps": 1, "csat": 1}
        eventually(lambda: self.ctl("status")["well"], "the daemon is reading")
        self.kafka.produce(self.topic, [response])

    def subjects(self, recipient: str) -> list[str]:
        return [mail["Subject"] for _, mail in self.receivers.mails() if recipient in mail["To"]]

    def await_mail(self, recipient: str, customer: str) -> None:
        eventually(lambda: any(customer in subject for subject in self.subjects(recipient)), f"{recipient} hears of {customer}")
        eventually(lambda: all(row["state"] != "pending" for row in self.ctl("deliveries") if row["message"] == "alert"),
                   "the delivery is recorded")

    def await_escalation(self, customer: str) -> None:
        """Advances the daemon's clock in steps that cannot skip the manager's working day."""
        assert not self.subjects("joe")
        checked(["gcc", "-shared", "-fPIC", "-D_GNU_SOURCE", "-o", self.machine.file("/usr/lib/fault_time.so"),
                 Path(__file__).parents[1] / "mocks/fault_time.c"])
        self.machine.drop_in("[Service]", "Environment=LD_PRELOAD=/usr/lib/fault_time.so FAULT_TIME=/etc/fault-time")
        hours = iter(range(7, 10000, 7))

        def advance() -> bool:
            self.sh(f"systemctl stop {UNIT}")
            offset_us = next(hours) * 3600 * 10**6
            self.machine.file("/etc/fault-time").write_bytes(struct.pack("6q", offset_us, offset_us, 1, 0, 0, 0))
            self.sh(f"systemctl start {UNIT}; sleep 2")
            return any(customer in subject for subject in self.subjects("joe"))
        eventually(advance, "the case is escalated to the manager", 300)

    def copy_previous_release(self) -> None:
        checked(["git", "archive", "--prefix=old/", "-o", self.machine.file("/srv/old.tar"), PREVIOUS_RELEASE], cwd=ROOT)
        self.sh("tar -xf old.tar")

    def set_up(self, installation: list[str]) -> None:
        steps = installation + commands("start/getting-started.md", "Unattended setup")
        assert len(steps) <= 5 and not re.search("[;&|]", "".join(steps)), steps
        history = answers(30)
        for response in history:
            response["answers"].pop("csat", None)
        self.kafka.produce(self.topic, history)
        script = "\n".join(steps)
        for example, ours in {"REPOSITORY_URL": "file:///srv/origin", "kafka.example.com:9092": self.kafka.bootstrap,
                              "survey-responses": self.topic, "smtp://127.0.0.1:25": self.smtp, "0.0.0.0:8080": "127.0.0.1:0"}.items():
            script = script.replace(example, ours)
        self.sh(script)

    def get_started(self, installation: str) -> None:
        self.set_up(commands("start/getting-started.md", installation))
        self.complain("Marta")
        self.await_mail("ana", "Marta")
        self.await_escalation("Marta")


def package_lifecycle(env: Env, release: str) -> None:
    server = Server(env, release)
    machine = server.machine
    server.copy_package()
    server.get_started("Install the package")
    assert not machine.file("/usr/bin/gcc").exists()
    assert machine.file("/usr/lib/closedloopd/libyyjson.so.0").exists() == (release != "trixie")

    state = "stat -c '%a %G' /etc/closedloop /etc/closedloop/credentials; find /etc/closedloop -type f | sort | xargs md5sum"
    server.sh("echo >>/etc/closedloop/holidays/gb.ics; echo secret >/etc/closedloop/credentials/smtp")
    before, pid = server.sh(state), machine.show("MainPID")
    assert before.startswith("750 closedloop-admin\n2750 closedloop\n"), before
    server.sh("dpkg -i closedloopd_*.deb")
    assert server.sh(state) == before
    assert machine.show("MainPID") not in ("0", pid) and machine.show("UnitFileState") == "enabled"
    assert machine.show("UnitFileState", "closedloopd-reload.path") == "disabled"
    assert [machine.show(name, "closedloopd-backup.timer") for name in ("UnitFileState", "ActiveState")] == ["enabled", "active"]
    server.sh("systemctl start closedloopd-backup; closedloopd --verify /var/lib/closedloop/backups/*.db")

    server.sh("apt-get remove closedloopd")
    assert machine.show("MainPID") == "0" and server.sh(state) == before
    server.sh("apt-get purge closedloopd; apt-get install ./closedloopd_*.deb")
    assert machine.show("ActiveState") == "inactive"
    server.sh(f"systemctl start {UNIT}")
    assert [case["state"] for case in server.ctl("cases")] == ["open"]


def source_installation(env: Env, release: str) -> None:
    server = Server(env, release)
    origin = server.machine.file("/srv/origin")
    origin.mkdir()
    checked(["sh", "-ec", 'git ls-files -z -co --exclude-standard | tar -c --null --ignore-failed-read -T - | tar -xo -C "$0"', origin], cwd=ROOT)
    server.sh("apt-get -qq install git; echo 'Defaults env_keep += CFLAGS' >/etc/sudoers.d/build; cd origin; "
              "git init -q; git add -A; git -c user.name=test -c user.email=test@example.com commit -qm source")
    server.get_started("Or install from source")


def test_the_package_on_debian_12(env: Env):
    package_lifecycle(env, RELEASES["12"])


def test_the_package_on_debian_13(env: Env):
    package_lifecycle(env, RELEASES["13"])


def test_the_package_on_ubuntu(env: Env):
    package_lifecycle(env, UBUNTU)


def test_the_package_on_ubuntu_turns_a_signed_webhook_into_an_alert(env: Env):
    server = Server(env, UBUNTU)
    server.copy_package()
    server.sh("apt-get install ./closedloopd_*.deb")
    pod = Pod(env.folder, "sqlite", servers(env, server.receivers))
    for volume, directory in (pod.config, "/etc/closedloop"), (pod.secrets, "/etc/closedloop/credentials"):
        for name, content in volume.files.items():
            server.machine.file(f"{directory}/{name}").write_text(content)
    server.sh(f"systemctl start {UNIT}")
    eventually(lambda: pod.complain("Marta", "first") == 200, "the webhook is accepted")
    await_alert(server.receivers, "ana@", "Marta")


def test_a_clone_on_debian_12(env: Env):
    source_installation(env, RELEASES["12"])


def test_a_clone_on_debian_13(env: Env):
    source_installation(env, RELEASES["13"])


def test_the_previous_package_is_upgraded_and_rolled_back(env: Env):
    server = Server(env, running_release())
    server.copy_previous_release()
    server.sh("apt-get -qq install make; make -C old deb; cp old/build/closedloopd_*.deb /root/closedloopd_OLD_VERSION.deb")
    server.set_up(["apt install /root/closedloopd_OLD_VERSION.deb"])
    for customer in "Marta", "Omar":
        server.complain(customer)
        server.await_mail("ana", customer)
    server.sh("closedloopctl contact 2 --by ana --note 'Gets a new card'")
    cases, version = server.ctl("cases"), server.sh("closedloopd --version")
    save, go_back = blocks("Roll back a release")
    server.sh(save)

    server.copy_package()
    server.sh("\n".join(commands("operations/upgrading.md", "Upgrading")))
    assert server.sh("closedloopd --version") != version and server.machine.show("UnitFileState") == "enabled"
    assert server.sh("stat -c '%a %G' /etc/closedloop/credentials").strip() == "2750 closedloop"
    for old, new in zip(cases, server.ctl("cases"), strict=True):
        assert old.items() <= new.items(), (old, new)
    server.complain("Lena")
    server.await_mail("ana", "Lena")
    assert len(list(server.receivers.mails())) == 3, "the upgrade itself sends nothing"

    server.sh(go_back)
    assert server.sh("closedloopd --version") == version
    assert "Gets a new card" in server.sh("closedloopctl case 2")


def test_the_previous_release_upgrades_to_the_package(env: Env):
    server = Server(env, running_release())
    server.copy_package()
    web = f"127.0.0.1:{free_port()}"

    def working_keys() -> list[str]:
        return [key for key in (OLD_KEY, NEW_KEY) if Page(f"http://{web}/me/{token('ben', key=key)}").status == 200]

    server.copy_previous_release()
    server.sh(f"""cd old; tests/deps build; make -j2 LTO= install
        systemd-sysusers; systemd-tmpfiles --create closedloop.conf; systemctl daemon-reload; cd /etc/closedloop
        sed -i 's|127.0.0.1:9092|{server.kafka.bootstrap}|; s|mode = "shadow";||' closedloopd.conf
        sed -i 's|survey-responses|{server.topic}|; s|= "latest"|= "earliest"|' sources.d/relationship.conf
        sed -i 's|smtp://127.0.0.1:25|{server.smtp}|' channels.d/company.conf
        echo {OLD_KEY} | install -m 0400 /dev/stdin {LINK_KEY}
        echo 'web = {{ listen = "{web}"; url = "https://loop.example.com"; key = {{ credential = "link-key" }}; }};' >>closedloopd.conf
        systemctl enable --now {UNIT}""")
    for customer in "Marta", "Omar":
        server.complain(customer)
        server.await_mail("ben", customer)
    server.sh("closedloopctl contact 2 --by ben --note 'Gets a new card'")
    checksums = "find /etc/closedloop -type f | sort | xargs md5sum"
    cases, configuration = server.ctl("cases"), server.sh(checksums)

    server.sh("cd old; " + "\n".join(commands("operations/upgrading.md", "From `make install` to the package")).replace("/path/to", "/srv"))
    before, after = set(configuration.splitlines()), set(server.sh(checksums).splitlines())
    assert before <= after, before - after
    assert all(re.search(r"/holidays/[^/]+\.(ics|dpkg-dist)$", line) for line in after - before), "only new calendars are added"
    for shipped in (ROOT / "conf/holidays").glob("*.ics"):
        versions = server.machine.file("/etc/closedloop/holidays").glob(f"{shipped.name}*")
        assert shipped.read_bytes() in map(Path.read_bytes, versions), shipped.name
    for old, new in zip(cases, server.ctl("cases"), strict=True):
        assert old.items() <= new.items(), (old, new)
    assert "Gets a new card" in server.sh("closedloopctl case 2")
    server.sh(f"old/build/closedloopd --verify {DATABASE}.schema-{PREVIOUS_SCHEMA}.bak")
    server.complain("Lena")
    server.await_mail("ben", "Lena")
    assert len(server.subjects("ben")) == 3, "no alert is repeated"

    assert server.sh(f"stat -c '%a %U:%G' {LINK_KEY}").strip() == "400 root:closedloop"
    assert working_keys() == [OLD_KEY] and server.ctl("reload")["restart_needed"] == []
    server.sh(re.search(r"`(sudo sh -c .*chgrp.*?)`", (ROOT / "docs/CHANGELOG.md").read_text(encoding="utf-8"))[1])
    server.sh(f"echo {NEW_KEY} >{LINK_KEY}")
    assert server.ctl("reload")["restart_needed"] == [] and working_keys() == [NEW_KEY]
    server.await_escalation("Marta")
