"""Sends some steps of a history as combined requests. It has its own random stream, so the steps themselves stay the same."""
import dataclasses
import random
from collections.abc import Iterable, Iterator

from protocol import COMBINED, Json, Request
from reference.state import Ledger, World

_PAIRS = 4  # of accounts, so that so many new payments can run at once


def is_combining(seed: int) -> bool:
    return seed % 4 == 2


def with_combining(seed: int, world: World, steps: Iterable[Request]) -> Iterator[Request]:
    """A step travels with repeats of earlier steps, because their outcomes do not depend on the order. New payments meet at the end."""
    choices = random.Random(f"combined {seed}")
    earlier: list[Request] = []
    for step in steps:
        ledger = world.ledgers.get(step.parts[0]) if step.route in ("POST /*/transfers", "POST /*/transactions") else None
        if ledger and choices.random() < 0.7:
            repeats = [other.body for other in earlier if other.parts == step.parts and (other.body or {}).get("id") in ledger.transactions]
            parts = choices.sample(repeats, min(len(repeats), choices.randrange(6)))
            parts.insert(choices.randint(0, len(parts)), step.body)
            yield dataclasses.replace(step, method=COMBINED, body={"parts": parts})
        else:
            yield step
        if ledger:
            earlier.append(step)
    yield from _concurrent_payments(choices, choices.choice(list(world.ledgers.values())))


def _concurrent_payments(choices: random.Random, ledger: Ledger) -> Iterator[Request]:
    """Each part has its own pair of accounts. A payer may be unable to pay."""
    accounts: list[Json] = []
    for pair in range(_PAIRS):
        limit = {"limit": "debits_must_not_exceed_credits"} if choices.random() < 0.3 else {}
        accounts += [{"id": f"payer{pair}", "asset": "USD/2"} | limit, {"id": f"payee{pair}", "asset": "USD/2"}]
    for account in accounts:
        yield Request("POST", f"/{ledger.id}/accounts", account)
    for collection in ("transfers", "transactions"):
        parts = []
        for pair in choices.sample(range(_PAIRS), choices.randint(2, _PAIRS)):
            legs = [{"debit_account": f"payer{pair}", "credit_account": f"payee{pair}", "amount": str(choices.randint(1, 999))}
                    for _ in range(choices.randint(1, 2))]
            body: Json = legs[0] if collection == "transfers" else {"transfers": legs}
            parts.append({"id": f"combined-{collection}{pair}"} | body | ({"pending": True} if choices.random() < 0.3 else {}))
        yield Request(COMBINED, f"/{ledger.id}/{collection}", {"parts": parts})
