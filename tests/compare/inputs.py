"""What both builds get: the scenarios, and the histories of each generator."""

import importlib.machinery
import importlib.util
import os
import re
import shutil
import subprocess
import sys
from collections.abc import Callable
from dataclasses import dataclass, field
from functools import cache, partial
from pathlib import Path

import arrivals
import features
import untidy
from builds import ROOT, CannotCompare
from staff.company import base_write, files_write
from staff.history import Inventor

SECONDS_MAX = 300
ENVIRONMENT = {name: value for name, value in os.environ.items() if name not in ("CLOSEDLOOP_POSTGRESQL", "PRINT_MESSAGES", "SAMPLE")}
# A check would end the run of a build that fails it. So each is replaced by a line that dumps what it looks at, or by nothing.
CHECKS = {r"expect closedloopctl (\"[^\"]*\"|\S+) says .*": r"dump closedloopctl \1",
          r"print (closedloopctl .*)": r"dump \1",
          r"expect the queue of (\S+) is .*": r'dump closedloopctl "queue \1"',
          r"expect figure (kept|lost|at_risk|lost_earlier|cost) .*": 'dump closedloopctl "accounts"',
          r"expect L5 within (.*)": r"after \1",
          r"the story of case (\d+) is told.*": r'dump closedloopctl "story \1"',
          r"the plan of (\S+) says .*": r"dump the plan of \1",
          r"(reload \S+ is refused) .*": r'\1 ""',
          r"expect .*|\S+ may get .*|show it": ""}
LAST_COMMANDS = ("cases", "case 1", "why 1", "when 1", "accounts", "report --period all --by account")


@dataclass(frozen=True)
class Input:
    name: str  # FAMILY:SEED, or scenario:FILE
    command: Callable  # for a Build
    folder: Path  # of its configuration files; it may have none
    stdin: str = ""
    environment: Callable = field(default=lambda _: {})  # likewise

    def dump(self, build):
        """Whatever else the program writes to standard error, such as log lines or a sanitizer's report, is compared too."""
        try:
            done = subprocess.run(self.command(build), input=self.stdin.encode(), stdout=subprocess.DEVNULL, stderr=subprocess.PIPE,
                                  env=ENVIRONMENT | {"DUMP": "1"} | self.environment(build), timeout=SECONDS_MAX, check=False)
        except subprocess.TimeoutExpired as error:
            return (error.stderr or b"")[:1 << 24] + b'\n{"record":"hang"}\n'
        return done.stderr + (b'{"record":"crash","signal":%d}\n' % -done.returncode if done.returncode < 0 else b"")


@cache
def generator(name):
    """A script of tests/scenario, as a module."""
    loader = importlib.machinery.SourceFileLoader(name, str(ROOT / "tests/scenario" / name))
    module = sys.modules[name] = importlib.util.module_from_spec(importlib.util.spec_from_loader(name, loader))
    loader.exec_module(module)
    return module


def without_checks(text):
    lines = text.splitlines()
    for pattern, replacement in CHECKS.items():
        lines = [found.expand(replacement) if (found := re.fullmatch(pattern, line)) else line for line in lines]
    start = next(i for i, line in enumerate(lines) if line.startswith("at "))
    lines.insert(start + 1, "anything may happen")
    return "\n".join([*lines, "dump the pages", *(f'dump closedloopctl "{command}"' for command in LAST_COMMANDS), ""])


def scenario_input(name, path, text, *options):
    """The configurations are in the folder "config" beside the path."""
    path.write_text(without_checks(text), encoding="utf-8")
    return Input(name, lambda build: [build.program("scenario"), "--dump", *options, path], path.with_name("config"))


# ---- the families: each function writes the files of one input into an empty folder


def from_file(source, name, folder):
    (folder / "config").symlink_to(source.with_name("config"))
    return scenario_input(name, folder / source.name, source.read_text(encoding="utf-8"))


def from_lines(make_lines, name, seed, folder):
    (folder / "config").symlink_to(ROOT / "tests/scenario/config")
    return scenario_input(name, folder / "history.scn", "\n".join(make_lines(seed)), *["--instances", "3"] * (seed % 7 == 0))


def initial_copy(folder):
    """Gives the input the configuration that Inputs has had written by `init`."""
    shutil.copytree(folder.with_name("init") / "example", folder / "config/example")


def from_staffing(name, seed, folder):
    initial_copy(folder)
    path = folder / "history.scn"
    Inventor(seed).history().write(path)
    return scenario_input(name, path, path.read_text(encoding="utf-8"))


def from_features(name, seed, folder):
    initial_copy(folder)
    company = features.Company(seed)
    files_write(folder / "config/company", company.files((folder / "config/example/closedloopd.conf").read_text(encoding="utf-8")))
    return scenario_input(name, folder / "history.scn", "\n".join(features.History(company).lines))


def from_installation(module, name, seed, folder):
    installation = module.Installation(seed)
    files_write(folder, installation.files())
    stdin = "".join(f"{line}\n" for line in installation.lines(folder / "closedloopd.conf"))
    return Input(name, lambda build: [build.program("player"), ":memory:"], folder, stdin)


def from_script(script, name, seed, folder):
    """These generators choose each step by the player's last answers, so they run once for each build."""
    if script.startswith("year/"):
        return Input(name, lambda _: [ROOT / "tests" / script, str(seed)], folder,
                     environment=lambda build: {"PLAYER": str(build.program("player"))})
    return Input(name, lambda build: [ROOT / "tests" / script, "--seed", str(seed), "--count", "1", build.program("player")], folder)


# For each 200 histories that are asked for, how many each family has. Those of "arrivals" come on top.
FAMILIES = {
    "features": (76, from_features),
    "untidy": (50, partial(from_installation, untidy)),
    "arrivals": (20, partial(from_installation, arrivals)),
    "staffing": (30, from_staffing),
    "invent": (24, partial(from_lines, lambda seed: generator("invent").Story(seed).lines)),
    "clock": (6, partial(from_lines, lambda seed: generator("invent").L5Story(seed).lines)),
    "fairness": (5, partial(from_lines, lambda seed: generator("fairness").History(seed).lines)),
    "conversations": (5, partial(from_lines, lambda seed: generator("conversations").history(seed)[0])),
    "revenue": (1, partial(from_script, "scenario/revenue")),
    "resolutions": (1, partial(from_script, "scenario/resolutions")),
    "twins": (1, partial(from_script, "year/twins")),
    "damage": (1, partial(from_script, "year/damage")),
}


class Inputs:
    """The scenarios are those of the older build, which both understand. So is the configuration that `init` writes."""

    def __init__(self, older, folder):
        self.folder = folder
        self.scenarios = {f"scenario:{path.stem}": path for path in sorted(older.tree.glob("tests/scenario/*.scn"))}
        base_write(folder / "init/example", older.program("closedloopctl"))

    def names(self, histories, every):
        """The slow families come first, so that none is left to run alone at the end."""
        seeds = [f"{family}:{seed}" for family, (share, _) in reversed(FAMILIES.items())
                 for seed in range(1, histories * share // 200 + 1)]
        return [*seeds, *list(self.scenarios)[::every]]

    def find(self, name):
        """The full names of the inputs that the user means. A scenario's number is enough."""
        family, _, seed = name.partition(":")
        if family in FAMILIES and seed.isdigit():
            return [name]
        if found := [each for each in self.scenarios if f"{each}-".startswith(f"{name}-")]:
            return found
        raise CannotCompare(f'there is no input "{name}"; names look like features:17 or scenario:1065')

    def write(self, name):
        folder = self.folder / name.replace(":", "-")
        folder.mkdir()
        family, _, seed = name.partition(":")
        if name in self.scenarios:
            return from_file(self.scenarios[name], name, folder)
        return FAMILIES[family][1](name, int(seed), folder)
