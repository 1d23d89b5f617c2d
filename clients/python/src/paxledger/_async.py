"""Does what a call's steps ask for, with asyncio."""
import asyncio
import contextlib
import dataclasses
import inspect
from collections.abc import AsyncIterator, Awaitable, Callable, Mapping
from typing import Any, TypeVar

import httpx

from ._batches import run_batch
from ._calls import Call, Session
from ._combining import TIMED_OUT, Part
from ._connections import HEADERS, PerProcess, http_request
from ._effects import First, Reply, Send, Silence, Sleep, Start, Steps, silence_of, with_token
from ._jobs import wait_for_job
from ._request import Request, RequestOptions, Route, make_request

T = TypeVar("T")
AsyncToken = str | Callable[[], str | Awaitable[str]] | None


class AsyncTransport:
    def __init__(self, session: Session, token: AsyncToken, pool: Mapping[str, Any], connect_timeout: float) -> None:
        self._token, self._pool, self._connect_timeout = token, pool, connect_timeout
        self._session = PerProcess(session, Session.renewed)
        self._pools: PerProcess[dict[asyncio.AbstractEventLoop, httpx.AsyncClient]] = PerProcess({}, lambda _: {})
        self._background: set[asyncio.Task[None]] = set()
        self._overtaken: set[asyncio.Task[Reply | Silence]] = set()

    @property
    def session(self) -> Session:
        return self._session.get()

    @property
    def _http(self) -> httpx.AsyncClient:
        """A connection works only in the event loop that opened it."""
        pools, loop = self._pools.get(), asyncio.get_running_loop()
        if loop not in pools:
            for ended in [one for one in list(pools) if one.is_closed()]:
                pools.pop(ended, None)
            pools[loop] = httpx.AsyncClient(transport=httpx.AsyncHTTPTransport(**self._pool), headers=HEADERS, trust_env=False)
        return pools[loop]

    async def close(self) -> None:
        self.session.is_closed = True
        # Not cancelled: older versions of httpx cannot close a pool after a cancelled request.
        await asyncio.gather(*(task for task in self._background if task.get_loop() is asyncio.get_running_loop()), return_exceptions=True)
        overtaken = [task for task in self._overtaken if task.get_loop() is asyncio.get_running_loop() and task.cancel()]
        await asyncio.gather(*overtaken, return_exceptions=True)
        with contextlib.suppress(RuntimeError):
            await self._http.aclose()

    async def run(self, steps: Steps[T]) -> T:
        outcome: Any = None
        started: list[asyncio.Task[Reply | Silence]] = []
        try:
            while True:
                step, outcome = steps.send(outcome), None
                if isinstance(step, Send):
                    outcome = await self._exchange(step)
                elif isinstance(step, Start):
                    outcome = asyncio.create_task(self._exchange(step.send))
                    started.append(outcome)
                elif isinstance(step, First):
                    outcome = await self._first(step)
                elif isinstance(step, Sleep):
                    await asyncio.sleep(step.seconds)
                else:
                    self._spawn(step.steps)
        except StopIteration as end:
            result: T = end.value
            return result
        finally:
            steps.close()
            for attempt in started:
                self._overtaken.add(attempt)
                attempt.add_done_callback(self._overtaken.discard)

    async def _first(self, step: First) -> Any:
        try:
            done, _ = await asyncio.wait(step.futures, timeout=step.timeout, return_when=asyncio.FIRST_COMPLETED)
        except asyncio.CancelledError:
            for attempt in step.futures:
                attempt.cancel()
            raise
        return next(iter(done), None)

    async def _current_token(self) -> str | None:
        token: Any = self._token() if callable(self._token) else self._token
        current: str | None = await token if inspect.isawaitable(token) else token
        return current

    def _spawn(self, *jobs: Steps[None]) -> None:
        for steps in jobs:
            task = asyncio.create_task(self.run(steps))
            self._background.add(task)
            task.add_done_callback(self._background.discard)

    async def _exchange(self, send: Send) -> Reply | Silence:
        if send.has_token:
            return await self._send(send)
        # An exception from here would hide that an earlier attempt may have been booked.
        try:
            send = dataclasses.replace(send, headers=with_token(send.headers, await self._current_token()))
        except Exception as error:
            return Silence(f"no token: {error!r}")
        return await self._send_combined(send) or await self._send(send)

    async def _send_combined(self, send: Send) -> Reply | Silence | None:
        """None: it must be sent alone."""
        combiner, loop = self.session.combiner, asyncio.get_running_loop()
        if not combiner.takes(send):
            return None
        outcome: asyncio.Future[Reply | Silence | None] = loop.create_future()
        part = Part(send, outcome)
        if key := combiner.join(part, loop):
            loop.call_soon(lambda: self._spawn(*combiner.close(key)))
        timer = loop.call_later(send.timeout, part.end, TIMED_OUT)
        try:
            return await outcome
        finally:
            timer.cancel()

    async def _send(self, send: Send) -> Reply | Silence:
        now = asyncio.get_running_loop().time
        deadline, pieces, has_written = now() + send.timeout, [], False
        try:
            http = self._http
            async with contextlib.aclosing(await http.send(http_request(http, send, self._connect_timeout), stream=True)) as response:
                async for piece in response.aiter_bytes():
                    if sink := send.sink_for(response):
                        has_written = True
                        sink.write(piece)
                        continue
                    pieces.append(piece)
                    if now() > deadline:
                        raise httpx.ReadTimeout("no complete response in time")
                return Reply(response.status_code, response.headers, b"".join(pieces))
        except Exception as error:  # older versions of httpx let errors of anyio and ssl through
            return silence_of(send.url, error, has_written)


class AsyncCaller:
    """What the generated methods call."""

    def __init__(self, transport: AsyncTransport, scope: Mapping[str, str]) -> None:
        self._transport, self._scope = transport, scope

    def _request(self, route: Route, options: RequestOptions | None, path: Mapping[str, Any] | None = None, **parts: Any) -> Request:
        return make_request(route, options, {**self._scope, **(path or {})}, strict=self._transport.session.strict, **parts)

    async def _run(self, request: Request) -> Any:
        return await self._transport.run(Call(self._transport.session, request).run())

    async def _call(self, route: Route, options: RequestOptions | None, **parts: Any) -> Any:
        return await self._run(self._request(route, options, **parts))

    async def _batch(self, route: Route, options: RequestOptions | None, **parts: Any) -> Any:
        return await self._transport.run(run_batch(self._transport.session, self._request(route, options, **parts)))

    async def _wait(self, route: Route, timeout: float, **path: Any) -> Any:
        return await self._transport.run(wait_for_job(self._transport.session, self._request(route, None, path), timeout))

    async def _iterate(self, route: Route, options: RequestOptions | None, **parts: Any) -> AsyncIterator[Any]:
        request = self._request(route, options, **parts)
        while True:
            page = await self._run(request)
            for item in page.data:
                yield item
            if not page.has_more or not page.next_cursor:
                return
            request = dataclasses.replace(request, query={**request.query, "cursor": page.next_cursor})
