"""What came of a drill, as figures and a verdict."""
from __future__ import annotations

import dataclasses
from typing import Any

import year
from faults import FAULTS, Episode
from payers import LIMITS_MS, VIEWS, Second
from watcher import Chart, Watcher

AIMS = {"payments": 0.99999, "all": 0.999999}
NO_MAJORITY = ("power-loss", "NoQuorum", "InDoubt", "DiskInDoubt", "AccessUnread", "BackupHistoryChanged")  # then requests may fail


def events(seconds: dict[int, Second], episodes: list[Episode], watcher: Watcher) -> list[dict[str, Any]]:
    views = [("payments", "library", limit) for limit in LIMITS_MS]
    rows = []
    for episode, span in zip(episodes, year.spans(seconds, episodes, views[0])):
        its = [seconds[at] for at in span if at in seconds]
        rows.append({"fault": episode.fault, "node": episode.node, "at_s": episode.began - min(seconds), "lasted_s": episode.ended - episode.began,
                     "longest_gap_ms": round(max((second.gap_ms for second in its), default=0)), "failed": sum(second.failed for second in its),
                     "lost_s": [year.cost(seconds, span, view) for view in views], "alerts": watcher.fired(episode.began, episode.ended + 2),
                     "remark": episode.remark or FAULTS[episode.fault].text})
    return rows


def verdict(seconds: dict[int, Second], rows: list[dict[str, Any]], lost: set[str], doubled: set[str], troubles: list[str]) -> dict[str, Any]:
    problems = [f"{len(accounts)} accounts {what}, such as {min(accounts)}" for accounts, what in
                ((lost, "are missing an acknowledged transfer"), (doubled, "have postings that no response accounts for")) if accounts] + troubles
    failed = sum(second.failed for second in seconds.values())
    if unexcused := failed - sum(row["failed"] for row in rows if row["fault"] in NO_MAJORITY):
        problems.append(f"{unexcused} requests failed while a majority of data centres was available")
    posted, gap = sum(second.posted for second in seconds.values()), round(max(second.gap_ms for second in seconds.values()))
    return {"verdict": "failed" if problems else "passed", "problems": problems, "transfers": posted, "failed": failed, "longest_gap_ms": gap,
            "accounts_with_lost": len(lost), "accounts_with_doubled": len(doubled), "events": rows,
            "summary": f"{len(rows)} faults, {posted:,} transfers: {'some' if lost else 'none'} lost, {'some' if doubled else 'none'} duplicated, "
                       f"{failed:,} requests failed; longest gap {gap:,} ms"}


def yearly(seconds: dict[int, Second], episodes: list[Episode], rates: dict[str, year.Rate]) -> dict[str, Any]:
    views = []
    for view in VIEWS:
        lost = year.lost_seconds(seconds, episodes, rates, view)
        views.append({"requests": view[0], "client": view[1], "within_ms": view[2], "good": 1 - year.share_bad(seconds, set(seconds), view),
                      "lost_s": lost, "available": max(0, 1 - sum(lost.values()) / year.YEAR_S), "aim": AIMS[view[0]]})
    return {"year": views, "rates": {name: dataclasses.asdict(rate) for name, rate in rates.items()},
            "unshown_s": sum(rate.a_year * rate.lasts_s for name, rate in rates.items() if name not in year.INJECTED)}


def client_charts(seconds: dict[int, Second]) -> list[Chart]:
    def quantile(share: float) -> list[tuple[float, float]]:
        return [(at + 0.5, sorted(second.took_ms)[int(share * len(second.took_ms))] / 1000) for at, second in ordered if second.took_ms]
    ordered = sorted(seconds.items())[:-1]  # the last is not whole
    return [Chart("Payments booked per second", "none", 1, {"booked": [(at + 0.5, second.posted) for at, second in ordered]}),
            Chart("Payment latency from the scheduled start", "s", 1, {"p50": quantile(0.5), "p99": quantile(0.99)})]
