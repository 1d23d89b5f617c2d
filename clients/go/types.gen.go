// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.

package paxledger

import (
	"encoding/json"
	"fmt"
	"time"
)

// Version is the release of this library.
const Version = "0.11.0"

// AcceptedClock is part of a response.
type AcceptedClock struct {
	Node string `json:"node"`

	// How far the node's time moved. 0 if it already followed its clock.
	MovedUs int64 `json:"moved_us"`

	// The time that the node uses now.
	Time time.Time `json:"time"`
}

// AccessNote is part of a response.
type AccessNote struct {
	ID string `json:"id"`

	// When the entry was committed.
	NotedAt time.Time `json:"noted_at"`

	// One of: request, refusals.
	Kind string `json:"kind"`

	// When the request arrived. An entry of the kind `refusals` counts denied requests, and this is the start of their minute.
	At time.Time `json:"at"`

	Node string `json:"node"`

	// Absent for denied requests if the caller is unknown, or if the entry combines several callers.
	Caller string `json:"caller,omitempty"`

	Person string `json:"person,omitempty"`

	Method string `json:"method,omitempty"`

	// The path template, as written in this document.
	Route string `json:"route,omitempty"`

	Ledger string `json:"ledger,omitempty"`

	// The id in the path.
	Target string `json:"target,omitempty"`

	Query string `json:"query,omitempty"`

	RequestID string `json:"request_id,omitempty"`

	// The client's IP address. Present if the node has `https.trusted_proxies`.
	ClientAddress string `json:"client_address,omitempty"`

	// The id that the request gave to its refund or forced transfer. Absent if it gave none.
	TransactionID string `json:"transaction_id,omitempty"`

	// Absent if there was no body, or if the body contained personal data.
	BodySHA256 string `json:"body_sha256,omitempty"`

	// The HTTP status of the denied requests. Absent if the entry combines several statuses.
	Status int64 `json:"status,omitempty"`

	// The number of denied requests.
	Count int64 `json:"count,omitempty"`
}

// AccessNotePage is part of a response.
type AccessNotePage struct {
	Data []AccessNote `json:"data"`

	HasMore bool `json:"has_more"`

	NextCursor string `json:"next_cursor"`
}

// Account is part of a response.
type Account struct {
	ID string `json:"id"`

	// A currency or other asset as `CODE/scale`. The scale is the number of decimal places. Letter case matters.
	Asset string `json:"asset"`

	// One of: debit, credit.
	NormalSide string `json:"normal_side"`

	// One of: none, debits_must_not_exceed_credits, credits_must_not_exceed_debits.
	Limit string `json:"limit"`

	// A whole number of minor units from 0 to 2^128-1.
	Overdraft *Amount `json:"overdraft"`

	// Your own JSON object of up to 4 KiB. It is stored as you sent it.
	Metadata map[string]any `json:"metadata"`

	// One of: none, debits, credits, both.
	Frozen string `json:"frozen"`

	// One of: open, closed.
	Status string `json:"status"`

	// `balance` is the posted balance on the account's normal side. `available` subtracts outgoing amounts that are on hold or whose
	// outcome is unknown. It does not add incoming amounts whose outcome is unknown.
	Balances Balances `json:"balances"`

	Version int64 `json:"version"`

	CreatedAt *time.Time `json:"created_at"`

	// Limits how much payments and new holds can reduce the balance. Null means no limit. Days and months follow the ledger's
	// calendar. A payment counts when it is made, whatever its effective date. Refunds neither use up nor restore the allowance. A
	// limit that you set during a day counts from the start of that day. In an update, omitted limits keep their values, and null in
	// place of the object removes all three.
	Spending *Spending `json:"spending,omitempty"`

	// The ledger emits a `balance_low` event when the balance falls below this amount.
	LowBalance *Amount `json:"low_balance,omitempty"`

	// The amounts that currently count against the spending limits. Present when you read a single account that has such limits.
	Spent *AccountSpent `json:"spent,omitempty"`

	// The id of the person that `personal` belongs to. The id itself can never be erased, so use a number and not a name.
	Subject string `json:"subject,omitempty"`

	// The encrypted form of `personal`, in base64url.
	PersonalSealed string `json:"personal_sealed,omitempty"`

	// Marks the result of a dry run. Nothing was changed.
	DryRun bool `json:"dry_run,omitempty"`

	// Present in the result of a dry run if the request would wait for approval.
	ApprovalNeeded *ApprovalNeeded `json:"approval_needed,omitempty"`
}

// AccountBalances is part of a response.
type AccountBalances struct {
	// A whole number of minor units from 0 to 2^128-1.
	DebitsPosted *Amount `json:"debits_posted"`

	// A whole number of minor units from 0 to 2^128-1.
	CreditsPosted *Amount `json:"credits_posted"`

	// A whole number of minor units from 0 to 2^128-1.
	DebitsPending *Amount `json:"debits_pending,omitempty"`

	// A whole number of minor units from 0 to 2^128-1.
	CreditsPending *Amount `json:"credits_pending,omitempty"`

	Balance *Amount `json:"balance"`

	Available *Amount `json:"available,omitempty"`

	// If the account has an overdraft, the amount by which its posted totals exceed the limit.
	OverdraftUsed *Amount `json:"overdraft_used,omitempty"`

	// The part of the overdraft that is not used, on hold, or reserved by a transfer whose outcome is unknown.
	OverdraftLeft *Amount `json:"overdraft_left,omitempty"`
}

// AccountChange is part of a request.
// Omitted fields keep their values.
type AccountChange struct {
	// One of: none, debits_must_not_exceed_credits, credits_must_not_exceed_debits.
	Limit string `json:"limit,omitempty"`

	// The amount by which the account can exceed its `limit`. It is 0 if you set the limit to `none`.
	Overdraft *Amount `json:"overdraft,omitempty"`

	// Blocks transfers, holds and captures that debit the account, credit it, or both. Voids and expiries still work. One of: none,
	// debits, credits, both.
	Frozen string `json:"frozen,omitempty"`

	// To be closed, the account must have no balance, no hold and no open scheduled transfer. One of: open, closed.
	Status string `json:"status,omitempty"`

	// Merged into the existing metadata (RFC 7396). Null removes all metadata.
	Metadata map[string]any `json:"metadata"`

	// Limits how much payments and new holds can reduce the balance. Null means no limit. Days and months follow the ledger's
	// calendar. A payment counts when it is made, whatever its effective date. Refunds neither use up nor restore the allowance. A
	// limit that you set during a day counts from the start of that day. In an update, omitted limits keep their values, and null in
	// place of the object removes all three.
	Spending *Spending `json:"spending,omitempty"`

	// The ledger emits a `balance_low` event when the balance falls below this amount.
	LowBalance *Amount `json:"low_balance,omitempty"`

	// Personal data is encrypted for its subject. To change the subject of an account that has some, send `personal` too. A null
	// subject removes both.
	Subject string `json:"subject,omitempty"`

	// Personal data of up to 2,048 bytes. Requires `subject`. It is encrypted with the subject's key before it is stored. A node
	// without a key store returns 409 `no_key_store`.
	Personal map[string]any `json:"personal"`

	// Sets `limit` and `overdraft` even if the account is already beyond them. It is not stored.
	Force *bool `json:"force,omitempty"`

	// NullFields names the JSON fields to send as null, which removes their values.
	NullFields []string `json:"-"`
}

// MarshalJSON implements json.Marshaler.
func (v AccountChange) MarshalJSON() ([]byte, error) {
	type plain AccountChange
	return marshalWithNulls(plain(v), v.NullFields)
}

// AccountClass is part of a request.
// The accounts whose ids match a pattern.
type AccountClass struct {
	// Segments that are separated by `:`. `*` matches one whole segment, and a final `` any number of them, also none. `user:1`
	// never matches `user:10`.
	Match string `json:"match"`

	// One of: asset, liability, equity, revenue, expense.
	Type string `json:"type"`

	// The label in reports.
	Name string `json:"name,omitempty"`

	// A booked credit to an account that does not exist opens it with these settings. A declined transfer opens nothing.
	OpenOnFirstCredit *AccountClassOpenOnFirstCredit `json:"open_on_first_credit,omitempty"`

	// The time within which each account should return to zero. See `GET .../uncleared-accounts`.
	ClearsWithinHours *int64 `json:"clears_within_hours,omitempty"`

	// A new account with other settings gets 422 `class_requirement_not_met`. Existing accounts and later changes are not checked.
	// `open_on_first_credit` must agree, and takes its default limit and normal side from here.
	Require *AccountClassRequire `json:"require,omitempty"`

	// Whether a refund may name these accounts in `paid_by`. The default is false.
	PaysRefunds *bool `json:"pays_refunds,omitempty"`

	// Of an asset or liability class. The balance sheet shows its overdrawn accounts under this name, on the other side.
	OverdrawnAs string `json:"overdrawn_as,omitempty"`
}

// AccountClassOpenOnFirstCredit is part of a request.
// A booked credit to an account that does not exist opens it with these settings. A declined transfer opens nothing.
type AccountClassOpenOnFirstCredit struct {
	// A currency or other asset as `CODE/scale`. The scale is the number of decimal places. Letter case matters.
	Asset string `json:"asset"`

	// The default is debit for assets and expenses, and otherwise credit. One of: debit, credit.
	NormalSide string `json:"normal_side,omitempty"`

	// One of: none, debits_must_not_exceed_credits, credits_must_not_exceed_debits.
	Limit string `json:"limit,omitempty"`

	// An `Amount`, or 0.
	Overdraft *Amount `json:"overdraft,omitempty"`
}

// AccountClassRequire is part of a request.
// A new account with other settings gets 422 `class_requirement_not_met`. Existing accounts and later changes are not checked.
// `open_on_first_credit` must agree, and takes its default limit and normal side from here.
type AccountClassRequire struct {
	// A currency or other asset as `CODE/scale`. The scale is the number of decimal places. Letter case matters.
	Asset string `json:"asset,omitempty"`

	// One of: debit, credit.
	NormalSide string `json:"normal_side,omitempty"`

	// One of: none, debits_must_not_exceed_credits, credits_must_not_exceed_debits.
	Limit string `json:"limit,omitempty"`
}

// AccountPage is part of a response.
type AccountPage struct {
	Data []Account `json:"data"`

	HasMore bool `json:"has_more"`

	NextCursor string `json:"next_cursor"`

	// If a search has more pages, it has examined everything newer than this time.
	SearchedTo *time.Time `json:"searched_to,omitempty"`
}

// AccountResult is part of a response.
type AccountResult struct {
	ID string `json:"id"`

	// A currency or other asset as `CODE/scale`. The scale is the number of decimal places. Letter case matters.
	Asset string `json:"asset,omitempty"`

	// One of: debit, credit.
	NormalSide string `json:"normal_side,omitempty"`

	// One of: none, debits_must_not_exceed_credits, credits_must_not_exceed_debits.
	Limit string `json:"limit,omitempty"`

	// A whole number of minor units from 0 to 2^128-1.
	Overdraft *Amount `json:"overdraft,omitempty"`

	// Your own JSON object of up to 4 KiB. It is stored as you sent it.
	Metadata map[string]any `json:"metadata,omitempty"`

	// One of: none, debits, credits, both.
	Frozen string `json:"frozen,omitempty"`

	// One of: open, closed.
	Status string `json:"status,omitempty"`

	// `balance` is the posted balance on the account's normal side. `available` subtracts outgoing amounts that are on hold or whose
	// outcome is unknown. It does not add incoming amounts whose outcome is unknown.
	Balances *Balances `json:"balances,omitempty"`

	Version int64 `json:"version"`

	CreatedAt *time.Time `json:"created_at,omitempty"`

	// Limits how much payments and new holds can reduce the balance. Null means no limit. Days and months follow the ledger's
	// calendar. A payment counts when it is made, whatever its effective date. Refunds neither use up nor restore the allowance. A
	// limit that you set during a day counts from the start of that day. In an update, omitted limits keep their values, and null in
	// place of the object removes all three.
	Spending *Spending `json:"spending,omitempty"`

	// The ledger emits a `balance_low` event when the balance falls below this amount.
	LowBalance *Amount `json:"low_balance,omitempty"`

	// The amounts that currently count against the spending limits. Present when you read a single account that has such limits.
	Spent *AccountSpent `json:"spent,omitempty"`

	// The id of the person that `personal` belongs to. The id itself can never be erased, so use a number and not a name.
	Subject string `json:"subject,omitempty"`

	// The encrypted form of `personal`, in base64url.
	PersonalSealed string `json:"personal_sealed,omitempty"`

	// Marks the result of a dry run. Nothing was changed.
	DryRun bool `json:"dry_run,omitempty"`

	// Present in the result of a dry run if the request would wait for approval.
	ApprovalNeeded *ApprovalNeeded `json:"approval_needed,omitempty"`
}

// AccountSpent is part of a response.
// The amounts that currently count against the spending limits. Present when you read a single account that has such limits.
type AccountSpent struct {
	Day *Amount `json:"day,omitempty"`

	Month *Amount `json:"month,omitempty"`
}

// AccountTotals is part of a response.
type AccountTotals struct {
	Account string `json:"account"`

	// A currency or other asset as `CODE/scale`. The scale is the number of decimal places. Letter case matters.
	Asset string `json:"asset"`

	// One of: debit, credit.
	NormalSide string `json:"normal_side"`

	// Such as 2026-03-31.
	FromDate string `json:"from_date"`

	// Such as 2026-03-31.
	UntilDate string `json:"until_date"`

	// The totals include what was committed by this time.
	At *time.Time `json:"at"`

	// In a read by business day, true if the days are closed, so that the result can never change.
	Final bool `json:"final"`

	// Of all codes, on every page.
	Debits *Amount `json:"debits"`

	// Of all codes, on every page.
	Credits *Amount `json:"credits"`

	// The change of the balance on these days.
	Net *Amount `json:"net"`

	Data []CodeTotal `json:"data"`

	HasMore bool `json:"has_more"`

	NextCursor string `json:"next_cursor"`
}

// Alert is part of a response.
type Alert struct {
	Name string `json:"name"`

	// One of: page, ticket.
	Severity string `json:"severity"`

	Summary string `json:"summary"`

	// One of: pending, firing.
	State string `json:"state"`

	Metric string `json:"metric"`

	Value int64 `json:"value"`

	Since time.Time `json:"since"`
}

// AlertList is part of a response.
type AlertList struct {
	// The responding node.
	Node string `json:"node"`

	Data []Alert `json:"data"`
}

// AnnotationsChange is part of a request.
type AnnotationsChange struct {
	// Merged into the existing annotations (RFC 7396). The result can have up to 3,000 bytes. Null removes all annotations.
	Annotations map[string]any `json:"annotations"`

	// NullFields names the JSON fields to send as null, which removes their values.
	NullFields []string `json:"-"`
}

// MarshalJSON implements json.Marshaler.
func (v AnnotationsChange) MarshalJSON() ([]byte, error) {
	type plain AnnotationsChange
	return marshalWithNulls(plain(v), v.NullFields)
}

// Approval is part of a response.
type Approval struct {
	// Marks the result of a dry run. Nothing was changed.
	DryRun bool `json:"dry_run,omitempty"`

	ID string `json:"id"`

	Ledger string `json:"ledger"`

	// `approved` means that the request is being carried out. `failed` means that it was approved, but was then declined or
	// rejected. One of: pending, approved, done, failed, declined, expired.
	Status string `json:"status"`

	// A hash of the request and the requester.
	Digest string `json:"digest"`

	// A human-readable reason why approval is needed. Amounts are in minor units.
	Reason string `json:"reason"`

	Method string `json:"method"`

	Path string `json:"path"`

	Asked ApprovalAct `json:"asked"`

	ExpiresAt time.Time `json:"expires_at"`

	Decided *ApprovalAct `json:"decided,omitempty"`

	// What a refund or forced request moves, for each ledger and asset. It never moves more.
	Amounts []ApprovalAmount `json:"amounts,omitempty"`

	// The request has more assets than `amounts` can list. Their amounts are fixed too.
	HasMoreAmounts bool `json:"has_more_amounts,omitempty"`

	// The approval that asks again, because the request would have moved more than `amounts`.
	ReplacedBy string `json:"replaced_by,omitempty"`

	// The response to the request, once the approval is `done` or `failed`.
	Outcome *ApprovalOutcome `json:"outcome,omitempty"`

	// The original request. Present only when you read a single approval.
	Request *ApprovalRequest `json:"request,omitempty"`
}

// ApprovalAct is part of a response.
type ApprovalAct struct {
	Caller string `json:"caller"`

	Person string `json:"person"`

	At time.Time `json:"at"`

	Remark string `json:"remark,omitempty"`
}

// ApprovalAmount is part of a response.
type ApprovalAmount struct {
	Ledger string `json:"ledger"`

	// A currency or other asset as `CODE/scale`. The scale is the number of decimal places. Letter case matters.
	Asset string `json:"asset"`

	// What the accounts pay, less what each of them receives, in the transfers that touch this ledger.
	Amount *Amount `json:"amount"`

	// The most that some of the legs could move, such as a capture by leg or the accounts in `paid_by`. Present if that is more.
	MaxAmount *Amount `json:"max_amount,omitempty"`
}

// ApprovalLink is part of a response.
type ApprovalLink struct {
	ID string `json:"id"`

	Ledger string `json:"ledger"`

	// `approved` means that the request is being carried out. `failed` means that it was approved, but was then declined or
	// rejected. One of: pending, approved, done, failed, declined, expired.
	Status string `json:"status"`

	// SHA-256 in hexadecimal.
	Digest string `json:"digest"`

	ExpiresAt time.Time `json:"expires_at"`

	URL string `json:"url"`
}

// ApprovalNeeded is part of a response.
// Present in the result of a dry run if the request would wait for approval.
type ApprovalNeeded struct {
	// The ledger that would have the approval.
	Ledger string `json:"ledger"`

	Reason string `json:"reason,omitempty"`

	// What a refund or forced request moves, for each ledger and asset. It never moves more.
	Amounts []ApprovalAmount `json:"amounts,omitempty"`

	// The request has more assets than `amounts` can list. Their amounts are fixed too.
	HasMoreAmounts bool `json:"has_more_amounts,omitempty"`
}

// ApprovalOutcome is part of a response.
// The response to the request, once the approval is `done` or `failed`.
type ApprovalOutcome struct {
	Status int64 `json:"status"`

	// A stable error code for programs. The HTTP status gives its category: 400 is an invalid request, 401 and 403 concern the
	// credential, 404 is a missing resource, 409 is a conflict, and 422 is a decline. 429 and 503 are temporary: if `retryable` is
	// true, the attempt had no effect. See `docs/reference/errors.md`.
	Code string `json:"code,omitempty"`
}

// ApprovalPage is part of a response.
type ApprovalPage struct {
	Data []Approval `json:"data"`

	HasMore bool `json:"has_more"`

	NextCursor string `json:"next_cursor"`
}

// ApprovalRequest is part of a response.
// The original request. Present only when you read a single approval.
type ApprovalRequest struct {
	Body map[string]any `json:"body"`

	// Present if `body` leaves out parts that belong to ledgers that you cannot access.
	PartlyHidden bool `json:"partly_hidden,omitempty"`

	IdempotencyKey string `json:"idempotency_key,omitempty"`

	// The versions that the request's `If-Match` accepts.
	IfMatch []int64 `json:"if_match,omitempty"`
}

// ApprovalRules is part of a response.
type ApprovalRules struct {
	// Marks the result of a dry run. Nothing was changed.
	DryRun bool `json:"dry_run,omitempty"`

	// Present in the result of a dry run if the request would wait for approval.
	ApprovalNeeded *ApprovalNeeded `json:"approval_needed,omitempty"`

	Ledger string `json:"ledger"`

	Amounts map[string]*Amount `json:"amounts"`

	Periods bool `json:"periods"`

	// Present if true.
	Chart bool `json:"chart,omitempty"`

	// Present if true.
	PlatformKeys bool `json:"platform_keys,omitempty"`

	// Present if true.
	Reconciliation bool `json:"reconciliation,omitempty"`
}

// ApprovalRulesRequest is part of a request.
type ApprovalRulesRequest struct {
	// A threshold for each asset. A refund or a new limit of at least this amount needs approval. Assets that are not listed need
	// none.
	Amounts map[string]*Amount `json:"amounts,omitempty"`

	// Whether closing a period needs approval.
	Periods *bool `json:"periods,omitempty"`

	// Whether changing the chart of accounts needs approval.
	Chart *bool `json:"chart,omitempty"`

	// Whether changing an account's reconciliation settings needs approval.
	Reconciliation *bool `json:"reconciliation,omitempty"`

	// Whether the checkers of this ledger, instead of those of the ledgers concerned, approve API keys for several ledgers. Turning
	// it on needs a key for all ledgers, and the same approval as a new key for all ledgers.
	PlatformKeys *bool `json:"platform_keys,omitempty"`
}

// ApprovalSummary is part of a response.
// An approval as it was when its event was emitted.
type ApprovalSummary struct {
	ID string `json:"id"`

	Ledger string `json:"ledger"`

	// `approved` means that the request is being carried out. `failed` means that it was approved, but was then declined or
	// rejected. One of: pending, approved, done, failed, declined, expired.
	Status string `json:"status"`

	// SHA-256 in hexadecimal.
	Digest string `json:"digest"`

	Method string `json:"method"`

	Path string `json:"path"`

	Asked ApprovalAct `json:"asked"`

	ExpiresAt time.Time `json:"expires_at"`

	Decided *ApprovalAct `json:"decided,omitempty"`

	// What a refund or forced request moves, for each ledger and asset. It never moves more.
	Amounts []ApprovalAmount `json:"amounts,omitempty"`

	// The request has more assets than `amounts` can list. Their amounts are fixed too.
	HasMoreAmounts bool `json:"has_more_amounts,omitempty"`

	// The approval that asks again, because the request would have moved more than `amounts`.
	ReplacedBy string `json:"replaced_by,omitempty"`

	Outcome *ApprovalSummaryOutcome `json:"outcome,omitempty"`
}

// ApprovalSummaryOutcome is part of a response.
type ApprovalSummaryOutcome struct {
	Status int64 `json:"status"`

	// A stable error code for programs. The HTTP status gives its category: 400 is an invalid request, 401 and 403 concern the
	// credential, 404 is a missing resource, 409 is a conflict, and 422 is a decline. 429 and 503 are temporary: if `retryable` is
	// true, the attempt had no effect. See `docs/reference/errors.md`.
	Code string `json:"code,omitempty"`
}

// ApproveRequest is part of a request.
type ApproveRequest struct {
	// The `digest` of the approval that you reviewed.
	Digest string `json:"digest"`

	// Free text of up to 255 bytes.
	Remark string `json:"remark,omitempty"`
}

// ArchiveSegment is part of a response.
type ArchiveSegment struct {
	FirstEntry int64 `json:"first_entry"`

	LastEntry int64 `json:"last_entry"`

	// Its name in the store.
	Object string `json:"object"`

	Bytes int64 `json:"bytes"`

	// The segment's record in the journal, in base64.
	Record string `json:"record"`

	// Why the object cannot be read. Without `verify`, only damage that the node has already found.
	Error string `json:"error,omitempty"`
}

// ArchiveSegments is part of a response.
type ArchiveSegments struct {
	Segments []ArchiveSegment `json:"segments"`

	HasMore bool `json:"has_more"`
}

// AuditJobResult is part of a response.
// Present when the job is done.
type AuditJobResult struct {
	// The id of the report.
	Report string `json:"report"`
}

// AuditReport is part of a response.
type AuditReport struct {
	// The id of the job. For an audit of one ledger, `~` and the ledger's id are appended.
	ID string `json:"id,omitempty"`

	// One of: waiting, running, done, failed.
	Status string `json:"status,omitempty"`

	Progress *JobProgress `json:"progress,omitempty"`

	CreatedAt *time.Time `json:"created_at,omitempty"`

	EndedAt *time.Time `json:"ended_at,omitempty"`

	// The reason why the job failed.
	Failure string `json:"failure,omitempty"`

	// True if you can fix the failure by setting the option that `failure` names.
	Asks bool `json:"asks,omitempty"`

	// The options that can resolve `failure`, without their dashes.
	AskedOptions []string `json:"asked_options,omitempty"`

	// When the text of the statement is erased. Present for a finished reconciliation with `retention_seconds`.
	ExpiresAt *time.Time `json:"expires_at,omitempty"`

	// Present when the job is done.
	Result *AuditJobResult `json:"result,omitempty"`

	// The name and version of the report format.
	Format any `json:"format,omitempty"`

	// One of: pass, fail, incomplete.
	Verdict string `json:"verdict,omitempty"`
}

// AuditReportName is part of a response.
type AuditReportName struct {
	ID string `json:"id"`

	MadeAt time.Time `json:"made_at"`

	// One of: pass, fail, incomplete.
	Verdict string `json:"verdict"`
}

// AuditStatus is part of a response.
type AuditStatus struct {
	ClusterID string `json:"cluster_id"`

	DataCentre string `json:"data_centre"`

	Replica int64 `json:"replica"`

	HasQuorum bool `json:"has_quorum"`

	// How far the clock of the machine is ahead of the time of most nodes.
	ClockOffsetUs int64 `json:"clock_offset_us"`

	// Only in the audit status. A forward step of the machine's clock that this node does not follow.
	ClockWithheldUs int64 `json:"clock_withheld_us,omitempty"`

	PeersUp []int64 `json:"peers_up"`

	// Identifies the cluster's data. A restored cluster inherits the id from the backup.
	Books *AuditStatusBooks `json:"books,omitempty"`

	// Whether the disk has every write that the node ever acknowledged. The node votes on payments only when this is `good`.
	// `set_back` means that the disk is an older copy. One of: good, in_doubt, set_back.
	DiskStanding string `json:"disk_standing"`

	// Nodes that must respond before this node can vote, or before all open entries can be decided.
	DiskWaitsFor []string `json:"disk_waits_for"`

	// Each use of `trust-disk`, in which an operator declared a disk current. If that was wrong, payments confirmed earlier were
	// lost. Absent if it was never used.
	TrustedDisks []TrustedDisksItem `json:"trusted_disks,omitempty"`

	// The disk space that this node's data used a few seconds ago.
	DiskBytes DiskBytes `json:"disk_bytes"`

	Shards []ShardStatus `json:"shards"`
}

// AuditStatusBooks is part of a response.
// Identifies the cluster's data. A restored cluster inherits the id from the backup.
type AuditStatusBooks struct {
	// The id of the cluster in which the data originated.
	ID string `json:"id"`

	// 0 if the data was never restored. Each restore increases it.
	Generation int64 `json:"generation"`

	// True for a read-only test restore.
	Drill bool `json:"drill,omitempty"`

	Restores []AuditStatusBooksRestoresItem `json:"restores,omitempty"`
}

// AuditStatusBooksRestoresItem is part of a response.
type AuditStatusBooksRestoresItem struct {
	Generation int64 `json:"generation"`

	// The index of the last restored entry of each shard.
	LogIndexes []int64 `json:"log_indexes"`

	// The restore includes everything that was confirmed up to this time.
	CompleteUntil time.Time `json:"complete_until"`

	// A random number that makes the ids of later events unique.
	Tag int64 `json:"tag,omitempty"`
}

// Author is part of a response.
// Who sent a capture, void, adjustment, refund, annotation, or a forced or approved transfer. For an approved request, `author`
// is the maker and `approved_by` the checker. Other ledgers see neither.
type Author struct {
	// The name of the API key, token or certificate.
	Caller string `json:"caller"`

	Person string `json:"person,omitempty"`
}

// Backup is part of a response.
type Backup struct {
	Writer string `json:"writer"`

	Trouble string `json:"trouble"`

	// The backup includes everything that was confirmed before this time.
	CompleteAt time.Time `json:"complete_at"`

	ToldAt time.Time `json:"told_at"`

	// True if the cluster no longer has entries that the writer has copied.
	HistoryChanged bool `json:"history_changed,omitempty"`
}

// BackupList is part of a response.
type BackupList struct {
	// The responding node.
	Node string `json:"node"`

	Data []Backup `json:"data"`
}

// BackupReport is part of a request.
type BackupReport struct {
	AgeSeconds int64 `json:"age_seconds"`

	Trouble string `json:"trouble,omitempty"`

	// True if the cluster no longer has entries that the writer has copied.
	HistoryChanged *bool `json:"history_changed,omitempty"`
}

// BalanceProof is part of a response.
// Present if the statement has a balance. The other amounts add up to `ledger_balance`. All are in major units, with the
// statement's signs.
type BalanceProof struct {
	// The day of the account's latest bank balance. Such as 2026-03-31.
	Date string `json:"date"`

	BankBalance string `json:"bank_balance"`

	// Takes off the first opening balance, if the account has no earlier transfer.
	BeforeLedger string `json:"before_ledger"`

	OpenInLedger string `json:"open_in_ledger"`

	OpenAtBank string `json:"open_at_bank"`

	MissingStatements string `json:"missing_statements"`

	Explained string `json:"explained"`

	Tolerated string `json:"tolerated"`

	// Matches whose other side is dated after this day.
	Timing string `json:"timing"`

	Unexplained string `json:"unexplained"`

	LedgerBalance string `json:"ledger_balance"`
}

// BalanceRow is part of a response.
type BalanceRow struct {
	// With `group_by`, the first segments or the class's pattern. Null stands for no class.
	Group string `json:"group,omitempty"`

	// One of: asset, liability, equity, revenue, expense.
	Type string `json:"type,omitempty"`

	// The name of the class.
	Name string `json:"name,omitempty"`

	// A currency or other asset as `CODE/scale`. The scale is the number of decimal places. Letter case matters.
	Asset string `json:"asset"`

	// The number of accounts.
	Accounts int64 `json:"accounts,omitempty"`

	// The exact sum over many accounts, in integer minor units. It can be larger than 2^128-1.
	DebitsPosted *Amount `json:"debits_posted,omitempty"`

	// The exact sum over many accounts, in integer minor units. It can be larger than 2^128-1.
	CreditsPosted *Amount `json:"credits_posted,omitempty"`

	// The exact sum over many accounts, in integer minor units. It can be larger than 2^128-1.
	DebitsPending *Amount `json:"debits_pending,omitempty"`

	// The exact sum over many accounts, in integer minor units. It can be larger than 2^128-1.
	CreditsPending *Amount `json:"credits_pending,omitempty"`

	// Posted debits minus credits, over the accounts that have more debits.
	DebitBalances *Amount `json:"debit_balances,omitempty"`

	// Posted credits minus debits, over the accounts that have more credits.
	CreditBalances *Amount `json:"credit_balances,omitempty"`

	Account string `json:"account,omitempty"`

	// One of: debit, credit.
	NormalSide string `json:"normal_side,omitempty"`

	// With `at` or `on`, only the posted totals and the balance.
	Balances *AccountBalances `json:"balances,omitempty"`
}

// BalanceSheet is part of a response.
type BalanceSheet struct {
	// If the chart has `year_starts`, the first day of the fiscal year. Such as 2026-03-31.
	YearFrom string `json:"year_from,omitempty"`

	// The asset into which the report was translated.
	In string `json:"in,omitempty"`

	// Only with `in`.
	Rates []ReportRate `json:"rates,omitempty"`

	Ledger string `json:"ledger"`

	// A business day. Such as 2026-03-31.
	On string `json:"on"`

	// The report includes what was committed by this time.
	At *time.Time `json:"at"`

	// True if the days are closed. Only a change of chart can then change the report.
	Final bool `json:"final"`

	ChartVersion int64 `json:"chart_version"`

	Data []BalanceSheetItem `json:"data"`
}

// BalanceSheetItem is part of a response.
type BalanceSheetItem struct {
	// A currency or other asset as `CODE/scale`. The scale is the number of decimal places. Letter case matters.
	Asset string `json:"asset"`

	// The exact sum over many accounts, in integer minor units. It can be negative.
	Assets *Amount `json:"assets"`

	// The exact sum over many accounts, in integer minor units. It can be negative.
	Liabilities *Amount `json:"liabilities"`

	// Includes `retained_earnings`.
	Equity *Amount `json:"equity"`

	// All revenue minus all expenses.
	RetainedEarnings *Amount `json:"retained_earnings"`

	// The part of `retained_earnings` from before `year_from`.
	EarlierYears *Amount `json:"earlier_years,omitempty"`

	// The part of `retained_earnings` since `year_from`.
	ThisYear *Amount `json:"this_year,omitempty"`

	// With `in`, what different rates and rounding leave over. It is part of `equity`.
	TranslationDifference *Amount `json:"translation_difference,omitempty"`

	// Credits minus debits of the accounts without a class.
	Unclassified *Amount `json:"unclassified"`

	// What this ledger's accounts paid to other ledgers, net.
	OtherLedgers *Amount `json:"other_ledgers"`

	// The classes that have transfers on the report's days, by type and then in the order of the chart.
	Classes []ReportClassesItem `json:"classes"`
}

// Balances is part of a response.
// `balance` is the posted balance on the account's normal side. `available` subtracts outgoing amounts that are on hold or whose
// outcome is unknown. It does not add incoming amounts whose outcome is unknown.
type Balances struct {
	// A whole number of minor units from 0 to 2^128-1.
	DebitsPosted *Amount `json:"debits_posted"`

	// A whole number of minor units from 0 to 2^128-1.
	CreditsPosted *Amount `json:"credits_posted"`

	// A whole number of minor units from 0 to 2^128-1.
	DebitsPending *Amount `json:"debits_pending"`

	// A whole number of minor units from 0 to 2^128-1.
	CreditsPending *Amount `json:"credits_pending"`

	Balance *Amount `json:"balance"`

	Available *Amount `json:"available"`

	// If the account has an overdraft, the amount by which its posted totals exceed the limit.
	OverdraftUsed *Amount `json:"overdraft_used,omitempty"`

	// The part of the overdraft that is not used, on hold, or reserved by a transfer whose outcome is unknown.
	OverdraftLeft *Amount `json:"overdraft_left,omitempty"`
}

// BlockedTokens is part of a request.
type BlockedTokens struct {
	// The `iss` value of an issuer in the node's configuration file.
	Issuer string `json:"issuer"`

	// One of: sub, client_id, jti.
	Claim string `json:"claim"`

	Value string `json:"value"`

	// When the block ends. Null means never.
	Until *time.Time `json:"until,omitempty"`
}

// BlockedTokensPage is part of a response.
type BlockedTokensPage struct {
	Data []BlockedTokens `json:"data"`

	HasMore bool `json:"has_more"`

	NextCursor string `json:"next_cursor"`
}

// Bounds is part of a request.
type Bounds struct {
	// The inclusive minimum.
	Gte *Amount `json:"gte,omitempty"`

	// The inclusive maximum.
	Lte *Amount `json:"lte,omitempty"`
}

// Caller is part of a response.
type Caller struct {
	// The key's name, or `{issuer}/{sub}` for a JWT.
	Name string `json:"name"`

	Person string `json:"person"`

	// One of: file, key, issuer.
	Source string `json:"source"`

	// One of: secret, certificate, jwt, short_token.
	Proof string `json:"proof"`

	// Scopes and roles. `*` grants all.
	Scopes []string `json:"scopes"`

	// Ledger ids, prefixes such as `shop-*`, or `*` for all ledgers.
	Ledgers []string `json:"ledgers"`

	ExpiresAt *time.Time `json:"expires_at"`

	Rate *int64 `json:"rate"`

	Burst *int64 `json:"burst"`
}

// Chart is part of a response.
type Chart struct {
	// Marks the result of a dry run. Nothing was changed.
	DryRun bool `json:"dry_run,omitempty"`

	// Present in the result of a dry run if the request would wait for approval.
	ApprovalNeeded *ApprovalNeeded `json:"approval_needed,omitempty"`

	Ledger string `json:"ledger"`

	// Counts from 1.
	Version int64 `json:"version"`

	CreatedAt *time.Time `json:"created_at"`

	Strict bool `json:"strict"`

	// The month and day on which the fiscal year starts.
	YearStarts string `json:"year_starts,omitempty"`

	// The `code` of closing entries.
	ClosingCode string `json:"closing_code,omitempty"`

	Classes []AccountClass `json:"classes"`

	// In a dry run, up to 1,000 accounts that would have no class.
	AccountsWithoutClass []string `json:"accounts_without_class,omitempty"`

	// In a dry run, whether that list is incomplete.
	MoreAccountsWithoutClass bool `json:"more_accounts_without_class,omitempty"`
}

// CheckLiveResult is part of a response.
type CheckLiveResult struct {
	// One of: alive, ready.
	Status string `json:"status"`
}

// CheckReadyResult is part of a response.
type CheckReadyResult struct {
	// One of: alive, ready.
	Status string `json:"status"`
}

// ClosePeriodRequest is part of a request.
type ClosePeriodRequest struct {
	// The last day of the period. Such as 2026-03-31.
	Through string `json:"through"`
}

// Cluster is part of a response.
type Cluster struct {
	ClusterID string `json:"cluster_id"`

	DataCentre string `json:"data_centre"`

	Replica int64 `json:"replica"`

	HasQuorum bool `json:"has_quorum"`

	// How far the clock of the machine is ahead of the time of most nodes.
	ClockOffsetUs int64 `json:"clock_offset_us"`

	// Only in the audit status. A forward step of the machine's clock that this node does not follow.
	ClockWithheldUs int64 `json:"clock_withheld_us,omitempty"`

	PeersUp []int64 `json:"peers_up"`

	// The name of the responding node.
	Node string `json:"node"`

	// The version of the cluster's list of nodes and settings.
	Version int64 `json:"version"`

	// The format level. `PUT /v1/cluster/format-level` raises it.
	Level int64 `json:"level"`

	Nodes []ClusterNode `json:"nodes"`

	Pins []ClusterPinsItem `json:"pins"`

	Shards []ShardPlace `json:"shards"`

	// The number of planned moves that have not started. Absent if there are none.
	QueuedMoves int64 `json:"queued_moves,omitempty"`

	// Each use of `trust-disk`, in which an operator declared a disk current. If that was wrong, payments confirmed earlier were
	// lost. Absent if it was never used.
	TrustedDisks []TrustedDisksItem `json:"trusted_disks,omitempty"`
}

// ClusterChange is part of a response.
type ClusterChange struct {
	// The node's number, or 0 if the change is not about a node.
	Number int64 `json:"number"`

	// The cluster's `version` after the change.
	Version int64 `json:"version"`
}

// ClusterNode is part of a response.
type ClusterNode struct {
	Name string `json:"name"`

	// The node's number, which also identifies its replicas. It is never reused.
	Number int64 `json:"number"`

	DataCentre string `json:"data_centre"`

	// One of: active, draining.
	State string `json:"state"`

	// Empty if the address is only in the genesis file.
	PeerAddress string `json:"peer_address"`

	// Empty if unknown.
	HTTPSAddress string `json:"https_address"`

	// The label that the nodes of one machine share. Absent if the node has a machine of its own.
	Machine string `json:"machine,omitempty"`

	// True if the responding node can reach this node.
	Up bool `json:"up"`

	// The number of shards for which the node is a member.
	Replicas int64 `json:"replicas"`

	// The highest format level that the node's release supports. Absent if the node has been silent for a minute.
	LevelMax int64 `json:"level_max,omitempty"`
}

// ClusterNodes is part of a response.
type ClusterNodes struct {
	Data []ClusterNode `json:"data"`

	Version int64 `json:"version"`
}

// ClusterPinsItem is part of a response.
type ClusterPinsItem struct {
	Shard int64 `json:"shard"`

	Node string `json:"node"`
}

// CodeTotal is part of a response.
type CodeTotal struct {
	// Null stands for the lines without a code.
	Code string `json:"code"`

	// The number of statement lines.
	Lines int64 `json:"lines"`

	// A whole number of minor units from 0 to 2^128-1.
	Debits *Amount `json:"debits"`

	// A whole number of minor units from 0 to 2^128-1.
	Credits *Amount `json:"credits"`

	// On the account's normal side.
	Net *Amount `json:"net"`
}

// Condition is part of a request.
// Bounds on an account's `available`, `balance` or both. The account must be in the ledger in the path.
type Condition struct {
	Account string `json:"account"`

	Available *Bounds `json:"available,omitempty"`

	Balance *Bounds `json:"balance,omitempty"`
}

// ConsistencyProof is part of a response.
type ConsistencyProof struct {
	Shard int64 `json:"shard"`

	From int64 `json:"from"`

	To int64 `json:"to"`

	// The hashes of a Merkle path, from the leaf to the root.
	Path []string `json:"path"`

	Head TreeHead `json:"head"`

	// The responding data centre's Ed25519 public key in PEM, or null if it has none. To verify signatures, get the key from the
	// operator and not from this response.
	PublicKey string `json:"public_key"`
}

// CreateLedgerRequest is part of a request.
type CreateLedgerRequest struct {
	// Required unless the `Idempotency-Key` header gives it.
	ID string `json:"id,omitempty"`

	// Your own JSON object of up to 4 KiB. It is stored as you sent it.
	Metadata map[string]any `json:"metadata,omitempty"`

	// Cannot be changed later. `together` (the default) keeps the ledger on one shard, so a transfer within it needs one journal
	// entry. `spread` uses all shards, so several nodes of a data centre share the work, but each transfer costs about twice as
	// much. If you omit it in a retry, the ledger's existing placement matches. One of: together, spread.
	Placement string `json:"placement,omitempty"`

	// The shard of a `together` ledger or a sandbox, counted from 0. Cannot be changed later. Defaults to the least loaded shard. If
	// you omit it in a retry, the ledger's existing shard matches.
	Shard *int64 `json:"shard,omitempty"`

	// Creates a test ledger without real money. Its id must start with `sandbox-` and have at most 56 characters. It cannot be
	// `spread`.
	Sandbox *bool `json:"sandbox,omitempty"`

	// An IANA time zone name.
	TimeZone string `json:"time_zone,omitempty"`

	// The cut-off: the local time at which a business day ends. A time of 12:00 or later falls on the day's own date, and an earlier
	// time on the next date. 00:00 is midnight.
	DayEnds string `json:"day_ends,omitempty"`

	// The fields by which you can search transfers and accounts. An update replaces the whole object. Null disables these searches.
	Search *SearchRules `json:"search,omitempty"`
}

// Customer is part of a request.
// Declares which legs the customer pays and receives, by name. Every `amount` and total of the order is then exactly the
// customer's net, and a refund applies the share rules. A leg with an `amount` is an item, and must be in `pays`. Every other leg
// must be a share.
type Customer struct {
	// The items, and the shares that the customer pays on top.
	Pays []string `json:"pays"`

	// Shares that go to the customer, such as a coupon.
	Receives []string `json:"receives,omitempty"`
}

// DeadLetter is part of a response.
type DeadLetter struct {
	// The dead letter's id.
	ID string `json:"id"`

	EventID string `json:"event_id"`

	// `payment` is an immediate transfer or a capture. `refund` includes the capture of a pending refund. `hold_released` is a void
	// or an expiry. A capture or an adjustment keeps its type if it also voids a leg. `refund_reversed` undoes a refund, and
	// `refund` selects it too. A transaction with both posted and held legs is a `payment`, unless your filter selects only its
	// holds. The `plan` types concern scheduled transfers. `refused` is a decline, and is emitted only if its details are stored
	// (see `RefusalFigures`).
	Type string `json:"type"`

	At time.Time `json:"at"`

	TransactionID string `json:"transaction_id"`

	// One of: dead, replaying, received.
	Status string `json:"status"`

	// The receiver's last response.
	Trouble string `json:"trouble"`

	GivenUpAt time.Time `json:"given_up_at"`

	// The ledger of the event, if the webhook has `ledgers`.
	Ledger string `json:"ledger,omitempty"`
}

// DeadLetterPage is part of a response.
type DeadLetterPage struct {
	Data []DeadLetter `json:"data"`

	HasMore bool `json:"has_more"`

	NextCursor string `json:"next_cursor"`
}

// Decision is part of a request.
type Decision struct {
	// `match` requires equal sums. `explain` requires `why`. `reject` discards a proposed match. `reopen` undoes any match or
	// explanation. `withdraw` takes the whole file out of the register. One of: match, explain, reject, reopen, withdraw.
	Action string `json:"action"`

	// Statement lines, identified by `name`, or by `line` if they have no name.
	There []string `json:"there,omitempty"`

	// Transfer ids.
	Here []string `json:"here,omitempty"`

	Why string `json:"why,omitempty"`

	// With `withdraw`, transfers are no longer due on the days that only this file had.
	Release *bool `json:"release,omitempty"`
}

// Decisions is part of a request.
type Decisions struct {
	Decisions []Decision `json:"decisions"`
}

// DeclineDetails is part of a response.
// The details of a decline. Every retry returns the same details. They are stored for `refund_exceeds_payment`, `period_closed`,
// `spending_limit_exceeded`, `day_is_over` and `dated_before_payment`, and for `already_reversed` after a partial refund. A
// ledger with `search.refused` stores them for all declines. You see `limit` and `left` only with the scope `accounts:read`.
type DeclineDetails struct {
	RefusedAt *time.Time `json:"refused_at,omitempty"`

	// The account that caused the decline.
	Account string `json:"account,omitempty"`

	// Present if that account is in another ledger.
	AccountLedger string `json:"account_ledger,omitempty"`

	// One of: payment, day, month, overdraft.
	Rule string `json:"rule,omitempty"`

	// A whole number of minor units from 0 to 2^128-1.
	Limit *Amount `json:"limit,omitempty"`

	// The largest amount that could have been accepted.
	Left *Amount `json:"left,omitempty"`

	// When the daily or monthly limit resets.
	ResetsAt *time.Time `json:"resets_at,omitempty"`

	// A whole number of minor units from 0 to 2^128-1.
	Paid *Amount `json:"paid,omitempty"`

	// It can exceed `paid`, for example after a refund with `over_refund`.
	Refunded *Amount `json:"refunded,omitempty"`

	// A whole number of minor units from 0 to 2^128-1.
	Refundable *Amount `json:"refundable,omitempty"`

	// Only in the problem document of `not_posted`: the latest capture of the hold, which can be refunded.
	PostedBy string `json:"posted_by,omitempty"`

	// Only in a problem document: the amount on hold, if a capture or adjustment did not fit it.
	Held *Amount `json:"held,omitempty"`

	// A business day. Such as 2026-03-31.
	ClosedThrough string `json:"closed_through,omitempty"`

	// A business day. Such as 2026-03-31.
	FirstOpen string `json:"first_open,omitempty"`
}

// DeclineRequest is part of a request.
type DeclineRequest struct {
	// SHA-256 in hexadecimal.
	Digest string `json:"digest,omitempty"`

	// Free text of up to 255 bytes, which the requester sees.
	Remark string `json:"remark,omitempty"`
}

// DigestsAt is part of a response.
type DigestsAt struct {
	Index int64 `json:"index"`

	JournalHash string `json:"journal_hash"`

	StateDigest string `json:"state_digest"`
}

// DiskBytes is part of a response.
// The disk space that this node's data used a few seconds ago.
type DiskBytes struct {
	Total int64 `json:"total"`

	WriteAhead int64 `json:"write_ahead"`

	Log TableBytes `json:"log"`

	Meta TableBytes `json:"meta"`

	State TableBytes `json:"state"`

	Queues TableBytes `json:"queues"`

	Tables TableBytes `json:"tables"`

	History *TableBytes `json:"history,omitempty"`
}

// DiskTrust is part of a response.
type DiskTrust struct {
	Node string `json:"node"`

	// Whether the disk has every write that the node ever acknowledged. The node votes on payments only when this is `good`.
	// `set_back` means that the disk is an older copy. One of: good, in_doubt, set_back.
	DiskStanding string `json:"disk_standing"`
}

// Divergence is part of a response.
type Divergence struct {
	// The first entry after which the states are known to differ.
	Index int64 `json:"index"`

	NoticedAt *time.Time `json:"noticed_at"`

	// True if all replicas agree again.
	Over bool `json:"over"`

	// How often the responding node has found its own state wrong since it started. From the second time, it stops serving the shard
	// for one minute, then two, then four, and so on.
	Times int64 `json:"times"`

	// The replicas that differ from the majority or, if there is no majority, from this node.
	Replicas []int64 `json:"replicas"`

	// The records that differ.
	Keys []DivergenceKeysItem `json:"keys"`
}

// DivergenceKeysItem is part of a response.
type DivergenceKeysItem struct {
	// `{ledger}/{id}`.
	Key string `json:"key"`

	Here string `json:"here"`

	Elsewhere string `json:"elsewhere"`
}

// Drill is part of a response.
type Drill struct {
	Passed bool `json:"passed"`

	Summary string `json:"summary"`

	By string `json:"by"`

	At time.Time `json:"at"`
}

// DrillList is part of a response.
type DrillList struct {
	// The responding node.
	Node string `json:"node"`

	Data []Drill `json:"data"`
}

// DrillReport is part of a request.
type DrillReport struct {
	Passed bool `json:"passed"`

	// Free text of up to 255 bytes.
	Summary string `json:"summary,omitempty"`

	// An idempotency key. Repeating the request has no further effect.
	Request string `json:"request,omitempty"`

	// Returns 412 unless the cluster's `version` has this value.
	IfVersion *int64 `json:"if_version,omitempty"`
}

// DroppedLine is part of a response.
type DroppedLine struct {
	There TheirLine `json:"there"`

	// The ids of transfers whose match has ended.
	WasMatchedWith []string `json:"was_matched_with"`
}

// EmptySandboxRequest is part of a request.
type EmptySandboxRequest struct {
	// The generation to end, from the ledger's `generation` field.
	Generation *int64 `json:"generation,omitempty"`
}

// Endpoint is part of a response.
type Endpoint struct {
	Node string `json:"node"`

	Number int64 `json:"number"`

	DataCentre string `json:"data_centre"`

	// One of: active, draining, resting.
	State string `json:"state"`

	// Absent if the node has not advertised an address.
	URL string `json:"url,omitempty"`
}

// EndpointList is part of a response.
type EndpointList struct {
	// The responding node.
	Node string `json:"node"`

	// The value to send in the `Books-Id` header.
	Books string `json:"books"`

	// The same value as the `Doors-Version` header.
	Version int64 `json:"version"`

	Data []Endpoint `json:"data"`
}

// EventPage is part of a response.
type EventPage struct {
	Data []LedgerEvent `json:"data"`

	HasMore bool `json:"has_more"`

	// The cursor for the events after this page. Present even if there are none yet.
	NextCursor string `json:"next_cursor"`
}

// FailedSettlement is part of a response.
type FailedSettlement struct {
	ID string `json:"id"`

	// The amount that came back.
	Amount *Amount `json:"amount"`
}

// FeeLimit is part of a request.
// The most that the bank may keep of one match. Without `rate` and `fixed`, the whole line is the fee.
type FeeLimit struct {
	Account string `json:"account"`

	// A fraction of the transfers' sum, such as `3/100`.
	Rate string `json:"rate,omitempty"`

	// An `Amount`, or 0.
	Fixed *Amount `json:"fixed,omitempty"`
}

// FieldError is part of a response.
// An error in one field. `pointer`, `parameter` or `header` identifies the field.
type FieldError struct {
	// JSON Pointer into the request's body.
	Pointer string `json:"pointer,omitempty"`

	Parameter string `json:"parameter,omitempty"`

	Header string `json:"header,omitempty"`

	// `invalid_field`, `unknown_field`, or the reason why a transfer was declined.
	Code string `json:"code"`

	Reason string `json:"reason"`

	// The id of the declined transfer.
	TransferID string `json:"transfer_id,omitempty"`
}

// FormatLevelRequest is part of a request.
type FormatLevelRequest struct {
	Level int64 `json:"level"`

	// Nodes to skip because they are down. They will need the newer release to rejoin.
	Without []string `json:"without,omitempty"`

	IfVersion *int64 `json:"if_version,omitempty"`

	Request string `json:"request,omitempty"`
}

// GroupBalances is part of a response.
type GroupBalances struct {
	Ledger string `json:"ledger"`

	// The time of the snapshot.
	At *time.Time `json:"at"`

	// A business day. Such as 2026-03-31.
	On string `json:"on,omitempty"`

	// In a read by business day, true if the days are closed, so that the result can never change.
	Final bool `json:"final,omitempty"`

	Data []BalanceRow `json:"data"`

	// With `account`, the ids of the accounts that did not exist.
	NotFound []string `json:"not_found,omitempty"`

	HasMore bool `json:"has_more"`

	NextCursor string `json:"next_cursor"`
}

// HoldAdjustment is part of a request.
type HoldAdjustment struct {
	// The id of the new transfer. If you supply no id, the server generates one.
	ID string `json:"id,omitempty"`

	Code string `json:"code,omitempty"`

	Reference string `json:"reference,omitempty"`

	// Your own JSON object of up to 4 KiB. It is stored as you sent it.
	Metadata map[string]any `json:"metadata,omitempty"`

	// The total to hold from now on. It does not include what was already captured.
	Amount *Amount `json:"amount,omitempty"`

	// Seconds from now until the holds expire, or 0 for never.
	TimeoutSeconds *int64 `json:"timeout_seconds,omitempty"`

	// Declines the request with `unexpected_amount` unless this total is held.
	ExpectedAmount *Amount `json:"expected_amount,omitempty"`

	// What each leg holds from now on, by transfer id or name. A share that is not listed follows its rule, and any other leg stays
	// as it is. A listed share, except a rest, keeps that amount in later captures and adjustments. Cannot be combined with
	// `amount`.
	Transfers map[string]*Amount `json:"transfers,omitempty"`
}

// HoldCapture is part of a request.
type HoldCapture struct {
	// The id of the new transfer. If you supply no id, the server generates one.
	ID string `json:"id,omitempty"`

	Code string `json:"code,omitempty"`

	Reference string `json:"reference,omitempty"`

	// Your own JSON object of up to 4 KiB. It is stored as you sent it.
	Metadata map[string]any `json:"metadata,omitempty"`

	EffectiveAt *time.Time `json:"effective_at,omitempty"`

	// The business day for accounting purposes. Cannot be combined with `effective_at`. Such as 2026-03-31.
	EffectiveDate string `json:"effective_date,omitempty"`

	// For a correction, the day that it corrects. That day can be closed. Such as 2026-03-31.
	Concerns string `json:"concerns,omitempty"`

	// The amount to capture. Defaults to everything that is held.
	Amount *Amount `json:"amount,omitempty"`

	// True (the default) releases the rest of the hold. False keeps it on hold, and requires `amount` and an id.
	Final *bool `json:"final,omitempty"`

	// Lets the amount exceed the hold. The excess is checked like a new payment.
	OverCapture *bool `json:"over_capture,omitempty"`

	// Skips balance and spending limits, but not frozen or closed accounts or a closed period. Requires the scope `transfers:force`,
	// and may need approval. In a batch, an item that needs approval is `invalid` with `approval_needed`.
	Force *bool `json:"force,omitempty"`

	// Like `force`, but also passes freezes and never counts as spending. Requires the scope `transfers:advice`, and so does
	// changing a hold that has it. A capture then needs an id and an amount, and also works on a hold that has ended.
	Advice *bool `json:"advice,omitempty"`
}

// HoldItem is part of a request.
type HoldItem struct {
	ID string `json:"id"`

	Code string `json:"code,omitempty"`

	Reference string `json:"reference,omitempty"`

	// Your own JSON object of up to 4 KiB. It is stored as you sent it.
	Metadata map[string]any `json:"metadata,omitempty"`

	EffectiveAt *time.Time `json:"effective_at,omitempty"`

	// The business day for accounting purposes. Cannot be combined with `effective_at`. Such as 2026-03-31.
	EffectiveDate string `json:"effective_date,omitempty"`

	// For a correction, the day that it corrects. That day can be closed. Such as 2026-03-31.
	Concerns string `json:"concerns,omitempty"`

	// The amount to capture. Defaults to everything that is held.
	Amount *Amount `json:"amount,omitempty"`

	// True (the default) releases the rest of the hold. False keeps it on hold, and requires `amount` and an id.
	Final *bool `json:"final,omitempty"`

	// Lets the amount exceed the hold. The excess is checked like a new payment.
	OverCapture *bool `json:"over_capture,omitempty"`

	// Skips balance and spending limits, but not frozen or closed accounts or a closed period. Requires the scope `transfers:force`,
	// and may need approval. In a batch, an item that needs approval is `invalid` with `approval_needed`.
	Force *bool `json:"force,omitempty"`

	// Like `force`, but also passes freezes and never counts as spending. Requires the scope `transfers:advice`, and so does
	// changing a hold that has it. A capture then needs an id and an amount, and also works on a hold that has ended.
	Advice *bool `json:"advice,omitempty"`

	// The id of the hold or held transaction to capture.
	Capture string `json:"capture,omitempty"`

	// Another name for `capture`.
	Post string `json:"post,omitempty"`

	// The id of the hold or held transaction to void. The item then takes no amount or date.
	Void string `json:"void,omitempty"`
}

// HoldPage is part of a response.
type HoldPage struct {
	Account string `json:"account"`

	// A currency or other asset as `CODE/scale`. The scale is the number of decimal places. Letter case matters.
	Asset string `json:"asset"`

	At *time.Time `json:"at"`

	// `balance` is the posted balance on the account's normal side. `available` subtracts outgoing amounts that are on hold or whose
	// outcome is unknown. It does not add incoming amounts whose outcome is unknown.
	Balances Balances `json:"balances"`

	Data []HoldPageItem `json:"data"`

	HasMore bool `json:"has_more"`

	NextCursor string `json:"next_cursor"`
}

// HoldPageItem is part of a response.
type HoldPageItem struct {
	ID string `json:"id"`

	// Present if another ledger owns the hold.
	Ledger string `json:"ledger,omitempty"`

	// One of: debit, credit.
	Side string `json:"side"`

	Counterpart string `json:"counterpart"`

	// Present if that account is in another ledger.
	CounterpartLedger string `json:"counterpart_ledger,omitempty"`

	// A whole number of minor units from 0 to 2^128-1.
	Amount *Amount `json:"amount"`

	// A whole number of minor units from 0 to 2^128-1.
	RemainingAmount *Amount `json:"remaining_amount"`

	ExpiresAt *time.Time `json:"expires_at"`
}

// ImportPlan is part of a response.
type ImportPlan struct {
	// A currency or other asset as `CODE/scale`. The scale is the number of decimal places. Letter case matters.
	Asset string `json:"asset"`

	// The `id` to use with the `import-marks` route.
	Series string `json:"series"`

	// Store these under `import-marks` before you create the first transfer.
	Marks []MarksRecord `json:"marks"`

	// True if the ids use `{row}`, which can shift between downloads. If any id belongs to a different payment, import nothing.
	IDsCountRows bool `json:"ids_count_rows"`

	// True if the file is the rejects file of an earlier import.
	GivenBack bool `json:"given_back"`

	// The header of the rejects file, as CSV fields.
	RejectColumns []string `json:"reject_columns"`

	Rows []ImportRow `json:"rows"`
}

// ImportPreview is part of a response.
type ImportPreview struct {
	// `ready`: `plan` lists the transfers. `asks`: you must set an option. `unreadable`: the file cannot be used. One of: ready,
	// asks, unreadable.
	Status string `json:"status"`

	// Why the import is not ready. Options are named by their command-line flags, such as `--decimal`.
	Why string `json:"why,omitempty"`

	// What was detected about the file's format.
	Reading []string `json:"reading,omitempty"`

	// Your mapping, completed with what was detected from the file's content or suggested by its header.
	Mapping string `json:"mapping,omitempty"`

	Columns []string `json:"columns,omitempty"`

	// Options that you still have to set.
	Lacking []string `json:"lacking,omitempty"`

	// The options that can resolve `why`, without their dashes.
	AskedOptions []string `json:"asked_options,omitempty"`

	// Where the file's balances, totals or account differ from its rows or from earlier imports.
	Findings []string `json:"findings,omitempty"`

	Plan *ImportPlan `json:"plan,omitempty"`

	// Which checks passed, failed or were not possible.
	Checks []StatementCheck `json:"checks,omitempty"`
}

// ImportRecord is part of a request.
// The importing program's report, such as the output of `ledgerctl import --json`. The cluster does not verify it against the
// ledger.
type ImportRecord struct {
	File string `json:"file"`

	Mapping string `json:"mapping"`
}

// ImportRow is part of a response.
type ImportRow struct {
	// The value of `{row}` for this row.
	Row int64 `json:"row"`

	Line int64 `json:"line"`

	// Create transfers only for rows marked `payment`. One of: payment, skipped, refused, in_doubt.
	Standing string `json:"standing"`

	// The reason code, if the row is not a payment.
	Code string `json:"code,omitempty"`

	Why string `json:"why,omitempty"`

	// Such as 2026-03-31.
	Day string `json:"day,omitempty"`

	Payment *ImportedTransfer `json:"payment,omitempty"`

	// Create this transfer after the payment has succeeded.
	Fee *ImportedTransfer `json:"fee,omitempty"`

	// The row's line for the rejects file, as CSV fields that are quoted and safe for spreadsheets. Absent for skipped rows.
	Reject []string `json:"reject,omitempty"`
}

// ImportedTransfer is part of a response.
type ImportedTransfer struct {
	Transfer ProposedTransfer `json:"transfer"`

	// The id for a retry. If the ledger records a decline under the transfer's id, put this in `_id` or `_fee_id` of the rejects
	// file.
	AgainID string `json:"again_id"`
}

// InDoubtList is part of a response.
type InDoubtList struct {
	// The responding node.
	Node string `json:"node"`

	Data []InDoubtTransaction `json:"data"`
}

// InDoubtTransaction is part of a response.
type InDoubtTransaction struct {
	Ledger string `json:"ledger"`

	ID string `json:"id"`

	Shards []int64 `json:"shards"`

	// When the request timed out.
	DueAt *time.Time `json:"due_at,omitempty"`
}

// IncomeStatement is part of a response.
type IncomeStatement struct {
	// The `code` of the closing entries that are left out.
	ClosingCode string `json:"closing_code,omitempty"`

	// The asset into which the report was translated.
	In string `json:"in,omitempty"`

	// Only with `in`.
	Rates []ReportRate `json:"rates,omitempty"`

	Ledger string `json:"ledger"`

	// Such as 2026-03-31.
	FromDate string `json:"from_date"`

	// A business day. Such as 2026-03-31.
	UntilDate string `json:"until_date"`

	// The report includes what was committed by this time.
	At *time.Time `json:"at"`

	// True if the days are closed. Only a change of chart can then change the report.
	Final bool `json:"final"`

	ChartVersion int64 `json:"chart_version"`

	Data []IncomeStatementItem `json:"data"`
}

// IncomeStatementItem is part of a response.
type IncomeStatementItem struct {
	// A currency or other asset as `CODE/scale`. The scale is the number of decimal places. Letter case matters.
	Asset string `json:"asset"`

	// The exact sum over many accounts, in integer minor units. It can be negative.
	Revenue *Amount `json:"revenue"`

	// The exact sum over many accounts, in integer minor units. It can be negative.
	Expenses *Amount `json:"expenses"`

	// The exact sum over many accounts, in integer minor units. It can be negative.
	NetIncome *Amount `json:"net_income"`

	// With `in`, the net income at `rate` minus `net_income`. It is not part of `net_income`.
	TranslationDifference *Amount `json:"translation_difference,omitempty"`

	// Credits minus debits of the accounts without a class. Not part of `net_income`.
	Unclassified *Amount `json:"unclassified"`

	// The classes that have transfers on the report's days, by type and then in the order of the chart.
	Classes []ReportClassesItem `json:"classes"`
}

// IndexRebuild is part of a request.
type IndexRebuild struct {
	// One of: days, search, sums, transfers.
	Index string `json:"index"`

	DataCentre string `json:"data_centre"`

	// Defaults to `main`. The index `transfers` covers all ledgers.
	Ledger string `json:"ledger,omitempty"`
}

// Job is part of a response.
// A background job. Jobs run one at a time. The unit of `progress` depends on the job.
type Job struct {
	// The id of the job. For an audit of one ledger, `~` and the ledger's id are appended.
	ID string `json:"id"`

	// One of: waiting, running, done, failed.
	Status string `json:"status"`

	Progress JobProgress `json:"progress"`

	CreatedAt time.Time `json:"created_at"`

	EndedAt *time.Time `json:"ended_at"`

	// The reason why the job failed.
	Failure string `json:"failure"`

	// True if you can fix the failure by setting the option that `failure` names.
	Asks bool `json:"asks,omitempty"`

	// The options that can resolve `failure`, without their dashes.
	AskedOptions []string `json:"asked_options,omitempty"`

	// When the text of the statement is erased. Present for a finished reconciliation with `retention_seconds`.
	ExpiresAt *time.Time `json:"expires_at,omitempty"`
}

// JobProgress is part of a response.
type JobProgress struct {
	Done int64 `json:"done"`

	// 0 until the total is known.
	Total int64 `json:"total"`
}

// JournalEnd is part of a response.
type JournalEnd struct {
	Shard int64 `json:"shard"`

	// The index of the last entry, or 0 if the journal is empty.
	Applied int64 `json:"applied"`
}

// JournalEnds is part of a response.
type JournalEnds struct {
	Data []JournalEnd `json:"data"`
}

// Key is part of a response.
type Key struct {
	Name string `json:"name"`

	Person string `json:"person"`

	// One of: active, expired, revoked.
	Status string `json:"status"`

	// Scopes and roles. `*` grants all.
	Scopes []string `json:"scopes"`

	// Ledger ids, prefixes such as `shop-*`, or `*` for all ledgers.
	Ledgers []string `json:"ledgers"`

	Test bool `json:"test"`

	ExpiresAt *time.Time `json:"expires_at"`

	Rate *int64 `json:"rate"`

	Burst *int64 `json:"burst"`

	MadeAt time.Time `json:"made_at"`

	MadeBy string `json:"made_by"`

	RevokedAt *time.Time `json:"revoked_at"`

	// The key's credentials, newest first.
	Proofs []KeyProof `json:"proofs"`
}

// KeyPage is part of a response.
type KeyPage struct {
	Data []Key `json:"data"`

	HasMore bool `json:"has_more"`

	NextCursor string `json:"next_cursor"`
}

// KeyProof is part of a response.
type KeyProof struct {
	// Increases with each rotation.
	Number int64 `json:"number"`

	// One of: sha256, certificate_sha256, certificate_name.
	Kind string `json:"kind"`

	// The first 8 digits of the digest, or the certificate's name.
	Hint string `json:"hint"`

	MadeAt time.Time `json:"made_at"`

	// The end of the overlap after a rotation.
	EndsAt *time.Time `json:"ends_at"`

	// The hour of the last use. Always null in the response to a write.
	LastUsedHour *time.Time `json:"last_used_hour"`
}

// KeyRotation is part of a request.
// Send exactly one of `sha256`, `certificate_sha256` and `certificate_name`. If you omit `expires_at`, the key's expiry is
// unchanged.
type KeyRotation struct {
	SHA256 string `json:"sha256,omitempty"`

	CertificateSHA256 string `json:"certificate_sha256,omitempty"`

	CertificateName string `json:"certificate_name,omitempty"`

	// How long the previous credential stays valid. Defaults to 86400.
	OverlapSeconds *int64 `json:"overlap_seconds,omitempty"`

	ExpiresAt *time.Time `json:"expires_at,omitempty"`

	// NullFields names the JSON fields to send as null, which removes their values.
	NullFields []string `json:"-"`
}

// MarshalJSON implements json.Marshaler.
func (v KeyRotation) MarshalJSON() ([]byte, error) {
	type plain KeyRotation
	return marshalWithNulls(plain(v), v.NullFields)
}

// LedgerChange is part of a request.
type LedgerChange struct {
	// An IANA time zone name.
	TimeZone string `json:"time_zone,omitempty"`

	// The cut-off: the local time at which a business day ends. A time of 12:00 or later falls on the day's own date, and an earlier
	// time on the next date. 00:00 is midnight.
	DayEnds string `json:"day_ends,omitempty"`

	// The fields by which you can search transfers and accounts. An update replaces the whole object. Null disables these searches.
	Search *SearchRules `json:"search,omitempty"`

	// NullFields names the JSON fields to send as null, which removes their values.
	NullFields []string `json:"-"`
}

// MarshalJSON implements json.Marshaler.
func (v LedgerChange) MarshalJSON() ([]byte, error) {
	type plain LedgerChange
	return marshalWithNulls(plain(v), v.NullFields)
}

// LedgerEvent is part of a response.
type LedgerEvent struct {
	// The event's id, made of its shard, journal index and position in that entry. After a restore, new events also have a suffix.
	ID string `json:"id"`

	Type string `json:"type"`

	// The shard that emitted the event.
	Shard int64 `json:"shard"`

	CommittedAt *time.Time `json:"committed_at,omitempty"`

	Transaction *Transaction `json:"transaction,omitempty"`

	At *time.Time `json:"at,omitempty"`

	Account string `json:"account,omitempty"`

	// Present if that account is in another ledger.
	AccountLedger string `json:"account_ledger,omitempty"`

	Asset string `json:"asset,omitempty"`

	// A whole number of minor units from 0 to 2^128-1.
	Threshold *Amount `json:"threshold,omitempty"`

	Balance *Amount `json:"balance,omitempty"`

	TransactionID string `json:"transaction_id,omitempty"`

	TransferID string `json:"transfer_id,omitempty"`

	DebitAccount string `json:"debit_account,omitempty"`

	CreditAccount string `json:"credit_account,omitempty"`

	// Present if that account is in another ledger.
	DebitLedger string `json:"debit_ledger,omitempty"`

	// Present if that account is in another ledger.
	CreditLedger string `json:"credit_ledger,omitempty"`

	// A whole number of minor units from 0 to 2^128-1.
	Amount *Amount `json:"amount,omitempty"`

	ExpiresAt *time.Time `json:"expires_at,omitempty"`

	Refusal string `json:"refusal,omitempty"`

	// An accounting period. While it is `closing`, only its ledger and last day are known.
	Period *Period `json:"period,omitempty"`

	// An approval as it was when its event was emitted.
	Approval *ApprovalSummary `json:"approval,omitempty"`

	// Your own JSON object of up to 3,000 bytes, which can change after the booking.
	Annotations map[string]any `json:"annotations,omitempty"`

	// The number of changes of the annotations so far. It is also their `ETag`.
	AnnotationsVersion int64 `json:"annotations_version,omitempty"`

	// Who sent a capture, void, adjustment, refund, annotation, or a forced or approved transfer. For an approved request, `author`
	// is the maker and `approved_by` the checker. Other ledgers see neither.
	Author *Author `json:"author,omitempty"`

	// The ledger of the event. Only a webhook with `ledgers` includes it.
	Ledger string `json:"ledger,omitempty"`
}

// LedgerInfo is part of a response.
type LedgerInfo struct {
	ID string `json:"id"`

	// Your own JSON object of up to 4 KiB. It is stored as you sent it.
	Metadata map[string]any `json:"metadata"`

	// A ledger that is `suspended` rejects writes. One that is `deleted` appears only in the list. One of: active, suspended,
	// deleted.
	Status string `json:"status,omitempty"`

	// One of: together, spread.
	Placement string `json:"placement,omitempty"`

	// The shard that stores the ledger, counted from 0. Absent if the ledger is `spread`.
	Shard int64 `json:"shard,omitempty"`

	// The number of shards in the cluster.
	Shards int64 `json:"shards,omitempty"`

	// Present only for a sandbox, which holds no real money.
	Sandbox bool `json:"sandbox,omitempty"`

	// Increases by one each time that a sandbox is emptied.
	Generation int64 `json:"generation,omitempty"`

	// Null for `main`.
	CreatedAt *time.Time `json:"created_at"`

	// An IANA time zone name.
	TimeZone string `json:"time_zone,omitempty"`

	// The cut-off: the local time at which a business day ends. A time of 12:00 or later falls on the day's own date, and an earlier
	// time on the next date. 00:00 is midnight.
	DayEnds string `json:"day_ends,omitempty"`

	// The fields by which you can search transfers and accounts. An update replaces the whole object. Null disables these searches.
	Search *SearchRules `json:"search,omitempty"`

	// The last closed day. Such as 2026-03-31.
	ClosedThrough string `json:"closed_through,omitempty"`

	// Marks the result of a dry run. Nothing was changed.
	DryRun bool `json:"dry_run,omitempty"`
}

// LedgerLoad is part of a response.
// The recent requests for one ledger at one node.
type LedgerLoad struct {
	// The ledger that the requests named.
	Ledger string `json:"ledger"`

	// The number of responses. A batch counts once, and so does each part of a combined request.
	Requests int64 `json:"requests"`

	// How many of these requests were rejected because of overload, a quota or a capacity limit.
	Rejected int64 `json:"rejected"`
}

// LedgerPage is part of a response.
type LedgerPage struct {
	Data []LedgerInfo `json:"data"`

	HasMore bool `json:"has_more"`

	NextCursor string `json:"next_cursor"`
}

// LedgerStatus is part of a response.
type LedgerStatus struct {
	Ledger string `json:"ledger"`

	// While it is `suspending`, a write that began earlier can still commit. One of: active, suspending, suspended, deleted.
	Status string `json:"status"`

	Reason string `json:"reason"`

	// While it is `suspending`, the nodes that are silent or have a write in flight.
	WaitingFor []string `json:"waiting_for"`

	// Null if the status was never set.
	ChangedAt *time.Time `json:"changed_at"`

	// The name of the credential that set it.
	ChangedBy string `json:"changed_by"`

	CopyOf string `json:"copy_of,omitempty"`

	// The name of the credential that may write to the suspended ledger.
	AllowedCaller string `json:"allowed_caller,omitempty"`

	// Until this time, the deletion can be undone. Then the keys of its personal data are destroyed.
	EraseAt *time.Time `json:"erase_at,omitempty"`

	// Whether the keys of the deleted ledger's personal data have been destroyed.
	Erased bool `json:"erased,omitempty"`

	// Marks the result of a dry run. Nothing was changed.
	DryRun bool `json:"dry_run,omitempty"`
}

// LedgerStatusChange is part of a request.
type LedgerStatusChange struct {
	// One of: active, suspended.
	Status string `json:"status"`

	// One line for other operators. The ledger's own keys cannot read it.
	Reason string `json:"reason,omitempty"`

	// With `suspended`, the credential of this request may still write, until a later request omits this. Scheduled transfers stay
	// unpaid.
	AllowCaller *bool `json:"allow_caller,omitempty"`

	// With `suspended`, the ledger that this one is a copy of. If omitted, it keeps its value.
	CopyOf string `json:"copy_of,omitempty"`

	// With `suspended`, undo a deletion. Revoked keys and ended webhooks do not return.
	Undelete *bool `json:"undelete,omitempty"`

	// With `active`, resume the ledger although it is an unfinished copy, or its source or a copy is active.
	Force *bool `json:"force,omitempty"`
}

// LineCondition is part of a request.
// Selects lines. A field must contain the given words, ignoring case and accents.
type LineCondition struct {
	// An `Amount`, or 0.
	Min *Amount `json:"min,omitempty"`

	// An `Amount`, or 0.
	Max *Amount `json:"max,omitempty"`

	// The side of the account in this ledger. One of: debit, credit.
	Side string `json:"side,omitempty"`

	// Includes the counterparty.
	Text string `json:"text,omitempty"`

	// The bank's code of the line, such as `NCHG`.
	Code string `json:"code,omitempty"`

	Reference string `json:"reference,omitempty"`
}

// ListAuditReportsResult is part of a response.
type ListAuditReportsResult struct {
	Data []AuditReportName `json:"data"`

	// Data centres that did not respond. Their items are missing from the list.
	Silent []string `json:"silent,omitempty"`
}

// ListLedgerAuditReportsResult is part of a response.
type ListLedgerAuditReportsResult struct {
	Data []AuditReportName `json:"data"`

	// Data centres that did not respond. Their items are missing from the list.
	Silent []string `json:"silent,omitempty"`
}

// ListReconciliationsResult is part of a response.
type ListReconciliationsResult struct {
	Data []Job `json:"data"`

	// Data centres that did not respond. Their items are missing from the list.
	Silent []string `json:"silent,omitempty"`
}

// MappingRecord is part of a request.
type MappingRecord struct {
	Name string `json:"name"`

	// Mapping lines such as `amount = {Betrag}`.
	Text string `json:"text"`
}

// MarksRecord is part of a request.
// Fingerprints of imported rows. See `docs/internals/formats.md#imported-ids`.
type MarksRecord struct {
	Digest string `json:"digest"`

	// Such as 2026-03-31.
	FirstDay string `json:"first_day"`

	// Such as 2026-03-31.
	LastDay string `json:"last_day"`

	Marks string `json:"marks"`
}

// MatchingRule is part of a request.
// Pairs open lines and transfers whose amounts are equal, apart from a fee.
type MatchingRule struct {
	Name string `json:"name"`

	// Selects lines. A field must contain the given words, ignoring case and accents.
	Line *LineCondition `json:"line,omitempty"`

	// Selects transfers. A field must equal the given value.
	Transfer *TransferCondition `json:"transfer,omitempty"`

	Same []SameFields `json:"same,omitempty"`

	// The least and the most for the line's date less the transfer's.
	Days []int64 `json:"days,omitempty"`

	// Sums the transfers of one `date`, or with one value of a field such as `metadata.payout`.
	GroupBy string `json:"group_by,omitempty"`

	// One of: date, reference, end_to_end_id, bank_id, batch_id.
	GroupLinesBy string `json:"group_lines_by,omitempty"`

	// The most that the bank may keep of one match. Without `rate` and `fixed`, the whole line is the fee.
	Fee *FeeLimit `json:"fee,omitempty"`

	// Defaults to `propose`. `match` needs `same`, or a condition on the line's text, code or reference. One of: match, propose.
	Result string `json:"result,omitempty"`
}

// Minute is part of a response.
type Minute struct {
	From time.Time `json:"from"`

	// Requests that move money, excluding batches.
	Payments int64 `json:"payments"`

	Over100Ms int64 `json:"over_100_ms"`

	Over1S int64 `json:"over_1_s"`

	// Payments that returned 5xx, 429 or 202.
	Failed int64 `json:"failed"`

	// The failed payments whose outcome the client did not learn (202 or 500).
	Unknown int64 `json:"unknown,omitempty"`

	// How many of the minute's seconds were measured.
	Seconds int64 `json:"seconds,omitempty"`

	// The median payment latency, rounded up to a step of 1, 2.5 or 5 times a power of ten. Absent if there were no payments.
	P50Us int64 `json:"p50_us,omitempty"`

	// The p99 payment latency, rounded in the same way.
	P99Us int64 `json:"p99_us,omitempty"`

	// The number of transactions, including those in batches.
	Transactions int64 `json:"transactions"`

	SecondsWithoutQuorum int64 `json:"seconds_without_quorum"`

	LagEntries int64 `json:"lag_entries"`

	DiskFreeBytes int64 `json:"disk_free_bytes"`
}

// MinuteList is part of a response.
type MinuteList struct {
	// The responding node.
	Node string `json:"node"`

	Data []Minute `json:"data"`
}

// NewAccount is part of a request.
type NewAccount struct {
	ID string `json:"id,omitempty"`

	// A currency or other asset as `CODE/scale`. The scale is the number of decimal places. Letter case matters.
	Asset string `json:"asset"`

	// The side that increases the balance. Defaults to `credit`. One of: debit, credit.
	NormalSide string `json:"normal_side,omitempty"`

	// The balance limit. Defaults to `none`. One of: none, debits_must_not_exceed_credits, credits_must_not_exceed_debits.
	Limit string `json:"limit,omitempty"`

	// The amount by which the account can exceed its `limit`.
	Overdraft *Amount `json:"overdraft,omitempty"`

	// Your own JSON object of up to 4 KiB. It is stored as you sent it.
	Metadata map[string]any `json:"metadata,omitempty"`

	// A new account cannot be frozen.
	Frozen string `json:"frozen,omitempty"`

	// Limits how much payments and new holds can reduce the balance. Null means no limit. Days and months follow the ledger's
	// calendar. A payment counts when it is made, whatever its effective date. Refunds neither use up nor restore the allowance. A
	// limit that you set during a day counts from the start of that day. In an update, omitted limits keep their values, and null in
	// place of the object removes all three.
	Spending *Spending `json:"spending,omitempty"`

	// The ledger emits a `balance_low` event when the balance falls below this amount.
	LowBalance *Amount `json:"low_balance,omitempty"`

	// The id of the person that `personal` belongs to. The id itself can never be erased, so use a number and not a name.
	Subject string `json:"subject,omitempty"`

	// Personal data of up to 2,048 bytes. Requires `subject`. It is encrypted with the subject's key before it is stored. A node
	// without a key store returns 409 `no_key_store`.
	Personal map[string]any `json:"personal,omitempty"`
}

// NewChart is part of a request.
// You can send back a chart that you have read. Its `version` and `created_at` are ignored.
type NewChart struct {
	// Whether to reject new accounts that have no class. The default is false.
	Strict *bool `json:"strict,omitempty"`

	// The month and day on which the fiscal year starts. The balance sheet then splits retained earnings there.
	YearStarts string `json:"year_starts,omitempty"`

	// The `code` of closing entries, which the income statement leaves out.
	ClosingCode string `json:"closing_code,omitempty"`

	// No two classes may match the same id.
	Classes []AccountClass `json:"classes"`

	Ledger string `json:"ledger,omitempty"`

	// Ignored.
	Version any `json:"version,omitempty"`

	// Ignored.
	CreatedAt any `json:"created_at,omitempty"`
}

// NewKey is part of a request.
// Send exactly one of `sha256`, `certificate_sha256` and `certificate_name`. `ledgers` defaults to all ledgers, or to `sandbox-*`
// for a test key.
type NewKey struct {
	Name string `json:"name"`

	// The key's owner, which approvals use to tell people apart. Defaults to the key's name.
	Person string `json:"person,omitempty"`

	// Scopes and roles. `*` grants all.
	Scopes []string `json:"scopes"`

	// Ledger ids, prefixes such as `shop-*`, or `*` for all ledgers.
	Ledgers []string `json:"ledgers,omitempty"`

	// Restricts the key to sandboxes. A secret that starts with `pxl_test_` works only for a test key. Defaults to false.
	Test *bool `json:"test,omitempty"`

	ExpiresAt *time.Time `json:"expires_at,omitempty"`

	// The rate limit, in requests or batch items per second.
	Rate *int64 `json:"rate,omitempty"`

	// The number of items allowed at once. Requires `rate`.
	Burst *int64 `json:"burst,omitempty"`

	// The SHA-256 of the secret.
	SHA256 string `json:"sha256,omitempty"`

	// The SHA-256 of a client certificate in DER format.
	CertificateSHA256 string `json:"certificate_sha256,omitempty"`

	// A subject alternative name of a certificate from the client CA, without a prefix such as `DNS:`.
	CertificateName string `json:"certificate_name,omitempty"`
}

// NewLeg is part of a request.
type NewLeg struct {
	CreditAccount string `json:"credit_account"`

	// Required unless the leg has `share`. A named leg other than the first can be 0. It is then not booked, but a held order can
	// raise it later.
	Amount *Amount `json:"amount,omitempty"`

	// Skips balance and spending limits, but not frozen or closed accounts or a closed period. Requires the scope `transfers:force`,
	// and may need approval. In a batch, an item that needs approval is `invalid` with `approval_needed`.
	Force *bool `json:"force,omitempty"`

	// Like `force`, but also passes freezes and never counts as spending. Requires the scope `transfers:advice`, and so does
	// changing a hold that has it. A capture then needs an id and an amount, and also works on a hold that has ended.
	Advice *bool `json:"advice,omitempty"`

	// Must match the asset of both accounts. Defaults to their asset.
	Asset string `json:"asset,omitempty"`

	// The time for accounting purposes. The money still moves immediately.
	EffectiveAt *time.Time `json:"effective_at,omitempty"`

	// The business day for accounting purposes. Cannot be combined with `effective_at`. Such as 2026-03-31.
	EffectiveDate string `json:"effective_date,omitempty"`

	// For a correction, the day that it corrects. That day can be closed. Such as 2026-03-31.
	Concerns string `json:"concerns,omitempty"`

	Code string `json:"code,omitempty"`

	// Your own reference.
	Reference string `json:"reference,omitempty"`

	// Your own JSON object of up to 4 KiB. It is stored as you sent it.
	Metadata map[string]any `json:"metadata,omitempty"`

	// The id of the person that `personal` belongs to. The id itself can never be erased, so use a number and not a name.
	Subject string `json:"subject,omitempty"`

	// Personal data of up to 2,048 bytes. Requires `subject`. It is encrypted with the subject's key before it is stored. A node
	// without a key store returns 409 `no_key_store`.
	Personal map[string]any `json:"personal,omitempty"`

	// If true, holds this leg. Defaults to the transaction's `pending`, and cannot be false if that is true.
	Pending *bool `json:"pending,omitempty"`

	// Seconds until the hold expires, or 0 for never. Defaults to the transaction's `timeout_seconds`.
	TimeoutSeconds *int64 `json:"timeout_seconds,omitempty"`

	// Emits a `hold_expiring` event this many seconds before the hold expires. Must be less than `timeout_seconds`.
	NoticeSeconds *int64 `json:"notice_seconds,omitempty"`

	// Up to 16 bounds on balances, checked just before the transfer. If one is not met, the transfer is declined with
	// `condition_failed`.
	Conditions []Condition `json:"conditions,omitempty"`

	// The debit account's ledger, if it is not the ledger in the path.
	DebitLedger string `json:"debit_ledger,omitempty"`

	// The credit account's ledger, if it is not the ledger in the path.
	CreditLedger string `json:"credit_ledger,omitempty"`

	// Unique in the transaction. Shares, captures, adjustments and refunds refer to the leg by it.
	Name string `json:"name,omitempty"`

	// Computes the leg's amount from an earlier leg: `rate` times that leg's amount, less the legs in `less`, rounded, plus `fixed`,
	// within `min` and `max`. A share of a leg of 0 is 0. A held order applies the rule again at each capture and adjustment, to
	// everything that is captured so far.
	Share *Share `json:"share,omitempty"`

	// Required unless the leg has `sources`.
	DebitAccount string `json:"debit_account,omitempty"`

	// Accounts to draw from in order, each up to what it has available. The response has one leg for each source that pays. All
	// accounts of the transaction must be on one shard.
	Sources []Source `json:"sources,omitempty"`

	// Only single transfers support `up_to` and `settle`.
	AmountMode string `json:"amount_mode,omitempty"`
}

// NewReconciliationSettings is part of a request.
// Up to 32 KiB. A parameter of a run overrides the field with its name.
type NewReconciliationSettings struct {
	// The bank accounts whose statements belong to this account.
	BankAccounts []string `json:"bank_accounts,omitempty"`

	Strict *bool `json:"strict,omitempty"`

	// The name of a shared or built-in mapping.
	Mapping string `json:"mapping,omitempty"`

	// One of: same, opposite.
	Perspective string `json:"perspective,omitempty"`

	TransitDays *int64 `json:"transit_days,omitempty"`

	DaysApartMax *int64 `json:"days_apart_max,omitempty"`

	// In major units, such as `0.05`.
	Tolerance string `json:"tolerance,omitempty"`

	GroupBy string `json:"group_by,omitempty"`

	// Erases the text of the statement this long after the reconciliation finishes. It cannot be changed later. Without it, the text
	// is kept permanently. Needs a key store. See `docs/guides/reconciliation.md`.
	RetentionSeconds *int64 `json:"retention_seconds,omitempty"`

	// They run in this order.
	Rules []MatchingRule `json:"rules,omitempty"`

	// Ignored.
	Ledger any `json:"ledger,omitempty"`

	// Ignored.
	Account any `json:"account,omitempty"`

	// Ignored.
	Version any `json:"version,omitempty"`

	// Ignored.
	ChangedBy any `json:"changed_by,omitempty"`

	// Ignored.
	ChangedAt any `json:"changed_at,omitempty"`
}

// NewTransaction is part of a request.
type NewTransaction struct {
	// The idempotency key, permanently unique within the ledger. If you supply no id, the server generates one.
	ID string `json:"id,omitempty"`

	Reference string `json:"reference,omitempty"`

	Code string `json:"code,omitempty"`

	// Your own JSON object of up to 4 KiB. It is stored as you sent it.
	Metadata map[string]any `json:"metadata,omitempty"`

	EffectiveAt *time.Time `json:"effective_at,omitempty"`

	// Such as 2026-03-31.
	EffectiveDate string `json:"effective_date,omitempty"`

	// For a correction, the day that it corrects. That day can be closed. Such as 2026-03-31.
	Concerns string `json:"concerns,omitempty"`

	// Holds all legs as one.
	Pending *bool `json:"pending,omitempty"`

	// Declares which legs the customer pays and receives, by name. Every `amount` and total of the order is then exactly the
	// customer's net, and a refund applies the share rules. A leg with an `amount` is an item, and must be in `pays`. Every other
	// leg must be a share.
	Customer *Customer `json:"customer,omitempty"`

	// Seconds until its holds expire.
	TimeoutSeconds *int64 `json:"timeout_seconds,omitempty"`

	Transfers []NewLeg `json:"transfers"`
}

// NewTransfer is part of a request.
type NewTransfer struct {
	CreditAccount string `json:"credit_account"`

	// A whole number of minor units from 1 to 2^127-1, without a sign, fraction, exponent or leading zero.
	Amount *Amount `json:"amount"`

	// Skips balance and spending limits, but not frozen or closed accounts or a closed period. Requires the scope `transfers:force`,
	// and may need approval. In a batch, an item that needs approval is `invalid` with `approval_needed`.
	Force *bool `json:"force,omitempty"`

	// Like `force`, but also passes freezes and never counts as spending. Requires the scope `transfers:advice`, and so does
	// changing a hold that has it. A capture then needs an id and an amount, and also works on a hold that has ended.
	Advice *bool `json:"advice,omitempty"`

	// Must match the asset of both accounts. Defaults to their asset.
	Asset string `json:"asset,omitempty"`

	// The time for accounting purposes. The money still moves immediately.
	EffectiveAt *time.Time `json:"effective_at,omitempty"`

	// The business day for accounting purposes. Cannot be combined with `effective_at`. Such as 2026-03-31.
	EffectiveDate string `json:"effective_date,omitempty"`

	// For a correction, the day that it corrects. That day can be closed. Such as 2026-03-31.
	Concerns string `json:"concerns,omitempty"`

	Code string `json:"code,omitempty"`

	// Your own reference.
	Reference string `json:"reference,omitempty"`

	// Your own JSON object of up to 4 KiB. It is stored as you sent it.
	Metadata map[string]any `json:"metadata,omitempty"`

	// The id of the person that `personal` belongs to. The id itself can never be erased, so use a number and not a name.
	Subject string `json:"subject,omitempty"`

	// Personal data of up to 2,048 bytes. Requires `subject`. It is encrypted with the subject's key before it is stored. A node
	// without a key store returns 409 `no_key_store`.
	Personal map[string]any `json:"personal,omitempty"`

	// If true, holds the amount until it is captured, is voided or expires. Defaults to false.
	Pending *bool `json:"pending,omitempty"`

	// Seconds until the hold expires. If 0 or omitted, it never expires.
	TimeoutSeconds *int64 `json:"timeout_seconds,omitempty"`

	// Emits a `hold_expiring` event this many seconds before the hold expires. Must be less than `timeout_seconds`.
	NoticeSeconds *int64 `json:"notice_seconds,omitempty"`

	// Up to 16 bounds on balances, checked just before the transfer. If one is not met, the transfer is declined with
	// `condition_failed`.
	Conditions []Condition `json:"conditions,omitempty"`

	// The debit account's ledger, if it is not the ledger in the path.
	DebitLedger string `json:"debit_ledger,omitempty"`

	// The credit account's ledger, if it is not the ledger in the path.
	CreditLedger string `json:"credit_ledger,omitempty"`

	// The idempotency key, permanently unique within the ledger. If you supply no id, the server generates one.
	ID string `json:"id,omitempty"`

	DebitAccount string `json:"debit_account"`

	// `up_to` moves or holds as much of `amount` as both accounts allow. `settle` pays what the debit account earned. Defaults to
	// `exact`. One of: exact, up_to, settle.
	AmountMode string `json:"amount_mode,omitempty"`

	// The cut-off of a settlement, which covers the lines committed up to this time. Required with `settle`, and must be in the
	// past.
	Until *time.Time `json:"until,omitempty"`

	// A rolling reserve. The settlement withholds `rate` of the credits in the `days` before `until`, rounded down. Returned payouts
	// do not count.
	Reserve *Reserve `json:"reserve,omitempty"`

	// If a settlement would pay less than this after its fee, it pays 0 and carries everything forward.
	MinAmount *Amount `json:"min_amount,omitempty"`

	// A share of what a settlement can pay after its reserve, which is deducted from the payout. If it is not 0, the settlement is a
	// transaction of two legs that are held as one: the payout `{id}~0`, and the leg `fee`. A void or a refund returns both, unless
	// the refund keeps `fee`.
	Fee *PayoutFee `json:"fee,omitempty"`

	// The fee that goes with `recorded_amount`.
	RecordedFee *Amount `json:"recorded_fee,omitempty"`

	// Records a settlement that was already paid, as after a restore. It pays exactly this much, and carries the difference forward.
	// Not compared in a retry.
	RecordedAmount *Amount `json:"recorded_amount,omitempty"`

	// With `up_to`, the debit account keeps at least this much available, whatever its limit.
	MinBalance *Amount `json:"min_balance,omitempty"`

	// Schedules the transfer for this business day. Cannot be combined with `pending`, `up_to`, conditions or an effective date.
	// Such as 2026-03-31.
	ExecuteOn string `json:"execute_on,omitempty"`

	// The last day on which a scheduled transfer is tried, up to 366 days after `execute_on`. Such as 2026-03-31.
	RetryUntil string `json:"retry_until,omitempty"`
}

// NewWebhook is part of a request.
type NewWebhook struct {
	ID string `json:"id"`

	// An HTTPS URL with a host name. `docs/guides/webhooks.md` lists the allowed destinations. The URL is stored in the journal, so
	// do not put a secret in it.
	URL string `json:"url"`

	// The event types to deliver. Defaults to all except `annotated` and those of approvals.
	Types []string `json:"types,omitempty"`

	// Includes only events that involve this account.
	Account string `json:"account,omitempty"`

	// `false` leaves out transactions that other ledgers own. True by default.
	CrossLedger *bool `json:"cross_ledger,omitempty"`

	// Accounts whose events can be delivered out of order, such as a fee account.
	Unordered []string `json:"unordered,omitempty"`

	// The maximum number of events in one message. Defaults to 1.
	MaxEvents *int64 `json:"max_events,omitempty"`

	// Seconds for which a rejected event delays later events of the same accounts. Defaults to 3600.
	HoldForSeconds *int64 `json:"hold_for_seconds,omitempty"`

	// Delivers the events of these ledgers instead of this one's, including ledgers that are created later. Your key must cover
	// them.
	Ledgers []string `json:"ledgers,omitempty"`
}

// NodeLoad is part of a response.
type NodeLoad struct {
	Name string `json:"name"`

	DataCentre string `json:"data_centre"`

	// The number of shards that are assigned to the node now.
	Shards int64 `json:"shards"`

	// The sum of the loads of those shards.
	Load int64 `json:"load"`

	// The number of shards after all moves.
	PlannedShards int64 `json:"planned_shards"`

	// The load after all moves.
	PlannedLoad int64 `json:"planned_load"`

	// False if the node has too little disk space to take a shard. Absent if the node did not respond.
	HasDiskSpace bool `json:"has_disk_space,omitempty"`
}

// NodeReplacement is part of a request.
type NodeReplacement struct {
	// An address as `host:port`. Unchanged if omitted.
	PeerAddress string `json:"peer_address,omitempty"`

	// An address as `host:port`. Unchanged if omitted.
	HTTPSAddress string `json:"https_address,omitempty"`

	IfVersion *int64 `json:"if_version,omitempty"`

	Request string `json:"request,omitempty"`
}

// NodeRequest is part of a request.
type NodeRequest struct {
	DataCentre string `json:"data_centre,omitempty"`

	// An address as `host:port`.
	PeerAddress string `json:"peer_address,omitempty"`

	// An address as `host:port`.
	HTTPSAddress string `json:"https_address,omitempty"`

	// One of: active, draining, gone.
	State string `json:"state,omitempty"`

	// Drains the node even if it is the last one in its data centre.
	GiveUpDataCentre *bool `json:"give_up_data_centre,omitempty"`

	// Returns 412 unless the cluster's `version` has this value.
	IfVersion *int64 `json:"if_version,omitempty"`

	Request string `json:"request,omitempty"`
}

// NodeStatus is part of a response.
type NodeStatus struct {
	ClusterID string `json:"cluster_id"`

	DataCentre string `json:"data_centre"`

	Replica int64 `json:"replica"`

	HasQuorum bool `json:"has_quorum"`

	// How far the clock of the machine is ahead of the time of most nodes.
	ClockOffsetUs int64 `json:"clock_offset_us"`

	// Only in the audit status. A forward step of the machine's clock that this node does not follow.
	ClockWithheldUs int64 `json:"clock_withheld_us,omitempty"`

	PeersUp []int64 `json:"peers_up"`

	// Whether the disk has every write that the node ever acknowledged. The node votes on payments only when this is `good`.
	// `set_back` means that the disk is an older copy. One of: good, in_doubt, set_back.
	DiskStanding string `json:"disk_standing"`

	// Nodes that must respond before this node can vote.
	DiskWaitsFor []string `json:"disk_waits_for"`

	DiskBytes NodeStatusDiskBytes `json:"disk_bytes"`

	// The name of this node.
	Node string `json:"node,omitempty"`

	// The cluster's format level.
	FormatLevel int64 `json:"format_level,omitempty"`

	Archive *NodeStatusArchive `json:"archive,omitempty"`

	Shards []NodeStatusShardsItem `json:"shards"`

	// The 20 ledgers that got the most requests at this node in about the last minute, the busiest first.
	BusiestLedgers []LedgerLoad `json:"busiest_ledgers,omitempty"`
}

// NodeStatusArchive is part of a response.
type NodeStatusArchive struct {
	// True if this node's configuration names an archive.
	Configured bool `json:"configured"`

	// Why the work that is due failed last. Otherwise, why a read failed in the last 10 minutes, or null.
	LastError string `json:"last_error"`
}

// NodeStatusDiskBytes is part of a response.
type NodeStatusDiskBytes struct {
	// The disk space that this node's data uses.
	Total int64 `json:"total"`
}

// NodeStatusShardsItem is part of a response.
type NodeStatusShardsItem struct {
	Shard int64 `json:"shard"`

	// True if this node has a replica that has caught up.
	Hosted bool `json:"hosted"`

	// The index of the last applied journal entry.
	Applied int64 `json:"applied,omitempty"`

	// The number of transactions that have no outcome yet.
	InDoubt int64 `json:"in_doubt,omitempty"`

	// How much of a shard's history is in the archive, as one node sees it.
	Archive *ShardArchive `json:"archive,omitempty"`
}

// OpenAccountsRequest is part of a request.
type OpenAccountsRequest struct {
	Accounts []NewAccount `json:"accounts"`
}

// OpenAccountsResult is part of a response.
type OpenAccountsResult struct {
	Data []OpenedItem `json:"data"`
}

// OpenedItem is part of a response.
type OpenedItem struct {
	ID string `json:"id"`

	// One of: opened, exists, refused, invalid, in_doubt, aborted.
	Status string `json:"status"`

	// With the code `class_requirement_not_met`, the settings that the class requires.
	Detail string `json:"detail,omitempty"`

	// A stable error code for programs. The HTTP status gives its category: 400 is an invalid request, 401 and 403 concern the
	// credential, 404 is a missing resource, 409 is a conflict, and 422 is a decline. 429 and 503 are temporary: if `retryable` is
	// true, the attempt had no effect. See `docs/reference/errors.md`.
	Code string `json:"code,omitempty"`

	Retryable bool `json:"retryable,omitempty"`

	Errors []FieldError `json:"errors,omitempty"`
}

// Original is part of a response.
// The payment or hold that began a chain of captures, voids, adjustments and refunds.
type Original struct {
	ID string `json:"id"`

	Reference string `json:"reference"`

	Code string `json:"code"`

	// Your own JSON object of up to 4 KiB. It is stored as you sent it.
	Metadata map[string]any `json:"metadata"`

	// The code of the nearest capture or refund in the chain that has one, if any. A transfer without a code counts under it in
	// totals.
	LatestCode string `json:"latest_code,omitempty"`
}

// OurLine is part of a response.
type OurLine struct {
	Carried bool `json:"carried,omitempty"`

	TransferID string `json:"transfer_id"`

	Reference string `json:"reference"`

	// Such as 2026-03-31.
	Date string `json:"date"`

	// One of: debit, credit.
	Side string `json:"side"`

	// A whole number of minor units from 0 to 2^128-1.
	Amount *Amount `json:"amount"`
}

// PayoutFee is part of a request.
// A share of what a settlement can pay after its reserve, which is deducted from the payout. If it is not 0, the settlement is a
// transaction of two legs that are held as one: the payout `{id}~0`, and the leg `fee`. A void or a refund returns both, unless
// the refund keeps `fee`.
type PayoutFee struct {
	// Receives the fee. It is in the ledger of the settled account.
	CreditAccount string `json:"credit_account"`

	// A fraction from 0 to 1, such as `1/100`.
	Rate string `json:"rate,omitempty"`

	// An `Amount`, or 0.
	Fixed *Amount `json:"fixed,omitempty"`

	// An `Amount`, or 0.
	Min *Amount `json:"min,omitempty"`

	// An `Amount`, or 0.
	Max *Amount `json:"max,omitempty"`

	// How the result of `rate` is rounded. Defaults to `half_up`. One of: half_up, half_even, down, up.
	Round string `json:"round,omitempty"`
}

// Period is part of a response.
// An accounting period. While it is `closing`, only its ledger and last day are known.
type Period struct {
	// Marks the result of a dry run. Nothing was changed.
	DryRun bool `json:"dry_run,omitempty"`

	// Present in the result of a dry run if the request would wait for approval.
	ApprovalNeeded *ApprovalNeeded `json:"approval_needed,omitempty"`

	Ledger string `json:"ledger,omitempty"`

	// The first day. Null for the first period. Such as 2026-03-31.
	From string `json:"from,omitempty"`

	// A business day. Such as 2026-03-31.
	Through string `json:"through"`

	// One of: closing, closed.
	Status string `json:"status"`

	// The first instant after the period.
	EndsAt *time.Time `json:"ends_at,omitempty"`

	// Every transfer dated in the period was committed by this time.
	Cut *time.Time `json:"cut,omitempty"`

	// SHA-256 in hexadecimal.
	ReportSHA256 string `json:"report_sha256,omitempty"`

	// Present when you read a single period from a data centre that has a signing key.
	Signature *PeriodSignature `json:"signature,omitempty"`
}

// PeriodPage is part of a response.
type PeriodPage struct {
	Data []Period `json:"data"`

	HasMore bool `json:"has_more"`

	NextCursor string `json:"next_cursor"`
}

// PeriodReport is part of a response.
type PeriodReport struct {
	Ledger string `json:"ledger"`

	// Such as 2026-03-31.
	From string `json:"from"`

	// A business day. Such as 2026-03-31.
	Through string `json:"through"`

	EndsAt time.Time `json:"ends_at"`

	Cut time.Time `json:"cut"`

	// The accounts with a posting in or before the period, sorted by id. `opening` and `closing` are balances on the normal side.
	Accounts []PeriodReportAccountsItem `json:"accounts"`
}

// PeriodReportAccountsItem is part of a response.
type PeriodReportAccountsItem struct {
	Account string `json:"account"`

	// A currency or other asset as `CODE/scale`. The scale is the number of decimal places. Letter case matters.
	Asset string `json:"asset"`

	// One of: debit, credit.
	NormalSide string `json:"normal_side"`

	Opening *Amount `json:"opening"`

	// A whole number of minor units from 0 to 2^128-1.
	Debits *Amount `json:"debits"`

	// A whole number of minor units from 0 to 2^128-1.
	Credits *Amount `json:"credits"`

	Closing *Amount `json:"closing"`
}

// PeriodSignature is part of a response.
// Present when you read a single period from a data centre that has a signing key.
type PeriodSignature struct {
	DataCentre string `json:"data_centre"`

	// The signed text, with the lines `paxledger period 1`, `cluster ID`, `ledger L`, `through D` and `report SHA`.
	Text string `json:"text"`

	// The Ed25519 signature in hexadecimal.
	Value string `json:"value"`

	// The responding data centre's Ed25519 public key in PEM, or null if it has none. To verify signatures, get the key from the
	// operator and not from this response.
	PublicKey string `json:"public_key"`
}

// PersonalData is part of a response.
type PersonalData struct {
	ID string `json:"id"`

	Subject string `json:"subject"`

	// Null if there is no personal data, or if it was erased.
	Personal map[string]any `json:"personal"`

	Forgotten bool `json:"forgotten"`
}

// PostTransfersRequest is part of a request.
type PostTransfersRequest struct {
	Transfers []NewTransfer `json:"transfers"`
}

// PostTransfersResult is part of a response.
type PostTransfersResult struct {
	Data []PostedItem `json:"data"`
}

// PostedItem is part of a response.
type PostedItem struct {
	ID string `json:"id"`

	// The item's outcome. `refused` means declined. If the code is `idempotency_conflict`, a different request has the id, and that
	// request may have been booked. One of: posted, pending, planned, refused, invalid, in_doubt, aborted.
	Status string `json:"status"`

	// The amount moved or held, if the request did not fix it.
	Amount *Amount `json:"amount,omitempty"`

	// A stable error code for programs. The HTTP status gives its category: 400 is an invalid request, 401 and 403 concern the
	// credential, 404 is a missing resource, 409 is a conflict, and 422 is a decline. 429 and 503 are temporary: if `retryable` is
	// true, the attempt had no effect. See `docs/reference/errors.md`.
	Code string `json:"code,omitempty"`

	// True if this is the recorded outcome of an earlier request.
	Replayed bool `json:"replayed,omitempty"`

	// True if this attempt had no effect and you can send the item again.
	Retryable bool `json:"retryable,omitempty"`

	// The cause, if the code is `archive_unavailable`.
	Detail string `json:"detail,omitempty"`

	// The details of a decline. Every retry returns the same details. They are stored for `refund_exceeds_payment`, `period_closed`,
	// `spending_limit_exceeded`, `day_is_over` and `dated_before_payment`, and for `already_reversed` after a partial refund. A
	// ledger with `search.refused` stores them for all declines. You see `limit` and `left` only with the scope `accounts:read`.
	RefusalFigures *DeclineDetails `json:"refusal_figures,omitempty"`

	// If the status is `in_doubt`, pass this token as `recovery` when you read the transfer.
	Recovery string `json:"recovery,omitempty"`

	Errors []FieldError `json:"errors,omitempty"`
}

// Problem is part of a response.
type Problem struct {
	RefusedAt *time.Time `json:"refused_at,omitempty"`

	// The account that caused the decline.
	Account string `json:"account,omitempty"`

	// Present if that account is in another ledger.
	AccountLedger string `json:"account_ledger,omitempty"`

	// One of: payment, day, month, overdraft.
	Rule string `json:"rule,omitempty"`

	// A whole number of minor units from 0 to 2^128-1.
	Limit *Amount `json:"limit,omitempty"`

	// The largest amount that could have been accepted.
	Left *Amount `json:"left,omitempty"`

	// When the daily or monthly limit resets.
	ResetsAt *time.Time `json:"resets_at,omitempty"`

	// A whole number of minor units from 0 to 2^128-1.
	Paid *Amount `json:"paid,omitempty"`

	// It can exceed `paid`, for example after a refund with `over_refund`.
	Refunded *Amount `json:"refunded,omitempty"`

	// A whole number of minor units from 0 to 2^128-1.
	Refundable *Amount `json:"refundable,omitempty"`

	// Only in the problem document of `not_posted`: the latest capture of the hold, which can be refunded.
	PostedBy string `json:"posted_by,omitempty"`

	// Only in a problem document: the amount on hold, if a capture or adjustment did not fit it.
	Held *Amount `json:"held,omitempty"`

	// A business day. Such as 2026-03-31.
	ClosedThrough string `json:"closed_through,omitempty"`

	// A business day. Such as 2026-03-31.
	FirstOpen string `json:"first_open,omitempty"`

	Type string `json:"type"`

	Title string `json:"title"`

	Status int64 `json:"status"`

	Detail string `json:"detail"`

	Instance string `json:"instance"`

	// A stable error code for programs. The HTTP status gives its category: 400 is an invalid request, 401 and 403 concern the
	// credential, 404 is a missing resource, 409 is a conflict, and 422 is a decline. 429 and 503 are temporary: if `retryable` is
	// true, the attempt had no effect. See `docs/reference/errors.md`.
	Code string `json:"code"`

	// A link to the explanation of `code`, relative to the endpoint.
	DocURL string `json:"doc_url,omitempty"`

	// This attempt had no effect, and the same request may be sent again. It says nothing about an earlier attempt.
	Retryable bool `json:"retryable"`

	// Present, and true, if the ledger stores this decline under the id: no request with that id was or will be booked. A capture,
	// void or refund without an id has it only if no attempt can ever be booked.
	Recorded bool `json:"recorded,omitempty"`

	Errors []FieldError `json:"errors"`

	// With `books_restored`, the cursor from which to continue.
	NextCursor string `json:"next_cursor,omitempty"`

	// Present in the result of a dry run if the request would wait for approval.
	ApprovalNeeded *ApprovalNeeded `json:"approval_needed,omitempty"`

	// Present with `approval_needed` and `approval_decided`, and if an approved request failed.
	Approval *ApprovalLink `json:"approval,omitempty"`
}

// ProposedTransfer is part of a response.
type ProposedTransfer struct {
	CreditAccount string `json:"credit_account"`

	// A whole number of minor units from 1 to 2^127-1, without a sign, fraction, exponent or leading zero.
	Amount *Amount `json:"amount"`

	// Skips balance and spending limits, but not frozen or closed accounts or a closed period. Requires the scope `transfers:force`,
	// and may need approval. In a batch, an item that needs approval is `invalid` with `approval_needed`.
	Force bool `json:"force,omitempty"`

	// Like `force`, but also passes freezes and never counts as spending. Requires the scope `transfers:advice`, and so does
	// changing a hold that has it. A capture then needs an id and an amount, and also works on a hold that has ended.
	Advice bool `json:"advice,omitempty"`

	// Must match the asset of both accounts. Defaults to their asset.
	Asset string `json:"asset,omitempty"`

	// The time for accounting purposes. The money still moves immediately.
	EffectiveAt *time.Time `json:"effective_at,omitempty"`

	// The business day for accounting purposes. Cannot be combined with `effective_at`. Such as 2026-03-31.
	EffectiveDate string `json:"effective_date,omitempty"`

	// For a correction, the day that it corrects. That day can be closed. Such as 2026-03-31.
	Concerns string `json:"concerns,omitempty"`

	Code string `json:"code,omitempty"`

	// Your own reference.
	Reference string `json:"reference,omitempty"`

	// Your own JSON object of up to 4 KiB. It is stored as you sent it.
	Metadata map[string]any `json:"metadata,omitempty"`

	// The id of the person that `personal` belongs to. The id itself can never be erased, so use a number and not a name.
	Subject string `json:"subject,omitempty"`

	// Personal data of up to 2,048 bytes. Requires `subject`. It is encrypted with the subject's key before it is stored. A node
	// without a key store returns 409 `no_key_store`.
	Personal map[string]any `json:"personal,omitempty"`

	// If true, holds the amount until it is captured, is voided or expires. Defaults to false.
	Pending bool `json:"pending,omitempty"`

	// Seconds until the hold expires. If 0 or omitted, it never expires.
	TimeoutSeconds int64 `json:"timeout_seconds,omitempty"`

	// Emits a `hold_expiring` event this many seconds before the hold expires. Must be less than `timeout_seconds`.
	NoticeSeconds int64 `json:"notice_seconds,omitempty"`

	// Up to 16 bounds on balances, checked just before the transfer. If one is not met, the transfer is declined with
	// `condition_failed`.
	Conditions []Condition `json:"conditions,omitempty"`

	// The debit account's ledger, if it is not the ledger in the path.
	DebitLedger string `json:"debit_ledger,omitempty"`

	// The credit account's ledger, if it is not the ledger in the path.
	CreditLedger string `json:"credit_ledger,omitempty"`

	// The idempotency key, permanently unique within the ledger. If you supply no id, the server generates one.
	ID string `json:"id,omitempty"`

	DebitAccount string `json:"debit_account"`

	// `up_to` moves or holds as much of `amount` as both accounts allow. `settle` pays what the debit account earned. Defaults to
	// `exact`. One of: exact, up_to, settle.
	AmountMode string `json:"amount_mode,omitempty"`

	// The cut-off of a settlement, which covers the lines committed up to this time. Required with `settle`, and must be in the
	// past.
	Until *time.Time `json:"until,omitempty"`

	// A rolling reserve. The settlement withholds `rate` of the credits in the `days` before `until`, rounded down. Returned payouts
	// do not count.
	Reserve *Reserve `json:"reserve,omitempty"`

	// If a settlement would pay less than this after its fee, it pays 0 and carries everything forward.
	MinAmount *Amount `json:"min_amount,omitempty"`

	// A share of what a settlement can pay after its reserve, which is deducted from the payout. If it is not 0, the settlement is a
	// transaction of two legs that are held as one: the payout `{id}~0`, and the leg `fee`. A void or a refund returns both, unless
	// the refund keeps `fee`.
	Fee *PayoutFee `json:"fee,omitempty"`

	// The fee that goes with `recorded_amount`.
	RecordedFee *Amount `json:"recorded_fee,omitempty"`

	// Records a settlement that was already paid, as after a restore. It pays exactly this much, and carries the difference forward.
	// Not compared in a retry.
	RecordedAmount *Amount `json:"recorded_amount,omitempty"`

	// With `up_to`, the debit account keeps at least this much available, whatever its limit.
	MinBalance *Amount `json:"min_balance,omitempty"`

	// Schedules the transfer for this business day. Cannot be combined with `pending`, `up_to`, conditions or an effective date.
	// Such as 2026-03-31.
	ExecuteOn string `json:"execute_on,omitempty"`

	// The last day on which a scheduled transfer is tried, up to 366 days after `execute_on`. Such as 2026-03-31.
	RetryUntil string `json:"retry_until,omitempty"`
}

// ReadBalanceResult is part of a response.
type ReadBalanceResult struct {
	Account string `json:"account"`

	// A currency or other asset as `CODE/scale`. The scale is the number of decimal places. Letter case matters.
	Asset string `json:"asset"`

	// A business day. Such as 2026-03-31.
	On string `json:"on,omitempty"`

	// In a read by business day, true if the days are closed, so that the result can never change.
	Final bool `json:"final,omitempty"`

	// The time to which the balances refer.
	At *time.Time `json:"at"`

	Balances AccountBalances `json:"balances"`
}

// RebalancePlan is part of a response.
type RebalancePlan struct {
	// The cluster's `version` that the plan is based on.
	Version int64 `json:"version"`

	// The number of earlier moves that have not started. The plan assumes that they will be made.
	QueuedMoves int64 `json:"queued_moves"`

	Nodes []NodeLoad `json:"nodes"`

	Shards []ShardLoad `json:"shards"`

	// Empty if no move would help.
	Moves []ShardMove `json:"moves"`
}

// RebalanceRequest is part of a request.
type RebalanceRequest struct {
	Moves []ShardMove `json:"moves"`

	// Returns 412 unless the cluster's `version` has this value.
	IfVersion *int64 `json:"if_version,omitempty"`

	Request string `json:"request,omitempty"`
}

// RebuildIndexResult is part of a response.
type RebuildIndexResult struct {
	Started bool `json:"started"`
}

// ReconciledGroup is part of a response.
type ReconciledGroup struct {
	// The matching rule or, for a decision, its action.
	Rule string `json:"rule"`

	There []TheirLine `json:"there"`

	Here []OurLine `json:"here"`

	// The name of the API key that made the decision.
	Who string `json:"who,omitempty"`

	Why string `json:"why,omitempty"`

	DecidedAt *time.Time `json:"decided_at,omitempty"`

	// The bank's amount less the ledger's in major units, if they differ.
	Difference string `json:"difference,omitempty"`

	// For a stored rule, the version of the settings that had it.
	SettingsVersion int64 `json:"settings_version,omitempty"`

	// True if other transfers fit the stored rule as well.
	Ambiguous bool `json:"ambiguous,omitempty"`

	// Post it as it is. Its id depends on the line, so it is booked only once.
	Transfer *SuggestedTransfer `json:"transfer,omitempty"`
}

// ReconciledPair is part of a response.
type ReconciledPair struct {
	// One of: reference, amount.
	By string `json:"by"`

	Rule string `json:"rule,omitempty"`

	There TheirLine `json:"there"`

	Here OurLine `json:"here"`

	// The bank's amount less the ledger's in major units, if they differ.
	Difference string `json:"difference,omitempty"`

	// For a stored rule, the version of the settings that had it.
	SettingsVersion int64 `json:"settings_version,omitempty"`
}

// Reconciliation is part of a response.
type Reconciliation struct {
	// The id of the job. For an audit of one ledger, `~` and the ledger's id are appended.
	ID string `json:"id"`

	// One of: waiting, running, done, failed.
	Status string `json:"status"`

	Progress JobProgress `json:"progress"`

	CreatedAt time.Time `json:"created_at"`

	EndedAt *time.Time `json:"ended_at"`

	// The reason why the job failed.
	Failure string `json:"failure"`

	// True if you can fix the failure by setting the option that `failure` names.
	Asks bool `json:"asks,omitempty"`

	// The options that can resolve `failure`, without their dashes.
	AskedOptions []string `json:"asked_options,omitempty"`

	// When the text of the statement is erased. Present for a finished reconciliation with `retention_seconds`.
	ExpiresAt *time.Time `json:"expires_at,omitempty"`

	// Present when the job is done.
	Result *ReconciliationResult `json:"result,omitempty"`
}

// ReconciliationInput is part of a request.
type ReconciliationInput struct {
	ID string `json:"id,omitempty"`

	// Defaults to `main`.
	Ledger string `json:"ledger,omitempty"`

	Account string `json:"account"`

	// The start of the period. Defaults to the day of the earliest line.
	From *time.Time `json:"from,omitempty"`

	// The end of the period. Defaults to the day of the latest line.
	Until *time.Time `json:"until,omitempty"`

	// The date tolerance for matching, in days. Defaults to 3.
	DaysApartMax *int64 `json:"days_apart_max,omitempty"`

	// Use `opposite` if a credit on the statement is a debit on your account. Defaults to `same`. One of: same, opposite.
	Perspective string `json:"perspective,omitempty"`

	// Defaults to a comma.
	Delimiter string `json:"delimiter,omitempty"`

	// A strftime format. Defaults to `%Y-%m-%d`.
	DateFormat string `json:"date_format,omitempty"`

	// Templates with column names in braces, such as `{booking}-{number}`.
	Columns ReconciliationInputColumns `json:"columns"`

	// Erases the text of the statement this long after the reconciliation finishes. It cannot be changed later. Without it, the text
	// is kept permanently. Needs a key store. See `docs/guides/reconciliation.md`.
	RetentionSeconds *int64 `json:"retention_seconds,omitempty"`

	// The content of the file. Its first line names the columns.
	CSV string `json:"csv"`
}

// ReconciliationInputColumns is part of a request.
// Templates with column names in braces, such as `{booking}-{number}`.
type ReconciliationInputColumns struct {
	Reference string `json:"reference,omitempty"`

	// The amount in major units, such as dollars. Positive is a credit, and negative is a debit.
	Amount string `json:"amount"`

	// Use this if debits have their own column.
	Debit string `json:"debit,omitempty"`

	Date string `json:"date"`
}

// ReconciliationPage is part of a response.
type ReconciliationPage struct {
	Data []ReconciliationSummary `json:"data"`

	HasMore bool `json:"has_more"`

	NextCursor string `json:"next_cursor"`
}

// ReconciliationResult is part of a response.
// Present when the job is done.
type ReconciliationResult struct {
	Ledger string `json:"ledger"`

	Account string `json:"account"`

	// A currency or other asset as `CODE/scale`. The scale is the number of decimal places. Letter case matters.
	Asset string `json:"asset"`

	// Such as 2026-03-31.
	FirstDay string `json:"first_day"`

	// Such as 2026-03-31.
	LastDay string `json:"last_day"`

	Counts ReconciliationResultCounts `json:"counts"`

	ID string `json:"id,omitempty"`

	// The reconciliation from which open lines were carried over.
	Follows string `json:"follows,omitempty"`

	// True if there are no findings, and no differing, missing, proposed or suggested items.
	Explained bool `json:"explained,omitempty"`

	// The statement's opening balance in major units, such as dollars.
	OpeningBalance string `json:"opening_balance,omitempty"`

	ClosingBalance string `json:"closing_balance,omitempty"`

	// A message for each failed check that nobody has explained.
	Findings []string `json:"findings,omitempty"`

	// What was detected about the file's format.
	Reading []string `json:"reading,omitempty"`

	Mapping string `json:"mapping,omitempty"`

	// The first rows that were skipped because they are not payments.
	Skipped []string `json:"skipped,omitempty"`

	Proposed []ReconciledGroup `json:"proposed,omitempty"`

	Decided []ReconciledGroup `json:"decided,omitempty"`

	// One-to-many matches.
	Groups []ReconciledGroup `json:"groups,omitempty"`

	Differing []ReconciledPair `json:"differing"`

	MissingHere []TheirLine `json:"missing_here"`

	MissingThere []OurLine `json:"missing_there"`

	Matched []ReconciledPair `json:"matched"`

	// With `transit_days`, the open transfers that are not overdue.
	InTransit []OurLine `json:"in_transit,omitempty"`

	// Failed checks, missing statements and an unexplained difference, as lines for a decision.
	BalanceItems []TheirLine `json:"balance_items,omitempty"`

	// The end of the account's latest statement, from which ages are counted. Such as 2026-03-31.
	AsOf string `json:"as_of,omitempty"`

	// Present if the statement has a balance. The other amounts add up to `ledger_balance`. All are in major units, with the
	// statement's signs.
	Proof *BalanceProof `json:"proof,omitempty"`

	DryRun bool `json:"dry_run,omitempty"`

	// A failure that a person has explained counts as passed.
	Checks []StatementCheck `json:"checks,omitempty"`

	// The last day that a closing balance reaches, for every bank account. Such as 2026-03-31.
	CoveredThrough string `json:"covered_through,omitempty"`

	// Present if true.
	Strict bool `json:"strict,omitempty"`

	// Items that a stored rule matches once their `transfer` is booked.
	Suggested []ReconciledGroup `json:"suggested,omitempty"`

	// Lines that left the register with a replaced or withdrawn file.
	Dropped []DroppedLine `json:"dropped,omitempty"`

	// Open transfers that are no longer due after a withdrawal with `release`.
	Released []OurLine `json:"released,omitempty"`

	// The account's newest reconciliation, if it is another one. Only that has all open items.
	SupersededBy string `json:"superseded_by,omitempty"`

	// In the state of an account, this replaces `id`. Decide on open items in that reconciliation.
	ReconciliationID string `json:"reconciliation_id,omitempty"`
}

// ReconciliationResultCounts is part of a response.
type ReconciliationResultCounts struct {
	Matched int64 `json:"matched"`

	Differing int64 `json:"differing"`

	MissingHere int64 `json:"missing_here"`

	MissingThere int64 `json:"missing_there"`

	Proposed int64 `json:"proposed,omitempty"`

	Decided int64 `json:"decided,omitempty"`

	// Present unless it is 0.
	Suggested int64 `json:"suggested,omitempty"`
}

// ReconciliationSettings is part of a response.
type ReconciliationSettings struct {
	// The bank accounts whose statements belong to this account.
	BankAccounts []string `json:"bank_accounts,omitempty"`

	Strict bool `json:"strict,omitempty"`

	// The name of a shared or built-in mapping.
	Mapping string `json:"mapping,omitempty"`

	// One of: same, opposite.
	Perspective string `json:"perspective,omitempty"`

	TransitDays int64 `json:"transit_days,omitempty"`

	DaysApartMax int64 `json:"days_apart_max,omitempty"`

	// In major units, such as `0.05`.
	Tolerance string `json:"tolerance,omitempty"`

	GroupBy string `json:"group_by,omitempty"`

	// Erases the text of the statement this long after the reconciliation finishes. It cannot be changed later. Without it, the text
	// is kept permanently. Needs a key store. See `docs/guides/reconciliation.md`.
	RetentionSeconds int64 `json:"retention_seconds,omitempty"`

	// They run in this order.
	Rules []MatchingRule `json:"rules,omitempty"`

	Ledger string `json:"ledger"`

	Account string `json:"account"`

	Version int64 `json:"version"`

	// The name of the API key.
	ChangedBy string `json:"changed_by,omitempty"`

	ChangedAt *time.Time `json:"changed_at,omitempty"`

	// Marks the result of a dry run. Nothing was changed.
	DryRun bool `json:"dry_run,omitempty"`

	// Present in the result of a dry run if the request would wait for approval.
	ApprovalNeeded *ApprovalNeeded `json:"approval_needed,omitempty"`
}

// ReconciliationSummary is part of a response.
type ReconciliationSummary struct {
	ID string `json:"id"`

	CreatedAt time.Time `json:"created_at"`

	// Such as 2026-03-31.
	FirstDay string `json:"first_day"`

	// Such as 2026-03-31.
	LastDay string `json:"last_day"`

	// Open items and findings. For the newest, they include later decisions. Can be absent.
	OpenItems int64 `json:"open_items,omitempty"`
}

// RecordPage is part of a response.
type RecordPage struct {
	Data []RecordPageItem `json:"data"`

	HasMore bool `json:"has_more"`

	NextCursor string `json:"next_cursor"`
}

// RecordPageItem is part of a response.
type RecordPageItem struct {
	Number int64 `json:"number"`

	// The name of the API key that stored the record.
	Who string `json:"who"`

	KeptAt time.Time `json:"kept_at"`

	// The record as it was sent.
	Record map[string]any `json:"record"`
}

// Refund is part of a request.
type Refund struct {
	// The id of the new transfer. If you supply no id, the server generates one.
	ID string `json:"id,omitempty"`

	Code string `json:"code,omitempty"`

	Reference string `json:"reference,omitempty"`

	// Your own JSON object of up to 4 KiB. It is stored as you sent it.
	Metadata map[string]any `json:"metadata,omitempty"`

	EffectiveAt *time.Time `json:"effective_at,omitempty"`

	// The business day for accounting purposes. Cannot be combined with `effective_at`. Such as 2026-03-31.
	EffectiveDate string `json:"effective_date,omitempty"`

	// For a correction, the day that it corrects. That day can be closed. Such as 2026-03-31.
	Concerns string `json:"concerns,omitempty"`

	// The amount of a partial refund. Requires an id.
	Amount *Amount `json:"amount,omitempty"`

	// If true, refunds everything that is not yet refunded. Requires an id, and cannot be combined with `amount`. Defaults to false.
	Rest *bool `json:"rest,omitempty"`

	// Makes the refund a hold. Requires an id.
	Pending *bool `json:"pending,omitempty"`

	// Seconds until a pending refund expires.
	TimeoutSeconds *int64 `json:"timeout_seconds,omitempty"`

	// Skips balance and spending limits, but not frozen or closed accounts or a closed period. Requires the scope `transfers:force`,
	// and may need approval. In a batch, an item that needs approval is `invalid` with `approval_needed`.
	Force *bool `json:"force,omitempty"`

	// Like `force`, but also passes freezes and never counts as spending. Requires the scope `transfers:advice`, and so does
	// changing a hold that has it. A capture then needs an id and an amount, and also works on a hold that has ended.
	Advice *bool `json:"advice,omitempty"`
}

// RelatedTransaction is part of a response.
type RelatedTransaction struct {
	ID string `json:"id"`

	// `post` is a capture, `reverse` is a refund, and `move` is the payment of a scheduled transfer. One of: post, void, adjust,
	// reverse, move.
	Kind string `json:"kind"`

	// What a transfer or a transaction did. `payment`, `capture`, `refund` and `refund_reversal` move money. A pending refund is a
	// `hold`, and its capture is a `refund`. A `refund_reversal` undoes a refund. A transaction has the first type in this list that
	// any of its legs has. One of: refund_reversal, refund, capture, payment, hold, adjustment, expiry, void, scheduled,
	// scheduled_void.
	Type string `json:"type,omitempty"`

	// The id of the transaction that this one captures, voids, adjusts or refunds.
	Follows string `json:"follows,omitempty"`

	// One of: posted, pending, voided, expired, refused, in_doubt, aborted, planned, executed, lapsed, cancelled.
	Status string `json:"status"`

	CommittedAt time.Time `json:"committed_at"`

	// Its part of the order's total, or the new total of an adjustment. If that is 0, as for a fee alone, its own total.
	Amount *Amount `json:"amount,omitempty"`

	Asset string `json:"asset,omitempty"`

	// It was booked although it breaks a guard of its order, so it may have moved the wrong money. Present when you read the order
	// itself. One of: exceeds_amount, exceeds_payment, paid_by_gain, keep_changed_other_item.
	Warning string `json:"warning,omitempty"`
}

// RepairArchiveSegmentResult is part of a response.
type RepairArchiveSegmentResult struct {
	// Its name in the store.
	Object string `json:"object"`
}

// ReplayWebhookRequest is part of a request.
type ReplayWebhookRequest struct {
	From *time.Time `json:"from,omitempty"`

	// The ids of the dead letters to retry.
	DeadLetters []string `json:"dead_letters,omitempty"`
}

// ReplicaComparison is part of a response.
type ReplicaComparison struct {
	Replica int64 `json:"replica"`

	DataCentre string `json:"data_centre"`

	// The index of the last applied entry. 0 while the replica has no state.
	Applied int64 `json:"applied"`

	Clock *time.Time `json:"clock"`

	// The newest index at which the replica was compared.
	ComparedAt int64 `json:"compared_at"`

	// True if the states were equal at `compared_at`.
	Agrees bool `json:"agrees"`
}

// ReportClassesItem is part of a response.
type ReportClassesItem struct {
	// One of: asset, liability, equity, revenue, expense.
	Type string `json:"type"`

	// Segments that are separated by `:`. `*` matches one whole segment, and a final `` any number of them, also none. `user:1`
	// never matches `user:10`.
	Match string `json:"match"`

	Name string `json:"name,omitempty"`

	// On the normal side of the type.
	Amount *Amount `json:"amount"`

	// True for the overdrawn accounts of a class that has `overdrawn_as`.
	Overdrawn bool `json:"overdrawn,omitempty"`
}

// ReportRate is part of a response.
// The rates at which one asset was translated.
type ReportRate struct {
	// A currency or other asset as `CODE/scale`. The scale is the number of decimal places. Letter case matters.
	Asset string `json:"asset"`

	Rate string `json:"rate"`

	AverageRate string `json:"average_rate"`

	// Only in a balance sheet.
	HistoricalRate string `json:"historical_rate,omitempty"`
}

// Reserve is part of a request.
// A rolling reserve. The settlement withholds `rate` of the credits in the `days` before `until`, rounded down. Returned payouts
// do not count.
type Reserve struct {
	// A fraction from 0 to 1, such as `10/100`.
	Rate string `json:"rate"`

	// Days of 24 hours.
	Days int64 `json:"days"`

	// With `net`, the debits of those days are subtracted from the credits first. Defaults to `credits`. One of: credits, net.
	Of string `json:"of,omitempty"`
}

// ResolveHoldsRequest is part of a request.
type ResolveHoldsRequest struct {
	Holds []HoldItem `json:"holds"`
}

// ResolveHoldsResult is part of a response.
type ResolveHoldsResult struct {
	Data []PostedItem `json:"data"`
}

// RestoreEvent is part of a response.
// The cluster was restored from a backup. An event that you received earlier was undone if its id starts with `SHARD-ENTRY-`, and
// `ENTRY` is greater than `last_entries[SHARD]`. This message precedes all events of the restored cluster.
type RestoreEvent struct {
	ID string `json:"id"`

	Type string `json:"type"`

	// The last restored journal entry of each shard.
	LastEntries []int64 `json:"last_entries"`

	// Every transaction that was confirmed up to this time was restored.
	CompleteUntil time.Time `json:"complete_until"`
}

// RollbackRequest is part of a request.
type RollbackRequest struct {
	Why string `json:"why,omitempty"`

	// An idempotency key. Repeating the request has no further effect.
	Request string `json:"request,omitempty"`

	// Returns 412 unless the cluster's `version` has this value.
	IfVersion *int64 `json:"if_version,omitempty"`
}

// RotateWebhookSecretRequest is part of a request.
type RotateWebhookSecretRequest struct {
	// How long the previous credential stays valid. Defaults to 86400.
	OverlapSeconds *int64 `json:"overlap_seconds,omitempty"`
}

// SameFields is part of a request.
// The line's field must contain the transfer's value as whole words, ignoring case and accents.
type SameFields struct {
	// One of: text, reference, end_to_end_id, bank_id, batch_id, code.
	Line string `json:"line"`

	// `reference`, `id`, `code`, or a field such as `metadata.party`.
	Transfer string `json:"transfer"`
}

// SearchRules is part of a request.
// The fields by which you can search transfers and accounts. An update replaces the whole object. Null disables these searches.
type SearchRules struct {
	// The names of the searchable metadata fields.
	Metadata []string `json:"metadata"`

	// Enables search by word prefixes of the reference.
	Reference *bool `json:"reference,omitempty"`

	Amount *bool `json:"amount,omitempty"`

	// Makes declined transfers searchable, stores their details, and emits events for them.
	Refused *bool `json:"refused,omitempty"`

	// NullFields names the JSON fields to send as null, which removes their values.
	NullFields []string `json:"-"`
}

// MarshalJSON implements json.Marshaler.
func (v SearchRules) MarshalJSON() ([]byte, error) {
	type plain SearchRules
	return marshalWithNulls(plain(v), v.NullFields)
}

// SegmentRepair is part of a request.
type SegmentRepair struct {
	// The journal entry at which the segment ends.
	LastEntry int64 `json:"last_entry"`

	// The record of an uploaded replacement, in base64. Without it, a replica writes one from its own disk.
	Record string `json:"record,omitempty"`
}

// Setting is part of a response.
type Setting struct {
	Name string `json:"name"`

	Help string `json:"help"`

	Unit string `json:"unit"`

	Default int64 `json:"default"`

	Least int64 `json:"least"`

	Most int64 `json:"most"`

	// One of: requests, nodes.
	ActsOn string `json:"acts_on"`
}

// SettingChange is part of a response.
type SettingChange struct {
	Version int64 `json:"version"`

	Name string `json:"name"`

	// Restricts the value to this ledger.
	Ledger string `json:"ledger,omitempty"`

	// Restricts the value to this data centre.
	DataCentre string `json:"data_centre,omitempty"`

	// Restricts the value to this node.
	Node string `json:"node,omitempty"`

	OldValue string `json:"old_value"`

	Value string `json:"value"`

	// The name of the API key.
	By string `json:"by"`

	Why string `json:"why"`

	At time.Time `json:"at"`

	// One of: under_way, done, taken_back.
	State string `json:"state"`

	// Why the change was rolled back, or what the rollout is waiting for.
	Verdict string `json:"verdict"`

	Steps []string `json:"steps"`

	// The number of steps in effect. 0 while the baseline is being measured.
	Step int64 `json:"step"`

	StepSeconds int64 `json:"step_seconds"`

	DecidedAt time.Time `json:"decided_at"`
}

// SettingChangeList is part of a response.
type SettingChangeList struct {
	// The responding node.
	Node string `json:"node"`

	Version int64 `json:"version"`

	Data []SettingChange `json:"data"`
}

// SettingList is part of a response.
type SettingList struct {
	// The responding node.
	Node string `json:"node"`

	Version int64 `json:"version"`

	// Settings that this node ignores because they are unknown to it or out of range.
	Ignored []string `json:"ignored"`

	Values []SettingValue `json:"values"`

	Data []Setting `json:"data"`
}

// SettingRequest is part of a request.
type SettingRequest struct {
	// The new value. An empty string removes the value.
	Value string `json:"value"`

	Why string `json:"why,omitempty"`

	// Restricts the value to this ledger.
	Ledger string `json:"ledger,omitempty"`

	// Restricts the value to this data centre.
	DataCentre string `json:"data_centre,omitempty"`

	// Restricts the value to this node.
	Node string `json:"node,omitempty"`

	// Applies the value immediately, without a staged rollout or automatic rollback.
	AtOnce *bool `json:"at_once,omitempty"`

	// The minimum duration of each step, from 1 to 86400. Defaults to 240.
	StepSeconds *int64 `json:"step_seconds,omitempty"`

	// The percentage of accounts in each step, increasing and at most 50. Defaults to 1, 10, 50.
	Shares []int64 `json:"shares,omitempty"`

	// An idempotency key. Repeating the request has no further effect.
	Request string `json:"request,omitempty"`

	// Returns 412 unless the cluster's `version` has this value.
	IfVersion *int64 `json:"if_version,omitempty"`
}

// SettingValue is part of a response.
type SettingValue struct {
	Name string `json:"name"`

	// Restricts the value to this ledger.
	Ledger string `json:"ledger,omitempty"`

	// Restricts the value to this data centre.
	DataCentre string `json:"data_centre,omitempty"`

	// Restricts the value to this node.
	Node string `json:"node,omitempty"`

	Value string `json:"value"`
}

// Settlement is part of a response.
// How the amount of a settlement was calculated. The amount is `brought_forward` + `credits` - `debits` - `reserved` - `fee` -
// `carried_forward`. You see it only in the ledger of the settled account, and with the scope `accounts:read` or
// `transfers:read`.
type Settlement struct {
	// The id of the account's previous settlement.
	Previous string `json:"previous"`

	// The cut-off of the previous settlement.
	After *time.Time `json:"after"`

	Until time.Time `json:"until"`

	// What was earned up to `after`, less all settlements that were pending or paid.
	BroughtForward *Amount `json:"brought_forward"`

	// The credits after `after` and up to `until`, without those that returned a settlement.
	Credits *Amount `json:"credits"`

	// The debits in that range, without those that paid a settlement.
	Debits *Amount `json:"debits"`

	// What the reserve withheld. Never more than was due.
	Reserved *Amount `json:"reserved"`

	// What was due but not available or above `amount`. Negative if the account is in debt.
	CarriedForward *Amount `json:"carried_forward"`

	// The first 20 settlements that were voided or refunded since the previous one. Their amounts are part of `brought_forward`.
	Failed []FailedSettlement `json:"failed"`

	// What the settlement's `fee` took.
	Fee *Amount `json:"fee,omitempty"`
}

// ShardArchive is part of a response.
// How much of a shard's history is in the archive, as one node sees it.
type ShardArchive struct {
	// The index of the last journal entry in the archive, or 0.
	ArchivedThrough int64 `json:"archived_through"`

	// The time of that entry.
	ArchivedUntil *time.Time `json:"archived_until"`

	// This node has removed its local copy of the history up to this index.
	PrunedThrough int64 `json:"pruned_through"`

	// The number of segments in the archive.
	Segments int64 `json:"segments"`

	// The total size of those segments.
	Bytes int64 `json:"bytes"`

	// True if history is waiting to be archived, or to be removed from this node. Updated about once a second.
	Due bool `json:"due"`
}

// ShardLoad is part of a response.
type ShardLoad struct {
	Shard int64 `json:"shard"`

	// The number of commands in the last ten minutes.
	Load int64 `json:"load"`
}

// ShardMove is part of a request.
type ShardMove struct {
	Shard int64 `json:"shard"`

	// The node that gives up its replica. It is ignored in a request.
	From string `json:"from,omitempty"`

	// The node that gets the replica of its data centre.
	To string `json:"to"`
}

// ShardPlace is part of a response.
// The current and desired placement of a shard.
type ShardPlace struct {
	Shard int64 `json:"shard"`

	// The number of the node that can write the next entry without a prepare round.
	Owner int64 `json:"owner"`

	// The last index that the responding node has applied. 0 if it does not host the shard.
	Applied int64 `json:"applied"`

	Voting bool `json:"voting"`

	// Numbers of the nodes that vote.
	Members []int64 `json:"members"`

	// The index of the journal entry that set the current members.
	MembersSince int64 `json:"members_since"`

	Wanted []int64 `json:"wanted"`

	Replicas []ShardPlaceReplicasItem `json:"replicas"`

	// The highest index that any replica is known to have.
	Newest int64 `json:"newest"`

	// One of: in_place, moving, waiting.
	State string `json:"state"`

	// A human-readable description of the next step.
	Step string `json:"step"`
}

// ShardPlaceReplicasItem is part of a response.
type ShardPlaceReplicasItem struct {
	Number int64 `json:"number"`

	// The last reported index up to which this replica has every entry.
	Durable int64 `json:"durable"`

	Member bool `json:"member"`
}

// ShardRequest is part of a request.
type ShardRequest struct {
	// The node that should hold the shard in its data centre.
	Pin string `json:"pin,omitempty"`

	// The node whose pin to remove. An empty string removes all pins of the shard.
	Unpin string `json:"unpin,omitempty"`

	IfVersion *int64 `json:"if_version,omitempty"`

	Request string `json:"request,omitempty"`
}

// ShardStatus is part of a response.
// The status of one shard. If the responding node does not host the shard or is replacing its state, you get only `shard`,
// `hosted`, the last known `owner` and `members`, and the comparison of its replicas.
type ShardStatus struct {
	Shard int64 `json:"shard"`

	// True if the responding node has a replica that has caught up.
	Hosted bool `json:"hosted"`

	// The replicas that vote.
	Members []int64 `json:"members"`

	// Whether the replicas have the same state at the same index. `split` means that no majority agrees. `journals_differ` means
	// that even the journal entries differ, which copying another replica's state cannot fix. One of: unknown, agree, others_differ,
	// here_differs, split, journals_differ.
	Agreement string `json:"agreement"`

	// The newest index at which all responding replicas had the same state.
	AgreedAt int64 `json:"agreed_at"`

	// The other replicas.
	Replicas []ReplicaComparison `json:"replicas"`

	// The latest divergence since the node started.
	Divergence *Divergence `json:"divergence"`

	Applied int64 `json:"applied,omitempty"`

	HighestSeen int64 `json:"highest_seen,omitempty"`

	// The replica that can write the next entry without a prepare round.
	Owner int64 `json:"owner"`

	Voting bool `json:"voting,omitempty"`

	Clock *time.Time `json:"clock,omitempty"`

	JournalHash string `json:"journal_hash,omitempty"`

	StateDigest string `json:"state_digest,omitempty"`

	DigestsAt *DigestsAt `json:"digests_at,omitempty"`

	Totals []Totals `json:"totals,omitempty"`

	Clearing []Totals `json:"clearing,omitempty"`

	InDoubt int64 `json:"in_doubt,omitempty"`
}

// Share is part of a request.
// Computes the leg's amount from an earlier leg: `rate` times that leg's amount, less the legs in `less`, rounded, plus `fixed`,
// within `min` and `max`. A share of a leg of 0 is 0. A held order applies the rule again at each capture and adjustment, to
// everything that is captured so far.
type Share struct {
	// The name of an earlier leg. In an order with `customer` it can list several, and then means their sum.
	Of string `json:"of"`

	// Earlier legs that are subtracted before `rate` applies.
	Less []string `json:"less,omitempty"`

	// A fraction from 0 to 1, such as `29/1000` for 2.9%.
	Rate string `json:"rate,omitempty"`

	// Charged once, however many captures there are.
	Fixed *Amount `json:"fixed,omitempty"`

	// An `Amount`, or 0.
	Min *Amount `json:"min,omitempty"`

	// An `Amount`, or 0.
	Max *Amount `json:"max,omitempty"`

	// How the result of `rate` is rounded. Defaults to `half_up`. One of: half_up, half_even, down, up.
	Round string `json:"round,omitempty"`

	// If true, the leg gets what the other deducted shares leave. It must come after them, and takes no field but `of`.
	Rest *bool `json:"rest,omitempty"`

	// A figure that you computed, such as a coupon. It stays in proportion to `of`. It needs `customer`, and takes no field but
	// `of`.
	Amount *Amount `json:"amount,omitempty"`

	// OfAll is sent in place of Of, unless it is empty.
	OfAll []string `json:"-"`
}

// MarshalJSON implements json.Marshaler.
func (v Share) MarshalJSON() ([]byte, error) {
	type plain Share
	if len(v.OfAll) == 0 {
		return json.Marshal(plain(v))
	}
	return json.Marshal(struct {
		plain

		Of []string `json:"of"`
	}{plain(v), v.OfAll})
}

// ShortToken is part of a response.
type ShortToken struct {
	AccessToken string `json:"access_token"`

	TokenType string `json:"token_type"`

	ExpiresIn int64 `json:"expires_in"`

	ExpiresAt time.Time `json:"expires_at"`

	// Scopes and roles. `*` grants all.
	Scopes []string `json:"scopes"`

	// Ledger ids, prefixes such as `shop-*`, or `*` for all ledgers.
	Ledgers []string `json:"ledgers"`
}

// Format leaves out the fields, because one is a secret.
func (ShortToken) Format(to fmt.State, _ rune) { fmt.Fprint(to, "ShortToken{...}") }

// Source is part of a request.
type Source struct {
	Account string `json:"account"`

	// The most that this entry of `sources` pays, also over later adjustments and captures.
	Max *Amount `json:"max,omitempty"`

	// If true, the source also pays from the account's `overdraft`.
	Overdraft *bool `json:"overdraft,omitempty"`

	// If true, the source pays whatever is still owed, and only the account's own limit applies. Cannot be combined with
	// `overdraft`.
	Unlimited *bool `json:"unlimited,omitempty"`
}

// Spending is part of a request.
// Limits how much payments and new holds can reduce the balance. Null means no limit. Days and months follow the ledger's
// calendar. A payment counts when it is made, whatever its effective date. Refunds neither use up nor restore the allowance. A
// limit that you set during a day counts from the start of that day. In an update, omitted limits keep their values, and null in
// place of the object removes all three.
type Spending struct {
	// The limit on the sum of the account's transfers in one transaction.
	Payment *Amount `json:"payment,omitempty"`

	Day *Amount `json:"day,omitempty"`

	Month *Amount `json:"month,omitempty"`

	// NullFields names the JSON fields to send as null, which removes their values.
	NullFields []string `json:"-"`
}

// MarshalJSON implements json.Marshaler.
func (v Spending) MarshalJSON() ([]byte, error) {
	type plain Spending
	return marshalWithNulls(plain(v), v.NullFields)
}

// StatementCheck is part of a response.
// A check of what a statement says about itself.
type StatementCheck struct {
	// `account`, `complete`, `continuous` or `consistent`. A reconciliation also has `proof` and `current`.
	Name string `json:"name"`

	// One of: passed, failed, not_possible.
	Status string `json:"status"`

	// Why the check failed or was not possible.
	Reason string `json:"reason,omitempty"`
}

// StatementLine is part of a response.
// One transfer on the account. `debits_posted`, `credits_posted` and `balance` are running totals that include this line.
// `balance` is on the account's normal side.
type StatementLine struct {
	TransferID string `json:"transfer_id"`

	TransactionID string `json:"transaction_id"`

	// The ledger that owns these ids.
	Ledger string `json:"ledger,omitempty"`

	// One of: debit, credit.
	Side string `json:"side"`

	// A whole number of minor units from 0 to 2^128-1.
	Amount *Amount `json:"amount"`

	// The transfer's other account.
	Counterpart string `json:"counterpart"`

	// Present if that account is in another ledger.
	CounterpartLedger string `json:"counterpart_ledger,omitempty"`

	// The settlement that covers this line. Absent until there is one.
	Settlement string `json:"settlement,omitempty"`

	// The settlement of this account that the line pays or returns. No settlement covers such a line.
	OfSettlement string `json:"of_settlement,omitempty"`

	CommittedAt time.Time `json:"committed_at"`

	EffectiveAt *time.Time `json:"effective_at"`

	// A business day. Such as 2026-03-31.
	EffectiveDate string `json:"effective_date,omitempty"`

	// The line's business day, in a statement by business day. Such as 2026-03-31.
	Date string `json:"date,omitempty"`

	// For a correction, the day that it corrects. Such as 2026-03-31.
	Concerns string `json:"concerns,omitempty"`

	Code string `json:"code"`

	Reference string `json:"reference"`

	// The name of the order's leg.
	Name string `json:"name,omitempty"`

	// What a transfer or a transaction did. `payment`, `capture`, `refund` and `refund_reversal` move money. A pending refund is a
	// `hold`, and its capture is a `refund`. A `refund_reversal` undoes a refund. A transaction has the first type in this list that
	// any of its legs has. One of: refund_reversal, refund, capture, payment, hold, adjustment, expiry, void, scheduled,
	// scheduled_void.
	Type string `json:"type,omitempty"`

	// The payment or hold that began a chain of captures, voids, adjustments and refunds.
	Original *Original `json:"original,omitempty"`

	// A whole number of minor units from 0 to 2^128-1.
	DebitsPosted *Amount `json:"debits_posted"`

	// A whole number of minor units from 0 to 2^128-1.
	CreditsPosted *Amount `json:"credits_posted"`

	Balance *Amount `json:"balance"`
}

// StatementPage is part of a response.
type StatementPage struct {
	Account string `json:"account"`

	// A currency or other asset as `CODE/scale`. The scale is the number of decimal places. Letter case matters.
	Asset string `json:"asset"`

	// No line will ever be added at or before this time.
	ClosedUntil *time.Time `json:"closed_until"`

	// In a read by business day, true if the days are closed, so that the result can never change.
	Final bool `json:"final,omitempty"`

	Data []StatementLine `json:"data"`

	HasMore bool `json:"has_more"`

	NextCursor string `json:"next_cursor"`
}

// StoredRecord is part of a response.
type StoredRecord struct {
	// Marks the result of a dry run. Nothing was changed.
	DryRun bool `json:"dry_run,omitempty"`

	Status string `json:"status"`
}

// SubjectKey is part of a response.
type SubjectKey struct {
	// Marks the result of a dry run. Nothing was changed.
	DryRun bool `json:"dry_run,omitempty"`

	Subject string `json:"subject"`

	// One of: active, forgetting, forgotten.
	Status string `json:"status"`

	// Nodes that may still have the key.
	WaitingFor []string `json:"waiting_for,omitempty"`
}

// SuggestedTransfer is part of a response.
// Post it as it is. Its id depends on the line, so it is booked only once.
type SuggestedTransfer struct {
	ID string `json:"id"`

	DebitAccount string `json:"debit_account"`

	CreditAccount string `json:"credit_account"`

	// A whole number of minor units from 0 to 2^128-1.
	Amount *Amount `json:"amount"`

	// Such as 2026-03-31.
	EffectiveDate string `json:"effective_date"`
}

// TableBytes is part of a response.
type TableBytes struct {
	// Bytes in sorted files.
	Rows int64 `json:"rows"`

	// Bytes in files of large values.
	Blobs int64 `json:"blobs"`
}

// TheirLine is part of a response.
type TheirLine struct {
	// The line number in the file.
	Line int64 `json:"line"`

	// The name to use in a decision, if it differs from the line number.
	Name string `json:"name,omitempty"`

	Text string `json:"text,omitempty"`

	// True if the line was carried over from an earlier statement.
	Carried bool `json:"carried,omitempty"`

	// True if that statement has expired, so that the line has no reference and no text.
	TextErased bool `json:"text_erased,omitempty"`

	Reference string `json:"reference"`

	// Such as 2026-03-31.
	Date string `json:"date"`

	// The side of the account in this ledger. One of: debit, credit.
	Side string `json:"side"`

	// A whole number of minor units from 0 to 2^128-1.
	Amount *Amount `json:"amount"`
}

// TokenRequest is part of a request.
// `scopes` and `ledgers` default to those of the caller.
type TokenRequest struct {
	// The token's lifetime. Defaults to 300.
	Seconds *int64 `json:"seconds,omitempty"`

	// Scopes and roles. `*` grants all.
	Scopes []string `json:"scopes,omitempty"`

	// Ledger ids, prefixes such as `shop-*`, or `*` for all ledgers.
	Ledgers []string `json:"ledgers,omitempty"`
}

// Totals is part of a response.
// Checksums for comparing shards and replicas, computed modulo 2^128. For exact sums, use the trial balance.
type Totals struct {
	// The other shard of a clearing account.
	Counterpart int64 `json:"counterpart,omitempty"`

	// A currency or other asset as `CODE/scale`. The scale is the number of decimal places. Letter case matters.
	Asset string `json:"asset"`

	// A whole number of minor units from 0 to 2^128-1.
	DebitsPosted *Amount `json:"debits_posted"`

	// A whole number of minor units from 0 to 2^128-1.
	CreditsPosted *Amount `json:"credits_posted"`

	// A whole number of minor units from 0 to 2^128-1.
	DebitsPending *Amount `json:"debits_pending"`

	// A whole number of minor units from 0 to 2^128-1.
	CreditsPending *Amount `json:"credits_pending"`
}

// Transaction is part of a response.
type Transaction struct {
	// The transaction's id. An expiry appears only in events, and has an id that clients cannot choose.
	ID string `json:"id"`

	// One of: posted, pending, voided, expired, refused, in_doubt, aborted, planned, executed, lapsed, cancelled.
	Status string `json:"status"`

	Refusal string `json:"refusal"`

	TransactionID string `json:"transaction_id"`

	// The ledger that owns the id.
	Ledger string `json:"ledger,omitempty"`

	CommittedAt *time.Time `json:"committed_at"`

	Shards []int64 `json:"shards"`

	// The id of the transfer that broke the rule.
	RefusedTransfer string `json:"refused_transfer"`

	Transfers []Transfer `json:"transfers"`

	// What a transfer or a transaction did. `payment`, `capture`, `refund` and `refund_reversal` move money. A pending refund is a
	// `hold`, and its capture is a `refund`. A `refund_reversal` undoes a refund. A transaction has the first type in this list that
	// any of its legs has. One of: refund_reversal, refund, capture, payment, hold, adjustment, expiry, void, scheduled,
	// scheduled_void.
	Type string `json:"type,omitempty"`

	// Who sent a capture, void, adjustment, refund, annotation, or a forced or approved transfer. For an approved request, `author`
	// is the maker and `approved_by` the checker. Other ledgers see neither.
	Author *Author `json:"author,omitempty"`

	// Who sent a capture, void, adjustment, refund, annotation, or a forced or approved transfer. For an approved request, `author`
	// is the maker and `approved_by` the checker. Other ledgers see neither.
	ApprovedBy *Author `json:"approved_by,omitempty"`

	// Present if all legs have the same.
	Reference string `json:"reference,omitempty"`

	// Present if all legs have the same.
	Code string `json:"code,omitempty"`

	// Present if all legs have the same.
	Metadata map[string]any `json:"metadata,omitempty"`

	// Present if you ask with `with_annotations`.
	Annotations map[string]any `json:"annotations,omitempty"`

	// The number of changes of the annotations so far. It is also their `ETag`.
	AnnotationsVersion int64 `json:"annotations_version,omitempty"`

	// The transaction that this one captures, voids, adjusts or refunds.
	Follows string `json:"follows,omitempty"`

	// What `only` can list. Present when you read an order with `customer`.
	ItemNames []string `json:"item_names,omitempty"`

	// One entry for each asset. Present when you read or list a transaction that moves or holds money.
	Totals []TransactionTotals `json:"totals,omitempty"`

	// Its captures, voids, adjustments and refunds, oldest first. Present when you read one transaction, unless it has more than
	// 10,000 or the ledger's index is being built.
	Related []RelatedTransaction `json:"related,omitempty"`

	// The details of a decline. Every retry returns the same details. They are stored for `refund_exceeds_payment`, `period_closed`,
	// `spending_limit_exceeded`, `day_is_over` and `dated_before_payment`, and for `already_reversed` after a partial refund. A
	// ledger with `search.refused` stores them for all declines. You see `limit` and `left` only with the scope `accounts:read`.
	RefusalFigures *DeclineDetails `json:"refusal_figures,omitempty"`

	// Marks the result of a dry run. Nothing was changed.
	DryRun bool `json:"dry_run,omitempty"`

	// Present in the result of a dry run if the request would wait for approval.
	ApprovalNeeded *ApprovalNeeded `json:"approval_needed,omitempty"`
}

// TransactionAnnotations is part of a response.
type TransactionAnnotations struct {
	TransactionID string `json:"transaction_id"`

	// The number of changes of the annotations so far. It is also their `ETag`.
	Version int64 `json:"version"`

	// Your own JSON object of up to 3,000 bytes, which can change after the booking.
	Annotations map[string]any `json:"annotations,omitempty"`

	// Who made the last change. Absent at version 0.
	Author *Author `json:"author,omitempty"`

	// Marks the result of a dry run. Nothing was changed.
	DryRun bool `json:"dry_run,omitempty"`
}

// TransactionCapture is part of a request.
type TransactionCapture struct {
	// The id of the new transfer. If you supply no id, the server generates one.
	ID string `json:"id,omitempty"`

	Code string `json:"code,omitempty"`

	Reference string `json:"reference,omitempty"`

	// Your own JSON object of up to 4 KiB. It is stored as you sent it.
	Metadata map[string]any `json:"metadata,omitempty"`

	EffectiveAt *time.Time `json:"effective_at,omitempty"`

	// The business day for accounting purposes. Cannot be combined with `effective_at`. Such as 2026-03-31.
	EffectiveDate string `json:"effective_date,omitempty"`

	// For a correction, the day that it corrects. That day can be closed. Such as 2026-03-31.
	Concerns string `json:"concerns,omitempty"`

	// The amount to capture. Defaults to everything that is held.
	Amount *Amount `json:"amount,omitempty"`

	// True (the default) releases the rest of the hold. False keeps it on hold, and requires `amount` and an id.
	Final *bool `json:"final,omitempty"`

	// Lets the amount exceed the hold. The excess is checked like a new payment.
	OverCapture *bool `json:"over_capture,omitempty"`

	// Skips balance and spending limits, but not frozen or closed accounts or a closed period. Requires the scope `transfers:force`,
	// and may need approval. In a batch, an item that needs approval is `invalid` with `approval_needed`.
	Force *bool `json:"force,omitempty"`

	// Like `force`, but also passes freezes and never counts as spending. Requires the scope `transfers:advice`, and so does
	// changing a hold that has it. A capture then needs an id and an amount, and also works on a hold that has ended.
	Advice *bool `json:"advice,omitempty"`

	// The amount for each leg, by transfer id or name. 0 skips that leg. In a capture, a share that is not listed follows its rule.
	// Cannot be combined with `amount`.
	Transfers map[string]*Amount `json:"transfers,omitempty"`

	// What the legs that `transfers` does not list get. Defaults to `all`. In an order with `customer`, omitting it means `none`.
	// One of: all, none.
	Others string `json:"others,omitempty"`

	// The items that the request acts on, in an order with `customer`. Their shares follow. Cannot be combined with `transfers`.
	Only []string `json:"only,omitempty"`
}

// TransactionPage is part of a response.
type TransactionPage struct {
	Data []Transaction `json:"data"`

	HasMore bool `json:"has_more"`

	NextCursor string `json:"next_cursor"`

	// If a search has more pages, it has examined everything newer than this time.
	SearchedTo *time.Time `json:"searched_to,omitempty"`
}

// TransactionRefund is part of a request.
type TransactionRefund struct {
	// The id of the new transfer. If you supply no id, the server generates one.
	ID string `json:"id,omitempty"`

	Code string `json:"code,omitempty"`

	Reference string `json:"reference,omitempty"`

	// Your own JSON object of up to 4 KiB. It is stored as you sent it.
	Metadata map[string]any `json:"metadata,omitempty"`

	EffectiveAt *time.Time `json:"effective_at,omitempty"`

	// The business day for accounting purposes. Cannot be combined with `effective_at`. Such as 2026-03-31.
	EffectiveDate string `json:"effective_date,omitempty"`

	// For a correction, the day that it corrects. That day can be closed. Such as 2026-03-31.
	Concerns string `json:"concerns,omitempty"`

	// The amount of a partial refund. Requires an id.
	Amount *Amount `json:"amount,omitempty"`

	// If true, refunds everything that is not yet refunded. Requires an id, and cannot be combined with `amount`. Defaults to false.
	Rest *bool `json:"rest,omitempty"`

	// Makes the refund a hold. Requires an id.
	Pending *bool `json:"pending,omitempty"`

	// Seconds until a pending refund expires.
	TimeoutSeconds *int64 `json:"timeout_seconds,omitempty"`

	// Skips balance and spending limits, but not frozen or closed accounts or a closed period. Requires the scope `transfers:force`,
	// and may need approval. In a batch, an item that needs approval is `invalid` with `approval_needed`.
	Force *bool `json:"force,omitempty"`

	// Like `force`, but also passes freezes and never counts as spending. Requires the scope `transfers:advice`, and so does
	// changing a hold that has it. A capture then needs an id and an amount, and also works on a hold that has ended.
	Advice *bool `json:"advice,omitempty"`

	// The amount for each leg, by transfer id or name. 0 skips that leg. In a capture, a share that is not listed follows its rule.
	// Cannot be combined with `amount`.
	Transfers map[string]*Amount `json:"transfers,omitempty"`

	// What the legs that `transfers` does not list get. Defaults to `all`. In an order with `customer`, omitting it means `none`.
	// One of: all, none.
	Others string `json:"others,omitempty"`

	// The items that the request acts on, in an order with `customer`. Their shares follow. Cannot be combined with `transfers`.
	Only []string `json:"only,omitempty"`

	// The names or ids of legs that are not refunded. The other legs pay the whole `amount`. Only an order with `customer` takes it
	// together with `transfers`.
	Keep []string `json:"keep,omitempty"`

	// By leg name or id, the account that pays the leg's part in place of its credit account. The account's class in the chart of
	// accounts must have `pays_refunds`. In a declared order, it replaces that credit account in every leg of the refund.
	PaidBy map[string]string `json:"paid_by,omitempty"`

	// Lets a chargeback exceed what is refundable. Requires `force`, and cannot be combined with `rest` or `pending`.
	OverRefund *bool `json:"over_refund,omitempty"`

	// Books the amounts in `transfers` without the order's share rules and guards, as after a restore. Requires the scope
	// `transfers:force`.
	Recorded *bool `json:"recorded,omitempty"`
}

// TransactionTotals is part of a response.
// Each amount is what the payers pay together, less what they receive, or 0 if that is negative. The payers are the accounts that
// paid more than they received when the transaction was created. Money that only passes through an account counts once. An
// account that receives money does not become a payer by paying shares of it, and `paid_by` does not change a refund's total.
type TransactionTotals struct {
	// A currency or other asset as `CODE/scale`. The scale is the number of decimal places. Letter case matters.
	Asset string `json:"asset"`

	// As it was created.
	Total *Amount `json:"total"`

	// The exact sum over many accounts, in integer minor units. It can be larger than 2^128-1.
	Held *Amount `json:"held"`

	// Includes legs that were never held.
	Captured *Amount `json:"captured"`

	// What the net payers have got back. Includes pending refunds.
	Refunded *Amount `json:"refunded"`

	// What the net payers can still get back.
	Refundable *Amount `json:"refundable"`
}

// Transfer is part of a response.
// If the request never reached a shard, or the id was cancelled, only the outcome is known. The transfer then has only `id`,
// `status`, `refusal`, `transaction_id`, `ledger`, `committed_at` and `shards`.
type Transfer struct {
	ID string `json:"id"`

	DebitAccount string `json:"debit_account,omitempty"`

	CreditAccount string `json:"credit_account,omitempty"`

	// The amount. If the request did not fix it (`up_to`, `settle`, or a full capture), this is the amount moved. 0 for a transfer
	// that moves nothing.
	Amount *Amount `json:"amount,omitempty"`

	// The asset in the request, or else that of the accounts. Null if the node could not read them in time.
	Asset string `json:"asset,omitempty"`

	Pending bool `json:"pending,omitempty"`

	TimeoutSeconds int64 `json:"timeout_seconds,omitempty"`

	EffectiveAt *time.Time `json:"effective_at,omitempty"`

	Code string `json:"code,omitempty"`

	Reference string `json:"reference,omitempty"`

	// Your own JSON object of up to 4 KiB. It is stored as you sent it.
	Metadata map[string]any `json:"metadata,omitempty"`

	// One of: exact, up_to, settle.
	AmountMode string `json:"amount_mode,omitempty"`

	// The cut-off of a settlement.
	Until *time.Time `json:"until,omitempty"`

	// A rolling reserve. The settlement withholds `rate` of the credits in the `days` before `until`, rounded down. Returned payouts
	// do not count.
	Reserve *Reserve `json:"reserve,omitempty"`

	// A whole number of minor units from 0 to 2^128-1.
	RecordedAmount *Amount `json:"recorded_amount,omitempty"`

	// A whole number of minor units from 0 to 2^128-1.
	MinAmount *Amount `json:"min_amount,omitempty"`

	// A share of what a settlement can pay after its reserve, which is deducted from the payout. If it is not 0, the settlement is a
	// transaction of two legs that are held as one: the payout `{id}~0`, and the leg `fee`. A void or a refund returns both, unless
	// the refund keeps `fee`.
	Fee *PayoutFee `json:"fee,omitempty"`

	// A whole number of minor units from 0 to 2^128-1.
	RecordedFee *Amount `json:"recorded_fee,omitempty"`

	// How the amount of a settlement was calculated. The amount is `brought_forward` + `credits` - `debits` - `reserved` - `fee` -
	// `carried_forward`. You see it only in the ledger of the settled account, and with the scope `accounts:read` or
	// `transfers:read`.
	Settlement *Settlement `json:"settlement,omitempty"`

	// The settlement that this capture, void or refund belongs to.
	OfSettlement string `json:"of_settlement,omitempty"`

	// One entry for each bound.
	Conditions []Condition `json:"conditions,omitempty"`

	DebitLedger string `json:"debit_ledger,omitempty"`

	CreditLedger string `json:"credit_ledger,omitempty"`

	// One of: posted, pending, voided, expired, refused, in_doubt, aborted, planned, executed, lapsed, cancelled.
	Status string `json:"status"`

	// The reason, if the transfer was declined.
	Refusal string `json:"refusal"`

	TransactionID string `json:"transaction_id"`

	// The ledger that owns the id.
	Ledger string `json:"ledger,omitempty"`

	CommittedAt *time.Time `json:"committed_at"`

	Shards []int64 `json:"shards"`

	// Absent for an ordinary payment. `post` is a capture, `reverse` is a refund, and `plan` is a scheduled transfer. One of: hold,
	// post, void, expire, reverse, plan, adjust.
	Kind string `json:"kind,omitempty"`

	// The transfer that this one captured, voided, adjusted or refunded. A hold that has it is a pending refund.
	Follows string `json:"follows,omitempty"`

	// The payment or hold that began a chain of captures, voids, adjustments and refunds.
	Original *Original `json:"original,omitempty"`

	// What a transfer or a transaction did. `payment`, `capture`, `refund` and `refund_reversal` move money. A pending refund is a
	// `hold`, and its capture is a `refund`. A `refund_reversal` undoes a refund. A transaction has the first type in this list that
	// any of its legs has. One of: refund_reversal, refund, capture, payment, hold, adjustment, expiry, void, scheduled,
	// scheduled_void.
	Type string `json:"type,omitempty"`

	// Who sent a capture, void, adjustment, refund, annotation, or a forced or approved transfer. For an approved request, `author`
	// is the maker and `approved_by` the checker. Other ledgers see neither.
	Author *Author `json:"author,omitempty"`

	// What this leg has moved. Present if its transaction is shown with `totals`.
	Captured *Amount `json:"captured,omitempty"`

	// How much of `captured` was refunded, including pending refunds and what other accounts paid. With `over_refund` it can be
	// more.
	Refunded *Amount `json:"refunded,omitempty"`

	// The name of the order's leg. Its captures, voids, adjustments and refunds have it too.
	Name string `json:"name,omitempty"`

	// True for a leg of a transaction that is held as one, and for what captures, voids or adjusts such a leg.
	HeldAsOne bool `json:"held_as_one,omitempty"`

	// Also true for an advice.
	Force bool `json:"force,omitempty"`

	Advice bool `json:"advice,omitempty"`

	// Who sent a capture, void, adjustment, refund, annotation, or a forced or approved transfer. For an approved request, `author`
	// is the maker and `approved_by` the checker. Other ledgers see neither.
	ApprovedBy *Author `json:"approved_by,omitempty"`

	OverCapture bool `json:"over_capture,omitempty"`

	OverRefund bool `json:"over_refund,omitempty"`

	// The account that would have paid this refund without `paid_by`. Also present on what captures, voids or undoes that refund.
	PaidFor string `json:"paid_for,omitempty"`

	// The ledger of `paid_for`, if it is another one.
	PaidForLedger string `json:"paid_for_ledger,omitempty"`

	// The account that would have received this refund without `paid_by`.
	ReceivedFor string `json:"received_for,omitempty"`

	// The ledger of `received_for`, if it is another one.
	ReceivedForLedger string `json:"received_for_ledger,omitempty"`

	// Present on the legs of an order with `customer`, and on what follows them. One of: pays, receives, none.
	Customer string `json:"customer,omitempty"`

	// A whole number of minor units from 0 to 2^128-1.
	MinBalance *Amount `json:"min_balance,omitempty"`

	// A whole number of minor units from 0 to 2^128-1.
	ExpectedAmount *Amount `json:"expected_amount,omitempty"`

	// When the hold expires. Present when you read a hold.
	ExpiresAt *time.Time `json:"expires_at,omitempty"`

	// The amount captured so far. Present when you read a hold.
	PostedAmount *Amount `json:"posted_amount,omitempty"`

	// The amount still held. Present when you read a hold.
	RemainingAmount *Amount `json:"remaining_amount,omitempty"`

	// The latest transfer that captured, adjusted, paid or voided this one, in full or in part. Present when you read a hold or
	// scheduled transfer.
	ResolvedBy string `json:"resolved_by,omitempty"`

	// The transfer that completed the refund. Present when you read a fully refunded transfer.
	ReversedBy string `json:"reversed_by,omitempty"`

	// The total refunded so far. Present on a payment with partial refunds, and in the response to a partial refund.
	RefundedAmount *Amount `json:"refunded_amount,omitempty"`

	// The amount of the payment that can still be refunded.
	RefundableAmount *Amount `json:"refundable_amount,omitempty"`

	// A business day. Such as 2026-03-31.
	EffectiveDate string `json:"effective_date,omitempty"`

	// A business day. Such as 2026-03-31.
	Concerns string `json:"concerns,omitempty"`

	NoticeSeconds int64 `json:"notice_seconds,omitempty"`

	// A business day. Such as 2026-03-31.
	ExecuteOn string `json:"execute_on,omitempty"`

	// A business day. Such as 2026-03-31.
	RetryUntil string `json:"retry_until,omitempty"`

	// The time of the first attempt. Present when you read a scheduled transfer.
	DueAt *time.Time `json:"due_at,omitempty"`

	// The number of a scheduled transfer's latest attempt. Attempt n is made in the nth hour from `due_at`.
	Tries int64 `json:"tries,omitempty"`

	// Why the last attempt was declined. Present when you read a scheduled transfer.
	LastRefusal string `json:"last_refusal,omitempty"`

	// The id of the scheduled transfer that created this payment.
	Plan string `json:"plan,omitempty"`

	// The id of the person that `personal` belongs to. The id itself can never be erased, so use a number and not a name.
	Subject string `json:"subject,omitempty"`

	// The encrypted form of `personal`, in base64url.
	PersonalSealed string `json:"personal_sealed,omitempty"`

	// Those of its transaction. Present if you ask with `with_annotations`.
	Annotations map[string]any `json:"annotations,omitempty"`

	// The number of changes of the annotations so far. It is also their `ETag`.
	AnnotationsVersion int64 `json:"annotations_version,omitempty"`

	// The details of a decline. Every retry returns the same details. They are stored for `refund_exceeds_payment`, `period_closed`,
	// `spending_limit_exceeded`, `day_is_over` and `dated_before_payment`, and for `already_reversed` after a partial refund. A
	// ledger with `search.refused` stores them for all declines. You see `limit` and `left` only with the scope `accounts:read`.
	RefusalFigures *DeclineDetails `json:"refusal_figures,omitempty"`

	// Marks the result of a dry run. Nothing was changed.
	DryRun bool `json:"dry_run,omitempty"`

	// Present in the result of a dry run if the request would wait for approval.
	ApprovalNeeded *ApprovalNeeded `json:"approval_needed,omitempty"`
}

// TransferCondition is part of a request.
// Selects transfers. A field must equal the given value.
type TransferCondition struct {
	// An `Amount`, or 0.
	Min *Amount `json:"min,omitempty"`

	// An `Amount`, or 0.
	Max *Amount `json:"max,omitempty"`

	// The side of the account in this ledger. One of: debit, credit.
	Side string `json:"side,omitempty"`

	Code string `json:"code,omitempty"`

	Metadata map[string]string `json:"metadata,omitempty"`
}

// TransferPage is part of a response.
type TransferPage struct {
	Data []Transfer `json:"data"`

	HasMore bool `json:"has_more"`

	NextCursor string `json:"next_cursor"`

	// If a search has more pages, it has examined everything newer than this time.
	SearchedTo *time.Time `json:"searched_to,omitempty"`
}

// TransferProof is part of a response.
type TransferProof struct {
	// The content of the leaf.
	Transfer TransferProofTransfer `json:"transfer"`

	LeafIndex int64 `json:"leaf_index"`

	// The hashes of a Merkle path, from the leaf to the root.
	Path []string `json:"path"`

	Head TreeHead `json:"head"`

	// The responding data centre's Ed25519 public key in PEM, or null if it has none. To verify signatures, get the key from the
	// operator and not from this response.
	PublicKey string `json:"public_key"`
}

// TransferProofTransfer is part of a response.
// The content of the leaf.
type TransferProofTransfer struct {
	Ledger string `json:"ledger"`

	TransactionID string `json:"transaction_id"`

	// The transfer's position in its transaction.
	Number int64 `json:"number"`

	DebitLedger string `json:"debit_ledger"`

	DebitAccount string `json:"debit_account"`

	CreditLedger string `json:"credit_ledger"`

	CreditAccount string `json:"credit_account"`

	// A currency or other asset as `CODE/scale`. The scale is the number of decimal places. Letter case matters.
	Asset string `json:"asset"`

	// A whole number of minor units from 0 to 2^128-1.
	Amount *Amount `json:"amount"`

	CommittedAt time.Time `json:"committed_at"`

	// SHA-256 in hexadecimal.
	TransactionDigest string `json:"transaction_digest"`
}

// TransferReconciliation is part of a response.
type TransferReconciliation struct {
	TransferID string `json:"transfer_id"`

	// One of: matched, explained, open, in_transit, not_compared.
	Status string `json:"status"`

	// True if it is matched or explained.
	Reconciled bool `json:"reconciled"`

	Rule string `json:"rule,omitempty"`

	There []TheirLine `json:"there"`
}

// TreeHead is part of a response.
type TreeHead struct {
	ClusterID string `json:"cluster_id"`

	// The data centre whose key signed the head.
	DataCentre string `json:"data_centre"`

	Shard int64 `json:"shard"`

	// The number of transfers in the tree.
	TreeSize int64 `json:"tree_size"`

	// SHA-256 in hexadecimal.
	Root string `json:"root"`

	// The index of the newest journal entry in the tree.
	LogIndex int64 `json:"log_index"`

	// The shard's time at that entry.
	Time time.Time `json:"time"`

	// The Ed25519 signature in hexadecimal, or null if the data centre has no signing key.
	Signature string `json:"signature"`

	// Every restore from a backup, oldest first. Absent if there was none. See `docs/reference/proof-formats.md`.
	Restores []TreeHeadRestoresItem `json:"restores,omitempty"`
}

// TreeHeadRestoresItem is part of a response.
type TreeHeadRestoresItem struct {
	Generation int64 `json:"generation"`

	// The index of the shard's last restored entry.
	LogIndex int64 `json:"log_index"`

	// The restore includes everything that was confirmed up to this time.
	CompleteUntil time.Time `json:"complete_until"`

	// A signature in the same format as that of the head.
	Signature string `json:"signature"`
}

// TreeHeads is part of a response.
type TreeHeads struct {
	Data []TreeHead `json:"data"`

	// The responding data centre's Ed25519 public key in PEM, or null if it has none. To verify signatures, get the key from the
	// operator and not from this response.
	PublicKey string `json:"public_key"`
}

// TrialBalance is part of a response.
type TrialBalance struct {
	Ledger string `json:"ledger"`

	At time.Time `json:"at"`

	// A business day. Such as 2026-03-31.
	On string `json:"on,omitempty"`

	// In a read by business day, true if the days are closed, so that the result can never change.
	Final bool `json:"final,omitempty"`

	Data []TrialBalanceItem `json:"data"`
}

// TrialBalanceAccounts is part of a response.
type TrialBalanceAccounts struct {
	Ledger string `json:"ledger"`

	At *time.Time `json:"at"`

	// A business day. Such as 2026-03-31.
	On string `json:"on,omitempty"`

	// In a read by business day, true if the days are closed, so that the result can never change.
	Final bool `json:"final,omitempty"`

	Data []TrialBalanceAccountsItem `json:"data"`

	HasMore bool `json:"has_more"`

	NextCursor string `json:"next_cursor"`
}

// TrialBalanceAccountsItem is part of a response.
type TrialBalanceAccountsItem struct {
	Account string `json:"account"`

	// A currency or other asset as `CODE/scale`. The scale is the number of decimal places. Letter case matters.
	Asset string `json:"asset"`

	// One of: debit, credit.
	NormalSide string `json:"normal_side"`

	// A whole number of minor units from 0 to 2^128-1.
	DebitsPosted *Amount `json:"debits_posted"`

	// A whole number of minor units from 0 to 2^128-1.
	CreditsPosted *Amount `json:"credits_posted"`

	Balance *Amount `json:"balance"`
}

// TrialBalanceItem is part of a response.
type TrialBalanceItem struct {
	// A currency or other asset as `CODE/scale`. The scale is the number of decimal places. Letter case matters.
	Asset string `json:"asset"`

	Accounts int64 `json:"accounts"`

	// The exact sum over many accounts, in integer minor units. It can be larger than 2^128-1.
	DebitsPosted *Amount `json:"debits_posted"`

	// The exact sum over many accounts, in integer minor units. It can be larger than 2^128-1.
	CreditsPosted *Amount `json:"credits_posted"`

	// The sum of debits minus credits, over the accounts that have more debits than credits.
	DebitBalances *Amount `json:"debit_balances"`

	// The exact sum over many accounts, in integer minor units. It can be larger than 2^128-1.
	CreditBalances *Amount `json:"credit_balances"`
}

// TrustedDisksItem is part of a response.
type TrustedDisksItem struct {
	Node string `json:"node"`

	Number int64 `json:"number"`

	// The number of the disk's last write at that time.
	Write int64 `json:"write"`

	At time.Time `json:"at"`
}

// TryTransfersRequest is part of a request.
type TryTransfersRequest struct {
	Transfers []NewTransfer `json:"transfers"`
}

// TryTransfersResult is part of a response.
type TryTransfersResult struct {
	Data []PostedItem `json:"data"`
}

// TypedEvent is part of a response.
// The fields depend on `type`.
type TypedEvent struct {
	// The event's id, made of its shard, journal index and position in that entry.
	ID string `json:"id"`

	// `payment` is an immediate transfer or a capture. `refund` includes the capture of a pending refund. `hold_released` is a void
	// or an expiry. A capture or an adjustment keeps its type if it also voids a leg. `refund_reversed` undoes a refund, and
	// `refund` selects it too. A transaction with both posted and held legs is a `payment`, unless your filter selects only its
	// holds. The `plan` types concern scheduled transfers. `refused` is a decline, and is emitted only if its details are stored
	// (see `RefusalFigures`).
	Type string `json:"type"`

	// The shard that emitted the event.
	Shard int64 `json:"shard"`

	At time.Time `json:"at"`

	Transaction *Transaction `json:"transaction,omitempty"`

	Account string `json:"account,omitempty"`

	// Present if that account is in another ledger.
	AccountLedger string `json:"account_ledger,omitempty"`

	Asset string `json:"asset,omitempty"`

	// A whole number of minor units from 0 to 2^128-1.
	Threshold *Amount `json:"threshold,omitempty"`

	Balance *Amount `json:"balance,omitempty"`

	TransactionID string `json:"transaction_id,omitempty"`

	TransferID string `json:"transfer_id,omitempty"`

	DebitAccount string `json:"debit_account,omitempty"`

	CreditAccount string `json:"credit_account,omitempty"`

	// Present if that account is in another ledger.
	DebitLedger string `json:"debit_ledger,omitempty"`

	// Present if that account is in another ledger.
	CreditLedger string `json:"credit_ledger,omitempty"`

	// A whole number of minor units from 0 to 2^128-1.
	Amount *Amount `json:"amount,omitempty"`

	ExpiresAt *time.Time `json:"expires_at,omitempty"`

	Refusal string `json:"refusal,omitempty"`

	// An accounting period. While it is `closing`, only its ledger and last day are known.
	Period *Period `json:"period,omitempty"`

	// An approval as it was when its event was emitted.
	Approval *ApprovalSummary `json:"approval,omitempty"`

	// Your own JSON object of up to 3,000 bytes, which can change after the booking.
	Annotations map[string]any `json:"annotations,omitempty"`

	// The number of changes of the annotations so far. It is also their `ETag`.
	AnnotationsVersion int64 `json:"annotations_version,omitempty"`

	// Who sent a capture, void, adjustment, refund, annotation, or a forced or approved transfer. For an approved request, `author`
	// is the maker and `approved_by` the checker. Other ledgers see neither.
	Author *Author `json:"author,omitempty"`

	// The ledger of the event. Only a webhook with `ledgers` includes it.
	Ledger string `json:"ledger,omitempty"`
}

// UnclearedAccounts is part of a response.
type UnclearedAccounts struct {
	Data []UnclearedAccountsItem `json:"data"`

	HasMore bool `json:"has_more"`

	NextCursor string `json:"next_cursor"`
}

// UnclearedAccountsItem is part of a response.
type UnclearedAccountsItem struct {
	Account string `json:"account"`

	// Segments that are separated by `:`. `*` matches one whole segment, and a final `` any number of them, also none. `user:1`
	// never matches `user:10`.
	Match string `json:"match"`

	// A currency or other asset as `CODE/scale`. The scale is the number of decimal places. Letter case matters.
	Asset string `json:"asset"`

	// On the normal side of the class's type.
	Balance *Amount `json:"balance"`

	// The commit time at which the balance last left zero.
	Since time.Time `json:"since"`

	AgeSeconds int64 `json:"age_seconds"`

	Overdue bool `json:"overdue"`
}

// VoidRequest is part of a request.
type VoidRequest struct {
	// The id of the new transfer. If you supply no id, the server generates one.
	ID string `json:"id,omitempty"`

	Code string `json:"code,omitempty"`

	Reference string `json:"reference,omitempty"`

	// Your own JSON object of up to 4 KiB. It is stored as you sent it.
	Metadata map[string]any `json:"metadata,omitempty"`
}

// Webhook is part of a response.
type Webhook struct {
	// Marks the result of a dry run. Nothing was changed.
	DryRun bool `json:"dry_run,omitempty"`

	ID string `json:"id"`

	Ledger string `json:"ledger"`

	// An HTTPS URL with a host name. `docs/guides/webhooks.md` lists the allowed destinations. The URL is stored in the journal, so
	// do not put a secret in it.
	URL string `json:"url"`

	Types []string `json:"types"`

	Account string `json:"account"`

	// Whether the webhook includes transactions that other ledgers own.
	CrossLedger bool `json:"cross_ledger,omitempty"`

	// Accounts whose events can be delivered out of order, such as a fee account.
	Unordered []string `json:"unordered"`

	// The maximum number of events in one message.
	MaxEvents int64 `json:"max_events"`

	// Seconds for which a rejected event delays later events of the same accounts.
	HoldForSeconds int64 `json:"hold_for_seconds"`

	// `gone` means that the receiver returned 410. `expired` means that events were removed before they were delivered. In both
	// cases, the webhook has ended. One of: active, paused, ended, gone, expired.
	Status string `json:"status"`

	CreatedAt time.Time `json:"created_at"`

	// The signing secret, `whsec_…`. Returned only on creation and rotation.
	Secret string `json:"secret,omitempty"`

	// Messages are also signed with the previous secret until this time.
	OldSecretUntil *time.Time `json:"old_secret_until"`

	// If the webhook has expired, events between `delivered_until` and this time may be missing.
	EventsGoneUntil *time.Time `json:"events_gone_until"`

	Delivery WebhookDelivery `json:"delivery"`

	// The ledgers whose events it delivers, if you named any.
	Ledgers []string `json:"ledgers,omitempty"`
}

// Format leaves out the fields, because one is a secret.
func (Webhook) Format(to fmt.State, _ rune) { fmt.Fprint(to, "Webhook{...}") }

// WebhookChange is part of a request.
// Omitted fields keep their values.
type WebhookChange struct {
	// An HTTPS URL with a host name. `docs/guides/webhooks.md` lists the allowed destinations. The URL is stored in the journal, so
	// do not put a secret in it.
	URL string `json:"url,omitempty"`

	// One of: active, paused.
	Status string `json:"status,omitempty"`

	// Accounts whose events can be delivered out of order, such as a fee account.
	Unordered []string `json:"unordered"`

	// The maximum number of events in one message.
	MaxEvents *int64 `json:"max_events,omitempty"`

	// Seconds for which a rejected event delays later events of the same accounts.
	HoldForSeconds *int64 `json:"hold_for_seconds,omitempty"`

	// NullFields names the JSON fields to send as null, which removes their values.
	NullFields []string `json:"-"`
}

// MarshalJSON implements json.Marshaler.
func (v WebhookChange) MarshalJSON() ([]byte, error) {
	type plain WebhookChange
	return marshalWithNulls(plain(v), v.NullFields)
}

// WebhookDelivery is part of a response.
type WebhookDelivery struct {
	// The node that delivers the webhook.
	Sender string `json:"sender"`

	// Every event up to this time was delivered or is a dead letter.
	DeliveredUntil *time.Time `json:"delivered_until"`

	DeadLetters int64 `json:"dead_letters"`

	// The last delivery error: an HTTP status such as `503`, or `not_allowed`, `no_address`, `connection`, `tls`, `timeout`, `busy`
	// or `other_door_key` (the node has a different signing secret).
	Trouble string `json:"trouble"`

	TroubleSince *time.Time `json:"trouble_since"`
}

// WebhookMessage is part of a response.
type WebhookMessage struct {
	Ledger string `json:"ledger"`

	Webhook string `json:"webhook"`

	// The events, in order. Empty only in a message with `restore`.
	Data []TypedEvent `json:"data"`

	// The ids of earlier events of these accounts that were not delivered.
	Skipped []string `json:"skipped"`

	// The cluster was restored from a backup. An event that you received earlier was undone if its id starts with `SHARD-ENTRY-`,
	// and `ENTRY` is greater than `last_entries[SHARD]`. This message precedes all events of the restored cluster.
	Restore *RestoreEvent `json:"restore,omitempty"`
}

// WebhookPage is part of a response.
type WebhookPage struct {
	Data []Webhook `json:"data"`

	HasMore bool `json:"has_more"`

	NextCursor string `json:"next_cursor"`
}

// ListLedgersParams has the query parameters of ListLedgers.
type ListLedgersParams struct {
	Limit int64 `query:"limit"`

	// For pagination, the `next_cursor` of the previous page.
	Cursor string `query:"cursor"`
}

// DeleteLedgerParams has the query parameters of DeleteLedger.
type DeleteLedgerParams struct {
	// Delete the ledger although something is open, or its net position is not zero.
	Force *bool `query:"force"`
}

// ListAccountsParams has the query parameters of ListAccounts.
type ListAccountsParams struct {
	// Returns only accounts whose id starts with this prefix.
	Prefix string `query:"prefix"`

	// Filters by a metadata field, as in `metadata[order]=77` or `metadata.order=77`. The field must be listed in the ledger's
	// `search`.
	Metadata map[string]string `query:"metadata"`

	// Returns only items that belong to this data subject.
	Subject string `query:"subject"`

	Limit int64 `query:"limit"`

	// For pagination, the `next_cursor` of the previous page.
	Cursor string `query:"cursor"`

	// `strong` reads an account as it was at one instant of the request, and may briefly delay payments on a busy one. `snapshot`
	// also shows every transfer that was acknowledged before the read began, and never delays a payment: use it for polling. `local`
	// reads the replica in this data centre, which may be behind. A read by business day (`on`, `from_date`, `until_date`) is always
	// a snapshot, and needs a majority. One of: strong, snapshot, local.
	Consistency string `query:"consistency"`
}

// ReadAccountParams has the query parameters of ReadAccount.
type ReadAccountParams struct {
	// `strong` reads an account as it was at one instant of the request, and may briefly delay payments on a busy one. `snapshot`
	// also shows every transfer that was acknowledged before the read began, and never delays a payment: use it for polling. `local`
	// reads the replica in this data centre, which may be behind. A read by business day (`on`, `from_date`, `until_date`) is always
	// a snapshot, and needs a majority. One of: strong, snapshot, local.
	Consistency string `query:"consistency"`
}

// ReadBalanceParams has the query parameters of ReadBalance.
type ReadBalanceParams struct {
	// A time that is not in the future. Defaults to now.
	At *time.Time `query:"at"`

	// A business day. Cannot be combined with `at`. Such as 2026-03-31.
	On string `query:"on"`

	// `strong` reads an account as it was at one instant of the request, and may briefly delay payments on a busy one. `snapshot`
	// also shows every transfer that was acknowledged before the read began, and never delays a payment: use it for polling. `local`
	// reads the replica in this data centre, which may be behind. A read by business day (`on`, `from_date`, `until_date`) is always
	// a snapshot, and needs a majority. One of: strong, snapshot, local.
	Consistency string `query:"consistency"`
}

// ListPostingsParams has the query parameters of ListPostings.
type ListPostingsParams struct {
	// Lists only the lines that this settlement of the account covers. Cannot be combined with times or dates.
	Settlement string `query:"settlement"`

	From *time.Time `query:"from"`

	Until *time.Time `query:"until"`

	// A business day. Cannot be combined with `at`. Such as 2026-03-31.
	On string `query:"on"`

	// The first business day to include. Such as 2026-03-31.
	FromDate string `query:"from_date"`

	// The last business day to include. Such as 2026-03-31.
	UntilDate string `query:"until_date"`

	// One of: oldest_first, newest_first.
	Order string `query:"order"`

	Limit int64 `query:"limit"`

	// For pagination, the `next_cursor` of the previous page.
	Cursor string `query:"cursor"`

	// `strong` reads an account as it was at one instant of the request, and may briefly delay payments on a busy one. `snapshot`
	// also shows every transfer that was acknowledged before the read began, and never delays a payment: use it for polling. `local`
	// reads the replica in this data centre, which may be behind. A read by business day (`on`, `from_date`, `until_date`) is always
	// a snapshot, and needs a majority. One of: strong, snapshot, local.
	Consistency string `query:"consistency"`
}

// ListAccountTotalsParams has the query parameters of ListAccountTotals.
type ListAccountTotalsParams struct {
	// The first business day to include. Such as 2026-03-31.
	FromDate string `query:"from_date"`

	// The last business day to include. Such as 2026-03-31.
	UntilDate string `query:"until_date"`

	// Which code counts if a capture or refund and its original payment both have one: its own (`code`), or the payment's
	// (`original_code`). If only one of them has a code, that one counts. With `code`, a transfer without a code takes that of the
	// capture or refund that it follows. One of: code, original_code.
	GroupBy string `query:"group_by"`

	// For pagination, the `next_cursor` of the previous page.
	Cursor string `query:"cursor"`
}

// ListHoldsParams has the query parameters of ListHolds.
type ListHoldsParams struct {
	Limit int64 `query:"limit"`

	// For pagination, the `next_cursor` of the previous page.
	Cursor string `query:"cursor"`

	// `strong` reads an account as it was at one instant of the request, and may briefly delay payments on a busy one. `snapshot`
	// also shows every transfer that was acknowledged before the read began, and never delays a payment: use it for polling. `local`
	// reads the replica in this data centre, which may be behind. A read by business day (`on`, `from_date`, `until_date`) is always
	// a snapshot, and needs a majority. One of: strong, snapshot, local.
	Consistency string `query:"consistency"`
}

// ListEventsParams has the query parameters of ListEvents.
type ListEventsParams struct {
	// For pagination, the `next_cursor` of the previous page.
	Cursor string `query:"cursor"`

	// A comma-separated list of `EventType` values. `all` means every type except `annotated` and those of approvals. By default,
	// you get every committed transaction except the creation and voiding of scheduled transfers.
	Types string `query:"types"`

	// Includes only events that involve this account.
	Account string `query:"account"`

	// `false` excludes transactions that other ledgers own. If you omit it, a new feed includes them and a cursor keeps its original
	// choice.
	CrossLedger *bool `query:"cross_ledger"`

	// Where to start if you send no cursor. One of: oldest, newest.
	Start string `query:"start"`

	Limit int64 `query:"limit"`

	// The maximum number of seconds to wait for an event.
	Wait int64 `query:"wait"`

	// `strong` reads an account as it was at one instant of the request, and may briefly delay payments on a busy one. `snapshot`
	// also shows every transfer that was acknowledged before the read began, and never delays a payment: use it for polling. `local`
	// reads the replica in this data centre, which may be behind. A read by business day (`on`, `from_date`, `until_date`) is always
	// a snapshot, and needs a majority. One of: strong, snapshot, local.
	Consistency string `query:"consistency"`
}

// ReadTrialBalanceParams has the query parameters of ReadTrialBalance.
type ReadTrialBalanceParams struct {
	// The time of the snapshot. It must not be in the future.
	At *time.Time `query:"at"`

	// A business day. Cannot be combined with `at`. Such as 2026-03-31.
	On string `query:"on"`

	// Sums only the accounts whose id starts with this prefix. Debits and credits can then differ.
	Prefix string `query:"prefix"`
}

// ListTrialBalanceAccountsParams has the query parameters of ListTrialBalanceAccounts.
type ListTrialBalanceAccountsParams struct {
	// A time that is not in the future. The default includes everything that was acknowledged before the first page.
	At *time.Time `query:"at"`

	// A business day. Cannot be combined with `at`. Such as 2026-03-31.
	On string `query:"on"`

	// Returns only accounts whose id starts with this prefix.
	Prefix string `query:"prefix"`

	Limit int64 `query:"limit"`

	// For pagination, the `next_cursor` of the previous page.
	Cursor string `query:"cursor"`
}

// ReadChartParams has the query parameters of ReadChart.
type ReadChartParams struct {
	// An earlier version. The default is the current one.
	Version *int64 `query:"version"`
}

// ReadBalancesParams has the query parameters of ReadBalances.
type ReadBalancesParams struct {
	// Sums only the accounts that match this pattern.
	Match string `query:"match"`

	// A number N returns a row for each distinct first N segments of the id. `class` returns a row for each class.
	GroupBy string `query:"group_by"`

	// Sums only the accounts that have no class.
	Unclassified *bool `query:"unclassified"`

	// Returns each of these accounts instead of sums. Repeat the parameter for up to 1,000 accounts.
	Account []string `query:"account"`

	// The time of the snapshot. It must not be in the future.
	At *time.Time `query:"at"`

	// A business day. Cannot be combined with `at`. Such as 2026-03-31.
	On string `query:"on"`

	Limit int64 `query:"limit"`

	// For pagination, the `next_cursor` of the previous page.
	Cursor string `query:"cursor"`
}

// ListUnclearedAccountsParams has the query parameters of ListUnclearedAccounts.
type ListUnclearedAccountsParams struct {
	// Lists only the accounts whose time is up.
	Overdue *bool `query:"overdue"`

	Limit int64 `query:"limit"`

	// For pagination, the `next_cursor` of the previous page.
	Cursor string `query:"cursor"`
}

// ReadBalanceSheetParams has the query parameters of ReadBalanceSheet.
type ReadBalanceSheetParams struct {
	// A business day. Such as 2026-03-31.
	On string `query:"on"`

	// Translates the report into this asset, at your rates. `data` then has one item. Each class is rounded once for each asset,
	// half away from zero.
	In string `query:"in"`

	// With `in`, the closing rate of an asset. Repeat the parameter for every other asset of the report. The ledger does not store
	// rates.
	Rate []string `query:"rate"`

	// With `in`, the rate of an asset for revenue and expenses. The default is its `rate`.
	AverageRate []string `query:"average_rate"`

	// With `in`, the rate of an asset for equity classes and `earlier_years`. The default is its `rate`.
	HistoricalRate []string `query:"historical_rate"`
}

// ReadIncomeStatementParams has the query parameters of ReadIncomeStatement.
type ReadIncomeStatementParams struct {
	// The first business day to include. Such as 2026-03-31.
	FromDate string `query:"from_date"`

	// The last business day to include. Such as 2026-03-31.
	UntilDate string `query:"until_date"`

	// Translates the report into this asset, at your rates. `data` then has one item. Each class is rounded once for each asset,
	// half away from zero.
	In string `query:"in"`

	// With `in`, the closing rate of an asset. Repeat the parameter for every other asset of the report. The ledger does not store
	// rates.
	Rate []string `query:"rate"`

	// With `in`, the rate of an asset for revenue and expenses. The default is its `rate`.
	AverageRate []string `query:"average_rate"`
}

// ListPeriodsParams has the query parameters of ListPeriods.
type ListPeriodsParams struct {
	Limit int64 `query:"limit"`

	// For pagination, the `next_cursor` of the previous page.
	Cursor string `query:"cursor"`
}

// ExportParams has the query parameters of Export.
type ExportParams struct {
	// One of: csv, ndjson, hledger, ledger, beancount, camt.053.
	Format string `query:"format,required"`

	// Exports only this account's transfers and balance.
	Account string `query:"account"`

	// Exports only transfers committed at or after this time.
	From *time.Time `query:"from"`

	// Exports only transfers committed at or before this time, which must not be in the future.
	Until *time.Time `query:"until"`

	// The first business day to include. Such as 2026-03-31.
	FromDate string `query:"from_date"`

	// The last business day to include. Such as 2026-03-31.
	UntilDate string `query:"until_date"`
}

// ListTransfersParams has the query parameters of ListTransfers.
type ListTransfersParams struct {
	// Adds the captures, voids, adjustments and refunds of each result at the end of its page, so a page can be longer than `limit`.
	// Each is listed once.
	Related *bool `query:"related"`

	// Matches the debit or the credit account. An unknown account returns 404.
	Account string `query:"account"`

	// One of: pending, posted, voided, expired, refused, planned, executed, lapsed.
	Status string `query:"status"`

	// Lists scheduled transfers instead of booked ones. The status `planned`, `executed` or `lapsed` implies it.
	Scheduled *bool `query:"scheduled"`

	Code string `query:"code"`

	Reference string `query:"reference"`

	// Filters by a metadata field, as in `metadata[order]=77` or `metadata.order=77`. The field must be listed in the ledger's
	// `search`.
	Metadata map[string]string `query:"metadata"`

	// Filters by the current value of an annotation, as in `annotations[invoice]=77` or `annotations.invoice=77`. It needs no
	// `search` setting, and implies `with_annotations`. The transaction that was annotated last comes first. `limit` counts
	// transactions, so a page can have more transfers.
	Annotations map[string]string `query:"annotations"`

	// Adds the current `annotations` and `annotations_version` of each booked transaction that this ledger owns. A leg shows those
	// of its transaction.
	WithAnnotations *bool `query:"with_annotations"`

	// Each word must match the start of a word in the reference. Case is ignored. Any character other than a letter or digit
	// separates words.
	ReferencePrefix string `query:"reference_prefix"`

	Amount *Amount `query:"amount"`

	// An inclusive bound, in minor units.
	AmountMin *Amount `query:"amount_min"`

	// An inclusive bound, in minor units.
	AmountMax *Amount `query:"amount_max"`

	// A business day. Cannot be combined with `at`. Such as 2026-03-31.
	On string `query:"on"`

	// The first business day to include. Such as 2026-03-31.
	FromDate string `query:"from_date"`

	// The last business day to include. Such as 2026-03-31.
	UntilDate string `query:"until_date"`

	// The id of a transfer that this ledger owns. Finds its captures, voids and refunds, and the payment of a scheduled transfer.
	// For a transfer that another ledger owns, ask that ledger.
	Follows string `query:"follows"`

	// Returns only items that belong to this data subject.
	Subject string `query:"subject"`

	Limit int64 `query:"limit"`

	// For pagination, the `next_cursor` of the previous page.
	Cursor string `query:"cursor"`
}

// ReadTransferParams has the query parameters of ReadTransfer.
type ReadTransferParams struct {
	// The token from the `Location` of a 202. With it, the read also drives the transaction to a final outcome.
	Recovery string `query:"recovery"`

	// Adds the current `annotations` and `annotations_version` of each booked transaction that this ledger owns. A leg shows those
	// of its transaction.
	WithAnnotations *bool `query:"with_annotations"`
}

// ListTransactionsParams has the query parameters of ListTransactions.
type ListTransactionsParams struct {
	// Adds the captures, voids, adjustments and refunds of each result at the end of its page, so a page can be longer than `limit`.
	// Each is listed once.
	Related *bool `query:"related"`

	// Matches the debit or the credit account. An unknown account returns 404.
	Account string `query:"account"`

	// One of: pending, posted, voided, expired, refused, planned, executed, lapsed.
	Status string `query:"status"`

	// Lists scheduled transfers instead of booked ones. The status `planned`, `executed` or `lapsed` implies it.
	Scheduled *bool `query:"scheduled"`

	Code string `query:"code"`

	Reference string `query:"reference"`

	// Filters by a metadata field, as in `metadata[order]=77` or `metadata.order=77`. The field must be listed in the ledger's
	// `search`.
	Metadata map[string]string `query:"metadata"`

	// Filters by the current value of an annotation, as in `annotations[invoice]=77` or `annotations.invoice=77`. It needs no
	// `search` setting, and implies `with_annotations`. The transaction that was annotated last comes first. `limit` counts
	// transactions, so a page can have more transfers.
	Annotations map[string]string `query:"annotations"`

	// Adds the current `annotations` and `annotations_version` of each booked transaction that this ledger owns. A leg shows those
	// of its transaction.
	WithAnnotations *bool `query:"with_annotations"`

	// Each word must match the start of a word in the reference. Case is ignored. Any character other than a letter or digit
	// separates words.
	ReferencePrefix string `query:"reference_prefix"`

	Amount *Amount `query:"amount"`

	// An inclusive bound, in minor units.
	AmountMin *Amount `query:"amount_min"`

	// An inclusive bound, in minor units.
	AmountMax *Amount `query:"amount_max"`

	// A business day. Cannot be combined with `at`. Such as 2026-03-31.
	On string `query:"on"`

	// The first business day to include. Such as 2026-03-31.
	FromDate string `query:"from_date"`

	// The last business day to include. Such as 2026-03-31.
	UntilDate string `query:"until_date"`

	// The id of a transfer that this ledger owns. Finds its captures, voids and refunds, and the payment of a scheduled transfer.
	// For a transfer that another ledger owns, ask that ledger.
	Follows string `query:"follows"`

	// Returns only items that belong to this data subject.
	Subject string `query:"subject"`

	Limit int64 `query:"limit"`

	// For pagination, the `next_cursor` of the previous page.
	Cursor string `query:"cursor"`
}

// ReadTransactionParams has the query parameters of ReadTransaction.
type ReadTransactionParams struct {
	// The token from the `Location` of a 202. With it, the read also drives the transaction to a final outcome.
	Recovery string `query:"recovery"`

	// Adds the current `annotations` and `annotations_version` of each booked transaction that this ledger owns. A leg shows those
	// of its transaction.
	WithAnnotations *bool `query:"with_annotations"`
}

// ReconcileFileParams has the query parameters of ReconcileFile.
type ReconcileFileParams struct {
	Account string `query:"account,required"`

	// Defaults to `main`.
	Ledger string `query:"ledger"`

	From *time.Time `query:"from"`

	Until *time.Time `query:"until"`

	// By how many days the dates of a match may differ. Without settings, it is 3.
	DaysApartMax *int64 `query:"days_apart_max"`

	// `opposite` if a credit on the statement is a debit of the account. Without settings, it is `same`. One of: same, opposite.
	Perspective string `query:"perspective"`

	// If true, open lines are not carried over from earlier statements or to later ones.
	Alone *bool `query:"alone"`

	// Mapping lines such as `amount = {Betrag}`. Anything that you omit is detected from the file.
	Mapping string `query:"mapping"`

	RetentionSeconds *int64 `query:"retention_seconds"`

	// By how much the amounts of a match may differ, in major units such as `0.05`.
	Tolerance string `query:"tolerance"`

	// A metadata field. Transfers with the same value are matched together, such as those of a payout.
	GroupBy string `query:"group_by"`

	// An open transfer is in transit, and not missing, until it is this many days old.
	TransitDays *int64 `query:"transit_days"`

	// If false, `mapping` replaces the mapping of the account's settings. Otherwise its lines are added to that.
	StoredMapping *bool `query:"stored_mapping"`

	// If true, a missing balance proof and other doubts are failed checks too.
	Strict *bool `query:"strict"`

	// The check `current` fails unless a closing balance reaches this day. Such as 2026-03-31.
	Through string `query:"through"`

	// The id of a reconciliation whose file this one corrects. That file is withdrawn.
	Replaces string `query:"replaces"`

	// For a dry run, reconciliation settings as JSON, which it uses instead of the stored ones.
	Settings string `query:"settings"`
}

// ReconcileLedgerFileParams has the query parameters of ReconcileLedgerFile.
type ReconcileLedgerFileParams struct {
	Account string `query:"account,required"`

	From *time.Time `query:"from"`

	Until *time.Time `query:"until"`

	// By how many days the dates of a match may differ. Without settings, it is 3.
	DaysApartMax *int64 `query:"days_apart_max"`

	// `opposite` if a credit on the statement is a debit of the account. Without settings, it is `same`. One of: same, opposite.
	Perspective string `query:"perspective"`

	// If true, open lines are not carried over from earlier statements or to later ones.
	Alone *bool `query:"alone"`

	// Mapping lines such as `amount = {Betrag}`. Anything that you omit is detected from the file.
	Mapping string `query:"mapping"`

	RetentionSeconds *int64 `query:"retention_seconds"`

	// By how much the amounts of a match may differ, in major units such as `0.05`.
	Tolerance string `query:"tolerance"`

	// A metadata field. Transfers with the same value are matched together, such as those of a payout.
	GroupBy string `query:"group_by"`

	// An open transfer is in transit, and not missing, until it is this many days old.
	TransitDays *int64 `query:"transit_days"`

	// If false, `mapping` replaces the mapping of the account's settings. Otherwise its lines are added to that.
	StoredMapping *bool `query:"stored_mapping"`

	// If true, a missing balance proof and other doubts are failed checks too.
	Strict *bool `query:"strict"`

	// The check `current` fails unless a closing balance reaches this day. Such as 2026-03-31.
	Through string `query:"through"`

	// The id of a reconciliation whose file this one corrects. That file is withdrawn.
	Replaces string `query:"replaces"`

	// For a dry run, reconciliation settings as JSON, which it uses instead of the stored ones.
	Settings string `query:"settings"`
}

// ListAccountReconciliationsParams has the query parameters of ListAccountReconciliations.
type ListAccountReconciliationsParams struct {
	Account string `query:"account,required"`

	Limit int64 `query:"limit"`

	// For pagination, the `next_cursor` of the previous page.
	Cursor string `query:"cursor"`
}

// ReadAccountReconciliationParams has the query parameters of ReadAccountReconciliation.
type ReadAccountReconciliationParams struct {
	// If true, a missing balance proof and other doubts are failed checks too.
	Strict *bool `query:"strict"`

	// The check `current` fails unless a closing balance reaches this day. Such as 2026-03-31.
	Through string `query:"through"`
}

// ReconcileAgainParams has the query parameters of ReconcileAgain.
type ReconcileAgainParams struct {
	// By how many days the dates of a match may differ. Without settings, it is 3.
	DaysApartMax *int64 `query:"days_apart_max"`

	// By how much the amounts of a match may differ, in major units such as `0.05`.
	Tolerance string `query:"tolerance"`

	// A metadata field. Transfers with the same value are matched together, such as those of a payout.
	GroupBy string `query:"group_by"`

	// An open transfer is in transit, and not missing, until it is this many days old.
	TransitDays *int64 `query:"transit_days"`

	// If true, a missing balance proof and other doubts are failed checks too.
	Strict *bool `query:"strict"`

	// The check `current` fails unless a closing balance reaches this day. Such as 2026-03-31.
	Through string `query:"through"`

	// For a dry run, reconciliation settings as JSON, which it uses instead of the stored ones.
	Settings string `query:"settings"`
}

// ReadTransferReconciliationParams has the query parameters of ReadTransferReconciliation.
type ReadTransferReconciliationParams struct {
	Account string `query:"account,required"`

	// The transfer's date. Needed only for a transfer that another ledger has posted to this account. Such as 2026-03-31.
	Date string `query:"date"`
}

// ListImportsParams has the query parameters of ListImports.
type ListImportsParams struct {
	Limit int64 `query:"limit"`

	// For pagination, the `next_cursor` of the previous page.
	Cursor string `query:"cursor"`
}

// PreviewImportParams has the query parameters of PreviewImport.
type PreviewImportParams struct {
	// The file name, for use in messages and in the rejects file.
	Name string `query:"name"`

	// Mapping lines such as `amount = {Betrag}`. Anything that you omit is detected from the file.
	Mapping string `query:"mapping"`

	// A built-in provider profile. Lines in `mapping` override it. Without it, a profile is recognised by the file's header. One of:
	// adyen, alipay, braintree, checkout, paypal, revolut, sparkasse, square, stripe, wechat, wise.
	Ready string `query:"ready"`

	// Accepts doubtful rows, and a file whose balances do not add up.
	TakeDoubtful *bool `query:"take_doubtful"`
}

// ListImportMarksParams has the query parameters of ListImportMarks.
type ListImportMarksParams struct {
	Limit int64 `query:"limit"`

	// For pagination, the `next_cursor` of the previous page.
	Cursor string `query:"cursor"`

	// Such as 2026-03-31.
	FirstDay string `query:"first_day"`

	// Such as 2026-03-31.
	LastDay string `query:"last_day"`
}

// ListMappingsParams has the query parameters of ListMappings.
type ListMappingsParams struct {
	Limit int64 `query:"limit"`

	// For pagination, the `next_cursor` of the previous page.
	Cursor string `query:"cursor"`
}

// ReadAuditStatusParams has the query parameters of ReadAuditStatus.
type ReadAuditStatusParams struct {
	// One journal index for each shard, separated by commas. `digests_at` has the digests at that index if the node still has them.
	Indexes string `query:"indexes"`
}

// ReadAuditJournalParams has the query parameters of ReadAuditJournal.
type ReadAuditJournalParams struct {
	// The index of the first entry to return.
	From *int64 `query:"from"`

	Limit int64 `query:"limit"`
}

// ReadAuditAccountsParams has the query parameters of ReadAuditAccounts.
type ReadAuditAccountsParams struct {
	// The ledger key of the last account on the previous page: the ledger, a zero byte, and the id.
	After string `query:"after"`

	Limit int64 `query:"limit"`
}

// ReadArchiveSegmentsParams has the query parameters of ReadArchiveSegments.
type ReadArchiveSegmentsParams struct {
	// Lists the segments that end after this journal entry.
	After *int64 `query:"after"`

	// Reads and checks each object. The page ends early if that takes half of the request's timeout.
	Verify *bool `query:"verify"`

	Limit int64 `query:"limit"`
}

// ReadAuditClassSumsParams has the query parameters of ReadAuditClassSums.
type ReadAuditClassSumsParams struct {
	// The ledger's name, as the journal has it.
	Ledger string `query:"ledger,required"`

	// Returns checksums of the sums by business day instead.
	ByDay *bool `query:"by_day"`

	// The data centre whose replica must respond.
	DataCentre string `query:"data_centre"`
}

// ReadAuditIndexesParams has the query parameters of ReadAuditIndexes.
type ReadAuditIndexesParams struct {
	// The last ledger of the previous page.
	After string `query:"after"`

	// The data centre whose replica must respond.
	DataCentre string `query:"data_centre"`
}

// ProbeAuditIndexParams has the query parameters of ProbeAuditIndex.
type ProbeAuditIndexParams struct {
	// The data centre whose replica must respond.
	DataCentre string `query:"data_centre"`
}

// ReadTreeHeadsParams has the query parameters of ReadTreeHeads.
type ReadTreeHeadsParams struct {
	// Returns only this shard's head.
	Shard *int64 `query:"shard"`
}

// ReadTreeConsistencyParams has the query parameters of ReadTreeConsistency.
type ReadTreeConsistencyParams struct {
	Shard int64 `query:"shard,required"`

	// The `tree_size` of the older head.
	From int64 `query:"from,required"`

	// The size of the newer tree. Defaults to that of the head in the response.
	To *int64 `query:"to"`
}

// ListKeysParams has the query parameters of ListKeys.
type ListKeysParams struct {
	Limit int64 `query:"limit"`

	// For pagination, the `next_cursor` of the previous page.
	Cursor string `query:"cursor"`
}

// ListBlockedTokensParams has the query parameters of ListBlockedTokens.
type ListBlockedTokensParams struct {
	Limit int64 `query:"limit"`

	// For pagination, the `next_cursor` of the previous page.
	Cursor string `query:"cursor"`
}

// ListWebhooksParams has the query parameters of ListWebhooks.
type ListWebhooksParams struct {
	Limit int64 `query:"limit"`

	// For pagination, the `next_cursor` of the previous page.
	Cursor string `query:"cursor"`
}

// ListDeadLettersParams has the query parameters of ListDeadLetters.
type ListDeadLettersParams struct {
	Limit int64 `query:"limit"`

	// For pagination, the `next_cursor` of the previous page.
	Cursor string `query:"cursor"`
}

// ListApprovalsParams has the query parameters of ListApprovals.
type ListApprovalsParams struct {
	// Returns only approvals with this status. One of: pending, approved, done, failed, declined, expired.
	Status string `query:"status"`

	Limit int64 `query:"limit"`

	// For pagination, the `next_cursor` of the previous page.
	Cursor string `query:"cursor"`
}

// ListAccessJournalParams has the query parameters of ListAccessJournal.
type ListAccessJournalParams struct {
	// The name of an API key, or `{issuer}/{sub}` for a JWT.
	Caller string `query:"caller"`

	// Returns only entries logged at or after this time.
	From *time.Time `query:"from"`

	// Returns only entries logged at or before this time.
	Until *time.Time `query:"until"`

	Limit int64 `query:"limit"`

	// For pagination, the `next_cursor` of the previous page.
	Cursor string `query:"cursor"`
}
