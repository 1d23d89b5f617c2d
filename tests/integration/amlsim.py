"""The accounts and transfers of AMLSim (of PAXLEDGER_DATA, tests/README.md), imported in the order of their file."""
import csv
import itertools
import os

from import_test import NODES, TRANSACTIONS, run_import


def first(rows, folder):
    """The first transfers and the accounts that they name, as files in `folder`; returns their paths."""
    with open(TRANSACTIONS, encoding="utf-8", newline="") as whole:
        header, *transfers = itertools.islice(csv.reader(whole), rows + 1)
    used = {transfer[header.index(column)] for transfer in transfers for column in ("sourceNodeId", "targetNodeId")}
    with open(NODES, encoding="utf-8", newline="") as whole:
        names, *nodes = csv.reader(whole)
    paths = os.path.join(folder, "transfers.csv"), os.path.join(folder, "nodes.csv")
    for path, lines in ((paths[0], [header, *transfers]),
                        (paths[1], [names, *(node for node in nodes if node[names.index("nodeid")] in used)])):
        with open(path, "w", encoding="utf-8", newline="") as some:
            csv.writer(some).writerows(lines)
    return paths


def import_first(rows, cluster, *flags):
    """Row n is transfer aml-n; accounts are node:{nodeid}. Returns what `ledgerctl import` says of it."""
    transfers, nodes = first(rows, cluster.folder)
    return run_import(
        cluster, transfers, "--id", "aml-{row}", "--debit", "node:{sourceNodeId}", "--credit", "node:{targetNodeId}",
        "--amount", "{value}", "--asset", "USD/2", "--open-accounts", "debits_must_not_exceed_credits", "--accounts", nodes,
        "--account-id", "node:{nodeid}", "--account-fund", "{init_balance}", "--ordered", *flags)
