"""When a call is also sent to a second endpoint (docs/reference/client-failover.md)."""
import re
import threading

from ._endpoints import RetryBudget
from ._request import Request

_DELAY_MIN, _DELAY_MAX = 0.05, 0.5
_SAMPLES = 16
_BODY_BYTES_MAX = 64 << 10
_QUICK = re.compile(r"POST /v1/ledgers/[^/]+/(transfers|transactions)(/[^/]+/(capture|post|void|adjust|refund|reverse))?"
                    r"|GET /v1/ledgers/[^/]+/(accounts|transfers|transactions)/[^/?]+(/balance)?")


def can_overlap(request: Request, content: bytes | None) -> bool:
    """Whether two attempts may be in flight at once. A late copy of a write without an id could undo a later write."""
    has_ids = request.route.identity in ("id", "request", "header") or request.route.path.endswith("/batch")
    return (has_ids or not request.writes) and request.sink is None and len(content or b"") < _BODY_BYTES_MAX


def is_quick(method: str, target: str) -> bool:
    """These calls all take about the same time, so a late one says something about its endpoint."""
    return bool(_QUICK.fullmatch(f"{method} {target}"))


class Pace:
    """How long quick calls usually take, and how many hedges are left."""

    def __init__(self) -> None:
        self.allowance = RetryBudget(burst=10, per_second=1, per_response=0.01)
        self._count, self._mean, self._deviation = 0, 0.0, 0.0
        self._lock = threading.Lock()

    @property
    def delay(self) -> float:
        """An attempt is late after so many seconds."""
        return _DELAY_MAX if self._count < _SAMPLES else min(max(2 * self._mean, self._mean + 4 * self._deviation, _DELAY_MIN), _DELAY_MAX)

    def record(self, took: float) -> None:
        with self._lock:
            took, self._count = min(took, self.delay), min(self._count + 1, _SAMPLES)
            self._deviation += (abs(took - self._mean) - self._deviation) / _SAMPLES
            self._mean += (took - self._mean) / self._count
