#!/usr/bin/env python3
"""The properties as ops/test runs them. See README.md in this folder."""
import unittest

import run

SEEDS = [*range(1, 46), 1008, 1154, 1406, 1942]  # The last ones force separate holds or one leg, and void a source.

# Seeds that miss one of these would prove little. `run.py --situations` counts them.
SITUATIONS = {
    "ledger with placement", "ledger with shard", "ledger with search", "ledger with time_zone", "request by another tenant",
    "order held as one", "order held by leg", "order posted", "clearing account", "sale by a seller in debt", "retry of a decline",
    "capture by leg", "capture that waives the first leg", "many small captures", "over-capture", "void",
    "increase with a leg at zero", "increase after a request by leg",
    "refund by leg", "refund of a capture", "refund in both directions", "refund from another ledger", "confirm", "confirm by leg", "abandon", "undo",
    "refund without an id after an undone approved refund", "forced create", "forced capture", "forced payment", "forced refund",
    "approval done", "approval declined", "approval failed", "approval replaced", "approval by another ledger", "approval of a split refund",
    "approval of an order that changed", "approval with max_amount", "approval events", "types and totals by leg",
    "sources with a write-only key", "source first needed later", "decrease with several sources", "increase beyond the sources",
    "increase with a source at its max", "increase with an empty voucher",
}


class Properties(unittest.TestCase):
    def test_orders_and_approvals_move_what_they_say(self):
        results, findings = run.run_seeds(SEEDS)
        if failures := run.describe(results):
            self.fail(f"\n{failures}\nTo repeat a seed: tests/properties/run.py --seeds N")
        self.assertEqual(findings, [])
        self.assertEqual(len(results), len(SEEDS))
        self.assertEqual(SITUATIONS - run.situations(results).keys(), set(), "no seed reached these situations")


if __name__ == "__main__":
    unittest.main()
