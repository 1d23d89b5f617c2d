"""A request, from the arguments of a method to its bytes."""
import dataclasses
import datetime as dt
import json
import secrets
import time
import urllib.parse
from collections.abc import Iterator, Mapping
from typing import Any, BinaryIO, Literal

from ._codec import NOT_GIVEN, encode, time_text


def new_id() -> str:
    """An id that nobody else generates: the time, and 96 random bits."""
    return f"{time.time_ns() // 1_000_000:x}-{secrets.token_hex(12)}"


@dataclasses.dataclass(frozen=True, kw_only=True)
class RequestOptions:
    """Changes one call. The fields are `timeout`, `unsure`, `after`, `idempotency_key` and `headers`."""

    timeout: float | None = None
    """Seconds for all attempts together. The default is the client's."""
    unsure: bool = False
    """Set it when you send a write again after an unknown outcome. The call then ends with a recorded outcome, or is unknown again."""
    after: str | None = None
    """The `response.consistency_token` of an earlier call. This call is ordered after it."""
    idempotency_key: str | None = None
    """For a route whose body has no `id`. By default, the SDK generates one for each call."""
    headers: Mapping[str, str] = dataclasses.field(default_factory=dict)
    """Such as `If-Match`, `traceparent` or `Sandbox-Outcome`."""


@dataclasses.dataclass(frozen=True)
class Route:
    method: str
    path: str
    result: Any
    body: Any
    writes: bool
    identity: Literal["id", "request", "header", "itself", "none"]
    """What makes it safe to send again: a field of the body, the Idempotency-Key header, the request itself, or nothing."""
    shape: Literal["resource", "list", "object", "any"]
    accepts_202: bool
    priority: int


@dataclasses.dataclass(frozen=True)
class Request:
    route: Route
    options: RequestOptions
    path: str
    query: Mapping[str, Any]
    body: dict[str, Any] | None = None
    upload: bytes | None = None
    sink: BinaryIO | None = None
    key: str | None = None
    """Sent as Idempotency-Key."""
    id: str | None = None
    """What errors name, and what the priority under overload is computed from."""
    waits: float = 0
    """How long the server may hold the response back on purpose."""

    @property
    def writes(self) -> bool:
        return self.route.writes and self.query.get("dry_run") is not True

    @property
    def target(self) -> str:
        query = urllib.parse.urlencode(list(_pairs(self.query)), quote_via=urllib.parse.quote)
        return f"{self.path}?{query}" if query else self.path

    def content(self) -> bytes | None:
        return self.upload if self.body is None else json.dumps(self.body, separators=(",", ":"), ensure_ascii=False, allow_nan=False).encode()


def _pairs(query: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    for name, value in query.items():
        if isinstance(value, Mapping):
            yield from _pairs({f"{name}.{key}": one for key, one in value.items()})
        elif isinstance(value, bool):
            yield name, "true" if value else "false"
        elif isinstance(value, dt.date):
            yield name, time_text(value, name)
        elif isinstance(value, str | int | float):
            yield name, str(value)
        elif value is not None and value is not NOT_GIVEN:
            yield from (pair for one in value for pair in _pairs({name: one}))


def _segment(value: object) -> str:
    if value is None or str(value) in ("", ".", ".."):
        raise ValueError(f"the id {value!r} cannot be used in a URL")
    return urllib.parse.quote(str(value), safe="")


def generated_id(options: RequestOptions) -> str:
    if options.unsure:
        raise ValueError("unsure needs the id of the earlier call, which its error has. A new id could pay twice. Nothing was sent")
    return new_id()


def make_request(route: Route, options: RequestOptions | None, path: Mapping[str, Any], query: Mapping[str, Any] | None = None,
                 body: Mapping[str, Any] | None = None, upload: bytes | None = None, sink: BinaryIO | None = None) -> Request:
    """Generates the id that all attempts share, unless the caller gave one."""
    options = RequestOptions() if options is None else options
    if not isinstance(options, RequestOptions):
        raise TypeError("options must be a paxledger.RequestOptions")
    if sink is not None and not hasattr(sink, "write"):
        raise TypeError("destination must be a file that is open for writing bytes")
    fields = None if body is None else encode({name: value for name, value in body.items() if value is not NOT_GIVEN}, route.body, "body")
    key, named = options.idempotency_key, next((str(value) for name, value in path.items() if name != "ledger"), None)
    if fields is not None and route.identity in ("id", "request"):
        named = fields[route.identity] = fields[route.identity] if route.identity in fields else key or generated_id(options)
        key = named if route.identity == "id" and isinstance(named, str) and named.isascii() and named.isprintable() else None
    elif route.identity == "header":
        named = key = key or generated_id(options)
    target = route.path.format_map({name: _segment(value) for name, value in path.items()}) if path else route.path
    return Request(route, options, target, query or {}, fields, upload, sink, key, named)
