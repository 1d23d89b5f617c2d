"""Statements of accounts: by time in both orders, and by business day."""
from harness.session import Session, Stop
from patterns import SinceLevel7
from protocol import Json, format_time, with_query
from reference import documents, rules, settlements
from reference.business_days import DAY
from reference.state import Account, Ledger, Posting, Totals


def check_statements(session: Session, ledger: Ledger) -> None:
    accounts = list(ledger.accounts.values())
    sampled = session.sample([account for account in accounts if account.postings], 2)
    for account in accounts:
        postings = ordered_postings(session, account)
        _check_limit(session, account, postings)
        if account in sampled:
            _check_by_time(session, account, postings)
            _check_by_day(session, ledger, account, postings)
        _check_by_settlement(session, account, postings)


def _path(account: Account) -> str:
    return f"/{account.key[0]}/accounts/{account.key[1]}/postings"


def ordered_postings(session: Session, account: Account) -> list[Posting]:
    """Checks the whole statement, and returns its order.

    Only the server knows in which order it executed concurrent transactions that have the same commit time.
    """
    found = session.items("statement", _path(account), {})
    position = {(line["transaction_id"], line["committed_at"]): n for n, line in reversed(list(enumerate(found)))}

    def order(posting: Posting) -> tuple[int, int, int]:
        transaction = posting.transfer.transaction
        return posting.committed_at, transaction.step, position.get((transaction.id, format_time(posting.committed_at)), 0)

    postings = sorted(account.postings, key=order)
    before = len(session.differences)
    session.compare("statement", f"GET {_path(account)}", {"data": _lines(session, account, postings)}, {"data": found})
    if len(session.differences) > before:
        raise Stop
    return postings


def _lines(session: Session, account: Account, postings: list[Posting]) -> list[Json]:
    sums = {"debit": 0, "credit": 0}
    lines, payouts = [], settlements.booked(session.world, account)
    for posting in postings:
        transfer = posting.transfer
        sums[posting.side] += transfer.amount
        other = transfer.credit if posting.side == "debit" else transfer.debit
        covering, cause = settlements.covering(payouts, account, posting), settlements.cause_of(account, posting)
        lines.append({"transfer_id": transfer.id, "transaction_id": transfer.transaction.id, "ledger": SinceLevel7(transfer.ledger),
                      "type": SinceLevel7(transfer.type), "side": posting.side, "amount": str(transfer.amount), "counterpart": other[1],
                      "counterpart_ledger": None if other[0] == account.key[0] else other[0], "committed_at": format_time(posting.committed_at)}
                     | {name: transfer.fields.get(name) for name in ("effective_at", "effective_date", "code", "reference")}
                     | {"original": documents.original(transfer), "concerns": SinceLevel7(transfer.fields.get("concerns"))}
                     | {"name": transfer.name, "settlement": covering and covering.transaction.id, "of_settlement": cause and cause.transaction.id}
                     | documents.posted_totals(account, sums["debit"], sums["credit"]))
    return lines


def _check_limit(session: Session, account: Account, postings: list[Posting]) -> None:
    for posting, line in () if account.may_exceed_limit else zip(postings, _lines(session, account, postings)):
        totals = Totals(int(line["debits_posted"]), int(line["credits_posted"]))
        if (rules.room(posting.settings, totals, posting.side) or 0) < 0:
            session.report("line beyond the account's limit", f"GET {_path(account)}: {line['transfer_id']} shows a balance of {line['balance']}")


def _check(session: Session, what: str, account: Account, query: Json, expected: list[Json], head: Json) -> None:
    context = f"GET {with_query(_path(account), query)}"
    pages = list(session.pages(what, _path(account), query))
    session.compare(what, context, head | {"account": account.key[1], "asset": account.asset}, pages[0])
    session.compare(what, context, {"data": expected}, {"data": [line for page in pages for line in page["data"]]})


def _check_by_time(session: Session, account: Account, postings: list[Posting]) -> None:
    lines = _lines(session, account, postings)
    _check(session, "newest first", account, {"order": "newest_first"}, lines[::-1], {})
    first, last = sorted(session.random.choice(postings).committed_at + session.random.choice((-1, 0, 0, 1)) for _ in range(2))
    expected = [line for posting, line in zip(postings, lines) if first <= posting.committed_at <= last]
    order = session.random.choice(("oldest_first", "newest_first"))
    _check(session, "range of time", account, {"from": format_time(first), "until": format_time(last), "order": order},
           expected if order == "oldest_first" else expected[::-1], {})


def _check_by_settlement(session: Session, account: Account, postings: list[Posting]) -> None:
    for payout in session.sample(settlements.booked(session.world, account), 2):
        lines = [line for line in _lines(session, account, postings) if line["settlement"] == payout.transaction.id]
        order = session.random.choice(("oldest_first", "newest_first"))
        _check(session, "by settlement", account, {"settlement": payout.transaction.id, "order": order},
               lines if order == "oldest_first" else lines[::-1], {})


def _check_by_day(session: Session, ledger: Ledger, account: Account, postings: list[Posting]) -> None:
    dated = sorted(((session.world.day_of(posting.transfer, ledger.id), posting) for posting in postings), key=lambda pair: pair[0])
    lines = [line | {"date": str(day)} for (day, _), line in zip(dated, _lines(session, account, [posting for _, posting in dated]))]
    first, last = sorted(str(session.random.choice(dated)[0] + session.random.choice((-1, 0, 0, 1)) * DAY) for _ in range(2))
    ranges: list[Json] = [{"on": first}, {"until_date": last}, {"from_date": first}, {"from_date": first, "until_date": last}]
    for query in [{"from_date": "2000-01-01"}, *session.sample(ranges, 1)]:
        begin, end = query.get("on", query.get("from_date", "")), query.get("on", query.get("until_date", "9999"))
        final = bool(ledger.periods) and end <= str(ledger.periods[-1].through)
        _check(session, "by day", account, query, [line for line in lines if begin <= line["date"] <= end], {"final": final})
