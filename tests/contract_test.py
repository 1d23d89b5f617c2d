#!/usr/bin/env python3
"""Answers that are not as api/openapi.yaml says are told from those that are; so is a contract that leaves something out. Its page is whole."""
import base64
import copy
import hashlib
import json
import os
import re
import sys
import unittest

import jsonschema

sys.path.insert(0, os.path.dirname(os.path.abspath(__file__)))
sys.path.insert(0, os.path.join(sys.path[0], "..", "api"))
import openapi_check  # noqa: E402  (their folders had to be known first)
import reference_page  # noqa: E402
from contract import contract  # noqa: E402

ACCOUNT = {
    "id": "alice", "asset": "USD/2", "normal_side": "credit", "limit": "none", "overdraft": "0", "metadata": {"any": {"thing": 1}},
    "frozen": "none", "status": "open", "version": 1, "created_at": "2026-01-31T12:00:00.000000Z",
    "balances": {name: "0" for name in ("debits_posted", "credits_posted", "debits_pending", "credits_pending", "balance", "available")},
}
PATH = "/v1/ledgers/main/accounts/alice"
JSON = "application/json"


class ContractTest(unittest.TestCase):
    def differences(self, answer, status=200, method="GET", path=PATH, kind=JSON):
        return contract().differences(method, path, status, kind, json.dumps(answer).encode())

    def test_an_answer_as_it_says(self):
        self.assertEqual(self.differences(ACCOUNT), [])
        self.assertEqual(self.differences(ACCOUNT, path=f"https://localhost:1{PATH}?consistency=local"), [])

    def test_members(self):
        self.assertIn("'balnce'", self.differences({**ACCOUNT, "balnce": "1"})[0])
        self.assertIn("'balnce'", self.differences({**ACCOUNT, "balances": {**ACCOUNT["balances"], "balnce": "1"}})[0])
        self.assertIn("'version' is a required property", self.differences({k: v for k, v in ACCOUNT.items() if k != "version"})[0])
        self.assertIn("created_at", self.differences({**ACCOUNT, "created_at": "yesterday"})[0])
        self.assertIn("overdraft", self.differences({**ACCOUNT, "overdraft": 0})[0])

    def test_the_ends_of_a_long_list(self):
        accounts = [ACCOUNT] * 1000 + [{**ACCOUNT, "balnce": "1"}]
        found = self.differences({"data": accounts, "has_more": False, "next_cursor": None}, path="/v1/ledgers/main/accounts")
        self.assertIn("'balnce'", found[0])

    def test_headers_are_declared_present_and_well_formed(self):
        def differences(*headers):
            return contract().differences("GET", PATH, 200, JSON, json.dumps(ACCOUNT).encode(), headers)

        usual = ("request-id", "7")
        self.assertEqual(differences(usual, ("Date", "any"), ("Staleness-Ms", "12"), ("Door-Closing", "true"), ("Preference-Applied", "wait=1")), [])
        self.assertIn("request-id is missing", differences()[0])
        self.assertIn("Report-Signature is not declared", differences(usual, ("Report-Signature", "00"))[0])
        for wrong in (("Staleness-Ms", "-1"), ("Doors-Version", "new"), ("Door-Closing", "yes"), ("Preference-Applied", "wait")):
            self.assertIn(f"header {wrong[0]}:", differences(usual, wrong)[0])

    def test_statuses_types_and_paths(self):
        self.assertIn("no status", self.differences(ACCOUNT, status=204)[0])
        self.assertIn("of type text/plain", self.differences(ACCOUNT, kind="text/plain")[0])
        self.assertIn("no status", self.differences(ACCOUNT, path="/v1/nowhere")[0])
        self.assertIn("has no body", contract().differences("GET", PATH, 200, None, b"")[0])

    def test_a_temporary_error_says_nothing_about_earlier_attempts(self):
        def differences(detail):
            problem = {"type": "about:blank", "title": "Not available", "status": 503, "code": "unavailable", "retryable": True,
                       "instance": PATH, "detail": detail, "errors": []}
            return self.differences(problem, status=503, kind="application/problem+json")
        self.assertEqual(differences("no majority; this attempt had no effect"), [])
        self.assertIn("earlier attempt", differences("no majority; nothing was booked")[0])


class DocumentTest(unittest.TestCase):
    def setUp(self):
        self.document = copy.deepcopy(contract().document)
        schemas = self.document["components"]["schemas"]
        self.document["components"]["schemas"] = {name: schema for name, schema in schemas.items() if "." not in name}  # less those it has closed

    def test_what_is_left_out_or_wrong_is_found(self):
        components = self.document["components"]
        problem = components["responses"]["Problem"]
        del problem["headers"]["WWW-Authenticate"], components["parameters"]["Books-Id"], components["headers"]["ETag"]["example"]
        problem["content"]["application/problem+json"]["examples"]["door_busy"]["value"]["status"] = 429
        del self.document["x-limits"]["json_depth_max"]
        self.document["x-limits"]["body_bytes_max"]["value"] += 1
        components["schemas"]["TransferFields"]["properties"]["pending"]["default"] = False
        del components["schemas"]["Metadata"]["additionalProperties"]
        checks = (openapi_check.check_headers, openapi_check.check_problems, openapi_check.check_limits, openapi_check.check_for_generators)
        found = "\n".join(line for check in checks for line in check(self.document))
        for word in ("WWW-Authenticate", "Books-Id", "ETag", "door_busy", "kJsonDepthMax", "kBodyBytesMax", "pending", "Metadata"):
            self.assertIn(word, found)

    def test_a_proxy_lets_a_malformed_item_of_a_batch_pass(self):
        def takes(path, body):
            schema = self.document["paths"][f"/v1/ledgers/{{ledger}}/{path}"]["post"]["requestBody"]["content"][JSON]["schema"]
            return jsonschema.Draft202012Validator({**schema, "components": self.document["components"]}).is_valid(body)

        simplest = {"debit_account": "alice", "credit_account": "bob", "amount": "1"}
        self.assertTrue(takes("transfers", simplest))
        for malformed in ({**simplest, "amount": "1.50"}, {**simplest, "timeout": 1}, 5, None):
            self.assertFalse(takes("transfers", malformed))
            for path, member in (("transfers", "transfers"), ("trials", "transfers"), ("accounts", "accounts")):
                self.assertTrue(takes(f"{path}/batch", {member: [simplest, malformed]}))
        self.assertFalse(takes("transfers/batch", {"transfer": [simplest]}))

    def test_the_page_is_whole_and_escaped(self):
        hostile = '"><script>alert(1)</script>'
        operation = self.document["paths"]["/v1/ledgers"]["post"]
        operation.update(summary=hostile, description=f"* **{hostile}** `{hostile}`")
        operation["requestBody"]["content"][JSON]["example"] = {hostile: hostile}
        self.document["components"]["schemas"]["Ledger"]["properties"][hostile] = {"enum": [hostile], "description": hostile}
        page = reference_page.Page(self.document).html()
        self.assertNotRegex(page, "<script|<link|<img| style=")
        self.assertNotIn("**", re.sub(r"<pre>.*?</pre>|<code>\*\*</code>", "", page, flags=re.S))
        places = re.findall(r' id="([^"]+)"', page)
        self.assertEqual(len(places), len(set(places)))
        self.assertEqual({target.removeprefix("#") for target in re.findall(r' href="([^"]+)"', page)} - set(places), {"openapi.json"})
        self.assertEqual({node["operationId"] for _, node in openapi_check.objects(self.document) if "operationId" in node} - set(places), set())
        self.assertEqual({f"error-{code}" for code in self.document["components"]["schemas"]["Code"]["enum"]} - set(places), set())
        style = re.search("<style>(.*)</style>", page, re.S)[1]
        self.assertIn(base64.b64encode(hashlib.sha256(style.encode()).digest()).decode(), reference_page.POLICY)


if __name__ == "__main__":
    unittest.main()
