"""Requests that act on a whole transaction (docs/guides/orders.md)."""
import bisect
import dataclasses
import itertools

from patterns import ANYTHING, one_of
from protocol import Json, Request, format_time
from reference import booking, capture_parts, charts, flows, follow_ups, guards, kept_legs, late_captures, rules, shares, sources
from reference.declared import DeclaredOrder
from reference.flows import payments_of
from reference.named_holds import HoldChange, NamedHolds, set_listed_shares
from reference.outcome import Expected, Observed, problem
from reference.state import AccountKey, Decline, Ledger, Transaction, Transfer, World
from reference.writes import Write

_OF_THE_WHOLE = ("amount", "transfers", "others", "rest", "expected_amount", "keep", "paid_by", "only")


class _Invalid(Exception):
    """The request is a 400."""


def _details(paid: int, refunded: int, refundable: int) -> Json:
    return {"paid": str(paid), "refunded": str(refunded), "refundable": str(refundable)}


@dataclasses.dataclass
class _Expansion:
    """Computes the transfers of one request. Each step returns them, or the decline of the whole request."""

    world: World
    order: Transaction
    kind: str
    fields: Json
    seen: Observed

    @property
    def shown(self) -> list[Json]:
        """The transfers that the server computed."""
        return list(self.seen.stored.get("transfers", []))

    @property
    def _may_be_late(self) -> bool:
        return late_captures.may_be_late(self.order, self.kind, self.fields)

    def run(self) -> list[Transfer] | Decline:
        legs = self.order.transfers + self.order.standby
        listed = self.fields.get("transfers", {})
        if any(not self._legs(key) and int(amount) for key, amount in listed.items()) or any(leg.id in listed and leg.name in listed for leg in legs):
            raise _Invalid
        if not all(charts.pays_refunds(self.world.ledgers[self.order.ledger], account) for account in self.fields.get("paid_by", {}).values()):
            raise _Invalid
        if any(follow_ups.has_wrong_field(self.kind, leg, self.fields) for leg in legs):
            raise _Invalid
        is_refund = (legs[0].is_refund or legs[0].payment) and not self.order.decline
        if "amount" in self.fields and is_refund and len({flows.asset_of(self.world, leg) for leg in legs}) > 1:
            raise _Invalid
        if self._may_be_late:
            with late_captures.as_if_open(self.order):
                return self._change_holds()
        return self._refund() if self.kind == "reverse" else self._change_holds()

    def follow(self, kind: str, target: Transfer, amount: int) -> Transfer:
        fields = {name: value for name, value in self.fields.items() if name not in _OF_THE_WHOLE and (amount or name != "final")}
        if kind != self.kind:
            fields = {name: value for name, value in fields.items() if name not in ("timeout_seconds", "over_capture")}
        transfer = follow_ups.new_follow_up(self.world, kind, target, fields | ({"amount": amount} if amount else {}))
        transfer.as_one = target.as_one and target.kind == "hold" and kind != "reverse"
        return transfer

    def _legs(self, key: str) -> list[Transfer]:
        """The legs with that id or name. A leg of 0 has none, unless the order was held."""
        legs = [leg for leg in self.order.transfers + self.order.standby if key in (leg.id, leg.name)]
        if not legs and all(leg.get("name") != key for leg in self.order.terms):
            raise _Invalid
        return legs

    def _named(self, leg: Transfer) -> int | None:
        listed = self.fields.get("transfers", {})
        amount = listed.get(leg.id, listed.get(leg.name))
        return (0 if "others" in self.fields else None) if amount is None else int(amount)

    def _by_leg(self, full: flows.Amounts) -> flows.Amounts:
        """The amount for a name fills its legs in order, and the last that has something takes the excess."""
        asked = {leg: amount if (named := self._named(leg)) is None else named for leg, amount in full.items()}
        for key, amount in self.fields.get("transfers", {}).items():
            left, legs = int(amount), [leg for leg in self._legs(key) if leg in full]
            for leg in legs:
                asked[leg] = min(full[leg], left)
                left -= asked[leg]
            if left:
                last = ([leg for leg in legs if full[leg]] or self._legs(key)[:1])[-1]
                asked[last] = asked.get(last, 0) + left
        return asked

    def _shown(self, legs: list[Transfer]) -> flows.Amounts:
        return {leg: sum(int(one["amount"]) for one in self.shown if one.get("follows") in (leg.id, *(capture.id for capture in leg.captures)))
                for leg in legs}

    def _asked_of_holds(self, flow: flows.Flow, holds: list[Transfer]) -> flows.Amounts | None:
        if "amount" not in self.fields:
            asked = self._by_leg({leg: leg.remaining for leg in self.order.transfers + self.order.standby})
            may_raise = "over_capture" in self.fields or (self.kind == "adjust" and "transfers" in self.fields)
            return asked if not may_raise or sources.can_raise(self.world, asked, self.fields) else None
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
        stands_in = self.seen.code and len(self.shown) == 1  # A declined request may show its whole amount on one leg.
        if flow.total(self._shown(holds)) == amount and not stands_in:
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
        if self.kind != "void" and not self._may_be_late and any(leg.status == "expired" and self._named(leg) != 0 for leg in holds):
            return Decline("pending_expired")
        if not any(held.values()) and not self._may_be_late:
            return Decline("pending_expired" if holds[0].status == "expired" else "already_resolved")
        flow = flows.of_holds(self.world, self.order)
        details = {"held": str(total := flow.reported(held))}
        if int(self.fields.get("expected_amount", total)) != total:
            return Decline("unexpected_amount", details)
        if self.kind == "post" and "over_capture" not in self.fields and self.fields.get("amount", 0) > total:
            return Decline("amount_exceeds_pending", details)
        change = self._hold_change(flow, holds, held)
        if "amount" in self.fields:
            flow = flow.counted(held if isinstance(change, Decline) else self._first_try(flow, change, held))
            change = self._hold_change(flow, holds, held) if flow.left_out else change
        if isinstance(change, Decline):
            return change
        if flow.highest_net(change.amounts) > self._most_for_one_payer(change.amounts):
            raise _Invalid
        if change.strands_money or not any(change.amounts.values()):
            raise _Invalid
        return [self._change_hold(leg, amount, self.kind == "post" and leg in change.released) for leg, amount in change.amounts.items()
                if amount or (leg.status == "pending" and ("final" not in self.fields or leg in change.released))]

    def _most_for_one_payer(self, asked: flows.Amounts) -> int:
        """Where the response shows no split, the model rounds every leg up."""
        amount: int = self.fields.get("amount", 2**192)
        return amount + (0 if self._was_seen(asked) else len(asked))

    def _first_try(self, flow: flows.Flow, change: HoldChange, held: flows.Amounts) -> flows.Amounts:
        may_exceed = self.kind == "adjust" or "over_capture" in self.fields
        return change.amounts if may_exceed or self.fields["amount"] <= flow.total(held) else held

    def _hold_change(self, flow: flows.Flow, holds: list[Transfer], held: flows.Amounts) -> HoldChange | Decline:
        if "only" in self.fields:
            return DeclaredOrder(self.order, self.fields).capture()
        if "transfers" in self.fields and any("name" in leg for leg in self.order.terms):
            return NamedHolds(self.world, self.order, self.kind, self.fields, flow).by_leg(self._by_leg(held))
        if "transfers" in self.fields and any(leg.name for leg in holds):  # A pending refund has the names of its order.
            if short := [leg for leg, amount in self._by_leg(held).items() if amount > held[leg]]:
                return Decline("amount_exceeds_pending", {"held": str(held[short[0]])})
        if "amount" in self.fields and any("share" in leg for leg in self.order.terms):
            return NamedHolds(self.world, self.order, self.kind, self.fields, flow).by_total(self._shown(holds))
        asked = self._asked_of_holds(flow, holds)
        return Decline("insufficient_funds") if asked is None else HoldChange(asked)

    def _change_hold(self, leg: Transfer, amount: int, is_released: bool) -> Transfer:
        keeps_amount = self.kind == "void" or (self.kind == "adjust" and self.fields.keys().isdisjoint(("amount", "transfers")))
        transfer = self.follow(self.kind, leg, 0 if keeps_amount else amount) if amount else self.follow("void", leg, 0)
        if is_released:
            transfer.fields.pop("final", None)
            transfer.fields |= {"over_capture": True} if amount > leg.remaining else {}
        return transfer

    def _options(self) -> tuple[list[Transfer], dict[Transfer, str]]:
        """The legs that a refund keeps, and the accounts that pay for other legs."""
        first = self.order.transfers[0]
        kept = [leg for key in self.fields.get("keep", ()) for leg in self._legs(key)]
        paid_by = {leg: account for key, account in self.fields.get("paid_by", {}).items() for leg in self._legs(key)}
        is_no_sale = first.kind == "reverse" or first.payment or first.payout
        if is_no_sale and not self.fields.keys().isdisjoint(("paid_by", "over_refund")):
            raise _Invalid
        if any(leg in kept or leg.debit == (self.order.ledger, account) for leg, account in paid_by.items()):
            raise _Invalid
        return [leg for leg in kept if leg in self.order.legs], paid_by

    def _refund(self) -> list[Transfer] | Decline:
        kept, paid_by = ([], {}) if self.order.decline else self._options()
        if kept and kept[0].settles and kept[0].amount == 0:
            raise _Invalid
        if not any(payments_of(leg) for leg in self.order.legs):
            return Decline("not_posted")
        if self.order.transfers[0].customer and self.order.terms:
            asked = DeclaredOrder(self.order, self.fields).refund(self._shown(self.order.transfers))
            return asked if isinstance(asked, Decline) else self._refund_legs(asked, paid_by)
        paid, refunded = flows.paid(self.order), flows.paid(self.order, "refunded")
        left = kept_legs.without_kept({leg: paid[leg] - refunded[leg] for leg in paid}, kept, paid)
        left = left if left or "keep" in self.fields else [flows.paid(self.order, "refundable")]
        choices = list(itertools.product(kept_legs.without_kept(paid, kept, paid), left))
        if not choices or not any(choices[0][0].values()):
            raise _Invalid
        results = [self._asked_back(*choice, back) for choice in choices for back in kept_legs.without_kept(refunded, kept, paid) or [refunded]]
        asked = next((result for result in results if self._was_seen(result)), results[0])
        if isinstance(asked, Decline):
            return asked
        flow, amount = flows.of_payments(self.world, self.order), self._most_for_one_payer(asked)
        in_asset = [leg for leg in asked if flows.asset_of(self.world, leg) == flows.asset_of(self.world, self.order.transfers[0])]
        if flow.highest_net(asked) > amount or ("keep" in self.fields and guards.highest_net_without_rule(self.order, asked, in_asset) > amount):
            raise _Invalid
        return self._refund_legs(asked, paid_by)

    def _was_seen(self, result: flows.Amounts | Decline) -> bool:
        if isinstance(result, Decline):
            return (result.details | {"code": result.code}).items() <= self.seen.body.items()
        return result == self._shown(list(result))

    def _asked_back(self, paid: flows.Amounts, left: flows.Amounts, refunded: flows.Amounts) -> flows.Amounts | Decline:
        """The amounts are without the legs that are kept."""
        flow, amount = flows.of_payments(self.world, self.order), self.fields.get("amount", 0)
        if amount and "keep" in self.fields and flow.reported(paid) == 0 < flow.reported(flows.paid(self.order)):
            raise _Invalid
        cap = flows.refund_cap(self.order, flow.reported)
        details = _details(flow.reported(paid), flow.reported(refunded), min(cap, flow.reported(left))) if 0 < flow.reported(paid) < 2**128 else {}
        asked, refundable = self._by_leg(left if "rest" in self.fields else paid), flows.paid(self.order, "refundable")
        if "over_refund" not in self.fields:
            if not any(left.values()) and not amount:
                return Decline("already_reversed", details)
            if amount > flow.reported(left) or (amount or flow.reported(asked)) > cap:
                return Decline("refund_exceeds_payment", details)
            if not amount and "transfers" not in self.fields and any(asked[leg] > refundable[leg] for leg in asked):
                if guards.replaced_on_both_sides(self.world, self.order, asked, self._options()[1]) is None:
                    raise _Invalid
                return Decline("refund_exceeds_payment", details)
        if not amount:
            return asked
        flow = flow.counted(left if any(left.values()) else paid)
        if amount <= flow.total(left):
            return self._scaled(flow, left, amount, dict.fromkeys(left, 0))
        if flow.total(paid) == 0:
            raise _Invalid
        return self._scaled(flow, paid, amount - flow.total(left), left if flow.total(left) else dict.fromkeys(left, 0))

    def _scaled(self, flow: flows.Flow, base: flows.Amounts, amount: int, on_top_of: flows.Amounts) -> flows.Amounts:
        scaled = {leg: shown - on_top_of[leg] for leg, shown in self._shown(list(base)).items()}
        if not shares.is_scaled(flow, base, scaled, amount):
            scaled = self._not_shown(shares.rounded_up(flow, base, amount), scaled)
        return {leg: part + on_top_of[leg] for leg, part in scaled.items()}

    def _refund_legs(self, asked: flows.Amounts, paid_by: dict[Transfer, str]) -> list[Transfer] | Decline:
        paid, left = flows.paid(self.order), flows.paid(self.order, "refundable")
        parts = capture_parts.divide(asked, {one.get("follows"): int(one["amount"]) for one in self.shown})
        refunds, places = [], guards.replaced_on_both_sides(self.world, self.order, asked, paid_by)
        if places is None:
            raise _Invalid
        while asked:
            # Of legs that were held as one, an account passes money back only when it has received all of its own.
            ready = [leg for leg in asked if not leg.as_one or all(other.debit != leg.credit for other in asked)]
            leg = (ready or list(asked))[-1]
            amount, payments = asked.pop(leg), payments_of(leg)
            if amount and not payments and "amount" not in self.fields:
                return Decline("not_posted")
            if amount > left.get(leg, 0) and self.fields.keys().isdisjoint(("amount", "over_refund")):
                details = _details(paid[leg], flows.paid(self.order, "refunded")[leg], left[leg])
                return Decline("refund_exceeds_payment" if left[leg] else "already_reversed", details)
            refunds += [self._paid_by(self.follow("reverse", one, parts[one]), paid_by.get(leg), places) for one in payments if parts[one]]
        if not refunds or ("transfers" not in self.fields and capture_parts.needs_other_captures(self.order, parts)):
            raise _Invalid
        listed = [leg for key in (*self.fields.get("keep", ()), *self.fields.get("transfers", ())) for leg in self._legs(key)]
        if guards.exceeds_order_limit(self.world, refunds, listed, self.fields):
            raise _Invalid
        for refund in refunds:
            refund.as_one = refund.kind == "hold" and len(refunds) > 1
        return refunds

    @staticmethod
    def _paid_by(refund: Transfer, account: str | None, places: dict[AccountKey, AccountKey]) -> Transfer:
        if (payer := places.get(refund.debit, (refund.ledger, account) if account else refund.debit)) != refund.debit:
            refund.replaces, refund.debit = refund.debit, payer
        if refund.credit in places:
            refund.replaces_recipient, refund.credit = refund.credit, places[refund.credit]
        return refund


def follow_up(world: World, ledger: Ledger, request: Request, seen: Observed) -> Expected:
    """Every request must have an id."""
    _, _, order_id, kind = request.parts
    fields = follow_ups.follow_up_fields(kind, request.body or {}, ledger.id)
    order = ledger.transactions.get(order_id)
    is_order = order is not None and world.has_orders and (
        len(order.transfers) > 1 or any(leg.name or ((leg.kind == "hold" or leg.as_one) and not order.decline) for leg in order.transfers))
    if kind == "reverse" and not is_order and fields.keys().isdisjoint(("amount", "rest", "others", "pending", "keep", "paid_by", "over_refund")):
        return follow_ups.refund_transaction(world, ledger, request, seen)
    if order is None or not order.transfers:
        return problem(404, "transfer_not_found")
    if kind == "reverse" and order.transfers[0].customer and order.transfers[0].type == "capture":
        return problem(409, "order_declared")
    write, content = Write(world, ledger, request, seen), (kind, "transaction", order_id, fields)
    expansion = _Expansion(world, order, kind, fields, seen)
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
    order.changed_by_leg |= expected.status == 201 and kind != "reverse" and "transfers" in fields
    if expected.status == 201 and kind == "adjust":
        set_listed_shares(order, fields.get("transfers", {}))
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
