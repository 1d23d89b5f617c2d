"""The clients of the failover drill. They send at a steady rate, however slowly the cluster responds, and record a history."""
from __future__ import annotations

import concurrent.futures
import dataclasses
import http.client
import itertools
import queue
import random
import sys
import threading
import time
from collections.abc import Iterator
from typing import Any, Protocol

from history import BANK, Account, FinalState, History, Outcome, Payment, Read, Totals
from local_cluster import KEY, Cluster  # type: ignore[import]  # the harness has no types
from target import ROOT, DrillError, until

sys.path.insert(0, str(ROOT / "clients" / "python" / "src"))
import paxledger  # type: ignore[import]  # noqa: E402  (its folder had to be known first)

BUSY_LEDGER, BUSY_SHARD, SPREAD_LEDGER = "together", 1, "spread"
CUSTOMERS = ("ada", "ben", "cy", "dee")
PLAIN_TIMEOUT_S = 1
CALL_TIMEOUT_S = 30


@dataclasses.dataclass(frozen=True)
class Call:
    client: str
    home: str
    """The node that the client tries first."""
    is_payment: bool
    due: float
    ended: float
    is_good: bool
    """It has its result, and the program saw no error."""


class Client(Protocol):
    """Each method also returns whether the program saw no error."""

    def pay(self, ledger: str, body: dict[str, str]) -> tuple[Outcome, bool]: ...
    def read(self, ledger: str, account: str) -> tuple[Totals | None, bool]: ...


class SdkClient:
    """The Python SDK with its defaults."""

    def __init__(self, cluster: Cluster, nodes: list[str]) -> None:
        self._client = paxledger.Client([f"https://127.0.0.1:{cluster.https[node]}" for node in nodes], token=KEY, ca_file=cluster.ca)

    def pay(self, ledger: str, body: dict[str, str]) -> tuple[Outcome, bool]:
        try:
            self._client.ledger(ledger).post_transfer(id=body["id"], debit_account=body["debit_account"], credit_account=body["credit_account"],
                                                      amount=int(body["amount"]))
        except paxledger.DeclinedError:
            return "declined", True
        except paxledger.OutcomeUnknownError:
            return "unknown", False
        except paxledger.PaxLedgerError:
            return "not done", False
        return "booked", True

    def read(self, ledger: str, account: str) -> tuple[Totals | None, bool]:
        try:
            balances = self._client.ledger(ledger).read_account(account).balances
        except paxledger.PaxLedgerError:
            return None, False
        return Totals(balances.debits_posted, balances.credits_posted), True


def totals_of(account: Any) -> Totals:
    return Totals(int(account["balances"]["debits_posted"]), int(account["balances"]["credits_posted"]))


class PlainClient:
    """HTTPS without a library. After an error it sends the same request to the next node, and stays there."""

    def __init__(self, cluster: Cluster, nodes: list[str]) -> None:
        self._cluster, self._nodes, self._turn = cluster, nodes, 0
        self._idle: dict[str, queue.LifoQueue[http.client.HTTPSConnection]] = {node: queue.LifoQueue() for node in nodes}

    def _attempt(self, node: str, path: str, body: object) -> tuple[int, Any]:
        try:
            connection = self._idle[node].get_nowait()
        except queue.Empty:
            connection = self._cluster.connect(node, PLAIN_TIMEOUT_S + 1)
        try:
            response: tuple[int, Any] = self._cluster.call(node, "POST" if body else "GET", path, body, connection,
                                                           {"Request-Timeout-Ms": str(PLAIN_TIMEOUT_S * 1000)})
        except (OSError, http.client.HTTPException):
            connection.close()
            return 0, None
        self._idle[node].put(connection)
        return response

    def _send(self, path: str, body: object = None) -> tuple[int, Any, bool]:
        deadline, first = time.monotonic() + CALL_TIMEOUT_S, self._turn
        for turn in itertools.takewhile(lambda _: time.monotonic() < deadline, itertools.count(first)):
            status, response = self._attempt(self._nodes[turn % len(self._nodes)], path, body)
            if status in (200, 201, 422):
                self._turn = max(self._turn, turn)
                return status, response, turn == first
            time.sleep(0.02)
        return 0, None, False

    def pay(self, ledger: str, body: dict[str, str]) -> tuple[Outcome, bool]:
        status, _, is_first = self._send(f"/v1/ledgers/{ledger}/transfers", body)
        return "unknown" if status == 0 else "declined" if status == 422 else "booked", is_first

    def read(self, ledger: str, account: str) -> tuple[Totals | None, bool]:
        status, response, is_first = self._send(f"/v1/ledgers/{ledger}/accounts/{account}")
        return totals_of(response) if status == 200 else None, is_first


class Load:
    """An SDK client and a plain client for each data centre, on one ledger that stays on a shard and one that is spread."""

    def __init__(self, cluster: Cluster) -> None:
        self.cluster = cluster
        self.calls: list[Call] = []
        self._payments: list[Payment] = []
        self._reads: list[Read] = []
        self._ids = itertools.count()
        for ledger, field, value in ((BUSY_LEDGER, "shard", BUSY_SHARD), (SPREAD_LEDGER, "placement", "spread")):
            self.must("/v1/ledgers", {"id": ledger, field: value})
            for account in (BANK, *CUSTOMERS):
                limit = "none" if account == BANK else "debits_must_not_exceed_credits"
                self.must(f"/v1/ledgers/{ledger}/accounts", {"id": account, "asset": "EUR/2", "limit": limit})

    def must(self, path: str, body: object = None, node: str = "") -> Any:
        status, response = self.cluster.call(node or self.cluster.names[0], "POST" if body else "GET", path, body)
        if status not in (200, 201, 202):
            raise DrillError(f"{path}: {status} {response}")
        return response

    def run(self, rate: float, stop: threading.Event) -> None:
        """Sends until `stop`, with new clients, which begin at their own data centre. Returns when all calls have ended."""
        names, centres = self.cluster.names, self.cluster.data_centres
        homes = {centres[name]: name for name in names}.values()
        clients: list[tuple[str, str, Client]] = []
        for home in homes:
            nodes = names[names.index(home):] + names[:names.index(home)]
            clients += [("sdk", home, SdkClient(self.cluster, nodes)), ("plain", home, PlainClient(self.cluster, nodes))]
        with concurrent.futures.ThreadPoolExecutor(256) as pool:
            began, started = time.monotonic(), []
            for number, (kind, home, client) in enumerate(itertools.cycle(clients)):
                due = began + number / rate
                if stop.wait(max(due - time.monotonic(), 0)):
                    break
                started.append(pool.submit(self._call, kind, home, client, due))
        for call in started:
            call.result()

    def _call(self, kind: str, home: str, client: Client, due: float) -> None:
        ledger, is_payment = random.choice((BUSY_LEDGER, SPREAD_LEDGER)), random.random() < 0.7
        debit, credit = random.sample((BANK, *CUSTOMERS), 2)
        began = time.monotonic()
        if is_payment:
            name, amount = f"pay-{next(self._ids)}", random.randint(1, 100)
            outcome, is_good = client.pay(ledger, {"id": name, "debit_account": debit, "credit_account": credit, "amount": str(amount)})
            self._payments.append(Payment(name, (ledger, debit), (ledger, credit), amount, began, time.monotonic(), outcome, False))
        else:
            totals, is_good = client.read(ledger, debit)
            if totals is not None:
                self._reads.append(Read((ledger, debit), began, time.monotonic(), totals))
        self.calls.append(Call(kind, home, is_payment, due, time.monotonic(), is_good))

    def _walk(self, node: str, path: str) -> Iterator[Any]:
        page = self.must(f"{path}?limit=1000", node=node)
        yield from page["data"]
        while page["has_more"]:
            page = self.must(f"{path}?limit=1000&cursor={page['next_cursor']}", node=node)
            yield from page["data"]

    def history(self) -> History:
        """Call it when the cluster is whole again. A payment without an outcome is cancelled first, so that nothing changes afterwards."""
        for payment in self._payments:
            if payment.outcome not in ("booked", "declined"):
                path = f"/v1/ledgers/{payment.debit[0]}/transfers/{payment.id}/cancel"
                until(lambda: self.cluster.call(self.cluster.names[0], "POST", path, {})[0] == 200, 60, f"{payment.id} has an outcome")  # noqa: B023
        self.cluster.ledgerctl("cluster", "wait")
        ledgers = (BUSY_LEDGER, SPREAD_LEDGER)
        # Statements say what is booked, so that they check the balances and the feeds.
        booked = {line["transfer_id"] for ledger in ledgers for account in (BANK, *CUSTOMERS)
                  for line in self._walk("", f"/v1/ledgers/{ledger}/accounts/{account}/postings")}
        nodes = {}
        for node in self.cluster.names:
            totals: dict[Account, Totals] = {(ledger, account["id"]): totals_of(account)
                                             for ledger in ledgers for account in self._walk(node, f"/v1/ledgers/{ledger}/accounts")}
            nodes[node] = FinalState(totals, [event["transaction"]["id"] for ledger in ledgers
                                              for event in self._walk(node, f"/v1/ledgers/{ledger}/events")])
        return History([dataclasses.replace(payment, is_booked=payment.id in booked) for payment in self._payments], self._reads, nodes)
