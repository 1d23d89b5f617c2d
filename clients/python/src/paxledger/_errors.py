"""The ways in which a call can fail. docs/guides/clients.md says what to do after each."""
from .models import Problem


class PaxLedgerError(Exception):
    id: str | None = None
    """The id under which the request was sent, if it has one."""


class ApiError(PaxLedgerError):
    """The server responded with an error, and this call changed nothing."""

    def __init__(self, status: int, problem: Problem | None, id: str | None, request_id: str | None, recorded: bool) -> None:
        super().__init__(status, problem, id, request_id, recorded)
        self.status = status
        self.problem = problem
        """None if something else responded, such as a proxy."""
        self.code = problem.code if problem else None
        self.id = id
        self.request_id = request_id
        self.recorded = recorded
        """The ledger stores this outcome under the id. Only then does it also settle an earlier call with that id."""

    def __str__(self) -> str:
        # Without its id, a repeated call would ask for a second approval.
        hint = f" (repeat it with the id {self.id})" if self.code == "approval_needed" and self.id else ""
        return f"{self.status} {self.problem.code}: {self.problem.detail}{hint}" if self.problem else f"HTTP {self.status}"


class DeclinedError(ApiError):
    """A rule of the ledger does not allow it (422), for example because of `insufficient_funds`. A new payment needs a new id."""


class RejectedError(ApiError):
    """Any other error response, such as an invalid field, a missing permission or a missing account."""


class OutcomeUnknownError(PaxLedgerError):
    """It may have been booked. Send the same request under `id` again, with `RequestOptions(unsure=True)`. Never use a new id."""

    def __init__(self, id: str | None, reason: str) -> None:
        super().__init__(id, reason)
        self.id = id
        self.reason = reason

    def __str__(self) -> str:
        return f"the outcome{f' of {self.id}' if self.id else ''} is unknown: {self.reason}"


class NotDoneError(PaxLedgerError):
    """This call changed nothing, because no endpoint processed it. That says nothing about an earlier call with the same id."""

    def __init__(self, id: str | None, reason: str) -> None:
        super().__init__(id, reason)
        self.id = id
        self.reason = reason

    def __str__(self) -> str:
        return f"nothing was done: {self.reason}"


class JobError(PaxLedgerError):
    """A job has failed, or has not ended in time. `status` says which."""

    def __init__(self, id: str | None, status: str, reason: str) -> None:
        super().__init__(id, status, reason)
        self.id, self.status, self.reason = id, status, reason

    def __str__(self) -> str:
        return f"the job {self.id} has the status {self.status}: {self.reason}"


class WebhookError(PaxLedgerError):
    """The message is not known to come from the cluster. Respond with 400, and do nothing else."""
