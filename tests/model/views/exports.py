"""Exports as rows, as journals of plain text and as camt.053 (docs/guides/exports.md)."""
import csv
import hashlib
import io
import json
import re
import urllib.parse
from collections.abc import Iterator
from xml.etree import ElementTree

from harness.session import Session
from patterns import Matcher, SinceLevel7
from protocol import Json, format_time, parse_time, to_datetime, with_query
from reference import charts, documents
from reference.rules import TOTAL_MAX
from reference.state import Account, AccountKey, Ledger, Posting, Transfer, World
from views.matching import Item, compare_items
from views.periods import sums
from views.statements import ordered_postings

_ROOTS = "^(assets|liabilities|equity|revenues|expenses|unclassified|other-ledgers):"


def check_exports(session: Session, ledger: Ledger) -> None:
    random = session.random
    _check_journal(session, ledger, {"format": random.choice(("hledger", "ledger", "beancount"))})
    for account in session.sample([account for account in ledger.accounts.values() if account.postings], 1):
        first, last = sorted(random.choice(account.postings).committed_at for _ in range(2))
        spans: list[Json] = [{}, {"from": format_time(first)}, {"from": format_time(first), "until": format_time(last)}]
        days = sorted(str(session.world.day_of(random.choice(account.postings).transfer, ledger.id)) for _ in range(2))
        spans += [] if session.old_release else [{"until_date": days[0]}, {"from_date": days[0], "until_date": days[1]}] * 2
        span = random.choice(spans)
        program = random.choice(("hledger", "hledger", "beancount"))
        _check_journal(session, ledger, {"format": program, "account": random.choice((None, account.key[1]))} | span)
        if not session.old_release:
            _check_rows(session, ledger, {"account": random.choice((None, account.key[1]))} | span)
        if re.fullmatch(r"[A-Z]{3}/[0-5]", account.asset) and max(sums(account.postings)) < 10**18:
            _check_camt(session, account, {"format": "camt.053", "account": account.key[1]} | span)


def _decimal(amount: int, asset: str) -> str:
    scale = int(asset.partition("/")[2])
    whole, fraction = divmod(abs(amount), 10**scale)
    return "-" * (amount < 0) + str(whole) + (f".{fraction:0{scale}}" if scale else "")


def _place(world: World, posting: Posting, query: Json) -> str:
    if "until_date" in query:
        day = str(world.day_of(posting.transfer, dict(posting.transfer.sides)[posting.side][0]))
        return "before" if day < query.get("from_date", "") else "after" if day > query["until_date"] else "within"
    if "from" in query and posting.committed_at < parse_time(query["from"]):
        return "before"
    return "after" if "until" in query and posting.committed_at > parse_time(query["until"]) else "within"


def _net_debits(world: World, account: Account, query: Json, *places: str) -> int:
    debits, credits = sums(posting for posting in account.postings if _place(world, posting, query) in places)
    return debits - credits


def _account_name(key: AccountKey) -> str:
    """In lower case, without the prefix and the escapes of beancount."""
    return f"{key[0]}:{key[1]}".lower()


def _code(world: World, transfer: Transfer) -> str:
    while world.has_orders and not transfer.fields.get("code") and transfer.original and transfer.follows:
        transfer = transfer.follows
    return str(transfer.fields.get("code", ""))


def _entry(world: World, transfer: Transfer, asset: str, day: object) -> Json:
    fields = transfer.fields
    return {"date": str(day), "concerns": SinceLevel7(fields.get("concerns")),
            "original": SinceLevel7(transfer.original.id) if transfer.original else None,
            "original_reference": SinceLevel7(transfer.original.fields.get("reference")) if transfer.original else None, "name": transfer.name,
            "id": transfer.id, "code": _code(world, transfer), "reference": fields.get("reference"),
            "committed": format_time(transfer.transaction.committed_at), "effective": fields.get("effective_at") or fields.get("effective_date"),
            "postings": [[_account_name(transfer.debit), _decimal(transfer.amount, asset)],
                         [_account_name(transfer.credit), _decimal(-transfer.amount, asset)]]}


def _owed_to_other_ledgers(world: World, accounts: list[Account], query: Json) -> Iterator[list[str]]:
    for asset in {account.asset for account in accounts}:
        left = -sum(_net_debits(world, account, query, "before") for account in accounts if account.asset == asset)
        while part := max(-TOTAL_MAX, min(TOTAL_MAX, left)):
            yield ["all:earlier", _decimal(part, asset)]
            left -= part


def _check_rows(session: Session, ledger: Ledger, query: Json) -> None:
    world, path = session.world, with_query(f"/{ledger.id}/export", query | {"format": "ndjson"})
    rows = [json.loads(line) for line in session.read("rows", path).text.split("\n")[:-1]]
    transfers = {posting.transfer for name, account in ledger.accounts.items() if query["account"] in (None, name)
                 for posting in account.postings if _place(world, posting, query) == "within"}
    items = [Item(documents.transfer_now(world, transfer, ledger.id) | {"sandbox": ledger.is_sandbox or None}, "row") for transfer in transfers]
    compare_items(session, "rows", f"GET {path}", items, rows, lambda row: str(row["id"]), lambda _: "row")
    path = with_query(f"/{ledger.id}/export", query | {"format": "csv"})
    cells = list(csv.DictReader(io.StringIO(session.read("rows", path).text, newline="")))
    session.compare("csv", f"GET {path}", [_cells(row) for row in rows], cells)


def _cells(row: Json) -> Json:
    cells = {name: row[name] for name in ("id", "committed_at", "amount", "asset", "debit_account", "credit_account", "type")}
    cells |= {name: row.get(name, "") for name in ("name", "paid_for", "until", "of_settlement", "customer", "received_for", "min_amount")}
    cells["advice"] = "true" if row.get("advice") else ""
    cells["author"] = Matcher(str(row.get("author")), lambda text: json.loads(text or "null") == row.get("author"))
    return cells | {f"original_{name}": (row.get("original") or {}).get(name) or "" for name in ("code", "reference")}


def _check_journal(session: Session, ledger: Ledger, query: Json) -> None:
    world, path = session.world, with_query(f"/{ledger.id}/export", query)
    text = session.read("journal", path).text
    accounts = [account for name, account in ledger.accounts.items() if query.get("account") in (None, name)
                and ("until" not in query or account.created_at <= parse_time(query["until"]))]
    transfers = {posting.transfer: account.asset for account in accounts for posting in account.postings if _place(world, posting, query) == "within"}
    entries, balances, forward = _parse_journal(text)
    if ledger.chart["classes"] and query["format"] != "beancount":
        roots = {"asset": "assets", "liability": "liabilities", "equity": "equity", "revenue": "revenues", "expense": "expenses", "": "unclassified"}
        types = {account.key[1]: (charts.class_of(ledger.chart, account.key[1]) or {"type": ""})["type"] for account in accounts}
        session.compare("types", f"GET {path}", sorted(f"{roots[kind]}:{ledger.id}:{name}" for name, kind in types.items()),
                        sorted(re.findall(r"^account (\S+)$", text, re.M)))
    days = {transfer: world.day_of(transfer, ledger.id) if "until_date" in query else to_datetime(transfer.transaction.committed_at or 0).date()
            for transfer in transfers}
    items = [Item(_entry(world, transfer, asset, days[transfer]), "entry") for transfer, asset in transfers.items()]
    compare_items(session, "journal", f"GET {path}", items, entries, lambda entry: str(entry["id"]), lambda _: "entry")
    # A whole ledger's journal by business day starts its revenue and expenses at zero.
    restarts = ("revenue", "expense") if "until_date" in query and not query.get("account") else ()
    openings = {account: 0 if (charts.class_of(ledger.chart, account.key[1]) or {}).get("type") in restarts
                else _net_debits(world, account, query, "before") for account in accounts}
    owed = list(_owed_to_other_ledgers(world, accounts, query)) if restarts and ledger.chart["classes"] else []
    expected = {"balances": sorted([_account_name(account.key), _decimal(net + _net_debits(world, account, query, "within"), account.asset)]
                                   for account, net in openings.items()),
                "brought forward": sorted([[_account_name(one.key), _decimal(net, one.asset)] for one, net in openings.items() if net] + owed),
                "last line": "; end of the export"}
    found = {"balances": sorted(balances), "brought forward": sorted(forward), "last line": text.splitlines()[-1]}
    session.compare("journal", f"GET {path}", expected, found)


def _parse_journal(text: str) -> tuple[list[Json], list[list[str]], list[list[str]]]:
    """Returns the transfers, the asserted balances, and the amounts that were brought forward."""
    def name(written: str) -> str:
        root = re.match(r"(Assets|Liabilities|Equity(:Unclassified|:Other-Ledgers)?|Income|Expenses):", written)
        return written[root.end():].replace("--", ":").replace("-2D", "-").lower() if root else re.sub(_ROOTS, "", written).lower()

    entries: list[Json] = []
    balances = []
    for line in text.split("\n"):
        if found := re.fullmatch(r"[\d-]{10} balance (\S+)  (\S+) ~.*| +(\S+)  \S+ \S+ = (\S+) \S+", line):
            balances.append([name(found[1] or found[3]), found[2] or found[4]])
        elif found := re.fullmatch(r'[\d-]{10} (?:\((\S+)\) ?(.*)|\* "(.*)"|(brought forward))', line):
            entries.append({"id": found[1], "date": line[:10], "code": urllib.parse.unquote(found[2] or found[3] or found[4] or ""), "postings": []})
        elif found := re.fullmatch(r' +(?:; (\w+): (.*)|(transfer|reference|committed|effective|concerns|name|original\w*): "(.*)")', line):
            entries[-1]["id" if found[3] == "transfer" else found[1] or found[3]] = urllib.parse.unquote(found[2] or found[4] or "")
        elif found := re.fullmatch(r" +(\S+:\S+)  (\S+) \S+", line):
            entries[-1]["postings"].append([name(found[1]), found[2]])
    return [entry for entry in entries if entry["id"]], balances, [entry["postings"][0] for entry in entries if not entry["id"]]


def _shortened(text: str) -> str:
    return text if len(text) <= 35 else text[:18] + "~" + hashlib.sha256(text.encode()).hexdigest()[:16]


def _check_camt(session: Session, account: Account, query: Json) -> None:
    def signed(net_credits: int) -> Json:
        return {"amount": _decimal(abs(net_credits), account.asset), "side": "DBIT" if net_credits < 0 else "CRDT"}

    def entry(posting: Posting) -> Json:
        transfer = posting.transfer
        booked = str(to_datetime(posting.committed_at).date())
        in_utc = transfer.fields.get("effective_date") or transfer.fields.get("effective_at", booked)[:10]
        return signed(transfer.amount if posting.side == "credit" else -transfer.amount) | {
            "id": transfer.id, "short id": _shortened(transfer.id or ""), "booked": booked, "code": _code(world, transfer) or "transfer",
            "value date": in_utc if session.old_release else str(world.day_of(transfer, account.key[0]))}

    world, path = session.world, with_query(f"/{account.key[0]}/export", query)
    postings = ordered_postings(session, account)
    if "until_date" in query:
        postings.sort(key=lambda posting: world.day_of(posting.transfer, account.key[0]))
    expected = {"balances": [signed(-_net_debits(world, account, query, "before")), signed(-_net_debits(world, account, query, "before", "within"))],
                "entries": [entry(posting) for posting in postings if _place(world, posting, query) == "within"]}
    root = ElementTree.fromstring(session.read("camt.053", path).text)
    members = {"amount": "Amt", "side": "CdtDbtInd", "id": "NtryDtls/TxDtls/AddtlTxInf", "short id": "AcctSvcrRef", "booked": "BookgDt/Dt",
               "value date": "ValDt/Dt", "code": "BkTxCd/Prtry/Cd"}
    namespace = {"": "urn:iso:std:iso:20022:tech:xsd:camt.053.001.08"}
    found = {part: [{name: element.findtext(where, None, namespace) for name, where in members.items()}
                    for element in root.iterfind(f".//{tag}", namespace)] for part, tag in (("balances", "Bal"), ("entries", "Ntry"))}
    session.compare("camt.053", f"GET {path}", expected, found)
