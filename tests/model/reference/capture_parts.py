"""How the refund of an order is divided among its captures (docs/internals/orders.md, rule 5). Amounts here are by payment."""
import collections

from reference import flows
from reference.flows import Amounts, payments_of
from reference.state import AccountKey, Transaction


def divide(asked: Amounts, shown: dict[str, int]) -> Amounts:
    """Oldest first. If that unbalances a capture, the server's division is right if it balances all of them. `asked` is by leg."""
    oldest: Amounts = {}
    for leg, amount in asked.items():
        for payment in (payments := payments_of(leg)):
            oldest[payment] = amount if payment is payments[-1] else min(amount, payment.refundable)
            amount -= oldest[payment]
    theirs = {payment: shown.get(payment.id or "", 0) for payment in oldest}
    adds_up = all(sum(theirs[payment] for payment in payments_of(leg)) == amount for leg, amount in asked.items())
    fits = all(part <= payment.refundable for payment, part in theirs.items())
    return theirs if adds_up and fits and _is_balanced(theirs) and not _is_balanced(oldest) else oldest


def _by_capture(amounts: Amounts) -> list[collections.Counter[AccountKey]]:
    return [flows.nets({payment: amount for payment, amount in amounts.items() if payment.transaction is capture})
            for capture in {payment.transaction for payment in amounts}]


def _is_balanced(parts: Amounts) -> bool:
    paid = _by_capture({payment: payment.amount for payment in parts})
    refunded = {payment: payment.refunded + part for payment, part in parts.items()}
    passing = [key for key, net in flows.nets(refunded).items() if net == 0 and not any(nets[key] for nets in paid)]
    return not any(nets[key] for nets in _by_capture(refunded) for key in passing)


def needs_other_captures(capture: Transaction, asked: Amounts) -> bool:
    """Whether this refund of a capture would repeat, on a pass-through account, what refunds of other captures have done."""
    if not capture.follows or not any(leg.kind == "post" for leg in capture.transfers):
        return False
    own, in_all = (flows.nets(flows.paid(one, "refunded")) for one in (capture, capture.follows))
    return any(net == 0 and flows.nets(asked)[key] and own[key] * (in_all[key] - own[key]) < 0
               for key, net in flows.nets(flows.paid(capture)).items())
