"""Everything that the model remembers."""
import dataclasses
from collections.abc import Iterable, Iterator
from typing import Any

from protocol import Json, parse_time
from reference.business_days import Calendar, Date

AccountKey = tuple[str, str]  # The ledger and the account's id.

DEBIT_LIMIT = "debits_must_not_exceed_credits"
CREDIT_LIMIT = "credits_must_not_exceed_debits"
# A transaction has the first of these types that any of its legs has.
TRANSFER_TYPES = ("refund_reversal", "refund", "capture", "payment", "hold", "adjustment", "expiry", "void", "scheduled", "scheduled_void")
NO_SEARCH: Json = {"metadata": [], "reference": False, "amount": False, "refused": False}


@dataclasses.dataclass
class Totals:
    debits: int = 0
    credits: int = 0
    debits_pending: int = 0
    credits_pending: int = 0
    spent: int = 0  # A history lies within one business day, so one sum serves the day and the month.


@dataclasses.dataclass
class Settings:
    """What PATCH can change on an account."""

    limit: str = "none"
    overdraft: int = 0
    metadata: Json = dataclasses.field(default_factory=dict)
    frozen: str = "none"
    status: str = "open"
    spending: dict[str, int] = dataclasses.field(default_factory=dict)
    low_balance: int | None = None
    subject: str | None = None
    personal: Json | None = None


@dataclasses.dataclass(eq=False)
class Account:
    key: AccountKey
    asset: str
    normal_side: str
    settings: Settings
    opened_with: Settings
    created_at: int = 0
    version: int = 1
    totals: Totals = dataclasses.field(default_factory=Totals)
    spent_margin: int = 0  # How much more than `totals.spent` a recounted window may hold (docs/internals/corrections.md, rule 12).
    may_exceed_limit: bool = False  # A statement line may, after a forced transfer.
    postings: "list[Posting]" = dataclasses.field(default_factory=list)

    def balance(self, debits: int, credits: int) -> int:
        return debits - credits if self.normal_side == "debit" else credits - debits

    def available(self, totals: Totals) -> int:
        held = totals.credits_pending if self.normal_side == "debit" else totals.debits_pending
        return self.balance(totals.debits, totals.credits) - held

    @property
    def spending_side(self) -> str:
        return "credit" if self.normal_side == "debit" else "debit"


@dataclasses.dataclass
class Decline:
    code: str
    details: Json = dataclasses.field(default_factory=dict)  # A pattern for the members of `RefusalFigures`.
    leg: int = 0
    certain: bool = True  # False where the rules allow both outcomes.


@dataclasses.dataclass(frozen=True)
class Source:
    share: int  # The position of its leg in the request.
    rank: int  # Its position among the sources of that leg.
    max: int | None
    reach: str = "balance"  # Or `overdraft`, or `unlimited`.


@dataclasses.dataclass
class Settlement:
    previous: "Transfer | None"
    sums: dict[str, int]  # By the names that the response has.
    failed: dict[str, int]  # What came back since the previous settlement, by the id of the payout.


@dataclasses.dataclass(eq=False)
class Transfer:
    ledger: str  # The ledger that owns the id.
    kind: str  # move, hold, post, void, expire, reverse, plan or adjust
    debit: AccountKey
    credit: AccountKey
    amount: int
    fields: Json  # The request's fields in normal form.
    follows: "Transfer | None" = None  # For the payment of a scheduled transfer, that scheduled transfer.
    transaction: "Transaction" = dataclasses.field(init=False, repr=False)
    status: str = "posted"
    resolved_by: "Transfer | None" = None
    captures: "list[Transfer]" = dataclasses.field(default_factory=list)
    captured: int = 0
    expired: bool = False  # A hold that was captured in part stays `posted` when the rest expires.
    remaining: int = 0
    refunds: "list[Transfer]" = dataclasses.field(default_factory=list)
    last_decline: str | None = None  # Of a scheduled transfer.
    inherits_date: bool = False  # Of a refund whose date in `fields` is that of its payment.
    as_one: bool = False  # Of a leg that is held as one with others, and of what changes it.
    payment: "Transfer | None" = None  # What a pending refund or an undone refund belongs to; also of what resolves the pending refund.
    refunded: int = 0
    last_refund: "Transfer | None" = None  # The last transfer that changed `refunded`.
    counts_parts: bool = False  # Of a refund that makes its payment show the refunded amount.
    shows_sums: bool = False  # Of that payment.
    timed_by: "Transfer | None" = None  # The adjustment that gave a hold its timeout.
    held: int = 0  # Of a hold: captured and remaining, as of its last adjustment.
    as_if_open: bool = False  # Of a hold that has ended, while an advice on its order is computed (late_captures.py).
    source: Source | None = None
    undoings: "list[Transfer]" = dataclasses.field(default_factory=list)  # Of the refunds of a payment.
    refundable_earlier: int = 0  # What is left for refunds that are dated before one of those.
    settlement: Settlement | None = None
    position: int = 0  # Of its leg in the request, if its transaction has `terms`.
    unbooked: bool = False  # Of a leg of 0, and of what follows it.
    replaces: AccountKey | None = None  # Of a refund with `paid_by`: the account that would have paid.
    replaces_recipient: AccountKey | None = None  # Likewise, the account that would have received it.

    @property
    def type(self) -> str:
        if self.payment and self.kind in ("post", "reverse"):
            return "refund" if self.kind == "post" else "refund_reversal"
        if self.kind == "void" and self.follows and self.follows.kind == "plan":
            return "scheduled_void"
        return {"move": "payment", "post": "capture", "reverse": "refund", "adjust": "adjustment", "expire": "expiry",
                "plan": "scheduled"}.get(self.kind, self.kind)

    @property
    def name(self) -> str | None:
        """The API promises it for captures, voids, adjustments and refunds. An expiry has it only if the whole order expires."""
        return None if self.kind == "expire" and not self.as_one else (self.original or self).fields.get("name")

    @property
    def paid_for(self) -> AccountKey | None:
        return self.replaces or (self.follows and self.follows.paid_for)

    @property
    def received_for(self) -> AccountKey | None:
        return self.replaces_recipient or (self.follows and self.follows.received_for)

    @property
    def customer(self) -> str | None:
        """`pays`, `receives` or `none`, if it is a leg of a declared order or follows one."""
        return (self.original or self).fields.get("customer")

    @property
    def settles(self) -> bool:
        return self.fields.get("amount_mode") == "settle"

    @property
    def payout(self) -> "Transfer | None":
        """The settlement that it is, is the fee of, or follows."""
        first = (self.original or self).transaction.transfers[0]
        return first if first.settles else None

    @property
    def can_be_held(self) -> bool:
        """Whether a request for its open order can raise this hold. One that was voided on its own, or has expired, stays ended."""
        last = self.resolved_by
        return self.as_if_open or not (self.expired or (last and last.kind == "void" and not last.transaction.is_derived))

    @property
    def repeated_fields(self) -> Json:
        """What follows a leg of 0 repeats these, because no stored transfer has them."""
        return {name: value for name, value in self.fields.items() if self.unbooked and name in ("code", "reference")}

    @property
    def has_ended(self) -> bool:
        """Of a hold. A standby leg that was never needed has not begun."""
        return self.kind == "hold" and self.status != "pending" and (self.resolved_by is not None or self.expired)

    @property
    def allows_late_capture(self) -> bool:
        return self.kind == "hold" and self.payment is None and self.payout is None

    @property
    def uncaptured(self) -> int:
        """What captures of a hold may still take."""
        return max(0, self.held - self.captured) if self.has_ended else self.remaining

    @property
    def is_late(self) -> bool:
        """Before it is booked: whether it is an advice that captures a hold which has ended."""
        hold = self.follows
        return bool(hold and self.kind == "post" and "advice" in self.fields and hold.has_ended and hold.allows_late_capture)

    @property
    def is_exempt(self) -> bool:
        """No spending limit counts it: it is an advice, or it changes a hold that is one."""
        hold = self.follows if self.kind in ("post", "void", "adjust", "expire") else None
        return "advice" in self.fields or bool(hold and "advice" in hold.fields)

    @property
    def reopens(self) -> bool:
        """Before it is booked: whether it raises a leg of an open order that holds nothing."""
        hold, may_raise = self.follows, self.kind == "adjust" or "over_capture" in self.fields
        return bool(hold and may_raise and self.transaction.is_derived and hold.remaining == 0 and hold.can_be_held and not self.is_late)

    def within_max(self, held: int, more: int) -> int:
        """How much of `more` the `max` of its source allows on top of `held`."""
        return min(more, self.source.max - self.captured - held) if self.source and self.source.max is not None else more

    @property
    def posted_by(self) -> str | None:
        """The latest capture of a hold, or the payment of a scheduled transfer."""
        payment = self.resolved_by if self.status == "executed" else self.last_capture
        return payment.id if payment else None

    @property
    def last_capture(self) -> "Transfer | None":
        return self.captures[-1] if self.captures else None

    @property
    def timeout_seconds(self) -> int:
        return int((self.timed_by or self).fields.get("timeout_seconds", 0))

    @property
    def is_refund(self) -> bool:
        """A refund or a pending refund; also the refund of a refund."""
        return self.kind == "reverse" or (self.kind == "hold" and self.payment is not None)

    @property
    def dated_by(self) -> "Transfer | None":
        """The payment before which a refund, or the capture of a pending one, cannot be dated."""
        return self.follows if self.is_refund else self.payment if self.kind == "post" else None

    @property
    def can_be_undone(self) -> bool:
        return (self.kind, self.payment is None) in (("reverse", True), ("post", False))

    @property
    def original(self) -> "Transfer | None":
        earlier = None if self.kind == "move" else self.follows
        return earlier and (earlier.original or earlier)

    @property
    def id(self) -> str | None:
        owner = self.transaction
        return owner.id if owner.id is None or owner.transfers == [self] else f"{owner.id}~{(owner.transfers + owner.standby).index(self)}"

    @property
    def ledgers(self) -> set[str]:
        return {self.ledger, self.debit[0], self.credit[0]}

    @property
    def sides(self) -> tuple[tuple[str, AccountKey], ...]:
        return ("debit", self.debit), ("credit", self.credit)

    @property
    def refundable(self) -> int:
        return max(0, self.amount - self.refunded)

    @property
    def is_partial_refund(self) -> bool:
        return self.is_refund and ("amount" in self.fields or "rest" in self.fields or "pending" in self.fields)

    @property
    def is_dated(self) -> bool:
        return "effective_date" in self.fields or "effective_at" in self.fields


def type_of(legs: Iterable[Transfer]) -> str:
    return min((leg.type for leg in legs), key=TRANSFER_TYPES.index)


@dataclasses.dataclass(eq=False)
class Transaction:
    """The outcome that is stored under an id. A cancelled id has no transfers."""

    ledger: str
    id: str | None  # None where the server generated an id and did not return it.
    content: Any  # Two requests are the same if these are equal.
    transfers: list[Transfer]
    decline: Decline | None = None
    keeps_details: bool = False
    committed_at: int | None = None
    sent_at: int = 0
    step: int = 0  # Transactions of one step ran concurrently.
    annotations: list[Json] = dataclasses.field(default_factory=list)  # Every version.
    is_derived: bool = False  # The server computed its transfers from the state.
    standby: list[Transfer] = dataclasses.field(default_factory=list)  # A hold of 0 for each leg or source that paid nothing.
    terms: list[Json] = dataclasses.field(default_factory=list)  # The legs of its request, if they have sources, names or shares.
    changed_by_leg: bool = False  # A request by leg, or an expiry, may have taken its holds away from their shares.
    order: "Transaction | None" = None  # What a derived capture, void, adjustment or refund acts on.

    def __post_init__(self) -> None:
        for transfer in self.transfers + self.standby:
            transfer.transaction = self

    @property
    def legs(self) -> list[Transfer]:
        """Its transfers, and the standby legs that have been needed."""
        return self.transfers + [leg for leg in self.standby if leg.resolved_by or leg.expired]

    @property
    def follows(self) -> "Transaction | None":
        first = self.transfers[0]
        return self.order or (first.follows.transaction if first.follows and first.kind != "move" else None)


@dataclasses.dataclass
class Posting:
    transfer: Transfer
    side: str
    settings: Settings  # Of the account at that time.

    @property
    def committed_at(self) -> int:
        return self.transfer.transaction.committed_at or 0


@dataclasses.dataclass
class Notice:
    """An event that is not a transaction."""

    type: str
    ledger: str
    step: int
    accounts: tuple[AccountKey, ...]
    pattern: Json
    certain: bool = True
    owner: str | None = None  # The ledger of the transaction that caused it.


@dataclasses.dataclass
class Period:
    start: Date | None
    through: Date
    ends_at: int
    report_sha256: str | None


@dataclasses.dataclass
class Webhook:
    fields: Json
    step: int
    has_ended: bool = False


@dataclasses.dataclass(eq=False)
class Ledger:
    id: str
    created_with: Json
    calendar: Calendar
    search: Json
    shard: int | None = None  # If the request named it.
    generation: int = 1
    status: str = "active"  # Or `suspended`, or `deleted`.
    erase_at: str | None = None  # Of its last deletion.
    accounts: dict[str, Account] = dataclasses.field(default_factory=dict)
    transactions: dict[str, Transaction] = dataclasses.field(default_factory=dict)
    periods: list[Period] = dataclasses.field(default_factory=list)
    webhooks: dict[str, Webhook] = dataclasses.field(default_factory=dict)
    # `active`, `forgotten`, or `unknown` if only a request that stored nothing could have created the key.
    subjects: dict[str, str] = dataclasses.field(default_factory=dict)
    charts: list[Json] = dataclasses.field(default_factory=list)  # Every version, with defaults.

    @property
    def chart(self) -> Json:
        return self.charts[-1] if self.charts else {"strict": False, "classes": []}

    @property
    def is_sandbox(self) -> bool:
        return bool(self.created_with["sandbox"])

    def transfer(self, transfer_id: str) -> Transfer | None:
        transaction = self.transactions.get(transfer_id.partition("~")[0])
        return next((t for t in transaction.legs if t.id == transfer_id), None) if transaction else None


@dataclasses.dataclass
class World:
    now: int  # When the history began. No business day begins or ends while it runs.
    has_orders: bool = True  # False for a release before format level 8.
    timers_paused: bool = False
    step: int = 0
    ledgers: dict[str, Ledger] = dataclasses.field(default_factory=dict)
    journal: list[Transaction] = dataclasses.field(default_factory=list)
    notices: list[Notice] = dataclasses.field(default_factory=list)

    def account(self, key: AccountKey) -> Account | None:
        return self.ledgers[key[0]].accounts.get(key[1]) if key[0] in self.ledgers else None

    def accounts(self) -> Iterator[Account]:
        return (account for ledger in self.ledgers.values() for account in ledger.accounts.values())

    def transfers(self) -> Iterator[Transfer]:
        return (transfer for transaction in self.journal for transfer in transaction.legs)

    def calendar(self, ledger: str) -> Calendar:
        return self.ledgers[ledger].calendar if ledger in self.ledgers else Calendar()

    def today(self, ledger: str) -> Date:
        return self.calendar(ledger).day_of(self.now)

    def is_earlier(self, transfer: Transfer, other: Transfer) -> bool:
        """Whether its business day is before that of the other, in any of its ledgers."""
        return any(self.day_of(transfer, name) < self.day_of(other, name) for name in transfer.ledgers)

    def day_of(self, transfer: Transfer, ledger: str) -> Date:
        """The transfer's business day in a ledger."""
        named = transfer.fields.get("effective_date") or transfer.fields.get("execute_on")
        if named:
            return Date.fromisoformat(named)
        at = transfer.fields.get("effective_at")
        return self.calendar(ledger).day_of(parse_time(at) if at else self.now)
