"""Lists and searches of transfers, by each filter and by pairs of filters; and searches of accounts."""
import itertools

from harness.session import Session
from protocol import Json, format_time, with_query
from reference import documents, search
from reference.state import Ledger, Transfer
from views.matching import Item, compare_items, transfer_key

_STATUSES = ("pending", "posted", "voided", "expired", "refused", *search.PLAN_STATUSES)
_NOT_TOGETHER = [{"amount", "amount_min"}, {"amount", "amount_max"}, {"on", "from_date"}, {"on", "until_date"}]


def check_transfer_lists(session: Session, ledger: Ledger) -> None:
    transfers = search.listed_transfers(session.world, ledger.id)
    if not transfers:
        return
    singles = _distinct([{name: value} for transfer in transfers for name, value in _filters(session, ledger, transfer)]
                        + [{"status": status} for status in _STATUSES])
    session.random.shuffle(singles)
    by_name = {name: [query for query in singles if name in query] for name in sorted({name for query in singles for name in query})}
    queries = [query for name, choices in by_name.items() for query in session.sample(choices, 3 if name in ("status", "reference_prefix") else 1)]
    pairs = [dict(pair) for transfer in session.sample(transfers, 4) for pair in itertools.combinations(_filters(session, ledger, transfer), 2)]
    pairs += [first | second for first, second in zip(singles[:12], singles[12:])]  # Pairs that need not meet in any transfer.
    queries += session.sample([query for query in _distinct(pairs) if _is_valid(query) and search.is_allowed(ledger, query)], 14)
    forbidden = [query for query in queries if not search.is_allowed(ledger, query)]
    for query in session.sample(forbidden, 1):
        session.check_error("not allowed", with_query(f"/{ledger.id}/transfers", query), "400 invalid_field")
    patterns: dict[Transfer, Json] = {}
    for query in queries:
        if query not in forbidden:
            _check_query(session, ledger, query, transfers, patterns)
    of_booked = [query for query in queries if query not in forbidden and query.get("status") != "refused"]
    for query in () if session.old_release else session.sample(of_booked, 3):
        _check_orders(session, ledger, query, transfers)
    followed = {one.follows.id: None for one in ledger.transactions.values() if one.order and one.follows and not one.decline}
    for name in session.sample(list(followed), 2):
        _check_orders(session, ledger, {"follows": name}, transfers)


def _distinct(queries: list[Json]) -> list[Json]:
    return list({str(sorted(query.items())): query for query in queries}.values())


def _is_valid(query: Json) -> bool:
    return (set(query) not in _NOT_TOGETHER and int(query.get("amount_min", 0)) <= int(query.get("amount_max", 2**128))
            and query.get("from_date", "") <= query.get("until_date", "9999")
            and not ("scheduled" in query and query.get("status") in ("refused", "pending", "posted", "expired")))


def _filters(session: Session, ledger: Ledger, transfer: Transfer) -> list[tuple[str, str]]:
    """One value for each filter, chosen so that it finds the transfer or nearly does."""
    choose, fields = session.random.choice, transfer.fields
    day = str(session.world.day_of(transfer, ledger.id))
    account = choose((transfer.debit, transfer.credit))[1]  # It may be another ledger's account with the same id.
    filters = [("status", transfer.status)] + [("account", account)] * (account in ledger.accounts)
    filters += [(name, str(transfer.amount)) for name in search.AMOUNT_FILTERS] + [(name, day) for name in search.DAY_FILTERS]
    filters += [(name, fields[name]) for name in ("code", "reference", "subject") if name in fields]
    if words := search.split_words(fields.get("reference", "")):
        chosen = session.random.sample(words, min(len(words), choose((1, 1, 2))))
        text = " ".join(choose((word, word, word[:session.random.randint(1, len(word))])) for word in chosen)
        filters.append(("reference_prefix", choose((text, text.lower(), text.upper(), " ".join(search.folded_words(text))))))
    for name, member in fields.get("metadata", {}).items():
        if values := list(search.searchable_values(member)):
            filters.append((f"metadata.{name}", choose((values[-1], choose(values)))))
    if transfer.follows and transfer.follows.id:
        filters.append(("follows", transfer.follows.id))
    if transfer.kind == "plan" and not session.old_release:
        filters.append(("scheduled", "true"))
    return filters


def _describe(transfer: Transfer, ledger: Ledger) -> str:
    if decline := transfer.transaction.decline:
        return f"decline {decline.code}"
    if transfer.ledger != ledger.id:
        return "transfer of another ledger"
    return f"{transfer.kind} of a {transfer.follows.kind}" if transfer.follows and transfer.kind == "void" else transfer.kind


def _check_query(session: Session, ledger: Ledger, query: Json, transfers: list[Transfer], patterns: dict[Transfer, Json]) -> None:
    """`patterns` is a cache."""
    world, path = session.world, f"/{ledger.id}/transfers"
    matching = [transfer for transfer in transfers if search.matches(world, ledger.id, transfer, query)]
    for transfer in matching:
        if transfer not in patterns:
            patterns[transfer] = documents.transfer_now(world, transfer, ledger.id)
    expected = [Item(patterns[transfer], _describe(transfer, ledger), query.keys().isdisjoint(search.open_filters(transfer)))
                for transfer in matching]
    what = "search" if search.is_search(query) else "list"
    if texts := [name.partition(".")[0] for name in sorted(query) if name.startswith(("metadata.", "reference_prefix"))]:
        what = f"search by {texts[0]}"
    context = f"GET {with_query(path, query)}"
    found = session.items(what, path, query)
    before = len(session.differences)
    compare_items(session, what, context, expected, found, transfer_key,
                  lambda document: f"decline {document['refusal']}" if document["refusal"] else document.get("kind", "move"))
    if len(session.differences) == before and not _is_in_order(query, found, matching):
        session.report(f"{what}: order", f"{context}: {[(document['id'], document['committed_at']) for document in found]}")


def _drawn_later(transfer: Transfer) -> list[Transfer]:
    """The standby legs that are listed with the first booked leg of their share."""
    share = [leg for leg in transfer.transaction.legs if leg.source and transfer.source and leg.source.share == transfer.source.share]
    return [leg for leg in share if share[0] is transfer and leg in transfer.transaction.standby]


def _check_orders(session: Session, ledger: Ledger, query: Json, transfers: list[Transfer]) -> None:
    """The same query for transactions, or with what is related to its results. Nothing may be listed twice."""
    collection, related = session.random.choice((("transfers", True), ("transactions", True), ("transactions", False)))
    whole = collection == "transactions"
    matches = search.matches_transaction if whole else search.matches
    matching = [transfer for transfer in transfers if matches(session.world, ledger.id, transfer, query)]
    visible = [leg for transfer in matching for leg in (transfer.transaction.legs if whole else [transfer]) if ledger.id in leg.ledgers]
    if related and not whole and (query.get("status") != "pending" or search.is_search(query)):
        later = [leg for transfer in matching for leg in _drawn_later(transfer)]
        matching, visible = matching + later, visible + later
    listed = matching + (documents.followers(session.world, visible) if related else [])
    expected: dict[tuple[str, str | None], Json] = {(transfer.ledger, transfer.id): {"original": documents.original(transfer)} for transfer in listed}
    if whole:
        expected = {(transfer.ledger, transfer.transaction.id):
                    {"totals": documents.totals(session.world, transfer.transaction) if transfer.ledger == ledger.id else None}
                    for transfer in listed}
    path, query = f"/{ledger.id}/{collection}", query | ({"related": "true"} if related else {})
    items = [Item(pattern | {"ledger": owner, "id": name}, "item") for (owner, name), pattern in expected.items()]
    compare_items(session, "related" if related else collection, f"GET {with_query(path, query)}", items, session.items(collection, path, query),
                  lambda document: f"{document['ledger']} {document['id']}", lambda _: "item")


def _is_in_order(query: Json, found: list[Json], matching: list[Transfer]) -> bool:
    if search.is_search(query):
        steps = {(transfer.id, format_time(transfer.transaction.committed_at)): transfer.transaction.step for transfer in matching}

        def newest_first(documents: list[Json]) -> bool:
            known = [steps[key] for document in documents if (key := (document["id"], document["committed_at"])) in steps]
            return known == sorted(known, reverse=True)
        if all(len(document["shards"]) == 1 for document in found):
            return newest_first(found)
        # A transaction of several shards may come on an earlier page than newer ones of its shard, which then follow those of other shards.
        shards = {shard for document in found for shard in document["shards"]}
        return all(newest_first([document for document in found if document["shards"] == [shard]]) for shard in shards)
    times = [document["committed_at"] for document in found]
    if query.get("status") != "pending":
        return times == sorted(times)
    by_ledger = itertools.groupby(sorted(found, key=lambda document: document.get("ledger", "")), lambda document: document.get("ledger"))
    ids = [[document["id"] for document in documents_of_ledger] for _, documents_of_ledger in by_ledger]
    return all(group == sorted(group) for group in ids) or (len(query) > 1 and times == sorted(times))


def check_account_search(session: Session, ledger: Ledger) -> None:
    def filters(settings_metadata: Json, subject: str | None) -> set[tuple[str, str]]:
        return {(f"metadata.{name}", value) for name in ledger.search["metadata"]
                for value in search.searchable_values(settings_metadata.get(name))} | ({("subject", subject)} if subject else set())

    accounts = ledger.accounts.values()
    current = {account: filters(account.settings.metadata, account.settings.subject) for account in accounts}
    earlier = [filters(account.opened_with.metadata, account.opened_with.subject) for account in accounts]
    queries = [dict([single]) for single in sorted(set().union(*current.values(), *earlier))]
    pairs = [dict((min(both), max(both))) for both in current.values() if both]
    for query in session.sample(queries, 3) + session.sample(pairs, 1):
        path = f"/{ledger.id}/accounts"
        expected = [Item(documents.account_document(account), "account") for account in accounts if set(query.items()) <= current[account]]
        compare_items(session, "search", f"GET {with_query(path, query)}", expected, session.items("search", path, query),
                      lambda account: str(account["id"]), lambda _: "account")
