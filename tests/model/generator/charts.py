"""Actions on charts of accounts."""
from collections.abc import Iterator

from generator.chooser import Chooser
from protocol import CHECK, Json, Request
from reference.state import DEBIT_LIMIT, Ledger

# Ids that a chart may open, and ids that look like them.
WALLET_IDS = ("user:1:cash", "user:10:cash", "user:1:fee", "user:2:cash", "user-1:cash", "user:1")
# One pattern of each group is used. The last of the second group overlaps the third.
_PATTERNS = (("bank", "bank:**"), ("user:*:cash", "user:*:cash", "user:10:*", "user:**"), ("user:1:fee", "user:2:fee"), ("card:**", "card:*", "*:eu"),
             ("shop",), ("b2",))


def _class(choose: Chooser, pattern: str) -> Json:
    one: Json = {"match": pattern, "type": choose.pick(("asset", "liability", "liability", "equity", "revenue", "expense"))}
    one |= {"name": choose.pick(("Fünds", '=1,"2"'))} if choose.chance(0.4) else {}
    one |= {"clears_within_hours": choose.pick((0, 48))} if choose.chance(0.3) else {}
    if choose.chance(0.85 if pattern.startswith("user") else 0.3):
        limit = choose.pick(({}, {"limit": DEBIT_LIMIT}, {"limit": DEBIT_LIMIT, "overdraft": "20"}))
        one["open_on_first_credit"] = {"asset": choose.assets[choose.uses("mistakes", 0.15)]} | limit
    if choose.uses("advice", 0.8 if one["type"] in ("asset", "liability") else 0.03):
        one["overdrawn_as"] = "Overdrafts"
    if choose.chance(0.2):
        wanted = {"asset": choose.assets[0], "limit": choose.pick((DEBIT_LIMIT, DEBIT_LIMIT, "none")), "normal_side": "credit"}
        one["require"] = {name: value for name, value in wanted.items() if choose.chance(0.5)}
    return one | ({"pays_refunds": choose.chance(0.9)} if choose.uses("refund_options", 0.6) else {})


def _fiscal_year(choose: Chooser, ledger: Ledger) -> Json:
    """The year starts on or near a day with transfers. The closing code is one that ordinary transfers have too."""
    starts = f"{choose.day(ledger):%m-%d}".replace("02-29", "03-01")
    return ({"year_starts": starts} if choose.chance(0.6) else {}) | ({"closing_code": choose.pick(("fee", "sale"))} if choose.chance(0.6) else {})


def set_chart(choose: Chooser, ledger: Ledger | None = None) -> Iterator[Request]:
    ledger = ledger or choose.ledger()
    classes = [_class(choose, choose.pick(group)) for group in choose.random.sample(_PATTERNS, len(_PATTERNS)) if choose.chance(0.75)]
    body = {"classes": classes} | ({"strict": True} if choose.chance(0.25) else {}) | _fiscal_year(choose, ledger)
    yield Request("PUT", f"/{ledger.id}/chart", choose.pick(ledger.charts) if ledger.charts and choose.chance(0.2) else body)


def close_year(choose: Chooser) -> Iterator[Request]:
    """A closing entry out of a revenue or expense account, with its capture and its refund."""
    ledger = choose.ledger()
    names = [name for name, account in ledger.accounts.items() if account.asset == choose.assets[0]]
    if len(names) < 2:
        return
    debit, credit = choose.random.sample(names, 2)
    classes = [{"match": debit, "type": choose.pick(("revenue", "expense"))}, {"match": credit, "type": choose.pick(("equity", "equity", "revenue"))}]
    chart = {"classes": classes, "closing_code": "fee", "year_starts": "01-01"} | _fiscal_year(choose, ledger)
    yield Request("PUT", f"/{ledger.id}/chart", chart)
    last, pending = choose.new_id(ledger), choose.uses("holds", 0.3)
    entry = {"id": last, "debit_account": debit, "credit_account": credit, "amount": "15", "code": chart["closing_code"]} | choose.dates(ledger)
    concerns = {"concerns": str(choose.day(ledger))} if choose.chance(0.5) else {}
    yield Request("POST", f"/{ledger.id}/transfers", entry | concerns | ({"pending": True} if pending else {}))
    for verb in ["post"] * pending + ["reverse"] * choose.uses("refunds", 0.5):
        followed, last = last, choose.new_id(ledger)
        yield Request("POST", f"/{ledger.id}/transfers/{followed}/{verb}", {"id": last} | choose.dates(ledger))
    yield Request(CHECK, "reports")
