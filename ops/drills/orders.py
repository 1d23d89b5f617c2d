"""Kills the owner of the busiest shard while five-leg orders are being captured, and checks that no order ends half captured.

It runs once for each placement, on a new cluster. A client does not retry a capture whose response is lost, so the cluster must settle it alone.
"""
from __future__ import annotations

import argparse
import concurrent.futures
import http.client
import itertools
import threading
import time
from dataclasses import dataclass
from typing import Any

import marketplace  # type: ignore
from local_cluster import Cluster, until  # type: ignore
from marketplace import LEDGER, TOTAL
from takeover import Takeover  # type: ignore

CAPTURES_PER_PHASE = 100


@dataclass
class Order:
    id: str
    amount: int  # of its capture
    status: int | None = None  # of the capture's response; 0: it was lost
    sent: float | None = None
    done: float | None = None


class Clients:
    """Threads that each hold an order and capture it, in full or in part, again and again."""

    def __init__(self, cluster: Cluster) -> None:
        self.cluster = cluster
        self.orders: list[Order] = []
        self.numbers = itertools.count()
        self.stopping = threading.Event()

    def post(self, node: str, path: str, body: dict[str, Any]) -> int:
        try:
            return int(self.cluster.call(node, "POST", LEDGER + path, body)[0])
        except (OSError, http.client.HTTPException):
            time.sleep(0.05)
            return 0

    def run(self, node: str) -> None:
        while not self.stopping.is_set():
            number = next(self.numbers)
            order = Order(f"order-{number}", TOTAL if number % 2 else 1 + number * 37 % TOTAL)
            if self.post(node, "/transactions", {"id": order.id, "pending": True, "transfers": marketplace.legs(number)}) != 201:
                continue
            self.orders.append(order)
            order.sent = time.monotonic()
            order.status = self.post(node, f"/transactions/{order.id}/capture", {"id": f"capture-{number}", "amount": str(order.amount)})
            order.done = time.monotonic()

    def captured(self) -> int:
        return sum(order.status == 201 for order in self.orders)

    def wait_for_captures(self) -> None:
        wanted = self.captured() + CAPTURES_PER_PHASE
        until(lambda: self.captured() >= wanted, 120, f"{CAPTURES_PER_PHASE} more orders are captured")

    def in_flight(self, moment: float) -> int:
        return sum(order.sent is not None and order.sent <= moment <= (order.done or moment) for order in self.orders)


def problem_of(order: Order, document: dict[str, Any]) -> str | None:
    legs = document["transfers"]
    posted = [int(leg["posted_amount"]) for leg in legs]
    if all(leg["remaining_amount"] == leg["amount"] for leg in legs) and not any(posted):
        return f"{order.id}: its acknowledged capture is lost" if order.status == 201 else None
    if any(leg["remaining_amount"] != "0" for leg in legs) or not posted[0] == sum(posted[1:]) == order.amount:
        return f"{order.id} is half captured: {posted} of {order.amount}"
    return None if order.status in (0, 201, 202) else f"{order.id} is captured, although the response was {order.status}"


def check(cluster: Cluster, orders: list[Order]) -> list[str]:
    problems = []
    for order, node in zip(orders, itertools.cycle(cluster.names)):
        status, document = cluster.call(node, "GET", f"{LEDGER}/transactions/{order.id}")
        problems.append(problem_of(order, document) if status == 200 else f"{order.id} cannot be read: {document}")
    if (balance := cluster.balance(cluster.names[0], "clearing")) != 0:
        problems.append(f"the clearing account has the balance {balance}")
    if (audit := cluster.ledgerctl("audit", "run", check=False)).returncode != 0:
        problems.append(f"the audit failed: {audit.stdout}{audit.stderr}")
    return [problem for problem in problems if problem is not None]


def drill(placement: str, threads: int, kills: int) -> list[str]:
    with Cluster(shards=4, spread=placement == "spread") as cluster, concurrent.futures.ThreadPoolExecutor(threads) as pool:
        cluster.start()
        cluster.wait_ready()
        marketplace.open_accounts(cluster)
        clients = Clients(cluster)
        running = [pool.submit(clients.run, node) for node in itertools.islice(itertools.cycle(cluster.names), threads)]
        killed_at = []
        try:
            for _ in range(kills):
                clients.wait_for_captures()
                takeover = Takeover(cluster)
                until(lambda: clients.in_flight(time.monotonic()) > 1, 30, "captures are in flight")
                killed_at.append(time.monotonic())
                takeover.kill()
                clients.wait_for_captures()
                takeover.assert_moved()
                cluster.start(takeover.owner)
                cluster.wait_ready(takeover.owner)
        finally:
            clients.stopping.set()
        for client in running:
            client.result()
        problems = check(cluster, clients.orders)
    print(f"{placement}: {len(clients.orders)} orders, {kills} kills with {sum(map(clients.in_flight, killed_at))} captures in flight, "
          f"{len(clients.orders) - clients.captured()} captures not acknowledged, {len(problems)} problems", flush=True)
    return problems


def main(words: list[str]) -> int:
    parser = argparse.ArgumentParser(prog="ops/drill orders", description=__doc__)
    parser.add_argument("--clients", type=int, default=12, help="clients that send orders at the same time")
    parser.add_argument("--kills", type=int, default=3, help="how often the owner is killed")
    options = parser.parse_args(words)
    problems = [problem for placement in ("together", "spread") for problem in drill(placement, options.clients, options.kills)]
    for problem in problems:
        print(problem)
    return 1 if problems else 0
