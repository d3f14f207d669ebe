"""Placeholder IDs, edits, partial responses and previews, with the shipped presets. See tests/inputs/responses."""

from __future__ import annotations

import json
import re
from datetime import UTC, datetime, timedelta
from pathlib import Path

from files.test_init import PLATFORMS, init, sample, values
from files.test_inputs import ctl
from harness.core import Daemon, Env, eventually, raw_line
from harness.group import await_dealt

INPUTS = Path(__file__).parents[2] / "inputs" / "responses"
PRESETS = Path(__file__).parents[3] / "conf" / "presets"
UNITS = {"s": "seconds", "m": "minutes", "d": "days"}
SOURCE = """source = { name = "s"; topic = "survey-responses";
  fields = { id = "id"; submitted = "submitted"; customer = { at = "customer"; }; name = "name"; email = "email";
             comment = "comment"; nps = { at = "nps"; type = "number"; scale = [0, 10]; }; };
};"""
RULES = """rules = ( { name = "unhappy"; when = "%s"; policy = "one-day"; },
  { name = "leaving"; severity = "critical"; policy = "two-hours";
    when = "comment contains ['lawyer', 'won''t renew', 'close my account', 'refund']"; } );
policy = { name = "two-hours"; version = 1; window = "2 hours";
  ladder = ( { after = "0 minutes"; tell = [ "owner" ]; message = "alert"; at = "any time"; },
             { after = "window"; tell = [ "manager" ]; message = "window-missed"; repeat = "4 hours"; } ); };"""


def steps(name: str) -> list[list[dict]]:
    return [step["send"] for step in json.loads((INPUTS / f"{name}.steps.json").read_text())["steps"]]


def files(source: str, topic: str, **options: str) -> dict:
    rules, _, policy = (RULES % ("csat <= 0" if "csat" in source else "nps <= 6")).partition("policy = {")
    more = "".join(f'{name} = "{value}"; ' for name, value in (options | {"start": "earliest"}).items())
    return {"closedloopd.conf": {"routes": ({"owner": "ana"},)},
            "sources.d/survey.conf": source.replace('"survey-responses";', f'"{topic}"; {more}'),
            "rules.d/50-everybody.conf": rules, "policies.d/two-hours.conf": "policy = {" + policy}


class Survey:
    def __init__(self, env: Env, source: str = SOURCE, instances: int = 1, **options: str):
        self.kafka, self.receivers, self.now = env.kafka(), env.receivers(), datetime.now(UTC)
        self.topic = env.topic(self.kafka, instances)
        changes = files(source, self.topic, **options)
        if instances == 1:
            self.daemons = [env.daemon(env.config(self.kafka, self.topic, self.receivers, changes)).start()]
        else:
            database = env.postgres().conninfo()
            self.daemons = [env.instance(f"i{i}", database, self.kafka, self.topic, self.receivers, changes).start()
                            for i in range(instances)]
        self.daemon: Daemon = self.daemons[0]

    def time(self, match: re.Match) -> str:
        return (self.now - timedelta(**{UNITS[match[2] or "s"]: int(match[1] or 0)})).isoformat()

    def read(self) -> float:
        return sum(daemon.metric("closedloop_responses_total") for daemon in self.daemons)

    def send(self, *batches: list[dict], partition: int = 0) -> None:
        for records in batches:
            total = self.read() + len(records)
            texts = [re.sub(r"NOW(?:-(\d+)([smd]))?", self.time, json.dumps(record)) for record in records]
            self.kafka.produce_raw(self.topic, [raw_line(text.encode(), partition=partition) for text in texts])
            eventually(lambda total=total: self.read() >= total and all(d.is_settled() for d in self.daemons), "all is processed")

    def restart(self) -> None:
        self.daemon.stop()
        self.daemon.start()

    def cases(self) -> list[dict]:
        return self.daemon.ctl("cases")

    def await_alert(self, words: str) -> None:
        eventually(lambda: any(words in record["body"] for record in self.receivers.records("http")), f"an alert says {words}")

    def await_counts(self, responses: int, promoters: int, detractors: int) -> None:
        expected = {"nps_responses": responses, "promoters": promoters, "detractors": detractors}
        eventually(lambda: expected.items() <= self.daemon.ctl("scores", "--period", "all")["total"].items(), f"scores are {expected}")


def preset(name: str) -> str:
    return (PRESETS / f"{name}.conf").read_text()


def mapped(env: Env, name: str, record: Path | dict) -> dict:
    etc = env.folder / name
    assert etc.exists() or init(etc, "--preset", name).returncode == 0
    return ctl("map", "test", "-c", etc, name, record if isinstance(record, Path) else sample(env, record))


def platform(name: str, changes: dict) -> dict:
    """The platform's example record, with the values at some dotted paths replaced."""
    record = json.loads((PLATFORMS / f"{name}.json").read_text())
    for path, value in changes.items():
        *parents, last = path.split(".")
        node = record
        for key in parents:
            node = node[key]
        node[last] = value
    return record


# ---- Customer identity ----

def test_people_behind_a_placeholder_get_a_case_each(env: Env) -> None:
    survey = Survey(env)
    survey.send(*steps("placeholder-customer"), *([r | {"id": "s" + r["id"], "email": None} for r in step]
                                                  for step in steps("shared-address-as-customer")))
    assert len({case["customer"] for case in survey.cases()}) == 14
    survey.await_alert("Emil Dahl")


def test_each_of_the_people_who_share_an_id_has_one_case(env: Env) -> None:
    survey, [people] = Survey(env), steps("shared-address-as-customer")
    survey.send([people[i % 4] | {"id": f"a{i}", "customer": "ACME"} for i in range(12)])
    assert len(survey.cases()) == 4
    survey.restart()
    survey.send([record | {"customer": "ACME"} for record in people])
    assert len(survey.cases()) == len(people)


def test_presets_fall_back_to_what_identifies_the_person(env: Env) -> None:
    address, phone = "marta.reis@customer.example", "+351210000000"
    score = {"type": "number", "number": 0, "field": {"type": "nps"}}
    for name, record, customer in (
            ("formbricks", INPUTS / "formbricks-address-only.record.json", address),
            ("typeform", INPUTS / "placeholder-hides-address.record.json", address),
            ("formbricks", {"data.contact": {"id": "ct81"}}, "ct81"),
            ("formbricks", {"data.person": {"id": "p1", "userId": "P-40"}}, "P-40"),
            ("formbricks", {"data.person": {"id": "p1"}, "data.personAttributes": {"email": address}}, address),
            ("formbricks", {"data.person": {"id": "p1", "attributes": {"userId": "P-40"}}}, "P-40"),
            ("typeform", {"form_response.hidden": {"customer_id": "xxxxx"},
                          "form_response.answers": [score, {"type": "phone_number", "phone_number": phone}]}, phone),
            ("delighted", {"event_data.person": {"phone_number": phone}}, phone),
            ("medallia", {"customer.values": ["N/A"]}, "marta@example.com"),
            ("qualtrics", {"values.externalDataReference": "${e://Field/id}"}, "marta@example.com"),
            ("qualtrics", {"values.recipientEmail": None, "values.customer_id": "P-40"}, "P-40"),
            ("surveymonkey", {"metadata": {}, "recipient_id": "5647"}, "5647"),
            ("surveymonkey", {"metadata": {}, "recipient_id": "0"}, "guest/surveymonkey/11802")):
        result = mapped(env, name, record if isinstance(record, Path) else platform(name, record))
        assert (result["verdict"], values(result)["customer"]) == ("call", customer), (name, record)


# ---- Rules ----

def test_typography_hides_no_threat_to_leave(env: Env) -> None:
    env.config("127.0.0.1:1", "t", None, files(SOURCE, "t"))
    for name in ("curly-apostrophe", "no-break-space", "full-width-letters"):
        assert ctl("map", "test", "-c", env.folder / "etc", "s", INPUTS / f"{name}.record.json")["verdict"] == "call", name


def test_a_severe_response_shortens_the_deadline(env: Env) -> None:
    survey = Survey(env)
    survey.send(*steps("severe-joins-normal"))
    survey.await_alert("My lawyer")
    [case] = survey.cases()
    assert case["policy"]["name"] == "two-hours"
    assert abs(datetime.fromisoformat(case["window_ends_at"]) - survey.now - timedelta(hours=2)) < timedelta(seconds=1)


# ---- Edits ----

def test_a_rating_that_turns_bad_later_alerts(env: Env) -> None:
    survey, ([good], [bad]) = Survey(env, preset("zendesk")), steps("rating-changed-later")
    survey.send([good, good | {"id": 42, "ticket_id": 542, "requester_id": 9042, "score": "bad"}], [bad])
    survey.await_alert("It broke again")
    assert {case["customer"]: case["mode"] for case in survey.cases()} == {"9041": "live", "9042": "too-old"}


def test_a_changed_score_alerts_although_the_source_maps_only_the_first_time(env: Env) -> None:
    survey, ([good], [bad]) = Survey(env, re.sub(r'"[a-z_.]*updated_at", ', "", preset("zendesk"))), steps("rating-changed-later")
    never_changed, history = bad | {"id": 42, "ticket_id": 542, "requester_id": 9042}, {"id": 43, "ticket_id": 543, "requester_id": 9043, "created_at": "NOW-400d"}
    survey.send([good, never_changed, good | history])
    survey.restart()
    survey.send([bad, never_changed, bad | history])
    assert {case["customer"]: case["mode"] for case in survey.cases()} == {"9041": "live", "9042": "too-old", "9043": "too-old"}
    assert not any(case["overdue"] for case in survey.cases() if case["mode"] == "live")


def test_presets_take_the_time_of_the_last_edit(env: Env) -> None:
    for name, path, time in (("delighted", "event_data.updated_at", 1795593600), ("formbricks", "data.updatedAt", "2026-11-25T08:00:00Z"),
                             ("surveymonkey", "date_modified", "2026-11-25T08:00:00Z"), ("zendesk", "updated_at", "2026-11-25T08:00:00Z")):
        assert mapped(env, name, platform(name, {path: time}))["submitted_at"] == "2026-11-25T08:00:00.000Z", name


def test_a_partial_typeform_response_gets_its_final_answers_or_alerts_alone(env: Env) -> None:
    survey, [[partial, complete]] = Survey(env, preset("typeform").replace("5 minutes", "2 seconds")), steps("typeform-partial-then-complete")

    def other(record: dict, token: str, score: int) -> dict:
        return json.loads(json.dumps(record).replace('"t1"', f'"{token}"').replace("P-40", token).replace('"number": 3', f'"number": {score}'))

    survey.send([partial, complete, partial, other(partial, "corrected", 0), other(complete, "corrected", 10), other(partial, "abandoned", 1)])
    survey.await_alert("The heater still leaks")
    survey.await_alert("abandoned")
    assert sorted(case["customer"] for case in survey.cases()) == ["P-40", "abandoned"]
    survey.send([other(complete, token, 7) for token in "ab"])  # fewer than five responses have no published score
    survey.await_counts(5, 1, 2)


def test_the_last_score_counts_once_across_restarts_and_replays(env: Env) -> None:
    survey, (first, correction) = Survey(env, updates="7 days"), steps("corrected-score")
    survey.send(first, correction)
    survey.await_counts(6, 6, 0)
    survey.restart()
    survey.send(correction, [first[0] | {"nps": 0}, {"id": "r1", "comment": "No score in this record"}])
    survey.await_counts(6, 5, 1)
    survey.send([first[5] | {"submitted": "NOW-60s"}])  # an earlier version, delivered late
    survey.daemon.ctl("replay", "--source", "s", "--since", "1 hour")
    survey.send([first[0] | {"id": "last"}])
    survey.await_counts(7, 6, 1)


def test_a_correction_that_another_instance_reads_replaces_the_score(env: Env) -> None:
    survey, (first, correction) = Survey(env, instances=2, updates="7 days"), steps("corrected-score")
    await_dealt(survey.daemons, 2)
    survey.send(first)
    survey.send(correction + [first[0] | {"nps": 0}, first[0] | {"nps": 7}], partition=1)
    survey.await_counts(6, 5, 0)


# ---- Previews ----

def test_a_preview_adds_no_score_and_opens_no_case(env: Env) -> None:
    survey, [records] = Survey(env, preset("qualtrics")), steps("preview-response")
    survey.send([*records, {"responseId": "R_7x", "values": records[-1]["values"] | {"recipientEmail": "me@example.com"}}])
    survey.await_counts(5, 5, 0)
    assert survey.cases() == []
    assert survey.daemon.metric("closedloop_responses_total", 'outcome="ignored"') == 2


def test_presets_ignore_what_their_platform_marks_as_a_test(env: Env) -> None:
    for name, record, verdict in (
            *(("qualtrics", {"values.status": status}, "ignored") for status in (1, 2, 9, 17, "Survey Preview")),
            *(("qualtrics", {"values.status": status}, "call") for status in (0, 4, 16, "IP Address")),
            ("qualtrics", {"values.distributionChannel": "test"}, "ignored"),
            ("surveymonkey", {"collection_mode": "survey_preview"}, "ignored"),
            ("surveymonkey", {"collection_mode": "data_entry"}, "call")):
        assert mapped(env, name, platform(name, record))["verdict"] == verdict, (name, record)
    assert mapped(env, "formbricks", {"event": "testEndpoint"})["verdict"] == "ignored"
