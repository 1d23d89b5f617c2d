"""Kills a data centre during a rebalance under load, and checks that no payment is lost and that the rebalance finishes when it returns.

It starts a new cluster with two nodes in each data centre, and puts four busy ledgers on the same nodes. It kills the data centre that owns
shard 0, because that one starts the moves. A client sends a payment to the next node until it has a response, as the client libraries do.
"""
from __future__ import annotations

import argparse
import concurrent.futures
import http.client
import itertools
import json
import threading
import time
from typing import Any

from local_cluster import Cluster, until  # type: ignore

LEDGERS = {f"tenant-{shard}": shard for shard in (0, 2, 4, 6)}
PAYMENTS_BEFORE = 400  # of each ledger, so that its node counts as busy
PAYMENTS_DURING_OUTAGE = 100
GIVE_UP_SECONDS = 30


class Tenant:
    """Pays 1 from `bank` to `shop` in its ledger, again and again."""

    def __init__(self, cluster: Cluster, ledger: str, shard: int) -> None:
        self.cluster = cluster
        self.ledger = ledger
        self.paid = 0
        self.nodes = itertools.cycle(cluster.names)
        self.post("/v1/ledgers", {"id": ledger, "shard": shard})
        self.post(f"/v1/ledgers/{ledger}/accounts", {"id": "bank", "asset": "USD/2", "normal_side": "debit", "limit": "none"})
        self.post(f"/v1/ledgers/{ledger}/accounts", {"id": "shop", "asset": "USD/2"})

    def post(self, path: str, body: dict[str, Any]) -> None:
        give_up = time.monotonic() + GIVE_UP_SECONDS
        while True:
            try:
                status, response = self.cluster.call(next(self.nodes), "POST", path, body)
            except (OSError, http.client.HTTPException) as error:
                status, response = 503, error
            if status in (200, 201):
                return
            if status not in (202, 429, 503) or time.monotonic() > give_up:
                raise AssertionError(f"{path} failed for {body['id']}: {status} {response}")

    def run(self, stopping: threading.Event) -> None:
        while not stopping.is_set():
            self.post(f"/v1/ledgers/{self.ledger}/transfers",
                      {"id": f"payment-{self.paid}", "debit_account": "bank", "credit_account": "shop", "amount": "1"})
            self.paid += 1

    def problems(self) -> list[str]:
        balances = {node: int(self.cluster.call(node, "GET", f"/v1/ledgers/{self.ledger}/accounts/shop")[1]["balances"]["balance"])
                    for node in self.cluster.names}
        return [f"{self.ledger} has {balance} at {node}, but {self.paid} payments were confirmed"
                for node, balance in balances.items() if balance != self.paid]


def wait_for_payments(tenants: list[Tenant], count: int) -> None:
    wanted = [tenant.paid + count for tenant in tenants]
    until(lambda: all(tenant.paid >= least for tenant, least in zip(tenants, wanted)), 120, f"each ledger confirms {count} more payments")


def view_of(cluster: Cluster, node: str) -> Any:
    return cluster.call(node, "GET", "/v1/cluster")[1]


def interrupt_rebalance(cluster: Cluster, tenants: list[Tenant]) -> list[str]:
    plan = json.loads(cluster.ledgerctl("cluster", "rebalance", "--json").stdout)
    status, response = cluster.call(cluster.names[0], "POST", "/v1/cluster/rebalance", {"moves": plan["moves"]})
    if status != 200 or not plan["moves"]:
        return [f"no rebalance started: {len(plan['moves'])} moves were planned, and the response was {status} {response}"]

    def view_during_move() -> Any:
        view = view_of(cluster, cluster.names[0])
        return view if any(shard["state"] == "moving" for shard in view["shards"]) else None

    view = until(view_during_move, 60, "a shard is moving")
    data_centre = next(node["data_centre"] for node in view["nodes"] if node["number"] == view["shards"][0]["owner"])
    killed = [node for node in cluster.names if cluster.data_centres[node] == data_centre]
    survivor = next(node for node in cluster.names if node not in killed)
    for node in killed:
        cluster.kill(node)
    until(lambda: not any(node["up"] for node in view_of(cluster, survivor)["nodes"] if node["name"] in killed), 30, f"{data_centre} is down")
    wait_for_payments(tenants, PAYMENTS_DURING_OUTAGE)  # also completes a proposal that was in flight in shard 0
    queued = view_of(cluster, survivor).get("queued_moves", 0)
    wait_for_payments(tenants, PAYMENTS_DURING_OUTAGE)
    problems = [] if queued > 0 else ["the rebalance had ended before the kill"]
    if view_of(cluster, survivor).get("queued_moves", 0) != queued:
        problems.append(f"a move started while {data_centre} was down")
    print(f"killed {data_centre} during a move, with {queued} of {len(plan['moves'])} moves still queued; payments continued", flush=True)

    cluster.start(*killed)
    cluster.wait_ready()
    view = json.loads(cluster.ledgerctl("cluster", "wait", "--json").stdout)
    numbers = {node["name"]: node["number"] for node in view["nodes"]}
    return problems + [f"shard {move['shard']} did not move to {move['to']}"
                       for move in plan["moves"] if numbers[move["to"]] not in view["shards"][move["shard"]]["members"]]


def main(words: list[str]) -> int:
    argparse.ArgumentParser(prog="ops/drill rebalance", description=__doc__).parse_args(words)
    stopping = threading.Event()
    with Cluster(shards=8, nodes_per_dc=2) as cluster, concurrent.futures.ThreadPoolExecutor(len(LEDGERS)) as pool:
        cluster.start()
        cluster.wait_ready()
        tenants = [Tenant(cluster, ledger, shard) for ledger, shard in LEDGERS.items()]
        running = [pool.submit(tenant.run, stopping) for tenant in tenants]
        try:
            wait_for_payments(tenants, PAYMENTS_BEFORE)
            problems = interrupt_rebalance(cluster, tenants)
        finally:
            stopping.set()
            for client in running:
                client.result()
        problems += [problem for tenant in tenants for problem in tenant.problems()]
        if (audit := cluster.ledgerctl("audit", "run", check=False)).returncode != 0:
            problems.append(f"the audit failed: {audit.stdout}{audit.stderr}")
    print(f"{sum(tenant.paid for tenant in tenants)} payments, {len(problems)} problems")
    for problem in problems:
        print(problem)
    return 1 if problems else 0
