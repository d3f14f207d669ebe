"""packages - makes this machine look like one that has only a set of tests/packages.txt, so that a test with an undeclared
dependency fails here too.

A view is a folder of links to the programs and Python libraries of the set, of Debian's base system, and of what these depend on.
PATH names its programs; startup/sitecustomize.py applies the rest to every Python process."""

import os
import re
import shutil
import subprocess
import sys
import sysconfig
from glob import glob
from importlib.metadata import distributions
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
STARTUP = Path(__file__).resolve().with_name("startup")
BASE = ("apt", "git", "make", "sudo")   # what the README asks for, beside Debian's required packages
PROGRAM_FOLDERS = ("/usr/sbin", "/usr/bin", "/sbin", "/bin")
COMPILER = ("gcc", "cc", "gcov")        # taken from PATH, as the build takes them, although Debian's package is installed too
LIBRARY_FOLDER = Path(sysconfig.get_path("purelib", "venv", {"base": str(ROOT / "build/python")}))      # filled by tests/deps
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


def library_files(requirements: list[str]) -> set[str]:
    """The entries of LIBRARY_FOLDER that belong to these requirements, such as "a[extra]==1", and to all that they need."""
    files: set[str] = set()
    waiting = list(requirements)
    for requirement in waiting:
        name, extras = re.findall(r"^([\w.-]+) *(?:\[(.*?)\])?", requirement)[0]
        for library in distributions(name=name, path=[str(LIBRARY_FOLDER)]):
            files |= {line.partition(",")[0].partition("/")[0] for line in (library.read_text("RECORD") or "").splitlines()}
            waiting += [needed for needed in library.requires or () if needed not in waiting
                        and set(re.findall(r"""extra *== *["'](.*?)["']""", needed)) <= set(extras.split(","))]
    return files - {"..", "__pycache__"}


def view(package_set: str, parent: Path) -> dict[str, str]:
    """Makes the view in the temporary folder parent, and returns the environment variables that apply it."""
    installed = Installed()
    names = [*BASE, *subprocess.check_output([ROOT / "tests/deps", "--list", package_set], text=True).split(),
             *os.environ.get("CC", "").split()]
    # A name that is no package is a command, which may come from anywhere.
    commands = {Path(name).name: path for name in [*COMPILER, *(name for name in names if name not in installed.needs)]
                if (path := shutil.which(name, path=SEARCH_PATH))}
    commands["python3"] = os.path.realpath(sys.executable)      # the one on PATH may be a launcher that needs other programs
    located = [path for name in names for pattern in LOCATIONS.get(name, ()) for path in glob(pattern)]
    allowed = set(map(os.path.realpath, [*commands.values(), *located]))
    owners = [line.partition(":")[0] for line in output_lines("dpkg-query", "-S", *allowed)]
    files = output_lines("dpkg-query", "-L", *installed.closure(names + owners))
    allowed |= {os.path.realpath(path) for path in files if os.access(path, os.X_OK) and not os.path.isdir(path)}

    programs = {path.name: path for folder in PROGRAM_FOLDERS for path in Path(folder).iterdir() if os.path.realpath(path) in allowed}
    modules = {name: LIBRARY_FOLDER / name for name in library_files([name for name in names if "==" in name])}
    parent.chmod(0o755)                 # some tests start programs as another user
    folder = parent / package_set
    for kind, links in ("bin", programs | commands), ("site-packages", modules):
        (folder / kind).mkdir(parents=True)
        for name, target in links.items():
            (folder / kind / name).symlink_to(os.path.realpath(Path(target).parent) + f"/{Path(target).name}")
    (folder / "allowed").write_text("".join(f"{path}/\n" for path in [ROOT, *allowed]), encoding="utf-8")
    return {"PATH": str(folder / "bin"), "PYTHONPATH": str(STARTUP), "PYTHONNOUSERSITE": "1", "CLOSEDLOOP_PACKAGE_VIEW": str(folder),
            "PYTHONTZPATH": "/usr/share/zoneinfo"}      # the daemon's time zones; a Python may bring another release of them
