#!/usr/bin/env python3
"""Orders together with the features that the API model test does not cover: ledgerctl, approvals, exports, reports, proofs and restores."""
import hashlib
import json
import pathlib
import subprocess
import unittest

from backups import Backup
from business import PAYING_KEY, Business
from cluster import until

SALE = "alice,shop,100.00 shop,fees,7.00"


def totals(total, held, captured, refunded):
    figures = {"total": total, "held": held, "captured": captured, "refunded": refunded, "refundable": captured - refunded}
    return [{"asset": "USD/2", **{name: str(figure) for name, figure in figures.items()}}]


class Orders(Business):
    @classmethod
    def tearDownClass(cls):
        cls().audit()

    def begin(self, **fields):
        super().begin(**fields)
        self.open("fees")

    def ctl(self, line, code=0, cluster=None):
        done = (cluster or self.cluster).ledgerctl(*line.split(), "--ledger", self.ledger, check=False)
        self.assertEqual(done.returncode, code, (line, done.stdout, done.stderr))
        return done.stdout if "--json" in line else " ".join((done.stdout + done.stderr).split())

    def call_as(self, key, path, body):
        return self.cluster.call(next(self.turns), "POST", path, body, headers={"Authorization": f"Bearer {key}"})

    def file(self, name, text):
        path = pathlib.Path(self.cluster.folder, name)
        path.write_text(text, encoding="utf-8")
        return path

    def test_ledgerctl_takes_an_order_through_its_life(self):
        self.begin()
        self.ctl(f"transaction hold {SALE} --id order --reference cart-9 --timeout 1h")
        self.assertIn("/transactions/order", self.ctl("transfer capture order~1", code=1))
        self.assertIn("100.00 USD is held", self.ctl("transaction adjust order --amount 200.00 --expected-amount 99.00", code=1))
        self.assertIn("alice", self.ctl("transaction adjust order --amount 2000.00", code=1))
        self.ctl("transaction adjust order --amount 200.00 --timeout 2h")
        self.assertIn("nothing was changed", self.ctl("transaction capture order --amount 50.00 --dry-run"))
        self.ctl("transaction capture order --amount 50.00 --keep-rest --id first")
        self.ctl("transaction capture order 0=10.00 --only-named --keep-rest --id second")
        voids = [json.loads(self.ctl("transaction void order --json"))["id"] for _ in range(2)]
        self.assertEqual(voids[0], voids[1], "a void without an id is recognised when it is repeated")
        self.ctl("transaction refund order --amount 55.00 --pending --id back")
        self.assertIn("5.00 USD is left to refund", self.ctl("transaction refund order --amount 5.01", code=1))
        self.ctl("transaction capture back")
        self.assertEqual(self.get("/transactions/order")["totals"], totals(10000, 0, 6000, 5500))
        self.assertIn("USD/2 100.00 0.00 60.00 55.00 5.00", self.ctl("transaction get order"))
        self.assertIn("order 100.00 0.00 60.00 55.00 USD/2 posted cart-9", self.ctl("transaction list --reference cart-9"))
        self.assertIn("capture of order", self.ctl("transaction list --reference cart-9 --related"))
        self.assertIn("original_reference cart-9", self.ctl("transfer get second"))
        self.ctl("transaction refund order --rest")
        self.assertEqual([self.balance(account) for account in ("alice", "shop", "fees")], [100000, 0, 0])

    def test_legs_take_concerns_from_their_transaction(self):
        self.begin(placement="together")
        sale = {"debit_account": "alice", "credit_account": "shop", "amount": "100"}
        fee = {"debit_account": "shop", "credit_account": "fees", "amount": "10", "concerns": "2020-02-02"}
        for name, first in (("plain", sale), ("named", {**sale, "name": "sale"})):
            booked = self.ask(201, "POST", "/transactions", {"id": name, "concerns": "2020-01-01", "transfers": [first, fee]})
            self.assertEqual([leg["concerns"] for leg in booked["transfers"]], ["2020-01-01", "2020-02-02"])
            self.ask(200, "POST", "/transactions", {"id": name, "transfers": [{**first, "concerns": "2020-01-01"}, fee]})
            self.ask((409, "idempotency_conflict"), "POST", "/transactions", {"id": name, "concerns": "2020-01-02", "transfers": [first, fee]})
        self.has(self.ask(400, "POST", "/transactions", {"concerns": "2020-02-30", "transfers": [sale]})["errors"][0], pointer="/concerns")

    def test_legs_that_were_held_in_any_order_are_refunded(self):
        self.begin()
        for order, refunded in (("first", "first"), ("second", "second-capture")):
            self.ctl(f"transaction hold shop,fees,9.00 alice,shop,9.00 --id {order}")
            self.ctl(f"transaction capture {order} --id {order}-capture")
            self.ctl(f"transaction refund {refunded} --id {order}-refund")
            self.assertEqual(self.balance("alice"), 100000)
        self.assertEqual(self.ids("/transactions?follows=first"), ["first-refund", "first-capture"])

    def test_an_order_with_hundreds_of_captures_is_refunded(self):
        self.begin(placement="spread")
        self.ctl(f"transaction hold {SALE} --id order")
        path = f"/v1/ledgers/{self.ledger}/transactions/order"
        for n in range(600):
            self.assertEqual(self.cluster.call("dc1", "POST", path + "/capture", {"id": f"part-{n}", "amount": "16", "final": False})[0], 201)
        status, refund = self.cluster.call("dc2", "POST", path + "/refund", {"id": "back"})
        self.assertEqual(status, 201, refund)
        self.assertGreater(len(refund["transfers"]), 1000)
        self.assertEqual(self.cluster.call("dc3", "GET", path)[1]["totals"], totals(10000, 400, 9600, 9600))

    def test_increases_do_not_get_past_the_limit_for_one_payment(self):
        self.begin()
        self.open("card", limit="none", spending={"payment": "1500"})
        self.ctl("transaction hold card,shop,6.00 card,fees,4.00 --id tab")
        over_limit = (422, "spending_limit_exceeded")
        self.ask(over_limit, "POST", "/transactions/tab/adjust", {"id": "more", "amount": "1501"})
        self.ask(over_limit, "POST", "/transactions/tab/capture", {"id": "tip", "amount": "1501", "over_capture": True})
        self.ask(201, "POST", "/transactions/tab/adjust", {"id": "most", "amount": "1500"})

    def test_force_needs_its_scope_and_is_named_in_the_audit_report(self):
        self.begin()
        forced = {"id": "chargeback", "debit_account": "shop", "credit_account": "alice", "amount": "500", "force": True}
        self.assertEqual(self.call_as(PAYING_KEY, f"/v1/ledgers/{self.ledger}/transfers", forced)[0], 403)
        self.ctl("transfer create --debit shop --credit alice --amount 5.00 --force --id chargeback")
        self.assertEqual(self.balance("shop"), -500)
        report = json.loads(self.cluster.ledgerctl("audit", "report", "--json").stdout)
        self.assertIn((self.ledger, "chargeback"), [(one["ledger"], one["id"]) for one in report["forced"]])

    def test_approval_rules_cover_force_and_refunds_of_captured_orders(self):
        self.begin()
        checker = {"name": "checker", "sha256": hashlib.sha256(b"checker").hexdigest(), "scopes": ["corrector", "transfers:force", "payer"]}
        for name in self.cluster.names:
            self.cluster.write_config(name, api_keys=[*json.loads(pathlib.Path(self.cluster.config_path(name)).read_text())["api_keys"], checker])
            self.cluster.stop(name)
            self.cluster.start(name)
            self.cluster.wait_ready(name)
        self.ctl(f"transaction hold {SALE} --id order")
        self.ctl("transaction capture order --id capture")
        self.ctl(f"transaction hold {SALE} --id shipped")
        for part in "ab":
            self.ctl(f"transaction capture shipped --amount 40.00 --keep-rest --id {part}")
        self.ctl("transaction create alice,shop,50.00 shop,world,50.00 --id passed-on")
        self.ctl("transaction refund passed-on 0=49.00 1=0")
        self.ctl("approval rules USD/2=41.00")
        waits = (409, "approval_needed")
        for name, body in ("rest", {"rest": True}), ("scaled", {"amount": "100"}):  # The buyer would get 1.00, but 50.00 would move.
            self.ask(waits, "POST", "/transactions/passed-on/refund", {"id": name, **body})
        self.ask(201, "POST", "/transactions/a/refund", {"id": "of-a"})
        self.ask(waits, "POST", "/transactions/b/refund", {"id": "of-b"})
        self.assertIn("it refunds 40.00 USD", self.ctl("approval list"))
        self.ask(201, "POST", "/transactions/order/refund", {"id": "small", "amount": "3000"})
        refund = self.ask(waits, "POST", "/transactions/capture/refund", {"id": "split", "amount": "3000"})["approval"]
        self.pay("little", 4099, "fees", "world", force=True)
        force = self.pay("much", 5000, "fees", "world", waits, force=True)["approval"]
        self.assertEqual(self.get("/transactions/order")["totals"], totals(10000, 0, 10000, 3000))
        self.pay("top-up", 20000, "world", "fees")
        for approval in (refund, force):
            status, decided = self.call_as("checker", approval["url"] + "/approve", {"digest": approval["digest"]})
            self.assertEqual(status, 200, decided)
        self.assertEqual(self.get("/transactions/order")["totals"], totals(10000, 0, 10000, 6000))
        self.has(self.get("/transfers/much"), status="posted", force=True)

    def test_accounting_programs_read_long_names_and_any_asset_code(self):
        self.begin()
        for number, code in enumerate(("1INCH", "stETH", "STETH", "USDC.e", "a_b", "h", "m", "7", "X.")):
            payer, payee, hold = (f"{role}{number}".ljust(128, "x") for role in ("payer", "payee", "hold"))
            for account in (payer, payee):
                self.open(account, asset=f"{code}/2", limit="none")
            self.pay(hold, 150, payer, payee, pending=True, reference=f"cart-{number}")
            self.ask(201, "POST", f"/transfers/{hold}/capture", {"id": f"capture-{number}"})
        latest = self.get("/transfers/capture-8")["committed_at"]
        until(lambda: self.get("/trial-balance")["at"] > latest, 10, "the last capture is in exports")
        for name, *command in (("hledger", "hledger", "check", "-f"), ("ledger", "ledger", "--args-only", "balance", "-f"),
                               ("beancount", "bean-check", "--no-cache")):
            text = self.cluster.call("dc1", "GET", f"/v1/ledgers/{self.ledger}/export?format={name}")[1]
            self.assertIn("cart-8", text)
            done = subprocess.run([*command, self.file(f"books.{name}", text)], capture_output=True, text=True, check=False)
            self.assertEqual(done.returncode, 0, done.stderr)

    def test_statements_and_proofs_of_a_capture(self):
        self.begin()
        self.ctl(f"transaction hold {SALE} --id order --reference cart-9")
        latest = json.loads(self.ctl("transaction capture order --amount 50.00 --id capture --json"))["committed_at"]
        until(lambda: self.get("/trial-balance")["at"] > latest, 10, "the capture is in exports")
        statement = self.cluster.call("dc1", "GET", f"/v1/ledgers/{self.ledger}/export?format=camt.053&account=fees")[1]
        self.assertIn("<EndToEndId>cart-9</EndToEndId>", statement)
        proof = self.file("proof.json", self.ctl(f"audit proof get {self.ledger} capture~1 --json"))
        self.has(json.loads(self.ctl(f"audit proof verify {proof} --json")), proven=True)

    def test_orders_that_a_restore_left_out_are_sent_again(self):
        self.begin(placement="together")
        self.open("promo")
        funded = self.pay("gift", 300, "world", "promo")["committed_at"]
        until(lambda: self.get("/trial-balance")["at"] >= funded, 10, "time has passed")
        before = self.get("/trial-balance")["at"]
        lines = ["transaction hold promo=2.00+alice,shop,100.00 shop,fees,7.00 --timeout 1h", "transaction adjust r0 --amount 120.00",
                 "transaction capture r0 --amount 33.33 --keep-rest", "transaction capture r0 --amount 90.00 --over-capture",
                 "transaction refund r0 --amount 40.00 --pending", "transaction capture r4", "transaction refund r0 --amount 1.00",
                 "transaction refund r6", "transfer hold --debit promo --credit shop --amount 9.00 --up-to --min-balance 0.10",
                 "transfer adjust r8 --amount 0.50 --timeout 1h", "transfer capture r8 --amount 20.00 --over-capture --force",
                 "transfer refund r10 --amount 2.00 --pending", "transfer void r11"]
        for number, line in enumerate(lines):
            self.ctl(f"{line} --id r{number}")
        tested = self.ledger
        self.begin()  # A backup can be restored only to a time that all shards have passed.
        until(lambda: self.get("/trial-balance")["at"] > before, 10, "all shards have passed that time")
        self.ledger = tested
        backup = Backup(self, self.cluster)
        backup.copy()
        ids = self.file("ids", "".join(f"r{number}\n" for number in range(len(lines))))
        new = backup.restored("--at", before)
        resend = f"backup resend --json --ids {ids} {' '.join(backup.source)}"
        self.has(json.loads(self.ctl(resend, cluster=new)), posted=len(lines), refused=[])
        self.has(json.loads(self.ctl(resend, cluster=new)), posted=0, there_before=len(lines), refused=[])
        for path, name in [(f"/accounts/{account}", "balances") for account in ("alice", "promo", "shop", "fees")] + [("/transactions/r0", "totals")]:
            self.assertEqual(new.call("dc1", "GET", f"/v1/ledgers/{self.ledger}{path}")[1][name], self.get(path)[name], path)


if __name__ == "__main__":
    unittest.main()
