"""The blocks of docs/reference/benchmarks.md that `ops/bench/publish` writes, in the order in which it measures them."""
from __future__ import annotations

from dataclasses import dataclass

BATCHES = "--loads 'of 1,000, 8 in flight$'"
DISK_SHIM = "paxledger_disk_shim.so"


@dataclass(frozen=True)
class Section:
    """A script of ops/bench that prints Markdown tables."""

    command: str
    quick: str  # arguments that are added to it for the smallest size
    minutes: int  # a rough estimate for two cores
    tables: tuple[int, ...] = (0,)  # which of the printed tables the page has
    peers: tuple[str, ...] = ()
    picture: tuple[str, str] | None = None  # the file beside the page, and its description
    needs_root: bool = False
    programs: tuple[str, ...] = ()  # those that it needs besides the server, the CLI and the load generator


SECTIONS = {
    "comparison": Section("compare --rounds 3 --seconds 3 --only paxledger,postgresql,tigerbeetle --loads '^(?!.*512)'",
                          "--rounds 1 --seconds 1 --accounts 100 --loads 'single transfers, 1 in flight'", 12, (0, 1),
                          peers=("PostgreSQL", "TigerBeetle")),
    "latency": Section("latency --rounds 3", "--rounds 1", 4, peers=("TigerBeetle",)),
    "growth": Section("growth --transfers 10000000", "--transfers 1000000 --data-centres 1", 3, (0, 1),
                      picture=("growth.svg", "Transfers per second for each million transfers")),
    "scale": Section("scale", "--nodes 1,2 --seconds 1", 3, (0, 1),
                     picture=("scale.svg", "CPU time of the busiest event loop per transfer")),
    "spread": Section(f"compare --spread --rounds 2 --seconds 3 --only paxledger,tigerbeetle {BATCHES}", "--rounds 1 --seconds 1", 3,
                      peers=("TigerBeetle",)),
    "million": Section(f"compare --accounts 10000,1000000 --memory-mib 1024 --rounds 1 --seconds 12 --only paxledger {BATCHES}",
                       "--accounts 100,1000 --seconds 1", 2, (0, 2)),
    "little-memory": Section("growth --transfers 10000000 --accounts 100000 --memory-mib 512", "--transfers 1000000", 7, (0, 1)),
    "simulated-nodes": Section("simulated-nodes", "--nodes-per-dc 2 --shards 12", 2, programs=("ledger-sim",)),
    "distance": Section("distance --seconds 3", "--seconds 1", 2, (0, 1), needs_root=True, programs=(DISK_SHIM,)),
    "orders": Section("orders --seconds 2", "--seconds 1", 1),
    "settlements": Section("settlements", "--accounts 1000", 6),
    "reads": Section("reads --seconds 6 --rates 200 800", "--seconds 1 --rates 200", 1),
    "indexes": Section("indexes cost --rounds 1", "--transfers 10000", 2),
    "first-index": Section("indexes build --accounts 100000 --transfers 1000000 --data-centres 1", "--accounts 100 --transfers 10000", 3),
    "search": Section("search --data-centres 1", "--small 1000 --large 2000 --rounds 20", 8),
    "sums": Section("accounting --pairs 4 --seconds 3", "--accounts 1000 --pairs 1 --seconds 1", 7, (0, 1)),
    "tenants": Section("tenants many --data-centres 1", "--ledgers 100 --rounds 1 --settle 1", 8),
    "neighbour": Section("tenants neighbour --data-centres 1", "--transfers 10000", 3),
    "tenant-memory": Section("tenants limits --rounds 1 --settle 1 --data-centres 1", "--ledgers 20", 6),
    "open-holds": Section("tenants holds --data-centres 1", "--holds 10000", 4),
    "usage": Section("usage", "20000", 2),
    "audit-report": Section("audit-report", "10000", 10),
    "import": Section("import", "--rounds 1 1000", 3),
    "reconciliation": Section("reconciliation", "--rounds 1 1000", 3),
    "warehouse": Section("warehouse", "--transfers 10000 --seconds 4", 3),
    "console": Section("console --pages", "100 1000 1", 8, (0, 1)),
    "restore": Section("restore --transfers 5000000", "--transfers 20000 --day 1000", 6),
    "copy": Section("copy", "10000", 2),
    "migration": Section("migration", "10000", 4),
    "archive": Section("archive --outage 60", "--transfers 30000 --outage 2 --day 1000", 8),
    "archived-reads": Section("tenants history --data-centres 1", "--transfers 10000", 2),
    "overload": Section("overload", "--quick", 8, (1, 0)),
    "clients": Section("clients --seconds 2", "--rounds 1 --seconds 1", 3, (0, 1)),
    "kill": Section("failures kill", "--quick", 2),
    "failover": Section("failures failover", "--quick", 5, (0, 1), picture=("failover.svg", "The longest call under each kind of fault")),
    "rejoin": Section("failures rejoin", "--quick", 4, programs=("bulk-write",)),
}
