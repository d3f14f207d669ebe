"""revenue - the three revenue rules of docs/reports/reports.md, for oracle.py. Every loss of the simulated year has an amount."""

import numpy as np
import pandas as pd

YEAR = 365 * 86400 * 10 ** 6
CLASSES = {"recovered": "kept", "lost": "lost"} | dict.fromkeys(("unclosed", "partly", "declined", "unreachable", "forgotten"), "at risk")


def standing_losses(facts, closings, now):
    """By case number. A loss outlasts a reopening, until the case is recovered."""
    closings = closings[closings.happened_at_us <= now]
    recovered = closings[closings.outcome.isin(("recovered", "partly"))].groupby("number").sequence.max()
    lost = closings[(closings.outcome == "lost") & (closings.sequence > closings.number.map(recovered).fillna(0))]
    return lost.groupby("number").agg(at=("happened_at_us", "first"), amount=("amount", "last")).join(
        facts.set_index("number")[["holder", "asked_at_us"]], how="inner")


def with_revenue(rows, losses, start, end):
    """Sets `kind` and `worth` for the cases of a period."""
    f = rows[rows.is_case].sort_values(["asked_at_us", "number"])
    kind = f.outcome.fillna("unclosed").map(CLASSES).mask(f.number.isin(losses.index), "lost")
    amount = f.number.map(losses.amount).fillna(f.amount)
    is_earlier = losses.asked_at_us < start
    losses = losses[(losses["at"] + YEAR > start) & (losses.asked_at_us < end) & ~(is_earlier & (losses["at"] >= end))]
    is_new = f.holder.map(losses.groupby("holder")["at"].min()) < f.asked_at_us

    def of_account(x, how):
        return x.groupby(f.holder).transform(how)

    value = of_account(f.value.where(kind.notna() & ~is_new), "last").fillna(of_account(f.value, "last"))
    others = kind.notna() & (kind != "lost") & ~is_new
    in_order = losses.sort_values("at")
    taken_before = f.number.map(in_order.groupby("holder").amount.cumsum() - in_order.amount)
    worth = (value * 0).mask((kind == "lost") & amount.notna(), np.minimum(amount, (value - taken_before).clip(lower=0)))
    room = (value - f.holder.map(losses.groupby("holder").amount.sum()).fillna(0)).clip(lower=0)
    claimed = of_account(amount.where(others), "sum")
    worth = worth.mask(others & amount.notna(), amount * (room / claimed).clip(upper=1))
    room = (room - claimed).clip(lower=0)

    deciding = of_account(kind, "last").mask(of_account(f.outcome.isna(), "any"), "at risk")
    decides = others & (kind == deciding) & ~f.holder.isin(losses.holder)
    has_share = decides & amount.isna()
    return rows.assign(kind=kind, worth=worth.mask(has_share, np.minimum(value / of_account(decides, "sum"), room / of_account(has_share, "sum"))))


def microseconds(day, zone):
    return pd.Timestamp(day, tz=zone).value // 1000
