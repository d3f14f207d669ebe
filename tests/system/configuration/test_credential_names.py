"""Credential names that systemd refuses, without a systemd; test_credentials.py compares the rule with a real one."""

from __future__ import annotations

from pathlib import Path

from files.test_inputs import run
from harness.core import CTL, DAEMON, Daemon, Env, eventually
from harness.patience import free_port

NAME = "link-jürgen"


def credential_store(env: Env, name: str) -> Path:
    folder = env.folder / "etc" / "credentials"
    folder.mkdir(exist_ok=True)
    (folder / name).write_text("k" * 40, encoding="ascii")
    return folder / name


def daemon_using_the_name(env: Env) -> Daemon:
    web = {"listen": f"127.0.0.1:{free_port()}", "url": "https://loop.example.com", "key": {"credential": NAME}}
    daemon = env.daemon(env.config("127.0.0.1:1", "t", None, {"closedloopd.conf": {"web": web}}))
    daemon.environment["CREDENTIALS_DIRECTORY"] = str(credential_store(env, NAME).parent)
    return daemon


def status_await(daemon: Daemon) -> str:
    return eventually(lambda: run(CTL, "-s", daemon.socket, "--json", "status").stdout, "the daemon answers")


def test_the_operators_are_told_of_a_file_that_appears_while_the_daemon_runs(env: Env):
    receivers = env.receivers()
    daemon = env.daemon(env.config("127.0.0.1:1", "t", receivers, {"closedloopd.conf": {"operators": ["ines"]}}))
    assert "credentials_unloadable" not in status_await(daemon.start(is_ready=False))
    credential_store(env, "smtp-09:30")
    eventually(lambda: any("smtp-09:30" in sent["body"] for sent in receivers.records(path="/hook/ines")), "the operator is notified")


def test_a_daemon_that_something_else_has_started_with_such_a_name_runs(env: Env):
    daemon = daemon_using_the_name(env)
    assert run(DAEMON, "-t", "-c", daemon.config).returncode == 78
    assert "credentials_unloadable" in status_await(daemon.start(is_ready=False))


def test_a_container_has_no_systemd_and_accepts_the_name(env: Env):
    daemon = daemon_using_the_name(env)
    daemon.environment["CLOSEDLOOP_CONTAINER"] = "1"
    done = run("env", "CLOSEDLOOP_CONTAINER=1", DAEMON, "-t", "-c", daemon.config)
    assert done.returncode == 0 and "systemd" not in done.stderr, done
    assert "credentials_unloadable" not in status_await(daemon.start(is_ready=False))
