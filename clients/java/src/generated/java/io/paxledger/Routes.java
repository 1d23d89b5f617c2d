// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger;

/** How each route is called and retried. */
final class Routes {
  static final String VERSION = "0.11.0";
  static final Route LIST_LEDGERS = new Route("GET", "/v1/ledgers",
      false, Route.Identity.ITSELF, Route.Shape.LIST, false, 3);
  static final Route CREATE_LEDGER = new Route("POST", "/v1/ledgers",
      true, Route.Identity.ID, Route.Shape.RESOURCE, false, 3);
  static final Route READ_LEDGER = new Route("GET", "/v1/ledgers/{ledger}",
      false, Route.Identity.ITSELF, Route.Shape.RESOURCE, false, 2);
  static final Route CHANGE_LEDGER = new Route("PATCH", "/v1/ledgers/{ledger}",
      true, Route.Identity.ITSELF, Route.Shape.RESOURCE, false, 3);
  static final Route DELETE_LEDGER = new Route("DELETE", "/v1/ledgers/{ledger}",
      true, Route.Identity.ITSELF, Route.Shape.OBJECT, false, 3);
  static final Route READ_LEDGER_STATUS = new Route("GET", "/v1/ledgers/{ledger}/status",
      false, Route.Identity.ITSELF, Route.Shape.OBJECT, false, -1);
  static final Route SET_LEDGER_STATUS = new Route("PUT", "/v1/ledgers/{ledger}/status",
      true, Route.Identity.ITSELF, Route.Shape.OBJECT, false, -1);
  static final Route OPEN_ACCOUNT = new Route("POST", "/v1/ledgers/{ledger}/accounts",
      true, Route.Identity.ID, Route.Shape.RESOURCE, false, 1);
  static final Route LIST_ACCOUNTS = new Route("GET", "/v1/ledgers/{ledger}/accounts",
      false, Route.Identity.ITSELF, Route.Shape.LIST, false, 3);
  static final Route OPEN_ACCOUNTS = new Route("POST", "/v1/ledgers/{ledger}/accounts/batch",
      true, Route.Identity.ITSELF, Route.Shape.LIST, false, 3);
  static final Route READ_ACCOUNT = new Route("GET", "/v1/ledgers/{ledger}/accounts/{account_id}",
      false, Route.Identity.ITSELF, Route.Shape.RESOURCE, false, 2);
  static final Route CHANGE_ACCOUNT = new Route("PATCH", "/v1/ledgers/{ledger}/accounts/{account_id}",
      true, Route.Identity.ITSELF, Route.Shape.RESOURCE, false, 1);
  static final Route READ_BALANCE = new Route("GET", "/v1/ledgers/{ledger}/accounts/{account_id}/balance",
      false, Route.Identity.ITSELF, Route.Shape.OBJECT, false, 2);
  static final Route LIST_POSTINGS = new Route("GET", "/v1/ledgers/{ledger}/accounts/{account_id}/postings",
      false, Route.Identity.ITSELF, Route.Shape.LIST, false, 3);
  static final Route LIST_ACCOUNT_TOTALS = new Route("GET", "/v1/ledgers/{ledger}/accounts/{account_id}/totals",
      false, Route.Identity.ITSELF, Route.Shape.LIST, false, 3);
  static final Route LIST_HOLDS = new Route("GET", "/v1/ledgers/{ledger}/accounts/{account_id}/holds",
      false, Route.Identity.ITSELF, Route.Shape.LIST, false, 3);
  static final Route LIST_EVENTS = new Route("GET", "/v1/ledgers/{ledger}/events",
      false, Route.Identity.ITSELF, Route.Shape.LIST, false, 2);
  static final Route READ_TRIAL_BALANCE = new Route("GET", "/v1/ledgers/{ledger}/trial-balance",
      false, Route.Identity.ITSELF, Route.Shape.LIST, false, 4);
  static final Route LIST_TRIAL_BALANCE_ACCOUNTS = new Route("GET", "/v1/ledgers/{ledger}/trial-balance/accounts",
      false, Route.Identity.ITSELF, Route.Shape.LIST, false, 4);
  static final Route READ_CHART = new Route("GET", "/v1/ledgers/{ledger}/chart",
      false, Route.Identity.ITSELF, Route.Shape.OBJECT, false, 3);
  static final Route SET_CHART = new Route("PUT", "/v1/ledgers/{ledger}/chart",
      true, Route.Identity.ITSELF, Route.Shape.OBJECT, false, 3);
  static final Route READ_BALANCES = new Route("GET", "/v1/ledgers/{ledger}/balances",
      false, Route.Identity.ITSELF, Route.Shape.LIST, false, 3);
  static final Route LIST_UNCLEARED_ACCOUNTS = new Route("GET", "/v1/ledgers/{ledger}/uncleared-accounts",
      false, Route.Identity.ITSELF, Route.Shape.LIST, false, 3);
  static final Route READ_BALANCE_SHEET = new Route("GET", "/v1/ledgers/{ledger}/reports/balance-sheet",
      false, Route.Identity.ITSELF, Route.Shape.LIST, false, 3);
  static final Route READ_INCOME_STATEMENT = new Route("GET", "/v1/ledgers/{ledger}/reports/income-statement",
      false, Route.Identity.ITSELF, Route.Shape.LIST, false, 3);
  static final Route LIST_PERIODS = new Route("GET", "/v1/ledgers/{ledger}/periods",
      false, Route.Identity.ITSELF, Route.Shape.LIST, false, 3);
  static final Route CLOSE_PERIOD = new Route("POST", "/v1/ledgers/{ledger}/periods",
      true, Route.Identity.HEADER, Route.Shape.OBJECT, true, 3);
  static final Route READ_PERIOD = new Route("GET", "/v1/ledgers/{ledger}/periods/{period_id}",
      false, Route.Identity.ITSELF, Route.Shape.OBJECT, false, 3);
  static final Route READ_PERIOD_REPORT = new Route("GET", "/v1/ledgers/{ledger}/periods/{period_id}/report",
      false, Route.Identity.ITSELF, Route.Shape.OBJECT, false, 4);
  static final Route READ_ACCOUNT_PERSONAL = new Route("GET", "/v1/ledgers/{ledger}/accounts/{account_id}/personal",
      false, Route.Identity.ITSELF, Route.Shape.RESOURCE, false, 3);
  static final Route READ_TRANSFER_PERSONAL = new Route("GET", "/v1/ledgers/{ledger}/transfers/{transfer_id}/personal",
      false, Route.Identity.ITSELF, Route.Shape.RESOURCE, false, 3);
  static final Route READ_SUBJECT_KEY = new Route("GET", "/v1/ledgers/{ledger}/subjects/{subject_id}/key",
      false, Route.Identity.ITSELF, Route.Shape.OBJECT, false, 3);
  static final Route ERASE_SUBJECT = new Route("DELETE", "/v1/ledgers/{ledger}/subjects/{subject_id}/key",
      true, Route.Identity.ITSELF, Route.Shape.OBJECT, true, 3);
  static final Route EXPORT = new Route("GET", "/v1/ledgers/{ledger}/export",
      false, Route.Identity.ITSELF, Route.Shape.ANY, false, 4);
  static final Route LIST_TRANSFERS = new Route("GET", "/v1/ledgers/{ledger}/transfers",
      false, Route.Identity.ITSELF, Route.Shape.LIST, false, 3);
  static final Route POST_TRANSFER = new Route("POST", "/v1/ledgers/{ledger}/transfers",
      true, Route.Identity.ID, Route.Shape.RESOURCE, false, 1);
  static final Route POST_TRANSFERS = new Route("POST", "/v1/ledgers/{ledger}/transfers/batch",
      true, Route.Identity.ITSELF, Route.Shape.LIST, false, 3);
  static final Route READ_TRANSFER = new Route("GET", "/v1/ledgers/{ledger}/transfers/{transfer_id}",
      false, Route.Identity.ITSELF, Route.Shape.RESOURCE, false, 2);
  static final Route CANCEL_TRANSFER = new Route("POST", "/v1/ledgers/{ledger}/transfers/{transfer_id}/cancel",
      true, Route.Identity.ITSELF, Route.Shape.RESOURCE, false, 1);
  static final Route CAPTURE_HOLD = new Route("POST", "/v1/ledgers/{ledger}/transfers/{transfer_id}/capture",
      true, Route.Identity.ID, Route.Shape.RESOURCE, false, 0);
  static final Route VOID_HOLD = new Route("POST", "/v1/ledgers/{ledger}/transfers/{transfer_id}/void",
      true, Route.Identity.ID, Route.Shape.RESOURCE, false, 0);
  static final Route ADJUST_HOLD = new Route("POST", "/v1/ledgers/{ledger}/transfers/{transfer_id}/adjust",
      true, Route.Identity.ID, Route.Shape.RESOURCE, false, 1);
  static final Route RESOLVE_HOLDS = new Route("POST", "/v1/ledgers/{ledger}/holds/batch",
      true, Route.Identity.ITSELF, Route.Shape.LIST, false, 3);
  static final Route REFUND_TRANSFER = new Route("POST", "/v1/ledgers/{ledger}/transfers/{transfer_id}/refund",
      true, Route.Identity.ID, Route.Shape.RESOURCE, false, 1);
  static final Route LIST_TRANSACTIONS = new Route("GET", "/v1/ledgers/{ledger}/transactions",
      false, Route.Identity.ITSELF, Route.Shape.LIST, false, 3);
  static final Route POST_TRANSACTION = new Route("POST", "/v1/ledgers/{ledger}/transactions",
      true, Route.Identity.ID, Route.Shape.RESOURCE, false, 1);
  static final Route READ_TRANSACTION = new Route("GET", "/v1/ledgers/{ledger}/transactions/{transaction_id}",
      false, Route.Identity.ITSELF, Route.Shape.RESOURCE, false, 2);
  static final Route READ_ANNOTATIONS = new Route("GET", "/v1/ledgers/{ledger}/transactions/{transaction_id}/annotations",
      false, Route.Identity.ITSELF, Route.Shape.OBJECT, false, 2);
  static final Route CHANGE_ANNOTATIONS = new Route("PATCH", "/v1/ledgers/{ledger}/transactions/{transaction_id}/annotations",
      true, Route.Identity.ITSELF, Route.Shape.OBJECT, false, 3);
  static final Route CANCEL_TRANSACTION = new Route("POST", "/v1/ledgers/{ledger}/transactions/{transaction_id}/cancel",
      true, Route.Identity.ITSELF, Route.Shape.RESOURCE, false, 1);
  static final Route CAPTURE_TRANSACTION = new Route("POST", "/v1/ledgers/{ledger}/transactions/{transaction_id}/capture",
      true, Route.Identity.ID, Route.Shape.RESOURCE, false, 0);
  static final Route VOID_TRANSACTION = new Route("POST", "/v1/ledgers/{ledger}/transactions/{transaction_id}/void",
      true, Route.Identity.ID, Route.Shape.RESOURCE, false, 0);
  static final Route ADJUST_TRANSACTION = new Route("POST", "/v1/ledgers/{ledger}/transactions/{transaction_id}/adjust",
      true, Route.Identity.ID, Route.Shape.RESOURCE, false, 1);
  static final Route REFUND_TRANSACTION = new Route("POST", "/v1/ledgers/{ledger}/transactions/{transaction_id}/refund",
      true, Route.Identity.ID, Route.Shape.RESOURCE, false, 1);
  static final Route LIST_RECONCILIATIONS = new Route("GET", "/v1/audit/reconciliations",
      false, Route.Identity.ITSELF, Route.Shape.LIST, false, 4);
  static final Route RECONCILE = new Route("POST", "/v1/audit/reconciliations",
      true, Route.Identity.ID, Route.Shape.RESOURCE, true, 4);
  static final Route READ_RECONCILIATION = new Route("GET", "/v1/audit/reconciliations/{reconciliation_id}",
      false, Route.Identity.ITSELF, Route.Shape.RESOURCE, false, 4);
  static final Route DECIDE_RECONCILIATION = new Route("POST", "/v1/audit/reconciliations/{reconciliation_id}/decisions",
      true, Route.Identity.NONE, Route.Shape.OBJECT, false, 4);
  static final Route RECONCILE_FILE = new Route("POST", "/v1/audit/statements",
      true, Route.Identity.HEADER, Route.Shape.RESOURCE, true, 4);
  static final Route RECONCILE_LEDGER_FILE = new Route("POST", "/v1/ledgers/{ledger}/audit/statements",
      true, Route.Identity.HEADER, Route.Shape.RESOURCE, true, 4);
  static final Route LIST_ACCOUNT_RECONCILIATIONS = new Route("GET", "/v1/ledgers/{ledger}/audit/reconciliations",
      false, Route.Identity.ITSELF, Route.Shape.LIST, false, 4);
  static final Route READ_LEDGER_RECONCILIATION = new Route("GET", "/v1/ledgers/{ledger}/audit/reconciliations/{reconciliation_id}",
      false, Route.Identity.ITSELF, Route.Shape.RESOURCE, false, 4);
  static final Route DECIDE_IN_LEDGER = new Route("POST", "/v1/ledgers/{ledger}/audit/reconciliations/{reconciliation_id}/decisions",
      true, Route.Identity.NONE, Route.Shape.OBJECT, false, 4);
  static final Route READ_ACCOUNT_RECONCILIATION = new Route("GET", "/v1/ledgers/{ledger}/accounts/{account_id}/reconciliation",
      false, Route.Identity.ITSELF, Route.Shape.OBJECT, false, 4);
  static final Route RECONCILE_AGAIN = new Route("POST", "/v1/ledgers/{ledger}/accounts/{account_id}/reconciliation",
      true, Route.Identity.HEADER, Route.Shape.RESOURCE, true, 4);
  static final Route READ_RECONCILIATION_SETTINGS = new Route("GET", "/v1/ledgers/{ledger}/accounts/{account_id}/reconciliation-settings",
      false, Route.Identity.ITSELF, Route.Shape.OBJECT, false, 4);
  static final Route SET_RECONCILIATION_SETTINGS = new Route("PUT", "/v1/ledgers/{ledger}/accounts/{account_id}/reconciliation-settings",
      true, Route.Identity.ITSELF, Route.Shape.OBJECT, false, 3);
  static final Route READ_TRANSFER_RECONCILIATION = new Route("GET", "/v1/ledgers/{ledger}/transfers/{transfer_id}/reconciliation",
      false, Route.Identity.ITSELF, Route.Shape.OBJECT, false, 4);
  static final Route TRY_TRANSFERS = new Route("POST", "/v1/ledgers/{ledger}/trials/batch",
      false, Route.Identity.ITSELF, Route.Shape.LIST, false, 3);
  static final Route LIST_IMPORTS = new Route("GET", "/v1/ledgers/{ledger}/imports",
      false, Route.Identity.ITSELF, Route.Shape.LIST, false, 3);
  static final Route RECORD_IMPORT = new Route("POST", "/v1/ledgers/{ledger}/imports",
      true, Route.Identity.NONE, Route.Shape.OBJECT, false, 3);
  static final Route PREVIEW_IMPORT = new Route("POST", "/v1/ledgers/{ledger}/imports/preview",
      false, Route.Identity.ITSELF, Route.Shape.OBJECT, false, 3);
  static final Route LIST_IMPORT_MARKS = new Route("GET", "/v1/ledgers/{ledger}/import-marks/{import_mark_id}",
      false, Route.Identity.ITSELF, Route.Shape.LIST, false, 3);
  static final Route RECORD_IMPORT_MARKS = new Route("POST", "/v1/ledgers/{ledger}/import-marks/{import_mark_id}",
      true, Route.Identity.NONE, Route.Shape.OBJECT, false, 3);
  static final Route LIST_MAPPINGS = new Route("GET", "/v1/mappings",
      false, Route.Identity.ITSELF, Route.Shape.LIST, false, 3);
  static final Route SAVE_MAPPING = new Route("POST", "/v1/mappings",
      true, Route.Identity.NONE, Route.Shape.OBJECT, false, 3);
  static final Route READ_AUDIT_STATUS = new Route("GET", "/v1/audit/status",
      false, Route.Identity.ITSELF, Route.Shape.OBJECT, false, -1);
  static final Route LIST_AUDIT_REPORTS = new Route("GET", "/v1/audit/reports",
      false, Route.Identity.ITSELF, Route.Shape.LIST, false, 4);
  static final Route RUN_AUDIT = new Route("POST", "/v1/audit/reports",
      true, Route.Identity.HEADER, Route.Shape.RESOURCE, true, 4);
  static final Route READ_AUDIT_REPORT = new Route("GET", "/v1/audit/reports/{report_id}",
      false, Route.Identity.ITSELF, Route.Shape.OBJECT, false, 4);
  static final Route LIST_LEDGER_AUDIT_REPORTS = new Route("GET", "/v1/ledgers/{ledger}/audit/reports",
      false, Route.Identity.ITSELF, Route.Shape.LIST, false, 4);
  static final Route RUN_LEDGER_AUDIT = new Route("POST", "/v1/ledgers/{ledger}/audit/reports",
      true, Route.Identity.HEADER, Route.Shape.RESOURCE, true, 4);
  static final Route READ_LEDGER_AUDIT_REPORT = new Route("GET", "/v1/ledgers/{ledger}/audit/reports/{report_id}",
      false, Route.Identity.ITSELF, Route.Shape.OBJECT, false, 4);
  static final Route READ_JOURNAL_ENDS = new Route("GET", "/v1/audit/journal",
      false, Route.Identity.ITSELF, Route.Shape.LIST, false, -1);
  static final Route READ_AUDIT_JOURNAL = new Route("GET", "/v1/audit/journal/{shard}",
      false, Route.Identity.ITSELF, Route.Shape.ANY, false, -1);
  static final Route READ_AUDIT_ACCOUNTS = new Route("GET", "/v1/audit/accounts/{shard}",
      false, Route.Identity.ITSELF, Route.Shape.ANY, false, 4);
  static final Route READ_ARCHIVE_SEGMENTS = new Route("GET", "/v1/audit/archive/{shard}",
      false, Route.Identity.ITSELF, Route.Shape.OBJECT, false, 4);
  static final Route READ_AUDIT_CLASS_SUMS = new Route("GET", "/v1/audit/class-sums/{shard}",
      false, Route.Identity.ITSELF, Route.Shape.ANY, false, 4);
  static final Route READ_AUDIT_INDEXES = new Route("GET", "/v1/audit/indexes/{shard}",
      false, Route.Identity.ITSELF, Route.Shape.ANY, false, 4);
  static final Route PROBE_AUDIT_INDEX = new Route("POST", "/v1/audit/indexes/{shard}",
      false, Route.Identity.ITSELF, Route.Shape.ANY, false, 4);
  static final Route REBUILD_INDEX = new Route("POST", "/v1/cluster/shards/{shard}/reindex",
      true, Route.Identity.NONE, Route.Shape.OBJECT, false, -1);
  static final Route RUN_FULL_AUDIT = new Route("POST", "/v1/audit/full-reports",
      true, Route.Identity.HEADER, Route.Shape.RESOURCE, true, 4);
  static final Route READ_TREE_HEADS = new Route("GET", "/v1/audit/tree-heads",
      false, Route.Identity.ITSELF, Route.Shape.LIST, false, 4);
  static final Route READ_TREE_CONSISTENCY = new Route("GET", "/v1/audit/tree-heads/consistency",
      false, Route.Identity.ITSELF, Route.Shape.OBJECT, false, 4);
  static final Route READ_TRANSFER_PROOF = new Route("GET", "/v1/audit/proofs/transfers/{ledger}/{transfer_id}",
      false, Route.Identity.ITSELF, Route.Shape.OBJECT, false, 4);
  static final Route READ_CLUSTER = new Route("GET", "/v1/cluster",
      false, Route.Identity.ITSELF, Route.Shape.OBJECT, false, -1);
  static final Route LIST_NODES = new Route("GET", "/v1/cluster/nodes",
      false, Route.Identity.ITSELF, Route.Shape.LIST, false, -1);
  static final Route PUT_NODE = new Route("PUT", "/v1/cluster/nodes/{node_id}",
      true, Route.Identity.REQUEST, Route.Shape.OBJECT, false, -1);
  static final Route REPLACE_NODE = new Route("POST", "/v1/cluster/nodes/{node_id}/replace",
      true, Route.Identity.REQUEST, Route.Shape.OBJECT, false, -1);
  static final Route TRUST_DISK = new Route("POST", "/v1/cluster/nodes/{node_id}/trust-disk",
      true, Route.Identity.NONE, Route.Shape.OBJECT, false, -1);
  static final Route ACCEPT_CLOCK = new Route("POST", "/v1/cluster/nodes/{node_id}/accept-clock",
      true, Route.Identity.NONE, Route.Shape.OBJECT, false, -1);
  static final Route REPAIR_ARCHIVE_SEGMENT = new Route("PUT", "/v1/cluster/archive/{shard}",
      true, Route.Identity.ITSELF, Route.Shape.OBJECT, false, -1);
  static final Route SET_FORMAT_LEVEL = new Route("PUT", "/v1/cluster/format-level",
      true, Route.Identity.REQUEST, Route.Shape.OBJECT, false, -1);
  static final Route PUT_SHARD = new Route("PUT", "/v1/cluster/shards/{shard}",
      true, Route.Identity.REQUEST, Route.Shape.OBJECT, false, -1);
  static final Route PLAN_REBALANCE = new Route("GET", "/v1/cluster/rebalance",
      false, Route.Identity.ITSELF, Route.Shape.OBJECT, false, -1);
  static final Route START_REBALANCE = new Route("POST", "/v1/cluster/rebalance",
      true, Route.Identity.REQUEST, Route.Shape.OBJECT, false, -1);
  static final Route LIST_ENDPOINTS = new Route("GET", "/v1/endpoints",
      false, Route.Identity.ITSELF, Route.Shape.LIST, false, -1);
  static final Route LIST_SETTINGS = new Route("GET", "/v1/cluster/settings",
      false, Route.Identity.ITSELF, Route.Shape.LIST, false, -1);
  static final Route PUT_SETTING = new Route("PUT", "/v1/cluster/settings/{setting_id}",
      true, Route.Identity.REQUEST, Route.Shape.OBJECT, false, -1);
  static final Route LIST_CHANGES = new Route("GET", "/v1/cluster/changes",
      false, Route.Identity.ITSELF, Route.Shape.LIST, false, -1);
  static final Route ROLL_BACK_CHANGE = new Route("POST", "/v1/cluster/changes/{change_id}/rollback",
      true, Route.Identity.REQUEST, Route.Shape.OBJECT, false, -1);
  static final Route READ_NODE_STATUS = new Route("GET", "/v1/cluster/status",
      false, Route.Identity.ITSELF, Route.Shape.OBJECT, false, -1);
  static final Route LIST_ALERTS = new Route("GET", "/v1/alerts",
      false, Route.Identity.ITSELF, Route.Shape.LIST, false, -1);
  static final Route READ_METRICS_HISTORY = new Route("GET", "/v1/metrics/history",
      false, Route.Identity.ITSELF, Route.Shape.LIST, false, -1);
  static final Route LIST_IN_DOUBT = new Route("GET", "/v1/audit/in-doubt",
      false, Route.Identity.ITSELF, Route.Shape.LIST, false, -1);
  static final Route LIST_DRILLS = new Route("GET", "/v1/drills",
      false, Route.Identity.ITSELF, Route.Shape.LIST, false, -1);
  static final Route POST_DRILL = new Route("POST", "/v1/drills",
      true, Route.Identity.REQUEST, Route.Shape.OBJECT, false, -1);
  static final Route LIST_BACKUPS = new Route("GET", "/v1/backups",
      false, Route.Identity.ITSELF, Route.Shape.LIST, false, -1);
  static final Route PUT_BACKUP = new Route("PUT", "/v1/backups/{backup_id}",
      true, Route.Identity.ITSELF, Route.Shape.OBJECT, false, -1);
  static final Route READ_SELF = new Route("GET", "/v1/access/self",
      false, Route.Identity.ITSELF, Route.Shape.OBJECT, false, -1);
  static final Route CREATE_TOKEN = new Route("POST", "/v1/access/tokens",
      true, Route.Identity.NONE, Route.Shape.OBJECT, false, -1);
  static final Route LIST_KEYS = new Route("GET", "/v1/access/keys",
      false, Route.Identity.ITSELF, Route.Shape.LIST, false, -1);
  static final Route CREATE_KEY = new Route("POST", "/v1/access/keys",
      true, Route.Identity.NONE, Route.Shape.OBJECT, false, -1);
  static final Route READ_KEY = new Route("GET", "/v1/access/keys/{key_id}",
      false, Route.Identity.ITSELF, Route.Shape.OBJECT, false, -1);
  static final Route REVOKE_KEY = new Route("DELETE", "/v1/access/keys/{key_id}",
      true, Route.Identity.ITSELF, Route.Shape.OBJECT, false, -1);
  static final Route ROTATE_KEY = new Route("POST", "/v1/access/keys/{key_id}/rotate",
      true, Route.Identity.NONE, Route.Shape.OBJECT, false, -1);
  static final Route LIST_BLOCKED_TOKENS = new Route("GET", "/v1/access/blocked-tokens",
      false, Route.Identity.ITSELF, Route.Shape.LIST, false, -1);
  static final Route BLOCK_TOKENS = new Route("POST", "/v1/access/blocked-tokens",
      true, Route.Identity.NONE, Route.Shape.OBJECT, false, -1);
  static final Route LIST_WEBHOOKS = new Route("GET", "/v1/ledgers/{ledger}/webhooks",
      false, Route.Identity.ITSELF, Route.Shape.LIST, false, 3);
  static final Route CREATE_WEBHOOK = new Route("POST", "/v1/ledgers/{ledger}/webhooks",
      true, Route.Identity.ITSELF, Route.Shape.RESOURCE, false, 3);
  static final Route READ_WEBHOOK = new Route("GET", "/v1/ledgers/{ledger}/webhooks/{webhook_id}",
      false, Route.Identity.ITSELF, Route.Shape.RESOURCE, false, 3);
  static final Route CHANGE_WEBHOOK = new Route("PATCH", "/v1/ledgers/{ledger}/webhooks/{webhook_id}",
      true, Route.Identity.ITSELF, Route.Shape.RESOURCE, false, 3);
  static final Route DELETE_WEBHOOK = new Route("DELETE", "/v1/ledgers/{ledger}/webhooks/{webhook_id}",
      true, Route.Identity.ITSELF, Route.Shape.RESOURCE, false, 3);
  static final Route ROTATE_WEBHOOK_SECRET = new Route("POST", "/v1/ledgers/{ledger}/webhooks/{webhook_id}/rotate",
      true, Route.Identity.HEADER, Route.Shape.RESOURCE, false, 3);
  static final Route REPLAY_WEBHOOK = new Route("POST", "/v1/ledgers/{ledger}/webhooks/{webhook_id}/replay",
      true, Route.Identity.NONE, Route.Shape.RESOURCE, false, 3);
  static final Route LIST_DEAD_LETTERS = new Route("GET", "/v1/ledgers/{ledger}/webhooks/{webhook_id}/dead-letters",
      false, Route.Identity.ITSELF, Route.Shape.LIST, false, 3);
  static final Route READ_APPROVAL_RULES = new Route("GET", "/v1/ledgers/{ledger}/approval-rules",
      false, Route.Identity.ITSELF, Route.Shape.OBJECT, false, 3);
  static final Route SET_APPROVAL_RULES = new Route("PUT", "/v1/ledgers/{ledger}/approval-rules",
      true, Route.Identity.ITSELF, Route.Shape.OBJECT, false, 3);
  static final Route LIST_APPROVALS = new Route("GET", "/v1/ledgers/{ledger}/approvals",
      false, Route.Identity.ITSELF, Route.Shape.LIST, false, 3);
  static final Route READ_APPROVAL = new Route("GET", "/v1/ledgers/{ledger}/approvals/{approval_id}",
      false, Route.Identity.ITSELF, Route.Shape.RESOURCE, false, 3);
  static final Route APPROVE = new Route("POST", "/v1/ledgers/{ledger}/approvals/{approval_id}/approve",
      true, Route.Identity.NONE, Route.Shape.RESOURCE, false, 3);
  static final Route DECLINE = new Route("POST", "/v1/ledgers/{ledger}/approvals/{approval_id}/decline",
      true, Route.Identity.NONE, Route.Shape.RESOURCE, false, 3);
  static final Route LIST_ACCESS_JOURNAL = new Route("GET", "/v1/access/journal",
      false, Route.Identity.ITSELF, Route.Shape.LIST, false, 4);
  static final Route EMPTY_SANDBOX = new Route("POST", "/v1/ledgers/{ledger}/empty",
      true, Route.Identity.NONE, Route.Shape.RESOURCE, false, 3);
  static final Route CHECK_LIVE = new Route("GET", "/livez",
      false, Route.Identity.ITSELF, Route.Shape.OBJECT, false, -1);
  static final Route CHECK_READY = new Route("GET", "/readyz",
      false, Route.Identity.ITSELF, Route.Shape.OBJECT, false, -1);
  static final Route READ_METRICS = new Route("GET", "/metrics",
      false, Route.Identity.ITSELF, Route.Shape.ANY, false, -1);
  static final Route READ_OPEN_API = new Route("GET", "/openapi.json",
      false, Route.Identity.ITSELF, Route.Shape.OBJECT, false, 4);
  static final Route READ_API_REFERENCE = new Route("GET", "/docs",
      false, Route.Identity.ITSELF, Route.Shape.ANY, false, 4);
  static final Route READ_FRONT_PAGE = new Route("GET", "/",
      false, Route.Identity.ITSELF, Route.Shape.ANY, false, -1);
  static final Route READ_CONSOLE_ASSET = new Route("GET", "/assets/{asset_id}",
      false, Route.Identity.ITSELF, Route.Shape.ANY, false, -1);

  private Routes() {
  }
}
