#!/usr/bin/env python3
"""The damage matrix: each kind of file and object is removed, truncated or gets a flipped bit. That must end in a repair, or in advice that works."""
import pathlib
import re
import shutil
import unittest

from books import MAIN
from business import when_indexed
from cluster import until
from damage_matrix import DAMAGES, ELSEWHERE, ON_A_NODE, PAGE, REJOIN, REPAIRED, page_with_table
from damaged_cluster import DamagedCluster, replace_file, unless_down
from minio_server import needs_minio


class Manual(unittest.TestCase):
    def test_the_table_is_current(self):
        self.assertEqual(PAGE.read_text(encoding="utf-8"), page_with_table(), "run tests/integration/damage_matrix.py")


class OnANode(DamagedCluster):
    def file_of(self, kind):
        data = pathlib.Path(self.cluster.data_dir("dc3"))
        pattern = {"blob": "db/*.blob", "wal": "db/*.log", "MANIFEST": "db/MANIFEST-*", "CURRENT": "db/CURRENT", "FORMAT": "FORMAT"}.get(kind)
        files = data.glob(pattern) if pattern else [file for file in data.glob("db/*.sst") if b"name" + kind.encode() in file.read_bytes()[-4000:]]
        return max(files, key=lambda file: file.stat().st_size)

    def supervise(self):
        """Runs dc3 as its service does, until it has read its whole disk or stops for good."""
        cluster, exits = self.cluster, []

        def outcome():
            code = cluster.processes["dc3"].poll()
            if code == 65:
                return REJOIN
            if code is not None:
                exits.append(code)
                self.assertEqual(exits, [74], cluster.log("dc3")[-3000:])
                cluster.start("dc3")
            return unless_down(lambda: cluster.call("dc3", "GET", "/readyz?all_shards")[0] == 200
                               and cluster.metric("dc3", "paxledger_scrub_passes_total") > 0 and REPAIRED)
        cluster.start("dc3")
        self.pay_many(10)
        return until(outcome, 60, "dc3 is repaired, or stops")

    def check(self, kind, damage):
        cluster = self.cluster
        self.pay_many()
        cluster.stop("dc3")
        cluster.start("dc3")  # which moves the write-ahead log into table files
        cluster.wait_ready("dc3")
        self.pay_many(10)
        cluster.stop("dc3")
        pathlib.Path(cluster.data_dir("dc3"), "REPAIRS").unlink(missing_ok=True)  # as if an hour had passed
        file = self.file_of(kind)
        damaged = DAMAGES[damage](file.read_bytes(), 10 if file.suffix == ".sst" else file.stat().st_size // 2)
        replace_file(file, damaged)
        self.assertEqual(self.supervise(), ON_A_NODE[kind][1], (kind, cluster.log("dc3")[-2000:]))
        if ON_A_NODE[kind][1] == REJOIN:
            self.assertIn("ledgerd rejoin", cluster.log("dc3").splitlines()[-1])
            self.rejoin("dc3")
        self.assertFalse(file.exists() and file.read_bytes() == damaged, f"a compaction would still meet the damage in {kind}")
        self.pay("dc3", f"after-{kind}")
        self.settle()
        self.assert_history(cluster, "dc3")
        self.assertTrue(when_indexed(cluster, "dc3", MAIN + "/transfers?reference_prefix=order")[1]["data"])

    def run_matrix(self, damage, kinds=tuple(ON_A_NODE)):
        self.begin()
        for kind in kinds:
            self.check(kind, damage)
        self.cluster.kill("dc1")
        self.pay("dc3", "with-its-vote")
        self.ctl("backup", "run", "--once", "--data-centre", "dc3", *self.to)
        self.assert_restores(balance=self.cluster.balance("dc3", "shop"))

    def test_a_sample(self):
        self.run_matrix("flipped", ("state", "log", "meta"))

    def test_removed(self):
        self.run_matrix("removed")

    def test_truncated(self):
        self.run_matrix("truncated")

    def test_flipped(self):
        self.run_matrix("flipped")


class Elsewhere(DamagedCluster):
    def hit(self, store, name, at=-20):
        store.replace(name, self.damage(store.read(name), at))

    def hit_file(self, file):
        good = file.read_bytes()
        replace_file(file, self.damage(good, -20))
        return good

    def check_slice(self):
        self.back_up()
        balance = self.cluster.balance("dc1", "shop")
        self.pay_many()
        lost = next(name for name in self.back_up() if re.search(r"/\d{10}$", name))
        self.pay_many()
        self.back_up()
        self.hit(self.backup, lost)
        with self.assertRaisesRegex(AssertionError, "has a gap.*--at gap") as refusal:
            self.restored()
        self.offline("backup", "read", *self.source, *self.scratch, "--at", re.search(r"with --at is (\S+Z)", str(refusal.exception))[1])
        self.assert_restores("--at", "gap", balance=balance)
        if advice := re.search(r"ledgerctl (backup mark-damaged \S+)", self.verify(code=3)):
            self.offline(*advice[1].split(), "--from", self.backup.url)
        self.assertIn("ledgerctl backup run", self.offline("backup", "status", "--from", self.backup.url, code=3).stdout)
        self.back_up()

    def check_document(self):
        self.pay_many()
        written = self.back_up()
        for part in ("start.json", "/progress/"):
            name = next(name for name in written if part in name)
            self.hit(self.backup, name, at=re.search(rb'"index": "\d+', self.backup.read(name)).end() - 1)
        self.assert_restores()

    def check_snapshot(self):
        for pattern in ("/snapshots/chunks/", "/snapshots/0"):
            self.pay_many()
            self.back_up()
            before = self.backup.names()
            self.verify()
            self.hit(self.backup, next(name for name in self.backup.names() if pattern in name and name not in before))
            self.assert_restores()
            self.assertIn("the last snapshot was damaged", self.verify())

    def check_backup_key(self):
        good = self.hit_file(self.key)
        self.assertIn("backup.key", self.offline("backup", "read", *self.source, *self.scratch, code=2).stderr)
        self.key.write_bytes(good)

    def check_segment(self):
        self.archive_all()
        self.back_up()
        self.hit(self.archive, self.segments()[0])
        self.assertIn("archive verify", self.ctl("audit", "run", code=3))
        self.assertIn("archive repair", self.ctl("archive", "verify", code=3))
        self.assertIn("archive repair", self.verify(*self.of_archive, code=3))
        self.assert_restores()
        self.assertIn("add --from", self.ctl("archive", "repair", code=3))
        self.assertEqual(self.repair()["repaired"], 1)

    def check_archive_key(self):
        cluster, key = self.cluster, self.folder / "archive.key"
        self.archive_all()
        self.back_up()
        self.hit_file(key)
        cluster.kill("dc3")
        cluster.start("dc3")
        until(lambda: "archive.key_file" in (cluster.log("dc3").splitlines()[-1] if cluster.processes["dc3"].poll() else
                                             str(unless_down(lambda: cluster.call("dc3", "GET", MAIN + "/transfers/pay-1")))), 30, "the key is named")
        key.write_text("5a" * 32)
        self.restart()
        self.assertGreater(self.repair()["repaired"], 1)

    def check_master_key(self):
        cluster = self.cluster
        self.pay("dc3", "personal", subject="ada", personal={"name": "Ada"})
        cluster.kill("dc3")
        key = pathlib.Path(cluster.folder, "master-dc3.key")
        self.hit_file(key)
        cluster.start("dc3")
        self.assertIn(cluster.end_of("dc3"), (65, 78))
        self.assertIn("master", cluster.log("dc3").splitlines()[-1])
        key.unlink(missing_ok=True)
        shutil.rmtree(pathlib.Path(cluster.data_dir("dc3"), "keys"))
        self.restart("dc3")
        until(lambda: "Ada" in str(cluster.call("dc3", "GET", MAIN + "/transfers/personal/personal")), 30, "dc3 has the keys again")

    def run_matrix(self, store, damage, kinds=tuple(ELSEWHERE)):
        self.begin(store)
        self.damage = DAMAGES[damage]
        self.back_up()
        self.verify()
        for kind in kinds:
            getattr(self, "check_" + kind)()
        self.pay_many()
        self.archive_all()
        self.restart()
        self.assert_history(self.cluster)
        self.back_up()
        self.verify(*self.of_archive)
        self.assert_restores()

    def test_a_sample(self):
        self.run_matrix("folder", "flipped", ("slice", "segment"))

    @needs_minio
    def test_removed(self):
        self.run_matrix("bucket", "removed")

    @needs_minio
    def test_truncated(self):
        self.run_matrix("bucket", "truncated")

    @needs_minio
    def test_flipped(self):
        self.run_matrix("bucket", "flipped")


if __name__ == "__main__":
    unittest.main()
