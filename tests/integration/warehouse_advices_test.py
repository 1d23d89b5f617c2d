#!/usr/bin/env python3
"""What the warehouse and the usage show of advices, late captures, authors and backdated history."""
import json
import os
import unittest

from cluster import until
import export_files
from postgres_server import Postgres
from tenant_histories import digest_of
from warehouse_test import HUGE, Case, needs_duckdb

CHECKER = "checker-secret-of-forty-characters-or-so"


@needs_duckdb
class Advices(Case):
    def setUp(self):
        self.start(names=("dc1",), shards=2, spread=True)
        self.book()
        self.postgres = self.enterContext(Postgres())

    def get(self, path):
        def read():
            status, body = self.cluster.call("dc1", "GET", "/v1/ledgers/main" + path)
            self.assertIn(status, (200, 503), body)
            return status == 200 and body
        return until(read, 60, path)

    def exported(self, query):
        """The rows in PostgreSQL, and those in files."""
        for url in (self.postgres.url, self.folder):
            self.export(url)
        return self.postgres.rows(query), export_files.duckdb(self.folder, query)

    def test_a_late_capture_is_posted_and_its_hold_stays_ended(self):
        for name in ("voided", "captured", "open"):
            self.pay(name, 90, "alice", "shop", pending=True, code="card")
        self.pay("expired", 90, "alice", "shop", pending=True, code="card", timeout_seconds=1)
        self.post("/transactions", {"id": "order", "pending": True, "transfers": [
            {"debit_account": "alice", "credit_account": "shop", "amount": "50", "code": "card"},
            {"debit_account": "shop", "credit_account": "whale", "amount": "10", "code": "card"}]})
        self.post("/transactions/order/void", {"id": "order-end"})
        self.post("/transfers/voided/void", {"id": "void"})
        self.post("/transfers/captured/capture", {"id": "first", "amount": "40"})
        until(lambda: self.get("/transfers/expired")["status"] == "expired", 30, "the hold expires")
        for name in ("voided", "captured", "open", "expired"):
            self.post(f"/transfers/{name}/capture", {"id": "late-" + name, "amount": "20", "advice": True, "final": False})
        self.post("/transfers/expired/capture", {"id": "later", "amount": "70", "advice": True})
        self.post("/transactions/order/capture", {"id": "late-order", "amount": "25", "advice": True})
        for rows in self.exported("SELECT * FROM balances"):
            self.assert_balances(rows)
        for rows in self.exported("SELECT id, remaining_amount FROM open_holds"):
            self.assertEqual([(row["id"], int(row["remaining_amount"])) for row in rows], [("open", 70)])
        for rows in self.exported("SELECT original_id, amount FROM posted_transfers WHERE type = 'capture' AND code = 'card'"):
            sums = {row["original_id"]: sum(int(one["amount"]) for one in rows if one["original_id"] == row["original_id"]) for row in rows}
            self.assertEqual(sums, {name: int(self.get("/transfers/" + name)["posted_amount"])
                                    for name in ("voided", "captured", "open", "expired", "order~0", "order~1")})
        self.assertEqual(self.verify(self.folder)["verdict"], "pass")
        usage = self.cluster.ledgerctl("usage", "--from", "2020-01-01", "--until", "2999-12-31", "--json",
                                       "--state", os.path.join(self.cluster.folder, "usage"))
        booked = list(export_files.rows(self.folder, "transfers"))
        self.assertEqual([sum(day[name] for day in json.loads(usage.stdout)["data"]) for name in ("transactions", "legs")],
                         [len({row["transaction_id"] for row in booked}), len(booked)])

    def test_options_name_advices_authors_and_approvers_of_the_own_ledger(self):
        self.cluster.call("dc1", "POST", "/v1/access/keys", {"name": "checker", "scopes": ["*"], "sha256": digest_of(CHECKER)})
        self.post("", {"id": "other"}, ledger="")
        self.post("/accounts", {"id": "bank", "asset": self.get("/accounts/bank")["asset"]}, ledger="other")
        self.post("/transfers", {"id": "foreign", "debit_account": "bank", "credit_account": "alice", "credit_ledger": "main", "amount": "1",
                                 "advice": True}, ledger="other")
        self.pay("fee", 1, advice=True)
        self.post("/approval-rules", {"amounts": {self.get("/accounts/bank")["asset"]: "50"}}, method="PUT")
        body = {"id": "large", "debit_account": "bank", "credit_account": "alice", "amount": "60", "force": True}
        approval = self.cluster.call("dc1", "POST", "/v1/ledgers/main/transfers", body)[1]["approval"]
        until(lambda: self.cluster.call("dc1", "POST", f"/v1/ledgers/main/approvals/{approval['id']}/approve", {"digest": approval["digest"]},
                                        headers={"Authorization": f"Bearer {CHECKER}"})[0] == 200, 10, "the checker approves")
        large = self.get("/transfers/large")
        self.assertEqual(large["approved_by"]["caller"], "checker")
        for rows in self.exported("SELECT id, options FROM transfers WHERE options IS NOT NULL"):
            self.assertEqual({row["id"]: row["options"] for row in rows},
                             {"foreign": {"force": True, "advice": True}, "fee": {"force": True, "advice": True, "author": large["author"]},
                              "large": {"force": True, "author": large["author"], "approved_by": large["approved_by"]}})

    def test_business_day_balances_equal_the_trial_balance_of_each_day(self):
        self.post("", {"time_zone": "Asia/Tokyo"}, method="PATCH")
        self.pay("second", 300, effective_date="2020-01-02")
        self.pay("first", 500, effective_date="2020-01-01")
        self.pay("at-night", 800, "alice", "bank", effective_at="2020-01-02T16:00:00Z")
        self.pay("huge", HUGE, "source", "whale", effective_date="2020-01-01")
        self.pay("held", 9, pending=True)
        query = "SELECT * FROM business_day_balances"
        for rows in self.exported(query):
            self.assertEqual(sorted((row["business_date"], int(row["debits"]), int(row["credits"])) for row in rows if row["account"] == "alice")[:3],
                             [("2020-01-01", 0, 500), ("2020-01-02", 0, 300), ("2020-01-03", 800, 0)])
            self.assertEqual(len(rows), 10)
            for row in rows:
                (expected,) = [one for one in self.get("/trial-balance/accounts?on=" + row["business_date"])["data"]
                               if one["account"] == row["account"]]
                for name in ("debits_posted", "credits_posted", "balance"):
                    self.assertEqual(str(row[name]), expected[name], row)

    def test_an_existing_schema_gets_the_view_with_the_grants_of_its_tables(self):
        self.export(self.postgres.url)
        self.postgres.run("DROP VIEW business_day_balances; CREATE ROLE analysts; GRANT USAGE ON SCHEMA paxledger TO analysts;"
                          "GRANT SELECT ON transfers TO analysts")
        self.export(self.postgres.url)
        self.assertEqual(self.postgres.run("SET ROLE analysts; SELECT sum(credits) FROM business_day_balances"), "1500\n")
        self.postgres.run("DROP VIEW business_day_balances; CREATE VIEW business_day_balances AS SELECT 1 AS mine")
        self.export(self.postgres.url)
        self.assertEqual(self.postgres.rows("SELECT * FROM business_day_balances"), [{"mine": 1}])


if __name__ == "__main__":
    unittest.main()
