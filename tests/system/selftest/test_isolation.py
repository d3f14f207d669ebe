"""A test cannot depend on an undeclared package, and cannot lose its port to another."""

import os
import shutil
import socket
import subprocess
import sys
from pathlib import Path

import pytest
from harness import packages
from harness.patience import free_port


def run_with(package_set: str, folder: Path, *command: str) -> subprocess.CompletedProcess:
    return subprocess.run(command, env=os.environ | packages.view(package_set, folder), capture_output=True, text=True, check=False)


# This tier has installed what each of these uses; the demo's set does not have it.
@pytest.mark.parametrize("command", [
    (sys.executable, "-c", "import subprocess; subprocess.run(['kcat', '-V'], check=True)"),
    (sys.executable, "-c", "import subprocess; subprocess.run(['/usr/bin/kcat', '-V'], check=True)"),
    (sys.executable, "-c", "import websockets"),
    ("/bin/sh", "-c", "kcat -V"),
    ("/bin/sh", "-c", "python3 -c 'import websockets'")], ids=["name", "path", "module", "shell", "grandchild"])
def test_an_installed_package_is_hidden_outside_its_set(env, command):
    assert run_with("check", env.folder, *command).returncode == 0
    done = run_with("demo", env.folder, *command)
    assert done.returncode != 0 and ("kcat" in done.stderr or "websockets" in done.stderr), done.stderr


def test_this_tier_cannot_start_a_program_of_the_next(env):
    assert shutil.which("kcat") and not shutil.which("dovecot")
    with pytest.raises(FileNotFoundError, match="tests/packages.txt"):
        subprocess.run(["/usr/sbin/dovecot", "--version"], check=False)
    assert [entry for entry in sys.path if entry.endswith("-packages")] == [os.environ["CLOSEDLOOP_PACKAGE_VIEW"] + "/site-packages"]


def test_a_port_stays_reserved_while_its_server_is_down(env):
    port = free_port()
    for _ in range(2):
        with socket.socket() as other, pytest.raises(OSError, match="in use"):      # as another free_port() binds
            other.bind(("127.0.0.1", port))
        with pytest.raises(ConnectionRefusedError):
            socket.create_connection(("127.0.0.1", port))
        with socket.create_server(("127.0.0.1", port)):
            socket.create_connection(("127.0.0.1", port)).close()


def test_no_port_is_given_twice(env):
    """Of 500 random ports, two would be the same in 99 runs of 100."""
    assert len({free_port() for _ in range(500)}) == 500
