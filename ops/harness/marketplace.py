"""The accounts and five-leg orders of a small marketplace, for the drill and the benchmark of orders."""
from __future__ import annotations

from typing import Any

from local_cluster import Cluster

LEDGER = "/v1/ledgers/main"
BUYERS = 200
SELLERS = 20
TOTAL = 10_000


def open_accounts(cluster: Cluster) -> None:
    limited = [f"buyer:{n}" for n in range(BUYERS)] + [f"seller:{n}" for n in range(SELLERS)] + ["clearing"]
    accounts = [{"id": name, "asset": "USD/2", "limit": "debits_must_not_exceed_credits"} for name in limited]
    accounts += [{"id": name, "asset": "USD/2"} for name in ("bank", "fees", "tax")]
    funds = [{"id": f"fund-{n}", "debit_account": "bank", "credit_account": f"buyer:{n}", "amount": str(10**12)} for n in range(BUYERS)]
    for kind, items, wanted in (("accounts", accounts, "opened"), ("transfers", funds, "posted")):
        status, body = cluster.call(cluster.names[0], "POST", f"{LEDGER}/{kind}/batch", {kind: items})
        if status != 200 or any(item["status"] != wanted for item in body["data"]):
            raise SystemExit(f"cannot set up the marketplace: {body}")


def legs(number: int) -> list[dict[str, Any]]:
    """A buyer pays TOTAL through the clearing account to two sellers, the platform and the tax office."""
    shares = [(f"seller:{number % SELLERS}", 5_101), (f"seller:{(number + 7) % SELLERS}", 3_203), ("fees", 997), ("tax", 699)]
    moves = [(f"buyer:{number % BUYERS}", "clearing", TOTAL)] + [("clearing", account, amount) for account, amount in shares]
    return [{"debit_account": debit, "credit_account": credit, "amount": str(amount)} for debit, credit, amount in moves]
