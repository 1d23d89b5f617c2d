"""Financial reports and an account's totals by code, computed from the postings."""
import collections
import dataclasses
from collections.abc import Callable
from fractions import Fraction

from protocol import Json
from reference import charts
from reference.state import Account, Ledger, Posting, Transfer, World

RATES = ("rate", "average_rate", "historical_rate")
_TYPES = ("asset", "liability", "equity", "revenue", "expense")
_INCOME = _TYPES[3:]

Nets = dict[str, int]  # Debits less credits, by the pattern of the class; "" stands for no class.
_OVERDRAWN = " overdrawn"  # After the pattern, for the overdrawn accounts of a class with `overdrawn_as`.


@dataclasses.dataclass
class Translation:
    asset: str
    rates: dict[tuple[str, str], str]  # By the parameter's name and the asset.

    def text(self, kind: str, asset: str) -> str:
        return "1" if asset == self.asset else self.rates.get((kind, asset), self.rates["rate", asset])

    def convert(self, amount: int, kind: str, asset: str) -> int:
        exact = abs(amount) * Fraction(self.text(kind, asset)) * 10 ** int(self.asset.partition("/")[2]) / 10 ** int(asset.partition("/")[2])
        return int(exact + Fraction(1, 2)) * (-1 if amount < 0 else 1)

    def head(self, assets: list[str], kinds: tuple[str, ...]) -> Json:
        rates = [{"asset": asset} | {kind: self.text(kind, asset) for kind in kinds} for asset in sorted(assets) if asset != self.asset]
        return {"in": self.asset, "rates": rates}


def _closed_day(world: World, ledger: Ledger, transfer: Transfer) -> str | None:
    """The day that a closing entry belongs to. None: the transfer is no closing entry."""
    if "closing_code" not in ledger.chart or transfer.ledger != ledger.id:
        return None
    inherited = _closed_day(world, ledger, transfer.follows) if transfer.follows and transfer.kind != "move" else None
    if not inherited and transfer.fields.get("code") != ledger.chart["closing_code"]:
        return None
    return transfer.fields.get("concerns") or inherited or str(world.day_of(transfer, ledger.id))


def _nets(world: World, ledger: Ledger, counts: Callable[[str, str | None], bool]) -> dict[str, Nets]:
    """By asset. `counts` gets the business day of a transfer, and the day that it closes."""
    nets: dict[str, Nets] = {}
    for name, account in ledger.accounts.items():
        one = charts.class_of(ledger.chart, name) or {"match": ""}
        lines = [posting.transfer.amount * (1 if posting.side == "debit" else -1) for posting in account.postings
                 if counts(str(world.day_of(posting.transfer, ledger.id)), _closed_day(world, ledger, posting.transfer))]
        if lines:
            net = nets.setdefault(account.asset, collections.defaultdict(int))
            net.setdefault(one["match"], 0)
            is_overdrawn = "overdrawn_as" in one and sum(lines) * (1 if charts.grows_with_debits(one) else -1) < 0
            net[one["match"] + _OVERDRAWN * is_overdrawn] += sum(lines)
    return nets


def _classes(ledger: Ledger) -> list[Json]:
    """The overdrawn accounts of a class are a class of the opposite type."""
    classes = []
    for one in ledger.chart["classes"]:
        classes.append(one)
        if "overdrawn_as" in one:
            classes.append({"match": one["match"] + _OVERDRAWN, "type": "liability" if one["type"] == "asset" else "asset",
                            "name": one["overdrawn_as"], "overdrawn": True})
    return classes


def _total(ledger: Ledger, net: Nets, *types: str) -> int:
    """Credits less debits."""
    return -sum(net.get(one["match"], 0) for one in _classes(ledger) if one["type"] in types)


def _row(ledger: Ledger, asset: str, net: Nets, types: tuple[str, ...]) -> Json:
    classes = [{"match": one["match"].removesuffix(_OVERDRAWN), "type": kind, "name": one.get("name"), "overdrawn": one.get("overdrawn"),
                "amount": str(net[one["match"]] * (1 if charts.grows_with_debits(one) else -1))}
               for kind in types for one in _classes(ledger) if one["type"] == kind and one["match"] in net]
    return {"asset": asset, "classes": classes, "unclassified": str(-net.get("", 0)), "translation_difference": None}


def _sheet_row(ledger: Ledger, asset: str, net: Nets, earlier: Nets, owed: int) -> Json:
    """Equity is whatever makes the sheet balance."""
    assets, liabilities, retained = -_total(ledger, net, "asset"), _total(ledger, net, "liability"), _total(ledger, net, *_INCOME)
    before = _total(ledger, earlier, *_INCOME)
    years = {"earlier_years": str(before), "this_year": str(retained - before)}
    return (_row(ledger, asset, net, _TYPES[:3]) | (years if "year_starts" in ledger.chart else dict.fromkeys(years))
            | {"assets": str(assets), "liabilities": str(liabilities), "other_ledgers": str(owed), "retained_earnings": str(retained),
               "equity": str(assets - liabilities + net.get("", 0) - owed)})


def _translated_sheet(ledger: Ledger, nets: dict[str, Nets], earlier: dict[str, Nets], translation: Translation) -> Json:
    types = {one["match"]: one["type"] for one in ledger.chart["classes"]}
    total: Nets = collections.defaultdict(int)
    total_before: Nets = collections.defaultdict(int)
    for asset, net in nets.items():
        for match, amount in net.items():
            if types.get(match) in _INCOME:
                before = earlier.get(asset, {}).get(match, 0)
                total_before[match] += translation.convert(before, "historical_rate", asset)
                total[match] += translation.convert(before, "historical_rate", asset) + translation.convert(amount - before, "average_rate", asset)
            else:
                total[match] += translation.convert(amount, "historical_rate" if types.get(match) == "equity" else "rate", asset)
    owed = sum(translation.convert(sum(net.values()), "rate", asset) for asset, net in nets.items())
    row = _sheet_row(ledger, translation.asset, total, total_before, owed)
    return row | {"translation_difference": str(int(row["equity"]) - _total(ledger, total, "equity", *_INCOME))}


def balance_sheet(world: World, ledger: Ledger, on: str, translation: Translation | None) -> Json:
    starts = ledger.chart.get("year_starts")
    year_from = f"{int(on[:4]) - (on[5:] < starts)}-{starts}" if starts else ""
    nets = _nets(world, ledger, lambda day, _: day <= on)
    earlier = _nets(world, ledger, lambda day, closes: day <= on and min(day, closes or day) < year_from)
    if translation:
        data = [_translated_sheet(ledger, nets, earlier, translation)] if nets else []
        return {"year_from": year_from or None, "data": data} | translation.head(list(nets), RATES)
    data = [_sheet_row(ledger, asset, net, earlier.get(asset, {}), sum(net.values())) for asset, net in sorted(nets.items())]
    return {"year_from": year_from or None, "data": data, "in": None}


def _income_row(ledger: Ledger, asset: str, net: Nets) -> Json:
    return _row(ledger, asset, net, _INCOME) | {"revenue": str(_total(ledger, net, "revenue")), "expenses": str(-_total(ledger, net, "expense")),
                                                "net_income": str(_total(ledger, net, *_INCOME))}


def _at_rate(nets: dict[str, Nets], translation: Translation, kind: str) -> Nets:
    total: Nets = collections.defaultdict(int)
    for asset, net in nets.items():
        for match, amount in net.items():
            total[match] += translation.convert(amount, kind, asset)
    return total


def income_statement(world: World, ledger: Ledger, first: str, last: str, translation: Translation | None) -> Json:
    nets = _nets(world, ledger, lambda day, closes: first <= day <= last and closes is None)
    head = {"closing_code": ledger.chart.get("closing_code")}
    if not translation:
        return head | {"data": [_income_row(ledger, asset, net) for asset, net in sorted(nets.items())], "in": None}
    average, closing = _at_rate(nets, translation, "average_rate"), _at_rate(nets, translation, "rate")
    difference = _total(ledger, closing, *_INCOME) - _total(ledger, average, *_INCOME)
    data = [_income_row(ledger, translation.asset, average) | {"translation_difference": str(difference)}] if nets else []
    return head | {"data": data} | translation.head(list(nets), RATES[:2])


def _sums(account: Account, postings: list[Posting]) -> Json:
    debits, credits = (sum(posting.transfer.amount for posting in postings if posting.side == side) for side in ("debit", "credit"))
    return {"debits": str(debits), "credits": str(credits), "net": str(account.balance(debits, credits))}


def totals_by_code(world: World, account: Account, query: Json) -> Json:
    postings = [posting for posting in account.postings
                if query.get("from_date", "") <= str(world.day_of(posting.transfer, account.key[0])) <= query.get("until_date", "9999")]
    by_code = collections.defaultdict(list)
    for posting in postings:
        nearest = posting.transfer
        while not nearest.fields.get("code") and nearest.original and nearest.follows:
            nearest = nearest.follows
        own, original = (transfer.fields.get("code", "") for transfer in (nearest, posting.transfer.original or posting.transfer))
        by_code[(original or own) if query.get("group_by") == "original_code" else own].append(posting)
    data = [{"code": code or None, "lines": len(lines)} | _sums(account, lines) for code, lines in sorted(by_code.items())]
    return _sums(account, postings) | {"from_date": query.get("from_date"), "until_date": query.get("until_date"), "data": data, "has_more": False}
