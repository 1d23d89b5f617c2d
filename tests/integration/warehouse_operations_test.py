#!/usr/bin/env python3
"""The warehouse export with PgBouncer, a standby, changed tables, business days, gzip and daily files."""
import datetime
import gzip
import hashlib
import json
import os
import pathlib
import random
import re
import shutil
import subprocess
import unittest

from cluster import ROOT, Cluster, until
import export_files
from backups import Backup
from clock_shim import ShimmedClocks
from postgres_server import Postgres, postgres_program
from proxy_servers import pgbouncer
from releases import needs_release, unpack
from warehouse_test import Case, needs_duckdb


class Databases(Case):
    def setUp(self):
        self.start(names=("dc1",), shards=2)
        self.book()
        self.postgres = self.enterContext(Postgres())

    def ids(self, schema="paxledger", postgres=None):
        return {row["id"] for row in (postgres or self.postgres).rows("SELECT id FROM transfers", schema)}

    def test_pgbouncer_keeps_ledgers_and_other_clients_apart(self):
        port, _ = self.enterContext(pgbouncer(self.postgres))
        pool = f"postgresql://postgres@127.0.0.1:{port}/postgres"
        for ledger in ("one", "two"):
            self.post("", {"id": ledger}, ledger="")
            self.post("/accounts/batch", {"accounts": [{"id": account, "asset": "EUR/2"} for account in "ab"]}, ledger=ledger)
            self.export(pool, "--ledger", ledger, "--schema", ledger)
            self.follow(pool, "--ledger", ledger, "--schema", ledger)
        for name in (f"{ledger}-{number}" for number in range(3) for ledger in ("one", "two")):
            self.post("/transfers", {"id": name, "debit_account": "a", "credit_account": "b", "amount": "1"}, ledger=name[:3])
            until(lambda name=name: name in self.ids("one") | self.ids("two"), 60, f"{name} is exported")
        self.assertEqual((self.ids("one"), self.ids("two")), ({"one-0", "one-1", "one-2"}, {"two-0", "two-1", "two-2"}))
        shown = subprocess.check_output([postgres_program("psql"), "-XAt", pool, "-c", "SHOW search_path", "-c", "SHOW lock_timeout"], text=True)
        self.assertEqual(shown, '"$user", public\n0\n')

    def test_the_export_follows_the_primary(self):
        self.export(self.postgres.url)
        standby = self.enterContext(Postgres(primary=self.postgres))
        self.follow(f"postgresql://postgres@127.0.0.1:{standby.port},127.0.0.1:{self.postgres.port}/postgres")
        self.pay("before", 1)
        until(lambda: "before" in self.ids(), 60, "the primary is found")
        self.postgres.crash()
        self.pay("after", 1)
        standby.run("SELECT pg_promote()")
        until(lambda: "after" in self.ids(postgres=standby), 60, "the new primary is found")
        self.assert_balances(standby.rows("SELECT * FROM balances"))

    def test_missing_columns_are_added_and_others_are_left(self):
        self.export(self.postgres.url)
        guide = pathlib.Path(ROOT, "docs/guides/warehouse.md").read_text(encoding="utf-8")
        self.postgres.run("CREATE ROLE analysts;" + "".join(re.findall(r"(?:GRANT|ALTER DEFAULT) [^;]*;", guide)))
        self.postgres.run("ALTER TABLE transfers DROP COLUMN concerns CASCADE, ADD COLUMN loaded boolean DEFAULT true")
        self.pay("correction", 1, concerns="2020-01-05")
        self.export(self.postgres.url)
        query = "SET ROLE analysts; SELECT concerns, loaded FROM transfers JOIN posted_transfers USING (id) WHERE id = 'correction'"
        self.assertEqual(self.postgres.run(query), "2020-01-05|t\n")

    def test_a_rejected_row_loses_only_its_text(self):
        self.export(self.postgres.url)
        self.postgres.run("CREATE INDEX ON transfers ((metadata->>'note')); CREATE INDEX ON account_changes (((metadata->>'n')::int));"
                          "ALTER TABLE transfers ADD CHECK (reference <> 'x'), ADD CONSTRAINT small CHECK (amount < 1000)")
        long = {"note": random.Random(1).randbytes(1900).hex(), "text": "a\t\\N\n"}
        for number in range(9):
            self.pay(f"later-{number}", 1, metadata=long if number in (0, 5) else {"note": "short"}, reference="x" if number in (5, 8) else "y")
        self.post("/accounts/shop", {"metadata": {"n": "seven"}}, method="PATCH")
        self.assertIn("the row main/later-5 of transfers is stored without", self.export(self.postgres.url).stderr)
        self.assert_balances(self.postgres.rows("SELECT * FROM balances"))
        rejected = {(row["row_key"], row["column_name"]): row["value"] for row in self.postgres.rows("SELECT * FROM rejected_rows")}
        self.assertEqual(set(rejected), {("main/later-0", "metadata"), ("main/later-5", "metadata"), ("main/later-5", "reference"),
                                         ("main/later-8", "reference"), ("shop/2", "metadata")})
        self.assertEqual(json.loads(rejected["main/later-0", "metadata"]), long)
        self.assertEqual(self.postgres.run("SELECT count(metadata), count(reference) FROM transfers"), "7|7\n")

        self.pay("large", 5000)
        stopped = self.export(self.postgres.url, check=False)
        self.assertEqual((stopped.returncode, "the row main/large of transfers is rejected" in stopped.stderr), (1, True), stopped.stderr)
        self.postgres.run("ALTER TABLE transfers DROP CONSTRAINT small")
        self.export(self.postgres.url)
        self.assert_balances(self.postgres.rows("SELECT * FROM balances"))

    def days_of_the_api(self):
        def read():
            status, page = self.cluster.call("dc1", "GET", "/v1/ledgers/main/accounts/alice/postings?from_date=1900-01-01&limit=1000")
            self.assertIn(status, (200, 503), page)
            return status == 200 and {line["transfer_id"]: line["date"] for line in page["data"]}
        return until(read, 60, "the index by day is built")

    @needs_duckdb
    @needs_release("2db4a0e")
    def test_business_days_follow_the_calendar(self):
        # Around two changes of daylight saving time, and the day that Samoa left out.
        times = [datetime.datetime.fromisoformat(day) + datetime.timedelta(hours=hours)
                 for day in ("2025-03-08", "2025-11-01", "2011-12-29") for hours in range(72)]
        self.post("/transfers/batch", {"transfers": [
            {"debit_account": "bank", "credit_account": "alice", "amount": "1", "effective_at": f"{at.isoformat()}Z"} for at in times]})
        self.pay("dated", 1, effective_date="2025-03-31")
        self.post("", {"time_zone": "America/New_York", "day_ends": "17:00"}, method="PATCH")
        old = os.path.join(unpack(self, "2db4a0e"), "ledgerctl")
        for url in (self.postgres.url, self.folder):
            self.export(url, program=old)
        query = "SELECT id, business_date FROM posted_transfers"
        for zone in ("America/New_York", "Pacific/Apia", "Asia/Kolkata", "UTC"):
            if zone == "Asia/Kolkata":
                self.cluster.ledgerctl("period", "close", "2025-06-30")
            if zone != "America/New_York":
                self.post("", {"time_zone": zone}, method="PATCH")
            for url in (self.postgres.url, self.folder):
                self.export(url)
            for rows in (self.postgres.rows(query), export_files.duckdb(self.folder, query)):
                self.assertEqual({row["id"]: row["business_date"] for row in rows}, self.days_of_the_api(), zone)
        self.assertEqual(self.verify(self.folder)["windows"], 5)
        self.cluster.run(old, "export", "verify", "--from", self.folder)


@needs_duckdb
class DailyFiles(Case):
    def setUp(self):
        self.cluster = self.enterContext(Cluster(names=("dc1",), shards=2))
        self.folder, self.clocks, self.numbers = os.path.join(self.cluster.folder, "export"), ShimmedClocks(self.cluster), iter(range(1000))
        self.begin_day(-3)
        self.book()

    def begin_day(self, days_ahead):
        """At noon, so that the real midnight does not matter."""
        now = datetime.datetime.now(datetime.timezone.utc)
        if self.cluster.processes:
            self.cluster.stop("dc1")
        else:
            self.noon = now.replace(hour=12)
        self.clocks.set(int((self.noon + datetime.timedelta(days=days_ahead) - now).total_seconds()))
        self.cluster.start()
        self.cluster.wait_ready()

    def write_windows(self, *flags, **options):
        for _ in range(3):
            self.pay(f"n{next(self.numbers)}", 7)
            self.assertEqual(self.export(self.folder, *flags, **options).stderr, "")

    def assert_complete(self, days, folder=None):
        report = self.verify(folder or self.folder)
        self.assertEqual(report.get("days"), days, report)
        self.assert_statement("alice", export_files.duckdb(folder or self.folder, "FROM statement_lines WHERE account = 'alice' ORDER BY sequence"))
        self.assert_balances(export_files.duckdb(folder or self.folder, "FROM balances"))

    def copy(self):
        return pathlib.Path(shutil.copytree(self.folder, f"{self.folder}-{next(self.numbers)}"))

    @needs_release("2db4a0e")
    def test_past_days_are_merged_and_verified(self):
        self.write_windows(program=os.path.join(unpack(self, "2db4a0e"), "ledgerctl"))
        self.assert_complete(days=0)
        self.begin_day(1)
        self.write_windows("--compression", "gzip")
        self.begin_day(2)
        self.write_windows()
        self.assert_complete(days=2)
        read = export_files.duckdb(self.folder, "SELECT name FROM export_files WHERE \"table\" = 'transfers' ORDER BY name")
        self.assertEqual([(row["name"].split("/")[0], row["name"].split(".")[-1]) for row in read],
                         [("daily", "gz"), ("daily", "zst"), *[("transfers", "zst")] * 3])

        forged = self.copy()
        path, index = forged / read[0]["name"], forged / "days/000000000001.json"
        before = path.read_bytes()
        path.write_bytes(gzip.compress(gzip.decompress(before).replace(b'"amount":"7"', b'"amount":"8"')))
        self.assertIn("SHA-256", self.verify(forged)["finding"])
        index.write_text(index.read_text().replace(hashlib.sha256(before).hexdigest(), hashlib.sha256(path.read_bytes()).hexdigest()))
        self.assertIn("its transfers are not those of windows 1 to 3", self.verify(forged)["finding"])
        path.write_bytes(before[:-3])
        self.assertIn("not a complete gzip file", self.verify(forged)["finding"])
        index.unlink()
        self.assertIn("days/000000000001.json is missing", self.verify(forged)["finding"])
        self.assert_balances(export_files.duckdb(forged, "FROM balances"))
        shutil.rmtree(forged / "days")  # as the manual advises
        self.export(forged)
        self.assert_complete(2, forged)
        self.assertFalse(path.exists())

        pruned = self.copy()
        shutil.rmtree(pruned / "days")
        os.remove(export_files.files(pruned)[0])
        self.assertIn("goes on without further daily files", self.export(pruned).stderr)

    def test_a_restore_undoes_part_of_a_merged_day(self):
        backup, saved = Backup(self, self.cluster), pathlib.Path(self.cluster.folder, "saved")
        self.write_windows()
        backup.copy()
        self.write_windows()
        shutil.rmtree(f"{self.folder}/days")
        self.export(self.folder)  # The day is long over, so this merges all six windows.
        self.assert_complete(days=1)
        shutil.copytree(self.folder, saved)
        self.cluster = backup.restored()
        self.assertIn("windows 4 to 6 are undone", self.export(self.folder).stdout)
        self.assert_complete(days=1)
        self.assertEqual(export_files.text_of(*pathlib.Path(self.folder).glob("daily/transfers/*/*")).count("\n"), 8)
        shutil.copytree(saved, self.folder, dirs_exist_ok=True)  # as in a bucket that lets nothing be removed
        self.assert_complete(days=0)


if __name__ == "__main__":
    unittest.main()
