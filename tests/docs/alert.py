"""alert - draws docs/images/alert.svg, the alert on a phone, from the words in its <desc>. tests/unit/test_wording.c insists that these
are what the program says."""

import re
import textwrap
from html import escape, unescape

WIDTH, MARGIN, LINE = 310, 34, 20
PLAIN = 'font-size="14"'
STYLES = (                              # what a line looks like, its style, and how many characters fit into the screen
    (r"closedloopctl ", 'font-size="11.5" font-family="monospace" fill="#0550ae"', 36),
    (r"“", 'font-size="14" font-style="italic" fill="#57606a"', 33),
    (r"", PLAIN, 34),
)


def drawn(svg: str) -> str:
    words = re.search(r"<desc>\n(.*?)\n</desc>", svg, re.DOTALL)[1]
    rows, y = [], 92
    for number, line in enumerate(textwrap.dedent(unescape(words)).splitlines()):
        style, fits = next((style, fits) for begin, style, fits in STYLES if re.match(begin, line))
        if number == 0:
            style, fits = 'font-size="15.5" font-weight="bold"', 28
        wrapped = textwrap.wrap(line, fits, break_on_hyphens=False)
        if line.startswith("“"):
            rows.append(f'<rect x="{MARGIN}" y="{y - 15}" width="3" height="{LINE * len(wrapped)}" fill="#d0d7de"/>')
        for part in wrapped:
            rows.append(f'<text x="{MARGIN + 10 * line.startswith("“")}" y="{y}" {style}>{escape(part, quote=False)}</text>')
            y += LINE
        y += 7
    return f"""<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {WIDTH} {y + 52}" font-family="Helvetica, Arial, sans-serif" fill="#1f2328">
<desc>
{words}
</desc>
<rect x="4" y="4" width="{WIDTH - 8}" height="{y + 44}" rx="34" fill="#1f2328" stroke="#8c959f"/>
<rect x="14" y="14" width="{WIDTH - 28}" height="{y + 24}" rx="25" fill="#eaeef2"/>
<rect x="{WIDTH / 2 - 32:g}" y="23" width="64" height="9" rx="4.5" fill="#1f2328"/>
<rect x="22" y="62" width="{WIDTH - 44}" height="{y - 62}" rx="14" fill="#fff"/>
{chr(10).join(rows)}
</svg>
"""
