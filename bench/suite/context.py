"""What all parts share: the broker, the responses and the daemon's configuration."""

from __future__ import annotations

import argparse
import json
import os
import signal
import subprocess
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from harness.chats import LINK_KEY
from harness.core import (
    DAEMON,
    PEOPLE,
    Daemon,
    Kafka,
    answers,
    default_config,
    eventually,
    free_port,
    merged,
    write_config,
)

from .figures import say
from .processes import ALL_CPUS, CHILDREN, CPU_OTHERS, PROGRAMS, WAIT_SECONDS_MAX, Measured, Notified, Sink, Usage

PARTITIONS = 4
IN_FLIGHT = 64                          # POSTs at once, of the bare program and of the daemon's one channel


def templates_write(folder: Path, submitted: str = "#" * 16, territory: str = "") -> list[Path]:
    """Real answers with places for a number and a time; one file of satisfied people, one of unhappy ones. Every
    answer is another customer's, so that each unhappy one opens a case. submitted: when all of them were given; else each
    when it is produced. territory: of all of them."""
    paths = []
    for name, given in (("satisfied", {"nps": 9, "csat": 5}), ("unhappy", {"nps": 2, "csat": 1})):
        made = answers(300)
        for answer in made:
            answer["response_id"] = f"{name[:3]}-########"
            answer["customer"]["id"] = "c-########"
            answer["sent_us"] = "#" * 16
            answer["submitted_at"] = submitted
            answer["answers"] |= given
            answer["account"] |= {"territory": territory} if territory else {}
        paths.append(folder / f"{name}.ndjson")
        paths[-1].write_text("".join(json.dumps(a, ensure_ascii=False, separators=(",", ":")) + "\n" for a in made),
                             encoding="utf-8")
    return paths


def ladder_with_reminder(after: str) -> tuple[dict, ...]:
    """The usual escalation steps, with the reminder at another time."""
    return ({"after": "0 minutes", "tell": ["owner"], "message": "alert", "at": "any time"},
            {"after": after, "tell": ["owner"], "message": "reminder", "at": "any time"},
            {"after": "window", "tell": ["manager"], "message": "window-missed", "at": "any time", "repeat": "1 day"})


class Bench:
    """What all measurements have in common."""

    def __init__(self, memory: Path, options: argparse.Namespace):
        self.folder: Path
        self.options = options
        self.rounds: int = options.rounds
        self.cases_max: int = options.cases
        self.against: Path | None = options.against
        self.program = DAEMON
        self.wrapper: list[str] = []    # a command that runs it
        self.divisor = 5 if options.quick else 1
        self.kafka = Kafka(memory / "kafka")
        self.log: Path
        self.templates: list[Path]
        self.topics: dict[str, int] = {}
        self.sink: Sink
        self.count = 0
        self.is_broker_warm = False

    @contextmanager
    def part(self, folder: Path) -> Iterator[None]:
        """Gives a part its own folder and receiver, and leaves nothing of a failed part to the next one."""
        folder.mkdir()
        self.folder, self.log, self.templates, self.sink = folder, folder / "programs.log", templates_write(folder), Sink()
        try:
            yield
        finally:
            while CHILDREN:
                CHILDREN[-1].kill()
                CHILDREN.pop().wait()
            self.sink.stop()
            self.program, self.wrapper, self.rounds = DAEMON, [], self.options.rounds
            os.sched_setaffinity(0, {CPU_OTHERS})

    @contextmanager
    def using(self, program: Path) -> Iterator[None]:
        """Daemons that are created meanwhile run this program."""
        self.program = program
        yield
        self.program = DAEMON

    def feed(self, topic: str, records: int, *options: Any) -> subprocess.Popen:
        process = subprocess.Popen([PROGRAMS / "feed", self.kafka.bootstrap, topic, *self.templates, "--records",
                                    str(records), *map(str, options)])
        CHILDREN.append(process)
        return process

    def topic(self, name: str, records: int = 0, every: int = 0) -> str:
        """Made and filled when it is first asked for; every: which answer is unhappy, 0: none."""
        if name not in self.topics:
            self.kafka.topic(name, PARTITIONS)
            self.topics[name] = records
            if records:
                say(f"writing {records:,} answers")
                if self.feed(name, records, "--every", every).wait() != 0:
                    raise RuntimeError("the answers could not be written")
        return name

    def bare(self, program: str, topic: str, *arguments: Any) -> Measured:
        place = [self.sink.url] if program == "bare_post" else []
        return Measured([PROGRAMS / program, self.kafka.bootstrap, topic, *place, *arguments], self.log)

    def daemon(self, topic: str, has_page: bool = False, main: dict | None = None, files: dict | None = None,
               **changes: Any) -> Running:
        """main: changes of closedloopd.conf, for one of a Group; files: in the place of the usual ones; changes: of its policy."""
        self.count += 1
        folder = self.folder / f"d{self.count}"
        folder.mkdir()
        return Running(self, folder, topic, changes, has_page, main, files or {})


class Running(Measured):
    """A closedloopd on a database of its own; settled as an operator would for load: one webhook for everybody, with
    as many POSTs at once as the bare program."""

    def __init__(self, bench: Bench, folder: Path, topic: str, policy: dict[str, Any], has_page: bool, main: dict | None, other_files: dict):
        files = default_config(folder, bench.kafka.bootstrap, topic, bench.sink.url)
        hook = {"name": "hook", "type": "webhook", "url": bench.sink.url, "secret": {"file": str(folder / "hook.key")},
                "private_network": True, "plain_http": True, "in_flight": IN_FLIGHT}
        # A new database that finds an earlier round's group offsets counts as lost, and would be audited during the measurement.
        files["closedloopd.conf"] = merged(files["closedloopd.conf"], {"kafka.group": folder.name})
        files["closedloopd.conf"] |= {"compatibility": "0.6", "cover_days_off": True}       # gives 0.8.0, as the reference, the same defaults
        files["channels.d/hooks.conf"] = {"channels": (hook,)}
        files["people.csv"] = [person | {"channels": "hook"} for person in PEOPLE]
        # No response has contact_me, and the notice of that to the operators would count as an alert.
        files["sources.d/survey.conf"] = merged(files["sources.d/survey.conf"], {
            "source": {"timestamp_format": "epoch seconds", "fields": {"sent_us": {"at": "sent_us", "type": "text"}, "contact_me": None}}})
        files["policies.d/one-day.conf"] = merged(files["policies.d/one-day.conf"], {"policy": policy})
        if main is not None:
            own = {"store.instance": folder.name, "store.folder": str(folder)} if main else {}
            files["closedloopd.conf"] = merged(files["closedloopd.conf"], main | own)
            self.cpus = ALL_CPUS
        if has_page:
            (folder / "link.key").touch(0o600)
            (folder / "link.key").write_text(LINK_KEY, encoding="ascii")
            self.page = f"127.0.0.1:{free_port()}"
            files["closedloopd.conf"]["web"] = {"listen": self.page, "url": f"http://{self.page}", "key": {"file": str(folder / "link.key")}}
        (folder / "hook.key").touch(0o600)
        (folder / "hook.key").write_text("whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw\n", encoding="ascii")
        files |= {name: merged(files.get(name, {}), change) if isinstance(change, dict) else change for name, change in other_files.items()}
        self.folder, self.files, self.topic = folder, files, topic
        self.config = write_config(folder / "etc", files)
        self.client = Daemon(self.config, files["closedloopd.conf"], bench.log)
        self.client.program, self.client.wrapper = bench.program, bench.wrapper
        self.ready_seconds = 0.0
        self.start()

    def start(self) -> None:
        """And waits until it says that it is ready."""
        with Notified(self.folder) as notified:
            super().__init__([*self.client.wrapper, self.client.program, "-c", self.config], self.client.log,
                             {"NOTIFY_SOCKET": str(notified.path)})
            self.ready_seconds = notified.await_ready(self) - self.started_at

    def is_idle(self) -> bool:
        before = self.cpu_seconds()
        time.sleep(2)
        return abs(self.cpu_seconds() - before) < 0.1

    def settle(self) -> None:
        """Waits for the integrity check and the other work that follows a start, and for the disk's write-back."""
        if "postgresql" not in self.files["closedloopd.conf"]["store"]:
            eventually(lambda: self.client.ctl("status")["store_check"]["is_done"], "the database is checked", 5 * WAIT_SECONDS_MAX)
        eventually(self.is_idle, "the daemon is idle", 5 * WAIT_SECONDS_MAX)
        os.sync()

    def responses(self, *labels: str) -> int:
        return int(self.client.metric("closedloop_responses_total", *labels))

    def accepted(self) -> int:
        return int(self.client.metric("closedloop_deliveries_total", 'result="accepted"'))

    def stop(self) -> Usage:
        return self.end(signal.SIGTERM)[1]
