"""Short sequences whose parts would seldom meet by chance."""
from collections.abc import Iterator

from generator import payments
from generator.chooser import DAY_ENDS, TIME_ZONES, Chooser
from protocol import Request
from reference.business_days import Calendar
from reference.state import Ledger


def _change_of_date(choose: Chooser, ledger: Ledger) -> Request:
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
    yield _change_of_date(choose, ledger)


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
            yield _change_of_date(choose, ledger)
