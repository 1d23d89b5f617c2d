#!/usr/bin/env python3
"""A sandbox answers as a test asks, and every data centre tells the same later; it can be emptied; `ledgerd try` makes one in a moment."""
import collections
import contextlib
import datetime
import http.client
import json
import os
import signal
import subprocess
import tempfile
import time
import unittest
import zoneinfo
from hashlib import sha256
from xml.etree import ElementTree

from backups import Backup
from cluster import CHECKS_ANSWERS, KEY, Cluster, check_answer, free_ports, program, until

BOX = "/v1/ledgers/sandbox-a"
Answer = collections.namedtuple("Answer", "status body headers")


def payment(name, **fields):
    return {"id": name, "debit_account": "alice", "credit_account": "shop", "amount": "100", **fields}


class Sandbox(unittest.TestCase):
    def send(self, node, method, path, body=None, outcome=None, key=KEY, **headers):
        connection = self.cluster.connect(node)
        self.addCleanup(connection.close)
        headers |= {"Authorization": f"Bearer {key}", "Content-Type": "application/json"} | ({"Sandbox-Outcome": outcome} if outcome else {})
        connection.request(method, path, None if body is None else json.dumps(body), headers)
        return connection.getresponse()

    def ask(self, node, method, path, *arguments, **more):
        answer = self.send(node, method, path, *arguments, **more)
        data, kind = answer.read(), answer.getheader("Content-Type")
        if CHECKS_ANSWERS:
            check_answer(method, path, answer.status, kind, data, answer.getheaders())
        return Answer(answer.status, json.loads(data) if "json" in kind else data.decode(), answer.headers)

    def expect(self, answer, status, /, **members):
        self.assertEqual((answer.status, {name: answer.body.get(name) for name in members}), (status, members), answer.body)
        return answer

    def pay(self, node, name, outcome=None, ledger=BOX, **fields):
        return self.ask(node, "POST", ledger + "/transfers", payment(name, **fields), outcome)

    def open_accounts(self, node, ledger=BOX):
        for account in ("alice", "shop"):
            self.expect(self.ask(node, "POST", ledger + "/accounts", {"id": account, "asset": "USD/2"}), 201)

    def assert_booked(self, payments):
        self.assertEqual(self.ask("dc3", "GET", BOX + "/accounts/shop").body["balances"]["balance"], str(100 * payments))

    def test_an_emptied_sandbox_forgets_the_days_that_it_had_closed(self):
        self.cluster = self.enterContext(Cluster(names=("dc1",)))
        self.cluster.start()
        self.cluster.wait_ready()

        def today(zone):
            return datetime.datetime.now(zoneinfo.ZoneInfo(zone)).date()
        self.expect(self.ask("dc1", "POST", "/v1/ledgers", {"id": "sandbox-a", "sandbox": True, "time_zone": "Pacific/Kiritimati"}), 201)
        closed = today("Pacific/Kiritimati") - datetime.timedelta(1)
        until(lambda: self.ask("dc1", "POST", BOX + "/periods", {"through": str(closed)}).status in (200, 201), 20, "the day is closed")
        self.expect(self.ask("dc1", "PATCH", BOX, {"time_zone": "Pacific/Pago_Pago"}), 200)  # 25 hours behind, so that day is not over
        self.expect(self.ask("dc1", "POST", BOX + "/empty", {}), 200)
        for account in ("alice", "shop"):
            self.expect(self.ask("dc1", "POST", BOX + "/accounts", {"id": account, "asset": "USD/2"}), 201)
        before = today("Pacific/Pago_Pago")
        self.expect(self.ask("dc1", "POST", BOX + "/transfers", payment("first")), 201)
        lines = until(lambda: self.ask("dc1", "GET", BOX + "/accounts/shop/postings?from_date=2000-01-01").body.get("data"), 20, "the index")
        self.assertIn(lines[0]["date"], (str(before), str(today("Pacific/Pago_Pago"))))

    def test_creating_an_emptied_sandbox_again_changes_nothing(self):
        self.cluster = self.enterContext(Cluster(names=("dc1",)))
        self.cluster.start()
        self.cluster.wait_ready()
        creation = {"id": "sandbox-a", "sandbox": True, "search": {"amount": True}}
        self.expect(self.ask("dc1", "POST", "/v1/ledgers", creation), 201)
        self.expect(self.ask("dc1", "PATCH", BOX, {"search": {}}), 200)
        emptied = self.expect(self.ask("dc1", "POST", BOX + "/empty", {}), 200).body
        self.assertEqual(self.expect(self.ask("dc1", "POST", "/v1/ledgers", creation), 200).body, emptied)
        self.assertEqual(self.ask("dc1", "GET", BOX).body, emptied)

    def test_a_sandbox_tells_the_truth_at_every_data_centre(self):
        with Cluster(shards=4) as self.cluster:
            self.cluster.start()
            self.cluster.wait_ready()
            for part in (self.making, self.outcomes, self.doubts, self.border, self.marks, self.periods, self.emptying, self.keys_of_tests,
                         self.audits, self.backups):
                with self.subTest(part.__name__):
                    part()

    def making(self):
        for wrong in ({"id": "shop"}, {"id": "sandbox-" + "x" * 49}, {"id": "sandbox-b", "placement": "spread"}):
            self.expect(self.ask("dc1", "POST", "/v1/ledgers", {"sandbox": True, **wrong}), 400)
        wish = {"id": "sandbox-a", "sandbox": True, "time_zone": "Europe/Berlin", "search": {"refused": True}}
        made = self.expect(self.ask("dc1", "POST", "/v1/ledgers", wish), 201, sandbox=True, generation=1, shards=4, placement="together")
        self.assertEqual(made.headers["Sandbox"], "true")
        self.expect(self.ask("dc2", "POST", "/v1/ledgers", wish), 200)
        self.expect(self.ask("dc2", "POST", "/v1/ledgers", {"id": "sandbox-a"}), 409)
        self.expect(self.ask("dc1", "POST", "/v1/ledgers", {"id": "sandbox-real", "placement": "spread"}), 201, sandbox=None)
        self.expect(self.ask("dc2", "POST", "/v1/ledgers", {"id": "sandbox-real", "sandbox": True}), 409)
        for ledger in (BOX, "/v1/ledgers/sandbox-real", "/v1/ledgers/main"):
            self.open_accounts("dc1", ledger)

    def failures(self):
        return self.cluster.metric("dc1", "paxledger_requests_failed_total")

    def outcomes(self):
        failed = self.failures()
        for outcome, status in (("unavailable", 503), ("overloaded", 429), ("refused=posted", 400), ("late=30001", 400)):
            self.expect(self.pay("dc1", "p1", outcome), status)
        self.assertEqual(self.failures(), failed, "no alert is about what a test asked for")
        self.expect(self.ask("dc2", "GET", BOX + "/transfers/p1"), 404)
        began = time.monotonic()
        self.expect(self.pay("dc1", "p1", "late=400"), 201)
        self.assertGreaterEqual(time.monotonic() - began, 0.4)
        self.expect(self.pay("dc2", "p1", "refused=account_frozen"), 200, status="posted")
        refused = self.expect(self.pay("dc1", "r1", "refused=insufficient_funds"), 422, code="insufficient_funds")
        self.assertIsNone(refused.headers["Idempotent-Replayed"])
        for outcome in (None, "refused=insufficient_funds", "refused=account_frozen", "in_doubt", "in_doubt_aborted"):
            self.assertEqual(self.expect(self.pay("dc2", "r1", outcome), 422, code="insufficient_funds").headers["Idempotent-Replayed"], "true")
        self.expect(self.pay("dc2", "r1", amount="5"), 409)
        self.expect(self.ask("dc3", "GET", BOX + "/transfers/r1"), 200, status="refused", refusal="insufficient_funds", debit_ledger=None)
        events = until(lambda: self.ask("dc3", "GET", BOX + "/events?types=all").body["data"][1:], 5, "the refusal is an event")
        self.assertIn("insufficient_funds", json.dumps(events))
        self.assertNotRegex(json.dumps(events), "!|not_found")
        batch = self.ask("dc1", "POST", BOX + "/transfers/batch", {"transfers": [payment("p1"), payment("r2")]}, "refused=account_closed")
        self.assertEqual([(item["status"], item.get("code")) for item in batch.body["data"]], [("posted", None), ("refused", "account_closed")])
        self.expect(self.ask("dc1", "POST", BOX + "/accounts", {"id": "x", "asset": "USD/2"}, "in_doubt"), 400)
        self.assert_booked(1)

    def doubts(self):
        for name, outcome, end, again in (("d1", "in_doubt", "posted", 200), ("d2", "in_doubt_refused=account_frozen", "refused", 422),
                                          ("d3", "in_doubt_aborted", "aborted", 201)):
            doubt = self.expect(self.pay("dc1", name, outcome), 202, status="in_doubt")
            self.expect(self.ask("dc2", "GET", doubt.headers["Location"]), 200, status=end)
            self.expect(self.pay("dc3", name), again)
        self.expect(self.pay("dc1", "h1", pending=True, timeout_seconds=600), 201)
        doubt = self.expect(self.ask("dc1", "POST", BOX + "/transfers/h1/post", {}, "in_doubt"), 202, status="in_doubt")
        self.expect(self.ask("dc2", "GET", doubt.headers["Location"]), 200, status="posted")
        self.assert_booked(4)

    def border(self):
        for name in ("main", "sandbox-real"):
            real = f"/v1/ledgers/{name}"
            self.assertIsNone(self.expect(self.pay("dc1", "x1", "late=1", real), 400).headers["Sandbox"])
            self.expect(self.ask("dc2", "GET", real + "/transfers/x1"), 404)
            self.expect(self.ask("dc1", "POST", real + "/empty"), 409, code="not_a_sandbox")
            self.expect(self.pay("dc1", "in", None, real, debit_ledger="sandbox-a"), 422, code="debit_account_not_found")
            self.expect(self.pay("dc2", f"out-{name}", credit_ledger=name), 422, code="credit_account_not_found")
            self.expect(self.ask("dc3", "GET", f"{BOX}/transfers/out-{name}"), 200, credit_ledger=name)
            self.assertEqual(self.ask("dc3", "GET", real + "/accounts/shop").body["balances"]["balance"], "0")

    def marks(self):
        came = "01-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-09"
        self.assertEqual(self.ask("dc2", "GET", BOX, traceparent=came).headers["traceparent"], came, "there is no collector")
        self.assertEqual(self.ask("dc2", "GET", BOX + "/accounts/nobody").headers["Sandbox"], "true")
        self.assertTrue(self.ask("dc2", "GET", BOX + "/export?format=hledger").body.startswith("; SANDBOX"))
        statement = self.ask("dc2", "GET", BOX + "/export?format=camt.053&account=shop").body
        self.assertIn("<!-- SANDBOX", statement)
        ElementTree.fromstring(statement)
        self.assertRegex(self.cluster.ledgerctl("ledger", "list").stdout, r"sandbox-a +sandbox .*\nsandbox-real +spread ")
        self.assertIn("no real money", self.cluster.ledgerctl("ledger", "get", "sandbox-a").stdout)

    def periods(self):
        self.ask("dc1", "POST", BOX + "/periods", {"through": "2025-03-31"})
        signed = until(lambda: self.ask("dc1", "GET", BOX + "/periods/2025-03-31").body.get("report_sha256"), 30, "the report is made")
        self.assertEqual(sha256(self.send("dc1", "GET", BOX + "/periods/2025-03-31/report").read()).hexdigest(), signed)

    def emptying(self):
        lists = [BOX + path for path in ("/accounts?limit=1", "/accounts/shop/postings?limit=1", "/events?limit=1")]
        onward = [f"{path}&cursor={self.ask('dc2', 'GET', path).body['next_cursor']}" for path in lists]
        for path in onward:
            self.assertEqual(len(self.expect(self.ask("dc3", "GET", path), 200).body["data"]), 1)
        stream = self.send("dc2", "GET", BOX + "/events?start=newest", Accept="text/event-stream")
        last_id = next(line for line in stream if line.startswith(b"id: "))[4:].strip().decode()
        self.expect(self.ask("dc1", "POST", BOX + "/empty", {"generation": 2}), 412)
        self.expect(self.ask("dc1", "POST", BOX + "/empty", {"generation": 1}), 200, generation=2, time_zone="Europe/Berlin")
        for node in self.cluster.names:
            self.expect(self.ask(node, "GET", BOX + "/accounts"), 200, data=[])
            self.expect(self.ask(node, "GET", BOX + "/transfers/p1"), 404)
            self.expect(self.ask(node, "GET", BOX + "/periods"), 200, data=[])
        for path in onward:
            self.expect(self.ask("dc3", "GET", path), 410, code="cursor_expired")
        self.expect(self.ask("dc3", "GET", BOX + "/events", Accept="text/event-stream", **{"Last-Event-ID": last_id}), 410)
        self.open_accounts("dc2")
        self.expect(self.pay("dc3", "r1"), 201)
        with contextlib.suppress(http.client.IncompleteRead, OSError):
            self.assertEqual([line for line in stream if line.startswith(b"data:")], [])
        again = self.expect(self.ask("dc3", "POST", BOX + "/empty", {"generation": 1}), 200, generation=2)
        self.assertEqual(again.headers["Idempotent-Replayed"], "true")
        self.assert_booked(1)
        self.expect(self.ask("dc1", "GET", "/v1/audit/proofs/transfers/sandbox-a/r1"), 200)
        self.cluster.ledgerctl("ledger", "create", "sandbox-b", "--sandbox")
        for generation in (2, 3):
            self.cluster.ledgerctl("ledger", "empty", "sandbox-b")
            self.expect(self.ask("dc2", "GET", "/v1/ledgers/sandbox-b"), 200, generation=generation)

    def keys_of_tests(self):
        key = "pxl_test_of-this-test"
        wish = {"name": "ci", "test": True, "scopes": ["reader", "ledgers:write"], "ledgers": ["sandbox-*"],
                "sha256": sha256(key.encode()).hexdigest()}
        self.expect(self.ask("dc1", "POST", "/v1/access/keys", wish), 201)
        until(lambda: self.ask("dc1", "GET", BOX, key=key).status == 200, 5, "the key is known")
        self.expect(self.ask("dc1", "GET", "/v1/ledgers/sandbox-real/accounts/shop", key=key), 404, code="ledger_not_found")
        for other in ({"id": "sandbox-c"}, {"id": "other", "sandbox": True}):
            self.expect(self.ask("dc1", "POST", "/v1/ledgers", other, key=key), 403)
        first = self.expect(self.ask("dc1", "GET", "/v1/ledgers?limit=1", key=key), 200, has_more=True).body
        second = self.expect(self.ask("dc1", "GET", f"/v1/ledgers?limit=1&cursor={first['next_cursor']}", key=key), 200, has_more=False).body
        self.assertEqual([ledger["id"] for ledger in first["data"] + second["data"]], ["sandbox-a", "sandbox-b"])

    def audits(self):
        self.expect(self.pay("dc1", "real", None, "/v1/ledgers/sandbox-real", amount="7"), 201)
        self.cluster.ledgerctl("audit", "quick")
        report = json.loads(self.cluster.ledgerctl("audit", "run", "--json").stdout)
        self.assertEqual([sums["ledger"] for sums in report["assets"]], ["main", "sandbox-real"])
        self.assertEqual([flow["amount"] for flow in report["flows"] + report["largest"]], ["7", "7"])

    def backups(self):
        """Only the books since the emptying are the sandbox's."""
        backup = Backup(self, self.cluster)
        backup.copy()
        rows = backup.read("--ledger", "sandbox-a", "--format", "csv").splitlines()[1:]
        self.assertEqual([row.split(",")[0] for row in rows], ["r1"])
        journal = backup.read("--ledger", "sandbox-a", "--format", "hledger")
        self.assertTrue(journal.startswith("; SANDBOX"), journal)
        subprocess.run(["hledger", "--file", "-", "check"], input=journal, text=True, check=True)  # each account once, with its balance
        statement = backup.read("--ledger", "sandbox-a", "--format", "camt.053", "--account", "shop")
        self.assertIn("<!-- SANDBOX", statement)
        ElementTree.fromstring(statement)
        self.assertNotIn("SANDBOX", backup.read("--ledger", "sandbox-real", "--format", "hledger"))


class PlaceToTry(unittest.TestCase):
    def test_what_it_prints_works_and_it_goes_on_where_it_was(self):
        port, = free_ports(1)
        with tempfile.TemporaryDirectory() as top:
            command = [program("ledgerd"), "try", "--port", str(port), "--folder", "it's here"]
            for first in (True, False):
                with subprocess.Popen(command, cwd=top, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as node:
                    try:
                        script = "".join(line for line in iter(node.stdout.readline, "ready\n") if line.startswith("  ") or self.assertTrue(line))
                        script += f"'{program('ledgerctl')}' account open after --asset USD/2 --json"
                        said = subprocess.run(["bash", "-c", script], capture_output=True, text=True, check=True).stdout
                        opened, paid, doubt, emptied, by_tool = map(json.loads, said.splitlines())
                        self.assertEqual(by_tool["id"], "after")
                        self.assertEqual((opened["data"][0]["status"], paid["status"], doubt["status"]), ("opened", "posted", "in_doubt"))
                        self.assertEqual(emptied["generation"], 2 if first else 3)
                        other = subprocess.run(command[:-1] + ["other"], cwd=top, capture_output=True, text=True, check=False)
                        self.assertEqual((other.returncode, other.stdout), (69, ""), other.stderr)
                    finally:
                        node.send_signal(signal.SIGINT)
                    self.assertEqual(node.stderr.read(), "", "nothing to worry about")
                self.assertEqual(node.returncode, 0)
            self.assertEqual(subprocess.run(command[:-1] + [top], capture_output=True, check=False).returncode, 78)
            self.assertEqual(sorted(os.listdir(top)), ["it's here", "other"])


if __name__ == "__main__":
    unittest.main()
