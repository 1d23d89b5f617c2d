"""Ledgers, accounts, their open holds, and personal data."""
from harness.session import Session
from patterns import one_of
from protocol import Json, format_time, with_query
from reference import documents, personal
from reference.state import Account, Ledger, Transfer
from views.matching import Item, compare_items


def check_accounts(session: Session, ledger: Ledger) -> None:
    session.check("ledger", f"/{ledger.id}", documents.ledger_document(ledger))
    accounts = [account for _, account in sorted(ledger.accounts.items())]
    for prefix in [None] + [account.key[1][:1] for account in session.sample(accounts, 1)]:
        expected = [documents.account_document(account) | {"created_at": format_time(account.created_at)}
                    for account in accounts if account.key[1].startswith(prefix or "")]
        found = session.items("list", f"/{ledger.id}/accounts", {"prefix": prefix})
        session.compare("list", f"GET /{ledger.id}/accounts, prefix {prefix}", {"data": expected}, {"data": found})
    levels = [None, "strong"] + ["snapshot"] * (not session.old_release)
    for account in accounts:
        path = with_query(f"/{ledger.id}/accounts/{account.key[1]}", {"consistency": session.random.choice(levels)})
        session.check("account", path, documents.account_document(account) | documents.spent(account))
    for account in session.sample(accounts, 1):
        path = with_query(f"/{ledger.id}/accounts/{account.key[1]}/balance", {"consistency": session.random.choice(levels)})
        session.check("balance", path, {"asset": account.asset, "balances": documents.balances(account)})


def _hold_item(account: Account, hold: Transfer) -> Item:
    ledger = account.key[0]
    side, other = ("debit", hold.credit) if hold.debit == account.key else ("credit", hold.debit)
    return Item({"id": hold.id, "ledger": one_of(None, ledger) if hold.ledger == ledger else hold.ledger, "side": side, "counterpart": other[1],
                 "counterpart_ledger": None if other[0] == ledger else other[0], "amount": str(hold.held),
                 "remaining_amount": str(hold.remaining), "expires_at": documents.expires_at(hold)}, "hold")


def check_holds(session: Session, ledger: Ledger) -> None:
    holds = [transfer for transfer in session.world.transfers() if transfer.kind == "hold"]
    for account in ledger.accounts.values():
        own = [hold for hold in holds if account.key in (hold.debit, hold.credit)]
        if not own:
            continue
        path = f"/{ledger.id}/accounts/{account.key[1]}/holds"
        found: list[Json] = []
        for page in session.pages("holds", path, {}):
            session.compare("page", f"GET {path}", {"balances": documents.balances(account)}, page)
            found += page["data"]
        expected = [_hold_item(account, hold) for hold in own if hold.status == "pending"]
        compare_items(session, "holds", f"GET {path}", expected, found, lambda hold: str(hold["id"]), lambda _: "hold")


def check_personal_data(session: Session, ledger: Ledger) -> None:
    for name, account in ledger.accounts.items():
        if account.settings.subject or account.opened_with.subject:
            session.check("account", f"/{ledger.id}/accounts/{name}/personal",
                          personal.personal_document(ledger, account.settings.subject, account.settings.personal))
    transfers = [transfer for transaction in ledger.transactions.values() for transfer in transaction.transfers if "subject" in transfer.fields]
    for transfer in session.sample(transfers, 4):
        session.check("transfer", f"/{ledger.id}/transfers/{transfer.id}/personal",
                      personal.personal_document(ledger, transfer.fields["subject"], transfer.fields.get("personal")))
    for subject, state in ledger.subjects.items():
        if state != "unknown":
            session.check("key", f"/{ledger.id}/subjects/{subject}/key", {"status": state if state == "active" else one_of("forgetting", state)})
