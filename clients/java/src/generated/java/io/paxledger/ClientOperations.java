// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger;

import io.paxledger.model.AcceptedClock;
import io.paxledger.model.AccessNote;
import io.paxledger.model.AccessNotePage;
import io.paxledger.model.AlertList;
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
import io.paxledger.model.Job;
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
import io.paxledger.model.ReadAuditAccountsQuery;
import io.paxledger.model.ReadAuditClassSumsQuery;
import io.paxledger.model.ReadAuditJournalQuery;
import io.paxledger.model.ReadAuditStatusQuery;
import io.paxledger.model.ReadTreeConsistencyQuery;
import io.paxledger.model.ReadTreeHeadsQuery;
import io.paxledger.model.ReconcileFileQuery;
import io.paxledger.model.Reconciliation;
import io.paxledger.model.ReconciliationInput;
import io.paxledger.model.RecordPage;
import io.paxledger.model.RecordPageItem;
import io.paxledger.model.RollbackRequest;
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

  /** List ledgers. Calls <code>GET /v1/ledgers</code>. */
  public LedgerPage listLedgers() {
    return listLedgers(new ListLedgersQuery(), new RequestOptions());
  }

  /** List ledgers. Calls <code>GET /v1/ledgers</code>. */
  public LedgerPage listLedgers(ListLedgersQuery query) {
    return listLedgers(query, new RequestOptions());
  }

  /** List ledgers. Calls <code>GET /v1/ledgers</code>. */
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

  /** Create a ledger. Calls <code>POST /v1/ledgers</code>. */
  public LedgerInfo createLedger() {
    return createLedger(new CreateLedgerRequest(), new RequestOptions());
  }

  /** Create a ledger. Calls <code>POST /v1/ledgers</code>. */
  public LedgerInfo createLedger(CreateLedgerRequest body) {
    return createLedger(body, new RequestOptions());
  }

  /** Create a ledger. Calls <code>POST /v1/ledgers</code>. */
  public LedgerInfo createLedger(CreateLedgerRequest body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.CREATE_LEDGER, options).body(body.toJson()), Json.type(LedgerInfo.class));
  }

  /** List reconciliations. Calls <code>GET /v1/audit/reconciliations</code>. */
  public ListReconciliationsResult listReconciliations() {
    return listReconciliations(new RequestOptions());
  }

  /** List reconciliations. Calls <code>GET /v1/audit/reconciliations</code>. */
  public ListReconciliationsResult listReconciliations(RequestOptions options) {
    return Call.run(transport, new Request(Routes.LIST_RECONCILIATIONS, options), Json.type(ListReconciliationsResult.class));
  }

  /** Reconcile an account against a CSV statement. Calls <code>POST /v1/audit/reconciliations</code>. */
  public Job reconcile(ReconciliationInput body) {
    return reconcile(body, new RequestOptions());
  }

  /** Reconcile an account against a CSV statement. Calls <code>POST /v1/audit/reconciliations</code>. */
  public Job reconcile(ReconciliationInput body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.RECONCILE, options).body(body.toJson()), Json.type(Job.class));
  }

  /** Get a reconciliation. Calls <code>GET /v1/audit/reconciliations/{reconciliation_id}</code>. */
  public Reconciliation readReconciliation(String reconciliationId) {
    return readReconciliation(reconciliationId, new RequestOptions());
  }

  /** Get a reconciliation. Calls <code>GET /v1/audit/reconciliations/{reconciliation_id}</code>. */
  public Reconciliation readReconciliation(String reconciliationId, RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_RECONCILIATION, options, reconciliationId), Json.type(Reconciliation.class));
  }

  /** Resolve open lines of a reconciliation. Calls <code>POST /v1/audit/reconciliations/{reconciliation_id}/decisions</code>. */
  public StoredRecord decideReconciliation(String reconciliationId, Decisions body) {
    return decideReconciliation(reconciliationId, body, new RequestOptions());
  }

  /** Resolve open lines of a reconciliation. Calls <code>POST /v1/audit/reconciliations/{reconciliation_id}/decisions</code>. */
  public StoredRecord decideReconciliation(String reconciliationId, Decisions body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.DECIDE_RECONCILIATION, options, reconciliationId).body(body.toJson()), Json.type(StoredRecord.class));
  }

  /** Reconcile a bank statement file. Calls <code>POST /v1/audit/statements</code>. */
  public Job reconcileFile(byte[] file, ReconcileFileQuery query) {
    return reconcileFile(file, query, new RequestOptions());
  }

  /** Reconcile a bank statement file. Calls <code>POST /v1/audit/statements</code>. */
  public Job reconcileFile(byte[] file, ReconcileFileQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.RECONCILE_FILE, options).upload(file).query(query.toJson()), Json.type(Job.class));
  }

  /** List shared mappings, newest first. Calls <code>GET /v1/mappings</code>. */
  public RecordPage listMappings() {
    return listMappings(new ListMappingsQuery(), new RequestOptions());
  }

  /** List shared mappings, newest first. Calls <code>GET /v1/mappings</code>. */
  public RecordPage listMappings(ListMappingsQuery query) {
    return listMappings(query, new RequestOptions());
  }

  /** List shared mappings, newest first. Calls <code>GET /v1/mappings</code>. */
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

  /** Store a shared mapping. Calls <code>POST /v1/mappings</code>. */
  public StoredRecord saveMapping(MappingRecord body) {
    return saveMapping(body, new RequestOptions());
  }

  /** Store a shared mapping. Calls <code>POST /v1/mappings</code>. */
  public StoredRecord saveMapping(MappingRecord body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.SAVE_MAPPING, options).body(body.toJson()), Json.type(StoredRecord.class));
  }

  /** Get the audit status of each shard. Calls <code>GET /v1/audit/status</code>. */
  public AuditStatus readAuditStatus() {
    return readAuditStatus(new ReadAuditStatusQuery(), new RequestOptions());
  }

  /** Get the audit status of each shard. Calls <code>GET /v1/audit/status</code>. */
  public AuditStatus readAuditStatus(ReadAuditStatusQuery query) {
    return readAuditStatus(query, new RequestOptions());
  }

  /** Get the audit status of each shard. Calls <code>GET /v1/audit/status</code>. */
  public AuditStatus readAuditStatus(ReadAuditStatusQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_AUDIT_STATUS, options).query(query.toJson()), Json.type(AuditStatus.class));
  }

  /** List audit reports. Calls <code>GET /v1/audit/reports</code>. */
  public ListAuditReportsResult listAuditReports() {
    return listAuditReports(new RequestOptions());
  }

  /** List audit reports. Calls <code>GET /v1/audit/reports</code>. */
  public ListAuditReportsResult listAuditReports(RequestOptions options) {
    return Call.run(transport, new Request(Routes.LIST_AUDIT_REPORTS, options), Json.type(ListAuditReportsResult.class));
  }

  /** Start an audit. Calls <code>POST /v1/audit/reports</code>. */
  public Job runAudit() {
    return runAudit(new RequestOptions());
  }

  /** Start an audit. Calls <code>POST /v1/audit/reports</code>. */
  public Job runAudit(RequestOptions options) {
    return Call.run(transport, new Request(Routes.RUN_AUDIT, options).body(Map.of()), Json.type(Job.class));
  }

  /** Get an audit report or job. Calls <code>GET /v1/audit/reports/{report_id}</code>. */
  public AuditReport readAuditReport(String reportId) {
    return readAuditReport(reportId, new RequestOptions());
  }

  /** Get an audit report or job. Calls <code>GET /v1/audit/reports/{report_id}</code>. */
  public AuditReport readAuditReport(String reportId, RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_AUDIT_REPORT, options, reportId), Json.type(AuditReport.class));
  }

  /** Read a shard's raw journal. Calls <code>GET /v1/audit/journal/{shard}</code>. */
  public byte[] readAuditJournal(long shard) {
    return readAuditJournal(shard, new ReadAuditJournalQuery(), new RequestOptions());
  }

  /** Read a shard's raw journal. Calls <code>GET /v1/audit/journal/{shard}</code>. */
  public byte[] readAuditJournal(long shard, ReadAuditJournalQuery query) {
    return readAuditJournal(shard, query, new RequestOptions());
  }

  /** Read a shard's raw journal. Calls <code>GET /v1/audit/journal/{shard}</code>. */
  public byte[] readAuditJournal(long shard, ReadAuditJournalQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_AUDIT_JOURNAL, options, shard).query(query.toJson()), Json.type(byte[].class));
  }

  /** Read a shard's raw accounts. Calls <code>GET /v1/audit/accounts/{shard}</code>. */
  public byte[] readAuditAccounts(long shard) {
    return readAuditAccounts(shard, new ReadAuditAccountsQuery(), new RequestOptions());
  }

  /** Read a shard's raw accounts. Calls <code>GET /v1/audit/accounts/{shard}</code>. */
  public byte[] readAuditAccounts(long shard, ReadAuditAccountsQuery query) {
    return readAuditAccounts(shard, query, new RequestOptions());
  }

  /** Read a shard's raw accounts. Calls <code>GET /v1/audit/accounts/{shard}</code>. */
  public byte[] readAuditAccounts(long shard, ReadAuditAccountsQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_AUDIT_ACCOUNTS, options, shard).query(query.toJson()), Json.type(byte[].class));
  }

  /** Read a shard's raw class sums. Calls <code>GET /v1/audit/class-sums/{shard}</code>. */
  public byte[] readAuditClassSums(long shard, ReadAuditClassSumsQuery query) {
    return readAuditClassSums(shard, query, new RequestOptions());
  }

  /** Read a shard's raw class sums. Calls <code>GET /v1/audit/class-sums/{shard}</code>. */
  public byte[] readAuditClassSums(long shard, ReadAuditClassSumsQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_AUDIT_CLASS_SUMS, options, shard).query(query.toJson()), Json.type(byte[].class));
  }

  /** Get the signed tree heads. Calls <code>GET /v1/audit/tree-heads</code>. */
  public TreeHeads readTreeHeads() {
    return readTreeHeads(new ReadTreeHeadsQuery(), new RequestOptions());
  }

  /** Get the signed tree heads. Calls <code>GET /v1/audit/tree-heads</code>. */
  public TreeHeads readTreeHeads(ReadTreeHeadsQuery query) {
    return readTreeHeads(query, new RequestOptions());
  }

  /** Get the signed tree heads. Calls <code>GET /v1/audit/tree-heads</code>. */
  public TreeHeads readTreeHeads(ReadTreeHeadsQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_TREE_HEADS, options).query(query.toJson()), Json.type(TreeHeads.class));
  }

  /** Get a consistency proof. Calls <code>GET /v1/audit/tree-heads/consistency</code>. */
  public ConsistencyProof readTreeConsistency(ReadTreeConsistencyQuery query) {
    return readTreeConsistency(query, new RequestOptions());
  }

  /** Get a consistency proof. Calls <code>GET /v1/audit/tree-heads/consistency</code>. */
  public ConsistencyProof readTreeConsistency(ReadTreeConsistencyQuery query, RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_TREE_CONSISTENCY, options).query(query.toJson()), Json.type(ConsistencyProof.class));
  }

  /** Get an inclusion proof for a transfer. Calls <code>GET /v1/audit/proofs/transfers/{ledger}/{transfer_id}</code>. */
  public TransferProof readTransferProof(String ledger, String transferId) {
    return readTransferProof(ledger, transferId, new RequestOptions());
  }

  /** Get an inclusion proof for a transfer. Calls <code>GET /v1/audit/proofs/transfers/{ledger}/{transfer_id}</code>. */
  public TransferProof readTransferProof(String ledger, String transferId, RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_TRANSFER_PROOF, options, ledger, transferId), Json.type(TransferProof.class));
  }

  /** Get the cluster status. Calls <code>GET /v1/cluster</code>. */
  public Cluster readCluster() {
    return readCluster(new RequestOptions());
  }

  /** Get the cluster status. Calls <code>GET /v1/cluster</code>. */
  public Cluster readCluster(RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_CLUSTER, options), Json.type(Cluster.class));
  }

  /** List nodes. Calls <code>GET /v1/cluster/nodes</code>. */
  public ClusterNodes listNodes() {
    return listNodes(new RequestOptions());
  }

  /** List nodes. Calls <code>GET /v1/cluster/nodes</code>. */
  public ClusterNodes listNodes(RequestOptions options) {
    return Call.run(transport, new Request(Routes.LIST_NODES, options), Json.type(ClusterNodes.class));
  }

  /** Add or update a node. Calls <code>PUT /v1/cluster/nodes/{node_id}</code>. */
  public ClusterChange putNode(String nodeId) {
    return putNode(nodeId, new NodeRequest(), new RequestOptions());
  }

  /** Add or update a node. Calls <code>PUT /v1/cluster/nodes/{node_id}</code>. */
  public ClusterChange putNode(String nodeId, NodeRequest body) {
    return putNode(nodeId, body, new RequestOptions());
  }

  /** Add or update a node. Calls <code>PUT /v1/cluster/nodes/{node_id}</code>. */
  public ClusterChange putNode(String nodeId, NodeRequest body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.PUT_NODE, options, nodeId).body(body.toJson()), Json.type(ClusterChange.class));
  }

  /** Replace a node that lost its disk. Calls <code>POST /v1/cluster/nodes/{node_id}/replace</code>. */
  public ClusterChange replaceNode(String nodeId) {
    return replaceNode(nodeId, new NodeReplacement(), new RequestOptions());
  }

  /** Replace a node that lost its disk. Calls <code>POST /v1/cluster/nodes/{node_id}/replace</code>. */
  public ClusterChange replaceNode(String nodeId, NodeReplacement body) {
    return replaceNode(nodeId, body, new RequestOptions());
  }

  /** Replace a node that lost its disk. Calls <code>POST /v1/cluster/nodes/{node_id}/replace</code>. */
  public ClusterChange replaceNode(String nodeId, NodeReplacement body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.REPLACE_NODE, options, nodeId).body(body.toJson()), Json.type(ClusterChange.class));
  }

  /** Declare that a node's disk is current. Calls <code>POST /v1/cluster/nodes/{node_id}/trust-disk</code>. */
  public DiskTrust trustDisk(String nodeId) {
    return trustDisk(nodeId, new RequestOptions());
  }

  /** Declare that a node's disk is current. Calls <code>POST /v1/cluster/nodes/{node_id}/trust-disk</code>. */
  public DiskTrust trustDisk(String nodeId, RequestOptions options) {
    return Call.run(transport, new Request(Routes.TRUST_DISK, options, nodeId).body(Map.of()), Json.type(DiskTrust.class));
  }

  /** Accept a step of a node's clock. Calls <code>POST /v1/cluster/nodes/{node_id}/accept-clock</code>. */
  public AcceptedClock acceptClock(String nodeId) {
    return acceptClock(nodeId, new RequestOptions());
  }

  /** Accept a step of a node's clock. Calls <code>POST /v1/cluster/nodes/{node_id}/accept-clock</code>. */
  public AcceptedClock acceptClock(String nodeId, RequestOptions options) {
    return Call.run(transport, new Request(Routes.ACCEPT_CLOCK, options, nodeId).body(Map.of()), Json.type(AcceptedClock.class));
  }

  /** Finish an upgrade. Calls <code>PUT /v1/cluster/format-level</code>. */
  public ClusterChange setFormatLevel(FormatLevelRequest body) {
    return setFormatLevel(body, new RequestOptions());
  }

  /** Finish an upgrade. Calls <code>PUT /v1/cluster/format-level</code>. */
  public ClusterChange setFormatLevel(FormatLevelRequest body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.SET_FORMAT_LEVEL, options).body(body.toJson()), Json.type(ClusterChange.class));
  }

  /** Pin or unpin a shard. Calls <code>PUT /v1/cluster/shards/{shard}</code>. */
  public ClusterChange putShard(long shard) {
    return putShard(shard, new ShardRequest(), new RequestOptions());
  }

  /** Pin or unpin a shard. Calls <code>PUT /v1/cluster/shards/{shard}</code>. */
  public ClusterChange putShard(long shard, ShardRequest body) {
    return putShard(shard, body, new RequestOptions());
  }

  /** Pin or unpin a shard. Calls <code>PUT /v1/cluster/shards/{shard}</code>. */
  public ClusterChange putShard(long shard, ShardRequest body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.PUT_SHARD, options, shard).body(body.toJson()), Json.type(ClusterChange.class));
  }

  /** List API endpoints. Calls <code>GET /v1/endpoints</code>. */
  public EndpointList listEndpoints() {
    return listEndpoints(new RequestOptions());
  }

  /** List API endpoints. Calls <code>GET /v1/endpoints</code>. */
  public EndpointList listEndpoints(RequestOptions options) {
    return Call.run(transport, new Request(Routes.LIST_ENDPOINTS, options), Json.type(EndpointList.class));
  }

  /** List cluster settings. Calls <code>GET /v1/cluster/settings</code>. */
  public SettingList listSettings() {
    return listSettings(new RequestOptions());
  }

  /** List cluster settings. Calls <code>GET /v1/cluster/settings</code>. */
  public SettingList listSettings(RequestOptions options) {
    return Call.run(transport, new Request(Routes.LIST_SETTINGS, options), Json.type(SettingList.class));
  }

  /** Change a setting. Calls <code>PUT /v1/cluster/settings/{setting_id}</code>. */
  public ClusterChange putSetting(String settingId, SettingRequest body) {
    return putSetting(settingId, body, new RequestOptions());
  }

  /** Change a setting. Calls <code>PUT /v1/cluster/settings/{setting_id}</code>. */
  public ClusterChange putSetting(String settingId, SettingRequest body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.PUT_SETTING, options, settingId).body(body.toJson()), Json.type(ClusterChange.class));
  }

  /** List setting changes. Calls <code>GET /v1/cluster/changes</code>. */
  public SettingChangeList listChanges() {
    return listChanges(new RequestOptions());
  }

  /** List setting changes. Calls <code>GET /v1/cluster/changes</code>. */
  public SettingChangeList listChanges(RequestOptions options) {
    return Call.run(transport, new Request(Routes.LIST_CHANGES, options), Json.type(SettingChangeList.class));
  }

  /** Roll back a setting change. Calls <code>POST /v1/cluster/changes/{change_id}/rollback</code>. */
  public ClusterChange rollBackChange(String changeId) {
    return rollBackChange(changeId, new RollbackRequest(), new RequestOptions());
  }

  /** Roll back a setting change. Calls <code>POST /v1/cluster/changes/{change_id}/rollback</code>. */
  public ClusterChange rollBackChange(String changeId, RollbackRequest body) {
    return rollBackChange(changeId, body, new RequestOptions());
  }

  /** Roll back a setting change. Calls <code>POST /v1/cluster/changes/{change_id}/rollback</code>. */
  public ClusterChange rollBackChange(String changeId, RollbackRequest body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.ROLL_BACK_CHANGE, options, changeId).body(body.toJson()), Json.type(ClusterChange.class));
  }

  /** Get the health of this node. Calls <code>GET /v1/cluster/status</code>. */
  public NodeStatus readNodeStatus() {
    return readNodeStatus(new RequestOptions());
  }

  /** Get the health of this node. Calls <code>GET /v1/cluster/status</code>. */
  public NodeStatus readNodeStatus(RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_NODE_STATUS, options), Json.type(NodeStatus.class));
  }

  /** List this node's active alerts. Calls <code>GET /v1/alerts</code>. */
  public AlertList listAlerts() {
    return listAlerts(new RequestOptions());
  }

  /** List this node's active alerts. Calls <code>GET /v1/alerts</code>. */
  public AlertList listAlerts(RequestOptions options) {
    return Call.run(transport, new Request(Routes.LIST_ALERTS, options), Json.type(AlertList.class));
  }

  /** Get this node's metrics history. Calls <code>GET /v1/metrics/history</code>. */
  public MinuteList readMetricsHistory() {
    return readMetricsHistory(new RequestOptions());
  }

  /** Get this node's metrics history. Calls <code>GET /v1/metrics/history</code>. */
  public MinuteList readMetricsHistory(RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_METRICS_HISTORY, options), Json.type(MinuteList.class));
  }

  /** List overdue transactions. Calls <code>GET /v1/audit/in-doubt</code>. */
  public InDoubtList listInDoubt() {
    return listInDoubt(new RequestOptions());
  }

  /** List overdue transactions. Calls <code>GET /v1/audit/in-doubt</code>. */
  public InDoubtList listInDoubt(RequestOptions options) {
    return Call.run(transport, new Request(Routes.LIST_IN_DOUBT, options), Json.type(InDoubtList.class));
  }

  /** List chaos drills. Calls <code>GET /v1/drills</code>. */
  public DrillList listDrills() {
    return listDrills(new RequestOptions());
  }

  /** List chaos drills. Calls <code>GET /v1/drills</code>. */
  public DrillList listDrills(RequestOptions options) {
    return Call.run(transport, new Request(Routes.LIST_DRILLS, options), Json.type(DrillList.class));
  }

  /** Record the result of a chaos drill. Calls <code>POST /v1/drills</code>. */
  public ClusterChange postDrill(DrillReport body) {
    return postDrill(body, new RequestOptions());
  }

  /** Record the result of a chaos drill. Calls <code>POST /v1/drills</code>. */
  public ClusterChange postDrill(DrillReport body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.POST_DRILL, options).body(body.toJson()), Json.type(ClusterChange.class));
  }

  /** List the status of backup writers. Calls <code>GET /v1/backups</code>. */
  public BackupList listBackups() {
    return listBackups(new RequestOptions());
  }

  /** List the status of backup writers. Calls <code>GET /v1/backups</code>. */
  public BackupList listBackups(RequestOptions options) {
    return Call.run(transport, new Request(Routes.LIST_BACKUPS, options), Json.type(BackupList.class));
  }

  /** Report the age of a backup to this node. Calls <code>PUT /v1/backups/{backup_id}</code>. */
  public Map<String, Object> putBackup(String backupId, BackupReport body) {
    return putBackup(backupId, body, new RequestOptions());
  }

  /** Report the age of a backup to this node. Calls <code>PUT /v1/backups/{backup_id}</code>. */
  public Map<String, Object> putBackup(String backupId, BackupReport body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.PUT_BACKUP, options, backupId).body(body.toJson()), Json.OBJECT);
  }

  /** Get your identity and permissions. Calls <code>GET /v1/access/self</code>. */
  public Caller readSelf() {
    return readSelf(new RequestOptions());
  }

  /** Get your identity and permissions. Calls <code>GET /v1/access/self</code>. */
  public Caller readSelf(RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_SELF, options), Json.type(Caller.class));
  }

  /** Create a short-lived token. Calls <code>POST /v1/access/tokens</code>. */
  public ShortToken createToken() {
    return createToken(new TokenRequest(), new RequestOptions());
  }

  /** Create a short-lived token. Calls <code>POST /v1/access/tokens</code>. */
  public ShortToken createToken(TokenRequest body) {
    return createToken(body, new RequestOptions());
  }

  /** Create a short-lived token. Calls <code>POST /v1/access/tokens</code>. */
  public ShortToken createToken(TokenRequest body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.CREATE_TOKEN, options).body(body.toJson()), Json.type(ShortToken.class));
  }

  /** List API keys. Calls <code>GET /v1/access/keys</code>. */
  public KeyPage listKeys() {
    return listKeys(new ListKeysQuery(), new RequestOptions());
  }

  /** List API keys. Calls <code>GET /v1/access/keys</code>. */
  public KeyPage listKeys(ListKeysQuery query) {
    return listKeys(query, new RequestOptions());
  }

  /** List API keys. Calls <code>GET /v1/access/keys</code>. */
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

  /** Create an API key. Calls <code>POST /v1/access/keys</code>. */
  public Key createKey(NewKey body) {
    return createKey(body, new RequestOptions());
  }

  /** Create an API key. Calls <code>POST /v1/access/keys</code>. */
  public Key createKey(NewKey body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.CREATE_KEY, options).body(body.toJson()), Json.type(Key.class));
  }

  /** Get an API key. Calls <code>GET /v1/access/keys/{key_id}</code>. */
  public Key readKey(String keyId) {
    return readKey(keyId, new RequestOptions());
  }

  /** Get an API key. Calls <code>GET /v1/access/keys/{key_id}</code>. */
  public Key readKey(String keyId, RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_KEY, options, keyId), Json.type(Key.class));
  }

  /** Revoke an API key. Calls <code>DELETE /v1/access/keys/{key_id}</code>. */
  public Key revokeKey(String keyId) {
    return revokeKey(keyId, new RequestOptions());
  }

  /** Revoke an API key. Calls <code>DELETE /v1/access/keys/{key_id}</code>. */
  public Key revokeKey(String keyId, RequestOptions options) {
    return Call.run(transport, new Request(Routes.REVOKE_KEY, options, keyId), Json.type(Key.class));
  }

  /** Rotate an API key. Calls <code>POST /v1/access/keys/{key_id}/rotate</code>. */
  public Key rotateKey(String keyId) {
    return rotateKey(keyId, new KeyRotation(), new RequestOptions());
  }

  /** Rotate an API key. Calls <code>POST /v1/access/keys/{key_id}/rotate</code>. */
  public Key rotateKey(String keyId, KeyRotation body) {
    return rotateKey(keyId, body, new RequestOptions());
  }

  /** Rotate an API key. Calls <code>POST /v1/access/keys/{key_id}/rotate</code>. */
  public Key rotateKey(String keyId, KeyRotation body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.ROTATE_KEY, options, keyId).body(body.toJson()), Json.type(Key.class));
  }

  /** List JWT blocks. Calls <code>GET /v1/access/blocked-tokens</code>. */
  public BlockedTokensPage listBlockedTokens() {
    return listBlockedTokens(new ListBlockedTokensQuery(), new RequestOptions());
  }

  /** List JWT blocks. Calls <code>GET /v1/access/blocked-tokens</code>. */
  public BlockedTokensPage listBlockedTokens(ListBlockedTokensQuery query) {
    return listBlockedTokens(query, new RequestOptions());
  }

  /** List JWT blocks. Calls <code>GET /v1/access/blocked-tokens</code>. */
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

  /** Block JWTs by subject, client or token id. Calls <code>POST /v1/access/blocked-tokens</code>. */
  public BlockedTokens blockTokens(BlockedTokensParams body) {
    return blockTokens(body, new RequestOptions());
  }

  /** Block JWTs by subject, client or token id. Calls <code>POST /v1/access/blocked-tokens</code>. */
  public BlockedTokens blockTokens(BlockedTokensParams body, RequestOptions options) {
    return Call.run(transport, new Request(Routes.BLOCK_TOKENS, options).body(body.toJson()), Json.type(BlockedTokens.class));
  }

  /** Read the access journal. Calls <code>GET /v1/access/journal</code>. */
  public AccessNotePage listAccessJournal() {
    return listAccessJournal(new ListAccessJournalQuery(), new RequestOptions());
  }

  /** Read the access journal. Calls <code>GET /v1/access/journal</code>. */
  public AccessNotePage listAccessJournal(ListAccessJournalQuery query) {
    return listAccessJournal(query, new RequestOptions());
  }

  /** Read the access journal. Calls <code>GET /v1/access/journal</code>. */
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

  /** Check liveness. Calls <code>GET /livez</code>. */
  public CheckLiveResult checkLive() {
    return checkLive(new RequestOptions());
  }

  /** Check liveness. Calls <code>GET /livez</code>. */
  public CheckLiveResult checkLive(RequestOptions options) {
    return Call.run(transport, new Request(Routes.CHECK_LIVE, options), Json.type(CheckLiveResult.class));
  }

  /** Check readiness. Calls <code>GET /readyz</code>. */
  public CheckReadyResult checkReady() {
    return checkReady(new RequestOptions());
  }

  /** Check readiness. Calls <code>GET /readyz</code>. */
  public CheckReadyResult checkReady(RequestOptions options) {
    return Call.run(transport, new Request(Routes.CHECK_READY, options), Json.type(CheckReadyResult.class));
  }

  /** Get Prometheus metrics. Calls <code>GET /metrics</code>. */
  public String readMetrics() {
    return readMetrics(new RequestOptions());
  }

  /** Get Prometheus metrics. Calls <code>GET /metrics</code>. */
  public String readMetrics(RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_METRICS, options), Json.type(String.class));
  }

  /** Get the OpenAPI document. Calls <code>GET /openapi.json</code>. */
  public Map<String, Object> readOpenApi() {
    return readOpenApi(new RequestOptions());
  }

  /** Get the OpenAPI document. Calls <code>GET /openapi.json</code>. */
  public Map<String, Object> readOpenApi(RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_OPEN_API, options), Json.OBJECT);
  }

  /** Get the API reference. Calls <code>GET /docs</code>. */
  public String readApiReference() {
    return readApiReference(new RequestOptions());
  }

  /** Get the API reference. Calls <code>GET /docs</code>. */
  public String readApiReference(RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_API_REFERENCE, options), Json.type(String.class));
  }

  /** Get the console or a welcome page. Calls <code>GET /</code>. */
  public String readFrontPage() {
    return readFrontPage(new RequestOptions());
  }

  /** Get the console or a welcome page. Calls <code>GET /</code>. */
  public String readFrontPage(RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_FRONT_PAGE, options), Json.type(String.class));
  }

  /** Get a console file. Calls <code>GET /assets/{asset_id}</code>. */
  public String readConsoleAsset(String assetId) {
    return readConsoleAsset(assetId, new RequestOptions());
  }

  /** Get a console file. Calls <code>GET /assets/{asset_id}</code>. */
  public String readConsoleAsset(String assetId, RequestOptions options) {
    return Call.run(transport, new Request(Routes.READ_CONSOLE_ASSET, options, assetId), Json.type(String.class));
  }
}
