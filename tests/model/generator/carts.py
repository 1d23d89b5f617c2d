"""An order that declares its customer, with two sellers, tax and a coupon, and the payouts of a seller."""
from collections.abc import Iterator

from generator import orders
from generator.chooser import Chooser
from protocol import Json, Request
from reference import charts, flows
from reference.state import Ledger, Transaction

_ITEMS = ("lamp", "rug", "vase")


def _share(name: str, debit: str, credit: str, share: Json) -> Json:
    return {"name": name, "debit_account": debit, "credit_account": credit, "share": share}


def _legs(choose: Chooser) -> list[Json]:
    """The lamp's money passes through an account, and the rug's seller pays its own fee."""
    fee: Json = {"rate": choose.pick(("1/10", "29/1000"))} | choose.pick(({}, {"fixed": "30"}, {"min": "45"}))
    legs = [{"name": name, "debit_account": "guest", "credit_account": credit, "amount": choose.pick(("600", "999", "4017"))}
            for name, credit in zip(_ITEMS, ("checkout", "weaver", "potter"))]
    return [*legs, _share("lamp-fee", "checkout", "takings", fee | {"of": "lamp"}),
            _share("payout", "checkout", "smith", {"of": "lamp", "rest": True}),
            _share("rug-fee", "weaver", "takings", fee | {"of": "rug"}),
            _share("tax", "guest", "excise", {"of": list(_ITEMS), "rate": choose.pick(("7/100", "19/100"))}),
            _share("coupon", "takings", "guest", {"of": ["lamp", "rug"], "amount": choose.pick(("100", "333"))})]


def _refund(choose: Chooser, ledger: Ledger, order: Transaction) -> Iterator[Request]:
    item = choose.pick(_ITEMS)
    body: Json = choose.pick(({}, {"only": [item]}, {"only": choose.random.sample(_ITEMS, 2)}, {"transfers": {item: choose.pick(("1", "250"))}}))
    body |= {"amount": choose.pick(("1", "77", "500", "5000"))} if "transfers" not in body and choose.chance(0.5) else {}
    body |= {"keep": [choose.pick(("lamp-fee", "rug-fee"))]} if choose.chance(0.3) else {}
    payers = [name for name in ledger.accounts if charts.pays_refunds(ledger, name) and ledger.accounts[name].asset == choose.assets[0]]
    body |= {"paid_by": {choose.pick(("rug", "payout", "lamp")): payers[0]}} if payers and choose.chance(0.4) else {}
    body |= {"pending": True} if choose.chance(0.25) else {}
    yield orders.request(choose, order, "reverse", body)
    refund = ledger.transactions.get(body["id"])
    if refund and not refund.decline and ("pending" in body or choose.chance(0.2)):
        yield orders.request(choose, refund, choose.pick(("post", "void")) if "pending" in body else "reverse", {})


def _pay_out(choose: Chooser, ledger: Ledger) -> Iterator[Request]:
    last = [name for name, transaction in ledger.transactions.items() if transaction.committed_at and "@" not in name][-1]
    body: Json = {"id": choose.new_id(ledger), "debit_account": "smith", "credit_account": "payee", "amount": choose.pick(("1000000", "300")),
                  "amount_mode": "settle", "until": f"{{at {last}}}"} | choose.pick(({}, {"pending": True}))
    body |= {"fee": {"credit_account": "takings", "rate": "1/100", "fixed": choose.pick(("5", "25"))}} if choose.chance(0.7) else {}
    body |= {"min_amount": choose.pick(("280", "299"))} if choose.chance(0.4) else {}
    body |= {"reserve": {"rate": "10/100", "days": 30, "of": "net"}} if choose.chance(0.5) else {}
    yield Request("POST", f"/{ledger.id}/transfers", body)
    payout = ledger.transactions.get(body["id"])
    if not payout or payout.decline or not payout.transfers or not payout.transfers[0].amount:
        return
    if "pending" in body:
        yield orders.request(choose, payout, choose.pick(("post", "post", "void")), {})
    if choose.chance(0.4):
        yield orders.request(choose, payout, "reverse", {"keep": ["fee"]} if len(payout.transfers) > 1 and choose.chance(0.5) else {})


def cart(choose: Chooser) -> Iterator[Request]:
    ledger, accounts = choose.ledger(), ("guest", "checkout", "weaver", "potter", "smith", "takings", "excise", "payee", "gesture")
    if not ledger.chart["classes"]:
        yield Request("PUT", f"/{ledger.id}/chart", {"classes": [{"match": "gesture", "type": "expense", "pays_refunds": True}]})
    yield Request("POST", f"/{ledger.id}/accounts/batch", {"accounts": [{"id": name, "asset": choose.assets[0]} for name in accounts]})
    name, customer = choose.new_id(ledger), {"pays": [*_ITEMS, "tax"], "receives": ["coupon"]}
    yield Request("POST", f"/{ledger.id}/transactions",
                  {"id": name, "customer": customer, "transfers": _legs(choose)} | choose.pick(({}, {"pending": True})))
    order = ledger.transactions.get(name)
    if not order or not order.transfers or order.decline or not order.transfers[0].customer:
        return
    if order.transfers[0].kind == "hold":
        yield orders.request(choose, order, "post", {"only": [choose.pick(_ITEMS)], "final": False})
        yield orders.request(choose, order, "post", choose.pick(({}, {}, {"only": [leg.name for leg in order.transfers[:3] if leg.remaining][:1]})))
    for payment in flows.payments_of(order.transfers[0])[:1]:
        yield Request("POST", f"/{ledger.id}/transfers/{payment.id}/reverse", {"id": choose.new_id(ledger)})
    for _ in range(4):
        yield from _refund(choose, ledger, order)
        if "settlements" in choose.features:
            yield from _pay_out(choose, ledger)
