"""Actions on whole transactions: orders that are held as one, their captures and refunds, sources, and batches of holds."""
from collections.abc import Callable, Iterator, Sequence

from generator import follow_ups
from generator.chooser import Chooser
from generator.payments import between, some_account
from protocol import Json, Request
from reference import charts, flows, rules
from reference.state import Ledger, Transaction, Transfer


def shared_fields(choose: Chooser, ledger: Ledger, hold_share: float) -> Json:
    fields = {"id": choose.new_id(ledger)} | choose.texts() | choose.dates(ledger)
    if choose.old_release:
        fields.pop("concerns", None)
    if choose.chance(hold_share):
        fields |= {"pending": True, "timeout_seconds": 1 if choose.uses("expiry", 0.2) else choose.pick((0, 86400))}
    return fields


def reach(choose: Chooser) -> Json:
    """How far a source may be drawn."""
    return {choose.pick(("overdraft", "overdraft", "unlimited")): True} if choose.uses("shares", 0.3) else {}


def _with_names(choose: Chooser, legs: list[Json]) -> list[Json]:
    return [leg | ({"name": f"leg{n}"} if choose.chance(0.7) else {}) for n, leg in enumerate(legs)] if choose.uses("shares", 0.4) else legs


def _key(choose: Chooser, leg: Transfer) -> str:
    return leg.name if leg.name and choose.chance(0.8) else leg.id or ""


def order(choose: Chooser) -> Iterator[Request]:
    """Money that passes through accounts and is split on its way. Most orders are acted on at once."""
    ledger = choose.ledger()
    payer = some_account(choose, ledger, None)
    received = {some_account(choose, ledger, payer): choose.pick((7, 20, 101, 256))}
    legs = [between(ledger, payer, account, amount) for account, amount in received.items()]
    for _ in range(choose.pick((0, 1, 2, 3, 4))):
        debit = choose.pick(list(received)) if choose.chance(0.85) else some_account(choose, ledger, None)
        credit, had = some_account(choose, ledger, debit), received.get(debit, 9)
        amount = max(1, choose.pick((had, had // 3, had // 7, had + 1)))
        received |= {debit: max(0, had - amount), credit: received.get(credit, 0) + amount}
        legs.append(between(ledger, debit, credit, amount) | (choose.texts() | choose.dates(ledger) if choose.chance(0.2) else {}))
    if choose.chance(0.2):
        choose.random.shuffle(legs)
    force, body = choose.force(), shared_fields(choose, ledger, 0.75)
    yield Request("POST", f"/{ledger.id}/transactions", body | {"transfers": [leg | force for leg in _with_names(choose, legs)]})
    yield from act_on(choose, ledger, body["id"], choose.pick(SEQUENCES))


def act_on(choose: Chooser, ledger: Ledger, name: str, actions: Sequence[Callable[[Chooser, Transaction], Iterator[Request]]]) -> Iterator[Request]:
    target = ledger.transactions.get(name)
    if target and target.transfers and not target.decline:
        for action in actions:
            yield from action(choose, target)


def _some_order(choose: Chooser, *kinds: str) -> Transaction | None:
    target = follow_ups.some_target(choose, lambda transfer: transfer.kind in kinds)
    return target.transaction if target and "@" not in (target.transaction.id or "@") else None


def request(choose: Chooser, target: Transaction, verb: str, body: Json) -> Request:
    body |= {"id": choose.new_id(choose.world.ledgers[target.ledger])} | (choose.texts() if choose.chance(0.3) else {})
    return Request("POST", f"/{target.ledger}/transactions/{target.id}/{verb}", body)


def _total(choose: Chooser, amounts: flows.Amounts) -> int:
    target = next(iter(amounts)).transaction
    return flows.Flow(choose.world, target, flows.as_created(target)).total(amounts)


def _held(target: Transaction) -> flows.Amounts:
    return {leg: leg.remaining for leg in target.legs}


def _how_much(choose: Chooser, left: flows.Amounts) -> Json:
    if choose.chance(0.5):
        return {"amount": follow_ups.some_part(choose, _total(choose, left))}
    named = {_key(choose, leg): choose.pick(("0", follow_ups.some_part(choose, amount))) for leg, amount in left.items() if choose.chance(0.4)}
    return {"transfers": named} | choose.pick(({}, {"others": "none"})) if named and choose.chance(0.5) else {}


def capture(choose: Chooser, target: Transaction | None = None) -> Iterator[Request]:
    if target := target or _some_order(choose, "hold"):
        body = _how_much(choose, _held(target))
        if body:
            body |= choose.pick(({}, {"final": False}, {"final": False}, {"over_capture": True} | choose.force())) | choose.advice()
        if "over_capture" in body and "amount" in body:
            body["amount"] = str(int(body["amount"]) * choose.pick((1, 3)))
        yield request(choose, target, "post", body | choose.dates(choose.world.ledgers[target.ledger]))


def void(choose: Chooser) -> Iterator[Request]:
    if target := _some_order(choose, "hold"):
        yield request(choose, target, "void", {})


def adjust(choose: Chooser, target: Transaction | None = None) -> Iterator[Request]:
    if target := target or _some_order(choose, "hold"):
        yield request(choose, target, "adjust", follow_ups.adjustment(choose, _total(choose, _held(target))))


def refund(choose: Chooser, target: Transaction | None = None) -> Iterator[Request]:
    if target := target or _some_order(choose, "move", "hold", "post", "reverse"):
        body = _how_much(choose, flows.paid(target, "refundable"))
        body |= {"rest": True} if "amount" not in body and choose.chance(0.5) else {}
        dates = follow_ups.refund_dates(choose, target.transfers[0]) if choose.chance(0.3) else {}
        yield request(choose, target, "reverse", body | dates | follow_ups.pending_refund(choose) | choose.force())
        if choose.uses("refund_options", 0.5):
            yield from refund_with_options(choose, target)


def refund_with_options(choose: Chooser, target: Transaction | None = None) -> Iterator[Request]:
    """Keeps legs, lets another account pay, or exceeds what is left. Most such refunds are then confirmed or undone."""
    if not (target := target or _some_order(choose, "move", "hold", "post")):
        return
    ledger, body = choose.world.ledgers[target.ledger], _how_much(choose, flows.paid(target, choose.pick(("refundable", "amount"))))
    payers = [name for name in ledger.accounts if charts.pays_refunds(ledger, name) or choose.chance(0.05)]
    if not payers and not ledger.chart["classes"] and ledger.accounts:
        payers = [choose.pick(list(ledger.accounts))]
        yield Request("PUT", f"/{ledger.id}/chart", {"classes": [{"match": payers[0], "type": "expense", "pays_refunds": True}]})
    first, second = choose.random.sample(target.legs, 2) if len(target.legs) > 1 else target.legs * 2
    body |= {"keep": [_key(choose, first)]} if "transfers" not in body and choose.chance(0.1 if first is second else 0.5) else {}
    body |= {"paid_by": {_key(choose, second): choose.pick(payers)}} if payers and choose.chance(0.5) else {}
    if choose.chance(0.4):
        body |= {"over_refund": True, "force": True}
    else:
        body |= ({"rest": True} if "amount" not in body and choose.chance(0.5) else {}) | choose.pick(({}, {}, {"pending": True}))
    yield request(choose, target, "reverse", body)
    yield from act_on(choose, ledger, body["id"], choose.pick(((), (capture, _undo) if "pending" in body else (_undo,))))


def _undo(choose: Chooser, target: Transaction) -> Iterator[Request]:
    yield request(choose, target, "reverse", _how_much(choose, flows.paid(target, "refundable")) if choose.chance(0.4) else {})


def _use_up(choose: Chooser, target: Transaction) -> Iterator[Request]:
    """Leaves so little on hold that some legs end."""
    left = choose.pick((1, 2, 5))
    if choose.chance(0.4):
        yield request(choose, target, "adjust", {"amount": str(left)})
    else:
        yield request(choose, target, "post", {"amount": str(max(1, _total(choose, _held(target)) - left)), "final": False})


def _raise(choose: Chooser, target: Transaction) -> Iterator[Request]:
    body: Json = {"amount": str(_total(choose, _held(target)) + choose.pick((1, 4, 15, 60)))}
    if choose.chance(0.7):
        yield request(choose, target, "adjust", body)
    else:
        yield request(choose, target, "post", body | {"over_capture": True} | choose.force())


def _change_leg(choose: Chooser, target: Transaction) -> Iterator[Request]:
    leg = choose.pick(target.legs)
    if leg.as_one or choose.chance(0.3):
        body = {"transfers": {leg.id: follow_ups.some_part(choose, leg.remaining)}, "others": "none", "final": False}
        yield request(choose, target, "post", body | choose.pick(({}, {"over_capture": True})))
    else:
        yield from choose.pick((follow_ups.capture, follow_ups.adjust, follow_ups.void))(choose, leg)


_RAISES = ((_raise, capture, refund), (_use_up, _raise, _use_up, _raise), (_change_leg, _raise, capture), (_raise, _change_leg, adjust))
SEQUENCES = ((), (), (), (capture, capture), (adjust, capture), (capture, capture, refund, refund), (adjust, capture, refund, refund), *_RAISES)


def held_draw(choose: Chooser) -> Iterator[Request]:
    """Funds the sources of an order, so that it can be raised."""
    ledger = max(choose.world.ledgers.values(), key=lambda one: one.created_with["placement"] == "together")
    if len(ledger.accounts) < 4:
        return
    seller, bank, *accounts = choose.random.sample(choose.accounts(ledger), min(len(ledger.accounts), choose.pick((4, 5))))
    for account in accounts:
        if (missing := choose.pick((0, 8, 40, 200)) - rules.net_credit(account.totals)) > 0:
            yield Request("POST", f"/{ledger.id}/transfers", {"id": choose.new_id(ledger)} | between(ledger, bank.key, account.key, missing))
    sources = [{"account": account.key[1]} | ({"max": choose.pick(("5", "12", "30"))} if choose.chance(0.4) else {}) | reach(choose)
               for account in accounts]
    legs = [{"sources": sources, "credit_account": seller.key[1], "amount": choose.pick(("4", "10", "21"))}]
    if choose.chance(0.6):
        legs.insert(choose.pick((0, 1, 1)), between(ledger, seller.key, bank.key, choose.pick((1, 3))))
    if choose.chance(0.15):  # A promotion pays the seller's fee.
        legs = [between(ledger, accounts[1].key, seller.key, 8),
                {"sources": [sources[0], {"account": seller.key[1]}], "credit_account": bank.key[1], "amount": "6"}]
    as_one = choose.chance(0.8)
    body = shared_fields(choose, ledger, as_one) | {"transfers": [leg | ({} if as_one else {"pending": True}) for leg in _with_names(choose, legs)]}
    yield Request("POST", f"/{ledger.id}/transactions", body)
    yield from act_on(choose, ledger, body["id"], choose.pick(_RAISES))


def draw(choose: Chooser) -> Iterator[Request]:
    ledger = choose.ledger()
    names = list(ledger.accounts)
    if len(names) < 3:
        return
    legs = []
    for _ in range(choose.pick((1, 1, 2))):
        credit, *accounts = choose.random.sample(names, choose.pick((2, 3, 3)))
        sources = [{"account": name} | ({"max": choose.pick(("0", "3", "10"))} if choose.chance(0.3) else {}) | reach(choose) for name in accounts]
        sources += [{"account": "nobody"}] if choose.uses("mistakes", 0.1) else []
        available = sum(rules.available_to_debit(ledger.accounts[name].totals) for name in accounts)
        legs.append({"sources": sources, "credit_account": credit, "amount": follow_ups.some_part(choose, available)})
    if choose.chance(0.3):
        debit, credit = choose.random.sample(names, 2)
        legs.insert(choose.pick((0, 1)), between(ledger, (ledger.id, debit), (ledger.id, credit), 5))
    elif choose.chance(0.4):  # A top-up of a source comes first.
        legs.insert(0, between(ledger, (ledger.id, credit), (ledger.id, accounts[0]), choose.pick((2, 20))))
    body = shared_fields(choose, ledger, 0.4)
    yield Request("POST", f"/{ledger.id}/transactions", body | {"transfers": legs})
    yield from act_on(choose, ledger, body["id"], choose.pick(SEQUENCES) if "pending" in body else ())


def resolve_holds(choose: Chooser) -> Iterator[Request]:
    ledger = choose.ledger()
    holds = [transfer for transfer in choose.world.transfers() if transfer.ledger == ledger.id and "@" not in (transfer.id or "@")
             and (transfer.kind == "hold" or choose.uses("mistakes", 0.1)) and not transfer.payment and not transfer.customer]
    items: list[Json] = []
    whole = [target for target in dict.fromkeys(hold.transaction for hold in holds) if choose.chance(0.6)]
    held = {hold.id: hold.remaining for hold in holds if hold.transaction not in whole} | {one.id: _total(choose, _held(one)) for one in whole}
    for name in choose.random.sample(list(held), min(len(held), 4)):
        part = {"capture": name, "amount": follow_ups.some_part(choose, held[name])}
        action: Json = choose.pick(({"void": name}, {"capture": name}, part, part | {"final": False}))
        if choose.uses("advice", 0.6):
            action = {"capture": name, "amount": choose.pick(("1", "4", "15", part["amount"])), choose.pick(("advice", "advice", "force")): True}
        items.append({"id": choose.new_id(ledger, [item["id"] for item in items])} | action | choose.texts())
    items += [{"id": choose.new_id(ledger, [item["id"] for item in items]), "void": "nothing"}] if choose.uses("mistakes", 0.3) else []
    if items:
        yield Request("POST", f"/{ledger.id}/holds/batch", {"holds": items})
