"""Any input within the stated limits loads or is refused under a memory limit; it never ends the daemon."""

from __future__ import annotations

import threading
from datetime import date, timedelta
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest
from engine.test_pressure import MemoryLimit
from files.test_inputs import run
from harness.core import CTL, DAEMON, Env, Skipped, eventually, today

MAIN = "closedloopd.conf"
LIMITED = ("prlimit", f"--data={64 << 20}", f"--stack={1 << 20}")
REFUSAL = "is too large for the memory limit of 64 MiB; raise the limit, or "


def calendar(events: list[str]) -> str:
    return "BEGIN:VCALENDAR\r\nVERSION:2.0\r\n" + "".join(f"BEGIN:VEVENT\r\n{event}END:VEVENT\r\n" for event in events) + "END:VCALENDAR\r\n"


def event(number: int, day: date, more: str = "") -> str:
    return f"UID:{number:0112}\r\nSUMMARY:ana@example.com vacation\r\nDTSTART;VALUE=DATE:{day:%Y%m%d}\r\n{more}"


def past_days(count: int) -> str:
    """As Outlook exports them, and one more for today."""
    more = ("CLASS:PUBLIC\r\nPRIORITY:5\r\nDTSTAMP:20200101T080000Z\r\nTRANSP:OPAQUE\r\nSTATUS:CONFIRMED\r\nSEQUENCE:0\r\n"
            "X-MICROSOFT-CDO-APPT-SEQUENCE:0\r\nX-MICROSOFT-CDO-BUSYSTATUS:OOF\r\nX-MICROSOFT-CDO-INTENDEDSTATUS:BUSY\r\n"
            "X-MICROSOFT-CDO-ALLDAYEVENT:TRUE\r\nX-MICROSOFT-CDO-IMPORTANCE:1\r\nX-MICROSOFT-CDO-INSTTYPE:0\r\n"
            "X-MICROSOFT-DONOTFORWARDMEETING:FALSE\r\nX-MICROSOFT-DISALLOW-COUNTER:FALSE\r\n")
    past = [event(i, date(2010, 1, 1) + timedelta(i % 2000), more) for i in range(count)]
    return calendar([*past, event(count, today() - timedelta(1), "DURATION:P4D\r\n")])


def repeating(count: int) -> str:
    return calendar([event(i, today() + timedelta(2), "RRULE:FREQ=DAILY;INTERVAL=2;COUNT=100\r\n") for i in range(count)])


def routes(conditions: list[str]) -> dict:
    return {MAIN: {"routes": (*({"when": when, "owner": "ana"} for when in conditions), {"owner": "joe"})}}


def long_condition(number: int) -> str:
    return " or ".join(f"nps={(number + i) % 7}" for i in range(450))


def channels(count: int) -> dict:
    hook = {"type": "slack", "url": "http://127.0.0.1:1/hook", "private_network": True, "plain_http": True}
    return {"channels.d/many.conf": {"channels": tuple({"name": f"c{i}"} | hook for i in range(count))}}


def sources(count: int) -> dict:
    fields = {"id": "response_id", "customer": "customer.id", "nps": {"at": "nps", "type": "number", "scale": [0, 10]}}
    return {"sources.d/many.conf": {"sources": tuple({"name": f"s{i}", "topic": f"t{i}", "fields": fields} for i in range(count))}}


def policies(count: int) -> dict:
    return {"policies.d/many.conf": {"policies": tuple({"name": f"p{i}", "version": 1, "approved": "x"} for i in range(count))}}


def leave(content: str) -> dict:
    return {MAIN: {"absences": ["leave.ics"]}, "leave.ics": content}


def holidays(content: str) -> dict:
    return {MAIN: {"holidays": ["days.ics"]}, "days.ics": content}


def holidays_of_units(count: int) -> dict:
    """Each unit has its own copy of the days, because it has a closing day of its own."""
    units = tuple({"name": f"u{i}", "holidays": ["days.ics"], "closed": [f"{date(2010, 1, 1) + timedelta(i)}"]} for i in range(count))
    return {MAIN: {"units": units}, "days.ics": repeating(10)}


# By name: the file to blame, the files for a size, a size that fits, and one that does not.
INPUTS = {
    "routes": (MAIN, lambda count: routes([f"territory = 'Firm {i}'" for i in range(count)]), 3_000, 50_000),
    "conditions": (MAIN, lambda count: routes([long_condition(i) for i in range(count)]), 20, 900),
    "channels": ("channels.d/many.conf", channels, 500, 25_000),
    "sources": ("sources.d/many.conf", sources, 10, 3_000),
    "policies": ("policies.d/many.conf", policies, 100, 40_000),
    "repeating absences": ("leave.ics", lambda count: leave(repeating(count)), 50, 1_000),
    "holidays": ("days.ics", holidays_of_units, 20, 3_000),
}


class Site:
    def __init__(self, env: Env, wrapper=LIMITED):
        if "asan" in run("ldd", DAEMON).stdout:
            raise Skipped("the address sanitizer needs more memory than the limit")
        self.env, self.wrapper = env, wrapper
        self.daemon = env.daemon(self.write({}), wrapper)

    def write(self, files: dict) -> dict:
        return self.env.config("127.0.0.1:1", "responses", None, files)

    def ctl(self, *arguments: str):
        return run(CTL, "-s", self.daemon.socket, *arguments)

    def check(self):
        return run(*self.wrapper, DAEMON, "-t", "-c", self.daemon.config)

    def start(self) -> Site:
        self.daemon.start(is_ready=False)
        eventually(lambda: self.ctl("people").returncode == 0, "the daemon answers")
        return self

    def absences(self) -> str:
        return self.ctl("--json", "away").stdout


@pytest.mark.parametrize("kind", INPUTS)
def test_what_does_not_fit_is_refused_by_name_and_the_daemon_goes_on(env: Env, kind: str) -> None:
    file, files, fitting, too_many = INPUTS[kind]
    site = Site(env).start()
    site.write(files(too_many))
    for done in site.check(), site.ctl("reload", "--plan"), site.ctl("reload", "--yes"):
        assert done.returncode == 78 and any(line.startswith(f"{file}: ") and REFUSAL in line for line in done.stderr.splitlines()), done
    site.write(files(fitting))
    for done in site.check(), site.ctl("reload", "--plan"), site.ctl("reload", "--yes"):
        assert done.returncode == 0, done.stderr[-500:]
    assert site.ctl("cases").returncode == 0 and site.daemon.stop() == 0


@pytest.mark.parametrize("padding", [0, 3_500])
def test_the_plan_of_a_change_that_barely_fits_is_shortened(env: Env, padding: int) -> None:
    site = Site(env).start()
    site.write(routes([f"territory = 'Firm {i}{'x' * padding}'" for i in range(500 if padding else 10_000)]))
    done = site.ctl("reload", "--plan")
    assert done.returncode == 0 and "because of the memory limit" in " ".join(done.stdout.split()), done.stderr[-500:]
    assert site.ctl("reload", "--yes").returncode == 0 and site.daemon.stop() == 0


def test_a_restart_accepts_the_most_that_a_reload_accepts(env: Env) -> None:
    site, files = Site(env).start(), INPUTS["conditions"][1]
    for count in range(200, 100, -5):
        site.write(files(count))
        if site.ctl("reload", "--yes").returncode == 0:
            break
    assert 105 < count < 200 and site.daemon.stop() == 0
    assert site.start().ctl("cases").returncode == 0 and site.daemon.stop() == 0


def test_more_absences_than_a_reply_can_hold_are_not_listed(env: Env) -> None:
    site = Site(env)
    site.write(leave(repeating(220)))
    done = site.start().ctl("away")
    assert done.returncode != 0 and "too many absences to list within the memory limit" in done.stderr
    assert site.ctl("away", "ben").returncode == 0 and site.daemon.stop() == 0


def test_a_control_group_is_a_limit_too(env: Env) -> None:
    group = MemoryLimit(env, 64 << 20)
    site = Site(env, group.wrapper()).start()
    for kind in "routes", "repeating absences":
        _, files, fitting, too_many = INPUTS[kind]
        site.write(files(too_many))
        assert REFUSAL in site.ctl("reload", "--yes").stderr
        site.write(files(fitting))
        assert site.ctl("reload", "--yes").returncode == 0
    assert site.daemon.stop() == 0 and group.kills() == 0


@pytest.mark.parametrize("kind", [holidays, leave])
def test_years_of_past_days_fit(env: Env, kind) -> None:
    site, content = Site(env).start(), past_days(13_000)
    assert 7 << 20 < len(content) < 8 << 20
    site.write(kind(content))
    for done in site.check(), site.ctl("reload", "--yes"):
        assert done.returncode == 0, done
    assert ("leave.ics" in site.absences()) == (kind is leave) and site.daemon.stop() == 0


@pytest.mark.parametrize(("content", "why"), [(lambda: repeating(1_000), REFUSAL), (lambda: past_days(16_000), "limit: 8 MiB")], ids=["memory", "size"])
def test_a_start_skips_an_oversized_absence_calendar_and_says_so(env: Env, content, why: str) -> None:
    site = Site(env)
    files = {MAIN: {"absences": ["leave.ics", "small.ics"], "operators": ["ines"]}, "small.ics": past_days(1)}
    receivers = env.receivers()
    env.config("127.0.0.1:1", "responses", receivers, files | {"leave.ics": content()})
    site.start()
    status = site.ctl("--json", "status").stdout
    assert "absences_skipped" in status and "leave.ics: " in status and why in status
    assert "small.ics" in site.absences() and "leave.ics" not in site.absences()
    eventually(lambda: any("leave.ics" in sent["body"] for sent in receivers.records(path="/hook/ines")), "the operator is notified")

    env.config("127.0.0.1:1", "responses", receivers, files | {"leave.ics": repeating(1)})
    assert site.ctl("reload").returncode == 0
    eventually(lambda: "absences_skipped" not in site.ctl("--json", "status").stdout, "the problem is over")
    assert site.daemon.stop() == 0


def test_a_subscribed_calendar_that_outgrows_the_limit_keeps_its_last_copy(env: Env) -> None:
    served = [past_days(13_000).encode()]

    class Feed(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            self.send_response(200)
            self.end_headers()
            self.wfile.write(served[-1])

    server = ThreadingHTTPServer(("127.0.0.1", 0), Feed)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    env.cleanup.callback(server.shutdown)
    site = Site(env)
    site.write({MAIN: {"absences": [f"http://127.0.0.1:{server.server_port}/leave.ics"]}})
    site.start()
    eventually(lambda: "127.0.0.1" in site.absences(), "the calendar is read")
    before = site.absences()

    served.append(repeating(1_000).encode())
    assert site.ctl("reload").returncode == 0
    eventually(lambda: f"the calendar {REFUSAL}" in site.daemon.log.read_text(), "the calendar is refused")
    assert site.absences() == before and site.daemon.stop() == 0
