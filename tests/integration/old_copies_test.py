#!/usr/bin/env python3
"""Disks that go back in time, and machines that start anew (consensus.md rules 22 to 24): a payment that was answered 201 is never 404 while
the cluster goes on."""
import os
import shutil
import unittest

from cluster import Cluster, until

MAIN = "/v1/ledgers/main"


class OldCopies(unittest.TestCase):
    def setUp(self):
        self.cluster = Cluster()
        self.addCleanup(self.cluster.__exit__)
        self.cluster.start()
        self.cluster.wait_ready()
        for account in ("alice", "shop"):
            self.cluster.open_account(account)

    def pay(self, name, transfer):
        return self.cluster.call(name, "POST", MAIN + "/transfers", {
            "id": transfer, "debit_account": "alice", "credit_account": "shop", "amount": "1"})[0]

    def standing(self, name):
        status, body = self.cluster.call(name, "GET", "/v1/audit/status")
        self.assertEqual(status, 200, body)
        return body["disk_standing"], body["disk_waits_for"]

    def wait_for_standing(self, name, standing):
        def stands():
            try:
                return self.standing(name)[0] == standing
            except OSError:
                return False
        until(stands, 30, f"the disk of {name} is {standing}")

    def copy(self, name):
        copy = self.cluster.data_dir(name) + ".copy"
        while True:  # of a running process: files come and go
            shutil.rmtree(copy, ignore_errors=True)
            try:
                shutil.copytree(self.cluster.data_dir(name), copy)
                return
            except shutil.Error:
                pass

    def put_back(self, name):
        shutil.rmtree(self.cluster.data_dir(name))
        os.rename(self.cluster.data_dir(name) + ".copy", self.cluster.data_dir(name))

    def test_a_copy_of_a_running_disk_loses_no_payment(self):
        self.copy("dc1")
        self.cluster.kill("dc3")
        self.assertEqual(self.pay("dc1", "answered"), 201)
        self.cluster.kill("dc1")
        self.put_back("dc1")
        self.cluster.kill("dc2")
        self.cluster.start("dc1", "dc3")
        self.wait_for_standing("dc1", "set_back")
        until(lambda: self.standing("dc1")[1] == ["dc2"], 10, "dc3 has answered")
        self.assertEqual(self.cluster.call("dc1", "GET", "/readyz")[0], 503)
        for name in ("dc1", "dc3"):  # two of three run, and one of them does not know what it said
            self.assertEqual(self.pay(name, f"meanwhile-{name}"), 503)
            self.assertEqual(self.cluster.call(name, "GET", MAIN + "/transfers/answered")[0], 503)
        refused = self.cluster.ledgerctl("cluster", "trust-disk", "dc1", "--yes", check=False)
        self.assertEqual(refused.returncode, 1)
        self.assertIn("known to be an older copy", refused.stderr)
        self.assertIn("its disk is an older copy", self.cluster.ledgerctl("status", check=False).stdout)
        self.cluster.start("dc2")
        self.cluster.wait_ready()
        for name in self.cluster.names:
            self.assertEqual(self.cluster.call(name, "GET", MAIN + "/transfers/answered")[0], 200, name)
        self.assertEqual(self.cluster.metric("dc1", "paxledger_disk_healed_total"), 1)
        self.assertEqual(self.pay("dc1", "after"), 201)
        self.cluster.ledgerctl("audit", "run")

    def test_an_old_image_is_healed_though_later_processes_were_seen(self):
        self.cluster.kill("dc3")
        self.copy("dc3")
        for _ in range(2):
            self.cluster.start("dc3")
            self.cluster.wait_ready("dc3")
            self.assertEqual(self.pay("dc3", "again"), 201 if _ == 0 else 200)
            self.cluster.kill("dc3")
        self.put_back("dc3")
        self.cluster.start("dc3")
        self.cluster.wait_ready("dc3")
        self.assertEqual(self.cluster.metric("dc3", "paxledger_disk_healed_total"), 1)
        self.cluster.kill("dc3")
        self.cluster.start("dc3")
        self.cluster.wait_ready("dc3")
        self.assertEqual(self.cluster.metric("dc3", "paxledger_disk_healed_total"), 0, "the machine remembers it")

    def test_a_killed_process_votes_at_once_though_another_data_centre_is_lost(self):
        self.assertIn("payments continue while dc1", self.cluster.ledgerctl("cluster", "can-stop", "dc1").stdout)
        self.cluster.kill("dc3")
        until(lambda: "dc3 must be up and voting first" in self.cluster.ledgerctl("cluster", "can-stop", "dc1", check=False).stdout, 10,
              "a stop would be too much")
        self.cluster.kill("dc1")
        self.cluster.start("dc1")
        self.cluster.wait_ready("dc1", "dc2")
        self.assertEqual(self.pay("dc1", "after"), 201)
        self.assertEqual(self.standing("dc1"), ("good", []))

    def test_a_planned_reboot_stops_no_payment_though_another_data_centre_is_lost(self):
        self.assertEqual(self.cluster.stop("dc1")[0], 0)
        self.cluster.forget("dc1")  # its machine starts anew
        self.cluster.kill("dc2")  # dc3 is the one that was told of the last write
        self.cluster.start("dc1")
        self.cluster.wait_ready("dc1", "dc3")
        self.assertEqual(self.standing("dc1"), ("good", []))
        self.assertEqual(self.pay("dc1", "after"), 201)

    def test_a_machine_that_started_anew_waits_for_all_others_or_the_operators_word(self):
        self.cluster.kill("dc1")
        self.cluster.forget("dc1")
        self.cluster.start("dc1")
        self.cluster.wait_ready("dc1")  # both others are there
        self.cluster.kill("dc3")
        self.cluster.kill("dc1")
        self.cluster.forget("dc1")
        self.cluster.start("dc1")
        self.wait_for_standing("dc1", "in_doubt")
        self.assertEqual(self.pay("dc2", "not-now"), 503)
        said = self.cluster.ledgerctl("status", check=False).stdout
        self.assertIn("ledgerctl cluster trust-disk dc1", said)
        self.cluster.ledgerctl("cluster", "trust-disk", "dc1", "--yes")
        self.cluster.wait_ready("dc1", "dc2")
        self.assertEqual(self.pay("dc2", "now"), 201)
        # Whoever reads the books hears of it, from then on.
        until(lambda: "that the disk of dc1 was the newest" in self.cluster.ledgerctl("cluster", "status").stdout, 10, "dc1 has told it")
        self.cluster.start("dc3")
        self.cluster.wait_ready("dc3")
        self.assertIn("that the disk of dc1 was the newest", self.cluster.ledgerctl("audit", "run", "--data-centre", "dc3").stdout)


class FiveDataCentres(unittest.TestCase):
    def test_a_node_in_doubt_comes_back_with_its_data_while_another_is_lost(self):
        with Cluster(names=("dc1", "dc2", "dc3", "dc4", "dc5"), shards=4, spread=True) as cluster:
            cluster.start()
            cluster.wait_ready()
            for account in ("alice", "shop"):
                cluster.open_account(account)
            pay = {"debit_account": "alice", "credit_account": "shop", "amount": "1"}
            self.assertEqual(cluster.call("dc1", "POST", MAIN + "/transfers", {"id": "before", **pay})[0], 201)
            cluster.kill("dc5")
            cluster.kill("dc4")
            cluster.forget("dc4")
            cluster.start("dc4")

            def serves():  # A signal ends a node at once while it starts.
                try:
                    return cluster.call("dc4", "GET", "/livez")[0] == 200
                except OSError:
                    return False
            until(serves, 20, "dc4 has started")
            until(lambda: "dc4: its disk may be an older copy" in cluster.ledgerctl("status", check=False).stdout, 20, "dc5 cannot answer it")
            self.assertEqual(cluster.stop("dc4")[0], 0)
            cluster.start("dc4", entry="rejoin --keep-data")
            cluster.wait_ready("dc4")
            cluster.ledgerctl("cluster", "wait", "--timeout", "60s")
            self.assertNotIn("paxledger_snapshot_bytes_total", cluster.call("dc4", "GET", "/metrics")[1], "it has what it had")
            cluster.kill("dc3")  # so that its vote is needed
            self.assertEqual(cluster.call("dc4", "POST", MAIN + "/transfers", {"id": "after", **pay})[0], 201)
            self.assertEqual(cluster.balance("dc4", "shop"), 2)
            cluster.start("dc3", "dc5")
            self.assertEqual(cluster.stop("dc4")[0], 0)
            cluster.start("dc4")
            cluster.wait_ready()
            cluster.ledgerctl("audit", "run")


if __name__ == "__main__":
    unittest.main()
