# Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
"""The objects in requests. Amounts are integers in minor units."""
import datetime as dt
from collections.abc import Mapping, Sequence
from typing import Any, Literal, Required, TypedDict

from ._codec import Amount


class SpendingParams(TypedDict, total=False):
    """Limits how much payments and new holds can reduce the balance."""
    payment: Amount | None
    """The limit on the sum of the account's transfers in one transaction."""
    day: Amount | None
    month: Amount | None


class AccountChange(TypedDict, total=False):
    """Omitted fields keep their values."""
    limit: Literal["none", "debits_must_not_exceed_credits", "credits_must_not_exceed_debits"]
    overdraft: Amount
    """The amount by which the account can exceed its `limit`."""
    frozen: Literal["none", "debits", "credits", "both"]
    """Blocks transfers, holds and captures that debit the account, credit it, or both."""
    status: Literal["open", "closed"]
    """To be closed, the account must have no balance, no hold and no open scheduled transfer."""
    metadata: Mapping[str, Any] | None
    """Merged into the existing metadata (RFC 7396)."""
    spending: SpendingParams | None
    """Limits how much payments and new holds can reduce the balance."""
    low_balance: Amount | None
    """The ledger emits a `balance_low` event when the balance falls below this amount."""
    subject: str | None
    """Personal data is encrypted for its subject."""
    personal: Mapping[str, Any]
    """Personal data of up to 2,048 bytes."""


class ApprovalRulesRequest(TypedDict, total=False):
    amounts: Mapping[str, Amount]
    """A threshold for each asset."""
    periods: bool
    """Whether closing a period needs approval."""
    chart: bool
    """Whether changing the chart of accounts needs approval."""


class ApproveRequest(TypedDict, total=False):
    digest: Required[str]
    """The `digest` of the approval that you reviewed."""
    remark: str | None
    """Free text of up to 255 bytes."""


class BackupReport(TypedDict, total=False):
    age_seconds: Required[int]
    trouble: str
    history_changed: bool
    """True if the cluster no longer has entries that the writer has copied."""


class BlockedTokensParams(TypedDict, total=False):
    issuer: Required[str]
    """The `iss` value of an issuer in the node's configuration file."""
    claim: Required[Literal["sub", "client_id", "jti"]]
    value: Required[str]
    until: dt.datetime | None
    """When the block ends."""


class ClosePeriodRequest(TypedDict, total=False):
    through: Required[dt.date]
    """The last day of the period."""


class SearchRulesParams(TypedDict, total=False):
    """The fields by which you can search transfers and accounts."""
    metadata: Sequence[str]
    """The names of the searchable metadata fields."""
    reference: bool
    """Enables search by word prefixes of the reference."""
    amount: bool
    refused: bool
    """Makes declined transfers searchable, stores their details, and emits events for them."""


class CreateLedgerRequest(TypedDict, total=False):
    id: str
    """Required unless the `Idempotency-Key` header gives it."""
    metadata: Mapping[str, Any]
    """Your own JSON object of up to 4 KiB. It is stored as you sent it."""
    placement: Literal["together", "spread"] | None
    """Cannot be changed later."""
    shard: int | None
    """The shard of a `together` ledger or a sandbox, counted from 0."""
    sandbox: bool
    """Creates a test ledger without real money."""
    time_zone: str
    """An IANA time zone name."""
    day_ends: str
    """The cut-off: the local time at which a business day ends."""
    search: SearchRulesParams | None
    """The fields by which you can search transfers and accounts."""


class Decision(TypedDict, total=False):
    action: Required[Literal["match", "explain", "reject", "reopen"]]
    """`match` requires equal sums."""
    there: Sequence[str]
    """Statement lines, identified by `name`, or by `line` if they have no name."""
    here: Sequence[str]
    """Transfer ids."""
    why: str


class Decisions(TypedDict, total=False):
    decisions: Required[Sequence[Decision]]


class DeclineRequest(TypedDict, total=False):
    digest: str
    """SHA-256 in hexadecimal."""
    remark: str | None
    """Free text of up to 255 bytes, which the requester sees."""


class DrillReport(TypedDict, total=False):
    passed: Required[bool]
    summary: str
    """Free text of up to 255 bytes."""
    request: str
    """An idempotency key."""
    if_version: int
    """Returns 412 unless the cluster's `version` has this value."""


class EmptySandboxRequest(TypedDict, total=False):
    generation: int
    """The generation to end, from the ledger's `generation` field."""


class FormatLevelRequest(TypedDict, total=False):
    level: Required[int]
    without: Sequence[str]
    """Nodes to skip because they are down."""
    if_version: int
    request: str


class HoldAdjustment(TypedDict, total=False):
    id: str
    """The id of the new transfer."""
    code: str | None
    reference: str | None
    metadata: Mapping[str, Any]
    """Your own JSON object of up to 4 KiB. It is stored as you sent it."""
    amount: Amount
    """The amount to hold from now on."""
    timeout_seconds: int
    """Seconds from now until the hold expires, or 0 for never."""
    expected_amount: Amount
    """Declines the request with `unexpected_amount` unless this much is held."""


class HoldCapture(TypedDict, total=False):
    id: str
    """The id of the new transfer."""
    code: str | None
    reference: str | None
    metadata: Mapping[str, Any]
    """Your own JSON object of up to 4 KiB. It is stored as you sent it."""
    effective_at: dt.datetime | None
    effective_date: dt.date | None
    """The business day for accounting purposes."""
    concerns: dt.date | None
    """For a correction, the day that it corrects."""
    amount: Amount
    """The amount to capture."""
    final: bool
    """True (the default) releases the rest of the hold."""
    over_capture: bool
    """Lets the amount exceed the hold."""
    force: bool
    """Skips balance and spending limits, but not frozen or closed accounts or a closed period."""


class ImportRecord(TypedDict, total=False):
    """The importing program's report, such as the output of `ledgerctl import --json`."""
    file: Required[str]
    mapping: Required[str]


class KeyRotation(TypedDict, total=False):
    """Send exactly one of `sha256`, `certificate_sha256` and `certificate_name`."""
    sha256: str
    certificate_sha256: str
    certificate_name: str
    overlap_seconds: int
    """How long the previous credential stays valid."""
    expires_at: dt.datetime | None


class LedgerChange(TypedDict, total=False):
    time_zone: str
    """An IANA time zone name."""
    day_ends: str
    """The cut-off: the local time at which a business day ends."""
    search: SearchRulesParams | None
    """The fields by which you can search transfers and accounts."""


class MappingRecord(TypedDict, total=False):
    name: Required[str]
    text: Required[str]
    """Mapping lines such as `amount = {Betrag}`."""


class MarksRecordParams(TypedDict, total=False):
    """Fingerprints of imported rows."""
    digest: Required[str]
    first_day: Required[dt.date]
    last_day: Required[dt.date]
    marks: Required[str]


class NewAccount(TypedDict, total=False):
    id: str
    """The id of an account or a transaction."""
    asset: Required[str]
    """A currency or other asset as `CODE/scale`."""
    normal_side: Literal["debit", "credit"]
    """The side that increases the balance."""
    limit: Literal["none", "debits_must_not_exceed_credits", "credits_must_not_exceed_debits"]
    """The balance limit."""
    overdraft: Amount
    """The amount by which the account can exceed its `limit`."""
    metadata: Mapping[str, Any]
    """Your own JSON object of up to 4 KiB. It is stored as you sent it."""
    frozen: Literal["none"]
    """A new account cannot be frozen."""
    spending: SpendingParams | None
    """Limits how much payments and new holds can reduce the balance."""
    low_balance: Amount | None
    """The ledger emits a `balance_low` event when the balance falls below this amount."""
    subject: str
    """The id of the person that `personal` belongs to."""
    personal: Mapping[str, Any]
    """Personal data of up to 2,048 bytes."""


class AccountClassOpenOnFirstCreditParams(TypedDict, total=False):
    """A booked credit to an account that does not exist opens it with these settings."""
    asset: Required[str]
    """A currency or other asset as `CODE/scale`."""
    normal_side: Literal["debit", "credit"]
    """The default is debit for assets and expenses, and otherwise credit."""
    limit: Literal["none", "debits_must_not_exceed_credits", "credits_must_not_exceed_debits"]
    overdraft: Amount
    """An `Amount`, or 0."""


class AccountClassParams(TypedDict, total=False):
    """The accounts whose ids match a pattern."""
    match: Required[str]
    """Segments that are separated by `:`."""
    type: Required[Literal["asset", "liability", "equity", "revenue", "expense"]]
    name: str
    """The label in reports."""
    open_on_first_credit: AccountClassOpenOnFirstCreditParams | None
    """A booked credit to an account that does not exist opens it with these settings."""
    clears_within_hours: int | None
    """The time within which each account should return to zero."""


class NewChart(TypedDict, total=False):
    """You can send back a chart that you have read."""
    strict: bool
    """Whether to reject new accounts that have no class."""
    classes: Required[Sequence[AccountClassParams]]
    """No two classes may match the same id."""
    ledger: str
    version: Any
    """Ignored."""
    created_at: Any
    """Ignored."""


class NewKey(TypedDict, total=False):
    """Send exactly one of `sha256`, `certificate_sha256` and `certificate_name`."""
    name: Required[str]
    person: str
    """The key's owner, which approvals use to tell people apart."""
    scopes: Required[Sequence[str]]
    """Scopes and roles."""
    ledgers: Sequence[str]
    """Ledger ids, prefixes such as `shop-*`, or `*` for all ledgers."""
    test: bool
    """Restricts the key to sandboxes."""
    expires_at: dt.datetime | None
    rate: int
    """The rate limit, in requests or batch items per second."""
    burst: int
    """The number of items allowed at once."""
    sha256: str
    """The SHA-256 of the secret."""
    certificate_sha256: str
    """The SHA-256 of a client certificate in DER format."""
    certificate_name: str
    """A subject alternative name of a certificate from the client CA, without a prefix such as `DNS:`."""


class BoundsParams(TypedDict, total=False):
    gte: Amount
    """The inclusive minimum."""
    lte: Amount
    """The inclusive maximum."""


class ConditionParams(TypedDict, total=False):
    """Bounds on an account's `available`, `balance` or both."""
    account: Required[str]
    """The id of an account or a transaction."""
    available: BoundsParams
    balance: BoundsParams


class Source(TypedDict, total=False):
    account: Required[str]
    """The id of an account or a transaction."""
    max: Amount
    """The most to take from this account."""


class NewLeg(TypedDict, total=False):
    credit_account: Required[str]
    """The id of an account or a transaction."""
    amount: Required[Amount]
    """A whole number of minor units from 1 to 2^127-1, without a sign, fraction, exponent or leading zero."""
    force: bool
    """Skips balance and spending limits, but not frozen or closed accounts or a closed period."""
    asset: str | None
    """Must match the asset of both accounts."""
    effective_at: dt.datetime | None
    """The time for accounting purposes."""
    effective_date: dt.date | None
    """The business day for accounting purposes."""
    concerns: dt.date | None
    """For a correction, the day that it corrects."""
    code: str | None
    reference: str | None
    """Your own reference."""
    metadata: Mapping[str, Any]
    """Your own JSON object of up to 4 KiB. It is stored as you sent it."""
    subject: str
    """The id of the person that `personal` belongs to."""
    personal: Mapping[str, Any]
    """Personal data of up to 2,048 bytes."""
    pending: bool
    """If true, holds the amount until it is captured, is voided or expires."""
    timeout_seconds: int
    """Seconds until the hold expires."""
    notice_seconds: int
    """Emits a `hold_expiring` event this many seconds before the hold expires."""
    conditions: Sequence[ConditionParams]
    """Up to 16 bounds on balances, checked just before the transfer."""
    debit_ledger: str | None
    """The debit account's ledger, if it is not the ledger in the path."""
    credit_ledger: str | None
    """The credit account's ledger, if it is not the ledger in the path."""
    debit_account: str
    """Required unless the leg has `sources`."""
    sources: Sequence[Source]
    """Accounts to draw from in order, each up to what it has available."""
    amount_mode: Literal["exact"]
    """Only single transfers support `up_to`."""


class NewTransaction(TypedDict, total=False):
    id: str
    """The idempotency key, permanently unique within the ledger."""
    reference: str | None
    code: str | None
    metadata: Mapping[str, Any]
    """Your own JSON object of up to 4 KiB. It is stored as you sent it."""
    effective_at: dt.datetime | None
    effective_date: dt.date | None
    pending: bool
    """Holds all legs as one."""
    timeout_seconds: int
    """Seconds until its holds expire."""
    transfers: Required[Sequence[NewLeg]]


class NewTransfer(TypedDict, total=False):
    credit_account: Required[str]
    """The id of an account or a transaction."""
    amount: Required[Amount]
    """A whole number of minor units from 1 to 2^127-1, without a sign, fraction, exponent or leading zero."""
    force: bool
    """Skips balance and spending limits, but not frozen or closed accounts or a closed period."""
    asset: str | None
    """Must match the asset of both accounts."""
    effective_at: dt.datetime | None
    """The time for accounting purposes."""
    effective_date: dt.date | None
    """The business day for accounting purposes."""
    concerns: dt.date | None
    """For a correction, the day that it corrects."""
    code: str | None
    reference: str | None
    """Your own reference."""
    metadata: Mapping[str, Any]
    """Your own JSON object of up to 4 KiB. It is stored as you sent it."""
    subject: str
    """The id of the person that `personal` belongs to."""
    personal: Mapping[str, Any]
    """Personal data of up to 2,048 bytes."""
    pending: bool
    """If true, holds the amount until it is captured, is voided or expires."""
    timeout_seconds: int
    """Seconds until the hold expires."""
    notice_seconds: int
    """Emits a `hold_expiring` event this many seconds before the hold expires."""
    conditions: Sequence[ConditionParams]
    """Up to 16 bounds on balances, checked just before the transfer."""
    debit_ledger: str | None
    """The debit account's ledger, if it is not the ledger in the path."""
    credit_ledger: str | None
    """The credit account's ledger, if it is not the ledger in the path."""
    id: str
    """The idempotency key, permanently unique within the ledger."""
    debit_account: Required[str]
    """The id of an account or a transaction."""
    amount_mode: Literal["exact", "up_to"]
    """`up_to` moves or holds as much of `amount` as both accounts allow."""
    min_balance: Amount
    """With `up_to`, the debit account keeps at least this much available, whatever its limit."""
    execute_on: dt.date | None
    """Schedules the transfer for this business day."""
    retry_until: dt.date | None
    """The last day on which a scheduled transfer is tried, up to 366 days after `execute_on`."""


class NewWebhook(TypedDict, total=False):
    id: Required[str]
    url: Required[str]
    """An HTTPS URL with a host name."""
    types: Sequence[str]
    """The event types to deliver."""
    account: str
    """Includes only events that involve this account."""
    cross_ledger: bool | None
    """`false` leaves out transactions that other ledgers own."""
    unordered: Sequence[str]
    """Accounts whose events can be delivered out of order, such as a fee account."""
    max_events: int
    """The maximum number of events in one message."""
    hold_for_seconds: int
    """Seconds for which a rejected event delays later events of the same accounts."""


class NodeReplacement(TypedDict, total=False):
    peer_address: str
    """An address as `host:port`."""
    https_address: str
    """An address as `host:port`."""
    if_version: int
    request: str


class NodeRequest(TypedDict, total=False):
    data_centre: str
    peer_address: str
    """An address as `host:port`."""
    https_address: str
    """An address as `host:port`."""
    state: Literal["active", "draining", "gone"]
    give_up_data_centre: bool
    """Drains the node even if it is the last one in its data centre."""
    if_version: int
    """Returns 412 unless the cluster's `version` has this value."""
    request: str


class OpenAccountsRequest(TypedDict, total=False):
    accounts: Required[Sequence[NewAccount]]


class PostTransfersRequest(TypedDict, total=False):
    transfers: Required[Sequence[NewTransfer]]


class ReconciliationInputColumns(TypedDict, total=False):
    """Templates with column names in braces, such as `{booking}-{number}`."""
    reference: str
    amount: Required[str]
    """The amount in major units, such as dollars."""
    debit: str
    """Use this if debits have their own column."""
    date: Required[str]


class ReconciliationInput(TypedDict, total=False):
    id: str
    ledger: str
    """Defaults to `main`."""
    account: Required[str]
    """The id of an account or a transaction."""
    from_: dt.datetime
    """The start of the period."""
    until: dt.datetime
    """The end of the period."""
    days_apart_max: int
    """The date tolerance for matching, in days."""
    perspective: Literal["same", "opposite"]
    """Use `opposite` if a credit on the statement is a debit on your account."""
    delimiter: str
    """Defaults to a comma."""
    date_format: str
    """A strftime format."""
    columns: Required[ReconciliationInputColumns]
    """Templates with column names in braces, such as `{booking}-{number}`."""
    retention_seconds: int
    """Erases the text of the statement this long after the reconciliation finishes."""
    csv: Required[str]
    """The content of the file."""


class Refund(TypedDict, total=False):
    id: str
    """The id of the new transfer."""
    code: str | None
    reference: str | None
    metadata: Mapping[str, Any]
    """Your own JSON object of up to 4 KiB. It is stored as you sent it."""
    effective_at: dt.datetime | None
    effective_date: dt.date | None
    """The business day for accounting purposes."""
    concerns: dt.date | None
    """For a correction, the day that it corrects."""
    amount: Amount
    """The amount of a partial refund."""
    rest: bool
    """If true, refunds everything that is not yet refunded."""
    pending: bool
    """Makes the refund a hold."""
    timeout_seconds: int
    """Seconds until a pending refund expires."""
    force: bool
    """Skips balance and spending limits, but not frozen or closed accounts or a closed period."""


class ReplayWebhookRequest(TypedDict, total=False):
    from_: dt.datetime
    dead_letters: Sequence[str]
    """The ids of the dead letters to retry."""


class HoldItem(TypedDict, total=False):
    id: Required[str]
    """The id of an account or a transaction."""
    code: str | None
    reference: str | None
    metadata: Mapping[str, Any]
    """Your own JSON object of up to 4 KiB. It is stored as you sent it."""
    effective_at: dt.datetime | None
    effective_date: dt.date | None
    """The business day for accounting purposes."""
    concerns: dt.date | None
    """For a correction, the day that it corrects."""
    amount: Amount
    """The amount to capture."""
    final: bool
    """True (the default) releases the rest of the hold."""
    over_capture: bool
    """Lets the amount exceed the hold."""
    force: bool
    """Skips balance and spending limits, but not frozen or closed accounts or a closed period."""
    capture: str
    """The id of the hold to capture."""
    post: str
    """Another name for `capture`."""
    void: str
    """The id of the hold to void."""


class ResolveHoldsRequest(TypedDict, total=False):
    holds: Required[Sequence[HoldItem]]


class RollbackRequest(TypedDict, total=False):
    why: str
    request: str
    """An idempotency key."""
    if_version: int
    """Returns 412 unless the cluster's `version` has this value."""


class RotateWebhookSecretRequest(TypedDict, total=False):
    overlap_seconds: int
    """How long the previous credential stays valid."""


class SettingRequest(TypedDict, total=False):
    value: Required[str]
    """The new value."""
    why: str
    ledger: str
    """Restricts the value to this ledger."""
    data_centre: str
    """Restricts the value to this data centre."""
    node: str
    """Restricts the value to this node."""
    at_once: bool
    """Applies the value immediately, without a staged rollout or automatic rollback."""
    step_seconds: int
    """The minimum duration of each step, from 1 to 86400."""
    shares: Sequence[int]
    """The percentage of accounts in each step, increasing and at most 50."""
    request: str
    """An idempotency key."""
    if_version: int
    """Returns 412 unless the cluster's `version` has this value."""


class ShardRequest(TypedDict, total=False):
    pin: str
    """The node that should hold the shard in its data centre."""
    unpin: str
    """The node whose pin to remove."""
    if_version: int
    request: str


class TokenRequest(TypedDict, total=False):
    """`scopes` and `ledgers` default to those of the caller."""
    seconds: int
    """The token's lifetime."""
    scopes: Sequence[str]
    """Scopes and roles."""
    ledgers: Sequence[str]
    """Ledger ids, prefixes such as `shop-*`, or `*` for all ledgers."""


class TransactionCapture(TypedDict, total=False):
    id: str
    """The id of the new transfer."""
    code: str | None
    reference: str | None
    metadata: Mapping[str, Any]
    """Your own JSON object of up to 4 KiB. It is stored as you sent it."""
    effective_at: dt.datetime | None
    effective_date: dt.date | None
    """The business day for accounting purposes."""
    concerns: dt.date | None
    """For a correction, the day that it corrects."""
    amount: Amount
    """The amount to capture."""
    final: bool
    """True (the default) releases the rest of the hold."""
    over_capture: bool
    """Lets the amount exceed the hold."""
    force: bool
    """Skips balance and spending limits, but not frozen or closed accounts or a closed period."""
    transfers: Mapping[str, Amount]
    """The amount for each transfer id."""
    others: Literal["all", "none"]
    """What the legs that `transfers` does not list get."""


class TransactionRefund(TypedDict, total=False):
    id: str
    """The id of the new transfer."""
    code: str | None
    reference: str | None
    metadata: Mapping[str, Any]
    """Your own JSON object of up to 4 KiB. It is stored as you sent it."""
    effective_at: dt.datetime | None
    effective_date: dt.date | None
    """The business day for accounting purposes."""
    concerns: dt.date | None
    """For a correction, the day that it corrects."""
    amount: Amount
    """The amount of a partial refund."""
    rest: bool
    """If true, refunds everything that is not yet refunded."""
    pending: bool
    """Makes the refund a hold."""
    timeout_seconds: int
    """Seconds until a pending refund expires."""
    force: bool
    """Skips balance and spending limits, but not frozen or closed accounts or a closed period."""
    transfers: Mapping[str, Amount]
    """The amount for each transfer id."""
    others: Literal["all", "none"]
    """What the legs that `transfers` does not list get."""


class TryTransfersRequest(TypedDict, total=False):
    transfers: Required[Sequence[NewTransfer]]


class VoidRequest(TypedDict, total=False):
    id: str
    """The id of the new transfer."""
    code: str | None
    reference: str | None
    metadata: Mapping[str, Any]
    """Your own JSON object of up to 4 KiB. It is stored as you sent it."""


class WebhookChange(TypedDict, total=False):
    url: str
    """An HTTPS URL with a host name."""
    status: Literal["active", "paused"]
    unordered: Sequence[str]
    """Accounts whose events can be delivered out of order, such as a fee account."""
    max_events: int
    """The maximum number of events in one message."""
    hold_for_seconds: int
    """Seconds for which a rejected event delays later events of the same accounts."""
