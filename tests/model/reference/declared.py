"""Orders with `customer` (docs/internals/orders.md, rule 14). Each leg has one debit account here, and amounts are by leg."""
import math
from fractions import Fraction

from patterns import ANYTHING
from protocol import Json
from reference import flows, share_rules
from reference.flows import Amounts
from reference.named_holds import HoldChange
from reference.state import Decline, Transaction, Transfer


class DeclaredOrder:
    def __init__(self, order: Transaction, fields: Json) -> None:
        self._order, self._fields = order, fields
        self._by_name = {leg.name: leg for leg in order.transfers}
        self._shares = {leg: order.terms[leg.position]["share"] for leg in order.transfers if "share" in order.terms[leg.position]}
        chosen = fields.get("only") or fields.get("transfers")
        self._items = [leg for leg in order.transfers if leg not in self._shares and (not chosen or leg.name in chosen)]

    def _bases(self, share: Transfer) -> list[Transfer]:
        return [self._by_name[name] for name in share_rules.names_of(self._shares[share])]

    def _rule(self, share: Transfer, base: int) -> int:
        amount = share_rules.amount_of(self._shares[share], base, sum(leg.amount for leg in self._bases(share)))
        return amount if share.customer == "pays" else min(amount, base)

    def _pool(self, rest: Transfer) -> list[Transfer]:
        return [leg for leg in self._shares if leg is not rest and leg.debit == rest.debit and set(self._bases(leg)) <= set(self._bases(rest))]

    def capture(self) -> HoldChange:
        """Of whole items."""
        amounts = {leg: leg.remaining * (leg in self._items) for leg in self._order.transfers}
        released = set()
        for leg, share in self._shares.items():
            bases = self._bases(leg)
            if "rest" in share:
                amounts[leg] = sum(amounts[base] for base in bases) - sum(amounts[other] for other in self._pool(leg))
            elif any(amounts[base] for base in bases):
                amounts[leg] = self._rule(leg, sum(base.captured + amounts[base] for base in bases)) - leg.captured
            if "final" not in self._fields or (any(amounts[base] for base in bases) and all(amounts[base] == base.remaining for base in bases)):
                released.add(leg)
        return HoldChange(amounts, released)

    def refund(self, shown: Amounts) -> Amounts | Decline:
        """`shown` counts only for how an `amount` is rounded."""
        paid, refunded = flows.paid(self._order), flows.paid(self._order, "refunded")
        if "only" in self._fields and not any(paid[leg] for leg in self._items):
            return Decline("not_posted")
        left = {leg: paid[leg] - refunded[leg] for leg in paid}
        room = self._room(left)
        listed = {self._by_name[name]: int(amount) for name, amount in self._fields.get("transfers", {}).items()}
        whole, amount = self._follow(left, room, room | listed), self._fields.get("amount", 0)
        if not amount and not listed and not any(whole.values()):
            if "keep" in self._fields and not any(self._follow(paid, self._room(paid), self._room(paid)).values()):
                return whole  # A refund of nothing is invalid.
            return Decline("already_reversed", self._details(paid, left, 0))
        if any(part > room[leg] for leg, part in listed.items()):
            return Decline("refund_exceeds_payment", {"refundable": ANYTHING})
        if amount > _net(whole):
            return Decline("refund_exceeds_payment", self._details(paid, left, max(0, _net(whole))))
        if amount in (0, _net(whole)):
            return whole
        step, most = (sum(amounts[leg] for leg in self._items) for amounts in (shown, room))
        on_top = {leg: min(room[leg], shown[leg]) for leg in self._shares if leg.customer == "pays"}
        asked = self._follow(left, room | on_top, shown)
        is_right = _net(asked) == amount and all(abs(shown[leg] - Fraction(room[leg] * step, most or 1)) < 2 for leg in self._items)
        return asked if is_right else {leg: part + 1 for leg, part in shown.items()}

    def _details(self, paid: Amounts, left: Amounts, refundable: int) -> Json:
        """With `only` or `keep`, they are about the legs that the request concerns."""
        total, refunded = _net(paid), _net(paid) - _net(left)
        if not self._fields.keys().isdisjoint(("only", "keep")):
            total = _net(self._follow(paid, self._room(paid), self._room(paid)))
            refunded = total - refundable
        return {"paid": str(total), "refunded": str(refunded), "refundable": str(refundable)} if total > 0 else {}

    def _room(self, left: Amounts) -> Amounts:
        """The most that each leg can give back. A pool has one item."""
        kept = {self._by_name[name] for name in self._fields.get("keep", ())}
        for leg in self._shares:
            kept |= {leg} if kept >= set(self._bases(leg)) else set()
        room = {leg: amount * (leg not in kept and (leg in self._shares or leg in self._items)) for leg, amount in left.items()}
        for rest in (leg for leg, share in self._shares.items() if "rest" in share):
            (item,) = self._bases(rest)
            room[item] = min(room[item], sum(room[leg] for leg in (rest, *self._pool(rest))))
        return room

    def _follow(self, left: Amounts, room: Amounts, items: Amounts) -> Amounts:
        back = {leg: items[leg] * (leg in self._items) for leg in left}
        for leg, share in self._shares.items():
            before = sum(left[base] for base in self._bases(leg))
            after = before - sum(back[base] for base in self._bases(leg))
            if "rest" in share:
                self._balance(leg, before - after, room, back)
            elif after < before or (after == 0 and self._takes_leftover(leg, room, items)):
                stays = self._rule(leg, after) + math.trunc((left[leg] - self._rule(leg, before)) * Fraction(after, before or 1))
                back[leg] = max(0, min(room[leg], left[leg] - stays))
        return back

    def _takes_leftover(self, share: Transfer, room: Amounts, items: Amounts) -> bool:
        """A share that outlived its items goes back when they are refunded in full again."""
        is_whole = "transfers" not in self._fields and all(items[leg] == room[leg] for leg in self._items)
        return is_whole and not set(self._bases(share)).isdisjoint(self._items)

    def _balance(self, rest: Transfer, total: int, room: Amounts, back: Amounts) -> None:
        pool = self._pool(rest)
        for leg in (*pool, rest):
            back[leg] = min(room[leg] if leg is rest else back[leg], total)
            total -= back[leg]
        for leg in reversed(pool):
            more = min(total, room[leg] - back[leg])
            back[leg] += more
            total -= more


def _net(amounts: Amounts) -> int:
    return sum(flows.CUSTOMER_SIGNS[leg.customer] * amount for leg, amount in amounts.items())
