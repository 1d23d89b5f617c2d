"""The conformance suite of all client libraries: scripted responses, batches through a lossy proxy, and a killed owner."""
import base64
import concurrent.futures
import contextlib
import dataclasses
import hashlib
import http.server
import itertools
import json
import os
import pathlib
import ssl
import subprocess
import threading
import time
import unittest

import xxhash

from client_programs import FOLDER, drivers, examples, run
from cluster import KEY, ROOT, Cluster, free_ports, until
from lossy_proxy import LossyProxy
from takeover import Takeover, shards_seen_by

AMOUNT = str(2**127 - 1)  # which no float holds
WARM_UP = "warm-up"  # payments from this account are not part of a case
LOCATION = "/v1/ledgers/shop/transfers/pay?recovery=r1"


def transfer(status, word, **headers):
    return status, {"status": word, "refusal": None, "transaction_id": "pay", "committed_at": None, "shards": [0]}, headers


def problem(status, code, recorded=False, **headers):
    retryable = status in (429, 503)
    body = {"type": f"urn:paxledger:problem:{code}", "title": code, "status": status, "detail": code, "instance": "/", "code": code,
            "retryable": retryable, "errors": [], **({"recorded": True} if recorded else {})}
    return status, body, {"Content-Type": "application/problem+json", **({"Retry-After": "1"} if retryable else {}), **headers}


def proxy(status):
    return status, f"<h1>{status}</h1>", {"Content-Type": "text/html"}


POSTED = transfer(201, "posted")
REPLAYED = transfer(200, "posted", **{"Idempotent-Replayed": "true"})
IN_DOUBT = transfer(202, "in_doubt", Location=LOCATION)
UNAVAILABLE = problem(503, "unavailable")
OVERLOADED = problem(429, "overloaded", **{"Admission-Level": "1.127;ttl=2"})
NO_FUNDS = problem(422, "insufficient_funds", recorded=True)
NO_KEY = problem(401, "unauthenticated")
# An older server does not say "recorded". It marks a stored decline when it replays it.
OLD_NO_FUNDS = problem(422, "insufficient_funds")
OLD_NO_FUNDS_REPLAYED = problem(422, "insufficient_funds", **{"Idempotent-Replayed": "true"})
STORED_DECLINE = 200, {**transfer(200, "refused")[1], "refusal": "insufficient_funds"}, {}
OTHERS_PAYMENT = 201, {**POSTED[1], "id": "other"}, {}
OTHERS_DECLINE = 422, {**NO_FUNDS[1], "instance": "/v1/ledgers/shop/transfers/other"}, NO_FUNDS[2]
NOT_YET = problem(404, "transfer_not_found")
LOST, HALF, SILENT = "the connection is closed", "it is closed within the body", "no answer ever"
DOWN, STRANGER = "nobody listens", "its certificate is of another authority"


@dataclasses.dataclass
class Case:
    name: str
    doors: list  # of each what it answers to one attempt after the other, the last for ever; or DOWN, or STRANGER
    outcome: str
    attempts: int | None = None  # where the number is promised
    attempts_max: int = 20  # else: pauses grow
    pause_s: float = 0  # the least between the first two
    reads_location: bool = False
    lookup: tuple = dataclasses.field(default_factory=lambda: transfer(200, "in_doubt"))  # the response to a GET


CASES = [
    Case("posted", [[POSTED]], "posted", attempts=1),
    Case("a lost answer", [[LOST, REPLAYED]], "posted", attempts=2),
    Case("half an answer", [[HALF, REPLAYED]], "posted", attempts=2),
    Case("a lost answer, and another door", [[LOST], [REPLAYED]], "posted"),
    # After a lost answer the C++ client does not pause: only its budget holds it.
    Case("all answers are lost", [[LOST], [LOST]], "unknown", attempts_max=500 + 3 * 50 + 1),
    Case("a silent door", [[SILENT], [REPLAYED]], "posted"),
    Case("202, then posted", [[IN_DOUBT, REPLAYED]], "posted", attempts=2, reads_location=True),
    Case("202, then refused", [[IN_DOUBT, NO_FUNDS]], "refused insufficient_funds", attempts=2, reads_location=True),
    Case("202 for ever", [[IN_DOUBT]], "unknown", reads_location=True),
    Case("503, and another door", [[UNAVAILABLE], [POSTED]], "posted"),
    Case("a door is busy", [[problem(503, "door_busy")], [POSTED]], "posted"),
    Case("503 for ever", [[UNAVAILABLE], [UNAVAILABLE]], "not_done"),
    Case("a lost answer, then 503 for ever", [[LOST, UNAVAILABLE]], "unknown"),
    Case("a quota", [[problem(429, "quota_exceeded"), POSTED]], "posted", attempts=2, pause_s=1),
    Case("overload is waited out", [[OVERLOADED, POSTED]], "posted", attempts=2, pause_s=1),
    Case("429 for ever", [[OVERLOADED]], "not_done"),
    Case("500 once", [[problem(500, "internal"), REPLAYED]], "posted", attempts=2),
    Case("a proxy's 502 for ever", [[proxy(502)]], "unknown"),
    Case("a conflict", [[problem(409, "idempotency_conflict")]], "refused idempotency_conflict", attempts=1),
    Case("an approval is needed", [[problem(409, "approval_needed")]], "refused approval_needed", attempts=1),
    Case("a refusal", [[NO_FUNDS]], "refused insufficient_funds", attempts=1),
    Case("a wrong key", [[NO_KEY]], "refused unauthenticated", attempts=1),
    Case("a lost answer, then the key is revoked", [[LOST, NO_KEY]], "unknown"),
    *(Case(f"a lost response, then a proxy's {status}", [[LOST, proxy(status)]], "unknown") for status in (200, 404, 408, 429, 502, 503, 504)),
    *(Case(f"a lost response, then {code}", [[LOST, problem(status, code)]], "unknown")
      for status, code in ((400, "invalid_field"), (403, "forbidden"), (404, "ledger_not_found"), (408, "request_timeout"))),
    Case("a proxy's 503 for ever", [[proxy(503)]], "unknown"),
    Case("a proxy's 504, then its 404", [[proxy(504), proxy(404)]], "unknown"),
    Case("a proxy's 200 for ever", [[proxy(200)]], "unknown"),
    Case("a proxy's 200, then posted", [[proxy(200), REPLAYED]], "posted", attempts=2),
    Case("a lost response, a proxy's 404, then posted", [[LOST, proxy(404), REPLAYED]], "posted", attempts=3),
    Case("a lost response, then a recorded decline", [[LOST, NO_FUNDS]], "refused insufficient_funds", attempts=2),
    Case("a lost response, then a conflict", [[LOST, problem(409, "idempotency_conflict")]], "refused idempotency_conflict", attempts=2),
    Case("a lost response, then a decline that is not stored", [[LOST, OLD_NO_FUNDS]], "unknown", lookup=NOT_YET),
    Case("a lost response, then an older server's stored decline", [[LOST, OLD_NO_FUNDS, OLD_NO_FUNDS_REPLAYED]], "refused insufficient_funds",
         lookup=STORED_DECLINE),
    Case("an older server's decline", [[OLD_NO_FUNDS]], "refused insufficient_funds", attempts=1),
    Case("202, not found yet, then posted", [[IN_DOUBT, REPLAYED]], "posted", attempts=2, reads_location=True, lookup=NOT_YET),
    Case("202, not found yet, then a proxy's 404", [[IN_DOUBT, proxy(404)]], "unknown", reads_location=True, lookup=NOT_YET),
    Case("another payment's response for ever", [[OTHERS_PAYMENT]], "unknown"),
    Case("another payment's response, then a decline", [[OTHERS_PAYMENT, NO_FUNDS]], "refused insufficient_funds", attempts=2),
    Case("another payment's decline, then posted", [[OTHERS_DECLINE, REPLAYED]], "posted", attempts=2),
    Case("a door that is down", [DOWN, [POSTED]], "posted", attempts=1),
    Case("all doors are down", [DOWN, DOWN], "not_done", attempts=0),
    Case("a stranger's certificate", [STRANGER], "not_done", attempts=0),
]


class Answering(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def log_message(self, *_):
        pass

    def answer(self, status, body, headers, cut=0):
        data = (body if isinstance(body, str) else json.dumps(body)).encode()
        self.send_response(status)
        for name, value in {"Content-Type": "application/json", "Content-Length": len(data), **headers}.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(data[:len(data) - cut])

    def do_GET(self):
        self.server.read.append(self.path)
        if self.server.script == [SILENT]:
            self.rfile.read()
        else:
            self.answer(*self.server.lookup)

    def do_POST(self):
        body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        if body.get("debit_account") == WARM_UP:
            self.answer(201, {"id": body["id"], **POSTED[1]}, {"Connection": "close"})
            return
        self.server.attempts.append((time.monotonic(), body, self.headers["Authorization"], self.path))
        script = self.server.script
        step = script.pop(0) if len(script) > 1 else script[0]
        self.close_connection = step in (LOST, HALF, SILENT)
        if step == SILENT:
            self.rfile.read()
        elif step == HALF:
            self.answer(*POSTED, cut=10)
        elif step != LOST:
            status, said, headers = step
            self.answer(status, {"id": body["id"], **said} if status < 300 and isinstance(said, dict) else said, headers)


class Door(http.server.ThreadingHTTPServer):
    """Answers by its script, and notes what came in lists that it shares with the other doors of its case."""

    def __init__(self, script, lookup, pem, attempts, read):
        super().__init__(("127.0.0.1", 0), Answering)
        self.script, self.lookup, self.attempts, self.read = list(script), lookup, attempts, read
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(pem + ".pem", pem + ".key")
        self.socket = tls.wrap_socket(self.socket, server_side=True, do_handshake_on_connect=False)
        threading.Thread(target=self.serve_forever, args=(0.1,), daemon=True).start()

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()

    def handle_error(self, *_):
        pass  # clients hang up, and refuse certificates


def variables(cluster, ports):
    return {"PAXLEDGER_ENDPOINTS": ",".join(f"https://127.0.0.1:{port}" for port in ports), "PAXLEDGER_CA": cluster.ca, "PAXLEDGER_API_KEY": KEY}


def pay_once(words, environment, warm_up):
    """A JVM loads its TLS classes in the first request. On a busy machine that outlasts a short timeout, unless it is warmed up."""
    with subprocess.Popen(words, env=environment, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as payer:
        def is_warm():
            print(f"{WARM_UP} bob 1", file=payer.stdin, flush=True)
            return payer.stdout.readline().endswith(" posted\n")
        try:
            if warm_up:
                until(is_warm, 60, "the client has started")
            output, errors = payer.communicate(f"alice bob {AMOUNT}\n", timeout=60)
        finally:
            payer.kill()
    return subprocess.CompletedProcess(words, payer.returncode, output, errors)


class ClientsTest(unittest.TestCase):
    def go_through(self, case, example, cluster):
        attempts, read, ports = [], [], []
        with contextlib.ExitStack() as stack:
            for script in case.doors:
                pem = os.path.join(cluster.certificates, "stranger" if script == STRANGER else "dc1")
                ports += free_ports(1) if script == DOWN else [
                    stack.enter_context(Door([POSTED] if script == STRANGER else script, case.lookup, pem, attempts, read)).server_port]
            seconds = "3" if case.outcome in ("unknown", "not_done") else "30"
            environment = {**os.environ, **variables(cluster, ports), "PAXLEDGER_LEDGER": "shop"}
            connects = not all(script in (DOWN, STRANGER) for script in case.doors)
            done = pay_once([*example, seconds], environment, warm_up=example[0] == "java" and seconds == "3" and connects)
        made, _, outcome = done.stdout.strip().partition(" ")
        self.assertEqual((done.returncode, outcome), (0, case.outcome), done.stderr)
        if outcome.startswith("refused"):  # the two have different types
            self.assertIn("declined:" if outcome == "refused insufficient_funds" else "rejected:", done.stderr)
        if outcome == "refused approval_needed" and example != examples()["C++"]:  # which never generates an id
            self.assertIn(f"repeat it with the id {made}", done.stderr)
        for _, body, authorization, path in attempts:
            self.assertEqual(path, "/v1/ledgers/shop/transfers")
            given = {name: value for name, value in body.items() if value is not None}
            self.assertEqual(given, {"id": made, "debit_account": "alice", "credit_account": "bob", "amount": AMOUNT})
            self.assertEqual(authorization, f"Bearer {KEY}")
        if case.attempts is None:
            self.assertIn(len(attempts), range(1, case.attempts_max + 1))
        else:
            self.assertEqual(len(attempts), case.attempts)
        if case.pause_s:
            self.assertGreaterEqual(attempts[1][0] - attempts[0][0], case.pause_s)
        self.assertEqual(LOCATION in read, case.reads_location)
        return made

    def test_all_go_through_the_same_cases(self):
        programs = examples()
        with Cluster() as cluster, concurrent.futures.ThreadPoolExecutor(4) as pool:  # its certificates alone
            run(cluster.certificates, "openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-subj", "/CN=x",
                "-addext", "subjectAltName=IP:127.0.0.1", "-keyout", "stranger.key", "-out", "stranger.pem")
            runs = {(case.name, language): pool.submit(self.go_through, case, example, cluster)
                    for case in CASES for language, example in programs.items()}
            ids = []
            for (name, language), result in runs.items():
                with self.subTest(case=name, language=language):
                    ids.append(result.result())
            self.assertEqual(len(set(ids)), len(ids))
            run(os.path.join(FOLDER, "typescript"), "node", "--test", "scripted.test.js", "outcomes.test.js",
                PAXLEDGER_CERTIFICATES=cluster.certificates)

    def test_none_is_lost_or_doubled_when_a_data_centre_is_killed(self):
        programs = examples()
        with Cluster(shards=4, spread=True) as cluster:
            cluster.start()
            cluster.wait_ready()
            run(os.path.join(FOLDER, "typescript"), "node", "--test", "cluster.test.js", **variables(cluster, cluster.https.values()))
            cluster.open_account("bank")
            for number in range(len(programs)):
                cluster.open_account(f"shop-{number}")
            takeover = Takeover(cluster, self.shard_of(cluster, "bank"))  # every payment below writes it
            # Each client starts at the node that will be killed.
            environment = variables(cluster, [cluster.https[name] for name in (takeover.owner, *takeover.survivors)])
            killed = threading.Event()
            said = {language: [] for language in programs}

            def pay(number, language):
                """One payment after the other, until 100 after the kill; the n-th is of n."""
                lines, left = said[language], 100
                with subprocess.Popen(programs[language], env={**os.environ, **environment}, stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                      text=True, bufsize=1) as payer:
                    while left > 0 and not (lines and lines[-1][1:] != ["posted"]):
                        payer.stdin.write(f"bank shop-{number} {len(lines) + 1}\n")
                        lines.append(payer.stdout.readline().split())
                        left -= killed.is_set()

            with concurrent.futures.ThreadPoolExecutor(len(programs)) as pool:
                paying = [pool.submit(pay, *payer) for payer in enumerate(programs)]
                try:
                    until(lambda: all(len(lines) >= 50 for lines in said.values()), 60, "all have paid")
                    takeover.kill()
                finally:
                    killed.set()
            takeover.assert_moved()
            for number, (language, lines) in enumerate(said.items()):
                with self.subTest(language=language):
                    paying[number].result()
                    self.assertEqual([line for line in lines if line[1:] != ["posted"]], [])
                    self.assertEqual(self.statement(cluster, takeover.survivors[0], f"shop-{number}"),
                                     {(line[0], n) for n, line in enumerate(lines, 1)})
                    self.assertEqual(cluster.balance(takeover.survivors[1], f"shop-{number}"), len(lines) * (len(lines) + 1) // 2)

    def test_a_booked_batch_whose_response_is_withheld_is_posted_or_in_doubt(self):
        def each(status, **more):
            return lambda request: (200, {"data": [{"id": item["id"], "status": status, **more} for item in request["transfers"]]})

        cases = [("forwarded", None, "posted"), ("aborted", each("aborted"), "in_doubt"),
                 ("invalid", each("invalid", errors=[]), "in_doubt"), ("not-found", lambda _: (404, {"message": "no route"}), "in_doubt")]
        programs = drivers()
        with Cluster(shards=1) as cluster:
            cluster.start()
            cluster.wait_ready()
            cluster.open_account("bank")
            for (case, afterwards, expected), (number, (language, driver)) in itertools.product(cases, enumerate(programs.items())):
                account = f"{case}-{number}"
                cluster.open_account(account)
                with self.subTest(afterwards=case, language=language), LossyProxy(cluster, "dc1", afterwards) as proxy:
                    shown = run(ROOT, *driver, "batch", account, "500", "5" if case == "aborted" else "30", **variables(cluster, [proxy.server_port]))
                    self.assertEqual({item["status"] for item in proxy.withheld["data"]}, {"posted"})
                    self.assertEqual(shown.split(), [expected] * 500)
                    self.assertEqual(cluster.balance("dc2", account), 500)

    def pay_at(self, example, cluster, port, lines, seconds):
        done = subprocess.run([*example, str(seconds)], input="".join(line + "\n" for line in lines), capture_output=True, text=True, timeout=120,
                              env={**os.environ, **variables(cluster, [port])}, check=True)
        return [line.partition(" ")[2] for line in done.stdout.splitlines()]

    def test_a_discovered_endpoint_takes_over(self):
        with Cluster() as cluster:
            pem = os.path.join(cluster.certificates, "dc1")
            for language, example in examples().items():
                with self.subTest(language), Door([REPLAYED], (200, {"status": "ready"}, {}), pem, [], []) as hidden:
                    entry = {"node": "dc2", "number": 2, "data_centre": "dc2", "state": "active", "url": f"https://127.0.0.1:{hidden.server_port}"}
                    listed = 200, {"node": "dc1", "books": "b1", "version": 1, "data": [entry]}, {}
                    with Door([transfer(201, "posted", **{"Doors-Version": "1"}), LOST], listed, pem, [], []) as seed:
                        self.assertEqual(self.pay_at(example, cluster, seed.server_port, ["alice bob 1"] * 2, 30), ["posted"] * 2)
                    self.assertEqual(len(hidden.attempts), 1)

    def test_requests_above_the_cutoff_are_held_back(self):
        """C++ is left out: its example sends no Idempotency-Key, so that the server ranks it by its body."""
        def in_bucket(bucket, length):
            return next(one for one in (f"{n:0{length}}" for n in itertools.count()) if xxhash.xxh64_intdigest(one) % 128 == bucket)

        ids = ["first", *(in_bucket(bucket, length) for bucket in (0, 1) for length in (4, 13, 47, 100))]
        shedding = transfer(201, "posted", **{"Admission-Level": "1.0;ttl=60"})
        with Cluster() as cluster, concurrent.futures.ThreadPoolExecutor(2) as pool:
            def outcomes(example):
                with Door([shedding], NOT_YET, os.path.join(cluster.certificates, "dc1"), [], []) as door:
                    return self.pay_at(example, cluster, door.server_port, [f"alice bob 1 {one}" for one in ids], 3)

            runs = {language: pool.submit(outcomes, example) for language, example in examples().items() if language != "C++"}
            for language, result in runs.items():
                with self.subTest(language):
                    self.assertEqual(result.result()[:5], ["posted"] * 5)
                    self.assertIn("not_done", result.result()[5:])  # one in a hundred is sent as a probe

    def test_an_intermediate_ca_is_trusted_without_its_root(self):
        programs = examples()
        with Cluster() as cluster, concurrent.futures.ThreadPoolExecutor(2) as pool:
            folder = pathlib.Path(cluster.folder)
            for name, issuer in (("root", None), ("payments-ca", "root"), ("office-ca", "root"), ("node", "payments-ca"), ("printer", "office-ca")):
                is_ca = name not in ("node", "printer")
                run(folder, "openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-subj", f"/CN={name}",
                    "-addext", f"basicConstraints=critical,CA:{str(is_ca).upper()}",
                    "-addext", "keyUsage=keyCertSign" if is_ca else "subjectAltName=IP:127.0.0.1", "-keyout", f"{name}.key", "-out", f"{name}.pem",
                    *(["-CA", f"{issuer}.pem", "-CAkey", f"{issuer}.key"] if issuer else []))
                if not is_ca:
                    (folder / f"{name}.pem").write_text((folder / f"{name}.pem").read_text() + (folder / f"{issuer}.pem").read_text())
            cluster.ca = str(folder / "payments-ca.pem")

            def outcomes(example):
                with Door([POSTED], NOT_YET, str(folder / "node"), [], []) as ours, Door([POSTED], NOT_YET, str(folder / "printer"), [], []) as other:
                    return [self.pay_at(example, cluster, door.server_port, ["alice bob 1"], limit)[0] for door, limit in ((ours, 30), (other, 1))]

            for language, result in {language: pool.submit(outcomes, example) for language, example in programs.items()}.items():
                with self.subTest(language):
                    self.assertEqual(result.result(), ["posted", "not_done"])

    def test_a_door_shows_the_contract_to_anybody(self):
        with Cluster(shards=1) as cluster:
            cluster.start()
            cluster.wait_ready("dc1")
            with contextlib.closing(cluster.connect("dc1")) as connection:
                connection.request("GET", "/docs")
                answer = connection.getresponse()
                page = answer.read()
        self.assertEqual((answer.status, answer.getheader("Content-Type")), (200, "text/html; charset=utf-8"))
        self.assertIn(b'id="postTransfer"', page)
        style = base64.b64encode(hashlib.sha256(page.split(b"<style>")[1].split(b"</style>")[0]).digest()).decode()
        self.assertIn(f"default-src 'none'; style-src 'sha256-{style}';", answer.getheader("Content-Security-Policy"))

    def shard_of(self, cluster, account):
        """The shard whose journal grows when the account is changed."""
        before = shards_seen_by(cluster, "dc1")
        for number in range(10):
            self.assertEqual(cluster.call("dc1", "PATCH", f"/v1/ledgers/main/accounts/{account}", {"metadata": {"n": str(number)}})[0], 200)
        after = shards_seen_by(cluster, "dc1")
        return max(after, key=lambda shard: after[shard][1] - before[shard][1])

    def statement(self, cluster, name, account):
        lines, query = set(), "limit=1000"
        while True:
            status, page = cluster.call(name, "GET", f"/v1/ledgers/main/accounts/{account}/postings?{query}")
            self.assertEqual(status, 200, page)
            lines |= {(line["transfer_id"], int(line["amount"])) for line in page["data"]}
            if not page["has_more"]:
                return lines
            query = f"limit=1000&cursor={page['next_cursor']}"


if __name__ == "__main__":
    unittest.main()
