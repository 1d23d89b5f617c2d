"""Injects faults into a cluster under load, and writes a report that says whether the cluster passed.

  ops/drill all                       inject each fault once; without --staging, also run `ops/drill two-clusters`
  ops/drill run partition,slow-disk   inject the named faults
  ops/drill year --hours 6            inject each fault five times in random order, and estimate the yearly downtime
  ops/drill alerts [NAME,...]         trigger each alert, and run its commands from docs/operating/runbook.md

The drill starts three data centres in network namespaces, which needs root. With --staging, it uses a running cluster
instead: see docs/operating/drills.md.
Exit codes: 0 the drill passed; 1 it failed or could not continue; 2 the command line is wrong.
"""
from __future__ import annotations

import argparse
import contextlib
import json
import random
import shutil
import sys
import tempfile
import time
from pathlib import Path
from typing import Any

import faults
import programs
import report
import runbook
import two_clusters
from lab import Lab, enter_namespaces, require_root
from page import page
from payers import Payers
from target import BIN, ROOT, DrillError, Staging, Target, until
from watcher import Watcher
from year import Rate, read_rates

MODES = ("all", "run", "year", "alerts")
ROUNDS = 5
WARM_UP_S = 4
DISK_BYTES = 4000  # for a transfer that crosses shards, with room for compactions
SPARE_DISK_MIB = 32 * 1024  # in a sparse file, so that the load alone does not trigger DiskLow


def parse(words: list[str]) -> argparse.Namespace:
    listed = "\n".join(f"  {name:12} {fault.text} (actions: {', '.join(fault.actions)})" for name, fault in faults.FAULTS.items())
    parser = argparse.ArgumentParser("ops/drill", formatter_class=argparse.RawDescriptionHelpFormatter, description=__doc__,
                                     epilog="faults:\n" + listed)
    parser.add_argument("mode", choices=MODES)
    parser.add_argument("names", nargs="?", default="", help="the names of faults or alerts, separated by commas")
    parser.add_argument("--rate", type=int, default=400, help="payments per second (400)")
    parser.add_argument("--seconds", type=float, default=8, help="the duration of each fault, and of the pause after it (8)")
    parser.add_argument("--hours", type=float, default=6, help="the duration of `year` (6)")
    parser.add_argument("--seed", type=int, default=1, help="the random seed for the order of faults in `year` (1)")
    parser.add_argument("--rates", type=Path, default=ROOT / "ops" / "rates.json", metavar="FILE",
                        help="how often each fault occurs per year (ops/rates.json)")
    parser.add_argument("--staging", type=Path, metavar="FILE", help="use the running cluster that this file describes")
    parser.add_argument("--upgrade-to", type=Path, default=BIN / "ledgerd", metavar="LEDGERD",
                        help="the binary that the fault `upgrade` installs (the one that is already running)")
    parser.add_argument("--out", type=Path, default=ROOT / "var" / "drill", metavar="FOLDER",
                        help="the folder for report.html, report.json and the logs (var/drill)")
    options = parser.parse_args(words)
    known = runbook.alert_names() if options.mode == "alerts" else list(faults.FAULTS)
    options.named = bool(options.names)
    options.names = options.names.split(",") if options.named else known
    if not set(options.names) <= set(known) or (options.mode == "run" and not options.named):
        parser.error("give one or more of these names, separated by commas: " + ", ".join(known))
    if options.staging and options.mode == "alerts":
        parser.error("`alerts` cannot be used with --staging: it needs a cluster that the drill starts itself")
    if not (1 <= options.rate <= 100_000 and 1 <= options.seconds <= 3600 and 0 < options.hours <= 48):
        parser.error("--rate must be from 1 to 100000, --seconds from 1 to 3600, and --hours above 0 and at most 48")
    return options


def playable(options: argparse.Namespace, target: Target) -> list[str]:
    names = [name for name in options.names if name not in faults.FAULTS or all(map(target.can, faults.FAULTS[name].actions))]
    if not names or (options.named and names != options.names):
        lacking = next(name for name in options.names if name not in names)
        raise DrillError(f"{lacking} needs the actions {', '.join(faults.FAULTS[lacking].actions)} in {options.staging}")
    return names


def play_all(options: argparse.Namespace, names: list[str], target: Target, watcher: Watcher, episodes: list[faults.Episode]) -> None:
    end = 0.0
    if options.mode == "year":
        names = random.Random(options.seed).sample(names * ROUNDS, len(names) * ROUNDS)
        end = time.monotonic() + 3600 * options.hours
    for number, name in enumerate(names):
        print(f"{number + 1} of {len(names)}: {name}", flush=True)
        if isinstance(target, Lab) and options.mode == "alerts":
            episodes.append(runbook.rehearse(name, target, watcher))
            continue
        next_at = time.monotonic() + (end - time.monotonic()) / (len(names) - number)
        episodes.append(faults.play(name, target, target.nodes[number % len(target.nodes)], options.seconds))
        time.sleep(max(options.seconds, next_at - time.monotonic()))


def drill(options: argparse.Namespace, rates: dict[str, Rate], target: Target, folder: Path, stack: contextlib.ExitStack) -> dict[str, Any]:
    names = playable(options, target)
    # Before the load starts, because its two clusters would distort the measured gaps.
    with_two_clusters = options.mode == "all" and not options.named and not options.staging
    troubles = [f"two-clusters: {problem}" for problem in two_clusters.drill()] if with_two_clusters else []
    payers = Payers(target, options.rate, folder, stack)
    warm = time.monotonic() + WARM_UP_S
    watcher = Watcher(target, folder, 3 if options.mode == "year" else 1, stack)
    time.sleep(max(0, warm + 2 - time.monotonic()))
    began = time.strftime("%Y-%m-%d %H:%M UTC", time.gmtime())
    episodes: list[faults.Episode] = []
    try:
        play_all(options, [name for name in names if name != "restore"], target, watcher, episodes)
    except DrillError as error:
        print(error, flush=True)
        troubles.append(str(error))
    payers.stop()
    lost, doubled = payers.compare()
    troubles += payers.untold(doubled) + payers.unexplained(doubled)
    try:
        until(lambda: target.ledgerctl("audit", "quick"), 30, "the ledger balances and all replicas agree")
        if "restore" in names and options.mode != "year":
            episodes.append(faults.play("restore", target, target.nodes[0], 0))
            lost, doubled = (before | after for before, after in zip((lost, doubled), payers.compare()))
            time.sleep(3)  # for the charts
    except DrillError as error:
        troubles.append(str(error))

    seconds = {at: second for at, second in payers.seconds.items() if at >= warm}
    first, now = min(seconds), time.monotonic()
    dashboard = watcher.charts(first, now)
    result = {**report.verdict(seconds, report.events(seconds, episodes, watcher), lost, doubled, troubles),
              **(report.yearly(seconds, episodes, rates) if options.mode in ("all", "year") else {}),
              "began": began, "seconds": round(now - first), "rate": options.rate, "ledger": payers.ledger,
              "not_played": [name for name in options.names if name not in {episode.fault for episode in episodes}],
              "series": {chart.title: sum(map(bool, chart.lines.values())) for chart in dashboard}}
    (options.out / "report.json").write_text(json.dumps(result, indent=1) + "\n")
    (options.out / "report.html").write_text(page(result, report.client_charts(seconds), dashboard, first), encoding="utf-8")
    status, answer = target.call(target.nodes[0], "/v1/drills", {"passed": not result["problems"], "summary": result["summary"]})
    if status != 200:
        print(f"the result could not be stored in the cluster: {answer.get('detail', status)}")
    return result


def main(words: list[str]) -> int:
    options = parse(words)
    try:
        rates = read_rates(options.rates)
        if options.staging:
            programs.build("chaos", "ledgerctl", "ledger-bench")
        else:
            require_root()
            programs.build("chaos", *programs.CLUSTER, "paxledger_disk_shim", "tamper")
            enter_namespaces()
        options.out.mkdir(parents=True, exist_ok=True)
        for old in ("report.html", "report.json"):  # nobody is to take it for this drill's
            (options.out / old).unlink(missing_ok=True)
        with contextlib.ExitStack() as stack:
            folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="paxledger-drill-")))
            stack.callback(lambda: [shutil.copy(log, options.out) for kind in ("*.log", "*.csv") for log in folder.glob(kind)])
            lasts_s = 600 + 2 * ROUNDS * options.seconds * len(options.names) + (3600 * options.hours if options.mode == "year" else 0)
            target = Staging(options.staging, faults.ACTIONS) if options.staging else Lab(
                folder, SPARE_DISK_MIB + int(options.rate * lasts_s * DISK_BYTES) // 2**20, options.upgrade_to.resolve(), stack, options.rate)
            result = drill(options, rates, target, folder, stack)
    except (DrillError, OSError) as error:
        print(f"ops/drill: {error}", file=sys.stderr)
        return 1
    except KeyboardInterrupt:
        return 130
    print(f"\n{'':26}{'gap, ms':>8}{'lost at 100 ms, s':>19}{'at 1 s':>8}")
    for event in result["events"]:
        print(f"{event['fault']:19} {event['node']:6}{event['longest_gap_ms']:8}{event['lost_s'][0]:19.2f}{event['lost_s'][1]:8.2f}", event["remark"])
    print("", *result["problems"], f"{result['verdict']}: {result['summary']}", options.out / "report.html", sep="\n")
    return 1 if result["problems"] else 0
