#!/usr/bin/env python3
"""A wrong row in any index of one replica fails the audit, and the command in the finding repairs it."""
import concurrent.futures
import itertools
import json
import os
import re
import subprocess
import unittest

from cluster import Cluster, until

DAYS, SEARCH, SUMS, TRANSFERS = b"\x0a\x01", b"\x0a\x02", b"\x0a\x03", b"\x04"  # docs/internals/formats.md
AMOUNT, WRONG = b"\x34\x12", b"\x34\x02"
# By ledger: the index, the start of the keys, and what is replaced in their values. None deletes the rows.
FAULTS = {
    "day-line": (DAYS, b"lshop\0", (AMOUNT, WRONG)),
    "lost-line": (DAYS, b"lshop\0", None),
    "day-total": (DAYS, b"sshop\0\0", (AMOUNT, WRONG)),
    "month-total": (DAYS, b"sshop\0\1", (AMOUNT, WRONG)),
    "recent-total": (DAYS, b"sshop\0\3", (b"\3\0\0\1", b"\3\0\0\2")),
    "moved": (DAYS, b"m", None),
    "word": (SEARCH, b"\0p", (b"wlamp", b"wlump")),
    "lost-document": (SEARCH, b"\0p", None),
    "class-sum": (SUMS, b"sshop\0", None),
    "reference": (TRANSFERS, b"\2", None),
    "code": (TRANSFERS, b"\1", None),
}


class IndexAudit(unittest.TestCase):
    def setUp(self):
        self.cluster = self.enterContext(Cluster(shards=2))
        self.cluster.start()
        self.cluster.wait_ready()
        self.state = os.path.join(self.cluster.folder, "audit-state")

    def must(self, method, path, body=None, at="dc1"):
        status, answer = until(lambda: (got := self.cluster.call(at, method, "/v1/ledgers" + path, body))[0] not in (202, 503) and got, 60, path)
        self.assertIn(status, (200, 201), answer)
        return answer

    def fill(self, ledger):
        self.must("POST", "", {"id": ledger})
        self.must("PATCH", f"/{ledger}", {"time_zone": "Asia/Tokyo", "search": {"reference": True}})
        self.must("PUT", f"/{ledger}/chart", {"classes": [{"match": "shop", "type": "liability"}, {"match": "bank", "type": "asset"}]})
        for account in ("bank", "shop"):
            self.must("POST", f"/{ledger}/accounts", {"id": account, "asset": "USD/2"})
        self.pay(ledger, "sale", "2021-03-02")
        for day in ("2021-03-03", *(f"2021-06-{n:02}" for n in range(1, 18))):  # only an account with many days has totals of each level
            self.must("POST", f"/{ledger}/transfers", {"id": day, "debit_account": "bank", "credit_account": "shop", "amount": "65536",
                                                       "effective_date": day})
        for name in self.cluster.names:
            self.must("GET", f"/{ledger}/reports/balance-sheet?on=2021-03-02", at=name)

    def pay(self, ledger, name, day):
        self.must("POST", f"/{ledger}/transfers", {"id": name, "debit_account": "bank", "credit_account": "shop", "amount": "4660",
                                                   "reference": "lamp", "code": "sale", "effective_date": day})

    def ldb(self, family, *words):
        command = ["ldb", f"--db={self.cluster.data_dir('dc1')}/db", "--column_family=" + family, "--hex", *words]
        return subprocess.run(command, check=True, capture_output=True, text=True).stdout

    def plant(self, faults):
        self.cluster.stop("dc1")
        for ledger, (index, start, change) in faults.items():
            family = "tables" if index == TRANSFERS else "state"
            rows = [[bytes.fromhex(part) for part in re.findall(r"0x(\w*)", line)] for line in self.ldb(family, "scan").splitlines()]
            rows = [(key, value) for key, value in rows if re.match(index + ledger.encode() + b"[^\0]*\0" + start, key[4:])]
            self.assertTrue(any(change is None or change[0] in value for _, value in rows), ledger)
            for key, value in rows:
                self.ldb(family, *(("put", "0x" + key.hex(), "0x" + value.replace(*change).hex()) if change else ("delete", "0x" + key.hex())))
        self.cluster.start("dc1")
        self.cluster.wait_ready()

    def audit(self, *flags):
        return json.loads(self.cluster.ledgerctl("audit", "run", "--json", *flags, check=False).stdout)

    def is_sound(self):
        done = self.cluster.ledgerctl("audit", "run", check=False)
        return done.returncode == 0 and re.findall("not checked: .*: (.*)", done.stdout) == ["no audit reads them"]

    def test_a_wrong_row_of_each_kind_is_found_and_repaired(self):
        for ledger in (*FAULTS, "sound"):
            self.fill(ledger)
        first = self.audit("--state", self.state)
        self.assertEqual((first["verdict"], first["indexes"]["data_centres"]), ("pass", ["dc1", "dc2", "dc3"]), first)
        faults = list(FAULTS.items())
        for some in (dict(faults[first:end]) for first, end in itertools.pairwise((0, 2, 4, 6, 9, 10, 11))):  # a report lists few findings
            self.plant(some)
            for report in (self.audit("--state", self.state), self.audit()):
                self.assertEqual(report["verdict"], "fail", some)
                findings = json.dumps(report["findings"])
                self.assertEqual(set(re.findall(r'--ledger ([^"]+)', findings)), {name for name in some if some[name][0] != TRANSFERS}, findings)
            for command in set(re.findall(r'Run: ledgerctl ([^"]+)', findings)):
                self.assertIn("--data-centre dc1", command)
                self.cluster.ledgerctl(*command.split())
            until(self.is_sound, 60, "the rebuild ends")
        self.assertEqual(len(self.must("GET", "/reference/transfers?reference=lamp")["data"]), 1)
        self.assertEqual(len(self.must("GET", "/code/transfers?code=sale")["data"]), 1)

    def test_a_wrong_replica_closes_a_period_with_the_right_balances(self):
        self.fill("books")
        self.assertEqual(self.audit("--state", self.state)["verdict"], "pass")
        self.plant({"books": (DAYS, b"s", (AMOUNT, WRONG))})
        self.assertEqual(self.must("GET", "/books/accounts/shop/balance?on=2021-03-02")["balances"]["balance"], "564")
        self.must("POST", "/books/periods", {"through": "2021-03-31"})
        report = self.audit("--state", self.state)
        self.assertEqual(report["verdict"], "pass", report)
        self.assertEqual(self.must("GET", "/books/accounts/shop/balance?on=2021-03-02")["balances"]["balance"], "4660")

    def test_nightly_audits_reach_every_old_row_in_turn(self):
        self.fill("books")
        for batch in range(40):
            self.must("POST", "/books/transfers/batch", {"transfers": [
                {"id": f"t{batch}-{n}", "debit_account": "bank", "credit_account": "shop", "amount": "1", "reference": f"r{batch}-{n}",
                 "effective_date": f"2021-04-{n % 28 + 1:02}"} for n in range(1000)]})
        self.assertEqual(self.audit("--state", self.state)["verdict"], "pass")
        self.pay("books", "later", "2021-05-01")
        nightly = self.audit("--state", self.state)
        share = nightly["indexes"]
        self.assertEqual(nightly["verdict"], "pass", nightly["findings"])
        self.assertTrue(0 < share["new_rows"] < 20 and 0 < share["scanned_rows"] < share["rows"] / 2, share)
        self.assertIn("in rotation", " ".join(nightly["not_checked"]))
        self.plant({"books": (TRANSFERS, b"\2\0\0\0\4lamp", None)})
        self.assertIn("fail", (self.audit("--state", self.state)["verdict"] for _ in range(share["rows"] // share["scanned_rows"] + 2)))

    def test_a_rebuild_can_be_repeated_while_it_starts(self):
        self.fill("sound")

        def rebuild(shard):
            body = {"index": "sums", "data_centre": "dc1", "ledger": "sound"}
            return self.cluster.call("dc1", "POST", f"/v1/cluster/shards/{shard}/reindex", body)[0]
        home = next(shard for shard in range(2) if rebuild(shard) == 200)
        with concurrent.futures.ThreadPoolExecutor(16) as pool:
            self.assertEqual(set(pool.map(rebuild, [home] * 400)), {200})
        self.assertEqual(rebuild(1 - home), 404)
        until(self.is_sound, 60, "the rebuild ends")

    def test_the_last_replica_keeps_its_state(self):
        self.cluster.open_account("kept")
        for name in ("dc2", "dc3"):
            self.cluster.stop(name)
        status, answer = self.cluster.call("dc1", "POST", "/v1/cluster/shards/0/reindex", {"index": "transfers", "data_centre": "dc1"})
        self.assertEqual(status, 503, answer)

    def test_a_signed_report_builds_on_the_last_one_even_after_a_restart(self):
        def report(route="reports"):
            path = "/v1/audit/reports/" + self.cluster.call("dc1", "POST", "/v1/audit/" + route, {})[1]["id"]
            name = until(lambda: self.cluster.call("dc1", "GET", path)[1].get("result"), 60, path)["report"]
            signed = self.cluster.call("dc1", "GET", "/v1/audit/reports/" + name)[1]
            self.assertEqual(signed["verdict"], "pass", signed)
            return signed | {"id": name}
        self.fill("books")
        first = report()
        self.cluster.stop("dc1")
        self.cluster.start("dc1")
        self.cluster.wait_ready()
        self.pay("books", "later", "2021-02-01")
        second, full = report(), report("full-reports")
        self.assertEqual(second["builds_on"], first["id"])
        self.assertTrue(second["incremental"])
        self.assertFalse({"builds_on", "incremental"} & full.keys())
        self.assertEqual(second["assets"], full["assets"])


if __name__ == "__main__":
    unittest.main()
