"""Annotations of transactions (docs/guides/search.md)."""
from patterns import exactly
from protocol import Json, Request
from reference.bodies import merge_patch
from reference.outcome import Expected, Observed, problem
from reference.search import searchable_values
from reference.state import Ledger, Transaction, World


def is_booked(transaction: Transaction | None) -> bool:
    return transaction is not None and bool(transaction.transfers) and transaction.decline is None


def current(transaction: Transaction) -> Json:
    return transaction.annotations[-1] if transaction.annotations else {}


def document(name: str, versions: list[Json]) -> Json:
    return {"transaction_id": name, "version": len(versions), "annotations": exactly(versions[-1] if versions else {}),
            "author": {"caller": "test"} if versions else None}


def has_value(transaction: Transaction, field: str, value: str) -> bool:
    return value in searchable_values(current(transaction).get(field))


def change(world: World, ledger: Ledger, request: Request, seen: Observed) -> Expected:
    name = request.parts[2]
    transaction = ledger.transactions.get(name)
    if transaction is None or not is_booked(transaction):
        return problem(404, "transfer_not_found")
    merged = merge_patch(current(transaction), (request.body or {})["annotations"]) or {}
    # In Python, True equals 1.
    versions = transaction.annotations + ([] if exactly(current(transaction)).accepts(merged) else [merged])
    if not request.dry_run:
        transaction.annotations = versions
    return Expected(200, document(name, versions) | {"dry_run": request.dry_run or None}, replayed=None)
