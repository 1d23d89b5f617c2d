"""The events of a ledger, as its feed and its webhooks deliver them."""
import dataclasses
from collections.abc import Iterator

from patterns import ANYTHING, Matcher, amount_between, one_of
from protocol import Json, format_time, parse_time
from reference import documents
from reference.background import SHORT_TIMEOUT_SECONDS, transfer_notice
from reference.state import AccountKey, Notice, Transaction, Transfer, World, type_of

TYPES = ("payment", "hold", "hold_released", "refund", "plan", "plan_voided", "refused", "balance_low", "hold_expiring", "plan_lapsed",
         "period_closed", "hold_adjusted", "refund_reversed")
OLD_TYPES = TYPES[:-2]
_UNTYPED = (*TYPES[:4], "hold_adjusted")
_EVENT_TYPES = {"refund_reversal": "refund_reversed", "capture": "payment", "adjustment": "hold_adjusted", "expiry": "hold_released",
                "void": "hold_released", "scheduled": "plan", "scheduled_void": "plan_voided"}


@dataclasses.dataclass(frozen=True)
class Selection:
    ledger: str
    types: tuple[str, ...] | None = None  # None selects the untyped feed.
    account: str | None = None
    cross_ledger: bool = True
    after_step: int = 0

    def selects(self, event_type: str) -> bool:
        types = self.types or _UNTYPED
        return event_type in types or (event_type == "refund_reversed" and "refund" in types)

    def concerns(self, accounts: tuple[AccountKey, ...]) -> bool:
        return self.account is None or (self.ledger, self.account) in accounts


@dataclasses.dataclass
class Event:
    pattern: Json
    description: str
    certain: bool = True


def _event_type(legs: list[Transfer]) -> str:
    return "refused" if legs[0].status == "refused" else _EVENT_TYPES.get(type_of(legs), type_of(legs))


def events(world: World, selection: Selection) -> list[Event]:
    found = [event for transaction in world.journal if (event := _transaction_event(world, transaction, selection))]
    for notice in (*world.notices, *_expiry_notices(world, selection.after_step)):
        if notice.type not in (selection.types or ()) or not selection.concerns(notice.accounts):
            continue
        if notice.step > selection.after_step:
            found += _notice_events(notice, selection)
        elif notice.type == "balance_low":
            found += _notice_events(_if_recorded_late(world, notice, selection), selection)
    return found


def _if_recorded_late(world: World, notice: Notice, selection: Selection) -> Notice:
    """A shard can post a transaction after its response. A webhook that is created in between gets the notice, which has that later time."""
    start = max((transfer.transaction.committed_at or 0 for transfer in world.transfers()
                 if selection.ledger in transfer.ledgers and transfer.transaction.step <= selection.after_step), default=0)
    later = Matcher(f"after {format_time(start)}", lambda at: parse_time(at) > start)
    return dataclasses.replace(notice, pattern=notice.pattern | {"at": later}, certain=False)


def _transaction_event(world: World, transaction: Transaction, selection: Selection) -> Event | None:
    own = transaction.ledger == selection.ledger
    is_new = transaction.step > selection.after_step
    # A decline is recorded after its response, so a webhook that is created in between gets it.
    if not (is_new or transaction.decline) or not (own or selection.cross_ledger):
        return None
    if transaction.decline and not (own and transaction.keeps_details):
        return None
    shown = [transfer for transfer in transaction.transfers if selection.ledger in transfer.ledgers]
    # A leg that a capture or an adjustment voids does not count as a void.
    of_type = [transfer for transfer in shown if selection.selects(_event_type(shown if transfer.kind == "void" else [transfer]))]
    of_account = [transfer for transfer in shown if selection.concerns((transfer.debit, transfer.credit))]
    if not of_type or not of_account:
        return None
    asked = [transfer for transfer in of_type if transfer in of_account]  # The contract does not say whether one leg must meet both filters.
    legs = [documents.transfer_as_booked(world, transfer, selection.ledger) for transfer in shown]
    document = documents.transaction_document(transaction, legs)
    at = format_time(transaction.committed_at) or ANYTHING
    if shown[0].kind == "expire":
        for part in (document, *legs):
            part["committed_at"] = ANYTHING
    if len(shown) < len(transaction.transfers):
        document["status"] = ANYTHING
    event_type = one_of(_event_type(of_type), _event_type(asked if asked and not shown[0].follows else of_type))
    head = {"type": event_type, "at": at} if selection.types else {"type": "transaction.committed", "committed_at": at}
    description = f"decline {transaction.decline.code}" if transaction.decline else of_type[0].kind if own else "transaction of another ledger"
    return Event(head | {"transaction": document}, description, certain=is_new and bool(asked))


def _notice_events(notice: Notice, selection: Selection) -> Iterator[Event]:
    pattern = notice.pattern | {"type": notice.type}
    foreign = notice.owner not in (None, notice.ledger)
    if notice.ledger == selection.ledger:
        yield Event(pattern | {"account_ledger": None}, notice.type + " from another ledger" * foreign,
                    notice.certain and (selection.cross_ledger or not foreign))
    elif notice.owner == selection.ledger:
        yield Event(pattern | {"account_ledger": notice.ledger}, notice.type, certain=False)


def _expiry_notices(world: World, after_step: int) -> Iterator[Notice]:
    """A notice that is due within seconds must come if the hold stays open, and may come if it does not."""
    for hold in world.transfers():
        fields = hold.fields
        if hold.status != "refused" and "notice_seconds" in fields and fields["timeout_seconds"] - fields["notice_seconds"] <= SHORT_TIMEOUT_SECONDS:
            pattern = transfer_notice(world, hold) | {"expires_at": documents.expires_at(hold), "amount": amount_between(hold.remaining, hold.amount)}
            certain = hold.status == "pending" and hold.transaction.step > after_step  # A webhook may have been created in between.
            yield Notice("hold_expiring", hold.ledger, after_step + 1, (hold.debit, hold.credit), pattern, certain)
