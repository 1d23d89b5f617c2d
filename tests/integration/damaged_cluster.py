"""A cluster with an archive, a backup, search indexes and a second tenant with an open approval, whose files and objects a test damages."""
import http.client
import json
import os
import pathlib
import shutil
import tempfile
import unittest

from books import MAIN, Books, missing
from cluster import Cluster, until
from archive_setup import archive_config, keep_local
from minio_server import ADMIN, PASSWORD, Minio
from s3_store import isolated_environment

OLD_READS = [MAIN + "/transfers/pay-1", MAIN + "/accounts/alice/postings?limit=30", "/v1/ledgers/other/accounts/x",
             "/v1/ledgers/other/approval-rules", "/v1/ledgers/other/approvals"]


def replace_file(path, data):
    if data is None:
        path.unlink()
    else:
        path.write_bytes(data)


class Folder:
    def __init__(self, path):
        self.path, self.url = path, f"file:{path}"
        path.mkdir()

    def names(self):
        return sorted(str(file.relative_to(self.path)) for file in self.path.rglob("*") if file.is_file())

    def read(self, name):
        return (self.path / name).read_bytes()

    def replace(self, name, data):
        replace_file(self.path / name, data)


class Bucket:
    def __init__(self, minio, prefix):
        self.minio, self.prefix, self.url = minio, prefix + "/", f"s3://{minio.bucket}/{prefix}?endpoint={minio.endpoint}"

    def names(self):
        return sorted(name.removeprefix(self.prefix) for name in self.minio.versions(self.prefix))

    def read(self, name):
        return self.minio.call("GET", self.prefix + name)[1]

    def replace(self, name, data):
        status, body = self.minio.call("DELETE" if data is None else "PUT", self.prefix + name, body=data or b"")
        assert status < 300, body


def unless_down(ask):
    try:
        return ask()
    except (OSError, http.client.HTTPException):
        return None


class DamagedCluster(Books, unittest.TestCase):
    def begin(self, store="folder", **shape):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.enterContext(isolated_environment(str(self.folder)))
        if store == "folder":
            self.archive, self.backup = Folder(self.folder / "archive"), Folder(self.folder / "backup")
        else:
            minio = self.enterContext(Minio(self.folder, "ledger"))
            if store == "locked":
                minio.create_locked_bucket()
            else:
                until(lambda: unless_down(lambda: minio.call("PUT")[0] == 200), 120, "MinIO serves")
            os.environ.update(AWS_ACCESS_KEY_ID=ADMIN, AWS_SECRET_ACCESS_KEY=PASSWORD)
            self.archive, self.backup = Bucket(minio, "archive"), Bucket(minio, "backup")
        self.config = archive_config(str(self.folder), self.archive.url, delay_ms_for_tests=200)
        self.cluster = self.enterContext(Cluster(**{"shards": 2, "spread": True} | shape,
                                                 extra_config=self.config | {"stop_notice_ms": 0, "min_free_mib": 64}))
        self.cluster.start()
        self.cluster.wait_ready()
        self.key = self.folder / "backup.key"
        self.to = ["--to", self.backup.url, "--recipient", self.offline("backup", "key", "--out", self.key).stdout.strip()]
        self.source = ["--from", self.backup.url, "--identity", str(self.key)]
        (self.folder / "scratch").mkdir()
        self.scratch = ["--scratch", self.folder / "scratch"]
        self.of_archive = ["--archive", self.archive.url, "--archive-key", self.folder / "archive.key"]
        self.ask("PATCH", MAIN, {"search": {"reference": True}})
        self.ask("POST", "/v1/ledgers", {"id": "other"})
        self.ask("POST", "/v1/ledgers/other/accounts", {"id": "x", "asset": "EUR/2"})
        if len(self.cluster.names) == 3:
            self.book()
            self.ask("PUT", "/v1/ledgers/other/approval-rules", {"periods": True})
            _, closing = self.cluster.call("dc1", "POST", "/v1/ledgers/other/periods", {"through": "2020-01-31"})
            self.assertEqual(closing.get("code"), "approval_needed", closing)
            self.before = [self.ask("GET", path) for path in OLD_READS]

    def ask(self, method, path, body=None, name=None):
        status, response = self.cluster.call(name or self.cluster.names[0], method, path, body)
        self.assertIn(status, (200, 201), (path, response))
        return response

    def offline(self, *words, code=0):
        done = self.cluster.run("ledgerctl", *words, check=False)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done

    def ctl(self, *words, code=0, program="ledgerctl"):
        done = self.cluster.ledgerctl(*words, check=False, program=program, timeout=120)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout + (done.stderr if code else "")

    def pay_many(self, count=200):
        legs = [{"id": os.urandom(12).hex(), "debit_account": "world", "credit_account": "shop", "amount": "1"} for _ in range(count)]
        self.post("dc1", "/transfers/batch", transfers=legs)

    def back_up(self, program="ledgerctl"):
        """Returns the names of the new objects."""
        before = self.backup.names()
        self.ctl("backup", "run", "--once", *self.to, program=program)
        return [name for name in self.backup.names() if name not in before]

    def verify(self, *flags, code=0):
        return self.offline("backup", "verify", *self.source, "--state", self.folder / "state", *flags, code=code).stdout

    def archive_all(self):
        keep_local(self.cluster, 0)
        self.ctl("archive", "wait", "--timeout", "90s")

    def segments(self):
        return [one["object"] for shard in (0, 1) for one in self.ask("GET", f"/v1/audit/archive/{shard}")["segments"]]

    def repair(self):
        return json.loads(self.ctl("archive", "repair", "--json", *self.source, *self.scratch, *self.of_archive))

    def restart(self, *names):
        for name in names or self.cluster.names:
            self.cluster.kill(name)
        self.cluster.start(*names)
        self.cluster.wait_ready()

    def rejoin(self, name):
        shutil.rmtree(self.cluster.data_dir(name))
        self.cluster.start(name, entry="rejoin")
        self.cluster.wait_ready(name)
        self.ctl("cluster", "wait")

    def restored(self, *flags):
        """A running cluster of one node. Use it in a `with`."""
        new = Cluster(names=("dc1",), restore=["--restore", *self.source[1:], *flags], extra_config=self.cluster.extra_config)
        new.run("ledgerd", "restore", "--config", new.config_path("dc1"), *self.source)
        new.start()
        new.wait_ready()
        return new

    def assert_history(self, cluster, name="dc1"):
        self.assertEqual(missing(self.before, [cluster.call(name, "GET", path)[1] for path in OLD_READS]), [])
        cluster.ledgerctl("audit", "run", "--data-centre", name)

    def assert_restores(self, *flags, balance=None):
        with self.restored(*flags) as new:
            self.assertEqual(new.balance("dc1", "shop"), balance or self.cluster.balance("dc1", "shop"))
            self.assert_history(new)
