"""Survey exports with more than one candidate for the header row, very wide tables, and what -t says about HR exports."""

import json
import re
from pathlib import Path

from harness.core import CTL, DAEMON, Env

from files.test_init import init
from files.test_inputs import BASE, checked, configured, run

HEADER = "Response ID,Submitted,Customer ID,NPS,Comment"
ROWS = [[f"a{i}", f"2026-01-1{i} 09:10:00", f"P-{i}", str(score), "Late"] for i, score in enumerate((2, 9, 10, 4))]


def body(form: str = "{},{},{},{},{}") -> str:
    return "".join(form.format(*row) + "\n" for row in ROWS)


def export(env: Env, text: str) -> Path:
    (env.folder / "export.csv").write_text(text)
    return env.folder / "export.csv"


def rehearse(path: Path):
    return run(CTL, "--json", "rehearse", "-c", BASE, "--from", "2026-01-01", "--file", path)


def written_source(env: Env, text: str, *options: str) -> str:
    etc = env.folder / f"etc{len(list(env.folder.glob('etc*')))}"
    done = init(etc, "--sample", export(env, text), *options)
    assert done.returncode == 0 and "2 of 4" in done.stdout, done
    return (etc / "sources.d" / "survey.conf").read_text()


def test_titles_and_summaries_are_not_the_header(env: Env) -> None:
    expected = json.loads(rehearse(export(env, f"{HEADER}\n{body()}")).stdout)
    assert expected["answers"]["flagged"] == 2
    for above in ("NPS,CSAT,Comments\n0,81 %,8\n\n", "NPS,CSAT,Comments,,\n0,81 %,8,,\n", "Date,NPS,CSAT\n2026-01-01,20,81\n\n",
                  "Region,NPS,CSAT,Promoters,Passives,Detractors\nNorth,20,81,4,2,2\nSouth,0,70,1,2,1\n\n",
                  "Survey,NPS\nExported,2026-02-01 10:00\nResponses,4\n", "Column1,Column2,Column3,Column4,Column5\n",
                  "Response,,Customer,Answers,\n", "Filter,Region,EMEA\n"):
        done = rehearse(export(env, f"{above}{HEADER}\n{body()}"))
        assert done.returncode == 0 and json.loads(done.stdout) == expected, (above, done)
    assert "header on line 2" in rehearse(export(env, f"Title\n{HEADER}\n{body()}a9,2026-01-19,P-9,1,Late, again\n")).stderr


def test_unknown_headings_beat_a_summary_and_responses_with_known_words(env: Env) -> None:
    header, options = "Nummer,Datum,Klantnummer,Kanaal,Soort,Cijfer,Toelichting\n", ("--score", "Cijfer", "--customer", "Klantnummer")
    expected = written_source(env, header + body("{},{},{},Web,Enquete,{},{}"), *options)
    for above in "", "Rapport\n", "NPS,CSAT,Comments\n0,81 %,8\n\n":
        assert written_source(env, above + header + body("{},{},{},Email,Feedback,{},{}"), *options) == expected, above
    undated = "Nummer,Klantnummer,Kanaal,Cijfer\n" + body("{0},{2},Email,{3}") + "a9,P-9,Email,geen\n"
    assert "2 of 5" in init(env.folder / "undated", "--sample", export(env, undated), *options).stdout


def test_a_second_header_row_with_more_known_words_stays_the_second(env: Env) -> None:
    for first in "Respondent ID", "Antwort ID":
        text = f"{first},Collector ID,End Date,How likely is it that you would recommend us?,Your details,,\n,,,Antwort,Name,Company,Customer number\n"
        text = text.replace(",,Antwort,", ",,Response,") if first == "Respondent ID" else text
        text += body("{0},61,{1},{3},Marta,Reis,{2}")
        counts = json.loads(rehearse(export(env, text)).stdout)["answers"]
        assert (counts["read"], counts["flagged"]) == (4, 2)
        source = written_source(env, text)
        assert all(word in source for word in (first, "End Date", "Customer number")), source

    options, rows = ("--score", "Q1", "--customer", "Q3", "--comment", "Q2"), body("{1},{3},{4},{2}")
    more = 'Recorded Date,How likely are you to recommend us?,Comment,Customer number\n"{""ImportId"":""recordedDate""}",,,\n'
    assert written_source(env, f"RecordedDate,Q1,Q2,Q3\n{more}{rows}", *options) == written_source(env, f"RecordedDate,Q1,Q2,Q3\n{rows}", *options)


def test_a_line_break_in_a_heading_is_a_space(env: Env) -> None:
    def text(gap: str) -> str:
        return f'Response ID,Submitted,"Customer{gap}ID","How likely are you to recommend us?{gap}(0-10)",Comment\n{body()}'

    expected = written_source(env, text(" "))
    assert all(written_source(env, text(gap)) == expected for gap in ("\n", " \r\n ", "\n\n", "\t"))


def test_very_wide_tables_are_refused_with_the_limit(env: Env) -> None:
    limited = "sh", "-c", 'ulimit -d 102400; exec "$@"', "-"
    people, territories = ((BASE / name).read_text() for name in ("people.csv", "territories.csv"))
    for name, line, text in (("people.csv", 1, people.replace("\n", ",x" * 10**6 + "\n", 1)),
                             ("people.csv", 1, people.replace(",", ";").replace("\n", ";x" * 10**6 + "\n", 1)),
                             ("territories.csv", territories.count("\n") + 1, territories + "X,ana" + "," * 6 * 10**6)):
        done = checked(env, {name: text}, *([] if "asan" in run("ldd", CTL).stdout else limited))
        assert done.returncode == 78 and f"{name}:{line}: " in done.stderr and "limit: 16384" in done.stderr, done.stderr[:500]
    for line, text in (1, HEADER + ",x" * 10**6 + "\n" + body()), (6, f"{HEADER}\n{body()}a9" + "," * 6 * 10**6):
        for done in rehearse(export(env, text)), init(env.folder / "new", "--sample", env.folder / "export.csv"):
            assert done.returncode == 65 and re.search(f"export.csv.*line {line}: .*limit: 16384", done.stderr), done.stderr[:500]


def warnings(env: Env, columns: str, *cells: str, settings: str = "") -> dict[str, str]:
    """By person. Ana, Ben, Eva and Joe get these cells in turn."""
    rows = "".join(f"{name},{name}@example.com,{'' if name == 'joe' else 'joe'},{more}\n"
                   for name, more in zip(("ana", "ben", "eva", "joe"), cells + cells[-1:] * 3, strict=False))
    etc = configured(env, {"people.csv": f"id,email,manager,{columns}\n{rows}"}, settings)
    done = run(DAEMON, "-t", "-c", etc / "closedloopd.conf")
    assert done.returncode == 0, done
    return dict(re.findall(r'in person "(\w+)": (.*)', done.stderr))


def test_hours_in_a_doubtful_time_zone_are_reported(env: Env) -> None:
    hours, utc = "Mo-Fr 08:00-18:00", 'time_zone = "Etc/UTC";'
    calendar = (BASE / "holidays.ics").read_bytes()
    (configured(env, {}) / "holidays").mkdir()
    configured(env, {f"holidays/{code}.ics": calendar for code in ("br", "is", "jp", "de", "gb", "us", "de-by")})
    assert warnings(env, "hours,time_zone,unit", f"{hours},,", f"{hours},UTC,", f"{hours},,South", ",,") == {
        "ana": "working hours are interpreted in UTC, because no time zone is set; set time_zone"}
    assert list(warnings(env, "hours,country", f"{hours},br", f"{hours},de-by", f"{hours},Iceland", f"{hours},", settings=utc)) == ["ana", "ben"]
    assert list(warnings(env, "hours,phone,time_zone", f"{hours},+55 11 5550 0103,Etc/UTC", f"{hours},+354 555 0103,",
                         f"{hours},+55 11 5550 0103,America/Recife", f"{hours},555 0103,", settings=utc)) == ["ana"]
    assert warnings(env, "hours,country,time_zone", f"{hours},Japan,", f"{hours},Deutschland,", f"{hours},United Kingdom,Europe/Paris",
                    f"{hours},DEU,", settings='time_zone = "Europe/Paris";') == {
        "ana": 'working hours are interpreted in Europe/Paris, but the country is "Japan"; set time_zone'}
    assert warnings(env, "hours,country", f"{hours},United States of America", settings='time_zone = "America/Denver";') == {}


def test_a_countrys_name_selects_its_calendar_unless_one_has_that_name(env: Env) -> None:
    (configured(env, {}) / "holidays").mkdir()
    configured(env, {"holidays/uk.ics": (BASE / "holidays.ics").read_bytes()})
    found = warnings(env, "country", "Nepal", "UK", "Atlantis", "Bolivien")
    assert {name: re.search(r"holidays/(\w+)", text)[1] for name, text in found.items()} == {"ana": "np", "eva": "atlantis", "joe": "bo"}
