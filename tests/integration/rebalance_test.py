#!/usr/bin/env python3
"""Even placement, `ledgerctl cluster rebalance`, and commands for a whole machine, in clusters of real processes.

usage: rebalance_test.py [Class.test...], as unittest
"""
from __future__ import annotations

import json
import unittest
from typing import Any

from cluster import Cluster, until
from membership_test import Load


class ClusterCase(unittest.TestCase):
    cluster: Any

    def begin(self, cluster: Any) -> None:
        self.cluster = cluster
        cluster.start()
        cluster.wait_ready()

    def ctl(self, *words: str) -> Any:
        return json.loads(self.cluster.ledgerctl("cluster", *words, "--json", timeout=1800).stdout)

    def view(self) -> Any:
        return self.ctl("status")

    def counts(self) -> dict[str, int]:
        return {node["name"]: node["replicas"] for node in self.view()["nodes"]}

    def members(self) -> list[tuple[int, ...]]:
        return [tuple(shard["members"]) for shard in self.view()["shards"]]

    def audit(self) -> None:
        self.cluster.ledgerctl("audit", "run")


class Rebalance(ClusterCase):
    def test_two_busy_tenants_on_one_node_are_separated(self) -> None:
        self.begin(self.enterContext(Cluster(names=("dc1",), nodes_per_dc=2, shards=4)))
        cluster = self.cluster
        before = self.members()
        self.assertEqual(before, [(1,), (2,), (1,), (2,)])
        self.assertEqual(self.ctl("rebalance")["moves"], [])
        for ledger, shard in (("shop", 0), ("bank", 2)):
            self.assertEqual(cluster.call("dc1-a", "POST", "/v1/ledgers", {"id": ledger, "shard": shard})[0], 201)
            cluster.ledgerctl("--ledger", ledger, "--accounts", "10", "--connections", "2", "--batch", "100", "--transfers", "3000",
                              program="ledger-bench")
        accounts = {ledger: cluster.call("dc1-a", "GET", f"/v1/ledgers/{ledger}/accounts")[1]["data"] for ledger in ("shop", "bank")}

        plan = self.ctl("rebalance")
        self.assertEqual([shard["load"] >= 3000 for shard in plan["shards"]], [True, False, True, False])
        self.assertEqual(sorted(move["to"] for move in plan["moves"]), ["dc1-a", "dc1-b"])
        self.assertIn("This was a dry run", cluster.ledgerctl("cluster", "rebalance").stdout)
        self.assertEqual((self.members(), self.view()["version"]), (before, plan["version"]))

        self.assertIn("of 4 shards in place", cluster.ledgerctl("cluster", "rebalance", "--apply").stderr)
        after = self.members()
        self.assertNotEqual(after[0], after[2])
        self.assertEqual(self.counts(), {"dc1-a": 2, "dc1-b": 2})
        second = self.ctl("rebalance")
        self.assertEqual(second["moves"], [])
        self.assertEqual([node["load"] >= 3000 for node in second["nodes"]], [True, True])
        self.audit()

        # The tenant moved with its shard, so it needs the old node no more.
        ledger = "shop" if after[0] == (2,) else "bank"
        self.assertEqual(cluster.call("dc1-b", "GET", f"/v1/ledgers/{ledger}/accounts")[1]["data"], accounts[ledger])
        cluster.kill("dc1-a")
        payment = {"id": "after-the-move", "debit_account": "bench:0", "credit_account": "bench:1", "amount": "1"}
        status, body = cluster.call("dc1-b", "POST", f"/v1/ledgers/{ledger}/transfers", payment)
        self.assertEqual(status, 201, body)
        rejected = cluster.ledgerctl("cluster", "rebalance", "--apply", check=False)
        self.assertEqual(rejected.returncode, 1, rejected.stderr)
        self.assertIn("dc1-a did not report its load. Nothing was changed", rejected.stderr)

    def test_a_wrong_move_is_rejected(self) -> None:
        self.begin(self.enterContext(Cluster(names=("dc1",), shards=2)))
        good = {"shard": 0, "to": "dc1"}
        for moves, pointer in ((7, "/moves"), ([good, {"shard": 1}], "/moves/1/to"), ([{"shard": -1, "to": "dc1"}], "/moves/0/shard"),
                               ([{**good, "node": "dc1"}], "/moves/0/node")):
            status, body = self.cluster.call("dc1", "POST", "/v1/cluster/rebalance", {"moves": moves})
            self.assertEqual((status, body["errors"][0]["pointer"]), (400, pointer))
        for move in ({"shard": 2, "to": "dc1"}, {"shard": 0, "to": "nobody"}):
            self.assertEqual(self.cluster.call("dc1", "POST", "/v1/cluster/rebalance", {"moves": [move]})[0], 404)


class Machines(ClusterCase):
    def ready(self) -> set[str]:
        return {name for name in self.cluster.names if self.cluster.call(name, "GET", "/readyz")[0] == 200}

    def test_can_stop_and_cordon_act_on_a_whole_machine(self) -> None:
        cluster = self.enterContext(Cluster(nodes_per_dc=2, shards=6))
        labels = {name: f"{cluster.data_centres[name]}.example" for name in cluster.names}
        for name, label in labels.items():
            cluster.write_config(name, machine=label)
        self.begin(cluster)
        until(lambda: {node["name"]: node.get("machine") for node in self.view()["nodes"]} == labels, 30, "all nodes announce their machines")
        cluster.open_account("alice")

        self.assertEqual(self.ctl("cordon", "--machine", "dc2.example"), {"nodes": ["dc2-a", "dc2-b"], "cordoned": True})
        until(lambda: self.ready() == {"dc1-a", "dc1-b", "dc3-a", "dc3-b"}, 30, "the machine's nodes are not ready")
        until(lambda: not {3, 4} & {shard["owner"] for shard in self.view()["shards"]}, 30, "the machine owns no shard")
        self.assertIn("uncordon --machine dc2.example", cluster.ledgerctl("cluster", "cordon", "dc3-a", check=False).stderr)
        self.ctl("uncordon", "--machine", "dc2.example")
        until(lambda: self.ready() == set(labels), 30, "all nodes are ready")

        self.assertTrue(self.ctl("can-stop", "--machine", "dc2.example")["can_stop"])
        for words, code in ((["--machine", "nowhere"], 1), ([], 2), (["dc2-a", "--machine", "dc2.example"], 2)):
            self.assertEqual(cluster.ledgerctl("cluster", "can-stop", *words, check=False).returncode, code)
        cluster.kill("dc3-b")
        until(lambda: cluster.ledgerctl("cluster", "can-stop", "dc2-b", check=False).returncode == 1, 30, "dc2-b is needed")
        self.assertTrue(self.ctl("can-stop", "dc2-a")["can_stop"], "it shares no shard with dc3-b")
        rejected = cluster.ledgerctl("cluster", "can-stop", "--machine", "dc2.example", check=False)
        self.assertEqual(rejected.returncode, 1)
        self.assertIn("3 of 6 shards cannot confirm payments while dc2.example is stopped: dc3-b must be up", rejected.stdout)


class Growth(ClusterCase):
    def test_96_shards_grow_from_three_nodes_to_twelve_and_shrink_again(self) -> None:
        self.begin(self.enterContext(Cluster(shards=96, spread=True, extra_config={"memory_mib": 256})))
        cluster = self.cluster
        founders = list(cluster.names)
        added = {f"{data_centre}-{letter}": data_centre for data_centre in founders for letter in "bcd"}
        with Load(cluster) as load:
            for name, data_centre in added.items():
                cluster.prepare(name, data_centre)
                self.ctl("add-node", name, "--dc", data_centre, "--peer", f"127.0.0.1:{cluster.peers[name]}")
            cluster.start(*added)
            cluster.wait_ready(*added)
            self.ctl("wait", "--timeout", "1500s")
            self.assertEqual(self.counts(), dict.fromkeys([*founders, *added], 24))
            self.assertEqual(len(set(self.members())), 4, "the shards are on four groups of three nodes")

            for name in reversed(added):
                self.ctl("drain", name)
                self.ctl("remove", name)
                cluster.end_of(name, 60)
                counts = [node["replicas"] for node in self.view()["nodes"] if node["data_centre"] == added[name]]
                self.assertEqual(set(counts), {96 // len(counts)})
            self.assertEqual(self.counts(), dict.fromkeys(founders, 96))
        load.check(self)
        self.audit()


if __name__ == "__main__":
    unittest.main()
