#!/usr/bin/env python3
"""People's files through ledgerctl into real books. How each kind is read stands in tests/unit/files/file_reader_test.cc."""
import csv
import datetime
import json
import os
import pathlib
import re
import subprocess
import unittest
import urllib.parse

import openpyxl
from cluster import KEY, Cluster

SAMPLES = pathlib.Path(__file__).resolve().parent.parent / "files" / "samples"
EUROS = ("--asset", "EUR/2", "--open-accounts", "none")
BANK = ("--debit", "outside", "--credit", "bank", "--amount", "{amount}", *EUROS)
LIST = ("--id", "p-{id}", "--debit", "{payer}", "--credit", "shop", "--amount", "{amount}")


class Files(unittest.TestCase):
    def setUp(self):
        self.cluster = Cluster(shards=3)
        self.addCleanup(self.cluster.__exit__)
        self.cluster.start()
        self.cluster.wait_ready()
        self.folder = pathlib.Path(self.cluster.folder)
        os.environ["HOME"] = os.environ["XDG_CONFIG_HOME"] = self.cluster.folder

    def file(self, text, encoding="utf-8"):
        (self.folder / "file").write_text(text, encoding)
        return self.folder / "file"

    def ctl(self, *words, code=0):
        done = self.cluster.ledgerctl(*map(str, words), check=False)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return json.loads(done.stdout) if "--json" in words else done.stdout + done.stderr

    def get(self, path):
        return self.cluster.call("dc3", "GET", path if path.startswith("/") else "/v1/ledgers/main/" + path)[1]

    def balances(self):
        return {account["id"]: int(account["balances"]["balance"]) for account in self.get("accounts")["data"]}

    def reconcile(self, text, *more, code=0):
        return self.ctl("audit", "reconcile", self.file("date,reference,amount\n" + text), "--account", "bank", "--json", *more, code=code)

    def test_a_providers_report_is_booked_once_reconciled_and_its_profile_can_be_copied(self):
        report = SAMPLES / "table" / "provider.csv"
        accounts = ("--debit", "outside", "--credit", "psp", "--fee-account", "fees", *EUROS)
        self.assertIn("other_currency", self.ctl("import", report, *accounts, "--dry-run", "--json", code=5)["refused_by_code"])
        self.assertIn("profile: paypal", self.ctl("import", report, *accounts, "--take", "Currency=EUR"))
        wanted = {"psp": 9100, "fees": 900, "outside": -10000}
        self.assertEqual(self.balances(), wanted)
        copy = self.folder / "mine"
        copy.write_text(self.cluster.ledgerctl("mapping", "get", "paypal").stdout, "utf-8")
        self.ctl("mapping", "create", copy)
        for mapping in ("paypal", copy, "mine"):
            again = self.ctl("import", report, *accounts, "--take", "Currency=EUR", "--mapping", mapping, "--json")
            self.assertEqual((again["already_there"], self.balances()), (2, wanted))
        for mapping in ((), ("--mapping", "paypal")):
            result = self.cluster.ledgerctl("audit", "reconcile", str(report), "--account", "psp", "--take", "Currency=EUR", *mapping, "--json",
                                            check=False)
            found = json.loads(result.stdout)["counts"]
            self.assertEqual((found["matched"] + found["proposed"], found["missing_here"], found["missing_there"]), (3, 0, 0))

    def test_a_profile_does_not_book_again_what_flags_have_booked(self):
        head = "balance_transaction_id,created_utc,currency,gross,fee,net\n"
        march, accounts = head + "t1,2026-03-02 10:00:00,eur,9.00,1.00,8.00\n", ("--debit", "outside", "--credit", "psp", "--fee-account", "fees")
        self.ctl("import", self.file(march), *accounts, *EUROS, "--amount", "{net}")
        self.assertIn("without a profile", self.ctl("import", self.file(march), *accounts, *EUROS, code=2))
        mapping = urllib.parse.quote("debit = outside\ncredit = psp\nfee-account = fees\nasset = EUR/2")
        connection = self.cluster.connect("dc1")
        connection.request("POST", f"/v1/ledgers/main/imports/preview?mapping={mapping}", march, {"Authorization": f"Bearer {KEY}"})
        self.assertIn("without a profile", json.load(connection.getresponse())["why"])
        connection.close()
        self.ctl("import", self.file(head + "t2,2026-03-03 10:00:00,eur,5.00,1.00,4.00\n"), *accounts, *EUROS)
        self.assertEqual(self.balances()["psp"], 1200)

    def test_a_declined_row_of_a_providers_report_can_be_given_back(self):
        self.cluster.open_account("psp", asset="EUR/2", limit="debits_must_not_exceed_credits")
        report = self.file("Date,Name,Type,Status,Currency,Gross,Fee,Net,Transaction ID,Balance\n"
                           "3/21/2026,A,Payment,Completed,EUR,10.00,0.00,10.00,T1,510.00\n"
                           "3/23/2026,,General Withdrawal,Pending,EUR,-200.00,0.00,-200.00,T2,310.00\n")
        self.cluster.open_account("outside", asset="EUR/2", limit="none")
        flags, rejects = ("--debit", "outside", "--credit", "psp", "--asset", "EUR/2"), self.folder / "rejects.csv"
        self.ctl("import", report, *flags, "--rejects", rejects, code=5)
        self.ctl("transfer", "create", "--id", "opening", "--debit", "outside", "--credit", "psp", "--amount", "500.00")
        self.ctl("import", rejects, *flags)
        self.assertEqual(self.balances()["psp"], 31000)

    def test_a_providers_report_meets_business_days_a_closed_period_and_a_hold(self):
        self.ctl("ledger", "set", "main", "--time-zone", "America/New_York", "--day-ends", "17:00")
        for account, limit in (("outside", "none"), ("fees", "none"), ("psp", "debits_must_not_exceed_credits")):
            self.ctl("account", "create", account, "--asset", "EUR/2", "--limit", limit)
        self.assertEqual(self.cluster.call("dc1", "POST", "/v1/ledgers/main/periods", {"through": "2025-03-31"})[0], 201)
        head = "balance_transaction_id,created_utc,currency,gross,fee,net\n"
        accounts = ("--debit", "outside", "--credit", "psp", "--fee-account", "fees", "--asset", "EUR/2", "--json")
        # The closed day ends at 21:00 UTC. The fee of the declined row must not be booked alone.
        charges = head + "t1,2025-03-31 20:59:59,eur,50.00,2.00,48.00\nt2,2025-03-31 21:00:00,eur,100.00,3.00,97.00\n"
        self.assertEqual(self.ctl("import", self.file(charges), *accounts, code=5)["refused_by_code"], {"period_closed": 1})
        self.assertEqual(self.balances(), {"psp": 9700, "fees": 300, "outside": -10000})

        self.ctl("transfer", "hold", "--debit", "psp", "--credit", "outside", "--amount", "90.00", "--id", "reserve")
        refund, rejects = head + "t3,2025-04-02 10:00:00,eur,-20.00,1.00,-21.00\n", self.folder / "rejects.csv"
        self.assertEqual(self.ctl("import", self.file(refund), *accounts, "--rejects", rejects, code=5)["refused_by_code"], {"insufficient_funds": 1})
        self.assertEqual(self.balances(), {"psp": 9700, "fees": 300, "outside": -10000})
        self.assertEqual(self.cluster.call("dc1", "POST", "/v1/ledgers/main/transfers/reserve/void", {})[0], 201)
        self.ctl("import", rejects, *accounts)
        self.assertEqual(self.balances(), {"psp": 7600, "fees": 400, "outside": -8000})
        self.ctl("audit", "quick", "--wait", "60s")

    def test_equal_rows_with_a_composed_id_are_booked_only_on_request(self):
        twice = self.file("date,payer,amount\n2026-03-02,ada,3.20\n2026-03-02,ada,3.20\n")
        flags = ("--id", "{date}-{payer}-{amount}", "--debit", "{payer}", "--credit", "shop", "--amount", "{amount}", *EUROS)
        self.assertIn("in doubt: line 3: it equals line 2", self.ctl("import", twice, *flags, code=5))
        self.assertEqual(self.balances()["shop"], 320)
        for _ in range(2):
            self.ctl("import", twice, *flags, "--take-doubtful")
            self.assertEqual(self.balances()["shop"], 640)

    def test_each_payment_is_posted_once(self):
        head, tea, rent = "date,text,amount\n", "2026-03-02,tea,-2.10\n", "2026-03-02,rent,-400.00\n"
        self.assertIn("3 new, 0 already there", self.ctl("import", self.file(head + tea + tea + rent), *BANK, "--dry-run"))
        self.assertEqual((self.balances(), self.get("imports")["data"]), ({}, []))
        self.ctl("import", self.file(head + tea + tea + rent), *BANK)
        newer = head + "2026-03-03,tea,-2.10\n" + rent + tea + tea
        self.assertIn("1 new, 3 already there", self.ctl("import", self.file(newer), *BANK, "--dry-run"))
        self.assertEqual(self.ctl("import", self.file(newer, "utf-16"), *BANK, "--json")["already_there"], 3)
        self.cluster.kill("dc1")
        self.assertIn("in doubt: line 3", self.ctl("import", self.file(newer.replace("rent", "RENT MARCH")), *BANK, code=5))
        self.ctl("import", self.file(head + tea), *BANK, code=5)
        self.assertEqual(self.balances(), {"bank": -40630, "outside": 40630})
        for _ in range(2):
            self.ctl("import", self.file(head + tea), *BANK, "--take-doubtful")
            self.assertEqual(self.balances()["bank"], -40840)
        self.assertEqual([one["record"]["rows"] for one in self.get("imports")["data"]], [1, 1, 1, 4, 4, 3])
        self.assertIn("there are more results", self.ctl("imports", "--max", 1))

    def test_ids_of_the_file(self):
        said = self.ctl("import", self.file("id,payer,amount\n1,a,1\n1,a,1\n2,a,2\n2,a,3\n3,Zoë Ray,4\n4,a,-0.25\n"), *LIST, *EUROS, code=5)
        self.assertRegex(said, r"(?s)line 3: it repeats line 2.*line 4: line 5 has the same id.*Zoë Ray.*\{payer\|id\}")
        self.assertEqual(self.balances(), {"a": -75, "shop": 75})
        self.ctl("import", self.file("amount\n1\n2\n"), *BANK, "--id", "n-{row}", "--fund", "exact")
        self.assertIn("belongs to another payment", self.ctl("import", self.file("amount\n4\n1\n2\n"), *BANK, "--id", "n-{row}", code=1))
        self.ctl("import", self.file("amount\n7\n"), "--debit", "x", "--credit", "y", "--amount", "{1}", "--asset", "USD/2",
                 *EUROS[2:], "--fund", "9")
        self.assertEqual([self.balances()[name] for name in ("bank", "world", "world:USD", "x")], [300, -300, -900, 200])
        for command in (("import", self.folder, *BANK), ("audit", "reconcile", self.folder, "--account", "bank")):
            self.assertIn("is a folder", self.ctl(*command, code=1))

    def test_rejects_are_mended_and_given_back(self):
        for account in ("a", "shop"):
            self.cluster.open_account(account, asset="EUR/2")
        original = self.file("id;payer;amount;fee;note\n1;a;2,50;0,10;=Grüße\n2;b;1.000;;\n3;a;7O;;\n4;a;1;2;3;4\n", "cp1252")
        rejects, report = self.folder / "rejects.csv", self.folder / "report.csv"
        flags = (*LIST, "--asset", "EUR/2", "--delimiter", ";", "--encoding", "cp1252", "--fee", "{fee}", "--fee-account", "fees",
                 "--reference", "{note}", "--code", "sale", "--date", "2026-03-02 00:30", "--time-zone", "Europe/Berlin")
        self.ctl("import", original, *flags, "--rejects", rejects, code=5)
        rows = list(csv.DictReader(rejects.read_text().splitlines()))
        self.assertEqual([(row["row"], row["id"], row["code"]) for row in rows[2:]], [("3", "p-3", "invalid_amount"), ("4", "p-4", "malformed_row")])
        self.assertEqual(rows[0]["note"], "'=Grüße")
        rejects.write_text(rejects.read_text().replace("7O", "70"))
        for path in (rejects, original, rejects):
            self.ctl("import", path, *flags, "--open-accounts", "none", "--report", report, code=5)
            self.assertEqual(self.balances(), {"a": -7250, "b": -100000, "fees": 10, "shop": 107240})
        self.assertEqual([row["outcome"] for row in csv.DictReader(report.read_text().splitlines())], 3 * ["already_there"] + ["refused"])
        paid = self.get("transfers/p-1")
        self.assertEqual((paid["reference"], paid["code"], paid["effective_at"]), ("=Grüße", "sale", "2026-03-01T23:30:00.000000Z"))
        self.ctl("import", self.file("text,amount\ntea,20\ntea,2O\n"), *BANK, "--rejects", rejects, code=5)
        rejects.write_text(rejects.read_text().replace("2O", "20"))
        self.assertIn("in doubt", self.ctl("import", rejects, *BANK, code=5))

    def test_a_mapping_is_proposed_kept_and_shared(self):
        book = openpyxl.Workbook()
        book.active.append(["Read me first"])
        sheet = book.create_sheet("März")
        for row in (["Umsätze"], [], ["Buchungstag", "Betrag"], [datetime.date(2026, 3, 2), 0.1 + 0.2], ["Summe", "=SUM(B4:B4)"]):
            sheet.append(row)
        path = self.folder / "book.xlsx"
        book.save(path)
        self.assertIn("amount = {Betrag}", self.ctl("import", path, *BANK[:4], *EUROS, "--save-mapping", "ours", code=2))
        self.assertEqual(self.balances(), {})
        self.ctl("mapping", "share", "ours")
        (self.folder / "paxledger" / "mappings" / "ours").unlink()
        self.assertRegex(self.ctl("mapping", "list"), r"ours +shared by test")
        self.ctl("import", path, "--mapping", "ours", "--credit", "giro", *EUROS[2:])
        self.assertEqual(self.balances(), {"giro": 30, "outside": -30})
        book.copy_worksheet(sheet)
        book.save(path)
        self.assertIn("add --sheet", self.ctl("import", path, "--mapping", "ours", code=2))

    def test_what_is_open_is_carried_and_decisions_outlive_the_node(self):
        books = "2026-01-05,RE-1,10\n2026-01-20,cheque 17,-4\n2026-01-30,,6\n"
        self.ctl("import", self.file("date,reference,amount\n" + books), *BANK)
        january = "2026-01-05,re 1,10\n2026-01-31,,6\n2026-01-31,<b>fee,-1\n2026-01-31,news,0\n"
        self.reconcile(january, "--opposite", code=5)
        first = self.reconcile(january, "--html", self.folder / "page", "--csv", self.folder / "table", code=5)
        self.assertEqual(first["counts"], {"matched": 1, "differing": 0, "missing_here": 1, "missing_there": 1, "proposed": 1, "decided": 0})
        self.assertIn("&lt;b&gt;fee", (self.folder / "page").read_text())
        self.assertIn("proposed,amount #1,3,", (self.folder / "table").read_text())
        self.ctl("audit", "decide", first["id"], "match", "--lines", 4, code=1)
        self.ctl("audit", "decide", first["id"], "accept", "--all", code=5)
        self.cluster.kill("dc1")
        self.assertEqual(self.get("/v1/audit/reconciliations/" + first["id"])["result"]["decided"][0]["who"], "test")
        february = "2026-02-10,CHEQUE 17,-4\n"
        self.assertEqual(self.reconcile(february, "--alone", code=5)["counts"]["matched"], 0)
        second = self.reconcile(february, code=5)
        self.assertEqual((second["follows"], second["counts"]["matched"], [line["name"] for line in second["missing_here"]]),
                         (first["id"], 1, ["c1"]))
        self.ctl("audit", "decide", second["id"], "explain", "--lines", "c1", "--why", "the bank pays it back")
        self.reconcile(february)
        self.ctl("import", self.file("date,reference,amount\n2026-01-10,late 1,3\n2026-03-02,RE-2,8\n"), *BANK)
        self.assertEqual([line["reference"] for line in self.reconcile("2026-03-02,RE-2,8\n", code=5)["missing_there"]], ["late 1"])
        self.assertIn("add --date-order", self.ctl("audit", "reconcile", self.file("date,amount\n1/2/2026,1\n"), "--account", "bank", code=2))
        self.assertIn("verdict: pass", self.ctl("audit", "run"))

    def test_statements_follow_each_other(self):
        self.ctl("import", self.file("date,reference,amount\n2026-01-01T00:30+01:00,A0,3\n2026-01-05,A1,10\n2026-01-05,A2,5\n"), *BANK)

        def statement(opening, entry, closing):
            path = self.file(f":20:1\n:60F:C{opening},\n:61:{entry}\n:62F:C{closing},\n")
            result = self.ctl("audit", "reconcile", path, "--account", "bank", "--time-zone", "Europe/Berlin", "--json", code=5)
            return [line["reference"] for line in result["missing_here"] + result["missing_there"]], " ".join(result["findings"])
        self.assertEqual(statement("251231EUR0", "260105C10,NTRFA1", "260105EUR10"), (["A0", "A2"], ""))
        self.assertEqual(statement("260105EUR10", "260104C5,NTRFA2", "260106EUR15"), (["A0"], ""))
        self.assertIn("the previous statement closed with 15.00", statement("260107EUR16", "260108C3,NTRFA0", "260108EUR19")[1])
        statement("251231EUR0", "260105C10,NTRFB1", "260105EUR10")
        still_open, findings = statement("260108EUR19", "260109C1,NTRFB2", "260109EUR20")
        self.assertEqual(sorted(still_open), ["B1", "B2"])
        self.assertIn("a statement is missing", findings)

    def test_a_statement_larger_than_any_other_body(self):
        rows = "".join(f"2026-03-02,RE-{n},{n},{'x' * 450}\n" for n in range(1, 20_001))
        path = self.file("date,reference,amount,filler\n" + rows)
        self.assertGreater(path.stat().st_size, 8 << 20)
        self.ctl("import", path, *BANK)
        self.assertIn("20,000 matched", self.ctl("audit", "reconcile", path, "--account", "bank"))

    def test_statements_of_banks_and_our_own(self):
        for kind, balance, code in (("camt", 6900, 5), ("mt940", 1050, 0), ("ofx", -3175, 0), ("bai2", 550, 0)):
            path = next((SAMPLES / kind).glob("statement.*"))
            self.ctl("import", path, "--debit", "outside", "--credit", kind, *EUROS)
            self.assertEqual(self.balances()[kind], balance)
            self.assertIn("0 differing, 0 missing from the ledger, 0 missing from the statement",
                          self.ctl("audit", "reconcile", path, "--account", kind, code=code))
        iban = "DE89370400440532013000"
        self.ctl("import", path, "--debit", "outside", "--credit", iban, *EUROS)
        ours = self.file(self.cluster.ledgerctl("audit", "export", "--format", "camt.053", "--account", iban).stdout)
        self.assertIn("<ValDt><Dt>2026-03-02</Dt>", ours.read_text())
        self.assertIn("3 matched", self.ctl("audit", "reconcile", ours, "--account", iban, "--alone"))

        def aqbanking(*words):
            return subprocess.run(["aqbanking-cli", "-n", *words, "-c", self.folder / "context"], capture_output=True, text=True, check=True).stdout
        aqbanking("import", "--importer=xml", "--profile=camt_053_001_04", "-f", ours)
        self.assertCountEqual(aqbanking("listtrans", "-T", "$(valutaDateAsString) $(valueAsString)").splitlines(),
                              ["02.03.2026 5.00", "02.03.2026 2.50", "02.03.2026 -2.00"])
        subprocess.run(["ofxstatement", "convert", "-t", "iso20022", ours, self.folder / "ofx"], check=True)
        self.assertCountEqual(re.findall(r"<TRNAMT>(.*?)<", (self.folder / "ofx").read_text()), ["5.00", "2.50", "-2.00"])

    def test_moving_in(self):
        limited = ("--asset", "EUR/2", "--open-accounts", "debits_must_not_exceed_credits", "--funding-account", "opening")
        self.ctl("import", self.file("account,balance\na,10\n"), "--id", "opening-{account}", "--debit", "opening", "--credit", "c:{account}",
                 "--amount", "{balance}", "--date", "2019-12-31", *limited)
        self.ctl("import", self.file("id,day,from,to,amount\n2,1.6.2021,b,c,3\n1,1.6.2020,a,b,7\n"), "--id", "old-{id}", "--debit", "c:{from}",
                 "--credit", "c:{to}", "--amount", "{amount}", "--date", "{day}", "--ordered", *limited)
        compare = ("audit", "compare", self.file("account,balance\na,3\nb,7\n"), "--account", "c:{account}", "--amount", "{balance}",
                   "--prefix", "c:")
        self.assertIn("2 balances agree", self.ctl(*compare, "--date", "2020-12-31"))
        self.assertEqual([(one["account"], one["difference"]) for one in self.ctl(*compare, "--json", code=5)["differences"]],
                         [("c:b", "-3.00"), ("c:c", "3.00")])
        self.file("account,balance\na,3 USD\n")
        self.assertIn("line 2: the balance is in USD, and account c:a is in EUR/2", self.ctl(*compare, code=1))
        self.file("account,balance,day\na,3,2020-12-31\nb,7,2020-12-31\nc,3,2021-12-31\n")
        self.assertEqual([(one["account"], one["day"]) for one in self.ctl(*compare, "--date", "{day}", "--json", code=5)["differences"]],
                         [("c:b", "2021-12-31")])

    def test_balances_are_compared_by_the_ledgers_business_days(self):
        self.ctl("ledger", "set", "main", "--time-zone", "America/New_York", "--day-ends", "17:00")
        for account in ("bank", "c:a"):
            self.ctl("account", "create", account, "--asset", "USD/2", "--limit", "none")
        for amount, time in (("1000", "2025-03-31T20:30:00Z"), ("300", "2025-03-31T21:30:00Z")):
            transfer = {"id": amount, "debit_account": "bank", "credit_account": "c:a", "amount": amount, "effective_at": time}
            self.assertEqual(self.cluster.call("dc1", "POST", "/v1/ledgers/main/transfers", transfer)[0], 201)
        balances = self.file("account,balance,day\na,10,2025-03-31\na,13,2025-04-01\n")
        compare = ("audit", "compare", balances, "--account", "c:{account}", "--amount", "{balance}", "--date", "{day}", "--prefix", "c:", "--json")
        self.assertEqual(self.ctl(*compare), {"agree": 2, "differences": []})
        self.ctl("keys", "create", "reader", "--scopes", "accounts:read", "--key-file", self.folder / "reader.key")
        self.cluster.key_file = str(self.folder / "reader.key")
        self.assertEqual(self.ctl(*compare), {"agree": 2, "differences": []})

    def test_what_is_left_out_once_is_not_taken_by_another_way(self):
        rejects = self.folder / "rejects.csv"
        self.ctl("import", self.file("status,amount\npaid,1\n,5\n"), *BANK, "--rejects", rejects, code=5)
        self.ctl("import", rejects, *BANK, code=5)
        ofx = (SAMPLES / "ofx" / "statement.ofx").read_text().replace("<FITID>9", "<FITID>A9")
        entry = ofx.splitlines(keepends=True)[6]
        self.assertIn("same bank id", self.ctl("import", self.file(ofx.replace(entry, 2 * entry)), *BANK, code=5))
        self.assertEqual(self.balances()["bank"], 100 - 3100 - 75)

    def test_statements_out_of_order_take_no_transfer_twice(self):
        self.ctl("import", self.file("date,reference,amount\n2026-03-31,A-1,10\n2026-03-31,n/a,7\n"), *BANK)
        self.reconcile("2026-04-01,A-1,10\n")
        march = self.reconcile("2026-03-31,A-1,10\n2026-03-31,n/a,7\n", code=5)
        self.assertEqual([line["reference"] for line in march["missing_here"]], ["A-1"])
        self.assertEqual((march["counts"]["matched"], march["counts"]["proposed"]), (0, 1))


if __name__ == "__main__":
    unittest.main()
