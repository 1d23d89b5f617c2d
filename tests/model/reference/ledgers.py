"""Creating and changing ledgers, closing periods, emptying sandboxes, and creating webhooks."""
import dataclasses

from protocol import Json, Request
from reference.accounts import recount_spending
from reference.business_days import DAY, Calendar, Date
from reference.documents import ledger_document, period_document
from reference.outcome import Expected, Observed, problem
from reference.state import NO_SEARCH, Ledger, Notice, Period, Webhook, World


def _search_settings(given: Json | None) -> Json:
    settings = NO_SEARCH | (given or {})
    return settings | {"metadata": sorted(settings["metadata"])}


def create_ledger(world: World, request: Request) -> Expected:
    body = request.body or {}
    fields: Json = {"metadata": {}, "placement": "together", "sandbox": False, "time_zone": "UTC", "day_ends": "00:00"} | body
    fields["search"] = _search_settings(body.get("search"))
    marks = {"dry_run": request.dry_run or None}
    shard = fields.pop("shard", None)
    if shard is not None and fields["placement"] == "spread":
        return problem(400, "invalid_field")
    if existing := world.ledgers.get(body["id"]):
        if existing.status == "deleted":
            return problem(410, "ledger_deleted")
        fields["placement"] = body.get("placement", existing.created_with["placement"])
        if existing.created_with != fields or shard not in (None, existing.shard):
            return problem(409, "idempotency_conflict")
        return Expected(200, ledger_document(existing) | marks, replayed=True)
    ledger = Ledger(body["id"], fields, Calendar(fields["time_zone"], fields["day_ends"]), fields["search"], shard=shard)
    if not request.dry_run:
        world.ledgers[ledger.id] = ledger
    return Expected(200 if request.dry_run else 201, ledger_document(ledger) | marks)


def changed_calendar(ledger: Ledger, patch: Json) -> Calendar:
    return dataclasses.replace(ledger.calendar, **{name: patch[name] for name in ("time_zone", "day_ends") if name in patch})


def change_ledger(world: World, ledger: Ledger, request: Request, seen: Observed) -> Expected:
    patch = request.body or {}
    calendar = changed_calendar(ledger, patch)
    if calendar != ledger.calendar:
        for account in ledger.accounts.values():
            recount_spending(world, account)
    ledger.calendar, ledger.search = calendar, _search_settings(patch.get("search", ledger.search))
    return Expected(200, ledger_document(ledger), replayed=None)


def close_period(world: World, ledger: Ledger, request: Request, seen: Observed) -> Expected:
    through = Date.fromisoformat((request.body or {})["through"])
    marks = {"dry_run": request.dry_run or None}
    for period in ledger.periods:
        if period.through == through:
            return Expected(200, period_document(ledger, period) | marks, replayed=True)
    last = ledger.periods[-1].through if ledger.periods else None
    if last and through < last:
        return problem(422, "period_closed", closed_through=str(last), first_open=str(last + DAY))
    if ledger.calendar.end_of(through) > world.now:
        return problem(422, "period_not_over")
    if request.dry_run:
        return Expected(200, {"through": str(through)} | marks)
    period = Period(last + DAY if last else None, through, ledger.calendar.end_of(through), seen.body.get("report_sha256"))
    ledger.periods.append(period)
    ledger.calendar = dataclasses.replace(ledger.calendar, closed=(through, ledger.calendar))
    world.notices.append(Notice("period_closed", ledger.id, world.step, (), {"period": period_document(ledger, period)}))
    return Expected(201, period_document(ledger, period))


def empty_sandbox(world: World, ledger: Ledger, request: Request, seen: Observed) -> Expected:
    if not ledger.is_sandbox:
        return problem(409, "not_a_sandbox")
    generation = (request.body or {}).get("generation", ledger.generation)
    if generation > ledger.generation:
        return problem(412, "precondition_failed")
    if generation < ledger.generation:
        return Expected(200, ledger_document(ledger), replayed=True)
    ledger.generation += 1
    ledger.accounts, ledger.transactions, ledger.periods = {}, {}, []
    ledger.charts = ledger.charts[-1:]
    ledger.calendar = dataclasses.replace(ledger.calendar, closed=None)
    world.journal = [transaction for transaction in world.journal if transaction.ledger != ledger.id]
    world.notices = [notice for notice in world.notices if notice.ledger != ledger.id]
    return Expected(200, ledger_document(ledger))


def create_webhook(world: World, ledger: Ledger, request: Request, seen: Observed) -> Expected:
    body = request.body or {}
    document = {"id": body["id"], "ledger": ledger.id, "account": body.get("account"), "status": "active"}
    if existing := ledger.webhooks.get(body["id"]):
        return Expected(200, document, replayed=None) if existing.fields == body else problem(409, "idempotency_conflict")
    ledger.webhooks[body["id"]] = Webhook(body, world.step)
    return Expected(201, document)
