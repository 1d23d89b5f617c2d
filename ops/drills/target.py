"""A cluster that a drill is pointed at: where it answers, and what can be done to it."""
from __future__ import annotations

import http.client
import json
import os
import shlex
import ssl
import subprocess
import time
import urllib.parse
from collections.abc import Callable
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[2]
BIN = Path(os.environ.get("PAXLEDGER_BIN", ROOT / "build" / "release" / "bin")).resolve()


class DrillError(Exception):
    """The drill cannot go on."""


def run(*words: object, text: str | None = None, environment: dict[str, str] | None = None) -> str:
    done = subprocess.run([str(word) for word in words], input=text or "", env=environment, capture_output=True, text=True, check=False)
    if done.returncode != 0:
        raise DrillError(f"{shlex.join(done.args)} exited with code {done.returncode}: {(done.stdout + done.stderr).strip()[-1000:]}")
    return done.stdout


def until(condition: Callable[[], object], seconds: float, what: str) -> None:
    """A condition that cannot be asked does not hold yet."""
    end, last = time.monotonic() + seconds, ""
    while time.monotonic() < end:
        try:
            if condition():
                return
        except (OSError, http.client.HTTPException, DrillError) as error:
            last = f" ({error})"
        time.sleep(0.1)
    raise DrillError(f"timed out after {seconds} s waiting until {what}{last}")


class Target:
    def __init__(self, doors: dict[str, str], ca: Path, key_file: Path) -> None:
        self.doors, self.ca, self.key_file = doors, ca, key_file
        self.nodes = list(doors)
        self.backup_metrics: list[str] = []  # host:port
        self.environment = {**os.environ, "PAXLEDGER_ENDPOINTS": ",".join(doors.values()), "PAXLEDGER_CA": str(ca), "PAXLEDGER_API_KEY": "",
                            "PAXLEDGER_API_KEY_FILE": str(key_file), "PATH": f"{BIN}:{os.environ['PATH']}"}

    def can(self, action: str) -> bool:
        raise NotImplementedError

    def act(self, action: str, node: str) -> None:
        raise NotImplementedError

    def call(self, node: str, path: str, body: object = None) -> tuple[int, Any]:
        tls = ssl.create_default_context(cafile=self.ca)
        tls.verify_flags |= ssl.VERIFY_X509_PARTIAL_CHAIN  # an intermediate CA needs no root
        connection = http.client.HTTPSConnection(urllib.parse.urlsplit(self.doors[node]).netloc, context=tls, timeout=10)
        try:
            connection.request("GET" if body is None else "POST", path, None if body is None else json.dumps(body),
                               {"Authorization": f"Bearer {self.key_file.read_text().strip()}", "Content-Type": "application/json"})
            answer = connection.getresponse()
            return answer.status, json.load(answer)
        finally:
            connection.close()

    def read(self, node: str, path: str, body: object = None) -> Any:
        status, answer = self.call(node, path, body)
        if status not in (200, 201):
            raise DrillError(f"{node}{path}: {status} {answer.get('detail', answer)}")
        return answer

    def shard_owners(self, at: str) -> dict[int, str]:
        """The name of each shard's owner, as the node `at` sees it. A shard that was never written has none."""
        view = self.read(at, "/v1/cluster")
        names = {node["number"]: node["name"] for node in view["nodes"]}
        return {shard["shard"]: names[shard["owner"]] for shard in view["shards"] if shard["owner"] in names}

    def ledgerctl(self, *words: object) -> str:
        return run("ledgerctl", *words, environment=self.environment)

    def wait_ready(self) -> None:
        for node in self.nodes:
            until(lambda: self.read(node, "/readyz?all_shards"), 300, f"{node} is ready")


class Staging(Target):
    """One that somebody else started. A file says where it is, and gives a shell command for each action that may be taken."""

    def __init__(self, path: Path, known: set[str]) -> None:
        try:
            described = json.loads(path.read_bytes())
            super().__init__(dict(described["nodes"]), (path.parent / described["ca"]).resolve(), (path.parent / described["api_key_file"]).resolve())
            self.commands: dict[str, str] = dict(described["actions"])
        except KeyError as error:
            raise DrillError(f"{path}: {error} is missing") from error
        except (OSError, ValueError, TypeError, AttributeError) as error:
            raise DrillError(f"{path}: {error}") from error
        if unknown := sorted(set(self.commands) - known):
            raise DrillError(f"{path}: unknown action {unknown[0]}; the actions are {', '.join(sorted(known))}")
        if not self.nodes or not all(url.startswith("https://") for url in self.doors.values()):
            raise DrillError(f"{path}: `nodes` must map each node's name to a URL of the form https://HOST:PORT")

    def can(self, action: str) -> bool:
        return action in self.commands

    def act(self, action: str, node: str) -> None:
        run("sh", "-c", self.commands[action], environment={**self.environment, "node": node})
