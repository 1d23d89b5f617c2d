"""Which tests the arguments of ops/test select. tests/CMakeLists.txt explains the labels."""
import dataclasses
import fnmatch
import re
from collections.abc import Iterable

from catalog import Test

# A sanitizer runs these kinds of test, with or without --full.
SANITIZED = {"asan": {"unit", "integration", "sanitized"}, "tsan": {"integration", "sanitized"}}


@dataclasses.dataclass(frozen=True)
class Selection:
    preset: str = "release"
    full: bool = False
    ci: bool = False
    names: str = ""  # a regular expression; it also selects tests of --full
    areas: frozenset[str] | None = None  # None: all
    unsanitized: frozenset[str] = frozenset()  # names of tests that reach no further C++ code

    def has(self, test: Test) -> bool:
        if self.areas is not None and test.area not in self.areas:
            return False
        if (kind := {"fuzz": "fuzz", "package": "process"}.get(self.preset)) and kind not in test.labels:
            return False
        if self.names:
            # A parameterised case is known without its parameter until it is built.
            return bool(re.search(self.names, test.name)) or (test.number == 0 and test.name + "/" in self.names)
        if self.preset in SANITIZED:
            return not test.labels.isdisjoint(SANITIZED[self.preset]) and test.name not in self.unsanitized
        if self.full:
            return True
        if self.preset == "coverage":
            return not test.labels.isdisjoint({"unit", "integration"})
        return "full" not in test.labels or (self.ci and "ci" in test.labels and self.preset in ("release", "dev"))


def read_folder_table(text: str) -> list[tuple[str, frozenset[str]]]:
    rows = [line.split() for line in text.splitlines() if line.strip() and not line.startswith("#")]
    return [(pattern, frozenset(areas)) for pattern, *areas in rows]


def areas_of_change(paths: Iterable[str], table: list[tuple[str, frozenset[str]]], own_files: dict[str, set[str]]) -> frozenset[str] | None:
    """`own_files`: the areas of each file that is a test itself. None: all areas, because the table does not know a path."""
    found = {"lint"}
    for path in paths:
        areas = own_files.get(path) or next((areas for pattern, areas in table if fnmatch.fnmatchcase(path, pattern)), None)
        if areas is None:
            return None
        found |= areas
    return frozenset(found)
