"""Lets concurrent payments share an HTTP request (docs/reference/combined-requests.md). Retries stay with each call."""
import asyncio
import concurrent.futures
import dataclasses
import io
import re
import threading
from typing import Any

import httpx

from ._effects import Reply, Send, Silence, Steps, json_of

_PARTS_MAX = 64
_BODY_BYTES_MAX = 8 << 10
_TARGET = re.compile(r"/v1/ledgers/[^/?]+/(?:transfers|transactions)$")
# The other headers go on the combined request, so calls are combined only if they agree on them.
_PART_HEADERS = {"consistency-token", "content-type", "idempotency-key", "request-id", "request-timeout-ms", "sandbox-outcome", "traceparent",
                 "tracestate"}
_HEAD = re.compile(rb"HTTP/1\.1 (\d{3})[^\r]*\r\n((?:[^\r]+\r\n)*)\r\n")

TIMED_OUT = Silence("no response in time", sent=True)


@dataclasses.dataclass(frozen=True)
class Part:
    send: Send
    outcome: "concurrent.futures.Future[Reply | Silence | None] | asyncio.Future[Reply | Silence | None]"
    """None: the caller must send it alone."""

    def end(self, outcome: Reply | Silence | None) -> None:
        if not self.outcome.done():
            self.outcome.set_result(outcome)

    def shared_headers(self) -> dict[str, str]:
        return {name: value for name, value in self.send.headers.items() if name.lower() not in _PART_HEADERS}

    def encode(self) -> bytes:
        content, target = self.send.content or b"", _TARGET.findall(self.send.url)[0]
        headers = "".join(f"{name}: {value}\r\n" for name, value in self.send.headers.items() if name.lower() in _PART_HEADERS)
        return f"POST {target} HTTP/1.1\r\nHost: part\r\n{headers}Content-Length: {len(content)}\r\n\r\n".encode() + content


class _Responses(io.BytesIO):
    """Ends each part as soon as its response has been written here."""

    def __init__(self, parts: list[Part]) -> None:
        super().__init__()
        self._parts, self._unparsed = {str(number): part for number, part in enumerate(parts)}, b""

    def write(self, piece: Any) -> int:
        text, at = self._unparsed + piece, 0
        while head := _HEAD.match(text, at):
            headers = httpx.Headers([line.partition(b": ")[::2] for line in head[2].splitlines()])
            length = headers.get("content-length", "")
            if not re.fullmatch(r"[0-9]{1,9}", length) or head.end() + int(length) > len(text):
                break
            at = head.end() + int(length)
            if part := self._parts.get(headers.get("part", "")):
                part.end(Reply(int(head[1]), headers, text[head.end():at]))
        self._unparsed = text[at:]
        return len(piece)


def _rejects_combining(reply: Reply) -> bool:
    """Whether an older server, a proxy or a firewall rejected the combined request, and so processed no part."""
    if not 400 <= reply.status < 500:
        return False
    document = json_of(reply)
    is_from_api = isinstance(document, dict) and str(document.get("type")).startswith("urn:paxledger:problem:")
    return reply.status in (413, 415) or not is_from_api


class Combiner:
    def __init__(self, is_on: bool) -> None:
        self._is_on, self._lock = is_on, threading.Lock()
        self._groups: dict[object, list[Part]] = {}

    def renewed(self) -> "Combiner":
        return Combiner(self._is_on)

    def takes(self, send: Send) -> bool:
        return (self._is_on and send.method == "POST" and len(send.content or b"") <= _BODY_BYTES_MAX and bool(_TARGET.search(send.url))
                and all(value.isascii() and value.isprintable() for value in send.headers.values()))

    def join(self, part: Part, loop: object = None) -> object:
        """If the part is the first of its group, returns the key with which the caller must `close` the group."""
        key = loop, part.send.url, *part.shared_headers().items()
        with self._lock:
            group = self._groups.setdefault(key, [])
            group.append(part)
            return key if len(group) == 1 else None

    def close(self, key: object) -> list[Steps[None]]:
        """Returns the requests to run in the background."""
        with self._lock:
            parts = [part for part in self._groups.pop(key) if not part.outcome.done()]
        if len(parts) == 1:
            parts.pop().end(None)
        return [self._exchange(parts[at:at + _PARTS_MAX]) for at in range(0, len(parts), _PARTS_MAX)]

    def _exchange(self, parts: list[Part]) -> Steps[None]:
        responses, headers = _Responses(parts), parts[0].shared_headers() | {"Content-Type": "application/http"}
        outcome = yield Send("POST", parts[0].send.url, headers, b"".join(part.encode() for part in parts),
                             max(part.send.timeout for part in parts), responses, has_token=True)
        if isinstance(outcome, Silence):
            outcome = dataclasses.replace(outcome, has_written=False)
        elif _rejects_combining(outcome):
            self._is_on, outcome = False, None
        elif outcome.status < 300:
            responses.write(outcome.content)  # not empty if a proxy dropped Request-Id
            outcome = Silence("the combined response has no part for this call", sent=True)
        for part in parts:
            part.end(outcome)
