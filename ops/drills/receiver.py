"""Somebody's server that webhooks go to, in the lab's own network."""
from __future__ import annotations

import contextlib
import http.server
import ssl
import threading
from pathlib import Path

from target import run

HOST, ADDRESS, PORT = "shop.example", "10.77.1.1", 8443
URL = f"https://{HOST}:{PORT}/events"


class Receiver(http.server.ThreadingHTTPServer):
    """Answers everything with `status`. Only after `enter_namespaces`: it gives the lab an /etc/hosts of its own."""

    def __init__(self, folder: Path, stack: contextlib.ExitStack) -> None:
        super().__init__((ADDRESS, PORT), Listener)
        self.status = 200
        (folder / "hosts").write_text(f"127.0.0.1 localhost\n{ADDRESS} {HOST}\n")
        run("mount", "--bind", folder / "hosts", "/etc/hosts")
        run("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-subj", f"/CN={HOST}",
            "-addext", f"subjectAltName=DNS:{HOST}", "-keyout", folder / "receiver.key", "-out", folder / "receiver.pem")
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(folder / "receiver.pem", folder / "receiver.key")
        self.socket = tls.wrap_socket(self.socket, server_side=True, do_handshake_on_connect=False)
        threading.Thread(target=self.serve_forever, daemon=True).start()
        stack.callback(self.server_close)
        stack.callback(self.shutdown)

    def handle_error(self, *_: object) -> None:
        """A sender was killed."""


class Listener(http.server.BaseHTTPRequestHandler):
    server: Receiver

    def do_POST(self) -> None:
        self.rfile.read(int(self.headers["Content-Length"]))
        self.send_response(self.server.status)
        self.send_header("Content-Length", "0")
        self.end_headers()

    def log_message(self, *_: object) -> None:
        pass
