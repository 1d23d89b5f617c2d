"""Reduces a failing history to a few requests."""
import concurrent.futures
import dataclasses
from collections.abc import Callable, Iterator
from typing import Any

from protocol import CHECK, Request

Steps = list[Request]

# Members that a valid request needs. Of those that need each other, the first of each pair cannot go while the second is there.
_REQUIRED = {"annotations",
             "debit_account", "credit_account", "transfers", "accounts", "through", "url", "sandbox", "account", "gte", "lte", "available", "balance",
             "sources", "holds", "capture", "void", "classes", "parts", "share", "customer"}
_NEEDED_BY = {("id", "amount"), ("id", "rest"), ("id", "asset"), ("amount", "debit_account"), ("amount", "final"), ("subject", "personal"),
              ("pending", "timeout_seconds"), ("timeout_seconds", "notice_seconds"), ("execute_on", "retry_until"), ("limit", "overdraft"),
              ("amount", "over_capture"), ("amount", "sources"), ("amount_mode", "min_balance"), ("id", "pending"), ("id", "timeout_seconds"),
              ("until", "amount_mode"), ("amount_mode", "until"), ("force", "over_refund"), ("name", "amount"), ("name", "share"),
              ("amount", "advice"), ("id", "advice")}


def shrink(steps: Steps, fails: Callable[[Steps], bool], jobs: int, attempts_max: int = 400) -> Steps:
    """Removes steps, then members of bodies, for as long as `fails` stays true. It tries `jobs` candidates at once."""
    attempts = 0

    def reduce(candidates: Callable[[Steps], list[Steps]]) -> bool:
        nonlocal steps, attempts
        reduced, position = False, 0
        while attempts < attempts_max and (tried := candidates(steps)[position:position + jobs]):
            attempts += len(tried)
            results = list(pool.map(fails, tried))
            if True in results:
                steps, reduced = tried[results.index(True)], True
            position += results.index(True) if True in results else len(tried)
        return reduced

    with concurrent.futures.ThreadPoolExecutor(jobs) as pool:
        size = len(steps) // 2
        while size > 1:
            reduce(lambda current: _without_runs(current, size))
            size = min(size, len(steps)) // 2
        reduce(lambda current: _without_runs(current, 1))
        while reduce(_with_smaller_bodies) and reduce(lambda current: _without_runs(current, 1)):
            pass
    return steps


def _without_runs(steps: Steps, size: int) -> list[Steps]:
    """From the end, because later steps depend on earlier ones."""
    return [steps[:max(0, end - size)] + steps[end:] for end in range(len(steps), 0, -size)]


def _with_smaller_bodies(steps: Steps) -> list[Steps]:
    return [steps[:n] + [dataclasses.replace(step, body=body)] + steps[n + 1:]
            for n, step in reversed(list(enumerate(steps))) if step.method != CHECK for body in _smaller(step.body, _fixed_members(step))]


def _fixed_members(step: Request) -> set[str]:
    if step.route == "PUT /*/status":
        return {"status"}
    opens_account = step.method == "POST" and step.parts[1:2] == ["accounts"]
    may_lack_id = step.route.startswith("POST /*/transfers/*/")
    return _REQUIRED | ({"asset"} if opens_account else set()) | (set() if may_lack_id else {"id"})


def _stand_alone(items: list[Any]) -> bool:
    """False for the legs of an order that lack a leg that a share names, or that begin with a leg of 0."""
    names = {item.get("name") for item in items}
    shares = [item["share"] for item in items if "share" in item]
    begins_with_zero = "name" in items[0] and items[0].get("amount") in (0, "0")
    bases = [[share["of"]] if isinstance(share["of"], str) else share["of"] for share in shares]
    return not begins_with_zero and all(names >= {*base, *share.get("less", ())} for base, share in zip(bases, shares))


def _smaller(value: Any, fixed: set[str]) -> Iterator[Any]:
    """Each way to leave out one member or one item."""
    if isinstance(value, dict):
        for name, member in value.items():
            if name not in fixed and not any((name, other) in _NEEDED_BY for other in value):
                yield {other: kept for other, kept in value.items() if other != name}
            if name in ("transfers", "accounts", "search", "metadata", "parts"):
                yield from (value | {name: smaller} for smaller in _smaller(member, fixed))
    elif isinstance(value, list) and value and isinstance(value[0], dict):
        for n, item in enumerate(value):
            if len(value) > 1 and _stand_alone(value[:n] + value[n + 1:]):
                yield value[:n] + value[n + 1:]
            yield from (value[:n] + [smaller] + value[n + 1:] for smaller in _smaller(item, fixed))
