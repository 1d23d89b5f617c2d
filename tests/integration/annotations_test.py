#!/usr/bin/env python3
"""Annotations can be corrected and searched, and everything else about a transaction stays as it was."""
import hashlib
import json
import os
import pathlib
import tempfile
import unittest

from cluster import Cluster, until
import export_files
from archive_setup import archive_config, keep_local
from backups import Backup
from optional_programs import needs_program
from postgres_server import Postgres
from webhooks_test import Receiver

MAIN = "/v1/ledgers/main"
KEYS = {"support": ["corrector", "reader"], "blind": ["transfers:annotate"], "payer": ["payer", "reader"]}
CONFIG = {"webhooks": {"loopback_for_tests": True, "faster_for_tests": 20},
          "api_keys": [{"name": name, "sha256": hashlib.sha256(name.encode()).hexdigest(), "scopes": scopes} for name, scopes in KEYS.items()]}
TEXT = "=1+1;\t\"Zoë\" \\N\n🙂"


def leg(amount="5", **fields):
    return {"debit_account": "bank", "credit_account": "shop", "amount": amount, **fields}


class Case(unittest.TestCase):
    def begin(self, config=(), **shape):
        self.cluster = self.enterContext(Cluster(**{"names": ("dc1",), "shards": 4, "spread": True} | shape, extra_config=CONFIG | dict(config)))
        self.cluster.start()
        self.cluster.wait_ready()
        self.open_accounts(MAIN)

    def open_accounts(self, ledger):
        for account in ("bank", "shop"):
            self.ask(201, "POST", ledger + "/accounts", {"id": account, "asset": "USD/2"})

    def ask(self, wanted, method, path, body=None, key=None, at=None, **headers):
        headers = {name.replace("_", "-"): value for name, value in headers.items()} | ({"Authorization": f"Bearer {key}"} if key else {})

        def attempt():
            got = self.cluster.call(at or self.cluster.names[0], method, path, body, headers=headers)
            return (got[0] != 503 or got[1]["code"] != "index_building") and got
        status, answer = until(attempt, 60, path)
        self.assertEqual(status, wanted, (method, path, answer))
        return answer

    def pay(self, name, ledger=MAIN, wanted=201, **fields):
        return self.ask(wanted, "POST", ledger + "/transfers", {"id": name, **leg(**fields)})

    def patch(self, name, annotations, wanted=200, ledger=MAIN, query="", **options):
        return self.ask(wanted, "PATCH", f"{ledger}/transactions/{name}/annotations{query}", {"annotations": annotations}, **options)

    def read(self, name, ledger=MAIN, **options):
        answer = self.ask(200, "GET", f"{ledger}/transactions/{name}/annotations", **options)
        return answer["version"], answer["annotations"]

    def items(self, path, **options):
        page = self.ask(200, "GET", path, **options)
        found = page["data"]
        while page["has_more"]:
            page = self.ask(200, "GET", f"{path.partition('?')[0]}?limit=2&cursor={page['next_cursor']}", **options)
            found += page["data"]
        return found

    def found(self, query, ledger=MAIN, kind="transfers", **options):
        return [item["id"] for item in self.items(f"{ledger}/{kind}?{query}", **options)]

    def assert_audit_passes(self):
        report = json.loads(self.cluster.ledgerctl("audit", "run", "--json", check=False).stdout)
        self.assertEqual(report["verdict"], "pass", report)
        return report


class Annotations(Case):
    def test_a_patch_merges_and_changes_nothing_else(self):
        self.begin()
        fields = {"metadata": {"invoice": "wrong"}, "effective_date": "2020-01-15"}
        booked = self.pay("paid", **fields)
        self.ask(201, "POST", MAIN + "/periods", {"through": "2020-01-31"}, Prefer="wait=20")
        self.ask(200, "PUT", MAIN + "/four-eyes", {"amounts": {"USD/2": "1"}})
        unchanged = [MAIN + path for path in ("/transfers/paid", "/transactions/paid", "/periods/2020-01-31/report", "/accounts",
                                              "/events?start=oldest", "/events?start=oldest&types=all")]

        def views():
            proof = self.ask(200, "GET", "/v1/audit/proofs/transfers/main/paid")
            pages = [self.ask(200, "GET", path) for path in unchanged]
            return [page.get("data", page) for page in pages], proof["transfer"], proof["path"], proof["head"]["root"]
        before = views()
        self.assertEqual(self.ask(200, "GET", MAIN + "/transactions/paid/annotations"), {"transaction_id": "paid", "version": 0, "annotations": {}})
        first = self.patch("paid", {"invoice": TEXT, "case": {"open": True, "by": "kim"}}, key="support", If_Match='"0"')
        self.assertEqual((first["version"], first["author"]["caller"]), (1, "support"))
        self.assertEqual(self.patch("paid", {"invoice": TEXT}, If_Match='"0"'), first, "a retry succeeds, and records nothing")
        self.assertEqual(self.patch("paid", {"invoice": "78"}, 412, If_Match='"0"')["code"], "precondition_failed")
        self.assertEqual(self.patch("paid", {"invoice": "78"}, query="?dry_run=true")["version"], 2)
        self.assertEqual(self.patch("paid", {"case": {"by": None}}, key="blind", If_Match='"1"'), {"transaction_id": "paid", "version": 2})
        self.patch("paid", {"invoice": "78"}, 403, key="payer")
        current = {"invoice": TEXT, "case": {"open": True}}
        self.assertEqual(self.read("paid"), (2, current))
        for path in ("/transfers/paid?", "/transactions/paid?", "/transfers?account=shop&", "/transactions?account=shop&"):
            shown = self.ask(200, "GET", f"{MAIN}{path}with_annotations=true")
            shown = shown["data"][0] if "data" in shown else shown
            self.assertEqual((shown["annotations_version"], shown["annotations"], shown["metadata"]), (2, current, fields["metadata"]))
        self.assertEqual(views(), before)
        self.assertEqual(self.pay("paid", wanted=200, **fields), booked)
        self.assertEqual(self.patch("paid", None)["annotations"], {})
        self.assert_audit_passes()

    def test_invalid_requests_name_their_cause(self):
        self.begin()
        self.ask(201, "POST", MAIN + "/transactions", {"id": "order", "transfers": [leg(), leg()]})
        self.pay("declined", wanted=422, debit_account="nobody")
        self.ask(200, "POST", MAIN + "/transactions/cancelled/cancel", {})
        for name, detail in (("unknown", ""), ("declined", "not booked"), ("cancelled", "not booked"), ("order~0", "whole transaction")):
            for problem in (self.patch(name, {"a": 1}, 404), self.ask(404, "GET", f"{MAIN}/transactions/{name}/annotations")):
                self.assertEqual(problem["code"], "transfer_not_found")
                self.assertIn(detail, problem.get("detail") or "")
        self.patch("order", {"a": "v" * 2992})
        for body, pointer, cause in (({}, "/annotations", "missing"), ({"annotations": []}, "/annotations", "object"),
                                     ({"invoice": "77"}, "/invoice", "not a field"), ({"annotations": {}, "version": 1}, "/version", "read-only"),
                                     ({"annotations": {"b": 1}}, "/annotations", "3000"),
                                     ({"annotations": {"b" * 9000: None}}, "/annotations", "8192")):
            error, = self.ask(400, "PATCH", MAIN + "/transactions/order/annotations", body)["errors"]
            self.assertEqual(error["pointer"], pointer)
            self.assertIn(cause, json.dumps(error))
        self.ask(400, "GET", MAIN + "/transactions/order?with_annotations=yes")
        self.ask(400, "GET", MAIN + "/transfers?annotations.a=1&metadata.unindexed=1")
        self.assertEqual(self.read("order")[0], 1)

    def test_a_search_finds_the_current_value_on_every_node(self):
        self.begin(names=("dc1",), nodes_per_dc=2)
        other = self.cluster.names[1]
        tenant = "/v1/ledgers/tenant"
        self.ask(201, "POST", "/v1/ledgers", {"id": "tenant", "placement": "together", "search": {"metadata": ["batch"]}})
        self.open_accounts(tenant)
        names = [f"p{n}" for n in range(7)]
        for n, name in enumerate(names):
            self.pay(name, amount=str(n + 1), code="even" if n % 2 == 0 else "odd")
            self.patch(name, {"batch": "old", "tags": ["red", n]}, at=other)
        self.pay("p0", tenant, metadata={"batch": "new"})
        self.patch("p0", {"batch": "theirs"}, ledger=tenant)
        self.pay("abroad", credit_ledger="tenant")
        self.patch("abroad", {"batch": "private"})
        self.assertEqual(self.found("annotations.batch=old&limit=2"), names[::-1])
        for name in ("p5", "p1"):
            self.patch(name, {"batch": "new"})
        self.patch("p2", {"note": "still old"})
        self.patch("p3", None)
        for node in self.cluster.names:
            self.assertEqual(self.found("annotations.batch=old&limit=1", at=node), ["p2", "p6", "p4", "p0"])
            self.assertEqual(self.found("annotations.batch=new", at=node), ["p1", "p5"])
        self.assertEqual(self.found("annotations.batch=old&annotations.tags=4"), ["p4"])
        self.assertEqual(self.found("annotations.tags=red&code=odd&amount_min=3"), ["p5"])
        for query, expected in (("annotations.batch=theirs", ["p0"]), ("annotations.batch=theirs&metadata.batch=new", ["p0"]),
                                ("annotations.batch=new", []), ("annotations.batch=private", []), ("metadata.batch=theirs", [])):
            self.assertEqual(self.found(query, tenant), expected, query)
        self.assertEqual(self.found("metadata.batch=theirs", tenant, "accounts"), [])
        shown = {item["id"]: item.get("annotations") for item in self.items(tenant + "/transfers?account=shop&with_annotations=true&limit=1")}
        self.assertEqual(shown, {"p0": {"batch": "theirs"}, "abroad": None})

        self.ask(201, "POST", MAIN + "/transactions", {"id": "order", "pending": True, "transfers": [leg(), leg("7")]})
        self.ask(201, "POST", MAIN + "/transactions/order/capture", {"id": "shipped"})
        self.pay("later", execute_on="2999-01-01")
        for name in ("order", "later"):
            self.patch(name, {"case": 9})
        self.assertEqual(self.found("annotations.case=9"), ["order~0", "order~1"])
        self.assertEqual(self.found("annotations.case=9&scheduled=true"), ["later"])
        self.assertEqual(self.found("annotations.case=9&related=true", kind="transactions"), ["order", "shipped"])
        self.assertEqual(self.found("annotations.case=9&follows=order", kind="transactions"), [])
        self.assertGreater(self.assert_audit_passes()["indexes"]["rows"], 0)

    def test_a_search_lists_the_same_legs_of_an_order_as_other_searches(self):
        self.begin(spread=False)
        self.ask(200, "PATCH", MAIN, {"search": {"reference": True}})
        for account, funds in (("promo", "100"), ("cash", "900")):
            self.ask(201, "POST", MAIN + "/accounts", {"id": account, "asset": "USD/2"})
            self.pay(account, credit_account=account, amount=funds)
        self.ask(201, "POST", MAIN + "/transactions", {"id": "ride", "pending": True, "reference": "trip", "transfers": [
            {"name": "fare", "sources": [{"account": "promo"}, {"account": "cash"}], "credit_account": "bank", "amount": "80"},
            {"name": "driver", "debit_account": "bank", "credit_account": "shop", "share": {"of": "fare", "rest": True}},
            {"name": "tip", "debit_account": "cash", "credit_account": "shop", "amount": "0"}]})
        self.ask(201, "POST", MAIN + "/transactions/ride/adjust", {"id": "longer", "amount": "300", "reference": "more"})
        self.patch("ride", {"case": 1})
        for more, legs in (("", ["ride~0", "ride~1"]), ("&account=promo", ["ride~0"]), ("&account=cash", [])):  # legs of 0 are not stored
            for query in ("annotations.case=1", "reference_prefix=trip"):
                self.assertCountEqual(self.found(query + more), legs, query + more)

    def test_only_those_who_ask_get_the_event(self):
        self.begin()
        asked, usual = self.enterContext(Receiver()), self.enterContext(Receiver())
        self.ask(201, "POST", MAIN + "/webhooks", {"id": "asked", "url": asked.url, "types": ["annotated"]})
        self.ask(201, "POST", MAIN + "/webhooks", {"id": "usual", "url": usual.url})
        self.pay("paid")
        for value in ("a", "a", "b", None):
            self.patch("paid", {"note": value}, key="support")
        self.pay("last")
        until(lambda: len(asked.events()) >= 3 and "last" in usual.ids(), 30, "the events are delivered")
        self.assertEqual([(event["transaction_id"], event["annotations_version"], event["annotations"], event["author"]["caller"])
                          for event in asked.events()],
                         [("paid", n + 1, fields, "support") for n, fields in enumerate(({"note": "a"}, {"note": "b"}, {}))])
        self.assertEqual(self.ask(200, "GET", MAIN + "/events?start=oldest&types=annotated")["data"], asked.events())
        self.assertEqual([event["type"] for event in usual.events()], ["payment", "payment"])

    def test_an_emptied_sandbox_has_none(self):
        self.begin()
        sandbox = "/v1/ledgers/sandbox-try"
        self.ask(201, "POST", "/v1/ledgers", {"id": "sandbox-try", "sandbox": True})
        for value in ("first", "second"):
            self.patch("paid", {"run": value}, 404, sandbox)
            self.open_accounts(sandbox)
            self.pay("paid", sandbox)
            self.assertEqual((self.read("paid", sandbox), self.found("annotations.run=first", sandbox)), ((0, {}), []))
            self.patch("paid", {"run": value}, ledger=sandbox)
            self.assertEqual(self.found("annotations.run=" + value, sandbox), ["paid"])
            self.ask(200, "POST", sandbox + "/empty", {})

    def test_archived_transactions_can_be_annotated_and_found_after_a_restart(self):
        self.begin(archive_config(self.enterContext(tempfile.TemporaryDirectory())))
        for name in ("before", "after"):
            self.pay(name)
        self.patch("before", {"note": "old"})
        keep_local(self.cluster, 0)
        self.cluster.ledgerctl("archive", "wait", "--timeout", "90s")
        self.cluster.kill("dc1")
        self.cluster.start()
        self.cluster.wait_ready()
        self.assertEqual((self.read("before"), self.found("annotations.note=old")), ((1, {"note": "old"}), ["before"]))
        for name in ("before", "after"):
            self.patch(name, {"note": "new"})
        self.assertEqual((self.found("annotations.note=new"), self.found("annotations.note=old")), (["after", "before"], []))
        self.assert_audit_passes()

    def test_a_restore_keeps_them_and_a_resend_repeats_the_later_changes(self):
        self.begin()
        backup = Backup(self, self.cluster)
        self.pay("early")
        self.patch("early", {"kept": 1, "dropped": 2})
        point = self.ask(200, "GET", MAIN + "/trial-balance")["at"]
        self.patch("early", {"dropped": None, "search": {"a": 1.5}})
        self.pay("late")
        for value in (TEXT, "final"):
            self.patch("late", {"note": value})
        expected = [self.read(name) for name in ("early", "late")]
        self.ask(200, "GET", MAIN + "/trial-balance")
        backup.copy()
        ids = pathlib.Path(self.cluster.folder, "later.csv")
        ids.write_text(backup.read("--ledger", "main", "--format", "csv", "--after", point), encoding="utf-8")
        self.assertIn("!/annotate/early/2,", ids.read_text(encoding="utf-8"))
        self.cluster.kill("dc1")
        self.cluster = backup.restored("--at", point, names=("dc1",))
        self.assertEqual((self.read("early"), self.found("annotations.dropped=2")), ((1, {"kept": 1, "dropped": 2}), ["early"]))
        for counts in ((1, 3), (0, 0)):
            sent = json.loads(self.cluster.ledgerctl("backup", "resend", *backup.source, "--ledger", "main", "--ids", str(ids), "--json").stdout)
            self.assertEqual(((sent["posted"], sent.get("changes", 0)), [self.read(name) for name in ("early", "late")]), (counts, expected))
        self.assert_audit_passes()


class Warehouse(Case):
    def export_twice(self, url, between=lambda: None):
        self.begin()
        self.pay("paid")
        self.patch("paid", {"note": "first"})
        self.cluster.ledgerctl("export", "run", "--once", "--to", url())
        between()
        self.patch("paid", {"note": TEXT}, key="support")
        self.assertIn("0 account changes and 1 annotation changes", self.cluster.ledgerctl("export", "run", "--once", "--to", url()).stdout)

    @needs_program(export_files.DUCKDB, "DuckDB", "test")
    def test_files_have_a_row_for_each_version(self):
        self.export_twice(lambda: os.path.join(self.cluster.folder, "export"))
        folder = os.path.join(self.cluster.folder, "export")
        self.cluster.run("ledgerctl", "export", "verify", "--from", folder)
        self.assertEqual([(row["version"], row["annotations"]) for row in export_files.rows(folder, "annotation_changes")],
                         [(1, {"note": "first"}), (2, {"note": TEXT})])
        self.assertEqual([len(export_files.rows(folder, table)) for table in ("transfers", "statement_lines", "account_changes")], [1, 2, 2])
        self.assertEqual(export_files.duckdb(folder, "SELECT transaction_id, caller, annotations->>'note' AS note FROM transaction_annotations"),
                         [{"transaction_id": "paid", "caller": "support", "note": TEXT}])

    def test_a_schema_of_an_earlier_release_gets_the_table(self):
        postgres = self.enterContext(Postgres())
        self.export_twice(lambda: postgres.url, lambda: postgres.run("DROP TABLE annotation_changes CASCADE"))
        self.assertEqual(postgres.rows("SELECT transaction_id, version, caller, annotations FROM transaction_annotations"),
                         [{"transaction_id": "paid", "version": 2, "caller": "support", "annotations": {"note": TEXT}}])
        self.assertEqual(postgres.rows("SELECT sum(amount)::text AS total FROM posted_transfers"), [{"total": "5"}])


if __name__ == "__main__":
    unittest.main()
