#!/usr/bin/env python3
"""`ledgerctl export run` and `export verify`, with real PostgreSQL, DuckDB and MinIO. The model test compares their rows for all features."""
import csv
import datetime
import hashlib
import io
import json
import os
import pathlib
import random
import re
import shutil
import subprocess
import time
import unittest
from unittest import mock

from cluster import ROOT, Cluster, by_size, program, until
import export_files
from backups import Backup
from clock_shim import ShimmedClocks
from minio_server import ADMIN, PASSWORD, Minio, needs_minio
from optional_programs import needs_program
from postgres_server import Postgres, postgres_program
from releases import needs_release, unpack

HUGE = 2**127 - 1  # 39 digits
TEXT = "=1+1;\t\"Zoë\" \\N\n\r\\. 🙂"
BALANCES = ("debits_posted", "credits_posted", "debits_pending", "credits_pending", "balance", "available")
ORIGINALS = "SELECT id, original_id, original_reference FROM originals ORDER BY id"
needs_duckdb = needs_program(export_files.DUCKDB, "DuckDB", "test")


def connection_flags(cluster):
    return ["--endpoints", ",".join(f"https://127.0.0.1:{cluster.https[name]}" for name in cluster.names), "--ca", cluster.ca,
            "--api-key-file", cluster.key_file]


class Case(unittest.TestCase):
    def start(self, **options):
        self.cluster = self.enterContext(Cluster(**options))
        self.cluster.start()
        self.cluster.wait_ready()
        self.folder = os.path.join(self.cluster.folder, "export")
        self.keys = pathlib.Path(self.cluster.folder, "keys.pem")
        self.keys.write_text("".join(path.read_text() for path in pathlib.Path(self.cluster.certificates).glob("*.signing.pem")))

    def post(self, path, body, ledger="main", method="POST"):
        status, answer = self.cluster.call(self.cluster.names[0], method, f"/v1/ledgers/{ledger}{path}".rstrip("/"), body)
        self.assertIn(status, (200, 201), answer)
        return answer

    def pay(self, transfer, amount, debit="bank", credit="alice", **fields):
        return self.post("/transfers", {"id": transfer, "debit_account": debit, "credit_account": credit, "amount": str(amount), **fields})

    def book(self):
        self.cluster.open_account("bank", normal_side="debit")
        for account in ("alice", "shop", "source", "whale"):
            self.cluster.open_account(account)
        for number in range(1, 6):
            self.pay(f"pay-{number}", number * 100)

    def export(self, url, *flags, **options):
        return self.cluster.ledgerctl("export", "run", "--once", "--to", url, *flags, **options)

    def follow(self, url, *flags):
        with open(os.path.join(self.cluster.folder, "exporters.log"), "ab") as log:
            process = subprocess.Popen([program("ledgerctl"), "export", "run", "--to", url, "--every", "100ms", *flags,
                                        *connection_flags(self.cluster)], stdout=log, stderr=log)
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        return process

    def verify(self, url, *flags):
        done = self.cluster.run("ledgerctl", "export", "verify", "--from", url, "--json", *flags, check=False)
        self.assertIn(done.returncode, (0, 5), done.stderr)
        report = json.loads(done.stdout)
        self.assertEqual(report["verdict"], "pass" if done.returncode == 0 else "fail")
        return report

    def walk(self, path):
        query = "limit=1000"
        while query:
            status, page = self.cluster.call(self.cluster.names[0], "GET", f"/v1/ledgers/main{path}?{query}")
            self.assertEqual(status, 200, page)
            yield from page["data"]
            query = page["has_more"] and f"limit=1000&cursor={page['next_cursor']}"

    def assert_balances(self, rows):
        expected = {account["id"]: [account["balances"][name] for name in BALANCES] for account in self.walk("/accounts")}
        self.assertEqual({row["account"]: [str(row[name]) for name in BALANCES] for row in rows}, expected)

    def assert_statement(self, account, rows):
        columns = ("transfer_id", "side", "amount", "debits_posted", "credits_posted", "balance")
        self.assertEqual([[str(row[name]) for name in columns] for row in rows],
                         [[line[name] for name in columns] for line in self.walk(f"/accounts/{account}/postings")])

    def assert_only_listed_files(self):
        present = {str(path) for path in pathlib.Path(self.folder).glob("*/day=*/*.ndjson.zst")}
        self.assertEqual(present, set(export_files.files(self.folder)))


class Values(Case):
    def setUp(self):
        self.start(shards=2, spread=True)
        self.book()
        self.pay("huge", HUGE, "source", "whale")
        self.pay("huge-2", 5, "source", "whale")  # a total can be larger than any amount
        self.pay("text", 7, reference=TEXT, code="@x", metadata={"note": TEXT + "\0\\u0000", "big": 2**100}, subject="7",
                 personal={"name": "Ann Example"})
        self.pay("hold", 90, "alice", "shop", pending=True, reference="cart")
        self.post("/transfers/hold/capture", {"id": "part-1", "amount": "20", "final": False})
        self.post("/transfers/hold/adjust", {"id": "more", "amount": "200"})
        self.post("/transfers/hold/capture", {"id": "part-2", "amount": "30", "final": False})
        self.post("/transfers/part-2/refund", {"id": "refund", "amount": "3"})
        self.originals = [{"id": one, "original_id": "hold", "original_reference": "cart"} for one in ("more", "part-1", "part-2", "refund")]
        self.post("/transactions", {"id": "order", "pending": True, "transfers": [
            {"debit_account": "bank", "credit_account": "shop", "amount": "50"},
            {"debit_account": "shop", "credit_account": "alice", "amount": "5"}]})
        self.post("/accounts/alice", {"frozen": "credits"}, method="PATCH")

    def test_postgresql_has_exact_amounts_and_text(self):
        with Postgres() as postgres:
            self.export(postgres.url)
            self.assert_balances(postgres.rows("SELECT * FROM balances"))
            (row,) = postgres.rows("SELECT reference, metadata, subject FROM transfers WHERE id = 'text'")
            self.assertEqual(row, {"reference": TEXT, "metadata": {"note": TEXT + "\ufffd\\u0000", "big": 2**100}, "subject": "7"})
            self.assertEqual(postgres.rows("SELECT id FROM transfers WHERE metadata::jsonb ? 'note'"), [{"id": "text"}])
            self.assertEqual(postgres.rows(ORIGINALS), self.originals)
            self.assertEqual(postgres.rows("SELECT frozen, version FROM accounts WHERE account = 'alice'"), [{"frozen": "credits", "version": 2}])
            self.assertEqual(postgres.rows("SELECT transfers, type FROM transactions WHERE id = 'order'"), [{"transfers": 2, "type": "hold"}])
            self.assertEqual(postgres.rows("SELECT balance FROM daily_balances WHERE account = 'whale'"), [{"balance": HUGE + 5}])
            documented = pathlib.Path(ROOT, "docs/reference/warehouse-schema.md").read_text(encoding="utf-8")
            for column in postgres.rows("SELECT table_name, column_name FROM information_schema.columns WHERE table_schema = 'paxledger'"):
                self.assertIn(f"`{column['table_name']}`", documented)
                self.assertIn(f"`{column['column_name']}`", documented)

    @needs_duckdb
    def test_the_duckdb_recipe_writes_exact_parquet(self):
        self.export(self.folder)
        shutil.copy(f"{self.folder}/manifests/000000000001.json", f"{self.folder}/manifests/000000000001 (1).json")
        guide = pathlib.Path(ROOT, "docs/guides/warehouse.md").read_text(encoding="utf-8")
        export_files.duckdb(self.folder, "\n".join(re.findall(r"COPY \w+ TO '\w+\.parquet'[^;]*;", guide)))
        self.assert_balances(export_files.duckdb(self.folder, "FROM 'balances.parquet'"))
        self.assert_statement("whale", export_files.duckdb(self.folder, "FROM 'statement_lines.parquet' WHERE account = 'whale'"))
        rows = export_files.duckdb(self.folder, "FROM 'transfers.parquet' WHERE id IN ('huge', 'text') ORDER BY id")
        self.assertEqual((rows[0]["amount"], rows[1]["reference"]), (str(HUGE), TEXT))
        self.assertEqual(rows[1]["metadata"], {"note": TEXT + "\0\\u0000", "big": 2**100})
        self.assertEqual(export_files.duckdb(self.folder, ORIGINALS), self.originals)
        for table in ("transfers", "statement_lines", "account_changes"):
            self.assertEqual(list(export_files.duckdb(self.folder, f"FROM '{table}.parquet'")[0]), list(export_files.rows(self.folder, table)[0]))
        self.assertEqual(self.verify(self.folder)["verdict"], "pass")
        self.assertNotIn("Ann Example", export_files.text_of(*export_files.files(self.folder)))

    def test_csv_and_ndjson_have_every_field_of_a_transfer(self):
        self.post("/transfers/pay-5/refund", {"id": "back", "amount": "1", "force": True})
        lines = self.cluster.ledgerctl("audit", "export", "--format", "ndjson").stdout.split("\n")[:-1]
        rows = {row["id"]: row for row in map(json.loads, lines)}
        self.assertEqual(sorted(rows), ["back", "huge", "huge-2", "part-1", "part-2", *(f"pay-{n}" for n in range(1, 6)), "refund", "text"])
        status, text = self.cluster.call("dc2", "GET", "/v1/ledgers/main/export?format=csv")
        self.assertEqual(status, 200)
        cells = {row["id"]: row for row in csv.DictReader(io.StringIO(text, newline=""))}
        for transfer, row in rows.items():
            self.assertEqual(row, self.cluster.call("dc1", "GET", f"/v1/ledgers/main/transfers/{transfer}")[1])
            row |= {f"original_{name}": row.get("original", {}).get(name) for name in ("code", "reference")}
            self.assertEqual({name for name, cell in cells[transfer].items() if cell}, {name for name, value in row.items() if value is not None})
        self.assertEqual((cells["text"]["code"], cells["text"]["reference"][:5], cells["huge"]["amount"]), ("'@x", "'=1+1", str(HUGE)))
        self.assertEqual(cells["refund"]["original_reference"], "cart")
        self.assertEqual(json.loads(cells["back"]["original"])["id"], "pay-5")


@needs_duckdb
class OrderViews(Case):
    def open_accounts(self):
        self.postgres = self.enterContext(Postgres())
        self.book()
        self.pay("voucher", 100_000, credit="source")
        self.pay("salary", 100_000)

    def order(self, name, legs=slice(2)):
        """The first source pays the whole fare, so alice has no leg yet."""
        fee = {"debit_account": "shop", "credit_account": "whale", "amount": "40", "code": "fee"}
        fare = {"sources": [{"account": "source", "max": "500"}, {"account": "alice"}], "credit_account": "shop", "amount": "400", "code": "fare"}
        self.post("/transactions", {"id": name, "pending": True, "reference": "trip", "metadata": {"n": name}, "transfers": [fee, fare][legs]})

    def act(self, target, action, name, **fields):
        self.post(f"/transactions/{target}/{action}", {"id": name, **fields})

    def refund_in_every_way(self):
        self.order("sale")
        self.act("sale", "capture", "waived", transfers={"sale~0": "0"})
        for payment in ("sale", "pay-5"):
            self.act(payment, "refund", f"{payment}-back", amount="100")
            self.act(f"{payment}-back", "refund", f"{payment}-won", amount="30")
            self.act(payment, "refund", f"{payment}-wire", amount="50", pending=True)
            self.act(f"{payment}-wire", "capture", f"{payment}-wired")
            self.act(f"{payment}-wire", "refund", f"{payment}-bounced", amount="5")

    def read(self, transaction):
        return self.cluster.call("dc1", "GET", f"/v1/ledgers/main/transactions/{transaction}")[1]

    def assert_rows(self, query, expected):
        for rows in (self.postgres.rows(query), export_files.duckdb(self.folder, query)):
            self.assertCountEqual([tuple(map(str, row.values())) for row in rows], [tuple(map(str, row)) for row in expected], query)

    def assert_views_agree_with_the_api(self):
        self.export(self.postgres.url)
        self.export(self.folder)
        self.assert_balances(self.postgres.rows("SELECT * FROM balances"))
        self.assert_balances(export_files.duckdb(self.folder, "FROM balances"))
        transactions = [self.read(name) for name in {row["transaction_id"] for row in export_files.rows(self.folder, "transfers")}]
        legs = [leg for one in transactions for leg in one["transfers"]]
        self.assert_rows("SELECT id, type FROM transactions", [(one["id"], one["type"]) for one in transactions])
        columns = ("id", "transaction_id", "debit_account", "amount", "remaining_amount")
        self.assert_rows(f"SELECT {', '.join(columns)} FROM open_holds", [[*map(leg.get, columns)] for leg in legs if leg["status"] == "pending"])
        self.assert_rows("SELECT id, original_id, original_reference, original_code, original_metadata FROM originals", [
            (leg["id"], *(leg["original"][name] or None for name in ("id", "reference", "code", "metadata"))) for leg in legs if "original" in leg])
        self.assert_rows("SELECT id, type, amount, code, reference FROM posted_transfers", [
            (leg["id"], leg["type"], leg["amount"], leg["code"] or original.get("latest_code") or original.get("code"),
             leg["reference"] or original.get("reference"))
            for leg in legs for original in [leg.get("original", {})] if leg["type"] in ("payment", "capture", "refund", "refund_reversal")])

    def assert_sums_of_the_guide(self, expected):
        guide = pathlib.Path(ROOT, "docs/guides/warehouse.md").read_text(encoding="utf-8")
        for_postgres, for_duckdb = re.findall(r"SELECT code, asset, sum[^;]*", guide)
        for rows in (self.postgres.rows(for_postgres), export_files.duckdb(self.folder, for_duckdb)):
            self.assertEqual({row["code"]: int(row["total"]) for row in rows if row["code"]}, expected)

    def test_legs_of_zero(self):
        self.start(names=("dc1",), shards=1)
        self.open_accounts()
        legs = [{"name": name, "debit_account": "alice", "credit_account": "shop", "amount": amount, "code": name}
                for name, amount in (("fare", "400"), ("tip", "0"))]
        self.post("/transactions", {"id": "ride", "pending": True, "transfers": legs})
        self.act("ride", "adjust", "tipped", transfers={"tip": "90"})
        self.act("ride", "capture", "part", transfers={"fare": "100", "tip": "60"}, final=False)
        self.act("ride", "refund", "back", transfers={"tip": "10"}, others="none")
        self.export(self.postgres.url)
        self.export(self.folder)
        self.assert_balances(self.postgres.rows("SELECT * FROM balances"))
        self.assert_balances(export_files.duckdb(self.folder, "FROM balances"))
        self.assert_rows("SELECT id, remaining_amount FROM open_holds WHERE transaction_id = 'ride'", [("ride", 300), ("ride~1", 30)])
        self.assert_rows("SELECT id FROM posted_transfers WHERE original_id = 'ride~1'", [("part~1",), ("back",)])
        self.assert_sums_of_the_guide({"fare": 100, "tip": 50})

    def test_every_reader_counts_a_line_under_the_code_of_what_it_follows(self):
        self.start(names=("dc1",), shards=1)
        self.open_accounts()
        self.pay("sale", 10000, "alice", "shop", code="sale")
        self.act("sale", "refund", "dispute", amount="4000", code="chargeback")
        self.act("dispute", "refund", "won")
        self.act("sale", "refund", "wire", amount="700", code="goodwill", pending=True)
        self.act("wire", "capture", "wired")
        self.act("wire", "refund", "bounced", amount="200")
        totals = {"sale": 10000, "chargeback": 0, "goodwill": -500}
        shown = self.cluster.call("dc1", "GET", "/v1/ledgers/main/accounts/shop/totals")[1]
        self.assertEqual({row["code"]: int(row["net"]) for row in shown["data"]}, totals)
        self.assert_views_agree_with_the_api()
        self.assert_sums_of_the_guide(totals)
        statement = self.cluster.ledgerctl("account", "statement", "shop").stdout
        self.assertEqual((statement.count("chargeback"), statement.count("goodwill")), (2, 2), statement)

    def open_other_ledger(self):
        self.post("", {"id": "other", "placement": "together"}, ledger="")
        for account in ("rider", "driver"):
            self.post("/accounts", {"id": account, "asset": "USD/2", "limit": "none"}, ledger="other")
        return {"debit_ledger": "other", "debit_account": "rider", "credit_ledger": "other", "credit_account": "driver"}

    def test_the_platform_pays_the_refund_of_a_leg_in_another_ledger(self):
        self.start(names=("dc1",), shards=2)
        self.open_accounts()
        abroad = self.open_other_ledger()
        self.post("/chart", {"classes": [{"match": "source", "type": "expense", "pays_refunds": True}]}, method="PUT")
        legs = [{**abroad, "name": name, "amount": amount, "code": name} for name, amount in (("fare", "400"), ("tip", "0"))]
        self.post("/transactions", {"id": "ride", "pending": True, "reference": "trip", "metadata": {"n": "1"}, "transfers": legs})
        self.act("ride", "capture", "done", transfers={"fare": "400", "tip": "80"}, over_capture=True)
        paid_by = {"fare": "source", "tip": "source"}
        self.act("ride", "refund", "back", amount="120", paid_by=paid_by, code="goodwill")
        self.act("back", "refund", "undone", amount="60")
        self.act("ride", "refund", "wire", amount="12", paid_by=paid_by, pending=True)
        self.act("wire", "capture", "wired")
        self.export(self.postgres.url)
        self.export(self.folder)
        originals = [(leg["id"], *(leg["original"][name] or None for name in ("id", "reference", "code", "metadata")))
                     for name in ("back", "undone", "wire", "wired") for leg in self.read(name)["transfers"]]
        self.assert_rows("SELECT id, original_id, original_reference, original_code, original_metadata FROM originals", originals)
        self.assert_rows("SELECT original_code, name, sum(net_amount::bigint) AS total FROM posted_transfers WHERE original_reference = 'trip' "
                         "GROUP BY 1, 2", [("fare", "fare", -60), ("tip", "tip", -12)])
        self.assertEqual(self.verify(self.folder)["verdict"], "pass")

    def test_a_leg_of_zero_is_held_although_the_first_leg_is_in_another_ledger(self):
        self.start(names=("dc1",), shards=1)
        self.open_accounts()
        fare, here = self.open_other_ledger() | {"amount": "400"}, {"debit_account": "alice", "credit_account": "shop"}
        for name, fees in (("with-fee", [here | {"amount": "5"}]), ("alone", [])):
            self.post("/transactions", {"id": name, "pending": True, "transfers": [fare, *fees, here | {"name": "tip", "amount": "0"}]})
            for amount in ("70", "90"):
                self.act(name, "adjust", f"{name}-{amount}", transfers={"tip": amount})
        self.export(self.postgres.url)
        self.export(self.folder)
        self.assert_rows("SELECT transaction_id, remaining_amount FROM open_holds", [("with-fee", 5), ("with-fee", 90), ("alone", 90)])
        self.assert_balances(self.postgres.rows("SELECT * FROM balances"))
        self.assert_balances(export_files.duckdb(self.folder, "FROM balances"))

    def test_posted_transfers_gains_a_column_under_a_view_of_a_user(self):
        self.start(names=("dc1",), shards=1)
        self.open_accounts()
        self.export(self.postgres.url)
        definition = self.postgres.rows("SELECT pg_get_viewdef('posted_transfers') AS text")[0]["text"]
        columns = list(self.postgres.rows("SELECT * FROM posted_transfers")[0])
        self.assertEqual(columns[-2:], ["business_date", "name"])
        self.postgres.run(f"DROP VIEW posted_transfers; CREATE VIEW posted_transfers AS SELECT {', '.join(columns[:-1])} "
                          f"FROM ({definition.rstrip(';')}) earlier; CREATE VIEW mine AS SELECT * FROM posted_transfers")
        self.export(self.postgres.url)
        self.assertEqual(list(self.postgres.rows("SELECT * FROM posted_transfers")[0]), columns)
        self.assertEqual(list(self.postgres.rows("SELECT * FROM mine")[0]), columns[:-1])

    def test_standby_and_reopened_legs(self):
        self.start(names=("dc1",), shards=1)
        self.open_accounts()
        self.refund_in_every_way()
        self.assert_views_agree_with_the_api()
        self.assert_sums_of_the_guide({"fare": 285})
        steps = [("adjust", {"amount": "2000"}), ("adjust", {"amount": "1"}), ("adjust", {"amount": "100"}),
                 ("capture", {"amount": "50", "final": False}), ("adjust", {"amount": "900"}), ("adjust", {"timeout_seconds": 9000}),
                 ("capture", {"amount": "600", "final": False}), ("refund", {"amount": "65", "code": "goodwill"}), ("void", {})]
        for name, legs in (("with-fee", slice(2)), ("alone", slice(1, 2))):
            for count in range(1, len(steps) + 1):
                self.order(f"{name}-{count}", legs)
                for number, (action, fields) in enumerate(steps[:count]):
                    self.act(f"{name}-{count}", action, f"{name}-{count}.{number}", **fields)
        self.order("tipped")
        self.act("tipped", "capture", "tip", amount="3000", over_capture=True)
        self.order("used-up")
        self.act("used-up", "capture", "fee-first", transfers={"used-up~0": "40"}, others="none", final=False)
        self.act("used-up", "adjust", "fee-again", amount="4000")
        self.cluster.open_account("all-held")
        self.pay("in", 70_000, credit="all-held")
        self.pay("out", 70_000, "all-held", pending=True)
        self.assert_views_agree_with_the_api()
        self.assertEqual(self.verify(self.folder)["verdict"], "pass")
        for view in ("posted_transfers", "transactions", "open_holds"):
            query = f"SELECT * FROM {view} LIMIT 1"
            self.assertEqual(list(self.postgres.rows(query)[0]), list(export_files.duckdb(self.folder, query)[0]))

    @needs_release("2db4a0e")
    def test_an_export_of_the_previous_release_gets_the_new_views(self):
        old = unpack(self, "2db4a0e")
        self.start(names=("dc1",), shards=1, ledgerd=os.path.join(old, "ledgerd"))
        self.open_accounts()
        postgres = self.postgres
        self.refund_in_every_way()
        self.order("open")
        for url in (postgres.url, self.folder):
            self.export(url, program=os.path.join(old, "ledgerctl"))
        self.assert_rows("SELECT id, type FROM transfers WHERE id IN ('sale-wired', 'sale-won')", [("sale-wired", "capture"), ("sale-won", "refund")])
        for view in ("accounts", "balances", "daily_balances", "open_holds", "originals", "transactions"):
            postgres.run(f"CREATE VIEW public.my_{view} AS SELECT * FROM {view}")
        postgres.run("CREATE ROLE writer LOGIN; GRANT USAGE ON SCHEMA paxledger TO writer; GRANT ALL ON ALL TABLES IN SCHEMA paxledger TO writer")
        as_writer = postgres.url + "?user=writer"

        self.assertIn("once as their owner", self.export(as_writer, check=False).stderr)
        postgres.run("CREATE VIEW posted_transfers AS SELECT sequence FROM transfers")
        self.assertIn('"posted_transfers" already exists', self.export(postgres.url, check=False).stderr)
        postgres.run("ALTER VIEW posted_transfers RENAME TO mine")
        session = self.enterContext(subprocess.Popen([postgres_program("psql"), "-q", postgres.url], stdin=subprocess.PIPE, text=True))
        print("BEGIN; LOCK TABLE paxledger.balances IN ACCESS SHARE MODE;", file=session.stdin, flush=True)
        until(lambda: postgres.rows("SELECT pid FROM pg_locks WHERE relation = 'balances'::regclass"), 60, "a query uses the view")
        exporter = self.follow(postgres.url)
        until(lambda: "has locked a table" in pathlib.Path(self.cluster.folder, "exporters.log").read_text(), 60, "the lock is reported")
        session.communicate("COMMIT;")
        until(lambda: postgres.rows("SELECT 1 FROM pg_views WHERE viewname = 'posted_transfers'"), 60, "the views are updated")
        exporter.kill()
        self.pay("by-the-old-exporter", 1)
        self.export(postgres.url, program=os.path.join(old, "ledgerctl"))

        self.cluster.stop("dc1")
        self.cluster.releases["dc1"] = "ledgerd"
        self.cluster.start()
        self.cluster.wait_ready()
        self.cluster.ledgerctl("cluster", "upgrade", "finish")
        self.act("open", "adjust", "raised", amount="2000")
        self.export(as_writer)
        self.assert_views_agree_with_the_api()
        self.assert_sums_of_the_guide({"fare": 285})
        self.assert_balances(postgres.rows("SELECT * FROM public.my_balances"))
        self.assertEqual(postgres.run("SET ROLE writer; SELECT type FROM transactions WHERE id = 'waived'"), "capture\n")


class Verification(Case):
    def rewrite(self, copy, table, change, manifests_too):
        """Changes the rows of the table's first file. With `manifests_too`, as a forger would: all counts and hashes fit afterwards."""
        path = pathlib.Path(export_files.files(copy, table)[0])
        rows = change([json.loads(line) for line in export_files.text_of(path).splitlines()])
        text = "".join(json.dumps(row) + "\n" for row in rows)
        path.write_bytes(subprocess.run(["zstd", "-c"], input=text.encode(), capture_output=True, check=True).stdout)
        previous = None
        for manifest in export_files.manifests(copy) if manifests_too else []:
            for file in manifest["files"]:
                if path.match(file["name"]):
                    file |= {"rows": len(rows), "sha256": hashlib.sha256(path.read_bytes()).hexdigest()}
                    manifest["counts"][table] = len(rows)
            written = json.dumps(manifest | {"previous_sha256": previous}).encode()
            pathlib.Path(copy, f"manifests/{manifest['window_number']:012}.json").write_bytes(written)
            previous = hashlib.sha256(written).hexdigest()

    def test_verify_notices_what_is_removed_or_changed(self):
        self.start(shards=1)
        self.book()
        self.post("", {"id": "other"}, ledger="")
        for account in "ab":
            self.post("/accounts", {"id": account, "asset": "EUR/2"}, ledger="other")
        self.post("/transfers", {"id": "foreign", "debit_account": "a", "credit_account": "b", "amount": "1"}, ledger="other")
        for number in range(3):
            self.pay(f"later-{number}", 1)
            self.export(self.folder)
        report = self.verify(self.folder, "--key", self.keys)
        self.assertEqual((report["transfers"], report["proven_transfers"], report["sums"]),
                         (8, 8, [{"asset": "USD/2", "debits": "1503", "credits": "1503"}]))
        self.assertGreaterEqual(report["other_transfers"], 1)
        self.assertNotIn("foreign", export_files.text_of(*export_files.files(self.folder)))

        def changed(**fields):
            return lambda rows: [rows[0] | fields, *rows[1:]]

        damages = [
            ("sequence number 2 is missing", lambda copy: self.rewrite(copy, "transfers", lambda rows: rows[:1] + rows[2:], False)),
            ("rows, and its manifest says", lambda copy: self.rewrite(copy, "statement_lines", lambda rows: rows[:-1], False)),
            ("SHA-256", lambda copy: self.rewrite(copy, "transfers", changed(reference="edited"), False)),
            ("no row that opens it", lambda copy: self.rewrite(copy, "account_changes", lambda rows: rows[1:], True)),
            ("leaves of shard 0", lambda copy: self.rewrite(copy, "transfers", lambda rows: rows[:-1], True)),
            ("not those in its tree head", lambda copy: self.rewrite(copy, "transfers", changed(amount="1"), True)),
            ("running balance", lambda copy: self.rewrite(copy, "statement_lines", changed(balance="1"), True)),
            ("do not match the posted transfers", lambda copy: self.rewrite(copy, "statement_lines", changed(counterpart="shop"), True)),
            (".ndjson.zst is missing", lambda copy: os.remove(export_files.files(copy)[-1])),
            ("not a complete Zstandard file", lambda copy: os.truncate(export_files.files(copy)[0], 30)),
            ("000000000002.json is missing", lambda copy: os.remove(f"{copy}/manifests/000000000002.json")),
            ("does not follow", lambda copy: pathlib.Path(copy, "manifests/000000000001.json").write_text(
                json.dumps(export_files.manifests(copy)[0], indent=1))),
        ]
        for number, (finding, damage) in enumerate(damages):
            with self.subTest(finding):
                copy = shutil.copytree(self.folder, f"{self.folder}-{number}")
                damage(copy)
                self.assertIn(finding, self.verify(copy).get("finding", ""))
        with Cluster() as stranger:
            self.assertIn("does not match the key", self.verify(self.folder, "--key", f"{stranger.certificates}/dc1.signing.pem")["finding"])
        mixed = self.export(self.folder, "--ledger", "other", check=False)
        self.assertEqual(mixed.returncode, 1)
        self.assertIn("has an export of the ledger main", mixed.stderr)

    def test_verify_counts_the_credits_that_it_cannot_prove(self):
        self.start(shards=2)
        self.book()
        self.post("", {"id": "other", "shard": 1 - self.cluster.call("dc1", "GET", "/v1/ledgers/main")[1]["shard"]}, ledger="")
        self.post("/accounts", {"id": "a", "asset": "USD/2"}, ledger="other")
        self.post("/transfers", {"id": "in", "debit_account": "a", "credit_ledger": "main", "credit_account": "shop", "amount": "1"}, ledger="other")
        self.pay("hold", 90, "alice", "shop", pending=True)
        self.export(self.folder)
        report = self.verify(self.folder)
        self.assertEqual((report["transfers"], report["proven_transfers"], report["unproven_transfers"]), (7, 5, 1))

    def test_an_empty_ledger_has_an_export(self):
        self.start(names=("dc1",), shards=1)
        for _ in range(2):
            self.export(self.folder)
        report = self.verify(self.folder)
        self.assertEqual((report["ledger"], report["windows"], report["transfers"]), ("main", 1, 0))
        if export_files.DUCKDB:
            self.assertEqual(export_files.duckdb(self.folder, "SELECT count(*) AS n FROM balances"), [{"n": 0}])
        self.book()
        self.export(self.folder)
        self.assertEqual(self.verify(self.folder).get("transfers"), 5)

    def test_a_window_ends_at_midnight(self):
        today = datetime.datetime.now(datetime.timezone.utc)
        ahead = int((today.replace(hour=23, minute=59, second=52) - today).total_seconds())
        self.cluster = self.enterContext(Cluster(names=("dc1",), shards=2, spread=True))
        ShimmedClocks(self.cluster).set(ahead)
        self.cluster.start()
        self.cluster.wait_ready()
        self.folder = os.path.join(self.cluster.folder, "export")
        self.book()
        numbers = iter(range(10_000))
        until(lambda: self.pay(f"late-{next(numbers)}", 1)["committed_at"][11:13] == "00", 60, "the day has ended")
        self.export(self.folder)
        paths = export_files.files(self.folder, "transfers")
        self.assertEqual(len(paths), 2)
        for path in paths:
            self.assertEqual({f"day={json.loads(line)['committed_at'][:10]}" for line in export_files.text_of(path).splitlines()},
                             {pathlib.Path(path).parent.name})
        self.assertEqual(self.verify(self.folder)["verdict"], "pass")


class Failures(Case):
    def payments(self):
        return sum(self.cluster.metric(name, "paxledger_transactions_total") for name in self.cluster.names)

    def check_while_everything_is_killed(self, transfers, spread):
        self.start(shards=4, spread=spread)
        postgres = self.enterContext(Postgres())
        self.book()
        self.pay("hold", 90, "alice", "shop", pending=True)
        size = ["--window-size", str(max(transfers // 50, 500))]
        urls = [self.folder, self.folder, postgres.url, postgres.url]  # two exporters for each destination
        exporters = [self.follow(url, *size) for url in urls]

        def start_half(*flags):
            half = subprocess.Popen([program("ledger-bench"), "--accounts", "200", "--warmup", "1ms", "--duration", "3000s", "--batch", "200",
                                     "--connections", "4", "--ids", "arbitrary", "--transfers", str(transfers // 2), *flags,
                                     *connection_flags(self.cluster)], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
            self.addCleanup(half.kill)
            return half
        load = start_half()
        seeded, lost, kills = random.Random(43), None, 0
        while load.poll() is None or lost is None:
            time.sleep(seeded.uniform(0.1, 0.6) * max(1, transfers // 200_000))
            victim = seeded.randrange(len(urls))
            self.assertIsNone(exporters[victim].poll(), pathlib.Path(self.cluster.folder, "exporters.log").read_text())
            exporters[victim].kill()
            exporters[victim] = self.follow(urls[victim], *size)
            kills += 1
            exported = export_files.manifests(self.folder)
            if lost is None and load.poll() is not None and exported and exported[-1]["position"]["transfers"] > transfers // 5:
                self.assertEqual(load.returncode, 0, load.communicate()[0])
                idle = self.payments()
                load = start_half("--opened")
                until(lambda idle=idle: self.payments() > idle, 60, "the second half of the load has begun")
                # The exporters read from the first endpoint.
                lost = self.cluster.names[0]
                self.cluster.kill(lost)
                postgres.crash()
                postgres.start()
        self.assertEqual(load.returncode, 0, load.communicate()[0])
        for exporter in exporters:
            exporter.kill()
            exporter.wait()
        self.cluster.names = [*self.cluster.names[1:], lost]
        self.pay("last", 1)
        for url in (self.folder, postgres.url):
            self.export(url, timeout=3000)

        report = self.verify(self.folder, "--key", self.keys)
        self.assertEqual(report["verdict"], "pass", report)
        self.assertGreater(report["transfers"], transfers)
        self.assertEqual(postgres.rows("SELECT count(*) FROM transfers"), [{"count": report["transfers"]}])
        self.assert_balances(postgres.rows("SELECT * FROM balances"))
        self.assert_balances(export_files.duckdb(self.folder, "FROM balances"))
        for (account,) in map(dict.values, postgres.rows("SELECT account FROM balances ORDER BY debits_posted DESC LIMIT 4")):
            query = f"SELECT * FROM statement_lines WHERE account = '{account}' ORDER BY sequence"
            self.assert_statement(account, postgres.rows(query))
            self.assert_statement(account, export_files.duckdb(self.folder, query))
        for manifest in export_files.manifests(self.folder):
            self.assertEqual([one["debits"] for one in manifest["sums"]], [one["credits"] for one in manifest["sums"]], "half a transfer")
        print(f"{report['transfers']} transfers in {report['windows']} windows; {kills} exporters were killed")

    @needs_duckdb
    def test_exporters_a_data_centre_and_the_database_are_killed(self):
        self.check_while_everything_is_killed(int(os.environ.get("PAXLEDGER_EXPORT_TRANSFERS", by_size(60_000, 1_000_000))), spread=True)

    def test_mistakes_are_named(self):
        self.start(names=("dc1",), shards=1)
        postgres = self.enterContext(Postgres())
        self.export(self.folder)
        postgres.run("CREATE DATABASE latin ENCODING LATIN1 TEMPLATE template0")
        postgres.run("CREATE SCHEMA taken; CREATE TABLE taken.transfers (); CREATE ROLE stranger LOGIN")
        for cause, flags in [
            ("encoding LATIN1", ["run", "--once", "--to", postgres.url.rsplit("/", 1)[0] + "/latin"]),
            ("another with --schema", ["run", "--once", "--to", postgres.url, "--schema", "taken"]),
            ("USAGE privilege", ["run", "--once", "--to", postgres.url + "?user=stranger", "--schema", "taken"]),
            ("must be a folder", ["run", "--once", "--to", "host=127.0.0.1 password=hunter2"]),
            ("must be a folder", ["run", "--once", "--to", "postgresql:/me:hunter2@127.0.0.1/db"]),
            ("parent does not exist", ["run", "--once", "--to", f"{self.folder}/a/b"]),
            ("no ledger named nope", ["run", "--once", "--to", self.folder, "--ledger", "nope"]),
            ("does not exist", ["verify", "--from", f"{self.folder}-typo"]),
            ("ledger main, not of shop", ["verify", "--from", self.folder, "--ledger", "shop"]),
        ]:
            with self.subTest(cause):
                done = self.cluster.ledgerctl("export", *flags, check=False)
                self.assertIn(done.returncode, (1, 2))
                self.assertIn(cause, done.stderr)
                self.assertNotIn("hunter2", done.stderr)

    def test_a_locked_table_is_reported_and_does_not_prevent_a_stop(self):
        self.start(names=("dc1",), shards=1)
        postgres = self.enterContext(Postgres())
        self.export(postgres.url)
        session = self.enterContext(subprocess.Popen([postgres_program("psql"), "-q", postgres.url], stdin=subprocess.PIPE, text=True))
        print("BEGIN; LOCK TABLE paxledger.transfers IN SHARE MODE;", file=session.stdin, flush=True)
        until(lambda: postgres.rows("SELECT pid FROM pg_locks WHERE mode = 'ShareLock'"), 60, "the table is locked")
        self.book()
        exporter = self.follow(postgres.url)
        until(lambda: "has locked a table" in pathlib.Path(self.cluster.folder, "exporters.log").read_text(), 60, "the lock is reported")
        until(lambda: postgres.rows("SELECT pid FROM pg_locks WHERE NOT granted"), 60, "it waits again")
        exporter.terminate()
        self.assertEqual(exporter.wait(60), 0)
        session.communicate("COMMIT;")
        self.export(postgres.url)
        self.assert_balances(postgres.rows("SELECT * FROM balances"))

    def test_repeated_requests_do_not_hold_up_the_export(self):
        self.start(shards=4, spread=True)
        self.book()
        batch = {"transfers": [{"id": f"again-{n}", "debit_account": "bank", "credit_account": "shop", "amount": "1"} for n in range(50)]}
        for name in self.cluster.names:
            self.assertEqual(self.cluster.call(name, "POST", "/v1/ledgers/main/transfers/batch", batch)[0], 200)
        self.pay("last", 1)
        self.export(self.folder, timeout=60)
        self.assertEqual(self.verify(self.folder)["transfers"], 56)
        for shard in export_files.manifests(self.folder)[-1]["position"]["shards"]:
            self.assertEqual(shard["resume"], shard["through"] + 1)

    def test_files_of_a_killed_exporter_are_removed(self):
        self.start(shards=1)
        self.book()
        self.export(self.folder)
        os.remove(f"{self.folder}/manifests/000000000001.json")
        self.pay("more", 1)
        self.export(self.folder)
        self.assert_only_listed_files()

    def test_windows_that_the_database_has_lost_are_written_again(self):
        self.start(shards=1)
        self.book()
        with Postgres() as postgres:
            self.export(postgres.url)
            self.follow(postgres.url)
            self.pay("newest", 1)

            def has_it():
                return postgres.rows("SELECT id FROM transfers WHERE id = 'newest'")
            until(has_it, 60, "it is exported")
            tables = ("transfers", "statement_lines", "export_windows")
            postgres.run("BEGIN;" + "".join(f"DELETE FROM {table} WHERE window_number > 1;" for table in tables) + "COMMIT")
            until(has_it, 60, "it is exported again")

    @needs_release("7d732cd")
    def test_data_of_an_earlier_release_is_exported(self):
        self.start(shards=4, spread=True, ledgerd=os.path.join(unpack(self, "7d732cd"), "ledgerd"))
        self.book()
        batch = [{"id": f"old-{n}", "debit_account": "bank", "credit_account": "shop", "amount": str(n + 1)} for n in range(200)]
        self.post("/transfers/batch", {"transfers": batch})
        self.pay("hold", 90, "alice", "shop", pending=True)
        self.post("/transfers/hold/post", {"id": "part", "amount": "20", "final": False})
        self.post("/transfers/pay-1/reverse", {"id": "back"})
        self.post("/accounts/alice", {"frozen": "credits"}, method="PATCH")
        for name in self.cluster.names:
            self.cluster.stop(name)
            self.cluster.releases[name] = "ledgerd"
        self.cluster.start()
        self.cluster.wait_ready()
        self.cluster.ledgerctl("cluster", "upgrade", "finish")
        self.post("/transfers/batch", {"transfers": [one | {"id": "new" + one["id"]} for one in batch]})
        with Postgres() as postgres:
            self.export(postgres.url)
            self.assert_balances(postgres.rows("SELECT * FROM balances"))
            self.assert_statement("shop", postgres.rows("SELECT * FROM statement_lines WHERE account = 'shop' ORDER BY sequence"))
        self.export(self.folder)
        self.assertEqual(self.verify(self.folder, "--key", self.keys).get("transfers"), 408)
        self.assertEqual(self.cluster.ledgerctl("audit", "export", "--format", "ndjson").stdout.count("\n"), 407)

    def test_a_restore_undoes_what_the_cluster_has_lost(self):
        self.start(shards=2, spread=True)
        postgres, backup = self.enterContext(Postgres()), Backup(self, self.cluster)
        self.book()
        for step in (lambda: None, lambda: self.pay("kept", 1), backup.copy, lambda: self.pay("lost-1", 7), lambda: self.pay("lost-2", 8)):
            step()
            for url in (self.folder, postgres.url):
                self.export(url)
        old = self.cluster
        self.cluster = backup.restored()
        self.pay("lost-1", 70)  # the id is free again
        for url in (self.folder, postgres.url):
            self.assertIn("are undone", self.export(url).stdout)
        self.assert_balances(postgres.rows("SELECT * FROM balances"))
        self.assertEqual(postgres.rows("SELECT id, amount FROM undone_transfers WHERE id LIKE 'lost%' ORDER BY id"),
                         [{"id": "lost-1", "amount": 7}, {"id": "lost-2", "amount": 8}])
        self.assert_statement("alice", [row for row in export_files.rows(self.folder, "statement_lines") if row["account"] == "alice"])
        self.assertEqual(self.verify(self.folder)["transfers"], 7)
        self.assert_only_listed_files()
        self.assertIn("lost-2", export_files.text_of(*pathlib.Path(self.folder).glob("undone/transfers/*/*")))
        if export_files.DUCKDB:
            shutil.copytree(f"{self.folder}/undone", self.folder, dirs_exist_ok=True)  # as in a locked bucket
            self.assert_balances(export_files.duckdb(self.folder, "FROM balances"))
        stale = old.ledgerctl("export", "run", "--once", "--to", self.folder, check=False)
        self.assertEqual(stale.returncode, 1)
        self.assertIn("from before that restore", stale.stderr)

    def test_a_running_exporter_notices_a_restore(self):
        self.start(shards=2, spread=True)
        backup = Backup(self, self.cluster)
        self.book()
        backup.copy()
        self.pay("lost", 7)
        exporter = self.follow(self.folder)

        def exported():
            return [row["id"] for row in export_files.rows(self.folder, "transfers")]
        until(lambda: "lost" in exported(), 60, "it is exported")
        old = self.cluster
        for name in old.names:
            old.kill(name)
        self.cluster = backup.restored()
        self.pay("new", 9)
        # The new cluster takes over the addresses, and the operator replaces the CA file.
        for name in self.cluster.names:
            self.cluster.stop(name)
            self.cluster.https[name] = old.https[name]
            self.cluster.write_config(name)
        shutil.copy(self.cluster.ca, old.ca)
        self.cluster.start()
        until(lambda: "are undone" in pathlib.Path(old.folder, "exporters.log").read_text(), 120, "the restore is noticed")
        until(lambda: "new" in exported(), 60, "the export goes on")
        exporter.terminate()
        self.assertEqual(exporter.wait(), 0)
        self.assertEqual(sorted(exported()), ["new", *(f"pay-{n}" for n in range(1, 6))])
        self.assertEqual(self.verify(self.folder)["verdict"], "pass")

    @needs_minio
    def test_two_exporters_share_a_locked_bucket(self):
        self.start(shards=2, spread=True)
        minio = self.enterContext(Minio(self.cluster.folder, "warehouse"))
        minio.create_locked_bucket()
        self.enterContext(mock.patch.dict(os.environ, AWS_ACCESS_KEY_ID=ADMIN, AWS_SECRET_ACCESS_KEY=PASSWORD))
        url = f"s3://warehouse/main?endpoint={minio.endpoint}"
        self.book()
        paid = iter(range(100_000))
        log = pathlib.Path(self.cluster.folder, "exporters.log")
        # An exporter that keeps losing says so only once, so each round has new ones.
        for _ in range(3):
            log.write_text("")
            exporters = [self.follow(url), self.follow(url)]
            until(lambda: self.pay(f"more-{next(paid)}", 1) and "another process" in log.read_text(), 120, "one has lost a window")
            for exporter in exporters:
                exporter.kill()
                exporter.wait()
        self.export(url)
        self.assertEqual(self.verify(url, "--key", self.keys).get("transfers"), 5 + next(paid))
        names = minio.versions("main/manifests/")
        self.assertEqual(len(names), len(set(names)))


if __name__ == "__main__":
    unittest.main()
