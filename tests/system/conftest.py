"""conftest - pytest's setup for the system tests: the env fixture, the shared broker, tier markers and cleanup."""

import fcntl
import functools
import json
import os
import re
import shutil
import signal
import tempfile
import zlib
from collections.abc import Callable, Iterator
from contextlib import suppress
from pathlib import Path

import pytest
from harness import inside, packages
from harness.core import ROOT, RUNNING_KAFKA, SESSION_CLEANUP, Env, Kafka, programs_build, running_kafka
from harness.patience import ports_release
from harness.progress import Progress
from harness.startup.sitecustomize import modules_hide
from tiers import SLOW, tier_of

FAULTS = ROOT / "build" / "results" / "faults.jsonl"    # read by tests/docs/faults; a test's last line counts
SIGNALS = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)
FOLDER = pytest.StashKey[Path]()        # shared by all workers; tmp_path would delete failures after three more runs
VIEWS = pytest.StashKey[Callable[[str], dict[str, str]]]()      # by package set
REPORTS: dict[str, pytest.TestReport] = {}


class Resume:
    def __init__(self, progress: Progress) -> None:
        self.progress = progress

    @pytest.hookimpl(trylast=True)
    def pytest_collection_modifyitems(self, items: list[pytest.Item]) -> None:
        items[:] = [item for item in items if item.nodeid not in self.progress.passed] or items[-1:]    # pytest fails without any

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        call = REPORTS.get(report.nodeid)
        if report.when == "teardown" and report.passed and call and call.passed:
            self.progress.add(report.nodeid, 1)


def interrupt(*_: object) -> None:
    """Ignores further signals, which would abort the cleanup."""
    for number in SIGNALS:
        signal.signal(number, signal.SIG_IGN)
    raise KeyboardInterrupt


def end_run(folder: Path) -> None:
    if (folder / "kafka").exists():
        Kafka(folder / "kafka").kill()
        shutil.rmtree(folder / "kafka")
    for lock in folder.glob("*.lock"):
        lock.unlink()
    with suppress(OSError):             # not empty if test folders were kept
        folder.rmdir()


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--keep", action="store_true", help="also keep the folders of passed system tests")
    parser.addoption("--resume", metavar="COMMIT", help="record the tests that pass on this commit, and leave out those recorded before")


def pytest_configure(config: pytest.Config) -> None:
    for number in SIGNALS:
        signal.signal(number, interrupt)
    if commit := config.getoption("resume"):
        config.pluginmanager.register(Resume(Progress(ROOT, commit)))
    views = tempfile.TemporaryDirectory(prefix="closedloop-packages-")
    config.add_cleanup(views.cleanup)
    config.stash[VIEWS] = functools.cache(lambda package_set: packages.view(package_set, Path(views.name)))
    if folder := getattr(config, "workerinput", {}).get("folder"):
        config.stash[FOLDER] = Path(folder)
    else:
        programs_build()
        config.stash[FOLDER] = Path(tempfile.mkdtemp(prefix="closedloop-"))
        config.add_cleanup(lambda: end_run(config.stash[FOLDER]))


def packages_restrict(config: pytest.Config, package_set: str) -> None:
    os.environ.update(config.stash[VIEWS](package_set))
    modules_hide()


@pytest.hookimpl(tryfirst=True)
def pytest_collection(session: pytest.Session) -> None:
    """Every tier imports all test files, so what they import at the top must be in the first tier's set."""
    packages_restrict(session.config, "check")


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_setup(item: pytest.Item) -> None:
    """The later tiers have the names of their package sets."""
    tier = tier_of(f"{item.path.stem}:{item.name}")
    packages_restrict(item.config, tier if tier != "main" else "inside" if inside.IS_ASKED_FOR else "check")


@pytest.hookimpl(optionalhook=True)
def pytest_configure_node(node) -> None:
    node.workerinput["folder"] = str(node.config.stash[FOLDER])


def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    items.sort(key=lambda item: item.path.stem not in SLOW)
    for item in items:
        name = f"{item.path.stem}:{item.originalname}"
        tier = tier_of(f"{item.path.stem}:{item.name}")
        item.add_marker(tier)
        if item.path.stem in SLOW:
            item.add_marker(pytest.mark.timeout(3600 if tier == "release" else 1800))
        item.obj = inside.placed(name, item.obj)


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_logreport(report: pytest.TestReport) -> None:
    if signal.getsignal(signal.SIGINT) == signal.SIG_IGN:       # interrupted, but an error in the cleanup replaced the exception
        raise KeyboardInterrupt
    if report.when == "call":
        REPORTS[report.nodeid] = report


def pytest_report_teststatus(report: pytest.TestReport) -> tuple[str, str, str] | None:
    """A line per test instead of a dot. --verbose is no substitute: with it, xdist before 3.6 can run tests outside the main
    thread, where signal handlers do not work."""
    if report.when != "call":
        return None
    return report.outcome, f"{report.outcome:7} {report.nodeid} ({report.duration:.0f} s)\n", report.outcome.upper()


@pytest.hookimpl(tryfirst=True)
def pytest_sessionfinish(session: pytest.Session) -> None:
    """Interrupts busy workers and waits for their cleanup. xdist would kill them after ten seconds and orphan their servers."""
    if not session.config.pluginmanager.has_plugin("dsession"):
        return
    busy = []
    for path in session.config.stash[FOLDER].glob("[0-9]*.lock"):
        with path.open() as lock:
            try:
                fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
            except BlockingIOError:
                os.kill(int(path.stem), signal.SIGTERM)
                busy.append(path)
    for path in busy:
        with path.open() as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)


@pytest.fixture(scope="session", autouse=True)
def run_folder(pytestconfig: pytest.Config) -> Iterator[Path]:
    """Holds PID.lock until everything that this process has started is gone."""
    folder = pytestconfig.stash[FOLDER]
    with open(folder / f"{os.getpid()}.lock", "w") as lock, SESSION_CLEANUP:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield folder


@pytest.fixture(scope="session")
def shared_kafka(run_folder: Path) -> Callable[[], Kafka]:
    """The first test that needs the broker starts it for all workers."""
    def start() -> Kafka:
        with open(run_folder / "kafka.lock", "w") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            return Kafka(run_folder / "kafka").start("--secure")
    return functools.cache(running_kafka if RUNNING_KAFKA else start)


@pytest.fixture
def env(request: pytest.FixtureRequest, run_folder: Path, shared_kafka: Callable[[], Kafka]) -> Iterator[Env]:
    name = f"{request.path.stem}:" + re.sub(r"\W", "_", request.node.name, flags=re.ASCII)    # also names topics
    folder = run_folder / f"{name.replace(':', '.'):.47}-{zlib.crc32(name.encode()):08x}"    # a socket path holds 107 bytes
    folder.mkdir()
    print(f"test folder: {folder}")     # shown if the test fails
    made = Env(name, folder, shared_kafka)
    yield made
    made.close()
    ports_release()
    report = REPORTS.get(request.node.nodeid)    # None if interrupted
    if report:
        FAULTS.parent.mkdir(parents=True, exist_ok=True)
        with FAULTS.open("a", encoding="utf-8") as file:
            file.write(json.dumps({"test": name, "faults": made.faults if report.passed else None}) + "\n")
    if report and report.failed:
        (folder / "failure.txt").write_text(report.longreprtext, encoding="utf-8")
    elif not request.config.getoption("keep"):
        shutil.rmtree(folder)
