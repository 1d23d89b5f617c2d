"""The blocks of docs/reference/benchmarks.md that `ops/bench/publish` can regenerate."""
from __future__ import annotations

from dataclasses import dataclass

BATCHES = "--loads 'of 1,000, 8 in flight$'"


@dataclass(frozen=True)
class Section:
    """A script of ops/bench that prints Markdown tables."""

    command: str
    quick: str  # arguments that are added to it for the smallest size
    minutes: int  # a rough estimate for two cores
    tables: tuple[int, ...] = (0,)  # which of the printed tables the page has
    main: bool = False
    peers: tuple[str, ...] = ()
    picture: tuple[str, str] | None = None  # the file beside the page, and its description
    needs_root: bool = False


SECTIONS = {
    "comparison": Section("compare --rounds 3 --seconds 3 --only paxledger,postgresql,tigerbeetle --loads '^(?!.*(512|held))'",
                          "--rounds 1 --seconds 1 --accounts 100 --loads 'single transfers, 1 in flight'", 11, (0, 1), main=True,
                          peers=("PostgreSQL", "TigerBeetle")),
    "latency": Section("latency --rounds 1", "", 2, main=True, peers=("TigerBeetle",)),
    "growth": Section("growth --transfers 10000000", "--transfers 1000000 --data-centres 1", 3, (0, 1), main=True,
                      picture=("growth.svg", "Transfers per second for each million transfers")),
    "scale": Section("scale", "--nodes 1,2 --seconds 1", 3, (0, 1), main=True,
                     picture=("scale.svg", "CPU time of the busiest event loop per transfer")),
    "holds": Section("compare --rounds 2 --seconds 5 --only paxledger,postgresql,tigerbeetle --loads held", "--rounds 1 --seconds 1", 2,
                     peers=("PostgreSQL", "TigerBeetle")),
    "instructions": Section("instructions", "--commands 8000", 5),
    "spread": Section(f"compare --spread --rounds 2 --seconds 3 --only paxledger,tigerbeetle {BATCHES}", "--rounds 1 --seconds 1", 3,
                      peers=("TigerBeetle",)),
    "million": Section(f"compare --accounts 10000,1000000 --memory-mib 1024 --rounds 1 --seconds 12 --only paxledger {BATCHES}",
                       "--accounts 100,1000 --seconds 1", 2, (0, 2)),
    "little-memory": Section("growth --transfers 10000000 --accounts 100000 --memory-mib 512", "--transfers 1000000", 7, (0, 1)),
    "distance": Section("distance --seconds 3", "--seconds 1", 2, (0, 1), needs_root=True),
    "orders": Section("orders --seconds 2", "--seconds 1", 1),
    "settlements": Section("settlements", "--accounts 1000", 6),
    "reads": Section("reads --seconds 6", "--seconds 1 --rates 200", 1),
    "indexes": Section("indexes cost --rounds 1", "--transfers 10000", 2),
    "search": Section("search --data-centres 1", "--small 1000 --large 2000 --rounds 20", 8),
    "sums": Section("accounting --pairs 4 --seconds 3", "--accounts 1000 --pairs 1 --seconds 1", 7, (0, 1)),
    "tenants": Section("tenants many --data-centres 1", "--ledgers 100 --rounds 1 --settle 1", 8),
    "neighbour": Section("tenants neighbour --data-centres 1", "--transfers 10000", 3),
    "audit-report": Section("audit-report", "10000", 10),
    "import": Section("import", "--rounds 1 1000", 3),
    "reconciliation": Section("reconciliation", "--rounds 1 1000", 3),
    "copy": Section("copy", "10000", 2),
    "migration": Section("migration", "10000", 4),
    "overload": Section("overload", "--quick", 8, (1, 0)),
    "clients": Section("clients --seconds 2", "--rounds 1 --seconds 1", 3),
}
