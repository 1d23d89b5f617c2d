#!/usr/bin/env python3
"""Somebody rewrites a payment in the journal and has every hash, balance and tree made anew from it. On the disks of one data centre, of two,
of all three: what shows it, and what cannot."""
import json
import os
import unittest

from cluster import Cluster, until

SHARDS = 4
LEDGER = "/v1/ledgers/main"


class RewrittenJournal(unittest.TestCase):
    def setUp(self):
        self.cluster = Cluster(shards=SHARDS, spread=True)
        self.addCleanup(self.cluster.__exit__)
        self.cluster.start()
        self.cluster.wait_ready()
        users = [f"user-{n}" for n in range(12)]
        for account in users:
            self.cluster.open_account(account)
        paid = [self.pay("user-0", user) for user in users[1:]]
        # Only that of a payment within one shard can be rewritten in one journal.
        self.payment = next(answer for answer in paid if len(answer["shards"]) == 1)
        self.shard = self.payment["shards"][0]
        # What a customer and an auditor keep: a proof with a signed head, and the checkpoint of an audit.
        self.proof = self.path("proof.json")
        self.save(self.proof, self.cluster.ledgerctl("audit", "proof", "get", "main", self.payment["id"]).stdout)
        self.state = self.path("audits")
        self.assertEqual(self.audit("dc1", "--state", self.state)["verdict"], "pass")

    def path(self, name):
        return os.path.join(self.cluster.folder, name)

    def save(self, path, text):
        with open(path, "w", encoding="utf-8") as file:
            file.write(text)

    def pay(self, debit, credit):
        """Made by the server, the id lives with the debit account."""
        status, answer = self.cluster.call("dc1", "POST", LEDGER + "/transfers",
                                           {"debit_account": debit, "credit_account": credit, "amount": "100"})
        self.assertEqual(status, 201, answer)
        return answer

    def audit(self, name, *flags):
        return json.loads(self.cluster.ledgerctl("audit", "run", "--data-centre", name, "--json", *flags, check=False).stdout)

    def rewrite(self, *names):
        for name in self.cluster.names:
            self.assertEqual(self.cluster.stop(name)[0], 0)
        for name in names:
            self.cluster.run("tamper", os.path.join(self.cluster.data_dir(name), "db"), str(SHARDS), "rewritten", self.payment["id"])
        self.cluster.start()
        self.cluster.wait_ready()

    def comparison(self, name):
        shards = self.cluster.call(name, "GET", "/v1/audit/status")[1]["shards"]
        return next(shard for shard in shards if shard["shard"] == self.shard)

    def amount(self, name):
        status, answer = self.cluster.call(name, "GET", f"{LEDGER}/transfers/{self.payment['id']}")
        return answer["amount"] if status == 200 else None

    def is_continued(self):
        """Whether the books of today are a continuation of those that the kept proof is of."""
        later = self.path("later.json")
        done = self.cluster.ledgerctl("audit", "proof", "get", "main", self.payment["id"], "--since", self.proof, check=False)
        self.save(later, done.stdout)
        if done.returncode != 0:
            return False
        return self.cluster.run("ledgerctl", "proof", "verify", later, check=False).returncode == 0

    def test_of_one_data_centre(self):
        self.assertTrue(self.is_continued())
        self.rewrite("dc3")
        for name in self.cluster.names:
            until(lambda name=name: self.comparison(name)["agreement"] == "journals_differ", 20, f"{name} says so")
        # A node also says so when it has heard only one peer. It knows that its own journal is the wrong one once it has heard both.
        itself = self.cluster.call("dc3", "GET", "/v1/audit/status")[1]["replica"]
        until(lambda: self.comparison("dc3")["divergence"]["replicas"] == [itself], 20, "dc3 finds that it differs from the majority")
        report = json.loads(self.cluster.ledgerctl("audit", "report", "--json", check=False).stdout)
        self.assertEqual(report["verdict"], "fail")
        found = [f for f in report["findings"] if f["check"] == "replicas_agree"]
        self.assertEqual({(f["data_centre"], f["shard"]) for f in found}, {("dc3", self.shard)})
        # It answers no more out of its own books, and payments go on.
        self.assertEqual({self.cluster.balance(name, "user-0") for name in self.cluster.names}, {-1100})
        self.pay("user-0", "user-1")

    def test_of_two_data_centres(self):
        self.rewrite("dc2", "dc3")
        for name in self.cluster.names:
            until(lambda name=name: self.comparison(name)["agreement"] == "journals_differ", 20, f"{name} says so")
        # A majority is no proof: the checkpoint tells who has the books that were audited.
        self.assertEqual(self.audit("dc1", "--state", self.state)["verdict"], "pass")
        report = self.audit("dc2", "--state", self.state)
        self.assertEqual(report["verdict"], "fail")
        self.assertIn(("journal_whole", self.shard), {(f["check"], f["shard"]) for f in report["findings"]})

    def test_of_all(self):
        self.rewrite(*self.cluster.names)
        # Nothing within the cluster can know it: all data centres say the same, and it adds up.
        self.assertEqual({self.amount(name) for name in self.cluster.names}, {"101"})
        self.assertEqual(self.audit("dc1")["verdict"], "pass")
        # Whoever kept something from before does.
        self.assertFalse(self.is_continued())
        report = self.audit("dc1", "--state", self.state)
        self.assertEqual(report["verdict"], "fail")
        self.assertIn(("journal_whole", self.shard), {(f["check"], f["shard"]) for f in report["findings"]})


if __name__ == "__main__":
    unittest.main()
