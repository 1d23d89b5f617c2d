#!/usr/bin/env python3
"""The model test as ops/test runs it. See README.md in this folder."""
import unittest

from harness import runner
from harness.deployment import Options, deploy
from reference import rules

SEEDS = [*range(1, 101), 177, 2857, 11316]  # The last three once failed.
JOBS = 12


class Histories(unittest.TestCase):
    def test_the_cluster_agrees_with_the_model(self):
        options = Options(check_contract=True)
        summary = runner.run_seeds(options, SEEDS, JOBS, keep_going=False)
        if summary.failures:
            with deploy(options) as deployment:
                shrunk = runner.shrink_failure(deployment, next(iter(summary.failures.values())), JOBS)
            self.fail("\n" + runner.describe(shrunk, "tests/model/run.py --contract"))
        self.assertEqual(summary.audit_findings, [])
        self.assertEqual(summary.seeds, len(SEEDS))
        # Seeds that reach few of the rules would prove little.
        self.assertGreater(len(summary.declines), 2 * len(rules.ORDER) // 3, sorted(summary.declines))

    def test_it_agrees_while_history_is_archived(self):
        summary = runner.run_seeds(Options(check_contract=True, archive=True), range(101, 137), JOBS, keep_going=False)
        self.assertEqual([f"seed {failure.seed}: {failure.difference}" for failure in summary.failures.values()], [])
        self.assertEqual(summary.audit_findings, [])
        self.assertGreater(summary.archive_reads, 0)

    def test_it_agrees_while_timers_are_paused(self):
        summary = runner.run_seeds(Options(timers_paused=True), range(1, 37), JOBS, keep_going=False)
        self.assertEqual([f"seed {failure.seed}: {failure.difference}" for failure in summary.failures.values()], [])
        self.assertEqual(summary.audit_findings, [])

    def test_each_ledger_can_be_copied_from_a_backup(self):
        summary = runner.run_seeds(Options(copies=True), [*range(1, 25), 37, 45], JOBS, keep_going=False)
        self.assertEqual([f"seed {failure.seed}: {failure.difference}" for failure in summary.failures.values()], [])
        self.assertEqual(summary.audit_findings, [])


if __name__ == "__main__":
    unittest.main()
