"""Charts of accounts, sums over groups of accounts, financial reports, totals by code, and accounts that have not cleared."""
import collections
import itertools
import urllib.parse

from harness.session import Session
from patterns import one_of
from protocol import Json, format_time, parse_time, with_query
from reference import charts, documents, reports
from reference.business_days import DAY
from reference.state import Account, Ledger
from views.periods import by_asset, head, moments, sums, sums_as_of


def check_chart(session: Session, ledger: Ledger) -> None:
    if session.old_release:
        return
    path = f"/{ledger.id}/chart"
    session.check_error("missing version", f"{path}?version={len(ledger.charts) + 1}", "404 chart_not_found")
    if ledger.charts:
        session.check("current", path, charts.chart_document(ledger, ledger.chart, len(ledger.charts)))
    for version, chart in session.sample(list(enumerate(ledger.charts, 1)), 1):
        session.check("version", f"{path}?version={version}", charts.chart_document(ledger, chart, version))


def _open_accounts(ledger: Ledger, time: Json) -> list[Account]:
    return [account for account in ledger.accounts.values() if "at" not in time or account.created_at <= parse_time(time["at"])]


def _group_of(ledger: Ledger, name: str, group_by: object) -> str:
    if group_by == "class":
        return str((charts.class_of(ledger.chart, name) or {"match": ""})["match"])
    return ":".join(name.split(":")[:group_by]) if isinstance(group_by, int) else ""


def _check_groups(session: Session, ledger: Ledger, time: Json, query: Json) -> None:
    groups = collections.defaultdict(list)
    for account in _open_accounts(ledger, time):
        name = account.key[1]
        if charts.matches(query.get("match", "**"), name) and not ("unclassified" in query and charts.class_of(ledger.chart, name)):
            groups[_group_of(ledger, name, query.get("group_by"))].append(account)
    what, path = " ".join([*time, *query]) or "all", f"/{ledger.id}/balances"
    is_paged = isinstance(query.get("group_by"), int)
    pages = list(session.pages(what, path, time | query)) if is_paged else [session.get(what, with_query(path, time | query))]
    expected = []
    for group, accounts in sorted(groups.items()):
        for row in by_asset([(account, *sums_as_of(session.world, account, time)) for account in accounts]):
            totals = [account.totals for account in accounts if account.asset == row["asset"]]
            pending = {name: None if time else str(sum(getattr(one, name) for one in totals)) for name in ("debits_pending", "credits_pending")}
            expected.append(row | {"group": group or None} | (pending if len(pages) == 1 else {}))
    found = sorted((row for page in pages for row in page["data"]), key=lambda row: (row.get("group") or "", row["asset"]))
    session.compare(what, f"GET {with_query(path, time | query)}", head(ledger, time) | {"data": expected}, pages[-1] | {"data": found})


def _check_named(session: Session, ledger: Ledger, time: Json) -> None:
    names = session.sample([*ledger.accounts, "nobody"], 3)
    accounts = {account.key[1]: account for account in _open_accounts(ledger, time)}

    def balances(account: Account) -> object:
        now = documents.account_document(account)["balances"]
        return documents.posted_totals(account, *sums_as_of(session.world, account, time)) if time else now

    session.check(" ".join([*time, "account"]), f"/{ledger.id}/balances?" + urllib.parse.urlencode(time | {"account": names}, doseq=True),
                  {"data": [{"account": name, "balances": balances(accounts[name])} for name in names if name in accounts],
                   "not_found": [name for name in names if name not in accounts]})


def check_sums(session: Session, ledger: Ledger) -> None:
    if session.old_release:
        return
    postings = [posting for account in ledger.accounts.values() for posting in account.postings]
    patterns = [one["match"] for one in ledger.chart["classes"]] + ["user:1:**", "*"]
    times: list[Json] = [{}, *moments(session, ledger, postings)]
    for time in times if ledger.charts else session.sample(times, 1):
        match = {"match": session.random.choice(patterns)}
        others: list[Json] = [{}, {"unclassified": "true"}, {"group_by": 1}, {"group_by": 2}, match | {"group_by": 3}, match | {"group_by": "class"}]
        for query in [{"group_by": "class"}, match][:2 * bool(ledger.charts)] + session.sample(others, 1):
            _check_groups(session, ledger, time, query)
        _check_named(session, ledger, time)


def check_reports(session: Session, ledger: Ledger) -> None:
    path = f"/{ledger.id}/reports"
    if session.old_release:
        return
    if not ledger.chart["classes"]:
        session.check_error("without a chart", f"{path}/balance-sheet", "404 chart_not_found")
        return
    today = session.world.today(ledger.id)
    days = [today, *(session.world.day_of(posting.transfer, ledger.id) for account in ledger.accounts.values() for posting in account.postings)]
    first, last = sorted(str(session.random.choice(days) + session.random.choice((-1, 0, 0, 1)) * DAY) for _ in range(2))
    for on, translation in ((None, None), (first, None), (last, _translation(session, ledger, reports.RATES))):
        expected = reports.balance_sheet(session.world, ledger, on or str(today), translation)
        _check_report(session, "balance sheet", f"{path}/balance-sheet", {"on": on} if on else {}, translation,
                      head(ledger, {"on": on or str(today)}) | {"chart_version": len(ledger.charts)} | expected)
    query = {"from_date": first, "until_date": last}
    for translation in (None, _translation(session, ledger, reports.RATES[:2])):
        expected = reports.income_statement(session.world, ledger, first, last, translation)
        _check_report(session, "income statement", f"{path}/income-statement", query, translation,
                      query | {"final": head(ledger, {"on": last})["final"]} | expected)


def _translation(session: Session, ledger: Ledger, kinds: tuple[str, ...]) -> reports.Translation:
    target = session.random.choice(("EUR/2", "JPY/0", "CHF/4"))
    assets = sorted({account.asset for account in ledger.accounts.values()} - {target})
    return reports.Translation(target, {(kind, asset): session.random.choice(("1.0850", "0.5", "157", "0.000000067", "0"))
                                        for kind in kinds for asset in assets if kind == "rate" or session.random.random() < 0.5})


def _check_report(session: Session, what: str, path: str, query: Json, translation: reports.Translation | None, expected: Json) -> None:
    parameters = list(query.items())
    if translation:
        parameters += [("in", translation.asset), *((kind, f"{asset}:{rate}") for (kind, asset), rate in translation.rates.items())]
    text = urllib.parse.urlencode(parameters, safe="{}")  # An asset can have `{run}` in its name.
    session.check(("translated " if translation else "") + what, f"{path}?{text}" if text else path, expected)


def check_totals(session: Session, ledger: Ledger) -> None:
    for account in [] if session.old_release else session.sample([account for account in ledger.accounts.values() if account.postings], 2):
        days = [session.world.day_of(posting.transfer, ledger.id) for posting in account.postings]
        first, last = sorted(str(session.random.choice(days) + session.random.choice((-1, 0, 0, 1)) * DAY) for _ in range(2))
        query = {name: value for name, value in (("from_date", first), ("until_date", last), ("group_by", "original_code"))
                 if session.random.random() < 0.5}
        final = head(ledger, {"on": query.get("until_date", "9999")})["final"]
        session.check("by code", with_query(f"/{ledger.id}/accounts/{account.key[1]}/totals", query),
                      reports.totals_by_code(session.world, account, query) | {"final": final})


def _left_zero_at(account: Account) -> list[str | None]:
    """The model does not know the order of postings that have one commit time, so the balance may have touched zero among them."""
    balance = 0
    times: list[str | None] = []
    for time, together in itertools.groupby(sorted(account.postings, key=lambda one: one.committed_at), lambda one: one.committed_at):
        postings = list(together)
        times = [format_time(time)] if balance == 0 else times + [format_time(time)] * (len(postings) > 1)
        debits, credits = sums(postings)
        balance += debits - credits
    return times


def check_uncleared(session: Session, ledger: Ledger) -> None:
    if not ledger.chart["classes"]:
        return
    query = session.random.choice(({}, {"overdue": "true"}))
    expected = []
    for name, account in sorted(ledger.accounts.items()):
        one = charts.class_of(ledger.chart, name) or {}
        net = account.totals.debits - account.totals.credits
        if net and "clears_within_hours" in one and not (query and one["clears_within_hours"]):
            expected.append({"account": name, "match": one["match"], "balance": str(net if charts.grows_with_debits(one) else -net),
                             "since": one_of(*_left_zero_at(account)), "overdue": one["clears_within_hours"] == 0})
    path = f"/{ledger.id}/uncleared-accounts"
    session.compare("list", f"GET {with_query(path, query)}", {"data": expected}, {"data": session.items("list", path, query)})
