"""closedloopctl init, the source presets, CSV survey exports and the progress line."""

from __future__ import annotations

import json
import os
import pty
import re
import select
import socket
import subprocess
from pathlib import Path

from harness.core import CTL, DAEMON, Env, eventually, free_port, libconfig, raw_line
from mocks.schema_registry import SchemaRegistry

from files.test_inputs import BASE, ctl, run

PLATFORMS = Path(__file__).parents[2] / "inputs" / "platforms"


def init(etc: Path, *options, **more) -> subprocess.CompletedProcess:
    zone = () if "--time-zone" in options else ("--time-zone", "UTC")      # the default is the machine's
    hours = () if "--hours" in options else ("--hours", "always")           # no result may depend on the time of day
    done = run(CTL, "init", etc, *zone, *hours, *options, stdin=subprocess.DEVNULL, **more)
    if done.returncode == 0:
        check = run(DAEMON, "-t", "-c", etc / "closedloopd.conf")
        announced = sum(note in done.stdout for note in ("Without --url", "No response ID", "cannot mention"))
        loopback_keys = sum('"token_uri": "https://127.' in path.read_text() for path in etc.glob("credentials/*"))
        assert check.returncode == 0 and check.stderr.count("warning") == announced + loopback_keys, check
    return done


def sample(env: Env, *records: dict | list) -> Path:
    (env.folder / "sample").write_text("".join(json.dumps(record) + "\n" for record in records))
    return env.folder / "sample"


def responses(**more) -> list[dict]:
    return [{"id": f"r{i}", "customer_id": f"c{i}", "nps": score} | more for i, score in enumerate((2, 9))]


def values(result: dict) -> dict:
    return {field["name"]: field["value"] for field in result["fields"]}


def assert_is_martas(result: dict) -> None:
    read = values(result)
    assert (result["verdict"], result["submitted_at"], read["comment"]) == ("call", "2026-11-20T08:00:00.000Z", "Nobody came"), result
    assert read.get("nps", read.get("csat")) == 0 and read["customer"] in ("marta@example.com", "9100"), result


class Terminal:
    def __init__(self, env: Env, *arguments, stdin=None, wrapper=()):
        self.fd, other = pty.openpty()
        self.process = subprocess.Popen([*wrapper, CTL, *arguments], stdin=stdin or other, stdout=other, stderr=other,
                                        start_new_session=True)
        self.seen = b""
        for fd in (self.fd, other):
            env.cleanup.callback(os.close, fd)
        env.cleanup.callback(self.process.kill)

    def expect(self, text: str, answer: str | None = None) -> None:
        while text.encode() not in self.seen:
            assert select.select([self.fd], [], [], 60)[0], (text, self.seen)
            self.seen += os.read(self.fd, 4096)
        self.seen = self.seen.partition(text.encode())[2]
        if answer is not None:
            os.write(self.fd, f"{answer}\n".encode())

    def accept_mail_without_pages(self) -> None:
        for prompt in "the rep", "manager", "Send alerts by", "Mail server", "Username", "Sender":
            self.expect(prompt, "")
        for prompt, answer in ("Send a test", "no"), ("Time zone", "UTC"), ("Working hours", ""), ("Deadline", ""), ("URL of the web pages", "none"):
            self.expect(prompt, answer)


def test_each_preset_reads_its_platform_and_is_detected(env: Env) -> None:
    presets = sorted(path.stem for path in (Path(__file__).parents[3] / "conf" / "presets").glob("*.conf"))
    presets = [name for name in presets if name not in ("google-forms", "salesforce", "zendesk-csat")]     # see test_poll_presets
    presets = [name for name in presets if name not in ("hubspot", "microsoft-forms", "qualtrics-workflow")]     # see test_push_recipes
    assert len(presets) == 7
    for name in presets:
        record = PLATFORMS / f"{name}.json"
        for options in (("--preset", name), ("--sample", record)):
            etc = env.folder / (name + options[0])
            done = init(etc, *options)
            assert done.returncode == 0, done
            assert_is_martas(ctl("map", "test", "-c", etc, name, record))


def test_csv_exports_with_extra_header_rows_are_read(env: Env) -> None:
    for name in ("qualtrics", "surveymonkey"):
        export = PLATFORMS / f"{name}.csv"
        for source, options in ((name, ("--preset", name)), ("survey", ("--sample", export))):
            etc = env.folder / (name + source)
            done = init(etc, *options)
            assert done.returncode == 0, done
            first, second = ctl("map", "test", "-c", etc, source, export)
            assert (first["verdict"], second["verdict"], second["submitted_at"]) == ("call", "satisfied", "2026-11-03T16:02:00.000Z")
            counts = ctl("rehearse", "-c", etc, "--from", "2026-11-01", "--file", export)["answers"]
            assert (counts["read"], counts["flagged"]) == (2, 1)
        assert_is_martas(ctl("map", "test", "-c", env.folder / (name + name), name, export)[0])


def test_a_csv_export_that_cannot_be_read_names_the_line(env: Env) -> None:
    for row, cause in (("1,03/04/2026,2\n", "date_order"), ("1,2026-03-04,2,5\n", "more cells"), ("1,2026-0", "truncated")):
        done = run(CTL, "rehearse", "-c", BASE, "--from", "2026-01-01", "--file", "-", input="id,submitted,nps\n" + row)
        assert done.returncode == 65 and "line 2" in done.stderr and cause in done.stderr, done


def test_map_test_lists_the_keys_when_a_path_is_missing(env: Env) -> None:
    for record in ({"responseId": 1, "rating": 2}, {"id": 1} | {f"key{i}": i for i in range(20)} | {"rating": 2}):
        done = run(CTL, "map", "test", "-c", BASE, "s", sample(env, record))
        assert "rating" in done.stdout + done.stderr, done


def test_init_samples_the_topic_and_its_configuration_alerts_and_escalates(env: Env) -> None:
    kafka, receivers, etc = env.kafka(), env.receivers(smtp=0), env.folder / "etc"
    topic = env.topic(kafka)
    kafka.produce_raw(topic, [raw_line(json.dumps({"survey": {"id": "s"}, "responseId": i, "customer": {"id": f"c{i}", "name": name},
                                                   "answers": [{"key": "nps", "value": score}]}).encode())
                              for i, (name, score) in enumerate((("Li Wei", 9), ("Marta Reis", 2)))])
    done = init(etc, "--brokers", kafka.bootstrap, "--topic", topic, "--rep", '"Lima, Ana" <ana@example.com>', "--manager", "joe@example.com",
                "--smtp", f"smtp://127.0.0.1:{receivers.ports['smtp']}", "--window", "2 seconds", "--alert-recent")
    assert "1 of 2" in done.stdout and "Marta Reis" in done.stdout and "ana@example.com" in done.stdout, done
    settings = {"store": {"sqlite": str(env.folder / "closedloop.db")}, "control": {"socket": str(env.folder / "control.sock")},
                "metrics": {"listen": f"127.0.0.1:{free_port()}"}}
    with open(etc / "closedloopd.conf", "a") as main:
        main.write(libconfig(settings))
    env.daemon(settings).start()
    eventually(lambda: {envelope["to"][0] for envelope, mail in receivers.mails() if "#1" in mail["Subject"]}
               == {"ana@example.com", "joe@example.com"}, "the rep and the manager are notified")


def test_init_asks_when_two_fields_could_be_the_score(env: Env) -> None:
    etc, file = env.folder / "etc", sample(env, {"id": "r-1", "email": "m@example.com", "nps": 9, "csat": 1})
    done = init(etc, "--sample", file)
    assert done.returncode == 64 and all(word in done.stderr for word in ("--score", "nps", "csat")) and not etc.exists(), done
    terminal = Terminal(env, "init", etc, "--sample", file)
    for prompt, answer in (("brokers", ""), ("Topic", "surveys"), ("Which field is", "7"), ("Which field is", "2"), ("[1-5]", ""), ("[2]", ""),
                           ("the rep", "ana"), ("the rep", "ana@example.com"), ("manager", "ana@example.org"), ("Send alerts by", ""),
                           ("Mail server", ""), ("Username", ""), ("Sender", ""), ("Send a test", "no"), ("Time zone", "europe/berlin"),
                           ("Working hours", "9 to 5"), ("Working hours", ""), ("Deadline", ""), ("URL of the web pages", "none"), ("Write", "y")):
        terminal.expect(prompt, answer)
    assert terminal.process.wait(60) == 0
    assert ctl("map", "test", "-c", etc, "survey", file)["owner"] == "ana"
    assert '\nhours = "Mo-Fr 09:00-17:00";' in (etc / "closedloopd.conf").read_text()


def test_init_shows_the_score_first_and_asks_whether_recent_responses_alert(env: Env) -> None:
    kafka = env.kafka()
    topic = env.topic(kafka)
    kafka.produce_raw(topic, [raw_line(json.dumps(response).encode()) for response in responses()])
    terminal = Terminal(env, "init", env.folder / "etc", "--brokers", kafka.bootstrap, "--topic", topic)
    terminal.expect("The score is read from the field nps (in the sample: 2 to 9).")
    for prompt in "[0-10]", "[6]":
        terminal.expect(prompt, "")
    terminal.accept_mail_without_pages()
    terminal.expect("Also send alerts for the recent responses", "")
    terminal.expect("Only new responses will trigger alerts")
    terminal.expect("Write", "y")
    assert terminal.process.wait(60) == 0 and 'start = "latest"' in (env.folder / "etc/sources.d/survey.conf").read_text()


def test_init_explains_the_deadline_and_asks_for_it(env: Env) -> None:
    for hours, due, answer in (("Mo-Fr 09:00-17:00", "Monday at 15:00", "8 working hours"), ("Su-Th 08:00-18:00", "Sunday at 16:00", ""),
                               ("always", "Deadline", "")):
        etc = env.folder / hours[:2]
        terminal = Terminal(env, "init", etc, "--sample", sample(env, *responses()), "--hours", hours, "--time-zone", "Asia/Tokyo")
        for prompt in "brokers", "Topic", "[0-10]", "[6]", "the rep", "manager", "Send alerts by", "Mail server", "Username", "Sender":
            terminal.expect(prompt, "")
        for prompt, reply in (("Send a test", "no"), ("Saturday at 15:00", None), (due, None), ("[24 hours]", "soon"), ("[24 hours]", answer),
                              ("URL of the web pages", "none"), ("Write", "y")):
            terminal.expect(prompt, reply)
        assert terminal.process.wait(60) == 0 and f'window = "{answer or "24 hours"}"' in (etc / "closedloopd.conf").read_text()


def test_init_sets_up_each_kind_of_webhook(env: Env) -> None:
    for signature in "typeform", "tally", "standard", "token":
        etc = env.folder / signature
        done = init(etc, "--preset", "typeform", "--webhook", signature)
        assert "https://YOUR_HOST/intake/typeform" in done.stdout and "port 8081" in done.stdout, done
        assert (etc / "credentials/webhook").read_text().strip() not in done.stdout
        assert "survey-responses, which must exist" in done.stdout and ("?token=" in done.stdout) == (signature == "token")


def test_init_fits_the_steps_to_a_window_in_working_time(env: Env) -> None:
    for window, reminder in (("1 working hour", []), ("3 working hours", ["1 working hour"]), ("8 working hours", ["4 working hours"]),
                             ("1 working day", ["4 working hours"]), ("4 hours", ["2 working hours"])):
        etc = env.folder / window.replace(" ", "-")
        done = init(etc, "--sample", sample(env, *responses()), "--window", window, "--hours", "Mo-Fr 09:00-17:00", "--time-zone", "Europe/London")
        assert f"If nobody reaches the customer within {window}," in done.stdout, done
        assert re.findall(r'{ after = "(.*?)"', (etc / "closedloopd.conf").read_text()) == ["0 minutes", *reminder, "window"]


def test_init_writes_working_hours_and_the_holidays_of_the_zones_country(env: Env) -> None:
    cases = (("Europe/London", "gb", "holidays of United Kingdom"), ("Europe/Oslo", "no", "Norway"), ("america/new york", "us", "United States"),
             ("Asia/Calcutta", "in", "India"), ("Asia/Kathmandu", None, 'included for Nepal.\nGenerate one with "holidays/make np"'),
             ("UTC", None, "names no country"), ("CET", None, "names no country"), ("W. Europe Standard Time", None, "names no country"))
    for number, (zone, country, note) in enumerate(cases):
        etc = env.folder / f"etc{number}"
        done = run(CTL, "init", etc, "--yes", "--sample", sample(env, *responses()), "--time-zone", zone)
        written = (etc / "closedloopd.conf").read_text()
        assert note in done.stdout and 'hours = "Mo-Fr 09:00-17:00";' in written, done
        assert re.findall(r'holidays = \[ "holidays/(.*)\.ics" \]', written) == ([country] if country else []), zone
    init(env.folder / "always", "--sample", sample(env, *responses()), "--time-zone", "Europe/London", "--hours", "always")
    assert "holidays" not in (env.folder / "always/closedloopd.conf").read_text()

    (env.folder / "etc0/stories.d").mkdir()
    (env.folder / "etc0/stories.d/easter.scn").write_text(
        "at Fri 2027-03-26 10:00 Europe/London\nanswer r-1 customer=c-1 nps=2\nexpect rep gets alert\nat Tue 08:59\nexpect nothing else\n")
    done = run(CTL, "test", "-c", env.folder / "etc0")
    assert done.returncode == 0, done


def test_init_never_overwrites_and_leaves_nothing_after_a_failure(env: Env) -> None:
    etc, file = env.folder / "etc", sample(env, {"id": "r-1", "It's \"good\"?": "Very poor"})
    for wrong in (("--score", "missing"), ("--window", "soon"), ("--rep", "ana"), ("--threshold", "9"), ("--smtp-user", "loop")):
        assert init(etc, "--sample", file, *wrong).returncode in (64, 65, 78) and not etc.exists(), wrong
    (etc / "sources.d").mkdir(parents=True)
    (etc / "sources.d" / "survey.conf").write_text("mine")
    assert init(etc, "--sample", file).returncode == 73
    assert [path.read_text() for path in etc.rglob("*") if path.is_file()] == ["mine"]
    (etc / "sources.d" / "survey.conf").unlink()
    (env.folder / "password").write_text("hunter2\n")
    done = init(etc, "--sample", file, "--url", "https://loop.example.com", "--smtp-user", "loop", "--smtp-password-file", env.folder / "password", umask=0o077)
    assert "1 of 1" in done.stdout and "hunter2" not in done.stdout + (etc / "closedloopd.conf").read_text(), done
    assert {path.name: path.stat().st_mode & 0o777 for path in etc.rglob("*") if path.is_file()} == {
        "closedloopd.conf": 0o644, "survey.conf": 0o644, "people.csv": 0o644, "smtp": 0o440, "link-key": 0o440}
    assert init(etc, "--sample", file).returncode == 73


def test_inits_credentials_are_found_while_others_are_mounted_elsewhere(env: Env, monkeypatch) -> None:
    monkeypatch.setenv("CREDENTIALS_DIRECTORY", str(env.folder))
    (env.folder / "password").write_text("hunter2")
    assert init(env.folder / "etc", "--preset", "typeform", "--smtp-user", "loop", "--smtp-password-file", env.folder / "password").returncode == 0


def test_init_maps_the_new_row_of_a_change_event(env: Env) -> None:
    etc, (first, second) = env.folder / "etc", responses()
    done = init(etc, "--sample", sample(env, {"before": second, "after": second}, {"before": None, "after": first}))
    assert "1 of 2" in done.stdout and "before." not in (etc / "sources.d" / "survey.conf").read_text(), done


def test_init_does_not_prefer_an_earlier_score(env: Env) -> None:
    done = init(env.folder / "etc", "--sample", sample(env, {"id": "r", "customer": {"id": "c", "previous_nps": 9}, "q1": 2}))
    assert done.returncode == 64 and "q1" in done.stderr and "previous_nps" in done.stderr, done


def test_init_does_not_take_every_requester_for_zendesk(env: Env) -> None:
    done = init(env.folder / "etc", "--sample", sample(env, *({"id": i, "requester_id": i, "score": i} for i in (1, 3, 9))))
    assert "(nps <= 6): 2 of 3" in done.stdout, done


def test_init_finds_wrapped_values_and_names_in_two_parts(env: Env) -> None:
    etc, file = env.folder / "etc", sample(env, {
        "_id": {"$oid": "ab1"}, "createdAt": {"$date": "2026-11-20T08:00:00Z"}, "nps": 2, "agent": {"firstName": "Ana", "lastName": "Lima"},
        "contact": {"id": "c", "firstName": "Marta", "lastName": "Reis"}})
    assert init(etc, "--sample", file).returncode == 0
    assert values(ctl("map", "test", "-c", etc, "survey", file)) == {
        "id": "ab1", "submitted": "2026-11-20T08:00:00Z", "customer": "c", "name": "Marta Reis", "nps": 2}


def test_init_splits_records_that_hold_several_responses(env: Env) -> None:
    first, second = responses()
    for i, records in enumerate((
            [{"page": 1, "responses": [first, second]}],
            [{"id": "batch", "result": {"the items": items}} for items in ([], [first], [second])],
            [[first], [second]],
            [{"customer_id": "c0", "responses": [{"id": "r0", "nps": 2}, {"id": "r1", "nps": 9}]}])):
        etc, file = env.folder / str(i), sample(env, *records)
        done = init(etc, "--sample", file)
        assert "1 of 2" in done.stdout and "--split" in done.stdout, done
        assert {"id": "r0", "customer": "c0", "nps": 2} in map(values, ctl("map", "test", "-c", etc, "survey", file))


def test_init_splits_a_topic_of_arrays_and_a_page_of_a_platform(env: Env) -> None:
    kafka = env.kafka()
    topic = env.topic(kafka)
    kafka.produce_raw(topic, [raw_line(json.dumps(responses()).encode())])
    done = init(env.folder / "etc", "--brokers", kafka.bootstrap, "--topic", topic)
    assert "1 of 2" in done.stdout, done
    for name in "qualtrics", "surveymonkey", "zendesk", "medallia":
        file = sample(env, {"data": [json.loads((PLATFORMS / f"{name}.json").read_text())] * 2})
        for options in ("--sample", file), ("--preset", name, "--split", "data"):
            etc = env.folder / (name + options[0])
            done = init(etc, *options)
            assert done.returncode == 0, done
            assert_is_martas(ctl("map", "test", "-c", etc, name, file)[0])


def test_init_does_not_split_the_parts_of_one_response(env: Env) -> None:
    for i, parts in enumerate(({"answers": [{"id": "q1", "score": 2}, {"id": "q2", "email": "m@example.com"}]},
                               {"responses": [{"id": "a1", "question": "nps", "score": 2, "created_at": "2026-11-20T08:00:00Z"}]},
                               {"answers": [{"id": "q1", "value": 2, "answered_at": "2026-11-20T08:00:00Z"}]},
                               {"q1": 2, "contacts": [{"email": "m@example.com", "priority": 1}]},
                               {"score": 2, "history": responses()})):
        done = init(env.folder / str(i), "--sample", sample(env, {"id": "r", "customer": "c"} | parts))
        assert "1 of 1" in done.stdout or "choose one with --score" in done.stderr, done
        assert "--split" not in done.stdout, done
    file = sample(env, {"items": responses()})
    assert "items[" in init(env.folder / "etc", "--sample", file, "--split", "none").stderr
    for wrong in "itmes", "items[":
        done = init(env.folder / "etc", "--sample", file, "--split", wrong)
        assert done.returncode in (64, 65) and "--split" in done.stderr, done


def test_init_logs_in_to_the_schema_registry(env: Env) -> None:
    etc, record, password = env.folder / "etc", env.folder / "record", env.folder / "password"
    registry = env.cleanup.enter_context(SchemaRegistry(login="key:hunter2"))
    schema = registry.register({"schema": json.dumps({"type": "record", "name": "R", "fields": [{"name": n, "type": "int"} for n in ("id", "nps")]})})
    record.write_bytes(schema["id"].to_bytes(5, "big") + b"\x02\x04")
    password.write_text("hunter2\n")
    url, user, secret = ("--registry", registry.url), ("--registry-user", "key"), ("--registry-password-file", password)
    for options, code in (url, 69), (url + user, 64), (url + secret, 64), (user + secret, 64), (url + user + secret, 0):
        done = init(etc, "--sample", record, *options)
        assert done.returncode == code, done
    assert "1 of 1" in done.stdout and "hunter2" not in (etc / "closedloopd.conf").read_text(), done
    assert (etc / "credentials" / "registry").stat().st_mode & 0o777 == 0o440


def test_init_reports_what_it_could_not_read(env: Env) -> None:
    file = sample(env, *({"customer": "c", "rating": score, "date": "03/04/2026 10:00"} for score in (1, 4, 5)))
    file.write_text(file.read_text() + '{"rating": 1, "rating": 2}')
    done = init(env.folder / "untidy", "--sample", file, "--scale", "0-10")
    clean = init(env.folder / "clean", "--yes", "--sample", sample(env, *responses(comment="Slow", date="2026-11-20T08:00:00Z")))
    for note in "Skipped 1 unreadable record in", "timestamp_format", "No response ID", "--comment", "every scored response", "not a terminal":
        assert note in done.stdout and note not in clean.stdout, (note, done, clean)


def test_init_explains_a_sample_without_usable_fields(env: Env) -> None:
    for record, cause in ({}, "no fields"), ({"partition": 0, "offset": 512, "payload": json.dumps(responses()[0])}, "without -J"):
        done = init(env.folder / "etc", "--sample", sample(env, record))
        assert done.returncode in (64, 65) and cause in done.stderr, done


def test_init_asks_for_ids_that_it_cannot_find(env: Env) -> None:
    question = "How likely are you to recommend us to a friend?"
    etc, file = env.folder / "etc", sample(env, {"回答": "r-1", "顧客": "c-1", question: 2})
    terminal = Terminal(env, "init", etc, "--sample", file, "--brokers", "127.0.0.1:1", "--topic", "t", "--scale", "0-10", "--threshold", "6")
    terminal.expect("Which field is the response ID", "1")
    terminal.expect("Which field is the customer ID", "顧客")
    terminal.accept_mail_without_pages()
    terminal.expect(question, "")
    assert terminal.process.wait(60) == 0
    assert values(ctl("map", "test", "-c", etc, "survey", file)) == {"id": "r-1", "customer": "c-1", "nps": 2}


def test_init_names_the_limit_for_an_oversized_record(env: Env) -> None:
    done = init(env.folder / "etc", "--sample", sample(env, responses(comment="x" * 2**20)[0]))
    assert done.returncode == 65 and "1 MiB" in done.stderr and "Avro" not in done.stderr, done


def test_long_commands_show_progress_on_a_terminal(env: Env) -> None:
    terminal = Terminal(env, "rehearse", "-c", BASE, "--from", "2026-01-01", "--file", "-", stdin=subprocess.PIPE)
    terminal.expect("Reading responses...")
    terminal.process.communicate((BASE / "answers.jsonl").read_bytes(), 60)
    terminal.expect("nothing was sent")
    silent = env.cleanup.enter_context(socket.create_server(str(env.folder / "silent.sock"), family=socket.AF_UNIX))
    (env.folder / "copy.db.part").write_bytes(bytes(2 << 20))
    Terminal(env, "-s", silent.getsockname(), "backup", env.folder / "copy.db").expect("2 MiB")
    Terminal(env, "-s", silent.getsockname(), "replay", "--all").expect("Replaying...")
