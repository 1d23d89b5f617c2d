#!/usr/bin/env python3
"""Prints the build targets that a selection of tests needs, one a line, before any of them is built.

usage: tests/needed_targets.py BUILD [-R REGEX] [-L REGEX] [-LE REGEX]    (the selection is as for ctest)
"""
import argparse
import json
import os
import re
import subprocess


def registered_needs(build: str, selection: list[str]) -> set[str]:
    """From the `needs:` labels of tests/CMakeLists.txt."""
    listed = subprocess.run(["ctest", "--test-dir", build, "--show-only=json-v1", *selection], capture_output=True, text=True, check=True).stdout
    tests = json.loads(listed[listed.index("{"):])["tests"]
    labels = {label for test in tests for field in test.get("properties", []) if field["name"] == "LABELS" for label in field["value"]}
    return {label.removeprefix("needs:") for label in labels if label.startswith("needs:")}


def case_names(source: str) -> list[str]:
    """As ctest will know them, less the parameter of a parameterised case."""
    with open(source, encoding="utf-8") as file:
        text = file.read()
    prefixes = {suite: prefix + "/" for prefix, suite in re.findall(r"^INSTANTIATE_TEST_SUITE_P\(\s*(\w+),\s+(\w+)", text, re.M)}
    return [f"{prefixes.get(suite, '')}{suite}.{case}" for suite, case in re.findall(r"^TEST\w*\(\s*(\w+),\s+(\w+)\)", text, re.M)]


def programs(build: str, name: str | None, label: str | None, without_label: str | None) -> set[str]:
    """The GoogleTest programs with a selected case."""
    found = set()
    with open(os.path.join(build, "test_programs.txt"), encoding="utf-8") as file:
        for program, own_label, *sources in (line.split(";") for line in file.read().split("\n") if line):
            if (label and not re.search(label, own_label)) or (without_label and re.search(without_label, own_label)):
                continue
            cases = [case for source in sources for case in case_names(source)]
            if not name or any(re.search(name, case) or case + "/" in name for case in cases):
                found.add(program)
    return found


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, allow_abbrev=False)
    parser.add_argument("build")
    for flag in ("-R", "-L", "-LE"):
        parser.add_argument(flag)
    options = parser.parse_args()
    selection = [word for flag in ("R", "L", "LE") if getattr(options, flag) for word in ("-" + flag, getattr(options, flag))]
    for target in sorted(registered_needs(options.build, selection) | programs(options.build, options.R, options.L, options.LE)):
        print(target)


if __name__ == "__main__":
    main()
