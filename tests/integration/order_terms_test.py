#!/usr/bin/env python3
"""Worked examples of orders that the generated stories of tests/properties do not reach."""
import unittest

from business import Business, day
from cluster import until

SALE = [{"debit_account": "alice", "credit_account": "shop", "amount": "100"}, {"debit_account": "shop", "credit_account": "fees", "amount": "10"}]
RIDE = [{"sources": [{"account": "promo", "max": "500"}, {"account": "alice"}], "credit_account": "shop", "amount": "400"}]


class OrderTerms(Business):
    @classmethod
    def tearDownClass(cls):
        cls().audit()

    def setUp(self):
        self.begin(placement="together", search={"reference": True})
        self.open("fees")
        self.open("promo")
        self.pay("grant", 9000, "world", "promo")

    def hold(self, name, legs, **fields):
        return self.ask(201, "POST", "/transactions", {"id": name, "pending": True, "transfers": legs, **fields})

    def act(self, order, verb, wanted=201, **body):
        return self.ask(wanted, "POST", f"/transactions/{order}/{verb}", {"id": f"step-{next(self.numbers)}", **body})

    def legs(self, order, field):
        return [int(leg[field]) for leg in self.get(f"/transactions/{order}")["transfers"]]

    def test_a_batch_captures_and_voids_orders(self):
        for name, legs in (("a", SALE), ("b", SALE), ("c", RIDE)):
            self.hold(name, legs)
        self.act("c", "adjust", amount="900")
        body = {"holds": [{"id": "a:paid", "capture": "a", "amount": "50"}, {"id": "b:void", "void": "b"}, {"id": "c:paid", "capture": "c"}]}
        for _ in range(2):
            self.assertEqual([item["status"] for item in self.ask(200, "POST", "/holds/batch", body)["data"]], ["posted"] * 3)
        self.assertEqual([self.legs(name, "captured") for name in "abc"], [[50, 5], [0, 0], [500, 400]])
        self.assertIn("author", self.get("/transactions/b:void"))

    def test_an_order_with_many_legs_and_captures_can_be_refunded(self):
        self.hold("wide", [{**SALE[0], "amount": "1300"}] * 51)
        for _ in range(130):
            self.act("wide", "capture", amount="510", final=False)
        self.act("wide", "refund", amount="102")
        self.assertIn("amount", self.act("wide", "refund", 400, rest=True)["detail"])
        for _ in range(7):
            self.act("wide", "refund", amount="9180")
        self.act("wide", "refund", rest=True)
        self.assertEqual(self.balance("shop"), 0)

    def test_a_promotion_that_pays_the_sellers_fee_is_a_payer(self):
        def paid():
            return 109000 - self.balance("alice") - self.balance("promo")
        for most in (50, 100, 150):
            name = f"fee-{most}"
            fee = {"sources": [{"account": "promo", "max": str(most)}, {"account": "shop"}], "credit_account": "fees", "amount": "100"}
            self.hold(name, [{**SALE[0], "amount": "1000"}, fee])
            self.has(self.get(f"/transactions/{name}")["totals"][0], total=str(1000 + min(most, 100)))
            self.act(name, "adjust", amount=str(2000 + most))
            for amount in (*range(1, 20), 1810 + most):
                before = paid()
                self.act(name, "capture", amount=str(amount), final=False)
                self.assertEqual(paid() - before, amount)
            self.assertEqual(self.legs(name, "captured"), [2000, most, 200 - most])
            before = paid()
            self.act(name, "refund", amount="525")
            self.assertEqual(before - paid(), 525)

    def test_related_amounts_add_up_to_the_totals(self):
        self.hold("chain", [SALE[0], {**SALE[1], "amount": "100"}])
        self.act("chain", "capture", transfers={"chain~0": "40"}, others="none", final=False)
        self.act("chain", "capture", amount="10", final=False)
        order = self.get("/transactions/chain")
        self.assertEqual(([step["amount"] for step in order["related"]], order["totals"][0]["captured"]), (["40", "10"], "50"))

    def test_a_search_finds_what_a_later_source_paid(self):
        self.hold("ride", RIDE, reference="trip")
        self.act("ride", "capture", amount="900", over_capture=True)
        for query in ("reference=trip", "reference_prefix=tri"):
            found = self.walk(f"/transfers?{query}&related=true")
            self.assertEqual(sum(int(leg["amount"]) for leg in found if leg["type"] == "capture"), 900)
            self.assertEqual(sum(int(leg["posted_amount"]) for leg in found if leg["type"] == "hold"), 900)

    def test_no_day_has_a_payment_refunded_twice(self):
        self.pay("sale", 100, effective_date=day(-9))
        self.refund("sale", id="first", effective_date=day(-7))
        self.refund("first", id="undone", effective_date=day(-3))
        self.refund("sale", (422, "dated_before_payment"), id="between", effective_date=day(-5))
        self.refund("sale", id="second", effective_date=day(-3))
        self.assertEqual([self.balance("shop", day(ahead)) for ahead in (-8, -5, -3)], [100, 0, 0])

    def test_a_backdated_pending_refund_counts_for_its_day(self):
        self.pay("sale", 10, effective_date=day(-9))
        self.refund("sale", id="first", amount="6", effective_date=day(-7))
        self.refund("first", id="undone", effective_date=day(-1))
        self.refund("sale", id="pending", amount="4", pending=True)
        self.act("pending", "capture", effective_date=day(-6))
        self.refund("sale", (422, "dated_before_payment"), id="more", amount="4", effective_date=day(-6))
        self.assertEqual(self.refund("sale", id="rest", rest=True)["amount"], "6")

    def test_an_earlier_leg_funds_an_overdrawn_source(self):
        self.pay("chargeback", 9005, "promo", "world", force=True)
        self.hold("ride", [{"debit_account": "world", "credit_account": "promo", "amount": "100"}, *RIDE])
        self.act("ride", "adjust", amount="800")
        self.assertEqual(self.legs("ride", "remaining_amount"), [200, 195, 605])

    def test_a_source_that_is_drawn_later_expires_with_the_order(self):
        self.hold("ride", RIDE, timeout_seconds=3600)
        self.act("ride", "adjust", amount="2000")
        self.assertEqual(self.legs("ride", "remaining_amount"), [500, 1500])
        self.assertEqual(len({leg["expires_at"] for leg in self.get("/transactions/ride")["transfers"]}), 1)
        self.act("ride", "adjust", timeout_seconds=1)
        until(lambda: self.get("/accounts/shop")["balances"]["credits_pending"] == "0", 30, "the order expires")
        self.assertEqual([self.get(f"/accounts/{name}")["balances"]["available"] for name in ("alice", "promo")], ["100000", "9000"])
        self.act("ride", "adjust", 422, amount="3000")

    def test_the_deepest_metadata_does_not_hide_the_sources(self):
        def is_accepted(metadata):
            body = {"id": "ride", "transfers": RIDE, "metadata": metadata}
            return self.cluster.call("dc1", "POST", f"/v1/ledgers/{self.ledger}/transactions?dry_run=true", body)[0] == 200
        deepest = {"a": 1}
        while is_accepted({"a": deepest}):
            deepest = {"a": deepest}
        self.hold("ride", RIDE, metadata=deepest)
        self.act("ride", "capture", amount="3000", over_capture=True)
        self.assertEqual(self.legs("ride", "captured"), [500, 2500])

    def test_follows_lists_captures_and_refunds_page_by_page(self):
        self.hold("sale", SALE)
        steps = [self.act("sale", "capture")["id"], *(self.act("sale", "refund", amount="10")["id"] for _ in range(4))]
        for limit in (1, 2, 100):
            self.assertCountEqual(self.ids("/transactions?follows=sale", limit), steps)

    def test_errors_name_the_cause_and_the_next_step(self):
        self.hold("sale", SALE)
        self.assertIn("/transactions/sale", self.ask(404, "GET", "/transfers/sale")["detail"])
        self.assertIn("/transactions/sale", self.refund("sale", 404)["detail"])
        self.assertIn("over_capture", self.act("sale", "capture", 422, amount="101")["detail"])
        self.act("sale", "capture")
        self.act("sale", "refund", amount="10")
        self.has(self.act("sale", "refund", 422), paid="100", refundable="90")
        self.pay("payout", 81, "shop", "world")
        self.assertIn("shop has insufficient funds", self.act("sale", "refund", 422, rest=True)["detail"])
        self.open("euros", asset="EUR/2")
        self.assertIn("euros is in EUR/2", self.pay("mixed", 1, credit="euros", wanted=422)["detail"])


if __name__ == "__main__":
    unittest.main()
