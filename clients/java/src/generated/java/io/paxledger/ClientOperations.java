// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger;

import io.paxledger.model.AcceptedClock;
import io.paxledger.model.AccessNote;
import io.paxledger.model.AccessNotePage;
import io.paxledger.model.AlertList;
import io.paxledger.model.ArchiveSegments;
import io.paxledger.model.AuditReport;
import io.paxledger.model.AuditStatus;
import io.paxledger.model.BackupList;
import io.paxledger.model.BackupReport;
import io.paxledger.model.BlockedTokens;
import io.paxledger.model.BlockedTokensPage;
import io.paxledger.model.BlockedTokensParams;
import io.paxledger.model.Caller;
import io.paxledger.model.CheckLiveResult;
import io.paxledger.model.CheckReadyResult;
import io.paxledger.model.Cluster;
import io.paxledger.model.ClusterChange;
import io.paxledger.model.ClusterNodes;
import io.paxledger.model.ConsistencyProof;
import io.paxledger.model.CreateLedgerRequest;
import io.paxledger.model.Decisions;
import io.paxledger.model.DiskTrust;
import io.paxledger.model.DrillList;
import io.paxledger.model.DrillReport;
import io.paxledger.model.EndpointList;
import io.paxledger.model.FormatLevelRequest;
import io.paxledger.model.InDoubtList;
import io.paxledger.model.IndexRebuild;
import io.paxledger.model.Job;
import io.paxledger.model.JournalEnds;
import io.paxledger.model.Key;
import io.paxledger.model.KeyPage;
import io.paxledger.model.KeyRotation;
import io.paxledger.model.LedgerInfo;
import io.paxledger.model.LedgerPage;
import io.paxledger.model.ListAccessJournalQuery;
import io.paxledger.model.ListAuditReportsResult;
import io.paxledger.model.ListBlockedTokensQuery;
import io.paxledger.model.ListKeysQuery;
import io.paxledger.model.ListLedgersQuery;
import io.paxledger.model.ListMappingsQuery;
import io.paxledger.model.ListReconciliationsResult;
import io.paxledger.model.MappingRecord;
import io.paxledger.model.MinuteList;
import io.paxledger.model.NewKey;
import io.paxledger.model.NodeReplacement;
import io.paxledger.model.NodeRequest;
import io.paxledger.model.NodeStatus;
import io.paxledger.model.ProbeAuditIndexQuery;
import io.paxledger.model.ReadArchiveSegmentsQuery;
import io.paxledger.model.ReadAuditAccountsQuery;
import io.paxledger.model.ReadAuditClassSumsQuery;
import io.paxledger.model.ReadAuditIndexesQuery;
import io.paxledger.model.ReadAuditJournalQuery;
import io.paxledger.model.ReadAuditStatusQuery;
import io.paxledger.model.ReadTreeConsistencyQuery;
import io.paxledger.model.ReadTreeHeadsQuery;
import io.paxledger.model.RebalancePlan;
import io.paxledger.model.RebalanceRequest;
import io.paxledger.model.RebuildIndexResult;
import io.paxledger.model.ReconcileFileQuery;
import io.paxledger.model.Reconciliation;
import io.paxledger.model.ReconciliationInput;
import io.paxledger.model.RecordPage;
import io.paxledger.model.RecordPageItem;
import io.paxledger.model.RepairArchiveSegmentResult;
import io.paxledger.model.RollbackRequest;
import io.paxledger.model.SegmentRepair;
import io.paxledger.model.SettingChangeList;
import io.paxledger.model.SettingList;
import io.paxledger.model.SettingRequest;
import io.paxledger.model.ShardRequest;
import io.paxledger.model.ShortToken;
import io.paxledger.model.StoredRecord;
import io.paxledger.model.TokenRequest;
import io.paxledger.model.TransferProof;
import io.paxledger.model.TreeHeads;
import java.util.Map;
import java.util.stream.Stream;

/** One method for each route outside a ledger. */
public abstract class ClientOperations {
  final Transport transport;

  ClientOperations(Transport transport) {
    this.transport = transport;
  }

  /**
   * List ledgers. Requires the scope <code>ledgers:read</code>. Returns the ledgers that you have access to. <code>main</code>
   * comes first, and the others are sorted by id. Calls <code>GET /v1/ledgers</code>.
   */
  public LedgerPage listLedgers() {
    return listLedgers(new ListLedgersQuery(), new RequestOptions());
  }

  /**
   * List ledgers. Requires the scope <code>ledgers:read</code>. Returns the ledgers that you have access to. <code>main</code>
   * comes first, and the others are sorted by id. Calls <code>GET /v1/ledgers</code>.
   */
  public LedgerPage listLedgers(ListLedgersQuery query) {
    return listLedgers(query, new RequestOptions());
  }

  /**
   * List ledgers. Requires the scope <code>ledgers:read</code>. Returns the ledgers that you have access to. <code>main</code>
   * comes first, and the others are sorted by id. Calls <code>GET /v1/ledgers</code>.
   */
  public LedgerPage listLedgers(ListLedgersQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.LIST_LEDGERS, options).query(query.toJson()), Json.type(LedgerPage.class));
  }

  /** Like <code>listLedgers</code>, but reads all pages as the stream is consumed. */
  public Stream<LedgerInfo> streamLedgers() {
    return streamLedgers(new ListLedgersQuery(), new RequestOptions());
  }

  /** Like <code>listLedgers</code>, but reads all pages as the stream is consumed. */
  public Stream<LedgerInfo> streamLedgers(ListLedgersQuery query) {
    return streamLedgers(query, new RequestOptions());
  }

  /** Like <code>listLedgers</code>, but reads all pages as the stream is consumed. */
  public Stream<LedgerInfo> streamLedgers(ListLedgersQuery query, RequestOptions options) {
    return Pages.items(transport, new Request(Routes.LIST_LEDGERS, options).query(query.toJson()), LedgerInfo.class);
  }

  /**
   * Create a ledger. Requires the scope <code>ledgers:write</code>. A ledger is a permanent namespace for accounts and
   * transactions. If the id exists, nothing changes: you get 200 if every field matches the original request, and 409 otherwise.
   * An id that your credential does not cover returns 403. Calls <code>POST /v1/ledgers</code>.
   */
  public LedgerInfo createLedger() {
    return createLedger(new CreateLedgerRequest(), new RequestOptions());
  }

  /**
   * Create a ledger. Requires the scope <code>ledgers:write</code>. A ledger is a permanent namespace for accounts and
   * transactions. If the id exists, nothing changes: you get 200 if every field matches the original request, and 409 otherwise.
   * An id that your credential does not cover returns 403. Calls <code>POST /v1/ledgers</code>.
   */
  public LedgerInfo createLedger(CreateLedgerRequest body) {
    return createLedger(body, new RequestOptions());
  }

  /**
   * Create a ledger. Requires the scope <code>ledgers:write</code>. A ledger is a permanent namespace for accounts and
   * transactions. If the id exists, nothing changes: you get 200 if every field matches the original request, and 409 otherwise.
   * An id that your credential does not cover returns 403. Calls <code>POST /v1/ledgers</code>.
   */
  public LedgerInfo createLedger(CreateLedgerRequest body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.CREATE_LEDGER, options).body(body.toJson()), Json.type(LedgerInfo.class));
  }

  /**
   * List reconciliations. Requires the scope <code>audit:read</code>. Returns the newest 100 finished reconciliations and the
   * jobs that the nodes have in memory. The list covers all data centres, newest first. Calls <code>GET
   * /v1/audit/reconciliations</code>.
   */
  public ListReconciliationsResult listReconciliations() {
    return listReconciliations(new RequestOptions());
  }

  /**
   * List reconciliations. Requires the scope <code>audit:read</code>. Returns the newest 100 finished reconciliations and the
   * jobs that the nodes have in memory. The list covers all data centres, newest first. Calls <code>GET
   * /v1/audit/reconciliations</code>.
   */
  public ListReconciliationsResult listReconciliations(RequestOptions options) {
    return Call.run(transport, new Request(Routes.LIST_RECONCILIATIONS, options), Json.type(ListReconciliationsResult.class));
  }

  /**
   * Reconcile an account against a CSV statement. Requires the scope <code>audit:run</code>. Starts a job on the node that
   * receives the request. Poll the <code>Location</code> in any data centre until the status is <code>done</code> or
   * <code>failed</code>. The cluster stores the result. Calls <code>POST /v1/audit/reconciliations</code>.
   */
  public Job reconcile(ReconciliationInput body) {
    return reconcile(body, new RequestOptions());
  }

  /**
   * Reconcile an account against a CSV statement. Requires the scope <code>audit:run</code>. Starts a job on the node that
   * receives the request. Poll the <code>Location</code> in any data centre until the status is <code>done</code> or
   * <code>failed</code>. The cluster stores the result. Calls <code>POST /v1/audit/reconciliations</code>.
   */
  public Job reconcile(ReconciliationInput body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.RECONCILE, options).body(body.toJson()), Json.type(Job.class));
  }

  /**
   * Get a reconciliation. Requires the scope <code>audit:read</code>. Returns the job, with its result once it is done. With
   * <code>Accept: text/csv</code> or <code>text/html</code>, returns the result in that format, or 503 if there is none yet. You
   * also get 503 if no reachable node has the job but an unreachable node might. After its <code>expires_at</code>, you get 410
   * <code>reconciliation_expired</code>. Calls <code>GET /v1/audit/reconciliations/{reconciliation_id}</code>.
   */
  public Reconciliation readReconciliation(String reconciliationId) {
    return readReconciliation(reconciliationId, new RequestOptions());
  }

  /**
   * Get a reconciliation. Requires the scope <code>audit:read</code>. Returns the job, with its result once it is done. With
   * <code>Accept: text/csv</code> or <code>text/html</code>, returns the result in that format, or 503 if there is none yet. You
   * also get 503 if no reachable node has the job but an unreachable node might. After its <code>expires_at</code>, you get 410
   * <code>reconciliation_expired</code>. Calls <code>GET /v1/audit/reconciliations/{reconciliation_id}</code>.
   */
  public Reconciliation readReconciliation(String reconciliationId, RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_RECONCILIATION, options, reconciliationId), Json.type(Reconciliation.class));
  }

  /**
   * Resolve open lines of a reconciliation. Requires the scope <code>audit:run</code>. The decisions are stored atomically. If
   * one does not apply, for example because it was already made, you get 400 and none is stored. Decisions apply to every
   * reconciliation of the account that contains these lines. Calls <code>POST
   * /v1/audit/reconciliations/{reconciliation_id}/decisions</code>.
   */
  public StoredRecord decideReconciliation(String reconciliationId, Decisions body) {
    return decideReconciliation(reconciliationId, body, new RequestOptions());
  }

  /**
   * Resolve open lines of a reconciliation. Requires the scope <code>audit:run</code>. The decisions are stored atomically. If
   * one does not apply, for example because it was already made, you get 400 and none is stored. Decisions apply to every
   * reconciliation of the account that contains these lines. Calls <code>POST
   * /v1/audit/reconciliations/{reconciliation_id}/decisions</code>.
   */
  public StoredRecord decideReconciliation(String reconciliationId, Decisions body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.DECIDE_RECONCILIATION, options, reconciliationId).body(body.toJson()), Json.type(StoredRecord.class));
  }

  /**
   * Reconcile a bank statement file. Requires the scope <code>audit:run</code>. Works like <code>POST
   * /v1/audit/reconciliations</code>, but the body is the file: CSV, TSV, XLSX, camt.052, camt.053, camt.054, MT940, OFX or BAI2.
   * It can be up to 64 MiB, with any <code>Content-Type</code>. The file joins the account's register, and the result has all
   * open items. A parameter that you omit is taken from the account's reconciliation settings. Calls <code>POST
   * /v1/audit/statements</code>.
   */
  public Job reconcileFile(byte[] file, ReconcileFileQuery query) {
    return reconcileFile(file, query, new RequestOptions());
  }

  /**
   * Reconcile a bank statement file. Requires the scope <code>audit:run</code>. Works like <code>POST
   * /v1/audit/reconciliations</code>, but the body is the file: CSV, TSV, XLSX, camt.052, camt.053, camt.054, MT940, OFX or BAI2.
   * It can be up to 64 MiB, with any <code>Content-Type</code>. The file joins the account's register, and the result has all
   * open items. A parameter that you omit is taken from the account's reconciliation settings. Calls <code>POST
   * /v1/audit/statements</code>.
   */
  public Job reconcileFile(byte[] file, ReconcileFileQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.RECONCILE_FILE, options).upload(file).query(query.toJson()), Json.type(Job.class));
  }

  /**
   * List shared mappings, newest first. Requires the scope <code>ledgers:read</code>. If several mappings have the same name, the
   * newest one applies. Calls <code>GET /v1/mappings</code>.
   */
  public RecordPage listMappings() {
    return listMappings(new ListMappingsQuery(), new RequestOptions());
  }

  /**
   * List shared mappings, newest first. Requires the scope <code>ledgers:read</code>. If several mappings have the same name, the
   * newest one applies. Calls <code>GET /v1/mappings</code>.
   */
  public RecordPage listMappings(ListMappingsQuery query) {
    return listMappings(query, new RequestOptions());
  }

  /**
   * List shared mappings, newest first. Requires the scope <code>ledgers:read</code>. If several mappings have the same name, the
   * newest one applies. Calls <code>GET /v1/mappings</code>.
   */
  public RecordPage listMappings(ListMappingsQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.LIST_MAPPINGS, options).query(query.toJson()), Json.type(RecordPage.class));
  }

  /** Like <code>listMappings</code>, but reads all pages as the stream is consumed. */
  public Stream<RecordPageItem> streamMappings() {
    return streamMappings(new ListMappingsQuery(), new RequestOptions());
  }

  /** Like <code>listMappings</code>, but reads all pages as the stream is consumed. */
  public Stream<RecordPageItem> streamMappings(ListMappingsQuery query) {
    return streamMappings(query, new RequestOptions());
  }

  /** Like <code>listMappings</code>, but reads all pages as the stream is consumed. */
  public Stream<RecordPageItem> streamMappings(ListMappingsQuery query, RequestOptions options) {
    return Pages.items(transport, new Request(Routes.LIST_MAPPINGS, options).query(query.toJson()), RecordPageItem.class);
  }

  /**
   * Store a shared mapping. Requires the scope <code>ledgers:write</code>. The record can be up to 2 MiB. If it equals the newest
   * record, it is not stored again. Calls <code>POST /v1/mappings</code>.
   */
  public StoredRecord saveMapping(MappingRecord body) {
    return saveMapping(body, new RequestOptions());
  }

  /**
   * Store a shared mapping. Requires the scope <code>ledgers:write</code>. The record can be up to 2 MiB. If it equals the newest
   * record, it is not stored again. Calls <code>POST /v1/mappings</code>.
   */
  public StoredRecord saveMapping(MappingRecord body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.SAVE_MAPPING, options).body(body.toJson()), Json.type(StoredRecord.class));
  }

  /**
   * Get the audit status of each shard. Requires the scope <code>audit:read</code>. Shows this data centre's replicas. At the
   * same index, all replicas of a shard must have equal hashes and digests. Posted debits equal posted credits for each shard and
   * asset. Calls <code>GET /v1/audit/status</code>.
   */
  public AuditStatus readAuditStatus() {
    return readAuditStatus(new ReadAuditStatusQuery(), new RequestOptions());
  }

  /**
   * Get the audit status of each shard. Requires the scope <code>audit:read</code>. Shows this data centre's replicas. At the
   * same index, all replicas of a shard must have equal hashes and digests. Posted debits equal posted credits for each shard and
   * asset. Calls <code>GET /v1/audit/status</code>.
   */
  public AuditStatus readAuditStatus(ReadAuditStatusQuery query) {
    return readAuditStatus(query, new RequestOptions());
  }

  /**
   * Get the audit status of each shard. Requires the scope <code>audit:read</code>. Shows this data centre's replicas. At the
   * same index, all replicas of a shard must have equal hashes and digests. Posted debits equal posted credits for each shard and
   * asset. Calls <code>GET /v1/audit/status</code>.
   */
  public AuditStatus readAuditStatus(ReadAuditStatusQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_AUDIT_STATUS, options).query(query.toJson()), Json.type(AuditStatus.class));
  }

  /**
   * List audit reports. Requires the scope <code>audit:read</code>. The list covers all data centres, newest first. Each node
   * keeps its newest 100 reports, and its last full replay that passed. Calls <code>GET /v1/audit/reports</code>.
   */
  public ListAuditReportsResult listAuditReports() {
    return listAuditReports(new RequestOptions());
  }

  /**
   * List audit reports. Requires the scope <code>audit:read</code>. The list covers all data centres, newest first. Each node
   * keeps its newest 100 reports, and its last full replay that passed. Calls <code>GET /v1/audit/reports</code>.
   */
  public ListAuditReportsResult listAuditReports(RequestOptions options) {
    return Call.run(transport, new Request(Routes.LIST_AUDIT_REPORTS, options), Json.type(ListAuditReportsResult.class));
  }

  /**
   * Start an audit. Requires the scope <code>audit:run</code>. Starts a job that audits what was added since the node's last
   * report, and writes a new one. That report has <code>incremental</code>, and its <code>builds_on</code> names the previous
   * passed report of this route. Poll the <code>Location</code> for progress. Returns 503 if the node has too little disk space.
   * The <code>Idempotency-Key</code> becomes the job's id. Repeating the key in any data centre returns the same job, as long as
   * the job's node is reachable and still has it. Calls <code>POST /v1/audit/reports</code>.
   */
  public Job runAudit() {
    return runAudit(new RequestOptions());
  }

  /**
   * Start an audit. Requires the scope <code>audit:run</code>. Starts a job that audits what was added since the node's last
   * report, and writes a new one. That report has <code>incremental</code>, and its <code>builds_on</code> names the previous
   * passed report of this route. Poll the <code>Location</code> for progress. Returns 503 if the node has too little disk space.
   * The <code>Idempotency-Key</code> becomes the job's id. Repeating the key in any data centre returns the same job, as long as
   * the job's node is reachable and still has it. Calls <code>POST /v1/audit/reports</code>.
   */
  public Job runAudit(RequestOptions options) {
    return Call.run(transport, new Request(Routes.RUN_AUDIT, options).body(Map.of()), Json.type(Job.class));
  }

  /**
   * Get an audit report or job. Requires the scope <code>audit:read</code>. <code>Accept</code> selects the format of the report:
   * JSON (<code>docs/audit-report.schema.json</code>), CSV or HTML. A report's id is the SHA-256 of its JSON. If the data centre
   * that created it has a signing key, <code>Report-Signature</code> contains the signature of the id in hexadecimal.
   * <code>docs/reference/proof-formats.md</code> defines the signed bytes. You get 503 if no reachable node has the report but an
   * unreachable node might. Calls <code>GET /v1/audit/reports/{report_id}</code>.
   */
  public AuditReport readAuditReport(String reportId) {
    return readAuditReport(reportId, new RequestOptions());
  }

  /**
   * Get an audit report or job. Requires the scope <code>audit:read</code>. <code>Accept</code> selects the format of the report:
   * JSON (<code>docs/audit-report.schema.json</code>), CSV or HTML. A report's id is the SHA-256 of its JSON. If the data centre
   * that created it has a signing key, <code>Report-Signature</code> contains the signature of the id in hexadecimal.
   * <code>docs/reference/proof-formats.md</code> defines the signed bytes. You get 503 if no reachable node has the report but an
   * unreachable node might. Calls <code>GET /v1/audit/reports/{report_id}</code>.
   */
  public AuditReport readAuditReport(String reportId, RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_AUDIT_REPORT, options, reportId), Json.type(AuditReport.class));
  }

  /**
   * Get the last entry of each journal. Requires the scope <code>audit:read</code>. Returns the index of the last entry that each
   * shard has applied, so that you need to read only the journals that have grown. A replica may be behind. A shard that does not
   * respond within a second is left out. Calls <code>GET /v1/audit/journal</code>.
   */
  public JournalEnds readJournalEnds() {
    return readJournalEnds(new RequestOptions());
  }

  /**
   * Get the last entry of each journal. Requires the scope <code>audit:read</code>. Returns the index of the last entry that each
   * shard has applied, so that you need to read only the journals that have grown. A replica may be behind. A shard that does not
   * respond within a second is left out. Calls <code>GET /v1/audit/journal</code>.
   */
  public JournalEnds readJournalEnds(RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_JOURNAL_ENDS, options), Json.type(JournalEnds.class));
  }

  /**
   * Read a shard's raw journal. Requires the scope <code>audit:read</code>. Returns a binary page
   * (<code>docs/internals/formats.md#audit-pages</code>). It contains journal entries as they are hashed, the effect of each
   * according to this data centre, and the digests at the last applied index. <code>ledgerctl audit run</code> uses these pages
   * to recompute the totals. Calls <code>GET /v1/audit/journal/{shard}</code>.
   */
  public byte[] readAuditJournal(long shard) {
    return readAuditJournal(shard, new ReadAuditJournalQuery(), new RequestOptions());
  }

  /**
   * Read a shard's raw journal. Requires the scope <code>audit:read</code>. Returns a binary page
   * (<code>docs/internals/formats.md#audit-pages</code>). It contains journal entries as they are hashed, the effect of each
   * according to this data centre, and the digests at the last applied index. <code>ledgerctl audit run</code> uses these pages
   * to recompute the totals. Calls <code>GET /v1/audit/journal/{shard}</code>.
   */
  public byte[] readAuditJournal(long shard, ReadAuditJournalQuery query) {
    return readAuditJournal(shard, query, new RequestOptions());
  }

  /**
   * Read a shard's raw journal. Requires the scope <code>audit:read</code>. Returns a binary page
   * (<code>docs/internals/formats.md#audit-pages</code>). It contains journal entries as they are hashed, the effect of each
   * according to this data centre, and the digests at the last applied index. <code>ledgerctl audit run</code> uses these pages
   * to recompute the totals. Calls <code>GET /v1/audit/journal/{shard}</code>.
   */
  public byte[] readAuditJournal(long shard, ReadAuditJournalQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_AUDIT_JOURNAL, options, shard).query(query.toJson()), Json.type(byte[].class));
  }

  /**
   * Read a shard's raw accounts. Requires the scope <code>audit:read</code>. Returns a binary page
   * (<code>docs/internals/formats.md#audit-pages</code>). It contains the shard's accounts of all ledgers, including clearing
   * accounts, sorted by ledger key. All accounts are as of the journal index given in the page. Calls <code>GET
   * /v1/audit/accounts/{shard}</code>.
   */
  public byte[] readAuditAccounts(long shard) {
    return readAuditAccounts(shard, new ReadAuditAccountsQuery(), new RequestOptions());
  }

  /**
   * Read a shard's raw accounts. Requires the scope <code>audit:read</code>. Returns a binary page
   * (<code>docs/internals/formats.md#audit-pages</code>). It contains the shard's accounts of all ledgers, including clearing
   * accounts, sorted by ledger key. All accounts are as of the journal index given in the page. Calls <code>GET
   * /v1/audit/accounts/{shard}</code>.
   */
  public byte[] readAuditAccounts(long shard, ReadAuditAccountsQuery query) {
    return readAuditAccounts(shard, query, new RequestOptions());
  }

  /**
   * Read a shard's raw accounts. Requires the scope <code>audit:read</code>. Returns a binary page
   * (<code>docs/internals/formats.md#audit-pages</code>). It contains the shard's accounts of all ledgers, including clearing
   * accounts, sorted by ledger key. All accounts are as of the journal index given in the page. Calls <code>GET
   * /v1/audit/accounts/{shard}</code>.
   */
  public byte[] readAuditAccounts(long shard, ReadAuditAccountsQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_AUDIT_ACCOUNTS, options, shard).query(query.toJson()), Json.type(byte[].class));
  }

  /**
   * List or verify a shard's archived segments. Requires the scope <code>audit:read</code>. Lists the objects of the archive that
   * the shard uses, oldest first. <code>ledgerctl archive verify</code> calls this. Calls <code>GET
   * /v1/audit/archive/{shard}</code>.
   */
  public ArchiveSegments readArchiveSegments(long shard) {
    return readArchiveSegments(shard, new ReadArchiveSegmentsQuery(), new RequestOptions());
  }

  /**
   * List or verify a shard's archived segments. Requires the scope <code>audit:read</code>. Lists the objects of the archive that
   * the shard uses, oldest first. <code>ledgerctl archive verify</code> calls this. Calls <code>GET
   * /v1/audit/archive/{shard}</code>.
   */
  public ArchiveSegments readArchiveSegments(long shard, ReadArchiveSegmentsQuery query) {
    return readArchiveSegments(shard, query, new RequestOptions());
  }

  /**
   * List or verify a shard's archived segments. Requires the scope <code>audit:read</code>. Lists the objects of the archive that
   * the shard uses, oldest first. <code>ledgerctl archive verify</code> calls this. Calls <code>GET
   * /v1/audit/archive/{shard}</code>.
   */
  public ArchiveSegments readArchiveSegments(long shard, ReadArchiveSegmentsQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_ARCHIVE_SEGMENTS, options, shard).query(query.toJson()), Json.type(ArchiveSegments.class));
  }

  /**
   * Read a shard's raw class sums. Requires the scope <code>audit:read</code>. Returns a binary page
   * (<code>docs/internals/formats.md#audit-pages</code>). It contains this data centre's sums for each class of a ledger's chart,
   * as of the journal index given in the page. The auditor compares them with its own. Calls <code>GET
   * /v1/audit/class-sums/{shard}</code>.
   */
  public byte[] readAuditClassSums(long shard, ReadAuditClassSumsQuery query) {
    return readAuditClassSums(shard, query, new RequestOptions());
  }

  /**
   * Read a shard's raw class sums. Requires the scope <code>audit:read</code>. Returns a binary page
   * (<code>docs/internals/formats.md#audit-pages</code>). It contains this data centre's sums for each class of a ledger's chart,
   * as of the journal index given in the page. The auditor compares them with its own. Calls <code>GET
   * /v1/audit/class-sums/{shard}</code>.
   */
  public byte[] readAuditClassSums(long shard, ReadAuditClassSumsQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_AUDIT_CLASS_SUMS, options, shard).query(query.toJson()), Json.type(byte[].class));
  }

  /**
   * List a replica's indexes. Requires the scope <code>audit:read</code>. Returns a binary page
   * (<code>docs/internals/formats.md#index-probes</code>). The replica first posts all transfers that were acknowledged before
   * the request. Calls <code>GET /v1/audit/indexes/{shard}</code>.
   */
  public byte[] readAuditIndexes(long shard) {
    return readAuditIndexes(shard, new ReadAuditIndexesQuery(), new RequestOptions());
  }

  /**
   * List a replica's indexes. Requires the scope <code>audit:read</code>. Returns a binary page
   * (<code>docs/internals/formats.md#index-probes</code>). The replica first posts all transfers that were acknowledged before
   * the request. Calls <code>GET /v1/audit/indexes/{shard}</code>.
   */
  public byte[] readAuditIndexes(long shard, ReadAuditIndexesQuery query) {
    return readAuditIndexes(shard, query, new RequestOptions());
  }

  /**
   * List a replica's indexes. Requires the scope <code>audit:read</code>. Returns a binary page
   * (<code>docs/internals/formats.md#index-probes</code>). The replica first posts all transfers that were acknowledged before
   * the request. Calls <code>GET /v1/audit/indexes/{shard}</code>.
   */
  public byte[] readAuditIndexes(long shard, ReadAuditIndexesQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_AUDIT_INDEXES, options, shard).query(query.toJson()), Json.type(byte[].class));
  }

  /**
   * Read checksums of a replica's index. Requires the scope <code>audit:read</code>. The body names up to 1,000 ranges of an
   * index (<code>docs/internals/formats.md#index-probes</code>). The auditor compares the checksums with its own. Nothing is
   * changed. Calls <code>POST /v1/audit/indexes/{shard}</code>.
   */
  public byte[] probeAuditIndex(long shard, byte[] file) {
    return probeAuditIndex(shard, file, new ProbeAuditIndexQuery(), new RequestOptions());
  }

  /**
   * Read checksums of a replica's index. Requires the scope <code>audit:read</code>. The body names up to 1,000 ranges of an
   * index (<code>docs/internals/formats.md#index-probes</code>). The auditor compares the checksums with its own. Nothing is
   * changed. Calls <code>POST /v1/audit/indexes/{shard}</code>.
   */
  public byte[] probeAuditIndex(long shard, byte[] file, ProbeAuditIndexQuery query) {
    return probeAuditIndex(shard, file, query, new RequestOptions());
  }

  /**
   * Read checksums of a replica's index. Requires the scope <code>audit:read</code>. The body names up to 1,000 ranges of an
   * index (<code>docs/internals/formats.md#index-probes</code>). The auditor compares the checksums with its own. Nothing is
   * changed. Calls <code>POST /v1/audit/indexes/{shard}</code>.
   */
  public byte[] probeAuditIndex(long shard, byte[] file, ProbeAuditIndexQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.PROBE_AUDIT_INDEX, options, shard).upload(file).query(query.toJson()), Json.type(byte[].class));
  }

  /**
   * Rebuild a replica's index. Requires the scope <code>cluster:write</code>. The replica discards the index, and builds it again
   * in the background. It copies the index <code>transfers</code> from another replica, together with the shard's state. Returns
   * 404 if the replica has no such index. Calls <code>POST /v1/cluster/shards/{shard}/reindex</code>.
   */
  public RebuildIndexResult rebuildIndex(long shard, IndexRebuild body) {
    return rebuildIndex(shard, body, new RequestOptions());
  }

  /**
   * Rebuild a replica's index. Requires the scope <code>cluster:write</code>. The replica discards the index, and builds it again
   * in the background. It copies the index <code>transfers</code> from another replica, together with the shard's state. Returns
   * 404 if the replica has no such index. Calls <code>POST /v1/cluster/shards/{shard}/reindex</code>.
   */
  public RebuildIndexResult rebuildIndex(long shard, IndexRebuild body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.REBUILD_INDEX, options, shard).body(body.toJson()), Json.type(RebuildIndexResult.class));
  }

  /**
   * Start an audit from the first entry. Requires the scope <code>audit:run</code>. Works like <code>POST
   * /v1/audit/reports</code>, but builds on no earlier report, and checks all of every index. Calls <code>POST
   * /v1/audit/full-reports</code>.
   */
  public Job runFullAudit() {
    return runFullAudit(new RequestOptions());
  }

  /**
   * Start an audit from the first entry. Requires the scope <code>audit:run</code>. Works like <code>POST
   * /v1/audit/reports</code>, but builds on no earlier report, and checks all of every index. Calls <code>POST
   * /v1/audit/full-reports</code>.
   */
  public Job runFullAudit(RequestOptions options) {
    return Call.run(transport, new Request(Routes.RUN_FULL_AUDIT, options).body(Map.of()), Json.type(Job.class));
  }

  /**
   * Get the signed tree heads. Requires the scope <code>audit:read</code>. Each shard has a Merkle tree (RFC 9162) of the
   * transfers that debit its accounts. If you save a tree head, you can later get a proof that nothing before it has changed.
   * <code>docs/reference/proof-formats.md</code> defines the exact bytes. Calls <code>GET /v1/audit/tree-heads</code>.
   */
  public TreeHeads readTreeHeads() {
    return readTreeHeads(new ReadTreeHeadsQuery(), new RequestOptions());
  }

  /**
   * Get the signed tree heads. Requires the scope <code>audit:read</code>. Each shard has a Merkle tree (RFC 9162) of the
   * transfers that debit its accounts. If you save a tree head, you can later get a proof that nothing before it has changed.
   * <code>docs/reference/proof-formats.md</code> defines the exact bytes. Calls <code>GET /v1/audit/tree-heads</code>.
   */
  public TreeHeads readTreeHeads(ReadTreeHeadsQuery query) {
    return readTreeHeads(query, new RequestOptions());
  }

  /**
   * Get the signed tree heads. Requires the scope <code>audit:read</code>. Each shard has a Merkle tree (RFC 9162) of the
   * transfers that debit its accounts. If you save a tree head, you can later get a proof that nothing before it has changed.
   * <code>docs/reference/proof-formats.md</code> defines the exact bytes. Calls <code>GET /v1/audit/tree-heads</code>.
   */
  public TreeHeads readTreeHeads(ReadTreeHeadsQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_TREE_HEADS, options).query(query.toJson()), Json.type(TreeHeads.class));
  }

  /**
   * Get a consistency proof. Requires the scope <code>audit:read</code>. Proves that the tree has only grown: the tree of size
   * <code>to</code> starts with the same transfers as the tree of size <code>from</code>. Calls <code>GET
   * /v1/audit/tree-heads/consistency</code>.
   */
  public ConsistencyProof readTreeConsistency(ReadTreeConsistencyQuery query) {
    return readTreeConsistency(query, new RequestOptions());
  }

  /**
   * Get a consistency proof. Requires the scope <code>audit:read</code>. Proves that the tree has only grown: the tree of size
   * <code>to</code> starts with the same transfers as the tree of size <code>from</code>. Calls <code>GET
   * /v1/audit/tree-heads/consistency</code>.
   */
  public ConsistencyProof readTreeConsistency(ReadTreeConsistencyQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_TREE_CONSISTENCY, options).query(query.toJson()), Json.type(ConsistencyProof.class));
  }

  /**
   * Get an inclusion proof for a transfer. Requires the scope <code>audit:read</code>. A proof is available as soon as the
   * transfer is acknowledged. <code>ledgerctl audit proof verify</code> checks it offline. A hold posts nothing, so request the
   * proof for its capture. Calls <code>GET /v1/audit/proofs/transfers/{ledger}/{transfer_id}</code>.
   */
  public TransferProof readTransferProof(String ledger, String transferId) {
    return readTransferProof(ledger, transferId, new RequestOptions());
  }

  /**
   * Get an inclusion proof for a transfer. Requires the scope <code>audit:read</code>. A proof is available as soon as the
   * transfer is acknowledged. <code>ledgerctl audit proof verify</code> checks it offline. A hold posts nothing, so request the
   * proof for its capture. Calls <code>GET /v1/audit/proofs/transfers/{ledger}/{transfer_id}</code>.
   */
  public TransferProof readTransferProof(String ledger, String transferId, RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_TRANSFER_PROOF, options, ledger, transferId), Json.type(TransferProof.class));
  }

  /**
   * Get the cluster status. Requires the scope <code>cluster:read</code>. Returns the cluster as the responding node sees it.
   * Calls <code>GET /v1/cluster</code>.
   */
  public Cluster readCluster() {
    return readCluster(new RequestOptions());
  }

  /**
   * Get the cluster status. Requires the scope <code>cluster:read</code>. Returns the cluster as the responding node sees it.
   * Calls <code>GET /v1/cluster</code>.
   */
  public Cluster readCluster(RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_CLUSTER, options), Json.type(Cluster.class));
  }

  /**
   * List nodes. Requires the scope <code>cluster:read</code>. Removed nodes are not listed. Calls <code>GET
   * /v1/cluster/nodes</code>.
   */
  public ClusterNodes listNodes() {
    return listNodes(new RequestOptions());
  }

  /**
   * List nodes. Requires the scope <code>cluster:read</code>. Removed nodes are not listed. Calls <code>GET
   * /v1/cluster/nodes</code>.
   */
  public ClusterNodes listNodes(RequestOptions options) {
    return Call.run(transport, new Request(Routes.LIST_NODES, options), Json.type(ClusterNodes.class));
  }

  /** Add or update a node. Requires the scope <code>cluster:write</code>. Calls <code>PUT /v1/cluster/nodes/{node_id}</code>. */
  public ClusterChange putNode(String nodeId) {
    return putNode(nodeId, new NodeRequest(), new RequestOptions());
  }

  /** Add or update a node. Requires the scope <code>cluster:write</code>. Calls <code>PUT /v1/cluster/nodes/{node_id}</code>. */
  public ClusterChange putNode(String nodeId, NodeRequest body) {
    return putNode(nodeId, body, new RequestOptions());
  }

  /** Add or update a node. Requires the scope <code>cluster:write</code>. Calls <code>PUT /v1/cluster/nodes/{node_id}</code>. */
  public ClusterChange putNode(String nodeId, NodeRequest body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.PUT_NODE, options, nodeId).body(body.toJson()), Json.type(ClusterChange.class));
  }

  /**
   * Replace a node that lost its disk. Requires the scope <code>cluster:write</code>. Gives the node a new number, under which it
   * copies its data from the other nodes. The old number is never reused. A retry with the same <code>request</code> or
   * <code>Idempotency-Key</code> does not assign another number. Calls <code>POST /v1/cluster/nodes/{node_id}/replace</code>.
   */
  public ClusterChange replaceNode(String nodeId) {
    return replaceNode(nodeId, new NodeReplacement(), new RequestOptions());
  }

  /**
   * Replace a node that lost its disk. Requires the scope <code>cluster:write</code>. Gives the node a new number, under which it
   * copies its data from the other nodes. The old number is never reused. A retry with the same <code>request</code> or
   * <code>Idempotency-Key</code> does not assign another number. Calls <code>POST /v1/cluster/nodes/{node_id}/replace</code>.
   */
  public ClusterChange replaceNode(String nodeId, NodeReplacement body) {
    return replaceNode(nodeId, body, new RequestOptions());
  }

  /**
   * Replace a node that lost its disk. Requires the scope <code>cluster:write</code>. Gives the node a new number, under which it
   * copies its data from the other nodes. The old number is never reused. A retry with the same <code>request</code> or
   * <code>Idempotency-Key</code> does not assign another number. Calls <code>POST /v1/cluster/nodes/{node_id}/replace</code>.
   */
  public ClusterChange replaceNode(String nodeId, NodeReplacement body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.REPLACE_NODE, options, nodeId).body(body.toJson()), Json.type(ClusterChange.class));
  }

  /**
   * Declare that a node's disk is current. Requires the scope <code>cluster:write</code>. Use this if a node's machine has
   * restarted while another node is permanently lost. The cluster then cannot tell whether the disk was restored from an older
   * copy. If it was, confirmed payments can be lost. Send the request to the node itself. It returns 409 if the disk is known to
   * be an older copy. Calls <code>POST /v1/cluster/nodes/{node_id}/trust-disk</code>.
   */
  public DiskTrust trustDisk(String nodeId) {
    return trustDisk(nodeId, new RequestOptions());
  }

  /**
   * Declare that a node's disk is current. Requires the scope <code>cluster:write</code>. Use this if a node's machine has
   * restarted while another node is permanently lost. The cluster then cannot tell whether the disk was restored from an older
   * copy. If it was, confirmed payments can be lost. Send the request to the node itself. It returns 409 if the disk is known to
   * be an older copy. Calls <code>POST /v1/cluster/nodes/{node_id}/trust-disk</code>.
   */
  public DiskTrust trustDisk(String nodeId, RequestOptions options) {
    return Call.run(transport, new Request(Routes.TRUST_DISK, options, nodeId).body(Map.of()), Json.type(DiskTrust.class));
  }

  /**
   * Accept a step of a node's clock. Requires the scope <code>cluster:write</code>. A node does not follow a forward clock step
   * of more than 500 ms unless another node confirms the new time. Use this request if the new time is right and no node can
   * confirm it. The ledger's time cannot be set back afterwards: holds expire and scheduled transfers are paid up to the new
   * time. Send the request to the node itself. Any other node returns 409. Nodes whose clocks show the same time then follow too.
   * Calls <code>POST /v1/cluster/nodes/{node_id}/accept-clock</code>.
   */
  public AcceptedClock acceptClock(String nodeId) {
    return acceptClock(nodeId, new RequestOptions());
  }

  /**
   * Accept a step of a node's clock. Requires the scope <code>cluster:write</code>. A node does not follow a forward clock step
   * of more than 500 ms unless another node confirms the new time. Use this request if the new time is right and no node can
   * confirm it. The ledger's time cannot be set back afterwards: holds expire and scheduled transfers are paid up to the new
   * time. Send the request to the node itself. Any other node returns 409. Nodes whose clocks show the same time then follow too.
   * Calls <code>POST /v1/cluster/nodes/{node_id}/accept-clock</code>.
   */
  public AcceptedClock acceptClock(String nodeId, RequestOptions options) {
    return Call.run(transport, new Request(Routes.ACCEPT_CLOCK, options, nodeId).body(Map.of()), Json.type(AcceptedClock.class));
  }

  /**
   * Replace a damaged object of the archive. Requires the scope <code>cluster:write</code>. If the segment's object can be read,
   * nothing changes. Otherwise a node in another data centre checks the new object against the journal's hash chain, and the
   * shard records it. <code>ledgerctl archive repair</code> calls this. It is safe to repeat. Calls <code>PUT
   * /v1/cluster/archive/{shard}</code>.
   */
  public RepairArchiveSegmentResult repairArchiveSegment(long shard, SegmentRepair body) {
    return repairArchiveSegment(shard, body, new RequestOptions());
  }

  /**
   * Replace a damaged object of the archive. Requires the scope <code>cluster:write</code>. If the segment's object can be read,
   * nothing changes. Otherwise a node in another data centre checks the new object against the journal's hash chain, and the
   * shard records it. <code>ledgerctl archive repair</code> calls this. It is safe to repeat. Calls <code>PUT
   * /v1/cluster/archive/{shard}</code>.
   */
  public RepairArchiveSegmentResult repairArchiveSegment(long shard, SegmentRepair body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.REPAIR_ARCHIVE_SEGMENT, options, shard).body(body.toJson()), Json.type(RepairArchiveSegmentResult.class));
  }

  /**
   * Finish an upgrade. Requires the scope <code>cluster:write</code>. Raises the format level, which determines what nodes store
   * and send. Afterwards, no node can be rolled back to a release that lacks this level. Returns 409 if a node runs such a
   * release, or has been silent for a minute and is not listed in <code>without</code>. Repeating the request changes nothing.
   * Calls <code>PUT /v1/cluster/format-level</code>.
   */
  public ClusterChange setFormatLevel(FormatLevelRequest body) {
    return setFormatLevel(body, new RequestOptions());
  }

  /**
   * Finish an upgrade. Requires the scope <code>cluster:write</code>. Raises the format level, which determines what nodes store
   * and send. Afterwards, no node can be rolled back to a release that lacks this level. Returns 409 if a node runs such a
   * release, or has been silent for a minute and is not listed in <code>without</code>. Repeating the request changes nothing.
   * Calls <code>PUT /v1/cluster/format-level</code>.
   */
  public ClusterChange setFormatLevel(FormatLevelRequest body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.SET_FORMAT_LEVEL, options).body(body.toJson()), Json.type(ClusterChange.class));
  }

  /**
   * Pin or unpin a shard. Requires the scope <code>cluster:write</code>. A pin selects the node that holds the shard within its
   * data centre. It applies while that node is active. Without a pin, the cluster chooses the node. Calls <code>PUT
   * /v1/cluster/shards/{shard}</code>.
   */
  public ClusterChange putShard(long shard) {
    return putShard(shard, new ShardRequest(), new RequestOptions());
  }

  /**
   * Pin or unpin a shard. Requires the scope <code>cluster:write</code>. A pin selects the node that holds the shard within its
   * data centre. It applies while that node is active. Without a pin, the cluster chooses the node. Calls <code>PUT
   * /v1/cluster/shards/{shard}</code>.
   */
  public ClusterChange putShard(long shard, ShardRequest body) {
    return putShard(shard, body, new RequestOptions());
  }

  /**
   * Pin or unpin a shard. Requires the scope <code>cluster:write</code>. A pin selects the node that holds the shard within its
   * data centre. It applies while that node is active. Without a pin, the cluster chooses the node. Calls <code>PUT
   * /v1/cluster/shards/{shard}</code>.
   */
  public ClusterChange putShard(long shard, ShardRequest body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.PUT_SHARD, options, shard).body(body.toJson()), Json.type(ClusterChange.class));
  }

  /**
   * Get the load and a rebalance plan. Requires the scope <code>cluster:read</code>. Returns the load of each node and shard, and
   * the moves that would even it out. It changes nothing. Load is the number of commands in the last ten minutes. The request
   * waits up to a second for nodes that do not respond. Calls <code>GET /v1/cluster/rebalance</code>.
   */
  public RebalancePlan planRebalance() {
    return planRebalance(new RequestOptions());
  }

  /**
   * Get the load and a rebalance plan. Requires the scope <code>cluster:read</code>. Returns the load of each node and shard, and
   * the moves that would even it out. It changes nothing. Load is the number of commands in the last ten minutes. The request
   * waits up to a second for nodes that do not respond. Calls <code>GET /v1/cluster/rebalance</code>.
   */
  public RebalancePlan planRebalance(RequestOptions options) {
    return Call.run(transport, new Request(Routes.PLAN_REBALANCE, options), Json.type(RebalancePlan.class));
  }

  /**
   * Start a rebalance. Requires the scope <code>cluster:write</code>. Queues the moves of a plan. The cluster makes them one at a
   * time, and <code>GET /v1/cluster</code> shows the progress. A move has no effect if an operator has pinned its shard in that
   * data centre. After a 503, the outcome is unknown. It is safe to repeat the request. Calls <code>POST
   * /v1/cluster/rebalance</code>.
   */
  public ClusterChange startRebalance(RebalanceRequest body) {
    return startRebalance(body, new RequestOptions());
  }

  /**
   * Start a rebalance. Requires the scope <code>cluster:write</code>. Queues the moves of a plan. The cluster makes them one at a
   * time, and <code>GET /v1/cluster</code> shows the progress. A move has no effect if an operator has pinned its shard in that
   * data centre. After a 503, the outcome is unknown. It is safe to repeat the request. Calls <code>POST
   * /v1/cluster/rebalance</code>.
   */
  public ClusterChange startRebalance(RebalanceRequest body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.START_REBALANCE, options).body(body.toJson()), Json.type(ClusterChange.class));
  }

  /**
   * List API endpoints. Requires the scope <code>doors:read</code>, which every caller has. Every response has a
   * <code>Doors-Version</code> header. Fetch this list again when that number increases. A node that is about to stop also sends
   * <code>Door-Closing: true</code>. Calls <code>GET /v1/endpoints</code>.
   */
  public EndpointList listEndpoints() {
    return listEndpoints(new RequestOptions());
  }

  /**
   * List API endpoints. Requires the scope <code>doors:read</code>, which every caller has. Every response has a
   * <code>Doors-Version</code> header. Fetch this list again when that number increases. A node that is about to stop also sends
   * <code>Door-Closing: true</code>. Calls <code>GET /v1/endpoints</code>.
   */
  public EndpointList listEndpoints(RequestOptions options) {
    return Call.run(transport, new Request(Routes.LIST_ENDPOINTS, options), Json.type(EndpointList.class));
  }

  /**
   * List cluster settings. Requires the scope <code>cluster:read</code>. <code>values</code> contains the values that were set
   * explicitly. It excludes a rollout in progress. Calls <code>GET /v1/cluster/settings</code>.
   */
  public SettingList listSettings() {
    return listSettings(new RequestOptions());
  }

  /**
   * List cluster settings. Requires the scope <code>cluster:read</code>. <code>values</code> contains the values that were set
   * explicitly. It excludes a rollout in progress. Calls <code>GET /v1/cluster/settings</code>.
   */
  public SettingList listSettings(RequestOptions options) {
    return Call.run(transport, new Request(Routes.LIST_SETTINGS, options), Json.type(SettingList.class));
  }

  /**
   * Change a setting. Requires the scope <code>cluster:write</code>. The value is rolled out in steps, and is rolled back if
   * payments get slower or fail more often. Only one rollout can run at a time (409). The special name <code>node.program</code>
   * starts the canary check of the next node in an upgrade. Its value names the new program. Calls <code>PUT
   * /v1/cluster/settings/{setting_id}</code>.
   */
  public ClusterChange putSetting(String settingId, SettingRequest body) {
    return putSetting(settingId, body, new RequestOptions());
  }

  /**
   * Change a setting. Requires the scope <code>cluster:write</code>. The value is rolled out in steps, and is rolled back if
   * payments get slower or fail more often. Only one rollout can run at a time (409). The special name <code>node.program</code>
   * starts the canary check of the next node in an upgrade. Its value names the new program. Calls <code>PUT
   * /v1/cluster/settings/{setting_id}</code>.
   */
  public ClusterChange putSetting(String settingId, SettingRequest body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.PUT_SETTING, options, settingId).body(body.toJson()), Json.type(ClusterChange.class));
  }

  /**
   * List setting changes. Requires the scope <code>cluster:read</code>. Returns the last 100 changes, newest first, each with its
   * author and outcome. Calls <code>GET /v1/cluster/changes</code>.
   */
  public SettingChangeList listChanges() {
    return listChanges(new RequestOptions());
  }

  /**
   * List setting changes. Requires the scope <code>cluster:read</code>. Returns the last 100 changes, newest first, each with its
   * author and outcome. Calls <code>GET /v1/cluster/changes</code>.
   */
  public SettingChangeList listChanges(RequestOptions options) {
    return Call.run(transport, new Request(Routes.LIST_CHANGES, options), Json.type(SettingChangeList.class));
  }

  /**
   * Roll back a setting change. Requires the scope <code>cluster:write</code>. Restores the previous value immediately, and
   * records that as a new change. Returns 409 if the setting has changed again since. Calls <code>POST
   * /v1/cluster/changes/{change_id}/rollback</code>.
   */
  public ClusterChange rollBackChange(String changeId) {
    return rollBackChange(changeId, new RollbackRequest(), new RequestOptions());
  }

  /**
   * Roll back a setting change. Requires the scope <code>cluster:write</code>. Restores the previous value immediately, and
   * records that as a new change. Returns 409 if the setting has changed again since. Calls <code>POST
   * /v1/cluster/changes/{change_id}/rollback</code>.
   */
  public ClusterChange rollBackChange(String changeId, RollbackRequest body) {
    return rollBackChange(changeId, body, new RequestOptions());
  }

  /**
   * Roll back a setting change. Requires the scope <code>cluster:write</code>. Restores the previous value immediately, and
   * records that as a new change. Returns 409 if the setting has changed again since. Calls <code>POST
   * /v1/cluster/changes/{change_id}/rollback</code>.
   */
  public ClusterChange rollBackChange(String changeId, RollbackRequest body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.ROLL_BACK_CHANGE, options, changeId).body(body.toJson()), Json.type(ClusterChange.class));
  }

  /**
   * Get the health of this node. Requires the scope <code>cluster:read</code>. Unlike the audit status, the response contains no
   * amounts and no accounts. Calls <code>GET /v1/cluster/status</code>.
   */
  public NodeStatus readNodeStatus() {
    return readNodeStatus(new RequestOptions());
  }

  /**
   * Get the health of this node. Requires the scope <code>cluster:read</code>. Unlike the audit status, the response contains no
   * amounts and no accounts. Calls <code>GET /v1/cluster/status</code>.
   */
  public NodeStatus readNodeStatus(RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_NODE_STATUS, options), Json.type(NodeStatus.class));
  }

  /**
   * List this node's active alerts. Requires the scope <code>metrics:read</code>. <code>docs/operating/runbook.md</code> says
   * what to do about each alert. Calls <code>GET /v1/alerts</code>.
   */
  public AlertList listAlerts() {
    return listAlerts(new RequestOptions());
  }

  /**
   * List this node's active alerts. Requires the scope <code>metrics:read</code>. <code>docs/operating/runbook.md</code> says
   * what to do about each alert. Calls <code>GET /v1/alerts</code>.
   */
  public AlertList listAlerts(RequestOptions options) {
    return Call.run(transport, new Request(Routes.LIST_ALERTS, options), Json.type(AlertList.class));
  }

  /**
   * Get this node's metrics history. Requires the scope <code>metrics:read</code>. Returns one entry per minute for up to a day,
   * oldest first. The history is lost when the node restarts. Calls <code>GET /v1/metrics/history</code>.
   */
  public MinuteList readMetricsHistory() {
    return readMetricsHistory(new RequestOptions());
  }

  /**
   * Get this node's metrics history. Requires the scope <code>metrics:read</code>. Returns one entry per minute for up to a day,
   * oldest first. The history is lost when the node restarts. Calls <code>GET /v1/metrics/history</code>.
   */
  public MinuteList readMetricsHistory(RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_METRICS_HISTORY, options), Json.type(MinuteList.class));
  }

  /**
   * List overdue transactions. Requires the scope <code>audit:read</code>. Returns transactions that have reserved money on this
   * node's shards and still have no outcome after their timeout. The list has at most 1,000, oldest first. A single-shard
   * transaction reserves nothing and is not listed. Its client can read it by id. Calls <code>GET /v1/audit/in-doubt</code>.
   */
  public InDoubtList listInDoubt() {
    return listInDoubt(new RequestOptions());
  }

  /**
   * List overdue transactions. Requires the scope <code>audit:read</code>. Returns transactions that have reserved money on this
   * node's shards and still have no outcome after their timeout. The list has at most 1,000, oldest first. A single-shard
   * transaction reserves nothing and is not listed. Its client can read it by id. Calls <code>GET /v1/audit/in-doubt</code>.
   */
  public InDoubtList listInDoubt(RequestOptions options) {
    return Call.run(transport, new Request(Routes.LIST_IN_DOUBT, options), Json.type(InDoubtList.class));
  }

  /**
   * List chaos drills. Requires the scope <code>cluster:read</code>. Returns the last 32 drills, newest first. Calls <code>GET
   * /v1/drills</code>.
   */
  public DrillList listDrills() {
    return listDrills(new RequestOptions());
  }

  /**
   * List chaos drills. Requires the scope <code>cluster:read</code>. Returns the last 32 drills, newest first. Calls <code>GET
   * /v1/drills</code>.
   */
  public DrillList listDrills(RequestOptions options) {
    return Call.run(transport, new Request(Routes.LIST_DRILLS, options), Json.type(DrillList.class));
  }

  /** Record the result of a chaos drill. Requires the scope <code>cluster:write</code>. Calls <code>POST /v1/drills</code>. */
  public ClusterChange postDrill(DrillReport body) {
    return postDrill(body, new RequestOptions());
  }

  /** Record the result of a chaos drill. Requires the scope <code>cluster:write</code>. Calls <code>POST /v1/drills</code>. */
  public ClusterChange postDrill(DrillReport body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.POST_DRILL, options).body(body.toJson()), Json.type(ClusterChange.class));
  }

  /**
   * List the status of backup writers. Requires the scope <code>cluster:read</code>. Returns what backup writers have reported to
   * this node since it started, for at most 16 writers. Calls <code>GET /v1/backups</code>.
   */
  public BackupList listBackups() {
    return listBackups(new RequestOptions());
  }

  /**
   * List the status of backup writers. Requires the scope <code>cluster:read</code>. Returns what backup writers have reported to
   * this node since it started, for at most 16 writers. Calls <code>GET /v1/backups</code>.
   */
  public BackupList listBackups(RequestOptions options) {
    return Call.run(transport, new Request(Routes.LIST_BACKUPS, options), Json.type(BackupList.class));
  }

  /**
   * Report the age of a backup to this node. Requires the scope <code>audit:run</code>. Calls <code>PUT
   * /v1/backups/{backup_id}</code>.
   */
  public Map<String, Object> putBackup(String backupId, BackupReport body) {
    return putBackup(backupId, body, new RequestOptions());
  }

  /**
   * Report the age of a backup to this node. Requires the scope <code>audit:run</code>. Calls <code>PUT
   * /v1/backups/{backup_id}</code>.
   */
  public Map<String, Object> putBackup(String backupId, BackupReport body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.PUT_BACKUP, options, backupId).body(body.toJson()), Json.OBJECT);
  }

  /**
   * Get your identity and permissions. Requires the scope <code>doors:read</code>, which every caller has. Calls <code>GET
   * /v1/access/self</code>.
   */
  public Caller readSelf() {
    return readSelf(new RequestOptions());
  }

  /**
   * Get your identity and permissions. Requires the scope <code>doors:read</code>, which every caller has. Calls <code>GET
   * /v1/access/self</code>.
   */
  public Caller readSelf(RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_SELF, options), Json.type(Caller.class));
  }

  /**
   * Create a short-lived token. Requires the scope <code>doors:read</code>, which every caller has. Exchanges an API key or JWT
   * for a token that lasts some minutes and works in every data centre. The token stops working if the original credential does.
   * It cannot create tokens or keys (403). A node without a signing secret returns 409 <code>no_door_key</code>. Calls <code>POST
   * /v1/access/tokens</code>.
   */
  public ShortToken createToken() {
    return createToken(new TokenRequest(), new RequestOptions());
  }

  /**
   * Create a short-lived token. Requires the scope <code>doors:read</code>, which every caller has. Exchanges an API key or JWT
   * for a token that lasts some minutes and works in every data centre. The token stops working if the original credential does.
   * It cannot create tokens or keys (403). A node without a signing secret returns 409 <code>no_door_key</code>. Calls <code>POST
   * /v1/access/tokens</code>.
   */
  public ShortToken createToken(TokenRequest body) {
    return createToken(body, new RequestOptions());
  }

  /**
   * Create a short-lived token. Requires the scope <code>doors:read</code>, which every caller has. Exchanges an API key or JWT
   * for a token that lasts some minutes and works in every data centre. The token stops working if the original credential does.
   * It cannot create tokens or keys (403). A node without a signing secret returns 409 <code>no_door_key</code>. Calls <code>POST
   * /v1/access/tokens</code>.
   */
  public ShortToken createToken(TokenRequest body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.CREATE_TOKEN, options).body(body.toJson()), Json.type(ShortToken.class));
  }

  /**
   * List API keys. Requires the scope <code>access:write</code>. Returns keys sorted by name, including revoked ones. You see a
   * key only if you have access to all of its ledgers. Keys in a node's configuration file are not listed. Calls <code>GET
   * /v1/access/keys</code>.
   */
  public KeyPage listKeys() {
    return listKeys(new ListKeysQuery(), new RequestOptions());
  }

  /**
   * List API keys. Requires the scope <code>access:write</code>. Returns keys sorted by name, including revoked ones. You see a
   * key only if you have access to all of its ledgers. Keys in a node's configuration file are not listed. Calls <code>GET
   * /v1/access/keys</code>.
   */
  public KeyPage listKeys(ListKeysQuery query) {
    return listKeys(query, new RequestOptions());
  }

  /**
   * List API keys. Requires the scope <code>access:write</code>. Returns keys sorted by name, including revoked ones. You see a
   * key only if you have access to all of its ledgers. Keys in a node's configuration file are not listed. Calls <code>GET
   * /v1/access/keys</code>.
   */
  public KeyPage listKeys(ListKeysQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.LIST_KEYS, options).query(query.toJson()), Json.type(KeyPage.class));
  }

  /** Like <code>listKeys</code>, but reads all pages as the stream is consumed. */
  public Stream<Key> streamKeys() {
    return streamKeys(new ListKeysQuery(), new RequestOptions());
  }

  /** Like <code>listKeys</code>, but reads all pages as the stream is consumed. */
  public Stream<Key> streamKeys(ListKeysQuery query) {
    return streamKeys(query, new RequestOptions());
  }

  /** Like <code>listKeys</code>, but reads all pages as the stream is consumed. */
  public Stream<Key> streamKeys(ListKeysQuery query, RequestOptions options) {
    return Pages.items(transport, new Request(Routes.LIST_KEYS, options).query(query.toJson()), Key.class);
  }

  /**
   * Create an API key. Requires the scope <code>access:write</code> and every permission that you give the key. To name a
   * certificate, you need access to all ledgers (403). You generate the secret yourself and send only its SHA-256. Every node
   * accepts the key within 2 s. Calls <code>POST /v1/access/keys</code>.
   */
  public Key createKey(NewKey body) {
    return createKey(body, new RequestOptions());
  }

  /**
   * Create an API key. Requires the scope <code>access:write</code> and every permission that you give the key. To name a
   * certificate, you need access to all ledgers (403). You generate the secret yourself and send only its SHA-256. Every node
   * accepts the key within 2 s. Calls <code>POST /v1/access/keys</code>.
   */
  public Key createKey(NewKey body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.CREATE_KEY, options).body(body.toJson()), Json.type(Key.class));
  }

  /**
   * Get an API key. Requires the scope <code>access:write</code>. A key that covers ledgers you have no access to returns 404
   * <code>key_not_found</code>. Calls <code>GET /v1/access/keys/{key_id}</code>.
   */
  public Key readKey(String keyId) {
    return readKey(keyId, new RequestOptions());
  }

  /**
   * Get an API key. Requires the scope <code>access:write</code>. A key that covers ledgers you have no access to returns 404
   * <code>key_not_found</code>. Calls <code>GET /v1/access/keys/{key_id}</code>.
   */
  public Key readKey(String keyId, RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_KEY, options, keyId), Json.type(Key.class));
  }

  /**
   * Revoke an API key. Requires the scope <code>access:write</code>. Revocation is permanent. Nodes reject the key and its tokens
   * within 2 s, or within 10 s if they are cut off from the cluster. It is safe to repeat the request. Calls <code>DELETE
   * /v1/access/keys/{key_id}</code>.
   */
  public Key revokeKey(String keyId) {
    return revokeKey(keyId, new RequestOptions());
  }

  /**
   * Revoke an API key. Requires the scope <code>access:write</code>. Revocation is permanent. Nodes reject the key and its tokens
   * within 2 s, or within 10 s if they are cut off from the cluster. It is safe to repeat the request. Calls <code>DELETE
   * /v1/access/keys/{key_id}</code>.
   */
  public Key revokeKey(String keyId, RequestOptions options) {
    return Call.run(transport, new Request(Routes.REVOKE_KEY, options, keyId), Json.type(Key.class));
  }

  /**
   * Rotate an API key. Requires the scope <code>access:write</code> and every permission that the key has (403). Gives the key a
   * new secret or certificate. The previous one stays valid for <code>overlap_seconds</code>, and any older one stops working
   * immediately. If you send the current secret or certificate, only the expiry times that you specify change. A revoked key
   * returns 404 <code>key_not_found</code>. If one of the key's ledgers has approval rules, you may get 409
   * <code>approval_needed</code>. Calls <code>POST /v1/access/keys/{key_id}/rotate</code>.
   */
  public Key rotateKey(String keyId) {
    return rotateKey(keyId, new KeyRotation(), new RequestOptions());
  }

  /**
   * Rotate an API key. Requires the scope <code>access:write</code> and every permission that the key has (403). Gives the key a
   * new secret or certificate. The previous one stays valid for <code>overlap_seconds</code>, and any older one stops working
   * immediately. If you send the current secret or certificate, only the expiry times that you specify change. A revoked key
   * returns 404 <code>key_not_found</code>. If one of the key's ledgers has approval rules, you may get 409
   * <code>approval_needed</code>. Calls <code>POST /v1/access/keys/{key_id}/rotate</code>.
   */
  public Key rotateKey(String keyId, KeyRotation body) {
    return rotateKey(keyId, body, new RequestOptions());
  }

  /**
   * Rotate an API key. Requires the scope <code>access:write</code> and every permission that the key has (403). Gives the key a
   * new secret or certificate. The previous one stays valid for <code>overlap_seconds</code>, and any older one stops working
   * immediately. If you send the current secret or certificate, only the expiry times that you specify change. A revoked key
   * returns 404 <code>key_not_found</code>. If one of the key's ledgers has approval rules, you may get 409
   * <code>approval_needed</code>. Calls <code>POST /v1/access/keys/{key_id}/rotate</code>.
   */
  public Key rotateKey(String keyId, KeyRotation body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.ROTATE_KEY, options, keyId).body(body.toJson()), Json.type(Key.class));
  }

  /**
   * List JWT blocks. Requires the scope <code>access:write</code> on all ledgers. Calls <code>GET
   * /v1/access/blocked-tokens</code>.
   */
  public BlockedTokensPage listBlockedTokens() {
    return listBlockedTokens(new ListBlockedTokensQuery(), new RequestOptions());
  }

  /**
   * List JWT blocks. Requires the scope <code>access:write</code> on all ledgers. Calls <code>GET
   * /v1/access/blocked-tokens</code>.
   */
  public BlockedTokensPage listBlockedTokens(ListBlockedTokensQuery query) {
    return listBlockedTokens(query, new RequestOptions());
  }

  /**
   * List JWT blocks. Requires the scope <code>access:write</code> on all ledgers. Calls <code>GET
   * /v1/access/blocked-tokens</code>.
   */
  public BlockedTokensPage listBlockedTokens(ListBlockedTokensQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.LIST_BLOCKED_TOKENS, options).query(query.toJson()), Json.type(BlockedTokensPage.class));
  }

  /** Like <code>listBlockedTokens</code>, but reads all pages as the stream is consumed. */
  public Stream<BlockedTokens> streamBlockedTokens() {
    return streamBlockedTokens(new ListBlockedTokensQuery(), new RequestOptions());
  }

  /** Like <code>listBlockedTokens</code>, but reads all pages as the stream is consumed. */
  public Stream<BlockedTokens> streamBlockedTokens(ListBlockedTokensQuery query) {
    return streamBlockedTokens(query, new RequestOptions());
  }

  /** Like <code>listBlockedTokens</code>, but reads all pages as the stream is consumed. */
  public Stream<BlockedTokens> streamBlockedTokens(ListBlockedTokensQuery query, RequestOptions options) {
    return Pages.items(transport, new Request(Routes.LIST_BLOCKED_TOKENS, options).query(query.toJson()), BlockedTokens.class);
  }

  /**
   * Block JWTs by subject, client or token id. Requires the scope <code>access:write</code> on all ledgers. A block takes effect
   * as quickly as a key revocation. To change <code>until</code>, send the same claim again. A time in the past lifts the block.
   * You get 409 <code>limit_reached</code> beyond 4,096 active blocks. Calls <code>POST /v1/access/blocked-tokens</code>.
   */
  public BlockedTokens blockTokens(BlockedTokensParams body) {
    return blockTokens(body, new RequestOptions());
  }

  /**
   * Block JWTs by subject, client or token id. Requires the scope <code>access:write</code> on all ledgers. A block takes effect
   * as quickly as a key revocation. To change <code>until</code>, send the same claim again. A time in the past lifts the block.
   * You get 409 <code>limit_reached</code> beyond 4,096 active blocks. Calls <code>POST /v1/access/blocked-tokens</code>.
   */
  public BlockedTokens blockTokens(BlockedTokensParams body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.BLOCK_TOKENS, options).body(body.toJson()), Json.type(BlockedTokens.class));
  }

  /**
   * Read the access journal. Requires the scope <code>audit:read</code> on all ledgers. Shows who requested what and who was
   * denied access, newest first. An entry records that a request was accepted for processing, not its outcome. Calls <code>GET
   * /v1/access/journal</code>.
   */
  public AccessNotePage listAccessJournal() {
    return listAccessJournal(new ListAccessJournalQuery(), new RequestOptions());
  }

  /**
   * Read the access journal. Requires the scope <code>audit:read</code> on all ledgers. Shows who requested what and who was
   * denied access, newest first. An entry records that a request was accepted for processing, not its outcome. Calls <code>GET
   * /v1/access/journal</code>.
   */
  public AccessNotePage listAccessJournal(ListAccessJournalQuery query) {
    return listAccessJournal(query, new RequestOptions());
  }

  /**
   * Read the access journal. Requires the scope <code>audit:read</code> on all ledgers. Shows who requested what and who was
   * denied access, newest first. An entry records that a request was accepted for processing, not its outcome. Calls <code>GET
   * /v1/access/journal</code>.
   */
  public AccessNotePage listAccessJournal(ListAccessJournalQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.LIST_ACCESS_JOURNAL, options).query(query.toJson()), Json.type(AccessNotePage.class));
  }

  /** Like <code>listAccessJournal</code>, but reads all pages as the stream is consumed. */
  public Stream<AccessNote> streamAccessJournal() {
    return streamAccessJournal(new ListAccessJournalQuery(), new RequestOptions());
  }

  /** Like <code>listAccessJournal</code>, but reads all pages as the stream is consumed. */
  public Stream<AccessNote> streamAccessJournal(ListAccessJournalQuery query) {
    return streamAccessJournal(query, new RequestOptions());
  }

  /** Like <code>listAccessJournal</code>, but reads all pages as the stream is consumed. */
  public Stream<AccessNote> streamAccessJournal(ListAccessJournalQuery query, RequestOptions options) {
    return Pages.items(transport, new Request(Routes.LIST_ACCESS_JOURNAL, options).query(query.toJson()), AccessNote.class);
  }

  /**
   * Check liveness. Succeeds if the process responds. A supervisor can use it to decide on a restart. Calls <code>GET
   * /livez</code>.
   */
  public CheckLiveResult checkLive() {
    return checkLive(new RequestOptions());
  }

  /**
   * Check liveness. Succeeds if the process responds. A supervisor can use it to decide on a restart. Calls <code>GET
   * /livez</code>.
   */
  public CheckLiveResult checkLive(RequestOptions options) {
    return Call.run(transport, new Request(Routes.CHECK_LIVE, options), Json.type(CheckLiveResult.class));
  }

  /**
   * Check readiness. Tells a load balancer whether to send requests to this node. If the node is not ready, a 503 gives the
   * reason. Calls <code>GET /readyz</code>.
   */
  public CheckReadyResult checkReady() {
    return checkReady(new RequestOptions());
  }

  /**
   * Check readiness. Tells a load balancer whether to send requests to this node. If the node is not ready, a 503 gives the
   * reason. Calls <code>GET /readyz</code>.
   */
  public CheckReadyResult checkReady(RequestOptions options) {
    return Call.run(transport, new Request(Routes.CHECK_READY, options), Json.type(CheckReadyResult.class));
  }

  /**
   * Get Prometheus metrics. Requires the scope <code>metrics:read</code>. <code>docs/reference/metrics.md</code> describes each
   * metric. Calls <code>GET /metrics</code>.
   */
  public String readMetrics() {
    return readMetrics(new RequestOptions());
  }

  /**
   * Get Prometheus metrics. Requires the scope <code>metrics:read</code>. <code>docs/reference/metrics.md</code> describes each
   * metric. Calls <code>GET /metrics</code>.
   */
  public String readMetrics(RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_METRICS, options), Json.type(String.class));
  }

  /**
   * Get the OpenAPI document. Returns this document as JSON, for code generators and proxies. Calls <code>GET
   * /openapi.json</code>.
   */
  public Map<String, Object> readOpenApi() {
    return readOpenApi(new RequestOptions());
  }

  /**
   * Get the OpenAPI document. Returns this document as JSON, for code generators and proxies. Calls <code>GET
   * /openapi.json</code>.
   */
  public Map<String, Object> readOpenApi(RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_OPEN_API, options), Json.OBJECT);
  }

  /** Get the API reference. Returns this document as one self-contained HTML page without scripts. Calls <code>GET /docs</code>. */
  public String readApiReference() {
    return readApiReference(new RequestOptions());
  }

  /** Get the API reference. Returns this document as one self-contained HTML page without scripts. Calls <code>GET /docs</code>. */
  public String readApiReference(RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_API_REFERENCE, options), Json.type(String.class));
  }

  /**
   * Get the console or a welcome page. Returns the web console if <code>Accept</code> includes <code>text/html</code>. Otherwise
   * returns plain text with the data centre's name and links to more information. This is also the redirect URI of single
   * sign-on, so a query that has <code>state</code> can have any other parameters. Calls <code>GET /</code>.
   */
  public String readFrontPage() {
    return readFrontPage(new RequestOptions());
  }

  /**
   * Get the console or a welcome page. Returns the web console if <code>Accept</code> includes <code>text/html</code>. Otherwise
   * returns plain text with the data centre's name and links to more information. This is also the redirect URI of single
   * sign-on, so a query that has <code>state</code> can have any other parameters. Calls <code>GET /</code>.
   */
  public String readFrontPage(RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_FRONT_PAGE, options), Json.type(String.class));
  }

  /**
   * Get a console file. The name changes whenever the content does, so you can cache the file indefinitely. It is compressed if
   * <code>Accept-Encoding</code> includes <code>gzip</code>. Calls <code>GET /assets/{asset_id}</code>.
   */
  public String readConsoleAsset(String assetId) {
    return readConsoleAsset(assetId, new RequestOptions());
  }

  /**
   * Get a console file. The name changes whenever the content does, so you can cache the file indefinitely. It is compressed if
   * <code>Accept-Encoding</code> includes <code>gzip</code>. Calls <code>GET /assets/{asset_id}</code>.
   */
  public String readConsoleAsset(String assetId, RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_CONSOLE_ASSET, options, assetId), Json.type(String.class));
  }
}
