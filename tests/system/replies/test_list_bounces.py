"""The bounce of a list fails the notifications on it, as that of a single alert does."""

import json
from datetime import UTC, datetime, timedelta

import pytest
from harness.core import Env, eventually, instant_text
from harness.mailserver import ADDRESS
from harness.reply_team import Team, complaint
from mocks.fault_time import Faults

INBOX = {"inbox": {"address": ADDRESS}}


def await_list(team, count=1):
    def lists():
        found = [(envelope, mail) for envelope, mail in team.receivers.mails() if "(#" not in mail["Subject"] and "+" in envelope["from"]]
        return found[count - 1:]
    envelope, mail = eventually(lists, "a list is mailed")[0]
    assert "Reply-To" not in mail
    return envelope, mail


def bounce(team, envelope, status, to=None, quoted=""):
    team.pipe((f"Return-Path: <>\nFrom: MAILER-DAEMON@example.com\nTo: {to or envelope['from']}\nSubject: Undelivered\n"
               'Content-Type: multipart/report; report-type=delivery-status; boundary="b"\n\n--b\n'
               f"Content-Type: message/delivery-status\n\nFinal-Recipient: rfc822; {envelope['to'][0]}\nAction: failed\nStatus: {status}\n\n"
               f"--b\nContent-Type: text/rfc822-headers\n\n{quoted}\n\n--b--\n").encode())


def states(team, number):
    return [row["state"] for row in team.daemon.ctl("case", number)["deliveries"] if row["message"] in ("alert", "too-old")]


@pytest.mark.parametrize("known_by", ["envelope", "message-id"])
def test_bounced_alerts_on_a_list_go_to_the_next_channel(env: Env, known_by):
    team = Team(env, INBOX | {"quiet.together": "3 seconds"})
    team.kafka.produce(team.topic, [complaint(number) for number in range(1, 5)])
    envelope, mail = await_list(team)
    eventually(lambda: states(team, 4) == ["accepted"], "the list is accepted")
    team.daemon.ctl("contact", 2, "--by", "ana", "--channel", "phone", "--result", "spoke")
    bounce(team, envelope, "5.2.2", to=envelope["from"].replace("@", "a@"))
    assert not team.daemon.ctl("deliveries", "--failed")
    for _ in range(2):
        bounce(team, envelope, "5.2.2", *((ADDRESS, f"Message-ID: {mail['Message-ID']}") if known_by == "message-id" else ()))
    (record,) = team.receivers.await_records(1, path="/hook/ana")
    assert sorted(json.loads(record["body"])["data"]["cases"]) == [3, 4]
    eventually(lambda: [states(team, number) for number in (2, 3, 4)] == [["failed"], ["accepted"], ["accepted"]], "the entries follow")


def test_without_another_channel_the_alerts_fail_and_the_manager_is_notified(env: Env):
    team = Team(env, INBOX | {"quiet.together": "3 seconds"}, has_fallback=False)
    team.kafka.produce(team.topic, [complaint(number) for number in range(1, 4)])
    envelope, _ = await_list(team)
    eventually(lambda: states(team, 3) == ["accepted"], "the list is accepted")
    bounce(team, envelope, "5.1.1")
    eventually(lambda: states(team, 2) == states(team, 3) == ["failed"], "the entries fail")
    eventually(lambda: any(envelope["to"] == ["joe@example.com"] for envelope, _ in team.receivers.mails()), "the next step comes early")


def test_a_bounced_list_of_too_old_responses_is_carried_over(env: Env):
    team, faults = Team(env, INBOX, has_fallback=False), Faults(env.folder)
    assert team.daemon.stop() == 0
    team.daemon.environment = faults.environment
    faults.set(is_synchronised=1)
    team.daemon.start()
    long_ago = instant_text(datetime.now(UTC) - timedelta(days=10))
    team.kafka.produce(team.topic, [complaint(number) | {"submitted_at": long_ago} for number in (1, 2)])
    eventually(lambda: len(team.daemon.ctl("cases")) == 2, "both have a case")
    faults.clock(25 * 3600)
    envelope, _ = await_list(team)
    eventually(lambda: states(team, 2) == ["accepted"], "the list is accepted")
    bounce(team, envelope, "5.2.2")
    eventually(lambda: states(team, 1) == states(team, 2) == ["pending"], "they wait for the next list")
    faults.clock(50 * 3600)
    await_list(team, 2)
