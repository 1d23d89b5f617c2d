#!/usr/bin/env python3
"""Declared orders, the guards of other orders and payout fees, together with approvals, events, the warehouse, an archive and a restore."""
import hashlib
import itertools
import json
import pathlib
import tempfile
import unittest

from backups import Backup
from business import day, when_indexed
from cluster import Cluster, until
import export_files
from archive_setup import archive_config, keep_local
from releases import needs_release, unpack
from settlements_test import Seller, now

CHART = {"classes": [{"match": "goodwill", "type": "expense", "pays_refunds": True}]}
ACCOUNTS = ("alice", "shop", "weaver", "via", "fees", "tax", "promo", "goodwill")
CHECKER = {"name": "checker", "sha256": hashlib.sha256(b"checker").hexdigest(), "scopes": ["corrector"]}
FEE = {"credit_account": "fees", "rate": "1/100", "fixed": "25"}


def leg(name, debit, credit, price=None, **share):
    return {"name": name, "debit_account": debit, "credit_account": credit} | ({"share": share} if share else {"amount": str(price)})


CART = {"customer": {"pays": ["lamp", "rug", "tax"], "receives": ["coupon"]}, "transfers": [
    leg("lamp", "alice", "via", 6000), leg("lamp-fee", "via", "fees", of="lamp", rate="10/100", fixed="30"),
    leg("payout", "via", "shop", of="lamp", rest=True), leg("rug", "alice", "weaver", 4000), leg("rug-fee", "weaver", "fees", of="rug", rate="5/100"),
    leg("tax", "alice", "tax", of=["lamp", "rug"], rate="7/100"), leg("coupon", "promo", "alice", of=["lamp", "rug"], amount="1000")]}


def amounts(transaction):
    return {one["name"]: int(one["amount"]) for one in transaction["transfers"]}


class DeclaredOrders(Seller):
    @classmethod
    def setUpClass(cls):
        cls.numbers = itertools.count()

    def start(self, placement, ledgerd="ledgerd", **config):
        self.cluster = self.enterContext(Cluster(shards=4, ledgerd=ledgerd, extra_config={"stop_notice_ms": 0, **config}))
        self.cluster.start()
        self.cluster.wait_ready()
        self.turns = itertools.cycle(self.cluster.names)
        self.begin()
        self.over_all_shards = self.ledger
        self.begin(placement=placement)
        self.ask(200, "PUT", "/chart", CHART)
        for account in ACCOUNTS[2:]:
            self.open(account, limit="none")

    def restart(self):
        for name in self.cluster.names:
            self.cluster.stop(name)
            self.cluster.releases[name] = "ledgerd"
        self.cluster.start()
        self.cluster.wait_ready()

    def passed(self, booked):
        """Returns a time that all shards have reached, and that is later than the transaction."""
        ledger, self.ledger = self.ledger, self.over_all_shards
        self.pay(f"after-{booked['id']}", 1)
        until(lambda: self.get("/trial-balance")["at"] > booked["committed_at"], 10, "all shards have passed that time")
        at, self.ledger = self.get("/trial-balance")["at"], ledger
        return at

    def resend_after(self, before, ids):
        """Restores the cluster to that time, and expects the same balances after a resend."""
        balances = {account: self.balance(account) for account in ACCOUNTS}
        backup = Backup(self, self.cluster)
        backup.copy()
        listed = pathlib.Path(self.cluster.folder, "ids")
        listed.write_text("\n".join(ids) + "\n")
        self.cluster = backup.restored("--at", before)
        self.has(json.loads(self.ctl(f"backup resend --json --ids {listed} {' '.join(backup.source)}")), posted=len(ids), refused=[])
        self.assertEqual({account: self.balance(account) for account in ACCOUNTS}, balances)

    def sell_return_and_pay_out(self, placement):
        self.start(placement, api_keys=[CHECKER])
        self.ask(201, "POST", "/transactions", {"id": "cart", "pending": True, **CART})
        first = self.act("cart", "capture", "first", only=["rug"], final=False)
        self.assertEqual(amounts(first), {"rug": 4000, "rug-fee": 200, "tax": 280, "coupon": 400})
        self.act("cart", "refund", "too-early", (422, "not_posted"), only=["lamp"])
        before = self.passed(self.act("cart", "capture", "second"))
        self.act("cart", "refund", "too-early", (422, "not_posted"), only=["lamp"])  # A retry gets the recorded decline.
        self.refund("first~0", (409, "order_declared"), id="by-leg")
        self.act("first", "refund", "by-capture", (409, "order_declared"))

        self.ask(200, "PUT", "/approval-rules", {"amounts": {"USD/2": "3000"}})
        waiting = self.act("cart", "refund", "ticket", (409, "approval_needed"), only=["rug"], paid_by={"rug": "goodwill"})["approval"]
        self.assertEqual([one["amount"] for one in self.cluster.call("dc1", "GET", waiting["url"])[1]["amounts"]], ["3880"])
        status, decided = self.cluster.call("dc2", "POST", waiting["url"] + "/approve", {"digest": waiting["digest"]},
                                            headers={"Authorization": "Bearer checker"})
        self.assertEqual((status, self.balance("weaver"), self.balance("goodwill")), (200, 3800, -3800), decided)
        self.ctl("transaction refund cart --only lamp --amount 9.70 --keep lamp-fee --id scratch")
        self.assertEqual(amounts(self.get("/transactions/scratch")), {"lamp": 1000, "payout": 1000, "tax": 70, "coupon": 100})
        self.has(self.get("/transactions/cart")["totals"][0], captured="9700", refunded="4850", refundable="4850")

        paid = self.settle("week", now(), fee=FEE, min_amount="1000", reserve={"rate": "10/100", "days": 30, "of": "net"})
        self.has(paid["settlement"], credits="5370", debits="1000", reserved="437", fee="64", carried_forward="0")
        self.passed(self.act("week", "capture", "week-paid"))
        self.assertEqual((paid["amount"], self.balance("shop"), self.balance("fees")), ("3869", 437, 630 + 64))

        events = {event["transaction"]["id"]: event["transaction"] for event in self.get("/events?limit=100")["data"]}
        self.assertEqual({one["name"]: (one["customer"], one.get("received_for")) for one in events["ticket"]["transfers"]},
                         {"rug": ("pays", None), "rug-fee": ("none", "weaver"), "tax": ("pays", None), "coupon": ("receives", None)})
        self.assertEqual([one["amount"] for one in events["week"]["transfers"]], ["3869", "64"])
        folder = pathlib.Path(self.cluster.folder, "export")
        self.ctl(f"export run --to {folder} --once")
        rows = {(row["transaction_id"], row["name"]): row for row in export_files.rows(folder, "transfers")}
        self.has(rows["ticket", "rug-fee"]["options"], customer="none", received_for="weaver")
        self.assertEqual([int(rows[name, "fee"]["amount"]) for name in ("week", "week-paid")], [64, 64])
        self.audit()

        self.resend_after(before, ["ticket", "scratch", "week", "week-paid"])
        self.audit()

    def test_in_a_ledger_that_stays_together(self):
        self.sell_return_and_pay_out("together")

    def test_in_a_spread_ledger(self):
        self.sell_return_and_pay_out("spread")

    def test_the_id_of_a_settlement_with_a_fee_names_its_payout(self):
        self.start("together")
        self.ask(200, "PATCH", "", {"search": {"reference": True}})
        self.settle("week", self.passed(self.pay("sale", 10_000, "alice", "shop")), fee=FEE, pending=True)
        self.ask(200, "PATCH", "/accounts/shop", {"frozen": "both"})
        error = self.act("week", "capture", "short", 400, advice=True, amount="9875")["errors"][0]
        self.assertIn("the payout plus the fee, 10000", json.dumps(error))
        paid = self.ask(201, "POST", "/transfers/week/capture", {"id": "paid", "advice": True, "amount": "10000"})
        self.assertEqual((paid["amount"], self.balance("shop"), self.balance("fees")), ("9875", 0, 125))
        self.ask(200, "PATCH", "/accounts/shop", {"frozen": "none"})
        returned = self.ask(201, "POST", "/transfers/paid/refund", {"id": "back"})
        self.assertEqual([returned["amount"], self.get("/transfers/back")["amount"], self.balance("shop")], ["9875", "9875", 10_000])
        status, page = when_indexed(self.cluster, "dc1", f"/v1/ledgers/{self.ledger}/transfers?follows=paid")
        self.assertEqual((status, sorted(one["amount"] for one in page["data"])), (200, ["125", "9875"]))
        self.audit()

    def test_a_decline_does_not_call_a_kept_fee_refunded(self):
        self.start("together")
        items = ["phone", "case"]
        self.ask(201, "POST", "/transactions", {"id": "cart", "customer": {"pays": items}, "transfers": [
            leg("phone", "alice", "via", 3000), leg("case", "alice", "via", 200), leg("fee", "via", "fees", of=items, rate="10/100"),
            leg("payout", "via", "shop", of=items, rest=True)]})
        self.act("cart", "refund", "case", only=["case"], keep=["fee"])
        self.assertEqual(amounts(self.act("cart", "refund", "phone", only=["phone"], keep=["fee"]))["phone"], 2680)
        declined = self.act("cart", "refund", "more", (422, "refund_exceeds_payment"), only=["phone"], keep=["fee"], amount="1")
        self.has(declined, paid="2680", refunded="2680", refundable="0")

    def test_an_archived_order_and_payout_can_be_refunded(self):
        store = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()), "archive")
        self.start("spread", **archive_config(str(store.parent)))
        self.ask(201, "POST", "/transactions", {"id": "cart", **CART})
        self.settle("week", now(), fee=FEE, pending=False)
        keep_local(self.cluster, 0)
        self.cluster.ledgerctl("archive", "wait", "--timeout", "90s")
        away = store.rename(store.with_name("away"))
        self.restart()
        self.act("cart", "refund", "back", (503, "archive_unavailable"), transfers={"lamp": "2000"})
        away.rename(store)
        self.restart()
        self.act("week", "refund", "returned", keep=["fee"])
        self.assertEqual(self.balance("shop"), 5370 - 79)
        self.assertEqual(amounts(self.act("cart", "refund", "back", transfers={"lamp": "2000"})),
                         {"lamp": 2000, "lamp-fee": 200, "payout": 1800, "tax": 140, "coupon": 200})
        self.audit()

    def test_an_order_with_a_leg_in_another_ledger_respects_its_closed_period(self):
        self.start("spread")
        sale = [leg("lamp", "alice", "shop", 6000) | {"credit_ledger": self.over_all_shards}, leg("tax", "alice", "tax", of="lamp", rate="5/100")]
        dated = [one | {"effective_date": day(-10)} for one in sale]
        self.ask(201, "POST", "/transactions", {"id": "cart", "customer": {"pays": ["lamp", "tax"]}, "transfers": dated})
        own, self.ledger = self.ledger, self.over_all_shards
        self.cluster.call("dc1", "POST", f"/v1/ledgers/{self.ledger}/periods", {"through": day(-5)})
        until(lambda: self.get(f"/periods/{day(-5)}")["status"] == "closed", 30, "the period is closed")
        self.ledger = own
        self.act("cart", "refund", "late", (422, "period_closed"), amount="2100", effective_date=day(-6))
        self.assertEqual(amounts(self.act("cart", "refund", "back", amount="2100")), {"lamp": 2000, "tax": 100})
        self.ledger = self.over_all_shards
        self.assertEqual((self.balance("shop", day(-5)), self.balance("shop")), (6000, 4000))
        self.audit()

    @needs_release("77e3273")
    def test_wrong_refunds_of_77e3273_are_listed_replayed_and_sent_again(self):
        self.start("spread", f"{unpack(self, '77e3273')}/ledgerd")
        sale = [leg("sale", "alice", "shop", 10000), leg("fee", "shop", "fees", of="sale", rate="10/100")]
        self.ask(201, "POST", "/transactions", {"id": "right", "transfers": sale})
        self.act("right", "refund", "right-back", amount="500", keep=["fee"])
        self.ask(201, "POST", "/transactions", {"id": "helped", "transfers": sale})
        discounted = [leg("sale", "alice", "weaver", 10000), leg("discount", "weaver", "alice", of="sale", rate="20/100")]
        before = self.passed(self.ask(201, "POST", "/transactions", {"id": "discounted", "transfers": discounted}))
        wrong = {"gain": ("helped", {"paid_by": {"sale": "goodwill"}}), "excess": ("discounted", {"transfers": {"sale": "10000"}, "others": "none"})}
        booked = {name: self.act(order, "refund", name, **body) for name, (order, body) in wrong.items()}
        self.restart()
        self.ask((409, "upgrade_unfinished"), "POST", "/transactions", {"id": "cart", **CART})
        self.cluster.ledgerctl("cluster", "upgrade", "finish")
        for name, (order, body) in wrong.items():
            self.assertEqual(amounts(self.act(order, "refund", name, 200, **body)), amounts(booked[name]))
        check = self.cluster.ledgerctl("transaction", "check", "--ledger", self.ledger, check=False)
        self.assertEqual(check.returncode, 5, check)
        self.assertEqual([name for name in ("right-back", "gain", "excess") if name in check.stdout], ["gain", "excess"], check.stdout)
        self.assertEqual([self.get(f"/transactions/{order}")["related"][0]["warning"] for order, _ in wrong.values()],
                         ["paid_by_gain", "exceeds_payment"])
        self.audit()
        self.passed(booked["excess"])
        self.resend_after(before, list(wrong))


if __name__ == "__main__":
    unittest.main()
