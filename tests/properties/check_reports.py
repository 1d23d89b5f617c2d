"""Adding up events, warehouse rows or statement lines by their type gives the money that was paid, refunded and charged again."""
import json
import pathlib
import subprocess
import tempfile
from collections import Counter

import money

# The types that move money, and the sum that each belongs to. Events do not tell captures from payments.
SUMS = {"payment": "paid", "capture": "paid", "refund": "refunded", "refund_reversal": "undone"}
EVENT_SUMS = {"payment": "paid", "refund": "refunded", "refund_reversed": "undone"}


def check(tenant, nodes):
    for ledger, accounts in tenant.accounts.items():
        if not accounts:
            continue
        booked = {name: (kind, flow) for name, (kind, flow) in tenant.booked.items() if money.touching(flow, accounts)}
        expected = _add_up(((SUMS[kind], flow) for kind, flow in booked.values()), accounts)
        balances = Counter({account: balance.posted for account, balance in tenant.balances(ledger).items()})
        reports = {"events": _events(tenant, ledger, booked), "warehouse rows": _warehouse(nodes, ledger),
                   "statement lines": _statements(tenant, ledger, booked)}
        for name, entries in reports.items():
            sums = _add_up(entries, accounts)
            wrong = money.differences(sums, expected)
            tenant.expect(not wrong, f"{name} give the captured and refunded money", f"{ledger} (reported, booked): {wrong}")
            net = Counter({account: sum(sums[account, column] for column in set(SUMS.values())) for account in accounts})
            wrong = money.differences(net, balances)
            tenant.expect(not wrong, f"{name} give the balances", f"{ledger} (reported, balance): {wrong}")
        if tenant.has_types:
            _approval_events(tenant, ledger)


def _add_up(entries, accounts):
    sums = Counter()
    for column, flow in entries:
        if column:
            sums.update({(account, column): gain for account, gain in money.gains(flow).items() if account in accounts})
    return sums


def _await_items(tenant, path, query, key, wanted):
    """Feeds lag behind responses. Returns the list once it has every wanted key."""
    items = []

    def is_complete():
        items[:] = tenant.client.items(path, query)
        return set(map(key, items)) >= set(wanted)
    tenant.client.wait(is_complete, f"{path}?{query} has {sorted(wanted)}")
    return items


def _events(tenant, ledger, booked):
    for event in _await_items(tenant, f"/v1/ledgers/{ledger}/events", "types=all", lambda one: one.get("transaction", {}).get("id"), booked):
        tenant.expect(not event["type"].startswith("approval"), "approvals have opt-in events", f"`all` includes {event['type']}")
        if event["type"] in EVENT_SUMS:
            transfers = event["transaction"]["transfers"]
            flow = money.flow_of(one for one in transfers if one["type"] in SUMS) if tenant.has_types else money.of_kind(transfers, *money.POSTED)
            yield EVENT_SUMS[event["type"]], flow


def _approval_events(tenant, ledger):
    def key(event):
        return event["approval"]["id"], event["type"]
    own = {name: approval["status"] for name, approval in tenant.approvals.items() if approval["ledger"] == ledger}
    wanted = [(name, "approval_requested") for name in own] + [(name, "approval_finished") for name in own if own[name] != "pending"]
    events = _await_items(tenant, f"/v1/ledgers/{ledger}/events", "types=approval_requested,approval_finished", key, wanted)
    finished = {event["approval"]["id"]: event["approval"]["status"] for event in events if event["type"] == "approval_finished"}
    tenant.expect(len(set(map(key, events))) == len(events) and all(finished.get(name, "pending") == own[name] for name in own),
                  "approvals have opt-in events", f"the approvals are {own}, and {len(events)} events say {finished}")
    tenant.reach("approval events", events)


def _warehouse(nodes, ledger):
    with tempfile.TemporaryDirectory(dir=nodes.folder) as folder:
        nodes.ledgerctl("export", "run", "--once", "--ledger", ledger, "--to", f"{folder}/export")
        for path in pathlib.Path(folder).glob("export/transfers/*/*.ndjson.zst"):
            for row in map(json.loads, subprocess.run(["zstd", "-dc", path], capture_output=True, check=True).stdout.splitlines()):
                yield SUMS.get(row["type"]), money.flow_of([row])


def _statements(tenant, ledger, booked):
    for account in sorted(tenant.accounts[ledger]):
        wanted = [name for name, (_, flow) in booked.items() if money.touching(flow, {account})]
        balance = 0
        for line in _await_items(tenant, f"/v1/ledgers/{ledger}/accounts/{account}/postings", "", lambda one: one["transaction_id"], wanted):
            gain = int(line["amount"]) * (1 if line["side"] == "credit" else -1)
            balance += gain
            shown = f"{account} shows {line['balance']} after {line['transfer_id']}"
            tenant.expect(int(line["balance"]) == balance, "statement lines give the balances", f"{shown}, and its lines add up to {balance}")
            if account in tenant.limited - tenant.forced:
                tenant.expect(balance >= 0, "a statement shows no false overdraft", shown)
            kind = line["type"] if tenant.has_types else booked[line["transaction_id"]][0]
            yield SUMS.get(kind), {(None, account): gain}
