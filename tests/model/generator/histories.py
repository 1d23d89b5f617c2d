"""Mixes the actions into a history."""
import dataclasses
import itertools
import random
from collections.abc import Callable, Iterable, Iterator

from generator import administration, advices, annotations, carts, charts, combinations, follow_ups, milestones, orders, payments, rides, settlements
from generator.chooser import AMOUNT_MAX, Chooser
from protocol import ARCHIVE, CHECK, Json, Request
from reference import statuses
from reference.state import Ledger, World

Action = Callable[[Chooser], Iterator[Request]]

# Views that build an index or read a cache. Checking them within a history shows whether later writes keep those right.
_EARLY_VIEWS = ("statements", "balances", "trial-balance", "lists", "account-search", "accounts")


def _check_view(choose: Chooser) -> Iterator[Request]:
    yield Request(CHECK, choose.pick(_EARLY_VIEWS))


def _check_sums(choose: Chooser) -> Iterator[Request]:
    yield Request(CHECK, choose.pick(("sums", "reports")))


def _repeat(choose: Chooser) -> Iterator[Request]:
    """An earlier request: unchanged, in other words that mean the same, or with another value."""
    step = choose.pick([step for step in choose.steps if step.method == "POST" and not step.dry_run])
    body = step.body or {}
    changes: list[Json] = [{}]
    if step.route == "POST /*/transfers":
        changes += [{"pending": body.get("pending", False), "code": body.get("code")}, {"credit_ledger": body.get("credit_ledger", step.parts[0])},
                    {"reference": "other"}, {"amount": min(int(body["amount"]), 2**53)}, choose.personal() if "id" in body else {}]
    elif step.route.startswith("POST /*/trans") and step.parts[-1] in ("post", "void", "adjust", "reverse"):
        changes += [{"reference": body.get("reference")}, {"code": "other"}]
    elif step.route == "POST /*/accounts":
        changes += [{"normal_side": "credit"}, {"low_balance": "3"}, choose.personal()]
    yield dataclasses.replace(step, body=step.body and body | choose.pick(changes), label=step.label and choose.new_label())


def _while_stopped(choose: Chooser, ledger: Ledger, stop: Iterable[Request], restart: Iterable[Request]) -> Iterator[Request]:
    """Earlier and new requests of all ledgers while one is stopped. The new ones are sent again after the resume."""
    earlier = [step for step in choose.steps if step.parts and step.method != CHECK and not step.label and step.route != "PUT /*/status"
               and (step.parts[0] == ledger.id or step.parts[1:2] in (["transfers"], ["transactions"], ["holds"]))]
    yield from stop
    yield from choose.random.sample(earlier, min(len(earlier), 10))
    new = []
    for action in (payments.transfer, payments.transfer, follow_ups.refund, follow_ups.void):
        for step in action(choose):
            new.append(step)
            yield step
    yield from _check_view(choose)
    yield from restart
    yield from (step for step in new if not step.label)


def _set_status(ledger: Ledger, status: str, **fields: bool) -> Request:
    return Request("PUT", f"/{ledger.id}/status", {"status": status, **fields})


def _suspension(choose: Chooser) -> Iterator[Request]:
    ledger = choose.ledger()
    yield from _while_stopped(choose, ledger, [_set_status(ledger, "suspended")], [_set_status(ledger, "active")])


def _wind_up(choose: Chooser, ledger: Ledger) -> Iterator[Request]:
    """Tries to remove each of the obstacles to a deletion, or leaves it, so that each is sometimes the only one."""
    for status in ("pending", "planned"):
        for transfer in statuses.open_transfers(choose.world, ledger) if choose.chance(0.7) else []:
            if transfer.status == status:
                yield from follow_ups.void(choose, transfer)
    for asset, net in statuses.net_positions(ledger).items() if choose.chance(0.5) else []:
        keys = [account.key for account in choose.world.accounts() if account.asset == asset]
        own, other = choose.pick([key for key in keys if key[0] == ledger.id]), choose.pick([key for key in keys if key[0] != ledger.id])
        leg = payments.between(ledger, *((own, other) if net > 0 else (other, own)), min(abs(net), AMOUNT_MAX))
        yield Request("POST", f"/{ledger.id}/transfers", {"id": choose.new_id(ledger)} | leg)


def _delete(choose: Chooser, ledger: Ledger) -> Iterator[Request]:
    path = f"/{ledger.id}"
    yield Request(CHECK, "webhooks")  # They end with the deletion.
    yield Request("DELETE", path + choose.pick(("", "?force=true")))
    yield _set_status(ledger, "suspended")
    yield Request("DELETE", path + choose.pick(("?dry_run=true", "?force=true&dry_run=true")))
    yield Request(CHECK, "status")
    yield Request("DELETE", path + choose.pick(("", "?force=false")))
    if ledger.status != "deleted":
        yield Request("DELETE", path + "?force=true")
    yield Request(CHECK, "status")
    yield Request("DELETE", path)
    yield from administration.create_ledger_again(choose, ledger)
    yield _set_status(ledger, choose.pick(("active", "suspended")))


def _deletion(choose: Chooser) -> Iterator[Request]:
    """It is always undone, so that the final views and the copies can read the ledger."""
    ledger = choose.ledger()
    yield from _wind_up(choose, ledger)
    undo = [_set_status(ledger, "suspended", undelete=True), Request(CHECK, "status"), _set_status(ledger, "active")]
    yield from _while_stopped(choose, ledger, _delete(choose, ledger), undo)
    if ledger.webhooks:
        yield from administration.create_webhook(choose, ledger)
        yield from payments.transfer(choose)


# The action, its weight, and the features that it needs.
ACTIONS: list[tuple[Action, float, set[str]]] = [
    (payments.transfer, 10, set()),
    (payments.transaction, 4, {"transactions"}),
    (payments.batch, 3, {"batches"}),
    (payments.schedule, 3, {"scheduled"}),
    (payments.expiring_holds, 1.5, {"expiry"}),
    (payments.cancel, 1.5, {"cancel"}),
    (follow_ups.capture, 4, {"holds"}),
    (follow_ups.void, 2, {"holds"}),
    (follow_ups.void, 1, {"scheduled"}),
    (follow_ups.refund, 6, {"refunds"}),
    (follow_ups.refund_transaction, 3, {"refunds", "transactions"}),
    (follow_ups.adjust, 3, {"holds", "orders"}),
    (orders.order, 5, {"orders"}),
    (orders.capture, 2, {"orders"}),
    (orders.void, 1, {"orders"}),
    (orders.adjust, 1.5, {"orders"}),
    (orders.refund, 3, {"orders"}),
    (orders.resolve_holds, 1.5, {"holds", "orders"}),
    (orders.draw, 4, {"sources"}),
    (orders.held_draw, 4, {"sources"}),
    (rides.ride, 7, {"shares"}),
    (orders.refund_with_options, 5, {"refund_options"}),
    (settlements.settle, 6, {"settlements"}),
    (settlements.report, 2, {"settlements"}),
    (settlements.settle_in_batch, 2, {"settlements", "batches"}),
    (administration.create_ledger, 2, {"cross_ledger"}),
    (administration.create_ledger_again, 0.4, {"repeats"}),
    (administration.change_calendar, 2, {"calendar_changes"}),
    (administration.change_search, 0.5, {"search"}),
    (administration.close_period, 1.5, {"periods"}),
    (administration.empty_sandbox, 0.7, {"sandbox"}),
    (administration.create_webhook, 0.7, {"webhooks"}),
    (administration.open_account, 1, set()),
    (administration.change_account, 3, set()),
    (administration.close_or_reopen_account, 2, {"closing"}),
    (administration.erase_subject, 1, {"personal"}),
    (combinations.calendar_change_under_scheduled_transfer, 1, {"calendar_changes", "scheduled"}),
    (combinations.calendar_change_under_spending_limit, 1, {"calendar_changes", "spending"}),
    (combinations.sale_in_debt, 2, {"force", "limits"}),
    (combinations.refund_around_undoing, 1, {"orders", "refunds", "dates"}),
    (annotations.annotate, 4, {"annotations"}),
    (charts.set_chart, 2, {"chart"}),
    (charts.close_year, 1.5, {"chart"}),
    (_check_sums, 1, {"chart"}),
    (_repeat, 3, {"repeats"}),
    (_check_view, 0.6, set()),
]


_ADVICE_ACTIONS: list[tuple[Action, float, set[str]]] = [
    (advices.capture_late, 14, set()),
    (advices.capture_order_late, 30, {"orders"}),
    (advices.advices_around_spending_limit, 10, set()),
    (advices.limit_below_debt, 4, set()),
    (orders.resolve_holds, 6, {"orders"}),
    (payments.batch, 6, set()),
]


def _with_advices(choose: Chooser) -> Iterator[Action]:
    """Half of the histories go on with advices. They come last, so that the earlier requests of a seed stay the same."""
    if choose.old_release or choose.chance(0.5):
        return
    choose.features |= {"advice", "force", "holds", "freezing", "spending", "limits"} | (set() if "huge" in choose.features else {"orders"})
    actions, weights = zip(*[(action, weight) for action, weight, needs in ACTIONS + _ADVICE_ACTIONS if needs <= choose.features])
    yield from choose.random.choices(actions, weights, k=20)


def _allows_dry_run(step: Request) -> bool:
    without = ("/batch", "/cancel", "/empty", "/webhooks", "/key", "/status")
    return step.method != CHECK and step.route not in ("PATCH /*", "DELETE /*") and not step.route.endswith(without)


def with_archiving(seed: int, steps: Iterator[Request]) -> Iterator[Request]:
    """The same history, in which some requests, and often the final views, find all earlier history in the archive."""
    moments = random.Random(f"archive {seed}")
    for step in steps:
        yield step
        if moments.random() < 0.05:
            yield Request(ARCHIVE, "")
    if moments.random() < 0.5:
        yield Request(ARCHIVE, "")


def generate(seed: int, world: World, generated_ids: dict[str, str], old_release: bool) -> Iterator[Request]:
    """The caller must apply each step to `world` before it asks for the next."""
    choose = Chooser(seed, world, generated_ids, old_release)
    actions, weights = zip(*[(action, weight) for action, weight, needs in ACTIONS if needs <= choose.features])
    opening = [administration.create_ledger] * choose.pick((1, 2, 2))
    # A new entry in ACTIONS would change the histories of the seeds that once failed.
    closing = [milestones.job] if "shares" in choose.features else []
    closing += [carts.cart] if choose.features & {"shares", "settlements"} else []
    closing += [_suspension] if seed % 3 == 0 and not old_release else []
    closing += [_deletion] if seed % 5 == 0 and not old_release else []
    for action in itertools.chain(opening + choose.random.choices(actions, weights, k=choose.pick((12, 25, 40))) + closing, _with_advices(choose)):
        for step in action(choose):
            if _allows_dry_run(step) and not step.dry_run and choose.uses("dry_runs", 0.25):
                yield dataclasses.replace(step, path=step.path + "?dry_run=true", label=None)
                if action is not administration.create_ledger and choose.chance(0.25):
                    continue
            choose.steps.append(step)
            yield step
