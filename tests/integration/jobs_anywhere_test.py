#!/usr/bin/env python3
"""Audits and reconciliations behind a load balancer: each request meets another data centre."""
import datetime
import itertools
import json
import unittest

from cluster import KEY, Cluster, until

ROWS = 12_000  # so many lines of a statement that their result comes in several pieces


class JobsAnywhere(unittest.TestCase):
    def setUp(self):
        self.cluster = Cluster(shards=3)
        self.addCleanup(self.cluster.__exit__)
        self.cluster.start()
        self.cluster.wait_ready()
        self.cluster.open_account("alice")
        self.turns = itertools.cycle(self.cluster.names)

    def request(self, method, path, body=None, at=None, **headers):
        """(status, headers, body) of the next data centre."""
        connection = self.cluster.connect(at or next(self.turns), timeout=30)
        given = {"Authorization": f"Bearer {KEY}", "Content-Type": "application/json", **headers}
        connection.request(method, path, None if body is None else json.dumps(body), given)
        answer = connection.getresponse()
        told = answer.status, answer.headers, answer.read()
        connection.close()
        return told

    def ended(self, path):
        """The job, once three data centres in turn say that it has ended."""
        def look():
            jobs = []
            for _ in self.cluster.names:
                status, _, body = self.request("GET", path)
                self.assertEqual(status, 200, body)
                jobs.append(json.loads(body))
            return jobs[0] if all(job["status"] in ("done", "failed") for job in jobs) else None
        return until(look, 60, f"{path} has ended")

    def test_an_audit(self):
        status, headers, body = self.request("POST", "/v1/audit/reports", {}, **{"Idempotency-Key": "month-end"})
        self.assertEqual(status, 202, body)
        self.assertIsNone(headers["Idempotent-Replayed"])
        status, again, body = self.request("POST", "/v1/audit/reports", {}, **{"Idempotency-Key": "month-end"})
        self.assertEqual((status, again["Idempotent-Replayed"], again["Location"]), (202, "true", headers["Location"]), body)
        report = self.ended(headers["Location"])["result"]["report"]
        told = {self.request("GET", f"/v1/audit/reports/{report}")[2] for _ in self.cluster.names}
        self.assertEqual(len(told), 1, "the same bytes everywhere")
        for _ in self.cluster.names:
            data = json.loads(self.request("GET", "/v1/audit/reports")[2])["data"]
            self.assertEqual([one["id"] for one in data], [report])
            self.assertIn("text/html", self.request("GET", f"/v1/audit/reports/{report}", Accept="text/html")[1]["Content-Type"])
            self.assertEqual(self.request("GET", "/v1/audit/reports/never-begun")[0], 404)

    def test_a_long_reconciliation_and_the_loss_of_who_made_it(self):
        today = datetime.datetime.now(datetime.timezone.utc).date()
        lines = "".join(f"invoice {n} of a customer with a long name,{n}.00,{today}\n" for n in range(1, ROWS + 1))
        wanted = {"id": "bank", "account": "alice", "csv": "r,a,d\n" + lines, "columns": {"reference": "{r}", "amount": "{a}", "date": "{d}"}}
        self.assertEqual(self.request("POST", "/v1/audit/reconciliations", wanted, at="dc1")[0], 202)
        status, headers, _ = self.request("POST", "/v1/audit/reconciliations", wanted, at="dc2")
        self.assertEqual((status, headers["Idempotent-Replayed"]), (202, "true"))
        nobody = {**wanted, "id": "other", "account": "bob"}
        self.assertEqual(self.request("POST", "/v1/audit/reconciliations", nobody, at="dc3")[0], 404, "there is no bob")
        self.assertEqual(self.request("POST", "/v1/audit/reconciliations", {**wanted, "csv": "r,a,d\n"}, at="dc3")[0], 409)
        self.assertEqual(self.ended("/v1/audit/reconciliations/bank")["status"], "done")
        tables = [self.request("GET", "/v1/audit/reconciliations/bank", Accept="text/csv")[2] for _ in self.cluster.names]
        self.assertGreater(len(tables[0]), 512 << 10)
        self.assertEqual(len(set(tables)), 1, "the same bytes everywhere")
        self.cluster.kill("dc1")
        self.assertEqual(self.request("GET", "/v1/audit/reconciliations/bank", at="dc2", Accept="text/csv")[2], tables[0])
        status, headers, _ = self.request("POST", "/v1/audit/reconciliations", wanted, at="dc2")
        self.assertEqual((status, headers["Idempotent-Replayed"]), (202, "true"))
        status, _, body = self.request("GET", "/v1/audit/reconciliations/still-running", at="dc2")
        self.assertEqual(status, 503)
        self.assertIn("may be in one that did not respond: dc1.", json.loads(body)["detail"])
        listed = json.loads(self.request("GET", "/v1/audit/reconciliations", at="dc3")[2])
        self.assertEqual(([job["id"] for job in listed["data"]], listed["silent"]), (["bank"], ["dc1"]))


if __name__ == "__main__":
    unittest.main()
