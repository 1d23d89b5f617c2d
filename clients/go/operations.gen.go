// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.

package paxledger

import (
	"context"
	"io"
)

var routeListLedgers = &route{method: "GET", path: "/v1/ledgers", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 3}

// ListLedgers calls GET /v1/ledgers. List ledgers. Requires the scope `ledgers:read`. Returns the ledgers that you have access
// to. `main` comes first, and the others are sorted by id.
func (c *Client) ListLedgers(ctx context.Context, params *ListLedgersParams, options ...Option) (*LedgerPage, error) {
	return callForStruct[LedgerPage](ctx, c, request{route: routeListLedgers, query: params, options: options})
}

// IterLedgers is like ListLedgers, but reads all pages.
func (c *Client) IterLedgers(ctx context.Context, params *ListLedgersParams, options ...Option) *Iterator[LedgerInfo] {
	return iterate[LedgerInfo](ctx, c, request{route: routeListLedgers, query: params, options: options})
}

var routeCreateLedger = &route{method: "POST", path: "/v1/ledgers", writes: true, identity: identityID, shape: shapeResource, accepts202: false, priority: 3}

// CreateLedger calls POST /v1/ledgers. Create a ledger. Requires the scope `ledgers:write`. A ledger is a permanent namespace for
// accounts and transactions. If the id exists, nothing changes: you get 200 if every field matches the original request, and 409
// otherwise. An id that your credential does not cover returns 403.
func (c *Client) CreateLedger(ctx context.Context, body CreateLedgerRequest, options ...Option) (*LedgerInfo, error) {
	return callForStruct[LedgerInfo](ctx, c, request{route: routeCreateLedger, body: body, options: options})
}

var routeReadLedger = &route{method: "GET", path: "/v1/ledgers/{ledger}", writes: false, identity: identityItself, shape: shapeResource, accepts202: false, priority: 2}

// ReadLedger calls GET /v1/ledgers/{ledger}. Get a ledger. Requires the scope `ledgers:read`, `access:write`, or any scope that
// writes to a ledger.
func (l *Ledger) ReadLedger(ctx context.Context, options ...Option) (*LedgerInfo, error) {
	return callForStruct[LedgerInfo](ctx, l.client, request{route: routeReadLedger, path: []any{l.name}, options: options})
}

var routeChangeLedger = &route{method: "PATCH", path: "/v1/ledgers/{ledger}", writes: true, identity: identityItself, shape: shapeResource, accepts202: false, priority: 3}

// ChangeLedger calls PATCH /v1/ledgers/{ledger}. Update a ledger's calendar and search rules. Requires the scope `ledgers:write`.
// Omitted fields keep their values. The request returns when every shard has the change. After a 202, repeat it.
func (l *Ledger) ChangeLedger(ctx context.Context, body LedgerChange, options ...Option) (*LedgerInfo, error) {
	return callForStruct[LedgerInfo](ctx, l.client, request{route: routeChangeLedger, path: []any{l.name}, body: body, options: options})
}

var routeDeleteLedger = &route{method: "DELETE", path: "/v1/ledgers/{ledger}", writes: true, identity: identityItself, shape: shapeObject, accepts202: false, priority: 3}

// DeleteLedger calls DELETE /v1/ledgers/{ledger}. Delete a ledger. Requires the scope `cluster:write` for all ledgers. The ledger
// must be `suspended`. Afterwards its routes return 410 `ledger_deleted`, its webhooks end, and API keys for only this ledger are
// revoked. For 30 days, you can undo the deletion by setting the status. Then the keys of its personal data are destroyed. Its
// entries stay in journals, archives and backups, and its id cannot be used again.
func (l *Ledger) DeleteLedger(ctx context.Context, params *DeleteLedgerParams, options ...Option) (*LedgerStatus, error) {
	return callForStruct[LedgerStatus](ctx, l.client, request{route: routeDeleteLedger, path: []any{l.name}, query: params, options: options})
}

var routeReadLedgerStatus = &route{method: "GET", path: "/v1/ledgers/{ledger}/status", writes: false, identity: identityItself, shape: shapeObject, accepts202: false, priority: -1}

// ReadLedgerStatus calls GET /v1/ledgers/{ledger}/status. Get the status of a ledger. Requires the scope `cluster:read` for all
// ledgers. It also works for a deleted ledger.
func (l *Ledger) ReadLedgerStatus(ctx context.Context, options ...Option) (*LedgerStatus, error) {
	return callForStruct[LedgerStatus](ctx, l.client, request{route: routeReadLedgerStatus, path: []any{l.name}, options: options})
}

var routeSetLedgerStatus = &route{method: "PUT", path: "/v1/ledgers/{ledger}/status", writes: true, identity: identityItself, shape: shapeObject, accepts202: false, priority: -1}

// SetLedgerStatus calls PUT /v1/ledgers/{ledger}/status. Suspend or resume a ledger, or undo its deletion. Requires the scope
// `cluster:write` for all ledgers. A suspended ledger rejects writes with 403 `ledger_suspended`, also those of other ledgers
// that have a leg in it, and pays no scheduled transfer. Reads, exports, webhooks, erasure and the cancellation of an id
// continue, and holds expire.
func (l *Ledger) SetLedgerStatus(ctx context.Context, body LedgerStatusChange, options ...Option) (*LedgerStatus, error) {
	return callForStruct[LedgerStatus](ctx, l.client, request{route: routeSetLedgerStatus, path: []any{l.name}, body: body, options: options})
}

var routeOpenAccount = &route{method: "POST", path: "/v1/ledgers/{ledger}/accounts", writes: true, identity: identityID, shape: shapeResource, accepts202: false, priority: 1}

// OpenAccount calls POST /v1/ledgers/{ledger}/accounts. Create an account. Requires the scope `accounts:open`. Repeating the
// request returns 200. The same id with different fields returns 409.
func (l *Ledger) OpenAccount(ctx context.Context, body NewAccount, options ...Option) (*AccountResult, error) {
	return callForStruct[AccountResult](ctx, l.client, request{route: routeOpenAccount, path: []any{l.name}, body: body, options: options})
}

var routeListAccounts = &route{method: "GET", path: "/v1/ledgers/{ledger}/accounts", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 3}

// ListAccounts calls GET /v1/ledgers/{ledger}/accounts. List accounts. Requires the scope `accounts:read`. Accounts are sorted by
// id. The cursor remembers the filter. With `metadata` or `subject`, the request is a search: results come newest first, and a
// page can be empty even if `has_more` is true.
func (l *Ledger) ListAccounts(ctx context.Context, params *ListAccountsParams, options ...Option) (*AccountPage, error) {
	return callForStruct[AccountPage](ctx, l.client, request{route: routeListAccounts, path: []any{l.name}, query: params, options: options})
}

// IterAccounts is like ListAccounts, but reads all pages.
func (l *Ledger) IterAccounts(ctx context.Context, params *ListAccountsParams, options ...Option) *Iterator[Account] {
	return iterate[Account](ctx, l.client, request{route: routeListAccounts, path: []any{l.name}, query: params, options: options})
}

var routeOpenAccounts = &route{method: "POST", path: "/v1/ledgers/{ledger}/accounts/batch", writes: true, identity: identityItself, shape: shapeList, accepts202: false, priority: 3}

// OpenAccounts calls POST /v1/ledgers/{ledger}/accounts/batch. Create accounts in a batch. Requires the scope `accounts:open`.
// Accepts up to 8,192 accounts and returns one result for each, in request order. A rejected or malformed item does not affect
// the others. It returns a result for each item. An in_doubt item may have taken effect: send it again with its id.
func (l *Ledger) OpenAccounts(ctx context.Context, accounts []NewAccount, options ...Option) ([]OpenedItem, error) {
	return runBatch[OpenedItem](ctx, l.client, request{route: routeOpenAccounts, path: []any{l.name}, options: options}, "accounts", accounts)
}

var routeReadAccount = &route{method: "GET", path: "/v1/ledgers/{ledger}/accounts/{account_id}", writes: false, identity: identityItself, shape: shapeResource, accepts202: false, priority: 2}

// ReadAccount calls GET /v1/ledgers/{ledger}/accounts/{account_id}. Get an account and its balances. Requires the scope
// `accounts:read`.
func (l *Ledger) ReadAccount(ctx context.Context, accountID string, params *ReadAccountParams, options ...Option) (*Account, error) {
	return callForStruct[Account](ctx, l.client, request{route: routeReadAccount, path: []any{l.name, accountID}, query: params, options: options})
}

var routeChangeAccount = &route{method: "PATCH", path: "/v1/ledgers/{ledger}/accounts/{account_id}", writes: true, identity: identityItself, shape: shapeResource, accepts202: false, priority: 1}

// ChangeAccount calls PATCH /v1/ledgers/{ledger}/accounts/{account_id}. Update, freeze or close an account. Requires the scope
// `accounts:correct`. The body is a merge patch (RFC 7396): omitted fields keep their values, `metadata` is merged field by
// field, and null removes a field. The request returns when the change is in effect.
func (l *Ledger) ChangeAccount(ctx context.Context, accountID string, body AccountChange, options ...Option) (*AccountResult, error) {
	return callForStruct[AccountResult](ctx, l.client, request{route: routeChangeAccount, path: []any{l.name, accountID}, body: body, options: options})
}

var routeReadBalance = &route{method: "GET", path: "/v1/ledgers/{ledger}/accounts/{account_id}/balance", writes: false, identity: identityItself, shape: shapeObject, accepts202: false, priority: 2}

// ReadBalance calls GET /v1/ledgers/{ledger}/accounts/{account_id}/balance. Get a current or historical balance. Requires the
// scope `accounts:read`. With `at`, returns the posted totals at that time. No later transfer can change them. Historical pending
// amounts are not stored. A `local` read can return the balances of an earlier time, which it gives in `at`.
func (l *Ledger) ReadBalance(ctx context.Context, accountID string, params *ReadBalanceParams, options ...Option) (*ReadBalanceResult, error) {
	return callForStruct[ReadBalanceResult](ctx, l.client, request{route: routeReadBalance, path: []any{l.name, accountID}, query: params, options: options})
}

var routeListPostings = &route{method: "GET", path: "/v1/ledgers/{ledger}/accounts/{account_id}/postings", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 3}

// ListPostings calls GET /v1/ledgers/{ledger}/accounts/{account_id}/postings. Get an account statement. Requires the scope
// `accounts:read`. Lines are sorted by `committed_at`, then by order of execution. `order` sets the direction. `from` and `until`
// filter by commit time and are inclusive. A strong read includes every transfer that was acknowledged before it.
func (l *Ledger) ListPostings(ctx context.Context, accountID string, params *ListPostingsParams, options ...Option) (*StatementPage, error) {
	return callForStruct[StatementPage](ctx, l.client, request{route: routeListPostings, path: []any{l.name, accountID}, query: params, options: options})
}

// IterPostings is like ListPostings, but reads all pages.
func (l *Ledger) IterPostings(ctx context.Context, accountID string, params *ListPostingsParams, options ...Option) *Iterator[StatementLine] {
	return iterate[StatementLine](ctx, l.client, request{route: routeListPostings, path: []any{l.name, accountID}, query: params, options: options})
}

var routeListAccountTotals = &route{method: "GET", path: "/v1/ledgers/{ledger}/accounts/{account_id}/totals", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 3}

// ListAccountTotals calls GET /v1/ledgers/{ledger}/accounts/{account_id}/totals. Get an account's totals by code. Requires the
// scope `accounts:read`. Sums the lines of the account's statement on a range of business days, with a row for each `code`. The
// default range is all days. Rows are sorted by code, and a page has at most 100. All pages are of one moment.
func (l *Ledger) ListAccountTotals(ctx context.Context, accountID string, params *ListAccountTotalsParams, options ...Option) (*AccountTotals, error) {
	return callForStruct[AccountTotals](ctx, l.client, request{route: routeListAccountTotals, path: []any{l.name, accountID}, query: params, options: options})
}

// IterAccountTotals is like ListAccountTotals, but reads all pages.
func (l *Ledger) IterAccountTotals(ctx context.Context, accountID string, params *ListAccountTotalsParams, options ...Option) *Iterator[CodeTotal] {
	return iterate[CodeTotal](ctx, l.client, request{route: routeListAccountTotals, path: []any{l.name, accountID}, query: params, options: options})
}

var routeListHolds = &route{method: "GET", path: "/v1/ledgers/{ledger}/accounts/{account_id}/holds", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 3}

// ListHolds calls GET /v1/ledgers/{ledger}/accounts/{account_id}/holds. List an account's open holds. Requires the scopes
// `accounts:read` and `transfers:read`. Each page shows the holds and the balances at one instant. Different pages show different
// instants. `consistency=local` is treated as `snapshot`.
func (l *Ledger) ListHolds(ctx context.Context, accountID string, params *ListHoldsParams, options ...Option) (*HoldPage, error) {
	return callForStruct[HoldPage](ctx, l.client, request{route: routeListHolds, path: []any{l.name, accountID}, query: params, options: options})
}

// IterHolds is like ListHolds, but reads all pages.
func (l *Ledger) IterHolds(ctx context.Context, accountID string, params *ListHoldsParams, options ...Option) *Iterator[HoldPageItem] {
	return iterate[HoldPageItem](ctx, l.client, request{route: routeListHolds, path: []any{l.name, accountID}, query: params, options: options})
}

var routeListEvents = &route{method: "GET", path: "/v1/ledgers/{ledger}/events", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 2}

// ListEvents calls GET /v1/ledgers/{ledger}/events. List or stream events. Requires the scope `events:read`. The feed contains
// every committed transaction once. Events of one shard are in journal order. Events of different shards are roughly in commit
// order. An event appears when its shard has finished the transaction, a few milliseconds after the client got its response.
func (l *Ledger) ListEvents(ctx context.Context, params *ListEventsParams, options ...Option) (*EventPage, error) {
	return callForStruct[EventPage](ctx, l.client, request{route: routeListEvents, path: []any{l.name}, query: params, options: options})
}

var routeReadTrialBalance = &route{method: "GET", path: "/v1/ledgers/{ledger}/trial-balance", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 4}

// ReadTrialBalance calls GET /v1/ledgers/{ledger}/trial-balance. Get the trial balance. Requires the scope `accounts:read`. Sums
// all accounts of the ledger in one snapshot across all shards. The snapshot is taken at `at`. By default, it includes everything
// that was acknowledged before the request. Debits equal credits, except for transfers to and from other ledgers.
func (l *Ledger) ReadTrialBalance(ctx context.Context, params *ReadTrialBalanceParams, options ...Option) (*TrialBalance, error) {
	return callForStruct[TrialBalance](ctx, l.client, request{route: routeReadTrialBalance, path: []any{l.name}, query: params, options: options})
}

var routeListTrialBalanceAccounts = &route{method: "GET", path: "/v1/ledgers/{ledger}/trial-balance/accounts", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 4}

// ListTrialBalanceAccounts calls GET /v1/ledgers/{ledger}/trial-balance/accounts. List the accounts of a trial balance. Requires
// the scope `accounts:read`. Returns the rows that make up the trial balance at the same `at`, sorted by id. The cursor remembers
// the time and the filter. Accounts created after that time are skipped, so a page can be short or empty even if `has_more` is
// true.
func (l *Ledger) ListTrialBalanceAccounts(ctx context.Context, params *ListTrialBalanceAccountsParams, options ...Option) (*TrialBalanceAccounts, error) {
	return callForStruct[TrialBalanceAccounts](ctx, l.client, request{route: routeListTrialBalanceAccounts, path: []any{l.name}, query: params, options: options})
}

// IterTrialBalanceAccounts is like ListTrialBalanceAccounts, but reads all pages.
func (l *Ledger) IterTrialBalanceAccounts(ctx context.Context, params *ListTrialBalanceAccountsParams, options ...Option) *Iterator[TrialBalanceAccountsItem] {
	return iterate[TrialBalanceAccountsItem](ctx, l.client, request{route: routeListTrialBalanceAccounts, path: []any{l.name}, query: params, options: options})
}

var routeReadChart = &route{method: "GET", path: "/v1/ledgers/{ledger}/chart", writes: false, identity: identityItself, shape: shapeObject, accepts202: false, priority: 3}

// ReadChart calls GET /v1/ledgers/{ledger}/chart. Get the chart of accounts. Requires the scope `ledgers:read`. Returns 404
// `chart_not_found` if the ledger has no chart, or not that version.
func (l *Ledger) ReadChart(ctx context.Context, params *ReadChartParams, options ...Option) (*Chart, error) {
	return callForStruct[Chart](ctx, l.client, request{route: routeReadChart, path: []any{l.name}, query: params, options: options})
}

var routeSetChart = &route{method: "PUT", path: "/v1/ledgers/{ledger}/chart", writes: true, identity: identityItself, shape: shapeObject, accepts202: false, priority: 3}

// SetChart calls PUT /v1/ledgers/{ledger}/chart. Set the chart of accounts. Requires the scope `ledgers:write`. Stores a new
// version, which classifies all accounts, past and future. If the chart is the same as the current one, you get 200 and no new
// version. `If-Match: "0"` requires that the ledger has no chart yet. A 202 means that the outcome is unknown: repeat the
// request.
func (l *Ledger) SetChart(ctx context.Context, body NewChart, options ...Option) (*Chart, error) {
	return callForStruct[Chart](ctx, l.client, request{route: routeSetChart, path: []any{l.name}, body: body, options: options})
}

var routeReadBalances = &route{method: "GET", path: "/v1/ledgers/{ledger}/balances", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 3}

// ReadBalances calls GET /v1/ledgers/{ledger}/balances. Sum a group of accounts. Requires the scope `accounts:read`. Returns
// totals for each asset, from one snapshot across all shards. The response's `at` is the time of that snapshot. By default, it
// includes everything that was acknowledged before the request.
func (l *Ledger) ReadBalances(ctx context.Context, params *ReadBalancesParams, options ...Option) (*GroupBalances, error) {
	return callForStruct[GroupBalances](ctx, l.client, request{route: routeReadBalances, path: []any{l.name}, query: params, options: options})
}

// IterBalances is like ReadBalances, but reads all pages.
func (l *Ledger) IterBalances(ctx context.Context, params *ReadBalancesParams, options ...Option) *Iterator[BalanceRow] {
	return iterate[BalanceRow](ctx, l.client, request{route: routeReadBalances, path: []any{l.name}, query: params, options: options})
}

var routeListUnclearedAccounts = &route{method: "GET", path: "/v1/ledgers/{ledger}/uncleared-accounts", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 3}

// ListUnclearedAccounts calls GET /v1/ledgers/{ledger}/uncleared-accounts. List the accounts that have not cleared. Requires the
// scope `accounts:read`. Lists the accounts of classes with `clears_within_hours` whose posted balance is not zero, sorted by id.
// A page can be short or empty even if `has_more` is true.
func (l *Ledger) ListUnclearedAccounts(ctx context.Context, params *ListUnclearedAccountsParams, options ...Option) (*UnclearedAccounts, error) {
	return callForStruct[UnclearedAccounts](ctx, l.client, request{route: routeListUnclearedAccounts, path: []any{l.name}, query: params, options: options})
}

// IterUnclearedAccounts is like ListUnclearedAccounts, but reads all pages.
func (l *Ledger) IterUnclearedAccounts(ctx context.Context, params *ListUnclearedAccountsParams, options ...Option) *Iterator[UnclearedAccountsItem] {
	return iterate[UnclearedAccountsItem](ctx, l.client, request{route: routeListUnclearedAccounts, path: []any{l.name}, query: params, options: options})
}

var routeReadBalanceSheet = &route{method: "GET", path: "/v1/ledgers/{ledger}/reports/balance-sheet", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 3}

// ReadBalanceSheet calls GET /v1/ledgers/{ledger}/reports/balance-sheet. Get the balance sheet. Requires the scope
// `accounts:read`. Shows the posted balances at the end of a business day, by the classes of the current chart. The default is
// today. `assets` equals `liabilities` + `equity` + `unclassified` + `other_ledgers`. Returns 404 `chart_not_found` if the ledger
// has no classes.
func (l *Ledger) ReadBalanceSheet(ctx context.Context, params *ReadBalanceSheetParams, options ...Option) (*BalanceSheet, error) {
	return callForStruct[BalanceSheet](ctx, l.client, request{route: routeReadBalanceSheet, path: []any{l.name}, query: params, options: options})
}

var routeReadIncomeStatement = &route{method: "GET", path: "/v1/ledgers/{ledger}/reports/income-statement", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 3}

// ReadIncomeStatement calls GET /v1/ledgers/{ledger}/reports/income-statement. Get the income statement. Requires the scope
// `accounts:read`. Shows the revenue and the expenses that were posted on a range of business days, by the classes of the current
// chart. The default range is from the beginning through today. Returns 404 `chart_not_found` if the ledger has no classes.
// Transfers with the chart's `closing_code` are left out, and so are their captures and refunds.
func (l *Ledger) ReadIncomeStatement(ctx context.Context, params *ReadIncomeStatementParams, options ...Option) (*IncomeStatement, error) {
	return callForStruct[IncomeStatement](ctx, l.client, request{route: routeReadIncomeStatement, path: []any{l.name}, query: params, options: options})
}

var routeListPeriods = &route{method: "GET", path: "/v1/ledgers/{ledger}/periods", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 3}

// ListPeriods calls GET /v1/ledgers/{ledger}/periods. List closed periods, newest first. Requires the scope `ledgers:read`.
func (l *Ledger) ListPeriods(ctx context.Context, params *ListPeriodsParams, options ...Option) (*PeriodPage, error) {
	return callForStruct[PeriodPage](ctx, l.client, request{route: routeListPeriods, path: []any{l.name}, query: params, options: options})
}

// IterPeriods is like ListPeriods, but reads all pages.
func (l *Ledger) IterPeriods(ctx context.Context, params *ListPeriodsParams, options ...Option) *Iterator[Period] {
	return iterate[Period](ctx, l.client, request{route: routeListPeriods, path: []any{l.name}, query: params, options: options})
}

var routeClosePeriod = &route{method: "POST", path: "/v1/ledgers/{ledger}/periods", writes: true, identity: identityHeader, shape: shapeObject, accepts202: true, priority: 3}

// ClosePeriod calls POST /v1/ledgers/{ledger}/periods. Close a period. Requires the scope `periods:close`. Permanently closes all
// days up to and including `through`. Transfers dated on those days are then declined with 422 `period_closed`. Transfers without
// a date are not affected.
func (l *Ledger) ClosePeriod(ctx context.Context, body ClosePeriodRequest, options ...Option) (*Period, error) {
	return callForStruct[Period](ctx, l.client, request{route: routeClosePeriod, path: []any{l.name}, body: body, options: options})
}

var routeReadPeriod = &route{method: "GET", path: "/v1/ledgers/{ledger}/periods/{period_id}", writes: false, identity: identityItself, shape: shapeObject, accepts202: false, priority: 3}

// ReadPeriod calls GET /v1/ledgers/{ledger}/periods/{period_id}. Get a period and its signature. Requires the scope
// `ledgers:read`. Returns 404 `period_not_found` if no period ends on that day.
func (l *Ledger) ReadPeriod(ctx context.Context, periodID string, options ...Option) (*Period, error) {
	return callForStruct[Period](ctx, l.client, request{route: routeReadPeriod, path: []any{l.name, periodID}, options: options})
}

var routeReadPeriodReport = &route{method: "GET", path: "/v1/ledgers/{ledger}/periods/{period_id}/report", writes: false, identity: identityItself, shape: shapeObject, accepts202: false, priority: 4}

// ReadPeriodReport calls GET /v1/ledgers/{ledger}/periods/{period_id}/report. Get the report of a closed period. Requires the
// scope `accounts:read`. Every data centre always returns the same bytes. Their SHA-256 is the period's `report_sha256`.
func (l *Ledger) ReadPeriodReport(ctx context.Context, periodID string, options ...Option) (*PeriodReport, error) {
	return callForStruct[PeriodReport](ctx, l.client, request{route: routeReadPeriodReport, path: []any{l.name, periodID}, options: options})
}

var routeReadAccountPersonal = &route{method: "GET", path: "/v1/ledgers/{ledger}/accounts/{account_id}/personal", writes: false, identity: identityItself, shape: shapeResource, accepts202: false, priority: 3}

// ReadAccountPersonal calls GET /v1/ledgers/{ledger}/accounts/{account_id}/personal. Get an account's personal data. Requires the
// scope `personal:read`. Returns the data decrypted. All other responses, events and exports contain it only in encrypted form.
func (l *Ledger) ReadAccountPersonal(ctx context.Context, accountID string, options ...Option) (*PersonalData, error) {
	return callForStruct[PersonalData](ctx, l.client, request{route: routeReadAccountPersonal, path: []any{l.name, accountID}, options: options})
}

var routeReadTransferPersonal = &route{method: "GET", path: "/v1/ledgers/{ledger}/transfers/{transfer_id}/personal", writes: false, identity: identityItself, shape: shapeResource, accepts202: false, priority: 3}

// ReadTransferPersonal calls GET /v1/ledgers/{ledger}/transfers/{transfer_id}/personal. Get a transfer's personal data. Requires
// the scope `personal:read`. Returns the data decrypted. All other responses, events and exports contain it only in encrypted
// form.
func (l *Ledger) ReadTransferPersonal(ctx context.Context, transferID string, options ...Option) (*PersonalData, error) {
	return callForStruct[PersonalData](ctx, l.client, request{route: routeReadTransferPersonal, path: []any{l.name, transferID}, options: options})
}

var routeReadSubjectKey = &route{method: "GET", path: "/v1/ledgers/{ledger}/subjects/{subject_id}/key", writes: false, identity: identityItself, shape: shapeObject, accepts202: false, priority: 3}

// ReadSubjectKey calls GET /v1/ledgers/{ledger}/subjects/{subject_id}/key. Get the status of a data subject's key. Requires the
// scope `personal:read`. Returns 404 `subject_not_found` if the subject has never had a key.
func (l *Ledger) ReadSubjectKey(ctx context.Context, subjectID string, options ...Option) (*SubjectKey, error) {
	return callForStruct[SubjectKey](ctx, l.client, request{route: routeReadSubjectKey, path: []any{l.name, subjectID}, options: options})
}

var routeEraseSubject = &route{method: "DELETE", path: "/v1/ledgers/{ledger}/subjects/{subject_id}/key", writes: true, identity: identityItself, shape: shapeObject, accepts202: true, priority: 3}

// EraseSubject calls DELETE /v1/ledgers/{ledger}/subjects/{subject_id}/key. Erase a subject's personal data. Requires the scope
// `personal:forget`. Permanently destroys the subject's encryption key, so that nobody can decrypt the data. Amounts, digests and
// proofs are unchanged. Returns 202 until every node has confirmed that its copy of the key is gone, and then 200. New personal
// data for the subject is rejected with 410 `subject_forgotten`.
func (l *Ledger) EraseSubject(ctx context.Context, subjectID string, options ...Option) (*SubjectKey, error) {
	return callForStruct[SubjectKey](ctx, l.client, request{route: routeEraseSubject, path: []any{l.name, subjectID}, options: options})
}

var routeExport = &route{method: "GET", path: "/v1/ledgers/{ledger}/export", writes: false, identity: identityItself, shape: shapeAny, accepts202: false, priority: 4}

// Export calls GET /v1/ledgers/{ledger}/export. Export a ledger or an account. Requires the scope `audit:read`. The export is
// streamed and can have any size. It is a snapshot at `until`, or by default at a time that includes everything acknowledged
// before the request. The `Consistency-Token` identifies that time. If the export fails partway, the server closes the connection
// before the end of the body.
func (l *Ledger) Export(ctx context.Context, destination io.Writer, params *ExportParams, options ...Option) error {
	return l.client.download(ctx, request{route: routeExport, path: []any{l.name}, sink: destination, query: params, options: options})
}

var routeListTransfers = &route{method: "GET", path: "/v1/ledgers/{ledger}/transfers", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 3}

// ListTransfers calls GET /v1/ledgers/{ledger}/transfers. List or search transfers. Requires the scope `transfers:read`. Results
// must match all filters. To read everything that is committed, use `/events`.
func (l *Ledger) ListTransfers(ctx context.Context, params *ListTransfersParams, options ...Option) (*TransferPage, error) {
	return callForStruct[TransferPage](ctx, l.client, request{route: routeListTransfers, path: []any{l.name}, query: params, options: options})
}

// IterTransfers is like ListTransfers, but reads all pages.
func (l *Ledger) IterTransfers(ctx context.Context, params *ListTransfersParams, options ...Option) *Iterator[Transfer] {
	return iterate[Transfer](ctx, l.client, request{route: routeListTransfers, path: []any{l.name}, query: params, options: options})
}

var routePostTransfer = &route{method: "POST", path: "/v1/ledgers/{ledger}/transfers", writes: true, identity: identityID, shape: shapeResource, accepts202: false, priority: 1}

// PostTransfer calls POST /v1/ledgers/{ledger}/transfers. Create a transfer, hold or scheduled transfer. Requires the scope
// `transfers:post`.
func (l *Ledger) PostTransfer(ctx context.Context, body NewTransfer, options ...Option) (*Transfer, error) {
	return callForStruct[Transfer](ctx, l.client, request{route: routePostTransfer, path: []any{l.name}, body: body, options: options})
}

var routePostTransfers = &route{method: "POST", path: "/v1/ledgers/{ledger}/transfers/batch", writes: true, identity: identityItself, shape: shapeList, accepts202: false, priority: 3}

// PostTransfers calls POST /v1/ledgers/{ledger}/transfers/batch. Create independent transfers in a batch. Requires the scope
// `transfers:post`. Accepts up to 8,192 transfers and returns one result for each, in request order. The transfers take effect in
// any order. If one depends on another, send it in a later request. It returns a result for each item. An in_doubt item may have
// taken effect: send it again with its id.
func (l *Ledger) PostTransfers(ctx context.Context, transfers []NewTransfer, options ...Option) ([]PostedItem, error) {
	return runBatch[PostedItem](ctx, l.client, request{route: routePostTransfers, path: []any{l.name}, options: options}, "transfers", transfers)
}

var routeReadTransfer = &route{method: "GET", path: "/v1/ledgers/{ledger}/transfers/{transfer_id}", writes: false, identity: identityItself, shape: shapeResource, accepts202: false, priority: 2}

// ReadTransfer calls GET /v1/ledgers/{ledger}/transfers/{transfer_id}. Get a transfer. Requires the scope `transfers:read`. A
// hold is `pending` until it becomes `posted`, `voided` or `expired`. `resolved_by` names the transfer that resolved it. A partly
// captured hold ends as `posted`. A fully refunded transfer stays `posted` and has `reversed_by`. A scheduled transfer is
// `planned` until it becomes `executed`, `voided` or `lapsed` (expired without payment).
func (l *Ledger) ReadTransfer(ctx context.Context, transferID string, params *ReadTransferParams, options ...Option) (*Transfer, error) {
	return callForStruct[Transfer](ctx, l.client, request{route: routeReadTransfer, path: []any{l.name, transferID}, query: params, options: options})
}

var routeCancelTransfer = &route{method: "POST", path: "/v1/ledgers/{ledger}/transfers/{transfer_id}/cancel", writes: true, identity: identityItself, shape: shapeResource, accepts202: false, priority: 1}

// CancelTransfer calls POST /v1/ledgers/{ledger}/transfers/{transfer_id}/cancel. Cancel a transfer whose outcome is unknown.
// Requires the scope `transfers:post` or `transfers:correct`. Check the `status` of the response. `cancelled` means that nothing
// was booked under this id and nothing ever will be. Any later request with the id returns 409 `idempotency_conflict`. Any other
// status means that the original request came first, and the cancellation changed nothing. To undo a booked transfer, void or
// refund it. Without `transfers:read`, the response has only the outcome.
func (l *Ledger) CancelTransfer(ctx context.Context, transferID string, options ...Option) (*Transfer, error) {
	return callForStruct[Transfer](ctx, l.client, request{route: routeCancelTransfer, path: []any{l.name, transferID}, body: struct{}{}, options: options})
}

var routeCaptureHold = &route{method: "POST", path: "/v1/ledgers/{ledger}/transfers/{transfer_id}/capture", writes: true, identity: identityID, shape: shapeResource, accepts202: false, priority: 0}

// CaptureHold calls POST /v1/ledgers/{ledger}/transfers/{transfer_id}/capture. Capture a hold. Requires the scope
// `transfers:post`. Moves the held money and returns the capture, which is a new transfer. Without a body, it captures everything
// that is held. With `amount`, it captures that amount and releases the rest. To keep the rest on hold, set `final` to false. You
// must then send an `id` or `Idempotency-Key`, so that a retry cannot capture twice.
func (l *Ledger) CaptureHold(ctx context.Context, transferID string, body HoldCapture, options ...Option) (*Transfer, error) {
	return callForStruct[Transfer](ctx, l.client, request{route: routeCaptureHold, path: []any{l.name, transferID}, body: body, options: options})
}

var routeVoidHold = &route{method: "POST", path: "/v1/ledgers/{ledger}/transfers/{transfer_id}/void", writes: true, identity: identityID, shape: shapeResource, accepts202: false, priority: 0}

// VoidHold calls POST /v1/ledgers/{ledger}/transfers/{transfer_id}/void. Void a hold or scheduled transfer. Requires the scope
// `transfers:post`. Makes the held money available again, even if an account is frozen. Repeating the void returns 200. If the
// hold was captured, you get 409 `already_resolved`.
func (l *Ledger) VoidHold(ctx context.Context, transferID string, body VoidRequest, options ...Option) (*Transfer, error) {
	return callForStruct[Transfer](ctx, l.client, request{route: routeVoidHold, path: []any{l.name, transferID}, body: body, options: options})
}

var routeAdjustHold = &route{method: "POST", path: "/v1/ledgers/{ledger}/transfers/{transfer_id}/adjust", writes: true, identity: identityID, shape: shapeResource, accepts202: false, priority: 1}

// AdjustHold calls POST /v1/ledgers/{ledger}/transfers/{transfer_id}/adjust. Change the amount or timeout of a hold. Requires the
// scope `transfers:post`. You must send an `id` or `Idempotency-Key`. An increase is checked like a new hold of the difference.
// If it is declined, the hold stays as it was. The response is the adjustment, which is a new transfer that moves no money.
func (l *Ledger) AdjustHold(ctx context.Context, transferID string, body HoldAdjustment, options ...Option) (*Transfer, error) {
	return callForStruct[Transfer](ctx, l.client, request{route: routeAdjustHold, path: []any{l.name, transferID}, body: body, options: options})
}

var routeResolveHolds = &route{method: "POST", path: "/v1/ledgers/{ledger}/holds/batch", writes: true, identity: identityItself, shape: shapeList, accepts202: false, priority: 3}

// ResolveHolds calls POST /v1/ledgers/{ledger}/holds/batch. Capture or void many holds. Requires the scope `transfers:post`.
// Accepts up to 8,192 items and returns one result for each, in request order. Each item has the effect of its own request to
// `capture` or `void`. The items take effect in any order. An item that is malformed, or whose hold does not exist, gets the
// status `invalid` and does not affect the others. It returns a result for each item. An in_doubt item may have taken effect:
// send it again with its id.
func (l *Ledger) ResolveHolds(ctx context.Context, holds []HoldItem, options ...Option) ([]PostedItem, error) {
	return runBatch[PostedItem](ctx, l.client, request{route: routeResolveHolds, path: []any{l.name}, options: options}, "holds", holds)
}

var routeRefundTransfer = &route{method: "POST", path: "/v1/ledgers/{ledger}/transfers/{transfer_id}/refund", writes: true, identity: identityID, shape: shapeResource, accepts202: false, priority: 1}

// RefundTransfer calls POST /v1/ledgers/{ledger}/transfers/{transfer_id}/refund. Refund a transfer. Requires the scope
// `transfers:correct`. By default, moves the whole amount from the credit account back to the debit account. The usual rules for
// transfers apply. Repeating the request returns 200. A different request for a full refund returns 409 `already_reversed`. You
// can refund only posted transfers (422 `not_posted`). To undo a hold, void it, or refund its capture.
func (l *Ledger) RefundTransfer(ctx context.Context, transferID string, body Refund, options ...Option) (*Transfer, error) {
	return callForStruct[Transfer](ctx, l.client, request{route: routeRefundTransfer, path: []any{l.name, transferID}, body: body, options: options})
}

var routeListTransactions = &route{method: "GET", path: "/v1/ledgers/{ledger}/transactions", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 3}

// ListTransactions calls GET /v1/ledgers/{ledger}/transactions. List or search transactions. Requires the scope `transfers:read`.
// Takes the filters of `GET /transfers`, and returns each transaction that has a matching transfer once, with its totals. `limit`
// counts the matching transfers, so a page can be shorter. A transaction that another ledger owns has no totals, and shows only
// the legs that touch this ledger.
func (l *Ledger) ListTransactions(ctx context.Context, params *ListTransactionsParams, options ...Option) (*TransactionPage, error) {
	return callForStruct[TransactionPage](ctx, l.client, request{route: routeListTransactions, path: []any{l.name}, query: params, options: options})
}

// IterTransactions is like ListTransactions, but reads all pages.
func (l *Ledger) IterTransactions(ctx context.Context, params *ListTransactionsParams, options ...Option) *Iterator[Transaction] {
	return iterate[Transaction](ctx, l.client, request{route: routeListTransactions, path: []any{l.name}, query: params, options: options})
}

var routePostTransaction = &route{method: "POST", path: "/v1/ledgers/{ledger}/transactions", writes: true, identity: identityID, shape: shapeResource, accepts202: false, priority: 1}

// PostTransaction calls POST /v1/ledgers/{ledger}/transactions. Create an atomic transaction. Requires the scope
// `transfers:post`. Books up to 1,000 transfers, either all or none. They are applied in order, and account limits are checked
// after each one. Their ids are `{transaction}~{n}`, counting from 0. If there is only one transfer, it has the transaction's id.
// The body can be up to 256 KiB.
func (l *Ledger) PostTransaction(ctx context.Context, body NewTransaction, options ...Option) (*Transaction, error) {
	return callForStruct[Transaction](ctx, l.client, request{route: routePostTransaction, path: []any{l.name}, body: body, options: options})
}

var routeReadTransaction = &route{method: "GET", path: "/v1/ledgers/{ledger}/transactions/{transaction_id}", writes: false, identity: identityItself, shape: shapeResource, accepts202: false, priority: 2}

// ReadTransaction calls GET /v1/ledgers/{ledger}/transactions/{transaction_id}. Get a transaction. Requires the scope
// `transfers:read`. The `status` is `pending` while any of its transfers is pending. If the transaction ends without posting
// anything, it is `expired` if all its holds expired, and `voided` otherwise. A 404 means "not yet". Use `cancel` to make sure
// that it is not booked later.
func (l *Ledger) ReadTransaction(ctx context.Context, transactionID string, params *ReadTransactionParams, options ...Option) (*Transaction, error) {
	return callForStruct[Transaction](ctx, l.client, request{route: routeReadTransaction, path: []any{l.name, transactionID}, query: params, options: options})
}

var routeReadAnnotations = &route{method: "GET", path: "/v1/ledgers/{ledger}/transactions/{transaction_id}/annotations", writes: false, identity: identityItself, shape: shapeObject, accepts202: false, priority: 2}

// ReadAnnotations calls GET /v1/ledgers/{ledger}/transactions/{transaction_id}/annotations. Get a transaction's annotations.
// Requires the scope `transfers:read`. Annotations are your own fields that, unlike `metadata`, can change after the booking. A
// transaction that was never annotated has an empty object and version 0. An id that is unknown, declined or cancelled returns
// 404.
func (l *Ledger) ReadAnnotations(ctx context.Context, transactionID string, options ...Option) (*TransactionAnnotations, error) {
	return callForStruct[TransactionAnnotations](ctx, l.client, request{route: routeReadAnnotations, path: []any{l.name, transactionID}, options: options})
}

var routeChangeAnnotations = &route{method: "PATCH", path: "/v1/ledgers/{ledger}/transactions/{transaction_id}/annotations", writes: true, identity: identityItself, shape: shapeObject, accepts202: false, priority: 3}

// ChangeAnnotations calls PATCH /v1/ledgers/{ledger}/transactions/{transaction_id}/annotations. Change a transaction's
// annotations. Requires the scope `transfers:annotate`. The body is a merge patch (RFC 7396): omitted fields keep their values,
// and null removes a field. Each change is recorded in the journal with its author, and emits an `annotated` event. It is allowed
// in a closed period. It changes no balance, report, `metadata` or proof. Earlier values stay in the journal unencrypted, so do
// not put personal data here.
func (l *Ledger) ChangeAnnotations(ctx context.Context, transactionID string, body AnnotationsChange, options ...Option) (*TransactionAnnotations, error) {
	return callForStruct[TransactionAnnotations](ctx, l.client, request{route: routeChangeAnnotations, path: []any{l.name, transactionID}, body: body, options: options})
}

var routeCancelTransaction = &route{method: "POST", path: "/v1/ledgers/{ledger}/transactions/{transaction_id}/cancel", writes: true, identity: identityItself, shape: shapeResource, accepts202: false, priority: 1}

// CancelTransaction calls POST /v1/ledgers/{ledger}/transactions/{transaction_id}/cancel. Cancel a transaction whose outcome is
// unknown. Requires the scope `transfers:post` or `transfers:correct`. Check the `status` of the response. `cancelled` means that
// nothing was booked under this id and nothing ever will be. Any later request with the id returns 409 `idempotency_conflict`.
// Any other status means that the original request came first, and the cancellation changed nothing. To undo a booked
// transaction, refund it. Without `transfers:read`, the response has only the outcome.
func (l *Ledger) CancelTransaction(ctx context.Context, transactionID string, options ...Option) (*Transaction, error) {
	return callForStruct[Transaction](ctx, l.client, request{route: routeCancelTransaction, path: []any{l.name, transactionID}, body: struct{}{}, options: options})
}

var routeCaptureTransaction = &route{method: "POST", path: "/v1/ledgers/{ledger}/transactions/{transaction_id}/capture", writes: true, identity: identityID, shape: shapeResource, accepts202: false, priority: 0}

// CaptureTransaction calls POST /v1/ledgers/{ledger}/transactions/{transaction_id}/capture. Capture a transaction. Requires the
// scope `transfers:post`. Captures the holds of a transaction, all or none, and returns the capture, which is a new transaction.
// Without a body, it captures everything that is held. `amount` is a part of the transaction's total, and scales every leg so
// that accounts that money only passes through stay at zero. `transfers` gives amounts by leg instead. The rest is released
// unless `final` is false.
func (l *Ledger) CaptureTransaction(ctx context.Context, transactionID string, body TransactionCapture, options ...Option) (*Transaction, error) {
	return callForStruct[Transaction](ctx, l.client, request{route: routeCaptureTransaction, path: []any{l.name, transactionID}, body: body, options: options})
}

var routeVoidTransaction = &route{method: "POST", path: "/v1/ledgers/{ledger}/transactions/{transaction_id}/void", writes: true, identity: identityID, shape: shapeResource, accepts202: false, priority: 0}

// VoidTransaction calls POST /v1/ledgers/{ledger}/transactions/{transaction_id}/void. Void a transaction. Requires the scope
// `transfers:post`. Releases everything that the transaction still holds. Repeating the void returns 200.
func (l *Ledger) VoidTransaction(ctx context.Context, transactionID string, body VoidRequest, options ...Option) (*Transaction, error) {
	return callForStruct[Transaction](ctx, l.client, request{route: routeVoidTransaction, path: []any{l.name, transactionID}, body: body, options: options})
}

var routeAdjustTransaction = &route{method: "POST", path: "/v1/ledgers/{ledger}/transactions/{transaction_id}/adjust", writes: true, identity: identityID, shape: shapeResource, accepts202: false, priority: 1}

// AdjustTransaction calls POST /v1/ledgers/{ledger}/transactions/{transaction_id}/adjust. Change the amount or timeout of a held
// transaction. Requires the scope `transfers:post`. You must send an `id` or `Idempotency-Key`. `amount` is the new held total.
// It scales every leg, or applies its `share` again. A leg that comes to 0 is released. An increase is checked like a new hold of
// the difference. If it is declined, the transaction stays as it was.
func (l *Ledger) AdjustTransaction(ctx context.Context, transactionID string, body HoldAdjustment, options ...Option) (*Transaction, error) {
	return callForStruct[Transaction](ctx, l.client, request{route: routeAdjustTransaction, path: []any{l.name, transactionID}, body: body, options: options})
}

var routeRefundTransaction = &route{method: "POST", path: "/v1/ledgers/{ledger}/transactions/{transaction_id}/refund", writes: true, identity: identityID, shape: shapeResource, accepts202: false, priority: 1}

// RefundTransaction calls POST /v1/ledgers/{ledger}/transactions/{transaction_id}/refund. Refund a transaction. Requires the
// scope `transfers:correct`. You must send an `id` or `Idempotency-Key`. All legs are refunded atomically, in reverse order. A
// leg that you leave out of `transfers` is refunded in full, unless `others` is `none`. If such a leg was already partly
// refunded, the whole request is declined, unless you send `rest`.
func (l *Ledger) RefundTransaction(ctx context.Context, transactionID string, body TransactionRefund, options ...Option) (*Transaction, error) {
	return callForStruct[Transaction](ctx, l.client, request{route: routeRefundTransaction, path: []any{l.name, transactionID}, body: body, options: options})
}

var routeListReconciliations = &route{method: "GET", path: "/v1/audit/reconciliations", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 4}

// ListReconciliations calls GET /v1/audit/reconciliations. List reconciliations. Requires the scope `audit:read`. Returns the
// newest 100 finished reconciliations and the jobs that the nodes have in memory. The list covers all data centres, newest first.
func (c *Client) ListReconciliations(ctx context.Context, options ...Option) (*ListReconciliationsResult, error) {
	return callForStruct[ListReconciliationsResult](ctx, c, request{route: routeListReconciliations, options: options})
}

var routeReconcile = &route{method: "POST", path: "/v1/audit/reconciliations", writes: true, identity: identityID, shape: shapeResource, accepts202: true, priority: 4}

// Reconcile calls POST /v1/audit/reconciliations. Reconcile an account against a CSV statement. Requires the scope `audit:run`.
// Starts a job on the node that receives the request. Poll the `Location` in any data centre until the status is `done` or
// `failed`. The cluster stores the result.
func (c *Client) Reconcile(ctx context.Context, body ReconciliationInput, options ...Option) (*Job, error) {
	return callForStruct[Job](ctx, c, request{route: routeReconcile, body: body, options: options})
}

var routeReadReconciliation = &route{method: "GET", path: "/v1/audit/reconciliations/{reconciliation_id}", writes: false, identity: identityItself, shape: shapeResource, accepts202: false, priority: 4}

// ReadReconciliation calls GET /v1/audit/reconciliations/{reconciliation_id}. Get a reconciliation. Requires the scope
// `audit:read`. Returns the job, with its result once it is done. With `Accept: text/csv` or `text/html`, returns the result in
// that format, or 503 if there is none yet. You also get 503 if no reachable node has the job but an unreachable node might.
// After its `expires_at`, you get 410 `reconciliation_expired`.
func (c *Client) ReadReconciliation(ctx context.Context, reconciliationID string, options ...Option) (*Reconciliation, error) {
	return callForStruct[Reconciliation](ctx, c, request{route: routeReadReconciliation, path: []any{reconciliationID}, options: options})
}

var routeDecideReconciliation = &route{method: "POST", path: "/v1/audit/reconciliations/{reconciliation_id}/decisions", writes: true, identity: identityNone, shape: shapeObject, accepts202: false, priority: 4}

// DecideReconciliation calls POST /v1/audit/reconciliations/{reconciliation_id}/decisions. Resolve open lines of a
// reconciliation. Requires the scope `audit:run`. The decisions are stored atomically. If one does not apply, for example because
// it was already made, you get 400 and none is stored. Decisions apply to every reconciliation of the account that contains these
// lines.
func (c *Client) DecideReconciliation(ctx context.Context, reconciliationID string, body Decisions, options ...Option) (*StoredRecord, error) {
	return callForStruct[StoredRecord](ctx, c, request{route: routeDecideReconciliation, path: []any{reconciliationID}, body: body, options: options})
}

var routeReconcileFile = &route{method: "POST", path: "/v1/audit/statements", writes: true, identity: identityHeader, shape: shapeResource, accepts202: true, priority: 4}

// ReconcileFile calls POST /v1/audit/statements. Reconcile a bank statement file. Requires the scope `audit:run`. Works like
// `POST /v1/audit/reconciliations`, but the body is the file: CSV, TSV, XLSX, camt.052, camt.053, camt.054, MT940, OFX or BAI2.
// It can be up to 64 MiB, with any `Content-Type`. The file joins the account's register, and the result has all open items. A
// parameter that you omit is taken from the account's reconciliation settings.
func (c *Client) ReconcileFile(ctx context.Context, file []byte, params *ReconcileFileParams, options ...Option) (*Job, error) {
	return callForStruct[Job](ctx, c, request{route: routeReconcileFile, upload: file, query: params, options: options})
}

var routeReconcileLedgerFile = &route{method: "POST", path: "/v1/ledgers/{ledger}/audit/statements", writes: true, identity: identityHeader, shape: shapeResource, accepts202: true, priority: 4}

// ReconcileLedgerFile calls POST /v1/ledgers/{ledger}/audit/statements. Reconcile a statement file in one ledger. Requires the
// scope `audit:run`. Works like `POST /v1/audit/statements`. A key that is limited to this ledger can use it.
func (l *Ledger) ReconcileLedgerFile(ctx context.Context, file []byte, params *ReconcileLedgerFileParams, options ...Option) (*Job, error) {
	return callForStruct[Job](ctx, l.client, request{route: routeReconcileLedgerFile, path: []any{l.name}, upload: file, query: params, options: options})
}

var routeListAccountReconciliations = &route{method: "GET", path: "/v1/ledgers/{ledger}/audit/reconciliations", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 4}

// ListAccountReconciliations calls GET /v1/ledgers/{ledger}/audit/reconciliations. List an account's reconciliations. Requires
// the scope `audit:read`. Returns the statements of the account's register. The first is the newest upload, whose result has all
// open items.
func (l *Ledger) ListAccountReconciliations(ctx context.Context, params *ListAccountReconciliationsParams, options ...Option) (*ReconciliationPage, error) {
	return callForStruct[ReconciliationPage](ctx, l.client, request{route: routeListAccountReconciliations, path: []any{l.name}, query: params, options: options})
}

// IterAccountReconciliations is like ListAccountReconciliations, but reads all pages.
func (l *Ledger) IterAccountReconciliations(ctx context.Context, params *ListAccountReconciliationsParams, options ...Option) *Iterator[ReconciliationSummary] {
	return iterate[ReconciliationSummary](ctx, l.client, request{route: routeListAccountReconciliations, path: []any{l.name}, query: params, options: options})
}

var routeReadLedgerReconciliation = &route{method: "GET", path: "/v1/ledgers/{ledger}/audit/reconciliations/{reconciliation_id}", writes: false, identity: identityItself, shape: shapeResource, accepts202: false, priority: 4}

// ReadLedgerReconciliation calls GET /v1/ledgers/{ledger}/audit/reconciliations/{reconciliation_id}. Get a ledger's
// reconciliation. Requires the scope `audit:read`. Works like `GET /v1/audit/reconciliations/{id}`.
func (l *Ledger) ReadLedgerReconciliation(ctx context.Context, reconciliationID string, options ...Option) (*Reconciliation, error) {
	return callForStruct[Reconciliation](ctx, l.client, request{route: routeReadLedgerReconciliation, path: []any{l.name, reconciliationID}, options: options})
}

var routeDecideInLedger = &route{method: "POST", path: "/v1/ledgers/{ledger}/audit/reconciliations/{reconciliation_id}/decisions", writes: true, identity: identityNone, shape: shapeObject, accepts202: false, priority: 4}

// DecideInLedger calls POST /v1/ledgers/{ledger}/audit/reconciliations/{reconciliation_id}/decisions. Resolve open lines of a
// ledger's reconciliation. Requires the scope `audit:run`. Works like `POST /v1/audit/reconciliations/{id}/decisions`.
func (l *Ledger) DecideInLedger(ctx context.Context, reconciliationID string, body Decisions, options ...Option) (*StoredRecord, error) {
	return callForStruct[StoredRecord](ctx, l.client, request{route: routeDecideInLedger, path: []any{l.name, reconciliationID}, body: body, options: options})
}

var routeReadAccountReconciliation = &route{method: "GET", path: "/v1/ledgers/{ledger}/accounts/{account_id}/reconciliation", writes: false, identity: identityItself, shape: shapeObject, accepts202: false, priority: 4}

// ReadAccountReconciliation calls GET /v1/ledgers/{ledger}/accounts/{account_id}/reconciliation. Check whether an account is
// reconciled. Requires the scope `audit:read`. Returns the account's newest result with all later decisions, but not with later
// transfers. Without parameters, it checks as the newest run did. You get 404 until a statement of the account has been
// reconciled.
func (l *Ledger) ReadAccountReconciliation(ctx context.Context, accountID string, params *ReadAccountReconciliationParams, options ...Option) (*ReconciliationResult, error) {
	return callForStruct[ReconciliationResult](ctx, l.client, request{route: routeReadAccountReconciliation, path: []any{l.name, accountID}, query: params, options: options})
}

var routeReconcileAgain = &route{method: "POST", path: "/v1/ledgers/{ledger}/accounts/{account_id}/reconciliation", writes: true, identity: identityHeader, shape: shapeResource, accepts202: true, priority: 4}

// ReconcileAgain calls POST /v1/ledgers/{ledger}/accounts/{account_id}/reconciliation. Reconcile an account's open items again.
// Requires the scope `audit:run`. Works like `POST /v1/audit/statements`, but without a file. Use it after you have booked
// missing transfers or changed the rules. A parameter that you omit is taken from the account's settings, or else from the newest
// run.
func (l *Ledger) ReconcileAgain(ctx context.Context, accountID string, params *ReconcileAgainParams, options ...Option) (*Job, error) {
	return callForStruct[Job](ctx, l.client, request{route: routeReconcileAgain, path: []any{l.name, accountID}, body: struct{}{}, query: params, options: options})
}

var routeReadReconciliationSettings = &route{method: "GET", path: "/v1/ledgers/{ledger}/accounts/{account_id}/reconciliation-settings", writes: false, identity: identityItself, shape: shapeObject, accepts202: false, priority: 4}

// ReadReconciliationSettings calls GET /v1/ledgers/{ledger}/accounts/{account_id}/reconciliation-settings. Get an account's
// reconciliation settings. Requires the scope `audit:read`. An account that never had settings has version 0.
func (l *Ledger) ReadReconciliationSettings(ctx context.Context, accountID string, options ...Option) (*ReconciliationSettings, error) {
	return callForStruct[ReconciliationSettings](ctx, l.client, request{route: routeReadReconciliationSettings, path: []any{l.name, accountID}, options: options})
}

var routeSetReconciliationSettings = &route{method: "PUT", path: "/v1/ledgers/{ledger}/accounts/{account_id}/reconciliation-settings", writes: true, identity: identityItself, shape: shapeObject, accepts202: false, priority: 3}

// SetReconciliationSettings calls PUT /v1/ledgers/{ledger}/accounts/{account_id}/reconciliation-settings. Set an account's
// reconciliation settings. Requires the scope `ledgers:write`. Replaces all settings with a new version, unless they are the
// same. Rules apply only to items that are open at the next run. A 202 means that the outcome is unknown: repeat the request. See
// `docs/guides/reconciliation.md`.
func (l *Ledger) SetReconciliationSettings(ctx context.Context, accountID string, body NewReconciliationSettings, options ...Option) (*ReconciliationSettings, error) {
	return callForStruct[ReconciliationSettings](ctx, l.client, request{route: routeSetReconciliationSettings, path: []any{l.name, accountID}, body: body, options: options})
}

var routeReadTransferReconciliation = &route{method: "GET", path: "/v1/ledgers/{ledger}/transfers/{transfer_id}/reconciliation", writes: false, identity: identityItself, shape: shapeObject, accepts202: false, priority: 4}

// ReadTransferReconciliation calls GET /v1/ledgers/{ledger}/transfers/{transfer_id}/reconciliation. Check whether a transfer is
// reconciled. Requires the scope `audit:read`. Returns the transfer's state in the register of `account`, with all decisions so
// far.
func (l *Ledger) ReadTransferReconciliation(ctx context.Context, transferID string, params *ReadTransferReconciliationParams, options ...Option) (*TransferReconciliation, error) {
	return callForStruct[TransferReconciliation](ctx, l.client, request{route: routeReadTransferReconciliation, path: []any{l.name, transferID}, query: params, options: options})
}

var routeTryTransfers = &route{method: "POST", path: "/v1/ledgers/{ledger}/trials/batch", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 3}

// TryTransfers calls POST /v1/ledgers/{ledger}/trials/batch. Dry-run a batch of transfers. Requires the scope `transfers:write`,
// or both `transfers:post` and `accounts:read`. Evaluates each of up to 8,192 transfers on its own, as `dry_run` does. Nothing is
// written.
func (l *Ledger) TryTransfers(ctx context.Context, body TryTransfersRequest, options ...Option) (*TryTransfersResult, error) {
	return callForStruct[TryTransfersResult](ctx, l.client, request{route: routeTryTransfers, path: []any{l.name}, body: body, options: options})
}

var routeListImports = &route{method: "GET", path: "/v1/ledgers/{ledger}/imports", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 3}

// ListImports calls GET /v1/ledgers/{ledger}/imports. List import reports, newest first. Requires the scope `transfers:read`.
func (l *Ledger) ListImports(ctx context.Context, params *ListImportsParams, options ...Option) (*RecordPage, error) {
	return callForStruct[RecordPage](ctx, l.client, request{route: routeListImports, path: []any{l.name}, query: params, options: options})
}

// IterImports is like ListImports, but reads all pages.
func (l *Ledger) IterImports(ctx context.Context, params *ListImportsParams, options ...Option) *Iterator[RecordPageItem] {
	return iterate[RecordPageItem](ctx, l.client, request{route: routeListImports, path: []any{l.name}, query: params, options: options})
}

var routeRecordImport = &route{method: "POST", path: "/v1/ledgers/{ledger}/imports", writes: true, identity: identityNone, shape: shapeObject, accepts202: false, priority: 3}

// RecordImport calls POST /v1/ledgers/{ledger}/imports. Store an import report. Requires the scope `transfers:post`. The record
// can be up to 2 MiB. If it equals the newest record, it is not stored again.
func (l *Ledger) RecordImport(ctx context.Context, body ImportRecord, options ...Option) (*StoredRecord, error) {
	return callForStruct[StoredRecord](ctx, l.client, request{route: routeRecordImport, path: []any{l.name}, body: body, options: options})
}

var routePreviewImport = &route{method: "POST", path: "/v1/ledgers/{ledger}/imports/preview", writes: false, identity: identityItself, shape: shapeObject, accepts202: false, priority: 3}

// PreviewImport calls POST /v1/ledgers/{ledger}/imports/preview. Preview a file import. Requires the scope `transfers:read`. The
// body is the file: CSV, TSV, XLSX, camt, MT940, OFX or BAI2. It can have up to 8 MiB and 20,000 rows, and any `Content-Type`.
// The server parses it as `ledgerctl import` does, and derives the same transfer ids. It writes nothing and does not check the
// transfers against the ledger. An unreadable file also returns 200, so check `status`. See `docs/guides/files.md` for the next
// steps.
func (l *Ledger) PreviewImport(ctx context.Context, file []byte, params *PreviewImportParams, options ...Option) (*ImportPreview, error) {
	return callForStruct[ImportPreview](ctx, l.client, request{route: routePreviewImport, path: []any{l.name}, upload: file, query: params, options: options})
}

var routeListImportMarks = &route{method: "GET", path: "/v1/ledgers/{ledger}/import-marks/{import_mark_id}", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 3}

// ListImportMarks calls GET /v1/ledgers/{ledger}/import-marks/{import_mark_id}. List the import marks of a source. Requires the
// scope `transfers:read`. Marks are fingerprints of imported rows. Returns the records that overlap the given days, newest first.
func (l *Ledger) ListImportMarks(ctx context.Context, importMarkID string, params *ListImportMarksParams, options ...Option) (*RecordPage, error) {
	return callForStruct[RecordPage](ctx, l.client, request{route: routeListImportMarks, path: []any{l.name, importMarkID}, query: params, options: options})
}

// IterImportMarks is like ListImportMarks, but reads all pages.
func (l *Ledger) IterImportMarks(ctx context.Context, importMarkID string, params *ListImportMarksParams, options ...Option) *Iterator[RecordPageItem] {
	return iterate[RecordPageItem](ctx, l.client, request{route: routeListImportMarks, path: []any{l.name, importMarkID}, query: params, options: options})
}

var routeRecordImportMarks = &route{method: "POST", path: "/v1/ledgers/{ledger}/import-marks/{import_mark_id}", writes: true, identity: identityNone, shape: shapeObject, accepts202: false, priority: 3}

// RecordImportMarks calls POST /v1/ledgers/{ledger}/import-marks/{import_mark_id}. Store import marks for a source. Requires the
// scope `transfers:post`. The record can be up to 2 MiB. If it equals the newest record, it is not stored again.
func (l *Ledger) RecordImportMarks(ctx context.Context, importMarkID string, body MarksRecord, options ...Option) (*StoredRecord, error) {
	return callForStruct[StoredRecord](ctx, l.client, request{route: routeRecordImportMarks, path: []any{l.name, importMarkID}, body: body, options: options})
}

var routeListMappings = &route{method: "GET", path: "/v1/mappings", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 3}

// ListMappings calls GET /v1/mappings. List shared mappings, newest first. Requires the scope `ledgers:read`. If several mappings
// have the same name, the newest one applies.
func (c *Client) ListMappings(ctx context.Context, params *ListMappingsParams, options ...Option) (*RecordPage, error) {
	return callForStruct[RecordPage](ctx, c, request{route: routeListMappings, query: params, options: options})
}

// IterMappings is like ListMappings, but reads all pages.
func (c *Client) IterMappings(ctx context.Context, params *ListMappingsParams, options ...Option) *Iterator[RecordPageItem] {
	return iterate[RecordPageItem](ctx, c, request{route: routeListMappings, query: params, options: options})
}

var routeSaveMapping = &route{method: "POST", path: "/v1/mappings", writes: true, identity: identityNone, shape: shapeObject, accepts202: false, priority: 3}

// SaveMapping calls POST /v1/mappings. Store a shared mapping. Requires the scope `ledgers:write`. The record can be up to 2 MiB.
// If it equals the newest record, it is not stored again.
func (c *Client) SaveMapping(ctx context.Context, body MappingRecord, options ...Option) (*StoredRecord, error) {
	return callForStruct[StoredRecord](ctx, c, request{route: routeSaveMapping, body: body, options: options})
}

var routeReadAuditStatus = &route{method: "GET", path: "/v1/audit/status", writes: false, identity: identityItself, shape: shapeObject, accepts202: false, priority: -1}

// ReadAuditStatus calls GET /v1/audit/status. Get the audit status of each shard. Requires the scope `audit:read`. Shows this
// data centre's replicas. At the same index, all replicas of a shard must have equal hashes and digests. Posted debits equal
// posted credits for each shard and asset.
func (c *Client) ReadAuditStatus(ctx context.Context, params *ReadAuditStatusParams, options ...Option) (*AuditStatus, error) {
	return callForStruct[AuditStatus](ctx, c, request{route: routeReadAuditStatus, query: params, options: options})
}

var routeListAuditReports = &route{method: "GET", path: "/v1/audit/reports", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 4}

// ListAuditReports calls GET /v1/audit/reports. List audit reports. Requires the scope `audit:read`. The list covers all data
// centres, newest first. Each node keeps its newest 100 reports, and its last full replay that passed.
func (c *Client) ListAuditReports(ctx context.Context, options ...Option) (*ListAuditReportsResult, error) {
	return callForStruct[ListAuditReportsResult](ctx, c, request{route: routeListAuditReports, options: options})
}

var routeRunAudit = &route{method: "POST", path: "/v1/audit/reports", writes: true, identity: identityHeader, shape: shapeResource, accepts202: true, priority: 4}

// RunAudit calls POST /v1/audit/reports. Start an audit. Requires the scope `audit:run`. Starts a job that audits what was added
// since the node's last report, and writes a new one. That report has `incremental`, and its `builds_on` names the previous
// passed report of this route. Poll the `Location` for progress. Returns 503 if the node has too little disk space. The
// `Idempotency-Key` becomes the job's id. Repeating the key in any data centre returns the same job, as long as the job's node is
// reachable and still has it.
func (c *Client) RunAudit(ctx context.Context, options ...Option) (*Job, error) {
	return callForStruct[Job](ctx, c, request{route: routeRunAudit, body: struct{}{}, options: options})
}

var routeReadAuditReport = &route{method: "GET", path: "/v1/audit/reports/{report_id}", writes: false, identity: identityItself, shape: shapeObject, accepts202: false, priority: 4}

// ReadAuditReport calls GET /v1/audit/reports/{report_id}. Get an audit report or job. Requires the scope `audit:read`. `Accept`
// selects the format of the report: JSON (`docs/audit-report.schema.json`), CSV or HTML. A report's id is the SHA-256 of its
// JSON. If the data centre that created it has a signing key, `Report-Signature` contains the signature of the id in hexadecimal.
// `docs/reference/proof-formats.md` defines the signed bytes. You get 503 if no reachable node has the report but an unreachable
// node might.
func (c *Client) ReadAuditReport(ctx context.Context, reportID string, options ...Option) (*AuditReport, error) {
	return callForStruct[AuditReport](ctx, c, request{route: routeReadAuditReport, path: []any{reportID}, options: options})
}

var routeListLedgerAuditReports = &route{method: "GET", path: "/v1/ledgers/{ledger}/audit/reports", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 4}

// ListLedgerAuditReports calls GET /v1/ledgers/{ledger}/audit/reports. List a ledger's audit reports. Requires the scope
// `audit:read`. Works like `GET /v1/audit/reports`, for the reports that were requested for this ledger.
func (l *Ledger) ListLedgerAuditReports(ctx context.Context, options ...Option) (*ListLedgerAuditReportsResult, error) {
	return callForStruct[ListLedgerAuditReportsResult](ctx, l.client, request{route: routeListLedgerAuditReports, path: []any{l.name}, options: options})
}

var routeRunLedgerAudit = &route{method: "POST", path: "/v1/ledgers/{ledger}/audit/reports", writes: true, identity: identityHeader, shape: shapeResource, accepts202: true, priority: 4}

// RunLedgerAudit calls POST /v1/ledgers/{ledger}/audit/reports. Start an audit of one ledger. Requires the scope `audit:run`.
// Works like `POST /v1/audit/reports`, but the report shows no account, amount or finding of another ledger. A key that is
// limited to this ledger can use it. Sandboxes have no audit reports (404).
func (l *Ledger) RunLedgerAudit(ctx context.Context, options ...Option) (*Job, error) {
	return callForStruct[Job](ctx, l.client, request{route: routeRunLedgerAudit, path: []any{l.name}, body: struct{}{}, options: options})
}

var routeReadLedgerAuditReport = &route{method: "GET", path: "/v1/ledgers/{ledger}/audit/reports/{report_id}", writes: false, identity: identityItself, shape: shapeObject, accepts202: false, priority: 4}

// ReadLedgerAuditReport calls GET /v1/ledgers/{ledger}/audit/reports/{report_id}. Get a ledger's audit report or job. Requires
// the scope `audit:read`. Works like `GET /v1/audit/reports/{id}`.
func (l *Ledger) ReadLedgerAuditReport(ctx context.Context, reportID string, options ...Option) (*AuditReport, error) {
	return callForStruct[AuditReport](ctx, l.client, request{route: routeReadLedgerAuditReport, path: []any{l.name, reportID}, options: options})
}

var routeReadJournalEnds = &route{method: "GET", path: "/v1/audit/journal", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: -1}

// ReadJournalEnds calls GET /v1/audit/journal. Get the last entry of each journal. Requires the scope `audit:read`. Returns the
// index of the last entry that each shard has applied, so that you need to read only the journals that have grown. A replica may
// be behind. A shard that does not respond within a second is left out.
func (c *Client) ReadJournalEnds(ctx context.Context, options ...Option) (*JournalEnds, error) {
	return callForStruct[JournalEnds](ctx, c, request{route: routeReadJournalEnds, options: options})
}

var routeReadAuditJournal = &route{method: "GET", path: "/v1/audit/journal/{shard}", writes: false, identity: identityItself, shape: shapeAny, accepts202: false, priority: -1}

// ReadAuditJournal calls GET /v1/audit/journal/{shard}. Read a shard's raw journal. Requires the scope `audit:read`. Returns a
// binary page (`docs/internals/formats.md#audit-pages`). It contains journal entries as they are hashed, the effect of each
// according to this data centre, and the digests at the last applied index. `ledgerctl audit run` uses these pages to recompute
// the totals.
func (c *Client) ReadAuditJournal(ctx context.Context, shard int64, params *ReadAuditJournalParams, options ...Option) ([]byte, error) {
	return callForValue[[]byte](ctx, c, request{route: routeReadAuditJournal, path: []any{shard}, query: params, options: options})
}

var routeReadAuditAccounts = &route{method: "GET", path: "/v1/audit/accounts/{shard}", writes: false, identity: identityItself, shape: shapeAny, accepts202: false, priority: 4}

// ReadAuditAccounts calls GET /v1/audit/accounts/{shard}. Read a shard's raw accounts. Requires the scope `audit:read`. Returns a
// binary page (`docs/internals/formats.md#audit-pages`). It contains the shard's accounts of all ledgers, including clearing
// accounts, sorted by ledger key. All accounts are as of the journal index given in the page.
func (c *Client) ReadAuditAccounts(ctx context.Context, shard int64, params *ReadAuditAccountsParams, options ...Option) ([]byte, error) {
	return callForValue[[]byte](ctx, c, request{route: routeReadAuditAccounts, path: []any{shard}, query: params, options: options})
}

var routeReadArchiveSegments = &route{method: "GET", path: "/v1/audit/archive/{shard}", writes: false, identity: identityItself, shape: shapeObject, accepts202: false, priority: 4}

// ReadArchiveSegments calls GET /v1/audit/archive/{shard}. List or verify a shard's archived segments. Requires the scope
// `audit:read`. Lists the objects of the archive that the shard uses, oldest first. `ledgerctl archive verify` calls this.
func (c *Client) ReadArchiveSegments(ctx context.Context, shard int64, params *ReadArchiveSegmentsParams, options ...Option) (*ArchiveSegments, error) {
	return callForStruct[ArchiveSegments](ctx, c, request{route: routeReadArchiveSegments, path: []any{shard}, query: params, options: options})
}

var routeReadAuditClassSums = &route{method: "GET", path: "/v1/audit/class-sums/{shard}", writes: false, identity: identityItself, shape: shapeAny, accepts202: false, priority: 4}

// ReadAuditClassSums calls GET /v1/audit/class-sums/{shard}. Read a shard's raw class sums. Requires the scope `audit:read`.
// Returns a binary page (`docs/internals/formats.md#audit-pages`). It contains this data centre's sums for each class of a
// ledger's chart, as of the journal index given in the page. The auditor compares them with its own.
func (c *Client) ReadAuditClassSums(ctx context.Context, shard int64, params *ReadAuditClassSumsParams, options ...Option) ([]byte, error) {
	return callForValue[[]byte](ctx, c, request{route: routeReadAuditClassSums, path: []any{shard}, query: params, options: options})
}

var routeReadAuditIndexes = &route{method: "GET", path: "/v1/audit/indexes/{shard}", writes: false, identity: identityItself, shape: shapeAny, accepts202: false, priority: 4}

// ReadAuditIndexes calls GET /v1/audit/indexes/{shard}. List a replica's indexes. Requires the scope `audit:read`. Returns a
// binary page (`docs/internals/formats.md#index-probes`). The replica first posts all transfers that were acknowledged before the
// request.
func (c *Client) ReadAuditIndexes(ctx context.Context, shard int64, params *ReadAuditIndexesParams, options ...Option) ([]byte, error) {
	return callForValue[[]byte](ctx, c, request{route: routeReadAuditIndexes, path: []any{shard}, query: params, options: options})
}

var routeProbeAuditIndex = &route{method: "POST", path: "/v1/audit/indexes/{shard}", writes: false, identity: identityItself, shape: shapeAny, accepts202: false, priority: 4}

// ProbeAuditIndex calls POST /v1/audit/indexes/{shard}. Read checksums of a replica's index. Requires the scope `audit:read`. The
// body names up to 1,000 ranges of an index (`docs/internals/formats.md#index-probes`). The auditor compares the checksums with
// its own. Nothing is changed.
func (c *Client) ProbeAuditIndex(ctx context.Context, shard int64, file []byte, params *ProbeAuditIndexParams, options ...Option) ([]byte, error) {
	return callForValue[[]byte](ctx, c, request{route: routeProbeAuditIndex, path: []any{shard}, upload: file, query: params, options: options})
}

var routeRebuildIndex = &route{method: "POST", path: "/v1/cluster/shards/{shard}/reindex", writes: true, identity: identityNone, shape: shapeObject, accepts202: false, priority: -1}

// RebuildIndex calls POST /v1/cluster/shards/{shard}/reindex. Rebuild a replica's index. Requires the scope `cluster:write`. The
// replica discards the index, and builds it again in the background. It copies the index `transfers` from another replica,
// together with the shard's state. Returns 404 if the replica has no such index.
func (c *Client) RebuildIndex(ctx context.Context, shard int64, body IndexRebuild, options ...Option) (*RebuildIndexResult, error) {
	return callForStruct[RebuildIndexResult](ctx, c, request{route: routeRebuildIndex, path: []any{shard}, body: body, options: options})
}

var routeRunFullAudit = &route{method: "POST", path: "/v1/audit/full-reports", writes: true, identity: identityHeader, shape: shapeResource, accepts202: true, priority: 4}

// RunFullAudit calls POST /v1/audit/full-reports. Start an audit from the first entry. Requires the scope `audit:run`. Works like
// `POST /v1/audit/reports`, but builds on no earlier report, and checks all of every index.
func (c *Client) RunFullAudit(ctx context.Context, options ...Option) (*Job, error) {
	return callForStruct[Job](ctx, c, request{route: routeRunFullAudit, body: struct{}{}, options: options})
}

var routeReadTreeHeads = &route{method: "GET", path: "/v1/audit/tree-heads", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 4}

// ReadTreeHeads calls GET /v1/audit/tree-heads. Get the signed tree heads. Requires the scope `audit:read`. Each shard has a
// Merkle tree (RFC 9162) of the transfers that debit its accounts. If you save a tree head, you can later get a proof that
// nothing before it has changed. `docs/reference/proof-formats.md` defines the exact bytes.
func (c *Client) ReadTreeHeads(ctx context.Context, params *ReadTreeHeadsParams, options ...Option) (*TreeHeads, error) {
	return callForStruct[TreeHeads](ctx, c, request{route: routeReadTreeHeads, query: params, options: options})
}

var routeReadTreeConsistency = &route{method: "GET", path: "/v1/audit/tree-heads/consistency", writes: false, identity: identityItself, shape: shapeObject, accepts202: false, priority: 4}

// ReadTreeConsistency calls GET /v1/audit/tree-heads/consistency. Get a consistency proof. Requires the scope `audit:read`.
// Proves that the tree has only grown: the tree of size `to` starts with the same transfers as the tree of size `from`.
func (c *Client) ReadTreeConsistency(ctx context.Context, params *ReadTreeConsistencyParams, options ...Option) (*ConsistencyProof, error) {
	return callForStruct[ConsistencyProof](ctx, c, request{route: routeReadTreeConsistency, query: params, options: options})
}

var routeReadTransferProof = &route{method: "GET", path: "/v1/audit/proofs/transfers/{ledger}/{transfer_id}", writes: false, identity: identityItself, shape: shapeObject, accepts202: false, priority: 4}

// ReadTransferProof calls GET /v1/audit/proofs/transfers/{ledger}/{transfer_id}. Get an inclusion proof for a transfer. Requires
// the scope `audit:read`. A proof is available as soon as the transfer is acknowledged. `ledgerctl audit proof verify` checks it
// offline. A hold posts nothing, so request the proof for its capture.
func (c *Client) ReadTransferProof(ctx context.Context, ledger string, transferID string, options ...Option) (*TransferProof, error) {
	return callForStruct[TransferProof](ctx, c, request{route: routeReadTransferProof, path: []any{ledger, transferID}, options: options})
}

var routeReadCluster = &route{method: "GET", path: "/v1/cluster", writes: false, identity: identityItself, shape: shapeObject, accepts202: false, priority: -1}

// ReadCluster calls GET /v1/cluster. Get the cluster status. Requires the scope `cluster:read`. Returns the cluster as the
// responding node sees it.
func (c *Client) ReadCluster(ctx context.Context, options ...Option) (*Cluster, error) {
	return callForStruct[Cluster](ctx, c, request{route: routeReadCluster, options: options})
}

var routeListNodes = &route{method: "GET", path: "/v1/cluster/nodes", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: -1}

// ListNodes calls GET /v1/cluster/nodes. List nodes. Requires the scope `cluster:read`. Removed nodes are not listed.
func (c *Client) ListNodes(ctx context.Context, options ...Option) (*ClusterNodes, error) {
	return callForStruct[ClusterNodes](ctx, c, request{route: routeListNodes, options: options})
}

var routePutNode = &route{method: "PUT", path: "/v1/cluster/nodes/{node_id}", writes: true, identity: identityRequest, shape: shapeObject, accepts202: false, priority: -1}

// PutNode calls PUT /v1/cluster/nodes/{node_id}. Add or update a node. Requires the scope `cluster:write`.
func (c *Client) PutNode(ctx context.Context, nodeID string, body NodeRequest, options ...Option) (*ClusterChange, error) {
	return callForStruct[ClusterChange](ctx, c, request{route: routePutNode, path: []any{nodeID}, body: body, options: options})
}

var routeReplaceNode = &route{method: "POST", path: "/v1/cluster/nodes/{node_id}/replace", writes: true, identity: identityRequest, shape: shapeObject, accepts202: false, priority: -1}

// ReplaceNode calls POST /v1/cluster/nodes/{node_id}/replace. Replace a node that lost its disk. Requires the scope
// `cluster:write`. Gives the node a new number, under which it copies its data from the other nodes. The old number is never
// reused. A retry with the same `request` or `Idempotency-Key` does not assign another number.
func (c *Client) ReplaceNode(ctx context.Context, nodeID string, body NodeReplacement, options ...Option) (*ClusterChange, error) {
	return callForStruct[ClusterChange](ctx, c, request{route: routeReplaceNode, path: []any{nodeID}, body: body, options: options})
}

var routeTrustDisk = &route{method: "POST", path: "/v1/cluster/nodes/{node_id}/trust-disk", writes: true, identity: identityNone, shape: shapeObject, accepts202: false, priority: -1}

// TrustDisk calls POST /v1/cluster/nodes/{node_id}/trust-disk. Declare that a node's disk is current. Requires the scope
// `cluster:write`. Use this if a node's machine has restarted while another node is permanently lost. The cluster then cannot
// tell whether the disk was restored from an older copy. If it was, confirmed payments can be lost. Send the request to the node
// itself. It returns 409 if the disk is known to be an older copy.
func (c *Client) TrustDisk(ctx context.Context, nodeID string, options ...Option) (*DiskTrust, error) {
	return callForStruct[DiskTrust](ctx, c, request{route: routeTrustDisk, path: []any{nodeID}, body: struct{}{}, options: options})
}

var routeAcceptClock = &route{method: "POST", path: "/v1/cluster/nodes/{node_id}/accept-clock", writes: true, identity: identityNone, shape: shapeObject, accepts202: false, priority: -1}

// AcceptClock calls POST /v1/cluster/nodes/{node_id}/accept-clock. Accept a step of a node's clock. Requires the scope
// `cluster:write`. A node does not follow a forward clock step of more than 500 ms unless another node confirms the new time. Use
// this request if the new time is right and no node can confirm it. The ledger's time cannot be set back afterwards: holds expire
// and scheduled transfers are paid up to the new time. Send the request to the node itself. Any other node returns 409. Nodes
// whose clocks show the same time then follow too.
func (c *Client) AcceptClock(ctx context.Context, nodeID string, options ...Option) (*AcceptedClock, error) {
	return callForStruct[AcceptedClock](ctx, c, request{route: routeAcceptClock, path: []any{nodeID}, body: struct{}{}, options: options})
}

var routeRepairArchiveSegment = &route{method: "PUT", path: "/v1/cluster/archive/{shard}", writes: true, identity: identityItself, shape: shapeObject, accepts202: false, priority: -1}

// RepairArchiveSegment calls PUT /v1/cluster/archive/{shard}. Replace a damaged object of the archive. Requires the scope
// `cluster:write`. If the segment's object can be read, nothing changes. Otherwise a node in another data centre checks the new
// object against the journal's hash chain, and the shard records it. `ledgerctl archive repair` calls this. It is safe to repeat.
func (c *Client) RepairArchiveSegment(ctx context.Context, shard int64, body SegmentRepair, options ...Option) (*RepairArchiveSegmentResult, error) {
	return callForStruct[RepairArchiveSegmentResult](ctx, c, request{route: routeRepairArchiveSegment, path: []any{shard}, body: body, options: options})
}

var routeSetFormatLevel = &route{method: "PUT", path: "/v1/cluster/format-level", writes: true, identity: identityRequest, shape: shapeObject, accepts202: false, priority: -1}

// SetFormatLevel calls PUT /v1/cluster/format-level. Finish an upgrade. Requires the scope `cluster:write`. Raises the format
// level, which determines what nodes store and send. Afterwards, no node can be rolled back to a release that lacks this level.
// Returns 409 if a node runs such a release, or has been silent for a minute and is not listed in `without`. Repeating the
// request changes nothing.
func (c *Client) SetFormatLevel(ctx context.Context, body FormatLevelRequest, options ...Option) (*ClusterChange, error) {
	return callForStruct[ClusterChange](ctx, c, request{route: routeSetFormatLevel, body: body, options: options})
}

var routePutShard = &route{method: "PUT", path: "/v1/cluster/shards/{shard}", writes: true, identity: identityRequest, shape: shapeObject, accepts202: false, priority: -1}

// PutShard calls PUT /v1/cluster/shards/{shard}. Pin or unpin a shard. Requires the scope `cluster:write`. A pin selects the node
// that holds the shard within its data centre. It applies while that node is active. Without a pin, the cluster chooses the node.
func (c *Client) PutShard(ctx context.Context, shard int64, body ShardRequest, options ...Option) (*ClusterChange, error) {
	return callForStruct[ClusterChange](ctx, c, request{route: routePutShard, path: []any{shard}, body: body, options: options})
}

var routePlanRebalance = &route{method: "GET", path: "/v1/cluster/rebalance", writes: false, identity: identityItself, shape: shapeObject, accepts202: false, priority: -1}

// PlanRebalance calls GET /v1/cluster/rebalance. Get the load and a rebalance plan. Requires the scope `cluster:read`. Returns
// the load of each node and shard, and the moves that would even it out. It changes nothing. Load is the number of commands in
// the last ten minutes. The request waits up to a second for nodes that do not respond.
func (c *Client) PlanRebalance(ctx context.Context, options ...Option) (*RebalancePlan, error) {
	return callForStruct[RebalancePlan](ctx, c, request{route: routePlanRebalance, options: options})
}

var routeStartRebalance = &route{method: "POST", path: "/v1/cluster/rebalance", writes: true, identity: identityRequest, shape: shapeObject, accepts202: false, priority: -1}

// StartRebalance calls POST /v1/cluster/rebalance. Start a rebalance. Requires the scope `cluster:write`. Queues the moves of a
// plan. The cluster makes them one at a time, and `GET /v1/cluster` shows the progress. A move has no effect if an operator has
// pinned its shard in that data centre. After a 503, the outcome is unknown. It is safe to repeat the request.
func (c *Client) StartRebalance(ctx context.Context, body RebalanceRequest, options ...Option) (*ClusterChange, error) {
	return callForStruct[ClusterChange](ctx, c, request{route: routeStartRebalance, body: body, options: options})
}

var routeListEndpoints = &route{method: "GET", path: "/v1/endpoints", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: -1}

// ListEndpoints calls GET /v1/endpoints. List API endpoints. Requires the scope `doors:read`, which every caller has. Every
// response has a `Doors-Version` header. Fetch this list again when that number increases. A node that is about to stop also
// sends `Door-Closing: true`.
func (c *Client) ListEndpoints(ctx context.Context, options ...Option) (*EndpointList, error) {
	return callForStruct[EndpointList](ctx, c, request{route: routeListEndpoints, options: options})
}

var routeListSettings = &route{method: "GET", path: "/v1/cluster/settings", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: -1}

// ListSettings calls GET /v1/cluster/settings. List cluster settings. Requires the scope `cluster:read`. `values` contains the
// values that were set explicitly. It excludes a rollout in progress.
func (c *Client) ListSettings(ctx context.Context, options ...Option) (*SettingList, error) {
	return callForStruct[SettingList](ctx, c, request{route: routeListSettings, options: options})
}

var routePutSetting = &route{method: "PUT", path: "/v1/cluster/settings/{setting_id}", writes: true, identity: identityRequest, shape: shapeObject, accepts202: false, priority: -1}

// PutSetting calls PUT /v1/cluster/settings/{setting_id}. Change a setting. Requires the scope `cluster:write`. The value is
// rolled out in steps, and is rolled back if payments get slower or fail more often. Only one rollout can run at a time (409).
// The special name `node.program` starts the canary check of the next node in an upgrade. Its value names the new program.
func (c *Client) PutSetting(ctx context.Context, settingID string, body SettingRequest, options ...Option) (*ClusterChange, error) {
	return callForStruct[ClusterChange](ctx, c, request{route: routePutSetting, path: []any{settingID}, body: body, options: options})
}

var routeListChanges = &route{method: "GET", path: "/v1/cluster/changes", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: -1}

// ListChanges calls GET /v1/cluster/changes. List setting changes. Requires the scope `cluster:read`. Returns the last 100
// changes, newest first, each with its author and outcome.
func (c *Client) ListChanges(ctx context.Context, options ...Option) (*SettingChangeList, error) {
	return callForStruct[SettingChangeList](ctx, c, request{route: routeListChanges, options: options})
}

var routeRollBackChange = &route{method: "POST", path: "/v1/cluster/changes/{change_id}/rollback", writes: true, identity: identityRequest, shape: shapeObject, accepts202: false, priority: -1}

// RollBackChange calls POST /v1/cluster/changes/{change_id}/rollback. Roll back a setting change. Requires the scope
// `cluster:write`. Restores the previous value immediately, and records that as a new change. Returns 409 if the setting has
// changed again since.
func (c *Client) RollBackChange(ctx context.Context, changeID string, body RollbackRequest, options ...Option) (*ClusterChange, error) {
	return callForStruct[ClusterChange](ctx, c, request{route: routeRollBackChange, path: []any{changeID}, body: body, options: options})
}

var routeReadNodeStatus = &route{method: "GET", path: "/v1/cluster/status", writes: false, identity: identityItself, shape: shapeObject, accepts202: false, priority: -1}

// ReadNodeStatus calls GET /v1/cluster/status. Get the health of this node. Requires the scope `cluster:read`. Unlike the audit
// status, the response contains no amounts and no accounts.
func (c *Client) ReadNodeStatus(ctx context.Context, options ...Option) (*NodeStatus, error) {
	return callForStruct[NodeStatus](ctx, c, request{route: routeReadNodeStatus, options: options})
}

var routeListAlerts = &route{method: "GET", path: "/v1/alerts", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: -1}

// ListAlerts calls GET /v1/alerts. List this node's active alerts. Requires the scope `metrics:read`. `docs/operating/runbook.md`
// says what to do about each alert.
func (c *Client) ListAlerts(ctx context.Context, options ...Option) (*AlertList, error) {
	return callForStruct[AlertList](ctx, c, request{route: routeListAlerts, options: options})
}

var routeReadMetricsHistory = &route{method: "GET", path: "/v1/metrics/history", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: -1}

// ReadMetricsHistory calls GET /v1/metrics/history. Get this node's metrics history. Requires the scope `metrics:read`. Returns
// one entry per minute for up to a day, oldest first. The history is lost when the node restarts.
func (c *Client) ReadMetricsHistory(ctx context.Context, options ...Option) (*MinuteList, error) {
	return callForStruct[MinuteList](ctx, c, request{route: routeReadMetricsHistory, options: options})
}

var routeListInDoubt = &route{method: "GET", path: "/v1/audit/in-doubt", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: -1}

// ListInDoubt calls GET /v1/audit/in-doubt. List overdue transactions. Requires the scope `audit:read`. Returns transactions that
// have reserved money on this node's shards and still have no outcome after their timeout. The list has at most 1,000, oldest
// first. A single-shard transaction reserves nothing and is not listed. Its client can read it by id.
func (c *Client) ListInDoubt(ctx context.Context, options ...Option) (*InDoubtList, error) {
	return callForStruct[InDoubtList](ctx, c, request{route: routeListInDoubt, options: options})
}

var routeListDrills = &route{method: "GET", path: "/v1/drills", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: -1}

// ListDrills calls GET /v1/drills. List chaos drills. Requires the scope `cluster:read`. Returns the last 32 drills, newest
// first.
func (c *Client) ListDrills(ctx context.Context, options ...Option) (*DrillList, error) {
	return callForStruct[DrillList](ctx, c, request{route: routeListDrills, options: options})
}

var routePostDrill = &route{method: "POST", path: "/v1/drills", writes: true, identity: identityRequest, shape: shapeObject, accepts202: false, priority: -1}

// PostDrill calls POST /v1/drills. Record the result of a chaos drill. Requires the scope `cluster:write`.
func (c *Client) PostDrill(ctx context.Context, body DrillReport, options ...Option) (*ClusterChange, error) {
	return callForStruct[ClusterChange](ctx, c, request{route: routePostDrill, body: body, options: options})
}

var routeListBackups = &route{method: "GET", path: "/v1/backups", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: -1}

// ListBackups calls GET /v1/backups. List the status of backup writers. Requires the scope `cluster:read`. Returns what backup
// writers have reported to this node since it started, for at most 16 writers.
func (c *Client) ListBackups(ctx context.Context, options ...Option) (*BackupList, error) {
	return callForStruct[BackupList](ctx, c, request{route: routeListBackups, options: options})
}

var routePutBackup = &route{method: "PUT", path: "/v1/backups/{backup_id}", writes: true, identity: identityItself, shape: shapeObject, accepts202: false, priority: -1}

// PutBackup calls PUT /v1/backups/{backup_id}. Report the age of a backup to this node. Requires the scope `audit:run`.
func (c *Client) PutBackup(ctx context.Context, backupID string, body BackupReport, options ...Option) (map[string]any, error) {
	return callForValue[map[string]any](ctx, c, request{route: routePutBackup, path: []any{backupID}, body: body, options: options})
}

var routeReadSelf = &route{method: "GET", path: "/v1/access/self", writes: false, identity: identityItself, shape: shapeObject, accepts202: false, priority: -1}

// ReadSelf calls GET /v1/access/self. Get your identity and permissions. Requires the scope `doors:read`, which every caller has.
func (c *Client) ReadSelf(ctx context.Context, options ...Option) (*Caller, error) {
	return callForStruct[Caller](ctx, c, request{route: routeReadSelf, options: options})
}

var routeCreateToken = &route{method: "POST", path: "/v1/access/tokens", writes: true, identity: identityNone, shape: shapeObject, accepts202: false, priority: -1}

// CreateToken calls POST /v1/access/tokens. Create a short-lived token. Requires the scope `doors:read`, which every caller has.
// Exchanges an API key or JWT for a token that lasts some minutes and works in every data centre. The token stops working if the
// original credential does. It cannot create tokens or keys (403). A node without a signing secret returns 409 `no_door_key`.
func (c *Client) CreateToken(ctx context.Context, body TokenRequest, options ...Option) (*ShortToken, error) {
	return callForStruct[ShortToken](ctx, c, request{route: routeCreateToken, body: body, options: options})
}

var routeListKeys = &route{method: "GET", path: "/v1/access/keys", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: -1}

// ListKeys calls GET /v1/access/keys. List API keys. Requires the scope `access:write`. Returns keys sorted by name, including
// revoked ones. You see a key only if you have access to all of its ledgers. Keys in a node's configuration file are not listed.
func (c *Client) ListKeys(ctx context.Context, params *ListKeysParams, options ...Option) (*KeyPage, error) {
	return callForStruct[KeyPage](ctx, c, request{route: routeListKeys, query: params, options: options})
}

// IterKeys is like ListKeys, but reads all pages.
func (c *Client) IterKeys(ctx context.Context, params *ListKeysParams, options ...Option) *Iterator[Key] {
	return iterate[Key](ctx, c, request{route: routeListKeys, query: params, options: options})
}

var routeCreateKey = &route{method: "POST", path: "/v1/access/keys", writes: true, identity: identityNone, shape: shapeObject, accepts202: false, priority: -1}

// CreateKey calls POST /v1/access/keys. Create an API key. Requires the scope `access:write` and every permission that you give
// the key. To name a certificate, you need access to all ledgers (403). You generate the secret yourself and send only its
// SHA-256. Every node accepts the key within 2 s.
func (c *Client) CreateKey(ctx context.Context, body NewKey, options ...Option) (*Key, error) {
	return callForStruct[Key](ctx, c, request{route: routeCreateKey, body: body, options: options})
}

var routeReadKey = &route{method: "GET", path: "/v1/access/keys/{key_id}", writes: false, identity: identityItself, shape: shapeObject, accepts202: false, priority: -1}

// ReadKey calls GET /v1/access/keys/{key_id}. Get an API key. Requires the scope `access:write`. A key that covers ledgers you
// have no access to returns 404 `key_not_found`.
func (c *Client) ReadKey(ctx context.Context, keyID string, options ...Option) (*Key, error) {
	return callForStruct[Key](ctx, c, request{route: routeReadKey, path: []any{keyID}, options: options})
}

var routeRevokeKey = &route{method: "DELETE", path: "/v1/access/keys/{key_id}", writes: true, identity: identityItself, shape: shapeObject, accepts202: false, priority: -1}

// RevokeKey calls DELETE /v1/access/keys/{key_id}. Revoke an API key. Requires the scope `access:write`. Revocation is permanent.
// Nodes reject the key and its tokens within 2 s, or within 10 s if they are cut off from the cluster. It is safe to repeat the
// request.
func (c *Client) RevokeKey(ctx context.Context, keyID string, options ...Option) (*Key, error) {
	return callForStruct[Key](ctx, c, request{route: routeRevokeKey, path: []any{keyID}, options: options})
}

var routeRotateKey = &route{method: "POST", path: "/v1/access/keys/{key_id}/rotate", writes: true, identity: identityNone, shape: shapeObject, accepts202: false, priority: -1}

// RotateKey calls POST /v1/access/keys/{key_id}/rotate. Rotate an API key. Requires the scope `access:write` and every permission
// that the key has (403). Gives the key a new secret or certificate. The previous one stays valid for `overlap_seconds`, and any
// older one stops working immediately. If you send the current secret or certificate, only the expiry times that you specify
// change. A revoked key returns 404 `key_not_found`. If one of the key's ledgers has approval rules, you may get 409
// `approval_needed`.
func (c *Client) RotateKey(ctx context.Context, keyID string, body KeyRotation, options ...Option) (*Key, error) {
	return callForStruct[Key](ctx, c, request{route: routeRotateKey, path: []any{keyID}, body: body, options: options})
}

var routeListBlockedTokens = &route{method: "GET", path: "/v1/access/blocked-tokens", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: -1}

// ListBlockedTokens calls GET /v1/access/blocked-tokens. List JWT blocks. Requires the scope `access:write` on all ledgers.
func (c *Client) ListBlockedTokens(ctx context.Context, params *ListBlockedTokensParams, options ...Option) (*BlockedTokensPage, error) {
	return callForStruct[BlockedTokensPage](ctx, c, request{route: routeListBlockedTokens, query: params, options: options})
}

// IterBlockedTokens is like ListBlockedTokens, but reads all pages.
func (c *Client) IterBlockedTokens(ctx context.Context, params *ListBlockedTokensParams, options ...Option) *Iterator[BlockedTokens] {
	return iterate[BlockedTokens](ctx, c, request{route: routeListBlockedTokens, query: params, options: options})
}

var routeBlockTokens = &route{method: "POST", path: "/v1/access/blocked-tokens", writes: true, identity: identityNone, shape: shapeObject, accepts202: false, priority: -1}

// BlockTokens calls POST /v1/access/blocked-tokens. Block JWTs by subject, client or token id. Requires the scope `access:write`
// on all ledgers. A block takes effect as quickly as a key revocation. To change `until`, send the same claim again. A time in
// the past lifts the block. You get 409 `limit_reached` beyond 4,096 active blocks.
func (c *Client) BlockTokens(ctx context.Context, body BlockedTokens, options ...Option) (*BlockedTokens, error) {
	return callForStruct[BlockedTokens](ctx, c, request{route: routeBlockTokens, body: body, options: options})
}

var routeListWebhooks = &route{method: "GET", path: "/v1/ledgers/{ledger}/webhooks", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 3}

// ListWebhooks calls GET /v1/ledgers/{ledger}/webhooks. List webhooks. Requires the scope `webhooks:write`. Includes webhooks
// that have ended. The order is unspecified.
func (l *Ledger) ListWebhooks(ctx context.Context, params *ListWebhooksParams, options ...Option) (*WebhookPage, error) {
	return callForStruct[WebhookPage](ctx, l.client, request{route: routeListWebhooks, path: []any{l.name}, query: params, options: options})
}

// IterWebhooks is like ListWebhooks, but reads all pages.
func (l *Ledger) IterWebhooks(ctx context.Context, params *ListWebhooksParams, options ...Option) *Iterator[Webhook] {
	return iterate[Webhook](ctx, l.client, request{route: routeListWebhooks, path: []any{l.name}, query: params, options: options})
}

var routeCreateWebhook = &route{method: "POST", path: "/v1/ledgers/{ledger}/webhooks", writes: true, identity: identityItself, shape: shapeResource, accepts202: false, priority: 3}

// CreateWebhook calls POST /v1/ledgers/{ledger}/webhooks. Create a webhook. Requires the scopes `webhooks:write` and
// `events:read`. Every event committed after the response is delivered at least once, in order for each account. Save the
// `secret` from the response. The cluster does not store it.
func (l *Ledger) CreateWebhook(ctx context.Context, body NewWebhook, options ...Option) (*Webhook, error) {
	return callForStruct[Webhook](ctx, l.client, request{route: routeCreateWebhook, path: []any{l.name}, body: body, options: options})
}

var routeReadWebhook = &route{method: "GET", path: "/v1/ledgers/{ledger}/webhooks/{webhook_id}", writes: false, identity: identityItself, shape: shapeResource, accepts202: false, priority: 3}

// ReadWebhook calls GET /v1/ledgers/{ledger}/webhooks/{webhook_id}. Get a webhook and its delivery status. Requires the scope
// `webhooks:write`. `delivery` can be a few seconds out of date.
func (l *Ledger) ReadWebhook(ctx context.Context, webhookID string, options ...Option) (*Webhook, error) {
	return callForStruct[Webhook](ctx, l.client, request{route: routeReadWebhook, path: []any{l.name, webhookID}, options: options})
}

var routeChangeWebhook = &route{method: "PATCH", path: "/v1/ledgers/{ledger}/webhooks/{webhook_id}", writes: true, identity: identityItself, shape: shapeResource, accepts202: false, priority: 3}

// ChangeWebhook calls PATCH /v1/ledgers/{ledger}/webhooks/{webhook_id}. Update, pause or resume a webhook. Requires the scopes
// `webhooks:write` and `events:read`. Events that are waiting for a retry are retried immediately. Pausing does not discard
// events. If the webhook has ended, you get 412 `precondition_failed`.
func (l *Ledger) ChangeWebhook(ctx context.Context, webhookID string, body WebhookChange, options ...Option) (*Webhook, error) {
	return callForStruct[Webhook](ctx, l.client, request{route: routeChangeWebhook, path: []any{l.name, webhookID}, body: body, options: options})
}

var routeDeleteWebhook = &route{method: "DELETE", path: "/v1/ledgers/{ledger}/webhooks/{webhook_id}", writes: true, identity: identityItself, shape: shapeResource, accepts202: false, priority: 3}

// DeleteWebhook calls DELETE /v1/ledgers/{ledger}/webhooks/{webhook_id}. Delete a webhook. Requires the scope `webhooks:write`.
// The webhook ends, and its undelivered events are not sent. You can reuse its id.
func (l *Ledger) DeleteWebhook(ctx context.Context, webhookID string, options ...Option) (*Webhook, error) {
	return callForStruct[Webhook](ctx, l.client, request{route: routeDeleteWebhook, path: []any{l.name, webhookID}, options: options})
}

var routeRotateWebhookSecret = &route{method: "POST", path: "/v1/ledgers/{ledger}/webhooks/{webhook_id}/rotate", writes: true, identity: identityHeader, shape: shapeResource, accepts202: false, priority: 3}

// RotateWebhookSecret calls POST /v1/ledgers/{ledger}/webhooks/{webhook_id}/rotate. Rotate a webhook's secret. Requires the
// scopes `webhooks:write` and `events:read`. The response contains the new `secret`. For `overlap_seconds`, messages are signed
// with both the old and the new secret. Repeating the `Idempotency-Key` of the last rotation changes nothing, and returns its
// secret for the first ten minutes.
func (l *Ledger) RotateWebhookSecret(ctx context.Context, webhookID string, body RotateWebhookSecretRequest, options ...Option) (*Webhook, error) {
	return callForStruct[Webhook](ctx, l.client, request{route: routeRotateWebhookSecret, path: []any{l.name, webhookID}, body: body, options: options})
}

var routeReplayWebhook = &route{method: "POST", path: "/v1/ledgers/{ledger}/webhooks/{webhook_id}/replay", writes: true, identity: identityNone, shape: shapeResource, accepts202: false, priority: 3}

// ReplayWebhook calls POST /v1/ledgers/{ledger}/webhooks/{webhook_id}/replay. Replay webhook events. Requires the scopes
// `webhooks:write` and `events:read`. Send either `from` or `dead_letters`. With `from`, all events at or after that time are
// sent again in order, ahead of new events. With `dead_letters`, each one is tried once more.
func (l *Ledger) ReplayWebhook(ctx context.Context, webhookID string, body ReplayWebhookRequest, options ...Option) (*Webhook, error) {
	return callForStruct[Webhook](ctx, l.client, request{route: routeReplayWebhook, path: []any{l.name, webhookID}, body: body, options: options})
}

var routeListDeadLetters = &route{method: "GET", path: "/v1/ledgers/{ledger}/webhooks/{webhook_id}/dead-letters", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 3}

// ListDeadLetters calls GET /v1/ledgers/{ledger}/webhooks/{webhook_id}/dead-letters. List a webhook's dead letters. Requires the
// scopes `webhooks:write` and `events:read`. A dead letter is an event that the webhook has stopped retrying. The list is oldest
// first, and includes dead letters that were delivered later.
func (l *Ledger) ListDeadLetters(ctx context.Context, webhookID string, params *ListDeadLettersParams, options ...Option) (*DeadLetterPage, error) {
	return callForStruct[DeadLetterPage](ctx, l.client, request{route: routeListDeadLetters, path: []any{l.name, webhookID}, query: params, options: options})
}

// IterDeadLetters is like ListDeadLetters, but reads all pages.
func (l *Ledger) IterDeadLetters(ctx context.Context, webhookID string, params *ListDeadLettersParams, options ...Option) *Iterator[DeadLetter] {
	return iterate[DeadLetter](ctx, l.client, request{route: routeListDeadLetters, path: []any{l.name, webhookID}, query: params, options: options})
}

var routeReadApprovalRules = &route{method: "GET", path: "/v1/ledgers/{ledger}/approval-rules", writes: false, identity: identityItself, shape: shapeObject, accepts202: false, priority: 3}

// ReadApprovalRules calls GET /v1/ledgers/{ledger}/approval-rules. Get the approval rules. Requires the scope `ledgers:read`.
func (l *Ledger) ReadApprovalRules(ctx context.Context, options ...Option) (*ApprovalRules, error) {
	return callForStruct[ApprovalRules](ctx, l.client, request{route: routeReadApprovalRules, path: []any{l.name}, options: options})
}

var routeSetApprovalRules = &route{method: "PUT", path: "/v1/ledgers/{ledger}/approval-rules", writes: true, identity: identityItself, shape: shapeObject, accepts202: false, priority: 3}

// SetApprovalRules calls PUT /v1/ledgers/{ledger}/approval-rules. Set the approval rules. Requires the scope `ledgers:write`.
// Replaces the rules that say which requests need a second person's approval. `{}` removes them. Once rules exist, changing them
// also needs approval (409 `approval_needed`). A 202 means that the outcome is unknown: repeat the request.
func (l *Ledger) SetApprovalRules(ctx context.Context, body ApprovalRulesRequest, options ...Option) (*ApprovalRules, error) {
	return callForStruct[ApprovalRules](ctx, l.client, request{route: routeSetApprovalRules, path: []any{l.name}, body: body, options: options})
}

var routeListApprovals = &route{method: "GET", path: "/v1/ledgers/{ledger}/approvals", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 3}

// ListApprovals calls GET /v1/ledgers/{ledger}/approvals. List approvals, newest first. Requires the scope `approvals:write`.
// With `status`, a page can be short even if more results follow. The items omit `request`.
func (l *Ledger) ListApprovals(ctx context.Context, params *ListApprovalsParams, options ...Option) (*ApprovalPage, error) {
	return callForStruct[ApprovalPage](ctx, l.client, request{route: routeListApprovals, path: []any{l.name}, query: params, options: options})
}

// IterApprovals is like ListApprovals, but reads all pages.
func (l *Ledger) IterApprovals(ctx context.Context, params *ListApprovalsParams, options ...Option) *Iterator[Approval] {
	return iterate[Approval](ctx, l.client, request{route: routeListApprovals, path: []any{l.name}, query: params, options: options})
}

var routeReadApproval = &route{method: "GET", path: "/v1/ledgers/{ledger}/approvals/{approval_id}", writes: false, identity: identityItself, shape: shapeResource, accepts202: false, priority: 3}

// ReadApproval calls GET /v1/ledgers/{ledger}/approvals/{approval_id}. Get an approval and its request. Requires the scope
// `approvals:write`.
func (l *Ledger) ReadApproval(ctx context.Context, approvalID string, options ...Option) (*Approval, error) {
	return callForStruct[Approval](ctx, l.client, request{route: routeReadApproval, path: []any{l.name, approvalID}, options: options})
}

var routeApprove = &route{method: "POST", path: "/v1/ledgers/{ledger}/approvals/{approval_id}/approve", writes: true, identity: identityNone, shape: shapeResource, accepts202: false, priority: 3}

// Approve calls POST /v1/ledgers/{ledger}/approvals/{approval_id}/approve. Approve a request. Requires the scope
// `approvals:write` on every ledger whose rules demand the approval. The cluster then carries out the request once.
func (l *Ledger) Approve(ctx context.Context, approvalID string, body ApproveRequest, options ...Option) (*Approval, error) {
	return callForStruct[Approval](ctx, l.client, request{route: routeApprove, path: []any{l.name, approvalID}, body: body, options: options})
}

var routeDecline = &route{method: "POST", path: "/v1/ledgers/{ledger}/approvals/{approval_id}/decline", writes: true, identity: identityNone, shape: shapeResource, accepts202: false, priority: 3}

// Decline calls POST /v1/ledgers/{ledger}/approvals/{approval_id}/decline. Decline a request that awaits approval. Requires the
// scope `approvals:write`. Requesters can decline their own requests. 202 and 409 mean the same as for `approve`.
func (l *Ledger) Decline(ctx context.Context, approvalID string, body DeclineRequest, options ...Option) (*Approval, error) {
	return callForStruct[Approval](ctx, l.client, request{route: routeDecline, path: []any{l.name, approvalID}, body: body, options: options})
}

var routeListAccessJournal = &route{method: "GET", path: "/v1/access/journal", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 4}

// ListAccessJournal calls GET /v1/access/journal. Read the access journal. Requires the scope `audit:read` on all ledgers. Shows
// who requested what and who was denied access, newest first. An entry records that a request was accepted for processing, not
// its outcome.
func (c *Client) ListAccessJournal(ctx context.Context, params *ListAccessJournalParams, options ...Option) (*AccessNotePage, error) {
	return callForStruct[AccessNotePage](ctx, c, request{route: routeListAccessJournal, query: params, options: options})
}

// IterAccessJournal is like ListAccessJournal, but reads all pages.
func (c *Client) IterAccessJournal(ctx context.Context, params *ListAccessJournalParams, options ...Option) *Iterator[AccessNote] {
	return iterate[AccessNote](ctx, c, request{route: routeListAccessJournal, query: params, options: options})
}

var routeEmptySandbox = &route{method: "POST", path: "/v1/ledgers/{ledger}/empty", writes: true, identity: identityNone, shape: shapeResource, accepts202: false, priority: 3}

// EmptySandbox calls POST /v1/ledgers/{ledger}/empty. Empty a sandbox. Requires the scope `ledgers:write`. After the response,
// the sandbox has no accounts or transfers in any data centre. You can reuse ids, and old cursors return 410.
func (l *Ledger) EmptySandbox(ctx context.Context, body EmptySandboxRequest, options ...Option) (*LedgerInfo, error) {
	return callForStruct[LedgerInfo](ctx, l.client, request{route: routeEmptySandbox, path: []any{l.name}, body: body, options: options})
}

var routeCheckLive = &route{method: "GET", path: "/livez", writes: false, identity: identityItself, shape: shapeObject, accepts202: false, priority: -1}

// CheckLive calls GET /livez. Check liveness. Succeeds if the process responds. A supervisor can use it to decide on a restart.
func (c *Client) CheckLive(ctx context.Context, options ...Option) (*CheckLiveResult, error) {
	return callForStruct[CheckLiveResult](ctx, c, request{route: routeCheckLive, options: options})
}

var routeCheckReady = &route{method: "GET", path: "/readyz", writes: false, identity: identityItself, shape: shapeObject, accepts202: false, priority: -1}

// CheckReady calls GET /readyz. Check readiness. Tells a load balancer whether to send requests to this node. If the node is not
// ready, a 503 gives the reason.
func (c *Client) CheckReady(ctx context.Context, options ...Option) (*CheckReadyResult, error) {
	return callForStruct[CheckReadyResult](ctx, c, request{route: routeCheckReady, options: options})
}

var routeReadMetrics = &route{method: "GET", path: "/metrics", writes: false, identity: identityItself, shape: shapeAny, accepts202: false, priority: -1}

// ReadMetrics calls GET /metrics. Get Prometheus metrics. Requires the scope `metrics:read`. `docs/reference/metrics.md`
// describes each metric.
func (c *Client) ReadMetrics(ctx context.Context, options ...Option) (string, error) {
	return callForValue[string](ctx, c, request{route: routeReadMetrics, options: options})
}

var routeReadOpenAPI = &route{method: "GET", path: "/openapi.json", writes: false, identity: identityItself, shape: shapeObject, accepts202: false, priority: 4}

// ReadOpenAPI calls GET /openapi.json. Get the OpenAPI document. Returns this document as JSON, for code generators and proxies.
func (c *Client) ReadOpenAPI(ctx context.Context, options ...Option) (map[string]any, error) {
	return callForValue[map[string]any](ctx, c, request{route: routeReadOpenAPI, options: options})
}

var routeReadAPIReference = &route{method: "GET", path: "/docs", writes: false, identity: identityItself, shape: shapeAny, accepts202: false, priority: 4}

// ReadAPIReference calls GET /docs. Get the API reference. Returns this document as one self-contained HTML page without scripts.
func (c *Client) ReadAPIReference(ctx context.Context, options ...Option) (string, error) {
	return callForValue[string](ctx, c, request{route: routeReadAPIReference, options: options})
}

var routeReadFrontPage = &route{method: "GET", path: "/", writes: false, identity: identityItself, shape: shapeAny, accepts202: false, priority: -1}

// ReadFrontPage calls GET /. Get the console or a welcome page. Returns the web console if `Accept` includes `text/html`.
// Otherwise returns plain text with the data centre's name and links to more information. This is also the redirect URI of single
// sign-on, so a query that has `state` can have any other parameters.
func (c *Client) ReadFrontPage(ctx context.Context, options ...Option) (string, error) {
	return callForValue[string](ctx, c, request{route: routeReadFrontPage, options: options})
}

var routeReadConsoleAsset = &route{method: "GET", path: "/assets/{asset_id}", writes: false, identity: identityItself, shape: shapeAny, accepts202: false, priority: -1}

// ReadConsoleAsset calls GET /assets/{asset_id}. Get a console file. The name changes whenever the content does, so you can cache
// the file indefinitely. It is compressed if `Accept-Encoding` includes `gzip`.
func (c *Client) ReadConsoleAsset(ctx context.Context, assetID string, options ...Option) (string, error) {
	return callForValue[string](ctx, c, request{route: routeReadConsoleAsset, path: []any{assetID}, options: options})
}
