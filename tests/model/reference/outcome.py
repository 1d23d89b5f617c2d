"""What the model learns from a response, and what it predicts about it."""
import dataclasses

from protocol import Json


@dataclasses.dataclass(frozen=True)
class Observed:
    """The model takes from here only what the server may choose: times, generated ids, and outcomes that the rules leave open."""

    sent_at: int
    received_at: int
    status: int
    code: str | None
    body: Json
    commit_times: dict[str, int] = dataclasses.field(default_factory=dict)  # Of the items of a batch, by id.
    stored: Json = dataclasses.field(default_factory=dict)  # The transaction under the request's id, if the server computed its transfers.
    stored_items: dict[str, Json] = dataclasses.field(default_factory=dict)  # Likewise for the items of a batch of holds.


@dataclasses.dataclass
class Expected:
    status: int
    body: Json = dataclasses.field(default_factory=dict)  # A pattern.
    replayed: bool | None = False  # The header Idempotent-Replayed; None where the contract does not say.
    first_rule: str | None = None  # Set if the server named a rule that the request breaks, but not the first one.

    @property
    def verdict(self) -> str:
        return f"{self.status} {self.body['code']}" if self.status >= 400 else str(self.status)


def problem(status: int, code: str, **members: object) -> Expected:
    return Expected(status, {"code": code, "retryable": False, "recorded": None, **members})
