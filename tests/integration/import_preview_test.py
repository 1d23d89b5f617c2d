#!/usr/bin/env python3
"""The preview of an import, held against `ledgerctl import`: neither pays a row that the other has."""
import json
import os
import pathlib
import unittest
import urllib.parse

import openpyxl
from cluster import KEY, Cluster, check_answer

SAMPLES = pathlib.Path(__file__).resolve().parent.parent / "files" / "samples"
BANK = {"debit": "outside", "credit": "bank", "asset": "EUR/2"}
TABLE = {**BANK, "amount": "{amount}"}
HEAD, TEA, RENT = "date,text,amount\n", "2026-03-02,tea,-2.10\n", "2026-03-02,rent,-400.00\n"


class Preview(unittest.TestCase):
    def setUp(self):
        self.cluster = self.enterContext(Cluster(names=("dc1",), shards=2))
        self.cluster.start()
        self.cluster.wait_ready()
        self.folder = pathlib.Path(self.cluster.folder)
        os.environ["HOME"] = os.environ["XDG_CONFIG_HOME"] = self.cluster.folder
        self.ledger = "main"

    def call(self, method, path, body=None):
        status, answer = self.cluster.call("dc1", method, f"/v1/ledgers/{self.ledger}/{path}", body)
        self.assertEqual(status, 200, answer)
        return answer

    def use_ledger(self, name, asset="EUR/2", **fields):
        self.assertEqual(self.cluster.call("dc1", "POST", "/v1/ledgers", {"id": name, **fields})[0], 201)
        self.ledger = name
        self.call("POST", "accounts/batch", {"accounts": [{"id": one, "asset": asset, "limit": "none"} for one in ("outside", "bank", "fees")]})

    def preview(self, data, options, status=200, **query):
        query["mapping"] = "".join(f"{name} = {value}\n" for name, value in options.items())
        path = f"/v1/ledgers/{self.ledger}/imports/preview?" + urllib.parse.urlencode(query, quote_via=urllib.parse.quote)
        connection = self.cluster.connect("dc1")
        self.addCleanup(connection.close)
        connection.request("POST", path, data.encode() if isinstance(data, str) else data, {"Authorization": f"Bearer {KEY}"})
        answer = connection.getresponse()
        body = answer.read()
        self.assertEqual(answer.status, status, body)
        if len(body) < 1 << 20:  # the largest would take minutes
            check_answer("POST", path, answer.status, answer.getheader("Content-Type"), body, answer.getheaders())
        return json.loads(body)

    def send(self, plan, route):
        transfers = [row[part]["transfer"] for part in ("payment", "fee") for row in plan["rows"] if row["standing"] == "payment" and part in row]
        return [(one["status"], one.get("replayed", False)) for one in self.call("POST", route + "/batch", {"transfers": transfers})["data"]]

    def post(self, plan):
        for record in plan["marks"]:
            self.call("POST", "import-marks/" + plan["series"], record)
        return self.send(plan, "transfers")

    def command(self, data, options, *more):
        (self.folder / "file").write_bytes(data.encode() if isinstance(data, str) else data)
        flags = [word for name, value in options.items() for word in ("--" + name, value)]
        done = self.cluster.ledgerctl("import", str(self.folder / "file"), "--ledger", self.ledger, "--json", *flags, *more, check=False)
        self.assertIn(done.returncode, (0, 5), done.stderr)
        return json.loads(done.stdout)

    def test_neither_pays_what_the_other_has(self):
        book = openpyxl.Workbook()
        for row in (["Umsätze"], [], ["Buchungstag", "Betrag"], ["02.03.2026", 12.5], ["13.03.2026", -3]):
            book.active.append(row)
        book.save(self.folder / "book.xlsx")
        german = "Buchungstag;Verwendungszweck;Betrag;Gebühr\n13.03.2026;Grüße;1.234,50;0,35\n13.03.2026;Grüße;1.234,50;0,35\n".encode("cp1252")
        fees = {**BANK, "amount": "{Betrag}", "fee": "{Gebühr}", "fee-account": "fees"}
        cases = [(german, fees, {}), (german, fees, {"time_zone": "America/New_York"}), (german, fees, {"day_ends": "17:00"}),
                 ((self.folder / "book.xlsx").read_bytes(), {**BANK, "amount": "{Betrag}"}, {}),
                 ((SAMPLES / "camt/statement.xml").read_bytes(), BANK, {}), ((SAMPLES / "mt940/statement.sta").read_bytes(), BANK, {}),
                 ("id,amount\n1,5\n2,-7\n", {**TABLE, "id": "p-{id}"}, {})]
        for number, (data, options, calendar) in enumerate(cases):
            with self.subTest(number):
                self.use_ledger(f"page-{number}", **calendar)
                plan = self.preview(data, options)["plan"]
                self.assertEqual(self.call("GET", "transfers?account=bank")["data"] + self.call("GET", "import-marks/" + plan["series"])["data"], [])
                self.assertEqual(set(self.post(plan)), {("posted", False)})
                payments = sum(row["standing"] == "payment" for row in plan["rows"])
                report = self.command(data, options)
                self.assertEqual((report["accepted"], report["already_there"], report["refused"]), (payments, payments, 0))
                self.use_ledger(f"command-{number}", **calendar)
                self.assertEqual(self.command(data, options)["already_there"], 0)
                self.assertEqual(set(self.send(self.preview(data, options)["plan"], "trials")), {("posted", True)})

    def test_each_knows_the_marks_of_the_other(self):
        self.use_ledger("one")
        self.command(HEAD + TEA + TEA + RENT, TABLE)
        changed = HEAD + TEA + TEA + RENT.replace("rent", "RENT MARCH")
        self.assertEqual([row["standing"] for row in self.preview(changed, TABLE)["plan"]["rows"]], ["payment", "payment", "in_doubt"])
        taken = self.preview(changed, TABLE, take_doubtful="true")["plan"]
        self.assertEqual(self.post(taken), [("posted", True), ("posted", True), ("posted", False)])
        self.assertEqual(self.command(changed, TABLE, "--take-doubtful")["already_there"], 3)
        self.use_ledger("other")
        self.post(self.preview(HEAD + TEA + TEA + RENT, TABLE)["plan"])
        self.assertEqual(self.command(changed, TABLE)["in_doubt"], 1)

    def test_rejects_are_those_of_the_command(self):
        self.use_ledger("one")
        data = HEAD + TEA + '2026-03-03,"=1+1,@x",7O\n2026-03-04,nothing,0\n'
        plan = self.preview(data, TABLE, name=str(self.folder / "file"))["plan"]
        self.assertEqual([(row["line"], row.get("code")) for row in plan["rows"][:2]], [(2, None), (3, "invalid_amount")])
        self.assertEqual(plan["rows"][2]["standing"], "skipped")
        self.command(data, TABLE, "--rejects", str(self.folder / "rejects"))
        lines = [",".join(fields) for fields in (plan["reject_columns"], plan["rows"][1]["reject"])]
        self.assertEqual(lines, (self.folder / "rejects").read_text().splitlines())
        self.assertIn("\"'=1+1,'@x\"", lines[1])

    def test_what_cannot_be_posted_has_no_plan(self):
        proposal = self.preview(HEAD + TEA, {})
        self.assertEqual((proposal["lacking"], proposal["columns"]), (["debit", "credit", "asset", "amount"], ["date", "text", "amount"]))
        self.assertIn("amount = {amount}\n", proposal["mapping"])
        gap = "date,amount,balance\n2026-03-01,1.00,1.00\n2026-03-02,1.00,2.00\n2026-03-03,1.00,9.00\n2026-03-04,1.00,10.00\n"
        for data, options, status, words in (
                (HEAD + TEA, BANK, "asks", "--amount"), (HEAD + TEA, {**TABLE, "asset": "euro"}, "asks", "asset"),
                (HEAD + "2026-03-02,tea,1.500\n", TABLE, "asks", "--decimal"), (gap, TABLE, "asks", "balances do not add up"),
                ("amount,fee\n5,1\n", {**TABLE, "fee": "{fee}"}, "asks", "--fee-account"), (b"%PDF-1.7\n\0\1", TABLE, "unreadable", "PDF"),
                (b"", TABLE, "unreadable", "empty"), (HEAD + 20_001 * TEA, TABLE, "unreadable", "more than 20000 rows")):
            with self.subTest(words):
                answer = self.preview(data, options)
                self.assertEqual((answer["status"], "plan" in answer), (status, False), answer.get("why"))
                self.assertIn(words, answer["why"])
        self.assertEqual(len(self.preview(HEAD + 20_000 * TEA, TABLE)["plan"]["rows"]), 20_000)
        self.assertIn("source = wise", self.preview("Date,Amount,Currency,Running Balance,TransferWise ID,Payment Reference,Description\n"
                                                    "02-03-2026,1.00,EUR,1.00,T-1,r,d\n", BANK, ready="wise")["mapping"])
        for options, query in (({"colour": "red"}, {}), ({}, {"ready": "none"}), ({}, {"take_doubtful": "yes"}), ({}, {"name": b"\xff"})):
            self.assertEqual(self.preview(HEAD, options, 400, **query)["code"], "invalid_field")


if __name__ == "__main__":
    unittest.main()
