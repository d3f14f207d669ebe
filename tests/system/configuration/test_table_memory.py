"""Tables that are large for the memory limit load or are refused; they never end the daemon."""

from __future__ import annotations

from pathlib import Path

import pytest
from files.test_inputs import run
from harness.core import CTL, DAEMON, Env, Skipped, eventually

LIMITED = ("prlimit", f"--data={128 << 20}", f"--stack={8 << 20}")
REFUSAL = "the table is too large for the memory limit of 128 MiB"
STAFF = "id,email,channels,manager\njoe,joe@example.com,hook-joe,ines\nines,ines@example.com,hook-ines,\n"
STAFF += "".join(f"{who},{who}@example.com,hook-{who},joe\n" for who in ("ana", "ben"))
TABLES = {
    "territories.csv": lambda count: "territory,owner\nUKI,ana\n" + "".join(f"{2 * i:07}-{2 * i + 1:07},ana\n" for i in range(count)),
    "people.csv": lambda count: STAFF + "".join(f"p{i},p{i}@example.com,hook-ana,joe\n" for i in range(count)),
    "groups.csv": lambda count: "group,member,manager\ndesk,joe,ines\n" + "".join(f"g{i},ana,joe\n" for i in range(count)),
    "absences.csv": lambda count: "person,from,until\n" + "".join(
        f"ana,{2150 + i % 9}-{1 + i // 9 % 12}-{1 + i // 108 % 28},{2160 + i // 3024 % 30}-1-{1 + i // 90720}\n" for i in range(count)),
}


class Site:
    def __init__(self, env: Env, name: str):
        if "asan" in run("ldd", DAEMON).stdout:
            raise Skipped("the address sanitizer needs more memory than the limit")
        self.env, self.name = env, name
        self.daemon = env.daemon(self.write(1), LIMITED)

    def write(self, count: int) -> dict:
        files = {"closedloopd.conf": {"absences": ["absences.csv"]}, "absences.csv": TABLES["absences.csv"](0)}
        return self.env.config("127.0.0.1:1", "responses", None, files | {self.name: TABLES[self.name](count)})

    def ctl(self, *arguments: str):
        return run(CTL, "-s", self.daemon.socket, *arguments)

    def start(self) -> None:
        self.daemon.start(is_ready=False)
        eventually(lambda: self.ctl("people").returncode == 0, "the daemon answers")

    def reload(self, count: int) -> bool:
        self.write(count)
        done = self.ctl("reload", "--yes")
        assert done.returncode == 0 or f"{self.name}: {REFUSAL}" in done.stderr, (count, done.stderr[-500:])
        return done.returncode == 0


@pytest.mark.parametrize(("name", "fitting"), [("territories.csv", 10_000), ("people.csv", 2_000), ("groups.csv", 5_000), ("absences.csv", 10_000)])
def test_a_growing_table_is_refused_and_the_daemon_goes_on(env: Env, name: str, fitting: int) -> None:
    site = Site(env, name)
    site.start()
    assert site.reload(fitting) and site.reload(fitting + 1) and site.reload(1)
    descriptors = len(list(Path(f"/proc/{site.daemon.process.pid}/fd").iterdir()))
    assert not any(site.reload(300_000) for _ in range(10))
    assert len(list(Path(f"/proc/{site.daemon.process.pid}/fd").iterdir())) < descriptors + 5
    assert site.reload(fitting), "refusals leave no memory behind"
    for times in 2, 2, 3, 3, 4, 6:      # across the limit
        site.reload(times * fitting)
    assert site.ctl("cases").returncode == 0 and site.daemon.stop() == 0


@pytest.mark.parametrize("count", [100_000, 1_000_000])
def test_the_check_and_the_start_refuse_it_too(env: Env, count: int) -> None:
    site = Site(env, "territories.csv")
    site.write(count)
    for options in ("-t",), ():
        done = run(*LIMITED, DAEMON, *options, "-c", site.daemon.config)
        assert done.returncode == 78 and f"territories.csv: {REFUSAL}" in done.stderr, done
    site.write(40_000)
    site.start()
    assert site.daemon.stop() == 0
    site.write(count)
    site.start()
    assert REFUSAL in site.ctl("--json", "status").stdout, "a restart goes on with the previous table"


def test_a_change_too_large_to_list_is_summed_up(env: Env) -> None:
    site = Site(env, "territories.csv")
    site.start()
    site.write(15_000)
    assert "more new rows (not listed because of the memory limit)" in site.ctl("reload", "--plan").stdout


def test_a_restart_takes_a_table_that_a_reload_cannot_hold_twice(env: Env) -> None:
    site = Site(env, "territories.csv")
    for count in 44_000, 45_000:
        site.write(count)
        site.start()
        assert REFUSAL not in site.ctl("--json", "status").stdout and not site.reload(count + 1)
        assert site.daemon.stop() == 0
