"""Four eyes and the access journal on a real cluster: two approvers at once, a node that dies after an approval, and what the audit says."""
import concurrent.futures
import hashlib
import json
import os
import unittest

from cluster import CHECKS_ANSWERS, Cluster, check_answer, until

MAIN = "/v1/ledgers/main"
PEOPLE = ("bob", "cleo")


class ApprovalsTest(unittest.TestCase):
    def call_as(self, key, name, method, path, body=None):
        connection = self.cluster.connect(name)
        try:
            connection.request(method, path, body=None if body is None else json.dumps(body),
                               headers={"Authorization": f"Bearer {key}", "Content-Type": "application/json"})
            answer = connection.getresponse()
            data = answer.read()
            if CHECKS_ANSWERS:
                check_answer(method, path, answer.status, answer.getheader("Content-Type"), data, answer.getheaders())
            return answer.status, json.loads(data)
        finally:
            connection.close()

    def ledgerctl_as(self, key, *arguments):
        cluster = self.cluster
        own, cluster.key_file = cluster.key_file, os.path.join(cluster.folder, key)
        try:
            with open(cluster.key_file, "w", encoding="utf-8") as file:
                file.write(key)
            return cluster.ledgerctl(*arguments).stdout
        finally:
            cluster.key_file = own

    def expect(self, status, name, method, path, body=None):
        said, answer = self.cluster.call(name, method, path, body)
        self.assertEqual(said, status, answer)
        return answer

    def refund_that_waits(self, payment):
        self.expect(201, "dc1", "POST", MAIN + "/transfers", {"id": payment, "debit_account": "bank", "credit_account": "shop", "amount": "5000"})
        return self.expect(409, "dc1", "POST", f"{MAIN}/transfers/{payment}/reverse", {})["approval"]

    def approve(self, key, name, approval):
        return self.call_as(key, name, "POST", approval["url"] + "/approve", {"digest": approval["digest"]})

    def check_two_approvers(self, pool):
        approval = self.refund_that_waits("first")
        self.assertIn("it refunds 50.00 USD", self.ledgerctl_as("bob", "approval", "list"))
        answers = list(pool.map(lambda who: self.approve(*who, approval), zip(PEOPLE, ("dc2", "dc3"))))
        self.assertEqual(sorted((status, body.get("code")) for status, body in answers), [(200, None), (409, "approval_decided")], answers)
        self.assertEqual(self.expect(200, "dc3", "POST", MAIN + "/transfers/first/reverse", {})["id"], "approval-" + approval["id"])
        self.assertEqual(self.cluster.balance("dc1", "shop"), 0)

    def check_period_by_the_tool(self):
        approval = self.expect(409, "dc1", "POST", MAIN + "/periods", {"through": "2020-01-31"})["approval"]
        self.assertIn(approval["id"], self.ledgerctl_as("bob", "approval", "list"))
        shown = self.ledgerctl_as("bob", "approval", "show", approval["id"])
        self.assertIn("2020-01-31", shown)
        self.assertIn(approval["digest"], shown)
        self.assertRegex(self.ledgerctl_as("bob", "approval", "approve", approval["id"], "--digest", approval["digest"]), r"status +done")
        self.assertEqual(self.expect(200, "dc2", "POST", MAIN + "/periods", {"through": "2020-01-31"})["status"], "closed")

        self.assertEqual(self.cluster.ledgerctl("approval", "rules", "none", check=False).returncode, 1)
        lifting = json.loads(self.ledgerctl_as("cleo", "approval", "list", "--json"))["data"]
        self.assertEqual([one["method"] for one in lifting], ["PUT"])
        self.ledgerctl_as("cleo", "approval", "decline", lifting[0]["id"], "--remark", "not today")
        self.assertIn("not today", self.cluster.ledgerctl("approval", "rules", "none", check=False).stderr)

    def check_audit(self):
        cluster = self.cluster
        notes = json.loads(cluster.ledgerctl("access-journal", "--all", "--json").stdout)["data"]
        self.assertEqual(notes[-1]["route"], "/v1/ledgers/{ledger}/four-eyes")
        self.assertTrue(all(note["request_id"] for note in notes))
        self.assertIn("/decline", cluster.ledgerctl("access-journal", "--caller", "cleo").stdout)

        def report():
            done = cluster.ledgerctl("audit", "run", "--json", check=False)
            self.assertNotEqual(done.returncode, 5, done.stdout[-2000:])
            found = json.loads(done.stdout) if done.returncode == 0 else {}
            return found if found.get("access_notes") == len(notes) else None
        found = until(report, 30, "the audit counts the notes")
        self.assertEqual(sum(shard["transfers"] for shard in found["shards"]), 2)
        self.assertEqual({one["asset"] for one in found["assets"] + found["flows"] + found["largest"]}, {"USD/2"})
        self.assertNotIn("!note", json.dumps(self.expect(200, "dc1", "GET", "/v1/audit/status")))
        self.assertEqual(len(self.expect(200, "dc1", "GET", MAIN + "/events?start=oldest")["data"]), 2)

    def check_death(self, pool):
        """tests/unit/api/approvals_test.cc kills the node at each moment; here it dies as soon as another one knows of the approval."""
        approval = self.refund_that_waits("second")
        connection = self.cluster.connect("dc2")
        self.addCleanup(connection.close)

        def status():
            return self.cluster.call("dc2", "GET", approval["url"], connection=connection)[1].get("status")
        self.assertEqual(status(), "pending")
        approving = pool.submit(self.approve, "bob", "dc1", approval)
        while not approving.done() and status() == "pending":
            pass
        self.cluster.kill("dc1")
        until(lambda: status() == "done", 30, "another node finishes it")
        self.assertEqual(self.cluster.balance("dc3", "shop"), 0)
        self.expect(200, "dc3", "POST", MAIN + "/transfers/second/reverse", {})

    def test_refunds_and_periods_wait_for_a_second_person(self):
        keys = [{"name": name, "sha256": hashlib.sha256(name.encode()).hexdigest(), "scopes": ["corrector"]} for name in PEOPLE]
        self.cluster = cluster = self.enterContext(Cluster(shards=3, extra_config={"api_keys": keys}))
        cluster.start()
        cluster.wait_ready()
        cluster.open_account("bank", normal_side="debit", limit="none")
        cluster.open_account("shop", limit="none")
        self.assertIn("at 10.00 or more", cluster.ledgerctl("approval", "rules", "USD/2=10.00", "periods").stdout)
        pool = self.enterContext(concurrent.futures.ThreadPoolExecutor(2))
        self.check_two_approvers(pool)
        self.check_period_by_the_tool()
        self.check_audit()
        self.check_death(pool)


if __name__ == "__main__":
    unittest.main()
