"""Legs that draw from several accounts (docs/guides/orders.md, "Pay from several sources")."""
import collections
from collections.abc import Callable

from protocol import Json, Request
from reference import flows, rules, transfers
from reference.outcome import Expected, Observed, problem
from reference.state import AccountKey, Decline, Ledger, Source, Transaction, Transfer, World
from reference.writes import Write

_Wanted = list[tuple[list[Transfer], int]]  # The legs of each share, and the amount that they are to have together.


def post(world: World, ledger: Ledger, request: Request, seen: Observed) -> Expected:
    """A new transaction. Those with sources name only accounts of their own ledger."""
    body = request.body or {}
    if not any("sources" in leg for leg in body["transfers"]):
        return transfers.post(world, ledger, request, seen)
    if ledger.created_with["placement"] == "spread" and seen.code == "sources_on_several_shards":
        return problem(422, "sources_on_several_shards")
    legs = transfers.legs_of(body, ledger.id)
    return Write(world, ledger, request, seen).run(("sources", legs, body.get("pending")), lambda: _draw(world, ledger, body, legs))


def _available(world: World) -> collections.Counter[AccountKey]:
    return collections.Counter({account.key: rules.net_credit(account.totals) for account in world.accounts()})


def _draw(world: World, ledger: Ledger, body: Json, legs: list[Json]) -> Transaction:
    left = _available(world)
    booked: list[Transfer] = []
    standby: list[Transfer] = []
    decline = None
    for share, leg in enumerate(legs):
        owed = leg["amount"]
        for rank, given in enumerate(leg.get("sources", ())):
            key, source = (ledger.id, given["account"]), Source(share, rank, int(given["max"]) if "max" in given else None)
            amount = min(owed, int(given.get("max", owed)), max(0, left[key]))
            is_short = amount < owed and rank == len(leg["sources"]) - 1
            code = "debit_account_not_found" if key not in left else "insufficient_funds" if is_short else None
            if code:  # The record has the parts of the earlier sources, and then the shortfall.
                amount = owed or booked.pop().amount  # A missing source that was not needed takes the place of the last part.
                decline = decline or Decline(code, leg=len(booked))
            part = transfers.new_transfer(ledger, leg | {"debit_account": key[1], "amount": amount})
            part.source = source
            (booked if amount else standby).append(part)
            if key not in left:
                break
            left[key], owed = left[key] - amount, owed - amount
        if "sources" not in leg:
            booked.append(transfers.new_transfer(ledger, leg))
            if booked[-1].debit in left:
                left[booked[-1].debit] -= owed
        left[booked[-1].credit] += leg["amount"] if body.get("pending") or not leg.get("pending") else 0
    for transfer in booked + standby:
        transfer.as_one = bool(body.get("pending")) and len(booked) > 1
    standby = [transfer for transfer in standby if transfer.kind == "hold"]
    return Transaction(ledger.id, body.get("id"), None, booked, decline, is_derived=True, standby=standby)


def of_share(first: Transfer, holds: list[Transfer]) -> list[Transfer]:
    """The legs of one share, in the order of their sources."""
    ranks = {leg: leg.source.rank for leg in holds if leg.source and first.source and leg.source.share == first.source.share}
    return sorted(ranks, key=ranks.__getitem__) or [first]


def _funds(world: World, wanted: _Wanted) -> collections.Counter[AccountKey]:
    """What each source can pay in all: its balance without this order, with the credits of earlier legs, less the legs that have no choice."""
    left, held = _available(world), {leg: leg.remaining for legs, _ in wanted for leg in legs}
    left.update(+flows.nets({leg: amount for leg, amount in held.items() if leg.as_one}))
    for leg, amount in held.items():
        left[leg.debit] += 0 if leg.as_one else amount
    for n, ((leg, *_), amount) in enumerate(wanted):
        left[leg.debit] -= 0 if leg.source else amount
        if leg.as_one and any(later.source and later.debit == leg.credit for legs, _ in wanted[n + 1:] for later in legs):
            left[leg.credit] += amount
    return left


def draw_again(world: World, wanted: _Wanted, force: bool) -> flows.Amounts | None:
    """Splits each amount over its legs: first what they hold, then what their sources can add. None if the sources do not have enough."""
    left = _funds(world, wanted)
    drawn = {leg: 0 if leg.source else amount for legs, amount in wanted for leg in legs}
    funded = {leg.credit for leg in drawn if leg.as_one}

    def take(legs: list[Transfer], amount: int, most: Callable[[Transfer], int]) -> None:
        for leg in legs:
            more = leg.within_max(drawn[leg], min(amount - sum(drawn[one] for one in legs), max(0, most(leg))))
            drawn[leg] += more
            left[leg.debit] -= more

    for legs, amount in wanted:
        # A source that another leg funds can have less than it holds, when that leg shrinks.
        take(legs, amount, lambda leg: min(leg.remaining, left[leg.debit]) if leg.debit in funded else leg.remaining)
        take(legs, amount, lambda leg: leg.remaining - drawn[leg])
    for legs, amount in wanted:
        take(legs, amount, lambda leg: left[leg.debit] * leg.can_be_held)
        take(legs[::-1], amount, lambda leg: amount if force and leg.can_be_held else 0)
    return drawn if sum(drawn.values()) == sum(amount for _, amount in wanted) else None
