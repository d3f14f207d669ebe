"""What the programs say when nobody can take what they print."""

from __future__ import annotations

import os
import re
import subprocess
from datetime import datetime, timezone
from pathlib import Path

from harness.core import CTL, Env, answers, eventually


def test_what_is_printed_onto_a_full_disk_is_an_error_however_long_it_is(env: Env):
    settings = env.config("127.0.0.1:9", "nothing", env.receivers())
    daemon = env.daemon(settings)
    people = daemon.config.with_name("people.csv")
    first = people.read_text(encoding="utf-8").splitlines()[1]
    with people.open("a", encoding="utf-8") as more:
        more.writelines(first.replace("ana", f"p{i}", 1) + "\n" for i in range(2000))
    for command in ([daemon.program, "-T", "-c", daemon.config], [CTL, "--help"]):
        with open("/dev/full", "wb") as full:
            done = subprocess.run([str(word) for word in command], stdout=full, check=False)
        assert done.returncode == 74, (command, done)


def test_help_stands_behind_every_verb_also_while_the_daemon_is_down(env: Env):
    listed = subprocess.run([str(CTL), "help", "all"], capture_output=True, text=True, check=True).stdout
    verbs = [line.split()[0] for line in listed.splitlines() if line.startswith("  ") and line[2] != " "]
    assert {"cases", "close", "map", "doctor"} <= set(verbs)
    for verb in verbs:
        for words in ([verb, "--help"], [verb, "1", "-h"]):
            said = subprocess.run([str(CTL), "-s", str(env.folder / "none"), *words], capture_output=True, text=True, check=False)
            assert said.returncode == 0 and said.stdout.startswith(f"usage: closedloopctl {verb}"), (words, said)


def test_cases_show_the_customers_name_and_the_readers_time(env: Env):
    kafka = env.kafka()
    topic = env.topic(kafka)
    daemon = env.daemon(env.config(kafka, topic, env.receivers(), {
        "closedloopd.conf": {"time_zone": "America/Sao_Paulo"}})).start()
    made = answers(2, customers=2)
    for answer, name in zip(made, ("Maria Silva", "Bob by Mon 09:00 (#77)")):
        answer |= {"submitted_at": datetime.now(timezone.utc).isoformat()}
        answer["customer"]["name"] = name
        answer["answers"]["nps"] = 1
    kafka.produce(topic, made)
    eventually(lambda: len(daemon.ctl("cases")) == 2, "each has a case")
    assert {case["customer_name"] for case in daemon.ctl("cases")} == {"Maria Silva", "Bob by Mon 09:00 (#77)"}

    def said(verb: str, **more: str) -> str:
        variables = {name: value for name, value in os.environ.items() if name != "TZ"} | more
        return subprocess.run([str(CTL), "-s", daemon.socket, *verb.split()], env=variables, capture_output=True, text=True,
                              check=True).stdout

    shown = said("cases")
    assert "Maria Silva" in shown and " Bob by Mon 09:00\u2026" in shown and "(#77)" not in shown, shown
    assert max(map(len, shown.splitlines())) <= 80, shown
    for verb in ("cases", "case 1", "when 1", "deliveries"):
        assert "-03:00" in said(verb) or Path("/etc/localtime").resolve().name != "UTC", (verb, said(verb))
        assert "+05:30" in said(verb, TZ="Asia/Kolkata"), verb
        assert re.search(r" \d\d:\d\d\+00:00", said(verb, TZ="UTC")), verb
    assert daemon.stop() == 0


def test_help_is_short_explains_one_command_and_corrects_typos(env: Env):
    def run(*words: str) -> subprocess.CompletedProcess:
        return subprocess.run([str(CTL), "-s", str(env.folder / "none"), *words], capture_output=True, text=True, check=False)

    first = run("--help").stdout.splitlines()
    assert len(first) <= 24 and next(line for line in first if line.startswith("  ")).split()[0] == "status", first
    assert run("help").stdout == run("help", "--help").stdout == run("--help").stdout
    why = run("help", "why").stdout
    assert why == run("why", "--help").stdout and why.count("usage:") == 1 and "\nExample:\n  closedloopctl why " in why, why
    assert run("help", "silence", "end").stdout.count("usage:") == 1 and run("help", "silence").stdout.count("usage:") == 3
    assert "idempotency key" in run("help", "contact").stdout and run("help", "check").stdout == run("help", "doctor").stdout
    for words, meant in ((["stauts"], "status"), (["help", "stauts"], "status"), (["relaod", "--help"], "reload"),
                         (["erase"], "forget"), (["simulate"], "rehearse"), (["reload", "--pln"], "--plan")):
        wrong = run(*words)
        assert wrong.returncode == 64 and f'did you mean "{meant}"?' in wrong.stderr, wrong
