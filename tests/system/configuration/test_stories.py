"""Stories beside the rules: closedloopctl test plays them, a reload is refused when one fails, a start never is."""

from __future__ import annotations

import json
import os
import shutil
import signal
import subprocess
from contextlib import suppress
from pathlib import Path

from harness.chats import page
from harness.core import CTL, DAEMON, CtlError, Env, eventually

CONF = Path(__file__).resolve().parents[3] / "conf"
FRIDAY = "at Fri 2026-11-13 17:00 Europe/London\n"
ANSWER = FRIDAY + 'answer r-1 customer=007 territory=UKI nps=2 comment="Nobody came."\n'
ANAS = ANSWER + 'expect ana gets alert\nexpect it says "Nobody came."\n'


def played(folder: Path) -> dict[str, dict]:
    done = subprocess.run([CTL, "--json", "test", "-c", folder], capture_output=True, text=True, check=False)
    assert done.stdout, done.stderr
    results = json.loads(done.stdout)
    assert done.returncode == (78 if results["failed"] else 0)
    return {story["file"].removeprefix("stories.d/"): story for story in results["stories"]}


def test_the_stories_that_are_shipped_hold(env: Env) -> None:
    first = shutil.copytree(CONF, env.folder / "first")
    assert not played(first), "nobody's first change of people.csv is refused because of Ben"
    main = first / "closedloopd.conf"
    main.write_text(main.read_text(encoding="utf-8").replace('"shadow"', '"live"'), encoding="utf-8")
    for story in first.glob("stories.d/*.off"):
        story.rename(story.with_suffix(""))
    for folder in (first, *(table.parent for table in first.glob("examples/*/people.csv"))):
        shutil.copytree(CONF / "holidays", folder / "holidays", dirs_exist_ok=True)
        results = played(folder).values()
        assert results and all(story["passed"] for story in results), results


def test_a_story_says_why_it_fails(env: Env) -> None:
    stories = {  # what it says when it fails; "": it holds
        "roles": (ANSWER + "expect owner gets alert\nowner contacts by phone: spoke\nexpect case 1 customer is 007", ""),
        "outage": (ANAS + "the service is down until Sat 09:00\nexpect ana gets reminder at Sat 09:00", ""),
        "link": (ANAS + 'expect it does not say "closedloopctl"', ""),
        "late": (FRIDAY + 'answer r-1 customer=c territory=UKI csat=1 submitted="2026-11-13 16:00"\nexpect ana gets alert\n'
                 "expect case 1 rule is dissatisfied\nexpect case 1 window is Sat 2026-11-14 16:00", ""),
        "notepad": ("\ufeff" + ANAS.replace("\n", "\r\n"), ""),
        "release": ("release 0.4.0\n" + ANAS, ""),
        "unreachable": (ANSWER.replace("answer", "deliveries to hook-ana fail temporarily\ndeliveries to hook-joe fail temporarily\nanswer")
                        + "anything may happen\nafter 1 hour\nana closes as duplicate\nafter 20 days", ""),
        "no-excuse": ("release 0.4.0\n" + ANAS + 'expect it does not say "Nobody came."', 'expected it not to say "Nobody came."'),
        "role": (ANSWER + "expect manager gets alert", ":3: expected manager gets alert, got ana gets alert"),
        "early": (ANAS + "expect ana gets reminder at 23:00", "scheduled: ana gets reminder at Fri 2026-11-13 23:00"),
        "more": (ANSWER, "expected nothing else, got ana gets alert"),
        "words": (ANAS + 'expect it says "nps=2"', 'expected it to say "nps=2", but it says:\n    > '),
        "happy": (FRIDAY + "answer r-1 customer=c nps=9\nexpect case 1 is open", "The last response was satisfied"),
        "field": (FRIDAY + "answer r-1 npss=2", 'has no field "npss"; it has id, '),
        "message": (ANSWER + "expect ana gets alret", 'did you mean "alert"?'),
        "option": (ANSWER + "expect ana gets alert at=03:00", '"at=" is not valid in this statement'),
        "sentence": (FRIDAY + "ana dances", '"ana dances" is not a scenario statement'),
        "timeless": ("answer r-1 nps=2", "a scenario must begin with a time"),
        "others": (FRIDAY + "reload ../../etc", "uses the configuration that contains it"),
        "endless": (ANSWER + "after 3650 days\n" * 9, "scenario is too large"),
        "flood": (FRIDAY + "every day 999999999999 answers unhappy=999999999999\n1 day passes", "scenario is too large"),
    }
    env.config("127.0.0.1:1", "answers", None, {f"stories.d/{name}.scn": text for name, (text, _) in stories.items()} | {
        "stories.d/saved.scn.txt": ANAS, "stories.d/aside.scn.off": "ana dances", "closedloopd.conf": {"web": page(env)},
        "sources.d/survey.conf": {"source.fields.nps.at": "answers[field.ref='nps'].number",
                                  "source.fields.comment.at": "answers[field.ref='why'].text",
                                  "source.fields.csat.at": "pages[2].stars"}})
    (env.folder / "hook.key").unlink()  # who writes stories may read no secret
    before = sorted(env.folder.rglob("*"))
    results = played(env.folder / "etc")
    assert "must end in .scn" in results.pop("saved.scn.txt")["words"] and len(results) == len(stories)
    for name, (_, words) in stories.items():
        assert results[f"{name}.scn"]["passed"] == (not words) and words in results[f"{name}.scn"]["words"], results[f"{name}.scn"]
    assert sorted(env.folder.rglob("*")) == before


def test_a_story_that_fails_refuses_a_reload_and_no_start(env: Env) -> None:
    kafka, receivers = env.kafka(), env.receivers()
    topic = env.topic(kafka)
    daemon = env.daemon(env.config(kafka, topic, receivers, {"stories.d/uki.scn": ANAS})).start()
    assert daemon.ctl("test")["passed"] == 1 and daemon.ctl("reload")["loaded"]

    territories = daemon.config.with_name("territories.csv")
    territories.write_text(territories.read_text().replace("UKI,ana", "UKI,ben"))
    why = "stories.d/uki.scn:3: expected ana gets alert, got ben gets alert"
    for verb in ("test", "reload", "reload --plan", "reload --yes"):
        try:
            raise AssertionError(daemon.ctl(*verb.split()))
        except CtlError as error:
            assert error.code == 78 and why in str(error), error
    checked = subprocess.run([DAEMON, "-t", "-c", daemon.config], capture_output=True, text=True, check=False)
    assert checked.returncode == 78 and why in checked.stderr, checked
    kafka.produce(topic, [{"response_id": "real", "customer": {"id": "c"}, "account": {"territory": "UKI"}, "answers": {"nps": 2}}])
    alert, = eventually(lambda: list(receivers.records("http")), "the first message that is sent at all")
    case = json.loads(alert["body"])["data"]["case"]
    assert (case["number"], case["owner"]["id"]) == (1, "ana")
    assert daemon.stop() == 0
    daemon.start()
    eventually(lambda: "started with failing scenario tests" in env.logs(), "the journal says so")


def test_a_story_that_failed_at_the_start_only_warns_until_it_passes(env: Env) -> None:
    kafka = env.kafka()
    worded = ANSWER + 'expect owner gets alert\nexpect it says "the wording of an earlier release"\n'
    daemon = env.daemon(env.config(kafka, env.topic(kafka), None, {"stories.d/uki.scn": ANAS, "stories.d/words.scn": worded})).start()
    territories, story = daemon.config.with_name("territories.csv"), daemon.config.parent / "stories.d/words.scn"
    warning = "warning: stories.d/words.scn has been failing since the daemon started"

    def check() -> tuple[int, str]:
        said, checked = daemon.ask("reload"), subprocess.run([DAEMON, "-t", "-c", daemon.config], capture_output=True, text=True, check=False)
        assert said["exit"] == checked.returncode and (warning in checked.stderr) == (warning in said["data"]["words"])
        return said["exit"], said["data"]["words"]

    for _ in range(2):
        code, words = check()
        assert code == 0 and warning in words and daemon.ask("test")["exit"] == 78
    original = territories.read_text()
    territories.write_text(original.replace("UKI,ana", "UKI,ben"))
    code, words = check()
    assert code == 78 and "uki.scn:3" in words and "words.scn:" not in words

    territories.write_text(original)
    story.write_text(ANAS)
    code, words = check()
    assert code == 0 and warning not in words
    story.write_text(worded)
    assert check()[0] == 78


def test_stories_that_hang_or_crash_hold_up_no_alert(env: Env) -> None:
    kafka, receivers = env.kafka(), env.receivers()
    topic = env.topic(kafka)
    daemon = env.daemon(env.config(kafka, topic, receivers)).start()
    daemon.config.with_name("stories.d").mkdir()
    for number in range(500):
        (daemon.config.parent / f"stories.d/{number}.scn").write_text(ANSWER + "after 3650 days\n")

    def player() -> int:
        for path in Path("/proc").glob("[0-9]*"):
            with suppress(OSError):
                if (path / "cmdline").read_bytes().endswith(f"--stories\0{daemon.config}\0".encode()):
                    return int(path.name)
        return 0

    def reloading() -> subprocess.Popen:
        asks = subprocess.Popen([CTL, "-s", daemon.socket, "reload"], stderr=subprocess.PIPE, text=True)
        os.kill(eventually(player, "the stories are being played"), signal.SIGSTOP)
        return asks

    asks = reloading()
    kafka.produce(topic, [{"response_id": "r-1", "customer": {"id": "c-1"}, "answers": {"nps": 2}}])
    eventually(lambda: list(receivers.records("http")), "the alert has arrived")
    assert asks.poll() is None
    os.kill(player(), signal.SIGKILL)
    assert "the test process exited early" in asks.communicate()[1] and asks.returncode == 75
    asks = reloading()
    assert daemon.stop() == 0 and "the service is stopping" in asks.communicate()[1]
    eventually(lambda: not player(), "their process has ended with the daemon")
