#!/usr/bin/env python3
"""Thousands of clients at one node, under the limits of open files that shells and service managers give."""
import json
import os
import resource
import subprocess
import sys
import time
import unittest

from cluster import Cluster, by_size, program
from payers import Payers, open_accounts, resident_mib, total

IDLE_CLIENTS = os.path.join(os.path.dirname(os.path.abspath(__file__)), "idle_clients.py")
USUAL = 1024  # open files
CLIENTS = by_size(1500, 5000)
MEASURED_S = by_size(2, 4)


class Crowd:
    """Idle clients of one node, in a process of their own. Use as a context manager."""

    def __init__(self, cluster, name, count, lanes=4):
        self.process = subprocess.Popen([sys.executable, IDLE_CLIENTS, str(cluster.https[name]), cluster.ca, str(count),
                                         str(lanes)], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.process.stdin.close()
        self.process.wait(timeout=60)
        self.process.stdout.close()

    def report(self):
        return json.loads(self.process.stdout.readline())

    def ask_again(self):
        self.process.stdin.write("\n")
        self.process.stdin.flush()
        return self.report()


def start_limited(cluster, soft, hard):
    """All nodes, where so many descriptors are usual."""
    for name in cluster.names:
        with open(cluster.log_path(name), "ab") as log:
            cluster.processes[name] = subprocess.Popen(
                [program("ledgerd"), "run", "--config", cluster.config_path(name)], stdin=subprocess.DEVNULL, stdout=log,
                stderr=log, preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_NOFILE, (soft, hard)))
    cluster.wait_ready()
    open_accounts(cluster)


class Connections(unittest.TestCase):
    def rate(self, cluster, prefix):
        """Payments a second through all nodes; every one must be accepted."""
        payers = Payers(cluster, cluster.names, 9, prefix)
        time.sleep(MEASURED_S)
        payers.stop()
        self.assertEqual(payers.others, [])
        return len(payers.posted) / MEASURED_S

    def best_rate(self, cluster, enough):
        """A busy machine only ever takes from a rate, so it is measured again, a few times."""
        best = 0
        for number in range(4):
            best = max(best, self.rate(cluster, f"beside{number}"))
            if best > enough:
                break
        return best

    def assert_all_run(self, cluster):
        for name in cluster.names:
            self.assertIsNone(cluster.processes[name].poll(), cluster.log(name)[-2000:])

    def test_serves_thousands_of_clients_where_the_soft_limit_is_1024(self):
        hard = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
        if hard < 8000:
            self.skipTest(f"the hard limit of open files is {hard}")
        with Cluster() as cluster:
            start_limited(cluster, USUAL, hard)
            self.rate(cluster, "warm")
            usual = self.rate(cluster, "before")
            memory = resident_mib(cluster.processes["dc1"])
            with Crowd(cluster, "dc1", CLIENTS) as crowd:
                came = crowd.report()
                self.assert_all_run(cluster)
                self.assertEqual(came["served"], CLIENTS, came)
                more = resident_mib(cluster.processes["dc1"]) - memory
                beside = self.best_rate(cluster, usual / 2)
                self.assertEqual(crowd.ask_again()["served"], CLIENTS)
                self.assertGreaterEqual(cluster.metric("dc1", "paxledger_http_connections"), CLIENTS)
            print(f"payments/s: {usual:.0f} alone, {beside:.0f} beside {CLIENTS} idle clients, which take {more} MiB: "
                  f"{more * 1024 / CLIENTS:.0f} KiB each", file=sys.stderr)
            self.assertGreater(beside, usual / 2)
            self.assert_all_run(cluster)

    def test_refuses_the_rest_in_words_where_the_hard_limit_is_1024(self):
        with Cluster() as cluster:
            start_limited(cluster, USUAL, USUAL)
            self.rate(cluster, "warm")
            usual = self.rate(cluster, "before")
            payers = Payers(cluster, cluster.names, 9, "meanwhile")  # they are in, and must not notice
            with Crowd(cluster, "dc1", CLIENTS) as crowd:
                came = crowd.report()
                self.assert_all_run(cluster)
                payers.stop()
                self.assertEqual(payers.others, [])
                beside = self.best_rate(cluster, usual / 2)  # these come to a full door, and get in
            print(f"payments/s: {usual:.0f} alone, {beside:.0f} at a full door; {CLIENTS} came: {came}", file=sys.stderr)
            self.assertEqual(came["left_waiting"], 0, came)
            self.assertEqual(came["closed"], 0, came)
            self.assertGreater(came["served"], 300, came)
            self.assertGreater(came["told"], CLIENTS - USUAL, came)
            self.assertEqual(came["served"] + came["told"], came["came"], came)
            self.assertGreater(beside, usual / 2)
            self.assertGreaterEqual(cluster.metric("dc1", "paxledger_http_connections_refused_total"), came["told"])
            self.assertIn("a client was refused: all client connections are in use", cluster.log("dc1"))
            self.assertGreater(total(cluster, "dc2"), 0)

    def test_strangers_who_say_nothing_keep_out_no_payer(self):
        with Cluster() as cluster:
            cluster.write_config("dc1", connections_max=64)
            cluster.start()
            cluster.wait_ready()
            open_accounts(cluster)
            with Crowd(cluster, "dc1", 64, 1) as crowd:
                self.assertGreaterEqual(crowd.report()["served"], 60)
                time.sleep(8)  # they are silent now, and a few of them are asked to leave for whoever comes
                self.assertEqual(cluster.call("dc1", "GET", "/v1/ledgers/main/accounts/bank")[0], 200)
                self.assertGreaterEqual(crowd.ask_again()["served"], 50)  # nobody else was


if __name__ == "__main__":
    unittest.main()
