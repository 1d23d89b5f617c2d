#!/usr/bin/env python3
"""Releases 2db4a0e and 77e3273: their orders, approvals and ledgerctl work with today's code, and an upgrade can be rolled back."""
import concurrent.futures
import http.client
import itertools
import os
import threading
import unittest

from books import Books
from cluster import Cluster, until
from releases import needs_release, roll_there_and_back, unpack
from stored_orders import CHECKER, SHOP, StoredOrders, sale


class OrderUpgrade(Books, StoredOrders, unittest.TestCase):
    def begin(self, commit):
        self.old = unpack(self, commit)
        self.cluster = self.enterContext(Cluster(ledgerd=os.path.join(self.old, "ledgerd"), spread=True, shards=4,
                                                 extra_config={"api_keys": [CHECKER], "stop_notice_ms": 0}))
        self.cluster.start()
        self.cluster.wait_ready()
        self.turns = itertools.cycle(self.cluster.names)

    def anywhere(self, path, body, **options):
        """Fails over as a client does."""
        def attempt():
            try:
                status, response = self.cluster.call(next(self.turns), "POST", path, body, **options)
            except (OSError, http.client.HTTPException):
                return None
            return None if status in (202, 503) else (status, response)
        return until(attempt, 30, f"{path} has an outcome")

    def trade(self, name):
        """Leaves the balances as they were. Each request is repeated at another node, which may run the other release."""
        for path, body in (("", {"id": name, "pending": True, "transfers": sale(200000, 5800)[::-1]}),
                           (f"/{name}/adjust", {"id": name + ":more", "amount": "300000"}),
                           (f"/{name}/capture", {"id": name + ":paid", "amount": "250000"}),
                           (f"/{name}/refund", {"id": name + ":part", "amount": "1000"}),
                           (f"/{name}/refund", {"id": name + ":rest", "rest": True}),
                           ("", {"id": name + "-posted", "transfers": sale(100, 3)}),
                           (f"/{name}-posted/refund", {"id": name + "-posted:back"})):
            status, first = self.anywhere(f"{SHOP}/transactions{path}", body)
            if "rest" in body:
                self.assertEqual(first["code"], "approval_needed")
                status, first = self.anywhere(first["approval"]["url"] + "/approve", {"digest": first["approval"]["digest"]},
                                              headers={"Authorization": "Bearer checker"})
            self.assertIn(status, (200, 201), (body, first))
            status, again = self.anywhere(f"{SHOP}/transactions{path}", body)
            self.assertEqual(status, 200, (body, again))

    def trade_until(self, over):
        for number in itertools.count():
            self.trade(f"order-{number}")
            if over.wait(0.05):
                return

    @needs_release("77e3273")
    def test_no_request_fails_from_77e3273_and_back(self):
        self.upgrade_under_load("77e3273")
        # The tools of this release check the format level of each journal entry.
        for words in self.journal_readers():
            self.assertIn("upgrade ledgerctl", self.run_old(*words, check=False).stderr)
        self.continue_with_todays_tools()

    @needs_release("2db4a0e")
    def test_no_request_fails_on_the_way_there_and_back(self):
        self.upgrade_under_load("2db4a0e")
        for words in self.journal_readers():
            self.run_old(*words)
        self.continue_with_todays_tools()

    def run_old(self, *words, check=True):
        return self.cluster.ledgerctl(*words, program=os.path.join(self.old, "ledgerctl"), check=check)

    def journal_readers(self):
        return ("audit", "run"), ("export", "run", "--ledger", "market", "--to", os.path.join(self.cluster.folder, "warehouse"), "--once")

    def upgrade_under_load(self, commit):
        self.begin(commit)
        self.before = self.book_orders()
        balances = self.send(200, "GET", "/accounts/seller")["balances"]
        over = threading.Event()
        with concurrent.futures.ThreadPoolExecutor() as pool:
            trading = pool.submit(self.trade_until, over)
            try:
                roll_there_and_back(self, self.cluster, os.path.join(self.old, "ledgerd"))
            finally:
                over.set()
            trading.result()
        self.trade("at-the-new-level")
        self.assertEqual(self.send(200, "GET", "/transactions/at-the-new-level:paid")["type"], "capture")
        self.assertIn("author", self.send(200, "GET", "/transactions/at-the-new-level:paid"))
        self.assertEqual(self.send(200, "GET", "/accounts/seller")["balances"]["balance"], balances["balance"])
        self.settle()
        self.run_old("transaction", "get", "at-the-new-level", "--ledger", "market")
        self.run_old("approval", "list", "--ledger", "market")

    def continue_with_todays_tools(self):
        self.continue_orders(self.before)
        self.settle()
        self.cluster.ledgerctl("audit", "run")


if __name__ == "__main__":
    unittest.main()
