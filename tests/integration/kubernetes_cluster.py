"""A real Kubernetes control plane on loopback, and a stand-in for the scheduler and the kubelet that runs the pods' commands as local processes."""
import base64
import contextlib
import copy
import http.client
import json
import os
import pathlib
import re
import secrets
import shutil
import signal
import ssl
import subprocess
import tempfile
import threading
import time

from cluster import BIN, free_ports, until
from optional_programs import require_program

TOOLS = pathlib.Path(os.environ.get("XDG_CACHE_HOME") or pathlib.Path.home() / ".cache") / "paxledger/kubernetes/bin"
MISSING_IMAGE = "paxledger:missing"  # a pod with this image never starts
CONTROLLERS = "statefulset,deployment,replicaset,disruption,serviceaccount,garbagecollector,pvc-protection"


def need(*tools):
    for tool in tools:
        require_program((TOOLS / tool).exists(), tool, "drills")


def end(process):
    process.kill()
    process.wait()


class ControlPlane(contextlib.ExitStack):
    """etcd, the API server with RBAC and Pod Security admission, and the controller manager. Use as a context manager."""

    def start(self):
        need("etcd", "kube-apiserver", "kube-controller-manager", "kubectl", "helm")
        self.folder = folder = pathlib.Path(self.enter_context(tempfile.TemporaryDirectory(prefix="paxledger-kubernetes-")))
        self.port, etcd, etcd_peer = free_ports(3)
        self.token, self.ca = secrets.token_hex(16), folder / "api.pem"
        # Nothing is inherited, so that no tool can find the developer's own clusters.
        self.environment = {"PATH": f"{TOOLS}:{os.defpath}", "HOME": str(folder), "KUBECONFIG": str(folder / "kubeconfig")}
        subprocess.run(["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=api", "-addext", "subjectAltName=IP:127.0.0.1",
                        "-keyout", folder / "api.key", "-out", self.ca], check=True, capture_output=True)
        self.tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        self.tls.load_verify_locations(self.ca)
        (folder / "tokens").write_text(f"{self.token},admin,admin,system:masters\n")
        (folder / "kubeconfig").touch(0o600)
        (folder / "kubeconfig").write_text(json.dumps({
            "apiVersion": "v1", "kind": "Config", "current-context": "test", "users": [{"name": "admin", "user": {"token": self.token}}],
            "clusters": [{"name": "test", "cluster": {"server": f"https://127.0.0.1:{self.port}", "certificate-authority": str(self.ca)}}],
            "contexts": [{"name": "test", "context": {"cluster": "test", "user": "admin"}}]}))
        store, peer = f"http://127.0.0.1:{etcd}", f"http://127.0.0.1:{etcd_peer}"
        self.servers = {}
        self.serve("etcd", f"--data-dir={folder}/etcd-data", f"--listen-client-urls={store}", f"--advertise-client-urls={store}",
                   f"--listen-peer-urls={peer}", f"--initial-advertise-peer-urls={peer}", f"--initial-cluster=default={peer}")
        self.serve("kube-apiserver", f"--etcd-servers={store}", "--bind-address=127.0.0.1", "--advertise-address=127.0.0.1",
                   f"--secure-port={self.port}", "--endpoint-reconciler-type=none", "--service-cluster-ip-range=10.96.0.0/24",
                   f"--tls-cert-file={self.ca}", f"--tls-private-key-file={folder}/api.key", f"--token-auth-file={folder}/tokens",
                   "--authorization-mode=RBAC", f"--service-account-issuer=https://127.0.0.1:{self.port}",
                   f"--service-account-key-file={folder}/api.key", f"--service-account-signing-key-file={folder}/api.key")
        until(self.is_ready, 300, "the API server is ready")
        self.serve("kube-controller-manager", f"--kubeconfig={folder}/kubeconfig", "--secure-port=0", "--leader-elect=false",
                   f"--controllers={CONTROLLERS}")
        until(lambda: self.call("GET", "/api/v1/namespaces/default/serviceaccounts/default")[0] == 200, 300, "the controllers run")
        return self

    def serve(self, name, *flags):
        with open(self.folder / f"{name}.log", "wb") as log:
            self.servers[name] = subprocess.Popen(["nice", "-n", "15", TOOLS / name, *flags], stdout=log, stderr=log, env=self.environment)
        self.callback(end, self.servers[name])

    def is_ready(self):
        for name, process in self.servers.items():
            assert process.poll() is None, (self.folder / f"{name}.log").read_text()[-3000:]
        try:
            return self.call("GET", "/readyz")[0] == 200
        except OSError:
            return False

    def call(self, method, path, body=None):
        with contextlib.closing(http.client.HTTPSConnection("127.0.0.1", self.port, context=self.tls, timeout=60)) as connection:
            kind = "application/merge-patch+json" if method == "PATCH" else "application/json"
            connection.request(method, path, body and json.dumps(body), {"Authorization": f"Bearer {self.token}", "Content-Type": kind})
            response = connection.getresponse()
            text = response.read().decode()
            return response.status, json.loads(text) if text.startswith("{") else text


class Pod:
    """One pod. Each mount is a folder, and its path is replaced in the command line and in ledgerd.json."""

    def __init__(self, kubelet, pod):
        self.kubelet, self.spec, self.name, self.uid = kubelet, pod["spec"], pod["metadata"]["name"], pod["metadata"]["uid"]
        self.folder = kubelet.folder / self.uid
        self.folder.mkdir()
        self.left = [*self.spec.get("initContainers", []), self.spec["containers"][0]]  # the first one is running
        self.process, self.reported, self.stopping, self.exits = None, None, False, []
        self.volumes = {volume["name"]: self.mount(volume) for volume in self.spec["volumes"]}
        self.index, self.others = 0, []  # each further container is a Pod with the same volumes
        for index, container in enumerate(self.spec["containers"][1:], 1):
            other = copy.copy(self)
            other.index, other.left, other.others = index, [container], []
            self.others.append(other)

    def mount(self, volume):
        kubelet, files, folder = self.kubelet, {}, self.folder / volume["name"]
        if "persistentVolumeClaim" in volume:
            folder = kubelet.volume(volume["persistentVolumeClaim"]["claimName"])
        elif "hostPath" in volume:
            folder = kubelet.memory / self.name
        elif volume.get("emptyDir", {}).get("medium") == "Memory":
            folder = kubelet.memory / self.uid
        elif "secret" in volume:
            files = {name: base64.b64decode(data) for name, data in kubelet.get(f"secrets/{volume['secret']['secretName']}")["data"].items()}
        elif "configMap" in volume:
            files = {name: text.encode() for name, text in kubelet.get(f"configmaps/{volume['configMap']['name']}")["data"].items()}
        elif "projected" in volume:
            _, request = kubelet.call("POST", f"serviceaccounts/{self.spec['serviceAccountName']}/token", {"spec": {}})
            files = {"token": request["status"]["token"].encode(), "ca.crt": kubelet.plane.ca.read_bytes(), "namespace": b"paxledger"}
        folder.mkdir(exist_ok=True)
        for name, content in files.items():
            (folder / name).touch(0o600)
            (folder / name).write_bytes(content)
        return folder, files

    def launch(self, container):
        mounts = {mount["mountPath"]: self.volumes[mount["name"]][0] for mount in container["volumeMounts"]}
        pattern = re.compile(r'(?<![^":])(%s)(?![^/"])' % "|".join(map(re.escape, mounts)))

        def local(text):
            return pattern.sub(lambda found: str(mounts[found[0]]), text)

        folder, files = next((volume for volume in self.volumes.values() if volume[0] == mounts.get("/etc/paxledger")), (None, {}))
        if files:
            (folder / "ledgerd.json").write_text(local(files["ledgerd.json"].decode()))
        words = container.get("command", ["ledgerd"]) + container.get("args", [])
        if words == ["ledgerd"]:  # as in the Containerfile
            words += ["run", "--config", "/etc/paxledger/ledgerd.json"]
        if container.get("securityContext", {}).get("runAsUser") == 0:
            words = ["true"]  # it changes the owner of the host's folder, which needs root
        environment = {"PATH": f"{BIN}:{os.defpath}", "KUBERNETES_SERVICE_HOST": "127.0.0.1", "KUBERNETES_SERVICE_PORT": str(self.kubelet.plane.port)}
        # At normal priority, unlike the control plane: a node that waits for the CPU misses heartbeats, and its peers become unready.
        with open(self.folder / "log", "ab") as log:
            self.process = subprocess.Popen([local(word) for word in words], stdout=log, stderr=log, env=environment)

    def log(self):
        return (self.folder / "log").read_text(errors="replace") if self.process else ""

    def is_running(self):
        return self.process is not None and self.process.poll() is None

    def advance(self):
        for other in self.others if len(self.left) == 1 else []:
            other.advance()
        if self.is_running() or self.left[0]["image"] == MISSING_IMAGE:
            return
        if self.process:
            self.exits.append(self.process.returncode)
            if self.process.returncode == 0 and len(self.left) > 1:
                self.left.pop(0)
        self.launch(self.left[0])

    def passes_probe(self):
        probe = self.left[0].get("readinessProbe")
        if len(self.left) > 1 or not self.is_running() or not all(other.passes_probe() for other in self.others):
            return False
        try:
            return not probe or self.kubelet.probe(self.name, self.index, probe["httpGet"]["path"])
        except (OSError, http.client.HTTPException):
            return False

    def report(self):
        initialized = len(self.left) == 1 and self.process is not None
        state = {"Initialized": initialized, "Ready": self.passes_probe()}
        if state != self.reported:
            now = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
            conditions = [{"type": kind, "status": str(value), "lastTransitionTime": now} for kind, value in state.items()]
            self.kubelet.call("PATCH", f"pods/{self.name}/status",
                              {"status": {"phase": "Running" if initialized else "Pending", "conditions": conditions}})
            self.reported = state

    def kill(self):
        for other in self.others:
            other.kill()
        if self.is_running():
            children = pathlib.Path(f"/proc/{self.process.pid}/task/{self.process.pid}/children").read_text()  # of an idle pod's shell
            end(self.process)
            for child in children.split():
                os.kill(int(child), signal.SIGKILL)


class Kubelet(contextlib.ExitStack):
    """Runs the pods of the namespace paxledger. `probe(pod name, container index, path)` says whether a probe passes. A deleted pod stays until
    this class removes it, and only this class makes a pod ready, so `most_down` cannot miss a pod that was down."""

    def start(self, plane, probe):
        self.plane, self.probe = plane, probe
        self.folder = plane.folder / "pods"
        self.folder.mkdir()
        self.memory = pathlib.Path(tempfile.mkdtemp(prefix="paxledger-pods-", dir="/dev/shm"))
        self.callback(shutil.rmtree, self.memory)
        self.pods = {}  # by uid, in the order of their creation
        self.down, self.most_down, self.failure = 0, 0, None
        self.lock, self.stopping = threading.Lock(), threading.Event()
        self.thread = threading.Thread(target=self.run)
        self.thread.start()
        self.callback(self.stop)
        return self

    def stop(self):
        self.stopping.set()
        self.thread.join()
        for pod in self.pods.values():
            pod.kill()
        if self.failure:
            raise self.failure

    def call(self, method, path, body=None):
        return self.plane.call(method, f"/api/v1/namespaces/paxledger/{path}", body)

    def get(self, path):
        status, body = self.call("GET", path)
        if status != 200:
            raise LookupError(path)
        return body

    def volume(self, claim):
        """A claim that is deleted and created again gets an empty folder."""
        return self.folder / self.get(f"persistentvolumeclaims/{claim}")["metadata"]["uid"]

    def named(self, prefix):
        """All pods so far, the oldest first."""
        return [pod for pod in list(self.pods.values()) if pod.name.startswith(prefix)]

    def count_from_now(self):
        with self.lock:
            self.sync()
            self.most_down = self.down

    def run(self):
        try:
            while not self.stopping.wait(0.5):
                with self.lock:
                    self.sync()
        except Exception as error:
            self.failure = error
            raise

    def sync(self):
        pods = self.get("pods")["items"]
        up = [pod for pod in pods if pod["metadata"]["labels"]["app"] == "paxledger" and "deletionTimestamp" not in pod["metadata"]
              and any((condition["type"], condition["status"]) == ("Ready", "True") for condition in pod["status"].get("conditions", []))]
        self.down = len({pod.name for pod in self.named("paxledger-zone")}) - len(up)
        self.most_down = max(self.most_down, self.down)
        for uid in self.pods.keys() - {pod["metadata"]["uid"] for pod in pods}:
            self.pods[uid].kill()
        for pod in pods:
            name, uid = pod["metadata"]["name"], pod["metadata"]["uid"]
            running = self.pods.get(uid)
            if "deletionTimestamp" in pod["metadata"]:
                alive = [one for one in [running, *running.others] if one.is_running()] if running else []
                if not alive:
                    self.call("DELETE", f"pods/{name}", {"gracePeriodSeconds": 0, "preconditions": {"uid": uid}})
                elif not running.stopping:
                    running.stopping = True
                    for one in alive:
                        one.process.terminate()
            elif not pod["spec"].get("nodeName"):
                self.call("POST", f"pods/{name}/binding", {"metadata": {"name": name}, "target": {"name": "machine"}})
            elif running:
                running.advance()
                running.report()
            else:
                shutil.rmtree(self.folder / uid, ignore_errors=True)
                with contextlib.suppress(LookupError):  # a volume does not exist yet
                    self.pods[uid] = Pod(self, pod)
