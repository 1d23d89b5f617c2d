#!/usr/bin/env python3
"""The drill of ops/drill, bounded: the owner of the shard under load is killed, or frozen, and no client notices more than a pause.

What is promised is asserted without allowance: no request fails, no outcome stays unknown, no transfer is lost or doubled,
digests are equal. Times are only printed: ops/drill measures them on a quiet machine.
usage: drill_test.py [Class.test...], as unittest
"""
import json
import os
import subprocess
import sys
import unittest

from cluster import BIN, ROOT, by_size

CLIENTS = 200
SECONDS = by_size(9, 30)


class LosesADataCentreUnderLoad(unittest.TestCase):
    def drill(self, fault, *load):
        environment = {**os.environ, "PAXLEDGER_BIN": BIN}
        environment.pop("PAXLEDGER_CHECK_ANSWERS", None)  # which takes time that is measured
        done = subprocess.run(
            [sys.executable, os.path.join(ROOT, "ops", "drill"), fault, "--clients", str(CLIENTS), "--seconds", str(SECONDS),
             "--data-centres", "owner", "--json", "-", *load],
            env=environment, capture_output=True, text=True, timeout=300, check=False)
        self.assertIn(done.returncode, (0, 1, 3), done.stdout + done.stderr)
        document = json.loads(done.stdout)
        self.assertEqual(document["load"]["loop"], "closed" if "--saturate" in load else "open")
        run = document["runs"][0]
        shown = {key: run[key] for key in run if key not in ("per_100_ms", "client", "marks")}
        print(f"{fault} {run['data_centre']}:", json.dumps(shown, indent=1))
        print("transfers per 100 ms:", run["per_100_ms"])
        return run

    def assert_promises(self, run):
        self.assertEqual(run["problems"], [])
        self.assertEqual((run["failed"], run["unknown"], run["refused"]), (0, 0, 0))
        self.assertGreater(run["transfers"], 1000)
        self.assertIsNotNone(run["ready_after_ms"])
        self.assertEqual(run["owned_shards"]["without it"][run["data_centre"]], 0)
        self.assertEqual(run["shard_under_load"]["owner_before"], run["data_centre"])
        self.assertNotIn(run["shard_under_load"]["owner_without_it"], (None, run["data_centre"]))

    def test_kill(self):
        self.assert_promises(self.drill("kill"))

    def test_no_order_ends_half_captured(self):
        done = subprocess.run([sys.executable, os.path.join(ROOT, "ops", "drill"), "orders", "--kills", "1"],
                              env={**os.environ, "PAXLEDGER_BIN": BIN}, capture_output=True, text=True, timeout=300, check=False)
        self.assertEqual((done.returncode, done.stdout.count(", 0 problems")), (0, 2), done.stdout + done.stderr)

    def test_a_payment_between_two_clusters_keeps_the_sum(self):
        done = subprocess.run([sys.executable, os.path.join(ROOT, "ops", "drill"), "two-clusters"],
                              env={**os.environ, "PAXLEDGER_BIN": BIN}, capture_output=True, text=True, timeout=600, check=False)
        self.assertEqual((done.returncode, done.stdout.splitlines()[-1:]), (0, ["42 payments between two clusters, 2 audits, 0 problems"]),
                         done.stdout + done.stderr)

    def test_the_failover_drill_checks_its_history(self):
        words = ["failover", "stall,no-outbound", "--seconds", "3", "--longest", "60"]
        done = subprocess.run([sys.executable, os.path.join(ROOT, "ops", "drill"), *words],
                              env={**os.environ, "PAXLEDGER_BIN": BIN}, capture_output=True, text=True, timeout=300, check=False)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        self.assertRegex(done.stdout, r"(?s)\nstall( +\d+\.\d\d){4}\nno-outbound.*\d{3} payments and \d+ reads were checked: 0 problems\n$")

    def test_freeze(self):
        self.assert_promises(self.drill("freeze", "--saturate"))


if __name__ == "__main__":
    unittest.main()
