"""Cases that are opened by what customers write: trained models and the threat rule. The comments are invented."""

from __future__ import annotations

import csv
import io
import json
import random
import re
import subprocess
from pathlib import Path
from typing import Any

import pytest
from harness.company import Company, complaint
from harness.core import CTL, HERE, CtlError, Env, eventually
from harness.forms import Page
from harness.group import Group, await_dealt
from mocks.receivers import Receivers
from web.test_page import case_token

from files.test_init import init, sample

BAD, GOOD = ("rude", "broken", "overcharged", "ignored"), ("friendly", "quick", "perfect", "helpful")
MODELS = {"models": ({"name": "complaint", "file": "complaint.model"},)}
RULE = {"rules.d/60-text.conf": {"rules": ({"name": "complaint", "when": "complaint.yes >= 0.7 and nps >= 7"},)}}


def run(*arguments: Any) -> subprocess.CompletedProcess:
    return subprocess.run([CTL, *map(str, arguments)], capture_output=True, text=True, check=False)


def result(*arguments: Any) -> dict:
    done = run("--json", *arguments)
    assert done.returncode == 0, done
    return json.loads(done.stdout)


def comments(words: tuple[str, ...], count: int = 40) -> list[str]:
    rng, fillers = random.Random(words[0]), ("the", "visit", "was", "today", "and", "our", "engineer", "at", "home", "again")
    return [" ".join(rng.sample([*rng.sample(fillers, 4), words[i % len(words)]], 5)) for i in range(count)]


def table(rows: list[tuple], delimiter: str = ",") -> str:
    out = io.StringIO()
    csv.writer(out, delimiter=delimiter).writerows(rows)
    return out.getvalue()


def train(env: Env, output: Path, bad: tuple[str, ...] = BAD, good: tuple[str, ...] = GOOD) -> dict:
    file = env.folder / "labels.csv"
    file.write_text(table([("comment", "bad"), *((c, "yes") for c in comments(bad)), *((c, "no") for c in comments(good))]))
    return result("model", "train", "--file", file, "--text", "comment", "--label", "bad", "--output", output)


def response(name: str, comment: str, nps: int | None = 9) -> dict:
    return complaint(name, "ana") | {"answers": {"reason": comment} | ({} if nps is None else {"nps": nps})}


def company_with_mail(env: Env) -> Company:
    company = Company(env)
    company.files["channels.d/mail.conf"] = {"channel": {
        "name": "mail", "type": "email", "smtp": f"smtp://127.0.0.1:{company.receivers.ports['smtp']}", "tls": "none",
        "from": "loop@example.com"}}
    company.people["ana"]["channels"] = "mail"
    return company


def alert(receivers: Receivers, name: str) -> str:
    def texts() -> list[str]:
        return [mail.get_body(("plain",)).get_content() for _, mail in receivers.mails() if name in mail["Subject"]]
    eventually(texts, f"the alert about {name}")
    return texts()[0]


def test_a_complaint_with_a_score_of_9_reaches_a_rep_with_its_explanation(env: Env) -> None:
    company = company_with_mail(env).start()
    company.kafka.produce(company.topic, [response("Early", "The engineer was rude")])
    eventually(lambda: company.daemon.metric("closedloop_responses_total") == 1, "the response is read")
    old = company.daemon.config.parent.rename(env.folder / "old")
    company.main |= MODELS | {"topics": ({"name": "conduct", "when": "complaint.yes >= 0.5"},)}
    company.files |= RULE
    company.configure()
    etc, model = company.daemon.config.parent, company.daemon.config.parent / "complaint.model"
    assert train(env, model)["f1"] >= 0.95

    rehearsal = result("rehearse", "-c", etc, "--against", old, "--from", "2026-01-01")
    assert (rehearsal["totals"]["cases"]["value"], rehearsal["totals"]["cases"]["old"]) == (1, 0)
    assert "complaint: added" in company.output("reload")
    company.kafka.produce(company.topic, [response("Happy", "The engineer was friendly"), response("Marta", "The engineer was RUDE today")])
    assert "Flagged for: “RUDE”" in alert(company.receivers, "Marta")
    assert len(company.ctl("cases")) == 1
    assert re.search(r'complaint.yes is 0\.\d+.*words: "RUDE"', " ".join(company.output("why", "1").split()))
    assert "Flagged for: “RUDE”" in Page(f"{company.url}/c/{case_token(company, 'ana', 1)}").text
    assert [(t["name"], t["count"]) for t in company.ctl("topics")["topics"]] == [("conduct", 1)]

    good = model.read_bytes()
    for content, reason in ((good[:-1], "damaged"), (good + bytes(4 << 20), "4 MiB")):
        model.write_bytes(content)
        with pytest.raises(CtlError, match=reason):
            company.ctl("reload")
    company.kafka.produce(company.topic, [response("Omar", "It was broken")])
    assert "“broken”" in alert(company.receivers, "Omar")

    train(env, model, bad=GOOD, good=BAD)
    assert "complaint: replaced" in company.output("reload")
    company.kafka.produce(company.topic, [response("Rui", "It was broken"), response("Yara", "It was perfect")])
    assert "“perfect”" in alert(company.receivers, "Yara")
    assert len(company.ctl("cases")) == 3
    assert company.ctl("why", 1)["responses"][0]["trail"]["rules"][-1]["words"] == ["RUDE"]
    assert company.ctl("audit")["missing"] == []        # Happy would be flagged now, but not by the model of that time
    company.ctl("forget", "--customer", "Marta")
    assert "RUDE" not in json.dumps(company.ctl("why", 1))


def test_all_instances_use_the_same_model(env: Env) -> None:
    kafka, receivers = env.kafka(), env.receivers()
    topic = env.topic(kafka, 2)
    group = Group(env, [env.postgres()], kafka, topic, receivers, {"closedloopd.conf": MODELS} | RULE, "ab")
    a, b = group.daemons
    for daemon in group.daemons:
        train(env, daemon.config.parent / "complaint.model")
    await_dealt(group.start().daemons, 2)

    def flagged(batch: str) -> set[str]:
        made = [response(f"{batch}-{word}-{i}", f"It was {word}") for word in ("rude", "quick") for i in range(6)]
        produced = kafka.produce(topic, made)
        assert len({p.partition for p in produced}) == 2
        group.await_done(produced)
        names = [case["customer"] for case in a.ctl("cases") if case["customer"].startswith(batch)]
        assert len(names) == 6
        return {name.split("-")[1] for name in names}

    train(env, a.config.parent / "complaint.model", bad=GOOD, good=BAD)
    assert a.ctl("reload")["end"] == "waits"
    assert a.stop() == 0
    await_dealt([a.start(), b], 2)      # a now has the old model only from the database
    assert flagged("before") == {"rude"}
    train(env, b.config.parent / "complaint.model", bad=GOOD, good=BAD)
    assert b.ctl("reload")["loaded"]
    assert flagged("after") == {"quick"}
    eventually(lambda: {json.loads(r["body"])["data"]["response"]["words"][0] for r in receivers.records("http")
                        if "case.opened" in r["body"]} == {"rude", "quick"}, "webhooks carry the words")


def test_labels_come_from_scores_and_from_causes(env: Env) -> None:
    causes = {"billing": comments(("invoice", "refund"), 16), "delivery": comments(("parcel", "courier"), 16)}
    unhappy = [response(f"{cause}-{i}", comment, 2) for cause, made in causes.items() for i, comment in enumerate(made)]
    happy = [response(f"happy-{i}", comment) for i, comment in enumerate(comments(GOOD))]
    company = Company(env).start(*happy, response("silent", ""), response("unscored", "the visit", None), *unhappy)
    etc, export = company.daemon.config.parent, env.folder / "export.json"
    export.write_text("\n".join(map(json.dumps, happy + unhappy)))
    for more, left_out in (((), 1), (("--file", export), 0)):
        scores = result("model", "train", "--from", "scores", "-c", etc, "--output", etc / "scores.model", *more)
        assert {label["label"]: label["comments"] for label in scores["labels"]} == {"yes": 32, "no": 40}
        assert (scores["cases"], scores["without_text"], scores["without_label"]) == (32, left_out, left_out)

    from_causes = ("-s", company.daemon.socket, "model", "train", "--from", "causes", "--output", etc / "cause.model")
    assert "too few labelled comments: 0" in run(*from_causes).stderr
    for case in company.ctl("cases"):
        company.ctl("contact", case["number"], "--by", "ana")
        company.ctl("close", case["number"], "--by", "ana", "--outcome", "recovered", "--cause", case["customer"].split("-")[0])
    assert {label["label"]: label["comments"] for label in result(*from_causes)["labels"]} == {"billing": 16, "delivery": 16}
    model = (etc / "cause.model").read_bytes()
    company.main |= {"models": ({"name": "cause", "file": "cause.model"},), "outcomes.model": "cause"}
    company.configure()
    (etc / "cause.model").write_bytes(model)
    company.ctl("reload")
    company.produce(response("Marta", "The courier lost my parcel", 3))
    company.ctl("contact", 33, "--by", "ana")
    page = Page(f"{company.url}/c/{case_token(company, 'ana', 33)}")
    assert "Suggested cause, based on the comment: delivery" in page.text
    page.submit(result="recovered")
    assert (company.ctl("case", 33)["case"]["state"], company.ctl("case", 33)["case"]["cause"]) == ("closed", None)


def test_untidy_files_train_the_same_model_and_each_row_is_predicted(env: Env) -> None:
    rows = [(c, "yes", 9 if i < 10 else 2) for i, c in enumerate(comments(BAD))] + [(c, "no", 10) for c in comments(GOOD)]
    file, model = env.folder / "labels.csv", env.folder / "model"
    training = ("model", "train", "--file", file, "--text", "comment", "--label", "bad", "--output", model)
    file.write_text(table([("comment", "bad", "nps"), *rows]))
    yes = next(label for label in result(*training)["labels"] if label["is_main"])
    assert (yes["label"], yes["thresholds"][0]["flagged"], yes["thresholds"][0]["more_cases"]) == ("yes", 40, 10)
    assert re.search(r"precision +recall.*in addition to the 30 flagged by nps <= 6", run(*training).stdout, re.DOTALL)
    tidy = model.read_bytes()

    untidy = [(c.upper().replace(" ", "\n", 1), {0: " YES", 1: "y"}.get(i, label)) for i, (c, label, _) in enumerate(rows)]
    file.write_text(table([("Survey export",), (), ("Comment ", "Bad"), *untidy, ("no label", ""), ("", "yes")], ";"), "utf-16")
    assert "same label" in result(*training)["warnings"][0]
    assert model.read_bytes() == tidy

    file.write_text(table([("id", "comment"), (1, "so rude,\nagain"), (2, ""), ("", ""), (4, "quick"), (5, "خدمة 服务")]))
    lines = run("--json", "model", "predict", "--model", model, "--file", file, "--text", "comment").stdout.splitlines()
    assert [json.loads(line)["labels"] for line in lines][:4] == [["yes"], [], [], ["no"]]
    assert len(lines) == 5 and sum(json.loads(lines[4])["probabilities"].values()) == pytest.approx(1)

    file.write_text(table([("comment", "bad"), *((c, "no") for c in comments(GOOD))]))
    refused = run(*training)
    assert refused.returncode == 65 and "unbalanced" in refused.stderr and model.read_bytes() == tidy
    file.write_text(table([("comment", "bad"), *[("対応が悪かった", "yes"), ("ありがとう", "no")] * 20]), "shift_jis")
    assert "line 2: the text is not UTF-8" in run(*training).stderr
    assert "would overwrite" in run(*training[:-1], file).stderr


def test_a_threat_without_a_score_reaches_a_rep(env: Env) -> None:
    shipped = (HERE.parents[2] / "conf/rules.d/50-everybody.conf").read_text()
    company = company_with_mail(env)
    company.files["rules.d/50-everybody.conf"] = shipped
    story = "The visit was on time and the engineer was polite. " * 4
    company.start().kafka.produce(company.topic, [
        response("Innocent", "My appointment was cancelled.", 8), response("Unscored", "All fine.", None),
        response("Marta", story + "But one more price rise and we’re gone.", None), response("Omar", "We won't renew.", 7)])
    assert "Flagged for: “But one more price rise and we’re gone”" in alert(company.receivers, "Marta")
    assert "Flagged for" not in alert(company.receivers, "Omar")
    assert [(case["customer"], case["severity"]) for case in company.ctl("cases")] == [("Omar", "high"), ("Marta", "high")]

    for scale, field, middling in (("0-10", "nps", 8), ("1-5", "csat", 4)):
        records = [{"id": f"r{i}", "customer_id": f"c{i}", field: i + 1, "comment": text} for i, text in enumerate(comments(BAD, 5))]
        assert init(env.folder / field, "--sample", sample(env, *records), "--scale", scale, "--yes").returncode == 0
        condition = re.search(r'"threatens_to_leave.*?"', shipped)[0].replace("nps", field).replace("8", str(middling))
        assert condition in (env.folder / field / "closedloopd.conf").read_text()
