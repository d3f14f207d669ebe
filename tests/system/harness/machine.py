"""machine - a booted Debian with the built service installed, in a container that ends with the tests; and a bare one, in
which the sources are tried as on a new machine.

The installed system comes once from Debian (debootstrap), into $XDG_CACHE_HOME/closedloop; each machine is a copy of it
with `make install` on top. It needs root, systemd-nspawn and a cgroup tree to boot; Unavailable says what is missing."""

from __future__ import annotations

import ctypes
import fcntl
import hashlib
import json
import os
import platform
import shutil
import socket
import struct
import subprocess
import tempfile
import threading
import time
from contextlib import suppress
from pathlib import Path
from typing import Any, Optional

ROOT = Path(__file__).resolve().parents[3]
RELEASES = {"12": "bookworm", "13": "trixie"}       # of Debian, that are supported
UBUNTU = "noble"
UBUNTU_KEYRING = Path("/usr/share/keyrings/ubuntu-archive-keyring.gpg")
PACKAGES = "systemd,systemd-sysv,dbus,systemd-timesyncd"
UNPACKED = ("chrony",)          # would be installed in place of a package above; its programs are only laid down
CACHE = Path(os.environ.get("XDG_CACHE_HOME", Path.home() / ".cache")) / "closedloop"
UNIT = "closedloopd.service"
BOOT_SECONDS_MAX = 60
HALT_SECONDS_MAX = 30


class Unavailable(Exception):
    """This computer cannot boot a container."""


def checked(command: list, **options: Any) -> str:
    done = subprocess.run([str(word) for word in command], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT, text=True, errors="replace", check=False, **options)
    if done.returncode != 0:
        raise AssertionError(f"{' '.join(map(str, command))} exited with {done.returncode}:\n{done.stdout[-3000:]}")
    return done.stdout


def need_container() -> None:
    if os.geteuid() != 0:
        raise Unavailable("it needs root")
    for program in ("debootstrap", "systemd-nspawn", "nsenter"):
        if not shutil.which(program):
            raise Unavailable(f"{program} is not installed; run tests/deps inside")
    if not Path("/sys/fs/cgroup/systemd").exists() and not Path("/sys/fs/cgroup/cgroup.controllers").exists():
        raise Unavailable("there is no cgroup tree that a systemd could use")
    running_release()


def running_release() -> str:
    """The machine is of this computer's release: programs built on another need not run there."""
    said = platform.freedesktop_os_release()
    if said["ID"] != "debian" or said.get("VERSION_ID") not in RELEASES:
        raise Unavailable(f"this is {said.get('PRETTY_NAME', 'another system')}, not Debian {' or '.join(RELEASES)}")
    return RELEASES[said["VERSION_ID"]]


def mirror() -> str:
    """The one that this computer gets its Debian from."""
    listed = subprocess.run(["apt-get", "indextargets", "--format", "$(REPO_URI) $(CODENAME) $(COMPONENT) $(LABEL)",
                             "Created-By: Packages"], capture_output=True, text=True, check=False).stdout
    found = [line.split()[0] for line in listed.splitlines() if line.endswith(f" {running_release()} main Debian")]
    if not found:
        raise Unavailable("apt-get names no place that this Debian comes from")
    return found[0]


def origin(release: str) -> list[str]:
    """debootstrap's mirror and script. For Ubuntu it knows the mirror, and all releases share one script."""
    if release != UBUNTU:
        return [mirror()]
    if not UBUNTU_KEYRING.exists():
        raise Unavailable("Ubuntu's archive keys are missing; install ubuntu-keyring, which Debian 13 has")
    return ["", "gutsy"]


def installed_system(release: str, packages: str = "", unpacked: tuple[str, ...] = ()) -> Path:
    """The root folder that machines are copies of."""
    recipe = f"{release} {platform.machine()} {packages} {unpacked}"
    folder = CACHE / f"{release}-{hashlib.sha256(recipe.encode()).hexdigest()[:12]}"
    CACHE.mkdir(parents=True, exist_ok=True)
    with open(f"{folder}.lock", "w", encoding="ascii") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not folder.exists():
            fresh = Path(f"{folder}.new")
            shutil.rmtree(fresh, ignore_errors=True)
            done = subprocess.run(["debootstrap", "--variant=minbase", *([f"--include={packages}"] if packages else []),
                                   *(["--components=main,universe"] if release == UBUNTU else []),
                                   release, str(fresh), *origin(release)], capture_output=True, text=True, check=False)
            if done.returncode != 0:
                raise Unavailable(f"debootstrap could not install {release}:\n{done.stdout[-3000:]}{done.stderr[-1000:]}")
            for package in unpacked:
                checked(["apt-get", "-qq", "download", package], cwd=fresh)
                archive, = fresh.glob(f"{package}_*.deb")
                checked(["sh", "-c", 'dpkg-deb --fsys-tarfile "$0" | tar -x -C "$1" ./usr', archive, fresh])
                archive.unlink()
            fresh.rename(folder)
    return folder


def bootable_system(release: str) -> Path:
    return installed_system(release, PACKAGES, UNPACKED if release == running_release() else ())


def apt_configure(root: Path) -> None:
    """Gives the system this computer's network settings for apt."""
    (root / "etc/dpkg/dpkg.cfg.d/test").write_text("force-unsafe-io\n", encoding="ascii")
    configured = checked(["apt-config", "dump"]).splitlines()
    network = [line for line in configured if line.startswith(("Acquire::http", "Acquire::https", "Acquire::Check"))]
    (root / "etc/apt/apt.conf.d/network").write_text("\n".join(network) + "\n", encoding="utf-8")


class Bare:
    """A Debian with nothing but git and make, and in /src a clone with the uncommitted changes. Of what was
    installed in the one before, only the downloads are kept."""

    PREPARE = "apt-get -qq update && apt-get -qq -y --no-install-recommends install git make"

    def __init__(self, release: str):
        need_container()
        system = bootable_system(release)
        self.folder = Path(tempfile.mkdtemp(prefix="bare-", dir=CACHE))        # /tmp may be memory
        self.downloads = CACHE / f"{release}-downloads"
        self.downloads.mkdir(exist_ok=True)
        self.lock = open(f"{self.downloads}.lock", "w", encoding="ascii")
        fcntl.flock(self.lock, fcntl.LOCK_EX)
        root = self.folder / "root"
        checked(["cp", "-a", "--reflink=auto", system, root])
        checked(["git", "clone", "--quiet", "--no-checkout", "--no-hardlinks", ROOT, root / "src"])
        checked(["sh", "-ec", 'git ls-files -z -co --exclude-standard | tar -c --null --ignore-failed-read -T - | tar -x -C "$0"; '
                              'git -C "$0" reset --quiet', root / "src"], cwd=ROOT)
        apt_configure(root)
        try:
            self.run(self.PREPARE)
        except AssertionError as error:
            self.close()
            raise Unavailable(f"the bare system gets no packages: {error}") from error

    def run(self, script: str, user: str = "root") -> str:
        """In /src. Not at a lower priority, because the system tests in there have time limits."""
        return checked(["systemd-nspawn", "--register=no", "--keep-unit", "--quiet", "--pipe", "--resolv-conf=copy-host",
                        "--timezone=off", f"--machine={self.folder.name.replace('_', '0')}", f"--directory={self.folder / 'root'}",
                        f"--bind={self.downloads}:/var/cache/apt/archives", "--chdir=/src", f"--user={user}", "sh", "-ec", script])

    def close(self) -> None:
        self.lock.close()
        shutil.rmtree(self.folder, ignore_errors=True)


def libraries_copy(root: Path, *programs: str) -> None:
    """What the programs need and the small system does not have: this machine's own, which they were built with."""
    for program in programs or ("usr/sbin/closedloopd", "usr/bin/closedloopctl"):
        for line in checked(["ldd", root / program]).splitlines():
            path = line.partition("=> ")[2].split(" ")[0]
            if path and not (root / path.lstrip("/")).exists():
                (root / path.lstrip("/")).parent.mkdir(parents=True, exist_ok=True)
                shutil.copy(path, root / path.lstrip("/"))
    checked(["ldconfig", "-r", root])


class ControlGroup:
    """A machine's own, below this process's: two systemds in one would count each other's processes as theirs. Where none
    can be made, the machine does without."""

    TREES = (("name=systemd", "/sys/fs/cgroup/systemd"), ("", "/sys/fs/cgroup/unified"), ("", "/sys/fs/cgroup"))

    def __init__(self) -> None:
        own = dict(line.split(":", 2)[1:] for line in Path("/proc/self/cgroup").read_text(encoding="ascii").splitlines())
        self.name = f"closedloop-{os.getpid()}-{time.monotonic_ns()}"
        self.paths = [Path(tree, own[kind].lstrip("/"), self.name) for kind, tree in self.TREES
                      if kind in own and Path(tree, "cgroup.procs").exists()]

    def wrap(self, command: list[str]) -> list[str]:
        for path in reversed(self.paths):
            try:
                path.mkdir(exist_ok=True)
                command = ["sh", "-c", 'echo $$ > "$0" && exec "$@"', str(path / "cgroup.procs"), *command]
            except OSError:
                continue
        return command

    def close(self) -> None:
        for path in self.paths:
            for folder, _, _ in os.walk(path, topdown=False):
                try:
                    os.rmdir(folder)
                except OSError:
                    continue


class Machine:
    """is_private: with a network of its own, that has nothing but a loopback; else it shares this computer's.
    Without programs, the service is not installed, and the release may differ from this computer's."""

    def __init__(self, folder: Path, programs: Optional[Path], is_private: bool = True, binds: tuple[Path, ...] = (), release: str = ""):
        need_container()
        self.root = folder / "root"
        self.console = folder / "console.log"
        self.is_private = is_private
        self.binds = binds
        self.process: Optional[subprocess.Popen] = None
        self.leader = 0
        self.group = ControlGroup()
        folder.mkdir(parents=True, exist_ok=True)
        checked(["cp", "-a", "--reflink=auto", bootable_system(release or running_release()), self.root])
        if programs:
            self.install(programs)

    def install(self, programs: Path, *variables: str) -> None:
        with open(CACHE / "lock", "w", encoding="ascii") as lock:       # it may build what it installs
            fcntl.flock(lock, fcntl.LOCK_EX)
            checked(["make", "-s", "QUICK=1", "install", f"DESTDIR={self.root}", f"B={programs}", *variables], cwd=ROOT)
        libraries_copy(self.root)
        checked(["systemd-sysusers", f"--root={self.root}"])
        checked(["journalctl", "--update-catalog", f"--root={self.root}"])
        (self.root / "etc/systemd/system/multi-user.target.wants").mkdir(parents=True, exist_ok=True)

    def packages_install(self, *packages: str) -> None:
        """Before the boot, with Debian's default answers. It uses this computer's network, but starts no service."""
        apt_configure(self.root)
        checked(self.group.wrap([
            "systemd-nspawn", "--register=no", "--keep-unit", "--quiet", "--pipe", "--resolv-conf=copy-host", "--timezone=off",
            f"--machine={self.group.name}", "--hostname=closedloop-test", f"--directory={self.root}", "--setenv=DEBIAN_FRONTEND=noninteractive",
            "sh", "-ec", 'echo "exit 101" | install /dev/stdin /usr/sbin/policy-rc.d; apt-get -qq update; '
                         'apt-get -qq -y --no-install-recommends install "$@"', "sh", *packages]))

    def boot(self) -> Machine:
        environment = dict(os.environ)
        if not Path("/sys/fs/cgroup/cgroup.controllers").exists():
            environment["SYSTEMD_NSPAWN_UNIFIED_HIERARCHY"] = "0"
        command = ["systemd-nspawn", "--register=no", "--keep-unit", "--quiet", "--boot", f"--directory={self.root}",
                   f"--machine={self.group.name}", "--hostname=closedloop-test", "--resolv-conf=off", "--timezone=off", "--link-journal=no",
                   "--system-call-filter=adjtimex clock_adjtime",       # to ask: nobody inside may set this computer's clock
                   *(["--private-network"] if self.is_private else []), *(f"--bind={path}" for path in self.binds)]
        with open(self.console, "ab") as console:
            self.process = subprocess.Popen(self.group.wrap(command), stdin=subprocess.DEVNULL, stdout=console, stderr=console, env=environment)
        self.await_boot()
        return self

    def await_boot(self) -> None:
        until = time.monotonic() + BOOT_SECONDS_MAX
        while time.monotonic() < until:
            if self.process.poll() is not None:
                break
            self.leader = self.leader or self.find_leader()
            if self.leader and self.run("systemctl", "is-system-running").stdout.strip() in ("running", "degraded"):
                return
            time.sleep(0.05)
        said = self.console.read_text(encoding="utf-8", errors="replace")[-3000:]
        has_ended = self.process.poll() is not None
        self.halt()
        if has_ended:
            raise Unavailable(f"systemd-nspawn ended by itself:\n{said}")
        raise AssertionError(f"the container did not boot in {BOOT_SECONDS_MAX} s:\n{said}")

    def find_leader(self) -> int:
        """The container's first process."""
        pid = self.process.pid
        for child in Path(f"/proc/{pid}/task/{pid}/children").read_text(encoding="ascii").split():
            try:
                status = Path(f"/proc/{child}/status").read_text(encoding="utf-8").splitlines()
                numbers = next(line.split()[1:] for line in status if line.startswith("NSpid:"))
                if len(numbers) > 1 and numbers[-1] == "1" and status[0].split()[1] == "systemd":
                    return int(child)
            except (OSError, StopIteration):
                continue
        return 0

    def halt(self) -> None:
        if self.process and self.process.poll() is None:
            self.process.terminate()        # nspawn hands it on as a request to power off
            try:
                self.process.wait(HALT_SECONDS_MAX)
            except subprocess.TimeoutExpired:
                self.process.kill()
                self.process.wait()
        self.leader = 0

    def close(self) -> None:
        self.halt()
        self.group.close()
        shutil.rmtree(self.root.parent, ignore_errors=True)

    def run(self, *command: Any, seconds_max: float = 120) -> subprocess.CompletedProcess:
        """Inside, as root."""
        return subprocess.run(["nsenter", f"--target={self.leader}", "--all", "--wdns=/", "/usr/bin/env", "-i", "LC_ALL=C.UTF-8",
                               "PATH=/usr/sbin:/usr/bin:/sbin:/bin", *map(str, command)],
                              stdin=subprocess.DEVNULL, capture_output=True, text=True, errors="replace", check=False,
                              timeout=seconds_max)

    def ask(self, *command: Any, seconds_max: float = 120) -> str:
        done = self.run(*command, seconds_max=seconds_max)
        if done.returncode != 0:
            raise AssertionError(f"{' '.join(map(str, command))} exited with {done.returncode}:\n{done.stdout}{done.stderr}")
        return done.stdout

    def show(self, name: str, unit: str = UNIT) -> str:
        return self.ask("systemctl", "show", "--value", "-p", name, unit).strip()

    def journal(self, *options: str, unit: str = UNIT) -> str:
        self.ask("journalctl", "--sync")
        return self.ask("journalctl", "--no-pager", "-b", "-u", unit, *options)

    def entries(self) -> list[dict]:
        return [json.loads(line) for line in self.journal("-o", "json").splitlines()]

    def file(self, path: str) -> Path:
        """Outside. Not for what lies on a file system of the container's own, such as /run."""
        return self.root / path.lstrip("/")

    def drop_in(self, *lines: str, unit: str = UNIT) -> None:
        """Replaces the unit's only drop-in; without a line takes it away. Text before "=" alone clears a list."""
        folder = self.file(f"/etc/systemd/system/{unit}.d")
        shutil.rmtree(folder, ignore_errors=True)
        if lines:
            folder.mkdir(parents=True)
            (folder / "test.conf").write_text("\n".join(lines) + "\n", encoding="utf-8")
        self.ask("systemctl", "daemon-reload")

    def outside(self, pid: int) -> int:
        """A process inside, by the number that this computer knows it by."""
        for status in Path("/proc").glob("[0-9]*/status"):
            try:
                numbers = next(line for line in status.read_text(encoding="utf-8").splitlines() if line.startswith("NSpid:"))
                inside = os.readlink(status.parent / "ns/pid") == os.readlink(f"/proc/{self.leader}/ns/pid")
            except (OSError, StopIteration):
                continue
            if inside and numbers.split()[-1] == str(pid):
                return int(status.parent.name)
        raise AssertionError(f"there is no process {pid} inside")


class TimeServer:
    """Speaks NTP (RFC 5905) on a machine's loopback, by this computer's clock, at first as one that does not know the time."""

    NET = 0x40000000                    # a kind of namespace, as setns(2) names it
    SINCE_1900 = 2208988800

    def __init__(self, leader: int):
        self.knows_the_time = False
        self.asked = 0
        self.failure = ""
        self.is_over = threading.Event()
        self.thread = threading.Thread(target=self.serve, args=(leader,), daemon=True)
        self.thread.start()

    def serve(self, leader: int) -> None:
        libc = ctypes.CDLL(None, use_errno=True)
        with open(f"/proc/{leader}/ns/net", "rb") as space:
            if libc.setns(space.fileno(), self.NET) < 0:        # this thread alone
                self.failure = os.strerror(ctypes.get_errno())
                return
        with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as server:
            server.bind(("127.0.0.1", 123))
            server.settimeout(0.1)
            while not self.is_over.is_set():
                with suppress(TimeoutError):
                    request, client = server.recvfrom(1024)
                    server.sendto(self.answer(request), client)
                    self.asked += 1

    def answer(self, request: bytes) -> bytes:
        moment = time.time() + self.SINCE_1900
        now = struct.pack(">II", int(moment), int(moment % 1 * 2**32))
        leap, stratum = (0, 1) if self.knows_the_time else (3, 0)
        version = request[0] >> 3 & 7
        head = struct.pack(">BBcbII4s", leap << 6 | version << 3 | 4, stratum, request[2:3], -20, 0, 16, b"TEST")
        return head + now + request[40:48] + now + now

    def close(self) -> None:
        self.is_over.set()
        self.thread.join()


class StoppedThread:
    """One thread of a process stands still, the others go on: what no signal can do."""
    SEIZE, INTERRUPT, ANY_CHILD = 0x4206, 0x4207, 0x40000000

    def __init__(self, pid: int, name: str):
        tasks = {(task / "comm").read_text(encoding="utf-8").strip(): int(task.name)
                 for task in Path(f"/proc/{pid}/task").iterdir()}
        if name not in tasks:
            raise AssertionError(f"there is no thread \"{name}\" among {sorted(tasks)}")
        libc = ctypes.CDLL(None, use_errno=True)
        libc.ptrace.argtypes = [ctypes.c_long] * 4
        for request in (self.SEIZE, self.INTERRUPT):
            if libc.ptrace(request, tasks[name], 0, 0) < 0:
                raise AssertionError(f"ptrace: {os.strerror(ctypes.get_errno())}")
        self.thread = tasks[name]

    def has_ended(self) -> bool:
        """To be asked until it has: before that, nobody else is told of its end."""
        try:
            while os.waitpid(self.thread, os.WNOHANG | self.ANY_CHILD) != (0, 0):
                pass
        except ChildProcessError:
            return True
        return False
