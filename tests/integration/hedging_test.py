#!/usr/bin/env python3
"""Holds all client libraries to docs/reference/client-failover.md, with two scripted endpoints."""
import concurrent.futures
import contextlib
import http.server
import json
import os
import ssl
import subprocess
import threading
import time
import unittest

from client_programs import drivers, examples
from clients_test import POSTED, problem, variables
from cluster import Cluster, until

NEVER = None
WARM_UP_CALLS = 24
# It admits every payment, but says that the cluster is overloaded.
OVERLOADED = {"Admission-Level": "2.0;ttl=60"}


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def log_message(self, *_):
        pass

    def respond(self, status, body, headers):
        data = json.dumps(body).encode()
        self.send_response(status)
        for name, value in {"Content-Type": "application/json", "Content-Length": len(data), **headers, **self.server.headers}.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(data)

    def do_GET(self):
        if self.server.delay is NEVER:
            self.server.closing.wait()
        self.respond(200, {"status": "ready"}, {})

    def do_POST(self):
        endpoint, content = self.server, self.rfile.read(int(self.headers["Content-Length"]))
        sent = json.loads(content) if self.headers["Content-Type"] == "application/json" else {}
        delay, (status, body, headers) = endpoint.delay, endpoint.response
        endpoint.received.append(sent.get("id"))
        endpoint.closing.wait(delay)
        self.respond(status, {"id": sent.get("id"), **body} if status < 300 else body, headers)


class Endpoint(http.server.ThreadingHTTPServer):
    """Responds to a payment after `delay` seconds. With NEVER it is frozen, and does not respond to probes either."""

    def __init__(self, pem):
        super().__init__(("127.0.0.1", 0), Handler)
        self.delay, self.response, self.headers, self.received, self.closing = 0, POSTED, {}, [], threading.Event()
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(pem + ".pem", pem + ".key")
        self.socket = tls.wrap_socket(self.socket, server_side=True, do_handshake_on_connect=False)
        threading.Thread(target=self.serve_forever, args=(0.05,), daemon=True).start()

    def __exit__(self, *_):
        self.closing.set()
        self.shutdown()
        self.server_close()

    def handle_error(self, *_):
        pass  # clients hang up


class Payer:
    """The example `pay` of one library, after enough calls to know their usual time."""

    def __init__(self, stack, cluster, example):
        self.first, self.second = self.both = [stack.enter_context(Endpoint(os.path.join(cluster.certificates, "dc1"))) for _ in range(2)]
        environment = {**os.environ, **variables(cluster, [one.server_port for one in self.both])}
        # A call that waits for the timeout of its first attempt has no time left for another.
        self.process = stack.enter_context(subprocess.Popen([*example, "4"], env=environment, stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                                            stderr=subprocess.DEVNULL, text=True, bufsize=1))
        stack.callback(self.process.kill)
        until(lambda: self.pay() == ["posted"], 60, "the client has started")
        self.pay(WARM_UP_CALLS)
        # A program that starts slowly may have given up its first endpoint for a moment.
        until(lambda: self.pay(2) and self.first.received, 30, "the first endpoint is in use")

    def pay(self, count=1):
        """Returns the outcomes. The endpoints' lists then have only these calls."""
        for endpoint in self.both:
            endpoint.received = []
        outcomes = []
        for _ in range(count):
            print("alice bob 1", file=self.process.stdin, flush=True)
            outcomes.append(self.process.stdout.readline().strip().partition(" ")[2])
        return outcomes

    def hedges(self):
        return len(set(self.first.received) & set(self.second.received))


class Hedging(unittest.TestCase):
    def with_each_library(self, scenario):
        def play(example):
            with contextlib.ExitStack() as stack:
                scenario(Payer(stack, cluster, example))

        with Cluster() as cluster, concurrent.futures.ThreadPoolExecutor(2) as pool:  # its certificates alone
            for language, result in {language: pool.submit(play, example) for language, example in examples().items()}.items():
                with self.subTest(language):
                    result.result()

    def test_a_frozen_endpoint_is_left(self):
        def scenario(payer):
            payer.first.delay = NEVER
            self.assertEqual(payer.pay(20), ["posted"] * 20)
            self.assertEqual((len(set(payer.second.received)), payer.hedges()), (20, len(payer.first.received)))
            self.assertIn(payer.hedges(), range(1, 8))
        self.with_each_library(scenario)

    def test_a_slow_endpoint_is_left_and_then_used_again(self):
        def scenario(payer):
            payer.first.delay = 2
            self.assertEqual(payer.pay(30), ["posted"] * 30)
            self.assertIn(len(payer.first.received), range(1, 8))
            payer.first.delay = 0
            until(lambda: payer.pay(4) and len(payer.first.received) >= 2 and not payer.hedges(), 30, "it gets calls again")
        self.with_each_library(scenario)

    def test_an_endpoint_is_left_although_no_hedge_beats_it(self):
        def scenario(payer):
            payer.first.delay = payer.second.delay = 0.1
            payer.pay(40)
            until(lambda: payer.pay(4) and len(payer.first.received) >= 2 and not payer.hedges(), 30, "the new time is usual")
            payer.first.delay = 0.29  # a hedge starts after 0.2 s, and takes 0.1 s
            self.assertEqual(payer.pay(20), ["posted"] * 20)
            self.assertIn(len(payer.first.received), range(1, 8))
        self.with_each_library(scenario)

    def test_hedges_are_limited_when_every_endpoint_is_late(self):
        def scenario(payer):
            began, hedges = time.monotonic(), 0
            for _ in range(20):
                payer.first.delay = payer.second.delay = 0
                payer.pay(20)  # so that a late call stays unusual
                payer.first.delay = payer.second.delay = 0.2
                self.assertEqual(payer.pay(), ["posted"])
                hedges += payer.hedges()
            self.assertGreater(hedges, 0)
            self.assertLessEqual(hedges, 10 + (time.monotonic() - began) + 0.01 * 20 * 21)
        self.with_each_library(scenario)

    def test_an_overloaded_cluster_gets_no_hedge(self):
        def scenario(payer):
            payer.first.headers = payer.second.headers = OVERLOADED
            payer.pay(2)
            payer.first.delay = payer.second.delay = 0.7
            self.assertEqual((payer.pay(2), payer.hedges()), (["posted"] * 2, 0))
        self.with_each_library(scenario)

    def test_only_a_recorded_outcome_ends_a_call_whose_other_attempt_is_in_flight(self):
        def at_first(payer):
            """The C++ client takes turns, so this pays until the first endpoint gets the call."""
            return until(lambda: (outcomes := payer.pay()) and payer.first.received and outcomes[0], 10, "a call goes to the first endpoint")

        forbidden, no_funds = problem(403, "forbidden"), problem(422, "insufficient_funds", recorded=True)
        for first, second, outcome in ((POSTED, forbidden, "posted"), (forbidden, forbidden, "refused forbidden"),
                                       (POSTED, no_funds, "refused insufficient_funds")):
            def scenario(payer, first=first, second=second, outcome=outcome):
                payer.first.delay, payer.first.response, payer.second.response = 1.5, first, second
                self.assertEqual((at_first(payer), payer.hedges()), (outcome, 1))
            self.with_each_library(scenario)


class FrozenEndpoint(unittest.TestCase):
    def test_combined_calls_and_batches_move_to_another_node(self):
        programs = drivers()
        with Cluster(shards=2) as cluster:
            cluster.start()
            cluster.wait_ready()
            accounts = {language: f"shop-{number}" for number, language in enumerate(programs)}
            for account in ("bank", *accounts.values()):
                cluster.open_account(account)
            with Endpoint(os.path.join(cluster.certificates, "dc1")) as frozen:
                frozen.delay = NEVER
                environment = {**os.environ, **variables(cluster, [frozen.server_port, cluster.https["dc2"]])}
                for language, driver in programs.items():
                    with self.subTest(language):
                        def output(*words, driver=driver):
                            return subprocess.check_output([*driver, *words], env=environment, text=True, timeout=60)
                        calls = dict(map(str.split, output("combine", accounts[language], "30").splitlines()))
                        self.assertEqual(calls, {str(n): str(n) if n % 10 else "debit_account_not_found" for n in range(1, 31)})
                        cluster.open_account(batched := accounts[language] + "-batch", "dc2")
                        self.assertEqual(output("batch", batched, "5", "4").split(), ["posted"] * 5)
                        self.assertEqual((cluster.balance("dc2", accounts[language]), cluster.balance("dc2", batched)), (405, 5))


if __name__ == "__main__":
    unittest.main()
