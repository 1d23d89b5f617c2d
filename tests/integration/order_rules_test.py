#!/usr/bin/env python3
"""Worked examples of the order rules, where sources, uneven refunds, dates, spending limits and other ledgers meet."""
import concurrent.futures
import unittest

from business import Business, day

SALE = ("alice", "shop", 100), ("shop", "fees", 10)
OVER_LIMIT = (422, "spending_limit_exceeded")


def legs_of(*flows):
    return [{"debit_account": debit, "credit_account": credit, "amount": str(amount)} for debit, credit, amount in flows]


class OrderRules(Business):
    @classmethod
    def tearDownClass(cls):
        cls().audit()

    def begin(self, **fields):
        super().begin(**fields)
        self.open("fees")

    def order(self, name, *flows, wanted=201, **fields):
        return self.ask(wanted, "POST", "/transactions", {"id": name, "transfers": legs_of(*flows), **fields})

    def act(self, order, verb, wanted=201, **body):
        return self.ask(wanted, "POST", f"/transactions/{order}/{verb}", {"id": f"step-{next(self.numbers)}", **body})

    def draw(self, name, first_leg, amount, wanted=201, **fields):
        legs = [{"debit_account": "world", **first_leg},
                {"sources": [{"account": first_leg["credit_account"]}, {"account": "alice"}], "credit_account": "shop", "amount": str(amount)}]
        response = self.ask(wanted, "POST", "/transactions", {"id": name, "transfers": legs, **fields})
        return [(leg["debit_account"], int(leg["amount"])) for leg in response.get("transfers", [])[1:]]

    def test_a_declined_refund_reports_exact_sums_or_none(self):
        self.begin()
        most = 2**127 - 1
        for legs, sums in ((2, [str(2 * most), "1", str(2 * most - 1)]), (3, [None] * 3)):
            flows = [(f"payer-{legs}-{n}", f"payee-{legs}-{n}", most) for n in range(legs)]
            for account in (name for flow in flows for name in flow[:2]):
                self.ask(201, "POST", "/accounts", {"id": account, "asset": "HUGE/0"})
            self.order(f"huge-{legs}", *flows)
            self.act(f"huge-{legs}", "refund", id=f"part-{legs}", transfers={f"huge-{legs}~0": "1"}, others="none")
            declined = self.act(f"huge-{legs}", "refund", 422, id=f"all-{legs}")
            self.assertEqual([declined.get(name) for name in ("paid", "refunded", "refundable")], sums)

    def test_sources_pay_with_what_earlier_legs_credit(self):
        self.begin(placement="together")
        self.open("promo")
        grant = {"credit_account": "promo", "amount": "500"}
        self.assertEqual(self.draw("posted", grant, 2000), [("promo", 500), ("alice", 1500)])
        self.assertEqual(self.draw("held", grant, 2000, pending=True), [("promo", 500), ("alice", 1500)])
        self.ask(201, "POST", "/transactions/held/capture", {"id": "capture"})
        self.assertEqual(self.draw("uncertain", {**grant, "pending": True}, 2000), [("alice", 2000)])
        self.pay("chargeback", 200, "promo", "world", force=True)
        self.assertEqual(self.draw("overdrawn", grant, 2000), [("promo", 300), ("alice", 1700)])
        self.assertEqual(self.balance("promo"), 0)

    def test_sources_can_be_opened_by_an_earlier_leg(self):
        self.begin(placement="together")
        grant = {"credit_account": "promo:new", "amount": "500"}
        self.draw("no-chart", grant, 2000, (422, "credit_account_not_found"))
        self.ask(200, "PUT", "/chart", {"classes": [{"match": "promo:*", "type": "liability", "open_on_first_credit": {"asset": "USD/2"}}]})
        self.draw("too-much", grant, 100501, (422, "insufficient_funds"))
        self.ask(404, "GET", "/accounts/promo:new")
        self.assertEqual(self.draw("welcome", grant, 2000), [("promo:new", 500), ("alice", 1500)])

    def test_sources_are_replayed_although_they_would_now_need_too_many_legs(self):
        self.begin(placement="together")
        small = [f"card-{n}" for n in range(10)]
        for account in ["first", *small]:
            self.open(account)
            self.pay(f"fund-{account}", 1010, "world", account)
        sources = [{"account": "first"}, *({"account": account, "max": "1"} for account in small)]
        body = {"id": "bill", "transfers": [{"sources": sources, "credit_account": "shop", "amount": "10"}] * 101}
        booked = self.ask(201, "POST", "/transactions", body)
        self.ask((400, "invalid_field"), "POST", "/transactions", {**body, "id": "another"})
        self.assertEqual(self.ask(200, "POST", "/transactions", body)["transfers"], booked["transfers"])

    def test_the_capture_of_a_pending_refund_is_dated_like_a_refund(self):
        self.begin()
        self.pay("past", 900, effective_date=day(-5))
        self.refund("past", id="back", pending=True)
        for collection in ("transfers", "transactions"):
            self.ask((422, "dated_before_payment"), "POST", f"/{collection}/back/capture", {"id": collection, "effective_date": day(-6)})
        batch = self.ask(200, "POST", "/holds/batch", {"holds": [{"id": "early", "capture": "back", "effective_date": day(-6)}]})
        self.has(batch["data"][0], code="dated_before_payment")
        self.act("back", "capture", effective_date=day(-5))
        self.pay("future", 900, effective_date=day(5))
        self.refund("future", id="later", pending=True)
        self.ask(200, "POST", "/holds/batch", {"holds": [{"id": "confirmed", "capture": "later"}]})
        self.has(self.ask(200, "POST", "/transfers/later/capture", {"id": "confirmed"}), effective_date=day(5))
        self.assertEqual([self.balance("shop", day(ahead)) for ahead in (-6, -5, 0, 5)], [0] * 4)

    def test_the_buyer_gets_the_amount_after_a_refund_that_kept_the_fee(self):
        self.begin()
        self.pay("float", 50, "world", "shop")
        self.order("sale", *SALE)
        self.act("sale", "refund", transfers={"sale~0": "95"}, others="none")
        self.has(self.get("/transactions/sale")["totals"][0], captured="100", refunded="95", refundable="5")
        self.has(self.act("sale", "refund", (422, "refund_exceeds_payment"), amount="6"), refundable="5")
        self.act("sale", "refund", amount="4")
        self.assertEqual([self.balance("alice"), self.balance("fees")], [99999, 2])

    def test_a_refund_without_an_id_is_replayed_after_an_earlier_one_was_undone(self):
        self.begin()
        self.pay("sale", 15)
        self.refund("sale", id="first")
        self.refund("first")
        self.assertEqual(self.refund("sale")["id"], self.refund("sale", 200)["id"])
        self.assertEqual(self.balance("shop"), 0)

    def test_a_declined_refund_has_true_figures(self):
        self.begin()
        too_much = (422, "refund_exceeds_payment")
        self.order("sale", *SALE, pending=True)
        self.act("sale", "capture", amount="70", final=False)
        self.act("sale", "capture")
        self.has(self.act("sale", "refund", too_much, transfers={"sale~0": "101"}), paid="100", refundable="100")
        self.order("cashback", ("alice", "shop", 100), ("shop", "alice", 10))
        self.has(self.act("cashback", "refund", transfers={"cashback~0": "0"}), follows="cashback")
        self.has(self.act("cashback", "refund", too_much, amount="101"), paid="90", refunded="0", refundable="100")

    def test_metadata_changes_no_figure_of_a_decline(self):
        self.begin()
        self.order("sale", ("alice", "shop", 70), ("alice", "fees", 30), pending=True)
        for metadata in ({"transfers": {"bank": "2"}}, {"route": {"transfers": {}}}):
            self.has(self.act("sale", "capture", (422, "amount_exceeds_pending"), amount="200", metadata=metadata), held="100")
        self.has(self.act("sale", "capture", (422, "amount_exceeds_pending"), transfers={"sale~0": "71"}), held="70")

    def test_a_refund_with_two_assets_takes_no_amount(self):
        self.begin()
        for account in ("yen-1", "yen-2"):
            self.open(account, asset="JPY/0", limit="none")
        self.order("exchange", ("alice", "shop", 100), ("yen-1", "yen-2", 155))
        self.act("exchange", "refund", id="back", amount="50", pending=True)
        self.act("back", "capture", (400, "invalid_field"), amount="50")
        self.act("back", "capture", id="confirmed")
        self.act("confirmed", "refund", (400, "invalid_field"), amount="50")
        self.assertEqual(self.balance("shop"), 50)

    def test_a_new_spending_limit_counts_legs_that_are_held_as_one(self):
        self.begin()
        self.order("first", *SALE, pending=True)
        self.ask(200, "PATCH", "/accounts/shop", {"spending": {"day": "15"}})
        self.has(self.get("/accounts/shop")["spent"], day="10")
        self.order("second", *SALE, pending=True, wanted=OVER_LIMIT)

    def test_the_limit_for_one_payment_covers_all_legs_and_captures(self):
        self.begin()
        self.open("card", limit="none", spending={"payment": "1200"})
        self.order("tab", ("card", "shop", 500), ("card", "fees", 500), pending=True)
        one_leg = {"over_capture": True, "others": "none", "final": False}
        self.act("tab", "capture", OVER_LIMIT, transfers={"tab~0": "701"}, **one_leg)
        self.act("tab", "capture", transfers={"tab~0": "700"}, **one_leg)
        self.act("tab", "capture", OVER_LIMIT, transfers={"tab~1": "501"}, **one_leg)
        self.pay("hotel", 1000, "card", pending=True)
        self.act("hotel", "capture", amount="800", final=False)
        self.ask(OVER_LIMIT, "POST", "/transfers/hotel/adjust", {"id": "more", "amount": "401"})
        self.ask(201, "POST", "/transfers/hotel/adjust", {"id": "most", "amount": "400"})

    def test_a_search_lists_each_concurrent_order_once(self):
        self.begin(search={"amount": True})
        names = [f"order-{n}" for n in range(120)]
        with concurrent.futures.ThreadPoolExecutor(12) as pool:
            list(pool.map(lambda name: self.order(name, *[("world", payee, 7) for payee in ("alice", "shop", "fees")]), names))
        for limit in (2, 7, 1000):
            self.assertCountEqual(self.ids("/transactions?amount=7", limit), names)
            self.assertCountEqual(self.ids("/transfers?amount=7", limit), [f"{name}~{leg}" for name in names for leg in range(3)])

    def test_a_capture_lists_only_what_followed_its_own_legs(self):
        self.begin()
        self.order("sale", ("alice", "shop", 100), ("alice", "fees", 10), pending=True)
        self.act("sale", "capture", id="goods", transfers={"sale~1": "0"}, final=False)
        self.act("sale", "capture", id="postage")
        refund = self.act("sale", "refund", id="returned", pending=True)
        of_goods = next(leg["id"] for leg in refund["transfers"] if leg["amount"] == "100")
        self.act("returned", "capture", id="paid-out", transfers={of_goods: "100"}, others="none", final=False)

        def related(name):
            return [(one["id"], one.get("follows")) for one in self.ask(200, "GET", f"/transactions/{name}")["related"]]

        self.assertEqual(related("postage"), [("returned", "sale")])
        self.assertEqual(related("goods"), [("returned", "sale"), ("paid-out", "returned")])

    def test_another_ledger_finds_what_followed_its_own_legs(self):
        self.begin(placement="together")
        other = self.ledger
        self.begin()
        sale, fee = legs_of(*SALE)
        self.order("sale", transfers=[sale, {**fee, "credit_ledger": other}], reference="cart", pending=True)
        self.act("sale", "capture", id="shipped")
        self.act("sale", "refund", id="private", transfers={"sale~0": "5"}, others="none")
        self.act("sale", "refund", id="returned", rest=True)
        self.ledger = other
        for query in ("reference=cart", "account=fees"):
            self.assertCountEqual(self.ids(f"/transactions?{query}&related=true", 1), ["sale", "shipped", "returned"])
            self.assertCountEqual(self.ids(f"/transfers?{query}&related=true", 1), ["sale~1", "shipped~1", "returned~0"])


if __name__ == "__main__":
    unittest.main()
