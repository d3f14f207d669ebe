"""assess and init state no result that something else in the file contradicts, and ask nothing about ordinary files."""

from __future__ import annotations

import json
import re
import shlex
import tempfile
from datetime import date, timedelta
from pathlib import Path

from harness.core import CTL, Env

from files.test_column_meaning import NPS, export, initialised
from files.test_init import Terminal, init, sample
from files.test_inputs import ctl, run

EXPORTS = Path(__file__).parents[2] / "inputs" / "exports"


def refusals(env: Env, file: Path, code: int, *options: str) -> list[str]:
    """What assess and init say, neither of which may print a result."""
    results = run(CTL, "assess", file, *options), init(Path(tempfile.mkdtemp(dir=env.folder)) / "etc", "--sample", file, *options)
    assert all(done.returncode == code and not done.stdout for done in results), results
    return [done.stderr for done in results]


def flagged(env: Env, file: Path, *options: str) -> list[int]:
    """By assess, and by the configuration that init writes."""
    etc = Path(tempfile.mkdtemp(dir=env.folder)) / "etc"
    done = init(etc, "--sample", file, *options)
    assert done.returncode == 0, done
    verdicts = [result["verdict"] for result in ctl("map", "test", "-c", etc, "survey", file)]
    return [ctl("assess", file, *options)["flagged"], verdicts.count("call")]


def suggested(message: str, option: str) -> str:
    return shlex.split(re.search(rf"""{option} ("[^"]*"|'.*')""", message)[1])[0]


def test_negated_labels_are_the_worst_answers(env: Env) -> None:
    files = [EXPORTS / "01a-not-very-satisfied.csv", EXPORTS / "01b-pouco-satisfeito.csv"]
    for labels in (("Sehr zufrieden", "Zufrieden", "Weniger zufrieden", "Gar nicht zufrieden"),
                   ("Muy satisfecho", "Satisfecho", "Poco satisfecho", "Nada satisfecho"),
                   ("Très satisfait", "Satisfait", "Pas très satisfait", "Pas du tout satisfait"),
                   ("راضٍ جدًا", "راضٍ", "غير راضٍ", "غير راضٍ على الإطلاق")):
        files.append(export(env, {"CSAT": labels[:2] * 8 + labels[2:] * 2}))
    for file in files:
        assert flagged(env, file) == [4, 4] and ctl("assess", file)["warnings"] == [], file.read_text()


def test_words_at_the_ends_of_a_numeric_scale_are_scores(env: Env) -> None:
    file = EXPORTS / "01c-words-at-the-ends.csv"
    assert [ctl("assess", file, *options)["nps"] for options in ((), ("--scale", "0-10"))] == [40, 40] and flagged(env, file) == [4, 4]
    for worst, best in (("Not at all likely", "Extremely likely"), ("Äußerst unwahrscheinlich", "Äußerst wahrscheinlich"),
                        ("0 nada probable", "10 muy probable"), ("Pas du tout probable", "Très probable"), ("Nada provável", "Muito provável"),
                        ("غير محتمل على الإطلاق", "محتمل جدًا")):
        result = ctl("assess", export(env, {"NPS": [best] * 12 + [worst] * 2 + [9, 9, 8, 7, 6, 3]}))
        assert (result["nps"], result["scored"], result["warnings"]) == (50, 20, []), best
    seven = export(env, {"Satisfaction": ["Very satisfied"] * 12 + ["Very dissatisfied"] * 2 + [6, 6, 5, 4, 3, 2]})
    assert flagged(env, seven) == [4, 4] and ctl("assess", seven)["scores"][0]["scale"] == "1-7"


def test_an_unknown_recurring_answer_is_asked_about_with_a_scale_to_edit(env: Env) -> None:
    for heading, answers, word, nps in (("Satisfaction", ["Very satisfied", "Satisfied"] * 8, "Fed up", None),
                                        ("NPS", [9, 10, 8, 9] * 4, "Auf keinen Fall", 40)):
        file = export(env, {heading: answers + [word] * 4})
        scales = {suggested(message, "--scale") for message in refusals(env, file, 64)}
        scale = scales.pop()
        assert not scales and word in scale
        assert flagged(env, file, "--scale", scale) == [4, 4]
        assert ctl("assess", file, "--scale", scale)["nps"] == nps
        without = ctl("assess", file, "--scale", scale.replace(f"{word},", ""))
        assert "not counted" in without["warnings"][0] and "not on the scale" in without["finding"]
        assert word in "".join(initialised(file, "--yes")[0]["warnings"])


def test_no_answer_and_a_typing_error_raise_no_question(env: Env) -> None:
    for words in (["Don't know", "Not sure", "Prefer not to say"], ["Weiß nicht", "Keine Angabe", "k. A."], ["No sabe / No contesta", "NS/NC"],
                  ["Ne se prononce pas", "Sans avis"], ["Não sei", "Não se aplica"], ["لا أعرف", "لا ينطبق"], ["#VALUE!", "NPS"]):
        assert flagged(env, export(env, {"NPS": NPS + words * 2 + ["tne"]})) == [20, 20], words


def test_one_row_per_answer_needs_a_question(env: Env) -> None:
    file = EXPORTS / "02-one-row-per-answer.csv"
    for message in *refusals(env, file, 64), *refusals(env, file, 64, "--scale", "0-10"):
        question = suggested(message, "--question")
        assert "recommend" in question and "Staff (1-5)" in message
    result = ctl("assess", file, "--question", question)
    assert (result["nps"], result["responses"], result["other_answers"], result["ignored"], result["warnings"]) == (40, 20, 40, 0, [])
    assert flagged(env, file, "--question", "recommend") == [4, 4]
    assert ctl("assess", file, "--question", "staff")["scores"][0]["scale"] == "1-5"
    assert all("does not match exactly one" in message for message in refusals(env, file, 64, "--question", "1-5"))
    assert "combine them" in ctl("assess", file, "--question", "all", "--scale", "0-10")["warnings"][0]


def test_questions_are_found_by_heading_or_wording_in_six_languages(env: Env) -> None:
    scores = [score for nps in NPS[:20] for score in (nps, 4 + nps % 2)]
    for heading, answer, questions in (("Item", "Rating", ("Would you recommend us?", "Delivery")), ("Frage", "Bewertung", ("Empfehlung", "Lieferung")),
                                       ("Pregunta", "Nota", ("¿Nos recomendaría?", "Entrega")), ("Question", "Note", ("Recommandation d'achat", "Délai")),
                                       ("Pergunta", "Nota", ("Q1", "Q2")), ("السؤال", "التقييم", ("هل توصي بنا؟", "التوصيل"))):
        file = export(env, {heading: questions * 20, answer: scores})
        assert all("--question" in message for message in refusals(env, file, 64))
        assert flagged(env, file, "--question", questions[0]) == [4, 4], heading
    records = sample(env, *({"id": i // 2, "metric": ("nps", "csat")[i % 2], "score": score} for i, score in enumerate(scores)))
    assert flagged(env, records, "--question", "nps") == [4, 4]


def test_questions_are_found_by_their_scales_or_by_a_repeated_response(env: Env) -> None:
    aspects = ["Overall", "Delivery"] * 20
    for key, heading, other in ("Customer", "NPS", 5), ("Response ID", "Score", 8):
        file = export(env, {key: [f"r{i // 2}" for i in range(40)], "Category": aspects, heading: [s for nps in NPS[:20] for s in (nps, other)]})
        assert all("--question" in message for message in refusals(env, file, 64))
        assert flagged(env, file, "--question", "Overall") == [4, 4]


def test_init_asks_for_the_question_on_a_terminal(env: Env) -> None:
    terminal = Terminal(env, "init", env.folder / "etc", "--sample", EXPORTS / "02-one-row-per-answer.csv", "--brokers", "localhost:9092", "--topic", "t")
    terminal.expect("Which question is the score?", "recommend")
    terminal.expect("Scale of the score [0-10]")


def test_a_table_of_counts_is_refused(env: Env) -> None:
    counts, files = [3, 1, 1, 2, 2, 6, 5, 30, 50, 100, 200], [EXPORTS / "03-counts.csv"]
    files += [export(env, {"NPS": [10, 9, 7, 8, 3], heading: counts[:-6:-1]}) for heading in ("Anzahl", "Frecuencia", "Effectif", "Respostas", "العدد", "%")]
    files += [export(env, {"NPS": range(11), "Spring": counts}), export(env, {"ID": range(1, 12), "NPS": range(11), "Count": counts}),
              export(env, {"Region": ["North"] * 11 + ["South"] * 11, "NPS": [*range(11)] * 2, "Number of responses": counts * 2})]
    for file in files:
        assert all("looks like a summary" in message for message in refusals(env, file, 65))
    daily = export(env, {"Date": [f"2026-03-{1 + i:02}" for i in range(11)], "NPS": NPS[:11], "Responses": counts})
    for file in daily, export(env, {"Rating": range(1, 6), "Shop A": [1, 1, 2, 6, 9]}):
        assert all("contain response counts" in "".join(result["warnings"]) for result in (ctl("assess", file), initialised(file)[0]))


def test_missing_headings_are_refused_without_quoting_the_first_row(env: Env) -> None:
    for options in (), ("--score", "1"):
        for message in refusals(env, EXPORTS / "09-no-headings.csv", 65, *options):
            assert "has no headings" in message and "Okafor" not in message
    for row in "R{i};{score};Zu spät in Woche {i}", "c{i}@example.com,{score}", "{score}", "{i},{score},{score}", "c{i},Satisfeito", \
            "2026-03-02 10:15,{score}{remark}":
        file = env.folder / "bare.csv"
        file.write_text("".join(row.format(i=100 + i, score=score, remark="" if i else " or so") + "\n" for i, score in enumerate(NPS[:20])))
        assert all("has no headings" in message for message in refusals(env, file, 65)), row


def test_a_count_of_responses_beside_an_id_is_named(env: Env) -> None:
    file = export(env, {"ID": range(100), "NPS": NPS, "Number of responses": [1 + i % 7 for i in range(100)]})
    assert all("contain response counts" in "".join(result["warnings"]) for result in (ctl("assess", file), initialised(file)[0]))


def test_rows_whose_status_is_no_response_are_not_scored(env: Env) -> None:
    for statuses in ["Not responded"] * 6, ["Survey Preview", "Survey Test", "Spam"] * 2:
        file = export(env, {"Status": ["Completed"] * 100 + statuses, "NPS": NPS + [0] * 6})
        assert flagged(env, file) == [20, 20] and ctl("assess", file)["ignored"] == 6
    unanswered_by_staff = export(env, {"Status": ["Responded", "Not responded"] * 50, "NPS": [0, 0, *NPS[2:]]})
    assert flagged(env, unanswered_by_staff) == [22, 22]


def test_the_start_of_a_response_is_its_date_if_there_is_no_other(env: Env) -> None:
    columns = {"StartDate": [f"2026-03-{1 + i % 28:02}" for i in range(100)], "NPS": NPS}
    assert ctl("assess", export(env, columns | {"ResponseId": range(100)}))["workload"]["weeks"] == 4
    assert ctl("assess", export(env, columns | {"Employee ID": range(100)}))["workload"]["weeks"] is None


def test_a_column_with_the_missing_scores_is_named(env: Env) -> None:
    file = export(env, {"Recommend": NPS[:70] + [""] * 30, "Empfehlung": [""] * 70 + NPS[70:]})
    for result in ctl("assess", file, "--score", "Recommend"), initialised(file, "--score", "Recommend")[0]:
        assert "only have a score in “Empfehlung”" in "".join(result["warnings"])
    done = run(CTL, "assess", file, "--score", "Recommend", "--score", "Empfehlung")
    assert done.returncode == 64 and '"--score" was given more than once' in done.stderr


def test_dates_with_day_and_month_swapped_are_noticed(env: Env) -> None:
    days = [date(2026, 3, 2) + timedelta(days=i) for i in range(100)]
    for early_form, warnings in ("%d/%m/%Y", 0), ("%m/%d/%Y", 1), ("%Y-%d-%m", 1):
        result = ctl("assess", export(env, {"Date": [day.strftime("%d/%m/%Y" if day.day > 12 else early_form) for day in days], "NPS": NPS}))
        assert ["swapped" in warning for warning in result["warnings"]] == [True] * warnings


def test_a_stray_fraction_does_not_widen_the_scale(env: Env) -> None:
    result = ctl("assess", export(env, {"Satisfaction": [4.5, 5, 2, 4, 3.5] * 20 + [5.2]}))
    assert (result["scores"][0]["scale"], result["scored"]) == ("1-5", 100)


def test_ordinary_files_raise_no_question(env: Env) -> None:
    people, groups = [f"c{i}" for i in range(100)], [("Detractor", "Passive", "Promoter")[(score > 6) + (score > 8)] for score in NPS]
    for columns in ({"Customer ID": people, "NPS": NPS, "Count": [1 + i % 4 for i in range(100)]},
                    {"NPS": NPS, "Total": [20 + i for i in range(0, 300, 3)], "Group": groups},
                    {"Customer ID": people[:25] * 4, "NPS": NPS, "Wave": [wave for wave in "ABCD" for _ in range(25)]},
                    {"NPS": NPS, "Question": ["Billing", "Delivery"] * 50},
                    {"Score": NPS, "Question": ["Would you recommend us?", "Würden Sie uns empfehlen?"] * 50},
                    {"Rating": NPS, "Item": ["Chair", "Table"] * 50, "Follow-up": ["What went wrong?" if s < 7 else "What did you like?" for s in NPS]},
                    {"NPS": NPS, "2025": NPS[::-1], "1": NPS[::-1]}):
        result = ctl("assess", export(env, columns), "--score", next(key for key in columns if columns[key] is NPS))
        assert (result["nps"], result["warnings"]) == (40, []), list(columns)
    assert ctl("assess", export(env, {"1": NPS, "2": NPS[::-1], "3": NPS[::-1]}), "--score", "1")["nps"] == 40


def test_the_likeliest_score_is_offered_first_and_no_column_is_hidden(env: Env) -> None:
    file = EXPORTS / "07-many-questions.csv"
    for message in refusals(env, file, 64):
        assert re.search(r":\n +51 +Q51 +3 to 10\n +1 +Q1 +1 to 5\n", message) and len(set(re.findall(r"Q\d+", message))) == 51, message
    assert flagged(env, file, "--score", "51") == [4, 4]


def test_the_only_sheet_with_a_score_is_read(env: Env) -> None:
    file = EXPORTS / "08-lookup-sheet.xlsx"
    result = ctl("assess", file)
    assert (result["nps"], result["sheet"], result["warnings"]) == (40, "Responses", [])
    assert flagged(env, file) == flagged(env, file, "--score", "NPS") == [4, 4]


def test_a_times_suffix_does_not_hide_the_date(env: Env) -> None:
    files = [EXPORTS / "06a-spanish-time.csv", EXPORTS / "06b-central-time.csv"]
    for form in "{:02}.02.2026 23:10 MSK", "{:02}/02/2026 11:10 p.m. (hora de Colombia)", "2026/02/{:02} 11:10:05 م غرينتش+3", "2026-02-{:02} 23:10 America/Sao_Paulo":
        files.append(export(env, {"Timestamp": [form.format(day) for day in range(1, 21)], "NPS": NPS[:20]}))
    for file in files:
        result, etc = ctl("assess", file), Path(tempfile.mkdtemp(dir=env.folder)) / "etc"
        assert (result["undated"], result["comments"], result["from_text"][:2], result["until_text"][:3]) == (0, 0, "1 ", "20 "), file.read_text()
        assert init(etc, "--sample", file).returncode == 0
        assert ctl("rehearse", "-c", etc, "--from", "2026-01-01", "--file", file)["answers"]["read"] == 20


def test_init_maps_the_date_that_assess_finds(env: Env) -> None:
    text = (EXPORTS / "10-published-date.json").read_text()
    for key in "published_date", "erfasst":
        file, etc = sample(env, json.loads(text.replace("published_date", key))), env.folder / key
        assert init(etc, "--sample", file).returncode == 0
        assert ctl("rehearse", "-c", etc, "--from", "2026-01-01", "--file", file)["answers"]["read"] == 20
    file = sample(env, json.loads(text.replace("published_date", "order_date")))
    assert "If order_date is when" in init(env.folder / "undated", "--sample", file).stdout
    done = run(CTL, "rehearse", "-c", env.folder / "undated", "--from", "2026-01-01", "--file", file)
    assert done.returncode == 65 and '"submitted" is not mapped' in done.stderr, done


def test_scraped_reviews_get_no_wrong_headline_without_a_word(env: Env) -> None:
    texts = [f"The room {i} was cold, and nobody at the reception would do anything about it" for i in range(20)]
    reviews = {"Rating": [2, 9, 10, 8] * 5, "Review text": texts, "Reply message": ["We are sorry that the invoice was not right"] * 20}
    result = ctl("assess", export(env, reviews))
    assert [column["column"] for column in result["columns"] if column["role"] == "comment"] == ["Review text"]
    assert any("reported as NPS" in guess["text"] for guess in result["guesses"]) and "repeat" not in str(result["warnings"])
    repeated = export(env, {name: cells + cells[:5] for name, cells in reviews.items()})
    assert "5 rows look like duplicates" in str(ctl("assess", repeated)["warnings"])
    assert ctl("assess", export(env, {"Stars": ["3 bintang", "4 bintang", "5 bintang", "5 bintang"] * 5}))["flagged"] == 0


def test_weekly_figures_of_old_or_monthly_data(env: Env) -> None:
    days = [date(2020, 1, 6) + timedelta(day) for day in (*range(0, 1456, 28), *range(1456, 1820, 7))]
    workload = ctl("assess", export(env, {"Date": days, "NPS": [2] * len(days)}))["workload"]
    assert round(workload["calls_per_week"], 1) == 1 and workload["busiest_week"] == 1
    months = [date(2025, month, 1) for month in range(1, 11)] * 5
    assert ctl("assess", export(env, {"Date": months, "NPS": [2, 9] * 25}))["workload"].get("busiest_week") is None


def test_the_busiest_week_is_not_below_the_average(env: Env) -> None:
    days = [date(2025, 2, 5) + timedelta(day) for day in range(9)] * 10
    workload = ctl("assess", export(env, {"Date": days, "NPS": [2] * len(days)}))["workload"]
    assert round(workload["calls_per_week"]) == 70 and workload.get("busiest_week") is None


def test_recurring_comments_are_not_questions(env: Env) -> None:
    reviews = {"Amazing, highly recommend!": 5, "Very satisfied with the quality.": 4, "Late delivery.": 1, "Not worth the price.": 2}
    assert ctl("assess", export(env, {"rating": [*reviews.values()] * 10, "review_text": [*reviews] * 10}))["flagged"] == 20


def test_a_second_score_that_is_left_out_gets_a_warning(env: Env) -> None:
    file = export(env, {"NPS": [2, 10] * 20, "Overall satisfaction (1-5)": [5, 1] * 20})
    assert any("Overall satisfaction" in warning for warning in ctl("assess", file)["warnings"])


def test_two_questions_about_recommending_need_a_choice(env: Env) -> None:
    file = export(env, {"Qrecommend": NPS[:20], "Qpython_recommend": NPS[:20][::-1]})
    assert all("Qrecommend" in message for message in refusals(env, file, 64))


def test_a_small_difference_between_few_answers_is_no_trend(env: Env) -> None:
    days = [date(2025, 3, 3)] * 12 + [date(2025, 4, 3)] * 7
    result = ctl("assess", export(env, {"Date": days, "CSAT (1-5)": [5] * 11 + [1] + [5] * 4 + [1] * 3}))
    assert "No significant change" in result["change"]


def test_four_weeks_are_not_the_recent_part_of_29_days(env: Env) -> None:
    days = [date(2025, 3, 3) + timedelta(day) for day in (*[0] * 30, *range(1, 29))]
    assert ctl("assess", export(env, {"Date": days, "NPS": [2] * len(days)}))["workload"]["calls_per_week"] == 14


def test_labels_of_one_point_are_all_named(env: Env) -> None:
    file = export(env, {"Satisfaction": ["Awful", "Bad", "Okay", "Great"] * 5})
    assert "Awful / Bad (10)" in run(CTL, "assess", file, "--scale", "Awful,Bad|Okay|Great").stdout
