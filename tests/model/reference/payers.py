"""Who pays an order with shares, and what follows it (docs/internals/orders.md, rule 3)."""
import collections

from protocol import Json
from reference import share_rules
from reference.state import AccountKey, Transaction, Transfer


def ends(leg: Transfer) -> tuple[AccountKey, AccountKey]:
    """The debit and the credit account, as they would be without `paid_by`."""
    if leg.type == "refund_reversal":
        return leg.received_for or leg.debit, leg.paid_for or leg.credit
    return leg.paid_for or leg.debit, leg.received_for or leg.credit


def returns_money(transaction: Transaction) -> bool:
    """Whether it is a refund, and not the undoing of one."""
    first = transaction.transfers[0]
    return (first.kind == "reverse") == (first.payment is None)


def _debited(ledger: str, leg: Json) -> set[AccountKey]:
    return {(ledger, source["account"]) for source in leg.get("sources", ())} or {(leg.get("debit_ledger", ledger), leg["debit_account"])}


def of_order(order: Transaction) -> set[AccountKey] | None:
    """None if it has no shares."""
    terms = [leg | {"share": leg["first_share"]} if "first_share" in leg else leg for leg in order.terms]
    if not any("share" in leg for leg in terms):
        return None
    rates = [leg | {"share": {name: value for name, value in leg["share"].items() if name not in ("fixed", "min", "max")}} if "share" in leg else leg
             for leg in terms]
    amounts, by_rates = share_rules.at_creation(terms).amounts, share_rules.at_creation(rates).amounts
    spent: collections.Counter[AccountKey] = collections.Counter()
    earned: collections.Counter[AccountKey] = collections.Counter()
    for position, leg in enumerate(terms):
        buyers = _debited(order.ledger, terms[[position, *share_rules.chain_of(terms, position)][-1]])
        for key in _debited(order.ledger, leg):
            spent[key] += amounts[position] if key in buyers and not share_rules.is_deducted(terms, position) else 0
        credited = leg.get("credit_ledger", order.ledger), leg["credit_account"]
        if "share" not in leg or credited not in buyers:
            earned[credited] += max(amounts[position], by_rates[position])
    return {key for key, amount in spent.items() if key not in earned or amount > earned[key]}


def _is_plain(follow_up: Transaction) -> bool:
    """One account pays or gets back the whole amount, and each other account is only on one side or passes everything on."""
    paid: collections.Counter[AccountKey] = collections.Counter()
    received: collections.Counter[AccountKey] = collections.Counter()
    for leg in follow_up.transfers:
        payer, payee = ends(leg)[::-1 if returns_money(follow_up) else 1]
        paid[payer] += leg.amount
        received[payee] += leg.amount
    paying = [key for key in +paid if paid[key] != received[key]]
    asked = follow_up.content[3].get("amount")
    return len(paying) < 2 and not any(received[key] for key in paying) and (not asked or [paid[key] for key in paying] == [asked])


def of_follow_up(follow_up: Transaction) -> set[AccountKey] | None:
    """The accounts that pay what the payers of its order pay or get back. None if its net payers count."""
    first = follow_up.transfers[0]
    of_root = of_order(first.original.transaction) if follow_up.order and first.original else None
    if of_root is None or not any(leg.name for leg in follow_up.transfers) or _is_plain(follow_up):
        return None
    return {key for leg in follow_up.transfers for key in ends(leg) if (key in of_root) != returns_money(follow_up)}
