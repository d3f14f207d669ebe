"""Every figure, interval and chart, worked out from the views with statsmodels, SciPy and pandas. It shares no code with the
service. Each function gives the part of a verb's JSON answer that is numbers."""

from __future__ import annotations

import sqlite3
from copy import copy
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd
from revenue import microseconds, standing_losses, with_revenue
from scipy import optimize, special, stats
from statsmodels.duration.survfunc import SurvfuncRight
from statsmodels.regression.linear_model import OLS
from statsmodels.stats.proportion import proportion_confint
from statsmodels.stats.weightstats import DescrStatsW

Z, WEEK, DAY = stats.norm.ppf(0.975), 7 * 86400, pd.Timedelta(days=1)
NEVER = 2 ** 31 - 1
Json = dict[str, Any]


def estimate(n: int, value: float = np.nan, low: float = np.nan, high: float = np.nan) -> Json:
    return {"n": n, "value": value, "low": low, "high": high}


def share(x: pd.Series) -> Json:
    return estimate(len(x), x.mean(), *proportion_confint(x.sum(), len(x), method="wilson"))


def mean(x: pd.Series) -> Json:
    """SciPy's own quantile of t is right to 1e-8 only; its distribution function is exact."""
    half = optimize.brentq(lambda t: special.stdtr(len(x) - 1, t) - 0.975, 1, 20, xtol=1e-14) * DescrStatsW(x).std_mean
    return estimate(len(x), x.mean(), x.mean() - half, x.mean() + half)


def total(x: pd.Series) -> Json:
    return estimate(len(x), x.sum())


def median(seconds: pd.Series, has_ended: pd.Series) -> Json:
    """Where the curve, and each end of its band, first comes down to a half."""
    curve = SurvfuncRight(seconds.to_numpy(), has_ended.to_numpy(int))
    error = Z * np.nan_to_num(curve.surv_prob_se)
    return estimate(len(seconds), *(next(iter(curve.surv_times[curve.surv_prob + off <= 0.5 + 1e-10]), np.nan) for off in (0, -error, error)))


class Views:
    def __init__(self, store: Path, now: int, zone: str, at_least: int) -> None:
        db = sqlite3.connect(store)
        self.facts, self.followed, self.days = (pd.read_sql(f"SELECT * FROM {view}", db, parse_dates=["day"]).fillna(np.nan)
                                                for view in ("v_fact", "v_followed", "v_day"))
        self.calls = pd.read_sql("SELECT customer, event, minutes, happened_at_us FROM v_case_event JOIN v_case ON number = case_number "
                                 "WHERE event IN ('contact', 'attempt') AND case_number || ' ' || sequence NOT IN "
                                 "(SELECT case_number || ' ' || undoes FROM v_case_event WHERE event = 'undo')", db)
        deadlines = pd.read_sql("SELECT d.*, department, territory, rule, source, cause FROM v_deadline d "
                                "JOIN v_fact ON number = case_number", db).fillna(np.nan)
        cases = pd.read_sql("SELECT number, customer FROM v_case", db).set_index("number").customer
        self.reopened = pd.read_sql("SELECT case_number, outcome, closed_at_us, ended_at_us FROM v_resolution "
                                    "WHERE closed_at_us IS NOT NULL AND ended_at_us IS NOT NULL", db, index_col="case_number")
        self.closings = pd.read_sql("SELECT case_number AS number, sequence, happened_at_us, outcome, amount FROM v_case_event "
                                    "WHERE event = 'close' ORDER BY sequence", db)
        db.close()
        # Nobody is erased in this year, and all customer IDs are in lower case.
        self.facts["holder"] = self.facts.account_key.fillna(self.facts.number.map(cases)).fillna(-self.facts.number).astype(str)
        self.followed["holder"] = self.followed.case_number.map(self.facts.set_index("number").holder)
        self.reads_all = True       # The reader may read every case, as the administrator does.
        self.now, self.at_least, self.zone = now * 10 ** 6, at_least, zone
        self.today = pd.Timestamp(now, unit="s", tz=zone).tz_localize(None).normalize()
        for f in self.facts, deadlines:
            f["day"] = pd.to_datetime(f.asked_at_us, unit="us", utc=True).dt.tz_convert(zone).dt.tz_localize(None).dt.normalize()
            f["week"], f["month"], f["year"] = (f.day - f.day.dt.weekday * DAY).dt.strftime("%F"), f.day.dt.strftime("%Y-%m"), f.day.dt.strftime("%Y")
        # One row for each case and one for each deadline, so that both are selected and grouped alike.
        rows = pd.concat([self.facts.assign(is_case=True), deadlines.assign(is_case=False)], ignore_index=True)
        self.promised = rows[rows["mode"].isin(("live", "too-old"))]

    # ---- report

    def least(self, key: str) -> int:
        return 20 if key == "confirmed" else self.at_least

    def samples(self, rows: pd.DataFrame) -> Json:
        f, d = rows[rows.is_case], rows[~rows.is_case & rows.waived_at_us.isna()]
        reached, met = f.reached_at_us.notna(), d.met_at_us.notna()
        decided, own = met | (d.due_at_us < self.now), d.counts_for_rep == 1
        in_time = d.met_at_us <= d.due_at_us
        again = f[f.second_at_us > f.reached_at_us]
        won, lost = f.outcome == "recovered", f.outcome == "lost"

        def waits(x: pd.Series) -> Json:
            return median(x, met[x.index])

        return {"in_time": (share, in_time[decided]), "in_time_own": (share, in_time[decided & own]),
                "wait": (waits, (d.met_at_us.fillna(self.now) - d.asked_at_us) // 10 ** 6),
                "working_wait": (waits, d.worked_seconds.where(met, NEVER)[decided & (met | own)]),
                "resolution": (lambda x: median(x, f.closed_at_us.notna()[x.index]),
                               ((f.closed_at_us.fillna(self.now) - f.asked_at_us) // 10 ** 6)[reached]),
                "recovery": (share, won[won | lost | (f.outcome == "partly")]),
                "confirmed": (share, f.confirmed[reached].dropna() == 1),
                "second_score": (mean, again.second_score), "score_change": (mean, again.second_score - again.score),
                **{key: (total, (f.worth * counts)[f.kind.notna()].dropna())
                   for key, counts in (("kept", won), ("at_risk", f.kind == "at risk"), ("lost", f.kind == "lost"), ("cost", ~won))}}

    def figures(self, f: pd.DataFrame) -> Json:
        reached = f.reached_at_us.notna()
        withheld = ("kept", "lost", "cost") if 0 < len(self.samples(f)["recovery"][1]) < self.at_least else ()
        return {"cases": f.is_case.sum(), "excused": f.waived_at_us.count(), "delayed": f.is_delayed.sum(),
                "claimed": reached.sum(), "sampled": f.sampled_at_us[reached].count(),
                **{key: how(x) if (len(x) >= self.least(key) and key not in withheld) or (how is total and self.reads_all) else estimate(len(x))
                   for key, (how, x) in self.samples(f).items()}}

    def groups(self, f: pd.DataFrame, by: str) -> list[Json]:
        groups = [{"name": None if name == "~" else name, **self.figures(rows)} for name, rows in f.groupby(f[by].fillna("~"))]
        for key, (how, _) in self.samples(f).items():
            shown = [each for each in groups if not np.isnan(each[key]["value"])]
            if by == "rep" and (key == "confirmed" or not self.reads_all) and how in (share, mean, total) and shown and sum(each[key]["n"] > 0 for each in groups) - len(shown) == 1:
                second = min(shown, key=lambda each, key=key: each[key]["n"])
                for hidden in (key, "kept", "lost", "cost") if key == "recovery" else (key,):
                    second[hidden] = estimate(second[hidden]["n"])
        return [each for each in groups if each["cases"]]

    def figures_as_of(self, first: str, last: str, days_ago: int) -> Json:
        then, f = copy(self), self.promised
        then.now -= days_ago * 86400 * 10 ** 6
        times = "reached_at_us", "second_at_us", "met_at_us", "waived_at_us"
        closed = self.reopened[(self.reopened.closed_at_us <= then.now) & (self.reopened.ended_at_us > then.now)]
        f = f.assign(**{name: f.number.map(closed[name]).fillna(f[name]) for name in ("outcome", "closed_at_us")})
        then.promised = f.assign(**{name: f[name].mask(f[name] > then.now) for name in times},
                                 **{name: f[name].mask(f.closed_at_us > then.now) for name in ("outcome", "closed_at_us")})
        return then.figures(then.period(first, last))

    def period(self, first: Any, last: Any) -> pd.DataFrame:
        return with_revenue(self.promised[self.promised.day.between(first, last)], standing_losses(self.facts, self.closings, self.now),
                            microseconds(first, self.zone), microseconds(pd.Timestamp(last) + DAY, self.zone))

    def report(self, first: str, last: str, step: str) -> Json:
        f = self.period(first, last)
        causes = sorted((g for g in self.groups(f, "cause") if g["name"]), key=lambda g: -g["cost"]["value"])
        return {"all": self.figures(f), "causes": causes, "costs": {"points": [g["cost"] for g in causes]},
                "course": {"points": [g["in_time"] for g in self.groups(f, step)]}}

    # ---- pilot and baseline

    def gauges(self) -> dict[str, pd.DataFrame]:
        f = self.followed
        wait = ((f.reached_at_us - f.asked_at_us) / 1e6).fillna(WEEK).clip(upper=WEEK)
        known = {"in_time": ((f.reached_at_us <= f.promised_at_us) * 1.0, f.promised_at_us), "wait": (wait, f.asked_at_us + WEEK * 10 ** 6),
                 "second_score": (f.second_score, f.ends_at_us), "kept": (f.kept, f.ends_at_us)}
        return {key: f.assign(y=y)[(at <= self.now) & y.notna()] for key, (y, at) in known.items()}

    def starts(self) -> pd.Series:
        return self.followed[self.followed["mode"] == "live"].groupby("unit").day.min()

    def difference(self, f: pd.DataFrame, cuts: pd.Series, ends: Json, least: int) -> Json:
        """A regression for each unit. Of one alone its robust error is the interval; several share control customers, so each
        customer's weights in them are added up."""
        control = f.unit.isin(self.followed[self.followed["mode"] == "control"].unit)
        fits, sizes, weights, first = [], [], pd.Series(0.0, f.index), []
        for unit, cut in cuts.items():
            rows = f[((f.unit == unit) | control) & (f.day < ends.get(unit, self.today + DAY))]
            live, since = (rows.unit == unit) * 1.0, (rows.day >= cut) * 1.0
            if (live * since).sum() >= self.at_least and ((1 - live) * since).sum() >= least:
                fits.append(OLS(rows.y.to_numpy(), np.column_stack([live * 0 + 1, live, since, live * since])).fit(cov_type="HC2"))
                sizes.append((live * since).sum())
                weights[rows.index] += sizes[-1] * fits[-1].model.pinv_wexog[3]
                first.append(cut)
        if sum(sizes) < least:
            return {"difference": estimate(0)}
        base, live, since, effect = np.average([fit.params for fit in fits], axis=0, weights=sizes)
        used = f[weights != 0]
        spread = used.groupby([used.unit.mask(control, ""), used.day >= used.unit.map(cuts).fillna(min(first))]).y.transform("var")
        error = fits[0].bse[3] if len(fits) == 1 else np.sqrt((weights ** 2 * spread).sum()) / sum(sizes)
        return {"difference": estimate(sum(sizes), effect, effect - Z * error, effect + Z * error),
                "control": {"before": {"value": base}, "since": {"value": base + since}},
                "live": {"before": {"value": base + live}, "since": {"value": base + live + since + effect}}}

    def pilot(self, rate: float, minutes: float, margin: float) -> Json:
        starts, gauges, first = self.starts(), self.gauges(), self.followed.day.min()
        figures = []
        for f, least in zip(gauges.values(), (30, 30, 30, 100)):
            shadow = f[~f.unit.isin(self.followed[self.followed["mode"] != "shadow"].unit)]
            sides = {"before": shadow.y[shadow.day < starts.min()], "since": shadow.y[shadow.day >= starts.min()]}
            figures.append({**self.difference(f, starts, {}, least),
                            "drift": self.difference(f, (first + (starts - first) / 2).dt.floor("D"), dict(starts), least)["difference"],
                            "shadow": {side: {"n": len(y), "value": y.mean() if len(y) >= self.at_least else np.nan} for side, y in sides.items()}})
        live, effect = gauges["kept"][lambda f: f.day >= f.unit.map(starts)], figures[-1]["difference"]
        if live.empty:
            return {"figures": figures, "roi": {"net": estimate(0)}}
        by_account = live.sort_values("asked_at_us").groupby("holder").value
        shares = by_account.transform("last") / by_account.transform("size")
        kept, cost = shares[live.kept == 1].sum(), (live.minutes + live.untimed * minutes).sum() / 60 * rate
        gain = {key: effect[key] * shares.sum() * margin for key in ("value", "low", "high")}
        closes = live[live.kept == 1].merge(self.facts[self.facts.outcome == "recovered"], left_on="case_number", right_on="number", suffixes=("", "_"))
        more = (closes.worth - closes.value)[closes.closed_at_us.between(closes.asked_at_us, closes.ends_at_us)].loc[lambda x: x > 0]
        won = more.sum() if len(more) >= self.at_least else np.nan
        gain["high"] += np.nan_to_num(won) * margin
        return {"figures": figures,
                "roi": {"won": {"n": len(more), "value": won}, "kept": {"n": len(live), "value": kept}, "anyway": {"value": kept - effect["value"] * shares.sum()}, "gain": gain,
                        "cost": {"value": cost}, "net": {key: each - cost for key, each in gain.items()},
                        "break_even": {"value": np.ceil(cost / shares.mean() / margin)}}}

    def baseline(self) -> Json:
        before = {key: (share if key in ("in_time", "kept") else mean, f[f.day < self.starts().min()]) for key, f in self.gauges().items()}
        return {"figures": [{"all": how(f.y), "can_see": {"value": (Z + stats.norm.ppf(0.8)) * f.y.std() * np.sqrt(4 / (len(f) / 2))}}
                            for how, f in before.values()],
                "units": [{"name": unit, **{key: how(f.y[f.unit == unit]) for key, (how, f) in before.items()}}
                          for unit in sorted(set(self.followed.unit))]}

    # ---- chart

    def series(self, unit: str, cause: str | None) -> pd.DataFrame:
        """Causes are counted anew from the cases, not taken from the service's own counts."""
        days = self.days[(self.days.kind == "unit") & (self.days.name == unit)].set_index("day")[["answers", "unhappy"]]
        if not cause:
            return days[days.index < self.today]
        closed = self.promised[(self.promised.unit == unit) & self.promised.is_case & self.promised.cause.notna()]
        days = days.assign(unhappy=closed[closed.cause == cause].groupby("day").size()).fillna(0)
        return days[(days.index >= closed.day.min()) & (days.index < self.today - 7 * DAY)]

    def laney(self, unit: str, cause: str | None) -> Json:
        points, gathered = [], np.zeros(2)
        for day in self.series(unit, cause).sort_index(ascending=False).to_numpy():
            gathered = gathered + day
            if gathered[0] >= (100 if cause else 20):
                points, gathered = [gathered, *points], np.zeros(2)
        n, count = np.array(points[-61:]).T

        def sigma(centre: float, size: Any) -> Any:
            return (stats.poisson.std(centre * size) if cause else stats.binom.std(size, centre)) / size

        def line(which: Any) -> tuple[float, float]:
            centre = count[which].sum() / n[which].sum()
            return centre, max(1, np.abs(np.diff(((count / n - centre) / sigma(centre, n))[which])).mean() / 1.128)

        def limits(centre: float, reach: float) -> Any:
            """So many sigmas; where counts are lopsided, as far as the likelihood ratio is as large."""
            def beyond(x: float, size: float) -> float:
                return 2 * size * (x * np.log(x / centre) + (centre - x if cause else (1 - x) * np.log((1 - x) / (1 - centre)))) - reach ** 2
            return np.max([centre + reach * sigma(centre, n), 2 / n,
                           [optimize.brentq(beyond, centre, 1 - 1e-9, args=(size,), xtol=1e-14) for size in n]], axis=0)

        earlier = np.arange(len(n)) < len(n) - 1
        centre, wider = line(earlier)
        centre, wider = line(earlier & (count / n <= limits(centre, 4.5 * wider)))
        letter = "u" if cause else "p"
        return {"cause": cause, "kind": f"Laney {letter}'" if wider > 1 else letter,
                "plot": {"centre": centre, "points": [{"n": size, "value": x, "high": high, "is_marked": x > high}
                                                      for size, x, high in zip(n, count / n, limits(centre, 3 * wider))]}}

    def xmr(self, unit: str) -> Json:
        monday = self.today - self.today.weekday() * DAY
        f = self.period(monday - 26 * 7 * DAY, monday - DAY)
        x = pd.Series([group["wait"]["value"] for group in self.groups(f[f.unit == unit], "week")])
        reach = 3 * x.diff().abs().mean() / 1.128
        return {"kind": "XmR", "plot": {"centre": x.mean(), "points": [
            {"value": each, "low": max(0, x.mean() - reach), "high": x.mean() + reach, "is_marked": abs(each - x.mean()) > reach} for each in x]}}

    def chart(self, unit: str, causes: list[str]) -> Json:
        of_cases = [self.xmr(unit), *(self.laney(unit, cause) for cause in causes)] if unit in set(self.promised.unit) else []
        return {"charts": [self.laney(unit, None), *of_cases]}

    def shift(self, unit: str, cause: str | None, days: tuple[str, str]) -> Json:
        (first, last), series, f = map(pd.Timestamp, days), self.series(unit, cause), self.facts
        spans = {"before": series[first - 28 * DAY:first - DAY], "during": series[first:last], "after": series[last + DAY:last + 28 * DAY]}
        cases = f.number[(f.unit == unit) & f.day.between(first, last) & ((f.cause == cause) | (not cause))]
        return {**{key: span.unhappy.sum() / span.answers.sum() for key, span in spans.items()}, "cases": [{"number": each} for each in cases]}
