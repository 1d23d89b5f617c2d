#!/usr/bin/env python3
"""The books as other programs read them: hledger, ledger, beancount and xmllint accept what is exported, and find the balances that
the API tells. With payment data that nobody here wrote (of PAXLEDGER_DATA, tests/README.md); where that is absent, its tests are skipped."""
import csv
import io
import json
import os
import re
import subprocess
import time
import unittest
import xml.etree.ElementTree as ElementTree

import amlsim
from cluster import DATA, Cluster
from import_test import ORDERS, needs_data

SCHEMA = os.path.join(DATA, "xsd", "camt.053.001.08.xsd")
CAMT = "{urn:iso:std:iso:20022:tech:xsd:camt.053.001.08}"
TRANSFERS_OF_AMLSIM = 4000  # of 120,558, with their accounts: the whole takes minutes


def run(*command, cwd=None):
    done = subprocess.run(command, capture_output=True, text=True, timeout=600, check=False, cwd=cwd)
    if done.returncode != 0:
        raise AssertionError(f"{command} ended with {done.returncode}:\n{done.stdout[-2000:]}\n{done.stderr[-2000:]}")
    return done.stdout


def minor_units(text):
    """Of "-10.50 USD", or "0"."""
    number = text.split(" ")[0]
    return int(number.replace(".", ""))


def of_main(balances):
    """(account as exported, balance) of the ledger's own accounts, by their ids."""
    return {account.removeprefix("main:").replace("~", ""): minor_units(balance) for account, balance in balances
            if account.startswith("main:")}


class Exports(unittest.TestCase):
    def setUp(self):
        self.cluster = Cluster()
        self.addCleanup(self.cluster.__exit__)
        self.cluster.start()
        self.cluster.wait_ready()

    def path(self, name):
        return os.path.join(self.cluster.folder, name)

    def export(self, file_format, name, **parameters):
        """Into a file; returns its path."""
        flags = [word for key, value in parameters.items() for word in (f"--{key}", value)]
        begin = time.monotonic()
        text = self.cluster.ledgerctl("audit", "export", "--format", file_format, *flags).stdout
        with open(self.path(name), "w", encoding="utf-8") as file:
            file.write(text)
        print(f"{file_format}: {len(text) >> 10} KiB in {time.monotonic() - begin:.1f} s")
        return self.path(name)

    def api_balances(self, ledger="main"):
        """account -> debits less credits, in minor units, as the API tells."""
        found = {}
        connection = self.cluster.connect("dc2", timeout=30)
        cursor = ""
        while True:
            path = f"/v1/ledgers/{ledger}/accounts?limit=1000{cursor}"
            status, page = self.cluster.call("dc2", "GET", path, connection=connection)
            if status == 503:  # it may be asked again, and a busy machine needs it
                continue
            self.assertEqual(status, 200, page)
            for account in page["data"]:
                balances = account["balances"]
                found[account["id"]] = int(balances["debits_posted"]) - int(balances["credits_posted"])
            if not page["has_more"]:
                connection.close()
                return found
            cursor = f"&cursor={page['next_cursor']}"

    def hledger_balances(self, path):
        rows = csv.reader(io.StringIO(run("hledger", "-f", path, "balance", "--flat", "-E", "-N", "-O", "csv")))
        next(rows)
        return of_main(rows)

    def ledger_balances(self, path):
        lines = run("ledger", "--args-only", "-f", path, "balance", "--flat", "--no-total", "--empty",
                    "--format", "%(account)\t%(amount)\n").splitlines()
        return of_main(line.split("\t") for line in lines)

    def assert_books_are_read_by_all(self):
        """Whole ledger, from each program's own export."""
        expected = self.api_balances()
        hledger = self.export("hledger", "books.hledger")
        run("hledger", "-f", hledger, "check")
        self.assertEqual(self.hledger_balances(hledger), expected)
        # ledger leaves out accounts of which it knows no posting; the check of a balance is one.
        self.assertEqual(self.ledger_balances(self.export("ledger", "books.ledger")), expected)
        run("bean-check", "--no-cache", self.export("beancount", "books.beancount"))
        return hledger

    def assert_statement_adds_up(self, path):
        """Valid, and opening balance and entries make the closing balance; returns the number of entries."""
        run("xmllint", "--noout", "--schema", SCHEMA, path)
        statement = ElementTree.parse(path).getroot().find(f"{CAMT}BkToCstmrStmt/{CAMT}Stmt")

        def signed(element):
            amount = minor_units(element.find(f"{CAMT}Amt").text)
            return amount if element.find(f"{CAMT}CdtDbtInd").text == "CRDT" else -amount

        opening, closing = (signed(balance) for balance in statement.findall(f"{CAMT}Bal"))
        entries = [signed(entry) for entry in statement.findall(f"{CAMT}Ntry")]
        self.assertEqual(opening + sum(entries), closing)
        return len(entries)

    @needs_data
    def test_orders(self):
        self.cluster.ledgerctl(
            "import", ORDERS, "--delimiter", ";", "--id", "ord-{order_id}", "--debit", "acct:{account_id}",
            "--credit", "ext:{bank_to}:{account_to}", "--amount", "{amount}", "--asset", "CZK/2",
            "--open-accounts", "debits_must_not_exceed_credits", "--fund", "exact", "--funding-account", "world")
        hledger = self.assert_books_are_read_by_all()
        with open(hledger, encoding="utf-8") as file:
            self.assertEqual(len(re.findall(r"\(ord-\d+\)", file.read())), 6471)
        self.assertEqual(self.assert_statement_adds_up(self.export("camt.053", "world.xml", account="world")), 3758)

    @needs_data
    def test_amlsim(self):
        count = int(os.environ.get("PAXLEDGER_AMLSIM_ROWS", TRANSFERS_OF_AMLSIM))
        amlsim.import_first(count, self.cluster)
        self.assert_books_are_read_by_all()

    def post(self, path, body):
        status, answer = self.cluster.call("dc1", "POST", path, body)
        self.assertIn(status, (200, 201, 202), answer)
        return answer

    def pay(self, transfer, debit, credit, amount, ledger="main", **fields):
        self.post(f"/v1/ledgers/{ledger}/transfers",
                  {"id": transfer, "debit_account": debit, "credit_account": credit, "amount": amount, **fields})

    def test_whatever_accounts_assets_and_references_are_called(self):
        odd = ["a", "a:b", "a::b", "a:", ":", "A", "assert", "-x", "@home", "2026-01-01", "x" * 64]
        for account in odd + ["bank"]:
            self.cluster.open_account(account)
        for asset in ("USDT6/6", "X/0", "TRUE/1"):
            for side in ("in", "out"):
                self.cluster.open_account(f"{asset[0]}-{side}", asset=asset)
            self.pay(f"pay-{asset[0]}", f"{asset[0]}-in", f"{asset[0]}-out", "1234567")
        for number, account in enumerate(odd):
            self.pay(f"pay-{number}" + "y" * 50, "bank", account, str(1000 + number), code="rent; [2020-01-01] (x)",
                     reference=f"a, b: \"c\" \\ % = 5 \n<&> é{'z' * 200}")
        # A hold that is open is in nobody's books; across ledgers a transfer is in both.
        self.pay("hold-1", "bank", "a", "5", pending=True)
        self.post("/v1/ledgers", {"id": "other:eu"})
        self.post("/v1/ledgers/other:eu/accounts", {"id": "bank", "asset": "USD/2"})
        self.pay("out-1", "bank", "bank", "77", credit_ledger="other:eu")
        self.pay("back-1", "bank", "a", "7", ledger="other:eu", credit_ledger="main")
        self.assert_books_are_read_by_all()
        self.assertEqual(self.assert_statement_adds_up(self.export("camt.053", "a.xml", account="a")), 2)
        self.assertEqual(self.assert_statement_adds_up(self.export("camt.053", "x.xml", account="x" * 64)), 1)
        # From a moment on, the balances before it are brought forward.
        at = self.cluster.call("dc1", "GET", "/v1/ledgers/main/trial-balance")[1]["at"]
        self.pay("later", "bank", "A", "3")
        path = self.export("hledger", "later.hledger", **{"from": at})
        run("hledger", "-f", path, "check")
        self.assertEqual(self.hledger_balances(path), self.api_balances())
        with open(path, encoding="utf-8") as file:
            self.assertEqual(file.read().count("committed:"), 1)
        path = self.export("beancount", "bank.beancount", account="bank")
        run("bean-check", "--no-cache", path)

    def test_a_statement_of_the_bank_is_reconciled(self):
        self.cluster.open_account("bank", limit="none")
        self.cluster.open_account("alice")
        answer = self.post("/v1/ledgers/main/transfers/batch", {"transfers": [
            {"id": f"t-{number}", "debit_account": "alice", "credit_account": "bank", "amount": str(100 + number),
             "reference": f"inv-{number}"} for number in range(2500)]})
        self.assertEqual({item["status"] for item in answer["data"]}, {"posted"})
        today = time.strftime("%Y-%m-%d", time.gmtime())
        with open(self.path("bank.csv"), "w", encoding="utf-8") as file:
            file.write("booked;text;sum\n")
            for number in range(2500):
                if number != 7:  # missing there
                    cents = 100 + number + (number == 9)  # one differs
                    file.write(f"{today};inv-{number};{cents / 100:.2f}\n")
            file.write(f"{today};fee;-3.00\n")  # missing here
        command = ("audit", "reconcile", self.path("bank.csv"), "--account", "bank", "--delimiter", ";", "--reference",
                   "{text}", "--amount", "{sum}", "--date", "{booked}")
        done = self.cluster.ledgerctl(*command, check=False)
        self.assertEqual(done.returncode, 5, done.stderr)
        self.assertIn("2,498 matched, 1 differing, 1 missing from the ledger, 1 missing from the statement", done.stdout)
        result = json.loads(self.cluster.ledgerctl(*command, "--json", check=False).stdout)
        self.assertEqual(result["missing_there"][0]["transfer_id"], "t-7")
        self.assertEqual(result["missing_here"][0], {"line": 2501, "reference": "fee", "date": today, "side": "debit",
                                                     "amount": "300"})
        self.assertEqual(result["differing"][0]["there"]["amount"], "110")


if __name__ == "__main__":
    unittest.main()
