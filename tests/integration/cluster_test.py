#!/usr/bin/env python3
"""A cluster of three real processes: it commits, survives the loss of a data centre, and loses nothing.

usage: cluster_test.py [Class.test...], as unittest
"""
import csv
import itertools
import os
import threading
import time
import unittest
from concurrent.futures import ThreadPoolExecutor

from cluster import Cluster, until
from metered_proxy import MeteredProxy
from takeover import Takeover


class Commits(unittest.TestCase):
    def test_transfer_is_read_from_each_data_centre(self):
        with Cluster() as cluster:
            cluster.start()
            cluster.wait_ready()
            cluster.open_account("bank", normal_side="debit", limit="none")
            cluster.open_account("alice", name="dc2", limit="debits_must_not_exceed_credits")
            transfer = {"id": "pay-1", "debit_account": "bank", "credit_account": "alice", "amount": "1050"}
            status, body = cluster.call("dc3", "POST", "/v1/ledgers/main/transfers", transfer)
            self.assertEqual((status, body["status"]), (201, "posted"), body)
            for name in cluster.names:
                self.assertNotIn("rocksdb:", cluster.log(name))
                self.assertEqual(cluster.balance(name, "alice"), 1050)
                status, body = cluster.call(name, "POST", "/v1/ledgers/main/transfers", transfer)
                self.assertEqual(status, 200, body)  # a replay, whichever data centre is asked
            status, body = cluster.call("dc1", "POST", "/v1/ledgers/main/transfers", {**transfer, "amount": "1051"})
            self.assertEqual((status, body["code"]), (409, "idempotency_conflict"))
            overdraft = {"id": "pay-2", "debit_account": "alice", "credit_account": "bank", "amount": "1051"}
            status, body = cluster.call("dc1", "POST", "/v1/ledgers/main/transfers", overdraft)
            self.assertEqual((status, body["code"]), (422, "insufficient_funds"))
            self.assertEqual(cluster.balance("dc1", "alice"), 1050)

    def test_everything_is_there_after_all_were_killed_at_once(self):
        with Cluster() as cluster:
            cluster.start()
            cluster.wait_ready()
            cluster.open_account("bank", normal_side="debit", limit="none")
            cluster.open_account("alice")
            connection = cluster.connect("dc1")
            for n in range(200):
                status, body = cluster.call(
                    "dc1", "POST", "/v1/ledgers/main/transfers",
                    {"id": f"t-{n}", "debit_account": "bank", "credit_account": "alice", "amount": "1"}, connection)
                self.assertEqual(status, 201, body)
            connection.close()
            for name in cluster.names:
                cluster.kill(name)
            cluster.start()
            cluster.wait_ready()
            for name in cluster.names:
                self.assertEqual(cluster.balance(name, "alice"), 200)


class Feeds(unittest.TestCase):
    def pages(self, cluster, path, **query):
        """All pages, each read in another data centre."""
        names = itertools.cycle(cluster.names)
        cursor, data = "", []
        while True:
            rest = f"&cursor={cursor}" if cursor else "".join(f"&{k}={v}" for k, v in query.items())
            status, page = cluster.call(next(names), "GET", f"{path}?limit=70{rest}")
            self.assertEqual(status, 200, page)
            data += page["data"]
            cursor = page["next_cursor"]
            if not page["has_more"]:
                return data

    def test_large_pages_that_are_read_at_once_equal_small_ones(self):
        with Cluster() as cluster:
            cluster.start()
            cluster.wait_ready()
            cluster.open_account("bank", normal_side="debit", limit="none")
            accounts = [{"id": f"user-{n}", "asset": "USD/2"} for n in range(200)]
            transfers = [{"id": f"t-{n}", "debit_account": "bank", "credit_account": f"user-{n}", "amount": "1"} for n in range(200)]
            for name, items in (("accounts", accounts), ("transfers", transfers)):
                self.assertEqual(cluster.call("dc1", "POST", f"/v1/ledgers/main/{name}/batch", {name: items})[0], 200)
            for route, count in (("accounts", 201), ("accounts/bank/postings", 200), ("events", 200)):
                path = "/v1/ledgers/main/" + route
                small = self.pages(cluster, path)
                self.assertEqual(len(small), count, route)
                with ThreadPoolExecutor(4) as readers:
                    for large in [readers.submit(cluster.call, "dc1", "GET", path + "?limit=1000") for _ in range(8)]:
                        self.assertEqual(large.result()[1]["data"], small, route)

    def test_statements_and_events_are_whole_after_all_were_killed_at_once(self):
        with Cluster() as cluster:
            cluster.start()
            cluster.wait_ready()
            cluster.open_account("bank", normal_side="debit", limit="none")
            accounts = [f"acct-{n}" for n in range(6)]
            for account in accounts:
                cluster.open_account(account)
            paid = {account: [] for account in accounts}
            connections = {name: cluster.connect(name) for name in cluster.names}
            for n in range(300):
                name = cluster.names[n % 3]
                account = accounts[n * 5 % 6 if n % 2 else 0]
                transfer = {"id": f"f-{n}", "debit_account": "bank", "credit_account": account, "amount": str(n + 1),
                            "code": "pay", "reference": f"r-{n}"}
                status, body = cluster.call(name, "POST", "/v1/ledgers/main/transfers", transfer, connections[name])
                self.assertEqual(status, 201, body)
                paid[account].append(f"f-{n}")
                if n % 50 == 0:  # what was acknowledged is in the statement of another data centre at once
                    other = cluster.names[(n + 1) % 3]
                    status, page = cluster.call(
                        other, "GET", f"/v1/ledgers/main/accounts/{account}/postings?order=newest_first&limit=1")
                    self.assertEqual([line["transfer_id"] for line in page["data"]], [f"f-{n}"], page)
            for connection in connections.values():
                connection.close()
            for name in cluster.names:
                cluster.kill(name)
            cluster.start()
            cluster.wait_ready()
            for account in accounts:
                lines = self.pages(cluster, f"/v1/ledgers/main/accounts/{account}/postings")
                self.assertEqual([line["transfer_id"] for line in lines], paid[account])
                backwards = self.pages(cluster, f"/v1/ledgers/main/accounts/{account}/postings", order="newest_first")
                self.assertEqual(backwards[::-1], lines)
                balance = 0
                for line in lines:
                    balance += int(line["amount"])
                    self.assertEqual((line["side"], line["balance"], line["counterpart"]), ("credit", str(balance), "bank"))
                    self.assertEqual((line["code"], line["reference"]), ("pay", line["transfer_id"].replace("f-", "r-")))
                self.assertEqual(balance, cluster.balance("dc2", account))
            self.assertEqual(len(self.pages(cluster, "/v1/ledgers/main/accounts/bank/postings")), 300)
            told = lambda: [event["transaction"]["id"] for event in self.pages(cluster, "/v1/ledgers/main/events")]
            until(lambda: len(told()) >= 300, 20, "all events")
            self.assertEqual(sorted(told()), sorted(f"f-{n}" for n in range(300)))
            out = cluster.ledgerctl("account", "postings", accounts[0], "--max", "0").stdout
            self.assertIn("f-0", out)
            self.assertEqual(out.count("r-"), len(paid[accounts[0]]))
            out = cluster.ledgerctl("events", "--max", "0").stdout
            self.assertEqual(out.count("bank -> "), 300)
            until(lambda: cluster.call("dc1", "GET", "/v1/audit/status")[1]["disk_bytes"]["write_ahead"] > 0, 20,
                  "the disk use is told")
            self.assertIn('paxledger_disk_bytes{table="log",part="blobs"}', cluster.call("dc1", "GET", "/metrics")[1])


class Stops(unittest.TestCase):
    def test_sigterm_drains_and_ends_with_0_within_10_seconds(self):
        with Cluster() as cluster:
            cluster.start()
            cluster.wait_ready()
            cluster.open_account("bank", normal_side="debit", limit="none")
            cluster.open_account("alice")
            takeover = Takeover(cluster)
            refused = []
            stop = threading.Event()

            def pay():
                n = 0
                while not stop.is_set():
                    n += 1
                    status, body = cluster.call(
                        takeover.survivors[0], "POST", "/v1/ledgers/main/transfers",
                        {"id": f"d-{n}", "debit_account": "bank", "credit_account": "alice", "amount": "1"})
                    if status != 201:
                        refused.append((status, body))

            payer = threading.Thread(target=pay)
            payer.start()
            time.sleep(0.5)
            code, _ = cluster.stop(takeover.owner)
            time.sleep(0.5)
            stop.set()
            payer.join()
            self.assertEqual(code, 0, cluster.log(takeover.owner))
            self.assertEqual(refused, [])  # those who were not stopped went on
            takeover.assert_moved()
            cluster.start(takeover.owner)
            cluster.wait_ready(takeover.owner)
            self.assertEqual(cluster.balance(takeover.owner, "alice"), cluster.balance(takeover.survivors[-1], "alice"))


class LosesADataCentre(unittest.TestCase):
    """During an import with many clients, kill -9 of the busiest shard's owner: another takes over, no row fails, the books balance."""

    # So that it goes on for seconds after the kill, on a fast machine too. Sanitizers make each row many times slower.
    ROWS = 15000 if "PAXLEDGER_SANITIZED" in os.environ else 120000
    ACCOUNTS = 500
    MODE = "leaderless"

    def write_payments(self, path):
        with open(path, "w", newline="", encoding="utf-8") as file:
            writer = csv.writer(file)
            writer.writerow(["id", "from", "to", "amount"])
            for n in range(self.ROWS):
                source = n % self.ACCOUNTS
                writer.writerow([n, source, (source * 7 + n // self.ACCOUNTS + 1) % self.ACCOUNTS, f"{n % 90 + 1}.00"])

    def test_import_ends_with_no_failed_row(self):
        with Cluster(mode=self.MODE, spread=self.MODE == "primary") as cluster:
            cluster.start()
            cluster.wait_ready()
            payments = os.path.join(cluster.folder, "payments.csv")
            rejects = os.path.join(cluster.folder, "rejects.csv")
            self.write_payments(payments)
            done = {}
            proxy = self.enterContext(MeteredProxy(cluster))

            def run_import():
                done["import"] = cluster.ledgerctl(
                    "import", payments, "--id", "imp-{id}", "--debit", "from:{from}", "--credit", "to:{to}",
                    "--amount", "{amount}", "--asset", "USD/2", "--open-accounts", "debits_must_not_exceed_credits",
                    "--fund", "exact", "--funding-account", "world", "--rejects", rejects, "--proxy", proxy.url, check=False)

            worker = threading.Thread(target=run_import)
            worker.start()
            until(lambda: cluster.metric("dc1", "paxledger_clock_alarm") == 0, 10, "metrics answer")
            while self.committed(cluster) <= 2000:
                proxy.advance(100_000)
            takeover = Takeover(cluster)
            proxy.advance(400_000)  # a few batches, so that the kill interrupts requests
            self.assertTrue(worker.is_alive(), f"the import ended before the kill: {done}")
            takeover.kill()
            proxy.release()
            worker.join(timeout=300)
            result = done["import"]
            self.assertEqual(result.returncode, 0, result.stdout + result.stderr)
            takeover.assert_moved()
            with open(rejects, encoding="utf-8") as file:
                self.assertLessEqual(len(file.readlines()), 1, "only a header: nothing was refused")
            for account in (0, 7, self.ACCOUNTS - 1):
                self.assertEqual(cluster.balance(takeover.survivors[-1], f"from:{account}"), 0)

            cluster.start(takeover.owner)
            cluster.wait_ready(takeover.owner)
            audit = cluster.ledgerctl("audit", "quick", check=False)
            self.assertEqual(audit.returncode, 0, audit.stdout + audit.stderr)
            for account in (0, 7, self.ACCOUNTS - 1):
                self.assertEqual(cluster.balance(takeover.owner, f"to:{account}"), cluster.balance(takeover.survivors[0], f"to:{account}"))

    def committed(self, cluster):
        """Asks no account: a strong read waits for what is in doubt on it, and the import could be over by then.

        It counts at all nodes, because the client may send most of the rows to any one of them."""
        return sum(cluster.metric(name, "paxledger_transactions_total") for name in cluster.names)


class LosesADataCentreOfPrimaries(LosesADataCentre):
    """The same where one data centre writes each shard, and the others only while it is down (consensus.md rule 15)."""

    MODE = "primary"

    def test_import_ends_with_no_failed_row(self):  # named here, since tests are registered by their lines
        super().test_import_ends_with_no_failed_row()


if __name__ == "__main__":
    unittest.main()
