#!/usr/bin/env python3
"""Somebody alters a balance on the disk of one data centre; and reports of audits, over HTTPS and by ledgerctl."""
import hashlib
import json
import os
import pathlib
import re
import unittest

import jsonschema

from cluster import KEY, ROOT, Cluster, until
from proof_verifier import is_report_signed

SHARDS = 12


class AuditReports(unittest.TestCase):
    def setUp(self):
        self.cluster = Cluster(shards=SHARDS, spread=True)
        self.addCleanup(self.cluster.__exit__)
        self.cluster.start()
        self.cluster.wait_ready()
        for account in ("alice", "bob"):
            self.cluster.open_account(account)
        self.pay("first", 100)

    def pay(self, name, amount):
        status, answer = self.cluster.call("dc1", "POST", "/v1/ledgers/main/transfers", {
            **({"id": name} if name else {}), "debit_account": "alice", "credit_account": "bob", "amount": str(amount)})
        self.assertEqual(status, 201, answer)

    def balance(self, name):
        status, answer = self.cluster.call(name, "GET", "/v1/ledgers/main/accounts/bob?consistency=local")
        return int(answer["balances"]["balance"]) if status == 200 else None

    def divergence(self, name):
        shards = self.cluster.call(name, "GET", "/v1/audit/status")[1]["shards"]
        return next((shard["divergence"] for shard in shards if shard["divergence"] is not None), None)

    def get(self, name, path, accept):
        connection = self.cluster.connect(name)
        connection.request("GET", path, headers={"Authorization": f"Bearer {KEY}", "Accept": accept})
        answer = connection.getresponse()
        self.signature = answer.getheader("Report-Signature")
        told = answer.status, answer.getheader("Content-Type"), answer.read()
        connection.close()
        return told

    def test_an_altered_balance_is_found_and_healed(self):
        self.assertEqual(self.cluster.stop("dc3")[0], 0)
        self.cluster.run("tamper", os.path.join(self.cluster.data_dir("dc3"), "db"), str(SHARDS), "balance", "bob")
        self.cluster.start("dc3")
        self.cluster.wait_ready("dc3")
        right = self.balance("dc1")
        self.assertNotEqual(self.balance("dc3"), right, "nothing shows it yet")
        # Without an id it stays on the accounts' shard. A Prepare posts nothing, so it would name both accounts as touched.
        self.pay(None, 5)
        found = until(lambda: self.divergence("dc3"), 20, "dc3 finds that its state is wrong")
        self.assertEqual([key["key"] for key in found["keys"]] or ["main/bob"], ["main/bob"], found)
        until(lambda: self.divergence("dc3")["over"], 30, "dc3 has the state of the others again")
        self.assertEqual(self.divergence("dc3")["keys"][0]["key"], "main/bob")
        until(lambda: self.balance("dc3") == self.balance("dc1"), 20, "the balances are equal")
        self.assertIn("the replicas of a shard differ in these records, starting at this journal entry", self.cluster.log("dc3"))

    def compared(self, name):
        """The shards that have entries, once all were compared with the other data centres."""
        shards = [s for s in self.cluster.call(name, "GET", "/v1/audit/status")[1]["shards"] if s["applied"] > 0]
        return len(shards) if all(s["agreement"] == "agree" for s in shards) else 0

    def test_a_report_is_made_and_read_in_all_its_forms(self):
        shards = min(until(lambda: self.compared(name), 20, f"{name} compares its replicas") for name in self.cluster.names)
        page = os.path.join(self.cluster.folder, "report.html")
        done = self.cluster.ledgerctl("audit", "report", "--html", page)
        self.assertIn("verdict: pass", done.stdout)
        with open(page, encoding="utf-8") as file:
            self.assertIn("The audit found no errors.", file.read())
        report = self.cluster.call("dc1", "GET", "/v1/audit/reports")[1]["data"][0]
        self.assertEqual(report["verdict"], "pass")
        path = "/v1/audit/reports/" + report["id"]
        status, kind, body = self.get("dc1", path, "*/*")
        self.assertEqual((status, kind), (200, "application/json"))
        self.assertEqual(hashlib.sha256(body).hexdigest(), report["id"])
        keys = {name: os.path.join(self.cluster.certificates, f"{name}.signing.pem") for name in self.cluster.names}
        self.assertEqual(len([name for name, key in keys.items() if is_report_signed(body, self.signature, key)]), 1)
        self.assertGreaterEqual(len(json.loads(body)["replicas"]), 3 * shards)
        self.assertEqual(self.get("dc2", path, "text/csv")[1], "text/csv")
        self.assertEqual(self.get("dc2", path, "text/html,application/xhtml+xml;q=0.9")[1], "text/html")
        self.assertEqual(self.get("dc2", "/v1/audit/reports/none", "*/*")[0], 404)
        watch = self.cluster.ledgerctl("audit", "watch", "--times", "1")
        self.assertIn("equal", watch.stdout)

    def test_a_page_is_verified_by_the_commands_that_stand_on_it(self):
        for path, body in (("", {"id": "shop"}), *(("/shop/accounts", {"id": name, "asset": "USD/2"}) for name in ("till", "sales")),
                           ("/shop/transfers", {"id": "big", "debit_account": "till", "credit_account": "sales", "amount": "123456",
                                                "reference": "<b>invoice 7\u202e"})):
            self.assertEqual(self.cluster.call("dc1", "POST", "/v1/ledgers" + path, body)[0], 201)
        for name in self.cluster.names:
            until(lambda: self.cluster.call(name, "GET", "/v1/ledgers/shop/accounts/till")[0] == 200 and self.compared(name), 20, name)
        folder = pathlib.Path(self.cluster.folder)
        report = json.loads(self.cluster.ledgerctl("audit", "report", "--json", "--html", str(folder / "report.html"), check=False).stdout)
        jsonschema.validate(report, json.loads(pathlib.Path(ROOT, "docs", "audit-report.schema.json").read_text()))
        self.assertEqual((report["ordered_by"], report["largest"][0]["reference"]), ("test", "<b>invoice 7\u202e"))
        self.assertEqual([(total["accounts"], total["debits_posted"]) for total in report["totals"]], [(4, "123556")])
        page = (folder / "report.html").read_text(encoding="utf-8")
        self.assertIn("&lt;b&gt;invoice 7\ufffd", page)
        files = {"report.html": folder / "report.html", **{path.name: path for path in folder.glob("certificates/*.signing.pem")}}
        of_main, of_shop, of_file, of_paper = ([str(files.get(word, word)) for word in command.split()]
                                               for command in re.findall("<pre><code>ledgerctl (.*?)</code>", page))

        self.pay("later", 700)
        self.assertRegex(self.cluster.ledgerctl(*of_main).stdout, r"bob .* 1\.00")
        self.assertNotIn("8.00", self.cluster.ledgerctl(*of_main).stdout)
        self.assertRegex(self.cluster.ledgerctl(*of_shop).stdout, r"sales .* 1,?234\.56")
        said = self.cluster.ledgerctl(*of_paper, "--html", str(folder / "again.html")).stdout
        self.assertRegex(said, r"(?s)requested by: test\n.*USD/2 +4 +1235\.56 +1235\.56 .*\nverified")
        self.assertIn(re.search("signature: ([0-9a-f]{128})", said)[1], page)
        self.assertEqual((folder / "again.html").read_text(encoding="utf-8"), page)

        for name in self.cluster.names:
            self.cluster.kill(name)
        self.assertIn(f"report: {of_paper[2]}\nverified", self.cluster.run("ledgerctl", *of_file).stdout)
        other_key = next(str(path) for name, path in files.items() if name.endswith(".pem") and str(path) != of_file[-1])
        self.assertEqual(self.cluster.run("ledgerctl", *of_file[:-1], other_key, check=False).returncode, 5)
        self.assertEqual(self.cluster.run("ledgerctl", *of_file[:-2], check=False).returncode, 2)
        for changed in (page.replace("1\u202f235.56", "1\u202f235.57", 1), page + "<p>Paid in full", page[:200], ""):
            self.assertNotEqual(changed, page)
            (folder / "report.html").write_text(changed, encoding="utf-8")
            done = self.cluster.run("ledgerctl", *of_file, check=False)
            self.assertEqual((done.returncode, done.stdout[:12]), (5, "NOT verified"))

    def test_a_data_centre_that_is_lost_is_named(self):
        self.cluster.kill("dc3")
        done = self.cluster.ledgerctl("audit", "report", check=False)
        self.assertEqual(done.returncode, 3, done.stdout + done.stderr)
        self.assertIn("not checked: whether dc3 has the same data", done.stdout)


class SeveralNodes(unittest.TestCase):
    def test_a_report_compares_what_other_nodes_of_its_data_centre_host(self):
        with Cluster(shards=SHARDS, nodes_per_dc=2, spread=True) as cluster:
            cluster.start()
            cluster.wait_ready()
            for n in range(SHARDS):
                cluster.open_account(f"account-{n}")
            done = cluster.ledgerctl("audit", "report", "--json")
            report = json.loads(done.stdout)
            self.assertEqual((report["verdict"], [note.split(": ")[1] for note in report["not_checked"]]), ("pass", ["no audit reads them"]), report)
            compared = {(replica["shard"], replica["data_centre"]) for replica in report["replicas"]}
            self.assertEqual(len(compared), 3 * len([shard for shard in report["shards"] if shard["until"] > 0]))


if __name__ == "__main__":
    unittest.main()
