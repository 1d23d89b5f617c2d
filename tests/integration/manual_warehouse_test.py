#!/usr/bin/env python3
"""Runs the commands and queries of docs/guides/warehouse.md that need PostgreSQL or DuckDB. manual_test.py runs its `sh` blocks.

usage: manual_warehouse_test.py [Class.test...], as unittest
"""
import os
import pathlib
import re
import subprocess
import textwrap
import unittest

from cluster import BIN, KEY, ROOT, Cluster
from export_files import DUCKDB
from optional_programs import needs_program
from postgres_server import Postgres
from servers import section


def blocks(heading, language):
    found = re.findall(rf"^( *)```{language}\n(.*?)^\1```$", section("guides/warehouse.md", heading), re.S | re.M)
    return [textwrap.dedent(block) for _, block in found]


class WarehouseGuide(unittest.TestCase):
    def setUp(self):
        self.cluster = self.enterContext(Cluster(names=("dc1",), shards=1))
        self.cluster.start()
        self.cluster.wait_ready()
        for account in ("buyer", "seller:7"):
            self.cluster.open_account(account)
        sale = {"id": "sale", "debit_account": "buyer", "credit_account": "seller:7", "amount": "900", "code": "goods", "reference": "cart-7"}
        for path, body in (("", sale), ("/sale/refund", {"id": "return", "amount": "200", "reference": "parcel-1"})):
            self.assertEqual(self.cluster.call("dc1", "POST", "/v1/ledgers/main/transfers" + path, body)[0], 201)

    def bash(self, commands, given=""):
        programs = os.pathsep.join([os.path.abspath(BIN), *([os.path.dirname(DUCKDB)] if DUCKDB else []), os.environ["PATH"]])
        settings = {"PATH": programs, "PAXLEDGER_ENDPOINTS": f"https://127.0.0.1:{self.cluster.https['dc1']}", "PAXLEDGER_CA": self.cluster.ca,
                    "PAXLEDGER_API_KEY": KEY}
        done = subprocess.run(["bash", "-ec", commands], input=given, cwd=self.cluster.folder, env=os.environ | settings, capture_output=True,
                              encoding="utf-8", timeout=120, check=False)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout

    def test_postgresql(self):
        postgres = self.enterContext(Postgres())
        (command,) = blocks("Export to PostgreSQL", "bash")
        self.bash(re.sub(r"postgresql://\S+", f"{postgres.url} --once", command))
        postgres.run("CREATE ROLE analysts")
        totals, order, grants = (postgres.run(sql, schema="public") for sql in blocks("Export to PostgreSQL", "sql"))
        self.assertEqual(totals, "seller:7|700|700\ngoods|USD/2|700\n")
        self.assertEqual(sorted(order.split()), ["return|refund|200", "sale|payment|900"])
        self.assertEqual(grants + postgres.run("SET ROLE analysts; SELECT count(*) FROM posted_transfers"), "2\n")

    @needs_program(DUCKDB, "DuckDB", "test")
    def test_duckdb(self):
        heading = "Query the files with DuckDB, and write Parquet"
        self.bash(f"ln -s {ROOT}/ops && mkdir var && ledgerctl export run --to var/warehouse --once")
        (command,), (queries,) = blocks(heading, "bash"), blocks(heading, "sql")
        self.assertRegex(self.bash(command, given=queries), r"goods\W+USD/2\W+700\b")
        self.assertEqual(len(list(pathlib.Path(self.cluster.folder, "var/warehouse").glob("*.parquet"))), queries.count("COPY"))


if __name__ == "__main__":
    unittest.main()
