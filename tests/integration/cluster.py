"""The cluster harness of ops/harness/, and what only tests need. Import it first: it lets Python find the other modules of that folder."""
import os
import sys

sys.path.append(os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "..", "ops", "harness"))
import local_cluster  # noqa: E402
from local_cluster import BIN, KEY, ROOT, Cluster, free_ports, program, until  # noqa: E402, F401

CHECKS_ANSWERS = "PAXLEDGER_CHECK_ANSWERS" in os.environ  # against api/openapi.yaml
DATA = os.environ.get("PAXLEDGER_DATA", os.path.join(ROOT, "..", "shared", "data"))


def by_size(usual, full):
    """How much a test of size does: `full` at night (ops/nightly), `usual` in between."""
    return full if "PAXLEDGER_FULL_SIZE" in os.environ else usual


def check_answer(*answer):
    """Raises AssertionError where an answer is not as the contract says."""
    sys.path.insert(0, os.path.join(ROOT, "tests"))
    import contract  # it needs packages that tests alone have
    contract.check(*answer)


if CHECKS_ANSWERS:
    local_cluster.RESPONSE_CHECKS.append(check_answer)
