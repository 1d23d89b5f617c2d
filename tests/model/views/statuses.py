"""The status of a ledger, also in the list of ledgers. It is the only view of a deleted ledger."""
from harness.session import Session
from protocol import Json, with_query
from reference.state import Ledger
from reference.statuses import status_document

_READS = ("", "/accounts", "/transfers", "/trial-balance", "/periods", "/chart", "/events", "/export", "/webhooks")


def check_status(session: Session, ledger: Ledger) -> None:
    if session.old_release:
        return
    session.check("status", f"/{ledger.id}/status", status_document(ledger))
    listed = [one for one in _all_ledgers(session) if one["id"] == ledger.id]
    session.compare("list of ledgers", f"GET /: {ledger.id}", [{"status": ledger.status}], listed)
    if ledger.status != "deleted":
        return session.check("ledger", f"/{ledger.id}", {"status": ledger.status})
    paths = [f"/accounts/{name}{below}" for name in list(ledger.accounts)[:1] for below in ("", "/balance", "/holds", "/postings")]
    paths += [f"/{collection}/{name}" for name in list(ledger.transactions)[:1] for collection in ("transfers", "transactions")]
    for path in (*_READS, *paths):
        session.check_error("read of a deleted ledger", f"/{ledger.id}{path}", "410 ledger_deleted")


def _all_ledgers(session: Session) -> list[Json]:
    """In large pages, because the list has the ledgers of all histories."""
    pages = [session.get("list of ledgers", "?limit=1000")]
    while pages[-1]["has_more"]:
        pages.append(session.get("list of ledgers", with_query("", {"limit": 1000, "cursor": pages[-1]["next_cursor"]})))
    return [one for page in pages for one in page["data"]]
