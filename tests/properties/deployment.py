"""The system under test: three nodes, their API keys, and a client that retries as the manual says."""
import contextlib
import hashlib
import http.client
import json
import os
import sys
import typing

sys.path.append(os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "integration"))
import cluster  # noqa: E402

PROGRAMS = cluster.BIN
SHARDS = 4
ASSET = "EUR/2"
_WRITE = ["transfers:write", "transfers:force"]
KEYS = {
    "owner": {"person": "olga", "scopes": ["*"]},
    "maker": {"person": "mark", "scopes": ["reader", *_WRITE], "ledgers": ["shop-*", "partner-*"]},
    "checker": {"person": "chris", "scopes": ["approvals:write"], "ledgers": ["shop-*", "partner-*"]},
    "write-only": {"person": "wendy", "scopes": _WRITE},
    "shop-only": {"person": "sam", "scopes": ["reader", *_WRITE], "ledgers": ["shop-*"]},
    "other-tenant": {"person": "otto", "scopes": ["reader", *_WRITE], "ledgers": ["main"]},
}


def _secret(key):
    return f"properties-test-{key}"


@contextlib.contextmanager
def deploy(programs):
    cluster.local_cluster.BIN = os.path.abspath(programs)
    keys = [{"name": name, "sha256": hashlib.sha256(_secret(name).encode()).hexdigest(), **key} for name, key in KEYS.items()]
    # Without frequent checkpoints, every order would be read from memory.
    with cluster.Cluster(shards=SHARDS, extra_config={"api_keys": keys, "checkpoint_commands_for_tests": 256}) as nodes:
        nodes.start()
        nodes.wait_ready()
        nodes.ledgerctl("approval", "rules", f"{ASSET}=0.01")  # The rules of another tenant, which must affect no seed.
        yield nodes


def audit(nodes):
    """Audits the whole journal, and returns what is wrong."""
    ended = [f"node {name} ended:\n{nodes.log(name)[-3000:]}" for name, process in nodes.processes.items() if process.poll() is not None]
    if ended:
        return ended
    done = nodes.ledgerctl("audit", "run", "--json", check=False)
    return [f"the audit ended with {done.returncode}:\n{done.stdout[:3000]}{done.stderr[-3000:]}"] if done.returncode else []


class NoOutcome(Exception):
    """The client's patience ran out."""


class Response(typing.NamedTuple):
    status: int
    body: dict

    @property
    def ok(self):
        return self.status in (200, 201)

    @property
    def code(self):
        return None if self.ok else self.body.get("code")

    def __str__(self):
        return f"{self.status} {self.code or self.body.get('status', '')}"


class Client:
    """Uses the nodes in turn, and appends each write to `log`."""

    def __init__(self, nodes, patience, log):
        self._connections = [nodes.connect(name, timeout=60) for name in nodes.names]
        self._patience = patience
        self._log = log
        self._attempts = 0
        self._nodes = nodes

    def at_each_node(self):
        """New clients whose first requests go to different nodes. The caller closes them."""
        clients = [Client(self._nodes, self._patience, self._log) for _ in self._connections]
        for number, client in enumerate(clients):
            client._attempts = number
        return clients

    def close(self):
        for connection in self._connections:
            connection.close()

    def wait(self, condition, what):
        try:
            return cluster.until(condition, self._patience, what)
        except AssertionError as error:
            raise NoOutcome(error) from error

    def _attempt(self, method, path, text, key):
        self._attempts += 1
        connection = self._connections[self._attempts % len(self._connections)]
        try:
            connection.request(method, path, text, {"Authorization": f"Bearer {_secret(key)}", "Content-Type": "application/json"})
            response = connection.getresponse()
            return Response(response.status, json.loads(response.read()))
        except (OSError, http.client.HTTPException) as error:
            connection.close()
            return Response(599, {"code": repr(error)})

    def send(self, method, path, body=None, key="owner"):
        text = None if body is None else json.dumps(body, separators=(",", ":")).encode()
        line, response = f"{key}: {method} {path} {(text or b'').decode()}", None

        def has_outcome():
            nonlocal response
            response = self._attempt(method, path, text, key)
            return response.status not in (202, 429) and response.status < 500
        try:
            self.wait(has_outcome, line)
        finally:
            if method != "GET" and ("dry_run" not in path or response is None or response.status >= 500):
                self._log.append(f"{line} -> {response}")
        return response

    def must(self, method, path, body=None, key="owner"):
        response = self.send(method, path, body, key)
        if not response.ok:
            raise RuntimeError(f"{method} {path}: {response.body}")
        return response.body

    def get(self, path):
        return self.must("GET", path)

    def items(self, path, query=""):
        """All pages of a list."""
        found, cursor = [], ""
        while True:
            page = self.get(f"{path}?limit=1000{query and '&'}{query}{cursor}")
            found += page["data"]
            if not page["has_more"]:
                return found
            cursor = f"&cursor={page['next_cursor']}"
