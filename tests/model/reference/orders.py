"""Requests that act on a whole transaction (docs/guides/orders.md)."""
import bisect
import dataclasses

from patterns import ANYTHING, one_of
from protocol import Json, Request, format_time
from reference import booking, flows, follow_ups, rules, shares, sources
from reference.flows import payments_of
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

    def run(self) -> list[Transfer] | Decline:
        legs = self.order.transfers + self.order.standby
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

    def _named(self, leg: Transfer) -> int | None:
        amount = self.fields.get("transfers", {}).get(leg.id)
        return (0 if "others" in self.fields else None) if amount is None else int(amount)

    def _by_leg(self, full: flows.Amounts) -> flows.Amounts:
        return {leg: amount if (named := self._named(leg)) is None else named for leg, amount in full.items()}

    def _shown(self, legs: list[Transfer]) -> flows.Amounts:
        return {leg: sum(int(one["amount"]) for one in self.shown if one.get("follows") in (leg.id, *(capture.id for capture in leg.captures)))
                for leg in legs}

    def _asked_of_holds(self, flow: flows.Flow, holds: list[Transfer]) -> flows.Amounts | None:
        if "amount" not in self.fields:
            asked = self._by_leg({leg: leg.remaining for leg in self.order.transfers + self.order.standby})
            if "over_capture" not in self.fields:
                return asked
            kept = [([leg], max(asked[leg], leg.remaining * ("final" in self.fields))) for leg in holds]
            return sources.draw_again(self.world, kept, "force" in self.fields) and asked
        holds = [leg for leg in holds if any(one.can_be_held for one in sources.of_share(leg, holds))]
        if flow.without_sponsors().total({leg: leg.amount for leg in holds}) == 0:
            raise _Invalid
        split, asked = shares.Split(flow, holds, self._scale(flow, holds)), shares.by_share(self._shown(holds))
        asked = asked if split.allows(asked) else self._not_shown(split.estimate(), asked)
        drawn = sources.draw_again(self.world, [(sources.of_share(leg, holds), amount) for leg, amount in asked.items()], "force" in self.fields)
        return drawn and {leg: drawn[leg] for leg in holds}

    def _scale(self, flow: flows.Flow, holds: list[Transfer]) -> int:
        """The part of the amount that the payers other than sponsors pay."""
        amount: int = self.fields["amount"]
        if flow.total(self._shown(holds)) == amount:
            return flow.without_sponsors().total(self._shown(holds))

        def is_enough(scale: int) -> bool:
            wanted = [(sources.of_share(leg, holds), share) for leg, share in shares.Split(flow, holds, scale).estimate().items()]
            drawn = sources.draw_again(self.world, wanted, "force" in self.fields)
            return drawn is None or flow.total(drawn) >= amount
        return bisect.bisect_left(range(amount), True, key=is_enough) if flow.sponsors else amount

    @staticmethod
    def _not_shown(estimate: flows.Amounts, shown: flows.Amounts) -> flows.Amounts:
        """A prediction that differs from a response whose rounding breaks the rule."""
        return {leg: amount + (estimate == shown) for leg, amount in estimate.items()}

    def _change_holds(self) -> list[Transfer] | Decline:
        held = {leg: leg.remaining for leg in self.order.transfers + self.order.standby}
        holds = [leg for leg in held if leg.kind == "hold" and not self.order.decline]
        if not holds:
            return Decline("not_pending")
        if self.kind != "void" and any(leg.status == "expired" and self._named(leg) != 0 for leg in holds):
            return Decline("pending_expired")
        if not any(held.values()):
            return Decline("pending_expired" if holds[0].status == "expired" else "already_resolved")
        flow = flows.of_holds(self.world, self.order)
        details = {"held": str(flow.total(held))}
        if int(self.fields.get("expected_amount", flow.total(held))) != flow.total(held):
            return Decline("unexpected_amount", details)
        if self.kind == "post" and "over_capture" not in self.fields and self.fields.get("amount", 0) > flow.total(held):
            return Decline("amount_exceeds_pending", details)
        asked = self._asked_of_holds(flow, holds)
        if asked is None:
            return Decline("insufficient_funds")
        if self.kind == "post" and not any(asked.values()):
            raise _Invalid
        keeps_amounts = self.kind == "void" or (self.kind == "adjust" and "amount" not in self.fields)
        return [self.follow(self.kind, leg, 0 if keeps_amounts else amount) if amount else self.follow("void", leg, 0)
                for leg, amount in asked.items() if amount or (held[leg] and "final" not in self.fields)]

    def _refund(self) -> list[Transfer] | Decline:
        payments = {leg: payments_of(leg) for leg in self.order.legs}
        if not any(payments.values()):
            return Decline("not_posted")
        flow, paid, left = flows.of_payments(self.world, self.order), flows.paid(self.order), flows.paid(self.order, "refundable")
        details = {"paid": str(flow.total(paid)), "refundable": str(flow.total(left))} if 0 < flow.total(paid) < 2**128 else {}
        if not any(left.values()) and "amount" not in self.fields:
            return Decline("already_reversed", details)
        if self.fields.get("amount", 0) > flow.total(left) or (left != paid and self.fields.keys().isdisjoint(_OF_THE_WHOLE)):
            return Decline("refund_exceeds_payment", details)
        refunds = []
        asked = self._shown(list(left)) if "amount" in self.fields else self._by_leg(left if "rest" in self.fields else paid)
        if "amount" in self.fields and not shares.is_scaled(flow, left, asked, self.fields["amount"]):
            asked = self._not_shown(shares.rounded_up(flow, left, self.fields["amount"]), asked)
        while asked:
            # Of legs that were held as one, an account passes money back only when it has received all of its own.
            ready = [leg for leg in asked if not leg.as_one or all(other.debit != leg.credit for other in asked)]
            leg = (ready or list(asked))[-1]
            amount = asked.pop(leg)
            if amount > left[leg] and "amount" not in self.fields:
                code = "refund_exceeds_payment" if left[leg] else "already_reversed"
                return Decline(code, {"paid": str(paid[leg]), "refundable": str(left[leg])}) if paid[leg] else Decline("not_posted")
            for payment in payments[leg]:
                part = amount if payment is payments[leg][-1] else min(amount, payment.refundable)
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
    is_order = order is not None and world.has_orders and (
        len(order.transfers) > 1 or any((leg.kind == "hold" or leg.as_one) and not order.decline for leg in order.transfers))
    if kind == "reverse" and not is_order and fields.keys().isdisjoint(("amount", "rest", "others", "pending")):
        return follow_ups.refund_transaction(world, ledger, request, seen)
    if order is None or not order.transfers:
        return problem(404, "transfer_not_found")
    write, content = Write(world, ledger, request, seen), (kind, "transaction", order_id, fields)
    expansion = _Expansion(world, order, kind, fields, seen.stored.get("transfers", []))
    try:
        result = expansion.run()
        skips_all = all(fields.get("transfers", {}).get(leg.id) in (0, "0") for leg in order.legs)
        if skips_all and seen.status == 400 and write.id in ledger.transactions:  # Under an id that is in use, the 409 is true as well.
            raise _Invalid
    except _Invalid:
        stored = ledger.transactions.get(write.id or "")
        return write.respond(stored, replayed=True) if stored and stored.content == content else problem(400, "invalid_field")

    def build() -> Transaction:
        if isinstance(result, list):
            return Transaction(ledger.id, write.id, content, result, is_derived=True, order=order)
        named = expansion.shown[0]["follows"] if expansion.shown else ""
        target = next((leg for leg in order.standby if leg.id == named), ledger.transfer(named))
        payments = [payment for leg in order.legs for payment in payments_of(leg) if kind == "reverse"]
        stand_in = expansion.follow(kind, target or (payments or order.transfers)[0], fields.get("amount", 0))
        # What is wrong with the transfer that stands for the request comes first.
        first = rules.Trial(world, seen.sent_at, seen.received_at).wrong_at_once(stand_in)
        may_differ = request.dry_run and seen.code in ("dated_before_payment", "not_posted")
        decline = Decline(seen.code or "") if may_differ else first or result
        return Transaction(ledger.id, write.id, content, [stand_in], decline, is_derived=True, order=order)

    expected = write.run(content, build)
    order.changed_by_leg |= expected.status == 201 and kind == "post" and "transfers" in fields
    return expected


def resolve_holds(world: World, ledger: Ledger, request: Request, seen: Observed) -> Expected:
    """The items must name different holds and exceed none, so that their order does not matter."""
    results = []
    for item, shown in zip((request.body or {})["holds"], seen.body.get("data", [])):
        action = "void" if "void" in item else "capture"
        order = ledger.transactions.get(item[action])
        collection, route = ("transactions", follow_up) if order and len(order.transfers + order.standby) > 1 else ("transfers", follow_ups.follow_up)
        alone = Request("POST", f"/{ledger.id}/{collection}/{item[action]}/{'void' if action == 'void' else 'post'}",
                        {name: value for name, value in item.items() if name != action})
        body = {"code": shown.get("code"), "committed_at": format_time(seen.commit_times.get(item["id"]))} | shown.get("refusal_figures", {})
        status = 404 if shown["status"] == "invalid" else 422 if "code" in shown else 201
        single = route(world, ledger, alone, dataclasses.replace(seen, status=status, code=shown.get("code"), body=body,
                                                                 stored=seen.stored_items.get(item["id"], {})))
        outcome = "posted" if single.status < 300 else "invalid" if single.status in (400, 404) else "refused"
        results.append({"id": item["id"], "status": outcome, "code": single.body.get("code") if single.status >= 300 else None,
                        "replayed": True if single.replayed else ANYTHING if single.status >= 400 else one_of(None, False)})
    booking.loosen_concurrent_notices(world)
    return Expected(200, {"data": results}, None)
