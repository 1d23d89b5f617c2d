"""Sends a batch, and sends again the items that have no outcome yet."""
import dataclasses
import typing
from typing import Any

from ._calls import Call, Session, is_other_id
from ._codec import decoder
from ._effects import Steps
from ._errors import ApiError, NotDoneError, OutcomeUnknownError
from ._request import Request, generated_id


def _next_result(before: dict[str, Any], latest: Any, is_unsure: bool) -> dict[str, Any]:
    """`latest` is what the last call said about the item, if anything."""
    fits = isinstance(latest, dict) and (latest.get("status") == "invalid" or not is_other_id(latest.get("id"), before["id"]))
    result = {"status": "in_doubt", **(latest if fits else {}), "id": before["id"]}
    # These two describe only the latest attempt.
    if result["status"] in ("aborted", "invalid") and (is_unsure or before["status"] == "in_doubt"):
        result |= {"status": "in_doubt", "retryable": None}
    return {"recovery": before.get("recovery"), **result} if result["status"] == "in_doubt" else result


def run_batch(session: Session, request: Request) -> Steps[list[Any]]:
    """Raises only if the call changed nothing."""
    ((name, given),) = (request.body or {}).items()
    if session.strict and any(item.get("id", "") is None for item in given):
        raise ValueError("an item's id is None. Pass an id, or leave it out to get a new one. Nothing was sent")
    items = [{**item, "id": generated_id(request.options, request.ledger, item) if item.get("id") is None else item["id"]} for item in given]
    results = [{"id": str(item["id"]), "status": "aborted"} for item in items]
    route = dataclasses.replace(request.route, result=dict)
    waiting, attempts, deadline = list(range(len(items))), 0, None
    while waiting:
        call = Call(session, dataclasses.replace(request, route=route, body={name: [items[i] for i in waiting]}), deadline)
        attempts, deadline = attempts + 1, call.deadline
        try:
            data = (yield from call.run())["data"]
        except OutcomeUnknownError:
            data = None
        except (ApiError, NotDoneError):
            if attempts == 1:
                raise
            break
        for place, i in enumerate(waiting):
            results[i] = _next_result(results[i], data[place] if data and len(data) == len(waiting) else None, call.unsure)
        # An item with `errors` was invalid, and would be so again.
        waiting = [i for i in waiting if results[i]["status"] in ("in_doubt", "aborted") and "errors" not in results[i]]
        if data is None or (waiting and not (yield from session.pause(attempts, 0, deadline))):
            break
    return list(decoder(typing.get_type_hints(request.route.result)["data"])(results))
