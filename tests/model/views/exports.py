"""Exports as journals of plain text and as camt.053 (docs/exports.md)."""
import hashlib
import re
import urllib.parse
from xml.etree import ElementTree

from harness.session import Session
from patterns import SinceLevel7
from protocol import Json, format_time, parse_time, to_datetime, with_query
from reference.state import Account, AccountKey, Ledger, Posting, Transfer
from views.matching import Item, compare_items
from views.periods import sums
from views.statements import ordered_postings


def check_exports(session: Session, ledger: Ledger) -> None:
    random = session.random
    _check_journal(session, ledger, {"format": random.choice(("hledger", "ledger", "beancount"))})
    for account in session.sample([account for account in ledger.accounts.values() if account.postings], 1):
        first, last = sorted(random.choice(account.postings).committed_at for _ in range(2))
        spans: list[Json] = [{}, {"from": format_time(first)}, {"from": format_time(first), "until": format_time(last)}]
        span = random.choice(spans)
        _check_journal(session, ledger, {"format": "hledger", "account": random.choice((None, account.key[1]))} | span)
        if re.fullmatch(r"[A-Z]{3}/[0-5]", account.asset) and max(sums(account.postings)) < 10**18:
            _check_camt(session, account, {"format": "camt.053", "account": account.key[1]} | span)


def _decimal(amount: int, asset: str) -> str:
    scale = int(asset.partition("/")[2])
    whole, fraction = divmod(abs(amount), 10**scale)
    return "-" * (amount < 0) + str(whole) + (f".{fraction:0{scale}}" if scale else "")


def _place(posting: Posting, query: Json) -> str:
    if "from" in query and posting.committed_at < parse_time(query["from"]):
        return "before"
    return "after" if "until" in query and posting.committed_at > parse_time(query["until"]) else "within"


def _net_debits(account: Account, query: Json, *places: str) -> int:
    debits, credits = sums(posting for posting in account.postings if _place(posting, query) in places)
    return debits - credits


def _account_name(key: AccountKey) -> str:
    """In lower case, without the prefix and the escapes of beancount."""
    return f"{key[0]}:{key[1]}".lower()


def _entry(transfer: Transfer, asset: str) -> Json:
    fields = transfer.fields
    return {"original": SinceLevel7(transfer.original.id) if transfer.original else None,
            "original_reference": SinceLevel7(transfer.original.fields.get("reference")) if transfer.original else None,
            "id": transfer.id, "code": fields.get("code", ""), "reference": fields.get("reference"),
            "committed": format_time(transfer.transaction.committed_at), "effective": fields.get("effective_at") or fields.get("effective_date"),
            "postings": [[_account_name(transfer.debit), _decimal(transfer.amount, asset)],
                         [_account_name(transfer.credit), _decimal(-transfer.amount, asset)]]}


def _check_journal(session: Session, ledger: Ledger, query: Json) -> None:
    path = with_query(f"/{ledger.id}/export", query)
    text = session.read("journal", path).text
    accounts = [account for name, account in ledger.accounts.items() if query.get("account") in (None, name)
                and ("until" not in query or account.created_at <= parse_time(query["until"]))]
    transfers = {posting.transfer: account.asset for account in accounts for posting in account.postings if _place(posting, query) == "within"}
    entries, balances, forward = _parse_journal(text)
    compare_items(session, "journal", f"GET {path}", [Item(_entry(transfer, asset), "entry") for transfer, asset in transfers.items()], entries,
                  lambda entry: str(entry["id"]), lambda _: "entry")
    openings = {account: net for account in accounts if (net := _net_debits(account, query, "before"))}
    expected = {"balances": sorted([_account_name(a.key), _decimal(_net_debits(a, query, "before", "within"), a.asset)] for a in accounts),
                "brought forward": sorted([_account_name(account.key), _decimal(net, account.asset)] for account, net in openings.items()),
                "last line": "; end of the export"}
    found = {"balances": sorted(balances), "brought forward": sorted(forward), "last line": text.splitlines()[-1]}
    session.compare("journal", f"GET {path}", expected, found)


def _parse_journal(text: str) -> tuple[list[Json], list[list[str]], list[list[str]]]:
    """Returns the transfers, the asserted balances, and the amounts that were brought forward."""
    def name(written: str) -> str:
        if not written.startswith("Liabilities:"):
            return written.lower()
        return written.removeprefix("Liabilities:").replace("--", ":").replace("-2D", "-").lower()

    entries: list[Json] = []
    balances = []
    for line in text.split("\n"):
        if found := re.fullmatch(r"[\d-]{10} balance (\S+)  (\S+) ~.*| +(\S+)  \S+ \S+ = (\S+) \S+", line):
            balances.append([name(found[1] or found[3]), found[2] or found[4]])
        elif found := re.fullmatch(r'[\d-]{10} (?:\((\S+)\) ?(.*)|\* "(.*)"|(brought forward))', line):
            entries.append({"id": found[1], "code": urllib.parse.unquote(found[2] or found[3] or found[4] or ""), "postings": []})
        elif found := re.fullmatch(r' +(?:; (\w+): (.*)|(transfer|reference|committed|effective|original\w*): "(.*)")', line):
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
        return signed(transfer.amount if posting.side == "credit" else -transfer.amount) | {
            "id": transfer.id, "short id": _shortened(transfer.id or ""), "booked": booked,
            "value date": transfer.fields.get("effective_date") or transfer.fields.get("effective_at", booked)[:10]}

    path = with_query(f"/{account.key[0]}/export", query)
    expected = {"balances": [signed(-_net_debits(account, query, "before")), signed(-_net_debits(account, query, "before", "within"))],
                "entries": [entry(posting) for posting in ordered_postings(session, account) if _place(posting, query) == "within"]}
    root = ElementTree.fromstring(session.read("camt.053", path).text)
    members = {"amount": "Amt", "side": "CdtDbtInd", "id": "NtryDtls/TxDtls/AddtlTxInf", "short id": "AcctSvcrRef", "booked": "BookgDt/Dt",
               "value date": "ValDt/Dt"}
    namespace = {"": "urn:iso:std:iso:20022:tech:xsd:camt.053.001.08"}
    found = {part: [{name: element.findtext(where, None, namespace) for name, where in members.items()}
                    for element in root.iterfind(f".//{tag}", namespace)] for part, tag in (("balances", "Bal"), ("entries", "Ntry"))}
    session.compare("camt.053", f"GET {path}", expected, found)
