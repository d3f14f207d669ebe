"""A daemon whose reps Ana and Ben share the channel under test, for the tests of failures, logins and proxies."""

from __future__ import annotations

import json
import os
import subprocess
from typing import Any

from delivery.test_delivery_faults import NORTH, UK, people, unhappy
from mocks.identity import IdentityProvider
from mocks.receivers import Receivers

from harness.chats import secret_file
from harness.core import CTL, Daemon, Env, eventually

LOOPBACK = {"private_network": True, "plain_http": True}
CLIENT_SECRET = "s3cr3t~+/ &=%"
MAILBOX = "loop@example.com"


def identity_provider(env: Env, **options: Any) -> IdentityProvider:
    return env.cleanup.enter_context(IdentityProvider({"loop": CLIENT_SECRET}, **options))


def oauth_client(env: Env, provider: IdentityProvider, name: str = "idp", secret: str = CLIENT_SECRET, **more: Any) -> dict:
    return {"name": name, "token_url": provider.token_url, "client_id": "loop",
            "client_secret": secret_file(env, name, secret)} | LOOPBACK | more


def smtp_channel(receivers: Receivers, **more: Any) -> dict:
    tls = {"ca_file": receivers.ports["certificate"]} if "certificate" in receivers.ports else {"tls": "none"}
    return {"type": "email", "smtp": f"smtp://127.0.0.1:{receivers.ports['smtp']}", "from": MAILBOX} | tls | more


def doctor(daemon: Daemon) -> dict[str, str]:
    """Each finding as "LEVEL ...", by subject."""
    done = subprocess.run([CTL, "-s", daemon.socket, "--json", "doctor", "-c", daemon.config], capture_output=True, text=True,
                          check=False, env=os.environ | {"DBUS_SYSTEM_BUS_ADDRESS": f"unix:path={daemon.config.parent}/no-bus"})
    assert done.stdout, done.stderr
    return {f["check"]: " ".join(map(str, (f["level"], *f.values()))) for f in json.loads(done.stdout)["findings"]}


class Team:
    """The first channel is called "main". The daemon is not started yet."""

    def __init__(self, env: Env, receivers: Receivers, *channels: dict, ana: str = "main", **settings: Any):
        self.kafka = env.kafka()
        self.topic = env.topic(self.kafka)
        self.cases = 0
        self.daemon = env.daemon(env.config(self.kafka, self.topic, receivers, {
            "closedloopd.conf": settings, "people.csv": people(ana=ana, ben="main"),
            "channels.d/main.conf": {"channels": tuple({"name": "main"} | channel for channel in channels)}}))

    def start(self) -> Team:
        self.daemon.start()
        return self

    def alert(self, rep: str, count: int = 1) -> None:
        self.cases += count
        self.kafka.produce(self.topic, unhappy(count, {"ana": UK, "ben": NORTH}[rep], f"up-to-{self.cases}"))

    def deliveries(self, channel: str = "main", **wanted: Any) -> list[dict]:
        rows = self.daemon.ctl("deliveries", "--limit", 1000)
        return [row for row in rows if row["channel"] == channel and wanted.items() <= row.items()]

    def await_deliveries(self, count: int, state: str, **wanted: Any) -> list[dict]:
        """Waits until so many have this state and a result."""
        def found() -> list[dict]:
            rows = [row for row in self.deliveries(state=state, **wanted) if row["detail"]]
            return rows if len(rows) == count else []
        return eventually(found, f"{count} deliveries are {state} {wanted}")

    def problems(self) -> str:
        return " ".join(str(problem["words"]) for problem in self.daemon.ctl("status")["troubles"])
