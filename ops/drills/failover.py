"""Gives one data centre faults that are not clean crashes, and reports how long clients waited. It needs no root.

The drill starts a cluster with delayed links. Each data centre has one client of the Python SDK and one plain HTTPS client. Each fault hits
the data centre that owns the busy shard. Afterwards, the drill checks everything that the clients saw, and runs an audit.
Exit codes: 0 passed; 1 a guarantee was broken; 2 the command line is wrong; 3 a call took longer than --longest.
"""
from __future__ import annotations

import argparse
import collections
import concurrent.futures
import json
import sys
import threading
import time
from pathlib import Path
from typing import Any

import history
import year
from failover_clients import BUSY_SHARD, Call, Load
from failover_faults import FAULTS, Scene
from faults import Episode
from linked_cluster import LinkedCluster  # type: ignore[import]  # the harness has no types
from payers import Second
from target import ROOT, DrillError

WARM_UP_S, RECOVERY_S = 3, 3
DEADLINE_MS = 1000
CLIENTS = {"sdk": "the Python SDK", "plain": "a plain client"}


def parse(words: list[str]) -> argparse.Namespace:
    listed = "\n".join(f"  {name:12} {fault.text}" for name, fault in FAULTS.items())
    parser = argparse.ArgumentParser("ops/drill failover", formatter_class=argparse.RawDescriptionHelpFormatter, description=__doc__,
                                     epilog="faults of the data centre:\n" + listed)
    parser.add_argument("names", nargs="?", default="", help="the faults, separated by commas (all that the cluster allows)")
    parser.add_argument("--seconds", type=float, default=10, help="the duration of each fault (10)")
    parser.add_argument("--rate", type=float, default=90, help="calls per second, of all clients together (90)")
    parser.add_argument("--round-trip-ms", type=float, default=25, help="between data centres (25)")
    parser.add_argument("--nodes-per-dc", type=int, default=1, choices=(1, 2, 3), help="`move` needs 2 or more (1)")
    parser.add_argument("--longest", type=float, default=1, metavar="SECONDS",
                        help="the target for all calls, except those of a plain client at the faulty data centre (1)")
    parser.add_argument("--rates", type=Path, default=ROOT / "ops" / "rates.json", metavar="FILE", help="how often each fault occurs per year")
    parser.add_argument("--json", type=Path, metavar="FILE", help="also writes the report there")
    options = parser.parse_args(words)
    possible = [name for name, fault in FAULTS.items() if options.nodes_per_dc > 1 or not fault.needs_spare_nodes]
    options.names = options.names.split(",") if options.names else possible
    if not set(options.names) <= set(possible):
        parser.error("give one or more of these faults, separated by commas: " + ", ".join(possible))
    if not (1 <= options.seconds <= 600 and 6 <= options.rate <= 1000 and 0 <= options.round_trip_ms <= 400):
        parser.error("--seconds must be from 1 to 600, --rate from 6 to 1000, and --round-trip-ms from 0 to 400")
    return options


def play(name: str, cluster: LinkedCluster, load: Load, options: argparse.Namespace) -> Episode:
    stop = threading.Event()
    with concurrent.futures.ThreadPoolExecutor(1) as pool:
        sending = pool.submit(load.run, options.rate, stop)
        try:
            time.sleep(WARM_UP_S)
            view = load.must("/v1/cluster")
            centre = next(cluster.data_centres[node["name"]] for node in view["nodes"] if node["number"] == view["shards"][BUSY_SHARD]["owner"])
            began = time.monotonic()
            FAULTS[name].play(Scene(cluster, [node for node in cluster.names if cluster.data_centres[node] == centre], BUSY_SHARD), options.seconds)
            episode = Episode(name, centre, began, time.monotonic(), is_lasting=True)
            time.sleep(RECOVERY_S)
        finally:
            stop.set()
    sending.result()
    cluster.wait_ready()
    return episode


def longest_calls(calls: list[Call], episode: Episode, cluster: LinkedCluster) -> dict[str, Any]:
    """In seconds, by client, and by whether it began at the faulty data centre."""
    longest: dict[str, float] = collections.defaultdict(float)
    for call in calls:
        if call.ended > episode.began and call.due < episode.ended + RECOVERY_S:
            group = f"{call.client}_{'faulty' if cluster.data_centres[call.home] == episode.node else 'healthy'}"
            longest[group] = max(longest[group], round(call.ended - call.due, 2))
    return {"fault": episode.fault, "description": FAULTS[episode.fault].text, "data_centre": episode.node, **longest}


def yearly(calls: list[Call], episodes: list[Episode], rates: dict[str, year.Rate], client: str) -> dict[str, Any]:
    view = ("payments", client, DEADLINE_MS)
    seconds: dict[int, Second] = collections.defaultdict(Second)
    for call in calls:
        if call.client == client and call.is_payment:
            seconds[int(call.due)].due["payments"] += 1
            seconds[int(call.due)].bad[view] += not call.is_good or call.ended - call.due > DEADLINE_MS / 1000
    lost = year.lost_seconds(dict(seconds), episodes, rates, view)
    del lost[year.QUIET]  # far too few payments for that
    return {"injected_s": round(sum(cost for name, cost in lost.items() if name in FAULTS), 1),
            "assumed_s": round(sum(cost for name, cost in lost.items() if name not in FAULTS), 1), "by_cause": lost}


def drill(options: argparse.Namespace) -> dict[str, Any]:
    rates = year.read_rates(options.rates)
    with LinkedCluster(options.round_trip_ms, shards=6, nodes_per_dc=options.nodes_per_dc, extra_config={"memory_mib": 256}) as cluster:
        cluster.start()
        cluster.wait_ready()
        load, episodes, rows = Load(cluster), [], []
        print(f"{'longest call, s':16}{'SDK':>20}{'plain client':>20}\n{'it starts at':16}" + f"{'faulty':>10}{'healthy':>10}" * 2)
        for name in options.names:
            episodes.append(play(name, cluster, load, options))
            rows.append(longest_calls(load.calls, episodes[-1], cluster))
            figures = [rows[-1][f"{client}_{where}"] for client in CLIENTS for where in ("faulty", "healthy")]
            print(f"{name:16}" + "".join(f"{figure:10.2f}" for figure in figures), flush=True)
        seen = load.history()
        audit = cluster.ledgerctl("audit", "run", "--state", f"{cluster.folder}/audit", check=False)
    problems = history.check(seen) + ([f"the audit did not pass: {audit.stdout}{audit.stderr}"] if audit.returncode else [])
    problems += [f"failed payment: {payment.id} is {payment.outcome}" for payment in seen.payments if payment.outcome in ("unknown", "not done")]
    return {"faults": rows, "payments": len(seen.payments), "reads": len(seen.reads), "problems": problems,
            "missed": [row["fault"] for row in rows if max(row["sdk_faulty"], row["sdk_healthy"], row["plain_healthy"]) > options.longest],
            "year": {client: yearly(load.calls, episodes, rates, client) for client in CLIENTS},
            "not_injected": [name for name in rates if name in year.INJECTED and name not in options.names]}


def main(words: list[str]) -> int:
    options = parse(words)
    try:
        report = drill(options)
    except (DrillError, OSError) as error:
        print(f"ops/drill: {error}", file=sys.stderr)
        return 1
    if options.json:
        options.json.write_text(json.dumps(report, indent=1) + "\n")
    print(f"\nSeconds per year in which a payment fails or takes more than {DEADLINE_MS} ms, at the rates of {options.rates.name}:")
    for client, lost in report["year"].items():
        print(f"  {CLIENTS[client]}: {lost['injected_s']} s from these faults, and {lost['assumed_s']} s from causes that no drill injects")
    print(f"  Not included: the time between faults, and {', '.join(report['not_injected'])}. See `ops/drill year`.\n")
    for line in report["problems"][:20] + [f"{name}: a call took longer than {options.longest} s" for name in report["missed"]]:
        print(line)
    print(f"{report['payments']:,} payments and {report['reads']:,} reads were checked: {len(report['problems'])} problems")
    return 1 if report["problems"] else 3 if report["missed"] else 0
