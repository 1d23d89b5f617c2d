"""Runs `ledgerctl export run`, and reads what it wrote."""
import contextlib
import json
import os
import sys
import threading
from typing import Any

from protocol import Json, format_time, parse_time

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "..", "..", "ops", "harness"))
import export_files  # type: ignore  # noqa: E402
from postgres_server import Postgres  # type: ignore  # noqa: E402

_TABLES = ("transfers", "statement_lines", "account_changes", "annotation_changes")
_NUMBERS = ("window_number", "sequence", "version", "leg", "shard", "leaf_index")


class ExportFailed(Exception):
    pass


def _as_in_files(row: Json) -> Json:
    def value(name: str, one: Any) -> Any:
        if name.endswith("_at") and one:
            return format_time(parse_time(one))
        return str(one) if type(one) is int and name not in _NUMBERS else one

    return {name: value(name, one) for name, one in row.items()} | ({"metadata": row["metadata"] or {}} if "metadata" in row else {})


class Warehouse:
    def __init__(self, nodes: Any, cleanup: contextlib.ExitStack) -> None:
        self._nodes = nodes
        self._cleanup = cleanup
        self._postgres: Postgres | None = None
        self._lock = threading.Lock()

    def export(self, ledger: str, generation: int, destination: str, run: str) -> dict[str, list[Json]]:
        """Continues the ledger's export, and returns all its rows by table. `run` is replaced by `{run}` in them."""
        place = f"{ledger}-{generation}"
        tables = self._to_files(ledger, place) if destination == "files" else self._to_postgres(ledger, place)
        return {table: [_as_in_files(row) for row in json.loads(json.dumps(rows).replace(run, "{run}"))] for table, rows in tables.items()}

    def _to_files(self, ledger: str, place: str) -> dict[str, list[Json]]:
        folder = os.path.join(self._nodes.folder, f"export-{place}")
        self._check(self._nodes.ledgerctl("export", "run", "--once", "--ledger", ledger, "--to", folder, check=False))
        self._check(self._nodes.run("ledgerctl", "export", "verify", "--from", folder, check=False))
        return {table: export_files.rows(folder, table) for table in _TABLES}

    def _to_postgres(self, ledger: str, schema: str) -> dict[str, list[Json]]:
        with self._lock:
            self._postgres = self._postgres or self._cleanup.enter_context(Postgres())
        self._check(self._nodes.ledgerctl("export", "run", "--once", "--ledger", ledger, "--to", self._postgres.url, "--schema", schema, check=False))
        tables = ", ".join(f"(SELECT coalesce(json_agg(t), '[]') FROM {table} t) AS {table}" for table in (*_TABLES, "balances", "originals"))
        return dict(self._postgres.rows(f"SELECT {tables}", schema)[0])

    @staticmethod
    def _check(done: Any) -> None:
        if done.returncode != 0:
            raise ExportFailed(f"exit code {done.returncode}: {done.stdout[-500:]}{done.stderr[-1000:]}")
