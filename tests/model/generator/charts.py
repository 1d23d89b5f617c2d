"""Actions on charts of accounts."""
from collections.abc import Iterator

from generator.chooser import Chooser
from protocol import Json, Request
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
    return one


def set_chart(choose: Chooser, ledger: Ledger | None = None) -> Iterator[Request]:
    ledger = ledger or choose.ledger()
    classes = [_class(choose, choose.pick(group)) for group in choose.random.sample(_PATTERNS, len(_PATTERNS)) if choose.chance(0.75)]
    body = {"classes": classes} | ({"strict": True} if choose.chance(0.25) else {})
    yield Request("PUT", f"/{ledger.id}/chart", choose.pick(ledger.charts) if ledger.charts and choose.chance(0.2) else body)
