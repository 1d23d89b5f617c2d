#!/usr/bin/env python3
"""History that an older release wrote moves to the layout of format level 11, under load and while nodes are killed."""
import concurrent.futures
import json
import random
import re
import threading
import time
import unittest
from pathlib import Path

from books import MAIN, missing
from cluster import Cluster, by_size, until
from releases import needs_release, unpack

PAYMENTS = [{"id": f"{prefix}-{n}", "debit_account": "payer", "credit_account": "shop", "amount": "7"} for prefix in "0mz" for n in range(20)]
STATEMENT = MAIN + "/accounts/shop/postings"
KILLS = by_size(3, 12)
HISTORY_BYTES = 90  # a transfer takes more
BENCH = ["--accounts", "2000", "--warmup", "1ms", "--json"]


class Conversion(unittest.TestCase):
    def get(self, name, path):
        status, answer = self.cluster.call(name, "GET", path)
        self.assertEqual(status, 200, (name, path, answer))
        return answer

    def file(self, name, text):
        path = Path(self.cluster.folder, name)
        path.write_text(text, encoding="utf-8")
        return str(path)

    def old_ledgerctl(self, *words):
        return self.cluster.ledgerctl(*words, program=f"{self.old}/ledgerctl", timeout=3600).stdout

    def fill(self, release, transfers):
        self.old, self.transfers = unpack(self, release), transfers
        cluster = self.cluster = self.enterContext(Cluster(ledgerd=f"{self.old}/ledgerd", shards=2))
        cluster.start()
        cluster.wait_ready()
        for account in ("payer", "shop"):
            cluster.open_account(account)
        self.responses = [cluster.call("dc1", "POST", MAIN + "/transfers", payment)[1] for payment in PAYMENTS]
        self.lines = self.get("dc1", STATEMENT + "?limit=100")["data"]
        self.assertEqual(len(self.lines), len(PAYMENTS))
        self.cursor = self.get("dc1", STATEMENT + "?limit=5")["next_cursor"]
        self.proof = self.file("proof.json", self.old_ledgerctl("audit", "proof", "get", "main", "m-3"))
        cluster.ledgerctl(*BENCH, "--batch", "1000", "--connections", "4", "--duration", "3000s", "--transfers", str(transfers),
                          program="ledger-bench", timeout=3600)

    def load(self, over):
        accepted = 0
        while not over.is_set():
            run = self.cluster.ledgerctl(*BENCH, "--opened", "--batch", "100", "--rate", "20", "--connections", "6", "--duration", "2s",
                                         program="ledger-bench")
            accepted += json.loads(run.stdout)["accepted"]
        return accepted

    def converting(self):
        return [name for name in self.cluster.names if self.cluster.metric(name, "paxledger_shards_converting") > 0]

    def has_progressed(self, name, share):
        """A node first scans its old ids, and a kill during that scan would interrupt no conversion."""
        metrics = self.cluster.call(name, "GET", "/metrics")[1]
        history = int(re.search(r'table="history",part="rows"} (\d+)', metrics)[1])
        moves_rows = self.cluster.metric(name, "paxledger_engine_ingested_rows_total") > 0
        return (moves_rows and history >= share * HISTORY_BYTES * self.transfers) or name not in self.converting()

    def kill_nodes_that_convert(self):
        chance, kills = random.Random(41), 0
        until(self.converting, 30, "the conversion has begun")
        while kills < KILLS and (names := self.converting()):
            name = chance.choice(names)
            until(lambda: self.has_progressed(name, by_size(0, kills / KILLS)), 600, f"{name} converts")
            time.sleep(chance.uniform(0, by_size(0.1, 2)))
            self.cluster.kill(name)
            kills += 1
            self.cluster.start(name)
            self.cluster.wait_ready()
            time.sleep(0.3)  # the gauge is updated every 250 ms
        return kills

    def convert(self):
        cluster = self.cluster
        for name in cluster.names:
            self.assertEqual(cluster.stop(name)[0], 0)
            cluster.releases[name] = "ledgerd"
            cluster.start(name)
            cluster.wait_ready()
        over, began = threading.Event(), time.monotonic()
        before = cluster.metric("dc1", "paxledger_disk_bytes")
        with concurrent.futures.ThreadPoolExecutor(1) as pool:
            load = pool.submit(self.load, over)
            try:
                cluster.ledgerctl("cluster", "upgrade", "finish")
                kills = self.kill_nodes_that_convert()
                self.assert_history_is_whole()
                until(lambda: not self.converting(), by_size(120, 1800), "the conversion has ended")
            finally:
                over.set()
        seconds = time.monotonic() - began
        self.assertGreater(load.result(), 0)
        self.assert_history_is_whole()
        self.assertIn("verdict: pass", cluster.ledgerctl("audit", "run", timeout=3600).stdout)
        for name in cluster.names:
            self.assertNotRegex(cluster.log(name), "damaged|replicas of a shard differ")
        print(f"{seconds:.0f} s, {kills} kills, {load.result()} transfers meanwhile; "
              f"{before / 2**20:.0f} MiB before, {cluster.metric('dc1', 'paxledger_disk_bytes') / 2**20:.0f} MiB after")

    def assert_history_is_whole(self):
        cluster = self.cluster
        for name in cluster.names:
            for payment, response in zip(PAYMENTS, self.responses, strict=True):
                self.assertEqual(missing(response, cluster.call(name, "POST", MAIN + "/transfers", payment)[1]), [])
            self.assertEqual(cluster.call(name, "POST", MAIN + "/transfers", {**PAYMENTS[0], "amount": "8"})[0], 409)
            self.assertEqual(cluster.balance(name, "shop"), 7 * len(PAYMENTS))
            self.assertEqual(missing(self.lines[5:], self.get(name, f"{STATEMENT}?limit=100&cursor={self.cursor}")["data"]), [])
        keys = self.file("keys.pem", "".join(path.read_text(encoding="utf-8") for path in Path(cluster.certificates).glob("*.signing.pem")))
        cluster.ledgerctl("audit", "proof", "recheck", self.proof, "--key", keys)
        newer = self.file("newer.json", cluster.ledgerctl("audit", "proof", "get", "main", "m-3", "--since", self.proof).stdout)
        cluster.run(f"{self.old}/ledgerctl", "audit", "proof", "verify", newer, "--key", keys)

    @needs_release("7d732cd")
    def test_from_level_6_with_a_backup_that_spans_the_upgrade(self):
        self.fill("7d732cd", by_size(300_000, 10_000_000))
        store, identity, scratch = (f"{self.cluster.folder}/{name}" for name in ("store", "backup.key", "scratch"))
        Path(store).mkdir()
        Path(scratch).mkdir()
        recipient = self.file("backup.pub", self.cluster.run(f"{self.old}/ledgerctl", "backup", "key", "--out", identity).stdout)
        backup = ["backup", "run", "--to", store, "--recipient", recipient, "--once", "--rate", "1000"]
        self.old_ledgerctl(*backup)
        self.convert()
        self.cluster.ledgerctl(*backup, timeout=3600)
        self.cluster.run("ledgerctl", "backup", "verify", "--from", store, "--identity", identity, "--scratch", scratch, timeout=3600)

    @needs_release("8dac9ed")
    def test_from_level_1(self):
        self.fill("8dac9ed", 150_000)
        self.convert()


if __name__ == "__main__":
    unittest.main()
