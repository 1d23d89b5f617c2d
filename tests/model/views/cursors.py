"""Cursors across a change of calendar: those that depend on business days expire, and the others go on."""
from harness.session import Session
from harness.steps import execute
from protocol import Json, Request, with_query
from reference import search
from reference.state import Ledger


def check_cursors(session: Session, ledger: Ledger) -> None:
    accounts = [name for name, account in ledger.accounts.items() if len(account.postings) > 1]
    if not accounts or 0 not in session.sample(range(3), 1):  # Rebuilding the indexes is slow, so do it for one ledger in three.
        return
    account, since = session.random.choice(accounts), {"from_date": "2000-01-01"}
    statement = f"/{ledger.id}/accounts/{account}/postings"
    lists: dict[str, tuple[str, Json]] = {
        "statement": (statement, {}), "statement by day": (statement, since),
        "trial balance by day": (f"/{ledger.id}/trial-balance/accounts", {"on": str(session.world.today(ledger.id))})}
    if search.is_allowed(ledger, since):
        lists["search"] = f"/{ledger.id}/transfers", since
    cursors = {what: session.get(what, with_query(path, query | {"limit": 1}))["next_cursor"] for what, (path, query) in lists.items()}
    rest = session.get("statement", with_query(statement, {"cursor": cursors["statement"]}))["data"]
    before = ledger.calendar
    execute(session, Request("PATCH", f"/{ledger.id}", {"day_ends": "09:15" if before.day_ends != "09:15" else "20:30"}))
    if ledger.calendar == before:
        return
    for what, (path, _) in lists.items():
        target = with_query(path, {"cursor": cursors[what]})
        if what == "statement":
            session.compare(what, f"GET {target}", {"data": rest}, {"data": session.get(what, target)["data"][:len(rest)]})
        elif cursors[what]:
            session.check_error(what, target, "410 cursor_expired")
