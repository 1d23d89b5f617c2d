"""The tests of a configured build tree, as tests/CMakeLists.txt declares them."""
import dataclasses
import json
import os
import re
import subprocess


@dataclasses.dataclass(frozen=True)
class Test:
    name: str
    area: str
    labels: frozenset[str]
    targets: frozenset[str]  # what must be built for it
    sources: frozenset[str]  # the absolute paths of its own files
    number: int = 0  # by which ctest selects it; 0: a GoogleTest case whose program may not be built yet
    is_script: bool = False  # it may read any file of the checkout
    command: str = ""


def case_names(source: str) -> list[str]:
    """As ctest will know them, less the parameter of a parameterised case."""
    with open(source, encoding="utf-8") as file:
        text = file.read()
    prefixes = {suite: prefix + "/" for prefix, suite in re.findall(r"^INSTANTIATE_TEST_SUITE_P\(\s*(\w+),\s+(\w+)", text, re.M)}
    return [f"{prefixes.get(suite, '')}{suite}.{case}" for suite, case in re.findall(r"^TEST\w*\(\s*(\w+),\s+(\w+)\)", text, re.M)]


def programs(build: str) -> dict[str, Test]:
    """Each GoogleTest program, with what all of its cases share."""
    with open(os.path.join(build, "test_programs.txt"), encoding="utf-8") as file:
        rows = [line.split(";") for line in file.read().splitlines() if line]
    return {name: Test(name, area, frozenset({label}), frozenset({name}), frozenset(sources)) for name, label, area, *sources in rows}


def unbuilt_cases(build: str) -> list[Test]:
    """The GoogleTest cases, read from their sources."""
    return [dataclasses.replace(program, name=case) for program in programs(build).values()
            for source in program.sources for case in case_names(source)]


def registered(build: str) -> list[Test]:
    """What ctest can run now. It knows a GoogleTest case only once the program is built."""
    listed = subprocess.run(["ctest", "--test-dir", build, "--show-only=json-v1"], capture_output=True, text=True, check=True).stdout
    known, tests = programs(build), []
    for number, test in enumerate(json.loads(listed[listed.index("{"):])["tests"], 1):
        labels = frozenset(label for field in test.get("properties", []) if field["name"] == "LABELS" for label in field["value"])
        command = test.get("command", [""])
        if areas := values(labels, "area:"):
            targets = values(labels, "needs:")
            tests.append(Test(test["name"], min(areas), labels, targets, frozenset(filter(os.path.isfile, command)), number,
                              is_script=os.path.basename(command[0]) not in targets, command=" ".join(command)))
        elif program := known.get(os.path.basename(command[0])):
            tests.append(dataclasses.replace(program, name=test["name"], number=number))
        elif not test["name"].endswith("_NOT_BUILT"):
            raise ValueError(f"the test {test['name']} has no area: declare it with a function of tests/CMakeLists.txt")
    return tests


def values(labels: frozenset[str], prefix: str) -> frozenset[str]:
    return frozenset(label.removeprefix(prefix) for label in labels if label.startswith(prefix))
