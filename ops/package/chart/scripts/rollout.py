"""Replaces the outdated pods of the given StatefulSets, one at a time, and only while the pods of all the others are ready.

It keeps no state. It uses the Eviction API, so the PodDisruptionBudget also protects against a second copy of it, or a drain.
"""
import argparse
import dataclasses
import http.client
import json
import os
import pathlib
import signal
import ssl
import sys
import time
from typing import Any

Object = dict[str, Any]


class ApiError(Exception):
    pass


class Api:
    """The Kubernetes API, as the pod's service account."""

    def __init__(self, account: pathlib.Path) -> None:
        self.account = account
        self.namespace = (account / "namespace").read_text(encoding="utf-8").strip()

    def call(self, group: str, path: str, body: Object | None = None) -> Object:
        """Returns an empty object for 404. It reads the token and the CA each time, because Kubernetes rotates them."""
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        tls.load_verify_locations(self.account / "ca.crt")
        tls.verify_flags |= ssl.VERIFY_X509_PARTIAL_CHAIN  # an intermediate CA needs no root
        token = (self.account / "token").read_text(encoding="utf-8").strip()
        host, port = os.environ["KUBERNETES_SERVICE_HOST"], int(os.environ["KUBERNETES_SERVICE_PORT"])
        connection = http.client.HTTPSConnection(host, port, context=tls, timeout=30)
        try:
            connection.request("POST" if body else "GET", f"/{group}/namespaces/{self.namespace}/{path}", json.dumps(body) if body else None,
                               {"Authorization": f"Bearer {token}", "Content-Type": "application/json"})
            response = connection.getresponse()
            text = response.read().decode(errors="replace")
        finally:
            connection.close()
        if response.status == 404:
            return {}
        if response.status >= 300:
            raise ApiError(f"{path}: {response.status} {text.strip()}")
        return dict(json.loads(text))


@dataclasses.dataclass(frozen=True)
class Zone:
    name: str  # of the StatefulSet
    uid: str = ""  # of the pod
    ready: bool = False
    outdated: bool = False
    hold: str = ""  # why the pod must not be replaced


def zone_of(name: str, stateful_set: Object, pod: Object) -> Zone:
    if not stateful_set or not pod or "deletionTimestamp" in pod["metadata"]:
        return Zone(name)
    spec, status = stateful_set["spec"], stateful_set.get("status", {})
    # In each of these cases, Kubernetes may be about to delete the pod, or the status describes an earlier specification.
    if spec["replicas"] != 1 or spec["updateStrategy"]["type"] != "OnDelete":
        return Zone(name)
    if status.get("observedGeneration") != stateful_set["metadata"]["generation"]:
        return Zone(name)
    passes_probe = any(condition["type"] == "Ready" and condition["status"] == "True" for condition in pod["status"].get("conditions", []))
    return Zone(name, pod["metadata"]["uid"],
                ready=passes_probe and status.get("availableReplicas") == 1,  # "available" includes minReadySeconds
                outdated=pod["metadata"]["labels"].get("controller-revision-hash") != status["updateRevision"],
                hold=stateful_set["metadata"].get("annotations", {}).get("paxledger/hold", ""))


def choose(zones: list[Zone]) -> tuple[Zone | None, str]:
    """The zone whose pod can be replaced now, if any, and a line for the log."""
    not_ready = [zone for zone in zones if not zone.ready]
    for zone in zones:
        # A node that is not ready may still vote, so the same rule applies to it.
        if zone.outdated and not zone.hold and not_ready in ([], [zone]):
            return zone, f"replacing {zone.name}-0"
    reasons = [f"{zone.name}-0 is not ready" for zone in not_ready]
    reasons += [f"{zone.name}-0 is on hold, because {zone.hold}" for zone in zones if zone.outdated and zone.hold]
    return None, "waiting: " + "; ".join(reasons) if reasons else "all pods are up to date and ready"


def read_zones(api: Api, names: list[str]) -> list[Zone]:
    return [zone_of(name, api.call("apis/apps/v1", f"statefulsets/{name}"), api.call("api/v1", f"pods/{name}-0")) for name in names]


def step(api: Api, names: list[str]) -> str:
    zones = read_zones(api, names)
    zone, line = choose(zones)
    if zone:
        # The zones are read one after another, so a change that arrives meanwhile shows only in the later ones.
        if read_zones(api, names) != zones:
            return "waiting: the zones are changing"
        api.call("api/v1", f"pods/{zone.name}-0/eviction", {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": f"{zone.name}-0"},
                                                            "deleteOptions": {"preconditions": {"uid": zone.uid}}})
    return line


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--account", type=pathlib.Path, required=True, help="the folder with the service account's token")
    parser.add_argument("names", nargs="+", metavar="STATEFULSET")
    arguments = parser.parse_args()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))  # process 1 of a container has no default handler
    api = Api(arguments.account)
    last = ""
    while True:
        try:
            line = step(api, arguments.names)
        except (ApiError, OSError, http.client.HTTPException) as error:
            line = f"a request to Kubernetes failed, and will be retried: {error}"
        if line != last:
            print(line, flush=True)
        last = line
        time.sleep(2)


if __name__ == "__main__":
    main()
