"""Logging in to the inbox: IMAP with a password or XOAUTH2 (Dovecot, tinyproxy), and Microsoft Graph (a mock)."""

from __future__ import annotations

import subprocess
from contextlib import closing

from harness.chats import secret_file
from harness.core import CTL, Env, eventually
from harness.mailserver import Dovecot
from harness.proxy import Tinyproxy
from harness.reply_team import Team, doctor, reply_to
from mocks.graph import Graph
from mocks.identity import IdentityProvider


def provider(env: Env) -> tuple[IdentityProvider, dict]:
    identity = env.cleanup.enter_context(IdentityProvider({"loop": "hunter2-client"}))
    return identity, {"name": "idp", "token_url": identity.token_url, "client_id": "loop", "scope": "mail", "private_network": True,
                      "plain_http": True, "client_secret": secret_file(env, "client", "hunter2-client")}


def graph_team(env: Env, **inbox: object) -> tuple[Team, Graph, IdentityProvider]:
    identity, client = provider(env)
    graph = env.cleanup.enter_context(closing(Graph(env.folder, identity.claims)))
    inbox |= {"graph": graph.url, "oauth": "idp", "ca_file": str(graph.certificate), "every": "1 second"}
    return Team(env, {"oauth": (client,), "inbox": inbox}), graph, identity


def test_a_refused_password_makes_status_unhealthy_and_doctor_finds_it(env: Env) -> None:
    server = env.cleanup.enter_context(Dovecot(env.folder / "dovecot"))
    team = Team(env, {"inbox": server.settings(password=secret_file(env, "wrong", "hunter2-wrong"))})
    team.await_trouble("AUTHENTICATIONFAILED")
    status = subprocess.run([CTL, "-s", team.daemon.socket, "status"], capture_output=True, text=True, check=False).stdout
    assert status.count("AUTHENTICATIONFAILED") == 1, status
    assert doctor(team.daemon, "inbox").startswith("fault: the mail server rejected the inbox login")
    server.deliver(reply_to(team.mail(team.open_case()), "I spoke to them"))
    team.configure(inbox=server.settings(imap=f"imaps://localhost:{server.tls_port}/Missing"))
    assert "Missing" in doctor(team.daemon, "inbox")
    team.configure(inbox=server.settings())
    assert doctor(team.daemon, "inbox").startswith("ok") and server.unread() == 1
    team.daemon.ctl("reload")
    eventually(lambda: team.case(1)["state"] == "contacted", "the waiting reply is read")
    team.await_health()
    team.stop()


def test_imap_uses_xoauth2_through_the_proxy_and_replaces_a_rejected_token(env: Env) -> None:
    identity, client = provider(env)
    server = env.cleanup.enter_context(Dovecot(env.folder / "dovecot", identity.introspection_url))
    tunnel = env.cleanup.enter_context(closing(Tinyproxy(env.folder / "proxy", "loop", "hunter2proxy")))
    proxy = {"url": tunnel.url, "user": "loop", "password": secret_file(env, "proxy", "hunter2proxy"), "mail": True,
             "no_proxy": ["127.0.0.1"]}
    inbox = server.settings(oauth="idp")
    del inbox["password"]
    team = Team(env, {"oauth": (client,), "proxy": proxy, "inbox": inbox})
    alert = team.mail(team.open_case())
    server.deliver(reply_to(alert, "no answer"))
    eventually(lambda: team.case(1)["attempts"] == 1, "the first reply is read")
    assert f"CONNECT localhost:{server.tls_port}" in tunnel.log()

    identity.revoke_all()
    team.configure(inbox=inbox | {"imap": f"imap://localhost:{server.port}"})
    team.daemon.ctl("reload")
    eventually(lambda: len(identity.issued) == 2, "the token is replaced")
    server.deliver(reply_to(alert, "I spoke to them"))
    eventually(lambda: team.case(1)["state"] == "contacted", "the second reply is read, with STARTTLS")
    log = team.daemon.log.read_text(encoding="utf-8")
    assert "rejected the inbox login" not in log and not any(token in log for token in identity.issued)

    identity.scopes = {"mail"}
    wrong = secret_file(env, "wrong", "hunter2wrong")
    for change, cause in (({"oauth": (client | {"client_secret": wrong},)}, "invalid_client"),
                          ({"oauth": (client | {"scope": "chat"},)}, "invalid_scope"),
                          ({"proxy": proxy | {"password": wrong}}, "proxy.password"),
                          ({"inbox": inbox | {"user": "other@example.com"}}, "inbox.user"),
                          ({"inbox": server.settings()}, "may require inbox.oauth")):
        team.configure(**change)
        finding = doctor(team.daemon, "inbox")
        assert finding.startswith("fault") and cause in finding, finding
    team.stop()


def test_graph_replies_are_read_in_order_across_pages_throttling_and_token_expiry(env: Env) -> None:
    team, graph, identity = graph_team(env)
    alert = team.mail(team.open_case())
    notes = [f"Part {number} is ordered" for number in range(23)]
    photo = reply_to(alert, "I spoke to them")
    photo.add_attachment(bytes(3_000_000), maintype="image", subtype="jpeg", filename="pump.jpg")
    eventually(lambda: graph.requests, "the first poll")
    identity.revoke_all()
    graph.throttle(1, 2)
    graph.deliver(b"broken", is_corrupt=True)
    graph.deliver(*(reply_to(alert, note) for note in notes), photo)
    eventually(lambda: graph.unread() == 1, "all but the corrupt message are read")
    assert team.notes(1) == notes and team.case(1)["state"] == "contacted"
    assert {401, 429} <= {status for _, _, status in graph.requests} and graph.early_requests == 0
    assert any("skip=20" in path for _, path, _ in graph.requests)
    team.await_health()
    team.stop()


def test_graph_faults_are_named_and_lose_no_reply(env: Env) -> None:
    team, graph, identity = graph_team(env, delete=True)
    alert = team.mail(team.open_case())
    assert doctor(team.daemon, "inbox").startswith("ok")
    graph.permissions = {"Mail.Read"}
    graph.deliver(reply_to(alert, "no answer"))
    team.await_trouble("Mail.ReadWrite")
    assert "Mail.ReadWrite" in doctor(team.daemon, "inbox")

    graph.next_link_base = graph.url.replace("localhost", "127.0.0.1")
    graph.deliver(*(reply_to(alert, f"Part {number} is ordered") for number in range(11)))
    graph.permissions = {"Mail.ReadWrite"}
    team.daemon.ctl("reload")
    team.await_trouble("another server")

    identity.is_down = True
    identity.revoke_all()
    team.daemon.ctl("reload")
    team.await_trouble("temporarily_unavailable")

    identity.is_down, graph.next_link_base = False, graph.url
    team.daemon.ctl("reload")
    eventually(lambda: not graph.messages, "the replies are read and deleted")
    assert team.case(1)["attempts"] == 1 and len(team.notes(1)) == 11
    team.await_health()
    team.stop()
