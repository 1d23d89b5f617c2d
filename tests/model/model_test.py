#!/usr/bin/env python3
"""The model test as ops/test runs it. See README.md in this folder."""
import unittest

from harness import runner
from harness.deployment import Options, deploy
from reference import rules

JOBS = 12


class Histories(unittest.TestCase):
    def check(self, options, seeds):
        summary = runner.run_seeds(options, seeds, JOBS, keep_going=False)
        for failure in list(summary.failures.values())[:1]:
            with deploy(options) as deployment:
                shrunk = runner.shrink_failure(deployment, failure, JOBS)
            self.fail("\n" + runner.describe(shrunk, "tests/model/run.py" + " --contract" * options.check_contract))
        self.assertEqual(summary.audit_findings, [])
        self.assertEqual(summary.seeds, len(seeds))
        return summary

    def test_the_cluster_agrees_with_the_model(self):
        summary = self.check(Options(), range(1, 81))
        # Seeds that reach few of the rules would prove little.
        self.assertGreater(len(summary.declines), 2 * len(rules.ORDER) // 3, sorted(summary.declines))

    def test_responses_follow_the_contract(self):
        self.check(Options(check_contract=True), range(81, 89))


if __name__ == "__main__":
    unittest.main()
