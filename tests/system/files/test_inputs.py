"""Files and values as people save and type them give the same result as their clean form. See tests/inputs/files."""

from __future__ import annotations

import csv
import io
import json
import os
import random
import re
import shutil
import subprocess
import unicodedata
from datetime import UTC, date, datetime, timedelta
from email.message import EmailMessage
from email.utils import parseaddr
from pathlib import Path

from harness.chats import page
from harness.core import CTL, DAEMON, Env, eventually, free_port, libconfig, raw_line, today
from harness.forms import Page
from web.test_page import Phone

INPUTS = Path(__file__).parents[2] / "inputs" / "files"
BASE = INPUTS / "base"
WINDOWS_1252 = libconfig({"encodings": dict.fromkeys(("people", "territories", "groups", "absences", "holidays"), "windows-1252")})


def run(*command, **options) -> subprocess.CompletedProcess:
    return subprocess.run([str(word) for word in command], capture_output=True, text=True, check=False, **options)


def ctl(*arguments):
    done = run(CTL, "--json", *arguments)
    assert done.returncode == 0, done
    return json.loads(done.stdout)


def steps(number: int) -> dict:
    return json.loads(next(INPUTS.glob(f"{number:02}-*.steps.json")).read_text())


def configured(env: Env, files: dict, settings: str = "") -> Path:
    """The base configuration with some files replaced."""
    etc = shutil.copytree(BASE, env.folder / "etc", dirs_exist_ok=True)
    for name, content in files.items():
        (etc / name).write_bytes(content.encode() if isinstance(content, str) else content)
    with open(etc / "closedloopd.conf", "a") as main:
        main.write(settings)
    return etc


def rehearsed(env: Env, files: dict, settings: str = "") -> dict:
    etc = configured(env, files, settings)
    return ctl("rehearse", "-c", etc, "--from", "2026-01-01", "--file", etc / "answers.jsonl", "--encoding", "windows-1252")


def checked(env: Env, files: dict, *wrapper) -> subprocess.CompletedProcess:
    return run(*wrapper, DAEMON, "-t", "-c", configured(env, files) / "closedloopd.conf")


# ---- Files ----

def test_records_are_read_like_their_clean_twins(env: Env) -> None:
    def reading(path: Path) -> dict:
        result = ctl("map", "test", "-c", BASE, "s", path)
        values = {field["name"]: field["value"] for field in result["fields"]}
        return values | {key: result[key] for key in ("verdict", "owner", "submitted", "submitted_at")}

    records = sorted(INPUTS.glob("*.answer.json"))
    assert len(records) == 11
    for path in records:
        expected = reading(INPUTS / "clean" / path.name)
        if "cut-emoji" in path.name:
            expected["comment"] += " \ufffd"
        assert reading(path) == expected, path.name


def test_files_are_read_like_their_clean_twins(env: Env) -> None:
    files = sorted(path for path in INPUTS.glob("[0-9]*") if path.suffix != ".json")
    assert len(files) == 19
    for path in files:
        name = path.name.partition(".")[2]
        twin = INPUTS / "clean" / path.name
        assert rehearsed(env, {name: path.read_bytes()}, WINDOWS_1252) == rehearsed(env, {name: twin.read_bytes()}), path.name


def table(name: str) -> list[dict]:
    text = (BASE / name).read_text()
    return [json.loads(line) for line in text.splitlines()] if name.endswith(".jsonl") else list(csv.DictReader(io.StringIO(text)))


def encoded(rng: random.Random, text: str, *declared: str) -> bytes:
    encoding = rng.choice(["utf-8", "utf-8-sig", "utf-16", "utf-32", *declared])
    form = "NFC" if encoding == "cp1252" else rng.choice(["NFC", "NFD"])
    return unicodedata.normalize(form, text).replace("\n", rng.choice(["\n", "\r\n", "\r"])).encode(encoding)


def resaved(rng: random.Random, name: str) -> bytes:
    people = {row["id"]: row for row in table("people.csv")}
    day = rng.choice(["%Y-%m-%d", "%d.%m.%Y", "%d.%m.%y", "%m/%d/%Y", "%-m/%-d/%y", "%d/%m/%Y", "%d-%b-%Y", "%B %-d, %Y", "%Y/%m/%d"])
    time, null = rng.choice([" %H:%M", " %-I:%M:%S %p", " %H:%M:%S UTC"]), rng.choice(["", "NULL", "N/A"])

    def cell(column: str, value) -> str:
        if value == "":
            return null
        if column in ("from", "until"):
            return date.fromisoformat(value).strftime(day)
        if column == "submitted":
            return datetime.fromisoformat(value).strftime(day + time)
        if column == "nps":
            return rng.choice(["{}", "{}/10", "{} - Unlikely", "{},0"]).format(value)
        if column != "id" and value in people:
            full = people[value]["name"]
            return rng.choice([value.upper(), full, ", ".join(reversed(full.split())), people[value]["email"].title()])
        if column == "hours":
            return value.replace("Mo-Fr", rng.choice(["Mon-Fri", "Monday to Friday", "lun-ven"])).replace(":00", rng.choice(["", ".00"]))
        if column in ("territory", "time_zone", "channels", "assign", "owner"):
            return rng.choice([str.lower, str.upper, " {}\u00a0".format])(value)
        return value

    rows, out = table(name), io.StringIO()
    columns = rng.sample([*rows[0], "Cost Centre"], len(rows[0]) + 1)
    writer = csv.writer(out, delimiter=rng.choice(",;\t|"), lineterminator="\n", quoting=rng.choice([csv.QUOTE_MINIMAL, csv.QUOTE_ALL]))
    writer.writerows(rng.choice([[], [["Export, December"], []]]))
    writer.writerow(rng.choice([str.lower, str.upper, str.title])(column) for column in columns)
    writer.writerows([cell(column, row.get(column, "4100")) for column in columns] for row in rows)
    writer.writerows(rng.choice([[], [[], ["Generated by: Jo Doe"]]]))
    return encoded(rng, out.getvalue(), "cp1252")


def test_files_saved_in_random_other_forms_give_the_same_result(env: Env) -> None:
    expected, first = rehearsed(env, {}), int(os.environ.get("SEED", "1"))
    for seed in range(first, first + 25):
        rng = random.Random(seed)
        files = {name: resaved(rng, name) for name in ("people.csv", "territories.csv", "groups.csv", "absences.csv", "answers.jsonl")}
        files |= {name: encoded(rng, (BASE / name).read_text(), "cp1252") for name in ("away.ics", "holidays.ics")}
        files["closedloopd.conf"] = encoded(rng, (BASE / "closedloopd.conf").read_text() + WINDOWS_1252)
        ignored = [line for line in checked(env, files).stderr.splitlines() if ".csv" in line and "cost centre" not in line.lower()
                   and 'manager "eva" also reports to this person' not in line and "name a successor" not in line]      # as in the original
        assert not ignored and rehearsed(env, files) == expected, f"SEED={seed}: {ignored}"


def test_the_end_of_a_code_block_is_no_person(env: Env) -> None:
    pasted = f"```csv\n{(BASE / 'people.csv').read_text()}```\n"
    people = configured(env, {"people.csv": pasted}) / "people.csv"
    done = run(CTL, "init", env.folder / "new", "--preset", "typeform", "--people", people, "--rep", "ana", "--manager", "joe", stdin=subprocess.DEVNULL)
    assert done.returncode == 0 and "`" not in (env.folder / "new/people.csv").read_text(), done


def test_an_unedited_hr_export_works_with_a_column_mapping(env: Env) -> None:
    export = "Login;Vorname;Nachname;Work Email;Zeitzone;Arbeitszeit;Führungskraft;Unit;Country\n" + "".join(
        f"{p['id']};{p['name'].replace(' ', ';')};{p['email']};{p['time_zone']};{p['hours']};{p['manager']};{p['unit']};Germany\n"
        for p in table("people.csv"))
    mapping = libconfig({"columns": {"people": {"id": "Login", "name": ["Vorname", "Nachname"], "time_zone": "Zeitzone",
                                                "hours": "Arbeitszeit", "manager": "Führungskraft", "country": "-"}}})
    assert rehearsed(env, {"people.csv": export.encode("cp1252")}, mapping + WINDOWS_1252) == rehearsed(env, {})


def test_ambiguous_dates_need_the_date_order(env: Env) -> None:
    leave = "person,from,until\nben,{},{}\n".format
    done = checked(env, {"absences.csv": leave("02/01/2026", "02/12/2026")})
    assert done.returncode == 0 and "2026-01-02 or 2026-02-01" in done.stderr and "the row is skipped" in done.stderr, done
    assert (rehearsed(env, {"absences.csv": leave("02/01/2026", "02/12/2026")}, 'date_order = "month-first";')
            == rehearsed(env, {"absences.csv": leave("2026-02-01", "2026-02-12")}) != rehearsed(env, {}))


def test_an_absence_without_an_end_gets_advice_that_works(env: Env) -> None:
    leave = "person,from,until\nben,2026-01-05,{}\n".format
    done = checked(env, {"absences.csv": leave("")})
    advised = re.search(r"open-ended absence.* (\d{4}-\d\d-\d\d)", done.stderr)
    assert done.returncode == 0 and advised, done
    assert (rehearsed(env, {"absences.csv": leave(advised[1])}) == rehearsed(env, {"absences.csv": leave("2030-01-01")})
            != rehearsed(env, {"absences.csv": "person,from,until\n"}))


def test_an_unknown_absence_status_is_named_once(env: Env) -> None:
    statuses = "Approved", "", "Cancelled", "Requested", "Pending", "pending", "Not approved", "Genehmigt"
    rows = "".join(f"ben,2099-03-0{day},2099-03-0{day},{status}\n" for day, status in enumerate(statuses, 1))
    done = checked(env, {"absences.csv": "person,from,until,status\nben,2020-01-01,2020-01-02,Past\n" + rows})
    assert done.returncode == 0 and re.findall('unknown status "(.*?)"', done.stderr) == ["Requested", "Pending"], done


def test_tables_and_calendars_agree_on_what_is_an_absence(env: Env) -> None:
    at_work = ("Work from home", "WFH Leave", "Remote work", "Home-Office", "Mobiles Arbeiten", "Télétravail", "Teletrabajo", "Trabalho remoto")
    away = ("Annual leave", "Sick leave", "Parental leave", "Sick, cannot work from home", "Business trip", "Training", "Urlaub", "Congés payés", "Z17", "")
    void = ("Cancelled by employee", "Not approved", "Rejected", "Nicht genehmigt", "Refusée", "Cancelada")
    standing = ("Approved", "Pending", "Not yet approved", "Cancellation requested", "Cancellation rejected")
    rows = [(kind, "Approved", kind in away) for kind in at_work + away] + [("Vacation", status, status in standing) for status in void + standing]
    only_in_tables = [("Birthday", "", True), ("Vacation", "Vom Mitarbeiter storniert", False), ("Vacation", "Cancellation approved", False)]
    for name, cases in ("leave.csv", rows + only_in_tables), ("leave.ics", rows):
        table, events, story = "Employee,Leave Type,Start Date,End Date,Status\n", "", ""
        for week, (kind, status, is_away) in enumerate(cases):
            day = date(2026, 1, 6) + timedelta(weeks=week)
            table += f'Ben Okoye,"{kind}",{day},{day},{status}\n'
            events += f"BEGIN:VEVENT\nUID:{week}\nSUMMARY:Ben Okoye: {kind} ({status})\nDTSTART;VALUE=DATE:{day:%Y%m%d}\nEND:VEVENT\n"
            story += (f"at Tue {day} 11:00 UTC\n{'' if week else 'anything may happen'}\nanswer r-{week} customer=c-{week} territory=north nps=2\n"
                      f"expect case {week + 1} owner is {'joe' if is_away else 'ben'}\nowner closes {week + 1} as duplicate\n")
        etc = env.folder / name
        people, territories = env.folder / "staff.csv", env.folder / "areas.csv"
        people.write_text("id,name,email,manager\nben,Ben Okoye,ben@example.com,joe\njoe,Joe Marsh,joe@example.com,\n")
        territories.write_text("territory,owner\nnorth,ben\n")
        (env.folder / "sample").write_text('{"id": "r1", "customer_id": "c1", "nps": 2, "territory": "north"}\n'
                                           '{"id": "r2", "customer_id": "c2", "nps": 9, "territory": "north"}\n')
        done = run(CTL, "init", etc, "--yes", "--time-zone", "UTC", "--sample", env.folder / "sample", "--people", people, "--territories", territories,
                   "--rep", "joe@example.com", "--manager", "joe@example.com")
        assert done.returncode == 0, done
        (etc / name).write_text(table if name.endswith("csv") else f"BEGIN:VCALENDAR\n{events}END:VCALENDAR\n")
        with (etc / "closedloopd.conf").open("a") as main:
            main.write(f'absences = [ "{name}" ];\n')
        (etc / "stories.d").mkdir()
        (etc / "stories.d/leave.scn").write_text(story)
        done = run(CTL, "test", "-c", etc)
        assert done.returncode == 0, done


def test_a_staff_list_without_an_email_column_names_the_mapping(env: Env) -> None:
    def staff(heading: str) -> dict:
        return {"people.csv": f"EmpID,{heading},Manager\n" + "".join(f"{p['id']},{p['email']},{p['manager']}\n" for p in table("people.csv"))}

    done = checked(env, staff("Sign-in"))
    assert done.returncode == 78 and "no email address" in done.stderr and "columns.people.email" in done.stderr, done
    assert "shared" not in done.stderr and "did you mean" not in done.stderr, done
    assert rehearsed(env, staff("Sign-in"), 'columns = { people = { email = "Sign-in"; }; };') == rehearsed(env, staff("Email"))


def test_a_microsoft_365_user_list_works_with_the_advised_mapping(env: Env) -> None:
    files = {"people.csv": "User Name,Display Name\n" + "".join(f"{p['email']},{p['id']}\n" for p in table("people.csv"))}
    assert "columns.people.email" in checked(env, files).stderr
    done = run(DAEMON, "-t", "-c", configured(env, files, 'columns = { people = { email = "User Name"; }; };') / "closedloopd.conf")
    assert done.returncode == 0 and "no email address" not in done.stderr, done


def test_managers_may_be_distinguished_names(env: Env) -> None:
    def people(name: str) -> dict:
        return {"people.csv": (BASE / "people.csv").read_text().replace(",joe,", f',"{name},OU=Sales,DC=example,DC=com",')}

    expected = checked(env, {}).stderr, rehearsed(env, {})
    for name in "CN=Joe Marsh", r"CN=Marsh\, Joe", "cn=joe":
        assert (checked(env, people(name)).stderr, rehearsed(env, people(name))) == expected, name
    assert 'manager "Lea Voss" is not in people.csv' in checked(env, people("CN=Lea Voss")).stderr


def test_a_calendar_of_observances_causes_a_warning(env: Env) -> None:
    events = "".join(f"BEGIN:VEVENT\nUID:{week}\nSUMMARY:Day {week}\nDTSTART;VALUE=DATE:{date(2025, 1, 6) + timedelta(weeks=week):%Y%m%d}\n"
                     f"RRULE:FREQ=YEARLY;BYDAY={week + 1}MO\nEND:VEVENT\n" for week in range(23))
    done = checked(env, {"holidays.ics": f"BEGIN:VCALENDAR\nVERSION:2.0\n{events}END:VCALENDAR\n"})
    assert done.returncode == 0 and done.stderr.count("23 weekday holidays") == 1, done
    shipped = {path.name: path.read_bytes() for path in (INPUTS.parents[2] / "conf" / "holidays").glob("*.ics")}
    main = (BASE / "closedloopd.conf").read_text().replace("units = (", "units = (" + "".join(
        f'{{ name = "{name}"; holidays = "{name}"; }},\n' for name in shipped))
    done = checked(env, shipped | {"closedloopd.conf": main})
    assert shipped and done.returncode == 0 and "weekday holidays" not in done.stderr, done


def test_a_non_breaking_space_in_a_setting_is_named_where_it_matters(env: Env) -> None:
    main = (BASE / "closedloopd.conf").read_text() + 'quiet = { budget = "20 a week"; };'
    for old, new, exit_code, mentions in (
            ("20 a", "20~a", 78, 1), ("24 hours", "24~hours", 78, 1), ('"phone"', '"phone~"', 0, 1), ('"nps"', '[ "~nps" ]', 0, 1),
            ("nps <= 6", "nps~<= 6", 0, 0), ('"comment"', "\"'Pourquoi~?'\"", 0, 0)):
        for space in "\u00a0\u202f":
            done = checked(env, {"closedloopd.conf": main.replace(old, new.replace("~", space))})
            assert (done.returncode, done.stderr.count("non-breaking space")) == (exit_code, mentions), (new, done)


def test_a_file_that_is_too_large_is_refused_with_the_limit(env: Env) -> None:
    given = steps(42)
    done = checked(env, {given["file"]: (BASE / given["file"]).read_text() + "\n" * (given["padded_by_mib"] << 20)})
    assert done.returncode == 78 and "8 MiB" in done.stderr, done


def test_loading_grows_linearly(env: Env) -> None:
    """Counts instructions, which do not depend on how busy the machine is."""
    def instructions(given: dict, people: int) -> int:
        rows = (given["row"].format(row=row, person=row % people, day=today() + timedelta(row % 300))
                for row in range(people * given["rows_a_person"]))
        staff = "".join(f"p{i},Given{i} Family{i},p{i}@example.com,mail,,,,,joe\n" for i in range(people))
        done = checked(env, {"people.csv": (BASE / "people.csv").read_text() + staff,
                             given["file"]: given["head"] + "".join(rows) + given.get("tail", "")},
                       "valgrind", "--tool=cachegrind", "--cache-sim=no", "--cachegrind-out-file=/dev/null")
        assert done.returncode == given["exit"], done.stderr[-2000:]
        return int(re.search(r"I\s+refs:\s+([\d,]+)", done.stderr)[1].replace(",", ""))

    group = {"people": 8000, "file": "groups.csv", "head": (BASE / "groups.csv").read_text(), "row": "desk,p{person}\n", "rows_a_person": 1, "exit": 0}
    for given in (steps(43), steps(44), group):
        assert instructions(given, given["people"] // 2) < 12 * instructions(given, given["people"] // 20), given["file"]


# ---- A running daemon ----

class Company:
    def __init__(self, env: Env, files: dict | None = None):
        self.kafka, self.receivers, self.sent = env.kafka(), env.receivers(smtp=0), 0
        self.topic, web = env.topic(self.kafka), page(env)
        settings = {"store": {"sqlite": str(env.folder / "closedloop.db")}, "control": {"socket": str(env.folder / "control.sock")},
                    "metrics": {"listen": f"127.0.0.1:{free_port()}"}, "web": web | {"url": f"http://{web['listen']}"},
                    "inbox": {"address": "loop@example.com"}}
        self.main = configured(env, files or {}, libconfig(settings)) / "closedloopd.conf"
        self.edit("127.0.0.1:9092", self.kafka.bootstrap)
        self.edit('"answers"', f'"{self.topic}"')
        self.edit(':2525";', f':{self.receivers.ports["smtp"]}"; tls = "none";')
        self.edit('"alert";', '"alert"; at = "any time";')
        self.daemon = env.daemon(settings).start()

    def edit(self, old: str, new: str) -> None:
        self.main.write_text(self.main.read_text().replace(old, new))

    def send(self, changes: list[dict]) -> None:
        now = datetime.now(UTC).isoformat()
        records = [{"id": f"r-{i}", "submitted": now, "customer": f"c-{i}", "territory": "UKI", "nps": 2, "csat": 3} | change
                   for i, change in enumerate(changes, self.sent)]
        self.sent += len(records)
        self.kafka.produce_raw(self.topic, [raw_line(json.dumps(record).encode()) for record in records])
        eventually(lambda: self.daemon.metric("closedloop_responses_total") >= self.sent and self.daemon.is_settled(), "all is processed")

    def alert(self, number: int) -> EmailMessage:
        return eventually(lambda: next((mail for _, mail in self.receivers.mails() if f"#{number}" in mail["Subject"]), None), "the alert")

    def page(self, number: int) -> Phone:
        return Phone(re.search(r'href="(http[^"]+)"', self.alert(number).get_body(("html",)).get_content())[1])

    def command(self, *arguments, **options) -> subprocess.CompletedProcess:
        return run(CTL, "-s", self.daemon.socket, *arguments, **options)

    def says(self, *arguments) -> str:
        done = self.command(*arguments)
        return " ".join((done.stdout + done.stderr).split())

    def case(self, number: int) -> str:
        return json.dumps(self.daemon.ctl("case", number), ensure_ascii=False)

    def state(self, number: int) -> str:
        return self.daemon.ctl("case", number)["case"]["state"]


def test_unreadable_scores_are_reported_and_can_be_replayed(env: Env) -> None:
    company, given = Company(env), steps(3)
    company.send(given["answers"] * given["times"])
    assert company.daemon.metric("closedloop_responses_total", 'outcome="unjudgeable"') == 30
    status = company.says("status")
    last = max(offset for offset, record in enumerate(given["answers"] * given["times"]) if record.get("nps") == "Not at all likely")
    assert f"nps is not a number at nps in 30 responses, most recently at partition 0, offset {last}" in status, status
    eventually(lambda: "most recently at partition 0, offset" in env.logs(), "the log has a position")
    company.edit("[0, 10];", '[0, 10]; labels = ( { label = "Not at all likely"; number = 0; } );')
    company.daemon.ctl("reload")
    replay = re.search(r"closedloopctl (replay --source s --since \S+Z)", company.says("status"))[1]
    assert company.daemon.ctl(*replay.split())["opened"] == 30
    assert "nps is not a number" not in company.says("status")


def test_unknown_territories_are_reported_until_they_are_added(env: Env) -> None:
    company, given = Company(env), steps(12)
    company.send(given["answers"] * given["times"])
    eventually(lambda: "United Kingdom" in company.says("status") and "not in territories.csv" in env.logs(), "status and log say so")
    with open(company.main.with_name("territories.csv"), "a") as file:
        file.write("United Kingdom,ben\n")
    company.daemon.ctl("reload", "--yes")
    assert "United Kingdom" not in company.says("status")


def test_an_address_as_customer_id_ignores_case(env: Env) -> None:
    company = Company(env)
    company.send(steps(13)["answers"] + [{"customer": "aB1"}, {"customer": "Ab1"}])
    assert len(company.daemon.ctl("cases")) == 3
    exported = json.dumps(company.daemon.ctl("export", "--customer", "MARTA@example.com"))
    assert '"r-0"' in exported and '"r-1"' in exported
    company.daemon.ctl("forget", "--customer", "marta@EXAMPLE.com")
    assert "marta" not in company.case(1).lower()
    assert company.daemon.ctl("replay", "--source", "s", "--since", "yesterday")["opened"] == 0
    assert "marta" not in json.dumps(company.daemon.ctl("cases")).lower()


def test_renaming_a_source_with_open_cases_needs_confirmation(env: Env) -> None:
    company, given = Company(env), steps(14)
    company.send(given["answers"][:1])
    company.edit('name = "s"', f'name = "{given["rename_source_between"]}"')
    assert company.command("reload").returncode != 0
    assert re.search("open case.*--yes", company.says("reload")), company.says("reload")


def test_bad_optional_cells_do_not_stop_alerts(env: Env) -> None:
    people = (BASE / "people.csv").read_text().replace("+44 20 7946 0102,Europe/London", "4.42079E+11,Mars")
    company = Company(env, {"people.csv": re.sub(r"Mo-Fr [\d:-]+", "flexible", people.replace("eva@example.com", "#REF!"))})
    company.send([{}, {"territory": "DE-N"}])
    assert "ben@" in company.alert(1)["To"] and "joe@" in company.alert(2)["To"]
    assert "rounded by a spreadsheet" in env.logs()


def test_values_typed_on_pages(env: Env) -> None:
    company, both, amount, note = Company(env), steps(1), steps(38), steps(41)
    company.send(both["answers"] + [{"territory": "DE-N"}])
    for number in (1, 2):
        assert company.page(number).send(**both["form_on_each_page"]).status == 200 and company.state(number) == "contacted"
    assert company.page(1).send(result="recovered", amount=amount["amount"]).status == 200
    assert re.search(rf'"amount": {amount["means"]}\b', company.case(1)), company.case(1)
    text = note["text"] * note["times"]
    assert company.page(3).send(result=note["result"], **{note["field"]: text}).status == 200
    assert text in company.case(3)


def test_values_typed_on_the_command_line(env: Env) -> None:
    company = Company(env)
    company.send([{}, {}])
    for number in 1, 2:
        company.daemon.ctl("contact", number, "--by", "Ben Okoye")
    for ambiguous in steps(36)["amount"], "1,200":
        done = company.command("close", 1, "--by", "BEN", "--outcome", "recovered", "--amount", ambiguous)
        assert done.returncode == 64 and "write 1200 without a separator, or 1.2000" in done.stderr, done
    for number, typed, stored in (1, "1.2000", 1.2), (2, steps(37)["amount"], 1200.5):
        done = company.command("close", number, "--by", "BEN", "--outcome", "recovered", "--amount", typed)
        assert f'"amount": {stored}' in company.case(number), done
    soon = today() + timedelta(3)
    typed = company.daemon.ctl(*map(soon.strftime, steps(39)["closedloopctl"]))
    assert len(typed) == 1 and typed == company.daemon.ctl("away", "Ana", "--from", soon, "--until", soon)


def test_a_reply_with_a_large_attachment_is_recorded(env: Env) -> None:
    company, given, mail = Company(env), steps(40), EmailMessage()
    company.send([{}])
    mail["From"], mail["To"] = "ben@example.com", parseaddr(company.alert(1)["Reply-To"])[1]
    mail.set_content(given["reply"])
    mail.add_attachment(bytes(given["attachment_bytes"]), *given["attachment"].split("/"), filename="photo.jpg")
    assert company.command("mail", input=mail.as_string()).returncode == 0
    assert company.state(1) == "contacted"


def test_placeholders_stay_out_of_alerts_and_pages(env: Env) -> None:
    company = Company(env)
    company.send([{"name": "N/A", "account": "null", "comment": "{{comment}}", "phone": "0000000000"}])
    alert = company.alert(1)
    shown = alert["Subject"] + alert.get_body(("plain",)).get_content() + Page(company.page(1).url).text
    assert "c-0" in alert["Subject"] and not re.search(r"N/A|null|\{\{|0000", shown), shown
