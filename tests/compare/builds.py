"""The two builds: the working tree's, and that of a commit, which is built once under build/compare."""

import io
import os
import re
import shutil
import subprocess
import tarfile
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PROGRAMS = ("build/scenario", "build/player", "build/closedloopctl", "build/tests/statements")
# The last commit of the last finished piece of work. intended.py lists the intended differences from it.
BASELINE = "16ace8fc"


class CannotCompare(Exception):
    pass


@dataclass(frozen=True)
class Build:
    name: str
    tree: Path

    def program(self, name):
        return self.tree / "build" / name

    @cached_property
    def version(self):
        return re.search(r"(?m)^VERSION := (\S+)", (self.tree / "Makefile").read_text(encoding="utf-8"))[1]

    @cached_property
    def image(self):
        """The bytes of a program that has all the built-in wording."""
        return self.program("scenario").read_bytes()


def git(*arguments):
    """The output, or None if it fails or git is not installed."""
    if not shutil.which("git"):
        return None
    done = subprocess.run(["git", *arguments], cwd=ROOT, capture_output=True, check=False)
    return done.stdout if done.returncode == 0 else None


def commit_find(name):
    found = git("rev-parse", "--verify", "--quiet", "--end-of-options", f"{name}^{{commit}}")
    return found and found.decode().strip()


def make(tree, *variables):
    environment = {name: value for name, value in os.environ.items() if name not in ("MAKEFLAGS", "MFLAGS", "MAKELEVEL")}
    if subprocess.run(["make", "-s", "-C", tree, "QUICK=1", *variables, *PROGRAMS], env=environment, check=False).returncode != 0:
        raise CannotCompare(f"could not build {tree}")


def working_tree_build():
    make(ROOT)
    return Build("working tree", ROOT)


def commit_build(commit):
    tree = ROOT / "build/compare" / commit
    if not tree.exists():
        print(f"compare: building {commit:.8}", flush=True)
        unfinished = tree.with_suffix(".new")
        shutil.rmtree(unfinished, ignore_errors=True)
        with tarfile.open(fileobj=io.BytesIO(git("archive", commit))) as archive:
            archive.extractall(unfinished)
        unfinished.rename(tree)
    make(tree, "CFLAGS=-Og")     # without debugging information, it builds faster
    return Build(commit[:8], tree)
