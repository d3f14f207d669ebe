"""The polling presets against their mock platforms, as closedloopctl init sets them up."""

from __future__ import annotations

import json
import re
import time
from pathlib import Path

from files.test_init import Terminal, init, sample, values
from files.test_inputs import ctl, run
from harness.core import CTL, Env, eventually, free_port, libconfig
from mocks.survey_platforms import PLATFORMS, PRESETS, SECRET, Platform, iso

DAY = 86400


def platform_start(env: Env, name: str) -> Platform:
    return env.cleanup.enter_context(PLATFORMS[name]())


def source_text(etc: Path) -> str:
    return next((etc / "sources.d").iterdir()).read_text()


def daemon_start(env: Env, platform: Platform, **poll):
    kafka, receivers, etc = env.kafka(), env.receivers(smtp=0), env.folder / "etc"
    done = init(etc, *platform.init_options(env.folder), "--brokers", kafka.bootstrap, "--topic", env.topic(kafka),
                "--rep", "ana@example.com", "--smtp", f"smtp://127.0.0.1:{receivers.ports['smtp']}")
    assert done.returncode == 0 and not any(secret in done.stdout + done.stderr for secret in platform.secrets()), done
    platform.point(etc, **poll)
    settings = {"store": {"sqlite": str(env.folder / "closedloop.db")}, "control": {"socket": str(env.folder / "control.sock")},
                "metrics": {"listen": f"127.0.0.1:{free_port()}"}}
    with open(etc / "closedloopd.conf", "a") as main:
        main.write(libconfig(settings))
    return env.daemon(settings).start(), receivers


def journey(env: Env, name: str, created: float | None = None, facts: tuple[str, ...] = ()) -> None:
    """created: when the responses that later turn bad were begun or offered."""
    platform, etc = platform_start(env, name), env.folder / "etc"
    at, platform.page_size = int(time.time()) - 120, 3
    platform.add(1, 11, 0, "Nobody came", at - 7200, created=at - 9000)
    platform.add(2, 12, 10, "", at, created=created)
    platform.add(3, 13, None, "", at, created=created, is_partial=True)
    platform.add(4, 14, 6, "", at - 3600)
    platform.add(5, 15, 9, "Fine", at - 3600)
    daemon, receivers = daemon_start(env, platform)

    def await_cases(*customers: int) -> dict[str, dict]:
        expected = sorted(map(platform.customer_id, customers))
        eventually(lambda: sorted(case["customer"] for case in daemon.ctl("cases")) == expected, f"cases for {expected}")
        return {case["customer"]: case for case in daemon.ctl("cases")}

    def await_alert(words: str) -> None:
        eventually(lambda: any(words in mail.get_body(("plain",)).get_content() for _, mail in receivers.mails()), f"an alert says {words}")

    case = await_cases(11, 14)[platform.customer_id(11)]
    for words in ("Nobody came", *facts):
        await_alert(words)
    assert (case["mode"], case["window_ends_at"]) == ("live", iso(at - 7200 + DAY, ".000Z")), case
    eventually(lambda: platform.statuses == [200, 200], "one request per page")

    platform.add(2, 12, 1, "It broke again")
    platform.add(3, 13, 2, "Answered at last")
    platform.throttle()
    if platform.token_path:
        platform.expire_tokens()
    platform.point(etc, every="1 second", rate_limit=None)
    daemon.ctl("reload")
    await_cases(11, 12, 13, 14)
    await_alert("It broke again")
    await_alert("Answered at last")
    expected = {f"{platform.field}_responses": 5}
    eventually(lambda: expected.items() <= daemon.ctl("scores", "--period", "all")["total"].items(), f"scores are {expected}")
    assert not any(secret in env.logs() for secret in platform.secrets())


def test_surveymonkey_is_polled(env: Env) -> None:
    journey(env, "surveymonkey", created=time.time() - 40 * DAY)


def test_google_forms_is_polled(env: Env) -> None:
    journey(env, "google-forms", created=time.time() - 40 * DAY)


def test_zendesk_ratings_are_polled(env: Env) -> None:
    journey(env, "zendesk", created=time.time() - 6 * DAY, facts=("Satisfaction: bad", "/agent/tickets/204"))


def test_zendesk_survey_responses_are_polled(env: Env) -> None:
    journey(env, "zendesk-csat", created=time.time() - 27 * DAY, facts=("Rating: 3", "Ticket: 204 http", "/agent/tickets/204"))


def test_salesforce_is_polled(env: Env) -> None:
    journey(env, "salesforce", created=time.time() - 40 * DAY)


def await_requests(platform: Platform, count: int) -> None:
    wanted = platform.requests + count
    eventually(lambda: platform.requests >= wanted, "further polls")


def test_a_long_overlap_opens_no_old_cases(env: Env) -> None:
    platform = platform_start(env, "zendesk-csat")
    for day in range(28):
        platform.add(day, day, 0, "Bad", time.time() - (day + 0.5) * DAY, created=time.time() - 28 * DAY)
    daemon, _ = daemon_start(env, platform, every="1 second")
    await_requests(platform, 3)
    platform.add(20, 20, 0, "Still bad")
    expected = dict.fromkeys(map(platform.customer_id, (0, 1, 2, 20)), "live")
    eventually(lambda: {case["customer"]: case["mode"] for case in daemon.ctl("cases")} == expected, "only recent responses have cases")


def test_a_second_zendesk_rating_of_a_ticket_replaces_the_first(env: Env) -> None:
    platform = platform_start(env, "zendesk")
    platform.item = lambda response, item=platform.item: item(response) | {"ticket_id": 7}
    platform.add(1, 1, 0, "Bad", time.time() - 60)
    daemon, _ = daemon_start(env, platform, every="1 second")
    eventually(lambda: daemon.ctl("cases"), "a case")
    platform.add(2, 1, 10, "Solved")
    eventually(lambda: daemon.ctl("case", 1)["case"].get("outcome") == "withdrawn", "the case is closed")
    await_requests(platform, 4)
    assert daemon.ctl("status")["polls"][0]["produced"] == 2
    assert {"responses": 1, "csat_responses": 1}.items() <= daemon.ctl("scores", "--period", "all")["total"].items()


def test_doctor_counts_the_items_that_could_alert(env: Env) -> None:
    platform = platform_start(env, "surveymonkey")
    platform.item = lambda r, item=platform.item: item(r) | ({} if r.customer else {"recipient_id": "", "metadata": {}})
    daemon, _ = daemon_start(env, platform)

    def finding() -> dict:
        return next(f for f in json.loads(run(CTL, "--json", "doctor", "-c", daemon.config).stdout)["findings"] if f["check"] == "poll")

    platform.add(1, 0, 2, "Late")
    platform.add(2, 0, None, "")
    assert (found := finding())["level"] == "warning" and "1 with a score, 0 with a customer ID, 0 with a phone" in found["words"], found
    platform.add(3, 3, 2, "Late")
    assert (found := finding())["level"] == "ok" and "2 with a score, 1 with a customer ID, 1 with a phone" in found["words"], found


def test_the_defaults_leave_room_in_each_quota(env: Env) -> None:
    for name, per_minute, per_day in (("surveymonkey", 120, 500), ("google-forms", 180, None), ("zendesk", 200, None),
                                      ("zendesk-csat", 200, None), ("salesforce", None, 15000)):
        text = (PRESETS / "polling" / f"{name}.conf").read_text()
        minutes, requests = re.search(r'every = "(\d+) minutes?".*requests = (\d+); per = "1 minute"', text, re.DOTALL).groups()
        assert not per_minute or int(requests) <= per_minute / 2, name
        assert not per_day or 1440 / int(minutes) <= per_day * 0.6, name


def test_skipped_questions_do_not_shift_the_others(env: Env) -> None:
    for name in "surveymonkey", "google-forms", "salesforce", "zendesk-csat":
        platform, etc = platform_start(env, name), env.folder / name
        assert init(etc, *platform.init_options(env.folder)).returncode == 0
        answers = [(0, "Late"), (10, "")] + [(None, "10 days of waiting"), (None, "")] * (platform.field == "nps")
        for number, (score, comment) in enumerate(answers):
            platform.add(number, 7, score, comment)
        results = ctl("map", "test", "-c", etc, name, sample(env, *map(platform.item, platform.responses.values())))
        assert [(read[platform.field], read["comment"] or "", read["customer"]) for read in map(values, results)] == [
            (score and (10 if platform.field == "nps" else 1), comment, platform.customer_id(7)) for score, comment in answers], name


def test_init_polls_only_on_request_and_says_what_is_missing(env: Env) -> None:
    etc, token = env.folder / "etc", env.folder / "token"
    token.write_text(SECRET)
    for options, words in (
            (("--preset", "typeform", "--poll", "1"), "surveymonkey"), (("--poll", "1"), "--preset"),
            (("--preset", "surveymonkey", "--poll", "510"), "--token-file"),
            (("--preset", "surveymonkey", "--token-file", token), "require --poll"),
            (("--preset", "surveymonkey", "--poll", "510", "--token-file", token, "--client-id", "x"), "does not use --client-id"),
            (("--preset", "surveymonkey", "--poll", "https://example.com/r/510", "--token-file", token), "an ID"),
            (("--preset", "zendesk", "--poll", "example", "--token-file", token), "host name"),
            (("--preset", "zendesk", "--poll", "example.zendesk.com", "--token-file", token), "--client-id"),
            (("--preset", "salesforce", "--poll", "0Kd1", "--client-id", "x", "--token-file", token), "--api-host"),
            (("--preset", "google-forms"), "--score")):
        done = init(etc, *options)
        assert done.returncode == 64 and words in done.stderr and not etc.exists(), done
    for name in "surveymonkey", "zendesk":
        assert init(env.folder / name, "--preset", name).returncode == 0
        assert "poll" not in source_text(env.folder / name) and not (env.folder / name / "credentials").exists()


def test_init_in_a_container_reads_the_token_from_standard_input(env: Env) -> None:
    etc, platform = env.folder / "etc", platform_start(env, "surveymonkey")
    for number in 1, 2:
        platform.add(number, number, 9 * (number - 1), "Nobody came")
    page = sample(env, {"data": [platform.item(response) for response in platform.responses.values()]})
    done = run(CTL, "--json", "init", etc, "--container", "--preset", "surveymonkey", "--sample", page, "--poll", "510",
               "--api-host", "api.eu.surveymonkey.com", "--token-file", "-", input=SECRET + "\n")
    assert done.returncode == 0 and '"polls":true' in json.dumps(json.loads(done.stdout), separators=",:"), done
    text, secret = source_text(etc), etc / "credentials" / "surveymonkey"
    assert '"https://api.eu.surveymonkey.com/v3/surveys/510/' in text and '{ file = "credentials/surveymonkey" }' in text and "split" not in text
    assert (secret.read_text(), secret.stat().st_mode & 0o777) == (SECRET + "\n", 0o440)


def test_init_asks_for_ids_and_secrets_on_a_terminal(env: Env) -> None:
    key = platform_start(env, "google-forms").init_options(env.folder)[-1]
    for name, secret, dialog in (
            ("zendesk", SECRET, (("To poll", "example"), ("To poll", "example.zendesk.com"), ("Identifier", "loop"), ("Secret", SECRET), ("[0]", ""))),
            ("google-forms", key.read_text(), (("To poll", "1Xk"), ("JSON key", str(key)), ("of the score", "entry.523934722"), ("of the comment", ""),
                                               ("Scale", "1-5"), ("[2]", "")))):
        etc = env.folder / name
        terminal = Terminal(env, "init", etc, "--preset", name, "--brokers", "127.0.0.1:1", "--topic", "t")
        for prompt, answer in dialog:
            terminal.expect(prompt, answer)
        terminal.accept_mail_without_pages()
        terminal.expect("Write", "")
        terminal.expect("in docs/integrations/polling.md")
        assert terminal.process.wait(60) == 0 and (etc / "credentials" / name).read_text() == secret
    assert re.search(r"csat .*'1f3a9c02'.*\[1, 5\]", source_text(etc)) and "QUESTION_ID" not in source_text(etc)
