"""Annotations: by id, on reads of their transaction, in searches, and as events."""
from harness.session import Session
from patterns import exactly
from protocol import Json, with_query
from reference import annotations, search
from reference.state import Ledger, Transaction


def check_annotations(session: Session, ledger: Ledger) -> None:
    if session.old_release:
        return
    booked = {name: transaction for name, transaction in ledger.transactions.items() if annotations.is_booked(transaction)}
    annotated = {name: transaction for name, transaction in booked.items() if transaction.annotations}
    for name in dict.fromkeys((*annotated, *session.sample(list(booked), 1))):
        transaction = booked[name]
        session.check("by id", f"/{ledger.id}/transactions/{name}/annotations", annotations.document(name, transaction.annotations))
        path = session.random.choice((f"transactions/{name}", f"transfers/{transaction.transfers[-1].id}"))
        session.check("on a read", f"/{ledger.id}/{path}?with_annotations=true", _shown(transaction))
    if annotated:
        _check_searches(session, ledger, annotated)
        _check_events(session, ledger, annotated)


def _shown(transaction: Transaction) -> Json:
    return {"annotations": exactly(annotations.current(transaction)), "annotations_version": len(transaction.annotations)}


def _check_searches(session: Session, ledger: Ledger, annotated: dict[str, Transaction]) -> None:
    """By values of all versions, so that most searches also prove that an old value is forgotten."""
    ever = {(field, value) for transaction in annotated.values() for version in transaction.annotations
            for field, member in version.items() for value in search.searchable_values(member) if value}
    for field, value in session.sample(sorted(ever), 5):
        leg = session.random.choice(session.random.choice(list(annotated.values())).transfers)
        others: list[Json] = [{"amount_min": str(leg.amount)}, {"status": leg.status}, {"scheduled": "true"}]
        for other in ({}, session.random.choice(others)):  # The other filter alone could hide every result.
            expected = {name: transaction for name, transaction in annotated.items() if annotations.has_value(transaction, field, value)
                        and any(search.matches(session.world, ledger.id, one, other) for one in transaction.transfers)}
            path, query = f"/{ledger.id}/transactions", {f"annotations.{field}": value} | other
            found = session.items("search", path, query)
            context = f"GET {with_query(path, query)}"
            session.compare("search", context, sorted(expected), sorted(item["id"] for item in found))
            for item in found:
                if item["id"] in expected:
                    session.compare("search", context, _shown(expected[item["id"]]), item)


def _check_events(session: Session, ledger: Ledger, annotated: dict[str, Transaction]) -> None:
    expected = [{"transaction_id": name, "annotations_version": n + 1, "annotations": exactly(version), "author": {"caller": "test"}}
                for name, transaction in sorted(annotated.items()) for n, version in enumerate(transaction.annotations)]
    found = session.wait(lambda: session.items("events", f"/{ledger.id}/events", {"types": "annotated"}, repeat_query=True),
                         lambda found: len(found) >= len(expected))
    session.compare("events", f"events of {ledger.id}", expected, sorted(found, key=lambda event: str(event["transaction_id"])))


def check_warehouse_rows(session: Session, ledger: Ledger, context: str, rows: list[Json]) -> None:
    expected = [{"transaction_id": name, "version": n + 1, "annotations": exactly(version), "caller": "test"}
                for name, transaction in sorted(ledger.transactions.items()) for n, version in enumerate(transaction.annotations)]
    session.compare("annotations", context, expected, sorted(rows, key=lambda row: (row["transaction_id"], row["version"])))
