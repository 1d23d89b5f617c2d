#!/usr/bin/env python3
"""The release that people began with (format version 1 of docs/internals/formats.md): what it stored opens whole, its nodes work beside today's
while a cluster is upgraded one node at a time, and its programs go on working. PAXLEDGER_DATA/../releases has its binaries."""
import json
import os
import unittest

from books import MAIN, PATHS, Books, missing
from business import when_indexed
from cluster import Cluster, until
from releases import needs_release, roll_there_and_back, unpack

COMMANDS = [("account", "get", "alice"), ("account", "list"), ("account", "statement", "shop"), ("transfer", "get", "hold-1"),
            ("ledger", "balance"), ("events",)]
TRANSFER = {"debit_account": "alice", "credit_account": "shop", "amount": "10"}
NEW_REQUESTS = [("POST", "/transfers/pay-1/reverse", {"id": "new-part", "amount": "4"}), ("POST", "/transactions/both/reverse", {"id": "new-both"}),
                ("POST", "/transfers", {"id": "new-date", **TRANSFER, "effective_date": "2024-04-02"}),
                ("POST", "/transfers", {"id": "new-plan", **TRANSFER, "execute_on": "2099-01-01"}),
                ("POST", "/accounts", {"id": "new-account", "asset": "USD/2", "low_balance": "1"}),
                ("PATCH", "/accounts/alice", {"spending": {"day": "100000"}}), ("PATCH", "", {"search": {"reference": True}}),
                ("POST", "/periods", {"through": "2024-03-31"}), ("GET", "/accounts/alice/balance?on=2024-03-31", None),
                ("GET", "/transfers?follows=steps", None), ("GET", "/events?types=all", None)]
OF_THE_DOOR = [("POST", "/v1/ledgers", {"id": "sandbox-new", "sandbox": True}), ("GET", "/v1/access/keys", None), ("GET", MAIN + "/webhooks", None),
               ("GET", MAIN + "/approvals", None)]
NOT_COMPARED = {"committed_at", "shards", "title", "detail"}  # the last two are for people


@needs_release("8dac9ed")
class OldRelease(Books, unittest.TestCase):
    def setUp(self):
        self.old = unpack(self, "8dac9ed")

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
        roll_there_and_back(self, cluster, old)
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
        self.assertIn("the release of dc2 supports format levels only up to 1", refused.stderr)
        self.assertIn("start the newer release on dc2", self.cluster.ledgerctl("cluster", "upgrade", "status").stdout)
        switch("dc2", "ledgerd")
        self.cluster.wait_ready("dc2")
        self.cluster.ledgerctl("cluster", "upgrade", "finish")
        self.assertIn("Nothing is left to do", self.cluster.ledgerctl("cluster", "upgrade", "status").stdout)
        self.pay("dc1", "at-the-new-level")
        until(lambda: self.format_of("dc2") == "paxledger-data 17", 10, "dc2 has heard of it")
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
            self.pay("dc1", "april", 8, effective_at="2024-04-01T00:00:00Z")
            self.pay("dc2", "march", 7, effective_at="2024-03-31T23:59:59Z")
            self.pay("dc3", "steps", 50, pending=True)
            for step in ("step-1", "step-2"):
                self.post("dc1", "/transfers/steps/post", id=step, amount="20", final=False)
            answered = self.old_requests("told-old-")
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
            for method, path, body in [(method, MAIN + path, body) for method, path, body in NEW_REQUESTS] + OF_THE_DOOR:
                status, answer = self.cluster.call("dc2", method, path, body)
                self.assertEqual((status, answer.get("code")), (409, "upgrade_unfinished"), (path, answer))
            self.cluster.ledgerctl("cluster", "upgrade", "finish")
            for name in self.cluster.names:
                until(lambda: self.cluster.call(name, "GET", "/v1/cluster")[1]["level"] == 14, 10, f"{name} has heard of it")
                self.old_books_answer_new_questions(name)
            told = self.old_requests("told-new-")
            self.assertEqual((answered.pop(3)[0], told.pop(3)[0]), (422, 201), "a refund can now be undone")
            # The one corrected result: a refund is not dated before its payment.
            self.assertEqual(missing(answered, told), ["/1/1/effective_at: None is 2099-01-01T00:00:00.000000Z"])
            for method, path, body in NEW_REQUESTS:
                status, answer = self.cluster.call("dc2", method, MAIN + path, body) if body else when_indexed(self.cluster, "dc2", MAIN + path)
                self.assertLess(status, 300, (path, answer))
            for method, path, body in OF_THE_DOOR:
                status, answer = self.cluster.call("dc2", method, path, body)
                self.assertLess(status, 300, (path, answer))
            self.assertEqual(self.post("dc3", "/transfers/step-1/reverse", id="step-back", amount="3")["refundable_amount"], "17")
            self.assertEqual(self.cluster.call("dc1", "POST", MAIN + "/transfers/pay-3/reverse", {"id": "more", "amount": "1"})[1]["refundable"], "0")
            self.settle()
            self.cluster.ledgerctl("audit", "run")

    def old_requests(self, stem):
        """What a program written for that release is told."""
        told = []
        for path, body in [("/transfers", {**TRANSFER, "effective_at": "2099-01-01T00:00:00Z"}), ("/transfers/{0}0/reverse", {}),
                           ("/transfers/{0}0/reverse", {}), ("/transfers/{0}1/reverse", {}), ("/transfers", {**TRANSFER, "amount": "99999999"}),
                           ("/transfers", {**TRANSFER, "pending": True}), ("/transfers/{0}5/reverse", {}), ("/transfers/{0}5/post", {"amount": "11"}),
                           ("/transfers/{0}5/void", {}), ("/transfers/{0}5/post", {}), ("/transfers/{0}0/void", {})]:
            status, answer = self.cluster.call("dc1", "POST", MAIN + path.format(stem), {"id": f"{stem}{len(told)}", **body})
            text = json.dumps({member: None if member in NOT_COMPARED else value for member, value in answer.items()})
            told.append([status, json.loads(text.replace(stem, "#"))])
        return told

    def old_books_answer_new_questions(self, name):
        def get(path):
            status, answer = when_indexed(self.cluster, name, MAIN + path)
            self.assertEqual(status, 200, answer)
            return answer
        self.assertEqual([get(f"/accounts/shop/balance?on={on}")["balances"]["balance"] for on in ("2024-03-30", "2024-03-31", "2024-04-01")],
                         ["0", "7", "15"])
        self.assertEqual([line["transfer_id"] for line in get("/accounts/shop/postings?until_date=2024-12-31")["data"]], ["march", "april"])
        self.assertEqual(get("/accounts/shop/balance?on=2099-12-31")["balances"]["balance"], str(self.cluster.balance(name, "shop")))
        self.assertEqual([one["id"] for one in get("/transfers?follows=steps")["data"]], ["step-2", "step-1"])
        self.assertEqual([one["id"] for one in get("/transfers?follows=pay-3")["data"]], ["reversed-3"])


if __name__ == "__main__":
    unittest.main()
