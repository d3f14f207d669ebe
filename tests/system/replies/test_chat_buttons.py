"""Buttons in Slack and Mattermost: their servers call ours, and the messages say how it is now."""

from __future__ import annotations

import hashlib
import hmac
import http.client
import json
import time
from datetime import datetime
from typing import Any
from urllib.parse import parse_qs, urlencode

from harness.chats import page, secret_file, types_hold
from harness.core import PEOPLE, Daemon, Env, answers, eventually
from mocks.receivers import Receivers

SIGNING = "8f742231b10e8888abcd99yyyzzz85a5"
POST, LOOKUP, UPDATE = "/api/chat.postMessage", "/api/users.lookupByEmail", "/api/chat.update"


class Office:
    """Ana and her manager Joe, told over one channel of a chat; Maria is unhappy."""

    def __init__(self, env: Env, kind: str, at: datetime | None = None, **channel: Any):
        self.receivers: Receivers = env.receivers()
        kafka = env.kafka()
        topic = env.topic(kafka)
        self.web = page(env)
        path = POST if kind == "slack-app" else "/hooks/hunter2"
        self.receivers.http(LOOKUP, {"status": 200, "body": json.dumps({"ok": True, "user": {"id": "U012ABC"}})})
        self.receivers.http(POST, {"status": 200, "body": json.dumps({"ok": True, "channel": "D024BE91L", "ts": "1503435956.000247",
                                                                      "message": {"ts": "1503435956.000247"}})})
        self.receivers.http(UPDATE, {"status": 200, "body": json.dumps({"ok": True, "channel": "D024BE91L",
                                                                        "ts": "1503435956.000247"})})
        self.receivers.http("/hooks/hunter2", {"status": 200, "body": "ok"})
        settings = {"name": "chat", "type": kind, "url": self.receivers.url(path), "private_network": True,
                    "plain_http": True} | channel
        people = [row | ({"channels": "chat"} if row["id"] in ("ana", "joe") else {}) for row in PEOPLE]
        self.daemon: Daemon = env.daemon(env.config(kafka, topic, self.receivers, {
            "closedloopd.conf": {"web": self.web}, "people.csv": people,
            "channels.d/chats.conf": {"channels": (settings,)}})).start()
        answer = answers(1, at=at)[0] | {"response_id": "r-1"}
        answer["answers"] = {"nps": 2, "reason": "Nobody called back."}
        answer["account"]["territory"] = "UKI"
        kafka.produce(topic, [answer])
        self.alert = eventually(lambda: next(iter(self.got(path)), None), "Ana is told")

    def got(self, path: str) -> list[dict]:
        return [json.loads(record["body"]) for record in self.receivers.records("http")
                if record["path"] == path and record["headers"]["content-type"] == "application/json"]

    def case(self) -> dict:
        return self.daemon.ctl("case", 1)["case"]

    def post(self, path: str, body: str, headers: dict) -> tuple[int, str]:
        host, port = self.web["listen"].split(":")
        connection = http.client.HTTPConnection(host, int(port), timeout=30)
        connection.request("POST", path, body, headers)
        answer = connection.getresponse()
        return answer.status, answer.read().decode()

    def press(self, value: str, at: float = 0, secret: str = SIGNING, pressed: float = 0) -> int:
        """As Slack sends it."""
        moment = str(int(at or time.time()))
        body = urlencode({"payload": json.dumps({
            "type": "block_actions", "user": {"id": "U012ABC"}, "actions": [{"action_id": value, "action_ts": str(pressed or time.time())}]})})
        sign = hmac.new(secret.encode(), f"v0:{moment}:{body}".encode(), hashlib.sha256).hexdigest()
        return self.post("/chat/slack", body, {"content-type": "application/x-www-form-urlencoded",
                                               "x-slack-request-timestamp": moment, "x-slack-signature": f"v0={sign}"})[0]


def buttons(message: dict) -> dict[str, str]:
    """What comes back, by label."""
    return {element["text"]["text"]: element["action_id"] for block in message["blocks"] if block["type"] == "actions"
            for element in block["elements"]}


def test_a_slack_app_writes_to_people_by_their_mail_address_and_takes_their_answers(env: Env) -> None:
    office = Office(env, "slack-app", token=secret_file(env, "bot-token", "xoxb-hunter2"),
                    signing_secret=secret_file(env, "signing", SIGNING))
    question = next(record for record in office.receivers.records("http") if record["path"] == LOOKUP)
    assert parse_qs(question["body"]) == {"email": ["ana@example.com"]}
    assert question["headers"]["authorization"] == "Bearer xoxb-hunter2"
    assert office.alert["channel"] == "U012ABC" and "ts" not in office.alert
    choices = buttons(office.alert)
    assert list(choices) == ["I spoke to them", "I left a message", "I could not reach them", "Not mine"]

    spoke = choices["I spoke to them"]
    assert office.press(spoke, secret="another") == 401 and office.press(spoke, at=time.time() - 600) == 401
    forged = spoke[:-5] + ("y" if spoke[-5] == "x" else "x") + "@ana"
    assert office.press(forged) == 200 and office.press(spoke.replace("@ana", "@joe")) == 200
    assert office.case()["state"] == "open", "a button that nobody has made changes nothing"

    assert office.press(choices["I left a message"]) == 200
    eventually(lambda: office.case()["attempts"] == 1, "the attempt is recorded")
    below = eventually(lambda: next(iter(office.got(POST)[1:]), None), "she reads that, as the alert does not show it")
    assert below["thread_ts"] == "1503435956.000247" and "voicemail logged; we'll remind you later" in json.dumps(below), below

    assert office.press(spoke) == 200 and office.case()["state"] == "contacted"
    changed = eventually(lambda: next(iter(office.got(UPDATE)), None), "the alert is changed")
    assert (changed["channel"], changed["ts"]) == ("D024BE91L", "1503435956.000247") and "Contacted by" in changed["text"]
    assert "Close as recovered" in buttons(changed)
    assert len([record for record in office.receivers.records("http") if record["path"] == LOOKUP]) == 1
    types_hold(env, [json.dumps(message) for message in (office.alert, below, changed)], [])

    office.daemon.ctl("undo", 1, "--by", "ana")
    office.daemon.ctl("assign", 1, "--to", "joe")
    assert office.press(spoke) == 200 and office.case()["state"] == "open"
    eventually(lambda: "The case is now assigned to someone else" in json.dumps(office.got(POST)), "she reads that the case has moved")
    assert office.daemon.stop() == 0
    assert "hunter2" not in office.daemon.log.read_text(encoding="utf-8")


def test_mattermost_calls_us_with_what_stands_behind_a_button(env: Env) -> None:
    office = Office(env, "mattermost", buttons=True, direct=True)
    actions = office.alert["attachments"][0]["actions"]
    assert [action["name"] for action in actions][0] == "I spoke to them"
    assert all(action["id"].isalnum() and action["type"] == "button" for action in actions)
    assert {action["integration"]["url"] for action in actions} == {"https://loop.example.com/chat/mattermost"}
    body = json.dumps({"user_id": "u1", "trigger_id": "t1", "context": actions[0]["integration"]["context"]})
    status, said = office.post("/chat/mattermost", body, {"content-type": "application/json"})
    assert status == 200 and "call logged" in json.loads(said)["ephemeral_text"]
    assert office.case()["state"] == "contacted"
    assert office.daemon.stop() == 0


def test_a_button_outlasts_a_change_of_its_readers_id(env: Env) -> None:
    office = Office(env, "slack-app", token=secret_file(env, "bot-token", "xoxb-hunter2"),
                    signing_secret=secret_file(env, "signing", SIGNING))
    people = env.folder / "etc/people.csv"
    people.write_text(people.read_text().replace("\nana,", "\n010403,"))
    office.daemon.ctl("reload")
    assert office.press(buttons(office.alert)["I left a message"]) == 200
    eventually(lambda: [act["detail"]["by"] for act in office.daemon.ctl("why", 1)["acts"]] == ["010403"], "her press counts")
