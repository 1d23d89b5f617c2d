"""An advice that captures an order gives the same amounts before and after the order has ended (docs/internals/orders.md, rule 20)."""
import contextlib
from collections.abc import Iterator

from protocol import Json
from reference.state import Transaction


def may_be_late(order: Transaction, kind: str, fields: Json) -> bool:
    first = order.transfers[0]
    return kind == "post" and "advice" in fields and first.payment is None and first.payout is None


@contextlib.contextmanager
def as_if_open(order: Transaction) -> Iterator[None]:
    """Meanwhile, legs hold again what they released: those that expired, and all if the order has ended. An expiry revives no voided leg."""
    is_open = any(leg.status == "pending" for leg in order.legs)
    cancelled = ("voided",) if any(leg.status == "expired" for leg in order.legs) else ()
    ended = [leg for leg in order.legs if leg.has_ended and leg.status not in cancelled and (leg.status == "expired" or not is_open)]
    for leg in ended:
        leg.remaining, leg.as_if_open = leg.uncaptured, True
    try:
        yield
    finally:
        for leg in ended:
            leg.remaining, leg.as_if_open = 0, False
