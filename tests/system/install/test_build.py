"""The Makefile rebuilds what has changed, and nothing else."""

import json
import os
import shlex
import shutil
import subprocess
from pathlib import Path

import pytest
from harness.core import ROOT

OBJECT = "build/daemon/lib/base/clock.o"
INHERITED = ("MAKEFLAGS", "MAKELEVEL", "MAKE_TERMOUT", "CFLAGS", "CPPFLAGS", "LDFLAGS", "CC", "LTO", "SAN", "V", "WERROR", "QUICK")


@pytest.fixture
def tree(env) -> Path:
    for name in "daemon", "include", "conf", "systemd", "bench", "docs/man", "tests/lint", "tests/docs":
        shutil.copytree(ROOT / name, env.folder / name)
    for name in "Makefile", "tests/tests.mk", "tests/packages.txt":
        shutil.copy(ROOT / name, env.folder / name)
    return env.folder


def make(tree: Path, *words: str) -> subprocess.CompletedProcess:
    return subprocess.run(["make", *words], cwd=tree, capture_output=True, text=True, check=False,
                          env={name: value for name, value in os.environ.items() if name not in INHERITED})


def compiles(tree: Path, *words: str, target: str = OBJECT) -> bool:
    done = make(tree, "V=1", *words)
    assert done.returncode == 0, done.stderr
    return f"-o {target}" in done.stdout


def test_other_flags_rebuild_and_a_touched_makefile_does_not(tree):
    quoted = "CFLAGS=-O0 -DNAME='\"a  b\"'"
    assert [compiles(tree, OBJECT, *words) for words in ([], [], [quoted], [quoted])] == [True, False, True, False]
    assert not compiles(tree, "-n", "install"), "make install takes what was built"
    assert compiles(tree, "-n", "install", "CFLAGS=-O1")
    assert compiles(tree, OBJECT)
    (tree / "Makefile").touch()
    assert make(tree, "-q", OBJECT, "build/templates.h").returncode == 0


def test_a_quick_build_is_never_installed_and_never_replaces_an_optimised_one(tree):
    assert " -Og " in make(tree, "V=1", "QUICK=1", OBJECT).stdout
    assert not compiles(tree, "QUICK=1", OBJECT)
    assert not compiles(tree, "-n", "install", "QUICK=1", f"B={tree}/build", target=f"{tree}/{OBJECT}"), "tests install what they test"
    assert compiles(tree, "-n", "install")
    assert " -O2 " in make(tree, "V=1", OBJECT).stdout
    assert not compiles(tree, "QUICK=1", OBJECT) and not compiles(tree, "-n", "install")


def test_werror_compiles_again_only_what_had_warnings(tree):
    strict = ["WERROR=-Werror"]
    assert [compiles(tree, OBJECT, *words) for words in ([], strict, strict, [], strict)] == [True, False, False, False, False]
    (tree / "daemon/probe.c").write_text("int main(void) { int unused; }\n")
    runs = [make(tree, "build/daemon/probe.o", *words) for words in ([], strict, strict)]
    assert [run.returncode for run in runs] == [0, 2, 2] and all("unused" in run.stderr for run in runs)


def test_a_deprecated_function_is_the_only_warning_that_passes(tree):
    source = tree / "daemon/probe.c"
    for body, code in ("old();", 0), ("int unused;", 2):
        source.write_text(f"__attribute__((deprecated)) void old(void);\nint main(void) {{ {body} }}\n")
        done = make(tree, "-B", "WERROR=-Werror", "build/daemon/probe.o")
        assert done.returncode == code and "probe.c:2" in done.stderr, done.stderr


def test_the_compilation_database_has_working_commands(tree):
    assert make(tree, "compile_commands.json").returncode == 0
    commands = {entry["file"]: entry for entry in json.loads((tree / "compile_commands.json").read_text())}
    assert {str(path.relative_to(tree)) for path in tree.glob("daemon/**/*.c")} <= set(commands)
    entry = commands["daemon/main.c"]
    subprocess.run([*shlex.split(entry["command"]), "-fsyntax-only"], cwd=entry["directory"], check=True)


def test_an_untranslated_phrase_fails_only_the_check_for_completeness(tree):
    with (tree / "daemon/interfaces/pages/html/case.html").open("a") as page:
        page.write("<p>{=A phrase that nobody has translated}</p>\n")
    for _ in "before make update-po", "after it":
        assert make(tree, "lint-po").returncode == 0
        assert make(tree, "lint-po", "COMPLETE=1").returncode != 0
        assert make(tree, "update-po").returncode == 0
