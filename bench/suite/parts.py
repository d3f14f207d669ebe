"""The table of parts."""

from collections.abc import Callable

from . import cluster, counts, latency, loads, lookups, offline, queries, scale, summaries, throughput
from .context import Bench
from .figures import Pair, Results

# In the order in which they run. A part returns named results, or one pair, which gets the part's name.
PARTS: dict[str, Callable[[Bench], Pair | Results]] = {
    # These come first: a child's peak memory is never below that of this process, which grows.
    "rehearse": offline.measure_rehearsals,
    "assess": offline.measure_assessments,
    "counts": counts.compare_counts,
    "consume": lambda b: throughput.measure_against(b, "consume", throughput.measure_consume),
    "post": lambda b: throughput.measure_against(b, "post", throughput.measure_post),
    "backlog": lambda b: throughput.measure_against(b, "backlog", throughput.measure_backlog),
    "history": lambda b: throughput.measure_against(b, "history", throughput.measure_history),
    "ranges": throughput.measure_ranges,
    "lookups": lookups.measure_lookups,
    "formats": throughput.measure_formats,
    "search": queries.measure_search,
    "lists": queries.measure_lists,
    "team": queries.measure_team,
    "accounts": queries.measure_accounts,
    "scores": queries.measure_scores,
    "migration": scale.measure_migration,
    "lanes": queries.measure_lanes,
    "latency": latency.measure_latencies,
    "idle": scale.measure_idle,
    "mixed": scale.measure_mixed,
    "cases": scale.measure_cases,
    "rungs": scale.measure_rungs,
    "summaries": summaries.measure_summaries,
    "channels": lambda b: scale.measure_channels(b, is_shared=False),
    "reload": scale.measure_reload,
    "reads": lambda b: loads.measure_reads(b, 1000, loads.READS),
    "polls": lambda b: loads.measure_reads(b, 300, loads.POLLS),
    "reports": loads.measure_reports,
    "page": loads.measure_page,
    "audit": loads.measure_audit,
    "fetch": loads.measure_fetch,
    # With PostgreSQL:
    "instances": cluster.measure_instances,
    "takeover": cluster.measure_takeover,
    "spread": lambda b: scale.measure_channels(b, is_shared=True),
    "due": cluster.measure_due,
    "flat": cluster.measure_flat,
    "queries": queries.measure_queries,
}
