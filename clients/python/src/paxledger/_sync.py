"""Does what a call's steps ask for, blocking."""
import dataclasses
import ssl
import threading
import time
from collections.abc import Callable, Iterator, Mapping
from typing import Any, TypeVar

import httpx

from ._batches import run_batch
from ._calls import Call, Session
from ._effects import Reply, Send, Silence, Sleep, Steps, silence_of, with_token
from ._request import Request, RequestOptions, Route, make_request

T = TypeVar("T")

# The server may close a connection that is idle for longer.
LIMITS = httpx.Limits(max_connections=None, max_keepalive_connections=100, keepalive_expiry=20)


class SyncTransport:
    def __init__(self, session: Session, token: str | Callable[[], str] | None, tls: ssl.SSLContext, connect_timeout: float) -> None:
        self.session, self._token, self._connect_timeout = session, token, connect_timeout
        self._http = httpx.Client(verify=tls, limits=LIMITS, trust_env=False)

    def close(self) -> None:
        self.session.is_closed = True
        self._http.close()

    def run(self, steps: Steps[T]) -> T:
        outcome = None
        try:
            while True:
                step, outcome = steps.send(outcome), None
                if isinstance(step, Send):
                    outcome = self._send(step)
                elif isinstance(step, Sleep):
                    time.sleep(step.seconds)
                else:
                    threading.Thread(target=self.run, args=(step.steps,), name="paxledger", daemon=True).start()
        except StopIteration as end:
            result: T = end.value
            return result
        finally:
            steps.close()

    def _send(self, send: Send) -> Reply | Silence:
        # An exception from here would hide that an earlier attempt may have been booked.
        try:
            headers = with_token(send.headers, self._token() if callable(self._token) else self._token)
        except Exception as error:
            return Silence(f"no token: {error!r}")
        deadline, pieces, has_written = time.monotonic() + send.timeout, [], False
        try:
            with self._http.stream(send.method, send.url, headers=headers, content=send.content,
                                   timeout=httpx.Timeout(send.timeout, connect=min(self._connect_timeout, send.timeout))) as response:
                for piece in response.iter_bytes():
                    if send.sink and response.status_code == 200:
                        has_written = True
                        send.sink.write(piece)
                        continue
                    pieces.append(piece)
                    if time.monotonic() > deadline:
                        raise httpx.ReadTimeout("no complete response in time")
                return Reply(response.status_code, response.headers, b"".join(pieces))
        except (httpx.HTTPError, OSError, RuntimeError) as error:  # RuntimeError: another thread has closed the client
            return silence_of(send.url, error, has_written)


class SyncCaller:
    """What the generated methods call."""

    def __init__(self, transport: SyncTransport, scope: Mapping[str, str]) -> None:
        self._transport, self._scope = transport, scope

    def _request(self, route: Route, options: RequestOptions | None, path: Mapping[str, Any] | None = None, **parts: Any) -> Request:
        return make_request(route, options, {**self._scope, **(path or {})}, **parts)

    def _run(self, request: Request) -> Any:
        return self._transport.run(Call(self._transport.session, request).run())

    def _call(self, route: Route, options: RequestOptions | None, **parts: Any) -> Any:
        return self._run(self._request(route, options, **parts))

    def _batch(self, route: Route, options: RequestOptions | None, **parts: Any) -> Any:
        return self._transport.run(run_batch(self._transport.session, self._request(route, options, **parts)))

    def _iterate(self, route: Route, options: RequestOptions | None, **parts: Any) -> Iterator[Any]:
        request = self._request(route, options, **parts)
        while True:
            page = self._run(request)
            yield from page.data
            if not page.has_more or not page.next_cursor:
                return
            request = dataclasses.replace(request, query={**request.query, "cursor": page.next_cursor})
