// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
import type { CallOptions, Calls } from "./calls.js";
import { iterate, perform, segment } from "./perform.js";
import type { Body, Query, Result, Written } from "./types.js";
import type { Sink } from "./wire.js";

/** Methods for the routes outside a ledger. */
export abstract class ClientOperations {
  protected constructor(protected readonly calls: Calls) {}

  /**
   * List ledgers. Requires the scope `ledgers:read`. Returns the ledgers that you have access to. `main` comes first, and the
   * others are sorted by id.
   * `GET /v1/ledgers`
   */
  async listLedgers(query: Query<"listLedgers"> = {}, options?: CallOptions): Promise<Result<"listLedgers">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /** Like `listLedgers`, but yields the items of all pages. */
  iterLedgers(query: Query<"listLedgers"> = {}, options?: CallOptions): AsyncGenerator<Result<"listLedgers">["data"][number]> {
    return iterate(this.calls, { method: "GET", path: `/v1/ledgers`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /**
   * Create a ledger. Requires the scope `ledgers:write`. A ledger is a permanent namespace for accounts and transactions. If the
   * id exists, nothing changes: you get 200 if every field matches the original request, and 409 otherwise. An id that your
   * credential does not cover returns 403.
   * `POST /v1/ledgers`
   */
  async createLedger(body: Body<"createLedger"> = {}, options?: CallOptions): Promise<Written<Result<"createLedger">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/ledgers`, identity: "id", shape: "resource", work: 3, body }, options);
  }

  /**
   * List reconciliations. Requires the scope `audit:read`. Returns the newest 100 finished reconciliations and the jobs that the
   * nodes have in memory. The list covers all data centres, newest first.
   * `GET /v1/audit/reconciliations`
   */
  async listReconciliations(options?: CallOptions): Promise<Result<"listReconciliations">> {
    return await perform(this.calls, { method: "GET", path: `/v1/audit/reconciliations`, identity: "itself", shape: "list" }, options);
  }

  /**
   * Reconcile an account against a CSV statement. Requires the scope `audit:run`. Starts a job on the node that receives the
   * request. Poll the `Location` in any data centre until the status is `done` or `failed`. The cluster stores the result.
   * `POST /v1/audit/reconciliations`
   */
  async reconcile(body: Body<"reconcile">, options?: CallOptions): Promise<Written<Result<"reconcile">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/audit/reconciliations`, identity: "id", shape: "resource", accepts202: true, body }, options);
  }

  /**
   * Get a reconciliation. Requires the scope `audit:read`. Returns the job, with its result once it is done. With `Accept:
   * text/csv` or `text/html`, returns the result in that format, or 503 if there is none yet. You also get 503 if no reachable
   * node has the job but an unreachable node might. After its `expires_at`, you get 410 `reconciliation_expired`.
   * `GET /v1/audit/reconciliations/{reconciliation_id}`
   */
  async readReconciliation(reconciliationId: string, options?: CallOptions): Promise<Result<"readReconciliation">> {
    return await perform(this.calls, { method: "GET", path: `/v1/audit/reconciliations/${segment(reconciliationId)}`, identity: "itself", shape: "resource" }, options);
  }

  /**
   * Resolve open lines of a reconciliation. Requires the scope `audit:run`. The decisions are stored atomically. If one does not
   * apply, for example because it was already made, you get 400 and none is stored. Decisions apply to every reconciliation of
   * the account that contains these lines.
   * `POST /v1/audit/reconciliations/{reconciliation_id}/decisions`
   */
  async decideReconciliation(reconciliationId: string, body: Body<"decide">, options?: CallOptions): Promise<Written<Result<"decide">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/audit/reconciliations/${segment(reconciliationId)}/decisions`, identity: "none", shape: "object", body }, options);
  }

  /**
   * Reconcile a bank statement file. Requires the scope `audit:run`. Works like `POST /v1/audit/reconciliations`, but the body is
   * the file: CSV, TSV, XLSX, camt.052, camt.053, camt.054, MT940, OFX or BAI2. It can be up to 64 MiB, with any `Content-Type`.
   * The file joins the account's register, and the result has all open items. A parameter that you omit is taken from the
   * account's reconciliation settings.
   * `POST /v1/audit/statements`
   */
  async reconcileFile(file: Uint8Array, query: Query<"reconcileFile">, options?: CallOptions): Promise<Written<Result<"reconcileFile">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/audit/statements`, identity: "header", shape: "resource", accepts202: true, upload: file, query }, options);
  }

  /**
   * List shared mappings, newest first. Requires the scope `ledgers:read`. If several mappings have the same name, the newest one
   * applies.
   * `GET /v1/mappings`
   */
  async listMappings(query: Query<"listMappings"> = {}, options?: CallOptions): Promise<Result<"listMappings">> {
    return await perform(this.calls, { method: "GET", path: `/v1/mappings`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /** Like `listMappings`, but yields the items of all pages. */
  iterMappings(query: Query<"listMappings"> = {}, options?: CallOptions): AsyncGenerator<Result<"listMappings">["data"][number]> {
    return iterate(this.calls, { method: "GET", path: `/v1/mappings`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /**
   * Store a shared mapping. Requires the scope `ledgers:write`. The record can be up to 2 MiB. If it equals the newest record, it
   * is not stored again.
   * `POST /v1/mappings`
   */
  async saveMapping(body: Body<"keepMapping">, options?: CallOptions): Promise<Written<Result<"keepMapping">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/mappings`, identity: "none", shape: "object", work: 3, body }, options);
  }

  /**
   * Get the audit status of each shard. Requires the scope `audit:read`. Shows this data centre's replicas. At the same index,
   * all replicas of a shard must have equal hashes and digests. Posted debits equal posted credits for each shard and asset.
   * `GET /v1/audit/status`
   */
  async readAuditStatus(query: Query<"readAuditStatus"> = {}, options?: CallOptions): Promise<Result<"readAuditStatus">> {
    return await perform(this.calls, { method: "GET", path: `/v1/audit/status`, identity: "itself", shape: "object", query }, options);
  }

  /**
   * List audit reports. Requires the scope `audit:read`. The list covers all data centres, newest first. Each node keeps its
   * newest 100 reports, and its last full replay that passed.
   * `GET /v1/audit/reports`
   */
  async listAuditReports(options?: CallOptions): Promise<Result<"listAuditReports">> {
    return await perform(this.calls, { method: "GET", path: `/v1/audit/reports`, identity: "itself", shape: "list" }, options);
  }

  /**
   * Start an audit. Requires the scope `audit:run`. Starts a job that audits what was added since the node's last report, and
   * writes a new one. That report has `incremental`, and its `builds_on` names the previous passed report of this route. Poll the
   * `Location` for progress. Returns 503 if the node has too little disk space. The `Idempotency-Key` becomes the job's id.
   * Repeating the key in any data centre returns the same job, as long as the job's node is reachable and still has it.
   * `POST /v1/audit/reports`
   */
  async runAudit(options?: CallOptions): Promise<Written<Result<"runAudit">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/audit/reports`, identity: "header", shape: "resource", accepts202: true, body: {} }, options);
  }

  /**
   * Get an audit report or job. Requires the scope `audit:read`. `Accept` selects the format of the report: JSON
   * (`docs/audit-report.schema.json`), CSV or HTML. A report's id is the SHA-256 of its JSON. If the data centre that created it
   * has a signing key, `Report-Signature` contains the signature of the id in hexadecimal. `docs/reference/proof-formats.md`
   * defines the signed bytes. You get 503 if no reachable node has the report but an unreachable node might.
   * `GET /v1/audit/reports/{report_id}`
   */
  async readAuditReport(reportId: string, options?: CallOptions): Promise<Result<"readAuditReport">> {
    return await perform(this.calls, { method: "GET", path: `/v1/audit/reports/${segment(reportId)}`, identity: "itself", shape: "object" }, options);
  }

  /**
   * Get the last entry of each journal. Requires the scope `audit:read`. Returns the index of the last entry that each shard has
   * applied, so that you need to read only the journals that have grown. A replica may be behind. A shard that does not respond
   * within a second is left out.
   * `GET /v1/audit/journal`
   */
  async readJournalEnds(options?: CallOptions): Promise<Result<"readJournalEnds">> {
    return await perform(this.calls, { method: "GET", path: `/v1/audit/journal`, identity: "itself", shape: "list" }, options);
  }

  /**
   * Read a shard's raw journal. Requires the scope `audit:read`. Returns a binary page (`docs/internals/formats.md#audit-pages`).
   * It contains journal entries as they are hashed, the effect of each according to this data centre, and the digests at the last
   * applied index. `ledgerctl audit run` uses these pages to recompute the totals.
   * `GET /v1/audit/journal/{shard}`
   */
  async readAuditJournal(shard: number, query: Query<"readAuditJournal"> = {}, options?: CallOptions): Promise<Buffer> {
    return await perform(this.calls, { method: "GET", path: `/v1/audit/journal/${segment(shard)}`, identity: "itself", shape: "any", binary: true, query }, options);
  }

  /**
   * Read a shard's raw accounts. Requires the scope `audit:read`. Returns a binary page
   * (`docs/internals/formats.md#audit-pages`). It contains the shard's accounts of all ledgers, including clearing accounts,
   * sorted by ledger key. All accounts are as of the journal index given in the page.
   * `GET /v1/audit/accounts/{shard}`
   */
  async readAuditAccounts(shard: number, query: Query<"readAuditAccounts"> = {}, options?: CallOptions): Promise<Buffer> {
    return await perform(this.calls, { method: "GET", path: `/v1/audit/accounts/${segment(shard)}`, identity: "itself", shape: "any", binary: true, query }, options);
  }

  /**
   * List or verify a shard's archived segments. Requires the scope `audit:read`. Lists the objects of the archive that the shard
   * uses, oldest first. `ledgerctl archive verify` calls this.
   * `GET /v1/audit/archive/{shard}`
   */
  async readArchiveSegments(shard: number, query: Query<"readArchiveSegments"> = {}, options?: CallOptions): Promise<Result<"readArchiveSegments">> {
    return await perform(this.calls, { method: "GET", path: `/v1/audit/archive/${segment(shard)}`, identity: "itself", shape: "object", query }, options);
  }

  /**
   * Read a shard's raw class sums. Requires the scope `audit:read`. Returns a binary page
   * (`docs/internals/formats.md#audit-pages`). It contains this data centre's sums for each class of a ledger's chart, as of the
   * journal index given in the page. The auditor compares them with its own.
   * `GET /v1/audit/class-sums/{shard}`
   */
  async readAuditClassSums(shard: number, query: Query<"readAuditClassSums">, options?: CallOptions): Promise<Buffer> {
    return await perform(this.calls, { method: "GET", path: `/v1/audit/class-sums/${segment(shard)}`, identity: "itself", shape: "any", binary: true, query }, options);
  }

  /**
   * List a replica's indexes. Requires the scope `audit:read`. Returns a binary page (`docs/internals/formats.md#index-probes`).
   * The replica first posts all transfers that were acknowledged before the request.
   * `GET /v1/audit/indexes/{shard}`
   */
  async readAuditIndexes(shard: number, query: Query<"readAuditIndexes"> = {}, options?: CallOptions): Promise<Buffer> {
    return await perform(this.calls, { method: "GET", path: `/v1/audit/indexes/${segment(shard)}`, identity: "itself", shape: "any", binary: true, query }, options);
  }

  /**
   * Read checksums of a replica's index. Requires the scope `audit:read`. The body names up to 1,000 ranges of an index
   * (`docs/internals/formats.md#index-probes`). The auditor compares the checksums with its own. Nothing is changed.
   * `POST /v1/audit/indexes/{shard}`
   */
  async probeAuditIndex(shard: number, file: Uint8Array, query: Query<"probeAuditIndex"> = {}, options?: CallOptions): Promise<Buffer> {
    return await perform(this.calls, { method: "POST", path: `/v1/audit/indexes/${segment(shard)}`, identity: "itself", shape: "any", reads: true, binary: true, upload: file, query }, options);
  }

  /**
   * Rebuild a replica's index. Requires the scope `cluster:write`. The replica discards the index, and builds it again in the
   * background. It copies the index `transfers` from another replica, together with the shard's state. Returns 404 if the replica
   * has no such index.
   * `POST /v1/cluster/shards/{shard}/reindex`
   */
  async rebuildIndex(shard: number, body: Body<"rebuildIndex">, options?: CallOptions): Promise<Written<Result<"rebuildIndex">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/cluster/shards/${segment(shard)}/reindex`, identity: "none", shape: "object", body }, options);
  }

  /**
   * Start an audit from the first entry. Requires the scope `audit:run`. Works like `POST /v1/audit/reports`, but builds on no
   * earlier report, and checks all of every index.
   * `POST /v1/audit/full-reports`
   */
  async runFullAudit(options?: CallOptions): Promise<Written<Result<"runFullAudit">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/audit/full-reports`, identity: "header", shape: "resource", accepts202: true, body: {} }, options);
  }

  /**
   * Get the signed tree heads. Requires the scope `audit:read`. Each shard has a Merkle tree (RFC 9162) of the transfers that
   * debit its accounts. If you save a tree head, you can later get a proof that nothing before it has changed.
   * `docs/reference/proof-formats.md` defines the exact bytes.
   * `GET /v1/audit/tree-heads`
   */
  async readTreeHeads(query: Query<"readTreeHeads"> = {}, options?: CallOptions): Promise<Result<"readTreeHeads">> {
    return await perform(this.calls, { method: "GET", path: `/v1/audit/tree-heads`, identity: "itself", shape: "list", query }, options);
  }

  /**
   * Get a consistency proof. Requires the scope `audit:read`. Proves that the tree has only grown: the tree of size `to` starts
   * with the same transfers as the tree of size `from`.
   * `GET /v1/audit/tree-heads/consistency`
   */
  async readTreeConsistency(query: Query<"readTreeConsistency">, options?: CallOptions): Promise<Result<"readTreeConsistency">> {
    return await perform(this.calls, { method: "GET", path: `/v1/audit/tree-heads/consistency`, identity: "itself", shape: "object", query }, options);
  }

  /**
   * Get an inclusion proof for a transfer. Requires the scope `audit:read`. A proof is available as soon as the transfer is
   * acknowledged. `ledgerctl audit proof verify` checks it offline. A hold posts nothing, so request the proof for its capture.
   * `GET /v1/audit/proofs/transfers/{ledger}/{transfer_id}`
   */
  async readTransferProof(ledger: string, transferId: string, options?: CallOptions): Promise<Result<"readTransferProof">> {
    return await perform(this.calls, { method: "GET", path: `/v1/audit/proofs/transfers/${segment(ledger)}/${segment(transferId)}`, identity: "itself", shape: "object" }, options);
  }

  /**
   * Get the cluster status. Requires the scope `cluster:read`. Returns the cluster as the responding node sees it.
   * `GET /v1/cluster`
   */
  async readCluster(options?: CallOptions): Promise<Result<"readCluster">> {
    return await perform(this.calls, { method: "GET", path: `/v1/cluster`, identity: "itself", shape: "object" }, options);
  }

  /**
   * List nodes. Requires the scope `cluster:read`. Removed nodes are not listed.
   * `GET /v1/cluster/nodes`
   */
  async listNodes(options?: CallOptions): Promise<Result<"listNodes">> {
    return await perform(this.calls, { method: "GET", path: `/v1/cluster/nodes`, identity: "itself", shape: "list" }, options);
  }

  /**
   * Add or update a node. Requires the scope `cluster:write`.
   * `PUT /v1/cluster/nodes/{node_id}`
   */
  async putNode(nodeId: string, body: Body<"putNode"> = {}, options?: CallOptions): Promise<Written<Result<"putNode">>> {
    return await perform(this.calls, { method: "PUT", path: `/v1/cluster/nodes/${segment(nodeId)}`, identity: "request", shape: "object", body }, options);
  }

  /**
   * Replace a node that lost its disk. Requires the scope `cluster:write`. Gives the node a new number, under which it copies its
   * data from the other nodes. The old number is never reused. A retry with the same `request` or `Idempotency-Key` does not
   * assign another number.
   * `POST /v1/cluster/nodes/{node_id}/replace`
   */
  async replaceNode(nodeId: string, body: Body<"replaceNode"> = {}, options?: CallOptions): Promise<Written<Result<"replaceNode">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/cluster/nodes/${segment(nodeId)}/replace`, identity: "request", shape: "object", body }, options);
  }

  /**
   * Declare that a node's disk is current. Requires the scope `cluster:write`. Use this if a node's machine has restarted while
   * another node is permanently lost. The cluster then cannot tell whether the disk was restored from an older copy. If it was,
   * confirmed payments can be lost. Send the request to the node itself. It returns 409 if the disk is known to be an older copy.
   * `POST /v1/cluster/nodes/{node_id}/trust-disk`
   */
  async trustDisk(nodeId: string, options?: CallOptions): Promise<Written<Result<"trustDisk">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/cluster/nodes/${segment(nodeId)}/trust-disk`, identity: "none", shape: "object", body: {} }, options);
  }

  /**
   * Accept a step of a node's clock. Requires the scope `cluster:write`. A node does not follow a forward clock step of more than
   * 500 ms unless another node confirms the new time. Use this request if the new time is right and no node can confirm it. The
   * ledger's time cannot be set back afterwards: holds expire and scheduled transfers are paid up to the new time. Send the
   * request to the node itself. Any other node returns 409. Nodes whose clocks show the same time then follow too.
   * `POST /v1/cluster/nodes/{node_id}/accept-clock`
   */
  async acceptClock(nodeId: string, options?: CallOptions): Promise<Written<Result<"acceptClock">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/cluster/nodes/${segment(nodeId)}/accept-clock`, identity: "none", shape: "object", body: {} }, options);
  }

  /**
   * Replace a damaged object of the archive. Requires the scope `cluster:write`. If the segment's object can be read, nothing
   * changes. Otherwise a node in another data centre checks the new object against the journal's hash chain, and the shard
   * records it. `ledgerctl archive repair` calls this. It is safe to repeat.
   * `PUT /v1/cluster/archive/{shard}`
   */
  async repairArchiveSegment(shard: number, body: Body<"repairArchiveSegment">, options?: CallOptions): Promise<Written<Result<"repairArchiveSegment">>> {
    return await perform(this.calls, { method: "PUT", path: `/v1/cluster/archive/${segment(shard)}`, identity: "itself", shape: "object", body }, options);
  }

  /**
   * Finish an upgrade. Requires the scope `cluster:write`. Raises the format level, which determines what nodes store and send.
   * Afterwards, no node can be rolled back to a release that lacks this level. Returns 409 if a node runs such a release, or has
   * been silent for a minute and is not listed in `without`. Repeating the request changes nothing.
   * `PUT /v1/cluster/format-level`
   */
  async setFormatLevel(body: Body<"setFormatLevel">, options?: CallOptions): Promise<Written<Result<"setFormatLevel">>> {
    return await perform(this.calls, { method: "PUT", path: `/v1/cluster/format-level`, identity: "request", shape: "object", body }, options);
  }

  /**
   * Pin or unpin a shard. Requires the scope `cluster:write`. A pin selects the node that holds the shard within its data centre.
   * It applies while that node is active. Without a pin, the cluster chooses the node.
   * `PUT /v1/cluster/shards/{shard}`
   */
  async putShard(shard: number, body: Body<"putShard"> = {}, options?: CallOptions): Promise<Written<Result<"putShard">>> {
    return await perform(this.calls, { method: "PUT", path: `/v1/cluster/shards/${segment(shard)}`, identity: "request", shape: "object", body }, options);
  }

  /**
   * Get the load and a rebalance plan. Requires the scope `cluster:read`. Returns the load of each node and shard, and the moves
   * that would even it out. It changes nothing. Load is the number of commands in the last ten minutes. The request waits up to a
   * second for nodes that do not respond.
   * `GET /v1/cluster/rebalance`
   */
  async planRebalance(options?: CallOptions): Promise<Result<"planRebalance">> {
    return await perform(this.calls, { method: "GET", path: `/v1/cluster/rebalance`, identity: "itself", shape: "object" }, options);
  }

  /**
   * Start a rebalance. Requires the scope `cluster:write`. Queues the moves of a plan. The cluster makes them one at a time, and
   * `GET /v1/cluster` shows the progress. A move has no effect if an operator has pinned its shard in that data centre. After a
   * 503, the outcome is unknown. It is safe to repeat the request.
   * `POST /v1/cluster/rebalance`
   */
  async startRebalance(body: Body<"startRebalance">, options?: CallOptions): Promise<Written<Result<"startRebalance">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/cluster/rebalance`, identity: "request", shape: "object", body }, options);
  }

  /**
   * List API endpoints. Requires the scope `doors:read`, which every caller has. Every response has a `Doors-Version` header.
   * Fetch this list again when that number increases. A node that is about to stop also sends `Door-Closing: true`.
   * `GET /v1/endpoints`
   */
  async listEndpoints(options?: CallOptions): Promise<Result<"listEndpoints">> {
    return await perform(this.calls, { method: "GET", path: `/v1/endpoints`, identity: "itself", shape: "list" }, options);
  }

  /**
   * List cluster settings. Requires the scope `cluster:read`. `values` contains the values that were set explicitly. It excludes
   * a rollout in progress.
   * `GET /v1/cluster/settings`
   */
  async listSettings(options?: CallOptions): Promise<Result<"listSettings">> {
    return await perform(this.calls, { method: "GET", path: `/v1/cluster/settings`, identity: "itself", shape: "list" }, options);
  }

  /**
   * Change a setting. Requires the scope `cluster:write`. The value is rolled out in steps, and is rolled back if payments get
   * slower or fail more often. Only one rollout can run at a time (409). The special name `node.program` starts the canary check
   * of the next node in an upgrade. Its value names the new program.
   * `PUT /v1/cluster/settings/{setting_id}`
   */
  async putSetting(settingId: string, body: Body<"putSetting">, options?: CallOptions): Promise<Written<Result<"putSetting">>> {
    return await perform(this.calls, { method: "PUT", path: `/v1/cluster/settings/${segment(settingId)}`, identity: "request", shape: "object", body }, options);
  }

  /**
   * List setting changes. Requires the scope `cluster:read`. Returns the last 100 changes, newest first, each with its author and
   * outcome.
   * `GET /v1/cluster/changes`
   */
  async listChanges(options?: CallOptions): Promise<Result<"listChanges">> {
    return await perform(this.calls, { method: "GET", path: `/v1/cluster/changes`, identity: "itself", shape: "list" }, options);
  }

  /**
   * Roll back a setting change. Requires the scope `cluster:write`. Restores the previous value immediately, and records that as
   * a new change. Returns 409 if the setting has changed again since.
   * `POST /v1/cluster/changes/{change_id}/rollback`
   */
  async rollBackChange(changeId: string, body: Body<"rollBackChange"> = {}, options?: CallOptions): Promise<Written<Result<"rollBackChange">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/cluster/changes/${segment(changeId)}/rollback`, identity: "request", shape: "object", body }, options);
  }

  /**
   * Get the health of this node. Requires the scope `cluster:read`. Unlike the audit status, the response contains no amounts and
   * no accounts.
   * `GET /v1/cluster/status`
   */
  async readNodeStatus(options?: CallOptions): Promise<Result<"readNodeStatus">> {
    return await perform(this.calls, { method: "GET", path: `/v1/cluster/status`, identity: "itself", shape: "object" }, options);
  }

  /**
   * List this node's active alerts. Requires the scope `metrics:read`. `docs/operating/runbook.md` says what to do about each
   * alert.
   * `GET /v1/alerts`
   */
  async listAlerts(options?: CallOptions): Promise<Result<"listAlerts">> {
    return await perform(this.calls, { method: "GET", path: `/v1/alerts`, identity: "itself", shape: "list" }, options);
  }

  /**
   * Get this node's metrics history. Requires the scope `metrics:read`. Returns one entry per minute for up to a day, oldest
   * first. The history is lost when the node restarts.
   * `GET /v1/metrics/history`
   */
  async readMetricsHistory(options?: CallOptions): Promise<Result<"getMetricsHistory">> {
    return await perform(this.calls, { method: "GET", path: `/v1/metrics/history`, identity: "itself", shape: "list" }, options);
  }

  /**
   * List overdue transactions. Requires the scope `audit:read`. Returns transactions that have reserved money on this node's
   * shards and still have no outcome after their timeout. The list has at most 1,000, oldest first. A single-shard transaction
   * reserves nothing and is not listed. Its client can read it by id.
   * `GET /v1/audit/in-doubt`
   */
  async listInDoubt(options?: CallOptions): Promise<Result<"listInDoubt">> {
    return await perform(this.calls, { method: "GET", path: `/v1/audit/in-doubt`, identity: "itself", shape: "list" }, options);
  }

  /**
   * List chaos drills. Requires the scope `cluster:read`. Returns the last 32 drills, newest first.
   * `GET /v1/drills`
   */
  async listDrills(options?: CallOptions): Promise<Result<"listDrills">> {
    return await perform(this.calls, { method: "GET", path: `/v1/drills`, identity: "itself", shape: "list" }, options);
  }

  /**
   * Record the result of a chaos drill. Requires the scope `cluster:write`.
   * `POST /v1/drills`
   */
  async postDrill(body: Body<"postDrill">, options?: CallOptions): Promise<Written<Result<"postDrill">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/drills`, identity: "request", shape: "object", body }, options);
  }

  /**
   * List the status of backup writers. Requires the scope `cluster:read`. Returns what backup writers have reported to this node
   * since it started, for at most 16 writers.
   * `GET /v1/backups`
   */
  async listBackups(options?: CallOptions): Promise<Result<"listBackups">> {
    return await perform(this.calls, { method: "GET", path: `/v1/backups`, identity: "itself", shape: "list" }, options);
  }

  /**
   * Report the age of a backup to this node. Requires the scope `audit:run`.
   * `PUT /v1/backups/{backup_id}`
   */
  async putBackup(backupId: string, body: Body<"putBackup">, options?: CallOptions): Promise<Written<Result<"putBackup">>> {
    return await perform(this.calls, { method: "PUT", path: `/v1/backups/${segment(backupId)}`, identity: "itself", shape: "object", body }, options);
  }

  /**
   * Get your identity and permissions. Requires the scope `doors:read`, which every caller has.
   * `GET /v1/access/self`
   */
  async readSelf(options?: CallOptions): Promise<Result<"readSelf">> {
    return await perform(this.calls, { method: "GET", path: `/v1/access/self`, identity: "itself", shape: "object" }, options);
  }

  /**
   * Create a short-lived token. Requires the scope `doors:read`, which every caller has. Exchanges an API key or JWT for a token
   * that lasts some minutes and works in every data centre. The token stops working if the original credential does. It cannot
   * create tokens or keys (403). A node without a signing secret returns 409 `no_door_key`.
   * `POST /v1/access/tokens`
   */
  async createToken(body: Body<"makeShortToken"> = {}, options?: CallOptions): Promise<Written<Result<"makeShortToken">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/access/tokens`, identity: "none", shape: "object", body }, options);
  }

  /**
   * List API keys. Requires the scope `access:write`. Returns keys sorted by name, including revoked ones. You see a key only if
   * you have access to all of its ledgers. Keys in a node's configuration file are not listed.
   * `GET /v1/access/keys`
   */
  async listKeys(query: Query<"listKeys"> = {}, options?: CallOptions): Promise<Result<"listKeys">> {
    return await perform(this.calls, { method: "GET", path: `/v1/access/keys`, identity: "itself", shape: "list", query }, options);
  }

  /** Like `listKeys`, but yields the items of all pages. */
  iterKeys(query: Query<"listKeys"> = {}, options?: CallOptions): AsyncGenerator<Result<"listKeys">["data"][number]> {
    return iterate(this.calls, { method: "GET", path: `/v1/access/keys`, identity: "itself", shape: "list", query }, options);
  }

  /**
   * Create an API key. Requires the scope `access:write` and every permission that you give the key. To name a certificate, you
   * need access to all ledgers (403). You generate the secret yourself and send only its SHA-256. Every node accepts the key
   * within 2 s.
   * `POST /v1/access/keys`
   */
  async createKey(body: Body<"makeKey">, options?: CallOptions): Promise<Written<Result<"makeKey">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/access/keys`, identity: "none", shape: "object", body }, options);
  }

  /**
   * Get an API key. Requires the scope `access:write`. A key that covers ledgers you have no access to returns 404
   * `key_not_found`.
   * `GET /v1/access/keys/{key_id}`
   */
  async readKey(keyId: string, options?: CallOptions): Promise<Result<"readKey">> {
    return await perform(this.calls, { method: "GET", path: `/v1/access/keys/${segment(keyId)}`, identity: "itself", shape: "object" }, options);
  }

  /**
   * Revoke an API key. Requires the scope `access:write`. Revocation is permanent. Nodes reject the key and its tokens within 2
   * s, or within 10 s if they are cut off from the cluster. It is safe to repeat the request.
   * `DELETE /v1/access/keys/{key_id}`
   */
  async revokeKey(keyId: string, options?: CallOptions): Promise<Written<Result<"revokeKey">>> {
    return await perform(this.calls, { method: "DELETE", path: `/v1/access/keys/${segment(keyId)}`, identity: "itself", shape: "object" }, options);
  }

  /**
   * Rotate an API key. Requires the scope `access:write` and every permission that the key has (403). Gives the key a new secret
   * or certificate. The previous one stays valid for `overlap_seconds`, and any older one stops working immediately. If you send
   * the current secret or certificate, only the expiry times that you specify change. A revoked key returns 404 `key_not_found`.
   * If one of the key's ledgers has approval rules, you may get 409 `approval_needed`.
   * `POST /v1/access/keys/{key_id}/rotate`
   */
  async rotateKey(keyId: string, body: Body<"rotateKey"> = {}, options?: CallOptions): Promise<Written<Result<"rotateKey">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/access/keys/${segment(keyId)}/rotate`, identity: "none", shape: "object", body }, options);
  }

  /**
   * List JWT blocks. Requires the scope `access:write` on all ledgers.
   * `GET /v1/access/blocked-tokens`
   */
  async listBlockedTokens(query: Query<"listBlockedTokens"> = {}, options?: CallOptions): Promise<Result<"listBlockedTokens">> {
    return await perform(this.calls, { method: "GET", path: `/v1/access/blocked-tokens`, identity: "itself", shape: "list", query }, options);
  }

  /** Like `listBlockedTokens`, but yields the items of all pages. */
  iterBlockedTokens(query: Query<"listBlockedTokens"> = {}, options?: CallOptions): AsyncGenerator<Result<"listBlockedTokens">["data"][number]> {
    return iterate(this.calls, { method: "GET", path: `/v1/access/blocked-tokens`, identity: "itself", shape: "list", query }, options);
  }

  /**
   * Block JWTs by subject, client or token id. Requires the scope `access:write` on all ledgers. A block takes effect as quickly
   * as a key revocation. To change `until`, send the same claim again. A time in the past lifts the block. You get 409
   * `limit_reached` beyond 4,096 active blocks.
   * `POST /v1/access/blocked-tokens`
   */
  async blockTokens(body: Body<"blockTokens">, options?: CallOptions): Promise<Written<Result<"blockTokens">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/access/blocked-tokens`, identity: "none", shape: "object", body }, options);
  }

  /**
   * Read the access journal. Requires the scope `audit:read` on all ledgers. Shows who requested what and who was denied access,
   * newest first. An entry records that a request was accepted for processing, not its outcome.
   * `GET /v1/access/journal`
   */
  async listAccessJournal(query: Query<"listAccessJournal"> = {}, options?: CallOptions): Promise<Result<"listAccessJournal">> {
    return await perform(this.calls, { method: "GET", path: `/v1/access/journal`, identity: "itself", shape: "list", query }, options);
  }

  /** Like `listAccessJournal`, but yields the items of all pages. */
  iterAccessJournal(query: Query<"listAccessJournal"> = {}, options?: CallOptions): AsyncGenerator<Result<"listAccessJournal">["data"][number]> {
    return iterate(this.calls, { method: "GET", path: `/v1/access/journal`, identity: "itself", shape: "list", query }, options);
  }

  /**
   * Check liveness. Succeeds if the process responds. A supervisor can use it to decide on a restart.
   * `GET /livez`
   */
  async checkLive(options?: CallOptions): Promise<Result<"live">> {
    return await perform(this.calls, { method: "GET", path: `/livez`, identity: "itself", shape: "object" }, options);
  }

  /**
   * Check readiness. Tells a load balancer whether to send requests to this node. If the node is not ready, a 503 gives the
   * reason.
   * `GET /readyz`
   */
  async checkReady(options?: CallOptions): Promise<Result<"ready">> {
    return await perform(this.calls, { method: "GET", path: `/readyz`, identity: "itself", shape: "object" }, options);
  }

  /**
   * Get Prometheus metrics. Requires the scope `metrics:read`. `docs/reference/metrics.md` describes each metric.
   * `GET /metrics`
   */
  async readMetrics(options?: CallOptions): Promise<string> {
    return await perform(this.calls, { method: "GET", path: `/metrics`, identity: "itself", shape: "any" }, options);
  }

  /**
   * Get the OpenAPI document. Returns this document as JSON, for code generators and proxies.
   * `GET /openapi.json`
   */
  async readOpenApi(options?: CallOptions): Promise<Result<"contract">> {
    return await perform(this.calls, { method: "GET", path: `/openapi.json`, identity: "itself", shape: "object" }, options);
  }

  /**
   * Get the API reference. Returns this document as one self-contained HTML page without scripts.
   * `GET /docs`
   */
  async readApiReference(options?: CallOptions): Promise<string> {
    return await perform(this.calls, { method: "GET", path: `/docs`, identity: "itself", shape: "any" }, options);
  }

  /**
   * Get the console or a welcome page. Returns the web console if `Accept` includes `text/html`. Otherwise returns plain text
   * with the data centre's name and links to more information. This is also the redirect URI of single sign-on, so a query that
   * has `state` can have any other parameters.
   * `GET /`
   */
  async readFrontPage(options?: CallOptions): Promise<string> {
    return await perform(this.calls, { method: "GET", path: `/`, identity: "itself", shape: "any" }, options);
  }

  /**
   * Get a console file. The name changes whenever the content does, so you can cache the file indefinitely. It is compressed if
   * `Accept-Encoding` includes `gzip`.
   * `GET /assets/{asset_id}`
   */
  async readConsoleAsset(assetId: string, options?: CallOptions): Promise<string> {
    return await perform(this.calls, { method: "GET", path: `/assets/${segment(assetId)}`, identity: "itself", shape: "any" }, options);
  }
}

/** Methods for the routes of a ledger. */
export abstract class LedgerOperations {
  protected constructor(protected readonly calls: Calls, readonly name: string) {}

  /**
   * Get a ledger. Requires the scope `ledgers:read`, `access:write`, or any scope that writes to a ledger.
   * `GET /v1/ledgers/{ledger}`
   */
  async readLedger(options?: CallOptions): Promise<Result<"readLedger">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}`, identity: "itself", shape: "resource", work: 2 }, options);
  }

  /**
   * Update a ledger's calendar and search rules. Requires the scope `ledgers:write`. Omitted fields keep their values. The
   * request returns when every shard has the change. After a 202, repeat it.
   * `PATCH /v1/ledgers/{ledger}`
   */
  async changeLedger(body: Body<"changeLedger"> = {}, options?: CallOptions): Promise<Written<Result<"changeLedger">>> {
    return await perform(this.calls, { method: "PATCH", path: `/v1/ledgers/${segment(this.name)}`, identity: "itself", shape: "resource", work: 3, body }, options);
  }

  /**
   * Delete a ledger. Requires the scope `cluster:write` for all ledgers. The ledger must be `suspended`. Afterwards its routes
   * return 410 `ledger_deleted`, its webhooks end, and API keys for only this ledger are revoked. For 30 days, you can undo the
   * deletion by setting the status. Then the keys of its personal data are destroyed. Its entries stay in journals, archives and
   * backups, and its id cannot be used again.
   * `DELETE /v1/ledgers/{ledger}`
   */
  async deleteLedger(query: Query<"deleteLedger"> = {}, options?: CallOptions): Promise<Written<Result<"deleteLedger">>> {
    return await perform(this.calls, { method: "DELETE", path: `/v1/ledgers/${segment(this.name)}`, identity: "itself", shape: "object", work: 3, query }, options);
  }

  /**
   * Get the status of a ledger. Requires the scope `cluster:read` for all ledgers. It also works for a deleted ledger.
   * `GET /v1/ledgers/{ledger}/status`
   */
  async readLedgerStatus(options?: CallOptions): Promise<Result<"readLedgerStatus">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/status`, identity: "itself", shape: "object" }, options);
  }

  /**
   * Suspend or resume a ledger, or undo its deletion. Requires the scope `cluster:write` for all ledgers. A suspended ledger
   * rejects writes with 403 `ledger_suspended`, also those of other ledgers that have a leg in it, and pays no scheduled
   * transfer. Reads, exports, webhooks, erasure and the cancellation of an id continue, and holds expire.
   * `PUT /v1/ledgers/{ledger}/status`
   */
  async setLedgerStatus(body: Body<"setLedgerStatus">, options?: CallOptions): Promise<Written<Result<"setLedgerStatus">>> {
    return await perform(this.calls, { method: "PUT", path: `/v1/ledgers/${segment(this.name)}/status`, identity: "itself", shape: "object", body }, options);
  }

  /**
   * List accounts. Requires the scope `accounts:read`. Accounts are sorted by id. The cursor remembers the filter. With
   * `metadata` or `subject`, the request is a search: results come newest first, and a page can be empty even if `has_more` is
   * true.
   * `GET /v1/ledgers/{ledger}/accounts`
   */
  async listAccounts(query: Query<"listAccounts"> & Record<`metadata.${string}`, string> = {}, options?: CallOptions): Promise<Result<"listAccounts">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/accounts`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /** Like `listAccounts`, but yields the items of all pages. */
  iterAccounts(query: Query<"listAccounts"> & Record<`metadata.${string}`, string> = {}, options?: CallOptions): AsyncGenerator<Result<"listAccounts">["data"][number]> {
    return iterate(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/accounts`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /**
   * Update, freeze or close an account. Requires the scope `accounts:correct`. The body is a merge patch (RFC 7396): omitted
   * fields keep their values, `metadata` is merged field by field, and null removes a field. The request returns when the change
   * is in effect.
   * `PATCH /v1/ledgers/{ledger}/accounts/{account_id}`
   */
  async changeAccount(accountId: string, body: Body<"changeAccount"> = {}, options?: CallOptions): Promise<Written<Result<"changeAccount">>> {
    return await perform(this.calls, { method: "PATCH", path: `/v1/ledgers/${segment(this.name)}/accounts/${segment(accountId)}`, identity: "itself", shape: "resource", work: 1, body }, options);
  }

  /**
   * Get a current or historical balance. Requires the scope `accounts:read`. With `at`, returns the posted totals at that time.
   * No later transfer can change them. Historical pending amounts are not stored. A `local` read can return the balances of an
   * earlier time, which it gives in `at`.
   * `GET /v1/ledgers/{ledger}/accounts/{account_id}/balance`
   */
  async readBalance(accountId: string, query: Query<"readBalance"> = {}, options?: CallOptions): Promise<Result<"readBalance">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/accounts/${segment(accountId)}/balance`, identity: "itself", shape: "object", work: 2, query }, options);
  }

  /**
   * Get an account statement. Requires the scope `accounts:read`. Lines are sorted by `committed_at`, then by order of execution.
   * `order` sets the direction. `from` and `until` filter by commit time and are inclusive. A strong read includes every transfer
   * that was acknowledged before it.
   * `GET /v1/ledgers/{ledger}/accounts/{account_id}/postings`
   */
  async listPostings(accountId: string, query: Query<"listPostings"> = {}, options?: CallOptions): Promise<Result<"listPostings">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/accounts/${segment(accountId)}/postings`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /** Like `listPostings`, but yields the items of all pages. */
  iterPostings(accountId: string, query: Query<"listPostings"> = {}, options?: CallOptions): AsyncGenerator<Result<"listPostings">["data"][number]> {
    return iterate(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/accounts/${segment(accountId)}/postings`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /**
   * Get an account's totals by code. Requires the scope `accounts:read`. Sums the lines of the account's statement on a range of
   * business days, with a row for each `code`. The default range is all days. Rows are sorted by code, and a page has at most
   * 100. All pages are of one moment.
   * `GET /v1/ledgers/{ledger}/accounts/{account_id}/totals`
   */
  async listAccountTotals(accountId: string, query: Query<"listAccountTotals"> = {}, options?: CallOptions): Promise<Result<"listAccountTotals">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/accounts/${segment(accountId)}/totals`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /** Like `listAccountTotals`, but yields the items of all pages. */
  iterAccountTotals(accountId: string, query: Query<"listAccountTotals"> = {}, options?: CallOptions): AsyncGenerator<Result<"listAccountTotals">["data"][number]> {
    return iterate(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/accounts/${segment(accountId)}/totals`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /**
   * List an account's open holds. Requires the scopes `accounts:read` and `transfers:read`. Each page shows the holds and the
   * balances at one instant. Different pages show different instants. `consistency=local` is treated as `snapshot`.
   * `GET /v1/ledgers/{ledger}/accounts/{account_id}/holds`
   */
  async listHolds(accountId: string, query: Query<"listHolds"> = {}, options?: CallOptions): Promise<Result<"listHolds">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/accounts/${segment(accountId)}/holds`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /** Like `listHolds`, but yields the items of all pages. */
  iterHolds(accountId: string, query: Query<"listHolds"> = {}, options?: CallOptions): AsyncGenerator<Result<"listHolds">["data"][number]> {
    return iterate(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/accounts/${segment(accountId)}/holds`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /**
   * List or stream events. Requires the scope `events:read`. The feed contains every committed transaction once. Events of one
   * shard are in journal order. Events of different shards are roughly in commit order. An event appears when its shard has
   * finished the transaction, a few milliseconds after the client got its response.
   * `GET /v1/ledgers/{ledger}/events`
   */
  async listEvents(query: Query<"listEvents"> = {}, options?: CallOptions): Promise<Result<"listEvents">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/events`, identity: "itself", shape: "list", work: 2, query }, options);
  }

  /**
   * Get the trial balance. Requires the scope `accounts:read`. Sums all accounts of the ledger in one snapshot across all shards.
   * The snapshot is taken at `at`. By default, it includes everything that was acknowledged before the request. Debits equal
   * credits, except for transfers to and from other ledgers.
   * `GET /v1/ledgers/{ledger}/trial-balance`
   */
  async readTrialBalance(query: Query<"readTrialBalance"> = {}, options?: CallOptions): Promise<Result<"readTrialBalance">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/trial-balance`, identity: "itself", shape: "list", query }, options);
  }

  /**
   * List the accounts of a trial balance. Requires the scope `accounts:read`. Returns the rows that make up the trial balance at
   * the same `at`, sorted by id. The cursor remembers the time and the filter. Accounts created after that time are skipped, so a
   * page can be short or empty even if `has_more` is true.
   * `GET /v1/ledgers/{ledger}/trial-balance/accounts`
   */
  async listTrialBalanceAccounts(query: Query<"listTrialBalanceAccounts"> = {}, options?: CallOptions): Promise<Result<"listTrialBalanceAccounts">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/trial-balance/accounts`, identity: "itself", shape: "list", query }, options);
  }

  /** Like `listTrialBalanceAccounts`, but yields the items of all pages. */
  iterTrialBalanceAccounts(query: Query<"listTrialBalanceAccounts"> = {}, options?: CallOptions): AsyncGenerator<Result<"listTrialBalanceAccounts">["data"][number]> {
    return iterate(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/trial-balance/accounts`, identity: "itself", shape: "list", query }, options);
  }

  /**
   * Sum a group of accounts. Requires the scope `accounts:read`. Returns totals for each asset, from one snapshot across all
   * shards. The response's `at` is the time of that snapshot. By default, it includes everything that was acknowledged before the
   * request.
   * `GET /v1/ledgers/{ledger}/balances`
   */
  async readBalances(query: Query<"readBalances"> = {}, options?: CallOptions): Promise<Result<"readBalances">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/balances`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /** Like `readBalances`, but yields the items of all pages. */
  iterBalances(query: Query<"readBalances"> = {}, options?: CallOptions): AsyncGenerator<Result<"readBalances">["data"][number]> {
    return iterate(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/balances`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /**
   * List the accounts that have not cleared. Requires the scope `accounts:read`. Lists the accounts of classes with
   * `clears_within_hours` whose posted balance is not zero, sorted by id. A page can be short or empty even if `has_more` is
   * true.
   * `GET /v1/ledgers/{ledger}/uncleared-accounts`
   */
  async listUnclearedAccounts(query: Query<"listUnclearedAccounts"> = {}, options?: CallOptions): Promise<Result<"listUnclearedAccounts">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/uncleared-accounts`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /** Like `listUnclearedAccounts`, but yields the items of all pages. */
  iterUnclearedAccounts(query: Query<"listUnclearedAccounts"> = {}, options?: CallOptions): AsyncGenerator<Result<"listUnclearedAccounts">["data"][number]> {
    return iterate(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/uncleared-accounts`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /**
   * Get the balance sheet. Requires the scope `accounts:read`. Shows the posted balances at the end of a business day, by the
   * classes of the current chart. The default is today. `assets` equals `liabilities` + `equity` + `unclassified` +
   * `other_ledgers`. Returns 404 `chart_not_found` if the ledger has no classes.
   * `GET /v1/ledgers/{ledger}/reports/balance-sheet`
   */
  async readBalanceSheet(query: Omit<Query<"readBalanceSheet">, "format"> = {}, options?: CallOptions): Promise<Result<"readBalanceSheet">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/reports/balance-sheet`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /**
   * Get the income statement. Requires the scope `accounts:read`. Shows the revenue and the expenses that were posted on a range
   * of business days, by the classes of the current chart. The default range is from the beginning through today. Returns 404
   * `chart_not_found` if the ledger has no classes. Transfers with the chart's `closing_code` are left out, and so are their
   * captures and refunds.
   * `GET /v1/ledgers/{ledger}/reports/income-statement`
   */
  async readIncomeStatement(query: Omit<Query<"readIncomeStatement">, "format"> = {}, options?: CallOptions): Promise<Result<"readIncomeStatement">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/reports/income-statement`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /**
   * List closed periods, newest first. Requires the scope `ledgers:read`.
   * `GET /v1/ledgers/{ledger}/periods`
   */
  async listPeriods(query: Query<"listPeriods"> = {}, options?: CallOptions): Promise<Result<"listPeriods">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/periods`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /** Like `listPeriods`, but yields the items of all pages. */
  iterPeriods(query: Query<"listPeriods"> = {}, options?: CallOptions): AsyncGenerator<Result<"listPeriods">["data"][number]> {
    return iterate(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/periods`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /**
   * Close a period. Requires the scope `periods:close`. Permanently closes all days up to and including `through`. Transfers
   * dated on those days are then declined with 422 `period_closed`. Transfers without a date are not affected.
   * `POST /v1/ledgers/{ledger}/periods`
   */
  async closePeriod(body: Body<"closePeriod">, options?: CallOptions): Promise<Written<Result<"closePeriod">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/ledgers/${segment(this.name)}/periods`, identity: "header", shape: "object", accepts202: true, work: 3, body }, options);
  }

  /**
   * Get a period and its signature. Requires the scope `ledgers:read`. Returns 404 `period_not_found` if no period ends on that
   * day.
   * `GET /v1/ledgers/{ledger}/periods/{period_id}`
   */
  async readPeriod(periodId: string, options?: CallOptions): Promise<Result<"readPeriod">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/periods/${segment(periodId)}`, identity: "itself", shape: "object", work: 3 }, options);
  }

  /**
   * Get the report of a closed period. Requires the scope `accounts:read`. Every data centre always returns the same bytes. Their
   * SHA-256 is the period's `report_sha256`.
   * `GET /v1/ledgers/{ledger}/periods/{period_id}/report`
   */
  async readPeriodReport(periodId: string, options?: CallOptions): Promise<Result<"readPeriodReport">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/periods/${segment(periodId)}/report`, identity: "itself", shape: "object" }, options);
  }

  /**
   * Get an account's personal data. Requires the scope `personal:read`. Returns the data decrypted. All other responses, events
   * and exports contain it only in encrypted form.
   * `GET /v1/ledgers/{ledger}/accounts/{account_id}/personal`
   */
  async readAccountPersonal(accountId: string, options?: CallOptions): Promise<Result<"readAccountPersonal">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/accounts/${segment(accountId)}/personal`, identity: "itself", shape: "resource", work: 3 }, options);
  }

  /**
   * Get a transfer's personal data. Requires the scope `personal:read`. Returns the data decrypted. All other responses, events
   * and exports contain it only in encrypted form.
   * `GET /v1/ledgers/{ledger}/transfers/{transfer_id}/personal`
   */
  async readTransferPersonal(transferId: string, options?: CallOptions): Promise<Result<"readTransferPersonal">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/transfers/${segment(transferId)}/personal`, identity: "itself", shape: "resource", work: 3 }, options);
  }

  /**
   * Get the status of a data subject's key. Requires the scope `personal:read`. Returns 404 `subject_not_found` if the subject
   * has never had a key.
   * `GET /v1/ledgers/{ledger}/subjects/{subject_id}/key`
   */
  async readSubjectKey(subjectId: string, options?: CallOptions): Promise<Result<"readSubjectKey">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/subjects/${segment(subjectId)}/key`, identity: "itself", shape: "object", work: 3 }, options);
  }

  /**
   * Erase a subject's personal data. Requires the scope `personal:forget`. Permanently destroys the subject's encryption key, so
   * that nobody can decrypt the data. Amounts, digests and proofs are unchanged. Returns 202 until every node has confirmed that
   * its copy of the key is gone, and then 200. New personal data for the subject is rejected with 410 `subject_forgotten`.
   * `DELETE /v1/ledgers/{ledger}/subjects/{subject_id}/key`
   */
  async eraseSubject(subjectId: string, options?: CallOptions): Promise<Written<Result<"forgetSubject">>> {
    return await perform(this.calls, { method: "DELETE", path: `/v1/ledgers/${segment(this.name)}/subjects/${segment(subjectId)}/key`, identity: "itself", shape: "object", accepts202: true, work: 3 }, options);
  }

  /**
   * Export a ledger or an account. Requires the scope `audit:read`. The export is streamed and can have any size. It is a
   * snapshot at `until`, or by default at a time that includes everything acknowledged before the request. The
   * `Consistency-Token` identifies that time. If the export fails partway, the server closes the connection before the end of the
   * body.
   * `GET /v1/ledgers/{ledger}/export`
   */
  async export(write: Sink, query: Query<"exportBooks">, options?: CallOptions): Promise<void> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/export`, identity: "itself", shape: "any", sink: write, query }, options);
  }

  /**
   * List or search transfers. Requires the scope `transfers:read`. Results must match all filters. To read everything that is
   * committed, use `/events`.
   * `GET /v1/ledgers/{ledger}/transfers`
   */
  async listTransfers(query: Query<"listTransfers"> & Record<`metadata.${string}`, string> & Record<`annotations.${string}`, string> = {}, options?: CallOptions): Promise<Result<"listTransfers">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/transfers`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /** Like `listTransfers`, but yields the items of all pages. */
  iterTransfers(query: Query<"listTransfers"> & Record<`metadata.${string}`, string> & Record<`annotations.${string}`, string> = {}, options?: CallOptions): AsyncGenerator<Result<"listTransfers">["data"][number]> {
    return iterate(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/transfers`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /**
   * Capture a hold. Requires the scope `transfers:post`. Moves the held money and returns the capture, which is a new transfer.
   * Without a body, it captures everything that is held. With `amount`, it captures that amount and releases the rest. To keep
   * the rest on hold, set `final` to false. You must then send an `id` or `Idempotency-Key`, so that a retry cannot capture
   * twice.
   * `POST /v1/ledgers/{ledger}/transfers/{transfer_id}/capture`
   */
  async captureHold(transferId: string, body: Body<"captureHold"> = {}, options?: CallOptions): Promise<Written<Result<"captureHold">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/ledgers/${segment(this.name)}/transfers/${segment(transferId)}/capture`, identity: "id", shape: "resource", work: 0, body }, options);
  }

  /**
   * Refund a transfer. Requires the scope `transfers:correct`. By default, moves the whole amount from the credit account back to
   * the debit account. The usual rules for transfers apply. Repeating the request returns 200. A different request for a full
   * refund returns 409 `already_reversed`. You can refund only posted transfers (422 `not_posted`). To undo a hold, void it, or
   * refund its capture.
   * `POST /v1/ledgers/{ledger}/transfers/{transfer_id}/refund`
   */
  async refundTransfer(transferId: string, body: Body<"refundTransfer"> = {}, options?: CallOptions): Promise<Written<Result<"refundTransfer">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/ledgers/${segment(this.name)}/transfers/${segment(transferId)}/refund`, identity: "id", shape: "resource", work: 1, body }, options);
  }

  /**
   * List or search transactions. Requires the scope `transfers:read`. Takes the filters of `GET /transfers`, and returns each
   * transaction that has a matching transfer once, with its totals. `limit` counts the matching transfers, so a page can be
   * shorter. A transaction that another ledger owns has no totals, and shows only the legs that touch this ledger.
   * `GET /v1/ledgers/{ledger}/transactions`
   */
  async listTransactions(query: Query<"listTransactions"> & Record<`metadata.${string}`, string> & Record<`annotations.${string}`, string> = {}, options?: CallOptions): Promise<Result<"listTransactions">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/transactions`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /** Like `listTransactions`, but yields the items of all pages. */
  iterTransactions(query: Query<"listTransactions"> & Record<`metadata.${string}`, string> & Record<`annotations.${string}`, string> = {}, options?: CallOptions): AsyncGenerator<Result<"listTransactions">["data"][number]> {
    return iterate(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/transactions`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /**
   * Get a transaction's annotations. Requires the scope `transfers:read`. Annotations are your own fields that, unlike
   * `metadata`, can change after the booking. A transaction that was never annotated has an empty object and version 0. An id
   * that is unknown, declined or cancelled returns 404.
   * `GET /v1/ledgers/{ledger}/transactions/{transaction_id}/annotations`
   */
  async readAnnotations(transactionId: string, options?: CallOptions): Promise<Result<"readAnnotations">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/transactions/${segment(transactionId)}/annotations`, identity: "itself", shape: "object", work: 2 }, options);
  }

  /**
   * Change a transaction's annotations. Requires the scope `transfers:annotate`. The body is a merge patch (RFC 7396): omitted
   * fields keep their values, and null removes a field. Each change is recorded in the journal with its author, and emits an
   * `annotated` event. It is allowed in a closed period. It changes no balance, report, `metadata` or proof. Earlier values stay
   * in the journal unencrypted, so do not put personal data here.
   * `PATCH /v1/ledgers/{ledger}/transactions/{transaction_id}/annotations`
   */
  async changeAnnotations(transactionId: string, body: Body<"changeAnnotations">, options?: CallOptions): Promise<Written<Result<"changeAnnotations">>> {
    return await perform(this.calls, { method: "PATCH", path: `/v1/ledgers/${segment(this.name)}/transactions/${segment(transactionId)}/annotations`, identity: "itself", shape: "object", work: 3, body }, options);
  }

  /**
   * Reconcile a statement file in one ledger. Requires the scope `audit:run`. Works like `POST /v1/audit/statements`. A key that
   * is limited to this ledger can use it.
   * `POST /v1/ledgers/{ledger}/audit/statements`
   */
  async reconcileLedgerFile(file: Uint8Array, query: Query<"reconcileLedgerFile">, options?: CallOptions): Promise<Written<Result<"reconcileLedgerFile">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/ledgers/${segment(this.name)}/audit/statements`, identity: "header", shape: "resource", accepts202: true, upload: file, query }, options);
  }

  /**
   * List an account's reconciliations. Requires the scope `audit:read`. Returns the statements of the account's register. The
   * first is the newest upload, whose result has all open items.
   * `GET /v1/ledgers/{ledger}/audit/reconciliations`
   */
  async listAccountReconciliations(query: Query<"listAccountReconciliations">, options?: CallOptions): Promise<Result<"listAccountReconciliations">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/audit/reconciliations`, identity: "itself", shape: "list", query }, options);
  }

  /** Like `listAccountReconciliations`, but yields the items of all pages. */
  iterAccountReconciliations(query: Query<"listAccountReconciliations">, options?: CallOptions): AsyncGenerator<Result<"listAccountReconciliations">["data"][number]> {
    return iterate(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/audit/reconciliations`, identity: "itself", shape: "list", query }, options);
  }

  /**
   * Get a ledger's reconciliation. Requires the scope `audit:read`. Works like `GET /v1/audit/reconciliations/{id}`.
   * `GET /v1/ledgers/{ledger}/audit/reconciliations/{reconciliation_id}`
   */
  async readLedgerReconciliation(reconciliationId: string, options?: CallOptions): Promise<Result<"readLedgerReconciliation">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/audit/reconciliations/${segment(reconciliationId)}`, identity: "itself", shape: "resource" }, options);
  }

  /**
   * Resolve open lines of a ledger's reconciliation. Requires the scope `audit:run`. Works like `POST
   * /v1/audit/reconciliations/{id}/decisions`.
   * `POST /v1/ledgers/{ledger}/audit/reconciliations/{reconciliation_id}/decisions`
   */
  async decideInLedger(reconciliationId: string, body: Body<"decideInLedger">, options?: CallOptions): Promise<Written<Result<"decideInLedger">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/ledgers/${segment(this.name)}/audit/reconciliations/${segment(reconciliationId)}/decisions`, identity: "none", shape: "object", body }, options);
  }

  /**
   * Check whether an account is reconciled. Requires the scope `audit:read`. Returns the account's newest result with all later
   * decisions, but not with later transfers. Without parameters, it checks as the newest run did. You get 404 until a statement
   * of the account has been reconciled.
   * `GET /v1/ledgers/{ledger}/accounts/{account_id}/reconciliation`
   */
  async readAccountReconciliation(accountId: string, query: Query<"readAccountReconciliation"> = {}, options?: CallOptions): Promise<Result<"readAccountReconciliation">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/accounts/${segment(accountId)}/reconciliation`, identity: "itself", shape: "object", query }, options);
  }

  /**
   * Reconcile an account's open items again. Requires the scope `audit:run`. Works like `POST /v1/audit/statements`, but without
   * a file. Use it after you have booked missing transfers or changed the rules. A parameter that you omit is taken from the
   * account's settings, or else from the newest run.
   * `POST /v1/ledgers/{ledger}/accounts/{account_id}/reconciliation`
   */
  async reconcileAgain(accountId: string, query: Query<"reconcileAgain"> = {}, options?: CallOptions): Promise<Written<Result<"reconcileAgain">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/ledgers/${segment(this.name)}/accounts/${segment(accountId)}/reconciliation`, identity: "header", shape: "resource", accepts202: true, body: {}, query }, options);
  }

  /**
   * Get an account's reconciliation settings. Requires the scope `audit:read`. An account that never had settings has version 0.
   * `GET /v1/ledgers/{ledger}/accounts/{account_id}/reconciliation-settings`
   */
  async readReconciliationSettings(accountId: string, options?: CallOptions): Promise<Result<"readReconciliationSettings">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/accounts/${segment(accountId)}/reconciliation-settings`, identity: "itself", shape: "object" }, options);
  }

  /**
   * Set an account's reconciliation settings. Requires the scope `ledgers:write`. Replaces all settings with a new version,
   * unless they are the same. Rules apply only to items that are open at the next run. A 202 means that the outcome is unknown:
   * repeat the request. See `docs/guides/reconciliation.md`.
   * `PUT /v1/ledgers/{ledger}/accounts/{account_id}/reconciliation-settings`
   */
  async setReconciliationSettings(accountId: string, body: Body<"setReconciliationSettings"> = {}, options?: CallOptions): Promise<Written<Result<"setReconciliationSettings">>> {
    return await perform(this.calls, { method: "PUT", path: `/v1/ledgers/${segment(this.name)}/accounts/${segment(accountId)}/reconciliation-settings`, identity: "itself", shape: "object", work: 3, body }, options);
  }

  /**
   * Check whether a transfer is reconciled. Requires the scope `audit:read`. Returns the transfer's state in the register of
   * `account`, with all decisions so far.
   * `GET /v1/ledgers/{ledger}/transfers/{transfer_id}/reconciliation`
   */
  async readTransferReconciliation(transferId: string, query: Query<"readTransferReconciliation">, options?: CallOptions): Promise<Result<"readTransferReconciliation">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/transfers/${segment(transferId)}/reconciliation`, identity: "itself", shape: "object", query }, options);
  }

  /**
   * Dry-run a batch of transfers. Requires the scope `transfers:write`, or both `transfers:post` and `accounts:read`. Evaluates
   * each of up to 8,192 transfers on its own, as `dry_run` does. Nothing is written.
   * `POST /v1/ledgers/{ledger}/trials/batch`
   */
  async tryTransfers(body: Body<"tryTransfers">, options?: CallOptions): Promise<Result<"tryTransfers">> {
    return await perform(this.calls, { method: "POST", path: `/v1/ledgers/${segment(this.name)}/trials/batch`, identity: "itself", shape: "list", reads: true, work: 3, body }, options);
  }

  /**
   * List import reports, newest first. Requires the scope `transfers:read`.
   * `GET /v1/ledgers/{ledger}/imports`
   */
  async listImports(query: Query<"listImports"> = {}, options?: CallOptions): Promise<Result<"listImports">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/imports`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /** Like `listImports`, but yields the items of all pages. */
  iterImports(query: Query<"listImports"> = {}, options?: CallOptions): AsyncGenerator<Result<"listImports">["data"][number]> {
    return iterate(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/imports`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /**
   * Store an import report. Requires the scope `transfers:post`. The record can be up to 2 MiB. If it equals the newest record,
   * it is not stored again.
   * `POST /v1/ledgers/{ledger}/imports`
   */
  async recordImport(body: Body<"keepImport">, options?: CallOptions): Promise<Written<Result<"keepImport">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/ledgers/${segment(this.name)}/imports`, identity: "none", shape: "object", work: 3, body }, options);
  }

  /**
   * Preview a file import. Requires the scope `transfers:read`. The body is the file: CSV, TSV, XLSX, camt, MT940, OFX or BAI2.
   * It can have up to 8 MiB and 20,000 rows, and any `Content-Type`. The server parses it as `ledgerctl import` does, and derives
   * the same transfer ids. It writes nothing and does not check the transfers against the ledger. An unreadable file also returns
   * 200, so check `status`. See `docs/guides/files.md` for the next steps.
   * `POST /v1/ledgers/{ledger}/imports/preview`
   */
  async previewImport(file: Uint8Array, query: Query<"previewImport"> = {}, options?: CallOptions): Promise<Result<"previewImport">> {
    return await perform(this.calls, { method: "POST", path: `/v1/ledgers/${segment(this.name)}/imports/preview`, identity: "itself", shape: "object", reads: true, work: 3, upload: file, query }, options);
  }

  /**
   * List the import marks of a source. Requires the scope `transfers:read`. Marks are fingerprints of imported rows. Returns the
   * records that overlap the given days, newest first.
   * `GET /v1/ledgers/{ledger}/import-marks/{import_mark_id}`
   */
  async listImportMarks(importMarkId: string, query: Query<"listImportMarks"> = {}, options?: CallOptions): Promise<Result<"listImportMarks">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/import-marks/${segment(importMarkId)}`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /** Like `listImportMarks`, but yields the items of all pages. */
  iterImportMarks(importMarkId: string, query: Query<"listImportMarks"> = {}, options?: CallOptions): AsyncGenerator<Result<"listImportMarks">["data"][number]> {
    return iterate(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/import-marks/${segment(importMarkId)}`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /**
   * Store import marks for a source. Requires the scope `transfers:post`. The record can be up to 2 MiB. If it equals the newest
   * record, it is not stored again.
   * `POST /v1/ledgers/{ledger}/import-marks/{import_mark_id}`
   */
  async recordImportMarks(importMarkId: string, body: Body<"keepImportMark">, options?: CallOptions): Promise<Written<Result<"keepImportMark">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/ledgers/${segment(this.name)}/import-marks/${segment(importMarkId)}`, identity: "none", shape: "object", work: 3, body }, options);
  }

  /**
   * List a ledger's audit reports. Requires the scope `audit:read`. Works like `GET /v1/audit/reports`, for the reports that were
   * requested for this ledger.
   * `GET /v1/ledgers/{ledger}/audit/reports`
   */
  async listLedgerAuditReports(options?: CallOptions): Promise<Result<"listLedgerAuditReports">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/audit/reports`, identity: "itself", shape: "list" }, options);
  }

  /**
   * Start an audit of one ledger. Requires the scope `audit:run`. Works like `POST /v1/audit/reports`, but the report shows no
   * account, amount or finding of another ledger. A key that is limited to this ledger can use it. Sandboxes have no audit
   * reports (404).
   * `POST /v1/ledgers/{ledger}/audit/reports`
   */
  async runLedgerAudit(options?: CallOptions): Promise<Written<Result<"runLedgerAudit">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/ledgers/${segment(this.name)}/audit/reports`, identity: "header", shape: "resource", accepts202: true, body: {} }, options);
  }

  /**
   * Get a ledger's audit report or job. Requires the scope `audit:read`. Works like `GET /v1/audit/reports/{id}`.
   * `GET /v1/ledgers/{ledger}/audit/reports/{report_id}`
   */
  async readLedgerAuditReport(reportId: string, options?: CallOptions): Promise<Result<"readLedgerAuditReport">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/audit/reports/${segment(reportId)}`, identity: "itself", shape: "object" }, options);
  }

  /**
   * List webhooks. Requires the scope `webhooks:write`. Includes webhooks that have ended. The order is unspecified.
   * `GET /v1/ledgers/{ledger}/webhooks`
   */
  async listWebhooks(query: Query<"listWebhooks"> = {}, options?: CallOptions): Promise<Result<"listWebhooks">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/webhooks`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /** Like `listWebhooks`, but yields the items of all pages. */
  iterWebhooks(query: Query<"listWebhooks"> = {}, options?: CallOptions): AsyncGenerator<Result<"listWebhooks">["data"][number]> {
    return iterate(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/webhooks`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /**
   * Create a webhook. Requires the scopes `webhooks:write` and `events:read`. Every event committed after the response is
   * delivered at least once, in order for each account. Save the `secret` from the response. The cluster does not store it.
   * `POST /v1/ledgers/{ledger}/webhooks`
   */
  async createWebhook(body: Body<"createWebhook">, options?: CallOptions): Promise<Written<Result<"createWebhook">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/ledgers/${segment(this.name)}/webhooks`, identity: "itself", shape: "resource", work: 3, body }, options);
  }

  /**
   * Get a webhook and its delivery status. Requires the scope `webhooks:write`. `delivery` can be a few seconds out of date.
   * `GET /v1/ledgers/{ledger}/webhooks/{webhook_id}`
   */
  async readWebhook(webhookId: string, options?: CallOptions): Promise<Result<"readWebhook">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/webhooks/${segment(webhookId)}`, identity: "itself", shape: "resource", work: 3 }, options);
  }

  /**
   * Update, pause or resume a webhook. Requires the scopes `webhooks:write` and `events:read`. Events that are waiting for a
   * retry are retried immediately. Pausing does not discard events. If the webhook has ended, you get 412 `precondition_failed`.
   * `PATCH /v1/ledgers/{ledger}/webhooks/{webhook_id}`
   */
  async changeWebhook(webhookId: string, body: Body<"changeWebhook"> = {}, options?: CallOptions): Promise<Written<Result<"changeWebhook">>> {
    return await perform(this.calls, { method: "PATCH", path: `/v1/ledgers/${segment(this.name)}/webhooks/${segment(webhookId)}`, identity: "itself", shape: "resource", work: 3, body }, options);
  }

  /**
   * Delete a webhook. Requires the scope `webhooks:write`. The webhook ends, and its undelivered events are not sent. You can
   * reuse its id.
   * `DELETE /v1/ledgers/{ledger}/webhooks/{webhook_id}`
   */
  async deleteWebhook(webhookId: string, options?: CallOptions): Promise<Written<Result<"endWebhook">>> {
    return await perform(this.calls, { method: "DELETE", path: `/v1/ledgers/${segment(this.name)}/webhooks/${segment(webhookId)}`, identity: "itself", shape: "resource", work: 3 }, options);
  }

  /**
   * Rotate a webhook's secret. Requires the scopes `webhooks:write` and `events:read`. The response contains the new `secret`.
   * For `overlap_seconds`, messages are signed with both the old and the new secret. Repeating the `Idempotency-Key` of the last
   * rotation changes nothing, and returns its secret for the first ten minutes.
   * `POST /v1/ledgers/{ledger}/webhooks/{webhook_id}/rotate`
   */
  async rotateWebhookSecret(webhookId: string, body: Body<"rotateWebhookSecret"> = {}, options?: CallOptions): Promise<Written<Result<"rotateWebhookSecret">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/ledgers/${segment(this.name)}/webhooks/${segment(webhookId)}/rotate`, identity: "header", shape: "resource", work: 3, body }, options);
  }

  /**
   * Replay webhook events. Requires the scopes `webhooks:write` and `events:read`. Send either `from` or `dead_letters`. With
   * `from`, all events at or after that time are sent again in order, ahead of new events. With `dead_letters`, each one is tried
   * once more.
   * `POST /v1/ledgers/{ledger}/webhooks/{webhook_id}/replay`
   */
  async replayWebhook(webhookId: string, body: Body<"replayWebhook"> = {}, options?: CallOptions): Promise<Written<Result<"replayWebhook">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/ledgers/${segment(this.name)}/webhooks/${segment(webhookId)}/replay`, identity: "none", shape: "resource", work: 3, body }, options);
  }

  /**
   * List a webhook's dead letters. Requires the scopes `webhooks:write` and `events:read`. A dead letter is an event that the
   * webhook has stopped retrying. The list is oldest first, and includes dead letters that were delivered later.
   * `GET /v1/ledgers/{ledger}/webhooks/{webhook_id}/dead-letters`
   */
  async listDeadLetters(webhookId: string, query: Query<"listDeadLetters"> = {}, options?: CallOptions): Promise<Result<"listDeadLetters">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/webhooks/${segment(webhookId)}/dead-letters`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /** Like `listDeadLetters`, but yields the items of all pages. */
  iterDeadLetters(webhookId: string, query: Query<"listDeadLetters"> = {}, options?: CallOptions): AsyncGenerator<Result<"listDeadLetters">["data"][number]> {
    return iterate(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/webhooks/${segment(webhookId)}/dead-letters`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /**
   * Get the approval rules. Requires the scope `ledgers:read`.
   * `GET /v1/ledgers/{ledger}/approval-rules`
   */
  async readApprovalRules(options?: CallOptions): Promise<Result<"getApprovalRules">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/approval-rules`, identity: "itself", shape: "object", work: 3 }, options);
  }

  /**
   * Set the approval rules. Requires the scope `ledgers:write`. Replaces the rules that say which requests need a second person's
   * approval. `{}` removes them. Once rules exist, changing them also needs approval (409 `approval_needed`). A 202 means that
   * the outcome is unknown: repeat the request.
   * `PUT /v1/ledgers/{ledger}/approval-rules`
   */
  async setApprovalRules(body: Body<"setApprovalRules"> = {}, options?: CallOptions): Promise<Written<Result<"setApprovalRules">>> {
    return await perform(this.calls, { method: "PUT", path: `/v1/ledgers/${segment(this.name)}/approval-rules`, identity: "itself", shape: "object", work: 3, body }, options);
  }

  /**
   * List approvals, newest first. Requires the scope `approvals:write`. With `status`, a page can be short even if more results
   * follow. The items omit `request`.
   * `GET /v1/ledgers/{ledger}/approvals`
   */
  async listApprovals(query: Query<"listApprovals"> = {}, options?: CallOptions): Promise<Result<"listApprovals">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/approvals`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /** Like `listApprovals`, but yields the items of all pages. */
  iterApprovals(query: Query<"listApprovals"> = {}, options?: CallOptions): AsyncGenerator<Result<"listApprovals">["data"][number]> {
    return iterate(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/approvals`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /**
   * Get an approval and its request. Requires the scope `approvals:write`.
   * `GET /v1/ledgers/{ledger}/approvals/{approval_id}`
   */
  async readApproval(approvalId: string, options?: CallOptions): Promise<Result<"getApproval">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/approvals/${segment(approvalId)}`, identity: "itself", shape: "resource", work: 3 }, options);
  }

  /**
   * Approve a request. Requires the scope `approvals:write` on every ledger whose rules demand the approval. The cluster then
   * carries out the request once.
   * `POST /v1/ledgers/{ledger}/approvals/{approval_id}/approve`
   */
  async approve(approvalId: string, body: Body<"approve">, options?: CallOptions): Promise<Written<Result<"approve">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/ledgers/${segment(this.name)}/approvals/${segment(approvalId)}/approve`, identity: "none", shape: "resource", work: 3, body }, options);
  }

  /**
   * Decline a request that awaits approval. Requires the scope `approvals:write`. Requesters can decline their own requests. 202
   * and 409 mean the same as for `approve`.
   * `POST /v1/ledgers/{ledger}/approvals/{approval_id}/decline`
   */
  async decline(approvalId: string, body: Body<"decline"> = {}, options?: CallOptions): Promise<Written<Result<"decline">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/ledgers/${segment(this.name)}/approvals/${segment(approvalId)}/decline`, identity: "none", shape: "resource", work: 3, body }, options);
  }

  /**
   * Empty a sandbox. Requires the scope `ledgers:write`. After the response, the sandbox has no accounts or transfers in any data
   * centre. You can reuse ids, and old cursors return 410.
   * `POST /v1/ledgers/{ledger}/empty`
   */
  async emptySandbox(body: Body<"emptySandbox"> = {}, options?: CallOptions): Promise<Written<Result<"emptySandbox">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/ledgers/${segment(this.name)}/empty`, identity: "none", shape: "resource", work: 3, body }, options);
  }
}
