"""Charts of accounts: patterns, versions, and the accounts that a first credit opens."""
import itertools

from protocol import Json, Request
from reference.outcome import Expected, Observed, problem
from reference.state import Account, AccountKey, Ledger, Settings, World


def matches(pattern: str, account_id: str) -> bool:
    wanted, given = pattern.split(":"), account_id.split(":")
    if wanted[-1] == "**":
        wanted, given = wanted[:-1], given[:len(wanted) - 1]
    return len(wanted) == len(given) and all(one in ("*", other) for one, other in zip(wanted, given))


def _overlap(first: str, second: str) -> bool:
    """Tries every id that can be made of the two patterns' segments."""
    segments = {"x", *first.split(":"), *second.split(":")} - {"*", "**"}
    ids = (":".join(parts) for size in range(1, max(first.count(":"), second.count(":")) + 2) for parts in itertools.product(segments, repeat=size))
    return any(matches(first, name) and matches(second, name) for name in ids)


def class_of(chart: Json, account_id: str) -> Json | None:
    return next((one for one in chart["classes"] if matches(one["match"], account_id)), None)


def grows_with_debits(one: Json) -> bool:
    return one["type"] in ("asset", "expense")


def lacks_required_class(ledger: Ledger, account_id: str) -> bool:
    return ledger.chart["strict"] and class_of(ledger.chart, account_id) is None


def _meets(required: Json, settings: Json) -> bool:
    return all(settings[name] == value for name, value in required.items())


def breaks_requirements(ledger: Ledger, account: Account) -> bool:
    required = (class_of(ledger.chart, account.key[1]) or {}).get("require", {})
    return not _meets(required, {"asset": account.asset, "normal_side": account.normal_side, "limit": account.settings.limit})


def pays_refunds(ledger: Ledger, account_id: str) -> bool:
    return bool((class_of(ledger.chart, account_id) or {}).get("pays_refunds"))


def opened_by_credit(world: World, key: AccountKey) -> Account | None:
    """The account that a credit would open, if it does not exist."""
    one = class_of(world.ledgers[key[0]].chart, key[1]) if key[0] in world.ledgers else None
    if one is None or "open_on_first_credit" not in one:
        return None
    template = one["open_on_first_credit"]
    settings = Settings(template["limit"], int(template["overdraft"]))
    return Account(key, template["asset"], template["normal_side"], settings, settings)


def _with_defaults(one: Json) -> Json:
    defaults = {"limit": "none", "overdraft": "0", "normal_side": "debit" if grows_with_debits(one) else "credit"}
    defaults |= one.get("require", {})
    one = {name: value for name, value in one.items() if name not in ("require", "pays_refunds") or value}
    return one | ({"open_on_first_credit": defaults | one["open_on_first_credit"]} if "open_on_first_credit" in one else {})


def _is_contradictory(one: Json) -> bool:
    opening = one.get("open_on_first_credit")
    if "overdrawn_as" in one and one["type"] not in ("asset", "liability"):
        return True
    return bool(opening and (not _meets(one.get("require", {}), opening) or (opening["limit"] == "none" and int(opening["overdraft"]))))


def chart_document(ledger: Ledger, chart: Json, version: int) -> Json:
    absent = dict.fromkeys(("name", "open_on_first_credit", "clears_within_hours", "require", "pays_refunds", "overdrawn_as"))
    return {"ledger": ledger.id, "version": version, "strict": chart["strict"], "classes": [absent | one for one in chart["classes"]],
            "year_starts": chart.get("year_starts"), "closing_code": chart.get("closing_code")}


def set_chart(world: World, ledger: Ledger, request: Request, seen: Observed) -> Expected:
    body = request.body or {}
    chart = {"strict": body.get("strict", False), "classes": [_with_defaults(one) for one in body["classes"]]}
    chart |= {name: body[name] for name in ("year_starts", "closing_code") if name in body}
    overlaps = any(_overlap(first["match"], second["match"]) for first, second in itertools.combinations(chart["classes"], 2))
    if overlaps or (chart["strict"] and not chart["classes"]) or any(map(_is_contradictory, chart["classes"])):
        return problem(400, "invalid_field")
    versions = ledger.charts if ledger.charts[-1:] == [chart] else [*ledger.charts, chart]
    document = chart_document(ledger, chart, len(versions))
    if request.dry_run:
        document |= {"dry_run": True, "accounts_without_class": [name for name in sorted(ledger.accounts) if class_of(chart, name) is None]}
    else:
        ledger.charts = versions
    return Expected(200, document, replayed=None)
