#!/usr/bin/env python3
"""Fixed seeds with an archive pass, and reach each of its paths."""
import json
import os
import pathlib
import subprocess
import tempfile
import unittest

MARKS = ("archive.segment_recorded", "archive.read_back_failed", "archive.segment_replaced", "archive.pruned", "archive.block_fetched",
         "archive.fetch_failed", "archive.entries_for_peer", "archive.gap_skipped")


class ArchiveSeeds(unittest.TestCase):
    def test_they_pass_and_reach_every_path(self):
        report = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()), "report.json")
        run = subprocess.run([os.path.join(os.environ["PAXLEDGER_BIN"], "ledger-sim"), "--archive", "--seeds", "1..70", "--seconds", "15",
                              "--transfers", "150", "--report", str(report)], capture_output=True, text=True, check=False)
        self.assertEqual(run.returncode, 0, [line for line in run.stdout.splitlines() if "FAILED" in line])
        self.assertEqual(set(MARKS) - set(json.loads(report.read_text(encoding="utf-8"))["marks"]), set())


if __name__ == "__main__":
    unittest.main()
