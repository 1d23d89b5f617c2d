#!/usr/bin/env python3
"""The checker of the failover drill accepts histories of a correct ledger, and finds each error that is planted in them."""
import collections
import dataclasses
import os
import random
import sys
import unittest

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "..", "..", "ops", "drills"))
from history import BANK, FinalState, History, Payment, Read, Totals, check  # noqa: E402

ACCOUNTS = [("main", name) for name in (BANK, "ada", "ben")]


def correct_history(seed):
    """Call n takes effect at time n. It begins and ends at random times around that, so calls overlap."""
    draw, debits, credits, payments, reads = random.Random(seed), collections.Counter(), collections.Counter(), [], []
    for at in range(300):
        began, ended, (debit, credit), amount = at - draw.uniform(0.1, 4), at + draw.uniform(0.1, 4), draw.sample(ACCOUNTS, 2), draw.randint(1, 100)
        if draw.random() < 0.4:
            reads.append(Read(debit, began, ended, Totals(debits[debit], credits[debit])))
            continue
        is_booked = debit[1] == BANK or credits[debit] - debits[debit] >= amount
        debits[debit] += amount * is_booked
        credits[credit] += amount * is_booked
        if draw.random() < 0.05:  # its client gave up before it took effect
            payments.append(Payment(f"pay-{at}", debit, credit, amount, began, began, "unknown", is_booked))
        else:
            payments.append(Payment(f"pay-{at}", debit, credit, amount, began, ended, "booked" if is_booked else "declined", is_booked))
    totals, events = {one: Totals(debits[one], credits[one]) for one in ACCOUNTS}, [one.id for one in payments if one.is_booked]
    return History(payments, reads, {node: FinalState(dict(totals), list(events)) for node in ("dc1", "dc2")})


def change_payment(history, had, **changes):
    number = next(number for number, one in enumerate(history.payments) if one.outcome == had)
    history.payments[number] = dataclasses.replace(history.payments[number], **changes)


def add_read(history, account, at, debits=0, credits=0):
    """It differs from the final totals by these amounts."""
    final = history.nodes["dc1"].totals[account]
    history.reads.append(Read(account, at, at + 1, Totals(final.debits + debits, final.credits + credits)))


def go_back_in_time(history):
    """Each read is possible alone, because the payment may take effect at any time."""
    bank, ada, _ = ACCOUNTS
    add_read(history, ada, 1001, credits=7)
    add_read(history, ada, 1003)
    history.payments.append(Payment("slow", bank, ada, 7, 1000, 1010, "booked", True))


def book_twice_at_one_node(history):
    totals = history.nodes["dc2"].totals
    totals[ACCOUNTS[1]] = dataclasses.replace(totals[ACCOUNTS[1]], credits=totals[ACCOUNTS[1]].credits + 5)


PLANTED = [
    ("lost payment", lambda history: change_payment(history, "booked", is_booked=False)),
    ("hidden payment", lambda history: change_payment(history, "booked", outcome="not done")),
    ("hidden payment", lambda history: change_payment(history, "declined", is_booked=True)),
    ("wrong decline", lambda history: history.payments.extend([Payment("gift", ACCOUNTS[0], ACCOUNTS[1], 10**6, 1000, 1001, "booked", True),
                                                               Payment("small", ACCOUNTS[1], ACCOUNTS[2], 5, 1002, 1003, "declined", False)])),
    ("overdraft", lambda history: add_read(history, ACCOUNTS[1], 1000, debits=10**6)),
    ("impossible read", lambda history: add_read(history, ACCOUNTS[0], 1000, credits=1)),
    ("impossible read", lambda history: add_read(history, ACCOUNTS[0], -10)),
    ("impossible read", lambda history: history.reads.append(Read(ACCOUNTS[0], 1000, 1001, Totals(0, 0)))),
    ("stale read", go_back_in_time),
    ("wrong balance", book_twice_at_one_node),
    ("wrong feed", lambda history: history.nodes["dc2"].events.pop()),
    ("wrong feed", lambda history: history.nodes["dc2"].events.append(history.nodes["dc2"].events[0])),
]


class Checker(unittest.TestCase):
    def test_correct_histories_pass(self):
        for seed in range(50):
            self.assertEqual(check(correct_history(seed)), [], seed)

    def test_each_planted_error_is_found(self):
        for seed in range(5):
            for kind, plant in PLANTED:
                plant(history := correct_history(seed))
                self.assertIn(kind, {problem.partition(":")[0] for problem in check(history)}, seed)


if __name__ == "__main__":
    unittest.main()
