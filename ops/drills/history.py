"""What clients saw of payments and reads, and whether a correct ledger could have shown them that."""
from __future__ import annotations

import bisect
import collections
import dataclasses
import itertools
from collections.abc import Iterable, Iterator
from typing import Literal

Account = tuple[str, str]  # its ledger and id
Outcome = Literal["booked", "declined", "unknown", "not done"]
SIDES = ("debits", "credits")
BANK = "bank"  # the only account that may be overdrawn


@dataclasses.dataclass(frozen=True)
class Totals:
    debits: int
    credits: int


@dataclasses.dataclass(frozen=True)
class Payment:
    id: str
    debit: Account
    credit: Account
    amount: int
    began: float
    ended: float
    outcome: Outcome
    is_booked: bool
    """What the ledger says under its id after the drill, once that can no longer change."""

    @property
    def booked_by(self) -> float:
        """It had taken effect at this time. An unknown payment can take effect at any time."""
        return self.ended if self.outcome == "booked" else float("inf")


@dataclasses.dataclass(frozen=True)
class Read:
    account: Account
    began: float
    ended: float
    totals: Totals


@dataclasses.dataclass(frozen=True)
class FinalState:
    """Of one node, after the last call."""

    totals: dict[Account, Totals]
    events: list[str]
    """The payments' ids, in the order of the feeds."""


@dataclasses.dataclass(frozen=True)
class History:
    payments: list[Payment]
    reads: list[Read]
    nodes: dict[str, FinalState]


class _RunningSum:
    def __init__(self, amounts: Iterable[tuple[float, int]]) -> None:
        ordered = sorted(amounts)
        self._times, self._sums = [at for at, _ in ordered], [0, *itertools.accumulate(amount for _, amount in ordered)]

    def before(self, at: float) -> int:
        return self._sums[bisect.bisect_left(self._times, at)]


class _Bounds:
    """The least and the most that a side of an account can be during a call, by the booked payments."""

    def __init__(self, payments: list[Payment]) -> None:
        lines: dict[tuple[Account, str], list[Payment]] = collections.defaultdict(list)
        for payment in payments:
            if payment.is_booked:
                lines[payment.debit, "debits"].append(payment)
                lines[payment.credit, "credits"].append(payment)
        self._certain = {key: _RunningSum((one.booked_by, one.amount) for one in some) for key, some in lines.items()}
        self._possible = {key: _RunningSum((one.began, one.amount) for one in some) for key, some in lines.items()}

    def least(self, account: Account, side: str, began: float) -> int:
        return self._certain[account, side].before(began) if (account, side) in self._certain else 0

    def most(self, account: Account, side: str, ended: float = float("inf")) -> int:
        return self._possible[account, side].before(ended) if (account, side) in self._possible else 0


def _check_outcomes(history: History, bounds: _Bounds) -> Iterator[str]:
    for payment in history.payments:
        if payment.outcome == "booked" and not payment.is_booked:
            yield f"lost payment: {payment.id} was acknowledged, but is not booked"
        if payment.outcome in ("declined", "not done") and payment.is_booked:
            yield f"hidden payment: {payment.id} was reported as {payment.outcome}, but is booked"
        if payment.outcome == "declined":
            funds = bounds.least(payment.debit, "credits", payment.began) - bounds.most(payment.debit, "debits", payment.ended)
            if funds >= payment.amount or payment.debit[1] == BANK:
                yield f"wrong decline: {payment.id} of {payment.amount}, although the funds were at least {funds}"


def _check_reads(history: History, bounds: _Bounds) -> Iterator[str]:
    for read in history.reads:
        if read.totals.debits > read.totals.credits and read.account[1] != BANK:
            yield f"overdraft: a read of {read.account} shows {read.totals}"
        for side in SIDES:
            least, most = bounds.least(read.account, side, read.began), bounds.most(read.account, side, read.ended)
            if not least <= getattr(read.totals, side) <= most:
                yield f"impossible read: {read.account} has {side} of {getattr(read.totals, side)}, and not from {least} to {most}"


def _check_order_of_reads(history: History) -> Iterator[str]:
    """Totals only grow, so a read shows at least what any read showed that had ended before it began."""
    moments = sorted((at, is_end, number) for number, read in enumerate(history.reads) for at, is_end in ((read.began, False), (read.ended, True)))
    highest: collections.Counter[tuple[Account, str]] = collections.Counter()
    for (_, is_end, number), side in itertools.product(moments, SIDES):
        read = history.reads[number]
        value = getattr(read.totals, side)
        if is_end:
            highest[read.account, side] = max(highest[read.account, side], value)
        elif value < highest[read.account, side]:
            yield f"stale read: {read.account} has {side} of {value} after a read of {highest[read.account, side]}"


def _check_nodes(history: History, bounds: _Bounds) -> Iterator[str]:
    booked = collections.Counter(payment.id for payment in history.payments if payment.is_booked)
    for node, state in history.nodes.items():
        for account, totals in state.totals.items():
            expected = Totals(*(bounds.most(account, side) for side in SIDES))
            if totals != expected:
                yield f"wrong balance: {node} has {totals} on {account}, and the payments give {expected}"
        events = collections.Counter(state.events)
        if events != booked:
            yield f"wrong feed: at {node}, it lacks {sorted(booked - events)[:3]} and has too many of {sorted(events - booked)[:3]}"


def check(history: History) -> list[str]:
    """Each problem begins with its kind and a colon."""
    bounds = _Bounds(history.payments)
    return [*_check_outcomes(history, bounds), *_check_reads(history, bounds), *_check_order_of_reads(history), *_check_nodes(history, bounds)]
