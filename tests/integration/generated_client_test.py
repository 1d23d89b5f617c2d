#!/usr/bin/env python3
"""A client that a third-party generator makes from the OpenAPI document works without changes, and so do both forms of a filter."""
import os
import shutil
import tempfile
import unittest

from client_programs import DRIVERS, run
from cluster import KEY, ROOT, Cluster

TOOLS = os.path.join(ROOT, "tests", "npm", "generator", "node_modules")
SHOP = "/v1/ledgers/shop"


class GeneratedClient(unittest.TestCase):
    def setUp(self):
        self.cluster = self.enterContext(Cluster(names=("dc1",), shards=2))
        self.cluster.start()
        self.cluster.wait_ready()
        self.ask(201, "POST", "/v1/ledgers", {"id": "shop", "search": {"metadata": ["region"]}})
        for account, region in (("till", "north"), ("safe", "south")):
            self.ask(201, "POST", SHOP + "/accounts", {"id": account, "asset": "EUR/2", "metadata": {"region": region}})

    def ask(self, status, method, path, body=None):
        said, response = self.cluster.call("dc1", method, path, body)
        self.assertEqual(said, status, (path, response))
        return response

    def found(self, path):
        return [item["id"] for item in self.ask(200, "GET", SHOP + path)["data"]]

    def pay(self, name, region, **annotations):
        self.ask(201, "POST", SHOP + "/transfers",
                 {"id": name, "debit_account": "till", "credit_account": "safe", "amount": "7", "metadata": {"region": region}})
        self.ask(200, "PATCH", f"{SHOP}/transactions/{name}/annotations", {"annotations": annotations})

    def test_it_pays_pages_through_events_and_filters(self):
        """openapi-typescript-codegen sends every default with every request."""
        folder = self.enterContext(tempfile.TemporaryDirectory())
        run(folder, f"{TOOLS}/.bin/openapi", "--input", f"{ROOT}/api/openapi.yaml", "--output", "api", "--useOptions", "--useUnionTypes")
        run(folder, f"{TOOLS}/.bin/tsc", "--strict", "--target", "es2022", "--module", "commonjs", "--skipLibCheck", "--types", "node",
            "--typeRoots", f"{TOOLS}/@types", shutil.copy(f"{DRIVERS}/generated/program.ts", folder))
        run(folder, "node", "program.js", f"https://127.0.0.1:{self.cluster.https['dc1']}", KEY, NODE_EXTRA_CA_CERTS=self.cluster.ca)

    def test_brackets_and_dots_name_the_same_filter(self):
        for name, region in (("first", "east"), ("other", "west"), ("last", "east")):
            self.pay(name, region, **{"box[a].b": region})
        for dotted, bracketed in (("metadata.region", "metadata[region]"), ("annotations.box%5Ba%5D.b", "annotations%5Bbox%5Ba%5D.b%5D")):
            for route in ("/transfers", "/transactions"):
                for one, other in ((dotted, bracketed), (bracketed, dotted)):
                    page = self.ask(200, "GET", f"{SHOP}{route}?{one}=east&limit=1")
                    self.assertEqual([item["id"] for item in page["data"]], ["last"])
                    self.assertEqual(self.found(f"{route}?{other}=east&cursor={page['next_cursor']}"), ["first"])
        self.assertEqual(self.found("/accounts?metadata[region]=south"), ["safe"])
        for query, name in (("metadata[]=1", "metadata[]"), ("metadata[region=1", "metadata[region"), ("metadata=1", "metadata"),
                            ("annotations[a]=1", "annotations[a]"), ("metadata[region]=1&metadata.region=2", "metadata.region")):
            self.assertEqual([error["parameter"] for error in self.ask(400, "GET", f"{SHOP}/accounts?{query}")["errors"]], [name])

    def test_a_literal_asterisk_is_rejected_unless_it_names_a_field(self):
        self.pay("plain", "east", box="5")
        for path in ("/transfers?annotations.*=5", "/transactions?annotations.%2A=5", "/transfers?metadata.*=east", "/accounts?metadata.*=south"):
            self.assertIn("[NAME]=VALUE", self.ask(400, "GET", SHOP + path)["detail"])
        self.assertEqual(self.found("/transfers?annotations[*]=5"), [])
        self.pay("starred", "east", **{"*": "5"})
        for name in ("annotations.*", "annotations[*]"):
            self.assertEqual(self.found(f"/transfers?{name}=5"), ["starred"])

    def test_the_document_lists_combined_requests_where_they_are_accepted(self):
        listed, accepted = set(), set()
        for path, item in self.ask(200, "GET", "/openapi.json")["paths"].items():
            content = item.get("post", {}).get("requestBody", {}).get("content", {})
            if "application/http" in content:
                listed.add(path)
            if "application/json" in content:
                if self.cluster.call("dc1", "POST", path.format(ledger="shop", id="0"), headers={"Content-Type": "application/http"})[0] != 415:
                    accepted.add(path)
        self.assertTrue(accepted)
        self.assertEqual(listed, accepted)


if __name__ == "__main__":
    unittest.main()
