"""Carries payments from a ledger in one cluster to a ledger in another. See docs/guides/two-clusters.md.

The courier stores nothing, so you can kill it at any time, and run several at once. That is safe for three reasons:

- The open holds of the transit account are the list of unfinished payments. A hold therefore ends last.
- A delivery always has the payment's id. The destination keeps the first outcome of an id, so all couriers get the same one.
- A hold ends only once, and a payment is refunded in full only once, whatever ids the requests have.

Exit codes: 0 success; 1 a payment is unfinished, or the clusters differ; 2 wrong usage; 3 `pay` was declined or returned.
"""
import argparse
import collections
import contextlib
import dataclasses
import itertools
import json
import pathlib
import re
import sys
from collections.abc import Iterator
from typing import Any

import paxledger
from paxledger.models import StatementLine, Transfer

TRANSIT_LEDGER = "transit"  # a separate ledger, so that the keys of other applications cannot end a hold or refund a payment
NEVER_BOOKED = ("refused", "cancelled")  # both are final


class NeedsOperator(Exception):
    """Somebody else has changed a payment, so the courier cannot finish it."""


@dataclasses.dataclass
class Amounts:
    """What one payment has moved, less its refunds."""

    charged: int = 0
    held: int = 0
    captured: int = 0
    delivered: int = 0

    def agree(self) -> bool:
        if self.held == 0:
            return self.charged == self.captured == self.delivered
        return self.captured == 0 and (self.charged, self.delivered) in ((self.held, 0), (self.held, self.held), (0, 0))


@contextlib.contextmanager
def ignoring(code: str) -> Iterator[None]:
    try:
        yield
    except paxledger.ApiError as error:
        if error.code != code:
            raise


def status_of(ledger: paxledger.Ledger, transfer_id: str) -> str | None:
    with ignoring("transfer_not_found"):
        return ledger.read_transfer(transfer_id).status
    return None


def payment_of(line: StatementLine) -> str:
    return (line.original.reference if line.original else line.reference) or line.transaction_id


class Courier:
    """Serves one route: one asset, from one ledger to another. A payment's full id is `ROUTE:ID` in both clusters."""

    def __init__(self, route: dict[str, Any], source: paxledger.Client, destination: paxledger.Client) -> None:
        self.name: str = route["name"]
        self.asset: str = route["asset"]
        self.source_client = source
        self.transit = source.ledger(TRANSIT_LEDGER)
        self.source = source.ledger(route["source"]["ledger"])
        self.destination = destination.ledger(route["destination"]["ledger"])
        self.due_to, self.due_from = f"{self.name}:due-to", f"{self.name}:due-from"

    def set_up(self) -> None:
        self.source_client.create_ledger(id=TRANSIT_LEDGER)
        self.transit.open_account(id=self.name, asset=self.asset)
        self.source.open_account(id=self.due_to, asset=self.asset)
        self.destination.open_account(id=self.due_from, asset=self.asset, normal_side="debit")

    def charge(self, payment_id: str, payer: str, payee: str, amount: int) -> None:
        """Takes the money from the payer now. A hold on the payer's account could not be captured after a freeze."""
        self.transit.post_transaction(id=payment_id, reference=payment_id, options=paxledger.RequestOptions(unsure=True), transfers=[
            {"debit_ledger": self.source.name, "debit_account": payer, "credit_account": self.name, "amount": amount, "asset": self.asset},
            {"debit_account": self.name, "credit_ledger": self.source.name, "credit_account": self.due_to, "amount": amount, "asset": self.asset,
             "pending": True, "metadata": {"payer": payer, "payee": payee}}])

    def deliver(self, hold: Transfer) -> bool:
        """True if the payee was paid, and False if that can never happen. Raises an error in every other case."""
        if not hold.amount or not hold.metadata or "payee" not in hold.metadata:
            raise NeedsOperator(f"the hold {hold.id} was not created by a courier")
        try:
            self.destination.post_transfer(id=hold.transaction_id, reference=hold.transaction_id, debit_account=self.due_from, asset=hold.asset,
                                           credit_account=hold.metadata["payee"], amount=hold.amount, metadata=hold.metadata)
        except paxledger.ApiError:
            # An error such as a 403 says nothing about another courier's attempt. Only the stored outcome does.
            if status_of(self.destination, hold.transaction_id) in NEVER_BOOKED:
                return False
            raise
        return True

    def refund(self, charge: Transfer) -> None:
        """A decline uses up an id, so the ids are numbered. They are not random, because each new id would start a new approval."""
        with ignoring("already_reversed"):
            self.transit.refund_transfer(charge.id, dry_run=True)  # uses no id while the payer is frozen or closed
            ids = (f"refund.{number}.{charge.transaction_id}" for number in itertools.count(1))
            self.transit.refund_transfer(charge.id, id=next(one for one in ids if status_of(self.transit, one) not in NEVER_BOOKED))
        if not self.transit.read_transfer(charge.id).reversed_by:
            raise NeedsOperator(f"somebody refunded a part of {charge.id}. Refund the rest")

    def read(self, payment_id: str) -> tuple[Transfer, Transfer]:
        """Returns the charge and the hold. The hold is read first: if it was voided, the charge then shows the earlier refund."""
        hold = self.transit.read_transfer(f"{payment_id}~1")
        return self.transit.read_transfer(f"{payment_id}~0"), hold

    def end_hold(self, charge: Transfer, hold: Transfer) -> None:
        if hold.remaining_amount != charge.amount:
            raise NeedsOperator(f"somebody changed the hold {hold.id} to {hold.remaining_amount}. Adjust it to {charge.amount}")
        # Fails in the wrong cluster or ledger, which would decline a payment that another courier delivers to the right one.
        self.destination.read_account(self.due_from)
        if charge.reversed_by or charge.refunded_amount:
            # The payer has money back, so never deliver: a restore of the destination may have lost the decline.
            if self.destination.cancel_transfer(hold.transaction_id).status not in NEVER_BOOKED:
                raise NeedsOperator("the payment was both delivered and refunded")
        elif self.deliver(hold):
            with ignoring("already_resolved"):
                self.transit.capture_hold(hold.id)  # under a new id, so that an earlier decline does not count
            return
        self.refund(charge)
        with ignoring("already_resolved"):
            self.transit.void_hold(hold.id)

    def finish(self, payment_id: str) -> str:
        """Returns "delivered" or "returned". After an error, it is safe to call it again."""
        charge, hold = self.read(payment_id)
        if hold.status == "pending":
            self.end_hold(charge, hold)
            charge, hold = self.read(payment_id)
        if hold.posted_amount == charge.amount and not (charge.reversed_by or charge.refunded_amount):
            return "delivered"
        if hold.status in ("voided", "expired") and charge.reversed_by:
            return "returned"
        raise NeedsOperator(f"somebody else changed the payment, and its hold is {hold.status}. Run reconcile")

    def open_holds(self) -> dict[str, int]:
        return {hold.id.partition("~")[0]: hold.remaining_amount for hold in self.transit.iter_holds(self.name)}

    def differences(self) -> dict[str, Amounts]:
        """Reads the route's whole history. The result is exact only while no courier runs."""
        payments: dict[str, Amounts] = collections.defaultdict(Amounts)
        for payment_id, amount in self.open_holds().items():
            payments[payment_id].held = amount
        for line in self.transit.iter_postings(self.name):
            credit = line.amount if line.side == "credit" else -line.amount
            if line.counterpart == self.due_to:
                payments[payment_of(line)].captured -= credit
            else:
                payments[payment_of(line)].charged += credit
        for line in self.destination.iter_postings(self.due_from):
            if payment_of(line).startswith(f"{self.name}:"):  # other lines settle the debt between the two ledgers
                payments[payment_of(line)].delivered += line.amount if line.side == "debit" else -line.amount
        return {payment_id: amounts for payment_id, amounts in sorted(payments.items()) if not amounts.agree()}

    def repair(self, payment_id: str, amounts: Amounts) -> None:
        """Repeats a request that a restore has lost. It has its original id, so it changes nothing if it was not lost."""
        if amounts.charged == amounts.captured > 0 and amounts.held == amounts.delivered == 0:
            self.deliver(self.read(payment_id)[1])
        elif amounts.delivered > 0 and amounts == Amounts(delivered=amounts.delivered):
            names = self.destination.read_transfer(payment_id).metadata or {}
            if "payer" in names:
                self.charge(payment_id, names["payer"], names["payee"], amounts.delivered)


def report(courier: Courier, payment_id: str) -> str | None:
    """Finishes a payment, and prints its outcome. Returns None if it is unfinished."""
    try:
        outcome = courier.finish(payment_id)
    except (paxledger.PaxLedgerError, NeedsOperator) as error:
        print(payment_id, "unfinished:", error, flush=True)
        return None
    print(payment_id, outcome, flush=True)
    return outcome


def pay(courier: Courier, payment_id: str, payer: str, payee: str, amount: int) -> int:
    try:
        courier.charge(payment_id, payer, payee, amount)
    except paxledger.DeclinedError as decline:
        print(payment_id, "declined:", decline.code)
        return 3
    return {"delivered": 0, "returned": 3, None: 1}[report(courier, payment_id)]


def reconcile(courier: Courier, repair: bool) -> int:
    if repair:
        for payment_id, amounts in courier.differences().items():
            try:
                courier.repair(payment_id, amounts)
            except (paxledger.PaxLedgerError, NeedsOperator) as error:
                print(payment_id, "not repaired:", error)
    differences = courier.differences()
    for payment_id, amounts in differences.items():
        print(payment_id, ", ".join(f"{name} {amount}" for name, amount in dataclasses.asdict(amounts).items()))
    print("differences:", len(differences))
    return 1 if differences else 0


def checked(text: str, pattern: str) -> str:
    if not re.fullmatch(pattern, text):
        raise ValueError(f"{text!r} does not match {pattern}")
    return text


def connect(side: dict[str, Any]) -> paxledger.Client:
    return paxledger.Client(side["endpoints"], ca_file=side["ca_file"], token=pathlib.Path(side["api_key_file"]).read_text().strip(), strict=True)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("route", type=pathlib.Path, help="the JSON file that describes the route")
    commands = parser.add_subparsers(dest="command", required=True)
    commands.add_parser("setup", help="create the transit ledger and the route's accounts")
    payment = commands.add_parser("pay", help="make a payment; if it fails, repeat it with the same arguments")
    for name in ("id", "payer", "payee"):
        payment.add_argument(name)
    payment.add_argument("amount", type=int, help="in minor units")
    commands.add_parser("run", help="try once to finish each unfinished payment")
    commands.add_parser("reconcile", help="compare the clusters; stop all couriers first").add_argument(
        "--repair", action="store_true", help="first repeat the charges and deliveries that a restore has lost")
    options = parser.parse_args()
    try:
        route = json.loads(options.route.read_bytes())
        checked(route["name"], r"[A-Za-z0-9-]{1,32}")
        if options.command == "pay":
            checked(options.id, r"[A-Za-z0-9._:@-]{1,64}")  # leaves room for the prefixes
            checked(options.payer, r"[A-Za-z0-9._:@-]{1,128}")
            checked(options.payee, r"[A-Za-z0-9._:@-]{1,128}")  # the destination would reject it only after the charge
            checked(str(options.amount), r"[1-9][0-9]{0,37}")
        source, destination = connect(route["source"]), connect(route["destination"])
        courier = Courier(route, source, destination)
    except KeyError as error:
        parser.error(f"{options.route} has no field {error}")
    except (OSError, ValueError, TypeError) as error:
        parser.error(str(error))
    try:
        if options.command == "pay":
            return pay(courier, f"{courier.name}:{options.id}", options.payer, options.payee, options.amount)
        if options.command == "run":
            return 0 if all([report(courier, payment_id) for payment_id in courier.open_holds()]) else 1
        if options.command == "reconcile":
            return reconcile(courier, options.repair)
        courier.set_up()
        return 0
    except paxledger.PaxLedgerError as error:
        print(f"{options.command} did not finish: {error}", file=sys.stderr)
        return 1
    finally:
        source.close()
        destination.close()


if __name__ == "__main__":
    sys.exit(main())
