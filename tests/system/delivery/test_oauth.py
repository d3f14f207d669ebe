"""The token provider and the proxy, as channels and `doctor` use them."""

from __future__ import annotations

import json
import socket
import subprocess
from contextlib import closing

from harness.chats import secret_file
from harness.core import DAEMON, Env, eventually
from harness.outbound import (
    CLIENT_SECRET,
    LOOPBACK,
    MAILBOX,
    Team,
    doctor,
    identity_provider,
    oauth_client,
    smtp_channel,
)
from harness.proxy import Tinyproxy
from mocks.graph import Graph
from mocks.receivers import Receivers

from delivery.test_delivery_faults import Authority, Raw, answer_well, refusal


def bearer(team: Team, receivers: Receivers, channel: str = "main") -> str:
    """The token with which a test message is accepted."""
    team.daemon.ctl("notify", "test", channel, "ana")
    return list(receivers.records("http", "/crm"))[-1]["headers"]["authorization"].removeprefix("Bearer ")


def crm(receivers: Receivers, **more: object) -> dict:
    return {"url": receivers.url("/crm")} | LOOPBACK | more


def test_a_token_is_cached_and_renewed_once_after_a_rejection(env: Env) -> None:
    receivers, provider = env.receivers(), identity_provider(env)
    provider.is_opaque, provider.client_auth = True, {"basic"}
    team = Team(env, receivers, crm(receivers, oauth="idp"), oauth=oauth_client(env, provider), log={"level": "debug"}).start()
    team.alert("ana", 20)
    team.await_deliveries(20, "accepted", attempts=1)
    team.daemon.ctl("reload")
    assert [bearer(team, receivers)] == provider.issued
    receivers.http("/crm", {"status": 401, "times": 1})
    assert bearer(team, receivers) == provider.issued[1]
    receivers.http("/crm", {"status": 401})
    assert "permissions of OAuth client" in refusal(team, "main") and len(provider.issued) == 3
    assert team.daemon.stop() == 0
    shown = env.logs() + subprocess.check_output([DAEMON, "-T", "-c", team.daemon.config], text=True, stderr=subprocess.STDOUT)
    assert not any(secret in shown for secret in (CLIENT_SECRET, *provider.issued))


def test_every_grant_gets_and_renews_its_token(env: Env) -> None:
    receivers, provider = env.receivers(), identity_provider(env, lifetime=2)
    provider.refresh_tokens = {"1//first"}
    clients = (oauth_client(env, provider, "main", refresh_token=secret_file(env, "refresh", "1//first")),
               {"name": "jwt", "service_account": provider.service_account(env.folder / "account.json"), "subject": MAILBOX,
                "scope": "https://mail.google.com/"} | LOOPBACK,
               {"name": "file", "token_file": secret_file(env, "token", "from-a-timer")["file"]})
    team = Team(env, receivers, *(crm(receivers, name=c["name"], oauth=c["name"]) for c in clients), oauth=clients).start()
    first = {client["name"]: bearer(team, receivers, client["name"]) for client in clients}
    assert provider.valid[first["jwt"]]["sub"] == MAILBOX and first["file"] == "from-a-timer"
    secret_file(env, "token", "")
    assert bearer(team, receivers, "file") == "from-a-timer", "a file that is being rewritten does no harm"
    secret_file(env, "token", "renewed")
    eventually(lambda: all(bearer(team, receivers, name) != token for name, token in first.items()), "all tokens are renewed")


def test_an_outage_or_a_rotated_secret_delays_alerts_and_loses_none(env: Env) -> None:
    receivers, provider = env.receivers(), identity_provider(env, lifetime=1)
    provider.is_down = True
    team = Team(env, receivers, crm(receivers, oauth="idp"), oauth=oauth_client(env, provider)).start()
    team.alert("ana", 3)
    eventually(lambda: "the identity provider is unavailable" in team.problems(), "status reports the outage")
    provider.is_down = False
    team.await_deliveries(3, "accepted")

    provider.clients["loop"] = "rotated"
    eventually(lambda: not any(map(provider.claims, provider.issued)), "the tokens have expired")
    team.alert("ben", 3)
    eventually(lambda: "client_secret: HTTP 401 invalid_client" in team.problems(), "status names the secret")
    secret_file(env, "idp", "rotated")
    team.daemon.ctl("reload")
    team.await_deliveries(6, "accepted")
    eventually(lambda: "oauth" not in team.problems(), "the problem is cleared")
    assert CLIENT_SECRET not in env.logs()


def test_smtp_logs_in_with_xoauth2_through_the_proxy_on_three_connections(env: Env) -> None:
    provider = identity_provider(env)
    proxy = env.cleanup.enter_context(closing(Tinyproxy(env.folder, "loop", "right")))
    receivers = env.receivers(http=0, smtp=0, smtp_tls="required", smtp_user=MAILBOX, smtp_oauth=provider.introspection_url)
    channel = smtp_channel(receivers, oauth="idp", ehlo="loop.example.com")
    team = Team(env, receivers, channel, channel | {"name": "fixed", "envelope_from": "bounce@example.com"}, ana="fixed",
                oauth=oauth_client(env, provider), inbox={"address": MAILBOX},
                proxy={"url": proxy.url, "user": "loop", "password": secret_file(env, "proxy", "right"), "mail": True}).start()
    receivers.smtp("END", {"delay": 0.2})
    team.alert("ben", 12)
    team.alert("ana", 12)
    mails = receivers.await_records(24, "mail")
    assert len({mail["connection"] for mail in mails}) <= 3
    assert {(mail["user"], mail["ehlo"]) for mail in mails} == {(MAILBOX, "loop.example.com")}
    assert {mail["from"] for mail in mails if mail["to"] == ["ana@example.com"]} == {"bounce@example.com"}
    assert f"CONNECT 127.0.0.1:{receivers.ports['smtp']}" in proxy.log() and provider.token_url in proxy.log()
    team.await_deliveries(12, "accepted")
    team.await_deliveries(12, "accepted", channel="fixed")

    provider.revoke_all()
    receivers.smtp("MAIL", {"reply": "421 4.4.1 Timed out", "times": 1}, {"reply": "554 5.2.252 SendAsDenied", "match": "loop+"})
    assert "SendAsDenied" in refusal(team, "main"), "a test message has the envelope of a real alert"
    assert len(provider.issued) == 2


def test_the_proxy_has_exceptions_and_its_own_ca(env: Env) -> None:
    receivers, authority = env.receivers(), Authority(env.folder)
    proxy = Raw(env, answer_well, authority.server("proxy"))
    url, by_name = f"https://localhost:{proxy.port}", f"http://localhost:{receivers.ports['http']}/crm"
    team = Team(env, receivers, crm(receivers, url=by_name), crm(receivers, name="exempt"),
                crm(receivers, name="direct", url=by_name, proxy="none"), crm(receivers, name="untrusted", proxy=url),
                crm(receivers, name="guarded", private_network=False),
                proxy={"url": url, "ca_file": authority.file, "no_proxy": ["host", "127.0.0.0/8"]}).start()
    for channel, direct_requests in (("main", 0), ("exempt", 1), ("direct", 2)):
        team.daemon.ctl("notify", "test", channel, "ana")
        assert len(list(receivers.records("http"))) == direct_requests, channel
    assert "proxy.ca_file" in refusal(team, "untrusted")
    assert "is private" in refusal(team, "guarded")


def test_doctor_names_each_wrong_credential_scope_and_proxy(env: Env) -> None:
    provider = identity_provider(env)
    provider.scopes = {""}
    proxy = env.cleanup.enter_context(closing(Tinyproxy(env.folder, "loop", "right")))
    graph = env.cleanup.enter_context(closing(Graph(env.folder / "graph", provider.claims)))
    graph.permissions = {"Mail.ReadWrite"}
    receivers = env.receivers(http=0, https=0, smtp=0, smtp_tls="required", smtp_user="loop", smtp_password="right")
    receivers.http("/api/*", {"body": json.dumps({"ok": False, "error": "missing_scope", "needed": "users:read.email"})})
    not_listening = env.cleanup.enter_context(socket.socket())
    not_listening.bind(("127.0.0.1", 0))
    right, wrong = secret_file(env, "right", "right"), secret_file(env, "wrong", "planted5c1f")
    bad_login = {"url": proxy.url, "user": "loop", "password": wrong}
    channels = {
        "main": (smtp_channel(receivers, user="loop", password=right), "ok", "accepts the login"),
        "password": (smtp_channel(receivers, user="loop", password=wrong), "fault", "check the user and password"),
        "xoauth2": (smtp_channel(receivers, oauth="idp"), "fault", "does not offer XOAUTH2"),
        "graph": ({"type": "email", "graph": graph.url, "oauth": "idp", "ca_file": graph.certificate} | LOOPBACK, "fault", "Mail.Send"),
        "slack": ({"type": "slack-app", "url": receivers.url("/api/chat.postMessage"), "token": wrong} | LOOPBACK,
                  "fault", "missing_scope: users:read.email"),
        "teams": (crm(receivers, type="teams", oauth="idp"), "warning", "service.flow.microsoft.com"),
        "proxy": (crm(receivers, proxy=bad_login | {"password": right}), "ok", "is reachable"),
        "proxy-plain": (crm(receivers, proxy=bad_login), "fault", "proxy.password"),
        "proxy-tunnel": (crm(receivers, url=receivers.url("/crm", "https"), proxy=bad_login), "fault", "proxy.password"),
        "proxy-anonymous": (crm(receivers, proxy=proxy.url), "fault", "proxy.user"),
        "proxy-down": (crm(receivers, proxy=f"http://127.0.0.1:{not_listening.getsockname()[1]}"), "fault", "proxy.url"),
    }
    clients = {
        "idp": (oauth_client(env, provider), "ok", "got a token"),
        "secret": (oauth_client(env, provider, client_secret=wrong), "fault", "client_secret"),
        "scope": (oauth_client(env, provider, scope="other"), "fault", "check scope"),
        "refresh": (oauth_client(env, provider, refresh_token=wrong), "note", "valid only once"),
        "url": (oauth_client(env, provider, token_url=provider.issuer), "fault", "check token_url"),
        "private": (oauth_client(env, provider, private_network=False), "fault", "private_network"),
        "file": ({"token_file": "missing"}, "fault", "token_file"),
    }
    team = Team(env, receivers, *(row[0] | {"name": name} for name, row in channels.items()),
                oauth=tuple(row[0] | {"name": name} for name, row in clients.items()))
    findings = doctor(team.daemon)
    for kind, table in (("channel", channels), ("oauth", clients)):
        for name, (_, level, words) in table.items():
            finding = findings[f'{kind} "{name}"']
            assert finding.startswith(level) and words in finding, finding
    assert "planted5c1f" not in str(findings)
    assert not [*receivers.records("mail"), *receivers.records("http", "/crm")]


def test_a_calendar_is_downloaded_through_the_proxy(env: Env) -> None:
    receivers = env.receivers()
    receivers.http("/leave.ics", {"body": "BEGIN:VCALENDAR\nEND:VCALENDAR\n"})
    proxy = env.cleanup.enter_context(closing(Tinyproxy(env.folder, "loop", "right")))
    Team(env, receivers, crm(receivers), absences=[receivers.url("/leave.ics")],
         proxy={"url": proxy.url, "user": "loop", "password": secret_file(env, "proxy", "right")}).start()
    assert "tinyproxy" in receivers.await_records(1, path="/leave.ics")[0]["headers"]["via"]
