"""Writes random histories beside the scenarios' configurations, optionally with the daily summary turned off."""

import re
from pathlib import Path

CONFIGS = Path(__file__).resolve().parent / "config"


def history_write(path, text, without_summary):
    if not path.with_name("config").exists():
        path.with_name("config").symlink_to(CONFIGS)
    path.write_text(re.sub(r"(?m)^config \S+", r"\g<0> daily_summary=no", text) if without_summary else text, encoding="utf-8")
