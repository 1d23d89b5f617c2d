"""Payouts with `amount_mode: settle` (docs/guides/settlements.md)."""
import math
from fractions import Fraction

from patterns import Matcher
from protocol import SECOND, Json, format_time, parse_time
from reference import share_rules
from reference.state import Account, Posting, Settlement, Transfer, World

_DAY = 86400 * SECOND


def until_of(transfer: Transfer) -> int:
    return parse_time(transfer.fields["until"])


def booked(world: World, account: Account) -> list[Transfer]:
    """The account's settlements, in the order of their cuts."""
    return [transfer for transfer in world.transfers() if transfer.settlement and not transfer.transaction.decline and transfer.debit == account.key]


def cause_of(account: Account, line: Posting) -> Transfer | None:
    """The settlement of this account that the line pays or returns. All other lines are earned."""
    payout = line.transfer.payout
    return payout if payout and payout.debit == account.key else None


def covering(settlements: list[Transfer], account: Account, line: Posting) -> Transfer | None:
    return None if cause_of(account, line) else next((one for one in settlements if line.committed_at <= until_of(one)), None)


def _earned(account: Account, side: str, after: int, until: int) -> int:
    return sum(line.transfer.amount for line in account.postings
               if line.side == side and after < line.committed_at <= until and not cause_of(account, line))


def _paid(settlement: Transfer) -> int:
    """What is pending or paid, less what came back. A pending return has not come back yet."""
    if settlement.status == "pending" or settlement.transaction.committed_at is None:
        return settlement.amount
    payments = settlement.captures if settlement.kind == "hold" else [settlement]
    return sum(payment.amount - payment.refunded + sum(refund.remaining for refund in payment.refunds) for payment in payments)


def _failed(world: World, account: Account, previous: Transfer | None) -> dict[str, int]:
    """What came back since the previous settlement, by payout."""
    failed: dict[str, int] = {}
    transfers = list(world.transfers())
    for transfer in transfers[transfers.index(previous):] if previous in transfers else ():
        payout = transfer.follows and transfer.payout
        if payout and payout.debit == account.key and not transfer.transaction.decline:
            is_rejection = transfer.kind == "void" and transfer.follows in payout.transaction.transfers
            returned = {"refund": 1, "refund_reversal": -1}.get(transfer.type, 0) * transfer.amount
            change = (transfer.original or payout).amount if is_rejection else returned
            name = payout.transaction.id or ""
            failed[name] = max(0, failed.get(name, 0) + change)
    return {name: amount for name, amount in failed.items() if amount}


def evaluate(world: World, account: Account, earlier: list[Transfer], request: Transfer, available: int) -> tuple[int, Settlement]:
    """The amount that a settlement pays, and its figures. `earlier` has the account's settlements, also those of the same batch."""
    previous, until = earlier[-1] if earlier else None, until_of(request)
    after = until_of(previous) if previous else 0
    brought_forward = _earned(account, "credit", 0, after) - _earned(account, "debit", 0, after)
    brought_forward -= sum(_paid(leg) for settlement in earlier for leg in settlement.transaction.transfers)
    credits, debits = _earned(account, "credit", after, until), _earned(account, "debit", after, until)
    due, reserved = brought_forward + credits - debits, 0
    if reserve := request.fields.get("reserve"):
        recent = {side: _earned(account, side, until - reserve["days"] * _DAY, until) for side in ("debit", "credit")}
        reserved = max(0, min(due, math.floor(Fraction(reserve["rate"]) * (recent["credit"] - recent["debit"] * (reserve.get("of") == "net")))))
    gross = max(0, min(due - reserved, request.amount, available))
    fee = share_rules.amount_of(request.fields.get("fee", {}), gross)
    amount, fee = (gross - fee, fee) if gross - fee >= max(1, int(request.fields.get("min_amount", 0))) else (0, 0)
    sums = {"brought_forward": brought_forward, "credits": credits, "debits": debits, "reserved": reserved, "fee": fee,
            "carried_forward": due - reserved - amount - fee}
    return amount, Settlement(previous, sums, _failed(world, account, previous))


def add_fee_leg(payout: Transfer) -> None:
    """A fee above 0 is a second leg, which is held as one with the payout."""
    if payout.settlement and (amount := payout.settlement.sums["fee"]):
        fields = {name: value for name, value in payout.fields.items() if name not in ("amount_mode", "until", "reserve", "fee", "min_amount")}
        leg = Transfer(payout.ledger, payout.kind, payout.debit, (payout.debit[0], payout.fields["fee"]["credit_account"]), amount,
                       fields | {"name": "fee", "amount": amount})
        leg.transaction = payout.transaction
        leg.as_one = payout.as_one = payout.kind == "hold"
        payout.transaction.transfers.append(leg)


def members(transfer: Transfer, is_own_ledger: bool) -> Json:
    """What a settlement, or a transfer that follows one, adds to its document."""
    payout, settlement, reserve = transfer.payout, transfer.settlement, transfer.fields.get("reserve")
    document: Json = {"until": transfer.fields.get("until"), "settlement": None, "min_amount": transfer.fields.get("min_amount"),
                      "reserve": reserve and {"days": reserve["days"], "rate": Matcher(reserve["rate"], lambda rate: rate is not None
                                                                                       and Fraction(rate) == Fraction(reserve["rate"]))}}
    if not transfer.transaction.decline:
        document["of_settlement"] = payout.transaction.id if payout and payout is not transfer else None
    if settlement and is_own_ledger and not transfer.transaction.decline:
        previous = settlement.previous
        failed = sorted((name, str(amount)) for name, amount in settlement.failed.items())  # The voids of one batch have no order.
        document["settlement"] = {name: str(amount) for name, amount in settlement.sums.items()} | {
            "previous": previous and previous.transaction.id, "after": previous and format_time(until_of(previous)),
            "until": transfer.fields["until"],
            "failed": Matcher(str(failed), lambda found: sorted((one["id"], one["amount"]) for one in found or ()) == failed)}
    return document


def rejects(kind: str, target: Transfer, fields: Json) -> bool:
    """A payout is paid in full or not at all. With a fee, an amount includes it, and no leg can be listed."""
    if not (target.settles and target.kind == "hold") or target.transaction.decline:
        return False
    whole = sum(leg.amount for leg in target.transaction.transfers)
    is_partial = fields.get("amount", whole) != whole or "final" in fields or "over_capture" in fields
    is_partial = is_partial or any(int(amount) != target.amount for amount in fields.get("transfers", {}).values())
    return kind == "adjust" or (kind == "post" and (is_partial or (target.as_one and "transfers" in fields)))
