"""One history in progress: its model, its client, and the differences found so far."""
import dataclasses
import json
import random
import time
from collections.abc import Callable, Iterator, Sequence
from typing import Any, TypeVar

from harness.client import Client
from harness.deployment import Deployment
from patterns import differences
from protocol import Json, Request, Response, with_query
from reference.state import World

T = TypeVar("T")

# Responses that ask the client to wait. Any other 5xx is a difference, because the cluster is healthy.
_WAIT_CODES = ("index_building", "overloaded", "door_busy")
_PAGES_MAX = 500


@dataclasses.dataclass(frozen=True)
class Difference:
    view: str  # The name of a view, or `write`.
    kind: str  # Without ids and values, so that equal faults have equal kinds.
    detail: str


class Stop(Exception):
    """Ends a view after a difference. Outside of a view it ends the history, because the model and the cluster have diverged."""


class Diverged(Exception):
    """Ends the history, also from within a view."""


class Session:
    def __init__(self, deployment: Deployment, client: Client, world: World, seed: int, effort: int) -> None:
        self.deployment = deployment
        self.client = client
        self.world = world
        self.random = random.Random(seed)
        self.old_release = deployment.options.old_release
        self.view = "write"
        self.differences: list[Difference] = []
        self.sent: list[Request] = []  # The writes, with generated ids in the place of their labels.
        self.generated_ids: dict[str, str] = {}  # By label.
        self.webhook_secrets: dict[tuple[str, str], str] = {}  # By ledger and id.
        self._effort = effort
        self._timed_out = False

    def sample(self, items: Sequence[T], count: int) -> list[T]:
        """Views sample where checking everything would be slow. The shrinker raises the effort, so that a fault stays visible."""
        return self.random.sample(items, min(len(items), count * self._effort))

    def report(self, kind: str, detail: str) -> None:
        self.differences.append(Difference(self.view, f"{self.view}: {kind}", detail))

    def compare(self, what: str, context: str, pattern: Any, value: Any) -> None:
        for where, description in differences(pattern, value, self.old_release):
            self.report(f"{what}: {where}", f"{context}: {where}: {description}")

    def wait(self, attempt: Callable[[], T], is_done: Callable[[T], object], documented_seconds: float = 0) -> T:
        """Polls for something that is documented as asynchronous. Returns the last result, also if the deadline has passed.

        The patience begins after the time that the manual allows.
        """
        deadline = time.monotonic() + documented_seconds + (0 if self._timed_out else self.deployment.options.patience_seconds)
        pause = 0.02
        while not is_done(result := attempt()):
            if time.monotonic() > deadline:
                self._timed_out = True  # The history has failed. Do not wait as long again for each further view.
                break
            time.sleep(pause)
            pause = min(0.3, pause * 2)
        return result

    def send(self, method: str, path: str, body: Json | str | None = None) -> Response:
        text = json.dumps(body, ensure_ascii=False) if isinstance(body, dict | list) else body or ""
        text = text.replace("{receiver}", self.deployment.receiver.url(self.client.run))
        deadline, pause = time.monotonic() + 120, 0.01
        while (response := self.client.send(method, path, text)).code in _WAIT_CODES and time.monotonic() < deadline:
            time.sleep(pause)
            pause = min(0.3, pause * 2)
        self._report_violations()
        return response

    def send_combined(self, path: str, bodies: list[Json]) -> list[Response]:
        """A part that is asked to wait is sent again alone."""
        responses = self.client.send_combined(path, [json.dumps(body, ensure_ascii=False) for body in bodies])
        self._report_violations()
        return [self.send("POST", path, body) if response.code in _WAIT_CODES else response for body, response in zip(bodies, responses)]

    def _report_violations(self) -> None:
        while self.client.violations:
            where, _, detail = self.client.violations.pop().partition("\n")
            self.report(f"contract: {where}", detail)

    def read(self, what: str, path: str) -> Response:
        response = self.send("GET", path)
        if response.status != 200:
            self.report(f"{what}: expected 200, got {response.verdict}", f"GET {path}: {response.text}")
            raise Stop
        return response

    def get(self, what: str, path: str) -> Json:
        return self.read(what, path).body

    def check(self, what: str, path: str, pattern: Json) -> None:
        response = self.send("GET", path)
        if response.status == 200:
            self.compare(what, f"GET {path}", pattern, response.body)
        else:
            self.report(f"{what}: expected 200, got {response.verdict}", f"GET {path}: {response.text}")

    def check_error(self, what: str, path: str, verdict: str) -> None:
        response = self.send("GET", path)
        if response.verdict != verdict:
            self.report(f"{what}: expected {verdict}, got {response.verdict}", f"GET {path}: {response.text[:400]}")

    def pages(self, what: str, path: str, query: Json, repeat_query: bool = False) -> Iterator[Json]:
        """Follows the cursors. A cursor keeps its filters unless the route says otherwise."""
        limit = self.random.choice((2, 3, 7, 100, 100, 100, 100, 1000)) if self.random.random() < 0.95 else 1
        target = with_query(path, query | {"limit": limit})
        for _ in range(_PAGES_MAX):
            page = self.get(what, target)
            if len(page["data"]) > limit and "related" not in query:
                self.report(f"{what}: page exceeds its limit", f"GET {target}: {len(page['data'])} items")
            yield page
            if not page["has_more"]:
                return
            target = with_query(path, (query if repeat_query else {}) | {"limit": limit, "cursor": page["next_cursor"]})
        self.report(f"{what}: pages do not end", f"GET {with_query(path, query)}")
        raise Stop

    def items(self, what: str, path: str, query: Json, repeat_query: bool = False) -> list[Json]:
        return [item for page in self.pages(what, path, query, repeat_query) for item in page["data"]]
