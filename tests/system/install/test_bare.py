"""What the README promises a stranger: on a Debian or Ubuntu with nothing but git and make, tests/deps installs all that is needed."""

from __future__ import annotations

import shutil
from contextlib import closing
from pathlib import Path

from harness.core import Env, Skipped
from harness.machine import RELEASES, UBUNTU, Bare, Unavailable, running_release

LOCAL_CAS = Path("/usr/local/share/ca-certificates")      # a company proxy may need them for Maven, npm and pip
TRUST = "export PIP_CERT=/etc/ssl/certs/ca-certificates.crt NODE_EXTRA_CA_CERTS=/etc/ssl/certs/ca-certificates.crt"


def tried(release: str, script: str) -> None:
    try:
        system = Bare(release)
    except Unavailable as error:
        raise Skipped(str(error)) from error
    with closing(system):
        if LOCAL_CAS.is_dir():
            shutil.copytree(LOCAL_CAS, system.folder / "root" / LOCAL_CAS.relative_to("/"), dirs_exist_ok=True)
        system.run(f"{TRUST}; {script}")


def test_both_commands_of_the_readme_pass(env: Env):
    tried(running_release(), "make demo; make check")


def test_both_commands_of_the_readme_pass_on_ubuntu(env: Env):
    tried(UBUNTU, "make demo; make check")


def test_a_bare_debian_gets_all_that_the_tests_need_and_the_lints_pass_there(env: Env):
    tried(running_release(), "tests/deps release; tests/deps lint; export MAKEFLAGS='-j2 LTO= CFLAGS=-O2'; make all build/docs-tables build/scenario; "
                             "tests/docs/write --check; make lint-text lint-format lint-analyzer lint-unit")


def test_both_commands_of_the_readme_pass_on_the_other_release_of_debian(env: Env):
    other, = set(RELEASES.values()) - {running_release()}
    tried(other, "make demo; make check; tests/deps unit; tests/check libraries")
