#!/usr/bin/env python3
"""The part of the conformance suite with real proxies: all SDKs and ledgerctl behind nginx, HAProxy and a forward proxy."""
import concurrent.futures
import contextlib
import http.client
import json
import re
import socket
import socketserver
import subprocess
import threading
import time
import unittest

from client_case import ClientCase
from cluster import KEY, free_ports, program, until
from lossy_proxy import Forwarding, LossyProxy
from proxy_servers import haproxy, nginx, tinyproxy

MAIN = "/v1/ledgers/main"
CLIENT = "127.0.0.9"


class Configurations(ClientCase):
    def send(self, port, method, path, body=None, **headers):
        with contextlib.closing(http.client.HTTPSConnection("127.0.0.1", port, context=self.cluster.tls, source_address=(CLIENT, 0))) as connection:
            named = {name.replace("_", "-"): value for name, value in headers.items()} | {"Content-Type": "application/json"}
            connection.request(method, path, body and json.dumps(body), {"Authorization": f"Bearer {KEY}"} | named)
            response = connection.getresponse()
            self.assertIn(response.status, (200, 201), response.read()[:300])
            return response.headers

    def check(self, server):
        self.start(names=("dc1", "dc2", "dc3"), extra_config={"https": {"trusted_proxies": ["127.0.0.1", "10.0.0.0/8"]}})
        port, _ = self.enterContext(server(self.cluster))
        paid = self.pay_with_each(endpoints=f"https://127.0.0.1:{port}")
        self.send(port, "GET", f"{MAIN}/balances?" + "&".join(f"account={number:050}" for number in range(1000)))
        batch = [{"id": f"{number:060}", "debit_account": "bank", "credit_account": "shop", "amount": "1"} for number in range(8000)]
        self.send(port, "POST", f"{MAIN}/transfers/batch", {"transfers": batch}, Request_Timeout_Ms="60000")
        self.send(port, "GET", self.send(port, "POST", f"{MAIN}/accounts", {"id": "..", "asset": "USD/2"})["Location"])
        read = self.send(port, "GET", f"{MAIN}/accounts/shop", Accept_Encoding="gzip")
        self.assertEqual((read["ETag"], read["Strict-Transport-Security"]), ('W/"1"' if server is nginx else '"1"', "max-age=31536000"))
        self.send(port, "PATCH", f"{MAIN}/accounts/shop", {"metadata": {"n": 1}}, If_Match=read["ETag"])

        # Whatever the client writes into the header, directly or through the proxy, the journal has its real address.
        for name, at in (("proxied", port), ("direct", self.cluster.https["dc1"])):
            self.send(at, "POST", "/v1/ledgers", {"id": name}, X_Forwarded_For="192.0.2.1", X_Request_Id=name)
        chains = {"two": ("192.0.2.1, 192.0.2.7:50123, 10.1.2.3", "192.0.2.7"), "six": ("[2001:db8::7]:80", "2001:db8::7"),
                  "none": ("192.0.2.1, unknown", "127.0.0.1")}
        for name, (chain, _) in chains.items():
            self.cluster.call("dc1", "POST", "/v1/ledgers", {"id": name}, headers={"X-Forwarded-For": chain, "Request-Id": name})
        noted = {note.get("request_id"): note.get("client_address") for note in self.cluster.call("dc2", "GET", "/v1/access/journal")[1]["data"]}
        expected = {"proxied": CLIENT, "direct": CLIENT} | {name: address for name, (_, address) in chains.items()}
        self.assertEqual({name: noted.get(name) for name in expected}, expected)

        self.cluster.kill("dc1")
        paid += self.pay_with_each(4, endpoints=f"https://127.0.0.1:{port}")
        self.assertEqual(self.cluster.balance("dc2", "shop"), paid + len(batch))

    def test_nginx(self):
        self.check(nginx)

    def test_haproxy(self):
        self.check(haproxy)


class Delaying(Forwarding):
    do_POST = Forwarding.do_PUT

    def respond(self, status, data, headers):
        time.sleep(self.server.delay)
        super().respond(status, data, headers)


class Clients(ClientCase):
    def setUp(self):
        self.start()

    def gateway(self, locations):
        port, folder = self.enterContext(nginx(self.cluster, f"proxy_http_version 1.1; {locations}"))
        self.log = folder / "access.log"
        return f"https://127.0.0.1:{port}"

    def test_an_endpoint_keeps_its_path(self):
        paid = self.pay_with_each(20, endpoints=self.gateway(f"location /Staging/ {{ proxy_pass {self.node}/; }}") + "/Staging/")
        until(lambda: self.log.read_text().count("POST /Staging/v1/") >= paid, 60, "no payment has bypassed the gateway")
        self.assertEqual(set(re.findall(r'"[A-Z]+ /(\w+)', self.log.read_text())), {"Staging"})
        version = self.cluster.call("dc1", "GET", "/openapi.json")[1]["info"]["version"]
        agents = {f"paxledger-{name}/{version}" for name in ("cpp", "go", "java", "python", "typescript")} | {f"ledgerctl paxledger-cpp/{version}"}
        self.assertEqual(set(re.findall(r'"([^"]*)"$', self.log.read_text(), re.M)), agents)
        self.pay_with_each(endpoints=self.node + "/v1")

    def test_a_proxy_without_its_node_is_left(self):
        live = self.gateway(f"location / {{ proxy_pass {self.node}; proxy_hide_header Doors-Version; }}")
        for location in (f"proxy_pass https://127.0.0.1:{free_ports(1)[0]};", "default_type text/html; return 200 '<p>maintenance</p>';"):
            dead = self.gateway(f"location / {{ {location} }}")
            self.pay_with_each(20, endpoints=f"{dead},{live}")
            self.assertLessEqual(self.log.read_text().count('"POST'), len(self.examples) + 1)
            self.output(program("ledgerctl"), "audit", "run", endpoints=f"{dead},{live}")
            self.assertEqual(self.attempt(program("ledgerctl"), "account", "get", "bank", endpoints=dead).returncode, 4)
            for language, driver in self.sdks.items():
                self.assertIn("nothing was done", self.attempt(*driver, "accounts", "b", endpoints=dead).stderr, language)

    def test_a_slow_endpoint_is_preferred_to_a_proxy_without_its_node(self):
        slow = self.enterContext(LossyProxy(self.cluster, "dc1"))
        slow.RequestHandlerClass, slow.delay = Delaying, 0.4
        dead = self.gateway(f"location / {{ proxy_pass https://127.0.0.1:{free_ports(1)[0]}; }}")
        endpoints = f"{dead},https://127.0.0.1:{slow.server_port}"
        paid = self.pay_with_each(3, endpoints=endpoints)
        self.assertLessEqual(self.log.read_text().count('"POST'), len(self.examples) + 1)
        # Around the 60 ms that ledgerctl waits for a response, and then for a probe.
        delays = (0.06, 0.1, 0.14, 0.18)
        for slow.delay in delays:
            self.output(program("ledgerctl"), "transfer", "create", "--debit=bank", "--credit=shop", "--amount=0.01", endpoints=endpoints)
        self.assertEqual(self.cluster.balance("dc1", "shop"), paid + len(delays))

    def test_only_the_requested_data_counts(self):
        exports = [[*driver, "export"] for driver in self.sdks.values()] + [[program("ledgerctl"), "audit", "export", "--format", "csv"]]
        for kind in ("text/html; add_header Request-Id 1", "text/plain"):
            page = self.gateway(f"location / {{ default_type {kind}; return 200 maintenance; }}")
            for words in exports:
                failed = self.attempt(*words, endpoints=page)
                self.assertEqual((bool(failed.returncode), failed.stdout), (True, ""), words)
                self.assertTrue(self.output(*words, endpoints=f"{page},{self.node}").startswith("id,"), words)
        self.cluster.call("dc1", "POST", f"{MAIN}/transfers", {"id": "other", "debit_account": "bank", "credit_account": "shop", "amount": "1"})
        cache = self.gateway(f"location /at/ {{ rewrite /transfers/mine {MAIN}/transfers/other break; proxy_pass {self.node}/; }}")
        for words in [[*driver, "metadata"] for driver in self.sdks.values()] + [[program("ledgerctl"), "transfer", "get"]]:
            self.assertIn("about another id", self.attempt(*words, "mine", endpoints=cache + "/at").stderr, words)

    def test_a_long_poll_ends_within_15_seconds(self):
        self.environment["PAXLEDGER_ENDPOINTS"] = self.gateway(f"location /at/ {{ proxy_pass {self.node}/; proxy_read_timeout 15s; }}") + "/at"
        follower = self.enterContext(subprocess.Popen([program("ledgerctl"), "events", "--follow"], env=self.environment, stdout=subprocess.DEVNULL))
        self.addCleanup(follower.kill)
        with concurrent.futures.ThreadPoolExecutor(len(self.sdks)) as pool:
            followers = [pool.submit(self.output, *driver, "events", "1") for driver in self.sdks.values()]
            time.sleep(20)
            self.cluster.call("dc1", "POST", f"{MAIN}/transfers", {"id": "late", "debit_account": "bank", "credit_account": "shop", "amount": "1"})
        self.assertEqual({one.result().split()[0] for one in followers}, {"late"})
        self.assertEqual(set(re.findall(r'wait=\S+ HTTP/1.1" (\d+)', self.log.read_text())), {"200"})

    def test_a_forward_proxy_with_a_password(self):
        port, _ = self.enterContext(tinyproxy(self.cluster, "ann", "right-password"))
        self.environment["JAVA_TOOL_OPTIONS"] = "-Djdk.http.auth.tunneling.disabledSchemes="
        paid = self.pay_with_each(3, proxy=f"http://ann:right%2Dpassword@127.0.0.1:{port}")
        for language, example in self.examples.items():
            for url, outcome in ((f"http://ann:wrong-password@127.0.0.1:{port}", ["not_done"]), (f"http://127.0.0.1:{port}", ["not_done"]),
                                 ("http://ann:wrong-password@:port", [])):
                with self.subTest(language, url=url):
                    done = self.attempt(*example, "1", given="bank shop 1\n", proxy=url)
                    self.assertEqual(done.stdout.split()[1:], outcome, done.stderr)
                    self.assertNotIn("wrong-password", done.stderr)
        self.assertEqual(self.cluster.balance("dc1", "shop"), paid)


class Reframing(Forwarding):
    """Forwards each request, and sends the response in the form that the server's `form` names."""

    def do_POST(self):
        self.server.posts += 1
        self.respond(*self.forward(self.rfile.read(int(self.headers["Content-Length"]))))

    def respond(self, status, data, headers):
        headers = headers | {"Request-Id": "1"}
        if self.server.form == "interim":
            for interim in (b"100 Continue", b"102 Processing", b"103 Early Hints\r\nLink: </a.css>; rel=preload"):
                self.wfile.write(b"HTTP/1.1 " + interim + b"\r\n\r\n")
                time.sleep(0.02)
            return super().respond(status, data, headers)
        self.send_response(status)
        for name, value in (headers | {"Connection": "close"}).items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(data)
        if self.server.form == "close_notify":
            self.connection.setblocking(False)  # like nginx, it does not wait for the client's close_notify
            with contextlib.suppress(OSError):
                self.connection.unwrap()


class NotingTimeouts(Forwarding):
    def do_POST(self):
        self.server.noted.append((len(self.rfile.read(int(self.headers["Content-Length"]))), int(self.headers["Request-Timeout-Ms"])))
        self.respond(400, b"", {})


class SlowUpload(socketserver.BaseRequestHandler):
    """Passes TCP on to a node. It reads 90 KiB/s from the client."""

    def handle(self):
        with socket.create_connection(("127.0.0.1", self.server.node_port)) as node, contextlib.suppress(OSError):
            threading.Thread(target=self.pass_responses, args=(node,), daemon=True).start()
            due = time.monotonic()
            while piece := self.request.recv(16 << 10):
                node.sendall(piece)
                self.server.sizes.append(len(piece))
                due += len(piece) / (90 << 10)
                time.sleep(max(due - time.monotonic(), 0))
            node.shutdown(socket.SHUT_RDWR)

    def pass_responses(self, node):
        with contextlib.suppress(OSError):
            while piece := node.recv(1 << 16):
                self.request.sendall(piece)


class Transport(ClientCase):
    def setUp(self):
        self.start()

    def proxy(self, handler):
        proxy = self.enterContext(LossyProxy(self.cluster, "dc1"))
        proxy.RequestHandlerClass = handler
        return proxy, f"https://127.0.0.1:{proxy.server_port}"

    def check_responses(self, form):
        proxy, endpoint = self.proxy(Reframing)
        proxy.form, proxy.posts = form, 0
        paid = self.pay_with_each(3, endpoints=endpoint)
        self.assertEqual(proxy.posts, paid, "a response was not understood, and the request was repeated")
        exported = self.cluster.call("dc1", "GET", f"{MAIN}/export?format=csv")[1].splitlines()
        for words in [[*driver, "export"] for driver in self.sdks.values()] + [[program("ledgerctl"), "audit", "export", "--format", "csv"]]:
            with self.subTest(form, words=words):
                self.assertEqual(self.output(*words, endpoints=endpoint).splitlines(), exported)

    def test_interim_responses_are_skipped(self):
        self.check_responses("interim")

    def test_a_body_may_end_with_the_connection(self):
        self.check_responses("close_notify")

    def test_a_payment_is_read_if_tls_ends_without_close_notify(self):
        proxy, endpoint = self.proxy(Reframing)
        proxy.form, proxy.posts = "abrupt", 0
        self.assertEqual(self.pay_with_each(endpoints=endpoint), proxy.posts)

    def test_a_large_batch_is_sent_once_over_a_slow_link(self):
        """The upload takes 7 s. An attempt with a small body ends after 6 s."""
        def send(number, driver):
            account = f"slow-{number}"
            self.cluster.open_account(account)
            with socketserver.ThreadingTCPServer(("127.0.0.1", 0), SlowUpload) as link:
                link.node_port, link.sizes, link.daemon_threads = self.cluster.https["dc1"], [], True
                threading.Thread(target=link.serve_forever, args=(0.1,), daemon=True).start()
                try:
                    shown = self.output(*driver, "batch", account, "8000", "20", endpoints=f"https://127.0.0.1:{link.server_address[1]}")
                finally:
                    link.shutdown()
            return set(shown.split()), self.cluster.balance("dc1", account), sum(link.sizes)

        with concurrent.futures.ThreadPoolExecutor(len(self.drivers)) as pool:
            runs = {language: pool.submit(send, number, driver) for number, (language, driver) in enumerate(self.drivers.items())}
        for language, result in runs.items():
            with self.subTest(language):
                statuses, balance, size = result.result()
                self.assertEqual((statuses, balance), ({"posted"}, 8000))
                self.assertIn(size >> 10, range(600, 700))

    def test_time_limits_grow_with_the_body(self):
        proxy, endpoint = self.proxy(NotingTimeouts)

        def attempt(*words):
            proxy.noted = []
            self.attempt(*words, endpoints=endpoint)
            return proxy.noted[0]

        for language, driver in self.sdks.items():
            with self.subTest(language):
                self.assertEqual(attempt(*driver, "preview", "65535"), (65535, 5000))
                self.assertEqual(attempt(*driver, "preview", str(4 << 20)), (4 << 20, 60_000))  # the most that the header allows
                size, limit_ms = attempt(*driver, "batch", "a" * 120, "8000", "0")
                self.assertEqual(limit_ms, 5000 + 1000 * (size >> 16))
                self.assertGreater(limit_ms, 30_000)
                self.assertLessEqual(attempt(*driver, "batch", "shop", "8000", "9")[1], 9000)


if __name__ == "__main__":
    unittest.main()
