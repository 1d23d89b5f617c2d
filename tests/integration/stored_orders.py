"""Orders and approvals that a release of format level 12 or later books, and that today's code must carry on."""
import hashlib

from books import missing
from business import NOT_OVERDRAWN

SHOP = "/v1/ledgers/market"
CHECKER = {"name": "checker", "sha256": hashlib.sha256(b"checker").hexdigest(), "scopes": ["corrector"]}
SOURCES = [{"account": "promo", "max": "500"}, {"account": "buyer"}]


def sale(amount, fee):
    return [{"debit_account": "buyer", "credit_account": "seller", "amount": str(amount)},
            {"debit_account": "seller", "credit_account": "fees", "amount": str(fee)}]


def ride(amount):
    return [{"sources": SOURCES, "credit_account": "seller", "amount": str(amount)}]


REQUESTS = [
    ("/transactions", {"id": "posted", "transfers": sale(1000, 29)}),
    ("/transactions/posted/refund", {"id": "posted:back"}),
    ("/transactions", {"id": "held", "pending": True, "transfers": sale(10000, 290)}),
    ("/transactions/held/capture", {"id": "held:most", "amount": "9990", "final": False}),
    ("/transactions", {"id": "ride", "pending": True, "transfers": ride(400)}),
    ("/transactions", {"id": "tipped", "pending": True, "transfers": ride(400)}),
    ("/transactions/tipped/capture", {"id": "tipped:paid", "amount": "900", "over_capture": True}),
    ("/transactions", {"id": "too-much", "transfers": ride(10**12)}),
    ("/transactions", {"id": "large", "transfers": sale(500000, 1000)}),
]


class StoredOrders:
    """Uses `self.cluster`, whose nodes know the key CHECKER."""

    def send(self, wanted, method, path, body=None, **options):
        status, response = self.cluster.call("dc1", method, path if path.startswith("/v1") else SHOP + path, body, **options)
        assert status == wanted, (path, status, response)
        return response

    def approve(self, approval):
        return self.send(200, "POST", approval["url"] + "/approve", {"digest": approval["digest"]}, headers={"Authorization": "Bearer checker"})

    def book_orders(self):
        """Returns the responses, for `continue_orders`."""
        self.send(201, "POST", "/v1/ledgers", {"id": "market", "placement": "together", "time_zone": "Europe/Berlin", "search": {"reference": True}})
        for account in ("bank", "buyer", "promo", "seller", "fees"):
            self.send(201, "POST", "/accounts", {"id": account, "asset": "USD/2", "limit": "none" if account == "bank" else NOT_OVERDRAWN})
        for account in ("buyer", "promo"):
            self.send(201, "POST", "/transfers", {"id": account, "debit_account": "bank", "credit_account": account, "amount": str(10**9)})
        responses = [self.send(422 if body["id"] == "too-much" else 201, "POST", path, body) for path, body in REQUESTS]
        self.send(200, "PUT", "/approval-rules", {"amounts": {"USD/2": "100000"}})
        waiting = self.send(409, "POST", "/transactions/large/refund", {"id": "large:back"})["approval"]
        return {"responses": responses, "approval": self.send(200, "GET", waiting["url"])}

    def continue_orders(self, before):
        for (path, body), first in zip(REQUESTS, before["responses"], strict=True):
            again = self.send(422 if "code" in first else 200, "POST", path, body)
            self.assertEqual([(leg["id"], leg["amount"]) for leg in again.get("transfers", [])],
                             [(leg["id"], leg["amount"]) for leg in first.get("transfers", [])], body)
            self.assertEqual((again.get("code"), again.get("committed_at")), (first.get("code"), first.get("committed_at")))
        approval = self.send(200, "GET", "/approvals/" + before["approval"]["id"])
        self.assertEqual(missing({**before["approval"], "status": approval["status"]}, approval), [], "it may have expired")
        self.assertEqual(self.approve(self.send(409, "POST", "/transactions/large/refund", {"id": "large:back"})["approval"])["status"], "done")

        for order, amount, captured in (("held", 10010, ["20000", "580"]), ("ride", 2000, ["500", "1500"])):
            self.send(201, "POST", f"/transactions/{order}/adjust", {"id": order + ":more", "amount": str(amount)})
            self.send(201, "POST", f"/transactions/{order}/capture", {"id": order + ":rest"})
            self.assertEqual([leg["captured"] for leg in self.send(200, "GET", "/transactions/" + order)["transfers"]], captured)
