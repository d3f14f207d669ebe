"""Every command that reads a file of responses gets the same count from it, or names the same fault."""

from __future__ import annotations

import csv
import gzip
import io
import json
import re
import subprocess
import zipfile
from pathlib import Path

from harness.core import CTL, DAEMON, Env

from files.test_inputs import BASE, Company, ctl, run
from files.test_model import train

WORKBOOKS = Path(__file__).parents[2] / "inputs" / "workbooks"
CSV = (WORKBOOKS / "responses.csv").read_text()
RECORDS = [row | {"nps": int(row["nps"])} for row in csv.DictReader(io.StringIO(CSV))]
LINES = [json.dumps(record).encode() for record in RECORDS]
HALVES = RECORDS[:30], RECORDS[30:]
HEADER, _, BODY = CSV.partition("\n")


def documents(*values, **options) -> bytes:
    return "\n".join(json.dumps(value, **options) for value in values).encode()


def table(delimiter: str) -> str:
    out = io.StringIO()
    csv.writer(out, delimiter=delimiter).writerows(csv.reader(io.StringIO(CSV)))
    return out.getvalue()


def archive(parts: dict[str, bytes]) -> bytes:
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w", zipfile.ZIP_DEFLATED) as file:
        for name, content in parts.items():
            file.writestr(name, content)
    return out.getvalue()


def edited(part: str, old: bytes, new: bytes, name: str = "libreoffice.xlsx") -> bytes:
    with zipfile.ZipFile(WORKBOOKS / name) as file:
        parts = {each: file.read(each) for each in file.namelist()}
    assert old in parts[part]
    return archive(parts | {part: parts[part].replace(old, new, 1)})


def with_backslashes() -> bytes:
    with zipfile.ZipFile(WORKBOOKS / "libreoffice.xlsx") as file:
        return archive({name.replace("/", "\\"): file.read(name) for name in file.namelist()})


SHEET = "xl/worksheets/sheet1.xml"
READABLE = {
    "CSV": CSV.encode(),
    "semicolons in UTF-16": table(";").encode("utf-16"),
    "tabs": table("\t").encode(),
    "title, total and footer": f"Survey export\n\n{CSV},,,,,\nTotal,,,435,,\n\nExported by Ana\n".encode(),
    "Qualtrics' header rows": f'{HEADER}\nResponse ID,Recorded Date,Who,Score,Why,Sum\n"{{""ImportId"":""_recordId""}}",,,,,\n{BODY}'.encode(),
    "JSON lines": b"\n".join(LINES),
    "JSON lines in UTF-16": b"\r\n".join(LINES).decode().encode("utf-16"),
    "an array": documents(RECORDS, indent=1),
    "two arrays": documents(*HALVES),
    "a page": documents({"responses": RECORDS}, indent=0),
    "a page with an ID": documents({"id": "export-7", "data": RECORDS}),
    "a page with a comment and a score": documents({"nps": 25, "data": RECORDS, "comment": "autumn"}),
    "a nested page": documents({"result": {"elements": RECORDS, "nextPage": None}, "meta": {"status": "200"}}),
    "several pages": documents(*({"page": i, "links": ["]"], "data": half, "next": '"}'} for i, half in enumerate((*HALVES, [])))),
    "length prefixes": b"".join(len(line).to_bytes(4, "big") + line for line in LINES),
    "Confluent's prefixes": b"\n".join(b"\0\0\0\0\7" + line for line in LINES),
    "a workbook with backslashes in its part names": with_backslashes(),
    **{name: (WORKBOOKS / f"{name}.xlsx").read_bytes() for name in ("libreoffice", "openpyxl", "xlsxwriter", "xlsxwriter-inline")},
}
LEGACY = CSV.encode("ascii", "replace") + "r,2026-02-01,c,2,spät,1\n".encode("cp1252")
UNREADABLE = {
    "it is empty": b" \n",
    "no responses after the header": f"{HEADER}\n".encode(),
    "missing closing quote": f'{CSV}r,2026-02-01,c,2,"Late\n'.encode(),
    'line 77: the text is not UTF-8; save the file as UTF-8 ("CSV UTF-8" in Excel), or name its encoding, such as --encoding': LEGACY,
    "--encoding UTF-16LE": CSV.encode("utf-16-le"),
    "For UTF-16 text": CSV.encode("utf-16-be"),
    "an .xls file": b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1" + bytes(500),
    "it is an archive": gzip.compress(CSV.encode()),
    "a spreadsheet other than .xlsx": archive({"mimetype": b"application/vnd.oasis.opendocument.spreadsheet"}),
    "Avro container": b"Obj\x01\x02",
    "HTML": b"<html><table><tr><td>id,nps\n</td></tr></table></html>",
    "neither CSV nor JSON": b"\x89PNG\r\n\x1a\n" + bytes(100),
    "corrupt or truncated": READABLE["libreoffice"][:-100],
    "mismatched tag": edited(SHEET, b"</sheetData>", b""),
    "document type": edited(SHEET, b"<worksheet", b'<!DOCTYPE a [<!ENTITY b "c">]><worksheet'),
    "too large when unpacked": edited("xl/workbook.xml", b"<sheets>", b"<a/>" * (2 << 20) + b"<sheets>"),
    "too many sheets": edited("xl/workbook.xml", b"<sheets>", b"<sheets>" + b'<sheet name="a"/>' * 1024),
    "a cell or tag is too large": edited(SHEET, b"<v>", b"<v>" + b"1" * (2 << 20)),
    "a missing string": edited(SHEET, b"<v>0</v>", b"<v>9999</v>"),
    "choose one with --sheet": (WORKBOOKS / "two-sheets.xlsx").read_bytes(),
}


class Commands:
    def __init__(self, env: Env):
        self.folder, self.model, self.runs = env.folder, env.folder / "model", 0
        train(env, self.model)

    def read(self, content: bytes, *options: str, is_piped: bool = False) -> dict[str, int | tuple[int, str]]:
        """By command: the number of responses, or the exit code and the message."""
        self.runs += 1
        (self.folder / "export").write_bytes(content)
        file, output = "-" if is_piped else self.folder / "export", ("--output", self.folder / "trained")
        commands = {
            "assess": (("assess", file), lambda r: r[0]["scored"]),
            "init": (("init", self.folder / f"etc{self.runs}", "--sample", file), lambda r: r[0]["sampled"]),
            "map test": (("map", "test", "-c", BASE, "s", file), lambda r: sum("verdict" in each for each in r[0])),
            "rehearse": (("rehearse", "-c", BASE, "--from", "2026-01-01", "--file", file), lambda r: r[0]["answers"]["read"]),
            "train by source": (("model", "train", "--from", "scores", "-c", BASE, "--file", file, *output), lambda r: r[0]["comments"]),
            "train by column": (("model", "train", "--text", "comment", "--score", "nps", "--file", file, *output), lambda r: r[0]["comments"]),
            "predict": (("model", "predict", "--model", self.model, "--text", "comment", "--file", file), len),
        }
        results = {}
        for name, (arguments, count) in commands.items():
            done = subprocess.run([CTL, "--json", *arguments, *options], input=content * is_piped, capture_output=True, check=False)
            is_read = done.returncode == 0 and done.stdout
            results[name] = count([json.loads(line) for line in done.stdout.splitlines()]) if is_read else (done.returncode, done.stderr.decode())
        return results


def test_all_commands_get_the_same_count_or_the_same_reason(env: Env) -> None:
    commands = Commands(env)
    for kind, content in READABLE.items():
        results = commands.read(content)
        assert set(results.values()) == {60}, (kind, results)
    for reason, content in UNREADABLE.items():
        results = commands.read(content)
        assert all(reason in message for _, message in results.values()), (reason, results)
        if content == f"{HEADER}\n".encode():       # no rows, so no predictions
            assert results.pop("predict")[0] == 0
        assert {code for code, _ in results.values()} == {64 if "--sheet" in reason else 65}, (reason, results)


def test_pipes_and_chosen_sheets_give_the_same_count(env: Env) -> None:
    commands, two = Commands(env), (WORKBOOKS / "two-sheets.xlsx").read_bytes()
    for content, options in (READABLE["CSV"], ()), (READABLE["openpyxl"], ()), (two, ("--sheet", "all responses")), (two, ("--sheet", "2")):
        assert set(commands.read(content, *options, is_piped=True).values()) == {60}, options
    for content, reason in (two, '"Earlier", "All responses"'), (READABLE["CSV"], "only to an .xlsx"):
        assert all(code == 64 and reason in message for code, message in commands.read(content, "--sheet", "May").values())


def test_every_command_takes_an_encoding(env: Env) -> None:
    commands = Commands(env)
    for is_piped in False, True:
        assert set(commands.read(LEGACY, "--encoding", "windows-1252", is_piped=is_piped).values()) == {61}
    assert set(commands.read(CSV.encode("utf-16-be"), "--encoding", "UTF-16BE").values()) == {60}
    assert set(commands.read(CSV.encode("utf-32"), is_piped=True).values()) == {60}
    assert all(code == 64 and "unknown encoding" in message for code, message in commands.read(LEGACY, "--encoding", "ansi").values())
    assert all("line 77: the text is not valid euc-jp" in message for _, message in commands.read(LEGACY, "--encoding", "euc-jp").values())


def test_a_row_of_symbols_is_no_response(env: Env) -> None:
    results = Commands(env).read(f"```csv\n{HEADER}\n,,,-,,$\n{BODY}```\n".encode())
    assert results.pop("predict") == 61, "its lines match the file's rows, so the row of units has one"
    assert set(results.values()) == {60} and ctl("assess", env.folder / "export")["responses"] == 60


def test_a_currency_sign_does_not_change_an_amount_with_three_decimals(env: Env) -> None:
    (env.folder / "signs.csv").write_text(re.sub(r",(\d+\.125)$", r",$\1", CSV, flags=re.MULTILINE))
    assert ctl("assess", env.folder / "signs.csv")["revenue_at_risk"] == sum(float(r["Revenue"]) for r in RECORDS if r["nps"] <= 6)


def test_unformatted_dates_from_1904_get_a_warning(env: Env) -> None:
    with zipfile.ZipFile(WORKBOOKS / "openpyxl.xlsx") as file:
        parts = {name: file.read(name) for name in file.namelist()}
    assert b'date1904="1"' in parts["xl/workbook.xml"] and "1904" not in str(ctl("assess", WORKBOOKS / "openpyxl.xlsx")["warnings"])
    (env.folder / "plain.xlsx").write_bytes(archive(parts | {SHEET: re.sub(rb' s="\d+"', b"", parts[SHEET])}))
    assert "four years early" in str(ctl("assess", env.folder / "plain.xlsx")["warnings"])


def test_workbooks_have_the_values_of_the_csv_file(env: Env) -> None:
    def read(path: Path) -> tuple:
        records, figures = ctl("map", "test", "-c", BASE, "s", path), ctl("assess", path)
        values = [(r["submitted_at"], [field["value"] for field in r["fields"] if field["name"] != "submitted"]) for r in records]
        return values, figures["nps"], figures["topics"]

    for name in "libreoffice", "openpyxl", "xlsxwriter", "xlsxwriter-inline":
        assert read(WORKBOOKS / f"{name}.xlsx") == read(WORKBOOKS / "responses.csv"), name
        assert ctl("assess", WORKBOOKS / f"{name}.xlsx")["revenue_at_risk"] == sum(float(r["Revenue"]) for r in RECORDS if r["nps"] <= 6)
    assert 'largest sheet, "Data"' in ctl("assess", WORKBOOKS / "xlsxwriter.xlsx")["warnings"][0]
    done = run(CTL, "assess", WORKBOOKS / "uncalculated.xlsx")
    assert done.returncode != 0 and "without a saved result are treated as empty (60 found)" in done.stderr, done


def test_the_daemon_tests_a_workbook_without_linking_its_libraries(env: Env) -> None:
    assert len(Company(env, {}).daemon.ctl("map", "test", "s", WORKBOOKS / "openpyxl.xlsx")) == 60
    assert [bool(re.search("libzip|libexpat", run("objdump", "-p", program).stdout)) for program in (DAEMON, CTL)] == [False, True]


def test_files_larger_than_one_piece_are_read_whole(env: Env) -> None:
    file, padded = env.folder / "export", [record | {"more": "é" * 20_000} for record in RECORDS]
    dates = "".join(f"r{i},{13 if i == 59 else 1}/02/2026,c{i},2,{'x' * 30_000}\n" for i in range(60))
    for content in (documents({"count": 60, "responses": padded}, indent=0), documents(padded[:50], padded[50:]).decode().encode("utf-16"),
                    f"id,submitted,customer,nps,more\n{dates}".encode()):
        file.write_bytes(content)
        assert ctl("rehearse", "-c", BASE, "--from", "2026-01-01", "--file", file)["answers"]["read"] == 60, content[:50]
        assert [ctl("assess", file)[key] for key in ("scored", "unreadable")] == [60, 0]


def test_the_widest_table_is_read_in_bounded_memory(env: Env) -> None:
    limit = "" if "asan" in run("ldd", CTL).stdout else "ulimit -d 262144; "
    file, more = env.folder / "export", range(16_000)
    file.write_text("id,comment,nps" + "".join(f",Question about part {i}" for i in more) + "\n"
                    + "".join(f"r{i},Late,{0 if i < 150 else 10}\n" for i in range(200)))
    done = run("sh", "-c", limit + 'exec "$@"', "-", CTL, "--json", "assess", file)
    assert done.returncode == 0, done.stderr[:500]
    result = json.loads(done.stdout)
    assert result["scored"] == 200 and any("Only the first 1000 columns" in warning for warning in result["warnings"]), result


def test_a_response_that_lists_something_is_no_page(env: Env) -> None:
    file = env.folder / "export"
    for listed in {"items": [{"sku": 1}, {"sku": 2}]}, {"responses": [{"question": "Q1", "answer": "a"}]}, {"data": []}, \
            {"items": [{"sku": i, "rating": 4} for i in range(30)]}:
        file.write_bytes(documents(*(listed | record for record in RECORDS)))
        assert ctl("assess", file)["scored"] == len(ctl("map", "test", "-c", BASE, "s", file)) == 60, listed
    file.write_bytes(b"% Reached end of topic\n" + READABLE["JSON lines"])
    assert Commands(env).read(file.read_bytes())["train by column"] == 60
    file.write_bytes(b"[null, " + b",".join(LINES))
    result = ctl("assess", file)
    assert result["scored"] == 60 and "truncated" in result["warnings"][0], result


def test_a_large_array_is_the_responses_whatever_its_name_and_neighbours(env: Env) -> None:
    file = env.folder / "export"
    for content, count in ((documents({"email": "ana@example.com", "tags": [{"a": 1}], "reviews": RECORDS}), 60),
                           (documents({"id": 1, "data": RECORDS * 2}, {"id": 2, "data": RECORDS[:3]}), 123),
                           (documents({"id": 1, "export": {"comment": "a", "feedback": [{"answers": each} for each in RECORDS]}}), 60),
                           (documents({"id": 1, "data": [{"question": "Recommend us?"} | each for each in RECORDS]}), 60),
                           (documents(RECORDS[0] | {"items": [{"sku": i} for i in range(200)]}), 1)):
        file.write_bytes(content)
        assert ctl("assess", file, "--id", "none")["scored"] == count, content[:60]
