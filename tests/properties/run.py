#!/usr/bin/python3
"""Checks what users are promised about orders, approvals and marketplaces, on a three-node cluster. See README.md in this folder."""
import argparse
import collections
import concurrent.futures
import contextlib
import signal
import sys
import threading
import traceback

import check_reports
import deployment
from market import Market
from payouts import Payouts
from rides import Ride
from stories import Story
from tenant import Result, Tenant

ORDERS = "abc"  # The ids of each seed's orders.
SEEDS_PER_CLUSTER = 50  # Each export reads the journals of all earlier seeds.
JOBS = 6
PATIENCE = 60


def play_orders(nodes, client, result):
    tenant = Tenant(client, result)
    for name in ORDERS:
        Story(tenant, name).play()
    check_reports.check(tenant, nodes)


def play_marketplace(nodes, client, result):
    market = Market(client, result)
    for name in ORDERS:
        Ride(market, name).play()
    Payouts(market).play()


SUBJECTS = {"orders": play_orders, "marketplace": play_marketplace}


def _run_seed(nodes, seed, patience, subject):
    result = Result(seed)
    with contextlib.closing(deployment.Client(nodes, patience, result.log)) as client:
        try:
            SUBJECTS[subject](nodes, client, result)
        except deployment.NoOutcome as error:
            result.expect(False, "every request reaches an outcome", str(error))
        except Exception:  # Report it with the seed's requests, and let the other seeds run.
            result.expect(False, "responses are as documented", traceback.format_exc(limit=-2))
    return result


def run_seeds(seeds, programs=deployment.PROGRAMS, jobs=JOBS, keep_going=False, patience=PATIENCE, subject="orders"):
    """Returns the results of the seeds that ran, and the findings of the audits."""
    results, findings, stop = [], [], threading.Event()

    def run(nodes, seed):
        if not stop.is_set():
            result = _run_seed(nodes, seed, patience, subject)
            results.append(result)
            if result.failures and not keep_going:
                stop.set()

    for start in range(0, len(seeds), SEEDS_PER_CLUSTER):
        with deployment.deploy(programs) as nodes, concurrent.futures.ThreadPoolExecutor(jobs) as pool:
            list(pool.map(lambda seed: run(nodes, seed), seeds[start:start + SEEDS_PER_CLUSTER]))
            findings += deployment.audit(nodes)
        print(f"{len(results)} seeds, {sum(bool(result.failures) for result in results)} failed", file=sys.stderr, flush=True)
        if stop.is_set() or findings and not keep_going:
            break
    return sorted(results, key=lambda result: result.seed), findings


def describe(results):
    """For each violated property, the requests of the seed that violated it soonest. A summary follows."""
    examples, summary = [], []
    for name in sorted({name for result in results for name in result.failures}):
        failed = [result for result in results if name in result.failures]
        shortest = min(failed, key=lambda result: result.failures[name][1])
        detail, length = shortest.failures[name]
        examples += [f"=== {name}: seed {shortest.seed}", *shortest.log[:length], f"--> {detail}", ""]
        summary += [f"{len(failed):5} x {name} (seeds {' '.join(str(result.seed) for result in failed[:8])})",
                    f"        seed {shortest.seed}: {detail[:300]}"]
    return "\n".join(examples + summary)


def situations(results):
    """How many seeds reached each situation."""
    return collections.Counter(situation for result in results for situation in result.reached)


def _seed_range(text):
    first, _, last = text.partition("..")
    seeds = range(int(first), int(last or first) + 1)
    if not seeds:
        raise argparse.ArgumentTypeError(f"{text} contains no seed")
    return seeds


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seeds", type=_seed_range, default=range(1, 101), metavar="A..B", help="both included (default: 1..100)")
    parser.add_argument("--subject", choices=SUBJECTS, default="orders", help="the properties to check (default: %(default)s)")
    parser.add_argument("--bin", default=deployment.PROGRAMS, metavar="FOLDER", help="where ledgerd and ledgerctl are (default: %(default)s)")
    parser.add_argument("--jobs", type=int, default=JOBS, metavar="N", help="seeds that run at once (default: %(default)s)")
    parser.add_argument("--keep-going", action="store_true", help="run all seeds, even after a failure")
    parser.add_argument("--patience", type=float, default=PATIENCE, metavar="SECONDS", help="how long to wait for an outcome (default: %(default)s)")
    parser.add_argument("--situations", action="store_true", help="also print how many seeds reached each situation")
    arguments = parser.parse_args()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))  # So that the cluster is stopped and removed.
    results, findings = run_seeds(arguments.seeds, arguments.bin, arguments.jobs, arguments.keep_going, arguments.patience, arguments.subject)
    failures = describe(results)
    print(failures or "all properties hold", *(findings or ["the audit passed"]), sep="\n")
    if arguments.situations:
        for situation, count in sorted(situations(results).items()):
            print(f"{count:5} reached {situation}")
    return 1 if failures or findings else 0


if __name__ == "__main__":
    sys.exit(main())
