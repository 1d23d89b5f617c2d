"""Sums over the legs of a transaction: its total, what it keeps pending, and the ways to scale it."""
import collections
from collections.abc import Iterable

from reference.state import AccountKey, Transfer, World

Amounts = dict[Transfer, int]  # An amount for each leg.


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


def total(world: World, amounts: Amounts, asset: str, paid: Amounts | None = None) -> int:
    """With `paid`, only the net payers of those amounts count."""
    in_asset = nets({leg: amount for leg, amount in amounts.items() if asset_of(world, leg) == asset})
    return sum(max(0, in_asset[account]) for account, net in nets(paid or amounts).items() if net > 0)


def is_rounding(world: World, left: Amounts, scaled: Amounts, part: int, whole: int, paid: Amounts | None) -> bool:
    """Whether each leg, each account's net and each asset's total is its exact share, rounded up or down."""
    before, after = nets(left), nets(scaled)
    pairs = [(left[leg], scaled[leg]) for leg in left] + [(before[key], after[key]) for key in before]
    pairs += [(total(world, left, asset, paid), total(world, scaled, asset, paid)) for asset in {asset_of(world, leg) for leg in left}]
    return all(abs(amount * part - share * whole) < whole for amount, share in pairs)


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


def pending_changes(transfers: list[Transfer]) -> Iterable[tuple[AccountKey, str, int]]:
    """How legs that are held as one, or changes of them, change the pending total of each side of their accounts."""
    if not transfers[0].as_one:
        return
    holds = {transfer: transfer if transfer.kind == "hold" else transfer.follows for transfer in transfers}
    first = holds[transfers[0]]
    assert first is not None
    held = {leg: leg.remaining for leg in first.transaction.transfers}
    before, after = nets(held), nets(held | {hold: hold.remaining + hold_change(transfer) for transfer, hold in holds.items() if hold})
    for key in after:
        yield key, "debit", max(0, after[key]) - max(0, before[key])
        yield key, "credit", max(0, -after[key]) - max(0, -before[key])
