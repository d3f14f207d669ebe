"""percentages - finds the percentages of a page or mail that a reader cannot work out from counts beside them."""

from __future__ import annotations

import html
import re

NUMBER = r"\d[\d,]*"
CHART_AXES = re.compile(r"<(svg|style)\b.*?</\1>", re.DOTALL)
INTERVALS = re.compile(r"\d+% to \d+%|\d+% or more|95% confidence")
# A headline repeats a tile, and the pilot's estimate and margin are no shares of anything counted.
EXEMPT = re.compile(r"<h1>.*?</h1>|Margin on that revenue \(\d+%\)|a margin of \d+%", re.DOTALL)
PLOTTED_BARS = re.compile(r'<tr class="plain"><th scope="row">with(out)? the pilot.*?</tr>')
BLOCK_START = re.compile(r"<(?:tr|p|dt|li|h2)\b")


def shares(text: str) -> set[int]:
    """The percentages that the text's counts give. An exact half may be rounded either way, and "about" allows for half an item."""
    found = set()
    for about, *counts in re.findall(rf"(about )?({NUMBER}) of ({NUMBER})", text):
        part, whole = (int(count.replace(",", "")) for count in counts)
        margin = 0.5 + (50 / whole if about else 0)
        found |= {percent for percent in range(101) if abs(percent - 100 * part / whole) <= margin}
    return found


def check_percentages(markup: str) -> int:
    """Returns how many it has checked. Counts must be in the same tile, row or paragraph."""
    for pattern in (CHART_AXES, EXEMPT, PLOTTED_BARS):
        markup = pattern.sub("", markup)
    checked = 0
    for block in BLOCK_START.split(markup):
        text = INTERVALS.sub("", html.unescape(re.sub(r"^[^<>]*>|<[^>]*>", " ", block)))
        text = re.sub(rf"Of the ({NUMBER}) who replied, ({NUMBER})", r"\2 of \1", " ".join(text.split()))
        percentages = [int(percent) for percent in re.findall(r"(\d+)%", text)]
        assert set(percentages) <= shares(text), f"no counts give the percentages in: {text}"
        checked += len(percentages)
    return checked
