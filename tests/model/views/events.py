"""The feed of events: untyped and typed, by account, and without other ledgers' transactions."""
from collections.abc import Callable

from harness.session import Session
from protocol import Json, with_query
from reference.events import OLD_TYPES, TYPES, Selection, events
from reference.state import Ledger
from views.matching import Item, compare_items, pair_up, transfer_key


def check_events(session: Session, ledger: Ledger) -> None:
    random = session.random
    selections = [Selection(ledger.id, TYPES), Selection(ledger.id)]
    known = OLD_TYPES if session.old_release else TYPES
    for account in [None, *session.sample(list(ledger.accounts), 2)]:
        types = random.choice((None, TYPES, tuple(random.sample(known, 5)), tuple(random.sample(TYPES[:4], 2))))
        selections.append(Selection(ledger.id, types, account, cross_ledger=session.old_release or random.random() < 0.6))
    for selection in dict.fromkeys(selections):
        path = f"/{ledger.id}/events"
        query = {"types": "all" if selection.types == TYPES else selection.types and ",".join(selection.types), "account": selection.account,
                 "cross_ledger": None if selection.cross_ledger else "false",
                 "consistency": None if session.old_release else random.choice((None, "local"))}
        context = f"GET {with_query(path, query)}"
        found = await_events(session, "feed", context, selection, lambda: session.items("feed", path, query, repeat_query=True))
        for shard in {event["shard"] for event in found}:
            places = [tuple(map(int, event["id"].split("-"))) for event in found if event["shard"] == shard]
            if places != sorted(set(places)):
                session.report("order within a shard", f"{context}: {places}")


def await_events(session: Session, what: str, context: str, selection: Selection, fetch: Callable[[], list[Json]]) -> list[Json]:
    """Waits until no event is missing, and compares."""
    expected = [Item(event.pattern, event.description, event.certain) for event in events(session.world, selection)]
    found = session.wait(fetch, lambda found: all(document for _, document in pair_up(session, expected, found, _key)))
    compare_items(session, what, context, expected, found, _key, _describe)
    return found


def _key(event: Json) -> str:
    if "transaction" in event:
        return transfer_key(event["transaction"]["transfers"][0]).partition("~")[0]
    subject = event.get("transfer_id") or event.get("account") or event["period"]["through"]
    return f"{event['type']} of {subject}"


def _describe(event: Json) -> str:
    refusal = event.get("transaction", {}).get("refusal")
    return f"decline {refusal}" if refusal else str(event["type"])
