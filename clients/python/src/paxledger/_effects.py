"""The retry logic is written once, as generators that yield what they need done. _sync.py and _async.py do it."""
import dataclasses
import ssl
from collections.abc import Generator, Mapping
from typing import Any, BinaryIO, TypeVar, Union

import httpx

T = TypeVar("T")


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
    """Takes the body of a 200."""


@dataclasses.dataclass(frozen=True)
class Sleep:
    seconds: float


@dataclasses.dataclass(frozen=True)
class Spawn:
    """Runs `steps` in the background."""

    steps: "Steps[None]"


Steps = Generator[Union[Send, Sleep, Spawn], Any, T]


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


def silence_of(url: str, error: BaseException, has_written: bool) -> Silence:
    causes: list[BaseException] = [error]
    while (cause := causes[-1].__cause__ or causes[-1].__context__) is not None and cause not in causes:
        causes.append(cause)
    is_bad_certificate = any(isinstance(one, ssl.SSLCertVerificationError) for one in causes)
    unsent = is_bad_certificate or isinstance(error, httpx.ConnectError | httpx.ConnectTimeout | httpx.PoolTimeout)
    # Not the text of a LocalProtocolError, which quotes a header such as Authorization.
    reason = "a header is not valid" if isinstance(error, httpx.LocalProtocolError) else str(error) or type(error).__name__
    return Silence(f"https://{httpx.URL(url).netloc.decode()}: {reason}", not unsent, is_bad_certificate, has_written)


def with_token(headers: Mapping[str, str], token: str | None) -> dict[str, str]:
    if token is None:
        return dict(headers)
    token = token.strip()  # such as the line break at the end of a file
    if not token or not token.isascii() or not token.isprintable():
        raise ValueError("the token is empty, or has a character that a header cannot have")
    return {**headers, "Authorization": f"Bearer {token}"}
