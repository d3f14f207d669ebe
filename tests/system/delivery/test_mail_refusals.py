"""What follows when a mail server refuses a mail to staff, or loses its reply."""

from datetime import timedelta

import pytest
from harness.core import Env, eventually
from harness.outbound import Team, smtp_channel

from delivery.test_delivery_faults import unhappy
from delivery.test_long_outage import Company

GOOGLE = ("550-5.7.0 Mail relay denied [192.0.2.7]. Invalid credentials for relay for\r\n"
          "550-5.7.0 one of the domains in: example.com (as obtained from HELO and MAIL FROM).\r\n"
          "550-5.7.0 For more information, please visit\r\n"
          "550 5.7.0 https://support.example/a/answer/1#maildenied c31sm14.5 - gsmtp")
REFUSALS = {
    "google at MAIL": ("MAIL", GOOGLE, "550 5.7.0 Mail relay denied [192.0.2.7]. Invalid credentials for relay for one of"),
    "google at RCPT": ("RCPT", GOOGLE, "550 5.7.0 Mail relay denied"),
    "unknown sender": ("MAIL", "550 5.1.1 <loop@example.com> user unknown", "user unknown"),
    "amazon": ("END", "554 Message rejected: Email address is not verified. The following identities failed", "not verified"),
    "sendgrid": ("END", "550 The from address does not match a verified Sender Identity.", "Sender Identity"),
}


def complain(team: Team, comment: str) -> None:
    team.kafka.produce(team.topic, [answer | {"answers": {"nps": 1, "reason": comment}} for answer in unhappy(1, "UKI", "one")])


def texts(receivers) -> list[str]:
    return [mail.get_body("plain").get_content() for _, mail in receivers.mails() if "ana@" in mail["To"]]


@pytest.mark.parametrize("refusal", REFUSALS)
def test_an_alert_arrives_whole_once_the_server_accepts_the_sender(env: Env, refusal: str) -> None:
    command, reply, reason = REFUSALS[refusal]
    receivers = env.receivers(http=0, smtp=0)
    team = Team(env, receivers, smtp_channel(receivers)).start()
    receivers.smtp(command, {"reply": reply})
    complain(team, "Nobody came")
    [row] = team.await_deliveries(1, "pending", recipient="ana")
    assert reason in row["detail"]
    eventually(lambda: f"SMTP {reply[:3]}" in team.problems(), "status reports the refusal")

    receivers.clear()
    team.daemon.ctl("reload")
    team.await_deliveries(1, "accepted", recipient="ana")
    assert {"Nobody came" in text for text in texts(receivers)} == {True}
    eventually(lambda: not team.problems(), "status is healthy again")


def test_an_unexplained_refusal_is_of_the_comment_if_the_mail_passes_without_it(env: Env) -> None:
    receivers = env.receivers(http=0, smtp=0)
    team = Team(env, receivers, smtp_channel(receivers)).start()
    receivers.smtp("END", {"match": "bad.example", "reply": "550 Administrative prohibition"})
    complain(team, "Nobody came, see https://bad.example/offer")
    team.await_deliveries(1, "accepted", recipient="ana")
    assert ["Nobody came" in text for text in texts(receivers)] == [True, False]


def test_an_unexplained_refusal_is_of_the_sender_if_the_mail_fails_without_the_comment_too(env: Env) -> None:
    receivers = env.receivers(http=0, smtp=0)
    team = Team(env, receivers, smtp_channel(receivers)).start()
    receivers.smtp("END", {"reply": "550 Administrative prohibition", "times": 2})
    complain(team, "Nobody came")
    [row] = team.await_deliveries(1, "accepted", recipient="ana")
    assert ["Nobody came" in text for text in texts(receivers)] == [True, False, True]
    assert "without the customer's comments" not in row["detail"]


@pytest.mark.parametrize("command", ["RCPT", "END"])
def test_the_next_channel_takes_over_and_operators_are_told(env: Env, command: str) -> None:
    receivers = env.receivers(http=0, smtp=0)
    team = Team(env, receivers, smtp_channel(receivers), ana="main hook-ana", operators=["joe"]).start()
    receivers.smtp(command, {"reply": "554 5.7.1 Access denied"})
    receivers.http("/hook/ana", {"status": 503})  # An acceptance would cancel the mail's next attempt.
    complain(team, "Nobody came")
    team.await_deliveries(1, "pending", channel="hook-ana")
    eventually(lambda: any("SMTP 554 5.7.1" in record["body"] for record in receivers.records("http", "/hook/joe")), "Joe is told")
    team.await_deliveries(1, "pending")


@pytest.mark.parametrize(("reply", "state"), [
    ("550-5.1.1 The account that you tried to reach does not exist.\r\n550 5.1.1 https://support.example/1 - gsmtp", "failed"),
    ("550-No such user here\r\n550 See https://support.example/1", "failed"),
    ("550 5.7.1 No such user!", "failed"),
    ("550 Postfach unbekannt", "pending")])
def test_a_refused_address_delays_nobody_else(env: Env, reply: str, state: str) -> None:
    receivers = env.receivers(http=0, smtp=0)
    team = Team(env, receivers, smtp_channel(receivers)).start()
    receivers.smtp("RCPT", {"match": "ana@", "reply": reply})
    team.alert("ana")
    team.await_deliveries(1, state, recipient="ana", message="alert")
    team.alert("ana", 8)
    team.alert("ben", 2)
    team.await_deliveries(2, "accepted", recipient="ben", attempts=1)


@pytest.mark.parametrize("failure", [{"drop": "after"}, {"hang": True}], ids=["lost reply", "crash"])
def test_a_repeated_mail_keeps_its_id_and_date(env: Env, failure: dict) -> None:
    company = Company(env, timeout="5 minutes")
    company.receivers.smtp("END", failure)
    company.complain(1, "once")
    eventually(lambda: list(company.receivers.mails()), "the server has the mail")
    if "drop" in failure:
        company.await_deliveries(1, state="pending", message="alert")
    company.daemons[0].kill()
    company.receivers.clear()
    company.restart(timedelta(hours=1))
    company.await_deliveries(1, state="accepted", message="alert")

    copies = [mail for _, mail in company.receivers.mails() if "ben@" in mail["To"]]
    assert len(copies) >= 2
    assert len({(mail["Message-ID"], mail["Date"]) for mail in copies}) == 1
