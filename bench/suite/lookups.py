"""The cost of an account table: CPU per response, memory, and the time of a reload."""

from __future__ import annotations

import random
import time

from harness.core import answers

from .context import Bench, Running
from .figures import Figures, Results, add_cost, say
from .processes import reached

# Rows, and the responses: as in the other parts, or the shortest possible ones, in which the lookup weighs most.
LOADS = ((1_000, "typical"), (100_000, "typical"), (100_000, "minimal"))
WORDS = ("Hotel", "Café", "The", "Royal", "Müller", "St Mary's", "Kitchen", "Grill", "Academy", "Park", "&", "Sons", "Ltd", "GmbH")
SYLLABLES = ("ba", "ker", "lo", "ma", "ri", "son", "ton", "vi", "well", "do")
SETTINGS = {
    "lookups": ({"file": "accounts.csv", "match": {"account": "Account Name"},
                 "fields": {"account_manager": "Account Manager", "value": {"at": "Revenue", "type": "number", "unit": "EUR"}}},),
    "routes": ({"when": "exists account_manager", "owner": "field:account_manager"}, {"when": "exists territory", "owner": "territory"},
               {"owner": "joe"})}
SOURCE = {"source": {"fields": {"account": "account.name"}}}


def account_names(count: int) -> list[str]:
    """Each has a made-up surname of its own."""
    chance = random.Random(count)
    return [" ".join([*chance.sample(WORDS, 3), "".join(SYLLABLES[int(digit)] for digit in str(number)).title()]) for number in range(count)]


def export(names: list[str], revenue: int) -> str:
    """As a CRM exports it, with columns that are not read."""
    rows = (f'{number},{name},{("Ana Lima", "ben@example.com")[number % 2]},"€{revenue + number:,}.00",{number} High Street,Leeds,2024-05-17\n'
            for number, name in enumerate(names))
    return "Account No,Account Name,Account Manager,Revenue,Street,City,Customer Since\n" + "".join(rows)


def consume(b: Bench, topic: str, records: int, files: dict, figures: Figures) -> Running:
    """Measures from the moment when the daemon is ready, so the table's load counts only for the reload."""
    daemon = b.daemon(topic, files=files | {"sources.d/survey.conf": SOURCE})
    before = daemon.cpu_seconds()
    seconds = reached(daemon, lambda: daemon.responses('outcome="satisfied"'), records)
    figures.add(cpu_after_start=(daemon.cpu_seconds() - before) / records * 1e5, seconds_in_all=seconds)
    return daemon


def responses_make(count: int, kind: str, names: list[str]) -> list[dict]:
    """Nine in ten responses have a row. All are satisfied, and routed for their score."""
    chance = random.Random(1)
    models = answers(300) if kind == "typical" else [{"customer": {}, "answers": {}, "account": {"territory": "UKI"}}]
    made = []
    for i in range(count):
        model = models[i % len(models)]
        scores = {"nps": 9, "csat": 5} if "csat" in model["answers"] else {"nps": 9}
        made.append(model | {"response_id": f"r{i}", "customer": model["customer"] | {"id": f"c{i}"}, "answers": model["answers"] | scores,
                             "account": model["account"] | {"name": chance.choice(names) if i % 10 else f"Stranger {i}"}})
    return made


def measure_load(b: Bench, size: int, kind: str) -> tuple[Figures, Figures]:
    records, topic, names = 300_000 // b.divisor, b.topic(f"accounts-{size}-{kind}"), account_names(size)
    b.kafka.produce(topic, responses_make(records, kind, names))
    empty, without, ours = b.topic(f"no-accounts-{size}-{kind}"), Figures(), Figures()
    table = {"closedloopd.conf": SETTINGS, "accounts.csv": export(names, 1000)}
    for _ in range(b.rounds):
        for figures, files in (without, {}), (ours, table):
            daemon = consume(b, topic, records, files, figures)
            add_cost(figures, f"{size:,} accounts" if files else "no lookup", records, daemon.stop(), figures.median("seconds_in_all"))

            daemon = b.daemon(empty, files=files | {"sources.d/survey.conf": SOURCE})
            time.sleep(3)
            figures.add(rss=daemon.rss_mb())
            if files:
                (daemon.config.parent / "accounts.csv").write_text(export(names, 2000), encoding="utf-8")
            began = time.monotonic()
            daemon.client.ctl("reload")
            figures.add(reload_ms=(time.monotonic() - began) * 1e3)
            daemon.stop()
    ours.add(more_rss=max(ours.median("rss") - without.median("rss"), 0))
    say(f"{size:,} accounts: {ours.median('more_rss'):.1f} MB more, reloaded in {ours.median('reload_ms'):.0f} ms")
    return without, ours


def measure_lookups(b: Bench) -> Results:
    return {f"lookup {size} {kind}": measure_load(b, size, kind) for size, kind in LOADS}
