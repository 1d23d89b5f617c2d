"""Waits for what the cluster does by itself, and brings the model to the same point."""
import time

from harness.session import Diverged, Session
from protocol import SECOND, Json, parse_time, wall_clock
from reference import background, booking
from reference.state import Transfer


def _await(session: Session, transfer: Transfer, what: str, status: str, or_declined: bool = False) -> Json:
    def is_declined(document: Json) -> bool:
        # No try follows that of the last hour, so the transfer lapses as soon as it is declined.
        after = "lapsed" if background.is_in_last_hour(session.world, transfer) else "planned"
        return document["status"] == after and document["last_refusal"] is not None

    def has_changed(document: Json) -> bool:
        return document["status"] != transfer.status or (or_declined and is_declined(document))

    path = f"/{transfer.ledger}/transfers/{transfer.id}"
    document = session.wait(lambda: session.get(what, path), has_changed)
    if document["status"] != status and not (or_declined and is_declined(document)):
        session.report(f"{what}: expected {status}, got {document['status']}", f"GET {path}: {document}")
        raise Diverged
    return document


def _outlast_timeout(hold: Transfer) -> None:
    """What follows then shows whether the hold is still open."""
    started = (hold.timed_by or hold).transaction.committed_at or 0
    time.sleep(max(0, hold.timeout_seconds + 1 - (wall_clock() - started) / SECOND))


def await_expiries(session: Session) -> None:
    for hold in [transfer for transfer in session.world.transfers() if background.expires_soon(transfer)]:
        if session.world.timers_paused:
            _outlast_timeout(hold)
            continue
        if hold.status != "pending":
            continue  # It expired together with another leg.
        _await(session, hold, "hold past its timeout", "posted" if hold.captured else "expired")
        background.expire(session.world, hold)


def await_scheduled_transfers(session: Session) -> None:
    world = session.world
    if world.timers_paused:
        return
    for plan in background.open_plans(world, "over"):
        code = _await(session, plan, "scheduled transfer past its last day", "lapsed")["last_refusal"]
        # A new calendar ended its last day. Its next try comes too late, and the other account's shard may find a reason of its own.
        if code not in ["day_is_over", *(rule.code for rule in background.broken_rules(world, plan, code))]:
            session.report(f"scheduled payment wrongly lapsed with {code}", f"{plan.id}")
            raise Diverged
        background.decline_payment(world, plan, code)
        background.lapse(world, plan)
    due = [plan for plan in background.open_plans(world, "due") if plan.last_decline is None]
    if not due:
        return
    payments, declines = [], {}
    for plan in due:
        document = _await(session, plan, "scheduled transfer that is due", "executed", or_declined=True)
        if document["status"] == "executed":
            payment = session.get("scheduled payment", f"/{plan.ledger}/transfers/{document['resolved_by']}")
            payments.append((parse_time(payment["committed_at"]), payment["id"], plan))
        else:
            declines[plan] = document["last_refusal"]
    _apply_tries(session, payments, declines)
    booking.loosen_concurrent_notices(world)


def _apply_tries(session: Session, payments: list[tuple[int, str, Transfer]], declines: dict[Transfer, str]) -> None:
    """Tries run concurrently. Payments count in the order of their commit times, and a decline must be right at some point in between."""
    world = session.world
    while True:
        for plan, code in list(declines.items()):
            if code in [rule.code for rule in background.broken_rules(world, plan, code)]:
                background.decline_payment(world, plan, declines.pop(plan))
                if background.is_in_last_hour(world, plan):
                    background.lapse(world, plan)
        if not payments:
            break
        earliest = min(committed_at for committed_at, _, _ in payments)
        payment = next((p for p in payments if p[0] == earliest and not background.broken_rules(world, p[2], None)), None)
        if payment is None:
            session.report("scheduled payment breaks a rule", f"one of {[plan.id for _, _, plan in payments]}")
            raise Diverged
        payments.remove(payment)
        committed_at, payment_id, plan = payment
        background.pay(world, plan, payment_id, committed_at)
        session.generated_ids[f"payment-of-{plan.id}-in-{plan.ledger.removesuffix('{run}')}"] = payment_id
    for plan, code in declines.items():
        session.report(f"scheduled payment was wrongly declined with {code}", f"{plan.id}")
        raise Diverged
