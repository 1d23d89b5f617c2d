"""New transfers, transactions and batches, and the cancellation of ids."""
import itertools

from patterns import one_of
from protocol import Json, Request
from reference import booking, documents, personal
from reference.bodies import normal_form
from reference.outcome import Expected, Observed, problem
from reference.rules import Trial
from reference.state import Decline, Ledger, Transaction, Transfer, World
from reference.writes import Write, choose_decline, is_same, note_keys


def new_transfer(ledger: Ledger, fields: Json) -> Transfer:
    kind = "plan" if "execute_on" in fields else "hold" if "pending" in fields else "move"
    return Transfer(ledger.id, kind, (fields.get("debit_ledger", ledger.id), fields["debit_account"]),
                    (fields.get("credit_ledger", ledger.id), fields["credit_account"]), fields["amount"], fields, as_one="as_one" in fields)


def legs_of(body: Json, ledger: str) -> list[Json]:
    """In normal form, with what they inherit from their transaction."""
    if "transfers" not in body:
        return [normal_form(body, ledger)]
    shared = normal_form({name: value for name, value in body.items() if name != "transfers"}, ledger)
    legs = []
    for given in body["transfers"]:
        own = normal_form(given, ledger)
        leg = {name: value for name, value in shared.items()
               if not (name.startswith("effective_") and own.keys() & {"effective_at", "effective_date"})} | own
        if "customer" in shared:
            leg["customer"] = next((role for role, names in shared["customer"].items() if leg["name"] in names), "none")
        if "pending" not in leg or given.get("timeout_seconds") == 0:
            leg.pop("timeout_seconds", None)
        legs.append(leg | ({"as_one": True} if "pending" in shared and len(body["transfers"]) > 1 else {}))
    return legs


def post(world: World, ledger: Ledger, request: Request, seen: Observed) -> Expected:
    """A single transfer is a transaction with one leg."""
    body = request.body or {}
    legs = legs_of(body, ledger.id)
    for leg in () if request.dry_run else legs:
        personal.note_key(ledger, leg, "unknown")

    def build() -> Transaction | Expected:
        if any(personal.names_erased_subject(ledger, leg) for leg in legs):
            return problem(410, "subject_forgotten")
        return Transaction(ledger.id, body.get("id"), legs, [new_transfer(ledger, leg) for leg in legs])

    return Write(world, ledger, request, seen).run(legs, build)


def post_batch(world: World, ledger: Ledger, request: Request, seen: Observed) -> Expected:
    """Every item must have an id of its own."""
    items = {item["id"]: normal_form(item, ledger.id) for item in (request.body or {})["transfers"]}
    for fields in items.values():
        personal.note_key(ledger, fields, "unknown")
    new = {name: fields for name, fields in items.items() if name not in ledger.transactions}
    if any(personal.names_erased_subject(ledger, fields) for fields in new.values()):
        return problem(410, "subject_forgotten")
    results = {result.get("id"): result for result in seen.body.get("data", [])}
    for transaction, broken in _serial_order(world, ledger, new, results, seen):
        result = results.get(transaction.id, {})
        if broken:
            booking.store_decline(world, transaction, choose_decline(broken, result.get("code"), result.get("refusal_figures", {})))
        else:
            booking.commit(world, transaction, seen.commit_times.get(transaction.id or ""))
        note_keys(ledger, transaction)
    booking.loosen_concurrent_notices(world)
    return Expected(200, {"data": [_batch_result(ledger, name, fields, replayed=name not in new) for name, fields in items.items()]}, None)


def _serial_order(world: World, ledger: Ledger, items: dict[str, Json], results: dict[str, Json],
                  seen: Observed) -> list[tuple[Transaction, list[Decline]]]:
    """Items take effect in any order. Returns an order that agrees with the results and the commit times, else the order of the request."""
    first = None
    for order in itertools.permutations(items):
        trial = Trial(world, seen.sent_at, seen.received_at)
        outcomes = []
        agrees = True
        for name in order:
            result = results.get(name, {})
            transaction = Transaction(ledger.id, name, [items[name]], [new_transfer(ledger, items[name])], sent_at=seen.sent_at)
            broken = trial.run(transaction.transfers, result)
            outcomes.append((transaction, broken))
            if broken:
                broken[:] = [Decline(rule.code) for rule in broken]  # The details depend on what was in doubt at that time.
                agrees &= result.get("code") in [rule.code for rule in broken]
            else:
                amount = str(transaction.transfers[0].amount)
                agrees &= result.get("status") != "refused" and result.get("amount", amount) == amount
        times = [seen.commit_times[name] for name in order if name in seen.commit_times]
        if agrees and times == sorted(times):
            return outcomes
        first = first or outcomes
    return first or []


def _batch_result(ledger: Ledger, name: str, fields: Json, replayed: bool) -> Json:
    stored = ledger.transactions[name]
    if not is_same(ledger, stored, [fields]):
        return {"id": name, "status": "refused", "code": "idempotency_conflict"}
    result: Json = {"id": name, "replayed": True if replayed else one_of(None, False)}
    if stored.decline:
        return result | {"status": "refused", "code": stored.decline.code}
    transfer = stored.transfers[0]
    return result | {"status": booking.FIRST_STATUS.get(transfer.kind, "posted"), "amount": str(transfer.amount) if "amount_mode" in fields else None}


def cancel(world: World, ledger: Ledger, request: Request, seen: Observed) -> Expected:
    name = request.parts[2]
    if name not in ledger.transactions:
        booking.store(world, Transaction(ledger.id, name, "cancelled", []))
    stored = ledger.transactions[name]
    if request.parts[1] == "transfers" and stored.transfers:
        return Expected(200, documents.transfer_now(world, stored.transfers[0], ledger.id), None)
    return Expected(200, documents.transaction_now(world, stored), None)
