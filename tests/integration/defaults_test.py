#!/usr/bin/env python3
"""Sending a documented default equals leaving it out: alone, beside each other parameter or field, and with a cursor.

The cases come from the OpenAPI document and route_samples.py. The test fails for an operation, a default or a cursor that it cannot exercise.
"""
import copy
import dataclasses
import json
import time
import unittest
import urllib.parse

from business import when_indexed
from cluster import until
from documented_defaults import Document, Field
from route_samples import CHART, MAIN, RouteSamples, sha256
from webhooks_test import Receiver

KEY, PAYER = "checker", "payer"  # The first can do everything, and can also approve what the samples request.
CURSOR, LIMIT, DRY_RUN = (Field("query", (name,), {}) for name in ("cursor", "limit", "dry_run"))


def holders(value, path):
    """The objects of a body that can have the field at `path`."""
    if len(path) == 1:
        return [value] if isinstance(value, dict) else []
    if path[0] == "*":
        inner = value.values() if isinstance(value, dict) else value or []
    else:
        inner = [value.get(path[0])] if isinstance(value, dict) else []
    return [holder for one in inner for holder in holders(one, path[1:])]


@dataclasses.dataclass
class Request:
    path: str
    query: dict
    body: object
    header: dict = dataclasses.field(default_factory=dict)

    @classmethod
    def sample(cls, row):
        target, body = row.request()
        path, _, query = target.partition("?")
        return cls(path, dict(urllib.parse.parse_qsl(query)), body)

    def copy(self):
        return copy.deepcopy(self)

    def lacking(self, field):
        """The objects of this request in which the field is omitted."""
        return [holder for holder in holders(getattr(self, field.place), field.path) if field.name not in holder]

    def plus(self, values):
        """Adds each value wherever its field is omitted."""
        request = self.copy()
        for field, value in values.items():
            for holder in request.lacking(field):
                holder[field.name] = value
        return request

    def varied(self, values):
        """Sets each value, or omits the field for None. In a list, only the first item changes."""
        request = self.copy()
        for field, value in values.items():
            for holder in holders(getattr(request, field.place), field.path)[:1]:
                holder[field.name] = value
                if value is None:
                    del holder[field.name]
        return request

    @property
    def target(self):
        pairs = []
        for name, value in self.query.items():
            members = {f"{name}.{key}": inner for key, inner in value.items()} if isinstance(value, dict) else {name: value}
            pairs += [(key, as_text(inner[0] if isinstance(inner, list) else inner)) for key, inner in members.items()]
        return self.path + "?" * bool(pairs) + urllib.parse.urlencode(pairs)


def as_text(value):
    return value if isinstance(value, str) else json.dumps(value)


def differences(before, between, after, where=""):
    """Where `between` differs from both of the others. A value that differs between those two, such as an id or a time, is not compared."""
    three = (before, between, after)
    if all(isinstance(one, dict) for one in three):
        inner = {key: [one.get(key, "(absent)") for one in three] for key in before.keys() | between.keys()}
    elif all(isinstance(one, list) and len(one) == len(before) for one in three):
        inner = dict(enumerate(zip(*three)))
    else:
        return [f"{where}: {str(between)[:200]} instead of {str(before)[:200]}"] if before == after != between else []
    return [found for key, values in inner.items() for found in differences(*values, f"{where}/{key}")]


class Defaults(RouteSamples):
    def fill_pages(self):
        """Gives every list a second page."""
        self.do("PATCH", MAIN, {"search": {"metadata": ["m"], "reference": True, "amount": True, "refused": True}})
        self.batches(MAIN, "transfers", [{"debit_account": "alice", "credit_account": "bob", "amount": "1", "code": f"c{number}",
                                          "effective_date": "2025-06-02"} for number in range(101)])
        self.do("DELETE", MAIN + "/webhooks/hook")
        self.do("POST", MAIN + "/webhooks", {"id": "hook", "url": self.enterContext(Receiver(lambda _: 400)).url, "hold_for_seconds": 0})
        self.do("PUT", MAIN + "/chart", {"classes": [*CHART["classes"], {"match": "clearing:*", "type": "liability", "clears_within_hours": 1}]})
        for number in (1, 2):
            self.payment(credit_account=self.account(id=f"clearing:{number}"))
            self.do("POST", "/v1/mappings", {"name": self.new(), "text": "date = {d}\namount = {a}\n"})
            self.do("POST", "/v1/access/blocked-tokens", {"issuer": "all", "claim": "jti", "value": self.new()})
            job = self.do("POST", MAIN + "/audit/statements?account=alice", f"Date,Amount\n2026-01-0{number},{number}.00")
            self.finished(f"{MAIN}/audit/reconciliations/{job['id']}")
        until(lambda: self.do("GET", MAIN + "/webhooks/hook")["delivery"]["dead_letters"] == 2, 30, "both payments are dead letters")
        for path in ("/transfers?reference_prefix=mark", "/balances?group_by=class", "/balances?group_by=class&on=2026-01-05"):
            when_indexed(self.cluster, "dc1", MAIN + path)

    def send(self, method, request, key):
        headers = {"Authorization": f"Bearer {key}", **{name: as_text(value) for name, value in request.header.items()}}
        body = request.body
        if isinstance(body, dict):
            headers["Content-Type"], body = "application/json", json.dumps(body)
        self.root.connection.request(method, request.target, body, headers)
        response = self.root.connection.getresponse()
        data = response.read()
        is_json = response.getheader("Content-Type", "").startswith(("application/json", "application/problem+json"))
        result = {"status": response.status, "body": json.loads(data) if is_json else data}
        return self.result_of_job(response.getheader("Location")) if response.status == 202 else result

    def send_rebuild(self, *arguments):
        """An index does not exist while its previous rebuild is starting."""
        return until(lambda: (response := self.send(*arguments))["status"] != 404 and response, 30, "the index exists")

    def result_of_job(self, path):
        """Polls more often than `until`, because the test starts many short jobs."""
        deadline = time.monotonic() + 30
        while (job := self.do("GET", path))["status"] not in ("done", "failed"):
            self.assertLess(time.monotonic(), deadline, path)
            time.sleep(0.003)
        return {"status": 202, "body": job}

    def compare(self, row, next_request, defaults, key=KEY):
        """Sends three requests, the second with the defaults."""
        method, request = self.operations[row.operation][0], next_request()
        sent = [field for field in defaults if request.lacking(field)]
        if not sent:
            return
        send = self.send_rebuild if row.operation == "rebuildIndex" else self.send
        responses = [send(method, request, key), send(method, next_request().plus(defaults), key), send(method, next_request(), key)]
        if responses[0]["status"] < 300:
            self.exercised |= {(row.operation, field) for field in sent}
        if found := differences(*responses):
            self.failures.append(f"{method} {request.target} {request.body or ''} with {', '.join(map(str, sent))}: {found[0]}")

    def variations(self, operation, defaults):
        """Omits each body field that has a default. Then sets each query parameter, and each body field beside or above a default."""
        yield from ({field: None} for field in defaults if field.place == "body")
        levels = {field.path[:depth] for field in defaults if field.place == "body" for depth in range(len(field.path))}
        for field in self.document.fields(operation):
            if (field.place == "query" and field != CURSOR) or (field.place == "body" and field.path[:-1] in levels and field.name != "id"):
                yield from ({field: value} for value in self.document.values(field.name, field.schema))

    def check_read(self, row, defaults):
        sample, fields = Request.sample(row), set(self.document.fields(row.operation))
        for variation in ({}, *self.variations(row.operation, defaults)):
            request = sample.varied(variation)
            for key in (KEY, PAYER):  # some parameters decide whether a key may read
                self.compare(row, request.copy, defaults, key)
            if CURSOR not in fields:
                continue
            page = self.send("GET", request.varied({LIMIT: 1} if LIMIT in fields else {}), KEY)["body"]
            if isinstance(page, dict) and page.get("next_cursor"):
                self.exercised.add((row.operation, CURSOR))
                for later in (request, Request(request.path, {}, None)):
                    self.compare(row, later.plus({CURSOR: page["next_cursor"]}).copy, defaults)

    def check_write(self, row, defaults):
        def new_requests(variation):
            return lambda: Request.sample(row).varied(variation)
        self.compare(row, new_requests({}), defaults)
        sample = Request.sample(row)
        shape = (row.operation, *(field for field in defaults if sample.lacking(field)))
        if row.status >= 300 or shape in self.shapes:
            return
        self.shapes.add(shape)
        can_try = DRY_RUN in defaults and not self.document.operations[row.operation]["x-route"].get("batch")
        for variation in self.variations(row.operation, defaults):
            trial = sample.varied(variation | {DRY_RUN: True})
            self.compare(row, trial.copy if can_try else new_requests(variation), defaults)

    def test_sending_a_default_equals_leaving_it_out(self):
        self.start(1, {"api_keys": [{"name": name, "sha256": sha256(name), "scopes": [scope]} for name, scope in ((KEY, "*"), (PAYER, "payer"))],
                       "webhooks": {"loopback_for_tests": True, "faster_for_tests": 200_000}})
        self.fill()
        self.document = Document(self.do("GET", "/openapi.json"))
        self.exercised, self.shapes, self.failures = set(), set(), []
        rows = [*self.rows_of_readers(), *self.rows_of_writers(), *self.rows_of_marketplace("main"), *self.rows_of_all_ledgers(),
                *self.rows_of_own_ledgers(self.root)]
        self.assertEqual(self.operations.keys() - {row.operation for row in rows}, set(), "add a sample to route_samples.py")
        defaults = {operation: self.document.defaults(operation) for operation in self.operations}
        reads = [row for row in rows if self.operations[row.operation][0] == "GET"]
        for row in rows:
            if defaults[row.operation] and row not in reads:
                self.check_write(row, defaults[row.operation])
        self.fill_pages()
        for row in reads:
            if defaults[row.operation]:
                self.check_read(row, defaults[row.operation])
        self.assertEqual(len(self.failures), 0, "\n".join(["", *self.failures[:20]]))
        wanted = {(operation, field) for operation, found in defaults.items() if found
                  for field in self.document.fields(operation) if field in found or field == CURSOR}
        self.assertEqual(sorted(f"{operation}: {field}" for operation, field in wanted - self.exercised), [],
                         "no successful sample omits this field, or no list had a second page: extend route_samples.py or fill_pages")


if __name__ == "__main__":
    unittest.main()
