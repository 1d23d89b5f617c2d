"""The guards of orders that declare no customer (docs/internals/orders.md, rule 15), and `paid_by` on both sides."""
import collections

from protocol import Json
from reference import flows
from reference.flows import Amounts
from reference.state import AccountKey, Transaction, Transfer, World


def _is_share(leg: Transfer) -> bool:
    return bool(leg.transaction.terms) and "share" in leg.transaction.terms[leg.position]


def exceeds_order_limit(world: World, refunds: list[Transfer], listed: list[Transfer], fields: Json) -> bool:
    """Whether these refunds, or undoings, give the payers more than they paid. `listed` has the transfers that the request names."""
    order = (refunds[0].original or refunds[0]).transaction
    if "over_refund" in fields or order.decline or order.transfers[0].customer or len(order.transfers) < 2 or any(
            not one.follows or one.follows.type not in ("payment", "capture", "refund") or not 0 < one.amount <= one.follows.refundable
            for one in refunds):
        return False
    flow, paid, refunded = flows.of_payments(world, order), flows.paid(order), flows.paid(order, "refunded")
    has_excess = any(payment.refunded > payment.amount for leg in order.legs for payment in flows.payments_of(leg))
    if not has_excess and not any(_is_share(leg) and flow.party_of(leg, "credit") and not flow.party_of(leg, "debit") for leg in order.legs):
        return False
    counted = [leg for leg in order.legs if not flow.party_of(leg, "credit") or flow.party_of(leg, "debit")
               or (_is_share(leg) and all((one.original or one) is not leg for one in listed))]
    back = {leg: sum(-one.amount if one.type == "refund_reversal" else one.amount for one in refunds if one.original is leg) for leg in counted}
    for asset in {flows.asset_of(world, leg) for leg in counted}:
        between = [leg for leg in counted if not (flow.party_of(leg, "credit") and flow.party_of(leg, "debit"))]
        left = (+flow.party_nets({leg: max(0, paid[leg] - refunded[leg]) for leg in between}, asset)).total()
        excess = flow.signed_total({leg: max(0, refunded[leg] - paid[leg]) for leg in counted}, asset)
        if flow.signed_total(back, asset) > max(0, left - excess):
            return True
    return False


def highest_net_without_rule(order: Transaction, asked: Amounts, asset_legs: list[Transfer]) -> int:
    """The most that an account gets back which pays a leg without a share rule."""
    undoes = order.transfers[0].type == "refund"
    buyers = {leg.credit if undoes else leg.debit for leg in order.legs if not _is_share(leg.original or leg)}
    nets = flows.nets({leg: asked.get(leg, 0) for leg in asset_legs})
    return max((-nets[key] if undoes else nets[key] for key in buyers), default=0)


def replaced_on_both_sides(world: World, order: Transaction, asked: Amounts, paid_by: dict[Transfer, str]) -> dict[AccountKey, AccountKey] | None:
    """For each account that would gain, or that a declared order replaces, the account in its place. None if the request is rejected."""
    paid_by = {leg: account for leg, account in paid_by.items() if leg.credit != (order.ledger, account)}
    gains: collections.Counter[AccountKey] = collections.Counter()
    for leg, amount in asked.items():
        gains[leg.debit] += amount
        gains[leg.credit] -= 0 if leg in paid_by else amount
    pairs = {(leg.credit, (order.ledger, account)) for leg, account in paid_by.items()
             if leg.customer or (asked.get(leg) and gains[leg.credit] > 0)}
    places, flow = dict(pairs), flows.of_payments(world, order)
    root = (order.transfers[0].original or order.transfers[0]).transaction
    fixed = {leg.debit for leg in root.transfers + root.standby if _is_share(leg) and "rest" in root.terms[leg.position]["share"]}
    fixed |= {key for leg in order.legs for side, key in leg.sides
              if (leg.customer == ("pays" if side == "debit" else "receives") if leg.customer else flow.party_of(leg, side))}
    paying = {leg: places.get(leg.credit, (order.ledger, paid_by[leg]) if leg in paid_by else leg.credit) for leg in asked}
    pays_itself = any(amount and paying[leg] == places.get(leg.debit, leg.debit) for leg, amount in asked.items())
    return None if len(places) < len(pairs) or not fixed.isdisjoint(places) or (places and pays_itself) else places
