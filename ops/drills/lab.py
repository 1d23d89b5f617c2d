"""Three data centres on this machine, each with a network namespace, a file system and a clock of its own, and a backup writer."""
from __future__ import annotations

import contextlib
import fcntl
import hashlib
import json
import os
import secrets
import shutil
import signal
import struct
import subprocess
import sys
from pathlib import Path

import receiver
from target import BIN, ROOT, DrillError, Target, run, until

ADDRESSES = {"dc1": "10.77.1.2", "dc2": "10.77.2.2", "dc3": "10.77.3.2"}
MIB = 1 << 20
RESERVE_MIB = 64
SHIM = BIN / "paxledger_disk_shim.so"
SYNC_DELAY_US, CLOCK_AHEAD_S = 16, 19  # words of tests/integration/disk_shim.c
EXT4_SHUTDOWN, WITHOUT_FLUSH = 0x8004587D, 2


def require_root() -> None:
    if os.geteuid() != 0:
        raise DrillError("this drill needs root to create namespaces and file systems; run it with sudo, or use --staging")


def enter_namespaces() -> None:
    """Goes on with a network, mounts and processes of its own: nothing reaches the machine's, and all ends with the drill."""
    if os.getpid() == 1 and "PAXLEDGER_IN_LAB" in os.environ:
        return
    require_root()
    if not SHIM.exists():
        raise DrillError(f"{SHIM} does not exist; it is the build target paxledger_disk_shim, which ops/drill builds unless PAXLEDGER_BIN is set")
    os.environ["PAXLEDGER_IN_LAB"] = "1"
    os.execvp("unshare", ["unshare", "--net", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc", sys.executable, *sys.argv])


class Lab(Target):
    """Only after `enter_namespaces`. Its actions are its methods `do_...`; `stack` ends what it starts."""

    def __init__(self, folder: Path, disk_mib: int, new_program: Path, stack: contextlib.ExitStack, rate: int = 400) -> None:
        super().__init__({node: f"https://{address}:7101" for node, address in ADDRESSES.items()}, folder / "ca.pem", folder / "api-key")
        self.folder, self.new_program = folder, new_program
        self.rate = rate  # payments per second
        self.archive = folder / "archive"  # the nodes use it once it exists
        self.programs = dict.fromkeys(self.nodes, BIN / "ledgerd")
        self.processes: dict[str, subprocess.Popen[bytes]] = {}
        self.backup_metrics = ["127.0.0.1:9101"]
        stack.callback(self.close)
        self.key_file.write_text(secrets.token_hex(32))
        self.make_network()
        self.receiver = receiver.Receiver(folder, stack)
        self.found("--main-ledger", "spread")
        for node in self.nodes:
            self.data(node).mkdir(parents=True)
            run("mkfs.ext4", "-q", "-m", "0", self.etc(node) / "disk", f"{disk_mib}M")
            (self.etc(node) / "shim").write_bytes(bytes(512))
            self.issue(node, "https", days=365)
            shutil.copy(folder / "door.key", self.etc(node) / "signing.secret")
            (self.etc(node) / "mirror").mkdir()
            self.configure(node)
            self.do_power_on(node)
        (folder / "backup").mkdir()
        (self.etc("dc2") / "backup.env").write_text(f"BACKUP_TO={folder / 'backup'}\n")
        self.recipient = self.ledgerctl("backup", "key", "--out", folder / "books.key").strip()
        self.wait_ready()
        self.start_writer()

    def close(self) -> None:
        for name in self.processes:
            self.do_kill(name)
        for node in self.nodes:
            if self.data(node).is_mount():
                run("umount", self.data(node))

    def can(self, action: str) -> bool:
        return hasattr(self, f"do_{action}")

    def act(self, action: str, node: str) -> None:
        getattr(self, f"do_{action}")(node)

    def etc(self, node: str) -> Path:
        return self.folder / node

    def data(self, node: str) -> Path:
        return self.folder / node / "data"

    def store(self) -> str:
        """The location of the backup. The runbook edits the file, as if the writer ran beside dc2."""
        return (self.etc("dc2") / "backup.env").read_text().strip().removeprefix("BACKUP_TO=")

    # --- setting up ---

    def make_network(self) -> None:
        """All packets pass this namespace, where the clients are."""
        run("mount", "-t", "tmpfs", "lab", "/run")
        run("ip", "link", "set", "lo", "up")
        Path("/proc/sys/net/ipv4/ip_forward").write_text("1")
        for node, address in ADDRESSES.items():
            hub = address[:-1] + "1"
            run("ip", "-batch", "-", text=f"netns add {node}\nlink add {node} type veth peer name eth0 netns {node}\n"
                                          f"address add {hub}/24 dev {node}\nlink set {node} up\n")
            run("ip", "-netns", node, "-batch", "-", text=f"address add {address}/24 dev eth0\nlink set eth0 up\nroute add default via {hub}\n")
        run("nft", "add table ip lab; add chain ip lab cuts { type filter hook prerouting priority 0; }")

    def found(self, *flags: object) -> None:
        genesis = self.folder / "genesis.json"
        genesis.unlink(missing_ok=True)
        run(BIN / "ledgerd", "init", "--data-centres", ",".join(self.nodes), "--out", genesis, *flags,
            "--peers", ",".join(f"{node}={address}:7201" for node, address in ADDRESSES.items()))
        run(ROOT / "ops" / "certificates", self.folder, genesis)

    def issue(self, node: str, name: str, days: int) -> None:
        run("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-subj", f"/CN={node}", "-days", days,
            "-CA", self.ca, "-CAkey", self.folder / "ca.key", "-addext", f"subjectAltName=IP:{ADDRESSES[node]}",
            "-addext", "basicConstraints=CA:FALSE", "-keyout", self.etc(node) / f"{name}.key", "-out", self.etc(node) / f"{name}.pem")

    def configure(self, node: str, webhooks_faster: int = 1, events_kept: int = 0, port: int = 7101) -> None:
        door = f"{ADDRESSES[node]}:7101"
        (self.etc(node) / "ledgerd.json").write_text(json.dumps({
            "genesis": "../genesis.json", "data_centre": node, "data_dir": "data", "min_free_mib": RESERVE_MIB, "memory_mib": 512,
            "stop_notice_ms": 1000, "signing_key": f"../{node}.signing.key", "signing_secret_file": "signing.secret",
            "master_key_file": "master.key", "key_mirror_dir": "mirror/keys", "key_mirror_key_file": "mirror/mirror.key",
            "webhooks": {"allowed_hosts": [receiver.HOST], "allowed_ports": [receiver.PORT], "ca_file": "../receiver.pem",
                         "faster_for_tests": webhooks_faster, **({"events_kept_for_tests": events_kept} if events_kept else {})},
            **({"archive": {"url": f"file:{self.archive}", "key_file": "../archive.key"}} if self.archive.exists() else {}),
            "https": {"listen": f"{ADDRESSES[node]}:{port}", "advertise": door, "certificate": "https.pem", "private_key": "https.key"},
            "peers": {"certificate": f"../{node}.pem", "private_key": f"../{node}.key", "ca": "../ca.pem"},
            "api_keys": [{"name": "drill", "sha256": hashlib.sha256(self.key_file.read_bytes()).hexdigest(), "scopes": ["*"]}]}))

    # --- processes ---

    def spawn(self, name: str, words: list[object], environment: dict[str, str]) -> None:
        if name not in self.processes or self.processes[name].poll() is not None:
            with open(self.folder / f"{name}.log", "ab") as log:
                self.processes[name] = subprocess.Popen(list(map(str, words)), env=environment, stdin=subprocess.DEVNULL, stdout=log, stderr=log)

    def start_writer(self) -> None:
        self.spawn("backup", ["ledgerctl", "backup", "run", "--to", self.store(), "--recipient", self.recipient,
                              "--metrics", self.backup_metrics[0]], self.environment)

    def do_start(self, node: str, entry: str = "run") -> None:
        self.spawn(node, ["nsenter", f"--net=/run/netns/{node}", self.programs[node], entry, "--config", self.etc(node) / "ledgerd.json"],
                   {**os.environ, "LD_PRELOAD": str(SHIM), "PAXLEDGER_SHIM_CONTROL": str(self.etc(node) / "shim"),
                    "PAXLEDGER_SHIM_TRACE": os.devnull, "PAXLEDGER_SHIM_DIR": str(self.data(node))})

    def do_kill(self, name: str) -> None:
        self.processes[name].kill()
        self.processes[name].wait()

    def stop(self, name: str) -> None:
        self.processes[name].terminate()
        self.processes[name].wait()

    def do_freeze(self, node: str) -> None:
        self.processes[node].send_signal(signal.SIGSTOP)

    def do_thaw(self, node: str) -> None:
        self.processes[node].send_signal(signal.SIGCONT)

    def do_upgrade(self, node: str) -> None:
        self.stop(node)
        self.programs[node] = self.new_program
        self.do_start(node)

    # --- links ---

    def do_unplug(self, node: str) -> None:
        run("nft", f"add rule ip lab cuts ip saddr {ADDRESSES[node]} drop; add rule ip lab cuts ip daddr {ADDRESSES[node]} drop")

    def do_deafen(self, node: str) -> None:
        run("nft", f"add rule ip lab cuts ip daddr {ADDRESSES[node]} drop")

    def do_cut(self, node: str) -> None:
        self.do_deafen(node)
        run("nft", f"add rule ip lab cuts ip saddr {ADDRESSES[node]} ip daddr {{ {', '.join(ADDRESSES.values())} }} drop")

    def do_reconnect(self, _: str) -> None:
        run("nft", "flush chain ip lab cuts")

    def do_slow_link(self, node: str) -> None:
        run("tc", "qdisc", "add", "dev", node, "root", "tbf", "rate", "1mbit", "burst", "8kb", "latency", "200ms")

    def do_fast_link(self, node: str) -> None:
        run("tc", "qdisc", "del", "dev", node, "root")

    # --- disks and clocks ---

    def tell_shim(self, node: str, word: int, value: int) -> None:
        with open(self.etc(node) / "shim", "r+b") as control:
            os.pwrite(control.fileno(), struct.pack("<q", value), 8 * word)

    def do_slow_disk(self, node: str) -> None:
        self.tell_shim(node, SYNC_DELAY_US, 300_000)

    def do_fast_disk(self, node: str) -> None:
        self.tell_shim(node, SYNC_DELAY_US, 0)

    def do_jump_clock(self, node: str) -> None:
        self.tell_shim(node, CLOCK_AHEAD_S, 30)

    def do_set_clock(self, node: str) -> None:
        self.tell_shim(node, CLOCK_AHEAD_S, 0)

    def own_disk(self, node: str) -> Path:
        """What follows must never happen to a file system of the machine."""
        if not self.data(node).is_mount():
            raise DrillError(f"the disk of {node} is not mounted")
        return self.data(node)

    def do_fill_disk(self, node: str, leave_mib: int = RESERVE_MIB * 3 // 4) -> None:
        disk = self.own_disk(node)
        run("fallocate", "--length", shutil.disk_usage(disk).free - leave_mib * MIB, disk / "filler")

    def do_free_disk(self, node: str) -> None:
        (self.data(node) / "filler").unlink()

    def do_power_off(self, node: str) -> None:
        """What was not synced is lost, and what the machine remembered."""
        self.do_kill(node)
        descriptor = os.open(self.own_disk(node), os.O_RDONLY)
        fcntl.ioctl(descriptor, EXT4_SHUTDOWN, struct.pack("I", WITHOUT_FLUSH))
        os.close(descriptor)
        run("umount", self.data(node))
        for memory in Path("/run/paxledger").glob(f"*.{node}"):
            memory.unlink()

    def mount(self, node: str) -> None:
        run("mount", "-o", "loop,noinit_itable", self.etc(node) / "disk", self.data(node))

    def do_power_on(self, node: str) -> None:
        self.mount(node)
        self.do_start(node)

    def do_lose_disk(self, node: str) -> None:
        self.do_power_off(node)
        run("mkfs.ext4", "-q", "-F", "-m", "0", self.etc(node) / "disk")
        self.mount(node)

    def do_rejoin(self, node: str) -> None:
        self.do_start(node, "rejoin")

    def do_flip_bit(self, node: str) -> None:
        """In the accounts. The second start moves the write-ahead log into table files."""
        self.stop(node)
        self.do_start(node)
        self.wait_ready()
        self.stop(node)
        (self.data(node) / "REPAIRS").unlink(missing_ok=True)
        files = [file for file in self.own_disk(node).glob("db/*.sst") if b"namestate" in file.read_bytes()[-4000:]]
        with open(max(files), "r+b") as newest:
            os.pwrite(newest.fileno(), bytes([os.pread(newest.fileno(), 1, 10)[0] ^ 1]), 10)
        self.do_start(node)

    def do_await_repair(self, node: str) -> None:
        def is_repaired() -> bool:
            self.do_start(node)  # as the service does
            return (self.data(node) / "REPAIRS").exists() and bool(self.read(node, "/readyz?all_shards"))
        until(is_repaired, 300, f"{node} has repaired its database")

    def do_restore(self, _: str) -> None:
        """All disks are lost, and a new cluster at the same addresses goes on from the backup."""
        store, key = self.store(), self.folder / "books.key"
        self.stop("backup")
        self.ledgerctl("backup", "run", "--once", "--to", store, "--recipient", self.recipient)
        for node in self.nodes:
            self.do_lose_disk(node)
        self.found("--restore", store, "--identity", key)
        for node in self.nodes:
            run(BIN / "ledgerd", "restore", "--config", self.etc(node) / "ledgerd.json", "--from", store, "--identity", key)
            self.do_start(node)
        self.start_writer()

    # --- the archive ---

    def archive_all_history(self) -> None:
        if self.archive.exists():
            return
        self.archive.mkdir()
        (self.folder / "archive.key").touch(0o600)
        (self.folder / "archive.key").write_text(secrets.token_hex(32))
        for node in self.nodes:
            self.configure(node)
            self.stop(node)
            self.do_start(node)
            self.wait_ready()
        self.ledgerctl("cluster", "set", "archive.keep_local_s=0", "--at-once")

    def do_lose_bucket(self, _: str) -> None:
        self.archive_all_history()
        self.ledgerctl("archive", "wait")
        # History that is in neither the nodes nor the backup would be lost, which the usual 30 days rule out.
        self.ledgerctl("cluster", "set", "archive.keep_local_s=3600", "--at-once")
        self.ledgerctl("backup", "run", "--once", "--to", self.store(), "--recipient", self.recipient)
        for folder in list(self.archive.iterdir()):
            folder.rename(self.folder / f"lost-{secrets.token_hex(4)}")

    def do_repair_archive(self, _: str) -> None:
        (self.folder / "scratch").mkdir(exist_ok=True)
        cluster = json.loads((self.folder / "genesis.json").read_text())["cluster_id"]
        self.ledgerctl("archive", "repair", "--from", self.store(), "--identity", self.folder / "books.key", "--cluster", cluster,
                       "--scratch", self.folder / "scratch", "--archive", f"file:{self.archive}", "--archive-key", self.folder / "archive.key")
        self.ledgerctl("archive", "verify")

    # --- settings ---

    def do_bad_setting(self, node: str) -> None:
        self.ledgerctl("cluster", "set", "payment.gather_us=50000", "--dc", node, "--step", "4s", "--why", "drill")
