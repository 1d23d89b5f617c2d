"""Reads and writes JSON without rounding a number."""
import decimal
import json
import re
import secrets
from typing import Any


class ExactFloat(float):
    """A number of metadata that a float would round or spell differently. `str()` gives its digits, and a request sends them."""

    _digits: str

    def __new__(cls, digits: str) -> "ExactFloat":
        number = super().__new__(cls, digits)
        number._digits = str(digits)
        return number

    def __repr__(self) -> str:
        return self._digits


class Digits:
    """A number in a request. The json module would write a subclass of float as a float."""

    def __init__(self, number: ExactFloat | decimal.Decimal) -> None:
        self.text = str(number)
        if not re.fullmatch(r"-?[0-9][0-9.eE+-]*", self.text):
            raise ValueError(f"JSON has no number {self.text}")


def _number(digits: str) -> float:
    return float(digits) if repr(float(digits)) == digits else ExactFloat(digits)


def loads(content: bytes) -> Any:
    return json.loads(content, parse_float=_number)


def dumps(document: Any) -> bytes:
    mark = ""

    def marked(value: object) -> str:
        nonlocal mark
        if not isinstance(value, Digits):
            raise TypeError(f"a {type(value).__name__} cannot be sent as JSON")
        mark = mark or secrets.token_hex(16)
        return f"{mark}{value.text}{mark}"

    text = json.dumps(document, separators=(",", ":"), ensure_ascii=False, allow_nan=False, default=marked)
    return (text.replace(f'"{mark}', "").replace(f'{mark}"', "") if mark else text).encode()
