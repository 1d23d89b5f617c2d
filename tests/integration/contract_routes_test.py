#!/usr/bin/env python3
"""What the contract promises of every write route: dry runs, and that unknown fields are errors. The lists come from api/openapi.yaml."""
import hashlib
import json
import os
import sys
import unittest

from cluster import KEY, ROOT, Cluster, check_answer

sys.path.insert(0, os.path.join(ROOT, "tests"))
from contract import contract  # noqa: E402  (its folder had to be known first)

LEDGER = "/v1/ledgers/main"
MOVE = {"debit_account": "bank", "credit_account": "till", "amount": "20"}
HOOK = {"id": "feed", "url": "http://127.0.0.1:9/events", "account": "unused"}
# These do not change the books or are batches, so they have no dry run of the usual kind.
WITHOUT_DRY_RUN = {"openAccounts", "postTransfers", "resolveHolds", "tryTransfers", "previewImport", "runLedgerAudit",
                   "reconcileLedgerFile", "reconcileAgain", "decideInLedger"}


def operations():
    for path, item in contract().document["paths"].items():
        for method in ("post", "put", "patch", "delete"):
            if method in item and "x-alias-of" not in item[method]:
                yield method.upper(), path, item[method]


def resolved(node):
    while "$ref" in node:
        reference, node = node["$ref"], contract().document
        for part in reference.split("/")[1:]:
            node = node[part]
    return node


class ContractRoutes(unittest.TestCase):
    def setUp(self):
        approver = {"name": "second", "sha256": hashlib.sha256(b"second").hexdigest(), "scopes": ["*"]}
        config = {"webhooks": {"loopback_for_tests": True}, "api_keys": [approver]}
        self.cluster = self.enterContext(Cluster(names=("dc1",), shards=2, extra_config=config))
        self.cluster.start()
        self.cluster.wait_ready()
        for account in ("bank", "till"):
            self.cluster.open_account(account)
        self.cluster.open_account("wallet", subject="kim", personal={"name": "Kim"})
        self.made = self.must("POST", LEDGER + "/transfers", {"id": "paid", **MOVE})
        self.must("POST", LEDGER + "/transfers", {"id": "held", "pending": True, **MOVE})
        self.must("POST", LEDGER + "/webhooks", HOOK)
        self.must("POST", "/v1/ledgers", {"id": "sandbox-try", "sandbox": True})
        self.must("POST", "/v1/ledgers/sandbox-try/accounts", {"id": "kept", "asset": "USD/2"})
        self.must("POST", "/v1/ledgers", {"id": "leaving"})
        self.assertEqual(self.must("PUT", "/v1/ledgers/leaving/status", {"status": "suspended"})["status"], "suspended")
        self.must("PUT", LEDGER + "/chart", {"classes": []})
        self.must("PUT", LEDGER + "/four-eyes", {"periods": True})
        self.approval = self.request("POST", LEDGER + "/periods", {"through": "2021-03-31"})[1]["approval"]

    def request(self, method, path, body=None, key=KEY):
        connection = self.cluster.connect("dc1")
        try:
            headers = {"Authorization": f"Bearer {key}", "Content-Type": "application/json", "Prefer": "wait=10"}
            connection.request(method, path, None if body is None else json.dumps(body), headers)
            response = connection.getresponse()
            data = response.read()
            check_answer(method, path, response.status, response.getheader("Content-Type"), data, response.getheaders())
            return response.status, json.loads(data)
        finally:
            connection.close()

    def must(self, method, path, body=None):
        status, answer = self.request(method, path, body)
        self.assertIn(status, (200, 201), answer)
        return answer

    def writes_to_a_ledger(self):
        """By operation: the parameters of its path, and a body with which it would change something."""
        return {
            "createLedger": ({}, {"id": "another"}),
            "changeLedger": ({}, {"time_zone": "Asia/Tokyo"}),
            "setLedgerStatus": ({}, {"status": "suspended"}),
            "deleteLedger": ({"ledger": "leaving"}, None),
            "emptySandbox": ({"ledger": "sandbox-try"}, {}),
            "openAccount": ({}, {"id": "another", "asset": "USD/2"}),
            "changeAccount": ({"id": "till"}, {"frozen": "both"}),
            "changeAnnotations": ({"id": "paid"}, {"annotations": {"invoice": "77"}}),
            "postTransfer": ({}, MOVE),
            "postTransaction": ({}, {"transfers": [MOVE, MOVE]}),
            "captureHold": ({"id": "held"}, {}),
            "voidHold": ({"id": "held"}, {}),
            "adjustHold": ({"id": "held"}, {"id": "longer", "timeout_seconds": 60}),
            "captureTransaction": ({"id": "held"}, {}),
            "voidTransaction": ({"id": "held"}, {}),
            "adjustTransaction": ({"id": "held"}, {"id": "longer", "timeout_seconds": 60}),
            "cancelTransfer": ({"id": "never-sent"}, {}),
            "cancelTransaction": ({"id": "never-sent"}, {}),
            "refundTransfer": ({"id": "paid"}, {}),
            "refundTransaction": ({"id": "paid"}, {"id": "refund"}),
            "setChart": ({}, {"classes": [{"match": "bank", "type": "asset"}]}),
            "setReconciliationSettings": ({"id": "bank"}, {"strict": True}),
            "closePeriod": ({}, {"through": "2021-02-28"}),
            "forgetSubject": ({"id": "kim"}, None),
            "keepImport": ({}, {"file": "may.csv", "mapping": ""}),
            "keepImportMark": ({"id": "bank"}, {"digest": "d", "first_day": "2021-05-01", "last_day": "2021-05-31", "marks": ""}),
            "createWebhook": ({}, {**HOOK, "id": "another"}),
            "changeWebhook": ({"id": "feed"}, {"max_events": 9}),
            "endWebhook": ({"id": "feed"}, None),
            "rotateWebhookSecret": ({"id": "feed"}, {}),
            "replayWebhook": ({"id": "feed"}, {"from": self.made["committed_at"]}),
            "setApprovalRules": ({}, {}),
            "approve": ({"id": self.approval["id"]}, {"digest": self.approval["digest"]}),
            "decline": ({"id": self.approval["id"]}, {}),
        }

    def state(self):
        paths = ["", "/chart", "/accounts", "/periods", "/subjects/kim/key", "/imports", "/import-marks/bank", "/four-eyes", "/approvals",
                 "/webhooks", "/transactions/paid/annotations", "/accounts/bank/reconciliation-settings"]
        state = {path: self.must("GET", LEDGER + path) for path in paths}
        for webhook in state["/webhooks"]["data"]:
            del webhook["delivery"]  # its sender starts in the background
        return state, [self.must("GET", path) for path in ("/v1/ledgers", "/v1/ledgers/sandbox-try/accounts", "/v1/access/journal")]

    def test_every_write_to_a_ledger_has_a_dry_run_that_changes_nothing(self):
        before = self.state()
        writes = self.writes_to_a_ledger()
        promised = [(method, path, operation) for method, path, operation in operations()
                    if path.startswith("/v1/ledgers") and operation["operationId"] not in WITHOUT_DRY_RUN]
        self.assertCountEqual([operation["operationId"] for _, _, operation in promised], writes)
        for method, path, operation in promised:
            with self.subTest(operation["operationId"]):
                self.assertIn("dry_run", [resolved(parameter)["name"] for parameter in operation.get("parameters", [])])
                names, body = writes[operation["operationId"]]
                status, answer = self.request(method, path.format(**{"ledger": "main", **names}) + "?dry_run=true", body, key="second")
                self.assertEqual((status, answer.get("dry_run")), (200, True), answer)
                self.assertNotIn("secret", answer)
                self.assertEqual(self.state(), before)

    def test_a_dry_run_of_a_closing_is_declined_as_the_closing_would_be(self):
        status, answer = self.request("POST", LEDGER + "/periods?dry_run=true", {"through": "2999-12-31"})
        self.assertEqual((status, answer["code"]), (422, "period_not_over"))

    def test_every_body_rejects_an_unknown_field(self):
        writes = self.writes_to_a_ledger()
        changed = self.must("PUT", "/v1/cluster/settings/request.timeout_ms", {"value": "6000", "at_once": True})
        ids = {"putShard": "0", "repairArchiveSegment": "0", "rollBackChange": str(changed["version"]), "putSetting": "request.timeout_ms",
               "rebuildIndex": "0"}
        for method, path, operation in operations():
            content = operation.get("requestBody", {"content": {"application/json": {}}})["content"]
            if "application/json" not in content or resolved(content["application/json"].get("schema", {})).get("additionalProperties") is True:
                continue  # a file, or a document with any fields
            with self.subTest(operation["operationId"]):
                names, body = writes.get(operation["operationId"], ({"id": ids.get(operation["operationId"], "dc1")}, {}))
                status, answer = self.request(method, path.format(**{"ledger": "main", **names}), {"misspelt": 1, **(body or {})})
                self.assertEqual(status, 400, answer)
                self.assertIn(("unknown_field", "/misspelt"), [(error["code"], error.get("pointer")) for error in answer["errors"]])


if __name__ == "__main__":
    unittest.main()
