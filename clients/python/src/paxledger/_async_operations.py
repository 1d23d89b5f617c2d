# Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
"""One method for each route of the API."""
import datetime as dt
from collections.abc import AsyncIterator, Mapping, Sequence
from typing import Any, BinaryIO, Literal

from . import _routes, models, params
from ._codec import NOT_GIVEN, Amount, NotGiven, given
from ._request import RequestOptions
from ._async import AsyncCaller


class AsyncClientOperations(AsyncCaller):
    async def list_ledgers(
        self,
        *,
        limit: int | None = None,
        cursor: str | None = None,
        options: RequestOptions | None = None,
    ) -> models.LedgerPage:
        """List ledgers.

        GET /v1/ledgers

        Args:
            cursor: For pagination, the `next_cursor` of the previous page.
        """
        result: models.LedgerPage = await self._call(
            _routes.LIST_LEDGERS,
            options,
            query={
                "limit": given(limit),
                "cursor": given(cursor),
            },
        )
        return result

    def iter_ledgers(
        self,
        *,
        limit: int | None = None,
        options: RequestOptions | None = None,
    ) -> AsyncIterator[models.LedgerInfo]:
        """Like `list_ledgers`, but yields the items of all pages.

        GET /v1/ledgers
        """
        result: AsyncIterator[models.LedgerInfo] = self._iterate(
            _routes.LIST_LEDGERS,
            options,
            query={
                "limit": given(limit),
            },
        )
        return result

    async def create_ledger(
        self,
        *,
        id: str | None = None,
        metadata: Mapping[str, Any] | None = None,
        placement: Literal["together", "spread"] | None | NotGiven = NOT_GIVEN,
        shard: int | None | NotGiven = NOT_GIVEN,
        sandbox: bool | None = None,
        time_zone: str | None = None,
        day_ends: str | None = None,
        search: params.SearchRulesParams | None | NotGiven = NOT_GIVEN,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.LedgerInfo:
        """Create a ledger.

        POST /v1/ledgers

        Args:
            id: Required unless the `Idempotency-Key` header gives it.
            metadata: Your own JSON object of up to 4 KiB. It is stored as you sent it.
            placement: Cannot be changed later.
            shard: The shard of a `together` ledger or a sandbox, counted from 0.
            sandbox: Creates a test ledger without real money.
            time_zone: An IANA time zone name.
            day_ends: The cut-off: the local time at which a business day ends.
            search: The fields by which you can search transfers and accounts.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.LedgerInfo = await self._call(
            _routes.CREATE_LEDGER,
            options,
            query={
                "dry_run": given(dry_run),
            },
            body={
                "id": given(id),
                "metadata": given(metadata),
                "placement": placement,
                "shard": shard,
                "sandbox": given(sandbox),
                "time_zone": given(time_zone),
                "day_ends": given(day_ends),
                "search": search,
            },
        )
        return result

    async def list_reconciliations(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> models.ListReconciliationsResult:
        """List reconciliations.

        GET /v1/audit/reconciliations
        """
        result: models.ListReconciliationsResult = await self._call(
            _routes.LIST_RECONCILIATIONS,
            options,
        )
        return result

    async def reconcile(
        self,
        *,
        id: str | None = None,
        ledger: str | None = None,
        account: str,
        from_: dt.datetime | None = None,
        until: dt.datetime | None = None,
        days_apart_max: int | None = None,
        perspective: Literal["same", "opposite"] | None = None,
        delimiter: str | None = None,
        date_format: str | None = None,
        columns: params.ReconciliationInputColumns,
        retention_seconds: int | None = None,
        csv: str,
        options: RequestOptions | None = None,
    ) -> models.Job:
        """Reconcile an account against a CSV statement.

        POST /v1/audit/reconciliations

        Args:
            ledger: Defaults to `main`.
            account: The id of an account or a transaction.
            from_: The start of the period.
            until: The end of the period.
            days_apart_max: The date tolerance for matching, in days.
            perspective: Use `opposite` if a credit on the statement is a debit on your account.
            delimiter: Defaults to a comma.
            date_format: A strftime format.
            columns: Templates with column names in braces, such as `{booking}-{number}`.
            retention_seconds: Erases the text of the statement this long after the reconciliation finishes.
            csv: The content of the file.
        """
        result: models.Job = await self._call(
            _routes.RECONCILE,
            options,
            body={
                "id": given(id),
                "ledger": given(ledger),
                "account": account,
                "from": given(from_),
                "until": given(until),
                "days_apart_max": given(days_apart_max),
                "perspective": given(perspective),
                "delimiter": given(delimiter),
                "date_format": given(date_format),
                "columns": columns,
                "retention_seconds": given(retention_seconds),
                "csv": csv,
            },
        )
        return result

    async def read_reconciliation(
        self,
        reconciliation_id: str,
        *,
        options: RequestOptions | None = None,
    ) -> models.Reconciliation:
        """Get a reconciliation.

        GET /v1/audit/reconciliations/{reconciliation_id}
        """
        result: models.Reconciliation = await self._call(
            _routes.READ_RECONCILIATION,
            options,
            path={
                "reconciliation_id": reconciliation_id,
            },
        )
        return result

    async def decide_reconciliation(
        self,
        reconciliation_id: str,
        *,
        decisions: Sequence[params.Decision],
        options: RequestOptions | None = None,
    ) -> models.StoredRecord:
        """Resolve open lines of a reconciliation.

        POST /v1/audit/reconciliations/{reconciliation_id}/decisions
        """
        result: models.StoredRecord = await self._call(
            _routes.DECIDE_RECONCILIATION,
            options,
            path={
                "reconciliation_id": reconciliation_id,
            },
            body={
                "decisions": decisions,
            },
        )
        return result

    async def reconcile_file(
        self,
        file: bytes,
        *,
        account: str,
        ledger: str | None = None,
        from_: dt.datetime | None = None,
        until: dt.datetime | None = None,
        days_apart_max: int | None = None,
        perspective: Literal["same", "opposite"] | None = None,
        alone: bool | None = None,
        mapping: str | None = None,
        retention_seconds: int | None = None,
        options: RequestOptions | None = None,
    ) -> models.Job:
        """Reconcile a bank statement file.

        POST /v1/audit/statements

        Args:
            ledger: Defaults to `main`.
            alone: If true, open lines are not carried over from earlier statements or to later ones.
            mapping: Mapping lines such as `amount = {Betrag}`.
        """
        result: models.Job = await self._call(
            _routes.RECONCILE_FILE,
            options,
            query={
                "account": account,
                "ledger": given(ledger),
                "from": given(from_),
                "until": given(until),
                "days_apart_max": given(days_apart_max),
                "perspective": given(perspective),
                "alone": given(alone),
                "mapping": given(mapping),
                "retention_seconds": given(retention_seconds),
            },
            upload=file,
        )
        return result

    async def list_mappings(
        self,
        *,
        limit: int | None = None,
        cursor: str | None = None,
        options: RequestOptions | None = None,
    ) -> models.RecordPage:
        """List shared mappings, newest first.

        GET /v1/mappings

        Args:
            cursor: For pagination, the `next_cursor` of the previous page.
        """
        result: models.RecordPage = await self._call(
            _routes.LIST_MAPPINGS,
            options,
            query={
                "limit": given(limit),
                "cursor": given(cursor),
            },
        )
        return result

    def iter_mappings(
        self,
        *,
        limit: int | None = None,
        options: RequestOptions | None = None,
    ) -> AsyncIterator[models.RecordPageItem]:
        """Like `list_mappings`, but yields the items of all pages.

        GET /v1/mappings
        """
        result: AsyncIterator[models.RecordPageItem] = self._iterate(
            _routes.LIST_MAPPINGS,
            options,
            query={
                "limit": given(limit),
            },
        )
        return result

    async def save_mapping(
        self,
        *,
        name: str,
        text: str,
        options: RequestOptions | None = None,
    ) -> models.StoredRecord:
        """Store a shared mapping.

        POST /v1/mappings

        Args:
            text: Mapping lines such as `amount = {Betrag}`.
        """
        result: models.StoredRecord = await self._call(
            _routes.SAVE_MAPPING,
            options,
            body={
                "name": name,
                "text": text,
            },
        )
        return result

    async def read_audit_status(
        self,
        *,
        indexes: str | None = None,
        options: RequestOptions | None = None,
    ) -> models.AuditStatus:
        """Get the audit status of each shard.

        GET /v1/audit/status

        Args:
            indexes: One journal index for each shard, separated by commas.
        """
        result: models.AuditStatus = await self._call(
            _routes.READ_AUDIT_STATUS,
            options,
            query={
                "indexes": given(indexes),
            },
        )
        return result

    async def list_audit_reports(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> models.ListAuditReportsResult:
        """List audit reports.

        GET /v1/audit/reports
        """
        result: models.ListAuditReportsResult = await self._call(
            _routes.LIST_AUDIT_REPORTS,
            options,
        )
        return result

    async def run_audit(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> models.Job:
        """Start an audit.

        POST /v1/audit/reports
        """
        result: models.Job = await self._call(
            _routes.RUN_AUDIT,
            options,
            body={},
        )
        return result

    async def read_audit_report(
        self,
        report_id: str,
        *,
        options: RequestOptions | None = None,
    ) -> models.AuditReport:
        """Get an audit report or job.

        GET /v1/audit/reports/{report_id}
        """
        result: models.AuditReport = await self._call(
            _routes.READ_AUDIT_REPORT,
            options,
            path={
                "report_id": report_id,
            },
        )
        return result

    async def read_audit_journal(
        self,
        shard: int,
        *,
        from_: int | None = None,
        limit: int | None = None,
        options: RequestOptions | None = None,
    ) -> bytes:
        """Read a shard's raw journal.

        GET /v1/audit/journal/{shard}

        Args:
            from_: The index of the first entry to return.
        """
        result: bytes = await self._call(
            _routes.READ_AUDIT_JOURNAL,
            options,
            path={
                "shard": shard,
            },
            query={
                "from": given(from_),
                "limit": given(limit),
            },
        )
        return result

    async def read_audit_accounts(
        self,
        shard: int,
        *,
        after: str | None = None,
        limit: int | None = None,
        options: RequestOptions | None = None,
    ) -> bytes:
        """Read a shard's raw accounts.

        GET /v1/audit/accounts/{shard}

        Args:
            after: The ledger key of the last account on the previous page: the ledger, a zero byte, and the id.
        """
        result: bytes = await self._call(
            _routes.READ_AUDIT_ACCOUNTS,
            options,
            path={
                "shard": shard,
            },
            query={
                "after": given(after),
                "limit": given(limit),
            },
        )
        return result

    async def read_audit_class_sums(
        self,
        shard: int,
        *,
        ledger: str,
        by_day: bool | None = None,
        options: RequestOptions | None = None,
    ) -> bytes:
        """Read a shard's raw class sums.

        GET /v1/audit/class-sums/{shard}

        Args:
            ledger: The ledger's name, as the journal has it.
            by_day: Returns checksums of the sums by business day instead.
        """
        result: bytes = await self._call(
            _routes.READ_AUDIT_CLASS_SUMS,
            options,
            path={
                "shard": shard,
            },
            query={
                "ledger": ledger,
                "by_day": given(by_day),
            },
        )
        return result

    async def read_tree_heads(
        self,
        *,
        shard: int | None = None,
        options: RequestOptions | None = None,
    ) -> models.TreeHeads:
        """Get the signed tree heads.

        GET /v1/audit/tree-heads

        Args:
            shard: Returns only this shard's head.
        """
        result: models.TreeHeads = await self._call(
            _routes.READ_TREE_HEADS,
            options,
            query={
                "shard": given(shard),
            },
        )
        return result

    async def read_tree_consistency(
        self,
        *,
        shard: int,
        from_: int,
        to: int | None = None,
        options: RequestOptions | None = None,
    ) -> models.ConsistencyProof:
        """Get a consistency proof.

        GET /v1/audit/tree-heads/consistency

        Args:
            from_: The `tree_size` of the older head.
            to: The size of the newer tree.
        """
        result: models.ConsistencyProof = await self._call(
            _routes.READ_TREE_CONSISTENCY,
            options,
            query={
                "shard": shard,
                "from": from_,
                "to": given(to),
            },
        )
        return result

    async def read_transfer_proof(
        self,
        ledger: str,
        transfer_id: str,
        *,
        options: RequestOptions | None = None,
    ) -> models.TransferProof:
        """Get an inclusion proof for a transfer.

        GET /v1/audit/proofs/transfers/{ledger}/{transfer_id}
        """
        result: models.TransferProof = await self._call(
            _routes.READ_TRANSFER_PROOF,
            options,
            path={
                "ledger": ledger,
                "transfer_id": transfer_id,
            },
        )
        return result

    async def read_cluster(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> models.Cluster:
        """Get the cluster status.

        GET /v1/cluster
        """
        result: models.Cluster = await self._call(
            _routes.READ_CLUSTER,
            options,
        )
        return result

    async def list_nodes(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> models.ClusterNodes:
        """List nodes.

        GET /v1/cluster/nodes
        """
        result: models.ClusterNodes = await self._call(
            _routes.LIST_NODES,
            options,
        )
        return result

    async def put_node(
        self,
        node_id: str,
        *,
        data_centre: str | None = None,
        peer_address: str | None = None,
        https_address: str | None = None,
        state: Literal["active", "draining", "gone"] | None = None,
        give_up_data_centre: bool | None = None,
        if_version: int | None = None,
        request: str | None = None,
        options: RequestOptions | None = None,
    ) -> models.ClusterChange:
        """Add or update a node.

        PUT /v1/cluster/nodes/{node_id}

        Args:
            peer_address: An address as `host:port`.
            https_address: An address as `host:port`.
            give_up_data_centre: Drains the node even if it is the last one in its data centre.
            if_version: Returns 412 unless the cluster's `version` has this value.
        """
        result: models.ClusterChange = await self._call(
            _routes.PUT_NODE,
            options,
            path={
                "node_id": node_id,
            },
            body={
                "data_centre": given(data_centre),
                "peer_address": given(peer_address),
                "https_address": given(https_address),
                "state": given(state),
                "give_up_data_centre": given(give_up_data_centre),
                "if_version": given(if_version),
                "request": given(request),
            },
        )
        return result

    async def replace_node(
        self,
        node_id: str,
        *,
        peer_address: str | None = None,
        https_address: str | None = None,
        if_version: int | None = None,
        request: str | None = None,
        options: RequestOptions | None = None,
    ) -> models.ClusterChange:
        """Replace a node that lost its disk.

        POST /v1/cluster/nodes/{node_id}/replace

        Args:
            peer_address: An address as `host:port`.
            https_address: An address as `host:port`.
        """
        result: models.ClusterChange = await self._call(
            _routes.REPLACE_NODE,
            options,
            path={
                "node_id": node_id,
            },
            body={
                "peer_address": given(peer_address),
                "https_address": given(https_address),
                "if_version": given(if_version),
                "request": given(request),
            },
        )
        return result

    async def trust_disk(
        self,
        node_id: str,
        *,
        options: RequestOptions | None = None,
    ) -> models.DiskTrust:
        """Declare that a node's disk is current.

        POST /v1/cluster/nodes/{node_id}/trust-disk
        """
        result: models.DiskTrust = await self._call(
            _routes.TRUST_DISK,
            options,
            path={
                "node_id": node_id,
            },
            body={},
        )
        return result

    async def accept_clock(
        self,
        node_id: str,
        *,
        options: RequestOptions | None = None,
    ) -> models.AcceptedClock:
        """Accept a step of a node's clock.

        POST /v1/cluster/nodes/{node_id}/accept-clock
        """
        result: models.AcceptedClock = await self._call(
            _routes.ACCEPT_CLOCK,
            options,
            path={
                "node_id": node_id,
            },
            body={},
        )
        return result

    async def set_format_level(
        self,
        *,
        level: int,
        without: Sequence[str] | None = None,
        if_version: int | None = None,
        request: str | None = None,
        options: RequestOptions | None = None,
    ) -> models.ClusterChange:
        """Finish an upgrade.

        PUT /v1/cluster/format-level

        Args:
            without: Nodes to skip because they are down.
        """
        result: models.ClusterChange = await self._call(
            _routes.SET_FORMAT_LEVEL,
            options,
            body={
                "level": level,
                "without": given(without),
                "if_version": given(if_version),
                "request": given(request),
            },
        )
        return result

    async def put_shard(
        self,
        shard: int,
        *,
        pin: str | None = None,
        unpin: str | None = None,
        if_version: int | None = None,
        request: str | None = None,
        options: RequestOptions | None = None,
    ) -> models.ClusterChange:
        """Pin or unpin a shard.

        PUT /v1/cluster/shards/{shard}

        Args:
            pin: The node that should hold the shard in its data centre.
            unpin: The node whose pin to remove.
        """
        result: models.ClusterChange = await self._call(
            _routes.PUT_SHARD,
            options,
            path={
                "shard": shard,
            },
            body={
                "pin": given(pin),
                "unpin": given(unpin),
                "if_version": given(if_version),
                "request": given(request),
            },
        )
        return result

    async def list_endpoints(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> models.EndpointList:
        """List API endpoints.

        GET /v1/endpoints
        """
        result: models.EndpointList = await self._call(
            _routes.LIST_ENDPOINTS,
            options,
        )
        return result

    async def list_settings(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> models.SettingList:
        """List cluster settings.

        GET /v1/cluster/settings
        """
        result: models.SettingList = await self._call(
            _routes.LIST_SETTINGS,
            options,
        )
        return result

    async def put_setting(
        self,
        setting_id: str,
        *,
        value: str,
        why: str | None = None,
        ledger: str | None = None,
        data_centre: str | None = None,
        node: str | None = None,
        at_once: bool | None = None,
        step_seconds: int | None = None,
        shares: Sequence[int] | None = None,
        request: str | None = None,
        if_version: int | None = None,
        options: RequestOptions | None = None,
    ) -> models.ClusterChange:
        """Change a setting.

        PUT /v1/cluster/settings/{setting_id}

        Args:
            value: The new value.
            ledger: Restricts the value to this ledger.
            data_centre: Restricts the value to this data centre.
            node: Restricts the value to this node.
            at_once: Applies the value immediately, without a staged rollout or automatic rollback.
            step_seconds: The minimum duration of each step, from 1 to 86400.
            shares: The percentage of accounts in each step, increasing and at most 50.
            request: An idempotency key.
            if_version: Returns 412 unless the cluster's `version` has this value.
        """
        result: models.ClusterChange = await self._call(
            _routes.PUT_SETTING,
            options,
            path={
                "setting_id": setting_id,
            },
            body={
                "value": value,
                "why": given(why),
                "ledger": given(ledger),
                "data_centre": given(data_centre),
                "node": given(node),
                "at_once": given(at_once),
                "step_seconds": given(step_seconds),
                "shares": given(shares),
                "request": given(request),
                "if_version": given(if_version),
            },
        )
        return result

    async def list_changes(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> models.SettingChangeList:
        """List setting changes.

        GET /v1/cluster/changes
        """
        result: models.SettingChangeList = await self._call(
            _routes.LIST_CHANGES,
            options,
        )
        return result

    async def roll_back_change(
        self,
        change_id: str,
        *,
        why: str | None = None,
        request: str | None = None,
        if_version: int | None = None,
        options: RequestOptions | None = None,
    ) -> models.ClusterChange:
        """Roll back a setting change.

        POST /v1/cluster/changes/{change_id}/rollback

        Args:
            request: An idempotency key.
            if_version: Returns 412 unless the cluster's `version` has this value.
        """
        result: models.ClusterChange = await self._call(
            _routes.ROLL_BACK_CHANGE,
            options,
            path={
                "change_id": change_id,
            },
            body={
                "why": given(why),
                "request": given(request),
                "if_version": given(if_version),
            },
        )
        return result

    async def read_node_status(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> models.NodeStatus:
        """Get the health of this node.

        GET /v1/cluster/status
        """
        result: models.NodeStatus = await self._call(
            _routes.READ_NODE_STATUS,
            options,
        )
        return result

    async def list_alerts(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> models.AlertList:
        """List this node's active alerts.

        GET /v1/alerts
        """
        result: models.AlertList = await self._call(
            _routes.LIST_ALERTS,
            options,
        )
        return result

    async def read_metrics_history(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> models.MinuteList:
        """Get this node's metrics history.

        GET /v1/metrics/history
        """
        result: models.MinuteList = await self._call(
            _routes.READ_METRICS_HISTORY,
            options,
        )
        return result

    async def list_in_doubt(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> models.InDoubtList:
        """List overdue transactions.

        GET /v1/audit/in-doubt
        """
        result: models.InDoubtList = await self._call(
            _routes.LIST_IN_DOUBT,
            options,
        )
        return result

    async def list_drills(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> models.DrillList:
        """List chaos drills.

        GET /v1/drills
        """
        result: models.DrillList = await self._call(
            _routes.LIST_DRILLS,
            options,
        )
        return result

    async def post_drill(
        self,
        *,
        passed: bool,
        summary: str | None = None,
        request: str | None = None,
        if_version: int | None = None,
        options: RequestOptions | None = None,
    ) -> models.ClusterChange:
        """Record the result of a chaos drill.

        POST /v1/drills

        Args:
            summary: Free text of up to 255 bytes.
            request: An idempotency key.
            if_version: Returns 412 unless the cluster's `version` has this value.
        """
        result: models.ClusterChange = await self._call(
            _routes.POST_DRILL,
            options,
            body={
                "passed": passed,
                "summary": given(summary),
                "request": given(request),
                "if_version": given(if_version),
            },
        )
        return result

    async def list_backups(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> models.BackupList:
        """List the status of backup writers.

        GET /v1/backups
        """
        result: models.BackupList = await self._call(
            _routes.LIST_BACKUPS,
            options,
        )
        return result

    async def put_backup(
        self,
        backup_id: str,
        *,
        age_seconds: int,
        trouble: str | None = None,
        history_changed: bool | None = None,
        options: RequestOptions | None = None,
    ) -> dict[str, Any]:
        """Report the age of a backup to this node.

        PUT /v1/backups/{backup_id}

        Args:
            history_changed: True if the cluster no longer has entries that the writer has copied.
        """
        result: dict[str, Any] = await self._call(
            _routes.PUT_BACKUP,
            options,
            path={
                "backup_id": backup_id,
            },
            body={
                "age_seconds": age_seconds,
                "trouble": given(trouble),
                "history_changed": given(history_changed),
            },
        )
        return result

    async def read_self(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> models.Caller:
        """Get your identity and permissions.

        GET /v1/access/self
        """
        result: models.Caller = await self._call(
            _routes.READ_SELF,
            options,
        )
        return result

    async def create_token(
        self,
        *,
        seconds: int | None = None,
        scopes: Sequence[str] | None = None,
        ledgers: Sequence[str] | None = None,
        options: RequestOptions | None = None,
    ) -> models.ShortToken:
        """Create a short-lived token.

        POST /v1/access/tokens

        Args:
            seconds: The token's lifetime.
            scopes: Scopes and roles.
            ledgers: Ledger ids, prefixes such as `shop-*`, or `*` for all ledgers.
        """
        result: models.ShortToken = await self._call(
            _routes.CREATE_TOKEN,
            options,
            body={
                "seconds": given(seconds),
                "scopes": given(scopes),
                "ledgers": given(ledgers),
            },
        )
        return result

    async def list_keys(
        self,
        *,
        limit: int | None = None,
        cursor: str | None = None,
        options: RequestOptions | None = None,
    ) -> models.KeyPage:
        """List API keys.

        GET /v1/access/keys

        Args:
            cursor: For pagination, the `next_cursor` of the previous page.
        """
        result: models.KeyPage = await self._call(
            _routes.LIST_KEYS,
            options,
            query={
                "limit": given(limit),
                "cursor": given(cursor),
            },
        )
        return result

    def iter_keys(
        self,
        *,
        limit: int | None = None,
        options: RequestOptions | None = None,
    ) -> AsyncIterator[models.Key]:
        """Like `list_keys`, but yields the items of all pages.

        GET /v1/access/keys
        """
        result: AsyncIterator[models.Key] = self._iterate(
            _routes.LIST_KEYS,
            options,
            query={
                "limit": given(limit),
            },
        )
        return result

    async def create_key(
        self,
        *,
        name: str,
        person: str | None = None,
        scopes: Sequence[str],
        ledgers: Sequence[str] | None = None,
        test: bool | None = None,
        expires_at: dt.datetime | None | NotGiven = NOT_GIVEN,
        rate: int | None = None,
        burst: int | None = None,
        sha256: str | None = None,
        certificate_sha256: str | None = None,
        certificate_name: str | None = None,
        options: RequestOptions | None = None,
    ) -> models.Key:
        """Create an API key.

        POST /v1/access/keys

        Args:
            person: The key's owner, which approvals use to tell people apart.
            scopes: Scopes and roles.
            ledgers: Ledger ids, prefixes such as `shop-*`, or `*` for all ledgers.
            test: Restricts the key to sandboxes.
            rate: The rate limit, in requests or batch items per second.
            burst: The number of items allowed at once.
            sha256: The SHA-256 of the secret.
            certificate_sha256: The SHA-256 of a client certificate in DER format.
            certificate_name: A subject alternative name of a certificate from the client CA, without a prefix such as `DNS:`.
        """
        result: models.Key = await self._call(
            _routes.CREATE_KEY,
            options,
            body={
                "name": name,
                "person": given(person),
                "scopes": scopes,
                "ledgers": given(ledgers),
                "test": given(test),
                "expires_at": expires_at,
                "rate": given(rate),
                "burst": given(burst),
                "sha256": given(sha256),
                "certificate_sha256": given(certificate_sha256),
                "certificate_name": given(certificate_name),
            },
        )
        return result

    async def read_key(
        self,
        key_id: str,
        *,
        options: RequestOptions | None = None,
    ) -> models.Key:
        """Get an API key.

        GET /v1/access/keys/{key_id}
        """
        result: models.Key = await self._call(
            _routes.READ_KEY,
            options,
            path={
                "key_id": key_id,
            },
        )
        return result

    async def revoke_key(
        self,
        key_id: str,
        *,
        options: RequestOptions | None = None,
    ) -> models.Key:
        """Revoke an API key.

        DELETE /v1/access/keys/{key_id}
        """
        result: models.Key = await self._call(
            _routes.REVOKE_KEY,
            options,
            path={
                "key_id": key_id,
            },
        )
        return result

    async def rotate_key(
        self,
        key_id: str,
        *,
        sha256: str | None = None,
        certificate_sha256: str | None = None,
        certificate_name: str | None = None,
        overlap_seconds: int | None = None,
        expires_at: dt.datetime | None | NotGiven = NOT_GIVEN,
        options: RequestOptions | None = None,
    ) -> models.Key:
        """Rotate an API key.

        POST /v1/access/keys/{key_id}/rotate

        Args:
            overlap_seconds: How long the previous credential stays valid.
        """
        result: models.Key = await self._call(
            _routes.ROTATE_KEY,
            options,
            path={
                "key_id": key_id,
            },
            body={
                "sha256": given(sha256),
                "certificate_sha256": given(certificate_sha256),
                "certificate_name": given(certificate_name),
                "overlap_seconds": given(overlap_seconds),
                "expires_at": expires_at,
            },
        )
        return result

    async def list_blocked_tokens(
        self,
        *,
        limit: int | None = None,
        cursor: str | None = None,
        options: RequestOptions | None = None,
    ) -> models.BlockedTokensPage:
        """List JWT blocks.

        GET /v1/access/blocked-tokens

        Args:
            cursor: For pagination, the `next_cursor` of the previous page.
        """
        result: models.BlockedTokensPage = await self._call(
            _routes.LIST_BLOCKED_TOKENS,
            options,
            query={
                "limit": given(limit),
                "cursor": given(cursor),
            },
        )
        return result

    def iter_blocked_tokens(
        self,
        *,
        limit: int | None = None,
        options: RequestOptions | None = None,
    ) -> AsyncIterator[models.BlockedTokens]:
        """Like `list_blocked_tokens`, but yields the items of all pages.

        GET /v1/access/blocked-tokens
        """
        result: AsyncIterator[models.BlockedTokens] = self._iterate(
            _routes.LIST_BLOCKED_TOKENS,
            options,
            query={
                "limit": given(limit),
            },
        )
        return result

    async def block_tokens(
        self,
        *,
        issuer: str,
        claim: Literal["sub", "client_id", "jti"],
        value: str,
        until: dt.datetime | None | NotGiven = NOT_GIVEN,
        options: RequestOptions | None = None,
    ) -> models.BlockedTokens:
        """Block JWTs by subject, client or token id.

        POST /v1/access/blocked-tokens

        Args:
            issuer: The `iss` value of an issuer in the node's configuration file.
            until: When the block ends.
        """
        result: models.BlockedTokens = await self._call(
            _routes.BLOCK_TOKENS,
            options,
            body={
                "issuer": issuer,
                "claim": claim,
                "value": value,
                "until": until,
            },
        )
        return result

    async def list_access_journal(
        self,
        *,
        caller: str | None = None,
        from_: dt.datetime | None = None,
        until: dt.datetime | None = None,
        limit: int | None = None,
        cursor: str | None = None,
        options: RequestOptions | None = None,
    ) -> models.AccessNotePage:
        """Read the access journal.

        GET /v1/access/journal

        Args:
            caller: The name of an API key, or `{issuer}/{sub}` for a JWT.
            from_: Returns only entries logged at or after this time.
            until: Returns only entries logged at or before this time.
            cursor: For pagination, the `next_cursor` of the previous page.
        """
        result: models.AccessNotePage = await self._call(
            _routes.LIST_ACCESS_JOURNAL,
            options,
            query={
                "caller": given(caller),
                "from": given(from_),
                "until": given(until),
                "limit": given(limit),
                "cursor": given(cursor),
            },
        )
        return result

    def iter_access_journal(
        self,
        *,
        caller: str | None = None,
        from_: dt.datetime | None = None,
        until: dt.datetime | None = None,
        limit: int | None = None,
        options: RequestOptions | None = None,
    ) -> AsyncIterator[models.AccessNote]:
        """Like `list_access_journal`, but yields the items of all pages.

        GET /v1/access/journal
        """
        result: AsyncIterator[models.AccessNote] = self._iterate(
            _routes.LIST_ACCESS_JOURNAL,
            options,
            query={
                "caller": given(caller),
                "from": given(from_),
                "until": given(until),
                "limit": given(limit),
            },
        )
        return result

    async def check_live(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> models.CheckLiveResult:
        """Check liveness.

        GET /livez
        """
        result: models.CheckLiveResult = await self._call(
            _routes.CHECK_LIVE,
            options,
        )
        return result

    async def check_ready(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> models.CheckReadyResult:
        """Check readiness.

        GET /readyz
        """
        result: models.CheckReadyResult = await self._call(
            _routes.CHECK_READY,
            options,
        )
        return result

    async def read_metrics(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> str:
        """Get Prometheus metrics.

        GET /metrics
        """
        result: str = await self._call(
            _routes.READ_METRICS,
            options,
        )
        return result

    async def read_open_api(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> dict[str, Any]:
        """Get the OpenAPI document.

        GET /openapi.json
        """
        result: dict[str, Any] = await self._call(
            _routes.READ_OPEN_API,
            options,
        )
        return result

    async def read_api_reference(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> str:
        """Get the API reference.

        GET /docs
        """
        result: str = await self._call(
            _routes.READ_API_REFERENCE,
            options,
        )
        return result

    async def read_front_page(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> str:
        """Get the console or a welcome page.

        GET /
        """
        result: str = await self._call(
            _routes.READ_FRONT_PAGE,
            options,
        )
        return result

    async def read_console_asset(
        self,
        asset_id: str,
        *,
        options: RequestOptions | None = None,
    ) -> str:
        """Get a console file.

        GET /assets/{asset_id}
        """
        result: str = await self._call(
            _routes.READ_CONSOLE_ASSET,
            options,
            path={
                "asset_id": asset_id,
            },
        )
        return result


class AsyncLedgerOperations(AsyncCaller):
    async def read_ledger(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> models.LedgerInfo:
        """Get a ledger.

        GET /v1/ledgers/{ledger}
        """
        result: models.LedgerInfo = await self._call(
            _routes.READ_LEDGER,
            options,
        )
        return result

    async def change_ledger(
        self,
        *,
        time_zone: str | None = None,
        day_ends: str | None = None,
        search: params.SearchRulesParams | None | NotGiven = NOT_GIVEN,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.LedgerInfo:
        """Update a ledger's calendar and search rules.

        PATCH /v1/ledgers/{ledger}

        Args:
            time_zone: An IANA time zone name.
            day_ends: The cut-off: the local time at which a business day ends.
            search: The fields by which you can search transfers and accounts.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.LedgerInfo = await self._call(
            _routes.CHANGE_LEDGER,
            options,
            query={
                "dry_run": given(dry_run),
            },
            body={
                "time_zone": given(time_zone),
                "day_ends": given(day_ends),
                "search": search,
            },
        )
        return result

    async def open_account(
        self,
        *,
        id: str | None = None,
        asset: str,
        normal_side: Literal["debit", "credit"] | None = None,
        limit: Literal["none", "debits_must_not_exceed_credits", "credits_must_not_exceed_debits"] | None = None,
        overdraft: Amount | None = None,
        metadata: Mapping[str, Any] | None = None,
        frozen: Literal["none"] | None = None,
        spending: params.SpendingParams | None | NotGiven = NOT_GIVEN,
        low_balance: Amount | None | NotGiven = NOT_GIVEN,
        subject: str | None = None,
        personal: Mapping[str, Any] | None = None,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.AccountResult:
        """Create an account.

        POST /v1/ledgers/{ledger}/accounts

        Args:
            id: The id of an account or a transaction.
            asset: A currency or other asset as `CODE/scale`.
            normal_side: The side that increases the balance.
            limit: The balance limit.
            overdraft: The amount by which the account can exceed its `limit`.
            metadata: Your own JSON object of up to 4 KiB. It is stored as you sent it.
            frozen: A new account cannot be frozen.
            spending: Limits how much payments and new holds can reduce the balance.
            low_balance: The ledger emits a `balance_low` event when the balance falls below this amount.
            subject: The id of the person that `personal` belongs to.
            personal: Personal data of up to 2,048 bytes.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.AccountResult = await self._call(
            _routes.OPEN_ACCOUNT,
            options,
            query={
                "dry_run": given(dry_run),
            },
            body={
                "id": given(id),
                "asset": asset,
                "normal_side": given(normal_side),
                "limit": given(limit),
                "overdraft": given(overdraft),
                "metadata": given(metadata),
                "frozen": given(frozen),
                "spending": spending,
                "low_balance": low_balance,
                "subject": given(subject),
                "personal": given(personal),
            },
        )
        return result

    async def list_accounts(
        self,
        *,
        prefix: str | None = None,
        metadata: Mapping[str, str] | None = None,
        subject: str | None = None,
        limit: int | None = None,
        cursor: str | None = None,
        consistency: Literal["strong", "snapshot", "local"] | None = None,
        options: RequestOptions | None = None,
    ) -> models.AccountPage:
        """List accounts.

        GET /v1/ledgers/{ledger}/accounts

        Args:
            prefix: Returns only accounts whose id starts with this prefix.
            metadata: Filters by a metadata field, as in `metadata.order=77`.
            subject: Returns only items that belong to this data subject.
            cursor: For pagination, the `next_cursor` of the previous page.
            consistency: `strong` reads an account as it was at one instant of the request, and may briefly delay payments on a
            busy one.
        """
        result: models.AccountPage = await self._call(
            _routes.LIST_ACCOUNTS,
            options,
            query={
                "prefix": given(prefix),
                "metadata": given(metadata),
                "subject": given(subject),
                "limit": given(limit),
                "cursor": given(cursor),
                "consistency": given(consistency),
            },
        )
        return result

    def iter_accounts(
        self,
        *,
        prefix: str | None = None,
        metadata: Mapping[str, str] | None = None,
        subject: str | None = None,
        limit: int | None = None,
        consistency: Literal["strong", "snapshot", "local"] | None = None,
        options: RequestOptions | None = None,
    ) -> AsyncIterator[models.Account]:
        """Like `list_accounts`, but yields the items of all pages.

        GET /v1/ledgers/{ledger}/accounts
        """
        result: AsyncIterator[models.Account] = self._iterate(
            _routes.LIST_ACCOUNTS,
            options,
            query={
                "prefix": given(prefix),
                "metadata": given(metadata),
                "subject": given(subject),
                "limit": given(limit),
                "consistency": given(consistency),
            },
        )
        return result

    async def open_accounts(
        self,
        accounts: Sequence[params.NewAccount],
        *,
        options: RequestOptions | None = None,
    ) -> list[models.OpenedItem]:
        """Create accounts in a batch. Returns a result for each item. An `in_doubt` item may have taken effect: send it again with
        its id.

        POST /v1/ledgers/{ledger}/accounts/batch
        """
        result: list[models.OpenedItem] = await self._batch(
            _routes.OPEN_ACCOUNTS,
            options,
            body={
                "accounts": accounts,
            },
        )
        return result

    async def read_account(
        self,
        account_id: str,
        *,
        consistency: Literal["strong", "snapshot", "local"] | None = None,
        options: RequestOptions | None = None,
    ) -> models.Account:
        """Get an account and its balances.

        GET /v1/ledgers/{ledger}/accounts/{account_id}

        Args:
            consistency: `strong` reads an account as it was at one instant of the request, and may briefly delay payments on a
            busy one.
        """
        result: models.Account = await self._call(
            _routes.READ_ACCOUNT,
            options,
            path={
                "account_id": account_id,
            },
            query={
                "consistency": given(consistency),
            },
        )
        return result

    async def change_account(
        self,
        account_id: str,
        *,
        limit: Literal["none", "debits_must_not_exceed_credits", "credits_must_not_exceed_debits"] | None = None,
        overdraft: Amount | None = None,
        frozen: Literal["none", "debits", "credits", "both"] | None = None,
        status: Literal["open", "closed"] | None = None,
        metadata: Mapping[str, Any] | None | NotGiven = NOT_GIVEN,
        spending: params.SpendingParams | None | NotGiven = NOT_GIVEN,
        low_balance: Amount | None | NotGiven = NOT_GIVEN,
        subject: str | None | NotGiven = NOT_GIVEN,
        personal: Mapping[str, Any] | None = None,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.AccountResult:
        """Update, freeze or close an account.

        PATCH /v1/ledgers/{ledger}/accounts/{account_id}

        Args:
            overdraft: The amount by which the account can exceed its `limit`.
            frozen: Blocks transfers, holds and captures that debit the account, credit it, or both.
            status: To be closed, the account must have no balance, no hold and no open scheduled transfer.
            metadata: Merged into the existing metadata (RFC 7396).
            spending: Limits how much payments and new holds can reduce the balance.
            low_balance: The ledger emits a `balance_low` event when the balance falls below this amount.
            subject: Personal data is encrypted for its subject.
            personal: Personal data of up to 2,048 bytes.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.AccountResult = await self._call(
            _routes.CHANGE_ACCOUNT,
            options,
            path={
                "account_id": account_id,
            },
            query={
                "dry_run": given(dry_run),
            },
            body={
                "limit": given(limit),
                "overdraft": given(overdraft),
                "frozen": given(frozen),
                "status": given(status),
                "metadata": metadata,
                "spending": spending,
                "low_balance": low_balance,
                "subject": subject,
                "personal": given(personal),
            },
        )
        return result

    async def read_balance(
        self,
        account_id: str,
        *,
        at: dt.datetime | None = None,
        on: dt.date | None = None,
        consistency: Literal["strong", "snapshot", "local"] | None = None,
        options: RequestOptions | None = None,
    ) -> models.ReadBalanceResult:
        """Get a current or historical balance.

        GET /v1/ledgers/{ledger}/accounts/{account_id}/balance

        Args:
            at: A time that is not in the future.
            on: A business day.
            consistency: `strong` reads an account as it was at one instant of the request, and may briefly delay payments on a
            busy one.
        """
        result: models.ReadBalanceResult = await self._call(
            _routes.READ_BALANCE,
            options,
            path={
                "account_id": account_id,
            },
            query={
                "at": given(at),
                "on": given(on),
                "consistency": given(consistency),
            },
        )
        return result

    async def list_postings(
        self,
        account_id: str,
        *,
        from_: dt.datetime | None = None,
        until: dt.datetime | None = None,
        on: dt.date | None = None,
        from_date: dt.date | None = None,
        until_date: dt.date | None = None,
        order: Literal["oldest_first", "newest_first"] | None = None,
        limit: int | None = None,
        cursor: str | None = None,
        consistency: Literal["strong", "snapshot", "local"] | None = None,
        options: RequestOptions | None = None,
    ) -> models.StatementPage:
        """Get an account statement.

        GET /v1/ledgers/{ledger}/accounts/{account_id}/postings

        Args:
            on: A business day.
            from_date: The first business day to include.
            until_date: The last business day to include.
            cursor: For pagination, the `next_cursor` of the previous page.
            consistency: `strong` reads an account as it was at one instant of the request, and may briefly delay payments on a
            busy one.
        """
        result: models.StatementPage = await self._call(
            _routes.LIST_POSTINGS,
            options,
            path={
                "account_id": account_id,
            },
            query={
                "from": given(from_),
                "until": given(until),
                "on": given(on),
                "from_date": given(from_date),
                "until_date": given(until_date),
                "order": given(order),
                "limit": given(limit),
                "cursor": given(cursor),
                "consistency": given(consistency),
            },
        )
        return result

    def iter_postings(
        self,
        account_id: str,
        *,
        from_: dt.datetime | None = None,
        until: dt.datetime | None = None,
        on: dt.date | None = None,
        from_date: dt.date | None = None,
        until_date: dt.date | None = None,
        order: Literal["oldest_first", "newest_first"] | None = None,
        limit: int | None = None,
        consistency: Literal["strong", "snapshot", "local"] | None = None,
        options: RequestOptions | None = None,
    ) -> AsyncIterator[models.StatementLine]:
        """Like `list_postings`, but yields the items of all pages.

        GET /v1/ledgers/{ledger}/accounts/{account_id}/postings
        """
        result: AsyncIterator[models.StatementLine] = self._iterate(
            _routes.LIST_POSTINGS,
            options,
            path={
                "account_id": account_id,
            },
            query={
                "from": given(from_),
                "until": given(until),
                "on": given(on),
                "from_date": given(from_date),
                "until_date": given(until_date),
                "order": given(order),
                "limit": given(limit),
                "consistency": given(consistency),
            },
        )
        return result

    async def list_holds(
        self,
        account_id: str,
        *,
        limit: int | None = None,
        cursor: str | None = None,
        consistency: Literal["strong", "snapshot", "local"] | None = None,
        options: RequestOptions | None = None,
    ) -> models.HoldPage:
        """List an account's open holds.

        GET /v1/ledgers/{ledger}/accounts/{account_id}/holds

        Args:
            cursor: For pagination, the `next_cursor` of the previous page.
            consistency: `strong` reads an account as it was at one instant of the request, and may briefly delay payments on a
            busy one.
        """
        result: models.HoldPage = await self._call(
            _routes.LIST_HOLDS,
            options,
            path={
                "account_id": account_id,
            },
            query={
                "limit": given(limit),
                "cursor": given(cursor),
                "consistency": given(consistency),
            },
        )
        return result

    def iter_holds(
        self,
        account_id: str,
        *,
        limit: int | None = None,
        consistency: Literal["strong", "snapshot", "local"] | None = None,
        options: RequestOptions | None = None,
    ) -> AsyncIterator[models.HoldPageItem]:
        """Like `list_holds`, but yields the items of all pages.

        GET /v1/ledgers/{ledger}/accounts/{account_id}/holds
        """
        result: AsyncIterator[models.HoldPageItem] = self._iterate(
            _routes.LIST_HOLDS,
            options,
            path={
                "account_id": account_id,
            },
            query={
                "limit": given(limit),
                "consistency": given(consistency),
            },
        )
        return result

    async def list_events(
        self,
        *,
        cursor: str | None = None,
        types: str | None = None,
        account: str | None = None,
        cross_ledger: bool | None = None,
        start: Literal["oldest", "newest"] | None = None,
        limit: int | None = None,
        wait: int | None = None,
        options: RequestOptions | None = None,
    ) -> models.EventPage:
        """List or stream events.

        GET /v1/ledgers/{ledger}/events

        Args:
            cursor: For pagination, the `next_cursor` of the previous page.
            types: `all`, or a comma-separated list of `EventType` values.
            account: Includes only events that involve this account.
            cross_ledger: `false` excludes transactions that other ledgers own.
            start: Where to start if you send no cursor.
            wait: The maximum number of seconds to wait for an event.
        """
        result: models.EventPage = await self._call(
            _routes.LIST_EVENTS,
            options,
            query={
                "cursor": given(cursor),
                "types": given(types),
                "account": given(account),
                "cross_ledger": given(cross_ledger),
                "start": given(start),
                "limit": given(limit),
                "wait": given(wait),
            },
        )
        return result

    async def read_trial_balance(
        self,
        *,
        at: dt.datetime | None = None,
        on: dt.date | None = None,
        prefix: str | None = None,
        options: RequestOptions | None = None,
    ) -> models.TrialBalance:
        """Get the trial balance.

        GET /v1/ledgers/{ledger}/trial-balance

        Args:
            at: The time of the snapshot.
            on: A business day.
            prefix: Sums only the accounts whose id starts with this prefix.
        """
        result: models.TrialBalance = await self._call(
            _routes.READ_TRIAL_BALANCE,
            options,
            query={
                "at": given(at),
                "on": given(on),
                "prefix": given(prefix),
            },
        )
        return result

    async def list_trial_balance_accounts(
        self,
        *,
        at: dt.datetime | None = None,
        on: dt.date | None = None,
        prefix: str | None = None,
        limit: int | None = None,
        cursor: str | None = None,
        options: RequestOptions | None = None,
    ) -> models.TrialBalanceAccounts:
        """List the accounts of a trial balance.

        GET /v1/ledgers/{ledger}/trial-balance/accounts

        Args:
            at: A time that is not in the future.
            on: A business day.
            prefix: Returns only accounts whose id starts with this prefix.
            cursor: For pagination, the `next_cursor` of the previous page.
        """
        result: models.TrialBalanceAccounts = await self._call(
            _routes.LIST_TRIAL_BALANCE_ACCOUNTS,
            options,
            query={
                "at": given(at),
                "on": given(on),
                "prefix": given(prefix),
                "limit": given(limit),
                "cursor": given(cursor),
            },
        )
        return result

    def iter_trial_balance_accounts(
        self,
        *,
        at: dt.datetime | None = None,
        on: dt.date | None = None,
        prefix: str | None = None,
        limit: int | None = None,
        options: RequestOptions | None = None,
    ) -> AsyncIterator[models.TrialBalanceAccountsItem]:
        """Like `list_trial_balance_accounts`, but yields the items of all pages.

        GET /v1/ledgers/{ledger}/trial-balance/accounts
        """
        result: AsyncIterator[models.TrialBalanceAccountsItem] = self._iterate(
            _routes.LIST_TRIAL_BALANCE_ACCOUNTS,
            options,
            query={
                "at": given(at),
                "on": given(on),
                "prefix": given(prefix),
                "limit": given(limit),
            },
        )
        return result

    async def read_chart(
        self,
        *,
        version: int | None = None,
        options: RequestOptions | None = None,
    ) -> models.Chart:
        """Get the chart of accounts.

        GET /v1/ledgers/{ledger}/chart

        Args:
            version: An earlier version.
        """
        result: models.Chart = await self._call(
            _routes.READ_CHART,
            options,
            query={
                "version": given(version),
            },
        )
        return result

    async def set_chart(
        self,
        *,
        strict: bool | None = None,
        classes: Sequence[params.AccountClassParams],
        ledger: str | None = None,
        version: Any | None = None,
        created_at: Any | None = None,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.Chart:
        """Set the chart of accounts.

        PUT /v1/ledgers/{ledger}/chart

        Args:
            strict: Whether to reject new accounts that have no class.
            classes: No two classes may match the same id.
            version: Ignored.
            created_at: Ignored.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.Chart = await self._call(
            _routes.SET_CHART,
            options,
            query={
                "dry_run": given(dry_run),
            },
            body={
                "strict": given(strict),
                "classes": classes,
                "ledger": given(ledger),
                "version": given(version),
                "created_at": given(created_at),
            },
        )
        return result

    async def read_balances(
        self,
        *,
        match: str | None = None,
        group_by: str | None = None,
        unclassified: bool | None = None,
        account: Sequence[str] | None = None,
        at: dt.datetime | None = None,
        on: dt.date | None = None,
        limit: int | None = None,
        cursor: str | None = None,
        options: RequestOptions | None = None,
    ) -> models.GroupBalances:
        """Sum a group of accounts.

        GET /v1/ledgers/{ledger}/balances

        Args:
            match: Sums only the accounts that match this pattern.
            group_by: A number N returns a row for each distinct first N segments of the id.
            unclassified: Sums only the accounts that have no class.
            account: Returns each of these accounts instead of sums.
            at: The time of the snapshot.
            on: A business day.
            cursor: For pagination, the `next_cursor` of the previous page.
        """
        result: models.GroupBalances = await self._call(
            _routes.READ_BALANCES,
            options,
            query={
                "match": given(match),
                "group_by": given(group_by),
                "unclassified": given(unclassified),
                "account": given(account),
                "at": given(at),
                "on": given(on),
                "limit": given(limit),
                "cursor": given(cursor),
            },
        )
        return result

    def iter_balances(
        self,
        *,
        match: str | None = None,
        group_by: str | None = None,
        unclassified: bool | None = None,
        account: Sequence[str] | None = None,
        at: dt.datetime | None = None,
        on: dt.date | None = None,
        limit: int | None = None,
        options: RequestOptions | None = None,
    ) -> AsyncIterator[models.BalanceRow]:
        """Like `read_balances`, but yields the items of all pages.

        GET /v1/ledgers/{ledger}/balances
        """
        result: AsyncIterator[models.BalanceRow] = self._iterate(
            _routes.READ_BALANCES,
            options,
            query={
                "match": given(match),
                "group_by": given(group_by),
                "unclassified": given(unclassified),
                "account": given(account),
                "at": given(at),
                "on": given(on),
                "limit": given(limit),
            },
        )
        return result

    async def list_uncleared_accounts(
        self,
        *,
        overdue: bool | None = None,
        limit: int | None = None,
        cursor: str | None = None,
        options: RequestOptions | None = None,
    ) -> models.UnclearedAccounts:
        """List the accounts that have not cleared.

        GET /v1/ledgers/{ledger}/uncleared-accounts

        Args:
            overdue: Lists only the accounts whose time is up.
            cursor: For pagination, the `next_cursor` of the previous page.
        """
        result: models.UnclearedAccounts = await self._call(
            _routes.LIST_UNCLEARED_ACCOUNTS,
            options,
            query={
                "overdue": given(overdue),
                "limit": given(limit),
                "cursor": given(cursor),
            },
        )
        return result

    def iter_uncleared_accounts(
        self,
        *,
        overdue: bool | None = None,
        limit: int | None = None,
        options: RequestOptions | None = None,
    ) -> AsyncIterator[models.UnclearedAccountsItem]:
        """Like `list_uncleared_accounts`, but yields the items of all pages.

        GET /v1/ledgers/{ledger}/uncleared-accounts
        """
        result: AsyncIterator[models.UnclearedAccountsItem] = self._iterate(
            _routes.LIST_UNCLEARED_ACCOUNTS,
            options,
            query={
                "overdue": given(overdue),
                "limit": given(limit),
            },
        )
        return result

    async def read_balance_sheet(
        self,
        *,
        on: dt.date | None = None,
        options: RequestOptions | None = None,
    ) -> models.BalanceSheet:
        """Get the balance sheet.

        GET /v1/ledgers/{ledger}/reports/balance-sheet

        Args:
            on: A business day.
        """
        result: models.BalanceSheet = await self._call(
            _routes.READ_BALANCE_SHEET,
            options,
            query={
                "on": given(on),
            },
        )
        return result

    async def read_income_statement(
        self,
        *,
        from_date: dt.date | None = None,
        until_date: dt.date | None = None,
        options: RequestOptions | None = None,
    ) -> models.IncomeStatement:
        """Get the income statement.

        GET /v1/ledgers/{ledger}/reports/income-statement

        Args:
            from_date: The first business day to include.
            until_date: The last business day to include.
        """
        result: models.IncomeStatement = await self._call(
            _routes.READ_INCOME_STATEMENT,
            options,
            query={
                "from_date": given(from_date),
                "until_date": given(until_date),
            },
        )
        return result

    async def list_periods(
        self,
        *,
        limit: int | None = None,
        cursor: str | None = None,
        options: RequestOptions | None = None,
    ) -> models.PeriodPage:
        """List closed periods, newest first.

        GET /v1/ledgers/{ledger}/periods

        Args:
            cursor: For pagination, the `next_cursor` of the previous page.
        """
        result: models.PeriodPage = await self._call(
            _routes.LIST_PERIODS,
            options,
            query={
                "limit": given(limit),
                "cursor": given(cursor),
            },
        )
        return result

    def iter_periods(
        self,
        *,
        limit: int | None = None,
        options: RequestOptions | None = None,
    ) -> AsyncIterator[models.Period]:
        """Like `list_periods`, but yields the items of all pages.

        GET /v1/ledgers/{ledger}/periods
        """
        result: AsyncIterator[models.Period] = self._iterate(
            _routes.LIST_PERIODS,
            options,
            query={
                "limit": given(limit),
            },
        )
        return result

    async def close_period(
        self,
        *,
        through: dt.date,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.Period:
        """Close a period.

        POST /v1/ledgers/{ledger}/periods

        Args:
            through: The last day of the period.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.Period = await self._call(
            _routes.CLOSE_PERIOD,
            options,
            query={
                "dry_run": given(dry_run),
            },
            body={
                "through": through,
            },
        )
        return result

    async def read_period(
        self,
        period_id: dt.date,
        *,
        options: RequestOptions | None = None,
    ) -> models.Period:
        """Get a period and its signature.

        GET /v1/ledgers/{ledger}/periods/{period_id}
        """
        result: models.Period = await self._call(
            _routes.READ_PERIOD,
            options,
            path={
                "period_id": period_id,
            },
        )
        return result

    async def read_period_report(
        self,
        period_id: dt.date,
        *,
        options: RequestOptions | None = None,
    ) -> models.PeriodReport:
        """Get the report of a closed period.

        GET /v1/ledgers/{ledger}/periods/{period_id}/report
        """
        result: models.PeriodReport = await self._call(
            _routes.READ_PERIOD_REPORT,
            options,
            path={
                "period_id": period_id,
            },
        )
        return result

    async def read_account_personal(
        self,
        account_id: str,
        *,
        options: RequestOptions | None = None,
    ) -> models.PersonalData:
        """Get an account's personal data.

        GET /v1/ledgers/{ledger}/accounts/{account_id}/personal
        """
        result: models.PersonalData = await self._call(
            _routes.READ_ACCOUNT_PERSONAL,
            options,
            path={
                "account_id": account_id,
            },
        )
        return result

    async def read_transfer_personal(
        self,
        transfer_id: str,
        *,
        options: RequestOptions | None = None,
    ) -> models.PersonalData:
        """Get a transfer's personal data.

        GET /v1/ledgers/{ledger}/transfers/{transfer_id}/personal
        """
        result: models.PersonalData = await self._call(
            _routes.READ_TRANSFER_PERSONAL,
            options,
            path={
                "transfer_id": transfer_id,
            },
        )
        return result

    async def read_subject_key(
        self,
        subject_id: str,
        *,
        options: RequestOptions | None = None,
    ) -> models.SubjectKey:
        """Get the status of a data subject's key.

        GET /v1/ledgers/{ledger}/subjects/{subject_id}/key
        """
        result: models.SubjectKey = await self._call(
            _routes.READ_SUBJECT_KEY,
            options,
            path={
                "subject_id": subject_id,
            },
        )
        return result

    async def erase_subject(
        self,
        subject_id: str,
        *,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.SubjectKey:
        """Erase a subject's personal data.

        DELETE /v1/ledgers/{ledger}/subjects/{subject_id}/key

        Args:
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.SubjectKey = await self._call(
            _routes.ERASE_SUBJECT,
            options,
            path={
                "subject_id": subject_id,
            },
            query={
                "dry_run": given(dry_run),
            },
        )
        return result

    async def export(
        self,
        destination: BinaryIO,
        *,
        format: Literal["csv", "ndjson", "hledger", "ledger", "beancount", "camt.053"],
        account: str | None = None,
        from_: dt.datetime | None = None,
        until: dt.datetime | None = None,
        from_date: dt.date | None = None,
        until_date: dt.date | None = None,
        options: RequestOptions | None = None,
    ) -> None:
        """Export a ledger or an account.

        GET /v1/ledgers/{ledger}/export

        Args:
            account: Exports only this account's transfers and balance.
            from_: Exports only transfers committed at or after this time.
            until: Exports only transfers committed at or before this time, which must not be in the future.
            from_date: The first business day to include.
            until_date: The last business day to include.
        """
        await self._call(
            _routes.EXPORT,
            options,
            query={
                "format": format,
                "account": given(account),
                "from": given(from_),
                "until": given(until),
                "from_date": given(from_date),
                "until_date": given(until_date),
            },
            sink=destination,
        )

    async def list_transfers(
        self,
        *,
        related: bool | None = None,
        account: str | None = None,
        status: Literal["pending", "posted", "voided", "expired", "refused", "planned", "executed", "lapsed"] | None = None,
        scheduled: bool | None = None,
        code: str | None = None,
        reference: str | None = None,
        metadata: Mapping[str, str] | None = None,
        reference_prefix: str | None = None,
        amount: Amount | None = None,
        amount_min: Amount | None = None,
        amount_max: Amount | None = None,
        on: dt.date | None = None,
        from_date: dt.date | None = None,
        until_date: dt.date | None = None,
        follows: str | None = None,
        subject: str | None = None,
        limit: int | None = None,
        cursor: str | None = None,
        options: RequestOptions | None = None,
    ) -> models.TransferPage:
        """List or search transfers.

        GET /v1/ledgers/{ledger}/transfers

        Args:
            related: Adds the captures, voids, adjustments and refunds of each result at the end of its page, so a page can be
            longer than `limit`.
            account: Matches the debit or the credit account.
            scheduled: Lists scheduled transfers instead of booked ones.
            metadata: Filters by a metadata field, as in `metadata.order=77`.
            reference_prefix: Each word must match the start of a word in the reference.
            amount_min: An inclusive bound, in minor units.
            amount_max: An inclusive bound, in minor units.
            on: A business day.
            from_date: The first business day to include.
            until_date: The last business day to include.
            follows: The id of a transfer that this ledger owns.
            subject: Returns only items that belong to this data subject.
            cursor: For pagination, the `next_cursor` of the previous page.
        """
        result: models.TransferPage = await self._call(
            _routes.LIST_TRANSFERS,
            options,
            query={
                "related": given(related),
                "account": given(account),
                "status": given(status),
                "scheduled": given(scheduled),
                "code": given(code),
                "reference": given(reference),
                "metadata": given(metadata),
                "reference_prefix": given(reference_prefix),
                "amount": given(amount),
                "amount_min": given(amount_min),
                "amount_max": given(amount_max),
                "on": given(on),
                "from_date": given(from_date),
                "until_date": given(until_date),
                "follows": given(follows),
                "subject": given(subject),
                "limit": given(limit),
                "cursor": given(cursor),
            },
        )
        return result

    def iter_transfers(
        self,
        *,
        related: bool | None = None,
        account: str | None = None,
        status: Literal["pending", "posted", "voided", "expired", "refused", "planned", "executed", "lapsed"] | None = None,
        scheduled: bool | None = None,
        code: str | None = None,
        reference: str | None = None,
        metadata: Mapping[str, str] | None = None,
        reference_prefix: str | None = None,
        amount: Amount | None = None,
        amount_min: Amount | None = None,
        amount_max: Amount | None = None,
        on: dt.date | None = None,
        from_date: dt.date | None = None,
        until_date: dt.date | None = None,
        follows: str | None = None,
        subject: str | None = None,
        limit: int | None = None,
        options: RequestOptions | None = None,
    ) -> AsyncIterator[models.Transfer]:
        """Like `list_transfers`, but yields the items of all pages.

        GET /v1/ledgers/{ledger}/transfers
        """
        result: AsyncIterator[models.Transfer] = self._iterate(
            _routes.LIST_TRANSFERS,
            options,
            query={
                "related": given(related),
                "account": given(account),
                "status": given(status),
                "scheduled": given(scheduled),
                "code": given(code),
                "reference": given(reference),
                "metadata": given(metadata),
                "reference_prefix": given(reference_prefix),
                "amount": given(amount),
                "amount_min": given(amount_min),
                "amount_max": given(amount_max),
                "on": given(on),
                "from_date": given(from_date),
                "until_date": given(until_date),
                "follows": given(follows),
                "subject": given(subject),
                "limit": given(limit),
            },
        )
        return result

    async def post_transfer(
        self,
        *,
        credit_account: str,
        amount: Amount,
        force: bool | None = None,
        asset: str | None | NotGiven = NOT_GIVEN,
        effective_at: dt.datetime | None | NotGiven = NOT_GIVEN,
        effective_date: dt.date | None | NotGiven = NOT_GIVEN,
        concerns: dt.date | None | NotGiven = NOT_GIVEN,
        code: str | None | NotGiven = NOT_GIVEN,
        reference: str | None | NotGiven = NOT_GIVEN,
        metadata: Mapping[str, Any] | None = None,
        subject: str | None = None,
        personal: Mapping[str, Any] | None = None,
        pending: bool | None = None,
        timeout_seconds: int | None = None,
        notice_seconds: int | None = None,
        conditions: Sequence[params.ConditionParams] | None = None,
        debit_ledger: str | None | NotGiven = NOT_GIVEN,
        credit_ledger: str | None | NotGiven = NOT_GIVEN,
        id: str | None = None,
        debit_account: str,
        amount_mode: Literal["exact", "up_to"] | None = None,
        min_balance: Amount | None = None,
        execute_on: dt.date | None | NotGiven = NOT_GIVEN,
        retry_until: dt.date | None | NotGiven = NOT_GIVEN,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.Transfer:
        """Create a transfer, hold or scheduled transfer.

        POST /v1/ledgers/{ledger}/transfers

        Args:
            credit_account: The id of an account or a transaction.
            amount: A whole number of minor units from 1 to 2^127-1, without a sign, fraction, exponent or leading zero.
            force: Skips balance and spending limits, but not frozen or closed accounts or a closed period.
            asset: Must match the asset of both accounts.
            effective_at: The time for accounting purposes.
            effective_date: The business day for accounting purposes.
            concerns: For a correction, the day that it corrects.
            reference: Your own reference.
            metadata: Your own JSON object of up to 4 KiB. It is stored as you sent it.
            subject: The id of the person that `personal` belongs to.
            personal: Personal data of up to 2,048 bytes.
            pending: If true, holds the amount until it is captured, is voided or expires.
            timeout_seconds: Seconds until the hold expires.
            notice_seconds: Emits a `hold_expiring` event this many seconds before the hold expires.
            conditions: Up to 16 bounds on balances, checked just before the transfer.
            debit_ledger: The debit account's ledger, if it is not the ledger in the path.
            credit_ledger: The credit account's ledger, if it is not the ledger in the path.
            id: The idempotency key, permanently unique within the ledger.
            debit_account: The id of an account or a transaction.
            amount_mode: `up_to` moves or holds as much of `amount` as both accounts allow.
            min_balance: With `up_to`, the debit account keeps at least this much available, whatever its limit.
            execute_on: Schedules the transfer for this business day.
            retry_until: The last day on which a scheduled transfer is tried, up to 366 days after `execute_on`.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.Transfer = await self._call(
            _routes.POST_TRANSFER,
            options,
            query={
                "dry_run": given(dry_run),
            },
            body={
                "credit_account": credit_account,
                "amount": amount,
                "force": given(force),
                "asset": asset,
                "effective_at": effective_at,
                "effective_date": effective_date,
                "concerns": concerns,
                "code": code,
                "reference": reference,
                "metadata": given(metadata),
                "subject": given(subject),
                "personal": given(personal),
                "pending": given(pending),
                "timeout_seconds": given(timeout_seconds),
                "notice_seconds": given(notice_seconds),
                "conditions": given(conditions),
                "debit_ledger": debit_ledger,
                "credit_ledger": credit_ledger,
                "id": given(id),
                "debit_account": debit_account,
                "amount_mode": given(amount_mode),
                "min_balance": given(min_balance),
                "execute_on": execute_on,
                "retry_until": retry_until,
            },
        )
        return result

    async def post_transfers(
        self,
        transfers: Sequence[params.NewTransfer],
        *,
        options: RequestOptions | None = None,
    ) -> list[models.PostedItem]:
        """Create independent transfers in a batch. Returns a result for each item. An `in_doubt` item may have taken effect: send it
        again with its id.

        POST /v1/ledgers/{ledger}/transfers/batch
        """
        result: list[models.PostedItem] = await self._batch(
            _routes.POST_TRANSFERS,
            options,
            body={
                "transfers": transfers,
            },
        )
        return result

    async def read_transfer(
        self,
        transfer_id: str,
        *,
        recovery: str | None = None,
        options: RequestOptions | None = None,
    ) -> models.Transfer:
        """Get a transfer.

        GET /v1/ledgers/{ledger}/transfers/{transfer_id}

        Args:
            recovery: The token from the `Location` of a 202.
        """
        result: models.Transfer = await self._call(
            _routes.READ_TRANSFER,
            options,
            path={
                "transfer_id": transfer_id,
            },
            query={
                "recovery": given(recovery),
            },
        )
        return result

    async def cancel_transfer(
        self,
        transfer_id: str,
        *,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.Transfer:
        """Cancel a transfer whose outcome is unknown.

        POST /v1/ledgers/{ledger}/transfers/{transfer_id}/cancel

        Args:
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.Transfer = await self._call(
            _routes.CANCEL_TRANSFER,
            options,
            path={
                "transfer_id": transfer_id,
            },
            query={
                "dry_run": given(dry_run),
            },
            body={},
        )
        return result

    async def capture_hold(
        self,
        transfer_id: str,
        *,
        id: str | None = None,
        code: str | None | NotGiven = NOT_GIVEN,
        reference: str | None | NotGiven = NOT_GIVEN,
        metadata: Mapping[str, Any] | None = None,
        effective_at: dt.datetime | None | NotGiven = NOT_GIVEN,
        effective_date: dt.date | None | NotGiven = NOT_GIVEN,
        concerns: dt.date | None | NotGiven = NOT_GIVEN,
        amount: Amount | None = None,
        final: bool | None = None,
        over_capture: bool | None = None,
        force: bool | None = None,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.Transfer:
        """Capture a hold.

        POST /v1/ledgers/{ledger}/transfers/{transfer_id}/capture

        Args:
            id: The id of the new transfer.
            metadata: Your own JSON object of up to 4 KiB. It is stored as you sent it.
            effective_date: The business day for accounting purposes.
            concerns: For a correction, the day that it corrects.
            amount: The amount to capture.
            final: True (the default) releases the rest of the hold.
            over_capture: Lets the amount exceed the hold.
            force: Skips balance and spending limits, but not frozen or closed accounts or a closed period.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.Transfer = await self._call(
            _routes.CAPTURE_HOLD,
            options,
            path={
                "transfer_id": transfer_id,
            },
            query={
                "dry_run": given(dry_run),
            },
            body={
                "id": given(id),
                "code": code,
                "reference": reference,
                "metadata": given(metadata),
                "effective_at": effective_at,
                "effective_date": effective_date,
                "concerns": concerns,
                "amount": given(amount),
                "final": given(final),
                "over_capture": given(over_capture),
                "force": given(force),
            },
        )
        return result

    async def void_hold(
        self,
        transfer_id: str,
        *,
        id: str | None = None,
        code: str | None | NotGiven = NOT_GIVEN,
        reference: str | None | NotGiven = NOT_GIVEN,
        metadata: Mapping[str, Any] | None = None,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.Transfer:
        """Void a hold or scheduled transfer.

        POST /v1/ledgers/{ledger}/transfers/{transfer_id}/void

        Args:
            id: The id of the new transfer.
            metadata: Your own JSON object of up to 4 KiB. It is stored as you sent it.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.Transfer = await self._call(
            _routes.VOID_HOLD,
            options,
            path={
                "transfer_id": transfer_id,
            },
            query={
                "dry_run": given(dry_run),
            },
            body={
                "id": given(id),
                "code": code,
                "reference": reference,
                "metadata": given(metadata),
            },
        )
        return result

    async def adjust_hold(
        self,
        transfer_id: str,
        *,
        id: str | None = None,
        code: str | None | NotGiven = NOT_GIVEN,
        reference: str | None | NotGiven = NOT_GIVEN,
        metadata: Mapping[str, Any] | None = None,
        amount: Amount | None = None,
        timeout_seconds: int | None = None,
        expected_amount: Amount | None = None,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.Transfer:
        """Change the amount or timeout of a hold.

        POST /v1/ledgers/{ledger}/transfers/{transfer_id}/adjust

        Args:
            id: The id of the new transfer.
            metadata: Your own JSON object of up to 4 KiB. It is stored as you sent it.
            amount: The amount to hold from now on.
            timeout_seconds: Seconds from now until the hold expires, or 0 for never.
            expected_amount: Declines the request with `unexpected_amount` unless this much is held.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.Transfer = await self._call(
            _routes.ADJUST_HOLD,
            options,
            path={
                "transfer_id": transfer_id,
            },
            query={
                "dry_run": given(dry_run),
            },
            body={
                "id": given(id),
                "code": code,
                "reference": reference,
                "metadata": given(metadata),
                "amount": given(amount),
                "timeout_seconds": given(timeout_seconds),
                "expected_amount": given(expected_amount),
            },
        )
        return result

    async def resolve_holds(
        self,
        holds: Sequence[params.HoldItem],
        *,
        options: RequestOptions | None = None,
    ) -> list[models.PostedItem]:
        """Capture or void many holds. Returns a result for each item. An `in_doubt` item may have taken effect: send it again with
        its id.

        POST /v1/ledgers/{ledger}/holds/batch
        """
        result: list[models.PostedItem] = await self._batch(
            _routes.RESOLVE_HOLDS,
            options,
            body={
                "holds": holds,
            },
        )
        return result

    async def refund_transfer(
        self,
        transfer_id: str,
        *,
        id: str | None = None,
        code: str | None | NotGiven = NOT_GIVEN,
        reference: str | None | NotGiven = NOT_GIVEN,
        metadata: Mapping[str, Any] | None = None,
        effective_at: dt.datetime | None | NotGiven = NOT_GIVEN,
        effective_date: dt.date | None | NotGiven = NOT_GIVEN,
        concerns: dt.date | None | NotGiven = NOT_GIVEN,
        amount: Amount | None = None,
        rest: bool | None = None,
        pending: bool | None = None,
        timeout_seconds: int | None = None,
        force: bool | None = None,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.Transfer:
        """Refund a transfer.

        POST /v1/ledgers/{ledger}/transfers/{transfer_id}/refund

        Args:
            id: The id of the new transfer.
            metadata: Your own JSON object of up to 4 KiB. It is stored as you sent it.
            effective_date: The business day for accounting purposes.
            concerns: For a correction, the day that it corrects.
            amount: The amount of a partial refund.
            rest: If true, refunds everything that is not yet refunded.
            pending: Makes the refund a hold.
            timeout_seconds: Seconds until a pending refund expires.
            force: Skips balance and spending limits, but not frozen or closed accounts or a closed period.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.Transfer = await self._call(
            _routes.REFUND_TRANSFER,
            options,
            path={
                "transfer_id": transfer_id,
            },
            query={
                "dry_run": given(dry_run),
            },
            body={
                "id": given(id),
                "code": code,
                "reference": reference,
                "metadata": given(metadata),
                "effective_at": effective_at,
                "effective_date": effective_date,
                "concerns": concerns,
                "amount": given(amount),
                "rest": given(rest),
                "pending": given(pending),
                "timeout_seconds": given(timeout_seconds),
                "force": given(force),
            },
        )
        return result

    async def list_transactions(
        self,
        *,
        related: bool | None = None,
        account: str | None = None,
        status: Literal["pending", "posted", "voided", "expired", "refused", "planned", "executed", "lapsed"] | None = None,
        scheduled: bool | None = None,
        code: str | None = None,
        reference: str | None = None,
        metadata: Mapping[str, str] | None = None,
        reference_prefix: str | None = None,
        amount: Amount | None = None,
        amount_min: Amount | None = None,
        amount_max: Amount | None = None,
        on: dt.date | None = None,
        from_date: dt.date | None = None,
        until_date: dt.date | None = None,
        follows: str | None = None,
        subject: str | None = None,
        limit: int | None = None,
        cursor: str | None = None,
        options: RequestOptions | None = None,
    ) -> models.TransactionPage:
        """List or search transactions.

        GET /v1/ledgers/{ledger}/transactions

        Args:
            related: Adds the captures, voids, adjustments and refunds of each result at the end of its page, so a page can be
            longer than `limit`.
            account: Matches the debit or the credit account.
            scheduled: Lists scheduled transfers instead of booked ones.
            metadata: Filters by a metadata field, as in `metadata.order=77`.
            reference_prefix: Each word must match the start of a word in the reference.
            amount_min: An inclusive bound, in minor units.
            amount_max: An inclusive bound, in minor units.
            on: A business day.
            from_date: The first business day to include.
            until_date: The last business day to include.
            follows: The id of a transfer that this ledger owns.
            subject: Returns only items that belong to this data subject.
            cursor: For pagination, the `next_cursor` of the previous page.
        """
        result: models.TransactionPage = await self._call(
            _routes.LIST_TRANSACTIONS,
            options,
            query={
                "related": given(related),
                "account": given(account),
                "status": given(status),
                "scheduled": given(scheduled),
                "code": given(code),
                "reference": given(reference),
                "metadata": given(metadata),
                "reference_prefix": given(reference_prefix),
                "amount": given(amount),
                "amount_min": given(amount_min),
                "amount_max": given(amount_max),
                "on": given(on),
                "from_date": given(from_date),
                "until_date": given(until_date),
                "follows": given(follows),
                "subject": given(subject),
                "limit": given(limit),
                "cursor": given(cursor),
            },
        )
        return result

    def iter_transactions(
        self,
        *,
        related: bool | None = None,
        account: str | None = None,
        status: Literal["pending", "posted", "voided", "expired", "refused", "planned", "executed", "lapsed"] | None = None,
        scheduled: bool | None = None,
        code: str | None = None,
        reference: str | None = None,
        metadata: Mapping[str, str] | None = None,
        reference_prefix: str | None = None,
        amount: Amount | None = None,
        amount_min: Amount | None = None,
        amount_max: Amount | None = None,
        on: dt.date | None = None,
        from_date: dt.date | None = None,
        until_date: dt.date | None = None,
        follows: str | None = None,
        subject: str | None = None,
        limit: int | None = None,
        options: RequestOptions | None = None,
    ) -> AsyncIterator[models.Transaction]:
        """Like `list_transactions`, but yields the items of all pages.

        GET /v1/ledgers/{ledger}/transactions
        """
        result: AsyncIterator[models.Transaction] = self._iterate(
            _routes.LIST_TRANSACTIONS,
            options,
            query={
                "related": given(related),
                "account": given(account),
                "status": given(status),
                "scheduled": given(scheduled),
                "code": given(code),
                "reference": given(reference),
                "metadata": given(metadata),
                "reference_prefix": given(reference_prefix),
                "amount": given(amount),
                "amount_min": given(amount_min),
                "amount_max": given(amount_max),
                "on": given(on),
                "from_date": given(from_date),
                "until_date": given(until_date),
                "follows": given(follows),
                "subject": given(subject),
                "limit": given(limit),
            },
        )
        return result

    async def post_transaction(
        self,
        *,
        id: str | None = None,
        reference: str | None | NotGiven = NOT_GIVEN,
        code: str | None | NotGiven = NOT_GIVEN,
        metadata: Mapping[str, Any] | None = None,
        effective_at: dt.datetime | None | NotGiven = NOT_GIVEN,
        effective_date: dt.date | None | NotGiven = NOT_GIVEN,
        pending: bool | None = None,
        timeout_seconds: int | None = None,
        transfers: Sequence[params.NewLeg],
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.Transaction:
        """Create an atomic transaction.

        POST /v1/ledgers/{ledger}/transactions

        Args:
            id: The idempotency key, permanently unique within the ledger.
            metadata: Your own JSON object of up to 4 KiB. It is stored as you sent it.
            pending: Holds all legs as one.
            timeout_seconds: Seconds until its holds expire.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.Transaction = await self._call(
            _routes.POST_TRANSACTION,
            options,
            query={
                "dry_run": given(dry_run),
            },
            body={
                "id": given(id),
                "reference": reference,
                "code": code,
                "metadata": given(metadata),
                "effective_at": effective_at,
                "effective_date": effective_date,
                "pending": given(pending),
                "timeout_seconds": given(timeout_seconds),
                "transfers": transfers,
            },
        )
        return result

    async def read_transaction(
        self,
        transaction_id: str,
        *,
        recovery: str | None = None,
        options: RequestOptions | None = None,
    ) -> models.Transaction:
        """Get a transaction.

        GET /v1/ledgers/{ledger}/transactions/{transaction_id}

        Args:
            recovery: The token from the `Location` of a 202.
        """
        result: models.Transaction = await self._call(
            _routes.READ_TRANSACTION,
            options,
            path={
                "transaction_id": transaction_id,
            },
            query={
                "recovery": given(recovery),
            },
        )
        return result

    async def cancel_transaction(
        self,
        transaction_id: str,
        *,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.Transaction:
        """Cancel a transaction whose outcome is unknown.

        POST /v1/ledgers/{ledger}/transactions/{transaction_id}/cancel

        Args:
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.Transaction = await self._call(
            _routes.CANCEL_TRANSACTION,
            options,
            path={
                "transaction_id": transaction_id,
            },
            query={
                "dry_run": given(dry_run),
            },
            body={},
        )
        return result

    async def capture_transaction(
        self,
        transaction_id: str,
        *,
        id: str | None = None,
        code: str | None | NotGiven = NOT_GIVEN,
        reference: str | None | NotGiven = NOT_GIVEN,
        metadata: Mapping[str, Any] | None = None,
        effective_at: dt.datetime | None | NotGiven = NOT_GIVEN,
        effective_date: dt.date | None | NotGiven = NOT_GIVEN,
        concerns: dt.date | None | NotGiven = NOT_GIVEN,
        amount: Amount | None = None,
        final: bool | None = None,
        over_capture: bool | None = None,
        force: bool | None = None,
        transfers: Mapping[str, Amount] | None = None,
        others: Literal["all", "none"] | None = None,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.Transaction:
        """Capture a transaction.

        POST /v1/ledgers/{ledger}/transactions/{transaction_id}/capture

        Args:
            id: The id of the new transfer.
            metadata: Your own JSON object of up to 4 KiB. It is stored as you sent it.
            effective_date: The business day for accounting purposes.
            concerns: For a correction, the day that it corrects.
            amount: The amount to capture.
            final: True (the default) releases the rest of the hold.
            over_capture: Lets the amount exceed the hold.
            force: Skips balance and spending limits, but not frozen or closed accounts or a closed period.
            transfers: The amount for each transfer id.
            others: What the legs that `transfers` does not list get.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.Transaction = await self._call(
            _routes.CAPTURE_TRANSACTION,
            options,
            path={
                "transaction_id": transaction_id,
            },
            query={
                "dry_run": given(dry_run),
            },
            body={
                "id": given(id),
                "code": code,
                "reference": reference,
                "metadata": given(metadata),
                "effective_at": effective_at,
                "effective_date": effective_date,
                "concerns": concerns,
                "amount": given(amount),
                "final": given(final),
                "over_capture": given(over_capture),
                "force": given(force),
                "transfers": given(transfers),
                "others": given(others),
            },
        )
        return result

    async def void_transaction(
        self,
        transaction_id: str,
        *,
        id: str | None = None,
        code: str | None | NotGiven = NOT_GIVEN,
        reference: str | None | NotGiven = NOT_GIVEN,
        metadata: Mapping[str, Any] | None = None,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.Transaction:
        """Void a transaction.

        POST /v1/ledgers/{ledger}/transactions/{transaction_id}/void

        Args:
            id: The id of the new transfer.
            metadata: Your own JSON object of up to 4 KiB. It is stored as you sent it.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.Transaction = await self._call(
            _routes.VOID_TRANSACTION,
            options,
            path={
                "transaction_id": transaction_id,
            },
            query={
                "dry_run": given(dry_run),
            },
            body={
                "id": given(id),
                "code": code,
                "reference": reference,
                "metadata": given(metadata),
            },
        )
        return result

    async def adjust_transaction(
        self,
        transaction_id: str,
        *,
        id: str | None = None,
        code: str | None | NotGiven = NOT_GIVEN,
        reference: str | None | NotGiven = NOT_GIVEN,
        metadata: Mapping[str, Any] | None = None,
        amount: Amount | None = None,
        timeout_seconds: int | None = None,
        expected_amount: Amount | None = None,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.Transaction:
        """Change the amount or timeout of a held transaction.

        POST /v1/ledgers/{ledger}/transactions/{transaction_id}/adjust

        Args:
            id: The id of the new transfer.
            metadata: Your own JSON object of up to 4 KiB. It is stored as you sent it.
            amount: The amount to hold from now on.
            timeout_seconds: Seconds from now until the hold expires, or 0 for never.
            expected_amount: Declines the request with `unexpected_amount` unless this much is held.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.Transaction = await self._call(
            _routes.ADJUST_TRANSACTION,
            options,
            path={
                "transaction_id": transaction_id,
            },
            query={
                "dry_run": given(dry_run),
            },
            body={
                "id": given(id),
                "code": code,
                "reference": reference,
                "metadata": given(metadata),
                "amount": given(amount),
                "timeout_seconds": given(timeout_seconds),
                "expected_amount": given(expected_amount),
            },
        )
        return result

    async def refund_transaction(
        self,
        transaction_id: str,
        *,
        id: str | None = None,
        code: str | None | NotGiven = NOT_GIVEN,
        reference: str | None | NotGiven = NOT_GIVEN,
        metadata: Mapping[str, Any] | None = None,
        effective_at: dt.datetime | None | NotGiven = NOT_GIVEN,
        effective_date: dt.date | None | NotGiven = NOT_GIVEN,
        concerns: dt.date | None | NotGiven = NOT_GIVEN,
        amount: Amount | None = None,
        rest: bool | None = None,
        pending: bool | None = None,
        timeout_seconds: int | None = None,
        force: bool | None = None,
        transfers: Mapping[str, Amount] | None = None,
        others: Literal["all", "none"] | None = None,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.Transaction:
        """Refund a transaction.

        POST /v1/ledgers/{ledger}/transactions/{transaction_id}/refund

        Args:
            id: The id of the new transfer.
            metadata: Your own JSON object of up to 4 KiB. It is stored as you sent it.
            effective_date: The business day for accounting purposes.
            concerns: For a correction, the day that it corrects.
            amount: The amount of a partial refund.
            rest: If true, refunds everything that is not yet refunded.
            pending: Makes the refund a hold.
            timeout_seconds: Seconds until a pending refund expires.
            force: Skips balance and spending limits, but not frozen or closed accounts or a closed period.
            transfers: The amount for each transfer id.
            others: What the legs that `transfers` does not list get.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.Transaction = await self._call(
            _routes.REFUND_TRANSACTION,
            options,
            path={
                "transaction_id": transaction_id,
            },
            query={
                "dry_run": given(dry_run),
            },
            body={
                "id": given(id),
                "code": code,
                "reference": reference,
                "metadata": given(metadata),
                "effective_at": effective_at,
                "effective_date": effective_date,
                "concerns": concerns,
                "amount": given(amount),
                "rest": given(rest),
                "pending": given(pending),
                "timeout_seconds": given(timeout_seconds),
                "force": given(force),
                "transfers": given(transfers),
                "others": given(others),
            },
        )
        return result

    async def try_transfers(
        self,
        *,
        transfers: Sequence[params.NewTransfer],
        options: RequestOptions | None = None,
    ) -> models.TryTransfersResult:
        """Dry-run a batch of transfers.

        POST /v1/ledgers/{ledger}/trials/batch
        """
        result: models.TryTransfersResult = await self._call(
            _routes.TRY_TRANSFERS,
            options,
            body={
                "transfers": transfers,
            },
        )
        return result

    async def list_imports(
        self,
        *,
        limit: int | None = None,
        cursor: str | None = None,
        options: RequestOptions | None = None,
    ) -> models.RecordPage:
        """List import reports, newest first.

        GET /v1/ledgers/{ledger}/imports

        Args:
            cursor: For pagination, the `next_cursor` of the previous page.
        """
        result: models.RecordPage = await self._call(
            _routes.LIST_IMPORTS,
            options,
            query={
                "limit": given(limit),
                "cursor": given(cursor),
            },
        )
        return result

    def iter_imports(
        self,
        *,
        limit: int | None = None,
        options: RequestOptions | None = None,
    ) -> AsyncIterator[models.RecordPageItem]:
        """Like `list_imports`, but yields the items of all pages.

        GET /v1/ledgers/{ledger}/imports
        """
        result: AsyncIterator[models.RecordPageItem] = self._iterate(
            _routes.LIST_IMPORTS,
            options,
            query={
                "limit": given(limit),
            },
        )
        return result

    async def record_import(
        self,
        *,
        file: str,
        mapping: str,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.StoredRecord:
        """Store an import report.

        POST /v1/ledgers/{ledger}/imports

        Args:
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.StoredRecord = await self._call(
            _routes.RECORD_IMPORT,
            options,
            query={
                "dry_run": given(dry_run),
            },
            body={
                "file": file,
                "mapping": mapping,
            },
        )
        return result

    async def preview_import(
        self,
        file: bytes,
        *,
        name: str | None = None,
        mapping: str | None = None,
        ready: str | None = None,
        take_doubtful: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.ImportPreview:
        """Preview a file import.

        POST /v1/ledgers/{ledger}/imports/preview

        Args:
            name: The file name, for use in messages and in the rejects file.
            mapping: Mapping lines such as `amount = {Betrag}`.
            ready: A built-in provider profile.
            take_doubtful: Accepts doubtful rows, and a file whose balances do not add up.
        """
        result: models.ImportPreview = await self._call(
            _routes.PREVIEW_IMPORT,
            options,
            query={
                "name": given(name),
                "mapping": given(mapping),
                "ready": given(ready),
                "take_doubtful": given(take_doubtful),
            },
            upload=file,
        )
        return result

    async def list_import_marks(
        self,
        import_mark_id: str,
        *,
        limit: int | None = None,
        cursor: str | None = None,
        first_day: dt.date | None = None,
        last_day: dt.date | None = None,
        options: RequestOptions | None = None,
    ) -> models.RecordPage:
        """List the import marks of a source.

        GET /v1/ledgers/{ledger}/import-marks/{import_mark_id}

        Args:
            cursor: For pagination, the `next_cursor` of the previous page.
        """
        result: models.RecordPage = await self._call(
            _routes.LIST_IMPORT_MARKS,
            options,
            path={
                "import_mark_id": import_mark_id,
            },
            query={
                "limit": given(limit),
                "cursor": given(cursor),
                "first_day": given(first_day),
                "last_day": given(last_day),
            },
        )
        return result

    def iter_import_marks(
        self,
        import_mark_id: str,
        *,
        limit: int | None = None,
        first_day: dt.date | None = None,
        last_day: dt.date | None = None,
        options: RequestOptions | None = None,
    ) -> AsyncIterator[models.RecordPageItem]:
        """Like `list_import_marks`, but yields the items of all pages.

        GET /v1/ledgers/{ledger}/import-marks/{import_mark_id}
        """
        result: AsyncIterator[models.RecordPageItem] = self._iterate(
            _routes.LIST_IMPORT_MARKS,
            options,
            path={
                "import_mark_id": import_mark_id,
            },
            query={
                "limit": given(limit),
                "first_day": given(first_day),
                "last_day": given(last_day),
            },
        )
        return result

    async def record_import_marks(
        self,
        import_mark_id: str,
        *,
        digest: str,
        first_day: dt.date,
        last_day: dt.date,
        marks: str,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.StoredRecord:
        """Store import marks for a source.

        POST /v1/ledgers/{ledger}/import-marks/{import_mark_id}

        Args:
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.StoredRecord = await self._call(
            _routes.RECORD_IMPORT_MARKS,
            options,
            path={
                "import_mark_id": import_mark_id,
            },
            query={
                "dry_run": given(dry_run),
            },
            body={
                "digest": digest,
                "first_day": first_day,
                "last_day": last_day,
                "marks": marks,
            },
        )
        return result

    async def list_ledger_audit_reports(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> models.ListLedgerAuditReportsResult:
        """List a ledger's audit reports.

        GET /v1/ledgers/{ledger}/audit/reports
        """
        result: models.ListLedgerAuditReportsResult = await self._call(
            _routes.LIST_LEDGER_AUDIT_REPORTS,
            options,
        )
        return result

    async def run_ledger_audit(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> models.Job:
        """Start an audit of one ledger.

        POST /v1/ledgers/{ledger}/audit/reports
        """
        result: models.Job = await self._call(
            _routes.RUN_LEDGER_AUDIT,
            options,
            body={},
        )
        return result

    async def read_ledger_audit_report(
        self,
        report_id: str,
        *,
        options: RequestOptions | None = None,
    ) -> models.AuditReport:
        """Get a ledger's audit report or job.

        GET /v1/ledgers/{ledger}/audit/reports/{report_id}
        """
        result: models.AuditReport = await self._call(
            _routes.READ_LEDGER_AUDIT_REPORT,
            options,
            path={
                "report_id": report_id,
            },
        )
        return result

    async def list_webhooks(
        self,
        *,
        limit: int | None = None,
        cursor: str | None = None,
        options: RequestOptions | None = None,
    ) -> models.WebhookPage:
        """List webhooks.

        GET /v1/ledgers/{ledger}/webhooks

        Args:
            cursor: For pagination, the `next_cursor` of the previous page.
        """
        result: models.WebhookPage = await self._call(
            _routes.LIST_WEBHOOKS,
            options,
            query={
                "limit": given(limit),
                "cursor": given(cursor),
            },
        )
        return result

    def iter_webhooks(
        self,
        *,
        limit: int | None = None,
        options: RequestOptions | None = None,
    ) -> AsyncIterator[models.Webhook]:
        """Like `list_webhooks`, but yields the items of all pages.

        GET /v1/ledgers/{ledger}/webhooks
        """
        result: AsyncIterator[models.Webhook] = self._iterate(
            _routes.LIST_WEBHOOKS,
            options,
            query={
                "limit": given(limit),
            },
        )
        return result

    async def create_webhook(
        self,
        *,
        id: str,
        url: str,
        types: Sequence[str] | None = None,
        account: str | None = None,
        cross_ledger: bool | None | NotGiven = NOT_GIVEN,
        unordered: Sequence[str] | None = None,
        max_events: int | None = None,
        hold_for_seconds: int | None = None,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.Webhook:
        """Create a webhook.

        POST /v1/ledgers/{ledger}/webhooks

        Args:
            url: An HTTPS URL with a host name.
            types: The event types to deliver.
            account: Includes only events that involve this account.
            cross_ledger: `false` leaves out transactions that other ledgers own.
            unordered: Accounts whose events can be delivered out of order, such as a fee account.
            max_events: The maximum number of events in one message.
            hold_for_seconds: Seconds for which a rejected event delays later events of the same accounts.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.Webhook = await self._call(
            _routes.CREATE_WEBHOOK,
            options,
            query={
                "dry_run": given(dry_run),
            },
            body={
                "id": id,
                "url": url,
                "types": given(types),
                "account": given(account),
                "cross_ledger": cross_ledger,
                "unordered": given(unordered),
                "max_events": given(max_events),
                "hold_for_seconds": given(hold_for_seconds),
            },
        )
        return result

    async def read_webhook(
        self,
        webhook_id: str,
        *,
        options: RequestOptions | None = None,
    ) -> models.Webhook:
        """Get a webhook and its delivery status.

        GET /v1/ledgers/{ledger}/webhooks/{webhook_id}
        """
        result: models.Webhook = await self._call(
            _routes.READ_WEBHOOK,
            options,
            path={
                "webhook_id": webhook_id,
            },
        )
        return result

    async def change_webhook(
        self,
        webhook_id: str,
        *,
        url: str | None = None,
        status: Literal["active", "paused"] | None = None,
        unordered: Sequence[str] | None = None,
        max_events: int | None = None,
        hold_for_seconds: int | None = None,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.Webhook:
        """Update, pause or resume a webhook.

        PATCH /v1/ledgers/{ledger}/webhooks/{webhook_id}

        Args:
            url: An HTTPS URL with a host name.
            unordered: Accounts whose events can be delivered out of order, such as a fee account.
            max_events: The maximum number of events in one message.
            hold_for_seconds: Seconds for which a rejected event delays later events of the same accounts.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.Webhook = await self._call(
            _routes.CHANGE_WEBHOOK,
            options,
            path={
                "webhook_id": webhook_id,
            },
            query={
                "dry_run": given(dry_run),
            },
            body={
                "url": given(url),
                "status": given(status),
                "unordered": given(unordered),
                "max_events": given(max_events),
                "hold_for_seconds": given(hold_for_seconds),
            },
        )
        return result

    async def delete_webhook(
        self,
        webhook_id: str,
        *,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.Webhook:
        """Delete a webhook.

        DELETE /v1/ledgers/{ledger}/webhooks/{webhook_id}

        Args:
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.Webhook = await self._call(
            _routes.DELETE_WEBHOOK,
            options,
            path={
                "webhook_id": webhook_id,
            },
            query={
                "dry_run": given(dry_run),
            },
        )
        return result

    async def rotate_webhook_secret(
        self,
        webhook_id: str,
        *,
        overlap_seconds: int | None = None,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.Webhook:
        """Rotate a webhook's secret.

        POST /v1/ledgers/{ledger}/webhooks/{webhook_id}/rotate

        Args:
            overlap_seconds: How long the previous credential stays valid.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.Webhook = await self._call(
            _routes.ROTATE_WEBHOOK_SECRET,
            options,
            path={
                "webhook_id": webhook_id,
            },
            query={
                "dry_run": given(dry_run),
            },
            body={
                "overlap_seconds": given(overlap_seconds),
            },
        )
        return result

    async def replay_webhook(
        self,
        webhook_id: str,
        *,
        from_: dt.datetime | None = None,
        dead_letters: Sequence[str] | None = None,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.Webhook:
        """Replay webhook events.

        POST /v1/ledgers/{ledger}/webhooks/{webhook_id}/replay

        Args:
            dead_letters: The ids of the dead letters to retry.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.Webhook = await self._call(
            _routes.REPLAY_WEBHOOK,
            options,
            path={
                "webhook_id": webhook_id,
            },
            query={
                "dry_run": given(dry_run),
            },
            body={
                "from": given(from_),
                "dead_letters": given(dead_letters),
            },
        )
        return result

    async def list_dead_letters(
        self,
        webhook_id: str,
        *,
        limit: int | None = None,
        cursor: str | None = None,
        options: RequestOptions | None = None,
    ) -> models.DeadLetterPage:
        """List a webhook's dead letters.

        GET /v1/ledgers/{ledger}/webhooks/{webhook_id}/dead-letters

        Args:
            cursor: For pagination, the `next_cursor` of the previous page.
        """
        result: models.DeadLetterPage = await self._call(
            _routes.LIST_DEAD_LETTERS,
            options,
            path={
                "webhook_id": webhook_id,
            },
            query={
                "limit": given(limit),
                "cursor": given(cursor),
            },
        )
        return result

    def iter_dead_letters(
        self,
        webhook_id: str,
        *,
        limit: int | None = None,
        options: RequestOptions | None = None,
    ) -> AsyncIterator[models.DeadLetter]:
        """Like `list_dead_letters`, but yields the items of all pages.

        GET /v1/ledgers/{ledger}/webhooks/{webhook_id}/dead-letters
        """
        result: AsyncIterator[models.DeadLetter] = self._iterate(
            _routes.LIST_DEAD_LETTERS,
            options,
            path={
                "webhook_id": webhook_id,
            },
            query={
                "limit": given(limit),
            },
        )
        return result

    async def read_approval_rules(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> models.ApprovalRules:
        """Get the approval rules.

        GET /v1/ledgers/{ledger}/approval-rules
        """
        result: models.ApprovalRules = await self._call(
            _routes.READ_APPROVAL_RULES,
            options,
        )
        return result

    async def set_approval_rules(
        self,
        *,
        amounts: Mapping[str, Amount] | None = None,
        periods: bool | None = None,
        chart: bool | None = None,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.ApprovalRules:
        """Set the approval rules.

        PUT /v1/ledgers/{ledger}/approval-rules

        Args:
            amounts: A threshold for each asset.
            periods: Whether closing a period needs approval.
            chart: Whether changing the chart of accounts needs approval.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.ApprovalRules = await self._call(
            _routes.SET_APPROVAL_RULES,
            options,
            query={
                "dry_run": given(dry_run),
            },
            body={
                "amounts": given(amounts),
                "periods": given(periods),
                "chart": given(chart),
            },
        )
        return result

    async def list_approvals(
        self,
        *,
        status: Literal["pending", "approved", "done", "failed", "declined", "expired"] | None = None,
        limit: int | None = None,
        cursor: str | None = None,
        options: RequestOptions | None = None,
    ) -> models.ApprovalPage:
        """List approvals, newest first.

        GET /v1/ledgers/{ledger}/approvals

        Args:
            status: Returns only approvals with this status.
            cursor: For pagination, the `next_cursor` of the previous page.
        """
        result: models.ApprovalPage = await self._call(
            _routes.LIST_APPROVALS,
            options,
            query={
                "status": given(status),
                "limit": given(limit),
                "cursor": given(cursor),
            },
        )
        return result

    def iter_approvals(
        self,
        *,
        status: Literal["pending", "approved", "done", "failed", "declined", "expired"] | None = None,
        limit: int | None = None,
        options: RequestOptions | None = None,
    ) -> AsyncIterator[models.Approval]:
        """Like `list_approvals`, but yields the items of all pages.

        GET /v1/ledgers/{ledger}/approvals
        """
        result: AsyncIterator[models.Approval] = self._iterate(
            _routes.LIST_APPROVALS,
            options,
            query={
                "status": given(status),
                "limit": given(limit),
            },
        )
        return result

    async def read_approval(
        self,
        approval_id: str,
        *,
        options: RequestOptions | None = None,
    ) -> models.Approval:
        """Get an approval and its request.

        GET /v1/ledgers/{ledger}/approvals/{approval_id}
        """
        result: models.Approval = await self._call(
            _routes.READ_APPROVAL,
            options,
            path={
                "approval_id": approval_id,
            },
        )
        return result

    async def approve(
        self,
        approval_id: str,
        *,
        digest: str,
        remark: str | None | NotGiven = NOT_GIVEN,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.Approval:
        """Approve a request.

        POST /v1/ledgers/{ledger}/approvals/{approval_id}/approve

        Args:
            digest: The `digest` of the approval that you reviewed.
            remark: Free text of up to 255 bytes.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.Approval = await self._call(
            _routes.APPROVE,
            options,
            path={
                "approval_id": approval_id,
            },
            query={
                "dry_run": given(dry_run),
            },
            body={
                "digest": digest,
                "remark": remark,
            },
        )
        return result

    async def decline(
        self,
        approval_id: str,
        *,
        digest: str | None = None,
        remark: str | None | NotGiven = NOT_GIVEN,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.Approval:
        """Decline a request that awaits approval.

        POST /v1/ledgers/{ledger}/approvals/{approval_id}/decline

        Args:
            digest: SHA-256 in hexadecimal.
            remark: Free text of up to 255 bytes, which the requester sees.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.Approval = await self._call(
            _routes.DECLINE,
            options,
            path={
                "approval_id": approval_id,
            },
            query={
                "dry_run": given(dry_run),
            },
            body={
                "digest": given(digest),
                "remark": remark,
            },
        )
        return result

    async def empty_sandbox(
        self,
        *,
        generation: int | None = None,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.LedgerInfo:
        """Empty a sandbox.

        POST /v1/ledgers/{ledger}/empty

        Args:
            generation: The generation to end, from the ledger's `generation` field.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.LedgerInfo = await self._call(
            _routes.EMPTY_SANDBOX,
            options,
            query={
                "dry_run": given(dry_run),
            },
            body={
                "generation": given(generation),
            },
        )
        return result
