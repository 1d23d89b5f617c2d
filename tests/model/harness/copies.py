"""Copies every ledger of a cluster with `ledgerctl backup copy`, and compares each copy with its source through the API."""
import json
import os
import re
from typing import Any

import cluster  # type: ignore

SETTINGS = ("asset", "normal_side", "limit", "overdraft", "frozen", "status", "metadata", "spending", "low_balance")
TOTALS = ("debits_posted", "credits_posted", "debits_pending", "credits_pending", "balance")
TOTAL_MAX = 2**127 - 1


class _Reader:
    def __init__(self, nodes: cluster.Cluster) -> None:
        self._nodes = nodes
        self._connection = nodes.connect(nodes.names[0])

    def get(self, path: str) -> Any:
        def attempt() -> Any:
            status, body = self._nodes.call(self._nodes.names[0], "GET", "/v1/ledgers" + path, connection=self._connection)
            return status != 503 and [body if status == 200 else {}]
        return cluster.until(attempt, 60, path)[0]

    def items(self, path: str) -> list[Any]:
        page = self.get(path)
        found = list(page["data"])
        while page["has_more"]:
            page = self.get(f"{path.split('?')[0]}?limit=1000&cursor={page['next_cursor']}")
            found += page["data"]
        return found

    def view(self, ledger: str, days: list[str]) -> dict[str, Any]:
        view = {f"account {one['id']}": [*map(one.get, SETTINGS), *map(one["balances"].get, TOTALS)]
                for one in self.items(f"/{ledger}/accounts?limit=1000")}
        for day in days:
            for one in self.items(f"/{ledger}/trial-balance/accounts?limit=1000&on={day}"):
                if one["debits_posted"] != "0" or one["credits_posted"] != "0":
                    view[f"account {one['account']} on {day}"] = [one["debits_posted"], one["credits_posted"]]
        view["settings"] = [self.get(f"/{ledger}").get(name) for name in ("time_zone", "day_ends", "search", "closed_through", "metadata")]
        view["chart"] = [self.get(f"/{ledger}/chart").get(name) for name in ("classes", "strict", "year_starts", "closing_code")]
        return {name: value for name, value in view.items() if not name.startswith("account copied:")}


def _exceeds_stated_limit(output: str, accounts: list[Any]) -> bool:
    """One account takes the place of several of another ledger, and the histories have amounts near the largest total."""
    result = json.loads(output or "{}")
    turnover = sum(int(one["balances"][name]) for one in accounts for name in TOTALS[:4])
    return turnover > TOTAL_MAX and bool(result.get("other_ledgers") is not None and result["refused"]) and "amount_overflow" in result["refused"][0]


def copy_differences(nodes: cluster.Cluster) -> list[str]:
    """Stops the timers, so that the sources stay as the backup has them."""
    nodes.ledgerctl("cluster", "set", "timers.paused=on", "--at-once")
    cluster.until(lambda: all(nodes.metric(name, "paxledger_timers_paused") for name in nodes.names), 60, "all nodes pause")
    store, scratch, key = (os.path.join(nodes.folder, name) for name in ("backup", "scratch", "backup.key"))
    for folder in (store, scratch):
        os.mkdir(folder)
    recipient = nodes.run("ledgerctl", "backup", "key", "--out", key).stdout.strip()
    nodes.ledgerctl("audit", "quick", check=False)
    nodes.ledgerctl("backup", "run", "--once", "--to", store, "--recipient", recipient)
    reader, found = _Reader(nodes), []
    for ledger in [one["id"] for one in reader.items("?limit=1000")]:
        if not reader.get(f"/{ledger}/accounts?limit=1").get("data"):
            continue
        done = nodes.ledgerctl("backup", "copy", "--from", store, "--identity", key, "--scratch", scratch, "--ledger", ledger, "--as",
                               "copy-" + ledger, "--json", check=False)
        if done.returncode == 1 and _exceeds_stated_limit(done.stdout, reader.items(f"/{ledger}/accounts?limit=1000")):
            continue
        if done.returncode != 0:
            found.append(f"copy of {ledger}: {done.stdout[:1500]}{done.stderr[-500:]}")
            continue
        transfers = json.dumps([reader.items(f"/{name}/accounts/{one['id']}/postings?limit=1000")
                                for name in (ledger, "copy-" + ledger) for one in reader.items(f"/{name}/accounts?limit=1000")])
        days = sorted(set(re.findall(r'"(?:effective|committed)_(?:at|date)": "(\d{4}-\d\d-\d\d)', transfers)))
        if "before its payment's day" in done.stdout:  # The manual names this one exception.
            days = days[-1:]
        source, copy = reader.view(ledger, days), reader.view("copy-" + ledger, days)
        found += [f"copy of {ledger}: {name}: expected {source.get(name)}, got {copy.get(name)}"
                  for name in sorted(source.keys() | copy.keys()) if source.get(name) != copy.get(name)][:3]
    return found
