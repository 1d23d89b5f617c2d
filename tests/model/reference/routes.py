"""The entry point of the model: applies a request to the world and predicts its response."""
from collections.abc import Callable

from protocol import Request
from reference import accounts, annotations, background, charts, follow_ups, ledgers, orders, personal, sources, statuses, transfers
from reference.outcome import Expected, Observed, problem
from reference.state import Ledger, World

ROUTES: dict[str, Callable[[World, Ledger, Request, Observed], Expected]] = {
    "PATCH /*": ledgers.change_ledger,
    "DELETE /*": statuses.delete,
    "PUT /*/status": statuses.set_status,
    "PUT /*/chart": charts.set_chart,
    "POST /*/periods": ledgers.close_period,
    "POST /*/empty": ledgers.empty_sandbox,
    "POST /*/webhooks": ledgers.create_webhook,
    "POST /*/accounts": accounts.open_account,
    "POST /*/accounts/batch": accounts.open_accounts,
    "PATCH /*/accounts/*": accounts.change_account,
    "DELETE /*/subjects/*/key": personal.erase,
    "PATCH /*/transactions/*/annotations": annotations.change,
    "POST /*/transfers": transfers.post,
    "POST /*/transactions": sources.post,
    "POST /*/transfers/batch": transfers.post_batch,
    "POST /*/transfers/*/cancel": transfers.cancel,
    "POST /*/transactions/*/cancel": transfers.cancel,
    "POST /*/transfers/*/post": follow_ups.follow_up,
    "POST /*/transfers/*/void": follow_ups.follow_up,
    "POST /*/transfers/*/reverse": follow_ups.follow_up,
    "POST /*/transfers/*/adjust": follow_ups.follow_up,
    "POST /*/holds/batch": orders.resolve_holds,
} | {f"POST /*/transactions/*/{verb}": orders.follow_up for verb in ("post", "void", "adjust", "reverse")}


def apply(world: World, request: Request, seen: Observed) -> Expected:
    world.step += 1
    if not request.parts:
        return ledgers.create_ledger(world, request)
    ledger = world.ledgers.get(request.parts[0])
    if ledger is None:
        return problem(404, "ledger_not_found")
    return statuses.rejection(world, ledger, request, seen) or ROUTES[request.route](world, ledger, request, seen)


def is_specified(world: World, request: Request) -> bool:
    """False for the few requests whose effect the manual leaves open. They are not sent."""
    ledger = world.ledgers.get(request.parts[0]) if request.parts else None
    if ledger is None:
        return True
    if request.route.endswith("/batch") and ledger.status == "active" and statuses.stopped_ledger_of_leg(world, ledger, request):
        return False  # Only some items are rejected. tests/integration/ledger_status_test.py checks that.
    if request.route == "PATCH /*":
        # Tries are numbered by the hours since `due_at`. If that moves, a declined payment may be tried again at any time.
        calendar = ledgers.changed_calendar(ledger, request.body or {})
        return calendar == ledger.calendar or not any(
            plan.status == "planned" and plan.last_decline and plan.debit[0] == ledger.id and background.phase(plan, calendar, world.now) == "due"
            for plan in world.transfers())
    if request.route == "POST /*/transfers/*/cancel":
        stored = ledger.transactions.get(request.parts[2])
        return stored is None or len(stored.transfers) < 2
    if request.route.endswith("/adjust"):  # Whether the notice of the hold comes before the adjustment is a race.
        stored = ledger.transactions.get(request.parts[2].partition("~")[0])
        if stored and any("notice_seconds" in leg.fields for leg in stored.transfers):
            return False
    if request.route.startswith("POST /*/transactions/*/") and request.dry_run:  # A declined dry run does not show its rounding.
        return "amount" not in (request.body or {})
    if request.route == "POST /*/empty":
        return not ledger.webhooks  # What a webhook had not read yet is lost.
    return True
