"""New transactions whose legs have sources, names or shares, and later draws from their sources (docs/guides/orders.md)."""
import collections
from collections.abc import Callable

from protocol import Json, Request
from reference import flows, rules, share_rules, transfers
from reference.outcome import Expected, Observed, problem
from reference.state import AccountKey, Decline, Ledger, Source, Transaction, Transfer, World
from reference.writes import Write

_Wanted = list[tuple[list[Transfer], int]]  # The legs of each share, and the amount that they are to have together.


def post(world: World, ledger: Ledger, request: Request, seen: Observed) -> Expected:
    """A new transaction. Those with sources name only accounts of their own ledger."""
    body = request.body or {}
    if all(leg.keys().isdisjoint(("sources", "name", "share")) for leg in body["transfers"]):
        return transfers.post(world, ledger, request, seen)
    if ledger.created_with["placement"] == "spread" and seen.code == "sources_on_several_shards" and "sources" in str(body):
        return problem(422, "sources_on_several_shards")
    legs = transfers.legs_of(body, ledger.id)
    return Write(world, ledger, request, seen).run(("sources", legs, body.get("pending")), lambda: _draw(world, ledger, body, legs))


def _available(world: World) -> collections.Counter[AccountKey]:
    return collections.Counter({account.key: rules.net_credit(account.totals) for account in world.accounts()})


def _drawable(world: World, leg: Transfer, funds: int) -> int:
    """How much a source that has these funds can give. They are negative if it is overdrawn."""
    reach, account = leg.source.reach if leg.source else "balance", world.account(leg.debit)
    return rules.TOTAL_MAX if reach == "unlimited" else max(0, funds + (rules.debit_overdraft(account) if account and reach == "overdraft" else 0))


def _parts(ledger: Ledger, leg: Json, position: int) -> list[Transfer]:
    """A transfer of 0 for each source of a leg, or for its debit account."""
    fields = leg | {"amount": 0}
    parts = []
    for rank, given in enumerate(leg.get("sources") or [{"account": leg["debit_account"]}]):
        parts.append(transfers.new_transfer(ledger, fields | {"debit_account": given["account"]}))
        parts[-1].position, parts[-1].unbooked = position, leg["amount"] == 0
        if "sources" in leg:
            reach = next((name for name in ("overdraft", "unlimited") if given.get(name)), "balance")
            parts[-1].source = Source(position, rank, int(given["max"]) if "max" in given else None, reach)
    return parts


def _draw(world: World, ledger: Ledger, body: Json, terms: list[Json]) -> Transaction | Expected:
    left, sharing = _available(world), share_rules.at_creation(terms)
    booked: list[Transfer] = []
    standby: list[Transfer] = []
    decline = None
    for position, amount in sharing.amounts.items():
        if position in sharing.too_small:
            decline = decline or Decline("shares_exceed_amount", leg=len(booked))
        parts, owed = _parts(ledger, terms[position] | {"amount": amount}, position), amount
        for part in parts:
            part.amount = part.within_max(0, min(owed, _drawable(world, part, left[part.debit]))) if part.source else owed
            is_missing = bool(amount and part.source and part.source.reach != "unlimited" and part.debit not in left)
            code = "debit_account_not_found" if is_missing else "insufficient_funds" if part.amount < owed and part is parts[-1] else None
            if code:  # The record has the parts of the earlier sources, and then the shortfall.
                part.amount = owed or booked.pop().amount  # A missing source that was not needed takes the place of the last part.
                decline = decline or Decline(code, leg=len(booked))
            part.fields["amount"], owed = part.amount, owed - part.amount
            (booked if part.amount else standby).append(part)
            if is_missing:
                break
            if part.debit in left:
                left[part.debit] -= part.amount
        if amount:
            left[booked[-1].credit] += amount if body.get("pending") or not terms[position].get("pending") else 0
    for transfer in booked + standby:
        transfer.as_one = bool(body.get("pending")) and (len(booked) > 1 or 0 in sharing.amounts.values())
    standby = [transfer for transfer in standby if transfer.kind == "hold"]
    if any(not leg.ledgers <= {name for other in booked for name in other.ledgers} for leg in standby):
        return problem(400, "invalid_field")
    return Transaction(ledger.id, body.get("id"), None, booked, decline, is_derived=True, standby=standby, terms=terms)


def of_share(first: Transfer, holds: list[Transfer]) -> list[Transfer]:
    """The legs of one share, in the order of their sources."""
    ranks = {leg: leg.source.rank for leg in holds if leg.source and first.source and leg.source.share == first.source.share}
    return sorted(ranks, key=ranks.__getitem__) or [first]


def _funds(world: World, wanted: _Wanted) -> collections.Counter[AccountKey]:
    """What each source can pay in all: its balance without this order, with the credits of earlier legs, less the legs that have no choice."""
    left, held = _available(world), {leg: 0 if leg.as_if_open else leg.remaining for legs, _ in wanted for leg in legs}
    left.update(+flows.nets({leg: amount for leg, amount in held.items() if leg.as_one}))
    for leg, amount in held.items():
        left[leg.debit] += 0 if leg.as_one else amount
    for n, ((leg, *_), amount) in enumerate(wanted):
        left[leg.debit] -= 0 if leg.source else amount
        if leg.as_one and any(later.source and later.debit == leg.credit for legs, _ in wanted[n + 1:] for later in legs):
            left[leg.credit] += amount
    return left


def can_raise(world: World, asked: flows.Amounts, fields: Json) -> bool:
    """Whether the source of each hold can give that hold's own amount."""
    kept = [([leg], max(amount, leg.remaining * ("final" in fields))) for leg, amount in asked.items() if leg.kind == "hold"]
    return draw_again(world, kept, "force" in fields) is not None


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
        take(legs, amount, lambda leg: min(leg.remaining, _drawable(world, leg, left[leg.debit])) if leg.debit in funded else leg.remaining)
        take(legs, amount, lambda leg: leg.remaining - drawn[leg])
    for legs, amount in wanted:
        take(legs, amount, lambda leg: _drawable(world, leg, left[leg.debit]) * leg.can_be_held)
        take(legs[::-1], amount, lambda leg: amount if force and leg.can_be_held else 0)
    return drawn if sum(drawn.values()) == sum(amount for _, amount in wanted) else None
