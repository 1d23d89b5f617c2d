"""Checks webhook messages (Standard Webhooks 1.0)."""
import base64
import hmac
import re
import time
from collections.abc import Mapping

from ._codec import decoder
from ._errors import WebhookError
from ._json import loads
from .models import WebhookMessage


def _header(headers: Mapping[str, str], name: str) -> str:
    value = next((value for key, value in headers.items() if key.lower() == name), "")
    if not value:
        raise WebhookError(f"the header {name} is missing")
    return value


def verify_webhook(secret: str, headers: Mapping[str, str], body: bytes, *, tolerance: float = 300) -> WebhookMessage:
    """Checks a message's signature and its age in seconds, and only then parses it. `body` is the bytes as they arrived.

    A message may arrive twice, and an event in two messages, so remember the ids of events.
    """
    if isinstance(body, str):
        raise TypeError("body must be the bytes as they arrived, not decoded text")
    secret = secret.strip()
    # With an empty key, as from a variable that is not set, anybody could sign.
    if not re.fullmatch(r"whsec_[A-Za-z0-9+/]{32,}={0,2}", secret):
        raise ValueError("the webhook secret must be whsec_ followed by base64")
    message_id, timestamp = _header(headers, "webhook-id"), _header(headers, "webhook-timestamp")
    if not re.fullmatch(r"[0-9]{1,12}", timestamp) or not abs(time.time() - int(timestamp)) <= tolerance:
        raise WebhookError("the webhook timestamp is invalid, too old or in the future")
    key = base64.b64decode(secret.removeprefix("whsec_") + "==")
    wanted = b"v1," + base64.b64encode(hmac.digest(key, f"{message_id}.{timestamp}.".encode(errors="replace") + body, "sha256"))
    if not any(hmac.compare_digest(one.encode(errors="replace"), wanted) for one in _header(headers, "webhook-signature").split(" ")):
        raise WebhookError("no signature matches the secret")
    message: WebhookMessage = decoder(WebhookMessage)(loads(body))
    return message
