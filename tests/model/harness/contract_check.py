"""Checks responses against api/openapi.yaml."""
import threading
import urllib.parse
from collections.abc import Callable, Iterator
from typing import Any

from protocol import Json, Request

_ENUMS = ("status", "kind", "code", "type", "refusal", "rule")
_FREE_FORM = ("metadata", "personal")


def _traits(value: Any, where: str) -> Iterator[tuple[str, object]]:
    """Each member with its type, and with what else a schema is likely to restrict."""
    if isinstance(value, dict) and not where.endswith(_FREE_FORM):
        for name, member in value.items():
            yield from _traits(member, f"{where}.{name}")
    elif isinstance(value, list):
        for item in value:
            yield from _traits(item, where)
    elif isinstance(value, str):
        yield where, value if where.endswith(_ENUMS) else (value.isdigit(), len(value) > 39, value[:1] == "-", "~" in value)
    else:
        yield where, type(value)


class ContractCheck:
    """Validating all responses would take ten times as long as the rest. So it validates those with a trait that has not passed yet."""

    def __init__(self, validate: Callable[[str, str, int, dict[str, str], bytes], None]) -> None:
        """`validate` raises AssertionError, and need not be thread-safe."""
        self._validate = validate
        self._passed: set[tuple[str, object]] = set()
        self._lock = threading.Lock()

    def violation(self, method: str, target: str, status: int, headers: dict[str, str], raw: bytes, document: Json) -> str | None:
        where = f"{Request(method, urllib.parse.urlsplit(target).path.removeprefix('/v1/ledgers')).route} {status}"
        traits = {*_traits(document, where), *((where, name) for name in headers)}
        with self._lock:
            if not traits <= self._passed:
                try:
                    self._validate(method, target, status, headers, raw)
                except AssertionError as error:
                    return f"{where}\n{error}"
                self._passed |= traits
        return None
