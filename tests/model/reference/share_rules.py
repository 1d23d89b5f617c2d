"""The amounts of legs that have a `share` (docs/internals/orders.md, rule 13). Legs are identified by their position in the request."""
import dataclasses
import math
from collections.abc import Callable
from fractions import Fraction

from protocol import Json

_ROUNDINGS: dict[str, Callable[[Fraction], int]] = {"half_up": lambda exact: math.floor(exact + Fraction(1, 2)), "half_even": round,
                                                    "down": math.floor, "up": math.ceil}


def bounded(share: Json, part: int = 0) -> int:
    """The share's amount if its rate gives `part`."""
    amount = max(part + int(share.get("fixed", 0)), int(share.get("min", 0)))
    return min(amount, int(share.get("max", amount)))


def amount_of(share: Json, base: int, first_base: int = 0) -> int:
    """`first_base` is the base when the order was created, of which a share's `amount` is a part."""
    rate = Fraction(int(share["amount"]), first_base) if "amount" in share else Fraction(share.get("rate", 0))
    return base and bounded(share, _ROUNDINGS[share.get("round", "half_up")](base * rate))


def names_of(share: Json) -> list[str]:
    return share["of"] if isinstance(share["of"], list) else [share["of"]]


def base_of(terms: list[Json], position: int) -> int:
    """The first, if there are several."""
    return [leg.get("name") for leg in terms].index(names_of(terms[position]["share"])[0])


def chain_of(terms: list[Json], position: int) -> list[int]:
    """The leg that it is a share of, the leg that this is a share of, and so on."""
    return [base := base_of(terms, position), *chain_of(terms, base)] if "share" in terms[position] else []


def deducted_from(terms: list[Json], position: int) -> int | None:
    debited = terms[position].get("debit_ledger"), terms[position].get("debit_account")
    return next((base for base in chain_of(terms, position) if (terms[base].get("credit_ledger"), terms[base]["credit_account"]) == debited), None)


def is_deducted(terms: list[Json], position: int) -> bool:
    return deducted_from(terms, position) is not None


def moves_with(terms: list[Json], position: int) -> int:
    """The leg that a share is deducted from, or paid on top of."""
    base = deducted_from(terms, position)
    return base_of(terms, position) if base is None else base


@dataclasses.dataclass
class Sharing:
    """One request to an order. `run` sets `amounts`, `released` and `too_small`."""

    terms: list[Json]
    given: dict[int, int]  # The legs that do not follow a rule in this request.
    captured: list[int]
    held: list[int]
    ceilings: dict[int, int] = dataclasses.field(default_factory=dict)  # Of shares that are paid on top.
    keeps_rest: bool = False
    takes_leftovers: bool = False
    amounts: dict[int, int] = dataclasses.field(default_factory=dict)
    released: set[int] = dataclasses.field(default_factory=set)  # Shares that give up their hold, and may then exceed it.
    too_small: set[int] = dataclasses.field(default_factory=set)  # Legs that cannot pay their shares.
    _targets: dict[int, int] = dataclasses.field(default_factory=dict)  # What each leg should have over the order's life.
    _floors: dict[int, int] = dataclasses.field(default_factory=dict)  # Likewise, if rates were rounded down.

    def run(self) -> "Sharing":
        for position in range(len(self.terms)):
            self.amounts[position] = self.given[position] if position in self.given else self._follow_rule(position)
            self._targets.setdefault(position, self._total(position))
        return self

    def unbacked(self) -> set[int]:
        """A rest that gives up its hold takes all that is left of its leg. The leg's other shares, and their own shares, then hold nothing."""
        bases = {position: moves_with(self.terms, position) for position, leg in enumerate(self.terms) if "share" in leg}
        used_up = {bases[position] for position in self.released if "rest" in self.terms[position]["share"]}
        found: set[int] = set()
        for position, base in bases.items():
            if base in found or (base in used_up and is_deducted(self.terms, position)):
                found.add(position)
        return found

    def rest_errors(self, is_capture: bool) -> set[str]:
        """Whether the shares of a leg with a rest take `more` or `less` than it has, with what stays on hold."""
        released = self.released | self.unbacked()
        posted = [before + self.amounts[position] * is_capture for position, before in enumerate(self.captured)]
        with_held = [before + max(self.amounts[position], self.held[position] * (self.keeps_rest and position not in released))
                     for position, before in enumerate(self.captured)]
        errors = set()
        for base in (base_of(self.terms, position) for position, leg in enumerate(self.terms) if "rest" in leg.get("share", ())):
            parts = [position for position in range(len(self.terms)) if deducted_from(self.terms, position) == base]
            now, in_all = (sum(sums[part] for part in parts) - sums[base] for sums in (posted, with_held))
            errors |= {"more"} if max(now, in_all) > 0 else {"less"} if in_all < 0 else set()
        return errors

    def _total(self, position: int) -> int:
        return self.captured[position] + self.amounts[position]

    def _rule(self, position: int, rounding: str | None = None) -> int:
        share, names = self.terms[position]["share"], [leg.get("name") for leg in self.terms]
        whole = sum(self._total(names.index(name)) for name in names_of(share))
        if "amount" in share:
            return amount_of(share, whole, sum(self.terms[names.index(name)]["amount"] for name in names_of(share)))
        basis = whole - sum(self._targets[names.index(name)] for name in share.get("less", ()))
        return whole and bounded(share, _ROUNDINGS[rounding or share.get("round", "half_up")](max(0, basis) * Fraction(share.get("rate", 0))))

    def _follow_rule(self, position: int) -> int:
        base, held = moves_with(self.terms, position), self.held[position]
        if not self.keeps_rest or base in self.released or self.amounts[base] >= max(1, self.held[base]):
            self.released.add(position)
        if self.amounts[base] == 0:
            return held if self.takes_leftovers and self.held[base] == 0 else 0
        if is_deducted(self.terms, position):
            return self._deduct(position, base)
        self._targets[position] = self._rule(position)
        return min(self._lacking(position), self.ceilings.get(position, self._targets[position]))

    def _lacking(self, position: int) -> int:
        lacking = max(0, self._targets[position] - self.captured[position])
        return lacking if position in self.released else min(lacking, self.held[position])

    def _deduct(self, position: int, base: int) -> int:
        share = self.terms[position]["share"]
        deducted = [other for other in range(len(self.terms)) if deducted_from(self.terms, other) == base]
        listed = [other for other in deducted if other in self.given]
        earlier = [other for other in deducted if other < position and other not in listed]
        unlisted = self._total(base) - sum(self.captured[other] + self.given[other] for other in listed)
        room = max(0, unlisted - sum(self._targets[other] for other in earlier))
        self._floors[position] = 0 if "rest" in share else self._rule(position, "down")
        fixed = bounded(share) if self._total(base_of(self.terms, position)) else 0
        if sum(self._floors[other] for other in (*earlier, position)) > unlisted or fixed > room:
            self.too_small.add(base)
        self._targets[position] = room if "rest" in share else min(self._rule(position), room)

        has_rest = any("rest" in self.terms[other]["share"] for other in deducted)
        left = self._total(base) - sum(self.captured[other] for other in deducted)
        left = left if has_rest else min(left, self.amounts[base])
        left = max(0, left - sum(self.given[other] for other in listed) - sum(self.amounts[other] for other in earlier))
        amount = left if "rest" in share else self._lacking(position)
        if has_rest and not listed and position not in self.released:  # What stays on hold must still add up.
            amount = max(amount, min(self.held[position], left - sum(self.held[other] for other in deducted if other > position)))
        return min(amount, left)


def at_creation(terms: list[Json]) -> Sharing:
    zeros = [0] * len(terms)
    return Sharing(terms, {position: leg["amount"] for position, leg in enumerate(terms) if "share" not in leg}, zeros, zeros).run()
