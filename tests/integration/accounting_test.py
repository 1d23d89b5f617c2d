#!/usr/bin/env python3
"""Charts and reports together with what the API model test does not cover: ledgerctl, files, approvals, restarts, restores, and the
accounting programs that read exports."""
import csv
import datetime
import decimal
import hashlib
import io
import json
import pathlib
import subprocess
import unittest

from backups import Backup
from business import NOT_OVERDRAWN, Business, when_indexed
from cluster import until
from import_test import ACCOUNTS, ORDERS, needs_data

WALLETS = {"match": "user:*", "type": "liability", "open_on_first_credit": {"asset": "USD/2"}}
CHART = {"classes": [{"match": "world", "type": "asset"}, {"match": "shop", "type": "revenue", "name": "=Sales <b>"}, WALLETS]}
YAML = """\
# Ours
strict: false
classes:
  - match: world
    type: asset
    name: Société Générale
  - {match: "user:*", type: liability, clears_within_hours: 48, open_on_first_credit: {asset: USD/2}}
  - match: 1200
    type: revenue
    name: No
"""
PAYEES = "to,amount\nuser:2,5.00\nuser:3,7.00\n"
BEANCOUNT_TOTALS = """
import collections, json, sys
from beancount import loader
entries, errors, _ = loader.load_file(sys.argv[1])
assert not errors, errors[:3]
totals = collections.Counter()
for posting in (posting for entry in entries for posting in getattr(entry, "postings", ())):
    totals[posting.account.split(":")[0]] += int(posting.units.number * 100)
print(json.dumps(totals))
"""


def run(*command):
    done = subprocess.run(command, capture_output=True, text=True, timeout=120, check=False)
    assert done.returncode == 0, (command, done.stderr[-2000:])
    return done.stdout


def hledger_totals(report, journal):
    """The total of each section of `hledger bs` or `hledger is`, in minor units."""
    totals, section = {}, None
    for name, amount, *_ in ([*row, ""] for row in csv.reader(io.StringIO(run("hledger", "-f", journal, report, "--depth", "1", "-O", "csv")))):
        if name in ("Assets", "Liabilities", "Revenues", "Expenses"):
            section = name
        elif name.lower() in ("total", "total:", "net:"):
            totals["Net" if name == "Net:" else section] = int(decimal.Decimal(amount.split(" ")[0] or 0) * 100)
    return totals


class Accounting(Business):
    @classmethod
    def tearDownClass(cls):
        cls().audit()

    def ctl(self, line, code=0):
        done = self.cluster.ledgerctl(*line.split(), "--ledger", self.ledger, check=False)
        self.assertEqual(done.returncode, code, (line, done.stdout, done.stderr))
        return done.stdout + done.stderr if code else done.stdout

    def file(self, content, name="chart.yaml"):
        path = pathlib.Path(self.cluster.folder, name)
        path.write_bytes(content if isinstance(content, bytes) else content.encode())
        return path

    def call_as(self, key, method, path, body=None):
        return self.cluster.call(next(self.turns), method, path, body, headers={"Authorization": f"Bearer {key}"})

    def restart(self, **config):
        for name in self.cluster.names:
            self.cluster.write_config(name, **config)
            self.cluster.kill(name)
        self.cluster.start()
        self.cluster.wait_ready()

    def add_key(self, name, **fields):
        keys = json.loads(pathlib.Path(self.cluster.config_path("dc1")).read_text())["api_keys"]
        self.restart(api_keys=[*keys, {"name": name, "sha256": hashlib.sha256(name.encode()).hexdigest(), **fields}])

    def test_files_as_people_save_them_give_one_chart(self):
        self.begin()
        self.ctl(f"chart set {self.file(YAML)}")
        stored = self.get("/chart")
        self.assertEqual([(one["match"], one.get("name")) for one in stored["classes"]],
                         [("world", "Société Générale"), ("user:*", None), ("1200", "No")])
        shouted = YAML.replace("type: asset", "Type: ASSET").replace("false", "No").replace("USD", "usd").replace("_within_", "-within-")
        for content in (YAML.replace("\n", "\r\n\r\n"), YAML.encode("utf-16"), YAML.encode("utf-8-sig"), YAML.encode("cp1252"), "---\n" + YAML,
                        shouted, json.dumps(stored), json.dumps(stored, indent="\t"), self.ctl("chart get"), self.ctl("chart get --json")):
            self.assertIn("version 1 ", self.ctl(f"chart set {self.file(content)}"), content)
        smiling = {"classes": [{"match": "a", "type": "asset", "name": '😀 "x" \\ # y: z'}]}
        self.ctl(f"chart set --if-version 1 {self.file(json.dumps(smiling))}")
        self.assertIn("version 2 ", self.ctl(f"chart set {self.file(self.ctl('chart get'))}"))
        self.assertEqual(self.get("/chart")["classes"], smiling["classes"])
        self.assertIn("412", self.ctl(f"chart set --if-version 1 {self.file(YAML)}", code=1))
        for kind in ("wallet", "marketplace", "cards"):
            self.assertIn("  alice\n", self.ctl(f"chart set --dry-run {self.file(self.ctl(f'chart init {kind} --asset EUR/2'))}"))

    def test_wrong_files_are_rejected_with_line_and_reason(self):
        self.begin()
        for right, wrong, line, reason in (
                ("type: asset", "type: assets", 5, "type must be"), ("    type: asset\n", "", 4, "type is"), ("name: No", "nmae: No", 10, "nmae"),
                ("match: 1200", "match: user:7", 8, "earlier class user:*"), ("match: 1200", "match: *:fees", 8, "in quotes"),
                ("match: 1200", "match: fee*", 8, "match must"), ("  - match: 1200", "    match: 1200", 8, ""), ("48", "two days", 7, "hours"),
                ("USD/2", "dollars", 7, "asset must"), ("    type: revenue", "\ttype: revenue", 9, "tabs"),
                ("name: No", "name: Fees: cards", 10, "colon"), ("name: No", "type: asset", 10, "already given in line 9")):
            message = self.ctl(f"chart set {self.file(YAML.replace(right, wrong))}", code=1)
            self.assertRegex(message, f"chart.yaml, line {line}: ", wrong)
            self.assertIn(reason, message)
        as_json = self.file(json.dumps({"classes": [{"type": "x", "match": "a"}]}, indent=1))
        self.assertIn("line 4: type must", self.ctl(f"chart set {as_json}", code=1))
        for content, reason in (("", "no chart"), ("[" * 100_000, "nested"), ("#" * (5 << 20), "at most 4 MiB")):
            self.assertIn(reason, self.ctl(f"chart set {self.file(content)}", code=1))
        self.ask((404, "chart_not_found"), "GET", "/chart")

    def test_a_change_of_chart_waits_for_approval(self):
        self.begin()
        self.add_key("checker", scopes=["approvals:write", "ledgers:write"])
        self.ask(200, "PUT", "/chart", CHART)
        self.assertIn("chart of accounts needs approval", self.ctl("approval rules chart"))
        self.has(self.ask(200, "PUT", "/chart", CHART), version=1)
        approval = self.ask((409, "approval_needed"), "PUT", "/chart", {"classes": [WALLETS]})["approval"]
        self.has(self.get("/chart"), version=1)
        status, decided = self.call_as("checker", "POST", approval["url"] + "/approve", {"digest": approval["digest"]})
        self.assertEqual((status, decided["status"]), (200, "done"), decided)
        self.assertEqual([one["match"] for one in self.get("/chart")["classes"]], ["user:*"])

    def test_ledgerctl_works_with_accounts_that_open_by_themselves(self):
        self.begin()
        limited = WALLETS | {"open_on_first_credit": {"asset": "USD/2", "limit": NOT_OVERDRAWN}}
        self.ask(200, "PUT", "/chart", {"strict": True, "classes": [limited]})
        self.ctl("transaction create world,user:1,10.00 user:1,user:2,9.00")
        load = "--id n-{to} --debit world --credit {to} --amount {amount} --asset USD/2 --open-accounts none"
        self.ctl(f"import {self.file(PAYEES, 'payees.csv')} {load}")
        self.assertEqual([self.get(f"/accounts/user:{n}")["limit"] for n in (2, 3)], [NOT_OVERDRAWN] * 2)
        self.assertEqual([self.balance(f"user:{n}") for n in (1, 2, 3)], [100, 1400, 700])
        without_class = self.file(PAYEES.replace("user:3", "zzz"), "payees.csv")
        self.assertIn("credit_account_not_found", self.ctl(f"import {without_class} {load} --dry-run", code=5))

    def test_an_export_keeps_what_is_owed_to_other_ledgers_out_of_equity(self):
        self.begin()
        other = self.ledger
        self.begin()
        self.ask(200, "PUT", "/chart", {"classes": [{"match": "world", "type": "asset"}, {"match": "alice", "type": "equity"}]})
        self.pay("abroad", 500, "world", "shop", credit_ledger=other, effective_date="2001-01-01")
        self.has(self.get("/reports/balance-sheet?on=2002-01-31")["data"][0], equity="100000", other_ledgers="500")
        journal = self.file(self.get("/export?format=hledger&from_date=2002-01-01&until_date=2002-01-31"), "books.journal")
        self.assertRegex(run("hledger", "-f", journal, "bse"), r"(?s)Equity.*\|\| +1000.00 USD *\n=+\+\+=+\n Net: +\|\| +5.00 USD")

    def test_names_stay_text_in_reports(self):
        self.begin()
        self.ask(200, "PUT", "/chart", CHART)
        self.pay("sale", 1250)
        self.get("/reports/income-statement")
        rows = list(csv.DictReader(io.StringIO(self.ctl("report income-statement --format csv"))))
        self.assertEqual([(row["name"], row["amount"]) for row in rows if row["line"] == "class"], [("'=Sales <b>", "12.50")])
        self.assertIn("=Sales &lt;b&gt;", self.ctl("report income-statement --format html"))
        self.assertRegex(self.ctl("report balance-sheet"), r"Retained earnings +12.50\nAccounts without a class +987.50\n")
        self.assertRegex(self.ctl("balances --group-by class"), r"\(no class\) +USD/2 +1 +0.00 +987.50")

    def test_a_thousand_accounts_are_read_at_one_moment(self):
        self.begin()
        self.ask(200, "PUT", "/chart", CHART)
        ids = [f"user:{number:036}" for number in range(1000)]
        self.ask(200, "POST", "/transfers/batch", {"transfers": [{"debit_account": "world", "credit_account": one, "amount": "3"} for one in ids]})
        page = json.loads(self.ctl(f"balances --json --accounts {','.join(ids)}"))
        self.assertEqual([(row["account"], row["balances"]["available"]) for row in page["data"]], [(one, "3") for one in ids])
        self.assertEqual(len(json.loads(self.ctl("balances --group-by 2 --all --json"))["data"]), 1003)
        self.ask(400, "GET", "/balances?" + "&".join(f"account={one}" for one in [*ids, "one-more"]))

    def test_sums_and_charts_outlive_a_crash_and_a_restore(self):
        self.begin()
        self.ask(200, "PUT", "/chart", {"classes": [WALLETS]})
        self.pay("first", 70, "world", "user:1", effective_date="2021-01-05")
        self.ask(200, "PUT", "/chart", CHART)
        self.pay("held", 5, "alice", "user:2", pending=True)
        paths = ["/chart?version=1", "/chart", "/balances?group_by=class", "/reports/balance-sheet?on=2021-01-05", "/accounts/user:2"]
        before = [self.get(path) | {"at": None} for path in paths]
        self.restart()
        self.assertEqual([self.get(path) | {"at": None} for path in paths], before)
        backup = Backup(self, self.cluster)
        backup.copy()
        new = backup.restored()
        self.assertEqual([when_indexed(new, "dc1", f"/v1/ledgers/{self.ledger}{path}")[1] | {"at": None} for path in paths], before)
        self.assertIn("verdict: pass", new.ledgerctl("audit", "run").stdout)

    def test_a_key_of_one_ledger_gets_an_audit_of_that_ledger(self):
        self.begin()
        other = self.ledger
        self.pay("not-theirs", 77777)
        self.begin()
        self.ask(200, "PUT", "/chart", {"classes": [{"match": "shop", "type": "liability", "clears_within_hours": 0}]})
        self.pay("stuck", 42)
        self.add_key("tenant", scopes=["auditor"], ledgers=[self.ledger])
        # That restart can come before a shard has posted the payment. An audit lists it as in flight until recovery or this read posts it.
        for _ in self.cluster.names:
            self.has(self.get("/trial-balance")["data"][0], debits_posted="100042", credits_posted="100042")
        self.assertEqual(self.call_as("tenant", "POST", "/v1/audit/reports", {})[0], 403)
        self.assertEqual(self.call_as("tenant", "POST", f"/v1/ledgers/{other}/audit/reports", {})[0], 404)
        reports = f"/v1/ledgers/{self.ledger}/audit/reports"
        job = self.call_as("tenant", "POST", reports, {})[1]["id"]
        report = until(lambda: self.call_as("tenant", "GET", f"{reports}/{job}")[1].get("result"), 60, "the audit ends")["report"]
        found = self.call_as("tenant", "GET", f"{reports}/{report}")[1]
        self.has(found, verdict="pass", ledger=self.ledger, uncleared_total=1)
        self.assertEqual([(row["match"], row["credit_balances"]) for row in found["classes"] if row["match"]], [("shop", "42")])
        for accept in ("application/json", "text/csv", "text/html"):
            text = str(self.cluster.call("dc2", "GET", f"{reports}/{report}", headers={"Accept": accept})[1])
            self.assertIn("stuck", text)
            self.assertNotRegex(text, f"not-theirs|777[.]?77|{other}\\b")
        whole = self.cluster.ledgerctl("audit", "report").stdout.split("report: ")[1].split()[0]
        self.assertEqual(self.call_as("tenant", "GET", f"{reports}/{whole}")[0], 404)
        self.assertEqual([one["id"] for one in self.call_as("tenant", "GET", reports)[1]["data"]], [report])
        self.assertIn("verdict: pass", self.ctl("audit report --only-ledger"))

    def book_berka(self):
        """Each account is funded on the day that it was opened. Its standing orders are paid once, at some time in the next year."""
        def rows(path):
            with open(path, encoding="utf-8") as file:
                return list(csv.DictReader(file, delimiter=";"))

        def opens(match, kind):
            return {"match": match, "type": kind, "open_on_first_credit": {"asset": "CZK/2"}}
        self.ask(200, "PUT", "/chart", {"classes": [
            {"match": "cash", "type": "asset"}, opens("customer:*", "liability"), opens("bank:*", "asset"), opens("fees:*", "revenue"),
            {"match": "bonus", "type": "expense"}, opens("capital", "equity")]})
        for account in ("cash", "bonus"):
            self.open(account, asset="CZK/2", limit="none")
        opened = {row["account_id"]: datetime.datetime.strptime("19" + row["date"], "%Y%m%d").date() for row in rows(ACCOUNTS)}
        deposits = [("cash", "capital", 10**9, datetime.date(1992, 12, 31))]
        deposits += [("bonus" if int(name) % 50 == 0 else "cash", f"customer:{name}", 500_000, day) for name, day in opened.items()]
        orders = []
        for row in rows(ORDERS):
            payer, day = f"customer:{row['account_id']}", opened[row["account_id"]] + datetime.timedelta(int(row["order_id"]) % 365)
            orders += [(payer, f"bank:{row['bank_to']}", int(row["amount"].replace(".", "")), day)]
            orders += [(payer, f"fees:{row['k_symbol']}", 1500, day)] * (row["k_symbol"] in ("UVER", "LEASING"))
        for batch in (some[first:first + 250] for some in (deposits, orders) for first in range(0, len(some), 250)):
            items = self.ask(200, "POST", "/transfers/batch", {"transfers": [
                {"debit_account": debit, "credit_account": credit, "amount": str(amount), "effective_date": str(day)}
                for debit, credit, amount, day in batch]})["data"]
            self.assertEqual({item["status"] for item in items}, {"posted"})

    @needs_data
    def test_hledger_and_beancount_compute_the_same_reports_from_berka(self):
        self.ledger = "berka"
        self.ctl("ledger create berka --placement spread --time-zone Europe/Prague")
        self.book_berka()
        for first, last in ((None, "1998-12-31"), ("1995-01-01", "1995-12-31")):
            days = f"until_date={last}" + (f"&from_date={first}" if first else "")
            sheet, income = (self.get(f"/reports/{path}")["data"][0] for path in (f"balance-sheet?on={last}", f"income-statement?{days}"))
            api = {name: int(value) for name, value in (sheet | income).items() if name not in ("asset", "classes")}
            self.assertNotIn(0, [api[name] for name in ("assets", "liabilities", "equity", "revenue", "expenses")])
            journal = self.file(self.get(f"/export?format=hledger&{days}"), "berka.journal")
            self.assertEqual(hledger_totals("bs", journal), {"Assets": api["assets"], "Liabilities": api["liabilities"], "Net": api["equity"]})
            self.assertEqual(hledger_totals("is", journal), {"Revenues": api["revenue"], "Expenses": api["expenses"], "Net": api["net_income"]})
            beans = json.loads(run("/usr/bin/python3", "-c", BEANCOUNT_TOTALS, self.file(self.get(f"/export?format=beancount&{days}"), "berka.bean")))
            self.assertEqual(beans, {"Assets": api["assets"], "Liabilities": -api["liabilities"], "Income": -api["revenue"],
                                     "Expenses": api["expenses"], "Equity": api["net_income"] - api["equity"]})


if __name__ == "__main__":
    unittest.main()
