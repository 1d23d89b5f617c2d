#!/usr/bin/env python3
"""The cost of every operation of the API, and of an idle node, with N and with 10 N of each thing that a platform accumulates.

The costs are counts, not times: rows read, bytes allocated, and bytes allocated in the largest turn of the event loop.
"""
import collections
import concurrent.futures
import functools
import os
import statistics
import struct
import tempfile
import time
import unittest

from cluster import program, until
from route_samples import CHART, MAIN, Caller, RouteSamples, sha256, time_in

SIZES = {"ledgers": 100, "accounts": 500, "past transfers": 1000, "legs": 100, "open holds": 300, "scheduled transfers": 300, "shards": 4,
         "classes": 100}
# An operation may grow only with what it is listed under, and then at most linearly.
MAY_GROW = {
    "ledgers": "readAuditReport readAuditIndexes",
    "accounts": "readTrialBalance readPeriodReport readBalances exportBooks setChart closePeriod",
    "past transfers": "",  # of other ledgers, and the lines and settlements of the accounts that are settled
    "legs": "listPostings listEvents listTransactions listTransfers exportBooks readTransferProof",
    "classes": "readChart setChart",
    "open holds": "",
    "scheduled transfers": "",
    # Events, rules, scheduled transfers and stored records can be on any shard. The last line describes each shard.
    "shards": """idle listEvents createWebhook replayWebhook listTransfers changeAccount listLedgers createLedger changeLedger setChart
                 listImports listImportMarks keepImport keepImportMark listMappings keepMapping decide decideInLedger readReconciliation
                 listReconciliations readLedgerReconciliation listAccountReconciliations readTransferReconciliation
                 readAccountReconciliation reconcileAgain
                 reconcile reconcileFile reconcileLedgerFile readAuditStatus readJournalEnds readTreeHeads readCluster listNodes readNodeStatus""",
}
AUDITS = "runAudit runFullAudit runLedgerAudit"  # An audit reads everything, so it may grow linearly with all of these.
Cost = collections.namedtuple("Cost", "rows bytes largest_turn")
SLACK = Cost(30, 48 << 10, 48 << 10)  # a few more files or blocks of the storage engine
FLAT, LINEAR = 2, 15
TURN_BYTES_MAX = 16 << 20
TURN_US = 2000  # kPostedPerTurnUs
IDLE_BYTES_MAX = 2 << 20
SAMPLES_MAX, IDLE_SECONDS_MAX = 8, 90
IDLE = (-1, "idle")


def transfer(debit, credit, **fields):
    return {"debit_account": debit, "credit_account": credit, "amount": "1", **fields}


class Growth(RouteSamples):
    def sign_up(self, name, **fields):
        self.do("POST", "/v1/ledgers", {"id": name, "time_zone": "Asia/Tokyo", "search": {"reference": True}, **fields})
        path = "/v1/ledgers/" + name
        self.do("PUT", path + "/chart", CHART)
        self.batches(path, "accounts", [{"id": account, "asset": "USD/2"} for account in ("ann", "bob")])
        self.do("POST", path + "/transfers", transfer("ann", "bob"))
        self.key(ledgers=[name])
        self.do("POST", path + "/webhooks", {"id": "hook", "url": f"http://127.0.0.1:{self.receiver.server_port}/", "types": ["refund"]})
        return path

    def populate(self, sizes):
        self.do("POST", MAIN + "/transactions", {"id": "payroll", "transfers": [transfer("alice", "bob")] * sizes["legs"]})
        for n in range(sizes["ledgers"]):
            self.sign_up(f"tenant-{n}")
        shard = self.do("GET", MAIN + "/transfers/paid")["shards"][0]
        neighbour = self.sign_up("neighbour", shard=shard)
        self.batches(neighbour, "transfers", [transfer("ann", "bob", reference="mark-transfer")] * sizes["past transfers"])
        market = self.sign_up("market", shard=shard)
        self.do("PUT", market + "/chart", CHART | {"year_starts": "04-06", "closing_code": "closing"})
        self.fill_marketplace(market, weeks=sizes["past transfers"] // 20)
        self.batches(MAIN, "accounts", [{"id": f"user:{n}", "asset": "USD/2"} for n in range(sizes["accounts"])])
        self.batches(MAIN, "transfers", [transfer("bank", f"user:{n}") for n in range(sizes["accounts"])])
        self.batches(MAIN, "transfers", [transfer("alice", "bob", pending=True, timeout_seconds=86400)] * sizes["open holds"])
        self.batches(MAIN, "transfers", [transfer("alice", "bob", execute_on=time_in(7 * 86400)[:10])] * sizes["scheduled transfers"])
        self.do("POST", MAIN + "/transactions", {"id": "newest", "transfers": [transfer("alice", "bob")] * sizes["legs"]})

    def rows_read(self):
        return int(self.ask(self.root, "GET", "/metrics")[2].partition("\npaxledger_engine_rows_read_total ")[2].partition("\n")[0])

    def measure(self, work, *arguments):
        rows = self.rows_read()
        os.pwrite(self.allocations.fileno(), struct.pack("QQQ", 0, 0, TURN_US), 0)
        result = work(*arguments)
        allocated = struct.unpack("QQ", os.pread(self.allocations.fileno(), 16, 0))
        os.pwrite(self.allocations.fileno(), bytes(24), 0)
        return Cost(self.rows_read() - rows, *allocated), result

    def complete(self, row, path, body):
        """A job counts whole. How much of it runs before the response arrives depends on the scheduler."""
        status, headers, text = self.ask(self.caller, self.operations[row.operation][0], path, body)
        self.assertEqual(status, row.status, f"{path}: {text}")
        if status == 202:
            self.finished(headers.lower().partition("location: ")[2].split()[0])

    def cost_of(self, row):
        path, body = row.request()
        path = path.replace("?limit=1000", "")
        if row.operation in ("listLedgers", "listEvents"):  # so that each shard can fill a page at both sizes
            path += ("&" if "?" in path else "?") + "limit=10"
        return self.measure(self.complete, row, path, body)[0]

    def costs(self, sizes, needs_sample):
        """Samples by the number and the operation of each request."""
        try:
            self.setUp()
            self.allocations = self.enterContext(tempfile.NamedTemporaryFile())
            self.allocations.truncate(24)
            self.start(sizes["shards"], environment={"LD_PRELOAD": program("paxledger_allocation_shim.so"),
                                                     "PAXLEDGER_ALLOCATIONS_FILE": self.allocations.name})
            self.key(scopes=["*"], sha256=sha256("approver"))  # the requests that it approves must be another person's
            self.caller = Caller(("admin",), "secret", "all", "approver", self.root.connection)
            branches = [{"match": f"org:*:branch:*:gl:{n}", "type": "asset"} for n in range(sizes["classes"] - len(CHART["classes"]))]
            self.chart = {"classes": CHART["classes"] + branches}
            self.fill()
            self.populate(sizes)
            until(lambda: self.measure(time.sleep, 1)[0].bytes < IDLE_BYTES_MAX, 120, "the continuous audit has caught up")
            samples = collections.defaultdict(list)
            while len(samples[IDLE]) < IDLE_SECONDS_MAX and needs_sample(IDLE, samples[IDLE]):
                samples[IDLE].append(self.measure(time.sleep, 1)[0])
            rows = [*self.rows_of_readers(), *self.rows_of_writers(), *self.rows_of_all_ledgers(),
                    *self.rows_of_marketplace("main"), *self.rows_of_marketplace("market")]
            for _ in range(SAMPLES_MAX):
                for number, row in enumerate([*rows, *self.rows_of_own_ledgers(self.caller)]):
                    if needs_sample(request := (number, row.operation), samples[request]):
                        samples[request].append(self.cost_of(row))
                time.sleep(0.3)  # so that one spell of background work does not cover all samples
            self.assertEqual({operation for _, operation in samples} - {"idle"}, set(self.operations), "each operation needs a sample")
            return samples
        finally:
            self.doCleanups()

    def excess(self, may_grow, request, samples):
        """Background work can only add to a sample, so the least one counts. Once that is within the bound, more would change nothing."""
        small, large = self.small[request], Cost(*map(min, zip(*samples)))
        factor = LINEAR if request[1] in may_grow.split() else FLAT
        return {count: (before, after) for count, before, after, slack in zip(Cost._fields, small, large, SLACK)
                if after > factor * before + slack or (count == "largest_turn" and after > TURN_BYTES_MAX)}

    def ten_times(self, thing):
        """Returns the faults, and the counts that grew."""
        may_grow = f"{MAY_GROW[thing]} {AUDITS}"
        large = self.costs(SIZES | {thing: 10 * SIZES[thing]}, lambda request, samples: not samples or self.excess(may_grow, request, samples))
        faults = [f"{request} with 10 times the {thing}: {excess}" for request, samples in large.items()
                  if (excess := self.excess(may_grow, request, samples))]
        return faults, {count for request, samples in large.items() for count in self.excess("", request, samples)}

    def test_operations_grow_only_with_what_they_declare(self):
        baseline = self.costs(SIZES, lambda request, samples: len(samples) < (9 if request == IDLE else 3))
        small = {request: Cost(*map(statistics.median, zip(*samples))) for request, samples in baseline.items()}
        # Each size has its own node, which mostly sleeps.
        with concurrent.futures.ProcessPoolExecutor(4) as pool:
            results = list(pool.map(functools.partial(compare_with_ten_times, small), MAY_GROW))
        faults, grown = [fault for found, _ in results for fault in found], set().union(*(counts for _, counts in results))
        self.assertEqual(len(faults), 0, "\n" + "\n".join(faults))
        self.assertEqual(grown, set(Cost._fields), "a count that nothing raises is not being measured")


def compare_with_ten_times(small, thing):
    test = Growth()
    test.small = small
    return test.ten_times(thing)


if __name__ == "__main__":
    unittest.main()
