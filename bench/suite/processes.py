"""The measured process, the webhook receiver, and a stand-in for systemd's notification socket."""

from __future__ import annotations

import json
import os
import re
import signal
import socket
import subprocess
import time
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Self

ROOT = Path(__file__).resolve().parents[2]
PROGRAMS = ROOT / "build" / "bench"
CPU_OTHERS, CPU_MEASURED = 0, 1
ALL_CPUS = os.sched_getaffinity(0)
WAIT_SECONDS_MAX = 120
CHILDREN: list[subprocess.Popen] = []   # of the current part; those that outlive it are killed


@dataclass
class Usage:
    """Of one process from its start to its end."""
    cpu_seconds: float
    rss_max_mb: float


class Measured:
    """A process on the CPU of what is measured, whose usage is known when it ends."""
    cpus = frozenset({CPU_MEASURED})

    def __init__(self, command: list[Any], log: Path, environment: dict[str, str] | None = None):
        self.name = Path(str(command[0])).name
        self.log = log
        self.started_at = time.monotonic()
        self.seconds = 0.0              # from there to its end
        with open(log, "ab") as file:
            self.process = subprocess.Popen(
                ["taskset", "-c", ",".join(map(str, self.cpus)), *map(str, command)], stdin=subprocess.DEVNULL,
                stdout=subprocess.PIPE, stderr=file, env=os.environ | (environment or {}))
        CHILDREN.append(self.process)

    def rss_mb(self) -> float:
        status = Path(f"/proc/{self.process.pid}/status").read_text(encoding="ascii", errors="replace")
        return int(re.search(r"^VmRSS:\s+(\d+) kB", status, re.MULTILINE)[1]) / 1024

    def cpu_seconds(self) -> float:
        """So far, of all its threads that still run."""
        total = 0
        for task in Path(f"/proc/{self.process.pid}/task").iterdir():
            total += int((task / "schedstat").read_text(encoding="ascii").split()[0])
        return total / 1e9

    def wake_ups(self) -> int:
        """So far, of all threads that are not librdkafka's."""
        total = 0
        for task in Path(f"/proc/{self.process.pid}/task").iterdir():
            status = (task / "status").read_text(encoding="ascii", errors="replace")
            if not status.startswith("Name:\trdk:"):
                total += int(re.search(r"^voluntary_ctxt_switches:\s+(\d+)", status, re.MULTILINE)[1])
        return total

    def end(self, number: signal.Signals | None = None) -> tuple[dict, Usage]:
        """Waits for its end, or asks for it; what it printed, and what it took."""
        if number:
            self.process.send_signal(number)
        assert self.process.stdout is not None
        said = self.process.stdout.read()
        _, status, usage = os.wait4(self.process.pid, 0)
        self.seconds = time.monotonic() - self.started_at
        self.process.returncode = os.waitstatus_to_exitcode(status)
        if self.process.returncode not in (0, -signal.SIGTERM):
            raise RuntimeError(f"{self.name} ended with {self.process.returncode}:\n{log_tail(self.log)}")
        return json.loads(said or "{}"), Usage(usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024)

    def is_running(self) -> bool:
        if self.process.poll() is not None:
            raise RuntimeError(f"{self.name} ended with {self.process.returncode}:\n{log_tail(self.log)}")
        return True

    def kill(self) -> None:
        if self.process.returncode is None:
            self.process.kill()
            self.process.wait()


def log_tail(path: Path) -> str:
    return "\n".join(path.read_text(encoding="utf-8", errors="replace").splitlines()[-20:])


class Sink:
    """The receiver; see bench/sink.c."""

    def __init__(self) -> None:
        self.process = subprocess.Popen([PROGRAMS / "sink", "1000000"], stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                        text=True, bufsize=1)
        self.url = f"http://127.0.0.1:{int(self.line())}/hook"

    def line(self) -> str:
        assert self.process.stdout is not None
        return self.process.stdout.readline()

    def ask(self, command: str) -> dict:
        assert self.process.stdin is not None
        self.process.stdin.write(f"{command}\n")
        return json.loads(self.line())

    def posts(self) -> int:
        return self.ask("count")["posts"]

    def stop(self) -> None:
        self.process.communicate()


class Notified:
    """What systemd would be: says when READY=1 came."""

    def __init__(self, folder: Path):
        self.path = folder / "notify.sock"
        self.path.unlink(missing_ok=True)
        self.socket = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM | socket.SOCK_CLOEXEC)
        self.socket.bind(str(self.path))
        self.socket.settimeout(1)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.socket.close()

    def await_ready(self, program: Measured) -> float:
        while program.is_running():
            try:
                if b"READY=1" in self.socket.recv(65536):
                    break
            except TimeoutError:
                pass
        return time.monotonic()


def reached(program: Measured, value: Callable[[], int], goal: int) -> float:
    """Seconds from its start until the value is the goal. Asked rarely: answering costs what is measured."""
    until = time.monotonic() + WAIT_SECONDS_MAX
    while program.is_running():
        seen, now = value(), time.monotonic()
        if seen >= goal:
            return now - program.started_at
        if now > until:
            raise RuntimeError(f"only {seen} of {goal} after {WAIT_SECONDS_MAX} s")
        time.sleep(0.03)
    return 0


def aside() -> None:
    """This thread, and what it starts, takes no time from the broker and the receiver, with which it shares a CPU."""
    os.sched_setscheduler(0, os.SCHED_IDLE, os.sched_param(0))
