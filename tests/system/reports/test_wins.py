"""A customer who was won back: the room hears whom it is owed to, and closedloopctl story tells it."""

from __future__ import annotations

import json
import subprocess
from datetime import datetime, timedelta, timezone

from harness.core import CTL, Env, eventually, instant_text


def test_a_win_is_told_in_the_room_and_as_a_story(env: Env) -> None:
    kafka, receivers = env.kafka(), env.receivers()
    topic = env.topic(kafka)
    daemon = env.daemon(env.config(kafka, topic, receivers, {
        "closedloopd.conf": {"reports": {"wins": ["room"]}},
        "channels.d/room.conf": {"channel": {"type": "webhook", "url": receivers.url("/hook/room"), "shared": True,
                                             "private_network": True, "plain_http": True}}})).start()
    kafka.produce(topic, [
        {"response_id": f"r-{hours}", "submitted_at": instant_text(datetime.now(timezone.utc) - timedelta(hours=hours)),
         "customer": {"id": f"c-{hours}", "name": name}, "account": {"territory": "UKI"},
         "answers": {"nps": 2, "reason": f"<script>Late</script>, says {name}"}} for name, hours in (("Ward", 48), ("Marta", 1))])
    eventually(lambda: daemon.metric("closedloop_cases_opened_total") == 2, "both have a case")
    daemon.ctl("contact", 2, "--by", "ben")
    daemon.ctl("close", 2, "--by", "ana", "--outcome", "recovered", "--credit", "joe, billing", "--may-quote")
    win, = eventually(lambda: [r["body"] for r in receivers.records("http") if r["path"].endswith("/room")], "the room hears")
    assert json.loads(win)["data"]["credit"] == {"callers": "Ben Okoye", "helpers": "Joe Marsh", "departments": "billing"}
    assert "Marta" not in win
    assert daemon.ctl("story", 2)["counterpart"]["number"] == 1
    for form in (["--json"], [], ["--html"]):
        told = subprocess.run([CTL, "-s", daemon.socket, "story", "2", *form], capture_output=True, text=True, check=True).stdout
        assert "says Marta" in told and "says […]" in told and "Ward" not in told and "Ben Okoye contacted the customer." in told, told
    assert "<script" not in told
