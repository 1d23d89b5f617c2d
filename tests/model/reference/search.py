"""Which transfers and accounts a list or a search returns."""
import functools
import itertools
import json
import unicodedata
from collections.abc import Iterator
from typing import Any

from protocol import Json
from reference.state import Ledger, Transfer, World

DAY_FILTERS = ("on", "from_date", "until_date")
AMOUNT_FILTERS = ("amount", "amount_min", "amount_max")
PLAN_STATUSES = ("planned", "executed", "lapsed")


def split_words(text: str) -> list[str]:
    def is_part_of_word(character: str) -> bool:
        category = unicodedata.category(character)
        return category[0] in "LM" or category == "Nd"

    return ["".join(run) for is_word, run in itertools.groupby(text, is_part_of_word) if is_word]


@functools.cache
def folded_words(text: str) -> list[str]:
    return [unicodedata.normalize("NFKC", unicodedata.normalize("NFKC", word).casefold()) for word in split_words(text)]


def searchable_values(value: Any) -> Iterator[str]:
    if isinstance(value, list):
        for item in value:
            yield from searchable_values(item)
    elif value is not None and not isinstance(value, dict):
        yield value if isinstance(value, str) else json.dumps(value)


def is_search(query: Json) -> bool:
    return bool(set(query) - {"account", "code", "reference", "status"}) or query.get("status") in ("refused", *PLAN_STATUSES)


def is_allowed(ledger: Ledger, query: Json) -> bool:
    """Whether the ledger's `search` settings allow the query. If not, it is a 400."""
    if not is_search(query):
        return bool(set(query) - {"status"}) or query.get("status") == "pending"
    settings = ledger.search
    needs = {"reference_prefix": settings["reference"]} | dict.fromkeys(AMOUNT_FILTERS, settings["amount"])
    always_found = query.get("status") in PLAN_STATUSES or not query.keys().isdisjoint(("scheduled", "follows", "subject"))
    needs |= dict.fromkeys(DAY_FILTERS, always_found or any(settings.values()))
    return (all(needs.get(name, True) for name in query) and (query.get("status") != "refused" or settings["refused"])
            and all(name.removeprefix("metadata.") in settings["metadata"] for name in query if name.startswith("metadata.")))


def collection_of(transfer: Transfer) -> str:
    return "declined" if transfer.status == "refused" else "scheduled" if transfer.kind == "plan" else "booked"


def listed_transfers(world: World, ledger: str) -> list[Transfer]:
    """The transfers of all collections of a ledger."""
    return [transfer for transfer in world.transfers() if transfer.kind != "expire"
            and (ledger == transfer.ledger if transfer.status == "refused" else ledger in transfer.ledgers)]


def matches(world: World, ledger: str, transfer: Transfer, query: Json) -> bool:
    """Whether the query finds the transfer, or may find it."""
    status = query.get("status")
    collection = "declined" if status == "refused" else "scheduled" if "scheduled" in query or status in PLAN_STATUSES else "booked"
    if transfer in transfer.transaction.standby and (status != "pending" or is_search(query)):
        return False  # A standby leg is not stored, so only the list of open holds has it.
    return collection == collection_of(transfer) and all(
        name in open_filters(transfer) or _matches(world, ledger, transfer, name, value) for name, value in query.items())


def matches_transaction(world: World, ledger: str, transfer: Transfer, query: Json) -> bool:
    """In a list of transactions, `follows` also takes the id of the transaction that they or their legs act on."""
    followed = (transfer.transaction.follows, transfer.follows and transfer.follows.transaction)
    if transfer.follows and any(one and one.id == query.get("follows", "") for one in followed):
        query = query | {"follows": transfer.follows.id}
    return matches(world, ledger, transfer, query)


def open_filters(transfer: Transfer) -> tuple[str, ...]:
    """The filters of which the contract does not say whether they find a declined capture, void or refund."""
    decline = transfer.transaction.decline
    if decline is None:
        return ()
    if transfer.transaction.order:
        return (*AMOUNT_FILTERS, *DAY_FILTERS)
    return (AMOUNT_FILTERS * ("amount" not in transfer.fields) + DAY_FILTERS * transfer.inherits_date
            + (*AMOUNT_FILTERS, "account") * (decline.code in ("not_posted", "not_pending")))


def _matches(world: World, ledger: str, transfer: Transfer, name: str, value: str) -> bool:
    fields = transfer.fields
    if name.startswith("metadata."):
        return value in searchable_values(fields.get("metadata", {}).get(name.removeprefix("metadata.")))
    if name in AMOUNT_FILTERS:
        return _in_range(transfer.amount, int(value), AMOUNT_FILTERS.index(name))
    if name in DAY_FILTERS:
        return _in_range(str(world.day_of(transfer, ledger)), value, DAY_FILTERS.index(name))
    match name:
        case "account":
            return (ledger, value) in (transfer.debit, transfer.credit)
        case "status":
            return transfer.status == value
        case "code" | "reference":
            return fields.get(name) == value
        case "reference_prefix":
            words = folded_words(fields.get("reference", ""))
            return all(any(word.startswith(prefix) for word in words) for prefix in folded_words(value))
        case "follows":
            # The id of a settlement, or of what follows it, also names its legs.
            followed = transfer.follows if transfer.ledger == ledger else None
            return followed is not None and (followed.id == value or (followed.payout is not None and followed.transaction.id == value))
        case "subject":
            return transfer.ledger == ledger and fields.get("subject") == value
    return name == "scheduled"


def _in_range(value: Any, bound: Any, position: int) -> bool:
    """`position` in DAY_FILTERS or AMOUNT_FILTERS."""
    return bool((value == bound, value >= bound, value <= bound)[position])
