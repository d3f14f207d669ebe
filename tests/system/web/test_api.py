"""The HTTP API: other systems ask and tell what people do with closedloopctl, and hear the same."""

from __future__ import annotations

import http.client
import json
import re
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from dataclasses import dataclass
from typing import Any, Optional

from harness.chats import page, secret_file
from harness.core import ROOT, Daemon, Env, answers, eventually

TOKENS: dict[str, dict[str, str]] = {
    "reader": {"scope": "read"}, "crm": {"scope": "act"}, "boss": {"scope": "admin"},
    "ben": {"scope": "act", "person": "ben"}, "north": {"scope": "read", "territory": "EMEA-N"}}


@dataclass
class Answer:
    status: int
    said: Any
    headers: dict[str, str]


@dataclass
class System:
    """Another system with its token."""
    listen: str
    token: Optional[str]

    def ask(self, path: str, act: Any = None, method: str = "", **headers: str) -> Answer:
        connection = http.client.HTTPConnection(self.listen, timeout=20)
        if self.token:
            headers["Authorization"] = f"Bearer {self.token}"
        if act is not None:
            headers.setdefault("Content-Type", "application/json")
        body = act if act is None or isinstance(act, str) else json.dumps(act)
        connection.request(method or ("GET" if act is None else "POST"), f"/v1/{path}", body, headers)
        answer = connection.getresponse()
        text = answer.read()
        connection.close()
        said = Answer(answer.status, json.loads(text) if text else None, {n.lower(): v for n, v in answer.getheaders()})
        if said.status >= 400 and said.said:
            assert said.headers["content-type"] == "application/problem+json"
            assert said.said["type"] == "about:blank" and said.said["status"] == said.status and said.said["detail"], said
        return said


def token_of(name: str) -> str:
    return f"{name}-a-token-that-nobody-guesses"


def opened(env: Env, count: int = 1) -> tuple[Daemon, dict[str, System]]:
    """So many unhappy customers of Ana's, and a system for each token; "" has none."""
    kafka, receivers = env.kafka(), env.receivers()
    topic = env.topic(kafka)
    web = page(env)
    tokens = tuple({"name": name, "token": secret_file(env, f"{name}.token", token_of(name))} | more for name, more in TOKENS.items())
    daemon = env.daemon(env.config(kafka, topic, receivers, {"closedloopd.conf": {"web": web, "api": {"tokens": tokens}}})).start()
    made = answers(count)
    for number, answer in enumerate(made):
        answer |= {"response_id": f"r-{number}", "answers": {"nps": 2, "reason": "Nobody called back."}}
        answer["account"]["territory"] = "UKI"
        answer["customer"]["id"] = f"c-{number}"
    kafka.produce(topic, made)
    eventually(lambda: len(daemon.ctl("cases")) == count, "the cases are open")
    eventually(lambda: all(d["state"] == "accepted" for d in daemon.ctl("deliveries")) and daemon.ctl("deliveries"), "all are told")
    return daemon, {name: System(web["listen"], token_of(name)) for name in TOKENS} | {"": System(web["listen"], None)}


def test_a_system_hears_what_closedloopctl_says_and_acts_as_it_does(env: Env) -> None:
    daemon, systems = opened(env)
    crm = systems["crm"]
    assert crm.ask("cases").said == daemon.ctl("cases")
    assert crm.ask("cases?state=open&owner=ana&territory=UKI&customer=c-0").said == daemon.ctl("cases")
    assert crm.ask("cases?state=overdue").said == [] and crm.ask("cases?owner=ben").said == []
    seen = crm.ask("cases/1")
    assert seen.said == daemon.ctl("case", 1) and seen.headers["etag"] == f'"{seen.said["case"]["sequence"]}"'
    assert crm.ask("cases/1/deliveries").said == crm.ask("deliveries?case=1").said == daemon.ctl("deliveries", "--case", 1) != []
    assert crm.ask("deliveries?failed=true").said == []
    assert crm.ask("cases/1", method="HEAD").status == 200

    act = {"act": "contact", "by": "ana", "result": "spoke", "note": "She gets a new card"}
    done = crm.ask("cases/1/acts", act, **{"Idempotency-Key": "k-1", "If-Match": seen.headers["etag"]})
    assert done.status == 200 and done.said["done"] and done.said["case"]["state"] == "contacted"
    again = crm.ask("cases/1/acts", act | {"key": "k-1"}, **{"If-Match": seen.headers["etag"]})
    assert again.status == 200 and again.said["repeated"]
    event = next(e for e in daemon.ctl("case", 1)["events"] if e["kind"] == "contact")
    assert (event["by"], event["detail"]["door"], event["detail"]["caller"]) == ("ana", "api", "crm")

    late = crm.ask("cases/1/acts", {"act": "close", "by": "ana", "outcome": "recovered"}, **{"If-Match": seen.headers["etag"]})
    assert late.status == 412 and late.said["case"]["state"] == "contacted" and late.headers["etag"] == done.headers["etag"]
    refused = crm.ask("cases/1/acts", {"act": "claim", "by": "ben"})
    assert refused.status == 409 and refused.said["case"]["state"] == "contacted" and refused.said["detail"] == refused.said["reason"]
    closed = crm.ask("cases/1/acts", {"act": "close", "by": "ana", "outcome": "recovered", "amount": 12.5, "may_quote": True})
    assert closed.status == 200 and daemon.ctl("case", 1)["case"]["outcome"] == "recovered"


def test_only_a_string_can_be_an_ambiguous_amount(env: Env) -> None:
    daemon, systems = opened(env)
    lost = {"act": "close", "by": "ana", "outcome": "lost"}
    refusal = systems["crm"].ask("cases/1/acts", lost | {"amount": "12.345"})
    assert refusal.status == 422 and "ambiguous" in refusal.said["detail"], refusal
    assert systems["crm"].ask("cases/1/acts", lost | {"amount": 12.345}).status == 200
    daemon.stop()
    with closing(daemon.store_copy(env.folder / "copy.db")) as store:
        assert store.execute("SELECT amount FROM cases WHERE number = 1").fetchone()[0] == 12.345


def test_a_token_reaches_as_far_as_it_says(env: Env) -> None:
    daemon, systems = opened(env)
    act = {"act": "attempt", "by": "ana"}
    for stranger in (systems[""], System(systems[""].listen, "wrong"), System(systems[""].listen, token_of("crm")[:-1])):
        answer = stranger.ask("cases")
        assert answer.status == 401 and answer.headers["www-authenticate"].startswith("Bearer")
    assert systems["reader"].ask("cases/1").status == 200 and systems["reader"].ask("cases/1/acts", act).status == 403
    for name in ("ben", "north"):
        outside, nowhere = systems[name].ask("cases/1"), systems[name].ask("cases/99")
        assert outside.status == nowhere.status == 404 and outside.said == nowhere.said
        assert systems[name].ask("cases").said == [] and systems[name].ask("deliveries").status == 403
    assert systems["ben"].ask("cases?owner=ana").status == systems["north"].ask("cases?territory=UKI").status == 403
    assert systems["ben"].ask("cases/1/acts", {"act": "attempt"}).status == 404

    crm, assign = systems["crm"], {"act": "assign", "to": "ben"}
    for by in ({}, {"by": ""}, {"by": "administrator"}, {"by": "nobody"}):
        assert crm.ask("cases/1/acts", assign | by).status == 422
    assert systems["boss"].ask("cases/1/acts", assign).status == 200
    assert systems["ben"].ask("cases/1/acts", act).status == 403
    assert systems["ben"].ask("cases/1/acts", {"act": "attempt"}).said["by"] == "ben"
    assert "a-token-that" not in daemon.log.read_text(encoding="utf-8")


def test_what_is_wrong_is_said_and_changes_nothing(env: Env) -> None:
    daemon, systems = opened(env)
    crm, before = systems["crm"], daemon.ctl("case", 1)
    wrong: list[tuple[int, str, Any]] = [
        (404, "cases/99", None), (404, "cases/x", None), (404, "", None), (405, "queue", {}), (422, "cases", {}), (405, "cases/1/acts", None),
        (422, "cases?limit=201", None), (422, "cases?limit=0", None), (422, "cases?teritory=UKI", None),
        (400, "cases/1/acts", "{"), (400, "cases/1/acts", '{"act":"claim","act":"close"}'), (413, "cases/1/acts", " " * 70000),
        (422, "cases/1/acts", {"act": "reload"}), (422, "cases/1/acts", {"act": "contact", "by": "ana", "result": "sang"}),
        (422, "cases/1/acts", {"act": "contact", "by": "ana", "outcome": "lost"}), (404, "cases/99/acts", {"act": "claim", "by": "ana"})]
    for status, path, act in wrong:
        answer = crm.ask(path, act)
        assert answer.status == status and "--" not in answer.said["detail"], (path, act, answer)
    assert crm.ask("cases/1/acts", "act=claim", **{"Content-Type": "application/x-www-form-urlencoded"}).status == 415
    assert crm.ask("cases/1", method="DELETE").status == 405
    assert daemon.ctl("case", 1) == before


def test_pages_of_a_list_and_a_limit_for_each_token(env: Env) -> None:
    daemon, systems = opened(env, 5)
    numbers, path = [], "cases?limit=2&owner=ana"
    while path:
        answer = systems["crm"].ask(path)
        numbers += [c["number"] for c in answer.said]
        link = answer.headers.get("link", "")
        path = "cases" + link[1:link.index(">")] if link else ""
    assert numbers == [c["number"] for c in daemon.ctl("cases")] and len(numbers) == 5
    with ThreadPoolExecutor(8) as pool:        # one at a time, a busy machine may stay below the limit
        said = list(pool.map(lambda _: systems["reader"].ask("cases?limit=1"), range(400)))
    refused = [answer for answer in said if answer.status == 429]
    assert sum(answer.status == 200 for answer in said) >= 100 and refused and int(refused[0].headers["retry-after"]) >= 1
    assert systems["crm"].ask("cases/1").status == 200


def test_the_description_names_every_act_and_field(env: Env) -> None:
    _, systems = opened(env)
    said = systems[""].ask("openapi.json")
    assert said.status == 200 and said.said["openapi"] == "3.1.0"
    act = said.said["components"]["schemas"]["Act"]["properties"]
    rows = [row for row in (ROOT / "docs/reference/commands.md").read_text(encoding="utf-8").splitlines() if "[--key KEY]" in row and "`open " not in row]
    assert sorted(act["act"]["enum"]) == sorted(row.split("`")[1].split()[0] for row in rows)
    options = {word.strip("[]").removeprefix("--").replace("-", "_") for row in rows for word in row.split("`")[1].split() if "--" in word}
    assert options - {"from_owner", "territory", "plan"} == set(act) - {"act", "case"}, "an API action is about one case"


def test_the_reference_lists_exactly_what_the_api_accepts(env: Env) -> None:
    _, systems = opened(env)
    description = systems[""].ask("openapi.json").said
    fields = description["components"]["schemas"]["Act"]["properties"]
    examples = {"to": "ben", "at": "10:00", "due": "10:00", "outcome": "lost", "may_quote": True, "channel": "chat"}
    table = (ROOT / "docs/integrations/api.md").read_text(encoding="utf-8").split("<!-- acts -->")[1].split("<!-- end -->")[0]
    rows = [[re.findall(r"`([\w-]+)`", cell) for cell in line.split("|")[1:4]] for line in table.strip().splitlines()[2:]]
    assert [names[0] for names, _, _ in rows] == fields["act"]["enum"]

    def status(path: str, body: Any = None) -> int:
        """The stale ETag keeps the case as it is."""
        return eventually(lambda: (code := systems["crm"].ask(path, body, **{"If-Match": '"999"'}).status) != 429 and code, "the rate limit")

    for (name,), required, optional in rows:
        values = examples | {"as": "yes", "result": "voicemail" if name == "attempt" else "spoke"}
        least = {"act": name, "by": "ana"} | {field: values.get(field, 1) for field in required}
        least |= {"correct": {"name": "Eva"}, "amend": {"outcome": "lost"}}.get(name, {})   # they need any one of their optional fields
        assert status("cases/1/acts", least | {field: values.get(field, 1) for field in optional}) == status("cases/1/acts", least) == 412
        for field in {*fields, "from_owner", "plan"} - {*least, *optional, "case", "key"}:
            assert status("cases/1/acts", least | {field: True if field == "plan" else values.get(field, 1)}) == 422, (name, field)
    for path, methods in description["paths"].items():
        for parameter in methods.get("get", {}).get("parameters", []):
            if parameter["in"] == "query" and (choices := parameter["schema"].get("enum")):
                assert {status(f"{path[1:].format(number=1)}?{parameter['name']}={choice}") for choice in choices} == {200}, parameter
