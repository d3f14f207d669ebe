"""Every command reads a time to come in the same way, refuses an ambiguous one, and states what it understood."""

from __future__ import annotations

import subprocess
from datetime import UTC, datetime, timedelta

from harness.company import Company, complaint
from harness.core import CTL, Env


def test_commands_agree_on_spans_and_refuse_a_bare_hour(env: Env):
    company = Company(env).start(complaint("Abt", "ana"))
    commands = (("plan 1 --by ana --at", "at"), ("appointment 1 --by ana --at", "at"), ("commit 1 --by ana --what Refund --due", "due"),
                ("reschedule 1 --by ana --note Stock --due", "due"), ("refer 1 --by ana --to ben --what Repair --due", "due"),
                ("silence --by joe --reason Outage --territory EVA --until", "until"), ("away dan --until", "until"))
    hour = (datetime.now(UTC).hour + 5) % 24 or 1
    for command, key in commands:
        before = datetime.now(UTC) - timedelta(seconds=1)
        reply = company.ctl(*command.split(), "in 2h")
        understood = datetime.fromisoformat((reply[0] if isinstance(reply, list) else reply)[key])
        assert before <= understood - timedelta(hours=2) <= datetime.now(UTC), command
        done = subprocess.run([CTL, "-s", company.daemon.socket, *command.split(), f"{hour}h"], capture_output=True, text=True,
                              check=False, env={"TZ": "UTC"})
        assert done.returncode == 64, done
        assert f'write "{hour:02}:00" for a time of day, or "in {hour}h" for a duration' in done.stderr, done

    repeated = ("commit", 1, "--by", "ana", "--what", "Voucher", "--due", "2d", "--key", "k")
    first, again = company.ctl(*repeated), company.ctl(*repeated)
    assert again["repeated"] and again["due"] == first["due"]
    days = {(at + timedelta(days=14)).date().isoformat() for at in (before, before + timedelta(hours=1))}
    assert company.ctl("improvement", "add", "--title", "Invoices", "--cause", "billing", "--owner", "joe", "--due", "2w")["due"] in days
