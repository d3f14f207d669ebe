"""wire - a piece of network on the loopback that a test can cut."""

from __future__ import annotations

import socket
import threading
from contextlib import suppress


class Wire:
    """From this port of another address of the loopback to the same port of 127.0.0.1."""

    def __init__(self, address: str, port: int):
        self.port = port
        self.listener = socket.create_server((address, port))
        self.flows = threading.Event()
        self.is_cut = False
        self.holds_back = False         # something, since it fell silent
        self.ends: set[socket.socket] = set()
        self.mend()
        threading.Thread(target=self.listen, daemon=True).start()

    def silence(self) -> None:
        """A black hole: nothing passes, not even that one side has hung up. It all arrives late, when the wire is mended."""
        self.holds_back = False
        self.flows.clear()

    def cut(self) -> None:
        """Both sides know at once; what was on its way is lost."""
        self.is_cut = True
        hang_up(*self.ends.copy())
        self.flows.set()

    def mend(self) -> None:
        self.is_cut = False
        self.flows.set()

    def close(self) -> None:
        self.cut()
        hang_up(self.listener)

    def listen(self) -> None:
        with suppress(OSError), self.listener:
            while True:
                threading.Thread(target=self.serve, args=(self.listener.accept()[0],), daemon=True).start()

    def await_flow(self) -> None:
        if not self.flows.is_set():
            self.holds_back = True
        self.flows.wait()

    def serve(self, near: socket.socket) -> None:
        self.await_flow()
        with suppress(OSError), near, socket.create_connection(("127.0.0.1", self.port)) as far:
            self.ends.update((near, far))
            back = threading.Thread(target=self.carry, args=(far, near), daemon=True)
            back.start()
            self.carry(near, far)
            back.join()
            self.ends.difference_update((near, far))

    def carry(self, source: socket.socket, sink: socket.socket) -> None:
        with suppress(OSError):
            sink.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            while not self.is_cut and (data := source.recv(65536)):
                self.await_flow()
                sink.sendall(data)
        self.flows.wait()
        hang_up(source, sink)


def hang_up(*ends: socket.socket) -> None:
    for end in ends:
        with suppress(OSError):
            end.shutdown(socket.SHUT_RDWR)
