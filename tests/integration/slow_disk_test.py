#!/usr/bin/env python3
"""One data centre's disk takes long for each sync: the cluster does not follow the slowest.

usage: slow_disk_test.py [Class.test...], as unittest
"""
import time
import unittest

from cluster import Cluster, by_size, until
from disk_shim import LOG_SYNCS, SYNC_DELAY_US, ShimmedDisk
from payers import Payers, milliseconds, open_accounts, percentile, resident_mib, total

SLOW_MS = 200
STALL_MS = 1000
PAYERS = 4
LOAD_S = by_size(8, 120)


class SlowDisk(unittest.TestCase):
    def setUp(self):
        self.cluster = Cluster(spread=True)  # so that dc2 owns some of the shards
        self.addCleanup(self.cluster.__exit__)
        self.disk = ShimmedDisk(self.cluster, "dc2")
        self.cluster.start()
        self.cluster.wait_ready()
        open_accounts(self.cluster)

    def measure(self, names, threads, seconds, prefix):
        payers = Payers(self.cluster, names, threads, prefix)
        time.sleep(seconds)
        payers.stop()
        self.assertEqual(payers.others, [])
        took = milliseconds(payers.posted)
        print(f"{prefix}, through {' and '.join(names)}: {len(took)} transfers, "
              f"p50 {percentile(took, 50):.1f} ms, p99 {percentile(took, 99):.1f} ms, longest {max(took):.1f} ms")
        return len(took)

    def owned_by_slow(self):
        status, body = self.cluster.call("dc1", "GET", "/v1/audit/status")
        assert status == 200, body
        return sum(shard["owner"] == 2 for shard in body["shards"])

    def test_latency_does_not_follow_it_and_what_waits_is_bounded(self):
        cluster, disk = self.cluster, self.disk
        others = ("dc1", "dc3")
        self.measure(others, 4, 2, "all-well")
        disk.set(SYNC_DELAY_US, STALL_MS * 1000)
        for names, prefix in ((others, "one-slow"), (("dc2",), "one-slow-at-it")):
            before, syncs_before = self.owned_by_slow(), disk.get(LOG_SYNCS)
            transfers = self.measure(names, PAYERS, 3, prefix)
            syncs = disk.get(LOG_SYNCS) - syncs_before
            print(f"of 12 shards the slow data centre owned {before} before and {self.owned_by_slow()} after")
            # It proposes for these, early, and the others' votes decide: else nobody would notice how slow it is.
            self.assertGreater(before, 0)
            self.assertGreater(syncs, 0)
            # If only the transfers on its own shards, a third, waited for it, each payer would make three for each of its syncs.
            self.assertGreater(transfers, 6 * PAYERS * (syncs + 1))
        disk.set(SYNC_DELAY_US, SLOW_MS * 1000)
        before = resident_mib(cluster.processes["dc2"])
        payers = Payers(cluster, cluster.names, 24, "load")
        most = 0
        end = time.monotonic() + LOAD_S
        while time.monotonic() < end:
            most = max(most, cluster.metric("dc2", "paxledger_engine_queued_bytes"))
            time.sleep(0.5)
        payers.stop()
        self.assertEqual(payers.others, [])
        grown = resident_mib(cluster.processes["dc2"]) - before
        print(f"{LOAD_S} s of 24 clients: {len(payers.posted)} transfers; dc2 grew by {grown} MiB, "
              f"at most {most / 1024:.0f} KiB waited for its disk")
        self.assertLess(most, 64 << 20)
        self.assertLess(grown, 128)
        disk.set(SYNC_DELAY_US, 0)
        until(lambda: cluster.metric("dc2", "paxledger_engine_queued_bytes") == 0, 20, "all is written")
        self.assertEqual(total(cluster, "dc2"), total(cluster, "dc1"))
        cluster.ledgerctl("audit", "quick")


if __name__ == "__main__":
    unittest.main()
