#!/usr/bin/env python3
"""Follows docs/operating/kubernetes.md against a real control plane, with real nodes in the pods. See kubernetes_cluster.py.

usage: kubernetes_test.py [Class.test...], as unittest
"""
import contextlib
import http.client
import json
import pathlib
import re
import shutil
import ssl
import subprocess
import textwrap
import unittest

from backups import Backup
from cluster import BIN, ROOT, Cluster, until
from kubernetes_cluster import MISSING_IMAGE, ControlPlane, Kubelet
from payers import Payers, open_accounts, total
from servers import free_port_range

PACKAGE = pathlib.Path(ROOT, "ops/package")
FIRST_MANIFEST = pathlib.Path(__file__).resolve().with_name("kubernetes_first_manifest.yaml")  # what people ran before the chart
PATIENCE = 300  # seconds


def blocks(heading, name="kubernetes.md"):
    """The shell commands under a heading of the manual."""
    page = pathlib.Path(ROOT, "docs/operating", name).read_text(encoding="utf-8")
    section = page.split(f"\n## {heading}\n")[1].split("\n## ")[0]
    return [textwrap.dedent(block) for block in re.findall(r"```sh\n(.*?) *```", section, re.S)]


NAMESPACE, FUNCTIONS, WITHOUT_RELEASE, START = blocks("Install")


class Kubernetes(unittest.TestCase):
    def prepare(self, cluster=None, **values):
        """Everything up to the first `deploy`. `cluster` provides the files and the ports; the kubelet starts its nodes."""
        self.plane = self.enterContext(ControlPlane()).start()
        self.cluster = cluster or self.enterContext(Cluster(shards=2))
        self.nodes = dict(zip("abcde", self.cluster.names))
        self.work = self.plane.folder / "work"
        for name in self.cluster.names:
            self.write_files(name)
        (self.work / "values.yaml").write_text(json.dumps({"rollout": {"minReadySeconds": 1}, **values}))
        self.kubelet = self.enterContext(Kubelet()).start(
            self.plane, lambda pod, _, path: self.cluster.call(self.nodes[pod.split("-")[2]], "GET", path)[0] == 200)
        self.sh(NAMESPACE)
        for key in list(self.nodes)[3:]:
            self.sh(f"kubectl create secret generic paxledger-zone-{key} --from-file {self.nodes[key]}")

    def write_files(self, name):
        folder = self.work / name
        folder.mkdir(parents=True)
        config = self.cluster.config(name) | {"data_dir": "/var/lib/paxledger", "master_key_file": "/var/lib/paxledger-keys/master.key",
                                              "memory_dir": "/run/paxledger", "stop_notice_ms": 0}
        for part in (config, config["https"], config["peers"]):
            for key in part.keys() & {"genesis", "signing_key", "certificate", "private_key", "ca"}:
                part[key] = pathlib.Path(shutil.copy(part[key], folder)).name
        (folder / "ledgerd.json").write_text(json.dumps(config))

    def sh(self, script, check=True):
        script = re.sub(r"--timeout \w+", f"--timeout {PATIENCE}s", FUNCTIONS + script)
        done = subprocess.run(["timeout", "--verbose", str(2 * PATIENCE), "bash", "-euo", "pipefail", "-c", script], cwd=self.work, text=True,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, env={**self.plane.environment, "chart": str(PACKAGE / "chart")},
                              check=False)
        if check and done.returncode != 0:
            self.fail(script + done.stdout + "".join(f"\n{pod.name}:\n{pod.log()[-1500:]}" for pod in self.kubelet.named("")))
        return done.stdout

    def start(self, script=START):
        self.sh(script)
        open_accounts(self.cluster)
        self.paid = 0
        self.pay()
        self.kubelet.count_from_now()

    def pay(self, node="dc1"):
        transfer = {"id": f"pay-{self.paid}", "debit_account": "bank", "credit_account": "alice-0", "amount": "1"}
        self.assertEqual(self.cluster.call(node, "POST", "/v1/ledgers/main/transfers", transfer)[0], 201)
        self.paid += 1

    def check_data(self):
        self.assertEqual([total(self.cluster, name) for name in self.cluster.names], [self.paid] * len(self.nodes))
        self.cluster.ledgerctl("audit", "quick", "--wait", "60s")

    def pods(self, key=""):
        return self.kubelet.named(f"paxledger-zone-{key}")

    def replaced(self, script):
        """Runs commands, and returns the zones that got a new pod, in order."""
        before = len(self.pods())
        self.sh(script)
        return "".join(pod.name.split("-")[2] for pod in self.pods()[before:])

    def await_rollout_log(self, line):
        until(lambda: any(pod.is_running() and pod.log().endswith(line + "\n") for pod in self.kubelet.named("paxledger-rollout")), PATIENCE, line)

    def crash(self, key):
        pod = self.pods(key)[-1]
        with self.kubelet.lock:
            pod.kill()
        until(lambda: pod.is_running() and pod.passes_probe(), PATIENCE, "the container is ready again")

    def identity(self, key):
        return (self.kubelet.volume(f"data-paxledger-zone-{key}-0") / "NODE").read_text()

    def eviction(self, key):
        """The status that a drain would get."""
        name = f"paxledger-zone-{key}-0"
        return self.kubelet.call("POST", f"pods/{name}/eviction?dryRun=All",
                                 {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": name}})[0]

    def await_budget(self, healthy):
        path = "/apis/policy/v1/namespaces/paxledger/poddisruptionbudgets/paxledger"
        until(lambda: self.plane.call("GET", path)[1]["status"]["currentHealthy"] == healthy, PATIENCE, f"the budget counts {healthy} pods")

    def test_helm_replaces_one_zone_at_a_time(self):
        self.prepare()
        self.start()
        self.assertEqual(self.replaced("deploy; wait_for_pods"), "")
        payers = Payers(self.cluster, self.cluster.names, 3, "upgrade")
        try:
            self.assertEqual(self.replaced("deploy --set image.tag=next; wait_for_pods"), "abc")
        finally:
            payers.stop()
        self.assertEqual({pod.spec["containers"][0]["image"] for pod in self.pods()[3:]}, {"paxledger:next"})
        # A request that met a stopping node may or may not be booked.
        booked = total(self.cluster, "dc1") - self.paid
        self.assertTrue(0 < len(payers.posted) <= booked <= len(payers.posted) + len(payers.others))
        self.paid += booked
        self.assertEqual(self.replaced(blocks("Upgrade or restart")[1]), "abc")
        self.sh("deploy --set zones.a.hold=true --set zones.c.hold=true")
        self.await_rollout_log("waiting: " + "; ".join(f"paxledger-zone-{key}-0 is on hold, because zones.{key}.hold is set" for key in "ac"))
        self.assertEqual([len(self.pods(key)) for key in "abc"], [3, 4, 3])
        self.assertEqual(self.replaced(blocks("Upgrade or restart")[0]), "ac")
        self.assertEqual(self.kubelet.most_down, 1)
        self.check_data()

    def test_a_machine_with_two_nodes_goes_as_a_whole(self):
        self.plane = self.enterContext(ControlPlane()).start()
        self.work = self.plane.folder / "paxledger-setup"
        port, hosts = free_port_range(2), {"a": "127.0.0.11", "b": "127.0.0.12", "c": "127.0.0.13"}
        subprocess.run([f"{BIN}/ledgerd", "setup", "create", "--folder", self.work, "--shards=4", "--nodes-per-host=2", f"--https-port={port}",
                        f"--peer-port={free_port_range(2)}", "--nodes=dc1={a},dc2={b},dc3={c}".format(**hosts)], check=True, capture_output=True)
        for path in self.work.glob("*/ledgerd.json"):
            path.write_text(json.dumps(json.loads(path.read_text()) | {"memory_dir": "/run/paxledger", "stop_notice_ms": 0}))
        (self.work / "values.yaml").write_text(json.dumps({"rollout": {"minReadySeconds": 1}, "zones": dict.fromkeys("abc", {"nodes": 2})}))
        tls = ssl.create_default_context(cafile=self.work / "ca.pem")

        def probe(pod, index, path):
            with contextlib.closing(http.client.HTTPSConnection(hosts[pod.split("-")[2]], port + index, context=tls, timeout=10)) as connection:
                connection.request("GET", path)
                return connection.getresponse().status == 200

        self.kubelet = self.enterContext(Kubelet()).start(self.plane, probe)
        namespace = NAMESPACE[:NAMESPACE.index("kubectl create secret")]
        self.sh(namespace + blocks("Run several nodes in a data centre")[0].replace("1 2 3 4", "1 2") + START)
        ledgerctl = f"./env.sh {BIN}/ledgerctl"
        pay = ledgerctl + " transfer create --debit a --credit b --amount 1.00 --id "
        self.sh("".join(f"{ledgerctl} account create {name} --asset USD/2\n" for name in "ab") + pay + "first")
        self.kubelet.count_from_now()
        self.await_budget(3)
        self.assertEqual(self.eviction("a"), 201)
        self.sh("deploy --set zones.a.state=stopped; kubectl wait pod/paxledger-zone-a-0 --for delete --timeout 5m")
        self.await_budget(2)
        self.assertEqual(self.eviction("b"), 429)
        self.sh(pay + "second")
        self.assertEqual(self.replaced("deploy --set image.tag=next; wait_for_pods"), "abc")
        self.assertEqual(self.kubelet.most_down, 1)
        self.assertIn("verdict: pass", self.sh(f"{ledgerctl} audit quick --wait 60s"))

    def test_a_bad_change_stops_at_the_first_zone(self):
        self.prepare()
        self.start(WITHOUT_RELEASE + START)
        for change, stuck in (("extraArgs={--no-such-flag}", lambda pod: 64 in pod.exits),
                              ("image.tag=missing", lambda pod: pod.spec["containers"][0]["image"] == MISSING_IMAGE)):
            self.sh(WITHOUT_RELEASE + f"deploy --set '{change}'")
            changed = until(lambda: [key for key in "abc" if stuck(self.pods(key)[-1])], PATIENCE, f"a zone has the change {change}")
            self.assertEqual(changed, ["a"])
            self.await_rollout_log("waiting: paxledger-zone-a-0 is not ready")
            self.await_budget(2)
            self.assertEqual(self.eviction("b"), 429)
            self.pay("dc2")
            self.sh(WITHOUT_RELEASE + START)
        self.assertEqual([len(self.pods(key)) for key in "abc"], [5, 1, 1])
        self.assertEqual(self.kubelet.most_down, 1)
        self.check_data()

    def test_nothing_is_replaced_while_a_zone_is_down(self):
        self.prepare()
        self.start(f"kubectl apply --filename {PACKAGE}/kubernetes.yaml; wait_for_pods")
        self.await_budget(3)
        self.assertEqual(self.eviction("a"), 201)
        # Pod Security rejects the host's folder, so zone a gets no new pod at all.
        self.assertIn("hostPath", self.sh(WITHOUT_RELEASE + "deploy --set hostMemory=true"))
        until(lambda: "violates PodSecurity" in json.dumps(self.kubelet.get("events")), PATIENCE, "the new pod is rejected")
        self.await_rollout_log("waiting: paxledger-zone-a-0 is not ready")
        self.await_budget(2)
        self.assertEqual(self.eviction("b"), 429)
        self.assertEqual(self.kubelet.most_down, 1)
        # The pod's own memory folder is enough for a container that restarts.
        self.crash("b")
        self.assertEqual([len(self.pods(key)) for key in "abc"], [1, 1, 1])
        self.assertEqual(self.replaced("kubectl label --overwrite namespace paxledger pod-security.kubernetes.io/enforce=privileged\n"
                                       + WITHOUT_RELEASE + "deploy --set hostMemory=true; wait_for_pods"), "abc")
        self.check_data()

    def start_first_manifest(self):
        self.prepare()
        self.start("kubectl label --overwrite namespace paxledger pod-security.kubernetes.io/enforce=privileged\n"
                   f"kubectl apply --filename {FIRST_MANIFEST}\n"
                   "kubectl wait statefulset --all --for 'jsonpath={.status.readyReplicas}=1' --timeout 5m")

    def test_the_first_manifest_stops_all_zones(self):
        """Shows that the other tests would notice."""
        self.start_first_manifest()
        self.sh(f"sed s/paxledger:0.9.0/{MISSING_IMAGE}/ {FIRST_MANIFEST} | kubectl apply --filename -")
        until(lambda: self.kubelet.most_down == 3, PATIENCE, "all pods are down")

    def test_moving_from_the_first_manifest(self):
        self.start_first_manifest()
        listing = "kubectl get pvc,service,secret --selector owner!=helm --output custom-columns=:metadata.name,:metadata.uid"
        before = self.sh(listing)
        check, apply, enforce, adopt = blocks("Move from the earlier manifest", "upgrades.md")
        self.assertIn("Forbidden", self.sh(check.replace("values.yaml", "values.yaml --set storage.data.size=5Gi"), check=False))
        self.assertEqual(self.replaced(check), "")
        self.assertEqual(self.replaced(apply), "abc")
        self.assertNotIn("Warning", self.sh(enforce), "a running pod violates the level")
        self.pay()
        self.assertEqual(self.replaced(adopt + "wait_for_pods"), "")
        self.assertEqual(self.replaced("deploy --set image.tag=next; wait_for_pods"), "abc")
        self.assertEqual(self.sh(listing), before)
        self.assertEqual(self.kubelet.most_down, 1)
        self.check_data()

    def test_a_lost_volume_rejoins_once(self):
        self.prepare()
        self.start()
        delete, rejoin, finish = blocks("Replace a lost volume")
        self.sh(delete)
        self.pay()
        self.assertEqual(self.replaced(rejoin), "b")
        self.cluster.ledgerctl("cluster", "wait", "--timeout", f"{PATIENCE}s")
        identity = self.identity("b")
        self.assertIn("number 4\n", identity)
        self.crash("b")
        self.assertEqual(self.replaced(finish), "b")
        self.sh("deploy --set zones.c.state=maintenance")
        until(lambda: len(self.pods("c")) == 2 and self.pods("c")[-1].is_running(), PATIENCE, "zone c is idle")
        self.pay()  # with the vote of zone b
        self.assertEqual(self.replaced(START), "c")
        self.assertEqual(self.identity("b"), identity)
        self.assertEqual(self.kubelet.most_down, 1)
        self.check_data()

    def test_keep_data_takes_one_node_number(self):
        self.prepare(self.enterContext(Cluster(names=[f"dc{n}" for n in range(1, 6)], shards=2)),
                     zones={"d": {"zone": "zone-d"}, "e": {"zone": "zone-e"}})
        self.start()
        # Zone b loses its pod and its memory folder while zone e is down.
        self.sh("deploy --set zones.e.state=stopped; kubectl wait pod/paxledger-zone-e-0 --for delete --timeout 5m")
        with self.kubelet.lock:
            self.pods("b")[-1].kill()
            self.sh("kubectl delete pod paxledger-zone-b-0 --wait=false")
        until(lambda: "dc2: its disk may be an older copy" in self.cluster.ledgerctl("status", check=False).stdout, PATIENCE,
              "zone b cannot verify its disk")
        rejoin, delete = blocks("Rejoin with the existing data")
        for count in (3, 4):
            self.sh(rejoin.rstrip() + " --set zones.e.state=stopped\n" + delete)
            until(lambda: len(self.pods("b")) == count and self.pods("b")[-1].passes_probe(), PATIENCE, "zone b is ready")
            self.cluster.ledgerctl("cluster", "wait", "--timeout", f"{PATIENCE}s")
            self.assertIn("number 6\ndata kept\n", self.identity("b"))
        self.crash("b")
        self.assertEqual(self.replaced(START), "eb")
        self.assertEqual(self.replaced(rejoin + "wait_for_pods"), "b")
        self.assertIn("number 6\ndata kept\n", self.identity("b"))
        self.pay()
        self.check_data()

    def test_a_backup_is_restored_once(self):
        self.cluster, self.paid = self.enterContext(Cluster(shards=2)), 0
        old = self.cluster
        old.start()
        old.wait_ready()
        open_accounts(old)
        self.pay()
        backup = Backup(self, old)
        backup.copy()
        for name in old.names:
            old.kill(name)
        self.prepare(self.enterContext(Cluster(restore=["--restore", backup.url, "--identity", backup.key])))
        self.kubelet.call("POST", "persistentvolumeclaims", {"metadata": {"name": "backup"}, "spec": {
            "accessModes": ["ReadOnlyMany"], "resources": {"requests": {"storage": "1Gi"}}}})
        shutil.copytree(backup.url, self.kubelet.volume("backup"))
        shutil.copy(backup.key, self.work / "backup.key")
        (self.work / "restore.yaml").write_text('restore: {from: "file:/mnt/backup", volume: {persistentVolumeClaim: {claimName: backup}}}')
        secret, load, start = blocks("Restore a backup")
        self.sh(secret + load)
        self.assertEqual([pod.exits for pod in self.pods()], [[0]] * 3)
        (self.kubelet.volume("data-paxledger-zone-b-0") / "RESTORING").touch()  # as after an interruption
        self.sh("kubectl delete pod paxledger-zone-{a,b}-0 --wait=false")
        until(lambda: len(self.pods()) == 5, PATIENCE, "zones a and b have new pods")
        self.sh(load)
        self.assertIn("Nothing was changed", self.pods("a")[-1].log())
        self.assertIn("restored", self.pods("b")[-1].log())
        self.sh(start)
        self.pay()
        self.sh("helm rollback paxledger 1")
        self.await_rollout_log("waiting: " + "; ".join(f"paxledger-zone-{key}-0 is on hold, because restore.from is set" for key in "abc"))
        self.check_data()


if __name__ == "__main__":
    unittest.main()
