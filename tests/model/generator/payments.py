"""Actions that create transfers."""
from collections.abc import Iterator

from generator import follow_ups
from generator.administration import ACCOUNT_IDS
from generator.charts import WALLET_IDS
from generator.chooser import Chooser
from protocol import CHECK, Json, Request
from reference import background, rules
from reference.business_days import DAY
from reference.state import AccountKey, Ledger


def some_account(choose: Chooser, ledger: Ledger, other: AccountKey | None) -> AccountKey:
    name = choose.pick(choose.ledger_names) if choose.uses("cross_ledger", 0.35) else ledger.id
    if choose.uses("chart", 0.05 if other is None else 0.3):
        return name, choose.pick(WALLET_IDS)
    existing = choose.world.ledgers[name].accounts.values() if name in choose.world.ledgers else ()
    keys = [account.key for account in existing if account.key != other]
    return choose.pick(keys) if keys and not choose.uses("mistakes", 0.04) else (name, choose.pick(ACCOUNT_IDS))


def between(ledger: Ledger, debit: AccountKey, credit: AccountKey, amount: int) -> Json:
    fields: Json = {"debit_account": debit[1], "credit_account": credit[1], "amount": str(amount)}
    return fields | {f"{side}_ledger": key[0] for side, key in (("debit", debit), ("credit", credit)) if key[0] != ledger.id}


def _basic(choose: Chooser, ledger: Ledger) -> Json:
    debit = some_account(choose, ledger, None)
    credit = some_account(choose, ledger, debit)
    accounts = choose.world.account(debit), choose.world.account(credit)
    if accounts[0] and rules.room(accounts[0].settings, accounts[0].totals, "debit") == 0 and choose.chance(0.6):
        debit, credit = credit, debit
    fields = between(ledger, debit, credit, choose.amount(*accounts)) | choose.texts() | choose.personal()
    return fields | ({"asset": choose.assets[choose.uses("mistakes", 0.3)]} if choose.chance(0.1) else {})


def _conditions(choose: Chooser, ledger: Ledger) -> Json:
    if not choose.uses("conditions", 0.25):
        return {}
    key = ledger.id, choose.pick(list(ledger.accounts) or ACCOUNT_IDS)
    account = choose.world.account(key)
    edge = choose.pick((account.available(account.totals), account.balance(account.totals.debits, account.totals.credits))) if account else 0
    bound = min(max(0, edge + choose.pick((-1, 0, 0, 1))), 2**127 - 1)
    return {"conditions": [{"account": key[1], choose.pick(("available", "balance")): {choose.pick(("gte", "lte")): str(bound)}}]}


def _hold(choose: Chooser, may_expire: bool) -> Json:
    if may_expire:
        return {"pending": True} | choose.pick(({"timeout_seconds": 1}, {"timeout_seconds": 1}, {"timeout_seconds": 2, "notice_seconds": 1}))
    timeouts: list[Json] = [{}, {}, {"timeout_seconds": 86400}, {"timeout_seconds": 86400, "notice_seconds": 60}]
    return {"pending": True} | choose.pick(timeouts + [{"timeout_seconds": 86400, "notice_seconds": 86399}] * choose.uses("expiry"))


def _leg(choose: Chooser, ledger: Ledger, hold_share: float = 0.3, may_expire: bool = False) -> Json:
    fields = _basic(choose, ledger) | choose.dates(ledger) | _conditions(choose, ledger)
    return fields | (_hold(choose, may_expire) if may_expire or choose.uses("holds", hold_share) else {})


def _single(choose: Chooser, ledger: Ledger) -> Json:
    fields = _leg(choose, ledger)
    if ("pending" in fields and not choose.uses("orders")) or not choose.uses("up_to", 0.3):
        return fields
    return fields | {"amount_mode": "up_to"} | ({"min_balance": choose.pick(("0", "5"))} if choose.uses("orders", 0.4) else {})


def scheduled_fields(choose: Chooser, ledger: Ledger, offsets: tuple[int, ...]) -> Json:
    fields = _basic(choose, ledger)
    day = choose.world.today(fields.get("debit_ledger", ledger.id)) + choose.pick(offsets) * DAY
    return fields | {"execute_on": str(day)} | ({"retry_until": str(day + choose.pick((0, 1, 3)) * DAY)} if choose.chance(0.3) else {})


def _post(choose: Chooser, ledger: Ledger, collection: str, body: Json) -> Request:
    if choose.uses("no_ids", 0.1) and "personal" not in str(body):
        return Request("POST", f"/{ledger.id}/{collection}", body, choose.new_label())
    return Request("POST", f"/{ledger.id}/{collection}", {"id": choose.new_id(ledger)} | body)


def transfer(choose: Chooser) -> Iterator[Request]:
    ledger = choose.ledger()
    fields = _single(choose, ledger)
    yield _post(choose, ledger, "transfers", fields | ({} if "amount_mode" in fields else choose.force()))


def schedule(choose: Chooser) -> Iterator[Request]:
    ledger = choose.ledger()
    yield _post(choose, ledger, "transfers", scheduled_fields(choose, ledger, (-1, 0, 0, 1, 1, 1, 2, 40)))


def transaction(choose: Chooser) -> Iterator[Request]:
    ledger = choose.ledger()
    hold_share = choose.pick((0, 0, 0.4, 1))
    legs = [_leg(choose, ledger, hold_share) | choose.force() for _ in range(choose.pick((1, 2, 2, 3, 4)))]
    if choose.chance(0.3):
        legs = _funded_payment(choose, ledger) + legs[2:]
    yield _post(choose, ledger, "transactions", {"transfers": legs})


def _funded_payment(choose: Chooser, ledger: Ledger) -> list[Json]:
    """Two transfers, of which the second may need the money of the first."""
    middle = some_account(choose, ledger, None)
    account = choose.world.account(middle)
    funds = choose.pick((10, 40))
    left = (rules.room(account.settings, account.totals, "debit") or 0) if account else 0
    return [between(ledger, some_account(choose, ledger, middle), middle, funds),
            between(ledger, middle, some_account(choose, ledger, middle), min(max(1, left + funds), 2**127 - 1))]


def batch(choose: Chooser) -> Iterator[Request]:
    ledger = choose.ledger()
    items = _funded_payment(choose, ledger) if choose.chance(0.5) else [_single(choose, ledger)]
    for _ in range(choose.pick((0, 1, 2))):
        items.append(scheduled_fields(choose, ledger, (2, 40)) if choose.uses("scheduled", 0.2) else _single(choose, ledger))
    if choose.uses("advice"):
        items = [item | (choose.force() if item.keys().isdisjoint(("amount_mode", "execute_on")) else {}) for item in items]
    names: list[str] = []
    for _ in items:
        names.append(choose.new_id(ledger, names))
    yield Request("POST", f"/{ledger.id}/transfers/batch", {"transfers": [{"id": name} | item for name, item in zip(names, items)]})


def expiring_holds(choose: Chooser) -> Iterator[Request]:
    """Holds that expire within seconds, and captures and voids that race with the expiry or come after it."""
    ledger = choose.ledger()
    legs = [_leg(choose, ledger, may_expire=True) for _ in range(choose.pick((1, 2, 2)))]
    yield _post(choose, ledger, "transactions", {"transfers": legs}) if len(legs) > 1 else _post(choose, ledger, "transfers", legs[0])
    for hold in [transfer for transfer in choose.world.transfers() if background.expires_soon(transfer)]:
        if choose.chance(0.3):
            yield Request(CHECK, "holds")  # This waits for the expiry.
        if choose.chance(0.6):
            yield from choose.pick((follow_ups.capture, follow_ups.void))(choose, hold)


def cancel(choose: Chooser) -> Iterator[Request]:
    ledger = choose.ledger()
    used = [name for name in ledger.transactions if "@" not in name]
    name = choose.pick(used) if used and choose.chance(0.4) else choose.new_id(ledger)
    yield Request("POST", f"/{ledger.id}/{choose.pick(('transfers', 'transactions'))}/{name}/cancel", {} if choose.chance(0.5) else None)
    if choose.chance(0.5):
        yield Request("POST", f"/{ledger.id}/transfers", {"id": name} | _basic(choose, ledger))
    if choose.chance(0.3):
        yield Request("POST", f"/{ledger.id}/transfers/{name}/{choose.pick(('post', 'void', 'reverse'))}", {"id": choose.new_id(ledger)})
