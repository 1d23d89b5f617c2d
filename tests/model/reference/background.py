"""What the cluster does by itself: it expires holds, and pays scheduled transfers or lets them lapse."""
from protocol import SECOND, Json
from reference import booking
from reference.business_days import Calendar, Date
from reference.rules import Trial
from reference.state import Decline, Notice, Transaction, Transfer, World

HOUR = 3600 * SECOND
SHORT_TIMEOUT_SECONDS = 5  # A hold with a longer timeout must outlast the history.


def expires_soon(transfer: Transfer) -> bool:
    return transfer.status == "pending" and 0 < transfer.timeout_seconds <= SHORT_TIMEOUT_SECONDS


def expire(world: World, hold: Transfer) -> None:
    legs = [leg for leg in hold.transaction.legs if leg.status == "pending"] if hold.as_one else [hold]
    expiries = [Transfer(leg.ledger, "expire", leg.debit, leg.credit, 0, leg.repeated_fields, leg, as_one=leg.as_one, payment=leg.payment,
                         unbooked=leg.unbooked) for leg in legs]
    booking.commit(world, Transaction(hold.ledger, None, "expiry", expiries), None)


def phase(plan: Transfer, calendar: Calendar, now: int) -> str:
    """`early`, `due` or `over`."""
    today = calendar.day_of(now)
    if today < Date.fromisoformat(plan.fields["execute_on"]):
        return "early"
    return "due" if today <= Date.fromisoformat(plan.fields.get("retry_until", plan.fields["execute_on"])) else "over"


def is_in_last_hour(world: World, plan: Transfer) -> bool:
    calendar = world.calendar(plan.debit[0])
    first, last = (Date.fromisoformat(plan.fields.get(name, plan.fields["execute_on"])) for name in ("execute_on", "retry_until"))
    next_try = world.now + HOUR - (world.now - calendar.start_of(first)) % HOUR
    return next_try >= calendar.end_of(last)


def open_plans(world: World, wanted_phase: str) -> list[Transfer]:
    return [plan for plan in world.transfers() if plan.status == "planned" and phase(plan, world.calendar(plan.debit[0]), world.now) == wanted_phase]


def transfer_notice(world: World, transfer: Transfer) -> Json:
    """The members that the events `plan_lapsed` and `hold_expiring` share."""
    pattern: Json = {"transfer_id": transfer.id}
    for side, (ledger, account_id) in transfer.sides:
        pattern |= {f"{side}_account": account_id, f"{side}_ledger": None if ledger == transfer.ledger else ledger}
    return pattern


def lapse(world: World, plan: Transfer) -> None:
    plan.status = "lapsed"
    pattern = transfer_notice(world, plan) | {"amount": str(plan.amount), "refusal": plan.last_decline}
    world.notices.append(Notice("plan_lapsed", plan.ledger, world.step, (plan.debit, plan.credit), pattern))


def _payment(plan: Transfer, payment_id: str | None) -> Transaction:
    fields = {name: value for name, value in plan.fields.items() if name not in ("execute_on", "retry_until", "personal")}
    payment = Transfer(plan.ledger, "move", plan.debit, plan.credit, plan.amount, fields, plan)
    return Transaction(plan.ledger, payment_id, "scheduled payment", [payment])


def broken_rules(world: World, plan: Transfer, seen_code: str | None) -> list[Decline]:
    """Why the payment would be declined now."""
    return Trial(world, world.now, world.now).run(_payment(plan, None).transfers, {"code": seen_code})


def pay(world: World, plan: Transfer, payment_id: str, committed_at: int) -> None:
    booking.commit(world, _payment(plan, payment_id), committed_at)


def decline_payment(world: World, plan: Transfer, code: str) -> None:
    plan.last_decline = code
    booking.store_decline(world, _payment(plan, None), Decline(code))
