"""clock - the demo's clock, shared with every process that is started with its environment.

It starts next Monday and runs at normal speed between advances."""

import os
import time
from datetime import datetime, timedelta
from pathlib import Path
from zoneinfo import ZoneInfo

from mocks.fault_time import Faults

DAYS = ("Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun")


def machine_zone() -> ZoneInfo:
    """UTC if the machine does not say."""
    name = os.environ.get("TZ", "").lstrip(":") or os.path.realpath("/etc/localtime").partition("zoneinfo/")[2]
    return ZoneInfo(name if name and not name.startswith("/") and (Path("/usr/share/zoneinfo") / name).is_file() else "UTC")


class Clock:
    def __init__(self, folder: Path) -> None:
        self.faults = Faults(folder)
        self.faults.set(is_synchronised=1)      # so the daemon believes each advance
        self.environment = self.faults.environment
        self.zone = machine_zone()
        self.reset()
        self.monday = self.now().date() + timedelta(days=7 - self.now().weekday())
        self.advance(self.time_of("Mon 09:00"))

    def time_of(self, when: str) -> datetime:
        """ "Tue 10:05" in the first week, or "next Tue 10:05" in the second."""
        *following, day, time_of_day = when.split()
        date = self.monday + timedelta(weeks=len(following), days=DAYS.index(day))
        return datetime.fromisoformat(f"{date} {time_of_day}").replace(tzinfo=self.zone)

    def local(self, at: datetime) -> datetime:
        return at.astimezone(self.zone)

    def at(self, true_seconds: float) -> datetime:
        """What it showed at a true time since the last advance."""
        return datetime.fromtimestamp(true_seconds + self.ahead_seconds, self.zone)

    def now(self) -> datetime:
        return self.at(time.time())

    def advance(self, to: datetime) -> None:
        """In whole seconds, as the library does, and never backwards."""
        self.ahead_seconds: int = max(self.ahead_seconds, int(to.timestamp() - time.time()) + 1)
        self.advanced_to = to
        self.faults.set(wall_us=self.ahead_seconds * 1_000_000, boot_us=self.ahead_seconds * 1_000_000)

    def reset(self) -> None:
        """To the true time; no daemon may be running."""
        self.ahead_seconds = 0
        self.advance(self.now() - timedelta(seconds=1))
