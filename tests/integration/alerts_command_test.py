#!/usr/bin/env python3
"""`ledgerctl alerts` against scripted alerts and transactions in doubt."""
import json
import unittest

from scripted_api import ScriptedApi, problem

ALERT = {"name": "InDoubt", "state": "firing", "since": "2026-01-02T03:04:00.000000Z", "summary": "money is reserved"}
DOUBT = {"ledger": "shop", "id": "pay-1", "shards": [0, 1], "due_at": "2026-01-02T03:04:05.000000Z"}


def listing(*items):
    return 200, {"node": "dc1", "data": items}


class Alerts(unittest.TestCase):
    def setUp(self):
        self.api = self.enterContext(ScriptedApi())

    def run_command(self, alerts, doubts, flags=""):
        responses = {"/v1/alerts": alerts, "/v1/audit/in-doubt": doubts}
        done = self.api.run(f"alerts {flags}", read=lambda path: responses.get(path, listing()))
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        return done

    def test_a_healthy_node_gives_one_line(self):
        done = self.run_command(listing(), listing())
        self.assertEqual((done.stdout, done.stderr), ("no open alerts on the 1 nodes that responded\n", ""))

    def test_a_transaction_in_doubt_is_listed_with_or_without_an_alert(self):
        for alerts in (listing(ALERT), listing()):
            self.assertRegex(self.run_command(alerts, listing(DOUBT)).stdout, r"dc1 +in doubt +2026-01-02T03:04:05 +shop pay-1\n")
            self.assertEqual(json.loads(self.run_command(alerts, listing(DOUBT), "--json").stdout)[0]["in_doubt"], [DOUBT])

    def test_an_unreadable_list_of_transactions_is_reported(self):
        for doubts, cause in ((problem(403, "forbidden", detail="needs the scope audit:read"), "audit:read"),
                              (problem(500, "internal", detail="the node failed"), "the node failed")):
            done = self.run_command(listing(ALERT), doubts)
            self.assertIn("money is reserved", done.stdout)
            self.assertRegex(done.stderr, f"dc1: transactions in doubt are not listed: .*{cause}")
            self.assertEqual(json.loads(self.run_command(listing(ALERT), doubts, "--json").stdout), [{"node": "dc1", "data": [ALERT]}])


if __name__ == "__main__":
    unittest.main()
