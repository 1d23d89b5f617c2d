#!/usr/bin/env python3
"""Refunds of an order and of its single captures, in any sequence, leave nothing in an escrow account and take nothing from it."""
import random
import unittest

from business import Business
from cluster import by_size
from shares_test import leg

SEEDS = by_size(24, 300)
ESCROWS = ("escrow", "second")


def job(fee, promo=0, is_chain=False):
    payer = [{"account": "promo", "max": str(promo), "unlimited": True}, {"account": "client", "unlimited": True}] if promo else "client"
    chain = [leg("passed", "escrow", "second", of="work", rest=True)] if is_chain else []
    last, base = ("second", "passed") if is_chain else ("escrow", "work")
    return [leg("work", payer, "escrow", 10000), *chain, leg("fee", last, "fees", of=base, **fee), leg("net", last, "worker", of=base, rest=True)]


class CaptureRefunds(Business):
    @classmethod
    def tearDownClass(cls):
        cls().audit()

    def begin(self, placement="together"):
        super().begin(placement=placement)
        for account in ("client", "promo", "worker", "fees", *ESCROWS):
            self.open(account, limit="none")

    def captured(self, legs, *amounts):
        """Returns the ids of a new order and of its captures."""
        order = f"job-{next(self.numbers)}"
        self.ask(201, "POST", "/transactions", {"id": order, "transfers": legs, "pending": True})
        return order, *(self.act(order, "capture", amount=str(amount), final=False) for amount in amounts)

    def act(self, target, action="refund", **body):
        return self.ask(201, "POST", f"/transactions/{target}/{action}", {"id": f"{action}-{next(self.numbers)}", **body})["id"]

    def refundable(self, target):
        return int(self.get(f"/transactions/{target}")["totals"][0]["refundable"])

    def assert_empty(self, *accounts):
        self.assertEqual({account: self.balance(account) for account in accounts}, dict.fromkeys(accounts, 0))

    def test_each_milestone_can_be_refunded_after_a_part_of_the_order(self):
        minimum = {"rate": "10/100", "min": "500"}
        for placement, legs in (("spread", job(minimum)), ("spread", job({"fixed": "500"})), ("together", job({"rate": "1/10"}, promo=2000)),
                                ("together", job(minimum, is_chain=True)), ("together", job(minimum, promo=2000, is_chain=True))):
            with self.subTest(legs=legs):
                self.begin(placement)
                order, *captures = self.captured(legs, 2000, 8000)
                self.act(order, amount="2000")
                self.assertEqual(sum(int(self.get(f"/transactions/{one}")["related"][0]["amount"]) for one in captures), 2000)
                for capture in captures:
                    for body in ({"amount": "100"}, {"rest": True}):
                        self.act(capture, **body)
                        self.assert_empty(*ESCROWS)
                self.assert_empty("client", "promo", "worker", "fees")

    def test_generated_refunds_of_orders_and_captures(self):
        self.begin()
        for seed in range(SEEDS):
            rng = random.Random(seed)
            fee = {"rate": rng.choice(("1/7", "29/1000")), rng.choice(("min", "fixed", "max")): str(rng.randint(1, 300))}
            ids = self.captured(job(fee, rng.choice((0, rng.randint(1, 4000)))), *(rng.randint(400, 2000) for _ in range(rng.randint(2, 5))))
            for target in (ids[0], *rng.choices([ids[0], *ids], k=5)):
                if left := self.refundable(target):
                    self.act(target, amount=str(rng.randint(1, left)))
                    self.assertEqual(self.balance("escrow"), 0, seed)
            for capture in filter(self.refundable, ids[1:]):
                self.act(capture, rest=True)
                self.assertEqual(self.balance("escrow"), 0, seed)
            self.assert_empty("client", "promo", "worker", "fees")

    def test_a_capture_that_cannot_be_balanced_is_refunded_through_its_order(self):
        self.begin()
        order, *captures = self.captured(job({"fixed": "500"}, promo=2000), 2000, 8000)
        # Only the first capture has the fee, and only the second has the client's money.
        self.act(order, transfers={f"{order}~1": "500", "fee": "500"}, others="none")
        for capture in captures:
            for body in ({"rest": True}, {"amount": "1000"}):
                rejected = self.ask(400, "POST", f"/transactions/{capture}/refund", {"id": "alone", **body})
                self.assertIn(f"refund the order {order}", rejected["detail"])
        self.act(captures[1], transfers={"work": "100", "net": "100"})
        self.act(order, rest=True)
        self.assert_empty("client", "promo", "worker", "fees", "escrow")

    def test_a_refund_of_several_captures_is_listed_once(self):
        self.begin()
        for code, order_code in (("alone", "other"), ("with-order", "with-order")):
            self.ask(201, "POST", "/transactions", {"id": code, "code": order_code, "transfers": job({"rate": "1/10"}), "pending": True})
            captures = [self.act(code, "capture", amount="1000", final=False, code=one) for one in ("other", code, code)]
            refund = self.act(code)
            undoings = [self.act(refund, transfers={f"{refund}~{number}": "1"}, others="none") for number in range(3)]  # one for each capture
            wanted = [code, *captures, refund, *undoings] if order_code == code else [*captures[1:], refund, *undoings[1:]]
            for limit in (1, 4, 100):
                self.assertCountEqual(self.related_ids(f"code={code}", limit), wanted, (code, limit))


if __name__ == "__main__":
    unittest.main()
