"""Actions on ledgers and accounts. An action yields its requests one by one, and the model has applied each before the next."""
from collections.abc import Iterator

from generator.charts import WALLET_IDS, set_chart
from generator.chooser import DAY_ENDS, METADATA_NAMES, TIME_ZONES, Chooser
from protocol import Json, Request
from reference.business_days import DAY
from reference.events import OLD_TYPES, TYPES
from reference.state import CREDIT_LIMIT, DEBIT_LIMIT, Ledger

ACCOUNT_IDS = ("bank", "b2", "card", "card:eu", "shop", "till")


def _calendar(choose: Chooser) -> Json:
    zone, ends = {"time_zone": choose.pick(TIME_ZONES)}, {"day_ends": choose.pick(DAY_ENDS)}
    return choose.pick((zone, ends, zone | ends))


def _search(choose: Chooser) -> Json:
    settings: Json = {"metadata": list(METADATA_NAMES[:choose.pick((1, 2, 2))]), "reference": True, "amount": True, "refused": True}
    return {name: value for name, value in settings.items() if choose.chance(0.75)}


def create_ledger(choose: Chooser) -> Iterator[Request]:
    name = next((name for name in choose.ledger_names if name not in choose.world.ledgers), None)
    if name is None:
        return
    body: Json = {"id": name} | ({"sandbox": True} if name.startswith("sandbox-") else {})
    body |= {"placement": "spread"} if choose.chance(0.55) and "sandbox" not in body else {}
    body |= {"shard": choose.pick((0, 1, 2))} if "placement" not in body and choose.chance(0.4) else {}
    body |= {"metadata": {"team": "a"}} if choose.chance(0.1) else {}
    body |= _calendar(choose) if choose.uses("calendars", 0.85) else {}
    body |= {"search": _search(choose)} if choose.uses("search", 0.75) else {}
    yield Request("POST", "", body)
    ledger = choose.world.ledgers[name]
    if choose.uses("webhooks", 0.6):
        yield from create_webhook(choose, ledger)
    names = choose.random.sample(ACCOUNT_IDS, choose.pick((2, 3, 3, 4)))
    accounts = [_new_account(choose, account, plain=n == 0) for n, account in enumerate(names)]
    if choose.uses("batches", 0.5):
        yield Request("POST", f"/{name}/accounts/batch", {"accounts": accounts})
    else:
        yield from (Request("POST", f"/{name}/accounts", account) for account in accounts)
    if choose.uses("chart", 0.6):
        yield from set_chart(choose, ledger)


def create_ledger_again(choose: Chooser, ledger: Ledger | None = None) -> Iterator[Request]:
    ledger = ledger or choose.ledger()
    body = next(step.body or {} for step in choose.steps if not step.parts and step.method == "POST" and (step.body or {})["id"] == ledger.id)
    current = {"time_zone": ledger.calendar.time_zone, "day_ends": ledger.calendar.day_ends, "search": ledger.search}
    change: Json = choose.pick(({}, current, _calendar(choose), {"search": _search(choose)}, {"placement": "together"}, {"metadata": {"team": "b"}}))
    if "shard" in body and choose.chance(0.5):
        body = choose.pick((body | {"shard": 3}, {name: value for name, value in body.items() if name != "shard"}))
    yield Request("POST", "", body | change)


def change_calendar(choose: Chooser) -> Iterator[Request]:
    yield Request("PATCH", f"/{choose.ledger().id}", _calendar(choose))


def change_search(choose: Chooser) -> Iterator[Request]:
    one = choose.pick(("reference", "amount", "refused"))
    yield Request("PATCH", f"/{choose.ledger().id}", {"search": choose.pick((_search(choose), _search(choose), {one: choose.chance(0.6)}, None))})


def close_period(choose: Chooser) -> Iterator[Request]:
    ledger = choose.ledger()
    through = choose.world.today(ledger.id) + choose.pick((-200, -36, -7, -4, -3, -2, -2, -1, -1, 0)) * DAY
    yield Request("POST", f"/{ledger.id}/periods", {"through": str(through)})


def empty_sandbox(choose: Chooser) -> Iterator[Request]:
    ledger = choose.ledger()
    names = list(ledger.accounts)
    yield Request("POST", f"/{ledger.id}/empty", {"generation": max(1, ledger.generation + choose.pick((-1, 0, 0, 0, 1)))})
    for n, name in enumerate(names if not ledger.accounts else ()):
        yield Request("POST", f"/{ledger.id}/accounts", _new_account(choose, name, plain=n == 0))


def create_webhook(choose: Chooser, ledger: Ledger | None = None) -> Iterator[Request]:
    ledger = ledger or choose.ledger()
    body: Json = {"id": f"hook{len(ledger.webhooks)}", "url": "{receiver}", "max_events": choose.pick((1, 4, 256))}
    body |= {"types": choose.random.sample(OLD_TYPES if choose.old_release else TYPES, 6)} if choose.chance(0.3) else {}
    body |= {"account": choose.pick(list(ledger.accounts) or ACCOUNT_IDS)} if choose.chance(0.25) else {}
    body |= {"cross_ledger": False} if choose.chance(0.3) and not choose.old_release else {}
    others = [other.id for other in choose.world.ledgers.values() if not other.is_sandbox]
    body |= {"ledgers": others[-2:]} if choose.chance(0.4) and not (choose.old_release or ledger.is_sandbox) else {}
    if sum(len(other.webhooks) for other in choose.world.ledgers.values()) < 3:
        yield Request("POST", f"/{ledger.id}/webhooks", body)


def _spending(choose: Chooser, may_remove: bool = False) -> Json:
    limits = ("0", "20", "60", "150", "400", *[None] * may_remove)
    return {rule: choose.pick(limits) for rule in choose.random.sample(("payment", "day", "month"), choose.pick((1, 1, 2)))}


def _limit(choose: Chooser) -> Json:
    overdraft = {"overdraft": str(choose.amount())} if choose.chance(0.5) else {}
    return {"limit": choose.pick((DEBIT_LIMIT, DEBIT_LIMIT, CREDIT_LIMIT))} | overdraft


def _new_account(choose: Chooser, name: str, plain: bool = False) -> Json:
    body: Json = {"id": name, "asset": choose.assets[not plain and choose.uses("mistakes", 0.1)]}
    body |= {"normal_side": "debit"} if choose.chance(0.25) else {}
    body |= _limit(choose) if not plain and choose.uses("limits", 0.6) else {}
    body |= {"spending": _spending(choose)} if not plain and choose.uses("spending", 0.5) else {}
    body |= {"low_balance": choose.pick(("0", "1", "15"))} if choose.uses("low_balance", 0.7) else {}
    body |= {"metadata": choose.metadata()} if choose.uses("texts", 0.4) else {}
    return body | choose.personal()


def open_account(choose: Chooser) -> Iterator[Request]:
    """A new account, or one that exists with other fields."""
    ledger = choose.ledger()
    accounts = [_new_account(choose, name) for name in choose.random.sample(WALLET_IDS if choose.uses("chart", 0.4) else ACCOUNT_IDS, 2)]
    if choose.uses("batches", 0.3):
        yield Request("POST", f"/{ledger.id}/accounts/batch", {"accounts": accounts})
    else:
        yield Request("POST", f"/{ledger.id}/accounts", accounts[0])


def change_account(choose: Chooser) -> Iterator[Request]:
    ledger = choose.ledger()
    if not ledger.accounts:
        return
    account = choose.pick(choose.accounts(ledger))
    subject = account.settings.subject if account.settings.subject and choose.chance(0.6) else choose.subject()
    patches: dict[str, list[Json]] = {
        "limits": [_limit(choose), {"limit": "none"}, {"overdraft": choose.pick(("0", "30"))}],
        "spending": [{"spending": _spending(choose, may_remove=True)}, {"spending": _spending(choose)}, {"spending": None}],
        "low_balance": [{"low_balance": choose.pick(("0", "10", None))}],
        "freezing": [{"frozen": choose.pick(("debits", "credits", "both"))}, {"frozen": "none"}],
        "texts": [{"metadata": choose.pick((choose.metadata(), choose.metadata(), {"order": None}, {"tags": {"inner": None, "x": 1}}, None))}],
        "personal": [{"subject": subject}, {"personal": choose.personal_text()}, {"subject": subject, "personal": choose.personal_text()},
                     choose.pick(({"subject": None}, {"personal": None}, {"subject": choose.pick((subject, None)), "personal": None}))]}
    choices = [patch for feature, some in patches.items() if feature in choose.features for patch in some] or [{}]
    patch = choose.pick(choices) | (choose.pick(choices) if choose.chance(0.1) else {})
    if patch.get("personal") and patch.get("subject", subject) is None:
        del patch["subject"]
    patch |= {"force": choose.chance(0.9)} if choose.uses("advice", 0.5) else {}
    yield Request("PATCH", f"/{ledger.id}/accounts/{account.key[1]}", patch)


def close_or_reopen_account(choose: Chooser) -> Iterator[Request]:
    ledger = choose.ledger()
    if len(ledger.accounts) < 2:
        return
    account, other = choose.random.sample(choose.accounts(ledger), 2)
    surplus = account.totals.credits - account.totals.debits
    if 0 < abs(surplus) < 2**127 and choose.chance(0.7):
        debit, credit = (account, other) if surplus > 0 else (other, account)
        yield Request("POST", f"/{ledger.id}/transfers",
                      {"id": choose.new_id(ledger), "debit_account": debit.key[1], "credit_account": credit.key[1], "amount": str(abs(surplus))})
    yield Request("PATCH", f"/{ledger.id}/accounts/{account.key[1]}", {"status": "closed" if account.settings.status == "open" else "open"})


def erase_subject(choose: Chooser) -> Iterator[Request]:
    yield Request("DELETE", f"/{choose.ledger().id}/subjects/{choose.subject()}/key")
