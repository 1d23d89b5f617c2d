"""The retry logic is written once, as generators that yield what they need done. _sync.py and _async.py do it."""
import dataclasses
import ssl
from collections.abc import Generator, Mapping, Sequence
from typing import Any, BinaryIO, TypeVar, Union

import httpx

from ._json import loads

T = TypeVar("T")

# With asyncio, older versions of httpx do not wrap a certificate error.
_CONNECT_ERRORS = httpx.ConnectError, httpx.ConnectTimeout, httpx.PoolTimeout, httpx.ProxyError, ssl.SSLCertVerificationError


@dataclasses.dataclass(frozen=True)
class Send:
    """Gives a Reply or a Silence."""

    method: str
    url: str
    headers: Mapping[str, str]
    content: bytes | None
    timeout: float
    """For the whole response; with a `sink`, for each piece."""
    sink: BinaryIO | None = None
    """Takes the body of a 200 of the API."""
    has_token: bool = False
    """A combined request has that of its calls."""

    def sink_for(self, response: httpx.Response) -> BinaryIO | None:
        return self.sink if response.status_code == 200 and is_api_file(response.headers) else None


@dataclasses.dataclass(frozen=True)
class Sleep:
    seconds: float


@dataclasses.dataclass(frozen=True)
class Spawn:
    """Runs `steps` in the background."""

    steps: "Steps[None]"


@dataclasses.dataclass(frozen=True)
class Start:
    """Begins `send` in the background. Gives a future of its Reply or Silence."""

    send: Send


@dataclasses.dataclass(frozen=True)
class First:
    """Gives one of the `futures` that is done, or None after `timeout` seconds."""

    futures: Sequence[Any]
    timeout: float


Steps = Generator[Union[Send, Sleep, Spawn, Start, First], Any, T]


@dataclasses.dataclass(frozen=True)
class Reply:
    status: int
    headers: httpx.Headers
    content: bytes


@dataclasses.dataclass(frozen=True)
class Silence:
    reason: str
    sent: bool = False
    """The request may have reached the server."""
    is_bad_certificate: bool = False
    has_written: bool = False
    """To the sink, so that it cannot be repeated."""


def json_of(reply: Reply) -> Any:
    """None if the body is not JSON."""
    try:
        return loads(reply.content)
    except (ValueError, RecursionError):
        return None


def is_html(headers: httpx.Headers) -> bool:
    return "html" in headers.get("content-type", "").lower()


def is_api_file(headers: httpx.Headers) -> bool:
    """For a body that is not JSON. A proxy's own page is HTML, or lacks the header that a node adds to every response."""
    return "request-id" in headers and not is_html(headers)


def _wraps_certificate_error(error: BaseException) -> bool:
    """httpx names the wrapped error as the cause, and httpcore passes it as an argument.

    `__context__` must not be used: it also leads to any unrelated exception that the caller is handling.
    """
    wrapped = (one for one in (error.__cause__, *error.args) if isinstance(one, BaseException))
    return isinstance(error, ssl.SSLCertVerificationError) or any(map(_wraps_certificate_error, wrapped))


def silence_of(url: str, error: BaseException, has_written: bool) -> Silence:
    # After a write to the sink, the error may be the sink's own.
    unsent = not has_written and isinstance(error, _CONNECT_ERRORS)
    is_bad_certificate = unsent and _wraps_certificate_error(error)
    # Not the text of a LocalProtocolError, which quotes a header such as Authorization.
    reason = "a header is not valid" if isinstance(error, httpx.LocalProtocolError) else str(error) or type(error).__name__
    reason = f"the proxy responded with {reason}" if isinstance(error, httpx.ProxyError) else reason
    return Silence(f"https://{httpx.URL(url).netloc.decode()}: {reason}", not unsent, is_bad_certificate, has_written)


def with_token(headers: Mapping[str, str], token: str | None) -> dict[str, str]:
    if token is None:
        return dict(headers)
    token = token.removeprefix("\ufeff").strip()  # a file may have a byte order mark and a line break
    if not token or not token.isascii() or not token.isprintable():
        raise ValueError("the token is empty, or has a character that a header cannot have")
    return {**headers, "Authorization": f"Bearer {token}"}
