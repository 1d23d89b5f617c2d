"""The clients, and their handles for one ledger."""
import dataclasses
import os
import pathlib
import ssl
from collections.abc import AsyncIterator, Callable, Iterator, Sequence
from typing import Any, Literal, TypeVar

from . import _routes
from ._async import AsyncToken, AsyncTransport
from ._async_operations import AsyncClientOperations, AsyncLedgerOperations
from ._calls import Session
from ._codec import NOT_GIVEN, Text
from ._combining import Combiner
from ._connections import pool_settings
from ._endpoints import Endpoints
from ._operations import ClientOperations, LedgerOperations
from ._request import Request, RequestOptions, id_text, make_request
from ._sync import SyncTransport
from .models import AuditReport, EventPage, Reconciliation

_Client = TypeVar("_Client", bound="Client")
_AsyncClient = TypeVar("_AsyncClient", bound="AsyncClient")
_Path = str | os.PathLike[str]

_EVENTS_WAIT = 10  # below the 15 s after which many proxies give up


def _tls_context(ca_file: _Path | None, certificate_file: _Path | None, private_key_file: _Path | None) -> ssl.SSLContext:
    try:
        context = ssl.create_default_context(cafile=ca_file)
        context.verify_flags |= ssl.VERIFY_X509_PARTIAL_CHAIN  # trusts an intermediate CA without its root
        if certificate_file is not None:
            context.load_cert_chain(certificate_file, private_key_file)
    except OSError as error:
        named = [os.fspath(path) for path in (ca_file, certificate_file, private_key_file) if path is not None]
        raise ValueError(f"cannot read {' or '.join(named)} as PEM: {error}") from error
    return context


def _settings_from_env() -> dict[str, Any]:
    if not (endpoints := os.environ.get("PAXLEDGER_ENDPOINTS")):
        raise ValueError("PAXLEDGER_ENDPOINTS is not set. Set it to the cluster's URLs, separated by commas")
    token, key_file = os.environ.get("PAXLEDGER_API_KEY"), os.environ.get("PAXLEDGER_API_KEY_FILE")
    if not token and key_file:
        # A key is ASCII, so this also reads UTF-16, with or without a byte order mark.
        token = pathlib.Path(key_file).read_bytes().lstrip(b"\xef\xbb\xbf\xfe\xff").replace(b"\0", b"").decode(errors="replace")
    return {"endpoints": endpoints.split(","), "ca_file": os.environ.get("PAXLEDGER_CA") or None, "token": (token or "").strip() or None,
            "proxy": os.environ.get("PAXLEDGER_PROXY")}


def _ledger_name(name: Text | None, session: Session) -> str:
    is_default = name is NOT_GIVEN or (name is None and not session.strict)
    return (os.environ.get("PAXLEDGER_LEDGER") or "main") if is_default else id_text(name, "the ledger's name")


def _events_request(ledger: str, options: RequestOptions | None, cursor: str | None, start: str | None, **filters: Any) -> Request:
    query = {**filters, "wait": _EVENTS_WAIT, "cursor": cursor, "start": None if cursor else start}
    return dataclasses.replace(make_request(_routes.LIST_EVENTS, options, {"ledger": ledger}, query), waits=_EVENTS_WAIT)


class Ledger(LedgerOperations):
    """One ledger. A write without an `id` gets one, which all its attempts share.

    If a payment must not double when your program crashes, choose the id yourself and store it before the call.
    """

    @property
    def name(self) -> str:
        return self._scope["ledger"]

    def wait_for_audit(self, job_id: str, *, timeout: float = 3600) -> AuditReport:
        """Returns the job when it is done. Raises `JobError` if it fails, or after `timeout` seconds."""
        job: AuditReport = self._wait(_routes.READ_LEDGER_AUDIT_REPORT, timeout, report_id=job_id)
        return job

    def follow_events(self, *, cursor: str | None = None, start: Literal["oldest", "newest"] | None = None, types: str = "all",
                      account: str | None = None, options: RequestOptions | None = None) -> Iterator[EventPage]:
        """Yields pages of events for ever, and waits for new ones.

        Store each page's `next_cursor` together with its effects, and pass it as `cursor` next time. Then you miss and repeat no event.
        """
        while True:
            page: EventPage = self._run(_events_request(self.name, options, cursor, start, types=types, account=account))
            cursor = page.next_cursor
            if page.data:
                yield page


class AsyncLedger(AsyncLedgerOperations):
    """`Ledger` for asyncio. If you cancel a task during a write, the write's outcome is unknown."""

    @property
    def name(self) -> str:
        return self._scope["ledger"]

    async def wait_for_audit(self, job_id: str, *, timeout: float = 3600) -> AuditReport:
        """Returns the job when it is done. Raises `JobError` if it fails, or after `timeout` seconds."""
        job: AuditReport = await self._wait(_routes.READ_LEDGER_AUDIT_REPORT, timeout, report_id=job_id)
        return job

    async def follow_events(self, *, cursor: str | None = None, start: Literal["oldest", "newest"] | None = None, types: str = "all",
                            account: str | None = None, options: RequestOptions | None = None) -> AsyncIterator[EventPage]:
        """See `Ledger.follow_events`."""
        while True:
            page: EventPage = await self._run(_events_request(self.name, options, cursor, start, types=types, account=account))
            cursor = page.next_cursor
            if page.data:
                yield page


class Client(ClientOperations):
    """A client of all data centres of one cluster. Keep one for the life of your process. Threads and forked processes can share it.

    Args:
        endpoints: URLs such as `https://db1.example:7101`, the nearest first.
        token: An API key or a JWT, or a function that returns one. The function is called before each attempt.
        ca_file: The CA certificate to trust. By default, those of the system.
        certificate_file, private_key_file: A client certificate, for mTLS.
        data_centre: Its nodes are used while they work.
        discover: Also use the endpoints that the cluster lists. Turn it off behind a load balancer.
        timeout: Seconds for a call with all its attempts. The last attempt may end a second later.
            By default 30, plus 1 for each 64 KiB of the request body.
        attempt_timeout: Seconds for one attempt. It gets 1 more for each 64 KiB of the request body.
        connect_timeout: Seconds for opening a connection.
        proxy: A forward proxy, as `http://USER:PASSWORD@HOST:PORT`.
        strict: Raise ValueError if an id, a ledger's name, or the amount of a capture or refund is None.
        combine: Let payments that are ready at the same moment share an HTTP request. Each keeps its own result.
        hedge: Also send a call to a second endpoint if the first is late or silent.
    """

    def __init__(self, endpoints: Sequence[str], *, token: str | Callable[[], str] | None = None, ca_file: _Path | None = None,
                 certificate_file: _Path | None = None, private_key_file: _Path | None = None, data_centre: str | None = None,
                 discover: bool = True, timeout: float | None = None, attempt_timeout: float = 5, connect_timeout: float = 2,
                 proxy: str | None = None, strict: bool = False, combine: bool = False, hedge: bool = True) -> None:
        session = Session(Endpoints(endpoints, data_centre), discover, timeout, attempt_timeout, strict, Combiner(combine), hedge)
        pool = pool_settings(_tls_context(ca_file, certificate_file, private_key_file), proxy)
        super().__init__(SyncTransport(session, token, pool, connect_timeout), {})

    @classmethod
    def from_env(cls: type[_Client], **overrides: Any) -> _Client:
        """Reads PAXLEDGER_ENDPOINTS, _CA, _PROXY, and _API_KEY or _API_KEY_FILE. `overrides` go to the constructor."""
        return cls(**(_settings_from_env() | overrides))

    def ledger(self, name: Text | None = NOT_GIVEN) -> Ledger:
        """The default is PAXLEDGER_LEDGER, or else `main`."""
        return Ledger(self._transport, {"ledger": _ledger_name(name, self._transport.session)})

    @property
    def endpoints(self) -> list[str]:
        """Those that you gave, and those that were discovered."""
        return [one.origin for one in self._transport.session.endpoints.all]

    def wait_for_audit(self, job_id: str, *, timeout: float = 3600) -> AuditReport:
        """Returns the job when it is done. Raises `JobError` if it fails, or after `timeout` seconds."""
        job: AuditReport = self._wait(_routes.READ_AUDIT_REPORT, timeout, report_id=job_id)
        return job

    def wait_for_reconciliation(self, job_id: str, *, timeout: float = 3600) -> Reconciliation:
        """Returns the job when it is done. Raises `JobError` if it fails, or after `timeout` seconds."""
        job: Reconciliation = self._wait(_routes.READ_RECONCILIATION, timeout, reconciliation_id=job_id)
        return job

    def close(self) -> None:
        self._transport.close()

    def __enter__(self: _Client) -> _Client:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()


class AsyncClient(AsyncClientOperations):
    """`Client` for asyncio. `token` may also be a coroutine function."""

    def __init__(self, endpoints: Sequence[str], *, token: AsyncToken = None, ca_file: _Path | None = None,
                 certificate_file: _Path | None = None, private_key_file: _Path | None = None, data_centre: str | None = None,
                 discover: bool = True, timeout: float | None = None, attempt_timeout: float = 5, connect_timeout: float = 2,
                 proxy: str | None = None, strict: bool = False, combine: bool = False, hedge: bool = True) -> None:
        session = Session(Endpoints(endpoints, data_centre), discover, timeout, attempt_timeout, strict, Combiner(combine), hedge)
        pool = pool_settings(_tls_context(ca_file, certificate_file, private_key_file), proxy)
        super().__init__(AsyncTransport(session, token, pool, connect_timeout), {})

    @classmethod
    def from_env(cls: type[_AsyncClient], **overrides: Any) -> _AsyncClient:
        """See `Client.from_env`."""
        return cls(**(_settings_from_env() | overrides))

    def ledger(self, name: Text | None = NOT_GIVEN) -> AsyncLedger:
        """The default is PAXLEDGER_LEDGER, or else `main`."""
        return AsyncLedger(self._transport, {"ledger": _ledger_name(name, self._transport.session)})

    @property
    def endpoints(self) -> list[str]:
        """Those that you gave, and those that were discovered."""
        return [one.origin for one in self._transport.session.endpoints.all]

    async def wait_for_audit(self, job_id: str, *, timeout: float = 3600) -> AuditReport:
        """Returns the job when it is done. Raises `JobError` if it fails, or after `timeout` seconds."""
        job: AuditReport = await self._wait(_routes.READ_AUDIT_REPORT, timeout, report_id=job_id)
        return job

    async def wait_for_reconciliation(self, job_id: str, *, timeout: float = 3600) -> Reconciliation:
        """Returns the job when it is done. Raises `JobError` if it fails, or after `timeout` seconds."""
        job: Reconciliation = await self._wait(_routes.READ_RECONCILIATION, timeout, reconciliation_id=job_id)
        return job

    async def close(self) -> None:
        await self._transport.close()

    async def __aenter__(self: _AsyncClient) -> _AsyncClient:
        return self

    async def __aexit__(self, *_: object) -> None:
        await self.close()
