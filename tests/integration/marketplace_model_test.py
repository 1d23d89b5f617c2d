#!/usr/bin/env python3
"""The marketplace tutorial, `ledgerctl chart init marketplace` and the demo are one model."""
import argparse
import ast
import datetime
import json
import os
import re
import runpy
import unittest

from client_programs import CLIENTS, run
from cluster import ROOT, until
from marketplace_tutorial import PAGE, create_accounts
from sdks_test import blocks, settings, started

DAYS = [datetime.date(2025, 12, 18) + datetime.timedelta(days=n) for n in range(23)]  # three Mondays and a year end


def without_person(account):
    return re.sub(r"^(rider|driver):\w+:", r"\1:*:", account)


class Tutorial(unittest.TestCase):
    def test_every_language_prints_the_same(self):
        self.assertTrue(blocks(PAGE, "sh")[1])
        self.assertEqual([blocks(PAGE, language)[1] for language in ("python", "ts")], [blocks(PAGE, "sh")[1]] * 2)

    def test_its_code_calculates_nothing(self):
        nodes = list(ast.walk(ast.parse(blocks(PAGE, "python")[0])))
        self.assertEqual([ast.unparse(node) for node in nodes if isinstance(node, ast.BinOp | ast.AugAssign | ast.UnaryOp)], [])
        self.assertFalse({"sum", "min", "max", "round"} & {node.id for node in nodes if isinstance(node, ast.Name)})


class Model(unittest.TestCase):
    def read(self, ledger, path):
        def page():
            status, body = self.cluster.call("dc1", "GET", f"/v1/ledgers/{ledger}{path}")
            return status == 200 and body
        return until(page, 30, path)  # a report waits for its index

    def chart(self, ledger):
        chart = {name: value for name, value in self.read(ledger, "/chart").items() if name not in ("ledger", "version", "created_at")}
        return json.loads(json.dumps(chart).replace("EUR/2", "USD/2"))

    def accounts(self, ledger):
        return {(without_person(one["id"]), one["normal_side"], one["limit"]) for one in self.read(ledger, "/accounts?limit=1000")["data"]}

    def lines(self, ledger, account):
        return self.read(ledger, f"/accounts/{account}/postings?limit=1000")["data"]

    def legs_of_rides(self, ledger):
        lines = [line for account in ("clearing:rides", "driver:omar:payable") for line in self.lines(ledger, account)]
        return {(line["name"], without_person(line["counterpart"])) for line in lines if line["type"] == "capture" and "name" in line}

    def fill_demo(self):
        demo = runpy.run_path(os.path.join(ROOT, "ops/demo/marketplace"))
        api = demo["Api"](argparse.Namespace(url=settings(self.cluster)["PAXLEDGER_ENDPOINTS"], ca=self.cluster.ca, ledger="demo",
                                             api_key_file=self.cluster.key_file))
        self.addCleanup(api.connection.close)
        demo["fill"](api, DAYS)
        return self.read("demo", "/trial-balance/accounts?limit=1000")["data"]

    def test_the_tutorial_the_starter_chart_and_the_demo_agree(self):
        self.cluster = started(self, names=("dc1",))
        create_accounts(self.cluster.folder, settings(self.cluster))
        code, expected = blocks(PAGE, "python")
        printed = run(self.cluster.folder, "/usr/bin/python3", "-B", "-c", code, PYTHONPATH=f"{CLIENTS}/python/src", **settings(self.cluster))
        self.assertEqual(printed.splitlines(), expected)
        balances = self.fill_demo()

        self.assertEqual(self.chart("demo"), self.chart("market"))
        self.assertEqual(self.accounts("demo"), self.accounts("market"))
        self.assertEqual(self.legs_of_rides("demo"), self.legs_of_rides("market"))
        self.assertEqual({name for name, _ in self.legs_of_rides("market")}, {"fare", "tax", "booking", "commission", "driver", "tip"})
        for ledger in ("market", "demo"):
            (sheet,) = self.read(ledger, "/reports/balance-sheet")["data"]
            self.assertEqual((sheet["unclassified"], self.read(ledger, "/accounts/clearing:rides")["balances"]["balance"]), ("0", "0"))
        for one in self.chart("market")["classes"]:
            self.assertTrue(any(re.fullmatch(one["match"].replace("*", "[^:]+"), account) for account, *_ in self.accounts("market")), one)

        (year,) = self.read("demo", "/reports/income-statement?until_date=2025-12-31")["data"]
        self.assertEqual(self.read("demo", "/accounts/equity:retained")["balances"]["balance"], year["net_income"])
        self.assertNotEqual(year["net_income"], "0")
        booked = {one["id"].partition(":")[2] for driver in ("omar", "priya", "rosa", "sven", "tomas")
                  for one in self.read("demo", f"/transfers?account=driver:{driver}:payable&limit=1000")["data"] if "of_settlement" in one}
        self.assertEqual(booked, {"paid", "rejected", "returned"})
        self.assertEqual(self.fill_demo(), balances, "a second run adds nothing")


if __name__ == "__main__":
    unittest.main()
