"""What `ops/bench/compare` runs: PaxLedger and what people would pick instead, each as it is set up to lose no answered payment with a machine."""
from __future__ import annotations

import contextlib
import glob
import json
import os
import platform
import pwd
import re
import shutil
import socket
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from tigerbeetle_holds import TwoPhaseLoad

HERE = os.path.dirname(os.path.abspath(__file__))
ROOT = os.path.dirname(os.path.dirname(HERE))
sys.path.insert(0, os.path.join(ROOT, "ops", "harness"))
from local_cluster import Cluster, free_ports, until  # type: ignore  # noqa: E402  (its folder had to be known first)

WARM_UP_S = 2
STALL_S = 0.05
IDLE_WAIT_MAX_S = 90
TICKS_PER_S = os.sysconf("SC_CLK_TCK")
OPEN_HOLDS = 40_000  # more than PaxLedger applies between two checkpoints, so a capture finds its hold on disk
HOLD_TIMEOUT_S = 86_400
FUNDS = 1_000_000_000_000
INDEXED_SETTINGS = {"time_zone": "Europe/Berlin", "search": {"reference": True, "amount": True}}
CHART = {"classes": [{"match": "bench:**", "type": "liability"}]}


@dataclass(frozen=True)
class Load:
    """Transfers of one kind, in a closed loop."""

    batch: int  # transfers in a request
    in_flight: int  # requests
    hot: int = 0  # so many accounts are in every transfer; 0: even
    detailed: bool = False  # random UUIDs as ids, with a code, a reference and metadata
    indexed: bool = False  # in a ledger with a time zone, search and a chart; such a load must be the last one
    combined: bool = False  # the SDK combines concurrent calls; the other systems get single calls
    holds: bool = False  # each transfer is a hold with a timeout, and its capture after OPEN_HOLDS later holds

    def __str__(self) -> str:
        what = "single transfers" if self.batch == 1 else f"batches of {self.batch:,}"
        hot = "hot account" if self.hot == 1 else f"{self.hot} hot accounts"
        traits = ((hot, self.hot), ("detailed", self.detailed), ("indexed", self.indexed), ("combined", self.combined),
                  ("held and captured", self.holds))
        return ", ".join([what, f"{self.in_flight} in flight", *(name for name, applies in traits if applies)])


@dataclass(frozen=True)
class Books:
    """What is there before a load begins."""

    accounts: int
    transfers: int

    def __str__(self) -> str:
        return f"{self.accounts:,} accounts, " + (f"{self.transfers:,} existing transfers" if self.transfers else "a fresh ledger")


@dataclass(frozen=True)
class Figure:
    per_second: float
    cpu_us: float  # of a transfer, over all processes, the client's too
    details: dict[str, float] = field(default_factory=dict)  # by column heading


class Unavailable(Exception):
    """The contender cannot run here, and why."""


def machine() -> str:
    with open("/proc/cpuinfo", encoding="utf-8") as file:
        models = [line.partition(":")[2].strip() for line in file if line.startswith("model name")]
    memory = os.sysconf("SC_PAGE_SIZE") * os.sysconf("SC_PHYS_PAGES") / 2**30
    system = platform.freedesktop_os_release()["PRETTY_NAME"]
    return f"{os.cpu_count()} cores ({models[0] if models else platform.machine()}), {memory:.0f} GiB, {system}"


def cpu_seconds(roots: list[int]) -> float:
    """Of these processes, all that they started, and what those before them used."""
    parents: dict[int, int] = {}
    used: dict[int, float] = {}
    for name in os.listdir("/proc"):
        if not name.isdigit():
            continue
        try:
            with open(f"/proc/{name}/stat", encoding="utf-8", errors="replace") as file:
                fields = file.read().rpartition(")")[2].split()
        except (FileNotFoundError, ProcessLookupError):
            continue
        parents[int(name)] = int(fields[1])
        used[int(name)] = sum(int(field) for field in fields[11:15]) / TICKS_PER_S
    total = 0.0
    for pid, seconds in used.items():
        at = pid
        while at not in roots and at in parents:
            at = parents[at]
        total += seconds if at in roots else 0
    return total


def event_loop_seconds(pid: int) -> float:
    """The CPU time of a node's event loop; NaN for a release that does not name that thread."""
    for thread in Path(f"/proc/{pid}/task").iterdir():
        with contextlib.suppress(FileNotFoundError, ProcessLookupError):
            name, _, fields = (thread / "stat").read_text(encoding="utf-8").rpartition(")")
            if name.endswith("(event-loop"):
                return sum(map(int, fields.split()[11:13])) / TICKS_PER_S
    return float("nan")


def context_switches(pid: int) -> int:
    """Of the threads that exist now."""
    total = 0
    for thread in Path(f"/proc/{pid}/task").iterdir():
        with contextlib.suppress(FileNotFoundError, ProcessLookupError):
            total += sum(map(int, re.findall(r"ctxt_switches:\s+(\d+)", (thread / "status").read_text(encoding="utf-8"))))
    return total


def bytes_written(pid: int) -> int:
    """To files, in whole pages, as the kernel counts them."""
    counters = dict(line.split(": ") for line in Path(f"/proc/{pid}/io").read_text(encoding="utf-8").splitlines())
    return int(counters["write_bytes"])


class Contender:
    """One product with its books. Use as a context manager: it ends what it started and removes its folder."""

    name = ""

    def __init__(self) -> None:
        self.folder = tempfile.mkdtemp(prefix=f"compare-{self.name.lower()}-", dir=os.environ.get("TMPDIR", "/var/tmp"))
        self.processes: list[subprocess.Popen[Any]] = []

    def __enter__(self) -> Contender:
        return self

    def __exit__(self, *_: object) -> None:
        for process in self.processes:
            process.terminate()
        for process in self.processes:
            try:
                process.wait(timeout=30)
            except subprocess.TimeoutExpired:
                process.kill()
                process.wait()
        shutil.rmtree(self.folder, ignore_errors=True)

    def version(self) -> str:
        raise NotImplementedError

    def open(self, books: Books) -> None:
        """Starts, opens the accounts and makes the transfers that come before."""
        raise NotImplementedError

    def takes(self, load: Load) -> bool:
        raise NotImplementedError

    def run(self, load: Load, seconds: int) -> Figure:
        raise NotImplementedError

    def spawn(self, words: list[str], log: str, **more: Any) -> subprocess.Popen[Any]:
        with open(os.path.join(self.folder, log), "ab") as file:
            process = subprocess.Popen(words, stdin=subprocess.DEVNULL, stdout=file, stderr=file, cwd=self.folder, **more)
        self.processes.append(process)
        return process

    def measure(self, servers: list[int], work: Callable[[], tuple[float, float]]) -> Figure:
        """`work` returns the rate and how many transfers it made in all, warm-up included."""
        before = cpu_seconds([*servers, os.getpid()])
        per_second, transfers = work()
        used = cpu_seconds([*servers, os.getpid()]) - before
        return Figure(per_second, used * 1e6 / max(transfers, 1))


class PaxLedger(Contender):
    """All data centres on this machine, over HTTPS."""

    name = "PaxLedger"

    def __init__(self, shards: int = 12, spread: bool = False, memory_mib: int = 0, data_centres: int = 3) -> None:
        super().__init__()
        self.cluster = Cluster(names=[f"dc{n + 1}" for n in range(data_centres)], shards=shards, spread=spread,
                               extra_config={"memory_mib": memory_mib} if memory_mib else None)
        self.books = Books(0, 0)

    def __exit__(self, *_: object) -> None:
        self.cluster.__exit__()
        super().__exit__()

    def version(self) -> str:
        revision = subprocess.run(["git", "-C", ROOT, "rev-parse", "--short", "HEAD"], capture_output=True, text=True, check=False).stdout.strip()
        return f"PaxLedger {revision}"

    def bench(self, *words: str) -> dict[str, Any]:
        urls = ",".join(f"https://127.0.0.1:{self.cluster.https[name]}" for name in self.cluster.names)
        done = self.cluster.run("ledger-bench", "--json", "--endpoints", urls, "--ca", self.cluster.ca, "--api-key-file",
                                self.cluster.key_file, "--accounts", str(self.books.accounts), *words, timeout=7200)
        result: dict[str, Any] = json.loads(done.stdout)
        return result

    def open(self, books: Books) -> None:
        self.books = books
        self.cluster.start()
        self.cluster.wait_ready()
        hot: list[list[str]] = [["--hot", "1", "--hot-limited"], []]
        for kind in hot:
            self.bench(*kind, "--warmup", "1ms", "--duration", "1s", "--connections", "1")
        if books.transfers > 0:
            self.bench("--opened", "--warmup", "1ms", "--duration", "7000s", "--batch", "1000", "--connections", "8", "--transfers",
                       str(books.transfers))

    def takes(self, load: Load) -> bool:
        return True

    def request(self, method: str, path: str, body: object = None, node: str = "dc1") -> Any:
        """`path` is below /v1/ledgers. It waits for indexes and for work that goes on in the background."""
        def attempt() -> Any:
            status, answer = self.cluster.call(node, method, "/v1/ledgers" + path, body)
            if status not in (200, 201, 202, 503):
                raise AssertionError(f"{method} {path}: {answer}")
            return status in (200, 201) and answer
        return until(attempt, 7200, path)

    def add_indexes(self) -> None:
        self.request("PATCH", "/main", INDEXED_SETTINGS)
        self.request("PUT", "/main/chart", CHART)
        self.wait_for_indexes()

    def wait_for_indexes(self) -> None:
        for node in self.cluster.names:
            for path in ("transfers?amount_min=1&limit=1", "trial-balance/accounts?on=2020-01-01&limit=1", "reports/balance-sheet?on=2020-01-01"):
                self.request("GET", "/main/" + path, node=node)

    def run(self, load: Load, seconds: int) -> Figure:
        if load.indexed:
            self.add_indexes()
        flags = ["--hot", str(load.hot), "--hot-limited"] if load.hot else []
        flags += ["--ids", "uuid", "--details"] if load.detailed else []
        flags += ["--kind", "holds", "--open-holds", str(OPEN_HOLDS)] if load.holds else []
        flags += ["--connect-first"]  # hundreds of TLS handshakes can outlast the warm-up; pgbench also connects before it measures
        nodes = [process.pid for process in self.cluster.processes.values()]
        details: dict[str, float] = {}

        def work() -> tuple[float, float]:
            before, written, loops = self.transactions(), sum(map(bytes_written, nodes)), {pid: event_loop_seconds(pid) for pid in nodes}
            switches = sum(map(context_switches, nodes))
            result = self.bench("--opened", *flags, "--warmup", f"{WARM_UP_S}s", "--duration", f"{seconds}s", "--batch", str(load.batch),
                                "--connections", str(load.in_flight), *(["--combine"] if load.combined else []))
            if result["failed"]:
                raise AssertionError(f"{load}: {result['first_failure']}")
            ended = time.monotonic()
            if load.indexed:
                self.wait_for_indexes()
            slowdown = 1 + (time.monotonic() - ended) / (WARM_UP_S + seconds)
            transfers = (self.transactions() - before) / (2 if load.holds else 1)
            details.update({f"{cut}, ms": result["latency_us"][cut] / 1000 for cut in ("p50", "p99")})
            details["Busiest event loop, CPU µs per transfer"] = max(event_loop_seconds(pid) - loops[pid] for pid in nodes) * 1e6 / transfers
            details["Bytes written per transfer and node"] = (sum(map(bytes_written, nodes)) - written) / len(nodes) / transfers
            details["Context switches per transfer"] = (sum(map(context_switches, nodes)) - switches) / transfers
            return float(result["transfers_per_second"]) / slowdown, transfers
        figure = self.measure(nodes, work)
        return Figure(figure.per_second, figure.cpu_us, details)

    def transactions(self) -> float:
        return float(sum(self.cluster.metric(name, "paxledger_transactions_total") for name in self.cluster.names))


class PostgreSql(Contender):
    """A server and a standby that has flushed each commit before it is answered; the schema is ledger.sql."""

    name = "PostgreSQL"
    PROGRAMS = os.path.dirname(max(glob.glob("/usr/lib/postgresql/*/bin/postgres"), default="/usr/lib/postgresql/postgres"))
    SETTINGS = {"shared_buffers": "2GB", "max_wal_size": "16GB", "checkpoint_timeout": "15min", "max_connections": "600",
                "synchronous_commit": "on", "wal_level": "replica", "max_wal_senders": "4"}

    def __init__(self) -> None:
        if not os.path.exists(f"{self.PROGRAMS}/postgres"):
            raise Unavailable("PostgreSQL is not installed; run: apt-get install postgresql")
        super().__init__()
        self.user = pwd.getpwnam("postgres") if os.geteuid() == 0 else pwd.getpwuid(os.geteuid())  # it runs for no root
        os.chown(self.folder, self.user.pw_uid, self.user.pw_gid)
        self.port, self.standby_port = free_ports(2)
        self.books = Books(0, 0)

    def identity(self) -> dict[str, Any]:
        return {"user": self.user.pw_uid, "group": self.user.pw_gid, "extra_groups": []} if os.geteuid() == 0 else {}

    def tool(self, name: str, *words: str) -> str:
        done = subprocess.run([f"{self.PROGRAMS}/{name}", *words], capture_output=True, text=True, cwd=self.folder, check=False,
                              **self.identity())
        if done.returncode != 0:
            raise AssertionError(f"{name} exited with code {done.returncode}: {done.stderr[-2000:]}")
        return str(done.stdout)

    def sql(self, *words: str) -> str:
        return self.tool("psql", "-X", "-A", "-t", "-v", "ON_ERROR_STOP=1", "-h", self.folder, "-p", str(self.port), "-d", "postgres", *words)

    def serve(self, data: str, port: int, **settings: str) -> None:
        words = [word for name, value in {**self.SETTINGS, **settings}.items() for word in ("-c", f"{name}={value}")]
        self.spawn([f"{self.PROGRAMS}/postgres", "-D", os.path.join(self.folder, data), "-p", str(port), "-k", self.folder, *words],
                   f"{data}.log", **self.identity())

    def version(self) -> str:
        return self.tool("postgres", "--version").strip()

    def open(self, books: Books) -> None:
        self.books = books
        self.tool("initdb", "-D", "first", "--no-sync", "--auth", "trust", "--locale", "C", "--encoding", "UTF8")
        self.serve("first", self.port)
        until(self.answers, 60, "PostgreSQL accepts connections")
        self.tool("pg_basebackup", "-D", "second", "-R", "-h", self.folder, "-p", str(self.port), "-c", "fast")
        self.serve("second", self.standby_port)
        until(lambda: self.sql("-c", "select count(*) from pg_stat_replication where state = 'streaming'").strip() == "1", 60,
              "the standby is streaming")
        self.sql("-f", os.path.join(HERE, "ledger.sql"))
        self.sql("-c", f"insert into accounts (id, credits) select i, {FUNDS} from generate_series(1, {books.accounts + 100}) as i")
        self.sql("-c", "alter system set synchronous_standby_names = '*'", "-c", "select pg_reload_conf()")
        until(lambda: self.sql("-c", "select sync_state from pg_stat_replication").strip() == "sync", 60, "commits wait for the standby")
        if books.transfers > 0:
            self.pgbench(Load(1000, 4), ["-t", str(books.transfers // 4000)])
        self.sql("-c", "vacuum analyze")
        self.sql("-c", "checkpoint")

    def answers(self) -> bool:
        with socket.socket() as connection:
            if connection.connect_ex(("127.0.0.1", self.port)) != 0:
                return False
        return subprocess.run([f"{self.PROGRAMS}/pg_isready", "-q", "-h", self.folder, "-p", str(self.port)], check=False).returncode == 0

    def takes(self, load: Load) -> bool:
        return load.indexed or not load.detailed

    def pgbench(self, load: Load, words: list[str]) -> str:
        accounts = self.books.accounts
        script = os.path.join(self.folder, "load.sql")
        with open(script, "w", encoding="utf-8") as file:
            if load.holds:
                file.write(f"select hold_batch({load.batch}, {accounts}, {HOLD_TIMEOUT_S});\nselect capture_batch({load.batch});\n")
            elif load.batch == 1:
                credit = f"random({accounts + 1}, {accounts + load.hot})" if load.hot else f"random(1, {accounts})"
                file.write(f"\\set d random(1, {accounts})\n\\set c {credit}\n\\set a random(1, 200)\n"
                           "select transfer(gen_random_uuid(), :d, :c, :a);\n")
            else:
                file.write(f"select transfer_batch({load.batch}, {accounts}, {load.hot});\n")
        return self.tool("pgbench", "-n", "-M", "prepared", "-h", "127.0.0.1", "-p", str(self.port), "-U", self.user.pw_name, "-c",
                         str(load.in_flight), "-j", "2", "-f", script, *words, "postgres")

    def run(self, load: Load, seconds: int) -> Figure:
        if load.indexed:
            self.sql("-f", os.path.join(HERE, "ledger_indexes.sql"), "-c", "checkpoint")
        if load.holds:
            self.sql("-c", f"select hold_batch({OPEN_HOLDS}, {self.books.accounts}, {HOLD_TIMEOUT_S})", "-c", "analyze holds")
        self.pgbench(load, ["-T", str(WARM_UP_S)])

        def work() -> tuple[float, float]:
            output = self.pgbench(load, ["-T", str(seconds)])
            found = re.search(r"^tps = ([\d.]+)", output, re.M)
            made = re.search(r"transactions actually processed: (\d+)", output)
            if found is None or made is None:
                raise AssertionError(f"unexpected output from pgbench: {output}")
            return float(found[1]) * load.batch, int(made[1]) * load.batch
        return self.measure([process.pid for process in self.processes], work)


class Etcd(Contender):
    """Three members. Its own load: plain writes of one key each, which are less than a transfer."""

    name = "etcd"
    CLIENTS = {500: "l", 1000: "xl"}  # of `etcdctl check perf`; with fewer it holds itself to 1,000 writes a second

    def __init__(self) -> None:
        if shutil.which("etcd") is None or shutil.which("etcdctl") is None:
            raise Unavailable("etcd is not installed; run: apt-get install etcd-server etcd-client")
        super().__init__()
        ports = free_ports(6)
        self.members = [(f"m{i}", ports[2 * i], ports[2 * i + 1]) for i in range(3)]

    def version(self) -> str:
        return subprocess.run(["etcd", "--version"], capture_output=True, text=True, check=True).stdout.splitlines()[0]

    def control(self, *words: str) -> subprocess.CompletedProcess[str]:
        urls = ",".join(f"http://127.0.0.1:{client}" for _, client, _ in self.members)
        return subprocess.run(["etcdctl", "--endpoints", urls, *words], capture_output=True, text=True, check=False,
                              env={**os.environ, "ETCDCTL_API": "3"})

    def open(self, books: Books) -> None:
        peers = ",".join(f"{name}=http://127.0.0.1:{peer}" for name, _, peer in self.members)
        for name, client, peer in self.members:
            at, door = f"http://127.0.0.1:{peer}", f"http://127.0.0.1:{client}"
            self.spawn(["etcd", "--name", name, "--data-dir", name, "--listen-peer-urls", at, "--initial-advertise-peer-urls", at,
                        "--listen-client-urls", door, "--advertise-client-urls", door, "--initial-cluster", peers,
                        "--quota-backend-bytes", str(8 << 30)], f"{name}.log")
        until(lambda: self.control("endpoint", "health").returncode == 0, 60, "etcd is healthy")

    def takes(self, load: Load) -> bool:
        return load.batch == 1 and load.hot == 0 and load.in_flight > 1 and not load.holds

    def run(self, load: Load, seconds: int) -> Figure:
        """Its load lasts 60 s, whatever is asked for, and has at least as many clients."""
        size = next((name for clients, name in self.CLIENTS.items() if clients >= load.in_flight), "xl")

        def work() -> tuple[float, float]:
            output = self.control("check", "perf", "--load", size).stdout
            found = re.search(r"[Tt]hroughput (?:is |too low: )(\d+) writes/s", output)
            if found is None:
                raise AssertionError(f"unexpected output from etcdctl: {output}")
            return float(found[1]), float(found[1]) * 60
        return self.measure([process.pid for process in self.processes], work)


class TigerBeetle(Contender):
    """Three replicas of the program that is given (0.17 or later), and its own benchmark: each client keeps one batch in flight."""

    name = "TigerBeetle"
    CLIENTS_MAX = 32  # of 64 sessions that it keeps, some are of the run before
    BATCH_MAX = 8189

    def __init__(self, program: str) -> None:
        if not os.access(program, os.X_OK):
            raise Unavailable(f"{program} is not an executable file")
        super().__init__()
        self.program = os.path.abspath(program)
        self.client_library = os.path.join(os.path.dirname(self.program), "libtb_client.so")
        self.ports = free_ports(3)
        self.books = Books(0, 0)

    def version(self) -> str:
        return subprocess.run([self.program, "version"], capture_output=True, text=True, check=True).stdout.strip()

    def open(self, books: Books) -> None:
        self.books = books
        addresses = ",".join(map(str, self.ports))
        for replica in range(3):
            data = os.path.join(self.folder, f"{replica}.tigerbeetle")
            subprocess.run([self.program, "format", "--cluster=0", f"--replica={replica}", "--replica-count=3", data], check=True,
                           capture_output=True)
            self.spawn([self.program, "start", f"--addresses={addresses}", data], f"{replica}.log")
        if books.transfers > 0:
            self.benchmark(Load(self.BATCH_MAX, 1), books.transfers)

    def takes(self, load: Load) -> bool:
        return load.in_flight <= self.CLIENTS_MAX and not load.detailed and (not load.holds or os.path.exists(self.client_library))

    def benchmark(self, load: Load, transfers: int) -> float:
        return float(re.findall(r"load accepted = (\d+) tx/s", self.benchmark_output(load, transfers))[0])

    def benchmark_output(self, load: Load, transfers: int) -> str:
        """It opens accounts of its own each time, before the time that it counts."""
        done = subprocess.run(
            [self.program, "benchmark", f"--addresses={','.join(map(str, self.ports))}", f"--account-count={self.books.accounts}",
             f"--account-count-hot={load.hot}", f"--transfer-count={transfers}", f"--transfer-batch-count={min(load.batch, self.BATCH_MAX)}",
             f"--clients={load.in_flight}", "--query-count=0"],
            capture_output=True, text=True, check=False)
        if "load accepted = " not in done.stdout + done.stderr:
            raise AssertionError(f"tigerbeetle benchmark exited with code {done.returncode}: {(done.stdout + done.stderr)[-500:]}")
        return done.stdout + done.stderr

    def run(self, load: Load, seconds: int) -> Figure:
        if load.holds:
            holds = TwoPhaseLoad(self.client_library, ",".join(map(str, self.ports)), self.books.accounts, load.batch, HOLD_TIMEOUT_S)
            holds.prepare(FUNDS, OPEN_HOLDS)
            return self.measure([process.pid for process in self.processes], lambda: holds.run(load.in_flight, WARM_UP_S, seconds))
        rate = self.benchmark(load, min(200 * load.batch, 200_000))
        transfers = max(load.batch * load.in_flight, int(rate * seconds))
        return self.measure([process.pid for process in self.processes], lambda: (self.benchmark(load, transfers), transfers))


def bytes_of(folder: str) -> int:
    total = 0
    for at, _, names in os.walk(folder):
        for name in names:
            try:
                total += os.stat(os.path.join(at, name)).st_blocks * 512
            except FileNotFoundError:  # compacted meanwhile
                pass
    return total


def wait_idle(seconds: float = 3) -> None:
    """Waits until no disk sync has stalled for `seconds`, so that the cleanup after one measurement does not count against the next.

    A virtual machine can stall every few seconds, for half a minute after a large process has ended.
    """
    os.sync()
    with tempfile.TemporaryFile(buffering=0) as file:
        began = stalled = time.monotonic()
        while (now := time.monotonic()) < stalled + seconds:
            if now > began + IDLE_WAIT_MAX_S:
                print(f"warning: disk syncs still stall after {IDLE_WAIT_MAX_S} s; measuring anyway", file=sys.stderr)
                return
            file.write(b"x")
            os.fdatasync(file.fileno())
            if time.monotonic() - now > STALL_S:
                stalled = time.monotonic()
            time.sleep(0.01)
