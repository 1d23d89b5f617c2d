"""A bank statement with an account's postings is clean, unless it lacks a line, a balance that strict mode needs, or the day of `through`."""
import dataclasses
import datetime
import json
from decimal import Decimal

from harness.session import Session
from patterns import Matcher
from protocol import Json, with_query
from reference.state import Account, Ledger

_AMOUNT_MAX = 10**15
_RULE = {"name": "by-text", "line": {"text": "counter"}, "days": [0, 0], "result": "match"}


@dataclasses.dataclass(order=True)
class _Line:
    day: datetime.date
    reference: str
    amount: int  # A credit is positive.
    text: str = ""


def check_reconciliation(session: Session, ledger: Ledger) -> None:
    accounts = [account for account in ledger.accounts.values() if 0 < sum(posting.transfer.amount for posting in account.postings) < _AMOUNT_MAX]
    for account in session.sample([] if session.old_release else accounts, 1):
        lines = sorted(_Line(session.world.day_of(posting.transfer, ledger.id), posting.transfer.id,
                             posting.transfer.amount * (1 if posting.side == "credit" else -1)) for posting in account.postings)
        # The first and the last line stay, so the lost one is within the statement's period.
        lost = [lines.pop(session.random.randrange(1, len(lines) - 1))] if len(lines) > 2 and session.random.random() < 0.5 else []
        _check_claims(session, account, lines, lost)
        if not lost:
            _check_rule(session, account, lines)


def _check_claims(session: Session, account: Account, lines: list[_Line], lost: list[_Line]) -> None:
    has_balance, strict = session.random.random() < 0.7, session.random.random() < 0.5
    last_day, balance, missing = lines[-1].day, sum(line.amount for line in lines), sum(line.amount for line in lost)
    through = session.random.choice((None, last_day, last_day, last_day + datetime.timedelta(1)))
    statuses = {"account": "not_possible", "complete": "not_possible", "continuous": "not_possible",
                "consistent": "passed" if has_balance else "not_possible",
                "proof": "passed" if has_balance else "failed" if strict else "not_possible",
                "current": "not_possible" if not through else "passed" if has_balance and through == last_day else "failed"}
    proof = {"bank_balance": balance, "before_ledger": 0, "open_in_ledger": missing, "unexplained": 0, "ledger_balance": balance + missing}
    query = {"strict": "true" if strict else None, "through": through}
    _check(session, account, lines, query, balance if has_balance else None, {
        "explained": not lost and "failed" not in statuses.values(),
        "counts": {"missing_here": 0, "differing": 0, "missing_there": len(lost)},
        "checks": [{"name": name, "status": status} for name, status in statuses.items()],
        "covered_through": str(last_day) if has_balance else None,
        "proof": {name: _in_major_units(account, amount) for name, amount in proof.items()} if has_balance else None})


def _check_rule(session: Session, account: Account, lines: list[_Line]) -> None:
    """The bank does not repeat one reference. That line is only proposed, unless a rule selects it."""
    line = session.random.choice([line for line in lines if line.amount])
    transfer, line.reference, line.text = line.reference, "", "Paid at the COUNTER"
    _check(session, account, lines, {}, None, {"explained": False, "proposed": [{"here": [{"transfer_id": transfer}]}]})
    by_rule = Matcher(f"one match of {transfer} by the rule",
                      lambda pairs: [pair["here"]["transfer_id"] for pair in pairs if pair["rule"] == _RULE["name"]] == [transfer])
    _check(session, account, lines, {"settings": json.dumps({"rules": [_RULE]})}, None, {"explained": True, "matched": by_rule})
    path = f"/{account.key[0]}/accounts/{account.key[1]}/reconciliation"
    session.check_error("state after dry runs", path, "404 not_found")
    session.check("settings after dry runs", path + "-settings", {"version": 0, "rules": None})


def _in_major_units(account: Account, amount: int) -> str:
    return f"{Decimal(amount).scaleb(-int(account.asset.rpartition('/')[2])):f}"


def _check(session: Session, account: Account, lines: list[_Line], query: Json, closing_balance: int | None, expected: Json) -> None:
    rows = (f"{line.day},{line.reference},{_in_major_units(account, line.amount)},{line.text}\n" for line in lines)
    text = "date,reference,amount,text\n" + "".join(rows)
    mapping = "decimal = dot" + ("" if closing_balance is None else f"\nclosing-balance = {_in_major_units(account, closing_balance)}")
    target = with_query(f"/{account.key[0]}/audit/statements", query | {"account": account.key[1], "dry_run": "true", "mapping": mapping})
    started = session.send("POST", target, text)
    if started.status != 202:
        session.report(f"expected 202, got {started.verdict}", started.text)
        return
    path = f"/{account.key[0]}/audit/reconciliations/{started.body['id']}"
    job = session.wait(lambda: session.get("result", path), lambda job: job["status"] in ("done", "failed"))
    session.compare("result", f"POST {target} with {text!r}: {job['failure']}", {"result": expected}, job)
