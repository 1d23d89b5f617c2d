#!/usr/bin/env python3
"""Holds, reversals, transactions and changes of accounts on a cluster of real processes, each step through another data centre."""
import itertools
import unittest

from cluster import Cluster, until

LEDGER = "/v1/ledgers/main"


class Holds(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.cluster = Cluster()
        cls.cluster.start()
        cls.cluster.wait_ready()
        cls.turns = itertools.cycle(cls.cluster.names)

    @classmethod
    def tearDownClass(cls):
        cls.cluster.__exit__()

    def ask(self, wanted, method, path, body=None):
        status, answer = self.cluster.call(next(self.turns), method, LEDGER + path, body)
        self.assertEqual(status, wanted, answer)
        return answer

    def payer(self, name, amount):
        """An account that has `amount` and cannot be overdrawn."""
        self.ask(201, "POST", "/accounts", {"id": name, "asset": "USD/2", "limit": "debits_must_not_exceed_credits"})
        for other in ("world", "shop"):
            self.cluster.open_account(other)
        self.ask(201, "POST", "/transfers", {"id": f"fund-{name}", "debit_account": "world", "credit_account": name,
                                             "amount": str(amount)})
        return name

    def hold(self, name, amount, **fields):
        return self.ask(201, "POST", "/transfers", {"id": f"{name}-hold", "debit_account": name, "credit_account": "shop",
                                                    "amount": str(amount), "pending": True, **fields})

    def balances(self, name):
        found = self.ask(200, "GET", f"/accounts/{name}")["balances"]
        return int(found["balance"]), int(found["available"])

    def test_a_hold_is_posted_in_parts(self):
        self.payer("parts", 100)
        self.assertEqual(self.hold("parts", 80)["status"], "pending")
        self.assertEqual(self.balances("parts"), (100, 20))
        part = {"id": "parts-1", "amount": "30", "final": False}
        first = self.ask(201, "POST", "/transfers/parts-hold/post", part)
        self.assertEqual((first["follows"], first["amount"]), ("parts-hold", "30"))
        # The same again is the same transfer; it is a 200 once the shards have finished it, and joins it until then.
        status, again = self.cluster.call(next(self.turns), "POST", LEDGER + "/transfers/parts-hold/post", part)
        self.assertIn(status, (200, 201), again)
        self.assertEqual(again["committed_at"], first["committed_at"])
        self.assertEqual(self.balances("parts"), (70, 20))
        hold = self.ask(200, "GET", "/transfers/parts-hold")
        self.assertEqual((hold["status"], hold["posted_amount"], hold["remaining_amount"]), ("pending", "30", "50"))
        self.assertEqual(self.ask(201, "POST", "/transfers/parts-hold/post")["amount"], "50")
        self.assertEqual(self.ask(200, "GET", "/transfers/parts-hold")["status"], "posted")
        self.assertEqual(self.balances("parts"), (20, 20))
        self.assertEqual(self.ask(409, "POST", "/transfers/parts-hold/void")["code"], "already_resolved")

    def test_a_hold_is_voided_once_or_expires(self):
        self.payer("voided", 100)
        self.hold("voided", 80)
        self.ask(201, "POST", "/transfers/voided-hold/void")
        self.ask(200, "POST", "/transfers/voided-hold/void")
        self.assertEqual(self.balances("voided"), (100, 100))
        self.payer("late", 100)
        self.hold("late", 80, timeout_seconds=1)
        until(lambda: self.ask(200, "GET", "/transfers/late-hold")["status"] == "expired", 20, "the hold expires")
        self.assertEqual(self.balances("late"), (100, 100))
        self.assertEqual(self.ask(422, "POST", "/transfers/late-hold/post")["code"], "pending_expired")

    def test_a_transfer_is_reversed_once(self):
        self.payer("buyer", 100)
        self.ask(201, "POST", "/transfers", {"id": "buy", "debit_account": "buyer", "credit_account": "shop", "amount": "60"})
        back = self.ask(201, "POST", "/transfers/buy/reverse", {"id": "refund"})
        self.assertEqual((back["kind"], back["amount"], back["credit_account"]), ("reverse", "60", "buyer"))
        self.assertEqual(self.ask(409, "POST", "/transfers/buy/reverse", {"id": "refund-2"})["code"], "already_reversed")
        self.assertEqual(self.ask(200, "GET", "/transfers/buy")["reversed_by"], "refund")
        self.assertEqual(self.balances("buyer"), (100, 100))
        self.ask(201, "POST", "/transfers/refund/reverse", {"id": "undone"})
        self.assertEqual(self.balances("buyer"), (40, 40))
        self.assertEqual(self.ask(422, "POST", "/transfers/undone/reverse")["code"], "not_posted")

    def test_a_transaction_is_done_as_a_whole(self):
        self.payer("whole", 100)
        pay = {"debit_account": "whole", "credit_account": "shop", "amount": "60"}
        refused = self.ask(422, "POST", "/transactions", {"id": "both", "transfers": [pay, pay]})
        self.assertEqual((refused["code"], refused["errors"][0]["transfer_id"]), ("insufficient_funds", "both~1"))
        self.assertEqual(self.balances("whole"), (100, 100))
        tried = self.ask(200, "POST", "/transactions?dry_run=true", {"transfers": [pay]})
        self.assertEqual((tried["status"], tried["dry_run"]), ("posted", True))
        sweep = {**pay, "amount": "1000", "amount_mode": "up_to"}
        self.assertEqual(self.ask(201, "POST", "/transfers", sweep)["amount"], "100")
        self.assertEqual(self.balances("whole"), (0, 0))

    def test_an_account_is_frozen_and_closed(self):
        self.payer("frozen", 100)
        self.assertEqual(self.ask(200, "PATCH", "/accounts/frozen", {"frozen": "debits"})["frozen"], "debits")
        pay = {"debit_account": "frozen", "credit_account": "shop", "amount": "100"}
        self.assertEqual(self.ask(422, "POST", "/transfers", pay)["code"], "account_frozen")
        self.assertEqual(self.ask(422, "PATCH", "/accounts/frozen", {"status": "closed"})["code"], "account_not_empty")
        self.ask(200, "PATCH", "/accounts/frozen", {"frozen": "none", "metadata": {"tier": "gold"}})
        paid = self.ask(201, "POST", "/transfers", pay)
        self.assertEqual(self.ask(200, "PATCH", "/accounts/frozen", {"status": "closed"})["metadata"], {"tier": "gold"})
        self.assertEqual(self.ask(422, "POST", "/transfers", pay)["code"], "account_closed")
        funded = self.ask(200, "GET", "/transfers/fund-frozen")["committed_at"]
        for at, balance in ((funded, "100"), (paid["committed_at"], "0")):
            then = self.ask(200, "GET", f"/accounts/frozen/balance?at={at}")
            self.assertEqual(then["balances"]["balance"], balance)

    def test_money_moves_between_ledgers(self):
        self.payer("abroad", 100)
        status, created = self.cluster.call(next(self.turns), "POST", "/v1/ledgers", {"id": "eu"})
        self.assertEqual(status, 201, created)
        status, opened = self.cluster.call(next(self.turns), "POST", "/v1/ledgers/eu/accounts", {"id": "shop", "asset": "USD/2"})
        self.assertEqual(status, 201, opened)
        pay = {"id": "export", "debit_account": "abroad", "credit_account": "shop", "credit_ledger": "eu", "amount": "40"}
        self.ask(201, "POST", "/transfers", pay)
        self.assertEqual(self.balances("abroad"), (60, 60))
        status, shop = self.cluster.call(next(self.turns), "GET", "/v1/ledgers/eu/accounts/shop")
        self.assertEqual((status, shop["balances"]["balance"]), (200, "40"))
        # The sums of a ledger differ by what crossed its border; both together balance.
        sums = []
        for ledger in ("main", "eu"):
            status, trial = self.cluster.call(next(self.turns), "GET", f"/v1/ledgers/{ledger}/trial-balance")
            self.assertEqual(status, 200, trial)
            sums.append(next(row for row in trial["data"] if row["asset"] == "USD/2"))
        self.assertEqual(sum(int(row["debits_posted"]) for row in sums), sum(int(row["credits_posted"]) for row in sums))
        self.assertEqual(sums[1]["credit_balances"], "40")
        back = {"id": "export", "debit_account": "shop", "credit_account": "abroad", "credit_ledger": "main", "amount": "7"}
        self.assertEqual(self.cluster.call(next(self.turns), "POST", "/v1/ledgers/eu/transfers", back)[0], 201)
        listed = self.ask(200, "GET", "/transfers?account=abroad")["data"]
        self.assertEqual([(one["ledger"], one["amount"]) for one in listed if one["id"] == "export"], [("main", "40"), ("eu", "7")],
                         "both moved money on this account, and each names the ledger that owns its id")
        for words in (("transfer", "list", "--account", "shop"), ("events",)):
            self.assertRegex(self.cluster.ledgerctl(*words, "--ledger", "eu").stdout, r" main/export +main/abroad +(-> )?shop ")


if __name__ == "__main__":
    unittest.main()
