"""A request moves the amount that it names, in the order's shares, and the totals say so."""
from collections import Counter
from fractions import Fraction

import money

ROUNDING = 3  # A leg is less than this many minor units from its exact share.
AMOUNT = "a request for an amount moves that amount"
SHARES = "an order keeps its shares"
TOTALS = "totals agree with balances"


def check(tenant, order, step):
    if not step.transaction or step.kind == "payment":
        return
    if step.kind == "create":
        tenant.expect(all(leg.part_of(step.flow) == leg.amount for leg in order.legs), AMOUNT, f"the order was booked as {step.flow}")
    elif "transfers" in step.body:
        _named_legs(tenant, step)
    elif step.amount:
        moved = _amounts_moved(order, step)
        tenant.expect(step.amount in moved, AMOUNT, f"the {step.kind} of {step.amount} moved {moved[0]}")
    elif step.kind == "capture":
        tenant.expect(step.posted == step.before.held, AMOUNT, f"a capture of all of {step.before.held} moved {step.posted}")
    elif step.kind == "refund" and not step.target:
        tenant.expect(not order.refundable, AMOUNT, f"a refund of everything left {order.refundable}")
    if step.kind in ("capture", "adjust") and not step.by_leg:
        _shares(tenant, order, step)
    if step.kind == "refund" and step.amount and not step.target and not step.by_leg:
        _refund_shares(tenant, order, step)
    _totals(tenant, order)
    _leg_totals(tenant, order)


def _possible_payers(order):
    """Whose money counts as captured and refunded. A negative net may or may not count as having paid nothing."""
    paid, held = order.paid(order.captured), order.paid(order.view.held)
    if paid > 0 or held > 0:
        return [order.payers]
    return [money.net_payers(order.captured)] + ([order.payers] if paid or order.view.held else [])


def _amounts_moved(order, step):
    """The request's `amount` must be one of these."""
    if step.kind == "adjust":
        if step.on_transfer and len(step.before.legs) > 1:
            return [int(leg["remaining_amount"]) for leg in step.after.legs if leg["id"] == step.path.split("/")[2]]
        return [order.held_total(step.after.held)]
    if step.on_transfer:
        return [step.flow.total()]
    if step.kind == "capture":
        return [order.held_total(step.flow)]
    moved = [money.paid_by(payers, step.flow if step.kind == "undo" else money.backwards(step.flow)) for payers in _possible_payers(order)]
    if step.target:  # A capture or refund is also a transaction with payers of its own.
        flow = step.flow if step.kind == "confirm" else money.backwards(step.flow)
        moved += [money.paid_by(money.net_payers(whole), flow) for whole in (step.target.flow, order.paid_back(step.target))]
    return moved


def _named_legs(tenant, step):
    moved = Counter()
    legs = {money.pair(leg): leg["id"] for leg in step.before.legs}
    for transfer in step.transfers:
        for (debit, credit), amount in money.of_kind([transfer], *(("reverse", "hold") if step.kind == "refund" else ("post",))).items():
            moved[transfer["follows"] if step.target else legs.get((credit, debit) if step.kind == "refund" else (debit, credit))] += amount
    named = step.body["transfers"]
    legs_to_check = {*named, *moved} if "others" in step.body else named
    tenant.expect(all(moved[leg] == int(named.get(leg, 0)) for leg in legs_to_check), AMOUNT, f"the {step.kind} of {named} moved {dict(moved)}")


def _expect_shares(tenant, order, flow, what, rounding):
    for leg in order.legs:
        exact = Fraction(leg.amount * order.paid(flow), order.total)
        tenant.expect(abs(leg.part_of(flow) - exact) < rounding, SHARES,
                      f"of {order.paid(flow)} {what}, the leg to {leg.credit} has {leg.part_of(flow)}, and its share is {float(exact):.2f}")
    for account, gain in money.gains(order.requested).items():
        if gain == 0:
            tenant.expect(money.gains(flow)[account] == 0, SHARES, f"of what is {what}, {account} keeps {money.gains(flow)[account]}")
            tenant.reach("clearing account")


def _shares(tenant, order, step):
    is_increase = step.amount > order.paid(step.before.held) > 0
    if order.in_proportion:
        _expect_shares(tenant, order, order.captured, "captured", ROUNDING)
        _expect_shares(tenant, order, order.captured + step.after.held, "captured or held", ROUNDING)
        tenant.reach("increase with a leg at zero", is_increase and not all(leg.part_of(step.before.held) for leg in order.legs))
    elif is_increase and order.mode == "held as one":
        added = step.after.held + step.posted
        added.subtract(step.before.held)
        _expect_shares(tenant, order, added, "added", 2 * ROUNDING)  # It can be the difference of two rounded amounts.
        tenant.reach("increase after a request by leg")


def _refund_shares(tenant, order, step):
    returned = money.backwards(step.flow)
    left = order.refundable + returned
    if order.paid(order.captured) > 0 and order.paid(left) > 0:
        for ends, amount in left.items():
            exact = Fraction(amount * step.amount, order.paid(left))
            tenant.expect(abs(returned[ends] - exact) < ROUNDING, "a refund scales what is left",
                          f"{ends} got {returned[ends]} back, and its share is {float(exact):.2f}")


def _shown_total(order, payers, flow):
    """A total above 0 is never below what one payer moved: the payers with the opposite sign are then left out (order rule 15)."""
    parties = [{payer} for payer in payers]
    for sources in (set(leg.debits) for leg in order.legs):
        joined = set().union(*(party for party in parties if party & sources))
        parties = [party for party in parties if not party & sources] + [joined]
    nets = [money.paid_by(party, flow) for party in parties]
    total = max(0, sum(nets))
    return sum(net for net in nets if net > 0) if max(nets) > total > 0 else total


def _totals(tenant, order):
    """Each posted flow was compared with the balances when it was booked. The holds are compared here."""
    view = order.view
    pending = Counter({account: balance.pending for account, balance in view.balances.items()})
    wrong = money.differences(pending, money.gains(view.held + order.refunding))
    tenant.expect(not wrong, TOTALS, f"(pending balance, remaining amounts of the legs): {wrong}")
    flows = {"captured": order.captured, "refunded": order.refunded, "refundable": order.refundable}
    expected = [{"total": order.total, "held": max(0, order.held_total(view.held))}
                | {name: _shown_total(order, payers, flow) for name, flow in flows.items()} for payers in _possible_payers(order)]
    shown = {name: int(view.totals[name]) for name in expected[0]}
    tenant.expect(shown in expected, TOTALS, f"the totals are {shown}, and the balances say {expected[0]}")


def _leg_totals(tenant, order):
    excess = order.refunded - order.captured
    tenant.expect(not excess, "no leg refunds more than it captured", f"the excess is {excess}")
    if tenant.has_types:
        for field, flow in (("captured", order.captured), ("refunded", order.refunded)):
            wrong = money.differences(money.flow_of(order.view.legs, field), flow)
            tenant.expect(not wrong, "legs show what they captured and refunded", f"(`{field}`, booked): {wrong}")
        tenant.reach("types and totals by leg")
