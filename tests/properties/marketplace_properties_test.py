#!/usr/bin/env python3
"""The properties of shares and settlements as ops/test runs them. See README.md in this folder."""
import unittest

import run

SEEDS = range(1, 19)

# Seeds that miss one of these would prove little. `run.py --subject marketplace --situations` counts them.
SITUATIONS = {
    "spread ledger", "ledger on one shard", "approved request",
    "shares with sources", "adjustment", "adjustment after a capture", "second capture", "over-capture", "fare below the fixed fees",
    "kept fee", "refund that the platform pays", "undo of a refund that the platform paid",
    "reserve", "settlement of 0", "seller in debt", "money spent after the cut", "backdated line after a cut", "race for one cut",
    "rejected payout", "returned payout", "payout fails after a later one", "capture after a later cut",
}


class Marketplace(unittest.TestCase):
    def test_fees_are_charged_once_and_every_cent_is_settled_once(self):
        results, findings = run.run_seeds(SEEDS, subject="marketplace")
        if failures := run.describe(results):
            self.fail(f"\n{failures}\nTo repeat a seed: tests/properties/run.py --subject marketplace --seeds N")
        self.assertEqual(findings, [])
        self.assertEqual(len(results), len(SEEDS))
        self.assertEqual(SITUATIONS - run.situations(results).keys(), set(), "no seed reached these situations")


if __name__ == "__main__":
    unittest.main()
