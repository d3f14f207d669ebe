"""patience - what everybody needs who starts a server: a port for it, and a way to wait for it."""

import random
import socket
import time
from pathlib import Path
from typing import Any, Callable

WAIT_SECONDS_MAX = 60


def eventually(condition: Callable[[], Any], what: str, seconds_max: float = WAIT_SECONDS_MAX) -> Any:
    """Polls until the condition is true, and returns what it gave. It may index a list that is still too short."""
    until = time.monotonic() + seconds_max
    while True:
        cause = None
        try:
            if result := condition():
                return result
        except IndexError as error:
            cause = error
        if time.monotonic() > until:
            raise AssertionError(f"not within {seconds_max:g} s: {what}") from cause
        time.sleep(0.04)


def free_port() -> int:
    """Outside the range of outgoing connections, so that it stays free while the daemon is down."""
    low, high = map(int, Path("/proc/sys/net/ipv4/ip_local_port_range").read_text(encoding="ascii").split())
    choices = [port for port in range(10000, 65000) if not low <= port <= high] or list(range(10000, 65000))
    for port in random.sample(choices, 100):
        with socket.socket() as probe:
            probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            try:
                probe.bind(("127.0.0.1", port))
                return port
            except OSError:
                continue
    raise RuntimeError("there is no free port")
