#!/usr/bin/env python3
"""What each release stored opens whole in this one (tests/fixtures/make)."""
import glob
import json
import os
import shutil
import ssl
import subprocess
import tarfile
import unittest

from books import MAIN, Books, missing
from cluster import ROOT, Cluster
from stored_carts import StoredCarts
from stored_orders import CHECKER

LASTING = ["/transfers/pay-1", "/transfers/hold-1", "/transfers/refused", "/transactions/both"]


class StoredData(Books, StoredCarts, unittest.TestCase):
    def open(self, archive):
        """Its nodes listen elsewhere, and have certificates of today."""
        cluster = self.cluster
        with tarfile.open(archive) as packed:
            packed.extractall(cluster.folder, **({"filter": "data"} if hasattr(tarfile, "data_filter") else {}))
        with open(cluster.genesis, encoding="utf-8") as file:
            genesis = json.load(file)
        for node in genesis["data_centres"]:
            node["peer_address"] = f"127.0.0.1:{cluster.peers[node['name']]}"
        with open(cluster.genesis, "w", encoding="utf-8") as file:
            json.dump(genesis, file)
        shutil.rmtree(cluster.certificates)
        subprocess.run([os.path.join(ROOT, "ops", "certificates"), cluster.certificates, cluster.genesis], check=True)
        cluster.tls = ssl.create_default_context(cafile=cluster.ca)
        cluster.start()
        cluster.wait_ready()
        with open(os.path.join(cluster.folder, "answers.json"), encoding="utf-8") as file:
            return json.load(file)

    def test_opens_whole(self):
        archives = glob.glob(os.path.join(ROOT, "tests", "fixtures", "*.tar.xz"))
        self.assertTrue(archives)
        for archive in archives:
            with self.subTest(os.path.basename(archive)), Cluster(extra_config={"api_keys": [CHECKER]}) as self.cluster:
                before = self.open(archive)
                self.settle()
                for name in self.cluster.names:
                    for path in LASTING:
                        after = self.cluster.call(name, "GET", MAIN + path)[1]
                        self.assertEqual(missing(before[MAIN + path], after), [], (name, path))
                # What was under way when the nodes were killed has one outcome, and the same everywhere.
                events = {name: self.cluster.call(name, "GET", MAIN + "/events?limit=1000&start=oldest")[1]["data"] for name in self.cluster.names}
                last = [event for event in events["dc1"] if event["transaction"]["id"].startswith("last-")]
                self.assertGreater(len(last), 0)
                self.assertEqual(events["dc1"], events["dc2"])
                self.assertEqual(events["dc1"], events["dc3"])
                shop = int(before[MAIN + "/accounts?limit=1000"]["data"][1]["balances"]["balance"])
                self.assertEqual(self.cluster.balance("dc2", "shop"), shop + len(last))
                self.pay("dc3", "of-today")
                if "orders" in before:
                    self.cluster.ledgerctl("cluster", "upgrade", "finish")
                    self.continue_orders(before["orders"])
                if "payouts" in before:
                    self.continue_payouts(before["payouts"])
                if "carts" in before:
                    self.continue_carts(before["carts"])
                self.cluster.ledgerctl("audit", "run")


if __name__ == "__main__":
    unittest.main()
