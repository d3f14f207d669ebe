"""The paths of one response, escalation, request and absence in docs/architecture.md are walked in the real daemon with a debugger."""

from __future__ import annotations

import importlib.machinery
import importlib.util
import re
import signal
import subprocess
from pathlib import Path

from harness.chats import page, secret_file
from harness.company import day
from harness.core import ROOT, Env, answers, eventually
from web.test_api import System, token_of


def tour_steps(section: str) -> list[tuple[str, str]]:
    path = ROOT / "tests" / "docs" / "write"
    loader = importlib.machinery.SourceFileLoader("write", str(path))
    spec = importlib.util.spec_from_loader("write", loader)
    assert spec
    module = importlib.util.module_from_spec(spec)
    loader.exec_module(module)
    return module.tour(section)


def debuggable_daemon() -> Path:
    """An optimised build inlines and reorders the steps, so only a quick build is reused."""
    flags = ROOT / "build" / "flags"
    is_quick = flags.exists() and "-DCLOSEDLOOP_QUICK" in flags.read_text(encoding="utf-8")
    option, program = ("QUICK=1", "build/tests/closedloopd") if is_quick else ("VARIANT=debug", "build/debug/tests/closedloopd")
    subprocess.run(["make", "-s", option, program], cwd=ROOT, stdout=subprocess.DEVNULL, check=True)
    return ROOT / program


def test_the_path_of_a_response_names_every_stage_and_step():
    """The debugger follows what the page lists, so the page must not leave out a call of the functions that order the stages."""
    files = {function: file for file, function in tour_steps("The path of one response")}
    for function, steps in {"classifier_process": "classify_|observe_|keep_", "survey_process": "version_decide|survey_follow",
                            "case_on_request": "opening_(?!init)", "outbox_enqueue": "queue_"}.items():
        source = (ROOT / files[function]).read_text(encoding="utf-8")
        body = re.search(rf"(?ms)^\w[^\n]* {function}\(.*?^}}", source)[0]
        called = re.findall(rf"\b((?:{steps})\w*)\(", body)
        assert len(called) >= 2
        assert called == [name for name in files if name in called], function


def test_the_four_paths_take_the_documented_steps_in_their_order(env: Env):
    response, escalation, request, absence = ([function for _, function in tour_steps(f"The path of one {what}")]
                                              for what in ("response", "escalation", "request", "absence"))
    steps = response + escalation + request + absence
    kafka = env.kafka()
    topic = env.topic(kafka)
    receivers = env.receivers()
    web, token = page(env), {"name": "crm", "token": secret_file(env, "crm", token_of("crm")), "scope": "act"}
    policy = {"policy.window": "3 seconds", "policy.least_notice": "2 seconds", "policy.ladder": (
        {"after": "0 minutes", "tell": ["owner"], "message": "alert", "at": "any time"},
        {"after": "window", "tell": ["manager"], "message": "window-missed", "at": "any time", "repeat": "1 day"})}
    daemon = env.daemon(env.config(kafka, topic, receivers, {
        "policies.d/one-day.conf": policy, "closedloopd.conf": {"web": web, "api": {"tokens": (token,)}}}))
    daemon.program = debuggable_daemon()
    daemon.start()
    eventually(lambda: daemon.ctl("status")["kafka"]["partitions"], "the partition has its place")
    assert daemon.process
    script = env.folder / "tour.gdb"
    script.write_text("\n".join(["set pagination off", "set breakpoint pending off", "handle SIGTERM nostop pass",
                                 "python", f"steps = {steps!r}", TOUR, "end"]), encoding="utf-8")
    walked = env.folder / "walked"
    debugger = subprocess.Popen(["gdb", "-q", "-nx", "-batch", "-p", str(daemon.process.pid), "-x", str(script)],
                                stdin=subprocess.DEVNULL, stdout=open(walked, "wb"), stderr=subprocess.STDOUT)
    try:
        eventually(lambda: b"ready to walk" in walked.read_bytes(), "the debugger is attached")
        answer = answers(1)[0]
        answer["answers"] = {"nps": 1}
        kafka.produce(topic, [answer])
        eventually(lambda: walked.read_bytes().count(f"step {response[-1]}".encode()) >= 2, "the alert and the escalation have arrived")
        assert System(web["listen"], token_of("crm")).ask("cases/1/acts", {"act": "contact", "by": "ana"}).status == 200

        daemon.ctl("commit", 1, "--by", "ana", "--what", "A refund", "--due", "1 day")
        daemon.ctl("open", "--by", "ana", "--owner", "ana", "--name", "Olga Berg", "--phone", "+44 20 7946 0958", "--comment", "Late")
        daemon.ctl("away", "ana", "--until", day(5))
        eventually(lambda: f"step {absence[-1]}" in walked.read_text(errors="replace").partition(f"step {absence[-2]}")[2],
                   "the substitute is told")
    finally:
        debugger.send_signal(signal.SIGINT)
        debugger.kill()
        debugger.wait()
    seen = [line.split()[1] for line in walked.read_text(errors="replace").splitlines() if line.startswith("step ")]
    # What the loop does anyway each second is counted from the answer on: the last time before the next step.
    at = -1
    for step in steps:
        assert step in seen[at + 1:], f"{step} did not come after {seen[at] if at >= 0 else 'the start'}: {seen}"
        at = seen.index(step, at + 1)


TOUR = """
class Step(gdb.Breakpoint):
    def __init__(self, name):
        super().__init__(name)
        self.name = name
    def stop(self):
        print("step", self.name, flush=True)
        return False
for name in set(steps):
    Step(name)
print("ready to walk", flush=True)
gdb.execute("continue")
"""
