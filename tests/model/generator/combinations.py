"""Short sequences whose parts would seldom meet by chance."""
from collections.abc import Iterator

from generator import payments
from generator.chooser import DAY_ENDS, TIME_ZONES, Chooser
from protocol import Json, Request
from reference import rules
from reference.business_days import DAY, Calendar
from reference.state import Ledger


def change_of_date(choose: Chooser, ledger: Ledger) -> Request:
    """A change of calendar that moves today's date as far as it can, in either direction."""
    calendars = [Calendar(choose.pick(TIME_ZONES), choose.pick(DAY_ENDS)) for _ in range(20)]
    calendar = max(calendars, key=lambda other: abs(other.day_of(choose.world.now) - choose.world.today(ledger.id)))
    return Request("PATCH", f"/{ledger.id}", {"time_zone": calendar.time_zone, "day_ends": calendar.day_ends})


def calendar_change_under_scheduled_transfer(choose: Chooser) -> Iterator[Request]:
    """The scheduled transfer may become due, or its day may be over."""
    ledger = choose.ledger()
    if choose.chance(0.5):
        yield Request("PATCH", f"/{ledger.id}", {"time_zone": "Pacific/Pago_Pago", "day_ends": "11:45"})  # The earliest date there is.
    yield Request("POST", f"/{ledger.id}/transfers", {"id": choose.new_id(ledger)} | payments.scheduled_fields(choose, ledger, (0, 1, 1)))
    yield change_of_date(choose, ledger)


def calendar_change_under_spending_limit(choose: Chooser) -> Iterator[Request]:
    """Pays what the limit leaves, and one unit more."""
    ledger = choose.ledger()
    if len(ledger.accounts) < 2:
        return
    account, other = choose.random.sample(choose.accounts(ledger), 2)
    debit, credit = (account, other) if account.spending_side == "debit" else (other, account)
    limit = min(account.totals.spent + 10, 2**127 - 1)
    yield Request("PATCH", f"/{ledger.id}/accounts/{account.key[1]}", {"spending": {choose.pick(("day", "month")): str(limit)}})
    for amount in (4, 6, 1):
        yield Request("POST", f"/{ledger.id}/transfers", {"id": choose.new_id(ledger)} | payments.between(ledger, debit.key, credit.key, amount))
        if amount == 4:
            yield change_of_date(choose, ledger)


def sale_in_debt(choose: Chooser) -> Iterator[Request]:
    """Forces an account beyond its limit. A transaction then lowers its debt, keeps it or raises it."""
    ledger = choose.ledger()
    limited = [(account.key, side, left) for account in choose.accounts(ledger) for side in ("debit", "credit")
               if (left := rules.room(account.settings, account.totals, side)) is not None and left < 2**63]
    if not limited:
        return
    key, side, left = choose.pick(limited)

    def leg(amount: int, spends: bool) -> Json:
        other = payments.some_account(choose, ledger, key)
        debit, credit = (key, other) if spends == (side == "debit") else (other, key)
        return payments.between(ledger, debit, credit, amount)

    yield Request("POST", f"/{ledger.id}/transfers", {"id": choose.new_id(ledger), "force": True} | leg(max(0, left) + choose.pick((1, 18)), True))
    legs = [leg(15, False), leg(choose.pick((2, 14, 15, 16)), True) | ({"pending": True} if choose.uses("holds", 0.2) else {})]
    yield Request("POST", f"/{ledger.id}/transactions", {"id": choose.new_id(ledger), "transfers": choose.random.sample(legs, 2)})


def refund_around_undoing(choose: Chooser) -> Iterator[Request]:
    """Refunds a payment, undoes that on a later day, and dates further refunds around that day."""
    ledger = choose.ledger()
    path, undone_on = f"/{ledger.id}/transfers", choose.world.today(ledger.id) + choose.pick((-2, 0, 2)) * DAY

    def dated(*offsets: int) -> Json:
        offset = choose.pick(offsets)
        dates = choose.dates(ledger, near=undone_on) if offset == 0 and choose.chance(0.5) else {"effective_date": str(undone_on + offset * DAY)}
        return {"id": choose.new_id(ledger)} | dates

    payer = payments.some_account(choose, ledger, None)
    payment = dated(-4) | payments.between(ledger, payer, payments.some_account(choose, ledger, payer), 10)
    yield Request("POST", path, payment)
    refund = dated(-3) | {"amount": choose.pick(("6", "10"))}
    yield Request("POST", f"{path}/{payment['id']}/reverse", refund)
    yield Request("POST", f"{path}/{refund['id']}/reverse", dated(0))
    for _ in range(2):
        again = dated(-1, -1, 0) | {"amount": choose.pick(("2", "4", "5"))} | choose.pick(({}, {}, {"pending": True}))
        yield Request("POST", f"/{ledger.id}/{choose.pick(('transfers', 'transactions'))}/{payment['id']}/reverse", again)
        if "pending" in again:
            yield Request("POST", f"{path}/{again['id']}/post", dated(-1, 0))
