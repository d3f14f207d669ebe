"""init maps a sample correctly or asks; it never exits 0 with a wrong mapping."""

from __future__ import annotations

import json
import subprocess
import tempfile
from datetime import datetime
from pathlib import Path

from harness.core import CTL, Env
from mocks.platform_samples import PLATFORMS, REPLIES, Platform

from files.test_inputs import ctl, run

SAMPLES = Path(__file__).parents[2] / "inputs" / "responses"
ASKS = {"freshdesk", "hubspot"}
# One low number without a question or a type fits any scale.
ASKS_WITH_ONE_RECORD = {"formbricks", "asknicely", "wootric", "intercom", "limesurvey", "google_forms", "nicereply", "shipup", "gorgias"}


def write(path: Path, records) -> Path:
    path.write_text("".join(json.dumps(record) + "\n" for record in records))
    return path


def init(etc: Path, file: Path, *options) -> subprocess.CompletedProcess:
    return run(CTL, "init", etc, "--sample", file, "--time-zone", "UTC", *options, stdin=subprocess.DEVNULL)


def mapped(etc: Path, file: Path) -> list[dict]:
    """What the written configuration reads from each record."""
    results = ctl("map", "test", "-c", etc, next((etc / "sources.d").iterdir()).stem, file)
    return [{field["name"]: field["value"] for field in result["fields"]} | {"verdict": result["verdict"], "time": result["submitted_at"]}
            for result in (results if isinstance(results, list) else [results])]


def outcome(folder: Path, shape: Platform, sampled: int) -> str:
    """"right", "asks", or what is wrong. All replies are checked, also those outside the sample."""
    records, etc = [shape.record(reply) for reply in REPLIES], folder / "etc"
    folder.mkdir()
    done = init(etc, write(folder / "sample", records[:sampled]))
    if done.returncode != 0:
        return "asks" if done.returncode in (64, 65) and ("--score" in done.stderr or "--scale" in done.stderr) else done.stderr
    if "Warning: please check --scale" in done.stdout + done.stderr:
        return "asks"
    for reply, read in zip(REPLIES, mapped(etc, write(folder / "all", records)), strict=True):
        texts = [text for text in (reply.why, reply.more)[:shape.comments] if text]
        checks = {"id": read.get("id") == reply.id, "time": datetime.fromisoformat(read["time"]) == reply.at,
                  "customer": read.get("customer") in (reply.person, reply.email), "verdict": (read["verdict"] == "call") == (reply.nps <= 6),
                  "score": not shape.five or read.get("csat") == reply.stars, "comment": (read.get("comment") or "") == " / ".join(texts)}
        if not all(checks.values()):
            return f"wrong {[name for name, is_right in checks.items() if not is_right]}: {read}"
    return "right"


def rows(**columns) -> list[dict]:
    """One record for each reply; a column is a constant or a function of the reply."""
    usual = {"response_id": lambda r: r.id, "submitted_at": lambda r: r.iso, "customer_id": lambda r: r.person, "nps": lambda r: r.nps}
    return [{key: value(reply) if callable(value) else value for key, value in (usual | columns).items() if value is not None} for reply in REPLIES]


class Trial:
    def __init__(self, env: Env, records: list[dict], *options):
        folder = Path(tempfile.mkdtemp(dir=env.folder))
        self.etc, self.file = folder / "etc", write(folder / "sample", records)
        self.done = init(self.etc, self.file, *options)
        self.text = self.done.stdout + self.done.stderr
        self.warnings = "".join(line for line in self.text.splitlines() if line.startswith("Warning"))
        self.first = mapped(self.etc, self.file)[0] if self.done.returncode == 0 else None


def test_platforms_are_mapped_correctly_or_init_asks(env: Env) -> None:
    for sampled, may_ask in ((len(REPLIES), ASKS), (1, ASKS | ASKS_WITH_ONE_RECORD)):
        outcomes = {name: outcome(env.folder / f"{name}-{sampled}", shape, sampled) for name, shape in PLATFORMS.items()}
        assert outcomes == {name: "asks" if name in may_ask else "right" for name in PLATFORMS}


def test_misleading_samples_are_mapped_by_their_values(env: Env) -> None:
    marta = {"id": "a700", "time": "2026-12-10T09:10:00.000Z", "customer": "P-40", "nps": 2, "comment": "Nobody came"}
    for name, differences in (("sign-up-date", {}), ("constant-as-customer", {}), ("person-as-response-id", {}), ("fields-not-found", {}),
                              ("second-comment", {"comment": "Nobody came / Call me or I will cancel"}),
                              ("five-point-scale", {"id": "700", "customer": "770", "nps": None, "csat": 2})):
        file, want = SAMPLES / f"{name}.sample.jsonl", marta | differences
        done = init(env.folder / name, file)
        assert done.returncode == 0 and "unsure" not in done.stdout, done
        assert {key: mapped(env.folder / name, file)[0].get(key) for key in want} == want, name
    assert "--scale 1-5" in done.stdout and "csat <= 2" in done.stdout, done


def test_a_counter_is_no_score(env: Env) -> None:
    file = SAMPLES / "counter-as-score.sample.jsonl"
    done = init(env.folder / "etc", file)
    assert done.returncode == 64 and "mood" in done.stderr and "retries" not in done.stderr, done
    assert "3 of 8" in init(env.folder / "etc", file, "--score", "mood").stdout
    for column in {"items": lambda r: r.n % 3}, {"q1": lambda r: r.n % 3}, {"spam_score": lambda r: r.nps}, {"rooms": lambda r: r.stars}:
        assert Trial(env, rows(nps=None, **column)).done.returncode == 64, column


def test_a_doubtful_scale_is_a_warning_or_a_question(env: Env) -> None:
    one = rows(nps=None, rating=2)[:1]
    assert "please check --scale" in Trial(env, one).warnings
    six = rows(nps=None, rating=lambda r: r.stars + 1) * 5
    assert "cannot determine the scale" in Trial(env, six).text
    assert "please check --scale" in Trial(env, six, "--yes").warnings
    assert Trial(env, one, "--scale", "1-5").first["csat"] == 2
    assert "different kinds" in Trial(env, rows(nps=None, score=lambda r: r.stars, survey_type=lambda r: ("nps", "csat")[r.n % 2])).text
    words = rows(nps=None, rating=lambda r: ("meh", "wow")[r.nps > 6])
    assert "neither numbers" in Trial(env, words, "--score", "rating").text
    assert "2 of 8" in Trial(env, words, "--score", "rating", "--scale", "meh|wow").text
    freshdesk = [PLATFORMS["freshdesk"].record(reply) for reply in REPLIES]
    assert "2 of 8" in Trial(env, freshdesk, "--score", "ratings.default_question", "--scale", "-103-103").text


def test_fields_without_evidence_stay_unmapped_and_are_named(env: Env) -> None:
    for columns, field, note in (({"response_id": None, "survey_id": 7, "order_id": lambda r: r.id}, "id", "--id"),
                                 ({"response_id": None, "respondent_id": lambda r: r.id}, "id", "--id"),
                                 ({"response_id": None, "id": lambda r: r.n % 2}, "id", "--id"),
                                 ({"customer_id": None, "account_id": "a-7"}, "customer", "--customer"),
                                 ({"customer_id": None, "client": lambda r: ("web", "ios")[r.n % 2]}, "customer", "--customer"),
                                 ({"customer_id": None, "agent_email": lambda r: r.email}, "customer", "--customer"),
                                 ({"submitted_at": None, "order_date": lambda r: r.iso, "phone": lambda r: r.epoch}, "submitted", "--time"),
                                 ({"submitted_at": None, "enrolled": lambda r: r.signed_up}, "submitted", "--time")):
        trial = Trial(env, rows(**columns))
        assert field not in trial.first and f"found ({note})" in trial.text, (columns, trial.text)


def test_guesses_from_values_alone_are_marked_unsure(env: Env) -> None:
    for columns, field, value, option in (({"response_id": None, "vorgang_nr": lambda r: r.id}, "id", REPLIES[0].id, "--id"),
                                          ({"submitted_at": None, "wann": lambda r: r.iso}, "submitted", REPLIES[0].iso, "--time"),
                                          ({"submitted_at": None, "created_at": lambda r: r.signed_up, "updated_at": lambda r: r.iso},
                                           "submitted", REPLIES[0].iso, "--time"),
                                          ({"nps": None, "q1": lambda r: r.nps}, "nps", 2, "--score")):
        trial = Trial(env, rows(**columns))
        assert trial.first[field] == value and f"please check {option}" in trial.warnings, trial.text


def test_the_preview_counts_outcomes_and_warns_of_nobody_and_everybody(env: Env) -> None:
    assert Trial(env, rows()).warnings == ""
    for columns, warning in (({"nps": 9}, "no alerts"), ({"nps": 2}, "everybody"), ({"submitted_at": lambda r: r.signed_up}, "too old"),
                             ({"customer_id": lambda r: r.person if r.nps > 6 else ""}, "anonymous")):
        assert warning in Trial(env, rows(**columns)).warnings, columns
    assert "share one case" in Trial(env, rows(customer_id="c"), "--customer", "customer_id").warnings
    previews = [PLATFORMS["qualtrics"].record(reply) for reply in REPLIES]
    previews[0]["values"]["distributionChannel"] = "preview"
    for records in previews, rows(is_test=lambda r: r.n == 0):
        result = json.loads(Trial(env, records, "--json").done.stdout)
        assert (result["flagged"], result["alerted"], result["ignored"], result["warnings"]) == (1, 1, 1, []), result
