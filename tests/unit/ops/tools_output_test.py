#!/usr/bin/env python3
"""What ledgerctl and ledger-bench write goes through ops/ledgerctl/cli/terminal.cc, where the text of others is shown and does nothing."""
import glob
import os
import re
import unittest

ROOT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__)))))
WRITES = re.compile(r"\b(f?printf|f?puts|f?putc|putchar|fwrite|fflush)\(|std::(cout|cerr|clog)\b|\bSTDOUT_FILENO, |\x1b|\\x1b|\\033")
# The first is the way; the others write no text of others, or only files.
APART = {"ops/ledgerctl/cli/terminal.cc", "ops/bench/bulk_write.cc", "ops/bench/event_log.cc"}


def writes(text: str) -> list[int]:
    """The lines that write to a terminal by themselves."""
    return [number for number, line in enumerate(text.split("\n"), 1) if WRITES.search(line.split("//")[0])]


class ToolsOutput(unittest.TestCase):
    def test_finds_what_writes_by_itself(self) -> None:
        self.assertEqual(writes('a();\nstd::printf("%s", x);\n  std::cout << x;\n// printf(\nSnprintf_(x);'), [2, 3])

    def test_goes_one_way(self) -> None:
        found = []
        for folder in ("ops/ledgerctl", "ops/bench"):
            for name in sorted(glob.glob("**", root_dir=os.path.join(ROOT, folder), recursive=True)):
                path = f"{folder}/{name}"
                if path in APART or not name.endswith((".cc", ".h")):
                    continue
                with open(os.path.join(ROOT, path), encoding="utf-8") as file:
                    found += [f"{path}:{line}: use Say, Complain or Write... of terminal.h" for line in writes(file.read())]
        self.assertEqual(found, [])


if __name__ == "__main__":
    unittest.main()
