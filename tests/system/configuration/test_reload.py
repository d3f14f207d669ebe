"""What a new configuration may change at once, and what says so before it does: reload, its plan, closedloopd -t."""

from __future__ import annotations

import json
import signal
import subprocess

from harness.core import CTL, DAEMON, PEOPLE, Env, answers, eventually, person

REPS = [person(f"rep-{i}", f"Rep {i}", channels="hook-ana", manager="joe", director="ines") for i in range(8)]
AREAS = [{"territory": f"AREA-{i}", "owner": f"rep-{i}", "from": "", "until": ""} for i in range(8)]


def crew(env: Env):
    """Twelve people, and a case of rep-0's."""
    kafka, receivers = env.kafka(), env.receivers()
    topic = env.topic(kafka)
    daemon = env.daemon(env.config(kafka, topic, receivers, {"people.csv": PEOPLE + REPS, "territories.csv": AREAS,
                                                             "closedloopd.conf": {"operators": ["ines"]}})).start()
    made = answers(1)[0]
    made["answers"] = {"nps": 2}
    made["account"]["territory"] = "AREA-0"
    kafka.produce(topic, [made])
    receivers.await_records(1)
    eventually(daemon.is_settled, "rep-0 was told")
    return daemon, receivers


def cut(env: Env, name: str, lines: int) -> str:
    """An export that ended too soon, at the end of a line. Returns what it was."""
    path = env.folder / "etc" / name
    whole = path.read_text(encoding="utf-8")
    path.write_text("".join(whole.splitlines(keepends=True)[:lines]), encoding="utf-8")
    return whole


def ctl(daemon, *arguments):
    return subprocess.run([str(CTL), "-s", daemon.socket, *arguments], capture_output=True, text=True, check=False)


def test_half_an_export_hands_no_case_over_neither_by_a_reload_nor_by_a_restart(env: Env):
    daemon, receivers = crew(env)
    cut(env, "people.csv", 5)
    cut(env, "territories.csv", 1)
    refused = ctl(daemon, "reload")
    assert refused.returncode == 78 and "8 of 12 removed" in refused.stderr and "reload --yes" in refused.stderr, refused
    plan = ctl(daemon, "reload", "--plan")
    assert plan.returncode == 0 and "1 will be reassigned: 1 of rep-0" in plan.stdout, plan
    daemon.send(signal.SIGHUP)
    eventually(lambda: daemon.log_tail().count("closedloopctl reload --yes") == 2, "the log says what to type")
    daemon.kill()
    daemon.start()
    status = daemon.ctl("status")
    assert not status["well"] and "people" in status["troubles"][0]["words"], status
    assert daemon.ctl("case", 1)["case"]["owner"] == "rep-0"
    receivers.await_records(2)
    eventually(daemon.is_settled, "that Ines was told is on record")
    daemon.kill()
    daemon.start()
    eventually(daemon.is_settled, "all is told")
    told = [json.loads(record["body"])["data"]["recipient"]["id"] for record in receivers.records()]
    assert told == ["rep-0", "ines"], "operators hear of it, once, and nobody else"
    env.fault("Configuration: an export of people was cut off, then the service was restarted", within=60,
              over="mend the file and reload, or closedloopctl reload --yes",
              noticed="closedloopctl status says who is missing; they and their cases stay as they were",
              logged="configuration was partly rejected")
    assert daemon.ctl("reload", "--yes")["loaded"]
    eventually(lambda: daemon.ctl("case", 1)["case"]["owner"] == "joe", "it was meant")
    assert daemon.ctl("status")["well"]
    assert daemon.stop() == 0


def test_a_list_that_cannot_be_read_stops_no_service_that_was_running(env: Env):
    daemon, _ = crew(env)
    whole = cut(env, "people.csv", 3)       # ana's manager, joe, is nobody now
    daemon.kill()
    daemon.start()
    trouble = daemon.ctl("status")["troubles"][0]
    assert "people" in trouble["words"] and "joe" in trouble["words"], trouble
    assert daemon.ctl("case", 1)["case"]["owner"] == "rep-0"
    (env.folder / "etc" / "people.csv").write_text(whole, encoding="utf-8")
    assert daemon.ctl("reload")["loaded"] and daemon.ctl("status")["well"]
    assert daemon.stop() == 0
    env.fault("Configuration: a mistake in people.csv, then the service was restarted", within=60, over="mend the file and reload",
              noticed="closedloopctl status says what is wrong; the lists of before go on",
              logged="configuration was partly rejected")


def test_what_becomes_of_messages_is_said_alike_by_the_daemon_and_by_files_that_are_not_live(env: Env):
    kafka = env.kafka()
    daemon = env.daemon(env.config(kafka, env.topic(kafka))).start()
    (env.folder / "hook.key").rename(env.folder / "hook.away")      # a trial needs no secret
    one, several = answers(1)[0], answers(3)
    one["answers"] = {"nps": 2}
    several[1]["answers"] = {"nps": 1, "reason": "two\nlines, [one} brace"}
    texts = {"one": json.dumps(one, indent=2), "list": json.dumps(several, indent=1), "broken": '{"response_id": ',
             "lines": "\ufeff" + "\r\n".join(map(json.dumps, several)) + "\r\n"}
    for name, text in texts.items():
        path = env.folder / name
        path.write_text(text, encoding="utf-8")
        live = ctl(daemon, "map", "test", "survey", str(path))
        trial = [str(CTL), "map", "test", "survey", "-", "-c", str(env.folder / "etc")]
        done = subprocess.run(trial, input=text, capture_output=True, text=True, check=False)
        assert (done.returncode, done.stdout, done.stderr) == (live.returncode, live.stdout, live.stderr), name
        assert done.returncode == (65 if name == "broken" else 0), done
        if name in ("list", "lines"):
            assert "3 records: " in done.stdout and len(daemon.ctl("map", "test", "survey", path)) == 3, done
    rules = env.folder / "etc" / "rules.d" / "50-everybody.conf"
    rules.write_text(rules.read_text(encoding="utf-8").replace("nps <= 6", "nps <= 1"), encoding="utf-8")
    done = subprocess.run(trial[:-3] + [str(env.folder / "one"), *trial[-2:]], capture_output=True, text=True, check=True)
    assert "verdict   satisfied" in done.stdout and "verdict   call" in ctl(daemon, "map", "test", "survey", str(env.folder / "one")).stdout
    assert daemon.stop() == 0


def test_a_policy_that_was_changed_without_a_new_version_is_said_by_the_check_while_the_service_runs(env: Env):
    daemon, _ = crew(env)
    check = [str(DAEMON), "-t", "-c", str(daemon.config)]
    assert "policies.d" not in subprocess.run(check, capture_output=True, text=True, check=True).stderr
    policy = env.folder / "etc" / "policies.d" / "one-day.conf"
    policy.write_text(policy.read_text(encoding="utf-8").replace("24 hours", "12 hours"), encoding="utf-8")
    for _ in range(2):
        done = subprocess.run(check, capture_output=True, text=True, check=False)
        assert done.returncode == 78 and "policies.d/one-day.conf:" in done.stderr, done
        assert "version = 2;" in done.stderr, done
        if daemon.is_ready():
            assert daemon.stop() == 0   # and it is said of a service that is down
    daemon.start()
    assert "version = 2;" in daemon.ctl("status")["troubles"][0]["words"], "it goes on with the policy as it was"
    policy.write_text(policy.read_text(encoding="utf-8").replace("version = 1", "version = 2"), encoding="utf-8")
    assert "policies.d" not in subprocess.run(check, capture_output=True, text=True, check=True).stderr
    assert daemon.ctl("reload")["loaded"] and daemon.ctl("status")["well"]
    assert daemon.stop() == 0
    env.fault("Configuration: a policy was changed without a new version, then the service was restarted", within=60,
              over="give it a new version and reload",
              noticed="closedloopd -t and closedloopctl status say what to write; the policy goes on as it was",
              logged="configuration was partly rejected")


def test_a_warning_is_said_by_the_check_by_a_reload_and_in_the_log_and_refuses_nothing(env: Env):
    daemon, _ = crew(env)
    source = env.folder / "etc" / "sources.d" / "survey.conf"
    source.write_text(source.read_text(encoding="utf-8").replace("customer = ", "customer_id = "), encoding="utf-8")
    said = 'field "customer_id" is treated as a custom field; did you mean the built-in field "customer"'
    done = subprocess.run([str(DAEMON), "-t", "-c", str(daemon.config)], capture_output=True, text=True, check=True)
    assert said in done.stderr, done
    done = ctl(daemon, "reload")
    assert done.returncode == 0 and said in done.stdout + done.stderr, done
    assert said in daemon.log.read_text(encoding="utf-8"), daemon.log_tail()
    assert daemon.stop() == 0
