"""Converts between JSON and the generated types."""
import dataclasses
import datetime as dt
import decimal
import enum
import functools
import types
import typing
import uuid
from collections.abc import Callable, Mapping
from typing import Annotated, Any, Final, TypeVar

from ._json import Digits, ExactFloat

T = TypeVar("T")

Amount = Annotated[int, "amount"]
"""A whole number of minor units: 1050 is 10.50 in USD/2. JSON has it as a string."""
Text = str | uuid.UUID | enum.Enum
"""An enum member stands for its value."""


class NotGiven(enum.Enum):
    """The default of an argument for which `None` has a meaning of its own, such as JSON's null."""

    NOT_GIVEN = "NOT_GIVEN"


NOT_GIVEN: Final = NotGiven.NOT_GIVEN


def given(value: object) -> object:
    return NOT_GIVEN if value is None else value


@dataclasses.dataclass(frozen=True)
class ResponseInfo:
    """What the status and the headers of a response say."""

    status: int = 0
    replayed: bool = False
    """The id had this outcome before: from an earlier call, or from an attempt whose response was lost."""
    consistency_token: str | None = None
    """Pass it as `RequestOptions.after` to order a later call after this one."""
    etag: str | None = None
    request_id: str | None = None


class Model:
    """An object of a response. Fields that this release of the SDK does not know are ignored."""

    response: ResponseInfo = ResponseInfo()
    """Set on the object that a call returns."""


def _unwrapped(hint: Any) -> Any:
    """Without `Required` and `| None`."""
    if typing.get_origin(hint) in (typing.Required, typing.Union, types.UnionType):
        return _unwrapped(typing.get_args(hint)[0])  # the generated types name None last
    return hint


@functools.cache
def _fields(owner: Any) -> dict[str, Any]:
    hints = typing.get_type_hints(owner, include_extras=True)
    return {name: _unwrapped(hint) for name, hint in hints.items() if name != "response"}


def _expect(kind: type[T]) -> Callable[[Any], T]:
    def check(value: Any) -> T:
        if not isinstance(value, kind):
            raise ValueError(f"expected {kind.__name__}, got {value!r:.80}")
        return value
    return check


def _decode_amount(value: Any) -> int:
    return int(value) if isinstance(value, str) else _expect(int)(value)


@functools.cache
def decoder(hint: Any) -> Callable[[Any], Any]:
    """A function from JSON to the type `hint`. It raises ValueError for JSON of another type."""
    if hint == Amount:
        return _decode_amount
    if hint in (dt.datetime, dt.date):
        return lambda value: hint.fromisoformat(_expect(str)(value)) if value else None
    if typing.get_origin(hint) is list:
        item = decoder(typing.get_args(hint)[0])
        return lambda value: [item(one) for one in _expect(list)(value)]
    if typing.get_origin(hint) is dict:
        member = decoder(typing.get_args(hint)[1])
        return lambda value: {name: member(one) for name, one in _expect(dict)(value).items()}
    if isinstance(hint, type) and issubclass(hint, Model):
        model: Any = hint
        fields = [(name, name.removesuffix("_"), decoder(field)) for name, field in _fields(model).items()]

        def decode(value: Any) -> Any:
            members = _expect(dict)(value)
            return model(**{name: None if members.get(key) is None else read(members[key]) for name, key, read in fields})
        return decode
    return (lambda value: value) if hint is Any else _expect(hint)


def _amount_text(value: object, name: str) -> str:
    if isinstance(value, bool) or not isinstance(value, int):
        raise TypeError(f"{name} must be an int in minor units, such as 1050 for 10.50, not {value!r}")
    return str(value)


def time_text(value: dt.date, name: str) -> str:
    if not isinstance(value, dt.datetime):
        return value.isoformat()
    if value.utcoffset() is None:
        raise ValueError(f"{name} needs a time zone: {value}")
    return value.astimezone(dt.timezone.utc).isoformat(timespec="microseconds").replace("+00:00", "Z")


def plain(value: Any) -> Any:
    """The value that an enum member or a UUID stands for. Anything else stays as it is."""
    if isinstance(value, enum.Enum) and value is not NOT_GIVEN:
        value = value.value
    return str(value) if isinstance(value, uuid.UUID) else value


def encode(value: Any, hint: Any, name: str) -> Any:
    """`value` of the type `hint` as JSON. It checks the types of single values, and leaves the rest to the server."""
    if (value := plain(value)) is None:
        return None
    if hint == Amount:
        return _amount_text(value, name)
    if isinstance(value, dt.datetime) and hint is dt.date:
        raise TypeError(f"{name} is a business day, so it must be a date and not a datetime")
    if isinstance(value, dt.date):
        return time_text(value, name)
    if hint in (str, bool, int) and not isinstance(value, hint):
        raise TypeError(f"{name} must be of type {hint.__name__}, not {type(value).__name__}. Nothing was sent")
    if isinstance(value, ExactFloat | decimal.Decimal):
        return Digits(value)
    if isinstance(value, Model):
        value = {key: one for key, one in vars(value).items() if one is not None and key != "response"}
    if typing.is_typeddict(hint) and isinstance(value, Mapping):
        fields = _fields(hint)
        return {key.removesuffix("_"): encode(one, fields.get(key, Any), key) for key, one in value.items() if one is not NOT_GIVEN}
    inner = _unwrapped((typing.get_args(hint) or (Any,))[-1])
    if isinstance(value, Mapping):
        return {plain(key): encode(one, inner, f"{name}.{key}") for key, one in value.items()}
    if isinstance(value, str | bytes | int | float) or not hasattr(value, "__iter__"):
        return value
    return [encode(one, inner, name) for one in value]
