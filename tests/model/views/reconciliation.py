"""A bank statement with an account's postings is clean, and one that lacks a line is not."""
from decimal import Decimal

from harness.session import Session
from protocol import Json, with_query
from reference.state import Account, Ledger

_AMOUNT_MAX = 10**15


def check_reconciliation(session: Session, ledger: Ledger) -> None:
    accounts = [account for account in ledger.accounts.values() if 0 < sum(posting.transfer.amount for posting in account.postings) < _AMOUNT_MAX]
    for account in session.sample([] if session.old_release else accounts, 1):
        lines = sorted((str(session.world.day_of(posting.transfer, ledger.id)), posting.transfer.id,
                        posting.transfer.amount * (1 if posting.side == "credit" else -1)) for posting in account.postings)
        # The first and the last line stay, so the lost one is within the statement's period.
        loses_one = len(lines) > 2 and session.random.random() < 0.5
        if loses_one:
            del lines[session.random.randrange(1, len(lines) - 1)]
        _check(session, account, lines, {"explained": not loses_one, "counts": {"missing_here": 0, "differing": 0, "missing_there": int(loses_one)}})


def _check(session: Session, account: Account, lines: list[tuple[str, str, int]], expected: Json) -> None:
    scale = int(account.asset.rpartition("/")[2])
    text = "date,reference,amount\n" + "".join(f"{day},{name},{Decimal(amount).scaleb(-scale):f}\n" for day, name, amount in lines)
    query = {"account": account.key[1], "dry_run": "true", "mapping": "decimal = dot"}
    started = session.send("POST", with_query(f"/{account.key[0]}/audit/statements", query), text)
    if started.status != 202:
        session.report(f"expected 202, got {started.verdict}", started.text)
        return
    path = f"/{account.key[0]}/audit/reconciliations/{started.body['id']}"
    job = session.wait(lambda: session.get("result", path), lambda job: job["status"] in ("done", "failed"))
    session.compare("result", f"GET {path} of {account.key[1]} with {text!r}: {job['failure']}", {"result": expected}, job)
