#!/usr/bin/env python3
"""Lists that say when there is more, the trial balance account by account, overdrafts and transactions as people see them."""
import itertools
import json
import random
import threading
import unittest

from cluster import Cluster, until

ACCOUNTS = [f"a{number:03}" for number in range(150)]


class Lists(unittest.TestCase):
    def begin(self, **shape):
        self.cluster = self.enterContext(Cluster(**shape))
        self.cluster.start()
        self.cluster.wait_ready()
        self.turns = itertools.cycle(self.cluster.names)

    def ask(self, path, body=None, wanted=(200, 201)):
        status, answer = self.cluster.call(next(self.turns), "GET" if body is None else "POST", "/v1/ledgers" + path, body)
        self.assertIn(status, wanted, answer)
        return answer

    def rows(self, ledger, query):
        """All pages, each through another node."""
        page = self.ask(f"/{ledger}/trial-balance/accounts?limit=70{query}")
        at, rows = page["at"], page["data"]
        while page["has_more"]:
            page = self.ask(f"/{ledger}/trial-balance/accounts?limit=70&cursor={page['next_cursor']}")
            self.assertEqual(page["at"], at)
            rows += page["data"]
        return at, rows

    def test_the_accounts_of_a_trial_balance_are_of_one_moment(self):
        self.begin(nodes_per_dc=2)  # so that some accounts are listed by another node
        self.ask("", {"id": "wide", "placement": "spread"})
        self.ask("/wide/accounts/batch", {"accounts": [{"id": name, "asset": "USD/2"} for name in ACCOUNTS]})
        over, batches, choose = threading.Event(), [], random.Random(1)

        def pay():
            while not over.is_set():
                pairs = [choose.sample(ACCOUNTS, 2) for _ in range(50)]
                batches.append(self.cluster.call("dc2-a", "POST", "/v1/ledgers/wide/transfers/batch", {"transfers": [
                    {"debit_account": debit, "credit_account": credit, "amount": str(choose.randint(1, 99))} for debit, credit in pairs]})[0])
        payer = threading.Thread(target=pay)
        payer.start()
        self.addCleanup(payer.join)
        self.addCleanup(over.set)
        until(lambda: len(batches) > 3, 30, "payments run")
        moments = [self.rows("wide", "") for _ in range(3)]
        sent = len(batches)
        until(lambda: len(batches) > sent + 1, 30, "a whole batch is booked between two reads")
        moments.append(self.rows("wide", ""))
        over.set()
        payer.join()
        self.ask("/wide/accounts", {"id": "a070-later", "asset": "USD/2"})
        self.assertNotEqual(moments[0][1], moments[-1][1])
        for at, rows in moments:
            self.assertEqual([row["account"] for row in rows], ACCOUNTS)
            self.assertEqual(sum(int(row["balance"]) for row in rows), 0)
            sums, = self.ask(f"/wide/trial-balance?at={at}")["data"]
            self.assertEqual(sum(int(row["debits_posted"]) for row in rows), int(sums["debits_posted"]))
            self.assertEqual(self.rows("wide", f"&at={at}"), (at, rows))
            self.assertEqual(self.rows("wide", f"&at={at}&prefix=a0")[1], rows[:100])
        shown = self.cluster.ledgerctl("ledger", "balance", "--ledger", "wide", "--accounts", "--at", at, "--json").stdout
        self.assertEqual(json.loads(shown), {"at": at, "data": rows, "has_more": False})
        cursor = self.ask("/wide/trial-balance/accounts?limit=1")["next_cursor"]
        for query in ("at=2999-01-01T00:00:00Z", "cursor=12", f"cursor={cursor}&at={at}", f"cursor={cursor}&prefix=b", f"cursor=9{cursor}"):
            self.ask(f"/wide/trial-balance/accounts?{query}", wanted=(400,))
        self.ask(f"/main/trial-balance/accounts?cursor={cursor}", wanted=(400,))
        self.ask("/nobody/trial-balance/accounts", wanted=(404,))

    def test_no_list_ends_early_in_silence(self):
        self.begin(names=("dc1",))
        self.ask("/main/accounts/batch", {"accounts": [{"id": name, "asset": "USD/2"} for name in ACCOUNTS]})
        self.ask("/main/transfers/batch", {"transfers": [{"debit_account": "a000", "credit_account": "a001", "amount": "1"}] * 150})
        until(lambda: len(self.ask("/main/events?start=oldest&limit=1000")["data"]) == 150, 10, "the feed has all")

        def listed(*words):
            done = self.cluster.ledgerctl(*words, "--json")
            lines = [json.loads(line) for line in done.stdout.splitlines()]
            self.assertEqual("there are more results" in done.stderr, lines[-1]["has_more"], words)
            self.assertEqual("there are more results" in self.cluster.ledgerctl(*words).stderr, lines[-1]["has_more"], words)
            return len(lines[0]["data"]) if "data" in lines[0] else len(lines) - (words[0] == "events"), lines[-1]["has_more"]
        for words in (("account", "list"), ("account", "statement", "a000"), ("transfer", "list", "--account", "a000"), ("events",)):
            self.assertEqual(listed(*words), (100, True), words)
            self.assertEqual(listed(*words, "--max", "149"), (149, True), words)
            self.assertEqual(listed(*words, "--all"), (150, False), words)
            self.assertEqual(self.cluster.ledgerctl(*words, "--all", "--max", "3", check=False).returncode, 2)
        self.assertEqual(listed("account", "list", "--max", "150"), (150, False))
        self.assertEqual(listed("ledger", "balance", "--accounts"), (150, False))
        self.assertEqual(listed("ledger", "balance", "--accounts", "--max", "7"), (7, True))

    def test_an_overdraft_and_a_transaction_are_seen_as_what_they_are(self):
        self.begin(names=("dc1",))
        ledgerctl = self.cluster.ledgerctl
        self.ask("/main/accounts", {"id": "world", "asset": "USD/2"})
        for name, limit, out in (("ada", "debits_must_not_exceed_credits", 1), ("till", "credits_must_not_exceed_debits", -1)):
            def spend(amount, **more):
                debit, credit = (name, "world")[::out if amount > 0 else -out]
                self.ask("/main/transfers", {"debit_account": debit, "credit_account": credit, "amount": str(abs(amount)), **more})
                balances = self.ask(f"/main/accounts/{name}/balance")["balances"]
                return int(balances["overdraft_used"]), int(balances["overdraft_left"])
            self.ask("/main/accounts", {"id": name, "asset": "USD/2", "limit": limit, "overdraft": "5000"})
            self.assertEqual(spend(-1000), (0, 5000))
            self.assertEqual(spend(1500, pending=True), (0, 4500))
            self.assertNotIn("overdrawn", ledgerctl("account", "get", name).stdout)
            self.assertEqual(spend(3000), (2000, 1500))
            self.assertRegex(ledgerctl("account", "get", name).stdout, r"(?s)open, overdrawn.*overdraft +50.00.*used +20.00.*left +15.00")
        self.assertNotIn("overdraft_used", self.ask("/main/accounts/world")["balances"])
        self.assertEqual(ledgerctl("account", "list").stdout.count("overdrawn"), 2)

        ledgerctl("transfer", "transaction", "ada,world,15.00", "world,ada,1.00", "--id", "fits")
        ledgerctl("transfer", "transaction", "world,ada,1.00", "ada,world,2.01", "--id", "too-much", check=False)
        self.assertRegex(ledgerctl("transaction", "get", "fits").stdout, r"(?s)fits: posted.*fits~0 +ada +world +15.00.*fits~1")
        self.assertIn("insufficient_funds", ledgerctl("transaction", "get", "too-much").stdout)
        self.assertEqual([ledgerctl("transaction", *words, check=False).returncode for words in (("get", "none"), ("get",))], [1, 2])


if __name__ == "__main__":
    unittest.main()
