#!/usr/bin/env python3
"""Discovery, settings, releases, and what an operator sees, with real processes."""
import collections
import json
import re
import shutil
import signal
import subprocess
import time
import unittest
from pathlib import Path

from cluster import KEY, ROOT, Cluster, program, until

PAYMENT = {"debit_account": "a", "credit_account": "b", "amount": "1"}
TRANSFERS = "/v1/ledgers/main/transfers"


def plan(*flags):
    return json.loads(subprocess.run([program("ledgerctl"), "capacity", "--json", *flags], capture_output=True, check=True).stdout)


def published(section, row):
    """The numbers in a row of the benchmark page."""
    block = Path(ROOT, "docs/reference/benchmarks.md").read_text(encoding="utf-8").split(f"<!-- publish {section} -->")[1]
    cells = re.search(rf"^\| {row}[^|]*(.*)", block, re.MULTILINE)[1]
    return [float(number.replace(",", "")) for number in re.findall(r"\d[\d,.]*", cells)]


class Announcing(Cluster):
    def config(self, name):
        config = super().config(name)
        config["https"]["advertise"] = config["https"]["listen"]
        return config


class Fleet(unittest.TestCase):
    def begin(self, **config):
        cluster = self.cluster = self.enterContext(Announcing(shards=4))
        cluster.write_config("dc1", **config)
        cluster.start()
        cluster.wait_ready()
        for account in "ab":
            cluster.open_account(account)
        until(lambda: all("url" in door for door in self.read("/v1/doors")), 20, "all have announced their doors")
        return cluster

    def read(self, path, name="dc1"):
        status, body = self.cluster.call(name, "GET", path)
        self.assertEqual(status, 200, body)
        return body["data"]

    def ctl(self, *words, code=0):
        done = self.cluster.ledgerctl("cluster", *words, check=False)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout if code in (0, 5) else done.stderr

    def pay(self, rate):
        """Clients that know dc1 alone."""
        cluster = self.cluster
        self.load = self.enterContext(subprocess.Popen(
            [program("ledger-bench"), "--endpoints", f"https://127.0.0.1:{cluster.https['dc1']}", "--ca", cluster.ca, "--api-key-file",
             cluster.key_file, "--accounts", "500", "--rate", str(rate), "--warmup", "1ms", "--duration", "800s", "--json"], stdout=subprocess.PIPE))
        self.addCleanup(self.load.kill)
        self.wait_for_payments("dc3")

    def payments(self, name):
        return sum(minute["payments"] for minute in self.read("/v1/figures", name))

    def wait_for_payments(self, name):
        self.cluster.wait_ready(name)
        until(lambda: self.payments(name) > 10, 30, f"clients have found {name}")

    def assert_none_failed(self):
        self.load.send_signal(signal.SIGINT)
        result = json.loads(self.load.communicate(timeout=60)[0])
        print(result["accepted"], "accepted,", result["failed"], "failed")
        self.assertEqual((result["failed"], result["refused"]), (0, 0), result["first_failure"])

    def test_a_node_is_added_drained_and_replaced_while_clients_know_one_seed(self):
        cluster = self.begin()
        self.pay(200)
        cluster.prepare("dc1-b", "dc1")
        self.ctl("add-node", "dc1-b", "--dc", "dc1", "--peer", f"127.0.0.1:{cluster.peers['dc1-b']}")
        cluster.start("dc1-b")
        self.wait_for_payments("dc1-b")
        self.ctl("drain", "dc1")
        self.assertIn("drained", cluster.call("dc1", "GET", "/readyz")[1]["detail"])
        until(lambda: self.payments("dc1") == (time.sleep(1.5) or self.payments("dc1")), 20, "clients leave the drained node")
        until(lambda: cluster.ledgerctl("cluster", "remove", "dc1", check=False).returncode == 0, 60, "the seed is removed")
        cluster.names[0] = "dc1-b"
        cluster.kill("dc2")
        shutil.rmtree(cluster.data_dir("dc2"))
        cluster.start("dc2", entry=f"rejoin --seed 127.0.0.1:{cluster.peers['dc1-b']}")
        self.wait_for_payments("dc2")
        self.assertNotIn("a peer is not responding", cluster.log("dc2"), "the seed is asked before the founder that is gone")
        self.ctl("wait")
        self.assert_none_failed()

    def test_a_setting_that_makes_a_data_centre_slow_is_taken_back(self):
        self.begin()
        self.pay(1500)
        self.assertIn("with dc2", self.ctl("set", "payment.gather_us=100000", "--dc", "dc2", "--step", "1s", "--why", "fewer syncs"))
        self.assertIn("another rollout is in progress", self.ctl("set", "calls.hedge=off", code=1))
        said = self.ctl("release", "wait", "--timeout", "200s", code=5)
        print(said)
        self.assertRegex(said, r"was rolled back at .*payments in dc2 took [0-9.]+ times their usual time")
        self.assertEqual(self.cluster.call("dc2", "GET", "/v1/cluster/settings")[1]["values"], [])
        self.assert_none_failed()

    def test_a_node_whose_new_program_is_worse_rests(self):
        cluster = self.begin()
        self.pay(1500)
        self.assertEqual(self.ctl("upgrade", "next", "--program", "2.0", "--step", "1s", "--timeout", "200s"), "dc1\n")
        for _ in range(10):  # three are enough, unless one ends before it has answered the judge
            if any(change["state"] == "taken_back" for change in self.read("/v1/cluster/changes", "dc2")):
                break
            cluster.kill("dc1")
            cluster.start("dc1")
            until(lambda: "serving" in cluster.log("dc1").rsplit("memory for caches", 1)[1], 30, "it runs")
            time.sleep(2)
        self.assertIn("rolled back", self.ctl("upgrade", "watch", "dc1", "--timeout", "60s", code=5))
        self.assertEqual([door["state"] for door in self.read("/v1/doors")], ["resting", "active", "active"])
        self.assertIn("dc1 is cordoned", self.ctl("upgrade", "next", "--program", "2.0", code=1))
        self.ctl("set", "node.rest=0", "--node", "dc1")
        cluster.wait_ready()
        self.assert_none_failed()

    def test_node_cordon_is_an_alias_of_node_rest(self):
        cluster = self.begin()
        status, answer = cluster.call("dc1", "PUT", "/v1/cluster/settings/node.cordon", {"value": "on", "node": "dc3"})
        self.assertEqual(status, 200, answer)
        self.assertEqual(cluster.call("dc1", "GET", "/v1/cluster/settings")[1]["values"], [{"name": "node.rest", "node": "dc3", "value": "1"}])
        self.assertEqual([door["state"] for door in self.read("/v1/doors")], ["active", "active", "resting"])
        self.assertIn("node.rest=0 (dc3)", self.ctl("set", "node.cordon=off", "--node", "dc3"))

    def test_a_setting_holds_is_remembered_and_undone(self):
        cluster = self.begin(log_format="json")
        self.assertIn("from 50 to 60000", self.ctl("set", "request.timeout_ms=3s", code=1))
        self.assertIn("ledger_not_found", self.ctl("set", "request.timeout_ms=300", "--ledger", "nobody", code=1))
        self.assertIn("in effect since", self.ctl("set", "log.requests=on", "--at-once", "--why", 'a "reason"\n'))
        change, = self.read("/v1/cluster/changes")
        self.assertEqual((change["by"], change["why"], change["value"]), ("test", 'a "reason"\n', "1"))

        def logged(request_id):
            connection = cluster.connect("dc1")
            self.addCleanup(connection.close)
            connection.request("GET", "/v1/ledgers", headers={"Authorization": f"Bearer {KEY}", "Request-Id": request_id})
            connection.getresponse()
            return [(line["key"], line["status"]) for line in map(json.loads, cluster.log("dc1").splitlines())
                    if line.get("request_id") == request_id]
        for number, (entry, expected) in enumerate((("run --default-settings", []), ("run", [("test", 200)]))):
            cluster.kill("dc1")
            cluster.start("dc1", entry=entry)
            cluster.wait_ready()
            self.assertEqual(logged(f"r{number}"), expected)
        self.assertRegex(self.ctl("settings"), r"log.requests +1 \(everywhere\)")
        self.ctl("undo", str(change["version"]))
        self.assertEqual(logged("undone"), [])
        self.assertEqual(len(self.ctl("history").splitlines()), 3)

        self.ctl("set", "request.timeout_ms=200", "--at-once")
        for name in ("dc2", "dc3"):
            cluster.processes[name].send_signal(signal.SIGSTOP)
        began = time.monotonic()
        self.assertIn(cluster.call("dc1", "POST", TRANSFERS, PAYMENT)[0], (202, 503))
        self.assertLess(time.monotonic() - began, 0.9, "it waited until the node noticed the lost majority, which takes a second")
        status, problem = cluster.call("dc1", "PUT", "/v1/cluster/settings/log.requests", {"value": "1", "at_once": True})
        self.assertEqual((status, problem["retryable"]), (503, False), "it may come into force when the others are back")
        until(lambda: "NoQuorum" in [alert["name"] for alert in self.read("/v1/alerts")], 20, "the node says what is wrong")

    def test_undo_takes_what_is_meant_and_an_upgrade_has_an_end(self):
        cluster = self.begin()
        self.assertIn("no rollout", self.ctl("release", "status"))
        self.ctl("set", "calls.hedge=0")
        self.ctl("set", "log.requests=1", "--at-once")
        self.assertIn("calls.hedge", self.ctl("release", "undo"))
        self.assertRegex(self.ctl("release", "status"), "calls.hedge=0 .* rolled back")

        def values():
            return [value["name"] for value in cluster.call("dc1", "GET", "/v1/cluster/settings")[1]["values"]]
        self.assertEqual(values(), ["log.requests"])
        self.assertEqual(cluster.call("dc1", "GET", "/v1/ledgers?nonsense=1")[0], 400)
        self.assertRegex(cluster.log("dc1"), "status=400 key=test")
        for _ in range(2):
            self.ctl("undo", "last", "--why", "enough")
            self.assertEqual(values(), [])
        self.ctl("set", "node.program=9", "--at-once", code=2)
        self.assertEqual([self.ctl("upgrade", "next", "--program", "9", "--at-once") for _ in range(4)], ["dc1\n", "dc2\n", "dc3\n", ""])

    def test_a_node_that_stops_says_so_and_serves_on(self):
        cluster = self.begin(stop_notice_ms=3000)
        cluster.processes["dc1"].terminate()
        until(lambda: cluster.call("dc1", "GET", "/readyz")[0] == 503, 2, "it is not ready")
        self.assertEqual(cluster.call("dc1", "POST", TRANSFERS, PAYMENT)[0], 201)
        self.assertEqual(cluster.end_of("dc1"), 0)

    def test_a_payment_for_other_books_is_not_booked(self):
        cluster = self.begin()
        for books, status in (("other", 503), (cluster.call("dc1", "GET", "/v1/doors")[1]["books"], 201)):
            connection = cluster.connect("dc1")
            self.addCleanup(connection.close)
            connection.request("POST", TRANSFERS, json.dumps(PAYMENT),
                               {"Authorization": f"Bearer {KEY}", "Content-Type": "application/json", "Books-Id": books})
            self.assertEqual(connection.getresponse().status, status)
        self.assertEqual(cluster.balance("dc1", "b"), 1)

    def test_an_address_that_clients_could_not_use_is_refused(self):
        with Cluster(names=("dc1",)) as cluster:
            for address, words in (("pay.example:7101", "is not valid for pay.example"), ("0.0.0.0:7101", "at which clients reach this node")):
                cluster.write_config("dc1", https={**cluster.config("dc1")["https"], "advertise": address})
                cluster.start()
                self.assertEqual(cluster.end_of("dc1"), 78)
                self.assertIn(words, cluster.log("dc1"))

    def test_each_metric_is_declared_and_within_its_bound(self):
        cluster = self.begin()
        self.assertEqual(cluster.call("dc1", "PUT", "/v1/backups/vault", {"age_seconds": 90})[0], 200)
        until(lambda: "BackupOld" in cluster.ledgerctl("alerts").stdout, 10, "the age of the backup is an alert")
        self.assertEqual([backup["writer"] for backup in self.read("/v1/backups")], ["vault"])
        self.assertEqual(self.read("/v1/audit/in-doubt"), [])
        bounds = {f"paxledger_{name}": int(most or 1) for name, most in
                  re.findall(r'\{"(\w+)",[^}]*"(?:,\s+(\d+))?\}', Path(ROOT, "base/metrics/metric_catalog.cc").read_text())}
        named = {name for folder in ("api", "cluster", "ops", "replication", "services", "txn")
                 for source in Path(ROOT, folder).rglob("*")
                 if source.suffix in (".cc", ".h") for name in re.findall(r'"(paxledger_\w+)["{]', source.read_text())}
        self.assertEqual(named - set(bounds), set())
        text = cluster.call("dc1", "GET", "/metrics")[1]
        self.assertEqual(re.findall(r"# TYPE (\w+)", text), re.findall(r"# HELP (\w+) .+ \[.+\]", text))
        series = collections.Counter(name.removesuffix("_count") for name in re.findall(r"^\w+", text, re.MULTILINE))
        self.assertEqual([name for name, most in bounds.items() if series[name] > most], [])

    def test_capacity_grows_with_what_is_asked(self):
        small = plan("--transfers", "10", "--years", "1", "--accounts", "1", "--disk-bytes", "205")
        self.assertEqual((small["clusters"], small["nodes"]), (1, 3))
        self.assertAlmostEqual(small["disk_tb_per_node"], 10 * 31_557_600 * 205 / 0.7 / 1e12, places=6)
        tenants = plan("--transfers", "10", "--years", "1", "--accounts", "1", "--disk-bytes", "205", "--ledgers", "1e4", "--open-holds", "5e6")
        self.assertAlmostEqual(tenants["memory_gib_per_node"] - small["memory_gib_per_node"], 0.4, delta=0.15)
        self.assertAlmostEqual(tenants["disk_tb_per_node"] - small["disk_tb_per_node"], 0.005, delta=0.002)
        platform = plan("--transfers", "10", "--years", "1", "--accounts", "1", "--ledgers", "1e4", "--api-keys", "1e5", "--webhooks", "2e4",
                        "--event-streams", "1e4")
        measured_mib = 1722 - 59  # from `ops/bench/tenants limits`: at the limits, and with few ledgers
        self.assertAlmostEqual(1024 * (platform["memory_gib_per_node"] - small["memory_gib_per_node"]) / measured_mib, 1, delta=0.1)
        archived = plan("--transfers", "10", "--years", "1", "--accounts", "1", "--archive", "--keep-local-days", "10",
                        "--disk-bytes", "205", "--archived-disk-bytes", "40", "--archive-bytes", "100")
        self.assertAlmostEqual(archived["disk_tb_per_node"], 10 * (864_000 * 205 + (31_557_600 - 864_000) * 40) / 0.7 / 1e12, places=6)
        self.assertAlmostEqual(archived["archive_tb"], 10 * 31_557_600 * 100 / 1e12, places=6)
        indexed = plan("--transfers", "10", "--years", "1", "--accounts", "1", "--archive", "--keep-local-days", "0",
                       "--archived-disk-bytes", "40", "--indexed", "50", "--index-bytes", "200")
        self.assertAlmostEqual(indexed["disk_tb_per_node"], 10 * 31_557_600 * 140 / 0.7 / 1e12, places=6)
        large = plan("--transfers", "115741", "--reads", "1041667", "--years", "1", "--accounts", "1e9")
        self.assertGreater(large["clusters"], 1)
        self.assertLess(3 * large["nodes_per_data_centre"], 128)
        self.assertLessEqual(large["disk_tb_per_node"], 16)
        fitting = plan("--transfers", "500", "--years", "10", "--accounts", "5e6")
        for share, nodes in ((0.99, 1), (1.01, 2)):
            part = ["--transfers", str(share * fitting["ledger_transfers_max"]), "--accounts", str(share * fitting["ledger_accounts_max"])]
            self.assertEqual(plan(*part, "--years", "10")["nodes_per_data_centre"], nodes)
        for wrong in ("1,000", "nan", "-1"):
            self.assertRaises(subprocess.CalledProcessError, plan, "--transfers", wrong)

    def test_the_default_sizes_cover_the_benchmarks(self):
        load = ["--transfers", "10", "--years", "1", "--accounts", "1"]
        base, transfers = plan(*load), 10 * 31_557_600
        archived = plan(*load, "--archive", "--keep-local-days", "0")

        def disk(planned):
            return planned["disk_tb_per_node"] * 1e12 * 0.7

        def memory_of_each(flag):
            return (plan(*load, flag, "1e4")["memory_gib_per_node"] - base["memory_gib_per_node"]) * 2**30 / 1e4

        few, many, _ = published("tenants", "memory of a node")
        for name, planned, measured in [
                ("transfer", disk(base) / transfers, published("little-memory", "Disk bytes")[-1]),
                ("archived transfer", disk(archived) / transfers, published("archive", "disk on dc3")[0]),
                ("archive", archived["archive_tb"] * 1e12 / transfers, published("archive", "size in the archive")[0]),
                ("backup", base["backup_tb"] * 1e12 / transfers, published("restore", "size of the backup")[0]),
                ("hold", (disk(plan(*load, "--open-holds", "1e9")) - disk(base)) / 1e9, published("open-holds", "disk for each hold")[0]),
                ("ledger", memory_of_each("--ledgers"), (many - few) * 2**20 / 9900),
                ("key", memory_of_each("--api-keys"), published("tenant-memory", "key")[0]),
                ("webhook", memory_of_each("--webhooks"), published("tenant-memory", "webhook")[0]),
                ("stream", memory_of_each("--event-streams"), published("tenant-memory", "event stream")[0])]:
            with self.subTest(name):
                self.assertTrue(measured <= round(planned) <= 1.3 * measured, f"{planned:.0f} bytes are planned, and {measured:.0f} measured")


if __name__ == "__main__":
    unittest.main()
