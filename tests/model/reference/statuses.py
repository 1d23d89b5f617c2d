"""Suspending, resuming and deleting a ledger (docs/operating/tenants.md)."""
import collections

from patterns import Matcher
from protocol import SECOND, Json, Request, parse_time
from reference.outcome import Expected, Observed, problem
from reference.state import Ledger, Transfer, World

_CONTINUE = ("POST /*/webhooks", "DELETE /*/subjects/*/key", "POST /*/transfers/*/cancel", "POST /*/transactions/*/cancel")
_REJECTIONS = {"suspended": (403, "ledger_suspended"), "deleted": (410, "ledger_deleted")}
_TIME_TO_UNDO = 30 * 86400 * SECOND


def status_document(ledger: Ledger) -> Json:
    deletion = {"erased": False, "erase_at": ledger.erase_at} if ledger.status == "deleted" else {"erased": None, "erase_at": None}
    return {"ledger": ledger.id, "status": ledger.status, "waiting_for": []} | deletion


def set_status(world: World, ledger: Ledger, request: Request, seen: Observed) -> Expected:
    """The harness waits for the confirmation of a suspension."""
    body = request.body or {}
    if ledger.status == "deleted" and not body.get("undelete"):
        return problem(*_REJECTIONS["deleted"])
    ledger.status = body["status"]
    return Expected(200, status_document(ledger), None)


def open_transfers(world: World, ledger: Ledger) -> list[Transfer]:
    """Its holds and scheduled transfers, and those of other ledgers that have an account in it."""
    return [transfer for transfer in world.transfers() if transfer.status in ("pending", "planned") and ledger.id in transfer.ledgers]


def net_positions(ledger: Ledger) -> dict[str, int]:
    """By asset, what it has received from other ledgers less what it has paid them, unless that is zero."""
    sums: collections.Counter[str] = collections.Counter()
    for account in ledger.accounts.values():
        sums[account.asset] += account.totals.credits - account.totals.debits
    return {asset: net for asset, net in sums.items() if net}


def delete(world: World, ledger: Ledger, request: Request, seen: Observed) -> Expected:
    if ledger.status == "deleted":
        return Expected(200, status_document(ledger), None)
    if ledger.status == "active" or (not request.has_flag("force") and (open_transfers(world, ledger) or net_positions(ledger))):
        return problem(409, "ledger_status_conflict")
    if request.dry_run:
        return Expected(200, {"ledger": ledger.id, "dry_run": True}, None)
    ledger.status, ledger.erase_at = "deleted", seen.body.get("erase_at")
    for webhook in ledger.webhooks.values():
        webhook.has_ended = True
    erase_at = Matcher("30 days after the request",
                       lambda found: found is not None and seen.sent_at - SECOND <= parse_time(found) - _TIME_TO_UNDO <= seen.received_at + SECOND)
    return Expected(200, status_document(ledger) | {"erase_at": erase_at}, None)


def stopped_ledger_of_leg(world: World, ledger: Ledger, request: Request) -> Ledger | None:
    """A ledger that is not active, and has an account of a leg of the request, or of a transaction that the request follows up."""
    body, parts = request.body or {}, request.parts
    if parts[1:2] not in (["transfers"], ["transactions"], ["holds"]) or request.method != "POST":
        return None
    originals = [item.get("capture") or item.get("void") or "" for item in body.get("holds", [])] + (parts[2:3] if len(parts) == 4 else [])
    stored = [ledger.transactions[name] for original in originals if (name := original.partition("~")[0]) in ledger.transactions]
    names = {name for transaction in stored for transfer in transaction.transfers for name in (transfer.debit[0], transfer.credit[0])}
    legs = body.get("transfers", [body])
    names |= {leg.get(side) for leg in (legs if isinstance(legs, list) else []) for side in ("debit_ledger", "credit_ledger")}
    return next((other for other in world.ledgers.values() if other.status != "active" and other.id in names), None)


def rejection(world: World, ledger: Ledger, request: Request, seen: Observed) -> Expected | None:
    if request.route in ("PUT /*/status", "DELETE /*") or (request.route in _CONTINUE and ledger.status != "deleted"):
        return None
    if ledger.status != "active":
        return problem(*_REJECTIONS[ledger.status])
    # An invalid request is rejected before its legs are looked at. The route's own rules then decide whether it is invalid.
    stopped = stopped_ledger_of_leg(world, ledger, request)
    return problem(*_REJECTIONS[stopped.status]) if stopped and seen.status != 400 else None
