"""make check-release continues where it stopped, on the same commit only."""

import runpy
import shutil

from harness.core import ROOT
from harness.machine import checked


def test_only_steps_that_passed_on_this_commit_are_left_out(tmp_path, monkeypatch):
    monkeypatch.syspath_prepend(ROOT / "tests")
    (tmp_path / "tests").mkdir()
    (tmp_path / ".gitignore").write_text("build\nran\n")
    check = runpy.run_path(shutil.copy(ROOT / "tests/check", tmp_path / "tests"))
    results = {"good": "3 passed, 0 failed", "bad": "3 passed, 1 failed", "skipped": "1 passed, 0 failed, 1 skipped", "build": "0 passed, 0 failed"}

    def commit():
        checked(["sh", "-ec", "git init -q; git add -A; git -c user.name=test -c user.email=test@example.com commit -qm test"], cwd=tmp_path)

    def run(kind="release"):
        (tmp_path / "ran").write_text("")
        runner = check["Runner"](kind, {})
        for title, result in results.items():
            runner.run(check["Step"](title, ("sh", "-c", f"echo {title} >>ran; echo {result}")))
        assert runner.finish() == 1 and sum(passed for passed, _, _ in runner.results) == 7
        return (tmp_path / "ran").read_text().split()

    commit()
    assert run() == list(results) == run("main")
    assert run() == ["bad", "skipped", "build"]
    (tmp_path / "edited").touch()
    assert run() == run() == list(results)
    commit()
    assert run() == list(results)
