# Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
"""How each route is called and retried."""

from . import models, params
from ._request import Route

VERSION = "0.11.0"

LIST_LEDGERS = Route(
    "GET", "/v1/ledgers", models.LedgerPage, None,
    writes=False, identity="itself", shape="list", accepts_202=False, priority=3)
CREATE_LEDGER = Route(
    "POST", "/v1/ledgers", models.LedgerInfo, params.CreateLedgerRequest,
    writes=True, identity="id", shape="resource", accepts_202=False, priority=3)
READ_LEDGER = Route(
    "GET", "/v1/ledgers/{ledger}", models.LedgerInfo, None,
    writes=False, identity="itself", shape="resource", accepts_202=False, priority=2)
CHANGE_LEDGER = Route(
    "PATCH", "/v1/ledgers/{ledger}", models.LedgerInfo, params.LedgerChange,
    writes=True, identity="itself", shape="resource", accepts_202=False, priority=3)
DELETE_LEDGER = Route(
    "DELETE", "/v1/ledgers/{ledger}", models.LedgerStatus, None,
    writes=True, identity="itself", shape="object", accepts_202=False, priority=3)
READ_LEDGER_STATUS = Route(
    "GET", "/v1/ledgers/{ledger}/status", models.LedgerStatus, None,
    writes=False, identity="itself", shape="object", accepts_202=False, priority=-1)
SET_LEDGER_STATUS = Route(
    "PUT", "/v1/ledgers/{ledger}/status", models.LedgerStatus, params.LedgerStatusChange,
    writes=True, identity="itself", shape="object", accepts_202=False, priority=-1)
OPEN_ACCOUNT = Route(
    "POST", "/v1/ledgers/{ledger}/accounts", models.AccountResult, params.NewAccount,
    writes=True, identity="id", shape="resource", accepts_202=False, priority=1)
LIST_ACCOUNTS = Route(
    "GET", "/v1/ledgers/{ledger}/accounts", models.AccountPage, None,
    writes=False, identity="itself", shape="list", accepts_202=False, priority=3)
OPEN_ACCOUNTS = Route(
    "POST", "/v1/ledgers/{ledger}/accounts/batch", models.OpenAccountsResult, params.OpenAccountsRequest,
    writes=True, identity="itself", shape="list", accepts_202=False, priority=3)
READ_ACCOUNT = Route(
    "GET", "/v1/ledgers/{ledger}/accounts/{account_id}", models.Account, None,
    writes=False, identity="itself", shape="resource", accepts_202=False, priority=2)
CHANGE_ACCOUNT = Route(
    "PATCH", "/v1/ledgers/{ledger}/accounts/{account_id}", models.AccountResult, params.AccountChange,
    writes=True, identity="itself", shape="resource", accepts_202=False, priority=1)
READ_BALANCE = Route(
    "GET", "/v1/ledgers/{ledger}/accounts/{account_id}/balance", models.ReadBalanceResult, None,
    writes=False, identity="itself", shape="object", accepts_202=False, priority=2)
LIST_POSTINGS = Route(
    "GET", "/v1/ledgers/{ledger}/accounts/{account_id}/postings", models.StatementPage, None,
    writes=False, identity="itself", shape="list", accepts_202=False, priority=3)
LIST_ACCOUNT_TOTALS = Route(
    "GET", "/v1/ledgers/{ledger}/accounts/{account_id}/totals", models.AccountTotals, None,
    writes=False, identity="itself", shape="list", accepts_202=False, priority=3)
LIST_HOLDS = Route(
    "GET", "/v1/ledgers/{ledger}/accounts/{account_id}/holds", models.HoldPage, None,
    writes=False, identity="itself", shape="list", accepts_202=False, priority=3)
LIST_EVENTS = Route(
    "GET", "/v1/ledgers/{ledger}/events", models.EventPage, None,
    writes=False, identity="itself", shape="list", accepts_202=False, priority=2)
READ_TRIAL_BALANCE = Route(
    "GET", "/v1/ledgers/{ledger}/trial-balance", models.TrialBalance, None,
    writes=False, identity="itself", shape="list", accepts_202=False, priority=4)
LIST_TRIAL_BALANCE_ACCOUNTS = Route(
    "GET", "/v1/ledgers/{ledger}/trial-balance/accounts", models.TrialBalanceAccounts, None,
    writes=False, identity="itself", shape="list", accepts_202=False, priority=4)
READ_CHART = Route(
    "GET", "/v1/ledgers/{ledger}/chart", models.Chart, None,
    writes=False, identity="itself", shape="object", accepts_202=False, priority=3)
SET_CHART = Route(
    "PUT", "/v1/ledgers/{ledger}/chart", models.Chart, params.NewChart,
    writes=True, identity="itself", shape="object", accepts_202=False, priority=3)
READ_BALANCES = Route(
    "GET", "/v1/ledgers/{ledger}/balances", models.GroupBalances, None,
    writes=False, identity="itself", shape="list", accepts_202=False, priority=3)
LIST_UNCLEARED_ACCOUNTS = Route(
    "GET", "/v1/ledgers/{ledger}/uncleared-accounts", models.UnclearedAccounts, None,
    writes=False, identity="itself", shape="list", accepts_202=False, priority=3)
READ_BALANCE_SHEET = Route(
    "GET", "/v1/ledgers/{ledger}/reports/balance-sheet", models.BalanceSheet, None,
    writes=False, identity="itself", shape="list", accepts_202=False, priority=3)
READ_INCOME_STATEMENT = Route(
    "GET", "/v1/ledgers/{ledger}/reports/income-statement", models.IncomeStatement, None,
    writes=False, identity="itself", shape="list", accepts_202=False, priority=3)
LIST_PERIODS = Route(
    "GET", "/v1/ledgers/{ledger}/periods", models.PeriodPage, None,
    writes=False, identity="itself", shape="list", accepts_202=False, priority=3)
CLOSE_PERIOD = Route(
    "POST", "/v1/ledgers/{ledger}/periods", models.Period, params.ClosePeriodRequest,
    writes=True, identity="header", shape="object", accepts_202=True, priority=3)
READ_PERIOD = Route(
    "GET", "/v1/ledgers/{ledger}/periods/{period_id}", models.Period, None,
    writes=False, identity="itself", shape="object", accepts_202=False, priority=3)
READ_PERIOD_REPORT = Route(
    "GET", "/v1/ledgers/{ledger}/periods/{period_id}/report", models.PeriodReport, None,
    writes=False, identity="itself", shape="object", accepts_202=False, priority=4)
READ_ACCOUNT_PERSONAL = Route(
    "GET", "/v1/ledgers/{ledger}/accounts/{account_id}/personal", models.PersonalData, None,
    writes=False, identity="itself", shape="resource", accepts_202=False, priority=3)
READ_TRANSFER_PERSONAL = Route(
    "GET", "/v1/ledgers/{ledger}/transfers/{transfer_id}/personal", models.PersonalData, None,
    writes=False, identity="itself", shape="resource", accepts_202=False, priority=3)
READ_SUBJECT_KEY = Route(
    "GET", "/v1/ledgers/{ledger}/subjects/{subject_id}/key", models.SubjectKey, None,
    writes=False, identity="itself", shape="object", accepts_202=False, priority=3)
ERASE_SUBJECT = Route(
    "DELETE", "/v1/ledgers/{ledger}/subjects/{subject_id}/key", models.SubjectKey, None,
    writes=True, identity="itself", shape="object", accepts_202=True, priority=3)
EXPORT = Route(
    "GET", "/v1/ledgers/{ledger}/export", None, None,
    writes=False, identity="itself", shape="any", accepts_202=False, priority=4)
LIST_TRANSFERS = Route(
    "GET", "/v1/ledgers/{ledger}/transfers", models.TransferPage, None,
    writes=False, identity="itself", shape="list", accepts_202=False, priority=3)
POST_TRANSFER = Route(
    "POST", "/v1/ledgers/{ledger}/transfers", models.Transfer, params.NewTransfer,
    writes=True, identity="id", shape="resource", accepts_202=False, priority=1)
POST_TRANSFERS = Route(
    "POST", "/v1/ledgers/{ledger}/transfers/batch", models.PostTransfersResult, params.PostTransfersRequest,
    writes=True, identity="itself", shape="list", accepts_202=False, priority=3)
READ_TRANSFER = Route(
    "GET", "/v1/ledgers/{ledger}/transfers/{transfer_id}", models.Transfer, None,
    writes=False, identity="itself", shape="resource", accepts_202=False, priority=2)
CANCEL_TRANSFER = Route(
    "POST", "/v1/ledgers/{ledger}/transfers/{transfer_id}/cancel", models.Transfer, None,
    writes=True, identity="itself", shape="resource", accepts_202=False, priority=1)
CAPTURE_HOLD = Route(
    "POST", "/v1/ledgers/{ledger}/transfers/{transfer_id}/capture", models.Transfer, params.HoldCapture,
    writes=True, identity="id", shape="resource", accepts_202=False, priority=0)
VOID_HOLD = Route(
    "POST", "/v1/ledgers/{ledger}/transfers/{transfer_id}/void", models.Transfer, params.VoidRequest,
    writes=True, identity="id", shape="resource", accepts_202=False, priority=0)
ADJUST_HOLD = Route(
    "POST", "/v1/ledgers/{ledger}/transfers/{transfer_id}/adjust", models.Transfer, params.HoldAdjustment,
    writes=True, identity="id", shape="resource", accepts_202=False, priority=1)
RESOLVE_HOLDS = Route(
    "POST", "/v1/ledgers/{ledger}/holds/batch", models.ResolveHoldsResult, params.ResolveHoldsRequest,
    writes=True, identity="itself", shape="list", accepts_202=False, priority=3)
REFUND_TRANSFER = Route(
    "POST", "/v1/ledgers/{ledger}/transfers/{transfer_id}/refund", models.Transfer, params.Refund,
    writes=True, identity="id", shape="resource", accepts_202=False, priority=1)
LIST_TRANSACTIONS = Route(
    "GET", "/v1/ledgers/{ledger}/transactions", models.TransactionPage, None,
    writes=False, identity="itself", shape="list", accepts_202=False, priority=3)
POST_TRANSACTION = Route(
    "POST", "/v1/ledgers/{ledger}/transactions", models.Transaction, params.NewTransaction,
    writes=True, identity="id", shape="resource", accepts_202=False, priority=1)
READ_TRANSACTION = Route(
    "GET", "/v1/ledgers/{ledger}/transactions/{transaction_id}", models.Transaction, None,
    writes=False, identity="itself", shape="resource", accepts_202=False, priority=2)
READ_ANNOTATIONS = Route(
    "GET", "/v1/ledgers/{ledger}/transactions/{transaction_id}/annotations", models.TransactionAnnotations, None,
    writes=False, identity="itself", shape="object", accepts_202=False, priority=2)
CHANGE_ANNOTATIONS = Route(
    "PATCH", "/v1/ledgers/{ledger}/transactions/{transaction_id}/annotations", models.TransactionAnnotations, params.AnnotationsChange,
    writes=True, identity="itself", shape="object", accepts_202=False, priority=3)
CANCEL_TRANSACTION = Route(
    "POST", "/v1/ledgers/{ledger}/transactions/{transaction_id}/cancel", models.Transaction, None,
    writes=True, identity="itself", shape="resource", accepts_202=False, priority=1)
CAPTURE_TRANSACTION = Route(
    "POST", "/v1/ledgers/{ledger}/transactions/{transaction_id}/capture", models.Transaction, params.TransactionCapture,
    writes=True, identity="id", shape="resource", accepts_202=False, priority=0)
VOID_TRANSACTION = Route(
    "POST", "/v1/ledgers/{ledger}/transactions/{transaction_id}/void", models.Transaction, params.VoidRequest,
    writes=True, identity="id", shape="resource", accepts_202=False, priority=0)
ADJUST_TRANSACTION = Route(
    "POST", "/v1/ledgers/{ledger}/transactions/{transaction_id}/adjust", models.Transaction, params.HoldAdjustment,
    writes=True, identity="id", shape="resource", accepts_202=False, priority=1)
REFUND_TRANSACTION = Route(
    "POST", "/v1/ledgers/{ledger}/transactions/{transaction_id}/refund", models.Transaction, params.TransactionRefund,
    writes=True, identity="id", shape="resource", accepts_202=False, priority=1)
LIST_RECONCILIATIONS = Route(
    "GET", "/v1/audit/reconciliations", models.ListReconciliationsResult, None,
    writes=False, identity="itself", shape="list", accepts_202=False, priority=4)
RECONCILE = Route(
    "POST", "/v1/audit/reconciliations", models.Job, params.ReconciliationInput,
    writes=True, identity="id", shape="resource", accepts_202=True, priority=4)
READ_RECONCILIATION = Route(
    "GET", "/v1/audit/reconciliations/{reconciliation_id}", models.Reconciliation, None,
    writes=False, identity="itself", shape="resource", accepts_202=False, priority=4)
DECIDE_RECONCILIATION = Route(
    "POST", "/v1/audit/reconciliations/{reconciliation_id}/decisions", models.StoredRecord, params.Decisions,
    writes=True, identity="none", shape="object", accepts_202=False, priority=4)
RECONCILE_FILE = Route(
    "POST", "/v1/audit/statements", models.Job, None,
    writes=True, identity="header", shape="resource", accepts_202=True, priority=4)
RECONCILE_LEDGER_FILE = Route(
    "POST", "/v1/ledgers/{ledger}/audit/statements", models.Job, None,
    writes=True, identity="header", shape="resource", accepts_202=True, priority=4)
LIST_ACCOUNT_RECONCILIATIONS = Route(
    "GET", "/v1/ledgers/{ledger}/audit/reconciliations", models.ReconciliationPage, None,
    writes=False, identity="itself", shape="list", accepts_202=False, priority=4)
READ_LEDGER_RECONCILIATION = Route(
    "GET", "/v1/ledgers/{ledger}/audit/reconciliations/{reconciliation_id}", models.Reconciliation, None,
    writes=False, identity="itself", shape="resource", accepts_202=False, priority=4)
DECIDE_IN_LEDGER = Route(
    "POST", "/v1/ledgers/{ledger}/audit/reconciliations/{reconciliation_id}/decisions", models.StoredRecord, params.Decisions,
    writes=True, identity="none", shape="object", accepts_202=False, priority=4)
READ_ACCOUNT_RECONCILIATION = Route(
    "GET", "/v1/ledgers/{ledger}/accounts/{account_id}/reconciliation", models.ReconciliationResult, None,
    writes=False, identity="itself", shape="object", accepts_202=False, priority=4)
RECONCILE_AGAIN = Route(
    "POST", "/v1/ledgers/{ledger}/accounts/{account_id}/reconciliation", models.Job, None,
    writes=True, identity="header", shape="resource", accepts_202=True, priority=4)
READ_RECONCILIATION_SETTINGS = Route(
    "GET", "/v1/ledgers/{ledger}/accounts/{account_id}/reconciliation-settings", models.ReconciliationSettings, None,
    writes=False, identity="itself", shape="object", accepts_202=False, priority=4)
SET_RECONCILIATION_SETTINGS = Route(
    "PUT", "/v1/ledgers/{ledger}/accounts/{account_id}/reconciliation-settings", models.ReconciliationSettings, params.NewReconciliationSettings,
    writes=True, identity="itself", shape="object", accepts_202=False, priority=3)
READ_TRANSFER_RECONCILIATION = Route(
    "GET", "/v1/ledgers/{ledger}/transfers/{transfer_id}/reconciliation", models.TransferReconciliation, None,
    writes=False, identity="itself", shape="object", accepts_202=False, priority=4)
TRY_TRANSFERS = Route(
    "POST", "/v1/ledgers/{ledger}/trials/batch", models.TryTransfersResult, params.TryTransfersRequest,
    writes=False, identity="itself", shape="list", accepts_202=False, priority=3)
LIST_IMPORTS = Route(
    "GET", "/v1/ledgers/{ledger}/imports", models.RecordPage, None,
    writes=False, identity="itself", shape="list", accepts_202=False, priority=3)
RECORD_IMPORT = Route(
    "POST", "/v1/ledgers/{ledger}/imports", models.StoredRecord, params.ImportRecord,
    writes=True, identity="none", shape="object", accepts_202=False, priority=3)
PREVIEW_IMPORT = Route(
    "POST", "/v1/ledgers/{ledger}/imports/preview", models.ImportPreview, None,
    writes=False, identity="itself", shape="object", accepts_202=False, priority=3)
LIST_IMPORT_MARKS = Route(
    "GET", "/v1/ledgers/{ledger}/import-marks/{import_mark_id}", models.RecordPage, None,
    writes=False, identity="itself", shape="list", accepts_202=False, priority=3)
RECORD_IMPORT_MARKS = Route(
    "POST", "/v1/ledgers/{ledger}/import-marks/{import_mark_id}", models.StoredRecord, params.MarksRecordParams,
    writes=True, identity="none", shape="object", accepts_202=False, priority=3)
LIST_MAPPINGS = Route(
    "GET", "/v1/mappings", models.RecordPage, None,
    writes=False, identity="itself", shape="list", accepts_202=False, priority=3)
SAVE_MAPPING = Route(
    "POST", "/v1/mappings", models.StoredRecord, params.MappingRecord,
    writes=True, identity="none", shape="object", accepts_202=False, priority=3)
READ_AUDIT_STATUS = Route(
    "GET", "/v1/audit/status", models.AuditStatus, None,
    writes=False, identity="itself", shape="object", accepts_202=False, priority=-1)
LIST_AUDIT_REPORTS = Route(
    "GET", "/v1/audit/reports", models.ListAuditReportsResult, None,
    writes=False, identity="itself", shape="list", accepts_202=False, priority=4)
RUN_AUDIT = Route(
    "POST", "/v1/audit/reports", models.Job, None,
    writes=True, identity="header", shape="resource", accepts_202=True, priority=4)
READ_AUDIT_REPORT = Route(
    "GET", "/v1/audit/reports/{report_id}", models.AuditReport, None,
    writes=False, identity="itself", shape="object", accepts_202=False, priority=4)
LIST_LEDGER_AUDIT_REPORTS = Route(
    "GET", "/v1/ledgers/{ledger}/audit/reports", models.ListLedgerAuditReportsResult, None,
    writes=False, identity="itself", shape="list", accepts_202=False, priority=4)
RUN_LEDGER_AUDIT = Route(
    "POST", "/v1/ledgers/{ledger}/audit/reports", models.Job, None,
    writes=True, identity="header", shape="resource", accepts_202=True, priority=4)
READ_LEDGER_AUDIT_REPORT = Route(
    "GET", "/v1/ledgers/{ledger}/audit/reports/{report_id}", models.AuditReport, None,
    writes=False, identity="itself", shape="object", accepts_202=False, priority=4)
READ_JOURNAL_ENDS = Route(
    "GET", "/v1/audit/journal", models.JournalEnds, None,
    writes=False, identity="itself", shape="list", accepts_202=False, priority=-1)
READ_AUDIT_JOURNAL = Route(
    "GET", "/v1/audit/journal/{shard}", bytes, None,
    writes=False, identity="itself", shape="any", accepts_202=False, priority=-1)
READ_AUDIT_ACCOUNTS = Route(
    "GET", "/v1/audit/accounts/{shard}", bytes, None,
    writes=False, identity="itself", shape="any", accepts_202=False, priority=4)
READ_ARCHIVE_SEGMENTS = Route(
    "GET", "/v1/audit/archive/{shard}", models.ArchiveSegments, None,
    writes=False, identity="itself", shape="object", accepts_202=False, priority=4)
READ_AUDIT_CLASS_SUMS = Route(
    "GET", "/v1/audit/class-sums/{shard}", bytes, None,
    writes=False, identity="itself", shape="any", accepts_202=False, priority=4)
READ_AUDIT_INDEXES = Route(
    "GET", "/v1/audit/indexes/{shard}", bytes, None,
    writes=False, identity="itself", shape="any", accepts_202=False, priority=4)
PROBE_AUDIT_INDEX = Route(
    "POST", "/v1/audit/indexes/{shard}", bytes, None,
    writes=False, identity="itself", shape="any", accepts_202=False, priority=4)
REBUILD_INDEX = Route(
    "POST", "/v1/cluster/shards/{shard}/reindex", models.RebuildIndexResult, params.IndexRebuild,
    writes=True, identity="none", shape="object", accepts_202=False, priority=-1)
RUN_FULL_AUDIT = Route(
    "POST", "/v1/audit/full-reports", models.Job, None,
    writes=True, identity="header", shape="resource", accepts_202=True, priority=4)
READ_TREE_HEADS = Route(
    "GET", "/v1/audit/tree-heads", models.TreeHeads, None,
    writes=False, identity="itself", shape="list", accepts_202=False, priority=4)
READ_TREE_CONSISTENCY = Route(
    "GET", "/v1/audit/tree-heads/consistency", models.ConsistencyProof, None,
    writes=False, identity="itself", shape="object", accepts_202=False, priority=4)
READ_TRANSFER_PROOF = Route(
    "GET", "/v1/audit/proofs/transfers/{ledger}/{transfer_id}", models.TransferProof, None,
    writes=False, identity="itself", shape="object", accepts_202=False, priority=4)
READ_CLUSTER = Route(
    "GET", "/v1/cluster", models.Cluster, None,
    writes=False, identity="itself", shape="object", accepts_202=False, priority=-1)
LIST_NODES = Route(
    "GET", "/v1/cluster/nodes", models.ClusterNodes, None,
    writes=False, identity="itself", shape="list", accepts_202=False, priority=-1)
PUT_NODE = Route(
    "PUT", "/v1/cluster/nodes/{node_id}", models.ClusterChange, params.NodeRequest,
    writes=True, identity="request", shape="object", accepts_202=False, priority=-1)
REPLACE_NODE = Route(
    "POST", "/v1/cluster/nodes/{node_id}/replace", models.ClusterChange, params.NodeReplacement,
    writes=True, identity="request", shape="object", accepts_202=False, priority=-1)
TRUST_DISK = Route(
    "POST", "/v1/cluster/nodes/{node_id}/trust-disk", models.DiskTrust, None,
    writes=True, identity="none", shape="object", accepts_202=False, priority=-1)
ACCEPT_CLOCK = Route(
    "POST", "/v1/cluster/nodes/{node_id}/accept-clock", models.AcceptedClock, None,
    writes=True, identity="none", shape="object", accepts_202=False, priority=-1)
REPAIR_ARCHIVE_SEGMENT = Route(
    "PUT", "/v1/cluster/archive/{shard}", models.RepairArchiveSegmentResult, params.SegmentRepair,
    writes=True, identity="itself", shape="object", accepts_202=False, priority=-1)
SET_FORMAT_LEVEL = Route(
    "PUT", "/v1/cluster/format-level", models.ClusterChange, params.FormatLevelRequest,
    writes=True, identity="request", shape="object", accepts_202=False, priority=-1)
PUT_SHARD = Route(
    "PUT", "/v1/cluster/shards/{shard}", models.ClusterChange, params.ShardRequest,
    writes=True, identity="request", shape="object", accepts_202=False, priority=-1)
PLAN_REBALANCE = Route(
    "GET", "/v1/cluster/rebalance", models.RebalancePlan, None,
    writes=False, identity="itself", shape="object", accepts_202=False, priority=-1)
START_REBALANCE = Route(
    "POST", "/v1/cluster/rebalance", models.ClusterChange, params.RebalanceRequest,
    writes=True, identity="request", shape="object", accepts_202=False, priority=-1)
LIST_ENDPOINTS = Route(
    "GET", "/v1/endpoints", models.EndpointList, None,
    writes=False, identity="itself", shape="list", accepts_202=False, priority=-1)
LIST_SETTINGS = Route(
    "GET", "/v1/cluster/settings", models.SettingList, None,
    writes=False, identity="itself", shape="list", accepts_202=False, priority=-1)
PUT_SETTING = Route(
    "PUT", "/v1/cluster/settings/{setting_id}", models.ClusterChange, params.SettingRequest,
    writes=True, identity="request", shape="object", accepts_202=False, priority=-1)
LIST_CHANGES = Route(
    "GET", "/v1/cluster/changes", models.SettingChangeList, None,
    writes=False, identity="itself", shape="list", accepts_202=False, priority=-1)
ROLL_BACK_CHANGE = Route(
    "POST", "/v1/cluster/changes/{change_id}/rollback", models.ClusterChange, params.RollbackRequest,
    writes=True, identity="request", shape="object", accepts_202=False, priority=-1)
READ_NODE_STATUS = Route(
    "GET", "/v1/cluster/status", models.NodeStatus, None,
    writes=False, identity="itself", shape="object", accepts_202=False, priority=-1)
LIST_ALERTS = Route(
    "GET", "/v1/alerts", models.AlertList, None,
    writes=False, identity="itself", shape="list", accepts_202=False, priority=-1)
READ_METRICS_HISTORY = Route(
    "GET", "/v1/metrics/history", models.MinuteList, None,
    writes=False, identity="itself", shape="list", accepts_202=False, priority=-1)
LIST_IN_DOUBT = Route(
    "GET", "/v1/audit/in-doubt", models.InDoubtList, None,
    writes=False, identity="itself", shape="list", accepts_202=False, priority=-1)
LIST_DRILLS = Route(
    "GET", "/v1/drills", models.DrillList, None,
    writes=False, identity="itself", shape="list", accepts_202=False, priority=-1)
POST_DRILL = Route(
    "POST", "/v1/drills", models.ClusterChange, params.DrillReport,
    writes=True, identity="request", shape="object", accepts_202=False, priority=-1)
LIST_BACKUPS = Route(
    "GET", "/v1/backups", models.BackupList, None,
    writes=False, identity="itself", shape="list", accepts_202=False, priority=-1)
PUT_BACKUP = Route(
    "PUT", "/v1/backups/{backup_id}", dict, params.BackupReport,
    writes=True, identity="itself", shape="object", accepts_202=False, priority=-1)
READ_SELF = Route(
    "GET", "/v1/access/self", models.Caller, None,
    writes=False, identity="itself", shape="object", accepts_202=False, priority=-1)
CREATE_TOKEN = Route(
    "POST", "/v1/access/tokens", models.ShortToken, params.TokenRequest,
    writes=True, identity="none", shape="object", accepts_202=False, priority=-1)
LIST_KEYS = Route(
    "GET", "/v1/access/keys", models.KeyPage, None,
    writes=False, identity="itself", shape="list", accepts_202=False, priority=-1)
CREATE_KEY = Route(
    "POST", "/v1/access/keys", models.Key, params.NewKey,
    writes=True, identity="none", shape="object", accepts_202=False, priority=-1)
READ_KEY = Route(
    "GET", "/v1/access/keys/{key_id}", models.Key, None,
    writes=False, identity="itself", shape="object", accepts_202=False, priority=-1)
REVOKE_KEY = Route(
    "DELETE", "/v1/access/keys/{key_id}", models.Key, None,
    writes=True, identity="itself", shape="object", accepts_202=False, priority=-1)
ROTATE_KEY = Route(
    "POST", "/v1/access/keys/{key_id}/rotate", models.Key, params.KeyRotation,
    writes=True, identity="none", shape="object", accepts_202=False, priority=-1)
LIST_BLOCKED_TOKENS = Route(
    "GET", "/v1/access/blocked-tokens", models.BlockedTokensPage, None,
    writes=False, identity="itself", shape="list", accepts_202=False, priority=-1)
BLOCK_TOKENS = Route(
    "POST", "/v1/access/blocked-tokens", models.BlockedTokens, params.BlockedTokensParams,
    writes=True, identity="none", shape="object", accepts_202=False, priority=-1)
LIST_WEBHOOKS = Route(
    "GET", "/v1/ledgers/{ledger}/webhooks", models.WebhookPage, None,
    writes=False, identity="itself", shape="list", accepts_202=False, priority=3)
CREATE_WEBHOOK = Route(
    "POST", "/v1/ledgers/{ledger}/webhooks", models.Webhook, params.NewWebhook,
    writes=True, identity="itself", shape="resource", accepts_202=False, priority=3)
READ_WEBHOOK = Route(
    "GET", "/v1/ledgers/{ledger}/webhooks/{webhook_id}", models.Webhook, None,
    writes=False, identity="itself", shape="resource", accepts_202=False, priority=3)
CHANGE_WEBHOOK = Route(
    "PATCH", "/v1/ledgers/{ledger}/webhooks/{webhook_id}", models.Webhook, params.WebhookChange,
    writes=True, identity="itself", shape="resource", accepts_202=False, priority=3)
DELETE_WEBHOOK = Route(
    "DELETE", "/v1/ledgers/{ledger}/webhooks/{webhook_id}", models.Webhook, None,
    writes=True, identity="itself", shape="resource", accepts_202=False, priority=3)
ROTATE_WEBHOOK_SECRET = Route(
    "POST", "/v1/ledgers/{ledger}/webhooks/{webhook_id}/rotate", models.Webhook, params.RotateWebhookSecretRequest,
    writes=True, identity="header", shape="resource", accepts_202=False, priority=3)
REPLAY_WEBHOOK = Route(
    "POST", "/v1/ledgers/{ledger}/webhooks/{webhook_id}/replay", models.Webhook, params.ReplayWebhookRequest,
    writes=True, identity="none", shape="resource", accepts_202=False, priority=3)
LIST_DEAD_LETTERS = Route(
    "GET", "/v1/ledgers/{ledger}/webhooks/{webhook_id}/dead-letters", models.DeadLetterPage, None,
    writes=False, identity="itself", shape="list", accepts_202=False, priority=3)
READ_APPROVAL_RULES = Route(
    "GET", "/v1/ledgers/{ledger}/approval-rules", models.ApprovalRules, None,
    writes=False, identity="itself", shape="object", accepts_202=False, priority=3)
SET_APPROVAL_RULES = Route(
    "PUT", "/v1/ledgers/{ledger}/approval-rules", models.ApprovalRules, params.ApprovalRulesRequest,
    writes=True, identity="itself", shape="object", accepts_202=False, priority=3)
LIST_APPROVALS = Route(
    "GET", "/v1/ledgers/{ledger}/approvals", models.ApprovalPage, None,
    writes=False, identity="itself", shape="list", accepts_202=False, priority=3)
READ_APPROVAL = Route(
    "GET", "/v1/ledgers/{ledger}/approvals/{approval_id}", models.Approval, None,
    writes=False, identity="itself", shape="resource", accepts_202=False, priority=3)
APPROVE = Route(
    "POST", "/v1/ledgers/{ledger}/approvals/{approval_id}/approve", models.Approval, params.ApproveRequest,
    writes=True, identity="none", shape="resource", accepts_202=False, priority=3)
DECLINE = Route(
    "POST", "/v1/ledgers/{ledger}/approvals/{approval_id}/decline", models.Approval, params.DeclineRequest,
    writes=True, identity="none", shape="resource", accepts_202=False, priority=3)
LIST_ACCESS_JOURNAL = Route(
    "GET", "/v1/access/journal", models.AccessNotePage, None,
    writes=False, identity="itself", shape="list", accepts_202=False, priority=4)
EMPTY_SANDBOX = Route(
    "POST", "/v1/ledgers/{ledger}/empty", models.LedgerInfo, params.EmptySandboxRequest,
    writes=True, identity="none", shape="resource", accepts_202=False, priority=3)
CHECK_LIVE = Route(
    "GET", "/livez", models.CheckLiveResult, None,
    writes=False, identity="itself", shape="object", accepts_202=False, priority=-1)
CHECK_READY = Route(
    "GET", "/readyz", models.CheckReadyResult, None,
    writes=False, identity="itself", shape="object", accepts_202=False, priority=-1)
READ_METRICS = Route(
    "GET", "/metrics", str, None,
    writes=False, identity="itself", shape="any", accepts_202=False, priority=-1)
READ_OPEN_API = Route(
    "GET", "/openapi.json", dict, None,
    writes=False, identity="itself", shape="object", accepts_202=False, priority=4)
READ_API_REFERENCE = Route(
    "GET", "/docs", str, None,
    writes=False, identity="itself", shape="any", accepts_202=False, priority=4)
READ_FRONT_PAGE = Route(
    "GET", "/", str, None,
    writes=False, identity="itself", shape="any", accepts_202=False, priority=-1)
READ_CONSOLE_ASSET = Route(
    "GET", "/assets/{asset_id}", str, None,
    writes=False, identity="itself", shape="any", accepts_202=False, priority=-1)
