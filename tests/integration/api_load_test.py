#!/usr/bin/env python3
"""A door under clients that are slow, too many, or beyond their quota; and what it offers in a TLS handshake."""
import hashlib
import json
import socket
import ssl
import threading
import time
import unittest
import warnings

from cluster import KEY, Cluster, until
from payers import open_accounts
from slow_clients import SlowClients

SLOW_CLIENTS = 1000
PAYMENTS = 200
TRANSFERS = "/v1/ledgers/main/transfers"
BOUND_KEY = "a-key-with-a-quota"


def bench(cluster, *words):
    """Through the first door alone."""
    done = cluster.run("ledger-bench", "--json", "--endpoints", f"https://127.0.0.1:{cluster.https['dc1']}", "--no-discovery", "--ca",
                       cluster.ca, "--api-key-file", cluster.key_file, "--accounts", "200", *words, check=False)
    return json.loads(done.stdout)


def ask(connection, method, path, body=None, key=KEY):
    connection.request(method, path, body and json.dumps(body), {"Authorization": f"Bearer {key}", "Content-Type": "application/json"})
    answer = connection.getresponse()
    return answer.status, answer.headers, json.loads(answer.read())


def payment(name):
    return {"id": name, "debit_account": "bank", "credit_account": "alice-0", "amount": "1"}


class DoorLoad(unittest.TestCase):
    def begin(self, **options):
        cluster = self.enterContext(Cluster(**options))
        cluster.start()
        cluster.wait_ready()
        open_accounts(cluster)
        bench(cluster, "--connections", "4", "--warmup", "1ms", "--duration", "300ms")
        return cluster

    def handshake(self, cluster, version, ciphers):
        """The cipher that the door chooses."""
        tls = ssl.create_default_context(cafile=cluster.ca)
        tls.set_ciphers(ciphers + ":@SECLEVEL=0")
        with warnings.catch_warnings():
            warnings.simplefilter("ignore", DeprecationWarning)
            tls.minimum_version = tls.maximum_version = version
        with socket.create_connection(("127.0.0.1", cluster.https["dc1"]), 10) as plain:
            with tls.wrap_socket(plain, server_hostname="localhost") as secure:
                return secure.cipher()[0]

    def assert_only_current_tls(self, cluster):
        every = "ALL:COMPLEMENTOFALL"
        for old in (ssl.TLSVersion.TLSv1, ssl.TLSVersion.TLSv1_1):
            with self.assertRaisesRegex(ssl.SSLError, "ALERT_PROTOCOL_VERSION|EOF"):  # the door's word, not this library's own
                self.handshake(cluster, old, every)
        self.assertRegex(self.handshake(cluster, ssl.TLSVersion.TLSv1_3, every), "GCM|CHACHA20")
        offered = []
        with self.assertRaisesRegex(ssl.SSLError, "ALERT_HANDSHAKE_FAILURE|EOF"):
            while True:
                offered.append(self.handshake(cluster, ssl.TLSVersion.TLSv1_2, every + "".join(f":!{name}" for name in offered)))
        self.assertTrue(offered)
        for name in offered:
            self.assertRegex(name, "^ECDHE-(ECDSA|RSA)-(AES(128|256)-GCM|CHACHA20-POLY1305)")

    def test_tls_is_current(self):
        self.assert_only_current_tls(self.begin())

    def test_payments_pass_clients_that_send_slowly(self):
        """ops/bench/clients measures what the slow clients cost."""
        cluster = self.begin()
        with SlowClients(cluster, "dc1", SLOW_CLIENTS) as slow:
            until(lambda: slow.bytes >= SLOW_CLIENTS, 30, "each has begun")
            connection = cluster.connect("dc1")
            self.addCleanup(connection.close)
            self.assertEqual([ask(connection, "POST", TRANSFERS, payment(f"quick-{n}"))[0] for n in range(PAYMENTS)], [201] * PAYMENTS)
            self.assertGreater(cluster.metric("dc1", "paxledger_http_connections"), SLOW_CLIENTS, "no payment waited for them to go")
            self.assertEqual(slow.errors, [])

    def set(self, cluster, *words):
        cluster.ledgerctl("cluster", "set", *words, "--at-once")
        time.sleep(0.3)

    def assert_quotas_hold(self, cluster, connection):
        answers = [ask(connection, "POST", TRANSFERS, payment(f"bound-{n}"), BOUND_KEY) for n in range(4)]
        self.assertEqual([status for status, _, _ in answers], [201, 201, 429, 429])
        _, headers, problem = answers[2]
        self.assertEqual((problem["code"], headers["RateLimit-Policy"]), ("quota_exceeded", '"key";q=1;w=3'))
        self.assertIn(headers["Retry-After"], ("1", "2", "3"))
        self.assertEqual(ask(connection, "GET", f"{TRANSFERS}/bound-2")[0], 404)
        self.set(cluster, "quota.per_second=1", "--ledger", "main")
        self.assertEqual(ask(connection, "POST", TRANSFERS, payment("last"))[0], 201)
        status, headers, problem = ask(connection, "POST", TRANSFERS, payment("too-many"))
        self.assertEqual((status, problem["code"]), (429, "quota_exceeded"))
        self.assertRegex(headers["RateLimit"], '^"ledger";r=0;t=[123]$')
        self.set(cluster, "quota.per_second=0", "--ledger", "main")

    def test_quotas_hold_and_a_crowd_is_shed_without_a_loss(self):
        bound = {"name": "bound", "sha256": hashlib.sha256(BOUND_KEY.encode()).hexdigest(), "scopes": ["*"], "rate": 1, "burst": 6}
        cluster = self.begin(extra_config={"api_keys": [bound]})
        connection = cluster.connect("dc1")
        self.addCleanup(connection.close)
        until(lambda: cluster.metric("dc1", "paxledger_nodes_away") == 0, 10, "dc1 knows that three doors share a quota")
        time.sleep(0.1)
        self.assert_quotas_hold(cluster, connection)

        self.set(cluster, "overload.requests_min=32")
        self.set(cluster, "overload.queue_ms=1")
        runs, over = [], threading.Event()

        def overload():
            while not over.is_set():
                runs.append(bench(cluster, "--opened", "--connections", "300", "--warmup", "1ms", "--duration", "4s"))
        crowd = threading.Thread(target=overload)
        crowd.start()
        self.addCleanup(crowd.join)
        self.addCleanup(over.set)

        def refusal():
            status, headers, problem = ask(connection, "GET", "/v1/ledgers/main/accounts")
            return status != 200 and (status, headers, problem)
        status, headers, problem = until(refusal, 10, "a list is shed")
        self.assertIn((status, problem["code"]), [(429, "overloaded"), (503, "door_busy")])
        self.assertRegex(headers["Admission-Level"], r"^[0-3]\.\d+;ttl=2")
        self.assertIsNone(headers["Connection"])
        self.assertEqual(ask(connection, "GET", "/readyz")[0], 200)
        self.set(cluster, "overload.control=off")
        self.assertEqual(cluster.metric("dc1", "paxledger_overload_level"), 640)
        over.set()
        crowd.join()
        self.assertEqual({(run["failed"], run["refused"]) for run in runs}, {(0, 0)}, runs)


if __name__ == "__main__":
    unittest.main()
