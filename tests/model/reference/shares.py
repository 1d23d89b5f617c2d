"""How an `amount` may be split over the legs of an order (docs/internals/orders.md, rules 3 and 9)."""
import math
from fractions import Fraction

from reference import flows
from reference.flows import Amounts, Flow
from reference.state import Transfer

DRIFT_MAX = 3  # How far a leg may be from its exact share after several captures and adjustments.


def by_share(amounts: Amounts) -> Amounts:
    """Adds up the sources of each leg of the request, under the first of their legs."""
    sums: Amounts = {}
    for leg, amount in amounts.items():
        first = next((other for other in sums if leg.source and other.source and other.source.share == leg.source.share), leg)
        sums[first] = sums.get(first, 0) + amount
    return sums


def _figures(flow: Flow, amounts: Amounts) -> list[int]:
    assets = dict.fromkeys(flows.asset_of(flow.world, leg) for leg in amounts)
    return [*amounts.values(), *flow.nets(amounts).values(), *(flow.signed_total(amounts, asset) for asset in assets)]


def is_scaled(flow: Flow, base: Amounts, scaled: Amounts, total: int, drift: int = 1) -> bool:
    """Whether the total is exact, and each leg, account's net and asset's total is less than `drift` from its share. Zero stays zero."""
    whole = flow.signed_total(base)
    return flow.signed_total(scaled) == total and all(abs(before * total - after * whole) < (drift if before else 1) * whole
                                                      for before, after in zip(_figures(flow, base), _figures(flow, scaled)))


def rounded_up(flow: Flow, base: Amounts, total: int) -> Amounts:
    return {leg: -(-amount * total // flow.signed_total(base)) for leg, amount in base.items()}


class Split:
    """The amounts that a capture or an adjustment with `amount` may give to the shares of an order."""

    def __init__(self, flow: Flow, holds: list[Transfer], amount: int) -> None:
        is_sponsored, flow = bool(flow.sponsors), flow.without_sponsors()
        self._flow, self._amount = flow, amount
        self._terms = by_share({leg: leg.amount for leg in holds})
        self._held = by_share({leg: leg.remaining for leg in holds})
        self._captured = by_share({leg: leg.captured for leg in holds})
        self._increase = amount - flow.signed_total(self._held)
        self._cumulative = flow.signed_total(self._captured) + amount
        self._drift = 1 if self._held == self._terms and not any(self._captured.values()) and not is_sponsored else DRIFT_MAX
        self._may_leave_shares = holds[0].transaction.changed_by_leg and not self._hold_allows_shares()

    def allows(self, asked: Amounts) -> bool:
        if not all(self._fits(leg, amount) for leg, amount in asked.items()):
            return False
        if is_scaled(self._flow, self._terms, {leg: self._captured[leg] + asked[leg] for leg in asked}, self._cumulative, self._drift):
            return True
        if not self._may_leave_shares:
            return False
        if self._increase <= 0:
            return is_scaled(self._flow, self._held, asked, self._amount)
        return is_scaled(self._flow, self._terms, {leg: asked[leg] - self._held[leg] for leg in asked}, self._increase)

    def estimate(self) -> Amounts:
        """Every share rounded up, for a response that shows no allowed split."""
        if not self._may_leave_shares:
            bound = max if self._increase > 0 else min
            return {leg: max(0, bound(math.ceil(exact), self._held[leg])) for leg, exact in self._exact().items()}
        if self._increase <= 0:
            return rounded_up(self._flow, self._held, self._amount)
        return {leg: self._held[leg] + more for leg, more in rounded_up(self._flow, self._terms, self._increase).items()}

    def _exact(self) -> dict[Transfer, Fraction]:
        ratio = Fraction(self._cumulative, self._flow.signed_total(self._terms))
        return {leg: amount * ratio - self._captured[leg] for leg, amount in self._terms.items()}

    def _fits(self, leg: Transfer, amount: int) -> bool:
        """A decrease raises no leg, and an increase lowers none."""
        return amount >= self._held[leg] if self._increase > 0 else 0 <= amount <= self._held[leg]

    def _hold_allows_shares(self) -> bool:
        together = {leg: self._captured[leg] + held for leg, held in self._held.items()}
        if not is_scaled(self._flow, self._terms, together, self._flow.signed_total(together), DRIFT_MAX - 1):
            return False
        return all(self._fits(leg, rounded(exact)) for leg, exact in self._exact().items() for rounded in (math.floor, math.ceil))
