#!/usr/bin/env python3
"""`ops/drill` with its report: a few faults and alerts, all of them at night; and a cluster that it did not start."""
import json
import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from cluster import BIN, ROOT, Cluster, by_size
from small_disk import needs_root


class FaultDrill(unittest.TestCase):
    def drill(self, *words, code=0):
        with tempfile.TemporaryDirectory() as out:
            done = subprocess.run([sys.executable, os.path.join(ROOT, "ops", "drill"), *words, "--out", out],
                                  env={**os.environ, "PAXLEDGER_BIN": BIN}, capture_output=True, text=True, check=False)
            self.assertEqual(done.returncode, code, done.stdout + done.stderr)
            self.assertIn("<svg", Path(out, "report.html").read_text())
            return json.loads(Path(out, "report.json").read_text())

    def test_faults_lose_nothing_and_each_query_of_the_dashboard_gives_series(self):
        needs_root()
        report = self.drill(*by_size(["run", "one-way,power-loss", "--seconds", "2", "--rate", "200"], ["all"]))
        self.assertGreater(report["transfers"], 1000)
        self.assertEqual([title for title, series in report["series"].items() if series < 3], [])

    def test_the_runbook_puts_alerts_out(self):
        needs_root()
        self.assertEqual(self.drill("alerts", *by_size(["DiskFull"], []))["not_played"], [])

    def test_a_transfer_too_many_in_a_staging_cluster_fails_the_drill(self):
        with Cluster() as cluster:
            cluster.start()
            cluster.wait_ready()
            pid = cluster.processes["dc1"].pid
            extra = "ledgerctl transfer post --debit bench:1 --credit bench:2 --amount 1 --ledger $(ledgerctl ledger list | grep -o 'drill-[^ ]*')"
            described = Path(cluster.folder, "staging.json")
            described.write_text(json.dumps({
                "nodes": {name: f"https://127.0.0.1:{port}" for name, port in cluster.https.items()}, "ca": cluster.ca, "api_key_file": "api-key",
                "actions": {"freeze": f"kill -STOP {pid}", "thaw": f"kill -CONT {pid} && {extra}"}}), encoding="utf-8-sig")
            report = self.drill("all", "--staging", described, "--seconds", "1", "--rate", "100", code=1)
            self.assertEqual(report["problems"][0], "2 accounts have postings that no response accounts for, such as bench:1")
            self.assertEqual([(line.split(" by ")[0], line.split(", ")[-1]) for line in report["problems"][1:]],
                             [("bench:1: debit 100", "unknown to the clients"), ("bench:2: credit 100", "unknown to the clients")])
            self.assertEqual([event["fault"] for event in report["events"]], ["stall"])
            self.assertEqual([drill["passed"] for drill in cluster.call("dc1", "GET", "/v1/drills")[1]["data"]], [False])


if __name__ == "__main__":
    unittest.main()
