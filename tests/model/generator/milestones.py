"""An order whose captures have different proportions, and are refunded both together and one by one."""
from collections.abc import Iterator

from generator import orders
from generator.chooser import Chooser
from protocol import Json, Request
from reference import flows


def job(choose: Chooser) -> Iterator[Request]:
    ledger = choose.ledger()
    for account in ("client", "escrow", "worker", "commission"):
        yield Request("POST", f"/{ledger.id}/accounts", {"id": account, "asset": choose.assets[0]})
    fee: Json = {"of": "work", "rate": "1/10", choose.pick(("min", "fixed", "max")): "25"}
    name = choose.new_id(ledger)
    yield Request("POST", f"/{ledger.id}/transactions", {"id": name, "pending": True, "transfers": [
        {"name": "work", "debit_account": "client", "credit_account": "escrow", "amount": "600"},
        {"name": "fee", "debit_account": "escrow", "credit_account": "commission", "share": fee},
        {"name": "net", "debit_account": "escrow", "credit_account": "worker", "share": {"of": "work", "rest": True}}]})
    order = ledger.transactions.get(name)
    if not order or not order.transfers or order.decline:
        return
    for _ in range(choose.pick((2, 3))):
        yield orders.request(choose, order, "post", {"amount": choose.pick(("40", "99", "200")), "final": False})
    captures = [payment.transaction for payment in flows.payments_of(order.transfers[0])]
    by_leg = {"transfers": {"work": "50", "net": "50"}, "others": "none"}
    yield orders.request(choose, order, "reverse", choose.pick(({"amount": "41"}, {"amount": "77"}, {"amount": "130"}, by_leg)))
    for _ in range(3):
        yield from orders.refund(choose, choose.pick([order, *captures]))
