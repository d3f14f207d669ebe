"""init and assess match a field's name by its words, and check its values."""

from __future__ import annotations

import csv
import json
from pathlib import Path

from harness.core import CTL, Env

from files.test_init_detection import Trial, mapped, write
from files.test_inputs import ctl, run

FIRST, LAST = ("Marta", "Omar", "Lena", "Ivo", "Chen", "Ruth", "Paul"), ("Reis", "Haddad", "Berg", "Novak", "Wu")


def records(count: int = 12, **columns) -> list[dict]:
    """A column is a function of the record's number."""
    usual = {"response_id": lambda i: f"r{i}", "customer_id": lambda i: f"c{i}", "nps": lambda i: (3, 9, 10, 8, 9, 10)[i % 6]}
    return [{key: column(i) for key, column in (usual | columns).items()} for i in range(count)]


def save(path: Path, rows: list[dict]) -> Path:
    with open(path, "w", encoding="utf-8", newline="") as file:
        writer = csv.DictWriter(file, list(rows[0]))
        writer.writeheader()
        writer.writerows(rows)
    return path


def phone(i: int) -> str:
    return f"(312) 555-{134 + i:04}"


def test_a_field_with_phone_in_its_name_and_phone_numbers_is_mapped(env: Env) -> None:
    for name in "workPhone", "cellPhone", "home_phone_number", "Primary Phone", "contactMobile", "daytime telephone", "cellphone":
        assert Trial(env, records(**{name: phone})).first.get("phone") == phone(0), name
    assert Trial(env, records(respondent=lambda i: {"directPhone": phone(i)})).first["phone"] == phone(0)
    fuller = records(homePhone=lambda i: phone(i + 50) if i < 4 else "", workPhone=phone)
    assert Trial(env, fuller).first["phone"] == phone(0)


def test_other_phones_and_other_values_are_not_mapped(env: Env) -> None:
    columns = {"repPhone": phone, "agent_mobile_phone": phone, "phoneCallId": lambda i: 88123400 + i, "mobile": lambda i: i % 2 == 0,
               "phoneType": lambda i: ("work", "home")[i % 2], "phoneVerifiedAt": lambda i: 1790000000 + i}
    trial = Trial(env, records(**columns))
    assert not trial.first.get("phone") and "is the customer's number, map it" not in trial.text
    trial = Trial(env, records(companyPhone=phone))
    assert not trial.first.get("phone") and "If companyPhone is the customer's number, map it with --phone" in trial.text


def test_the_customers_name_is_found_by_its_words(env: Env) -> None:
    def first(i: int) -> str:
        return FIRST[i % 7]

    def last(i: int) -> str:
        return LAST[i % 5]

    staff = {"Manager first name": lambda i: first(i + 1), "Manager last name": lambda i: last(i + 1)}
    for names in ("Contact first name", "Contact last name"), ("hs_contact_firstname", "hs_contact_lastname"):
        assert Trial(env, records(**staff, **dict(zip(names, (first, last), strict=True)))).first["name"] == "Marta Reis", names
    assert Trial(env, records(guestName=lambda i: f"{first(i)} {last(i)}")).first["name"] == "Marta Reis"
    assert not Trial(env, records(**staff, guestName=lambda i: 4000 + i)).first.get("name")


def test_complaints_count_although_another_question_asks_for_comments(env: Env) -> None:
    reasons = ("The delivery was late and the box was broken, order {}", "We have used it for {} months now", "We ordered {} of them in May")
    trial = Trial(env, records(40, Response=lambda i: reasons[i % 3].format(i + 2), suggestions=lambda i: "Open on Sundays" if i == 7 else ""))
    assert trial.first["comment"] == reasons[0].format(2)


def test_a_customer_id_that_is_an_address_stands_in_for_a_missing_one(env: Env) -> None:
    def form(customer: str, **more: str) -> dict:
        answers = {key: {"textAnswers": {"answers": [{"value": value}]}} for key, value in (("aa11", "2"), ("bb22", customer))}
        return {"responseId": customer, "createTime": "2026-12-10T09:10:00Z", "answers": answers, **more}

    path = "answers.{}.textAnswers.answers[0].value"
    done = run(CTL, "init", env.folder / "etc", "--yes", "--preset", "google-forms", "--score", path.format("aa11"), "--scale", "0-10",
               "--customer", path.format("bb22"), "--time-zone", "UTC")
    assert done.returncode == 0, done
    forms = [form("marta@reis.pt"), form("omar@haddad.eg", respondentEmail="work@haddad.eg"), form("C-17")]
    read = mapped(env.folder / "etc", write(env.folder / "forms", forms))
    assert [each.get("email") for each in read] == ["marta@reis.pt", "work@haddad.eg", None]


def test_a_zendesk_rating_shows_the_chosen_reason(env: Env) -> None:
    answers = [(None, "The issue was not resolved"), ("Still broken", "The issue took too long to resolve"), (None, "No reason provided")]
    ratings = [{"id": i, "ticket_id": 70 + i, "requester_id": 900 + i, "score": "bad", "created_at": "2026-12-10T09:10:00Z",
                "comment": comment, "reason": reason} for i, (comment, reason) in enumerate(answers)]
    trial = Trial(env, ratings)
    assert [each.get("comment") for each in mapped(trial.etc, trial.file)] == [
        "The issue was not resolved", "Still broken / The issue took too long to resolve", None]


def test_assess_leaves_out_previews_that_the_sample_has_missed(env: Env) -> None:
    rows = records(3003, nps=lambda i: 0 if i < 3 else (3, 9, 10, 8)[i % 4], Status=lambda i: "Survey Preview" if i < 3 else "IP Address")
    assert ctl("assess", save(env.folder / "export.csv", rows))["flagged"] == 750


def test_assess_asks_for_the_scale_of_answers_coded_from_1_to_11(env: Env) -> None:
    for question in "How likely are you to recommend us?", "On a scale from 0 to 10, how likely are you to recommend us?":
        rows = [{"id": f"r{i}", question: (4, 10, 11, 9, 10, 8)[i % 6]} for i in range(60)]
        file = save(env.folder / "export.csv", rows)
        done = run(CTL, "assess", file)
        assert done.returncode == 64 and "--scale 1-11" in done.stderr, done
        assert json.loads(run(CTL, "--json", "assess", file, "--scale", "1-11").stdout)["nps"] == 33
