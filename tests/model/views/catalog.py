"""All views by name, in the order in which they are checked after a history."""
from collections.abc import Callable

from harness.session import Session
from reference.state import Ledger
from views import (accounts, annotations, charts, cursors, events, exports, lists, periods, reconciliation, replays, statements, statuses,
                   transfers, warehouse, webhooks)

READS: dict[str, Callable[[Session, Ledger], None]] = {
    "accounts": accounts.check_accounts,
    "holds": accounts.check_holds,
    "personal": accounts.check_personal_data,
    "transfers": transfers.check_transfers,
    "statements": statements.check_statements,
    "balances": periods.check_past_balances,
    "trial-balance": periods.check_trial_balance,
    "periods": periods.check_periods,
    "chart": charts.check_chart,
    "sums": charts.check_sums,
    "reports": charts.check_reports,
    "totals": charts.check_totals,
    "uncleared": charts.check_uncleared,
    "lists": lists.check_transfer_lists,
    "account-search": lists.check_account_search,
    "annotations": annotations.check_annotations,
    "exports": exports.check_exports,
    "reconciliation": reconciliation.check_reconciliation,
    "events": events.check_events,
    "webhooks": webhooks.check_webhooks,
}

# The last two send writes.
VIEWS = READS | {"status": statuses.check_status, "warehouse": warehouse.check_warehouse,
                 "replays": replays.check_replays, "cursors": cursors.check_cursors}
