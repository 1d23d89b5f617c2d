#!/usr/bin/env python3
"""Sends a fixed set of good and bad requests to a new cluster, and prints the status, code and field pointers of each response.

To show that a redesign changed no behaviour, run it with PAXLEDGER_BIN set to each of two builds, and compare the outputs with diff.
"""
import hashlib
import itertools
import json
import pathlib
import random

import yaml
from cluster import KEY, ROOT, Cluster

DOCUMENT = yaml.load(pathlib.Path(ROOT, "api/openapi.yaml").read_text(encoding="utf-8"), Loader=yaml.CSafeLoader)
VALUES = (None, True, 0, 1, -1, 1.5, 901, 2**64, "", "x", "1", "a b", "x" * 300, "a" * 64, "2020-01-31", "2020-01-31T00:00:00Z", [], ["x"], [1],
          ["x"] * 40, ["payment"], ["reader"], {}, {"x": 1})
OTHER_FIELDS = ("nonsense", "a/b", "id", "types", "created_at", "generation", "closed_through")
QUERY_VALUES = ("", "x", "1", "-1", "true", "2020-01-31", "%ff")


def resolved(node):
    if "$ref" not in node:
        return node
    _, _, kind, name = node["$ref"].split("/")
    return resolved(DOCUMENT["components"][kind][name])


def bodies(content, name):
    """The example, and that with one field changed, and with two."""
    example = content.get("example") or next((one["value"] for one in content.get("examples", {}).values()), {})
    fields = sorted({*resolved(content["schema"]).get("properties", {}), *OTHER_FIELDS})
    yield from ("", "{", "[]", "null", "{}", json.dumps(example))
    for field in example:
        yield json.dumps({key: value for key, value in example.items() if key != field})
    for field, value in itertools.product(fields, VALUES):
        yield json.dumps(example | {field: value})
    chance = random.Random(name)
    for _ in range(60):
        yield json.dumps({field: chance.choice(VALUES) for field in chance.sample(fields, 2)})


def requests():
    """Each as method, target, body and API key."""
    for pattern, item in sorted(DOCUMENT["paths"].items()):
        path = pattern.replace("{ledger}", "sandbox-1").replace("{id}", "known")
        yield "OPTIONS", path, "", KEY
        for method in sorted(item.keys() - {"parameters"}):
            operation = item[method]
            method = method.upper()
            yield from ((method, path, "", key) for key in ("wrong", "reader", "payer"))
            parameters = [resolved(one) for one in item.get("parameters", []) + operation.get("parameters", [])]
            query = sorted(one["name"] for one in parameters if one["in"] == "query")
            for name, value in itertools.product([*query, "nonsense"], QUERY_VALUES):
                yield method, f"{path}?{name}={value}", "", KEY
            if content := operation.get("requestBody", {}).get("content", {}).get("application/json"):
                target = path + ("?dry_run=true" if "dry_run" in query else "")
                yield from ((method, target, body, KEY) for body in bodies(content, method + pattern))
            else:
                yield method, path, "", KEY


def main():
    keys = [{"name": role, "sha256": hashlib.sha256(role.encode()).hexdigest(), "scopes": [role]} for role in ("reader", "payer")]
    with Cluster(shards=2, extra_config={"api_keys": keys}) as cluster:
        cluster.start()
        cluster.wait_ready()
        for path, body in (("/v1/ledgers", {"id": "sandbox-1", "sandbox": True}),
                           ("/v1/ledgers/sandbox-1/accounts", {"id": "known", "asset": "USD/2"}),
                           ("/v1/ledgers/sandbox-1/webhooks", {"id": "known", "url": "https://receiver.invalid/", "types": ["plan_lapsed"]}),
                           ("/v1/access/keys", {"name": "known", "scopes": ["reader"], "sha256": "0" * 64})):
            status, response, *_ = cluster.call("dc1", "POST", path, body)
            assert status == 201, response
        connection = cluster.connect("dc1")
        # Deletions come last, so that the other requests find their resources.
        for method, target, body, key in sorted(requests(), key=lambda request: request[0] == "DELETE"):
            connection.request(method, target, body, {"Authorization": f"Bearer {key}", "Content-Type": "application/json"})
            response = connection.getresponse()
            text = response.read()
            problem = json.loads(text) if response.status >= 400 else {}
            places = [{name: error[name] for name in error if name not in ("reason", "transfer_id")} for error in problem.get("errors", [])]
            allowed = sorted(response.getheader("Allow", "").split(", "))
            print(method, target, key == KEY or key, body[:200], "->", response.status, problem.get("code"), places, *allowed)


if __name__ == "__main__":
    main()
