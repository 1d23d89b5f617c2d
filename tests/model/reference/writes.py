"""What all writes of transfers share: the lookup of the id, the decision, and the response."""
import dataclasses
from collections.abc import Callable

from patterns import ANYTHING, SinceLevel7
from protocol import Json, Request, parse_time
from reference import booking, documents, personal
from reference.outcome import Expected, Observed, problem
from reference.rules import ORDER, Trial
from reference.state import Decline, Ledger, Transaction, World

CONFLICTS = ("already_resolved", "already_reversed", "held_as_one")  # Declines whose status is 409.


@dataclasses.dataclass
class Write:
    world: World
    ledger: Ledger
    request: Request
    seen: Observed

    @property
    def id(self) -> str | None:
        return (self.request.body or {}).get("id")

    def run(self, content: object, build: Callable[[], Transaction | Expected]) -> Expected:
        """`build` returns the transaction, perhaps with its decline, or the response if there is none. It is not called if the id is in use."""
        if stored := self.ledger.transactions.get(self.id or ""):
            return self.respond(stored, replayed=True) if is_same(self.ledger, stored, content) else problem(409, "idempotency_conflict")
        transaction = build()
        if isinstance(transaction, Expected):
            return transaction
        transaction.content, transaction.sent_at = content, self.seen.sent_at
        trial = Trial(self.world, self.seen.sent_at, self.seen.received_at)
        broken = [transaction.decline] if transaction.decline else trial.run(transaction.transfers, self.seen.body)
        if broken:
            return self._decline(transaction, broken)
        transaction.id = self.id or self.seen.body.get("id")
        if not self.request.dry_run:
            committed_at = self.seen.body.get("committed_at")
            booking.commit(self.world, transaction, parse_time(committed_at) if committed_at else None)
            note_keys(self.ledger, transaction)
        return self.respond(transaction, replayed=False)

    def _decline(self, transaction: Transaction, broken: list[Decline]) -> Expected:
        named = self.seen.stored.get("refused_transfer") or (self.seen.body.get("errors") or [{}])[0].get("transfer_id", "")
        if not broken[0].certain and (transaction.is_derived or transaction.transfers[0].as_one):
            # A problem document names the transfer that was to be captured or refunded, and a stored decline names its own.
            legs = [n for n, transfer in enumerate(transaction.transfers) if transfer.follows and transfer.follows.id == named]
            leg = legs[0] if legs else int(named.partition("~")[2] or 0)
            broken = [rule for rule in broken if rule.leg == leg and rule.code == self.seen.code] or broken
        decline = choose_decline(broken, self.seen.code, self.seen.body)
        booking.mark_declined(self.world, transaction, decline)
        if not self.request.dry_run:
            booking.store(self.world, transaction)
            note_keys(self.ledger, transaction)
        expected = self.respond(transaction, replayed=False)
        # The model cannot predict these exactly, but every later response must repeat them.
        decline.details = decline.details | {name: self.seen.body[name] for name in ("refused_at", "left") if name in self.seen.body}
        # What exceeds the rest of a payment may be declined at once (docs/internals/orders.md, rule 16), and so may a repeat without an id.
        may_come_first = "refundable" in decline.details or ORDER.index(decline.code) >= ORDER.index("held_as_one")
        may_come_first = may_come_first or (self.id is None and decline.code in CONFLICTS) or not decline.certain
        if decline.code != broken[0].code and not may_come_first:
            expected.first_rule = broken[0].code
        return expected

    def respond(self, transaction: Transaction, replayed: bool) -> Expected:
        dry_run = self.request.dry_run
        if transaction.decline:
            code = transaction.decline.code
            recorded = (ANYTHING if replayed else None) if dry_run else SinceLevel7(True)
            if self.id is None and transaction.transfers[0].follows and code not in (*CONFLICTS, "not_pending", "not_posted", "pending_expired"):
                recorded = None  # An earlier attempt had another id, and may still be booked.
            body = documents.decline_details(transaction) | {"code": code, "retryable": False, "recorded": recorded}
            if self.request.route == "POST /*/transactions" and len(transaction.transfers) > 1 and not transaction.is_derived:
                body["errors"] = [{"pointer": f"/transfers/{transaction.decline.leg}", "code": code}]
            return Expected(409 if code in CONFLICTS else 422, body, replayed)
        shown = [documents.transfer_as_booked(self.world, transfer, self.ledger.id) for transfer in transaction.transfers]
        document = documents.transaction_document(transaction, shown) if self.request.parts[1] == "transactions" else shown[0]
        first = transaction.transfers[0]
        if self.request.parts[1] == "transfers" and first.is_partial_refund and first.follows and not dry_run:
            document |= documents.refund_sums(first.follows)
        return Expected(200 if replayed or dry_run else 201, document | {"dry_run": dry_run or None}, replayed)


def is_same(ledger: Ledger, stored: Transaction, content: object) -> bool:
    return bool(personal.without_erased_text(ledger, stored.content) == personal.without_erased_text(ledger, content))


def choose_decline(broken: list[Decline], seen_code: str | None, seen_details: Json) -> Decline:
    """The broken rule that the server named, else the first. The contract does not order two breaches that have the same code."""
    candidates = [rule for rule in broken if rule.code == seen_code] or broken[:1]
    names = ("account", "account_ledger", "rule", "closed_through")
    return next((rule for rule in candidates if all(rule.details.get(name) == seen_details.get(name) for name in names)), candidates[0])


def note_keys(ledger: Ledger, transaction: Transaction) -> None:
    for transfer in transaction.transfers:
        personal.note_key(ledger, transfer.fields, "active")
