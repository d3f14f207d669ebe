"""packages - makes this machine look like one that has only a set of tests/packages.txt, so that a test with an undeclared
dependency fails here too.

A view is a folder of links to the programs and Python modules of the set, of Debian's base system, and of what these depend on.
PATH names its programs; startup/sitecustomize.py applies the rest to every Python process."""

import os
import re
import shutil
import subprocess
from glob import glob
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
STARTUP = Path(__file__).resolve().with_name("startup")
BASE = ("apt", "git", "make", "sudo")   # what the README asks for, beside Debian's required packages
PROGRAM_FOLDERS = ("/usr/sbin", "/usr/bin", "/sbin", "/bin")
MODULE_FOLDER = "/usr/lib/python3/dist-packages/"
# Commands that the tests also look for outside PATH.
LOCATIONS = {"java": (f"{os.environ.get('JAVA_HOME', '/usr')}/bin/java", "/usr/lib/jvm/java-*/bin/java"),
             "postgres": ("/usr/lib/postgresql/*/bin/initdb",)}
SEARCH_PATH = os.environ.get("PATH", "")


def output_lines(*command: str | Path) -> list[str]:
    """dpkg-query fails if one of its arguments is unknown, but still prints the others."""
    return subprocess.run(command, capture_output=True, text=True, errors="replace", check=False).stdout.splitlines()


def names_in(relations: str) -> list[str]:
    """"a (>= 1) | b:any" gives a and b."""
    return re.findall(r"(?:^|[,|]) *([^ ,|:(]+)", relations)


class Installed:
    """What dpkg has installed."""

    def __init__(self) -> None:
        self.needs: dict[str, list[str]] = {}
        self.providers: dict[str, list[str]] = {}
        self.required: list[str] = []
        self.qualified: dict[str, list[str]] = {}       # "libc6:amd64"; dpkg refuses a bare name that two architectures have
        fields = "${db:Status-Status}\t${binary:Package}\t${Essential} ${Priority}\t${Provides}\t${Pre-Depends},${Depends}\n"
        for status, qualified, rank, provides, needs in (line.split("\t") for line in output_lines("dpkg-query", "-W", "-f", fields)):
            if status != "installed":
                continue
            name = qualified.partition(":")[0]
            self.qualified.setdefault(name, []).append(qualified)
            self.needs[name] = needs.split(",")
            for provided in names_in(provides):
                self.providers.setdefault(provided, []).append(name)
            if {"yes", "required"} & set(rank.split()):
                self.required.append(name)

    def satisfying(self, relation: str) -> list[str]:
        """Of several alternatives the first that is installed, as apt chooses the first."""
        found = ([name] if name in self.needs else self.providers.get(name, []) for name in names_in(relation))
        return next(filter(None, found), [])

    def closure(self, names: list[str]) -> list[str]:
        """The qualified names of these, of the required packages, and of all that they need."""
        found: set[str] = set()
        waiting = [*self.required, *names]
        while waiting:
            for name in set(self.satisfying(waiting.pop())) - found:
                found.add(name)
                waiting += self.needs[name]
        return [qualified for name in found for qualified in self.qualified[name]]


def view(package_set: str, parent: Path) -> dict[str, str]:
    """Makes the view in the temporary folder parent, and returns the environment variables that apply it."""
    installed = Installed()
    names = [*BASE, *subprocess.check_output([ROOT / "tests/deps", "--list", package_set], text=True).split(),
             *os.environ.get("CC", "").split()]
    # A name that is no package is a command, which may come from anywhere.
    commands = {Path(name).name: path for name in names if name not in installed.needs and (path := shutil.which(name, path=SEARCH_PATH))}
    located = [path for name in names for pattern in LOCATIONS.get(name, ()) for path in glob(pattern)]
    allowed = set(map(os.path.realpath, [*commands.values(), *located]))
    owners = [line.partition(":")[0] for line in output_lines("dpkg-query", "-S", *allowed)]
    files = output_lines("dpkg-query", "-L", *installed.closure(names + owners))
    allowed |= {os.path.realpath(path) for path in files if os.access(path, os.X_OK) and not os.path.isdir(path)}

    programs = {path.name: path for folder in PROGRAM_FOLDERS for path in Path(folder).iterdir() if os.path.realpath(path) in allowed}
    modules = {name: MODULE_FOLDER + name for path in files
               if path.startswith(MODULE_FOLDER) and "/" not in (name := path.removeprefix(MODULE_FOLDER))}
    parent.chmod(0o755)                 # some tests start programs as another user
    folder = parent / package_set
    for kind, links in ("bin", programs | commands), ("dist-packages", modules):
        (folder / kind).mkdir(parents=True)
        for name, target in links.items():
            (folder / kind / name).symlink_to(os.path.realpath(Path(target).parent) + f"/{Path(target).name}")
    (folder / "allowed").write_text("".join(f"{path}/\n" for path in [ROOT, *allowed]), encoding="utf-8")
    return {"PATH": str(folder / "bin"), "PYTHONPATH": str(STARTUP), "PYTHONNOUSERSITE": "1", "CLOSEDLOOP_PACKAGE_VIEW": str(folder)}
