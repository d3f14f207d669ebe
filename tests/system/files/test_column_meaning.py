"""assess, init and model train take a column for a scale, an amount or a complaint only on evidence. The rows are invented."""

from __future__ import annotations

import csv
import json
import random
import re
import tempfile
from pathlib import Path

from harness.core import CTL, Env

from files.test_init import init, sample, values
from files.test_inputs import ctl, run

LOW_IS_GOOD = [1, 1, 2, 1, 5, 2, 1, 3, 1, 2] * 10       # 10 dissatisfied, CSAT 80
NPS = [10, 9, 3, 8, 10, 9, 5, 9, 7, 10] * 10            # 20 dissatisfied, NPS +40
# A neutral heading, one with both ends, the best and the worst label, praise, a complaint, and questions for either.
LANGUAGES = {
    "en": ("Satisfaction", "How was it? (1 = very satisfied, 5 = very dissatisfied)", "Very good", "Very poor",
           "No problems at all, thank you", "The invoice was wrong again", "What did you like most?", "What should we improve?"),
    "de": ("Zufriedenheit", "Bewertung von 1 (sehr gut) bis 5 (mangelhaft)", "sehr zufrieden", "gar nicht zufrieden",
           "Alles lief gut, vielen Dank", "Die Rechnung war wieder falsch", "Was hat Ihnen gefallen?", "Was sollen wir verbessern?"),
    "es": ("Satisfacción", "Valoración, siendo 1 muy satisfecho y 5 nada satisfecho", "Muy bueno", "Muy malo",
           "Todo fue muy bien", "La factura era incorrecta", "¿Qué le gustó más?", "¿Qué debemos mejorar?"),
    "fr": ("Satisfaction", "Note : très satisfait (1) à pas du tout satisfait (5)", "Très satisfait", "Très insatisfait",
           "Tout était parfait, merci", "La facture était encore fausse", "Qu’avez-vous aimé ?", "Que faut-il améliorer ?"),
    "pt": ("Satisfação", "Nota de 1 a 5 (1 = ótimo)", "Muito bom", "Péssimo",
           "Correu tudo bem, obrigado", "A fatura estava errada", "Do que mais gostou?", "O que devemos melhorar?"),
    "ar": ("مستوى الرضا", "التقييم (١ = راضٍ جدًا، ٥ = غير راضٍ)", "ممتاز", "سيئ",
           "كل شيء ممتاز شكرا", "الفاتورة خاطئة مرة أخرى", "ما الذي أعجبك؟", "ما اقتراحك للتحسين؟"),
}


def export(env: Env, columns: dict[str, list]) -> Path:
    with tempfile.NamedTemporaryFile("w", dir=env.folder, suffix=".csv", newline="", delete=False) as file:
        csv.writer(file).writerows([columns, *zip(*columns.values(), strict=True)])
    return Path(file.name)


def initialised(file: Path, *options: str) -> tuple[dict, str]:
    etc = Path(tempfile.mkdtemp(dir=file.parent)) / "etc"
    return ctl("init", etc, "--sample", file, *options), (etc / "sources.d" / "survey.conf").read_text()


def trained(file: Path, score: str, *options: str) -> tuple[int, dict]:
    """The number of dissatisfied comments, and the result."""
    result = ctl("model", "train", "--file", file, "--text", "Comment", "--score", score, "--output", file.with_suffix(".model"), *options)
    return next(label["comments"] for label in result["labels"] if label["label"] == "yes"), result


def test_the_question_or_the_labels_give_the_direction(env: Env) -> None:
    comments = [f"We came on day {i}" for i in range(100)]
    for plain, anchored, best, worst, *_ in LANGUAGES.values():
        labelled = [{1: f"1 - {best}", 5: f"5 - {worst}"}.get(score, score) for score in LOW_IS_GOOD]
        for heading, scores in (anchored, LOW_IS_GOOD), (plain, labelled):
            file = export(env, {heading: scores, "Comment": comments})
            result = ctl("assess", file)
            assert (result["flagged"], result["csat"], result["warnings"]) == (10, 80, []), heading
            assert initialised(file)[0]["flagged"] == 10 and trained(file, heading)[0] == 20, heading
    effort = ctl("assess", export(env, {"How much effort did it take? (1 = very low, 5 = very high)": LOW_IS_GOOD}))
    assert (effort["flagged"], effort["ces"]) == (10, 1.9)
    for heading in "Q1 How satisfied are you? (1-5)", "1. Satisfaction with 1-3 day delivery", "Satisfaction (1 = low, 5 = high, 9 = don't know)":
        assert ctl("assess", export(env, {heading: [6 - score for score in LOW_IS_GOOD]}))["csat"] == 80, heading


def test_an_unstated_direction_is_checked_against_comments_and_values(env: Env) -> None:
    for language, (plain, *_, praise, complaint, _, _) in LANGUAGES.items():
        file = export(env, {plain: LOW_IS_GOOD, "Comment": [complaint if score == 5 else praise for score in LOW_IS_GOOD]})
        for done in run(CTL, "assess", file), init(env.folder / "etc", "--sample", file):
            assert done.returncode == 64 and "seems to be the best" in done.stderr and "5-1" in done.stderr, (language, done)
        count, result = trained(file, plain)
        assert count == 20 and "--scale 5-1" in result["warnings"][0]
    assert [ctl("assess", file, "--scale", "5-1", *more)["flagged"] for more in ((), ("--threshold", "3"))] == [10, 20]
    assert "--scale 5-1" in ctl("assess", file, "--scale", "1-5")["warnings"][0]

    silent = export(env, {"Satisfaction": LOW_IS_GOOD})
    for done in run(CTL, "assess", silent), run(CTL, "assess", silent, "--html", "--language", "de"), init(env.folder / "silent", "--sample", silent):
        assert "--scale 5-1" in " ".join(done.stdout.split()), done
    criticism = export(env, {"Satisfaction": [6 - score for score in LOW_IS_GOOD], "Comment": ["The queue was too slow"] * 100})
    bad = ctl("assess", export(env, {"NPS": [10 - score for score in NPS]}))
    assert (ctl("assess", criticism)["warnings"], bad["warnings"], bad["nps"]) == ([], [], -90)


def test_a_reversed_source_mirrors_the_numbers_of_kafka_records(env: Env) -> None:
    file = sample(env, *({"id": i, "customer_id": f"c{i}", "csat": score} for i, score in enumerate(LOW_IS_GOOD[:5])))
    assert init(env.folder / "etc", "--sample", file, "--scale", "5-1").returncode == 0
    read = ctl("map", "test", "-c", env.folder / "etc", "survey", file)
    assert [(values(r)["csat"], r["verdict"] == "call") for r in read] == [(5, False), (5, False), (4, False), (5, False), (1, True)]


def test_codes_and_computed_columns_are_no_scores(env: Env) -> None:
    scores = [6 - score for score in LOW_IS_GOOD]
    for heading, codes in ("Satisfaction (1-5)", [6, 7, 8]), ("Zufriedenheit von 1 bis 5", [0, 7, 10]), ("Satisfaction", [9, 9, 8]):
        file = export(env, {heading: scores + codes, "Comment": [f"We came on day {i}" for i in range(103)]})
        result = ctl("assess", file)
        assert (result["scored"], result["flagged"], result["csat"]) == (100, 10, 80), heading
        assert sum(value["count"] for value in result["scores"][0]["not_counted"]) == 3
        assert initialised(file)[0]["flagged"] == 10 and trained(file, heading)[1]["without_label"] == 3
    for groups in (-1, 0, 1), (-100, 0, 100), (1, 2, 3), (40, 40, 40):
        file = export(env, {"Rating": NPS, "NPS": [groups[(score > 6) + (score > 8)] for score in NPS]})
        assert ctl("assess", file)["nps"] == 40 and initialised(file)[0]["flagged"] == 20, groups
    for column in [min(score, 4) for score in scores], [*NPS, 0, 11], [*scores * 30, 6]:
        assert "--scale" in ctl("assess", export(env, {"Recommend" if 11 in column else "Satisfaction": column}))["warnings"][0]
    assert run(CTL, "assess", export(env, {"Recommend": [score + 1 for score in NPS]})).returncode == 64
    summary = export(env, {"Branch": list("ABCDEF"), "NPS": [0.6, 0.7, 0.4, 1, 0.5, 0.2], "CSAT": [4.1, 4.5, 3.9, 5, 4.2, 4.4]})
    assert "averages" in ctl("assess", export(env, {"CSAT": [87, 95, 91, 88]}))["warnings"][0]
    assert "averages" in ctl("assess", summary)["warnings"][0] and run(CTL, "assess", summary, "--score", "NPS").returncode == 64


def test_revenue_and_units_need_a_reason(env: Env) -> None:
    amounts = [700 + 37 * i for i in range(100)]
    for heading in ("Annual sales", "Order amount", "Revenue 2025", "Jahresumsatz", "Importe del pedido", "Chiffre d'affaires", "Valor da compra",
                    "قيمة الطلب"):
        assert ctl("assess", export(env, {"NPS": NPS, heading: amounts}))["revenue_at_risk"] == 50_260, heading
    others = dict.fromkeys(("Sales Order Number", "Sales Order", "Sales person", "Sales Office", "Revenue year", "Change in revenue", "Umsatz-Nr",
                            "Numéro de ventes", "arr_delay", "Amount of visits"), amounts)
    others |= {"Order amount": [1 + i % 3 for i in range(100)], "Sales": [2020 + i % 5 for i in range(100)]}
    others |= {subject: [1 + i % 5 for i in range(100)] for subject in ("Service", "Location", "Food")}
    result = ctl("assess", export(env, {"NPS": NPS} | others))
    assert result["revenue_at_risk"] is None and "value" in {item["option"] for item in result["left_out"]}
    assert ctl("assess", export(env, {"NPS": NPS, "Service": others["Service"], "Food": others["Food"]}))["units"] == []


def test_topics_and_alerts_use_neither_praise_nor_choices(env: Env) -> None:
    rng, options = random.Random(1), [f"Train the staff in subject {letter}" for letter in "abcdefgh"]
    for *_, complaint, liked, improve in LANGUAGES.values():
        file = export(env, {"NPS": NPS, liked: [f"The staff greeted us on day {i}" for i in range(100)],
                            improve: [f"{complaint} {i}" for i in range(100)],
                            "Feedback handling": [f"Staff {rng.choice(('always', 'often', 'never'))} listened" for _ in NPS],
                            "Why did you choose this score?": [", ".join(rng.sample(options, 3)) for _ in NPS],
                            "What do you hope to learn here?": [f"How to lead staff of {i}" for i in range(100)]})
        result = ctl("assess", file)
        assert {topic["topic"]: topic["count"] for topic in result["topics"]} == {"billing": 20} and len(result["not_comments"]) == 4, result
        assert re.search(r"comment += (.*);", initialised(file)[1])[1].strip("\"'") == improve
    found = export(env, {"Survey Question 1": NPS, "Survey Question 2": [f"The invoice was wrong in week {i}" for i in range(100)]})
    assert ctl("assess", found)["comments"] == 20 and "Survey Question 2" in initialised(found)[1]


def test_a_rating_of_something_else_is_warned_of(env: Env) -> None:
    for heading, answers in (("How would you rate your knowledge of our services?", NPS), ("Pain score", NPS),
                             ("How do you rate your health?", ["Good", "Poor"] * 50)):
        file = export(env, {heading: answers})
        assert "may not measure satisfaction" in ctl("assess", file)["warnings"][0], heading
        assert ctl("assess", file, "--score", heading)["warnings"] == []
    for heading, answers in (("2. On a scale of 0 to 10, how would you rate your overall experience?", NPS),
                             ("Parking", ["Highly satisfied", "Satisfied", "Highly dissatisfied"] * 30)):
        assert ctl("assess", export(env, {heading: answers}))["warnings"] == [], heading


def test_a_keyword_in_a_heading_does_not_make_a_unit(env: Env) -> None:
    answers, places = ["Easy", "Hard"] * 50, ["North", "South"] * 50
    for heading in "simplicite_service", "Distance to store", "Finding the office":
        result = ctl("assess", export(env, {"NPS": NPS, heading: answers, "Region": places}))
        assert ({unit["name"] for unit in result["units"]}, result["warnings"]) == (set(places), []), heading
        result = ctl("assess", export(env, {"NPS": NPS, heading: answers}))
        assert result["columns"][-1]["is_guess"] and "--unit" in result["warnings"][0], heading
    for heading in "Business unit", "Sales region", "Store location", "Nom du service", "Pickup store name":
        result = ctl("assess", export(env, {"NPS": NPS, heading: places}))
        assert (len(result["units"]), result["warnings"]) == (2, []), heading


def test_a_keyword_in_a_heading_does_not_make_a_comment(env: Env) -> None:
    rng, late = random.Random(1), [f"The delivery was late on day {i}" for i in range(100)]
    others = {"What matters most to you? [Improve the staff rota]": ("It matters to me", "It does not matter to me"),
              "Comment jugez-vous le personnel ?": ("Il est assez présent", "Il devrait être plus présent"),
              "Would you like to leave a comment?": ("Yes", "No"),
              "What is the main reason why you joined the club?": [f"To meet the staff of team {i}" for i in range(1000)]}
    for heading, answers in others.items():
        file = export(env, {"NPS": NPS, heading: rng.choices(answers, k=100), "What do you like least?": late})
        result = ctl("assess", file)
        assert (result["not_comments"], result["warnings"]) == ([heading], []), heading
        assert re.search(r"comment += (.*);", initialised(file)[1])[1].strip("\"'") == "What do you like least?"
    for heading in "Why?", "What is the main reason for your score?", "Comment pouvons-nous nous améliorer ?", "Comments [Delivery]", "Review":
        result = ctl("assess", export(env, {"NPS": NPS, heading: late}))
        assert (result["comments"], result["warnings"]) == (20, []), heading
    for heading in "Q7", "Describe what you do at work", "Why did you first come to our town?":
        result = ctl("assess", export(env, {"NPS": NPS, heading: late}))
        assert result["columns"][-1]["is_guess"] and "--comment" in result["warnings"][0], heading
    assert ctl("assess", export(env, {"NPS": NPS, "Comment": late[:50] + [".", "..?"] * 25}))["comments"] == 10


def test_labels_are_neither_dropped_nor_reversed_unnoticed(env: Env) -> None:
    file = export(env, {"Satisfaction": ["Very satisfied", "Satisfied"] * 48 + ["Not at all satisfied"] * 4})
    assert ctl("assess", file)["flagged"] == 4
    assert "bad|okay|good" in run(CTL, "assess", file, "--scale", "1-4").stderr
    for labels in ("Excelente", "Buena", "Regular", "Mala"), ("Très bien", "Bien", "Moyen", "Mauvais"), ("Ótimo", "Bom", "Regular", "Ruim"), \
            ("Sehr gut", "Gut", "Mittel", "Schlecht"), ("Excellent", "Good", "OK", "Bad"), ("Great", "Good", "Okay", "Poor"):
        result = ctl("assess", export(env, {"Rating": labels * 25}))
        assert (result["flagged"], result["csat"], result["warnings"]) == (25, 50, []), labels
    content = export(env, {"Q1": ["1 : Very satisfied", "2 : Satisfied"] * 20})
    assert "best guess is --scale 5-1" in run(CTL, "assess", content, "--score", "Q1").stderr
    coded = export(env, {"Q1": ["1.VS", "1.VS", "2.S", "2.S", "3.D", "4.VD"] * 10})
    assert "5-1 if the lowest score is the best" in run(CTL, "assess", coded, "--score", "Q1").stderr


def test_doubtful_ids_dates_and_comments_are_warned_of(env: Env) -> None:
    for option, columns in (("--id", {"Response ID": [i // 2 for i in range(100)]}), ("--time", {"End date": ["2026-03-01", ""] * 50}),
                            ("--comment", {f"Why {n}?": [f"It was late on day {i}" for i in range(100)] for n in "CDEF"})):
        assert option in ctl("assess", export(env, {"NPS": NPS} | columns))["warnings"][0]


def test_na_is_an_empty_cell_except_in_units(env: Env) -> None:
    file = export(env, {"NPS": NPS + ["NA"] * 120, "Region": ["NA", "EMEA"] * 110,
                        "Comment": [f"We came on day {i}" if i < 50 else "NA" for i in range(220)]})
    result = ctl("assess", file)
    assert (result["nps"], result["comments"], {unit["name"] for unit in result["units"]}) == (40, 10, {"NA", "EMEA"})
    assert trained(file, "NPS")[1]["comments"] == 50 and initialised(file)[0]["rule"] == "nps <= 6"


def test_a_column_has_the_same_number_in_every_list(env: Env) -> None:
    file = export(env, {"Comment": [f"We came on day {i}" for i in range(100)], "How do you rate the fair?": NPS, "Rate the talk": NPS[::-1]})
    lists = [dict(re.findall(r"(?m)^ +(\d)  '?(\w+)", done.stderr))
             for done in (run(CTL, "assess", file), run(CTL, "assess", file, "--score", "7"), init(env.folder / "etc", "--sample", file, "--id", "x"))]
    assert lists == [{"1": "How", "2": "Rate"}, *[{"1": "How", "2": "Rate", "3": "Comment"}] * 2]
    assert ctl("assess", file, "--score", "1")["nps"] == 40 and "the fair" in initialised(file, "--score", "1")[1] and trained(file, "1")[0] == 20


def test_quotes_are_readable_complaints_and_can_be_left_out(env: Env) -> None:
    wanted = "The staff were rude to me"
    comments = ["lena@example.com", "The food is amazing. The staff pay lots of attention to you whenever you ring for them",
                "The staff ignored that my daughter had an abusive partner at home, which was wrong of them", "There are staff at the door", wanted]
    file = export(env, {"NPS": [2] * 5, "Comment": comments})
    assert next(topic["quote"] for topic in ctl("assess", file)["topics"] if topic["topic"] == "staff") == wanted
    assert "<blockquote" not in run(CTL, "assess", file, "--html", "--no-quotes").stdout


def test_text_and_page_show_the_reading(env: Env) -> None:
    file = export(env, {"Date": [f"2026-{1 + i // 25:02}-{1 + i % 25:02}" for i in range(101)], "How do you rate us?": [*LOW_IS_GOOD, 9]})
    text, page = (run(CTL, "assess", file, "--scale", "5-1", *form).stdout for form in ((), ("--html",)))
    assert re.search(r'\nHow the file was read.*\n +"How do you rate us\?": CSAT \(1 is best[^)]*\)\n +dissatisfied +5 \(10\), 4 \(0\)\n'
                     r" +not dissatisfied +3 \(10\), 2 \(30\), 1 \(50\)\n +not counted +9 \(1\)\n", text), text
    shown = " ".join(re.sub("<[^>]*>", " ", page.partition('<section class="reading"')[2].partition("</section>")[0]).split())
    assert "How do you rate us?" in shown and "Dissatisfied 5 10× 4 0× Not dissatisfied 3 10×" in shown, shown
    assert all("There are too few responses" in form and "To detect" not in form for form in (text, page))


def test_assess_and_training_fit_a_memory_limit(env: Env) -> None:
    if "asan" in run("ldd", CTL).stdout:        # it reserves terabytes
        return
    rng, limited = random.Random(1), ("sh", "-c", 'ulimit -d 81920; exec "$@"', "-", CTL, "--json")
    words = ["".join(rng.choices("abcdefghijklmnopqrstuvwxyz", k=7)) for _ in range(2000)]
    file = export(env, {"Date": ["2026-03-01"] * 15_000, "NPS": NPS * 150, "Comment": [" ".join(rng.choices(words, k=13)) for _ in NPS * 150]})
    assert json.loads(run(*limited, "assess", file).stdout)["flagged"] == 3000
    done = run(*limited, "model", "train", "--file", file, "--text", "Comment", "--from", "scores", "--output", env.folder / "model")
    assert done.returncode == 0 and "using a sample" in done.stdout, done
