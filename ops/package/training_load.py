#!/usr/bin/env python3
"""Runs the mixed load from which ops/package/build records its profile.

The compiler optimises code that never ran here for size instead of speed. So the load covers each kind of work that can keep a node busy.
"""
from __future__ import annotations

import concurrent.futures
import os
import sys
from typing import Any

OPS = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))
sys.path[:0] = [os.path.join(OPS, "bench"), os.path.join(OPS, "harness")]
import marketplace  # type: ignore  # noqa: E402
from contenders import Books, Load, PaxLedger  # type: ignore  # noqa: E402
from local_cluster import until  # type: ignore  # noqa: E402

SECONDS = 1
ACCOUNTS = 10_000
CLIENTS = 6
ORDERS_PER_CLIENT = 40
LOADS = [Load(1, 1), Load(1, 64), Load(1, 64, combined=True), Load(1000, 8), Load(1000, 8, hot=1)]
INDEXED_LOAD = Load(1000, 8, detailed=True, indexed=True)
READS = ["accounts/seller:1", "accounts/seller:1/postings", "accounts?limit=100", "transfers?account=seller:1", "transfers?amount_min=5000",
         "events?limit=100", "trial-balance", "reports/balance-sheet"]


def run_orders(ledger: PaxLedger, client: int) -> None:
    """Holds, captures and refunds orders, and reads in between."""
    node = ledger.cluster.names[client % len(ledger.cluster.names)]
    for number in range(client * ORDERS_PER_CLIENT, (client + 1) * ORDERS_PER_CLIENT):
        order = f"order-{number}"
        writes: list[tuple[str, dict[str, Any]]] = [
            ("transactions", {"id": order, "pending": True, "transfers": marketplace.legs(number)}),
            (f"transactions/{order}/capture", {"id": f"capture-{number}"}),
            (f"transactions/{order}/refund", {"id": f"refund-{number}", "amount": "1000"})]
        for path, body in writes:
            ledger.request("POST", f"/main/{path}", body, node)
        for path in (f"transactions/{order}", READS[number % len(READS)]):
            ledger.request("GET", f"/main/{path}", node=node)


def audit(ledger: PaxLedger) -> None:
    job = ledger.cluster.call("dc1", "POST", "/v1/audit/reports", {})[1]["id"]
    until(lambda: ledger.cluster.call("dc1", "GET", f"/v1/audit/reports/{job}")[1]["status"] in ("done", "failed"), 600, "the audit ends")


def stop(ledger: PaxLedger, node: str) -> None:
    """Only a process that exits normally writes its profile."""
    code, _ = ledger.cluster.stop(node)
    if code != 0:
        sys.exit(f"{node} exited with {code}:\n{ledger.cluster.log(node)[-3000:]}")


def train(placement: str) -> None:
    with PaxLedger(spread=placement == "spread") as ledger:
        ledger.open(Books(ACCOUNTS, 0))
        marketplace.open_accounts(ledger.cluster)
        audit(ledger)  # while the ledger is small, because audits run at low priority
        for load in LOADS:
            ledger.run(load, SECONDS)
        # The node then replays its log, and catches up.
        stop(ledger, "dc3")
        ledger.bench("--opened", "--warmup", "1ms", "--duration", f"{SECONDS}s", "--batch", "1000", "--connections", "2")
        ledger.cluster.start("dc3")
        ledger.cluster.wait_ready()
        ledger.run(INDEXED_LOAD, SECONDS)
        with concurrent.futures.ThreadPoolExecutor(CLIENTS) as pool:
            list(pool.map(lambda client: run_orders(ledger, client), range(CLIENTS)))
        ledger.request("GET", "/main/export?format=csv&account=seller:1")
        for node in ledger.cluster.names:
            stop(ledger, node)


if __name__ == "__main__":
    train("together")
    train("spread")
