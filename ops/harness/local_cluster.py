"""A cluster of real `ledgerd` processes on free ports, in a folder of its own, for tests, drills and benchmarks."""
import glob
import hashlib
import http.client
import json
import os
import random
import re
import shutil
import signal
import socket
import ssl
import subprocess
import tempfile
import time

ROOT = os.path.abspath(os.path.join(os.path.dirname(__file__), "..", ".."))
BIN = os.path.abspath(os.environ.get("PAXLEDGER_BIN", os.path.join(ROOT, "build", "release", "bin")))  # programs also start in other folders
KEY = "integration-test-key"
RESPONSE_CHECKS = []  # `Cluster.call` passes each response to these functions
SANITIZER_REPORT = re.compile(r"((ERROR|WARNING): \w+Sanitizer|runtime error): .{0,12000}", re.DOTALL)


def program(name):
    return os.path.join(BIN, name)


_held_ports = []


def free_ports(count):
    """Ports below those that the kernel gives to outgoing connections. Nobody else is given them before this process ends,
    also while a node is down: a socket that does not listen holds each, and `ledgerd` may share it."""
    found = []
    while len(found) < count:
        port = random.randint(15000, 30000)
        holder = socket.socket()
        try:
            holder.bind(("127.0.0.1", port))
        except OSError:
            holder.close()
            continue
        holder.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        _held_ports.append(holder)
        found.append(port)
    return found


def until(condition, seconds, what):
    """Waits until `condition()` is true and returns what it returned."""
    end = time.monotonic() + seconds
    while True:
        value = condition()
        if value:
            return value
        if time.monotonic() > end:
            raise AssertionError(f"not within {seconds} s: {what}")
        time.sleep(0.05)


class Cluster:
    """Three data centres of one node each by default. Use as a context manager: it kills what it started and removes the
    folder. `names`: of the data centres; from then on those of the nodes, which are the same where each has one. `ledgerd`: the program of
    another release; `releases` says what each node runs when it starts next. `restore`: flags of `ledgerd init` for books from a backup, which
    say how many shards there are."""

    def __init__(self, names=("dc1", "dc2", "dc3"), shards=12, nodes_per_dc=1, mode="leaderless", ledgerd="ledgerd", spread=False,
                 restore=(), extra_config=None):
        self.extra_config = extra_config or {}  # for each node's file: `https` is merged, `api_keys` are added
        nodes = [""] if nodes_per_dc == 1 else [f"-{letter}" for letter in "abcdefgh"[:nodes_per_dc]]
        self.data_centres = {dc + node: dc for dc in names for node in nodes}  # by name of the node
        self.names = list(self.data_centres)
        self.releases = dict.fromkeys(self.names, ledgerd)
        self.founding_release = ledgerd
        self.folder = tempfile.mkdtemp(prefix="paxledger-")
        ports = free_ports(2 * len(self.names))
        self.https = dict(zip(self.names, ports))
        self.peers = dict(zip(self.names, ports[len(self.names):]))
        self.processes = {}
        self.joined = []  # names of nodes that are in no creation document
        self.environment = {}  # by name: variables that are added to those of the process
        self.certificates = os.path.join(self.folder, "certificates")
        self.genesis = os.path.join(self.folder, "genesis.json")
        self.run(ledgerd, "init", "--data-centres", ",".join(names), "--nodes-per-dc", str(nodes_per_dc),
                 *(restore or ["--shards", str(shards)]), "--mode", mode, "--out", self.genesis,
                 *(["--main-ledger", "spread"] if spread else []), "--peers",
                 ",".join(f"{n}=127.0.0.1:{self.peers[n]}" for n in self.names))
        subprocess.run([os.path.join(ROOT, "ops", "certificates"), self.certificates, self.genesis], check=True)
        self.ca = os.path.join(self.certificates, "ca.pem")
        self.key_file = os.path.join(self.folder, "api-key")
        with open(self.key_file, "w", encoding="utf-8") as file:
            file.write(KEY + "\n")
        self.tls = ssl.create_default_context(cafile=self.ca)
        self.tls.verify_flags |= ssl.VERIFY_X509_PARTIAL_CHAIN  # an intermediate CA needs no root
        self.tls.set_ecdh_curve("prime256v1")  # some machines prefer one that takes ten times as long
        for name in self.names:
            self.write_config(name)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        for process in self.processes.values():
            if process.poll() is None:
                process.kill()
                process.wait()
        self.forget("*")
        # A cluster goes on without a node that a sanitizer ended, so the test itself may not notice.
        logs = [self.log(name) for name in self.processes if os.path.isfile(self.log_path(name))]
        reports = [report[0] for report in map(SANITIZER_REPORT.search, logs) if report]
        if os.environ.get("PAXLEDGER_KEEP"):
            print("kept", self.folder)
        else:
            shutil.rmtree(self.folder, ignore_errors=True)
        if reports:
            raise AssertionError("\n".join(reports))

    def forget(self, name):
        """As when the machine of a node starts anew: it remembers nothing of the disk."""
        with open(self.genesis, encoding="utf-8") as file:
            cluster_id = json.load(file)["cluster_id"]
        for folder in ("/run/paxledger", f"/dev/shm/paxledger-{os.geteuid()}"):
            for path in glob.glob(os.path.join(folder, f"{cluster_id}.{name}")):
                os.remove(path)

    def run(self, name, *arguments, check=True, timeout=600):
        """Runs one of our programs to its end."""
        done = subprocess.run([program(name), *arguments], capture_output=True, text=True, timeout=timeout, check=False)
        if check and done.returncode != 0:
            raise AssertionError(f"{name} {arguments} ended with {done.returncode}:\n{done.stdout}\n{done.stderr}")
        return done

    # --- configuration ---

    def config(self, name):
        pem = os.path.join(self.certificates, name)
        signing_key = os.path.join(self.certificates, self.data_centres[name] + ".signing.key")
        return {
            "genesis": self.genesis,
            "data_centre": self.data_centres[name],
            "data_dir": f"data-{name}",
            "https": {"listen": f"127.0.0.1:{self.https[name]}", "certificate": pem + ".pem", "private_key": pem + ".key"},
            "peers": {"certificate": pem + ".pem", "private_key": pem + ".key", "ca": self.ca},
            "signing_key": signing_key if os.path.exists(signing_key) else "",  # a data centre that came later has none
            "api_keys": [{"name": "test", "sha256": hashlib.sha256(KEY.encode()).hexdigest(), "scopes": ["*"]}],
        }

    def config_path(self, name):
        return os.path.join(self.folder, f"{name}.json")

    def data_dir(self, name):
        return os.path.join(self.folder, f"data-{name}")

    def log_path(self, name):
        return os.path.join(self.folder, f"{name}.log")

    def log(self, name):
        with open(self.log_path(name), encoding="utf-8", errors="replace") as file:
            return file.read()

    def write_config(self, name, **changes):
        """Writes the configuration; `changes` replace its top-level keys."""
        config = self.config(name)
        if self.founding_release == "ledgerd":  # an older one does not know the keys
            config["stop_notice_ms"] = 0
            config["master_key_file"] = f"master-{name}.key"
            config["door_key_file"] = os.path.join(self.certificates, "door.key")
        extra = self.extra_config
        config |= {**extra, "https": config["https"] | extra.get("https", {}), "api_keys": config["api_keys"] + extra.get("api_keys", [])}
        if self.data_centres[name] != name:
            config["node"] = name
        if name in self.joined:
            config["node"] = name
            config["peers"]["listen"] = f"127.0.0.1:{self.peers[name]}"
        with open(self.config_path(name), "w", encoding="utf-8") as file:
            json.dump({**config, **changes}, file)

    def prepare(self, name, data_centre):
        """What a node that is in no creation document needs, but its registration."""
        self.data_centres[name] = data_centre
        self.https[name], self.peers[name] = free_ports(2)
        self.joined.append(name)
        subprocess.run([os.path.join(ROOT, "ops", "certificates"), self.certificates, self.genesis, *self.joined], check=True)
        self.write_config(name)

    # --- processes ---

    def start(self, *names, entry="run"):
        for name in names or self.names:
            with open(self.log_path(name), "ab") as log:
                self.processes[name] = subprocess.Popen(
                    [program(self.releases.get(name, "ledgerd")), *entry.split(), "--config", self.config_path(name)], stdin=subprocess.DEVNULL,
                    stdout=log, stderr=log, env={**os.environ, **self.environment.get(name, {})})

    def kill(self, name):
        self.processes[name].kill()
        self.processes[name].wait()

    def stop(self, name):
        """SIGTERM; returns (exit code, seconds it took)."""
        begin = time.monotonic()
        self.processes[name].send_signal(signal.SIGTERM)
        return self.processes[name].wait(timeout=20), time.monotonic() - begin

    def end_of(self, name, seconds=20):
        """Waits for a process that is expected to end by itself; returns its exit code."""
        return self.processes[name].wait(timeout=seconds)

    def wait_ready(self, *names, seconds=60):
        for name in names or self.names:
            def ready(name=name):
                code = self.processes[name].poll()
                if code is not None:
                    raise AssertionError(f"{name} ended with {code}:\n{self.log(name)[-3000:]}")
                try:
                    status, body = self.call(name, "GET", "/readyz?all_shards")
                    if status == 400:  # an older release, which always checks all shards
                        status, body = self.call(name, "GET", "/readyz")
                    return status == 200 or "is drained" in body["detail"]  # that one never will be
                except OSError:
                    return False
            until(ready, seconds, f"{name} is ready")

    # --- requests ---

    def connect(self, name, timeout=15):
        return http.client.HTTPSConnection("127.0.0.1", self.https[name], context=self.tls, timeout=timeout)

    def call(self, name, method, path, body=None, connection=None, headers=()):
        """One request; returns (status, decoded body)."""
        http_connection = connection or self.connect(name)
        try:
            headers = {"Authorization": f"Bearer {KEY}", **dict(headers)}
            if body is not None:
                headers["Content-Type"] = "application/json"
            http_connection.request(method, path, body=None if body is None else json.dumps(body), headers=headers)
            answer = http_connection.getresponse()
            data = answer.read()
            for check_answer in RESPONSE_CHECKS:
                check_answer(method, path, answer.status, answer.getheader("Content-Type"), data, answer.getheaders())
            is_json = (answer.getheader("Content-Type") or "").split(";")[0].endswith(("/json", "+json"))
            return answer.status, json.loads(data) if is_json and data else data.decode()
        finally:
            if connection is None:
                http_connection.close()

    def open_account(self, account, name=None, **fields):
        status, body = self.call(name or self.names[0], "POST", "/v1/ledgers/main/accounts",
                                 {"id": account, "asset": "USD/2", **fields})
        assert status in (200, 201), (status, body)
        return body

    def account(self, name, account):
        status, body = self.call(name, "GET", f"/v1/ledgers/main/accounts/{account}")
        assert status == 200, (status, body)
        return body

    def balance(self, name, account):
        return int(self.account(name, account)["balances"]["balance"])

    def metric(self, name, metric):
        """The sum over the labels of a metric."""
        status, text = self.call(name, "GET", "/metrics")
        assert status == 200, (status, text)
        values = [line.rsplit(" ", 1)[1] for line in text.splitlines()
                  if line.split("{")[0].split(" ")[0] == metric]
        assert values, f"no metric {metric}"
        return sum(float(value) for value in values)

    # --- tools ---

    def ledgerctl(self, *arguments, program="ledgerctl", check=True, timeout=600):
        """Or another `program` that takes the same flags."""
        urls = ",".join(f"https://127.0.0.1:{self.https[n]}" for n in self.names)
        return self.run(program, *arguments, "--endpoints", urls, "--ca", self.ca, "--api-key-file", self.key_file,
                        check=check, timeout=timeout)
