"""Further ordinary forms of secrets, names, tables, calendars and init samples; see also test_inputs.py."""

from __future__ import annotations

import json

from harness.core import CTL, DAEMON, Env, answers, libconfig
from mocks.schema_registry import SchemaRegistry
from web.test_api import System

from files.test_init import init, sample, values
from files.test_inputs import BASE, Company, checked, configured, ctl, rehearsed, run


def edited(name: str, old: str, new: str) -> dict:
    text = (BASE / name).read_text()
    assert old in text
    return {name: text.replace(old, new, 1)}


def appended(name: str, text: str) -> dict:
    return {name: (BASE / name).read_text() + text}


def company_with_tokens(env: Env, tokens: list[tuple[bytes, dict]]) -> Company:
    api = tuple({"name": f"t{i}", "scope": "read", "token": {"file": f"t{i}"}} | more for i, (_, more) in enumerate(tokens))
    files = {f"t{i}": content for i, (content, _) in enumerate(tokens)}
    company = Company(env, files | appended("closedloopd.conf", libconfig({"api": {"tokens": api}})))
    company.send([{}, {"territory": "BR-S"}])
    return company


def api_client(company: Company, token: str) -> System:
    return System(company.main.read_text().partition('"http://')[2].partition('"')[0], token)


def visible_cases(company: Company, token: str) -> list[int]:
    return sorted(case["number"] for case in api_client(company, token).ask("cases").said)


def test_secret_files_saved_on_windows(env: Env) -> None:
    forms = [("\r\n", "ascii"), ("\n\n  \n", "ascii"), ("", "utf-8-sig"), ("\r\n", "utf-16")]
    company = company_with_tokens(env, [((str(i) * 32 + end).encode(encoding), {}) for i, (end, encoding) in enumerate(forms)])
    for i in range(len(forms)):
        assert visible_cases(company, str(i) * 32) == [1, 2], forms[i]


def test_tokens_name_people_and_territories_like_tables(env: Env) -> None:
    company = company_with_tokens(env, [(b"a" * 32, {"person": "Ben@example.com"}), (b"b" * 32, {"territory": "uki"})])
    expected = [case["number"] for case in company.daemon.ctl("cases", "--owner", "ben")]
    assert len(expected) == 1 and visible_cases(company, "a" * 32) == visible_cases(company, "b" * 32) == expected


def test_a_territory_filter_finds_cases_from_before_and_after_the_table_listed_it(env: Env) -> None:
    company = company_with_tokens(env, [(b"a" * 32, {"territory": "nordics"})])
    company.send([{"territory": "nordics"}])
    with (company.main.parent / "territories.csv").open("a") as table:
        table.write("NORDICS,ben,,\n")
    company.daemon.ctl("reload", "--yes")
    company.send([{"territory": "nordics"}])
    for order in (), ("--sort", "urgent"):
        found = company.daemon.ctl("cases", "--territory", "nordics", *order)
        assert sorted(case["territory"] for case in found) == ["NORDICS", "nordics"], order
    assert visible_cases(company, "a" * 32) == [3, 4]
    assert [api_client(company, "a" * 32).ask(f"cases/{number}").status for number in (1, 3, 4)] == [404, 200, 200]


def test_map_test_names_a_file_that_is_missing(env: Env) -> None:
    for where in ("-s", env.folder / "none.sock", "map", "test"), ("map", "test", "-c", BASE):
        done = run(CTL, *where, "s", env.folder / "typo.json")
        assert done.returncode == 66 and "typo.json" in done.stderr, done


def test_map_test_lists_the_keys_if_the_split_path_is_missing(env: Env) -> None:
    etc = configured(env, edited("closedloopd.conf", '"answers";', '"answers"; split = "data.responses";'))
    (env.folder / "page.json").write_text('{"data": {"items": [], "next_page": 2}}')
    done = run(CTL, "map", "test", "-c", etc, "s", env.folder / "page.json")
    assert done.returncode == 65 and "items" in done.stderr and "next_page" in done.stderr, done


def test_map_test_lists_the_keys_once_for_many_records(env: Env) -> None:
    for record in {"id": "r-1", "stars": 1}, {"stars": 1}:
        (env.folder / "many.jsonl").write_text(f"{json.dumps(record)}\n" * 3)
        done = run(CTL, "map", "test", "-c", BASE, "s", env.folder / "many.jsonl")
        assert (done.stdout + done.stderr).count("stars") == 1, done


def test_the_daemon_takes_the_configuration_directory(env: Env) -> None:
    etc = configured(env, {})
    by_file, by_directory = (run(DAEMON, "-T", "-c", where) for where in (etc / "closedloopd.conf", etc))
    assert by_directory.returncode == 0 and by_directory.stdout == by_file.stdout, by_directory


def test_a_unit_leader_is_found_by_name(env: Env) -> None:
    for leader, is_known in ("JOE", True), ("Marsh, Joe", True), ("Joe Moss", False):
        done = checked(env, edited("closedloopd.conf", '"South";', f'"South"; leader = "{leader}";'))
        assert done.returncode == 0 and ("is not in people.csv" not in done.stderr) == is_known, done


def test_owners_as_hr_systems_write_them(env: Env) -> None:
    expected = rehearsed(env, {})
    for owner in "OKOYE Ben", "Ben Okoye (ben)", "Ben Okoye (ben@example.com)":
        assert rehearsed(env, edited("territories.csv", "UKI,ben", f"UKI,{owner}")) == expected, owner
    assert "is not in people.csv" in checked(env, edited("territories.csv", "UKI,ben", "UKI,Ben Okoye (ana)")).stderr


def test_footers_with_counts_and_labels(env: Env) -> None:
    expected = rehearsed(env, {})
    for footer in "Grand Totals (6 records),,,\n", ",,,\nExported by,Jo Doe,,\nGenerated on:,2026-12-01,,\n":
        assert rehearsed(env, appended("territories.csv", footer)) == expected, footer
    assert 'owner "nobody" is not in people.csv' in checked(env, appended("territories.csv", "\nExported Goods,nobody,,\n")).stderr


def test_hours_with_the_times_before_the_days(env: Env) -> None:
    expected = rehearsed(env, {})
    for hours in "9:00-17:00 Mon-Fri", '"9am to 5pm, Monday to Friday"', "9-17 lun-ven":
        assert rehearsed(env, edited("people.csv", "Mo-Fr 09:00-17:00", hours)) == expected, hours
    assert "ignoring hours" in checked(env, edited("people.csv", "Mo-Fr 09:00-17:00", "9-17 Sat 18-20")).stderr


def test_leave_titles_with_a_substitute_or_an_initial(env: Env) -> None:
    expected = rehearsed(env, {})
    for title in ("Ben Okoye covers for Ana Lima", "Ben Okoye vertritt Ana Lima", "Ana M. Lima - PTO",
                  "Ana Lima (Ben Okoye covers for Brazil)"):
        assert rehearsed(env, edited("away.ics", "Ana Lima on leave", title)) == expected, title


def test_calendar_limits_are_stated(env: Env) -> None:
    assert "92 days" in checked(env, edited("holidays.ics", "20260114", "20260914")).stderr
    assert "8 levels" in checked(env, edited("holidays.ics", "UID:1\n", "BEGIN:VALARM\n" * 9 + "END:VALARM\n" * 9)).stderr


def test_init_reads_exports_with_a_title_and_foreign_headings(env: Env) -> None:
    export = env.folder / "export.csv"
    for name, headings, customer in ("de", "Antwort-ID;Kundennr.;Bewertung;Kommentar", "K41"), ("fi", "Nro;Asiakas;Arvosana;Palaute", None):
        export.write_text(f"Q4 2026\n\n{headings}\n1;K41;2;spät, kalt, teuer, laut\n", encoding="cp1252")
        done = init(env.folder / name, "--sample", export, "--encoding", "cp1252", *(() if customer else ("--id", "Nro", "--score", "Arvosana")))
        assert done.returncode == 0, done
        read = values(ctl("map", "test", "-c", env.folder / name, "survey", export, "--encoding", "cp1252"))
        assert (read["nps"], read.get("customer")) == (2, customer)


def test_init_recognises_the_json_encoding_of_avro(env: Env) -> None:
    record = sample(env, {"id": "r-1", "nps": {"int": 3}, "visits": {"int": 2}, "comment": {"string": "Late"}})
    done = init(env.folder / "etc", "--sample", record)
    assert done.returncode == 0 and "binary Avro" in done.stdout, done
    assert values(ctl("map", "test", "-c", env.folder / "etc", "survey", record))["comment"] == "Late"


def test_init_names_an_avro_container_file(env: Env) -> None:
    (env.folder / "sample.avro").write_bytes(b'Obj\x01\x02\x16avro.schema\x0a"int"\x00' + bytes(16))
    done = init(env.folder / "etc", "--sample", env.folder / "sample.avro")
    assert done.returncode == 65 and "Avro container" in done.stderr, done


def test_init_samples_avro_and_protobuf_topics(env: Env) -> None:
    kafka = env.kafka()
    with SchemaRegistry() as registry:
        for encoding in "avro", "protobuf":
            topic = env.topic(kafka, suffix=encoding)
            registry.produce(kafka, topic, [answer | {"answers": {"nps": i}} for i, answer in enumerate(answers(11))], encoding)
            done = init(env.folder / encoding, "--brokers", kafka.bootstrap, "--topic", topic, "--registry", registry.url)
            assert done.returncode == 0 and "7 of 11" in done.stdout, done
