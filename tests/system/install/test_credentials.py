"""A credential is replaced while the installed unit runs in a booted systemd."""

from __future__ import annotations

import json
import subprocess
import sys

from harness.core import Env, eventually
from harness.machine import UNIT, Machine
from web.test_page import token

from install.test_unit import machine

FILE = "/etc/closedloop/credentials/link-key"
OLD, NEW = "old-" * 10, "new-" * 10
WEB = '\nweb = { listen = "127.0.0.1:8080"; url = "https://loop.example.com"; key = { credential = "link-key" }; };\n'
FETCH = "import http.client, sys; c = http.client.HTTPConnection('127.0.0.1', 8080); c.request('GET', sys.argv[1]); print(c.getresponse().status)"


def store(found: Machine, key: str, mode: str) -> None:
    """As the manual says."""
    found.ask("sh", "-c", f"echo {key} | install -m {mode} /dev/stdin {FILE}")


def started(mode: str) -> Machine:
    found = machine()
    store(found, OLD, mode)
    with found.file("/etc/closedloop/closedloopd.conf").open("a", encoding="utf-8") as file:
        file.write(WEB)
    found.ask("systemctl", "start", UNIT)
    return found


def working_keys(found: Machine) -> list[str]:
    """Those whose link opens a page, from within the machine's own network."""
    enter = ["nsenter", f"--target={found.outside(int(found.show('MainPID')))}", "--net", sys.executable, "-c", FETCH]
    return [key for key in (OLD, NEW)
            if subprocess.run([*enter, f"/me/{token('ana', key=key)}"], capture_output=True, text=True, check=True).stdout == "200\n"]


def restart_needed(found: Machine, *command: str) -> list[str]:
    return json.loads(found.run("closedloopctl", "--json", *command).stdout)["restart_needed"]


def test_a_reload_applies_a_replaced_credential_which_administrators_cannot_read(env: Env):
    found = started("0440")
    pid = found.show("MainPID")
    assert working_keys(found) == [OLD]
    store(found, NEW, "0440")
    assert "web.key" in found.ask("closedloopctl", "reload", "--plan") and working_keys(found) == [OLD]
    assert restart_needed(found, "reload") == restart_needed(found, "status") == []
    assert working_keys(found) == [NEW] and found.show("MainPID") == pid

    found.run("useradd", "--groups", "closedloop-admin", "night")
    assert found.run("su", "-s", "/bin/sh", "night", "-c", "cat /etc/closedloop/closedloopd.conf").returncode == 0
    for command in f"cat {FILE}", "ls /etc/closedloop/credentials", f"cat /run/credentials/{UNIT}/closedloop_link-key":
        assert "Permission denied" in found.run("su", "-s", "/bin/sh", "night", "-c", command).stderr, command


def test_a_root_only_credential_works_and_its_change_asks_for_a_restart(env: Env):
    found = started("0400")
    assert working_keys(found) == [OLD] and restart_needed(found, "reload") == restart_needed(found, "status") == []
    store(found, NEW, "0400")
    for command in ["status"], ["reload", "--plan"], ["reload"], ["status"]:
        assert restart_needed(found, *command) == ["credentials/link-key"], command
    plan, reload = found.ask("closedloopctl", "reload", "--plan"), found.ask("closedloopctl", "reload")
    assert "No changes" not in plan and all("credentials/link-key: a restart is needed" in said and "0440" in said for said in (plan, reload))
    assert "a restart is needed to apply credentials/link-key" in found.run("closedloopctl", "doctor").stdout
    eventually(lambda: "still using the previous secret" in " ".join(found.run("closedloopctl", "status").stdout.split()), "it is a problem")
    assert working_keys(found) == [OLD]

    found.ask("systemctl", "restart", UNIT)
    assert working_keys(found) == [NEW] and restart_needed(found, "status") == []
    found.file(FILE).unlink()
    assert restart_needed(found, "status") == ["credentials/link-key"]
    store(found, OLD, "0440")
    assert restart_needed(found, "reload") == restart_needed(found, "status") == [] and working_keys(found) == [OLD]


def test_a_change_is_noticed_in_a_directory_that_the_service_cannot_enter(env: Env):
    found = started("0400")
    found.ask("chmod", "0700", "/etc/closedloop/credentials")
    found.ask("systemctl", "restart", UNIT)
    assert restart_needed(found, "status") == []
    store(found, NEW, "0440")
    assert restart_needed(found, "reload") == ["credentials/link-key"] and working_keys(found) == [OLD]


def problems(found: Machine) -> str:
    return found.run("closedloopctl", "--json", "status").stdout


def test_a_name_that_systemd_refuses_is_refused_before_the_next_start(env: Env):
    found = started("0440")
    found.drop_in("[Service]", "Restart=no")
    main = found.file("/etc/closedloop/closedloopd.conf")
    good = main.read_text(encoding="utf-8")
    for name, is_valid in {"link-jürgen": False, "link-09:30": False, "k" * 245: False, "k" * 244: True, "link key~(2)": True}.items():
        path = f"/etc/closedloop/credentials/{name}"
        found.ask("cp", "-p", FILE, path)
        main.write_text(good.replace('"link-key"', f'"{name}"'), encoding="utf-8")
        for command in ["closedloopd", "-t"], ["closedloopd", "-t", "--offline"], ["closedloopctl", "reload"]:
            done = found.run(*command)
            assert done.returncode == (0 if is_valid else 78) and ("systemd refuses" in done.stderr) != is_valid, done

        main.write_text(good, encoding="utf-8")
        assert (found.run("systemctl", "restart", UNIT).returncode == 0) == is_valid, f"systemd agrees about {name}"
        found.ask("rm", path)
        found.ask("systemctl", "start", UNIT)


def test_an_unused_file_that_would_block_the_next_start_is_reported(env: Env):
    found = started("0440")
    found.drop_in("[Service]", "Restart=no")
    # systemd skips hidden files and symbolic links.
    found.ask("sh", "-ec", "cd /etc/closedloop/credentials; mkdir .alt-ä; touch .jürgen .alt-ä/ö; ln -s link-key schlüssel")
    found.ask("systemctl", "restart", UNIT)
    assert "credentials_unloadable" not in problems(found)

    for name, command in {"smtp-09:30": "install -m 0400 link-key smtp-09:30", "old/jürgen": "install -d -m 0750 old; touch old/jürgen",
                          "dump": "head -c 1048570 /dev/zero >dump"}.items():
        found.ask("sh", "-ec", f"cd /etc/closedloop/credentials; {command}")
        assert "credentials_unloadable" in problems(found) and name in problems(found)
        for done in found.run("closedloopd", "-t"), found.run("closedloopctl", "reload"):
            assert done.returncode == 0 and name in done.stdout + done.stderr, done
        findings = json.loads(found.run("closedloopctl", "--json", "doctor").stdout)["findings"]
        assert [f["level"] for f in findings if f["check"] == "secrets"] == ["fault"], findings

        assert found.run("systemctl", "restart", UNIT).returncode != 0 and found.show("ExecMainStatus") == "243", name
        found.ask("rm", f"/etc/closedloop/credentials/{name}")
        found.ask("systemctl", "start", UNIT)
        assert "credentials_unloadable" not in problems(found)
