"""Decides whether a transaction is declined, and how it changes the totals of its accounts."""
import dataclasses
import itertools
import operator
from collections.abc import Iterator
from typing import NamedTuple

from patterns import Matcher, amount_between
from protocol import SECOND, Json, format_time
from reference import charts, flows, settlements
from reference.business_days import DAY, Date
from reference.state import CREDIT_LIMIT, DEBIT_LIMIT, Account, AccountKey, Decline, Settings, Totals, Transfer, World

TOTAL_MAX = 2**128 - 1
CLOCK_SKEW = SECOND  # How far a shard's time may be from the wall clock.

# The order of checks, from the schema `Refusal` of the contract.
ORDER = ["same_account", "debit_account_not_found", "credit_account_not_found", "asset_mismatch", "account_closed", "account_frozen",
         "not_pending", "pending_expired", "amount_exceeds_pending", "condition_failed", "insufficient_funds", "credit_limit_exceeded",
         "amount_overflow", "account_not_empty", "already_resolved", "already_reversed", "not_posted", "refund_exceeds_payment",
         "period_closed", "spending_limit_exceeded", "day_is_over", "dated_before_payment", "held_as_one", "unexpected_amount",
         "shares_exceed_amount", "already_settled"]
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


def _posted(transfer: Transfer) -> int:
    return transfer.amount if transfer.kind in ("move", "post", "reverse") else 0


def add_pending(totals: Totals, side: str, amount: int) -> None:
    if side == "debit":
        totals.debits_pending += amount
    else:
        totals.credits_pending += amount


def add_to_totals(account: Account, totals: Totals, transfer: Transfer, side: str) -> None:
    """For legs that are held as one, `flows.pending_changes` has the rest."""
    posted, pending = _posted(transfer), flows.hold_change(transfer)
    if side == "debit":
        totals.debits += posted
    else:
        totals.credits += posted
    add_pending(totals, side, 0 if transfer.as_one else pending)
    if side == account.spending_side and transfer.kind != "reverse" and not transfer.payment:
        totals.spent += _counted(transfer, posted, pending)


def _counted(transfer: Transfer, posted: int, pending: int) -> int:
    """What an advice takes from an ordinary hold stays counted. Nothing else of an advice counts, or is freed."""
    hold = transfer.follows
    if not transfer.is_exempt:
        return posted + pending
    return min(posted, hold.remaining) + pending if hold and "advice" not in hold.fields else 0


def net_credit(totals: Totals) -> int:
    return totals.credits - totals.debits - totals.debits_pending


def available_to_debit(totals: Totals) -> int:
    return max(0, net_credit(totals))


def debit_overdraft(account: Account) -> int:
    return account.settings.overdraft if account.settings.limit == DEBIT_LIMIT else 0


def _at_fault(transfer: Transfer, key: AccountKey) -> Json:
    return {"account": key[1], "account_ledger": None if key[0] == transfer.ledger else key[0]}


class Trial:
    """Runs transactions on a copy of the totals. It changes nothing in the world."""

    def __init__(self, world: World, sent_at: int, received_at: int) -> None:
        self.world = world
        self._sent_at, self._received_at = sent_at, received_at
        self._totals: dict[AccountKey, Totals] = {}
        self._before: dict[AccountKey, Totals] = {}  # The totals when the running transaction began.
        self._running: list[Transfer] = []
        self._over_limit: list[tuple[Transfer, str]] = []  # Its legs that do not fit after the earlier ones, with the side.
        self._opened: dict[AccountKey, tuple[Account, Transfer]] = {}  # By a first credit.
        self._settled: list[Transfer] = []  # The settlements that have passed.
        # A transaction over several shards is finished after its response, so it may still be in doubt at the next request.
        self._may_be_in_doubt = any(len(transfer.ledgers) > 1 or world.ledgers[transfer.ledger].created_with["placement"] == "spread"
                                    for transfer in world.transfers())

    def run(self, transfers: list[Transfer], seen: Json) -> list[Decline]:
        """Returns the rules that the first transfer at fault breaks, in order. Sets the amount of an `up_to` transfer or a settlement.

        `seen` is the server's result. It counts only where the rules allow several outcomes.
        """
        for leg, transfer in enumerate(transfers):
            if wrong_target := self.wrong_at_once(transfer):
                return [dataclasses.replace(wrong_target, leg=leg)]
        self._before = {key: dataclasses.replace(totals) for key, totals in self._totals.items()}
        self._running, self._over_limit = transfers, []
        asked, opened_before = transfers[0].amount, dict(self._opened)
        broken: list[Decline] = []
        for leg, transfer in enumerate(transfers):
            if self._account(transfer.credit) is None and (opened := charts.opened_by_credit(self.world, transfer.credit)):
                self._opened[transfer.credit] = opened, transfer
            found = [dataclasses.replace(rule, leg=leg) for rule in self._broken_rules(transfer, seen)]
            broken += [rule for rule in found if rule.certain or _was_seen(rule, transfer, seen)]
            for side, key in transfer.sides:
                if account := self._account(key):
                    add_to_totals(account, self._totals_of(account), transfer, side)
        broken = [rule for rule in broken if not self._lowers_debt(rule)] + list(self._nets(transfers))
        if not broken:
            if transfers[0].settlement:
                self._settled.append(transfers[0])
                transfers[0].kind = transfers[0].kind if transfers[0].amount else "move"  # There is no hold of 0.
            return []
        transfers[0].amount, self._totals, self._opened = asked, self._before, opened_before
        if transfers[0].as_one or transfers[0].transaction.is_derived:  # Nets are checked last on each shard, so any rule may be named.
            return [dataclasses.replace(rule, certain=False) for rule in broken]
        broken.sort(key=lambda rule: (rule.leg, ORDER.index(rule.code)))
        if transfers[0].fields.get("amount_mode") == "up_to" and broken[0].code == "insufficient_funds" and seen.get("code") == "period_closed":
            return [rule for rule in broken if rule.code == "period_closed"] or broken  # A shard looks for room last.
        # A shard that is blocked by a transaction in doubt does not decline, so another broken rule may be named
        # (docs/internals/transactions.md, rule 2).
        if self._may_be_in_doubt and (broken[0].leg > 0 or broken[0].code not in _NEVER_BLOCKED):
            if named := [dataclasses.replace(rule, certain=False) for rule in broken if _was_seen(rule, transfers[rule.leg], seen)]:
                return named
        return [rule for rule in broken if rule.leg == broken[0].leg]

    def wrong_at_once(self, transfer: Transfer) -> Decline | None:
        """What is checked before any account."""
        return _wrong_target(self.world, transfer) or self._early_refund(transfer)

    def _lowers_debt(self, rule: Decline) -> bool:
        """An account that is beyond its limit declines no transaction that leaves it more room."""
        side = "debit" if rule.code == "insufficient_funds" else "credit"
        account = self._account(dict(self._running[rule.leg].sides)[side])
        if rule.details.get("rule") != "overdraft" or account is None:
            return False
        before = room(account.settings, self._before.get(account.key, account.totals), side) or 0
        return before < min(0, room(account.settings, self._totals_of(account), side) or 0)

    def _nets(self, transfers: list[Transfer]) -> Iterator[Decline]:
        for key, side, amount in flows.pending_changes(transfers):
            if changed := self._account(key):
                add_pending(self._totals_of(changed), side, amount)
        if "force" in transfers[0].fields or not flows.is_checked_on_net(self.world, transfers):
            return
        accounts = dict.fromkeys(filter(None, (self._account(key) for transfer in transfers for _, key in transfer.sides)))
        for account, side in itertools.product(accounts, ("debit", "credit")):
            before = room(account.settings, self._before.get(account.key, account.totals), side)
            if before is not None and (room(account.settings, self._totals_of(account), side) or 0) < min(0, before):
                legs = [n for n, transfer in enumerate(transfers) if (side, account.key) in transfer.sides]
                if not transfers[0].as_one:  # A refund names the first leg that does not fit.
                    legs = [n for n in legs if (transfers[n], side) in self._over_limit]
                legs += [n for n, transfer in enumerate(transfers) if account.key in (transfer.debit, transfer.credit)]
                yield Decline("insufficient_funds" if side == "debit" else "credit_limit_exceeded", _at_fault(transfers[0], account.key), legs[0])

    def _left(self, least: int, most: int, amount: int) -> Matcher:
        """A decline says what would have fitted at best, which is more while something is in doubt."""
        return amount_between(max(0, least), max(0, most, amount - 1 if self._may_be_in_doubt else 0))

    def _account(self, key: AccountKey) -> Account | None:
        return self._opened[key][0] if key in self._opened else self.world.account(key)

    def _totals_of(self, account: Account) -> Totals:
        if account.key not in self._totals:
            self._totals[account.key] = dataclasses.replace(account.totals)
        return self._totals[account.key]

    def _visible(self, transfer: Transfer, key: AccountKey) -> Account | None:
        """A sandbox and another ledger do not see each other's accounts."""
        account = self._account(key)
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
        if transfer.kind in ("post", "void", "adjust"):
            yield from self._resolution(transfer)
            if (more := _increase(transfer)) > 0:
                yield from self._source(transfer, accounts, more)
                yield from self._limits(transfer, accounts, more)
                yield from self._spending(transfer, accounts, more)
        elif transfer.kind == "plan":
            if Date.fromisoformat(transfer.fields["execute_on"]) < self.world.today(transfer.debit[0]):
                yield Decline("day_is_over")
        else:
            yield from self._conditions(transfer)
            if transfer.fields.get("amount_mode") == "up_to":
                yield from self._reduce_to_what_fits(transfer, accounts, seen)
            if transfer.settles and "debit" in accounts:
                yield from self._settle(transfer, accounts["debit"])
            if transfer.amount or not transfer.settles:
                yield from self._limits(transfer, accounts, transfer.amount)
                yield from self._refund(transfer) if transfer.is_refund else self._spending(transfer, accounts, transfer.amount)
        yield from self._periods(transfer)
        payment = None if "over_refund" in transfer.fields else transfer.dated_by
        if payment and is_before_undoing(self.world, transfer) and transfer.amount > payment.refundable_earlier:
            yield Decline("dated_before_payment")

    def _source(self, transfer: Transfer, accounts: dict[str, Account], more: int) -> Iterator[Decline]:
        """A request for one leg draws only from that leg's source."""
        hold = transfer.follows
        if hold and hold.source and not transfer.transaction.is_derived:
            has_overdraft = hold.source.reach == "overdraft" and debit_overdraft(accounts["debit"]) > 0  # Then its own limit declines.
            is_unbounded = has_overdraft or hold.source.reach == "unlimited" or "force" in transfer.fields
            is_short = more > available_to_debit(self._totals_of(accounts["debit"])) and not is_unbounded
            if is_short or hold.within_max(hold.remaining, more) < more:
                yield Decline("insufficient_funds", _at_fault(transfer, hold.debit))

    def _account_states(self, transfer: Transfer, accounts: dict[str, Account]) -> Iterator[Decline]:
        for side, account in accounts.items():
            if account.settings.status == "closed" and (transfer.kind not in ("post", "void", "adjust") or transfer.reopens or transfer.is_late):
                yield Decline("account_closed", _at_fault(transfer, account.key))
            moves = _increase(transfer) > 0 if transfer.kind == "adjust" else transfer.kind not in ("void", "plan")
            if account.settings.frozen in (side + "s", "both") and moves and "advice" not in transfer.fields:
                yield Decline("account_frozen", _at_fault(transfer, account.key))

    def _resolution(self, transfer: Transfer) -> Iterator[Decline]:
        target = transfer.follows
        assert target is not None
        if transfer.reopens:
            return
        if transfer.is_late:
            yield from _wrong_change(transfer, target)
        elif target.status == "expired":
            yield Decline("pending_expired")
        elif target.status not in ("pending", "planned"):
            if target.expired:  # It was captured in part, so both codes are true.
                yield Decline("pending_expired", certain=False)
            yield Decline("already_resolved")
        elif target.kind == "hold":
            if (timeout := target.timeout_seconds * SECOND) and not self.world.timers_paused:
                timed = (target.timed_by or target).transaction
                if self._received_at + CLOCK_SKEW >= timed.sent_at + timeout:
                    late = self._sent_at - CLOCK_SKEW > (timed.committed_at or 0) + timeout
                    yield Decline("pending_expired", certain=late and not target.captured)
                    if target.captured:
                        yield Decline("already_resolved", certain=late)
            yield from _wrong_change(transfer, target)

    def _conditions(self, transfer: Transfer) -> Iterator[Decline]:
        for condition in transfer.fields.get("conditions", []):
            account = self._account((transfer.ledger, condition["account"]))
            if account is None or self._opened.get(account.key) == (account, transfer):  # Conditions come before the transfer's own credit.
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
        if "min_balance" in transfer.fields and "debit" in accounts:
            rooms.append(available_to_debit(self._totals_of(accounts["debit"])) - int(transfer.fields["min_balance"]))
        transfer.amount = max(0, min([transfer.amount] + [left for left in rooms if left is not None]))
        if transfer.amount == 0:
            # If an account is beyond its limit, the decline may name that limit instead.
            yield Decline("insufficient_funds", certain=all(left is None or left >= 0 for left in rooms[:len(accounts)]))
            return
        allowances = [allowance for side, account in accounts.items() for allowance in self._allowances(account, side)]
        least = min([transfer.amount] + [allowance.least for allowance in allowances])
        most = min([transfer.amount] + [allowance.most for allowance in allowances])
        # If the spending limits leave nothing, one unit is asked for, and they decline it.
        transfer.amount = max(1, least, min(most, int(seen.get("amount", 0))))

    def _settle(self, transfer: Transfer, account: Account) -> Iterator[Decline]:
        earlier = settlements.booked(self.world, account) + [other for other in self._settled if other.debit == account.key]
        if earlier and settlements.until_of(transfer) <= settlements.until_of(earlier[-1]):
            transfer.amount = 0
            yield Decline("already_settled")
        else:
            available = available_to_debit(self._totals_of(account))
            transfer.amount, transfer.settlement = settlements.evaluate(self.world, account, earlier, transfer, available)
            settlements.add_fee_leg(transfer)

    def _limits(self, transfer: Transfer, accounts: dict[str, Account], amount: int) -> Iterator[Decline]:
        for side, account in accounts.items():
            totals = self._totals_of(account)
            left = room(account.settings, totals, side)
            if left is not None and amount > left and flows.is_checked_on_net(self.world, self._running):
                self._over_limit.append((transfer, side))
            elif left is not None and amount > left and "force" not in transfer.fields:
                details = {"rule": "overdraft", "limit": str(account.settings.overdraft), "left": self._left(left, left, amount)}
                yield Decline("insufficient_funds" if side == "debit" else "credit_limit_exceeded", _at_fault(transfer, account.key) | details)
            if amount > _room_below_overflow(totals, side):
                yield Decline("amount_overflow")

    def _allowances(self, account: Account, side: str) -> Iterator[Allowance]:
        """The limit for one payment applies to all legs of a transaction together."""
        spent = self._totals_of(account).spent
        for rule, limit in account.settings.spending.items() if side == account.spending_side else ():
            if rule == "payment":
                covered = sum(amount for hold, amount in _before_increase(self._running).items() if (side, account.key) in hold.sides)
                left = max(0, limit - covered - (spent - self._before.get(account.key, account.totals).spent))
                yield Allowance(rule, limit, left, left)
            else:
                yield Allowance(rule, limit, max(0, limit - spent - account.spent_margin), max(0, limit - spent))

    def _spending(self, transfer: Transfer, accounts: dict[str, Account], amount: int) -> Iterator[Decline]:
        for side, account in accounts.items():
            for rule, limit, least, most in self._allowances(account, side):
                if amount <= least or "force" in transfer.fields or "advice" in transfer.fields:
                    continue
                details = _at_fault(transfer, account.key) | {"rule": rule, "limit": str(limit)}
                if rule != "payment":
                    resets_at = self.world.calendar(account.key[0]).window(rule, self.world.now)[1]
                    details |= {"left": self._left(least, most, amount), "resets_at": format_time(resets_at)}
                yield Decline("spending_limit_exceeded", details, certain=amount > most)

    def _refund(self, refund: Transfer) -> Iterator[Decline]:
        payment = refund.follows
        assert payment is not None
        if "over_refund" in refund.fields:
            return
        left = payment.refundable
        details = {"paid": str(payment.amount), "refunded": str(payment.refunded), "refundable": str(left)}
        if left == 0 or (payment.refunded and not refund.counts_parts):
            yield Decline("already_reversed", details if refund.counts_parts or payment.shows_sums else {})
        elif refund.amount > left:
            yield Decline("refund_exceeds_payment", details)

    def _early_refund(self, refund: Transfer) -> Decline | None:
        payment = refund.dated_by if refund.is_dated else None
        return Decline("dated_before_payment") if payment and self.world.is_earlier(refund, payment) else None

    def _periods(self, transfer: Transfer) -> Iterator[Decline]:
        for name in sorted(transfer.ledgers) if transfer.is_dated else ():
            periods = self.world.ledgers[name].periods if name in self.world.ledgers else []
            if periods and self.world.day_of(transfer, name) <= periods[-1].through:
                yield Decline("period_closed", {"closed_through": str(periods[-1].through), "first_open": str(periods[-1].through + DAY)})


def _wrong_change(transfer: Transfer, hold: Transfer) -> Iterator[Decline]:
    if transfer.as_one != hold.as_one:
        yield Decline("held_as_one")
    elif int(transfer.fields.get("expected_amount", hold.remaining)) != hold.remaining:
        yield Decline("unexpected_amount")
    elif transfer.kind == "post" and transfer.amount > hold.uncaptured and "over_capture" not in transfer.fields:
        yield Decline("amount_exceeds_pending")


def is_before_undoing(world: World, refund: Transfer) -> bool:
    """A pending refund moves no money, so only the date of its capture counts."""
    payment = refund.dated_by if refund.type == "refund" else None
    return payment is not None and any(world.is_earlier(refund, undoing) for undoing in payment.undoings)


def _before_increase(changes: list[Transfer]) -> flows.Amounts:
    """What each hold of the payment that is being changed has captured and keeps, without the increases."""
    kept = {one.follows: 0 if one.kind == "void" else one.follows.remaining if one.fields.get("final") is False
            else min(one.amount or one.follows.remaining, one.follows.remaining)
            for one in changes if one.follows and one.kind in ("post", "adjust", "void")}
    holds = next(iter(kept)).transaction.legs if kept and changes[0].transaction.is_derived else list(kept)
    return {hold: hold.captured + kept.get(hold, hold.remaining) for hold in holds}


def _increase(transfer: Transfer) -> int:
    """What an adjustment, or a capture with `over_capture`, takes beyond its open hold. A hold that has ended covers nothing."""
    hold = transfer.follows
    may_exceed = transfer.kind == "adjust" or "over_capture" in transfer.fields
    if hold and transfer.is_late:
        return 0 if any(_wrong_change(transfer, hold)) else transfer.amount
    if hold is None or (hold.status != "pending" and not transfer.reopens) or not may_exceed or transfer.as_one != hold.as_one:
        return 0
    return 0 if int(transfer.fields.get("expected_amount", hold.remaining)) != hold.remaining else transfer.amount - hold.remaining


def _was_seen(rule: Decline, transfer: Transfer, seen: Json) -> bool:
    error = (seen.get("errors") or [{}])[0]
    if transfer.follows:
        return rule.code == seen.get("code") and error.get("transfer_id") in (None, transfer.follows.id)
    return rule.code == seen.get("code") and error.get("pointer") in (None, "/transfers", f"/transfers/{rule.leg}")


def _wrong_target(world: World, transfer: Transfer) -> Decline | None:
    """Whether there is anything to capture, void or refund is checked before all other rules."""
    target = transfer.follows
    if target is None or transfer.kind == "move":
        return None
    kinds = ("move", "post") if transfer.is_refund else ("hold", "plan") if transfer.kind == "void" else ("hold",)
    undoes = transfer.is_refund and target.can_be_undone and world.has_orders
    if (target.kind in kinds or undoes) and target.status != "refused" and not (target.settles and target.amount == 0):
        return None
    if not transfer.is_refund:
        return Decline("not_pending")
    return Decline("not_posted", {"posted_by": target.posted_by})
