"""`backup verify --state` writes snapshots, and restores start from them."""
import ctypes
import fcntl
import json
import os
import pathlib
import re
import signal
import subprocess
import time
import unittest

from backups import Backup
from books import Books, missing
from cluster import Cluster, program, until
from minio_server import ADMIN, PASSWORD, Minio, needs_minio
from s3_store import isolated_environment


def run_until_removed(words, path):
    """The kernel kills the program when it replaces the file at `path`, or begins to empty that folder. A test that polled could come too late."""
    libc = ctypes.CDLL(None)
    in_delete, in_delete_self = 0x200, 0x400

    def watch():
        events = libc.inotify_init()
        assert libc.inotify_add_watch(events, bytes(path), in_delete | in_delete_self) >= 0
        fcntl.fcntl(events, fcntl.F_SETOWN, os.getpid())
        fcntl.fcntl(events, fcntl.F_SETSIG, signal.SIGKILL)
        fcntl.fcntl(events, fcntl.F_SETFL, os.O_ASYNC)
    return subprocess.run(words, preexec_fn=watch, close_fds=False, stdout=subprocess.DEVNULL, timeout=600, check=False)


def flip_byte(path):
    content = bytearray(path.read_bytes())
    content[-20] ^= 1
    path.write_bytes(content)


class SnapshotTest(Books, unittest.TestCase):
    def setUp(self):
        self.cluster = self.enterContext(Cluster(shards=4, spread=True))
        self.enterContext(isolated_environment(self.cluster.folder))
        self.cluster.start()
        self.cluster.wait_ready()
        self.book()
        self.backup = Backup(self, self.cluster)
        self.url, self.store = self.backup.url, pathlib.Path(self.backup.url)
        self.state = pathlib.Path(self.cluster.folder, "state")

    def copy(self):
        self.settle()
        self.cluster.ledgerctl("backup", "run", "--once", "--to", self.url, "--recipient", self.backup.recipient)

    def verify_words(self):
        return ["backup", "verify", "--from", self.url, "--identity", self.backup.key, "--state", str(self.state), "--json"]

    def verify(self, *flags, code=0):
        done = self.cluster.run("ledgerctl", *self.verify_words(), *flags, check=False)
        self.assertEqual(done.returncode, code, done)
        return json.loads(done.stdout)

    def next_day(self, transfer):
        self.pay("dc1", transfer)
        self.copy()
        return self.verify()

    def restore(self, *flags, at=None, after_init=lambda: None, **shape):
        """Returns a running cluster, and the log of its first node's restore."""
        source = ["--identity", self.backup.key]
        new = self.enterContext(Cluster(names=("dc1",), restore=["--restore", self.url, *source, *(["--at", at] if at else [])], **shape))
        after_init()
        logs = [new.run("ledgerd", "restore", "--config", new.config_path(name), "--from", self.url, *source, *flags).stderr for name in new.names]
        new.start()
        new.wait_ready()
        until(lambda: new.ledgerctl("audit", "run", check=False).returncode == 0, 60, "the restored data passes an audit")
        return new, logs[0]

    def assert_restores(self, snapshot, *flags, **shape):
        """`snapshot` is the last one that the restore tries."""
        new, log = self.restore(*flags, **shape)
        self.assertEqual(re.findall(r"restoring from a snapshot snapshot=(\S+)", log)[-1:], [snapshot] if snapshot else [], log)
        self.assertEqual(new.balance(new.names[0], "shop"), self.cluster.balance("dc1", "shop"))
        return new, log

    def chunks(self):
        return set(self.store.glob("*/snapshots/chunks/*"))

    def test_a_restore_continues_from_the_last_snapshot(self):
        first = self.next_day("day-1")
        (oldest,) = self.store.glob("*/*/0000000001")
        second = self.next_day("day-2")
        self.assertEqual(second["new_entries"], second["entries"] - first["entries"])
        self.assertEqual(second["transfers"], first["transfers"] + 1)
        self.assertEqual((self.verify()["snapshot"], self.verify()["uploaded_bytes"]), (second["snapshot"], 0))
        self.assertIsNotNone(self.backup.status()["last_snapshot_at"])
        self.pay("dc1", "after")
        self.copy()
        before = self.answers("dc1")
        self.assert_restores(None, "--full-replay")
        self.assert_restores(second["snapshot"], nodes_per_dc=2)
        self.cluster, _ = self.assert_restores(second["snapshot"], after_init=oldest.unlink)
        self.assertEqual(missing(before, self.answers("dc1")), [])
        balance = self.cluster.balance("dc1", "shop")
        self.pay("dc1", "day-1")
        self.pay("dc1", "new")
        self.assertEqual(self.cluster.balance("dc1", "shop"), balance + 10, "an id from the snapshot is not booked twice")

    def test_a_point_in_time_before_and_after_a_snapshot(self):
        points = []
        for day in range(2):
            points.append((self.pay("dc1", f"point-{day}")["committed_at"], self.cluster.balance("dc1", "shop")))
            points[-1] += (self.next_day(f"day-{day}")["snapshot"],)
        until(lambda: self.copy() or self.backup.status()["restorable_until"] > points[1][0], 60, "both points can be restored")
        for (at, balance, _), used in zip(points, ([], [points[0][2]])):
            new, log = self.restore(at=at)
            self.assertEqual(re.findall(r"snapshot=(\S+)", log), used, log)
            self.assertEqual(new.balance("dc1", "shop"), balance)

    def test_a_damaged_snapshot_is_skipped_and_then_replaced(self):
        first = self.next_day("day-1")["snapshot"]
        old_chunks = self.chunks()
        self.next_day("day-2")
        flip_byte(min(self.chunks() - old_chunks))
        self.assertIn("is damaged", self.assert_restores(first)[1])
        flip_byte(self.store / first)
        self.assertIn("there is no usable snapshot", self.restore()[1])
        repaired = self.verify()
        self.assertEqual(len(repaired["snapshot_damage"]), 1)
        self.assertNotIn("failed", self.assert_restores(repaired["snapshot"])[1])

    def test_rotation_finds_a_damaged_old_slice(self):
        self.next_day("day-1")
        (oldest,) = self.store.glob("*/*/0000000001")
        self.next_day("day-2")
        time.sleep(21)  # the search for the restore point reads the last 20 s anyway
        self.next_day("day-3")
        flip_byte(oldest)
        self.verify("--reread-mib", "0")
        for _ in range(2):
            self.assertIn(oldest.parent.name, self.verify(code=3)["findings"][0])
        oldest.unlink()
        self.copy()
        self.verify()

    def test_a_killed_check_continues(self):
        self.next_day("day-1")
        for _ in range(3):
            self.cluster.ledgerctl("--accounts", "100", "--warmup", "1ms", "--duration", "1s", "--connections", "8", program="ledger-bench")
            self.copy()

        def files(pattern):
            return {path: path.stat().st_mtime_ns for path in self.state.glob(pattern)}
        for pattern in ("*/commit-*", "*/audit/checkpoint"):  # during the replay, then during the audit
            before = files(pattern)
            check = run_until_removed([program("ledgerctl"), *self.verify_words(), "--save-every", "1ms"], min(before))
            self.assertEqual(check.returncode, -9)
            self.assertNotEqual(files(pattern), before)
        result = self.verify()
        full = json.loads(self.cluster.run("ledgerctl", "backup", "verify", *self.backup.source, "--json").stdout)
        self.assertEqual((result["entries"], result["transfers"], result["new_entries"]), (full["entries"], full["transfers"], 0))
        self.assert_restores(result["snapshot"])

    @needs_minio
    def test_a_locked_bucket(self):
        minio = self.enterContext(Minio(self.cluster.folder, "paxledger-backup"))
        minio.create_locked_bucket()
        os.environ.update(AWS_ACCESS_KEY_ID=ADMIN, AWS_SECRET_ACCESS_KEY=PASSWORD)
        self.url = f"s3://paxledger-backup/live?endpoint={minio.endpoint}"
        self.next_day("day-1")
        snapshot = self.next_day("day-2")["snapshot"]
        names = minio.versions()
        self.assertEqual(len(names), len(set(names)))
        for number, name in enumerate(name for name in names if "/snapshots/" in name):
            self.assertIn(minio.call("PUT", name, body=b"overwritten")[0] if number % 2 else minio.call("DELETE", name)[0], (200, 204))
        self.assertNotIn("failed", self.assert_restores(snapshot)[1])
        self.assertEqual(self.verify()["snapshot_damage"], [])


if __name__ == "__main__":
    unittest.main()
