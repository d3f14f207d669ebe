"""Commands that read a file and need no daemon."""

from __future__ import annotations

import time
from pathlib import Path
from zipfile import ZIP_DEFLATED, ZipFile

from harness.core import (
    CTL,
    default_config,
    write_config,
)

from .context import Bench
from .figures import Figures, Pair, Results, add_cost
from .processes import CPU_MEASURED, CPU_OTHERS, ROOT, Measured

ASSESSED = (100_000, 1_000_000)
REHEARSED = {"10 % flagged": {}, "the same with grouping, budgets, cooldown and retention": {
    "quiet": {"together": "1 hour", "budget": "20 a week", "quarantine": "14 days"}, "retention": {"comments": "60 days", "people": "25 months"}}}


def measure_rehearse(b: Bench, main: dict) -> Pair:
    """A quarter of a year in a file, on both CPUs. Each case is played to its end: alert, reminders, call, close."""
    records, every, first, ours = 100_000 // b.divisor, 10, time.time() - 100 * 86400, Figures()
    files = default_config(b.folder, b.kafka.bootstrap, "past", b.sink.url)
    config = write_config(b.folder / "rehearsed", files, {"closedloopd.conf": main, "sources.d/survey.conf": {"source.timestamp_format": "epoch seconds"}})
    kinds = [path.read_text(encoding="utf-8").split("\n")[:-1] for path in b.templates]
    with open(b.folder / "past.ndjson", "w", encoding="utf-8") as file:
        for i in range(records):
            lines = kinds[i % every == 0]
            print(lines[i // every % len(lines)].replace("#" * 16, str(int(first + 91 * 86400 * i / records))).replace("#" * 8, f"{i:08}"), file=file)
    for _ in range(b.rounds):
        program = Measured(["taskset", "-c", f"{CPU_OTHERS},{CPU_MEASURED}", CTL, "rehearse", "--json", "-c", config, "--from", "2020-01-01",
                            "--file", file.name], b.log)
        found, usage = program.end()
        assert (found["answers"]["read"], found["totals"]["alerts"]["value"]) == (records, records // every), found["answers"]
        add_cost(ours, "rehearsal", records, usage, program.seconds)
    return Figures(), ours


def measure_rehearsals(b: Bench) -> Results:
    return {f"rehearse, {name}": measure_rehearse(b, main) for name, main in REHEARSED.items()}


def workbook_write(export: Path) -> Path:
    """The rows of a CSV export, as the sheet of a workbook that XlsxWriter made."""
    path, sheet_name = export.with_suffix(".xlsx"), "xl/worksheets/sheet1.xml"
    with ZipFile(ROOT / "tests/inputs/workbooks/xlsxwriter-inline.xlsx") as model, ZipFile(path, "w", ZIP_DEFLATED) as workbook:
        for name in sorted(set(model.namelist()) - {sheet_name}):
            workbook.writestr(name, model.read(name))
        with workbook.open(sheet_name, "w") as sheet, open(export, encoding="cp1252") as lines:
            sheet.write(b'<worksheet xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main"><sheetData>')
            for line in lines:
                cells = "".join(f'<c t="inlineStr"><is><t>{cell}</t></is></c>' for cell in line.rstrip().split(";"))
                sheet.write(f"<row>{cells}</row>".encode())
            sheet.write(b"</sheetData></worksheet>")
    return path


def measure_assess(b: Bench, rows: int, is_workbook: bool = False) -> Figures:
    """A year's CSV export in which every fifth response is dissatisfied and has a comment."""
    rows, ours = rows // b.divisor, Figures()
    with open(b.folder / "export.csv", "w", encoding="cp1252") as file:
        print("Antwort-ID;Datum;Kundennummer;Filiale;NPS;Kommentar;Umsatz", file=file)
        for i in range(rows):
            day = time.strftime("%d.%m.%Y %H:%M", time.gmtime(time.time() - 365 * 86400 * i / rows))
            answer = "3;Die Lieferung kam zu spät, und die Rechnung war falsch" if i % 5 == 0 else "9;"
            print(f"r{i};{day};K{i % 99_991};Filiale {i % 37};{answer};1.200,50", file=file)
    path = workbook_write(Path(file.name)) if is_workbook else file.name
    for _ in range(b.rounds):
        program = Measured([CTL, "--json", "assess", path, "--encoding", "windows-1252"], b.log)
        found, usage = program.end()
        assert (found["responses"], found["flagged"]) == (rows, rows // 5), found
        add_cost(ours, "assessment", rows, usage, program.seconds)
    return ours


def measure_assessments(b: Bench) -> Results:
    small, large = (measure_assess(b, rows) for rows in ASSESSED)
    return {"assess": (small, large), "assess workbook": (small, measure_assess(b, ASSESSED[0], is_workbook=True))}
