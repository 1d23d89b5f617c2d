"""The sums of an audit. An audit covers the whole cluster, so it is compared once, after many histories."""
from collections.abc import Iterator

from patterns import differences
from protocol import Json
from reference.state import World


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
