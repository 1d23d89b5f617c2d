"""Runs the example courier between two local clusters, and can stop its requests at a chosen step."""
import contextlib
import dataclasses
import http.client
import http.server
import json
import os
import re
import ssl
import subprocess
import tempfile
import threading

from local_cluster import ROOT

NAME = "east-west"
SDK = os.path.join(ROOT, "clients", "python")
STEPS = {"transactions": "charge", "transfers": "deliver", "capture": "capture", "refund": "refund", "void": "void"}  # by the end of the path


class Route:
    """A route file for the ledgers `main` of two clusters. `changes` replace fields of a side, as in `source={"ledger": "other"}`."""

    def __init__(self, source, destination, /, **changes):
        route = {"name": NAME, "asset": "USD/2"}
        for side, cluster in (("source", source), ("destination", destination)):
            route[side] = {"endpoints": [f"https://127.0.0.1:{port}" for port in cluster.https.values()], "ca_file": cluster.ca,
                           "api_key_file": cluster.key_file, "ledger": "main", **changes.get(side, {})}
        with tempfile.NamedTemporaryFile("w", dir=source.folder, suffix=".json", delete=False) as file:
            json.dump(route, file)
        self.path = file.name

    @contextlib.contextmanager
    def start(self, *words):
        """Yields a courier's process, and kills it at the end. Debian's Python has the packages that the SDK needs."""
        command = ["/usr/bin/python3", os.path.join(SDK, "examples", "courier.py"), self.path, *map(str, words)]
        environment = {**os.environ, "PYTHONPATH": os.path.join(SDK, "src")}
        with subprocess.Popen(command, env=environment, text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as process:
            try:
                yield process
            finally:
                process.kill()

    def run(self, *words):
        with self.start(*words) as process:
            return result_of(process)


def result_of(process):
    """Waits for a courier, and returns its exit code and its output."""
    output = process.communicate(timeout=120)[0]
    return process.returncode, output.strip()


@dataclasses.dataclass
class Pause:
    """Stops the first request for a step of a payment. If `booked`, the cluster processes it first, and its response is lost."""
    payment: str
    step: str
    booked: bool
    reached: threading.Event = dataclasses.field(default_factory=threading.Event)
    released: threading.Event = dataclasses.field(default_factory=threading.Event)


class Forwarding(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def log_message(self, *_):
        pass

    def forward(self, body):
        cluster = self.server.cluster
        with contextlib.closing(cluster.connect(cluster.names[0])) as upstream:
            upstream.request(self.command, self.path, body or None, dict(self.headers))
            response = upstream.getresponse()
            return response, response.read()

    def pause_for(self, body):
        step = STEPS.get(self.path.rpartition("/")[2]) if self.command == "POST" else None  # none for a dry run, which has a query
        payment = re.search(rf"{NAME}(?::|%3A)([\w-]+)", self.path + body.decode())
        return self.server.pauses.pop((payment[1], step), None) if payment else None

    def do_POST(self):
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        if pause := self.pause_for(body):
            if pause.booked:
                self.forward(body)
            pause.reached.set()
            pause.released.wait()
            if pause.booked:
                self.close_connection = True
                return
        response, data = self.forward(body)
        self.send_response(response.status)
        # Without Doors-Version, the SDK does not look for the nodes behind the proxy.
        for name in ("Content-Type", "Idempotent-Replayed", "Location"):
            if response.getheader(name):
                self.send_header(name, response.getheader(name))
        self.send_header("Content-Length", len(data))
        self.end_headers()
        self.wfile.write(data)

    do_GET = do_POST


class PausingProxy(http.server.ThreadingHTTPServer):
    """A TLS proxy on loopback, in front of a cluster's first node. `side` has the changes for a `Route` that uses it."""
    request_queue_size = 64

    def __init__(self, cluster, pauses):
        super().__init__(("127.0.0.1", 0), Forwarding)
        self.cluster = cluster
        self.pauses = {(pause.payment, pause.step): pause for pause in pauses}
        self.side = {"endpoints": [f"https://127.0.0.1:{self.server_port}"]}
        pem = os.path.join(cluster.certificates, cluster.names[0])
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(pem + ".pem", pem + ".key")
        self.socket = tls.wrap_socket(self.socket, server_side=True, do_handshake_on_connect=False)
        threading.Thread(target=self.serve_forever, args=(0.1,), daemon=True).start()

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()

    def finish_request(self, request, address):
        with contextlib.suppress(OSError, http.client.HTTPException):  # the courier or the cluster was killed
            super().finish_request(request, address)
