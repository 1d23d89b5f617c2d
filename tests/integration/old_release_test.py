#!/usr/bin/env python3
"""The release that people began with (format version 1 of docs/formats.md): what it stored opens whole, its nodes work beside today's
while a cluster is upgraded one node at a time, and its programs go on working. PAXLEDGER_DATA/../releases has its binaries."""
import json
import lzma
import os
import shutil
import tempfile
import threading
import unittest

from books import MAIN, PATHS, Books, missing
from cluster import DATA, Cluster, until

RELEASE = os.path.join(DATA, "..", "releases", "8dac9ed")
COMMANDS = [("account", "get", "alice"), ("account", "list"), ("account", "statement", "shop"), ("transfer", "get", "hold-1"),
            ("ledger", "balance"), ("events",)]


@unittest.skipUnless(os.path.isdir(RELEASE) or "PAXLEDGER_REQUIRE_DATA" in os.environ, f"there is no release at {RELEASE}")
class OldRelease(Books, unittest.TestCase):
    def setUp(self):
        self.old = tempfile.mkdtemp(prefix="paxledger-release-")
        self.addCleanup(shutil.rmtree, self.old)
        for name in ("ledgerd", "ledgerctl", "ledger-bench"):
            with lzma.open(os.path.join(RELEASE, name + ".xz")) as packed, open(os.path.join(self.old, name), "wb") as program:
                shutil.copyfileobj(packed, program)
            os.chmod(program.name, 0o755)

    def said(self):
        """What the old ledgerctl prints for programs."""
        ledgerctl = os.path.join(self.old, "ledgerctl")
        return {words: [json.loads(line) for line in self.cluster.ledgerctl(*words, "--json", program=ledgerctl).stdout.splitlines()]
                for words in COMMANDS}

    def test_a_cluster_is_upgraded_node_by_node(self):
        with Cluster(ledgerd=os.path.join(self.old, "ledgerd")) as self.cluster:
            self.cluster.start()
            self.cluster.wait_ready()
            self.book()
            self.settle()
            before, said = self.answers("dc1"), self.said()
            for number, name in enumerate(self.cluster.names):
                self.assertEqual(self.cluster.stop(name)[0], 0)
                self.cluster.releases[name] = "ledgerd"
                self.cluster.start(name)
                self.cluster.wait_ready(name)
                for door in self.cluster.names:  # nodes of both releases vote on each, and ask each other
                    self.assertEqual(self.pay(door, f"upgrade-{number}-{door}")["status"], "posted")
                    self.assertEqual(self.cluster.account(door, "shop")["id"], "shop")
                self.assertEqual(self.pay(name, "pay-1", reference="order 1")["status"], "posted", "a replay")
            self.settle()
            self.assertEqual(self.cluster.balance("dc1", "alice"), int(before[MAIN + "/accounts/alice"]["balances"]["balance"]) - 90)
            for name in self.cluster.names:
                after = self.answers(name)
                for path in [MAIN + "/transfers/pay-1", MAIN + "/transfers/hold-1", MAIN + "/transfers/refused", MAIN + "/transactions/both"]:
                    self.assertEqual(missing(before[path], after[path]), [], (name, path))
            self.assertEqual(self.cluster.ledgerctl("audit", "run").returncode, 0)
            now = self.said()
            for words in [("account", "get", "alice"), ("transfer", "get", "hold-1")]:
                changed = missing(said[words], now[words])
                self.assertEqual([text for text in changed if "/balances/" not in text], [], words)  # payments went on
            self.assertEqual(len(now[("account", "list")][0]["data"]), 3)
            self.old_programs_work()
            self.finish_upgrade()
            self.old_programs_work()

    def test_no_request_fails_on_the_way_there_and_back(self):
        """PAXLEDGER_RELEASE_BEFORE names the ledgerd of another release to come from."""
        old = os.environ.get("PAXLEDGER_RELEASE_BEFORE", os.path.join(self.old, "ledgerd"))
        cluster = self.cluster = self.enterContext(Cluster(ledgerd=old))
        cluster.start()
        cluster.wait_ready()
        bench = ["--accounts", "200", "--connections", "6", "--warmup", "1ms", "--json"]
        cluster.ledgerctl(*bench, "--duration", "100ms", program="ledger-bench")
        runs, over = [], threading.Event()

        def load(*shape):  # runs of two lengths, so that one goes on while the other begins anew
            while not over.is_set():
                runs.append(cluster.ledgerctl(*bench, "--opened", *shape, program="ledger-bench", check=False))
        loads = [threading.Thread(target=load, args=shape)
                 for shape in (("--duration", "5s", "--rate", "200"), ("--duration", "3s", "--rate", "10", "--batch", "20"))]
        for thread in loads:
            thread.start()
            self.addCleanup(thread.join)
        self.addCleanup(over.set)
        for release in ("ledgerd", old, "ledgerd"):
            for name in cluster.names:
                self.assertEqual(cluster.stop(name)[0], 0)
                cluster.releases[name] = release
                cluster.start(name)
                cluster.wait_ready()
                until(lambda: cluster.metric(name, "paxledger_transactions_total") >= 20, 30, f"{name} takes payments again")
                self.assertNotEqual(cluster.ledgerctl("audit", "quick", check=False).returncode, 5, "replicas agree")
        cluster.ledgerctl("cluster", "upgrade", "finish")
        over.set()
        for thread in loads:
            thread.join()
        self.assertEqual([run.stderr for run in runs if run.returncode != 0], [])
        counts = {what: sum(json.loads(run.stdout)[what] for run in runs) for what in ("accepted", "refused", "failed")}
        print(counts)
        self.assertEqual((counts["refused"], counts["failed"]), (0, 0))
        self.settle()
        cluster.ledgerctl("audit", "run")

    def old_programs_work(self):
        bench = self.cluster.ledgerctl("--duration", "2", "--connections", "4", "--json", program=os.path.join(self.old, "ledger-bench"))
        self.assertEqual(json.loads(bench.stdout)["failed"], 0)
        self.cluster.ledgerctl("audit", "run", program=os.path.join(self.old, "ledgerctl"))

    def finish_upgrade(self):
        """Back to the old release and to the new one again, as long as the upgrade is not finished; then never again."""
        def switch(name, release):
            self.assertEqual(self.cluster.stop(name)[0], 0)
            self.cluster.releases[name] = release
            self.cluster.start(name)
        old = os.path.join(self.old, "ledgerd")
        switch("dc2", old)
        self.cluster.wait_ready("dc2")
        self.pay("dc2", "back-again")
        refused = self.cluster.ledgerctl("cluster", "upgrade", "finish", check=False)
        self.assertEqual(refused.returncode, 1)
        self.assertIn("the release of dc2 knows no level above 1", refused.stderr)
        self.assertIn("start the newer release on dc2", self.cluster.ledgerctl("cluster", "upgrade", "status").stdout)
        switch("dc2", "ledgerd")
        self.cluster.wait_ready("dc2")
        self.cluster.ledgerctl("cluster", "upgrade", "finish")
        self.assertIn("Nothing is left to do", self.cluster.ledgerctl("cluster", "upgrade", "status").stdout)
        self.pay("dc1", "at-the-new-level")
        until(lambda: self.format_of("dc2") == "paxledger-data 7", 10, "dc2 has heard of it")
        self.assertEqual(self.cluster.stop("dc2")[0], 0)
        before = self.files_of("dc2")
        self.cluster.releases["dc2"] = old
        self.cluster.start("dc2")
        self.assertEqual(self.cluster.end_of("dc2"), 65)
        self.assertIn("run a newer one", self.cluster.log("dc2"))
        self.assertEqual(self.files_of("dc2"), before, "refused before anything was written")
        self.cluster.releases["dc2"] = "ledgerd"
        self.cluster.start("dc2")
        self.cluster.wait_ready("dc2")

    def format_of(self, name):
        with open(os.path.join(self.cluster.data_dir(name), "FORMAT"), encoding="utf-8") as file:
            return file.read().strip()

    def files_of(self, name):
        found = {}
        for folder, _, names in os.walk(self.cluster.data_dir(name)):
            for file in names:
                path = os.path.join(folder, file)
                found[path] = (os.path.getsize(path), os.stat(path).st_mtime_ns)
        return found

    def test_what_it_stored_opens_whole(self):
        with Cluster(ledgerd=os.path.join(self.old, "ledgerd")) as self.cluster:
            self.cluster.start()
            self.cluster.wait_ready()
            self.book()
            self.settle()
            before, said = self.answers("dc1"), self.said()
            for name in self.cluster.names:
                self.cluster.kill(name)  # without a checkpoint: the journal is read again
                self.cluster.releases[name] = "ledgerd"
            self.cluster.start()
            self.cluster.wait_ready()
            self.settle()
            for name in self.cluster.names:
                after = self.answers(name)
                for path in PATHS:
                    self.assertEqual(missing(before[path], after[path]), [], (name, path))
            now = self.said()
            for words in COMMANDS:
                self.assertEqual(missing(said[words], now[words]), [], words)


if __name__ == "__main__":
    unittest.main()
