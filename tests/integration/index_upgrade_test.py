#!/usr/bin/env python3
"""An index keeps serving while the release, the format level or the search setting changes (ADR 0057)."""
import concurrent.futures
import itertools
import os
import unittest

from cluster import Cluster, until
from releases import needs_release, unpack

SEARCHES = ("reference_prefix=7", "amount=17", "amount_min=95&account=user:3")
ADDED = {"type": None}  # to statement lines since 2db4a0e


class Indexes(unittest.TestCase):
    def start(self, **options):
        self.cluster = self.enterContext(Cluster(shards=2, extra_config={"stop_notice_ms": 0}, **options))
        self.cluster.start()
        self.cluster.wait_ready()
        self.numbers = itertools.count()
        self.cluster.ledgerctl("ledger", "set", "main", "--time-zone", "Asia/Tokyo", "--search", "reference,amount")
        self.must("PUT", "/chart", {"classes": [{"match": "bank", "type": "asset"}, {"match": "user:*", "type": "liability"}]})
        self.must("POST", "/accounts/batch", {"accounts": [{"id": name, "asset": "USD/2"} for name in ("bank", *(f"user:{n}" for n in range(7)))]})

    def must(self, method, path, body=None, at="dc1", ledger="/main"):
        status, answer = self.cluster.call(at, method, "/v1/ledgers" + ledger + path, body, headers={"Request-Timeout-Ms": "14000"})
        self.assertIn(status, (200, 201), (path, answer))
        return answer

    def pay(self, count, month):
        self.must("POST", "/transfers/batch", {"transfers": [
            {"id": f"t{n}", "debit_account": "bank", "credit_account": f"user:{n % 7}", "amount": str(1 + n % 100), "reference": f"invoice {n}",
             "effective_date": f"2021-{month:02}-{1 + n % 28:02}"} for n in itertools.islice(self.numbers, count)]})

    def ship_twice(self, order):
        """In a ledger that has no search index."""
        self.must("POST", "", {"id": "shop", "placement": "spread"}, ledger="")
        legs = [{"debit_account": "bank", "credit_account": f"user:{n}", "amount": "1000"} for n in (1, 2)]
        for path, body in (("/accounts/batch", {"accounts": [{"id": name, "asset": "USD/2"} for name in ("bank", "user:1", "user:2")]}),
                           ("/transactions", {"id": order, "pending": True, "transfers": legs}),
                           (f"/transactions/{order}/capture", {"id": order + ":1", "amount": "500", "final": False}),
                           (f"/transactions/{order}/capture", {"id": order + ":2"})):
            self.must("POST", path, body, ledger="/shop")

    def assert_refund_needs_no_index(self, order):
        self.assertEqual(self.must("POST", f"/transactions/{order}/refund", {"id": "back"}, ledger="/shop")["status"], "posted")
        for shard in (0, 1):
            status, answer = self.cluster.call("dc1", "POST", f"/v1/cluster/shards/{shard}/reindex",
                                               {"index": "search", "data_centre": "dc1", "ledger": "shop"})
            self.assertEqual(status, 404, answer)

    def march(self, at, cursors):
        paths = [f"/transfers?limit=1000&until_date=2021-03-31&{query}" for query in SEARCHES] + cursors
        paths += ["/accounts/user:3/postings?limit=1000&until_date=2021-03-31", "/trial-balance/accounts?on=2021-03-17", "/periods"]
        whole = ["/periods/2021-03-31/report", "/export?format=csv&from_date=2021-03-05&until_date=2021-03-05"]
        report, export = (self.must("GET", path, at=at) for path in whole)
        lists = [[item["id"] if "transfers" in path else item | ADDED for item in self.must("GET", path, at=at)["data"]] for path in paths]
        self.assertTrue(all(lists))
        return lists, report, [line.split(",")[:5] for line in export.splitlines()]

    @needs_release("2db4a0e")
    def test_reads_and_cursors_stay_the_same_through_an_upgrade_and_a_rollback(self):
        old = os.path.join(unpack(self, "2db4a0e"), "ledgerd")
        self.start(ledgerd=old, spread=True)
        self.pay(4500, 3)
        self.ship_twice("old")
        self.must("POST", "/periods", {"through": "2021-03-31"})
        firsts = (("/transfers", "amount=17"), ("/accounts/bank/postings", "on=2021-03-02"))
        cursors = [f"{path}?cursor={self.must('GET', f'{path}?limit=9&{query}')['next_cursor']}" for path, query in firsts]
        before = self.march("dc1", cursors)
        for release, name in itertools.product(("ledgerd", old, "ledgerd"), self.cluster.names):
            self.cluster.stop(name)
            self.cluster.releases[name] = release
            self.cluster.start(name)
            self.cluster.wait_ready()
            self.pay(1000, 4)
            self.assertEqual(self.march(name, cursors), before, (release, name))
        self.cluster.ledgerctl("cluster", "upgrade", "finish")
        self.pay(4500, 4)
        self.cluster.stop("dc2")
        self.cluster.kill("dc3")
        self.cluster.start("dc2", "dc3")
        self.cluster.wait_ready()
        for name in self.cluster.names:
            self.assertEqual(self.march(name, cursors), before, name)
        self.assert_refund_needs_no_index("old")
        self.must("POST", "/periods", {"through": "2021-04-30"})
        self.cluster.ledgerctl("audit", "run")

    def test_pages_of_a_spread_ledger_are_newest_first(self):
        self.start(spread=True)
        with concurrent.futures.ThreadPoolExecutor(8) as pool:
            list(pool.map(lambda _: self.pay(3, 3), range(100)))
        times, query = [], "amount_min=1"
        while query:
            page = self.must("GET", f"/transfers?limit=2&{query}", at=self.cluster.names[len(times) % 3])
            times += [transfer["committed_at"] for transfer in page["data"]]
            query = page["has_more"] and "cursor=" + page["next_cursor"]
        self.assertEqual((len(times), times), (300, sorted(times, reverse=True)))

    def test_a_refund_of_two_captures_needs_no_index(self):
        self.start(spread=True)
        self.ship_twice("order")
        self.assert_refund_needs_no_index("order")

    def test_a_new_search_setting_takes_over(self):
        self.start()
        self.pay(5000, 3)
        for search in ({"amount": True}, {"amount": True, "metadata": ["order"]}, {"amount": True, "reference": True}):
            self.must("PATCH", "", {"search": search})
            self.assertEqual(len(self.must("GET", "/transfers?amount=17")["data"]), 50)
        until(lambda: self.cluster.metric("dc1", "paxledger_index_lag_entries") == 0, 30, "the new edition is built")
        self.assertEqual([one["id"] for one in self.must("GET", "/transfers?reference_prefix=4711")["data"]], ["t4711"])
        self.cluster.ledgerctl("audit", "run")


if __name__ == "__main__":
    unittest.main()
