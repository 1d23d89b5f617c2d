#!/usr/bin/env python3
"""History moves to the archive, and every read gives what it gave before."""
import json
import os
import pathlib
import re
import shutil
import signal
import tempfile
import threading
import time
import unittest

from backups import Backup
from books import MAIN, PATHS, Books, missing
from business import NOW, when_indexed
from cluster import Cluster, until
from archive_setup import add_archive, archive_config, keep_local
from minio_server import ADMIN, PASSWORD, Minio, needs_minio
from releases import needs_release, unpack
from s3_store import S3Store, isolated_environment

BANK = "/v1/ledgers/bank"


class Archived(Books, unittest.TestCase):
    def setUp(self):
        self.folder = self.enterContext(tempfile.TemporaryDirectory())
        self.enterContext(isolated_environment(self.folder))
        self.objects = pathlib.Path(self.folder, "archive")

    def begin(self, url="", **shape):
        self.config = archive_config(self.folder, url, delay_ms_for_tests=200)
        self.cluster = self.enterContext(Cluster(**{"shards": 4, "spread": True} | shape, extra_config=self.config))
        self.cluster.start()
        self.cluster.wait_ready()
        self.book()
        self.settle()

    def ask(self, wanted, method, path, body=None, name="dc1"):
        status, answer = self.cluster.call(name, method, path, body)
        self.assertEqual(status, wanted, (method, path, answer))
        return answer

    def archive_all(self, cluster=None):
        cluster = cluster or self.cluster
        keep_local(cluster, 0)
        cluster.ledgerctl("archive", "wait", "--timeout", "90s")

    def restart(self):
        """Empties the nodes' caches."""
        for name in self.cluster.names:
            self.cluster.kill(name)
        self.cluster.start()
        self.cluster.wait_ready()

    def take_store_away(self):
        """Before the restart, because a node that starts may fill its cache again to catch up on its indexes."""
        self.objects.rename(self.objects.with_name("away"))
        self.restart()

    def assert_same_answers(self, before):
        for name in self.cluster.names:
            self.assertEqual(missing(before, self.answers(name)), [], name)

    def save(self, name, *words):
        path = os.path.join(self.folder, name)
        pathlib.Path(path).write_text(self.cluster.ledgerctl(*words).stdout, encoding="utf-8")
        return path

    def signing_keys(self):
        path = pathlib.Path(self.folder, "keys.pem")
        path.write_text("".join(key.read_text(encoding="utf-8") for key in pathlib.Path(self.cluster.certificates).glob("*.signing.pem")),
                        encoding="utf-8")
        return str(path)

    def bench(self, transfers):
        self.cluster.ledgerctl("--accounts", "20", "--warmup", "1ms", "--duration", "60s", "--batch", "100", "--connections", "2",
                               "--transfers", str(transfers), program="ledger-bench")


class InAFolder(Archived):
    def test_every_read_gives_what_it_gave_before(self):
        self.begin()
        self.bench(3000)  # fills leaf tiles
        self.settle()
        at = self.ask(200, "GET", MAIN + "/transfers/pay-20")["committed_at"]
        more = [f"{MAIN}/accounts/alice/balance?at={at}", f"{MAIN}/trial-balance?at={at}", MAIN + "/export?format=beancount"]
        before, more_before = self.answers("dc1"), [self.ask(200, "GET", path) for path in more]
        proof = self.save("proof.json", "audit", "proof", "get", "main", "pay-1")
        self.archive_all()
        self.restart()
        status = json.loads(self.cluster.ledgerctl("archive", "status", "--json").stdout)
        self.assertTrue(all(shard["pruned_through"] > 0 for node in status["nodes"] for shard in node["shards"]), status)
        self.assert_same_answers(before)
        self.assertEqual(missing(more_before[:2], [self.ask(200, "GET", path) for path in more[:2]]), [])
        self.assertEqual(*[re.sub(r"(?m)^;.*", "", text) for text in (more_before[2], self.ask(200, "GET", more[2]))])
        self.assertGreater(self.cluster.metric("dc1", "paxledger_archive_reads_total"), 0)
        newer = self.save("newer.json", "audit", "proof", "get", "main", "pay-1", "--since", proof)
        self.cluster.run("ledgerctl", "proof", "verify", newer, "--key", self.signing_keys())
        self.post("dc2", "/transfers/pay-5/reverse", id="late-refund")
        self.post("dc3", "/transfers/hold-3/post", id="late-capture")
        self.cluster.ledgerctl("audit", "run")
        self.assertFalse([path for path in self.objects.rglob("*") if path.is_file() and b"alice" in path.read_bytes()])

    def test_payments_continue_while_the_store_is_away(self):
        self.begin()
        before = self.answers("dc1")
        self.archive_all()
        self.take_store_away()
        for path in PATHS[2:-2]:
            problem = self.ask(503, "GET", path)
            self.assertEqual(problem["code"], "archive_unavailable", path)
            self.assertIn(str(self.objects), problem["detail"])
        self.assertEqual(self.ask(503, "POST", MAIN + "/transfers/pay-5/reverse", {"id": "late-refund"})["code"], "archive_unavailable")
        self.ask(404, "GET", MAIN + "/transfers/never-sent")
        self.assertRegex(self.cluster.ledgerctl("archive", "status").stdout, "dc1: last error: .*there is no folder")
        until(lambda: "dc1: a read of archived history failed" in self.cluster.ledgerctl("doctor", check=False).stdout, 30, "the doctor notices")
        balance = self.cluster.balance("dc1", "shop")
        old = {"id": "pay-7", "debit_account": "alice", "credit_account": "shop", "amount": "10", "reference": "order 7"}
        self.ask(200, "POST", MAIN + "/transfers", old)
        # Whether a request with another digest means the same is decided from the archived body.
        self.assertEqual(self.ask(503, "POST", MAIN + "/transfers", old | {"amount": "11"})["code"], "archive_unavailable")
        self.pay("dc2", "new")
        self.assertEqual(self.cluster.balance("dc1", "shop"), balance + 10)
        until(lambda: str(self.objects) in self.cluster.ledgerctl("archive", "status").stdout, 30, "the status names the cause")
        self.objects.mkdir()  # as the mount point of a disk that is not mounted
        until(lambda: "is empty" in self.cluster.ledgerctl("archive", "status").stdout, 30, "the nodes reject the empty folder")
        self.assertEqual([path for path in self.objects.rglob("*") if path.is_file()], [])
        shutil.rmtree(self.objects)
        self.objects.with_name("away").rename(self.objects)
        self.cluster.ledgerctl("archive", "wait", "--timeout", "90s")
        self.assertEqual(missing(before[PATHS[4]], self.ask(200, "GET", PATHS[4])), [])
        self.ask(409, "POST", MAIN + "/transfers", old | {"amount": "11"})

    def test_a_ledger_on_a_new_shard_needs_no_other_history_and_starts_no_second_archive(self):
        self.begin(spread=False, shards=12)
        self.archive_all()
        status = json.loads(self.cluster.ledgerctl("archive", "status", "--json").stdout)
        unused = max(shard["shard"] for shard in status["nodes"][0]["shards"] if shard["pruned_through"] == 0)
        self.objects.rename(self.objects.with_name("away"))
        self.objects.mkdir()
        self.restart()
        self.ask(201, "POST", "/v1/ledgers", {"id": "bank", "shard": unused})
        for account in ("card", "shop"):
            self.ask(201, "POST", BANK + "/accounts", {"id": account, "asset": "USD/2"})
        self.ask(201, "POST", BANK + "/transfers", {"id": "first", "debit_account": "card", "credit_account": "shop", "amount": "5"})
        page = self.ask(200, "GET", BANK + "/events?start=oldest")
        self.assertEqual((len(page["data"]), page["has_more"]), (1, False))
        until(lambda: f"shard {unused}: cannot write" in self.cluster.ledgerctl("archive", "status").stdout, 30, "the new shard tried to upload")
        self.assertEqual([path for path in self.objects.rglob("*") if path.is_file()], [])

    def test_a_feed_that_is_up_to_date_needs_no_archive(self):
        self.begin()
        cursor = self.ask(200, "GET", MAIN + "/events?start=newest")["next_cursor"]
        self.archive_all()
        cursor = self.ask(200, "GET", f"{MAIN}/events?cursor={cursor}")["next_cursor"]
        self.take_store_away()
        self.pay("dc1", "new")
        self.assertEqual(len(self.ask(200, "GET", f"{MAIN}/events?cursor={cursor}&wait=10")["data"]), 1)

    def test_a_new_calendar_recounts_spending_from_archived_lines(self):
        self.begin(spread=False)
        zones = ("Europe/London", "Europe/Berlin") if 6 <= NOW.hour < 18 else ("Asia/Tokyo", "Asia/Shanghai")
        self.ask(201, "POST", "/v1/ledgers", {"id": "bank", "time_zone": zones[0]})
        self.ask(201, "POST", BANK + "/accounts", {"id": "card", "asset": "USD/2", "spending": {"day": "100"}})
        self.ask(201, "POST", BANK + "/accounts", {"id": "shop", "asset": "USD/2"})

        def spend(wanted, transfer, amount, query=""):
            body = {"id": transfer, "debit_account": "card", "credit_account": "shop", "amount": amount}
            return self.ask(wanted, "POST", f"{BANK}/transfers{query}", body)
        spend(201, "first", "40")
        spend(201, "second", "30")
        self.archive_all()
        self.take_store_away()
        self.ask(200, "PATCH", BANK, {"time_zone": zones[1]})
        for query in ("", "?dry_run=true"):
            problem = spend(503, "the-rest", "30", query)
            self.assertEqual(problem["code"], "archive_unavailable", query)
            self.assertIn(str(self.objects), problem["detail"])
        self.objects.with_name("away").rename(self.objects)
        self.assertEqual(self.ask(200, "GET", BANK + "/accounts/card", name="dc2")["spent"]["day"], "70")
        spend(422, "too-much", "31")
        spend(201, "the-rest", "30")
        self.settle()
        self.cluster.ledgerctl("audit", "run")

    def test_a_first_limit_and_a_recount_leave_archived_advices_out(self):
        self.begin(spread=False)
        zones = ("Europe/London", "Europe/Berlin") if 6 <= NOW.hour < 18 else ("Asia/Tokyo", "Asia/Shanghai")
        self.ask(201, "POST", "/v1/ledgers", {"id": "bank", "time_zone": zones[0]})
        for account in ("card", "shop"):
            self.ask(201, "POST", BANK + "/accounts", {"id": account, "asset": "USD/2"})
        payment = {"debit_account": "card", "credit_account": "shop", "amount": "40"}
        self.ask(200, "POST", BANK + "/transfers/batch", {"transfers": [payment, *[payment | {"advice": True}] * 70]})
        self.archive_all()
        self.ask(200, "PATCH", BANK + "/accounts/card", {"spending": {"day": "100"}})
        self.ask(201, "POST", BANK + "/transfers", payment)
        self.ask(200, "PATCH", BANK, {"time_zone": zones[1]})
        self.ask(422, "POST", BANK + "/transfers", payment | {"amount": "21"})
        self.ask(201, "POST", BANK + "/transfers", payment | {"amount": "20"})
        self.settle()
        self.cluster.ledgerctl("audit", "run")

    def test_a_payment_that_waits_for_the_expiry_of_an_archived_order_names_the_archive(self):
        self.begin(spread=False)
        self.cluster.ledgerctl("cluster", "set", "timers.paused=on", "--at-once")
        self.ask(201, "POST", "/v1/ledgers", {"id": "bank"})
        self.ask(201, "POST", BANK + "/accounts", {"id": "card", "asset": "USD/2", "spending": {"day": "100"}})
        self.ask(201, "POST", BANK + "/accounts", {"id": "shop", "asset": "USD/2"})
        payment = {"debit_account": "card", "credit_account": "shop", "amount": "50"}
        self.ask(201, "POST", BANK + "/transactions", {"pending": True, "timeout_seconds": 2, "transfers": [payment] * 2})
        time.sleep(2)
        self.archive_all()
        self.take_store_away()
        self.cluster.ledgerctl("cluster", "set", "timers.paused=", "--at-once")
        until(lambda: not self.cluster.metric("dc1", "paxledger_timers_paused"), 10, "timers run again")
        self.assertEqual(self.ask(503, "POST", BANK + "/transfers", payment | {"id": "late"})["code"], "archive_unavailable")
        self.objects.with_name("away").rename(self.objects)
        until(lambda: self.ask(200, "GET", BANK + "/accounts/card")["spent"]["day"] == "0", 30, "the order expires")
        self.ask(201, "POST", BANK + "/transfers", payment | {"id": "late"})

    def test_a_node_that_was_away_and_a_new_disk_catch_up(self):
        self.begin()
        self.archive_all()
        self.cluster.kill("dc3")
        self.pay("dc1", "missed")
        until(lambda: self.cluster.metric("dc1", "paxledger_archive_overdue_seconds") == 0, 30, "the others go on")
        self.cluster.start("dc3")
        self.cluster.wait_ready()
        self.cluster.ledgerctl("archive", "wait", "--timeout", "90s")
        before = self.answers("dc1")
        self.cluster.kill("dc2")
        shutil.rmtree(self.cluster.data_dir("dc2"))
        self.cluster.start("dc2", entry="rejoin")
        self.cluster.wait_ready()
        self.cluster.ledgerctl("archive", "wait", "--timeout", "90s")
        self.settle()
        self.assert_same_answers(before)
        self.cluster.ledgerctl("audit", "run")

    def test_balances_that_are_damaged_on_all_nodes_are_rebuilt_from_the_archived_journal(self):
        self.begin()
        before = self.answers("dc1")
        self.archive_all()
        for name in self.cluster.names:
            self.cluster.kill(name)
        for name in self.cluster.names:
            # The stored progress can lag behind the pruned part of the journal. Here it always does.
            for what in ("checkpoints", "progress"):
                self.cluster.run("tamper", os.path.join(self.cluster.data_dir(name), "db"), "4", what, "all")
        self.cluster.start()
        self.cluster.wait_ready()
        self.assertEqual(self.cluster.metric("dc1", "paxledger_states_damaged_total"), 4)
        self.assert_same_answers(before)
        self.pay("dc2", "new")
        self.cluster.ledgerctl("archive", "wait", "--timeout", "90s")
        self.cluster.ledgerctl("audit", "run")

    def restore(self, backup, *flags, config=None):
        source = ["--identity", backup.key]
        new = self.enterContext(Cluster(names=("dc1",), restore=["--restore", backup.url, *source], extra_config=config))
        log = new.run("ledgerd", "restore", "--config", new.config_path("dc1"), "--from", backup.url, *source, *flags).stderr
        new.start()
        new.wait_ready()
        return new, log

    def test_restores_with_and_without_the_archive(self):
        self.begin()
        self.archive_all()
        before = self.answers("dc1")
        backup = Backup(self, self.cluster)
        backup.copy()
        self.cluster.run("ledgerctl", "backup", "verify", "--from", backup.url, "--identity", backup.key,
                         "--state", os.path.join(self.folder, "state"))
        (old_folder,) = self.objects.iterdir()

        self.cluster, log = self.restore(backup)
        self.assertIn("this node's configuration has no `archive`", log)
        self.assert_same_answers(before)

        self.cluster, log = self.restore(backup, config=self.config)
        self.assertIn("restoring from a snapshot", log)
        self.assert_same_answers(before)
        self.assertGreater(self.cluster.metric("dc1", "paxledger_archive_reads_total"), 0)
        self.cluster.ledgerctl("audit", "run")

        self.cluster, _ = self.restore(backup, "--full-replay", config=self.config)
        self.archive_all()
        shutil.rmtree(old_folder)
        self.restart()
        self.assert_same_answers(before)
        self.assertGreater(self.cluster.metric("dc1", "paxledger_archive_reads_total"), 0)

    def test_a_snapshot_keeps_what_the_nodes_would_keep(self):
        self.begin()
        self.archive_all()
        before = self.answers("dc1")
        backup = Backup(self, self.cluster)
        verify = ["ledgerctl", "backup", "verify", "--from", backup.url, "--identity", backup.key, "--state", os.path.join(self.folder, "state")]
        keep_local(self.cluster, 3600)
        self.cluster.ledgerctl("archive", "wait")  # long enough for the setting to reach the journal
        backup.copy()
        self.cluster.run(*verify)
        old = self.cluster
        self.cluster, log = self.restore(backup)
        self.assertIn("restoring from a snapshot", log)
        self.assert_same_answers(before)

        self.archive_all(old)
        backup.copy()
        old.run(*verify)
        (audit,) = pathlib.Path(self.folder, "state").glob("*/audit")
        shutil.rmtree(audit)
        self.assertIn(f"checkpoint is missing: delete {audit.parent}", old.run(*verify, check=False).stderr)

    @needs_release("7d732cd")
    def test_an_upgraded_cluster_keeps_its_proofs_and_period_reports(self):
        old = unpack(self, "7d732cd")
        cluster = self.cluster = self.enterContext(Cluster(ledgerd=os.path.join(old, "ledgerd"), spread=True, shards=4))
        cluster.start()
        cluster.wait_ready()
        self.book()
        self.bench(3000)
        self.pay("dc1", "dated", effective_date="2024-06-01")
        period = self.ask(201, "POST", MAIN + "/periods", {"through": "2024-12-31"})
        report = when_indexed(cluster, "dc1", MAIN + "/periods/2024-12-31/report")
        self.settle()
        proof = os.path.join(self.folder, "proof.json")
        pathlib.Path(proof).write_text(cluster.ledgerctl("audit", "proof", "get", "main", "pay-1", program=os.path.join(old, "ledgerctl")).stdout,
                                       encoding="utf-8")
        before = {path: answer for path, answer in self.answers("dc1").items() if "transfers?account" not in path}
        add_archive(cluster, archive_config(self.folder))
        cluster.releases = dict.fromkeys(cluster.names, "ledgerd")
        self.restart()
        until(lambda: cluster.ledgerctl("cluster", "upgrade", "finish", check=False).returncode == 0, 30, "the upgrade finishes")
        until(lambda: all(cluster.call(name, "GET", "/v1/cluster")[1]["level"] >= 12 for name in cluster.names), 30, "all nodes have the level")
        self.archive_all()
        self.restart()
        self.assert_same_answers(before)
        cluster.ledgerctl("audit", "proof", "recheck", proof, "--key", self.signing_keys())
        newer = self.save("newer.json", "audit", "proof", "get", "main", "pay-1", "--since", proof)
        cluster.run("ledgerctl", "proof", "verify", newer, "--key", self.signing_keys())
        self.assertEqual(when_indexed(cluster, "dc2", MAIN + "/periods/2024-12-31/report"), report)
        self.assertEqual(self.ask(200, "GET", MAIN + "/periods/2024-12-31")["report_sha256"], period["report_sha256"])
        self.assertGreater(cluster.metric("dc1", "paxledger_archive_reads_total"), 0)
        cluster.ledgerctl("audit", "run")


class InADistantStore(Archived):
    def serve_range(self, request):
        """While it counts, it holds all reads until no more arrive. Each release is one round trip."""
        if request.command != "GET" or "Range" not in request.headers or request.name not in self.store.objects:
            return None
        with self.gate:
            self.reads += 1
            read, trip = self.reads, self.trips
            while trip is not None and self.trips == trip:
                if not self.gate.wait(0.2) and read == self.reads:
                    self.trips += 1
                    self.gate.notify_all()
        first, last = map(int, request.headers["Range"].removeprefix("bytes=").split("-"))
        return 206, self.store.objects[request.name][first:last + 1]

    def test_a_statement_page_takes_at_most_ten_round_trips(self):
        self.gate, self.reads, self.trips, self.store = threading.Condition(), 0, None, self.enterContext(S3Store())
        self.store.server.socket.listen(256)
        self.store.intercept = self.serve_range
        os.environ.update(self.store.environment)
        self.cluster = self.enterContext(Cluster(("dc1",), 2, extra_config=archive_config(self.folder, self.store.url, delay_ms_for_tests=200)))
        self.cluster.start()
        self.cluster.wait_ready()
        self.cluster.ledgerctl("--accounts", "2000", "--warmup", "1ms", "--duration", "200s", "--batch", "500", "--connections", "1",
                               "--transfers", "150000", program="ledger-bench")
        before = self.ask(200, "GET", path := MAIN + "/accounts/bench:7/postings")["data"]
        self.cluster.ledgerctl("audit", "run")
        self.archive_all()
        self.restart()
        self.reads = self.trips = 0
        self.assertEqual(self.ask(200, "GET", path)["data"], before)
        self.assertTrue(self.reads > 50 and self.trips <= 10, (self.reads, self.trips))


@needs_minio
class InALockedBucket(Archived):
    def test_objects_are_written_once_and_a_silent_store_stops_no_payment(self):
        minio = self.enterContext(Minio(self.folder, "history"))
        minio.create_locked_bucket()
        os.environ.update(AWS_ACCESS_KEY_ID=ADMIN, AWS_SECRET_ACCESS_KEY=PASSWORD)
        self.begin(f"s3://history/ledger?endpoint={minio.endpoint}")
        before = self.answers("dc1")
        self.archive_all()
        self.restart()
        minio.process.send_signal(signal.SIGSTOP)
        problem = self.ask(503, "GET", MAIN + "/transfers/pay-1")
        self.assertEqual(problem["code"], "archive_unavailable")
        self.assertIn("did not respond", problem["detail"])
        self.assertIn("has been silent", self.ask(503, "GET", MAIN + "/transfers/pay-20")["detail"])
        self.pay("dc2", "new")
        self.assertEqual(self.cluster.stop("dc1")[0], 0)
        minio.process.send_signal(signal.SIGCONT)
        self.cluster.start("dc1")
        self.cluster.wait_ready()
        self.cluster.ledgerctl("archive", "wait", "--timeout", "90s")
        self.assertEqual(missing(before[PATHS[4]], self.ask(200, "GET", PATHS[4])), [])
        names = minio.versions()
        self.assertGreater(len(names), 0)
        self.assertEqual(len(names), len(set(names)))


if __name__ == "__main__":
    unittest.main()
