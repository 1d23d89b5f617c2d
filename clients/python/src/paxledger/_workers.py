"""Threads for the attempts of a blocking call, which must stay free to hedge."""
import concurrent.futures
import contextvars
import queue
import threading
from collections.abc import Callable
from typing import TypeVar

T = TypeVar("T")

_IDLE_SECONDS = 20


class Workers:
    """A ThreadPoolExecutor would keep the program from ending while an attempt waits for a frozen node."""

    def __init__(self) -> None:
        self._jobs: queue.SimpleQueue[Callable[[], None]] = queue.SimpleQueue()
        self._idle = threading.Semaphore(0)

    def submit(self, work: Callable[[], T]) -> "concurrent.futures.Future[T]":
        future: concurrent.futures.Future[T] = concurrent.futures.Future()
        context = contextvars.copy_context()  # tracing libraries keep their state there

        def job() -> None:
            try:
                future.set_result(context.run(work))
            except BaseException as error:
                future.set_exception(error)

        try:
            if not self._idle.acquire(blocking=False):
                threading.Thread(target=self._serve, name="paxledger", daemon=True).start()
            self._jobs.put(job)
        except RuntimeError:  # no thread can start
            job()
        return future

    def _serve(self) -> None:
        while True:
            try:
                self._jobs.get(timeout=_IDLE_SECONDS)()
                self._idle.release()
            except queue.Empty:
                if self._idle.acquire(blocking=False):
                    return
