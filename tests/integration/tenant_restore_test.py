#!/usr/bin/env python3
"""After a point-in-time restore, one resend brings back the balances and controls of all ledgers, or names what it cannot."""
import collections
import csv
import datetime
import io
import json
import pathlib
import re
import time
import unittest

from backups import Backup
from cluster import ROOT, Cluster, until
from lossy_proxy import Forwarding, LossyProxy
from route_samples import RouteSamples
from tenant_histories import LIMITED, Api, History, digest_of

CONFIG = {"webhooks": {"loopback_for_tests": True}}
CHECKER = "checker-secret-of-forty-characters-or-so"


class Restores(unittest.TestCase):
    def begin(self):
        self.old = self.enterContext(Cluster(names=("dc1",), shards=4, extra_config=CONFIG))
        self.old.start()
        self.old.wait_ready()
        self.api, self.backup = self.enterContext(Api(self.old)), Backup(self, self.old)

    def now(self):
        time.sleep(0.05)  # the time of an entry can be a little ahead of the clock
        point = datetime.datetime.now(datetime.UTC).strftime("%Y-%m-%dT%H:%M:%S.%fZ")
        time.sleep(0.05)
        return point

    def restore(self, point):
        self.backup.copy_until(point)
        self.new = self.backup.restored("--at", point, "--pause", names=("dc1",))
        return self.enterContext(Api(self.new))

    def listed(self, point, *flags, without="\0"):
        rows = self.backup.read(*flags, "--format", "csv", "--after", point).splitlines(keepends=True)
        path = pathlib.Path(self.old.folder, "".join(flags) + ".csv")
        path.write_text("".join(row for row in rows if not re.match(without, row)))
        return path

    def resend(self, path, *flags):
        done = self.new.ledgerctl("backup", "resend", *self.backup.source, *flags, "--ids", path, "--json", check=False)
        self.assertIn(done.returncode, (0, 1), done.stderr)
        result = json.loads(done.stdout)
        self.assertEqual(done.returncode, int(bool(result["refused"])))
        return result

    def tenants(self, *names):
        for name in names:
            self.api.must("POST", "/ledgers", {"id": name})
            self.api.must("POST", f"/ledgers/{name}/accounts/batch", {"accounts": [{"id": one, "asset": "EUR/2"} for one in ("bank", "seller")]})

    def pay(self, ledger, name, **fields):
        return self.api.call("POST", f"/ledgers/{ledger}/transfers",
                             {"id": name, "debit_account": "bank", "credit_account": "seller", "amount": "100", **fields})


class SeededHistories(Restores):
    def check(self, seeds):
        """The histories share a cluster and a restore point. Each has a random number of its steps before that."""
        self.begin()
        self.api.must("POST", "/access/keys", {"name": "checker", "scopes": ["*"], "sha256": digest_of(CHECKER)})
        until(lambda: self.api.call("GET", "/ledgers", secret=CHECKER)[0] == 200, 10, "the checker's key works")
        histories = [History(self.api, seed, CHECKER) for seed in seeds]
        for history in histories:
            history.play(history.before_point)
        point = self.now()
        for history in histories:
            history.finish()
        expected = [history.state(self.api) for history in histories]
        restored, path = self.restore(point), self.listed(point, "--all-ledgers")
        result = self.resend(path, "--all-ledgers")
        rows = list(csv.DictReader(io.StringIO(path.read_text())))
        states = [history.state(restored) for history in histories]
        complete = 0
        for seed, history, old, new in zip(seeds, histories, expected, states):
            with self.subTest(seed=seed):
                complete += self.check_history(history, old, new, result, rows)
        self.assertGreater(complete, len(seeds) // 2)
        self.assertLessEqual({"close_period", "change_account", "cancel_id", "decline_id", "revoke_key", "end_webhook", "set_approval_rules",
                              "suspend_ledger", "create_ledger", "request_approval", "reverse", "post"}, {row["kind"] for row in rows})
        again = self.resend(path, "--all-ledgers")
        self.assertEqual((again["posted"], again.get("changes", 0)), (0, 0))
        self.new.ledgerctl("audit", "run")

    def check_history(self, history, old, new, result, rows):
        """Returns whether nothing was declined."""
        declined = [line for line in result["refused"] if line.split(": ")[0] in history.names]
        # Only approval rules from before the restore point can stop a resend. What follows may lack the money of what they stopped.
        self.assertTrue(not declined or "approval_needed" in declined[0], declined)
        named = collections.defaultdict(set)
        for line in declined + result.get("to_do", []):
            ledger, name = line.split(": ")[:2]
            kind, _, subject = name.removeprefix("!/").partition("/")
            if name.startswith("!/"):
                named[ledger, subject.split("/")[0]].add(kind)
                named[ledger, ""].add(kind)
            for approval, its_ledger in re.findall(r"approval get (\w+)(?: --ledger ([\w-]+))?", line):
                named[its_ledger or ledger, approval].add("request_approval")
            for row in rows:
                if (row["ledger"], row["transaction_id"]) == (ledger, name):
                    for key in ((ledger, name), (row["debit_ledger"], row["debit_account"]), (row["credit_ledger"], row["credit_account"])):
                        named[key].add("declined")
        causes = {"balances": {"declined"}, "id": {"declined"}, "account": {"change_account"}, "period": {"close_period"},
                  "webhook": {"create_webhook"}, "key": {"create_key"}, "approval": {"request_approval", "approve"}, "status": {"suspend_ledger"}}
        unexplained = {key: (old.get(key), new.get(key)) for key in old.keys() | new.keys()
                       if old.get(key) != new.get(key) and not causes.get(key[1], set()) & named[key[0], key[2]]}
        self.assertEqual(unexplained, {}, declined)
        return not declined

    def test_the_first_seeds(self):
        self.check(range(1, 26))

    def test_up_to_a_hundred_seeds(self):
        self.check(range(26, 101))


class OneLedgerAtATime(Restores):
    def test_a_freeze_and_a_period_wait_for_the_payment_of_another_ledger(self):
        self.begin()
        self.tenants("east", "west")
        self.pay("west", "restored", credit_ledger="east")
        point = self.now()
        self.pay("west", "invoice", credit_ledger="east", effective_date="2020-01-05")
        self.api.must("PATCH", "/ledgers/east/accounts/seller", {"frozen": "both"})
        self.api.must("PATCH", "/ledgers/east/accounts/bank", {"frozen": "both"})
        self.api.must("POST", "/ledgers/east/periods", {"through": "2020-01-31"})
        restored = self.restore(point)
        east, west = ((self.listed(point, "--ledger", name), "--ledger", name) for name in ("east", "west"))
        first = self.resend(*east)
        self.assertEqual((first["changes"], [line.split(":")[0] for line in first["refused"]]),
                         (1, ["!/change_account/seller/2", "!/close_period/2020-01-31"]))
        self.assertIn("transfer invoice of ledger west is missing", first["refused"][0])
        self.assertEqual([self.resend(*west)["posted"], self.resend(*east)["changes"]], [1, 2])
        for path, field in (("/accounts/seller", "balances"), ("/accounts/seller", "frozen"), ("", "closed_through")):
            self.assertEqual(*(api.must("GET", "/ledgers/east" + path)[field] for api in (restored, self.api)))


class Controls(Restores):
    def test_a_decline_keeps_open_only_the_periods_that_it_touches(self):
        self.begin()
        self.tenants("east", "west", "north")
        point = self.now()
        self.pay("west", "invoice", credit_ledger="east")
        for name in ("east", "west", "north"):
            self.api.must("POST", f"/ledgers/{name}/periods", {"through": "2020-01-31"})
        restored = self.restore(point)
        restored.must("PATCH", "/ledgers/east/accounts/seller", {"frozen": "both"})
        self.assertEqual(len(self.resend(self.listed(point, "--all-ledgers"), "--all-ledgers")["refused"]), 3)
        self.assertEqual([restored.must("GET", f"/ledgers/{name}").get("closed_through") for name in ("east", "west", "north")],
                         [None, None, "2020-01-31"])

    def test_a_freeze_and_a_suspension_wait_for_an_earlier_scheduled_payment(self):
        self.begin()
        self.tenants("shop")
        point, today = self.now(), datetime.datetime.now(datetime.UTC).date()
        self.pay("shop", "rent", execute_on=str(today), retry_until=str(today + datetime.timedelta(days=1)))
        until(lambda: self.api.must("GET", "/ledgers/shop/transfers/rent")["status"] == "executed", 30, "the rent is paid")
        self.api.must("PATCH", "/ledgers/shop/accounts/bank", {"frozen": "both"})
        self.api.must("PUT", "/ledgers/shop/status", {"status": "suspended"})
        restored, path = self.restore(point), self.listed(point, "--all-ledgers")
        self.assertEqual(["scheduled transfer rent" in line for line in self.resend(path, "--all-ledgers")["refused"]], [True, True])
        self.new.ledgerctl("cluster", "set", "timers.paused=", "--at-once")
        until(lambda: restored.must("GET", "/ledgers/shop/transfers/rent")["status"] == "executed", 30, "the rent is paid again")
        self.assertEqual(self.resend(path, "--all-ledgers")["changes"], 2)
        for field in ("balances", "frozen"):
            self.assertEqual(*(api.must("GET", "/ledgers/shop/accounts/bank")[field] for api in (restored, self.api)))

    def test_a_suspension_waits_for_an_earlier_payment_that_is_declined(self):
        self.begin()
        self.tenants("east", "west")
        self.api.must("PUT", "/ledgers/east/status", {"status": "suspended"})
        point = self.now()
        self.api.must("PUT", "/ledgers/east/status", {"status": "active"})
        until(lambda: self.pay("east", "across", credit_ledger="west")[0] == 201, 10, "the resumed ledger pays")
        self.api.must("PUT", "/ledgers/west/status", {"status": "suspended"})
        restored, path = self.restore(point), self.listed(point, "--all-ledgers")
        self.assertIn("stays active, because across of ledger east was declined", self.resend(path, "--all-ledgers")["refused"][-1])
        self.new.ledgerctl("ledger", "resume", "east")
        self.assertEqual(self.resend(path, "--all-ledgers")["posted"], 1)
        self.assertEqual(restored.must("GET", "/ledgers/west/status")["status"], "suspended")

    def test_advices_late_captures_and_a_forced_limit_pass_as_they_did(self):
        self.begin()
        self.tenants("shop")
        self.api.must("PATCH", "/ledgers/shop/accounts/bank", {"spending": {"day": "500"}})
        point = self.now()
        self.pay("shop", "card", pending=True, timeout_seconds=1)
        until(lambda: self.api.must("GET", "/ledgers/shop/transfers/card")["status"] == "expired", 30, "the hold expires")
        self.pay("shop", "block", pending=True, advice=True)
        self.api.must("POST", "/ledgers/shop/transfers/block/capture", {"id": "seized", "amount": "30", "final": False})
        self.pay("shop", "spent", amount="5")
        self.api.must("PATCH", "/ledgers/shop/accounts/bank", {"limit": LIMITED, "frozen": "both", "force": True})
        self.api.must("POST", "/ledgers/shop/transfers/card/capture", {"id": "cleared", "amount": "80", "advice": True})
        self.api.must("POST", "/ledgers/shop/transfers/spent/refund", {"id": "back", "advice": True})
        restored, path = self.restore(point), self.listed(point, "--all-ledgers")
        self.assertEqual(self.resend(path, "--all-ledgers")["refused"], [])
        for field in ("balances", "spent", "limit", "frozen"):
            self.assertEqual(*(api.must("GET", "/ledgers/shop/accounts/bank")[field] for api in (restored, self.api)))
        self.assertEqual(restored.must("GET", "/ledgers/shop/transfers/card")["posted_amount"], "80")

    def test_nothing_is_lost_or_doubled_if_the_first_response_to_each_write_is_lost(self):
        self.begin()
        point = self.now()
        self.tenants("east", "west")
        self.pay("west", "invoice", credit_ledger="east")
        self.pay("east", "card", pending=True)
        self.api.must("POST", "/ledgers/east/transfers/card/capture", {"amount": "30"})
        self.api.must("POST", "/ledgers/east/transactions", {"id": "order", "transfers": [
            {"name": "price", "debit_account": "bank", "credit_account": "seller", "amount": "1000"},
            {"name": "fee", "debit_account": "seller", "credit_account": "bank", "share": {"of": "price", "rate": "1/10"}}]})
        self.api.must("POST", "/ledgers/east/transactions/order/refund", {"id": "part", "amount": "300"})
        self.api.must("PATCH", "/ledgers/east/accounts/seller", {"frozen": "both"})
        self.api.must("POST", "/ledgers/east/transactions/order/refund", {"id": "chargeback", "amount": "200", "advice": True})
        self.api.must("POST", "/ledgers/east/periods", {"through": "2020-01-31"})
        restored, path, lost = self.restore(point), self.listed(point, "--all-ledgers"), set()

        class LosesFirstResponses(Forwarding):
            def do_POST(self):
                body = self.rfile.read(int(self.headers["Content-Length"]))
                response, self.close_connection = self.forward(body), (self.path, body) not in lost
                lost.add((self.path, body))
                if not self.close_connection:
                    self.respond(*response)
            do_PATCH = do_PUT = do_POST
        proxy = self.enterContext(LossyProxy(self.new, "dc1"))
        proxy.RequestHandlerClass = LosesFirstResponses
        self.new.run("ledgerctl", "backup", "resend", *self.backup.source, "--all-ledgers", "--ids", path, "--ca", self.new.ca,
                     "--endpoints", f"https://127.0.0.1:{proxy.server_port}", "--api-key-file", self.new.key_file)
        self.assertGreater(len(lost), 8)
        for path, field in (("east/accounts/seller", "balances"), ("east/accounts/seller", "frozen"), ("west/accounts/bank", "balances"),
                            ("east", "closed_through")):
            self.assertEqual(*(api.must("GET", "/ledgers/" + path)[field] for api in (restored, self.api)))

    def test_an_erasure_is_repeated_although_the_subject_has_no_key(self):
        self.begin()
        self.tenants("shop")
        point = self.now()
        self.pay("shop", "mistake", subject="ada", personal={"name": "Ada"})
        self.api.must("DELETE", "/ledgers/shop/subjects/ada/key")
        self.api, path = self.restore(point), self.listed(point, "--all-ledgers", without="mistake")
        self.assertEqual([self.resend(path, "--all-ledgers").get("changes", 0) for _ in range(2)], [1, 0])
        self.assertEqual(self.pay("shop", "again", subject="ada", personal={"name": "Ada"})[1]["code"], "subject_forgotten")

    def test_what_forbids_is_repeated_once_unless_its_row_is_deleted(self):
        self.begin()
        self.tenants("shop")
        for name in ("leaked", "by-mistake"):
            self.api.must("POST", "/access/keys", {"name": name, "scopes": ["reader"], "sha256": digest_of(name)})
        self.pay("shop", "of-ada", subject="ada")
        point = self.now()
        for name in ("leaked", "by-mistake"):
            self.api.must("DELETE", f"/access/keys/{name}")
        self.assertEqual(self.pay("shop", "declined", credit_account="nobody")[0], 422)
        self.api.must("PATCH", "/ledgers/shop", {"time_zone": "Europe/Berlin"})
        self.api.must("PUT", "/ledgers/shop/status", {"status": "suspended", "reason": "unpaid"})
        restored, path = self.restore(point), self.listed(point, "--all-ledgers", without="!/revoke_key/by-mistake/")
        self.assertEqual(self.resend(path, "--all-ledgers")["changes"], 4)
        self.assertEqual([restored.must("GET", f"/access/keys/{name}")["status"] for name in ("leaked", "by-mistake")], ["revoked", "active"])
        self.assertEqual(restored.must("GET", "/ledgers/shop/status")["reason"], "unpaid")

        self.new.ledgerctl("ledger", "resume", "shop")
        until(lambda: restored.call("PATCH", "/ledgers/shop", {"time_zone": "UTC"})[0] == 200, 10, "the ledger takes writes")
        self.assertEqual(self.resend(path, "--all-ledgers"), {"posted": 0, "there_before": 0, "refused": []})
        self.assertEqual([restored.must("GET", "/ledgers/shop")[name] for name in ("status", "time_zone")], ["active", "UTC"])
        self.api = restored
        self.assertEqual(self.pay("shop", "declined")[0], 409)


class EveryKindOfRow(RouteSamples):
    def test_no_route_writes_a_row_that_a_restore_neither_repeats_nor_lists(self):
        self.start(shards=2)
        self.fill()
        for row in [*self.rows_of_writers(), *self.rows_of_all_ledgers(), *self.rows_of_own_ledgers(self.root)]:
            method = self.operations[row.operation][0]
            if method != "GET":
                self.ask(self.root, method, *row.request())
        backup = Backup(self, self.cluster)
        backup.copy()
        listed = json.loads(self.cluster.run("ledgerctl", "backup", "access-changes", *backup.source, "--after", "2020-01-01T00:00:00Z",
                                             "--json").stdout)["data"]
        self.assertEqual([one for one in listed if one["change"] == "unknown_row"], [])
        self.assertLessEqual({"created", "token_block", "set_approval_rules", "request_approval", "create_webhook", "cancel_id",
                              "erase_subject", "change_setting", "set_reconciliation_settings", "store_records", "empty_sandbox",
                              "create_ledger"}, {one["change"] for one in listed})

    def test_the_source_names_no_other_kind_of_row(self):
        """Background work writes rows too, at times that a test does not wait for."""
        root = pathlib.Path(ROOT)
        known = set(re.findall(r'"([!a-z:]+)"', (root / "backup/replay/control_changes.cc").read_text().split("kAccessRows =")[1]))
        names = {name for folder in ("services", "api", "txn", "audit/jobs") for path in (root / folder).rglob("*") if path.suffix in (".h", ".cc")
                 for pattern in (r'(?:HashedRowId\(|constexpr [^=;]+= )"([a-z]+:(?:[a-z]+:?)?)"',
                                 r'constexpr [^=;]+ k\w*(?:Book|Ledgers)\w*(?:\[\])? = "(![a-z]+)')
                 for name in re.findall(pattern, path.read_text())}
        self.assertGreater(len(names), 20)
        self.assertEqual(names - known, {"by:"})  # accounts of the access journal, whose whole ledger is known


if __name__ == "__main__":
    unittest.main()
