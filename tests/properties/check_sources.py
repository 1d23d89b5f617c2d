"""Sources pay in their order, within their `max` and their balance."""
import itertools
import json
import re

IN_ORDER = "sources pay in their order"
SECRET = "a write-only key learns no balance"


def secrecy(tenant, order, step, response):
    if step.key != "write-only" or not order.sources:
        return
    views = [earlier.before for earlier in (*order.steps, step)]
    balances = {str(view.balances[source].available) for view in views for source in order.sources}
    sent = {"0", *re.findall(r'"(\d+)"', json.dumps(step.body))}
    shown = set(re.findall(r'"(?:amount|max_amount|left|captured)": "(\d+)"', json.dumps(response.body))) - sent
    tenant.expect(not shown & balances, SECRET, f"a response to {step.body['id']} shows {shown & balances}")
    if step.kind == "create" and response.ok:
        drawn = [leg for leg in response.body["transfers"] if leg.get("debit_account") in list(order.sources)[:-1]]
        tenant.expect(not drawn or not tenant.has_types, SECRET, f"the response says which sources paid: {drawn}")
        tenant.reach("sources with a write-only key")


def check(tenant, order, step):
    if not order.sources or step.kind not in ("create", "capture", "adjust"):
        return
    leg = next(leg for leg in order.legs if len(leg.debits) > 1)
    held, holds, paid, used = ({source: flow[source, leg.credit] for source in order.sources}
                               for flow in (step.before.held, step.after.held, step.posted, order.captured + step.after.held))
    drawn = {source: holds[source] + paid[source] - held[source] for source in order.sources}
    available = {source: step.after.balances[source].available for source in order.sources}
    voided = {one["debit_account"] for void in order.booked("void") if void.on_transfer
              for one in void.transfers if one["credit_account"] == leg.credit} & order.sources.keys()
    tenant.expect(not any(drawn[source] for source in voided), "a voided source is not drawn again", f"{voided} was voided, and {drawn} is drawn")
    room = {source: 0 if source in voided else max(0, min(most - used[source], available[source])) for source, most in order.sources.items()}
    other_debits = {other.debits[0] for other in order.legs if other is not leg}
    if not step.transaction:
        if step.response.code == "insufficient_funds" and leg.amount == order.total:
            _decline(tenant, order, step, sum(room.values()))
        return
    for source, most in order.sources.items():
        tenant.expect(used[source] <= most, "a source pays no more than its max", f"{source} has the max {most}, and pays or holds {used[source]}")
        if drawn[source] > 0 and not step.forced and source not in other_debits:
            tenant.expect(available[source] >= 0, "a source pays no more than it has", f"{source} is left with {available[source]}")
        if step.kind != "create" and sum(drawn.values()) > 0:
            tenant.reach("increase with a source at its max", used[source] == most)
            tenant.reach("increase with an empty voucher", source not in tenant.limited and available[source] == 0)
            tenant.reach("source first needed later", drawn[source] > 0 and not order.booked("create")[0].flow[source, leg.credit])
    if step.by_leg:
        return
    for first, later in itertools.combinations(order.sources, 2):
        tenant.expect(drawn[later] <= 0 or not room[first], IN_ORDER, f"{later} gives {drawn[later]}, although {first} has {room[first]} more")
        tenant.expect(not paid[later] or paid[first] >= held[first], IN_ORDER, f"the capture took {paid} of {held}")
        if step.kind == "adjust":
            tenant.expect(drawn[first] >= 0 or not holds[later], IN_ORDER, f"the decrease left {holds} of {held}")
            tenant.reach("decrease with several sources", held[first] and drawn[later] < 0)


def _decline(tenant, order, step, room):
    """The sources are the only payers here, so no other account can lack funds."""
    if order.mode == "held as one" and order.in_proportion and not step.by_leg:
        needed = order.total if step.kind == "create" else step.amount - order.held_total(step.before.held)
        tenant.expect(not 0 < needed <= room, "an affordable increase is not declined", f"it needs {needed}, and the sources can give {room}")
        tenant.reach("increase beyond the sources", needed > room)
