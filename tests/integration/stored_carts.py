"""A declared order, an advice and a suspended ledger that a release of format level 14 or later books, and that today's code must carry on."""
from books import missing
from business import NOT_OVERDRAWN
from stored_payouts import StoredPayouts

CART = {"id": "cart", "customer": {"pays": ["lamp", "rug"], "receives": ["coupon"]}, "transfers": [
    {"name": "lamp", "debit_account": "buyer", "credit_account": "seller", "amount": "6000"},
    {"name": "rug", "debit_account": "buyer", "credit_account": "seller", "amount": "4000"},
    {"name": "fee", "debit_account": "seller", "credit_account": "fees", "share": {"of": "rug", "rate": "5/100"}},
    {"name": "coupon", "debit_account": "promo", "credit_account": "buyer", "share": {"of": ["lamp", "rug"], "amount": "1000"}}]}
ADVICE = {"id": "offline", "debit_account": "card", "credit_account": "seller", "amount": "700", "advice": True}
CLOSED = "/v1/ledgers/closed"


class StoredCarts(StoredPayouts):
    def book_carts(self):
        """Call it after `book_orders`. Returns what `continue_carts` needs."""
        self.send(201, "POST", "/transactions", CART)
        self.send(201, "POST", "/transactions/cart/refund", {"id": "cart:rug", "only": ["rug"]})
        self.send(201, "POST", "/accounts", {"id": "card", "asset": "USD/2", "limit": NOT_OVERDRAWN})
        self.send(201, "POST", "/transfers", ADVICE)
        self.send(201, "POST", "/v1/ledgers", {"id": "closed"})
        self.send(200, "PUT", CLOSED + "/status", {"status": "suspended"})
        return {path: self.send(200, "GET", path) for path in ("/transactions/cart", "/transactions/cart:rug", "/transfers/offline", CLOSED)}

    def continue_carts(self, before):
        for path, response in before.items():
            self.assertEqual(missing(response, self.send(200, "GET", path)), [], path)
        self.assertEqual(self.send(409, "POST", "/transfers/cart~0/refund", {"id": "by-leg"})["code"], "order_declared")
        rest = self.send(201, "POST", "/transactions/cart/refund", {"id": "cart:rest", "rest": True})
        self.assertEqual({leg["name"]: leg["amount"] for leg in rest["transfers"]}, {"lamp": "6000", "coupon": "600"})

        self.send(200, "POST", "/transfers", ADVICE)
        self.assertEqual(self.send(200, "GET", "/accounts/card")["balances"]["balance"], "-700")

        account = {"id": "late", "asset": "USD/2"}
        self.assertEqual(self.send(403, "POST", CLOSED + "/accounts", account)["code"], "ledger_suspended")
        self.send(200, "PUT", CLOSED + "/status", {"status": "active"})
        self.send(201, "POST", CLOSED + "/accounts", account)
