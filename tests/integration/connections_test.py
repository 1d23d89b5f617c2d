#!/usr/bin/env python3
"""Thousands of clients at one node, under the limits of open files that shells and service managers give. ops/bench/clients measures
what they cost in speed."""
import json
import os
import resource
import subprocess
import sys
import time
import unittest

from cluster import Cluster, by_size, program, until
from payers import Payers, open_accounts, resident_mib, total

IDLE_CLIENTS = os.path.join(os.path.dirname(os.path.abspath(__file__)), "idle_clients.py")
USUAL = 1024  # open files
CLIENTS = by_size(1500, 5000)
LANES = 9
PAYMENTS = 50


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
    def pay(self, cluster, prefix):
        """New clients pay through all nodes; every payment must be accepted."""
        payers = Payers(cluster, cluster.names, LANES, prefix)
        try:
            until(lambda: payers.others or all(any(one[0] == f"{prefix}-{lane}-{PAYMENTS}." for one in payers.posted) for lane in range(LANES)),
                  60, f"each client has paid {PAYMENTS} times")
        finally:
            payers.stop()
        self.assertEqual(payers.others, [])

    def assert_all_run(self, cluster):
        for name in cluster.names:
            self.assertIsNone(cluster.processes[name].poll(), cluster.log(name)[-2000:])

    def test_serves_thousands_of_clients_where_the_soft_limit_is_1024(self):
        hard = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
        if hard < 8000:
            self.skipTest(f"the hard limit of open files is {hard}")
        with Cluster() as cluster:
            start_limited(cluster, USUAL, hard)
            self.pay(cluster, "before")
            memory = resident_mib(cluster.processes["dc1"])
            with Crowd(cluster, "dc1", CLIENTS) as crowd:
                came = crowd.report()
                self.assert_all_run(cluster)
                self.assertEqual(came["served"], CLIENTS, came)
                more = resident_mib(cluster.processes["dc1"]) - memory
                self.pay(cluster, "beside")
                self.assertEqual(crowd.ask_again()["served"], CLIENTS)
                self.assertGreaterEqual(cluster.metric("dc1", "paxledger_http_connections"), CLIENTS)
            print(f"{CLIENTS} idle clients take {more} MiB: {more * 1024 / CLIENTS:.0f} KiB each", file=sys.stderr)
            self.assert_all_run(cluster)

    def test_refuses_the_rest_in_words_where_the_hard_limit_is_1024(self):
        with Cluster() as cluster:
            start_limited(cluster, USUAL, USUAL)
            self.pay(cluster, "before")
            payers = Payers(cluster, cluster.names, 9, "meanwhile")  # they are in, and must not notice
            with Crowd(cluster, "dc1", CLIENTS) as crowd:
                came = crowd.report()
                self.assert_all_run(cluster)
                payers.stop()
                self.assertEqual(payers.others, [])
                self.pay(cluster, "beside")  # these come to a full door, and get in
            self.assertEqual(came["left_waiting"], 0, came)
            self.assertEqual(came["closed"], 0, came)
            self.assertGreater(came["served"], 300, came)
            self.assertGreater(came["told"], CLIENTS - USUAL, came)
            self.assertEqual(came["served"] + came["told"], came["came"], came)
            self.assertGreaterEqual(cluster.metric("dc1", "paxledger_http_connections_refused_total"), came["told"])
            self.assertIn("rejected a client connection: all client connections are in use", cluster.log("dc1"))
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
