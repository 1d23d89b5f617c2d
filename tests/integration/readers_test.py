#!/usr/bin/env python3
"""A property: whatever the API accepts as an id or as metadata, every reader of ours reads with the same digits."""
import contextlib
import csv
import hashlib
import io
import json
import random
import re
import unittest

from client_case import ClientCase
from cluster import KEY, by_size, program
import export_files
from postgres_server import Postgres
from proxy_servers import nginx

DEPTH_MAX = 31  # with the request around it, json_depth_max
IDS = [".", "..", "...", ".a", "a..", "batch", "null", "undefined", "0", "@:", "x" * 64]
NUMBERS = ["1234567890123456789", "-9223372036854775809", "18446744073709551616", "0.1", "1.50", "-0", "0.12345678901234567890123", "1E+2", "1e400",
           "1e-400", "1e999999", "1e99999999999", "-1e-99999999999999999999999", "1" + "0" * 1000, "0." + "3" * 1200, "9007199254740993"]
TEXTS = ['"\\"1e999999\\\\"', '"Zoë \\ud83d\\ude42"', '"a\\tb\\n"', '"=1+1"', '""', "null", "true"]
NAMES = ["id", "status", "amount", "__proto__", "constructor", "", "a.b", "data"]


def nested(seeded, depth):
    """JSON text with exactly so many levels."""
    if depth == 0:
        digits = f"{seeded.getrandbits(seeded.choice([8, 54, 200]))}.{seeded.getrandbits(60)}e{seeded.randint(-330, 330)}"
        return seeded.choice([seeded.choice(NUMBERS[:13]), digits, seeded.choice(TEXTS)])
    values = [nested(seeded, depth - 1), *(nested(seeded, 0) for _ in range(seeded.randrange(2)))]
    if seeded.random() < 0.3:
        return f"[{','.join(values)}]"
    return "{" + ",".join(f'"{name}": {value}' for name, value in zip(seeded.sample(NAMES, 2), values)) + "}"


def exact(value):
    """A number, or a string with one, as its sign, significant digits and exponent."""
    if isinstance(value, dict | list):
        return {name: exact(one) for name, one in value.items()} if isinstance(value, dict) else list(map(exact, value))
    if not (number := isinstance(value, str) and re.fullmatch(r"(-?)(\d+)\.?(\d*)(?:[eE]([-+]?\d+))?", value)):
        return value
    digits = (number[2] + number[3]).rstrip("0")
    return (number[1], digits.lstrip("0"), int(number[4] or 0) + len(number[2]) - len(digits)) if digits else 0


def parse(text):
    return json.loads(text, parse_int=str, parse_float=str)


class Readers(ClientCase):
    def send(self, method, path, fields=None, metadata=None, key=KEY, status=(200, 201)):
        body = fields and json.dumps(fields)[:-1] + (f', "metadata": {metadata}}}' if metadata else "}")
        with contextlib.closing(self.cluster.connect("dc1")) as connection:
            connection.request(method, "/v1/ledgers/main" + path, body and body.encode(),
                               {"Authorization": f"Bearer {key}", "Content-Type": "application/json"})
            response = connection.getresponse()
            text = response.read().decode()
        self.assertIn(response.status, status, text[:500])
        return parse(text)

    def book(self, seeded):
        """Returns the metadata of each posted transfer."""
        def deepest():
            return f'{{"deep": {nested(seeded, DEPTH_MAX - 1)}}}'

        payment, booked = {"debit_account": ".", "credit_account": "..", "amount": "100"}, {}
        self.send("PATCH", "", {"time_zone": "Asia/Tokyo", "search": {"reference": True, "metadata": ["n"]}})
        for account in (".", ".."):
            self.send("POST", "/accounts", {"id": account, "asset": "USD/2"}, deepest())
        self.send("POST", "/transfers", payment, f'{{"too": {deepest()}}}', status=[400])
        for number, name in enumerate([*IDS, *(f"t{n}" for n in range(by_size(20, 400)))]):
            booked[name] = f'{{"n": {NUMBERS[number % len(NUMBERS)]}, "v": {nested(seeded, seeded.choice([0, 3, DEPTH_MAX - 1]))}}}'
            self.send("POST", "/transfers", {"id": name, **payment}, booked[name])
        # These records and responses have a whole request, or another transfer's metadata, inside them.
        leg = {"sources": [{"account": ".."}], "credit_account": "shop", "amount": "90"}
        order = {"id": "order", "pending": True, "transfers": [leg]}, deepest()
        booked |= {"capture": deepest(), "refund": deepest()}
        for status in (201, 200):
            self.send("POST", "/transactions", *order, status=[status])
            self.send("POST", "/transactions/order/capture", {"id": "capture", "amount": "80"}, booked["capture"], status=[status])
        self.send("PUT", "/approval-rules", {"amounts": {"USD/2": "10"}})
        waiting = self.send("POST", "/transfers/~../refund", {"id": "refund", "amount": "50"}, booked["refund"], status=[409])["approval"]["id"]
        shown = parse(self.output(program("ledgerctl"), "approval", "show", waiting, "--json"))
        self.assertEqual(shown["request"]["body"]["metadata"], parse(booked["refund"]))
        self.assertEqual(self.send("POST", f"/approvals/{waiting}/approve", {"digest": shown["digest"]}, key="checker")["status"], "done")
        return booked

    def test_every_reader_reads_what_the_api_accepts(self):
        self.start(extra_config={"api_keys": [{"name": "checker", "scopes": ["*"], "sha256": hashlib.sha256(b"checker").hexdigest()}]})
        booked = {name: parse(text) for name, text in self.book(random.Random(68)).items()}
        port, _ = self.enterContext(nginx(self.cluster, f"location /at/ {{ proxy_http_version 1.1; proxy_pass {self.node}/; }}"))
        self.environment["PAXLEDGER_ENDPOINTS"] = f"https://127.0.0.1:{port}/at"

        def expect(reader, pairs, compared=lambda value: value):
            with self.subTest(reader):
                self.assertEqual(compared({name: metadata for name, metadata in pairs if name != "order"}), compared(booked))

        def ledgerctl(*words):
            return self.output(program("ledgerctl"), *words)

        def pairs(transfers):
            return [(one["id"], one["metadata"]) for one in transfers]

        for language, driver in self.sdks.items():
            lines = [line.split(" ", 1) for line in self.output(*driver, "metadata", *booked).splitlines()]
            expect(language, [(name, parse(text)) for name, text in lines], exact)
            self.assertCountEqual(self.output(*driver, "events", str(len(booked) + 1)).split()[:-1], [*booked, "order"], language)
            self.assertEqual(self.output(*driver, "accounts", ".").split(), [".", ".."], language)
        expect("transfer get", pairs(parse(ledgerctl("transfer", "get", name, "--json")) for name in booked))
        expect("transfer list", pairs(map(parse, ledgerctl("transfer", "list", "--account", "..", "--all", "--json").splitlines())))
        events = [parse(line) for line in ledgerctl("events", "--json").splitlines()]
        expect("events", pairs(event["transaction"]["transfers"][0] for event in events if "transaction" in event))
        expect("NDJSON", pairs(map(parse, ledgerctl("audit", "export", "--format", "ndjson").splitlines())))
        rows = csv.DictReader(io.StringIO(ledgerctl("audit", "export", "--format", "csv")))
        expect("CSV", [(row["id"].removeprefix("'"), parse(row["metadata"].replace(",'", ","))) for row in rows])  # the guard against formulas
        for words in ("events", "account get ..", "account list", "transfer get capture", "transaction get order", "audit run"):
            self.assertNotRegex(ledgerctl(*words.split()), r"[0-9a-f]{32}:-?\d")

        folder, postgres = f"{self.cluster.folder}/export", self.enterContext(Postgres())
        for url in (folder, postgres.url):
            ledgerctl("export", "run", "--once", "--to", url)
        ledgerctl("export", "verify", "--from", folder)
        expect("files", pairs(map(parse, export_files.text_of(*export_files.files(folder, "transfers")).splitlines())))
        expect("jsonb", [(row["id"], parse(row["text"])) for row in postgres.rows("SELECT id, metadata::jsonb::text AS text FROM transfers")], exact)
        if export_files.DUCKDB:
            self.assertEqual(export_files.duckdb(folder, "SELECT count(metadata) AS n FROM transfers WHERE posted"), [{"n": len(booked)}])


if __name__ == "__main__":
    unittest.main()
