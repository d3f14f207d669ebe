"""closedloopctl init maps the account's value, so that a new installation has revenue figures."""

from __future__ import annotations

from pathlib import Path

import pytest
from harness.core import Env, eventually, free_port, libconfig

from files.test_init import Terminal, init, sample, values
from files.test_inputs import ctl

KAFKA = ("--brokers", "127.0.0.1:1", "--topic", "t")


def records(**more: object) -> list[dict]:
    """Two people each at four accounts; the first six are dissatisfied."""
    accounts = [{"name": f"Firm {n}", "seats": 11 * n, "annual_revenue": 1200 * n} for n in (1, 1, 2, 2, 3, 3, 4, 4)]
    return [
        {"id": f"r{i}", "customer_id": f"c{i}", "nps": score, "account": accounts[i]} | more
        for i, score in enumerate((2, 3, 0, 1, 4, 5, 9, 10))
    ]


def source(etc: Path) -> str:
    return (etc / "sources.d" / "survey.conf").read_text()


def dialogue(env: Env, etc: Path, *given: dict) -> Terminal:
    return Terminal(env, "init", etc, "--sample", sample(env, *given), *KAFKA, "--scale", "0-10", "--threshold", "6")


def test_the_value_gives_revenue_once_per_account_in_its_currency(env: Env) -> None:
    kafka, receivers, etc = env.kafka(), env.receivers(smtp=0), env.folder / "etc"
    topic, given = env.topic(kafka), records(currency="EUR")
    kafka.produce(topic, given)
    options = ("--brokers", kafka.bootstrap, "--topic", topic, "--smtp", f"smtp://127.0.0.1:{receivers.ports['smtp']}")
    done = init(etc, *options, "--alert-recent", "--value", "account.annual_revenue")
    assert done.returncode == 0 and "--value" not in done.stdout, done
    settings = {
        "store": {"sqlite": str(env.folder / "closedloop.db")},
        "control": {"socket": str(env.folder / "control.sock")},
        "metrics": {"listen": f"127.0.0.1:{free_port()}"},
    }
    with open(etc / "closedloopd.conf", "a") as main:
        main.write(libconfig(settings))
    daemon = env.daemon(settings).start()
    eventually(lambda: len(daemon.ctl("cases")) == 6, "the dissatisfied customers have cases")
    accounts = daemon.ctl("accounts")
    found = [(row["account"], row["value"], row["currency"], row["status"]) for row in accounts]
    assert found == [(f"Firm {n}", 1200 * n, "EUR", "at_risk") for n in (3, 2, 1)]
    report = daemon.ctl("report")
    assert (report["all"]["at_risk"]["value"], report["currency"]) == (7200, "EUR")


@pytest.mark.parametrize(
    ("heading", "cell", "options", "unit", "amount"),
    [
        ("Umsatz (TEUR)", "1.200", (), "kEUR", 1200),
        ("Revenue", "£1,200", (), "GBP", 1200),
        ("Revenue", "1,200", (), None, 1200),
        ("Revenue", "1.200,50", ("--currency", "CHF"), "CHF", 1200.5),
    ],
)
def test_amounts_are_read_as_the_sample_writes_them(env: Env, heading, cell, options, unit, amount) -> None:
    file, etc = env.folder / "sample.csv", env.folder / "etc"
    file.write_text(f"id;customer id;nps;{heading}\nr1;c1;2;{cell}\nr2;c2;9;{cell}\n")
    result = ctl("init", etc, "--sample", file, "--value", heading, *options)
    assert heading in result["value"] and result["currency"] == unit
    assert float(values(ctl("map", "test", "-c", etc, "survey", file)[0])["value"]) == amount


def test_what_would_distort_the_figures_is_named(env: Env) -> None:
    mixed = [record | {"currency": ("EUR", "USD")[i % 2]} for i, record in enumerate(records())]
    options = ("--value", "account.annual_revenue", "--account", "none")
    done = init(env.folder / "etc", "--sample", sample(env, *mixed), *options)
    assert all(words in done.stdout for words in ("several currencies", "(--currency)", "(--account)")), done


def test_a_wrong_path_is_refused(env: Env) -> None:
    file, etc = sample(env, *records()), env.folder / "etc"
    for path, words in (
        ("revenue", 'the sample has no "revenue"'),
        ("account.name", "account.name contains no numbers"),
        ("account", "account contains no numbers"),
        ("nps", "nps is the score"),
    ):
        done = init(etc, "--sample", file, "--value", path)
        assert done.returncode == 65 and f"--value: {words}" in done.stderr and not etc.exists(), done
    assert init(etc, "--sample", file, "--currency", "EUR").returncode == 64


@pytest.mark.parametrize("options", [(), ("--value", "none")])
def test_without_a_value_init_shows_the_line_to_add(env: Env, options) -> None:
    file, etc = sample(env, *records()), env.folder / "etc"
    line = init(etc, "--sample", file, *options).stdout.partition("with your own currency:\n")[2].splitlines()[0]
    assert "value " not in source(etc)
    (etc / "sources.d" / "survey.conf").write_text(source(etc).replace("fields = {", f"fields = {{\n{line}"))
    assert values(ctl("map", "test", "-c", etc, "survey", file)[0])["value"] == 1200


def test_the_dialogue_proposes_a_value_and_accepts_none(env: Env) -> None:
    for answer in "", "none":
        etc = env.folder / f"etc{answer}"
        terminal = dialogue(env, etc, *records())
        terminal.expect("account.seats")
        terminal.expect("or none [account.annual_revenue]", "account.name")
        terminal.expect("Please choose a field with amounts", answer)
        if not answer:
            terminal.expect("Currency", "EUR")
        terminal.accept_mail_without_pages()
        terminal.expect("Write the configuration?", "")
        assert terminal.process.wait(60) == 0
        assert ('"account.annual_revenue"; type = "number"; unit = "EUR"' in source(etc)) == (not answer)
