"""A folder with the backup of a cluster, and new clusters that go on from it."""
import json
import os
import subprocess

from cluster import Cluster, program, until


class Backup:
    def __init__(self, test, cluster):
        self.test, self.cluster = test, cluster
        self.url, self.scratch, self.key = (os.path.join(cluster.folder, name) for name in ("backup", "scratch", "books.key"))
        os.mkdir(self.url)
        os.mkdir(self.scratch)
        self.recipient = cluster.run("ledgerctl", "backup", "key", "--out", self.key).stdout.strip()
        self.to = ["--to", self.url, "--recipient", self.recipient]
        self.source = ["--from", self.url, "--identity", self.key, "--scratch", self.scratch]

    def copy(self, cluster=None, check=True):
        return (cluster or self.cluster).ledgerctl("backup", "run", "--once", *self.to, check=check)

    def copy_until(self, point):
        """So that a restore to that time is possible."""
        until(lambda: self.copy() and (self.status()["restorable_until"] or "") > point, 60, "the backup reaches the point")

    def start_writer(self):
        cluster = self.cluster
        doors = ",".join(f"https://127.0.0.1:{cluster.https[name]}" for name in cluster.names)
        writer = self.test.enterContext(subprocess.Popen(
            [program("ledgerctl"), "backup", "run", *self.to, "--every", "200ms", "--endpoints", doors, "--ca", cluster.ca,
             "--api-key-file", cluster.key_file], stderr=subprocess.PIPE, text=True))
        self.test.addCleanup(writer.kill)
        return writer

    def status(self):
        clusters = json.loads(self.cluster.run("ledgerctl", "backup", "status", "--from", self.url, "--json", check=False).stdout)["clusters"]
        return clusters[0] if clusters else {"entries": 0, "restorable_until": None}

    def read(self, *flags):
        return self.cluster.run("ledgerctl", "backup", "read", *self.source, *flags).stdout

    def restored(self, *flags, names=("dc1", "dc2", "dc3")):
        """A cluster that runs with the books of the backup."""
        test = self.test
        cluster = test.enterContext(Cluster(names=names, restore=["--restore", self.url, "--identity", self.key, *flags]))
        cluster.start("dc1")
        test.assertEqual(cluster.end_of("dc1"), 65, "nobody begins without the books")
        test.assertIn("run `ledgerd restore` first", cluster.log("dc1"))
        test.assertIn("If this node has lost its disk, run `ledgerd rejoin", cluster.log("dc1"))
        cluster.start(entry=f"restore --from {self.url} --identity {self.key}")
        for name in cluster.names:
            test.assertEqual(cluster.end_of(name, 60), 0, cluster.log(name)[-2000:])
        cluster.start()
        cluster.wait_ready()
        return cluster
