#!/usr/bin/env python3
"""The Helm chart, its manifest and its scripts, without a control plane. kubernetes_test.py runs them.

usage: chart_test.py [Class.test...], as unittest
"""
import copy
import itertools
import json
import os
import pathlib
import runpy
import subprocess
import sys
import tempfile
import unittest

import jsonschema
import yaml

from cluster import ROOT
from kubernetes_cluster import TOOLS, need

PACKAGE = pathlib.Path(ROOT, "ops/package")
CHART = PACKAGE / "chart"


def objects(text):
    return {(one["kind"], one["metadata"]["name"]): one for one in yaml.safe_load_all(text) if one}


class Manifest(unittest.TestCase):
    def test_it_is_not_older_than_the_chart(self):
        subprocess.run([sys.executable, PACKAGE / "render", "--check"], check=True)
        jsonschema.validate(yaml.safe_load((CHART / "values.yaml").read_text()), json.loads((CHART / "values.schema.json").read_text()))

    def test_each_node_keeps_its_zone_volumes_secret_and_address(self):
        first = objects(pathlib.Path(__file__).with_name("kubernetes_first_manifest.yaml").read_text())
        now = objects((PACKAGE / "kubernetes.yaml").read_text())
        for (kind, name), old in first.items():
            new = now[kind, name]["spec"]
            if kind == "Service":
                self.assertEqual(new, old["spec"])
            if kind == "StatefulSet":
                for field in ("serviceName", "selector", "volumeClaimTemplates", "replicas"):
                    self.assertEqual(new[field], old["spec"][field])
                pod = new["template"]["spec"]
                self.assertEqual(pod["affinity"], old["spec"]["template"]["spec"]["affinity"])
                self.assertEqual([volume["secret"]["secretName"] for volume in pod["volumes"] if "secret" in volume], [name])
                self.assertFalse(any("hostPath" in volume for volume in pod["volumes"]))
                self.assertEqual(new["updateStrategy"]["type"], "OnDelete")


class ChangingApi:
    """Three healthy zones. After a number of reads, all of their StatefulSets have a new revision."""

    def __init__(self, reads_before_change):
        self.reads_left, self.evicted = reads_before_change, set()

    def call(self, _group, path, body=None):
        if body:
            self.evicted.add(body["metadata"]["name"])
            return {}
        self.reads_left -= 1
        if path.startswith("pods/"):
            return {"metadata": {"uid": path, "labels": {"controller-revision-hash": "1"}},
                    "status": {"conditions": [{"type": "Ready", "status": "True"}]}}
        generation = 1 if self.reads_left >= 0 else 2
        return {"metadata": {"generation": generation}, "spec": {"replicas": 1, "updateStrategy": {"type": "OnDelete"}},
                "status": {"observedGeneration": generation, "availableReplicas": 1, "updateRevision": str(generation)}}


class Scripts(unittest.TestCase):
    rollout = runpy.run_path(str(CHART / "scripts/rollout.py"))

    def test_a_pod_is_replaced_only_while_all_others_are_ready(self):
        states = list(itertools.product((False, True), (False, True), ("", "held")))
        for three in itertools.product(states, repeat=3):
            zones = [self.rollout["Zone"](name, "uid", *state) for name, state in zip("abc", three)]
            allowed = [zone for zone in zones if zone.outdated and not zone.hold and all(other.ready for other in zones if other is not zone)]
            self.assertEqual(self.rollout["choose"](zones)[0], allowed[0] if allowed else None)

    def test_a_pod_that_may_be_about_to_stop_is_not_ready(self):
        healthy = {"set": {"metadata": {"generation": 2}, "spec": {"replicas": 1, "updateStrategy": {"type": "OnDelete"}},
                           "status": {"observedGeneration": 2, "availableReplicas": 1, "updateRevision": "new"}},
                   "pod": {"metadata": {"uid": "uid", "labels": {"controller-revision-hash": "old"}},
                           "status": {"conditions": [{"type": "Ready", "status": "True"}]}}}
        self.assertEqual(self.rollout["zone_of"]("a", *healthy.values()), self.rollout["Zone"]("a", "uid", ready=True, outdated=True))
        for kind, part, change in (("set", "spec", {"replicas": 0}), ("set", "spec", {"updateStrategy": {"type": "RollingUpdate"}}),
                                   ("set", "status", {"observedGeneration": 1}), ("set", "status", {"availableReplicas": 0}),
                                   ("pod", "metadata", {"deletionTimestamp": "now"}), ("pod", "status", {"conditions": []})):
            changed = copy.deepcopy(healthy)
            changed[kind][part].update(change)
            self.assertFalse(self.rollout["zone_of"]("a", *changed.values()).ready, change)

    def test_the_first_zone_goes_first_whenever_the_change_arrives(self):
        for reads_before_change in range(13):
            api = ChangingApi(reads_before_change)
            for _ in range(4):
                self.rollout["step"](api, ["a", "b", "c"])
            self.assertEqual(api.evicted, {"a-0"}, reads_before_change)

    def recover(self, *arguments):
        """What recover.py passes to ledgerd."""
        done = subprocess.run([sys.executable, CHART / "scripts/recover.py", "--config", self.folder / "ledgerd.json", *arguments],
                              env={"PATH": str(self.folder)}, capture_output=True, text=True, check=True)
        return done.stdout.replace(f" --config {self.folder}/ledgerd.json", "").strip()

    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.folder / "ledgerd.json").write_text('{"data_dir": "data", "genesis": "genesis.json"}')
        (self.folder / "genesis.json").write_text('{"cluster_id": "new"}')
        (self.folder / "ledgerd").touch(0o700)
        (self.folder / "ledgerd").write_text('#!/bin/sh\necho "$@"\n')
        (self.folder / "data").mkdir()

    def test_keep_data_is_passed_until_the_rejoin_has_begun(self):
        for _ in range(2):
            self.assertEqual(self.recover("rejoin-keep-data", "--id=one", "--default-settings"), "rejoin --keep-data --default-settings")
        for number in (0, 6):
            (self.folder / "data/NODE").write_text(f"request r\nnumber {number}\n")
            self.assertEqual(self.recover("rejoin-keep-data", "--id=one"), "rejoin")
        self.assertEqual(self.recover("rejoin-keep-data", "--id=two"), "rejoin --keep-data")
        (self.folder / "data/NODE").write_text("request s\nnumber 7\n")
        self.assertEqual([self.recover("rejoin-keep-data", f"--id={name}") for name in ("one", "two")], ["rejoin"] * 2)

    def test_only_a_finished_restore_of_this_cluster_is_skipped(self):
        self.assertEqual(self.recover("restore", "--from", "file:/b"), "restore --from file:/b")
        (self.folder / "data/NODE").write_text("cluster old\n")
        self.assertEqual(self.recover("restore"), "restore")
        (self.folder / "data/NODE").write_text("cluster new\n")
        self.assertIn("Nothing was changed", self.recover("restore"))
        (self.folder / "data/RESTORING").touch()
        self.assertEqual(self.recover("restore"), "restore")


class WithHelm(unittest.TestCase):
    def helm(self, *arguments):
        need("helm")
        return subprocess.run([TOOLS / "helm", *arguments, CHART], env={**os.environ, "KUBECONFIG": os.devnull}, capture_output=True, text=True,
                              check=False)

    def test_the_manifest_is_what_helm_renders(self):
        self.assertEqual(objects(self.helm("template").stdout), objects((PACKAGE / "kubernetes.yaml").read_text()))
        done = self.helm("lint", "--strict")
        self.assertEqual(done.returncode, 0, done.stdout)

    def test_wrong_values_are_rejected(self):
        for values, message in (("zones.b.zone=zone-a", "both in zone-a"), ("zones.c=null", "zones"), ("zones.b.state=paused", "state"),
                                ("rejoin.zone=x", "one of: a, b, c"), ("rejoin.zone=b,rejoin.keepData=true", "needs rejoin.zone and rejoin.id"),
                                ("rejoin.zone=b,rejoin.id=x", "only used with"), ("rejoin.zone=b,rejoin.keepData=true,rejoin.id=a/b", "id"),
                                ("rejoin.zone=b,restore.from=file:/b", "both set"), ("extraArgs={--keep-data}", "extraArgs"),
                                ("hostmemory=true", "hostmemory"), ("zones.a.nodes=0", "nodes"), ("zones.a.dataCentreOf=x", "Use the key"),
                                ("zones.b.dataCentreOf=a", "its data centre is in zone-a"),
                                ("zones.b.zone=zone-a,zones.b.dataCentreOf=a", "2 data centres"),
                                (",".join(f"zones.{key}.zone={key}" for key in "defgh"), "8 data centres"),
                                ("zones.d.zone=d," + ",".join(f"zones.{key}.nodes=33" for key in "abcd"), "132 nodes")):
            done = self.helm("template", "--set", values)
            self.assertNotEqual(done.returncode, 0, values)
            self.assertIn(message, done.stderr)

    def test_a_pod_is_a_machine_with_several_nodes(self):
        values = "zones.a2.zone=zone-a,zones.a2.dataCentreOf=a,zones.a2.nodes=2"
        found, usual = objects(self.helm("template", "--set", values).stdout), objects((PACKAGE / "kubernetes.yaml").read_text())
        for key in "abc":
            self.assertEqual(found["StatefulSet", f"paxledger-zone-{key}"], usual["StatefulSet", f"paxledger-zone-{key}"], "no node restarts")
        self.assertEqual([one["spec"]["minAvailable"] for (kind, _), one in found.items() if kind == "PodDisruptionBudget"], [3])
        self.assertEqual([(port["port"], port.get("targetPort")) for port in found["Service", "paxledger"]["spec"]["ports"]],
                         [(7101, None), (7102, "https-2")])
        pod = found["StatefulSet", "paxledger-zone-a2"]["spec"]["template"]["spec"]
        self.assertIn("podAntiAffinity", pod["affinity"])
        for container, https, peers in zip(pod["containers"], (7101, 7102), (7201, 7202), strict=True):
            ports = {port["name"]: port["containerPort"] for port in container["ports"]}
            self.assertEqual(list(ports.values()), [https, peers])
            self.assertEqual({ports[container[f"{probe}Probe"]["httpGet"]["port"]] for probe in ("startup", "liveness", "readiness")}, {https})
        restoring = objects(self.helm("template", "--set", values + ",restore.from=file:/b").stdout)["StatefulSet", "paxledger-zone-a2"]
        secrets = {volume["name"]: volume["secret"]["secretName"] for volume in pod["volumes"] if "secret" in volume}
        for containers in (pod["containers"], restoring["spec"]["template"]["spec"]["initContainers"]):
            mounts = [{mount["mountPath"]: mount["name"] for mount in container["volumeMounts"]} for container in containers]
            self.assertEqual([(secrets[one["/etc/paxledger"]], one["/var/lib/paxledger-nodes"]) for one in mounts],
                             [("paxledger-zone-a2.1", "data"), ("paxledger-zone-a2.2", "data")])

    def test_other_zones_are_on_hold_during_a_recovery(self):
        for values, held in (("image.tag=next", ""), ("rejoin.zone=b", "ac"), ("zones.c.state=stopped", "abc"), ("restore.from=file:/b", "abc")):
            found = objects(self.helm("template", "--set", values).stdout)
            holds = {key: found["StatefulSet", f"paxledger-zone-{key}"]["metadata"]["annotations"]["paxledger/hold"] for key in "abc"}
            self.assertEqual("".join(filter(holds.get, holds)), held, values)

    def test_optional_values_reach_the_pod(self):
        done = self.helm("template", "--set", "image.pullSecrets={pull},serviceAccountName=own,priorityClassName=high,podAnnotations.x=y",
                         "--set", "nodeSelector.pool=db,tolerations[0].key=db,storage.data.className=fast,hostMemory=true,envSecret=archive",
                         "--set", "zones.a.volumes[0].name=mirror,zones.a.volumeMounts[0].name=mirror,restore.from=s3://b,restore.envSecret=store")
        spec = objects(done.stdout)["StatefulSet", "paxledger-zone-a"]["spec"]
        pod = spec["template"]["spec"]
        self.assertEqual(pod["containers"][0]["envFrom"], [{"secretRef": {"name": "archive"}}])
        self.assertEqual([pod[key] for key in ("imagePullSecrets", "serviceAccountName", "priorityClassName", "nodeSelector", "tolerations")],
                         [[{"name": "pull"}], "own", "high", {"pool": "db"}, [{"key": "db"}]])
        self.assertEqual(spec["template"]["metadata"]["annotations"], {"x": "y"})
        self.assertEqual([claim["spec"].get("storageClassName") for claim in spec["volumeClaimTemplates"]], ["fast", None])
        self.assertEqual([pod["volumes"][-1], pod["containers"][0]["volumeMounts"][-1]], [{"name": "mirror"}] * 2)
        self.assertEqual([container.get("envFrom") for container in pod["initContainers"]], [None, [{"secretRef": {"name": "store"}}]])


if __name__ == "__main__":
    unittest.main()
