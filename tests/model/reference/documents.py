"""Patterns for the documents of the API."""
from patterns import ANYTHING, PRESENT, Matcher, SinceLevel7, amount_between, exactly, one_of
from protocol import SECOND, Json, format_time, parse_time
from reference import charts, flows, rules, settlements
from reference.booking import FIRST_STATUS
from reference.business_days import Date
from reference.state import DEBIT_LIMIT, NO_SEARCH, TRANSFER_TYPES, Account, Ledger, Period, Transaction, Transfer, World

_AUTHOR = {"caller": "test", "person": "test"}  # The test cluster has one API key.
_COPIED = ("effective_at", "effective_date", "concerns", "code", "reference", "notice_seconds", "execute_on", "retry_until", "force", "min_balance",
           "over_refund", "advice")


def ledger_document(ledger: Ledger) -> Json:
    def setting(value: object, default: object) -> object:
        return one_of(value, None) if value == default else value

    names: list[str] = ledger.search["metadata"]
    search = ledger.search | {"metadata": Matcher(str(names), lambda found: sorted(found) == names)}
    chosen = Matcher("a shard", lambda found: isinstance(found, int)) if ledger.shard is None else ledger.shard
    return {"id": ledger.id, "metadata": exactly(ledger.created_with["metadata"]), "placement": ledger.created_with["placement"],
            "shard": None if ledger.created_with["placement"] == "spread" else chosen,
            "status": one_of("active", None) if ledger.status == "active" else ledger.status,  # An old release has none.
            "sandbox": ledger.is_sandbox or None, "generation": ledger.generation if ledger.is_sandbox else None,
            "time_zone": setting(ledger.calendar.time_zone, "UTC"), "day_ends": setting(ledger.calendar.day_ends, "00:00"),
            "search": one_of(NO_SEARCH, None) if ledger.search == NO_SEARCH else search,
            "closed_through": str(ledger.periods[-1].through) if ledger.periods else None}


def period_document(ledger: Ledger, period: Period) -> Json:
    return {"ledger": ledger.id, "from": period.start and str(period.start), "through": str(period.through), "status": "closed",
            "ends_at": format_time(period.ends_at), "report_sha256": period.report_sha256}


def posted_totals(account: Account, debits: int, credits: int) -> Json:
    return {"debits_posted": str(debits), "credits_posted": str(credits), "balance": str(account.balance(debits, credits))}


def balances(account: Account) -> Json:
    totals, settings = account.totals, account.settings
    document = posted_totals(account, totals.debits, totals.credits) | {
        "debits_pending": str(totals.debits_pending), "credits_pending": str(totals.credits_pending),
        "available": str(account.available(totals)), "overdraft_used": None, "overdraft_left": None}
    if settings.overdraft:
        side, beyond = ("debit", totals.debits - totals.credits) if settings.limit == DEBIT_LIMIT else ("credit", totals.credits - totals.debits)
        left = max(0, min(settings.overdraft, rules.room(settings, totals, side) or 0))
        document |= {"overdraft_used": str(max(0, beyond)), "overdraft_left": str(left)}
    return document


def account_document(account: Account) -> Json:
    settings = account.settings
    limits: Json = {rule: str(limit) for rule, limit in settings.spending.items()}
    return {"id": account.key[1], "asset": account.asset, "normal_side": account.normal_side, "limit": settings.limit,
            "overdraft": str(settings.overdraft), "metadata": exactly(settings.metadata), "frozen": settings.frozen, "status": settings.status,
            "balances": balances(account), "version": account.version,
            "spending": dict.fromkeys(("payment", "day", "month")) | limits if limits else None,
            "low_balance": None if settings.low_balance is None else str(settings.low_balance),
            "subject": settings.subject, "personal_sealed": PRESENT if settings.personal else None}


def spent(account: Account) -> Json:
    """The member that an account has when it is read alone."""
    amount = amount_between(account.totals.spent, account.totals.spent + account.spent_margin)
    windows = {rule: amount for rule in ("day", "month") if rule in account.settings.spending}
    return {"spent": windows} if windows else {}


def decline_details(transaction: Transaction) -> Json:
    decline = transaction.decline
    if decline and decline.code == "not_posted":  # It names the capture that is the latest now.
        hold = transaction.transfers[decline.leg].follows
        return decline.details | {"posted_by": hold.posted_by if hold else None}
    return decline.details if decline and transaction.keeps_details else {}


def _outcome(transaction: Transaction) -> Json:
    return {"ledger": SinceLevel7(transaction.ledger), "transaction_id": transaction.id or ANYTHING,
            "committed_at": format_time(transaction.committed_at), "refusal": transaction.decline.code if transaction.decline else None}


def transfer_as_booked(world: World, transfer: Transfer, shown_in: str) -> Json:
    """A transfer as the response to its request and its event show it."""
    fields, follows, transaction = transfer.fields, transfer.follows, transfer.transaction
    own = shown_in == transfer.ledger
    document = _outcome(transaction) | {name: fields.get(name) for name in _COPIED} | {
        "id": transfer.id or ANYTHING, "kind": None if transfer.kind == "move" else transfer.kind,
        "status": "refused" if transaction.decline else FIRST_STATUS.get(transfer.kind, "posted"),
        "metadata": exactly(fields.get("metadata", {})), "pending": transfer.kind == "hold", "timeout_seconds": fields.get("timeout_seconds", 0),
        "amount_mode": fields.get("amount_mode", "exact"), "conditions": _conditions(fields) if own else [],
        "follows": follows.id if follows and transfer.kind != "move" else None, "plan": follows.id if follows and transfer.kind == "move" else None,
        "subject": fields.get("subject") if own else None, "personal_sealed": PRESENT if own and "personal" in fields else None}
    has_author = (follows and transfer.kind not in ("move", "expire")) or any("force" in leg.fields for leg in transaction.transfers)
    document |= {"original": original(transfer), "type": SinceLevel7(transfer.type), "approved_by": None,
                 "author": SinceLevel7(_AUTHOR) if own and has_author else None}
    if transaction.decline and transaction.order:  # The server chooses the transfers that stand for a declined request.
        return {name: document[name] for name in ("id", "status", "refusal", "transaction_id", "ledger", "committed_at", "author")}
    document |= {"held_as_one": transfer.as_one or None, "name": transfer.name} | settlements.members(transfer, own)
    if transaction.decline and transfer.inherits_date:
        document |= {name: one_of(document[name], None) for name in ("effective_at", "effective_date")}
    if transaction.decline and transaction.decline.code in ("not_posted", "not_pending"):
        return document  # There was nothing to capture, void or refund, so accounts and amount mean nothing.
    for side, (ledger, account_id) in transfer.sides:
        document |= {f"{side}_account": account_id, f"{side}_ledger": None if ledger == shown_in else ledger}
    if transaction.decline is None:
        for name, replaced in ("paid_for", transfer.paid_for), ("received_for", transfer.received_for):
            ledger, account_id = replaced or (shown_in, None)
            document |= {name: account_id, f"{name}_ledger": None if ledger == shown_in else ledger}
        document["customer"] = transfer.customer
        account = world.account(transfer.debit) or charts.opened_by_credit(world, transfer.debit)  # A dry run has opened nothing.
        document |= {"amount": str(transfer.amount), "asset": account.asset if account else None}
    elif "amount" in fields:
        document["amount"] = str(fields["amount"])
    return document


def original(transfer: Transfer) -> SinceLevel7 | None:
    first = transfer.original
    return first and SinceLevel7({"id": first.id, "reference": first.fields.get("reference"), "code": first.fields.get("code"),
                                  "metadata": exactly(first.fields.get("metadata", {}))})


def _conditions(fields: Json) -> Matcher:
    """The server returns one condition for each bound."""
    def bounds(conditions: list[Json]) -> list[tuple[str, ...]]:
        return sorted((condition["account"], name, bound, str(amount)) for condition in conditions for name in ("available", "balance")
                      for bound, amount in condition.get(name, {}).items())

    expected = bounds(fields.get("conditions", []))
    return Matcher(str(expected), lambda value: value is not None and bounds(value) == expected)


def refund_sums(payment: Transfer) -> Json:
    return {"refunded_amount": str(payment.refunded), "refundable_amount": str(payment.refundable)}


def expires_at(hold: Transfer) -> Matcher | None:
    """The timeout counts from the vote of the debit account's shard, which is not later than the commit."""
    timeout, timed = hold.timeout_seconds * SECOND, (hold.timed_by or hold).transaction
    latest = (timed.committed_at or 0) + timeout
    earliest = latest if hold.as_one or hold.timed_by else timed.sent_at - rules.CLOCK_SKEW + timeout
    return Matcher(f"by {format_time(latest)}", lambda at: at is not None and earliest <= parse_time(at) <= latest) if timeout else None


def transfer_now(world: World, transfer: Transfer, shown_in: str) -> Json:
    """A transfer as GET and lists show it."""
    document = transfer_as_booked(world, transfer, shown_in) | {"status": transfer.status}
    if decline := transfer.transaction.decline:
        details = decline_details(transfer.transaction) if transfer.transaction.transfers[decline.leg] is transfer else {}
        details = {name: value for name, value in details.items() if name not in ("posted_by", "held")}  # Only the problem document has these.
        return document | ({"refusal_figures": details} if any(details.values()) and transfer.transaction.keeps_details else {})
    document["resolved_by"] = transfer.resolved_by.id if transfer.resolved_by else None
    if transfer.kind == "hold":
        document |= {"posted_amount": str(transfer.captured), "remaining_amount": str(transfer.remaining), "expires_at": expires_at(transfer)}
    if transfer.status in ("planned", "lapsed"):
        document["last_refusal"] = transfer.last_decline
    if transfer.status == "planned":
        document["due_at"] = format_time(world.calendar(transfer.debit[0]).start_of(Date.fromisoformat(transfer.fields["execute_on"])))
    document["reversed_by"] = transfer.last_refund.id if transfer.last_refund and transfer.refundable == 0 else None
    if transfer.shows_sums:
        document |= refund_sums(transfer)
    return document


def transaction_document(transaction: Transaction, transfers: list[Json]) -> Json:
    """`transfers`: the patterns of those of its transfers that are shown."""
    statuses = {transfer["status"] for transfer in transfers}
    status = next((choice for choice in ("pending", "posted", "voided") if choice in statuses), min(statuses))
    refused = transaction.transfers[transaction.decline.leg].id or ANYTHING if transaction.decline else None
    types = [transfer["type"].value for transfer in transfers if "type" in transfer]
    return _outcome(transaction) | {"id": transaction.id or ANYTHING, "status": status, "refused_transfer": refused, "transfers": transfers,
                                    "type": SinceLevel7(min(types, key=TRANSFER_TYPES.index)) if types else PRESENT, "author": transfers[0]["author"]}


def transaction_now(world: World, transaction: Transaction) -> Json:
    if not transaction.transfers:
        return {"id": transaction.id, "status": "cancelled"}
    return transaction_document(transaction, [transfer_now(world, transfer, transaction.ledger) for transfer in transaction.legs])


def leg_sums(transaction: Transaction) -> list[Json]:
    """What the legs have when their transaction is shown with `totals`."""
    refunded = flows.paid(transaction, "refunded")
    return [{"captured": str(amount), "refunded": str(refunded[leg])} for leg, amount in flows.paid(transaction).items()]


def totals(world: World, transaction: Transaction) -> list[Json] | None:
    legs = transaction.legs
    if transaction.decline or not any(leg.kind in ("move", "post", "reverse", "hold") for leg in legs):
        return None
    created, of_payments = flows.as_created(transaction), flows.of_payments(world, transaction)
    figures = {"total": (flows.Flow(world, transaction, created), created),
               "held": (flows.of_holds(world, transaction), {leg: leg.remaining for leg in legs})}
    for name, figure in ("captured", "amount"), ("refunded", "refunded"), ("refundable", "refundable"):
        figures[name] = of_payments, flows.paid(transaction, figure)

    def in_asset(asset: str) -> Json:
        sums = {name: flow.reported(amounts, asset) for name, (flow, amounts) in figures.items()}
        sums["refundable"] = min(sums["refundable"], flows.refund_cap(transaction, lambda amounts: of_payments.reported(amounts, asset)))
        if any(leg.type == "refund_reversal" for leg in legs):
            sums["refundable"] = 0
        return {"asset": asset} | {name: str(amount) for name, amount in sums.items()}
    return [in_asset(asset) for asset in dict.fromkeys(flows.asset_of(world, leg) for leg in legs)]


def followers(world: World, roots: list[Transfer]) -> list[Transfer]:
    """The booked transfers that follow these up, directly or through others. Clients cannot read an expiry."""
    reached = list(roots)
    for transfer in world.transfers():
        if transfer.follows in reached and transfer not in reached and transfer.status != "refused" and transfer.kind != "expire":
            reached.append(transfer)
    return reached[len(roots):]
