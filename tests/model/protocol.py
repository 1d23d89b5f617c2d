"""Requests, responses and times, as all parts of the model test see them."""
import dataclasses
import datetime
import json
import time
import urllib.parse
from typing import Any

Json = dict[str, Any]

SECOND = 1_000_000  # All times are microseconds since the Unix epoch.
_EPOCH = datetime.datetime(1970, 1, 1, tzinfo=datetime.timezone.utc)
_MICROSECOND = datetime.timedelta(microseconds=1)

# The method of a step that is no HTTP request: it compares the view that its path names with the model.
CHECK = "CHECK"
# Likewise: it waits until all earlier history has left the nodes.
ARCHIVE = "ARCHIVE"
# The method of a combined request. Its body is {"parts": [...]}, with the body of one POST for each part.
COMBINED = "COMBINED"


def wall_clock() -> int:
    return time.time_ns() // 1000


def to_datetime(moment: int) -> datetime.datetime:
    return _EPOCH + moment * _MICROSECOND


def from_datetime(moment: datetime.datetime) -> int:
    return (moment - _EPOCH) // _MICROSECOND


def parse_time(text: str) -> int:
    return from_datetime(datetime.datetime.fromisoformat(text))


def format_time(moment: int | None) -> str | None:
    return None if moment is None else to_datetime(moment).isoformat(timespec="microseconds").replace("+00:00", "Z")


def with_query(path: str, query: Json) -> str:
    given = {name: value for name, value in query.items() if value is not None}
    return f"{path}?{urllib.parse.urlencode(given, quote_via=urllib.parse.quote)}" if given else path


@dataclasses.dataclass(frozen=True)
class Request:
    """One step of a history. `path` is relative to /v1/ledgers.

    Text in braces is a placeholder: `{run}` makes names unique in the cluster, `{receiver}` is the URL for webhooks, and other names
    stand for ids that the server generates. `label` is the placeholder for the id that this request generates.
    """

    method: str
    path: str
    body: Json | None = None
    label: str | None = None

    @property
    def parts(self) -> list[str]:
        return self.path.partition("?")[0].split("/")[1:]

    @property
    def dry_run(self) -> bool:
        return self.has_flag("dry_run")

    def has_flag(self, name: str) -> bool:
        return f"{name}=true" in self.path.partition("?")[2].split("&")

    @property
    def route(self) -> str:
        """For example `POST /*/transfers/*/void`."""
        return self.method + " " + "".join("/" + (part if n % 2 or part == "batch" else "*") for n, part in enumerate(self.parts))

    def __str__(self) -> str:
        words = [self.method, self.path or "/", "" if self.body is None else json.dumps(self.body, ensure_ascii=False)]
        return " ".join(words).rstrip() + (f" => {self.label}" if self.label else "")

    @staticmethod
    def parse(line: str) -> "Request":
        """The inverse of `str`."""
        method, path, rest = (line.strip() + "  ").split(" ", 2)
        body, end = json.JSONDecoder().raw_decode(rest) if rest.startswith("{") else (None, 0)
        return Request(method, "" if path == "/" else path, body, rest[end:].replace("=>", "").strip() or None)


@dataclasses.dataclass(frozen=True)
class Response:
    status: int
    body: Json  # Empty unless the response is JSON.
    text: str
    raw: bytes  # As it was sent, without placeholders.
    replayed: bool
    sent_at: int
    received_at: int

    @property
    def code(self) -> str | None:
        return self.body.get("code") if self.status >= 400 else None

    @property
    def verdict(self) -> str:
        return f"{self.status} {self.code}" if self.code else str(self.status)
