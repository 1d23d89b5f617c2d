"""A TLS proxy on loopback, in front of one node of a test cluster, that withholds the response to the first POST, or to the first of one route."""
import contextlib
import http.server
import json
import os
import ssl
import threading


class Forwarding(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def log_message(self, *_):
        pass

    def forward(self, body):
        with contextlib.closing(self.server.cluster.connect(self.server.node, timeout=60)) as upstream:
            upstream.request(self.command, self.path, body, dict(self.headers))
            response = upstream.getresponse()
            # Without Doors-Version the client does not look for the nodes behind the proxy.
            passed = [name for name in ("Content-Type", "Idempotent-Replayed", "Location") if response.getheader(name)]
            return response.status, response.read(), {name: response.getheader(name) for name in passed}

    def respond(self, status, data, headers):
        self.send_response(status)
        for name, value in {**headers, "Content-Length": len(data)}.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(data)

    def do_GET(self):
        self.respond(*self.forward(None))

    def do_PUT(self):
        self.respond(*self.forward(self.rfile.read(int(self.headers["Content-Length"]))))

    do_PATCH = do_PUT

    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        if self.server.withheld is None and self.path.endswith(self.server.ending):
            self.server.withheld = json.loads(self.forward(body)[1])
            self.close_connection = True
        elif self.server.afterwards is None:
            self.respond(*self.forward(body))
        else:
            status, document = self.server.afterwards(json.loads(body))
            self.respond(status, json.dumps(document).encode(), {"Content-Type": "application/json"})


class LossyProxy(http.server.ThreadingHTTPServer):
    """`withheld` is the body that the client did not get. Later POSTs are forwarded, unless `afterwards(request)` gives their status and body."""

    def __init__(self, cluster, node, afterwards=None, ending=""):
        super().__init__(("127.0.0.1", 0), Forwarding)
        self.cluster, self.node, self.afterwards, self.ending, self.withheld = cluster, node, afterwards, ending, None
        pem = os.path.join(cluster.certificates, node)
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(pem + ".pem", pem + ".key")
        self.socket = tls.wrap_socket(self.socket, server_side=True, do_handshake_on_connect=False)
        threading.Thread(target=self.serve_forever, args=(0.1,), daemon=True).start()

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()

    def handle_error(self, *_):
        pass  # clients close their connections without notice
