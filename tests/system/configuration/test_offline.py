"""closedloopd -t --offline on a checkout without secrets, and the warnings about conditions and unread scores."""

from __future__ import annotations

import re
import shutil
import subprocess
from pathlib import Path

from harness.core import CTL, DAEMON, ROOT, Env

from configuration.test_check import BAD, configuration


def run(*command) -> subprocess.CompletedProcess:
    return subprocess.run([str(word) for word in command], capture_output=True, text=True, timeout=60, check=False)


def offline(folder: Path) -> subprocess.CompletedProcess:
    return run(DAEMON, "-t", "--offline", "-c", folder)


def checkout(env: Env, main: str = "", **files: str) -> Path:
    """The base configuration without its secrets. `files` replace the file in the folder of their name."""
    folder = env.folder / "base"
    shutil.rmtree(folder, ignore_errors=True)
    with configuration(env, "base").open("a", encoding="utf-8") as file:
        file.write(main)
    shutil.rmtree(folder / "credentials")
    for name, text in files.items():
        (folder / f"{name}.d/nps.conf").write_text(text, encoding="utf-8")
    return folder


def errors(said: subprocess.CompletedProcess) -> set[str]:
    return {line for line in said.stderr.splitlines() if not re.match(r"\s|notice: |(.*: )?warning: ", line)}


def is_about_a_secret(folder: Path, error: str) -> bool:
    """Does the line that the error names refer to a secret or a key file?"""
    name, number = error.split(":")[:2]
    line = (folder / name).read_text(encoding="utf-8").splitlines()[int(number) - 1]
    return bool(re.search(r"\{ *(credential|file|env) *=|certificate|private_key|service_account", line))


def test_offline_finds_the_errors_of_the_full_check_except_those_in_secrets(env: Env):
    missed, compared = [], 0
    for case in sorted(BAD.iterdir()):
        if not (case / "expect").is_file() or any((case / name).exists() for name in ("remove", "setup", "before", "no-memory")):
            continue
        folder = configuration(env, case.name).parent
        full = errors(run(DAEMON, "-t", "-c", folder))
        shutil.rmtree(folder / "credentials")
        said = offline(folder)
        assert errors(said) <= full and said.returncode == (78 if errors(said) else 0), (case.name, said.stderr)
        missed += [f"{case.name}: {line}" for line in full - errors(said) if not is_about_a_secret(folder, line)]
        compared += 1
    assert compared > 100 and not missed, "\n".join(missed)


def test_offline_lists_each_secret_and_key_file_and_finds_the_shipped_calendars(env: Env):
    folder = checkout(env, """holidays = [ "holidays/us.ics" ];
        web = { url = "https://loop.example.com"; key = { env = "LOOP_KEY"; }; certificate = "tls/chain.pem"; private_key = "tls/key.pem"; };
        store = { postgresql = "host=127.0.0.1 port=1"; password = { file = "/nonexistent/db"; }; };
        api = { tokens = ( { name = "a"; token = { credential = "a"; }; }, { name = "b"; token = { credential = "b"; }; } ); };""")
    main = folder / "closedloopd.conf"
    text = main.read_text(encoding="utf-8").replace('9092";', """9092"; password = { credential = "kafka"; };
        properties = [ "security.protocol=SASL_SSL", "sasl.mechanism=PLAIN", "sasl.username=loop", "ssl.ca.location=/nonexistent/ca" ];""")
    main.write_text(text, encoding="utf-8")
    said = offline(folder)
    assert said.returncode == 0, said.stderr
    listed = re.findall(r'(?m)^    \S+:\d+: .* "(.*)"$', said.stderr.split("not checked offline")[1])
    assert sorted(listed) == ["/nonexistent/ca", "/nonexistent/db", "LOOP_KEY", "a", "b", "crm", "kafka", "room", "tls/chain.pem", "tls/key.pem"]
    assert run(DAEMON, "-t", "-c", folder).returncode == 78
    assert "holidays" not in run(CTL, "test", "-c", folder).stderr

    for old, new, error in (("us.ics", "atlantis.ics", "atlantis.ics"), ('credential = "b"', 'credential = "a"', "has the same secret"),
                            ('credential = "b"', 'credential = "../b"', "not a valid file name"), ("sasl.username", "sasl.usr", "sasl.usr"),
                            ('private_key = "tls/key.pem";', "", "must be set together")):
        main.write_text(text.replace(old, new), encoding="utf-8")
        said = offline(folder)
        assert said.returncode == 78 and error in said.stderr, (new, said.stderr)
    assert run(DAEMON, "--offline", "-c", folder).returncode == run(DAEMON, "-T", "--offline", "-c", folder).returncode == 64


def test_the_examples_pass_without_secrets_and_a_failing_scenario_is_an_error(env: Env):
    for folder in [ROOT / "conf", *(path.parent for path in ROOT.glob("conf/*/*/closedloopd.conf"))]:
        said = offline(folder)
        assert said.returncode == 0 and not re.search("always true|no rule reads", said.stderr), (folder, said.stderr)
    folder = shutil.copytree(ROOT / "conf/examples/self-hosted", env.folder / "example")
    assert run(CTL, "test", "-c", folder).returncode == 0
    main = folder / "closedloopd.conf"
    main.write_text(main.read_text(encoding="utf-8").replace("nps <= 6", "nps = 6"), encoding="utf-8")
    assert offline(folder).returncode == 78


def warnings(folder: Path, words: str) -> list[str]:
    said = offline(folder)
    assert said.returncode == 0, said.stderr
    return [line for line in said.stderr.splitlines() if words in line]


def test_a_condition_that_is_never_false_gets_a_warning(env: Env):
    always = ["nps <= 10", "nps >= 0 or csat <= 2", "not nps > 10", "csat <= 3 or csat > 3", "nps <= 6 or nps >= 7",
              "territory != 'x' or territory != 'y'", "source != 'relationship' or source != 'staff-entry'",
              "not (nps <= 3 and nps >= 9)", "threatens_to_leave or not threatens_to_leave", "exists nps or not exists nps",
              "comment contains 'a' or comment not contains 'a'", "nps <= 6 and (territory != 'x' or territory != 'y')"]
    fair = ["nps <= 9", "exists id", "exists nps", "nps >= 0 and nps <= 6", "nps <= 6 or nps >= 8", "csat <= 2 or csat >= 3",
            "nps <= 6 or not exists nps", "territory != 'x' or territory != 'X'", "territory != 'x' and territory != 'y'",
            "source = 'relationship'", "comment not contains 'a' or comment not contains 'b'", "threatens_to_leave or not exists comment",
            "nps <= 6 or csat > 2", "not (nps <= 6 or csat <= 2)"]
    rules = "rules = (\n" + ",\n".join(f'{{ name = "r{n}"; when = "{when}"; }}' for n, when in enumerate(always + fair)) + ");"
    found = warnings(checkout(env, rules=rules), "is always true")
    assert [(always + fair)[int(re.search(r'rule "r(\d+)"', line)[1])] for line in found] == always
    assert "nps ranges from 0 to 10" in found[0] and "the part that begins with" in found[-1]


def test_every_kind_of_condition_is_checked_and_on_each_sources_own_scale(env: Env):
    folder = checkout(env, """topics = ( { name = "all"; when = "nps >= 0"; } ); signals = { tell = "joe"; key_accounts = "nps <= 10"; };
        source = { name = "thumbs"; topic = "thumbs"; ignore = "csat <= 1"; complete = "nps <= 10";
                   fields = { id = "id"; customer = "customer"; account = "account"; csat = { at = "up"; scale = [0, 1]; }; }; };""")
    main = folder / "closedloopd.conf"
    main.write_text(main.read_text(encoding="utf-8").replace("exists territory", "severity != 'low' or severity != 'high'"), encoding="utf-8")
    found = "\n".join(warnings(folder, "is always true"))
    for words in ('in topic "all"', "key_accounts is", "complete is", 'ignore is always true for source "thumbs"', "in route 1",
                  'in rule "dissatisfied": the condition is always true for source "thumbs"'):
        assert words in found, (words, found)
    assert len(found.splitlines()) == 6, found


def test_a_source_whose_scores_no_rule_reads_gets_a_warning(env: Env):
    source = """source = { name = "effort"; topic = "effort"; fields = { id = "id"; customer = "customer"; comment = "comment";
        value = { at = "value"; type = "number"; }; ces = { at = "ces"; scale = [1, 7]; }; }; };"""
    for rule, is_unread in {'when = "exists comment"; then = "review";': True, 'when = "value >= 1000 and nps <= 8";': True,
                            'when = "ces >= 7"; then = "thank";': True, "when = \"source = 'relationship' and ces <= 2\";": True,
                            'when = "ces <= 2 and nps <= 8";': True, "when = \"source = 'relationship'\";": True,
                            'when = "ces <= 2";': False, 'when = "ces <= 2 or nps <= 8";': False, 'when = "ces <= 2"; then = "note";': False,
                            "when = \"source = 'Effort' and ces <= 2\";": False, "when = \"source = 'effort'\";": False}.items():
        found = warnings(checkout(env, f'{source} rule = {{ name = "more"; {rule} }};'), "no rule reads")
        assert len(found) == is_unread and all('source "effort" (ces)' in line for line in found), (rule, found)
