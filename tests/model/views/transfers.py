"""Transfers and transactions, read by id."""
from harness.session import Session
from patterns import Matcher
from protocol import Json
from reference import documents
from reference.state import Ledger, Transaction, type_of


def _whole(session: Session, transaction: Transaction) -> Json:
    document, totals = documents.transaction_now(session.world, transaction), documents.totals(session.world, transaction)
    if session.old_release or totals is None:
        return document
    followers = {transfer.transaction for transfer in documents.followers(session.world, transaction.legs)}
    related = sorted((str(one.id), one.follows.id if one.follows else None, type_of(one.transfers)) for one in followers)
    items = [leg["name"] for leg in transaction.terms if "customer" in leg and "share" not in leg]
    return document | {
        "item_names": items or None,
        "totals": totals, "transfers": [leg | sums for leg, sums in zip(document["transfers"], documents.leg_sums(transaction))],
        "related": Matcher(str(related), lambda found: sorted((one["id"], one.get("follows"), one.get("type")) for one in found or ()) == related)}


def check_transfers(session: Session, ledger: Ledger) -> None:
    world = session.world
    for name, transaction in ledger.transactions.items():
        what = f"decline {transaction.decline.code}" if transaction.decline else "booked" if transaction.transfers else "cancelled"
        if len(transaction.legs) > 1 or session.random.random() < 0.2:
            session.check(what, f"/{ledger.id}/transactions/{name}", _whole(session, transaction))
        elif not transaction.transfers:
            session.check(what, f"/{ledger.id}/transfers/{name}", {"id": name, "status": "cancelled"})
        for transfer in session.sample(transaction.legs, 1):
            session.check(what, f"/{ledger.id}/transfers/{transfer.id}", documents.transfer_now(world, transfer, ledger.id))
    # Ids of dry runs, of rejected requests and of other ledgers.
    bodies = [request.body or {} for request in session.sent if request.parts[1:2] in (["transfers"], ["transactions"])]
    unused = sorted({body["id"] for body in bodies if "id" in body} - set(ledger.transactions))
    for name in session.sample(unused, 2):
        session.check_error("unused id", f"/{ledger.id}/transactions/{name}", "404 transfer_not_found")
