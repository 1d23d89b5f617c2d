"""A response says what happened to the money, and who did it."""
from collections import Counter

import money
from deployment import KEYS

_MOVING = {"create": "payment", "payment": "payment", "capture": "capture", "refund": "refund", "confirm": "refund", "undo": "refund_reversal"}
_NOT_MOVING = {"create": "hold", "refund": "hold", "adjust": "adjustment"}


def type_of(step):
    return _MOVING.get(step.kind) if step.posted else _NOT_MOVING.get(step.kind, "void")


def check(tenant, order, step):
    if step.key == "other-tenant":
        tenant.expect(step.response.status == 404, "tenants are isolated", f"another tenant's key gets {step.response}")
        tenant.reach("request by another tenant")
    if not step.response.ok:
        tenant.expect(step.before == step.after, "a rejected request changes nothing", f"{step.before.balances} became {step.after.balances}")
        _decline(tenant, order, step)
        return
    # A capture by leg can waive every leg that is still held.
    may_move_nothing = step.kind in ("adjust", "void", "abandon") or step.kind in ("capture", "confirm") and "transfers" in step.body
    tenant.expect(step.flow or may_move_nothing, "posted means that money moved", f"the {step.kind} is a {step.response}, and moved nothing")
    if step.transaction:
        _balances(tenant, order, step)
        _labels(tenant, step)
        _note_situations(tenant, order, step)


def retry(tenant, step, again):
    def outcome(response):
        transfers = response.body.get("transfers", [response.body])
        fields = ("id", "status", "debit_account", "credit_account", "amount", "committed_at")
        return response.code, response.body["status"], [[transfer.get(field) for field in fields] for transfer in transfers]
    first, second = outcome(step.response), outcome(again)
    tenant.expect(first == second and again.status != 201, "a retry gets its first outcome", f"{step.body['id']} was {first}, and is {second}")
    tenant.reach("retry of a decline", not again.ok)


def _balances(tenant, order, step):
    before, after = step.before.balances, step.after.balances
    change = Counter({account: after[account].posted - before[account].posted for account in after})
    wrong = money.differences(change, money.gains(step.posted))
    tenant.expect(not wrong, "posted means that money moved", f"(change of the balance, sum of the transfers): {wrong}")
    if step.key == "shop-only":
        foreign = [account for account in tenant.accounts[tenant.partner] if before.get(account) != after.get(account)]
        tenant.expect(not foreign, "tenants are isolated", f"a key without access to {tenant.partner} changed {foreign}")
    overdrawn = {account for account in after.keys() & tenant.limited if after[account].available < min(0, before[account].available)}
    holds = [step.target] if step.kind == "confirm" else order.booked("create") if step.kind == "capture" else []
    if any(request.forced for request in (step, *holds)):
        tenant.forced |= overdrawn | {debit for debit, _ in step.flow}
    else:
        tenant.expect(not overdrawn, "only force overdraws an account", f"the {step.kind} overdrew {sorted(overdrawn)}")


def _labels(tenant, step):
    if tenant.has_types:
        shown = step.transaction.get("type")
        tenant.expect(shown == type_of(step), "a transaction's type says what it did", f"the type is {shown}, not {type_of(step)}")
    if step.kind not in ("create", "payment"):
        author = step.transaction.get("author") or step.transfers[0].get("author")
        tenant.expect(author == {"caller": step.key, "person": KEYS[step.key]["person"]}, "every change has an author",
                      f"the {step.kind} by {step.key} has the author {author}")


def _decline(tenant, order, step):
    """Some requests must be accepted. Otherwise a ledger that declines everything would pass."""
    if step.by_leg or step.key in ("shop-only", "other-tenant") or step.response.code == "approval_needed":
        return
    problem = f"the {step.kind} is a {step.response}: {step.response.body.get('detail')}"
    if step.kind in ("capture", "adjust") and order.mode == "held as one" and order.in_proportion:
        held = order.held_total(step.before.held)
        may_increase = step.kind == "adjust" or "over_capture" in step.body
        lacks_funds = step.response.code == "insufficient_funds"
        is_valid = held > 0 and (step.amount <= held or may_increase and not lacks_funds)
        tenant.expect(not is_valid, "a valid request is accepted", f"{held} are held, but {problem}")
    returned = None
    if step.kind == "refund" and not step.target:
        returned = order.refundable if "rest" in step.body else None
        if 0 < step.amount <= order.paid(order.refundable) and order.paid(order.captured) > 0 or returned:
            tenant.expect(step.response.code == "insufficient_funds", "a valid request is accepted", problem)
        if left := step.response.body.get("refundable"):
            tenant.expect(left == step.before.totals["refundable"], "a decline shows the order's totals",
                          f"the decline says that {left} are refundable, and the order says {step.before.totals}")
    elif step.kind == "undo" and not step.amount and not order.following(step.target, "undo"):
        returned = order.paid_back(step.target)
    if returned and step.response.code == "insufficient_funds":
        short = [account for account, owed in money.gains(returned).items() if owed > max(0, step.before.balances[account].available)]
        tenant.expect(any(account in tenant.limited or account in order.sources for account in short), "a refund is checked on each account's net",
                      f"every account can pay its net, but {problem}")


def _note_situations(tenant, order, step):
    tenant.reach(step.kind + " by leg" * step.by_leg)
    tenant.reach(f"forced {step.kind}", step.forced)
    tenant.reach(f"order {order.mode}", step.kind == "create")
    if step.kind == "capture" and step.posted:
        tenant.reach("over-capture", step.posted - step.before.held)
        tenant.reach("capture that waives the first leg", step.body.get("transfers", {}).get(f"{order.id}~0") == "0")
    if step.kind == "refund":
        tenant.reach("refund of a capture", step.target)
        tenant.reach("refund in both directions", step.flow & money.backwards(step.flow))
        tenant.reach("refund from another ledger", tenant.moved(step.flow)[tenant.partner])
