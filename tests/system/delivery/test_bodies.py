"""Webhooks with a body of their own: the examples of docs/integrations/api.md, as they stand there, against receivers that read
them as the real ones do."""

from __future__ import annotations

import base64
import json
import re
import textwrap
from typing import Any
from urllib.parse import parse_qs

from harness.chats import page, secret_file
from harness.core import PEOPLE, ROOT, Daemon, Env, answers, eventually, person
from mocks.receivers import Receivers

SMS = "/2010-04-01/Accounts/AC123/Messages.json"
MATRIX = "/_matrix/client/v3/rooms/%21ROOM/send/m.room.message"
HOSTILE = "Bad part\"},\"msgtype\":\"evil\"&To=+1900&Body=x\r\nTo=+1900 </b>@room {{token}}"


def documented(env: Env, receivers: Receivers) -> dict[str, str]:
    """The files, but for where the receivers are, and that this is no systemd with credentials."""
    chapter = (ROOT / "docs/integrations/api.md").read_text(encoding="utf-8").split("## Custom webhook bodies")[1].split("\n## ")[0]
    files = {name: textwrap.dedent(text) for name, text in re.findall(r"^`(receivers/\S+)`[^\n]*\n\n((?:    .*\n)+)", chapter, re.M)}
    channels = chapter.split("channels = (\n")[1].split("\n);")[0]
    channels = re.sub(r"https://[^/]+", receivers.url(""), channels)
    channels = re.sub(r"\{ credential = \"(\w+)\" \}", lambda m: f"{{ file = \"{secret_file(env, m[1], 'hunter2')['file']}\" }}", channels)
    files["channels.d/own.conf"] = f"channels = (\n{channels.replace('{ name', '{ plain_http = true; private_network = true; name')});\n"
    assert len(files) == 3, files
    return files


def begin(env: Env, receivers: Receivers, **more: Any) -> tuple[Daemon, str]:
    people = [person("ana", "Ana Lima", channels="sms", phone="+55 51 5550 0101", manager="joe"),
              person("ben", "Ben Okoye", channels="matrix-ben", chat_name="@ben:example.com", manager="joe"), *PEOPLE[2:]]
    kafka = env.kafka()
    topic = env.topic(kafka)
    settings = env.config(kafka, topic, receivers, documented(env, receivers) | {
        "people.csv": [{"chat_name": ""} | row for row in people], "closedloopd.conf": {"web": page(env)}} | more)
    return env.daemon(settings).start(), topic


def unhappy(number: int, territory: str) -> dict:
    made = answers(2)[number]
    made["answers"] = {"nps": 1, "reason": HOSTILE}
    made["customer"]["name"] = "Zoë & <b>Co</b>=\"x\""
    made["account"]["territory"] = territory
    return made


def test_an_sms_gateway_and_matrix_get_what_the_documentation_promises(env: Env) -> None:
    receivers = env.receivers()
    receivers.http(SMS, {"status": 201})
    receivers.http(f"{MATRIX}/*", {"status": 502, "times": 1}, {"status": 200, "body": "{\"event_id\":\"$1\"}"})
    daemon, topic = begin(env, receivers)
    env.kafka().produce(topic, [unhappy(0, "UKI"), unhappy(1, "EMEA-SOUTH")])
    eventually(lambda: len(list(receivers.records("http", SMS))) == 1 and len(list(receivers.records("http", f"{MATRIX}/*"))) == 2,
               "the gateway is told once, and Matrix again")

    sms, = receivers.records("http", SMS)
    assert sms["method"] == "POST" and sms["headers"]["content-type"] == "application/x-www-form-urlencoded"
    assert sms["headers"]["authorization"] == "Basic " + base64.b64encode(b"AC123:hunter2").decode()
    form = parse_qs(sms["body"], strict_parsing=True)
    assert form["To"] == ["+555155500101"] and form["From"] == ["+15005550006"] and set(form) == {"To", "From", "Body"}, form
    assert "Zoë" in form["Body"][0] and form["Body"][0].split("\n")[-1].startswith("https://loop.example.com/c/"), form

    failed, matrix = receivers.records("http", f"{MATRIX}/*")
    assert failed["path"] == matrix["path"] and len(matrix["path"].rpartition("/")[2]) == 36, "Matrix would show it twice"
    assert matrix["method"] == "PUT" and matrix["headers"]["authorization"] == "Bearer hunter2"
    event = json.loads(matrix["body"])
    assert set(event) == {"msgtype", "m.mentions", "body"} and event["msgtype"] == "m.text" and event["m.mentions"] == {"user_ids": ["@ben:example.com"]}
    assert 'Zoë & <b>Co</b>="x"' in event["body"] and 'Bad part"},"msgtype":"evil"' in event["body"], event
    assert "hunter2" not in daemon.log.read_text(encoding="utf-8", errors="replace")
    assert daemon.stop() == 0


def test_notify_test_shows_the_body_and_no_key_in_it(env: Env) -> None:
    receivers = env.receivers()
    daemon, _ = begin(env, receivers, **{
        "receivers/pushover.mustache": "token={{token}}\nuser={{reader_id}}\nmessage={{title}}\n",
        "channels.d/push.conf": {"channels": ({
            "name": "push", "url": receivers.url("/1/messages.json"), "plain_http": True, "private_network": True,
            "token": secret_file(env, "push", "a+key/of=ours"), "headers": {"x-tenant": secret_file(env, "tenant", "4711")},
            "body": "receivers/pushover.mustache", "content_type": "application/x-www-form-urlencoded"},)}})
    said = daemon.ctl("notify", "test", "push", "ana")
    record, = receivers.records("http", "/1/messages.json")
    assert parse_qs(record["body"])["token"] == ["a+key/of=ours"] and record["headers"]["x-tenant"] == "4711"
    assert "authorization" not in record["headers"], "the key is said once"
    assert "user=ana" in said["sent"] and "a%2Bkey" not in json.dumps(said) and "a+key" not in json.dumps(said), said
    assert daemon.stop() == 0
