"""A tinyproxy on loopback that requires a login."""

from __future__ import annotations

import subprocess
from pathlib import Path

from mocks.receivers import is_listening

from harness.patience import eventually, free_port


class Tinyproxy:
    def __init__(self, folder: Path, user: str, password: str):
        folder.mkdir(parents=True, exist_ok=True)
        self.port = free_port()
        self.url = f"http://127.0.0.1:{self.port}"
        self.log_file = folder / "tinyproxy.txt"
        config = folder / "tinyproxy.conf"
        config.write_text(f"Listen 127.0.0.1\nPort {self.port}\nTimeout 600\nMaxClients 100\nLogLevel Connect\n"
                          f"BasicAuth {user} {password}\n")
        with self.log_file.open("ab") as log:
            self.process = subprocess.Popen(["tinyproxy", "-d", "-c", config], stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        eventually(lambda: is_listening(self.port), "tinyproxy listens")

    def log(self) -> str:
        """Includes every request line."""
        return self.log_file.read_text(errors="replace")

    def close(self) -> None:
        self.process.kill()
        self.process.wait()
