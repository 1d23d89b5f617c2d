# Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
"""What the API returns. Amounts are integers in minor units."""
import datetime as dt
from dataclasses import dataclass, field
from typing import Any

from ._codec import Amount, Model


@dataclass(frozen=True, kw_only=True)
class AcceptedClock(Model):
    node: str
    moved_us: int
    """How far the node's time moved. 0 if it already followed its clock."""
    time: dt.datetime
    """The time that the node uses now."""


@dataclass(frozen=True, kw_only=True)
class AccessNote(Model):
    id: str
    noted_at: dt.datetime
    """When the entry was committed."""
    kind: str
    """One of: request, refusals."""
    at: dt.datetime
    """When the request arrived. An entry of the kind `refusals` counts denied requests, and this is the start of their minute."""
    node: str
    caller: str | None = None
    """Absent for denied requests if the caller is unknown, or if the entry combines several callers."""
    person: str | None = None
    method: str | None = None
    route: str | None = None
    """The path template, as written in this document."""
    ledger: str | None = None
    target: str | None = None
    """The id in the path."""
    query: str | None = None
    request_id: str | None = None
    client_address: str | None = None
    """The client's IP address. Present if the node has `https.trusted_proxies`."""
    transaction_id: str | None = None
    """The id that the request gave to its refund or forced transfer. Absent if it gave none."""
    body_sha256: str | None = None
    """Absent if there was no body, or if the body contained personal data."""
    status: int | None = None
    """The HTTP status of the denied requests. Absent if the entry combines several statuses."""
    count: int | None = None
    """The number of denied requests."""


@dataclass(frozen=True, kw_only=True)
class AccessNotePage(Model):
    data: list[AccessNote]
    has_more: bool
    next_cursor: str | None = None


@dataclass(frozen=True, kw_only=True)
class Balances(Model):
    """`balance` is the posted balance on the account's normal side. `available` subtracts outgoing amounts that are on hold or whose
    outcome is unknown. It does not add incoming amounts whose outcome is unknown.
    """
    debits_posted: Amount
    """A whole number of minor units from 0 to 2^128-1."""
    credits_posted: Amount
    """A whole number of minor units from 0 to 2^128-1."""
    debits_pending: Amount
    """A whole number of minor units from 0 to 2^128-1."""
    credits_pending: Amount
    """A whole number of minor units from 0 to 2^128-1."""
    balance: Amount
    available: Amount
    overdraft_used: Amount | None = None
    """If the account has an overdraft, the amount by which its posted totals exceed the limit."""
    overdraft_left: Amount | None = None
    """The part of the overdraft that is not used, on hold, or reserved by a transfer whose outcome is unknown."""


@dataclass(frozen=True, kw_only=True)
class Spending(Model):
    """Limits how much payments and new holds can reduce the balance. Null means no limit. Days and months follow the ledger's
    calendar. A payment counts when it is made, whatever its effective date. Refunds neither use up nor restore the allowance. A
    limit that you set during a day counts from the start of that day. In an update, omitted limits keep their values, and null in
    place of the object removes all three.
    """
    payment: Amount | None = None
    """The limit on the sum of the account's transfers in one transaction."""
    day: Amount | None = None
    month: Amount | None = None


@dataclass(frozen=True, kw_only=True)
class AccountSpent(Model):
    """The amounts that currently count against the spending limits. Present when you read a single account that has such limits."""
    day: Amount | None = None
    month: Amount | None = None


@dataclass(frozen=True, kw_only=True)
class ApprovalAmount(Model):
    ledger: str
    asset: str
    """A currency or other asset as `CODE/scale`. The scale is the number of decimal places. Letter case matters."""
    amount: Amount
    """What the accounts pay, less what each of them receives, in the transfers that touch this ledger."""
    max_amount: Amount | None = None
    """The most that some of the legs could move, such as a capture by leg or the accounts in `paid_by`. Present if that is more."""


@dataclass(frozen=True, kw_only=True)
class ApprovalNeeded(Model):
    """Present in the result of a dry run if the request would wait for approval."""
    ledger: str
    """The ledger that would have the approval."""
    reason: str | None = None
    amounts: list[ApprovalAmount] | None = None
    """What a refund or forced request moves, for each ledger and asset. It never moves more."""
    has_more_amounts: bool | None = None
    """The request has more assets than `amounts` can list. Their amounts are fixed too."""


@dataclass(frozen=True, kw_only=True)
class Account(Model):
    id: str
    asset: str
    """A currency or other asset as `CODE/scale`. The scale is the number of decimal places. Letter case matters."""
    normal_side: str
    """One of: debit, credit."""
    limit: str
    """One of: none, debits_must_not_exceed_credits, credits_must_not_exceed_debits."""
    overdraft: Amount
    """A whole number of minor units from 0 to 2^128-1."""
    metadata: dict[str, Any]
    """Your own JSON object of up to 4 KiB. It is stored as you sent it."""
    frozen: str
    """One of: none, debits, credits, both."""
    status: str
    """One of: open, closed."""
    balances: Balances
    """`balance` is the posted balance on the account's normal side. `available` subtracts outgoing amounts that are on hold or whose
    outcome is unknown. It does not add incoming amounts whose outcome is unknown.
    """
    version: int
    created_at: dt.datetime | None = None
    spending: Spending | None = None
    """Limits how much payments and new holds can reduce the balance. Null means no limit. Days and months follow the ledger's
    calendar. A payment counts when it is made, whatever its effective date. Refunds neither use up nor restore the allowance. A
    limit that you set during a day counts from the start of that day. In an update, omitted limits keep their values, and null in
    place of the object removes all three.
    """
    low_balance: Amount | None = None
    """The ledger emits a `balance_low` event when the balance falls below this amount."""
    spent: AccountSpent | None = None
    """The amounts that currently count against the spending limits. Present when you read a single account that has such limits."""
    subject: str | None = None
    """The id of the person that `personal` belongs to. The id itself can never be erased, so use a number and not a name."""
    personal_sealed: str | None = None
    """The encrypted form of `personal`, in base64url."""
    dry_run: bool | None = None
    """Marks the result of a dry run. Nothing was changed."""
    approval_needed: ApprovalNeeded | None = None
    """Present in the result of a dry run if the request would wait for approval."""


@dataclass(frozen=True, kw_only=True)
class AccountPage(Model):
    data: list[Account]
    has_more: bool
    next_cursor: str | None = None
    searched_to: dt.datetime | None = None
    """If a search has more pages, it has examined everything newer than this time."""


@dataclass(frozen=True, kw_only=True)
class AccountResult(Model):
    id: str
    asset: str | None = None
    """A currency or other asset as `CODE/scale`. The scale is the number of decimal places. Letter case matters."""
    normal_side: str | None = None
    """One of: debit, credit."""
    limit: str | None = None
    """One of: none, debits_must_not_exceed_credits, credits_must_not_exceed_debits."""
    overdraft: Amount | None = None
    """A whole number of minor units from 0 to 2^128-1."""
    metadata: dict[str, Any] | None = None
    """Your own JSON object of up to 4 KiB. It is stored as you sent it."""
    frozen: str | None = None
    """One of: none, debits, credits, both."""
    status: str | None = None
    """One of: open, closed."""
    balances: Balances | None = None
    """`balance` is the posted balance on the account's normal side. `available` subtracts outgoing amounts that are on hold or whose
    outcome is unknown. It does not add incoming amounts whose outcome is unknown.
    """
    version: int
    created_at: dt.datetime | None = None
    spending: Spending | None = None
    """Limits how much payments and new holds can reduce the balance. Null means no limit. Days and months follow the ledger's
    calendar. A payment counts when it is made, whatever its effective date. Refunds neither use up nor restore the allowance. A
    limit that you set during a day counts from the start of that day. In an update, omitted limits keep their values, and null in
    place of the object removes all three.
    """
    low_balance: Amount | None = None
    """The ledger emits a `balance_low` event when the balance falls below this amount."""
    spent: AccountSpent | None = None
    """The amounts that currently count against the spending limits. Present when you read a single account that has such limits."""
    subject: str | None = None
    """The id of the person that `personal` belongs to. The id itself can never be erased, so use a number and not a name."""
    personal_sealed: str | None = None
    """The encrypted form of `personal`, in base64url."""
    dry_run: bool | None = None
    """Marks the result of a dry run. Nothing was changed."""
    approval_needed: ApprovalNeeded | None = None
    """Present in the result of a dry run if the request would wait for approval."""


@dataclass(frozen=True, kw_only=True)
class CodeTotal(Model):
    code: str | None = None
    """Null stands for the lines without a code."""
    lines: int
    """The number of statement lines."""
    debits: Amount
    """A whole number of minor units from 0 to 2^128-1."""
    credits: Amount
    """A whole number of minor units from 0 to 2^128-1."""
    net: Amount
    """On the account's normal side."""


@dataclass(frozen=True, kw_only=True)
class AccountTotals(Model):
    account: str
    asset: str
    """A currency or other asset as `CODE/scale`. The scale is the number of decimal places. Letter case matters."""
    normal_side: str
    """One of: debit, credit."""
    from_date: dt.date | None = None
    until_date: dt.date | None = None
    at: dt.datetime | None = None
    """The totals include what was committed by this time."""
    final: bool
    """In a read by business day, true if the days are closed, so that the result can never change."""
    debits: Amount
    """Of all codes, on every page."""
    credits: Amount
    """Of all codes, on every page."""
    net: Amount
    """The change of the balance on these days."""
    data: list[CodeTotal]
    has_more: bool
    next_cursor: str | None = None


@dataclass(frozen=True, kw_only=True)
class Alert(Model):
    name: str
    severity: str
    """One of: page, ticket."""
    summary: str
    state: str
    """One of: pending, firing."""
    metric: str
    value: int
    since: dt.datetime


@dataclass(frozen=True, kw_only=True)
class AlertList(Model):
    node: str
    """The responding node."""
    data: list[Alert]


@dataclass(frozen=True, kw_only=True)
class ApprovalAct(Model):
    caller: str
    person: str
    at: dt.datetime
    remark: str | None = None


@dataclass(frozen=True, kw_only=True)
class ApprovalOutcome(Model):
    """The response to the request, once the approval is `done` or `failed`."""
    status: int
    code: str | None = None
    """A stable error code for programs. The HTTP status gives its category: 400 is an invalid request, 401 and 403 concern the
    credential, 404 is a missing resource, 409 is a conflict, and 422 is a decline. 429 and 503 are temporary: if `retryable` is
    true, the attempt had no effect. See `docs/reference/errors.md`.
    """


@dataclass(frozen=True, kw_only=True)
class ApprovalRequest(Model):
    """The original request. Present only when you read a single approval."""
    body: dict[str, Any]
    partly_hidden: bool | None = None
    """Present if `body` leaves out parts that belong to ledgers that you cannot access."""
    idempotency_key: str | None = None
    if_match: list[int] | None = None
    """The versions that the request's `If-Match` accepts."""


@dataclass(frozen=True, kw_only=True)
class Approval(Model):
    dry_run: bool | None = None
    """Marks the result of a dry run. Nothing was changed."""
    id: str
    ledger: str
    status: str
    """`approved` means that the request is being carried out. `failed` means that it was approved, but was then declined or
    rejected. One of: pending, approved, done, failed, declined, expired.
    """
    digest: str
    """A hash of the request and the requester."""
    reason: str
    """A human-readable reason why approval is needed. Amounts are in minor units."""
    method: str
    path: str
    asked: ApprovalAct
    expires_at: dt.datetime
    decided: ApprovalAct | None = None
    amounts: list[ApprovalAmount] | None = None
    """What a refund or forced request moves, for each ledger and asset. It never moves more."""
    has_more_amounts: bool | None = None
    """The request has more assets than `amounts` can list. Their amounts are fixed too."""
    replaced_by: str | None = None
    """The approval that asks again, because the request would have moved more than `amounts`."""
    outcome: ApprovalOutcome | None = None
    """The response to the request, once the approval is `done` or `failed`."""
    request: ApprovalRequest | None = None
    """The original request. Present only when you read a single approval."""


@dataclass(frozen=True, kw_only=True)
class ApprovalPage(Model):
    data: list[Approval]
    has_more: bool
    next_cursor: str | None = None


@dataclass(frozen=True, kw_only=True)
class ApprovalRules(Model):
    dry_run: bool | None = None
    """Marks the result of a dry run. Nothing was changed."""
    approval_needed: ApprovalNeeded | None = None
    """Present in the result of a dry run if the request would wait for approval."""
    ledger: str
    amounts: dict[str, Amount]
    periods: bool
    chart: bool | None = None
    """Present if true."""
    platform_keys: bool | None = None
    """Present if true."""
    reconciliation: bool | None = None
    """Present if true."""


@dataclass(frozen=True, kw_only=True)
class ArchiveSegment(Model):
    first_entry: int
    last_entry: int
    object: str
    """Its name in the store."""
    bytes: int
    record: str
    """The segment's record in the journal, in base64."""
    error: str | None = None
    """Why the object cannot be read. Without `verify`, only damage that the node has already found."""


@dataclass(frozen=True, kw_only=True)
class ArchiveSegments(Model):
    segments: list[ArchiveSegment]
    has_more: bool


@dataclass(frozen=True, kw_only=True)
class JobProgress(Model):
    done: int
    total: int
    """0 until the total is known."""


@dataclass(frozen=True, kw_only=True)
class AuditJobResult(Model):
    """Present when the job is done."""
    report: str
    """The id of the report."""


@dataclass(frozen=True, kw_only=True)
class AuditReport(Model):
    id: str | None = None
    """The id of the job. For an audit of one ledger, `~` and the ledger's id are appended."""
    status: str | None = None
    """One of: waiting, running, done, failed."""
    progress: JobProgress | None = None
    created_at: dt.datetime | None = None
    ended_at: dt.datetime | None = None
    failure: str | None = None
    """The reason why the job failed."""
    asks: bool | None = None
    """True if you can fix the failure by setting the option that `failure` names."""
    asked_options: list[str] | None = None
    """The options that can resolve `failure`, without their dashes."""
    expires_at: dt.datetime | None = None
    """When the text of the statement is erased. Present for a finished reconciliation with `retention_seconds`."""
    result: AuditJobResult | None = None
    """Present when the job is done."""
    format: Any | None = None
    """The name and version of the report format."""
    verdict: str | None = None
    """One of: pass, fail, incomplete."""


@dataclass(frozen=True, kw_only=True)
class AuditStatusBooksRestoresItem(Model):
    generation: int
    log_indexes: list[int]
    """The index of the last restored entry of each shard."""
    complete_until: dt.datetime
    """The restore includes everything that was confirmed up to this time."""
    tag: int | None = None
    """A random number that makes the ids of later events unique."""


@dataclass(frozen=True, kw_only=True)
class AuditStatusBooks(Model):
    """Identifies the cluster's data. A restored cluster inherits the id from the backup."""
    id: str
    """The id of the cluster in which the data originated."""
    generation: int
    """0 if the data was never restored. Each restore increases it."""
    drill: bool | None = None
    """True for a read-only test restore."""
    restores: list[AuditStatusBooksRestoresItem] | None = None


@dataclass(frozen=True, kw_only=True)
class TrustedDisksItem(Model):
    node: str
    number: int
    write: int
    """The number of the disk's last write at that time."""
    at: dt.datetime


@dataclass(frozen=True, kw_only=True)
class TableBytes(Model):
    rows: int
    """Bytes in sorted files."""
    blobs: int
    """Bytes in files of large values."""


@dataclass(frozen=True, kw_only=True)
class DiskBytes(Model):
    """The disk space that this node's data used a few seconds ago."""
    total: int
    write_ahead: int
    log: TableBytes
    meta: TableBytes
    state: TableBytes
    queues: TableBytes
    tables: TableBytes
    history: TableBytes | None = None


@dataclass(frozen=True, kw_only=True)
class ReplicaComparison(Model):
    replica: int
    data_centre: str | None = None
    applied: int
    """The index of the last applied entry. 0 while the replica has no state."""
    clock: dt.datetime | None = None
    compared_at: int
    """The newest index at which the replica was compared."""
    agrees: bool
    """True if the states were equal at `compared_at`."""


@dataclass(frozen=True, kw_only=True)
class DivergenceKeysItem(Model):
    key: str
    """`{ledger}/{id}`."""
    here: str | None = None
    elsewhere: str | None = None


@dataclass(frozen=True, kw_only=True)
class Divergence(Model):
    index: int
    """The first entry after which the states are known to differ."""
    noticed_at: dt.datetime | None = None
    over: bool
    """True if all replicas agree again."""
    times: int
    """How often the responding node has found its own state wrong since it started. From the second time, it stops serving the shard
    for one minute, then two, then four, and so on.
    """
    replicas: list[int]
    """The replicas that differ from the majority or, if there is no majority, from this node."""
    keys: list[DivergenceKeysItem]
    """The records that differ."""


@dataclass(frozen=True, kw_only=True)
class DigestsAt(Model):
    index: int
    journal_hash: str
    state_digest: str


@dataclass(frozen=True, kw_only=True)
class Totals(Model):
    """Checksums for comparing shards and replicas, computed modulo 2^128. For exact sums, use the trial balance."""
    counterpart: int | None = None
    """The other shard of a clearing account."""
    asset: str
    """A currency or other asset as `CODE/scale`. The scale is the number of decimal places. Letter case matters."""
    debits_posted: Amount
    """A whole number of minor units from 0 to 2^128-1."""
    credits_posted: Amount
    """A whole number of minor units from 0 to 2^128-1."""
    debits_pending: Amount
    """A whole number of minor units from 0 to 2^128-1."""
    credits_pending: Amount
    """A whole number of minor units from 0 to 2^128-1."""


@dataclass(frozen=True, kw_only=True)
class ShardStatus(Model):
    """The status of one shard. If the responding node does not host the shard or is replacing its state, you get only `shard`,
    `hosted`, the last known `owner` and `members`, and the comparison of its replicas.
    """
    shard: int
    hosted: bool
    """True if the responding node has a replica that has caught up."""
    members: list[int]
    """The replicas that vote."""
    agreement: str
    """Whether the replicas have the same state at the same index. `split` means that no majority agrees. `journals_differ` means
    that even the journal entries differ, which copying another replica's state cannot fix. One of: unknown, agree, others_differ,
    here_differs, split, journals_differ.
    """
    agreed_at: int
    """The newest index at which all responding replicas had the same state."""
    replicas: list[ReplicaComparison]
    """The other replicas."""
    divergence: Divergence | None = None
    """The latest divergence since the node started."""
    applied: int | None = None
    highest_seen: int | None = None
    owner: int
    """The replica that can write the next entry without a prepare round."""
    voting: bool | None = None
    clock: dt.datetime | None = None
    journal_hash: str | None = None
    state_digest: str | None = None
    digests_at: DigestsAt | None = None
    totals: list[Totals] | None = None
    clearing: list[Totals] | None = None
    in_doubt: int | None = None


@dataclass(frozen=True, kw_only=True)
class AuditStatus(Model):
    cluster_id: str
    data_centre: str
    replica: int
    has_quorum: bool
    clock_offset_us: int
    """How far the clock of the machine is ahead of the time of most nodes."""
    clock_withheld_us: int | None = None
    """Only in the audit status. A forward step of the machine's clock that this node does not follow."""
    peers_up: list[int]
    books: AuditStatusBooks | None = None
    """Identifies the cluster's data. A restored cluster inherits the id from the backup."""
    disk_standing: str
    """Whether the disk has every write that the node ever acknowledged. The node votes on payments only when this is `good`.
    `set_back` means that the disk is an older copy. One of: good, in_doubt, set_back.
    """
    disk_waits_for: list[str]
    """Nodes that must respond before this node can vote, or before all open entries can be decided."""
    trusted_disks: list[TrustedDisksItem] | None = None
    """Each use of `trust-disk`, in which an operator declared a disk current. If that was wrong, payments confirmed earlier were
    lost. Absent if it was never used.
    """
    disk_bytes: DiskBytes
    """The disk space that this node's data used a few seconds ago."""
    shards: list[ShardStatus]


@dataclass(frozen=True, kw_only=True)
class Backup(Model):
    writer: str
    trouble: str
    complete_at: dt.datetime
    """The backup includes everything that was confirmed before this time."""
    told_at: dt.datetime
    history_changed: bool | None = None
    """True if the cluster no longer has entries that the writer has copied."""


@dataclass(frozen=True, kw_only=True)
class BackupList(Model):
    node: str
    """The responding node."""
    data: list[Backup]


@dataclass(frozen=True, kw_only=True)
class ReportRate(Model):
    """The rates at which one asset was translated."""
    asset: str
    """A currency or other asset as `CODE/scale`. The scale is the number of decimal places. Letter case matters."""
    rate: str
    average_rate: str
    historical_rate: str | None = None
    """Only in a balance sheet."""


@dataclass(frozen=True, kw_only=True)
class ReportClassesItem(Model):
    type: str
    """One of: asset, liability, equity, revenue, expense."""
    match: str
    """Segments that are separated by `:`. `*` matches one whole segment, and a final `` any number of them, also none. `user:1`
    never matches `user:10`.
    """
    name: str | None = None
    amount: Amount
    """On the normal side of the type."""
    overdrawn: bool | None = None
    """True for the overdrawn accounts of a class that has `overdrawn_as`."""


@dataclass(frozen=True, kw_only=True)
class BalanceSheetItem(Model):
    asset: str
    """A currency or other asset as `CODE/scale`. The scale is the number of decimal places. Letter case matters."""
    assets: Amount
    """The exact sum over many accounts, in integer minor units. It can be negative."""
    liabilities: Amount
    """The exact sum over many accounts, in integer minor units. It can be negative."""
    equity: Amount
    """Includes `retained_earnings`."""
    retained_earnings: Amount
    """All revenue minus all expenses."""
    earlier_years: Amount | None = None
    """The part of `retained_earnings` from before `year_from`."""
    this_year: Amount | None = None
    """The part of `retained_earnings` since `year_from`."""
    translation_difference: Amount | None = None
    """With `in`, what different rates and rounding leave over. It is part of `equity`."""
    unclassified: Amount
    """Credits minus debits of the accounts without a class."""
    other_ledgers: Amount
    """What this ledger's accounts paid to other ledgers, net."""
    classes: list[ReportClassesItem]
    """The classes that have transfers on the report's days, by type and then in the order of the chart."""


@dataclass(frozen=True, kw_only=True)
class BalanceSheet(Model):
    year_from: dt.date | None = None
    """If the chart has `year_starts`, the first day of the fiscal year."""
    in_: str | None = None
    """The asset into which the report was translated."""
    rates: list[ReportRate] | None = None
    """Only with `in`."""
    ledger: str
    on: dt.date
    """A business day."""
    at: dt.datetime | None = None
    """The report includes what was committed by this time."""
    final: bool
    """True if the days are closed. Only a change of chart can then change the report."""
    chart_version: int
    data: list[BalanceSheetItem]


@dataclass(frozen=True, kw_only=True)
class BlockedTokens(Model):
    issuer: str
    """The `iss` value of an issuer in the node's configuration file."""
    claim: str
    """One of: sub, client_id, jti."""
    value: str
    until: dt.datetime | None = None
    """When the block ends. Null means never."""


@dataclass(frozen=True, kw_only=True)
class BlockedTokensPage(Model):
    data: list[BlockedTokens]
    has_more: bool
    next_cursor: str | None = None


@dataclass(frozen=True, kw_only=True)
class Caller(Model):
    name: str
    """The key's name, or `{issuer}/{sub}` for a JWT."""
    person: str
    source: str
    """One of: file, key, issuer."""
    proof: str
    """One of: secret, certificate, jwt, short_token."""
    scopes: list[str]
    """Scopes and roles. `*` grants all."""
    ledgers: list[str]
    """Ledger ids, prefixes such as `shop-*`, or `*` for all ledgers."""
    expires_at: dt.datetime | None = None
    rate: int | None = None
    burst: int | None = None


@dataclass(frozen=True, kw_only=True)
class AccountClassOpenOnFirstCredit(Model):
    """A booked credit to an account that does not exist opens it with these settings. A declined transfer opens nothing."""
    asset: str
    """A currency or other asset as `CODE/scale`. The scale is the number of decimal places. Letter case matters."""
    normal_side: str | None = None
    """The default is debit for assets and expenses, and otherwise credit. One of: debit, credit."""
    limit: str | None = None
    """One of: none, debits_must_not_exceed_credits, credits_must_not_exceed_debits."""
    overdraft: Amount | None = None
    """An `Amount`, or 0."""


@dataclass(frozen=True, kw_only=True)
class AccountClassRequire(Model):
    """A new account with other settings gets 422 `class_requirement_not_met`. Existing accounts and later changes are not checked.
    `open_on_first_credit` must agree, and takes its default limit and normal side from here.
    """
    asset: str | None = None
    """A currency or other asset as `CODE/scale`. The scale is the number of decimal places. Letter case matters."""
    normal_side: str | None = None
    """One of: debit, credit."""
    limit: str | None = None
    """One of: none, debits_must_not_exceed_credits, credits_must_not_exceed_debits."""


@dataclass(frozen=True, kw_only=True)
class AccountClass(Model):
    """The accounts whose ids match a pattern."""
    match: str
    """Segments that are separated by `:`. `*` matches one whole segment, and a final `` any number of them, also none. `user:1`
    never matches `user:10`.
    """
    type: str
    """One of: asset, liability, equity, revenue, expense."""
    name: str | None = None
    """The label in reports."""
    open_on_first_credit: AccountClassOpenOnFirstCredit | None = None
    """A booked credit to an account that does not exist opens it with these settings. A declined transfer opens nothing."""
    clears_within_hours: int | None = None
    """The time within which each account should return to zero. See `GET .../uncleared-accounts`."""
    require: AccountClassRequire | None = None
    """A new account with other settings gets 422 `class_requirement_not_met`. Existing accounts and later changes are not checked.
    `open_on_first_credit` must agree, and takes its default limit and normal side from here.
    """
    pays_refunds: bool | None = None
    """Whether a refund may name these accounts in `paid_by`. The default is false."""
    overdrawn_as: str | None = None
    """Of an asset or liability class. The balance sheet shows its overdrawn accounts under this name, on the other side."""


@dataclass(frozen=True, kw_only=True)
class Chart(Model):
    dry_run: bool | None = None
    """Marks the result of a dry run. Nothing was changed."""
    approval_needed: ApprovalNeeded | None = None
    """Present in the result of a dry run if the request would wait for approval."""
    ledger: str
    version: int
    """Counts from 1."""
    created_at: dt.datetime | None = None
    strict: bool
    year_starts: str | None = None
    """The month and day on which the fiscal year starts."""
    closing_code: str | None = None
    """The `code` of closing entries."""
    classes: list[AccountClass]
    accounts_without_class: list[str] | None = None
    """In a dry run, up to 1,000 accounts that would have no class."""
    more_accounts_without_class: bool | None = None
    """In a dry run, whether that list is incomplete."""


@dataclass(frozen=True, kw_only=True)
class CheckLiveResult(Model):
    status: str
    """One of: alive, ready."""


@dataclass(frozen=True, kw_only=True)
class CheckReadyResult(Model):
    status: str
    """One of: alive, ready."""


@dataclass(frozen=True, kw_only=True)
class ClusterNode(Model):
    name: str
    number: int
    """The node's number, which also identifies its replicas. It is never reused."""
    data_centre: str
    state: str
    """One of: active, draining."""
    peer_address: str
    """Empty if the address is only in the genesis file."""
    https_address: str
    """Empty if unknown."""
    machine: str | None = None
    """The label that the nodes of one machine share. Absent if the node has a machine of its own."""
    up: bool
    """True if the responding node can reach this node."""
    replicas: int
    """The number of shards for which the node is a member."""
    level_max: int | None = None
    """The highest format level that the node's release supports. Absent if the node has been silent for a minute."""


@dataclass(frozen=True, kw_only=True)
class ClusterPinsItem(Model):
    shard: int
    node: str


@dataclass(frozen=True, kw_only=True)
class ShardPlaceReplicasItem(Model):
    number: int
    durable: int
    """The last reported index up to which this replica has every entry."""
    member: bool


@dataclass(frozen=True, kw_only=True)
class ShardPlace(Model):
    """The current and desired placement of a shard."""
    shard: int
    owner: int
    """The number of the node that can write the next entry without a prepare round."""
    applied: int
    """The last index that the responding node has applied. 0 if it does not host the shard."""
    voting: bool
    members: list[int]
    """Numbers of the nodes that vote."""
    members_since: int
    """The index of the journal entry that set the current members."""
    wanted: list[int]
    replicas: list[ShardPlaceReplicasItem]
    newest: int
    """The highest index that any replica is known to have."""
    state: str
    """One of: in_place, moving, waiting."""
    step: str
    """A human-readable description of the next step."""


@dataclass(frozen=True, kw_only=True)
class Cluster(Model):
    cluster_id: str
    data_centre: str
    replica: int
    has_quorum: bool
    clock_offset_us: int
    """How far the clock of the machine is ahead of the time of most nodes."""
    clock_withheld_us: int | None = None
    """Only in the audit status. A forward step of the machine's clock that this node does not follow."""
    peers_up: list[int]
    node: str
    """The name of the responding node."""
    version: int
    """The version of the cluster's list of nodes and settings."""
    level: int
    """The format level. `PUT /v1/cluster/format-level` raises it."""
    nodes: list[ClusterNode]
    pins: list[ClusterPinsItem]
    shards: list[ShardPlace]
    queued_moves: int | None = None
    """The number of planned moves that have not started. Absent if there are none."""
    trusted_disks: list[TrustedDisksItem] | None = None
    """Each use of `trust-disk`, in which an operator declared a disk current. If that was wrong, payments confirmed earlier were
    lost. Absent if it was never used.
    """


@dataclass(frozen=True, kw_only=True)
class ClusterChange(Model):
    number: int
    """The node's number, or 0 if the change is not about a node."""
    version: int
    """The cluster's `version` after the change."""


@dataclass(frozen=True, kw_only=True)
class ClusterNodes(Model):
    data: list[ClusterNode]
    version: int


@dataclass(frozen=True, kw_only=True)
class TreeHeadRestoresItem(Model):
    generation: int
    log_index: int
    """The index of the shard's last restored entry."""
    complete_until: dt.datetime
    """The restore includes everything that was confirmed up to this time."""
    signature: str | None = None
    """A signature in the same format as that of the head."""


@dataclass(frozen=True, kw_only=True)
class TreeHead(Model):
    cluster_id: str
    data_centre: str
    """The data centre whose key signed the head."""
    shard: int
    tree_size: int
    """The number of transfers in the tree."""
    root: str
    """SHA-256 in hexadecimal."""
    log_index: int
    """The index of the newest journal entry in the tree."""
    time: dt.datetime
    """The shard's time at that entry."""
    signature: str | None = None
    """The Ed25519 signature in hexadecimal, or null if the data centre has no signing key."""
    restores: list[TreeHeadRestoresItem] | None = None
    """Every restore from a backup, oldest first. Absent if there was none. See `docs/reference/proof-formats.md`."""


@dataclass(frozen=True, kw_only=True)
class ConsistencyProof(Model):
    shard: int
    from_: int
    to: int
    path: list[str]
    """The hashes of a Merkle path, from the leaf to the root."""
    head: TreeHead
    public_key: str | None = None
    """The responding data centre's Ed25519 public key in PEM, or null if it has none. To verify signatures, get the key from the
    operator and not from this response.
    """


@dataclass(frozen=True, kw_only=True)
class DeadLetter(Model):
    id: str
    """The dead letter's id."""
    event_id: str
    type: str
    """`payment` is an immediate transfer or a capture. `refund` includes the capture of a pending refund. `hold_released` is a void
    or an expiry. A capture or an adjustment keeps its type if it also voids a leg. `refund_reversed` undoes a refund, and
    `refund` selects it too. A transaction with both posted and held legs is a `payment`, unless your filter selects only its
    holds. The `plan` types concern scheduled transfers. `refused` is a decline, and is emitted only if its details are stored
    (see `RefusalFigures`).
    """
    at: dt.datetime
    transaction_id: str | None = None
    status: str
    """One of: dead, replaying, received."""
    trouble: str | None = None
    """The receiver's last response."""
    given_up_at: dt.datetime
    ledger: str | None = None
    """The ledger of the event, if the webhook has `ledgers`."""


@dataclass(frozen=True, kw_only=True)
class DeadLetterPage(Model):
    data: list[DeadLetter]
    has_more: bool
    next_cursor: str | None = None


@dataclass(frozen=True, kw_only=True)
class DiskTrust(Model):
    node: str
    disk_standing: str
    """Whether the disk has every write that the node ever acknowledged. The node votes on payments only when this is `good`.
    `set_back` means that the disk is an older copy. One of: good, in_doubt, set_back.
    """


@dataclass(frozen=True, kw_only=True)
class Drill(Model):
    passed: bool
    summary: str
    by: str
    at: dt.datetime


@dataclass(frozen=True, kw_only=True)
class DrillList(Model):
    node: str
    """The responding node."""
    data: list[Drill]


@dataclass(frozen=True, kw_only=True)
class Endpoint(Model):
    node: str
    number: int
    data_centre: str
    state: str
    """One of: active, draining, resting."""
    url: str | None = None
    """Absent if the node has not advertised an address."""


@dataclass(frozen=True, kw_only=True)
class EndpointList(Model):
    node: str
    """The responding node."""
    books: str
    """The value to send in the `Books-Id` header."""
    version: int
    """The same value as the `Doors-Version` header."""
    data: list[Endpoint]


@dataclass(frozen=True, kw_only=True)
class Reserve(Model):
    """A rolling reserve. The settlement withholds `rate` of the credits in the `days` before `until`, rounded down. Returned payouts
    do not count.
    """
    rate: str
    """A fraction from 0 to 1, such as `10/100`."""
    days: int
    """Days of 24 hours."""
    of: str | None = None
    """With `net`, the debits of those days are subtracted from the credits first. Defaults to `credits`. One of: credits, net."""


@dataclass(frozen=True, kw_only=True)
class PayoutFee(Model):
    """A share of what a settlement can pay after its reserve, which is deducted from the payout. If it is not 0, the settlement is a
    transaction of two legs that are held as one: the payout `{id}~0`, and the leg `fee`. A void or a refund returns both, unless
    the refund keeps `fee`.
    """
    credit_account: str
    """Receives the fee. It is in the ledger of the settled account."""
    rate: str | None = None
    """A fraction from 0 to 1, such as `1/100`."""
    fixed: Amount | None = None
    """An `Amount`, or 0."""
    min: Amount | None = None
    """An `Amount`, or 0."""
    max: Amount | None = None
    """An `Amount`, or 0."""
    round: str | None = None
    """How the result of `rate` is rounded. Defaults to `half_up`. One of: half_up, half_even, down, up."""


@dataclass(frozen=True, kw_only=True)
class FailedSettlement(Model):
    id: str
    amount: Amount
    """The amount that came back."""


@dataclass(frozen=True, kw_only=True)
class Settlement(Model):
    """How the amount of a settlement was calculated. The amount is `brought_forward` + `credits` - `debits` - `reserved` - `fee` -
    `carried_forward`. You see it only in the ledger of the settled account, and with the scope `accounts:read` or
    `transfers:read`.
    """
    previous: str | None = None
    """The id of the account's previous settlement."""
    after: dt.datetime | None = None
    """The cut-off of the previous settlement."""
    until: dt.datetime
    brought_forward: Amount
    """What was earned up to `after`, less all settlements that were pending or paid."""
    credits: Amount
    """The credits after `after` and up to `until`, without those that returned a settlement."""
    debits: Amount
    """The debits in that range, without those that paid a settlement."""
    reserved: Amount
    """What the reserve withheld. Never more than was due."""
    carried_forward: Amount
    """What was due but not available or above `amount`. Negative if the account is in debt."""
    failed: list[FailedSettlement]
    """The first 20 settlements that were voided or refunded since the previous one. Their amounts are part of `brought_forward`."""
    fee: Amount | None = None
    """What the settlement's `fee` took."""


@dataclass(frozen=True, kw_only=True)
class Bounds(Model):
    gte: Amount | None = None
    """The inclusive minimum."""
    lte: Amount | None = None
    """The inclusive maximum."""


@dataclass(frozen=True, kw_only=True)
class Condition(Model):
    """Bounds on an account's `available`, `balance` or both. The account must be in the ledger in the path."""
    account: str
    available: Bounds | None = None
    balance: Bounds | None = None


@dataclass(frozen=True, kw_only=True)
class Original(Model):
    """The payment or hold that began a chain of captures, voids, adjustments and refunds."""
    id: str
    reference: str | None = None
    code: str | None = None
    metadata: dict[str, Any]
    """Your own JSON object of up to 4 KiB. It is stored as you sent it."""
    latest_code: str | None = None
    """The code of the nearest capture or refund in the chain that has one, if any. A transfer without a code counts under it in
    totals.
    """


@dataclass(frozen=True, kw_only=True)
class Author(Model):
    """Who sent a capture, void, adjustment, refund, annotation, or a forced or approved transfer. For an approved request, `author`
    is the maker and `approved_by` the checker. Other ledgers see neither.
    """
    caller: str
    """The name of the API key, token or certificate."""
    person: str | None = None


@dataclass(frozen=True, kw_only=True)
class DeclineDetails(Model):
    """The details of a decline. Every retry returns the same details. They are stored for `refund_exceeds_payment`, `period_closed`,
    `spending_limit_exceeded`, `day_is_over` and `dated_before_payment`, and for `already_reversed` after a partial refund. A
    ledger with `search.refused` stores them for all declines. You see `limit` and `left` only with the scope `accounts:read`.
    """
    refused_at: dt.datetime | None = None
    account: str | None = None
    """The account that caused the decline."""
    account_ledger: str | None = None
    """Present if that account is in another ledger."""
    rule: str | None = None
    """One of: payment, day, month, overdraft."""
    limit: Amount | None = None
    """A whole number of minor units from 0 to 2^128-1."""
    left: Amount | None = None
    """The largest amount that could have been accepted."""
    resets_at: dt.datetime | None = None
    """When the daily or monthly limit resets."""
    paid: Amount | None = None
    """A whole number of minor units from 0 to 2^128-1."""
    refunded: Amount | None = None
    """It can exceed `paid`, for example after a refund with `over_refund`."""
    refundable: Amount | None = None
    """A whole number of minor units from 0 to 2^128-1."""
    posted_by: str | None = None
    """Only in the problem document of `not_posted`: the latest capture of the hold, which can be refunded."""
    held: Amount | None = None
    """Only in a problem document: the amount on hold, if a capture or adjustment did not fit it."""
    closed_through: dt.date | None = None
    """A business day."""
    first_open: dt.date | None = None
    """A business day."""


@dataclass(frozen=True, kw_only=True)
class Transfer(Model):
    """If the request never reached a shard, or the id was cancelled, only the outcome is known. The transfer then has only `id`,
    `status`, `refusal`, `transaction_id`, `ledger`, `committed_at` and `shards`.
    """
    id: str
    debit_account: str | None = None
    credit_account: str | None = None
    amount: Amount | None = None
    """The amount. If the request did not fix it (`up_to`, `settle`, or a full capture), this is the amount moved. 0 for a transfer
    that moves nothing.
    """
    asset: str | None = None
    """The asset in the request, or else that of the accounts. Null if the node could not read them in time."""
    pending: bool | None = None
    timeout_seconds: int | None = None
    effective_at: dt.datetime | None = None
    code: str | None = None
    reference: str | None = None
    metadata: dict[str, Any] | None = None
    """Your own JSON object of up to 4 KiB. It is stored as you sent it."""
    amount_mode: str | None = None
    """One of: exact, up_to, settle."""
    until: dt.datetime | None = None
    """The cut-off of a settlement."""
    reserve: Reserve | None = None
    """A rolling reserve. The settlement withholds `rate` of the credits in the `days` before `until`, rounded down. Returned payouts
    do not count.
    """
    recorded_amount: Amount | None = None
    """A whole number of minor units from 0 to 2^128-1."""
    min_amount: Amount | None = None
    """A whole number of minor units from 0 to 2^128-1."""
    fee: PayoutFee | None = None
    """A share of what a settlement can pay after its reserve, which is deducted from the payout. If it is not 0, the settlement is a
    transaction of two legs that are held as one: the payout `{id}~0`, and the leg `fee`. A void or a refund returns both, unless
    the refund keeps `fee`.
    """
    recorded_fee: Amount | None = None
    """A whole number of minor units from 0 to 2^128-1."""
    settlement: Settlement | None = None
    """How the amount of a settlement was calculated. The amount is `brought_forward` + `credits` - `debits` - `reserved` - `fee` -
    `carried_forward`. You see it only in the ledger of the settled account, and with the scope `accounts:read` or
    `transfers:read`.
    """
    of_settlement: str | None = None
    """The settlement that this capture, void or refund belongs to."""
    conditions: list[Condition] | None = None
    """One entry for each bound."""
    debit_ledger: str | None = None
    credit_ledger: str | None = None
    status: str
    """One of: posted, pending, voided, expired, refused, in_doubt, aborted, planned, executed, lapsed, cancelled."""
    refusal: str | None = None
    """The reason, if the transfer was declined."""
    transaction_id: str
    ledger: str | None = None
    """The ledger that owns the id."""
    committed_at: dt.datetime | None = None
    shards: list[int]
    kind: str | None = None
    """Absent for an ordinary payment. `post` is a capture, `reverse` is a refund, and `plan` is a scheduled transfer. One of: hold,
    post, void, expire, reverse, plan, adjust.
    """
    follows: str | None = None
    """The transfer that this one captured, voided, adjusted or refunded. A hold that has it is a pending refund."""
    original: Original | None = None
    """The payment or hold that began a chain of captures, voids, adjustments and refunds."""
    type: str | None = None
    """What a transfer or a transaction did. `payment`, `capture`, `refund` and `refund_reversal` move money. A pending refund is a
    `hold`, and its capture is a `refund`. A `refund_reversal` undoes a refund. A transaction has the first type in this list that
    any of its legs has. One of: refund_reversal, refund, capture, payment, hold, adjustment, expiry, void, scheduled,
    scheduled_void.
    """
    author: Author | None = None
    """Who sent a capture, void, adjustment, refund, annotation, or a forced or approved transfer. For an approved request, `author`
    is the maker and `approved_by` the checker. Other ledgers see neither.
    """
    captured: Amount | None = None
    """What this leg has moved. Present if its transaction is shown with `totals`."""
    refunded: Amount | None = None
    """How much of `captured` was refunded, including pending refunds and what other accounts paid. With `over_refund` it can be
    more.
    """
    name: str | None = None
    """The name of the order's leg. Its captures, voids, adjustments and refunds have it too."""
    held_as_one: bool | None = None
    """True for a leg of a transaction that is held as one, and for what captures, voids or adjusts such a leg."""
    force: bool | None = None
    """Also true for an advice."""
    advice: bool | None = None
    approved_by: Author | None = None
    """Who sent a capture, void, adjustment, refund, annotation, or a forced or approved transfer. For an approved request, `author`
    is the maker and `approved_by` the checker. Other ledgers see neither.
    """
    over_capture: bool | None = None
    over_refund: bool | None = None
    paid_for: str | None = None
    """The account that would have paid this refund without `paid_by`. Also present on what captures, voids or undoes that refund."""
    paid_for_ledger: str | None = None
    """The ledger of `paid_for`, if it is another one."""
    received_for: str | None = None
    """The account that would have received this refund without `paid_by`."""
    received_for_ledger: str | None = None
    """The ledger of `received_for`, if it is another one."""
    customer: str | None = None
    """Present on the legs of an order with `customer`, and on what follows them. One of: pays, receives, none."""
    min_balance: Amount | None = None
    """A whole number of minor units from 0 to 2^128-1."""
    expected_amount: Amount | None = None
    """A whole number of minor units from 0 to 2^128-1."""
    expires_at: dt.datetime | None = None
    """When the hold expires. Present when you read a hold."""
    posted_amount: Amount | None = None
    """The amount captured so far. Present when you read a hold."""
    remaining_amount: Amount | None = None
    """The amount still held. Present when you read a hold."""
    resolved_by: str | None = None
    """The latest transfer that captured, adjusted, paid or voided this one, in full or in part. Present when you read a hold or
    scheduled transfer.
    """
    reversed_by: str | None = None
    """The transfer that completed the refund. Present when you read a fully refunded transfer."""
    refunded_amount: Amount | None = None
    """The total refunded so far. Present on a payment with partial refunds, and in the response to a partial refund."""
    refundable_amount: Amount | None = None
    """The amount of the payment that can still be refunded."""
    effective_date: dt.date | None = None
    """A business day."""
    concerns: dt.date | None = None
    """A business day."""
    notice_seconds: int | None = None
    execute_on: dt.date | None = None
    """A business day."""
    retry_until: dt.date | None = None
    """A business day."""
    due_at: dt.datetime | None = None
    """The time of the first attempt. Present when you read a scheduled transfer."""
    tries: int | None = None
    """The number of a scheduled transfer's latest attempt. Attempt n is made in the nth hour from `due_at`."""
    last_refusal: str | None = None
    """Why the last attempt was declined. Present when you read a scheduled transfer."""
    plan: str | None = None
    """The id of the scheduled transfer that created this payment."""
    subject: str | None = None
    """The id of the person that `personal` belongs to. The id itself can never be erased, so use a number and not a name."""
    personal_sealed: str | None = None
    """The encrypted form of `personal`, in base64url."""
    annotations: dict[str, Any] | None = None
    """Those of its transaction. Present if you ask with `with_annotations`."""
    annotations_version: int | None = None
    """The number of changes of the annotations so far. It is also their `ETag`."""
    refusal_figures: DeclineDetails | None = None
    """The details of a decline. Every retry returns the same details. They are stored for `refund_exceeds_payment`, `period_closed`,
    `spending_limit_exceeded`, `day_is_over` and `dated_before_payment`, and for `already_reversed` after a partial refund. A
    ledger with `search.refused` stores them for all declines. You see `limit` and `left` only with the scope `accounts:read`.
    """
    dry_run: bool | None = None
    """Marks the result of a dry run. Nothing was changed."""
    approval_needed: ApprovalNeeded | None = None
    """Present in the result of a dry run if the request would wait for approval."""


@dataclass(frozen=True, kw_only=True)
class TransactionTotals(Model):
    """Each amount is what the payers pay together, less what they receive, or 0 if that is negative. The payers are the accounts
    that paid more than they received when the transaction was created. Money that only passes through an account counts once. An
    account that receives money does not become a payer by paying shares of it, and `paid_by` does not change a refund's total.
    """
    asset: str
    """A currency or other asset as `CODE/scale`. The scale is the number of decimal places. Letter case matters."""
    total: Amount
    """As it was created."""
    held: Amount
    """The exact sum over many accounts, in integer minor units. It can be larger than 2^128-1."""
    captured: Amount
    """Includes legs that were never held."""
    refunded: Amount
    """What the net payers have got back. Includes pending refunds."""
    refundable: Amount
    """What the net payers can still get back."""


@dataclass(frozen=True, kw_only=True)
class RelatedTransaction(Model):
    id: str
    kind: str
    """`post` is a capture, `reverse` is a refund, and `move` is the payment of a scheduled transfer. One of: post, void, adjust,
    reverse, move.
    """
    type: str | None = None
    """What a transfer or a transaction did. `payment`, `capture`, `refund` and `refund_reversal` move money. A pending refund is a
    `hold`, and its capture is a `refund`. A `refund_reversal` undoes a refund. A transaction has the first type in this list that
    any of its legs has. One of: refund_reversal, refund, capture, payment, hold, adjustment, expiry, void, scheduled,
    scheduled_void.
    """
    follows: str | None = None
    """The id of the transaction that this one captures, voids, adjusts or refunds."""
    status: str
    """One of: posted, pending, voided, expired, refused, in_doubt, aborted, planned, executed, lapsed, cancelled."""
    committed_at: dt.datetime
    amount: Amount | None = None
    """Its part of the order's total, or the new total of an adjustment. If that is 0, as for a fee alone, its own total."""
    asset: str | None = None
    warning: str | None = None
    """It was booked although it breaks a guard of its order, so it may have moved the wrong money. Present when you read the order
    itself. One of: exceeds_amount, exceeds_payment, paid_by_gain, keep_changed_other_item.
    """


@dataclass(frozen=True, kw_only=True)
class Transaction(Model):
    id: str
    """The transaction's id. An expiry appears only in events, and has an id that clients cannot choose."""
    status: str
    """One of: posted, pending, voided, expired, refused, in_doubt, aborted, planned, executed, lapsed, cancelled."""
    refusal: str | None = None
    transaction_id: str
    ledger: str | None = None
    """The ledger that owns the id."""
    committed_at: dt.datetime | None = None
    shards: list[int]
    refused_transfer: str | None = None
    """The id of the transfer that broke the rule."""
    transfers: list[Transfer]
    type: str | None = None
    """What a transfer or a transaction did. `payment`, `capture`, `refund` and `refund_reversal` move money. A pending refund is a
    `hold`, and its capture is a `refund`. A `refund_reversal` undoes a refund. A transaction has the first type in this list that
    any of its legs has. One of: refund_reversal, refund, capture, payment, hold, adjustment, expiry, void, scheduled,
    scheduled_void.
    """
    author: Author | None = None
    """Who sent a capture, void, adjustment, refund, annotation, or a forced or approved transfer. For an approved request, `author`
    is the maker and `approved_by` the checker. Other ledgers see neither.
    """
    approved_by: Author | None = None
    """Who sent a capture, void, adjustment, refund, annotation, or a forced or approved transfer. For an approved request, `author`
    is the maker and `approved_by` the checker. Other ledgers see neither.
    """
    reference: str | None = None
    """Present if all legs have the same."""
    code: str | None = None
    """Present if all legs have the same."""
    metadata: dict[str, Any] | None = None
    """Present if all legs have the same."""
    annotations: dict[str, Any] | None = None
    """Present if you ask with `with_annotations`."""
    annotations_version: int | None = None
    """The number of changes of the annotations so far. It is also their `ETag`."""
    follows: str | None = None
    """The transaction that this one captures, voids, adjusts or refunds."""
    item_names: list[str] | None = None
    """What `only` can list. Present when you read an order with `customer`."""
    totals: list[TransactionTotals] | None = None
    """One entry for each asset. Present when you read or list a transaction that moves or holds money."""
    related: list[RelatedTransaction] | None = None
    """Its captures, voids, adjustments and refunds, oldest first. Present when you read one transaction, unless it has more than
    10,000 or the ledger's index is being built.
    """
    refusal_figures: DeclineDetails | None = None
    """The details of a decline. Every retry returns the same details. They are stored for `refund_exceeds_payment`, `period_closed`,
    `spending_limit_exceeded`, `day_is_over` and `dated_before_payment`, and for `already_reversed` after a partial refund. A
    ledger with `search.refused` stores them for all declines. You see `limit` and `left` only with the scope `accounts:read`.
    """
    dry_run: bool | None = None
    """Marks the result of a dry run. Nothing was changed."""
    approval_needed: ApprovalNeeded | None = None
    """Present in the result of a dry run if the request would wait for approval."""


@dataclass(frozen=True, kw_only=True)
class PeriodSignature(Model):
    """Present when you read a single period from a data centre that has a signing key."""
    data_centre: str
    text: str
    """The signed text, with the lines `paxledger period 1`, `cluster ID`, `ledger L`, `through D` and `report SHA`."""
    value: str
    """The Ed25519 signature in hexadecimal."""
    public_key: str | None = None
    """The responding data centre's Ed25519 public key in PEM, or null if it has none. To verify signatures, get the key from the
    operator and not from this response.
    """


@dataclass(frozen=True, kw_only=True)
class Period(Model):
    """An accounting period. While it is `closing`, only its ledger and last day are known."""
    dry_run: bool | None = None
    """Marks the result of a dry run. Nothing was changed."""
    approval_needed: ApprovalNeeded | None = None
    """Present in the result of a dry run if the request would wait for approval."""
    ledger: str | None = None
    from_: dt.date | None = None
    """The first day. Null for the first period."""
    through: dt.date
    """A business day."""
    status: str
    """One of: closing, closed."""
    ends_at: dt.datetime | None = None
    """The first instant after the period."""
    cut: dt.datetime | None = None
    """Every transfer dated in the period was committed by this time."""
    report_sha256: str | None = None
    """SHA-256 in hexadecimal."""
    signature: PeriodSignature | None = None
    """Present when you read a single period from a data centre that has a signing key."""


@dataclass(frozen=True, kw_only=True)
class ApprovalSummaryOutcome(Model):
    status: int
    code: str | None = None
    """A stable error code for programs. The HTTP status gives its category: 400 is an invalid request, 401 and 403 concern the
    credential, 404 is a missing resource, 409 is a conflict, and 422 is a decline. 429 and 503 are temporary: if `retryable` is
    true, the attempt had no effect. See `docs/reference/errors.md`.
    """


@dataclass(frozen=True, kw_only=True)
class ApprovalSummary(Model):
    """An approval as it was when its event was emitted."""
    id: str
    ledger: str
    status: str
    """`approved` means that the request is being carried out. `failed` means that it was approved, but was then declined or
    rejected. One of: pending, approved, done, failed, declined, expired.
    """
    digest: str
    """SHA-256 in hexadecimal."""
    method: str
    path: str
    asked: ApprovalAct
    expires_at: dt.datetime
    decided: ApprovalAct | None = None
    amounts: list[ApprovalAmount] | None = None
    """What a refund or forced request moves, for each ledger and asset. It never moves more."""
    has_more_amounts: bool | None = None
    """The request has more assets than `amounts` can list. Their amounts are fixed too."""
    replaced_by: str | None = None
    """The approval that asks again, because the request would have moved more than `amounts`."""
    outcome: ApprovalSummaryOutcome | None = None


@dataclass(frozen=True, kw_only=True)
class LedgerEvent(Model):
    id: str
    """The event's id, made of its shard, journal index and position in that entry. After a restore, new events also have a suffix."""
    type: str
    shard: int
    """The shard that emitted the event."""
    committed_at: dt.datetime | None = None
    transaction: Transaction | None = None
    at: dt.datetime | None = None
    account: str | None = None
    account_ledger: str | None = None
    """Present if that account is in another ledger."""
    asset: str | None = None
    threshold: Amount | None = None
    """A whole number of minor units from 0 to 2^128-1."""
    balance: Amount | None = None
    transaction_id: str | None = None
    transfer_id: str | None = None
    debit_account: str | None = None
    credit_account: str | None = None
    debit_ledger: str | None = None
    """Present if that account is in another ledger."""
    credit_ledger: str | None = None
    """Present if that account is in another ledger."""
    amount: Amount | None = None
    """A whole number of minor units from 0 to 2^128-1."""
    expires_at: dt.datetime | None = None
    refusal: str | None = None
    period: Period | None = None
    """An accounting period. While it is `closing`, only its ledger and last day are known."""
    approval: ApprovalSummary | None = None
    """An approval as it was when its event was emitted."""
    annotations: dict[str, Any] | None = None
    """Your own JSON object of up to 3,000 bytes, which can change after the booking."""
    annotations_version: int | None = None
    """The number of changes of the annotations so far. It is also their `ETag`."""
    author: Author | None = None
    """Who sent a capture, void, adjustment, refund, annotation, or a forced or approved transfer. For an approved request, `author`
    is the maker and `approved_by` the checker. Other ledgers see neither.
    """
    ledger: str | None = None
    """The ledger of the event. Only a webhook with `ledgers` includes it."""


@dataclass(frozen=True, kw_only=True)
class EventPage(Model):
    data: list[LedgerEvent]
    has_more: bool
    next_cursor: str
    """The cursor for the events after this page. Present even if there are none yet."""


@dataclass(frozen=True, kw_only=True)
class AccountBalances(Model):
    debits_posted: Amount
    """A whole number of minor units from 0 to 2^128-1."""
    credits_posted: Amount
    """A whole number of minor units from 0 to 2^128-1."""
    debits_pending: Amount | None = None
    """A whole number of minor units from 0 to 2^128-1."""
    credits_pending: Amount | None = None
    """A whole number of minor units from 0 to 2^128-1."""
    balance: Amount
    available: Amount | None = None
    overdraft_used: Amount | None = None
    """If the account has an overdraft, the amount by which its posted totals exceed the limit."""
    overdraft_left: Amount | None = None
    """The part of the overdraft that is not used, on hold, or reserved by a transfer whose outcome is unknown."""


@dataclass(frozen=True, kw_only=True)
class BalanceRow(Model):
    group: str | None = None
    """With `group_by`, the first segments or the class's pattern. Null stands for no class."""
    type: str | None = None
    """One of: asset, liability, equity, revenue, expense."""
    name: str | None = None
    """The name of the class."""
    asset: str
    """A currency or other asset as `CODE/scale`. The scale is the number of decimal places. Letter case matters."""
    accounts: int | None = None
    """The number of accounts."""
    debits_posted: Amount | None = None
    """The exact sum over many accounts, in integer minor units. It can be larger than 2^128-1."""
    credits_posted: Amount | None = None
    """The exact sum over many accounts, in integer minor units. It can be larger than 2^128-1."""
    debits_pending: Amount | None = None
    """The exact sum over many accounts, in integer minor units. It can be larger than 2^128-1."""
    credits_pending: Amount | None = None
    """The exact sum over many accounts, in integer minor units. It can be larger than 2^128-1."""
    debit_balances: Amount | None = None
    """Posted debits minus credits, over the accounts that have more debits."""
    credit_balances: Amount | None = None
    """Posted credits minus debits, over the accounts that have more credits."""
    account: str | None = None
    normal_side: str | None = None
    """One of: debit, credit."""
    balances: AccountBalances | None = None
    """With `at` or `on`, only the posted totals and the balance."""


@dataclass(frozen=True, kw_only=True)
class GroupBalances(Model):
    ledger: str
    at: dt.datetime | None = None
    """The time of the snapshot."""
    on: dt.date | None = None
    """A business day."""
    final: bool | None = None
    """In a read by business day, true if the days are closed, so that the result can never change."""
    data: list[BalanceRow]
    not_found: list[str] | None = None
    """With `account`, the ids of the accounts that did not exist."""
    has_more: bool
    next_cursor: str | None = None


@dataclass(frozen=True, kw_only=True)
class HoldPageItem(Model):
    id: str
    ledger: str | None = None
    """Present if another ledger owns the hold."""
    side: str
    """One of: debit, credit."""
    counterpart: str
    counterpart_ledger: str | None = None
    """Present if that account is in another ledger."""
    amount: Amount
    """A whole number of minor units from 0 to 2^128-1."""
    remaining_amount: Amount
    """A whole number of minor units from 0 to 2^128-1."""
    expires_at: dt.datetime | None = None


@dataclass(frozen=True, kw_only=True)
class HoldPage(Model):
    account: str
    asset: str
    """A currency or other asset as `CODE/scale`. The scale is the number of decimal places. Letter case matters."""
    at: dt.datetime | None = None
    balances: Balances
    """`balance` is the posted balance on the account's normal side. `available` subtracts outgoing amounts that are on hold or whose
    outcome is unknown. It does not add incoming amounts whose outcome is unknown.
    """
    data: list[HoldPageItem]
    has_more: bool
    next_cursor: str | None = None


@dataclass(frozen=True, kw_only=True)
class MarksRecord(Model):
    """Fingerprints of imported rows. See `docs/internals/formats.md#imported-ids`."""
    digest: str
    first_day: dt.date
    last_day: dt.date
    marks: str


@dataclass(frozen=True, kw_only=True)
class ProposedTransfer(Model):
    credit_account: str
    amount: Amount
    """A whole number of minor units from 1 to 2^127-1, without a sign, fraction, exponent or leading zero."""
    force: bool | None = None
    """Skips balance and spending limits, but not frozen or closed accounts or a closed period. Requires the scope `transfers:force`,
    and may need approval. In a batch, an item that needs approval is `invalid` with `approval_needed`.
    """
    advice: bool | None = None
    """Like `force`, but also passes freezes and never counts as spending. Requires the scope `transfers:advice`, and so does
    changing a hold that has it. A capture then needs an id and an amount, and also works on a hold that has ended.
    """
    asset: str | None = None
    """Must match the asset of both accounts. Defaults to their asset."""
    effective_at: dt.datetime | None = None
    """The time for accounting purposes. The money still moves immediately."""
    effective_date: dt.date | None = None
    """The business day for accounting purposes. Cannot be combined with `effective_at`."""
    concerns: dt.date | None = None
    """For a correction, the day that it corrects. That day can be closed."""
    code: str | None = None
    reference: str | None = None
    """Your own reference."""
    metadata: dict[str, Any] | None = None
    """Your own JSON object of up to 4 KiB. It is stored as you sent it."""
    subject: str | None = None
    """The id of the person that `personal` belongs to. The id itself can never be erased, so use a number and not a name."""
    personal: dict[str, Any] | None = None
    """Personal data of up to 2,048 bytes. Requires `subject`. It is encrypted with the subject's key before it is stored. A node
    without a key store returns 409 `no_key_store`.
    """
    pending: bool | None = None
    """If true, holds the amount until it is captured, is voided or expires. Defaults to false."""
    timeout_seconds: int | None = None
    """Seconds until the hold expires. If 0 or omitted, it never expires."""
    notice_seconds: int | None = None
    """Emits a `hold_expiring` event this many seconds before the hold expires. Must be less than `timeout_seconds`."""
    conditions: list[Condition] | None = None
    """Up to 16 bounds on balances, checked just before the transfer. If one is not met, the transfer is declined with
    `condition_failed`.
    """
    debit_ledger: str | None = None
    """The debit account's ledger, if it is not the ledger in the path."""
    credit_ledger: str | None = None
    """The credit account's ledger, if it is not the ledger in the path."""
    id: str | None = None
    """The idempotency key, permanently unique within the ledger. If you supply no id, the server generates one."""
    debit_account: str
    amount_mode: str | None = None
    """`up_to` moves or holds as much of `amount` as both accounts allow. `settle` pays what the debit account earned. Defaults to
    `exact`. One of: exact, up_to, settle.
    """
    until: dt.datetime | None = None
    """The cut-off of a settlement, which covers the lines committed up to this time. Required with `settle`, and must be in the
    past.
    """
    reserve: Reserve | None = None
    """A rolling reserve. The settlement withholds `rate` of the credits in the `days` before `until`, rounded down. Returned payouts
    do not count.
    """
    min_amount: Amount | None = None
    """If a settlement would pay less than this after its fee, it pays 0 and carries everything forward."""
    fee: PayoutFee | None = None
    """A share of what a settlement can pay after its reserve, which is deducted from the payout. If it is not 0, the settlement is a
    transaction of two legs that are held as one: the payout `{id}~0`, and the leg `fee`. A void or a refund returns both, unless
    the refund keeps `fee`.
    """
    recorded_fee: Amount | None = None
    """The fee that goes with `recorded_amount`."""
    recorded_amount: Amount | None = None
    """Records a settlement that was already paid, as after a restore. It pays exactly this much, and carries the difference forward.
    Not compared in a retry.
    """
    min_balance: Amount | None = None
    """With `up_to`, the debit account keeps at least this much available, whatever its limit."""
    execute_on: dt.date | None = None
    """Schedules the transfer for this business day. Cannot be combined with `pending`, `up_to`, conditions or an effective date."""
    retry_until: dt.date | None = None
    """The last day on which a scheduled transfer is tried, up to 366 days after `execute_on`."""


@dataclass(frozen=True, kw_only=True)
class ImportedTransfer(Model):
    transfer: ProposedTransfer
    again_id: str
    """The id for a retry. If the ledger records a decline under the transfer's id, put this in `_id` or `_fee_id` of the rejects
    file.
    """


@dataclass(frozen=True, kw_only=True)
class ImportRow(Model):
    row: int
    """The value of `{row}` for this row."""
    line: int
    standing: str
    """Create transfers only for rows marked `payment`. One of: payment, skipped, refused, in_doubt."""
    code: str | None = None
    """The reason code, if the row is not a payment."""
    why: str | None = None
    day: dt.date | None = None
    payment: ImportedTransfer | None = None
    fee: ImportedTransfer | None = None
    """Create this transfer after the payment has succeeded."""
    reject: list[str] | None = None
    """The row's line for the rejects file, as CSV fields that are quoted and safe for spreadsheets. Absent for skipped rows."""


@dataclass(frozen=True, kw_only=True)
class ImportPlan(Model):
    asset: str
    """A currency or other asset as `CODE/scale`. The scale is the number of decimal places. Letter case matters."""
    series: str
    """The `id` to use with the `import-marks` route."""
    marks: list[MarksRecord]
    """Store these under `import-marks` before you create the first transfer."""
    ids_count_rows: bool
    """True if the ids use `{row}`, which can shift between downloads. If any id belongs to a different payment, import nothing."""
    given_back: bool
    """True if the file is the rejects file of an earlier import."""
    reject_columns: list[str]
    """The header of the rejects file, as CSV fields."""
    rows: list[ImportRow]


@dataclass(frozen=True, kw_only=True)
class StatementCheck(Model):
    """A check of what a statement says about itself."""
    name: str
    """`account`, `complete`, `continuous` or `consistent`. A reconciliation also has `proof` and `current`."""
    status: str
    """One of: passed, failed, not_possible."""
    reason: str | None = None
    """Why the check failed or was not possible."""


@dataclass(frozen=True, kw_only=True)
class ImportPreview(Model):
    status: str
    """`ready`: `plan` lists the transfers. `asks`: you must set an option. `unreadable`: the file cannot be used. One of: ready,
    asks, unreadable.
    """
    why: str | None = None
    """Why the import is not ready. Options are named by their command-line flags, such as `--decimal`."""
    reading: list[str] | None = None
    """What was detected about the file's format."""
    mapping: str | None = None
    """Your mapping, completed with what was detected from the file's content or suggested by its header."""
    columns: list[str] | None = None
    lacking: list[str] | None = None
    """Options that you still have to set."""
    asked_options: list[str] | None = None
    """The options that can resolve `why`, without their dashes."""
    findings: list[str] | None = None
    """Where the file's balances, totals or account differ from its rows or from earlier imports."""
    plan: ImportPlan | None = None
    checks: list[StatementCheck] | None = None
    """Which checks passed, failed or were not possible."""


@dataclass(frozen=True, kw_only=True)
class InDoubtTransaction(Model):
    ledger: str
    id: str
    shards: list[int]
    due_at: dt.datetime | None = None
    """When the request timed out."""


@dataclass(frozen=True, kw_only=True)
class InDoubtList(Model):
    node: str
    """The responding node."""
    data: list[InDoubtTransaction]


@dataclass(frozen=True, kw_only=True)
class IncomeStatementItem(Model):
    asset: str
    """A currency or other asset as `CODE/scale`. The scale is the number of decimal places. Letter case matters."""
    revenue: Amount
    """The exact sum over many accounts, in integer minor units. It can be negative."""
    expenses: Amount
    """The exact sum over many accounts, in integer minor units. It can be negative."""
    net_income: Amount
    """The exact sum over many accounts, in integer minor units. It can be negative."""
    translation_difference: Amount | None = None
    """With `in`, the net income at `rate` minus `net_income`. It is not part of `net_income`."""
    unclassified: Amount
    """Credits minus debits of the accounts without a class. Not part of `net_income`."""
    classes: list[ReportClassesItem]
    """The classes that have transfers on the report's days, by type and then in the order of the chart."""


@dataclass(frozen=True, kw_only=True)
class IncomeStatement(Model):
    closing_code: str | None = None
    """The `code` of the closing entries that are left out."""
    in_: str | None = None
    """The asset into which the report was translated."""
    rates: list[ReportRate] | None = None
    """Only with `in`."""
    ledger: str
    from_date: dt.date | None = None
    until_date: dt.date
    """A business day."""
    at: dt.datetime | None = None
    """The report includes what was committed by this time."""
    final: bool
    """True if the days are closed. Only a change of chart can then change the report."""
    chart_version: int
    data: list[IncomeStatementItem]


@dataclass(frozen=True, kw_only=True)
class Job(Model):
    """A background job. Jobs run one at a time. The unit of `progress` depends on the job."""
    id: str
    """The id of the job. For an audit of one ledger, `~` and the ledger's id are appended."""
    status: str
    """One of: waiting, running, done, failed."""
    progress: JobProgress
    created_at: dt.datetime
    ended_at: dt.datetime | None = None
    failure: str | None = None
    """The reason why the job failed."""
    asks: bool | None = None
    """True if you can fix the failure by setting the option that `failure` names."""
    asked_options: list[str] | None = None
    """The options that can resolve `failure`, without their dashes."""
    expires_at: dt.datetime | None = None
    """When the text of the statement is erased. Present for a finished reconciliation with `retention_seconds`."""


@dataclass(frozen=True, kw_only=True)
class JournalEnd(Model):
    shard: int
    applied: int
    """The index of the last entry, or 0 if the journal is empty."""


@dataclass(frozen=True, kw_only=True)
class JournalEnds(Model):
    data: list[JournalEnd]


@dataclass(frozen=True, kw_only=True)
class KeyProof(Model):
    number: int
    """Increases with each rotation."""
    kind: str
    """One of: sha256, certificate_sha256, certificate_name."""
    hint: str
    """The first 8 digits of the digest, or the certificate's name."""
    made_at: dt.datetime
    ends_at: dt.datetime | None = None
    """The end of the overlap after a rotation."""
    last_used_hour: dt.datetime | None = None
    """The hour of the last use. Always null in the response to a write."""


@dataclass(frozen=True, kw_only=True)
class Key(Model):
    name: str
    person: str
    status: str
    """One of: active, expired, revoked."""
    scopes: list[str]
    """Scopes and roles. `*` grants all."""
    ledgers: list[str]
    """Ledger ids, prefixes such as `shop-*`, or `*` for all ledgers."""
    test: bool
    expires_at: dt.datetime | None = None
    rate: int | None = None
    burst: int | None = None
    made_at: dt.datetime
    made_by: str
    revoked_at: dt.datetime | None = None
    proofs: list[KeyProof]
    """The key's credentials, newest first."""


@dataclass(frozen=True, kw_only=True)
class KeyPage(Model):
    data: list[Key]
    has_more: bool
    next_cursor: str | None = None


@dataclass(frozen=True, kw_only=True)
class SearchRules(Model):
    """The fields by which you can search transfers and accounts. An update replaces the whole object. Null disables these searches."""
    metadata: list[str] | None = None
    """The names of the searchable metadata fields."""
    reference: bool | None = None
    """Enables search by word prefixes of the reference."""
    amount: bool | None = None
    refused: bool | None = None
    """Makes declined transfers searchable, stores their details, and emits events for them."""


@dataclass(frozen=True, kw_only=True)
class LedgerInfo(Model):
    id: str
    metadata: dict[str, Any]
    """Your own JSON object of up to 4 KiB. It is stored as you sent it."""
    status: str | None = None
    """A ledger that is `suspended` rejects writes. One that is `deleted` appears only in the list. One of: active, suspended,
    deleted.
    """
    placement: str | None = None
    """One of: together, spread."""
    shard: int | None = None
    """The shard that stores the ledger, counted from 0. Absent if the ledger is `spread`."""
    shards: int | None = None
    """The number of shards in the cluster."""
    sandbox: bool | None = None
    """Present only for a sandbox, which holds no real money."""
    generation: int | None = None
    """Increases by one each time that a sandbox is emptied."""
    created_at: dt.datetime | None = None
    """Null for `main`."""
    time_zone: str | None = None
    """An IANA time zone name."""
    day_ends: str | None = None
    """The cut-off: the local time at which a business day ends. A time of 12:00 or later falls on the day's own date, and an earlier
    time on the next date. 00:00 is midnight.
    """
    search: SearchRules | None = None
    """The fields by which you can search transfers and accounts. An update replaces the whole object. Null disables these searches."""
    closed_through: dt.date | None = None
    """The last closed day."""
    dry_run: bool | None = None
    """Marks the result of a dry run. Nothing was changed."""


@dataclass(frozen=True, kw_only=True)
class LedgerPage(Model):
    data: list[LedgerInfo]
    has_more: bool
    next_cursor: str | None = None


@dataclass(frozen=True, kw_only=True)
class LedgerStatus(Model):
    ledger: str
    status: str
    """While it is `suspending`, a write that began earlier can still commit. One of: active, suspending, suspended, deleted."""
    reason: str | None = None
    waiting_for: list[str]
    """While it is `suspending`, the nodes that are silent or have a write in flight."""
    changed_at: dt.datetime | None = None
    """Null if the status was never set."""
    changed_by: str | None = None
    """The name of the credential that set it."""
    copy_of: str | None = None
    allowed_caller: str | None = None
    """The name of the credential that may write to the suspended ledger."""
    erase_at: dt.datetime | None = None
    """Until this time, the deletion can be undone. Then the keys of its personal data are destroyed."""
    erased: bool | None = None
    """Whether the keys of the deleted ledger's personal data have been destroyed."""
    dry_run: bool | None = None
    """Marks the result of a dry run. Nothing was changed."""


@dataclass(frozen=True, kw_only=True)
class AuditReportName(Model):
    id: str
    made_at: dt.datetime
    verdict: str
    """One of: pass, fail, incomplete."""


@dataclass(frozen=True, kw_only=True)
class ListAuditReportsResult(Model):
    data: list[AuditReportName]
    silent: list[str] | None = None
    """Data centres that did not respond. Their items are missing from the list."""


@dataclass(frozen=True, kw_only=True)
class ListLedgerAuditReportsResult(Model):
    data: list[AuditReportName]
    silent: list[str] | None = None
    """Data centres that did not respond. Their items are missing from the list."""


@dataclass(frozen=True, kw_only=True)
class ListReconciliationsResult(Model):
    data: list[Job]
    silent: list[str] | None = None
    """Data centres that did not respond. Their items are missing from the list."""


@dataclass(frozen=True, kw_only=True)
class Minute(Model):
    from_: dt.datetime
    payments: int
    """Requests that move money, excluding batches."""
    over_100_ms: int
    over_1_s: int
    failed: int
    """Payments that returned 5xx, 429 or 202."""
    unknown: int | None = None
    """The failed payments whose outcome the client did not learn (202 or 500)."""
    seconds: int | None = None
    """How many of the minute's seconds were measured."""
    p50_us: int | None = None
    """The median payment latency, rounded up to a step of 1, 2.5 or 5 times a power of ten. Absent if there were no payments."""
    p99_us: int | None = None
    """The p99 payment latency, rounded in the same way."""
    transactions: int
    """The number of transactions, including those in batches."""
    seconds_without_quorum: int
    lag_entries: int
    disk_free_bytes: int


@dataclass(frozen=True, kw_only=True)
class MinuteList(Model):
    node: str
    """The responding node."""
    data: list[Minute]


@dataclass(frozen=True, kw_only=True)
class NodeStatusDiskBytes(Model):
    total: int
    """The disk space that this node's data uses."""


@dataclass(frozen=True, kw_only=True)
class NodeStatusArchive(Model):
    configured: bool
    """True if this node's configuration names an archive."""
    last_error: str | None = None
    """Why the work that is due failed last. Otherwise, why a read failed in the last 10 minutes, or null."""


@dataclass(frozen=True, kw_only=True)
class ShardArchive(Model):
    """How much of a shard's history is in the archive, as one node sees it."""
    archived_through: int
    """The index of the last journal entry in the archive, or 0."""
    archived_until: dt.datetime | None = None
    """The time of that entry."""
    pruned_through: int
    """This node has removed its local copy of the history up to this index."""
    segments: int
    """The number of segments in the archive."""
    bytes: int
    """The total size of those segments."""
    due: bool
    """True if history is waiting to be archived, or to be removed from this node. Updated about once a second."""


@dataclass(frozen=True, kw_only=True)
class NodeStatusShardsItem(Model):
    shard: int
    hosted: bool
    """True if this node has a replica that has caught up."""
    applied: int | None = None
    """The index of the last applied journal entry."""
    in_doubt: int | None = None
    """The number of transactions that have no outcome yet."""
    archive: ShardArchive | None = None
    """How much of a shard's history is in the archive, as one node sees it."""


@dataclass(frozen=True, kw_only=True)
class LedgerLoad(Model):
    """The recent requests for one ledger at one node."""
    ledger: str
    """The ledger that the requests named."""
    requests: int
    """The number of responses. A batch counts once, and so does each part of a combined request."""
    rejected: int
    """How many of these requests were rejected because of overload, a quota or a capacity limit."""


@dataclass(frozen=True, kw_only=True)
class NodeStatus(Model):
    cluster_id: str
    data_centre: str
    replica: int
    has_quorum: bool
    clock_offset_us: int
    """How far the clock of the machine is ahead of the time of most nodes."""
    clock_withheld_us: int | None = None
    """Only in the audit status. A forward step of the machine's clock that this node does not follow."""
    peers_up: list[int]
    disk_standing: str
    """Whether the disk has every write that the node ever acknowledged. The node votes on payments only when this is `good`.
    `set_back` means that the disk is an older copy. One of: good, in_doubt, set_back.
    """
    disk_waits_for: list[str]
    """Nodes that must respond before this node can vote."""
    disk_bytes: NodeStatusDiskBytes
    node: str | None = None
    """The name of this node."""
    format_level: int | None = None
    """The cluster's format level."""
    archive: NodeStatusArchive | None = None
    shards: list[NodeStatusShardsItem]
    busiest_ledgers: list[LedgerLoad] | None = None
    """The 20 ledgers that got the most requests at this node in about the last minute, the busiest first."""


@dataclass(frozen=True, kw_only=True)
class FieldError(Model):
    """An error in one field. `pointer`, `parameter` or `header` identifies the field."""
    pointer: str | None = None
    """JSON Pointer into the request's body."""
    parameter: str | None = None
    header: str | None = None
    code: str
    """`invalid_field`, `unknown_field`, or the reason why a transfer was declined."""
    reason: str
    transfer_id: str | None = None
    """The id of the declined transfer."""


@dataclass(frozen=True, kw_only=True)
class OpenedItem(Model):
    id: str | None = None
    status: str
    """One of: opened, exists, refused, invalid, in_doubt, aborted."""
    detail: str | None = None
    """With the code `class_requirement_not_met`, the settings that the class requires."""
    code: str | None = None
    """A stable error code for programs. The HTTP status gives its category: 400 is an invalid request, 401 and 403 concern the
    credential, 404 is a missing resource, 409 is a conflict, and 422 is a decline. 429 and 503 are temporary: if `retryable` is
    true, the attempt had no effect. See `docs/reference/errors.md`.
    """
    retryable: bool | None = None
    errors: list[FieldError] | None = None


@dataclass(frozen=True, kw_only=True)
class OpenAccountsResult(Model):
    data: list[OpenedItem]


@dataclass(frozen=True, kw_only=True)
class PeriodPage(Model):
    data: list[Period]
    has_more: bool
    next_cursor: str | None = None


@dataclass(frozen=True, kw_only=True)
class PeriodReportAccountsItem(Model):
    account: str
    asset: str
    """A currency or other asset as `CODE/scale`. The scale is the number of decimal places. Letter case matters."""
    normal_side: str
    """One of: debit, credit."""
    opening: Amount
    debits: Amount
    """A whole number of minor units from 0 to 2^128-1."""
    credits: Amount
    """A whole number of minor units from 0 to 2^128-1."""
    closing: Amount


@dataclass(frozen=True, kw_only=True)
class PeriodReport(Model):
    ledger: str
    from_: dt.date | None = None
    through: dt.date
    """A business day."""
    ends_at: dt.datetime
    cut: dt.datetime
    accounts: list[PeriodReportAccountsItem]
    """The accounts with a posting in or before the period, sorted by id. `opening` and `closing` are balances on the normal side."""


@dataclass(frozen=True, kw_only=True)
class PersonalData(Model):
    id: str
    subject: str | None = None
    personal: dict[str, Any] | None = None
    """Null if there is no personal data, or if it was erased."""
    forgotten: bool


@dataclass(frozen=True, kw_only=True)
class PostedItem(Model):
    id: str | None = None
    status: str
    """The item's outcome. `refused` means declined. If the code is `idempotency_conflict`, a different request has the id, and that
    request may have been booked. One of: posted, pending, planned, refused, invalid, in_doubt, aborted.
    """
    amount: Amount | None = None
    """The amount moved or held, if the request did not fix it."""
    code: str | None = None
    """A stable error code for programs. The HTTP status gives its category: 400 is an invalid request, 401 and 403 concern the
    credential, 404 is a missing resource, 409 is a conflict, and 422 is a decline. 429 and 503 are temporary: if `retryable` is
    true, the attempt had no effect. See `docs/reference/errors.md`.
    """
    replayed: bool | None = None
    """True if this is the recorded outcome of an earlier request."""
    retryable: bool | None = None
    """True if this attempt had no effect and you can send the item again."""
    detail: str | None = None
    """The cause, if the code is `archive_unavailable`."""
    refusal_figures: DeclineDetails | None = None
    """The details of a decline. Every retry returns the same details. They are stored for `refund_exceeds_payment`, `period_closed`,
    `spending_limit_exceeded`, `day_is_over` and `dated_before_payment`, and for `already_reversed` after a partial refund. A
    ledger with `search.refused` stores them for all declines. You see `limit` and `left` only with the scope `accounts:read`.
    """
    recovery: str | None = None
    """If the status is `in_doubt`, pass this token as `recovery` when you read the transfer."""
    errors: list[FieldError] | None = None


@dataclass(frozen=True, kw_only=True)
class PostTransfersResult(Model):
    data: list[PostedItem]


@dataclass(frozen=True, kw_only=True)
class ApprovalLink(Model):
    id: str
    ledger: str
    status: str
    """`approved` means that the request is being carried out. `failed` means that it was approved, but was then declined or
    rejected. One of: pending, approved, done, failed, declined, expired.
    """
    digest: str
    """SHA-256 in hexadecimal."""
    expires_at: dt.datetime
    url: str


@dataclass(frozen=True, kw_only=True)
class Problem(Model):
    refused_at: dt.datetime | None = None
    account: str | None = None
    """The account that caused the decline."""
    account_ledger: str | None = None
    """Present if that account is in another ledger."""
    rule: str | None = None
    """One of: payment, day, month, overdraft."""
    limit: Amount | None = None
    """A whole number of minor units from 0 to 2^128-1."""
    left: Amount | None = None
    """The largest amount that could have been accepted."""
    resets_at: dt.datetime | None = None
    """When the daily or monthly limit resets."""
    paid: Amount | None = None
    """A whole number of minor units from 0 to 2^128-1."""
    refunded: Amount | None = None
    """It can exceed `paid`, for example after a refund with `over_refund`."""
    refundable: Amount | None = None
    """A whole number of minor units from 0 to 2^128-1."""
    posted_by: str | None = None
    """Only in the problem document of `not_posted`: the latest capture of the hold, which can be refunded."""
    held: Amount | None = None
    """Only in a problem document: the amount on hold, if a capture or adjustment did not fit it."""
    closed_through: dt.date | None = None
    """A business day."""
    first_open: dt.date | None = None
    """A business day."""
    type: str
    title: str
    status: int
    detail: str
    instance: str
    code: str
    """A stable error code for programs. The HTTP status gives its category: 400 is an invalid request, 401 and 403 concern the
    credential, 404 is a missing resource, 409 is a conflict, and 422 is a decline. 429 and 503 are temporary: if `retryable` is
    true, the attempt had no effect. See `docs/reference/errors.md`.
    """
    doc_url: str | None = None
    """A link to the explanation of `code`, relative to the endpoint."""
    retryable: bool
    """This attempt had no effect, and the same request may be sent again. It says nothing about an earlier attempt."""
    recorded: bool | None = None
    """Present, and true, if the ledger stores this decline under the id: no request with that id was or will be booked. A capture,
    void or refund without an id has it only if no attempt can ever be booked.
    """
    errors: list[FieldError]
    next_cursor: str | None = None
    """With `books_restored`, the cursor from which to continue."""
    approval_needed: ApprovalNeeded | None = None
    """Present in the result of a dry run if the request would wait for approval."""
    approval: ApprovalLink | None = None
    """Present with `approval_needed` and `approval_decided`, and if an approved request failed."""


@dataclass(frozen=True, kw_only=True)
class ReadBalanceResult(Model):
    account: str
    asset: str
    """A currency or other asset as `CODE/scale`. The scale is the number of decimal places. Letter case matters."""
    on: dt.date | None = None
    """A business day."""
    final: bool | None = None
    """In a read by business day, true if the days are closed, so that the result can never change."""
    at: dt.datetime | None = None
    """The time to which the balances refer."""
    balances: AccountBalances


@dataclass(frozen=True, kw_only=True)
class NodeLoad(Model):
    name: str
    data_centre: str
    shards: int
    """The number of shards that are assigned to the node now."""
    load: int
    """The sum of the loads of those shards."""
    planned_shards: int
    """The number of shards after all moves."""
    planned_load: int
    """The load after all moves."""
    has_disk_space: bool | None = None
    """False if the node has too little disk space to take a shard. Absent if the node did not respond."""


@dataclass(frozen=True, kw_only=True)
class ShardLoad(Model):
    shard: int
    load: int
    """The number of commands in the last ten minutes."""


@dataclass(frozen=True, kw_only=True)
class ShardMove(Model):
    shard: int
    from_: str | None = None
    """The node that gives up its replica. It is ignored in a request."""
    to: str
    """The node that gets the replica of its data centre."""


@dataclass(frozen=True, kw_only=True)
class RebalancePlan(Model):
    version: int
    """The cluster's `version` that the plan is based on."""
    queued_moves: int
    """The number of earlier moves that have not started. The plan assumes that they will be made."""
    nodes: list[NodeLoad]
    shards: list[ShardLoad]
    moves: list[ShardMove]
    """Empty if no move would help."""


@dataclass(frozen=True, kw_only=True)
class RebuildIndexResult(Model):
    started: bool


@dataclass(frozen=True, kw_only=True)
class ReconciliationResultCounts(Model):
    matched: int
    differing: int
    missing_here: int
    missing_there: int
    proposed: int | None = None
    decided: int | None = None
    suggested: int | None = None
    """Present unless it is 0."""


@dataclass(frozen=True, kw_only=True)
class TheirLine(Model):
    line: int
    """The line number in the file."""
    name: str | None = None
    """The name to use in a decision, if it differs from the line number."""
    text: str | None = None
    carried: bool | None = None
    """True if the line was carried over from an earlier statement."""
    text_erased: bool | None = None
    """True if that statement has expired, so that the line has no reference and no text."""
    reference: str | None = None
    date: dt.date
    side: str
    """The side of the account in this ledger. One of: debit, credit."""
    amount: Amount
    """A whole number of minor units from 0 to 2^128-1."""


@dataclass(frozen=True, kw_only=True)
class OurLine(Model):
    carried: bool | None = None
    transfer_id: str
    reference: str | None = None
    date: dt.date
    side: str
    """One of: debit, credit."""
    amount: Amount
    """A whole number of minor units from 0 to 2^128-1."""


@dataclass(frozen=True, kw_only=True)
class SuggestedTransfer(Model):
    """Post it as it is. Its id depends on the line, so it is booked only once."""
    id: str
    debit_account: str
    credit_account: str
    amount: Amount
    """A whole number of minor units from 0 to 2^128-1."""
    effective_date: dt.date


@dataclass(frozen=True, kw_only=True)
class ReconciledGroup(Model):
    rule: str
    """The matching rule or, for a decision, its action."""
    there: list[TheirLine]
    here: list[OurLine]
    who: str | None = None
    """The name of the API key that made the decision."""
    why: str | None = None
    decided_at: dt.datetime | None = None
    difference: str | None = None
    """The bank's amount less the ledger's in major units, if they differ."""
    settings_version: int | None = None
    """For a stored rule, the version of the settings that had it."""
    ambiguous: bool | None = None
    """True if other transfers fit the stored rule as well."""
    transfer: SuggestedTransfer | None = None
    """Post it as it is. Its id depends on the line, so it is booked only once."""


@dataclass(frozen=True, kw_only=True)
class ReconciledPair(Model):
    by: str
    """One of: reference, amount."""
    rule: str | None = None
    there: TheirLine
    here: OurLine
    difference: str | None = None
    """The bank's amount less the ledger's in major units, if they differ."""
    settings_version: int | None = None
    """For a stored rule, the version of the settings that had it."""


@dataclass(frozen=True, kw_only=True)
class BalanceProof(Model):
    """Present if the statement has a balance. The other amounts add up to `ledger_balance`. All are in major units, with the
    statement's signs.
    """
    date: dt.date
    """The day of the account's latest bank balance."""
    bank_balance: str
    before_ledger: str
    """Takes off the first opening balance, if the account has no earlier transfer."""
    open_in_ledger: str
    open_at_bank: str
    missing_statements: str
    explained: str
    tolerated: str
    timing: str
    """Matches whose other side is dated after this day."""
    unexplained: str
    ledger_balance: str


@dataclass(frozen=True, kw_only=True)
class DroppedLine(Model):
    there: TheirLine
    was_matched_with: list[str]
    """The ids of transfers whose match has ended."""


@dataclass(frozen=True, kw_only=True)
class ReconciliationResult(Model):
    """Present when the job is done."""
    ledger: str
    account: str
    asset: str
    """A currency or other asset as `CODE/scale`. The scale is the number of decimal places. Letter case matters."""
    first_day: dt.date
    last_day: dt.date
    counts: ReconciliationResultCounts
    id: str | None = None
    follows: str | None = None
    """The reconciliation from which open lines were carried over."""
    explained: bool | None = None
    """True if there are no findings, and no differing, missing, proposed or suggested items."""
    opening_balance: str | None = None
    """The statement's opening balance in major units, such as dollars."""
    closing_balance: str | None = None
    findings: list[str] | None = None
    """A message for each failed check that nobody has explained."""
    reading: list[str] | None = None
    """What was detected about the file's format."""
    mapping: str | None = None
    skipped: list[str] | None = None
    """The first rows that were skipped because they are not payments."""
    proposed: list[ReconciledGroup] | None = None
    decided: list[ReconciledGroup] | None = None
    groups: list[ReconciledGroup] | None = None
    """One-to-many matches."""
    differing: list[ReconciledPair]
    missing_here: list[TheirLine]
    missing_there: list[OurLine]
    matched: list[ReconciledPair]
    in_transit: list[OurLine] | None = None
    """With `transit_days`, the open transfers that are not overdue."""
    balance_items: list[TheirLine] | None = None
    """Failed checks, missing statements and an unexplained difference, as lines for a decision."""
    as_of: dt.date | None = None
    """The end of the account's latest statement, from which ages are counted."""
    proof: BalanceProof | None = None
    """Present if the statement has a balance. The other amounts add up to `ledger_balance`. All are in major units, with the
    statement's signs.
    """
    dry_run: bool | None = None
    checks: list[StatementCheck] | None = None
    """A failure that a person has explained counts as passed."""
    covered_through: dt.date | None = None
    """The last day that a closing balance reaches, for every bank account."""
    strict: bool | None = None
    """Present if true."""
    suggested: list[ReconciledGroup] | None = None
    """Items that a stored rule matches once their `transfer` is booked."""
    dropped: list[DroppedLine] | None = None
    """Lines that left the register with a replaced or withdrawn file."""
    released: list[OurLine] | None = None
    """Open transfers that are no longer due after a withdrawal with `release`."""
    superseded_by: str | None = None
    """The account's newest reconciliation, if it is another one. Only that has all open items."""
    reconciliation_id: str | None = None
    """In the state of an account, this replaces `id`. Decide on open items in that reconciliation."""


@dataclass(frozen=True, kw_only=True)
class Reconciliation(Model):
    id: str
    """The id of the job. For an audit of one ledger, `~` and the ledger's id are appended."""
    status: str
    """One of: waiting, running, done, failed."""
    progress: JobProgress
    created_at: dt.datetime
    ended_at: dt.datetime | None = None
    failure: str | None = None
    """The reason why the job failed."""
    asks: bool | None = None
    """True if you can fix the failure by setting the option that `failure` names."""
    asked_options: list[str] | None = None
    """The options that can resolve `failure`, without their dashes."""
    expires_at: dt.datetime | None = None
    """When the text of the statement is erased. Present for a finished reconciliation with `retention_seconds`."""
    result: ReconciliationResult | None = None
    """Present when the job is done."""


@dataclass(frozen=True, kw_only=True)
class ReconciliationSummary(Model):
    id: str
    created_at: dt.datetime
    first_day: dt.date
    last_day: dt.date
    open_items: int | None = None
    """Open items and findings. For the newest, they include later decisions. Can be absent."""


@dataclass(frozen=True, kw_only=True)
class ReconciliationPage(Model):
    data: list[ReconciliationSummary]
    has_more: bool
    next_cursor: str | None = None


@dataclass(frozen=True, kw_only=True)
class LineCondition(Model):
    """Selects lines. A field must contain the given words, ignoring case and accents."""
    min: Amount | None = None
    """An `Amount`, or 0."""
    max: Amount | None = None
    """An `Amount`, or 0."""
    side: str | None = None
    """The side of the account in this ledger. One of: debit, credit."""
    text: str | None = None
    """Includes the counterparty."""
    code: str | None = None
    """The bank's code of the line, such as `NCHG`."""
    reference: str | None = None


@dataclass(frozen=True, kw_only=True)
class TransferCondition(Model):
    """Selects transfers. A field must equal the given value."""
    min: Amount | None = None
    """An `Amount`, or 0."""
    max: Amount | None = None
    """An `Amount`, or 0."""
    side: str | None = None
    """The side of the account in this ledger. One of: debit, credit."""
    code: str | None = None
    metadata: dict[str, str] | None = None


@dataclass(frozen=True, kw_only=True)
class SameFields(Model):
    """The line's field must contain the transfer's value as whole words, ignoring case and accents."""
    line: str
    """One of: text, reference, end_to_end_id, bank_id, batch_id, code."""
    transfer: str
    """`reference`, `id`, `code`, or a field such as `metadata.party`."""


@dataclass(frozen=True, kw_only=True)
class FeeLimit(Model):
    """The most that the bank may keep of one match. Without `rate` and `fixed`, the whole line is the fee."""
    account: str
    rate: str | None = None
    """A fraction of the transfers' sum, such as `3/100`."""
    fixed: Amount | None = None
    """An `Amount`, or 0."""


@dataclass(frozen=True, kw_only=True)
class MatchingRule(Model):
    """Pairs open lines and transfers whose amounts are equal, apart from a fee."""
    name: str
    line: LineCondition | None = None
    """Selects lines. A field must contain the given words, ignoring case and accents."""
    transfer: TransferCondition | None = None
    """Selects transfers. A field must equal the given value."""
    same: list[SameFields] | None = None
    days: list[int] | None = None
    """The least and the most for the line's date less the transfer's."""
    group_by: str | None = None
    """Sums the transfers of one `date`, or with one value of a field such as `metadata.payout`."""
    group_lines_by: str | None = None
    """One of: date, reference, end_to_end_id, bank_id, batch_id."""
    fee: FeeLimit | None = None
    """The most that the bank may keep of one match. Without `rate` and `fixed`, the whole line is the fee."""
    result: str | None = None
    """Defaults to `propose`. `match` needs `same`, or a condition on the line's text, code or reference. One of: match, propose."""


@dataclass(frozen=True, kw_only=True)
class ReconciliationSettings(Model):
    bank_accounts: list[str] | None = None
    """The bank accounts whose statements belong to this account."""
    strict: bool | None = None
    mapping: str | None = None
    """The name of a shared or built-in mapping."""
    perspective: str | None = None
    """One of: same, opposite."""
    transit_days: int | None = None
    days_apart_max: int | None = None
    tolerance: str | None = None
    """In major units, such as `0.05`."""
    group_by: str | None = None
    retention_seconds: int | None = None
    """Erases the text of the statement this long after the reconciliation finishes. It cannot be changed later. Without it, the text
    is kept permanently. Needs a key store. See `docs/guides/reconciliation.md`.
    """
    rules: list[MatchingRule] | None = None
    """They run in this order."""
    ledger: str
    account: str
    version: int
    changed_by: str | None = None
    """The name of the API key."""
    changed_at: dt.datetime | None = None
    dry_run: bool | None = None
    """Marks the result of a dry run. Nothing was changed."""
    approval_needed: ApprovalNeeded | None = None
    """Present in the result of a dry run if the request would wait for approval."""


@dataclass(frozen=True, kw_only=True)
class RecordPageItem(Model):
    number: int
    who: str
    """The name of the API key that stored the record."""
    kept_at: dt.datetime
    record: dict[str, Any]
    """The record as it was sent."""


@dataclass(frozen=True, kw_only=True)
class RecordPage(Model):
    data: list[RecordPageItem]
    has_more: bool
    next_cursor: str | None = None


@dataclass(frozen=True, kw_only=True)
class RepairArchiveSegmentResult(Model):
    object: str
    """Its name in the store."""


@dataclass(frozen=True, kw_only=True)
class ResolveHoldsResult(Model):
    data: list[PostedItem]


@dataclass(frozen=True, kw_only=True)
class SettingChange(Model):
    version: int
    name: str
    ledger: str | None = None
    """Restricts the value to this ledger."""
    data_centre: str | None = None
    """Restricts the value to this data centre."""
    node: str | None = None
    """Restricts the value to this node."""
    old_value: str
    value: str
    by: str
    """The name of the API key."""
    why: str
    at: dt.datetime
    state: str
    """One of: under_way, done, taken_back."""
    verdict: str
    """Why the change was rolled back, or what the rollout is waiting for."""
    steps: list[str]
    step: int
    """The number of steps in effect. 0 while the baseline is being measured."""
    step_seconds: int
    decided_at: dt.datetime


@dataclass(frozen=True, kw_only=True)
class SettingChangeList(Model):
    node: str
    """The responding node."""
    version: int
    data: list[SettingChange]


@dataclass(frozen=True, kw_only=True)
class SettingValue(Model):
    name: str
    ledger: str | None = None
    """Restricts the value to this ledger."""
    data_centre: str | None = None
    """Restricts the value to this data centre."""
    node: str | None = None
    """Restricts the value to this node."""
    value: str


@dataclass(frozen=True, kw_only=True)
class Setting(Model):
    name: str
    help: str
    unit: str
    default: int
    least: int
    most: int
    acts_on: str
    """One of: requests, nodes."""


@dataclass(frozen=True, kw_only=True)
class SettingList(Model):
    node: str
    """The responding node."""
    version: int
    ignored: list[str]
    """Settings that this node ignores because they are unknown to it or out of range."""
    values: list[SettingValue]
    data: list[Setting]


@dataclass(frozen=True, kw_only=True)
class ShortToken(Model):
    access_token: str = field(repr=False)
    token_type: str
    expires_in: int
    expires_at: dt.datetime
    scopes: list[str]
    """Scopes and roles. `*` grants all."""
    ledgers: list[str]
    """Ledger ids, prefixes such as `shop-*`, or `*` for all ledgers."""


@dataclass(frozen=True, kw_only=True)
class StatementLine(Model):
    """One transfer on the account. `debits_posted`, `credits_posted` and `balance` are running totals that include this line.
    `balance` is on the account's normal side.
    """
    transfer_id: str
    transaction_id: str
    ledger: str | None = None
    """The ledger that owns these ids."""
    side: str
    """One of: debit, credit."""
    amount: Amount
    """A whole number of minor units from 0 to 2^128-1."""
    counterpart: str
    """The transfer's other account."""
    counterpart_ledger: str | None = None
    """Present if that account is in another ledger."""
    settlement: str | None = None
    """The settlement that covers this line. Absent until there is one."""
    of_settlement: str | None = None
    """The settlement of this account that the line pays or returns. No settlement covers such a line."""
    committed_at: dt.datetime
    effective_at: dt.datetime | None = None
    effective_date: dt.date | None = None
    """A business day."""
    date: dt.date | None = None
    """The line's business day, in a statement by business day."""
    concerns: dt.date | None = None
    """For a correction, the day that it corrects."""
    code: str | None = None
    reference: str | None = None
    name: str | None = None
    """The name of the order's leg."""
    type: str | None = None
    """What a transfer or a transaction did. `payment`, `capture`, `refund` and `refund_reversal` move money. A pending refund is a
    `hold`, and its capture is a `refund`. A `refund_reversal` undoes a refund. A transaction has the first type in this list that
    any of its legs has. One of: refund_reversal, refund, capture, payment, hold, adjustment, expiry, void, scheduled,
    scheduled_void.
    """
    original: Original | None = None
    """The payment or hold that began a chain of captures, voids, adjustments and refunds."""
    debits_posted: Amount
    """A whole number of minor units from 0 to 2^128-1."""
    credits_posted: Amount
    """A whole number of minor units from 0 to 2^128-1."""
    balance: Amount


@dataclass(frozen=True, kw_only=True)
class StatementPage(Model):
    account: str
    asset: str
    """A currency or other asset as `CODE/scale`. The scale is the number of decimal places. Letter case matters."""
    closed_until: dt.datetime | None = None
    """No line will ever be added at or before this time."""
    final: bool | None = None
    """In a read by business day, true if the days are closed, so that the result can never change."""
    data: list[StatementLine]
    has_more: bool
    next_cursor: str | None = None


@dataclass(frozen=True, kw_only=True)
class StoredRecord(Model):
    dry_run: bool | None = None
    """Marks the result of a dry run. Nothing was changed."""
    status: str


@dataclass(frozen=True, kw_only=True)
class SubjectKey(Model):
    dry_run: bool | None = None
    """Marks the result of a dry run. Nothing was changed."""
    subject: str
    status: str
    """One of: active, forgetting, forgotten."""
    waiting_for: list[str] | None = None
    """Nodes that may still have the key."""


@dataclass(frozen=True, kw_only=True)
class TransactionAnnotations(Model):
    transaction_id: str
    version: int
    """The number of changes of the annotations so far. It is also their `ETag`."""
    annotations: dict[str, Any] | None = None
    """Your own JSON object of up to 3,000 bytes, which can change after the booking."""
    author: Author | None = None
    """Who made the last change. Absent at version 0."""
    dry_run: bool | None = None
    """Marks the result of a dry run. Nothing was changed."""


@dataclass(frozen=True, kw_only=True)
class TransactionPage(Model):
    data: list[Transaction]
    has_more: bool
    next_cursor: str | None = None
    searched_to: dt.datetime | None = None
    """If a search has more pages, it has examined everything newer than this time."""


@dataclass(frozen=True, kw_only=True)
class TransferPage(Model):
    data: list[Transfer]
    has_more: bool
    next_cursor: str | None = None
    searched_to: dt.datetime | None = None
    """If a search has more pages, it has examined everything newer than this time."""


@dataclass(frozen=True, kw_only=True)
class TransferProofTransfer(Model):
    """The content of the leaf."""
    ledger: str
    transaction_id: str
    number: int
    """The transfer's position in its transaction."""
    debit_ledger: str
    debit_account: str
    credit_ledger: str
    credit_account: str
    asset: str
    """A currency or other asset as `CODE/scale`. The scale is the number of decimal places. Letter case matters."""
    amount: Amount
    """A whole number of minor units from 0 to 2^128-1."""
    committed_at: dt.datetime
    transaction_digest: str
    """SHA-256 in hexadecimal."""


@dataclass(frozen=True, kw_only=True)
class TransferProof(Model):
    transfer: TransferProofTransfer
    """The content of the leaf."""
    leaf_index: int
    path: list[str]
    """The hashes of a Merkle path, from the leaf to the root."""
    head: TreeHead
    public_key: str | None = None
    """The responding data centre's Ed25519 public key in PEM, or null if it has none. To verify signatures, get the key from the
    operator and not from this response.
    """


@dataclass(frozen=True, kw_only=True)
class TransferReconciliation(Model):
    transfer_id: str
    status: str
    """One of: matched, explained, open, in_transit, not_compared."""
    reconciled: bool
    """True if it is matched or explained."""
    rule: str | None = None
    there: list[TheirLine]


@dataclass(frozen=True, kw_only=True)
class TreeHeads(Model):
    data: list[TreeHead]
    public_key: str | None = None
    """The responding data centre's Ed25519 public key in PEM, or null if it has none. To verify signatures, get the key from the
    operator and not from this response.
    """


@dataclass(frozen=True, kw_only=True)
class TrialBalanceItem(Model):
    asset: str
    """A currency or other asset as `CODE/scale`. The scale is the number of decimal places. Letter case matters."""
    accounts: int
    debits_posted: Amount
    """The exact sum over many accounts, in integer minor units. It can be larger than 2^128-1."""
    credits_posted: Amount
    """The exact sum over many accounts, in integer minor units. It can be larger than 2^128-1."""
    debit_balances: Amount
    """The sum of debits minus credits, over the accounts that have more debits than credits."""
    credit_balances: Amount
    """The exact sum over many accounts, in integer minor units. It can be larger than 2^128-1."""


@dataclass(frozen=True, kw_only=True)
class TrialBalance(Model):
    ledger: str
    at: dt.datetime
    on: dt.date | None = None
    """A business day."""
    final: bool | None = None
    """In a read by business day, true if the days are closed, so that the result can never change."""
    data: list[TrialBalanceItem]


@dataclass(frozen=True, kw_only=True)
class TrialBalanceAccountsItem(Model):
    account: str
    asset: str
    """A currency or other asset as `CODE/scale`. The scale is the number of decimal places. Letter case matters."""
    normal_side: str
    """One of: debit, credit."""
    debits_posted: Amount
    """A whole number of minor units from 0 to 2^128-1."""
    credits_posted: Amount
    """A whole number of minor units from 0 to 2^128-1."""
    balance: Amount


@dataclass(frozen=True, kw_only=True)
class TrialBalanceAccounts(Model):
    ledger: str
    at: dt.datetime | None = None
    on: dt.date | None = None
    """A business day."""
    final: bool | None = None
    """In a read by business day, true if the days are closed, so that the result can never change."""
    data: list[TrialBalanceAccountsItem]
    has_more: bool
    next_cursor: str | None = None


@dataclass(frozen=True, kw_only=True)
class TryTransfersResult(Model):
    data: list[PostedItem]


@dataclass(frozen=True, kw_only=True)
class UnclearedAccountsItem(Model):
    account: str
    match: str
    """Segments that are separated by `:`. `*` matches one whole segment, and a final `` any number of them, also none. `user:1`
    never matches `user:10`.
    """
    asset: str
    """A currency or other asset as `CODE/scale`. The scale is the number of decimal places. Letter case matters."""
    balance: Amount
    """On the normal side of the class's type."""
    since: dt.datetime
    """The commit time at which the balance last left zero."""
    age_seconds: int
    overdue: bool


@dataclass(frozen=True, kw_only=True)
class UnclearedAccounts(Model):
    data: list[UnclearedAccountsItem]
    has_more: bool
    next_cursor: str | None = None


@dataclass(frozen=True, kw_only=True)
class WebhookDelivery(Model):
    sender: str | None = None
    """The node that delivers the webhook."""
    delivered_until: dt.datetime | None = None
    """Every event up to this time was delivered or is a dead letter."""
    dead_letters: int
    trouble: str | None = None
    """The last delivery error: an HTTP status such as `503`, or `not_allowed`, `no_address`, `connection`, `tls`, `timeout`, `busy`
    or `other_door_key` (the node has a different signing secret).
    """
    trouble_since: dt.datetime | None = None


@dataclass(frozen=True, kw_only=True)
class Webhook(Model):
    dry_run: bool | None = None
    """Marks the result of a dry run. Nothing was changed."""
    id: str
    ledger: str
    url: str
    """An HTTPS URL with a host name. `docs/guides/webhooks.md` lists the allowed destinations. The URL is stored in the journal, so
    do not put a secret in it.
    """
    types: list[str]
    account: str | None = None
    cross_ledger: bool | None = None
    """Whether the webhook includes transactions that other ledgers own."""
    unordered: list[str]
    """Accounts whose events can be delivered out of order, such as a fee account."""
    max_events: int
    """The maximum number of events in one message."""
    hold_for_seconds: int
    """Seconds for which a rejected event delays later events of the same accounts."""
    status: str
    """`gone` means that the receiver returned 410. `expired` means that events were removed before they were delivered. In both
    cases, the webhook has ended. One of: active, paused, ended, gone, expired.
    """
    created_at: dt.datetime
    secret: str | None = field(default=None, repr=False)
    """The signing secret, `whsec_…`. Returned only on creation and rotation."""
    old_secret_until: dt.datetime | None = None
    """Messages are also signed with the previous secret until this time."""
    events_gone_until: dt.datetime | None = None
    """If the webhook has expired, events between `delivered_until` and this time may be missing."""
    delivery: WebhookDelivery
    ledgers: list[str] | None = None
    """The ledgers whose events it delivers, if you named any."""


@dataclass(frozen=True, kw_only=True)
class TypedEvent(Model):
    """The fields depend on `type`."""
    id: str
    """The event's id, made of its shard, journal index and position in that entry."""
    type: str
    """`payment` is an immediate transfer or a capture. `refund` includes the capture of a pending refund. `hold_released` is a void
    or an expiry. A capture or an adjustment keeps its type if it also voids a leg. `refund_reversed` undoes a refund, and
    `refund` selects it too. A transaction with both posted and held legs is a `payment`, unless your filter selects only its
    holds. The `plan` types concern scheduled transfers. `refused` is a decline, and is emitted only if its details are stored
    (see `RefusalFigures`).
    """
    shard: int
    """The shard that emitted the event."""
    at: dt.datetime
    transaction: Transaction | None = None
    account: str | None = None
    account_ledger: str | None = None
    """Present if that account is in another ledger."""
    asset: str | None = None
    threshold: Amount | None = None
    """A whole number of minor units from 0 to 2^128-1."""
    balance: Amount | None = None
    transaction_id: str | None = None
    transfer_id: str | None = None
    debit_account: str | None = None
    credit_account: str | None = None
    debit_ledger: str | None = None
    """Present if that account is in another ledger."""
    credit_ledger: str | None = None
    """Present if that account is in another ledger."""
    amount: Amount | None = None
    """A whole number of minor units from 0 to 2^128-1."""
    expires_at: dt.datetime | None = None
    refusal: str | None = None
    period: Period | None = None
    """An accounting period. While it is `closing`, only its ledger and last day are known."""
    approval: ApprovalSummary | None = None
    """An approval as it was when its event was emitted."""
    annotations: dict[str, Any] | None = None
    """Your own JSON object of up to 3,000 bytes, which can change after the booking."""
    annotations_version: int | None = None
    """The number of changes of the annotations so far. It is also their `ETag`."""
    author: Author | None = None
    """Who sent a capture, void, adjustment, refund, annotation, or a forced or approved transfer. For an approved request, `author`
    is the maker and `approved_by` the checker. Other ledgers see neither.
    """
    ledger: str | None = None
    """The ledger of the event. Only a webhook with `ledgers` includes it."""


@dataclass(frozen=True, kw_only=True)
class RestoreEvent(Model):
    """The cluster was restored from a backup. An event that you received earlier was undone if its id starts with `SHARD-ENTRY-`,
    and `ENTRY` is greater than `last_entries[SHARD]`. This message precedes all events of the restored cluster.
    """
    id: str
    type: str
    last_entries: list[int]
    """The last restored journal entry of each shard."""
    complete_until: dt.datetime
    """Every transaction that was confirmed up to this time was restored."""


@dataclass(frozen=True, kw_only=True)
class WebhookMessage(Model):
    ledger: str
    webhook: str
    data: list[TypedEvent]
    """The events, in order. Empty only in a message with `restore`."""
    skipped: list[str]
    """The ids of earlier events of these accounts that were not delivered."""
    restore: RestoreEvent | None = None
    """The cluster was restored from a backup. An event that you received earlier was undone if its id starts with `SHARD-ENTRY-`,
    and `ENTRY` is greater than `last_entries[SHARD]`. This message precedes all events of the restored cluster.
    """


@dataclass(frozen=True, kw_only=True)
class WebhookPage(Model):
    data: list[Webhook]
    has_more: bool
    next_cursor: str | None = None
