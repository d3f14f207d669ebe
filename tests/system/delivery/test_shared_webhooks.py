"""One Teams workflow or Mattermost webhook for all reps."""

from __future__ import annotations

import json
import subprocess

from harness.core import DAEMON, Env, eventually
from harness.outbound import LOOPBACK, MAILBOX, Team


def test_teams_names_the_recipient_and_stays_within_the_flow_bots_rate(env: Env) -> None:
    receivers = env.receivers()
    receivers.http("/flow", {"status": 202})
    team = Team(env, receivers, {"type": "teams", "team": False, "url": receivers.url("/flow")} | LOOPBACK).start()
    team.alert("ana", 14)
    team.alert("ben", 14)
    team.await_deliveries(25, "accepted")
    team.daemon.ctl("reload")
    team.alert("ben")
    eventually(lambda: len(team.deliveries(state="pending", attempts=0)) == 4, "the rest waits")
    recipients = sorted(json.loads(record["body"])["recipient"] for record in receivers.records("http", "/flow"))
    assert recipients == ["ana@example.com"] * 14 + ["ben@example.com"] * 11


def test_no_window_holds_more_messages_than_the_rate_limit(env: Env) -> None:
    receivers = env.receivers()
    channel = {"url": receivers.url("/crm"), "rate_limit": {"messages": 3, "per": "1 second"}} | LOOPBACK
    Team(env, receivers, channel).start().alert("ana", 10)
    times = [record["at_us"] for record in receivers.await_records(10, path="/crm")]
    assert all(times[i + 3] - times[i] >= 990_000 for i in range(7)), times       # load can only widen the gaps


def test_the_configuration_check_says_what_to_add(env: Env) -> None:
    receivers = env.receivers()
    config = Team(env, receivers, {"type": "mattermost", "url": receivers.url("/hooks/1")} | LOOPBACK).daemon.config

    def warnings() -> str:
        return subprocess.run([DAEMON, "-t", "-c", config], capture_output=True, text=True, check=True).stderr

    assert 'channel "main": people cannot record their calls from a team channel' in warnings()
    channel = config.parent / "channels.d" / "main.conf"
    channel.write_text(channel.read_text().replace("type =", "team = false; type ="))
    assert 'channel "main": people cannot record their calls without shell access to this server; add inbox' in warnings()
    assert "add direct = true" in warnings()
    config.write_text(config.read_text() + f'inbox = {{ address = "{MAILBOX}"; }};\nhours = "24/7";\n')
    channel.write_text(channel.read_text().replace("type =", "direct = true; type ="))
    assert [line.partition(";")[0] for line in warnings().splitlines()] == [
        "groups.csv: warning: no route, territory or policy uses these groups, so they get only cases and tasks that are assigned manually",
        'channels.d/hooks.conf:2: warning: channel "hook-ana" is not used',
        'channels.d/hooks.conf:12: warning: channel "hook-ben" is not used']
    channel.write_text(channel.read_text().replace('direct = true; type = "mattermost"', 'type = "teams"'))
    people = config.with_name("people.csv")
    people.write_text(people.read_text().replace("ben@example.com", ""))
    assert 'the workflow cannot address "ben"' in warnings()
