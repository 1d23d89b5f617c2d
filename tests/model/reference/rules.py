"""Decides whether a transaction is declined, and how it changes the totals of its accounts."""
import dataclasses
import operator
from collections.abc import Iterator
from typing import NamedTuple

from patterns import Matcher, amount_between
from protocol import SECOND, Json, format_time
from reference.business_days import DAY, Date
from reference.state import CREDIT_LIMIT, DEBIT_LIMIT, Account, AccountKey, Decline, Settings, Totals, Transfer, World

TOTAL_MAX = 2**128 - 1
CLOCK_SKEW = SECOND  # How far a shard's time may be from the wall clock.

# The order of checks, from the schema `Refusal` of the contract.
ORDER = ["same_account", "debit_account_not_found", "credit_account_not_found", "asset_mismatch", "account_closed", "account_frozen",
         "not_pending", "pending_expired", "amount_exceeds_pending", "condition_failed", "insufficient_funds", "credit_limit_exceeded",
         "amount_overflow", "account_not_empty", "already_resolved", "already_reversed", "not_posted", "refund_exceeds_payment",
         "period_closed", "spending_limit_exceeded", "day_is_over", "dated_before_payment"]
_NEVER_BLOCKED = ORDER[:ORDER.index("pending_expired")]


class Allowance(NamedTuple):
    """What a spending limit leaves. `least` and `most` differ if its window was recounted."""

    rule: str
    limit: int
    least: int
    most: int


def room(settings: Settings, totals: Totals, side: str) -> int | None:
    """How much more the account's limit allows on a side; None if that side has no limit."""
    if side == "debit" and settings.limit == DEBIT_LIMIT:
        return totals.credits + settings.overdraft - totals.debits - totals.debits_pending
    if side == "credit" and settings.limit == CREDIT_LIMIT:
        return totals.debits + settings.overdraft - totals.credits - totals.credits_pending
    return None


def _room_below_overflow(totals: Totals, side: str) -> int:
    return TOTAL_MAX - (totals.debits + totals.debits_pending if side == "debit" else totals.credits + totals.credits_pending)


def released(transfer: Transfer) -> int:
    """How much of its hold a capture, void or expiry ends."""
    hold = transfer.follows
    if hold is None or hold.kind != "hold":
        return 0
    return transfer.amount if transfer.fields.get("final") is False else hold.remaining


def add_to_totals(account: Account, totals: Totals, transfer: Transfer, side: str) -> None:
    posted = transfer.amount if transfer.kind in ("move", "post", "reverse") else 0
    pending = transfer.amount if transfer.kind == "hold" else -released(transfer)
    if side == "debit":
        totals.debits += posted
        totals.debits_pending += pending
    else:
        totals.credits += posted
        totals.credits_pending += pending
    if side == account.spending_side and transfer.kind != "reverse":
        totals.spent += posted + pending


def _at_fault(transfer: Transfer, key: AccountKey) -> Json:
    return {"account": key[1], "account_ledger": None if key[0] == transfer.ledger else key[0]}


class Trial:
    """Runs transactions on a copy of the totals. It changes nothing in the world."""

    def __init__(self, world: World, sent_at: int, received_at: int) -> None:
        self.world = world
        self._sent_at, self._received_at = sent_at, received_at
        self._totals: dict[AccountKey, Totals] = {}
        self._before: dict[AccountKey, Totals] = {}  # The totals when the running transaction began.
        # A transaction over several shards is finished after its response, so it may still be in doubt at the next request.
        self._may_be_in_doubt = any(len(transfer.ledgers) > 1 or world.ledgers[transfer.ledger].created_with["placement"] == "spread"
                                    for transfer in world.transfers())

    def run(self, transfers: list[Transfer], seen: Json) -> list[Decline]:
        """Returns the rules that the first transfer at fault breaks, in order. Sets the amount of an `up_to` transfer that passes.

        `seen` is the server's result. It counts only where the rules allow several outcomes.
        """
        for leg, transfer in enumerate(transfers):
            if wrong_target := _wrong_target(transfer) or self._early_refund(transfer):
                return [dataclasses.replace(wrong_target, leg=leg)]
        self._before = {key: dataclasses.replace(totals) for key, totals in self._totals.items()}
        asked = transfers[0].amount
        broken: list[Decline] = []
        for leg, transfer in enumerate(transfers):
            found = [dataclasses.replace(rule, leg=leg) for rule in self._broken_rules(transfer, seen)]
            broken += [rule for rule in found if rule.certain or _was_seen(rule, transfer, seen)]
            for side, key in transfer.sides:
                if account := self.world.account(key):
                    add_to_totals(account, self._totals_of(account), transfer, side)
        if not broken:
            return []
        transfers[0].amount, self._totals = asked, self._before
        broken.sort(key=lambda rule: (rule.leg, ORDER.index(rule.code)))
        if transfers[0].fields.get("amount_mode") == "up_to" and broken[0].code == "insufficient_funds" and seen.get("code") == "period_closed":
            return [rule for rule in broken if rule.code == "period_closed"] or broken  # A shard looks for room last.
        # A shard that is blocked by a transaction in doubt does not decline, so another broken rule may be named (docs/transactions.md, rule 2).
        if self._may_be_in_doubt and (broken[0].leg > 0 or broken[0].code not in _NEVER_BLOCKED):
            if named := [dataclasses.replace(rule, certain=False) for rule in broken if _was_seen(rule, transfers[rule.leg], seen)]:
                return named
        return [rule for rule in broken if rule.leg == broken[0].leg]

    def _left(self, least: int, most: int, amount: int) -> Matcher:
        """A decline says what would have fitted at best, which is more while something is in doubt."""
        return amount_between(max(0, least), max(most, amount - 1) if self._may_be_in_doubt else most)

    def _totals_of(self, account: Account) -> Totals:
        if account.key not in self._totals:
            self._totals[account.key] = dataclasses.replace(account.totals)
        return self._totals[account.key]

    def _visible(self, transfer: Transfer, key: AccountKey) -> Account | None:
        """A sandbox and another ledger do not see each other's accounts."""
        account = self.world.account(key)
        if account and key[0] != transfer.ledger and any(self.world.ledgers[name].is_sandbox for name in (key[0], transfer.ledger)):
            return None
        return account

    def _broken_rules(self, transfer: Transfer, seen: Json) -> Iterator[Decline]:
        if transfer.debit == transfer.credit:
            yield Decline("same_account")
        accounts = {}
        for side, key in transfer.sides:
            if account := self._visible(transfer, key):
                accounts[side] = account
            else:
                yield Decline(f"{side}_account_not_found", _at_fault(transfer, key))
        if len({account.asset for account in accounts.values()} | ({transfer.fields.get("asset")} - {None})) > 1:
            yield Decline("asset_mismatch")
        yield from self._account_states(transfer, accounts)
        if transfer.kind in ("post", "void"):
            yield from self._resolution(transfer)
        elif transfer.kind == "plan":
            if Date.fromisoformat(transfer.fields["execute_on"]) < self.world.today(transfer.debit[0]):
                yield Decline("day_is_over")
        else:
            yield from self._conditions(transfer)
            if transfer.fields.get("amount_mode") == "up_to":
                yield from self._reduce_to_what_fits(transfer, accounts, seen)
            yield from self._limits(transfer, accounts)
            yield from self._refund(transfer) if transfer.kind == "reverse" else self._spending(transfer, accounts)
        yield from self._periods(transfer)

    def _account_states(self, transfer: Transfer, accounts: dict[str, Account]) -> Iterator[Decline]:
        for side, account in accounts.items():
            if account.settings.status == "closed" and transfer.kind not in ("post", "void"):
                yield Decline("account_closed", _at_fault(transfer, account.key))
            if account.settings.frozen in (side + "s", "both") and transfer.kind not in ("void", "plan"):
                yield Decline("account_frozen", _at_fault(transfer, account.key))

    def _resolution(self, transfer: Transfer) -> Iterator[Decline]:
        target = transfer.follows
        assert target is not None
        if target.status == "expired":
            yield Decline("pending_expired")
        elif target.status not in ("pending", "planned"):
            if target.expired:  # It was captured in part, so both codes are true.
                yield Decline("pending_expired", certain=False)
            yield Decline("already_resolved")
        elif target.kind == "hold":
            if timeout := target.fields.get("timeout_seconds", 0) * SECOND:
                if self._received_at + CLOCK_SKEW >= target.transaction.sent_at + timeout:
                    late = self._sent_at - CLOCK_SKEW > (target.transaction.committed_at or 0) + timeout
                    yield Decline("pending_expired", certain=late and not target.captured)
                    if target.captured:
                        yield Decline("already_resolved", certain=late)
            if transfer.amount > target.remaining:
                yield Decline("amount_exceeds_pending")

    def _conditions(self, transfer: Transfer) -> Iterator[Decline]:
        for condition in transfer.fields.get("conditions", []):
            account = self.world.account((transfer.ledger, condition["account"]))
            if account is None:
                yield Decline("condition_failed")
                continue
            totals = self._totals_of(account)
            values = {"balance": account.balance(totals.debits, totals.credits), "available": account.available(totals)}
            for name, value in values.items():
                for bound, amount in condition.get(name, {}).items():
                    if not {"gte": operator.ge, "lte": operator.le}[bound](value, int(amount)):
                        yield Decline("condition_failed")

    def _reduce_to_what_fits(self, transfer: Transfer, accounts: dict[str, Account], seen: Json) -> Iterator[Decline]:
        rooms = [room(account.settings, self._totals_of(account), side) for side, account in accounts.items()]
        rooms += [_room_below_overflow(self._totals_of(account), side) for side, account in accounts.items()]
        transfer.amount = max(0, min([transfer.amount] + [left for left in rooms if left is not None]))
        if transfer.amount == 0:
            yield Decline("insufficient_funds")
            return
        allowances = [allowance for side, account in accounts.items() for allowance in self._allowances(account, side)]
        least = min([transfer.amount] + [allowance.least for allowance in allowances])
        most = min([transfer.amount] + [allowance.most for allowance in allowances])
        # If the spending limits leave nothing, one unit is asked for, and they decline it.
        transfer.amount = max(1, least, min(most, int(seen.get("amount", 0))))

    def _limits(self, transfer: Transfer, accounts: dict[str, Account]) -> Iterator[Decline]:
        for side, account in accounts.items():
            totals = self._totals_of(account)
            left = room(account.settings, totals, side)
            if left is not None and transfer.amount > left:
                details = {"rule": "overdraft", "limit": str(account.settings.overdraft), "left": self._left(left, left, transfer.amount)}
                yield Decline("insufficient_funds" if side == "debit" else "credit_limit_exceeded", _at_fault(transfer, account.key) | details)
            if transfer.amount > _room_below_overflow(totals, side):
                yield Decline("amount_overflow")

    def _allowances(self, account: Account, side: str) -> Iterator[Allowance]:
        """The limit for one payment applies to all legs of a transaction together."""
        spent = self._totals_of(account).spent
        for rule, limit in account.settings.spending.items() if side == account.spending_side else ():
            if rule == "payment":
                left = max(0, limit - (spent - self._before.get(account.key, account.totals).spent))
                yield Allowance(rule, limit, left, left)
            else:
                yield Allowance(rule, limit, max(0, limit - spent - account.spent_margin), max(0, limit - spent))

    def _spending(self, transfer: Transfer, accounts: dict[str, Account]) -> Iterator[Decline]:
        for side, account in accounts.items():
            for rule, limit, least, most in self._allowances(account, side):
                if transfer.amount <= least:
                    continue
                details = _at_fault(transfer, account.key) | {"rule": rule, "limit": str(limit)}
                if rule != "payment":
                    resets_at = self.world.calendar(account.key[0]).window(rule, self.world.now)[1]
                    details |= {"left": self._left(least, most, transfer.amount), "resets_at": format_time(resets_at)}
                yield Decline("spending_limit_exceeded", details, certain=transfer.amount > most)

    def _refund(self, refund: Transfer) -> Iterator[Decline]:
        payment = refund.follows
        assert payment is not None
        left = payment.refundable
        details = {"paid": str(payment.amount), "refunded": str(payment.amount - left), "refundable": str(left)}
        if left == 0 or (payment.refunds and not refund.is_partial_refund):
            yield Decline("already_reversed", details if any(part.is_partial_refund for part in (refund, *payment.refunds)) else {})
        elif refund.amount > left:
            yield Decline("refund_exceeds_payment", details)

    def _early_refund(self, refund: Transfer) -> Decline | None:
        payment = refund.follows if refund.kind == "reverse" and refund.is_dated else None
        early = payment is not None and any(self.world.day_of(refund, name) < self.world.day_of(payment, name) for name in refund.ledgers)
        return Decline("dated_before_payment") if early else None

    def _periods(self, transfer: Transfer) -> Iterator[Decline]:
        for name in sorted(transfer.ledgers) if transfer.is_dated else ():
            periods = self.world.ledgers[name].periods if name in self.world.ledgers else []
            if periods and self.world.day_of(transfer, name) <= periods[-1].through:
                yield Decline("period_closed", {"closed_through": str(periods[-1].through), "first_open": str(periods[-1].through + DAY)})


def _was_seen(rule: Decline, transfer: Transfer, seen: Json) -> bool:
    error = (seen.get("errors") or [{}])[0]
    if transfer.follows:
        return rule.code == seen.get("code") and error.get("transfer_id") in (None, transfer.follows.id)
    return rule.code == seen.get("code") and error.get("pointer") in (None, f"/transfers/{rule.leg}")


def _wrong_target(transfer: Transfer) -> Decline | None:
    """Whether there is anything to capture, void or refund is checked before all other rules."""
    target = transfer.follows
    if target is None or transfer.kind == "move":
        return None
    kinds = {"post": ("hold",), "void": ("hold", "plan"), "reverse": ("move", "post")}[transfer.kind]
    if target.kind in kinds and target.status != "refused":
        return None
    if transfer.kind != "reverse":
        return Decline("not_pending")
    return Decline("not_posted", {"posted_by": target.last_capture.id if target.last_capture else None})
