"""init and assess use a column only on evidence, and name what they leave out. The rows are invented."""

from __future__ import annotations

import json
from pathlib import Path

from harness.core import CTL, Env

from files.test_column_meaning import NPS, export, initialised
from files.test_init_detection import Trial, init, mapped, rows
from files.test_inputs import ctl, run

SURVEYS = Path(__file__).parents[2] / "inputs" / "surveys"
LATE = [f"The delivery was late on day {i}" for i in range(100)]
GENDERS = ["Trans woman", "Non-binary", "Agender", "I do not use a label", "Two-spirit"]


def comment_columns(result: dict) -> list[str]:
    return [column["column"] for column in result["columns"] if column["role"] == "comment"]


def test_customers_with_only_a_phone_number_are_called(env: Env) -> None:
    file = SURVEYS / "optional-email.csv"
    result = ctl("assess", file)
    assert (result["workload"]["calls"], result["anonymous"], result["warnings"]) == (8, 0, [])
    assert ctl("init", env.folder / "etc", "--sample", file)["anonymous"] == 0


def test_the_write_in_box_of_a_choice_is_named_and_not_quoted(env: Env) -> None:
    file = SURVEYS / "self-described.csv"
    for done in run(CTL, "assess", file), run(CTL, "assess", file, "--html"), init(env.folder / "etc", file):
        assert "Q3_4_TEXT" in done.stdout and "Trans woman" not in done.stdout, done
    assert mapped(env.folder / "etc", file)[0]["comment"].endswith("in week 0")
    assert comment_columns(ctl("assess", file, "--comment", "Q3_4_TEXT")) == ["Q3_4_TEXT"]


def test_demographic_answers_are_no_comments_whatever_their_heading(env: Env) -> None:
    jobs = [f"I work as a nurse in ward {i}" for i in range(100)]
    few = GENDERS + [""] * 95
    answers = {
        "Gender - Text": few,
        "Gender-Comment": few,
        "Please tell us your gender": few,
        "To help us improve, what is your ethnicity?": ["Roma", "Mixed", "Sami", "Kurdish"] + [""] * 96,
        "Tell us about yourself": jobs,
        "What is your job role?": jobs,
        "Disability (specify)": [f"I have had poor eyesight for {i} years" for i in range(100)],
    }
    columns = {"NPS": NPS, "Gender": ["Woman", "Man"] * 50, "Disability": ["Yes", "No"] * 50} | answers
    for comments in {}, {"Why?": LATE}:
        file = export(env, columns | comments)
        result, (written, source) = ctl("assess", file), initialised(file)
        assert comment_columns(result) == list(comments)
        assert set(answers) <= {*result["not_comments"], *result["unused_columns"]}
        assert set(answers) <= {path.strip("'") for path in written["unused_fields"]}
        assert not any(heading in source for heading in answers)


def test_init_names_the_unused_fields_of_json_records(env: Env) -> None:
    trial = Trial(env, rows(comment="It came too late", about={"gender_text": "Trans woman", "zip": "10001"}), "--json")
    assert json.loads(trial.done.stdout)["unused_fields"] == ["about.gender_text", "about.zip"]
    assert "about.zip" in trial.done.stderr and trial.first["comment"] == "It came too late"


def test_a_preset_does_not_take_the_second_question_for_the_comment(env: Env) -> None:
    for more in {}, {"QID3_TEXT": LATE[0]}:
        usual = {"recordedDate": "2026-11-20T08:00:00Z"}
        records = [
            {"responseId": f"R_{i}", "values": usual | {"QID1": NPS[i], "QID2_TEXT": gender}}
            for i, gender in enumerate(GENDERS)
        ]
        records[0]["values"] |= more
        assert Trial(env, records, "--preset", "qualtrics").first.get("comment") == more.get("QID3_TEXT")
        assert Trial(env, records[:1], "--preset", "qualtrics").first.get("comment") == more.get("QID3_TEXT")


def test_questions_for_the_name_and_phone_number_are_mapped(env: Env) -> None:
    file = SURVEYS / "your-phone-number.csv"
    init(env.folder / "etc", file)
    first = mapped(env.folder / "etc", file)[0]
    assert (first["name"], first["phone"]) == ("Marta Reis", "+44 20 7946 0100")
    consent = dict.fromkeys(("May we publish your name?", "May we call you on your phone?"), ["Yes", "No"] * 50)
    assert "May we" not in initialised(export(env, {"NPS": NPS} | consent))[1]


def test_every_column_with_few_answers_is_offered_as_the_score(env: Env) -> None:
    done = run(CTL, "assess", SURVEYS / "tickets.csv")
    assert done.returncode == 64 and "Satisfaction Score" in done.stderr.splitlines()[1], done
    grid = dict.fromkeys(("Rate the food", "Rate the room"), NPS) | {"Parking": ["Meh", "Wow"] * 50, "Waiting time": NPS}
    done = run(CTL, "assess", export(env, grid))
    assert all(heading in done.stderr for heading in grid), done


def test_dropped_rows_that_differ_are_warned_of(env: Env) -> None:
    file = SURVEYS / "repeated-ids.csv"
    (warning,) = ctl("assess", file)["warnings"]
    assert "3 rows repeat" in warning and "--id none" in warning
    assert ctl("assess", file, "--id", "none")["flagged"] == 10


def test_unused_ratings_are_named(env: Env) -> None:
    for form in (), ("--html",):
        text = run(CTL, "assess", SURVEYS / "would-not-recommend.csv", *form).stdout
        assert "Would you recommend us?" in text.partition("Not included")[2]
    stars = [5, 4, 2, 5, 3] * 20
    assert ctl("assess", export(env, {"Rate the food": stars, "Room": stars}))["columns"][0]["is_guess"]


def test_each_topic_shows_its_most_frequent_word(env: Env) -> None:
    comments = ["I had to wait", "Slower than ever", "The Wi-Fi got slower", "Our driver said so"]
    file = export(env, {"NPS": [0, 1, 2, 3], "Comment": comments})
    words = {topic["topic"]: topic["word"] for topic in ctl("assess", file)["topics"]}
    assert words == {"waiting time": "slower", "facilities": "wi-fi", "staff": "driver"}
    assert all("wi-fi" in run(CTL, "assess", file, *form).stdout for form in ((), ("--html",)))


def test_rehearse_names_the_column_that_could_date_the_responses(env: Env) -> None:
    file = export(env, {"NPS": NPS, "Visit date": [f"2026-03-{1 + i % 28:02}" for i in range(100)]})
    init(env.folder / "etc", file)
    command = (CTL, "rehearse", "-c", env.folder / "etc", "--file", file, "--from", "2026-03-01")
    setting = "submitted = \"'Visit date'\";"
    assert setting in run(*command).stderr
    source = env.folder / "etc" / "sources.d" / "survey.conf"
    source.write_text(source.read_text().replace("fields = {", "fields = {" + setting))
    assert run(*command).returncode == 0


def test_a_recommendation_coded_from_1_is_an_nps(env: Env) -> None:
    scores = [1, 6, 7, 8, 9, 10, 10, 10, 9, 9] * 10
    for scale, coded in ("1-11", [n + 1 for n in scores]), ("11-1", [11 - n for n in scores]), ("1-10", scores):
        file = export(env, {"How likely are you to recommend us?": coded})
        result = ctl("assess", file, "--scale", scale)
        assert (result["nps"], result["csat"], result["flagged"]) == (40, None, 20), scale
        assert initialised(file, "--scale", scale)[0]["flagged"] == 20


def test_a_preset_takes_the_question_whose_answers_are_numbers(env: Env) -> None:
    def record(i: int, choice: str) -> dict:
        answers = {"simple_text": choice}, {"simple_text": str(NPS[i])}, {"text": LATE[i]}, {"text": f"c{i}@shop.org"}
        pages = [{"id": f"4{n}", "questions": [{"id": f"90{n}", "answers": [a]}]} for n, a in enumerate(answers)]
        return {"id": f"r{i}", "recipient_id": "", "email_address": "", "pages": pages}

    for choices in ("In a shop", "Online"), ("Very satisfied", "Dissatisfied"):
        trial = Trial(env, [record(i, choices[i % 2]) for i in range(10)], "--preset", "surveymonkey")
        assert trial.first, trial.text
        assert [trial.first[key] for key in ("nps", "email", "comment")] == [10, "c0@shop.org", LATE[0]]
