#!/usr/bin/env python3
"""Clusters with many nodes in a data centre: what they send, what `ledgerctl capacity` says they send, and what they survive."""
import json
import os
import pathlib
import subprocess
import tempfile
import unittest
from typing import Any

TOLERANCE = 0.25


def run(program: str, *arguments: object) -> subprocess.CompletedProcess[str]:
    return subprocess.run([os.path.join(os.environ["PAXLEDGER_BIN"], program), *map(str, arguments)], capture_output=True, text=True, check=False)


class ScaleCase(unittest.TestCase):
    def simulate(self, *arguments: object) -> Any:
        report = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()), "report.json")
        done = run("ledger-sim", *arguments, "--report", report)
        self.assertEqual(done.returncode, 0, done.stdout[-3000:] + done.stderr[-3000:])
        print(done.stdout)
        return json.loads(report.read_text(encoding="utf-8"))

    def plan(self, *flags: object) -> Any:
        done = run("ledgerctl", "capacity", "--json", "--years", 0.001, *flags)
        self.assertEqual(done.returncode, 0, done.stderr)
        return json.loads(done.stdout)

    def check_cluster(self, data_centres: int, nodes: int, shards: int) -> None:
        """The simulator itself fails if an acknowledged transfer is lost."""
        report = self.simulate("--scale", "--dcs", data_centres, "--nodes-per-dc", nodes, "--shards", shards)
        self.assertGreater(report["in_flight_at_loss"], 0)
        self.assertGreater(report["transfers_checked"], report["singles"]["transfers"] + report["batches"]["transfers"])
        for name, batched in (("singles", 0), ("batches", 100)):
            load = report[name]
            plan = self.plan("--transfers", load["transfers"] / load["seconds"], "--batched", batched, "--peak", 1, "--data-centres", data_centres,
                             "--nodes-per-dc", nodes, "--shards", shards, "--single-loop-us", 1, "--batched-loop-us", 1, "--batched-hop-us", 1,
                             "--batched-cpu-us", 1)
            self.assertEqual(plan["clusters"], 1)
            counted = {"messages_per_transfer": load["messages"] / load["transfers"], "peer_bytes_per_transfer": load["bytes"] / load["transfers"]}
            if not batched:  # there are too few batches to reach the nodes evenly
                counted["busiest_node_share"] = load["busiest_share"]
            for field, value in counted.items():
                print(f"{name}, {field}: simulated {value:.4g}, predicted {plan[field]:.4g} ({plan[field] / value - 1:+.0%})")
                with self.subTest(load=name, field=field):
                    self.assertAlmostEqual(plan[field] / value, 1, delta=TOLERANCE)


class SmallClusters(ScaleCase):
    def test_four_nodes_in_each_of_three_data_centres(self) -> None:
        self.check_cluster(3, 4, 96)

    def test_shards_that_do_not_divide_evenly_in_five_data_centres(self) -> None:
        self.check_cluster(5, 3, 20)


class LargeCluster(ScaleCase):
    def test_96_nodes_with_1024_shards(self) -> None:
        self.check_cluster(3, 32, 1024)


class SharedHosts(ScaleCase):
    FAULTS = {"host crash", "clock of a host set"}

    def faults(self, seeds: str, *flags: object) -> set[str]:
        return set(self.simulate("--seeds", seeds, "--nodes-per-dc", 2, "--dcs", 3, "--seconds", 15, "--transfers", 100, *flags)["faults"])

    def test_fresh_seeds_crash_a_host_and_move_its_clock(self) -> None:
        self.assertLessEqual(self.FAULTS, self.faults("1000001..1000008"))

    def test_older_levels_have_no_shared_hosts(self) -> None:
        self.assertFalse(self.FAULTS & self.faults("1000001..1000003", "--level", 12))


class Shapes(ScaleCase):
    def test_a_plan_has_whole_machines_within_the_limits_of_a_cluster(self) -> None:
        plan = self.plan("--transfers", 1e7, "--nodes-per-machine", 8, "--frame-us", 0)
        self.assertGreater(plan["clusters"], 1)
        self.assertEqual((plan["nodes_per_data_centre"], plan["machines"]), (40, plan["clusters"] * 15))
        self.assertEqual(self.plan("--transfers", 1e7, "--data-centres", 1, "--frame-us", 0)["shards"], 1024)

    def test_nodes_beyond_the_busy_shards_do_not_help(self) -> None:
        self.assertEqual([self.plan("--transfers", 1, "--shards", 12, "--busy-shards", 4, "--nodes-per-dc", nodes)["busiest_node_share"]
                          for nodes in (1, 3, 4, 8)], [1, 0.5, 0.25, 0.25])
        self.assertLessEqual(self.plan("--transfers", 1e6, "--shards", 12)["nodes_per_data_centre"], 12)

    def test_one_event_loop_limits_a_node_with_many_cores(self) -> None:
        flags = ("--transfers", 1000, "--peak", 1, "--accounts", 1, "--single-loop-us", 100, "--idle-loop-us", 0, "--frame-us", 0)
        for cores in (2, 4):
            self.assertAlmostEqual(self.plan(*flags, "--cores", cores)["ledger_transfers_max"], 6000, places=3)

    def test_an_impossible_shape_is_rejected(self) -> None:
        for flags, complaint in ((("--nodes-per-dc", 43), "at most 128"), (("--shards", 1025), "--shards must be a number from 0 to 1024"),
                                 (("--shards", 4, "--busy-shards", 5), "must not exceed"), (("--nodes-per-dc", 1.5), "whole number"),
                                 (("--data-centres", 2), "3 to 7"), (("--nodes-per-dc", 40, "--cores", 0.1), "idle traffic")):
            done = run("ledgerctl", "capacity", "--transfers", 1, *flags)
            self.assertEqual(done.returncode, 2, flags)
            self.assertIn(complaint, done.stderr)


if __name__ == "__main__":
    unittest.main()
