"""The daemon's messages pass the vendors' own libraries, and real ntfy and Mailpit servers."""

from __future__ import annotations

import json
import os
import re
import shutil
import subprocess
import sys
import urllib.request
from pathlib import Path

from harness.chats import CHECKER, checked, chromium, modules
from harness.core import ROOT, Env, Skipped, eventually, free_port
from harness.reply_team import Team, complaint

from delivery.test_alerts import DAILY_REPEAT, IMPOSTOR, PARAGRAPHS, Company
from delivery.test_hostile import hostile_comments

SERVERS = ("ntfy=2.21.0", "mailpit=1.30.1")
COMMENTS = [PARAGRAPHS, IMPOSTOR, *hostile_comments(), "\U0001f621\n" * 3000, '"<&>\\ ' * 3000]
CHAT_NAMES = {"slack": "U012AB3CD", "slack-app": "U012AB3CE", "mattermost": "vera.l", "google-chat": "4712", "teams": "v_l@example.com"}


def run(*command: str | Path, given: str = "", **options) -> str:
    done = subprocess.run(command, input=given, capture_output=True, encoding="utf-8", check=False, **options)
    assert done.returncode == 0, done.stderr[-3000:]
    return done.stdout


def json_lines(*command: str | Path, given: list, **options) -> list:
    results = [json.loads(line) for line in run(*command, given="".join(json.dumps(item) + "\n" for item in given), **options).split("\n") if line]
    assert len(results) == len(given)
    return results


def messages(env: Env, *kinds: str) -> list[dict]:
    """What these team channels get: an alert for each comment, a test, escalations and a long summary. Each mentions its recipient."""
    company = Company(env, chat_names=CHAT_NAMES, files=DAILY_REPEAT)
    for comment in COMMENTS:
        company.alert(comment)
    for kind in kinds:
        company.daemon.ctl("notify", "test", kind, kind)
    company.summaries(26)
    records = [record | {"mentions": [CHAT_NAMES[kind]]} for kind in kinds for record in company.records(kind)]
    return [record | seen for record, seen in zip(records, checked(records), strict=True)]


def test_the_libraries_of_slack_and_google_take_every_message(env: Env) -> None:
    wrong = [{"type": "slack", "body": json.dumps({"blocks": [{"type": "section", "text": {"type": "plain_text", "text": "x" * 3001}}]})},
             {"type": "google-chat", "body": json.dumps({"cardsV2": [{"card": {"quote": {}}}]})}]
    refusals = json_lines(sys.executable, CHECKER / "sdks.py", given=wrong + messages(env, "slack", "slack-app", "google-chat"))
    assert all(refusals[:len(wrong)]) and not any(refusals[len(wrong):]), [refusal for refusal in refusals if refusal]


def test_adaptive_cards_renders_every_card_of_teams(env: Env) -> None:
    sent = messages(env, "teams")
    wrong = json.dumps({"attachments": [{"content": {"type": "AdaptiveCard", "version": "1.4", "body": [{"type": "Quote"}]}}]})
    given = {"modules": str(modules()), "browser": chromium(), "bodies": [wrong, *(record["body"] for record in sent)]}
    refused, *cards = json.loads(run("node", CHECKER / "cards.js", given=json.dumps(given)))
    assert refused["faults"]
    for record, card in zip(sent, cards, strict=True):
        assert not card["faults"] and "Vera Lund" in card["text"], card
        assert [[line.replace("\u2060", "") for line in lines] for lines in card["quotes"]] == [re.split("\n+", quote) for quote in record["quotes"]]
        assert not [link for link in card["links"] if "evil" in link]
    [summary] = [card for card in cards if "Your team" in card["text"]]
    assert summary["text"].count("Not contacted yet") == 1 and sum("/t/" in link for link in summary["links"]) == 20


def test_mattermosts_parser_finds_only_our_markup_and_mentions(env: Env) -> None:
    if not shutil.which("go"):
        raise Skipped("it needs Go")
    sent = messages(env, "mattermost")
    bodies = [json.loads(record["body"]) for record in sent]
    sources = [text for body in bodies for text in (body["text"], body["attachments"][0]["text"])]
    parsed = json_lines("go", "run", ".", given=sources, cwd=CHECKER / "mattermost", env=os.environ | {"CGO_ENABLED": "0"})
    for record, title, text in zip(sent, parsed[::2], parsed[1::2], strict=True):
        assert set(title["kinds"]) == {"Document", "Paragraph", "Text"}, title
        assert set(text["kinds"]) <= {"Document", "Paragraph", "Text", "SoftLineBreak", "BlockQuote", "InlineLink"}, text
        assert text["kinds"].count("InlineLink") == record["body"].count("](https://loop.example.com/")
        assert text["quoted"].replace("\u2060", "") == "".join(record["quotes"])
        assert re.findall(r"(?<!\w)@([\w.]+)", title["text"] + text["text"] + text["quoted"]) == record["mentions"]


def server(env: Env, name: str, *arguments: str, ready: str) -> None:
    """Debian has no package of either."""
    prefix = ROOT / "build" / "-".join(SERVERS).replace("=", "-")
    if not (prefix / "bin" / name).exists():
        if not shutil.which("micromamba"):
            raise Skipped(f"it needs micromamba, which installs {name}")
        run("micromamba", "create", "--yes", "--quiet", "--prefix", prefix, "--channel", "conda-forge", *SERVERS)
    log = env.cleanup.enter_context((env.folder / f"{name}.out").open("w"))
    process = env.cleanup.enter_context(subprocess.Popen([prefix / "bin" / name, *arguments], stdout=log, stderr=log))
    env.cleanup.callback(process.kill)
    eventually(lambda: fetched(ready), f"{name} answers")


def fetched(url: str) -> list:
    """One JSON document a line; none while the server starts."""
    try:
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(url, timeout=10) as response:
            return [json.loads(line) for line in response]
    except OSError:
        return []


def alerted(env: Env, channel: dict) -> Team:
    """Ana has had an alert for each comment. Without a page, they have the links of prepared replies."""
    team = Team(env, {"inbox": {"address": "loop@example.com"}}, channel, has_fallback=False)
    team.kafka.produce(team.topic, [complaint(i) | {"answers": {"nps": 0, "reason": comment}} for i, comment in enumerate(COMMENTS)])
    eventually(lambda: [row["state"] for row in team.daemon.ctl("deliveries")] == ["accepted"] * len(COMMENTS), "the server accepts each alert")
    return team


def test_ntfy_publishes_every_alert(env: Env) -> None:
    address = f"127.0.0.1:{free_port()}"
    server(env, "ntfy", "serve", "--listen-http", address, ready=f"http://{address}/v1/health")
    alerted(env, {"name": "ntfy", "type": "ntfy", "url": f"http://{address}", "to": "alerts", "team": False,
                  "private_network": True, "plain_http": True})
    published = eventually(lambda: len(found := fetched(f"http://{address}/alerts/json?poll=1")) == len(COMMENTS) and found, "ntfy has them all")
    assert all("Call Maria Silva" in push["title"] and len(push["actions"]) == 3 and "attachment" not in push for push in published), published
    assert any("I ordered the 55" in push["message"] for push in published)


def test_mailpit_reads_every_mail(env: Env) -> None:
    web, smtp = f"127.0.0.1:{free_port()}", f"127.0.0.1:{free_port()}"
    api = f"http://{web}/api/v1"
    server(env, "mailpit", "--listen", web, "--smtp", smtp, "--database", str(env.folder / "mailpit.db"), "--disable-version-check",
           "--smtp-disable-rdns", ready=f"{api}/messages")
    alerted(env, {"name": "mail", "type": "email", "smtp": f"smtp://{smtp}", "from": "loop@example.com", "tls": "none"})
    mails = [fetched(f"{api}/message/{mail['ID']}")[0] for mail in fetched(f"{api}/messages")[0]["messages"]]
    assert len(mails) == len(COMMENTS)
    for mail in mails:
        assert [to["Address"] for to in mail["To"]] == ["ana@example.com"] and not (mail["Cc"] or mail["Bcc"] or mail["Attachments"]), mail
        assert "Call Maria Silva" in mail["Subject"] and "Listen first" in mail["Text"] and mail["HTML"].rstrip().endswith("</html>")
    assert any("> - refund 120\r\n> - 20 for shipping\r\n" in mail["Text"] and "120<br>- 20" in mail["HTML"] for mail in mails)
