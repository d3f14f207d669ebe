"""What the README promises a stranger: on a Debian or Ubuntu with nothing but git and make, tests/deps installs all that is needed."""

from __future__ import annotations

import shutil
import time
from collections.abc import Iterator
from contextlib import closing, contextmanager
from datetime import UTC, datetime
from pathlib import Path

from harness.core import Env, Skipped
from harness.machine import RELEASES, UBUNTU, Bare, Unavailable, running_release

LOCAL_CAS = Path("/usr/local/share/ca-certificates")      # a company proxy may need them for Maven, npm and pip
TRUST = "export PIP_CERT=/etc/ssl/certs/ca-certificates.crt NODE_EXTRA_CA_CERTS=/etc/ssl/certs/ca-certificates.crt"
DOWNLOAD = "tests/deps check; cd tests/system; harness/kafka jars; python3 -c 'from harness.chats import modules; modules()'"
PRELOAD = "/usr/lib/shifted_clock.so"


@contextmanager
def bare_system(release: str, zone: str) -> Iterator[Bare]:
    try:
        system = Bare(release)
    except Unavailable as error:
        raise Skipped(str(error)) from error
    with closing(system):
        if LOCAL_CAS.is_dir():
            shutil.copytree(LOCAL_CAS, system.folder / "root" / LOCAL_CAS.relative_to("/"), dirs_exist_ok=True)
        system.run(f"ln -sf /usr/share/zoneinfo/{zone} /etc/localtime; echo {zone} >/etc/timezone")
        yield system
        system.run(f"cmp /etc/localtime /usr/share/zoneinfo/{zone}")        # installing tzdata has kept the zone


def tried(release: str, script: str, zone: str = "Etc/UTC") -> None:
    with bare_system(release, zone) as system:
        print(system.run(f"{TRUST}; {script}"))


def first_night_of_a_quarter() -> datetime:
    """At least a year ahead."""
    now = datetime.now(UTC)
    years, quarter = divmod((now.month - 1) // 3 + 5, 4)
    return datetime(now.year + years, 3 * quarter + 1, 1, 0, 5, tzinfo=UTC)


def test_both_commands_of_the_readme_pass(env: Env):
    tried(running_release(), "make demo; make check", "Asia/Tokyo")


def test_both_commands_of_the_readme_pass_with_sudo_from_an_archive_on_a_future_night(env: Env):
    with bare_system(running_release(), "Europe/Berlin") as system:
        system.run("apt-get -qq -y --no-install-recommends install sudo git-; rm -r .git; useradd --create-home ada; chown -R ada: .; "
                   "echo 'ada ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/ada")
        system.run(f"{TRUST}; {DOWNLOAD}", "ada")       # first, because the servers' certificates expire
        night = first_night_of_a_quarter()
        system.run(f"gcc -shared -fPIC -O1 -D_GNU_SOURCE -DSHIFT_SECONDS={night.timestamp() - time.time():.0f} -o {PRELOAD} "
                   f"tests/system/mocks/shifted_clock.c; echo {PRELOAD} >/etc/ld.so.preload")
        system.run(f"test $(whoami) = ada; test $(env -i date -u +%F) = {night:%F}", "ada")
        print(system.run("make demo; make check", "ada"))


def test_both_commands_of_the_readme_pass_on_ubuntu(env: Env):
    tried(UBUNTU, "make demo; make check")


def test_a_bare_debian_gets_all_that_the_tests_need_and_the_lints_pass_there(env: Env):
    tried(running_release(), "tests/deps release; tests/deps lint; export MAKEFLAGS='-j2 LTO= CFLAGS=-O2'; make all build/docs-tables build/scenario; "
                             "tests/docs/write --check; make lint-text lint-format lint-analyzer lint-unit")


def test_both_commands_of_the_readme_pass_on_the_other_release_of_debian(env: Env):
    other, = set(RELEASES.values()) - {running_release()}
    tried(other, "make demo; make check; tests/deps unit; tests/check libraries", "America/Los_Angeles")
