#!/usr/bin/env python3
"""The cluster's keys on real nodes: made, used, rotated and revoked, also where a site is cut off."""
import json
import os
import signal
import time
import unittest

from cluster import CHECKS_ANSWERS, KEY, Cluster, check_answer, until


class ClusterKeys(unittest.TestCase):
    def ask(self, node, secret, method="GET", path="/v1/access/self", body=None, **headers):
        connection = self.cluster.connect(node)
        try:
            connection.request(method, path, None if body is None else json.dumps(body),
                               {"Authorization": f"Bearer {secret}", "Content-Type": "application/json", **headers})
            answer = connection.getresponse()
            data = answer.read()
        finally:
            connection.close()
        if CHECKS_ANSWERS:
            check_answer(method, path, answer.status, answer.getheader("Content-Type"), data, answer.getheaders())
        self.headers = answer.headers
        return answer.status, json.loads(data)

    def keys(self, *words, file):
        """Runs `ledgerctl keys` with a file for the secret, and gives that."""
        path = os.path.join(self.cluster.folder, file + ".secret")
        said = self.cluster.ledgerctl("keys", *words, "--key-file", path)
        with open(path, encoding="utf-8") as text:
            secret = text.read().strip()
        self.assertEqual(os.stat(path).st_mode & 0o777, 0o600)
        self.assertNotIn(secret, said.stdout + said.stderr)
        self.secrets.append(secret)
        return secret

    def as_payer(self, *words, file="first"):
        cluster = self.cluster
        return cluster.run("ledgerctl", *words, "--endpoints", f"https://127.0.0.1:{cluster.https['dc2']}", "--ca", cluster.ca,
                           "--api-key-file", os.path.join(cluster.folder, file + ".secret"), check=False)

    def statuses(self, secret):
        return {self.ask(node, secret)[0] for node in self.cluster.names}

    def pay(self):
        self.cluster.open_account("alice", limit="none")
        self.cluster.open_account("bob")
        payment = ["--debit", "alice", "--credit", "bob", "--amount", "2.50"]
        self.assertIn("--asset", self.as_payer("transfer", "post", *payment).stderr)
        for words in (["post", *payment], ["hold", *payment, "--id", "h1"], ["post", "h1", "--amount", "1.00"]):
            done = self.as_payer("transfer", *words, "--asset", "USD/2")
            self.assertEqual(done.returncode, 0, done.stderr)
        self.assertEqual(self.cluster.balance("dc1", "bob"), 350)
        for words in (["account", "get", "bob"], ["transfer", "reverse", "h1"], ["keys", "list"]):
            self.assertIn("403", self.as_payer(*words).stderr)
        self.assertIn("transfers:post", self.as_payer("keys", "self").stdout)

    def correct(self):
        """Without the right to read, and so without figures that nobody told."""
        self.keys("make", "support", "--scopes", "corrector", file="support")
        self.cluster.ledgerctl("transfer", "post", "--debit", "alice", "--credit", "bob", "--amount", "9.00", "--id", "p1")
        self.assertIn("--asset", self.as_payer("account", "spending", "bob", "--day", "50.00", file="support").stderr)
        for words in (["account", "spending", "bob", "--day", "50.00", "--asset", "USD/2"],
                      ["transfer", "reverse", "p1", "--amount", "1.00", "--asset", "USD/2"], ["transfer", "reverse", "p1", "--rest"]):
            done = self.as_payer(*words, file="support")
            self.assertEqual(done.returncode, 0, done.stderr)
            self.assertNotRegex(done.stdout, "amount|debits_posted")
        bob = self.cluster.account("dc1", "bob")
        self.assertEqual((bob["spending"]["day"], bob["balances"]["balance"]), ("5000", "350"))

    def cut_off(self, secret):
        """dc3 hears nobody."""
        cluster = self.cluster
        for node in ("dc1", "dc2"):
            cluster.processes[node].send_signal(signal.SIGSTOP)
        began = time.monotonic()
        self.assertEqual(self.ask("dc3", secret)[0], 200)
        time.sleep(began + 10.2 - time.monotonic())
        status, problem = self.ask("dc3", secret)
        self.assertEqual((status, problem["code"]), (503, "access_not_confirmed"))
        self.assertEqual(self.ask("dc3", KEY, path="/v1/ledgers/main/accounts/bob?consistency=local")[0], 200)
        for node in ("dc1", "dc2"):
            cluster.processes[node].send_signal(signal.SIGCONT)
        until(lambda: self.statuses(secret) == {200}, 30, "the key holds again")

    def test_a_key_from_its_making_to_its_revocation(self):
        self.secrets = []
        with Cluster(shards=3) as cluster:
            self.cluster = cluster
            https = cluster.config("dc1")["https"]
            cluster.write_config("dc1", https=https | {"advertise": https["listen"]})
            cluster.start()
            cluster.wait_ready()
            making = ("make", "shop", "--scopes", "payer", "--ledgers", "main")
            first = self.keys(*making, file="first")
            self.assertRegex(first, r"^pxl_live_[0-9a-f]{72}$")
            self.assertEqual(self.keys(*making, file="first"), first)
            until(lambda: self.statuses(first) == {200}, 5, "all take the key")
            self.pay()
            self.correct()

            second = self.keys("rotate", "shop", "--overlap", "600", file="second")
            until(lambda: self.statuses(first) | self.statuses(second) == {200}, 5, "both secrets hold")
            token = self.ask("dc1", second, "POST", "/v1/access/tokens", {"seconds": 600})[1]["access_token"]
            self.secrets.append(token)
            page = f"https://127.0.0.1:{cluster.https['dc1']}"
            until(lambda: self.ask("dc3", token, Origin=page)[0] == 200 and self.headers["Access-Control-Allow-Origin"] == page, 10, "CORS")
            self.assertEqual(self.ask("dc3", token, Origin="https://elsewhere.test")[0], 200)
            self.assertIsNone(self.headers["Access-Control-Allow-Origin"])
            until(lambda: all(proof["last_used_hour"] for proof in self.ask("dc2", KEY, path="/v1/access/keys/shop")[1]["proofs"]), 10, "uses")
            self.assertRegex(cluster.ledgerctl("keys", "list").stdout, r"shop +shop +active +payer +main")

            self.cut_off(second)
            cluster.kill("dc3")
            cluster.start("dc3")
            cluster.wait_ready("dc3")
            until(lambda: self.statuses(second) == {200}, 10, "a node that starts reads the keys")

            self.assertEqual(self.ask("dc2", KEY, "DELETE", "/v1/access/keys/shop")[0], 200)
            time.sleep(2)
            self.assertEqual(self.statuses(first) | self.statuses(second) | self.statuses(token), {401})
            self.assertRegex(cluster.log("dc2"), r"key revoked of=shop key=\w")

            for node in cluster.names:
                cluster.stop(node)
            paths = [os.path.join(folder, name) for folder, _, names in os.walk(cluster.folder) for name in names]
            for path in paths:
                if os.path.isfile(path) and not path.endswith(".secret"):
                    with open(path, "rb") as file:
                        data = file.read()
                    self.assertFalse([secret for secret in self.secrets if secret.encode() in data], path)


if __name__ == "__main__":
    unittest.main()
