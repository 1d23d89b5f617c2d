"""A small HTTP/1.1 client. http.client would spend more time on headers than the rest of the test spends on a request."""
import io
import json
import re
import socket
import ssl
from collections.abc import Callable, Iterator
from typing import BinaryIO

from harness.contract_check import ContractCheck
from protocol import Response, wall_clock

_STANDARD_NAMES = {"post": "capture", "reverse": "refund"}
_TIMEOUT = "Request-Timeout-Ms: 60000\r\n"
_COMBINED_TYPE = "application/http"

# The status, the headers with names in lower case, and the body.
Message = tuple[int, dict[str, str], bytes]


def _read_line(reader: BinaryIO) -> str:
    line = reader.readline()
    if not line:
        raise ConnectionError("the server closed the connection")
    return line.decode().rstrip()


def _read_message(reader: BinaryIO) -> Message:
    status = int(_read_line(reader).split()[1])
    headers = {}
    while line := _read_line(reader):
        name, _, value = line.partition(":")
        headers[name.lower()] = value.strip()
    if "content-length" in headers:
        return status, headers, reader.read(int(headers["content-length"]))
    data = b""
    while size := int(_read_line(reader), 16):
        data += reader.read(size)
        _read_line(reader)
    _read_line(reader)
    return status, headers, data


def _read_parts(body: bytes) -> Iterator[tuple[int, Message]]:
    reader = io.BytesIO(body)
    while reader.tell() < len(body):
        message = _read_message(reader)
        yield int(message[1].pop("part")), message


def _encode(method: str, target: str, headers: str, body: bytes, media_type: str = "application/json") -> bytes:
    content = f"Content-Type: {media_type}\r\n" if body else ""
    return f"{method} {target} HTTP/1.1\r\n{headers}{content}Content-Length: {len(body)}\r\n\r\n".encode() + body


class Connection:
    def __init__(self, port: int, tls: ssl.SSLContext, api_key: str) -> None:
        plain = socket.create_connection(("127.0.0.1", port), timeout=90)
        plain.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self._socket = tls.wrap_socket(plain, server_hostname="127.0.0.1")
        self._reader = self._socket.makefile("rb", buffering=65536)
        self._headers = f"Host: 127.0.0.1:{port}\r\nAuthorization: Bearer {api_key}\r\n{_TIMEOUT}"

    def close(self) -> None:
        self._reader.close()
        self._socket.close()

    def exchange(self, method: str, target: str, body: bytes, media_type: str) -> Message:
        self._socket.sendall(_encode(method, target, self._headers, body, media_type))
        return _read_message(self._reader)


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
        target = "/v1/ledgers" + path.replace("{run}", self.run)
        if self._aliases and method == "POST" and self.requests % 2 == 0:
            target = re.sub(r"(/trans\w+/[^/?]+/)(post|reverse)\b", lambda match: match[1] + _STANDARD_NAMES[match[2]], target)
        sent_at = wall_clock()
        message = self._exchange(method, target, body.replace("{run}", self.run).encode(), "application/json")
        return self._response(method, target, message, sent_at, wall_clock())

    def send_combined(self, path: str, bodies: list[str]) -> list[Response]:
        """Returns the response of each part, in the order of `bodies`."""
        target = "/v1/ledgers" + path.replace("{run}", self.run)
        parts = [_encode("POST", target, f"Host: part\r\n{_TIMEOUT}", body.replace("{run}", self.run).encode()) for body in bodies]
        sent_at = wall_clock()
        status, headers, raw = self._exchange("POST", target, b"".join(parts), _COMBINED_TYPE)
        received_at = wall_clock()
        if (status, headers.get("content-type")) != (200, _COMBINED_TYPE):
            raise ConnectionError(f"a combined request got the status {status}: {raw[:600]!r}")
        messages = sorted(_read_parts(raw), key=lambda numbered: numbered[0])
        if [number for number, _ in messages] != list(range(len(parts))):
            raise ConnectionError(f"{len(parts)} parts got the responses {[number for number, _ in messages]}")
        return [self._response("POST", target, message, sent_at, received_at) for _, message in messages]

    def _exchange(self, method: str, target: str, body: bytes, media_type: str) -> Message:
        node = self.requests % len(self._connections)
        self.requests += 1
        connection = self._connections[node] = self._connections[node] or self._connect(node)
        message = connection.exchange(method, target, body, media_type)
        if message[1].get("connection") == "close":
            connection.close()
            self._connections[node] = None
        return message

    def _response(self, method: str, target: str, message: Message, sent_at: int, received_at: int) -> Response:
        status, headers, raw = message
        text = raw.decode().replace(self.run, "{run}")
        document = json.loads(text) if headers.get("content-type", "").endswith(("/json", "+json")) else {}
        if self._contract and (violation := self._contract.violation(method, target, status, headers, raw, document)):
            self.violations.append(violation)
        return Response(status, document, text, raw, "idempotent-replayed" in headers, sent_at, received_at)
