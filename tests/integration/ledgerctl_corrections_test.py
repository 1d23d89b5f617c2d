#!/usr/bin/env python3
"""Refunds, business days, periods, limits, search and personal texts as people meet them: in ledgerctl, in files, and after a restore."""
import json
import pathlib
import unittest

from backups import Backup
from business import DAY_ENDS, NOT_OVERDRAWN, Business, day
from cluster import until


class Tools(Business):
    def ctl(self, line, *more, code=0, cluster=None):
        """What it wrote, with single blanks; with --json just what is for programs."""
        done = (cluster or self.cluster).ledgerctl(*line.split(), *more, "--ledger", self.ledger, check=False)
        self.assertEqual(done.returncode, code, (line, done.stdout, done.stderr))
        return done.stdout if "--json" in line else " ".join((done.stdout + done.stderr).split())

    def found(self, line):
        return [json.loads(row)["id"] for row in self.ctl(f"transfer list --all --json {line}").splitlines()]

    def file(self, name, text=""):
        path = pathlib.Path(self.cluster.folder, name)
        path.write_text(text, encoding="utf-8")
        return path

    def test_audit_checks_write_json(self):
        self.begin()
        self.assertEqual(len(json.loads(self.ctl("audit watch --times 1 --json"))["data_centres"]), 3)
        proof = self.file("proof.json", self.ctl(f"audit proof get {self.ledger} fund --json"))
        for verb in ("verify", "recheck"):
            self.has(json.loads(self.ctl(f"audit proof {verb} {proof} --json")), proven=True, key_checked=False)
        keys = self.file("keys.pem", "".join(self.cluster.call(name, "GET", "/v1/audit/tree-heads")[1]["public_key"] for name in self.cluster.names))
        page = self.file("report.html")
        self.ctl(f"audit report --html {page}")
        self.has(json.loads(self.ctl(f"audit verify {page} --key {keys} --json")), verified=True)
        self.has(json.loads(self.ctl(f"audit verify {proof} --key {keys} --json", code=5)), verified=False)

    def test_transactions_of_holds_overdrafts_and_events(self):
        self.begin()
        self.ctl(f"account open card --asset USD/2 --limit {NOT_OVERDRAWN} --overdraft 5.00")
        self.ctl("transfer transaction card,shop,4.00 alice,shop,0.25 --timeout 1h --id pair")
        self.has(self.get("/transactions/pair"), status="pending")
        self.assertEqual(self.balance("shop"), 0)
        self.ctl("transfer post pair~0")
        self.assertIn("balance -4.00", self.ctl("account get card --snapshot"))
        self.assertIn("fund world -> alice 1000.00 USD/2", self.ctl("events"))

    def test_refunds_and_limits_speak_in_major_units(self):
        self.begin()
        self.pay("float", 10000, "world")
        self.pay("order", 10000)
        self.assertIn("refundable_amount 70.00", self.ctl(f"transfer reverse order --amount 30.00 --date {day()} --id part"))
        self.assertIn("100.00 USD was paid and 30.00 USD refunded; 70.00 USD is left", self.ctl("transfer reverse order --amount 70.01", code=1))
        self.assertIn("70.00 USD is left", self.ctl("transfer reverse order", code=1))
        for wrong in ("reverse order --amount 0", "reverse order --amount 1 --rest", f"reverse order --on {day()}",
                      f"transaction alice,shop,1 --execute-on {day(1)}", "post --debit alice --credit shop --amount 1 --personal {}"):
            self.ctl("transfer " + wrong, code=2)
        self.assertIn("amount 70.00", self.ctl("transfer reverse order --rest --id rest"))
        self.assertEqual(self.found("--follows order"), ["rest", "part"])

        self.ctl("transfer transaction alice,shop,50.00 shop,world,2.00 alice,world,1.00 --id sale")
        self.ctl("transaction reverse sale 3=1.00", code=2)
        self.assertIn("50.00 USD is left", self.ctl("transaction reverse sale 0=60.00", code=1))
        self.ctl("transaction reverse sale 0=40.00 sale~2=0")
        self.assertEqual([self.balance(name) for name in ("alice", "shop")], [98900, 11000])

        self.ctl("account open card --asset USD/2 --payment 25 --day 30.00")
        self.ctl("transfer hold --debit card --credit shop --amount 20.00 --timeout 1h --notice 5m --id held")
        self.assertIn("card may spend 25.00 USD in one payment", self.ctl("transfer post --debit card --credit shop --amount 26", code=1))
        self.assertIn("card may spend 30.00 USD a day; 10.00 USD is left until",
                      self.ctl("transfer post --debit card --credit shop --amount 11", code=1))
        shown = self.ctl("account spending card --payment none --month 99 --low-balance 5")
        self.assertIn("spending per day 30.00", shown)
        self.has(self.get("/accounts/card"), spending={"payment": None, "day": "3000", "month": "9900"}, low_balance="500")
        self.assertIn("spent this day 20.00", self.ctl("account spending card"))
        self.assertRegex(self.ctl("account holds card"), "debits_pending 20.00 .* held debit shop 20.00 20.00")
        self.has(json.loads(self.ctl("account holds alice --json")), data=[], has_more=False)
        events = self.ctl("events --types hold,refused --account card")
        self.assertIn("hold held card -> shop 20.00 USD/2", events)
        self.assertIn("spending_limit_exceeded", events)
        self.assertNotIn("order", events)

    def test_a_period_is_closed_and_its_report_is_proven(self):
        self.begin()
        self.assertIn("time_zone Europe/Berlin day_ends 17:00", self.ctl("ledger set --time-zone Europe/Berlin --day-ends 17:00"))
        self.ctl("transfer post --debit alice --credit shop --amount 12.50 --date 2020-03-31 --id march")
        self.assertIn("as booked until", self.ctl("account balance shop --on 2020-03-31"))
        self.assertIn("status closed", self.ctl("period close 2020-03-31"))
        self.assertIn("period_not_over", self.ctl(f"period close {day(2)}", code=1))
        self.assertIn("the first open day is 2020-04-01", self.ctl("transfer reverse march --amount 1 --date 2020-03-31", code=1))
        self.assertIn("concerns 2020-03-31", self.ctl("transfer reverse march --amount 1 --date 2020-04-01 --concerns 2020-03-31 --id mended"))
        self.assertRegex(self.ctl("account balance shop --on 2020-03-31"), "final, because the day is closed .* balance 12.50")
        self.assertRegex(self.ctl("account statement shop --on 2020-04-01"),
                         r"reference name settlement 2020-04-01 \S+ refund mended alice 1.00 11.50$")
        self.assertIn("shop USD/2 0.00 12.50 credit 12.50", self.ctl("ledger balance --accounts --on 2020-03-31"))
        self.assertIn("final, because the day is closed", self.ctl("ledger balance --on 2020-03-31"))
        self.assertIn("2020-03-31 closed", self.ctl("period list"))
        self.assertIn("shop USD/2 credit 0.00 0.00 12.50 12.50", self.ctl("period report 2020-03-31"))
        self.assertIn("period_closed through 2020-03-31", self.ctl("events --types period_closed"))
        self.assertIn("<ValDt><Dt>2020-04-01</Dt>", self.ctl("audit export --format camt.053 --account shop"))
        self.assertIn("; effective: 2020-03-31", self.ctl("audit export --format hledger"))

        self.assertIn("proven", self.ctl("period verify 2020-03-31"))
        period, report = json.loads(self.ctl("period get 2020-03-31 --json")), self.ctl("period report 2020-03-31 --json")
        key = self.file("key.pem", period["signature"]["public_key"])
        signed_by_others = [self.get("/periods/2020-03-31")["signature"] for _ in self.cluster.names]
        other = next(one for one in signed_by_others if one["data_centre"] != period["signature"]["data_centre"])
        for date, changes, text, code, said in (
                ("2020-03-31", {}, report, 0, "proven"), ("2020-03-31", {}, report.replace("1250", "1251"), 5, "report's SHA-256 is"),
                ("2020-03-30", {}, report, 5, "this is the period"),
                ("2020-03-30", {"through": "2020-03-30"}, report, 5, "the signature is for a different report or period"),
                ("2020-03-31", {"signature": other}, report, 5, "does not match the key")):
            files = ["--period", self.file("period.json", json.dumps({**period, **changes})), "--report", self.file("report.json", text)]
            self.assertIn(said, self.ctl(f"period verify {date}", *files, "--key", key, code=code))

        rows = self.file("late.csv", "id,day,amount\nlate,2020-03-30,1.00\nfine,2020-04-02,2.00\n")
        for more in ("--dry-run", "--batch 1", ""):
            self.assertIn("period_closed; the first open day is 2020-04-01", self.ctl(
                "import --id {id} --date {day} --amount {amount} --debit alice --credit shop --asset USD/2 " + more, rows, code=5))

        self.begin(time_zone="America/New_York", day_ends="00:00")
        self.ctl("import --id {id} --date {day} --amount {amount} --debit alice --credit shop --asset USD/2", rows)
        self.assertEqual([self.balance("shop", on) for on in ("2020-03-29", "2020-03-30")], [0, 100], "a day without a time is the ledger's")

    def test_transfers_and_accounts_are_found(self):
        self.begin()
        self.assertIn("search", self.ctl("transfer list --metadata order=1", code=1))
        self.ctl("ledger set --search all", code=2)
        self.assertIn("search reference,amount,refused,metadata.order", self.ctl("ledger set --search metadata.order,reference,amount,refused"))
        for number in range(1, 6):
            self.pay(f"p{number}", 100 * number, reference=f"Invoice {number}", metadata={"order": f"a,{number % 2}"})
        self.assertEqual(self.found("--metadata order=a,1 --reference-prefix inv --amount-min 2.00 --account shop"), ["p5", "p3"])
        self.assertEqual(self.found(f"--amount 4.00 --asset USD/2 --on {day()}"), ["p4"])
        self.ctl("transfer list --amount 4.00", code=2)
        self.assertIn("there are more results", self.ctl("transfer list --reference-prefix inv --max 2"))
        self.assertIn("shop has 15.00 USD left", self.ctl("transfer post --debit shop --credit alice --amount 16", code=1))
        self.assertIn("insufficient_funds shop has 15.00 USD left", self.ctl("transfer list --status refused"))
        self.ctl(f"transfer post --debit alice --credit shop --amount 1 --execute-on {day(3)} --retry-until {day(5)} --id rent")
        self.assertEqual(self.found("--status planned"), ["rent"])
        self.assertIn("moved no money", self.ctl(f"audit proof get {self.ledger} rent", code=1))
        self.ctl("transfer void rent")
        self.ctl("account metadata shop order=7")
        self.assertEqual([one["id"] for one in json.loads(self.ctl("account list --metadata order=7 --json"))["data"]], ["shop"])

    def test_the_names_of_an_import_can_be_forgotten(self):
        self.begin()
        rows = self.file("names.csv", "Date,Amount,Name,Description,Reference,Customer\n2020-01-02,1.00,Ada Lovelace,Engine,for Ada,7\n"
                                      f"2020-01-03,2.00,Bob,Hat,{'Bob ' * 70},8\n2020-01-04,3.00,Bob,Hat,,\n")
        line = "import --amount {Amount} --debit alice --credit shop --asset USD/2"
        self.ctl(line + " --subject c:{Customer} --dry-run", rows, code=5)
        self.assertIn("--subject needs it", self.ctl(line + " --subject c:{Customer}", rows, code=5))
        [paid] = self.found("--subject c:7")
        self.assertEqual(json.loads(self.ctl(f"transfer personal {paid} --json"))["personal"],
                         {"reference": "for Ada", "counterparty": "Ada Lovelace", "text": "Engine"})
        self.assertNotRegex(json.dumps([self.get(f"/transfers/{paid}"), self.get("/imports")]), "for Ada|Lovelace|Engine|Bob Bob")
        self.assertIn("already there 1", self.ctl(line + " --subject c:{Customer}", rows, code=5))
        self.assertIn("already belongs to another payment", self.ctl(line + " --dry-run", rows, code=5), "never paid twice")

        self.ctl("account personal alice --subject c:7 --personal", '{"name": "Ada"}')
        self.assertIn("name Ada", self.ctl("account personal alice"))
        self.assertIn("alice", self.ctl("account list --subject c:7"))
        self.assertIn("active", self.ctl("subject status c:7"))
        until(lambda: self.cluster.ledgerctl("subject", "forget", "c:7", "--ledger", self.ledger, check=False).returncode == 0, 20, "it is forgotten")
        self.assertIn("was erased", self.ctl(f"transfer personal {paid}"))
        self.ctl("account personal alice --subject", "")
        self.assertIn("has no subject", self.ctl("account personal alice"))

    def test_what_a_restore_left_out_is_sent_again(self):
        self.ledger = "resent"
        self.ctl(f"ledger create resent --placement spread --day-ends {DAY_ENDS}")
        for name in ("world", "shop"):
            self.open(name, limit="none")
        self.ctl("period close 2019-12-31")
        before = self.pay("early", 1, "world", subject="ada", personal={"name": "Ada"})["committed_at"]
        until(lambda: self.get("/trial-balance")["at"] > before, 10, "time has passed")
        before = self.get("/trial-balance")["at"]
        self.ctl(f"account open alice --asset USD/2 --limit {NOT_OVERDRAWN} --day 500 --low-balance 1 --subject ada --personal", '{"a":1}')
        self.pay("fund", 100000, "world", "alice", effective_date="2020-01-02", concerns="2019-12-01")
        self.pay("named", 1000, subject="ada", personal={"name": "Ada"})
        self.pay("gone", 7, subject="bob", personal={"name": "Bob"})
        self.refund("named", id="part", amount="300", effective_date=day(1))
        self.refund("named", id="rest", rest=True)
        self.ctl("transfer transaction alice,shop,50.00 shop,world,2.00 alice,world,1.00 --id sale")
        self.ctl("transaction reverse sale 0=40.00 2=0 --id back")
        self.pay("held", 5, pending=True, timeout_seconds=3600, notice_seconds=60)
        self.pay("later", 11, execute_on=day(3), retry_until=day(4))
        self.ctl("transfer void later --id never")
        self.pay("today", 13, execute_on=day())
        until(lambda: self.get("/transfers/today")["status"] == "executed", 20, "the plan is paid")
        until(lambda: self.cluster.ledgerctl("subject", "forget", "bob", "--ledger", self.ledger, check=False).returncode == 0, 20, "it is forgotten")
        backup = Backup(self, self.cluster)
        backup.copy()
        self.assertNotIn("(later)", backup.read("--ledger", self.ledger, "--format", "hledger"))
        ids = self.file("behind.csv", backup.read("--ledger", self.ledger, "--format", "csv", "--after", before) + "early\n")

        new = backup.restored("--at", before)
        self.assertIn("proven", self.ctl("period verify 2019-12-31", cluster=new))
        sent = json.loads(self.ctl("backup resend --json --ids", ids, *backup.source, cluster=new))
        self.assertEqual([note.split(":")[0] for note in sent["notes"] if "encrypted" in note], ["account alice", "named", "gone"])
        until(lambda: "executed" in self.ctl("transfer get today", cluster=new), 20, "the plan is paid again")
        self.has(json.loads(self.ctl("backup resend --json --ids", ids, *backup.source, cluster=new)), posted=0, there_before=13, refused=[])
        for path, names in (("/accounts/alice", "balances spending low_balance subject"), ("/accounts/shop", "balances"),
                            ("/transfers/fund", "effective_date concerns"), ("/transfers/part", "amount effective_date"),
                            ("/transfers/held", "notice_seconds"), ("/transfers/later", "status execute_on retry_until")):
            was = self.get(path)
            self.has(new.call("dc1", "GET", "/v1/ledgers/resent" + path)[1], **{name: was[name] for name in names.split()})


if __name__ == "__main__":
    unittest.main()
