"""The normal form of a request body: bodies that mean the same are equal."""
from typing import Any

from protocol import Json, format_time, parse_time

_DEFAULTS: Json = {"pending": False, "timeout_seconds": 0, "amount_mode": "exact", "conditions": [], "metadata": {}, "personal": {},
                   "final": True, "rest": False, "force": False, "advice": False, "over_capture": False, "others": "all"}


def normal_form(body: Json, ledger: str) -> Json:
    """The fields of a transfer, capture, void or refund, without its id and without defaults."""
    defaults = _DEFAULTS | {"debit_ledger": ledger, "credit_ledger": ledger}
    fields = {name: value for name, value in body.items() if name != "id" and value is not None and value != defaults.get(name)}
    if "advice" in fields:
        fields["force"] = True
    if "amount" in fields:
        fields["amount"] = int(fields["amount"])
    for name in fields.keys() & {"effective_at", "until"}:
        fields[name] = format_time(parse_time(fields[name]))
    return fields


def merge_patch(target: Any, patch: Any) -> Any:
    """RFC 7396."""
    if not isinstance(patch, dict):
        return patch
    merged = dict(target) if isinstance(target, dict) else {}
    for name, value in patch.items():
        if value is None:
            merged.pop(name, None)
        else:
            merged[name] = merge_patch(merged.get(name), value)
    return merged
