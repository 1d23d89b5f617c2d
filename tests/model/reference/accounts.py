"""Opening and changing accounts."""
import dataclasses

from protocol import Json, Request, parse_time
from reference import charts, personal, rules
from reference.bodies import merge_patch
from reference.documents import account_document
from reference.outcome import Expected, Observed, problem
from reference.state import Account, Ledger, Settings, World


def open_account(world: World, ledger: Ledger, request: Request, seen: Observed) -> Expected:
    body = request.body or {}
    settings = _changed(Settings(), body | {"metadata": {}})
    settings.metadata = body.get("metadata", {})
    if settings.overdraft and settings.limit == "none":
        return problem(400, "invalid_field")
    account = Account((ledger.id, body["id"]), body["asset"], body.get("normal_side", "credit"), settings, settings)
    marks = {"dry_run": request.dry_run or None}
    if not request.dry_run:
        personal.note_key(ledger, body, "unknown")
    if existing := ledger.accounts.get(body["id"]):
        if _opening(ledger, existing) != _opening(ledger, account):
            return problem(409, "account_exists_with_other_fields")
        return Expected(200, account_document(existing) | marks, replayed=True)
    if personal.names_erased_subject(ledger, body):
        return problem(410, "subject_forgotten")
    if charts.lacks_required_class(ledger, body["id"]):
        return problem(422, "account_without_class")
    if charts.breaks_requirements(ledger, account):
        return problem(422, "class_requirement_not_met")
    if not request.dry_run:
        account.created_at = parse_time(seen.body["created_at"]) if seen.body.get("created_at") else seen.commit_times.get(body["id"], 0)
        ledger.accounts[body["id"]] = account
        personal.note_key(ledger, body, "active")
    return Expected(200 if request.dry_run else 201, account_document(account) | marks)


def _opening(ledger: Ledger, account: Account) -> object:
    return account.asset, account.normal_side, personal.without_erased_text(ledger, dataclasses.asdict(account.opened_with))


def open_accounts(world: World, ledger: Ledger, request: Request, seen: Observed) -> Expected:
    items = (request.body or {})["accounts"]
    if any(open_account(world, ledger, Request("POST", "?dry_run=true", item), seen).status == 410 for item in items):
        for item in items:
            personal.note_key(ledger, item, "unknown")
        return problem(410, "subject_forgotten")
    results = []
    for item in items:
        single = open_account(world, ledger, Request("POST", "", item), seen)
        status = {200: "exists", 201: "opened", 400: "invalid", 409: "refused", 422: "refused"}[single.status]
        results.append({"id": item["id"], "status": status, "code": single.body.get("code")})
    return Expected(200, {"data": results})


def _changed(old: Settings, patch: Json) -> Settings:
    new = dataclasses.replace(old, **{name: patch[name] for name in ("limit", "frozen", "status", "subject") if name in patch})
    if patch.get("limit") == "none":
        new.overdraft = 0
    if "overdraft" in patch:
        new.overdraft = int(patch["overdraft"])
    if "metadata" in patch:
        new.metadata = merge_patch(old.metadata, patch["metadata"]) or {}
    if "spending" in patch:
        new.spending = {rule: int(limit) for rule, limit in (merge_patch(old.spending, patch["spending"]) or {}).items()}
    if "low_balance" in patch:
        new.low_balance = None if patch["low_balance"] is None else int(patch["low_balance"])
    if "personal" in patch:
        new.personal = patch["personal"] or None
    elif new.subject is None:
        new.personal = None
    return new


def change_account(world: World, ledger: Ledger, request: Request, seen: Observed) -> Expected:
    patch = request.body or {}
    account = ledger.accounts.get(request.parts[2])
    if not request.dry_run:
        personal.note_key(ledger, patch, "unknown")
    if account is None:
        return problem(404, "account_not_found")
    old, new = account.settings, _changed(account.settings, patch)
    text = {"subject": new.subject, "personal": patch.get("personal")}
    if not request.dry_run:
        personal.note_key(ledger, text, "unknown")
    keeps_text_of_other_subject = new.personal and new.subject != old.subject and "personal" not in patch
    if (new.overdraft and new.limit == "none") or (new.personal and new.subject is None) or keeps_text_of_other_subject:
        return problem(400, "invalid_field")
    if personal.names_erased_subject(ledger, text):
        return problem(410, "subject_forgotten")
    if code := _broken_rule(world, account, new, patch):
        return problem(422, code)
    changed = dataclasses.replace(account, settings=new, version=account.version + (new != old))
    if not request.dry_run:
        account.settings, account.version = new, changed.version
        account.may_exceed_limit |= bool(patch.get("force"))
        personal.note_key(ledger, text, "active")
        if set(new.spending) - set(old.spending):
            recount_spending(world, account)
    return Expected(200, account_document(changed) | {"dry_run": request.dry_run or None}, replayed=None)


def _broken_rule(world: World, account: Account, new: Settings, patch: Json) -> str | None:
    totals = account.totals
    for side, code in ("debit", "insufficient_funds"), ("credit", "credit_limit_exceeded"):
        is_stricter = new.limit != account.settings.limit or new.overdraft < account.settings.overdraft
        if is_stricter and not patch.get("force") and (rules.room(new, totals, side) or 0) < 0:
            return code
    if new.status == "closed" and account.settings.status == "open":
        scheduled = any(transfer.status in ("planned", "pending") and account.key in (transfer.debit, transfer.credit)
                        for transfer in world.transfers())
        if totals.debits != totals.credits or totals.debits_pending or totals.credits_pending or scheduled:
            return "account_not_empty"
    return None


def recount_spending(world: World, account: Account) -> None:
    """A window that is counted from the account's totals may include its paid refunds, but no advice. An old release also keeps released holds."""
    side = account.spending_side
    refunds = sum(posting.transfer.amount for posting in account.postings
                  if (posting.transfer.kind == "reverse" or posting.transfer.payment) and posting.side == side and not posting.transfer.is_exempt)
    held = sum(hold.remaining for hold in world.transfers() if not world.has_orders and (side, account.key) in hold.sides)
    account.spent_margin += refunds + held
