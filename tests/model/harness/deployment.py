"""The system under test: three nodes and a webhook receiver."""
import collections
import contextlib
import dataclasses
import json
import os
import sys
import tempfile
import threading
from collections.abc import Iterator

from harness.client import Client, Connection
from harness.contract_check import ContractCheck
from harness.receiver import Receiver
from harness.warehouse import Warehouse
from protocol import Json

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "..", "integration"))
import cluster  # type: ignore  # noqa: E402
from archive_setup import archive_config, keep_local  # type: ignore  # noqa: E402
from harness.copies import copy_differences  # noqa: E402

SHARDS = 4


@dataclasses.dataclass(frozen=True)
class Options:
    programs: str = cluster.BIN
    old_release: bool = False  # Tolerate the absence of the fields and routes of format level 7.
    check_contract: bool = False
    patience_seconds: float = 60  # The deadline for what the cluster does asynchronously.
    archive: bool = False  # History leaves the nodes all the time, and each seed waits for that at moments of its own.
    timers_paused: bool = False  # No hold expires, and no scheduled transfer is paid.
    copies: bool = False  # At the end, each ledger is copied from a backup.


class Deployment:
    def __init__(self, nodes: cluster.Cluster, receiver: Receiver, warehouse: Warehouse, options: Options) -> None:
        self._nodes = nodes
        self._runs: collections.Counter[int] = collections.Counter()
        self._lock = threading.Lock()
        self._contract = _CONTRACT if options.check_contract else None
        self.receiver = receiver
        self.warehouse = warehouse
        self.options = options

    def new_client(self, seed: int) -> Client:
        """A client whose ledger names are not in use yet. The names decide on which shards accounts lie, so they depend on the seed."""
        with self._lock:
            self._runs[seed] += 1
            run = f"Q{seed:06}R{self._runs[seed]:03}Z"
        return Client(self._connect, len(self._nodes.names), run, self._contract, aliases=not self.options.old_release)

    def _connect(self, node: int) -> Connection:
        return Connection(self._nodes.https[self._nodes.names[node]], self._nodes.tls, cluster.KEY)

    def await_archive(self) -> None:
        self._nodes.ledgerctl("archive", "wait", "--timeout", "100s", timeout=120)

    def archive_reads(self) -> int:
        return int(sum(self._nodes.metric(name, "paxledger_archive_reads_total") for name in self._nodes.names)) if self.options.archive else 0

    def copy_differences(self) -> list[str]:
        return copy_differences(self._nodes) if self.options.copies else []

    def audit(self) -> Json | str:
        """Audits the whole journal. Returns the report if it passed, else what is wrong."""
        for name, process in self._nodes.processes.items():
            if process.poll() is not None:
                return f"node {name} ended with {process.returncode}:\n{self._nodes.log(name)[-3000:]}"
        done = self._nodes.ledgerctl("audit", "run", "--json", check=False)
        if done.returncode != 0:
            return f"ledgerctl audit run ended with {done.returncode}:\n{done.stdout[:3000]}{done.stderr[-3000:]}"
        return dict(json.loads(done.stdout))


def _validate(method: str, target: str, status: int, headers: dict[str, str], body: bytes) -> None:
    cluster.check_answer(method, target, status, headers.get("content-type"), body, list(headers.items()))


_CONTRACT = ContractCheck(_validate)  # Shared by all clusters of a run, because it remembers what has passed.


@contextlib.contextmanager
def deploy(options: Options) -> Iterator[Deployment]:
    cluster.local_cluster.BIN = options.programs
    # Without frequent checkpoints, every replay, refund and statement would be served from memory.
    storage = {} if options.old_release else {"checkpoint_commands_for_tests": 32}
    config = {"webhooks": {"loopback_for_tests": True}, **storage}
    with tempfile.TemporaryDirectory() as folder, contextlib.ExitStack() as cleanup:
        config |= archive_config(folder, delay_ms_for_tests=50) if options.archive else {}
        with cluster.Cluster(shards=SHARDS, extra_config=config) as nodes, contextlib.closing(Receiver()) as receiver:
            nodes.start()
            nodes.wait_ready()
            if options.archive:
                keep_local(nodes, 0)
            if options.timers_paused:
                nodes.ledgerctl("cluster", "set", "timers.paused=on", "--at-once")
                cluster.until(lambda: all(nodes.metric(name, "paxledger_timers_paused") for name in nodes.names), 60, "all nodes pause")
            yield Deployment(nodes, receiver, Warehouse(nodes, cleanup), options)
