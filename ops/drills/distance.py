"""Measures payments in a cluster with one far data centre, before and after the owner of the ledger's shard is killed and returns.

Needs root. Prints the table of docs/reference/benchmarks.md, "Distant data centres".
"""
from __future__ import annotations

import argparse
import contextlib
import json
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

from lab import ADDRESSES, Lab, enter_namespaces
from target import BIN, DrillError, run, until

ROUND_TRIPS_MS = {("dc1", "dc2"): 30, ("dc1", "dc3"): 70, ("dc2", "dc3"): 70}
SETTLE_SECONDS = 8  # for ownership to move


class DistantLab(Lab):
    """Each pair of nodes has a delayed link. Clients reach every node without delay. There is no backup writer."""

    def make_network(self) -> None:
        super().make_network()
        for (one, other), round_trip in ROUND_TRIPS_MS.items():
            plugs = []
            for node, peer in ((one, other), (other, one)):
                run("ip", "-netns", node, "-batch", "-", text=f"tuntap add to-{peer} mode tap\nlink set to-{peer} up\n"
                                                              f"route add {ADDRESSES[peer]} dev to-{peer} src {ADDRESSES[node]}\n")
                plugs.append(["nsenter", f"--net=/run/netns/{node}", "vde_plug", f"tap://to-{peer}"])
            self.spawn(f"{one}-{other}", ["dpipe", *plugs[0], "=", "wirefilter", "-d", round_trip // 2, "=", *plugs[1]], self.environment)

    def found(self, *_: object) -> None:
        super().found("--main-ledger", "together")

    def start_writer(self) -> None:
        pass

    def bench(self, node: str, *flags: object) -> Any:
        return json.loads(run("ledger-bench", "--json", "--endpoints", self.doors[node], "--no-discovery", "--accounts", 1000, "--warmup", "1s",
                              *flags, environment=self.environment))


def print_row(lab: DistantLab, when: str, shard: int, seconds: int) -> None:
    time.sleep(SETTLE_SECONDS)
    cells = [when, lab.shard_owners("dc1")[shard]]
    for node, connections in (("dc1", 1), ("dc1", 64), ("dc3", 1)):
        latency = lab.bench(node, "--opened", "--connections", connections, "--duration", f"{seconds}s")["latency_us"]
        cells.append(f"{latency['p50'] / 1000:.0f}, {latency['p99'] / 1000:.0f}")
    print(f"| {' | '.join(cells)} |", flush=True)


def slowest_during_kill_ms(lab: DistantLab, owner: str, survivor: str) -> float:
    """Kills `owner` while 16 clients send single transfers to `survivor`."""
    with ThreadPoolExecutor(1) as pool:
        load = pool.submit(lab.bench, survivor, "--opened", "--connect-first", "--connections", 16, "--duration", "5s")
        time.sleep(3)
        if load.done():
            raise DrillError(f"the load ended before the kill: {load.result()}")
        lab.do_kill(owner)
        return float(load.result()["latency_us"]["max"]) / 1000


def measure(lab: DistantLab, seconds: int) -> None:
    lab.bench("dc1", "--duration", "2s")
    shard = max(lab.read("dc1", "/v1/cluster")["shards"], key=lambda one: int(one["newest"]))["shard"]
    print("| When | Owner | Via dc1, 1 in flight: p50, p99 in ms | Via dc1, 64 in flight | Via dc3, 1 in flight |\n| --- | --- | --- | --- | --- |")
    print_row(lab, "at the start", shard, seconds)
    slowest_ms: list[float] = []
    for _ in range(2):
        owner = lab.shard_owners("dc1")[shard]
        survivor = next(node for node in lab.nodes if node != owner)
        slowest_ms.append(slowest_during_kill_ms(lab, owner, survivor))
        until(lambda: lab.shard_owners(survivor)[shard] != owner, 30, "another node owns the shard")
        interim = lab.shard_owners(survivor)[shard]
        lab.do_start(owner)
        lab.wait_ready()
        print_row(lab, f"{owner} is back after {interim} took over", shard, seconds)
    print("\n| Kill of the owner | Slowest request of 16 clients, ms |\n| --- | --- |")
    for number, ms in enumerate(slowest_ms, 1):
        print(f"| {number} | {ms:.0f} |")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seconds", type=int, default=5, help="the duration of each measurement")
    options = parser.parse_args()
    try:
        enter_namespaces()
        with tempfile.TemporaryDirectory(prefix="paxledger-distance-") as folder, contextlib.ExitStack() as stack:
            measure(DistantLab(Path(folder), 1024, BIN / "ledgerd", stack), options.seconds)
    except DrillError as error:
        sys.exit(f"distance: {error}")
