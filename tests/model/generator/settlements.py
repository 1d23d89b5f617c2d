"""Payouts, and the reports that the bank paid, rejected or returned them."""
from collections.abc import Iterator

from generator import follow_ups, orders
from generator.chooser import Chooser
from generator.payments import between, some_account
from protocol import Json, Request
from reference.state import AccountKey, Ledger


def _seller(choose: Chooser, ledger: Ledger) -> AccountKey:
    """Mostly an account that was settled before."""
    settled = [transfer.debit for transfer in choose.world.transfers() if transfer.settlement and transfer.ledger == ledger.id]
    return choose.pick(settled) if settled and choose.chance(0.75) else (ledger.id, some_account(choose, ledger, None)[1])


def _fields(choose: Chooser, ledger: Ledger, seller: AccountKey) -> Json | None:
    """The cut is at the commit time of a recent transaction, or just before it."""
    recent = [name for name, transaction in ledger.transactions.items() if transaction.committed_at and "@" not in name][-4:]
    if not recent:
        return None
    until = f"{{{choose.pick(('at', 'at', 'at', 'before'))} {recent[-1] if choose.chance(0.6) else choose.pick(recent)}}}"
    fields = between(ledger, seller, some_account(choose, ledger, seller), choose.pick((10**6, 10**6, 10**6, 12)))
    fields |= {"amount_mode": "settle", "until": until} | ({"pending": True} if choose.chance(0.65) else {})
    fields |= {"reserve": {"rate": choose.pick(("10/100", "1/3", "1/1")), "days": choose.pick((1, 30))}} if choose.chance(0.35) else {}
    return fields | choose.texts() | (choose.dates(ledger) if choose.chance(0.3) else {})


def _sale(choose: Chooser, ledger: Ledger, seller: AccountKey) -> Request:
    fields = between(ledger, some_account(choose, ledger, seller), seller, choose.pick((10, 37, 256))) | choose.dates(ledger)
    return Request("POST", f"/{ledger.id}/transfers", {"id": choose.new_id(ledger)} | fields)


def settle(choose: Chooser) -> Iterator[Request]:
    ledger = choose.ledger()
    seller = _seller(choose, ledger)
    for _ in range(choose.pick((1, 1, 2))):
        yield from (_sale(choose, ledger, seller) for _ in range(choose.pick((0, 1, 2))))
        if fields := _fields(choose, ledger, seller):
            yield Request("POST", f"/{ledger.id}/transfers", {"id": choose.new_id(ledger)} | fields)
        for _ in range(choose.pick((0, 1, 2))):
            yield from report(choose)


def settle_in_batch(choose: Chooser) -> Iterator[Request]:
    """Two items may settle the same account, and a payment may take its money meanwhile."""
    ledger = choose.ledger()
    sellers = [_seller(choose, ledger) for _ in range(choose.pick((1, 2, 3)))]
    items = [fields for seller in sellers if (fields := _fields(choose, ledger, seller))]
    items += [between(ledger, sellers[0], some_account(choose, ledger, sellers[0]), 5)] if choose.chance(0.3) else []
    names: list[str] = []
    for _ in items:
        names.append(choose.new_id(ledger, names))
    if items:
        yield Request("POST", f"/{ledger.id}/transfers/batch", {"transfers": [{"id": name} | item for name, item in zip(names, items)]})


def report(choose: Chooser) -> Iterator[Request]:
    """Acts on a payout or on one of its returns, by its own id."""
    target = follow_ups.some_target(choose, lambda transfer: (transfer.original or transfer).settles and transfer.kind != "void")
    if target is None or "@" in (target.id or "@"):
        return
    ledger = choose.world.ledgers[target.ledger]
    if target.status == "pending" and choose.chance(0.85):
        collection, name = choose.pick((("transfers", target.id), ("transactions", target.transaction.id)))
        yield Request("POST", f"/{ledger.id}/{collection}/{name}/{choose.pick(('post', 'post', 'void'))}", {"id": choose.new_id(ledger)})
    else:
        yield from (choose.pick((orders.capture, orders.adjust)) if target.status == "pending" else orders.refund)(choose, target.transaction)
