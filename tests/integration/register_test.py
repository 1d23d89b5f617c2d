#!/usr/bin/env python3
"""What a daily reconciliation job is promised. tests/unit/audit/register_test.cc covers the order and the overlap of files."""
import decimal
import hashlib
import json
import pathlib
import unittest

from cluster import Cluster
from releases import needs_release, unpack

SHOP = "/v1/ledgers/shop"
IMPORT = ("--debit", "outside", "--credit", "bank", "--asset", "EUR/2")


def camt(entry_details):
    return ('<?xml version="1.0"?><Document><BkToCstmrStmt><Stmt><Ntry><Amt Ccy="EUR">9.00</Amt><CdtDbtInd>CRDT</CdtDbtInd><Sts>BOOK</Sts>'
            f"<BookgDt><Dt>2021-03-02</Dt></BookgDt><NtryDtls>{entry_details}</NtryDtls></Ntry></Stmt></BkToCstmrStmt></Document>")


def mt940(day, opening, amount):
    return f":20:1\n:25:7\n:60F:C2103{day:02}EUR{opening},\n:61:2103{day:02}C{amount},NTRFNONREF//bank-{day:04}\n" \
           f":62F:C2103{day:02}EUR{opening + amount},\n"


class Register(unittest.TestCase):
    def setUp(self):
        self.start("ledgerd")

    def start(self, ledgerd):
        key = {"name": "job", "sha256": hashlib.sha256(b"job").hexdigest(), "scopes": ["audit:run", "audit:read"], "ledgers": ["shop"]}
        self.cluster = self.enterContext(Cluster(shards=2, ledgerd=ledgerd, extra_config={"api_keys": [key]}))
        self.cluster.start()
        self.cluster.wait_ready()
        self.call("POST", "/v1/ledgers", {"id": "shop"})
        self.call("PATCH", SHOP, {"time_zone": "Asia/Tokyo", "search": {"reference": True}})
        for account in ("bank", "outside"):
            self.call("POST", SHOP + "/accounts", {"id": account, "asset": "EUR/2"})

    def call(self, method, path, body=None):
        status, answer = self.cluster.call("dc2", method, path, body, headers={"Prefer": "wait=30"})
        self.assertIn(status, (200, 201), answer)
        return answer

    def pay(self, name, cents, day, **fields):
        debit, credit = ("outside", "bank") if cents > 0 else ("bank", "outside")
        self.call("POST", SHOP + "/transfers", {"id": name, "debit_account": debit, "credit_account": credit, "amount": str(abs(cents)),
                                                "effective_date": f"2021-03-{day:02}", **fields})

    def file(self, text, name="file"):
        path = pathlib.Path(self.cluster.folder, name)
        path.write_text(text)
        return str(path)

    def ctl(self, *words, code=0):
        done = self.cluster.ledgerctl(*words, "--ledger", "shop", "--json", check=False)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        result = json.loads(done.stdout)
        if "proof" in result:
            *terms, total = (decimal.Decimal(value) for name, value in result["proof"].items() if name != "date")
            self.assertEqual(sum(terms), total)
        return result

    def reconcile(self, *lines, flags=(), code=0):
        text = "date,reference,amount,balance\n" + "".join(f"2021-03-{line}\n" for line in lines)
        return self.ctl("audit", "reconcile", self.file(text), "--account", "bank", *flags, code=code)

    def status(self, transfer):
        return self.call("GET", f"{SHOP}/transfers/{transfer}/reconciliation?account=bank")["status"]

    def test_a_payout_a_tolerance_and_a_cheque_in_transit(self):
        for name, cents in (("ride-1", 1000), ("ride-2", 2000), ("fee-1", -90)):
            self.pay(name, cents, 2, metadata={"payout": "po_771"})
        self.pay("invoice-1", 500, 3)
        self.pay("cheque-1", -700, 3)
        lines = ("03,po_771,29.10,29.10", "04,invoice-1,4.98,34.08")
        flags = ("--group-by", "payout", "--tolerance", "0.02", "--transit-days", "5")
        self.reconcile(*lines, flags=["--dry-run"], code=5)
        self.assertEqual((self.status("ride-1"), self.call("GET", SHOP + "/audit/reconciliations?account=bank")["data"]), ("not_compared", []))
        first = self.reconcile(*lines, flags=flags)
        self.assertEqual([first["proof"][term] for term in ("open_in_ledger", "tolerated", "ledger_balance")], ["-7.00", "0.02", "27.10"])
        self.assertEqual(first["matched"][0]["difference"], "-0.02")
        self.assertEqual([self.status(name) for name in ("fee-1", "cheque-1")], ["matched", "in_transit"])
        self.pay("invoice-2", 100, 9)
        overdue = self.reconcile("09,invoice-2,1.00,35.08", flags=flags, code=5)
        self.assertEqual([line["transfer_id"] for line in overdue["missing_there"]], ["cheque-1"])
        self.reconcile("20,cheque-1,-7.00,28.08", flags=flags)
        self.assertEqual([one["open_items"] for one in self.call("GET", SHOP + "/audit/reconciliations?account=bank")["data"]], [0, 1, 0])
        self.ctl("audit", "decide", first["id"], "reopen", "--transfers", "invoice-1", code=5)
        self.assertEqual(self.status("invoice-1"), "open")
        self.assertEqual(self.reconcile("20,cheque-1,-7.00,28.08", flags=flags, code=5)["proof"]["tolerated"], "0.00")

    def test_a_missing_statement_stays_open_and_a_wrong_one_can_be_withdrawn(self):
        for day in (2, 4, 5):
            self.pay(f"sale-{day}", 100, day)
        self.reconcile("02,sale-2,1.00,1.00")
        wrong = self.reconcile("02,of another account,3.00,803.00", code=5)
        self.ctl("audit", "decide", wrong["id"], "withdraw", "--why", "the wrong account")
        self.reconcile("04,sale-4,1.00,9.00", code=5)
        later = self.reconcile("05,sale-5,1.00,10.00", code=5)
        self.assertEqual((later["proof"]["missing_statements"], later["proof"]["unexplained"], later["missing_here"]), ("-7.00", "0.00", []))
        self.ctl("audit", "decide", later["id"], "explain", "--lines", "b1", "--why", "the bank has lost it")
        self.assertEqual(self.reconcile("05,sale-5,1.00,10.00")["proof"]["explained"], "-7.00")
        self.pay("sale-3", 700, 3)
        self.assertEqual(self.reconcile("03,sale-3,7.00,8.00")["proof"]["explained"], "0.00")

    def test_a_second_attempt_follows_its_options_and_the_current_calendar(self):
        self.pay("sale-1", 140, 3)
        self.call("POST", "/v1/ledgers/main/accounts", {"id": "payer", "asset": "EUR/2"})
        self.call("POST", "/v1/ledgers/main/transfers", {"id": "evening", "debit_account": "payer", "credit_account": "bank", "credit_ledger": "shop",
                                                         "amount": "700", "effective_at": "2021-03-03T17:30:00Z"})
        line, tolerant = "03,sale-1,1.00,1.00", ["--tolerance", "1"]
        self.reconcile(line, flags=tolerant)
        self.assertEqual(self.reconcile(line, code=5)["counts"]["differing"], 1)
        self.call("PATCH", SHOP, {"time_zone": "Europe/Paris"})
        proof = self.reconcile(line, flags=tolerant, code=5)["proof"]
        self.assertEqual([proof[term] for term in ("open_in_ledger", "unexplained", "ledger_balance")], ["7.00", "0.00", "8.40"])
        self.assertEqual(self.call("GET", SHOP + "/transfers/evening/reconciliation?account=bank&date=2021-03-03")["status"], "open")

    def test_an_ofx_balance_from_after_the_period_is_not_compared(self):
        self.pay("before", 100, 1)
        self.pay("after", 200, 25)
        text = "OFXHEADER:100\n\n<OFX><STMTRS><DTSTART>20210310<DTEND>20210315<LEDGERBAL><BALAMT>3.00<DTASOF>20210330</LEDGERBAL></STMTRS></OFX>"
        result = self.ctl("audit", "reconcile", self.file(text), "--account", "bank")
        self.assertNotIn("proof", result)
        self.assertIn("there is no proof", str(result))

    def test_rows_that_fit_in_both_orders_have_a_proof(self):
        self.pay("before", 100, 1)
        self.pay("sale-1", 500, 20)
        self.pay("refund-1", -500, 20)
        lines = ["20,sale-1,5.00,6.00", "20,refund-1,-5.00,1.00"]
        for order in (lines, lines[::-1]):
            self.assertEqual(self.reconcile(*order, flags=["--dry-run"])["proof"]["bank_balance"], "1.00")
        self.reconcile("20,sale-1,5.00,9.00", "20,refund-1,-5.00,4.00", code=5)

    def test_an_unknown_status_is_a_question_even_if_all_rows_have_it(self):
        path = self.file("date,reference,amount,status\n2021-03-02,a,1.00,parked\n2021-03-03,b,2.00,parked\n")
        done = self.cluster.ledgerctl("audit", "reconcile", path, "--account", "bank", "--ledger", "shop", check=False)
        self.assertIn("is not a known status", done.stdout + done.stderr)

    @needs_release("2db4a0e")
    def test_open_items_decisions_and_audit_state_outlive_an_upgrade_and_a_rollback(self):
        def restart(ledgerd):
            for name in self.cluster.names:
                self.cluster.stop(name)
                self.cluster.releases[name] = ledgerd
                self.cluster.start(name)
                self.cluster.wait_ready()
        old = unpack(self, "2db4a0e")
        self.start(f"{old}/ledgerd")
        for name, cents, day in (("sale-1", 900, 2), ("cheque-1", -200, 2), ("sale-2", 100, 9)):
            self.pay(name, cents, day)
        first = self.reconcile("02,sale-1,9.00,9.00", "02,fee-1,-1.00,8.00", "02,fee-2,-3.00,5.00", code=5)
        self.ctl("audit", "decide", first["id"], "explain", "--lines", "3", "--why", "a fee", code=5)
        audit = ("audit", "run", "--state", f"{self.cluster.folder}/audit-state")
        self.cluster.ledgerctl(*audit, program=f"{old}/ledgerctl")
        restart("ledgerd")
        self.assertEqual(self.ctl("audit", "decide", first["id"], code=5)["decided"][0]["why"], "a fee")
        second = self.reconcile("09,sale-2,1.00,6.00", code=5)
        self.assertEqual([second["proof"][term] for term in ("open_in_ledger", "open_at_bank", "explained", "unexplained")],
                         ["-2.00", "3.00", "1.00", "0.00"])
        self.assertIn("needs format level 13", self.cluster.ledgerctl(*audit).stdout)
        restart(f"{old}/ledgerd")
        third = self.reconcile("10,cheque-1,-2.00,4.00", code=5)
        self.assertEqual([line["reference"] for line in third["missing_here"] + third["missing_there"]], ["fee-2"])

    def test_a_key_of_one_ledger_reconciles_only_that_ledger(self):
        self.cluster.open_account("bank")
        other = self.cluster.ledgerctl("audit", "reconcile", self.file("date,amount\n2021-03-02,1\n"), "--account", "bank", "--json", check=False)
        self.cluster.key_file = self.file("job", "job.key")
        result = self.reconcile("02,fee,-1.00,-1.00", code=5)
        self.ctl("audit", "decide", result["id"], "explain", "--lines", "2", "--why", "to be refunded")
        path = SHOP + "/audit/reconciliations/" + json.loads(other.stdout)["id"]
        decisions = {"decisions": [{"action": "explain", "there": ["2"], "why": "not mine"}]}
        self.assertEqual([self.cluster.call("dc1", "GET", path)[0], self.cluster.call("dc1", "POST", path + "/decisions", decisions)[0]], [404, 404])

    def test_imports_notice_a_missing_statement_and_match_their_files(self):
        files = [mt940(2, 0, 5), mt940(3, 5, 5), mt940(4, 10, 5)]
        self.ctl("import", self.file(files[0]), *IMPORT)
        self.assertIn("import the statement between them", self.ctl("import", self.file(files[2]), *IMPORT, code=5)["findings"][0])
        self.ctl("import", self.file(files[1]), *IMPORT)
        for text in files:
            self.assertEqual(self.ctl("audit", "reconcile", self.file(text), "--account", "bank")["matched"][0]["rule"], "bank_id")

    def test_a_batch_is_imported_once_as_details_or_as_a_sum(self):
        details = camt('<TxDtls><Amt Ccy="EUR">4.00</Amt></TxDtls><TxDtls><Amt Ccy="EUR">5.00</Amt></TxDtls>')
        for source, (first, second) in enumerate(((details, camt("")), (mt940(2, 0, 9), details))):
            for text, code in ((first, 0), (second, 5), (first, 0)):
                self.ctl("import", self.file(text), *IMPORT, "--source", str(source), code=code)
        self.assertEqual(self.call("GET", SHOP + "/accounts/bank")["balances"]["balance"], "1800")


if __name__ == "__main__":
    unittest.main()
