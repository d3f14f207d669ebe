"""export and forget find a person and never guess, and a restore does not undo an erasure or an unsubscription."""

from __future__ import annotations

import re
import shutil
import subprocess
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest
from delivery.test_customer_messages import Shop, one_click
from harness.company import Company, complaint
from harness.core import CTL, DAEMON, Env, eventually, raw_line
from harness.postgres import program

from storage.test_restore import replace_database

PETRA = "petra.lang@customer.example"


def person(customer: str | None, name: str, **details: str) -> dict:
    made = complaint(name, "ana", f"{name} of {customer} is upset.", **details)
    made["customer"]["id"] = customer
    return made


def add(company: Company, *responses: dict) -> None:
    count = len(company.ctl("cases")) + len(responses)
    company.kafka.produce(company.topic, list(responses))
    eventually(lambda: len(company.ctl("cases")) == count and company.daemon.is_settled(), "the cases are open")


def run(company: Company, *words: str) -> tuple[int, str]:
    done = subprocess.run([CTL, "-s", company.daemon.socket, *words], capture_output=True, text=True, check=False)
    return done.returncode, " ".join((done.stdout + done.stderr).split())


def erased(company: Company) -> set[int]:
    return {case["number"] for case in company.ctl("cases") if case.get("forgotten_at")}


def test_broken_json_is_erased_however_it_escapes_the_id(env: Env) -> None:
    company = Company(env)
    company.start()
    broken = [raw_line(text) for text in (rb'{"id":"AB\/17","name":"Petra', rb'{"note":"a \" b","mail":"j\u00f6rg@kunde.example', rb'{"id":"AB\/170","')]
    company.kafka.produce_raw(company.topic, broken)
    eventually(lambda: len(company.ctl("dead-letters")) == 3, "all is read")
    for number, who in enumerate(("AB/17", "jörg@kunde.example"), 1):
        code, said = run(company, "forget", "--customer", who)
        assert code == 0 and re.search(rf"dead letters number {number}(?![\d,])", said), said
    company.kafka.produce_raw(company.topic, broken)
    eventually(lambda: len(company.ctl("dead-letters")) == 6, "all is read again")
    assert company.daemon.stop() == 0
    kept = company.daemon.store_copy(env.folder / "copy.db").execute("SELECT value FROM dead_letter WHERE length(value) > 0").fetchall()
    assert [b"170" in bytes(value) for value, in kept] == [True, True], kept


@pytest.mark.parametrize(("maps_customer", "petra", "nadia"),
                         [(True, "--customer guest/r-5", "nadia@example.org"), (False, "--case 5", "without an ID")], ids=["guests", "unmapped"])
def test_only_an_unambiguous_match_is_exported_or_erased(env: Env, maps_customer: bool, petra: str, nadia: str) -> None:
    """Petra's second response and Nadia's have no customer ID. They get one only while the source maps that field."""
    company = Company(env)
    source = company.files["sources.d/survey.conf"]
    source["source.anonymous"] = "case"

    def map_customer(path: str | None) -> None:
        source["source.fields.customer"] = path
        company.configure()
        company.ctl("reload", "--yes")

    company.start()
    add(company, person("C-LANG", "Petra Lang", mail=PETRA, phone="+44 7700 900123"),
        person("C-2", "Tom Berg", mail="office@shop.example"), person("C-3", "Ute Berg", mail="office@shop.example"))
    map_customer("customer.id" if maps_customer else None)
    add(company, person(None, "Nadia Noid", mail="nadia@example.org") | {"response_id": "r-4"},
        person(None, "Petra Lang", phone="07700 900123") | {"response_id": "r-5"})
    map_customer("customer.id")
    add(company, person("ACME", "Al First", mail="al@acme.example"), person("007", "Typo Tim", mail="tmi@example.org"))
    company.kafka.produce(company.topic, [person("ACME", "Bo Second", mail="bo@acme.example")])
    company.kafka.produce_raw(company.topic, [raw_line(f"broken; {text}".encode()) for text in (PETRA.upper(), "Tom Berg", "t@berg.example", "Jo Smith")])
    eventually(lambda: len(company.ctl("dead-letters")) == 4, "all is read")
    company.ctl("correct", 2, "--by", "ana", "--email", "t@berg.example")
    company.ctl("correct", 7, "--by", "ana", "--email", "tim@example.org")

    ambiguous = {"c-lang": ["C-LANG"], "petra lang": ["C-LANG", petra], "(0)7700-900123": ["C-LANG", petra],
                 "Berg": ["C-2", "C-3"], "office@shop.example": ["C-2", "C-3"], "al@acme.example": ["ACME"],
                 "tim@example.org": ["007"], "Frau Petra M. Lang": ["C-LANG"], "7": ["007"],
                 "Smith": ["dead letter 4"]}
    for who, named in ambiguous.items():
        for command in "export", "forget":
            code, said = run(company, command, "--customer", who)
            assert code == 65 and said.startswith("Nothing was") and all(name in said for name in named), said
            assert "upset" not in said
    for unknown in ["C-9"], ["900123"], ["1"], ["c-lang", "--exact"]:
        code, said = run(company, "forget", "--customer", *unknown)
        assert code == 0 and "Nothing was found" in said and "Customer " not in said, said
    assert erased(company) == set()

    assert "Petra Lang of C-LANG is upset" in run(company, "export", "--customer", f"Petra <{PETRA.title()}>")[1]
    code, said = run(company, "forget", "--customer", PETRA)
    assert code == 0 and "Customer C-LANG was erased" in said and "dead letters number 1" in said, said
    assert "NOT ERASED" in said and f"{petra} (matches by phone number" in said, said
    assert erased(company) == {1}
    assert "NOT ERASED" not in run(company, "forget", "--case", "5")[1]
    assert run(company, "forget", "--case", "5") == (66, "case 5 is already erased")
    assert f"{nadia} was erased" in run(company, "forget", "--customer", "nadia@example.org")[1]
    said = run(company, "forget", "--customer", "C-2")[1]
    assert all(words in said for words in ("C-3 (matches by email address; case 3)", "dead letters number 3", "in dead letter 2")), said
    assert "dead letters number 2" in run(company, "forget", "--exact", "--customer", "Tom Berg")[1]
    assert "may belong to several people" in run(company, "forget", "--customer", "ACME", "--plan")[1]
    assert erased(company) == {1, 2, 4, 5}
    stored = b"".join(file.read_bytes() for file in env.folder.rglob("*") if "closedloop.db" in str(file) and file.is_file())
    assert not any(word in stored.lower() for word in (b"petra", b"nadia", b"900123", b"tom berg", b"t@berg"))


def back_up(shop: Shop) -> Path:
    file = shop.env.folder / "backup"
    if shop.daemon.postgresql:
        subprocess.run([program("pg_dump"), "--format=custom", "-d", shop.daemon.postgresql, "-f", file], check=True)
    else:
        shop.ctl("backup", file)
    return file


def sent_since(shop: Shop, count: int) -> str:
    return "".join(str(mail) for _, mail in list(shop.receivers.mails())[count:])


def offline(shop: Shop, *words: str | Path) -> str:
    return subprocess.run([DAEMON, "-c", shop.daemon.config, *words], capture_output=True, text=True, check=True).stdout


@pytest.mark.parametrize("way", ["restore", "damaged", "no journal", "empty first", "postgresql"])
def test_erasures_and_unsubscriptions_survive_a_restore(env: Env, way: str) -> None:
    shop = Shop(env, "postgresql" if way == "postgresql" else "sqlite")
    shop.files["sources.d/survey.conf"] |= {"source.anonymous": "case", "source.start": "earliest"}
    shop.start()
    add(shop, person("C-OLD", "Olga Old", mail="olga@example.org"), person(None, "Nadia Noid"), person("C-STAY", "Stan Stay"))
    backup = back_up(shop)
    if way == "empty first":
        replace_database(env, shop.daemon, None)
        shop.start()
        eventually(lambda: len(shop.ctl("cases")) == 3, "the topic is read again")
    add(shop, person("C-LANG", "Petra Lang", mail=PETRA), person(None, "Nora Noid"),
        person("C-STOP", "Sue Stop", mail="sue@example.org"), person("C-BACK", "Bob Back", mail="bob@example.org"))
    for who in ("--customer", "C-OLD"), ("--case", 2), ("--customer", PETRA), ("--case", 5), ("--customer", "C-BACK"):
        shop.ctl("forget", *who)
    if way == "empty first":
        shop.ctl("unsubscribe", 6, "--by", "ana")
    else:
        assert one_click(shop.mail("sue@example.org", "received")) == 200
    shop.kafka.produce(shop.topic, [person("C-BACK", "Bob Again")])

    if way == "postgresql":
        replace_database(env, shop.daemon, backup)
    else:
        shop.daemon.kill()
        if way == "damaged":
            shop.daemon.store.write_bytes(b"damaged" * 1000)
            Path(f"{shop.daemon.store}-wal").unlink(missing_ok=True)
        if way == "no journal":
            Path(f"{shop.daemon.store}.in-force/erasures.txt").unlink()
        said = offline(shop, "--restore", backup)
        assert {"damaged": "taken from the journal", "empty first": "WARNING"}.get(way, "were carried over") in said, said
        assert not list(env.folder.glob("*-shm"))
    before = len(list(shop.receivers.mails()))
    shop.start()
    shop.kafka.produce(shop.topic, [person("C-NEW", "Sue Anew", mail="sue@example.org")])
    shop.mail("ana@example.com", "Sue Anew")
    assert {case["customer"] for case in shop.ctl("cases")} == {None, "C-STAY", "C-STOP", "C-BACK", "C-NEW"}, "Bob complained again"
    assert erased(shop) == {1, 2} and len(shop.ctl("cases")) == 6
    shop.dropped(6, "stopped" if way == "empty first" else "the customer has unsubscribed")
    shop.mail("otto@example.com", "must be repeated" if way == "empty first" else "known to this machine were kept")
    assert not re.search("Olga|Noid|Petra|Bob Back|To: .*sue@", sent_since(shop, before))


def test_a_lost_machine_says_that_erasures_are_lost_and_takes_them_before_the_start(env: Env) -> None:
    shop = Shop(env)
    state = env.folder / "state"
    state.mkdir()
    shop.main["store.sqlite"] = str(state / "closedloop.db")
    shop.start()
    add(shop, person("C-OLD", "Olga Old"), person("C-STAY", "Stan Stay"))
    backup, ids = back_up(shop), env.folder / "ids.txt"
    add(shop, person("Petra@Customer.example", "Petra Lang"))
    now = datetime.now(UTC)
    ids.write_text(f"{now:%F %R}+00:00 C-OLD\r\n\r\n {now:%FT%R}Z\tpetra@customer.example\r\n"
                   f"{now - timedelta(hours=1):%F %R}+00:00 C-STAY\r\n", encoding="utf-16")
    with pytest.raises(subprocess.CalledProcessError, match="75"):
        offline(shop, "--forget", ids)
    shop.daemon.kill()
    shutil.rmtree(state)

    said = offline(shop, "--restore", backup)
    assert "WARNING: erasures" in said and "--forget" in said and "previous database" not in said, said
    assert "WARNING: erasures" in offline(shop, "--restore", backup), "a second attempt knows no more"
    journal = state / "closedloop.db.in-force/erasures.txt"
    journal.parent.mkdir(exist_ok=True)
    journal.symlink_to(journal.name)  # unreadable, even for root
    with pytest.raises(subprocess.CalledProcessError):
        offline(shop, "--forget", ids)
    assert journal.is_symlink(), "a journal that cannot be read is not replaced"
    journal.unlink()
    assert "recorded: 3" in offline(shop, "--forget", ids)
    ids.write_text("C-STAY\n", encoding="utf-8")
    with pytest.raises(subprocess.CalledProcessError, match="65"):
        offline(shop, "--forget", ids)
    before = len(list(shop.receivers.mails()))
    shop.start()
    shop.kafka.produce(shop.topic, [person("C-NEW", "Nina New")])
    shop.mail("ana@example.com", "Nina New")
    assert [case["customer"] for case in shop.ctl("cases")] == ["C-NEW", "C-STAY", None]
    shop.mail("otto@example.com", "may have been lost and must be repeated")
    assert not re.search("Petra|Olga", sent_since(shop, before))


def test_a_start_keeps_an_unreadable_journal_and_says_so(env: Env) -> None:
    shop = Shop(env)
    shop.start(person("C-LANG", "Petra Lang"))
    [journal] = eventually(lambda: list(env.folder.glob("**/*.in-force/erasures.txt")), "the journal is written")
    assert shop.daemon.stop() == 0
    journal.unlink()
    journal.symlink_to(journal.name)  # unreadable, even for root
    shop.daemon.start()
    eventually(journal.is_file, "a new journal is written")
    assert journal.with_name("erasures.txt.unreadable").is_symlink()
    assert f'could not read the erasure journal: "{journal}"' in env.logs()


def test_the_receipt_names_digests_and_open_commitments(env: Env) -> None:
    company = Shop(env)
    company.main["digest"] = {"readers": ({"to": "ines"},)}
    company.start(person("C-LANG", "Petra Lang"))
    company.ctl("refer", 1, "--by", "ana", "--to", "ben", "--what", "a part", "--due", "2d")
    for options in ("--plan",), ():
        _, receipt = run(company, "forget", "--customer", "C-LANG", *options)
        assert "appointment of ben in case 1" in receipt and "digests to ines" in receipt, receipt


def test_erasing_an_address_covers_a_response_that_was_only_counted(env: Env) -> None:
    company = Company(env)
    company.files["sources.d/survey.conf"]["source.fields.customer"] = None       # or the address would replace the ID
    company.files["sources.d/survey.conf"]["source.anonymous"] = "count"
    company.start()
    company.kafka.produce(company.topic, [person(None, "Petra Lang", mail=PETRA), person(None, "Nadia Noid", mail="nadia@example.org")])
    eventually(lambda: company.daemon.metric("closedloop_responses_total") == 2 and company.daemon.is_settled(), "both are read")
    company.ctl("forget", "--customer", PETRA)
    company.files["sources.d/survey.conf"]["source.anonymous"] = "case"
    company.configure()
    company.ctl("reload", "--yes")
    company.ctl("replay", "--source", "survey", "--since", "1 day")
    assert len(company.ctl("cases")) == 1 and "Petra" not in company.output("case", "1")
