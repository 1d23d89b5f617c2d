"""Advices, late captures and forced limits. Other actions send advices too while the feature `advice` is on."""
from collections.abc import Iterator

from generator import combinations, follow_ups, orders, payments
from generator.chooser import AMOUNT_MAX, Chooser
from protocol import CHECK, Json, Request
from reference import flows
from reference.state import CREDIT_LIMIT, DEBIT_LIMIT, Account, Ledger, Transaction, Transfer

_ADVICE = {"advice": True}


def _patch(account: Account, body: Json) -> Request:
    return Request("PATCH", f"/{account.key[0]}/accounts/{account.key[1]}", body)


def _spend(choose: Chooser, ledger: Ledger, account: Account, amount: int, fields: Json) -> Request:
    keys = account.key, payments.some_account(choose, ledger, account.key)
    debit, credit = keys if account.spending_side == "debit" else keys[::-1]
    return Request("POST", f"/{ledger.id}/transfers", {"id": choose.new_id(ledger)} | payments.between(ledger, debit, credit, amount) | fields)


def _hold(choose: Chooser) -> Json:
    return {"pending": True} | ({"timeout_seconds": 1} if choose.uses("expiry", 0.3) else {})


def _capture(choose: Chooser, hold: Transfer) -> Iterator[Request]:
    body = {"id": choose.new_id(choose.world.ledgers[hold.ledger]), "amount": follow_ups.some_part(choose, hold.uncaptured)}
    options: Json = choose.pick(({}, {}, {"final": False}, {"over_capture": True, "amount": str(min(AMOUNT_MAX, hold.uncaptured + 7))}))
    if name := choose.id_in_path(hold.id or ""):
        yield Request("POST", f"/{hold.ledger}/transfers/{name}/post", body | options | _ADVICE | choose.dates(choose.world.ledgers[hold.ledger]))


def capture_late(choose: Chooser) -> Iterator[Request]:
    ended = [transfer for transfer in choose.world.transfers() if transfer.has_ended and (not transfer.as_one or choose.chance(0.1))]
    if ended:
        hold = choose.pick(ended)
        for _ in range(choose.pick((1, 2, 3))):
            yield from _capture(choose, hold)


def _capture_order(choose: Chooser, order: Transaction) -> Iterator[Request]:
    left = {leg: leg.uncaptured for leg in order.legs}
    total, leg = flows.of_holds(choose.world, order).total(left), choose.pick(order.legs)
    body: Json = {"amount": follow_ups.some_part(choose, total)}
    if choose.chance(0.25):
        body = {"transfers": {leg.name or leg.id: follow_ups.some_part(choose, left[leg])}} | choose.pick(({}, {"others": "none"}))
    options: Json = choose.pick(({}, {}, {"final": False}, {"over_capture": True} | ({"amount": str(total + 20)} if "amount" in body else {})))
    yield orders.request(choose, order, "post", body | options | _ADVICE)


def capture_order_late(choose: Chooser) -> Iterator[Request]:
    """Ends an order if it is open, captures it, and refunds what was captured."""
    held = [order for order in choose.world.journal if len(order.legs) > 1 and not order.decline and "@" not in (order.id or "@")
            and any(leg.kind == "hold" and not leg.customer for leg in order.legs)]
    if not held:
        return
    order = choose.pick(held[-3:])
    if any(leg.status == "pending" for leg in order.legs):
        yield from choose.pick((orders.capture(choose, order), [orders.request(choose, order, "void", {})]))
    for _ in range(choose.pick((1, 2, 2))):
        yield from _capture_order(choose, order)
    if choose.chance(0.6):
        yield from orders.refund(choose, order)


def advices_around_spending_limit(choose: Chooser) -> Iterator[Request]:
    """A limit is set, and counted again, among advices and ordinary holds. Then it must leave exactly what the rules say."""
    ledger = choose.ledger()
    if len(ledger.accounts) < 2:
        return
    account = choose.pick(choose.accounts(ledger))
    yield _patch(account, {"spending": None, "limit": "none"})
    holds: list[Transfer] = []
    for step in choose.random.sample(("limit", "calendar", "freeze", "advice", "advice hold", "hold", "change", "change", "change"), 9):
        if step == "limit":
            yield _patch(account, {"spending": {choose.pick(("day", "month")): str(min(AMOUNT_MAX, account.totals.spent + 60))}})
        elif step == "calendar" and choose.uses("calendar_changes"):
            yield combinations.change_of_date(choose, ledger)
        elif step == "freeze" and choose.chance(0.4):
            yield _patch(account, {"frozen": choose.pick(("debits", "credits", "both"))})
        elif step in ("advice", "advice hold", "hold"):
            fields = (_ADVICE if "advice" in step else {}) | (_hold(choose) if "hold" in step else {})
            yield (request := _spend(choose, ledger, account, choose.pick((9, 30, 100)), fields))
            holds += filter(None, [ledger.transfer((request.body or {})["id"])] * ("hold" in step))
        elif step == "change" and holds:
            yield from choose.pick((_capture, _capture, follow_ups.capture, follow_ups.void, follow_ups.adjust))(choose, choose.pick(holds))
    yield Request(CHECK, "accounts")
    yield _patch(account, {"frozen": "none"})
    left = min(account.settings.spending.values(), default=0) - account.totals.spent
    for amount in (max(1, left), 1):
        yield _spend(choose, ledger, account, amount, {})


def limit_below_debt(choose: Chooser) -> Iterator[Request]:
    indebted = [account for account in choose.world.accounts() if 1 < abs(account.totals.debits - account.totals.credits) < AMOUNT_MAX]
    if not indebted:
        return
    account = choose.pick(indebted)
    debt = account.totals.debits - account.totals.credits
    limit = {"limit": DEBIT_LIMIT if debt > 0 else CREDIT_LIMIT, "overdraft": str(choose.pick((0, abs(debt) // 2)))}
    for more in ({}, {"force": True, "status": "closed"}, {"force": True}):
        if "status" not in more or choose.chance(0.3):
            yield _patch(account, limit | more)
    yield from combinations.sale_in_debt(choose)
