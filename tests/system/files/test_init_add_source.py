"""init --add-source adds a survey to an installation, in new files only."""

from __future__ import annotations

import json
import shutil
import subprocess
from pathlib import Path

import pytest
from harness.core import CTL, DAEMON, Env, eventually, free_port, libconfig, raw_line

from files.test_init import PLATFORMS, Terminal, init, responses, sample
from files.test_init_accounts import AREAS, NAMES, accounts, read, survey
from files.test_init_columns import KNOWN, files, owners
from files.test_inputs import ctl, run


def installation(env: Env, *options, **more) -> Path:
    done = init(env.folder / "etc", "--sample", sample(env, *responses(**more)), *(options or KNOWN))
    assert done.returncode == 0, done
    return env.folder / "etc"


def contents(etc: Path) -> dict[str, bytes | None]:
    return {str(path.relative_to(etc)): path.read_bytes() if path.is_file() else None for path in etc.rglob("*")}


def add(etc: Path, name: str, *options) -> subprocess.CompletedProcess:
    """Also checks that no file has changed, and that the result is valid or nothing was added."""
    before = contents(etc)
    done = run(CTL, "init", etc, "--add-source", name, "--yes", *options)
    assert before.items() <= contents(etc).items(), done
    if done.returncode == 0:
        check = run(DAEMON, "-t", "-c", etc)
        assert check.returncode == 0 and "no rule reads" not in check.stderr, check
    else:
        assert contents(etc) == before, done
    return done


def ratings(env: Env, key: str, scores: range, **more) -> Path:
    return sample(env, *({"id": f"q{score}", "customer_id": f"c{score}", key: score} | more for score in scores))


def flagged(etc: Path, source: str, file: Path) -> list[bool]:
    return [result["verdict"] == "call" for result in ctl("map", "test", "-c", etc, source, file)]


def test_a_running_service_alerts_for_the_added_survey_after_a_reload(env: Env) -> None:
    kafka, receivers = env.kafka(), env.receivers(smtp=0)
    etc = installation(env, "--brokers", kafka.bootstrap, "--topic", env.topic(kafka), "--scale", "0-10",
                       "--rep", "ana@example.com", "--smtp", f"smtp://127.0.0.1:{receivers.ports['smtp']}")
    settings = {"store": {"sqlite": str(env.folder / "closedloop.db")}, "control": {"socket": str(env.folder / "control.sock")},
                "metrics": {"listen": f"127.0.0.1:{free_port()}"}}
    with (etc / "closedloopd.conf").open("a") as main:
        main.write(libconfig(settings))
    daemon = env.daemon(settings).start()
    topic = env.topic(kafka, suffix="visits")
    kafka.produce_raw(topic, [raw_line(json.dumps({"id": f"v{score}", "customer": {"id": f"c{score}", "name": name}, "csat": score}).encode())
                              for name, score in (("Li Wei", 5), ("Marta Reis", 1))])

    done = add(etc, "visits", "--topic", topic, "--alert-recent")
    assert "1 of 2" in done.stdout and "closedloopctl reload --plan" in done.stdout, done
    daemon.ctl("reload")
    eventually(lambda: any("Marta Reis" in mail["Subject"] for _, mail in receivers.mails()), "the rep is alerted")


def test_a_rule_is_added_only_where_the_existing_ones_miss_complaints(env: Env) -> None:
    etc, file = installation(env), ratings(env, "nps", range(11))
    assert 'The rule "dissatisfied" (closedloopd.conf:' in add(etc, "same", "--sample", file).stdout
    assert not (etc / "rules.d").exists()
    add(etc, "strict", "--sample", file, "--threshold", "8")
    assert [sum(flagged(etc, source, file)) for source in ("survey", "same", "strict")] == [7, 7, 9]
    said = add(etc, "lenient", "--sample", file, "--threshold", "4").stdout
    assert "also flags scores above the threshold" in said and "source != 'lenient' and (nps <= 6)" in said, said
    main = etc / "closedloopd.conf"
    main.write_text(main.read_text().replace("nps <= 6", "source != 'lenient' and (nps <= 6)"))
    assert sum(flagged(etc, "lenient", file)) == 5, "the advice can be followed"


def test_a_rule_for_another_scale_does_not_flag_satisfied_customers(env: Env) -> None:
    etc = env.folder / "etc"
    init(etc, "--sample", ratings(env, "csat", range(1, 11)), "--scale", "1-10", "--threshold", "6")
    file = ratings(env, "csat", range(1, 6))
    assert "The score is mapped as site_visit_csat" in add(etc, "site-visit", "--sample", file, "--scale", "1-5").stdout
    assert flagged(etc, "site-visit", file) == [True, True, False, False, False]
    add(etc, "support", "--preset", "zendesk")
    rating = json.loads((PLATFORMS / "zendesk.json").read_text())
    assert flagged(etc, "support", sample(env, rating, json.loads(json.dumps(rating).replace('"bad"', '"good"')))) == [True, False]


def test_the_first_survey_with_comments_gets_the_rule_for_threats(env: Env) -> None:
    etc, file = installation(env), ratings(env, "csat", range(1, 6), comment="We will switch to another supplier.")
    add(etc, "visits", "--sample", file)
    assert flagged(etc, "visits", file) == [True, True, True, True, False]


def test_only_a_response_without_its_own_score_counts_as_unscored(env: Env) -> None:
    (env.folder / "url").write_text("https://hooks.slack.com/services/T0/B0/x\n")
    etc = installation(env, *KNOWN, "--notify", "slack", "--notify-url-file", env.folder / "url", "--url", "https://loop.example.com",
                       contact_me=True, comment="Slow")
    assert "Warning" not in add(etc, "visits", "--sample", ratings(env, "csat", range(1, 6), contact_me=True, comment="Fine")).stdout
    records = ({"csat": 5, "contact_me": True, "comment": "Fine"}, {"contact_me": True}, {"comment": "Nobody came"})
    file = sample(env, *({"id": f"r{i}", "customer_id": f"c{i}"} | record for i, record in enumerate(records)))
    assert flagged(etc, "visits", file) == [False, True, True]


def test_a_rule_that_takes_the_survey_for_unscored_is_named(env: Env) -> None:
    etc = installation(env, contact_me=True)
    main = etc / "closedloopd.conf"
    main.write_text(main.read_text().replace("source = 'survey' and ", ""))
    said = add(etc, "visits", "--sample", ratings(env, "csat", range(1, 6), contact_me=True)).stdout
    assert 'Warning: the rule "wants-a-call" (closedloopd.conf:' in said and "some satisfied customers" in said, said


def test_the_installations_tables_and_routes_apply_to_the_added_survey(env: Env) -> None:
    etc = env.folder / "etc"
    init(etc, "--sample", survey(env, company=NAMES, postcode=("LS1 4AB",) * 4), *KNOWN, *files(env, areas=AREAS), *accounts(env))
    (etc / "sources.d" / "shop.conf").write_text(
        'source = { topic = "shop"; fields = { id = "id"; customer = "c"; nps = "nps"; product = "p";\n'
        '  seats = { at = "plan.size"; type = "number"; }; }; };')
    main = etc / "closedloopd.conf"
    main.write_text(main.read_text().replace("routes = (", """routes = ( { when = "seats > 50 and product != 'x'"; owner = "10002"; },"""))
    file = survey(env, venue=NAMES, q7=("B5 4AA", "B6 2AB", "B7 4AA", "LS1 4AB"), seats=(1, 2, 3, 99))
    done = add(etc, "visits", "--sample", file, "--scale", "0-10")
    assert "3 of 4 sampled responses matched" in done.stdout and "this source lacks: product." in done.stdout, done
    assert owners(etc, file, "visits") == ["10001", "10004", "10004", "10002"]
    assert (float(read(etc, file, "visits")[0]["value"]), read(etc, file, "visits")[0]["region"]) == (335000, "Midlands")
    done = add(etc, "usd", "--sample", survey(env, spend=("$ 900",) * 4), "--scale", "0-10", "--value", "spend")
    assert done.returncode == 78 and "amounts are never converted" in done.stderr, done


def test_every_preset_can_be_added_twice(env: Env) -> None:
    etc = installation(env)
    for preset in sorted((Path(__file__).parents[3] / "conf" / "presets").glob("*.conf")):
        options = ("--preset", preset.stem, *("--score", "1f3a9c02") * (preset.stem == "google-forms"))
        for name in (preset.stem, f"{preset.stem}-2"):
            done = add(etc, name, *options)
            assert done.returncode == 0, done


def test_webhooks_and_polling_get_credentials_of_their_own(env: Env) -> None:
    etc = installation(env, *KNOWN, "--webhook", "token", "--url", "https://loop.example.com")
    done = add(etc, "forms", "--preset", "typeform", "--webhook", "typeform")
    assert "https://loop.example.com/intake/forms" in done.stdout and "credentials/forms-webhook" in done.stdout, done
    (env.folder / "token").write_text("secret\n")
    add(etc, "monkey", "--preset", "surveymonkey", "--poll", "512345678", "--token-file", env.folder / "token")
    assert (etc / "credentials/monkey").stat().st_mode & 0o777 == 0o440
    done = add(etc, "desk", "--preset", "zendesk", "--poll", "example.zendesk.com")
    assert done.returncode == 64 and "OAuth client" in done.stderr, done


@pytest.mark.parametrize(("name", "options", "code", "reason"), [
    ("Survey", (), 73, 'a source named "survey" already exists'),
    ("taken", (), 73, "rules.d/taken.conf"),
    ("../up", (), 64, "must be a name"),
    ("staff-entry", (), 78, "reserved"),
    ("visits", ("--topic", "t"), 64, 'already read by source "survey"'),
    ("visits", ("--accounts", "crm.csv"), 64, "cannot be used with --add-source"),
    ("visits", ("--webhook", "token"), 78, "webhook requires a listener"),
    ("visits", ("--score", "nothing"), 65, "the sample has no"),
])
def test_a_refusal_leaves_nothing_behind(env: Env, name: str, options: tuple, code: int, reason: str) -> None:
    etc = installation(env)
    (etc / "rules.d").mkdir()
    (etc / "rules.d/taken.conf").write_text("# Reserved.\n")
    done = add(etc, name, "--sample", ratings(env, "csat", range(1, 6)), *options)
    assert done.returncode == code and reason in done.stderr, done


def test_a_missing_or_broken_installation_is_named(env: Env) -> None:
    etc = installation(env)
    assert "--add-source NAME" in init(etc, "--preset", "typeform").stderr
    (etc / "sources.d/survey.conf").write_text("source = {\n  name = ;\n")
    assert "sources.d/survey.conf:2" in add(etc, "forms", "--preset", "typeform").stderr
    shutil.rmtree(etc)
    assert "without --add-source" in add(etc, "forms", "--preset", "typeform").stderr and not etc.exists()


@pytest.mark.parametrize("is_broken_meanwhile", [False, True])
def test_a_terminal_asks_only_about_the_survey(env: Env, *, is_broken_meanwhile: bool) -> None:
    etc = installation(env)
    terminal = Terminal(env, "init", etc, "--add-source", "visits", "--sample", ratings(env, "csat", range(1, 6)), "--brokers", "k:2")
    for prompt, answer in (("ignored: --brokers", None), ("[visits]", "t"), ("already read", None), ("[visits]", ""), ("[1-5]", ""), ("[2]", "3"),
                           ("Write the configuration?", None)):
        terminal.expect(prompt, answer)
    if is_broken_meanwhile:
        (etc / "people.csv").write_text("<html>")
    terminal.expect("[yes]", "")
    assert terminal.process.wait() == (78 if is_broken_meanwhile else 0)
    assert (etc / "rules.d").exists() == (etc / "sources.d/visits.conf").exists() != is_broken_meanwhile
