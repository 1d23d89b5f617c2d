#!/usr/bin/env python3
"""Follows the upgrade steps of docs/releases.md from each earlier release. Today's tools continue the work of that release's tools."""
import json
import os
import re
import unittest

from backups import Backup
from books import MAIN, Books
from business import when_indexed
from cluster import Cluster, until
from releases import needs_release, unpack
from takeover import shards_seen_by


class UpgradeSteps(Books, unittest.TestCase):
    def begin(self, commit, spread=False):
        old = unpack(self, commit)
        self.old_ledgerctl = os.path.join(old, "ledgerctl")
        self.cluster = self.enterContext(Cluster(ledgerd=os.path.join(old, "ledgerd"), shards=2, spread=spread))
        self.cluster.start()
        self.cluster.wait_ready()
        self.book()
        self.settle()
        self.backup = Backup(self, self.cluster)
        self.audit = ["audit", "run", "--json", "--state", self.path("audit-state")]
        self.verify = ["backup", "verify", "--from", self.backup.url, "--identity", self.backup.key, "--state", self.path("verify-state")]
        self.export = ["export", "run", "--once", "--to", self.path("warehouse")]
        self.run_old(*self.audit)

    def path(self, name):
        return os.path.join(self.cluster.folder, name)

    def open_and_find_shard(self, account):
        before = shards_seen_by(self.cluster, "dc1")
        self.post("dc1", "/accounts", id=account, asset="USD/2")
        after = shards_seen_by(self.cluster, "dc1")
        return max(after, key=lambda shard: after[shard][1] - before[shard][1])

    def run_old(self, *words):
        self.cluster.ledgerctl(*words, program=self.old_ledgerctl)

    def run_tools(self):
        self.settle()
        self.backup.copy()
        self.cluster.run("ledgerctl", *self.verify)
        report = json.loads(self.cluster.ledgerctl(*self.audit).stdout)
        self.assertEqual(report["verdict"], "pass")

    def upgrade(self):
        cluster = self.cluster
        self.assertIn("start its release on each node", cluster.ledgerctl("cluster", "upgrade", "status").stdout)
        for name in cluster.names:
            until(lambda name=name: cluster.ledgerctl("cluster", "can-stop", name, check=False).returncode == 0, 30, f"{name} can stop")
            self.assertEqual(cluster.stop(name)[0], 0)
            cluster.releases[name] = "ledgerd"
            cluster.start(name)
            cluster.wait_ready(name)
            self.pay(name, f"through-{name}")
        self.run_tools()
        cluster.ledgerctl("cluster", "upgrade", "status")
        cluster.ledgerctl("cluster", "upgrade", "finish")
        level = int(re.search(r"format level (\d+)", cluster.run("ledgerd", "--version").stdout)[1])
        for name in cluster.names:
            until(lambda name=name: cluster.call(name, "GET", "/v1/cluster")[1]["level"] == level, 10, f"{name} has the new level")
        self.assertIn("Nothing is left to do", cluster.ledgerctl("cluster", "upgrade", "status").stdout)

    def check_result(self):
        """The settlement covers lines that only the old auditor has read."""
        status, page = when_indexed(self.cluster, "dc1", MAIN + "/transfers?account=shop&limit=1000")
        self.assertEqual(status, 200)
        self.assertLessEqual({"hold-3", "voided-2"}, {transfer["id"] for transfer in page["data"]})
        earned = self.cluster.balance("dc1", "shop")
        payout = self.post("dc1", "/transfers", id="payout", debit_account="shop", credit_account="world", amount="1000000", amount_mode="settle",
                           until=self.cluster.call("dc1", "GET", MAIN + "/transfers/through-dc3")[1]["committed_at"])
        self.assertEqual(payout["amount"], str(earned))
        self.run_tools()
        self.cluster.ledgerctl(*self.export)
        self.cluster.run("ledgerctl", "export", "verify", "--from", self.path("warehouse"))
        self.assertIn("verdict: pass", self.cluster.ledgerctl("audit", "run").stdout)
        self.assertIn("\npayout,", self.backup.read("--format", "csv"))

    def upgrade_with_tools(self, commit):
        self.begin(commit)
        self.run_old("backup", "run", "--once", *self.backup.to)
        self.cluster.run(self.old_ledgerctl, *self.verify)
        self.run_old(*self.export)
        self.upgrade()
        self.check_result()

    @needs_release("77e3273")
    def test_from_77e3273(self):
        self.upgrade_with_tools("77e3273")

    @needs_release("2db4a0e")
    def test_from_2db4a0e(self):
        self.upgrade_with_tools("2db4a0e")

    @needs_release("7d732cd")
    def test_from_7d732cd(self):
        self.begin("7d732cd")
        self.run_old("backup", "run", "--once", *self.backup.to)
        self.upgrade()
        self.check_result()

    @needs_release("7d732cd")
    def test_a_scheduled_transfer_on_an_idle_shard_keeps_its_payee_open(self):
        self.begin("7d732cd", spread=True)
        shards = {account: self.open_and_find_shard(account) for account in ("payer", *(f"payee-{number}" for number in range(8)))}
        payee = next(account for account, shard in shards.items() if shard != shards["payer"])
        self.post("dc1", "/transfers", id="rent", debit_account="payer", credit_account=payee, amount="1", execute_on="2090-03-01")
        self.upgrade()
        status, problem = self.cluster.call("dc1", "PATCH", f"{MAIN}/accounts/{payee}", {"status": "closed"})
        self.assertEqual((status, problem.get("code")), (422, "account_not_empty"), problem)

    @needs_release("8dac9ed")
    def test_from_8dac9ed(self):
        self.begin("8dac9ed")
        self.upgrade()
        self.check_result()


if __name__ == "__main__":
    unittest.main()
