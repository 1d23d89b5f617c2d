"""Sums as of a time or a business day: past balances, trial balances, and the reports of closed periods."""
import hashlib
from collections.abc import Iterable

from harness.session import Session
from protocol import Json, format_time, parse_time, with_query
from reference import documents
from reference.business_days import DAY, Date
from reference.state import Account, Ledger, Posting, World


def sums(postings: Iterable[Posting]) -> tuple[int, int]:
    totals = {"debit": 0, "credit": 0}
    for posting in postings:
        totals[posting.side] += posting.transfer.amount
    return totals["debit"], totals["credit"]


def sums_as_of(world: World, account: Account, query: Json) -> tuple[int, int]:
    if "on" in query:
        return sums(posting for posting in account.postings if str(world.day_of(posting.transfer, account.key[0])) <= query["on"])
    return sums(posting for posting in account.postings if "at" not in query or posting.committed_at <= parse_time(query["at"]))


def moments(session: Session, ledger: Ledger, postings: list[Posting]) -> list[Json]:
    """Times and days at which something was posted, or just before."""
    back = session.random.choice((0, 0, 1))
    return ([{"at": format_time(posting.committed_at - back)} for posting in session.sample(postings, 1)]
            + [{"on": str(session.world.day_of(posting.transfer, ledger.id) - back * DAY)} for posting in session.sample(postings, 1)])


def head(ledger: Ledger, query: Json) -> Json:
    return query | ({"final": bool(ledger.periods) and query["on"] <= str(ledger.periods[-1].through)} if "on" in query else {})


def check_past_balances(session: Session, ledger: Ledger) -> None:
    for account in session.sample([account for account in ledger.accounts.values() if account.postings], 2):
        for query in moments(session, ledger, account.postings):
            expected = documents.posted_totals(account, *sums_as_of(session.world, account, query))
            session.check(", ".join(query), with_query(f"/{ledger.id}/accounts/{account.key[1]}/balance", query),
                          head(ledger, query) | {"balances": expected})


def check_trial_balance(session: Session, ledger: Ledger) -> None:
    postings = [posting for account in ledger.accounts.values() for posting in account.postings]
    now: Json = {}
    for query in [now, *moments(session, ledger, postings)]:
        what = ", ".join(query) or "now"
        rows = [(account, *sums_as_of(session.world, account, query)) for _, account in sorted(ledger.accounts.items())
                if "at" not in query or account.created_at <= parse_time(query["at"])]
        session.check(what, with_query(f"/{ledger.id}/trial-balance", query), head(ledger, query) | {"data": by_asset(rows)})
        prefix = session.random.choice([None, None, *(name[:1] for name in list(ledger.accounts)[:1])])
        if prefix and not session.old_release:
            session.check(f"prefix {what}", with_query(f"/{ledger.id}/trial-balance", query | {"prefix": prefix}),
                          head(ledger, query) | {"data": by_asset([row for row in rows if row[0].key[1].startswith(prefix)])})
        expected = [{"account": account.key[1], "asset": account.asset, "normal_side": account.normal_side}
                    | documents.posted_totals(account, debits, credits)
                    for account, debits, credits in rows if account.key[1].startswith(prefix or "")]
        path = f"/{ledger.id}/trial-balance/accounts"
        found = session.items(f"accounts {what}", path, query | {"prefix": prefix})
        session.compare(f"accounts {what}", f"GET {with_query(path, query)}", {"data": expected}, {"data": found})


def by_asset(rows: list[tuple[Account, int, int]]) -> list[Json]:
    result = []
    for asset in sorted({account.asset for account, _, _ in rows}):
        own = [(debits, credits) for account, debits, credits in rows if account.asset == asset]
        result.append({"asset": asset, "accounts": len(own), "debits_posted": str(sum(debits for debits, _ in own)),
                       "credits_posted": str(sum(credits for _, credits in own)),
                       "debit_balances": str(sum(max(0, debits - credits) for debits, credits in own)),
                       "credit_balances": str(sum(max(0, credits - debits) for debits, credits in own))})
    return result


def check_periods(session: Session, ledger: Ledger) -> None:
    path = f"/{ledger.id}/periods"
    expected = [documents.period_document(ledger, period) for period in reversed(ledger.periods)]
    session.compare("list", f"GET {path}", {"data": expected}, {"data": session.items("list", path, {})})
    for period in ledger.periods:
        session.check("period", f"{path}/{period.through}", documents.period_document(ledger, period))
        report = session.read("report", f"{path}/{period.through}/report")
        rows = [_report_row(session.world, account, period.start, period.through) for _, account in sorted(ledger.accounts.items())]
        pattern = {"from": period.start and str(period.start), "through": str(period.through), "ends_at": format_time(period.ends_at),
                   "accounts": [row for row in rows if row], "sha256": period.report_sha256}
        session.compare("report", f"GET {path}/{period.through}/report", pattern, report.body | {"sha256": hashlib.sha256(report.raw).hexdigest()})


def _report_row(world: World, account: Account, start: Date | None, through: Date) -> Json | None:
    closing = sums_as_of(world, account, {"on": str(through)})
    opening = sums_as_of(world, account, {"on": str(start - DAY)}) if start else (0, 0)
    if closing == (0, 0):
        return None
    return {"account": account.key[1], "asset": account.asset, "normal_side": account.normal_side, "opening": str(account.balance(*opening)),
            "debits": str(closing[0] - opening[0]), "credits": str(closing[1] - opening[1]), "closing": str(account.balance(*closing))}
