"""Captures, voids, adjustments and refunds of single transfers, and refunds of plain transactions."""
from protocol import Json, Request, parse_time
from reference import guards, settlements
from reference.bodies import normal_form
from reference.outcome import Expected, Observed, problem
from reference.state import Ledger, Transaction, Transfer, World
from reference.writes import Write


def follow_up_fields(kind: str, body: Json, ledger: str) -> Json:
    """A timeout of 0 is no default in an adjustment."""
    return normal_form(body, ledger) | ({"timeout_seconds": 0} if kind == "adjust" and body.get("timeout_seconds") == 0 else {})


def has_wrong_field(kind: str, target: Transfer, fields: Json) -> bool:
    is_pending_refund = target.kind == "hold" and target.payment is not None
    if settlements.rejects(kind, target, fields):
        return True
    if "pending" in fields:
        return is_pending_refund or target.can_be_undone
    changes_amount = kind == "adjust" and not fields.keys().isdisjoint(("amount", "transfers"))
    return is_pending_refund and ("over_capture" in fields or changes_amount or bool((target.paid_for or target.received_for) and "final" in fields))


def follow_up(world: World, ledger: Ledger, request: Request, seen: Observed) -> Expected:
    _, _, target_id, kind = request.parts
    fields = follow_up_fields(kind, request.body or {}, ledger.id)
    content = (kind, target_id, fields)
    write = Write(world, ledger, request, seen)
    target = ledger.transfer(target_id)
    if target is None and seen.status == 404:  # Under an id that is in use, the 409 is true as well.
        return problem(404, "transfer_not_found")
    if target and target.customer and not target.transaction.decline and len(target.transaction.transfers) > 1:
        return problem(409, "order_declared")
    if target and (has_wrong_field(kind, target, fields) or ((target.paid_for or target.received_for) and "rest" in fields)):
        return problem(400, "invalid_field")

    def build() -> Transaction | Expected:
        if target is None:
            return problem(404, "transfer_not_found")
        earlier = _took_effect(target, kind)
        if write.id is None and earlier and content in _spellings(earlier):
            return write.respond(earlier.transaction, replayed=True)
        transfer = new_follow_up(world, kind, target, fields)
        if kind == "reverse" and guards.exceeds_order_limit(world, [transfer], [target], fields):
            return problem(400, "invalid_field")
        return Transaction(ledger.id, write.id, content, [transfer])

    stored = ledger.transactions.get(write.id or "")
    if stored and stored.transfers and not stored.decline and "amount" in fields and content in _spellings(stored.transfers[0]):
        return write.respond(stored, replayed=True)
    return write.run(content, build)


def _spellings(booked: Transfer) -> list[object]:
    """The requests that mean the same. A capture of all that is held may name that amount or leave it out."""
    hold = booked.follows
    if booked.transaction.is_derived:
        return []
    if booked.kind != "post" or hold is None or hold.resolved_by is not booked or booked.amount != hold.held - (hold.captured - booked.amount):
        return [booked.transaction.content]
    kind, target_id, fields = booked.transaction.content
    others = {name: value for name, value in fields.items() if name != "amount"}
    return [(kind, target_id, others), (kind, target_id, others | {"amount": booked.amount})]


def _took_effect(target: Transfer, kind: str) -> Transfer | None:
    """The request that a request without an id may repeat."""
    if kind == "reverse":
        last = target.last_refund
        if last is None or last.follows is not target:
            return None
        # A full refund of a payment that became refundable again is stored as a part. Under a client's id, only that id repeats it.
        return None if last.counts_parts and last.payment is None and "@" not in (last.id or "@") else last
    return target.resolved_by if target.status != "pending" and not target.expired else None


def new_follow_up(world: World, kind: str, target: Transfer, fields: Json) -> Transfer:
    fields = target.repeated_fields | fields
    if kind != "reverse":
        amount = fields.get("amount", target.remaining if kind == "post" else 0)
        return _with_date(world, Transfer(target.ledger, kind, target.debit, target.credit, amount, fields, target, unbooked=target.unbooked,
                                          payment=target.payment if target.kind == "hold" else None))
    amount = target.refundable if "rest" in fields else fields.get("amount", target.amount)
    refund = Transfer(target.ledger, kind, target.credit, target.debit, amount, fields, target, unbooked=target.unbooked)
    is_paid = target.status != "refused" and not (target.settles and target.amount == 0)
    is_posted = is_paid and (target.kind in ("move", "post") or (target.can_be_undone and world.has_orders))
    if is_posted and target.can_be_undone:
        refund.payment = target.payment or target.follows
    elif is_posted and "pending" in fields:
        refund.kind, refund.payment = "hold", target
    elif not is_posted:
        refund.fields = {name: value for name, value in fields.items() if name != "timeout_seconds"}
    refund.counts_parts = refund.is_partial_refund or refund.payment is not None or (target.shows_sums and not target.refunded)
    return _with_date(world, refund)


def _with_date(world: World, transfer: Transfer) -> Transfer:
    if transfer.dated_by and not transfer.is_dated:
        transfer.fields = transfer.fields | _future_date(world, transfer.dated_by)
        transfer.inherits_date = transfer.is_dated
    return transfer


def _future_date(world: World, payment: Transfer) -> Json:
    """A refund without a date takes the date of its payment if that has not come yet."""
    if "effective_at" in payment.fields and parse_time(payment.fields["effective_at"]) > world.now:
        return {"effective_at": payment.fields["effective_at"]}
    if "effective_date" in payment.fields and any(world.day_of(payment, name) > world.today(name) for name in payment.ledgers):
        return {"effective_date": payment.fields["effective_date"]}
    return {}


def refund_transaction(world: World, ledger: Ledger, request: Request, seen: Observed) -> Expected:
    fields = normal_form(request.body or {}, ledger.id)
    amounts = {name: int(amount) for name, amount in fields.pop("transfers", {}).items()}
    write = Write(world, ledger, request, seen)
    content = ("reverse transaction", request.parts[2], fields, amounts)
    target = ledger.transactions.get(request.parts[2])
    legs = {leg.id for leg in target.transfers} if target else set()
    if not legs and seen.status == 404:
        return problem(404, "transfer_not_found")
    is_invalid = bool(legs) and (not legs >= set(amounts) or all(amounts.get(leg or "") == 0 for leg in legs))
    if is_invalid and (write.id not in ledger.transactions or seen.status == 400):  # Under an id that is in use, the 409 is true as well.
        return problem(400, "invalid_field")

    def build() -> Transaction | Expected:
        if target is None or not target.transfers:
            return problem(404, "transfer_not_found")
        # A leg that is left out goes back as one part of its full amount.
        refunds = [new_follow_up(world, "reverse", leg, fields | {"amount": amounts.get(leg.id, leg.amount)})
                   for leg in reversed(target.transfers) if amounts.get(leg.id) != 0]
        return Transaction(ledger.id, write.id, content, refunds)

    return write.run(content, build)
