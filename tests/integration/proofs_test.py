#!/usr/bin/env python3
"""Proofs of transfers from real data centres, checked by a verifier that was written from docs/proofs.md alone."""
import copy
import json
import os
import unittest

import proof_verifier
from cluster import Cluster

LEDGER = "/v1/ledgers/main"


class Proofs(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.cluster = Cluster(shards=4, spread=True)
        cls.cluster.start()
        cls.cluster.wait_ready()
        cls.payments = 0
        for account in ["world"] + [f"user-{n}" for n in range(24)]:
            cls.cluster.open_account(account)

    @classmethod
    def tearDownClass(cls):
        cls.cluster.__exit__()

    def ask(self, name, path, wanted=200):
        status, answer = self.cluster.call(name, "GET", path)
        self.assertEqual(status, wanted, answer)
        return answer

    def pay(self, count, debit="world"):
        """Transfers from `debit` to all users in turn, through all data centres; returns them as they were answered. Their ids are made
        by the server, which places them with the debit account."""
        answers = []
        for _ in range(count):
            type(self).payments += 1
            n = self.payments
            status, answer = self.cluster.call(self.cluster.names[n % 3], "POST", LEDGER + "/transfers", {
                "debit_account": debit, "credit_account": f"user-{n % 24}", "amount": str(100 + n),
                "reference": f"inv-{n}"})
            self.assertEqual(status, 201, answer)
            answers.append(answer)
        return answers

    def key(self, data_centre):
        return os.path.join(self.cluster.certificates, f"{data_centre}.signing.pem")

    def proof(self, name, transfer):
        return self.ask(name, f"/v1/audit/proofs/transfers/main/{transfer}")

    def save(self, name, value):
        path = os.path.join(self.cluster.folder, name)
        with open(path, "w", encoding="utf-8") as file:
            json.dump(value, file)
        return path

    def test_every_transfer_is_proven_by_every_data_centre(self):
        transfers = self.pay(24)
        self.assertIn(1, {len(transfer["shards"]) for transfer in transfers})  # within one shard
        self.assertIn(2, {len(transfer["shards"]) for transfer in transfers})  # across two
        for n, transfer in enumerate(transfers):
            name = self.cluster.names[n % 3]
            proof = self.proof(name, transfer["id"])
            for field in ("debit_account", "credit_account", "amount", "asset", "committed_at"):
                self.assertEqual(proof["transfer"][field], transfer[field])
            self.assertTrue(proof_verifier.is_included(proof), proof)
            self.assertTrue(proof_verifier.is_signed(proof["head"], self.key(name)), proof)
            self.assertFalse(proof_verifier.is_signed(proof["head"], self.key(self.cluster.names[n % 3 - 1])))

    def test_what_was_changed_is_not_proven(self):
        proof = self.proof("dc1", self.pay(9)[5]["id"])
        self.assertGreater(len(proof["path"]), 1)

        def changed(change):
            other = copy.deepcopy(proof)
            change(other)
            return other

        forged = [
            changed(lambda p: p["transfer"].update(amount="1")),
            changed(lambda p: p["transfer"].update(credit_account="mallory")),
            changed(lambda p: p["transfer"].update(transaction_digest="00" * 32)),
            changed(lambda p: p["path"].reverse()),
            changed(lambda p: p["path"].pop()),
            changed(lambda p: p.update(leaf_index=p["leaf_index"] ^ 1)),
        ]
        badly_signed = [
            changed(lambda p: p["head"].update(signature="00" * 64)),
            changed(lambda p: p["head"].update(tree_size=p["head"]["tree_size"] + 1)),
            changed(lambda p: p["head"].update(data_centre="dc2")),
        ]
        for other in forged:
            self.assertFalse(proof_verifier.is_included(other), other)
        for other in badly_signed:
            self.assertFalse(proof_verifier.is_signed(other["head"], self.key("dc1")), other)
        for other in forged + badly_signed:
            done = self.cluster.run("ledgerctl", "proof", "verify", self.save("forged.json", other), "--key", self.key("dc1"),
                                    check=False)
            self.assertEqual(done.returncode, 5, done.stdout)
            self.assertIn("NOT proven", done.stdout)

    def test_an_old_head_of_one_data_centre_is_the_beginning_of_a_new_one_of_another(self):
        self.pay(3)
        old = {head["shard"]: head for head in self.ask("dc1", "/v1/audit/tree-heads")["data"]}
        shard = self.proof("dc1", self.pay(1)[0]["id"])["head"]["shard"]
        self.pay(30)
        new = self.ask("dc2", f"/v1/audit/tree-heads?shard={shard}")["data"][0]
        self.assertGreater(new["tree_size"], old[shard]["tree_size"])
        path = "/v1/audit/tree-heads/consistency?shard={}&from={}&to={}"
        grown = self.ask("dc3", path.format(shard, old[shard]["tree_size"], new["tree_size"]))
        self.assertTrue(proof_verifier.is_consistent(old[shard], new, grown["path"]))
        self.assertTrue(proof_verifier.is_signed(old[shard], self.key("dc1")))
        self.assertTrue(proof_verifier.is_signed(new, self.key("dc2")))
        rewritten = {**old[shard], "root": "11" * 32}
        self.assertFalse(proof_verifier.is_consistent(rewritten, new, grown["path"]))
        problem = self.ask("dc1", path.format(shard, 1, 10**6), 400)
        self.assertEqual(problem["code"], "invalid_field")

    def test_a_restart_from_disk_proves_the_same(self):
        transfer = self.pay(5)[0]["id"]
        before = self.proof("dc3", transfer)
        self.cluster.kill("dc3")
        self.cluster.start("dc3")
        self.cluster.wait_ready("dc3")
        after = self.proof("dc3", transfer)
        self.assertEqual(after["leaf_index"], before["leaf_index"])
        self.assertTrue(proof_verifier.is_included(after))

    def test_what_posted_nothing_has_no_proof(self):
        hold = {"id": "hold-1", "debit_account": "world", "credit_account": "user-1", "amount": "50", "pending": True}
        self.assertEqual(self.cluster.call("dc1", "POST", LEDGER + "/transfers", hold)[0], 201)
        self.assertEqual(self.ask("dc2", "/v1/audit/proofs/transfers/main/hold-1", 404)["code"], "transfer_not_found")
        self.assertEqual(self.ask("dc2", "/v1/audit/proofs/transfers/main/no-such", 404)["code"], "transfer_not_found")
        status, posted = self.cluster.call("dc1", "POST", LEDGER + "/transfers/hold-1/post", {"id": "post-1", "amount": "20"})
        self.assertEqual(status, 201, posted)
        proof = self.proof("dc2", "post-1")
        self.assertEqual(proof["transfer"]["amount"], "20")
        self.assertTrue(proof_verifier.is_included(proof))

    def test_ledgerctl_gets_and_verifies(self):
        self.pay(2)
        heads = self.save("heads.json", json.loads(self.cluster.ledgerctl("audit", "proof", "heads").stdout))
        transfer = self.pay(1)[0]["id"]
        text = self.cluster.ledgerctl("audit", "proof", "get", "main", transfer, "--since", heads).stdout
        proof = self.save("proof.json", json.loads(text))
        keys = os.path.join(self.cluster.folder, "keys.pem")
        with open(keys, "w", encoding="utf-8") as out:
            for name in self.cluster.names:
                with open(self.key(name), encoding="utf-8") as file:
                    out.write(file.read())
        done = self.cluster.run("ledgerctl", "proof", "verify", proof, "--key", keys)
        self.assertIn(f"main/{transfer}", done.stdout)
        self.assertTrue(done.stdout.endswith("\nproven\n"), done.stdout)
        self.assertIn("signed them at", done.stdout)
        self.assertIn("give --key", self.cluster.run("ledgerctl", "audit", "proof", "verify", proof).stdout)
        other = json.loads(text)
        other["older"]["head"]["root"] = "11" * 32
        done = self.cluster.run("ledgerctl", "proof", "verify", self.save("other.json", other), "--key", keys, check=False)
        self.assertEqual(done.returncode, 5, done.stdout)

    def test_a_node_proves_what_another_of_its_data_centre_holds(self):
        with Cluster(nodes_per_dc=2) as cluster:
            cluster.start()
            cluster.wait_ready()
            for account in ("world", "alice"):
                cluster.open_account(account)
            status, transfer = cluster.call("dc1-a", "POST", LEDGER + "/transfers",
                                            {"debit_account": "world", "credit_account": "alice", "amount": "5"})
            self.assertEqual(status, 201, transfer)
            for name in cluster.names:
                status, proof = cluster.call(name, "GET", f"/v1/audit/proofs/transfers/main/{transfer['id']}")
                self.assertEqual(status, 200, proof)
                key = os.path.join(cluster.certificates, f"{cluster.data_centres[name]}.signing.pem")
                self.assertTrue(proof_verifier.is_included(proof) and proof_verifier.is_signed(proof["head"], key), proof)
                status, heads = cluster.call(name, "GET", "/v1/audit/tree-heads")
                self.assertEqual((status, len(heads["data"])), (200, 12))


if __name__ == "__main__":
    unittest.main()
