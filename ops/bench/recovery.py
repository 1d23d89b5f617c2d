"""Times backup checks and restores, for the benchmarks `restore` and `archive`."""
from __future__ import annotations

import json
import os
import shutil
import subprocess
import sys
import time
import urllib.request
from pathlib import Path
from typing import Any

from contenders import PaxLedger, wait_idle
from local_cluster import Cluster, free_ports, program, until  # type: ignore  # (contenders says where it is)
from table_output import print_row


def start_minio(ledger: PaxLedger, folder: str) -> str:
    """Serves `folder` as a bucket on loopback, and returns its URL."""
    tools = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "paxledger/minio/bin"
    minio = shutil.which("minio", path=str(tools)) or sys.exit("MinIO is not installed: run ops/install-packages drills")
    address = f"127.0.0.1:{free_ports(1)[0]}"
    os.environ.pop("AWS_SESSION_TOKEN", None)
    os.environ.update(AWS_ACCESS_KEY_ID="bench", AWS_SECRET_ACCESS_KEY="bench-password")
    settings = {"MINIO_ROOT_USER": "bench", "MINIO_ROOT_PASSWORD": "bench-password", "MINIO_UPDATE": "off", "MINIO_BROWSER": "off",
                "MINIO_CI_CD": "on"}
    ledger.spawn([minio, "server", "--quiet", "--address", address, os.path.dirname(folder)], "minio.log", env=os.environ | settings)

    def serves() -> bool:
        try:
            with urllib.request.urlopen(f"http://{address}/minio/health/cluster", timeout=5):
                return True
        except OSError:
            return False
    until(serves, 120, "MinIO serves")
    return f"s3://{os.path.basename(folder)}/live?endpoint=http://{address}"


def timed(*command: str) -> tuple[float, str]:
    """Returns the seconds and the output."""
    wait_idle()
    began = time.monotonic()
    done = subprocess.run(command, check=False, capture_output=True, text=True)
    if done.returncode != 0:
        sys.exit(f"{' '.join(command)} exited with {done.returncode}:\n{done.stdout}{done.stderr[-2000:]}")
    return time.monotonic() - began, done.stdout


def check(what: str, *flags: str) -> None:
    seconds, output = timed(program("ledgerctl"), "backup", "verify", *flags, "--json")
    result = json.loads(output)
    print_row(what, f"{seconds:.1f} s; {result['reread_bytes'] / 2**20:,.0f} MiB read again, {result['uploaded_bytes'] / 2**20:,.0f} MiB uploaded")


def restore(what: str, store: str, key: str, *flags: str, config: dict[str, Any] | None = None) -> None:
    """Restores a cluster of one node, and waits until it serves."""
    with Cluster(names=("dc1",), restore=["--restore", store, "--identity", key], extra_config=config) as cluster:
        # The harness has done this once already, together with work that is not part of a restore.
        finding, _ = timed(program("ledgerd"), "init", "--restore", store, "--identity", key, "--data-centres", "dc1", "--peers", "dc1=127.0.0.1:1",
                           "--out", os.path.join(cluster.folder, "timed.json"))
        loading, _ = timed(program("ledgerd"), "restore", "--config", cluster.config_path("dc1"), "--from", store, "--identity", key, *flags)
        began = time.monotonic()
        cluster.start()
        cluster.wait_ready(seconds=3600)
        cluster.open_account("after-the-restore")
        starting = time.monotonic() - began
    print_row(what, f"serves after {finding + loading + starting:.1f} s (restore point {finding:.1f}, data {loading:.1f}, start {starting:.1f})")
