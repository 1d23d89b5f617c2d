#!/usr/bin/env python3
"""What ledgerctl sends for its flags, and how it shows ids and amounts."""
import json
import unittest

from scripted_api import ANYTHING, ScriptedApi, problem

DAY, TIME = "2026-03-31", "2026-03-31T10:00:00Z"
OF_WRITE = [f"--date {DAY}", f"--concerns {DAY}", "--code c", "--reference r", "--dry-run"]
OF_PAYMENT = [*OF_WRITE, "--subject s", "--asset EUR/3"]
OF_LIST = ["--max 7"]
OF_RECONCILING = ["--strict", f"--through {DAY}", "--days 3", "--tolerance 0.05", "--group-by payout", "--transit-days 0", "--dry-run"]
# A command line, and flags of which each must change its requests.
EFFECTS = {
    "transfer post --debit a --credit b --amount 1 --id t": [*OF_PAYMENT, "--up-to", f"--execute-on {DAY}", "--advice"],
    "transfer hold --debit a --credit b --amount 1 --id t": [*OF_PAYMENT, "--timeout 1h", "--advice"],
    "transfer transaction a,b,1 b,c,1 --id t": [*OF_PAYMENT, "--timeout 1h", "--advice"],
    "transfer transaction a,b,1 --id t --timeout 1h --subject s": ["--notice 1m", "--personal {}"],
    "transfer post h --id t": [*OF_WRITE, "--amount 1"],
    "transfer post h --id t --amount 1": ["--keep-rest", "--advice"],
    "transaction capture x --id t --amount 1": ["--advice"],
    "transfer void h": ["--id t", "--code c", "--reference r", "--dry-run"],
    "transfer reverse p --id t": [*OF_WRITE, "--amount 1", "--rest", "--advice"],
    "transfer list --account a": [*OF_LIST, "--status posted", "--code c", "--reference r", "--reference-prefix r", "--metadata k=v", "--amount 1",
                                  "--amount-min 1", "--amount-max 1", f"--on {DAY}", f"--from-date {DAY}", f"--until-date {DAY}", "--follows p",
                                  "--subject s"],
    "transaction reverse x --id t": [*OF_WRITE, "--keep fee", "--paid-by sale=goodwill", "--only sale", "--advice"],
    "transaction create a,b,1,name=sale --id t": ["--customer-pays sale"],
    "transaction create a,b,1,name=sale --id t --customer-pays sale": ["--customer-receives coupon"],
    "transaction check": ["--account a"],
    "transaction refund x --id t --force": ["--over-refund"],
    "transaction refund x --id t --advice": ["--over-refund"],
    "transaction annotate x k=v": ["--dry-run"],
    "transaction get x": ["--with-annotations"],
    "transaction list --account a": ["--annotations k=v", "--with-annotations"],
    f"transfer settle --debit a --credit b --amount 1 --id t --until {TIME}": [*OF_PAYMENT, "--pending", "--reserve-rate 1/10 --reserve-days 3"],
    f"transfer settle --debit a --credit b --amount 1 --id t --until {TIME} --reserve-rate 1/10 --reserve-days 3": [
        "--reserve-of-net", "--min-amount 1", "--fee-account f --fee-rate 1/100", "--fee-account f --fee-fixed 1"],
    "account totals a": [f"--from-date {DAY}", f"--until-date {DAY}", "--group-by original_code"],
    "report balance-sheet --in USD/2": ["--rates EUR/2=1", "--average-rates EUR/2=1", "--historical-rates EUR/2=1"],
    "account open a --asset USD/2": ["--limit debits_must_not_exceed_credits", "--normal-side debit", "--payment 1", "--day 1", "--month 1",
                                     "--low-balance 1", "--subject s", "--dry-run"],
    "account open a --asset USD/2 --limit debits_must_not_exceed_credits": ["--overdraft 5"],
    "account get a": ["--local", "--snapshot"],
    "account list": [*OF_LIST, "--prefix p", "--subject s", "--metadata k=v", "--local", "--snapshot"],
    "account statement a": [*OF_LIST, f"--from {TIME}", f"--until {TIME}", f"--on {DAY}", "--newest-first", "--local", "--snapshot"],
    "account balance a": [f"--on {DAY}", f"--at {TIME}", "--local", "--snapshot"],
    "account limit a --overdraft 5": ["--limit debits_must_not_exceed_credits", "--dry-run", "--force"],
    "account spending a": ["--payment 1", "--day 1", "--month 1", "--low-balance 1", "--local", "--snapshot"],
    "account freeze a": ["--side debits", "--dry-run"],
    "ledger create shop": ["--placement spread", "--sandbox", "--time-zone UTC", "--day-ends 18:00", "--search amount"],
    "ledger balance": [f"--on {DAY}", f"--at {TIME}", "--accounts", "--prefix p"],
    "keys make k --scopes payer --certificate-name n": ["--ledgers shop", "--person p", "--expires never", "--test", "--rate 5"],
    "keys rotate k --certificate-name n": ["--overlap 5", "--expires never"],
    "webhook create w --url u": ["--types payment", "--account a", "--unordered a", "--max-events 2", "--hold-for 1m"],
    "approval rules periods": ["reconciliation"],
    "audit settings set a settings.json": ["--dry-run"],
    "audit reconcile --again --account a": OF_RECONCILING,
    "audit reconcile --again --account a --dry-run": ["--settings settings.json"],
    "audit reconcile rows.csv --account a": [*OF_RECONCILING, "--replaces r"],
    "audit decide r withdraw --why wrong": ["--release"],
    "events": [*OF_LIST, "--types all", "--account a", "--start newest", "--cursor c"],
}
FOREIGN = {"ledger": "bank", "id": "in-1", "debit_account": "vault", "debit_ledger": "bank", "credit_account": "till", "amount": "1050",
           "asset": "USD/2", "status": "posted"}
OWN = {**FOREIGN, "ledger": "main", "id": "own-1", "debit_ledger": None}


def listing(*data):
    return lambda _: (200, {"data": data, "has_more": False, "asset": "USD/2"})


class Requests(unittest.TestCase):
    def setUp(self):
        self.api = self.enterContext(ScriptedApi())

    def requests(self, words, **responses):
        done = self.api.run(words, **responses)
        self.assertEqual(done.returncode, 0, done.stderr)
        return self.api.requests

    def test_each_flag_changes_what_is_sent(self):
        self.api.file("settings.json", '{"strict": true}')
        self.api.file("rows.csv", "date,amount\n2026-03-31,1.00\n")
        for words, flags in EFFECTS.items():
            plain = self.requests(words)
            for flag in flags:
                with self.subTest(words=words, flag=flag):
                    self.assertNotEqual(self.requests(f"{words} {flag}"), plain)

    def test_a_transaction_with_a_timeout_is_made_of_holds(self):
        body = json.loads(self.requests("transfer transaction a,b,1 b,c,2 --timeout 1h --notice 5m --id t")[-1].split(" ", 2)[2])
        self.assertEqual([(one["pending"], one["timeout_seconds"], one["notice_seconds"]) for one in body["transfers"]], [(True, 3600, 300)] * 2)

    def test_an_account_is_opened_with_its_overdraft(self):
        self.assertIn('"overdraft":"550"', self.requests("account open a --asset USD/2 --limit debits_must_not_exceed_credits --overdraft 5.50")[0])

    def test_a_wrong_command_line_sends_nothing(self):
        for words, named in (("transfer void h --amount 1", "--amount"), ("transfer get t --dry-run", "--dry-run"), ("imports more", "more"),
                             ("transfer post --debit a --credit b --amount 1 --id=", "--id"), ("cluster drain n --timeout soon", "--timeout"),
                             ("account open a --asset USD/2 --overdraft 5", "--overdraft"), ("account limit a none --limit other", "--limit"),
                             ("audit export --format hledger --json", "--json"), ("audit decide r --json --max 5", "--max"),
                             ("audit reconcile --account a", "--again"), ("audit reconcile f --again --account a", "--again"),
                             ("audit reconcile f --account a --settings s", "--dry-run"), ("audit reconcile f --account a --through 5", "--through"),
                             ("audit reconcile f --account a --replaces=", "--replaces"), ("audit decide r book", "--all"),
                             ("transfer capture h --advice", "--amount"), ("account close a --force", "--force"),
                             ("transfer create --debit a --credit b --amount 1 --advice --up-to", "--advice"),
                             (["transfer", "void", "h", "--reference", b"Stra\xdfe"], "--reference is not valid UTF-8")):
            with self.subTest(words=words):
                done = self.api.run(words)
                self.assertEqual((done.returncode, self.api.requests), (2, []))
                self.assertIn(named, done.stderr)

    def test_a_wrong_leg_is_named_and_sends_nothing(self):
        for leg, reason in (("a,b,10,50", "is not of the form"), ("a,b,1,rate=1/2", "rate belongs to a share"), ("a,b,rest", "of=NAME is missing"),
                            ("a,b,1,nmae=x", "'nmae' is not a field"), ("a,b,1,name=", "name has no value"), ("a,b,1,name=x,name=y", "given twice"),
                            ("a=1=2+c,b,1", "the source 'a=1=2'"), ("a+,b,1", "the source ''")):
            with self.subTest(leg):
                done = self.api.run(f"transaction create {leg} --asset USD/2 --id t")
                self.assertEqual((done.returncode, self.api.requests), (2, []))
                self.assertIn(leg, done.stderr)
                self.assertIn(reason, done.stderr)

    def test_totals_are_read_from_all_pages(self):
        def page(path):
            rows, cursor = {"": ([], "c1"), "c1": (["fare"], "c2"), "c2": (["tip"], None)}[path.partition("cursor=")[2]]
            return 200, {"account": "a", "data": [{"code": code} for code in rows], "has_more": bool(cursor), "next_cursor": cursor}
        totals = json.loads(self.api.run("account totals a --json", read=page).stdout)
        self.assertEqual((totals["data"], totals["has_more"]), ([{"code": "fare"}, {"code": "tip"}], False))

    def test_an_asset_that_contradicts_the_ledger_is_rejected(self):
        for words in ("transfer reverse p --amount 1 --asset JPY/0", "account limit a --overdraft 1 --asset JPY/0"):
            self.assertEqual(self.api.run(words).returncode, 2)
            self.assertEqual([request for request in self.api.requests if not request.startswith("GET")], [])

    def test_a_path_need_not_be_utf_8(self):
        self.api.file(b"cl\xe9", "another-key\n")
        self.requests(["account", "get", "a", "--api-key-file", b"cl\xe9"])

    def test_a_server_without_snapshot_reads_is_asked_for_a_strong_one(self):
        def older(path):
            return problem(400, "invalid_field") if "snapshot" in path else (200, ANYTHING)
        for words in ("account get a --snapshot", "account balance a --snapshot", "account list --snapshot",
                      "transfer post --debit a --credit b --amount 1 --id t"):
            first, second = self.requests(words, read=older)[:2]
            self.assertEqual(second, first.replace("consistency=snapshot", "consistency=strong"))

    def test_events_have_decimal_amounts(self):
        event = {"committed_at": TIME, "transaction": {"transfers": [OWN]}}
        self.assertIn("own-1  vault -> till  10.50 USD/2", self.api.run("events", read=listing(event)).stdout)
        self.assertEqual(json.loads(self.api.run("events --json", read=listing(event)).stdout.splitlines()[0]), event)

    def test_ids_of_another_ledger_are_shown_with_it(self):
        shown = self.api.run("transfer list --account till", read=listing(FOREIGN, OWN)).stdout
        self.assertRegex(shown, r" bank/in-1 +bank/vault +till ")
        self.assertRegex(shown, r" own-1 +vault +till ")
        unnamed = {name: value for name, value in FOREIGN.items() if name != "ledger"}
        for event in ({"committed_at": TIME, "ledger": "bank", "transaction": {"transfers": [unnamed]}},
                      {"at": TIME, "type": "payment", "transaction": {"ledger": "bank", "transfers": [unnamed]}},
                      {**FOREIGN, "at": TIME, "type": "hold_expiring", "transfer_id": "in-1"}):
            self.assertIn("  bank/in-1  bank/vault -> till  10.50 USD/2", self.api.run("events", read=listing(event)).stdout)
        line = {"ledger": "bank", "id": "in-1", "transfer_id": "in-1", "side": "credit", "counterpart": "vault", "counterpart_ledger": "bank"}
        for words in ("account statement till", "account holds till"):
            self.assertRegex(self.api.run(words, read=listing(line)).stdout, r"bank/in-1 .* bank/vault")
            self.assertNotIn("main/", self.api.run(words, read=listing({**line, "ledger": "main"})).stdout)


if __name__ == "__main__":
    unittest.main()
