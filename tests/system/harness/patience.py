"""patience - what everybody needs who starts a server: a port for it, and a way to wait for it."""

import random
import socket
import time
from contextlib import suppress
from pathlib import Path
from typing import Any, Callable

WAIT_SECONDS_MAX = 60
POLL_SECONDS_MIN, POLL_SECONDS_MAX = 0.02, 0.1
RESERVATIONS: list[socket.socket] = []


def eventually(condition: Callable[[], Any], what: str, seconds_max: float = WAIT_SECONDS_MAX) -> Any:
    """Polls until the condition is true, and returns what it gave. It may index a list that is still too short."""
    until, pause = time.monotonic() + seconds_max, POLL_SECONDS_MIN
    while True:
        cause = None
        try:
            if result := condition():
                return result
        except IndexError as error:
            cause = error
        if time.monotonic() > until:
            raise AssertionError(f"not within {seconds_max:g} s: {what}") from cause
        time.sleep(pause)
        pause = min(pause * 1.2, POLL_SECONDS_MAX)


def free_port() -> int:
    """Reserves a port until ports_release(), also while its server is down. It lies outside the range of outgoing connections.

    The reservation is a socket that is bound but does not listen. It binds without SO_REUSEADDR, so it never gets a port that
    another test or program holds. It then sets that option, which lets a server that also sets it listen there."""
    low, high = map(int, Path("/proc/sys/net/ipv4/ip_local_port_range").read_text(encoding="ascii").split())
    choices = [*range(10000, low), *range(max(high + 1, 10000), 65000)]
    reservation = socket.socket()
    for port in [*random.sample(choices, min(len(choices), 100)), 0]:       # 0: the kernel's choice
        with suppress(OSError):
            reservation.bind(("", port))
            reservation.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            RESERVATIONS.append(reservation)
            return reservation.getsockname()[1]
    raise RuntimeError("there is no free port")


def ports_release() -> None:
    """After a test. A server that outlives the test holds its port by listening on it."""
    while RESERVATIONS:
        RESERVATIONS.pop().close()
