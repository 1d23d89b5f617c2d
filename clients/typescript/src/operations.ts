// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
import type { CallOptions, Calls } from "./calls.js";
import { iterate, perform, segment } from "./perform.js";
import type { Body, Query, Result, Written } from "./types.js";
import type { Sink } from "./wire.js";

/** Methods for the routes outside a ledger. */
export abstract class ClientOperations {
  protected constructor(protected readonly calls: Calls) {}

  /** List ledgers. `GET /v1/ledgers` */
  async listLedgers(query: Query<"listLedgers"> = {}, options?: CallOptions): Promise<Result<"listLedgers">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /** Like `listLedgers`, but yields the items of all pages. */
  iterLedgers(query: Query<"listLedgers"> = {}, options?: CallOptions): AsyncGenerator<Result<"listLedgers">["data"][number]> {
    return iterate(this.calls, { method: "GET", path: `/v1/ledgers`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /** Create a ledger. `POST /v1/ledgers` */
  async createLedger(body: Body<"createLedger"> = {}, query: Query<"createLedger"> = {}, options?: CallOptions): Promise<Written<Result<"createLedger">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/ledgers`, identity: "id", shape: "resource", work: 3, body, query }, options);
  }

  /** List reconciliations. `GET /v1/audit/reconciliations` */
  async listReconciliations(options?: CallOptions): Promise<Result<"listReconciliations">> {
    return await perform(this.calls, { method: "GET", path: `/v1/audit/reconciliations`, identity: "itself", shape: "list" }, options);
  }

  /** Reconcile an account against a CSV statement. `POST /v1/audit/reconciliations` */
  async reconcile(body: Body<"reconcile">, options?: CallOptions): Promise<Written<Result<"reconcile">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/audit/reconciliations`, identity: "id", shape: "resource", accepts202: true, body }, options);
  }

  /** Get a reconciliation. `GET /v1/audit/reconciliations/{reconciliation_id}` */
  async readReconciliation(reconciliationId: string, options?: CallOptions): Promise<Result<"readReconciliation">> {
    return await perform(this.calls, { method: "GET", path: `/v1/audit/reconciliations/${segment(reconciliationId)}`, identity: "itself", shape: "resource" }, options);
  }

  /** Resolve open lines of a reconciliation. `POST /v1/audit/reconciliations/{reconciliation_id}/decisions` */
  async decideReconciliation(reconciliationId: string, body: Body<"decide">, options?: CallOptions): Promise<Written<Result<"decide">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/audit/reconciliations/${segment(reconciliationId)}/decisions`, identity: "none", shape: "object", body }, options);
  }

  /** Reconcile a bank statement file. `POST /v1/audit/statements` */
  async reconcileFile(file: Uint8Array, query: Query<"reconcileFile">, options?: CallOptions): Promise<Written<Result<"reconcileFile">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/audit/statements`, identity: "header", shape: "resource", accepts202: true, upload: file, query }, options);
  }

  /** List shared mappings, newest first. `GET /v1/mappings` */
  async listMappings(query: Query<"listMappings"> = {}, options?: CallOptions): Promise<Result<"listMappings">> {
    return await perform(this.calls, { method: "GET", path: `/v1/mappings`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /** Like `listMappings`, but yields the items of all pages. */
  iterMappings(query: Query<"listMappings"> = {}, options?: CallOptions): AsyncGenerator<Result<"listMappings">["data"][number]> {
    return iterate(this.calls, { method: "GET", path: `/v1/mappings`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /** Store a shared mapping. `POST /v1/mappings` */
  async saveMapping(body: Body<"keepMapping">, options?: CallOptions): Promise<Written<Result<"keepMapping">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/mappings`, identity: "none", shape: "object", work: 3, body }, options);
  }

  /** Get the audit status of each shard. `GET /v1/audit/status` */
  async readAuditStatus(query: Query<"readAuditStatus"> = {}, options?: CallOptions): Promise<Result<"readAuditStatus">> {
    return await perform(this.calls, { method: "GET", path: `/v1/audit/status`, identity: "itself", shape: "object", query }, options);
  }

  /** List audit reports. `GET /v1/audit/reports` */
  async listAuditReports(options?: CallOptions): Promise<Result<"listAuditReports">> {
    return await perform(this.calls, { method: "GET", path: `/v1/audit/reports`, identity: "itself", shape: "list" }, options);
  }

  /** Start an audit. `POST /v1/audit/reports` */
  async runAudit(options?: CallOptions): Promise<Written<Result<"runAudit">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/audit/reports`, identity: "header", shape: "resource", accepts202: true, body: {} }, options);
  }

  /** Get an audit report or job. `GET /v1/audit/reports/{report_id}` */
  async readAuditReport(reportId: string, options?: CallOptions): Promise<Result<"readAuditReport">> {
    return await perform(this.calls, { method: "GET", path: `/v1/audit/reports/${segment(reportId)}`, identity: "itself", shape: "object" }, options);
  }

  /** Read a shard's raw journal. `GET /v1/audit/journal/{shard}` */
  async readAuditJournal(shard: number, query: Query<"readAuditJournal"> = {}, options?: CallOptions): Promise<Buffer> {
    return await perform(this.calls, { method: "GET", path: `/v1/audit/journal/${segment(shard)}`, identity: "itself", shape: "any", binary: true, query }, options);
  }

  /** Read a shard's raw accounts. `GET /v1/audit/accounts/{shard}` */
  async readAuditAccounts(shard: number, query: Query<"readAuditAccounts"> = {}, options?: CallOptions): Promise<Buffer> {
    return await perform(this.calls, { method: "GET", path: `/v1/audit/accounts/${segment(shard)}`, identity: "itself", shape: "any", binary: true, query }, options);
  }

  /** Read a shard's raw class sums. `GET /v1/audit/class-sums/{shard}` */
  async readAuditClassSums(shard: number, query: Query<"readAuditClassSums">, options?: CallOptions): Promise<Buffer> {
    return await perform(this.calls, { method: "GET", path: `/v1/audit/class-sums/${segment(shard)}`, identity: "itself", shape: "any", binary: true, query }, options);
  }

  /** Get the signed tree heads. `GET /v1/audit/tree-heads` */
  async readTreeHeads(query: Query<"readTreeHeads"> = {}, options?: CallOptions): Promise<Result<"readTreeHeads">> {
    return await perform(this.calls, { method: "GET", path: `/v1/audit/tree-heads`, identity: "itself", shape: "list", query }, options);
  }

  /** Get a consistency proof. `GET /v1/audit/tree-heads/consistency` */
  async readTreeConsistency(query: Query<"readTreeConsistency">, options?: CallOptions): Promise<Result<"readTreeConsistency">> {
    return await perform(this.calls, { method: "GET", path: `/v1/audit/tree-heads/consistency`, identity: "itself", shape: "object", query }, options);
  }

  /** Get an inclusion proof for a transfer. `GET /v1/audit/proofs/transfers/{ledger}/{transfer_id}` */
  async readTransferProof(ledger: string, transferId: string, options?: CallOptions): Promise<Result<"readTransferProof">> {
    return await perform(this.calls, { method: "GET", path: `/v1/audit/proofs/transfers/${segment(ledger)}/${segment(transferId)}`, identity: "itself", shape: "object" }, options);
  }

  /** Get the cluster status. `GET /v1/cluster` */
  async readCluster(options?: CallOptions): Promise<Result<"readCluster">> {
    return await perform(this.calls, { method: "GET", path: `/v1/cluster`, identity: "itself", shape: "object" }, options);
  }

  /** List nodes. `GET /v1/cluster/nodes` */
  async listNodes(options?: CallOptions): Promise<Result<"listNodes">> {
    return await perform(this.calls, { method: "GET", path: `/v1/cluster/nodes`, identity: "itself", shape: "list" }, options);
  }

  /** Add or update a node. `PUT /v1/cluster/nodes/{node_id}` */
  async putNode(nodeId: string, body: Body<"putNode"> = {}, options?: CallOptions): Promise<Written<Result<"putNode">>> {
    return await perform(this.calls, { method: "PUT", path: `/v1/cluster/nodes/${segment(nodeId)}`, identity: "request", shape: "object", body }, options);
  }

  /** Replace a node that lost its disk. `POST /v1/cluster/nodes/{node_id}/replace` */
  async replaceNode(nodeId: string, body: Body<"replaceNode"> = {}, options?: CallOptions): Promise<Written<Result<"replaceNode">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/cluster/nodes/${segment(nodeId)}/replace`, identity: "request", shape: "object", body }, options);
  }

  /** Declare that a node's disk is current. `POST /v1/cluster/nodes/{node_id}/trust-disk` */
  async trustDisk(nodeId: string, options?: CallOptions): Promise<Written<Result<"trustDisk">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/cluster/nodes/${segment(nodeId)}/trust-disk`, identity: "none", shape: "object", body: {} }, options);
  }

  /** Accept a step of a node's clock. `POST /v1/cluster/nodes/{node_id}/accept-clock` */
  async acceptClock(nodeId: string, options?: CallOptions): Promise<Written<Result<"acceptClock">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/cluster/nodes/${segment(nodeId)}/accept-clock`, identity: "none", shape: "object", body: {} }, options);
  }

  /** Finish an upgrade. `PUT /v1/cluster/format-level` */
  async setFormatLevel(body: Body<"setFormatLevel">, options?: CallOptions): Promise<Written<Result<"setFormatLevel">>> {
    return await perform(this.calls, { method: "PUT", path: `/v1/cluster/format-level`, identity: "request", shape: "object", body }, options);
  }

  /** Pin or unpin a shard. `PUT /v1/cluster/shards/{shard}` */
  async putShard(shard: number, body: Body<"putShard"> = {}, options?: CallOptions): Promise<Written<Result<"putShard">>> {
    return await perform(this.calls, { method: "PUT", path: `/v1/cluster/shards/${segment(shard)}`, identity: "request", shape: "object", body }, options);
  }

  /** List API endpoints. `GET /v1/endpoints` */
  async listEndpoints(options?: CallOptions): Promise<Result<"listEndpoints">> {
    return await perform(this.calls, { method: "GET", path: `/v1/endpoints`, identity: "itself", shape: "list" }, options);
  }

  /** List cluster settings. `GET /v1/cluster/settings` */
  async listSettings(options?: CallOptions): Promise<Result<"listSettings">> {
    return await perform(this.calls, { method: "GET", path: `/v1/cluster/settings`, identity: "itself", shape: "list" }, options);
  }

  /** Change a setting. `PUT /v1/cluster/settings/{setting_id}` */
  async putSetting(settingId: string, body: Body<"putSetting">, options?: CallOptions): Promise<Written<Result<"putSetting">>> {
    return await perform(this.calls, { method: "PUT", path: `/v1/cluster/settings/${segment(settingId)}`, identity: "request", shape: "object", body }, options);
  }

  /** List setting changes. `GET /v1/cluster/changes` */
  async listChanges(options?: CallOptions): Promise<Result<"listChanges">> {
    return await perform(this.calls, { method: "GET", path: `/v1/cluster/changes`, identity: "itself", shape: "list" }, options);
  }

  /** Roll back a setting change. `POST /v1/cluster/changes/{change_id}/rollback` */
  async rollBackChange(changeId: string, body: Body<"rollBackChange"> = {}, options?: CallOptions): Promise<Written<Result<"rollBackChange">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/cluster/changes/${segment(changeId)}/rollback`, identity: "request", shape: "object", body }, options);
  }

  /** Get the health of this node. `GET /v1/cluster/status` */
  async readNodeStatus(options?: CallOptions): Promise<Result<"readNodeStatus">> {
    return await perform(this.calls, { method: "GET", path: `/v1/cluster/status`, identity: "itself", shape: "object" }, options);
  }

  /** List this node's active alerts. `GET /v1/alerts` */
  async listAlerts(options?: CallOptions): Promise<Result<"listAlerts">> {
    return await perform(this.calls, { method: "GET", path: `/v1/alerts`, identity: "itself", shape: "list" }, options);
  }

  /** Get this node's metrics history. `GET /v1/metrics/history` */
  async readMetricsHistory(options?: CallOptions): Promise<Result<"getMetricsHistory">> {
    return await perform(this.calls, { method: "GET", path: `/v1/metrics/history`, identity: "itself", shape: "list" }, options);
  }

  /** List overdue transactions. `GET /v1/audit/in-doubt` */
  async listInDoubt(options?: CallOptions): Promise<Result<"listInDoubt">> {
    return await perform(this.calls, { method: "GET", path: `/v1/audit/in-doubt`, identity: "itself", shape: "list" }, options);
  }

  /** List chaos drills. `GET /v1/drills` */
  async listDrills(options?: CallOptions): Promise<Result<"listDrills">> {
    return await perform(this.calls, { method: "GET", path: `/v1/drills`, identity: "itself", shape: "list" }, options);
  }

  /** Record the result of a chaos drill. `POST /v1/drills` */
  async postDrill(body: Body<"postDrill">, options?: CallOptions): Promise<Written<Result<"postDrill">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/drills`, identity: "request", shape: "object", body }, options);
  }

  /** List the status of backup writers. `GET /v1/backups` */
  async listBackups(options?: CallOptions): Promise<Result<"listBackups">> {
    return await perform(this.calls, { method: "GET", path: `/v1/backups`, identity: "itself", shape: "list" }, options);
  }

  /** Report the age of a backup to this node. `PUT /v1/backups/{backup_id}` */
  async putBackup(backupId: string, body: Body<"putBackup">, options?: CallOptions): Promise<Written<Result<"putBackup">>> {
    return await perform(this.calls, { method: "PUT", path: `/v1/backups/${segment(backupId)}`, identity: "itself", shape: "object", body }, options);
  }

  /** Get your identity and permissions. `GET /v1/access/self` */
  async readSelf(options?: CallOptions): Promise<Result<"readSelf">> {
    return await perform(this.calls, { method: "GET", path: `/v1/access/self`, identity: "itself", shape: "object" }, options);
  }

  /** Create a short-lived token. `POST /v1/access/tokens` */
  async createToken(body: Body<"makeShortToken"> = {}, options?: CallOptions): Promise<Written<Result<"makeShortToken">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/access/tokens`, identity: "none", shape: "object", body }, options);
  }

  /** List API keys. `GET /v1/access/keys` */
  async listKeys(query: Query<"listKeys"> = {}, options?: CallOptions): Promise<Result<"listKeys">> {
    return await perform(this.calls, { method: "GET", path: `/v1/access/keys`, identity: "itself", shape: "list", query }, options);
  }

  /** Like `listKeys`, but yields the items of all pages. */
  iterKeys(query: Query<"listKeys"> = {}, options?: CallOptions): AsyncGenerator<Result<"listKeys">["data"][number]> {
    return iterate(this.calls, { method: "GET", path: `/v1/access/keys`, identity: "itself", shape: "list", query }, options);
  }

  /** Create an API key. `POST /v1/access/keys` */
  async createKey(body: Body<"makeKey">, options?: CallOptions): Promise<Written<Result<"makeKey">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/access/keys`, identity: "none", shape: "object", body }, options);
  }

  /** Get an API key. `GET /v1/access/keys/{key_id}` */
  async readKey(keyId: string, options?: CallOptions): Promise<Result<"readKey">> {
    return await perform(this.calls, { method: "GET", path: `/v1/access/keys/${segment(keyId)}`, identity: "itself", shape: "object" }, options);
  }

  /** Revoke an API key. `DELETE /v1/access/keys/{key_id}` */
  async revokeKey(keyId: string, options?: CallOptions): Promise<Written<Result<"revokeKey">>> {
    return await perform(this.calls, { method: "DELETE", path: `/v1/access/keys/${segment(keyId)}`, identity: "itself", shape: "object" }, options);
  }

  /** Rotate an API key. `POST /v1/access/keys/{key_id}/rotate` */
  async rotateKey(keyId: string, body: Body<"rotateKey"> = {}, options?: CallOptions): Promise<Written<Result<"rotateKey">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/access/keys/${segment(keyId)}/rotate`, identity: "none", shape: "object", body }, options);
  }

  /** List JWT blocks. `GET /v1/access/blocked-tokens` */
  async listBlockedTokens(query: Query<"listBlockedTokens"> = {}, options?: CallOptions): Promise<Result<"listBlockedTokens">> {
    return await perform(this.calls, { method: "GET", path: `/v1/access/blocked-tokens`, identity: "itself", shape: "list", query }, options);
  }

  /** Like `listBlockedTokens`, but yields the items of all pages. */
  iterBlockedTokens(query: Query<"listBlockedTokens"> = {}, options?: CallOptions): AsyncGenerator<Result<"listBlockedTokens">["data"][number]> {
    return iterate(this.calls, { method: "GET", path: `/v1/access/blocked-tokens`, identity: "itself", shape: "list", query }, options);
  }

  /** Block JWTs by subject, client or token id. `POST /v1/access/blocked-tokens` */
  async blockTokens(body: Body<"blockTokens">, options?: CallOptions): Promise<Written<Result<"blockTokens">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/access/blocked-tokens`, identity: "none", shape: "object", body }, options);
  }

  /** Read the access journal. `GET /v1/access/journal` */
  async listAccessJournal(query: Query<"listAccessJournal"> = {}, options?: CallOptions): Promise<Result<"listAccessJournal">> {
    return await perform(this.calls, { method: "GET", path: `/v1/access/journal`, identity: "itself", shape: "list", query }, options);
  }

  /** Like `listAccessJournal`, but yields the items of all pages. */
  iterAccessJournal(query: Query<"listAccessJournal"> = {}, options?: CallOptions): AsyncGenerator<Result<"listAccessJournal">["data"][number]> {
    return iterate(this.calls, { method: "GET", path: `/v1/access/journal`, identity: "itself", shape: "list", query }, options);
  }

  /** Check liveness. `GET /livez` */
  async checkLive(options?: CallOptions): Promise<Result<"live">> {
    return await perform(this.calls, { method: "GET", path: `/livez`, identity: "itself", shape: "object" }, options);
  }

  /** Check readiness. `GET /readyz` */
  async checkReady(options?: CallOptions): Promise<Result<"ready">> {
    return await perform(this.calls, { method: "GET", path: `/readyz`, identity: "itself", shape: "object" }, options);
  }

  /** Get Prometheus metrics. `GET /metrics` */
  async readMetrics(options?: CallOptions): Promise<string> {
    return await perform(this.calls, { method: "GET", path: `/metrics`, identity: "itself", shape: "any" }, options);
  }

  /** Get the OpenAPI document. `GET /openapi.json` */
  async readOpenApi(options?: CallOptions): Promise<Result<"contract">> {
    return await perform(this.calls, { method: "GET", path: `/openapi.json`, identity: "itself", shape: "object" }, options);
  }

  /** Get the API reference. `GET /docs` */
  async readApiReference(options?: CallOptions): Promise<string> {
    return await perform(this.calls, { method: "GET", path: `/docs`, identity: "itself", shape: "any" }, options);
  }

  /** Get the console or a welcome page. `GET /` */
  async readFrontPage(options?: CallOptions): Promise<string> {
    return await perform(this.calls, { method: "GET", path: `/`, identity: "itself", shape: "any" }, options);
  }

  /** Get a console file. `GET /assets/{asset_id}` */
  async readConsoleAsset(assetId: string, options?: CallOptions): Promise<string> {
    return await perform(this.calls, { method: "GET", path: `/assets/${segment(assetId)}`, identity: "itself", shape: "any" }, options);
  }
}

/** Methods for the routes of a ledger. */
export abstract class LedgerOperations {
  protected constructor(protected readonly calls: Calls, readonly name: string) {}

  /** Get a ledger. `GET /v1/ledgers/{ledger}` */
  async readLedger(options?: CallOptions): Promise<Result<"readLedger">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}`, identity: "itself", shape: "resource", work: 2 }, options);
  }

  /** Update a ledger's calendar and search rules. `PATCH /v1/ledgers/{ledger}` */
  async changeLedger(body: Body<"changeLedger"> = {}, query: Query<"changeLedger"> = {}, options?: CallOptions): Promise<Written<Result<"changeLedger">>> {
    return await perform(this.calls, { method: "PATCH", path: `/v1/ledgers/${segment(this.name)}`, identity: "itself", shape: "resource", work: 3, body, query }, options);
  }

  /** List accounts. `GET /v1/ledgers/{ledger}/accounts` */
  async listAccounts(query: Query<"listAccounts"> & Record<`metadata.${string}`, string> = {}, options?: CallOptions): Promise<Result<"listAccounts">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/accounts`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /** Like `listAccounts`, but yields the items of all pages. */
  iterAccounts(query: Query<"listAccounts"> & Record<`metadata.${string}`, string> = {}, options?: CallOptions): AsyncGenerator<Result<"listAccounts">["data"][number]> {
    return iterate(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/accounts`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /** Update, freeze or close an account. `PATCH /v1/ledgers/{ledger}/accounts/{account_id}` */
  async changeAccount(accountId: string, body: Body<"changeAccount"> = {}, query: Query<"changeAccount"> = {}, options?: CallOptions): Promise<Written<Result<"changeAccount">>> {
    return await perform(this.calls, { method: "PATCH", path: `/v1/ledgers/${segment(this.name)}/accounts/${segment(accountId)}`, identity: "itself", shape: "resource", work: 1, body, query }, options);
  }

  /** Get a current or historical balance. `GET /v1/ledgers/{ledger}/accounts/{account_id}/balance` */
  async readBalance(accountId: string, query: Query<"readBalance"> = {}, options?: CallOptions): Promise<Result<"readBalance">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/accounts/${segment(accountId)}/balance`, identity: "itself", shape: "object", work: 2, query }, options);
  }

  /** Get an account statement. `GET /v1/ledgers/{ledger}/accounts/{account_id}/postings` */
  async listPostings(accountId: string, query: Query<"listPostings"> = {}, options?: CallOptions): Promise<Result<"listPostings">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/accounts/${segment(accountId)}/postings`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /** Like `listPostings`, but yields the items of all pages. */
  iterPostings(accountId: string, query: Query<"listPostings"> = {}, options?: CallOptions): AsyncGenerator<Result<"listPostings">["data"][number]> {
    return iterate(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/accounts/${segment(accountId)}/postings`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /** List an account's open holds. `GET /v1/ledgers/{ledger}/accounts/{account_id}/holds` */
  async listHolds(accountId: string, query: Query<"listHolds"> = {}, options?: CallOptions): Promise<Result<"listHolds">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/accounts/${segment(accountId)}/holds`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /** Like `listHolds`, but yields the items of all pages. */
  iterHolds(accountId: string, query: Query<"listHolds"> = {}, options?: CallOptions): AsyncGenerator<Result<"listHolds">["data"][number]> {
    return iterate(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/accounts/${segment(accountId)}/holds`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /** List or stream events. `GET /v1/ledgers/{ledger}/events` */
  async listEvents(query: Query<"listEvents"> = {}, options?: CallOptions): Promise<Result<"listEvents">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/events`, identity: "itself", shape: "list", work: 2, query }, options);
  }

  /** Get the trial balance. `GET /v1/ledgers/{ledger}/trial-balance` */
  async readTrialBalance(query: Query<"readTrialBalance"> = {}, options?: CallOptions): Promise<Result<"readTrialBalance">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/trial-balance`, identity: "itself", shape: "list", query }, options);
  }

  /** List the accounts of a trial balance. `GET /v1/ledgers/{ledger}/trial-balance/accounts` */
  async listTrialBalanceAccounts(query: Query<"listTrialBalanceAccounts"> = {}, options?: CallOptions): Promise<Result<"listTrialBalanceAccounts">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/trial-balance/accounts`, identity: "itself", shape: "list", query }, options);
  }

  /** Like `listTrialBalanceAccounts`, but yields the items of all pages. */
  iterTrialBalanceAccounts(query: Query<"listTrialBalanceAccounts"> = {}, options?: CallOptions): AsyncGenerator<Result<"listTrialBalanceAccounts">["data"][number]> {
    return iterate(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/trial-balance/accounts`, identity: "itself", shape: "list", query }, options);
  }

  /** Sum a group of accounts. `GET /v1/ledgers/{ledger}/balances` */
  async readBalances(query: Query<"readBalances"> = {}, options?: CallOptions): Promise<Result<"readBalances">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/balances`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /** Like `readBalances`, but yields the items of all pages. */
  iterBalances(query: Query<"readBalances"> = {}, options?: CallOptions): AsyncGenerator<Result<"readBalances">["data"][number]> {
    return iterate(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/balances`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /** List the accounts that have not cleared. `GET /v1/ledgers/{ledger}/uncleared-accounts` */
  async listUnclearedAccounts(query: Query<"listUnclearedAccounts"> = {}, options?: CallOptions): Promise<Result<"listUnclearedAccounts">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/uncleared-accounts`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /** Like `listUnclearedAccounts`, but yields the items of all pages. */
  iterUnclearedAccounts(query: Query<"listUnclearedAccounts"> = {}, options?: CallOptions): AsyncGenerator<Result<"listUnclearedAccounts">["data"][number]> {
    return iterate(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/uncleared-accounts`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /** Get the balance sheet. `GET /v1/ledgers/{ledger}/reports/balance-sheet` */
  async readBalanceSheet(query: Omit<Query<"readBalanceSheet">, "format"> = {}, options?: CallOptions): Promise<Result<"readBalanceSheet">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/reports/balance-sheet`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /** Get the income statement. `GET /v1/ledgers/{ledger}/reports/income-statement` */
  async readIncomeStatement(query: Omit<Query<"readIncomeStatement">, "format"> = {}, options?: CallOptions): Promise<Result<"readIncomeStatement">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/reports/income-statement`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /** List closed periods, newest first. `GET /v1/ledgers/{ledger}/periods` */
  async listPeriods(query: Query<"listPeriods"> = {}, options?: CallOptions): Promise<Result<"listPeriods">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/periods`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /** Like `listPeriods`, but yields the items of all pages. */
  iterPeriods(query: Query<"listPeriods"> = {}, options?: CallOptions): AsyncGenerator<Result<"listPeriods">["data"][number]> {
    return iterate(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/periods`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /** Close a period. `POST /v1/ledgers/{ledger}/periods` */
  async closePeriod(body: Body<"closePeriod">, query: Query<"closePeriod"> = {}, options?: CallOptions): Promise<Written<Result<"closePeriod">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/ledgers/${segment(this.name)}/periods`, identity: "header", shape: "object", accepts202: true, work: 3, body, query }, options);
  }

  /** Get a period and its signature. `GET /v1/ledgers/{ledger}/periods/{period_id}` */
  async readPeriod(periodId: string, options?: CallOptions): Promise<Result<"readPeriod">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/periods/${segment(periodId)}`, identity: "itself", shape: "object", work: 3 }, options);
  }

  /** Get the report of a closed period. `GET /v1/ledgers/{ledger}/periods/{period_id}/report` */
  async readPeriodReport(periodId: string, options?: CallOptions): Promise<Result<"readPeriodReport">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/periods/${segment(periodId)}/report`, identity: "itself", shape: "object" }, options);
  }

  /** Get an account's personal data. `GET /v1/ledgers/{ledger}/accounts/{account_id}/personal` */
  async readAccountPersonal(accountId: string, options?: CallOptions): Promise<Result<"readAccountPersonal">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/accounts/${segment(accountId)}/personal`, identity: "itself", shape: "resource", work: 3 }, options);
  }

  /** Get a transfer's personal data. `GET /v1/ledgers/{ledger}/transfers/{transfer_id}/personal` */
  async readTransferPersonal(transferId: string, options?: CallOptions): Promise<Result<"readTransferPersonal">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/transfers/${segment(transferId)}/personal`, identity: "itself", shape: "resource", work: 3 }, options);
  }

  /** Get the status of a data subject's key. `GET /v1/ledgers/{ledger}/subjects/{subject_id}/key` */
  async readSubjectKey(subjectId: string, options?: CallOptions): Promise<Result<"readSubjectKey">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/subjects/${segment(subjectId)}/key`, identity: "itself", shape: "object", work: 3 }, options);
  }

  /** Erase a subject's personal data. `DELETE /v1/ledgers/{ledger}/subjects/{subject_id}/key` */
  async eraseSubject(subjectId: string, query: Query<"forgetSubject"> = {}, options?: CallOptions): Promise<Written<Result<"forgetSubject">>> {
    return await perform(this.calls, { method: "DELETE", path: `/v1/ledgers/${segment(this.name)}/subjects/${segment(subjectId)}/key`, identity: "itself", shape: "object", accepts202: true, work: 3, query }, options);
  }

  /** Export a ledger or an account. `GET /v1/ledgers/{ledger}/export` */
  async export(write: Sink, query: Query<"exportBooks">, options?: CallOptions): Promise<void> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/export`, identity: "itself", shape: "any", sink: write, query }, options);
  }

  /** List or search transfers. `GET /v1/ledgers/{ledger}/transfers` */
  async listTransfers(query: Query<"listTransfers"> & Record<`metadata.${string}`, string> = {}, options?: CallOptions): Promise<Result<"listTransfers">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/transfers`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /** Like `listTransfers`, but yields the items of all pages. */
  iterTransfers(query: Query<"listTransfers"> & Record<`metadata.${string}`, string> = {}, options?: CallOptions): AsyncGenerator<Result<"listTransfers">["data"][number]> {
    return iterate(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/transfers`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /** Capture a hold. `POST /v1/ledgers/{ledger}/transfers/{transfer_id}/capture` */
  async captureHold(transferId: string, body: Body<"captureHold"> = {}, query: Query<"captureHold"> = {}, options?: CallOptions): Promise<Written<Result<"captureHold">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/ledgers/${segment(this.name)}/transfers/${segment(transferId)}/capture`, identity: "id", shape: "resource", work: 0, body, query }, options);
  }

  /** Refund a transfer. `POST /v1/ledgers/{ledger}/transfers/{transfer_id}/refund` */
  async refundTransfer(transferId: string, body: Body<"refundTransfer"> = {}, query: Query<"refundTransfer"> = {}, options?: CallOptions): Promise<Written<Result<"refundTransfer">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/ledgers/${segment(this.name)}/transfers/${segment(transferId)}/refund`, identity: "id", shape: "resource", work: 1, body, query }, options);
  }

  /** List or search transactions. `GET /v1/ledgers/{ledger}/transactions` */
  async listTransactions(query: Query<"listTransactions"> & Record<`metadata.${string}`, string> = {}, options?: CallOptions): Promise<Result<"listTransactions">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/transactions`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /** Like `listTransactions`, but yields the items of all pages. */
  iterTransactions(query: Query<"listTransactions"> & Record<`metadata.${string}`, string> = {}, options?: CallOptions): AsyncGenerator<Result<"listTransactions">["data"][number]> {
    return iterate(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/transactions`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /** Dry-run a batch of transfers. `POST /v1/ledgers/{ledger}/trials/batch` */
  async tryTransfers(body: Body<"tryTransfers">, options?: CallOptions): Promise<Result<"tryTransfers">> {
    return await perform(this.calls, { method: "POST", path: `/v1/ledgers/${segment(this.name)}/trials/batch`, identity: "itself", shape: "list", reads: true, work: 3, body }, options);
  }

  /** List import reports, newest first. `GET /v1/ledgers/{ledger}/imports` */
  async listImports(query: Query<"listImports"> = {}, options?: CallOptions): Promise<Result<"listImports">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/imports`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /** Like `listImports`, but yields the items of all pages. */
  iterImports(query: Query<"listImports"> = {}, options?: CallOptions): AsyncGenerator<Result<"listImports">["data"][number]> {
    return iterate(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/imports`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /** Store an import report. `POST /v1/ledgers/{ledger}/imports` */
  async recordImport(body: Body<"keepImport">, query: Query<"keepImport"> = {}, options?: CallOptions): Promise<Written<Result<"keepImport">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/ledgers/${segment(this.name)}/imports`, identity: "none", shape: "object", work: 3, body, query }, options);
  }

  /** Preview a file import. `POST /v1/ledgers/{ledger}/imports/preview` */
  async previewImport(file: Uint8Array, query: Query<"previewImport"> = {}, options?: CallOptions): Promise<Result<"previewImport">> {
    return await perform(this.calls, { method: "POST", path: `/v1/ledgers/${segment(this.name)}/imports/preview`, identity: "itself", shape: "object", reads: true, work: 3, upload: file, query }, options);
  }

  /** List the import marks of a source. `GET /v1/ledgers/{ledger}/import-marks/{import_mark_id}` */
  async listImportMarks(importMarkId: string, query: Query<"listImportMarks"> = {}, options?: CallOptions): Promise<Result<"listImportMarks">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/import-marks/${segment(importMarkId)}`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /** Like `listImportMarks`, but yields the items of all pages. */
  iterImportMarks(importMarkId: string, query: Query<"listImportMarks"> = {}, options?: CallOptions): AsyncGenerator<Result<"listImportMarks">["data"][number]> {
    return iterate(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/import-marks/${segment(importMarkId)}`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /** Store import marks for a source. `POST /v1/ledgers/{ledger}/import-marks/{import_mark_id}` */
  async recordImportMarks(importMarkId: string, body: Body<"keepImportMark">, query: Query<"keepImportMark"> = {}, options?: CallOptions): Promise<Written<Result<"keepImportMark">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/ledgers/${segment(this.name)}/import-marks/${segment(importMarkId)}`, identity: "none", shape: "object", work: 3, body, query }, options);
  }

  /** List a ledger's audit reports. `GET /v1/ledgers/{ledger}/audit/reports` */
  async listLedgerAuditReports(options?: CallOptions): Promise<Result<"listLedgerAuditReports">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/audit/reports`, identity: "itself", shape: "list" }, options);
  }

  /** Start an audit of one ledger. `POST /v1/ledgers/{ledger}/audit/reports` */
  async runLedgerAudit(options?: CallOptions): Promise<Written<Result<"runLedgerAudit">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/ledgers/${segment(this.name)}/audit/reports`, identity: "header", shape: "resource", accepts202: true, body: {} }, options);
  }

  /** Get a ledger's audit report or job. `GET /v1/ledgers/{ledger}/audit/reports/{report_id}` */
  async readLedgerAuditReport(reportId: string, options?: CallOptions): Promise<Result<"readLedgerAuditReport">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/audit/reports/${segment(reportId)}`, identity: "itself", shape: "object" }, options);
  }

  /** List webhooks. `GET /v1/ledgers/{ledger}/webhooks` */
  async listWebhooks(query: Query<"listWebhooks"> = {}, options?: CallOptions): Promise<Result<"listWebhooks">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/webhooks`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /** Like `listWebhooks`, but yields the items of all pages. */
  iterWebhooks(query: Query<"listWebhooks"> = {}, options?: CallOptions): AsyncGenerator<Result<"listWebhooks">["data"][number]> {
    return iterate(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/webhooks`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /** Create a webhook. `POST /v1/ledgers/{ledger}/webhooks` */
  async createWebhook(body: Body<"createWebhook">, query: Query<"createWebhook"> = {}, options?: CallOptions): Promise<Written<Result<"createWebhook">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/ledgers/${segment(this.name)}/webhooks`, identity: "itself", shape: "resource", work: 3, body, query }, options);
  }

  /** Get a webhook and its delivery status. `GET /v1/ledgers/{ledger}/webhooks/{webhook_id}` */
  async readWebhook(webhookId: string, options?: CallOptions): Promise<Result<"readWebhook">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/webhooks/${segment(webhookId)}`, identity: "itself", shape: "resource", work: 3 }, options);
  }

  /** Update, pause or resume a webhook. `PATCH /v1/ledgers/{ledger}/webhooks/{webhook_id}` */
  async changeWebhook(webhookId: string, body: Body<"changeWebhook"> = {}, query: Query<"changeWebhook"> = {}, options?: CallOptions): Promise<Written<Result<"changeWebhook">>> {
    return await perform(this.calls, { method: "PATCH", path: `/v1/ledgers/${segment(this.name)}/webhooks/${segment(webhookId)}`, identity: "itself", shape: "resource", work: 3, body, query }, options);
  }

  /** Delete a webhook. `DELETE /v1/ledgers/{ledger}/webhooks/{webhook_id}` */
  async deleteWebhook(webhookId: string, query: Query<"endWebhook"> = {}, options?: CallOptions): Promise<Written<Result<"endWebhook">>> {
    return await perform(this.calls, { method: "DELETE", path: `/v1/ledgers/${segment(this.name)}/webhooks/${segment(webhookId)}`, identity: "itself", shape: "resource", work: 3, query }, options);
  }

  /** Rotate a webhook's secret. `POST /v1/ledgers/{ledger}/webhooks/{webhook_id}/rotate` */
  async rotateWebhookSecret(webhookId: string, body: Body<"rotateWebhookSecret"> = {}, query: Query<"rotateWebhookSecret"> = {}, options?: CallOptions): Promise<Written<Result<"rotateWebhookSecret">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/ledgers/${segment(this.name)}/webhooks/${segment(webhookId)}/rotate`, identity: "header", shape: "resource", work: 3, body, query }, options);
  }

  /** Replay webhook events. `POST /v1/ledgers/{ledger}/webhooks/{webhook_id}/replay` */
  async replayWebhook(webhookId: string, body: Body<"replayWebhook"> = {}, query: Query<"replayWebhook"> = {}, options?: CallOptions): Promise<Written<Result<"replayWebhook">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/ledgers/${segment(this.name)}/webhooks/${segment(webhookId)}/replay`, identity: "none", shape: "resource", work: 3, body, query }, options);
  }

  /** List a webhook's dead letters. `GET /v1/ledgers/{ledger}/webhooks/{webhook_id}/dead-letters` */
  async listDeadLetters(webhookId: string, query: Query<"listDeadLetters"> = {}, options?: CallOptions): Promise<Result<"listDeadLetters">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/webhooks/${segment(webhookId)}/dead-letters`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /** Like `listDeadLetters`, but yields the items of all pages. */
  iterDeadLetters(webhookId: string, query: Query<"listDeadLetters"> = {}, options?: CallOptions): AsyncGenerator<Result<"listDeadLetters">["data"][number]> {
    return iterate(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/webhooks/${segment(webhookId)}/dead-letters`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /** Get the approval rules. `GET /v1/ledgers/{ledger}/approval-rules` */
  async readApprovalRules(options?: CallOptions): Promise<Result<"getApprovalRules">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/approval-rules`, identity: "itself", shape: "object", work: 3 }, options);
  }

  /** Set the approval rules. `PUT /v1/ledgers/{ledger}/approval-rules` */
  async setApprovalRules(body: Body<"setApprovalRules"> = {}, query: Query<"setApprovalRules"> = {}, options?: CallOptions): Promise<Written<Result<"setApprovalRules">>> {
    return await perform(this.calls, { method: "PUT", path: `/v1/ledgers/${segment(this.name)}/approval-rules`, identity: "itself", shape: "object", work: 3, body, query }, options);
  }

  /** List approvals, newest first. `GET /v1/ledgers/{ledger}/approvals` */
  async listApprovals(query: Query<"listApprovals"> = {}, options?: CallOptions): Promise<Result<"listApprovals">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/approvals`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /** Like `listApprovals`, but yields the items of all pages. */
  iterApprovals(query: Query<"listApprovals"> = {}, options?: CallOptions): AsyncGenerator<Result<"listApprovals">["data"][number]> {
    return iterate(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/approvals`, identity: "itself", shape: "list", work: 3, query }, options);
  }

  /** Get an approval and its request. `GET /v1/ledgers/{ledger}/approvals/{approval_id}` */
  async readApproval(approvalId: string, options?: CallOptions): Promise<Result<"getApproval">> {
    return await perform(this.calls, { method: "GET", path: `/v1/ledgers/${segment(this.name)}/approvals/${segment(approvalId)}`, identity: "itself", shape: "resource", work: 3 }, options);
  }

  /** Approve a request. `POST /v1/ledgers/{ledger}/approvals/{approval_id}/approve` */
  async approve(approvalId: string, body: Body<"approve">, query: Query<"approve"> = {}, options?: CallOptions): Promise<Written<Result<"approve">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/ledgers/${segment(this.name)}/approvals/${segment(approvalId)}/approve`, identity: "none", shape: "resource", work: 3, body, query }, options);
  }

  /** Decline a request that awaits approval. `POST /v1/ledgers/{ledger}/approvals/{approval_id}/decline` */
  async decline(approvalId: string, body: Body<"decline"> = {}, query: Query<"decline"> = {}, options?: CallOptions): Promise<Written<Result<"decline">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/ledgers/${segment(this.name)}/approvals/${segment(approvalId)}/decline`, identity: "none", shape: "resource", work: 3, body, query }, options);
  }

  /** Empty a sandbox. `POST /v1/ledgers/{ledger}/empty` */
  async emptySandbox(body: Body<"emptySandbox"> = {}, query: Query<"emptySandbox"> = {}, options?: CallOptions): Promise<Written<Result<"emptySandbox">>> {
    return await perform(this.calls, { method: "POST", path: `/v1/ledgers/${segment(this.name)}/empty`, identity: "none", shape: "resource", work: 3, body, query }, options);
  }
}
