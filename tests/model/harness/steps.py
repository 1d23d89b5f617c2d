"""Sends a write to the cluster, applies it to the model, and compares the response with the prediction."""
import dataclasses
import json
import re

from harness.session import Diverged, Session
from harness.settling import await_expiries, await_scheduled_transfers
from protocol import COMBINED, Json, Request, Response, format_time, parse_time
from reference import background, routes
from reference.outcome import Observed

_LABEL = re.compile(r"\{(?!run\})([^{}]+)\}")
_CUT = re.compile(r'"until": "\{(at|before) ([^{}]+)\}"')
_ACCOUNT = re.compile(r'account": "([^"]*)"')
_CONFIRMATION_SECONDS = 90  # The longest delay of a suspension in docs/operating/tenants.md.


def execute(session: Session, step: Request) -> None:
    """Skips a step that names an id that was not generated, as happens while a history is shrunk."""
    if any(label not in session.generated_ids for label in _LABEL.findall(step.path)):
        return
    request = dataclasses.replace(step, path=_LABEL.sub(lambda label: session.generated_ids[label[1]], step.path))
    try:
        request = _with_cuts(session, request)
    except KeyError:
        return
    if request.method == COMBINED:
        return _execute_combined(session, request)
    if not routes.is_specified(session.world, request):
        return
    if not _resolves_expiring_hold(session, request):
        await_expiries(session)
    _record(session, request, _send(session, request))
    await_scheduled_transfers(session)


def _with_cuts(session: Session, step: Request) -> Request:
    """Replaces `{at ID}` and `{before ID}` by times. Raises KeyError if that transaction was not booked."""
    def cut(found: re.Match[str]) -> str:
        committed_at = session.world.ledgers[step.parts[0]].transactions[found[2]].committed_at
        if committed_at is None:
            raise KeyError(found[2])
        return f'"until": "{format_time(committed_at - (found[1] == "before"))}"'

    return dataclasses.replace(step, body=json.loads(_CUT.sub(cut, json.dumps(step.body))))


def _execute_combined(session: Session, step: Request) -> None:
    """The model takes the parts as plain requests: first the repeats, and then the new ones in the order of their commit times."""
    ledger = session.world.ledgers.get(step.parts[0])
    stored = ledger.transactions if ledger else {}
    bodies = (step.body or {})["parts"]
    new = [body for body in bodies if body.get("id") not in stored]
    if ledger is None or not _are_independent(new):
        return  # The history is being shrunk, and a repeat has lost its first request.
    await_expiries(session)

    def position(part: tuple[Json, Response]) -> tuple[bool, int]:
        committed_at = part[1].body.get("committed_at")
        return part[0] in new, parse_time(committed_at) if committed_at else 0

    for body, response in sorted(zip(bodies, session.send_combined(step.path, bodies)), key=position):
        _record(session, Request("POST", step.path, body, None if "id" in body else step.label), response)
    await_scheduled_transfers(session)


def _are_independent(bodies: list[Json]) -> bool:
    """No two have the same id or a common account."""
    names = [name for body in bodies for name in {("id", body.get("id")), *(("account", account) for account in _ACCOUNT.findall(json.dumps(body)))}]
    return len(names) == len(set(names))


def _record(session: Session, request: Request, response: Response) -> None:
    session.sent.append(request)
    _compare(session, request, response)
    if request.label and response.status == 201:
        session.generated_ids[request.label] = response.body["id"]
    if "secret" in response.body:
        session.webhook_secrets[request.parts[0], response.body["id"]] = response.body["secret"]


def _resolves_expiring_hold(session: Session, request: Request) -> bool:
    """Only such a request may race with an expiry: its outcome depends on nothing but its own hold."""
    if request.route not in ("POST /*/transfers/*/post", "POST /*/transfers/*/void") or request.parts[0] not in session.world.ledgers:
        return False
    hold = session.world.ledgers[request.parts[0]].transfer(request.parts[2])
    # The response to an advice does not show whether the expiry came first. The simulator's scene `advices` has that race.
    is_plain = (request.body or {}).keys().isdisjoint(("over_capture", "advice"))
    return hold is not None and not hold.as_one and not hold.payment and is_plain and background.expires_soon(hold)


def _send(session: Session, request: Request) -> Response:
    response = session.send(request.method, request.path, request.body)
    if response.status == 202 and request.route == "POST /*/periods":  # The report is made asynchronously.
        path = f"{request.path}/{response.body['through']}"
        closed = session.wait(lambda: session.read("period", path), _is_closed)
        return dataclasses.replace(closed, status=201)
    if request.route == "PUT /*/status" and response.body.get("status") == "suspending":  # A write of another history is in flight.
        return session.wait(lambda: session.read("status", request.path), lambda status: status.body["status"] != "suspending",
                            _CONFIRMATION_SECONDS)
    return response


def _is_closed(period: Response) -> bool:
    return bool(period.body["status"] == "closed")


def _commit_times(session: Session, request: Request, response: Response) -> dict[str, int]:
    """The results of a batch have no times."""
    if request.parts[2:] != ["batch"]:
        return {}
    member = "created_at" if request.parts[1] == "accounts" else "committed_at"
    collection = request.path.removesuffix("batch").replace("/holds/", "/transactions/")
    new = [item["id"] for item in response.body.get("data", [])
           if item["status"] in ("opened", "posted", "pending", "planned") and not item.get("replayed")]
    return {name: parse_time(session.get("item of a batch", collection + name)[member]) for name in new}


def _stored(session: Session, request: Request, response: Response) -> Json:
    """The rounding of a scaled transaction is the server's choice, and a problem document does not show it."""
    body = request.body or {}
    if request.parts[1:2] != ["transactions"] or len(request.parts) != 4 or "id" not in body:
        return {}
    if response.body.get("recorded") and not request.dry_run:
        return session.get("declined transaction", f"/{request.parts[0]}/transactions/{body['id']}")
    return response.body if response.status < 300 else {}


def _stored_items(session: Session, request: Request, response: Response) -> dict[str, Json]:
    items = response.body.get("data", []) if request.route == "POST /*/holds/batch" else []
    return {item["id"]: session.get("item of a batch", f"/{request.parts[0]}/transactions/{item['id']}")
            for item in items if item["status"] != "invalid" and not item.get("replayed")}


def _compare(session: Session, request: Request, response: Response) -> None:
    seen = Observed(response.sent_at, response.received_at, response.status, response.code, response.body, _commit_times(session, request, response),
                    _stored(session, request, response), _stored_items(session, request, response))
    expected = routes.apply(session.world, request, seen)
    what = request.route + " (dry run)" * request.dry_run
    if expected.verdict != response.verdict:
        session.report(f"{what}: expected {expected.verdict}, got {response.verdict}", f"{request}: {response.text[:600]}")
        if request.dry_run or {expected.status, response.status} <= {400, 404, 410}:
            return  # Neither side has changed.
        raise Diverged
    if expected.first_rule:
        session.report(f"order of checks: {response.code} before {expected.first_rule}", f"{request}: {response.text[:600]}")
    before = len(session.differences)
    session.compare(f"{what} {expected.verdict}", str(request), expected.body, response.body)
    if len(session.differences) > before and response.status < 400 and not request.dry_run:
        raise Diverged
    if expected.replayed not in (None, response.replayed):
        session.report(f"{what} {expected.verdict}: Idempotent-Replayed", f"{request}: expected {expected.replayed}")
