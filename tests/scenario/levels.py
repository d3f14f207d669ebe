"""Writes random histories beside the scenarios' configurations, optionally at another compatibility level."""

import re
from pathlib import Path

CONFIGS = Path(__file__).resolve().parent / "config"


def history_write(path, text, level):
    if not path.with_name("config").exists():
        path.with_name("config").symlink_to(CONFIGS)
    path.write_text(re.sub(r"(?m)^config \S+", rf"\g<0> compatibility={level}", text) if level else text, encoding="utf-8")
