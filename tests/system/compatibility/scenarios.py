#!/usr/bin/python3
"""scenarios - records the scenario tests that a release passes, for test_old_scenarios.py.

  tests/system/compatibility/scenarios.py RELEASE TREE

TREE is that release's source, with build/closedloopctl. Its examples and its tests/scenario become configurations with a
stories.d. What its closedloopctl test does not accept is cut: an expectation alone, any other line with all that follows."""

import gzip
import json
import re
import subprocess
import sys
import tempfile
from pathlib import Path

FIXTURES = Path(__file__).resolve().parents[2] / "upgrade"
Files = dict[str, str]


def files_read(*folders: Path) -> Files:
    return {str(path.relative_to(folder)): path.read_text(encoding="utf-8")
            for folder in folders for path in sorted(folder.rglob("*")) if path.is_file()}


def play(command: list[Path | str], files: Files) -> dict[str, dict]:
    """The result of each scenario, by its file name; none if the command rejects the configuration."""
    with tempfile.TemporaryDirectory() as folder:
        for name, text in files.items():
            Path(folder, name).parent.mkdir(parents=True, exist_ok=True)
            Path(folder, name).write_text(text, encoding="utf-8")
        done = subprocess.run([*command, f"{folder}/closedloopd.conf"], capture_output=True, text=True, check=False)
    return {story["file"]: story for story in json.loads(done.stdout)["stories"]} if done.stdout else {}


def configurations(tree: Path) -> dict[str, Files]:
    found = {}
    for path in sorted(tree.glob("tests/scenario/*.scn")):
        text = path.read_text(encoding="utf-8")
        line = re.search(r"(?m)^config (\S+).*\n", text)
        if line[1] not in found:
            found[line[1]] = files_read(path.parent / "config/example", path.parent / "config" / line[1])
        found[line[1]][f"stories.d/{path.name}"] = text.replace(line[0], "")
    for folder in sorted(tree.glob("conf/examples/*/stories.d")):
        files = files_read(folder.parent)
        calendars = {f"holidays/{path.name}": path.read_text(encoding="utf-8") for path in tree.glob("conf/holidays/*.ics")}
        found[f"examples/{folder.parent.name}"] = files | {name: text for name, text in calendars.items()
                                                           if any(name in content for content in files.values())}
    return found


def trim(ctl: Path, files: Files) -> Files:
    """The release line keeps earlier changes from excusing a failure; it is not recorded."""
    version = subprocess.run([ctl, "--version"], capture_output=True, text=True, check=True).stdout.split()[1]
    pending = {name: f"release {version}\n{text}" for name, text in files.items() if name.startswith("stories.d/")}
    settings, passed = {name: text for name, text in files.items() if name not in pending}, {}
    while pending and (results := play([ctl, "--json", "test", "-c"], settings | pending)):
        for name, result in results.items():
            lines = pending.pop(name).splitlines(keepends=True)
            if result["passed"]:
                passed[name] = "".join(lines[1:])
                continue
            at = int(re.search(rf"{re.escape(name)}:(\d+): ", result["words"])[1]) - 1
            lines[at:] = lines[at + 1:] if lines[at].startswith("expect ") else []
            if any(line.startswith("expect ") for line in lines):
                pending[name] = "".join(lines)
    return settings | passed if passed else {}


def main() -> None:
    release, tree = sys.argv[1], Path(sys.argv[2])
    recorded = {name: trimmed for name, files in configurations(tree).items() if (trimmed := trim(tree / "build/closedloopctl", files))}
    (FIXTURES / release / "scenarios.json.gz").write_bytes(gzip.compress(json.dumps(recorded, sort_keys=True).encode(), mtime=0))


if __name__ == "__main__":
    main()
