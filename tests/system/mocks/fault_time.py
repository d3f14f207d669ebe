"""fault_time - builds fault_time.c, and tells the processes that preload it what to believe and wait for."""

import mmap
import struct
import subprocess
from datetime import UTC, datetime, timedelta
from pathlib import Path
from zoneinfo import ZoneInfo

# Without this topic setting, a broker refuses the records of a producer whose clock runs ahead.
FUTURE_RECORDS = {"message.timestamp.after.max.ms": 30 * 86400 * 1000}


def next_monday(zone: str) -> datetime:
    """10:00 on the next Monday: a start that does not depend on the machine's weekday or hour."""
    today = datetime.now(ZoneInfo(zone)).replace(hour=10, minute=0, second=0, microsecond=0)
    return today + timedelta(days=7 - today.weekday())


class Faults:
    """The library and the shared file are made in the folder. A process takes part if it is started with `environment`."""

    PLACES = ("wall_us", "boot_us", "is_synchronised", "hangs_sync", "hangs_loop", "timesync_at")

    def __init__(self, folder: Path, name: str = "wish"):
        library, wish = folder / "fault_time.so", folder / name
        subprocess.run(["gcc", "-shared", "-fPIC", "-O1", "-D_GNU_SOURCE", "-o", library, Path(__file__).with_suffix(".c")], check=True)
        wish.write_bytes(bytes(8 * len(self.PLACES)))
        with open(wish, "r+b") as file:
            self.map = mmap.mmap(file.fileno(), 0)
        self.environment = {"LD_PRELOAD": str(library), "FAULT_TIME": str(wish)}

    def set(self, **wishes: float) -> None:
        """All in one write, so that two clocks move together."""
        data = bytearray(self.map)
        for name, value in wishes.items():
            struct.pack_into("q", data, 8 * self.PLACES.index(name), int(value))
        self.map[:] = data

    def run_ahead(self, lead: timedelta) -> None:
        """Both clocks are so far ahead of the real ones, as if that time had passed."""
        microseconds = lead / timedelta(microseconds=1)
        self.set(wall_us=microseconds, boot_us=microseconds, is_synchronised=1)

    def run_to(self, instant: datetime) -> None:
        """The shifted clocks move in whole seconds, so they may show up to one second less."""
        self.run_ahead(instant - datetime.now(UTC))

    def clock(self, seconds: float) -> None:
        """The wall clock is wrong by so much from now on."""
        self.set(wall_us=seconds * 1_000_000)
