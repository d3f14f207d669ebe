"""A delivery failure belongs to the message, the recipient or the channel, and holds up no more than that."""

from __future__ import annotations

import json
import re
import subprocess

from harness.chats import secret_file
from harness.core import CTL, Env, eventually
from harness.outbound import LOOPBACK, Team, doctor, smtp_channel
from mocks.receivers import Receivers


def accepted_cases(receivers: Receivers) -> list[int]:
    return [json.loads(r["body"])["data"]["case"]["number"] for r in receivers.records("http", "/crm") if r["answer"] == 200]


def test_one_recipients_errors_do_not_delay_the_others(env: Env) -> None:
    receivers = env.receivers()
    team = Team(env, receivers, {"url": receivers.url("/crm/{{reader_email}}")} | LOOPBACK).start()
    failures = ({"status": 500, "body": "user is locked"}, {"status": 503}, {"drop": "after"})
    for number, failure in enumerate(failures, 1):
        receivers.http("/crm/ana%40example.com", failure)
        team.alert("ana", 12)
        rows = team.await_deliveries(12 * number, "pending")
        assert all(failure.get("body", "") in row["detail"] for row in rows), rows
        team.alert("ben")
        team.await_deliveries(number, "accepted", recipient="ben", attempts=1)
    assert "user is locked" not in env.logs(), "a receiver's free text may quote the customer"
    receivers.clear()
    team.await_deliveries(39, "accepted")


def test_one_recipients_hanging_requests_do_not_delay_the_others(env: Env) -> None:
    receivers = env.receivers()
    team = Team(env, receivers, {"url": receivers.url("/crm/{{reader_email}}"), "timeout": "5 minutes"} | LOOPBACK).start()
    team.alert("ana")
    team.await_deliveries(1, "accepted")
    receivers.http("/crm/ana%40example.com", {"hang": True})
    team.alert("ana", 30)
    eventually(lambda: len(team.deliveries(state="pending")) == 30, "Ana's alerts are queued")
    for number in (1, 2):
        team.alert("ben", 10)
        team.await_deliveries(10 * number, "accepted", recipient="ben", attempts=1)
    team.daemon.kill()


def test_the_log_points_to_the_receivers_text_which_hides_echoed_keys(env: Env) -> None:
    receivers = env.receivers()
    channel = {"url": receivers.url("/crm/{{reader_email}}/path-key-0123456789?v=1&key=query-key-1"),
               "headers": {"x-key": "Token header-key-1"}} | LOOPBACK
    team = Team(env, receivers, channel, log={"level": "debug"}).start()
    receivers.http("/crm/*", {"status": 500, "body": "crm 1 rejects path-key-0123456789, query-key-1, header-key-1"})
    team.alert("ana", 3)
    assert {row["detail"] for row in team.await_deliveries(3, "pending")} == {"HTTP 500: crm 1 rejects ***, ***, ***"}
    assert "HTTP 500; closedloopctl deliveries shows" in env.logs()
    assert "rejects" not in env.logs() + team.problems()


def test_status_reports_one_recipients_failures_while_others_succeed(env: Env) -> None:
    receivers = env.receivers()
    team = Team(env, receivers, {"url": receivers.url("/crm/{{reader_email}}"), "timeout": "5 minutes"} | LOOPBACK).start()
    receivers.http("/crm/ana%40example.com", {"status": 500, "times": 1}, {"hang": True})
    team.alert("ana")
    team.await_deliveries(1, "pending")
    team.alert("ben")
    team.await_deliveries(1, "accepted")
    eventually(lambda: "HTTP 500" in team.problems(), "status still names Ana's failure")
    team.daemon.kill()


def test_slack_errors_are_shown_and_only_the_apps_own_block_the_channel(env: Env) -> None:
    receivers = env.receivers()
    post = "/api/chat.postMessage"
    receivers.http("/api/users.lookupByEmail", {"body": '{"ok":true,"user":{"id":"U1"}}'})
    receivers.http(post, {"body": '{"ok":false,"error":"a_code_of_next_year"}'})
    channel = {"type": "slack-app", "url": receivers.url(post), "token": secret_file(env, "bot", "xoxb-1"),
               "rate_limit": {"messages": 0}} | LOOPBACK
    team = Team(env, receivers, channel).start()
    team.alert("ana", 20)
    team.await_deliveries(20, "pending", detail="HTTP 200 a_code_of_next_year")
    assert "accepts the login" in doctor(team.daemon)['channel "main"']
    receivers.http(post, {"body": '{"ok":false,"error":"token_expired"}'})
    team.alert("ben")
    eventually(lambda: "token_expired" in team.problems(), "status names the error")
    team.await_deliveries(21, "pending")
    receivers.http(post, {"body": '{"ok":true}'})
    team.daemon.ctl("notify", "test", "main", "ana")
    team.await_deliveries(21, "accepted")
    eventually(lambda: not team.problems(), "status is healthy again")
    receivers.http("/api/users.lookupByEmail", {"body": "<html>Sign in to the guest network</html>"})
    assert "accepts the login" not in doctor(team.daemon)['channel "main"']


def test_an_expired_credential_falls_back_and_the_backlog_follows_in_order(env: Env) -> None:
    receivers = env.receivers()
    channel = {"url": receivers.url("/crm"), "token": secret_file(env, "crm", "old!token")} | LOOPBACK
    team = Team(env, receivers, channel, ana="main hook-ana").start()
    receivers.http("/crm", {"status": 401})
    team.alert("ben", 12)
    team.await_deliveries(12, "pending")
    team.alert("ana")
    team.await_deliveries(1, "accepted", channel="hook-ana")
    team.daemon.ctl("contact", 3, "--by", "ben")
    assert "HTTP 401" in team.problems()

    secret_file(env, "crm", "new!token")
    receivers.clear()
    team.daemon.ctl("reload")
    team.await_deliveries(11, "accepted")
    assert accepted_cases(receivers) == [1, 2, *range(4, 13)]
    team.daemon.ctl("notify", "test", "main", "ben")
    assert list(receivers.records("http", "/crm"))[-1]["headers"]["authorization"] == "Bearer new!token"


def test_a_telegram_groups_new_id_is_reported_and_the_backlog_goes_there(env: Env) -> None:
    receivers = env.receivers()
    post, old_id, new_id = "/bot1:a/sendMessage", "-4711", "-1002233445566"
    receivers.http(post, {"status": 400, "body": json.dumps({
        "ok": False, "error_code": 400, "description": "Bad Request: group chat was upgraded to a supergroup chat",
        "parameters": {"migrate_to_chat_id": int(new_id)}})})
    channel = {"type": "telegram", "url": secret_file(env, "bot", receivers.url(post)), "to": old_id} | LOOPBACK
    team = Team(env, receivers, channel, operators=["joe"]).start()
    team.alert("ben", 2)
    team.await_deliveries(2, "pending")
    assert f'set to = "{new_id}" in channel "main"' in team.problems()
    eventually(lambda: any(new_id in record["body"] for record in receivers.records("http", "/hook/joe")), "the operator is told")
    assert new_id in env.logs()

    assert team.daemon.stop() == 0
    settings = team.daemon.config.parent / "channels.d/main.conf"
    settings.write_text(settings.read_text().replace(f'"{old_id}"', f'"{new_id}"'))
    receivers.http(post, {"body": '{"ok":true,"result":{"message_id":1}}'})
    team.start().await_deliveries(2, "accepted")
    assert [json.loads(record["body"])["chat_id"] for record in receivers.records("http", post) if record["answer"] == 200] == [new_id] * 2


def test_the_backlog_keeps_its_order_over_a_restart(env: Env) -> None:
    receivers = env.receivers()
    team = Team(env, receivers, {"url": receivers.url("/crm")} | LOOPBACK).start()
    receivers.http("/crm", {"status": 401})
    team.alert("ben", 12)
    team.await_deliveries(12, "pending")
    assert team.daemon.stop() == 0
    receivers.clear()
    team.start().await_deliveries(12, "accepted")
    assert accepted_cases(receivers) == list(range(1, 13))


def test_mail_waits_for_the_end_of_a_daily_quota(env: Env) -> None:
    receivers = env.receivers(http=0, smtp=0)
    team = Team(env, receivers, smtp_channel(receivers)).start()
    for command, reply in (("DATA", "550 5.4.5 Daily limit exceeded"), ("END", "554 5.2.0 SubmissionQuotaExceededException")):
        receivers.smtp(command, {"reply": reply})
        team.alert("ben", 4)
        assert reply in {row["detail"] for row in team.await_deliveries(4, "pending")}
        receivers.clear()
        team.await_deliveries(team.cases, "accepted")
    subjects = " ".join(mail["Subject"] for record, mail in receivers.mails() if record["answer"] == "250 OK")
    assert re.findall(r"#(\d+)", subjects) == list("12345678")


def test_retry_failed_resends_only_what_is_still_needed(env: Env) -> None:
    receivers = env.receivers()
    team = Team(env, receivers, {"url": receivers.url("/crm")} | LOOPBACK, ana="main hook-ana").start()
    receivers.http("/crm", {"status": 422})
    team.alert("ben", 3)
    team.alert("ana")
    team.await_deliveries(4, "failed")
    team.await_deliveries(1, "accepted", channel="hook-ana")
    team.daemon.ctl("contact", 2, "--by", "ben")
    receivers.clear()
    assert team.daemon.ctl("retry", "--failed", "--channel", "hook-joe")["queued"] == 0
    assert team.daemon.ctl("retry", "--failed", "--channel", "main")["queued"] == 2
    team.await_deliveries(2, "accepted")
    for arguments, code, words in (("--failed", 0, "0 notifications queued again; 1 skipped"), ("", 64, "usage"),
                                   ("1 --failed", 64, "usage"), ("--failed --channel mian", 65, "no channel")):
        done = subprocess.run([CTL, "-s", team.daemon.socket, "retry", *arguments.split()], capture_output=True, text=True, check=False)
        assert done.returncode == code and words in done.stdout + done.stderr, done
    assert sorted(accepted_cases(receivers)) == [1, 3]
