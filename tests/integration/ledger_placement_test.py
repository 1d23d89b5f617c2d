#!/usr/bin/env python3
"""A new ledger goes to the least loaded shard or to the one that is named, and everything finds it there."""
import concurrent.futures
import json
import os
import unittest

from backups import Backup
from cluster import Cluster, until
from releases import needs_release, unpack

LEDGERS = "/v1/ledgers"
SHARDS = 4


class PlacementTest(unittest.TestCase):
    def begin(self, **options):
        self.cluster = self.enterContext(Cluster(shards=SHARDS, **options))
        self.cluster.start()
        self.cluster.wait_ready()

    def ask(self, wanted, method, path, body=None, name="dc1"):
        status, document = self.cluster.call(name, method, LEDGERS + path, body)
        self.assertEqual(status, wanted, (path, document))
        return document

    def shard_of(self, ledger):
        return self.ask(200, "GET", f"/{ledger}", name="dc3").get("shard")

    def pay(self, ledger, transfer="pay", name="dc2"):
        """Returns the shards that booked a transfer within the ledger."""
        self.ask(200, "POST", f"/{ledger}/accounts/batch", {"accounts": [{"id": one, "asset": "USD/2", "limit": "none"} for one in "ab"]}, name)
        payment = {"id": transfer, "debit_account": "a", "credit_account": "b", "amount": "5"}
        return self.ask(201, "POST", f"/{ledger}/transfers", payment, name)["shards"]


class Placement(PlacementTest):
    def test_ledgers_spread_over_an_idle_cluster(self):
        self.begin()
        shards = [self.shard_of("main")] + [self.ask(201, "POST", "", {"id": f"shop-{n}"}, f"dc{n % 3 + 1}")["shard"] for n in range(2 * SHARDS - 1)]
        self.assertEqual([sorted(shards[:SHARDS]), sorted(shards[SHARDS:])], [list(range(SHARDS))] * 2)
        self.assertEqual([ledger["shard"] for ledger in self.ask(200, "GET", "")["data"]], shards)

    def test_a_busy_shard_is_avoided(self):
        self.begin()
        self.pay("main")
        transfers = [{"id": f"t{n}", "debit_account": "a", "credit_account": "b", "amount": "1"} for n in range(8000)]
        self.ask(200, "POST", "/main/transfers/batch", {"transfers": transfers}, "dc2")
        shards = {self.ask(201, "POST", "", {"id": f"shop-{n}"}, "dc2")["shard"] for n in range(3 * SHARDS)}
        self.assertEqual(shards, set(range(SHARDS)) - {self.shard_of("main")})

    def test_a_retry_is_a_replay_and_another_shard_is_a_conflict(self):
        self.begin()
        for body in ({"id": "shop"}, {"id": "shop-2", "placement": "together"}, {"id": "sandbox-shop", "sandbox": True}):
            created = self.ask(201, "POST", "", body)
            self.assertEqual(self.ask(200, "POST", "", body, "dc2"), created)
            self.assertEqual(self.ask(200, "POST", "", {**body, "shard": created["shard"]}, "dc3"), created)
            conflict = self.ask(409, "POST", "", {**body, "shard": (created["shard"] + 1) % SHARDS})
            self.assertIn(f"on shard {created['shard']}", conflict["detail"])
            self.ask(409, "POST", "", {**body, "metadata": {"other": 1}})
        self.ask(409, "POST", "", {"id": "shop", "placement": "spread"})
        self.assertNotIn("shard", self.ask(201, "POST", "", {"id": "wide", "placement": "spread"}))
        self.ask(200, "POST", "", {"id": "wide"})
        self.ask(409, "POST", "", {"id": "wide", "shard": 0})
        for wrong in ({"shard": SHARDS}, {"shard": -1}, {"shard": "1"}, {"shard": 1, "placement": "spread"}):
            self.assertEqual(self.ask(400, "POST", "", {"id": "new", **wrong})["errors"][0]["pointer"], "/shard")
        self.ask(400, "PATCH", "/shop", {"shard": 1})
        self.assertEqual(self.ask(200, "POST", "?dry_run=true", {"id": "new", "shard": 3})["shard"], 3)
        self.assertIn("ready on shard 1", self.cluster.ledgerctl("ledger", "create", "new", "--shard", "1").stdout)
        self.assertEqual(self.pay("new"), [1])

    def test_nodes_that_race_agree_on_one_shard(self):
        self.begin()
        with concurrent.futures.ThreadPoolExecutor(3) as pool:
            for ledger in (f"race-{n}" for n in range(8)):
                races = [pool.submit(self.cluster.call, f"dc{n + 1}", "POST", LEDGERS, {"id": ledger, "shard": n}) for n in range(3)]
                statuses = [race.result()[0] for race in races]
                self.assertEqual(sorted(statuses), [201, 409, 409])
                self.assertEqual([self.pay(ledger, name, name) for name in self.cluster.names], [[statuses.index(201)]] * 3)

    def test_proofs_exports_audits_and_backups_find_it_on_every_shard(self):
        self.begin()
        ledgers = {f"{kind}-{shard}": shard for kind in ("shop", "sandbox") for shard in range(SHARDS)}
        for ledger, shard in ledgers.items():
            self.ask(201, "POST", "", {"id": ledger, "shard": shard, "sandbox": ledger.startswith("sandbox"), "time_zone": "Asia/Tokyo"})
            if ledger.startswith("sandbox"):
                self.pay(ledger, "emptied")
                emptied = self.ask(200, "POST", f"/{ledger}/empty", {})
                self.assertEqual((emptied["shard"], emptied["time_zone"]), (shard, "Asia/Tokyo"))
            self.assertEqual(self.pay(ledger), [shard])
            self.assertIn("pay", self.ask(200, "GET", f"/{ledger}/export?format=hledger", name="dc3"))
            self.assertEqual(self.cluster.call("dc3", "GET", f"/v1/audit/proofs/transfers/{ledger}/pay")[0], 200)
        across = {"id": "across", "debit_account": "a", "credit_account": "b", "credit_ledger": "shop-3", "amount": "1"}
        self.assertEqual(self.ask(201, "POST", "/shop-0/transfers", across)["shards"], [0, 3])
        until(lambda: self.cluster.ledgerctl("audit", "run", check=False).returncode == 0, 60, "the audit passes")
        backup = Backup(self, self.cluster)
        backup.copy()
        for ledger in ledgers:
            self.assertIn("pay", backup.read("--ledger", ledger, "--format", "hledger"), ledger)
        self.assertNotIn("emptied", backup.read("--ledger", "sandbox-1", "--format", "hledger"))
        self.cluster = backup.restored()
        for ledger, shard in ledgers.items():
            self.assertEqual((self.shard_of(ledger), self.ask(200, "GET", f"/{ledger}/transfers/pay")["shards"]), (shard, [shard]))


@needs_release("7d732cd")
class Upgrade(PlacementTest):
    def test_old_ledgers_keep_their_shard_and_new_features_wait_for_the_level(self):
        self.begin(ledgerd=os.path.join(unpack(self, "7d732cd"), "ledgerd"))
        cluster = self.cluster
        self.ask(201, "POST", "", {"id": "old"})
        self.ask(201, "POST", "", {"id": "sandbox-old", "sandbox": True})
        before = {ledger: self.pay(ledger) for ledger in ("main", "old", "sandbox-old")}
        for name in cluster.names:
            cluster.stop(name)
            cluster.releases[name] = "ledgerd"
            cluster.start(name)
            cluster.wait_ready()
            if name == "dc1":
                self.assertEqual(self.ask(409, "POST", "", {"id": "between", "shard": 1})["code"], "upgrade_unfinished")
                self.ask(201, "POST", "", {"id": "between"})
                before["between"] = self.pay("between")
        status, problem = cluster.call("dc1", "POST", "/v1/audit/statements?account=a&retention_seconds=60", "x")
        self.assertEqual((status, problem["code"]), (409, "upgrade_unfinished"))
        self.assertIn("format level is below 12", json.loads(cluster.ledgerctl("archive", "status", "--json").stdout)["warnings"][0])
        cluster.ledgerctl("cluster", "upgrade", "finish")
        until(lambda: cluster.call("dc1", "POST", LEDGERS, {"id": "new", "shard": 1})[0] == 201, 30, "dc1 knows the level")
        for ledger, shards in before.items():
            self.assertEqual(([self.shard_of(ledger)], self.pay(ledger, "again")), (shards, shards))
        self.ask(200, "POST", "", {"id": "old"})
        self.ask(200, "POST", "", {"id": "old", "placement": "together", "shard": before["old"][0]})
        self.ask(200, "POST", "", {"id": "sandbox-old", "sandbox": True})


if __name__ == "__main__":
    unittest.main()
