#!/usr/bin/env python3
"""More clients than the cluster can serve: it does no work twice, and refuses at once what it cannot take. ops/bench/clients measures the
throughput, and `ledger-sim --scene overload` checks it in virtual time."""
import json
import re
import unittest

from cluster import Cluster, by_size


class Overload(unittest.TestCase):
    def test_too_many_clients_cause_no_repeated_work(self):
        with Cluster() as cluster:
            cluster.start()
            cluster.wait_ready()
            done = cluster.ledgerctl("--connections", "48", "--warmup", "1ms", "--duration", by_size("5s", "60s"), "--batch", "1000", "--json",
                                     program="ledger-bench", check=False)
            crowded = json.loads(done.stdout)
            self.assertGreater(crowded["accepted"], 10 * crowded["failed"])
            texts = "".join(cluster.call(name, "GET", "/metrics")[1] for name in cluster.names)

            def summed(series):
                return sum(int(value) for value in re.findall(rf"^paxledger_{re.escape(series)} (\d+)$", texts, re.M))
            committed = summed('transactions_total{outcome="committed"}')
            self.assertGreaterEqual(committed, crowded["accepted"])
            attempts = summed("transaction_attempts_total")
            self.assertGreaterEqual(attempts, committed)
            self.assertLess(attempts + summed("transaction_resubmissions_total"), 1.1 * committed)


if __name__ == "__main__":
    unittest.main()
