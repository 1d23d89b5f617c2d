"""Requests that act on a whole transaction, and transactions that draw from sources (docs/guides/orders.md)."""
import dataclasses

from patterns import ANYTHING, one_of
from protocol import Json, Request, format_time
from reference import booking, flows, follow_ups, rules, transfers
from reference.documents import payments_of
from reference.outcome import Expected, Observed, problem
from reference.state import Decline, Ledger, Transaction, Transfer, World
from reference.writes import Write

_OF_THE_WHOLE = ("amount", "transfers", "others", "rest", "expected_amount")


class _Invalid(Exception):
    """The request is a 400."""


@dataclasses.dataclass
class _Expansion:
    """Computes the transfers of one request. Each step returns them, or the decline of the whole request."""

    world: World
    order: Transaction
    kind: str
    fields: Json
    shown: list[Json]  # The transfers that the server computed.
    paid: flows.Amounts | None = None  # Of a refund.

    def run(self) -> list[Transfer] | Decline:
        legs = self.order.transfers
        if not self.fields.get("transfers", {}).keys() <= {leg.id for leg in legs}:
            raise _Invalid
        if any(follow_ups.has_wrong_field(self.kind, leg, self.fields) for leg in legs):
            raise _Invalid
        is_refund = (legs[0].is_refund or legs[0].payment) and not self.order.decline
        if "amount" in self.fields and is_refund and len({flows.asset_of(self.world, leg) for leg in legs}) > 1:
            raise _Invalid
        return self._refund() if self.kind == "reverse" else self._change_holds()

    def follow(self, kind: str, target: Transfer, amount: int) -> Transfer:
        fields = {name: value for name, value in self.fields.items() if name not in _OF_THE_WHOLE and (amount or name != "final")}
        if kind != self.kind:
            fields = {name: value for name, value in fields.items() if name not in ("timeout_seconds", "over_capture")}
        transfer = follow_ups.new_follow_up(self.world, kind, target, fields | ({"amount": amount} if amount else {}))
        transfer.as_one = target.as_one and target.kind == "hold" and kind != "reverse"
        return transfer

    def _total(self, amounts: flows.Amounts) -> int:
        return flows.total(self.world, amounts, flows.asset_of(self.world, self.order.transfers[0]), self.paid)

    def _named(self, leg: Transfer) -> int | None:
        amount = self.fields.get("transfers", {}).get(leg.id)
        return (0 if "others" in self.fields else None) if amount is None else int(amount)

    def _asked(self, left: flows.Amounts, full: flows.Amounts) -> flows.Amounts:
        if "amount" not in self.fields:
            return {leg: amount if (named := self._named(leg)) is None else named for leg, amount in full.items()}
        part, whole = self.fields["amount"], self._total(left)
        if whole == 0:
            raise _Invalid
        scaled = {leg: sum(int(one["amount"]) for one in self.shown if one["follows"] in (leg.id, *(capture.id for capture in leg.captures)))
                  for leg in left}
        if flows.is_rounding(self.world, left, scaled, part, whole, self.paid):
            return scaled
        return {leg: -(-amount * part // whole) or amount for leg, amount in left.items()}  # It differs from the response.

    def _change_holds(self) -> list[Transfer] | Decline:
        held = {leg: leg.remaining for leg in self.order.transfers}
        holds = [leg for leg in held if leg.kind == "hold" and leg.status != "refused"]
        if not holds:
            return Decline("not_pending")
        if self.kind != "void" and any(leg.status == "expired" and self._named(leg) != 0 for leg in holds):
            return Decline("pending_expired")
        if not any(held.values()):
            return Decline("pending_expired" if holds[0].status == "expired" else "already_resolved")
        details = {"held": str(self._total(held))}
        if int(self.fields.get("expected_amount", self._total(held))) != self._total(held):
            return Decline("unexpected_amount", details)
        if self.kind == "post" and "over_capture" not in self.fields and self.fields.get("amount", 0) > self._total(held):
            return Decline("amount_exceeds_pending", details)
        asked = self._asked(held, held)
        if self.kind == "post" and not any(asked.values()):
            raise _Invalid
        keeps_amounts = self.kind == "void" or (self.kind == "adjust" and "amount" not in self.fields)
        return [self.follow(self.kind, leg, 0 if keeps_amounts else amount) if amount else self.follow("void", leg, 0)
                for leg, amount in asked.items() if amount or (held[leg] and "final" not in self.fields)]

    def _refund(self) -> list[Transfer] | Decline:
        payments = {leg: payments_of(leg) for leg in self.order.transfers}
        if not any(payments.values()):
            return Decline("not_posted")
        paid = self.paid = {leg: sum(payment.amount for payment in of_leg) for leg, of_leg in payments.items()}
        left = {leg: sum(payment.refundable for payment in of_leg) for leg, of_leg in payments.items()}
        details = {"paid": str(self._total(paid)), "refundable": str(self._total(left))} if self._total(paid) else {}
        if not any(left.values()) and "amount" not in self.fields:
            return Decline("already_reversed", details)
        if self.fields.get("amount", 0) > self._total(left):
            return Decline("refund_exceeds_payment", details)
        refunds = []
        asked = self._asked(left, left if "rest" in self.fields else paid)
        for leg, amount in asked.items():
            if len(payments[leg]) > 1 and amount > left[leg]:
                return Decline("refund_exceeds_payment" if left[leg] else "already_reversed", {"paid": str(paid[leg]), "refundable": str(left[leg])})
        while asked:
            # Of legs that were held as one, an account passes money back only when it has received all of its own.
            ready = [leg for leg in asked if not leg.as_one or all(other.debit != leg.credit for other in asked)]
            leg = (ready or list(asked))[-1]
            amount = asked.pop(leg)
            for payment in payments[leg] or [leg]:
                part = amount if payment is (payments[leg] or [leg])[-1] else min(amount, payment.refundable)
                refunds += [self.follow("reverse", payment, part)] if part else []
                amount -= part
        if not refunds:
            raise _Invalid
        for refund in refunds:
            refund.as_one = refund.kind == "hold" and len(refunds) > 1
        return refunds


def follow_up(world: World, ledger: Ledger, request: Request, seen: Observed) -> Expected:
    """Every request must have an id."""
    _, _, order_id, kind = request.parts
    fields = follow_ups.follow_up_fields(kind, request.body or {}, ledger.id)
    order = ledger.transactions.get(order_id)
    has_holds = order is not None and world.has_orders and any((leg.kind == "hold" or leg.as_one) and leg.status != "refused"
                                                               for leg in order.transfers)
    if kind == "reverse" and not has_holds and fields.keys().isdisjoint(("amount", "rest", "others", "pending")):
        return follow_ups.refund_transaction(world, ledger, request, seen)
    if order is None or not order.transfers:
        return problem(404, "transfer_not_found")
    write, content = Write(world, ledger, request, seen), (kind, "transaction", order_id, fields)
    expansion = _Expansion(world, order, kind, fields, seen.stored.get("transfers", []))
    try:
        result = expansion.run()
        skips_all = all(fields.get("transfers", {}).get(leg.id) in (0, "0") for leg in order.transfers)
        if skips_all and seen.status == 400 and write.id in ledger.transactions:  # Under an id that is in use, the 409 is true as well.
            raise _Invalid
    except _Invalid:
        stored = ledger.transactions.get(write.id or "")
        return write.respond(stored, replayed=True) if stored and stored.content == content else problem(400, "invalid_field")

    def build() -> Transaction:
        if isinstance(result, list):
            return Transaction(ledger.id, write.id, content, result, is_derived=True)
        target = ledger.transfer(expansion.shown[0]["follows"]) if expansion.shown else None
        payments = [payment for leg in order.transfers for payment in payments_of(leg) if kind == "reverse"]
        stand_in = expansion.follow(kind, target or (payments or order.transfers)[0], fields.get("amount", 0))
        # What is wrong with the transfer that stands for the request comes first.
        first = rules.Trial(world, seen.sent_at, seen.received_at).wrong_at_once(stand_in)
        may_differ = request.dry_run and seen.code in ("dated_before_payment", "not_posted")
        decline = Decline(seen.code or "") if may_differ else first or result
        return Transaction(ledger.id, write.id, content, [stand_in], decline, is_derived=True)

    return write.run(content, build)


def post(world: World, ledger: Ledger, request: Request, seen: Observed) -> Expected:
    """A new transaction. Those with sources name only accounts of their own ledger."""
    body = request.body or {}
    if not any("sources" in leg for leg in body["transfers"]):
        return transfers.post(world, ledger, request, seen)
    if ledger.created_with["placement"] == "spread" and seen.code == "sources_on_several_shards":
        return problem(422, "sources_on_several_shards")
    legs = transfers.legs_of(body, ledger.id)
    return Write(world, ledger, request, seen).run(("sources", legs, body.get("pending")), lambda: _draw(ledger, body, legs))


def _draw(ledger: Ledger, body: Json, legs: list[Json]) -> Transaction:
    left = {name: rules.net_credit(account.totals) for name, account in ledger.accounts.items()}
    drawn: list[Json] = []
    decline = None
    for leg in legs:
        parts, owed, code = [], leg["amount"], None
        for source in leg.get("sources", ()):
            last = source["account"]
            if last not in left:
                code = "debit_account_not_found"
                break
            amount = min(owed, int(source.get("max", owed)), max(0, left[last]))
            parts += [leg | {"debit_account": last, "amount": amount}] if amount else []
            left[last], owed = left[last] - amount, owed - amount
        if "sources" not in leg:
            parts = [leg]
            left |= {leg["debit_account"]: left[leg["debit_account"]] - owed} if leg["debit_account"] in left else {}
        elif code or owed:
            decline = decline or Decline(code or "insufficient_funds", leg=len(drawn))
            parts = [leg | {"debit_account": last}]
        drawn += parts
        funds = body.get("pending") or not leg.get("pending")
        left[leg["credit_account"]] = left.get(leg["credit_account"], 0) + (leg["amount"] if funds else 0)
    booked = [transfers.new_transfer(ledger, leg) for leg in drawn]
    for transfer in booked:
        transfer.as_one = bool(body.get("pending")) and len(booked) > 1
    return Transaction(ledger.id, body.get("id"), None, booked, decline, is_derived=True)


def resolve_holds(world: World, ledger: Ledger, request: Request, seen: Observed) -> Expected:
    """The items must name different holds and exceed none, so that their order does not matter."""
    results = []
    for item, shown in zip((request.body or {})["holds"], seen.body.get("data", [])):
        action = "void" if "void" in item else "capture"
        alone = Request("POST", f"/{ledger.id}/transfers/{item[action]}/{'void' if action == 'void' else 'post'}",
                        {name: value for name, value in item.items() if name != action})
        body = {"code": shown.get("code"), "committed_at": format_time(seen.commit_times.get(item["id"]))} | shown.get("refusal_figures", {})
        status = 404 if shown["status"] == "invalid" else 422 if "code" in shown else 201
        single = follow_ups.follow_up(world, ledger, alone, dataclasses.replace(seen, status=status, code=shown.get("code"), body=body))
        outcome = "posted" if single.status < 300 else "invalid" if single.status in (400, 404) else "refused"
        results.append({"id": item["id"], "status": outcome, "code": single.body.get("code") if single.status >= 300 else None,
                        "replayed": True if single.replayed else ANYTHING if single.status >= 400 else one_of(None, False)})
    booking.loosen_concurrent_notices(world)
    return Expected(200, {"data": results}, None)
