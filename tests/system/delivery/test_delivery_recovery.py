"""Notifications survive a receiver's brief errors, pauses and refused logins, and status reports them while they wait."""

from __future__ import annotations

import json
import time
from contextlib import closing
from datetime import timedelta

from harness.chats import secret_file
from harness.core import Env, eventually
from harness.outbound import (
    LOOPBACK,
    MAILBOX,
    Team,
    doctor,
    identity_provider,
    oauth_client,
    smtp_channel,
)
from intake.test_review import restart_later
from mocks.graph import Graph
from mocks.receivers import Receivers

from delivery.test_delivery_faults import Crew, seconds_to


def crm_team(env: Env, ana: str = "main", **channel: object) -> tuple[Team, Receivers]:
    receivers = env.receivers()
    return Team(env, receivers, {"url": receivers.url("/crm")} | LOOPBACK | channel, ana=ana).start(), receivers


def await_trouble(team: Team | Crew, words: str) -> dict:
    return eventually(lambda: next((t for t in team.daemon.ctl("status")["troubles"] if words in json.dumps(t)), None),
                      f"status reports {words!r}")


def await_health(team: Team | Crew) -> None:
    eventually(lambda: team.daemon.ctl("status")["well"], "status is healthy")


def test_one_404_loses_no_alert_of_a_person_or_a_system(env: Env) -> None:
    crew = Crew(env, {"policies.d/one-day.conf": {"policy.ladder": (
        {"after": "0 minutes", "tell": ["owner", "channel:hook-ben"], "message": "alert", "at": "any time"},
        {"after": "window", "tell": ["manager"], "message": "window-missed", "at": "any time", "repeat": "1 day"})}})
    for who in ("ana", "ben"):
        crew.receivers.http(f"/hook/{who}", {"status": 404, "times": 1})
    crew.tell()
    await_trouble(crew, "HTTP 404")
    crew.tell(count=2)
    eventually(lambda: len(crew.accepted("ana")) == len(crew.accepted("ben")) == 3, "all alerts arrive")
    await_health(crew)
    assert not crew.accepted("joe") and not crew.notices(), "a brief error escalates nothing"


def test_a_rejection_uses_the_next_channel_at_once_and_a_reload_sends_the_rest(env: Env) -> None:
    team, receivers = crm_team(env, ana="main hook-ana")
    for number, status in enumerate((404, 403, 405, 302), 1):
        receivers.http("/crm", {"status": status})
        team.alert("ana")
        team.alert("ben")
        team.await_deliveries(number, "accepted", channel="hook-ana")
        team.await_deliveries(number, "pending", recipient="ben")
    time.sleep(2)   # until status has read the stored problem
    receivers.clear()
    team.daemon.ctl("reload")
    team.await_deliveries(4, "accepted", recipient="ben")
    assert not team.deliveries(state="accepted", recipient="ana"), "nothing arrives twice"
    await_health(team)


def test_alerts_that_had_no_channel_are_reported_until_they_are_retried(env: Env) -> None:
    team, receivers = crm_team(env)
    receivers.http("/crm", {"status": 410, "times": 1})
    team.alert("ana")
    team.await_deliveries(1, "failed")
    team.alert("ana", 2)
    team.await_deliveries(2, "failed", channel="")
    assert team.daemon.stop() == 0
    team.start().alert("ana")
    team.await_deliveries(1, "accepted")  # a restart enables the address, as a reload does
    assert "retry --failed" in await_trouble(team, "will not be retried")["advice"]
    assert team.daemon.ctl("retry", "--failed", "--channel", "hook-joe") == {"queued": 0, "skipped": 0}
    assert team.daemon.ctl("retry", "--failed", "--channel", "main") == {"queued": 3, "skipped": 0}
    team.await_deliveries(4, "accepted")
    await_health(team)
    assert team.daemon.ctl("retry", "--failed") == {"queued": 0, "skipped": 0}


def test_a_restart_enables_an_address_before_it_sends_what_is_due(env: Env) -> None:
    team, receivers = crm_team(env)
    team.alert("ana")
    team.await_deliveries(1, "accepted")
    receivers.http("/crm", {"status": 410, "times": 1})
    team.alert("ana")
    team.await_deliveries(1, "failed")
    restart_later(env, team.daemon, timedelta(days=7))
    eventually(lambda: team.deliveries(channel="") or len(team.deliveries(state="accepted")) > 1, "the overdue steps are decided")
    assert not team.deliveries(channel="")


def test_an_alert_whose_first_channel_was_removed_is_retried_on_the_next(env: Env) -> None:
    team, receivers = crm_team(env, ana="hook-ana main")
    for path in ("/hook/ana", "/crm"):
        receivers.http(path, {"status": 422, "times": 1})
    team.alert("ana")
    team.await_deliveries(1, "failed")
    for name, old, new in (("people.csv", "hook-ana main", "main"), ("channels.d/hooks.conf", "hook-ana", "unused")):
        file = team.daemon.config.parent / name
        file.write_text(file.read_text(encoding="utf-8").replace(old, new), encoding="utf-8")
    team.daemon.ctl("reload")
    assert team.daemon.ctl("retry", "--failed") == {"queued": 1, "skipped": 0}
    team.await_deliveries(1, "accepted")


def test_a_refused_alert_is_reported_until_the_customer_is_contacted(env: Env) -> None:
    team, receivers = crm_team(env)
    receivers.http("/crm", {"status": 422, "times": 1})
    team.alert("ana")
    team.await_deliveries(1, "failed")
    team.alert("ben")
    team.await_deliveries(1, "accepted")
    assert "case 1" in await_trouble(team, "will not be retried")["words"]
    team.daemon.ctl("contact", 1, "--by", "ana")
    await_health(team)


def test_a_long_retry_after_delays_new_alerts_only_until_it_ends(env: Env) -> None:
    team, receivers = crm_team(env)
    receivers.http("/crm", {"status": 429, "retry_after": 100, "times": 1})
    team.alert("ana")
    team.await_deliveries(1, "pending")
    team.alert("ben", 2)
    for restart in (lambda: team.daemon.ctl("reload"), lambda: (team.daemon.stop(), team.start()), None):
        eventually(lambda: all(30 < seconds_to(row) <= 100 for row in team.await_deliveries(3, "pending")),
                   "all are due when the pause ends", 20)
        await_trouble(team, "retry after")
        if restart:
            restart()
    assert len(list(receivers.records("http"))) == 1


def test_a_success_in_flight_does_not_end_a_pause(env: Env) -> None:
    team, receivers = crm_team(env, in_flight=2)
    receivers.http("/crm", {"delay": 1, "times": 1}, {"status": 503, "retry_after": 3, "times": 1})
    team.alert("ana")
    receivers.await_records(1)
    team.alert("ben", 3)
    team.await_deliveries(4, "accepted")
    _, refused, *rest = receivers.records("http")
    assert all(record["at_us"] - refused["at_us"] >= 3_000_000 for record in rest)


def test_status_reports_greylisted_mail_which_permits_bounces(env: Env) -> None:
    receivers = env.receivers(http=0, smtp=0)
    team = Team(env, receivers, smtp_channel(receivers)).start()
    receivers.smtp("RCPT", {"reply": "451 4.7.1 Greylisted", "match": "ana@"})
    team.alert("ana")
    team.alert("ben")
    team.await_deliveries(1, "accepted")
    await_trouble(team, "SMTP 451")
    (_, mail), = receivers.mails()
    assert mail["X-Auto-Response-Suppress"] == "DR, RN, NRN, OOF, AutoReply" and mail["Auto-Submitted"] == "auto-generated"


def test_a_wrong_password_is_named_and_a_restart_with_the_right_one_sends_the_mail(env: Env) -> None:
    receivers = env.receivers(http=0, smtp=0, smtp_user="loop", smtp_password="right", smtp_tls="required")
    channel = smtp_channel(receivers, smtp=f"smtp://localhost:{receivers.ports['smtp']}", user="loop",
                           password=secret_file(env, "mail", "wrong"))
    team = Team(env, receivers, channel).start()
    team.alert("ana", 2)
    trouble = await_trouble(team, "authentication failed")
    assert all("login" in trouble[key] for key in ("fault", "cause")) and "password" in trouble["advice"], trouble
    team.await_deliveries(2, "pending")
    assert team.daemon.stop() == 0
    secret_file(env, "mail", "right")
    team.start().await_deliveries(2, "accepted")
    await_health(team)


def test_a_permission_granted_later_reaches_a_graph_channel_and_inbox(env: Env) -> None:
    receivers, provider = env.receivers(), identity_provider(env)
    graph = env.cleanup.enter_context(closing(Graph(env.folder, provider.claims)))
    graph.tokens_without_permissions = provider.issued
    access = {"graph": graph.url, "ca_file": str(graph.certificate), "private_network": True}
    team = Team(env, receivers, access | {"type": "email", "from": MAILBOX, "oauth": "send"},
                oauth=(oauth_client(env, provider, "send"), oauth_client(env, provider, "read")),
                inbox=access | {"address": MAILBOX, "oauth": "read", "every": "1 second"}).start()
    team.alert("ana", 10)
    for permission in ("permissions of OAuth client", "Mail.ReadWrite"):
        await_trouble(team, permission)
    graph.tokens_without_permissions = list(provider.issued)
    team.daemon.ctl("reload")
    team.await_deliveries(10, "accepted")
    await_health(team)
    assert len(provider.issued) == len(graph.tokens_without_permissions) + 2


def test_a_403_renews_the_token_without_a_reload_but_not_each_time(env: Env) -> None:
    receivers, provider = env.receivers(), identity_provider(env)
    team = Team(env, receivers, {"url": receivers.url("/crm"), "oauth": "idp"} | LOOPBACK, oauth=oauth_client(env, provider)).start()
    receivers.http("/crm", {"status": 403})
    team.alert("ana", 20)
    eventually(lambda: len(provider.issued) > 1, "a new token is requested")
    eventually(lambda: list(receivers.records("http"))[-1]["headers"]["authorization"].endswith(provider.issued[1]), "it is used")
    assert len(provider.issued) == 2


def test_doctor_does_not_spend_a_single_use_refresh_token(env: Env) -> None:
    receivers, provider = env.receivers(), identity_provider(env)
    provider.refresh_tokens = {"first"}
    graph = env.cleanup.enter_context(closing(Graph(env.folder, provider.claims)))
    access = {"graph": graph.url, "ca_file": str(graph.certificate), "private_network": True, "oauth": "idp"}
    team = Team(env, receivers, access | {"type": "email", "from": MAILBOX}, inbox=access | {"address": MAILBOX},
                oauth=oauth_client(env, provider, refresh_token=secret_file(env, "refresh", "first")))
    findings = doctor(team.daemon)
    assert all(findings[check].startswith("note") for check in ('oauth "idp"', 'channel "main"', "inbox")), findings
    assert not provider.issued
    team.start().alert("ana")
    team.await_deliveries(1, "accepted")
    assert team.daemon.stop() == 0
    await_trouble(team.start(), "check refresh_token")  # it is spent now
