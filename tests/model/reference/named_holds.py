"""Captures and adjustments of a held order whose legs have names or shares."""
import bisect
import dataclasses

from protocol import Json
from reference import flows, share_rules, shares, sources
from reference.flows import Amounts
from reference.share_rules import Sharing
from reference.state import Decline, Transaction, Transfer, World


@dataclasses.dataclass
class HoldChange:
    amounts: Amounts
    released: set[Transfer] = dataclasses.field(default_factory=set)  # Shares that give up their hold, and may then exceed it.
    strands_money: bool = False  # A rest would not take all that is left of its leg.


def set_listed_shares(order: Transaction, listed: Json) -> None:
    """After an adjustment: each share that it lists, except a rest, is fixed at what it has now."""
    legs, terms = order.transfers + order.standby, list(order.terms)
    for position in {leg.position for leg in legs if terms and (leg.id in listed or leg.name in listed)}:
        if (share := terms[position].get("share")) and "rest" not in share:
            amount = sum(leg.captured + leg.remaining for leg in legs if leg.position == position)
            terms[position] = {"first_share": share} | terms[position] | {"share": {"of": share["of"], "fixed": amount}}
    order.terms = terms


class NamedHolds:
    def __init__(self, world: World, order: Transaction, kind: str, fields: Json, flow: flows.Flow) -> None:
        self._world, self._terms, self._fields = world, order.terms, fields
        self._flow, self._all = flow, order.transfers + order.standby
        self._legs = [sorted((leg for leg in self._all if leg.position == position), key=lambda leg: leg.source.rank if leg.source else 0)
                      for position in range(len(order.terms))]
        self._held = [sum(leg.remaining for leg in legs) for legs in self._legs]
        self._captured = [sum(leg.captured for leg in legs) for legs in self._legs]
        self._is_capture = kind == "post"
        self._may_exceed = kind == "adjust" or "over_capture" in fields

    def by_leg(self, asked: Amounts) -> HoldChange | Decline:
        """`asked` has the amounts of the listed legs, and of those without a share."""
        listed = self._fields["transfers"]
        sharing = self._share({position: sum(asked[leg] for leg in legs) for position, legs in enumerate(self._legs)
                               if "share" not in self._terms[position] or any(leg.id in listed or leg.name in listed for leg in legs)})
        by_id: Amounts = {}
        for position, legs in enumerate(self._legs):
            pairs = [] if position in sharing.released else [(sharing.amounts[position], self._held[position])]
            if any(leg.id in listed for leg in legs):
                by_id |= {leg: asked[leg] for leg in legs}
                pairs = [(asked[leg], leg.remaining) for leg in legs]
            for amount, held in () if self._may_exceed else pairs:
                if amount > held:
                    return Decline("amount_exceeds_pending", {"held": str(held)})
        if not sharing.too_small and (errors := sharing.rest_errors(self._is_capture)):
            return Decline("shares_exceed_amount") if "more" in errors else HoldChange({}, strands_money=True)
        change = self._change(sharing)
        if isinstance(change, Decline):
            return change
        change.released |= {leg for position in sharing.unbacked() for leg in self._legs[position]}
        if not by_id:
            return change
        change.amounts |= by_id
        return change if not self._may_exceed or sources.can_raise(self._world, change.amounts, self._fields) else Decline("insufficient_funds")

    def by_total(self, shown: Amounts) -> HoldChange | Decline:
        """`shown` counts only for how the legs without a share are rounded, and for which share on top is one unit short."""
        amount: int = self._fields["amount"]
        if amount == self._flow.total({leg: leg.remaining for leg in self._all}):
            return HoldChange({leg: leg.remaining for leg in self._all})
        is_shown = self._flow.total(shown) == amount
        scale = bisect.bisect_left(range(16 * amount + 1), True, key=lambda scale: self._total(self._at_scale(scale, {})) >= amount)
        if is_shown:
            scale = self._flow.total({leg: part for leg, part in shown.items() if "share" not in self._terms[leg.position]})
        reached, below = self._at_scale(scale, shown), self._at_scale(max(0, scale - 1), {})
        trimmed = [position for position, part in reached.amounts.items() if self._is_paid_on_top(position)
                   and part + self._captured[position] > share_rules.bounded(self._terms[position]["share"])
                   and part > (sum(shown[leg] for leg in self._legs[position]) if is_shown else below.amounts[position])]
        sharing = self._share(reached.given, {position: reached.amounts[position] - 1 for position in trimmed[::-1][:self._total(reached) - amount]})
        return self._change(sharing) if self._total(sharing) == amount else Decline("shares_exceed_amount")

    def _is_paid_on_top(self, position: int) -> bool:
        counts = self._flow.total({self._legs[position][0]: 1}) == 1
        return counts and "share" in self._terms[position] and not share_rules.is_deducted(self._terms, position)

    def _at_scale(self, scale: int, shown: Amounts) -> Sharing:
        plain = [leg for leg in self._all if "share" not in self._terms[leg.position]]
        split, asked = shares.Split(self._flow, plain, scale), shares.by_share({leg: shown.get(leg, 0) for leg in plain})
        return self._share({leg.position: part for leg, part in (asked if split.allows(asked) else split.estimate()).items()})

    def _share(self, given: dict[int, int], ceilings: dict[int, int] | None = None) -> Sharing:
        within_holds = {} if self._may_exceed else dict(enumerate(self._held))
        return Sharing(self._terms, given, self._captured, self._held, within_holds | (ceilings or {}), keeps_rest="final" in self._fields,
                       takes_leftovers=self._fields.keys().isdisjoint(("amount", "others"))).run()

    def _total(self, sharing: Sharing) -> int:
        return self._flow.total({self._legs[position][0]: amount for position, amount in sharing.amounts.items()})

    def _change(self, sharing: Sharing) -> HoldChange | Decline:
        if sharing.too_small:
            return Decline("shares_exceed_amount")
        # What stays on hold cannot pay for the increase of another leg.
        kept = {position: max(amount, self._held[position] * (sharing.keeps_rest and position not in sharing.released))
                for position, amount in sharing.amounts.items()}
        drawn, raised = (sources.draw_again(self._world, list(zip(self._legs, amounts.values())), "force" in self._fields)
                         for amounts in (sharing.amounts, kept))
        if drawn is None or raised is None:
            return Decline("insufficient_funds")
        return HoldChange({leg: (raised if kept[leg.position] == sharing.amounts[leg.position] else drawn)[leg] for leg in self._all},
                          {leg for leg in self._all if leg.position in sharing.released})
