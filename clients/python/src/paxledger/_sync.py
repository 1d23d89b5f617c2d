"""Does what a call's steps ask for, blocking."""
import concurrent.futures
import contextlib
import dataclasses
import threading
import time
from collections.abc import Callable, Iterator, Mapping
from typing import Any, TypeVar

import httpx

from ._batches import run_batch
from ._calls import Call, Session
from ._combining import TIMED_OUT, Part
from ._connections import HEADERS, PerProcess, http_request
from ._effects import First, Reply, Send, Silence, Sleep, Start, Steps, silence_of, with_token
from ._jobs import wait_for_job
from ._request import Request, RequestOptions, Route, make_request
from ._workers import Workers

T = TypeVar("T")


class SyncTransport:
    def __init__(self, session: Session, token: str | Callable[[], str] | None, pool: Mapping[str, Any], connect_timeout: float) -> None:
        def new_pool(_: object = None) -> httpx.Client:
            return httpx.Client(transport=httpx.HTTPTransport(**pool), headers=HEADERS, trust_env=False)

        self._token, self._connect_timeout = token, connect_timeout
        self._session, self._http = PerProcess(session, Session.renewed), PerProcess(new_pool(), new_pool)
        self._workers = PerProcess(Workers(), lambda _: Workers())

    @property
    def session(self) -> Session:
        return self._session.get()

    def close(self) -> None:
        self.session.is_closed = True
        with contextlib.suppress(RuntimeError):  # older versions of httpx object to an attempt that a hedge has overtaken
            self._http.get().close()

    def run(self, steps: Steps[T]) -> T:
        outcome: Any = None
        try:
            while True:
                step, outcome = steps.send(outcome), None
                if isinstance(step, Send):
                    outcome = self._exchange(step)()
                elif isinstance(step, Start):
                    outcome = self._workers.get().submit(self._exchange(step.send))
                elif isinstance(step, First):
                    outcome = next(iter(concurrent.futures.wait(step.futures, step.timeout, concurrent.futures.FIRST_COMPLETED).done), None)
                elif isinstance(step, Sleep):
                    time.sleep(step.seconds)
                else:
                    self._spawn(step.steps)
        except StopIteration as end:
            result: T = end.value
            return result
        finally:
            steps.close()

    def _spawn(self, steps: Steps[None]) -> None:
        try:
            threading.Thread(target=self.run, args=(steps,), name="paxledger", daemon=True).start()
        except RuntimeError:  # no thread can start; raising would hide that an attempt may have been booked
            self.run(steps)

    def _exchange(self, send: Send) -> Callable[[], Reply | Silence]:
        """Gets the token in the caller's thread. The result can run in another."""
        if send.has_token:
            return lambda: self._send(send)
        # An exception from here would hide that an earlier attempt may have been booked.
        try:
            send = dataclasses.replace(send, headers=with_token(send.headers, self._token() if callable(self._token) else self._token))
        except Exception as error:
            silence = Silence(f"no token: {error!r}")
            return lambda: silence
        return lambda: self._send_combined(send) or self._send(send)

    def _send_combined(self, send: Send) -> Reply | Silence | None:
        """None: it must be sent alone."""
        combiner = self.session.combiner
        if not combiner.takes(send):
            return None
        outcome: concurrent.futures.Future[Reply | Silence | None] = concurrent.futures.Future()
        if key := combiner.join(Part(send, outcome)):
            try:
                time.sleep(0)  # lets the threads that are ready join
            finally:
                for steps in combiner.close(key):
                    self._spawn(steps)
        try:
            return outcome.result(send.timeout)
        except concurrent.futures.TimeoutError:
            return TIMED_OUT

    def _send(self, send: Send) -> Reply | Silence:
        deadline, pieces, has_written = time.monotonic() + send.timeout, [], False
        try:
            http = self._http.get()
            with contextlib.closing(http.send(http_request(http, send, self._connect_timeout), stream=True)) as response:
                for piece in response.iter_bytes():
                    if sink := send.sink_for(response):
                        has_written = True
                        sink.write(piece)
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
        return make_request(route, options, {**self._scope, **(path or {})}, strict=self._transport.session.strict, **parts)

    def _run(self, request: Request) -> Any:
        return self._transport.run(Call(self._transport.session, request).run())

    def _call(self, route: Route, options: RequestOptions | None, **parts: Any) -> Any:
        return self._run(self._request(route, options, **parts))

    def _batch(self, route: Route, options: RequestOptions | None, **parts: Any) -> Any:
        return self._transport.run(run_batch(self._transport.session, self._request(route, options, **parts)))

    def _wait(self, route: Route, timeout: float, **path: Any) -> Any:
        return self._transport.run(wait_for_job(self._transport.session, self._request(route, None, path), timeout))

    def _iterate(self, route: Route, options: RequestOptions | None, **parts: Any) -> Iterator[Any]:
        request = self._request(route, options, **parts)
        while True:
            page = self._run(request)
            yield from page.data
            if not page.has_more or not page.next_cursor:
                return
            request = dataclasses.replace(request, query={**request.query, "cursor": page.next_cursor})
