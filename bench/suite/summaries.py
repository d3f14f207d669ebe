"""How long the daily summaries of a large company delay an alert."""

import json
import time
from datetime import UTC, datetime, timedelta, timezone

from harness.core import PEOPLE, eventually, person

from .context import Bench, templates_write
from .figures import Figures, Pair, say
from .latency import AFTERMATH_SECONDS, STREAM_RECORDS
from .processes import WAIT_SECONDS_MAX

REPS, MANAGERS, CASES = 500, 25, 20_000
ALERT_RATE = 20                         # per second
# The last step puts every overdue case into the next summaries of its rep and their manager.
LADDER = ({"after": "0 minutes", "tell": ["owner"], "message": "alert", "at": "any time"},
          {"after": "window", "tell": ["owner", "manager"], "message": "waiting-list", "repeat": "1 working day"})


def staff_files(morning: datetime, zone: str) -> dict:
    shift = {"hours": f"Mo-Su {morning:%H:%M}-20:00", "time_zone": zone}
    people = [*PEOPLE, *(person(f"manager-{i}", f"Manager {i}", manager="ines", **shift) for i in range(MANAGERS)),
              *(person(f"rep-{i}", f"Rep {i}", manager=f"manager-{i % MANAGERS}", **shift) for i in range(REPS))]
    return {"people.csv": [each | {"channels": "hook"} for each in people],
            "territories.csv": [{"territory": each["id"], "owner": each["id"]} for each in people]}


def overdue_topic(b: Bench, cases: int, morning: datetime) -> str:
    """Untimed complaints that are due just before the morning, spread evenly over the reps. Later ones go to Ana."""
    _, unhappy = templates_write(b.folder, str(int(morning.timestamp()) - 86400 - 5), "REP")
    line = unhappy.read_text(encoding="utf-8").splitlines(keepends=True)[0].replace("sent_us", "unused")
    unhappy.write_text("".join(line.replace('"REP"', json.dumps(f"rep-{i}")) for i in range(REPS)), encoding="utf-8")
    topic = b.topic("summaries", cases, every=1)
    templates_write(b.folder, territory="ana")
    return topic


def measure_summaries(b: Bench) -> Pair:
    """Everybody's working day starts in the same minute, while alerts arrive steadily."""
    cases, figures = CASES // b.divisor, Figures()
    offset = 12 - datetime.now(UTC).hour            # of a zone where it is noon
    morning = (datetime.now(timezone(timedelta(hours=offset))) + timedelta(seconds=120)).replace(second=0, microsecond=0)
    topic = overdue_topic(b, cases, morning)
    daemon = b.daemon(topic, has_page=True, files=staff_files(morning, f"Etc/GMT{-offset:+}"), least_notice="0 minutes", ladder=LADDER)
    eventually(lambda: daemon.accepted() >= cases, "all reps are alerted", WAIT_SECONDS_MAX)
    if time.time() > morning.timestamp() - 10:
        raise RuntimeError(f"{cases:,} cases were not open before the working day")
    feeder = b.feed(topic, STREAM_RECORDS, "--after", cases, "--every", 1, "--rate", ALERT_RATE)
    time.sleep(morning.timestamp() - 1 - time.time())
    b.sink.ask("report")
    reports = []

    def summaries() -> int:
        reports.append(b.sink.ask("report"))
        return sum(seen["posts"] - seen["timed"] for seen in reports)

    eventually(lambda: summaries() >= REPS + MANAGERS, "all summaries have arrived", WAIT_SECONDS_MAX)
    seconds = time.time() - morning.timestamp()
    time.sleep(AFTERMATH_SECONDS)
    count = summaries()
    figures.add(sent=seconds, slowest=max(seen["max_us"] for seen in reports if seen["timed"]) / 1e3)
    say(f"{count} summaries of {cases:,} cases took {seconds:.1f} s; the slowest alert took {figures.median('slowest'):.0f} ms")
    feeder.terminate()
    daemon.stop()
    return Figures(), figures
