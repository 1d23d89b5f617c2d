"""Waits for an audit or a reconciliation."""
import time
from typing import Any

from ._calls import Call, Session
from ._effects import Sleep, Steps
from ._errors import JobError
from ._request import Request

_PAUSE_MIN, _PAUSE_MAX = 0.05, 2.0


def wait_for_job(session: Session, read: Request, timeout: float) -> Steps[Any]:
    deadline, pause = time.monotonic() + timeout, _PAUSE_MIN
    while (job := (yield from Call(session, read).run())).status != "done":
        left = deadline - time.monotonic()
        if job.status == "failed" or left <= 0:
            raise JobError(job.id, job.status, job.failure or "it did not end in time")
        yield Sleep(min(pause, left))
        pause = min(2 * pause, _PAUSE_MAX)
    return job
