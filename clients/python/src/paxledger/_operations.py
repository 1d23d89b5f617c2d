# Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
"""One method for each route of the API."""
import datetime as dt
from collections.abc import Iterator, Mapping, Sequence
from typing import Any, BinaryIO, Literal

from . import _routes, models, params
from ._codec import NOT_GIVEN, Amount, NotGiven, Text, given
from ._request import RequestOptions
from ._sync import SyncCaller


class ClientOperations(SyncCaller):
    def list_ledgers(
        self,
        *,
        limit: int | None = None,
        cursor: Text | None = None,
        options: RequestOptions | None = None,
    ) -> models.LedgerPage:
        """List ledgers. Requires the scope `ledgers:read`. Returns the ledgers that you have access to. `main` comes first, and the
        others are sorted by id.

        GET /v1/ledgers

        Args:
            cursor: For pagination, the `next_cursor` of the previous page.
        """
        result: models.LedgerPage = self._call(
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
    ) -> Iterator[models.LedgerInfo]:
        """Like `list_ledgers`, but yields the items of all pages.

        GET /v1/ledgers
        """
        result: Iterator[models.LedgerInfo] = self._iterate(
            _routes.LIST_LEDGERS,
            options,
            query={
                "limit": given(limit),
            },
        )
        return result

    def create_ledger(
        self,
        *,
        id: Text | None | NotGiven = NOT_GIVEN,
        metadata: Mapping[str, Any] | None = None,
        placement: Literal["together", "spread"] | None | NotGiven = NOT_GIVEN,
        shard: int | None | NotGiven = NOT_GIVEN,
        sandbox: bool | None = None,
        time_zone: Text | None = None,
        day_ends: Text | None = None,
        search: params.SearchRulesParams | models.SearchRules | None | NotGiven = NOT_GIVEN,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.LedgerInfo:
        """Create a ledger. Requires the scope `ledgers:write`. A ledger is a permanent namespace for accounts and transactions. If
        the id exists, nothing changes: you get 200 if every field matches the original request, and 409 otherwise. An id that
        your credential does not cover returns 403.

        POST /v1/ledgers

        Args:
            id: Required unless the `Idempotency-Key` header gives it.
            metadata: Your own JSON object of up to 4 KiB. It is stored as you sent it.
            placement: Cannot be changed later. `together` (the default) keeps the ledger on one shard, so a transfer within it
            needs one journal entry. `spread` uses all shards, so several nodes of a data centre share the work, but each transfer
            costs about twice as much. If you omit it in a retry, the ledger's existing placement matches.
            shard: The shard of a `together` ledger or a sandbox, counted from 0. Cannot be changed later. Defaults to the least
            loaded shard. If you omit it in a retry, the ledger's existing shard matches.
            sandbox: Creates a test ledger without real money. Its id must start with `sandbox-` and have at most 56 characters.
            It cannot be `spread`.
            time_zone: An IANA time zone name.
            day_ends: The cut-off: the local time at which a business day ends. A time of 12:00 or later falls on the day's own
            date, and an earlier time on the next date. 00:00 is midnight.
            search: The fields by which you can search transfers and accounts. An update replaces the whole object. Null disables
            these searches.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.LedgerInfo = self._call(
            _routes.CREATE_LEDGER,
            options,
            query={
                "dry_run": given(dry_run),
            },
            body={
                "id": id,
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

    def list_reconciliations(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> models.ListReconciliationsResult:
        """List reconciliations. Requires the scope `audit:read`. Returns the newest 100 finished reconciliations and the jobs that
        the nodes have in memory. The list covers all data centres, newest first.

        GET /v1/audit/reconciliations
        """
        result: models.ListReconciliationsResult = self._call(
            _routes.LIST_RECONCILIATIONS,
            options,
        )
        return result

    def reconcile(
        self,
        *,
        id: Text | None | NotGiven = NOT_GIVEN,
        ledger: Text | None = None,
        account: Text,
        from_: dt.datetime | None = None,
        until: dt.datetime | None = None,
        days_apart_max: int | None = None,
        perspective: Literal["same", "opposite"] | None = None,
        delimiter: Text | None = None,
        date_format: Text | None = None,
        columns: params.ReconciliationInputColumns,
        retention_seconds: int | None = None,
        csv: Text,
        options: RequestOptions | None = None,
    ) -> models.Job:
        """Reconcile an account against a CSV statement. Requires the scope `audit:run`. Starts a job on the node that receives the
        request. Poll the `Location` in any data centre until the status is `done` or `failed`. The cluster stores the result.

        POST /v1/audit/reconciliations

        Args:
            ledger: Defaults to `main`.
            from_: The start of the period. Defaults to the day of the earliest line.
            until: The end of the period. Defaults to the day of the latest line.
            days_apart_max: The date tolerance for matching, in days. Defaults to 3.
            perspective: Use `opposite` if a credit on the statement is a debit on your account. Defaults to `same`.
            delimiter: Defaults to a comma.
            date_format: A strftime format. Defaults to `%Y-%m-%d`.
            columns: Templates with column names in braces, such as `{booking}-{number}`.
            retention_seconds: Erases the text of the statement this long after the reconciliation finishes. It cannot be changed
            later. Without it, the text is kept permanently. Needs a key store. See `docs/guides/reconciliation.md`.
            csv: The content of the file. Its first line names the columns.
        """
        result: models.Job = self._call(
            _routes.RECONCILE,
            options,
            body={
                "id": id,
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

    def read_reconciliation(
        self,
        reconciliation_id: Text,
        *,
        options: RequestOptions | None = None,
    ) -> models.Reconciliation:
        """Get a reconciliation. Requires the scope `audit:read`. Returns the job, with its result once it is done. With `Accept:
        text/csv` or `text/html`, returns the result in that format, or 503 if there is none yet. You also get 503 if no reachable
        node has the job but an unreachable node might. After its `expires_at`, you get 410 `reconciliation_expired`.

        GET /v1/audit/reconciliations/{reconciliation_id}
        """
        result: models.Reconciliation = self._call(
            _routes.READ_RECONCILIATION,
            options,
            path={
                "reconciliation_id": reconciliation_id,
            },
        )
        return result

    def decide_reconciliation(
        self,
        reconciliation_id: Text,
        *,
        decisions: Sequence[params.Decision],
        options: RequestOptions | None = None,
    ) -> models.StoredRecord:
        """Resolve open lines of a reconciliation. Requires the scope `audit:run`. The decisions are stored atomically. If one does
        not apply, for example because it was already made, you get 400 and none is stored. Decisions apply to every
        reconciliation of the account that contains these lines.

        POST /v1/audit/reconciliations/{reconciliation_id}/decisions
        """
        result: models.StoredRecord = self._call(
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

    def reconcile_file(
        self,
        file: bytes,
        *,
        account: Text,
        ledger: Text | None = None,
        from_: dt.datetime | None = None,
        until: dt.datetime | None = None,
        days_apart_max: int | None = None,
        perspective: Literal["same", "opposite"] | None = None,
        alone: bool | None = None,
        mapping: Text | None = None,
        retention_seconds: int | None = None,
        tolerance: Text | None = None,
        group_by: Text | None = None,
        transit_days: int | None = None,
        stored_mapping: bool | None = None,
        strict: bool | None = None,
        through: dt.date | None = None,
        replaces: Text | None = None,
        settings: Text | None = None,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.Job:
        """Reconcile a bank statement file. Requires the scope `audit:run`. Works like `POST /v1/audit/reconciliations`, but the body
        is the file: CSV, TSV, XLSX, camt.052, camt.053, camt.054, MT940, OFX or BAI2. It can be up to 64 MiB, with any
        `Content-Type`. The file joins the account's register, and the result has all open items. A parameter that you omit is
        taken from the account's reconciliation settings.

        POST /v1/audit/statements

        Args:
            ledger: Defaults to `main`.
            days_apart_max: By how many days the dates of a match may differ. Without settings, it is 3.
            perspective: `opposite` if a credit on the statement is a debit of the account. Without settings, it is `same`.
            alone: If true, open lines are not carried over from earlier statements or to later ones.
            mapping: Mapping lines such as `amount = {Betrag}`. Anything that you omit is detected from the file.
            tolerance: By how much the amounts of a match may differ, in major units such as `0.05`.
            group_by: A metadata field. Transfers with the same value are matched together, such as those of a payout.
            transit_days: An open transfer is in transit, and not missing, until it is this many days old.
            stored_mapping: If false, `mapping` replaces the mapping of the account's settings. Otherwise its lines are added to
            that.
            strict: If true, a missing balance proof and other doubts are failed checks too.
            through: The check `current` fails unless a closing balance reaches this day.
            replaces: The id of a reconciliation whose file this one corrects. That file is withdrawn.
            settings: For a dry run, reconciliation settings as JSON, which it uses instead of the stored ones.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.Job = self._call(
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
                "tolerance": given(tolerance),
                "group_by": given(group_by),
                "transit_days": given(transit_days),
                "stored_mapping": given(stored_mapping),
                "strict": given(strict),
                "through": given(through),
                "replaces": given(replaces),
                "settings": given(settings),
                "dry_run": given(dry_run),
            },
            upload=file,
        )
        return result

    def list_mappings(
        self,
        *,
        limit: int | None = None,
        cursor: Text | None = None,
        options: RequestOptions | None = None,
    ) -> models.RecordPage:
        """List shared mappings, newest first. Requires the scope `ledgers:read`. If several mappings have the same name, the newest
        one applies.

        GET /v1/mappings

        Args:
            cursor: For pagination, the `next_cursor` of the previous page.
        """
        result: models.RecordPage = self._call(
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
    ) -> Iterator[models.RecordPageItem]:
        """Like `list_mappings`, but yields the items of all pages.

        GET /v1/mappings
        """
        result: Iterator[models.RecordPageItem] = self._iterate(
            _routes.LIST_MAPPINGS,
            options,
            query={
                "limit": given(limit),
            },
        )
        return result

    def save_mapping(
        self,
        *,
        name: Text,
        text: Text,
        options: RequestOptions | None = None,
    ) -> models.StoredRecord:
        """Store a shared mapping. Requires the scope `ledgers:write`. The record can be up to 2 MiB. If it equals the newest record,
        it is not stored again.

        POST /v1/mappings

        Args:
            text: Mapping lines such as `amount = {Betrag}`.
        """
        result: models.StoredRecord = self._call(
            _routes.SAVE_MAPPING,
            options,
            body={
                "name": name,
                "text": text,
            },
        )
        return result

    def read_audit_status(
        self,
        *,
        indexes: Text | None = None,
        options: RequestOptions | None = None,
    ) -> models.AuditStatus:
        """Get the audit status of each shard. Requires the scope `audit:read`. Shows this data centre's replicas. At the same index,
        all replicas of a shard must have equal hashes and digests. Posted debits equal posted credits for each shard and asset.

        GET /v1/audit/status

        Args:
            indexes: One journal index for each shard, separated by commas. `digests_at` has the digests at that index if the node
            still has them.
        """
        result: models.AuditStatus = self._call(
            _routes.READ_AUDIT_STATUS,
            options,
            query={
                "indexes": given(indexes),
            },
        )
        return result

    def list_audit_reports(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> models.ListAuditReportsResult:
        """List audit reports. Requires the scope `audit:read`. The list covers all data centres, newest first. Each node keeps its
        newest 100 reports, and its last full replay that passed.

        GET /v1/audit/reports
        """
        result: models.ListAuditReportsResult = self._call(
            _routes.LIST_AUDIT_REPORTS,
            options,
        )
        return result

    def run_audit(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> models.Job:
        """Start an audit. Requires the scope `audit:run`. Starts a job that audits what was added since the node's last report, and
        writes a new one. That report has `incremental`, and its `builds_on` names the previous passed report of this route. Poll
        the `Location` for progress. Returns 503 if the node has too little disk space. The `Idempotency-Key` becomes the job's
        id. Repeating the key in any data centre returns the same job, as long as the job's node is reachable and still has it.

        POST /v1/audit/reports
        """
        result: models.Job = self._call(
            _routes.RUN_AUDIT,
            options,
            body={},
        )
        return result

    def read_audit_report(
        self,
        report_id: Text,
        *,
        options: RequestOptions | None = None,
    ) -> models.AuditReport:
        """Get an audit report or job. Requires the scope `audit:read`. `Accept` selects the format of the report: JSON
        (`docs/audit-report.schema.json`), CSV or HTML. A report's id is the SHA-256 of its JSON. If the data centre that created
        it has a signing key, `Report-Signature` contains the signature of the id in hexadecimal.
        `docs/reference/proof-formats.md` defines the signed bytes. You get 503 if no reachable node has the report but an
        unreachable node might.

        GET /v1/audit/reports/{report_id}
        """
        result: models.AuditReport = self._call(
            _routes.READ_AUDIT_REPORT,
            options,
            path={
                "report_id": report_id,
            },
        )
        return result

    def read_journal_ends(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> models.JournalEnds:
        """Get the last entry of each journal. Requires the scope `audit:read`. Returns the index of the last entry that each shard
        has applied, so that you need to read only the journals that have grown. A replica may be behind. A shard that does not
        respond within a second is left out.

        GET /v1/audit/journal
        """
        result: models.JournalEnds = self._call(
            _routes.READ_JOURNAL_ENDS,
            options,
        )
        return result

    def read_audit_journal(
        self,
        shard: int,
        *,
        from_: int | None = None,
        limit: int | None = None,
        options: RequestOptions | None = None,
    ) -> bytes:
        """Read a shard's raw journal. Requires the scope `audit:read`. Returns a binary page
        (`docs/internals/formats.md#audit-pages`). It contains journal entries as they are hashed, the effect of each according to
        this data centre, and the digests at the last applied index. `ledgerctl audit run` uses these pages to recompute the
        totals.

        GET /v1/audit/journal/{shard}

        Args:
            from_: The index of the first entry to return.
        """
        result: bytes = self._call(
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

    def read_audit_accounts(
        self,
        shard: int,
        *,
        after: Text | None = None,
        limit: int | None = None,
        options: RequestOptions | None = None,
    ) -> bytes:
        """Read a shard's raw accounts. Requires the scope `audit:read`. Returns a binary page
        (`docs/internals/formats.md#audit-pages`). It contains the shard's accounts of all ledgers, including clearing accounts,
        sorted by ledger key. All accounts are as of the journal index given in the page.

        GET /v1/audit/accounts/{shard}

        Args:
            after: The ledger key of the last account on the previous page: the ledger, a zero byte, and the id.
        """
        result: bytes = self._call(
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

    def read_archive_segments(
        self,
        shard: int,
        *,
        after: int | None = None,
        verify: bool | None = None,
        limit: int | None = None,
        options: RequestOptions | None = None,
    ) -> models.ArchiveSegments:
        """List or verify a shard's archived segments. Requires the scope `audit:read`. Lists the objects of the archive that the
        shard uses, oldest first. `ledgerctl archive verify` calls this.

        GET /v1/audit/archive/{shard}

        Args:
            after: Lists the segments that end after this journal entry.
            verify: Reads and checks each object. The page ends early if that takes half of the request's timeout.
        """
        result: models.ArchiveSegments = self._call(
            _routes.READ_ARCHIVE_SEGMENTS,
            options,
            path={
                "shard": shard,
            },
            query={
                "after": given(after),
                "verify": given(verify),
                "limit": given(limit),
            },
        )
        return result

    def read_audit_class_sums(
        self,
        shard: int,
        *,
        ledger: Text,
        by_day: bool | None = None,
        data_centre: Text | None = None,
        options: RequestOptions | None = None,
    ) -> bytes:
        """Read a shard's raw class sums. Requires the scope `audit:read`. Returns a binary page
        (`docs/internals/formats.md#audit-pages`). It contains this data centre's sums for each class of a ledger's chart, as of
        the journal index given in the page. The auditor compares them with its own.

        GET /v1/audit/class-sums/{shard}

        Args:
            ledger: The ledger's name, as the journal has it.
            by_day: Returns checksums of the sums by business day instead.
            data_centre: The data centre whose replica must respond.
        """
        result: bytes = self._call(
            _routes.READ_AUDIT_CLASS_SUMS,
            options,
            path={
                "shard": shard,
            },
            query={
                "ledger": ledger,
                "by_day": given(by_day),
                "data_centre": given(data_centre),
            },
        )
        return result

    def read_audit_indexes(
        self,
        shard: int,
        *,
        after: Text | None = None,
        data_centre: Text | None = None,
        options: RequestOptions | None = None,
    ) -> bytes:
        """List a replica's indexes. Requires the scope `audit:read`. Returns a binary page
        (`docs/internals/formats.md#index-probes`). The replica first posts all transfers that were acknowledged before the
        request.

        GET /v1/audit/indexes/{shard}

        Args:
            after: The last ledger of the previous page.
            data_centre: The data centre whose replica must respond.
        """
        result: bytes = self._call(
            _routes.READ_AUDIT_INDEXES,
            options,
            path={
                "shard": shard,
            },
            query={
                "after": given(after),
                "data_centre": given(data_centre),
            },
        )
        return result

    def probe_audit_index(
        self,
        shard: int,
        file: bytes,
        *,
        data_centre: Text | None = None,
        options: RequestOptions | None = None,
    ) -> bytes:
        """Read checksums of a replica's index. Requires the scope `audit:read`. The body names up to 1,000 ranges of an index
        (`docs/internals/formats.md#index-probes`). The auditor compares the checksums with its own. Nothing is changed.

        POST /v1/audit/indexes/{shard}

        Args:
            data_centre: The data centre whose replica must respond.
        """
        result: bytes = self._call(
            _routes.PROBE_AUDIT_INDEX,
            options,
            path={
                "shard": shard,
            },
            query={
                "data_centre": given(data_centre),
            },
            upload=file,
        )
        return result

    def rebuild_index(
        self,
        shard: int,
        *,
        index: Literal["days", "search", "sums", "transfers"],
        data_centre: Text,
        ledger: Text | None = None,
        options: RequestOptions | None = None,
    ) -> models.RebuildIndexResult:
        """Rebuild a replica's index. Requires the scope `cluster:write`. The replica discards the index, and builds it again in the
        background. It copies the index `transfers` from another replica, together with the shard's state. Returns 404 if the
        replica has no such index.

        POST /v1/cluster/shards/{shard}/reindex

        Args:
            ledger: Defaults to `main`. The index `transfers` covers all ledgers.
        """
        result: models.RebuildIndexResult = self._call(
            _routes.REBUILD_INDEX,
            options,
            path={
                "shard": shard,
            },
            body={
                "index": index,
                "data_centre": data_centre,
                "ledger": given(ledger),
            },
        )
        return result

    def run_full_audit(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> models.Job:
        """Start an audit from the first entry. Requires the scope `audit:run`. Works like `POST /v1/audit/reports`, but builds on no
        earlier report, and checks all of every index.

        POST /v1/audit/full-reports
        """
        result: models.Job = self._call(
            _routes.RUN_FULL_AUDIT,
            options,
            body={},
        )
        return result

    def read_tree_heads(
        self,
        *,
        shard: int | None = None,
        options: RequestOptions | None = None,
    ) -> models.TreeHeads:
        """Get the signed tree heads. Requires the scope `audit:read`. Each shard has a Merkle tree (RFC 9162) of the transfers that
        debit its accounts. If you save a tree head, you can later get a proof that nothing before it has changed.
        `docs/reference/proof-formats.md` defines the exact bytes.

        GET /v1/audit/tree-heads

        Args:
            shard: Returns only this shard's head.
        """
        result: models.TreeHeads = self._call(
            _routes.READ_TREE_HEADS,
            options,
            query={
                "shard": given(shard),
            },
        )
        return result

    def read_tree_consistency(
        self,
        *,
        shard: int,
        from_: int,
        to: int | None = None,
        options: RequestOptions | None = None,
    ) -> models.ConsistencyProof:
        """Get a consistency proof. Requires the scope `audit:read`. Proves that the tree has only grown: the tree of size `to`
        starts with the same transfers as the tree of size `from`.

        GET /v1/audit/tree-heads/consistency

        Args:
            from_: The `tree_size` of the older head.
            to: The size of the newer tree. Defaults to that of the head in the response.
        """
        result: models.ConsistencyProof = self._call(
            _routes.READ_TREE_CONSISTENCY,
            options,
            query={
                "shard": shard,
                "from": from_,
                "to": given(to),
            },
        )
        return result

    def read_transfer_proof(
        self,
        ledger: Text,
        transfer_id: Text,
        *,
        options: RequestOptions | None = None,
    ) -> models.TransferProof:
        """Get an inclusion proof for a transfer. Requires the scope `audit:read`. A proof is available as soon as the transfer is
        acknowledged. `ledgerctl audit proof verify` checks it offline. A hold posts nothing, so request the proof for its
        capture.

        GET /v1/audit/proofs/transfers/{ledger}/{transfer_id}
        """
        result: models.TransferProof = self._call(
            _routes.READ_TRANSFER_PROOF,
            options,
            path={
                "ledger": ledger,
                "transfer_id": transfer_id,
            },
        )
        return result

    def read_cluster(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> models.Cluster:
        """Get the cluster status. Requires the scope `cluster:read`. Returns the cluster as the responding node sees it.

        GET /v1/cluster
        """
        result: models.Cluster = self._call(
            _routes.READ_CLUSTER,
            options,
        )
        return result

    def list_nodes(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> models.ClusterNodes:
        """List nodes. Requires the scope `cluster:read`. Removed nodes are not listed.

        GET /v1/cluster/nodes
        """
        result: models.ClusterNodes = self._call(
            _routes.LIST_NODES,
            options,
        )
        return result

    def put_node(
        self,
        node_id: Text,
        *,
        data_centre: Text | None = None,
        peer_address: Text | None = None,
        https_address: Text | None = None,
        state: Literal["active", "draining", "gone"] | None = None,
        give_up_data_centre: bool | None = None,
        if_version: int | None = None,
        request: Text | None = None,
        options: RequestOptions | None = None,
    ) -> models.ClusterChange:
        """Add or update a node. Requires the scope `cluster:write`.

        PUT /v1/cluster/nodes/{node_id}

        Args:
            peer_address: An address as `host:port`.
            https_address: An address as `host:port`.
            give_up_data_centre: Drains the node even if it is the last one in its data centre.
            if_version: Returns 412 unless the cluster's `version` has this value.
        """
        result: models.ClusterChange = self._call(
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

    def replace_node(
        self,
        node_id: Text,
        *,
        peer_address: Text | None = None,
        https_address: Text | None = None,
        if_version: int | None = None,
        request: Text | None = None,
        options: RequestOptions | None = None,
    ) -> models.ClusterChange:
        """Replace a node that lost its disk. Requires the scope `cluster:write`. Gives the node a new number, under which it copies
        its data from the other nodes. The old number is never reused. A retry with the same `request` or `Idempotency-Key` does
        not assign another number.

        POST /v1/cluster/nodes/{node_id}/replace

        Args:
            peer_address: An address as `host:port`. Unchanged if omitted.
            https_address: An address as `host:port`. Unchanged if omitted.
        """
        result: models.ClusterChange = self._call(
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

    def trust_disk(
        self,
        node_id: Text,
        *,
        options: RequestOptions | None = None,
    ) -> models.DiskTrust:
        """Declare that a node's disk is current. Requires the scope `cluster:write`. Use this if a node's machine has restarted
        while another node is permanently lost. The cluster then cannot tell whether the disk was restored from an older copy. If
        it was, confirmed payments can be lost. Send the request to the node itself. It returns 409 if the disk is known to be an
        older copy.

        POST /v1/cluster/nodes/{node_id}/trust-disk
        """
        result: models.DiskTrust = self._call(
            _routes.TRUST_DISK,
            options,
            path={
                "node_id": node_id,
            },
            body={},
        )
        return result

    def accept_clock(
        self,
        node_id: Text,
        *,
        options: RequestOptions | None = None,
    ) -> models.AcceptedClock:
        """Accept a step of a node's clock. Requires the scope `cluster:write`. A node does not follow a forward clock step of more
        than 500 ms unless another node confirms the new time. Use this request if the new time is right and no node can confirm
        it. The ledger's time cannot be set back afterwards: holds expire and scheduled transfers are paid up to the new time.
        Send the request to the node itself. Any other node returns 409. Nodes whose clocks show the same time then follow too.

        POST /v1/cluster/nodes/{node_id}/accept-clock
        """
        result: models.AcceptedClock = self._call(
            _routes.ACCEPT_CLOCK,
            options,
            path={
                "node_id": node_id,
            },
            body={},
        )
        return result

    def repair_archive_segment(
        self,
        shard: int,
        *,
        last_entry: int,
        record: Text | None = None,
        options: RequestOptions | None = None,
    ) -> models.RepairArchiveSegmentResult:
        """Replace a damaged object of the archive. Requires the scope `cluster:write`. If the segment's object can be read, nothing
        changes. Otherwise a node in another data centre checks the new object against the journal's hash chain, and the shard
        records it. `ledgerctl archive repair` calls this. It is safe to repeat.

        PUT /v1/cluster/archive/{shard}

        Args:
            last_entry: The journal entry at which the segment ends.
            record: The record of an uploaded replacement, in base64. Without it, a replica writes one from its own disk.
        """
        result: models.RepairArchiveSegmentResult = self._call(
            _routes.REPAIR_ARCHIVE_SEGMENT,
            options,
            path={
                "shard": shard,
            },
            body={
                "last_entry": last_entry,
                "record": given(record),
            },
        )
        return result

    def set_format_level(
        self,
        *,
        level: int,
        without: Sequence[Text] | None = None,
        if_version: int | None = None,
        request: Text | None = None,
        options: RequestOptions | None = None,
    ) -> models.ClusterChange:
        """Finish an upgrade. Requires the scope `cluster:write`. Raises the format level, which determines what nodes store and
        send. Afterwards, no node can be rolled back to a release that lacks this level. Returns 409 if a node runs such a
        release, or has been silent for a minute and is not listed in `without`. Repeating the request changes nothing.

        PUT /v1/cluster/format-level

        Args:
            without: Nodes to skip because they are down. They will need the newer release to rejoin.
        """
        result: models.ClusterChange = self._call(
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

    def put_shard(
        self,
        shard: int,
        *,
        pin: Text | None = None,
        unpin: Text | None = None,
        if_version: int | None = None,
        request: Text | None = None,
        options: RequestOptions | None = None,
    ) -> models.ClusterChange:
        """Pin or unpin a shard. Requires the scope `cluster:write`. A pin selects the node that holds the shard within its data
        centre. It applies while that node is active. Without a pin, the cluster chooses the node.

        PUT /v1/cluster/shards/{shard}

        Args:
            pin: The node that should hold the shard in its data centre.
            unpin: The node whose pin to remove. An empty string removes all pins of the shard.
        """
        result: models.ClusterChange = self._call(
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

    def plan_rebalance(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> models.RebalancePlan:
        """Get the load and a rebalance plan. Requires the scope `cluster:read`. Returns the load of each node and shard, and the
        moves that would even it out. It changes nothing. Load is the number of commands in the last ten minutes. The request
        waits up to a second for nodes that do not respond.

        GET /v1/cluster/rebalance
        """
        result: models.RebalancePlan = self._call(
            _routes.PLAN_REBALANCE,
            options,
        )
        return result

    def start_rebalance(
        self,
        *,
        moves: Sequence[params.ShardMoveParams | models.ShardMove],
        if_version: int | None = None,
        request: Text | None = None,
        options: RequestOptions | None = None,
    ) -> models.ClusterChange:
        """Start a rebalance. Requires the scope `cluster:write`. Queues the moves of a plan. The cluster makes them one at a time,
        and `GET /v1/cluster` shows the progress. A move has no effect if an operator has pinned its shard in that data centre.
        After a 503, the outcome is unknown. It is safe to repeat the request.

        POST /v1/cluster/rebalance

        Args:
            if_version: Returns 412 unless the cluster's `version` has this value.
        """
        result: models.ClusterChange = self._call(
            _routes.START_REBALANCE,
            options,
            body={
                "moves": moves,
                "if_version": given(if_version),
                "request": given(request),
            },
        )
        return result

    def list_endpoints(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> models.EndpointList:
        """List API endpoints. Requires the scope `doors:read`, which every caller has. Every response has a `Doors-Version` header.
        Fetch this list again when that number increases. A node that is about to stop also sends `Door-Closing: true`.

        GET /v1/endpoints
        """
        result: models.EndpointList = self._call(
            _routes.LIST_ENDPOINTS,
            options,
        )
        return result

    def list_settings(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> models.SettingList:
        """List cluster settings. Requires the scope `cluster:read`. `values` contains the values that were set explicitly. It
        excludes a rollout in progress.

        GET /v1/cluster/settings
        """
        result: models.SettingList = self._call(
            _routes.LIST_SETTINGS,
            options,
        )
        return result

    def put_setting(
        self,
        setting_id: Text,
        *,
        value: Text,
        why: Text | None = None,
        ledger: Text | None = None,
        data_centre: Text | None = None,
        node: Text | None = None,
        at_once: bool | None = None,
        step_seconds: int | None = None,
        shares: Sequence[int] | None = None,
        request: Text | None = None,
        if_version: int | None = None,
        options: RequestOptions | None = None,
    ) -> models.ClusterChange:
        """Change a setting. Requires the scope `cluster:write`. The value is rolled out in steps, and is rolled back if payments get
        slower or fail more often. Only one rollout can run at a time (409). The special name `node.program` starts the canary
        check of the next node in an upgrade. Its value names the new program.

        PUT /v1/cluster/settings/{setting_id}

        Args:
            value: The new value. An empty string removes the value.
            ledger: Restricts the value to this ledger.
            data_centre: Restricts the value to this data centre.
            node: Restricts the value to this node.
            at_once: Applies the value immediately, without a staged rollout or automatic rollback.
            step_seconds: The minimum duration of each step, from 1 to 86400. Defaults to 240.
            shares: The percentage of accounts in each step, increasing and at most 50. Defaults to 1, 10, 50.
            request: An idempotency key. Repeating the request has no further effect.
            if_version: Returns 412 unless the cluster's `version` has this value.
        """
        result: models.ClusterChange = self._call(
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

    def list_changes(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> models.SettingChangeList:
        """List setting changes. Requires the scope `cluster:read`. Returns the last 100 changes, newest first, each with its author
        and outcome.

        GET /v1/cluster/changes
        """
        result: models.SettingChangeList = self._call(
            _routes.LIST_CHANGES,
            options,
        )
        return result

    def roll_back_change(
        self,
        change_id: Text,
        *,
        why: Text | None = None,
        request: Text | None = None,
        if_version: int | None = None,
        options: RequestOptions | None = None,
    ) -> models.ClusterChange:
        """Roll back a setting change. Requires the scope `cluster:write`. Restores the previous value immediately, and records that
        as a new change. Returns 409 if the setting has changed again since.

        POST /v1/cluster/changes/{change_id}/rollback

        Args:
            request: An idempotency key. Repeating the request has no further effect.
            if_version: Returns 412 unless the cluster's `version` has this value.
        """
        result: models.ClusterChange = self._call(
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

    def read_node_status(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> models.NodeStatus:
        """Get the health of this node. Requires the scope `cluster:read`. Unlike the audit status, the response contains no amounts
        and no accounts.

        GET /v1/cluster/status
        """
        result: models.NodeStatus = self._call(
            _routes.READ_NODE_STATUS,
            options,
        )
        return result

    def list_alerts(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> models.AlertList:
        """List this node's active alerts. Requires the scope `metrics:read`. `docs/operating/runbook.md` says what to do about each
        alert.

        GET /v1/alerts
        """
        result: models.AlertList = self._call(
            _routes.LIST_ALERTS,
            options,
        )
        return result

    def read_metrics_history(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> models.MinuteList:
        """Get this node's metrics history. Requires the scope `metrics:read`. Returns one entry per minute for up to a day, oldest
        first. The history is lost when the node restarts.

        GET /v1/metrics/history
        """
        result: models.MinuteList = self._call(
            _routes.READ_METRICS_HISTORY,
            options,
        )
        return result

    def list_in_doubt(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> models.InDoubtList:
        """List overdue transactions. Requires the scope `audit:read`. Returns transactions that have reserved money on this node's
        shards and still have no outcome after their timeout. The list has at most 1,000, oldest first. A single-shard transaction
        reserves nothing and is not listed. Its client can read it by id.

        GET /v1/audit/in-doubt
        """
        result: models.InDoubtList = self._call(
            _routes.LIST_IN_DOUBT,
            options,
        )
        return result

    def list_drills(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> models.DrillList:
        """List chaos drills. Requires the scope `cluster:read`. Returns the last 32 drills, newest first.

        GET /v1/drills
        """
        result: models.DrillList = self._call(
            _routes.LIST_DRILLS,
            options,
        )
        return result

    def post_drill(
        self,
        *,
        passed: bool,
        summary: Text | None = None,
        request: Text | None = None,
        if_version: int | None = None,
        options: RequestOptions | None = None,
    ) -> models.ClusterChange:
        """Record the result of a chaos drill. Requires the scope `cluster:write`.

        POST /v1/drills

        Args:
            summary: Free text of up to 255 bytes.
            request: An idempotency key. Repeating the request has no further effect.
            if_version: Returns 412 unless the cluster's `version` has this value.
        """
        result: models.ClusterChange = self._call(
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

    def list_backups(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> models.BackupList:
        """List the status of backup writers. Requires the scope `cluster:read`. Returns what backup writers have reported to this
        node since it started, for at most 16 writers.

        GET /v1/backups
        """
        result: models.BackupList = self._call(
            _routes.LIST_BACKUPS,
            options,
        )
        return result

    def put_backup(
        self,
        backup_id: Text,
        *,
        age_seconds: int,
        trouble: Text | None = None,
        history_changed: bool | None = None,
        options: RequestOptions | None = None,
    ) -> dict[str, Any]:
        """Report the age of a backup to this node. Requires the scope `audit:run`.

        PUT /v1/backups/{backup_id}

        Args:
            history_changed: True if the cluster no longer has entries that the writer has copied.
        """
        result: dict[str, Any] = self._call(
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

    def read_self(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> models.Caller:
        """Get your identity and permissions. Requires the scope `doors:read`, which every caller has.

        GET /v1/access/self
        """
        result: models.Caller = self._call(
            _routes.READ_SELF,
            options,
        )
        return result

    def create_token(
        self,
        *,
        seconds: int | None = None,
        scopes: Sequence[Text] | None = None,
        ledgers: Sequence[Text] | None = None,
        options: RequestOptions | None = None,
    ) -> models.ShortToken:
        """Create a short-lived token. Requires the scope `doors:read`, which every caller has. Exchanges an API key or JWT for a
        token that lasts some minutes and works in every data centre. The token stops working if the original credential does. It
        cannot create tokens or keys (403). A node without a signing secret returns 409 `no_door_key`.

        POST /v1/access/tokens

        Args:
            seconds: The token's lifetime. Defaults to 300.
            scopes: Scopes and roles. `*` grants all.
            ledgers: Ledger ids, prefixes such as `shop-*`, or `*` for all ledgers.
        """
        result: models.ShortToken = self._call(
            _routes.CREATE_TOKEN,
            options,
            body={
                "seconds": given(seconds),
                "scopes": given(scopes),
                "ledgers": given(ledgers),
            },
        )
        return result

    def list_keys(
        self,
        *,
        limit: int | None = None,
        cursor: Text | None = None,
        options: RequestOptions | None = None,
    ) -> models.KeyPage:
        """List API keys. Requires the scope `access:write`. Returns keys sorted by name, including revoked ones. You see a key only
        if you have access to all of its ledgers. Keys in a node's configuration file are not listed.

        GET /v1/access/keys

        Args:
            cursor: For pagination, the `next_cursor` of the previous page.
        """
        result: models.KeyPage = self._call(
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
    ) -> Iterator[models.Key]:
        """Like `list_keys`, but yields the items of all pages.

        GET /v1/access/keys
        """
        result: Iterator[models.Key] = self._iterate(
            _routes.LIST_KEYS,
            options,
            query={
                "limit": given(limit),
            },
        )
        return result

    def create_key(
        self,
        *,
        name: Text,
        person: Text | None = None,
        scopes: Sequence[Text],
        ledgers: Sequence[Text] | None = None,
        test: bool | None = None,
        expires_at: dt.datetime | None | NotGiven = NOT_GIVEN,
        rate: int | None = None,
        burst: int | None = None,
        sha256: Text | None = None,
        certificate_sha256: Text | None = None,
        certificate_name: Text | None = None,
        options: RequestOptions | None = None,
    ) -> models.Key:
        """Create an API key. Requires the scope `access:write` and every permission that you give the key. To name a certificate,
        you need access to all ledgers (403). You generate the secret yourself and send only its SHA-256. Every node accepts the
        key within 2 s.

        POST /v1/access/keys

        Args:
            person: The key's owner, which approvals use to tell people apart. Defaults to the key's name.
            scopes: Scopes and roles. `*` grants all.
            ledgers: Ledger ids, prefixes such as `shop-*`, or `*` for all ledgers.
            test: Restricts the key to sandboxes. A secret that starts with `pxl_test_` works only for a test key. Defaults to
            false.
            rate: The rate limit, in requests or batch items per second.
            burst: The number of items allowed at once. Requires `rate`.
            sha256: The SHA-256 of the secret.
            certificate_sha256: The SHA-256 of a client certificate in DER format.
            certificate_name: A subject alternative name of a certificate from the client CA, without a prefix such as `DNS:`.
        """
        result: models.Key = self._call(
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

    def read_key(
        self,
        key_id: Text,
        *,
        options: RequestOptions | None = None,
    ) -> models.Key:
        """Get an API key. Requires the scope `access:write`. A key that covers ledgers you have no access to returns 404
        `key_not_found`.

        GET /v1/access/keys/{key_id}
        """
        result: models.Key = self._call(
            _routes.READ_KEY,
            options,
            path={
                "key_id": key_id,
            },
        )
        return result

    def revoke_key(
        self,
        key_id: Text,
        *,
        options: RequestOptions | None = None,
    ) -> models.Key:
        """Revoke an API key. Requires the scope `access:write`. Revocation is permanent. Nodes reject the key and its tokens within
        2 s, or within 10 s if they are cut off from the cluster. It is safe to repeat the request.

        DELETE /v1/access/keys/{key_id}
        """
        result: models.Key = self._call(
            _routes.REVOKE_KEY,
            options,
            path={
                "key_id": key_id,
            },
        )
        return result

    def rotate_key(
        self,
        key_id: Text,
        *,
        sha256: Text | None = None,
        certificate_sha256: Text | None = None,
        certificate_name: Text | None = None,
        overlap_seconds: int | None = None,
        expires_at: dt.datetime | None | NotGiven = NOT_GIVEN,
        options: RequestOptions | None = None,
    ) -> models.Key:
        """Rotate an API key. Requires the scope `access:write` and every permission that the key has (403). Gives the key a new
        secret or certificate. The previous one stays valid for `overlap_seconds`, and any older one stops working immediately. If
        you send the current secret or certificate, only the expiry times that you specify change. A revoked key returns 404
        `key_not_found`. If one of the key's ledgers has approval rules, you may get 409 `approval_needed`.

        POST /v1/access/keys/{key_id}/rotate

        Args:
            overlap_seconds: How long the previous credential stays valid. Defaults to 86400.
        """
        result: models.Key = self._call(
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

    def list_blocked_tokens(
        self,
        *,
        limit: int | None = None,
        cursor: Text | None = None,
        options: RequestOptions | None = None,
    ) -> models.BlockedTokensPage:
        """List JWT blocks. Requires the scope `access:write` on all ledgers.

        GET /v1/access/blocked-tokens

        Args:
            cursor: For pagination, the `next_cursor` of the previous page.
        """
        result: models.BlockedTokensPage = self._call(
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
    ) -> Iterator[models.BlockedTokens]:
        """Like `list_blocked_tokens`, but yields the items of all pages.

        GET /v1/access/blocked-tokens
        """
        result: Iterator[models.BlockedTokens] = self._iterate(
            _routes.LIST_BLOCKED_TOKENS,
            options,
            query={
                "limit": given(limit),
            },
        )
        return result

    def block_tokens(
        self,
        *,
        issuer: Text,
        claim: Literal["sub", "client_id", "jti"],
        value: Text,
        until: dt.datetime | None | NotGiven = NOT_GIVEN,
        options: RequestOptions | None = None,
    ) -> models.BlockedTokens:
        """Block JWTs by subject, client or token id. Requires the scope `access:write` on all ledgers. A block takes effect as
        quickly as a key revocation. To change `until`, send the same claim again. A time in the past lifts the block. You get 409
        `limit_reached` beyond 4,096 active blocks.

        POST /v1/access/blocked-tokens

        Args:
            issuer: The `iss` value of an issuer in the node's configuration file.
            until: When the block ends. Null means never.
        """
        result: models.BlockedTokens = self._call(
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

    def list_access_journal(
        self,
        *,
        caller: Text | None = None,
        from_: dt.datetime | None = None,
        until: dt.datetime | None = None,
        limit: int | None = None,
        cursor: Text | None = None,
        options: RequestOptions | None = None,
    ) -> models.AccessNotePage:
        """Read the access journal. Requires the scope `audit:read` on all ledgers. Shows who requested what and who was denied
        access, newest first. An entry records that a request was accepted for processing, not its outcome.

        GET /v1/access/journal

        Args:
            caller: The name of an API key, or `{issuer}/{sub}` for a JWT.
            from_: Returns only entries logged at or after this time.
            until: Returns only entries logged at or before this time.
            cursor: For pagination, the `next_cursor` of the previous page.
        """
        result: models.AccessNotePage = self._call(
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
        caller: Text | None = None,
        from_: dt.datetime | None = None,
        until: dt.datetime | None = None,
        limit: int | None = None,
        options: RequestOptions | None = None,
    ) -> Iterator[models.AccessNote]:
        """Like `list_access_journal`, but yields the items of all pages.

        GET /v1/access/journal
        """
        result: Iterator[models.AccessNote] = self._iterate(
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

    def check_live(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> models.CheckLiveResult:
        """Check liveness. Succeeds if the process responds. A supervisor can use it to decide on a restart.

        GET /livez
        """
        result: models.CheckLiveResult = self._call(
            _routes.CHECK_LIVE,
            options,
        )
        return result

    def check_ready(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> models.CheckReadyResult:
        """Check readiness. Tells a load balancer whether to send requests to this node. If the node is not ready, a 503 gives the
        reason.

        GET /readyz
        """
        result: models.CheckReadyResult = self._call(
            _routes.CHECK_READY,
            options,
        )
        return result

    def read_metrics(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> str:
        """Get Prometheus metrics. Requires the scope `metrics:read`. `docs/reference/metrics.md` describes each metric.

        GET /metrics
        """
        result: str = self._call(
            _routes.READ_METRICS,
            options,
        )
        return result

    def read_open_api(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> dict[str, Any]:
        """Get the OpenAPI document. Returns this document as JSON, for code generators and proxies.

        GET /openapi.json
        """
        result: dict[str, Any] = self._call(
            _routes.READ_OPEN_API,
            options,
        )
        return result

    def read_api_reference(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> str:
        """Get the API reference. Returns this document as one self-contained HTML page without scripts.

        GET /docs
        """
        result: str = self._call(
            _routes.READ_API_REFERENCE,
            options,
        )
        return result

    def read_front_page(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> str:
        """Get the console or a welcome page. Returns the web console if `Accept` includes `text/html`. Otherwise returns plain text
        with the data centre's name and links to more information. This is also the redirect URI of single sign-on, so a query
        that has `state` can have any other parameters.

        GET /
        """
        result: str = self._call(
            _routes.READ_FRONT_PAGE,
            options,
        )
        return result

    def read_console_asset(
        self,
        asset_id: Text,
        *,
        options: RequestOptions | None = None,
    ) -> str:
        """Get a console file. The name changes whenever the content does, so you can cache the file indefinitely. It is compressed
        if `Accept-Encoding` includes `gzip`.

        GET /assets/{asset_id}
        """
        result: str = self._call(
            _routes.READ_CONSOLE_ASSET,
            options,
            path={
                "asset_id": asset_id,
            },
        )
        return result


class LedgerOperations(SyncCaller):
    def read_ledger(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> models.LedgerInfo:
        """Get a ledger. Requires the scope `ledgers:read`, `access:write`, or any scope that writes to a ledger.

        GET /v1/ledgers/{ledger}
        """
        result: models.LedgerInfo = self._call(
            _routes.READ_LEDGER,
            options,
        )
        return result

    def change_ledger(
        self,
        *,
        time_zone: Text | NotGiven = NOT_GIVEN,
        day_ends: Text | NotGiven = NOT_GIVEN,
        search: params.SearchRulesParams | models.SearchRules | None | NotGiven = NOT_GIVEN,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.LedgerInfo:
        """Update a ledger's calendar and search rules. Requires the scope `ledgers:write`. Omitted fields keep their values. The
        request returns when every shard has the change. After a 202, repeat it.

        PATCH /v1/ledgers/{ledger}

        Args:
            time_zone: An IANA time zone name.
            day_ends: The cut-off: the local time at which a business day ends. A time of 12:00 or later falls on the day's own
            date, and an earlier time on the next date. 00:00 is midnight.
            search: The fields by which you can search transfers and accounts. An update replaces the whole object. Null disables
            these searches.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.LedgerInfo = self._call(
            _routes.CHANGE_LEDGER,
            options,
            query={
                "dry_run": given(dry_run),
            },
            body={
                "time_zone": time_zone,
                "day_ends": day_ends,
                "search": search,
            },
        )
        return result

    def delete_ledger(
        self,
        *,
        force: bool | None = None,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.LedgerStatus:
        """Delete a ledger. Requires the scope `cluster:write` for all ledgers. The ledger must be `suspended`. Afterwards its routes
        return 410 `ledger_deleted`, its webhooks end, and API keys for only this ledger are revoked. For 30 days, you can undo
        the deletion by setting the status. Then the keys of its personal data are destroyed. Its entries stay in journals,
        archives and backups, and its id cannot be used again.

        DELETE /v1/ledgers/{ledger}

        Args:
            force: Delete the ledger although something is open, or its net position is not zero.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.LedgerStatus = self._call(
            _routes.DELETE_LEDGER,
            options,
            query={
                "force": given(force),
                "dry_run": given(dry_run),
            },
        )
        return result

    def read_ledger_status(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> models.LedgerStatus:
        """Get the status of a ledger. Requires the scope `cluster:read` for all ledgers. It also works for a deleted ledger.

        GET /v1/ledgers/{ledger}/status
        """
        result: models.LedgerStatus = self._call(
            _routes.READ_LEDGER_STATUS,
            options,
        )
        return result

    def set_ledger_status(
        self,
        *,
        status: Literal["active", "suspended"],
        reason: Text | None = None,
        allow_caller: bool | None = None,
        copy_of: Text | None = None,
        undelete: bool | None = None,
        force: bool | None = None,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.LedgerStatus:
        """Suspend or resume a ledger, or undo its deletion. Requires the scope `cluster:write` for all ledgers. A suspended ledger
        rejects writes with 403 `ledger_suspended`, also those of other ledgers that have a leg in it, and pays no scheduled
        transfer. Reads, exports, webhooks, erasure and the cancellation of an id continue, and holds expire.

        PUT /v1/ledgers/{ledger}/status

        Args:
            reason: One line for other operators. The ledger's own keys cannot read it.
            allow_caller: With `suspended`, the credential of this request may still write, until a later request omits this.
            Scheduled transfers stay unpaid.
            copy_of: With `suspended`, the ledger that this one is a copy of. If omitted, it keeps its value.
            undelete: With `suspended`, undo a deletion. Revoked keys and ended webhooks do not return.
            force: With `active`, resume the ledger although it is an unfinished copy, or its source or a copy is active.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.LedgerStatus = self._call(
            _routes.SET_LEDGER_STATUS,
            options,
            query={
                "dry_run": given(dry_run),
            },
            body={
                "status": status,
                "reason": given(reason),
                "allow_caller": given(allow_caller),
                "copy_of": given(copy_of),
                "undelete": given(undelete),
                "force": given(force),
            },
        )
        return result

    def open_account(
        self,
        *,
        id: Text | None | NotGiven = NOT_GIVEN,
        asset: Text,
        normal_side: Literal["debit", "credit"] | None = None,
        limit: Literal["none", "debits_must_not_exceed_credits", "credits_must_not_exceed_debits"] | None = None,
        overdraft: Amount | None = None,
        metadata: Mapping[str, Any] | None = None,
        frozen: Literal["none"] | None = None,
        spending: params.SpendingParams | models.Spending | None | NotGiven = NOT_GIVEN,
        low_balance: Amount | None | NotGiven = NOT_GIVEN,
        subject: Text | None = None,
        personal: Mapping[str, Any] | None = None,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.AccountResult:
        """Create an account. Requires the scope `accounts:open`. Repeating the request returns 200. The same id with different
        fields returns 409.

        POST /v1/ledgers/{ledger}/accounts

        Args:
            asset: A currency or other asset as `CODE/scale`. The scale is the number of decimal places. Letter case matters.
            normal_side: The side that increases the balance. Defaults to `credit`.
            limit: The balance limit. Defaults to `none`.
            overdraft: The amount by which the account can exceed its `limit`.
            metadata: Your own JSON object of up to 4 KiB. It is stored as you sent it.
            frozen: A new account cannot be frozen.
            spending: Limits how much payments and new holds can reduce the balance. Null means no limit. Days and months follow
            the ledger's calendar. A payment counts when it is made, whatever its effective date. Refunds neither use up nor
            restore the allowance. A limit that you set during a day counts from the start of that day. In an update, omitted
            limits keep their values, and null in place of the object removes all three.
            low_balance: The ledger emits a `balance_low` event when the balance falls below this amount.
            subject: The id of the person that `personal` belongs to. The id itself can never be erased, so use a number and not a
            name.
            personal: Personal data of up to 2,048 bytes. Requires `subject`. It is encrypted with the subject's key before it is
            stored. A node without a key store returns 409 `no_key_store`.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.AccountResult = self._call(
            _routes.OPEN_ACCOUNT,
            options,
            query={
                "dry_run": given(dry_run),
            },
            body={
                "id": id,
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

    def list_accounts(
        self,
        *,
        prefix: Text | None = None,
        metadata: Mapping[str, Text] | None = None,
        subject: Text | None = None,
        limit: int | None = None,
        cursor: Text | None = None,
        consistency: Literal["strong", "snapshot", "local"] | None = None,
        options: RequestOptions | None = None,
    ) -> models.AccountPage:
        """List accounts. Requires the scope `accounts:read`. Accounts are sorted by id. The cursor remembers the filter. With
        `metadata` or `subject`, the request is a search: results come newest first, and a page can be empty even if `has_more` is
        true.

        GET /v1/ledgers/{ledger}/accounts

        Args:
            prefix: Returns only accounts whose id starts with this prefix.
            metadata: Filters by a metadata field, as in `metadata[order]=77` or `metadata.order=77`. The field must be listed in
            the ledger's `search`.
            subject: Returns only items that belong to this data subject.
            cursor: For pagination, the `next_cursor` of the previous page.
            consistency: `strong` reads an account as it was at one instant of the request, and may briefly delay payments on a
            busy one. `snapshot` also shows every transfer that was acknowledged before the read began, and never delays a
            payment: use it for polling. `local` reads the replica in this data centre, which may be behind. A read by business
            day (`on`, `from_date`, `until_date`) is always a snapshot, and needs a majority.
        """
        result: models.AccountPage = self._call(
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
        prefix: Text | None = None,
        metadata: Mapping[str, Text] | None = None,
        subject: Text | None = None,
        limit: int | None = None,
        consistency: Literal["strong", "snapshot", "local"] | None = None,
        options: RequestOptions | None = None,
    ) -> Iterator[models.Account]:
        """Like `list_accounts`, but yields the items of all pages.

        GET /v1/ledgers/{ledger}/accounts
        """
        result: Iterator[models.Account] = self._iterate(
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

    def open_accounts(
        self,
        accounts: Sequence[params.NewAccount],
        *,
        options: RequestOptions | None = None,
    ) -> list[models.OpenedItem]:
        """Create accounts in a batch. Requires the scope `accounts:open`. Accepts up to 8,192 accounts and returns one result for
        each, in request order. A rejected or malformed item does not affect the others. Returns a result for each item. An
        `in_doubt` item may have taken effect: send it again with its id.

        POST /v1/ledgers/{ledger}/accounts/batch
        """
        result: list[models.OpenedItem] = self._batch(
            _routes.OPEN_ACCOUNTS,
            options,
            body={
                "accounts": accounts,
            },
        )
        return result

    def read_account(
        self,
        account_id: Text,
        *,
        consistency: Literal["strong", "snapshot", "local"] | None = None,
        options: RequestOptions | None = None,
    ) -> models.Account:
        """Get an account and its balances. Requires the scope `accounts:read`.

        GET /v1/ledgers/{ledger}/accounts/{account_id}

        Args:
            consistency: `strong` reads an account as it was at one instant of the request, and may briefly delay payments on a
            busy one. `snapshot` also shows every transfer that was acknowledged before the read began, and never delays a
            payment: use it for polling. `local` reads the replica in this data centre, which may be behind. A read by business
            day (`on`, `from_date`, `until_date`) is always a snapshot, and needs a majority.
        """
        result: models.Account = self._call(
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

    def change_account(
        self,
        account_id: Text,
        *,
        limit: Literal["none", "debits_must_not_exceed_credits", "credits_must_not_exceed_debits"] | NotGiven = NOT_GIVEN,
        overdraft: Amount | NotGiven = NOT_GIVEN,
        frozen: Literal["none", "debits", "credits", "both"] | NotGiven = NOT_GIVEN,
        status: Literal["open", "closed"] | NotGiven = NOT_GIVEN,
        metadata: Mapping[str, Any] | None | NotGiven = NOT_GIVEN,
        spending: params.SpendingParams | models.Spending | None | NotGiven = NOT_GIVEN,
        low_balance: Amount | None | NotGiven = NOT_GIVEN,
        subject: Text | None | NotGiven = NOT_GIVEN,
        personal: Mapping[str, Any] | NotGiven = NOT_GIVEN,
        force: bool | NotGiven = NOT_GIVEN,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.AccountResult:
        """Update, freeze or close an account. Requires the scope `accounts:correct`. The body is a merge patch (RFC 7396): omitted
        fields keep their values, `metadata` is merged field by field, and null removes a field. The request returns when the
        change is in effect.

        PATCH /v1/ledgers/{ledger}/accounts/{account_id}

        Args:
            overdraft: The amount by which the account can exceed its `limit`. It is 0 if you set the limit to `none`.
            frozen: Blocks transfers, holds and captures that debit the account, credit it, or both. Voids and expiries still
            work.
            status: To be closed, the account must have no balance, no hold and no open scheduled transfer.
            metadata: Merged into the existing metadata (RFC 7396). Null removes all metadata.
            spending: Limits how much payments and new holds can reduce the balance. Null means no limit. Days and months follow
            the ledger's calendar. A payment counts when it is made, whatever its effective date. Refunds neither use up nor
            restore the allowance. A limit that you set during a day counts from the start of that day. In an update, omitted
            limits keep their values, and null in place of the object removes all three.
            low_balance: The ledger emits a `balance_low` event when the balance falls below this amount.
            subject: Personal data is encrypted for its subject. To change the subject of an account that has some, send
            `personal` too. A null subject removes both.
            personal: Personal data of up to 2,048 bytes. Requires `subject`. It is encrypted with the subject's key before it is
            stored. A node without a key store returns 409 `no_key_store`.
            force: Sets `limit` and `overdraft` even if the account is already beyond them. It is not stored.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.AccountResult = self._call(
            _routes.CHANGE_ACCOUNT,
            options,
            path={
                "account_id": account_id,
            },
            query={
                "dry_run": given(dry_run),
            },
            body={
                "limit": limit,
                "overdraft": overdraft,
                "frozen": frozen,
                "status": status,
                "metadata": metadata,
                "spending": spending,
                "low_balance": low_balance,
                "subject": subject,
                "personal": personal,
                "force": force,
            },
        )
        return result

    def read_balance(
        self,
        account_id: Text,
        *,
        at: dt.datetime | None = None,
        on: dt.date | None = None,
        consistency: Literal["strong", "snapshot", "local"] | None = None,
        options: RequestOptions | None = None,
    ) -> models.ReadBalanceResult:
        """Get a current or historical balance. Requires the scope `accounts:read`. With `at`, returns the posted totals at that
        time. No later transfer can change them. Historical pending amounts are not stored. A `local` read can return the balances
        of an earlier time, which it gives in `at`.

        GET /v1/ledgers/{ledger}/accounts/{account_id}/balance

        Args:
            at: A time that is not in the future. Defaults to now.
            on: A business day. Cannot be combined with `at`.
            consistency: `strong` reads an account as it was at one instant of the request, and may briefly delay payments on a
            busy one. `snapshot` also shows every transfer that was acknowledged before the read began, and never delays a
            payment: use it for polling. `local` reads the replica in this data centre, which may be behind. A read by business
            day (`on`, `from_date`, `until_date`) is always a snapshot, and needs a majority.
        """
        result: models.ReadBalanceResult = self._call(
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

    def list_postings(
        self,
        account_id: Text,
        *,
        settlement: Text | None = None,
        from_: dt.datetime | None = None,
        until: dt.datetime | None = None,
        on: dt.date | None = None,
        from_date: dt.date | None = None,
        until_date: dt.date | None = None,
        order: Literal["oldest_first", "newest_first"] | None = None,
        limit: int | None = None,
        cursor: Text | None = None,
        consistency: Literal["strong", "snapshot", "local"] | None = None,
        options: RequestOptions | None = None,
    ) -> models.StatementPage:
        """Get an account statement. Requires the scope `accounts:read`. Lines are sorted by `committed_at`, then by order of
        execution. `order` sets the direction. `from` and `until` filter by commit time and are inclusive. A strong read includes
        every transfer that was acknowledged before it.

        GET /v1/ledgers/{ledger}/accounts/{account_id}/postings

        Args:
            settlement: Lists only the lines that this settlement of the account covers. Cannot be combined with times or dates.
            on: A business day. Cannot be combined with `at`.
            from_date: The first business day to include.
            until_date: The last business day to include.
            cursor: For pagination, the `next_cursor` of the previous page.
            consistency: `strong` reads an account as it was at one instant of the request, and may briefly delay payments on a
            busy one. `snapshot` also shows every transfer that was acknowledged before the read began, and never delays a
            payment: use it for polling. `local` reads the replica in this data centre, which may be behind. A read by business
            day (`on`, `from_date`, `until_date`) is always a snapshot, and needs a majority.
        """
        result: models.StatementPage = self._call(
            _routes.LIST_POSTINGS,
            options,
            path={
                "account_id": account_id,
            },
            query={
                "settlement": given(settlement),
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
        account_id: Text,
        *,
        settlement: Text | None = None,
        from_: dt.datetime | None = None,
        until: dt.datetime | None = None,
        on: dt.date | None = None,
        from_date: dt.date | None = None,
        until_date: dt.date | None = None,
        order: Literal["oldest_first", "newest_first"] | None = None,
        limit: int | None = None,
        consistency: Literal["strong", "snapshot", "local"] | None = None,
        options: RequestOptions | None = None,
    ) -> Iterator[models.StatementLine]:
        """Like `list_postings`, but yields the items of all pages.

        GET /v1/ledgers/{ledger}/accounts/{account_id}/postings
        """
        result: Iterator[models.StatementLine] = self._iterate(
            _routes.LIST_POSTINGS,
            options,
            path={
                "account_id": account_id,
            },
            query={
                "settlement": given(settlement),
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

    def list_account_totals(
        self,
        account_id: Text,
        *,
        from_date: dt.date | None = None,
        until_date: dt.date | None = None,
        group_by: Literal["code", "original_code"] | None = None,
        cursor: Text | None = None,
        options: RequestOptions | None = None,
    ) -> models.AccountTotals:
        """Get an account's totals by code. Requires the scope `accounts:read`. Sums the lines of the account's statement on a range
        of business days, with a row for each `code`. The default range is all days. Rows are sorted by code, and a page has at
        most 100. All pages are of one moment.

        GET /v1/ledgers/{ledger}/accounts/{account_id}/totals

        Args:
            from_date: The first business day to include.
            until_date: The last business day to include.
            group_by: Which code counts if a capture or refund and its original payment both have one: its own (`code`), or the
            payment's (`original_code`). If only one of them has a code, that one counts. With `code`, a transfer without a code
            takes that of the capture or refund that it follows.
            cursor: For pagination, the `next_cursor` of the previous page.
        """
        result: models.AccountTotals = self._call(
            _routes.LIST_ACCOUNT_TOTALS,
            options,
            path={
                "account_id": account_id,
            },
            query={
                "from_date": given(from_date),
                "until_date": given(until_date),
                "group_by": given(group_by),
                "cursor": given(cursor),
            },
        )
        return result

    def iter_account_totals(
        self,
        account_id: Text,
        *,
        from_date: dt.date | None = None,
        until_date: dt.date | None = None,
        group_by: Literal["code", "original_code"] | None = None,
        options: RequestOptions | None = None,
    ) -> Iterator[models.CodeTotal]:
        """Like `list_account_totals`, but yields the items of all pages.

        GET /v1/ledgers/{ledger}/accounts/{account_id}/totals
        """
        result: Iterator[models.CodeTotal] = self._iterate(
            _routes.LIST_ACCOUNT_TOTALS,
            options,
            path={
                "account_id": account_id,
            },
            query={
                "from_date": given(from_date),
                "until_date": given(until_date),
                "group_by": given(group_by),
            },
        )
        return result

    def list_holds(
        self,
        account_id: Text,
        *,
        limit: int | None = None,
        cursor: Text | None = None,
        consistency: Literal["strong", "snapshot", "local"] | None = None,
        options: RequestOptions | None = None,
    ) -> models.HoldPage:
        """List an account's open holds. Requires the scopes `accounts:read` and `transfers:read`. Each page shows the holds and the
        balances at one instant. Different pages show different instants. `consistency=local` is treated as `snapshot`.

        GET /v1/ledgers/{ledger}/accounts/{account_id}/holds

        Args:
            cursor: For pagination, the `next_cursor` of the previous page.
            consistency: `strong` reads an account as it was at one instant of the request, and may briefly delay payments on a
            busy one. `snapshot` also shows every transfer that was acknowledged before the read began, and never delays a
            payment: use it for polling. `local` reads the replica in this data centre, which may be behind. A read by business
            day (`on`, `from_date`, `until_date`) is always a snapshot, and needs a majority.
        """
        result: models.HoldPage = self._call(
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
        account_id: Text,
        *,
        limit: int | None = None,
        consistency: Literal["strong", "snapshot", "local"] | None = None,
        options: RequestOptions | None = None,
    ) -> Iterator[models.HoldPageItem]:
        """Like `list_holds`, but yields the items of all pages.

        GET /v1/ledgers/{ledger}/accounts/{account_id}/holds
        """
        result: Iterator[models.HoldPageItem] = self._iterate(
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

    def list_events(
        self,
        *,
        cursor: Text | None = None,
        types: Text | None = None,
        account: Text | None = None,
        cross_ledger: bool | None = None,
        start: Literal["oldest", "newest"] | None = None,
        limit: int | None = None,
        wait: int | None = None,
        consistency: Literal["strong", "snapshot", "local"] | None = None,
        options: RequestOptions | None = None,
    ) -> models.EventPage:
        """List or stream events. Requires the scope `events:read`. The feed contains every committed transaction once. Events of one
        shard are in journal order. Events of different shards are roughly in commit order. An event appears when its shard has
        finished the transaction, a few milliseconds after the client got its response.

        GET /v1/ledgers/{ledger}/events

        Args:
            cursor: For pagination, the `next_cursor` of the previous page.
            types: A comma-separated list of `EventType` values. `all` means every type except `annotated` and those of approvals.
            By default, you get every committed transaction except the creation and voiding of scheduled transfers.
            account: Includes only events that involve this account.
            cross_ledger: `false` excludes transactions that other ledgers own. If you omit it, a new feed includes them and a
            cursor keeps its original choice.
            start: Where to start if you send no cursor.
            wait: The maximum number of seconds to wait for an event.
            consistency: `strong` reads an account as it was at one instant of the request, and may briefly delay payments on a
            busy one. `snapshot` also shows every transfer that was acknowledged before the read began, and never delays a
            payment: use it for polling. `local` reads the replica in this data centre, which may be behind. A read by business
            day (`on`, `from_date`, `until_date`) is always a snapshot, and needs a majority.
        """
        result: models.EventPage = self._call(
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
                "consistency": given(consistency),
            },
        )
        return result

    def read_trial_balance(
        self,
        *,
        at: dt.datetime | None = None,
        on: dt.date | None = None,
        prefix: Text | None = None,
        options: RequestOptions | None = None,
    ) -> models.TrialBalance:
        """Get the trial balance. Requires the scope `accounts:read`. Sums all accounts of the ledger in one snapshot across all
        shards. The snapshot is taken at `at`. By default, it includes everything that was acknowledged before the request. Debits
        equal credits, except for transfers to and from other ledgers.

        GET /v1/ledgers/{ledger}/trial-balance

        Args:
            at: The time of the snapshot. It must not be in the future.
            on: A business day. Cannot be combined with `at`.
            prefix: Sums only the accounts whose id starts with this prefix. Debits and credits can then differ.
        """
        result: models.TrialBalance = self._call(
            _routes.READ_TRIAL_BALANCE,
            options,
            query={
                "at": given(at),
                "on": given(on),
                "prefix": given(prefix),
            },
        )
        return result

    def list_trial_balance_accounts(
        self,
        *,
        at: dt.datetime | None = None,
        on: dt.date | None = None,
        prefix: Text | None = None,
        limit: int | None = None,
        cursor: Text | None = None,
        options: RequestOptions | None = None,
    ) -> models.TrialBalanceAccounts:
        """List the accounts of a trial balance. Requires the scope `accounts:read`. Returns the rows that make up the trial balance
        at the same `at`, sorted by id. The cursor remembers the time and the filter. Accounts created after that time are
        skipped, so a page can be short or empty even if `has_more` is true.

        GET /v1/ledgers/{ledger}/trial-balance/accounts

        Args:
            at: A time that is not in the future. The default includes everything that was acknowledged before the first page.
            on: A business day. Cannot be combined with `at`.
            prefix: Returns only accounts whose id starts with this prefix.
            cursor: For pagination, the `next_cursor` of the previous page.
        """
        result: models.TrialBalanceAccounts = self._call(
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
        prefix: Text | None = None,
        limit: int | None = None,
        options: RequestOptions | None = None,
    ) -> Iterator[models.TrialBalanceAccountsItem]:
        """Like `list_trial_balance_accounts`, but yields the items of all pages.

        GET /v1/ledgers/{ledger}/trial-balance/accounts
        """
        result: Iterator[models.TrialBalanceAccountsItem] = self._iterate(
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

    def read_chart(
        self,
        *,
        version: int | None = None,
        options: RequestOptions | None = None,
    ) -> models.Chart:
        """Get the chart of accounts. Requires the scope `ledgers:read`. Returns 404 `chart_not_found` if the ledger has no chart, or
        not that version.

        GET /v1/ledgers/{ledger}/chart

        Args:
            version: An earlier version. The default is the current one.
        """
        result: models.Chart = self._call(
            _routes.READ_CHART,
            options,
            query={
                "version": given(version),
            },
        )
        return result

    def set_chart(
        self,
        *,
        strict: bool | None = None,
        year_starts: Text | None | NotGiven = NOT_GIVEN,
        closing_code: Text | None | NotGiven = NOT_GIVEN,
        classes: Sequence[params.AccountClassParams | models.AccountClass],
        ledger: Text | None = None,
        version: Any | None = None,
        created_at: Any | None = None,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.Chart:
        """Set the chart of accounts. Requires the scope `ledgers:write`. Stores a new version, which classifies all accounts, past
        and future. If the chart is the same as the current one, you get 200 and no new version. `If-Match: "0"` requires that the
        ledger has no chart yet. A 202 means that the outcome is unknown: repeat the request.

        PUT /v1/ledgers/{ledger}/chart

        Args:
            strict: Whether to reject new accounts that have no class. The default is false.
            year_starts: The month and day on which the fiscal year starts. The balance sheet then splits retained earnings there.
            closing_code: The `code` of closing entries, which the income statement leaves out.
            classes: No two classes may match the same id.
            version: Ignored.
            created_at: Ignored.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.Chart = self._call(
            _routes.SET_CHART,
            options,
            query={
                "dry_run": given(dry_run),
            },
            body={
                "strict": given(strict),
                "year_starts": year_starts,
                "closing_code": closing_code,
                "classes": classes,
                "ledger": given(ledger),
                "version": given(version),
                "created_at": given(created_at),
            },
        )
        return result

    def read_balances(
        self,
        *,
        match: Text | None = None,
        group_by: Text | None = None,
        unclassified: bool | None = None,
        account: Sequence[Text] | None = None,
        at: dt.datetime | None = None,
        on: dt.date | None = None,
        limit: int | None = None,
        cursor: Text | None = None,
        options: RequestOptions | None = None,
    ) -> models.GroupBalances:
        """Sum a group of accounts. Requires the scope `accounts:read`. Returns totals for each asset, from one snapshot across all
        shards. The response's `at` is the time of that snapshot. By default, it includes everything that was acknowledged before
        the request.

        GET /v1/ledgers/{ledger}/balances

        Args:
            match: Sums only the accounts that match this pattern.
            group_by: A number N returns a row for each distinct first N segments of the id. `class` returns a row for each class.
            unclassified: Sums only the accounts that have no class.
            account: Returns each of these accounts instead of sums. Repeat the parameter for up to 1,000 accounts.
            at: The time of the snapshot. It must not be in the future.
            on: A business day. Cannot be combined with `at`.
            cursor: For pagination, the `next_cursor` of the previous page.
        """
        result: models.GroupBalances = self._call(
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
        match: Text | None = None,
        group_by: Text | None = None,
        unclassified: bool | None = None,
        account: Sequence[Text] | None = None,
        at: dt.datetime | None = None,
        on: dt.date | None = None,
        limit: int | None = None,
        options: RequestOptions | None = None,
    ) -> Iterator[models.BalanceRow]:
        """Like `read_balances`, but yields the items of all pages.

        GET /v1/ledgers/{ledger}/balances
        """
        result: Iterator[models.BalanceRow] = self._iterate(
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

    def list_uncleared_accounts(
        self,
        *,
        overdue: bool | None = None,
        limit: int | None = None,
        cursor: Text | None = None,
        options: RequestOptions | None = None,
    ) -> models.UnclearedAccounts:
        """List the accounts that have not cleared. Requires the scope `accounts:read`. Lists the accounts of classes with
        `clears_within_hours` whose posted balance is not zero, sorted by id. A page can be short or empty even if `has_more` is
        true.

        GET /v1/ledgers/{ledger}/uncleared-accounts

        Args:
            overdue: Lists only the accounts whose time is up.
            cursor: For pagination, the `next_cursor` of the previous page.
        """
        result: models.UnclearedAccounts = self._call(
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
    ) -> Iterator[models.UnclearedAccountsItem]:
        """Like `list_uncleared_accounts`, but yields the items of all pages.

        GET /v1/ledgers/{ledger}/uncleared-accounts
        """
        result: Iterator[models.UnclearedAccountsItem] = self._iterate(
            _routes.LIST_UNCLEARED_ACCOUNTS,
            options,
            query={
                "overdue": given(overdue),
                "limit": given(limit),
            },
        )
        return result

    def read_balance_sheet(
        self,
        *,
        on: dt.date | None = None,
        in_: Text | None = None,
        rate: Sequence[Text] | None = None,
        average_rate: Sequence[Text] | None = None,
        historical_rate: Sequence[Text] | None = None,
        options: RequestOptions | None = None,
    ) -> models.BalanceSheet:
        """Get the balance sheet. Requires the scope `accounts:read`. Shows the posted balances at the end of a business day, by the
        classes of the current chart. The default is today. `assets` equals `liabilities` + `equity` + `unclassified` +
        `other_ledgers`. Returns 404 `chart_not_found` if the ledger has no classes.

        GET /v1/ledgers/{ledger}/reports/balance-sheet

        Args:
            on: A business day.
            in_: Translates the report into this asset, at your rates. `data` then has one item. Each class is rounded once for
            each asset, half away from zero.
            rate: With `in`, the closing rate of an asset. Repeat the parameter for every other asset of the report. The ledger
            does not store rates.
            average_rate: With `in`, the rate of an asset for revenue and expenses. The default is its `rate`.
            historical_rate: With `in`, the rate of an asset for equity classes and `earlier_years`. The default is its `rate`.
        """
        result: models.BalanceSheet = self._call(
            _routes.READ_BALANCE_SHEET,
            options,
            query={
                "on": given(on),
                "in": given(in_),
                "rate": given(rate),
                "average_rate": given(average_rate),
                "historical_rate": given(historical_rate),
            },
        )
        return result

    def read_income_statement(
        self,
        *,
        from_date: dt.date | None = None,
        until_date: dt.date | None = None,
        in_: Text | None = None,
        rate: Sequence[Text] | None = None,
        average_rate: Sequence[Text] | None = None,
        options: RequestOptions | None = None,
    ) -> models.IncomeStatement:
        """Get the income statement. Requires the scope `accounts:read`. Shows the revenue and the expenses that were posted on a
        range of business days, by the classes of the current chart. The default range is from the beginning through today.
        Returns 404 `chart_not_found` if the ledger has no classes. Transfers with the chart's `closing_code` are left out, and so
        are their captures and refunds.

        GET /v1/ledgers/{ledger}/reports/income-statement

        Args:
            from_date: The first business day to include.
            until_date: The last business day to include.
            in_: Translates the report into this asset, at your rates. `data` then has one item. Each class is rounded once for
            each asset, half away from zero.
            rate: With `in`, the closing rate of an asset. Repeat the parameter for every other asset of the report. The ledger
            does not store rates.
            average_rate: With `in`, the rate of an asset for revenue and expenses. The default is its `rate`.
        """
        result: models.IncomeStatement = self._call(
            _routes.READ_INCOME_STATEMENT,
            options,
            query={
                "from_date": given(from_date),
                "until_date": given(until_date),
                "in": given(in_),
                "rate": given(rate),
                "average_rate": given(average_rate),
            },
        )
        return result

    def list_periods(
        self,
        *,
        limit: int | None = None,
        cursor: Text | None = None,
        options: RequestOptions | None = None,
    ) -> models.PeriodPage:
        """List closed periods, newest first. Requires the scope `ledgers:read`.

        GET /v1/ledgers/{ledger}/periods

        Args:
            cursor: For pagination, the `next_cursor` of the previous page.
        """
        result: models.PeriodPage = self._call(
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
    ) -> Iterator[models.Period]:
        """Like `list_periods`, but yields the items of all pages.

        GET /v1/ledgers/{ledger}/periods
        """
        result: Iterator[models.Period] = self._iterate(
            _routes.LIST_PERIODS,
            options,
            query={
                "limit": given(limit),
            },
        )
        return result

    def close_period(
        self,
        *,
        through: dt.date,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.Period:
        """Close a period. Requires the scope `periods:close`. Permanently closes all days up to and including `through`. Transfers
        dated on those days are then declined with 422 `period_closed`. Transfers without a date are not affected.

        POST /v1/ledgers/{ledger}/periods

        Args:
            through: The last day of the period.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.Period = self._call(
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

    def read_period(
        self,
        period_id: dt.date,
        *,
        options: RequestOptions | None = None,
    ) -> models.Period:
        """Get a period and its signature. Requires the scope `ledgers:read`. Returns 404 `period_not_found` if no period ends on
        that day.

        GET /v1/ledgers/{ledger}/periods/{period_id}
        """
        result: models.Period = self._call(
            _routes.READ_PERIOD,
            options,
            path={
                "period_id": period_id,
            },
        )
        return result

    def read_period_report(
        self,
        period_id: dt.date,
        *,
        options: RequestOptions | None = None,
    ) -> models.PeriodReport:
        """Get the report of a closed period. Requires the scope `accounts:read`. Every data centre always returns the same bytes.
        Their SHA-256 is the period's `report_sha256`.

        GET /v1/ledgers/{ledger}/periods/{period_id}/report
        """
        result: models.PeriodReport = self._call(
            _routes.READ_PERIOD_REPORT,
            options,
            path={
                "period_id": period_id,
            },
        )
        return result

    def read_account_personal(
        self,
        account_id: Text,
        *,
        options: RequestOptions | None = None,
    ) -> models.PersonalData:
        """Get an account's personal data. Requires the scope `personal:read`. Returns the data decrypted. All other responses,
        events and exports contain it only in encrypted form.

        GET /v1/ledgers/{ledger}/accounts/{account_id}/personal
        """
        result: models.PersonalData = self._call(
            _routes.READ_ACCOUNT_PERSONAL,
            options,
            path={
                "account_id": account_id,
            },
        )
        return result

    def read_transfer_personal(
        self,
        transfer_id: Text,
        *,
        options: RequestOptions | None = None,
    ) -> models.PersonalData:
        """Get a transfer's personal data. Requires the scope `personal:read`. Returns the data decrypted. All other responses,
        events and exports contain it only in encrypted form.

        GET /v1/ledgers/{ledger}/transfers/{transfer_id}/personal
        """
        result: models.PersonalData = self._call(
            _routes.READ_TRANSFER_PERSONAL,
            options,
            path={
                "transfer_id": transfer_id,
            },
        )
        return result

    def read_subject_key(
        self,
        subject_id: Text,
        *,
        options: RequestOptions | None = None,
    ) -> models.SubjectKey:
        """Get the status of a data subject's key. Requires the scope `personal:read`. Returns 404 `subject_not_found` if the subject
        has never had a key.

        GET /v1/ledgers/{ledger}/subjects/{subject_id}/key
        """
        result: models.SubjectKey = self._call(
            _routes.READ_SUBJECT_KEY,
            options,
            path={
                "subject_id": subject_id,
            },
        )
        return result

    def erase_subject(
        self,
        subject_id: Text,
        *,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.SubjectKey:
        """Erase a subject's personal data. Requires the scope `personal:forget`. Permanently destroys the subject's encryption key,
        so that nobody can decrypt the data. Amounts, digests and proofs are unchanged. Returns 202 until every node has confirmed
        that its copy of the key is gone, and then 200. New personal data for the subject is rejected with 410
        `subject_forgotten`.

        DELETE /v1/ledgers/{ledger}/subjects/{subject_id}/key

        Args:
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.SubjectKey = self._call(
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

    def export(
        self,
        destination: BinaryIO,
        *,
        format: Literal["csv", "ndjson", "hledger", "ledger", "beancount", "camt.053"],
        account: Text | None = None,
        from_: dt.datetime | None = None,
        until: dt.datetime | None = None,
        from_date: dt.date | None = None,
        until_date: dt.date | None = None,
        options: RequestOptions | None = None,
    ) -> None:
        """Export a ledger or an account. Requires the scope `audit:read`. The export is streamed and can have any size. It is a
        snapshot at `until`, or by default at a time that includes everything acknowledged before the request. The
        `Consistency-Token` identifies that time. If the export fails partway, the server closes the connection before the end of
        the body.

        GET /v1/ledgers/{ledger}/export

        Args:
            account: Exports only this account's transfers and balance.
            from_: Exports only transfers committed at or after this time.
            until: Exports only transfers committed at or before this time, which must not be in the future.
            from_date: The first business day to include.
            until_date: The last business day to include.
        """
        self._call(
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

    def list_transfers(
        self,
        *,
        related: bool | None = None,
        account: Text | None = None,
        status: Literal["pending", "posted", "voided", "expired", "refused", "planned", "executed", "lapsed"] | None = None,
        scheduled: bool | None = None,
        code: Text | None = None,
        reference: Text | None = None,
        metadata: Mapping[str, Text] | None = None,
        annotations: Mapping[str, Text] | None = None,
        with_annotations: bool | None = None,
        reference_prefix: Text | None = None,
        amount: Amount | None = None,
        amount_min: Amount | None = None,
        amount_max: Amount | None = None,
        on: dt.date | None = None,
        from_date: dt.date | None = None,
        until_date: dt.date | None = None,
        follows: Text | None = None,
        subject: Text | None = None,
        limit: int | None = None,
        cursor: Text | None = None,
        options: RequestOptions | None = None,
    ) -> models.TransferPage:
        """List or search transfers. Requires the scope `transfers:read`. Results must match all filters. To read everything that is
        committed, use `/events`.

        GET /v1/ledgers/{ledger}/transfers

        Args:
            related: Adds the captures, voids, adjustments and refunds of each result at the end of its page, so a page can be
            longer than `limit`. Each is listed once.
            account: Matches the debit or the credit account. An unknown account returns 404.
            scheduled: Lists scheduled transfers instead of booked ones. The status `planned`, `executed` or `lapsed` implies it.
            metadata: Filters by a metadata field, as in `metadata[order]=77` or `metadata.order=77`. The field must be listed in
            the ledger's `search`.
            annotations: Filters by the current value of an annotation, as in `annotations[invoice]=77` or
            `annotations.invoice=77`. It needs no `search` setting, and implies `with_annotations`. The transaction that was
            annotated last comes first. `limit` counts transactions, so a page can have more transfers.
            with_annotations: Adds the current `annotations` and `annotations_version` of each booked transaction that this ledger
            owns. A leg shows those of its transaction.
            reference_prefix: Each word must match the start of a word in the reference. Case is ignored. Any character other than
            a letter or digit separates words.
            amount_min: An inclusive bound, in minor units.
            amount_max: An inclusive bound, in minor units.
            on: A business day. Cannot be combined with `at`.
            from_date: The first business day to include.
            until_date: The last business day to include.
            follows: The id of a transfer that this ledger owns. Finds its captures, voids and refunds, and the payment of a
            scheduled transfer. For a transfer that another ledger owns, ask that ledger.
            subject: Returns only items that belong to this data subject.
            cursor: For pagination, the `next_cursor` of the previous page.
        """
        result: models.TransferPage = self._call(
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
                "annotations": given(annotations),
                "with_annotations": given(with_annotations),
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
        account: Text | None = None,
        status: Literal["pending", "posted", "voided", "expired", "refused", "planned", "executed", "lapsed"] | None = None,
        scheduled: bool | None = None,
        code: Text | None = None,
        reference: Text | None = None,
        metadata: Mapping[str, Text] | None = None,
        annotations: Mapping[str, Text] | None = None,
        with_annotations: bool | None = None,
        reference_prefix: Text | None = None,
        amount: Amount | None = None,
        amount_min: Amount | None = None,
        amount_max: Amount | None = None,
        on: dt.date | None = None,
        from_date: dt.date | None = None,
        until_date: dt.date | None = None,
        follows: Text | None = None,
        subject: Text | None = None,
        limit: int | None = None,
        options: RequestOptions | None = None,
    ) -> Iterator[models.Transfer]:
        """Like `list_transfers`, but yields the items of all pages.

        GET /v1/ledgers/{ledger}/transfers
        """
        result: Iterator[models.Transfer] = self._iterate(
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
                "annotations": given(annotations),
                "with_annotations": given(with_annotations),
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

    def post_transfer(
        self,
        *,
        credit_account: Text,
        amount: Amount,
        force: bool | None = None,
        advice: bool | None = None,
        asset: Text | None | NotGiven = NOT_GIVEN,
        effective_at: dt.datetime | None | NotGiven = NOT_GIVEN,
        effective_date: dt.date | None | NotGiven = NOT_GIVEN,
        concerns: dt.date | None | NotGiven = NOT_GIVEN,
        code: Text | None | NotGiven = NOT_GIVEN,
        reference: Text | None | NotGiven = NOT_GIVEN,
        metadata: Mapping[str, Any] | None = None,
        subject: Text | None = None,
        personal: Mapping[str, Any] | None = None,
        pending: bool | None = None,
        timeout_seconds: int | None = None,
        notice_seconds: int | None = None,
        conditions: Sequence[params.ConditionParams | models.Condition] | None = None,
        debit_ledger: Text | None | NotGiven = NOT_GIVEN,
        credit_ledger: Text | None | NotGiven = NOT_GIVEN,
        id: Text | None | NotGiven = NOT_GIVEN,
        debit_account: Text,
        amount_mode: Literal["exact", "up_to", "settle"] | None = None,
        until: dt.datetime | None = None,
        reserve: params.ReserveParams | models.Reserve | None = None,
        min_amount: Amount | None = None,
        fee: params.PayoutFeeParams | models.PayoutFee | None = None,
        recorded_fee: Amount | None = None,
        recorded_amount: Amount | None = None,
        min_balance: Amount | None = None,
        execute_on: dt.date | None | NotGiven = NOT_GIVEN,
        retry_until: dt.date | None | NotGiven = NOT_GIVEN,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.Transfer:
        """Create a transfer, hold or scheduled transfer. Requires the scope `transfers:post`.

        POST /v1/ledgers/{ledger}/transfers

        Args:
            amount: A whole number of minor units from 1 to 2^127-1, without a sign, fraction, exponent or leading zero.
            force: Skips balance and spending limits, but not frozen or closed accounts or a closed period. Requires the scope
            `transfers:force`, and may need approval. In a batch, an item that needs approval is `invalid` with `approval_needed`.
            advice: Like `force`, but also passes freezes and never counts as spending. Requires the scope `transfers:advice`, and
            so does changing a hold that has it. A capture then needs an id and an amount, and also works on a hold that has
            ended.
            asset: Must match the asset of both accounts. Defaults to their asset.
            effective_at: The time for accounting purposes. The money still moves immediately.
            effective_date: The business day for accounting purposes. Cannot be combined with `effective_at`.
            concerns: For a correction, the day that it corrects. That day can be closed.
            reference: Your own reference.
            metadata: Your own JSON object of up to 4 KiB. It is stored as you sent it.
            subject: The id of the person that `personal` belongs to. The id itself can never be erased, so use a number and not a
            name.
            personal: Personal data of up to 2,048 bytes. Requires `subject`. It is encrypted with the subject's key before it is
            stored. A node without a key store returns 409 `no_key_store`.
            pending: If true, holds the amount until it is captured, is voided or expires. Defaults to false.
            timeout_seconds: Seconds until the hold expires. If 0 or omitted, it never expires.
            notice_seconds: Emits a `hold_expiring` event this many seconds before the hold expires. Must be less than
            `timeout_seconds`.
            conditions: Up to 16 bounds on balances, checked just before the transfer. If one is not met, the transfer is declined
            with `condition_failed`.
            debit_ledger: The debit account's ledger, if it is not the ledger in the path.
            credit_ledger: The credit account's ledger, if it is not the ledger in the path.
            id: The idempotency key, permanently unique within the ledger. If you supply no id, the server generates one.
            amount_mode: `up_to` moves or holds as much of `amount` as both accounts allow. `settle` pays what the debit account
            earned. Defaults to `exact`.
            until: The cut-off of a settlement, which covers the lines committed up to this time. Required with `settle`, and must
            be in the past.
            reserve: A rolling reserve. The settlement withholds `rate` of the credits in the `days` before `until`, rounded down.
            Returned payouts do not count.
            min_amount: If a settlement would pay less than this after its fee, it pays 0 and carries everything forward.
            fee: A share of what a settlement can pay after its reserve, which is deducted from the payout. If it is not 0, the
            settlement is a transaction of two legs that are held as one: the payout `{id}~0`, and the leg `fee`. A void or a
            refund returns both, unless the refund keeps `fee`.
            recorded_fee: The fee that goes with `recorded_amount`.
            recorded_amount: Records a settlement that was already paid, as after a restore. It pays exactly this much, and
            carries the difference forward. Not compared in a retry.
            min_balance: With `up_to`, the debit account keeps at least this much available, whatever its limit.
            execute_on: Schedules the transfer for this business day. Cannot be combined with `pending`, `up_to`, conditions or an
            effective date.
            retry_until: The last day on which a scheduled transfer is tried, up to 366 days after `execute_on`.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.Transfer = self._call(
            _routes.POST_TRANSFER,
            options,
            query={
                "dry_run": given(dry_run),
            },
            body={
                "credit_account": credit_account,
                "amount": amount,
                "force": given(force),
                "advice": given(advice),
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
                "id": id,
                "debit_account": debit_account,
                "amount_mode": given(amount_mode),
                "until": given(until),
                "reserve": given(reserve),
                "min_amount": given(min_amount),
                "fee": given(fee),
                "recorded_fee": given(recorded_fee),
                "recorded_amount": given(recorded_amount),
                "min_balance": given(min_balance),
                "execute_on": execute_on,
                "retry_until": retry_until,
            },
        )
        return result

    def post_transfers(
        self,
        transfers: Sequence[params.NewTransfer],
        *,
        options: RequestOptions | None = None,
    ) -> list[models.PostedItem]:
        """Create independent transfers in a batch. Requires the scope `transfers:post`. Accepts up to 8,192 transfers and returns
        one result for each, in request order. The transfers take effect in any order. If one depends on another, send it in a
        later request. Returns a result for each item. An `in_doubt` item may have taken effect: send it again with its id.

        POST /v1/ledgers/{ledger}/transfers/batch
        """
        result: list[models.PostedItem] = self._batch(
            _routes.POST_TRANSFERS,
            options,
            body={
                "transfers": transfers,
            },
        )
        return result

    def read_transfer(
        self,
        transfer_id: Text,
        *,
        recovery: Text | None = None,
        with_annotations: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.Transfer:
        """Get a transfer. Requires the scope `transfers:read`. A hold is `pending` until it becomes `posted`, `voided` or `expired`.
        `resolved_by` names the transfer that resolved it. A partly captured hold ends as `posted`. A fully refunded transfer
        stays `posted` and has `reversed_by`. A scheduled transfer is `planned` until it becomes `executed`, `voided` or `lapsed`
        (expired without payment).

        GET /v1/ledgers/{ledger}/transfers/{transfer_id}

        Args:
            recovery: The token from the `Location` of a 202. With it, the read also drives the transaction to a final outcome.
            with_annotations: Adds the current `annotations` and `annotations_version` of each booked transaction that this ledger
            owns. A leg shows those of its transaction.
        """
        result: models.Transfer = self._call(
            _routes.READ_TRANSFER,
            options,
            path={
                "transfer_id": transfer_id,
            },
            query={
                "recovery": given(recovery),
                "with_annotations": given(with_annotations),
            },
        )
        return result

    def cancel_transfer(
        self,
        transfer_id: Text,
        *,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.Transfer:
        """Cancel a transfer whose outcome is unknown. Requires the scope `transfers:post` or `transfers:correct`. Check the `status`
        of the response. `cancelled` means that nothing was booked under this id and nothing ever will be. Any later request with
        the id returns 409 `idempotency_conflict`. Any other status means that the original request came first, and the
        cancellation changed nothing. To undo a booked transfer, void or refund it. Without `transfers:read`, the response has
        only the outcome.

        POST /v1/ledgers/{ledger}/transfers/{transfer_id}/cancel

        Args:
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.Transfer = self._call(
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

    def capture_hold(
        self,
        transfer_id: Text,
        *,
        id: Text | None | NotGiven = NOT_GIVEN,
        code: Text | None | NotGiven = NOT_GIVEN,
        reference: Text | None | NotGiven = NOT_GIVEN,
        metadata: Mapping[str, Any] | None = None,
        effective_at: dt.datetime | None | NotGiven = NOT_GIVEN,
        effective_date: dt.date | None | NotGiven = NOT_GIVEN,
        concerns: dt.date | None | NotGiven = NOT_GIVEN,
        amount: Amount | None | NotGiven = NOT_GIVEN,
        final: bool | None = None,
        over_capture: bool | None = None,
        force: bool | None = None,
        advice: bool | None = None,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.Transfer:
        """Capture a hold. Requires the scope `transfers:post`. Moves the held money and returns the capture, which is a new
        transfer. Without a body, it captures everything that is held. With `amount`, it captures that amount and releases the
        rest. To keep the rest on hold, set `final` to false. You must then send an `id` or `Idempotency-Key`, so that a retry
        cannot capture twice.

        POST /v1/ledgers/{ledger}/transfers/{transfer_id}/capture

        Args:
            id: The id of the new transfer. If you supply no id, the server generates one.
            metadata: Your own JSON object of up to 4 KiB. It is stored as you sent it.
            effective_date: The business day for accounting purposes. Cannot be combined with `effective_at`.
            concerns: For a correction, the day that it corrects. That day can be closed.
            amount: The amount to capture. Defaults to everything that is held.
            final: True (the default) releases the rest of the hold. False keeps it on hold, and requires `amount` and an id.
            over_capture: Lets the amount exceed the hold. The excess is checked like a new payment.
            force: Skips balance and spending limits, but not frozen or closed accounts or a closed period. Requires the scope
            `transfers:force`, and may need approval. In a batch, an item that needs approval is `invalid` with `approval_needed`.
            advice: Like `force`, but also passes freezes and never counts as spending. Requires the scope `transfers:advice`, and
            so does changing a hold that has it. A capture then needs an id and an amount, and also works on a hold that has
            ended.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.Transfer = self._call(
            _routes.CAPTURE_HOLD,
            options,
            path={
                "transfer_id": transfer_id,
            },
            query={
                "dry_run": given(dry_run),
            },
            body={
                "id": id,
                "code": code,
                "reference": reference,
                "metadata": given(metadata),
                "effective_at": effective_at,
                "effective_date": effective_date,
                "concerns": concerns,
                "amount": amount,
                "final": given(final),
                "over_capture": given(over_capture),
                "force": given(force),
                "advice": given(advice),
            },
        )
        return result

    def void_hold(
        self,
        transfer_id: Text,
        *,
        id: Text | None | NotGiven = NOT_GIVEN,
        code: Text | None | NotGiven = NOT_GIVEN,
        reference: Text | None | NotGiven = NOT_GIVEN,
        metadata: Mapping[str, Any] | None = None,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.Transfer:
        """Void a hold or scheduled transfer. Requires the scope `transfers:post`. Makes the held money available again, even if an
        account is frozen. Repeating the void returns 200. If the hold was captured, you get 409 `already_resolved`.

        POST /v1/ledgers/{ledger}/transfers/{transfer_id}/void

        Args:
            id: The id of the new transfer. If you supply no id, the server generates one.
            metadata: Your own JSON object of up to 4 KiB. It is stored as you sent it.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.Transfer = self._call(
            _routes.VOID_HOLD,
            options,
            path={
                "transfer_id": transfer_id,
            },
            query={
                "dry_run": given(dry_run),
            },
            body={
                "id": id,
                "code": code,
                "reference": reference,
                "metadata": given(metadata),
            },
        )
        return result

    def adjust_hold(
        self,
        transfer_id: Text,
        *,
        id: Text | None | NotGiven = NOT_GIVEN,
        code: Text | None | NotGiven = NOT_GIVEN,
        reference: Text | None | NotGiven = NOT_GIVEN,
        metadata: Mapping[str, Any] | None = None,
        amount: Amount | None = None,
        timeout_seconds: int | None = None,
        expected_amount: Amount | None = None,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.Transfer:
        """Change the amount or timeout of a hold. Requires the scope `transfers:post`. You must send an `id` or `Idempotency-Key`.
        An increase is checked like a new hold of the difference. If it is declined, the hold stays as it was. The response is the
        adjustment, which is a new transfer that moves no money.

        POST /v1/ledgers/{ledger}/transfers/{transfer_id}/adjust

        Args:
            id: The id of the new transfer. If you supply no id, the server generates one.
            metadata: Your own JSON object of up to 4 KiB. It is stored as you sent it.
            amount: The amount to hold from now on. It does not include what was already captured.
            timeout_seconds: Seconds from now until the hold expires, or 0 for never.
            expected_amount: Declines the request with `unexpected_amount` unless this much is held.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.Transfer = self._call(
            _routes.ADJUST_HOLD,
            options,
            path={
                "transfer_id": transfer_id,
            },
            query={
                "dry_run": given(dry_run),
            },
            body={
                "id": id,
                "code": code,
                "reference": reference,
                "metadata": given(metadata),
                "amount": given(amount),
                "timeout_seconds": given(timeout_seconds),
                "expected_amount": given(expected_amount),
            },
        )
        return result

    def resolve_holds(
        self,
        holds: Sequence[params.HoldItem],
        *,
        options: RequestOptions | None = None,
    ) -> list[models.PostedItem]:
        """Capture or void many holds. Requires the scope `transfers:post`. Accepts up to 8,192 items and returns one result for
        each, in request order. Each item has the effect of its own request to `capture` or `void`. The items take effect in any
        order. An item that is malformed, or whose hold does not exist, gets the status `invalid` and does not affect the others.
        Returns a result for each item. An `in_doubt` item may have taken effect: send it again with its id.

        POST /v1/ledgers/{ledger}/holds/batch
        """
        result: list[models.PostedItem] = self._batch(
            _routes.RESOLVE_HOLDS,
            options,
            body={
                "holds": holds,
            },
        )
        return result

    def refund_transfer(
        self,
        transfer_id: Text,
        *,
        id: Text | None | NotGiven = NOT_GIVEN,
        code: Text | None | NotGiven = NOT_GIVEN,
        reference: Text | None | NotGiven = NOT_GIVEN,
        metadata: Mapping[str, Any] | None = None,
        effective_at: dt.datetime | None | NotGiven = NOT_GIVEN,
        effective_date: dt.date | None | NotGiven = NOT_GIVEN,
        concerns: dt.date | None | NotGiven = NOT_GIVEN,
        amount: Amount | None | NotGiven = NOT_GIVEN,
        rest: bool | None = None,
        pending: bool | None = None,
        timeout_seconds: int | None = None,
        force: bool | None = None,
        advice: bool | None = None,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.Transfer:
        """Refund a transfer. Requires the scope `transfers:correct`. By default, moves the whole amount from the credit account back
        to the debit account. The usual rules for transfers apply. Repeating the request returns 200. A different request for a
        full refund returns 409 `already_reversed`. You can refund only posted transfers (422 `not_posted`). To undo a hold, void
        it, or refund its capture.

        POST /v1/ledgers/{ledger}/transfers/{transfer_id}/refund

        Args:
            id: The id of the new transfer. If you supply no id, the server generates one.
            metadata: Your own JSON object of up to 4 KiB. It is stored as you sent it.
            effective_date: The business day for accounting purposes. Cannot be combined with `effective_at`.
            concerns: For a correction, the day that it corrects. That day can be closed.
            amount: The amount of a partial refund. Requires an id.
            rest: If true, refunds everything that is not yet refunded. Requires an id, and cannot be combined with `amount`.
            Defaults to false.
            pending: Makes the refund a hold. Requires an id.
            timeout_seconds: Seconds until a pending refund expires.
            force: Skips balance and spending limits, but not frozen or closed accounts or a closed period. Requires the scope
            `transfers:force`, and may need approval. In a batch, an item that needs approval is `invalid` with `approval_needed`.
            advice: Like `force`, but also passes freezes and never counts as spending. Requires the scope `transfers:advice`, and
            so does changing a hold that has it. A capture then needs an id and an amount, and also works on a hold that has
            ended.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.Transfer = self._call(
            _routes.REFUND_TRANSFER,
            options,
            path={
                "transfer_id": transfer_id,
            },
            query={
                "dry_run": given(dry_run),
            },
            body={
                "id": id,
                "code": code,
                "reference": reference,
                "metadata": given(metadata),
                "effective_at": effective_at,
                "effective_date": effective_date,
                "concerns": concerns,
                "amount": amount,
                "rest": given(rest),
                "pending": given(pending),
                "timeout_seconds": given(timeout_seconds),
                "force": given(force),
                "advice": given(advice),
            },
        )
        return result

    def list_transactions(
        self,
        *,
        related: bool | None = None,
        account: Text | None = None,
        status: Literal["pending", "posted", "voided", "expired", "refused", "planned", "executed", "lapsed"] | None = None,
        scheduled: bool | None = None,
        code: Text | None = None,
        reference: Text | None = None,
        metadata: Mapping[str, Text] | None = None,
        annotations: Mapping[str, Text] | None = None,
        with_annotations: bool | None = None,
        reference_prefix: Text | None = None,
        amount: Amount | None = None,
        amount_min: Amount | None = None,
        amount_max: Amount | None = None,
        on: dt.date | None = None,
        from_date: dt.date | None = None,
        until_date: dt.date | None = None,
        follows: Text | None = None,
        subject: Text | None = None,
        limit: int | None = None,
        cursor: Text | None = None,
        options: RequestOptions | None = None,
    ) -> models.TransactionPage:
        """List or search transactions. Requires the scope `transfers:read`. Takes the filters of `GET /transfers`, and returns each
        transaction that has a matching transfer once, with its totals. `limit` counts the matching transfers, so a page can be
        shorter. A transaction that another ledger owns has no totals, and shows only the legs that touch this ledger.

        GET /v1/ledgers/{ledger}/transactions

        Args:
            related: Adds the captures, voids, adjustments and refunds of each result at the end of its page, so a page can be
            longer than `limit`. Each is listed once.
            account: Matches the debit or the credit account. An unknown account returns 404.
            scheduled: Lists scheduled transfers instead of booked ones. The status `planned`, `executed` or `lapsed` implies it.
            metadata: Filters by a metadata field, as in `metadata[order]=77` or `metadata.order=77`. The field must be listed in
            the ledger's `search`.
            annotations: Filters by the current value of an annotation, as in `annotations[invoice]=77` or
            `annotations.invoice=77`. It needs no `search` setting, and implies `with_annotations`. The transaction that was
            annotated last comes first. `limit` counts transactions, so a page can have more transfers.
            with_annotations: Adds the current `annotations` and `annotations_version` of each booked transaction that this ledger
            owns. A leg shows those of its transaction.
            reference_prefix: Each word must match the start of a word in the reference. Case is ignored. Any character other than
            a letter or digit separates words.
            amount_min: An inclusive bound, in minor units.
            amount_max: An inclusive bound, in minor units.
            on: A business day. Cannot be combined with `at`.
            from_date: The first business day to include.
            until_date: The last business day to include.
            follows: The id of a transfer that this ledger owns. Finds its captures, voids and refunds, and the payment of a
            scheduled transfer. For a transfer that another ledger owns, ask that ledger.
            subject: Returns only items that belong to this data subject.
            cursor: For pagination, the `next_cursor` of the previous page.
        """
        result: models.TransactionPage = self._call(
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
                "annotations": given(annotations),
                "with_annotations": given(with_annotations),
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
        account: Text | None = None,
        status: Literal["pending", "posted", "voided", "expired", "refused", "planned", "executed", "lapsed"] | None = None,
        scheduled: bool | None = None,
        code: Text | None = None,
        reference: Text | None = None,
        metadata: Mapping[str, Text] | None = None,
        annotations: Mapping[str, Text] | None = None,
        with_annotations: bool | None = None,
        reference_prefix: Text | None = None,
        amount: Amount | None = None,
        amount_min: Amount | None = None,
        amount_max: Amount | None = None,
        on: dt.date | None = None,
        from_date: dt.date | None = None,
        until_date: dt.date | None = None,
        follows: Text | None = None,
        subject: Text | None = None,
        limit: int | None = None,
        options: RequestOptions | None = None,
    ) -> Iterator[models.Transaction]:
        """Like `list_transactions`, but yields the items of all pages.

        GET /v1/ledgers/{ledger}/transactions
        """
        result: Iterator[models.Transaction] = self._iterate(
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
                "annotations": given(annotations),
                "with_annotations": given(with_annotations),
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

    def post_transaction(
        self,
        *,
        id: Text | None | NotGiven = NOT_GIVEN,
        reference: Text | None | NotGiven = NOT_GIVEN,
        code: Text | None | NotGiven = NOT_GIVEN,
        metadata: Mapping[str, Any] | None = None,
        effective_at: dt.datetime | None | NotGiven = NOT_GIVEN,
        effective_date: dt.date | None | NotGiven = NOT_GIVEN,
        concerns: dt.date | None | NotGiven = NOT_GIVEN,
        pending: bool | None = None,
        customer: params.Customer | None = None,
        timeout_seconds: int | None = None,
        transfers: Sequence[params.NewLeg],
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.Transaction:
        """Create an atomic transaction. Requires the scope `transfers:post`. Books up to 1,000 transfers, either all or none. They
        are applied in order, and account limits are checked after each one. Their ids are `{transaction}~{n}`, counting from 0.
        If there is only one transfer, it has the transaction's id. The body can be up to 256 KiB.

        POST /v1/ledgers/{ledger}/transactions

        Args:
            id: The idempotency key, permanently unique within the ledger. If you supply no id, the server generates one.
            metadata: Your own JSON object of up to 4 KiB. It is stored as you sent it.
            concerns: For a correction, the day that it corrects. That day can be closed.
            pending: Holds all legs as one.
            customer: Declares which legs the customer pays and receives, by name. Every `amount` and total of the order is then
            exactly the customer's net, and a refund applies the share rules. A leg with an `amount` is an item, and must be in
            `pays`. Every other leg must be a share.
            timeout_seconds: Seconds until its holds expire.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.Transaction = self._call(
            _routes.POST_TRANSACTION,
            options,
            query={
                "dry_run": given(dry_run),
            },
            body={
                "id": id,
                "reference": reference,
                "code": code,
                "metadata": given(metadata),
                "effective_at": effective_at,
                "effective_date": effective_date,
                "concerns": concerns,
                "pending": given(pending),
                "customer": given(customer),
                "timeout_seconds": given(timeout_seconds),
                "transfers": transfers,
            },
        )
        return result

    def read_transaction(
        self,
        transaction_id: Text,
        *,
        recovery: Text | None = None,
        with_annotations: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.Transaction:
        """Get a transaction. Requires the scope `transfers:read`. The `status` is `pending` while any of its transfers is pending.
        If the transaction ends without posting anything, it is `expired` if all its holds expired, and `voided` otherwise. A 404
        means "not yet". Use `cancel` to make sure that it is not booked later.

        GET /v1/ledgers/{ledger}/transactions/{transaction_id}

        Args:
            recovery: The token from the `Location` of a 202. With it, the read also drives the transaction to a final outcome.
            with_annotations: Adds the current `annotations` and `annotations_version` of each booked transaction that this ledger
            owns. A leg shows those of its transaction.
        """
        result: models.Transaction = self._call(
            _routes.READ_TRANSACTION,
            options,
            path={
                "transaction_id": transaction_id,
            },
            query={
                "recovery": given(recovery),
                "with_annotations": given(with_annotations),
            },
        )
        return result

    def read_annotations(
        self,
        transaction_id: Text,
        *,
        options: RequestOptions | None = None,
    ) -> models.TransactionAnnotations:
        """Get a transaction's annotations. Requires the scope `transfers:read`. Annotations are your own fields that, unlike
        `metadata`, can change after the booking. A transaction that was never annotated has an empty object and version 0. An id
        that is unknown, declined or cancelled returns 404.

        GET /v1/ledgers/{ledger}/transactions/{transaction_id}/annotations
        """
        result: models.TransactionAnnotations = self._call(
            _routes.READ_ANNOTATIONS,
            options,
            path={
                "transaction_id": transaction_id,
            },
        )
        return result

    def change_annotations(
        self,
        transaction_id: Text,
        *,
        annotations: Mapping[str, Any],
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.TransactionAnnotations:
        """Change a transaction's annotations. Requires the scope `transfers:annotate`. The body is a merge patch (RFC 7396): omitted
        fields keep their values, and null removes a field. Each change is recorded in the journal with its author, and emits an
        `annotated` event. It is allowed in a closed period. It changes no balance, report, `metadata` or proof. Earlier values
        stay in the journal unencrypted, so do not put personal data here.

        PATCH /v1/ledgers/{ledger}/transactions/{transaction_id}/annotations

        Args:
            annotations: Merged into the existing annotations (RFC 7396). The result can have up to 3,000 bytes. Null removes all
            annotations.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.TransactionAnnotations = self._call(
            _routes.CHANGE_ANNOTATIONS,
            options,
            path={
                "transaction_id": transaction_id,
            },
            query={
                "dry_run": given(dry_run),
            },
            body={
                "annotations": annotations,
            },
        )
        return result

    def cancel_transaction(
        self,
        transaction_id: Text,
        *,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.Transaction:
        """Cancel a transaction whose outcome is unknown. Requires the scope `transfers:post` or `transfers:correct`. Check the
        `status` of the response. `cancelled` means that nothing was booked under this id and nothing ever will be. Any later
        request with the id returns 409 `idempotency_conflict`. Any other status means that the original request came first, and
        the cancellation changed nothing. To undo a booked transaction, refund it. Without `transfers:read`, the response has only
        the outcome.

        POST /v1/ledgers/{ledger}/transactions/{transaction_id}/cancel

        Args:
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.Transaction = self._call(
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

    def capture_transaction(
        self,
        transaction_id: Text,
        *,
        id: Text | None | NotGiven = NOT_GIVEN,
        code: Text | None | NotGiven = NOT_GIVEN,
        reference: Text | None | NotGiven = NOT_GIVEN,
        metadata: Mapping[str, Any] | None = None,
        effective_at: dt.datetime | None | NotGiven = NOT_GIVEN,
        effective_date: dt.date | None | NotGiven = NOT_GIVEN,
        concerns: dt.date | None | NotGiven = NOT_GIVEN,
        amount: Amount | None | NotGiven = NOT_GIVEN,
        final: bool | None = None,
        over_capture: bool | None = None,
        force: bool | None = None,
        advice: bool | None = None,
        transfers: Mapping[str, Amount] | None | NotGiven = NOT_GIVEN,
        others: Literal["all", "none"] | None = None,
        only: Sequence[Text] | None | NotGiven = NOT_GIVEN,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.Transaction:
        """Capture a transaction. Requires the scope `transfers:post`. Captures the holds of a transaction, all or none, and returns
        the capture, which is a new transaction. Without a body, it captures everything that is held. `amount` is a part of the
        transaction's total, and scales every leg so that accounts that money only passes through stay at zero. `transfers` gives
        amounts by leg instead. The rest is released unless `final` is false.

        POST /v1/ledgers/{ledger}/transactions/{transaction_id}/capture

        Args:
            id: The id of the new transfer. If you supply no id, the server generates one.
            metadata: Your own JSON object of up to 4 KiB. It is stored as you sent it.
            effective_date: The business day for accounting purposes. Cannot be combined with `effective_at`.
            concerns: For a correction, the day that it corrects. That day can be closed.
            amount: The amount to capture. Defaults to everything that is held.
            final: True (the default) releases the rest of the hold. False keeps it on hold, and requires `amount` and an id.
            over_capture: Lets the amount exceed the hold. The excess is checked like a new payment.
            force: Skips balance and spending limits, but not frozen or closed accounts or a closed period. Requires the scope
            `transfers:force`, and may need approval. In a batch, an item that needs approval is `invalid` with `approval_needed`.
            advice: Like `force`, but also passes freezes and never counts as spending. Requires the scope `transfers:advice`, and
            so does changing a hold that has it. A capture then needs an id and an amount, and also works on a hold that has
            ended.
            transfers: The amount for each leg, by transfer id or name. 0 skips that leg. In a capture, a share that is not listed
            follows its rule. Cannot be combined with `amount`.
            others: What the legs that `transfers` does not list get. Defaults to `all`. In an order with `customer`, omitting it
            means `none`.
            only: The items that the request acts on, in an order with `customer`. Their shares follow. Cannot be combined with
            `transfers`.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.Transaction = self._call(
            _routes.CAPTURE_TRANSACTION,
            options,
            path={
                "transaction_id": transaction_id,
            },
            query={
                "dry_run": given(dry_run),
            },
            body={
                "id": id,
                "code": code,
                "reference": reference,
                "metadata": given(metadata),
                "effective_at": effective_at,
                "effective_date": effective_date,
                "concerns": concerns,
                "amount": amount,
                "final": given(final),
                "over_capture": given(over_capture),
                "force": given(force),
                "advice": given(advice),
                "transfers": transfers,
                "others": given(others),
                "only": only,
            },
        )
        return result

    def void_transaction(
        self,
        transaction_id: Text,
        *,
        id: Text | None | NotGiven = NOT_GIVEN,
        code: Text | None | NotGiven = NOT_GIVEN,
        reference: Text | None | NotGiven = NOT_GIVEN,
        metadata: Mapping[str, Any] | None = None,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.Transaction:
        """Void a transaction. Requires the scope `transfers:post`. Releases everything that the transaction still holds. Repeating
        the void returns 200.

        POST /v1/ledgers/{ledger}/transactions/{transaction_id}/void

        Args:
            id: The id of the new transfer. If you supply no id, the server generates one.
            metadata: Your own JSON object of up to 4 KiB. It is stored as you sent it.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.Transaction = self._call(
            _routes.VOID_TRANSACTION,
            options,
            path={
                "transaction_id": transaction_id,
            },
            query={
                "dry_run": given(dry_run),
            },
            body={
                "id": id,
                "code": code,
                "reference": reference,
                "metadata": given(metadata),
            },
        )
        return result

    def adjust_transaction(
        self,
        transaction_id: Text,
        *,
        id: Text | None | NotGiven = NOT_GIVEN,
        code: Text | None | NotGiven = NOT_GIVEN,
        reference: Text | None | NotGiven = NOT_GIVEN,
        metadata: Mapping[str, Any] | None = None,
        amount: Amount | None = None,
        timeout_seconds: int | None = None,
        expected_amount: Amount | None = None,
        transfers: Mapping[str, Amount] | None = None,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.Transaction:
        """Change the amount or timeout of a held transaction. Requires the scope `transfers:post`. You must send an `id` or
        `Idempotency-Key`. `amount` is the new held total. It scales every leg, or applies its `share` again. A leg that comes to
        0 is released. An increase is checked like a new hold of the difference. If it is declined, the transaction stays as it
        was.

        POST /v1/ledgers/{ledger}/transactions/{transaction_id}/adjust

        Args:
            id: The id of the new transfer. If you supply no id, the server generates one.
            metadata: Your own JSON object of up to 4 KiB. It is stored as you sent it.
            amount: The total to hold from now on. It does not include what was already captured.
            timeout_seconds: Seconds from now until the holds expire, or 0 for never.
            expected_amount: Declines the request with `unexpected_amount` unless this total is held.
            transfers: What each leg holds from now on, by transfer id or name. A share that is not listed follows its rule, and
            any other leg stays as it is. A listed share, except a rest, keeps that amount in later captures and adjustments.
            Cannot be combined with `amount`.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.Transaction = self._call(
            _routes.ADJUST_TRANSACTION,
            options,
            path={
                "transaction_id": transaction_id,
            },
            query={
                "dry_run": given(dry_run),
            },
            body={
                "id": id,
                "code": code,
                "reference": reference,
                "metadata": given(metadata),
                "amount": given(amount),
                "timeout_seconds": given(timeout_seconds),
                "expected_amount": given(expected_amount),
                "transfers": given(transfers),
            },
        )
        return result

    def refund_transaction(
        self,
        transaction_id: Text,
        *,
        id: Text | None | NotGiven = NOT_GIVEN,
        code: Text | None | NotGiven = NOT_GIVEN,
        reference: Text | None | NotGiven = NOT_GIVEN,
        metadata: Mapping[str, Any] | None = None,
        effective_at: dt.datetime | None | NotGiven = NOT_GIVEN,
        effective_date: dt.date | None | NotGiven = NOT_GIVEN,
        concerns: dt.date | None | NotGiven = NOT_GIVEN,
        amount: Amount | None | NotGiven = NOT_GIVEN,
        rest: bool | None = None,
        pending: bool | None = None,
        timeout_seconds: int | None = None,
        force: bool | None = None,
        advice: bool | None = None,
        transfers: Mapping[str, Amount] | None | NotGiven = NOT_GIVEN,
        others: Literal["all", "none"] | None = None,
        only: Sequence[Text] | None | NotGiven = NOT_GIVEN,
        keep: Sequence[Text] | None = None,
        paid_by: Mapping[str, Text] | None = None,
        over_refund: bool | None = None,
        recorded: bool | None = None,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.Transaction:
        """Refund a transaction. Requires the scope `transfers:correct`. You must send an `id` or `Idempotency-Key`. All legs are
        refunded atomically, in reverse order. A leg that you leave out of `transfers` is refunded in full, unless `others` is
        `none`. If such a leg was already partly refunded, the whole request is declined, unless you send `rest`.

        POST /v1/ledgers/{ledger}/transactions/{transaction_id}/refund

        Args:
            id: The id of the new transfer. If you supply no id, the server generates one.
            metadata: Your own JSON object of up to 4 KiB. It is stored as you sent it.
            effective_date: The business day for accounting purposes. Cannot be combined with `effective_at`.
            concerns: For a correction, the day that it corrects. That day can be closed.
            amount: The amount of a partial refund. Requires an id.
            rest: If true, refunds everything that is not yet refunded. Requires an id, and cannot be combined with `amount`.
            Defaults to false.
            pending: Makes the refund a hold. Requires an id.
            timeout_seconds: Seconds until a pending refund expires.
            force: Skips balance and spending limits, but not frozen or closed accounts or a closed period. Requires the scope
            `transfers:force`, and may need approval. In a batch, an item that needs approval is `invalid` with `approval_needed`.
            advice: Like `force`, but also passes freezes and never counts as spending. Requires the scope `transfers:advice`, and
            so does changing a hold that has it. A capture then needs an id and an amount, and also works on a hold that has
            ended.
            transfers: The amount for each leg, by transfer id or name. 0 skips that leg. In a capture, a share that is not listed
            follows its rule. Cannot be combined with `amount`.
            others: What the legs that `transfers` does not list get. Defaults to `all`. In an order with `customer`, omitting it
            means `none`.
            only: The items that the request acts on, in an order with `customer`. Their shares follow. Cannot be combined with
            `transfers`.
            keep: The names or ids of legs that are not refunded. The other legs pay the whole `amount`. Only an order with
            `customer` takes it together with `transfers`.
            paid_by: By leg name or id, the account that pays the leg's part in place of its credit account. The account's class
            in the chart of accounts must have `pays_refunds`. In a declared order, it replaces that credit account in every leg
            of the refund.
            over_refund: Lets a chargeback exceed what is refundable. Requires `force`, and cannot be combined with `rest` or
            `pending`.
            recorded: Books the amounts in `transfers` without the order's share rules and guards, as after a restore. Requires
            the scope `transfers:force`.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.Transaction = self._call(
            _routes.REFUND_TRANSACTION,
            options,
            path={
                "transaction_id": transaction_id,
            },
            query={
                "dry_run": given(dry_run),
            },
            body={
                "id": id,
                "code": code,
                "reference": reference,
                "metadata": given(metadata),
                "effective_at": effective_at,
                "effective_date": effective_date,
                "concerns": concerns,
                "amount": amount,
                "rest": given(rest),
                "pending": given(pending),
                "timeout_seconds": given(timeout_seconds),
                "force": given(force),
                "advice": given(advice),
                "transfers": transfers,
                "others": given(others),
                "only": only,
                "keep": given(keep),
                "paid_by": given(paid_by),
                "over_refund": given(over_refund),
                "recorded": given(recorded),
            },
        )
        return result

    def reconcile_ledger_file(
        self,
        file: bytes,
        *,
        account: Text,
        from_: dt.datetime | None = None,
        until: dt.datetime | None = None,
        days_apart_max: int | None = None,
        perspective: Literal["same", "opposite"] | None = None,
        alone: bool | None = None,
        mapping: Text | None = None,
        retention_seconds: int | None = None,
        tolerance: Text | None = None,
        group_by: Text | None = None,
        transit_days: int | None = None,
        stored_mapping: bool | None = None,
        strict: bool | None = None,
        through: dt.date | None = None,
        replaces: Text | None = None,
        settings: Text | None = None,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.Job:
        """Reconcile a statement file in one ledger. Requires the scope `audit:run`. Works like `POST /v1/audit/statements`. A key
        that is limited to this ledger can use it.

        POST /v1/ledgers/{ledger}/audit/statements

        Args:
            days_apart_max: By how many days the dates of a match may differ. Without settings, it is 3.
            perspective: `opposite` if a credit on the statement is a debit of the account. Without settings, it is `same`.
            alone: If true, open lines are not carried over from earlier statements or to later ones.
            mapping: Mapping lines such as `amount = {Betrag}`. Anything that you omit is detected from the file.
            tolerance: By how much the amounts of a match may differ, in major units such as `0.05`.
            group_by: A metadata field. Transfers with the same value are matched together, such as those of a payout.
            transit_days: An open transfer is in transit, and not missing, until it is this many days old.
            stored_mapping: If false, `mapping` replaces the mapping of the account's settings. Otherwise its lines are added to
            that.
            strict: If true, a missing balance proof and other doubts are failed checks too.
            through: The check `current` fails unless a closing balance reaches this day.
            replaces: The id of a reconciliation whose file this one corrects. That file is withdrawn.
            settings: For a dry run, reconciliation settings as JSON, which it uses instead of the stored ones.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.Job = self._call(
            _routes.RECONCILE_LEDGER_FILE,
            options,
            query={
                "account": account,
                "from": given(from_),
                "until": given(until),
                "days_apart_max": given(days_apart_max),
                "perspective": given(perspective),
                "alone": given(alone),
                "mapping": given(mapping),
                "retention_seconds": given(retention_seconds),
                "tolerance": given(tolerance),
                "group_by": given(group_by),
                "transit_days": given(transit_days),
                "stored_mapping": given(stored_mapping),
                "strict": given(strict),
                "through": given(through),
                "replaces": given(replaces),
                "settings": given(settings),
                "dry_run": given(dry_run),
            },
            upload=file,
        )
        return result

    def list_account_reconciliations(
        self,
        *,
        account: Text,
        limit: int | None = None,
        cursor: Text | None = None,
        options: RequestOptions | None = None,
    ) -> models.ReconciliationPage:
        """List an account's reconciliations. Requires the scope `audit:read`. Returns the statements of the account's register. The
        first is the newest upload, whose result has all open items.

        GET /v1/ledgers/{ledger}/audit/reconciliations

        Args:
            cursor: For pagination, the `next_cursor` of the previous page.
        """
        result: models.ReconciliationPage = self._call(
            _routes.LIST_ACCOUNT_RECONCILIATIONS,
            options,
            query={
                "account": account,
                "limit": given(limit),
                "cursor": given(cursor),
            },
        )
        return result

    def iter_account_reconciliations(
        self,
        *,
        account: Text,
        limit: int | None = None,
        options: RequestOptions | None = None,
    ) -> Iterator[models.ReconciliationSummary]:
        """Like `list_account_reconciliations`, but yields the items of all pages.

        GET /v1/ledgers/{ledger}/audit/reconciliations
        """
        result: Iterator[models.ReconciliationSummary] = self._iterate(
            _routes.LIST_ACCOUNT_RECONCILIATIONS,
            options,
            query={
                "account": account,
                "limit": given(limit),
            },
        )
        return result

    def read_ledger_reconciliation(
        self,
        reconciliation_id: Text,
        *,
        options: RequestOptions | None = None,
    ) -> models.Reconciliation:
        """Get a ledger's reconciliation. Requires the scope `audit:read`. Works like `GET /v1/audit/reconciliations/{id}`.

        GET /v1/ledgers/{ledger}/audit/reconciliations/{reconciliation_id}
        """
        result: models.Reconciliation = self._call(
            _routes.READ_LEDGER_RECONCILIATION,
            options,
            path={
                "reconciliation_id": reconciliation_id,
            },
        )
        return result

    def decide_in_ledger(
        self,
        reconciliation_id: Text,
        *,
        decisions: Sequence[params.Decision],
        options: RequestOptions | None = None,
    ) -> models.StoredRecord:
        """Resolve open lines of a ledger's reconciliation. Requires the scope `audit:run`. Works like `POST
        /v1/audit/reconciliations/{id}/decisions`.

        POST /v1/ledgers/{ledger}/audit/reconciliations/{reconciliation_id}/decisions
        """
        result: models.StoredRecord = self._call(
            _routes.DECIDE_IN_LEDGER,
            options,
            path={
                "reconciliation_id": reconciliation_id,
            },
            body={
                "decisions": decisions,
            },
        )
        return result

    def read_account_reconciliation(
        self,
        account_id: Text,
        *,
        strict: bool | None = None,
        through: dt.date | None = None,
        options: RequestOptions | None = None,
    ) -> models.ReconciliationResult:
        """Check whether an account is reconciled. Requires the scope `audit:read`. Returns the account's newest result with all
        later decisions, but not with later transfers. Without parameters, it checks as the newest run did. You get 404 until a
        statement of the account has been reconciled.

        GET /v1/ledgers/{ledger}/accounts/{account_id}/reconciliation

        Args:
            strict: If true, a missing balance proof and other doubts are failed checks too.
            through: The check `current` fails unless a closing balance reaches this day.
        """
        result: models.ReconciliationResult = self._call(
            _routes.READ_ACCOUNT_RECONCILIATION,
            options,
            path={
                "account_id": account_id,
            },
            query={
                "strict": given(strict),
                "through": given(through),
            },
        )
        return result

    def reconcile_again(
        self,
        account_id: Text,
        *,
        days_apart_max: int | None = None,
        tolerance: Text | None = None,
        group_by: Text | None = None,
        transit_days: int | None = None,
        strict: bool | None = None,
        through: dt.date | None = None,
        settings: Text | None = None,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.Job:
        """Reconcile an account's open items again. Requires the scope `audit:run`. Works like `POST /v1/audit/statements`, but
        without a file. Use it after you have booked missing transfers or changed the rules. A parameter that you omit is taken
        from the account's settings, or else from the newest run.

        POST /v1/ledgers/{ledger}/accounts/{account_id}/reconciliation

        Args:
            days_apart_max: By how many days the dates of a match may differ. Without settings, it is 3.
            tolerance: By how much the amounts of a match may differ, in major units such as `0.05`.
            group_by: A metadata field. Transfers with the same value are matched together, such as those of a payout.
            transit_days: An open transfer is in transit, and not missing, until it is this many days old.
            strict: If true, a missing balance proof and other doubts are failed checks too.
            through: The check `current` fails unless a closing balance reaches this day.
            settings: For a dry run, reconciliation settings as JSON, which it uses instead of the stored ones.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.Job = self._call(
            _routes.RECONCILE_AGAIN,
            options,
            path={
                "account_id": account_id,
            },
            query={
                "days_apart_max": given(days_apart_max),
                "tolerance": given(tolerance),
                "group_by": given(group_by),
                "transit_days": given(transit_days),
                "strict": given(strict),
                "through": given(through),
                "settings": given(settings),
                "dry_run": given(dry_run),
            },
            body={},
        )
        return result

    def read_reconciliation_settings(
        self,
        account_id: Text,
        *,
        options: RequestOptions | None = None,
    ) -> models.ReconciliationSettings:
        """Get an account's reconciliation settings. Requires the scope `audit:read`. An account that never had settings has version
        0.

        GET /v1/ledgers/{ledger}/accounts/{account_id}/reconciliation-settings
        """
        result: models.ReconciliationSettings = self._call(
            _routes.READ_RECONCILIATION_SETTINGS,
            options,
            path={
                "account_id": account_id,
            },
        )
        return result

    def set_reconciliation_settings(
        self,
        account_id: Text,
        *,
        bank_accounts: Sequence[Text] | None = None,
        strict: bool | None = None,
        mapping: Text | None = None,
        perspective: Literal["same", "opposite"] | None = None,
        transit_days: int | None = None,
        days_apart_max: int | None = None,
        tolerance: Text | None = None,
        group_by: Text | None = None,
        retention_seconds: int | None = None,
        rules: Sequence[params.MatchingRuleParams | models.MatchingRule] | None = None,
        ledger: Any | None = None,
        account: Any | None = None,
        version: Any | None = None,
        changed_by: Any | None = None,
        changed_at: Any | None = None,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.ReconciliationSettings:
        """Set an account's reconciliation settings. Requires the scope `ledgers:write`. Replaces all settings with a new version,
        unless they are the same. Rules apply only to items that are open at the next run. A 202 means that the outcome is
        unknown: repeat the request. See `docs/guides/reconciliation.md`.

        PUT /v1/ledgers/{ledger}/accounts/{account_id}/reconciliation-settings

        Args:
            bank_accounts: The bank accounts whose statements belong to this account.
            mapping: The name of a shared or built-in mapping.
            tolerance: In major units, such as `0.05`.
            retention_seconds: Erases the text of the statement this long after the reconciliation finishes. It cannot be changed
            later. Without it, the text is kept permanently. Needs a key store. See `docs/guides/reconciliation.md`.
            rules: They run in this order.
            ledger: Ignored.
            account: Ignored.
            version: Ignored.
            changed_by: Ignored.
            changed_at: Ignored.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.ReconciliationSettings = self._call(
            _routes.SET_RECONCILIATION_SETTINGS,
            options,
            path={
                "account_id": account_id,
            },
            query={
                "dry_run": given(dry_run),
            },
            body={
                "bank_accounts": given(bank_accounts),
                "strict": given(strict),
                "mapping": given(mapping),
                "perspective": given(perspective),
                "transit_days": given(transit_days),
                "days_apart_max": given(days_apart_max),
                "tolerance": given(tolerance),
                "group_by": given(group_by),
                "retention_seconds": given(retention_seconds),
                "rules": given(rules),
                "ledger": given(ledger),
                "account": given(account),
                "version": given(version),
                "changed_by": given(changed_by),
                "changed_at": given(changed_at),
            },
        )
        return result

    def read_transfer_reconciliation(
        self,
        transfer_id: Text,
        *,
        account: Text,
        date: dt.date | None = None,
        options: RequestOptions | None = None,
    ) -> models.TransferReconciliation:
        """Check whether a transfer is reconciled. Requires the scope `audit:read`. Returns the transfer's state in the register of
        `account`, with all decisions so far.

        GET /v1/ledgers/{ledger}/transfers/{transfer_id}/reconciliation

        Args:
            date: The transfer's date. Needed only for a transfer that another ledger has posted to this account.
        """
        result: models.TransferReconciliation = self._call(
            _routes.READ_TRANSFER_RECONCILIATION,
            options,
            path={
                "transfer_id": transfer_id,
            },
            query={
                "account": account,
                "date": given(date),
            },
        )
        return result

    def try_transfers(
        self,
        *,
        transfers: Sequence[params.NewTransfer],
        options: RequestOptions | None = None,
    ) -> models.TryTransfersResult:
        """Dry-run a batch of transfers. Requires the scope `transfers:write`, or both `transfers:post` and `accounts:read`.
        Evaluates each of up to 8,192 transfers on its own, as `dry_run` does. Nothing is written.

        POST /v1/ledgers/{ledger}/trials/batch
        """
        result: models.TryTransfersResult = self._call(
            _routes.TRY_TRANSFERS,
            options,
            body={
                "transfers": transfers,
            },
        )
        return result

    def list_imports(
        self,
        *,
        limit: int | None = None,
        cursor: Text | None = None,
        options: RequestOptions | None = None,
    ) -> models.RecordPage:
        """List import reports, newest first. Requires the scope `transfers:read`.

        GET /v1/ledgers/{ledger}/imports

        Args:
            cursor: For pagination, the `next_cursor` of the previous page.
        """
        result: models.RecordPage = self._call(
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
    ) -> Iterator[models.RecordPageItem]:
        """Like `list_imports`, but yields the items of all pages.

        GET /v1/ledgers/{ledger}/imports
        """
        result: Iterator[models.RecordPageItem] = self._iterate(
            _routes.LIST_IMPORTS,
            options,
            query={
                "limit": given(limit),
            },
        )
        return result

    def record_import(
        self,
        *,
        file: Text,
        mapping: Text,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.StoredRecord:
        """Store an import report. Requires the scope `transfers:post`. The record can be up to 2 MiB. If it equals the newest
        record, it is not stored again.

        POST /v1/ledgers/{ledger}/imports

        Args:
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.StoredRecord = self._call(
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

    def preview_import(
        self,
        file: bytes,
        *,
        name: Text | None = None,
        mapping: Text | None = None,
        ready: Text | None = None,
        take_doubtful: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.ImportPreview:
        """Preview a file import. Requires the scope `transfers:read`. The body is the file: CSV, TSV, XLSX, camt, MT940, OFX or
        BAI2. It can have up to 8 MiB and 20,000 rows, and any `Content-Type`. The server parses it as `ledgerctl import` does,
        and derives the same transfer ids. It writes nothing and does not check the transfers against the ledger. An unreadable
        file also returns 200, so check `status`. See `docs/guides/files.md` for the next steps.

        POST /v1/ledgers/{ledger}/imports/preview

        Args:
            name: The file name, for use in messages and in the rejects file.
            mapping: Mapping lines such as `amount = {Betrag}`. Anything that you omit is detected from the file.
            ready: A built-in provider profile. Lines in `mapping` override it. Without it, a profile is recognised by the file's
            header.
            take_doubtful: Accepts doubtful rows, and a file whose balances do not add up.
        """
        result: models.ImportPreview = self._call(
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

    def list_import_marks(
        self,
        import_mark_id: Text,
        *,
        limit: int | None = None,
        cursor: Text | None = None,
        first_day: dt.date | None = None,
        last_day: dt.date | None = None,
        options: RequestOptions | None = None,
    ) -> models.RecordPage:
        """List the import marks of a source. Requires the scope `transfers:read`. Marks are fingerprints of imported rows. Returns
        the records that overlap the given days, newest first.

        GET /v1/ledgers/{ledger}/import-marks/{import_mark_id}

        Args:
            cursor: For pagination, the `next_cursor` of the previous page.
        """
        result: models.RecordPage = self._call(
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
        import_mark_id: Text,
        *,
        limit: int | None = None,
        first_day: dt.date | None = None,
        last_day: dt.date | None = None,
        options: RequestOptions | None = None,
    ) -> Iterator[models.RecordPageItem]:
        """Like `list_import_marks`, but yields the items of all pages.

        GET /v1/ledgers/{ledger}/import-marks/{import_mark_id}
        """
        result: Iterator[models.RecordPageItem] = self._iterate(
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

    def record_import_marks(
        self,
        import_mark_id: Text,
        *,
        digest: Text,
        first_day: dt.date,
        last_day: dt.date,
        marks: Text,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.StoredRecord:
        """Store import marks for a source. Requires the scope `transfers:post`. The record can be up to 2 MiB. If it equals the
        newest record, it is not stored again.

        POST /v1/ledgers/{ledger}/import-marks/{import_mark_id}

        Args:
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.StoredRecord = self._call(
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

    def list_ledger_audit_reports(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> models.ListLedgerAuditReportsResult:
        """List a ledger's audit reports. Requires the scope `audit:read`. Works like `GET /v1/audit/reports`, for the reports that
        were requested for this ledger.

        GET /v1/ledgers/{ledger}/audit/reports
        """
        result: models.ListLedgerAuditReportsResult = self._call(
            _routes.LIST_LEDGER_AUDIT_REPORTS,
            options,
        )
        return result

    def run_ledger_audit(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> models.Job:
        """Start an audit of one ledger. Requires the scope `audit:run`. Works like `POST /v1/audit/reports`, but the report shows no
        account, amount or finding of another ledger. A key that is limited to this ledger can use it. Sandboxes have no audit
        reports (404).

        POST /v1/ledgers/{ledger}/audit/reports
        """
        result: models.Job = self._call(
            _routes.RUN_LEDGER_AUDIT,
            options,
            body={},
        )
        return result

    def read_ledger_audit_report(
        self,
        report_id: Text,
        *,
        options: RequestOptions | None = None,
    ) -> models.AuditReport:
        """Get a ledger's audit report or job. Requires the scope `audit:read`. Works like `GET /v1/audit/reports/{id}`.

        GET /v1/ledgers/{ledger}/audit/reports/{report_id}
        """
        result: models.AuditReport = self._call(
            _routes.READ_LEDGER_AUDIT_REPORT,
            options,
            path={
                "report_id": report_id,
            },
        )
        return result

    def list_webhooks(
        self,
        *,
        limit: int | None = None,
        cursor: Text | None = None,
        options: RequestOptions | None = None,
    ) -> models.WebhookPage:
        """List webhooks. Requires the scope `webhooks:write`. Includes webhooks that have ended. The order is unspecified.

        GET /v1/ledgers/{ledger}/webhooks

        Args:
            cursor: For pagination, the `next_cursor` of the previous page.
        """
        result: models.WebhookPage = self._call(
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
    ) -> Iterator[models.Webhook]:
        """Like `list_webhooks`, but yields the items of all pages.

        GET /v1/ledgers/{ledger}/webhooks
        """
        result: Iterator[models.Webhook] = self._iterate(
            _routes.LIST_WEBHOOKS,
            options,
            query={
                "limit": given(limit),
            },
        )
        return result

    def create_webhook(
        self,
        *,
        id: Text,
        url: Text,
        types: Sequence[Text] | None = None,
        account: Text | None = None,
        cross_ledger: bool | None | NotGiven = NOT_GIVEN,
        unordered: Sequence[Text] | None = None,
        max_events: int | None = None,
        hold_for_seconds: int | None = None,
        ledgers: Sequence[Text] | None = None,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.Webhook:
        """Create a webhook. Requires the scopes `webhooks:write` and `events:read`. Every event committed after the response is
        delivered at least once, in order for each account. Save the `secret` from the response. The cluster does not store it.

        POST /v1/ledgers/{ledger}/webhooks

        Args:
            url: An HTTPS URL with a host name. `docs/guides/webhooks.md` lists the allowed destinations. The URL is stored in the
            journal, so do not put a secret in it.
            types: The event types to deliver. Defaults to all except `annotated` and those of approvals.
            account: Includes only events that involve this account.
            cross_ledger: `false` leaves out transactions that other ledgers own. True by default.
            unordered: Accounts whose events can be delivered out of order, such as a fee account.
            max_events: The maximum number of events in one message. Defaults to 1.
            hold_for_seconds: Seconds for which a rejected event delays later events of the same accounts. Defaults to 3600.
            ledgers: Delivers the events of these ledgers instead of this one's, including ledgers that are created later. Your
            key must cover them.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.Webhook = self._call(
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
                "ledgers": given(ledgers),
            },
        )
        return result

    def read_webhook(
        self,
        webhook_id: Text,
        *,
        options: RequestOptions | None = None,
    ) -> models.Webhook:
        """Get a webhook and its delivery status. Requires the scope `webhooks:write`. `delivery` can be a few seconds out of date.

        GET /v1/ledgers/{ledger}/webhooks/{webhook_id}
        """
        result: models.Webhook = self._call(
            _routes.READ_WEBHOOK,
            options,
            path={
                "webhook_id": webhook_id,
            },
        )
        return result

    def change_webhook(
        self,
        webhook_id: Text,
        *,
        url: Text | NotGiven = NOT_GIVEN,
        status: Literal["active", "paused"] | NotGiven = NOT_GIVEN,
        unordered: Sequence[Text] | NotGiven = NOT_GIVEN,
        max_events: int | NotGiven = NOT_GIVEN,
        hold_for_seconds: int | NotGiven = NOT_GIVEN,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.Webhook:
        """Update, pause or resume a webhook. Requires the scopes `webhooks:write` and `events:read`. Events that are waiting for a
        retry are retried immediately. Pausing does not discard events. If the webhook has ended, you get 412
        `precondition_failed`.

        PATCH /v1/ledgers/{ledger}/webhooks/{webhook_id}

        Args:
            url: An HTTPS URL with a host name. `docs/guides/webhooks.md` lists the allowed destinations. The URL is stored in the
            journal, so do not put a secret in it.
            unordered: Accounts whose events can be delivered out of order, such as a fee account.
            max_events: The maximum number of events in one message.
            hold_for_seconds: Seconds for which a rejected event delays later events of the same accounts.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.Webhook = self._call(
            _routes.CHANGE_WEBHOOK,
            options,
            path={
                "webhook_id": webhook_id,
            },
            query={
                "dry_run": given(dry_run),
            },
            body={
                "url": url,
                "status": status,
                "unordered": unordered,
                "max_events": max_events,
                "hold_for_seconds": hold_for_seconds,
            },
        )
        return result

    def delete_webhook(
        self,
        webhook_id: Text,
        *,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.Webhook:
        """Delete a webhook. Requires the scope `webhooks:write`. The webhook ends, and its undelivered events are not sent. You can
        reuse its id.

        DELETE /v1/ledgers/{ledger}/webhooks/{webhook_id}

        Args:
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.Webhook = self._call(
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

    def rotate_webhook_secret(
        self,
        webhook_id: Text,
        *,
        overlap_seconds: int | None = None,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.Webhook:
        """Rotate a webhook's secret. Requires the scopes `webhooks:write` and `events:read`. The response contains the new `secret`.
        For `overlap_seconds`, messages are signed with both the old and the new secret. Repeating the `Idempotency-Key` of the
        last rotation changes nothing, and returns its secret for the first ten minutes.

        POST /v1/ledgers/{ledger}/webhooks/{webhook_id}/rotate

        Args:
            overlap_seconds: How long the previous credential stays valid. Defaults to 86400.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.Webhook = self._call(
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

    def replay_webhook(
        self,
        webhook_id: Text,
        *,
        from_: dt.datetime | None = None,
        dead_letters: Sequence[Text] | None = None,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.Webhook:
        """Replay webhook events. Requires the scopes `webhooks:write` and `events:read`. Send either `from` or `dead_letters`. With
        `from`, all events at or after that time are sent again in order, ahead of new events. With `dead_letters`, each one is
        tried once more.

        POST /v1/ledgers/{ledger}/webhooks/{webhook_id}/replay

        Args:
            dead_letters: The ids of the dead letters to retry.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.Webhook = self._call(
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

    def list_dead_letters(
        self,
        webhook_id: Text,
        *,
        limit: int | None = None,
        cursor: Text | None = None,
        options: RequestOptions | None = None,
    ) -> models.DeadLetterPage:
        """List a webhook's dead letters. Requires the scopes `webhooks:write` and `events:read`. A dead letter is an event that the
        webhook has stopped retrying. The list is oldest first, and includes dead letters that were delivered later.

        GET /v1/ledgers/{ledger}/webhooks/{webhook_id}/dead-letters

        Args:
            cursor: For pagination, the `next_cursor` of the previous page.
        """
        result: models.DeadLetterPage = self._call(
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
        webhook_id: Text,
        *,
        limit: int | None = None,
        options: RequestOptions | None = None,
    ) -> Iterator[models.DeadLetter]:
        """Like `list_dead_letters`, but yields the items of all pages.

        GET /v1/ledgers/{ledger}/webhooks/{webhook_id}/dead-letters
        """
        result: Iterator[models.DeadLetter] = self._iterate(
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

    def read_approval_rules(
        self,
        *,
        options: RequestOptions | None = None,
    ) -> models.ApprovalRules:
        """Get the approval rules. Requires the scope `ledgers:read`.

        GET /v1/ledgers/{ledger}/approval-rules
        """
        result: models.ApprovalRules = self._call(
            _routes.READ_APPROVAL_RULES,
            options,
        )
        return result

    def set_approval_rules(
        self,
        *,
        amounts: Mapping[str, Amount] | None = None,
        periods: bool | None = None,
        chart: bool | None = None,
        reconciliation: bool | None = None,
        platform_keys: bool | None = None,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.ApprovalRules:
        """Set the approval rules. Requires the scope `ledgers:write`. Replaces the rules that say which requests need a second
        person's approval. `{}` removes them. Once rules exist, changing them also needs approval (409 `approval_needed`). A 202
        means that the outcome is unknown: repeat the request.

        PUT /v1/ledgers/{ledger}/approval-rules

        Args:
            amounts: A threshold for each asset. A refund or a new limit of at least this amount needs approval. Assets that are
            not listed need none.
            periods: Whether closing a period needs approval.
            chart: Whether changing the chart of accounts needs approval.
            reconciliation: Whether changing an account's reconciliation settings needs approval.
            platform_keys: Whether the checkers of this ledger, instead of those of the ledgers concerned, approve API keys for
            several ledgers. Turning it on needs a key for all ledgers, and the same approval as a new key for all ledgers.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.ApprovalRules = self._call(
            _routes.SET_APPROVAL_RULES,
            options,
            query={
                "dry_run": given(dry_run),
            },
            body={
                "amounts": given(amounts),
                "periods": given(periods),
                "chart": given(chart),
                "reconciliation": given(reconciliation),
                "platform_keys": given(platform_keys),
            },
        )
        return result

    def list_approvals(
        self,
        *,
        status: Literal["pending", "approved", "done", "failed", "declined", "expired"] | None = None,
        limit: int | None = None,
        cursor: Text | None = None,
        options: RequestOptions | None = None,
    ) -> models.ApprovalPage:
        """List approvals, newest first. Requires the scope `approvals:write`. With `status`, a page can be short even if more
        results follow. The items omit `request`.

        GET /v1/ledgers/{ledger}/approvals

        Args:
            status: Returns only approvals with this status.
            cursor: For pagination, the `next_cursor` of the previous page.
        """
        result: models.ApprovalPage = self._call(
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
    ) -> Iterator[models.Approval]:
        """Like `list_approvals`, but yields the items of all pages.

        GET /v1/ledgers/{ledger}/approvals
        """
        result: Iterator[models.Approval] = self._iterate(
            _routes.LIST_APPROVALS,
            options,
            query={
                "status": given(status),
                "limit": given(limit),
            },
        )
        return result

    def read_approval(
        self,
        approval_id: Text,
        *,
        options: RequestOptions | None = None,
    ) -> models.Approval:
        """Get an approval and its request. Requires the scope `approvals:write`.

        GET /v1/ledgers/{ledger}/approvals/{approval_id}
        """
        result: models.Approval = self._call(
            _routes.READ_APPROVAL,
            options,
            path={
                "approval_id": approval_id,
            },
        )
        return result

    def approve(
        self,
        approval_id: Text,
        *,
        digest: Text,
        remark: Text | None | NotGiven = NOT_GIVEN,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.Approval:
        """Approve a request. Requires the scope `approvals:write` on every ledger whose rules demand the approval. The cluster then
        carries out the request once.

        POST /v1/ledgers/{ledger}/approvals/{approval_id}/approve

        Args:
            digest: The `digest` of the approval that you reviewed.
            remark: Free text of up to 255 bytes.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.Approval = self._call(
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

    def decline(
        self,
        approval_id: Text,
        *,
        digest: Text | None = None,
        remark: Text | None | NotGiven = NOT_GIVEN,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.Approval:
        """Decline a request that awaits approval. Requires the scope `approvals:write`. Requesters can decline their own requests.
        202 and 409 mean the same as for `approve`.

        POST /v1/ledgers/{ledger}/approvals/{approval_id}/decline

        Args:
            digest: SHA-256 in hexadecimal.
            remark: Free text of up to 255 bytes, which the requester sees.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.Approval = self._call(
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

    def empty_sandbox(
        self,
        *,
        generation: int | None = None,
        dry_run: bool | None = None,
        options: RequestOptions | None = None,
    ) -> models.LedgerInfo:
        """Empty a sandbox. Requires the scope `ledgers:write`. After the response, the sandbox has no accounts or transfers in any
        data centre. You can reuse ids, and old cursors return 410.

        POST /v1/ledgers/{ledger}/empty

        Args:
            generation: The generation to end, from the ledger's `generation` field.
            dry_run: Shows what would happen, and changes nothing.
        """
        result: models.LedgerInfo = self._call(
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
