"""The report of a drill as one page that needs nothing else."""
from __future__ import annotations

import math
from collections.abc import Iterable, Sequence
from html import escape
from typing import Any

from watcher import Chart

LEFT, WIDTH, TOP, HEIGHT = 64, 1120, 26, 64
COLOURS = ("#0072b2", "#d55e00", "#009e73", "#cc79a7", "#e69f00", "#56b4e9", "#000")
STYLE = """body{font:15px/1.45 system-ui,sans-serif;max-width:1200px;margin:2em auto;padding:0 1em;color:#1c1c1c;background:#fff}
table{border-collapse:collapse;display:block;overflow-x:auto}td,th{padding:.2em .7em;border-bottom:1px solid #ddd;text-align:left;vertical-align:top}
td:first-child{white-space:nowrap}.n{text-align:right;font-variant-numeric:tabular-nums}.passed{color:#00694d}.failed{color:#b3261e}
h3{font-size:14px;margin:.8em 0 0}h3 span{font-weight:400;margin-left:1em}svg{display:block;font-size:11px}"""


def table(head: Sequence[str], rows: Iterable[Sequence[object]]) -> str:
    def cell(value: object) -> str:
        if isinstance(value, (int, float)):
            return f'<td class="n">{value:,.{2 if isinstance(value, float) else 0}f}'
        return f"<td>{escape(str(value))}"
    lines = ["".join(f"<th>{escape(name)}" for name in head), *("".join(map(cell, row)) for row in rows)]
    return "<table><tr>" + "\n<tr>".join(lines) + "</table>"


def amount(value: float, unit: str) -> str:
    if unit == "s":
        return f"{value * 1000:.3g} ms" if 0 < value < 1 else f"{value:.3g} s"
    scale, prefix = next(((scale, prefix) for scale, prefix in ((1e9, "G"), (1e6, "M"), (1e3, "k")) if value >= scale), (1, ""))
    return f"{value / scale:.3g} {prefix}" + {"bytes": "B", "Bps": "B/s", "d": "days"}.get(unit, "")


def draw(chart: Chart, report: dict[str, Any], began: float) -> str:
    values = [value for line in chart.lines.values() for _, value in line]
    most = max(values, default=0) or 1
    logarithmic = chart.unit == "s" and 0 < min(values, default=0) < most / 50
    least = min(values) if logarithmic else min([0, *values])

    def x(seconds: float) -> float:
        return round(LEFT + WIDTH * seconds / float(report["seconds"]), 1)

    def y(value: float) -> float:
        share = math.log(value / least) / math.log(most / least) if logarithmic else (value - least) / (most - least)
        return round(TOP + HEIGHT * (1 - share), 1)
    parts, legend = [], ""
    for number, event in enumerate(report["events"]):
        left, right = x(event["at_s"]), x(event["at_s"] + event["lasted_s"])
        label = escape(event["fault"]) if len(report["events"]) <= 20 else number + 1
        parts.append(f'<rect x="{left}" y="{TOP}" width="{right - left:.1f}" height="{HEIGHT}" fill="#f3ead7">'
                     f'<title>{escape(event["fault"])}, {escape(event["node"])}</title></rect>'
                     f'<text x="{(left + right) / 2:.1f}" y="{11 + 11 * (number % 2)}" text-anchor="middle" fill="#6b5b36">{label}</text>')
    for value in (least, math.sqrt(least * most), most) if logarithmic else (least, most):
        parts.append(f'<path d="M{LEFT} {y(value)}h{WIDTH}" stroke="#ccc"/>'
                     f'<text x="{LEFT - 5}" y="{y(value) + 4}" text-anchor="end">{amount(value, chart.unit)}</text>')
    for at in range(0, report["seconds"], 30 * math.ceil(report["seconds"] / 400)):
        parts.append(f'<text x="{x(at)}" y="{TOP + HEIGHT + 14}" text-anchor="middle" fill="#666">{at} s</text>')
    for number, (name, line) in enumerate(sorted(chart.lines.items())):
        colour, before = COLOURS[number % len(COLOURS)], [-math.inf] + [at for at, _ in line]
        path = "".join(f"{'L' if at - last < 1.5 * chart.step else 'M'}{x(at - began)} {y(value)}" for (at, value), last in zip(line, before))
        parts.append(f'<path d="{path}" fill="none" stroke="{colour}" stroke-width="1.4"/>')
        legend += f'<span style="color:{colour}">— {escape(name)}</span>'
    return (f'<h3>{escape(chart.title)}{" (log scale)" if logarithmic else ""}{legend or "<span>no data</span>"}</h3>'
            f'<svg viewBox="0 0 1200 {TOP + HEIGHT + 18}" role="img" aria-label="{escape(chart.title)}">{"".join(parts)}</svg>')


def year_section(report: dict[str, Any]) -> str:
    views, rates = report["year"], report["rates"]
    fast, slow = (view["lost_s"] for view in views[:2])
    return (f"<h2>Estimated availability over a year</h2><p>Causes that no drill injects are assumed to cost {report['unshown_s']:.0f} s per year. "
            "Five nines allow 316 s, and six nines allow 32 s. A short drill cannot prove that failed or late requests are rare between faults, "
            "so the estimate counts at least three.</p>"
            + table(["requests", "client", "deadline, ms", "good in this drill", "lost per year, s", "availability", "target"],
                    [[view["requests"], view["client"], view["within_ms"], f"{view['good']:.4%}", round(sum(view["lost_s"].values())),
                      f"{view['available']:.5%}", f"{view['aim']:.4%}: {'met' if view['available'] >= view['aim'] else 'missed'}"] for view in views])
            + "<h3>Seconds lost per year for payments through the client library</h3>"
            + table(["cause", "1 s deadline", "100 ms deadline", "times per year", "duration, s", "source"],
                    [[name, lost, fast[name], *([f"{rates[name]['a_year']:g}", round(rates[name]["lasts_s"]), rates[name]["source"]]
                                                if name in rates else ["", "", "measured between the faults"])] for name, lost in slow.items()]))


def page(report: dict[str, Any], seen: list[Chart], dashboard: list[Chart], began: float) -> str:
    verdict = report["verdict"]
    return "\n".join([
        f'<!doctype html><html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width"><title>Drill {verdict}</title>',
        f'<style>{STYLE}</style><h1>Drill <span class="{verdict}">{verdict}</span></h1><p>{escape(report["summary"])}.</p>',
        *(f'<p class="failed">{escape(problem)}</p>' for problem in report["problems"]),
        f'<p>{report["began"]}, {report["seconds"]:,} s, {report["rate"]:,} payments scheduled per second in ledger {report["ledger"]}.',
        f'Not run: {escape(", ".join(report["not_played"]))}.' if report["not_played"] else "",
        "<h2>What clients saw</h2>", *(draw(chart, report, began) for chart in seen),
        "<h2>Events</h2><p>Lost time is the equivalent of the failed and late payments, in seconds of complete outage.</p>",
        table(["", "at, s", "fault", "node", "longest gap, ms", "lost at 100 ms, s", "lost at 1 s, s", "failed", "alerts", "what happened"],
              [[number + 1, round(event["at_s"]), event["fault"], event["node"], event["longest_gap_ms"], *event["lost_s"], event["failed"],
                ", ".join(event["alerts"]), event["remark"]] for number, event in enumerate(report["events"])]),
        year_section(report) if "year" in report else "",
        "<h2>Dashboard</h2>", *(draw(chart, report, began) for chart in dashboard), ""])
