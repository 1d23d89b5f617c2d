"""The sums of an audit. An audit covers the whole cluster, so it is compared once, after many histories."""
from collections.abc import Iterator

from patterns import differences
from protocol import Json
from reference import charts
from reference.state import Ledger, World


def audit_differences(report: Json, world: World, run: str) -> Iterator[str]:
    rows = {(row["ledger"].replace(run, "{run}"), row["asset"].replace(run, "{run}")): row for row in report["assets"]}
    for ledger in world.ledgers.values():
        for asset in sorted({account.asset for account in ledger.accounts.values()}):
            totals = [account.totals for account in ledger.accounts.values() if account.asset == asset]
            expected = None if ledger.is_sandbox else {
                "accounts": len(totals), "debits_posted": str(sum(total.debits for total in totals)),
                "credits_posted": str(sum(total.credits for total in totals)), "held": str(sum(total.debits_pending for total in totals))}
            for where, description in differences(expected, rows.get((ledger.id, asset)), old_release=False):
                yield f"{asset} of {ledger.id}: {where}: {description}"
    for ledger in world.ledgers.values():
        if ledger.chart["classes"] and not ledger.is_sandbox:
            found = {(row["match"] or "", row["asset"].replace(run, "{run}")):
                     (row["accounts"], int(row["debit_balances"]), int(row["credit_balances"]))
                     for row in report["classes"] if row["ledger"].replace(run, "{run}") == ledger.id}
            if found != (classes := _class_sums(ledger)):
                yield f"classes of {ledger.id}: expected {classes}, got {found}"


def _class_sums(ledger: Ledger) -> dict[tuple[str, str], tuple[int, int, int]]:
    result: dict[tuple[str, str], tuple[int, int, int]] = {}
    for name, account in ledger.accounts.items():
        key = (charts.class_of(ledger.chart, name) or {"match": ""})["match"], account.asset
        count, debits, credits = result.get(key, (0, 0, 0))
        net = account.totals.debits - account.totals.credits
        result[key] = count + 1, debits + max(0, net), credits + max(0, -net)
    return result
