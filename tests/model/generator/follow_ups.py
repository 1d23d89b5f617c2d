"""Actions that capture, void or refund earlier transfers."""
from collections.abc import Callable, Iterator

from generator.chooser import AMOUNT_MAX, Chooser
from protocol import Json, Request
from reference.state import Transfer


def some_target(choose: Chooser, fits: Callable[[Transfer], bool]) -> Transfer | None:
    """Mostly a transfer that fits and is still open; sometimes one that is used up, or of the wrong kind."""
    # The model predicts only the requests to a declared order that carts.py makes.
    transfers = [transfer for transfer in choose.world.transfers() if transfer.id and not (transfer.customer and "advice" in choose.features)]
    fitting = [transfer for transfer in transfers if fits(transfer) and transfer.status != "refused"]
    still_open = [t for t in fitting if t.status in ("pending", "planned") or (t.kind in ("move", "post", "reverse") and t.refundable)]
    choices = transfers if choose.uses("mistakes", 0.15) else still_open if choose.chance(0.75) else fitting
    return choose.pick(choices[-6:]) if choices else None


def _request(choose: Chooser, target: Transfer, verb: str, body: Json, needs_id: bool) -> Iterator[Request]:
    name = choose.id_in_path(target.id or "")
    path = f"/{target.ledger}/transfers/{name}/{verb}"
    body |= choose.texts() if choose.chance(0.5) else {}
    if name is None:
        return
    if needs_id or not choose.uses("no_ids", 0.6):
        yield Request("POST", path, {"id": choose.new_id(choose.world.ledgers[target.ledger])} | body)
        return
    yield Request("POST", path, body, choose.new_label())
    if choose.uses("repeats", 0.4):
        yield Request("POST", path, body | choose.pick(({}, {"code": "again"})), choose.new_label())


def some_part(choose: Chooser, left: int) -> str:
    return str(min(AMOUNT_MAX, max(1, choose.pick((1, left // 3, left // 2, left, left + 1)))))


def capture(choose: Chooser, hold: Transfer | None = None) -> Iterator[Request]:
    if hold := hold or some_target(choose, lambda transfer: transfer.kind == "hold"):
        part = {"amount": some_part(choose, hold.remaining)}
        body: Json = choose.pick(({}, part, part | {"final": False}))
        if choose.uses("orders", 0.2):
            body |= {"amount": str(hold.remaining + choose.pick((1, 20, 100))), "over_capture": True} | choose.force()
        body |= choose.advice() if body else {}
        yield from _request(choose, hold, "post", body | choose.dates(choose.world.ledgers[hold.ledger]), "final" in body or "advice" in body)


def void(choose: Chooser, target: Transfer | None = None) -> Iterator[Request]:
    if target := target or some_target(choose, lambda transfer: transfer.kind in ("hold", "plan")):
        yield from _request(choose, target, "void", {}, needs_id=False)


def refund_dates(choose: Chooser, payment: Transfer) -> Json:
    return choose.dates(choose.world.ledgers[payment.ledger], near=choose.world.day_of(payment, payment.ledger))


def refund(choose: Chooser) -> Iterator[Request]:
    if payment := some_target(choose, lambda transfer: transfer.kind in ("move", "post") or (transfer.captured > 0 and choose.chance(0.3))
                              or (transfer.kind == "reverse" and choose.uses("orders", 0.5))):
        part = {"amount": some_part(choose, payment.refundable)}
        body: Json = choose.pick(({}, {}, part, part, {"rest": True}))
        body |= {} if "rest" in body else pending_refund(choose)
        yield from _request(choose, payment, "reverse", body | refund_dates(choose, payment) | choose.force(), needs_id=bool(body))


def pending_refund(choose: Chooser) -> Json:
    if not choose.uses("orders", 0.25):
        return {}
    return {"pending": True} | ({"timeout_seconds": 1} if choose.uses("expiry", 0.3) else choose.pick(({}, {"timeout_seconds": 86400})))


def adjustment(choose: Chooser, held: int) -> Json:
    amount: Json = {"amount": str(max(1, held + choose.pick((-held // 2, -1, 0, 1, 20, 100))))}
    timeout: Json = {"timeout_seconds": 1 if choose.uses("expiry", 0.3) else choose.pick((0, 3600))}
    expected = {"expected_amount": str(held + choose.pick((0, 0, 1)))} if choose.chance(0.3) else {}
    return choose.pick((amount, amount, timeout, amount | timeout)) | expected


def adjust(choose: Chooser, hold: Transfer | None = None) -> Iterator[Request]:
    if hold := hold or some_target(choose, lambda transfer: transfer.kind == "hold"):
        yield from _request(choose, hold, "adjust", adjustment(choose, hold.remaining), needs_id=True)


def refund_transaction(choose: Chooser) -> Iterator[Request]:
    several = choose.chance(0.8)
    target = some_target(choose, lambda transfer: transfer.kind == "move" and (len(transfer.transaction.transfers) > 1) == several)
    name = target and choose.id_in_path(target.transaction.id or "")
    if not target or not name:
        return
    body: Json = {"id": choose.new_id(choose.world.ledgers[target.ledger])} | refund_dates(choose, target) | choose.texts()
    if "{" not in name and choose.chance(0.6):
        amounts = {leg.id: choose.pick(("0", some_part(choose, leg.refundable))) for leg in target.transaction.transfers if choose.chance(0.6)}
        body |= {"transfers": amounts} if amounts else {}
    yield Request("POST", f"/{target.ledger}/transactions/{name}/reverse", body)
