"""Spelling of names, and the standard names that SDKs use where the OpenAPI document keeps an older one."""
import re
import textwrap

NOTICE = "Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT."

OPERATION_NAMES = {
    "consoleAsset": "readConsoleAsset", "contract": "readOpenApi", "decide": "decideReconciliation", "endWebhook": "deleteWebhook",
    "exportBooks": "export", "forgetSubject": "eraseSubject", "frontPage": "readFrontPage", "getApproval": "readApproval",
    "getApprovalRules": "readApprovalRules", "getMetricsHistory": "readMetricsHistory", "keepImport": "recordImport",
    "keepImportMark": "recordImportMarks", "keepMapping": "saveMapping", "live": "checkLive", "makeKey": "createKey",
    "makeShortToken": "createToken", "metrics": "readMetrics", "ready": "checkReady", "reference": "readApiReference",
}

TYPE_NAMES = {
    "AuditJobOrReadAuditReportResultOther": "AuditReport", "AuditJobOrReadLedgerAuditReportResultOther": "AuditReport",
    "BalancesOrNamedBalanceBalancesOther": "AccountBalances", "Door": "Endpoint", "DoorList": "EndpointList", "Doubt": "InDoubtTransaction",
    "DoubtList": "InDoubtList", "EventOrTypedEvent": "LedgerEvent", "FollowUp": "VoidRequest", "FourEyes": "ApprovalRules",
    "FourEyesWish": "ApprovalRulesRequest", "GroupSumOrNamedBalance": "BalanceRow", "HoldPosting": "HoldCapture", "Kept": "StoredRecord",
    "KeptPage": "RecordPage", "Ledger": "LedgerInfo", "LevelWish": "FormatLevelRequest", "NodeWish": "NodeRequest",
    "RefusalFigures": "DeclineDetails", "RefusedTokens": "BlockedTokens", "RefusedTokensPage": "BlockedTokensPage", "Reversal": "Refund",
    "SettingWish": "SettingRequest", "ShardWish": "ShardRequest", "ShortTokenWish": "TokenRequest", "TransactionReversal": "TransactionRefund",
    "UndoWish": "RollbackRequest", "NewTransactionTransfersItem": "NewLeg", "AccountOrAccountReceipt": "AccountResult",
    "BalancesOrPastBalances": "AccountBalances", "DecisionsDecisionsItem": "Decision",
}


def words(name: str) -> list[str]:
    return [word.lower() for word in re.findall(r"[A-Z]?[a-z0-9]+|[A-Z]+(?![a-z])", name)]


def snake(name: str) -> str:
    return "_".join(words(name))


def pascal(name: str) -> str:
    return "".join(word.capitalize() for word in words(name))


def camel(name: str) -> str:
    return pascal(name)[0].lower() + pascal(name)[1:]


def wrapped(text: str, prefix: str) -> list[str]:
    """Comment lines; none for an empty text."""
    return textwrap.wrap(text, 130, initial_indent=prefix, subsequent_indent=prefix, break_long_words=False, break_on_hyphens=False)
