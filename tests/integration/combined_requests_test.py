#!/usr/bin/env python3
"""Combined requests (docs/reference/combined-requests.md): what the server does with each part, and how each SDK uses them."""
import contextlib
import http.client
import itertools
import json
import os
import re
import subprocess
import sys
import unittest

import xxhash
from client_case import ClientCase
from cluster import KEY, ROOT, Cluster, until
from lossy_proxy import Forwarding, LossyProxy
from proxy_servers import nginx

TRANSFERS = "/v1/ledgers/main/transfers"
SANDBOX = "/v1/ledgers/sandbox-a/transfers"
CALLS = 70  # more than an SDK puts in one request
# What something in front of a node responds to a combined request.
REJECTIONS = {"old": (415, b"", {}), "firewall page": (406, b"<title>Request blocked</title>", {"Content-Type": "text/html"}),
              "firewall json": (403, b'{"type":"about:blank","code":"forbidden","detail":"rule 17"}', {"Content-Type": "application/problem+json"})}

# Four threads pay at the same time, and the process cannot start another thread.
WITHOUT_THREADS = """
import concurrent.futures, threading, httpx, paxledger
from unittest import mock
from paxledger._combining import Combiner

ledger, media_types = paxledger.Client.from_env(combine=True).ledger(), []
join, send, started, joined = Combiner.join, httpx.HTTPTransport.handle_request, threading.Event(), threading.Barrier(4)

def join_together(*arguments):
    key = join(*arguments)
    joined.wait(60)
    return key

def record(transport, request):
    if request.method == "POST":
        media_types.append(request.headers["Content-Type"])
    return send(transport, request)

def pay(n):
    started.wait(60)
    try:
        return ledger.post_transfer(id=f"t{n}", debit_account="missing" if n == 3 else "bank", credit_account="shop", amount=n).amount
    except paxledger.DeclinedError as error:
        return error.code

Combiner.join, httpx.HTTPTransport.handle_request = join_together, record
with concurrent.futures.ThreadPoolExecutor(4) as pool:
    outcomes = pool.map(pay, range(1, 5))
    with mock.patch.object(threading.Thread, "start", side_effect=RuntimeError("can't start new thread")) as start:
        started.set()
        print(*outcomes, *media_types, start.called)
"""


def part(name, target=TRANSFERS, header="Accept: */*", **fields):
    body = json.dumps({"id": name, "debit_account": "bank", "credit_account": "shop", "amount": "1", **fields}, ensure_ascii=False).encode()
    head = f"POST {target} HTTP/1.1\r\nHost: part\r\nContent-Type: application/json\r\n{header}\r\nContent-Length: {len(body)}\r\n\r\n"
    return head.encode() + body


def responses(stream):
    while line := stream.readline():
        headers = http.client.parse_headers(stream)
        yield int(headers["Part"]), (int(line.split()[1]), json.loads(stream.read(int(headers["Content-Length"]))), headers)


class Server(unittest.TestCase):
    def setUp(self):
        self.cluster = self.enterContext(Cluster(names=("dc1",), shards=2))
        self.cluster.start()
        self.cluster.wait_ready()
        for account in ("bank", "shop"):
            self.cluster.open_account(account)

    def post(self, body, target=TRANSFERS, **headers):
        self.connection = self.enterContext(contextlib.closing(self.cluster.connect("dc1", timeout=60)))
        media_type = "application/http" if isinstance(body, list) else "application/json"
        self.connection.request("POST", target, b"".join(body) if isinstance(body, list) else json.dumps(body),
                                {"Authorization": f"Bearer {KEY}", "Content-Type": media_type, **headers})
        return self.connection.getresponse()

    def test_each_part_has_its_own_outcome(self):
        list(responses(self.post([part("old")])))
        got = dict(responses(self.post([
            part("a", header="Request-Id: mine", metadata={"note": "é\r\n\r\nHTTP/1.1 200 OK"}), part("old"), part("old", amount="2"),
            part("b", debit_account="missing"), part("c", amount="-1"), part("d", header="Request-Timeout-Ms: 1"), part("e", pending=True)])))
        self.assertEqual([got[number][0] for number in range(7)], [201, 200, 409, 422, 400, 400, 201])
        self.assertEqual((got[0][2]["Request-Id"], got[1][2]["Idempotent-Replayed"]), ("mine", "true"))
        self.assertEqual(got[0][1], json.load(self.post(json.loads(part("a", metadata=got[0][1]["metadata"]).partition(b"\r\n\r\n")[2]))))
        self.assertEqual(self.cluster.balance("dc1", "shop"), 2)

    def test_a_malformed_request_starts_no_part(self):
        for status, others, headers in (
                (400, [part("b")[:-1]], {}), (400, [b"no HTTP\r\n\r\n"], {}), (400, [part("b", SANDBOX)], {}),
                (400, [part("b", header=f"Authorization: Bearer {KEY}")], {}), (400, [part("b").replace(b"/json", b"/http")], {}),
                (413, [part("b")] * 256, {}), (400, [], {"Idempotency-Key": "a"}), (401, [], {"Authorization": "Bearer wrong"})):
            self.assertEqual(self.post([part("a"), *others], **headers).status, status, (others[:1], headers))
        self.assertEqual(self.post([part("a", f"{TRANSFERS}/batch")], f"{TRANSFERS}/batch").status, 415)
        self.assertEqual(self.cluster.balance("dc1", "shop"), 0)

    def test_a_proxy_may_change_the_encoding_of_the_path(self):
        self.assertEqual(self.post({"id": "acme:eu"}, "/v1/ledgers").status, 201)
        for account in ("bank", "shop"):
            self.post({"id": account, "asset": "USD/2"}, "/v1/ledgers/acme:eu/accounts").read()
        response = self.post([part("a", "/v1/ledgers/acme%3Aeu/transfers")], "/v1/ledgers/acme:eu/transfers")
        self.assertEqual(response.status, 200)
        self.assertEqual([one[0] for _, one in responses(response)], [201])

    def test_parts_inherit_the_request_id_of_a_proxy(self):
        got = dict(responses(self.post([part("a"), part("b", header="Request-Id: mine")], **{"X-Request-Id": "from-proxy"})))
        self.assertEqual([got[number][2]["Request-Id"] for number in range(2)], ["from-proxy", "mine"])

    def test_each_part_counts_against_a_quota(self):
        self.cluster.run("ledgerctl", "cluster", "set", "quota.per_second=5", "--ledger=main", "--at-once", f"--ca={self.cluster.ca}",
                         f"--endpoints=https://127.0.0.1:{self.cluster.https['dc1']}", f"--api-key-file={self.cluster.key_file}")
        names = map(str, itertools.count())
        until(lambda: {201, 429} == {one[0] for _, one in responses(self.post([part(next(names)) for _ in range(200)]))}, 30,
              "a request has paid parts and rejected ones")

    def test_a_slow_part_delays_no_other_and_outlives_its_client(self):
        self.assertEqual(self.post({"id": "sandbox-a", "sandbox": True}, "/v1/ledgers").status, 201)
        for account in ("bank", "shop"):
            self.post({"id": account, "asset": "USD/2"}, "/v1/ledgers/sandbox-a/accounts").read()
        slow = "Request-Timeout-Ms: 60000\r\nSandbox-Outcome: late=30000"
        got = responses(self.post([part("a", SANDBOX, slow), part("b", SANDBOX), part("c", SANDBOX, "Sandbox-Outcome: in_doubt")], SANDBOX))
        self.connection.sock.settimeout(20)
        self.assertEqual({number: one[0] for number, one in itertools.islice(got, 2)}, {1: 201, 2: 202})
        self.connection.close()
        self.cluster.processes["dc1"].terminate()
        self.assertEqual(self.cluster.processes["dc1"].wait(60), 0)

    def test_python_reports_each_outcome_when_no_thread_can_start(self):
        settings = {"PYTHONPATH": os.path.join(ROOT, "clients", "python", "src"), "PAXLEDGER_CA": self.cluster.ca, "PAXLEDGER_API_KEY": KEY,
                    "PAXLEDGER_ENDPOINTS": f"https://127.0.0.1:{self.cluster.https['dc1']}"}
        done = subprocess.run([sys.executable, "-B", "-c", WITHOUT_THREADS], env=os.environ | settings, capture_output=True, text=True, timeout=200)
        self.assertEqual(done.stdout.split(), ["1", "2", "debit_account_not_found", "4", "application/http", "True"], done.stderr)
        self.assertEqual(self.cluster.balance("dc1", "shop"), 7)


class Meddling(Forwarding):
    def forward(self, body):
        self.path = self.path.removeprefix("/at")
        return super().forward(body)

    def do_POST(self):
        body, mode = self.rfile.read(int(self.headers["Content-Length"])), self.server.mode
        is_combined = self.headers["Content-Type"] == "application/http"
        self.server.combined += is_combined
        if is_combined and mode in REJECTIONS:
            return self.respond(*REJECTIONS[mode])
        ids = set(re.findall(rb"payee\d+-\d+", body))
        is_repeat = ids <= self.server.seen
        self.server.seen |= ids
        if mode == "denied" and not is_repeat:
            self.headers.replace_header("Authorization", "Bearer wrong")
        if mode == "lost" and is_repeat:
            return self.respond(403, b"", {})
        status, data, headers = self.forward(body)
        if mode == "lost":
            self.close_connection = True
        else:
            self.respond(status, data[:len(data) // 2] if mode == "cut" and is_combined and not is_repeat else data, headers)


class Sdks(ClientCase):
    def setUp(self):
        self.start()
        self.accounts = (f"payee{number}" for number in itertools.count())

    def pay(self, driver, port):
        account = next(self.accounts)
        self.cluster.open_account(account)
        lines = self.output(*driver, "combine", account, str(CALLS), endpoints=f"https://127.0.0.1:{port}/at").splitlines()
        return dict(map(str.split, lines)), self.cluster.balance("dc1", account)

    def check_each(self, port, count_combined, check):
        for language, driver in self.drivers.items():
            before = count_combined()
            with self.subTest(language):
                # Threads are combined only if they happen to be ready together. Every run must have the right results.
                until(lambda: check(*self.pay(driver, port)) or count_combined() > before, 120, "calls are combined")  # noqa: B023

    def check_paid_once(self, outcomes, balance):
        self.assertEqual(outcomes, {str(n): str(n) if n % 10 else "debit_account_not_found" for n in range(1, CALLS + 1)})
        self.assertEqual(balance, sum(n for n in range(1, CALLS + 1) if n % 10))

    def through(self, mode, check):
        proxy = self.enterContext(LossyProxy(self.cluster, "dc1"))
        proxy.RequestHandlerClass, proxy.mode, proxy.combined, proxy.seen = Meddling, mode, 0, set()
        proxy.socket.listen(4 * CALLS)
        self.check_each(proxy.server_port, lambda: proxy.combined, check)

    def test_each_call_gets_its_own_result_through_a_gateway(self):
        port, folder = self.enterContext(nginx(self.cluster, f"location /at/ {{ proxy_pass {self.node}/; }}", log="$content_type"))
        self.check_each(port, lambda: (folder / "access.log").read_text().count("application/http"), self.check_paid_once)

    def test_an_older_server_gets_single_requests(self):
        self.through("old", self.check_paid_once)

    def test_a_firewall_gets_single_requests(self):
        self.through("firewall page", self.check_paid_once)
        self.through("firewall json", self.check_paid_once)

    def test_a_rejection_by_the_api_ends_each_call(self):
        """A call that was sent again would be booked."""
        self.through("denied", lambda outcomes, balance: self.assertEqual((set(outcomes.values()), balance), ({"unauthenticated"}, 0)))

    def test_calls_whose_responses_were_cut_off_are_repeated(self):
        self.through("cut", self.check_paid_once)

    def test_a_lost_response_makes_each_call_unknown(self):
        self.through("lost", lambda outcomes, _: self.assertEqual(list(outcomes.values()), ["unknown"] * CALLS))

    def test_generated_ids_are_on_the_shard_of_the_debit_account(self):
        def post(path, **body):
            return self.cluster.call("dc1", "POST", f"/v1/ledgers{path}", body)[1]
        accounts = list(itertools.islice(self.accounts, 6))
        post("", id="wide", placement="spread")
        post("/wide/accounts/batch", accounts=[{"id": account, "asset": "USD/2"} for account in ("shop", *accounts)])
        hashes = [xxhash.xxh64_intdigest(f"\1wide\0{account}") for account in accounts]
        of_server = [post("/wide/transfers", debit_account=account, credit_account="shop", amount="1") for account in accounts]
        self.assertEqual([int(transfer["id"][-4:], 36) for transfer in of_server], [one % 2 for one in hashes])
        for language, driver in self.sdks.items():
            homes = [int(one[-5:].removeprefix("@"), 36) for one in self.output(*driver, "ids", *accounts, ledger="wide").split()]
            self.assertEqual([home % 96 for home in homes], [one % 96 for one in hashes for _ in range(3)], language)


class Killing(Forwarding):
    """Kills the node as soon as it has responded to one part of a combined request. The client gets only that response."""

    def do_POST(self):
        body, cluster = self.rfile.read(int(self.headers["Content-Length"])), self.server.cluster
        if self.headers["Content-Type"] != "application/http" or body.count(b"Host: part") < 2:
            return self.respond(*self.forward(body))
        with contextlib.closing(cluster.connect(self.server.node, timeout=60)) as upstream:
            upstream.request("POST", self.path, body, dict(self.headers))
            response = upstream.getresponse()
            head = b"".join(iter(response.readline, b"\r\n"))
            first = head + b"\r\n" + response.read(int(re.search(rb"Content-Length: (\d+)", head)[1]))
            cluster.kill(self.server.node)
        self.respond(200, first, {"Content-Type": "application/http"})


class NodeDies(ClientCase):
    def test_no_call_is_lost_or_doubled(self):
        self.start(names=("dc1", "dc2", "dc3"))
        self.proxy = self.enterContext(LossyProxy(self.cluster, "dc1"))
        self.proxy.RequestHandlerClass = Killing
        self.proxy.socket.listen(4 * CALLS)
        self.accounts = (f"payee{number}" for number in itertools.count())
        for language, driver in self.drivers.items():
            with self.subTest(language):
                until(lambda: self.pay_and_repeat(driver), 120, "calls are combined")  # noqa: B023

    def pay_and_repeat(self, driver):
        """Returns whether calls were combined, so that the node was killed."""
        account = next(self.accounts)
        self.cluster.open_account(account)

        def pay(port):
            return dict(map(str.split, self.output(*driver, "combine", account, str(CALLS), endpoints=f"https://127.0.0.1:{port}").splitlines()))

        right = {str(n): str(n) if n % 10 else "debit_account_not_found" for n in range(1, CALLS + 1)}
        outcomes = pay(self.proxy.server_port)
        was_killed = self.cluster.processes["dc1"].poll() is not None
        known = {n: outcome for n, outcome in outcomes.items() if outcome != "unknown"}
        self.assertEqual(outcomes.keys(), right.keys())
        self.assertEqual(known, {n: right[n] for n in known})
        self.assertTrue(0 < len(known) < CALLS if was_killed else len(known) == CALLS, outcomes)
        for n in filter(str.isdigit, known.values()):
            status, transfer = self.cluster.call("dc2", "GET", f"{TRANSFERS}/{account}-{n}")
            self.assertEqual((status, transfer.get("status"), transfer.get("amount")), (200, "posted", n))
        if was_killed:
            self.cluster.start("dc1")
            self.cluster.wait_ready()
        self.assertEqual(pay(self.cluster.https["dc2"]), right)
        self.assertEqual(self.cluster.balance("dc1", account), sum(n for n in range(1, CALLS + 1) if n % 10))
        return was_killed


if __name__ == "__main__":
    unittest.main()
