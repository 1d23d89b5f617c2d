"""What the blocking and the asyncio transport have in common."""
import os
import ssl
import urllib.parse
from collections.abc import Callable
from typing import Any, Generic, TypeVar

import httpx

from ._routes import VERSION

T = TypeVar("T")

HEADERS = {"User-Agent": f"paxledger-python/{VERSION}"}
# The server may close a connection that is idle for longer.
_LIMITS = httpx.Limits(max_connections=None, max_keepalive_connections=100, keepalive_expiry=20)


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
