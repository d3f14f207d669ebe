"""Slack buttons over Socket Mode, against a mock. The daemon has no web listener."""

from __future__ import annotations

from contextlib import closing

from harness.chats import secret_file
from harness.core import Env, eventually
from harness.proxy import Tinyproxy
from harness.reply_team import Team, doctor
from mocks.slack import APP_TOKEN, BOT_TOKEN, Slack
from websockets.protocol import State


def slack_team(env: Env, app_token: str = APP_TOKEN, **settings: object) -> tuple[Team, Slack]:
    slack = env.cleanup.enter_context(closing(Slack(env.folder)))
    channel = {"name": "slack", "type": "slack-app", "url": slack.url, "ca_file": str(slack.certificate), "private_network": True,
               "token": secret_file(env, "bot", BOT_TOKEN), "app_token": secret_file(env, "app", app_token)}
    return Team(env, settings, channel), slack


def test_buttons_work_across_refreshes_lost_connections_and_redeliveries(env: Env) -> None:
    team, slack = slack_team(env)
    for territory in "UKI", "UKI", "EMEA-1":
        number = team.open_case(territory)
        slack.envelope("ana" if territory == "UKI" else "ben", f"#{number}", "Not mine")
    voicemail = slack.envelope("ana", "#1", "I left a message")
    slack.deliver(voicemail)
    slack.ping()

    old = slack.socket()
    slack.disconnect(old, "warning")
    new = slack.socket(other_than=old)
    slack.deliver(slack.envelope("ana", "#2", "I spoke to them"), old)
    slack.run(old.close())
    slack.deliver(voicemail | {"retry_attempt": 1}, new)

    slack.loop.call_soon_threadsafe(new.transport.abort)
    newest = slack.socket(other_than=new)
    slack.run(newest.send("not JSON"))
    slack.deliver({"type": "events_api", "envelope_id": "large", "payload": {"text": "x" * 600_000}})
    team.daemon.ctl("reload")
    slack.press("ben", "#3", "I spoke to them")
    assert len(slack.sockets) == 3

    team.stop()
    team.daemon.start()
    slack.deliver(voicemail | {"envelope_id": "another"}, slack.socket(other_than=newest))
    slack.press("ana", "#2", "Close as recovered")
    assert [team.case(number)["state"] for number in (1, 2, 3)] == ["open", "closed", "contacted"]
    assert team.case(1)["attempts"] == 1
    team.await_health()
    team.stop()


def test_socket_mode_faults_are_named_and_a_reload_reconnects_through_the_proxy(env: Env) -> None:
    tunnel = env.cleanup.enter_context(closing(Tinyproxy(env.folder / "proxy", "loop", "hunter2proxy")))
    proxy = {"url": tunnel.url, "user": "loop", "password": secret_file(env, "proxy", "hunter2proxy")}
    team, slack = slack_team(env, BOT_TOKEN, proxy=proxy)
    team.await_trouble("not_allowed_token_type")
    assert "connections:write" in doctor(team.daemon, 'channel "slack"')

    secret_file(env, "app", APP_TOKEN)
    team.daemon.ctl("reload")
    slack.press("ana", f"#{team.open_case()}", "I spoke to them")
    assert team.case(1)["state"] == "contacted" and f"CONNECT localhost:{slack.socket_port}" in tunnel.log()
    team.await_health()
    socket = slack.socket()
    assert "ok: connected in Socket Mode" in doctor(team.daemon, 'channel "slack"')

    slack.socket_origin = slack.socket_origin.replace("wss:", "ws:")
    slack.disconnect(socket, "link_disabled")
    eventually(lambda: "link_disabled" in team.daemon.log.read_text(encoding="utf-8"), "the reason is logged")
    team.daemon.ctl("reload")
    team.await_trouble("did not return a wss:// URL")

    del team.channel["app_token"]
    team.configure()
    team.daemon.ctl("reload")
    eventually(lambda: socket.state is not State.OPEN, "the connection is closed")
    team.await_health()
    team.stop()
