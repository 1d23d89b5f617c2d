#!/usr/bin/env python3
"""`ledgerctl usage` against real clusters: its rows equal what was sent, and what the auditor counts."""
import collections
import concurrent.futures
import csv
import datetime
import io
import json
import os
import subprocess
import tempfile
import unittest

from cluster import Cluster, program, until
from archive_setup import archive_config, keep_local
from backups import Backup
from clock_shim import ShimmedClocks

COUNTS = ("transactions", "legs", "declines", "new_accounts")
ALL_DAYS = ("--from", "2020-01-01", "--until", "2999-12-31")
LIMITED = {"limit": "debits_must_not_exceed_credits"}


def leg(debit, credit, amount=1, **fields):
    return {"debit_account": debit, "credit_account": credit, "amount": str(amount), **fields}


class Usage(unittest.TestCase):
    def begin(self, **options):
        self.cluster = self.enterContext(Cluster(**options))
        self.clocks = ShimmedClocks(self.cluster)
        # Noon of the next day, so that no test crosses midnight by chance.
        now = datetime.datetime.now(datetime.UTC)
        self.today = now.date() + datetime.timedelta(days=1)
        self.ahead = (datetime.datetime.combine(self.today, datetime.time(12), datetime.UTC) - now).total_seconds()
        self.clocks.set(self.ahead)
        self.cluster.start()
        self.cluster.wait_ready()
        self.expected = collections.defaultdict(collections.Counter)
        self.state = os.path.join(self.cluster.folder, "state")

    def send(self, ledger, path, body, statuses=(200, 201), method="POST", **counts):
        """Sends it twice, the second time to another node."""
        for name in (self.cluster.names[0], self.cluster.names[-1]):
            status, response = self.cluster.call(name, method, f"/v1/ledgers/{ledger}{path}".rstrip("/"), body)
            self.assertIn(status, statuses, response)
        self.expected[ledger].update(counts)
        return response

    def open(self, ledger, *accounts, **fields):
        self.send(ledger, "/accounts/batch", {"accounts": [{"id": one, "asset": "EUR/2", **fields} for one in accounts]}, new_accounts=len(accounts))

    def usage(self, *flags, state=None):
        return self.cluster.ledgerctl("usage", *(flags or ALL_DAYS), "--state", state or self.state, check=False)

    def rows(self, state=None):
        done = self.usage(*ALL_DAYS, "--json", state=state)
        self.assertEqual(done.returncode, 0, done.stderr)
        return json.loads(done.stdout)["data"]

    def totals(self):
        totals = collections.defaultdict(collections.Counter)
        for row in self.rows():
            totals[row["ledger"]].update({name: row[name] for name in COUNTS if row[name]})
        return dict(totals)

    def assert_expected(self):
        self.assertEqual(self.totals(), {ledger: counts for ledger, counts in self.expected.items() if counts})

    def assert_equals_the_audit_and_a_fresh_run(self):
        rows = self.rows()
        self.assertEqual(rows, self.rows(os.path.join(self.cluster.folder, os.urandom(4).hex())))
        report = json.loads(self.cluster.ledgerctl("audit", "run", "--json").stdout)
        legs, accounts, audited = sum(row["legs"] for row in rows), collections.Counter(), collections.Counter()
        for row in rows:
            if not row["sandbox"]:  # a report lists no assets of sandboxes
                accounts[row["ledger"]] += row["new_accounts"]
        for asset in report["assets"]:
            audited[asset["ledger"]] += asset["accounts"]
        self.assertEqual((legs, accounts), (sum(shard["transfers"] for shard in report["shards"]), audited))

    def book_payments(self, ledger):
        wallets = [f"wallet-{n}" for n in range(6)]
        self.open(ledger, "bank", "shop", "fees")
        self.open(ledger, *wallets, **LIMITED)
        self.send(ledger, "/transfers/batch", {"transfers": [leg("bank", one, 1000, id=f"fund-{one}") for one in wallets]
                                               + [leg(one, "shop", 5000, id=f"large-{one}") for one in wallets]}, transactions=6, legs=6, declines=6)
        self.send(ledger, "/transactions", {"id": "split", "transfers": [leg(one, "shop") for one in wallets]}, transactions=1, legs=6)
        self.send(ledger, "/transactions", {"id": "bad", "transfers": [leg("bank", "shop"), leg("bank", "nobody")]}, (422,), declines=1)
        self.send(ledger, "/transfers", leg("bank", "shop", 2, id="split"), (409,))
        self.send(ledger, "/transfers?dry_run=true", leg("bank", "shop", id="dry"))
        self.send(ledger, "/transfers/cancelled/cancel", {})
        self.send(ledger, "/transfers", leg("bank", "shop", id="cancelled"), (409,))
        self.assert_expected()
        for action in ("capture", "void"):
            self.send(ledger, "/transfers", leg("wallet-0", "shop", 10, id=f"to-{action}", pending=True), transactions=1, legs=1)
            self.send(ledger, f"/transfers/to-{action}/{action}", {"id": action}, transactions=1, legs=1)
        self.send(ledger, "/transfers/to-void/capture", {"id": "too-late"}, (409,), declines=1)
        order = [leg("wallet-1", "shop", 100, pending=True), leg("shop", "fees", 10, pending=True)]
        self.send(ledger, "/transactions", {"id": "order", "transfers": order}, transactions=1, legs=2)
        self.send(ledger, "/transactions/order/capture", {"id": "paid"}, transactions=1, legs=2)
        self.send(ledger, "/transactions/order/refund", {"id": "back", "amount": "50"}, transactions=1, legs=2)
        self.assert_expected()
        chart = {"classes": [{"match": "sellers:*", "type": "liability", "open_on_first_credit": {"asset": "EUR/2"}}]}
        self.send(ledger, "/chart", chart, method="PUT")
        for n in range(6):
            self.send(ledger, "/transfers", leg("bank", f"sellers:{n % 3}", id=f"sale-{n}"), transactions=1, legs=1, new_accounts=int(n < 3))
        self.send(ledger, "/accounts", {"id": "sellers:0", "asset": "EUR/2"})
        self.send(ledger, "/transfers", leg("wallet-2", "sellers:never", 5000, id="no-sale"), (422,), declines=1)
        self.assert_expected()

    def book_timers(self, ledger):
        self.send(ledger, "/transfers", leg("bank", "shop", id="expires", pending=True, timeout_seconds=1), transactions=2, legs=2)
        self.send(ledger, "/transfers", leg("bank", "shop", id="rent", execute_on=str(self.today)), transactions=2, legs=2)
        later = str(self.today + datetime.timedelta(days=30))
        self.send(ledger, "/transfers", leg("bank", "shop", id="later", execute_on=later), transactions=1, legs=1)
        self.send(ledger, "/transfers/later/void", {"id": "not-later"}, transactions=1, legs=1)

    def test_rows_equal_what_was_sent_and_what_the_auditor_counts(self):
        self.begin(shards=4, spread=True)
        self.send("", "", {"id": "shop"})
        self.send("", "", {"id": "sandbox-shop", "sandbox": True})
        ledgers = ("main", "shop", "sandbox-shop")
        for ledger in ledgers:
            self.book_payments(ledger)
        self.send("shop", "/transfers", leg("bank", "sellers:abroad", id="abroad", credit_ledger="main"), transactions=1, legs=1)
        self.expected["main"].update(new_accounts=1)
        self.send("main", "/transactions", {"id": "abroad", "transfers": [leg("bank", "shop", debit_ledger="shop"), leg("shop", "fees")]},
                  transactions=1, legs=2)
        for ledger in ledgers:
            self.book_timers(ledger)
        until(lambda: all(self.totals()[ledger] == self.expected[ledger] for ledger in ledgers), 30, "holds expire, and scheduled transfers are paid")
        self.send("sandbox-shop", "/empty", {})
        self.open("sandbox-shop", "bank")
        self.assert_expected()
        self.assertEqual([(row["day"], row["ledger"], row["sandbox"]) for row in self.rows()],
                         [(str(self.today), ledger, ledger.startswith("sandbox")) for ledger in ledgers])
        self.assert_equals_the_audit_and_a_fresh_run()

    def test_payments_that_compete_for_one_balance_count_once(self):
        self.begin(shards=2, spread=True)
        shops = [f"shop-{n}" for n in range(8)]
        self.open("main", "bank", *shops)
        self.open("main", "wallet", **LIMITED)

        def pay(number):
            debit, credit = ("bank", "wallet") if number % 3 == 0 else ("wallet", shops[number % 8])

            def outcome():
                name = self.cluster.names[number % 3]
                status, _ = self.cluster.call(name, "POST", "/v1/ledgers/main/transfers", leg(debit, credit, id=f"t{number}"))
                return status if status in (200, 201, 422) else None
            return until(outcome, 60, f"t{number} has an outcome") == 422

        with concurrent.futures.ThreadPoolExecutor(12) as pool:
            declined = pool.map(pay, range(300))
            self.rows()
            declines = sum(declined)
        self.expected["main"].update(transactions=300 - declines, legs=300 - declines, declines=declines)
        self.assert_expected()
        self.assert_equals_the_audit_and_a_fresh_run()

    def test_a_deleted_ledger_keeps_its_usage(self):
        self.begin(names=("dc1",), shards=2)
        self.send("", "", {"id": "gone"})
        self.open("gone", "bank", "shop")
        self.send("gone", "/transfers", leg("bank", "shop", id="paid"), transactions=1, legs=1)
        self.send("gone", "/transfers", leg("bank", "nobody", id="declined"), (422,), declines=1)
        self.send("gone", "/status", {"status": "suspended"}, method="PUT")
        until(lambda: self.cluster.call("dc1", "GET", "/v1/ledgers/gone/status")[1]["status"] == "suspended", 30, "the ledger is suspended")
        self.send("gone", "/transfers", leg("bank", "shop", id="rejected"), (403,))
        self.assertEqual(self.cluster.call("dc1", "DELETE", "/v1/ledgers/gone")[0], 200)
        self.assert_expected()

    def test_days_formats_and_wrong_input(self):
        self.begin(names=("dc1",), shards=2)
        self.open("main", "bank", "shop")
        self.send("main", "/transfers", leg("bank", "shop", id="first"))
        first, second = str(self.today), str(self.today + datetime.timedelta(days=1))
        waiting = self.usage("--from", first, "--until", first, "--complete")
        self.assertEqual((waiting.returncode, waiting.stdout), (3, ""))
        self.assertIn(f"{first} and later days are not complete", waiting.stderr)
        self.cluster.kill("dc1")
        self.assertEqual(self.usage().returncode, 4)
        self.clocks.set(self.ahead + 86_400)
        self.cluster.start()
        self.cluster.wait_ready()
        for name in ("first", "second"):
            self.send("main", "/transfers", leg("bank", "shop", id=name))
        self.send("", "", {"id": "sandbox-a", "sandbox": True})
        self.open("sandbox-a", "bank")
        document = json.loads(self.usage(*ALL_DAYS, "--json").stdout)
        self.assertEqual(document["incomplete_from"], second)
        self.assertEqual([(row["day"], row["ledger"], row["transactions"], row["new_accounts"], row["complete"]) for row in document["data"]],
                         [(first, "main", 1, 2, True), (second, "main", 1, 0, False), (second, "sandbox-a", 0, 1, False)])
        self.assertEqual(list(csv.DictReader(io.StringIO(self.usage(*ALL_DAYS, "--format", "csv").stdout))),
                         [{name: str(value).lower() for name, value in row.items()} for row in document["data"]])
        self.assertRegex(self.usage().stdout, rf"(?s)^ *day +ledger .*{first} +main +1 +1 +0 +2 .*yes\n.*\n\n *day +sandbox .*sandbox-a")
        closed = self.usage("--from", first, "--until", first, "--complete", "--json")
        self.assertEqual((json.loads(closed.stdout), closed.stderr),
                         ({"from": first, "until": first, "incomplete_from": None, "data": document["data"][:1]}, ""))
        self.assertEqual(json.loads(self.usage(*ALL_DAYS, "--json", "--ledger", "sandbox-a").stdout)["data"], document["data"][2:])
        for flags in (("--from", first), ("--from", second, "--until", first), ("--from", "2026-02-30", "--until", first),
                      (*ALL_DAYS, "--format", "xml")):
            self.assertEqual(self.usage(*flags).returncode, 2, flags)
        self.assertEqual(self.usage(state=self.cluster.key_file).returncode, 1)

    def test_an_interruption_an_archive_a_restore_and_another_cluster(self):
        archive = self.enterContext(tempfile.TemporaryDirectory())
        self.begin(names=("dc1",), shards=1, extra_config=archive_config(archive, delay_ms_for_tests=200))
        self.open("main", "bank", "shop")
        for batch in range(30):
            self.send("main", "/transfers/batch", {"transfers": [leg("bank", "shop", id=f"{batch}-{n}") for n in range(1000)]},
                      transactions=1000, legs=1000)
        keep_local(self.cluster, 0)
        self.cluster.ledgerctl("archive", "wait", "--timeout", "90s")
        command = [program("ledgerctl"), "usage", *ALL_DAYS, "--state", self.state, "--endpoints", f"https://127.0.0.1:{self.cluster.https['dc1']}",
                   "--ca", self.cluster.ca, "--api-key-file", self.cluster.key_file]
        with subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as run:
            until(lambda: os.path.exists(os.path.join(self.state, "usage", "CURRENT")), 30, "the run has begun")
            run.kill()
        self.assert_expected()
        backup = Backup(self, self.cluster)
        backup.copy()
        self.send("main", "/transfers", leg("bank", "shop", id="lost"))
        self.assertEqual(self.totals()["main"]["transactions"], 30_001)

        original = self.cluster
        self.cluster = self.enterContext(Cluster(names=("dc1",), shards=1))
        self.cluster.start()
        self.cluster.wait_ready()
        other = self.usage()
        self.assertEqual((other.returncode, other.stdout), (1, ""))
        self.assertIn("the usage of another cluster", other.stderr)

        self.cluster = self.enterContext(Cluster(names=("dc1",), restore=["--restore", backup.url, "--identity", backup.key],
                                                 extra_config=original.extra_config))
        original.kill("dc1")
        ShimmedClocks(self.cluster).set(self.ahead)
        self.cluster.run("ledgerd", "restore", "--config", self.cluster.config_path("dc1"), "--from", backup.url, "--identity", backup.key)
        self.cluster.start()
        self.cluster.wait_ready()
        self.assertIn("The cluster was restored to an earlier time", self.usage().stderr)
        self.assert_expected()
        self.assert_equals_the_audit_and_a_fresh_run()


if __name__ == "__main__":
    unittest.main()
