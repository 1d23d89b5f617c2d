"""One seed's two ledgers, what was booked in them, and what the seed found."""
import dataclasses
import random
import typing
from collections import Counter

import money
from deployment import ASSET, SHARDS


@dataclasses.dataclass
class Result:
    seed: int
    log: list = dataclasses.field(default_factory=list)
    failures: dict = dataclasses.field(default_factory=dict)  # By property: its first violation, and the length of the log at that time.
    reached: set = dataclasses.field(default_factory=set)

    def expect(self, holds, name, detail):
        if not holds:
            self.failures.setdefault(name, (detail, len(self.log)))

    def reach(self, situation, condition=True):
        if condition:
            self.reached.add(situation)


class Balance(typing.NamedTuple):
    posted: int
    available: int
    pending: int  # Credits less debits.


def read_balances(client, ledger_path, prefix=""):
    found = {}
    for account in client.items(f"{ledger_path}/accounts", prefix and f"prefix={prefix}"):
        sums = {name: int(value) for name, value in account["balances"].items()}
        found[account["id"]] = Balance(sums["balance"], sums["available"], sums["credits_pending"] - sums["debits_pending"])
    return found


class Tenant:
    """Requests go to the ledger `shop`. Some legs pay into the ledger `partner`. No account id is used in both."""

    def __init__(self, client, result):
        self.client, self.expect, self.reach = client, result.expect, result.reach
        self.random = random.Random(result.seed)
        self.shop, self.partner = f"shop-{result.seed}", f"partner-{result.seed}"
        self.path = f"/v1/ledgers/{self.shop}"
        self.accounts = {self.shop: set(), self.partner: set()}
        self.limited = set()  # Accounts that cannot be overdrawn.
        self.forced = set()  # Accounts that a forced request may have overdrawn.
        self.thresholds = {}
        self.shards = {}  # None for a spread ledger.
        self.approvals = {}  # By id, as last seen.
        self.booked = {}  # By transaction id: the type that its request implies, and the flow that it posted.
        self.has_types = False  # False for a release that has neither `type` nor the other fields that came with it.
        shard = result.seed % SHARDS
        self._create(self.shop, self.random.choice([shard, shard, shard, None]), [None, 1000, 3000, 3000, 8000])
        self._create(self.partner, self.random.choice([shard, shard, (shard + 1) % SHARDS, None]), [None, 100, 600])

    def _create(self, ledger, shard, thresholds):
        body = {"id": ledger, **({"placement": "spread"} if shard is None else {"shard": shard})}
        if self.chance(0.4):
            body["time_zone"] = self.random.choice(["America/New_York", "Asia/Tokyo"])
        if self.chance(0.4):
            body["search"] = {"reference": True, "amount": True, "refused": True}
        self.client.must("POST", "/v1/ledgers", body)
        self.shards[ledger] = shard
        if threshold := self.random.choice(thresholds):
            self.client.must("PUT", f"/v1/ledgers/{ledger}/approval-rules", {"amounts": {ASSET: str(threshold)}})
            self.thresholds[ledger] = threshold
        for setting in body.keys() - {"id"}:
            self.reach(f"ledger with {setting}", ledger == self.shop)

    def chance(self, probability):
        return self.random.random() < probability

    def open(self, ledger, accounts):
        items = [{"id": account, "asset": ASSET, **({"limit": "debits_must_not_exceed_credits"} if account in self.limited else {})}
                 for account in sorted(accounts)]

        def opened():
            self.client.must("POST", f"/v1/ledgers/{ledger}/accounts/batch", {"accounts": items})
            return accounts <= self.balances(ledger).keys()
        if accounts:
            self.client.wait(opened, f"the accounts of {ledger} are open")
        self.accounts[ledger] |= accounts

    def balances(self, ledger, prefix=""):
        return read_balances(self.client, f"/v1/ledgers/{ledger}", prefix)

    def moved(self, flow):
        """By ledger, the amount to compare with its threshold."""
        return Counter({self.shop: money.outflow(flow), self.partner: money.outflow(money.touching(flow, self.accounts[self.partner]))})
