"""`ledgerctl export run`, to files and to PostgreSQL (docs/reference/warehouse-schema.md)."""
from harness.session import Session, Stop
from harness.warehouse import ExportFailed
from patterns import ANYTHING
from protocol import Json, format_time
from reference import documents
from reference.state import Account, Ledger, Transfer, World
from views.annotations import check_warehouse_rows
from views.matching import Item, compare_items
from views.statements import ordered_postings

_POSTED = ("move", "post", "reverse")


def check_warehouse(session: Session, ledger: Ledger) -> None:
    if session.old_release:
        return
    name = ledger.id.replace("{run}", session.client.run)
    for destination in session.sample(("files", "postgres"), 1):
        try:
            tables = session.deployment.warehouse.export(name, ledger.generation, destination, session.client.run)
        except ExportFailed as error:
            session.report(f"{destination}: the command failed", str(error))
            raise Stop from error
        context = f"{destination} of {ledger.id}"
        _check_transfers(session, ledger, context, tables["transfers"])
        check_warehouse_rows(session, ledger, context, tables["annotation_changes"])
        latest = {row["account"]: row for row in sorted(tables["account_changes"], key=lambda row: row["version"])}
        session.compare("accounts", context, sorted(ledger.accounts), sorted(latest))
        for account_id, account in ledger.accounts.items():
            versions = sorted(row["version"] for row in tables["account_changes"] if row["account"] == account_id)
            session.compare("versions", f"{context}: {account_id}", list(range(1, account.version + 1)), versions)
            session.compare("account", f"{context}: {account_id}", _account_row(account), latest.get(account_id))
            lines = sorted((row for row in tables["statement_lines"] if row["account"] == account_id), key=lambda row: row["sequence"])
            session.compare("lines", f"{context}: {account_id}", _lines(session, account), lines)
        if "balances" in tables:
            fields = ("debits_posted", "credits_posted", "debits_pending", "credits_pending", "balance", "available")
            expected = {one.key[1]: {field: documents.balances(one)[field] for field in fields} for one in ledger.accounts.values()}
            session.compare("balances", context, expected, {row["account"]: row for row in tables["balances"]})
            _check_originals(session, ledger, context, tables["originals"])


def _check_originals(session: Session, ledger: Ledger, context: str, rows: list[Json]) -> None:
    found = {(row["ledger"], row["id"]): row for row in rows}
    for transfer in session.world.transfers():
        if transfer.transaction.decline or transfer.kind == "expire" or ledger.id not in (transfer.debit[0], transfer.credit[0]):
            continue
        first = transfer.original
        # A leg of 0 has no row, and the exporter asks the cluster only about legs in other ledgers.
        texts = first.fields if first and not (first.unbooked and ledger.id in (first.debit[0], first.credit[0])) else {}
        expected = first and {"original_id": first.id, "original_reference": texts.get("reference"), "original_code": texts.get("code")}
        session.compare("original", f"{context}: {transfer.id}", expected, found.get((transfer.ledger, transfer.id)))


def _account_row(account: Account) -> Json:
    document = documents.account_document(account)
    same = {name: document[name] for name in ("asset", "normal_side", "overdraft", "frozen", "status", "version", "low_balance", "subject")}
    limits = {f"spending_{rule}": (document["spending"] or {}).get(rule) for rule in ("payment", "day", "month")}
    return same | limits | {"balance_limit": document["limit"], "metadata": document["metadata"]}


def _lines(session: Session, account: Account) -> list[Json]:
    sums = {"debit": 0, "credit": 0}
    lines = []
    for posting in ordered_postings(session, account):
        transfer = posting.transfer
        sums[posting.side] += transfer.amount
        other = transfer.credit if posting.side == "debit" else transfer.debit
        lines.append({"ledger": transfer.ledger, "transfer_id": transfer.id, "side": posting.side, "amount": str(transfer.amount),
                      "asset": account.asset, "counterpart_ledger": other[0], "counterpart": other[1],
                      "committed_at": format_time(posting.committed_at)} | documents.posted_totals(account, sums["debit"], sums["credit"]))
    return lines


def _transfer_row(world: World, transfer: Transfer, shown_in: str) -> Json:
    document = documents.transfer_as_booked(world, transfer, shown_in)
    same = {name: document[name] for name in ("id", "transaction_id", "asset", "code", "reference", "metadata", "effective_at", "effective_date",
                                              "concerns", "follows", "subject", "name")}
    return same | {"ledger": transfer.ledger, "type": transfer.type, "posted": transfer.kind in _POSTED and transfer.amount > 0,
                   "committed_at": ANYTHING if transfer.kind == "expire" else document["committed_at"], "held_as_one": transfer.as_one,
                   "debit_ledger": transfer.debit[0], "debit_account": transfer.debit[1],
                   "credit_ledger": transfer.credit[0], "credit_account": transfer.credit[1],
                   "amount": str(transfer.amount) if transfer.kind in (*_POSTED, "hold", "plan") else ANYTHING}


def _check_transfers(session: Session, ledger: Ledger, context: str, rows: list[Json]) -> None:
    def key(row: Json) -> str:
        has_id = isinstance(row["id"], str) and row["type"] != "expiry"
        return f"{row['ledger']} {row['id']}" if has_id else f"{row['type']} of {row['ledger']} {row['follows']}"

    items = [Item(_transfer_row(session.world, transfer, ledger.id), transfer.kind) for transaction in session.world.journal
             for transfer in transaction.transfers if not transaction.decline and ledger.id in (transfer.debit[0], transfer.credit[0])]
    compare_items(session, "transfers", context, items, rows, key, lambda row: str(row["type"]))
