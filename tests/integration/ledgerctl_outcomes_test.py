#!/usr/bin/env python3
"""ledgerctl and ledger-bench never report "nothing happened" for a write that may have had an effect."""
import csv
import json
import os
import unittest

from backups import Backup
from business import Business
from lossy_proxy import LossyProxy
from scripted_api import ANYTHING, LOST, ScriptedApi, in_turn, page, problem

PAY = "transfer post --debit a --credit b --amount 1.00 --id pay"
WRITES = [
    PAY, "transfer hold --debit a --credit b --amount 1.00", "transfer post h", "transfer void h", "transfer reverse p --amount 1.00",
    "transfer transaction a,b,1.00 b,c,1.00", "transfer cancel p", "transaction reverse x", "transaction cancel x",
    "account open a --asset USD/2", "account freeze a", "account limit a none", "account metadata a k=v", "account spending a --day 5",
    "ledger create shop", "ledger set --time-zone UTC", "ledger empty sandbox-a", "period close 2026-01-31", "subject forget s",
    "keys make k --scopes payer --certificate-name k", "keys rotate k --certificate-name k", "keys revoke k", "keys refuse i sub s",
    "approval approve 1 --digest d", "approval decline 1", "approval rules none",
    "webhook create w --url https://example.test", "webhook pause w", "webhook rotate w", "webhook replay w --from 2026-01-01T00:00:00Z",
    "webhook end w", "cluster add-node n --dc d --peer h:1", "cluster drain n", "cluster move 1 --to n", "cluster set a=1",
    "mapping share ./mapping", "audit decide r match --lines 1 --transfers t", "audit report", "audit reconcile rows.csv --account a",
    "audit reconcile --again --account a", "audit decide r withdraw --why wrong", "audit settings set a settings.json",
]
IMPORT = "import rows.csv --id {id} --debit {from} --credit {to} --amount {amount} --asset USD/2 --give-up 2s --json"


def items(status, **members):
    return lambda body: (200, {"data": [{"status": status, **members} for _ in next(iter(json.loads(body).values()))]})


def payments(*responses):
    """For `write`: transfers and accounts get these responses in turn, and other writes succeed."""
    following = in_turn(*responses)

    def write(path, body):
        response = following() if "/transfers" in path or "/accounts" in path else (200, {})
        return response(body) if callable(response) else response
    return write


class Outcomes(unittest.TestCase):
    def setUp(self):
        self.api = self.enterContext(ScriptedApi())
        self.api.file("rows.csv", "id,from,to,amount\nr1,a,b,1.00\nr2,a,b,2.00\n")
        self.api.file("mapping", "amount = {amount}\n")
        self.api.file("settings.json", '{"strict": true}')

    def test_every_write_exits_with_3_unless_its_outcome_is_recorded(self):
        for words in WRITES:
            for script in ([page(502)], [page(200)], [LOST, page(404)], [page(503), problem(403, "forbidden")]):
                with self.subTest(words=words, script=script):
                    done = self.api.run(words, in_turn(*script))
                    self.assertEqual(done.returncode, 3, done.stderr)
                    self.assertIn("not known", done.stderr)

    def test_every_write_exits_with_1_if_its_only_attempt_is_rejected(self):
        for words in WRITES:
            with self.subTest(words=words):
                done = self.api.run(words, in_turn(problem(403, "forbidden")))
                self.assertEqual(done.returncode, 1, done.stderr)

    def test_a_recorded_decline_ends_an_unsure_payment(self):
        self.assertEqual(self.api.run(PAY, in_turn(LOST, problem(422, "insufficient_funds", recorded=True))).returncode, 1)
        self.assertEqual(self.api.run(PAY, in_turn(LOST, problem(422, "dated_before_payment"))).returncode, 3)

    def test_an_unknown_outcome_says_how_to_cancel(self):
        for words, advice in ((PAY, "ledgerctl transfer cancel pay --ledger shop"),
                              ("transfer transaction a,b,1.00 --id pair", "ledgerctl transaction cancel pair --ledger shop"),
                              ("transaction reverse x --id back", "ledgerctl transaction cancel back --ledger shop")):
            self.assertIn(advice, self.api.run(words + " --ledger shop", in_turn(page(504))).stderr)

    def test_cancel_exits_with_0_only_if_nothing_is_booked(self):
        for noun in ("transfer", "transaction"):
            for status, code, said in (("cancelled", 0, "is cancelled"), ("refused", 0, "already declined"), ("posted", 1, "NOT cancelled"),
                                       ("pending", 1, "NOT cancelled")):
                with self.subTest(noun=noun, status=status):
                    done = self.api.run(f"{noun} cancel pay", in_turn((202, {}), (200, {"id": "pay", "status": status})))
                    self.assertEqual(self.api.requests, [f"POST /v1/ledgers/main/{noun}s/pay/cancel {{}}"] * 2)
                    self.assertEqual(done.returncode, code)
                    self.assertIn(said, done.stdout + done.stderr)
        done = self.api.run("transfer cancel pay", in_turn(problem(409, "upgrade_unfinished")))
        self.assertEqual(done.returncode, 1)
        self.assertIn("may be booked", done.stderr)

    def test_a_change_that_cannot_be_read_back_is_not_reported_as_rejected(self):
        done = self.api.run("cluster set a=1", read=lambda _: page(404))
        self.assertEqual(done.returncode, 3)
        self.assertIn("the change was accepted", done.stderr)

    def test_booking_a_fee_exits_with_1_only_if_nothing_was_booked(self):
        job = {"id": "r", "status": "done", "result": {"ledger": "main", "account": "a", "suggested": [{"transfer": {"id": "x", "amount": "5"}}]}}
        forbidden = problem(403, "forbidden")
        for script, code in (([forbidden], 1), ([page(502)], 3), ([LOST, forbidden], 3), ([(201, ANYTHING), forbidden], 3)):
            with self.subTest(script=script):
                done = self.api.run("audit decide r book --all", in_turn(*script), lambda _: (200, job))
                self.assertEqual(done.returncode, code, done.stderr)

    def test_an_import_reports_rows_that_may_be_booked_as_unknown(self):
        invalid = items("invalid", code="invalid_field")
        for flags, script in (("", [LOST, invalid]), ("", [LOST, items("aborted")]), ("", [items("in_doubt"), invalid]), ("", [LOST, page(404)]),
                              ("", [items("in_doubt"), problem(403, "forbidden")]), ("", [(200, {"data": []})]),
                              (" --batch 1", [page(502)] * 6 + [problem(400, "invalid_field")])):
            with self.subTest(flags=flags, script=script):
                done = self.api.run(IMPORT + flags, payments(*script))
                self.assertEqual(done.returncode, 3, done.stderr)
                report = json.loads(done.stdout)
                self.assertEqual((report["failed"], report["refused"]), (2, 0))

    def test_waiting_for_the_cluster_stops_at_a_401_or_403(self):
        for status, code in ((401, "unauthenticated"), (403, "forbidden")):
            for words, exit_code in (("cluster wait", 1), ("cluster drain n", 3)):
                with self.subTest(status=status, words=words):
                    done = self.api.run(words + " --timeout 5s", in_turn((200, {"version": 2})), in_turn(problem(status, code, detail="not you")))
                    self.assertEqual(done.returncode, exit_code, done.stderr)
                    self.assertEqual([request for request in self.api.requests if request.startswith("GET")], ["GET /v1/cluster "])
                    self.assertIn("not you", done.stderr)
                    self.assertNotIn("still trying", done.stderr)
                    self.assertEqual("the change was accepted" in done.stderr, exit_code == 3)

    def test_an_import_reports_what_is_certain(self):
        self.assertEqual(self.api.run(IMPORT, payments(LOST, items("aborted"), items("posted"))).returncode, 0)
        self.assertEqual(self.api.run(IMPORT, payments(LOST, items("refused", code="insufficient_funds"))).returncode, 5)
        self.assertEqual(self.api.run(IMPORT, payments(items("aborted"), items("invalid"))).returncode, 5)
        self.assertEqual(self.api.run(IMPORT + " --batch 1", payments(problem(403, "forbidden"))).returncode, 1)

    def test_an_import_whose_funding_may_be_booked_exits_with_3(self):
        for script in ([LOST, page(404)], [page(504)]):
            self.assertEqual(self.api.run(IMPORT + " --fund exact", payments(*script)).returncode, 3)

    def test_the_benchmark_tells_unknown_from_failed_and_declined(self):
        bench = "--opened --no-discovery --connections 1 --transfers 1 --warmup 1us --accounts 2 --json"
        for script, outcome, unknown in (([LOST, page(404)], "unknown", 1), ([page(502), problem(400, "invalid_field")], "unknown", 1),
                                         ([page(201)], "unknown", 1), ([problem(403, "forbidden")], "failed", 0),
                                         ([LOST, problem(422, "frozen", recorded=True)], "refused:frozen", 0),
                                         ([LOST, (200, {**ANYTHING, "status": "posted"})], "posted", 0)):
            with self.subTest(script=script):
                done = self.api.run(bench + " --events events.csv", in_turn(*script), tool="ledger-bench")
                with open(os.path.join(self.api.folder, "events.csv"), newline="", encoding="utf-8") as file:
                    self.assertEqual([row["outcome"] for row in csv.DictReader(file)], [outcome])
                self.assertEqual(json.loads(done.stdout)["unknown"], unknown)
        report = json.loads(self.api.run(bench + " --batch 3", payments(LOST, items("invalid")), tool="ledger-bench").stdout)
        self.assertEqual((report["unknown"], report["refused"]), (3, 0))


class OutcomesOfACluster(Business):
    def through_lossy_proxy(self, words, afterwards=None):
        with LossyProxy(self.cluster, "dc1", afterwards) as proxy:
            return self.cluster.run("ledgerctl", *words.split(), "--ledger", self.ledger, "--endpoints", f"https://127.0.0.1:{proxy.server_port}",
                                    "--ca", self.cluster.ca, "--api-key-file", self.cluster.key_file, check=False).returncode

    def test_a_payment_whose_response_is_lost(self):
        self.begin()
        pay = "transfer post --debit alice --credit shop --amount"
        self.assertEqual(self.through_lossy_proxy(f"{pay} 1.00 --id found"), 0)
        self.assertEqual(self.through_lossy_proxy(f"{pay} 9999.00 --id declined"), 1)
        self.assertEqual(self.through_lossy_proxy(f"{pay} 2.00 --id hidden", lambda _: (404, {"message": "no route"})), 3)
        self.assertEqual(self.balance("shop"), 300)

    def test_a_resent_transaction_that_may_be_booked_is_not_called_refused(self):
        self.begin()
        backup = Backup(self, self.cluster)
        backup.copy()
        api = self.enterContext(ScriptedApi())
        api.file("ids", "fund\n")
        for last, code in ((page(404), 3), (problem(422, "frozen"), 3), (problem(422, "frozen", recorded=True), 1)):
            real = in_turn(LOST, last)
            done = api.run(["backup", "resend", *backup.source, "--ids", "ids", "--ledger", self.ledger, "--json"],
                           lambda path, _, real=real: real() if path.endswith("/transfers") else (200, ANYTHING))
            self.assertEqual((done.returncode, len(json.loads(done.stdout)["refused"])), (code, int(code == 1)), done.stderr)


if __name__ == "__main__":
    unittest.main()
