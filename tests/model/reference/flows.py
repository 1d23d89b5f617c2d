"""Sums over the legs of a transaction: its total, and what it keeps pending."""
import collections
import copy
import itertools
from collections.abc import Callable, Iterable

from reference import payers
from reference.state import AccountKey, Transaction, Transfer, World

Amounts = dict[Transfer, int]  # An amount for each leg.
CUSTOMER_SIGNS: dict[str | None, int] = {"pays": 1, "receives": -1, "none": 0}


def asset_of(world: World, leg: Transfer) -> str:
    account = world.account(leg.debit)
    return account.asset if account else ""


def nets(amounts: Amounts) -> collections.Counter[AccountKey]:
    """What each account pays, less what it receives."""
    paid: collections.Counter[AccountKey] = collections.Counter()
    for leg, amount in amounts.items():
        paid[leg.debit] += amount
        paid[leg.credit] -= amount
    return paid


def payments_of(leg: Transfer) -> list[Transfer]:
    """What moved money for a leg: the leg itself, or its captures."""
    if leg.status == "refused" or (leg.settles and leg.amount == 0):
        return []
    return [leg] if leg.kind in ("move", "post", "reverse") else leg.captures


def paid(order: Transaction, figure: str = "amount") -> Amounts:
    """The `amount`, `refunded` or `refundable` of the payments of each leg."""
    if figure == "refundable":
        refunded = paid(order, "refunded")
        return {leg: max(0, amount - refunded[leg]) for leg, amount in paid(order).items()}
    return {leg: sum(getattr(payment, figure) for payment in payments_of(leg)) for leg in order.legs}


def refund_cap(order: Transaction, total: Callable[[Amounts], int]) -> int:
    """Once a leg is refunded beyond its payment, the payers get back only what they lack in total."""
    captured, refunded = paid(order), paid(order, "refunded")
    return max(0, total(captured) - total(refunded)) if any(refunded[leg] > captured[leg] for leg in captured) else 2**192


def as_created(order: Transaction) -> Amounts:
    return {leg: leg.amount * (leg.kind != "adjust") for leg in order.legs}


class Flow:
    """Measures parts of an order by what its payers pay. The payers have a net outflow in `basis`. All sources of a leg count as one account."""

    def __init__(self, world: World, order: Transaction, basis: Amounts, by_net: bool = False) -> None:
        """An order with shares has payers whatever its amounts are, unless `by_net` is set."""
        self.world = world
        self._asset = asset_of(world, order.transfers[0])
        self._pays_for: dict[Transfer, AccountKey] = {}
        self._groups: dict[AccountKey, frozenset[AccountKey]] = {}
        self.sponsors: set[AccountKey] = set()
        self._payers: list[frozenset[AccountKey]] = []
        self._order, self._returns_money = order, payers.returns_money(order)
        self.left_out: set[frozenset[AccountKey]] = set()  # See `counted`.
        if order.transfers[0].customer:
            return
        if (accounts := payers.of_order(order)) is not None:
            self._payers = list(+self.nets(basis)) if by_net else [self._group(key) for key in accounts]
        elif (accounts := payers.of_follow_up(order)) is not None:
            self._inherit(accounts, as_created(order))
        else:
            self._find_net_payers(order, basis)

    def _inherit(self, accounts: set[AccountKey], amounts: Amounts) -> None:
        """In an asset in which those accounts pay nothing, the net payers count."""
        for asset in {asset_of(self.world, leg) for leg in amounts}:
            nets = self.nets({leg: amount for leg, amount in amounts.items() if asset_of(self.world, leg) == asset})
            groups = [group for group in nets if group <= accounts]
            self._payers += groups if sum(nets[group] for group in groups) > 0 else list(+nets)

    def _find_net_payers(self, order: Transaction, basis: Amounts) -> None:
        legs, unbooked = order.transfers + order.standby, [leg for leg in order.standby if leg.unbooked]
        sourced = [leg for leg in legs if leg.source and leg not in unbooked] if any(leg.kind == "hold" for leg in order.transfers) else []
        self._merge(sourced)
        # A standby payer was no account of the order as it was created, so it pays in the name of the other sources.
        booked = {leg.source.share: leg.debit for leg in order.transfers if leg.source}
        nets = self.nets(as_created(order))
        self._pays_for = {leg: booked[leg.source.share] for leg in order.standby
                          if leg in sourced and leg.source and nets[self._group(leg.debit)] > 0}
        # A leg of 0 is a payer of its own, unless it only passes money on.
        late = {leg: ("", str(leg.id)) for leg in unbooked if nets[self._group(leg.debit)] > 0 or all(other.credit != leg.debit for other in legs)}
        self._pays_for |= late
        self._merge(sourced)
        self._payers = [group for group, net in self.nets(basis).items() if net > 0 and group.isdisjoint(late.values())]
        self._payers += [self._group(key) for key in late.values()]
        credited = {leg.credit for leg, amount in basis.items() if amount} | {leg.credit for leg in unbooked}
        # Sources that receive nothing are payers, even if their group is not.
        self.sponsors = {leg.debit for leg in sourced if self._group(self._pays_for.get(leg, leg.debit)) not in self._payers} - credited

    def without_sponsors(self) -> "Flow":
        flow = copy.copy(self)
        flow.sponsors = set()
        return flow

    def _merge(self, legs: list[Transfer]) -> None:
        self._groups = {}
        drawn = [(leg.source.share, self._pays_for.get(leg, leg.debit)) for leg in legs if leg.source]
        for share in dict(drawn):
            group = frozenset(member for other, key in drawn if other == share for member in self._group(key))
            self._groups |= dict.fromkeys(group, group)

    def _group(self, key: AccountKey) -> frozenset[AccountKey]:
        return self._groups.get(key, frozenset([key]))

    def nets(self, amounts: Amounts) -> collections.Counter[frozenset[AccountKey]]:
        sums: collections.Counter[frozenset[AccountKey]] = collections.Counter()
        for leg, amount in amounts.items():
            debit, credit = payers.ends(leg)
            sums[self._group(self._pays_for.get(leg, debit))] += amount
            sums[self._group(credit)] -= amount
        return sums

    def signed_total(self, amounts: Amounts, asset: str | None = None) -> int:
        in_asset = {leg: amount for leg, amount in amounts.items() if asset_of(self.world, leg) == (asset or self._asset)}
        if self._order.transfers[0].customer:
            return sum(CUSTOMER_SIGNS[leg.customer] * amount for leg, amount in in_asset.items())
        nets = self.nets(in_asset)
        total = sum(nets[payer] for payer in self._payers) + sum(amount for leg, amount in in_asset.items() if leg.debit in self.sponsors)
        return total - sum(net for party, net in self.party_nets(amounts, asset).items() if party in self.left_out) if self.left_out else total

    def total(self, amounts: Amounts, asset: str | None = None) -> int:
        return max(0, self.signed_total(amounts, asset))

    def party_of(self, leg: Transfer, side: str) -> frozenset[AccountKey] | None:
        """The payer of the first order on that side of the leg, if there is one. The sources of a leg are one party."""
        debit, credit = payers.ends(leg)
        key = self._pays_for.get(leg, debit) if side == "debit" else credit
        if (self._group(key) in self._payers or key in self.sponsors) == self._returns_money:
            return None
        root = (leg.original or leg).transaction
        shares = [{one.debit for one in root.transfers + root.standby if one.source and one.source.share == n} for n in range(len(root.terms))]
        if has_rules := payers.of_order(root) is not None:
            shares = [{(root.ledger, source["account"]) for source in term.get("sources", ())} for term in root.terms]
        party = set(self._group(key))
        for sources in shares * len(shares) if root is self._order or has_rules else ():
            party |= sources if party & sources else set()
        return frozenset(party)

    def party_nets(self, amounts: Amounts, asset: str | None = None) -> collections.Counter[frozenset[AccountKey]]:
        """What each payer of the first order pays, or gets back."""
        sums: collections.Counter[frozenset[AccountKey]] = collections.Counter()
        for (leg, amount), side in itertools.product(amounts.items(), ("debit", "credit")):
            if asset_of(self.world, leg) == (asset or self._asset) and (party := self.party_of(leg, side)):
                sums[party] += amount if (side == "debit") != self._returns_money else -amount
        return sums

    def counted(self, amounts: Amounts, asset: str | None = None) -> "Flow":
        """If one payer alone exceeds the total of these amounts, the payers with the opposite sign do not count (rule 15)."""
        flow, nets = copy.copy(self), self.party_nets(amounts, asset)
        if not self._order.transfers[0].customer and max(nets.values(), default=0) > nets.total() > 0:
            flow.left_out = set(-nets)
        return flow

    def reported(self, amounts: Amounts, asset: str | None = None) -> int:
        return self.counted(amounts, asset).total(amounts, asset)

    def highest_net(self, amounts: Amounts) -> int:
        return 0 if self._order.transfers[0].customer else max(self.party_nets(amounts).values(), default=0)


def of_holds(world: World, order: Transaction) -> Flow:
    return Flow(world, order, {leg: leg.amount for leg in order.legs if leg.kind == "hold"})


def of_payments(world: World, order: Transaction) -> Flow:
    """If the payers have paid nothing and hold nothing, the net payers of what was captured take their place."""
    flow = Flow(world, order, as_created(order))
    return flow if flow.total(paid(order)) or flow.total({leg: leg.remaining for leg in order.legs}) else Flow(world, order, paid(order), True)


def hold_change(transfer: Transfer) -> int:
    """By how much it raises what its hold has."""
    hold = transfer.follows
    if transfer.kind == "hold":
        return transfer.amount
    if hold is None or hold.kind != "hold" or transfer.kind == "reverse":
        return 0
    if transfer.kind == "adjust":
        return transfer.amount - hold.remaining if transfer.amount else 0
    return -min(transfer.amount, hold.remaining) if transfer.fields.get("final") is False else -hold.remaining


def is_checked_on_net(world: World, transfers: list[Transfer]) -> bool:
    return transfers[0].as_one or (world.has_orders and len(transfers) > 1 and transfers[0].kind == "reverse")


def pending_changes(transfers: list[Transfer]) -> Iterable[tuple[AccountKey, str, int]]:
    """How legs that are held as one, or changes of them, change the pending total of each side of their accounts."""
    if not transfers[0].as_one:
        return
    holds = {transfer: transfer if transfer.kind == "hold" else transfer.follows for transfer in transfers}
    first = holds[transfers[0]]
    assert first is not None
    held = {leg: leg.remaining for leg in first.transaction.legs}
    before, after = nets(held), nets(held | {hold: hold.remaining + hold_change(transfer) for transfer, hold in holds.items() if hold})
    for key in after:
        yield key, "debit", max(0, after[key]) - max(0, before[key])
        yield key, "credit", max(0, -after[key]) - max(0, -before[key])
