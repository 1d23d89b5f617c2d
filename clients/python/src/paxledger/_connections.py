"""What the blocking and the asyncio transport have in common."""
import os
import ssl
import time
import urllib.parse
from collections.abc import AsyncIterator, Callable, Iterator
from typing import Any, Generic, TypeVar

import httpx

from ._effects import Send
from ._routes import VERSION

T = TypeVar("T")

HEADERS = {"User-Agent": f"paxledger-python/{VERSION}"}
# The server may close a connection that is idle for longer.
_LIMITS = httpx.Limits(max_connections=None, max_keepalive_connections=100, keepalive_expiry=20)
_LARGE_BODY_BYTES = 64 << 10


def pool_settings(tls: ssl.SSLContext, proxy: str | None) -> dict[str, Any]:
    """The arguments of an httpx transport."""
    try:
        parts = urllib.parse.urlsplit(proxy or "")
        is_valid = not proxy or (parts.scheme == "http" and bool(parts.hostname) and parts.port != 0)
    except ValueError:
        is_valid = False
    if not is_valid:  # The URL is not repeated, because it may have a password.
        raise ValueError("the proxy must be http://HOST:PORT or http://USER:PASSWORD@HOST:PORT")
    return {"verify": tls, "limits": _LIMITS, "trust_env": False, "proxy": httpx.Proxy(proxy) if proxy else None}


class _Upload(httpx.SyncByteStream, httpx.AsyncByteStream):
    """Takes the time of an upload off the wait for its response. Otherwise httpx would allow the whole timeout for each of the two."""

    def __init__(self, content: bytes, deadline: float, timeouts: dict[str, float]) -> None:
        self._content, self._deadline, self._timeouts = content, deadline, timeouts

    def __iter__(self) -> Iterator[bytes]:
        yield self._content
        self._timeouts["read"] = max(self._deadline - time.monotonic(), 0.01)

    async def __aiter__(self) -> AsyncIterator[bytes]:
        for piece in self:
            yield piece


def http_request(http: httpx.Client | httpx.AsyncClient, send: Send, connect_timeout: float) -> httpx.Request:
    request = http.build_request(send.method, send.url, headers=send.headers, content=send.content,
                                 timeout=httpx.Timeout(send.timeout, connect=min(connect_timeout, send.timeout)))
    if send.content is not None and len(send.content) >= _LARGE_BODY_BYTES:
        request.stream = _Upload(send.content, time.monotonic() + send.timeout, request.extensions["timeout"])
    return request


class PerProcess(Generic[T]):
    """A value that a child process gets for itself, so that it never reads a response from a connection of its parent.

    It compares process ids, because servers that fork in C, such as uWSGI, may not run Python's fork handlers.
    """

    def __init__(self, first: T, renew: Callable[[T], T]) -> None:
        self._first, self._renew, self._by_process = first, renew, {os.getpid(): first}

    def get(self) -> T:
        if (process := os.getpid()) not in self._by_process:
            self._by_process.setdefault(process, self._renew(self._first))
        return self._by_process[process]
