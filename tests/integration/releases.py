"""The programs of released commits, which PAXLEDGER_DATA/../releases has, and a rolling upgrade under load."""
import json
import lzma
import os
import shutil
import tempfile
import threading
import unittest

from cluster import DATA, until


def folder_of(commit):
    return os.path.join(DATA, "..", "releases", commit)


def needs_release(commit):
    """Skips a test where the programs are not installed, unless PAXLEDGER_REQUIRE_DATA is set."""
    return unittest.skipUnless(os.path.isdir(folder_of(commit)) or "PAXLEDGER_REQUIRE_DATA" in os.environ,
                               f"there is no release at {folder_of(commit)}")


def unpack(test, commit):
    """Returns a folder with the programs, which is removed after the test."""
    folder = tempfile.mkdtemp(prefix="paxledger-release-")
    test.addCleanup(shutil.rmtree, folder)
    for name in ("ledgerd", "ledgerctl", "ledger-bench"):
        with lzma.open(os.path.join(folder_of(commit), name + ".xz")) as packed, open(os.path.join(folder, name), "wb") as program:
            shutil.copyfileobj(packed, program)
        os.chmod(program.name, 0o755)
    return folder


def roll_there_and_back(test, cluster, old):
    """Restarts the nodes one by one with today's ledgerd, with `old`, and with today's again, and finishes the upgrade. No payment may fail."""
    bench = ["--accounts", "200", "--connections", "6", "--warmup", "1ms", "--json"]
    cluster.ledgerctl(*bench, "--duration", "100ms", program="ledger-bench")
    runs, over = [], threading.Event()

    def load(*shape):  # runs of two lengths, so that one goes on while the other starts again
        while not over.is_set():
            runs.append(cluster.ledgerctl(*bench, "--opened", *shape, program="ledger-bench", check=False))
    loads = [threading.Thread(target=load, args=shape)
             for shape in (("--duration", "5s", "--rate", "200"), ("--duration", "3s", "--rate", "10", "--batch", "20"))]
    for thread in loads:
        thread.start()
        test.addCleanup(thread.join)
    test.addCleanup(over.set)
    for release in ("ledgerd", old, "ledgerd"):
        for name in cluster.names:
            test.assertEqual(cluster.stop(name)[0], 0)
            cluster.releases[name] = release
            cluster.start(name)
            cluster.wait_ready()
            until(lambda name=name: cluster.metric(name, "paxledger_transactions_total") >= 20, 30, f"{name} takes payments again")
            test.assertNotEqual(cluster.ledgerctl("audit", "quick", check=False).returncode, 5, "replicas agree")
    cluster.ledgerctl("cluster", "upgrade", "finish")
    over.set()
    for thread in loads:
        thread.join()
    test.assertEqual([run.stderr for run in runs if run.returncode != 0], [])
    counts = {what: sum(json.loads(run.stdout)[what] for run in runs) for what in ("accepted", "refused", "failed")}
    print(counts)
    test.assertEqual((counts["refused"], counts["failed"]), (0, 0))
