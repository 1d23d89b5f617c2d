#!/usr/bin/env python3
"""Named legs, shares, and sources with an overdraft, over HTTP. The auditor recomputes all of it at the end."""
import csv
import io
import json
import pathlib
import random
import unittest

from backups import Backup
from business import PAYING_KEY, Business
from cluster import until

EXCEEDS = (422, "shares_exceed_amount")
NO_FUNDS = (422, "insufficient_funds")


def leg(name, debit, credit, amount=None, **share):
    payer = {"sources": debit} if isinstance(debit, list) else {"debit_account": debit}
    return {"name": name, **payer, "credit_account": credit, **({"share": share} if share else {"amount": str(amount)})}


def ride(fare=2450, payer="alice", commission="25/100"):
    return [leg("charge", payer, "via", fare), leg("tax", "via", "tax", of="charge", rate="8875/108875"),
            leg("booking", "via", "booking", of="charge", fixed="250"),
            leg("fee", "via", "fees", of="charge", less=["tax", "booking"], rate=commission), leg("driver", "via", "shop", of="charge", rest=True)]


def by_name(transaction):
    amounts = {}
    for transfer in transaction["transfers"]:
        amounts[transfer["name"]] = amounts.get(transfer["name"], 0) + int(transfer["amount"])
    return amounts


def by_payer(transaction):
    return [(transfer["debit_account"], int(transfer["amount"])) for transfer in transaction["transfers"] if transfer["amount"] != "0"]


class Shares(Business):
    @classmethod
    def tearDownClass(cls):
        cls().audit()

    def begin(self, **fields):
        super().begin(**fields)
        for account in ("via", "tax", "booking", "fees", "promo"):
            self.open(account)

    def order(self, order, legs, wanted=201, query="", **fields):
        return self.ask(wanted, "POST", "/transactions" + query, {"id": order, "transfers": legs, **fields})

    def act(self, order, action, wanted=201, **body):
        return self.ask(wanted, "POST", f"/transactions/{order}/{action}", {"id": f"{order}:{next(self.numbers)}", **body})

    def captured(self, order):
        amounts = {}
        for transfer in self.get(f"/transactions/{order}")["transfers"]:
            amounts[transfer["name"]] = amounts.get(transfer["name"], 0) + int(transfer["captured"])
        return amounts

    def totals(self, order):
        return {name: int(value) for name, value in self.get(f"/transactions/{order}")["totals"][0].items() if name != "asset"}

    def test_a_ride_is_split_and_a_retry_is_compared_by_its_rules(self):
        self.begin()
        parts = {"charge": 2450, "tax": 200, "booking": 250, "fee": 500, "driver": 1500}
        self.assertEqual(by_name(self.order("ride", ride(), 200, "?dry_run=true")), parts)
        self.assertEqual(self.balance("alice"), 100000)
        self.assertEqual(by_name(self.order("ride", ride())), parts)
        self.assertEqual(by_name(self.order("ride", ride(commission="1/4"), 200)), parts)
        self.order("ride", ride(commission="25001/100000"), (409, "idempotency_conflict"))  # It would give the same amounts.
        refund = self.act("ride", "refund", transfers={"charge": "100", "driver": "100"}, others="none")
        self.assertEqual(by_name(refund), {"driver": 100, "charge": 100})
        status, paid = self.cluster.call("dc1", "POST", f"/v1/ledgers/{self.ledger}/transactions", {"transfers": ride()},
                                         headers={"Authorization": f"Bearer {PAYING_KEY}"})
        self.assertEqual((status, by_name(paid)), (201, parts), "shares reveal no balance")

    def test_a_fixed_fee_is_charged_once_over_captures_and_adjustments(self):
        self.begin()
        self.order("ride", ride(), pending=True)
        self.assertIn("charge need 272, but the amount is only 271", self.act("ride", "capture", EXCEEDS, amount="271")["detail"])
        self.assertEqual(by_name(self.act("ride", "capture", amount="1000", final=False)),
                         {"charge": 1000, "tax": 82, "booking": 250, "fee": 167, "driver": 501})
        self.assertEqual(by_name(self.act("ride", "adjust", amount="3900")), {"charge": 3900, "tax": 317, "fee": 896, "driver": 2687})
        self.act("ride", "capture", amount="1", final=False)
        self.act("ride", "capture", amount="4999", over_capture=True)
        self.assertEqual(self.captured("ride"), by_name(self.order("same", ride(6000))))
        self.assertEqual(self.get("/accounts/via")["balances"]["available"], "0")

    def test_a_fare_below_its_fees_is_a_recorded_decline(self):
        self.begin()
        for _ in range(2):
            declined = self.order("ride", ride(200), EXCEEDS)
            self.has(declined, recorded=True)
        self.assertIn("the shares of charge need 266, but the amount is only 200", declined["detail"])
        self.has(self.get("/transactions/ride"), status="refused", refusal="shares_exceed_amount")
        self.order("held", ride(), pending=True)
        self.act("held", "adjust", EXCEEDS, transfers={"charge": "200"})
        self.assertEqual(self.totals("held")["held"], 2450)

    def test_a_tip_is_declared_as_0_and_captured_later(self):
        self.begin()
        self.open("card", limit="none")
        tip = [{**leg("tip", "card", "via", 0), "code": "tip"}, leg("tip-fee", "via", "fees", of="tip", fixed="30"),
               leg("tip-driver", "via", "shop", of="tip", rest=True)]
        self.assertEqual(len(self.order("ride", ride() + tip, pending=True, reference="trip-7")["transfers"]), 5)
        self.has(self.act("ride", "capture", (422, "amount_exceeds_pending"), transfers={"tip": "300"}), held="0")
        self.act("ride", "capture", EXCEEDS, transfers={"tip": "29"}, over_capture=True)
        capture = self.act("ride", "capture", transfers={"charge": "2000", "tip": "300"}, over_capture=True)
        self.assertEqual(by_name(capture), {"charge": 2000, "tax": 163, "booking": 250, "fee": 397, "driver": 1190,
                                            "tip": 300, "tip-fee": 30, "tip-driver": 270})
        self.has(capture["transfers"][5], code="tip", reference="trip-7")
        self.has(self.totals("ride"), held=0, captured=2300)
        self.act("ride", "refund", amount="2300")
        self.assertEqual([self.balance(account) for account in ("alice", "card", "via", "shop")], [100000, 0, 0, 0])

    def test_a_leg_of_0_inherits_the_dates_of_its_order(self):
        self.begin()
        for order, dates in ("day", {"effective_date": "2020-02-03"}), ("time", {"effective_at": "2020-02-03T04:05:06.000007Z"}):
            self.order(order, ride() + [leg("tip", "alice", "shop", 0)], pending=True, concerns="2020-01-31", **dates)
            self.act(order, "adjust", transfers={"tip": "300"})
            self.has(self.get(f"/transfers/{order}~5"), name="tip", concerns="2020-01-31", **dates)

    def test_open_holds_by_reference_include_raised_legs_of_0(self):
        self.begin()
        zeros = [leg(name, "alice", "shop", 0) for name in ("unused", "tip", "toll")] + [leg("other", "alice", "shop", 0) | {"reference": "other"}]
        for order in "a", "b":
            self.order(order, [leg("charge", "alice", "shop", 100), leg("fee", "shop", "fees", 10)] + zeros, pending=True, reference="trip")
            self.act(order, "adjust", transfers={"tip": "3", "toll": "4", "other": "5"})
        holds = [f"{order}~{number}" for order in "ab" for number in (0, 1, 3, 4)]
        for limit in 1, 2, 3, 100:
            self.assertEqual(self.ids("/transfers?status=pending&reference=trip", limit), holds)
        listed = self.ids("/transfers?status=pending&reference=trip&related=true")
        self.assertEqual([one for one in listed if ":" not in one], holds)
        self.assertEqual(self.ids("/transfers?status=pending&reference=trip&account=fees", 1), ["a~1", "b~1"])

    def test_open_holds_by_reference_include_legs_of_0_with_their_own_reference(self):
        self.begin()
        own = {"reference": "tip-7", "code": "tip"}
        zeros = [leg(name, "alice", "shop", 0) | own for name in ("unused", "tip")] + [leg("cut", "shop", "fees", of="tip", rate="1/2") | own]
        del zeros[-1]["name"]
        for order in "a", "b", "c":
            self.order(order, [leg("charge", "alice", "shop", 100)] + zeros, pending=True, reference="trip")
        for order in "a", "c":
            self.act(order, "adjust", transfers={"tip": "30"})
        for query in "reference=tip-7", "code=tip", "reference=tip-7&code=tip":
            for limit in 1, 2, 3, 100:
                self.assertEqual(self.ids(f"/transfers?status=pending&{query}", limit), ["a~2", "a~3", "c~2", "c~3"])
        self.assertEqual(self.ids("/transactions?status=pending&reference=tip-7", 1), ["a", "c"])
        self.assertEqual(self.ids("/transfers?status=pending&reference=trip"), ["a", "b", "c"])
        for collection in "transfers", "transactions":
            self.assertEqual([one for one in self.ids(f"/{collection}?reference=tip-7", 1) if ":" not in one], [])
        self.act("a", "void")
        self.assertEqual(self.ids("/transfers?status=pending&reference=tip-7", 1), ["c~2", "c~3"])

    def test_the_accounts_of_a_leg_of_0_are_checked_when_it_is_raised(self):
        self.begin()
        self.open("euros", asset="EUR/2", limit="none")
        wrong = [("alice", f"nobody-{n}", "credit_account_not_found") for n in range(4)]
        wrong += [(f"nobody-{n}", "shop", "debit_account_not_found") for n in range(4)] + [("alice", "euros", "asset_mismatch")]
        self.order("ride", ride() + [leg(f"tip-{n}", debit, credit, 0) for n, (debit, credit, _) in enumerate(wrong)], pending=True)
        for n, (_, _, code) in enumerate(wrong):
            self.act("ride", "capture", (422, code), transfers={f"tip-{n}": "5"}, over_capture=True)
        self.act("ride", "capture")
        self.assertEqual(self.balance("alice"), 100000 - 2450)

    def test_a_share_that_was_rounded_to_0_is_held_as_one_later(self):
        self.begin()
        self.order("sale", [leg("sale", "alice", "shop", 10), leg("fee", "shop", "fees", of="sale", rate="29/1000")], pending=True, timeout_seconds=2)
        self.ask((409, "held_as_one"), "POST", "/transfers/sale/capture", {"id": "alone", "amount": "5000", "over_capture": True})
        self.assertEqual(by_name(self.act("sale", "adjust", amount="5000")), {"sale": 5000, "fee": 145})
        self.assertEqual(self.get("/accounts/shop")["balances"]["available"], "0")
        until(lambda: {one["status"] for one in self.get("/transactions/sale")["transfers"]} == {"expired"}, 20, "both legs have expired")
        self.assertEqual(self.get("/accounts/alice")["balances"]["available"], "100000")

    def test_a_waived_fee_goes_to_the_other_shares_also_in_a_batch(self):
        self.begin()
        for order in "abc":
            self.order(order, ride(), pending=True)
        self.assertEqual(by_name(self.act("a", "capture", transfers={"booking": "0"})),
                         {"charge": 2450, "tax": 200, "booking": 0, "fee": 563, "driver": 1687})
        self.ask(200, "POST", "/holds/batch", {"holds": [{"id": "b:done", "capture": "b", "amount": "1000"}]})
        self.has(self.captured("b"), charge=1000, booking=250)
        self.act("c", "capture", transfers={"booking": "0"}, final=False)
        self.assertEqual((self.captured("c"), self.get("/transactions/c")["status"]), (self.captured("a"), "posted"), "no fee stays on hold")

    def test_a_name_covers_all_sources_of_its_leg(self):
        self.begin(placement="together")
        self.pay("gift", 9000, "world", "promo")
        sources = [{"account": "promo", "max": "500"}, {"account": "alice"}]
        self.order("ride", ride(400, sources) + [leg("tip", sources[1:], "shop", 0)], pending=True)
        self.assertEqual(by_payer(self.act("ride", "adjust", transfers={"charge": "2450"}))[::5], [("promo", 500), ("alice", 1950)])
        self.has(self.act("ride", "capture", (422, "amount_exceeds_pending"), transfers={"charge": "2451"}), held="2450")
        self.act("ride", "capture", 400, transfers={"charge": "1", "ride~0": "1"})
        self.act("ride", "capture", transfers={"charge": "2000", "tip": "100"}, over_capture=True)
        self.has(self.totals("ride"), captured=2100)
        self.assertEqual([self.balance(account) for account in ("promo", "alice", "via")], [8500, 100000 - 1600, 0])

    def test_a_source_can_use_its_overdraft_or_be_unlimited(self):
        self.begin(placement="together")
        self.open("wallet", overdraft="300")
        self.open("card", limit="none")
        self.pay("top-up", 100, "world", "wallet")
        plain, overdraft, card = {"account": "wallet"}, {"account": "wallet", "overdraft": True}, {"account": "card", "unlimited": True}

        def pay(order, sources, amount, wanted=201, **fields):
            return self.order(order, [{"sources": sources, "credit_account": "shop", "amount": str(amount)}], wanted, **fields)
        pay("no-card", [plain, {"account": "card"}], 101, NO_FUNDS)
        pay("limited", [{"account": "promo", "unlimited": True}], 1, NO_FUNDS)
        self.assertEqual(by_payer(pay("first", [plain, card], 150)), [("wallet", 100), ("card", 50)])
        self.assertEqual(by_payer(pay("held", [overdraft, {**card, "max": "1000"}], 100, pending=True)), [("wallet", 100)])
        self.ask(201, "POST", "/transfers/held/adjust", {"id": "by-leg", "amount": "150"})
        self.assertEqual(by_payer(self.act("held", "adjust", amount="1000")), [("wallet", 300), ("card", 700)])
        self.act("held", "capture", NO_FUNDS, amount="1301", over_capture=True)
        self.act("held", "capture", amount="1300", over_capture=True)
        self.assertEqual(by_payer(pay("last", [overdraft, card], 5)), [("card", 5)])
        self.assertEqual([self.balance("wallet"), self.balance("card")], [-300, -1055])

    def test_names_are_on_lines_events_and_exports(self):
        self.begin()
        self.order("ride", ride(), pending=True)
        self.act("ride", "capture")
        latest = self.act("ride", "refund", amount="245")["committed_at"]
        self.assertEqual([line["name"] for line in self.walk("/accounts/booking/postings")], ["booking"] * 2)
        until(lambda: self.get("/trial-balance")["at"] > latest, 10, "the refund is in exports")

        def names_in_events():
            return [transfer.get("name") for event in self.get("/events")["data"] for transfer in event["transaction"]["transfers"]]
        until(lambda: names_in_events().count("fee") == 3, 10, "the hold, the capture and the refund have events")
        journal, rows = (self.cluster.call("dc1", "GET", f"/v1/ledgers/{self.ledger}/export?format={name}")[1] for name in ("hledger", "csv"))
        self.assertEqual(journal.count("name: fee"), 2)
        self.assertEqual([row["amount"] for row in csv.DictReader(io.StringIO(rows)) if row["name"] == "fee" and row["type"] == "refund"], ["50"])

    def test_another_tenant_gets_a_share_and_its_approval_rules_apply(self):
        self.begin(placement="together")
        platform = self.ledger
        self.ask(200, "PUT", "/approval-rules", {"amounts": {"USD/2": "500"}})
        self.begin()
        sale = leg("sale", "alice", "shop", 10000)
        fee = {**leg("fee", "shop", "fees", of="sale", rate="1/10"), "credit_ledger": platform}
        bonus = {**leg("bonus", "alice", "fees", 0), "credit_ledger": platform}
        self.assertIn(platform, self.order("alone", [sale, bonus], 400, pending=True)["errors"][0]["reason"])
        self.order("forced", [sale, {**fee, "force": True}], (409, "approval_needed"))
        self.order("sale", [sale, fee, bonus], pending=True)
        self.act("sale", "capture", (409, "approval_needed"), transfers={"sale": "100", "bonus": "900"}, over_capture=True, force=True)
        self.act("sale", "capture", transfers={"sale": "5000", "bonus": "7"}, over_capture=True)
        self.ledger = platform
        self.assertEqual(self.balance("fees"), 507)

    def test_a_source_without_funds_declines_an_amount_between_two_scales(self):
        self.begin(placement="together")
        legs = [leg("out", "alice", "via", 2), leg("back", [{"account": "via", "max": "10"}, {"account": "promo"}], "alice", 1)]
        self.order("loop", legs, pending=True)
        for amount in "21", "22":
            self.act("loop", "adjust", NO_FUNDS, amount=amount)

    def test_a_decline_is_replayed_after_the_ledger_that_it_names_was_created(self):
        self.begin(placement="together")
        later = f"{self.ledger}-later"
        orders = {f"{kind}-{n}": [{**leg("sale", payer, f"payee-{n}", 100), "credit_ledger": later}]
                  for kind, payer in (("named", "alice"), ("drawn", [{"account": "alice"}])) for n in range(12)}
        # Until the ledger exists, its accounts are spread. So only some of the orders with sources are on one shard.
        path = f"/v1/ledgers/{self.ledger}/transactions"
        declined = [order for order, legs in orders.items()
                    if self.cluster.call(next(self.turns), "POST", path, {"id": order, "transfers": legs})[1]["code"] == "credit_account_not_found"]
        self.assertGreaterEqual(len(declined), 12)
        shard = (self.get("/transfers/fund")["shards"][0] + 1) % 4
        self.assertEqual(self.cluster.call(next(self.turns), "POST", "/v1/ledgers", {"id": later, "shard": shard})[0], 201)
        for order in declined:
            self.order(order, orders[order], (422, "credit_account_not_found"))
        self.order("named-0", orders["named-1"], (409, "idempotency_conflict"))

    def test_personal_data_stays_with_its_leg(self):
        self.begin()

        def legs(city):
            return [leg("sale", "alice", "shop", 100), leg("tip", "alice", "shop", 0),
                    {**leg("delivery", "alice", "fees", 5), "subject": "ann", "personal": {"city": city}}]
        self.order("sale", legs("Oslo"))
        self.order("sale", legs("Oslo"), 200)
        self.order("sale", legs("Rome"), (409, "idempotency_conflict"))
        self.assertEqual(self.get("/transfers/sale~1/personal")["personal"], {"city": "Oslo"})

    def test_invalid_rules_name_the_leg_and_the_field(self):
        self.begin()
        charge, rest = ride()[0], ride()[-1]

        def fee(**share):
            return leg("fee", "via", "fees", **{"of": "charge", **share})
        for field, *legs in (
                ("1/share/of", fee(of="fee", fixed="1")), ("1/share/of", {**fee(), "share": {"fixed": "1"}}), ("1/share/rate", fee()),
                ("1/share/rate", fee(rate="3/2")), ("1/share/rate", fee(rate=0.25)), ("1/share/min", fee(fixed="1", min="5", max="4")),
                ("1/share/round", fee(rate="1/2", round="nearest")), ("1/share/less", fee(rate="1/2", less=["charge"])),
                ("1/share/fixed", fee(rest=True, fixed="1")), ("1/share/rest", {**rest, "debit_account": "alice"}),
                ("1/share/percent", fee(percent=5)),
                ("2/share/of", rest, fee(fixed="1")), ("1/share", {**rest, "amount": "5"}), ("1/name", charge), ("1/name", {**charge, "name": "a~0"}),
                ("1/share", {**rest, "pending": True}), ("1/conditions", {**rest, "conditions": [{"account": "via", "balance": {"gte": "0"}}]}),
                ("1/amount", {"debit_account": "alice", "credit_account": "shop", "amount": "0"}),
                ("1/sources/0/unlimited", leg("tip", [{"account": "alice", "overdraft": True, "unlimited": True}], "shop", 5))):
            self.assertEqual([error["pointer"] for error in self.order("bad", [charge, *legs], 400)["errors"]], [f"/transfers/{field}"])
        self.order("bad", ride(0), 400)
        self.pay("bad", 5, wanted=400, name="alone")
        self.order("ride", ride(), pending=True)
        self.assertIn("toll", self.act("ride", "capture", 400, transfers={"toll": "1"})["detail"])
        self.act("ride", "adjust", 400, transfers={"charge": "0"})

    def test_generated_orders_are_paid_exactly_and_pass_the_audit(self):
        self.begin()
        self.pay("more", 10 ** 7, "world", "alice")
        rng = random.Random(76)
        for number in range(12):
            order, paid, before = f"order-{number}", 0, self.balance("alice")
            legs = ride(rng.randint(3000, 9000), commission=f"{rng.randrange(400)}/1000")
            legs += rng.sample([leg("toll", "alice", "fees", 77), leg("levy", "alice", "tax", of="charge", rate="7/100", round="up"),
                                leg("vat", "fees", "tax", of="fee", rate="1/6", round="half_even")], rng.randrange(4))
            self.order(order, legs, pending=True)
            for amount in [rng.randint(500, 900)] + rng.choices([3, 4, 11, 400], k=4):
                self.act(order, "capture", amount=str(amount), final=False)
                paid += amount
                if rng.random() < 0.3:
                    self.act(order, "adjust", amount=str(rng.randint(2000, 5000)))
            self.act(order, "capture", amount="9999", over_capture=True)
            self.assertEqual((before - self.balance("alice"), self.balance("via")), (paid + 9999, 0), legs)
            self.has(self.captured(order), booking=250)

    def test_a_restore_keeps_the_rules_although_the_balances_differ(self):
        self.begin(placement="together")
        self.open("tips")
        until(lambda: self.get("/trial-balance")["at"] >= self.get("/accounts/tips")["created_at"], 10, "time has passed")
        before = self.get("/trial-balance")["at"]
        self.pay("lost", 300, "world", "promo")
        self.open("late-tips")
        self.ask(200, "PATCH", "/accounts/promo", {"limit": "none"})
        self.order("r0", ride(payer=[{"account": "promo"}, {"account": "alice"}]) + [leg("tip", "alice", "late-tips", 0)], pending=True)
        steps = [("capture", {"amount": "1000", "final": False}), ("adjust", {"transfers": {"charge": "2000", "fee": "10", "tip": "50"}}),
                 ("capture", {"transfers": {"charge": "1500", "tip": "80"}, "over_capture": True}), ("refund", {"amount": "500"})]
        for number, (action, body) in enumerate(steps, 1):
            self.act("r0", action, id=f"r{number}", **body)
        tested = self.ledger
        self.begin()  # A backup can be restored only to a time that all shards have passed.
        until(lambda: self.get("/trial-balance")["at"] > before, 10, "all shards have passed that time")
        self.ledger = tested
        backup = Backup(self, self.cluster)
        backup.copy()
        new = backup.restored("--at", before)
        self.assertEqual(new.call("dc1", "PATCH", f"/v1/ledgers/{tested}/accounts/promo", {"limit": "none"})[0], 200)
        ids = pathlib.Path(self.cluster.folder, "ids")
        ids.write_text("".join(f"r{number}\n" for number in range(5)), encoding="utf-8")
        for expected in ({"posted": 5}, {"there_before": 5}):
            done = new.ledgerctl("backup", "resend", "--json", "--ids", str(ids), "--ledger", tested, *backup.source, check=False)
            self.has(json.loads(done.stdout), refused=[], **expected)
        restored = new.call("dc1", "GET", f"/v1/ledgers/{tested}/transactions/r0")[1]
        self.assertEqual(*([(one["name"], one["captured"], one["refunded"]) for one in order["transfers"]]
                           for order in (restored, self.get("/transactions/r0"))))


if __name__ == "__main__":
    unittest.main()
