"""Money moves only below the threshold, or within what a checker saw."""
import re
from collections import Counter

THRESHOLD = "the threshold or more needs approval"
SEEN = "no more moves than the checker saw"


def _shown(approval, field="amount"):
    """By ledger. An older release has one amount, in the reason."""
    if "amounts" in approval:
        return {entry["ledger"]: int(entry.get(field, entry["amount"])) for entry in approval["amounts"]}
    return {approval["ledger"]: int(re.search(r"\d+", approval["reason"])[0])}


def none_started(tenant, ledgers):
    for ledger in tenant.thresholds.keys() & ledgers:
        pending = {approval["id"] for approval in tenant.client.items(f"/v1/ledgers/{ledger}/approvals", "status=pending")}
        tenant.expect(pending <= tenant.approvals.keys(), "a dry run starts no approval", f"{ledger} has {pending - tenant.approvals.keys()}")


def dry_run(tenant, step, response):
    if step.key == "write-only" and response.status == 403:  # A dry run would reveal balances.
        return
    announced = isinstance(response.body.get("approval_needed"), dict)
    tenant.expect(announced == (step.response.code == "approval_needed"), "a dry run says whether approval is needed",
                  f"the dry run is a {response} {'with' if announced else 'without'} `approval_needed`, and the request is a {step.response}")


def is_needed(tenant, order, step):
    """Earlier refunds count towards the threshold even if they were declined, so any amount may need approval after one."""
    adds_up = step.kind in ("refund", "undo") and any(earlier.kind in ("refund", "undo") and not earlier.approval for earlier in order.steps)
    for ledger, amount in _shown(step.approval, "max_amount").items():
        threshold = tenant.thresholds.get(ledger)
        if threshold or tenant.has_types:
            tenant.expect(step.guarded and threshold and (adds_up or amount >= threshold), "less than the threshold needs no approval",
                          f"{ledger} has the threshold {threshold}, and must approve {amount}")
        tenant.reach("approval of a split refund", threshold and amount < threshold)
        tenant.reach("approval by another ledger", ledger == tenant.partner)
    tenant.reach("approval with max_amount", _shown(step.approval) != _shown(step.approval, "max_amount"))


def replacement(tenant, old, new, is_fresh):
    grew = any(amount > _shown(old, field).get(ledger, -1) for field in ("amount", "max_amount") for ledger, amount in _shown(new, field).items())
    tenant.expect(grew and not is_fresh and (old["status"], new["status"]) == ("failed", "pending"), "only a larger request is asked again",
                  f"{old} was replaced by {new}")
    tenant.reach("approval replaced")


def check(tenant, order, step, is_fresh):
    if not step.transaction:
        return
    if step.guarded:
        _within_bounds(tenant, step, step.flow, "amount")
    if step.approval:
        shown, moved = _shown(step.approval), tenant.moved(step.flow)
        tenant.expect(not is_fresh or shown and all(moved[ledger] == amount for ledger, amount in shown.items()), "an approval shows what moves",
                      f"the checker saw {shown}, and the {step.kind} moved {dict(moved)}")
        tenant.reach("approval of an order that changed", not is_fresh)
    if step.kind == "confirm":
        _within_bounds(tenant, step.target, order.paid_back(step.target), "max_amount")
    if step.kind == "capture":
        creation, = order.booked("create")
        if creation.forced and not order.booked("adjust") and not any(one.forced or "over_capture" in one.body for one in order.booked("capture")):
            _within_bounds(tenant, creation, order.captured, "max_amount")
    if step.kind in ("refund", "confirm"):
        _split_refunds(tenant, order)


def _within_bounds(tenant, request, flow, field):
    shown = _shown(request.approval, field) if request.approval else {}
    for ledger, moved in tenant.moved(flow).items():
        what = f"{request.transaction['id']} moved {moved} in {ledger}"
        if ledger in shown:
            tenant.expect(moved <= shown[ledger], SEEN, f"{what}, and the checker saw {shown[ledger]}")
        elif ledger in tenant.thresholds and (tenant.has_types or not shown):
            tenant.expect(moved < tenant.thresholds[ledger], THRESHOLD, f"{what}, whose threshold is {tenant.thresholds[ledger]}")


def _split_refunds(tenant, order):
    refunds = [step for step in order.booked("refund") if not step.approval and not order.following(step, "undo")]
    moved = tenant.moved(sum(map(order.paid_back, refunds), Counter()))
    for ledger, threshold in tenant.thresholds.items():
        tenant.expect(len(refunds) < 2 or moved[ledger] < threshold, "splitting a refund does not avoid approval",
                      f"{[step.transaction['id'] for step in refunds]} moved {moved[ledger]} in {ledger}, whose threshold is {threshold}")
