"""A request, from the arguments of a method to its bytes."""
import dataclasses
import datetime as dt
import re
import secrets
import string
import sys
import time
import urllib.parse
import warnings
from collections.abc import Iterator, Mapping
from typing import Any, BinaryIO, Literal

import xxhash

from ._codec import NOT_GIVEN, encode, plain, time_text
from ._json import dumps

_RESOURCES = re.compile(r"/v1/ledgers/\{ledger\}/(accounts|transfers|transactions|approvals|webhooks)\b")
_HOMES = 960  # a multiple of the usual numbers of shards


class FullAmountWarning(UserWarning):
    """A capture or refund takes everything, because its `amount` is None or its `transfers` are empty."""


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
    headers: Mapping[str, str] = dataclasses.field(default_factory=dict, repr=False)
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
    about: str | None = None
    """The id that the response must have."""
    ledger: str = ""

    @property
    def writes(self) -> bool:
        return self.route.writes and self.query.get("dry_run") is not True

    @property
    def target(self) -> str:
        query = urllib.parse.urlencode(list(_pairs(self.query)), quote_via=urllib.parse.quote)
        return f"{self.path}?{query}" if query else self.path

    def content(self) -> bytes | None:
        return self.upload if self.body is None else dumps(self.body)


def _pairs(query: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    for name, value in query.items():
        if isinstance(value := plain(value), Mapping):
            yield from _pairs({f"{name}.{plain(key)}": one for key, one in value.items()})
        elif isinstance(value, bool):
            yield name, "true" if value else "false"
        elif isinstance(value, dt.date):
            yield name, time_text(value, name)
        elif isinstance(value, str | int | float):
            yield name, str(value)
        elif isinstance(value, bytes):
            raise TypeError(f"{name} must be text, not bytes")
        elif value is not None and value is not NOT_GIVEN:
            yield from (pair for one in value for pair in _pairs({name: one}))


def id_text(value: object, name: str) -> str:
    if (value := plain(value)) is None or value is NOT_GIVEN or value == "":
        raise ValueError(f"{name} is missing: {value!r}. Nothing was sent")
    # An object that defines its own text, such as a date or a ULID, can be an id.
    has_text = any("__str__" in vars(base) for base in type(value).__mro__[:-1])
    if isinstance(value, bool | bytes | bytearray) or not (has_text or isinstance(value, int)):
        raise TypeError(f"{name} must be a str, not {type(value).__name__}. Nothing was sent")
    return str(value)


def _segment(text: str) -> str:
    """HTTP libraries and proxies remove `.` and `..` from a path, so the API has another spelling for these ids."""
    return "~" + text if text in (".", "..") else urllib.parse.quote(text, safe="")


def _warn(message: str) -> None:
    """Names the line that called the SDK."""
    level = 1
    while sys._getframe(level).f_back and sys._getframe(level).f_globals.get("__package__") == __package__:
        level += 1
    warnings.warn(message, FullAmountWarning, stacklevel=level + 1)


def _drop_missing(route: Route, fields: dict[str, Any], strict: bool) -> None:
    """Removes the fields whose None means "not given". It usually comes from a lookup that found nothing."""
    if route.identity == "id" and fields.get("id", "") is None:
        if strict:
            raise ValueError("id is None. Pass an id, or leave it out to get a new one. Nothing was sent")
        del fields["id"]
    if not route.path.endswith(("/capture", "/refund")):
        return
    missing = [name for name in ("only", "amount", "transfers") if fields.get(name, "") in (None, {})]
    lacks_items = "only" in missing and not fields.get("transfers")
    if lacks_items or (missing and not any(fields.get(name) for name in ("amount", "transfers", "rest"))):
        meaning = "all items" if lacks_items else "the full amount"
        message = f"{missing[0]} is {fields[missing[0]]}, which means {meaning}. If you want that, leave it out"
        if strict:
            raise ValueError(f"{message}. Nothing was sent")
        _warn(f"{message}. With Client(strict=True), this is an error")
    for name in missing:
        if fields[name] is None:
            del fields[name]


def _home_suffix(ledger: str, fields: Mapping[str, Any]) -> str:
    """Puts a payment's id on the shard of its first debit account, so that no further shard takes part (ADR 0007)."""
    legs = fields.get("transfers")
    account = (legs[0] if isinstance(legs, list) and legs else fields).get("debit_account")
    if account is None:
        return ""
    home = xxhash.xxh64_intdigest(f"\1{ledger}\0{account}".encode(errors="replace")) % _HOMES
    return "@00" + "".join((string.digits + string.ascii_lowercase)[digit] for digit in divmod(home, 36))


def generated_id(options: RequestOptions, ledger: str = "", fields: Mapping[str, Any] | None = None) -> str:
    if options.unsure:
        raise ValueError("unsure needs the id of the earlier call, which its error has. A new id could pay twice. Nothing was sent")
    return new_id() + _home_suffix(ledger, fields or {})


def make_request(route: Route, options: RequestOptions | None, path: Mapping[str, Any], query: Mapping[str, Any] | None = None,
                 body: Mapping[str, Any] | None = None, upload: bytes | None = None, sink: BinaryIO | None = None, strict: bool = False) -> Request:
    """Generates the id that all attempts share, unless the caller gave one."""
    options = RequestOptions() if options is None else options
    if not isinstance(options, RequestOptions):
        raise TypeError("options must be a paxledger.RequestOptions")
    if sink is not None and not hasattr(sink, "write"):
        raise TypeError("destination must be a file that is open for writing bytes")
    fields = None if body is None else encode({name: value for name, value in body.items() if value is not NOT_GIVEN}, route.body, "body")
    _drop_missing(route, fields or {}, strict)
    if strict and options.idempotency_key == "":
        raise ValueError("idempotency_key is empty. Nothing was sent")
    ids = {name: id_text(value, name) for name, value in path.items()}
    key, in_path = plain(options.idempotency_key), next((text for name, text in ids.items() if name != "ledger"), None)
    named, ledger = in_path, ids.get("ledger", "")
    if fields is not None and route.identity in ("id", "request"):
        named = fields[route.identity] = fields[route.identity] if route.identity in fields else key or generated_id(options, ledger, fields)
        key = named if route.identity == "id" and isinstance(named, str) and named.isascii() and named.isprintable() else None
    elif route.identity == "header":
        named = key = key or generated_id(options)
    target = route.path.format_map({name: _segment(text) for name, text in ids.items()})
    starts_job = route.identity == "header"  # its response has the job's id
    about = (named if route.identity == "id" else in_path) if _RESOURCES.match(route.path) and not starts_job else None
    return Request(route, options, target, query or {}, fields, upload, sink, key, named, about=about, ledger=ledger)
