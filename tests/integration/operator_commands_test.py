"""Routine tasks of an operator: the status, the doctor, a node that moves, and an update of tzdata."""
import json
import os
import shutil
import subprocess
import unittest

from backups import Backup
from cluster import Cluster, free_ports, until

ZONES = "/usr/share/zoneinfo"


class OperatorCommands(unittest.TestCase):
    def begin(self, cluster):
        cluster.start()
        cluster.wait_ready()
        return cluster

    def test_the_operator_role_sees_the_status_but_no_amount(self):
        cluster = self.begin(self.enterContext(Cluster(shards=2)))
        for account in ("a", "b"):
            cluster.open_account(account)
        cluster.ledgerctl("transfer", "create", "--debit", "a", "--credit", "b", "--amount", "76543.21")
        key_file = os.path.join(cluster.folder, "operator.key")
        cluster.ledgerctl("keys", "create", "operator", "--scopes", "operator", "--key-file", key_file)
        cluster.key_file = key_file

        def status():
            nodes = json.loads(cluster.ledgerctl("status", "--json", check=False).stdout)["data_centres"]
            return all("failure" not in node for node in nodes) and nodes
        nodes = until(status, 10, "all nodes know the key")
        self.assertEqual([(node["data_centre"], node["quorum"], node["applied"] > 0) for node in nodes],
                         [(name, True, True) for name in cluster.names])
        self.assertNotIn("7654321", json.dumps(cluster.call("dc1", "GET", "/v1/cluster/status")[1]))

    def test_the_status_lists_the_busiest_ledgers_only_for_a_key_with_all_ledgers(self):
        cluster = self.begin(self.enterContext(Cluster(shards=2)))
        for ledger in ("busy", "quiet"):
            cluster.ledgerctl("ledger", "create", ledger)
        cluster.ledgerctl("cluster", "set", "quota.per_second=1", "--ledger", "busy", "--at-once")
        statuses = []

        def is_rejected():
            statuses.append(cluster.call("dc1", "GET", "/v1/ledgers/busy/accounts")[0])
            return statuses.count(429) >= 5
        until(is_rejected, 20, "the quota is in force")
        cluster.call("dc1", "GET", "/v1/ledgers/quiet/accounts")
        nodes = json.loads(cluster.ledgerctl("status", "--ledgers", "--json").stdout)["data_centres"]
        self.assertEqual(nodes[0]["busiest_ledgers"],
                         [{"ledger": "busy", "requests": len(statuses), "rejected": 5}, {"ledger": "quiet", "requests": 1, "rejected": 0}])
        self.assertRegex(cluster.ledgerctl("status", "--ledgers").stdout, rf"dc1 .* busy +{len(statuses)} +5\n")

        key_file = os.path.join(cluster.folder, "tenant.key")
        cluster.ledgerctl("keys", "create", "tenant", "--scopes", "*", "--ledgers", "quiet", "--key-file", key_file)
        cluster.key_file = key_file
        until(lambda: cluster.ledgerctl("account", "list", "--ledger", "quiet", check=False).returncode == 0, 10, "the key works")
        denied = cluster.ledgerctl("status", "--ledgers", check=False)
        self.assertNotIn("busy", denied.stdout + denied.stderr)

    def test_the_doctor_names_each_mistake_and_is_quiet_without_one(self):
        cluster = self.begin(self.enterContext(Cluster(shards=2)))

        def findings():
            done = cluster.ledgerctl("doctor", "--json", check=False)
            found = {(one["check"], one["node"]) for one in json.loads(done.stdout)["findings"]}
            self.assertEqual(done.returncode, 5 if found else 0)
            return found
        self.assertEqual(findings(), {("backup_missing", name) for name in cluster.names})
        Backup(self, cluster).start_writer()
        until(lambda: not findings(), 30, "nothing is wrong")

        secret, ca = (os.path.join(cluster.folder, name) for name in ("other.secret", "short.pem"))
        with open(secret, "w", encoding="utf-8") as file:
            file.write("7" * 64)
        os.chmod(secret, 0o666)
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-days", "3", "-subj", "/CN=clients", "-keyout", os.devnull,
                        "-out", ca], check=True, capture_output=True)
        cluster.kill("dc3")
        cluster.stop("dc2")
        cluster.write_config("dc2", door_key_file=secret, https={**cluster.config("dc2")["https"], "client_ca": ca})
        cluster.start("dc2")
        wanted = {("secret_file_exposed", "dc2"), ("certificate_expires", "dc2"), ("signing_secret_differs", "dc1"),
                  ("signing_secret_differs", "dc2"), ("node_not_checked", "dc3")}
        until(lambda: findings() == wanted, 60, "all mistakes are found")
        self.assertIn("dc2: a certificate in the file for client_ca expires within 14 days\n  fix: ", cluster.ledgerctl("doctor", check=False).stdout)

    def test_a_writer_that_cannot_report_warns_and_the_backup_counts_as_missing(self):
        cluster = self.begin(self.enterContext(Cluster(names=("dc1",), shards=2)))
        self.assertNotIn("ERROR", cluster.log("dc1"))
        admin, reader = cluster.key_file, os.path.join(cluster.folder, "reader.key")
        cluster.ledgerctl("keys", "create", "writer", "--scopes", "audit:read", "--key-file", reader)
        cluster.key_file = reader
        writer = Backup(self, cluster).start_writer()
        cluster.key_file = admin
        until(lambda: "BackupMissing" in [alert["name"] for alert in cluster.call("dc1", "GET", "/v1/alerts")[1]["data"]], 90, "the alert is raised")
        writer.terminate()
        self.assertEqual(writer.communicate(timeout=30)[1].count("the API key lacks the scope audit:run"), 1)

    def test_a_node_moves_to_another_peer_address_with_its_data(self):
        cluster = self.begin(self.enterContext(Cluster(shards=2)))
        for account in ("a", "b"):
            cluster.open_account(account)
        cluster.stop("dc2")
        address = "127.0.0.1:%d" % free_ports(1)[0]
        cluster.ledgerctl("cluster", "set-address", "dc2", "--peer", address)
        cluster.write_config("dc2", peers={**cluster.config("dc2")["peers"], "listen": address})
        cluster.start("dc2")
        cluster.wait_ready()
        # dc1 must find the new address after a restart too, and then needs dc2 for a majority.
        cluster.stop("dc1")
        cluster.start("dc1")
        cluster.wait_ready()
        cluster.kill("dc3")
        cluster.ledgerctl("transfer", "create", "--debit", "a", "--credit", "b", "--amount", "1.00")
        self.assertEqual(cluster.balance("dc2", "b"), 100)
        self.assertEqual(cluster.ledgerctl("cluster", "set-address", "dc9", "--peer", address, check=False).returncode, 1)

    def test_a_node_with_old_tzdata_does_not_undo_an_update(self):
        cluster = self.enterContext(Cluster(shards=2))
        # In this story Berlin gives up summer time, and so has the offsets of Lagos.
        for name, version, berlin in (("dc1", "2090b", "Africa/Lagos"), ("dc2", "2090a", "Europe/Berlin"), ("dc3", "2090a", "Europe/Berlin")):
            folder = os.path.join(cluster.folder, "zones-" + name)
            shutil.copytree(os.path.join(ZONES, "Europe"), os.path.join(folder, "Europe"))
            shutil.copy(os.path.join(ZONES, berlin), os.path.join(folder, "Europe", "Berlin"))
            with open(os.path.join(folder, "tzdata.zi"), "w", encoding="utf-8") as file:
                file.write(f"# version {version}\n")
            cluster.environment[name] = {"TZDIR": folder}
        self.begin(cluster)
        for ledger, zone in (("berlin", "Europe/Berlin"), ("paris", "Europe/Paris")):
            self.assertEqual(cluster.call("dc2", "POST", "/v1/ledgers", {"id": ledger, "time_zone": zone})[0], 201)
        self.assertEqual(cluster.call("dc1", "PATCH", "/v1/ledgers/berlin", {"time_zone": "Europe/Berlin"})[0], 200)

        for change in ({"day_ends": "17:00"}, {"time_zone": "Europe/Berlin"}):
            status, problem = cluster.call("dc2", "PATCH", "/v1/ledgers/berlin", change)
            self.assertEqual(status, 503, problem)
            self.assertIn("the cluster has used tzdata 2090b", problem["detail"])
        self.assertEqual(cluster.call("dc2", "PATCH", "/v1/ledgers/paris", {"day_ends": "17:00"})[0], 200)
        self.assertEqual(cluster.call("dc1", "PATCH", "/v1/ledgers/berlin", {"day_ends": "17:00"})[0], 200)
        findings = json.loads(cluster.ledgerctl("doctor", "--json", check=False).stdout)["findings"]
        self.assertEqual([one["node"] for one in findings if one["check"] == "tzdata_old"], ["dc2", "dc3"])


if __name__ == "__main__":
    unittest.main()
