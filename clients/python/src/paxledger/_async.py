"""Does what a call's steps ask for, with asyncio."""
import asyncio
import dataclasses
import inspect
import ssl
from collections.abc import AsyncIterator, Awaitable, Callable, Mapping
from typing import Any, TypeVar

import httpx

from ._batches import run_batch
from ._calls import Call, Session
from ._effects import Reply, Send, Silence, Sleep, Steps, silence_of, with_token
from ._request import Request, RequestOptions, Route, make_request
from ._sync import LIMITS

T = TypeVar("T")
AsyncToken = str | Callable[[], str | Awaitable[str]] | None


class AsyncTransport:
    def __init__(self, session: Session, token: AsyncToken, tls: ssl.SSLContext, connect_timeout: float) -> None:
        self.session, self._token, self._connect_timeout = session, token, connect_timeout
        self._http = httpx.AsyncClient(verify=tls, limits=LIMITS, trust_env=False)
        self._background: set[asyncio.Task[None]] = set()

    async def close(self) -> None:
        self.session.is_closed = True
        # Not cancelled: older versions of httpx cannot close a pool after a cancelled request.
        await asyncio.gather(*self._background, return_exceptions=True)
        await self._http.aclose()

    async def run(self, steps: Steps[T]) -> T:
        outcome = None
        try:
            while True:
                step, outcome = steps.send(outcome), None
                if isinstance(step, Send):
                    outcome = await self._send(step)
                elif isinstance(step, Sleep):
                    await asyncio.sleep(step.seconds)
                else:
                    task = asyncio.create_task(self.run(step.steps))
                    self._background.add(task)
                    task.add_done_callback(self._background.discard)
        except StopIteration as end:
            result: T = end.value
            return result
        finally:
            steps.close()

    async def _current_token(self) -> str | None:
        token: Any = self._token() if callable(self._token) else self._token
        current: str | None = await token if inspect.isawaitable(token) else token
        return current

    async def _send(self, send: Send) -> Reply | Silence:
        # An exception from here would hide that an earlier attempt may have been booked.
        try:
            headers = with_token(send.headers, await self._current_token())
        except Exception as error:
            return Silence(f"no token: {error!r}")
        now = asyncio.get_running_loop().time
        deadline, pieces, has_written = now() + send.timeout, [], False
        try:
            async with self._http.stream(send.method, send.url, headers=headers, content=send.content,
                                         timeout=httpx.Timeout(send.timeout, connect=min(self._connect_timeout, send.timeout))) as response:
                async for piece in response.aiter_bytes():
                    if send.sink and response.status_code == 200:
                        has_written = True
                        send.sink.write(piece)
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
        return make_request(route, options, {**self._scope, **(path or {})}, **parts)

    async def _run(self, request: Request) -> Any:
        return await self._transport.run(Call(self._transport.session, request).run())

    async def _call(self, route: Route, options: RequestOptions | None, **parts: Any) -> Any:
        return await self._run(self._request(route, options, **parts))

    async def _batch(self, route: Route, options: RequestOptions | None, **parts: Any) -> Any:
        return await self._transport.run(run_batch(self._transport.session, self._request(route, options, **parts)))

    async def _iterate(self, route: Route, options: RequestOptions | None, **parts: Any) -> AsyncIterator[Any]:
        request = self._request(route, options, **parts)
        while True:
            page = await self._run(request)
            for item in page.data:
                yield item
            if not page.has_more or not page.next_cursor:
                return
            request = dataclasses.replace(request, query={**request.query, "cursor": page.next_cursor})
