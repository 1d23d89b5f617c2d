#!/usr/bin/env python3
"""The audit of real books: AMLSim's transfers, made while a data centre dies and comes back, pass; with any one row altered on the disks of
all data centres they fail, and the report names what was altered."""
import json
import os
import shutil
import threading
import time
import unittest

import amlsim
from cluster import Cluster, by_size
from import_test import needs_data
from metered_proxy import MeteredProxy
from takeover import Takeover

SHARDS = 12
ROWS = int(os.environ.get("PAXLEDGER_AMLSIM_ROWS", by_size(8000, 120_558)))  # the whole takes minutes


class PlantedFaults(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.cluster = Cluster(shards=SHARDS, spread=True)
        cls.cluster.start()
        cls.cluster.wait_ready()

    @classmethod
    def tearDownClass(cls):
        cls.cluster.__exit__()

    def import_books(self):
        """The owner of the busiest shard is killed when half is there, and comes back."""
        result = {}
        proxy = self.enterContext(MeteredProxy(self.cluster))
        importing = threading.Thread(target=lambda: result.update(amlsim.import_first(ROWS, self.cluster, "--proxy", proxy.url)))
        importing.start()

        def half_is_there():
            # Three of five are refused.
            found = (self.cluster.call("dc1", "GET", f"/v1/ledgers/main/transfers/aml-{ROWS // 2 + n}")[0] for n in range(20))
            return 200 in found

        while not half_is_there():
            proxy.advance(10 * ROWS)  # about a tenth of the transfers
        takeover = Takeover(self.cluster)
        proxy.advance()
        self.assertTrue(importing.is_alive(), "the import was over before the data centre died")
        takeover.kill()
        proxy.release()
        time.sleep(1)
        takeover.assert_moved()
        self.cluster.start(takeover.owner)
        importing.join()
        self.cluster.wait_ready(takeover.owner)
        return result

    def audit(self, name):
        """Returns the exit code and the report."""
        begin = time.monotonic()
        done = self.cluster.ledgerctl("audit", "run", "--data-centre", name, "--json", check=False)
        report = json.loads(done.stdout)
        transfers = sum(shard["transfers"] for shard in report["shards"])
        print(f"audit of {name}: {report['verdict']}, {transfers} transfers in {time.monotonic() - begin:.1f} s")
        return done.returncode, report

    def plant(self, saved, what, whom):
        """On all disks alike, so that no data centre has the truth; returns what the tool says."""
        for name in self.cluster.names:
            self.cluster.kill(name)
            shutil.rmtree(self.cluster.data_dir(name))
            shutil.copytree(os.path.join(saved, name), self.cluster.data_dir(name))
            said = self.cluster.run("tamper", os.path.join(self.cluster.data_dir(name), "db"), str(SHARDS), what, whom).stdout
        return said.strip()

    @needs_data
    def test_whatever_is_altered_is_named(self):
        imported = self.import_books()
        print("imported:", imported)
        for name in self.cluster.names:
            code, report = self.audit(name)
            self.assertEqual((code, report["verdict"]), (0, "pass"), report)
        # An account that paid somebody on another shard, and that payment: an early one, of which all is in the last checkpoint.
        asked = (self.cluster.call("dc1", "GET", f"/v1/ledgers/main/transfers/aml-{row}") for row in range(1, ROWS))
        payment = next(answer for status, answer in asked if status == 200 and len(answer["shards"]) > 1)
        account = payment["debit_account"]
        saved = os.path.join(self.cluster.folder, "saved")
        for name in self.cluster.names:
            self.assertEqual(self.cluster.stop(name)[0], 0)
            shutil.copytree(self.cluster.data_dir(name), os.path.join(saved, name))
        faults = [  # what is altered, of whom, the check that finds it
            ("balance", account, "totals_equal_fold"),
            ("held", account, "totals_equal_fold"),
            ("limit", account, "totals_equal_fold"),
            ("erased", account, "totals_equal_fold"),
            ("invented", "nobody", "totals_equal_fold"),
            ("clearing", account, "clearing_pairs"),
            ("posting", payment["id"], "transactions_balance"),
            ("denied", payment["id"], "transactions_finish"),
            ("byte", payment["id"], "journal_whole"),
            ("dropped", payment["id"], "journal_whole"),
            ("swapped", payment["id"], "journal_whole"),
        ]
        for what, whom, check in faults:
            with self.subTest(what):
                said = self.plant(saved, what, whom)
                self.cluster.start()
                self.cluster.wait_ready()
                code, report = self.audit("dc1")
                print(f"  {what} of {whom} {said}: {json.dumps(report['findings'][:3])}")
                self.assertEqual((code, report["verdict"]), (5, "fail"), report)
                named = [f for f in report["findings"] if f["check"] == check]
                self.assertTrue(named, report["findings"])
                if check != "journal_whole" and what != "clearing":
                    self.assertTrue(any(f"main/{whom}" in f["ids"] for f in named), named)


if __name__ == "__main__":
    unittest.main()
