"""What the webhook receiver got."""
import base64
import functools
import hmac
import json

from harness.receiver import Delivery
from harness.session import Session
from protocol import Json
from reference.events import TYPES, Selection
from reference.state import Ledger
from views.events import await_events


def check_webhooks(session: Session, ledger: Ledger) -> None:
    for name, webhook in ledger.webhooks.items():
        fields, context = webhook.fields, f"webhook {name} of {ledger.id}"
        if webhook.has_ended:  # What it had not delivered yet is lost.
            session.check("webhook after a deletion", f"/{ledger.id}/webhooks/{name}", {"status": "ended"})
            continue
        for source in fields.get("ledgers", [ledger.id]):
            selection = Selection(source, tuple(fields.get("types", TYPES)), fields.get("account"), fields.get("cross_ledger", True), webhook.step)
            found = await_events(session, "delivery", context, selection, functools.partial(_first_arrivals, session, ledger, name, source))
            _check_order(session, context, session.world.ledgers[source], found)
        for delivery, _ in _messages(session, ledger, name):
            if not _is_signed(delivery, session.webhook_secrets[ledger.id, name]):
                session.report("signature", f"{context}: {delivery.headers}")


def _messages(session: Session, ledger: Ledger, name: str) -> list[tuple[Delivery, Json]]:
    run = session.client.run
    messages = [(delivery, json.loads(delivery.body.decode().replace(run, "{run}"))) for delivery in session.deployment.receiver.deliveries(run)]
    return [(delivery, message) for delivery, message in messages if (message["ledger"], message["webhook"]) == (ledger.id, name)]


def _first_arrivals(session: Session, ledger: Ledger, name: str, source: str) -> list[Json]:
    events = [event for _, message in _messages(session, ledger, name) for event in message["data"]]
    return list({event["id"]: event for event in events if event.pop("ledger", ledger.id) == source}.values())


def _check_order(session: Session, context: str, ledger: Ledger, found: list[Json]) -> None:
    """The committed transactions of each account arrive in the order of their commit times."""
    latest: dict[str, str] = {}
    for event in found:
        if "transaction" not in event or event["type"] == "refused":
            continue
        for account in {transfer[f"{side}_account"] for transfer in event["transaction"]["transfers"] for side in ("debit", "credit")
                        if transfer[f"{side}_ledger"] in (None, ledger.id)}:
            if event["at"] < latest.get(account, ""):
                session.report("order", f"{context}: {event['transaction']['id']} arrived after a later event of {account}")
            latest[account] = event["at"]


def _is_signed(delivery: Delivery, secret: str) -> bool:
    signed = f"{delivery.headers['webhook-id']}.{delivery.headers['webhook-timestamp']}.".encode() + delivery.body
    signature = hmac.digest(base64.b64decode(secret.removeprefix("whsec_")), signed, "sha256")
    return "v1," + base64.b64encode(signature).decode() in delivery.headers["webhook-signature"].split()
