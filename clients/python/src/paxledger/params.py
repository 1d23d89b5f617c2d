# Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
"""The objects in requests. Amounts are integers in minor units."""
import datetime as dt
from collections.abc import Mapping, Sequence
from typing import Any, Literal, Required, TypedDict

from ._codec import Amount, Text


class SpendingParams(TypedDict, total=False):
    """Limits how much payments and new holds can reduce the balance. Null means no limit. Days and months follow the ledger's
    calendar. A payment counts when it is made, whatever its effective date. Refunds neither use up nor restore the allowance. A
    limit that you set during a day counts from the start of that day. In an update, omitted limits keep their values, and null in
    place of the object removes all three.
    """
    payment: Amount | None
    """The limit on the sum of the account's transfers in one transaction."""
    day: Amount | None
    month: Amount | None


class AccountChange(TypedDict, total=False):
    """Omitted fields keep their values."""
    limit: Literal["none", "debits_must_not_exceed_credits", "credits_must_not_exceed_debits"]
    overdraft: Amount
    """The amount by which the account can exceed its `limit`. It is 0 if you set the limit to `none`."""
    frozen: Literal["none", "debits", "credits", "both"]
    """Blocks transfers, holds and captures that debit the account, credit it, or both. Voids and expiries still work."""
    status: Literal["open", "closed"]
    """To be closed, the account must have no balance, no hold and no open scheduled transfer."""
    metadata: Mapping[str, Any] | None
    """Merged into the existing metadata (RFC 7396). Null removes all metadata."""
    spending: SpendingParams | None
    """Limits how much payments and new holds can reduce the balance. Null means no limit. Days and months follow the ledger's
    calendar. A payment counts when it is made, whatever its effective date. Refunds neither use up nor restore the allowance. A
    limit that you set during a day counts from the start of that day. In an update, omitted limits keep their values, and null in
    place of the object removes all three.
    """
    low_balance: Amount | None
    """The ledger emits a `balance_low` event when the balance falls below this amount."""
    subject: Text | None
    """Personal data is encrypted for its subject. To change the subject of an account that has some, send `personal` too. A null
    subject removes both.
    """
    personal: Mapping[str, Any]
    """Personal data of up to 2,048 bytes. Requires `subject`. It is encrypted with the subject's key before it is stored. A node
    without a key store returns 409 `no_key_store`.
    """
    force: bool
    """Sets `limit` and `overdraft` even if the account is already beyond them. It is not stored."""


class AnnotationsChange(TypedDict, total=False):
    annotations: Required[Mapping[str, Any] | None]
    """Merged into the existing annotations (RFC 7396). The result can have up to 3,000 bytes. Null removes all annotations."""


class ApprovalRulesRequest(TypedDict, total=False):
    amounts: Mapping[str, Amount]
    """A threshold for each asset. A refund or a new limit of at least this amount needs approval. Assets that are not listed need
    none.
    """
    periods: bool
    """Whether closing a period needs approval."""
    chart: bool
    """Whether changing the chart of accounts needs approval."""
    reconciliation: bool
    """Whether changing an account's reconciliation settings needs approval."""
    platform_keys: bool
    """Whether the checkers of this ledger, instead of those of the ledgers concerned, approve API keys for several ledgers. Turning
    it on needs a key for all ledgers, and the same approval as a new key for all ledgers.
    """


class ApproveRequest(TypedDict, total=False):
    digest: Required[Text]
    """The `digest` of the approval that you reviewed."""
    remark: Text | None
    """Free text of up to 255 bytes."""


class BackupReport(TypedDict, total=False):
    age_seconds: Required[int]
    trouble: Text
    history_changed: bool
    """True if the cluster no longer has entries that the writer has copied."""


class BlockedTokensParams(TypedDict, total=False):
    issuer: Required[Text]
    """The `iss` value of an issuer in the node's configuration file."""
    claim: Required[Literal["sub", "client_id", "jti"]]
    value: Required[Text]
    until: dt.datetime | None
    """When the block ends. Null means never."""


class ClosePeriodRequest(TypedDict, total=False):
    through: Required[dt.date]
    """The last day of the period."""


class SearchRulesParams(TypedDict, total=False):
    """The fields by which you can search transfers and accounts. An update replaces the whole object. Null disables these searches."""
    metadata: Sequence[Text]
    """The names of the searchable metadata fields."""
    reference: bool
    """Enables search by word prefixes of the reference."""
    amount: bool
    refused: bool
    """Makes declined transfers searchable, stores their details, and emits events for them."""


class CreateLedgerRequest(TypedDict, total=False):
    id: Text
    """Required unless the `Idempotency-Key` header gives it."""
    metadata: Mapping[str, Any]
    """Your own JSON object of up to 4 KiB. It is stored as you sent it."""
    placement: Literal["together", "spread"] | None
    """Cannot be changed later. `together` (the default) keeps the ledger on one shard, so a transfer within it needs one journal
    entry. `spread` uses all shards, so several nodes of a data centre share the work, but each transfer costs about twice as
    much. If you omit it in a retry, the ledger's existing placement matches.
    """
    shard: int | None
    """The shard of a `together` ledger or a sandbox, counted from 0. Cannot be changed later. Defaults to the least loaded shard. If
    you omit it in a retry, the ledger's existing shard matches.
    """
    sandbox: bool
    """Creates a test ledger without real money. Its id must start with `sandbox-` and have at most 56 characters. It cannot be
    `spread`.
    """
    time_zone: Text
    """An IANA time zone name."""
    day_ends: Text
    """The cut-off: the local time at which a business day ends. A time of 12:00 or later falls on the day's own date, and an earlier
    time on the next date. 00:00 is midnight.
    """
    search: SearchRulesParams | None
    """The fields by which you can search transfers and accounts. An update replaces the whole object. Null disables these searches."""


class Decision(TypedDict, total=False):
    action: Required[Literal["match", "explain", "reject", "reopen", "withdraw"]]
    """`match` requires equal sums. `explain` requires `why`. `reject` discards a proposed match. `reopen` undoes any match or
    explanation. `withdraw` takes the whole file out of the register.
    """
    there: Sequence[Text]
    """Statement lines, identified by `name`, or by `line` if they have no name."""
    here: Sequence[Text]
    """Transfer ids."""
    why: Text
    release: bool
    """With `withdraw`, transfers are no longer due on the days that only this file had."""


class Decisions(TypedDict, total=False):
    decisions: Required[Sequence[Decision]]


class DeclineRequest(TypedDict, total=False):
    digest: Text
    """SHA-256 in hexadecimal."""
    remark: Text | None
    """Free text of up to 255 bytes, which the requester sees."""


class DrillReport(TypedDict, total=False):
    passed: Required[bool]
    summary: Text
    """Free text of up to 255 bytes."""
    request: Text
    """An idempotency key. Repeating the request has no further effect."""
    if_version: int
    """Returns 412 unless the cluster's `version` has this value."""


class EmptySandboxRequest(TypedDict, total=False):
    generation: int
    """The generation to end, from the ledger's `generation` field."""


class FormatLevelRequest(TypedDict, total=False):
    level: Required[int]
    without: Sequence[Text]
    """Nodes to skip because they are down. They will need the newer release to rejoin."""
    if_version: int
    request: Text


class HoldAdjustment(TypedDict, total=False):
    id: Text
    """The id of the new transfer. If you supply no id, the server generates one."""
    code: Text | None
    reference: Text | None
    metadata: Mapping[str, Any]
    """Your own JSON object of up to 4 KiB. It is stored as you sent it."""
    amount: Amount
    """The total to hold from now on. It does not include what was already captured."""
    timeout_seconds: int
    """Seconds from now until the holds expire, or 0 for never."""
    expected_amount: Amount
    """Declines the request with `unexpected_amount` unless this total is held."""
    transfers: Mapping[str, Amount]
    """What each leg holds from now on, by transfer id or name. A share that is not listed follows its rule, and any other leg stays
    as it is. A listed share, except a rest, keeps that amount in later captures and adjustments. Cannot be combined with
    `amount`.
    """


class HoldCapture(TypedDict, total=False):
    id: Text
    """The id of the new transfer. If you supply no id, the server generates one."""
    code: Text | None
    reference: Text | None
    metadata: Mapping[str, Any]
    """Your own JSON object of up to 4 KiB. It is stored as you sent it."""
    effective_at: dt.datetime | None
    effective_date: dt.date | None
    """The business day for accounting purposes. Cannot be combined with `effective_at`."""
    concerns: dt.date | None
    """For a correction, the day that it corrects. That day can be closed."""
    amount: Amount
    """The amount to capture. Defaults to everything that is held."""
    final: bool
    """True (the default) releases the rest of the hold. False keeps it on hold, and requires `amount` and an id."""
    over_capture: bool
    """Lets the amount exceed the hold. The excess is checked like a new payment."""
    force: bool
    """Skips balance and spending limits, but not frozen or closed accounts or a closed period. Requires the scope `transfers:force`,
    and may need approval. In a batch, an item that needs approval is `invalid` with `approval_needed`.
    """
    advice: bool
    """Like `force`, but also passes freezes and never counts as spending. Requires the scope `transfers:advice`, and so does
    changing a hold that has it. A capture then needs an id and an amount, and also works on a hold that has ended.
    """


class ImportRecord(TypedDict, total=False):
    """The importing program's report, such as the output of `ledgerctl import --json`. The cluster does not verify it against the
    ledger.
    """
    file: Required[Text]
    mapping: Required[Text]


class IndexRebuild(TypedDict, total=False):
    index: Required[Literal["days", "search", "sums", "transfers"]]
    data_centre: Required[Text]
    ledger: Text
    """Defaults to `main`. The index `transfers` covers all ledgers."""


class KeyRotation(TypedDict, total=False):
    """Send exactly one of `sha256`, `certificate_sha256` and `certificate_name`. If you omit `expires_at`, the key's expiry is
    unchanged.
    """
    sha256: Text
    certificate_sha256: Text
    certificate_name: Text
    overlap_seconds: int
    """How long the previous credential stays valid. Defaults to 86400."""
    expires_at: dt.datetime | None


class LedgerChange(TypedDict, total=False):
    time_zone: Text
    """An IANA time zone name."""
    day_ends: Text
    """The cut-off: the local time at which a business day ends. A time of 12:00 or later falls on the day's own date, and an earlier
    time on the next date. 00:00 is midnight.
    """
    search: SearchRulesParams | None
    """The fields by which you can search transfers and accounts. An update replaces the whole object. Null disables these searches."""


class LedgerStatusChange(TypedDict, total=False):
    status: Required[Literal["active", "suspended"]]
    reason: Text
    """One line for other operators. The ledger's own keys cannot read it."""
    allow_caller: bool
    """With `suspended`, the credential of this request may still write, until a later request omits this. Scheduled transfers stay
    unpaid.
    """
    copy_of: Text
    """With `suspended`, the ledger that this one is a copy of. If omitted, it keeps its value."""
    undelete: bool
    """With `suspended`, undo a deletion. Revoked keys and ended webhooks do not return."""
    force: bool
    """With `active`, resume the ledger although it is an unfinished copy, or its source or a copy is active."""


class MappingRecord(TypedDict, total=False):
    name: Required[Text]
    text: Required[Text]
    """Mapping lines such as `amount = {Betrag}`."""


class MarksRecordParams(TypedDict, total=False):
    """Fingerprints of imported rows. See `docs/internals/formats.md#imported-ids`."""
    digest: Required[Text]
    first_day: Required[dt.date]
    last_day: Required[dt.date]
    marks: Required[Text]


class NewAccount(TypedDict, total=False):
    id: Text
    asset: Required[Text]
    """A currency or other asset as `CODE/scale`. The scale is the number of decimal places. Letter case matters."""
    normal_side: Literal["debit", "credit"]
    """The side that increases the balance. Defaults to `credit`."""
    limit: Literal["none", "debits_must_not_exceed_credits", "credits_must_not_exceed_debits"]
    """The balance limit. Defaults to `none`."""
    overdraft: Amount
    """The amount by which the account can exceed its `limit`."""
    metadata: Mapping[str, Any]
    """Your own JSON object of up to 4 KiB. It is stored as you sent it."""
    frozen: Literal["none"]
    """A new account cannot be frozen."""
    spending: SpendingParams | None
    """Limits how much payments and new holds can reduce the balance. Null means no limit. Days and months follow the ledger's
    calendar. A payment counts when it is made, whatever its effective date. Refunds neither use up nor restore the allowance. A
    limit that you set during a day counts from the start of that day. In an update, omitted limits keep their values, and null in
    place of the object removes all three.
    """
    low_balance: Amount | None
    """The ledger emits a `balance_low` event when the balance falls below this amount."""
    subject: Text
    """The id of the person that `personal` belongs to. The id itself can never be erased, so use a number and not a name."""
    personal: Mapping[str, Any]
    """Personal data of up to 2,048 bytes. Requires `subject`. It is encrypted with the subject's key before it is stored. A node
    without a key store returns 409 `no_key_store`.
    """


class AccountClassOpenOnFirstCreditParams(TypedDict, total=False):
    """A booked credit to an account that does not exist opens it with these settings. A declined transfer opens nothing."""
    asset: Required[Text]
    """A currency or other asset as `CODE/scale`. The scale is the number of decimal places. Letter case matters."""
    normal_side: Literal["debit", "credit"]
    """The default is debit for assets and expenses, and otherwise credit."""
    limit: Literal["none", "debits_must_not_exceed_credits", "credits_must_not_exceed_debits"]
    overdraft: Amount
    """An `Amount`, or 0."""


class AccountClassRequireParams(TypedDict, total=False):
    """A new account with other settings gets 422 `class_requirement_not_met`. Existing accounts and later changes are not checked.
    `open_on_first_credit` must agree, and takes its default limit and normal side from here.
    """
    asset: Text
    """A currency or other asset as `CODE/scale`. The scale is the number of decimal places. Letter case matters."""
    normal_side: Literal["debit", "credit"]
    limit: Literal["none", "debits_must_not_exceed_credits", "credits_must_not_exceed_debits"]


class AccountClassParams(TypedDict, total=False):
    """The accounts whose ids match a pattern."""
    match: Required[Text]
    """Segments that are separated by `:`. `*` matches one whole segment, and a final `` any number of them, also none. `user:1`
    never matches `user:10`.
    """
    type: Required[Literal["asset", "liability", "equity", "revenue", "expense"]]
    name: Text
    """The label in reports."""
    open_on_first_credit: AccountClassOpenOnFirstCreditParams | None
    """A booked credit to an account that does not exist opens it with these settings. A declined transfer opens nothing."""
    clears_within_hours: int | None
    """The time within which each account should return to zero. See `GET .../uncleared-accounts`."""
    require: AccountClassRequireParams | None
    """A new account with other settings gets 422 `class_requirement_not_met`. Existing accounts and later changes are not checked.
    `open_on_first_credit` must agree, and takes its default limit and normal side from here.
    """
    pays_refunds: bool
    """Whether a refund may name these accounts in `paid_by`. The default is false."""
    overdrawn_as: Text
    """Of an asset or liability class. The balance sheet shows its overdrawn accounts under this name, on the other side."""


class NewChart(TypedDict, total=False):
    """You can send back a chart that you have read. Its `version` and `created_at` are ignored."""
    strict: bool
    """Whether to reject new accounts that have no class. The default is false."""
    year_starts: Text | None
    """The month and day on which the fiscal year starts. The balance sheet then splits retained earnings there."""
    closing_code: Text | None
    """The `code` of closing entries, which the income statement leaves out."""
    classes: Required[Sequence[AccountClassParams]]
    """No two classes may match the same id."""
    ledger: Text
    version: Any
    """Ignored."""
    created_at: Any
    """Ignored."""


class NewKey(TypedDict, total=False):
    """Send exactly one of `sha256`, `certificate_sha256` and `certificate_name`. `ledgers` defaults to all ledgers, or to
    `sandbox-*` for a test key.
    """
    name: Required[Text]
    person: Text
    """The key's owner, which approvals use to tell people apart. Defaults to the key's name."""
    scopes: Required[Sequence[Text]]
    """Scopes and roles. `*` grants all."""
    ledgers: Sequence[Text]
    """Ledger ids, prefixes such as `shop-*`, or `*` for all ledgers."""
    test: bool
    """Restricts the key to sandboxes. A secret that starts with `pxl_test_` works only for a test key. Defaults to false."""
    expires_at: dt.datetime | None
    rate: int
    """The rate limit, in requests or batch items per second."""
    burst: int
    """The number of items allowed at once. Requires `rate`."""
    sha256: Text
    """The SHA-256 of the secret."""
    certificate_sha256: Text
    """The SHA-256 of a client certificate in DER format."""
    certificate_name: Text
    """A subject alternative name of a certificate from the client CA, without a prefix such as `DNS:`."""


class LineConditionParams(TypedDict, total=False):
    """Selects lines. A field must contain the given words, ignoring case and accents."""
    min: Amount
    """An `Amount`, or 0."""
    max: Amount
    """An `Amount`, or 0."""
    side: Literal["debit", "credit"]
    """The side of the account in this ledger."""
    text: Text
    """Includes the counterparty."""
    code: Text
    """The bank's code of the line, such as `NCHG`."""
    reference: Text


class TransferConditionParams(TypedDict, total=False):
    """Selects transfers. A field must equal the given value."""
    min: Amount
    """An `Amount`, or 0."""
    max: Amount
    """An `Amount`, or 0."""
    side: Literal["debit", "credit"]
    """The side of the account in this ledger."""
    code: Text
    metadata: Mapping[str, Text]


class SameFieldsParams(TypedDict, total=False):
    """The line's field must contain the transfer's value as whole words, ignoring case and accents."""
    line: Required[Literal["text", "reference", "end_to_end_id", "bank_id", "batch_id", "code"]]
    transfer: Required[Text]
    """`reference`, `id`, `code`, or a field such as `metadata.party`."""


class FeeLimitParams(TypedDict, total=False):
    """The most that the bank may keep of one match. Without `rate` and `fixed`, the whole line is the fee."""
    account: Required[Text]
    rate: Text
    """A fraction of the transfers' sum, such as `3/100`."""
    fixed: Amount
    """An `Amount`, or 0."""


class MatchingRuleParams(TypedDict, total=False):
    """Pairs open lines and transfers whose amounts are equal, apart from a fee."""
    name: Required[Text]
    line: LineConditionParams
    """Selects lines. A field must contain the given words, ignoring case and accents."""
    transfer: TransferConditionParams
    """Selects transfers. A field must equal the given value."""
    same: Sequence[SameFieldsParams]
    days: Sequence[int]
    """The least and the most for the line's date less the transfer's."""
    group_by: Text
    """Sums the transfers of one `date`, or with one value of a field such as `metadata.payout`."""
    group_lines_by: Literal["date", "reference", "end_to_end_id", "bank_id", "batch_id"]
    fee: FeeLimitParams
    """The most that the bank may keep of one match. Without `rate` and `fixed`, the whole line is the fee."""
    result: Literal["match", "propose"]
    """Defaults to `propose`. `match` needs `same`, or a condition on the line's text, code or reference."""


class NewReconciliationSettings(TypedDict, total=False):
    """Up to 32 KiB. A parameter of a run overrides the field with its name."""
    bank_accounts: Sequence[Text]
    """The bank accounts whose statements belong to this account."""
    strict: bool
    mapping: Text
    """The name of a shared or built-in mapping."""
    perspective: Literal["same", "opposite"]
    transit_days: int
    days_apart_max: int
    tolerance: Text
    """In major units, such as `0.05`."""
    group_by: Text
    retention_seconds: int
    """Erases the text of the statement this long after the reconciliation finishes. It cannot be changed later. Without it, the text
    is kept permanently. Needs a key store. See `docs/guides/reconciliation.md`.
    """
    rules: Sequence[MatchingRuleParams]
    """They run in this order."""
    ledger: Any
    """Ignored."""
    account: Any
    """Ignored."""
    version: Any
    """Ignored."""
    changed_by: Any
    """Ignored."""
    changed_at: Any
    """Ignored."""


class Customer(TypedDict, total=False):
    """Declares which legs the customer pays and receives, by name. Every `amount` and total of the order is then exactly the
    customer's net, and a refund applies the share rules. A leg with an `amount` is an item, and must be in `pays`. Every other
    leg must be a share.
    """
    pays: Required[Sequence[Text]]
    """The items, and the shares that the customer pays on top."""
    receives: Sequence[Text]
    """Shares that go to the customer, such as a coupon."""


class BoundsParams(TypedDict, total=False):
    gte: Amount
    """The inclusive minimum."""
    lte: Amount
    """The inclusive maximum."""


class ConditionParams(TypedDict, total=False):
    """Bounds on an account's `available`, `balance` or both. The account must be in the ledger in the path."""
    account: Required[Text]
    available: BoundsParams
    balance: BoundsParams


class Share(TypedDict, total=False):
    """Computes the leg's amount from an earlier leg: `rate` times that leg's amount, less the legs in `less`, rounded, plus `fixed`,
    within `min` and `max`. A share of a leg of 0 is 0. A held order applies the rule again at each capture and adjustment, to
    everything that is captured so far.
    """
    of: Required[Sequence[Text] | Text]
    """The name of an earlier leg. In an order with `customer` it can list several, and then means their sum."""
    less: Sequence[Text]
    """Earlier legs that are subtracted before `rate` applies."""
    rate: Text
    """A fraction from 0 to 1, such as `29/1000` for 2.9%."""
    fixed: Amount
    """Charged once, however many captures there are."""
    min: Amount
    """An `Amount`, or 0."""
    max: Amount
    """An `Amount`, or 0."""
    round: Literal["half_up", "half_even", "down", "up"]
    """How the result of `rate` is rounded. Defaults to `half_up`."""
    rest: bool
    """If true, the leg gets what the other deducted shares leave. It must come after them, and takes no field but `of`."""
    amount: Amount
    """A figure that you computed, such as a coupon. It stays in proportion to `of`. It needs `customer`, and takes no field but
    `of`.
    """


class Source(TypedDict, total=False):
    account: Required[Text]
    max: Amount
    """The most that this entry of `sources` pays, also over later adjustments and captures."""
    overdraft: bool
    """If true, the source also pays from the account's `overdraft`."""
    unlimited: bool
    """If true, the source pays whatever is still owed, and only the account's own limit applies. Cannot be combined with
    `overdraft`.
    """


class NewLeg(TypedDict, total=False):
    credit_account: Required[Text]
    amount: Amount
    """Required unless the leg has `share`. A named leg other than the first can be 0. It is then not booked, but a held order can
    raise it later.
    """
    force: bool
    """Skips balance and spending limits, but not frozen or closed accounts or a closed period. Requires the scope `transfers:force`,
    and may need approval. In a batch, an item that needs approval is `invalid` with `approval_needed`.
    """
    advice: bool
    """Like `force`, but also passes freezes and never counts as spending. Requires the scope `transfers:advice`, and so does
    changing a hold that has it. A capture then needs an id and an amount, and also works on a hold that has ended.
    """
    asset: Text | None
    """Must match the asset of both accounts. Defaults to their asset."""
    effective_at: dt.datetime | None
    """The time for accounting purposes. The money still moves immediately."""
    effective_date: dt.date | None
    """The business day for accounting purposes. Cannot be combined with `effective_at`."""
    concerns: dt.date | None
    """For a correction, the day that it corrects. That day can be closed."""
    code: Text | None
    reference: Text | None
    """Your own reference."""
    metadata: Mapping[str, Any]
    """Your own JSON object of up to 4 KiB. It is stored as you sent it."""
    subject: Text
    """The id of the person that `personal` belongs to. The id itself can never be erased, so use a number and not a name."""
    personal: Mapping[str, Any]
    """Personal data of up to 2,048 bytes. Requires `subject`. It is encrypted with the subject's key before it is stored. A node
    without a key store returns 409 `no_key_store`.
    """
    pending: bool
    """If true, holds this leg. Defaults to the transaction's `pending`, and cannot be false if that is true."""
    timeout_seconds: int
    """Seconds until the hold expires, or 0 for never. Defaults to the transaction's `timeout_seconds`."""
    notice_seconds: int
    """Emits a `hold_expiring` event this many seconds before the hold expires. Must be less than `timeout_seconds`."""
    conditions: Sequence[ConditionParams]
    """Up to 16 bounds on balances, checked just before the transfer. If one is not met, the transfer is declined with
    `condition_failed`.
    """
    debit_ledger: Text | None
    """The debit account's ledger, if it is not the ledger in the path."""
    credit_ledger: Text | None
    """The credit account's ledger, if it is not the ledger in the path."""
    name: Text
    """Unique in the transaction. Shares, captures, adjustments and refunds refer to the leg by it."""
    share: Share
    """Computes the leg's amount from an earlier leg: `rate` times that leg's amount, less the legs in `less`, rounded, plus `fixed`,
    within `min` and `max`. A share of a leg of 0 is 0. A held order applies the rule again at each capture and adjustment, to
    everything that is captured so far.
    """
    debit_account: Text
    """Required unless the leg has `sources`."""
    sources: Sequence[Source]
    """Accounts to draw from in order, each up to what it has available. The response has one leg for each source that pays. All
    accounts of the transaction must be on one shard.
    """
    amount_mode: Literal["exact"]
    """Only single transfers support `up_to` and `settle`."""


class NewTransaction(TypedDict, total=False):
    id: Text
    """The idempotency key, permanently unique within the ledger. If you supply no id, the server generates one."""
    reference: Text | None
    code: Text | None
    metadata: Mapping[str, Any]
    """Your own JSON object of up to 4 KiB. It is stored as you sent it."""
    effective_at: dt.datetime | None
    effective_date: dt.date | None
    concerns: dt.date | None
    """For a correction, the day that it corrects. That day can be closed."""
    pending: bool
    """Holds all legs as one."""
    customer: Customer
    """Declares which legs the customer pays and receives, by name. Every `amount` and total of the order is then exactly the
    customer's net, and a refund applies the share rules. A leg with an `amount` is an item, and must be in `pays`. Every other
    leg must be a share.
    """
    timeout_seconds: int
    """Seconds until its holds expire."""
    transfers: Required[Sequence[NewLeg]]


class ReserveParams(TypedDict, total=False):
    """A rolling reserve. The settlement withholds `rate` of the credits in the `days` before `until`, rounded down. Returned payouts
    do not count.
    """
    rate: Required[Text]
    """A fraction from 0 to 1, such as `10/100`."""
    days: Required[int]
    """Days of 24 hours."""
    of: Literal["credits", "net"]
    """With `net`, the debits of those days are subtracted from the credits first. Defaults to `credits`."""


class PayoutFeeParams(TypedDict, total=False):
    """A share of what a settlement can pay after its reserve, which is deducted from the payout. If it is not 0, the settlement is a
    transaction of two legs that are held as one: the payout `{id}~0`, and the leg `fee`. A void or a refund returns both, unless
    the refund keeps `fee`.
    """
    credit_account: Required[Text]
    """Receives the fee. It is in the ledger of the settled account."""
    rate: Text
    """A fraction from 0 to 1, such as `1/100`."""
    fixed: Amount
    """An `Amount`, or 0."""
    min: Amount
    """An `Amount`, or 0."""
    max: Amount
    """An `Amount`, or 0."""
    round: Literal["half_up", "half_even", "down", "up"]
    """How the result of `rate` is rounded. Defaults to `half_up`."""


class NewTransfer(TypedDict, total=False):
    credit_account: Required[Text]
    amount: Required[Amount]
    """A whole number of minor units from 1 to 2^127-1, without a sign, fraction, exponent or leading zero."""
    force: bool
    """Skips balance and spending limits, but not frozen or closed accounts or a closed period. Requires the scope `transfers:force`,
    and may need approval. In a batch, an item that needs approval is `invalid` with `approval_needed`.
    """
    advice: bool
    """Like `force`, but also passes freezes and never counts as spending. Requires the scope `transfers:advice`, and so does
    changing a hold that has it. A capture then needs an id and an amount, and also works on a hold that has ended.
    """
    asset: Text | None
    """Must match the asset of both accounts. Defaults to their asset."""
    effective_at: dt.datetime | None
    """The time for accounting purposes. The money still moves immediately."""
    effective_date: dt.date | None
    """The business day for accounting purposes. Cannot be combined with `effective_at`."""
    concerns: dt.date | None
    """For a correction, the day that it corrects. That day can be closed."""
    code: Text | None
    reference: Text | None
    """Your own reference."""
    metadata: Mapping[str, Any]
    """Your own JSON object of up to 4 KiB. It is stored as you sent it."""
    subject: Text
    """The id of the person that `personal` belongs to. The id itself can never be erased, so use a number and not a name."""
    personal: Mapping[str, Any]
    """Personal data of up to 2,048 bytes. Requires `subject`. It is encrypted with the subject's key before it is stored. A node
    without a key store returns 409 `no_key_store`.
    """
    pending: bool
    """If true, holds the amount until it is captured, is voided or expires. Defaults to false."""
    timeout_seconds: int
    """Seconds until the hold expires. If 0 or omitted, it never expires."""
    notice_seconds: int
    """Emits a `hold_expiring` event this many seconds before the hold expires. Must be less than `timeout_seconds`."""
    conditions: Sequence[ConditionParams]
    """Up to 16 bounds on balances, checked just before the transfer. If one is not met, the transfer is declined with
    `condition_failed`.
    """
    debit_ledger: Text | None
    """The debit account's ledger, if it is not the ledger in the path."""
    credit_ledger: Text | None
    """The credit account's ledger, if it is not the ledger in the path."""
    id: Text
    """The idempotency key, permanently unique within the ledger. If you supply no id, the server generates one."""
    debit_account: Required[Text]
    amount_mode: Literal["exact", "up_to", "settle"]
    """`up_to` moves or holds as much of `amount` as both accounts allow. `settle` pays what the debit account earned. Defaults to
    `exact`.
    """
    until: dt.datetime
    """The cut-off of a settlement, which covers the lines committed up to this time. Required with `settle`, and must be in the
    past.
    """
    reserve: ReserveParams
    """A rolling reserve. The settlement withholds `rate` of the credits in the `days` before `until`, rounded down. Returned payouts
    do not count.
    """
    min_amount: Amount
    """If a settlement would pay less than this after its fee, it pays 0 and carries everything forward."""
    fee: PayoutFeeParams
    """A share of what a settlement can pay after its reserve, which is deducted from the payout. If it is not 0, the settlement is a
    transaction of two legs that are held as one: the payout `{id}~0`, and the leg `fee`. A void or a refund returns both, unless
    the refund keeps `fee`.
    """
    recorded_fee: Amount
    """The fee that goes with `recorded_amount`."""
    recorded_amount: Amount
    """Records a settlement that was already paid, as after a restore. It pays exactly this much, and carries the difference forward.
    Not compared in a retry.
    """
    min_balance: Amount
    """With `up_to`, the debit account keeps at least this much available, whatever its limit."""
    execute_on: dt.date | None
    """Schedules the transfer for this business day. Cannot be combined with `pending`, `up_to`, conditions or an effective date."""
    retry_until: dt.date | None
    """The last day on which a scheduled transfer is tried, up to 366 days after `execute_on`."""


class NewWebhook(TypedDict, total=False):
    id: Required[Text]
    url: Required[Text]
    """An HTTPS URL with a host name. `docs/guides/webhooks.md` lists the allowed destinations. The URL is stored in the journal, so
    do not put a secret in it.
    """
    types: Sequence[Text]
    """The event types to deliver. Defaults to all except `annotated` and those of approvals."""
    account: Text
    """Includes only events that involve this account."""
    cross_ledger: bool | None
    """`false` leaves out transactions that other ledgers own. True by default."""
    unordered: Sequence[Text]
    """Accounts whose events can be delivered out of order, such as a fee account."""
    max_events: int
    """The maximum number of events in one message. Defaults to 1."""
    hold_for_seconds: int
    """Seconds for which a rejected event delays later events of the same accounts. Defaults to 3600."""
    ledgers: Sequence[Text]
    """Delivers the events of these ledgers instead of this one's, including ledgers that are created later. Your key must cover
    them.
    """


class NodeReplacement(TypedDict, total=False):
    peer_address: Text
    """An address as `host:port`. Unchanged if omitted."""
    https_address: Text
    """An address as `host:port`. Unchanged if omitted."""
    if_version: int
    request: Text


class NodeRequest(TypedDict, total=False):
    data_centre: Text
    peer_address: Text
    """An address as `host:port`."""
    https_address: Text
    """An address as `host:port`."""
    state: Literal["active", "draining", "gone"]
    give_up_data_centre: bool
    """Drains the node even if it is the last one in its data centre."""
    if_version: int
    """Returns 412 unless the cluster's `version` has this value."""
    request: Text


class OpenAccountsRequest(TypedDict, total=False):
    accounts: Required[Sequence[NewAccount]]


class PostTransfersRequest(TypedDict, total=False):
    transfers: Required[Sequence[NewTransfer]]


class ShardMoveParams(TypedDict, total=False):
    shard: Required[int]
    from_: Text
    """The node that gives up its replica. It is ignored in a request."""
    to: Required[Text]
    """The node that gets the replica of its data centre."""


class RebalanceRequest(TypedDict, total=False):
    moves: Required[Sequence[ShardMoveParams]]
    if_version: int
    """Returns 412 unless the cluster's `version` has this value."""
    request: Text


class ReconciliationInputColumns(TypedDict, total=False):
    """Templates with column names in braces, such as `{booking}-{number}`."""
    reference: Text
    amount: Required[Text]
    """The amount in major units, such as dollars. Positive is a credit, and negative is a debit."""
    debit: Text
    """Use this if debits have their own column."""
    date: Required[Text]


class ReconciliationInput(TypedDict, total=False):
    id: Text
    ledger: Text
    """Defaults to `main`."""
    account: Required[Text]
    from_: dt.datetime
    """The start of the period. Defaults to the day of the earliest line."""
    until: dt.datetime
    """The end of the period. Defaults to the day of the latest line."""
    days_apart_max: int
    """The date tolerance for matching, in days. Defaults to 3."""
    perspective: Literal["same", "opposite"]
    """Use `opposite` if a credit on the statement is a debit on your account. Defaults to `same`."""
    delimiter: Text
    """Defaults to a comma."""
    date_format: Text
    """A strftime format. Defaults to `%Y-%m-%d`."""
    columns: Required[ReconciliationInputColumns]
    """Templates with column names in braces, such as `{booking}-{number}`."""
    retention_seconds: int
    """Erases the text of the statement this long after the reconciliation finishes. It cannot be changed later. Without it, the text
    is kept permanently. Needs a key store. See `docs/guides/reconciliation.md`.
    """
    csv: Required[Text]
    """The content of the file. Its first line names the columns."""


class Refund(TypedDict, total=False):
    id: Text
    """The id of the new transfer. If you supply no id, the server generates one."""
    code: Text | None
    reference: Text | None
    metadata: Mapping[str, Any]
    """Your own JSON object of up to 4 KiB. It is stored as you sent it."""
    effective_at: dt.datetime | None
    effective_date: dt.date | None
    """The business day for accounting purposes. Cannot be combined with `effective_at`."""
    concerns: dt.date | None
    """For a correction, the day that it corrects. That day can be closed."""
    amount: Amount
    """The amount of a partial refund. Requires an id."""
    rest: bool
    """If true, refunds everything that is not yet refunded. Requires an id, and cannot be combined with `amount`. Defaults to false."""
    pending: bool
    """Makes the refund a hold. Requires an id."""
    timeout_seconds: int
    """Seconds until a pending refund expires."""
    force: bool
    """Skips balance and spending limits, but not frozen or closed accounts or a closed period. Requires the scope `transfers:force`,
    and may need approval. In a batch, an item that needs approval is `invalid` with `approval_needed`.
    """
    advice: bool
    """Like `force`, but also passes freezes and never counts as spending. Requires the scope `transfers:advice`, and so does
    changing a hold that has it. A capture then needs an id and an amount, and also works on a hold that has ended.
    """


class ReplayWebhookRequest(TypedDict, total=False):
    from_: dt.datetime
    dead_letters: Sequence[Text]
    """The ids of the dead letters to retry."""


class HoldItem(TypedDict, total=False):
    id: Required[Text]
    code: Text | None
    reference: Text | None
    metadata: Mapping[str, Any]
    """Your own JSON object of up to 4 KiB. It is stored as you sent it."""
    effective_at: dt.datetime | None
    effective_date: dt.date | None
    """The business day for accounting purposes. Cannot be combined with `effective_at`."""
    concerns: dt.date | None
    """For a correction, the day that it corrects. That day can be closed."""
    amount: Amount
    """The amount to capture. Defaults to everything that is held."""
    final: bool
    """True (the default) releases the rest of the hold. False keeps it on hold, and requires `amount` and an id."""
    over_capture: bool
    """Lets the amount exceed the hold. The excess is checked like a new payment."""
    force: bool
    """Skips balance and spending limits, but not frozen or closed accounts or a closed period. Requires the scope `transfers:force`,
    and may need approval. In a batch, an item that needs approval is `invalid` with `approval_needed`.
    """
    advice: bool
    """Like `force`, but also passes freezes and never counts as spending. Requires the scope `transfers:advice`, and so does
    changing a hold that has it. A capture then needs an id and an amount, and also works on a hold that has ended.
    """
    capture: Text
    """The id of the hold or held transaction to capture."""
    post: Text
    """Another name for `capture`."""
    void: Text
    """The id of the hold or held transaction to void. The item then takes no amount or date."""


class ResolveHoldsRequest(TypedDict, total=False):
    holds: Required[Sequence[HoldItem]]


class RollbackRequest(TypedDict, total=False):
    why: Text
    request: Text
    """An idempotency key. Repeating the request has no further effect."""
    if_version: int
    """Returns 412 unless the cluster's `version` has this value."""


class RotateWebhookSecretRequest(TypedDict, total=False):
    overlap_seconds: int
    """How long the previous credential stays valid. Defaults to 86400."""


class SegmentRepair(TypedDict, total=False):
    last_entry: Required[int]
    """The journal entry at which the segment ends."""
    record: Text
    """The record of an uploaded replacement, in base64. Without it, a replica writes one from its own disk."""


class SettingRequest(TypedDict, total=False):
    value: Required[Text]
    """The new value. An empty string removes the value."""
    why: Text
    ledger: Text
    """Restricts the value to this ledger."""
    data_centre: Text
    """Restricts the value to this data centre."""
    node: Text
    """Restricts the value to this node."""
    at_once: bool
    """Applies the value immediately, without a staged rollout or automatic rollback."""
    step_seconds: int
    """The minimum duration of each step, from 1 to 86400. Defaults to 240."""
    shares: Sequence[int]
    """The percentage of accounts in each step, increasing and at most 50. Defaults to 1, 10, 50."""
    request: Text
    """An idempotency key. Repeating the request has no further effect."""
    if_version: int
    """Returns 412 unless the cluster's `version` has this value."""


class ShardRequest(TypedDict, total=False):
    pin: Text
    """The node that should hold the shard in its data centre."""
    unpin: Text
    """The node whose pin to remove. An empty string removes all pins of the shard."""
    if_version: int
    request: Text


class TokenRequest(TypedDict, total=False):
    """`scopes` and `ledgers` default to those of the caller."""
    seconds: int
    """The token's lifetime. Defaults to 300."""
    scopes: Sequence[Text]
    """Scopes and roles. `*` grants all."""
    ledgers: Sequence[Text]
    """Ledger ids, prefixes such as `shop-*`, or `*` for all ledgers."""


class TransactionCapture(TypedDict, total=False):
    id: Text
    """The id of the new transfer. If you supply no id, the server generates one."""
    code: Text | None
    reference: Text | None
    metadata: Mapping[str, Any]
    """Your own JSON object of up to 4 KiB. It is stored as you sent it."""
    effective_at: dt.datetime | None
    effective_date: dt.date | None
    """The business day for accounting purposes. Cannot be combined with `effective_at`."""
    concerns: dt.date | None
    """For a correction, the day that it corrects. That day can be closed."""
    amount: Amount
    """The amount to capture. Defaults to everything that is held."""
    final: bool
    """True (the default) releases the rest of the hold. False keeps it on hold, and requires `amount` and an id."""
    over_capture: bool
    """Lets the amount exceed the hold. The excess is checked like a new payment."""
    force: bool
    """Skips balance and spending limits, but not frozen or closed accounts or a closed period. Requires the scope `transfers:force`,
    and may need approval. In a batch, an item that needs approval is `invalid` with `approval_needed`.
    """
    advice: bool
    """Like `force`, but also passes freezes and never counts as spending. Requires the scope `transfers:advice`, and so does
    changing a hold that has it. A capture then needs an id and an amount, and also works on a hold that has ended.
    """
    transfers: Mapping[str, Amount]
    """The amount for each leg, by transfer id or name. 0 skips that leg. In a capture, a share that is not listed follows its rule.
    Cannot be combined with `amount`.
    """
    others: Literal["all", "none"]
    """What the legs that `transfers` does not list get. Defaults to `all`. In an order with `customer`, omitting it means `none`."""
    only: Sequence[Text]
    """The items that the request acts on, in an order with `customer`. Their shares follow. Cannot be combined with `transfers`."""


class TransactionRefund(TypedDict, total=False):
    id: Text
    """The id of the new transfer. If you supply no id, the server generates one."""
    code: Text | None
    reference: Text | None
    metadata: Mapping[str, Any]
    """Your own JSON object of up to 4 KiB. It is stored as you sent it."""
    effective_at: dt.datetime | None
    effective_date: dt.date | None
    """The business day for accounting purposes. Cannot be combined with `effective_at`."""
    concerns: dt.date | None
    """For a correction, the day that it corrects. That day can be closed."""
    amount: Amount
    """The amount of a partial refund. Requires an id."""
    rest: bool
    """If true, refunds everything that is not yet refunded. Requires an id, and cannot be combined with `amount`. Defaults to false."""
    pending: bool
    """Makes the refund a hold. Requires an id."""
    timeout_seconds: int
    """Seconds until a pending refund expires."""
    force: bool
    """Skips balance and spending limits, but not frozen or closed accounts or a closed period. Requires the scope `transfers:force`,
    and may need approval. In a batch, an item that needs approval is `invalid` with `approval_needed`.
    """
    advice: bool
    """Like `force`, but also passes freezes and never counts as spending. Requires the scope `transfers:advice`, and so does
    changing a hold that has it. A capture then needs an id and an amount, and also works on a hold that has ended.
    """
    transfers: Mapping[str, Amount]
    """The amount for each leg, by transfer id or name. 0 skips that leg. In a capture, a share that is not listed follows its rule.
    Cannot be combined with `amount`.
    """
    others: Literal["all", "none"]
    """What the legs that `transfers` does not list get. Defaults to `all`. In an order with `customer`, omitting it means `none`."""
    only: Sequence[Text]
    """The items that the request acts on, in an order with `customer`. Their shares follow. Cannot be combined with `transfers`."""
    keep: Sequence[Text]
    """The names or ids of legs that are not refunded. The other legs pay the whole `amount`. Only an order with `customer` takes it
    together with `transfers`.
    """
    paid_by: Mapping[str, Text]
    """By leg name or id, the account that pays the leg's part in place of its credit account. The account's class in the chart of
    accounts must have `pays_refunds`. In a declared order, it replaces that credit account in every leg of the refund.
    """
    over_refund: bool
    """Lets a chargeback exceed what is refundable. Requires `force`, and cannot be combined with `rest` or `pending`."""
    recorded: bool
    """Books the amounts in `transfers` without the order's share rules and guards, as after a restore. Requires the scope
    `transfers:force`.
    """


class TryTransfersRequest(TypedDict, total=False):
    transfers: Required[Sequence[NewTransfer]]


class VoidRequest(TypedDict, total=False):
    id: Text
    """The id of the new transfer. If you supply no id, the server generates one."""
    code: Text | None
    reference: Text | None
    metadata: Mapping[str, Any]
    """Your own JSON object of up to 4 KiB. It is stored as you sent it."""


class WebhookChange(TypedDict, total=False):
    """Omitted fields keep their values."""
    url: Text
    """An HTTPS URL with a host name. `docs/guides/webhooks.md` lists the allowed destinations. The URL is stored in the journal, so
    do not put a secret in it.
    """
    status: Literal["active", "paused"]
    unordered: Sequence[Text]
    """Accounts whose events can be delivered out of order, such as a fee account."""
    max_events: int
    """The maximum number of events in one message."""
    hold_for_seconds: int
    """Seconds for which a rejected event delays later events of the same accounts."""
