#!/usr/bin/env python3
"""Sums above 2^128-1 are exact in trial balances, audits and what ledgerctl prints."""
import json
import os
import unittest

from cluster import Cluster, until

LEDGER = "/v1/ledgers/main"
MOST = 2**127 - 1
PAIRS = 5


def decimal(units):
    return f"{units // 100}.{units % 100:02}"


class HugeSums(unittest.TestCase):
    def move(self, name, pair, **fields):
        body = {"id": name, "debit_account": f"mint-{pair}", "credit_account": f"pool-{pair}", "amount": str(MOST), **fields}
        status, answer = self.cluster.call("dc1-a", "POST", LEDGER + "/transfers", body)
        self.assertEqual(status, 201, answer)
        return answer

    def audit(self, *flags):
        def report():
            done = self.cluster.ledgerctl("audit", "run", "--json", *flags, check=False)
            self.assertNotEqual(done.returncode, 5, done.stdout)
            return done.returncode == 0 and not (found := json.loads(done.stdout))["in_flight"] and found
        return until(report, 60, "the audit passes with nothing in flight")

    def test_trial_balances_audits_and_the_tool(self):
        self.cluster = cluster = self.enterContext(Cluster(names=("dc1",), nodes_per_dc=2, shards=4, spread=True))
        cluster.start()
        cluster.wait_ready()
        for pair in range(PAIRS):
            cluster.open_account(f"mint-{pair}")
            cluster.open_account(f"pool-{pair}")
            self.move(f"first-{pair}", pair, pending=pair > 0)  # so the totals of pool-0 alone pass 2^127
            at = self.move(f"issue-{pair}", pair)["committed_at"]
        posted, held = (PAIRS + 1) * MOST, (PAIRS - 1) * MOST

        for node in cluster.names:
            for query in ("", f"?at={at}", "?on=9999-12-30"):
                sums = until(lambda: cluster.call(node, "GET", f"{LEDGER}/trial-balance{query}")[1].get("data"), 30, "the index is built")[0]
                self.assertEqual({sums[name] for name in ("debits_posted", "credits_posted", "debit_balances", "credit_balances")}, {str(posted)})
        self.assertIn(decimal(posted), cluster.ledgerctl("ledger", "balance").stdout)
        self.assertIn(decimal(2 * MOST), cluster.ledgerctl("account", "get", "pool-0").stdout)
        self.assertIn(decimal(2 * MOST), cluster.call("dc1-a", "GET", LEDGER + "/export?format=hledger")[1])

        state = os.path.join(cluster.folder, "audit-state")
        for _ in range(2):  # the second audit continues from the checkpoint of the first
            report = self.audit("--state", state)
            for sums in (report["assets"][0], report["totals"][0]):
                self.assertEqual((sums["debits_posted"], sums["credits_posted"], sums["held"]), (str(posted), str(posted), str(held)))
            self.assertEqual(sum(int(flow["amount"]) for flow in report["flows"]), posted)
            self.assertEqual(sum(int(hold["amount"]) for hold in report["holds"]), held)
        self.assertIn(str(posted), cluster.ledgerctl("audit", "run").stdout)
        cluster.ledgerctl("audit", "quick")


if __name__ == "__main__":
    unittest.main()
