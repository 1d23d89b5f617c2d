"""Compares a JSON document with the pattern that the model predicts.

A dict pattern checks only the members that it names, and None matches a member that is null or absent. The contract check covers which
members must be present. A list pattern matches a list of the same length.
"""
import dataclasses
import json
from collections.abc import Callable, Iterator
from typing import Any


@dataclasses.dataclass(frozen=True, repr=False)
class Matcher:
    description: str
    accepts: Callable[[Any], bool]

    def __repr__(self) -> str:
        return self.description


@dataclasses.dataclass(frozen=True)
class SinceLevel7:
    """A member that older releases do not send."""

    value: Any


ANYTHING = Matcher("anything", lambda _: True)
PRESENT = Matcher("a value", lambda value: value is not None)


def exactly(expected: Any) -> Matcher:
    text = json.dumps(expected, sort_keys=True)
    return Matcher(text, lambda value: json.dumps(value, sort_keys=True) == text)


def one_of(*choices: Any) -> Matcher:
    return Matcher(f"one of {choices}", lambda value: value in choices)


def amount_between(low: int, high: int) -> Matcher:
    return Matcher(f"{low}..{high}", lambda value: value is not None and low <= int(value) <= high)


def differences(pattern: Any, value: Any, old_release: bool, where: str = "") -> Iterator[tuple[str, str]]:
    """Yields the path of each member that differs, without list positions, and a description."""
    if isinstance(pattern, dict) and isinstance(value, dict):
        for name, member in pattern.items():
            found = value.get(name)
            if member != found:
                yield from differences(member, found, old_release, f"{where}.{name}" if where else name)
    elif isinstance(pattern, list) and isinstance(value, list):
        if len(pattern) != len(value):
            yield f"length of {where}", f"expected {len(pattern)} items, got {len(value)}"
            return
        for member, found in zip(pattern, value):
            yield from differences(member, found, old_release, where)
    elif isinstance(pattern, SinceLevel7):
        if value is not None or not old_release:
            yield from differences(pattern.value, value, old_release, where)
    elif not (pattern.accepts(value) if isinstance(pattern, Matcher) else pattern == value):
        yield where, f"expected {pattern!r}, got {value!r}"
