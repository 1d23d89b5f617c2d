"""Every request that has a stored outcome is sent again. It must get its first outcome and change nothing."""
from harness.session import Session
from harness.steps import execute
from protocol import Request
from reference import documents
from reference.state import Ledger


def check_replays(session: Session, ledger: Ledger) -> None:
    for request in {str(request): request for request in session.sent if _has_outcome(ledger, request)}.values():
        execute(session, request)
    expected = [documents.account_document(account) for _, account in sorted(ledger.accounts.items())]
    session.check("accounts afterwards", f"/{ledger.id}/accounts", {"data": expected})


def _has_outcome(ledger: Ledger, request: Request) -> bool:
    body, parts = request.body or {}, request.parts
    if request.method != "POST" or request.dry_run or (parts[0] if parts else body["id"]) != ledger.id:
        return False
    match parts[1:]:
        case []:
            return True
        case ["accounts", *_]:
            return all(item["id"] in ledger.accounts for item in body.get("accounts", [body]))
        case ["periods"]:
            return any(str(period.through) == body["through"] for period in ledger.periods)
        case ["transfers" | "holds" as items, "batch"]:
            return all(item["id"] in ledger.transactions for item in body[items])
        case ["transfers" | "transactions", name, "cancel"]:
            return name in ledger.transactions
        case ["transfers", name, _] if "id" not in body:
            target = ledger.transfer(name)
            return target is not None and bool(target.refunded or (target.resolved_by and target.status != "pending"))
        case ["transfers" | "transactions", *_]:
            return body.get("id") in ledger.transactions
    return False
