"""Release 0.6.0 queued a summary's overdue lines in advance. They must not be lost, or come twice, after the upgrade.

The fixture was recorded once, from that release's other fixture, in tests/system:

  CLOSEDLOOPD=OLD/build/closedloopd python3 -m compatibility.test_queued_summary"""

import json
import tempfile
from contextlib import closing
from datetime import UTC, datetime
from pathlib import Path

from harness.core import Env, instant_text, running_kafka
from harness.patience import eventually

from compatibility.test_upgrade import reminders, restored
from compatibility.upgrade import ALL_DELIVERIES, FIXTURES, database_dump

RELEASE, FIXTURE = "5af6ffc4", "sqlite-overdue"


def pending(site):
    reminders(site)  # trusts the clock
    return [row for row in site.query(ALL_DELIVERIES) if row["state"] == "pending"]


def summaries(site):
    return [note["data"] for note in site.notifications() if note["type"] == "cases.summary" and note["data"]["recipient"]["id"] == "joe"]


def test_overdue_lines_that_5af6ffc4_has_queued_are_delivered_once(env):
    site, before = restored(env, RELEASE, FIXTURE, days_later=1)
    queued = {row["delivery"] for row in before["pending"]}
    lines = {row["case"] for row in before["pending"] if row["recipient"] == "joe" and row["list"]}
    eventually(lambda: not queued & {row["delivery"] for row in pending(site)} and summaries(site), "the queued messages have left")

    assert site.daemon.stop() == 0
    site.daemon.start(is_ready=False)
    eventually(lambda: site.daemon.get("/healthz")[0] == 200, "the daemon has restarted")
    site.query("open --by ana --name Marta --phone +442055500123 --territory UKI --comment Late")
    eventually(lambda: any(note["type"] == "case.opened" for note in site.notifications()), "a later message has arrived")
    [summary] = summaries(site)
    shown = [entry["data"]["case"]["number"] for entry in summary["entries"]]
    assert lines and lines <= set(shown) and len(shown) == len(set(shown)), (lines, shown)


def record(env):
    days = 5.5  # Thursday noon, so the next summary is on a working day
    site, before = restored(env, RELEASE, "sqlite", days_later=days)
    now = before["at"] + 200 + days * 86400
    eventually(lambda: not pending(site) and summaries(site), "the backlog is delivered")
    site.query("close 6 --by ana --outcome duplicate")
    for number in 1, 5:  # which are overdue in another way too
        site.query(f"commit {number} --by ana --what Refund --due {instant_text(datetime.fromtimestamp(now + 30, UTC))}")
    eventually(lambda: {(row["recipient"], row["case"]) for row in pending(site)} == {("joe", number) for number in (0, 1, 5, 6)},
               "only the manager's next summary is queued")
    seen = {"at": now, "pending": pending(site)}
    assert site.daemon.stop() == 0
    (FIXTURES / RELEASE / f"{FIXTURE}.json").write_text(json.dumps(seen) + "\n")
    (FIXTURES / RELEASE / f"{FIXTURE}.sql").write_text(database_dump(site, None))


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as folder, closing(Env("upgrade", Path(folder), running_kafka)) as environment:
        record(environment)
