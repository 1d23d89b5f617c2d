"""Installs the packages and builds the programs that a drill needs, as ops/up does."""
from __future__ import annotations

import os
import subprocess
import sys

from target import BIN, ROOT

CLUSTER = ("ledgerd", "ledgerctl", "ledger-bench")
SCRIPT = """set -euo pipefail
source ops/environment.sh
ops/install-packages "$1"
shift
say "building $*: several minutes the first time"
build release "$@"
"""


def build(package_group: str, *targets: str) -> None:
    """Does nothing if PAXLEDGER_BIN is set. Exits with 1 if it fails. Prints only to standard error, because a drill can print JSON."""
    if "PAXLEDGER_BIN" in os.environ:
        return
    command = ["bash", "-c", SCRIPT, "ops/drill", package_group, *targets]
    owner = ROOT.stat().st_uid
    if os.geteuid() == 0 and owner != 0 and os.environ.get("SUDO_UID") == str(owner):
        command = ["sudo", "--set-home", "--user", f"#{owner}", "--", *command]  # files of root would break the owner's next build
    if subprocess.run(command, cwd=ROOT, stdout=sys.stderr, check=False).returncode != 0:
        sys.exit("ops/drill: the installation or the build failed, so the drill did not start")
    os.environ["PAXLEDGER_BIN"] = str(BIN)  # a drill that restarts itself in namespaces has no network there
