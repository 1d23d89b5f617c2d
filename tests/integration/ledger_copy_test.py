#!/usr/bin/env python3
"""`ledgerctl backup copy` on one node. The model test copies ledgers with every kind of payment, and manual_test.py moves one."""
import datetime
import json
import os
import subprocess
import time
import unittest

from backups import Backup
from clock_shim import ShimmedClocks
from cluster import Cluster, program, until
from tenant_histories import LIMITED, Api, digest_of

SHOP, COPY = "/ledgers/shop", "/ledgers/shop-2"


class Copies(unittest.TestCase):
    def begin(self, seconds_ahead=0):
        self.cluster = self.enterContext(Cluster(names=("dc1",), shards=4))
        ShimmedClocks(self.cluster).set(seconds_ahead)
        self.cluster.start()
        self.cluster.wait_ready()
        self.api, self.backup = self.enterContext(Api(self.cluster)), Backup(self, self.cluster)
        for name in ("shop", "other"):
            self.api.must("POST", "/ledgers", {"id": name, "placement": "spread"})
            accounts = [{"id": "bank", "asset": "EUR/2"}, {"id": "ada", "asset": "EUR/2", "limit": LIMITED}]
            self.api.must("POST", f"/ledgers/{name}/accounts/batch", {"accounts": accounts})

    def pay(self, name, ledger=SHOP, **fields):
        return self.api.call("POST", ledger + "/transfers", {"id": name, "debit_account": "bank", "credit_account": "ada", "amount": "100", **fields})

    def back_up(self):
        self.api.must("GET", SHOP + "/trial-balance")  # finishes what is in doubt
        self.backup.copy()

    def words(self, *flags, name="shop-2"):
        return ["backup", "copy", *self.backup.source, "--ledger", "shop", "--as", name, "--json", *flags]

    def copy(self, *flags, name="shop-2", code=0):
        done = self.cluster.ledgerctl(*self.words(*flags, name=name), check=False)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return json.loads(done.stdout) if done.stdout else done.stderr

    def balances(self, ledger, query=""):
        def read():
            status, page = self.cluster.call("dc1", "GET", f"/v1{ledger}/trial-balance/accounts{query}")
            return status == 200 and [page["data"]]
        return {row["account"]: row["balance"] for row in until(read, 60, "the index")[0] if not row["account"].startswith("copied:")}

    def test_undated_history_keeps_its_days_and_no_other_ledger_changes(self):
        midnight = datetime.datetime.now(datetime.UTC).replace(hour=0, minute=0, second=0, microsecond=0)
        days = [str(midnight.date() - datetime.timedelta(days=n)) for n in (1, 0)]
        self.begin(midnight.timestamp() - 8 - time.time())
        self.assertEqual(self.pay("first")[1]["committed_at"][:10], days[0])
        self.pay("first", "/ledgers/other", credit_ledger="shop", amount="7")
        self.pay("abroad", credit_ledger="other", amount="3")
        until(lambda: self.api.must("GET", SHOP + "/trial-balance")["at"][:10] == days[1], 30, "midnight")
        self.api.must("POST", SHOP + "/transfers/first/refund", {"id": "back", "amount": "20"})
        point = self.api.must("GET", SHOP + "/trial-balance")["at"]
        expected, others = [self.balances(SHOP, "?on=" + day) for day in days], self.balances("/ledgers/other")
        self.pay("mistake")
        self.back_up()
        result = self.copy("--at", point, "--shard", "3")
        self.assertEqual([self.balances(COPY, "?on=" + day) for day in days], expected)
        self.assertEqual([one["ada"] for one in expected], ["107", "87"])
        self.assertEqual((self.balances("/ledgers/other"), self.api.must("GET", COPY)["shard"]), (others, 3))
        self.assertEqual([(one["account"], one["debits_posted"], one["credits_posted"]) for one in result["other_ledgers"]],
                         [("copied:other:EUR.2", "7", "3")])
        self.cluster.ledgerctl("audit", "run")

    def test_the_copy_has_the_controls_of_its_source(self):
        self.begin()
        tomorrow = str(datetime.datetime.now(datetime.UTC).date() + datetime.timedelta(days=2))
        for name in ("kept", "erased"):
            self.pay(name, subject=name, personal={"name": name})
        self.pay("declined", debit_account="ada", credit_account="bank", amount="999")
        self.pay("held", pending=True, timeout_seconds=600)
        self.pay("rent", execute_on=tomorrow)
        self.pay("forced", debit_account="ada", credit_account="bank", amount="250", force=True)
        self.api.must("POST", SHOP + "/transfers/cancelled/cancel", {})
        self.api.must("PATCH", SHOP + "/transactions/kept/annotations", {"annotations": {"note": "=1+1"}})
        self.api.must("POST", "/access/keys", {"name": "tenant", "scopes": ["payer"], "ledgers": ["shop"], "sha256": digest_of("tenant")})
        self.api.must("PUT", SHOP + "/approval-rules", {"amounts": {"EUR/2": "50"}, "periods": True})
        self.back_up()
        self.api.must("DELETE", SHOP + "/subjects/erased/key")
        self.assertIn("already has accounts", self.copy(name="other", code=1))
        result = self.copy()
        self.assertEqual([line.split(",")[0] for line in result["to_do"]], ["account ada is past its limit", "not copied: API key tenant"])
        self.assertIn("already has accounts", self.copy(code=1))
        self.assertEqual(self.pay("early", COPY)[1]["code"], "ledger_suspended")
        self.assertEqual(self.api.call("PUT", COPY + "/status", {"status": "active"})[0], 409)
        self.cluster.ledgerctl("ledger", "suspend", "shop", "--reason", "copied")
        self.cluster.ledgerctl("ledger", "resume", "shop-2")
        until(lambda: self.pay("new", COPY, amount="1")[0] == 201, 10, "the copy takes writes")

        self.assertEqual([self.pay(name, COPY)[0] for name in ("kept", "declined", "cancelled")], [409] * 3)
        self.assertEqual(self.pay("more", COPY, debit_account="ada", credit_account="bank", amount="2")[0], 422)
        self.assertEqual(self.api.call("POST", COPY + "/transfers/kept/refund", {"id": "back"})[1]["code"], "approval_needed")
        personal = [self.api.must("GET", f"{COPY}/transfers/{name}/personal") for name in ("kept", "erased")]
        self.assertEqual([(one["subject"], one["personal"]) for one in personal], [("kept", {"name": "kept"}), (None, None)])
        self.assertEqual(self.api.must("GET", COPY + "/transactions/kept/annotations")["annotations"], {"note": "=1+1"})
        self.assertEqual(self.api.must("GET", COPY + "/transfers/rent")["status"], "planned")
        expires = datetime.datetime.fromisoformat(self.api.must("GET", COPY + "/transfers/held")["expires_at"])
        self.assertTrue(0 < expires.timestamp() - time.time() <= 600, expires)

    def test_the_rest_of_a_partial_copy_needs_a_backup_with_the_suspension(self):
        self.begin()
        self.pay("early")
        self.api.must("PATCH", SHOP + "/accounts/ada", {"frozen": "both"})
        self.back_up()
        self.copy("--partial")
        self.api.must("PATCH", SHOP + "/accounts/ada", {"frozen": "none"})
        self.pay("late")
        self.cluster.ledgerctl("ledger", "suspend", "shop")
        self.assertEqual(self.api.call("PUT", COPY + "/status", {"status": "active"})[0], 409)
        self.assertFalse(self.copy(code=3)["complete"])
        self.back_up()
        self.assertTrue(self.copy()["complete"])
        self.assertEqual(self.balances(COPY)["ada"], "200")

    def test_a_sandbox_is_active_at_once_and_has_no_personal_data(self):
        self.begin()
        self.pay("paid", subject="ada", personal={"name": "Ada"})
        self.back_up()
        self.copy("--sandbox", name="sandbox-shop")
        until(lambda: self.pay("try", "/ledgers/sandbox-shop")[0] == 201, 10, "the sandbox takes writes")
        self.assertNotIn("personal_sealed", self.api.must("GET", "/ledgers/sandbox-shop/transfers/paid"))
        self.assertEqual(self.balances("/ledgers/sandbox-shop")["ada"], "200")

    def test_a_killed_copy_continues_where_it_was(self):
        self.begin()
        count = 60_000
        for first in range(0, count, 5000):
            transfers = [{"id": f"t{n}", "debit_account": "bank", "credit_account": "ada", "amount": "1"} for n in range(first, first + 5000)]
            self.api.must("POST", SHOP + "/transfers/batch", {"transfers": transfers})
        self.backup.copy_until(datetime.datetime.now(datetime.UTC).isoformat())  # a later run sends the last seconds again
        cluster, position = self.cluster, os.path.join(self.backup.scratch, "paxledger-copy-shop-2")
        with subprocess.Popen([program("ledgerctl"), *self.words(), "--endpoints", f"https://127.0.0.1:{cluster.https['dc1']}", "--ca", cluster.ca,
                               "--api-key-file", cluster.key_file], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as first_run:
            while first_run.poll() is None and not os.path.exists(position):
                time.sleep(0.002)
            first_run.kill()
        self.assertIn("unfinished copy", self.api.must("GET", COPY + "/status")["reason"])
        result = self.copy()
        self.assertTrue(0 < result["posted"] + result["there_before"] < count, result)
        self.assertEqual((self.balances(COPY)["ada"], os.listdir(self.backup.scratch)), (str(count), []))


if __name__ == "__main__":
    unittest.main()
