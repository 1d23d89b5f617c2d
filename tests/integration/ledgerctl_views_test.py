#!/usr/bin/env python3
"""What ledgerctl prints of a real cluster cannot be mistaken for money that moved, or for a check that was made."""
import hashlib
import json
import os
import pathlib
import unittest
from unittest import mock

from backups import Backup
from cluster import KEY, Cluster, until
from releases import needs_release, unpack


class Views(unittest.TestCase):
    def setUp(self):
        self.cluster = self.enterContext(Cluster())
        self.cluster.start()
        self.cluster.wait_ready()
        for account in ("ann", "shop"):
            self.cluster.open_account(account, limit="none")

    def ctl(self, line, code=0):
        done = self.cluster.ledgerctl(*line.split(), check=False)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout

    def test_a_hold_its_capture_and_its_void_are_told_apart(self):
        self.ctl("transfer hold --debit ann --credit shop --amount 20.00 --id h1")
        self.ctl("transfer post h1 --amount 5.00 --keep-rest --id part")
        self.assertNotIn("0.00", self.ctl("transfer void h1 --id rest"))
        listed = self.ctl("transfer list --account ann")
        for row in (r" h1 .* 20\.00 .* hold\n", r" part .* 5\.00 .* capture of h1\n", r" rest +ann +shop +USD/2 .* void of h1\n"):
            self.assertRegex(listed, row)
        until(lambda: "rest  ann -> shop  void of h1\n" in self.ctl("events --types all"), 20, "the void names its hold")

    def test_the_upgrade_status_has_a_line_for_each_node(self):
        self.assertRegex(self.ctl("cluster upgrade status"), r"\ndc1 .*\ndc2 .*\ndc3 .*\n")

    def test_an_amount_is_searched_in_its_asset(self):
        self.assertEqual(self.cluster.call("dc1", "PATCH", "/v1/ledgers/main", {"search": {"amount": True}})[0], 200)
        for account in ("yen-1", "yen-2"):
            self.ctl(f"account open {account} --asset JPY/0")
        self.ctl("transfer post --debit yen-1 --credit yen-2 --amount 90 --id in-yen")
        self.ctl("transfer post --debit ann --credit shop --amount 0.90 --id in-dollars")
        found = until(lambda: self.cluster.ledgerctl("transfer", "list", "--asset", "USD/2", "--amount", "0.90", check=False).stdout, 20, "the index")
        self.assertIn("in-dollars", found)
        self.assertNotIn("in-yen", found)

    def test_a_read_by_day_is_not_local_and_has_a_token(self):
        self.ctl("account balance ann --local --on 2026-01-01", code=2)
        self.ctl("transfer post --debit ann --credit shop --amount 1.00")
        connection = self.cluster.connect("dc1")
        self.addCleanup(connection.close)
        for path in ("accounts/ann/balance", "accounts/ann/postings", "trial-balance"):
            def token():
                connection.request("GET", f"/v1/ledgers/main/{path}?on=2026-01-01", headers={"Authorization": f"Bearer {KEY}"})
                answer = connection.getresponse()
                answer.read()
                return answer.status == 200 and [answer.getheader("Consistency-Token")]
            self.assertIsNotNone(until(token, 20, path)[0], path)

    def test_one_node_alone_is_no_comparison(self):
        done = self.cluster.run("ledgerctl", "audit", "quick", "--wait", "1s", "--endpoints", f"https://127.0.0.1:{self.cluster.https['dc1']}",
                                "--ca", self.cluster.ca, "--api-key-file", self.cluster.key_file, check=False)
        self.assertEqual(done.returncode, 3, done.stdout + done.stderr)
        self.assertIn("no replicas were compared", done.stdout)


class Orders(unittest.TestCase):
    def start(self, **options):
        keys = [{"name": name, "scopes": scopes, "sha256": hashlib.sha256(name.encode()).hexdigest()}
                for name, scopes in (("sam", ["*"]), ("sue", ["*"]), ("till", ["payer"]))]
        self.cluster = self.enterContext(Cluster(shards=2, extra_config={"api_keys": keys}, **options))
        self.cluster.start()
        self.cluster.wait_ready()
        for account in ("bank", "promo", "ann", "shop", "fees"):
            self.cluster.open_account(account, limit="none")
        self.ctl("transaction create bank,promo,100.00 bank,ann,1000.00")

    def ctl(self, line, code=0, key="sam"):
        """Both output streams, with single blanks."""
        key_file = pathlib.Path(self.cluster.folder, key)
        key_file.write_text(key)
        with mock.patch.object(self.cluster, "key_file", key_file):
            done = self.cluster.ledgerctl(*line.split(), check=False)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return "".join(" ".join(row.split()) + "\n" for row in (done.stdout + done.stderr).splitlines())

    def shows(self, line, *patterns, **options):
        text = self.ctl(line, **options)
        for pattern in patterns:
            self.assertRegex(text, pattern)
        return text

    def hold_ride(self):
        self.ctl("transaction hold shop,fees,0.40 promo=5.00+ann,shop,4.00 --id ride --code fare --reference trip")

    def check_a_waived_first_leg(self):
        self.hold_ride()
        self.shows("transaction capture ride 0=0 1=3.00 --id done", "kind: capture of ride\n", "done~0 shop fees USD/2 posted void of ride~0\n")
        self.shows("transaction list --reference trip --related", " done .* capture of ride\n", " ride 4.00 0.00 3.00 0.00 USD/2")
        self.shows("account statement shop", "done~1 promo 3.00 3.00 fare trip")

    def pending_approval(self):
        (approval,) = json.loads(self.ctl("approval list --json"))["data"]
        return approval["id"], f"approval approve {approval['id']} --digest {approval['digest']}"

    def test_captures_and_refunds_say_what_they_did(self):
        self.start()
        self.check_a_waived_first_leg()
        self.ctl("transaction refund ride --amount 1.00 --pending --id wire")
        self.ctl("transaction capture wire --id wired", key="sue")
        self.ctl("transfer refund wired --id bounced --code returned")
        for line in ("transaction get ride", "transaction list --reference trip --related", "transfer list --account promo"):
            self.shows(line, " wire .*pending refund of ", " wired .*refund that confirms wire", " bounced .*reversal of refund wired")
        self.shows("transaction get wired", "author: sue\n")
        self.shows("transfer get bounced", "type refund_reversal\n", "author sam\n", "original_code fare\n")
        self.shows("account statement shop", " refund wired .* fare trip\n", " refund_reversal bounced .* returned trip\n")
        self.assertEqual([line["original"]["code"] for line in json.loads(self.ctl("account statement shop --json"))["data"]], ["fare"] * 3)
        until(lambda: "refund_reversed bounced promo -> shop 1.00" in self.ctl("events --types refund"), 20, "the undone refund has its event")

    def test_each_leg_shows_its_money(self):
        self.start()
        self.hold_ride()
        self.ctl("transaction adjust ride --amount 20.00")
        self.ctl("transaction capture ride --amount 10.00 --keep-rest")
        self.ctl("transaction refund ride --amount 2.00")
        self.shows("transaction get ride", "status held captured refunded\n", "ride~0 shop fees 0.40 USD/2 pending 1.00 1.00 0.20\n",
                   "ride~1 promo shop 4.00 USD/2 posted 0.00 5.00 1.00\n", "ride~2 ann shop 0.00 USD/2 pending 10.00 5.00 1.00\n")
        self.ctl("transaction hold promo=5.00+ann,shop,4.00 --id short")
        self.ctl("transaction adjust short --amount 9.00")
        self.shows("transaction capture short 0=1.00 1=2.00", "promo shop 1.00", "ann shop 2.00")
        self.shows("transaction create promo=5.00+ann,shop,7.00 --asset USD/2 --id blind", "transfer status\nblind~0 posted\nblind~1 posted\n$",
                   key="till")

    def set_chart(self, text, ledger="main"):
        path = pathlib.Path(self.cluster.folder, "chart.yaml")
        path.write_text(text)
        self.ctl(f"chart set {path} --ledger {ledger}")

    def test_named_legs_shares_and_refund_options(self):
        self.start()
        self.set_chart("classes: [{match: goodwill, type: expense, pays_refunds: yes}]")
        self.ctl("account create goodwill --asset USD/2 --limit debits_must_not_exceed_credits")
        self.ctl("account create wallet --asset USD/2 --limit debits_must_not_exceed_credits --overdraft 3.00")
        self.cluster.open_account("via")
        self.ctl("transaction hold wallet=overdraft+bank=50.00=unlimited,via,10.00,name=fare via,fees,share,name=booking,of=fare,fixed=2.50 "
                 "via,fees,share,name=fee,of=fare,less=booking,rate=1/3,round=down,min=0.10,max=9.00 via,shop,rest,name=driver,of=fare,code=ride "
                 "ann,shop,0,name=tip --id ride --timeout 1h --notice 1m")
        self.ctl("transaction adjust ride fare=20.00")
        self.shows("transaction get ride", " booking via fees 2.50 USD/2 pending 2.50 ", " fee via fees 2.50 USD/2 pending 5.83 ")
        self.shows("transaction capture ride tpi=1.00", "tpi", code=1)
        self.shows("transaction capture ride fare=17.50 tip=1.00 --over-capture --id done", " fare wallet via 3.00 ", " fare bank via 14.50 ",
                   " booking via fees 2.50 ", " fee via fees 5.00 ", " driver via shop 10.00 ", " tip ann shop 1.00 ")
        refund = "transaction refund ride --amount 3.00 --keep booking,tip --paid-by driver=goodwill"
        self.shows(refund, "insufficient_funds", "goodwill", code=1)
        self.ctl("transfer create --debit bank --credit goodwill --amount 2.00")
        self.shows(refund, " paid for", " driver goodwill via 2.00 USD/2 posted shop\n")
        self.shows("transaction get ride", " booking .* 2.50 0.00\n", " driver via shop 5.00 USD/2 posted 0.00 10.00 2.00\n")
        self.shows("transaction refund ride tip=1.50 --only-named --force", "refund_exceeds_payment", code=1)
        self.ctl("transaction refund ride tip=1.50 --only-named --force --over-refund")
        self.shows("transaction get ride", " tip .* 1.00 1.50\n")
        self.shows("account statement shop", " 10.00 10.00 ride driver\n")

    def test_an_advice_is_shown_with_its_author(self):
        self.start()
        self.ctl("transaction hold ann,shop,10.00 shop,fees,1.00 --id order")
        self.ctl("transaction void order")
        self.shows("transaction capture order --amount 5.00 --advice --id late", "author: ", " advice\n", " shop fees 0.50 USD/2 posted .*yes\n")
        self.shows("transfer create --debit ann --credit fees --amount 1.00 --advice", "forced yes\n", "advice yes\n", "author ")

    def test_a_chart_keeps_its_overdrawn_label_in_a_file(self):
        self.start()
        self.set_chart("classes:\n  - match: ann\n    type: liability\n    Overdrawn as: Overdrafts\n")
        self.set_chart(self.cluster.ledgerctl("chart", "get").stdout)
        self.assertEqual(json.loads(self.ctl("chart get --json"))["classes"][0]["overdrawn_as"], "Overdrafts")

    def test_a_settlement_its_lines_and_totals(self):
        self.start()

        def sell(name, amount):
            return json.loads(self.ctl(f"transfer create --id {name} --debit ann --credit shop --amount {amount} --code sale --json"))["committed_at"]
        first, second = sell("early", "40.00"), sell("late", "20.00")
        settle = "transfer settle --debit shop --credit bank --amount 900.00 --reserve-rate 10/100 --reserve-days 30 --code payout"
        self.shows(f"{settle} --until {first} --pending --id week-1", "amount 36.00\n", "status pending\n", "credits 40.00\n", "reserved 4.00\n")
        self.shows(f"{settle} --until {first} --id again", "already_settled", code=1)
        self.shows("transfer void week-1", "of_settlement week-1\n")
        self.ctl(f"{settle} --until {second} --id week-2")
        self.shows("transfer get week-2", "amount 54.00\n", "previous week-1\n", "brought_forward 40.00\n", r"failed week-1 \(36.00\)")
        self.assertNotIn("late", self.shows("account statement shop --settlement week-1", " early .* sale week-1\n"))
        self.ctl("transfer refund late --amount 5.00 --code return")
        self.shows("account totals shop", "payout 1 54.00 0.00 -54.00\n", "sale 2 0.00 60.00 60.00\n", r"\(all codes\) 4 59.00 60.00 1.00\n")
        self.shows("account totals shop --group-by original_code --from-date 2020-01-01", "from 2020-01-01", "sale 3 5.00 60.00 55.00\n")
        self.shows(settle, "--until is needed", code=2)

    def test_annotations_are_changed_found_and_announced(self):
        self.start()
        self.ctl("transfer create --debit ann --credit shop --amount 1.00 --id pay")
        self.shows("transaction annotate pay invoice=7 --dry-run", "dry run")
        self.shows("transaction annotate pay invoice=7 old=x --if-version 0", "version 1\n")
        self.shows("transaction annotate pay invoice=8 --if-version 0", "precondition_failed", code=1)
        self.ctl("transaction annotate pay invoice=77 old=", key="sue")
        self.shows("transaction annotations pay", "version 2\n", "author sue\n", 'annotations {"invoice":"77"}\n')
        for line in ("transfer get pay", "transaction get pay", "transfer list --account shop", "transaction list --annotations invoice=77"):
            self.shows(f"{line} --with-annotations", '{"invoice":"77"}')
        self.assertNotIn("pay", self.ctl("transaction list --annotations invoice=7"))
        until(lambda: 'annotated pay version 2 {"invoice":"77"}' in self.ctl("events --types annotated"), 20, "the change has its event")

    def test_starter_charts_and_translated_reports(self):
        self.start()
        self.ctl("ledger create firm")
        for kind in ("marketplace", "cards", "wallet"):
            self.set_chart(self.cluster.ledgerctl("chart", "init", kind, "--asset", "EUR/2").stdout, "firm")
            chart = json.loads(self.ctl("chart get --ledger firm --json"))
            self.assertEqual({one["require"]["asset"] for one in chart["classes"]}, {"EUR/2"})
            self.set_chart(self.cluster.ledgerctl("chart", "get", "--ledger", "firm").stdout, "firm")
            again = json.loads(self.ctl("chart get --ledger firm --json"))
            self.assertEqual((again["classes"], again["year_starts"], again["closing_code"]), (chart["classes"], "01-01", "closing"))
        self.shows("account create bank:main --asset EUR/2 --ledger firm", "class_requirement_not_met", "debit", code=1)
        rows = pathlib.Path(self.cluster.folder, "fees.csv")
        rows.write_text("day,amount\n2024-05-01,10.00\n2025-05-01,30.00\n")
        self.ctl(f"import {rows} --id fee-{{day}} --debit bank:main --credit fees --amount {{amount}} --date {{day}} --asset EUR/2 --ledger firm "
                 "--open-accounts none")
        sheet = "report balance-sheet --ledger firm --on 2025-12-31"
        until(lambda: self.cluster.ledgerctl(*sheet.split(), check=False).returncode == 0, 60, "the index of reports")
        self.shows(f"{sheet} --in USD/2 --rates EUR/2=2 --average-rates EUR/2=1.5 --historical-rates EUR/2=1", "Assets 80.00\n",
                   "Earlier years 10.00\n", "This year 45.00\n", "Translation difference 25.00\n", "EUR/2 2 1.5 1\n")
        self.shows(f"{sheet} --in USD/2", "such as --rates EUR/2=1.25", code=1)
        self.shows("report income-statement --ledger firm --in JPY/0 --rates EUR/2=160", "Net income 6400\n")

    def test_an_approval_shows_its_amounts_and_what_replaced_it(self):
        self.start()
        self.ctl("account open wallet --asset USD/2 --limit debits_must_not_exceed_credits")
        self.ctl("approval rules USD/2=50.00 chart")
        self.ctl("transaction hold ann,shop,200.00 shop,fees,2.00 --id order")
        self.ctl("transaction capture order --amount 60.00 --keep-rest")
        self.assertNotIn("approval", self.ctl("transaction refund order --amount 1.00 --dry-run"))
        self.shows("transaction refund order --rest --dry-run", "approval needed: .* it refunds 60.00 USD\n")
        self.shows("account limit wallet --overdraft 70.00 --dry-run", "approval needed: ")
        chart = pathlib.Path(self.cluster.folder, "chart.json")
        chart.write_text(json.dumps({"classes": [{"match": "fees", "type": "revenue"}]}))
        self.shows(f"chart set {chart} --dry-run", "approval needed: ")
        self.ctl("transaction refund order --rest --id back", code=1)
        first, approve = self.pending_approval()
        self.shows(f"approval get {first}", "POST /v1/ledgers/main/transactions/order/refund\n")
        self.ctl("transaction capture order")
        said = self.shows(approve, "status failed\n", "amounts 60.00 USD\n", "nothing was booked, because", code=1, key="sue")
        second, approve = self.pending_approval()
        self.assertIn(f"ledgerctl approval get {second} --ledger main", said)
        self.shows("approval list --status any", f"{first} failed, replaced by {second} ", f"{second} pending .* 200.00 USD it refunds")
        self.shows(approve, "status done\n", "amounts 200.00 USD\n", key="sue")
        until(lambda: f"{second} done" in self.ctl("events --types approval_finished"), 20, "the approval has its event")
        self.shows("events --types approval_requested,approval_finished", f"approval_requested {first} pending POST .* 60.00 USD requested by sam\n",
                   f"approval_finished {first} failed .* decided by sue replaced by {second}\n")
        self.assertNotIn("approval_", self.ctl("events --types all"))
        self.ctl("transaction create ann,shop,90.00 shop,ann,80.00 --id trade")
        self.ctl("transaction refund trade --pending", code=1)
        self.shows(f"approval get {self.pending_approval()[0]}", r"amounts 10.00 USD \(up to 90.00 USD\)", r"it refunds 10.00 USD \(up to 90.00 USD")

    @needs_release("2db4a0e")
    def test_a_node_of_the_previous_release(self):
        self.start(ledgerd=os.path.join(unpack(self, "2db4a0e"), "ledgerd"))
        self.check_a_waived_first_leg()
        self.shows("transaction get ride", "status held captured\n", "ride~1 promo shop 4.00 USD/2 posted 0.00 3.00\n", "done capture of ride")
        self.ctl("approval rules USD/2=1.00")
        self.shows("transfer refund done~1 --dry-run", "dry run")
        self.ctl("transfer refund done~1", code=1)
        self.shows(self.pending_approval()[1], "status done\n", "it refunds 3.00 USD", key="sue")

    def test_a_backup_has_standby_and_reopened_legs(self):
        self.start()
        backup = Backup(self, self.cluster)
        before = json.loads(self.ctl("transfer create --debit bank --credit ann --amount 1.00 --json"))["committed_at"]
        self.hold_ride()
        self.cluster.open_account("unused")
        steps = ["transaction adjust ride --amount 20.00", "transaction adjust ride --amount 0.01", "transaction adjust ride --amount 9.00",
                 "transaction capture ride --amount 7.00 --keep-rest", "transaction refund ride --amount 1.40",
                 "transaction hold promo=5.00+unused+ann,shop,4.00", "transaction adjust step-5 --amount 8.00",
                 "transfer capture step-5~2 --amount 4.00 --over-capture"]
        for number, step in enumerate(steps):
            self.ctl(f"{step} --id step-{number}")
        backup.copy()
        self.assertIn(",adjust,", backup.read("--format", "csv"))
        entries = [[line for line in journal.splitlines() if "step-" in line]
                   for journal in (backup.read("--format", "hledger"), self.cluster.call("dc1", "GET", "/v1/ledgers/main/export?format=hledger")[1])]
        self.assertTrue(entries[0])
        self.assertCountEqual(*entries)
        totals = ("debits_posted", "credits_posted", "debits_pending", "credits_pending")
        read = {one["id"]: [one[name] for name in totals] for one in json.loads(backup.read("--json"))["accounts"]}
        ids = pathlib.Path(self.cluster.folder, "ids")
        ids.write_text("ride\n" + "".join(f"step-{number}\n" for number in range(len(steps))))
        restored = backup.restored("--at", before)
        for said in ("9 booked, 0 already", "0 booked, 9 already"):
            self.assertIn(said, restored.ledgerctl("backup", "resend", *backup.source, "--ids", ids).stdout)
        for cluster in (self.cluster, restored):
            self.assertEqual({account: [cluster.account("dc1", account)["balances"][name] for name in totals] for account in read}, read)


if __name__ == "__main__":
    unittest.main()
