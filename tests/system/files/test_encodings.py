"""Encodings are declared, not guessed: a file is refused with its line and the remedies, and text from the network never is."""

from __future__ import annotations

import json
import re
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

import pytest
from harness.company import Company, complaint, day
from harness.core import CTL, DAEMON, CtlError, Env, csv_text, eventually, raw_line
from intake.test_survey_webhooks import Platform, multipart, typeform

from files.test_init import init
from files.test_inputs import BASE, checked, configured, ctl, rehearsed, run

NAMES = {"windows-1252": "Zoë Müller", "windows-1250": "Jiří Dvořák", "windows-1254": "Ayşe Doğan", "macintosh": "José Muñoz",
         "shift_jis": "田中 太郎", "koi8-r": "Иван Петров"}
CALENDAR = "BEGIN:VCALENDAR\nBEGIN:VEVENT\nUID:1\nSUMMARY:{}\nDTSTART;VALUE=DATE:{}\nEND:VEVENT\nEND:VCALENDAR\n"


def people_with(name: str, encoding: str) -> bytes:
    header, *rows = (BASE / "people.csv").read_text().splitlines()
    cells = dict(zip(header.split(","), rows[0].split(","), strict=True)) | {"id": "new", "name": name, "email": "new@example.com", "until": ""}
    return "\n".join([header, *rows, ""]).encode("ascii", "replace") + ",".join(cells.values()).encode(encoding)


@pytest.mark.parametrize("encoding", NAMES)
def test_a_table_is_refused_until_its_encoding_is_declared(env: Env, encoding: str) -> None:
    content = people_with(NAMES[encoding], encoding)
    refused = checked(env, {"people.csv": content})
    error, = [line for line in refused.stderr.splitlines() if "warning" not in line]
    assert refused.returncode == 78 and error.startswith(f"people.csv:{len(content.splitlines())}: the text is not UTF-8")
    assert "CSV UTF-8" in error and 'encodings = { people = "windows-1252"; };' in error

    # The declaration does no harm once the file is saved as UTF-8.
    for saved_as in encoding, "utf-8", "utf-8-sig":
        content = people_with(NAMES[encoding], "utf-8").decode().encode(saved_as)
        territories = f"territory,owner\n*,{NAMES[encoding]}\n"
        etc = configured(env, {"people.csv": content, "territories.csv": territories}, f'encodings = {{ people = "{encoding}"; }};')
        done = run(DAEMON, "-t", "-c", etc / "closedloopd.conf")
        assert done.returncode == 0 and "territories.csv" not in done.stderr, done


def test_one_stray_byte_is_refused_at_its_line(env: Env) -> None:
    content = people_with("Zoë Müller", "utf-8").replace("ü".encode(), b"\xfc")
    for mark in b"", b"\xef\xbb\xbf":
        error = checked(env, {"people.csv": mark + content}).stderr
        assert f"people.csv:{len(content.splitlines())}: the text is not UTF-8" in error
        assert ("encodings" in error) == (not mark), "the mark would win over a declaration"


def test_a_calendar_may_be_folded_inside_a_character(env: Env) -> None:
    calendar = (BASE / "holidays.ics").read_text().replace("SUMMARY:", "SUMMARY:ü")
    assert rehearsed(env, {"holidays.ics": calendar.encode().replace(b"\xc3", b"\xc3\n ")}) == rehearsed(env, {"holidays.ics": calendar})
    assert re.search(r"holidays.ics:\d+: the text is not UTF-8.* holidays = ", checked(env, {"holidays.ics": calendar.encode("cp1252")}).stderr)


class Exports:
    """A company whose tables all name Jiří."""

    def __init__(self, env: Env):
        self.company, self.etc = Company(env), env.folder / "etc"
        self.company.people["ana"]["name"] = "Jiří Dvořák"
        self.lookup = {"file": "accounts.csv", "match": {"account": "Account"}, "fields": {"account_manager": "Manager"}}
        self.company.main |= {"absences": ["leave.csv"], "lookups": (self.lookup,), "duty": {"rota": "duty.csv", "hours": "Su 03:00-03:01"},
                              "routes": ({"when": "exists account_manager", "owner": "field:account_manager"}, {"owner": "cara"})}
        self.company.files |= {"accounts.csv": "Account,Manager\nŠkoda,Jiří Dvořák\n", "duty.csv": f"person,from\nJiří Dvořák,{day(30)}\n",
                               "leave.csv": f"person,from,until\nJiří Dvořák,{day(10)},{day(11)}\n"}

    def save(self, *names: str) -> None:
        self.company.configure()
        for name in names:
            (self.etc / name).write_bytes((self.etc / name).read_text().encode("windows-1250"))

    def check(self) -> None:
        company = self.company
        company.produce(complaint(f"c{len(company.customers)}", "ben", company="Škoda"))
        assert company.ctl("cases", "--limit", 1)[0]["owner"] == "ana"
        assert "Jiří Dvořák" in company.output("people") and [row["person"] for row in company.ctl("away")] == ["ana"]

    def restart(self) -> str:
        assert self.company.daemon.stop() == 0
        return json.dumps(self.company.daemon.start().ctl("status"))


def test_the_previous_table_stays_in_force_also_at_a_start(env: Env) -> None:
    exports, names = Exports(env), ("people.csv", "accounts.csv", "leave.csv", "duty.csv")
    company = exports.company.start()
    for name in names:
        exports.save(name)
        with pytest.raises(CtlError, match=rf"{name}:2: the text is not UTF-8.*encoding"):
            company.ctl("reload")
        assert f"{name}:2: the text is not UTF-8" in exports.restart()
        exports.check()

    company.main["encodings"] = dict.fromkeys(("people", "absences", "duty"), "windows-1250")
    exports.lookup["encoding"] = "cp1250"
    exports.save(*names)
    company.ctl("reload")
    exports.check()
    assert "config_partly_rejected" not in exports.restart()

    (exports.etc / "people.csv").write_text("broken")
    assert "config_partly_rejected" in exports.restart()
    exports.check()


def test_a_start_keeps_the_absences_of_a_file_of_which_it_has_no_copy(env: Env) -> None:
    """As at the upgrade from 0.8.0, which read Windows-1252 and kept no copy. A name that is misread matches nobody."""
    exports = Exports(env)
    company = exports.company
    company.people["ben"]["name"] = "Björn Müller"
    company.start()
    company.main["absences"] = ["new.csv", "new.ics"]
    rows = [f"{name},{day(10)},{day(11)},Bad Dürkheim\n" for name in ("Jiří Dvořák", "Björn Müller")]
    company.files |= {"new.csv": "person,from,until,note\n" + "".join(rows), "new.ics": CALENDAR.format("cara: Kur in Zürich", day(20).replace("-", ""))}
    exports.save("new.csv", "new.ics")
    status = exports.restart()
    assert "config_partly_rejected" in status and "new.csv:2: " in status and "new.ics:4: " in status
    assert sorted(row["person"] for row in company.ctl("away")) == ["ben", "cara"]


def test_init_converts_the_tables_and_declares_their_encoding(env: Env) -> None:
    exports = {"people": "id,name,email,manager\njiri,Jiří Dvořák,j@shop.org,joe\neva,Eva Černá,e@shop.org,joe\njoe,Joe Marsh,m@shop.org,\n",
               "accounts": "Account,Account Manager\nŠkoda,Eva Černá\nTatra,Jiří Dvořák\n"}
    for name, content in exports.items():
        (env.folder / f"{name}.csv").write_text(content, encoding="windows-1250")
    sample = env.folder / "sample.csv"
    sample.write_text(csv_text([{"id": f"r{i}", "email": f"c{i}@example.org", "company": ("Škoda", "Tatra")[i % 2], "nps": str(i)} for i in range(11)]))
    options = ("--sample", sample, *(word for name in exports for word in (f"--{name}", env.folder / f"{name}.csv")), "--manager", "joe", "--rep", "jiri")
    etc = env.folder / "etc"

    refused = init(etc, *options)
    assert refused.returncode == 65 and "people.csv\": line 2: " in refused.stderr and "--encoding" in refused.stderr and not etc.exists()
    done = init(etc, *options, "--encoding", "windows-1250")
    assert done.returncode == 0 and "Jiří Dvořák" in (etc / "people.csv").read_text(), done
    assert ctl("map", "test", "-c", etc, "survey", sample)[0]["owner"] == "eva"

    for name in exports:        # The next night's export.
        (etc / f"{name}.csv").write_bytes((env.folder / f"{name}.csv").read_bytes())
    assert ctl("map", "test", "-c", etc, "survey", sample)[0]["owner"] == "eva"


def test_an_invalid_byte_far_into_a_file_is_found(env: Env) -> None:
    path: Path = env.folder / "export.csv"
    path.write_bytes(b"id,nps,comment\n" + b"".join(b"r%d,9,%s\n" % (i, b"fine " * 20) for i in range(20_000)) + b"last,1,sp\xe4t\n")
    assert "line 20002: the text is not UTF-8" in run(CTL, "assess", path).stderr
    assert ctl("assess", path, "--encoding", "windows-1252", "--score", "nps", "--scale", "0-10")["flagged"] == 1


def test_a_record_with_a_broken_character_opens_its_case(env: Env) -> None:
    company = Company(env).start()
    company.kafka.produce_raw(company.topic, [raw_line(json.dumps(complaint("c1", "ana", "Zu spät"), ensure_ascii=False).encode("cp1252"))])
    eventually(lambda: company.ctl("cases"), "the case is open")
    assert "Zu sp\ufffdt" in company.output("case", "1") and company.ctl("dead-letters") == []
    assert "Zu sp\ufffdt" in json.dumps(company.ctl("export", "--customer", "c1"), ensure_ascii=False)


def test_a_webhook_is_read_in_its_declared_character_set(env: Env) -> None:
    platform, name = Platform(env).start(), "Jiří".encode("windows-1250")
    part = 'name="name"\r\nContent-Type: text/plain; charset=windows-1250'
    requests = [("application/json; charset=windows-1250", b'{"name": "%s"}' % name),
                ("application/json; charset=ISO-8859-1", '{"name": "Jiří"}'.encode()),      # Java's default label, on UTF-8
                ("application/x-www-form-urlencoded; charset=windows-1250", b"name=Ji%F8%ED"),
                ("application/x-www-form-urlencoded", b"name=Ji%C5%99%C3%AD"),
                ("multipart/form-data; boundary=x-1", multipart((part, name)))]
    for kind, body in requests:
        assert platform.post(body, typeform(body) | {"Content-Type": kind}) == 200
    assert [json.loads(record["payload"]) for record in platform.records()] == [{"name": "Jiří"}] * len(requests)


@pytest.mark.parametrize("charset", ["; charset=windows-1250", ""])
def test_a_calendar_feed_is_never_refused_for_its_encoding(env: Env, charset: str) -> None:
    title = "Jiří Dvořák" if charset else "ana@example.com: dovolená"

    class Feed(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            head = f"HTTP/1.0 200 OK\r\nContent-Type: text/calendar{charset}\r\n\r\n"
            self.wfile.write((head + CALENDAR.format(title, day(3).replace("-", ""))).encode("windows-1250"))

    server = env.cleanup.enter_context(HTTPServer(("127.0.0.1", 0), Feed))
    threading.Thread(target=server.serve_forever, daemon=True).start()
    env.cleanup.callback(server.shutdown)
    company = Company(env)
    company.people["ana"]["name"] = "Jiří Dvořák"
    company.main["absences"] = [f"http://127.0.0.1:{server.server_port}/leave.ics"]
    company.start()
    eventually(lambda: [row["person"] for row in company.ctl("away")] == ["ana"], "the absence is known")
