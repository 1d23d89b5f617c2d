// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger;

import io.paxledger.model.Account;
import io.paxledger.model.AccountChange;
import io.paxledger.model.AccountPage;
import io.paxledger.model.AccountResult;
import io.paxledger.model.AccountTotals;
import io.paxledger.model.AnnotationsChange;
import io.paxledger.model.Approval;
import io.paxledger.model.ApprovalPage;
import io.paxledger.model.ApprovalRules;
import io.paxledger.model.ApprovalRulesRequest;
import io.paxledger.model.ApproveRequest;
import io.paxledger.model.AuditReport;
import io.paxledger.model.BalanceRow;
import io.paxledger.model.BalanceSheet;
import io.paxledger.model.Chart;
import io.paxledger.model.ClosePeriodRequest;
import io.paxledger.model.CodeTotal;
import io.paxledger.model.DeadLetter;
import io.paxledger.model.DeadLetterPage;
import io.paxledger.model.Decisions;
import io.paxledger.model.DeclineRequest;
import io.paxledger.model.DeleteLedgerQuery;
import io.paxledger.model.EmptySandboxRequest;
import io.paxledger.model.EventPage;
import io.paxledger.model.ExportQuery;
import io.paxledger.model.GroupBalances;
import io.paxledger.model.HoldAdjustment;
import io.paxledger.model.HoldCapture;
import io.paxledger.model.HoldItem;
import io.paxledger.model.HoldPage;
import io.paxledger.model.HoldPageItem;
import io.paxledger.model.ImportPreview;
import io.paxledger.model.ImportRecord;
import io.paxledger.model.IncomeStatement;
import io.paxledger.model.Job;
import io.paxledger.model.LedgerChange;
import io.paxledger.model.LedgerInfo;
import io.paxledger.model.LedgerStatus;
import io.paxledger.model.LedgerStatusChange;
import io.paxledger.model.ListAccountReconciliationsQuery;
import io.paxledger.model.ListAccountTotalsQuery;
import io.paxledger.model.ListAccountsQuery;
import io.paxledger.model.ListApprovalsQuery;
import io.paxledger.model.ListDeadLettersQuery;
import io.paxledger.model.ListEventsQuery;
import io.paxledger.model.ListHoldsQuery;
import io.paxledger.model.ListImportMarksQuery;
import io.paxledger.model.ListImportsQuery;
import io.paxledger.model.ListLedgerAuditReportsResult;
import io.paxledger.model.ListPeriodsQuery;
import io.paxledger.model.ListPostingsQuery;
import io.paxledger.model.ListTransactionsQuery;
import io.paxledger.model.ListTransfersQuery;
import io.paxledger.model.ListTrialBalanceAccountsQuery;
import io.paxledger.model.ListUnclearedAccountsQuery;
import io.paxledger.model.ListWebhooksQuery;
import io.paxledger.model.MarksRecordParams;
import io.paxledger.model.NewAccount;
import io.paxledger.model.NewChart;
import io.paxledger.model.NewReconciliationSettings;
import io.paxledger.model.NewTransaction;
import io.paxledger.model.NewTransfer;
import io.paxledger.model.NewWebhook;
import io.paxledger.model.OpenedItem;
import io.paxledger.model.Period;
import io.paxledger.model.PeriodPage;
import io.paxledger.model.PeriodReport;
import io.paxledger.model.PersonalData;
import io.paxledger.model.PostedItem;
import io.paxledger.model.PreviewImportQuery;
import io.paxledger.model.ReadAccountQuery;
import io.paxledger.model.ReadAccountReconciliationQuery;
import io.paxledger.model.ReadBalanceQuery;
import io.paxledger.model.ReadBalanceResult;
import io.paxledger.model.ReadBalanceSheetQuery;
import io.paxledger.model.ReadBalancesQuery;
import io.paxledger.model.ReadChartQuery;
import io.paxledger.model.ReadIncomeStatementQuery;
import io.paxledger.model.ReadTransactionQuery;
import io.paxledger.model.ReadTransferQuery;
import io.paxledger.model.ReadTransferReconciliationQuery;
import io.paxledger.model.ReadTrialBalanceQuery;
import io.paxledger.model.ReconcileAgainQuery;
import io.paxledger.model.ReconcileLedgerFileQuery;
import io.paxledger.model.Reconciliation;
import io.paxledger.model.ReconciliationPage;
import io.paxledger.model.ReconciliationResult;
import io.paxledger.model.ReconciliationSettings;
import io.paxledger.model.ReconciliationSummary;
import io.paxledger.model.RecordPage;
import io.paxledger.model.RecordPageItem;
import io.paxledger.model.Refund;
import io.paxledger.model.ReplayWebhookRequest;
import io.paxledger.model.RotateWebhookSecretRequest;
import io.paxledger.model.StatementLine;
import io.paxledger.model.StatementPage;
import io.paxledger.model.StoredRecord;
import io.paxledger.model.SubjectKey;
import io.paxledger.model.Transaction;
import io.paxledger.model.TransactionAnnotations;
import io.paxledger.model.TransactionCapture;
import io.paxledger.model.TransactionPage;
import io.paxledger.model.TransactionRefund;
import io.paxledger.model.Transfer;
import io.paxledger.model.TransferPage;
import io.paxledger.model.TransferReconciliation;
import io.paxledger.model.TrialBalance;
import io.paxledger.model.TrialBalanceAccounts;
import io.paxledger.model.TrialBalanceAccountsItem;
import io.paxledger.model.TryTransfersRequest;
import io.paxledger.model.TryTransfersResult;
import io.paxledger.model.UnclearedAccounts;
import io.paxledger.model.UnclearedAccountsItem;
import io.paxledger.model.VoidRequest;
import io.paxledger.model.Webhook;
import io.paxledger.model.WebhookChange;
import io.paxledger.model.WebhookPage;
import java.io.OutputStream;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** One method for each route of a ledger. */
public abstract class LedgerOperations {
  final Transport transport;
  final String ledger;

  LedgerOperations(Transport transport, String ledger) {
    this.transport = transport;
    this.ledger = ledger;
  }

  /**
   * Get a ledger. Requires the scope <code>ledgers:read</code>, <code>access:write</code>, or any scope that writes to a ledger.
   * Calls <code>GET /v1/ledgers/{ledger}</code>.
   */
  public LedgerInfo readLedger() {
    return readLedger(new RequestOptions());
  }

  /**
   * Get a ledger. Requires the scope <code>ledgers:read</code>, <code>access:write</code>, or any scope that writes to a ledger.
   * Calls <code>GET /v1/ledgers/{ledger}</code>.
   */
  public LedgerInfo readLedger(RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_LEDGER, options, ledger), Json.type(LedgerInfo.class));
  }

  /**
   * Update a ledger's calendar and search rules. Requires the scope <code>ledgers:write</code>. Omitted fields keep their values.
   * The request returns when every shard has the change. After a 202, repeat it. Calls <code>PATCH /v1/ledgers/{ledger}</code>.
   */
  public LedgerInfo changeLedger() {
    return changeLedger(new LedgerChange(), new RequestOptions());
  }

  /**
   * Update a ledger's calendar and search rules. Requires the scope <code>ledgers:write</code>. Omitted fields keep their values.
   * The request returns when every shard has the change. After a 202, repeat it. Calls <code>PATCH /v1/ledgers/{ledger}</code>.
   */
  public LedgerInfo changeLedger(LedgerChange body) {
    return changeLedger(body, new RequestOptions());
  }

  /**
   * Update a ledger's calendar and search rules. Requires the scope <code>ledgers:write</code>. Omitted fields keep their values.
   * The request returns when every shard has the change. After a 202, repeat it. Calls <code>PATCH /v1/ledgers/{ledger}</code>.
   */
  public LedgerInfo changeLedger(LedgerChange body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.CHANGE_LEDGER, options, ledger).body(body.toJson()), Json.type(LedgerInfo.class));
  }

  /**
   * Delete a ledger. Requires the scope <code>cluster:write</code> for all ledgers. The ledger must be <code>suspended</code>.
   * Afterwards its routes return 410 <code>ledger_deleted</code>, its webhooks end, and API keys for only this ledger are
   * revoked. For 30 days, you can undo the deletion by setting the status. Then the keys of its personal data are destroyed. Its
   * entries stay in journals, archives and backups, and its id cannot be used again. Calls <code>DELETE
   * /v1/ledgers/{ledger}</code>.
   */
  public LedgerStatus deleteLedger() {
    return deleteLedger(new DeleteLedgerQuery(), new RequestOptions());
  }

  /**
   * Delete a ledger. Requires the scope <code>cluster:write</code> for all ledgers. The ledger must be <code>suspended</code>.
   * Afterwards its routes return 410 <code>ledger_deleted</code>, its webhooks end, and API keys for only this ledger are
   * revoked. For 30 days, you can undo the deletion by setting the status. Then the keys of its personal data are destroyed. Its
   * entries stay in journals, archives and backups, and its id cannot be used again. Calls <code>DELETE
   * /v1/ledgers/{ledger}</code>.
   */
  public LedgerStatus deleteLedger(DeleteLedgerQuery query) {
    return deleteLedger(query, new RequestOptions());
  }

  /**
   * Delete a ledger. Requires the scope <code>cluster:write</code> for all ledgers. The ledger must be <code>suspended</code>.
   * Afterwards its routes return 410 <code>ledger_deleted</code>, its webhooks end, and API keys for only this ledger are
   * revoked. For 30 days, you can undo the deletion by setting the status. Then the keys of its personal data are destroyed. Its
   * entries stay in journals, archives and backups, and its id cannot be used again. Calls <code>DELETE
   * /v1/ledgers/{ledger}</code>.
   */
  public LedgerStatus deleteLedger(DeleteLedgerQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.DELETE_LEDGER, options, ledger).query(query.toJson()), Json.type(LedgerStatus.class));
  }

  /**
   * Get the status of a ledger. Requires the scope <code>cluster:read</code> for all ledgers. It also works for a deleted ledger.
   * Calls <code>GET /v1/ledgers/{ledger}/status</code>.
   */
  public LedgerStatus readLedgerStatus() {
    return readLedgerStatus(new RequestOptions());
  }

  /**
   * Get the status of a ledger. Requires the scope <code>cluster:read</code> for all ledgers. It also works for a deleted ledger.
   * Calls <code>GET /v1/ledgers/{ledger}/status</code>.
   */
  public LedgerStatus readLedgerStatus(RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_LEDGER_STATUS, options, ledger), Json.type(LedgerStatus.class));
  }

  /**
   * Suspend or resume a ledger, or undo its deletion. Requires the scope <code>cluster:write</code> for all ledgers. A suspended
   * ledger rejects writes with 403 <code>ledger_suspended</code>, also those of other ledgers that have a leg in it, and pays no
   * scheduled transfer. Reads, exports, webhooks, erasure and the cancellation of an id continue, and holds expire. Calls
   * <code>PUT /v1/ledgers/{ledger}/status</code>.
   */
  public LedgerStatus setLedgerStatus(LedgerStatusChange body) {
    return setLedgerStatus(body, new RequestOptions());
  }

  /**
   * Suspend or resume a ledger, or undo its deletion. Requires the scope <code>cluster:write</code> for all ledgers. A suspended
   * ledger rejects writes with 403 <code>ledger_suspended</code>, also those of other ledgers that have a leg in it, and pays no
   * scheduled transfer. Reads, exports, webhooks, erasure and the cancellation of an id continue, and holds expire. Calls
   * <code>PUT /v1/ledgers/{ledger}/status</code>.
   */
  public LedgerStatus setLedgerStatus(LedgerStatusChange body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.SET_LEDGER_STATUS, options, ledger).body(body.toJson()), Json.type(LedgerStatus.class));
  }

  /**
   * Create an account. Requires the scope <code>accounts:open</code>. Repeating the request returns 200. The same id with
   * different fields returns 409. Calls <code>POST /v1/ledgers/{ledger}/accounts</code>.
   */
  public AccountResult openAccount(NewAccount body) {
    return openAccount(body, new RequestOptions());
  }

  /**
   * Create an account. Requires the scope <code>accounts:open</code>. Repeating the request returns 200. The same id with
   * different fields returns 409. Calls <code>POST /v1/ledgers/{ledger}/accounts</code>.
   */
  public AccountResult openAccount(NewAccount body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.OPEN_ACCOUNT, options, ledger).body(body.toJson()), Json.type(AccountResult.class));
  }

  /**
   * List accounts. Requires the scope <code>accounts:read</code>. Accounts are sorted by id. The cursor remembers the filter.
   * With <code>metadata</code> or <code>subject</code>, the request is a search: results come newest first, and a page can be
   * empty even if <code>has_more</code> is true. Calls <code>GET /v1/ledgers/{ledger}/accounts</code>.
   */
  public AccountPage listAccounts() {
    return listAccounts(new ListAccountsQuery(), new RequestOptions());
  }

  /**
   * List accounts. Requires the scope <code>accounts:read</code>. Accounts are sorted by id. The cursor remembers the filter.
   * With <code>metadata</code> or <code>subject</code>, the request is a search: results come newest first, and a page can be
   * empty even if <code>has_more</code> is true. Calls <code>GET /v1/ledgers/{ledger}/accounts</code>.
   */
  public AccountPage listAccounts(ListAccountsQuery query) {
    return listAccounts(query, new RequestOptions());
  }

  /**
   * List accounts. Requires the scope <code>accounts:read</code>. Accounts are sorted by id. The cursor remembers the filter.
   * With <code>metadata</code> or <code>subject</code>, the request is a search: results come newest first, and a page can be
   * empty even if <code>has_more</code> is true. Calls <code>GET /v1/ledgers/{ledger}/accounts</code>.
   */
  public AccountPage listAccounts(ListAccountsQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.LIST_ACCOUNTS, options, ledger).query(query.toJson()), Json.type(AccountPage.class));
  }

  /** Like <code>listAccounts</code>, but reads all pages as the stream is consumed. */
  public Stream<Account> streamAccounts() {
    return streamAccounts(new ListAccountsQuery(), new RequestOptions());
  }

  /** Like <code>listAccounts</code>, but reads all pages as the stream is consumed. */
  public Stream<Account> streamAccounts(ListAccountsQuery query) {
    return streamAccounts(query, new RequestOptions());
  }

  /** Like <code>listAccounts</code>, but reads all pages as the stream is consumed. */
  public Stream<Account> streamAccounts(ListAccountsQuery query, RequestOptions options) {
    return Pages.items(transport, new Request(Routes.LIST_ACCOUNTS, options, ledger).query(query.toJson()), Account.class);
  }

  /**
   * Create accounts in a batch. Requires the scope <code>accounts:open</code>. Accepts up to 8,192 accounts and returns one
   * result for each, in request order. A rejected or malformed item does not affect the others. Calls <code>POST
   * /v1/ledgers/{ledger}/accounts/batch</code>. Returns a result for each item. An <code>in_doubt</code> item may have taken
   * effect: send it again with its id.
   */
  public List<OpenedItem> openAccounts(List<NewAccount> accounts) {
    return openAccounts(accounts, new RequestOptions());
  }

  /**
   * Create accounts in a batch. Requires the scope <code>accounts:open</code>. Accepts up to 8,192 accounts and returns one
   * result for each, in request order. A rejected or malformed item does not affect the others. Calls <code>POST
   * /v1/ledgers/{ledger}/accounts/batch</code>. Returns a result for each item. An <code>in_doubt</code> item may have taken
   * effect: send it again with its id.
   */
  public List<OpenedItem> openAccounts(List<NewAccount> accounts, RequestOptions options) {
    return Batch.run(transport, new Request(Routes.OPEN_ACCOUNTS, options, ledger), "accounts", accounts, OpenedItem.class);
  }

  /**
   * Get an account and its balances. Requires the scope <code>accounts:read</code>. Calls <code>GET
   * /v1/ledgers/{ledger}/accounts/{account_id}</code>.
   */
  public Account readAccount(String accountId) {
    return readAccount(accountId, new ReadAccountQuery(), new RequestOptions());
  }

  /**
   * Get an account and its balances. Requires the scope <code>accounts:read</code>. Calls <code>GET
   * /v1/ledgers/{ledger}/accounts/{account_id}</code>.
   */
  public Account readAccount(String accountId, ReadAccountQuery query) {
    return readAccount(accountId, query, new RequestOptions());
  }

  /**
   * Get an account and its balances. Requires the scope <code>accounts:read</code>. Calls <code>GET
   * /v1/ledgers/{ledger}/accounts/{account_id}</code>.
   */
  public Account readAccount(String accountId, ReadAccountQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_ACCOUNT, options, ledger, accountId).query(query.toJson()), Json.type(Account.class));
  }

  /**
   * Update, freeze or close an account. Requires the scope <code>accounts:correct</code>. The body is a merge patch (RFC 7396):
   * omitted fields keep their values, <code>metadata</code> is merged field by field, and null removes a field. The request
   * returns when the change is in effect. Calls <code>PATCH /v1/ledgers/{ledger}/accounts/{account_id}</code>.
   */
  public AccountResult changeAccount(String accountId) {
    return changeAccount(accountId, new AccountChange(), new RequestOptions());
  }

  /**
   * Update, freeze or close an account. Requires the scope <code>accounts:correct</code>. The body is a merge patch (RFC 7396):
   * omitted fields keep their values, <code>metadata</code> is merged field by field, and null removes a field. The request
   * returns when the change is in effect. Calls <code>PATCH /v1/ledgers/{ledger}/accounts/{account_id}</code>.
   */
  public AccountResult changeAccount(String accountId, AccountChange body) {
    return changeAccount(accountId, body, new RequestOptions());
  }

  /**
   * Update, freeze or close an account. Requires the scope <code>accounts:correct</code>. The body is a merge patch (RFC 7396):
   * omitted fields keep their values, <code>metadata</code> is merged field by field, and null removes a field. The request
   * returns when the change is in effect. Calls <code>PATCH /v1/ledgers/{ledger}/accounts/{account_id}</code>.
   */
  public AccountResult changeAccount(String accountId, AccountChange body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.CHANGE_ACCOUNT, options, ledger, accountId).body(body.toJson()), Json.type(AccountResult.class));
  }

  /**
   * Get a current or historical balance. Requires the scope <code>accounts:read</code>. With <code>at</code>, returns the posted
   * totals at that time. No later transfer can change them. Historical pending amounts are not stored. A <code>local</code> read
   * can return the balances of an earlier time, which it gives in <code>at</code>. Calls <code>GET
   * /v1/ledgers/{ledger}/accounts/{account_id}/balance</code>.
   */
  public ReadBalanceResult readBalance(String accountId) {
    return readBalance(accountId, new ReadBalanceQuery(), new RequestOptions());
  }

  /**
   * Get a current or historical balance. Requires the scope <code>accounts:read</code>. With <code>at</code>, returns the posted
   * totals at that time. No later transfer can change them. Historical pending amounts are not stored. A <code>local</code> read
   * can return the balances of an earlier time, which it gives in <code>at</code>. Calls <code>GET
   * /v1/ledgers/{ledger}/accounts/{account_id}/balance</code>.
   */
  public ReadBalanceResult readBalance(String accountId, ReadBalanceQuery query) {
    return readBalance(accountId, query, new RequestOptions());
  }

  /**
   * Get a current or historical balance. Requires the scope <code>accounts:read</code>. With <code>at</code>, returns the posted
   * totals at that time. No later transfer can change them. Historical pending amounts are not stored. A <code>local</code> read
   * can return the balances of an earlier time, which it gives in <code>at</code>. Calls <code>GET
   * /v1/ledgers/{ledger}/accounts/{account_id}/balance</code>.
   */
  public ReadBalanceResult readBalance(String accountId, ReadBalanceQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_BALANCE, options, ledger, accountId).query(query.toJson()), Json.type(ReadBalanceResult.class));
  }

  /**
   * Get an account statement. Requires the scope <code>accounts:read</code>. Lines are sorted by <code>committed_at</code>, then
   * by order of execution. <code>order</code> sets the direction. <code>from</code> and <code>until</code> filter by commit time
   * and are inclusive. A strong read includes every transfer that was acknowledged before it. Calls <code>GET
   * /v1/ledgers/{ledger}/accounts/{account_id}/postings</code>.
   */
  public StatementPage listPostings(String accountId) {
    return listPostings(accountId, new ListPostingsQuery(), new RequestOptions());
  }

  /**
   * Get an account statement. Requires the scope <code>accounts:read</code>. Lines are sorted by <code>committed_at</code>, then
   * by order of execution. <code>order</code> sets the direction. <code>from</code> and <code>until</code> filter by commit time
   * and are inclusive. A strong read includes every transfer that was acknowledged before it. Calls <code>GET
   * /v1/ledgers/{ledger}/accounts/{account_id}/postings</code>.
   */
  public StatementPage listPostings(String accountId, ListPostingsQuery query) {
    return listPostings(accountId, query, new RequestOptions());
  }

  /**
   * Get an account statement. Requires the scope <code>accounts:read</code>. Lines are sorted by <code>committed_at</code>, then
   * by order of execution. <code>order</code> sets the direction. <code>from</code> and <code>until</code> filter by commit time
   * and are inclusive. A strong read includes every transfer that was acknowledged before it. Calls <code>GET
   * /v1/ledgers/{ledger}/accounts/{account_id}/postings</code>.
   */
  public StatementPage listPostings(String accountId, ListPostingsQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.LIST_POSTINGS, options, ledger, accountId).query(query.toJson()), Json.type(StatementPage.class));
  }

  /** Like <code>listPostings</code>, but reads all pages as the stream is consumed. */
  public Stream<StatementLine> streamPostings(String accountId) {
    return streamPostings(accountId, new ListPostingsQuery(), new RequestOptions());
  }

  /** Like <code>listPostings</code>, but reads all pages as the stream is consumed. */
  public Stream<StatementLine> streamPostings(String accountId, ListPostingsQuery query) {
    return streamPostings(accountId, query, new RequestOptions());
  }

  /** Like <code>listPostings</code>, but reads all pages as the stream is consumed. */
  public Stream<StatementLine> streamPostings(String accountId, ListPostingsQuery query, RequestOptions options) {
    return Pages.items(transport, new Request(Routes.LIST_POSTINGS, options, ledger, accountId).query(query.toJson()), StatementLine.class);
  }

  /**
   * Get an account's totals by code. Requires the scope <code>accounts:read</code>. Sums the lines of the account's statement on
   * a range of business days, with a row for each <code>code</code>. The default range is all days. Rows are sorted by code, and
   * a page has at most 100. All pages are of one moment. Calls <code>GET
   * /v1/ledgers/{ledger}/accounts/{account_id}/totals</code>.
   */
  public AccountTotals listAccountTotals(String accountId) {
    return listAccountTotals(accountId, new ListAccountTotalsQuery(), new RequestOptions());
  }

  /**
   * Get an account's totals by code. Requires the scope <code>accounts:read</code>. Sums the lines of the account's statement on
   * a range of business days, with a row for each <code>code</code>. The default range is all days. Rows are sorted by code, and
   * a page has at most 100. All pages are of one moment. Calls <code>GET
   * /v1/ledgers/{ledger}/accounts/{account_id}/totals</code>.
   */
  public AccountTotals listAccountTotals(String accountId, ListAccountTotalsQuery query) {
    return listAccountTotals(accountId, query, new RequestOptions());
  }

  /**
   * Get an account's totals by code. Requires the scope <code>accounts:read</code>. Sums the lines of the account's statement on
   * a range of business days, with a row for each <code>code</code>. The default range is all days. Rows are sorted by code, and
   * a page has at most 100. All pages are of one moment. Calls <code>GET
   * /v1/ledgers/{ledger}/accounts/{account_id}/totals</code>.
   */
  public AccountTotals listAccountTotals(String accountId, ListAccountTotalsQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.LIST_ACCOUNT_TOTALS, options, ledger, accountId).query(query.toJson()), Json.type(AccountTotals.class));
  }

  /** Like <code>listAccountTotals</code>, but reads all pages as the stream is consumed. */
  public Stream<CodeTotal> streamAccountTotals(String accountId) {
    return streamAccountTotals(accountId, new ListAccountTotalsQuery(), new RequestOptions());
  }

  /** Like <code>listAccountTotals</code>, but reads all pages as the stream is consumed. */
  public Stream<CodeTotal> streamAccountTotals(String accountId, ListAccountTotalsQuery query) {
    return streamAccountTotals(accountId, query, new RequestOptions());
  }

  /** Like <code>listAccountTotals</code>, but reads all pages as the stream is consumed. */
  public Stream<CodeTotal> streamAccountTotals(String accountId, ListAccountTotalsQuery query, RequestOptions options) {
    return Pages.items(transport, new Request(Routes.LIST_ACCOUNT_TOTALS, options, ledger, accountId).query(query.toJson()), CodeTotal.class);
  }

  /**
   * List an account's open holds. Requires the scopes <code>accounts:read</code> and <code>transfers:read</code>. Each page shows
   * the holds and the balances at one instant. Different pages show different instants. <code>consistency=local</code> is treated
   * as <code>snapshot</code>. Calls <code>GET /v1/ledgers/{ledger}/accounts/{account_id}/holds</code>.
   */
  public HoldPage listHolds(String accountId) {
    return listHolds(accountId, new ListHoldsQuery(), new RequestOptions());
  }

  /**
   * List an account's open holds. Requires the scopes <code>accounts:read</code> and <code>transfers:read</code>. Each page shows
   * the holds and the balances at one instant. Different pages show different instants. <code>consistency=local</code> is treated
   * as <code>snapshot</code>. Calls <code>GET /v1/ledgers/{ledger}/accounts/{account_id}/holds</code>.
   */
  public HoldPage listHolds(String accountId, ListHoldsQuery query) {
    return listHolds(accountId, query, new RequestOptions());
  }

  /**
   * List an account's open holds. Requires the scopes <code>accounts:read</code> and <code>transfers:read</code>. Each page shows
   * the holds and the balances at one instant. Different pages show different instants. <code>consistency=local</code> is treated
   * as <code>snapshot</code>. Calls <code>GET /v1/ledgers/{ledger}/accounts/{account_id}/holds</code>.
   */
  public HoldPage listHolds(String accountId, ListHoldsQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.LIST_HOLDS, options, ledger, accountId).query(query.toJson()), Json.type(HoldPage.class));
  }

  /** Like <code>listHolds</code>, but reads all pages as the stream is consumed. */
  public Stream<HoldPageItem> streamHolds(String accountId) {
    return streamHolds(accountId, new ListHoldsQuery(), new RequestOptions());
  }

  /** Like <code>listHolds</code>, but reads all pages as the stream is consumed. */
  public Stream<HoldPageItem> streamHolds(String accountId, ListHoldsQuery query) {
    return streamHolds(accountId, query, new RequestOptions());
  }

  /** Like <code>listHolds</code>, but reads all pages as the stream is consumed. */
  public Stream<HoldPageItem> streamHolds(String accountId, ListHoldsQuery query, RequestOptions options) {
    return Pages.items(transport, new Request(Routes.LIST_HOLDS, options, ledger, accountId).query(query.toJson()), HoldPageItem.class);
  }

  /**
   * List or stream events. Requires the scope <code>events:read</code>. The feed contains every committed transaction once.
   * Events of one shard are in journal order. Events of different shards are roughly in commit order. An event appears when its
   * shard has finished the transaction, a few milliseconds after the client got its response. Calls <code>GET
   * /v1/ledgers/{ledger}/events</code>.
   */
  public EventPage listEvents() {
    return listEvents(new ListEventsQuery(), new RequestOptions());
  }

  /**
   * List or stream events. Requires the scope <code>events:read</code>. The feed contains every committed transaction once.
   * Events of one shard are in journal order. Events of different shards are roughly in commit order. An event appears when its
   * shard has finished the transaction, a few milliseconds after the client got its response. Calls <code>GET
   * /v1/ledgers/{ledger}/events</code>.
   */
  public EventPage listEvents(ListEventsQuery query) {
    return listEvents(query, new RequestOptions());
  }

  /**
   * List or stream events. Requires the scope <code>events:read</code>. The feed contains every committed transaction once.
   * Events of one shard are in journal order. Events of different shards are roughly in commit order. An event appears when its
   * shard has finished the transaction, a few milliseconds after the client got its response. Calls <code>GET
   * /v1/ledgers/{ledger}/events</code>.
   */
  public EventPage listEvents(ListEventsQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.LIST_EVENTS, options, ledger).query(query.toJson()), Json.type(EventPage.class));
  }

  /**
   * Get the trial balance. Requires the scope <code>accounts:read</code>. Sums all accounts of the ledger in one snapshot across
   * all shards. The snapshot is taken at <code>at</code>. By default, it includes everything that was acknowledged before the
   * request. Debits equal credits, except for transfers to and from other ledgers. Calls <code>GET
   * /v1/ledgers/{ledger}/trial-balance</code>.
   */
  public TrialBalance readTrialBalance() {
    return readTrialBalance(new ReadTrialBalanceQuery(), new RequestOptions());
  }

  /**
   * Get the trial balance. Requires the scope <code>accounts:read</code>. Sums all accounts of the ledger in one snapshot across
   * all shards. The snapshot is taken at <code>at</code>. By default, it includes everything that was acknowledged before the
   * request. Debits equal credits, except for transfers to and from other ledgers. Calls <code>GET
   * /v1/ledgers/{ledger}/trial-balance</code>.
   */
  public TrialBalance readTrialBalance(ReadTrialBalanceQuery query) {
    return readTrialBalance(query, new RequestOptions());
  }

  /**
   * Get the trial balance. Requires the scope <code>accounts:read</code>. Sums all accounts of the ledger in one snapshot across
   * all shards. The snapshot is taken at <code>at</code>. By default, it includes everything that was acknowledged before the
   * request. Debits equal credits, except for transfers to and from other ledgers. Calls <code>GET
   * /v1/ledgers/{ledger}/trial-balance</code>.
   */
  public TrialBalance readTrialBalance(ReadTrialBalanceQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_TRIAL_BALANCE, options, ledger).query(query.toJson()), Json.type(TrialBalance.class));
  }

  /**
   * List the accounts of a trial balance. Requires the scope <code>accounts:read</code>. Returns the rows that make up the trial
   * balance at the same <code>at</code>, sorted by id. The cursor remembers the time and the filter. Accounts created after that
   * time are skipped, so a page can be short or empty even if <code>has_more</code> is true. Calls <code>GET
   * /v1/ledgers/{ledger}/trial-balance/accounts</code>.
   */
  public TrialBalanceAccounts listTrialBalanceAccounts() {
    return listTrialBalanceAccounts(new ListTrialBalanceAccountsQuery(), new RequestOptions());
  }

  /**
   * List the accounts of a trial balance. Requires the scope <code>accounts:read</code>. Returns the rows that make up the trial
   * balance at the same <code>at</code>, sorted by id. The cursor remembers the time and the filter. Accounts created after that
   * time are skipped, so a page can be short or empty even if <code>has_more</code> is true. Calls <code>GET
   * /v1/ledgers/{ledger}/trial-balance/accounts</code>.
   */
  public TrialBalanceAccounts listTrialBalanceAccounts(ListTrialBalanceAccountsQuery query) {
    return listTrialBalanceAccounts(query, new RequestOptions());
  }

  /**
   * List the accounts of a trial balance. Requires the scope <code>accounts:read</code>. Returns the rows that make up the trial
   * balance at the same <code>at</code>, sorted by id. The cursor remembers the time and the filter. Accounts created after that
   * time are skipped, so a page can be short or empty even if <code>has_more</code> is true. Calls <code>GET
   * /v1/ledgers/{ledger}/trial-balance/accounts</code>.
   */
  public TrialBalanceAccounts listTrialBalanceAccounts(ListTrialBalanceAccountsQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.LIST_TRIAL_BALANCE_ACCOUNTS, options, ledger).query(query.toJson()), Json.type(TrialBalanceAccounts.class));
  }

  /** Like <code>listTrialBalanceAccounts</code>, but reads all pages as the stream is consumed. */
  public Stream<TrialBalanceAccountsItem> streamTrialBalanceAccounts() {
    return streamTrialBalanceAccounts(new ListTrialBalanceAccountsQuery(), new RequestOptions());
  }

  /** Like <code>listTrialBalanceAccounts</code>, but reads all pages as the stream is consumed. */
  public Stream<TrialBalanceAccountsItem> streamTrialBalanceAccounts(ListTrialBalanceAccountsQuery query) {
    return streamTrialBalanceAccounts(query, new RequestOptions());
  }

  /** Like <code>listTrialBalanceAccounts</code>, but reads all pages as the stream is consumed. */
  public Stream<TrialBalanceAccountsItem> streamTrialBalanceAccounts(ListTrialBalanceAccountsQuery query, RequestOptions options) {
    return Pages.items(transport, new Request(Routes.LIST_TRIAL_BALANCE_ACCOUNTS, options, ledger).query(query.toJson()), TrialBalanceAccountsItem.class);
  }

  /**
   * Get the chart of accounts. Requires the scope <code>ledgers:read</code>. Returns 404 <code>chart_not_found</code> if the
   * ledger has no chart, or not that version. Calls <code>GET /v1/ledgers/{ledger}/chart</code>.
   */
  public Chart readChart() {
    return readChart(new ReadChartQuery(), new RequestOptions());
  }

  /**
   * Get the chart of accounts. Requires the scope <code>ledgers:read</code>. Returns 404 <code>chart_not_found</code> if the
   * ledger has no chart, or not that version. Calls <code>GET /v1/ledgers/{ledger}/chart</code>.
   */
  public Chart readChart(ReadChartQuery query) {
    return readChart(query, new RequestOptions());
  }

  /**
   * Get the chart of accounts. Requires the scope <code>ledgers:read</code>. Returns 404 <code>chart_not_found</code> if the
   * ledger has no chart, or not that version. Calls <code>GET /v1/ledgers/{ledger}/chart</code>.
   */
  public Chart readChart(ReadChartQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_CHART, options, ledger).query(query.toJson()), Json.type(Chart.class));
  }

  /**
   * Set the chart of accounts. Requires the scope <code>ledgers:write</code>. Stores a new version, which classifies all
   * accounts, past and future. If the chart is the same as the current one, you get 200 and no new version. <code>If-Match:
   * "0"</code> requires that the ledger has no chart yet. A 202 means that the outcome is unknown: repeat the request. Calls
   * <code>PUT /v1/ledgers/{ledger}/chart</code>.
   */
  public Chart setChart(NewChart body) {
    return setChart(body, new RequestOptions());
  }

  /**
   * Set the chart of accounts. Requires the scope <code>ledgers:write</code>. Stores a new version, which classifies all
   * accounts, past and future. If the chart is the same as the current one, you get 200 and no new version. <code>If-Match:
   * "0"</code> requires that the ledger has no chart yet. A 202 means that the outcome is unknown: repeat the request. Calls
   * <code>PUT /v1/ledgers/{ledger}/chart</code>.
   */
  public Chart setChart(NewChart body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.SET_CHART, options, ledger).body(body.toJson()), Json.type(Chart.class));
  }

  /**
   * Sum a group of accounts. Requires the scope <code>accounts:read</code>. Returns totals for each asset, from one snapshot
   * across all shards. The response's <code>at</code> is the time of that snapshot. By default, it includes everything that was
   * acknowledged before the request. Calls <code>GET /v1/ledgers/{ledger}/balances</code>.
   */
  public GroupBalances readBalances() {
    return readBalances(new ReadBalancesQuery(), new RequestOptions());
  }

  /**
   * Sum a group of accounts. Requires the scope <code>accounts:read</code>. Returns totals for each asset, from one snapshot
   * across all shards. The response's <code>at</code> is the time of that snapshot. By default, it includes everything that was
   * acknowledged before the request. Calls <code>GET /v1/ledgers/{ledger}/balances</code>.
   */
  public GroupBalances readBalances(ReadBalancesQuery query) {
    return readBalances(query, new RequestOptions());
  }

  /**
   * Sum a group of accounts. Requires the scope <code>accounts:read</code>. Returns totals for each asset, from one snapshot
   * across all shards. The response's <code>at</code> is the time of that snapshot. By default, it includes everything that was
   * acknowledged before the request. Calls <code>GET /v1/ledgers/{ledger}/balances</code>.
   */
  public GroupBalances readBalances(ReadBalancesQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_BALANCES, options, ledger).query(query.toJson()), Json.type(GroupBalances.class));
  }

  /** Like <code>readBalances</code>, but reads all pages as the stream is consumed. */
  public Stream<BalanceRow> streamBalances() {
    return streamBalances(new ReadBalancesQuery(), new RequestOptions());
  }

  /** Like <code>readBalances</code>, but reads all pages as the stream is consumed. */
  public Stream<BalanceRow> streamBalances(ReadBalancesQuery query) {
    return streamBalances(query, new RequestOptions());
  }

  /** Like <code>readBalances</code>, but reads all pages as the stream is consumed. */
  public Stream<BalanceRow> streamBalances(ReadBalancesQuery query, RequestOptions options) {
    return Pages.items(transport, new Request(Routes.READ_BALANCES, options, ledger).query(query.toJson()), BalanceRow.class);
  }

  /**
   * List the accounts that have not cleared. Requires the scope <code>accounts:read</code>. Lists the accounts of classes with
   * <code>clears_within_hours</code> whose posted balance is not zero, sorted by id. A page can be short or empty even if
   * <code>has_more</code> is true. Calls <code>GET /v1/ledgers/{ledger}/uncleared-accounts</code>.
   */
  public UnclearedAccounts listUnclearedAccounts() {
    return listUnclearedAccounts(new ListUnclearedAccountsQuery(), new RequestOptions());
  }

  /**
   * List the accounts that have not cleared. Requires the scope <code>accounts:read</code>. Lists the accounts of classes with
   * <code>clears_within_hours</code> whose posted balance is not zero, sorted by id. A page can be short or empty even if
   * <code>has_more</code> is true. Calls <code>GET /v1/ledgers/{ledger}/uncleared-accounts</code>.
   */
  public UnclearedAccounts listUnclearedAccounts(ListUnclearedAccountsQuery query) {
    return listUnclearedAccounts(query, new RequestOptions());
  }

  /**
   * List the accounts that have not cleared. Requires the scope <code>accounts:read</code>. Lists the accounts of classes with
   * <code>clears_within_hours</code> whose posted balance is not zero, sorted by id. A page can be short or empty even if
   * <code>has_more</code> is true. Calls <code>GET /v1/ledgers/{ledger}/uncleared-accounts</code>.
   */
  public UnclearedAccounts listUnclearedAccounts(ListUnclearedAccountsQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.LIST_UNCLEARED_ACCOUNTS, options, ledger).query(query.toJson()), Json.type(UnclearedAccounts.class));
  }

  /** Like <code>listUnclearedAccounts</code>, but reads all pages as the stream is consumed. */
  public Stream<UnclearedAccountsItem> streamUnclearedAccounts() {
    return streamUnclearedAccounts(new ListUnclearedAccountsQuery(), new RequestOptions());
  }

  /** Like <code>listUnclearedAccounts</code>, but reads all pages as the stream is consumed. */
  public Stream<UnclearedAccountsItem> streamUnclearedAccounts(ListUnclearedAccountsQuery query) {
    return streamUnclearedAccounts(query, new RequestOptions());
  }

  /** Like <code>listUnclearedAccounts</code>, but reads all pages as the stream is consumed. */
  public Stream<UnclearedAccountsItem> streamUnclearedAccounts(ListUnclearedAccountsQuery query, RequestOptions options) {
    return Pages.items(transport, new Request(Routes.LIST_UNCLEARED_ACCOUNTS, options, ledger).query(query.toJson()), UnclearedAccountsItem.class);
  }

  /**
   * Get the balance sheet. Requires the scope <code>accounts:read</code>. Shows the posted balances at the end of a business day,
   * by the classes of the current chart. The default is today. <code>assets</code> equals <code>liabilities</code> +
   * <code>equity</code> + <code>unclassified</code> + <code>other_ledgers</code>. Returns 404 <code>chart_not_found</code> if the
   * ledger has no classes. Calls <code>GET /v1/ledgers/{ledger}/reports/balance-sheet</code>.
   */
  public BalanceSheet readBalanceSheet() {
    return readBalanceSheet(new ReadBalanceSheetQuery(), new RequestOptions());
  }

  /**
   * Get the balance sheet. Requires the scope <code>accounts:read</code>. Shows the posted balances at the end of a business day,
   * by the classes of the current chart. The default is today. <code>assets</code> equals <code>liabilities</code> +
   * <code>equity</code> + <code>unclassified</code> + <code>other_ledgers</code>. Returns 404 <code>chart_not_found</code> if the
   * ledger has no classes. Calls <code>GET /v1/ledgers/{ledger}/reports/balance-sheet</code>.
   */
  public BalanceSheet readBalanceSheet(ReadBalanceSheetQuery query) {
    return readBalanceSheet(query, new RequestOptions());
  }

  /**
   * Get the balance sheet. Requires the scope <code>accounts:read</code>. Shows the posted balances at the end of a business day,
   * by the classes of the current chart. The default is today. <code>assets</code> equals <code>liabilities</code> +
   * <code>equity</code> + <code>unclassified</code> + <code>other_ledgers</code>. Returns 404 <code>chart_not_found</code> if the
   * ledger has no classes. Calls <code>GET /v1/ledgers/{ledger}/reports/balance-sheet</code>.
   */
  public BalanceSheet readBalanceSheet(ReadBalanceSheetQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_BALANCE_SHEET, options, ledger).query(query.toJson()), Json.type(BalanceSheet.class));
  }

  /**
   * Get the income statement. Requires the scope <code>accounts:read</code>. Shows the revenue and the expenses that were posted
   * on a range of business days, by the classes of the current chart. The default range is from the beginning through today.
   * Returns 404 <code>chart_not_found</code> if the ledger has no classes. Transfers with the chart's <code>closing_code</code>
   * are left out, and so are their captures and refunds. Calls <code>GET /v1/ledgers/{ledger}/reports/income-statement</code>.
   */
  public IncomeStatement readIncomeStatement() {
    return readIncomeStatement(new ReadIncomeStatementQuery(), new RequestOptions());
  }

  /**
   * Get the income statement. Requires the scope <code>accounts:read</code>. Shows the revenue and the expenses that were posted
   * on a range of business days, by the classes of the current chart. The default range is from the beginning through today.
   * Returns 404 <code>chart_not_found</code> if the ledger has no classes. Transfers with the chart's <code>closing_code</code>
   * are left out, and so are their captures and refunds. Calls <code>GET /v1/ledgers/{ledger}/reports/income-statement</code>.
   */
  public IncomeStatement readIncomeStatement(ReadIncomeStatementQuery query) {
    return readIncomeStatement(query, new RequestOptions());
  }

  /**
   * Get the income statement. Requires the scope <code>accounts:read</code>. Shows the revenue and the expenses that were posted
   * on a range of business days, by the classes of the current chart. The default range is from the beginning through today.
   * Returns 404 <code>chart_not_found</code> if the ledger has no classes. Transfers with the chart's <code>closing_code</code>
   * are left out, and so are their captures and refunds. Calls <code>GET /v1/ledgers/{ledger}/reports/income-statement</code>.
   */
  public IncomeStatement readIncomeStatement(ReadIncomeStatementQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_INCOME_STATEMENT, options, ledger).query(query.toJson()), Json.type(IncomeStatement.class));
  }

  /**
   * List closed periods, newest first. Requires the scope <code>ledgers:read</code>. Calls <code>GET
   * /v1/ledgers/{ledger}/periods</code>.
   */
  public PeriodPage listPeriods() {
    return listPeriods(new ListPeriodsQuery(), new RequestOptions());
  }

  /**
   * List closed periods, newest first. Requires the scope <code>ledgers:read</code>. Calls <code>GET
   * /v1/ledgers/{ledger}/periods</code>.
   */
  public PeriodPage listPeriods(ListPeriodsQuery query) {
    return listPeriods(query, new RequestOptions());
  }

  /**
   * List closed periods, newest first. Requires the scope <code>ledgers:read</code>. Calls <code>GET
   * /v1/ledgers/{ledger}/periods</code>.
   */
  public PeriodPage listPeriods(ListPeriodsQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.LIST_PERIODS, options, ledger).query(query.toJson()), Json.type(PeriodPage.class));
  }

  /** Like <code>listPeriods</code>, but reads all pages as the stream is consumed. */
  public Stream<Period> streamPeriods() {
    return streamPeriods(new ListPeriodsQuery(), new RequestOptions());
  }

  /** Like <code>listPeriods</code>, but reads all pages as the stream is consumed. */
  public Stream<Period> streamPeriods(ListPeriodsQuery query) {
    return streamPeriods(query, new RequestOptions());
  }

  /** Like <code>listPeriods</code>, but reads all pages as the stream is consumed. */
  public Stream<Period> streamPeriods(ListPeriodsQuery query, RequestOptions options) {
    return Pages.items(transport, new Request(Routes.LIST_PERIODS, options, ledger).query(query.toJson()), Period.class);
  }

  /**
   * Close a period. Requires the scope <code>periods:close</code>. Permanently closes all days up to and including
   * <code>through</code>. Transfers dated on those days are then declined with 422 <code>period_closed</code>. Transfers without
   * a date are not affected. Calls <code>POST /v1/ledgers/{ledger}/periods</code>.
   */
  public Period closePeriod(ClosePeriodRequest body) {
    return closePeriod(body, new RequestOptions());
  }

  /**
   * Close a period. Requires the scope <code>periods:close</code>. Permanently closes all days up to and including
   * <code>through</code>. Transfers dated on those days are then declined with 422 <code>period_closed</code>. Transfers without
   * a date are not affected. Calls <code>POST /v1/ledgers/{ledger}/periods</code>.
   */
  public Period closePeriod(ClosePeriodRequest body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.CLOSE_PERIOD, options, ledger).body(body.toJson()), Json.type(Period.class));
  }

  /**
   * Get a period and its signature. Requires the scope <code>ledgers:read</code>. Returns 404 <code>period_not_found</code> if no
   * period ends on that day. Calls <code>GET /v1/ledgers/{ledger}/periods/{period_id}</code>.
   */
  public Period readPeriod(LocalDate periodId) {
    return readPeriod(periodId, new RequestOptions());
  }

  /**
   * Get a period and its signature. Requires the scope <code>ledgers:read</code>. Returns 404 <code>period_not_found</code> if no
   * period ends on that day. Calls <code>GET /v1/ledgers/{ledger}/periods/{period_id}</code>.
   */
  public Period readPeriod(LocalDate periodId, RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_PERIOD, options, ledger, periodId), Json.type(Period.class));
  }

  /**
   * Get the report of a closed period. Requires the scope <code>accounts:read</code>. Every data centre always returns the same
   * bytes. Their SHA-256 is the period's <code>report_sha256</code>. Calls <code>GET
   * /v1/ledgers/{ledger}/periods/{period_id}/report</code>.
   */
  public PeriodReport readPeriodReport(LocalDate periodId) {
    return readPeriodReport(periodId, new RequestOptions());
  }

  /**
   * Get the report of a closed period. Requires the scope <code>accounts:read</code>. Every data centre always returns the same
   * bytes. Their SHA-256 is the period's <code>report_sha256</code>. Calls <code>GET
   * /v1/ledgers/{ledger}/periods/{period_id}/report</code>.
   */
  public PeriodReport readPeriodReport(LocalDate periodId, RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_PERIOD_REPORT, options, ledger, periodId), Json.type(PeriodReport.class));
  }

  /**
   * Get an account's personal data. Requires the scope <code>personal:read</code>. Returns the data decrypted. All other
   * responses, events and exports contain it only in encrypted form. Calls <code>GET
   * /v1/ledgers/{ledger}/accounts/{account_id}/personal</code>.
   */
  public PersonalData readAccountPersonal(String accountId) {
    return readAccountPersonal(accountId, new RequestOptions());
  }

  /**
   * Get an account's personal data. Requires the scope <code>personal:read</code>. Returns the data decrypted. All other
   * responses, events and exports contain it only in encrypted form. Calls <code>GET
   * /v1/ledgers/{ledger}/accounts/{account_id}/personal</code>.
   */
  public PersonalData readAccountPersonal(String accountId, RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_ACCOUNT_PERSONAL, options, ledger, accountId), Json.type(PersonalData.class));
  }

  /**
   * Get a transfer's personal data. Requires the scope <code>personal:read</code>. Returns the data decrypted. All other
   * responses, events and exports contain it only in encrypted form. Calls <code>GET
   * /v1/ledgers/{ledger}/transfers/{transfer_id}/personal</code>.
   */
  public PersonalData readTransferPersonal(String transferId) {
    return readTransferPersonal(transferId, new RequestOptions());
  }

  /**
   * Get a transfer's personal data. Requires the scope <code>personal:read</code>. Returns the data decrypted. All other
   * responses, events and exports contain it only in encrypted form. Calls <code>GET
   * /v1/ledgers/{ledger}/transfers/{transfer_id}/personal</code>.
   */
  public PersonalData readTransferPersonal(String transferId, RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_TRANSFER_PERSONAL, options, ledger, transferId), Json.type(PersonalData.class));
  }

  /**
   * Get the status of a data subject's key. Requires the scope <code>personal:read</code>. Returns 404
   * <code>subject_not_found</code> if the subject has never had a key. Calls <code>GET
   * /v1/ledgers/{ledger}/subjects/{subject_id}/key</code>.
   */
  public SubjectKey readSubjectKey(String subjectId) {
    return readSubjectKey(subjectId, new RequestOptions());
  }

  /**
   * Get the status of a data subject's key. Requires the scope <code>personal:read</code>. Returns 404
   * <code>subject_not_found</code> if the subject has never had a key. Calls <code>GET
   * /v1/ledgers/{ledger}/subjects/{subject_id}/key</code>.
   */
  public SubjectKey readSubjectKey(String subjectId, RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_SUBJECT_KEY, options, ledger, subjectId), Json.type(SubjectKey.class));
  }

  /**
   * Erase a subject's personal data. Requires the scope <code>personal:forget</code>. Permanently destroys the subject's
   * encryption key, so that nobody can decrypt the data. Amounts, digests and proofs are unchanged. Returns 202 until every node
   * has confirmed that its copy of the key is gone, and then 200. New personal data for the subject is rejected with 410
   * <code>subject_forgotten</code>. Calls <code>DELETE /v1/ledgers/{ledger}/subjects/{subject_id}/key</code>.
   */
  public SubjectKey eraseSubject(String subjectId) {
    return eraseSubject(subjectId, new RequestOptions());
  }

  /**
   * Erase a subject's personal data. Requires the scope <code>personal:forget</code>. Permanently destroys the subject's
   * encryption key, so that nobody can decrypt the data. Amounts, digests and proofs are unchanged. Returns 202 until every node
   * has confirmed that its copy of the key is gone, and then 200. New personal data for the subject is rejected with 410
   * <code>subject_forgotten</code>. Calls <code>DELETE /v1/ledgers/{ledger}/subjects/{subject_id}/key</code>.
   */
  public SubjectKey eraseSubject(String subjectId, RequestOptions options) {
    return Call.run(transport, new Request(Routes.ERASE_SUBJECT, options, ledger, subjectId), Json.type(SubjectKey.class));
  }

  /**
   * Export a ledger or an account. Requires the scope <code>audit:read</code>. The export is streamed and can have any size. It
   * is a snapshot at <code>until</code>, or by default at a time that includes everything acknowledged before the request. The
   * <code>Consistency-Token</code> identifies that time. If the export fails partway, the server closes the connection before the
   * end of the body. Calls <code>GET /v1/ledgers/{ledger}/export</code>.
   */
  public void export(OutputStream destination, ExportQuery query) {
    export(destination, query, new RequestOptions());
  }

  /**
   * Export a ledger or an account. Requires the scope <code>audit:read</code>. The export is streamed and can have any size. It
   * is a snapshot at <code>until</code>, or by default at a time that includes everything acknowledged before the request. The
   * <code>Consistency-Token</code> identifies that time. If the export fails partway, the server closes the connection before the
   * end of the body. Calls <code>GET /v1/ledgers/{ledger}/export</code>.
   */
  public void export(OutputStream destination, ExportQuery query, RequestOptions options) {
    Call.run(transport, new Request(Routes.EXPORT, options, ledger).sink(destination).query(query.toJson()), Json.type(Void.class));
  }

  /**
   * List or search transfers. Requires the scope <code>transfers:read</code>. Results must match all filters. To read everything
   * that is committed, use <code>/events</code>. Calls <code>GET /v1/ledgers/{ledger}/transfers</code>.
   */
  public TransferPage listTransfers() {
    return listTransfers(new ListTransfersQuery(), new RequestOptions());
  }

  /**
   * List or search transfers. Requires the scope <code>transfers:read</code>. Results must match all filters. To read everything
   * that is committed, use <code>/events</code>. Calls <code>GET /v1/ledgers/{ledger}/transfers</code>.
   */
  public TransferPage listTransfers(ListTransfersQuery query) {
    return listTransfers(query, new RequestOptions());
  }

  /**
   * List or search transfers. Requires the scope <code>transfers:read</code>. Results must match all filters. To read everything
   * that is committed, use <code>/events</code>. Calls <code>GET /v1/ledgers/{ledger}/transfers</code>.
   */
  public TransferPage listTransfers(ListTransfersQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.LIST_TRANSFERS, options, ledger).query(query.toJson()), Json.type(TransferPage.class));
  }

  /** Like <code>listTransfers</code>, but reads all pages as the stream is consumed. */
  public Stream<Transfer> streamTransfers() {
    return streamTransfers(new ListTransfersQuery(), new RequestOptions());
  }

  /** Like <code>listTransfers</code>, but reads all pages as the stream is consumed. */
  public Stream<Transfer> streamTransfers(ListTransfersQuery query) {
    return streamTransfers(query, new RequestOptions());
  }

  /** Like <code>listTransfers</code>, but reads all pages as the stream is consumed. */
  public Stream<Transfer> streamTransfers(ListTransfersQuery query, RequestOptions options) {
    return Pages.items(transport, new Request(Routes.LIST_TRANSFERS, options, ledger).query(query.toJson()), Transfer.class);
  }

  /**
   * Create a transfer, hold or scheduled transfer. Requires the scope <code>transfers:post</code>. Calls <code>POST
   * /v1/ledgers/{ledger}/transfers</code>.
   */
  public Transfer postTransfer(NewTransfer body) {
    return postTransfer(body, new RequestOptions());
  }

  /**
   * Create a transfer, hold or scheduled transfer. Requires the scope <code>transfers:post</code>. Calls <code>POST
   * /v1/ledgers/{ledger}/transfers</code>.
   */
  public Transfer postTransfer(NewTransfer body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.POST_TRANSFER, options, ledger).body(body.toJson()), Json.type(Transfer.class));
  }

  /**
   * Create independent transfers in a batch. Requires the scope <code>transfers:post</code>. Accepts up to 8,192 transfers and
   * returns one result for each, in request order. The transfers take effect in any order. If one depends on another, send it in
   * a later request. Calls <code>POST /v1/ledgers/{ledger}/transfers/batch</code>. Returns a result for each item. An
   * <code>in_doubt</code> item may have taken effect: send it again with its id.
   */
  public List<PostedItem> postTransfers(List<NewTransfer> transfers) {
    return postTransfers(transfers, new RequestOptions());
  }

  /**
   * Create independent transfers in a batch. Requires the scope <code>transfers:post</code>. Accepts up to 8,192 transfers and
   * returns one result for each, in request order. The transfers take effect in any order. If one depends on another, send it in
   * a later request. Calls <code>POST /v1/ledgers/{ledger}/transfers/batch</code>. Returns a result for each item. An
   * <code>in_doubt</code> item may have taken effect: send it again with its id.
   */
  public List<PostedItem> postTransfers(List<NewTransfer> transfers, RequestOptions options) {
    return Batch.run(transport, new Request(Routes.POST_TRANSFERS, options, ledger), "transfers", transfers, PostedItem.class);
  }

  /**
   * Get a transfer. Requires the scope <code>transfers:read</code>. A hold is <code>pending</code> until it becomes
   * <code>posted</code>, <code>voided</code> or <code>expired</code>. <code>resolved_by</code> names the transfer that resolved
   * it. A partly captured hold ends as <code>posted</code>. A fully refunded transfer stays <code>posted</code> and has
   * <code>reversed_by</code>. A scheduled transfer is <code>planned</code> until it becomes <code>executed</code>,
   * <code>voided</code> or <code>lapsed</code> (expired without payment). Calls <code>GET
   * /v1/ledgers/{ledger}/transfers/{transfer_id}</code>.
   */
  public Transfer readTransfer(String transferId) {
    return readTransfer(transferId, new ReadTransferQuery(), new RequestOptions());
  }

  /**
   * Get a transfer. Requires the scope <code>transfers:read</code>. A hold is <code>pending</code> until it becomes
   * <code>posted</code>, <code>voided</code> or <code>expired</code>. <code>resolved_by</code> names the transfer that resolved
   * it. A partly captured hold ends as <code>posted</code>. A fully refunded transfer stays <code>posted</code> and has
   * <code>reversed_by</code>. A scheduled transfer is <code>planned</code> until it becomes <code>executed</code>,
   * <code>voided</code> or <code>lapsed</code> (expired without payment). Calls <code>GET
   * /v1/ledgers/{ledger}/transfers/{transfer_id}</code>.
   */
  public Transfer readTransfer(String transferId, ReadTransferQuery query) {
    return readTransfer(transferId, query, new RequestOptions());
  }

  /**
   * Get a transfer. Requires the scope <code>transfers:read</code>. A hold is <code>pending</code> until it becomes
   * <code>posted</code>, <code>voided</code> or <code>expired</code>. <code>resolved_by</code> names the transfer that resolved
   * it. A partly captured hold ends as <code>posted</code>. A fully refunded transfer stays <code>posted</code> and has
   * <code>reversed_by</code>. A scheduled transfer is <code>planned</code> until it becomes <code>executed</code>,
   * <code>voided</code> or <code>lapsed</code> (expired without payment). Calls <code>GET
   * /v1/ledgers/{ledger}/transfers/{transfer_id}</code>.
   */
  public Transfer readTransfer(String transferId, ReadTransferQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_TRANSFER, options, ledger, transferId).query(query.toJson()), Json.type(Transfer.class));
  }

  /**
   * Cancel a transfer whose outcome is unknown. Requires the scope <code>transfers:post</code> or <code>transfers:correct</code>.
   * Check the <code>status</code> of the response. <code>cancelled</code> means that nothing was booked under this id and nothing
   * ever will be. Any later request with the id returns 409 <code>idempotency_conflict</code>. Any other status means that the
   * original request came first, and the cancellation changed nothing. To undo a booked transfer, void or refund it. Without
   * <code>transfers:read</code>, the response has only the outcome. Calls <code>POST
   * /v1/ledgers/{ledger}/transfers/{transfer_id}/cancel</code>.
   */
  public Transfer cancelTransfer(String transferId) {
    return cancelTransfer(transferId, new RequestOptions());
  }

  /**
   * Cancel a transfer whose outcome is unknown. Requires the scope <code>transfers:post</code> or <code>transfers:correct</code>.
   * Check the <code>status</code> of the response. <code>cancelled</code> means that nothing was booked under this id and nothing
   * ever will be. Any later request with the id returns 409 <code>idempotency_conflict</code>. Any other status means that the
   * original request came first, and the cancellation changed nothing. To undo a booked transfer, void or refund it. Without
   * <code>transfers:read</code>, the response has only the outcome. Calls <code>POST
   * /v1/ledgers/{ledger}/transfers/{transfer_id}/cancel</code>.
   */
  public Transfer cancelTransfer(String transferId, RequestOptions options) {
    return Call.run(transport, new Request(Routes.CANCEL_TRANSFER, options, ledger, transferId).body(Map.of()), Json.type(Transfer.class));
  }

  /**
   * Capture a hold. Requires the scope <code>transfers:post</code>. Moves the held money and returns the capture, which is a new
   * transfer. Without a body, it captures everything that is held. With <code>amount</code>, it captures that amount and releases
   * the rest. To keep the rest on hold, set <code>final</code> to false. You must then send an <code>id</code> or
   * <code>Idempotency-Key</code>, so that a retry cannot capture twice. Calls <code>POST
   * /v1/ledgers/{ledger}/transfers/{transfer_id}/capture</code>.
   */
  public Transfer captureHold(String transferId) {
    return captureHold(transferId, new HoldCapture(), new RequestOptions());
  }

  /**
   * Capture a hold. Requires the scope <code>transfers:post</code>. Moves the held money and returns the capture, which is a new
   * transfer. Without a body, it captures everything that is held. With <code>amount</code>, it captures that amount and releases
   * the rest. To keep the rest on hold, set <code>final</code> to false. You must then send an <code>id</code> or
   * <code>Idempotency-Key</code>, so that a retry cannot capture twice. Calls <code>POST
   * /v1/ledgers/{ledger}/transfers/{transfer_id}/capture</code>.
   */
  public Transfer captureHold(String transferId, HoldCapture body) {
    return captureHold(transferId, body, new RequestOptions());
  }

  /**
   * Capture a hold. Requires the scope <code>transfers:post</code>. Moves the held money and returns the capture, which is a new
   * transfer. Without a body, it captures everything that is held. With <code>amount</code>, it captures that amount and releases
   * the rest. To keep the rest on hold, set <code>final</code> to false. You must then send an <code>id</code> or
   * <code>Idempotency-Key</code>, so that a retry cannot capture twice. Calls <code>POST
   * /v1/ledgers/{ledger}/transfers/{transfer_id}/capture</code>.
   */
  public Transfer captureHold(String transferId, HoldCapture body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.CAPTURE_HOLD, options, ledger, transferId).body(body.toJson()), Json.type(Transfer.class));
  }

  /**
   * Void a hold or scheduled transfer. Requires the scope <code>transfers:post</code>. Makes the held money available again, even
   * if an account is frozen. Repeating the void returns 200. If the hold was captured, you get 409 <code>already_resolved</code>.
   * Calls <code>POST /v1/ledgers/{ledger}/transfers/{transfer_id}/void</code>.
   */
  public Transfer voidHold(String transferId) {
    return voidHold(transferId, new VoidRequest(), new RequestOptions());
  }

  /**
   * Void a hold or scheduled transfer. Requires the scope <code>transfers:post</code>. Makes the held money available again, even
   * if an account is frozen. Repeating the void returns 200. If the hold was captured, you get 409 <code>already_resolved</code>.
   * Calls <code>POST /v1/ledgers/{ledger}/transfers/{transfer_id}/void</code>.
   */
  public Transfer voidHold(String transferId, VoidRequest body) {
    return voidHold(transferId, body, new RequestOptions());
  }

  /**
   * Void a hold or scheduled transfer. Requires the scope <code>transfers:post</code>. Makes the held money available again, even
   * if an account is frozen. Repeating the void returns 200. If the hold was captured, you get 409 <code>already_resolved</code>.
   * Calls <code>POST /v1/ledgers/{ledger}/transfers/{transfer_id}/void</code>.
   */
  public Transfer voidHold(String transferId, VoidRequest body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.VOID_HOLD, options, ledger, transferId).body(body.toJson()), Json.type(Transfer.class));
  }

  /**
   * Change the amount or timeout of a hold. Requires the scope <code>transfers:post</code>. You must send an <code>id</code> or
   * <code>Idempotency-Key</code>. An increase is checked like a new hold of the difference. If it is declined, the hold stays as
   * it was. The response is the adjustment, which is a new transfer that moves no money. Calls <code>POST
   * /v1/ledgers/{ledger}/transfers/{transfer_id}/adjust</code>.
   */
  public Transfer adjustHold(String transferId) {
    return adjustHold(transferId, new HoldAdjustment(), new RequestOptions());
  }

  /**
   * Change the amount or timeout of a hold. Requires the scope <code>transfers:post</code>. You must send an <code>id</code> or
   * <code>Idempotency-Key</code>. An increase is checked like a new hold of the difference. If it is declined, the hold stays as
   * it was. The response is the adjustment, which is a new transfer that moves no money. Calls <code>POST
   * /v1/ledgers/{ledger}/transfers/{transfer_id}/adjust</code>.
   */
  public Transfer adjustHold(String transferId, HoldAdjustment body) {
    return adjustHold(transferId, body, new RequestOptions());
  }

  /**
   * Change the amount or timeout of a hold. Requires the scope <code>transfers:post</code>. You must send an <code>id</code> or
   * <code>Idempotency-Key</code>. An increase is checked like a new hold of the difference. If it is declined, the hold stays as
   * it was. The response is the adjustment, which is a new transfer that moves no money. Calls <code>POST
   * /v1/ledgers/{ledger}/transfers/{transfer_id}/adjust</code>.
   */
  public Transfer adjustHold(String transferId, HoldAdjustment body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.ADJUST_HOLD, options, ledger, transferId).body(body.toJson()), Json.type(Transfer.class));
  }

  /**
   * Capture or void many holds. Requires the scope <code>transfers:post</code>. Accepts up to 8,192 items and returns one result
   * for each, in request order. Each item has the effect of its own request to <code>capture</code> or <code>void</code>. The
   * items take effect in any order. An item that is malformed, or whose hold does not exist, gets the status <code>invalid</code>
   * and does not affect the others. Calls <code>POST /v1/ledgers/{ledger}/holds/batch</code>. Returns a result for each item. An
   * <code>in_doubt</code> item may have taken effect: send it again with its id.
   */
  public List<PostedItem> resolveHolds(List<HoldItem> holds) {
    return resolveHolds(holds, new RequestOptions());
  }

  /**
   * Capture or void many holds. Requires the scope <code>transfers:post</code>. Accepts up to 8,192 items and returns one result
   * for each, in request order. Each item has the effect of its own request to <code>capture</code> or <code>void</code>. The
   * items take effect in any order. An item that is malformed, or whose hold does not exist, gets the status <code>invalid</code>
   * and does not affect the others. Calls <code>POST /v1/ledgers/{ledger}/holds/batch</code>. Returns a result for each item. An
   * <code>in_doubt</code> item may have taken effect: send it again with its id.
   */
  public List<PostedItem> resolveHolds(List<HoldItem> holds, RequestOptions options) {
    return Batch.run(transport, new Request(Routes.RESOLVE_HOLDS, options, ledger), "holds", holds, PostedItem.class);
  }

  /**
   * Refund a transfer. Requires the scope <code>transfers:correct</code>. By default, moves the whole amount from the credit
   * account back to the debit account. The usual rules for transfers apply. Repeating the request returns 200. A different
   * request for a full refund returns 409 <code>already_reversed</code>. You can refund only posted transfers (422
   * <code>not_posted</code>). To undo a hold, void it, or refund its capture. Calls <code>POST
   * /v1/ledgers/{ledger}/transfers/{transfer_id}/refund</code>.
   */
  public Transfer refundTransfer(String transferId) {
    return refundTransfer(transferId, new Refund(), new RequestOptions());
  }

  /**
   * Refund a transfer. Requires the scope <code>transfers:correct</code>. By default, moves the whole amount from the credit
   * account back to the debit account. The usual rules for transfers apply. Repeating the request returns 200. A different
   * request for a full refund returns 409 <code>already_reversed</code>. You can refund only posted transfers (422
   * <code>not_posted</code>). To undo a hold, void it, or refund its capture. Calls <code>POST
   * /v1/ledgers/{ledger}/transfers/{transfer_id}/refund</code>.
   */
  public Transfer refundTransfer(String transferId, Refund body) {
    return refundTransfer(transferId, body, new RequestOptions());
  }

  /**
   * Refund a transfer. Requires the scope <code>transfers:correct</code>. By default, moves the whole amount from the credit
   * account back to the debit account. The usual rules for transfers apply. Repeating the request returns 200. A different
   * request for a full refund returns 409 <code>already_reversed</code>. You can refund only posted transfers (422
   * <code>not_posted</code>). To undo a hold, void it, or refund its capture. Calls <code>POST
   * /v1/ledgers/{ledger}/transfers/{transfer_id}/refund</code>.
   */
  public Transfer refundTransfer(String transferId, Refund body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.REFUND_TRANSFER, options, ledger, transferId).body(body.toJson()), Json.type(Transfer.class));
  }

  /**
   * List or search transactions. Requires the scope <code>transfers:read</code>. Takes the filters of <code>GET
   * /transfers</code>, and returns each transaction that has a matching transfer once, with its totals. <code>limit</code> counts
   * the matching transfers, so a page can be shorter. A transaction that another ledger owns has no totals, and shows only the
   * legs that touch this ledger. Calls <code>GET /v1/ledgers/{ledger}/transactions</code>.
   */
  public TransactionPage listTransactions() {
    return listTransactions(new ListTransactionsQuery(), new RequestOptions());
  }

  /**
   * List or search transactions. Requires the scope <code>transfers:read</code>. Takes the filters of <code>GET
   * /transfers</code>, and returns each transaction that has a matching transfer once, with its totals. <code>limit</code> counts
   * the matching transfers, so a page can be shorter. A transaction that another ledger owns has no totals, and shows only the
   * legs that touch this ledger. Calls <code>GET /v1/ledgers/{ledger}/transactions</code>.
   */
  public TransactionPage listTransactions(ListTransactionsQuery query) {
    return listTransactions(query, new RequestOptions());
  }

  /**
   * List or search transactions. Requires the scope <code>transfers:read</code>. Takes the filters of <code>GET
   * /transfers</code>, and returns each transaction that has a matching transfer once, with its totals. <code>limit</code> counts
   * the matching transfers, so a page can be shorter. A transaction that another ledger owns has no totals, and shows only the
   * legs that touch this ledger. Calls <code>GET /v1/ledgers/{ledger}/transactions</code>.
   */
  public TransactionPage listTransactions(ListTransactionsQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.LIST_TRANSACTIONS, options, ledger).query(query.toJson()), Json.type(TransactionPage.class));
  }

  /** Like <code>listTransactions</code>, but reads all pages as the stream is consumed. */
  public Stream<Transaction> streamTransactions() {
    return streamTransactions(new ListTransactionsQuery(), new RequestOptions());
  }

  /** Like <code>listTransactions</code>, but reads all pages as the stream is consumed. */
  public Stream<Transaction> streamTransactions(ListTransactionsQuery query) {
    return streamTransactions(query, new RequestOptions());
  }

  /** Like <code>listTransactions</code>, but reads all pages as the stream is consumed. */
  public Stream<Transaction> streamTransactions(ListTransactionsQuery query, RequestOptions options) {
    return Pages.items(transport, new Request(Routes.LIST_TRANSACTIONS, options, ledger).query(query.toJson()), Transaction.class);
  }

  /**
   * Create an atomic transaction. Requires the scope <code>transfers:post</code>. Books up to 1,000 transfers, either all or
   * none. They are applied in order, and account limits are checked after each one. Their ids are <code>{transaction}~{n}</code>,
   * counting from 0. If there is only one transfer, it has the transaction's id. The body can be up to 256 KiB. Calls <code>POST
   * /v1/ledgers/{ledger}/transactions</code>.
   */
  public Transaction postTransaction(NewTransaction body) {
    return postTransaction(body, new RequestOptions());
  }

  /**
   * Create an atomic transaction. Requires the scope <code>transfers:post</code>. Books up to 1,000 transfers, either all or
   * none. They are applied in order, and account limits are checked after each one. Their ids are <code>{transaction}~{n}</code>,
   * counting from 0. If there is only one transfer, it has the transaction's id. The body can be up to 256 KiB. Calls <code>POST
   * /v1/ledgers/{ledger}/transactions</code>.
   */
  public Transaction postTransaction(NewTransaction body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.POST_TRANSACTION, options, ledger).body(body.toJson()), Json.type(Transaction.class));
  }

  /**
   * Get a transaction. Requires the scope <code>transfers:read</code>. The <code>status</code> is <code>pending</code> while any
   * of its transfers is pending. If the transaction ends without posting anything, it is <code>expired</code> if all its holds
   * expired, and <code>voided</code> otherwise. A 404 means "not yet". Use <code>cancel</code> to make sure that it is not booked
   * later. Calls <code>GET /v1/ledgers/{ledger}/transactions/{transaction_id}</code>.
   */
  public Transaction readTransaction(String transactionId) {
    return readTransaction(transactionId, new ReadTransactionQuery(), new RequestOptions());
  }

  /**
   * Get a transaction. Requires the scope <code>transfers:read</code>. The <code>status</code> is <code>pending</code> while any
   * of its transfers is pending. If the transaction ends without posting anything, it is <code>expired</code> if all its holds
   * expired, and <code>voided</code> otherwise. A 404 means "not yet". Use <code>cancel</code> to make sure that it is not booked
   * later. Calls <code>GET /v1/ledgers/{ledger}/transactions/{transaction_id}</code>.
   */
  public Transaction readTransaction(String transactionId, ReadTransactionQuery query) {
    return readTransaction(transactionId, query, new RequestOptions());
  }

  /**
   * Get a transaction. Requires the scope <code>transfers:read</code>. The <code>status</code> is <code>pending</code> while any
   * of its transfers is pending. If the transaction ends without posting anything, it is <code>expired</code> if all its holds
   * expired, and <code>voided</code> otherwise. A 404 means "not yet". Use <code>cancel</code> to make sure that it is not booked
   * later. Calls <code>GET /v1/ledgers/{ledger}/transactions/{transaction_id}</code>.
   */
  public Transaction readTransaction(String transactionId, ReadTransactionQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_TRANSACTION, options, ledger, transactionId).query(query.toJson()), Json.type(Transaction.class));
  }

  /**
   * Get a transaction's annotations. Requires the scope <code>transfers:read</code>. Annotations are your own fields that, unlike
   * <code>metadata</code>, can change after the booking. A transaction that was never annotated has an empty object and version
   * 0. An id that is unknown, declined or cancelled returns 404. Calls <code>GET
   * /v1/ledgers/{ledger}/transactions/{transaction_id}/annotations</code>.
   */
  public TransactionAnnotations readAnnotations(String transactionId) {
    return readAnnotations(transactionId, new RequestOptions());
  }

  /**
   * Get a transaction's annotations. Requires the scope <code>transfers:read</code>. Annotations are your own fields that, unlike
   * <code>metadata</code>, can change after the booking. A transaction that was never annotated has an empty object and version
   * 0. An id that is unknown, declined or cancelled returns 404. Calls <code>GET
   * /v1/ledgers/{ledger}/transactions/{transaction_id}/annotations</code>.
   */
  public TransactionAnnotations readAnnotations(String transactionId, RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_ANNOTATIONS, options, ledger, transactionId), Json.type(TransactionAnnotations.class));
  }

  /**
   * Change a transaction's annotations. Requires the scope <code>transfers:annotate</code>. The body is a merge patch (RFC 7396):
   * omitted fields keep their values, and null removes a field. Each change is recorded in the journal with its author, and emits
   * an <code>annotated</code> event. It is allowed in a closed period. It changes no balance, report, <code>metadata</code> or
   * proof. Earlier values stay in the journal unencrypted, so do not put personal data here. Calls <code>PATCH
   * /v1/ledgers/{ledger}/transactions/{transaction_id}/annotations</code>.
   */
  public TransactionAnnotations changeAnnotations(String transactionId, AnnotationsChange body) {
    return changeAnnotations(transactionId, body, new RequestOptions());
  }

  /**
   * Change a transaction's annotations. Requires the scope <code>transfers:annotate</code>. The body is a merge patch (RFC 7396):
   * omitted fields keep their values, and null removes a field. Each change is recorded in the journal with its author, and emits
   * an <code>annotated</code> event. It is allowed in a closed period. It changes no balance, report, <code>metadata</code> or
   * proof. Earlier values stay in the journal unencrypted, so do not put personal data here. Calls <code>PATCH
   * /v1/ledgers/{ledger}/transactions/{transaction_id}/annotations</code>.
   */
  public TransactionAnnotations changeAnnotations(String transactionId, AnnotationsChange body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.CHANGE_ANNOTATIONS, options, ledger, transactionId).body(body.toJson()), Json.type(TransactionAnnotations.class));
  }

  /**
   * Cancel a transaction whose outcome is unknown. Requires the scope <code>transfers:post</code> or
   * <code>transfers:correct</code>. Check the <code>status</code> of the response. <code>cancelled</code> means that nothing was
   * booked under this id and nothing ever will be. Any later request with the id returns 409 <code>idempotency_conflict</code>.
   * Any other status means that the original request came first, and the cancellation changed nothing. To undo a booked
   * transaction, refund it. Without <code>transfers:read</code>, the response has only the outcome. Calls <code>POST
   * /v1/ledgers/{ledger}/transactions/{transaction_id}/cancel</code>.
   */
  public Transaction cancelTransaction(String transactionId) {
    return cancelTransaction(transactionId, new RequestOptions());
  }

  /**
   * Cancel a transaction whose outcome is unknown. Requires the scope <code>transfers:post</code> or
   * <code>transfers:correct</code>. Check the <code>status</code> of the response. <code>cancelled</code> means that nothing was
   * booked under this id and nothing ever will be. Any later request with the id returns 409 <code>idempotency_conflict</code>.
   * Any other status means that the original request came first, and the cancellation changed nothing. To undo a booked
   * transaction, refund it. Without <code>transfers:read</code>, the response has only the outcome. Calls <code>POST
   * /v1/ledgers/{ledger}/transactions/{transaction_id}/cancel</code>.
   */
  public Transaction cancelTransaction(String transactionId, RequestOptions options) {
    return Call.run(transport, new Request(Routes.CANCEL_TRANSACTION, options, ledger, transactionId).body(Map.of()), Json.type(Transaction.class));
  }

  /**
   * Capture a transaction. Requires the scope <code>transfers:post</code>. Captures the holds of a transaction, all or none, and
   * returns the capture, which is a new transaction. Without a body, it captures everything that is held. <code>amount</code> is
   * a part of the transaction's total, and scales every leg so that accounts that money only passes through stay at zero.
   * <code>transfers</code> gives amounts by leg instead. The rest is released unless <code>final</code> is false. Calls
   * <code>POST /v1/ledgers/{ledger}/transactions/{transaction_id}/capture</code>.
   */
  public Transaction captureTransaction(String transactionId) {
    return captureTransaction(transactionId, new TransactionCapture(), new RequestOptions());
  }

  /**
   * Capture a transaction. Requires the scope <code>transfers:post</code>. Captures the holds of a transaction, all or none, and
   * returns the capture, which is a new transaction. Without a body, it captures everything that is held. <code>amount</code> is
   * a part of the transaction's total, and scales every leg so that accounts that money only passes through stay at zero.
   * <code>transfers</code> gives amounts by leg instead. The rest is released unless <code>final</code> is false. Calls
   * <code>POST /v1/ledgers/{ledger}/transactions/{transaction_id}/capture</code>.
   */
  public Transaction captureTransaction(String transactionId, TransactionCapture body) {
    return captureTransaction(transactionId, body, new RequestOptions());
  }

  /**
   * Capture a transaction. Requires the scope <code>transfers:post</code>. Captures the holds of a transaction, all or none, and
   * returns the capture, which is a new transaction. Without a body, it captures everything that is held. <code>amount</code> is
   * a part of the transaction's total, and scales every leg so that accounts that money only passes through stay at zero.
   * <code>transfers</code> gives amounts by leg instead. The rest is released unless <code>final</code> is false. Calls
   * <code>POST /v1/ledgers/{ledger}/transactions/{transaction_id}/capture</code>.
   */
  public Transaction captureTransaction(String transactionId, TransactionCapture body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.CAPTURE_TRANSACTION, options, ledger, transactionId).body(body.toJson()), Json.type(Transaction.class));
  }

  /**
   * Void a transaction. Requires the scope <code>transfers:post</code>. Releases everything that the transaction still holds.
   * Repeating the void returns 200. Calls <code>POST /v1/ledgers/{ledger}/transactions/{transaction_id}/void</code>.
   */
  public Transaction voidTransaction(String transactionId) {
    return voidTransaction(transactionId, new VoidRequest(), new RequestOptions());
  }

  /**
   * Void a transaction. Requires the scope <code>transfers:post</code>. Releases everything that the transaction still holds.
   * Repeating the void returns 200. Calls <code>POST /v1/ledgers/{ledger}/transactions/{transaction_id}/void</code>.
   */
  public Transaction voidTransaction(String transactionId, VoidRequest body) {
    return voidTransaction(transactionId, body, new RequestOptions());
  }

  /**
   * Void a transaction. Requires the scope <code>transfers:post</code>. Releases everything that the transaction still holds.
   * Repeating the void returns 200. Calls <code>POST /v1/ledgers/{ledger}/transactions/{transaction_id}/void</code>.
   */
  public Transaction voidTransaction(String transactionId, VoidRequest body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.VOID_TRANSACTION, options, ledger, transactionId).body(body.toJson()), Json.type(Transaction.class));
  }

  /**
   * Change the amount or timeout of a held transaction. Requires the scope <code>transfers:post</code>. You must send an
   * <code>id</code> or <code>Idempotency-Key</code>. <code>amount</code> is the new held total. It scales every leg, or applies
   * its <code>share</code> again. A leg that comes to 0 is released. An increase is checked like a new hold of the difference. If
   * it is declined, the transaction stays as it was. Calls <code>POST
   * /v1/ledgers/{ledger}/transactions/{transaction_id}/adjust</code>.
   */
  public Transaction adjustTransaction(String transactionId) {
    return adjustTransaction(transactionId, new HoldAdjustment(), new RequestOptions());
  }

  /**
   * Change the amount or timeout of a held transaction. Requires the scope <code>transfers:post</code>. You must send an
   * <code>id</code> or <code>Idempotency-Key</code>. <code>amount</code> is the new held total. It scales every leg, or applies
   * its <code>share</code> again. A leg that comes to 0 is released. An increase is checked like a new hold of the difference. If
   * it is declined, the transaction stays as it was. Calls <code>POST
   * /v1/ledgers/{ledger}/transactions/{transaction_id}/adjust</code>.
   */
  public Transaction adjustTransaction(String transactionId, HoldAdjustment body) {
    return adjustTransaction(transactionId, body, new RequestOptions());
  }

  /**
   * Change the amount or timeout of a held transaction. Requires the scope <code>transfers:post</code>. You must send an
   * <code>id</code> or <code>Idempotency-Key</code>. <code>amount</code> is the new held total. It scales every leg, or applies
   * its <code>share</code> again. A leg that comes to 0 is released. An increase is checked like a new hold of the difference. If
   * it is declined, the transaction stays as it was. Calls <code>POST
   * /v1/ledgers/{ledger}/transactions/{transaction_id}/adjust</code>.
   */
  public Transaction adjustTransaction(String transactionId, HoldAdjustment body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.ADJUST_TRANSACTION, options, ledger, transactionId).body(body.toJson()), Json.type(Transaction.class));
  }

  /**
   * Refund a transaction. Requires the scope <code>transfers:correct</code>. You must send an <code>id</code> or
   * <code>Idempotency-Key</code>. All legs are refunded atomically, in reverse order. A leg that you leave out of
   * <code>transfers</code> is refunded in full, unless <code>others</code> is <code>none</code>. If such a leg was already partly
   * refunded, the whole request is declined, unless you send <code>rest</code>. Calls <code>POST
   * /v1/ledgers/{ledger}/transactions/{transaction_id}/refund</code>.
   */
  public Transaction refundTransaction(String transactionId) {
    return refundTransaction(transactionId, new TransactionRefund(), new RequestOptions());
  }

  /**
   * Refund a transaction. Requires the scope <code>transfers:correct</code>. You must send an <code>id</code> or
   * <code>Idempotency-Key</code>. All legs are refunded atomically, in reverse order. A leg that you leave out of
   * <code>transfers</code> is refunded in full, unless <code>others</code> is <code>none</code>. If such a leg was already partly
   * refunded, the whole request is declined, unless you send <code>rest</code>. Calls <code>POST
   * /v1/ledgers/{ledger}/transactions/{transaction_id}/refund</code>.
   */
  public Transaction refundTransaction(String transactionId, TransactionRefund body) {
    return refundTransaction(transactionId, body, new RequestOptions());
  }

  /**
   * Refund a transaction. Requires the scope <code>transfers:correct</code>. You must send an <code>id</code> or
   * <code>Idempotency-Key</code>. All legs are refunded atomically, in reverse order. A leg that you leave out of
   * <code>transfers</code> is refunded in full, unless <code>others</code> is <code>none</code>. If such a leg was already partly
   * refunded, the whole request is declined, unless you send <code>rest</code>. Calls <code>POST
   * /v1/ledgers/{ledger}/transactions/{transaction_id}/refund</code>.
   */
  public Transaction refundTransaction(String transactionId, TransactionRefund body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.REFUND_TRANSACTION, options, ledger, transactionId).body(body.toJson()), Json.type(Transaction.class));
  }

  /**
   * Reconcile a statement file in one ledger. Requires the scope <code>audit:run</code>. Works like <code>POST
   * /v1/audit/statements</code>. A key that is limited to this ledger can use it. Calls <code>POST
   * /v1/ledgers/{ledger}/audit/statements</code>.
   */
  public Job reconcileLedgerFile(byte[] file, ReconcileLedgerFileQuery query) {
    return reconcileLedgerFile(file, query, new RequestOptions());
  }

  /**
   * Reconcile a statement file in one ledger. Requires the scope <code>audit:run</code>. Works like <code>POST
   * /v1/audit/statements</code>. A key that is limited to this ledger can use it. Calls <code>POST
   * /v1/ledgers/{ledger}/audit/statements</code>.
   */
  public Job reconcileLedgerFile(byte[] file, ReconcileLedgerFileQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.RECONCILE_LEDGER_FILE, options, ledger).upload(file).query(query.toJson()), Json.type(Job.class));
  }

  /**
   * List an account's reconciliations. Requires the scope <code>audit:read</code>. Returns the statements of the account's
   * register. The first is the newest upload, whose result has all open items. Calls <code>GET
   * /v1/ledgers/{ledger}/audit/reconciliations</code>.
   */
  public ReconciliationPage listAccountReconciliations(ListAccountReconciliationsQuery query) {
    return listAccountReconciliations(query, new RequestOptions());
  }

  /**
   * List an account's reconciliations. Requires the scope <code>audit:read</code>. Returns the statements of the account's
   * register. The first is the newest upload, whose result has all open items. Calls <code>GET
   * /v1/ledgers/{ledger}/audit/reconciliations</code>.
   */
  public ReconciliationPage listAccountReconciliations(ListAccountReconciliationsQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.LIST_ACCOUNT_RECONCILIATIONS, options, ledger).query(query.toJson()), Json.type(ReconciliationPage.class));
  }

  /** Like <code>listAccountReconciliations</code>, but reads all pages as the stream is consumed. */
  public Stream<ReconciliationSummary> streamAccountReconciliations(ListAccountReconciliationsQuery query) {
    return streamAccountReconciliations(query, new RequestOptions());
  }

  /** Like <code>listAccountReconciliations</code>, but reads all pages as the stream is consumed. */
  public Stream<ReconciliationSummary> streamAccountReconciliations(ListAccountReconciliationsQuery query, RequestOptions options) {
    return Pages.items(transport, new Request(Routes.LIST_ACCOUNT_RECONCILIATIONS, options, ledger).query(query.toJson()), ReconciliationSummary.class);
  }

  /**
   * Get a ledger's reconciliation. Requires the scope <code>audit:read</code>. Works like <code>GET
   * /v1/audit/reconciliations/{id}</code>. Calls <code>GET /v1/ledgers/{ledger}/audit/reconciliations/{reconciliation_id}</code>.
   */
  public Reconciliation readLedgerReconciliation(String reconciliationId) {
    return readLedgerReconciliation(reconciliationId, new RequestOptions());
  }

  /**
   * Get a ledger's reconciliation. Requires the scope <code>audit:read</code>. Works like <code>GET
   * /v1/audit/reconciliations/{id}</code>. Calls <code>GET /v1/ledgers/{ledger}/audit/reconciliations/{reconciliation_id}</code>.
   */
  public Reconciliation readLedgerReconciliation(String reconciliationId, RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_LEDGER_RECONCILIATION, options, ledger, reconciliationId), Json.type(Reconciliation.class));
  }

  /**
   * Resolve open lines of a ledger's reconciliation. Requires the scope <code>audit:run</code>. Works like <code>POST
   * /v1/audit/reconciliations/{id}/decisions</code>. Calls <code>POST
   * /v1/ledgers/{ledger}/audit/reconciliations/{reconciliation_id}/decisions</code>.
   */
  public StoredRecord decideInLedger(String reconciliationId, Decisions body) {
    return decideInLedger(reconciliationId, body, new RequestOptions());
  }

  /**
   * Resolve open lines of a ledger's reconciliation. Requires the scope <code>audit:run</code>. Works like <code>POST
   * /v1/audit/reconciliations/{id}/decisions</code>. Calls <code>POST
   * /v1/ledgers/{ledger}/audit/reconciliations/{reconciliation_id}/decisions</code>.
   */
  public StoredRecord decideInLedger(String reconciliationId, Decisions body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.DECIDE_IN_LEDGER, options, ledger, reconciliationId).body(body.toJson()), Json.type(StoredRecord.class));
  }

  /**
   * Check whether an account is reconciled. Requires the scope <code>audit:read</code>. Returns the account's newest result with
   * all later decisions, but not with later transfers. Without parameters, it checks as the newest run did. You get 404 until a
   * statement of the account has been reconciled. Calls <code>GET
   * /v1/ledgers/{ledger}/accounts/{account_id}/reconciliation</code>.
   */
  public ReconciliationResult readAccountReconciliation(String accountId) {
    return readAccountReconciliation(accountId, new ReadAccountReconciliationQuery(), new RequestOptions());
  }

  /**
   * Check whether an account is reconciled. Requires the scope <code>audit:read</code>. Returns the account's newest result with
   * all later decisions, but not with later transfers. Without parameters, it checks as the newest run did. You get 404 until a
   * statement of the account has been reconciled. Calls <code>GET
   * /v1/ledgers/{ledger}/accounts/{account_id}/reconciliation</code>.
   */
  public ReconciliationResult readAccountReconciliation(String accountId, ReadAccountReconciliationQuery query) {
    return readAccountReconciliation(accountId, query, new RequestOptions());
  }

  /**
   * Check whether an account is reconciled. Requires the scope <code>audit:read</code>. Returns the account's newest result with
   * all later decisions, but not with later transfers. Without parameters, it checks as the newest run did. You get 404 until a
   * statement of the account has been reconciled. Calls <code>GET
   * /v1/ledgers/{ledger}/accounts/{account_id}/reconciliation</code>.
   */
  public ReconciliationResult readAccountReconciliation(String accountId, ReadAccountReconciliationQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_ACCOUNT_RECONCILIATION, options, ledger, accountId).query(query.toJson()), Json.type(ReconciliationResult.class));
  }

  /**
   * Reconcile an account's open items again. Requires the scope <code>audit:run</code>. Works like <code>POST
   * /v1/audit/statements</code>, but without a file. Use it after you have booked missing transfers or changed the rules. A
   * parameter that you omit is taken from the account's settings, or else from the newest run. Calls <code>POST
   * /v1/ledgers/{ledger}/accounts/{account_id}/reconciliation</code>.
   */
  public Job reconcileAgain(String accountId) {
    return reconcileAgain(accountId, new ReconcileAgainQuery(), new RequestOptions());
  }

  /**
   * Reconcile an account's open items again. Requires the scope <code>audit:run</code>. Works like <code>POST
   * /v1/audit/statements</code>, but without a file. Use it after you have booked missing transfers or changed the rules. A
   * parameter that you omit is taken from the account's settings, or else from the newest run. Calls <code>POST
   * /v1/ledgers/{ledger}/accounts/{account_id}/reconciliation</code>.
   */
  public Job reconcileAgain(String accountId, ReconcileAgainQuery query) {
    return reconcileAgain(accountId, query, new RequestOptions());
  }

  /**
   * Reconcile an account's open items again. Requires the scope <code>audit:run</code>. Works like <code>POST
   * /v1/audit/statements</code>, but without a file. Use it after you have booked missing transfers or changed the rules. A
   * parameter that you omit is taken from the account's settings, or else from the newest run. Calls <code>POST
   * /v1/ledgers/{ledger}/accounts/{account_id}/reconciliation</code>.
   */
  public Job reconcileAgain(String accountId, ReconcileAgainQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.RECONCILE_AGAIN, options, ledger, accountId).body(Map.of()).query(query.toJson()), Json.type(Job.class));
  }

  /**
   * Get an account's reconciliation settings. Requires the scope <code>audit:read</code>. An account that never had settings has
   * version 0. Calls <code>GET /v1/ledgers/{ledger}/accounts/{account_id}/reconciliation-settings</code>.
   */
  public ReconciliationSettings readReconciliationSettings(String accountId) {
    return readReconciliationSettings(accountId, new RequestOptions());
  }

  /**
   * Get an account's reconciliation settings. Requires the scope <code>audit:read</code>. An account that never had settings has
   * version 0. Calls <code>GET /v1/ledgers/{ledger}/accounts/{account_id}/reconciliation-settings</code>.
   */
  public ReconciliationSettings readReconciliationSettings(String accountId, RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_RECONCILIATION_SETTINGS, options, ledger, accountId), Json.type(ReconciliationSettings.class));
  }

  /**
   * Set an account's reconciliation settings. Requires the scope <code>ledgers:write</code>. Replaces all settings with a new
   * version, unless they are the same. Rules apply only to items that are open at the next run. A 202 means that the outcome is
   * unknown: repeat the request. See <code>docs/guides/reconciliation.md</code>. Calls <code>PUT
   * /v1/ledgers/{ledger}/accounts/{account_id}/reconciliation-settings</code>.
   */
  public ReconciliationSettings setReconciliationSettings(String accountId) {
    return setReconciliationSettings(accountId, new NewReconciliationSettings(), new RequestOptions());
  }

  /**
   * Set an account's reconciliation settings. Requires the scope <code>ledgers:write</code>. Replaces all settings with a new
   * version, unless they are the same. Rules apply only to items that are open at the next run. A 202 means that the outcome is
   * unknown: repeat the request. See <code>docs/guides/reconciliation.md</code>. Calls <code>PUT
   * /v1/ledgers/{ledger}/accounts/{account_id}/reconciliation-settings</code>.
   */
  public ReconciliationSettings setReconciliationSettings(String accountId, NewReconciliationSettings body) {
    return setReconciliationSettings(accountId, body, new RequestOptions());
  }

  /**
   * Set an account's reconciliation settings. Requires the scope <code>ledgers:write</code>. Replaces all settings with a new
   * version, unless they are the same. Rules apply only to items that are open at the next run. A 202 means that the outcome is
   * unknown: repeat the request. See <code>docs/guides/reconciliation.md</code>. Calls <code>PUT
   * /v1/ledgers/{ledger}/accounts/{account_id}/reconciliation-settings</code>.
   */
  public ReconciliationSettings setReconciliationSettings(String accountId, NewReconciliationSettings body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.SET_RECONCILIATION_SETTINGS, options, ledger, accountId).body(body.toJson()), Json.type(ReconciliationSettings.class));
  }

  /**
   * Check whether a transfer is reconciled. Requires the scope <code>audit:read</code>. Returns the transfer's state in the
   * register of <code>account</code>, with all decisions so far. Calls <code>GET
   * /v1/ledgers/{ledger}/transfers/{transfer_id}/reconciliation</code>.
   */
  public TransferReconciliation readTransferReconciliation(String transferId, ReadTransferReconciliationQuery query) {
    return readTransferReconciliation(transferId, query, new RequestOptions());
  }

  /**
   * Check whether a transfer is reconciled. Requires the scope <code>audit:read</code>. Returns the transfer's state in the
   * register of <code>account</code>, with all decisions so far. Calls <code>GET
   * /v1/ledgers/{ledger}/transfers/{transfer_id}/reconciliation</code>.
   */
  public TransferReconciliation readTransferReconciliation(String transferId, ReadTransferReconciliationQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_TRANSFER_RECONCILIATION, options, ledger, transferId).query(query.toJson()), Json.type(TransferReconciliation.class));
  }

  /**
   * Dry-run a batch of transfers. Requires the scope <code>transfers:write</code>, or both <code>transfers:post</code> and
   * <code>accounts:read</code>. Evaluates each of up to 8,192 transfers on its own, as <code>dry_run</code> does. Nothing is
   * written. Calls <code>POST /v1/ledgers/{ledger}/trials/batch</code>.
   */
  public TryTransfersResult tryTransfers(TryTransfersRequest body) {
    return tryTransfers(body, new RequestOptions());
  }

  /**
   * Dry-run a batch of transfers. Requires the scope <code>transfers:write</code>, or both <code>transfers:post</code> and
   * <code>accounts:read</code>. Evaluates each of up to 8,192 transfers on its own, as <code>dry_run</code> does. Nothing is
   * written. Calls <code>POST /v1/ledgers/{ledger}/trials/batch</code>.
   */
  public TryTransfersResult tryTransfers(TryTransfersRequest body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.TRY_TRANSFERS, options, ledger).body(body.toJson()), Json.type(TryTransfersResult.class));
  }

  /**
   * List import reports, newest first. Requires the scope <code>transfers:read</code>. Calls <code>GET
   * /v1/ledgers/{ledger}/imports</code>.
   */
  public RecordPage listImports() {
    return listImports(new ListImportsQuery(), new RequestOptions());
  }

  /**
   * List import reports, newest first. Requires the scope <code>transfers:read</code>. Calls <code>GET
   * /v1/ledgers/{ledger}/imports</code>.
   */
  public RecordPage listImports(ListImportsQuery query) {
    return listImports(query, new RequestOptions());
  }

  /**
   * List import reports, newest first. Requires the scope <code>transfers:read</code>. Calls <code>GET
   * /v1/ledgers/{ledger}/imports</code>.
   */
  public RecordPage listImports(ListImportsQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.LIST_IMPORTS, options, ledger).query(query.toJson()), Json.type(RecordPage.class));
  }

  /** Like <code>listImports</code>, but reads all pages as the stream is consumed. */
  public Stream<RecordPageItem> streamImports() {
    return streamImports(new ListImportsQuery(), new RequestOptions());
  }

  /** Like <code>listImports</code>, but reads all pages as the stream is consumed. */
  public Stream<RecordPageItem> streamImports(ListImportsQuery query) {
    return streamImports(query, new RequestOptions());
  }

  /** Like <code>listImports</code>, but reads all pages as the stream is consumed. */
  public Stream<RecordPageItem> streamImports(ListImportsQuery query, RequestOptions options) {
    return Pages.items(transport, new Request(Routes.LIST_IMPORTS, options, ledger).query(query.toJson()), RecordPageItem.class);
  }

  /**
   * Store an import report. Requires the scope <code>transfers:post</code>. The record can be up to 2 MiB. If it equals the
   * newest record, it is not stored again. Calls <code>POST /v1/ledgers/{ledger}/imports</code>.
   */
  public StoredRecord recordImport(ImportRecord body) {
    return recordImport(body, new RequestOptions());
  }

  /**
   * Store an import report. Requires the scope <code>transfers:post</code>. The record can be up to 2 MiB. If it equals the
   * newest record, it is not stored again. Calls <code>POST /v1/ledgers/{ledger}/imports</code>.
   */
  public StoredRecord recordImport(ImportRecord body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.RECORD_IMPORT, options, ledger).body(body.toJson()), Json.type(StoredRecord.class));
  }

  /**
   * Preview a file import. Requires the scope <code>transfers:read</code>. The body is the file: CSV, TSV, XLSX, camt, MT940, OFX
   * or BAI2. It can have up to 8 MiB and 20,000 rows, and any <code>Content-Type</code>. The server parses it as <code>ledgerctl
   * import</code> does, and derives the same transfer ids. It writes nothing and does not check the transfers against the ledger.
   * An unreadable file also returns 200, so check <code>status</code>. See <code>docs/guides/files.md</code> for the next steps.
   * Calls <code>POST /v1/ledgers/{ledger}/imports/preview</code>.
   */
  public ImportPreview previewImport(byte[] file) {
    return previewImport(file, new PreviewImportQuery(), new RequestOptions());
  }

  /**
   * Preview a file import. Requires the scope <code>transfers:read</code>. The body is the file: CSV, TSV, XLSX, camt, MT940, OFX
   * or BAI2. It can have up to 8 MiB and 20,000 rows, and any <code>Content-Type</code>. The server parses it as <code>ledgerctl
   * import</code> does, and derives the same transfer ids. It writes nothing and does not check the transfers against the ledger.
   * An unreadable file also returns 200, so check <code>status</code>. See <code>docs/guides/files.md</code> for the next steps.
   * Calls <code>POST /v1/ledgers/{ledger}/imports/preview</code>.
   */
  public ImportPreview previewImport(byte[] file, PreviewImportQuery query) {
    return previewImport(file, query, new RequestOptions());
  }

  /**
   * Preview a file import. Requires the scope <code>transfers:read</code>. The body is the file: CSV, TSV, XLSX, camt, MT940, OFX
   * or BAI2. It can have up to 8 MiB and 20,000 rows, and any <code>Content-Type</code>. The server parses it as <code>ledgerctl
   * import</code> does, and derives the same transfer ids. It writes nothing and does not check the transfers against the ledger.
   * An unreadable file also returns 200, so check <code>status</code>. See <code>docs/guides/files.md</code> for the next steps.
   * Calls <code>POST /v1/ledgers/{ledger}/imports/preview</code>.
   */
  public ImportPreview previewImport(byte[] file, PreviewImportQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.PREVIEW_IMPORT, options, ledger).upload(file).query(query.toJson()), Json.type(ImportPreview.class));
  }

  /**
   * List the import marks of a source. Requires the scope <code>transfers:read</code>. Marks are fingerprints of imported rows.
   * Returns the records that overlap the given days, newest first. Calls <code>GET
   * /v1/ledgers/{ledger}/import-marks/{import_mark_id}</code>.
   */
  public RecordPage listImportMarks(String importMarkId) {
    return listImportMarks(importMarkId, new ListImportMarksQuery(), new RequestOptions());
  }

  /**
   * List the import marks of a source. Requires the scope <code>transfers:read</code>. Marks are fingerprints of imported rows.
   * Returns the records that overlap the given days, newest first. Calls <code>GET
   * /v1/ledgers/{ledger}/import-marks/{import_mark_id}</code>.
   */
  public RecordPage listImportMarks(String importMarkId, ListImportMarksQuery query) {
    return listImportMarks(importMarkId, query, new RequestOptions());
  }

  /**
   * List the import marks of a source. Requires the scope <code>transfers:read</code>. Marks are fingerprints of imported rows.
   * Returns the records that overlap the given days, newest first. Calls <code>GET
   * /v1/ledgers/{ledger}/import-marks/{import_mark_id}</code>.
   */
  public RecordPage listImportMarks(String importMarkId, ListImportMarksQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.LIST_IMPORT_MARKS, options, ledger, importMarkId).query(query.toJson()), Json.type(RecordPage.class));
  }

  /** Like <code>listImportMarks</code>, but reads all pages as the stream is consumed. */
  public Stream<RecordPageItem> streamImportMarks(String importMarkId) {
    return streamImportMarks(importMarkId, new ListImportMarksQuery(), new RequestOptions());
  }

  /** Like <code>listImportMarks</code>, but reads all pages as the stream is consumed. */
  public Stream<RecordPageItem> streamImportMarks(String importMarkId, ListImportMarksQuery query) {
    return streamImportMarks(importMarkId, query, new RequestOptions());
  }

  /** Like <code>listImportMarks</code>, but reads all pages as the stream is consumed. */
  public Stream<RecordPageItem> streamImportMarks(String importMarkId, ListImportMarksQuery query, RequestOptions options) {
    return Pages.items(transport, new Request(Routes.LIST_IMPORT_MARKS, options, ledger, importMarkId).query(query.toJson()), RecordPageItem.class);
  }

  /**
   * Store import marks for a source. Requires the scope <code>transfers:post</code>. The record can be up to 2 MiB. If it equals
   * the newest record, it is not stored again. Calls <code>POST /v1/ledgers/{ledger}/import-marks/{import_mark_id}</code>.
   */
  public StoredRecord recordImportMarks(String importMarkId, MarksRecordParams body) {
    return recordImportMarks(importMarkId, body, new RequestOptions());
  }

  /**
   * Store import marks for a source. Requires the scope <code>transfers:post</code>. The record can be up to 2 MiB. If it equals
   * the newest record, it is not stored again. Calls <code>POST /v1/ledgers/{ledger}/import-marks/{import_mark_id}</code>.
   */
  public StoredRecord recordImportMarks(String importMarkId, MarksRecordParams body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.RECORD_IMPORT_MARKS, options, ledger, importMarkId).body(body.toJson()), Json.type(StoredRecord.class));
  }

  /**
   * List a ledger's audit reports. Requires the scope <code>audit:read</code>. Works like <code>GET /v1/audit/reports</code>, for
   * the reports that were requested for this ledger. Calls <code>GET /v1/ledgers/{ledger}/audit/reports</code>.
   */
  public ListLedgerAuditReportsResult listLedgerAuditReports() {
    return listLedgerAuditReports(new RequestOptions());
  }

  /**
   * List a ledger's audit reports. Requires the scope <code>audit:read</code>. Works like <code>GET /v1/audit/reports</code>, for
   * the reports that were requested for this ledger. Calls <code>GET /v1/ledgers/{ledger}/audit/reports</code>.
   */
  public ListLedgerAuditReportsResult listLedgerAuditReports(RequestOptions options) {
    return Call.run(transport, new Request(Routes.LIST_LEDGER_AUDIT_REPORTS, options, ledger), Json.type(ListLedgerAuditReportsResult.class));
  }

  /**
   * Start an audit of one ledger. Requires the scope <code>audit:run</code>. Works like <code>POST /v1/audit/reports</code>, but
   * the report shows no account, amount or finding of another ledger. A key that is limited to this ledger can use it. Sandboxes
   * have no audit reports (404). Calls <code>POST /v1/ledgers/{ledger}/audit/reports</code>.
   */
  public Job runLedgerAudit() {
    return runLedgerAudit(new RequestOptions());
  }

  /**
   * Start an audit of one ledger. Requires the scope <code>audit:run</code>. Works like <code>POST /v1/audit/reports</code>, but
   * the report shows no account, amount or finding of another ledger. A key that is limited to this ledger can use it. Sandboxes
   * have no audit reports (404). Calls <code>POST /v1/ledgers/{ledger}/audit/reports</code>.
   */
  public Job runLedgerAudit(RequestOptions options) {
    return Call.run(transport, new Request(Routes.RUN_LEDGER_AUDIT, options, ledger).body(Map.of()), Json.type(Job.class));
  }

  /**
   * Get a ledger's audit report or job. Requires the scope <code>audit:read</code>. Works like <code>GET
   * /v1/audit/reports/{id}</code>. Calls <code>GET /v1/ledgers/{ledger}/audit/reports/{report_id}</code>.
   */
  public AuditReport readLedgerAuditReport(String reportId) {
    return readLedgerAuditReport(reportId, new RequestOptions());
  }

  /**
   * Get a ledger's audit report or job. Requires the scope <code>audit:read</code>. Works like <code>GET
   * /v1/audit/reports/{id}</code>. Calls <code>GET /v1/ledgers/{ledger}/audit/reports/{report_id}</code>.
   */
  public AuditReport readLedgerAuditReport(String reportId, RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_LEDGER_AUDIT_REPORT, options, ledger, reportId), Json.type(AuditReport.class));
  }

  /**
   * List webhooks. Requires the scope <code>webhooks:write</code>. Includes webhooks that have ended. The order is unspecified.
   * Calls <code>GET /v1/ledgers/{ledger}/webhooks</code>.
   */
  public WebhookPage listWebhooks() {
    return listWebhooks(new ListWebhooksQuery(), new RequestOptions());
  }

  /**
   * List webhooks. Requires the scope <code>webhooks:write</code>. Includes webhooks that have ended. The order is unspecified.
   * Calls <code>GET /v1/ledgers/{ledger}/webhooks</code>.
   */
  public WebhookPage listWebhooks(ListWebhooksQuery query) {
    return listWebhooks(query, new RequestOptions());
  }

  /**
   * List webhooks. Requires the scope <code>webhooks:write</code>. Includes webhooks that have ended. The order is unspecified.
   * Calls <code>GET /v1/ledgers/{ledger}/webhooks</code>.
   */
  public WebhookPage listWebhooks(ListWebhooksQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.LIST_WEBHOOKS, options, ledger).query(query.toJson()), Json.type(WebhookPage.class));
  }

  /** Like <code>listWebhooks</code>, but reads all pages as the stream is consumed. */
  public Stream<Webhook> streamWebhooks() {
    return streamWebhooks(new ListWebhooksQuery(), new RequestOptions());
  }

  /** Like <code>listWebhooks</code>, but reads all pages as the stream is consumed. */
  public Stream<Webhook> streamWebhooks(ListWebhooksQuery query) {
    return streamWebhooks(query, new RequestOptions());
  }

  /** Like <code>listWebhooks</code>, but reads all pages as the stream is consumed. */
  public Stream<Webhook> streamWebhooks(ListWebhooksQuery query, RequestOptions options) {
    return Pages.items(transport, new Request(Routes.LIST_WEBHOOKS, options, ledger).query(query.toJson()), Webhook.class);
  }

  /**
   * Create a webhook. Requires the scopes <code>webhooks:write</code> and <code>events:read</code>. Every event committed after
   * the response is delivered at least once, in order for each account. Save the <code>secret</code> from the response. The
   * cluster does not store it. Calls <code>POST /v1/ledgers/{ledger}/webhooks</code>.
   */
  public Webhook createWebhook(NewWebhook body) {
    return createWebhook(body, new RequestOptions());
  }

  /**
   * Create a webhook. Requires the scopes <code>webhooks:write</code> and <code>events:read</code>. Every event committed after
   * the response is delivered at least once, in order for each account. Save the <code>secret</code> from the response. The
   * cluster does not store it. Calls <code>POST /v1/ledgers/{ledger}/webhooks</code>.
   */
  public Webhook createWebhook(NewWebhook body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.CREATE_WEBHOOK, options, ledger).body(body.toJson()), Json.type(Webhook.class));
  }

  /**
   * Get a webhook and its delivery status. Requires the scope <code>webhooks:write</code>. <code>delivery</code> can be a few
   * seconds out of date. Calls <code>GET /v1/ledgers/{ledger}/webhooks/{webhook_id}</code>.
   */
  public Webhook readWebhook(String webhookId) {
    return readWebhook(webhookId, new RequestOptions());
  }

  /**
   * Get a webhook and its delivery status. Requires the scope <code>webhooks:write</code>. <code>delivery</code> can be a few
   * seconds out of date. Calls <code>GET /v1/ledgers/{ledger}/webhooks/{webhook_id}</code>.
   */
  public Webhook readWebhook(String webhookId, RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_WEBHOOK, options, ledger, webhookId), Json.type(Webhook.class));
  }

  /**
   * Update, pause or resume a webhook. Requires the scopes <code>webhooks:write</code> and <code>events:read</code>. Events that
   * are waiting for a retry are retried immediately. Pausing does not discard events. If the webhook has ended, you get 412
   * <code>precondition_failed</code>. Calls <code>PATCH /v1/ledgers/{ledger}/webhooks/{webhook_id}</code>.
   */
  public Webhook changeWebhook(String webhookId) {
    return changeWebhook(webhookId, new WebhookChange(), new RequestOptions());
  }

  /**
   * Update, pause or resume a webhook. Requires the scopes <code>webhooks:write</code> and <code>events:read</code>. Events that
   * are waiting for a retry are retried immediately. Pausing does not discard events. If the webhook has ended, you get 412
   * <code>precondition_failed</code>. Calls <code>PATCH /v1/ledgers/{ledger}/webhooks/{webhook_id}</code>.
   */
  public Webhook changeWebhook(String webhookId, WebhookChange body) {
    return changeWebhook(webhookId, body, new RequestOptions());
  }

  /**
   * Update, pause or resume a webhook. Requires the scopes <code>webhooks:write</code> and <code>events:read</code>. Events that
   * are waiting for a retry are retried immediately. Pausing does not discard events. If the webhook has ended, you get 412
   * <code>precondition_failed</code>. Calls <code>PATCH /v1/ledgers/{ledger}/webhooks/{webhook_id}</code>.
   */
  public Webhook changeWebhook(String webhookId, WebhookChange body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.CHANGE_WEBHOOK, options, ledger, webhookId).body(body.toJson()), Json.type(Webhook.class));
  }

  /**
   * Delete a webhook. Requires the scope <code>webhooks:write</code>. The webhook ends, and its undelivered events are not sent.
   * You can reuse its id. Calls <code>DELETE /v1/ledgers/{ledger}/webhooks/{webhook_id}</code>.
   */
  public Webhook deleteWebhook(String webhookId) {
    return deleteWebhook(webhookId, new RequestOptions());
  }

  /**
   * Delete a webhook. Requires the scope <code>webhooks:write</code>. The webhook ends, and its undelivered events are not sent.
   * You can reuse its id. Calls <code>DELETE /v1/ledgers/{ledger}/webhooks/{webhook_id}</code>.
   */
  public Webhook deleteWebhook(String webhookId, RequestOptions options) {
    return Call.run(transport, new Request(Routes.DELETE_WEBHOOK, options, ledger, webhookId), Json.type(Webhook.class));
  }

  /**
   * Rotate a webhook's secret. Requires the scopes <code>webhooks:write</code> and <code>events:read</code>. The response
   * contains the new <code>secret</code>. For <code>overlap_seconds</code>, messages are signed with both the old and the new
   * secret. Repeating the <code>Idempotency-Key</code> of the last rotation changes nothing, and returns its secret for the first
   * ten minutes. Calls <code>POST /v1/ledgers/{ledger}/webhooks/{webhook_id}/rotate</code>.
   */
  public Webhook rotateWebhookSecret(String webhookId) {
    return rotateWebhookSecret(webhookId, new RotateWebhookSecretRequest(), new RequestOptions());
  }

  /**
   * Rotate a webhook's secret. Requires the scopes <code>webhooks:write</code> and <code>events:read</code>. The response
   * contains the new <code>secret</code>. For <code>overlap_seconds</code>, messages are signed with both the old and the new
   * secret. Repeating the <code>Idempotency-Key</code> of the last rotation changes nothing, and returns its secret for the first
   * ten minutes. Calls <code>POST /v1/ledgers/{ledger}/webhooks/{webhook_id}/rotate</code>.
   */
  public Webhook rotateWebhookSecret(String webhookId, RotateWebhookSecretRequest body) {
    return rotateWebhookSecret(webhookId, body, new RequestOptions());
  }

  /**
   * Rotate a webhook's secret. Requires the scopes <code>webhooks:write</code> and <code>events:read</code>. The response
   * contains the new <code>secret</code>. For <code>overlap_seconds</code>, messages are signed with both the old and the new
   * secret. Repeating the <code>Idempotency-Key</code> of the last rotation changes nothing, and returns its secret for the first
   * ten minutes. Calls <code>POST /v1/ledgers/{ledger}/webhooks/{webhook_id}/rotate</code>.
   */
  public Webhook rotateWebhookSecret(String webhookId, RotateWebhookSecretRequest body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.ROTATE_WEBHOOK_SECRET, options, ledger, webhookId).body(body.toJson()), Json.type(Webhook.class));
  }

  /**
   * Replay webhook events. Requires the scopes <code>webhooks:write</code> and <code>events:read</code>. Send either
   * <code>from</code> or <code>dead_letters</code>. With <code>from</code>, all events at or after that time are sent again in
   * order, ahead of new events. With <code>dead_letters</code>, each one is tried once more. Calls <code>POST
   * /v1/ledgers/{ledger}/webhooks/{webhook_id}/replay</code>.
   */
  public Webhook replayWebhook(String webhookId) {
    return replayWebhook(webhookId, new ReplayWebhookRequest(), new RequestOptions());
  }

  /**
   * Replay webhook events. Requires the scopes <code>webhooks:write</code> and <code>events:read</code>. Send either
   * <code>from</code> or <code>dead_letters</code>. With <code>from</code>, all events at or after that time are sent again in
   * order, ahead of new events. With <code>dead_letters</code>, each one is tried once more. Calls <code>POST
   * /v1/ledgers/{ledger}/webhooks/{webhook_id}/replay</code>.
   */
  public Webhook replayWebhook(String webhookId, ReplayWebhookRequest body) {
    return replayWebhook(webhookId, body, new RequestOptions());
  }

  /**
   * Replay webhook events. Requires the scopes <code>webhooks:write</code> and <code>events:read</code>. Send either
   * <code>from</code> or <code>dead_letters</code>. With <code>from</code>, all events at or after that time are sent again in
   * order, ahead of new events. With <code>dead_letters</code>, each one is tried once more. Calls <code>POST
   * /v1/ledgers/{ledger}/webhooks/{webhook_id}/replay</code>.
   */
  public Webhook replayWebhook(String webhookId, ReplayWebhookRequest body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.REPLAY_WEBHOOK, options, ledger, webhookId).body(body.toJson()), Json.type(Webhook.class));
  }

  /**
   * List a webhook's dead letters. Requires the scopes <code>webhooks:write</code> and <code>events:read</code>. A dead letter is
   * an event that the webhook has stopped retrying. The list is oldest first, and includes dead letters that were delivered
   * later. Calls <code>GET /v1/ledgers/{ledger}/webhooks/{webhook_id}/dead-letters</code>.
   */
  public DeadLetterPage listDeadLetters(String webhookId) {
    return listDeadLetters(webhookId, new ListDeadLettersQuery(), new RequestOptions());
  }

  /**
   * List a webhook's dead letters. Requires the scopes <code>webhooks:write</code> and <code>events:read</code>. A dead letter is
   * an event that the webhook has stopped retrying. The list is oldest first, and includes dead letters that were delivered
   * later. Calls <code>GET /v1/ledgers/{ledger}/webhooks/{webhook_id}/dead-letters</code>.
   */
  public DeadLetterPage listDeadLetters(String webhookId, ListDeadLettersQuery query) {
    return listDeadLetters(webhookId, query, new RequestOptions());
  }

  /**
   * List a webhook's dead letters. Requires the scopes <code>webhooks:write</code> and <code>events:read</code>. A dead letter is
   * an event that the webhook has stopped retrying. The list is oldest first, and includes dead letters that were delivered
   * later. Calls <code>GET /v1/ledgers/{ledger}/webhooks/{webhook_id}/dead-letters</code>.
   */
  public DeadLetterPage listDeadLetters(String webhookId, ListDeadLettersQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.LIST_DEAD_LETTERS, options, ledger, webhookId).query(query.toJson()), Json.type(DeadLetterPage.class));
  }

  /** Like <code>listDeadLetters</code>, but reads all pages as the stream is consumed. */
  public Stream<DeadLetter> streamDeadLetters(String webhookId) {
    return streamDeadLetters(webhookId, new ListDeadLettersQuery(), new RequestOptions());
  }

  /** Like <code>listDeadLetters</code>, but reads all pages as the stream is consumed. */
  public Stream<DeadLetter> streamDeadLetters(String webhookId, ListDeadLettersQuery query) {
    return streamDeadLetters(webhookId, query, new RequestOptions());
  }

  /** Like <code>listDeadLetters</code>, but reads all pages as the stream is consumed. */
  public Stream<DeadLetter> streamDeadLetters(String webhookId, ListDeadLettersQuery query, RequestOptions options) {
    return Pages.items(transport, new Request(Routes.LIST_DEAD_LETTERS, options, ledger, webhookId).query(query.toJson()), DeadLetter.class);
  }

  /**
   * Get the approval rules. Requires the scope <code>ledgers:read</code>. Calls <code>GET
   * /v1/ledgers/{ledger}/approval-rules</code>.
   */
  public ApprovalRules readApprovalRules() {
    return readApprovalRules(new RequestOptions());
  }

  /**
   * Get the approval rules. Requires the scope <code>ledgers:read</code>. Calls <code>GET
   * /v1/ledgers/{ledger}/approval-rules</code>.
   */
  public ApprovalRules readApprovalRules(RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_APPROVAL_RULES, options, ledger), Json.type(ApprovalRules.class));
  }

  /**
   * Set the approval rules. Requires the scope <code>ledgers:write</code>. Replaces the rules that say which requests need a
   * second person's approval. <code>{}</code> removes them. Once rules exist, changing them also needs approval (409
   * <code>approval_needed</code>). A 202 means that the outcome is unknown: repeat the request. Calls <code>PUT
   * /v1/ledgers/{ledger}/approval-rules</code>.
   */
  public ApprovalRules setApprovalRules() {
    return setApprovalRules(new ApprovalRulesRequest(), new RequestOptions());
  }

  /**
   * Set the approval rules. Requires the scope <code>ledgers:write</code>. Replaces the rules that say which requests need a
   * second person's approval. <code>{}</code> removes them. Once rules exist, changing them also needs approval (409
   * <code>approval_needed</code>). A 202 means that the outcome is unknown: repeat the request. Calls <code>PUT
   * /v1/ledgers/{ledger}/approval-rules</code>.
   */
  public ApprovalRules setApprovalRules(ApprovalRulesRequest body) {
    return setApprovalRules(body, new RequestOptions());
  }

  /**
   * Set the approval rules. Requires the scope <code>ledgers:write</code>. Replaces the rules that say which requests need a
   * second person's approval. <code>{}</code> removes them. Once rules exist, changing them also needs approval (409
   * <code>approval_needed</code>). A 202 means that the outcome is unknown: repeat the request. Calls <code>PUT
   * /v1/ledgers/{ledger}/approval-rules</code>.
   */
  public ApprovalRules setApprovalRules(ApprovalRulesRequest body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.SET_APPROVAL_RULES, options, ledger).body(body.toJson()), Json.type(ApprovalRules.class));
  }

  /**
   * List approvals, newest first. Requires the scope <code>approvals:write</code>. With <code>status</code>, a page can be short
   * even if more results follow. The items omit <code>request</code>. Calls <code>GET /v1/ledgers/{ledger}/approvals</code>.
   */
  public ApprovalPage listApprovals() {
    return listApprovals(new ListApprovalsQuery(), new RequestOptions());
  }

  /**
   * List approvals, newest first. Requires the scope <code>approvals:write</code>. With <code>status</code>, a page can be short
   * even if more results follow. The items omit <code>request</code>. Calls <code>GET /v1/ledgers/{ledger}/approvals</code>.
   */
  public ApprovalPage listApprovals(ListApprovalsQuery query) {
    return listApprovals(query, new RequestOptions());
  }

  /**
   * List approvals, newest first. Requires the scope <code>approvals:write</code>. With <code>status</code>, a page can be short
   * even if more results follow. The items omit <code>request</code>. Calls <code>GET /v1/ledgers/{ledger}/approvals</code>.
   */
  public ApprovalPage listApprovals(ListApprovalsQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.LIST_APPROVALS, options, ledger).query(query.toJson()), Json.type(ApprovalPage.class));
  }

  /** Like <code>listApprovals</code>, but reads all pages as the stream is consumed. */
  public Stream<Approval> streamApprovals() {
    return streamApprovals(new ListApprovalsQuery(), new RequestOptions());
  }

  /** Like <code>listApprovals</code>, but reads all pages as the stream is consumed. */
  public Stream<Approval> streamApprovals(ListApprovalsQuery query) {
    return streamApprovals(query, new RequestOptions());
  }

  /** Like <code>listApprovals</code>, but reads all pages as the stream is consumed. */
  public Stream<Approval> streamApprovals(ListApprovalsQuery query, RequestOptions options) {
    return Pages.items(transport, new Request(Routes.LIST_APPROVALS, options, ledger).query(query.toJson()), Approval.class);
  }

  /**
   * Get an approval and its request. Requires the scope <code>approvals:write</code>. Calls <code>GET
   * /v1/ledgers/{ledger}/approvals/{approval_id}</code>.
   */
  public Approval readApproval(String approvalId) {
    return readApproval(approvalId, new RequestOptions());
  }

  /**
   * Get an approval and its request. Requires the scope <code>approvals:write</code>. Calls <code>GET
   * /v1/ledgers/{ledger}/approvals/{approval_id}</code>.
   */
  public Approval readApproval(String approvalId, RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_APPROVAL, options, ledger, approvalId), Json.type(Approval.class));
  }

  /**
   * Approve a request. Requires the scope <code>approvals:write</code> on every ledger whose rules demand the approval. The
   * cluster then carries out the request once. Calls <code>POST /v1/ledgers/{ledger}/approvals/{approval_id}/approve</code>.
   */
  public Approval approve(String approvalId, ApproveRequest body) {
    return approve(approvalId, body, new RequestOptions());
  }

  /**
   * Approve a request. Requires the scope <code>approvals:write</code> on every ledger whose rules demand the approval. The
   * cluster then carries out the request once. Calls <code>POST /v1/ledgers/{ledger}/approvals/{approval_id}/approve</code>.
   */
  public Approval approve(String approvalId, ApproveRequest body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.APPROVE, options, ledger, approvalId).body(body.toJson()), Json.type(Approval.class));
  }

  /**
   * Decline a request that awaits approval. Requires the scope <code>approvals:write</code>. Requesters can decline their own
   * requests. 202 and 409 mean the same as for <code>approve</code>. Calls <code>POST
   * /v1/ledgers/{ledger}/approvals/{approval_id}/decline</code>.
   */
  public Approval decline(String approvalId) {
    return decline(approvalId, new DeclineRequest(), new RequestOptions());
  }

  /**
   * Decline a request that awaits approval. Requires the scope <code>approvals:write</code>. Requesters can decline their own
   * requests. 202 and 409 mean the same as for <code>approve</code>. Calls <code>POST
   * /v1/ledgers/{ledger}/approvals/{approval_id}/decline</code>.
   */
  public Approval decline(String approvalId, DeclineRequest body) {
    return decline(approvalId, body, new RequestOptions());
  }

  /**
   * Decline a request that awaits approval. Requires the scope <code>approvals:write</code>. Requesters can decline their own
   * requests. 202 and 409 mean the same as for <code>approve</code>. Calls <code>POST
   * /v1/ledgers/{ledger}/approvals/{approval_id}/decline</code>.
   */
  public Approval decline(String approvalId, DeclineRequest body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.DECLINE, options, ledger, approvalId).body(body.toJson()), Json.type(Approval.class));
  }

  /**
   * Empty a sandbox. Requires the scope <code>ledgers:write</code>. After the response, the sandbox has no accounts or transfers
   * in any data centre. You can reuse ids, and old cursors return 410. Calls <code>POST /v1/ledgers/{ledger}/empty</code>.
   */
  public LedgerInfo emptySandbox() {
    return emptySandbox(new EmptySandboxRequest(), new RequestOptions());
  }

  /**
   * Empty a sandbox. Requires the scope <code>ledgers:write</code>. After the response, the sandbox has no accounts or transfers
   * in any data centre. You can reuse ids, and old cursors return 410. Calls <code>POST /v1/ledgers/{ledger}/empty</code>.
   */
  public LedgerInfo emptySandbox(EmptySandboxRequest body) {
    return emptySandbox(body, new RequestOptions());
  }

  /**
   * Empty a sandbox. Requires the scope <code>ledgers:write</code>. After the response, the sandbox has no accounts or transfers
   * in any data centre. You can reuse ids, and old cursors return 410. Calls <code>POST /v1/ledgers/{ledger}/empty</code>.
   */
  public LedgerInfo emptySandbox(EmptySandboxRequest body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.EMPTY_SANDBOX, options, ledger).body(body.toJson()), Json.type(LedgerInfo.class));
  }
}
