"""init and assess ask about a column that is nearly empty, split up or constant, and read labels in several languages."""

from __future__ import annotations

import pytest
from harness.core import Env

from files.test_column_meaning import export
from files.test_contradictions import flagged, refusals, suggested
from files.test_field_names import FIRST, LAST, records, save
from files.test_init_detection import Trial, init, mapped, write
from files.test_inputs import ctl

ENGLISH = ("Very dissatisfied", "Dissatisfied", "Neutral", "Satisfied", "Very satisfied")
GERMAN = ("Sehr unzufrieden", "Unzufrieden", "Weder noch", "Zufrieden", "Sehr zufrieden")
FRENCH = ("Très insatisfait", "Insatisfait", "Neutre", "Satisfait", "Très satisfait")
SPANISH = ("Muy insatisfecho", "Insatisfecho", "Indiferente", "Satisfecho", "Muy satisfecho")
PORTUGUESE = ("Muito insatisfeito", "Insatisfeito", "Neutro", "Satisfeito", "Muito satisfeito")
DUTCH = ("Zeer ontevreden", "Ontevreden", "Neutraal", "Tevreden", "Zeer tevreden")
POINTS = [0, 1, 2, 2, 3, 3, 3, 4, 4, 4]      # two are dissatisfied
QUESTION = "How satisfied are you?"


def answers(*languages: tuple[str, ...]) -> list[str]:
    return [labels[point] for labels in languages for point in POINTS]


def one_column_per_answer(heading: str, yes: str, no: str, remarks: int) -> dict[str, list[str]]:
    chosen, columns = answers(ENGLISH) * 4, {"Response ID": [f"r{i}" for i in range(40)]}
    for label in ENGLISH:
        columns[heading.format(label)] = [yes.format(label) if answer == label else no for answer in chosen]
        columns[heading.format(label) + " [Comment]"] = ["Ok" if label == "Satisfied" and i < remarks else "" for i in range(40)]
    return columns


@pytest.mark.parametrize("layout", [(QUESTION + " [{}]", "Yes", "No", 2), (QUESTION + " [{}]", "Y", "", 30), ("Q3 [{}]", "Ja", "N/A", 12),
                                    (QUESTION + "/{}", "1", "0", 0), (QUESTION + " - {}", "{}", "", 2)])
def test_one_column_per_answer_is_explained_and_the_remedy_works(env: Env, layout: tuple) -> None:
    columns = one_column_per_answer(*layout)
    file = export(env, columns)
    for message in *refusals(env, file, 64), *refusals(env, file, 64, "--score", layout[0].format("Dissatisfied")):
        assert "one column for each answer" in message and "Add a column" in message and "[Comment]" not in message
    assert flagged(env, export(env, columns | {layout[0].partition("{")[0].rstrip("[/- "): answers(ENGLISH) * 4})) == [8, 8]


def test_another_rating_does_not_silently_replace_a_question_in_several_columns(env: Env) -> None:
    columns = one_column_per_answer(QUESTION + " [{}]", "Yes", "No", 0)
    file = export(env, columns | {"Parking rating": [5, 4, 4, 1] * 10})
    assert all("one column for each answer" in message and "Parking rating" in message for message in refusals(env, file, 64))
    assert flagged(env, export(env, columns | {"NPS": [10, 9, 8, 1] * 10})) == [10, 10]


def test_a_nearly_empty_column_is_the_score_only_if_chosen(env: Env) -> None:
    ids = {"Response ID": [f"r{i}" for i in range(60)]}
    for name, values in ("Satisfaction remarks", ["Ok", "Bad"]), ("NPS", [3, 10]):
        file = export(env, ids | {name: values + [""] * 58})
        assert all("only 2 of 60" in message for message in refusals(env, file, 64))
        assert flagged(env, file, "--score", name) == [1, 1]
    refusals(env, export(env, ids | {"NPS": [3, 10] + [""] * 58, "CSAT": [5, 4, 1] * 20}), 64)
    tickets = {"Ticket": list(range(1000, 1200)), "NPS": [3, 10, 9, 9, 8] * 5 + [""] * 175}
    assert flagged(env, export(env, tickets)) == [5, 5]


def test_labels_in_several_languages_are_one_scale(env: Env) -> None:
    quality = [("Very poor", "Poor", "Average", "Good", "Very good"), ("Sehr schlecht", "Schlecht", "Mittel", "Gut", "Sehr gut"),
               ("Muy malo", "Malo", "Regular", "Bueno", "Muy bueno")]
    for languages in (ENGLISH, GERMAN, FRENCH) * 2, (ENGLISH, GERMAN, FRENCH, SPANISH, PORTUGUESE), quality:
        file = export(env, {"Rating": answers(*languages)})
        result = ctl("assess", file)
        assert (result["scores"][0]["scale"], result["scored"], result["warnings"]) == ("1-5", 10 * len(languages), [])
        assert flagged(env, file) == [2 * len(languages)] * 2


def test_a_configuration_from_english_answers_reads_their_translations(env: Env) -> None:
    trial = Trial(env, records(10, nps=lambda i: None, satisfaction=lambda i: ENGLISH[POINTS[i]]))
    later = write(env.folder / "later", records(20, satisfaction=lambda i: answers(GERMAN, FRENCH)[i]))
    assert [response["csat"] for response in mapped(trial.etc, later)] == [point + 1 for point in POINTS] * 2


def test_no_order_is_proposed_for_several_unknown_labels(env: Env) -> None:
    for known in (), (ENGLISH, GERMAN):
        file = export(env, {"Rating": answers(*known, DUTCH)})
        for message in refusals(env, file, 64, "--score", "Rating"):
            assert all(label in message for label in DUTCH) and "commas" in message
            with pytest.raises(TypeError):
                suggested(message, "--scale")
        scale = "|".join(",".join(step) for step in zip(*known, DUTCH, strict=True))
        assert flagged(env, file, "--score", "Rating", "--scale", scale) == [2 * len(known) + 2] * 2


@pytest.mark.parametrize("count", [2, 12])
def test_a_value_that_never_varies_is_not_the_account(env: Env, count: int) -> None:
    for own in {"account": lambda i: {"name": "Brightside Heating"}}, {"company": lambda i: "Brightside Heating"}:
        trial = Trial(env, records(count, revenue=lambda i: 1000 + i, **own), "--value", "revenue")
        assert not trial.first.get("account") and "Brightside Heating" in trial.text and "map it with --account" in trial.text
    workspace = {"account": lambda i: {"name": "Brightside Heating"}}
    assert Trial(env, records(count, **workspace), "--account", "account.name").first["account"] == "Brightside Heating"
    assert Trial(env, records(count, **workspace, contact=lambda i: {"company": f"Firm {i}"})).first["account"] == "Firm 0"


def test_a_rare_account_is_mapped_and_a_single_record_is_doubted(env: Env) -> None:
    assert Trial(env, records(company=lambda i: "Acme" if i < 3 else "")).first["account"] == "Acme"
    assert "please check --account" in Trial(env, records(1, account=lambda i: {"name": "Brightside Heating"})).warnings
    assert "--account" not in Trial(env, records(1, customer=lambda i: {"company": "Acme"})).warnings


def test_first_and_last_names_may_repeat_in_json_and_csv(env: Env) -> None:
    names = {"Contact first name": lambda i: FIRST[i % 3], "Contact last name": lambda i: LAST[i % 5]}
    rows = records(30, email=lambda i: f"c{i}@example.org", **names)
    for file in write(env.folder / "sample.jsonl", rows), save(env.folder / "sample.csv", rows):
        assert init(env.folder / file.suffix[1:], file).returncode == 0
        assert mapped(env.folder / file.suffix[1:], file)[0]["name"] == "Marta Reis"
    for holder in "answers", "form":
        assert Trial(env, [{holder: row} for row in rows]).first["name"] == "Marta Reis", holder


def test_a_name_that_never_varies_is_not_the_customers(env: Env) -> None:
    sender = {"user": lambda i: {"first_name": "Sam", "last_name": "Admin"}}
    assert not Trial(env, records(**sender)).first.get("name")
    assert Trial(env, records(**sender, contact=lambda i: {"first_name": FIRST[i % 7], "last_name": LAST[i % 5]})).first["name"] == "Marta Reis"
