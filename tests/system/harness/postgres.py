#!/usr/bin/env python3
"""postgres - a PostgreSQL to throw away, on a free port of the loopback, for root or any other user.

    tests/system/harness/postgres.py [--bouncer] COMMAND...

runs the command with CLOSEDLOOP_POSTGRESQL, the connection string of an empty database, in its environment, and ends as
the command does. --bouncer: through PgBouncer in transaction mode. The role closedloop owns that database and may make
others; it and the superuser postgres need no password, every other role does."""

from __future__ import annotations

import atexit
import fcntl
import os
import pwd
import shutil
import signal
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any, Optional

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))
from harness.patience import eventually, free_port

TEMPLATES = Path(__file__).resolve().parents[3] / "build/tests/postgres"
NAME = "closedloop"                     # of the role, and of its first database
ACCESS = f"""host all postgres,{NAME} 127.0.0.0/8 trust
host replication postgres 127.0.0.0/8 trust
host all all 127.0.0.0/8 scram-sha-256
"""


def program(name: str) -> str:
    """Debian keeps a server's programs out of the PATH."""
    folders = sorted(Path("/usr/lib/postgresql").glob("*/bin/initdb"), key=lambda path: -float(path.parts[-3]))
    found = shutil.which(name, path=os.pathsep.join([*(str(path.parent) for path in folders), *os.get_exec_path(), "/usr/sbin"]))
    if not found:
        raise RuntimeError(f"{name} is not installed; run tests/deps full")
    return found


def conninfo(*ports: int, database: str = NAME, user: str = NAME) -> str:
    """What store.postgresql says, of one server or of several."""
    return f"host={','.join('127.0.0.1' for _ in ports)} port={','.join(map(str, ports))} dbname={database} user={user}"


class Server:
    """A process with a port and a folder of its own. Neither program runs as root, and nobody else gets into a test's folder."""

    def __init__(self, log: Optional[Path]):
        self.folder = Path(tempfile.mkdtemp(prefix="closedloop-postgres-"))
        self.log = log or self.folder / "log"
        self.port = free_port()
        self.process: Optional[subprocess.Popen] = None
        self.wrapper: list[str] = []        # a command that becomes the server
        self.how: dict[str, Any] = {"cwd": self.folder, "stdin": subprocess.DEVNULL, "env": {"LC_ALL": "C.UTF-8"}}
        if os.geteuid() == 0:
            nobody = pwd.getpwnam("nobody")
            os.chown(self.folder, nobody.pw_uid, nobody.pw_gid)
            self.how |= {"user": nobody.pw_uid, "group": nobody.pw_gid, "extra_groups": []}
        atexit.register(self.close)

    def __enter__(self) -> Any:
        return self

    def __exit__(self, *_: Any) -> None:
        self.close()

    def tool(self, name: str, *arguments: Any) -> str:
        done = subprocess.run([program(name), *map(str, arguments)], capture_output=True, text=True, check=False, **self.how)
        if done.returncode != 0:
            raise RuntimeError(f"{name}: {done.stderr.strip()}")
        return done.stdout.rstrip("\n")

    def launch(self, name: str, *arguments: Any) -> None:
        with open(self.log, "ab") as log:
            self.process = subprocess.Popen([*self.wrapper, program(name), *map(str, arguments)], stdout=log, stderr=log, **self.how)

        def answers() -> bool:
            assert self.process.poll() is None, f"{name} has ended:\n{self.log.read_text(errors='replace')[-2000:]}"
            return subprocess.run([program("pg_isready"), "-qd", self.conninfo("postgres", "postgres")], check=False).returncode == 0
        eventually(answers, f"{name} answers; its log is {self.log}")

    def conninfo(self, database: str = NAME, user: str = NAME) -> str:
        return conninfo(self.port, database=database, user=user)

    def sql(self, *statements: str, database: str = NAME, user: str = "postgres") -> str:
        """A line for each row, "|" between its columns."""
        return self.tool("psql", "-XqAt", "-v", "ON_ERROR_STOP=1", "-d", self.conninfo(database, user),
                         *(f"--command={statement}" for statement in statements))

    def end(self, number: signal.Signals) -> None:
        if self.process and self.process.poll() is None:
            self.process.send_signal(number)
            self.process.send_signal(signal.SIGCONT)
            self.process.wait()

    def kill(self) -> None:
        """At once, as pg_ctl stop -m immediate: the next start recovers as from a crash."""
        self.end(signal.SIGQUIT)

    def close(self) -> None:
        self.kill()
        shutil.rmtree(self.folder, ignore_errors=True)


class Postgres(Server):
    """Settings are those of postgresql.conf. Its disk is not synced unless fsync="on": no test cuts this computer's power."""

    def __init__(self, log: Optional[Path] = None, **settings: Any):
        super().__init__(log)
        self.data = self.folder / "data"
        self.settings = {"listen_addresses": "127.0.0.1", "unix_socket_directories": "", "fsync": "off",
                         "wal_retrieve_retry_interval": "200ms"} | settings

    def data_create(self) -> None:
        """initdb takes most of a second, so its result is kept in build/ for as long as the program is the same."""
        template = TEMPLATES / str(os.stat(program("initdb")).st_mtime_ns)
        TEMPLATES.mkdir(parents=True, exist_ok=True)
        with open(TEMPLATES / "lock", "w", encoding="ascii") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            if not template.exists():
                self.tool("initdb", "--no-sync", "--auth=trust", "--username=postgres", "--encoding=UTF8", self.data)
                shutil.copytree(self.data, TEMPLATES / "new", dirs_exist_ok=True).rename(template)
                return
        subprocess.run(["cp", "-a", template, self.data], check=True)
        subprocess.run(["chown", "-R", f"--reference={self.folder}", self.data], check=True)

    def start(self) -> Postgres:
        """Also again, with its data and on its port."""
        is_new = not self.data.exists()
        if is_new:
            self.data_create()
            (self.data / "pg_hba.conf").write_text(ACCESS, encoding="ascii")
        self.launch("postgres", "-D", self.data, "-p", self.port, *(f"--{name}={value}" for name, value in self.settings.items()))
        if is_new:
            self.sql(f"CREATE ROLE {NAME} LOGIN CREATEDB", database="postgres")
            self.database(NAME)
        return self

    def stop(self) -> None:
        """In order, without waiting for its clients."""
        self.end(signal.SIGINT)

    def database(self, name: str) -> str:
        """An empty one; gives its connection string."""
        self.sql(f"CREATE DATABASE {name} OWNER {NAME}", database="postgres")
        return self.conninfo(name)

    def set(self, name: str, value: str) -> None:
        """While it runs, for all sessions; value as SHOW says it."""
        self.sql(f"ALTER SYSTEM SET {name} = '{value}'", "SELECT pg_reload_conf()")
        eventually(lambda: self.sql(f"SHOW {name}") == value, f"{name} is {value}")

    def standby(self, log: Optional[Path] = None, is_synchronous: bool = True) -> Postgres:
        """Started, and following this one. is_synchronous: nothing is committed here that it does not have."""
        other = Postgres(log, **self.settings)
        other.tool("pg_basebackup", "--no-sync", "--checkpoint=fast", "--write-recovery-conf", "-d", self.conninfo(user="postgres"),
                   "-D", other.data)
        other.start()
        if is_synchronous:
            self.set("synchronous_standby_names", "*")
        wanted = "streaming|sync" if is_synchronous else "streaming|async"
        eventually(lambda: wanted in self.sql("SELECT state, sync_state FROM pg_stat_replication"), "the standby follows")
        return other

    def promote(self) -> None:
        assert self.sql("SELECT pg_promote()") == "t", "the standby has become the primary"

    def bouncer(self, log: Optional[Path] = None, **settings: Any) -> Bouncer:
        return Bouncer(self, log, **settings).start()


class Bouncer(Server):
    """PgBouncer in transaction mode, before all databases of a server. It takes its connections in turn, so that whatever
    relies on a session fails soon."""

    def __init__(self, server: Postgres, log: Optional[Path] = None, **settings: Any):
        super().__init__(log)
        settings = {"listen_addr": "127.0.0.1", "listen_port": self.port, "unix_socket_dir": "", "pool_mode": "transaction",
                    "server_round_robin": 1, "auth_type": "trust", "auth_file": "users"} | settings
        lines = ["[databases]", f"* = host=127.0.0.1 port={server.port}", "[pgbouncer]",
                 *(f"{name} = {value}" for name, value in settings.items())]
        for name, text in ("pgbouncer.ini", "\n".join(lines)), ("users", f'"postgres" ""\n"{NAME}" ""'):
            (self.folder / name).write_text(text + "\n", encoding="ascii")
            (self.folder / name).chmod(0o644)

    def start(self) -> Bouncer:
        self.launch("pgbouncer", "pgbouncer.ini")
        return self

    def kill(self) -> None:
        self.end(signal.SIGKILL)


def main(arguments: list[str]) -> int:
    has_bouncer = arguments[:1] == ["--bouncer"]
    command = arguments[has_bouncer:]
    if not command or command[0].startswith("-"):
        print(__doc__, file=sys.stderr)
        return os.EX_USAGE
    for number in signal.SIGTERM, signal.SIGHUP:        # so that the servers are ended, too
        signal.signal(number, lambda number, _: sys.exit(128 + number))
    server = Postgres().start()
    door = server.bouncer() if has_bouncer else server
    code = subprocess.run(command, env=os.environ | {"CLOSEDLOOP_POSTGRESQL": door.conninfo()}, check=False).returncode
    return code if code >= 0 else 128 - code


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
