#!/usr/bin/python3
"""Compares a three-node cluster with the reference model, for generated histories. See README.md in this folder."""
import argparse
import re
import resource
import signal
import sys
import time

from harness import runner
from harness.deployment import Options, deploy
from protocol import Request


def _seed_range(text: str) -> range:
    first, _, last = text.partition("..")
    return range(int(first), int(last or first) + 1)


def _parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seeds", type=_seed_range, default=range(1, 101), metavar="A..B", help="both included (default: 1..100)")
    parser.add_argument("--jobs", type=int, default=12, metavar="N", help="histories that run at once (default: 12)")
    parser.add_argument("--bin", default=Options.programs, metavar="FOLDER", help="where ledgerd and ledgerctl are (default: %(default)s)")
    parser.add_argument("--keep-going", action="store_true", help="run all seeds, and group the failures by kind")
    parser.add_argument("--shrink", default="", metavar="REGEX", help="shrink only the kinds of failure that match (default: all)")
    parser.add_argument("--no-shrink", action="store_true", help="print only the kind of each failure and one example")
    parser.add_argument("--replay", metavar="FILE", help="run the requests that a failure printed, instead of seeds")
    parser.add_argument("--contract", action="store_true", help="also check responses against api/openapi.yaml")
    parser.add_argument("--old-release", action="store_true", help="tolerate the absence of the fields and routes of format level 7")
    parser.add_argument("--archive", action="store_true", help="move history to an archive while the histories run")
    parser.add_argument("--paused", action="store_true", help="run with the setting timers.paused")
    parser.add_argument("--copies", action="store_true", help="at the end, copy each ledger from a backup and compare it with its source")
    parser.add_argument("--patience", type=float, default=Options.patience_seconds, metavar="SECONDS",
                        help="the deadline for events, webhooks, expiries and scheduled payments (default: %(default)s)")
    return parser.parse_args()


def _replay(options: Options, path: str) -> int:
    with open(path, encoding="utf-8") as file:
        steps = [Request.parse(line) for line in file if line.strip() and not line.startswith("#")]
    with deploy(options) as deployment:
        differences = runner.replay(deployment, 0, steps).differences
    for kind, difference in {difference.kind: difference for difference in differences}.items():
        print(f"{kind}\n    {difference.detail}")
    print(f"{len(steps)} steps, {len(differences)} differences")
    return 1 if differences else 0


def _print_failures(arguments: argparse.Namespace, options: Options, summary: runner.Summary) -> None:
    command = f"tests/model/run.py --bin {arguments.bin}" + " --old-release" * arguments.old_release + " --contract" * arguments.contract
    command += " --archive" * arguments.archive + " --paused" * arguments.paused
    failures = sorted(summary.failures.values(), key=lambda failure: failure.difference.kind)
    for failure in failures:
        print(f"{len(failure.seeds):5} x {failure.difference.kind}\n        seed {failure.seed}: {failure.difference.detail[:500]}", flush=True)
    chosen = [] if arguments.no_shrink else [failure for failure in failures if re.search(arguments.shrink, failure.difference.kind)]
    for failure in chosen if arguments.keep_going else chosen[:1]:
        with deploy(options) as deployment:
            print("\n" + runner.describe(runner.shrink_failure(deployment, failure, arguments.jobs), command), flush=True)


def main() -> int:
    arguments = _parse_arguments()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))  # So that the cluster is stopped and removed.
    options = Options(arguments.bin, arguments.old_release, arguments.contract, arguments.patience, arguments.archive, arguments.paused,
                      arguments.copies)
    if arguments.replay:
        return _replay(options, arguments.replay)
    began = time.monotonic()

    def print_progress(summary: runner.Summary) -> None:
        own, nodes = (usage.ru_utime + usage.ru_stime for usage in map(resource.getrusage, (resource.RUSAGE_SELF, resource.RUSAGE_CHILDREN)))
        print(f"{summary.seeds} seeds, {summary.failed_seeds} failed; per seed: {summary.requests / summary.seeds:.0f} requests, "
              f"{(time.monotonic() - began) / summary.seeds:.2f} s, CPU {own / summary.seeds:.2f} s (test) + {nodes / summary.seeds:.2f} s (nodes)",
              flush=True)

    summary = runner.run_seeds(options, arguments.seeds, arguments.jobs, arguments.keep_going, print_progress)
    for finding in summary.audit_findings:
        print(finding)
    _print_failures(arguments, options, summary)
    return 1 if summary.failures or summary.audit_findings else 0


if __name__ == "__main__":
    sys.exit(main())
