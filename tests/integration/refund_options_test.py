#!/usr/bin/env python3
"""Refunds by leg name, with `keep`, `paid_by` and `over_refund`, in ledgers that are spread over four shards."""
import hashlib
import json
import pathlib
import unittest

from backups import Backup
from business import PAYING_KEY, Business
from cluster import until
import export_files

CHART = {"classes": [{"match": "goodwill:*", "type": "expense", "pays_refunds": True}, {"match": "fees", "type": "revenue"}]}
SHARES = {"tax": {"rate": "8875/108875"}, "booking": {"fixed": "250"}, "fees": {"less": ["tax", "booking"], "rate": "25/100"},
          "driver": {"rest": True}}
RIDE = [{"name": "charge", "debit_account": "alice", "credit_account": "via", "amount": "2450"},
        *({"name": name, "debit_account": "via", "credit_account": name, "share": {"of": "charge", **rule}} for name, rule in SHARES.items()),
        {"name": "tip", "debit_account": "alice", "credit_account": "driver", "amount": "0"}]
GOODWILL = {"driver": "goodwill:0"}
CHARGEBACK = {"force": True, "over_refund": True}
WAITS = (409, "approval_needed")


def moves(transaction):
    return {leg["name"]: (leg["debit_account"], int(leg["amount"])) for leg in transaction["transfers"]}


class RefundOptions(Business):
    @classmethod
    def tearDownClass(cls):
        cls().audit()

    def begin(self, **fields):
        super().begin(**fields)
        self.ask(200, "PUT", "/chart", CHART)
        for account in ("via", *SHARES):
            self.open(account)
        self.open("goodwill:0", limit="none")

    def ride(self, order="ride"):
        self.ask(201, "POST", "/transactions", {"id": order, "pending": True, "transfers": RIDE})
        return self.act(order, "capture", f"{order}-done")

    def act(self, order, action, request, wanted=201, **body):
        return self.ask(wanted, "POST", f"/transactions/{order}/{action}", {"id": request, **body})

    def rejected(self, field, words, order="ride", action="refund", **body):
        error = self.act(order, action, "rejected", 400, **body)["errors"][0]
        self.assertEqual(error["pointer"], f"/{field}", error)
        self.assertIn(words, error["reason"])

    def refunded(self, order="ride"):
        totals = self.get(f"/transactions/{order}")["totals"][0]
        return int(totals["refunded"]), int(totals["refundable"])

    def approval(self, problem):
        url = problem["approval"]["url"]
        return {**self.cluster.call("dc1", "GET", url)[1], "url": url}

    def ctl(self, line, cluster=None):
        return (cluster or self.cluster).ledgerctl(*line.split(), "--ledger", self.ledger).stdout

    def test_a_kept_fee_stays_and_the_other_legs_pay_the_amount(self):
        self.begin()
        self.ride()
        half = self.act("ride", "refund", "half", amount="1100", keep=["booking", "tip"])
        self.assertEqual(moves(half), {"driver": ("driver", 750), "fees": ("fees", 250), "tax": ("tax", 100), "charge": ("via", 1100)})
        self.act("ride", "refund", "half", 200, amount="1100", keep=["tip", "booking"])
        self.act("ride", "refund", "half", (409, "idempotency_conflict"), amount="1100", keep=["tax"])
        declined = self.act("ride", "refund", "more", (422, "refund_exceeds_payment"), amount="1101", keep=["booking"])
        self.has(declined, paid="2200", refunded="1100", refundable="1100")
        self.act("ride", "refund", "rest", rest=True, keep=["booking"])
        self.act("ride", "refund", "again", (409, "already_reversed"), rest=True, keep=["booking"])
        legs = {leg["name"]: (leg["captured"], leg["refunded"]) for leg in self.get("/transactions/ride")["transfers"]}
        self.has(legs, charge=("2450", "2200"), booking=("250", "0"), driver=("1500", "1500"))
        self.assertEqual(self.refunded(), (2200, 250))
        self.act("ride", "refund", "fee", transfers={"booking": "250", "charge": "250"}, others="none")
        self.assertEqual([self.balance(account) for account in ("alice", "via", *SHARES)], [100000, 0, 0, 0, 0, 0])

    def test_the_platform_pays_for_a_driver_who_was_paid_out(self):
        self.begin()
        self.ride()
        self.pay("payout", 1500, "driver", "world")
        self.act("ride", "refund", "plain", (422, "insufficient_funds"), amount="490")
        tried = self.act("ride", "refund?dry_run=true", "ticket", 200, amount="490", paid_by=GOODWILL)
        refund = self.act("ride", "refund", "ticket", amount="490", paid_by=GOODWILL)
        self.assertEqual(moves(tried), moves(refund))
        self.has(refund["transfers"][0], name="driver", debit_account="goodwill:0", amount="300", paid_for="driver")
        self.assertEqual((self.refunded(), self.balance("goodwill:0"), self.balance("driver")), ((490, 1960), -300, 0))
        events = until(lambda: [one for one in self.get("/events?start=oldest&types=refund")["data"] if "ticket" in json.dumps(one)], 10, "the event")
        self.assertIn('"paid_for": "driver"', json.dumps(events))
        self.ask(200, "PUT", "/chart", {"classes": CHART["classes"][1:]})
        self.act("ride", "refund", "ticket", 200, amount="490", paid_by=GOODWILL)
        self.rejected("paid_by", "pays_refunds", amount="490", paid_by=GOODWILL)
        self.rejected("paid_by", "pays_refunds", "ticket", paid_by=GOODWILL)
        self.act("ticket", "refund", "undo")
        self.assertEqual((self.refunded(), self.balance("goodwill:0"), self.balance("driver")), ((0, 2450), 0, 0))

    def test_each_shard_knows_what_is_left_after_a_pending_refund(self):
        self.begin()
        shards = set()
        for n in range(6):
            payer, shop, sale = f"goodwill:{n + 1}", f"shop{n}", f"sale{n}"
            self.open(payer, limit="none")
            self.open(shop)
            self.pay(sale, 1000, credit=shop)
            for name, more in ("voided", {}), ("part", {}), ("expires", {"timeout_seconds": 1}):
                pending = self.act(sale, "refund", f"{name}{n}", amount="200", pending=True, paid_by={sale: payer}, **more)
            shards.add(len(pending["shards"]))
            self.rejected("final", "capture it once", f"part{n}", "capture", amount="50", final=False)
            self.ask(201, "POST", f"/transfers/voided{n}/void", {})
            self.ask(201, "POST", f"/transfers/part{n}/capture", {"id": f"confirmed{n}", "amount": "150"})
            self.refund(f"confirmed{n}", 400, id=f"undo{n}", rest=True)
            self.refund(f"confirmed{n}", id=f"undo{n}", amount="50")
        self.assertGreaterEqual(max(shards), 3)
        for n in range(6):
            until(lambda: self.refunded(f"sale{n}") == (100, 900), 20, "the pending refund has expired")
            self.has(self.refund(f"sale{n}", id=f"rest{n}", rest=True), amount="900")
            self.assertEqual((self.balance(f"shop{n}"), self.balance(f"goodwill:{n + 1}")), (100, -100))
        self.assertEqual(self.balance("alice"), 100000)

    def test_the_platform_pays_for_a_seller_in_another_ledger(self):
        self.begin()
        sellers = self.ledger
        self.begin(placement="together")
        self.pay("sale", 1000, credit_ledger=sellers)
        refund = self.act("sale", "refund", "ticket", amount="400", paid_by={"sale": "goodwill:0"})
        self.has(refund["transfers"][0], debit_account="goodwill:0", debit_ledger=None, paid_for="shop", paid_for_ledger=sellers)
        self.act("ticket", "refund", "undo", amount="100")
        self.has(self.refund("sale", id="rest", rest=True), amount="700")
        self.ledger = sellers
        self.assertEqual(self.balance("shop"), 300)

    def test_a_chargeback_follows_a_refund_and_stays_with_the_order(self):
        self.begin()
        self.ride()
        self.act("ride", "refund", "refund", keep=["booking"])
        self.act("ride", "refund", "forced", (422, "refund_exceeds_payment"), amount="2450", force=True)
        self.act("ride", "refund", "dispute", amount="2450", **CHARGEBACK)
        self.assertEqual((self.refunded(), self.balance("alice"), self.balance("via")), ((4650, 0), 102200, 0))
        self.assertIn("dispute", self.ids("/transactions?follows=ride"))
        self.assertLess(self.balance("driver"), -1000)
        self.ask(201, "POST", "/transactions", {"id": "next", "transfers": [
            {"name": "sale", "debit_account": "alice", "credit_account": "driver", "amount": "500"},
            {"debit_account": "driver", "credit_account": "fees", "share": {"of": "sale", "rate": "1/10"}}]})
        self.act("refund", "refund", "refund-undone")
        self.act("ride", "refund", "nothing", (409, "already_reversed"), rest=True, force=True)
        self.act("dispute", "refund", "won")
        self.assertEqual((self.refunded(), self.balance("driver"), self.balance("via")), ((0, 2450), 1950, 0))

    def test_a_chargeback_follows_the_full_refund_of_a_transfer(self):
        self.begin()
        for n in range(4):
            self.open(f"shop{n}")
            self.pay(f"sale{n}", 1000, credit=f"shop{n}")
            self.refund(f"sale{n}", id=f"refund{n}")
            self.act(f"sale{n}", "refund", f"dispute{n}", amount="300", **CHARGEBACK)
            self.assertEqual(self.refunded(f"sale{n}"), (1300, 0))
            self.refund(f"refund{n}", id=f"undo{n}")
            self.has(self.refund(f"sale{n}", id=f"rest{n}", rest=True), amount="700")
            self.assertEqual(self.balance(f"shop{n}"), 0)

    def declines(self, path, request, code, details, **body):
        """Each way to see the decline has these amounts for `paid`, `refunded` and `refundable`."""
        wanted = (409 if code == "already_reversed" else 422, code)
        problems = [self.ask(wanted, "POST", f"{path}/refund{query}", {"id": request, **body}) for query in ("?dry_run=true", "", "")]
        event = until(lambda: [one for one in self.get("/events?start=oldest&types=refused")["data"] if one["transaction"]["id"] == request],
                      10, "the event")[0]
        records = [self.get(f"/transfers/{request}"), event["transaction"]["transfers"][0]]
        for shown in problems + [record["refusal_figures"] for record in records]:
            self.assertEqual(tuple(int(shown[name]) for name in ("paid", "refunded", "refundable")), details, shown)
        return problems[-1]

    def test_a_decline_says_how_much_was_refunded_beyond_the_payment(self):
        self.begin()
        self.ride()
        self.act("ride", "refund", "refund", keep=["booking"])
        self.act("ride", "refund", "dispute", amount="2450", **CHARGEBACK)
        self.declines("/transactions/ride", "more", "refund_exceeds_payment", (2450, 4650, 0), amount="1")
        self.declines("/transactions/ride", "rest", "already_reversed", (2450, 4650, 0), rest=True)
        self.declines("/transactions/ride", "kept", "refund_exceeds_payment", (2200, 4176, 0), amount="1", keep=["booking"])
        self.declines("/transfers/ride-done~0", "part", "already_reversed", (2450, 4650, 0), amount="1")
        self.declines("/transfers/ride-done~0", "whole", "already_reversed", (2450, 4650, 0))
        self.assertIn("24.50 USD was paid and 46.50 USD refunded", self.ctl("transfer get part"))
        self.act("dispute", "refund", "won")
        self.has(self.act("ride", "refund", "more", 422, amount="1"), refunded="4650", refundable="0")

    def test_a_decline_agrees_with_the_order_if_one_leg_got_back_more_than_its_part(self):
        self.begin()
        fare = {"name": "fare", "debit_account": "alice", "credit_account": "shop", "amount": "1000"}
        self.ask(201, "POST", "/transactions", {"id": "tipped", "transfers": [fare, {**RIDE[-1], "amount": "100"}]})
        self.act("tipped", "refund", "dispute", transfers={"fare": "1500"}, others="none", **CHARGEBACK)
        self.assertEqual(self.refunded("tipped"), (1500, 0))
        self.declines("/transactions/tipped", "more", "refund_exceeds_payment", (1100, 1500, 0), amount="1")
        self.declines("/transactions/tipped", "leg", "refund_exceeds_payment", (1100, 1500, 0), transfers={"tip": "1"}, others="none")
        cashback = {"debit_account": "world", "credit_account": "alice", "amount": "100"}
        self.ask(201, "POST", "/transactions", {"id": "promoted", "transfers": [{**fare, "credit_account": "world"}, cashback]})
        self.act("promoted", "refund", "fare-back", transfers={"fare": "1000"}, others="none")
        self.assertEqual(self.refunded("promoted"), (1000, 0))
        self.declines("/transactions/promoted", "again", "refund_exceeds_payment", (900, 1000, 0), amount="1")

    def test_messages_have_the_amounts_and_the_id_that_the_key_may_know(self):
        self.begin()
        self.pay("sale", 1050)
        self.refund("sale", id="first", amount="500")

        def detail_for_a_key_that_cannot_read(path, body):
            return self.cluster.call("dc1", "POST", f"/v1/ledgers/{self.ledger}{path}", body,
                                     headers={"Authorization": f"Bearer {PAYING_KEY}"})[1]["detail"]

        for collection in ("transfers", "transactions"):
            path, body = f"/{collection}/sale/refund", {"id": collection, "amount": "551"}
            self.assertIn("exceeds the refundable amount (1050 paid, 500 refunded, 550 refundable)", self.ask(422, "POST", path, body)["detail"])
            self.assertIn("exceeds the refundable amount; nothing", detail_for_a_key_that_cannot_read(path, body))
            missing = f"No such {collection[:-1]}: pay-9"
            self.assertEqual(self.ask(404, "GET", f"/{collection}/pay-9")["detail"], missing)
            self.assertEqual(self.ask(404, "POST", f"/{collection}/pay-9/refund", {"id": "lost"})["detail"], missing)
            self.assertEqual(detail_for_a_key_that_cannot_read(f"/{collection}/pay-9/refund", {"id": "lost"}), missing)
        self.assertEqual(self.ask(404, "GET", "/transfers/sale~1")["detail"], "No such transfer: sale~1")
        self.assertEqual(self.ask(404, "GET", "/transfers/%FF")["detail"], "No such transfer: the id is not valid")
        self.ask(200, "PUT", "/approval-rules", {"amounts": {"USD/2": "2000"}})
        self.assertEqual(self.refund("pay-9", 404)["detail"], "No such transfer: pay-9")

    def test_invalid_options_name_the_field_and_the_cause(self):
        self.begin()
        self.ride()
        self.rejected("keep", "lists toll,", amount="5", keep=["toll"])
        self.rejected("keep", "leaves nothing", keep=["charge"])
        self.rejected("keep", "together with transfers", keep=["tax"], transfers={"driver": "1"})
        self.rejected("keep", "must list", keep=[])
        self.rejected("paid_by", "must map", paid_by=["driver"])
        self.rejected("paid_by", "lists toll,", paid_by={"toll": "goodwill:0"})
        self.rejected("paid_by", "names fees for driver", paid_by={"driver": "fees"})
        self.rejected("paid_by", "names shop for driver", paid_by={"driver": "shop"})
        self.rejected("paid_by", "keep lists that leg", keep=["driver"], paid_by=GOODWILL)
        self.rejected("paid_by", "another account", paid_by={**GOODWILL, "ride~4": "goodwill:1"})
        self.rejected("over_refund", "set force", over_refund=True)
        self.rejected("over_refund", "rest or pending", pending=True, **CHARGEBACK)
        self.assertIn("/transactions/{id}/refund", self.refund("ride-done~0", 400, keep=["tax"])["errors"][0]["reason"])
        self.act("ride", "refund", "missing", (422, "debit_account_not_found"), paid_by={"driver": "goodwill:1"})
        self.open("goodwill:2", asset="EUR/2", limit="none")
        self.act("ride", "refund", "euros", (422, "asset_mismatch"), paid_by={"driver": "goodwill:2"})
        self.act("ride", "refund", "all")
        self.rejected("over_refund", "undo a refund", "all", **CHARGEBACK)
        self.pay("payout", 500, "alice", "world", amount_mode="settle", until=self.get("/transfers/fund")["committed_at"])
        self.rejected("over_refund", "settlement", "payout", **CHARGEBACK)

    def test_a_partly_won_chargeback_lets_no_refund_pass_the_payment(self):
        """The undoing frees a part of the kept leg, while the other legs stay beyond their payments."""
        self.begin()
        self.ask(201, "POST", "/transactions", {"id": "meal", "transfers": [
            {"name": name, "debit_account": "alice", "credit_account": name, "amount": amount}
            for name, amount in (("fees", "900"), ("driver", "100"))]})
        self.act("meal", "refund", "food", rest=True, keep=["driver"])
        self.act("meal", "refund", "dispute", amount="1100", **CHARGEBACK)
        self.act("dispute", "refund", "half-won", amount="550", force=True)
        self.assertEqual(self.refunded("meal"), (1450, 0))
        self.act("dispute", "refund", "mostly-won", amount="495", force=True)
        self.assertEqual(self.refunded("meal"), (955, 45))
        for n, body in enumerate(({"rest": True}, {"amount": "46"}, {"transfers": {"driver": "46"}, "others": "none"})):
            self.has(self.act("meal", "refund", f"more-{n}", (422, "refund_exceeds_payment"), **body), paid="1000", refunded="955", refundable="45")
        self.act("meal", "refund", "last", amount="45")
        self.assertEqual(self.refunded("meal"), (1000, 0))

    def test_a_checker_sees_what_would_move(self):
        self.begin()
        checker = {"name": "checker", "sha256": hashlib.sha256(b"checker").hexdigest(), "scopes": ["corrector", "transfers:force", "payer"]}
        for name in self.cluster.names:
            self.cluster.write_config(name, api_keys=[*json.loads(pathlib.Path(self.cluster.config_path(name)).read_text())["api_keys"], checker])
            self.cluster.stop(name)
            self.cluster.start(name)
            self.cluster.wait_ready(name)
        self.ride()
        self.pay("small", 900)
        self.ask(200, "PUT", "/approval-rules", {"amounts": {"USD/2": "2000"}})
        self.act("small", "refund", "first", amount="1500", **CHARGEBACK)
        self.act("small", "refund", "second", WAITS, amount="1500", **CHARGEBACK)
        forced = [{**leg, "force": True} for leg in RIDE]
        waiting = self.approval(self.ask(WAITS, "POST", "/transactions", {"id": "forced", "transfers": forced}))
        self.assertEqual([one["amount"] for one in waiting["amounts"]], ["2450"])
        waiting = self.approval(self.act("ride", "refund", "ticket", WAITS, rest=True, keep=["booking"], paid_by=GOODWILL))
        self.assertEqual([one["amount"] for one in waiting["amounts"]], ["2200"])
        self.assertIn("goodwill:0", json.dumps(waiting))
        status, decided = self.cluster.call("dc2", "POST", waiting["url"] + "/approve", {"digest": waiting["digest"]},
                                            headers={"Authorization": "Bearer checker"})
        self.assertEqual(status, 200, decided)
        self.assertEqual((self.refunded(), self.balance("goodwill:0")), ((2200, 250), -1500))

    def test_the_warehouse_has_names_and_the_account_that_was_paid_for(self):
        self.begin()
        self.ride()
        booked = self.act("ride", "refund", "ticket", paid_by=GOODWILL)["committed_at"]
        until(lambda: self.get("/trial-balance")["at"] > booked, 10, "the refund is in exports")
        folder = pathlib.Path(self.cluster.folder, "export")
        self.ctl(f"export run --to {folder} --once")
        rows = export_files.rows(folder, "transfers")
        drivers = {row["type"]: (row["debit_account"], (row["options"] or {}).get("paid_for")) for row in rows if row["name"] == "driver"}
        self.assertEqual(drivers, {"hold": ("via", None), "capture": ("via", None), "refund": ("goodwill:0", "driver")})

    def test_refunds_that_a_restore_left_out_are_sent_again(self):
        self.begin()
        captured = self.ride()["committed_at"]
        until(lambda: self.get("/trial-balance")["at"] >= captured, 10, "time has passed")
        before = self.get("/trial-balance")["at"]
        self.act("ride", "refund", "r0", amount="500", keep=["booking"], paid_by=GOODWILL, pending=True)
        self.act("r0", "capture", "r1")
        self.act("ride", "refund", "r2", amount="2450", paid_by=GOODWILL, **CHARGEBACK)
        latest = self.act("r0", "refund", "r3")["committed_at"]
        until(lambda: self.get("/trial-balance")["at"] > latest, 10, "all shards have passed that time")
        backup = Backup(self, self.cluster)
        backup.copy()
        ids = pathlib.Path(self.cluster.folder, "ids")
        ids.write_text("r0\nr1\nr2\nr3\n")
        new = backup.restored("--at", before)
        self.has(json.loads(self.ctl(f"backup resend --json --ids {ids} {' '.join(backup.source)}", new)), posted=4, refused=[])
        for path, name in [(f"/accounts/{account}", "balances") for account in ("alice", "goodwill:0", *SHARES)] + [("/transactions/ride", "totals")]:
            self.assertEqual(new.call("dc1", "GET", f"/v1/ledgers/{self.ledger}{path}")[1][name], self.get(path)[name], path)


if __name__ == "__main__":
    unittest.main()
