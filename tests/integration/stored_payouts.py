"""Shares, settlements and annotations that a release of format level 13 or later books, and that today's code must carry on."""
from books import missing
from stored_orders import StoredOrders

TRIP = {"id": "trip", "pending": True, "transfers": [
    {"name": "fare", "debit_account": "rider", "credit_account": "clearing", "amount": "3000"},
    {"name": "fee", "debit_account": "clearing", "credit_account": "platform", "share": {"of": "fare", "rate": "20/100", "fixed": "50"}},
    {"name": "earnings", "debit_account": "clearing", "credit_account": "driver", "share": {"of": "fare", "rest": True}},
    {"name": "tip", "debit_account": "rider", "credit_account": "driver", "amount": "0"}]}
ANNOTATIONS = "/transactions/trip/annotations"


def settlement(name, until):
    return {"id": name, "debit_account": "driver", "credit_account": "payouts", "amount": "10000", "amount_mode": "settle", "until": until,
            "reserve": {"rate": "10/100", "days": 30}, "pending": True}


class StoredPayouts(StoredOrders):
    def earn(self, name, amount):
        body = {"id": name, "debit_account": "rider", "credit_account": "driver", "amount": str(amount)}
        return self.send(201, "POST", "/transfers", body)["committed_at"]

    def book_payouts(self):
        """Call it after `book_orders`. Returns what `continue_payouts` needs."""
        for account in ("rider", "clearing", "platform", "driver", "payouts"):
            self.send(201, "POST", "/accounts", {"id": account, "asset": "USD/2"})
        cut_offs = [self.earn("fare-1", 5000), self.earn("fare-2", 1000)]
        self.send(201, "POST", "/transfers", settlement("week-1", cut_offs[0]))
        self.send(201, "POST", "/transactions", TRIP)
        self.send(200, "PATCH", ANNOTATIONS, {"annotations": {"invoice": "A-1"}})
        paths = ("/transfers/week-1", "/transactions/trip", ANNOTATIONS, "/accounts/driver/postings?settlement=week-1")
        return {"cut_offs": cut_offs, "reads": {path: self.send(200, "GET", path) for path in paths}}

    def continue_payouts(self, before):
        for path, response in before["reads"].items():
            self.assertEqual(missing(response, self.send(200, "GET", path)), [], path)
        first, second = before["cut_offs"]
        self.assertEqual(self.send(200, "POST", "/transfers", settlement("week-1", first))["amount"], "4500")
        self.assertEqual(self.send(422, "POST", "/transfers", settlement("again", first))["code"], "already_settled")
        self.send(201, "POST", "/transactions/week-1/capture", {"id": "week-1:paid"})
        self.assertEqual(self.send(201, "POST", "/transfers", settlement("week-2", second))["amount"], "900")

        self.send(200, "POST", "/transactions", TRIP)
        capture = {"id": "trip:paid", "transfers": {"fare": "2000", "tip": "300"}, "over_capture": True}
        self.assertEqual({leg["name"]: leg["amount"] for leg in self.send(201, "POST", "/transactions/trip/capture", capture)["transfers"]},
                         {"fare": "2000", "fee": "450", "earnings": "1550", "tip": "300"})
        changed = self.send(200, "PATCH", ANNOTATIONS, {"annotations": {"dispute": "open"}})
        self.assertEqual((changed["version"], changed["annotations"]), (2, {"invoice": "A-1", "dispute": "open"}))
