"""`ledgerctl backup` beside a cluster of real processes."""
import contextlib
import json
import os
import re
import signal
import subprocess
import time
import unittest
import urllib.request

from cluster import Cluster, free_ports, program, until
from s3_store import S3Store, isolated_environment


class BackupTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.cluster = Cluster().__enter__()
        cls.addClassCleanup(cls.cluster.__exit__)
        cls.enterClassContext(isolated_environment(cls.cluster.folder))
        cls.cluster.start()
        cls.cluster.wait_ready()
        for account in ("alice", "bob"):
            cls.cluster.open_account(account)
        cls.key = os.path.join(cls.cluster.folder, "books.key")
        cls.recipient = cls.cluster.run("ledgerctl", "backup", "key", "--out", cls.key).stdout.strip()

    def pay(self, count=10):
        for _ in range(count):
            status, body = self.cluster.call("dc1", "POST", "/v1/ledgers/main/transfers",
                                             {"debit_account": "alice", "credit_account": "bob", "amount": "7", "asset": "USD/2"})
            self.assertIn(status, (200, 201), body)

    def arguments(self, url, *more):
        cluster = self.cluster
        urls = ",".join(f"https://127.0.0.1:{cluster.https[name]}" for name in cluster.names)
        return [program("ledgerctl"), "backup", "run", "--to", url, "--recipient", self.recipient, "--endpoints", urls, "--ca", cluster.ca,
                "--api-key-file", cluster.key_file, *more]

    @contextlib.contextmanager
    def writer(self, url, *more, environment=None):
        """`backup run` until the block ends; gives the process and the address of its metrics."""
        port = free_ports(1)[0]
        process = subprocess.Popen(self.arguments(url, "--metrics", f"127.0.0.1:{port}", *more), stderr=subprocess.PIPE, text=True,
                                   env={**os.environ, **(environment or {})})
        try:
            yield process, f"http://127.0.0.1:{port}/metrics"
        finally:
            if process.poll() is None:
                process.send_signal(signal.SIGTERM)
            process.communicate(timeout=60)

    def status(self, url, environment=None):
        done = subprocess.run([program("ledgerctl"), "backup", "status", "--from", url, "--json"], capture_output=True, text=True, check=False,
                              env={**os.environ, **(environment or {})})
        self.assertIn(done.returncode, (0, 3), done.stderr)
        return json.loads(done.stdout)["clusters"]

    @staticmethod
    def metric(address, name):
        with urllib.request.urlopen(address, timeout=5) as answer:
            return int(re.search(rf"^{name} (\d+)$", answer.read().decode(), re.MULTILINE)[1])

    def folder(self, name):
        path = os.path.join(self.cluster.folder, name)
        os.mkdir(path)
        return path

    def test_what_is_confirmed_is_in_the_backup_a_moment_later(self):
        folder = self.folder("backup")
        self.pay()
        with self.writer("file:" + folder) as (process, _):
            until(lambda: self.status(folder) and self.status(folder)[0]["complete_at"], 30, "the first copy is there")
            before = self.status(folder)[0]["entries"]
            self.pay()
            until(lambda: self.status(folder)[0]["entries"] >= before + 10, 10, "the payments are in the backup")
            self.assertIsNone(process.poll())
        self.assertEqual(process.returncode, 0)
        (cluster,) = self.status(folder)
        self.assertTrue(cluster["whole"])

    def test_with_96_shards_it_follows_the_journals_that_grow(self):
        with Cluster(shards=96, nodes_per_dc=2) as self.cluster:
            self.cluster.start()
            self.cluster.wait_ready()
            node = self.cluster.names[0]

            def get(path):
                status, body = self.cluster.call(node, "GET", path)
                self.assertEqual(status, 200, body)
                return body["data"]

            def entries():
                ends = get("/v1/audit/journal")
                self.assertEqual([end["shard"] for end in ends], list(range(96)))
                return sum(end["applied"] for end in ends)

            self.assertEqual([head["shard"] for head in get("/v1/audit/tree-heads")], list(range(96)))
            self.assertEqual([head["shard"] for head in get("/v1/audit/tree-heads?shard=70")], [70])
            folder = self.folder("many")
            with self.writer("file:" + folder):
                until(lambda: self.status(folder) and self.status(folder)[0]["complete_at"], 30, "the first copy is there")
                before = entries()
                for number in range(10):
                    status, body = self.cluster.call(node, "POST", "/v1/ledgers/main/accounts", {"id": f"a{number}", "asset": "USD/2"})
                    self.assertEqual(status, 201, body)
                until(lambda: entries() >= before + 10, 10, "the journals have the accounts")
                written = entries()
                until(lambda: self.status(folder)[0]["entries"] >= written, 10, "the accounts are in the backup")
            self.assertTrue(self.status(folder)[0]["whole"])

    def test_another_program_reads_it_with_the_key_alone(self):
        folder = self.folder("readable")
        subprocess.run(self.arguments("file:" + folder, "--once"), check=True, capture_output=True)
        slices = [os.path.join(root, name) for root, _, names in os.walk(folder) for name in names if name.isdigit()]
        self.assertTrue(slices)
        with open(slices[0], "rb") as file:
            head = int(file.readline().split()[-1])
            file.read(head)
            sealed = file.read()
        opened = subprocess.run(["age", "--decrypt", "--identity", self.key], input=sealed, capture_output=True, check=False)
        self.assertEqual(opened.returncode, 0, opened.stderr)
        self.assertEqual(opened.stdout[:4], b"\x28\xb5\x2f\xfd")  # zstd
        self.assertNotIn(b"alice", sealed)

    def drill(self, folder, *more):
        scratch = self.folder(os.path.basename(folder) + "-scratch-" + str(len(os.listdir(self.cluster.folder))))
        done = self.cluster.run("ledgerctl", "backup", "verify", "--from", folder, "--identity", self.key, "--scratch", scratch, "--json", *more,
                                check=False)
        self.assertEqual(os.listdir(scratch), [])
        return done.returncode, json.loads(done.stdout)

    def test_a_drill_restores_it_and_finds_what_was_damaged(self):
        folder = self.folder("drilled")
        self.pay()
        subprocess.run(self.arguments("file:" + folder, "--once"), check=True, capture_output=True)
        signing_key = os.path.join(self.cluster.folder, "auditor.key")
        code, drill = self.drill(folder, "--signing-key", signing_key)
        self.assertEqual((code, drill["verdict"]), (0, "pass"), drill)
        self.assertGreaterEqual(drill["transfers"], 10)
        self.assertGreater(drill["states_compared"], 0)
        self.assertGreater(drill["tree_heads_compared"], 0)
        self.assertEqual(self.status(folder)[0]["last_drill"], "pass")
        for root, _, names in os.walk(folder):
            for name in names:
                if name.isdigit():
                    with open(os.path.join(root, name), "r+b") as file:
                        file.seek(-100, os.SEEK_END)
                        byte = file.read(1)
                        file.seek(-100, os.SEEK_END)
                        file.write(bytes([byte[0] ^ 1]))
        code, drill = self.drill(folder)
        self.assertEqual((code, drill["verdict"]), (3, "incomplete"), drill)

    def test_a_new_writer_does_not_make_an_old_backup_look_new(self):
        with S3Store() as store:
            subprocess.run(self.arguments(store.url, "--once"), env={**os.environ, **store.environment}, capture_output=True, check=True)
            time.sleep(3)
            self.pay(1)
            store.stalls, began = 0.4, time.monotonic()
            with self.writer(store.url, environment=store.environment) as (_, metrics):
                def is_older_than_the_writer():
                    with contextlib.suppress(OSError):
                        return self.metric(metrics, "paxledger_backup_age_seconds") > time.monotonic() - began + 1
                until(is_older_than_the_writer, 20, "the age is that of the store's copy")
                store.stalls = 0

    def test_an_object_store_that_refuses_stalls_and_loses(self):
        with S3Store() as store, self.writer(store.url, environment=store.environment) as (process, metrics):
            until(lambda: any(name.endswith("newest.json") for name in store.objects), 30, "the writer began")
            until(lambda: self.status(store.url, store.environment)[0]["complete_at"], 30, "the first copy is there")
            store.refuses = 503
            self.pay(30)
            until(lambda: self.metric(metrics, "paxledger_backup_age_seconds") >= 3, 30, "its age is seen")
            store.refuses, store.stalls = 0, 2
            self.pay(30)
            store.stalls = 0
            until(lambda: self.metric(metrics, "paxledger_backup_age_seconds") <= 1, 30, "it has caught up")
            self.assertTrue(self.status(store.url, store.environment)[0]["whole"])
            store.loses = 1
            self.pay(1)
            until(lambda: not self.status(store.url, store.environment)[0]["whole"], 10, "a slice is missing")
            until(lambda: self.status(store.url, store.environment)[0]["whole"], 90, "it was copied again")
            self.assertIsNone(process.poll())

    def test_a_private_key_as_recipient_is_rejected_and_not_printed(self):
        with open(self.key, encoding="utf-8") as file:
            secret = next(line.strip() for line in file if line.startswith("AGE-SECRET-KEY-"))
        for recipient in (self.key, secret, secret.lower()):
            arguments = self.arguments("file:" + self.cluster.folder, "--once")
            arguments[arguments.index("--recipient") + 1] = recipient
            done = subprocess.run(arguments, capture_output=True, text=True, check=False)
            self.assertEqual(done.returncode, 2, done)
            self.assertIn("is a private key", done.stderr)
            self.assertNotIn(secret, (done.stdout + done.stderr).upper())

    def test_a_key_in_a_comment_is_not_a_recipient(self):
        recipients = os.path.join(self.cluster.folder, "recipients")
        with open(recipients, "w", encoding="utf-8") as file:
            file.write(f"# removed in March, {self.recipient}\n")
        arguments = self.arguments("file:" + self.folder("commented"), "--once")
        arguments[arguments.index("--recipient") + 1] = recipients
        done = subprocess.run(arguments, capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, 2, done)
        self.assertIn("there is no key", done.stderr)

    def test_mistakes_are_named(self):
        folder = self.folder("mistakes")
        for change, cause in (({"--to": "file:/no/such"}, "there is no folder"), ({"--to": "ftp://x"}, "neither file:/path nor s3://"),
                              ({"--recipient": self.recipient[:-1] + ("p" if self.recipient[-1] == "q" else "q")}, "checksum"),
                              ({"--to": "s3://books?endpont=https://x"}, "the valid parameters are endpoint, region and ca")):
            arguments = self.arguments("file:" + folder, "--once")
            for flag, value in change.items():
                arguments[arguments.index(flag) + 1] = value
            done = subprocess.run(arguments, capture_output=True, text=True, check=False)
            self.assertEqual(done.returncode, 2, done)
            self.assertIn(cause, done.stderr)
        again = self.cluster.run("ledgerctl", "backup", "key", "--out", self.key, check=False)
        self.assertEqual(again.returncode, 1)
        self.assertIn("already exists", again.stderr)
        with S3Store() as store:
            done = subprocess.run(self.arguments(store.url, "--once"), capture_output=True, text=True, check=False,
                                  env={**os.environ, **store.environment, "AWS_SECRET_ACCESS_KEY": "wrong"})
            self.assertEqual(done.returncode, 1, done)
            self.assertIn("SignatureDoesNotMatch", done.stderr)


if __name__ == "__main__":
    unittest.main()
