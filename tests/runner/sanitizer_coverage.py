#!/usr/bin/env python3
"""The part of ops/coverage --sanitized that finds the process tests which the sanitizers can leave out.

targets  prints the build targets that it needs, one a line
run      runs the tests of the tsan preset with line counters, and writes unsanitized.txt
"""
import argparse
import collections
import concurrent.futures
import functools
import glob
import os
import subprocess
import sys
import xml.etree.ElementTree as ElementTree

import catalog
from run import ROOT, UNSANITIZED, run
from selection import Selection

Lines = frozenset[tuple[str, int]]


def redundant(lines: dict[str, Lines], seconds: dict[str, float], always: Lines) -> list[str]:
    """Tests without which the others and `always` still have every line. The slowest go first."""
    tests_of_line = collections.Counter(line for own in lines.values() for line in own - always)
    left_out = []
    for name in sorted(lines, key=lambda name: -seconds[name]):
        if all(tests_of_line[line] > 1 for line in lines[name] - always):
            tests_of_line.subtract(lines[name] - always)
            left_out.append(name)
    return left_out


def lines_run(build: str, programs: list[str], folder: str) -> Lines:
    """The lines of the product that the profiles in this folder count."""
    profiles, merged = glob.glob(os.path.join(folder, "*.profraw")), os.path.join(folder, "merged.profdata")
    if not profiles:
        return frozenset()
    subprocess.run(["llvm-profdata-22", "merge", "--sparse", "--output", merged, *profiles], check=True)
    report = subprocess.check_output(
        ["llvm-cov-22", "export", "--format=lcov", "--skip-functions", "--skip-branches", "--num-threads=1", "--instr-profile", merged,
         "--compilation-dir", build, "--ignore-filename-regex", f"^(/usr/include|{ROOT}/(tests|build))/",
         *(f"--object={build}/bin/{program}" for program in programs)], text=True, stderr=subprocess.DEVNULL)
    path, found = "", set()
    for line in report.splitlines():
        if line.startswith("SF:"):
            path = sys.intern(line[3:])
        elif line.startswith("DA:") and not line.endswith(",0"):
            found.add((path, int(line[3:line.index(",")])))
    return frozenset(found)


def measure(build: str, tests: list[catalog.Test]) -> None:
    run(build, tests, resume=False)
    cases = ElementTree.parse(os.path.join(build, "tests.xml")).iter("testcase")
    seconds = {case.attrib["name"]: float(case.attrib["time"]) for case in cases if case.get("status") == "run"}
    # A test that failed or was skipped says nothing about its lines, and stays.
    names = [test.name for test in tests if "sanitized" in test.labels and test.name in seconds]
    profiles = os.path.join(build, "profiles")
    always = lines_run(build, sorted({target for test in tests if "integration" in test.labels for target in test.targets} | {"ledgerctl"}), profiles)
    with concurrent.futures.ProcessPoolExecutor() as pool:
        folders = [os.path.join(profiles, name) for name in names]
        lines = dict(zip(names, pool.map(functools.partial(lines_run, build, ["ledgerd", "ledgerctl", "ledger-bench"]), folders)))
    left_out = redundant(lines, seconds, always)
    with open(UNSANITIZED, "w", encoding="utf-8") as file:
        file.write("# The sanitizers leave out these tests, because their other tests run the same C++ lines. Written by ops/coverage --sanitized.\n")
        file.writelines(name + "\n" for name in sorted(left_out))
    kept = always.union(*(lines[name] for name in names if name not in left_out))
    print(f"{len(left_out)} of {len(names)} process tests are left out, with {sum(map(seconds.__getitem__, left_out)):.0f} of "
          f"{sum(map(seconds.__getitem__, names)):.0f} s. All tests run {len(always.union(*lines.values()))} lines, and the others {len(kept)}.")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("action", choices=("targets", "run"))
    parser.add_argument("build")
    options = parser.parse_args()
    tests = list(filter(Selection("tsan").has, catalog.registered(options.build)))
    if options.action == "run":
        return measure(options.build, tests)
    tests += filter(Selection("tsan").has, catalog.unbuilt_cases(options.build))
    print("\n".join(sorted({target for test in tests for target in test.targets})))


if __name__ == "__main__":
    main()
