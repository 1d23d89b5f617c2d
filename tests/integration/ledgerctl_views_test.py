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
