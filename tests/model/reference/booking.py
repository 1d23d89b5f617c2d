"""Stores the outcome of a transaction in the world."""
from patterns import ANYTHING
from protocol import Json
from reference import charts, flows, rules
from reference.state import Account, Decline, Notice, Posting, Transaction, Transfer, World

FIRST_STATUS = {"hold": "pending", "plan": "planned"}


def store_decline(world: World, transaction: Transaction, decline: Decline) -> None:
    mark_declined(world, transaction, decline)
    store(world, transaction)


def mark_declined(world: World, transaction: Transaction, decline: Decline) -> None:
    transaction.decline, transaction.standby = decline, []
    transaction.keeps_details = (rules.ORDER.index(decline.code) >= rules.ORDER.index("refund_exceeds_payment")
                                 or "refundable" in decline.details or world.ledgers[transaction.ledger].search["refused"])
    for transfer in transaction.transfers:
        transfer.status = "refused"


def store(world: World, transaction: Transaction) -> None:
    transaction.step = world.step
    world.journal.append(transaction)
    if transaction.id is not None:
        world.ledgers[transaction.ledger].transactions[transaction.id] = transaction


def commit(world: World, transaction: Transaction, committed_at: int | None) -> None:
    transaction.committed_at = committed_at
    store(world, transaction)
    for key in (transfer.credit for transfer in transaction.transfers):
        if world.account(key) is None and (opened := charts.opened_by_credit(world, key)):
            opened.created_at = committed_at or 0
            world.ledgers[key[0]].accounts[key[1]] = opened
    balances_before: dict[Account, int] = {}
    for key, side, amount in list(flows.pending_changes(transaction.transfers)):
        rules.add_pending(world.ledgers[key[0]].accounts[key[1]].totals, side, amount)
    _time_reopened_legs(transaction)
    for transfer in transaction.transfers:
        for side, key in transfer.sides:
            account = world.account(key)
            assert account is not None
            balances_before.setdefault(account, account.balance(account.totals.debits, account.totals.credits))
            rules.add_to_totals(account, account.totals, transfer, side)
            account.may_exceed_limit |= "force" in transfer.fields
            if transfer.kind in ("move", "post", "reverse") and transfer.amount:
                account.postings.append(Posting(transfer, side, account.settings))
        transfer.status = FIRST_STATUS.get(transfer.kind, "posted")
        transfer.remaining = transfer.held = transfer.amount if transfer.kind == "hold" else 0
        if transfer.follows:
            _track_undoings(world, transfer)
            _update_target(transfer, transfer.follows)
    for account, before in balances_before.items():
        _notice_low_balance(world, transaction, account, before)
        if flows.is_checked_on_net(world, transaction.transfers):
            _defer_lines(transaction, account)


def _defer_lines(transaction: Transaction, account: Account) -> None:
    """The lines on the limited side follow the transaction's other lines (docs/internals/transactions.md, rule 20)."""
    account.postings.sort(key=lambda line: line.transfer.transaction is transaction
                          and rules.room(account.settings, account.totals, line.side) is not None)


def _time_reopened_legs(transaction: Transaction) -> None:
    """A leg that is held again expires with an open leg."""
    for transfer in transaction.transfers:
        if transfer.follows and transfer.reopens:
            legs = transfer.follows.transaction.legs
            open_leg = next((leg for leg in legs if leg.status == "pending"), legs[0])
            transfer.follows.timed_by = open_leg.timed_by or open_leg


def _track_undoings(world: World, transfer: Transfer) -> None:
    """docs/internals/corrections.md, rule 5."""
    if transfer.type == "refund_reversal" and (payment := transfer.payment):
        payment.refundable_earlier = min(payment.refundable, payment.refundable_earlier) if payment.undoings else payment.refundable
        payment.undoings.append(transfer)
    elif transfer.dated_by and rules.is_before_undoing(world, transfer):
        transfer.dated_by.refundable_earlier = max(0, transfer.dated_by.refundable_earlier - transfer.amount)


def _change_refunded(payment: Transfer, by: Transfer, amount: int) -> None:
    if amount:
        payment.refunded += amount
        payment.last_refund = by
        payment.shows_sums |= by.counts_parts or amount < 0


def _update_target(transfer: Transfer, target: Transfer) -> None:
    if transfer.is_refund:
        target.refunds.append(transfer)
        _change_refunded(target, transfer, transfer.amount)
        if transfer.kind == "reverse" and transfer.payment:
            _change_refunded(transfer.payment, transfer, -transfer.amount)
        return
    if transfer.is_late:
        target.captured += transfer.amount
        target.captures.append(transfer)
        target.transaction.changed_by_leg |= not transfer.transaction.is_derived
        return
    target.expired = transfer.kind == "expire"
    if not target.expired:
        target.resolved_by = transfer
    elif not target.captured:
        target.resolved_by = None  # An adjustment did not resolve it.
    if target.kind == "plan":
        target.status = "voided" if transfer.kind == "void" else "executed"
        return
    target.transaction.changed_by_leg |= not transfer.transaction.is_derived
    target.status = "pending"
    change = flows.hold_change(transfer)
    target.remaining += change
    if transfer.kind == "post":
        target.captured += transfer.amount
        target.captures.append(transfer)
    if transfer.kind == "void" and any(other.kind == "adjust" for other in transfer.transaction.transfers):
        target.held = target.captured  # An adjustment lowered the leg to 0.
    if transfer.kind == "adjust":
        target.held = target.captured + target.remaining
        target.timed_by = transfer if "timeout_seconds" in transfer.fields else target.timed_by
    elif transfer.payment:
        _change_refunded(transfer.payment, transfer, change + transfer.amount)
    if target.remaining == 0:
        target.status = "posted" if target.captured else "voided" if transfer.kind == "void" else "expired"


def _notice_low_balance(world: World, transaction: Transaction, account: Account, before: int) -> None:
    threshold = account.settings.low_balance
    after = account.balance(account.totals.debits, account.totals.credits)
    if threshold is not None and after < threshold <= before:
        pattern = {"account": account.key[1], "asset": account.asset, "threshold": str(threshold), "balance": str(after),
                   "transaction_id": transaction.id}
        world.notices.append(Notice("balance_low", account.key[0], world.step, (account.key,), pattern, owner=transaction.ledger))


def loosen_concurrent_notices(world: World) -> None:
    """Call after a step that committed several transactions. Which of them took a balance below its threshold depends on their order."""
    for account in world.accounts():
        concurrent = {posting.transfer.transaction for posting in account.postings if posting.transfer.transaction.step == world.step}
        if len(concurrent) < 2 or account.settings.low_balance is None:
            continue
        world.notices = [notice for notice in world.notices
                         if (notice.type, notice.step, notice.accounts) != ("balance_low", world.step, (account.key,))]
        for transaction in concurrent:
            pattern: Json = {"account": account.key[1], "balance": ANYTHING, "transaction_id": transaction.id}
            world.notices.append(Notice("balance_low", account.key[0], world.step, (account.key,), pattern, False, transaction.ledger))
