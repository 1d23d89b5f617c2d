#!/usr/bin/env python3
"""The part of ops/test that selects tests in one configured build tree.

targets  prints the build targets that the selected tests need, one a line
run      runs the selected tests, and writes JUnit reports named BUILD/tests*.xml
"""
import argparse
import os
import subprocess
import sys
import xml.etree.ElementTree as ElementTree

import catalog
from progress import Fingerprints, PassedTests, passed_in
from selection import Selection, areas_of_change, read_folder_table

HERE = os.path.dirname(os.path.abspath(__file__))
ROOT = os.path.dirname(os.path.dirname(HERE))
UNSANITIZED = os.path.join(HERE, "unsanitized.txt")


def changed_paths() -> list[str]:
    """What differs from the last commit, with new files. A renamed file counts under both names."""
    commands = (["diff", "--name-only", "--no-renames", "-z", "HEAD"], ["ls-files", "--others", "--exclude-standard", "-z"])
    return [path for words in commands for path in subprocess.check_output(["git", *words], cwd=ROOT, text=True).split("\0") if path]


def chosen_areas(options: argparse.Namespace, tests: list[catalog.Test]) -> frozenset[str] | None:
    with open(os.path.join(options.build, "test_areas.txt"), encoding="utf-8") as file:
        known = file.read().split()
    if unknown := set(options.area) - set(known):
        sys.exit(f"ops/test: there is no area {min(unknown)}; the areas are {', '.join(known)}")
    if not options.changed:
        return frozenset(options.area) or None
    own_files: dict[str, set[str]] = {}
    for test in tests:
        for path in (os.path.relpath(source, ROOT) for source in test.sources):
            if "tests" in path.split("/"):
                own_files.setdefault(path, set()).add(test.area)
    with open(os.path.join(HERE, "folders.txt"), encoding="utf-8") as file:
        areas = areas_of_change(changed_paths(), read_folder_table(file.read()), own_files)
    return None if areas is None else areas | frozenset(options.area)


def start_long_tests_first(build: str) -> None:
    """ctest orders tests by their earlier times. A new build tree has none, so it gets those of durations.txt."""
    costs = os.path.join(build, "Testing", "Temporary", "CTestCostData.txt")
    known = []
    if os.path.exists(costs):
        with open(costs, encoding="utf-8") as file:
            known = file.readlines()
    names = {line.split(" ")[0] for line in known}
    with open(os.path.join(HERE, "durations.txt"), encoding="utf-8") as file:
        rows = [line.split() for line in file if not line.startswith("#")]
    os.makedirs(os.path.dirname(costs), exist_ok=True)
    with open(costs, "w", encoding="utf-8") as file:
        file.writelines([f"{name} 1 {seconds}\n" for seconds, name in rows if name not in names] + known)


def write_report(path: str, passed: dict[str, float]) -> None:
    suite = ElementTree.Element("testsuite")
    for name, seconds in passed.items():
        ElementTree.SubElement(suite, "testcase", name=name, time=str(seconds), status="run")
    ElementTree.ElementTree(suite).write(path, encoding="utf-8")


def run(build: str, tests: list[catalog.Test], resume: bool) -> None:
    record, fingerprints = PassedTests(os.path.join(build, "passed.txt")), Fingerprints(ROOT, build)
    keys = {test: (test.name, fingerprints.of(test)) for test in tests}
    earlier = record.read() if resume else {}
    running = {test.number: test for test in tests if keys[test] not in earlier}
    write_report(os.path.join(build, "tests-resumed.xml"), {test.name: earlier[keys[test]] for test in tests if keys[test] in earlier})
    if resume:
        print(f"==> {len(tests) - len(running)} of {len(tests)} tests have passed on these programs, and are left out", flush=True)
    report = os.path.join(build, "tests.xml")
    if not running:
        return write_report(report, {})
    record.forget({test.name for test in running.values()})
    start_long_tests_first(build)
    # Many tests wait for other processes, so more of them run than there are cores. Failures are counted from the report.
    command = ["ctest", "--test-dir", build, "--parallel", str(len(os.sched_getaffinity(0)) * 3 // 2), "--output-on-failure", "--max-width", "120",
               "--output-junit", report, "--tests-information", ",".join(map(str, [0, 0, 0, *running]))]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True, errors="replace") as ctest:
        for line in ctest.stdout or ():
            if passed := passed_in(line, running):
                record.add(*keys[passed[0]], passed[1])
            print(line, end="", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter, allow_abbrev=False)
    parser.add_argument("action", choices=("targets", "run"))
    parser.add_argument("build")
    parser.add_argument("--area", action="append", default=[])
    parser.add_argument("--names", default="")
    for flag in ("--full", "--ci", "--changed", "--resume"):
        parser.add_argument(flag, action="store_true")
    options = parser.parse_args()
    registered, unbuilt = catalog.registered(options.build), catalog.unbuilt_cases(options.build)
    areas = chosen_areas(options, registered + unbuilt)
    with open(UNSANITIZED, encoding="utf-8") as file:
        unsanitized = frozenset(line.strip() for line in file)
    selection = Selection(os.path.basename(options.build), options.full, options.ci, options.names, areas, unsanitized)
    if options.action == "targets":
        print("\n".join(sorted({target for test in registered + unbuilt if selection.has(test) for target in test.targets})))
        return
    if options.changed:
        print(f"==> the change concerns {'all areas' if areas is None else ', '.join(sorted(areas))}", flush=True)
    run(options.build, [test for test in registered if selection.has(test)], options.resume)


if __name__ == "__main__":
    main()
