"""Suspending and resuming a ledger."""
from protocol import Request
from reference.outcome import Expected, Observed, problem
from reference.state import Ledger, World

_CONTINUE = ("PUT /*/status", "POST /*/webhooks", "DELETE /*/subjects/*/key", "POST /*/transfers/*/cancel", "POST /*/transactions/*/cancel")


def set_status(world: World, ledger: Ledger, request: Request, seen: Observed) -> Expected:
    """The harness waits for the confirmation of a suspension."""
    status = (request.body or {})["status"]
    ledger.is_suspended = status == "suspended"
    return Expected(200, {"ledger": ledger.id, "status": status, "waiting_for": []}, None)


def reaches_suspended_ledger(world: World, ledger: Ledger, request: Request) -> bool:
    """Whether a leg of the request, or of a transaction that it follows up, has an account in one."""
    body, parts = request.body or {}, request.parts
    if parts[1:2] not in (["transfers"], ["transactions"], ["holds"]) or request.method != "POST":
        return False
    originals = [item.get("capture") or item.get("void") or "" for item in body.get("holds", [])] + (parts[2:3] if len(parts) == 4 else [])
    stored = [ledger.transactions[name] for original in originals if (name := original.partition("~")[0]) in ledger.transactions]
    names = {name for transaction in stored for transfer in transaction.transfers for name in (transfer.debit[0], transfer.credit[0])}
    legs = body.get("transfers", [body])
    names |= {leg.get(side) for leg in (legs if isinstance(legs, list) else []) for side in ("debit_ledger", "credit_ledger")}
    return any(other.is_suspended and other.id in names for other in world.ledgers.values())


def rejection(world: World, ledger: Ledger, request: Request, seen: Observed) -> Expected | None:
    if request.route in _CONTINUE:
        return None
    if ledger.is_suspended:
        return problem(403, "ledger_suspended")
    # An invalid request is rejected before its legs are looked at. The route's own rules then decide whether it is invalid.
    return problem(403, "ledger_suspended") if seen.status != 400 and reaches_suspended_ledger(world, ledger, request) else None
