"""Alert latency while the daemon does other work."""

from __future__ import annotations

import http.client
import itertools
import os
import re
import threading
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Self
from uuid import UUID

from harness.core import (
    CtlError,
    eventually,
)
from mocks.survey_platforms import PLATFORMS
from web.test_page import token

from .context import Bench, Running
from .datasets import LIVED, SEED, million_start
from .figures import Figures, Pair, Results, say
from .latency import LOAD_SECONDS, Alerts, timed
from .processes import ALL_CPUS, WAIT_SECONDS_MAX, aside
from .queries import command, report_seconds

REPS = 1000                             # who look at their page, each so often
LOOK_SECONDS = 10
HANDS = 24                              # threads that look for them
READS = (("cases", "--limit", 1000), ("cases", "--territory", "nowhere"), ("why", SEED // 2), ("when", SEED // 3), ("deliveries", "--failed"))
POLLS = (("cases", "--overdue"), ("cases", "--territory", "nowhere"), ("deliveries",), ("status",))
LOG_TOO_LARGE = "the write-ahead log exceeds 1 GiB"     # a documented limit, which this load can reach


def read_during_backup(daemon: Running, repeated: tuple[tuple, ...], figures: Figures) -> None:
    """Two clients repeat the commands while a backup is made and checked. They stop after LOAD_SECONDS, so that the backup gets
    the CPU. Its copy stays until the part ends, because deleting a gigabyte would hold up the disk."""
    def ask() -> None:
        aside()
        while not backup.done() and time.monotonic() < until:
            for words in repeated:
                try:
                    daemon.client.ctl(*words)
                except CtlError as error:           # this part measures the alerts, which take the CPU first
                    if error.code != os.EX_TEMPFAIL:
                        raise
                    say(f"{' '.join(map(str, words))}: {error}")
                    figures.add(timeouts=1)

    def back_up() -> None:
        try:
            daemon.client.ctl("backup", daemon.folder / f"copy-{time.monotonic_ns()}.db")
        except CtlError as error:
            if LOG_TOO_LARGE not in str(error):
                raise
            say(str(error))
            figures.add(abandoned_backups=1)

    figures.add(timeouts=0, abandoned_backups=0)
    until = time.monotonic() + LOAD_SECONDS
    with ThreadPoolExecutor(3) as pool:
        backup = pool.submit(back_up)
        for client in backup, pool.submit(ask), pool.submit(ask):
            client.result()


def measure_reads(b: Bench, thousands: int, repeated: tuple[tuple, ...]) -> Pair:
    """Alerts of one daemon with so many cases, while nobody looks at these, and while two clients do during backups."""
    daemon, _ = million_start(b, b.topic(f"beside-{thousands}"), thousands=thousands)
    alerts = Alerts(b, daemon)
    pair = alerts.at_rest(), alerts.under(lambda figures: read_during_backup(daemon, repeated, figures))
    daemon.stop()
    return pair


def measure_reports(b: Bench) -> Results:
    """Beside a hundred alerts a second; and the same among nine times as many satisfied answers, whose broker takes half of
    the two CPUs. As on a machine of its own, the daemon may use both."""
    def during(request: Callable[[Running, int], object], every: int) -> Pair:
        daemon, cases = million_start(b, b.topic(f"reports-{len(b.topics)}"), LIVED, ALL_CPUS)
        alerts = Alerts(b, daemon)
        pair = alerts.at_rest(every), alerts.under(timed(lambda: request(daemon, len(cases))), every)
        daemon.stop()
        return pair

    return {"reports": during(report_seconds, 1), "reports among answers": during(report_seconds, 10),
            "searches": during(lambda daemon, _: command("cases", "--search", "zyzzyva")(daemon), 10)}


def measure_audit(b: Bench) -> Results:
    """Of a day with each tenth response flagged: alone, and while more responses arrive."""
    def audit() -> float:
        began = time.monotonic()
        report = daemon.client.ctl("audit")
        assert report["records"] >= records and report["outcomes"]["notified"] >= records // 10, report
        return report["records"] / (time.monotonic() - began)

    records, alone = 200_000 // b.divisor, Figures()
    topic = b.topic("audited", records, every=10)
    daemon = b.daemon(topic, main={})
    eventually(lambda: daemon.accepted() == records // 10 and daemon.client.is_settled(), "all are accepted", WAIT_SECONDS_MAX)
    alerts = Alerts(b, daemon)
    beside = alerts.at_rest(), alerts.under(timed(audit))
    for _ in range(b.rounds):
        alone.add(rate=audit())
    daemon.stop()
    return {"audit": (Figures(), alone), "audit beside alerts": beside}


def measure_fetch(b: Bench) -> Results:
    """A first poll of the SurveyMonkey mock, 100 a page, each tenth flagged; then polls of 2,000 more while other responses arrive."""
    def produced() -> int:
        return daemon.client.ctl("status")["polls"][0]["produced"]

    def poll() -> None:
        for number in range(len(platform.responses), len(platform.responses) + 2000):
            platform.add(number, number, 9)
        eventually(lambda: produced() >= len(platform.responses), "all are produced", WAIT_SECONDS_MAX)

    records, first, topic = 100_000 // b.divisor, Figures(), b.topic("beside-polls")
    daemon = b.daemon(b.topic("without-polls"), main={})    # one that polls is never at rest
    reference = Alerts(b, daemon).at_rest()
    daemon.stop()
    b.sink.ask("report")
    with PLATFORMS["surveymonkey"]() as platform:
        for number in range(records):
            platform.add(number, number, 9 if number % 10 else 2, "It arrived late.", time.time() - 3600)
        source = platform.files(b.folder, b.topic("polled"), every="1 second", overlap="1 second", rate_limit=None)["sources.d/survey.conf"]
        daemon = b.daemon(topic, main={}, files={"sources.d/polled.conf": source})
        eventually(lambda: daemon.is_running() and b.sink.posts() >= records // 10 and daemon.responses() >= records, "all are read", 600)
        status = Path(f"/proc/{daemon.process.pid}/status").read_text(encoding="ascii")
        first.add(seconds=time.monotonic() - daemon.started_at, rss_max=int(re.search(r"VmHWM:\s+(\d+)", status)[1]) / 1024)
        platform.before_request = aside             # a real platform has CPUs of its own
        beside = Alerts(b, daemon).under(timed(poll))
        daemon.stop()
    return {"fetch": (Figures(), first), "fetch beside alerts": (reference, beside)}


class Reps:
    """Each looks at their own case again and again, from a phone of their own, and each third time tells of a call that nobody
    took. They come when it is their time, however late the last one was answered."""

    def __init__(self, daemon: Running, cases: list[dict], figures: Figures):
        self.daemon, self.figures = daemon, figures
        self.links = [f"/c/{token(case['owner'], case['number'], identity=UUID(case['id']).bytes)}" for case in cases]
        self.turns, self.since = itertools.count(), 0.0
        self.is_enough = False
        self.seconds: list[float] = []
        self.threads = [threading.Thread(target=self.look) for _ in range(HANDS)]

    def ask(self, turn: int, form: str = "") -> str:
        connection = http.client.HTTPConnection(self.daemon.page, timeout=20)
        rep = turn % len(self.links)
        headers = {"X-Forwarded-For": f"10.0.{rep // 250}.{rep % 250}", "Content-Type": "application/x-www-form-urlencoded"}
        began = time.monotonic()
        connection.request("POST" if form else "GET", self.links[rep], form or None, headers)
        answer = connection.getresponse()
        page = answer.read().decode()
        if not form:
            self.seconds.append(time.monotonic() - began)
        connection.close()
        if answer.status != (303 if form else 200):
            raise RuntimeError(f"the page answered with {answer.status}")
        return page

    def look(self) -> None:
        for turn in self.turns:
            time.sleep(max(0.0, self.since + turn * LOOK_SECONDS / REPS - time.monotonic()))
            if self.is_enough:
                return
            sequence = re.search(r'name="sequence" value="(\d+)"', self.ask(turn))[1]
            if turn % 3 == 0:
                self.ask(turn, f"result=no-answer&sequence={sequence}")

    def __enter__(self) -> Self:
        self.since = time.monotonic()
        for thread in self.threads:
            thread.start()
        return self

    def __exit__(self, *_: object) -> None:
        self.is_enough = True
        for thread in self.threads:
            thread.join()
        each = [seconds * 1e3 for seconds in sorted(self.seconds)]
        p50, p99 = each[len(each) // 2], each[len(each) * 99 // 100]
        self.figures.add(page_p50=p50, page_p99=p99)
        say(f"{len(each)} pages meanwhile: p50 {p50:.2f} ms, p99 {p99:.2f} ms, max {each[-1]:.1f} ms")


def measure_page(b: Bench) -> Pair:
    """Alerts of one daemon, while nobody looks at the pages and while everybody does."""
    def browse(figures: Figures) -> None:
        with Reps(daemon, cases, figures):
            time.sleep(LOAD_SECONDS / b.divisor)

    topic, sent = b.topic("page"), REPS
    daemon = b.daemon(topic, has_page=True)
    b.sink.ask("report")
    if b.feed(topic, sent, "--every", 1).wait() != 0:
        raise RuntimeError("the answers could not be written")
    eventually(lambda: daemon.accepted() == sent, "all are accepted", WAIT_SECONDS_MAX)
    cases = daemon.client.ctl("cases", "--limit", REPS)
    alerts = Alerts(b, daemon)
    pair = alerts.at_rest(), alerts.under(browse)
    daemon.stop()
    return pair
