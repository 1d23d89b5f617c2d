#!/usr/bin/env python3
"""What `amount` and `totals` promise in orders with chains of shares, minimum fees and `paid_by`. Balances are the evidence."""
import collections
import random
import unittest

from business import Business
from cluster import by_size
from shares_test import EXCEEDS, by_name, leg

SEEDS = by_size(12, 100)
PAYERS = ("buyer", "sponsor")
GOODWILL = {"rest": "goodwill"}


def ticket(price, vat_from="seller"):
    fee, vat = leg("fee", "via", "fees", of="price", rate="10/100", min="100"), leg("vat", vat_from, "tax", of="fee", rate="19/100")
    rest = leg("rest", "via", "seller", of="price", rest=True)
    return [leg("price", "buyer", "via", price), fee, *([vat, rest] if vat_from == "via" else [rest, vat])]


def random_order(rng):
    """Only the buyer and the sponsor pay. The price is often so low that the seller pays more than it gets."""
    def rate():
        return {"rate": rng.choice(("19/100", "1/10", "1/7")), **rng.choice(({}, {}, {"round": "up"}, {"round": "down"}))}

    def some(*legs):
        return [one for one in legs if rng.random() < 0.4]
    payer = rng.choice(("buyer", "buyer", [{"account": "sponsor", "max": "50", "unlimited": True}, {"account": "buyer", "unlimited": True}]))
    legs = [leg("price", payer, "via", rng.choice((125, 130, 150, 4000))), leg("fee", "via", "fees", of="price", min="100", **rate())]
    if rng.random() < 0.6:
        legs += [leg("vat", "via", "tax", of="fee", **rate()), *some(leg("levy", "via", "tax", of="vat", **rate()))]
    legs.append(leg("rest", "via", "seller", of="price", rest=True))
    legs += some(leg("seller-vat", "seller", "tax", of="fee", rate="1/2"), leg("fee-vat", "fees", "tax", of="fee", **rate()),
                 leg("cashback", "fees", "buyer", of="price", rate="1/20"), leg("courier", "seller", "tax", 60),
                 leg("bonus", "fees", "seller", of="price", rate="1/4"), leg("tip", "buyer", "seller", 0))
    on_top = leg("sales-tax", "buyer", "tax", of="price", **rate()), leg("subsidy", "sponsor", "seller", of="price", **rate())
    return legs + rng.sample(on_top, rng.randrange(2))


def nets(transaction):
    """What each account pays, less what it receives."""
    paid = collections.Counter()
    for transfer in transaction["transfers"]:
        paid[transfer["debit_account"]] += int(transfer["amount"])
        paid[transfer["credit_account"]] -= int(transfer["amount"])
    return paid


class ShareTotals(Business):
    @classmethod
    def tearDownClass(cls):
        cls().audit()

    def begin(self, **fields):
        super().begin(**fields)
        self.ask(200, "PUT", "/chart", {"classes": [{"match": "goodwill", "type": "expense", "pays_refunds": True}]})
        self.open("via")
        for account in (*PAYERS, "seller", "fees", "tax", "goodwill"):
            self.open(account, limit="none")

    def order(self, order, legs, wanted=201, **fields):
        return self.ask(wanted, "POST", "/transactions", {"id": order, "transfers": legs, **fields})

    def act(self, order, action, wanted=201, **body):
        return self.ask(wanted, "POST", f"/transactions/{order}/{action}", {"id": f"{action}-{next(self.numbers)}", **body})

    def total(self, transaction, figure="total"):
        return int(self.get(f"/transactions/{transaction}")["totals"][0][figure])

    def pays(self, amount, order, action, **body):
        """Sends `amount`, which the payers must pay or get back exactly."""
        done = self.act(order, action, amount=str(abs(amount)), **body)
        self.assertEqual((sum(nets(done)[payer] for payer in PAYERS), nets(done)["via"]), (amount, 0), done)
        if action != "adjust":
            self.assertEqual(self.total(done["id"]), abs(amount), done)
        return done

    def test_a_seller_who_pays_more_than_it_gets_is_no_payer(self):
        self.begin()
        for price in (110, 100):  # The rest of 100 is 0.
            self.order(f"held-{price}", ticket(price), pending=True)
            self.assertEqual(self.total(f"held-{price}"), price)
            self.assertEqual(by_name(self.pays(5000, f"held-{price}", "adjust")), {"price": 5000, "fee": 500, "rest": 4500, "vat": 95})
            self.order(f"posted-{price}", ticket(price))
            refund = self.pays(-price, f"posted-{price}", "refund")["id"]
            self.pays(price, refund, "refund")
            self.assertEqual([one["amount"] for one in self.get(f"/transactions/{refund}")["related"]], [str(price)])

    def test_a_refund_lists_what_each_undoing_took_back(self):
        self.begin()
        self.order("sale", ticket(110))
        refund = self.pays(-110, "sale", "refund")["id"]
        self.pays(40, refund, "refund")
        self.act(refund, "refund", rest=True)
        self.assertEqual([one["amount"] for one in self.get(f"/transactions/{refund}")["related"]], ["40", "70"])

    def test_vat_on_a_fee_is_deducted_from_the_rest(self):
        self.begin()
        self.assertEqual(by_name(self.order("sale", ticket(10000, "via"), pending=True)), {"price": 10000, "fee": 1000, "vat": 190, "rest": 8810})
        self.act("sale", "capture", EXCEEDS, amount="118")
        self.assertIn("need 119", self.act("sale", "capture", EXCEEDS, transfers={"price": "50"})["detail"])
        self.assertEqual(by_name(self.pays(500, "sale", "capture", final=False)), {"price": 500, "fee": 100, "vat": 19, "rest": 381})
        self.assertEqual(by_name(self.pays(500, "sale", "capture", final=False)), {"price": 500, "rest": 500})
        self.order("waived", ticket(10000, "via"), pending=True)
        self.assertEqual(by_name(self.act("waived", "capture", transfers={"fee": "0"})), {"price": 10000, "fee": 0, "vat": 0, "rest": 10000})

    def test_no_share_overdraws_the_account_of_a_rest_or_stays_in_it(self):
        self.begin(placement="together")
        price, fee, vat, rest = ticket(10000, "via")
        tip, tip_fee = leg("tip", "buyer", "seller", 5), leg("tip-fee", "via", "fees", of="tip", fixed="1")
        for field, *legs in (("3/share/of", vat), ("4/debit_account", tip, tip_fee), ("4/debit_account", {**tip, "credit_account": "via"}, tip_fee),
                             ("3/sources", leg("vat", [{"account": "via"}], "tax", of="fee", fixed="1")),
                             ("3/credit_account", leg("subsidy", "sponsor", "via", of="price", fixed="1"))):
            [error] = self.order("bad", [price, fee, rest, *legs], 400)["errors"]
            self.assertEqual(error["pointer"], f"/transfers/{field}")
            self.assertIn("price", error["reason"])
        self.ask(200, "PATCH", "/accounts/via", {"limit": "none"})
        self.order("sale", [price, fee, vat, rest], pending=True)
        for action in ("capture", "adjust"):
            self.assertIn("a part of price", self.act("sale", action, 400, transfers={"price": "5000", "rest": "100"})["detail"])
            self.act("sale", action, EXCEEDS, transfers={"price": "5000", "fee": "500", "vat": "95", "rest": "4406"})
        self.act("sale", "capture", EXCEEDS, transfers={"rest": "100"}, others="none", final=False)
        self.act("sale", "capture", transfers={"rest": "0"}, final=False)  # The rest stays on hold.
        self.act("sale", "capture")
        self.assertEqual((self.balance("via"), self.balance("seller")), (0, 8810))

    def test_a_refund_that_another_account_pays_shows_its_amount(self):
        self.begin()
        self.order("sale", ticket(10000))
        refund = self.pays(-5000, "sale", "refund", paid_by=GOODWILL)["id"]
        self.pays(1000, refund, "refund")
        self.pays(4000, refund, "refund")
        self.assertEqual([self.balance(account) for account in ("goodwill", "seller", "buyer")], [0, 8810, -10000])
        self.order("cheap", ticket(110))
        self.ask(200, "PUT", "/approval-rules", {"amounts": {"USD/2": "100"}})
        for order, amount, more in (("sale", "5000", {}), ("cheap", "110", {"max_amount": "119"})):
            url = self.act(order, "refund", (409, "approval_needed"), amount=amount, paid_by=GOODWILL)["approval"]["url"]
            shown = self.cluster.call("dc1", "GET", url)[1]["amounts"]
            self.assertEqual(shown, [{"ledger": self.ledger, "asset": "USD/2", "amount": amount, **more}])

    def test_errors_name_their_cause(self):
        self.begin()
        self.order("declined", ticket(90), EXCEEDS, pending=True)
        for action in ("capture", "adjust"):
            self.assertIn("declined was declined", self.act("declined", action, (422, "not_pending"), amount="50")["detail"])
        self.order("sale", ticket(10000) + [leg("subsidy", "fees", "seller", of="price", fixed="5"), leg("toll", "seller", "tax", 7)])
        self.assertIn("all that the payers paid", self.act("sale", "refund", 400, amount="100", keep=["price"])["detail"])

    def test_the_payers_of_generated_orders_pay_exactly_each_amount(self):
        self.begin(placement="together")
        for seed in range(SEEDS):
            rng, order = random.Random(seed), f"order-{seed}"
            legs = random_order(rng)
            with self.subTest(seed=seed, legs=legs):
                created = nets(self.order(order, legs, pending=True))
                self.assertEqual((self.total(order), created["via"]), (sum(created[payer] for payer in PAYERS), 0))
                self.pays(rng.randint(3000, 9000), order, "adjust")
                parts = [rng.choice((170, 900)), *rng.choices((5, 11, 400), k=2)]
                captures = [self.pays(amount, order, "capture", final=False)["id"] for amount in parts]
                parts.append(rng.choice((700, 20000)))
                self.pays(parts[-1], order, "capture", over_capture=True)
                self.pays(-rng.randint(1, parts[0]), captures[0], "refund")
                amount, pending = rng.randint(2, 500), rng.random() < 0.3
                refund = self.pays(-amount, order, "refund", pending=pending, **rng.choice(({}, {"paid_by": GOODWILL})))["id"]
                if pending:
                    amount -= 1
                    refund = self.pays(-amount, refund, "capture")["id"]
                self.pays(rng.randint(1, amount), refund, "refund")
                self.assertEqual(self.total(order, "captured"), sum(parts))
                self.pays(-self.total(order, "refundable"), order, "refund")
        self.assertEqual([self.balance(account) for account in (*PAYERS, "via", "fees", "tax")], [0] * 5)


if __name__ == "__main__":
    unittest.main()
