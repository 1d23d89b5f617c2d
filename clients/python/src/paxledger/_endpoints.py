"""What a client knows about the nodes, and its budget for retries. Safe for several threads."""
import dataclasses
import math
import re
import threading
import time
import urllib.parse
from collections.abc import Sequence

import xxhash

from .models import EndpointList

_BUCKETS = 128
_REST_MIN, _REST_MAX = 0.25, 8.0
_ENDPOINTS_MAX = 1024
_STREAK, _AVOID_SLOW = 3, 3.0
_CHECK_EVERY = 1.0


def rank_of(priority: int, mark: str | None) -> int | None:
    """A request's place under overload (docs/operating/overload.md). None: it is not held back."""
    return None if priority < 0 or mark is None else priority * _BUCKETS + xxhash.xxh64_intdigest(str(mark).encode()) % _BUCKETS


def _origin_of(url: str | None) -> str | None:
    parts = urllib.parse.urlsplit((url or "").strip())
    prefix = re.sub(r"^/v1(/.*)?$", "", parts.path).rstrip("/")  # /v1 is the API's own path, and not a gateway's
    return f"https://{parts.netloc.lower()}{prefix}" if parts.scheme == "https" and parts.hostname else None


@dataclasses.dataclass(eq=False)
class Endpoint:
    origin: str
    """With the path of a gateway, if any."""
    is_seed: bool
    data_centre: str | None = None
    is_spare: bool = False
    """It is draining or cordoned, or the cluster does not list it."""
    failures: int = 0
    """In a row. With any, it is used only if no other is left, until it has responded to a probe."""
    probe_at: float = 0
    has_bad_certificate: bool = False
    cutoff: tuple[int, float, bool] = (0, 0, False)
    """The last rank that it admits, until when, and whether only this node is overloaded."""
    heard_at: float = 0
    check_at: float = 0
    outrun: int = 0
    """How often in a row a hedge responded before it."""
    late: int = 0
    """How often in a row it responded late. Calls that overlap count once."""
    lagged_at: float = 0

    @property
    def is_suspect(self) -> bool:
        return self.failures > 0 or self.outrun >= _STREAK

    @property
    def is_slow(self) -> bool:
        return max(self.outrun, self.late) >= _STREAK and time.monotonic() < self.lagged_at + _AVOID_SLOW

    @property
    def is_shedding(self) -> bool:
        return time.monotonic() < self.cutoff[1]

    def failed(self) -> None:
        self.probe_at = time.monotonic() + min(_REST_MIN * 2 ** min(self.failures, 10), _REST_MAX)
        self.failures += 1

    def note_time(self, began: float, delay: float) -> bool:
        """Notes a response. False: it may be this endpoint alone that is late, so the time must not count as usual."""
        now, is_on_trial = time.monotonic(), 0 < self.late < _STREAK
        if now - began < delay:
            self.outrun = self.late = 0
            return True
        if began >= self.lagged_at:
            self.late, self.lagged_at = self.late + 1, now
        return not is_on_trial

    def note_cutoff(self, header: str | None) -> None:
        found = re.fullmatch(r"([0-4])\.(\d{1,3});ttl=(\d{1,2})(;door)?", header or "")
        if found and int(found[2]) < _BUCKETS and int(found[3]) <= 60:
            self.cutoff = (int(found[1]) * _BUCKETS + int(found[2]), time.monotonic() + int(found[3]), bool(found[4]))
        else:
            self.cutoff = (0, 0, False)

    def sheds(self, rank: int | None) -> bool:
        return rank is not None and rank > self.cutoff[0] and self.is_shedding


class Endpoints:
    """The seeds in their order, then those that the cluster lists."""

    def __init__(self, seeds: Sequence[str], data_centre: str | None) -> None:
        if isinstance(seeds, str) or not seeds:
            raise ValueError("endpoints must be a list of at least one URL")
        self.all: list[Endpoint] = []
        for seed in seeds:
            if (origin := _origin_of(seed)) is None:
                raise ValueError(f"{seed!r} is not an https URL")
            self.all.append(Endpoint(origin, True))
        self.books_id: str | None = None
        """Of the first list. It is sent with each request from then on, so that a cluster with other data accepts none."""
        self._version = -1
        # The nodes' own addresses would bypass a gateway.
        self._discover_at = math.inf if any(urllib.parse.urlsplit(one.origin).path for one in self.all) else 0.0
        self._data_centre = data_centre
        self._turn = 0
        self._lock = threading.Lock()

    def renewed(self) -> "Endpoints":
        """A copy for a child process, which lacks the threads that hold the lock or run probes."""
        fresh = Endpoints([one.origin for one in self.all if one.is_seed], self._data_centre)
        fresh.all, fresh.books_id = [dataclasses.replace(one, probe_at=0) for one in self.all], self.books_id
        return fresh

    def choose(self, tried: set[Endpoint], rank: int | None) -> Endpoint:
        """The best one that a call has not tried yet. Those of the preferred data centre take turns."""
        def is_near(one: Endpoint) -> bool:
            return self._data_centre is not None and one.data_centre == self._data_centre

        with self._lock:
            if tried.issuperset(self.all):
                tried.clear()
            costs = [(one in tried, one.failures > 0, one.is_spare, one.is_slow, one.sheds(rank) and one.cutoff[2], not is_near(one))
                     for one in self.all]
            least = min(costs)
            best = [one for one, cost in zip(self.all, costs) if cost == least]
            self._turn += 1
            return best[self._turn % len(best) if is_near(best[0]) else 0]

    def choose_hedge(self, late: Endpoint, tried: set[Endpoint]) -> Endpoint | None:
        """A fault may be that of a whole data centre, so another one comes first. None also under overload."""
        if any(one.is_shedding for one in self.all):
            return None
        able = [one for one in self.all if one not in tried and one.failures == 0 and not one.is_slow]
        able.sort(key=lambda one: (one.is_spare, one.data_centre == late.data_centre, one.data_centre != self._data_centre))
        return able[0] if able else None

    def take_check(self, endpoint: Endpoint, silence: float) -> bool:
        """Whether the caller should probe an endpoint that is in use, because it has been silent for so long."""
        with self._lock:
            now = time.monotonic()
            if endpoint.failures > 0 or now < max(endpoint.check_at, endpoint.heard_at + silence):
                return False
            endpoint.check_at = now + _CHECK_EVERY
            return True

    def take_probes(self) -> list[Endpoint]:
        with self._lock:
            due = [one for one in self.all if one.failures > 0 and one.probe_at <= time.monotonic()]
            for one in due:
                one.probe_at = math.inf
            return due

    def take_discovery(self, version: str | None) -> bool:
        """Whether the caller should read the list now. If so, it must call `end_discovery`."""
        with self._lock:
            if version is None or not version.isdecimal() or int(version) <= self._version or time.monotonic() < self._discover_at:
                return False
            self._discover_at = math.inf
            return True

    def end_discovery(self, listed: EndpointList | None, again_after: float) -> None:
        with self._lock:
            self._discover_at = time.monotonic() + again_after
            if listed is None or not re.fullmatch(r"[!-~]+", listed.books or "") or listed.version is None or listed.data is None:
                return
            self.books_id = self.books_id or listed.books
            if listed.books != self.books_id or listed.version < self._version:
                return
            self._version = listed.version
            entries = {origin: entry for entry in listed.data[:_ENDPOINTS_MAX] if (origin := _origin_of(entry.url))}
            kept = [one for one in self.all if one.is_seed or one.origin in entries]
            self.all = kept + [Endpoint(origin, False) for origin in entries if all(one.origin != origin for one in kept)]
            for one in self.all:
                entry = entries.get(one.origin)
                one.data_centre = entry.data_centre if entry else None
                one.is_spare = bool(entries) and (entry is None or entry.state != "active")


class RetryBudget:
    """Shared by all calls of a client. When it is empty, retries wait, so that a cluster in trouble is not hit harder."""

    def __init__(self, burst: float = 500, per_second: float = 50, per_response: float = 0.1) -> None:
        self._burst, self._per_second, self._per_response = burst, per_second, per_response
        self._left = burst
        self._filled_at = time.monotonic()
        self._lock = threading.Lock()

    def _refill(self) -> None:
        now = time.monotonic()
        self._left, self._filled_at = min(self._burst, self._left + (now - self._filled_at) * self._per_second), now

    def take(self, within: float) -> float | None:
        """How long the retry has to wait. None: longer than `within`, and nothing is taken."""
        with self._lock:
            self._refill()
            wait = max(0.0, (1 - self._left) / self._per_second)
            if wait >= within:
                return None
            self._left -= 1
            return wait

    def take_now(self, reserve: float = 0) -> bool:
        """Takes nothing if less than that share of the budget would be left."""
        with self._lock:
            self._refill()
            if self._left - 1 < reserve * self._burst:
                return False
            self._left -= 1
            return True

    def on_response(self) -> None:
        with self._lock:
            self._left = min(self._burst, self._left + self._per_response)
