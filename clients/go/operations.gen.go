// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.

package paxledger

import (
	"context"
	"io"
)

var routeListLedgers = &route{method: "GET", path: "/v1/ledgers", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 3}

// ListLedgers calls GET /v1/ledgers. List ledgers.
func (c *Client) ListLedgers(ctx context.Context, params *ListLedgersParams, options ...Option) (*LedgerPage, error) {
	return callForStruct[LedgerPage](ctx, c, request{route: routeListLedgers, query: params, options: options})
}

// IterLedgers is like ListLedgers, but reads all pages.
func (c *Client) IterLedgers(ctx context.Context, params *ListLedgersParams, options ...Option) *Iterator[LedgerInfo] {
	return iterate[LedgerInfo](ctx, c, request{route: routeListLedgers, query: params, options: options})
}

var routeCreateLedger = &route{method: "POST", path: "/v1/ledgers", writes: true, identity: identityID, shape: shapeResource, accepts202: false, priority: 3}

// CreateLedger calls POST /v1/ledgers. Create a ledger.
func (c *Client) CreateLedger(ctx context.Context, body CreateLedgerRequest, options ...Option) (*LedgerInfo, error) {
	return callForStruct[LedgerInfo](ctx, c, request{route: routeCreateLedger, body: body, options: options})
}

var routeReadLedger = &route{method: "GET", path: "/v1/ledgers/{ledger}", writes: false, identity: identityItself, shape: shapeResource, accepts202: false, priority: 2}

// ReadLedger calls GET /v1/ledgers/{ledger}. Get a ledger.
func (l *Ledger) ReadLedger(ctx context.Context, options ...Option) (*LedgerInfo, error) {
	return callForStruct[LedgerInfo](ctx, l.client, request{route: routeReadLedger, path: []any{l.name}, options: options})
}

var routeChangeLedger = &route{method: "PATCH", path: "/v1/ledgers/{ledger}", writes: true, identity: identityItself, shape: shapeResource, accepts202: false, priority: 3}

// ChangeLedger calls PATCH /v1/ledgers/{ledger}. Update a ledger's calendar and search rules.
func (l *Ledger) ChangeLedger(ctx context.Context, body LedgerChange, options ...Option) (*LedgerInfo, error) {
	return callForStruct[LedgerInfo](ctx, l.client, request{route: routeChangeLedger, path: []any{l.name}, body: body, options: options})
}

var routeOpenAccount = &route{method: "POST", path: "/v1/ledgers/{ledger}/accounts", writes: true, identity: identityID, shape: shapeResource, accepts202: false, priority: 1}

// OpenAccount calls POST /v1/ledgers/{ledger}/accounts. Create an account.
func (l *Ledger) OpenAccount(ctx context.Context, body NewAccount, options ...Option) (*AccountResult, error) {
	return callForStruct[AccountResult](ctx, l.client, request{route: routeOpenAccount, path: []any{l.name}, body: body, options: options})
}

var routeListAccounts = &route{method: "GET", path: "/v1/ledgers/{ledger}/accounts", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 3}

// ListAccounts calls GET /v1/ledgers/{ledger}/accounts. List accounts.
func (l *Ledger) ListAccounts(ctx context.Context, params *ListAccountsParams, options ...Option) (*AccountPage, error) {
	return callForStruct[AccountPage](ctx, l.client, request{route: routeListAccounts, path: []any{l.name}, query: params, options: options})
}

// IterAccounts is like ListAccounts, but reads all pages.
func (l *Ledger) IterAccounts(ctx context.Context, params *ListAccountsParams, options ...Option) *Iterator[Account] {
	return iterate[Account](ctx, l.client, request{route: routeListAccounts, path: []any{l.name}, query: params, options: options})
}

var routeOpenAccounts = &route{method: "POST", path: "/v1/ledgers/{ledger}/accounts/batch", writes: true, identity: identityItself, shape: shapeList, accepts202: false, priority: 3}

// OpenAccounts calls POST /v1/ledgers/{ledger}/accounts/batch. Create accounts in a batch. It returns a result for each item. An
// in_doubt item may have taken effect: send it again with its id.
func (l *Ledger) OpenAccounts(ctx context.Context, accounts []NewAccount, options ...Option) ([]OpenedItem, error) {
	return runBatch[OpenedItem](ctx, l.client, request{route: routeOpenAccounts, path: []any{l.name}, options: options}, "accounts", accounts)
}

var routeReadAccount = &route{method: "GET", path: "/v1/ledgers/{ledger}/accounts/{account_id}", writes: false, identity: identityItself, shape: shapeResource, accepts202: false, priority: 2}

// ReadAccount calls GET /v1/ledgers/{ledger}/accounts/{account_id}. Get an account and its balances.
func (l *Ledger) ReadAccount(ctx context.Context, accountID string, params *ReadAccountParams, options ...Option) (*Account, error) {
	return callForStruct[Account](ctx, l.client, request{route: routeReadAccount, path: []any{l.name, accountID}, query: params, options: options})
}

var routeChangeAccount = &route{method: "PATCH", path: "/v1/ledgers/{ledger}/accounts/{account_id}", writes: true, identity: identityItself, shape: shapeResource, accepts202: false, priority: 1}

// ChangeAccount calls PATCH /v1/ledgers/{ledger}/accounts/{account_id}. Update, freeze or close an account.
func (l *Ledger) ChangeAccount(ctx context.Context, accountID string, body AccountChange, options ...Option) (*AccountResult, error) {
	return callForStruct[AccountResult](ctx, l.client, request{route: routeChangeAccount, path: []any{l.name, accountID}, body: body, options: options})
}

var routeReadBalance = &route{method: "GET", path: "/v1/ledgers/{ledger}/accounts/{account_id}/balance", writes: false, identity: identityItself, shape: shapeObject, accepts202: false, priority: 2}

// ReadBalance calls GET /v1/ledgers/{ledger}/accounts/{account_id}/balance. Get a current or historical balance.
func (l *Ledger) ReadBalance(ctx context.Context, accountID string, params *ReadBalanceParams, options ...Option) (*ReadBalanceResult, error) {
	return callForStruct[ReadBalanceResult](ctx, l.client, request{route: routeReadBalance, path: []any{l.name, accountID}, query: params, options: options})
}

var routeListPostings = &route{method: "GET", path: "/v1/ledgers/{ledger}/accounts/{account_id}/postings", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 3}

// ListPostings calls GET /v1/ledgers/{ledger}/accounts/{account_id}/postings. Get an account statement.
func (l *Ledger) ListPostings(ctx context.Context, accountID string, params *ListPostingsParams, options ...Option) (*StatementPage, error) {
	return callForStruct[StatementPage](ctx, l.client, request{route: routeListPostings, path: []any{l.name, accountID}, query: params, options: options})
}

// IterPostings is like ListPostings, but reads all pages.
func (l *Ledger) IterPostings(ctx context.Context, accountID string, params *ListPostingsParams, options ...Option) *Iterator[StatementLine] {
	return iterate[StatementLine](ctx, l.client, request{route: routeListPostings, path: []any{l.name, accountID}, query: params, options: options})
}

var routeListHolds = &route{method: "GET", path: "/v1/ledgers/{ledger}/accounts/{account_id}/holds", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 3}

// ListHolds calls GET /v1/ledgers/{ledger}/accounts/{account_id}/holds. List an account's open holds.
func (l *Ledger) ListHolds(ctx context.Context, accountID string, params *ListHoldsParams, options ...Option) (*HoldPage, error) {
	return callForStruct[HoldPage](ctx, l.client, request{route: routeListHolds, path: []any{l.name, accountID}, query: params, options: options})
}

// IterHolds is like ListHolds, but reads all pages.
func (l *Ledger) IterHolds(ctx context.Context, accountID string, params *ListHoldsParams, options ...Option) *Iterator[HoldPageItem] {
	return iterate[HoldPageItem](ctx, l.client, request{route: routeListHolds, path: []any{l.name, accountID}, query: params, options: options})
}

var routeListEvents = &route{method: "GET", path: "/v1/ledgers/{ledger}/events", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 2}

// ListEvents calls GET /v1/ledgers/{ledger}/events. List or stream events.
func (l *Ledger) ListEvents(ctx context.Context, params *ListEventsParams, options ...Option) (*EventPage, error) {
	return callForStruct[EventPage](ctx, l.client, request{route: routeListEvents, path: []any{l.name}, query: params, options: options})
}

var routeReadTrialBalance = &route{method: "GET", path: "/v1/ledgers/{ledger}/trial-balance", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 4}

// ReadTrialBalance calls GET /v1/ledgers/{ledger}/trial-balance. Get the trial balance.
func (l *Ledger) ReadTrialBalance(ctx context.Context, params *ReadTrialBalanceParams, options ...Option) (*TrialBalance, error) {
	return callForStruct[TrialBalance](ctx, l.client, request{route: routeReadTrialBalance, path: []any{l.name}, query: params, options: options})
}

var routeListTrialBalanceAccounts = &route{method: "GET", path: "/v1/ledgers/{ledger}/trial-balance/accounts", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 4}

// ListTrialBalanceAccounts calls GET /v1/ledgers/{ledger}/trial-balance/accounts. List the accounts of a trial balance.
func (l *Ledger) ListTrialBalanceAccounts(ctx context.Context, params *ListTrialBalanceAccountsParams, options ...Option) (*TrialBalanceAccounts, error) {
	return callForStruct[TrialBalanceAccounts](ctx, l.client, request{route: routeListTrialBalanceAccounts, path: []any{l.name}, query: params, options: options})
}

// IterTrialBalanceAccounts is like ListTrialBalanceAccounts, but reads all pages.
func (l *Ledger) IterTrialBalanceAccounts(ctx context.Context, params *ListTrialBalanceAccountsParams, options ...Option) *Iterator[TrialBalanceAccountsItem] {
	return iterate[TrialBalanceAccountsItem](ctx, l.client, request{route: routeListTrialBalanceAccounts, path: []any{l.name}, query: params, options: options})
}

var routeReadChart = &route{method: "GET", path: "/v1/ledgers/{ledger}/chart", writes: false, identity: identityItself, shape: shapeObject, accepts202: false, priority: 3}

// ReadChart calls GET /v1/ledgers/{ledger}/chart. Get the chart of accounts.
func (l *Ledger) ReadChart(ctx context.Context, params *ReadChartParams, options ...Option) (*Chart, error) {
	return callForStruct[Chart](ctx, l.client, request{route: routeReadChart, path: []any{l.name}, query: params, options: options})
}

var routeSetChart = &route{method: "PUT", path: "/v1/ledgers/{ledger}/chart", writes: true, identity: identityItself, shape: shapeObject, accepts202: false, priority: 3}

// SetChart calls PUT /v1/ledgers/{ledger}/chart. Set the chart of accounts.
func (l *Ledger) SetChart(ctx context.Context, body NewChart, options ...Option) (*Chart, error) {
	return callForStruct[Chart](ctx, l.client, request{route: routeSetChart, path: []any{l.name}, body: body, options: options})
}

var routeReadBalances = &route{method: "GET", path: "/v1/ledgers/{ledger}/balances", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 3}

// ReadBalances calls GET /v1/ledgers/{ledger}/balances. Sum a group of accounts.
func (l *Ledger) ReadBalances(ctx context.Context, params *ReadBalancesParams, options ...Option) (*GroupBalances, error) {
	return callForStruct[GroupBalances](ctx, l.client, request{route: routeReadBalances, path: []any{l.name}, query: params, options: options})
}

// IterBalances is like ReadBalances, but reads all pages.
func (l *Ledger) IterBalances(ctx context.Context, params *ReadBalancesParams, options ...Option) *Iterator[BalanceRow] {
	return iterate[BalanceRow](ctx, l.client, request{route: routeReadBalances, path: []any{l.name}, query: params, options: options})
}

var routeListUnclearedAccounts = &route{method: "GET", path: "/v1/ledgers/{ledger}/uncleared-accounts", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 3}

// ListUnclearedAccounts calls GET /v1/ledgers/{ledger}/uncleared-accounts. List the accounts that have not cleared.
func (l *Ledger) ListUnclearedAccounts(ctx context.Context, params *ListUnclearedAccountsParams, options ...Option) (*UnclearedAccounts, error) {
	return callForStruct[UnclearedAccounts](ctx, l.client, request{route: routeListUnclearedAccounts, path: []any{l.name}, query: params, options: options})
}

// IterUnclearedAccounts is like ListUnclearedAccounts, but reads all pages.
func (l *Ledger) IterUnclearedAccounts(ctx context.Context, params *ListUnclearedAccountsParams, options ...Option) *Iterator[UnclearedAccountsItem] {
	return iterate[UnclearedAccountsItem](ctx, l.client, request{route: routeListUnclearedAccounts, path: []any{l.name}, query: params, options: options})
}

var routeReadBalanceSheet = &route{method: "GET", path: "/v1/ledgers/{ledger}/reports/balance-sheet", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 3}

// ReadBalanceSheet calls GET /v1/ledgers/{ledger}/reports/balance-sheet. Get the balance sheet.
func (l *Ledger) ReadBalanceSheet(ctx context.Context, params *ReadBalanceSheetParams, options ...Option) (*BalanceSheet, error) {
	return callForStruct[BalanceSheet](ctx, l.client, request{route: routeReadBalanceSheet, path: []any{l.name}, query: params, options: options})
}

var routeReadIncomeStatement = &route{method: "GET", path: "/v1/ledgers/{ledger}/reports/income-statement", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 3}

// ReadIncomeStatement calls GET /v1/ledgers/{ledger}/reports/income-statement. Get the income statement.
func (l *Ledger) ReadIncomeStatement(ctx context.Context, params *ReadIncomeStatementParams, options ...Option) (*IncomeStatement, error) {
	return callForStruct[IncomeStatement](ctx, l.client, request{route: routeReadIncomeStatement, path: []any{l.name}, query: params, options: options})
}

var routeListPeriods = &route{method: "GET", path: "/v1/ledgers/{ledger}/periods", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 3}

// ListPeriods calls GET /v1/ledgers/{ledger}/periods. List closed periods, newest first.
func (l *Ledger) ListPeriods(ctx context.Context, params *ListPeriodsParams, options ...Option) (*PeriodPage, error) {
	return callForStruct[PeriodPage](ctx, l.client, request{route: routeListPeriods, path: []any{l.name}, query: params, options: options})
}

// IterPeriods is like ListPeriods, but reads all pages.
func (l *Ledger) IterPeriods(ctx context.Context, params *ListPeriodsParams, options ...Option) *Iterator[Period] {
	return iterate[Period](ctx, l.client, request{route: routeListPeriods, path: []any{l.name}, query: params, options: options})
}

var routeClosePeriod = &route{method: "POST", path: "/v1/ledgers/{ledger}/periods", writes: true, identity: identityHeader, shape: shapeObject, accepts202: true, priority: 3}

// ClosePeriod calls POST /v1/ledgers/{ledger}/periods. Close a period.
func (l *Ledger) ClosePeriod(ctx context.Context, body ClosePeriodRequest, options ...Option) (*Period, error) {
	return callForStruct[Period](ctx, l.client, request{route: routeClosePeriod, path: []any{l.name}, body: body, options: options})
}

var routeReadPeriod = &route{method: "GET", path: "/v1/ledgers/{ledger}/periods/{period_id}", writes: false, identity: identityItself, shape: shapeObject, accepts202: false, priority: 3}

// ReadPeriod calls GET /v1/ledgers/{ledger}/periods/{period_id}. Get a period and its signature.
func (l *Ledger) ReadPeriod(ctx context.Context, periodID string, options ...Option) (*Period, error) {
	return callForStruct[Period](ctx, l.client, request{route: routeReadPeriod, path: []any{l.name, periodID}, options: options})
}

var routeReadPeriodReport = &route{method: "GET", path: "/v1/ledgers/{ledger}/periods/{period_id}/report", writes: false, identity: identityItself, shape: shapeObject, accepts202: false, priority: 4}

// ReadPeriodReport calls GET /v1/ledgers/{ledger}/periods/{period_id}/report. Get the report of a closed period.
func (l *Ledger) ReadPeriodReport(ctx context.Context, periodID string, options ...Option) (*PeriodReport, error) {
	return callForStruct[PeriodReport](ctx, l.client, request{route: routeReadPeriodReport, path: []any{l.name, periodID}, options: options})
}

var routeReadAccountPersonal = &route{method: "GET", path: "/v1/ledgers/{ledger}/accounts/{account_id}/personal", writes: false, identity: identityItself, shape: shapeResource, accepts202: false, priority: 3}

// ReadAccountPersonal calls GET /v1/ledgers/{ledger}/accounts/{account_id}/personal. Get an account's personal data.
func (l *Ledger) ReadAccountPersonal(ctx context.Context, accountID string, options ...Option) (*PersonalData, error) {
	return callForStruct[PersonalData](ctx, l.client, request{route: routeReadAccountPersonal, path: []any{l.name, accountID}, options: options})
}

var routeReadTransferPersonal = &route{method: "GET", path: "/v1/ledgers/{ledger}/transfers/{transfer_id}/personal", writes: false, identity: identityItself, shape: shapeResource, accepts202: false, priority: 3}

// ReadTransferPersonal calls GET /v1/ledgers/{ledger}/transfers/{transfer_id}/personal. Get a transfer's personal data.
func (l *Ledger) ReadTransferPersonal(ctx context.Context, transferID string, options ...Option) (*PersonalData, error) {
	return callForStruct[PersonalData](ctx, l.client, request{route: routeReadTransferPersonal, path: []any{l.name, transferID}, options: options})
}

var routeReadSubjectKey = &route{method: "GET", path: "/v1/ledgers/{ledger}/subjects/{subject_id}/key", writes: false, identity: identityItself, shape: shapeObject, accepts202: false, priority: 3}

// ReadSubjectKey calls GET /v1/ledgers/{ledger}/subjects/{subject_id}/key. Get the status of a data subject's key.
func (l *Ledger) ReadSubjectKey(ctx context.Context, subjectID string, options ...Option) (*SubjectKey, error) {
	return callForStruct[SubjectKey](ctx, l.client, request{route: routeReadSubjectKey, path: []any{l.name, subjectID}, options: options})
}

var routeEraseSubject = &route{method: "DELETE", path: "/v1/ledgers/{ledger}/subjects/{subject_id}/key", writes: true, identity: identityItself, shape: shapeObject, accepts202: true, priority: 3}

// EraseSubject calls DELETE /v1/ledgers/{ledger}/subjects/{subject_id}/key. Erase a subject's personal data.
func (l *Ledger) EraseSubject(ctx context.Context, subjectID string, options ...Option) (*SubjectKey, error) {
	return callForStruct[SubjectKey](ctx, l.client, request{route: routeEraseSubject, path: []any{l.name, subjectID}, options: options})
}

var routeExport = &route{method: "GET", path: "/v1/ledgers/{ledger}/export", writes: false, identity: identityItself, shape: shapeAny, accepts202: false, priority: 4}

// Export calls GET /v1/ledgers/{ledger}/export. Export a ledger or an account.
func (l *Ledger) Export(ctx context.Context, destination io.Writer, params *ExportParams, options ...Option) error {
	return l.client.download(ctx, request{route: routeExport, path: []any{l.name}, sink: destination, query: params, options: options})
}

var routeListTransfers = &route{method: "GET", path: "/v1/ledgers/{ledger}/transfers", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 3}

// ListTransfers calls GET /v1/ledgers/{ledger}/transfers. List or search transfers.
func (l *Ledger) ListTransfers(ctx context.Context, params *ListTransfersParams, options ...Option) (*TransferPage, error) {
	return callForStruct[TransferPage](ctx, l.client, request{route: routeListTransfers, path: []any{l.name}, query: params, options: options})
}

// IterTransfers is like ListTransfers, but reads all pages.
func (l *Ledger) IterTransfers(ctx context.Context, params *ListTransfersParams, options ...Option) *Iterator[Transfer] {
	return iterate[Transfer](ctx, l.client, request{route: routeListTransfers, path: []any{l.name}, query: params, options: options})
}

var routePostTransfer = &route{method: "POST", path: "/v1/ledgers/{ledger}/transfers", writes: true, identity: identityID, shape: shapeResource, accepts202: false, priority: 1}

// PostTransfer calls POST /v1/ledgers/{ledger}/transfers. Create a transfer, hold or scheduled transfer.
func (l *Ledger) PostTransfer(ctx context.Context, body NewTransfer, options ...Option) (*Transfer, error) {
	return callForStruct[Transfer](ctx, l.client, request{route: routePostTransfer, path: []any{l.name}, body: body, options: options})
}

var routePostTransfers = &route{method: "POST", path: "/v1/ledgers/{ledger}/transfers/batch", writes: true, identity: identityItself, shape: shapeList, accepts202: false, priority: 3}

// PostTransfers calls POST /v1/ledgers/{ledger}/transfers/batch. Create independent transfers in a batch. It returns a result for
// each item. An in_doubt item may have taken effect: send it again with its id.
func (l *Ledger) PostTransfers(ctx context.Context, transfers []NewTransfer, options ...Option) ([]PostedItem, error) {
	return runBatch[PostedItem](ctx, l.client, request{route: routePostTransfers, path: []any{l.name}, options: options}, "transfers", transfers)
}

var routeReadTransfer = &route{method: "GET", path: "/v1/ledgers/{ledger}/transfers/{transfer_id}", writes: false, identity: identityItself, shape: shapeResource, accepts202: false, priority: 2}

// ReadTransfer calls GET /v1/ledgers/{ledger}/transfers/{transfer_id}. Get a transfer.
func (l *Ledger) ReadTransfer(ctx context.Context, transferID string, params *ReadTransferParams, options ...Option) (*Transfer, error) {
	return callForStruct[Transfer](ctx, l.client, request{route: routeReadTransfer, path: []any{l.name, transferID}, query: params, options: options})
}

var routeCancelTransfer = &route{method: "POST", path: "/v1/ledgers/{ledger}/transfers/{transfer_id}/cancel", writes: true, identity: identityItself, shape: shapeResource, accepts202: false, priority: 1}

// CancelTransfer calls POST /v1/ledgers/{ledger}/transfers/{transfer_id}/cancel. Cancel a transfer whose outcome is unknown.
func (l *Ledger) CancelTransfer(ctx context.Context, transferID string, options ...Option) (*Transfer, error) {
	return callForStruct[Transfer](ctx, l.client, request{route: routeCancelTransfer, path: []any{l.name, transferID}, body: struct{}{}, options: options})
}

var routeCaptureHold = &route{method: "POST", path: "/v1/ledgers/{ledger}/transfers/{transfer_id}/capture", writes: true, identity: identityID, shape: shapeResource, accepts202: false, priority: 0}

// CaptureHold calls POST /v1/ledgers/{ledger}/transfers/{transfer_id}/capture. Capture a hold.
func (l *Ledger) CaptureHold(ctx context.Context, transferID string, body HoldCapture, options ...Option) (*Transfer, error) {
	return callForStruct[Transfer](ctx, l.client, request{route: routeCaptureHold, path: []any{l.name, transferID}, body: body, options: options})
}

var routeVoidHold = &route{method: "POST", path: "/v1/ledgers/{ledger}/transfers/{transfer_id}/void", writes: true, identity: identityID, shape: shapeResource, accepts202: false, priority: 0}

// VoidHold calls POST /v1/ledgers/{ledger}/transfers/{transfer_id}/void. Void a hold or scheduled transfer.
func (l *Ledger) VoidHold(ctx context.Context, transferID string, body VoidRequest, options ...Option) (*Transfer, error) {
	return callForStruct[Transfer](ctx, l.client, request{route: routeVoidHold, path: []any{l.name, transferID}, body: body, options: options})
}

var routeAdjustHold = &route{method: "POST", path: "/v1/ledgers/{ledger}/transfers/{transfer_id}/adjust", writes: true, identity: identityID, shape: shapeResource, accepts202: false, priority: 1}

// AdjustHold calls POST /v1/ledgers/{ledger}/transfers/{transfer_id}/adjust. Change the amount or timeout of a hold.
func (l *Ledger) AdjustHold(ctx context.Context, transferID string, body HoldAdjustment, options ...Option) (*Transfer, error) {
	return callForStruct[Transfer](ctx, l.client, request{route: routeAdjustHold, path: []any{l.name, transferID}, body: body, options: options})
}

var routeResolveHolds = &route{method: "POST", path: "/v1/ledgers/{ledger}/holds/batch", writes: true, identity: identityItself, shape: shapeList, accepts202: false, priority: 3}

// ResolveHolds calls POST /v1/ledgers/{ledger}/holds/batch. Capture or void many holds. It returns a result for each item. An
// in_doubt item may have taken effect: send it again with its id.
func (l *Ledger) ResolveHolds(ctx context.Context, holds []HoldItem, options ...Option) ([]PostedItem, error) {
	return runBatch[PostedItem](ctx, l.client, request{route: routeResolveHolds, path: []any{l.name}, options: options}, "holds", holds)
}

var routeRefundTransfer = &route{method: "POST", path: "/v1/ledgers/{ledger}/transfers/{transfer_id}/refund", writes: true, identity: identityID, shape: shapeResource, accepts202: false, priority: 1}

// RefundTransfer calls POST /v1/ledgers/{ledger}/transfers/{transfer_id}/refund. Refund a transfer.
func (l *Ledger) RefundTransfer(ctx context.Context, transferID string, body Refund, options ...Option) (*Transfer, error) {
	return callForStruct[Transfer](ctx, l.client, request{route: routeRefundTransfer, path: []any{l.name, transferID}, body: body, options: options})
}

var routeListTransactions = &route{method: "GET", path: "/v1/ledgers/{ledger}/transactions", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 3}

// ListTransactions calls GET /v1/ledgers/{ledger}/transactions. List or search transactions.
func (l *Ledger) ListTransactions(ctx context.Context, params *ListTransactionsParams, options ...Option) (*TransactionPage, error) {
	return callForStruct[TransactionPage](ctx, l.client, request{route: routeListTransactions, path: []any{l.name}, query: params, options: options})
}

// IterTransactions is like ListTransactions, but reads all pages.
func (l *Ledger) IterTransactions(ctx context.Context, params *ListTransactionsParams, options ...Option) *Iterator[Transaction] {
	return iterate[Transaction](ctx, l.client, request{route: routeListTransactions, path: []any{l.name}, query: params, options: options})
}

var routePostTransaction = &route{method: "POST", path: "/v1/ledgers/{ledger}/transactions", writes: true, identity: identityID, shape: shapeResource, accepts202: false, priority: 1}

// PostTransaction calls POST /v1/ledgers/{ledger}/transactions. Create an atomic transaction.
func (l *Ledger) PostTransaction(ctx context.Context, body NewTransaction, options ...Option) (*Transaction, error) {
	return callForStruct[Transaction](ctx, l.client, request{route: routePostTransaction, path: []any{l.name}, body: body, options: options})
}

var routeReadTransaction = &route{method: "GET", path: "/v1/ledgers/{ledger}/transactions/{transaction_id}", writes: false, identity: identityItself, shape: shapeResource, accepts202: false, priority: 2}

// ReadTransaction calls GET /v1/ledgers/{ledger}/transactions/{transaction_id}. Get a transaction.
func (l *Ledger) ReadTransaction(ctx context.Context, transactionID string, params *ReadTransactionParams, options ...Option) (*Transaction, error) {
	return callForStruct[Transaction](ctx, l.client, request{route: routeReadTransaction, path: []any{l.name, transactionID}, query: params, options: options})
}

var routeCancelTransaction = &route{method: "POST", path: "/v1/ledgers/{ledger}/transactions/{transaction_id}/cancel", writes: true, identity: identityItself, shape: shapeResource, accepts202: false, priority: 1}

// CancelTransaction calls POST /v1/ledgers/{ledger}/transactions/{transaction_id}/cancel. Cancel a transaction whose outcome is
// unknown.
func (l *Ledger) CancelTransaction(ctx context.Context, transactionID string, options ...Option) (*Transaction, error) {
	return callForStruct[Transaction](ctx, l.client, request{route: routeCancelTransaction, path: []any{l.name, transactionID}, body: struct{}{}, options: options})
}

var routeCaptureTransaction = &route{method: "POST", path: "/v1/ledgers/{ledger}/transactions/{transaction_id}/capture", writes: true, identity: identityID, shape: shapeResource, accepts202: false, priority: 0}

// CaptureTransaction calls POST /v1/ledgers/{ledger}/transactions/{transaction_id}/capture. Capture a transaction.
func (l *Ledger) CaptureTransaction(ctx context.Context, transactionID string, body TransactionCapture, options ...Option) (*Transaction, error) {
	return callForStruct[Transaction](ctx, l.client, request{route: routeCaptureTransaction, path: []any{l.name, transactionID}, body: body, options: options})
}

var routeVoidTransaction = &route{method: "POST", path: "/v1/ledgers/{ledger}/transactions/{transaction_id}/void", writes: true, identity: identityID, shape: shapeResource, accepts202: false, priority: 0}

// VoidTransaction calls POST /v1/ledgers/{ledger}/transactions/{transaction_id}/void. Void a transaction.
func (l *Ledger) VoidTransaction(ctx context.Context, transactionID string, body VoidRequest, options ...Option) (*Transaction, error) {
	return callForStruct[Transaction](ctx, l.client, request{route: routeVoidTransaction, path: []any{l.name, transactionID}, body: body, options: options})
}

var routeAdjustTransaction = &route{method: "POST", path: "/v1/ledgers/{ledger}/transactions/{transaction_id}/adjust", writes: true, identity: identityID, shape: shapeResource, accepts202: false, priority: 1}

// AdjustTransaction calls POST /v1/ledgers/{ledger}/transactions/{transaction_id}/adjust. Change the amount or timeout of a held
// transaction.
func (l *Ledger) AdjustTransaction(ctx context.Context, transactionID string, body HoldAdjustment, options ...Option) (*Transaction, error) {
	return callForStruct[Transaction](ctx, l.client, request{route: routeAdjustTransaction, path: []any{l.name, transactionID}, body: body, options: options})
}

var routeRefundTransaction = &route{method: "POST", path: "/v1/ledgers/{ledger}/transactions/{transaction_id}/refund", writes: true, identity: identityID, shape: shapeResource, accepts202: false, priority: 1}

// RefundTransaction calls POST /v1/ledgers/{ledger}/transactions/{transaction_id}/refund. Refund a transaction.
func (l *Ledger) RefundTransaction(ctx context.Context, transactionID string, body TransactionRefund, options ...Option) (*Transaction, error) {
	return callForStruct[Transaction](ctx, l.client, request{route: routeRefundTransaction, path: []any{l.name, transactionID}, body: body, options: options})
}

var routeListReconciliations = &route{method: "GET", path: "/v1/audit/reconciliations", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 4}

// ListReconciliations calls GET /v1/audit/reconciliations. List reconciliations.
func (c *Client) ListReconciliations(ctx context.Context, options ...Option) (*ListReconciliationsResult, error) {
	return callForStruct[ListReconciliationsResult](ctx, c, request{route: routeListReconciliations, options: options})
}

var routeReconcile = &route{method: "POST", path: "/v1/audit/reconciliations", writes: true, identity: identityID, shape: shapeResource, accepts202: true, priority: 4}

// Reconcile calls POST /v1/audit/reconciliations. Reconcile an account against a CSV statement.
func (c *Client) Reconcile(ctx context.Context, body ReconciliationInput, options ...Option) (*Job, error) {
	return callForStruct[Job](ctx, c, request{route: routeReconcile, body: body, options: options})
}

var routeReadReconciliation = &route{method: "GET", path: "/v1/audit/reconciliations/{reconciliation_id}", writes: false, identity: identityItself, shape: shapeResource, accepts202: false, priority: 4}

// ReadReconciliation calls GET /v1/audit/reconciliations/{reconciliation_id}. Get a reconciliation.
func (c *Client) ReadReconciliation(ctx context.Context, reconciliationID string, options ...Option) (*Reconciliation, error) {
	return callForStruct[Reconciliation](ctx, c, request{route: routeReadReconciliation, path: []any{reconciliationID}, options: options})
}

var routeDecideReconciliation = &route{method: "POST", path: "/v1/audit/reconciliations/{reconciliation_id}/decisions", writes: true, identity: identityNone, shape: shapeObject, accepts202: false, priority: 4}

// DecideReconciliation calls POST /v1/audit/reconciliations/{reconciliation_id}/decisions. Resolve open lines of a
// reconciliation.
func (c *Client) DecideReconciliation(ctx context.Context, reconciliationID string, body Decisions, options ...Option) (*StoredRecord, error) {
	return callForStruct[StoredRecord](ctx, c, request{route: routeDecideReconciliation, path: []any{reconciliationID}, body: body, options: options})
}

var routeReconcileFile = &route{method: "POST", path: "/v1/audit/statements", writes: true, identity: identityHeader, shape: shapeResource, accepts202: true, priority: 4}

// ReconcileFile calls POST /v1/audit/statements. Reconcile a bank statement file.
func (c *Client) ReconcileFile(ctx context.Context, file []byte, params *ReconcileFileParams, options ...Option) (*Job, error) {
	return callForStruct[Job](ctx, c, request{route: routeReconcileFile, upload: file, query: params, options: options})
}

var routeTryTransfers = &route{method: "POST", path: "/v1/ledgers/{ledger}/trials/batch", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 3}

// TryTransfers calls POST /v1/ledgers/{ledger}/trials/batch. Dry-run a batch of transfers.
func (l *Ledger) TryTransfers(ctx context.Context, body TryTransfersRequest, options ...Option) (*TryTransfersResult, error) {
	return callForStruct[TryTransfersResult](ctx, l.client, request{route: routeTryTransfers, path: []any{l.name}, body: body, options: options})
}

var routeListImports = &route{method: "GET", path: "/v1/ledgers/{ledger}/imports", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 3}

// ListImports calls GET /v1/ledgers/{ledger}/imports. List import reports, newest first.
func (l *Ledger) ListImports(ctx context.Context, params *ListImportsParams, options ...Option) (*RecordPage, error) {
	return callForStruct[RecordPage](ctx, l.client, request{route: routeListImports, path: []any{l.name}, query: params, options: options})
}

// IterImports is like ListImports, but reads all pages.
func (l *Ledger) IterImports(ctx context.Context, params *ListImportsParams, options ...Option) *Iterator[RecordPageItem] {
	return iterate[RecordPageItem](ctx, l.client, request{route: routeListImports, path: []any{l.name}, query: params, options: options})
}

var routeRecordImport = &route{method: "POST", path: "/v1/ledgers/{ledger}/imports", writes: true, identity: identityNone, shape: shapeObject, accepts202: false, priority: 3}

// RecordImport calls POST /v1/ledgers/{ledger}/imports. Store an import report.
func (l *Ledger) RecordImport(ctx context.Context, body ImportRecord, options ...Option) (*StoredRecord, error) {
	return callForStruct[StoredRecord](ctx, l.client, request{route: routeRecordImport, path: []any{l.name}, body: body, options: options})
}

var routePreviewImport = &route{method: "POST", path: "/v1/ledgers/{ledger}/imports/preview", writes: false, identity: identityItself, shape: shapeObject, accepts202: false, priority: 3}

// PreviewImport calls POST /v1/ledgers/{ledger}/imports/preview. Preview a file import.
func (l *Ledger) PreviewImport(ctx context.Context, file []byte, params *PreviewImportParams, options ...Option) (*ImportPreview, error) {
	return callForStruct[ImportPreview](ctx, l.client, request{route: routePreviewImport, path: []any{l.name}, upload: file, query: params, options: options})
}

var routeListImportMarks = &route{method: "GET", path: "/v1/ledgers/{ledger}/import-marks/{import_mark_id}", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 3}

// ListImportMarks calls GET /v1/ledgers/{ledger}/import-marks/{import_mark_id}. List the import marks of a source.
func (l *Ledger) ListImportMarks(ctx context.Context, importMarkID string, params *ListImportMarksParams, options ...Option) (*RecordPage, error) {
	return callForStruct[RecordPage](ctx, l.client, request{route: routeListImportMarks, path: []any{l.name, importMarkID}, query: params, options: options})
}

// IterImportMarks is like ListImportMarks, but reads all pages.
func (l *Ledger) IterImportMarks(ctx context.Context, importMarkID string, params *ListImportMarksParams, options ...Option) *Iterator[RecordPageItem] {
	return iterate[RecordPageItem](ctx, l.client, request{route: routeListImportMarks, path: []any{l.name, importMarkID}, query: params, options: options})
}

var routeRecordImportMarks = &route{method: "POST", path: "/v1/ledgers/{ledger}/import-marks/{import_mark_id}", writes: true, identity: identityNone, shape: shapeObject, accepts202: false, priority: 3}

// RecordImportMarks calls POST /v1/ledgers/{ledger}/import-marks/{import_mark_id}. Store import marks for a source.
func (l *Ledger) RecordImportMarks(ctx context.Context, importMarkID string, body MarksRecord, options ...Option) (*StoredRecord, error) {
	return callForStruct[StoredRecord](ctx, l.client, request{route: routeRecordImportMarks, path: []any{l.name, importMarkID}, body: body, options: options})
}

var routeListMappings = &route{method: "GET", path: "/v1/mappings", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 3}

// ListMappings calls GET /v1/mappings. List shared mappings, newest first.
func (c *Client) ListMappings(ctx context.Context, params *ListMappingsParams, options ...Option) (*RecordPage, error) {
	return callForStruct[RecordPage](ctx, c, request{route: routeListMappings, query: params, options: options})
}

// IterMappings is like ListMappings, but reads all pages.
func (c *Client) IterMappings(ctx context.Context, params *ListMappingsParams, options ...Option) *Iterator[RecordPageItem] {
	return iterate[RecordPageItem](ctx, c, request{route: routeListMappings, query: params, options: options})
}

var routeSaveMapping = &route{method: "POST", path: "/v1/mappings", writes: true, identity: identityNone, shape: shapeObject, accepts202: false, priority: 3}

// SaveMapping calls POST /v1/mappings. Store a shared mapping.
func (c *Client) SaveMapping(ctx context.Context, body MappingRecord, options ...Option) (*StoredRecord, error) {
	return callForStruct[StoredRecord](ctx, c, request{route: routeSaveMapping, body: body, options: options})
}

var routeReadAuditStatus = &route{method: "GET", path: "/v1/audit/status", writes: false, identity: identityItself, shape: shapeObject, accepts202: false, priority: -1}

// ReadAuditStatus calls GET /v1/audit/status. Get the audit status of each shard.
func (c *Client) ReadAuditStatus(ctx context.Context, params *ReadAuditStatusParams, options ...Option) (*AuditStatus, error) {
	return callForStruct[AuditStatus](ctx, c, request{route: routeReadAuditStatus, query: params, options: options})
}

var routeListAuditReports = &route{method: "GET", path: "/v1/audit/reports", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 4}

// ListAuditReports calls GET /v1/audit/reports. List audit reports.
func (c *Client) ListAuditReports(ctx context.Context, options ...Option) (*ListAuditReportsResult, error) {
	return callForStruct[ListAuditReportsResult](ctx, c, request{route: routeListAuditReports, options: options})
}

var routeRunAudit = &route{method: "POST", path: "/v1/audit/reports", writes: true, identity: identityHeader, shape: shapeResource, accepts202: true, priority: 4}

// RunAudit calls POST /v1/audit/reports. Start an audit.
func (c *Client) RunAudit(ctx context.Context, options ...Option) (*Job, error) {
	return callForStruct[Job](ctx, c, request{route: routeRunAudit, body: struct{}{}, options: options})
}

var routeReadAuditReport = &route{method: "GET", path: "/v1/audit/reports/{report_id}", writes: false, identity: identityItself, shape: shapeObject, accepts202: false, priority: 4}

// ReadAuditReport calls GET /v1/audit/reports/{report_id}. Get an audit report or job.
func (c *Client) ReadAuditReport(ctx context.Context, reportID string, options ...Option) (*AuditReport, error) {
	return callForStruct[AuditReport](ctx, c, request{route: routeReadAuditReport, path: []any{reportID}, options: options})
}

var routeListLedgerAuditReports = &route{method: "GET", path: "/v1/ledgers/{ledger}/audit/reports", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 4}

// ListLedgerAuditReports calls GET /v1/ledgers/{ledger}/audit/reports. List a ledger's audit reports.
func (l *Ledger) ListLedgerAuditReports(ctx context.Context, options ...Option) (*ListLedgerAuditReportsResult, error) {
	return callForStruct[ListLedgerAuditReportsResult](ctx, l.client, request{route: routeListLedgerAuditReports, path: []any{l.name}, options: options})
}

var routeRunLedgerAudit = &route{method: "POST", path: "/v1/ledgers/{ledger}/audit/reports", writes: true, identity: identityHeader, shape: shapeResource, accepts202: true, priority: 4}

// RunLedgerAudit calls POST /v1/ledgers/{ledger}/audit/reports. Start an audit of one ledger.
func (l *Ledger) RunLedgerAudit(ctx context.Context, options ...Option) (*Job, error) {
	return callForStruct[Job](ctx, l.client, request{route: routeRunLedgerAudit, path: []any{l.name}, body: struct{}{}, options: options})
}

var routeReadLedgerAuditReport = &route{method: "GET", path: "/v1/ledgers/{ledger}/audit/reports/{report_id}", writes: false, identity: identityItself, shape: shapeObject, accepts202: false, priority: 4}

// ReadLedgerAuditReport calls GET /v1/ledgers/{ledger}/audit/reports/{report_id}. Get a ledger's audit report or job.
func (l *Ledger) ReadLedgerAuditReport(ctx context.Context, reportID string, options ...Option) (*AuditReport, error) {
	return callForStruct[AuditReport](ctx, l.client, request{route: routeReadLedgerAuditReport, path: []any{l.name, reportID}, options: options})
}

var routeReadAuditJournal = &route{method: "GET", path: "/v1/audit/journal/{shard}", writes: false, identity: identityItself, shape: shapeAny, accepts202: false, priority: -1}

// ReadAuditJournal calls GET /v1/audit/journal/{shard}. Read a shard's raw journal.
func (c *Client) ReadAuditJournal(ctx context.Context, shard int64, params *ReadAuditJournalParams, options ...Option) ([]byte, error) {
	return callForValue[[]byte](ctx, c, request{route: routeReadAuditJournal, path: []any{shard}, query: params, options: options})
}

var routeReadAuditAccounts = &route{method: "GET", path: "/v1/audit/accounts/{shard}", writes: false, identity: identityItself, shape: shapeAny, accepts202: false, priority: 4}

// ReadAuditAccounts calls GET /v1/audit/accounts/{shard}. Read a shard's raw accounts.
func (c *Client) ReadAuditAccounts(ctx context.Context, shard int64, params *ReadAuditAccountsParams, options ...Option) ([]byte, error) {
	return callForValue[[]byte](ctx, c, request{route: routeReadAuditAccounts, path: []any{shard}, query: params, options: options})
}

var routeReadAuditClassSums = &route{method: "GET", path: "/v1/audit/class-sums/{shard}", writes: false, identity: identityItself, shape: shapeAny, accepts202: false, priority: 4}

// ReadAuditClassSums calls GET /v1/audit/class-sums/{shard}. Read a shard's raw class sums.
func (c *Client) ReadAuditClassSums(ctx context.Context, shard int64, params *ReadAuditClassSumsParams, options ...Option) ([]byte, error) {
	return callForValue[[]byte](ctx, c, request{route: routeReadAuditClassSums, path: []any{shard}, query: params, options: options})
}

var routeReadTreeHeads = &route{method: "GET", path: "/v1/audit/tree-heads", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 4}

// ReadTreeHeads calls GET /v1/audit/tree-heads. Get the signed tree heads.
func (c *Client) ReadTreeHeads(ctx context.Context, params *ReadTreeHeadsParams, options ...Option) (*TreeHeads, error) {
	return callForStruct[TreeHeads](ctx, c, request{route: routeReadTreeHeads, query: params, options: options})
}

var routeReadTreeConsistency = &route{method: "GET", path: "/v1/audit/tree-heads/consistency", writes: false, identity: identityItself, shape: shapeObject, accepts202: false, priority: 4}

// ReadTreeConsistency calls GET /v1/audit/tree-heads/consistency. Get a consistency proof.
func (c *Client) ReadTreeConsistency(ctx context.Context, params *ReadTreeConsistencyParams, options ...Option) (*ConsistencyProof, error) {
	return callForStruct[ConsistencyProof](ctx, c, request{route: routeReadTreeConsistency, query: params, options: options})
}

var routeReadTransferProof = &route{method: "GET", path: "/v1/audit/proofs/transfers/{ledger}/{transfer_id}", writes: false, identity: identityItself, shape: shapeObject, accepts202: false, priority: 4}

// ReadTransferProof calls GET /v1/audit/proofs/transfers/{ledger}/{transfer_id}. Get an inclusion proof for a transfer.
func (c *Client) ReadTransferProof(ctx context.Context, ledger string, transferID string, options ...Option) (*TransferProof, error) {
	return callForStruct[TransferProof](ctx, c, request{route: routeReadTransferProof, path: []any{ledger, transferID}, options: options})
}

var routeReadCluster = &route{method: "GET", path: "/v1/cluster", writes: false, identity: identityItself, shape: shapeObject, accepts202: false, priority: -1}

// ReadCluster calls GET /v1/cluster. Get the cluster status.
func (c *Client) ReadCluster(ctx context.Context, options ...Option) (*Cluster, error) {
	return callForStruct[Cluster](ctx, c, request{route: routeReadCluster, options: options})
}

var routeListNodes = &route{method: "GET", path: "/v1/cluster/nodes", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: -1}

// ListNodes calls GET /v1/cluster/nodes. List nodes.
func (c *Client) ListNodes(ctx context.Context, options ...Option) (*ClusterNodes, error) {
	return callForStruct[ClusterNodes](ctx, c, request{route: routeListNodes, options: options})
}

var routePutNode = &route{method: "PUT", path: "/v1/cluster/nodes/{node_id}", writes: true, identity: identityRequest, shape: shapeObject, accepts202: false, priority: -1}

// PutNode calls PUT /v1/cluster/nodes/{node_id}. Add or update a node.
func (c *Client) PutNode(ctx context.Context, nodeID string, body NodeRequest, options ...Option) (*ClusterChange, error) {
	return callForStruct[ClusterChange](ctx, c, request{route: routePutNode, path: []any{nodeID}, body: body, options: options})
}

var routeReplaceNode = &route{method: "POST", path: "/v1/cluster/nodes/{node_id}/replace", writes: true, identity: identityRequest, shape: shapeObject, accepts202: false, priority: -1}

// ReplaceNode calls POST /v1/cluster/nodes/{node_id}/replace. Replace a node that lost its disk.
func (c *Client) ReplaceNode(ctx context.Context, nodeID string, body NodeReplacement, options ...Option) (*ClusterChange, error) {
	return callForStruct[ClusterChange](ctx, c, request{route: routeReplaceNode, path: []any{nodeID}, body: body, options: options})
}

var routeTrustDisk = &route{method: "POST", path: "/v1/cluster/nodes/{node_id}/trust-disk", writes: true, identity: identityNone, shape: shapeObject, accepts202: false, priority: -1}

// TrustDisk calls POST /v1/cluster/nodes/{node_id}/trust-disk. Declare that a node's disk is current.
func (c *Client) TrustDisk(ctx context.Context, nodeID string, options ...Option) (*DiskTrust, error) {
	return callForStruct[DiskTrust](ctx, c, request{route: routeTrustDisk, path: []any{nodeID}, body: struct{}{}, options: options})
}

var routeAcceptClock = &route{method: "POST", path: "/v1/cluster/nodes/{node_id}/accept-clock", writes: true, identity: identityNone, shape: shapeObject, accepts202: false, priority: -1}

// AcceptClock calls POST /v1/cluster/nodes/{node_id}/accept-clock. Accept a step of a node's clock.
func (c *Client) AcceptClock(ctx context.Context, nodeID string, options ...Option) (*AcceptedClock, error) {
	return callForStruct[AcceptedClock](ctx, c, request{route: routeAcceptClock, path: []any{nodeID}, body: struct{}{}, options: options})
}

var routeSetFormatLevel = &route{method: "PUT", path: "/v1/cluster/format-level", writes: true, identity: identityRequest, shape: shapeObject, accepts202: false, priority: -1}

// SetFormatLevel calls PUT /v1/cluster/format-level. Finish an upgrade.
func (c *Client) SetFormatLevel(ctx context.Context, body FormatLevelRequest, options ...Option) (*ClusterChange, error) {
	return callForStruct[ClusterChange](ctx, c, request{route: routeSetFormatLevel, body: body, options: options})
}

var routePutShard = &route{method: "PUT", path: "/v1/cluster/shards/{shard}", writes: true, identity: identityRequest, shape: shapeObject, accepts202: false, priority: -1}

// PutShard calls PUT /v1/cluster/shards/{shard}. Pin or unpin a shard.
func (c *Client) PutShard(ctx context.Context, shard int64, body ShardRequest, options ...Option) (*ClusterChange, error) {
	return callForStruct[ClusterChange](ctx, c, request{route: routePutShard, path: []any{shard}, body: body, options: options})
}

var routeListEndpoints = &route{method: "GET", path: "/v1/endpoints", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: -1}

// ListEndpoints calls GET /v1/endpoints. List API endpoints.
func (c *Client) ListEndpoints(ctx context.Context, options ...Option) (*EndpointList, error) {
	return callForStruct[EndpointList](ctx, c, request{route: routeListEndpoints, options: options})
}

var routeListSettings = &route{method: "GET", path: "/v1/cluster/settings", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: -1}

// ListSettings calls GET /v1/cluster/settings. List cluster settings.
func (c *Client) ListSettings(ctx context.Context, options ...Option) (*SettingList, error) {
	return callForStruct[SettingList](ctx, c, request{route: routeListSettings, options: options})
}

var routePutSetting = &route{method: "PUT", path: "/v1/cluster/settings/{setting_id}", writes: true, identity: identityRequest, shape: shapeObject, accepts202: false, priority: -1}

// PutSetting calls PUT /v1/cluster/settings/{setting_id}. Change a setting.
func (c *Client) PutSetting(ctx context.Context, settingID string, body SettingRequest, options ...Option) (*ClusterChange, error) {
	return callForStruct[ClusterChange](ctx, c, request{route: routePutSetting, path: []any{settingID}, body: body, options: options})
}

var routeListChanges = &route{method: "GET", path: "/v1/cluster/changes", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: -1}

// ListChanges calls GET /v1/cluster/changes. List setting changes.
func (c *Client) ListChanges(ctx context.Context, options ...Option) (*SettingChangeList, error) {
	return callForStruct[SettingChangeList](ctx, c, request{route: routeListChanges, options: options})
}

var routeRollBackChange = &route{method: "POST", path: "/v1/cluster/changes/{change_id}/rollback", writes: true, identity: identityRequest, shape: shapeObject, accepts202: false, priority: -1}

// RollBackChange calls POST /v1/cluster/changes/{change_id}/rollback. Roll back a setting change.
func (c *Client) RollBackChange(ctx context.Context, changeID string, body RollbackRequest, options ...Option) (*ClusterChange, error) {
	return callForStruct[ClusterChange](ctx, c, request{route: routeRollBackChange, path: []any{changeID}, body: body, options: options})
}

var routeReadNodeStatus = &route{method: "GET", path: "/v1/cluster/status", writes: false, identity: identityItself, shape: shapeObject, accepts202: false, priority: -1}

// ReadNodeStatus calls GET /v1/cluster/status. Get the health of this node.
func (c *Client) ReadNodeStatus(ctx context.Context, options ...Option) (*NodeStatus, error) {
	return callForStruct[NodeStatus](ctx, c, request{route: routeReadNodeStatus, options: options})
}

var routeListAlerts = &route{method: "GET", path: "/v1/alerts", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: -1}

// ListAlerts calls GET /v1/alerts. List this node's active alerts.
func (c *Client) ListAlerts(ctx context.Context, options ...Option) (*AlertList, error) {
	return callForStruct[AlertList](ctx, c, request{route: routeListAlerts, options: options})
}

var routeReadMetricsHistory = &route{method: "GET", path: "/v1/metrics/history", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: -1}

// ReadMetricsHistory calls GET /v1/metrics/history. Get this node's metrics history.
func (c *Client) ReadMetricsHistory(ctx context.Context, options ...Option) (*MinuteList, error) {
	return callForStruct[MinuteList](ctx, c, request{route: routeReadMetricsHistory, options: options})
}

var routeListInDoubt = &route{method: "GET", path: "/v1/audit/in-doubt", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: -1}

// ListInDoubt calls GET /v1/audit/in-doubt. List overdue transactions.
func (c *Client) ListInDoubt(ctx context.Context, options ...Option) (*InDoubtList, error) {
	return callForStruct[InDoubtList](ctx, c, request{route: routeListInDoubt, options: options})
}

var routeListDrills = &route{method: "GET", path: "/v1/drills", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: -1}

// ListDrills calls GET /v1/drills. List chaos drills.
func (c *Client) ListDrills(ctx context.Context, options ...Option) (*DrillList, error) {
	return callForStruct[DrillList](ctx, c, request{route: routeListDrills, options: options})
}

var routePostDrill = &route{method: "POST", path: "/v1/drills", writes: true, identity: identityRequest, shape: shapeObject, accepts202: false, priority: -1}

// PostDrill calls POST /v1/drills. Record the result of a chaos drill.
func (c *Client) PostDrill(ctx context.Context, body DrillReport, options ...Option) (*ClusterChange, error) {
	return callForStruct[ClusterChange](ctx, c, request{route: routePostDrill, body: body, options: options})
}

var routeListBackups = &route{method: "GET", path: "/v1/backups", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: -1}

// ListBackups calls GET /v1/backups. List the status of backup writers.
func (c *Client) ListBackups(ctx context.Context, options ...Option) (*BackupList, error) {
	return callForStruct[BackupList](ctx, c, request{route: routeListBackups, options: options})
}

var routePutBackup = &route{method: "PUT", path: "/v1/backups/{backup_id}", writes: true, identity: identityItself, shape: shapeObject, accepts202: false, priority: -1}

// PutBackup calls PUT /v1/backups/{backup_id}. Report the age of a backup to this node.
func (c *Client) PutBackup(ctx context.Context, backupID string, body BackupReport, options ...Option) (map[string]any, error) {
	return callForValue[map[string]any](ctx, c, request{route: routePutBackup, path: []any{backupID}, body: body, options: options})
}

var routeReadSelf = &route{method: "GET", path: "/v1/access/self", writes: false, identity: identityItself, shape: shapeObject, accepts202: false, priority: -1}

// ReadSelf calls GET /v1/access/self. Get your identity and permissions.
func (c *Client) ReadSelf(ctx context.Context, options ...Option) (*Caller, error) {
	return callForStruct[Caller](ctx, c, request{route: routeReadSelf, options: options})
}

var routeCreateToken = &route{method: "POST", path: "/v1/access/tokens", writes: true, identity: identityNone, shape: shapeObject, accepts202: false, priority: -1}

// CreateToken calls POST /v1/access/tokens. Create a short-lived token.
func (c *Client) CreateToken(ctx context.Context, body TokenRequest, options ...Option) (*ShortToken, error) {
	return callForStruct[ShortToken](ctx, c, request{route: routeCreateToken, body: body, options: options})
}

var routeListKeys = &route{method: "GET", path: "/v1/access/keys", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: -1}

// ListKeys calls GET /v1/access/keys. List API keys.
func (c *Client) ListKeys(ctx context.Context, params *ListKeysParams, options ...Option) (*KeyPage, error) {
	return callForStruct[KeyPage](ctx, c, request{route: routeListKeys, query: params, options: options})
}

// IterKeys is like ListKeys, but reads all pages.
func (c *Client) IterKeys(ctx context.Context, params *ListKeysParams, options ...Option) *Iterator[Key] {
	return iterate[Key](ctx, c, request{route: routeListKeys, query: params, options: options})
}

var routeCreateKey = &route{method: "POST", path: "/v1/access/keys", writes: true, identity: identityNone, shape: shapeObject, accepts202: false, priority: -1}

// CreateKey calls POST /v1/access/keys. Create an API key.
func (c *Client) CreateKey(ctx context.Context, body NewKey, options ...Option) (*Key, error) {
	return callForStruct[Key](ctx, c, request{route: routeCreateKey, body: body, options: options})
}

var routeReadKey = &route{method: "GET", path: "/v1/access/keys/{key_id}", writes: false, identity: identityItself, shape: shapeObject, accepts202: false, priority: -1}

// ReadKey calls GET /v1/access/keys/{key_id}. Get an API key.
func (c *Client) ReadKey(ctx context.Context, keyID string, options ...Option) (*Key, error) {
	return callForStruct[Key](ctx, c, request{route: routeReadKey, path: []any{keyID}, options: options})
}

var routeRevokeKey = &route{method: "DELETE", path: "/v1/access/keys/{key_id}", writes: true, identity: identityItself, shape: shapeObject, accepts202: false, priority: -1}

// RevokeKey calls DELETE /v1/access/keys/{key_id}. Revoke an API key.
func (c *Client) RevokeKey(ctx context.Context, keyID string, options ...Option) (*Key, error) {
	return callForStruct[Key](ctx, c, request{route: routeRevokeKey, path: []any{keyID}, options: options})
}

var routeRotateKey = &route{method: "POST", path: "/v1/access/keys/{key_id}/rotate", writes: true, identity: identityNone, shape: shapeObject, accepts202: false, priority: -1}

// RotateKey calls POST /v1/access/keys/{key_id}/rotate. Rotate an API key.
func (c *Client) RotateKey(ctx context.Context, keyID string, body KeyRotation, options ...Option) (*Key, error) {
	return callForStruct[Key](ctx, c, request{route: routeRotateKey, path: []any{keyID}, body: body, options: options})
}

var routeListBlockedTokens = &route{method: "GET", path: "/v1/access/blocked-tokens", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: -1}

// ListBlockedTokens calls GET /v1/access/blocked-tokens. List JWT blocks.
func (c *Client) ListBlockedTokens(ctx context.Context, params *ListBlockedTokensParams, options ...Option) (*BlockedTokensPage, error) {
	return callForStruct[BlockedTokensPage](ctx, c, request{route: routeListBlockedTokens, query: params, options: options})
}

// IterBlockedTokens is like ListBlockedTokens, but reads all pages.
func (c *Client) IterBlockedTokens(ctx context.Context, params *ListBlockedTokensParams, options ...Option) *Iterator[BlockedTokens] {
	return iterate[BlockedTokens](ctx, c, request{route: routeListBlockedTokens, query: params, options: options})
}

var routeBlockTokens = &route{method: "POST", path: "/v1/access/blocked-tokens", writes: true, identity: identityNone, shape: shapeObject, accepts202: false, priority: -1}

// BlockTokens calls POST /v1/access/blocked-tokens. Block JWTs by subject, client or token id.
func (c *Client) BlockTokens(ctx context.Context, body BlockedTokens, options ...Option) (*BlockedTokens, error) {
	return callForStruct[BlockedTokens](ctx, c, request{route: routeBlockTokens, body: body, options: options})
}

var routeListWebhooks = &route{method: "GET", path: "/v1/ledgers/{ledger}/webhooks", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 3}

// ListWebhooks calls GET /v1/ledgers/{ledger}/webhooks. List webhooks.
func (l *Ledger) ListWebhooks(ctx context.Context, params *ListWebhooksParams, options ...Option) (*WebhookPage, error) {
	return callForStruct[WebhookPage](ctx, l.client, request{route: routeListWebhooks, path: []any{l.name}, query: params, options: options})
}

// IterWebhooks is like ListWebhooks, but reads all pages.
func (l *Ledger) IterWebhooks(ctx context.Context, params *ListWebhooksParams, options ...Option) *Iterator[Webhook] {
	return iterate[Webhook](ctx, l.client, request{route: routeListWebhooks, path: []any{l.name}, query: params, options: options})
}

var routeCreateWebhook = &route{method: "POST", path: "/v1/ledgers/{ledger}/webhooks", writes: true, identity: identityItself, shape: shapeResource, accepts202: false, priority: 3}

// CreateWebhook calls POST /v1/ledgers/{ledger}/webhooks. Create a webhook.
func (l *Ledger) CreateWebhook(ctx context.Context, body NewWebhook, options ...Option) (*Webhook, error) {
	return callForStruct[Webhook](ctx, l.client, request{route: routeCreateWebhook, path: []any{l.name}, body: body, options: options})
}

var routeReadWebhook = &route{method: "GET", path: "/v1/ledgers/{ledger}/webhooks/{webhook_id}", writes: false, identity: identityItself, shape: shapeResource, accepts202: false, priority: 3}

// ReadWebhook calls GET /v1/ledgers/{ledger}/webhooks/{webhook_id}. Get a webhook and its delivery status.
func (l *Ledger) ReadWebhook(ctx context.Context, webhookID string, options ...Option) (*Webhook, error) {
	return callForStruct[Webhook](ctx, l.client, request{route: routeReadWebhook, path: []any{l.name, webhookID}, options: options})
}

var routeChangeWebhook = &route{method: "PATCH", path: "/v1/ledgers/{ledger}/webhooks/{webhook_id}", writes: true, identity: identityItself, shape: shapeResource, accepts202: false, priority: 3}

// ChangeWebhook calls PATCH /v1/ledgers/{ledger}/webhooks/{webhook_id}. Update, pause or resume a webhook.
func (l *Ledger) ChangeWebhook(ctx context.Context, webhookID string, body WebhookChange, options ...Option) (*Webhook, error) {
	return callForStruct[Webhook](ctx, l.client, request{route: routeChangeWebhook, path: []any{l.name, webhookID}, body: body, options: options})
}

var routeDeleteWebhook = &route{method: "DELETE", path: "/v1/ledgers/{ledger}/webhooks/{webhook_id}", writes: true, identity: identityItself, shape: shapeResource, accepts202: false, priority: 3}

// DeleteWebhook calls DELETE /v1/ledgers/{ledger}/webhooks/{webhook_id}. Delete a webhook.
func (l *Ledger) DeleteWebhook(ctx context.Context, webhookID string, options ...Option) (*Webhook, error) {
	return callForStruct[Webhook](ctx, l.client, request{route: routeDeleteWebhook, path: []any{l.name, webhookID}, options: options})
}

var routeRotateWebhookSecret = &route{method: "POST", path: "/v1/ledgers/{ledger}/webhooks/{webhook_id}/rotate", writes: true, identity: identityHeader, shape: shapeResource, accepts202: false, priority: 3}

// RotateWebhookSecret calls POST /v1/ledgers/{ledger}/webhooks/{webhook_id}/rotate. Rotate a webhook's secret.
func (l *Ledger) RotateWebhookSecret(ctx context.Context, webhookID string, body RotateWebhookSecretRequest, options ...Option) (*Webhook, error) {
	return callForStruct[Webhook](ctx, l.client, request{route: routeRotateWebhookSecret, path: []any{l.name, webhookID}, body: body, options: options})
}

var routeReplayWebhook = &route{method: "POST", path: "/v1/ledgers/{ledger}/webhooks/{webhook_id}/replay", writes: true, identity: identityNone, shape: shapeResource, accepts202: false, priority: 3}

// ReplayWebhook calls POST /v1/ledgers/{ledger}/webhooks/{webhook_id}/replay. Replay webhook events.
func (l *Ledger) ReplayWebhook(ctx context.Context, webhookID string, body ReplayWebhookRequest, options ...Option) (*Webhook, error) {
	return callForStruct[Webhook](ctx, l.client, request{route: routeReplayWebhook, path: []any{l.name, webhookID}, body: body, options: options})
}

var routeListDeadLetters = &route{method: "GET", path: "/v1/ledgers/{ledger}/webhooks/{webhook_id}/dead-letters", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 3}

// ListDeadLetters calls GET /v1/ledgers/{ledger}/webhooks/{webhook_id}/dead-letters. List a webhook's dead letters.
func (l *Ledger) ListDeadLetters(ctx context.Context, webhookID string, params *ListDeadLettersParams, options ...Option) (*DeadLetterPage, error) {
	return callForStruct[DeadLetterPage](ctx, l.client, request{route: routeListDeadLetters, path: []any{l.name, webhookID}, query: params, options: options})
}

// IterDeadLetters is like ListDeadLetters, but reads all pages.
func (l *Ledger) IterDeadLetters(ctx context.Context, webhookID string, params *ListDeadLettersParams, options ...Option) *Iterator[DeadLetter] {
	return iterate[DeadLetter](ctx, l.client, request{route: routeListDeadLetters, path: []any{l.name, webhookID}, query: params, options: options})
}

var routeReadApprovalRules = &route{method: "GET", path: "/v1/ledgers/{ledger}/approval-rules", writes: false, identity: identityItself, shape: shapeObject, accepts202: false, priority: 3}

// ReadApprovalRules calls GET /v1/ledgers/{ledger}/approval-rules. Get the approval rules.
func (l *Ledger) ReadApprovalRules(ctx context.Context, options ...Option) (*ApprovalRules, error) {
	return callForStruct[ApprovalRules](ctx, l.client, request{route: routeReadApprovalRules, path: []any{l.name}, options: options})
}

var routeSetApprovalRules = &route{method: "PUT", path: "/v1/ledgers/{ledger}/approval-rules", writes: true, identity: identityItself, shape: shapeObject, accepts202: false, priority: 3}

// SetApprovalRules calls PUT /v1/ledgers/{ledger}/approval-rules. Set the approval rules.
func (l *Ledger) SetApprovalRules(ctx context.Context, body ApprovalRulesRequest, options ...Option) (*ApprovalRules, error) {
	return callForStruct[ApprovalRules](ctx, l.client, request{route: routeSetApprovalRules, path: []any{l.name}, body: body, options: options})
}

var routeListApprovals = &route{method: "GET", path: "/v1/ledgers/{ledger}/approvals", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 3}

// ListApprovals calls GET /v1/ledgers/{ledger}/approvals. List approvals, newest first.
func (l *Ledger) ListApprovals(ctx context.Context, params *ListApprovalsParams, options ...Option) (*ApprovalPage, error) {
	return callForStruct[ApprovalPage](ctx, l.client, request{route: routeListApprovals, path: []any{l.name}, query: params, options: options})
}

// IterApprovals is like ListApprovals, but reads all pages.
func (l *Ledger) IterApprovals(ctx context.Context, params *ListApprovalsParams, options ...Option) *Iterator[Approval] {
	return iterate[Approval](ctx, l.client, request{route: routeListApprovals, path: []any{l.name}, query: params, options: options})
}

var routeReadApproval = &route{method: "GET", path: "/v1/ledgers/{ledger}/approvals/{approval_id}", writes: false, identity: identityItself, shape: shapeResource, accepts202: false, priority: 3}

// ReadApproval calls GET /v1/ledgers/{ledger}/approvals/{approval_id}. Get an approval and its request.
func (l *Ledger) ReadApproval(ctx context.Context, approvalID string, options ...Option) (*Approval, error) {
	return callForStruct[Approval](ctx, l.client, request{route: routeReadApproval, path: []any{l.name, approvalID}, options: options})
}

var routeApprove = &route{method: "POST", path: "/v1/ledgers/{ledger}/approvals/{approval_id}/approve", writes: true, identity: identityNone, shape: shapeResource, accepts202: false, priority: 3}

// Approve calls POST /v1/ledgers/{ledger}/approvals/{approval_id}/approve. Approve a request.
func (l *Ledger) Approve(ctx context.Context, approvalID string, body ApproveRequest, options ...Option) (*Approval, error) {
	return callForStruct[Approval](ctx, l.client, request{route: routeApprove, path: []any{l.name, approvalID}, body: body, options: options})
}

var routeDecline = &route{method: "POST", path: "/v1/ledgers/{ledger}/approvals/{approval_id}/decline", writes: true, identity: identityNone, shape: shapeResource, accepts202: false, priority: 3}

// Decline calls POST /v1/ledgers/{ledger}/approvals/{approval_id}/decline. Decline a request that awaits approval.
func (l *Ledger) Decline(ctx context.Context, approvalID string, body DeclineRequest, options ...Option) (*Approval, error) {
	return callForStruct[Approval](ctx, l.client, request{route: routeDecline, path: []any{l.name, approvalID}, body: body, options: options})
}

var routeListAccessJournal = &route{method: "GET", path: "/v1/access/journal", writes: false, identity: identityItself, shape: shapeList, accepts202: false, priority: 4}

// ListAccessJournal calls GET /v1/access/journal. Read the access journal.
func (c *Client) ListAccessJournal(ctx context.Context, params *ListAccessJournalParams, options ...Option) (*AccessNotePage, error) {
	return callForStruct[AccessNotePage](ctx, c, request{route: routeListAccessJournal, query: params, options: options})
}

// IterAccessJournal is like ListAccessJournal, but reads all pages.
func (c *Client) IterAccessJournal(ctx context.Context, params *ListAccessJournalParams, options ...Option) *Iterator[AccessNote] {
	return iterate[AccessNote](ctx, c, request{route: routeListAccessJournal, query: params, options: options})
}

var routeEmptySandbox = &route{method: "POST", path: "/v1/ledgers/{ledger}/empty", writes: true, identity: identityNone, shape: shapeResource, accepts202: false, priority: 3}

// EmptySandbox calls POST /v1/ledgers/{ledger}/empty. Empty a sandbox.
func (l *Ledger) EmptySandbox(ctx context.Context, body EmptySandboxRequest, options ...Option) (*LedgerInfo, error) {
	return callForStruct[LedgerInfo](ctx, l.client, request{route: routeEmptySandbox, path: []any{l.name}, body: body, options: options})
}

var routeCheckLive = &route{method: "GET", path: "/livez", writes: false, identity: identityItself, shape: shapeObject, accepts202: false, priority: -1}

// CheckLive calls GET /livez. Check liveness.
func (c *Client) CheckLive(ctx context.Context, options ...Option) (*CheckLiveResult, error) {
	return callForStruct[CheckLiveResult](ctx, c, request{route: routeCheckLive, options: options})
}

var routeCheckReady = &route{method: "GET", path: "/readyz", writes: false, identity: identityItself, shape: shapeObject, accepts202: false, priority: -1}

// CheckReady calls GET /readyz. Check readiness.
func (c *Client) CheckReady(ctx context.Context, options ...Option) (*CheckReadyResult, error) {
	return callForStruct[CheckReadyResult](ctx, c, request{route: routeCheckReady, options: options})
}

var routeReadMetrics = &route{method: "GET", path: "/metrics", writes: false, identity: identityItself, shape: shapeAny, accepts202: false, priority: -1}

// ReadMetrics calls GET /metrics. Get Prometheus metrics.
func (c *Client) ReadMetrics(ctx context.Context, options ...Option) (string, error) {
	return callForValue[string](ctx, c, request{route: routeReadMetrics, options: options})
}

var routeReadOpenAPI = &route{method: "GET", path: "/openapi.json", writes: false, identity: identityItself, shape: shapeObject, accepts202: false, priority: 4}

// ReadOpenAPI calls GET /openapi.json. Get the OpenAPI document.
func (c *Client) ReadOpenAPI(ctx context.Context, options ...Option) (map[string]any, error) {
	return callForValue[map[string]any](ctx, c, request{route: routeReadOpenAPI, options: options})
}

var routeReadAPIReference = &route{method: "GET", path: "/docs", writes: false, identity: identityItself, shape: shapeAny, accepts202: false, priority: 4}

// ReadAPIReference calls GET /docs. Get the API reference.
func (c *Client) ReadAPIReference(ctx context.Context, options ...Option) (string, error) {
	return callForValue[string](ctx, c, request{route: routeReadAPIReference, options: options})
}

var routeReadFrontPage = &route{method: "GET", path: "/", writes: false, identity: identityItself, shape: shapeAny, accepts202: false, priority: -1}

// ReadFrontPage calls GET /. Get the console or a welcome page.
func (c *Client) ReadFrontPage(ctx context.Context, options ...Option) (string, error) {
	return callForValue[string](ctx, c, request{route: routeReadFrontPage, options: options})
}

var routeReadConsoleAsset = &route{method: "GET", path: "/assets/{asset_id}", writes: false, identity: identityItself, shape: shapeAny, accepts202: false, priority: -1}

// ReadConsoleAsset calls GET /assets/{asset_id}. Get a console file.
func (c *Client) ReadConsoleAsset(ctx context.Context, assetID string, options ...Option) (string, error) {
	return callForValue[string](ctx, c, request{route: routeReadConsoleAsset, path: []any{assetID}, options: options})
}
