"""A small HTTP/1.1 client. http.client would spend more time on headers than the rest of the test spends on a request."""
import json
import re
import socket
import ssl
from collections.abc import Callable

from harness.contract_check import ContractCheck
from protocol import Response, wall_clock

_STANDARD_NAMES = {"post": "capture", "reverse": "refund"}


class Connection:
    def __init__(self, port: int, tls: ssl.SSLContext, api_key: str) -> None:
        plain = socket.create_connection(("127.0.0.1", port), timeout=90)
        plain.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self._socket = tls.wrap_socket(plain, server_hostname="127.0.0.1")
        self._reader = self._socket.makefile("rb", buffering=65536)
        self._headers = f"Host: 127.0.0.1:{port}\r\nAuthorization: Bearer {api_key}\r\nRequest-Timeout-Ms: 60000\r\n"

    def close(self) -> None:
        self._reader.close()
        self._socket.close()

    def exchange(self, method: str, target: str, body: bytes) -> tuple[int, dict[str, str], bytes]:
        """Returns the status, the headers with names in lower case, and the body."""
        content = "Content-Type: application/json\r\n" if body else ""
        self._socket.sendall(f"{method} {target} HTTP/1.1\r\n{self._headers}{content}Content-Length: {len(body)}\r\n\r\n".encode() + body)
        status = int(self._line().split()[1])
        headers = {}
        while line := self._line():
            name, _, value = line.partition(":")
            headers[name.lower()] = value.strip()
        if "content-length" in headers:
            return status, headers, self._reader.read(int(headers["content-length"]))
        data = b""
        while size := int(self._line(), 16):
            data += self._reader.read(size)
            self._line()
        self._line()
        return status, headers, data

    def _line(self) -> str:
        line = self._reader.readline()
        if not line:
            raise ConnectionError("the server closed the connection")
        return line.decode().rstrip()


class Client:
    """Sends each request to the next node. Not thread-safe. The caller sees `{run}` where the server sees `run`."""

    def __init__(self, connect: Callable[[int], Connection], nodes: int, run: str, contract: ContractCheck | None, *, aliases: bool = False) -> None:
        self._connect = connect
        self._aliases = aliases  # Every other capture and refund uses the route's second name.
        self._connections: list[Connection | None] = [None] * nodes
        self._contract = contract
        self.violations: list[str] = []  # Of the contract. The first line of each names the route and the status.
        self.run = run
        self.requests = 0

    def close(self) -> None:
        for connection in filter(None, self._connections):
            connection.close()

    def send(self, method: str, path: str, body: str = "") -> Response:
        node = self.requests % len(self._connections)
        self.requests += 1
        connection = self._connections[node] = self._connections[node] or self._connect(node)
        target = "/v1/ledgers" + path.replace("{run}", self.run)
        if self._aliases and method == "POST" and self.requests % 2:
            target = re.sub(r"(/trans\w+/[^/?]+/)(post|reverse)\b", lambda match: match[1] + _STANDARD_NAMES[match[2]], target)
        sent_at = wall_clock()
        status, headers, raw = connection.exchange(method, target, body.replace("{run}", self.run).encode())
        received_at = wall_clock()
        if headers.get("connection") == "close":
            connection.close()
            self._connections[node] = None
        text = raw.decode().replace(self.run, "{run}")
        document = json.loads(text) if headers.get("content-type", "").endswith(("/json", "+json")) else {}
        if self._contract and (violation := self._contract.violation(method, target, status, headers, raw, document)):
            self.violations.append(violation)
        return Response(status, document, text, raw, "idempotent-replayed" in headers, sent_at, received_at)
