"""make install into a staging directory: the files, the man pages and bash completion."""

import re
from pathlib import Path

from harness.core import DAEMON, ROOT, Env
from harness.machine import checked


def make(env: Env, *words: str) -> Path:
    root = env.folder / "root"
    output = checked(["make", "-s", "QUICK=1", f"DESTDIR={root}", f"B={DAEMON.parent.resolve().relative_to(ROOT)}", *words], cwd=ROOT)
    (env.folder / "make.log").write_text(output)
    return root


def test_install_keeps_the_configuration_and_uninstall_leaves_only_that(env: Env):
    root = make(env, "install", "SAMPLE_CONFIG=no")
    etc = root / "etc/closedloop"
    assert {path.name for path in etc.iterdir()} == {"credentials", "holidays"}
    make(env, "install")
    checked([DAEMON, "-t", "-c", etc / "closedloopd.conf"])
    assert not {"pages", "languages", "examples", "templates"} & {path.name for path in etc.iterdir()}
    for page in (root / "usr/share/doc/closedloop").rglob("*.md"):
        for link in re.findall(r"\]\(((?:\.\./)+conf/[^)#]+)", page.read_text()):
            assert (page.parent / link).exists(), f"{page.name} links to {link}"
    assert (root / "usr/share/doc/closedloop/conf/examples/shops/stories.d/no-call-wanted.scn").exists()

    (etc / "people.csv").write_text("mine")
    make(env, "install")
    make(env, "uninstall")
    assert (etc / "people.csv").read_text() == "mine"
    assert [path for path in (root / "usr").rglob("*") if path.is_file()] == []


def test_install_names_a_calendar_that_it_does_not_update(env: Env):
    calendar = make(env, "install") / "etc/closedloop/holidays/au.ics"
    calendar.write_text("older")
    make(env, "install")
    assert calendar.read_text() == "older"
    assert re.findall(r"replace it with (\S+)", (env.folder / "make.log").read_text()) == ["conf/holidays/au.ics"]


def test_man_pages_and_completion_follow_the_tables(env: Env):
    share = make(env, "install") / "usr/share"
    options = (share / "man/man5/closedloopd.conf.5").read_text()
    assert "policy.ladder.after" in options
    assert re.findall(r"^\.SS (\w+)", options, re.MULTILINE)[:4] == ["Kafka", "Sources", "Rules", "Routes"]
    assert (share / "doc/closedloop/docs/monitoring/alerts.yml").is_file(), "the manual's prometheus.yml names it"
    assert "migrate\\-store" in (share / "man/man1/closedloopctl.1").read_text()
    for flag in re.findall(r"[ \[](--?\w+)", checked([DAEMON, "--help"])):
        assert flag.replace("-", "\\-") in (share / "man/man8/closedloopd.8").read_text(), flag

    script = '. "$0"; COMP_WORDS=(closedloopctl "$@"); COMP_CWORD=$#; _closedloopctl; echo "${COMPREPLY[*]}"'
    for typed, expected in {"sile": "silence silences", "map ": "test", "silence e": "end extend", "--json -s x doc": "doctor",
                            "contact 12 --r": "--result", "attempt 12 --result ": "bounced no-answer voicemail",
                            "silence end 1 --": "--by --help --json", "reload --y": "--yes", "backup ": "", "-s ": ""}.items():
        offered = checked(["bash", "-c", script, share / "bash-completion/completions/closedloopctl", *typed.split(" ")])
        assert offered.strip() == expected, (typed, offered)


def test_the_package_declares_every_library_that_the_build_needs(env: Env):
    rows = [line.split("|") for line in (ROOT / "tests/packages.txt").read_text().splitlines()]
    needed = {row[1] for row in rows if row[0] == "build" and row[1].endswith("-dev")} - {"libc6-dev"}
    assert needed == set(re.findall(r"^ (\S+-dev),", (ROOT / "debian/control").read_text(), re.MULTILINE))
