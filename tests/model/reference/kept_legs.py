"""What a refund with `keep` may take from each leg (docs/guides/refunds.md)."""
import itertools
import math
from collections.abc import Iterator
from fractions import Fraction

from reference import flows
from reference.flows import Amounts
from reference.state import AccountKey, Transfer


def without_kept(amounts: Amounts, kept: list[Transfer], paid: Amounts) -> list[Amounts]:
    """Every allowed rounding. An account that money only passed through keeps its net. Empty if the legs form a circle.

    A negative amount is that of a leg that was refunded beyond its payment. It is raised to 0.
    """
    passing = sorted(key for key, net in flows.nets({leg: amount for leg, amount in paid.items() if amount}).items() if net == 0)
    choices = [{leg: 0 if leg in kept else max(0, amount) for leg, amount in amounts.items()}]
    for side in ("credit", "debit"):  # First the legs that bring the money are lowered, then those that pass it on.
        for key in passing * (len(passing) + 1):
            choices = [lowered for choice in choices for lowered in _lower(choice, key, side, _excess(amounts, choice, key, side))]
        choices = [choice for choice in choices if not any(_excess(amounts, choice, key, side) for key in passing)]
    return choices


def _excess(before: Amounts, after: Amounts, key: AccountKey, side: str) -> int:
    """By how much the account's legs on that side must be lowered, as far as they can be."""
    gain = flows.nets(before)[key] - flows.nets(after)[key]
    return max(0, min(gain if side == "credit" else -gain, sum(amount for leg, amount in after.items() if (side, key) in leg.sides)))


def _lower(amounts: Amounts, key: AccountKey, side: str, by: int) -> Iterator[Amounts]:
    legs = [leg for leg, amount in amounts.items() if by and amount and (side, key) in leg.sides]
    total = sum(amounts[leg] for leg in legs)
    exact = [Fraction(amounts[leg] * (total - by), total) for leg in legs]
    for parts in itertools.product(*(sorted({math.floor(part), math.ceil(part)}) for part in exact)):
        if sum(parts) == total - by:
            yield amounts | dict(zip(legs, parts))
