"""The client of PaxLedger.

    ledger = paxledger.Client.from_env(strict=True).ledger("main")
    ledger.post_transfer(id="order-1", debit_account="alice", credit_account="shop", amount=1050)

A call returns its result, or raises `DeclinedError`, `RejectedError`, `OutcomeUnknownError` or `NotDoneError`.
"""
from . import models, params
from ._client import AsyncClient, AsyncLedger, Client, Ledger
from ._codec import NOT_GIVEN, NotGiven, ResponseInfo
from ._errors import ApiError, DeclinedError, JobError, NotDoneError, OutcomeUnknownError, PaxLedgerError, RejectedError, WebhookError
from ._json import ExactFloat
from ._request import FullAmountWarning, RequestOptions, new_id
from ._routes import VERSION as __version__
from ._webhooks import verify_webhook

__all__ = ["NOT_GIVEN", "ApiError", "AsyncClient", "AsyncLedger", "Client", "DeclinedError", "Ledger", "NotDoneError", "NotGiven",
           "OutcomeUnknownError", "PaxLedgerError", "RejectedError", "RequestOptions", "ResponseInfo", "WebhookError", "models", "new_id", "params",
           "verify_webhook", "ExactFloat", "FullAmountWarning", "JobError", "__version__"]
