#!/usr/bin/env python3
"""`ledgerctl`, and so the C++ library, reads every valid response of a gateway, and takes no truncated one for complete."""
import os
import pathlib
import subprocess
import tempfile
import time
import unittest

from cluster import program
from tls_server import issue, read_header, server_context, tls_server

ROWS = b"id,amount\nrent,950\n"
CSV = b"HTTP/1.1 200 OK\r\nRequest-Id: 1\r\nContent-Type: text/csv\r\n"
FRAMED = b"Content-Length: %d\r\n\r\n%s" % (len(ROWS), ROWS)
JSON = b"HTTP/1.0 200 OK\r\nRequest-Id: 1\r\nContent-Type: application/json\r\n\r\n"
EXPORT = ("audit", "export", "--format", "csv")
SHOW = ("transfer", "get", "rent", "--json")


class GatewayResponses(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.ca = issue(cls.folder / "ca")
        cls.tls = server_context(issue(cls.folder / "gateway", cls.ca, "IP:127.0.0.1"))

    def ledgerctl(self, port, *words):
        return subprocess.run([program("ledgerctl"), *words, "--endpoints", f"https://127.0.0.1:{port}", "--ca", f"{self.ca}.pem"],
                              env=os.environ | {"PAXLEDGER_API_KEY": "any"}, capture_output=True, timeout=120, check=False)

    def outcome(self, response, words=EXPORT, close_notify=False, tunnel=None):
        """The exit code and the output, if the gateway sends `response` and closes. With `tunnel`, it first responds to a CONNECT with that."""
        def serve(connection):
            read_header(connection)
            connection.sendall(response)
            if close_notify:
                connection.unwrap()

        def open_tunnel(connection):
            if tunnel and read_header(connection):
                connection.sendall(tunnel)

        with tls_server(self.tls, serve, open_tunnel) as port:
            done = self.ledgerctl(port, *words, *(["--proxy", f"http://127.0.0.1:{port}"] if tunnel else []))
        return done.returncode, done.stdout

    def test_unusual_headers_are_read(self):
        for name, start in {"interim responses": b"HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 102 Processing\r\nX: y\r\n\r\n" + CSV,
                            "no reason": CSV.replace(b" OK", b""),
                            "a large header": CSV + b"Set-Cookie: %s\r\n" % (b"c" * 50_000)}.items():
            with self.subTest(name):
                self.assertEqual(self.outcome(start + FRAMED), (0, ROWS))

    def test_a_file_may_end_with_the_connection_only_after_close_notify(self):
        self.assertEqual(self.outcome(CSV + b"\r\n" + ROWS, close_notify=True), (0, ROWS))
        self.assertEqual(self.outcome(CSV + b"\r\n" + ROWS)[0], 3)
        self.assertEqual(self.outcome(CSV + FRAMED[:-1], close_notify=True)[0], 3)
        self.assertEqual(self.outcome(CSV + b"Transfer-Encoding: chunked\r\n\r\n2\r\nid\r\n", close_notify=True)[0], 3)

    def test_a_whole_json_document_may_end_with_the_connection(self):
        code, output = self.outcome(JSON + b'{"id":"rent","status":"posted"}', SHOW)
        self.assertEqual(code, 0)
        self.assertIn(b'"posted"', output)

    def test_huge_trailers_and_lengths_do_not_crash_the_client(self):
        chunks = b"Transfer-Encoding: chunked\r\n\r\n2\r\nid\r\n0\r\nNote: %s\r\n\r\n" % (b"n" * 200_000)
        for rest in (chunks, b"Content-Length: 4000000000000000000\r\n\r\nid"):
            with self.subTest(rest[:20]):
                self.assertEqual(self.outcome(CSV + rest)[0], 3)

    def test_a_proxy_may_send_an_interim_response_and_a_length(self):
        tunnel = b"HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 200 Connected\r\nContent-Length: 7\r\n\r\n"
        self.assertEqual(self.outcome(CSV + FRAMED, tunnel=tunnel), (0, ROWS))

    def test_a_rejection_during_the_upload_is_reported(self):
        def reject(connection):
            while (header := read_header(connection)).startswith(b"GET"):
                connection.sendall(b"HTTP/1.1 404 Not Found\r\nContent-Length: 0\r\n\r\n")
            if header:
                connection.sendall(b"HTTP/1.1 413 Content Too Large\r\nContent-Length: 0\r\n\r\n")
                time.sleep(0.2)  # the close resets the connection, which must not overtake the response

        statement = self.folder / "statement.csv"
        statement.write_text("date,amount,reference\n" + f"2026-05-04,1.00,{'r' * 1000}\n" * 12_000, encoding="ascii")
        with tls_server(self.tls, reject) as port:
            done = self.ledgerctl(port, "audit", "reconcile", statement, "--account", "bank")
        self.assertIn(b"413", done.stderr)


if __name__ == "__main__":
    unittest.main()
