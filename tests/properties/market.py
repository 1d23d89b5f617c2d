"""One seed's marketplace: a ledger, a maker who sends the requests, and a checker who approves those that wait."""
import random

from deployment import ASSET, Response
from tenant import read_balances

GOODWILL = "goodwill"  # The only account that may pay a leg's part of a refund.


class Market:
    def __init__(self, client, result):
        self.client, self.expect, self.reach = client, result.expect, result.reach
        self.random = random.Random(result.seed)
        self.path = f"/v1/ledgers/shop-{result.seed}"
        self.is_spread = self.chance(0.4)
        self._ids = 0
        search = {"search": {"reference": True, "amount": True, "refused": True}} if self.chance(0.5) else {}
        client.must("POST", "/v1/ledgers", {"id": f"shop-{result.seed}", "placement": "spread" if self.is_spread else "together", **search})
        client.must("PUT", f"{self.path}/chart", {"classes": [{"match": GOODWILL, "type": "expense", "pays_refunds": True}]})
        if self.chance(0.4):
            client.must("PUT", f"{self.path}/approval-rules", {"amounts": {ASSET: "500"}})
        self.open(["world", GOODWILL])
        self.reach("spread ledger" if self.is_spread else "ledger on one shard")

    def chance(self, probability):
        return self.random.random() < probability

    def new_id(self, kind):
        self._ids += 1
        return f"{kind}-{self._ids}"

    def open(self, accounts, limited=()):
        items = [{"id": name, "asset": ASSET, **({"limit": "debits_must_not_exceed_credits"} if name in limited else {})} for name in accounts]

        def opened():  # A batch is a 200 even if some of its items have no outcome yet.
            results = self.client.must("POST", f"{self.path}/accounts/batch", {"accounts": items})["data"]
            return {result["status"] for result in results} <= {"opened", "exists"}
        self.client.wait(opened, f"the accounts {accounts} are open")

    def get(self, path):
        return self.client.get(self.path + path)

    def balances(self):
        return read_balances(self.client, self.path)

    def post(self, path, body, client=None):
        """Returns the final response. If the request waits for approval, the checker approves it."""
        client = client or self.client
        response = client.send("POST", self.path + path, body, "maker")
        if response.code != "approval_needed":
            return response
        decided = {"replaced_by": response.body["approval"]["id"]}
        while decided.get("replaced_by"):
            approval = f"{self.path}/approvals/{decided['replaced_by']}"
            decided = client.must("POST", f"{approval}/approve", {"digest": client.must("GET", approval, key="checker")["digest"]}, "checker")
        self.reach("approved request")
        if decided["status"] == "done":
            return client.send("POST", self.path + path, body, "maker")
        return Response(decided["outcome"]["status"], decided["outcome"])

    def pay(self, debit, credit, amount, **fields):
        return self.post("/transfers", {"id": self.new_id("pay"), "debit_account": debit, "credit_account": credit, "amount": str(amount), **fields})
