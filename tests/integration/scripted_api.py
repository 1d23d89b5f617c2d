"""An HTTPS server on loopback whose responses a test chooses, and a way to run the tools against it."""
import http.server
import json
import os
import ssl
import subprocess
import tempfile
import threading

from cluster import program

LOST = "the connection is closed without a response"
# A read gets this unless the test says otherwise. It has what any command looks for before it writes.
ANYTHING = {"id": "x", "asset": "USD/2", "status": "done", "shards": 1, "generation": 1, "debit_account": "a", "data": [],
            "transfers": [{"id": "x~0", "asset": "USD/2", "debit_account": "a"}]}


def problem(status, code, **members):
    return status, {"code": code, "detail": code, "retryable": False, **members}


def page(status):
    return status, "<html>proxy</html>"


class Responder(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def log_message(self, *_):
        pass

    def respond(self):
        body = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode(errors="replace")
        if self.path in ("/readyz", "/readyz?all_shards", "/livez"):
            response = 200, {}
        else:
            with self.server.lock:
                self.server.requests.append(f"{self.command} {self.path} {body}")
                response = self.server.read(self.path) if self.command == "GET" else self.server.write(self.path, body)
        if response == LOST:
            self.close_connection = True
            return
        status, document = response
        data = (document if isinstance(document, str) else json.dumps(document)).encode()
        self.send_response(status)
        self.send_header("Content-Length", str(len(data)))
        self.end_headers()
        self.wfile.write(data)

    do_GET = do_POST = do_PUT = do_PATCH = do_DELETE = respond


def in_turn(*responses):
    """For `write`: these responses in order, and the last one from then on."""
    left = list(responses)
    return lambda *_: left.pop(0) if len(left) > 1 else left[0]


class ScriptedApi(http.server.ThreadingHTTPServer):
    """`read(path)` and `write(path, body)` give a status and a document, or LOST. `requests` has "METHOD PATH BODY" of each."""

    def __init__(self, pem=None):
        """`pem`: that of another server, so that one client trusts both."""
        super().__init__(("127.0.0.1", 0), Responder)
        self.temporary = tempfile.TemporaryDirectory(prefix="paxledger-")
        self.folder = self.temporary.name
        self.lock = threading.Lock()
        self.requests, self.read, self.write = [], None, None
        self.pem = pem or os.path.join(self.folder, "server.pem")
        if not pem:
            subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-subj", "/CN=test",
                            "-addext", "subjectAltName=IP:127.0.0.1", "-keyout", self.pem + ".key", "-out", self.pem],
                           check=True, capture_output=True)
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(self.pem, self.pem + ".key")
        self.socket = tls.wrap_socket(self.socket, server_side=True, do_handshake_on_connect=False)
        threading.Thread(target=self.serve_forever, args=(0.05,), daemon=True).start()

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()
        self.temporary.cleanup()

    def handle_error(self, *_):
        pass  # clients close their connections without notice

    def run(self, words, write=None, read=None, tool="ledgerctl"):
        """Runs a tool in `folder`. `words`: a list, or a string that is split at spaces."""
        self.requests = []
        self.read = read or (lambda _: (200, ANYTHING))
        self.write = write or in_turn((200, ANYTHING))
        environment = {"PAXLEDGER_ENDPOINTS": f"https://127.0.0.1:{self.server_port}", "PAXLEDGER_CA": self.pem, "PAXLEDGER_API_KEY": "key",
                       "HOME": self.folder}
        return subprocess.run([os.path.abspath(program(tool)), *(words.split() if isinstance(words, str) else words)], cwd=self.folder,
                              env=environment, capture_output=True, text=True, timeout=120, check=False)

    def file(self, name, text):
        with open(os.path.join(os.fsencode(self.folder), os.fsencode(name)), "w", encoding="utf-8") as file:
            file.write(text)
