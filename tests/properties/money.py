"""Arithmetic on flows. A flow is a Counter that maps (debit account, credit account) to an amount."""
from collections import Counter

POSTED = (None, "post", "reverse")  # The kinds of transfer that move money.


def pair(transfer):
    return transfer["debit_account"], transfer["credit_account"]


def flow_of(transfers, field="amount"):
    flow = Counter()
    for transfer in transfers:
        if amount := int(transfer.get(field, 0)):
            flow[pair(transfer)] += amount
    return flow


def of_kind(transfers, *kinds):
    return flow_of(transfer for transfer in transfers if transfer.get("kind") in kinds)


def backwards(flow):
    return Counter({(credit, debit): amount for (debit, credit), amount in flow.items()})


def touching(flow, accounts):
    return Counter({ends: amount for ends, amount in flow.items() if accounts.intersection(ends)})


def gains(flow):
    """Each account's credits less its debits."""
    net = Counter()
    for (debit, credit), amount in flow.items():
        net[debit] -= amount
        net[credit] += amount
    return net


def net_payers(flow):
    return {account for account, gain in gains(flow).items() if gain < 0}


def paid_by(accounts, flow):
    return -sum(gain for account, gain in gains(flow).items() if account in accounts)


def outflow(flow):
    """How much money a flow moves. Money that passes through an account counts once."""
    return paid_by(net_payers(flow), flow)


def differences(got, expected):
    """Maps each key in which two Counters differ to both values."""
    return {key: (got[key], expected[key]) for key in sorted({*got, *expected}) if got[key] != expected[key]}
